/* Which changes are worth a mail, and which of the server's refusals end one. */
#include <string.h>

#include "router/worker/mail/mail.h"

const char *mail_news_name (enum mail_news news)
{
    switch (news) {
    case MAIL_BOOKED:
        return "confirmation";
    case MAIL_MESSAGE:
        return "notice of a message";
    case MAIL_REMINDER:
        return "reminder";
    case MAIL_ORDER:
        return "mail about an order";
    case MAIL_RECEIPT:
        return "receipt";
    case MAIL_INVOICE:
        return "invoice";
    case MAIL_RESET:
        return "password reset";
    case MAIL_CONFIRM:
    case MAIL_PASSWORD:
    case MAIL_FACTOR:
    case MAIL_IDENTITY:
    case MAIL_LOCKED:
    case MAIL_DELETED:
    case MAIL_REGISTER:
    case MAIL_ADDRESS:
    case MAIL_LISTED:
    case MAIL_NOT_LISTED:
        return "mail about an account";
    case MAIL_INVITATION:
        return "invitation";
    case MAIL_CONFLICTS:
        return "alert about a calendar's conflict";
    case MAIL_FEED_FAILING:
        return "alert about a calendar's import";
    case MAIL_REFUND_FAILED:
        return "alert about a failed refund";
    case MAIL_NOT_REFUNDED:
        return "mail about a failed refund";
    case MAIL_DISPUTED:
        return "alert about a dispute";
    default:
        return mail_is_notification (news) ? "notification to the business" : "mail about a booking";
    }
}

/* ---- reservations */

static enum mail_news confirmed_news (const struct maitred_feed_event *event, bool is_new, bool by_guest)
{
    if (event->reservation_state != MAITRE_CONFIRMED)
        return MAIL_NONE; /* other providers have not approved it yet */
    switch ((unsigned) event->previous_stage) {
    case 0: /* or from before cluster version 3 */
        return is_new || by_guest ? MAIL_BOOKED : MAIL_CHANGED;
    case MAITRED_RESERVE_STAGE_CONFIRMED:
        return MAIL_CHANGED;
    case MAITRED_RESERVE_STAGE_CHECKED_IN:
    case MAITRED_RESERVE_STAGE_COMPLETED:
    case MAITRED_RESERVE_STAGE_NO_SHOW:
        return MAIL_NONE; /* the desk has undone a slip */
    default:
        return MAIL_BOOKED;
    }
}

/* The earlier mails went to another address, or to none. */
static enum mail_news new_email_news (const struct maitred_feed_event *event)
{
    if (event->reservation_stage == MAITRED_RESERVE_STAGE_REQUESTED)
        return MAIL_REQUESTED;
    return event->reservation_stage == MAITRED_RESERVE_STAGE_CONFIRMED ? MAIL_BOOKED : MAIL_NONE;
}

enum mail_news mail_reservation_news (const struct maitred_feed_event *event)
{
    bool by_nobody = maitre_id_is_zero (&event->actor), by_guest = maitre_id_equal (&event->actor, &event->customer);
    unsigned previous = event->previous_stage;
    bool is_new = event->version == 1 || (event->seq == 0 && previous == 0);
    if (event->resend)
        return event->reservation_stage == MAITRED_RESERVE_STAGE_REQUESTED ? MAIL_REQUESTED : MAIL_BOOKED;
    if (event->new_email)
        return new_email_news (event);
    if (event->same_items || event->details_only || event->with_series)
        return MAIL_NONE;
    switch (event->reservation_stage != 0 ? (unsigned) event->reservation_stage : (unsigned) event->reservation_state) {
    case MAITRED_RESERVE_STAGE_CONFIRMED:
        return confirmed_news (event, is_new, by_guest);
    case MAITRED_RESERVE_STAGE_REQUESTED:
        return is_new || (previous != 0 && previous != MAITRED_RESERVE_STAGE_REQUESTED) ? MAIL_REQUESTED : MAIL_NONE;
    case MAITRED_RESERVE_STAGE_HELD:
        if (previous == MAITRED_RESERVE_STAGE_REQUESTED ||
            (previous == MAITRED_RESERVE_STAGE_HELD && !by_guest && !by_nobody))
            return MAIL_APPROVED; /* or the desk has changed what it approved */
        return previous == MAITRED_RESERVE_STAGE_WAITING || (previous == 0 && event->version > 1 && !by_guest)
                   ? MAIL_PLACE
                   : MAIL_NONE;
    case MAITRED_RESERVE_STAGE_DECLINED:
        return MAIL_DECLINED;
    case MAITRED_RESERVE_STAGE_EXPIRED:
        return previous == MAITRED_RESERVE_STAGE_REQUESTED ? MAIL_UNANSWERED : MAIL_NONE;
    case MAITRED_RESERVE_STAGE_CANCELLED:
        return MAIL_CANCELLED;
    case MAITRED_RESERVE_STAGE_RELEASED:
        return !by_guest && !by_nobody ? MAIL_CANCELLED : MAIL_NONE;
    default:
        return MAIL_NONE;
    }
}

