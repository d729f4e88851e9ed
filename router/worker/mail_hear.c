/* Which events become which mails. A task names the kind of mail; mail.c reads the rest when it is sent. */
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

static bool is_local (const struct heard *heard, const struct maitre_id *provider)
{
    return 1 + maitre_id_hash (provider) % heard->worker->shards_count == heard->shard;
}

/* `number` is the version of an order or reservation, or a receipt's number. A notification also has the event's actor. */
static void add (struct heard *heard, const struct maitre_id *provider, enum mail_news news, uint64_t number)
{
    uint8_t data[MAIL_TASK_BYTES + sizeof (struct maitre_id)] = {
        (uint8_t) news, (uint8_t) (number >> 24), (uint8_t) (number >> 16), (uint8_t) (number >> 8), (uint8_t) number};
    bool is_short = news == MAIL_BOOKED || news == MAIL_DECLINED || news == MAIL_PLACE;
    memcpy (data + MAIL_TASK_BYTES, &heard->event->actor, sizeof (struct maitre_id));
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

static void notify_providers (struct heard *heard, enum mail_news news)
{
    const struct maitred_feed_event *event = heard->event;
    /* The event of a part in another shard names no customer, so mail.c compares again. */
    bool may_be_guest = maitre_id_is_zero (&event->customer) || maitre_id_equal (&event->actor, &event->customer);
    enum mail_news note = news == MAIL_BOOKED                      ? MAIL_NOTIFY_BOOKED
                          : news == MAIL_REQUESTED                 ? MAIL_NOTIFY_REQUESTED
                          : news == MAIL_CHANGED && may_be_guest   ? MAIL_NOTIFY_CHANGED
                          : news == MAIL_CANCELLED && may_be_guest ? MAIL_NOTIFY_CANCELLED
                                                                   : MAIL_NONE;
    if (note == MAIL_NOTIFY_BOOKED && (event->previous_stage == MAITRED_RESERVE_STAGE_REQUESTED ||
                                          event->previous_stage == MAITRED_RESERVE_STAGE_CANCELLED))
        return; /* the provider has approved or reinstated it */
    if (note == MAIL_NOTIFY_CANCELLED && event->reservation_state != MAITRE_CANCELLED_RESERVATION)
        return; /* a hold */
    for (size_t i = 0; i < event->providers_count && note != MAIL_NONE; i++)
        if (is_local (heard, &event->providers[i]))
            add (heard, &event->providers[i], note, 0);
}

void mail_hear (struct heard *heard)
{
    const struct maitred_feed_event *event = heard->event;
    bool books = event->kind == MAITRED_FEED_KIND_RESERVATION, pays = event->receipt > 0;
    bool orders = event->kind == MAITRED_FEED_KIND_ORDER && may_be_order_news (event);
    enum mail_news news = books ? mail_reservation_news (event) : pays ? MAIL_RECEIPT : orders ? MAIL_ORDER : MAIL_NONE;
    if (heard->worker->options.mail == NULL || event->providers_count == 0)
        return;
    if (event->alert != 0)
        add (heard, &event->providers[0],
            event->alert == MAITRED_PAYMENT_ALERT_DISPUTED ? MAIL_DISPUTED : MAIL_REFUND_FAILED, 0);
    if (news == MAIL_NONE || (event->details_only && !event->new_email))
        return;
    if (!maitre_id_is_zero (&event->customer)) {
        size_t i = 0; /* a provider of this shard, if there is one, so that its owner sees the task */
        while (i + 1 < event->providers_count && !is_local (heard, &event->providers[i]))
            i++;
        if (books || is_local (heard, &event->providers[i]))
            add (heard, &event->providers[i], news, pays ? event->receipt : event->version);
    }
    if (books && !event->details_only)
        notify_providers (heard, news);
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
