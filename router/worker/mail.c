/* Runs a mail task: reads from the cluster what the mail is about and whom it is for, then writes and sends it.
 *
 * A task is done without a mail only if there is nobody to write to, nothing true is left to say, or the booking was
 * imported. Every other mail that is not sent is retried or becomes a dead task.
 */
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/mail/mail_limit.h"
#include "router/worker/worker.h"
#include "schemas/formats/task_error.h"
#include "schemas/runtime/bytes.h"

#define LINK_SIZE 1536
#define SHORT_LIFE_MS 7200000 /* of a mail that anybody can cause */
#define NO_SERVER_WAIT_MS 3600000

static enum task_end fail (struct run *run)
{
    const struct maitre_error *error = maitre_error (run->client);
    if (error->status == MAITRE_NOT_FOUND)
        return TASK_DONE; /* it is gone */
    run_say (run, "%s", error->message);
    return TASK_AGAIN;
}

struct reader {
    struct maitre_id customer; /* whom the mail is counted for, also if the business reads it */
    bool has_account, is_confirmed;
    char to[MAIL_ADDRESS_SIZE], language[36]; /* empty: they have none, or do not say */
    const char *wrong;                        /* with the address that they gave; NULL: nothing */
};

static bool has_address (const struct reader *reader)
{
    return reader->to[0] != '\0' || reader->wrong != NULL;
}

static void take_address (struct reader *reader, const char *address)
{
    if (!has_address (reader) && address != NULL && address[0] != '\0')
        reader->wrong = mail_address_read (address, reader->to);
}

static void take_language (struct reader *reader, const char *language)
{
    if (reader->language[0] == '\0' && language != NULL)
        snprintf (reader->language, sizeof reader->language, "%s", language);
}

/* The address and language of the contact, or else of the profile. `given` is the address of a booking without a contact.
 * False: the cluster did not answer. */
static bool find_reader (struct run *run, const struct maitre_id *customer, const struct maitred_contact *contact,
    const char *given, struct reader *reader)
{
    struct maitred_get_user_request who = {.user = *customer};
    struct maitred_get_user_reply *user = NULL;
    struct maitred_get_profile_reply *found = NULL;
    *reader = (struct reader){.customer = *customer, .has_account = true};
    if (contact != NULL) {
        take_address (reader, contact->email);
        take_language (reader, contact->language);
    }
    take_address (reader, given);
    if (maitred_auth_get_user (run->client, &who, NULL, &user) != MAITRE_OK) {
        reader->has_account = false;
        /* A booking's own address does not wait for a lost shard, in which most guests have no account anyway. */
        const char *reason = maitre_error (run->client)->reason;
        return maitre_error (run->client)->status == MAITRE_NOT_FOUND ||
               (reader->to[0] != '\0' && reason != NULL && strcmp (reason, "NO_LEADER") == 0);
    }
    struct maitred_get_profile_request request = {.login = user->login};
    bool good = maitred_auth_get_profile (run->client, &request, NULL, &found) == MAITRE_OK;
    if (good) {
        take_address (reader, found->profile.email);
        take_language (reader, found->profile.language);
    }
    free (found);
    free (user);
    return good;
}

static bool look_up (struct run *run, const struct maitre_id *id, struct maitred_catalog_get_reply **found)
{
    return maitred_catalog_get (run->client, &(struct maitred_catalog_get_request){.id = *id}, NULL, found) ==
           MAITRE_OK;
}

/* The offers and their providers. Unless `about` has a provider, it gets that of the first item. */
static bool find_names (struct run *run, struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    for (size_t i = 0; i < reservation->items_count && i < MAIL_ITEMS_MAX; i++) {
        if (!look_up (run, &reservation->items[i].offer, &about->offers[i]))
            return false;
        const struct maitre_id *provider = &about->offers[i]->offer->provider;
        if (about->provider == NULL && !look_up (run, provider, &about->provider))
            return false;
        if (!maitre_id_equal (provider, &about->provider->provider->provider) &&
            !look_up (run, provider, &about->others[i]))
            return false;
        about->items_count = i + 1;
    }
    if (about->next_date == NULL)
        return true;
    about->next_date->provider = about->provider;
    return find_names (run, about->next_date);
}