bool mail_is_current (enum mail_news news, const struct maitred_reservation *reservation)
{
    bool is_approved = reservation->stage == MAITRED_RESERVE_STAGE_HELD &&
                       (reservation->pay_later || mail_answers_have_offer (reservation) ||
                           !maitre_id_is_zero (&reservation->replaces));
    switch (news) {
    case MAIL_NONE:
        return false;
    case MAIL_APPROVED: /* a desk that moves the booking itself takes its items out of the request */
        return is_approved && (maitre_id_is_zero (&reservation->replaces) || reservation->withdrawn_count == 0);
    case MAIL_BOOKED:
    case MAIL_CHANGED:
    case MAIL_REMINDER:
    case MAIL_NOTIFY_BOOKED:
    case MAIL_NOTIFY_CHANGED:
    case MAIL_NOTIFY_JOINED:
        return reservation->state == MAITRE_CONFIRMED;
    case MAIL_NOTIFY_WITHDRAWN:
        return reservation->state == MAITRE_CONFIRMED || reservation->state == MAITRE_HELD;
    case MAIL_NOTIFY_REQUESTED: /* a part that needs no approval is held from the start, so its whole decides */
        return reservation->state == MAITRE_HELD && (!is_approved || !maitre_id_is_zero (&reservation->whole));
    case MAIL_REQUESTED:
    case MAIL_PLACE:
        return reservation->state == MAITRE_HELD && !is_approved;
    default:
        return reservation->state != MAITRE_CONFIRMED;
    }
}

bool mail_hides_table_name (const struct mail_about *about, size_t i)
{
    const struct maitred_reserve_item *item = &about->reservation->items[i];
    const struct maitred_offer *offer = about->offers[i]->offer;
    unsigned seats = offer->people * (item->quantity > 0 ? item->quantity : 1);
    if (offer->kind != MAITRED_OFFER_KIND_TABLE || seats == 0 || item->people == 0)
        return false;
    return item->people > seats || (item->people < offer->people && !mail_is_notification (about->news) &&
                                       strpbrk (offer->name, "0123456789") != NULL);
}

/* ---- orders */

bool mail_order_is_delivered (const struct maitred_order *order)
{
    return (order->postcode != NULL && order->postcode[0] != '\0') ||
           (order->address != NULL && order->address[0] != '\0');
}

static enum mail_news news_at (const struct maitred_order *order, size_t at)
{
    const struct maitred_order_history *entry = &order->history[at];
    bool own = maitre_id_equal (&entry->actor, &order->customer);
    if (entry->has_total_minor && entry->state != MAITRED_ORDER_STATE_PLACED &&
        entry->state != MAITRED_ORDER_STATE_ACCEPTED)
        return MAIL_NONE;       /* a dish was refunded, which its refund receipt says */
    if (entry->has_total_minor) /* other lines */
        return own ? MAIL_ORDER : MAIL_ORDER_CHANGED;
    if (at > 0 && order->history[at - 1].state == entry->state)
        return MAIL_NONE; /* a courier has claimed it */
    switch (entry->state) {
    case MAITRED_ORDER_STATE_PLACED:
        return MAIL_ORDER;
    case MAITRED_ORDER_STATE_ACCEPTED:
        return MAIL_ACCEPTED;
    case MAITRED_ORDER_STATE_DECLINED:
    case MAITRED_ORDER_STATE_EXPIRED:
        return MAIL_NOT_ACCEPTED;
    case MAITRED_ORDER_STATE_CANCELLED:
        return own ? MAIL_NONE : MAIL_CALLED_OFF;
    case MAITRED_ORDER_STATE_READY:
        return mail_order_is_delivered (order) ? MAIL_NONE : MAIL_READY;
    case MAITRED_ORDER_STATE_IN_TRANSIT:
        return MAIL_ON_ITS_WAY;
    case MAITRED_ORDER_STATE_FAILED:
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
        if (news_at (order, i) != MAIL_NONE || state == MAITRED_ORDER_STATE_COLLECTED ||
            state == MAITRED_ORDER_STATE_DELIVERED || state == MAITRED_ORDER_STATE_CANCELLED)
            return MAIL_NONE;
    }
    return news;
}

uint64_t mail_alert_amount (const struct maitred_payment *payment, enum mail_news news)
{
    const struct maitred_pay_step *step = payment->step;
    uint64_t sum = 0;
    if (news != MAIL_DISPUTED)
        return step != NULL && step->result == MAITRED_PAY_RESULT_REFUSED ? step->amount_minor : 0;
    for (size_t i = 0; i < payment->reversals_count; i++)
        if (payment->reversals[i].kind == MAITRED_REVERSAL_KIND_DISPUTE && !payment->reversals[i].has_returned_ms)
            sum += payment->reversals[i].amount_minor;
    return sum;
}

bool mail_business_wants (const struct maitred_task *task, const struct mail_about *about)
{
    const struct maitred_provider *provider = about->provider->provider;
    const struct maitred_reservation *reservation = about->reservation;
    struct maitre_id actor = reservation->actor;
    if (provider->email == NULL || provider->email[0] == '\0' || provider->notify == MAITRED_PROVIDER_NOTIFY_NONE)
        return false;
    if (about->news == MAIL_NOTIFY_REQUESTED || about->news == MAIL_NOTIFY_DECLINED)
        return true;
    if (about->news == MAIL_NOTIFY_WITHDRAWN || about->news == MAIL_NOTIFY_JOINED)
        return provider->notify != MAITRED_PROVIDER_NOTIFY_REQUESTS;
    if (about->news != MAIL_NOTIFY_BOOKED && task->data.len == MAIL_TASK_BYTES + sizeof actor)
        memcpy (&actor, (const uint8_t *) task->data.data + MAIL_TASK_BYTES, sizeof actor);
    return provider->notify != MAITRED_PROVIDER_NOTIFY_REQUESTS && maitre_id_equal (&actor, &reservation->customer) &&
           !maitre_id_equal (&actor, &provider->owner);
}

bool mail_was_approved (const struct maitred_reservation *reservation)
{
    const struct maitred_reserve_event *last = &reservation->history[reservation->history_count - 1];
    return reservation->history_count > 1 && last->stage == MAITRED_RESERVE_STAGE_CONFIRMED &&
           (last[-1].stage == MAITRED_RESERVE_STAGE_REQUESTED || last[-1].stage == MAITRED_RESERVE_STAGE_CANCELLED);
}
