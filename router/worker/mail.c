/* E-mail to guests: what they have booked or ordered, what the provider makes of it, receipts, and that a place from the waiting list is theirs for a
 * while. */
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail.h"
#include "router/worker/mail_limit.h"
#include "router/worker/worker.h"

bool mail_is_on (const struct worker_options *options)
{
    return options->mail != NULL;
}

/* ---- which events a guest is told of */

static enum mail_news news_of (const struct maitred_feed_event *event)
{
    bool nobody = maitre_id_is_zero (&event->actor), guest = maitre_id_equal (&event->actor, &event->customer);
    switch (event->reservation_stage != 0 ? (unsigned) event->reservation_stage : (unsigned) event->reservation_state) {
    case MAITRED_RESERVE_STAGE_CONFIRMED:
        return guest || event->version == 1 ? MAIL_BOOKED : MAIL_CHANGED;
    case MAITRED_RESERVE_STAGE_HELD:
        return event->version > 1 && !guest ? MAIL_PLACE : MAIL_NONE; /* he waited for it */
    case MAITRED_RESERVE_STAGE_DECLINED:
        return MAIL_DECLINED;
    case MAITRED_RESERVE_STAGE_CANCELLED:
    case MAITRED_RESERVE_STAGE_RELEASED:
        return !guest && !nobody ? MAIL_CANCELLED : MAIL_NONE;
    default:
        return MAIL_NONE;
    }
}

/* Which of them it is, the order's history says: mail_order_news. */
static bool may_be_news (const struct maitred_feed_event *event)
{
    switch (event->order_state) {
    case MAITRE_ORDER_PREPARING:
    case MAITRE_ORDER_COLLECTED:
    case MAITRE_ORDER_DELIVERED:
    case MAITRE_ORDER_RETURNED:
        return false;
    case MAITRE_ORDER_CANCELLED:
        return !maitre_id_equal (&event->actor, &event->customer);
    default:
        return true;
    }
}

void mail_hear (struct heard *heard)
{
    const struct maitred_feed_event *event = heard->event;
    bool orders = event->kind == MAITRED_FEED_KIND_ORDER, pays = event->receipt > 0;
    uint64_t which = pays ? event->receipt : event->version;
    enum mail_news news = event->kind == MAITRED_FEED_KIND_RESERVATION ? news_of (event)
                          : pays                                       ? MAIL_RECEIPT
                          : orders && may_be_news (event)              ? MAIL_ORDER
                                                                       : MAIL_NONE;
    const uint8_t data[] = {
        (uint8_t) news, (uint8_t) (which >> 24), (uint8_t) (which >> 16), (uint8_t) (which >> 8), (uint8_t) which};
    if (news == MAIL_NONE || event->details_only || maitre_id_is_zero (&event->customer))
        return;
    for (size_t i = 0; i < event->providers_count; i++) {
        /* A move names those that it took the booking from, too; one that lives here keeps the task. */
        if (1 + maitre_id_hash (&event->providers[i]) % heard->worker->shards_count != heard->shard)
            continue;
        struct maitred_task task = {.kind = MAITRED_TASK_KIND_MAIL,
            .provider = event->providers[i],
            .about = event->entity,
            .data = {data, orders || pays ? sizeof data : 1}};
        heard->add (heard, &task);
        return;
    }
}

/* ---- what is needed for it */

static enum task_end fail (struct run *run)
{
    const struct maitre_error *error = maitre_error (run->client);
    if (error->status == MAITRE_NOT_FOUND)
        return TASK_DONE; /* it is gone */
    run_say (run, "%s", error->message);
    return TASK_AGAIN;
}

struct reader {
    bool has_account;
    char to[255], language[36]; /* empty: he has none, or does not say */
};

/* The address and language of the contact, or else of the profile. `given` is the address of a booking without a contact.
 * False: the cluster did not answer. */
static bool find_reader (struct run *run, const struct maitre_id *customer, const struct maitred_contact *contact,
    const char *given, struct reader *reader)
{
    struct maitred_get_user_request who = {.user = *customer};
    struct maitred_get_user_reply *user = NULL;
    struct maitred_get_profile_reply *found = NULL;
    *reader = (struct reader){.has_account = true};
    if (contact != NULL && contact->email != NULL)
        given = contact->email;
    if (contact != NULL && contact->language != NULL)
        snprintf (reader->language, sizeof reader->language, "%s", contact->language);
    if (given != NULL && mail_is_address (given))
        snprintf (reader->to, sizeof reader->to, "%s", given);
    if (maitred_auth_get_user (run->client, &who, NULL, &user) != MAITRE_OK) {
        reader->has_account = false;
        return maitre_error (run->client)->status == MAITRE_NOT_FOUND;
    }
    struct maitred_get_profile_request request = {.login = user->login};
    bool good = maitred_auth_get_profile (run->client, &request, NULL, &found) == MAITRE_OK;
    if (good && reader->to[0] == '\0' && found->profile.email != NULL && mail_is_address (found->profile.email))
        snprintf (reader->to, sizeof reader->to, "%s", found->profile.email);
    if (good && reader->language[0] == '\0' && found->profile.language != NULL)
        snprintf (reader->language, sizeof reader->language, "%s", found->profile.language);
    free (found);
    free (user);
    return good;
}

