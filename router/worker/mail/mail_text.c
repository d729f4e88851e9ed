/* The text part of each kind of mail. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/documents/document.h"
#include "router/worker/mail/mail.h"
#include "schemas/zone/zone.h"

struct text {
    const char *language;
    FILE *out;
};

static void put (struct text *text, const char *format, ...) __attribute__ ((format (printf, 2, 3)));
static void put (struct text *text, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    vfprintf (text->out, format, arguments);
    va_end (arguments);
}

static const char *word (const struct text *text, enum mail_word which)
{
    return mail_word (text->language, which);
}

/* Anybody can book for any address, so what a customer wrote gets one line and cannot pose as the provider's text. */
static void put_field (struct text *text, enum mail_word label, const char *value)
{
    char line[400];
    if (value == NULL || value[0] == '\0')
        return;
    mail_one_line (value, line, sizeof line);
    put (text, "%s: %s\r\n", word (text, label), line);
}

static void put_amount (struct text *text, enum mail_word label, uint64_t amount_minor, const char *currency)
{
    char money[MAITRE_TEXT_SIZE];
    put_field (text, label, maitre_money_format (amount_minor, currency, money));
}

/* ---- times, as the provider's clocks show them */

static void put_day (struct text *text, const struct tm *parts)
{
    for (const char *c = word (text, MAIL_WORD_DATE); *c != '\0'; c++)
        if (*c == '1')
            put (text, "%s", word (text, MAIL_WORD_SUNDAY + (unsigned) parts->tm_wday));
        else if (*c == '2')
            put (text, "%d", parts->tm_mday);
        else if (*c == '3')
            put (text, "%s", word (text, MAIL_WORD_JANUARY + (unsigned) parts->tm_mon));
        else if (*c == '4')
            put (text, "%d", 1900 + parts->tm_year);
        else
            put (text, "%c", *c);
}

static void put_day_number (struct text *text, const char *before, uint32_t day)
{
    time_t start = (time_t) day * 86400;
    struct tm parts;
    gmtime_r (&start, &parts);
    put (text, "%s", before);
    put_day (text, &parts);
}

static void put_time (struct text *text, const struct maitred_time_zone *zone, uint64_t time_ms)
{
    time_t shown = (time_t) mail_local_s (zone, (int64_t) (time_ms / 1000));
    struct tm parts;
    gmtime_r (&shown, &parts);
    put_day (text, &parts);
    put (text, ", %02d:%02d%s", parts.tm_hour, parts.tm_min, zone == NULL ? " UTC" : "");
}

/* A paragraph of one sentence, with the time in place of its @. */
static void put_deadline (struct text *text, const struct mail_about *about, enum mail_word sentence, uint64_t time_ms)
{
    const char *words = word (text, sentence), *at = strchr (words, '@');
    put (text, "\r\n%.*s", (int) (at - words), words);
    put_time (text, about->provider->provider->zone, time_ms);
    put (text, "%s\r\n", at + 1);
}

/* ---- what it is about */

/* With its rate plan, as it was sold. */
static const char *item_name (const struct mail_about *about, size_t i)
{
    const struct maitred_reservation *reservation = about->reservation;
    for (size_t k = 0; k < reservation->lines_count; k++)
        if (reservation->lines[k].kind == MAITRED_RESERVE_LINE_KIND_ITEM && reservation->lines[k].item == i)
            return reservation->lines[k].name;
    return about->offers[i]->offer->name;
}

static bool is_extra_of (const struct maitred_reserve_line *line, size_t i)
{
    return line->kind == MAITRED_RESERVE_LINE_KIND_EXTRA && line->item == i;
}

/* Each extra once. */
static void put_extras (struct text *text, const struct maitred_reservation *reservation, size_t i)
{
    const struct maitred_reserve_line *lines = reservation->lines;
    for (size_t k = 0; k < reservation->lines_count; k++) {
        bool wanted = is_extra_of (&lines[k], i);
        for (size_t before = 0; wanted && before < k; before++)
            wanted = !is_extra_of (&lines[before], i) || strcmp (lines[before].name, lines[k].name) != 0;
        if (wanted)
            put (text, "    + %s\r\n", lines[k].name);
    }
}

