/* reserve.Create: takes units of every item, or of none. */
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/amount.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/waiting.h"
#include "schemas/runtime/assert.h"

/* Whose reservation it will be; false after refusing. */
static bool choose_customer (struct service_call *call, const struct reserve_create_request *request,
    const struct reserve_shares *shares, struct id *customer)
{
    *customer = request->has_customer ? request->customer : call->principal.id;
    if (id_equal (customer, &call->principal.id) || rights_is_machine (call) ||
        reserve_has_right (call, shares->items, shares->count, RIGHT_FOR_OTHERS))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_FOR_OTHERS",
        "only staff, operators and API keys may book for another customer; leave customer out to book for yourself",
        "customer");
    maitre_assert (call->answered);
    return false;
}

/* The id routes every later call about the reservation, and is what makes creating it twice impossible. */
static bool check_id (struct service_call *call, const struct reserve_create_request *request)
{
    maitre_assert (request->items_count >= 1);
    if (id_hash (&request->reservation) != id_hash (&request->items[0].offer)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the reservation's id must carry the placement hash of its first offer; make the id from that",
            "reservation");
        return false;
    }
    struct reservation present;
    if (!reserve_load (call, &request->reservation, &present))
        return !call->damaged && reserve_parts_decided (call, &request->reservation) &&
               ids_claim (call, &request->reservation, ID_KIND_RESERVATION) &&
               (!request->has_customer || ids_check_customer (call, &request->customer, &request->reservation));
    /* Whose it is not learns nothing of it. */
    bool tells = reserve_part (call, &present, RIGHT_BOOKINGS).items != 0;
    struct refusal refusal = {
        .has_field = true,
        .field = BYTES_LITERAL ("reservation"),
        .has_state = tells,
        .state = tells ? present.state : 0,
        .has_version = tells,
        .version = tells ? present.version : 0,
    };
    service_refuse (call, STATUS_ALREADY_EXISTS, "EXISTS",
        "a reservation with this id exists already; read it, or make a new id", &refusal);
    return false;
}

/* How long the hold lasts; *cut: shorter than the caller asked for. */
static uint64_t hold_ttl_ms (const struct reserve_create_request *request, const struct reserve_basket *basket,
    const struct reserve_shares *shares, bool *cut)
{
    struct hold_limits limits = HOLD_LIMITS_NONE;
    maitre_assert (basket->count >= 1);
    for (size_t i = 0; i < basket->count; i++)
        if (request->mode == RESERVE_MODE_REQUEST)
            hold_limit_answer (&limits, &basket->heads[i], OFFER_ANSWER_TTL_MS_DEFAULT);
        else
            hold_limit (&limits, &basket->heads[i]);
    reserve_parts_limit (&limits, shares->parts, shares->parts_count);
    uint64_t ttl = request->has_hold_ttl_ms ? request->hold_ttl_ms : limits.usual_ms;
    *cut = ttl > limits.most_ms;
    return *cut ? limits.most_ms : ttl;
}

/* A request holds an offer that needs no approval no longer than a hold does. */
static void limit_request (
    struct service_call *call, const struct reserve_basket *basket, struct reservation *request, bool *cut)
{
    uint64_t most_ms = basket->asks ? hold_request_most_ms (basket->heads, basket->count) : UINT64_MAX;
    if (request->has_hold_expires_ms)
        most_ms = amount_min (most_ms, hold_whole_deadline (call, request, request->hold_expires_ms) - call->time_ms);
    bool shortened = hold_shorten (call, request, most_ms);
    *cut = *cut || (shortened && ((const struct reserve_create_request *) call->request)->has_hold_ttl_ms);
}

void reserve_create_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct reserve_create_request *request = call->request;
    struct key key = key_entity (TABLE_RESERVATION, &request->reservation);
    (void) logged_body;
    if (!reserve_parts_spread (call, request->items, request->items_count) || service_exists (call, &key))
        return; /* what is wrong with it is said, and recorded, as the log has it */
    prepare->kind = SERVICES_PREPARE_PARTS;
    prepare->whole = request->reservation;
}