static void free_names (struct mail_about *about)
{
    for (size_t i = 0; i < MAIL_ITEMS_MAX; i++) {
        free (about->offers[i]);
        free (about->others[i]);
        free (about->removed[i].offer);
    }
    free (about->provider);
    mail_joint_close (&about->joint);
}

/* A guest without an account gets a link that opens this booking or order, if the cluster has one for them. */
static bool find_link (struct run *run, const struct reader *reader, struct mail_about *about, char link[LINK_SIZE])
{
    const char *site = run->worker->options.site;
    const struct maitred_reservation *reservation = about->reservation;
    char id[MAITRE_ID_TEXT_SIZE];
    if (site == NULL || about->link != NULL || about->receipt != NULL || about->invoice != NULL)
        return true;
    const struct maitre_id *subject = reservation != NULL ? &reservation->reservation : &about->order->order;
    const char *folder = reservation != NULL ? "bookings" : "orders";
    maitre_id_format (subject, id);
    about->link = link;
    if (reader->has_account) {
        snprintf (link, LINK_SIZE, "%s/%s/%s", site, folder, id);
        return true;
    }
    struct maitred_reserve_guest_key_request request = {.reservation = *subject};
    struct maitred_reserve_guest_key_reply *key = NULL;
    if (maitred_reserve_guest_key (run->client, &request, NULL, &key) != MAITRE_OK) {
        about->link = NULL;
        return maitre_error (run->client)->status == MAITRE_NOT_FOUND;
    }
    /* If the address was corrected a moment ago, the old one must not get the new link. */
    const struct maitred_contact *contact = reservation != NULL ? reservation->contact : about->order->contact;
    if (key->readdressed_ms != 0 && (contact == NULL || strcmp (contact->email, key->email) != 0))
        about->link = NULL;
    about->secret = true;
    snprintf (link, LINK_SIZE, "%s/%s/%s#key=%s", site, folder, id, key->token);
    free (key);
    return true;
}

/* ---- sending */

static enum task_end send_to (struct run *run, const struct reader *reader, const struct mail_about *content)
{
    struct mail_about about = *content;
    if (reader->wrong != NULL) {
        run_say (run, TASK_ERROR_ADDRESS "%s; correct it, then retry", reader->wrong);
        return TASK_DEAD;
    }
    about.from = &run->worker->options.mail_sender;
    about.to = reader->to;
    about.key = run->key;
    about.language =
        reader->language[0] == '\0' && about.provider != NULL ? about.provider->provider->language : reader->language;
    about.now_ms = wall_ms ();
    char *text = mail_branded_text (run, &about);
    enum task_end end =
        text != NULL ? mail_send (run, reader->to, text, about.provider == NULL && !reader->is_confirmed) : TASK_AGAIN;
    free (text);
    return end;
}

static enum task_end deliver (struct run *run, const struct reader *reader, const struct mail_about *about)
{
    struct mail_limit *limit = run->worker->mail_limit;
    struct mail_charge charge = {
        .purpose = MAIL_FOR_RESET, .to = reader->to, .customer = reader->customer, .has_account = reader->has_account};
    if (about->news == MAIL_REGISTER)
        charge.purpose = MAIL_FOR_REGISTRATION;
    else if (about->news != MAIL_RESET)
        charge.purpose = reader->is_confirmed ? MAIL_FOR_CONFIRMED : MAIL_FOR_UNCONFIRMED;
    if (about->provider != NULL) {
        charge.purpose = mail_limit_purpose (about->news);
        charge.provider = about->provider->provider->provider;
        charge.owner = about->provider->provider->owner;
        charge.mails_per_day = about->provider->provider->mails_per_day;
    }
    if (!mail_limit_admit (limit, &charge, now_ms ())) {
        if (about->news == MAIL_REGISTER)
            return TASK_DONE; /* the links that it has got still work */
        /* Anybody can ask for mail about an account, so only a business's mail raises an alarm. */
        run_say (run, "%shas had as many mails as it may get in 24 hours; retry later",
            about->provider != NULL ? "the recipient's address " : TASK_ERROR_ADDRESS);
        return TASK_DEAD;
    }
    enum task_end end = send_to (run, reader, about);
    if (end != TASK_DONE)
        mail_limit_withdraw (limit, &charge);
    return end;
}