/* A court that is locked to the item. Guests learn their room or table when they arrive. */
static void put_units (struct text *text, const struct mail_about *about, size_t i)
{
    enum maitre_offer_kind kind = about->offers[i]->offer->kind;
    if (kind == MAITRED_OFFER_KIND_ROOM || kind == MAITRED_OFFER_KIND_TABLE)
        return;
    for (size_t k = 0; k < about->reservation->assignments_count; k++) {
        const struct maitred_unit_assignment *stay = &about->reservation->assignments[k];
        if (stay->locked && stay->units_count > 0 && stay->item == about->reservation->items[i].number) {
            bool is_number = stay->units[0][0] >= '0' && stay->units[0][0] <= '9';
            put (text, " (%s%s%s)", is_number ? word (text, MAIL_WORD_NUMBER) : "", is_number ? " " : "",
                stay->units[0]);
        }
    }
}

/* The reason of the closure for which the provider has given up the item. */
static void put_closure (struct text *text, const struct mail_about *about, size_t i)
{
    const struct maitred_reserve_item *item = &about->reservation->items[i];
    const struct maitred_offer *offer = about->offers[i]->offer;
    uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    int64_t start_s = (int64_t) item->first * bucket_s + zone_phase_s (bucket_s, offer->start_minute);
    int64_t end_s = start_s + (int64_t) (item->count > 0 ? item->count : 1) * bucket_s;
    const struct maitred_opening_period *hours = mail_item_hours (about, i);
    /* Days are counted in local time, and hours and slots in UTC. */
    const struct maitred_time_zone *zone = bucket_s == ZONE_DAY_S ? mail_item_provider (about, i)->zone : NULL;
    if (bucket_s == ZONE_DAY_S && hours != NULL) {
        start_s += (int64_t) hours->from_minute * 60;
        end_s += (int64_t) hours->to_minute * 60 - ZONE_DAY_S;
    } else if (bucket_s == ZONE_DAY_S && offer->kind == MAITRED_OFFER_KIND_ROOM) {
        start_s += ZONE_DAY_S / 2;
        end_s += ZONE_DAY_S / 2;
    }
    for (size_t k = 0; (about->news == MAIL_CANCELLED || about->news == MAIL_DECLINED) && k < offer->closures_count;
         k++) {
        const struct maitred_offer_closure *closure = &offer->closures[k];
        if (closure->reason != NULL && mail_local_s (zone, (int64_t) (closure->starts_ms / 1000)) < end_s &&
            mail_local_s (zone, (int64_t) (closure->ends_ms / 1000)) > start_s) {
            put (text, "    ");
            put_field (text, MAIL_WORD_CLOSED, closure->reason);
            return;
        }
    }
}

/* The days of a hall, a band or the like, and the hours that each of them takes. */
static void put_days (struct text *text, const struct maitred_opening_period *hours, uint32_t first, unsigned count)
{
    put_day_number (text, ", ", first);
    if (count > 1)
        put_day_number (text, " - ", first + count - 1);
    if (hours != NULL) {
        unsigned from = hours->from_minute, to = hours->to_minute;
        put (text, ", %02u:%02u - %02u:%02u", from / 60, from % 60, to / 60 % 24, to % 60);
    }
}