/* Who joins the waiting list for what is free has a place at once. */
static enum reserve_stage first_stage (struct service_call *call, const struct reserve_create_request *request,
    const struct reserve_basket *basket, const struct reserve_shares *shares, const struct id *customer)
{
    switch ((enum reserve_mode) request->mode) {
    case RESERVE_MODE_HOLD:
        break;
    case RESERVE_MODE_BOOK:
        return RESERVE_STAGE_CONFIRMED;
    case RESERVE_MODE_REQUEST:
        return RESERVE_STAGE_REQUESTED;
    case RESERVE_MODE_WAITLIST:
        return shares->sold_out || waiting_is_needed (call, basket, customer) ? RESERVE_STAGE_WAITING
                                                                              : RESERVE_STAGE_HELD;
    }
    return RESERVE_STAGE_HELD;
}

/* Gives it its contact, and plans its metadata. False after refusing. */
static bool add_details (struct service_call *call, const struct reserve_create_request *request,
    struct reservation *reservation, struct contact_metadata *metadata)
{
    if (!contact_begin_reservation (call, request, reservation))
        return false;
    if (!request->has_metadata)
        return true;
    struct id party = contact_metadata_reservation_party (call, reservation);
    return contact_metadata_plan (
        call, &reservation->reservation, &party, request->metadata, request->metadata_count, true, metadata);
}

/* False after refusing. Customers cannot mark a booking as imported: the provider would not be notified of it. */
static bool check_imported (
    struct service_call *call, const struct reserve_create_request *request, const struct reserve_shares *shares)
{
    if (!request->imported)
        return true;
    if (request->mode != RESERVE_MODE_BOOK || shares->parts_count > 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "an imported reservation is a booking at one provider; use the mode book, or leave imported out",
            "imported");
        return false;
    }
    for (size_t i = 0; i < shares->count; i++) {
        if (reserve_has_right (call, &shares->items[i], 1, RIGHT_BOOKINGS))
            continue;
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff import bookings; leave imported out, or ask them", "imported");
        return false;
    }
    return true;
}

/* False after refusing. A booking in another shard is checked when it is moved. */
static bool check_request_fields (
    struct service_call *call, const struct reserve_create_request *request, const struct id *customer)
{
    struct reservation booked;
    if ((request->pay_later || request->has_replaces) && request->mode != RESERVE_MODE_REQUEST)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "pay_later and replaces are for requests; use the mode request, or leave them out", "mode");
    else if (request->auto_move && !request->has_replaces)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "auto_move is for a request that replaces a booking; add replaces, or leave it out", "auto_move");
    else if (request->has_replaces && service_is_local (call, &request->replaces) &&
             !(reserve_load (call, &request->replaces, &booked) && id_equal (&booked.customer, customer)))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_RESERVATION", "the customer has no such reservation; check the id", "replaces");
    return !call->answered;
}

/* Turns an agreed total into the item's agreed price and what the division leaves over. False after refusing. */
static bool divide_agreed_total (struct service_call *call, const struct reserve_create_request *request,
    struct reserve_shares *shares, struct reserve_basket *basket)
{
    if (!request->has_agreed_total_minor)
        return true;
    if (request->mode != RESERVE_MODE_BOOK || request->items_count != 1 || shares->count != 1 ||
        request->items[0].has_agreed_price_minor) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "an agreed total needs the mode book and one item without an agreed price; give each item an agreed price",
            "agreed_total_minor");
        return false;
    }
    struct reserve_item *item = service_alloc (call, sizeof *item);
    *item = shares->items[0];
    uint64_t units = (uint64_t) reserve_item_count (item) * reserve_item_quantity (item);
    item->has_agreed_price_minor = true;
    item->agreed_price_minor = request->agreed_total_minor / units;
    basket->remainder_minor = request->agreed_total_minor % units;
    shares->items = item;
    return true;
}

