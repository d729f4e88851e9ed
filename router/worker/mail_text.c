#include <sodium.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "router/worker/mail.h"

#define LINE_BYTES 57 /* of base64: 76 characters */
#define WORD_BYTES 42 /* of an encoded word: it has 75 characters at most */
#define BODY_SIZE 32768
#define MAIL_SIZE 49152

_Static_assert(MAIL_SIZE > BODY_SIZE / LINE_BYTES * 78 + 4096, "a whole body fits, behind any head");

bool mail_is_address (const char *text)
{
    const char *at = strchr (text, '@');
    for (const char *c = text; *c != '\0'; c++)
        if (*c <= ' ' || *c >= 0x7f || strchr ("<>()[],;:\\\"", *c) != NULL)
            return false;
    return at != NULL && at != text && at[1] != '\0' && strchr (at + 1, '@') == NULL && strlen (text) <= 254;
}

const char *mail_address_of (const char *from)
{
    static _Thread_local char address[255];
    const char *open = strchr (from, '<');
    snprintf (address, sizeof address, "%s", open != NULL ? open + 1 : from);
    address[strcspn (address, ">")] = '\0';
    return address;
}

struct text {
    const char *language;
    size_t size, len;
    char b[MAIL_SIZE];
};

static void put (struct text *text, const char *format, ...) __attribute__ ((format (printf, 2, 3)));
static void put (struct text *text, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    int len = vsnprintf (text->b + text->len, text->size - text->len, format, arguments);
    va_end (arguments);
    if (len > 0)
        text->len = text->len + (size_t) len < text->size ? text->len + (size_t) len : text->size - 1;
}

static const char *word (const struct text *text, enum mail_word which)
{
    return mail_word (text->language, which);
}

/* ---- times, as the provider's clocks show them */

static int64_t local_s (const struct maitred_time_zone *zone, int64_t time)
{
    int64_t offset = zone != NULL ? zone->offset_s : 0;
    for (size_t i = 0; zone != NULL && i < zone->changes_count && (int64_t) zone->changes[i].at_s <= time; i++)
        offset = zone->changes[i].offset_s;
    return time + offset;
}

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