static void put_item (struct text *text, const struct mail_about *about, size_t i)
{
    const struct maitred_reserve_item *item = &about->reservation->items[i];
    const struct maitred_offer *offer = about->offers[i]->offer;
    unsigned count = item->count > 0 ? item->count : 1, quantity = item->quantity > 0 ? item->quantity : 1;
    const struct maitred_provider *provider = mail_item_provider (about, i);
    bool is_named = mail_shows_several_providers (about);
    put (text, "  %s%s%s", is_named ? provider->name : "", is_named ? ": " : "",
        mail_hides_table_name (about, i) ? word (text, MAIL_WORD_TABLE) : item_name (about, i));
    put_units (text, about, i);
    if (quantity > 1)
        put (text, " x %u", quantity);
    if (offer->bucket_kind == MAITRE_BUCKET_NIGHT && offer->kind == MAITRED_OFFER_KIND_ROOM) {
        put (text, ", %u %s", count, word (text, count > 1 ? MAIL_WORD_NIGHTS : MAIL_WORD_NIGHT));
        put_day_number (text, " ", item->first);
        put (text, "\r\n    %s", word (text, MAIL_WORD_DEPARTURE));
        put_day_number (text, ": ", item->first + count);
        mail_write_stay_times (text->out, about, provider);
    } else if (offer->bucket_kind == MAITRE_BUCKET_NIGHT) {
        put_days (text, mail_item_hours (about, i), item->first, count);
    } else if (offer->bucket_kind == MAITRE_BUCKET_HOUR || offer->slot_minutes > 0) {
        uint64_t minutes = offer->bucket_kind == MAITRE_BUCKET_HOUR ? 60 : offer->slot_minutes;
        put (text, ", ");
        uint64_t start_s = (item->first * minutes + offer->start_minute % minutes) * 60;
        put_time (text, provider->zone, start_s * 1000);
        int64_t end = mail_local_s (provider->zone, (int64_t) (start_s + count * minutes * 60)) / 60;
        if (offer->kind != MAITRED_OFFER_KIND_TABLE && provider->zone != NULL && count * minutes < 1440)
            put (text, " - %02u:%02u", (unsigned) (end / 60 % 24), (unsigned) (end % 60));
    } else if (offer->bucket_kind == MAITRE_BUCKET_SLOT) {
        put (text, ", %s %u", word (text, MAIL_WORD_NUMBER), item->first);
    }
    put (text, "\r\n");
    if (item->people > 0)
        put (text, "    %s: %u\r\n", word (text, MAIL_WORD_GUESTS), item->people);
    put_extras (text, about->reservation, i);
    put_closure (text, about, i);
}

static void put_line (struct text *text, const struct maitred_order_line *line)
{
    put (text, "  %s", line->name != NULL ? line->name : "?");
    for (size_t i = 0; i < line->options_count; i++)
        put (text, "%s%s", i > 0 ? ", " : " + ", line->options[i]);
    if (line->quantity > 1)
        put (text, " x %u", line->quantity);
    if (line->refunded > 0)
        put (text, " (%s: %u)", word (text, MAIL_WORD_GIVEN_BACK), line->refunded);
    put (text, "\r\n");
}

static void put_money (struct text *text, const struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    const char *currency = reservation->currency;
    bool stands = reservation->state == MAITRE_CONFIRMED;
    bool cancelled = reservation->state == MAITRE_CANCELLED_RESERVATION;
    if (cancelled && reservation->history_count > 1 &&
        reservation->history[reservation->history_count - 2].stage == MAITRED_RESERVE_STAGE_NO_SHOW)
        put (text, "%s\r\n", word (text, MAIL_WORD_NO_SHOW));
    if (reservation->total_minor > 0)
        put_amount (text, cancelled ? MAIL_WORD_CANCELLED_PRICE : MAIL_WORD_TOTAL, reservation->total_minor, currency);
    if (reservation->fee_minor > 0)
        put_amount (text, MAIL_WORD_FEE, reservation->fee_minor, currency);
    if (cancelled && about->amount_minor > 0)
        put_amount (text, MAIL_WORD_REFUND, about->amount_minor, currency);
    if (reservation->due_minor > 0 && (cancelled || (stands && reservation->due_minor != reservation->total_minor)))
        put_amount (text, MAIL_WORD_DUE, reservation->due_minor, currency);
}

