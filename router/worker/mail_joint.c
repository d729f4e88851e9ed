/* Reads what a mail says about the businesses of a booking: their names, and who could replace one that has withdrawn. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"
#include "schemas/zone/zone.h"

#define SEARCH_RESULTS 50
#define DAY_MINUTES 1440

const struct maitred_provider_answer *mail_joint_withdrawal (const struct mail_about *about, uint32_t version)
{
    if (about->news != MAIL_CHANGED && about->news != MAIL_CANCELLED && about->news != MAIL_APPROVED)
        return NULL;
    for (size_t i = 0; i < about->reservation->answers_count; i++) {
        const struct maitred_provider_answer *answer = &about->reservation->answers[i];
        if (answer->kind == MAITRED_ANSWER_KIND_WITHDREW && (uint32_t) answer->version == version)
            return answer;
    }
    return NULL;
}

/* A deleted business leaves *found NULL, and does not stop the mail. */
static bool look_up (struct run *run, const struct maitre_id *id, struct maitred_catalog_get_reply **found)
{
    enum maitre_status status =
        maitred_catalog_get (run->client, &(struct maitred_catalog_get_request){.id = *id}, NULL, found);
    return status == MAITRE_OK || status == MAITRE_NOT_FOUND;
}

/* The mail goes without suggestions if the search fails. */
static void find_free (struct run *run, struct mail_about *about, size_t i)
{
    const struct maitred_reserve_item *item = &about->reservation->withdrawn[i];
    const struct maitred_offer *offer = about->joint.withdrawn[i]->offer;
    const struct maitred_catalog_get_reply *who =
        about->joint.answered[about->withdrawal - about->reservation->answers];
    uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes),
             count = item->count > 0 ? item->count : 1;
    struct maitred_avail_search_request request = {.from = item->first,
        .kind = offer->kind,
        .people = item->people,
        .currency = about->reservation->currency,
        .page_size = SEARCH_RESULTS,
        .partial = true};
    if (bucket_s == 0 || who == NULL)
        return;
    if (zone_on_clock (bucket_s)) {
        int64_t start_s = mail_local_s (
            who->provider->zone, (int64_t) item->first * bucket_s + zone_phase_s (bucket_s, offer->start_minute));
        uint32_t minutes = count * bucket_s / 60;
        request.from = (uint32_t) (start_s / ZONE_DAY_S);
        request.has_from_minute = true;
        request.from_minute = (uint32_t) (start_s % ZONE_DAY_S / 60);
        request.minutes = minutes < DAY_MINUTES ? minutes : DAY_MINUTES;
    } else {
        request.has_to = true;
        request.to = item->first + count;
    }
    if (maitred_avail_search (run->client, &request, NULL, &about->joint.available) != MAITRE_OK)
        about->joint.available = NULL;
}

static bool find_withdrawn (struct run *run, struct mail_about *about)
{
    for (size_t i = about->reservation->withdrawn_count; i-- > 0;) {
        struct maitred_catalog_get_reply **offer = &about->joint.withdrawn[i];
        if (!look_up (run, &about->reservation->withdrawn[i].offer, offer))
            return false;
        if (*offer != NULL && about->joint.available == NULL &&
            maitre_id_equal (&(*offer)->offer->provider, &about->withdrawal->provider))
            find_free (run, about, i);
    }
    return true;
}

/* The fees and charges of a business that has left stay in the booking's amounts. Also true if the bills are unknown. */
static bool has_other_bills (
    struct run *run, const struct maitred_reservation *reservation, const struct maitre_id *own)
{
    struct maitred_pay_bill_request request = {.about = reservation->reservation};
    struct maitred_pay_bill_reply *reply = NULL;
    if (reservation->providers_count > 1 || maitred_pay_bill (run->client, &request, NULL, &reply) != MAITRE_OK)
        return true;
    bool found = reply->parts_count > 0;
    for (size_t i = 0; !found && i < reply->bills_count; i++)
        found = reply->bills[i].price_minor > 0 && !maitre_id_equal (&reply->bills[i].provider, own);
    free (reply);
    return found;
}

/* Whether a request to one business is for a booking that has nothing of that business. */
static bool find_would_join (struct run *run, struct mail_about *about)
{
    struct maitred_reserve_get_request request = {.reservation = about->reservation->replaces};
    struct maitred_reserve_get_reply *booked = NULL;
    if (maitre_id_is_zero (&request.reservation) || about->reservation->providers_count > 1)
        return true;
    if (maitred_reserve_get (run->client, &request, NULL, &booked) != MAITRE_OK)
        return maitre_error (run->client)->status == MAITRE_NOT_FOUND;
    bool answered = true, is_in = false;
    for (size_t i = 0; answered && !is_in && i < booked->reservation.items_count; i++) {
        struct maitred_catalog_get_reply *found = NULL;
        answered = look_up (run, &booked->reservation.items[i].offer, &found);
        is_in = found != NULL && maitre_id_equal (&found->offer->provider, &about->provider->provider->provider);
        free (found);
    }
    about->joint.would_join = !is_in;
    free (booked);
    return answered;
}

