/* What the people of a wedding can read, as text. */
#include "test/calls/joint.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

void joint_note (struct wedding *wedding, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    wedding->len +=
        (size_t) vsnprintf (wedding->view + wedding->len, JOINT_VIEW_BYTES - wedding->len, format, arguments);
    va_end (arguments);
    maitre_assert (wedding->len < JOINT_VIEW_BYTES);
}

const struct reservation *joint_get (struct wedding *wedding, const struct calls_person *reader, const struct id *id)
{
    const struct reserve_get_reply *reply = id_is_zero (id)
                                                ? NULL
                                                : laws_call (wedding->world, reader, METHOD_NUMBER_RESERVE_GET,
                                                      &(struct reserve_get_request){.reservation = *id});
    return reply != NULL ? &reply->reservation : NULL;
}

const struct reservation *joint_at_desk (struct wedding *wedding, enum joint_side side, const struct id *whole)
{
    const struct reservation *all = joint_get (wedding, &wedding->couple, whole);
    struct id newest = {{0}};
    uint64_t created_ms = 0;
    bool is_in = false;
    for (size_t i = 0; all != NULL && i < all->items_count; i++)
        is_in = is_in || id_equal (&all->items[i].offer, &wedding->offers[side]);
    if (!is_in)
        return NULL;
    const struct reserve_list_reply *list =
        calls_read (calls_shard_of (wedding->world, &wedding->providers[side]), METHOD_NUMBER_RESERVE_LIST,
            &(struct reserve_list_request){.has_provider = true, .provider = wedding->providers[side]});
    for (size_t i = 0; i < list->reservations_count; i++) {
        const struct reservation *row = &list->reservations[i];
        if (id_equal (row->has_whole ? &row->whole : &row->reservation, whole) && row->created_ms > created_ms) {
            newest = row->reservation;
            created_ms = row->created_ms;
        }
    }
    return joint_get (wedding, &wedding->desks[side], &newest);
}

static const struct pay_bill_reply *read_bills (struct wedding *wedding)
{
    return laws_call (wedding->world, &wedding->couple, METHOD_NUMBER_PAY_BILL,
        &(struct pay_bill_request){.about = wedding->booking, .has_joint = true, .joint = true});
}

/* Whoever waits learns the other shards' prices and providers only with the hold. */
static void note_booking (struct wedding *wedding, const char *who, const struct reservation *shown)
{
    joint_note (wedding, "\n%s:", who);
    if (shown == NULL)
        return;
    joint_note (wedding, " stage %" PRIu64 " fee %" PRIu64, shown->stage, shown->fee_minor);
    joint_note (wedding, " for the move %" PRIu64, shown->replaced.fee_minor);
    int64_t charges = 0; /* of a provider that has left and come back: on one shard, only its bill has them */
    for (size_t i = 0; i < shown->lines_count; i++)
        charges +=
            shown->lines[i].kind == RESERVE_LINE_KIND_CHARGE && wedding->was_split ? shown->lines[i].amount_minor : 0;
    if (shown->state <= RESERVE_STATE_CONFIRMED)
        joint_note (wedding, " total %" PRIu64 " deposit %" PRIu64 " providers %zu withdrawn %zu replaces %" PRIu64,
            shown->total_minor - (uint64_t) charges, shown->deposit_minor, shown->providers_count,
            shown->withdrawn_count, wedding->was_split ? shown->replaced.items_count : shown->replaced.total_minor);
    for (enum joint_side side = JOINT_HALL; side < JOINT_SIDES; side++) {
        for (size_t i = 0; i < shown->items_count; i++)
            if (id_equal (&shown->items[i].offer, &wedding->offers[side]))
                joint_note (wedding, " [%d: day %" PRIu64 " stage %" PRIu64 " agreed %" PRIu64 "]", side,
                    shown->items[i].first - wedding->day, shown->has_stages ? shown->stages[i] : shown->stage,
                    shown->items[i].agreed_price_minor);
        for (size_t i = 0; i < shown->answers_count; i++)
            if (id_equal (&shown->answers[i].provider, &wedding->providers[side]))
                joint_note (wedding, " (%d answers %" PRIu64 " at %" PRIu64 ")", side, shown->answers[i].kind,
                    shown->answers[i].total_minor);
    }
}

void joint_look (struct wedding *wedding)
{
    const struct reservation *booking = joint_get (wedding, &wedding->couple, &wedding->booking);
    const struct pay_bill_reply *bills = booking != NULL ? read_bills (wedding) : NULL;
    wedding->was_split =
        wedding->was_split || (booking != NULL && booking->state <= RESERVE_STATE_CONFIRMED && !booking->has_providers);
    note_booking (wedding, "couple", booking);
    if (bills != NULL)
        joint_note (wedding, " place %" PRIu64 " owed %" PRIu64 " paid %" PRIu64, booking->place,
            bills->bill.owed_minor, bills->bill.paid_minor);
    note_booking (wedding, "request", joint_get (wedding, &wedding->couple, &wedding->request));
    for (enum joint_side side = JOINT_HALL; side < JOINT_SIDES; side++) {
        const struct reservation *own = joint_at_desk (wedding, side, &wedding->booking);
        note_booking (wedding, "desk", own);
        if (own != NULL)
            joint_note (wedding, " due %" PRIu64 " name %zu guests %zu", own->due_minor, own->contact.name.len,
                own->guests_count);
        note_booking (wedding, "desk's request", joint_at_desk (wedding, side, &wedding->request));
    }
    for (size_t i = 0; i < JOINT_RIVALS; i++)
        note_booking (wedding, "rival", joint_get (wedding, &calls_node, &wedding->rivals[i]));
    for (size_t i = 0; i <= JOINT_SIDES; i++) {
        const struct read_messages_reply *talk =
            id_is_zero (&wedding->talks[i])
                ? NULL
                : laws_must (wedding->world, i < JOINT_SIDES ? &wedding->desks[i] : &wedding->couple,
                      METHOD_NUMBER_MESSAGE_READ, &(struct read_messages_request){.conversation = wedding->talks[i]});
        joint_note (wedding, "\nmessages: %" PRIu64, talk != NULL ? talk->last : 0);
    }
}