static void put_next_step (struct text *text, const struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    const struct maitred_reserve_cancel_period *first = reservation->cancellation;
    enum mail_news news = about->news;
    bool replaces = !maitre_id_is_zero (&reservation->replaces);
    enum mail_word to_confirm = mail_answers_have_offer (reservation)                      ? MAIL_WORD_ACCEPT_BY
                                : reservation->pay_later && reservation->deposit_minor > 0 ? MAIL_WORD_PAY_BY
                                                                                           : MAIL_WORD_KEPT_UNTIL;
    put_field (text, MAIL_WORD_REPLACES, about->replaces);
    if (news == MAIL_APPROVED && !replaces && reservation->deposit_minor > 0)
        put_amount (text, MAIL_WORD_DEPOSIT, reservation->deposit_minor, reservation->currency);
    if (news == MAIL_APPROVED)
        put_deadline (text, about, replaces ? MAIL_WORD_MOVE_BY : to_confirm, reservation->hold_expires_ms);
    if (reservation->has_hold_expires_ms &&
        (news == MAIL_PLACE || news == MAIL_REQUESTED || news == MAIL_NOTIFY_REQUESTED))
        put_deadline (text, about,
            news == MAIL_PLACE              ? MAIL_WORD_KEPT_UNTIL
            : news == MAIL_REQUESTED        ? MAIL_WORD_NOT_BOOKED_YET
            : mail_answers_is_asked (about) ? MAIL_WORD_ANSWER_BY
                                            : MAIL_WORD_OTHERS_ANSWER_BY,
            reservation->hold_expires_ms);
    if (replaces)
        mail_answers_write_change (text->out, about);
    if ((news == MAIL_BOOKED || news == MAIL_CHANGED || news == MAIL_REMINDER) && reservation->cancellation_count > 0 &&
        first->fee_minor == 0 && first->has_ends_ms && first->ends_ms > about->now_ms)
        put_deadline (text, about, MAIL_WORD_FREE_UNTIL, mail_shown_end_ms (about, first->ends_ms));
}

static void put_reservation (struct text *text, const struct mail_about *about)
{
    size_t shown = 0;
    bool is_share = about->news == MAIL_NOTIFY_WITHDRAWN || about->joint.hides_amounts ||
                    (mail_is_notification (about->news) && about->reservation->providers_count > 1);
    mail_answers_write (text->out, about);
    if (about->has_new_unit)
        put (text, "%s\r\n\r\n", word (text, MAIL_WORD_NEW_UNIT));
    for (size_t i = 0; i < about->items_count; i++) {
        if (mail_shows_item (about, i)) {
            put_item (text, about, i);
            shown++;
        }
    }
    if (shown == 0)
        put (text, "%s\r\n", word (text, MAIL_WORD_ITEMS_MOVED));
    put (text, "\r\n");
    if (shown == about->items_count && !is_share) /* the amounts are those of all providers together */
        put_money (text, about);
    else if (about->news == MAIL_NOTIFY_REQUESTED && about->reservation->lines_count > 0)
        put_amount (text, MAIL_WORD_TOTAL, mail_answers_own_total (about), about->reservation->currency);
    put_field (text, MAIL_WORD_REFERENCE, about->reservation->reference);
    if (shown > 0)
        mail_answers_write_others (text->out, about);
    put_next_step (text, about);
}

/* Each date with its reference, and the amounts of all dates together. */
static void put_series (struct text *text, const struct mail_about *about)
{
    struct maitred_reservation sum = {.state = about->reservation->state, .currency = about->reservation->currency};
    struct mail_about all = {.reservation = &sum};
    bool adds_up = true;
    size_t count = 0;
    for (const struct mail_about *date = about; date != NULL; date = date->next_date, count++) {
        for (size_t i = 0; i < date->items_count; i++) {
            adds_up = adds_up && mail_shows_item (date, i) && strcmp (date->reservation->currency, sum.currency) == 0;
            if (!mail_shows_item (date, i))
                continue;
            put_item (text, date, i);
            put (text, "    %s: %s\r\n", word (text, MAIL_WORD_REFERENCE), date->reservation->reference);
        }
        adds_up = adds_up && !date->joint.hides_amounts;
        sum.total_minor += date->reservation->total_minor;
        sum.fee_minor += date->reservation->fee_minor;
        sum.due_minor += date->reservation->due_minor;
        all.amount_minor += date->amount_minor;
    }
    put (text, "\r\n%s: %zu\r\n", word (text, MAIL_WORD_SERIES_DATES), count);
    if (adds_up)
        put_money (text, &all);
}