static void create (struct service_call *call)
{
    const struct reserve_create_request *request = call->request;
    struct reserve_shares shares;
    struct id customer;
    if (!rights_may_buy (call) || !check_id (call, request) ||
        !reserve_parts_open (
            call, request->items, request->items_count, request->mode == RESERVE_MODE_WAITLIST, &shares) ||
        !choose_customer (call, request, &shares, &customer) || !check_imported (call, request, &shares) ||
        !check_request_fields (call, request, &customer))
        return;
    struct reserve_basket *basket = service_zero (call, sizeof *basket);
    basket->asks = request->mode == RESERVE_MODE_REQUEST;
    basket->customer = customer;
    basket->replaces = request->has_replaces ? &request->replaces : NULL;
    basket->promotion_code = request->promotion_code;
    basket->promotion_offer = request->items[0].offer;
    if (!divide_agreed_total (call, request, &shares, basket) ||
        !reserve_basket_open (call, shares.items, shares.count, NULL, basket))
        return;
    shares.items = basket->items;
    if (request->mode != RESERVE_MODE_BOOK && !reserve_may_hold (call, &customer, NULL, shares.items, shares.count))
        return;
    struct reservation reservation = {
        .reservation = request->reservation,
        .customer = customer,
        .items = (struct reserve_item *) shares.items,
        .items_count = shares.count,
        .currency = bytes_of (basket->heads[0].currency, sizeof basket->heads[0].currency),
        .created_ms = call->time_ms,
        .has_note = request->has_note,
        .note = request->note,
        .has_email = request->has_email,
        .email = request->email,
        .has_guest = rights_is_guest (call),
        .guest = rights_is_guest (call),
        .has_imported = request->imported,
        .imported = request->imported,
        .has_series = call->series != NULL,
        .series = call->series != NULL ? *call->series : (struct id){{0}},
        .has_pay_later = request->pay_later,
        .pay_later = request->pay_later,
        .has_replaces = request->has_replaces,
        .replaces = request->replaces,
        .has_auto_move = request->auto_move,
        .auto_move = request->auto_move,
        .actor = call->principal.id,
        .stage = first_stage (call, request, basket, &shares, &customer),
    };
    struct contact_metadata metadata = {0};
    if (!add_details (call, request, &reservation, &metadata))
        return;
    bool waits = reservation.stage == RESERVE_STAGE_WAITING, cut = false;
    if (waits && shares.wanted_count > 0) {
        reservation.has_wanted = call->reply->waits = true;
        reservation.wanted = shares.wanted;
        reservation.wanted_count = shares.wanted_count;
        shares.parts_count = 0;
    }
    enum reserve_state state = reserve_state_of (reservation.stage);
    struct counter_plan *plan = counter_plan_new (call, &customer);
    if (waits ? !waiting_begin (call, basket, &reservation)
              : !PLANTED (UNCHECKED_CREATE) && !reserve_basket_take (call, basket, plan, state, NULL))
        return;

    if (!reserve_parts_lack_nothing (call, &shares, &reservation))
        return;
    maitre_assert (!call->answered);
    maitre_assert (basket->count == shares.count);
    reservation.has_hold_expires_ms = state == RESERVE_STATE_HELD;
    if (state == RESERVE_STATE_HELD)
        reservation.hold_expires_ms = call->time_ms + hold_ttl_ms (request, basket, &shares, &cut);
    reserve_bill_put (basket->bill, &reservation);
    if (!reserve_parts_add (call, &shares, &reservation) || !reserve_can_be_paid (call, &reservation) ||
        (state == RESERVE_STATE_CONFIRMED && !reserve_joint_is_paid (call, &reservation, shares.unpaid)))
        return;
    limit_request (call, basket, &reservation, &cut);
    if (request->has_expected_total_minor &&
        !reserve_price_is_expected (call, NULL, &reservation, true, &request->expected_total_minor, NULL))
        return;
    if (basket->asks)
        reserve_ask (call, basket->heads, &reservation);
    reserve_enter (call, &reservation, state, &call->principal.id);
    maitre_assert (reservation.version == 1);
    maitre_assert (reservation.history_count == 1);
    maitre_assert (id_hash (&reservation.reservation) == id_hash (&reservation.items[0].offer));
    if ((request->has_unit && !reserve_units_check_choice (call, &reservation)) ||
        (!waits && !PLANTED (UNCHECKED_CREATE) && !reserve_units_check (call, &reservation)))
        return;
    contact_metadata_commit (call, &metadata);
    reserve_store (call, &reservation);
    struct key key = key_pair (TABLE_CUSTOMER_RESERVATION, &customer, &reservation.reservation);
    service_mark (call, &key);
    reserve_index (call, &reservation.reservation, NULL, 0, reservation.items, reservation.items_count);
    if (waits || state == RESERVE_STATE_HELD)
        hold_add (call, &reservation);
    reserve_answer_hold (call, &reservation, cut);
}

void reserve_create_apply (struct service_call *call)
{
    const struct reserve_create_request *request = call->request;
    create (call);
    reserve_parts_renumber (call, request->items, request->items_count, 0);
}
