/* What a mail says about the businesses of a booking: their answers, their partners, and possible replacements. */
#include "router/worker/mail/mail.h"
#include "schemas/zone/zone.h"

#define SUGGESTIONS_MAX 3

static void put_field (FILE *out, const struct mail_about *about, enum mail_word label, const char *value)
{
    char line[400];
    if (value == NULL || value[0] == '\0')
        return;
    mail_one_line (value, line, sizeof line);
    fprintf (out, "%s: %s\r\n", mail_word (about->language, label), line);
}

static void put_amount (FILE *out, const struct mail_about *about, enum mail_word label, uint64_t amount_minor)
{
    char money[MAITRE_TEXT_SIZE];
    put_field (out, about, label, maitre_money_format (amount_minor, about->reservation->currency, money));
}

bool mail_answers_have_offer (const struct maitred_reservation *reservation)
{
    for (size_t i = 0; i < reservation->answers_count; i++)
        if (reservation->answers[i].kind == MAITRED_ANSWER_KIND_OFFERED)
            return true;
    return false;
}

bool mail_answers_is_asked (const struct mail_about *about)
{
    const struct maitred_reservation *request = about->reservation;
    for (size_t i = 0; i < about->items_count; i++)
        if (mail_shows_item (about, i) &&
            (i < request->stages_count ? request->stages[i] : request->stage) != MAITRED_RESERVE_STAGE_HELD)
            return true;
    return false;
}

/* MAIL_WORDS if the answer does not belong in this mail. */
static enum mail_word label_of (const struct mail_about *about, const struct maitred_provider_answer *answer)
{
    if (answer->kind == MAITRED_ANSWER_KIND_OFFERED)
        return about->news == MAIL_APPROVED ? MAIL_WORD_OFFERED_BY : MAIL_WORDS;
    if (answer->kind == MAITRED_ANSWER_KIND_APPROVED)
        return about->news == MAIL_APPROVED || about->news == MAIL_BOOKED ? MAIL_WORD_APPROVED_BY : MAIL_WORDS;
    if (about->news == MAIL_DECLINED)
        return MAIL_WORD_DECLINED_BY;
    /* The last withdrawal makes unsent mails about the earlier ones obsolete, so it names them too. */
    bool is_last = about->withdrawal != NULL && about->news == MAIL_CANCELLED;
    return answer == about->withdrawal || is_last ? MAIL_WORD_CANCELLED_BY : MAIL_WORDS;
}

static void put_loss (FILE *out, const struct mail_about *about)
{
    struct maitred_catalog_get_reply *const *offers = about->joint.withdrawn;
    for (size_t i = 0; i < MAIL_ITEMS_MAX; i++) {
        bool wanted = offers[i] != NULL && maitre_id_equal (&offers[i]->offer->provider, &about->withdrawal->provider);
        for (size_t k = 0; wanted && k < i; k++)
            wanted = offers[k] == NULL || !maitre_id_equal (&offers[k]->offer->offer, &offers[i]->offer->offer);
        if (wanted)
            put_field (out, about, MAIL_WORD_NO_LONGER_BOOKED, offers[i]->offer->name);
    }
    if (about->amount_minor > 0)
        put_amount (out, about, MAIL_WORD_REFUND, about->amount_minor);
}

/* A desk learns who has withdrawn, but never the reason. */
static void put_withdrawn_partners (FILE *out, const struct mail_about *about)
{
    for (size_t i = 0; i < about->reservation->answers_count; i++)
        if (about->joint.answered[i] != NULL)
            put_field (out, about, MAIL_WORD_WITHDRAWN_BY, about->joint.answered[i]->provider->name);
    fprintf (out, "\r\n%s\r\n", mail_word (about->language, MAIL_WORD_SHARE_REMAINS));
}

/* The local days from a business's first item to its last. Without a hall or a band, `first` is after `last`. */
struct days {
    int64_t first, last;
};

static struct days event_days (const struct mail_about *about, const struct maitred_provider *provider)
{
    struct days days = {INT64_MAX, 0};
    for (size_t i = 0; i < about->items_count; i++) {
        const struct maitred_reserve_item *item = &about->reservation->items[i];
        const struct maitred_offer *offer = about->offers[i]->offer;
        uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
        if (bucket_s == 0 || !maitre_id_equal (&offer->provider, &provider->provider) ||
            (offer->kind != MAITRED_OFFER_KIND_HALL && offer->kind != MAITRED_OFFER_KIND_BAND))
            continue;
        const struct maitred_time_zone *zone = zone_on_clock (bucket_s) ? provider->zone : NULL;
        int64_t start_s = (int64_t) item->first * bucket_s + zone_phase_s (bucket_s, offer->start_minute);
        int64_t end_s = start_s + (int64_t) (item->count > 0 ? item->count : 1) * bucket_s;
        int64_t first = mail_local_s (zone, start_s) / ZONE_DAY_S, last = mail_local_s (zone, end_s - 1) / ZONE_DAY_S;
        days.first = first < days.first ? first : days.first;
        days.last = last > days.last ? last : days.last;
    }
    return days;
}