static void put_order (struct text *text, const struct mail_about *about)
{
    const struct maitred_order *order = about->order;
    const struct maitred_order_history *last = &order->history[order->history_count - 1];
    bool comes = about->news == MAIL_ORDER || about->news == MAIL_ACCEPTED || about->news == MAIL_ORDER_CHANGED;
    for (size_t i = 0; i < order->lines_count; i++)
        put_line (text, &order->lines[i]);
    put (text, "\r\n");
    if (order->discount_minor > 0)
        put_amount (text, MAIL_WORD_DISCOUNT, order->discount_minor, order->currency);
    if (order->delivery_minor > 0)
        put_amount (text, MAIL_WORD_DELIVERY, order->delivery_minor, order->currency);
    if (order->tip_minor > 0)
        put_amount (text, MAIL_WORD_TIP, order->tip_minor, order->currency);
    if (order->refunded_minor > 0)
        put_amount (text, MAIL_WORD_GIVEN_BACK, order->refunded_minor, order->currency);
    put_amount (text, MAIL_WORD_TOTAL, order->total_minor, order->currency);
    if (order->number > 0)
        put (text, "%s: %llu\r\n", word (text, MAIL_WORD_ORDER_NUMBER), (unsigned long long) order->number);
    put_field (text, MAIL_WORD_TABLE, order->table);
    if (comes && order->has_promised_ms) {
        put (text, "%s: ", word (text, mail_order_is_delivered (order) ? MAIL_WORD_WITH_YOU_AT : MAIL_WORD_READY_AT));
        put_time (text, about->provider->provider->zone, order->promised_ms);
        put (text, "\r\n");
    }
    if (last->note != NULL && last->note[0] != '\0' && !maitre_id_equal (&last->actor, &order->customer))
        put (text, "\r\n%s: %s\r\n", about->provider->provider->name, last->note);
}

static void put_receipt_booking (struct text *text, const struct mail_about *about)
{
    const struct maitred_receipt *receipt = about->receipt;
    if (receipt->reference == NULL)
        return;
    put (text, "%s: %s", word (text, MAIL_WORD_REFERENCE), receipt->reference);
    if (receipt->has_first_day)
        put_day_number (text, ", ", receipt->first_day);
    uint32_t end = receipt->has_departure ? receipt->departure : receipt->last_day;
    if (end > receipt->first_day)
        put_day_number (text, " - ", end);
    put (text, "\r\n");
}

/* As it was written: the provider may be called otherwise by now. */
static void put_receipt (struct text *text, const struct mail_about *about)
{
    const struct maitred_receipt *receipt = about->receipt;
    char money[MAITRE_TEXT_SIZE];
    put (text, "%s\r\n", receipt->name);
    if (receipt->address != NULL && receipt->address[0] != '\0')
        put (text, "%s\r\n", receipt->address);
    if (receipt->tax_number != NULL && receipt->tax_number[0] != '\0')
        put (text, "%s: %s\r\n", word (text, MAIL_WORD_TAX_NUMBER), receipt->tax_number);
    put_receipt_booking (text, about);
    for (size_t i = 0; i < receipt->invoices_count; i++)
        put_field (text, MAIL_WORD_FOR_INVOICE, receipt->invoices[i]);
    put (text, "%s %llu, ", word (text, MAIL_WORD_NUMBER), (unsigned long long) receipt->number);
    put_time (text, about->provider->provider->zone, receipt->at_ms);
    put (text, "\r\n\r\n");
    for (size_t i = 0; i < receipt->lines_count; i++) {
        mail_write_receipt_line (text->out, text->language, &receipt->lines[i]);
        put (text, ": %s\r\n", maitre_money_format (receipt->lines[i].amount_minor, receipt->currency, money));
    }
    put (text, "\r\n%s: %s\r\n",
        word (text, receipt->mistake  ? MAIL_WORD_NOT_PAID
                    : receipt->refund ? MAIL_WORD_GIVEN_BACK
                                      : MAIL_WORD_PAID),
        maitre_money_format (receipt->amount_minor, receipt->currency, money));
    for (size_t i = 0; i < receipt->taxes_count; i++)
        if (receipt->taxes[i].tax_rate > 0)
            put (text, "  %s %u.%02u %%: %s\r\n", word (text, MAIL_WORD_TAX), receipt->taxes[i].tax_rate / 100,
                receipt->taxes[i].tax_rate % 100,
                maitre_money_format (receipt->taxes[i].tax_minor, receipt->currency, money));
}

