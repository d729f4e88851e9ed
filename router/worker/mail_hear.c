/* Which events become which mails. A task names the kind of mail; mail.c reads the rest when it is sent. */
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

static bool is_local (const struct heard *heard, const struct maitre_id *provider)
{
    return 1 + maitre_id_hash (provider) % heard->worker->shards_count == heard->shard;
}

/* `number` is the version of an order or reservation, or a receipt's number. A notification also has the event's actor, or the business that has joined.
 * A confirmation has the version only if it is sent again on purpose. */
static void add (struct heard *heard, const struct maitre_id *provider, enum mail_news news, uint64_t number)
{
    uint8_t data[MAIL_TASK_BYTES + sizeof (struct maitre_id)] = {
        (uint8_t) news, (uint8_t) (number >> 24), (uint8_t) (number >> 16), (uint8_t) (number >> 8), (uint8_t) number};
    bool is_short = (news == MAIL_BOOKED && !heard->event->resend) || news == MAIL_DECLINED || news == MAIL_PLACE;
    memcpy (data + MAIL_TASK_BYTES, news == MAIL_NOTIFY_JOINED ? &heard->event->joined : &heard->event->actor,
        sizeof (struct maitre_id));
    struct maitred_task task = {.kind = MAITRED_TASK_KIND_MAIL,
        .provider = *provider,
        .about = heard->event->entity,
        .data = {data, is_short                      ? 1
                       : mail_is_notification (news) ? sizeof data
                                                     : MAIL_TASK_BYTES}};
    heard->add (heard, &task);
}

/* Which of them it is, the order's history says: mail_order_news. */
static bool may_be_order_news (const struct maitred_feed_event *event)
{
    switch (event->order_state) {
    case MAITRED_ORDER_STATE_PREPARING:
    case MAITRED_ORDER_STATE_COLLECTED:
    case MAITRED_ORDER_STATE_DELIVERED:
    case MAITRED_ORDER_STATE_RETURNED:
        return false;
    case MAITRED_ORDER_STATE_CANCELLED:
        return !maitre_id_equal (&event->actor, &event->customer);
    default:
        return true;
    }
}

/* An event does not say all that matters here, so mail.c and mail_joint.c check the reservation before they send. */
static enum mail_news notification_of (const struct maitred_feed_event *event, enum mail_news news)
{
    bool is_part = maitre_id_is_zero (&event->customer), is_joint = is_part || event->providers_count > 1;
    bool may_be_guest = is_part || maitre_id_equal (&event->actor, &event->customer);
    switch (news) {
    case MAIL_BOOKED:
        if (event->previous_stage == MAITRED_RESERVE_STAGE_CANCELLED) /* reinstated, or a move brings a part back */
            return is_part ? MAIL_NOTIFY_CHANGED : MAIL_NONE;
        /* A single provider knows that its approval has made the booking. */
        return is_joint || event->previous_stage != MAITRED_RESERVE_STAGE_REQUESTED ? MAIL_NOTIFY_BOOKED : MAIL_NONE;
    case MAIL_REQUESTED:
        return MAIL_NOTIFY_REQUESTED;
    case MAIL_DECLINED:
        return is_joint ? MAIL_NOTIFY_DECLINED : MAIL_NONE;
    case MAIL_CHANGED:
        return may_be_guest ? MAIL_NOTIFY_CHANGED : MAIL_NONE;
    case MAIL_CANCELLED:
        return may_be_guest && event->reservation_state == MAITRE_CANCELLED_RESERVATION ? MAIL_NOTIFY_CANCELLED
                                                                                        : MAIL_NONE;
    default: /* a new held part may belong to a request */
        return is_part && event->version == 1 && event->reservation_state == MAITRE_HELD ? MAIL_NOTIFY_REQUESTED
                                                                                         : MAIL_NONE;
    }
}

static bool may_be_withdrawal (const struct maitred_feed_event *event, enum mail_news news)
{
    if (event->details_only)
        return maitre_id_is_zero (&event->customer);
    return event->providers_count > 1 && (news == MAIL_CHANGED || news == MAIL_APPROVED) &&
           !maitre_id_equal (&event->actor, &event->customer);
}

static void notify_providers (struct heard *heard, enum mail_news news)
{
    const struct maitred_feed_event *event = heard->event;
    for (size_t i = 0; i < event->providers_count && news != MAIL_NONE; i++)
        if (is_local (heard, &event->providers[i]))
            add (heard, &event->providers[i], news, event->version);
}

static void notify_of_joining (struct heard *heard)
{
    const struct maitred_feed_event *event = heard->event;
    for (const struct maitre_id *to = event->providers; to < event->providers + event->providers_count; to++)
        if (is_local (heard, to))
            add (heard, to, maitre_id_equal (to, &event->joined) ? MAIL_NOTIFY_CHANGED : MAIL_NOTIFY_JOINED,
                event->version);
}

void mail_hear (struct heard *heard)
{
    const struct maitred_feed_event *event = heard->event;
    bool books = event->kind == MAITRED_FEED_KIND_RESERVATION, pays = event->receipt > 0;
    bool orders = event->kind == MAITRED_FEED_KIND_ORDER && may_be_order_news (event);
    enum mail_news news = books ? mail_reservation_news (event) : pays ? MAIL_RECEIPT : orders ? MAIL_ORDER : MAIL_NONE;
    if (event->providers_count == 0)
        return;
    if (heard->worker->options.mail == NULL) {
        if (event->auto_move && news == MAIL_APPROVED) /* its task also moves the booking */
            add (heard, &event->providers[0], news, event->version);
        return;
    }
    if (event->alert != 0)
        add (heard, &event->providers[0],
            event->alert == MAITRED_PAYMENT_ALERT_DISPUTED ? MAIL_DISPUTED : MAIL_REFUND_FAILED, 0);
    if (event->alert == MAITRED_PAYMENT_ALERT_REFUND_FAILED)
        add (heard, &event->providers[0], MAIL_NOT_REFUNDED, 0);
    if (news != MAIL_NONE && (!event->details_only || event->new_email || event->resend) &&
        !maitre_id_is_zero (&event->customer)) {
        size_t i = 0; /* a provider of this shard, if there is one, so that its owner sees the task */
        while (i + 1 < event->providers_count && !is_local (heard, &event->providers[i]))
            i++;
        if (books || is_local (heard, &event->providers[i]))
            add (heard, &event->providers[i], event->new_unit ? MAIL_NEW_UNIT : news,
                pays ? event->receipt : event->version);
    }
    if (!maitre_id_is_zero (&event->joined))
        notify_of_joining (heard);
    else if (books && !event->details_only)
        notify_providers (heard, notification_of (event, news));
    if (books && may_be_withdrawal (event, news))
        notify_providers (heard, MAIL_NOTIFY_WITHDRAWN);
}

void mail_hear_reminder (struct heard *heard)
{
    add (heard, &heard->event->providers[0], MAIL_REMINDER, 0);
}

bool mail_task_is_notification (const struct maitred_task *task)
{
    return task->kind == MAITRED_TASK_KIND_MAIL && task->data.len > 0 &&
           mail_is_notification (*(const uint8_t *) task->data.data);
}