static bool dates_differ (const struct mail_about *about)
{
    struct days shared = {0, INT64_MAX};
    for (size_t i = 0; i < about->items_count; i++) {
        const struct days days = event_days (about, mail_item_provider (about, i));
        if (days.first > days.last)
            continue;
        shared.first = days.first > shared.first ? days.first : shared.first;
        shared.last = days.last < shared.last ? days.last : shared.last;
    }
    return shared.first > shared.last;
}

void mail_answers_write_change (FILE *out, const struct mail_about *about)
{
    const struct maitred_reservation *request = about->reservation;
    bool to_desk = about->news == MAIL_NOTIFY_REQUESTED;
    size_t waivers = 0;
    if (!to_desk && about->news != MAIL_REQUESTED && about->news != MAIL_APPROVED)
        return;
    if (about->joint.would_join) {
        if (to_desk)
            fprintf (out, "%s\r\n", mail_word (about->language, MAIL_WORD_WOULD_JOIN));
        bool is_later = about->news == MAIL_APPROVED ? request->answers_count > 0 && request->answers[0].deposit_later
                                                     : request->pay_later;
        if (is_later && request->deposit_minor > 0)
            put_amount (out, about, MAIL_WORD_DEPOSIT_AFTER_JOINING, request->deposit_minor);
        return;
    }
    for (size_t i = 0; i < request->answers_count; i++)
        if (request->answers[i].waives_fee && about->joint.answered[i] != NULL) {
            put_field (out, about, MAIL_WORD_WAIVED_BY, about->joint.answered[i]->provider->name);
            waivers++;
        }
    if (!to_desk && (waivers == 0 || waivers < request->providers_count))
        fprintf (out, "%s\r\n", mail_word (about->language, MAIL_WORD_CHANGE_FEES));
}

void mail_answers_write (FILE *out, const struct mail_about *about)
{
    if (about->news == MAIL_CHANGED && dates_differ (about))
        fprintf (out, "%s\r\n\r\n", mail_word (about->language, MAIL_WORD_DATES_DIFFER));
    if (about->joint.joined != NULL) {
        put_field (out, about, MAIL_WORD_JOINED_BY, about->joint.joined->provider->name);
        fputs ("\r\n", out);
    }
    if (about->news == MAIL_NOTIFY_WITHDRAWN) {
        put_withdrawn_partners (out, about);
        return;
    }
    for (size_t i = 0; i < about->reservation->answers_count; i++) {
        const struct maitred_provider_answer *answer = &about->reservation->answers[i];
        enum mail_word label = label_of (about, answer);
        if (label == MAIL_WORDS || about->joint.answered[i] == NULL)
            continue;
        put_field (out, about, label, about->joint.answered[i]->provider->name);
        put_field (out, about, label == MAIL_WORD_APPROVED_BY ? MAIL_WORD_MESSAGE : MAIL_WORD_REASON, answer->reason);
        if (label == MAIL_WORD_OFFERED_BY) {
            put_amount (out, about, MAIL_WORD_ASKED_PRICE, answer->asked_minor);
            put_amount (out, about, MAIL_WORD_NEW_PRICE, answer->total_minor);
        }
        if (answer == about->withdrawal && mail_is_withdrawal (about))
            put_loss (out, about);
        fputs ("\r\n", out);
    }
    if (mail_is_withdrawal (about))
        fprintf (out, "%s\r\n", mail_word (about->language, MAIL_WORD_REMAINS));
}

/* Each business is suggested once, and none that has left the booking. */
static bool is_suggested (const struct mail_about *about, size_t at)
{
    const struct maitred_avail_result *results = about->joint.available->results;
    for (size_t i = 0; i < at; i++)
        if (maitre_id_equal (&results[i].provider, &results[at].provider))
            return false;
    for (size_t i = 0; i < about->reservation->answers_count; i++)
        if (about->reservation->answers[i].kind == MAITRED_ANSWER_KIND_WITHDREW &&
            maitre_id_equal (&about->reservation->answers[i].provider, &results[at].provider))
            return false;
    return true;
}

void mail_answers_write_others (FILE *out, const struct mail_about *about)
{
    const struct maitred_avail_search_reply *available = about->joint.available;
    for (size_t i = 0; i < MAIL_ITEMS_MAX; i++)
        if (about->joint.partners[i] != NULL)
            put_field (out, about, MAIL_WORD_JOINT_WITH, about->joint.partners[i]->provider->name);
    for (size_t i = 0, shown = 0; available != NULL && i < available->results_count && shown < SUGGESTIONS_MAX; i++) {
        char name[400];
        if (!is_suggested (about, i))
            continue;
        if (shown++ == 0)
            fprintf (out, "\r\n%s\r\n", mail_word (about->language, MAIL_WORD_AVAILABLE));
        mail_one_line (available->results[i].provider_name, name, sizeof name);
        fprintf (out, "  %s\r\n", name);
    }
}

uint64_t mail_answers_own_total (const struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    int64_t sum = 0;
    for (size_t k = 0; k < reservation->lines_count; k++) {
        bool is_shown = false;
        for (size_t i = 0; i < about->items_count && !is_shown; i++)
            is_shown = mail_shows_item (about, i) &&
                       maitre_id_equal (&reservation->items[i].offer, &reservation->lines[k].offer);
        sum += is_shown ? reservation->lines[k].amount_minor : 0;
    }
    return (uint64_t) sum;
}