static void put_customer (struct text *text, const struct mail_about *about)
{
    const struct maitred_contact *contact = about->order != NULL         ? about->order->contact
                                            : about->reservation != NULL ? about->reservation->contact
                                                                         : NULL;
    const char *name = about->receipt != NULL ? about->receipt->customer_name : contact != NULL ? contact->name : NULL;
    long before = ftell (text->out);
    put_field (text, MAIL_WORD_NAME, name);
    if (contact != NULL && mail_is_notification (about->news)) {
        put_field (text, MAIL_WORD_TELEPHONE, contact->telephone);
        put_field (text, MAIL_WORD_VENUE, contact->venue);
        put_field (text, MAIL_WORD_START_TIME, contact->start_time);
    }
    if (ftell (text->out) != before)
        put (text, "\r\n");
}

static void put_link (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    if (about->link == NULL)
        return;
    body->link_at = (size_t) ftell (text->out);
    put (text, "%s\r\n", about->link);
    if (about->secret)
        put (text, "%s\r\n", word (text, MAIL_WORD_SECRET_LINK));
}

static void put_signature (struct text *text, const struct maitred_provider *provider)
{
    const char *const lines[] = {provider->address, provider->telephone, provider->email};
    char name[400];
    mail_one_line (provider->name, name, sizeof name);
    put (text, "\r\n%s\r\n", name);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        if (lines[i] != NULL && lines[i][0] != '\0')
            put (text, "%s\r\n", lines[i]);
}

static void put_sale (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    if (about->invoice != NULL) {
        put (text, "%s\r\n", document_word (about->invoice, "The document is attached."));
        put_signature (text, about->provider->provider);
        return;
    }
    put_customer (text, about);
    if (about->receipt != NULL) {
        put_receipt (text, about);
        return;
    }
    if (about->order != NULL)
        put_order (text, about);
    else if (about->next_date != NULL)
        put_series (text, about);
    else
        put_reservation (text, about);
    if (about->link != NULL) {
        bool ended = about->news == MAIL_CANCELLED || about->news == MAIL_DECLINED || about->news == MAIL_UNANSWERED ||
                     about->news == MAIL_NOTIFY_CANCELLED || about->news == MAIL_NOTIFY_DECLINED;
        put (text, "\r\n%s\r\n", word (text, ended ? MAIL_WORD_VIEW_LINK : MAIL_WORD_LINK));
        put_link (text, about, body);
    }
    if (!mail_is_notification (about->news))
        put_signature (text, about->provider->provider);
}

static void put_conflicts (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    const struct maitred_calendar_conflicts_reply *all = about->conflicts;
    for (size_t i = 0; i < all->conflicts_count; i++) {
        const struct maitred_calendar_conflict *conflict = &all->conflicts[i];
        unsigned kind = (unsigned) conflict->kind - MAITRED_CALENDAR_CONFLICT_KIND_NOT_BOOKED;
        char room[256], line[sizeof room];
        snprintf (room, sizeof room, "%s, %s%s%s", conflict->portal, conflict->offer_name,
            conflict->unit[0] != '\0' ? " " : "", conflict->unit);
        mail_one_line (room, line, sizeof line);
        put (text, "  %s", line);
        put_day_number (text, ": ", conflict->arrival);
        put_day_number (text, " - ", conflict->departure);
        if (kind <= MAIL_WORD_CONFLICT_OVERLAPS - MAIL_WORD_CONFLICT_NOT_BOOKED)
            put (text, "\r\n%s", word (text, MAIL_WORD_CONFLICT_NOT_BOOKED + kind));
        put (text, "\r\n\r\n");
    }
    if (all->total > all->conflicts_count)
        put (text, "%s: %llu\r\n\r\n", word (text, MAIL_WORD_CONFLICTS_MORE),
            (unsigned long long) (all->total - all->conflicts_count));
    put_link (text, about, body);
}

static void put_failing_feed (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    const struct maitred_calendar *calendar = about->calendar;
    bool in_room = calendar->unit != NULL && calendar->unit[0] != '\0';
    char problem[512], line[sizeof problem];
    snprintf (problem, sizeof problem, "%s, %s%s%s: %s", calendar->name, about->offers[0]->offer->name,
        in_room ? " " : "", in_room ? calendar->unit : "", calendar->error);
    mail_one_line (problem, line, sizeof line);
    put (text, "  %s\r\n", line);
    put_deadline (text, about, MAIL_WORD_FEED_FAILING_SINCE, calendar->failing_ms);
    put (text, "\r\n");
    put_link (text, about, body);
}