static enum task_end write_and_send (struct run *run, const struct reader *reader, const struct mail_about *content)
{
    char link[LINK_SIZE], reply_to[MAIL_ADDRESS_SIZE] = "";
    struct mail_about about = *content;
    if (about.provider->provider->email != NULL)
        (void) mail_address_read (about.provider->provider->email, reply_to);
    about.reply_to = reply_to;
    if (!find_link (run, reader, &about, link))
        return fail (run);
    bool can_read = reader->has_account || about.secret || (about.reservation != NULL && about.reservation->guest);
    return about.news != MAIL_MESSAGE || can_read ? deliver (run, reader, &about) : TASK_DONE;
}

/* ---- to guests */

static enum task_end tell_guest (struct run *run, const struct maitred_task *task, struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    struct mail_limit *limit = run->worker->mail_limit;
    struct reader reader;
    bool describes = about->news == MAIL_BOOKED || about->news == MAIL_CHANGED;
    const bool is_resent = about->news == MAIL_BOOKED && task->data.len > 1;
    if (about->news == MAIL_CHANGED && about->withdrawal == NULL && mail_was_approved (reservation))
        about->news = MAIL_BOOKED;
    /* A part of a booking over several shards: the guest is told of the whole. */
    if (!maitre_id_is_zero (&reservation->whole) ||
        (describes && !is_resent && about->next_date == NULL && about->withdrawal == NULL &&
            mail_limit_is_repeat (limit, reservation)))
        return TASK_DONE;
    if (!find_reader (run, &reservation->customer, reservation->contact, reservation->email, &reader))
        return fail (run);
    if (!has_address (&reader))
        return TASK_DONE;
    if ((about->news == MAIL_REMINDER && !look_up (run, &task->provider, &about->provider)) ||
        !find_names (run, about) || !mail_removed_find (run, about) || !mail_joint_find (run, about) ||
        ((about->news == MAIL_CANCELLED || about->withdrawal != NULL) && !mail_related_find_refund (run, about)))
        return fail (run);
    struct mail_about mail = *about;
    struct maitred_reservation billed = *reservation;
    mail.reservation = &billed;
    mail_related_find_due (run, &billed);
    enum task_end end = write_and_send (run, &reader, &mail);
    if (end == TASK_DONE && (describes || about->news == MAIL_CANCELLED))
        for (const struct mail_about *date = about; date != NULL; date = date->next_date)
            mail_limit_note (limit, date->reservation);
    return end;
}

/* ---- to the business */

static enum task_end tell_business (
    struct run *run, const struct maitred_task *task, struct mail_about *about, uint32_t version)
{
    const char *site = run->worker->options.site;
    const struct maitred_contact *contact = about->reservation->contact;
    char link[LINK_SIZE], reply_to[MAIL_ADDRESS_SIZE] = "", provider[MAITRE_ID_TEXT_SIZE], id[MAITRE_ID_TEXT_SIZE];
    struct reader reader = {.customer = about->reservation->customer, .has_account = !about->reservation->guest};
    if (!look_up (run, &task->provider, &about->provider))
        return fail (run);
    if (!mail_business_wants (task, about))
        return TASK_DONE;
    if (!mail_joint_check_notification (run, about, version) || !mail_joint_find_joined (run, task, about))
        return fail (run);
    if (about->news == MAIL_NONE)
        return TASK_DONE;
    if (!find_names (run, about) || !mail_joint_find (run, about))
        return fail (run);
    struct mail_about mail = *about;
    struct maitred_reservation anonymous = *about->reservation;
    bool has_item = false;
    for (size_t i = 0; i < about->items_count; i++)
        has_item = has_item || mail_shows_item (about, i);
    if (!has_item) { /* the guest has moved to another business, so this one may no longer see them */
        anonymous.contact = contact = NULL;
        mail.reservation = &anonymous;
    }
    maitre_id_format (&task->provider, provider);
    maitre_id_format (&task->about, id);
    snprintf (link, sizeof link, "%s/staff/%s/bookings/%s", site != NULL ? site : "", provider, id);
    mail.link = site != NULL && has_item ? link : NULL;
    if (contact != NULL && contact->email != NULL)
        (void) mail_address_read (contact->email, reply_to);
    mail.reply_to = reply_to;
    take_address (&reader, about->provider->provider->email);
    return deliver (run, &reader, &mail);
}