bool mail_joint_find (struct run *run, struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    bool to_desk = mail_is_notification (about->news);
    for (struct mail_about *date = about; to_desk && date != NULL; date = date->next_date)
        date->joint.hides_amounts = has_other_bills (run, date->reservation, &about->provider->provider->provider);
    for (size_t i = 0; to_desk && i < reservation->providers_count; i++)
        if (!maitre_id_equal (&reservation->providers[i], &about->provider->provider->provider) &&
            !look_up (run, &reservation->providers[i], &about->joint.partners[i]))
            return false;
    for (size_t i = 0; !to_desk && i < reservation->answers_count; i++)
        if (!look_up (run, &reservation->answers[i].provider, &about->joint.answered[i]))
            return false;
    return find_would_join (run, about) && (!mail_is_withdrawal (about) || find_withdrawn (run, about));
}

/* ---- notifications to a desk */

static bool has_refused (const struct mail_about *about)
{
    for (size_t i = 0; i < about->reservation->answers_count; i++) {
        const struct maitred_provider_answer *answer = &about->reservation->answers[i];
        if (maitre_id_equal (&answer->provider, &about->provider->provider->provider))
            return answer->kind == MAITRED_ANSWER_KIND_DECLINED || answer->kind == MAITRED_ANSWER_KIND_WITHDREW;
    }
    return false;
}

/* A new part also receives the withdrawals from before it joined, which need no mail. */
static bool check_withdrawals (struct run *run, struct mail_about *about, uint32_t version)
{
    const struct maitred_reservation *reservation = about->reservation;
    about->news = MAIL_NONE;
    if (has_refused (about))
        return true;
    for (size_t i = 0; i < reservation->answers_count; i++) {
        const struct maitred_provider_answer *answer = &reservation->answers[i];
        if (answer->kind != MAITRED_ANSWER_KIND_WITHDREW || (uint32_t) answer->version != version ||
            answer->at_ms < reservation->created_ms)
            continue;
        if (!look_up (run, &answer->provider, &about->joint.answered[i]))
            return false;
        about->news = MAIL_NOTIFY_WITHDRAWN;
    }
    return true;
}

/* Only the whole says whether a held part belongs to an open request. */
static bool check_request (struct run *run, struct mail_about *about)
{
    struct maitred_reserve_get_request request = {.reservation = about->reservation->whole};
    struct maitred_reserve_get_reply *whole = NULL;
    if (maitre_id_is_zero (&request.reservation) || about->reservation->stage != MAITRED_RESERVE_STAGE_HELD)
        return true;
    if (maitred_reserve_get (run->client, &request, NULL, &whole) != MAITRE_OK)
        return false;
    if (whole->reservation.stage != MAITRED_RESERVE_STAGE_REQUESTED)
        about->news = MAIL_NONE;
    free (whole);
    return true;
}

/* A move is a new booking for a business that had no items before it. */
static bool check_joining (struct run *run, struct mail_about *about, uint32_t version)
{
    const struct maitred_reservation *reservation = about->reservation;
    struct maitred_pay_folio_request request = {.about = reservation->reservation};
    struct maitred_pay_folio_reply *page = NULL;
    if (!maitre_id_is_zero (&reservation->whole) && reservation->history_count > 1 &&
        reservation->history[reservation->history_count - 2].state == MAITRE_CANCELLED_RESERVATION) {
        about->news = MAIL_NOTIFY_BOOKED;
        return true;
    }
    do {
        struct maitred_pay_folio_reply *previous = page; /* it holds the request's token */
        enum maitre_status status = maitred_pay_folio (run->client, &request, NULL, &page);
        free (previous);
        if (status != MAITRE_OK) /* there is no folio before cluster version 4, or for a shared id */
            return status == MAITRE_FAILED_PRECONDITION || status == MAITRE_UNIMPLEMENTED;
        for (size_t i = 0; i < page->entries_count; i++) {
            const struct maitred_folio_entry *entry = &page->entries[i];
            if ((uint32_t) entry->version == version && entry->before.items_count == 0 &&
                entry->after.items_count > 0 &&
                maitre_id_equal (&entry->provider, &about->provider->provider->provider))
                about->news = MAIL_NOTIFY_BOOKED;
        }
        request.page_token = page->page_token;
    } while (request.page_token.len > 0);
    free (page);
    return true;
}

bool mail_joint_check_notification (struct run *run, struct mail_about *about, uint32_t version)
{
    switch (about->news) {
    case MAIL_NOTIFY_WITHDRAWN:
        return check_withdrawals (run, about, version);
    case MAIL_NOTIFY_REQUESTED:
        return check_request (run, about);
    case MAIL_NOTIFY_CHANGED:
        return check_joining (run, about, version);
    case MAIL_NOTIFY_DECLINED:
        if (has_refused (about) || about->reservation->providers_count < 2)
            about->news = MAIL_NONE;
        return true;
    default:
        return true;
    }
}

bool mail_joint_find_joined (struct run *run, const struct maitred_task *task, struct mail_about *about)
{
    struct maitre_id joined;
    if (about->news != MAIL_NOTIFY_JOINED || task->data.len != MAIL_TASK_BYTES + sizeof joined)
        return true;
    memcpy (&joined, (const uint8_t *) task->data.data + MAIL_TASK_BYTES, sizeof joined);
    return look_up (run, &joined, &about->joint.joined);
}

void mail_joint_close (struct mail_joint *joint)
{
    for (size_t i = 0; i < MAIL_ITEMS_MAX; i++) {
        free (joint->partners[i]);
        free (joint->answered[i]);
        free (joint->withdrawn[i]);
    }
    free (joint->available);
    free (joint->joined);
}