static void put_time (struct text *text, const struct maitred_time_zone *zone, uint64_t time_ms)
{
    time_t shown = (time_t) local_s (zone, (int64_t) (time_ms / 1000));
    struct tm parts;
    gmtime_r (&shown, &parts);
    put_day (text, &parts);
    put (text, ", %02d:%02d%s", parts.tm_hour, parts.tm_min, zone == NULL ? " UTC" : "");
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

/* Each extra once. Half of the mail stays free for the total and the link. */
static void put_extras (struct text *text, const struct maitred_reservation *reservation, size_t i)
{
    const struct maitred_reserve_line *lines = reservation->lines;
    for (size_t k = 0; k < reservation->lines_count; k++) {
        bool wanted = is_extra_of (&lines[k], i);
        for (size_t before = 0; wanted && before < k; before++)
            wanted = !is_extra_of (&lines[before], i) || strcmp (lines[before].name, lines[k].name) != 0;
        if (!wanted)
            continue;
        bool full = text->len > text->size / 2;
        put (text, "    + %s\r\n", full ? "..." : lines[k].name);
        if (full)
            return;
    }
}

static void put_item (struct text *text, const struct mail_about *about, size_t i)
{
    const struct maitred_reserve_item *item = &about->reservation->items[i];
    const struct maitred_offer *offer = about->offers[i]->offer;
    unsigned count = item->count > 0 ? item->count : 1, quantity = item->quantity > 0 ? item->quantity : 1;
    put (text, "  %s", item_name (about, i));
    if (quantity > 1)
        put (text, " x %u", quantity);
    if (offer->bucket_kind == MAITRE_BUCKET_NIGHT) {
        time_t day = (time_t) item->first * 86400;
        struct tm parts;
        gmtime_r (&day, &parts);
        put (text, ", %u %s ", count, word (text, count > 1 ? MAIL_WORD_NIGHTS : MAIL_WORD_NIGHT));
        put_day (text, &parts);
    } else if (offer->bucket_kind == MAITRE_BUCKET_HOUR || offer->slot_minutes > 0) {
        uint64_t minutes = offer->bucket_kind == MAITRE_BUCKET_HOUR ? 60 : offer->slot_minutes;
        put (text, ", ");
        put_time (
            text, about->provider->provider->zone, (item->first * minutes + offer->start_minute % minutes) * 60000);
    } else if (offer->bucket_kind == MAITRE_BUCKET_SLOT) {
        put (text, ", %s %u", word (text, MAIL_WORD_NUMBER), item->first);
    }
    put (text, "\r\n");
    put_extras (text, about->reservation, i);
}

static void put_line (struct text *text, const struct maitred_order_line *line)
{
    put (text, "  %s", line->name != NULL ? line->name : "?");
    for (size_t i = 0; i < line->options_count; i++)
        put (text, "%s%s", i > 0 ? ", " : " + ", line->options[i]);
    if (line->quantity > 1)
        put (text, " x %u", line->quantity);
    put (text, "\r\n");
}

static enum mail_word subject_of (enum mail_news news)
{
    switch (news) {
    case MAIL_CHANGED:
        return MAIL_WORD_CHANGED;
    case MAIL_CANCELLED:
        return MAIL_WORD_CANCELLED;
    case MAIL_DECLINED:
        return MAIL_WORD_DECLINED;
    case MAIL_PLACE:
        return MAIL_WORD_PLACE;
    case MAIL_ORDER:
        return MAIL_WORD_ORDER;
    case MAIL_ACCEPTED:
        return MAIL_WORD_ACCEPTED;
    case MAIL_ORDER_CHANGED:
        return MAIL_WORD_ORDER_CHANGED;
    case MAIL_NOT_ACCEPTED:
        return MAIL_WORD_NOT_ACCEPTED;
    case MAIL_CALLED_OFF:
        return MAIL_WORD_CALLED_OFF;
    case MAIL_READY:
        return MAIL_WORD_READY;
    case MAIL_ON_ITS_WAY:
        return MAIL_WORD_ON_ITS_WAY;
    case MAIL_NOT_DELIVERED:
        return MAIL_WORD_NOT_DELIVERED;
    case MAIL_RECEIPT:
        return MAIL_WORD_RECEIPT;
    case MAIL_CREDIT_NOTE:
        return MAIL_WORD_CREDIT_NOTE;
    case MAIL_NONE:
    case MAIL_BOOKED:
        break;
    }
    return MAIL_WORD_BOOKED;
}

static void put_total (struct text *text, uint64_t total_minor, const char *currency)
{
    char money[MAITRE_TEXT_SIZE];
    put (text, "\r\n%s: %s\r\n", word (text, MAIL_WORD_TOTAL), maitre_money_format (total_minor, currency, money));
}

static void put_reservation (struct text *text, const struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    for (size_t i = 0; i < about->items_count; i++)
        put_item (text, about, i);
    put_total (text, reservation->total_minor, reservation->currency);
    if (reservation->reference != NULL && reservation->reference[0] != '\0')
        put (text, "%s: %s\r\n", word (text, MAIL_WORD_REFERENCE), reservation->reference);
    if (about->news != MAIL_PLACE || !reservation->has_hold_expires_ms)
        return;
    put (text, "\r\n");
    for (const char *c = word (text, MAIL_WORD_KEPT_UNTIL); *c != '\0'; c++)
        if (*c == '@')
            put_time (text, about->provider->provider->zone, reservation->hold_expires_ms);
        else
            put (text, "%c", *c);
    put (text, "\r\n");
}

static bool is_brought (const struct maitred_order *order)
{
    return (order->postcode != NULL && order->postcode[0] != '\0') ||
           (order->address != NULL && order->address[0] != '\0');
}

/* The customer writes the table's name, so it gets one line. */
static void put_table (struct text *text, const char *table)
{
    if (table == NULL || table[0] == '\0')
        return;
    put (text, "%s: ", word (text, MAIL_WORD_TABLE));
    for (; *table != '\0'; table++)
        put (text, "%c", (unsigned char) *table < ' ' ? ' ' : *table);
    put (text, "\r\n");
}

static void put_order (struct text *text, const struct mail_about *about)
{
    const struct maitred_order *order = about->order;
    const struct maitred_order_history *last = &order->history[order->history_count - 1];
    bool comes = about->news == MAIL_ORDER || about->news == MAIL_ACCEPTED || about->news == MAIL_ORDER_CHANGED;
    for (size_t i = 0; i < order->lines_count; i++)
        put_line (text, &order->lines[i]);
    put_total (text, order->total_minor, order->currency);
    if (order->number > 0)
        put (text, "%s: %llu\r\n", word (text, MAIL_WORD_ORDER_NUMBER), (unsigned long long) order->number);
    put_table (text, order->table);
    if (comes && order->has_promised_ms) {
        put (text, "%s: ", word (text, is_brought (order) ? MAIL_WORD_WITH_YOU_AT : MAIL_WORD_READY_AT));
        put_time (text, about->provider->provider->zone, order->promised_ms);
        put (text, "\r\n");
    }
    if (last->note != NULL && last->note[0] != '\0' && !maitre_id_equal (&last->actor, &order->customer))
        put (text, "\r\n%s: %s\r\n", about->provider->provider->name, last->note);
}

static void put_day_number (struct text *text, const char *before, uint32_t day)
{
    time_t start = (time_t) day * 86400;
    struct tm parts;
    gmtime_r (&start, &parts);
    put (text, "%s", before);
    put_day (text, &parts);
}

static void put_receipt_booking (struct text *text, const struct maitred_receipt *receipt)
{
    if (receipt->reference == NULL)
        return;
    put (text, "%s: %s", word (text, MAIL_WORD_REFERENCE), receipt->reference);
    if (receipt->has_first_day)
        put_day_number (text, ", ", receipt->first_day);
    if (receipt->last_day > receipt->first_day)
        put_day_number (text, " - ", receipt->last_day);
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
    put_receipt_booking (text, receipt);
    put (text, "%s %llu, ", word (text, MAIL_WORD_NUMBER), (unsigned long long) receipt->number);
    put_time (text, about->provider->provider->zone, receipt->at_ms);
    put (text, "\r\n\r\n");
    for (size_t i = 0; i < receipt->lines_count; i++) {
        put (text, "  %s x %llu", receipt->lines[i].name, (unsigned long long) receipt->lines[i].quantity);
        if (receipt->lines[i].partial)
            put (text, " (%s)", word (text, MAIL_WORD_IN_PART));
        put (text, ": %s\r\n", maitre_money_format (receipt->lines[i].amount_minor, receipt->currency, money));
    }
    put (text, "\r\n%s: %s\r\n", word (text, receipt->refund ? MAIL_WORD_GIVEN_BACK : MAIL_WORD_PAID),
        maitre_money_format (receipt->amount_minor, receipt->currency, money));
    for (size_t i = 0; i < receipt->taxes_count; i++)
        if (receipt->taxes[i].tax_rate > 0)
            put (text, "  %s %u.%02u %%: %s\r\n", word (text, MAIL_WORD_TAX), receipt->taxes[i].tax_rate / 100,
                receipt->taxes[i].tax_rate % 100,
                maitre_money_format (receipt->taxes[i].tax_minor, receipt->currency, money));
}

/* Anybody can book for any address, so the name gets one line and cannot pose as the provider's text. */
static void put_name (struct text *text, const struct mail_about *about)
{
    const struct maitred_contact *contact = about->order != NULL         ? about->order->contact
                                            : about->reservation != NULL ? about->reservation->contact
                                                                         : NULL;
    const char *name = about->receipt != NULL ? about->receipt->customer_name : contact != NULL ? contact->name : NULL;
    if (name == NULL || name[0] == '\0')
        return;
    put (text, "%s: ", word (text, MAIL_WORD_NAME));
    for (; *name != '\0'; name++)
        put (text, "%c", (unsigned char) *name < ' ' ? ' ' : *name);
    put (text, "\r\n\r\n");
}

static void put_body (struct text *text, const struct mail_about *about)
{
    const struct maitred_provider *provider = about->provider->provider;
    put (text, "%s: %s\r\n\r\n", provider->name, word (text, subject_of (about->news)));
    put_name (text, about);
    if (about->receipt != NULL) {
        put_receipt (text, about);
        return;
    }
    if (about->order != NULL)
        put_order (text, about);
    else
        put_reservation (text, about);
    if (about->link != NULL)
        put (text, "\r\n%s\r\n%s\r\n%s%s", word (text, MAIL_WORD_LINK), about->link,
            about->secret ? word (text, MAIL_WORD_SECRET_LINK) : "", about->secret ? "\r\n" : "");
    if (provider->address != NULL && provider->address[0] != '\0')
        put (text, "\r\n%s\r\n%s\r\n", provider->name, provider->address);
}

/* ---- what is news of an order */

static enum mail_news news_at (const struct maitred_order *order, size_t at)
{
    const struct maitred_order_history *entry = &order->history[at];
    bool own = maitre_id_equal (&entry->actor, &order->customer);
    if (entry->has_total_minor) /* other lines */
        return own ? MAIL_ORDER : MAIL_ORDER_CHANGED;
    if (at > 0 && order->history[at - 1].state == entry->state)
        return MAIL_NONE; /* a courier has claimed it */
    switch (entry->state) {
    case MAITRE_ORDER_PLACED:
        return MAIL_ORDER;
    case MAITRE_ORDER_ACCEPTED:
        return MAIL_ACCEPTED;
    case MAITRE_ORDER_DECLINED:
    case MAITRE_ORDER_EXPIRED:
        return MAIL_NOT_ACCEPTED;
    case MAITRE_ORDER_CANCELLED:
        return own ? MAIL_NONE : MAIL_CALLED_OFF;
    case MAITRE_ORDER_READY:
        return is_brought (order) ? MAIL_NONE : MAIL_READY;
    case MAITRE_ORDER_IN_TRANSIT:
        return MAIL_ON_ITS_WAY;
    case MAITRE_ORDER_FAILED:
        return MAIL_NOT_DELIVERED;
    default:
        return MAIL_NONE;
    }
}

enum mail_news mail_order_news (const struct maitred_order *order, uint64_t version)
{
    size_t at = 0;
    while (
        at < order->history_count && (order->history[at].has_version ? order->history[at].version : at + 1) != version)
        at++;
    if (at == order->history_count)
        return MAIL_NONE;
    enum mail_news news = news_at (order, at);
    bool waits = news == MAIL_ORDER || news == MAIL_ACCEPTED || news == MAIL_READY || news == MAIL_ON_ITS_WAY;
    for (size_t i = at + 1; waits && i < order->history_count; i++) {
        enum maitre_order_state state = order->history[i].state;
        if (news_at (order, i) != MAIL_NONE || state == MAITRE_ORDER_COLLECTED || state == MAITRE_ORDER_DELIVERED ||
            state == MAITRE_ORDER_CANCELLED)
            return MAIL_NONE;
    }
    return news;
}

/* ---- as mail carries it: RFC 5322, 2045, 2047 */

/* Any text in a head: words that end between two characters, so that nothing in it ends the line. */
static void put_words (struct text *text, const char *words)
{
    char encoded[2 * WORD_BYTES];
    for (size_t len = strlen (words), at = 0; at < len;) {
        size_t end = at + WORD_BYTES < len ? at + WORD_BYTES : len;
        while (end < len && end > at + 1 && ((unsigned char) words[end] & 0xc0) == 0x80)
            end--;
        sodium_bin2base64 (
            encoded, sizeof encoded, (const unsigned char *) words + at, end - at, sodium_base64_VARIANT_ORIGINAL);
        put (text, "%s=?UTF-8?B?%s?=", at > 0 ? "\r\n " : "", encoded);
        at = end;
    }
    put (text, "\r\n");
}

char *mail_text (const struct mail_about *about)
{
    struct text *body = calloc (2, sizeof *body), *mail = body != NULL ? body + 1 : NULL;
    if (body == NULL)
        return NULL;
    body->language = mail->language = about->language;
    body->size = BODY_SIZE;
    mail->size = MAIL_SIZE;
    char date[60], subject[400], line[LINE_BYTES * 2];
    time_t now = (time_t) (about->now_ms / 1000);
    struct tm parts;
    gmtime_r (&now, &parts);
    strftime (date, sizeof date, "%a, %d %b %Y %H:%M:%S +0000", &parts);
    snprintf (
        subject, sizeof subject, "%s: %s", about->provider->provider->name, word (body, subject_of (about->news)));
    const char *domain = strchr (mail_address_of (about->from), '@');
    put_body (body, about);
    put (mail, "From: %s\r\nTo: %s\r\nDate: %s\r\nMessage-ID: <%s%s>\r\nSubject: ", about->from, about->to, date,
        about->key, domain != NULL ? domain : "@maitre");
    put_words (mail, subject);
    put (mail, "MIME-Version: 1.0\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Transfer-Encoding: base64\r\n"
               "Auto-Submitted: auto-generated\r\n\r\n");
    for (size_t at = 0; at < body->len; at += LINE_BYTES) {
        size_t len = body->len - at < LINE_BYTES ? body->len - at : LINE_BYTES;
        sodium_bin2base64 (
            line, sizeof line, (const unsigned char *) body->b + at, len, sodium_base64_VARIANT_ORIGINAL);
        put (mail, "%s\r\n", line);
    }
    char *text = strdup (mail->b);
    free (body);
    return text;
}