/* ---- alerts */

/* `page` follows /staff/PROVIDER/ in the link; NULL: no link. */
static enum task_end alert (struct run *run, const struct maitred_task *task, struct mail_about about, const char *page)
{
    const char *site = run->worker->options.site;
    struct reader reader = {.has_account = true};
    char link[LINK_SIZE], provider[MAITRE_ID_TEXT_SIZE];
    enum task_end end = TASK_DEAD;
    if (!look_up (run, &task->provider, &about.provider))
        return fail (run);
    if (site != NULL && page != NULL) {
        maitre_id_format (&task->provider, provider);
        snprintf (link, sizeof link, "%s/staff/%s/%s", site, provider, page);
        about.link = link;
    }
    take_address (&reader, about.provider->provider->email);
    if (has_address (&reader))
        end = deliver (run, &reader, &about);
    else
        run_say (run, "the business has no e-mail address; set one, then retry");
    free (about.provider);
    return end;
}

static enum task_end tell_conflicts (struct run *run, const struct maitred_task *task)
{
    const bool overlaps = task->data.len > 1; /* only a node that knows them says so */
    const struct maitred_calendar_conflicts_request request = {
        .provider = task->provider, .calendar = task->about, .has_overlaps = overlaps, .overlaps = overlaps};
    struct maitred_calendar_conflicts_reply *found = NULL;
    if (maitred_calendar_conflicts (run->client, &request, NULL, &found) != MAITRE_OK)
        return fail (run);
    struct mail_about about = {.news = MAIL_CONFLICTS, .conflicts = found};
    enum task_end end = found->total > 0 ? alert (run, task, about, "calendars") : TASK_DONE;
    free (found);
    return end;
}