static bool find_provider (struct run *run, const struct maitre_id *provider, struct mail_about *about)
{
    struct maitred_catalog_get_request request = {.id = *provider};
    return maitred_catalog_get (run->client, &request, NULL, &about->provider) == MAITRE_OK;
}

/* The offers' names and the provider, each an answer to free. */
static bool find_names (struct run *run, struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    for (size_t i = 0; i < reservation->items_count && i < MAIL_ITEMS_MAX; i++) {
        struct maitred_catalog_get_request request = {.id = reservation->items[i].offer};
        if (maitred_catalog_get (run->client, &request, NULL, &about->offers[i]) != MAITRE_OK)
            return false;
        about->items_count = i + 1;
    }
    return find_provider (run, &about->offers[0]->offer->provider, about);
}

#define LINK_SIZE 1024

/* A guest without an account gets a link that opens this booking. The desk's guests on the telephone have none. */
static bool find_link (struct run *run, const struct reader *reader, struct mail_about *about, char link[LINK_SIZE])
{
    const char *site = run->worker->options.site;
    const struct maitred_reservation *reservation = about->reservation;
    char id[MAITRE_ID_TEXT_SIZE];
    if (site == NULL || about->receipt != NULL ||
        (!reader->has_account && (reservation == NULL || !reservation->guest)))
        return true;
    maitre_id_format (reservation != NULL ? &reservation->reservation : &about->order->order, id);
    about->link = link;
    if (reader->has_account) {
        snprintf (link, LINK_SIZE, "%s/#/%s/%s", site, reservation != NULL ? "bookings" : "orders", id);
        return true;
    }
    struct maitred_reserve_guest_key_request request = {.reservation = reservation->reservation};
    struct maitred_reserve_guest_key_reply *key = NULL;
    if (maitred_reserve_guest_key (run->client, &request, NULL, &key) != MAITRE_OK)
        return false;
    about->secret = true;
    snprintf (link, LINK_SIZE, "%s/#/guests/%s/%s", site, id, key->token);
    free (key);
    return true;
}

static enum task_end write_and_send (struct run *run, const struct reader *reader, struct mail_about *about)
{
    char link[LINK_SIZE];
    struct mail_limit *limit = run->worker->mail_limit;
    bool describes = about->news == MAIL_BOOKED || about->news == MAIL_CHANGED;
    if (describes && mail_limit_is_repeat (limit, about->reservation))
        return TASK_DONE;
    about->from = run->worker->options.mail_from;
    about->to = reader->to;
    about->key = run->key;
    about->language = reader->language;
    about->now_ms = wall_ms ();
    if (!find_link (run, reader, about, link))
        return fail (run);
    if (!mail_limit_take (
            limit, reader->to, reader->has_account, about->provider->provider->mails_per_day, now_ms ())) {
        worker_say ("mail %s is dropped: its address has had as many mails today as the provider allows", run->key);
        return TASK_DONE;
    }
    char *text = mail_text (about);
    enum task_end end = text != NULL ? mail_send (run, reader->to, text) : TASK_AGAIN;
    free (text);
    if (end == TASK_AGAIN)
        mail_limit_return (limit, reader->to, reader->has_account);
    if (end == TASK_DONE && describes)
        mail_limit_note (limit, about->reservation);
    return end;
}

/* ---- the three kinds */

/* The request was approved by the last provider, or the cancellation was taken back, and nothing has happened since. */
static bool was_approved (const struct maitred_reservation *reservation)
{
    const struct maitred_reserve_event *last = &reservation->history[reservation->history_count - 1];
    return reservation->history_count > 1 && last->stage == MAITRED_RESERVE_STAGE_CONFIRMED &&
           (last[-1].stage == MAITRED_RESERVE_STAGE_REQUESTED || last[-1].stage == MAITRED_RESERVE_STAGE_CANCELLED);
}