static void put_payment_alert (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    put_customer (text, about);
    put_receipt_booking (text, about);
    put_amount (text, MAIL_WORD_AMOUNT, about->amount_minor, about->receipt->currency);
    put (text, "\r\n%s\r\n\r\n",
        word (text, about->news == MAIL_DISPUTED ? MAIL_WORD_DISPUTED_ADVICE : MAIL_WORD_REFUND_FAILED_ADVICE));
    put_link (text, about, body);
}

static void put_not_refunded (struct text *text, const struct mail_about *about)
{
    put_receipt_booking (text, about);
    put_amount (text, MAIL_WORD_AMOUNT, about->amount_minor, about->receipt->currency);
    put (text, "\r\n%s\r\n", word (text, MAIL_WORD_NOT_REFUNDED_ADVICE));
    put_signature (text, about->provider->provider);
}

static void put_waiting (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    mail_waiting_write (text->out, about);
    put_link (text, about, body);
}

static void put_reset (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    const char *words = word (text, MAIL_WORD_RESET_LINK), *at = strchr (words, '@');
    put_field (text, MAIL_WORD_RESET_ACCOUNT, about->login);
    put (text, "\r\n%.*s%u%s\r\n", (int) (at - words), words, (unsigned) (about->link_ttl_ms / 3600000), at + 1);
    put_link (text, about, body);
    put (text, "\r\n%s\r\n", word (text, MAIL_WORD_RESET_IGNORE));
}

static void put_account (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    put_field (text, MAIL_WORD_RESET_ACCOUNT, about->login);
    put_field (text, MAIL_WORD_IDENTITY, about->issuer);
    put_field (text, MAIL_WORD_APPLIED_FOR, about->applied_for);
    put (text, "%s\r\n", word (text, mail_account_text (about)));
    put_field (text, MAIL_WORD_OPERATOR_ANSWER, about->operator_answer);
    put_link (text, about, body);
}

static void put_legal (struct text *text, const struct mail_about *about, struct mail_body *body)
{
    if (about->imprint != NULL && about->imprint[0] != '\0')
        put (text, "\r\n%s\r\n", about->imprint);
    if (about->legal_link == NULL)
        return;
    put (text, "\r\n");
    body->legal_at = (size_t) ftell (text->out);
    put (text, "%s: %s\r\n", word (text, MAIL_WORD_LEGAL), about->legal_link);
}

bool mail_body_write (const struct mail_about *about, struct mail_body *body)
{
    char subject[sizeof body->subject], names[300] = "";
    size_t len = 0;
    *body = (struct mail_body){0};
    struct text text = {.language = about->language, .out = open_memstream (&body->text, &len)};
    if (text.out == NULL)
        return false;
    if (about->provider != NULL)
        mail_subject_names (about, names, sizeof names);
    snprintf (subject, sizeof subject, "%s%s%s", names, about->provider != NULL ? ": " : "",
        about->invoice != NULL ? document_title (about->invoice).s : word (&text, mail_subject (about)));
    mail_one_line (subject, body->subject, sizeof body->subject);
    put (&text, "%s\r\n\r\n", body->subject);
    body->rest_at = (size_t) ftell (text.out);
    if (about->news == MAIL_RESET)
        put_reset (&text, about, body);
    else if (mail_is_about_account (about->news))
        put_account (&text, about, body);
    else if (about->news == MAIL_CONFLICTS)
        put_conflicts (&text, about, body);
    else if (about->news == MAIL_FEED_FAILING)
        put_failing_feed (&text, about, body);
    else if (about->news == MAIL_DIGEST || about->news == MAIL_MESSAGE)
        put_waiting (&text, about, body);
    else if (about->news == MAIL_NOT_REFUNDED)
        put_not_refunded (&text, about);
    else if (mail_is_alert (about->news))
        put_payment_alert (&text, about, body);
    else
        put_sale (&text, about, body);
    put_legal (&text, about, body);
    return mail_stream_close (text.out, &body->text) != NULL;
}