static enum task_end tell_failing_feed (struct run *run, const struct maitred_task *task)
{
    struct maitred_calendar_reply *found = NULL;
    if (maitred_calendar_get (run->client, &(struct maitred_calendar_request){task->about}, NULL, &found) != MAITRE_OK)
        return fail (run);
    struct mail_about about = {.news = MAIL_FEED_FAILING, .calendar = &found->calendar};
    enum task_end end = TASK_DONE;
    if (found->calendar.has_failing_ms)
        end = look_up (run, &found->calendar.offer, &about.offers[0]) ? alert (run, task, about, "calendars")
                                                                      : fail (run);
    free (about.offers[0]);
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
               (booked->reservation.imported || find_reader (run, &payment->customer, booked->reservation.contact,
                                                    booked->reservation.email, reader));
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

static enum task_end tell_payer (
    struct run *run, const struct maitred_task *task, const struct maitred_payment *payment, struct mail_about about)
{
    struct reader reader = {.to = ""};
    const bool good = find_payer (run, payment, &reader) &&
                      (!has_address (&reader) || look_up (run, &task->provider, &about.provider));
    const enum task_end end = !good                   ? fail (run)
                              : has_address (&reader) ? write_and_send (run, &reader, &about)
                                                      : TASK_DONE;
    free (about.provider);
    return end;
}

static enum task_end tell_payment_alert (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    struct maitred_pay_get_request request = {.payment = task->about};
    struct maitred_pay_receipts_request list = {.about = task->about};
    struct maitred_pay_get_reply *paid = NULL;
    struct maitred_pay_receipts_reply *receipts = NULL;
    enum task_end end = TASK_DONE;
    if (maitred_pay_get (run->client, &request, NULL, &paid) != MAITRE_OK ||
        maitred_pay_receipts (run->client, &list, NULL, &receipts) != MAITRE_OK) {
        end = fail (run);
    } else if (receipts->receipts_count > 0 && mail_alert_amount (&paid->payment, news) > 0) {
        char id[MAITRE_ID_TEXT_SIZE], page[MAITRE_ID_TEXT_SIZE + 16];
        struct mail_about about = {
            .news = news, .receipt = receipts->receipts, .amount_minor = mail_alert_amount (&paid->payment, news)};
        maitre_id_format (&paid->payment.about, id);
        snprintf (page, sizeof page, "bookings/%s", id);
        end = news == MAIL_NOT_REFUNDED
                  ? tell_payer (run, task, &paid->payment, about)
                  : alert (run, task, about, paid->payment.kind == MAITRED_BILL_KIND_RESERVATION ? page : NULL);
    }
    free (receipts);
    free (paid);
    return end;
}

/* ---- the kinds of task */

static enum task_end tell_reservation (
    struct run *run, const struct maitred_task *task, enum mail_news news, uint32_t version)
{
    struct maitred_reserve_get_request request = {.reservation = task->about};
    struct maitred_reserve_get_reply *found = NULL;
    enum task_end end = TASK_DONE;
    if (maitred_reserve_get (run->client, &request, NULL, &found) != MAITRE_OK)
        return fail (run);
    if (!mail_fits (&found->reservation)) {
        free (found);
        run_say (run, "the booking has more parts than this worker can describe; upgrade the worker");
        return TASK_AGAIN;
    }
    const bool has_new_unit = news == MAIL_NEW_UNIT;
    struct mail_about about = {
        .news = has_new_unit ? MAIL_BOOKED : news, .has_new_unit = has_new_unit, .reservation = &found->reservation};
    bool answered = mail_related_find (run, task, &about);
    about.withdrawal = mail_joint_withdrawal (&about, version);
    bool left_hold = about.withdrawal != NULL && about.reservation->stage == MAITRED_RESERVE_STAGE_HELD;
    if (!answered)
        end = fail (run);
    else if (about.reservation->items_count > 0 && !about.reservation->imported &&
             (left_hold || mail_is_current (about.news, about.reservation)))
        end = mail_is_notification (news) ? tell_business (run, task, &about, version) : tell_guest (run, task, &about);
    free_names (&about);
    mail_related_free (&about);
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
            (has_address (&reader) && !look_up (run, &about.order->provider, &about.provider)))
            end = fail (run);
        else if (has_address (&reader))
            end = write_and_send (run, &reader, &about);
    }
    free (about.provider);
    free (found);
    return end;
}

static enum task_end tell_receipt (struct run *run, const struct maitred_task *task, uint64_t number)
{
    struct maitred_pay_get_request request = {.payment = task->about};
    struct maitred_pay_receipts_request list = {.about = task->about};
    struct maitred_pay_get_reply *paid = NULL;
    struct maitred_pay_receipts_reply *receipts = NULL;
    const bool good = maitred_pay_get (run->client, &request, NULL, &paid) == MAITRE_OK &&
                      maitred_pay_receipts (run->client, &list, NULL, &receipts) == MAITRE_OK;
    enum task_end end = good ? TASK_DONE : fail (run);
    for (size_t i = 0; good && i < receipts->receipts_count; i++) {
        const struct maitred_receipt *receipt = &receipts->receipts[i];
        const enum mail_news news = receipt->mistake  ? MAIL_MISTAKE
                                    : receipt->refund ? MAIL_REFUND_RECEIPT
                                                      : MAIL_RECEIPT;
        if ((uint32_t) receipt->number == number) /* a task has the low 32 bits */
            end = tell_payer (run, task, &paid->payment, (struct mail_about){.news = news, .receipt = receipt});
    }
    free (receipts);
    free (paid);
    return end;
}

static enum task_end tell_invoice (struct run *run, const struct maitred_task *task)
{
    struct mail_invoice *found = NULL;
    struct mail_about about = {.news = MAIL_INVOICE};
    struct reader reader = {.customer = task->provider, .has_account = true};
    enum task_end end = mail_invoice_find (run, task, &found);
    if (found != NULL) {
        about.invoice = found->invoice;
        take_address (&reader, found->to);
        take_language (&reader, found->language);
        end = look_up (run, &task->provider, &about.provider) ? write_and_send (run, &reader, &about) : fail (run);
    }
    free (about.provider);
    free (found);
    return end;
}