static enum task_end tell_reservation (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    struct maitred_reserve_get_request request = {.reservation = task->about};
    struct maitred_reserve_get_reply *found = NULL;
    struct mail_about about = {.news = news};
    struct reader reader;
    enum task_end end = TASK_DONE;
    if (maitred_reserve_get (run->client, &request, NULL, &found) != MAITRE_OK)
        return fail (run);
    const struct maitred_reservation *reservation = about.reservation = &found->reservation;
    if (news == MAIL_CHANGED && was_approved (reservation))
        about.news = MAIL_BOOKED;
    /* A part of a booking over several shards: the whole is told of there. */
    if (maitre_id_is_zero (&reservation->whole) && reservation->items_count > 0) {
        if (!find_reader (run, &reservation->customer, reservation->contact, reservation->email, &reader) ||
            (reader.to[0] != '\0' && !find_names (run, &about)))
            end = fail (run);
        else if (reader.to[0] != '\0')
            end = write_and_send (run, &reader, &about);
    }
    for (size_t i = 0; i < MAIL_ITEMS_MAX; i++)
        free (about.offers[i]);
    free (about.provider);
    free (found);
    return end;
}

static enum task_end tell_order (struct run *run, const struct maitred_task *task, uint64_t version)
{
    struct maitred_order_get_request request = {.order = task->about};
    struct maitred_order_get_reply *found = NULL;
    struct mail_about about = {0};
    struct reader reader;
    enum task_end end = TASK_DONE;
    if (maitred_order_get (run->client, &request, NULL, &found) != MAITRE_OK)
        return fail (run);
    about.order = &found->order;
    about.news = mail_order_news (about.order, version);
    if (about.news != MAIL_NONE) {
        if (!find_reader (run, &about.order->customer, about.order->contact, NULL, &reader) ||
            (reader.to[0] != '\0' && !find_provider (run, &about.order->provider, &about)))
            end = fail (run);
        else if (reader.to[0] != '\0')
            end = write_and_send (run, &reader, &about);
    }
    free (about.provider);
    free (found);
    return end;
}

/* By the contact of the booking or order. False: the cluster did not answer. */
static bool find_payer (struct run *run, const struct maitred_payment *payment, struct reader *reader)
{
    struct maitred_reserve_get_reply *booked = NULL;
    struct maitred_order_get_reply *ordered = NULL;
    bool good;
    if (payment->kind == MAITRED_BILL_KIND_RESERVATION) {
        struct maitred_reserve_get_request request = {.reservation = payment->about};
        good = maitred_reserve_get (run->client, &request, NULL, &booked) == MAITRE_OK &&
               find_reader (run, &payment->customer, booked->reservation.contact, booked->reservation.email, reader);
    } else if (payment->kind == MAITRED_BILL_KIND_ORDER) {
        struct maitred_order_get_request request = {.order = payment->about};
        good = maitred_order_get (run->client, &request, NULL, &ordered) == MAITRE_OK &&
               find_reader (run, &payment->customer, ordered->order.contact, NULL, reader);
    } else {
        good = find_reader (run, &payment->customer, NULL, NULL, reader);
    }
    free (booked);
    free (ordered);
    return good;
}

static enum task_end tell_receipt (struct run *run, const struct maitred_task *task, uint64_t number)
{
    struct maitred_pay_get_request request = {.payment = task->about};
    struct maitred_pay_receipts_request list = {.about = task->about};
    struct maitred_pay_get_reply *paid = NULL;
    struct maitred_pay_receipts_reply *receipts = NULL;
    struct mail_about about = {0};
    struct reader reader = {.to = ""};
    bool good = maitred_pay_get (run->client, &request, NULL, &paid) == MAITRE_OK &&
                maitred_pay_receipts (run->client, &list, NULL, &receipts) == MAITRE_OK &&
                find_payer (run, &paid->payment, &reader) &&
                (reader.to[0] == '\0' || find_provider (run, &task->provider, &about));
    enum task_end end = good ? TASK_DONE : fail (run);
    for (size_t i = 0; good && reader.to[0] != '\0' && i < receipts->receipts_count; i++)
        if (receipts->receipts[i].number == number) {
            about.receipt = &receipts->receipts[i];
            about.news = about.receipt->refund ? MAIL_CREDIT_NOTE : MAIL_RECEIPT;
            end = write_and_send (run, &reader, &about);
        }
    free (about.provider);
    free (receipts);
    free (paid);
    return end;
}

enum task_end mail_run (struct run *run, const struct maitred_task *task)
{
    const uint8_t *data = task->data.data;
    enum mail_news news = task->data.len > 0 ? (enum mail_news) data[0] : MAIL_BOOKED;
    if (task->data.len < 5)
        return tell_reservation (run, task, news);
    uint32_t which = (uint32_t) data[1] << 24 | (uint32_t) data[2] << 16 | (uint32_t) data[3] << 8 | data[4];
    return news == MAIL_RECEIPT ? tell_receipt (run, task, which) : tell_order (run, task, which);
}