enum task_end mail_deliver (
    struct run *run, const struct maitred_task *task, const char *to, bool is_confirmed, const struct mail_about *about)
{
    struct reader reader = {
        .customer = task->about, .has_account = about->provider == NULL, .is_confirmed = is_confirmed};
    take_address (&reader, to);
    take_language (&reader, about->language);
    enum task_end end = has_address (&reader) ? deliver (run, &reader, about) : TASK_DONE;
    const uint64_t made_ms = bytes_get_u64 (task->task.b) >> 16; /* an id begins with its time */
    return end == TASK_AGAIN && run->is_expendable && wall_ms () > made_ms + SHORT_LIFE_MS ? TASK_DEAD : end;
}

enum task_end mail_deliver_to_customer (
    struct run *run, const struct maitre_id *customer, const struct mail_about *about)
{
    const struct maitred_reservation *booking = about->reservation;
    const struct maitred_contact *contact = booking != NULL        ? booking->contact
                                            : about->order != NULL ? about->order->contact
                                                                   : NULL;
    struct reader reader;
    if (!find_reader (run, customer, contact, booking != NULL ? booking->email : NULL, &reader))
        return fail (run);
    return has_address (&reader) ? write_and_send (run, &reader, about) : TASK_DONE;
}

enum task_end mail_deliver_to_business (struct run *run, const struct mail_about *about)
{
    const struct maitred_provider *provider = about->provider->provider;
    struct reader reader = {.has_account = true};
    take_address (&reader, provider->email);
    if (!has_address (&reader) && !maitre_id_is_zero (&provider->owner) &&
        !find_reader (run, &provider->owner, NULL, NULL, &reader))
        return fail (run);
    return has_address (&reader) ? deliver (run, &reader, about) : TASK_DONE;
}

static enum task_end tell (struct run *run, const struct maitred_task *task, enum mail_news news)
{
    const uint8_t *data = task->data.data;
    if (news == MAIL_MISSED)
        return TASK_DONE;
    if (mail_is_about_account (news))
        return mail_account_run (run, task, news);
    const enum auto_move move = news == MAIL_APPROVED ? auto_move_run (run, &task->about) : AUTO_MOVE_UNWANTED;
    if (move == AUTO_MOVE_FAILED)
        return fail (run);
    if (move == AUTO_MOVE_DONE || (move == AUTO_MOVE_REFUSED && run->worker->options.mail == NULL))
        return TASK_DONE;
    if (run->worker->options.mail == NULL) {
        run->later_ms = NO_SERVER_WAIT_MS; /* for a worker that has a server */
        return TASK_LATER;
    }
    if (news == MAIL_INVOICE)
        return tell_invoice (run, task);
    if (news == MAIL_DIGEST || news == MAIL_MESSAGE)
        return mail_inbox_run (run, task, news);
    if (news == MAIL_CONFLICTS)
        return tell_conflicts (run, task);
    if (news == MAIL_FEED_FAILING)
        return tell_failing_feed (run, task);
    if (mail_is_alert (news) || news == MAIL_NOT_REFUNDED)
        return tell_payment_alert (run, task, news);
    if (task->data.len < MAIL_TASK_BYTES)
        return tell_reservation (run, task, news, 0);
    uint32_t which = (uint32_t) data[1] << 24 | (uint32_t) data[2] << 16 | (uint32_t) data[3] << 8 | data[4];
    if (news != MAIL_RECEIPT && news != MAIL_ORDER)
        return tell_reservation (run, task, news, which);
    return news == MAIL_RECEIPT ? tell_receipt (run, task, which) : tell_order (run, task, which);
}

enum task_end mail_run (struct run *run, const struct maitred_task *task)
{
    enum mail_news news = mail_task_news (task);
    enum task_end end = tell (run, task, news);
    if (end == TASK_AGAIN || end == TASK_DEAD) {
        char why[sizeof run->error];
        memcpy (why, run->error, sizeof why);
        run_say (run, "%s: %s", mail_news_name (news), why);
    }
    return end;
}
