/* reserve.Get and reserve.List. A hold whose time is up reads as held until the entry that expires it, at most one tick later:
 * an answer never says what no entry has decided. */
#include "node/services/booking/reserve/reserve.h"

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_find.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_price.h"
#include "node/services/booking/reserve/reserve_terms.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/stock/calendar.h"

#include "schemas/generated/order.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/caller_id.h"

static void show_numbers (struct service_call *call, struct reservation *reservation)
{
    struct reserve_item *items = reservation->items;
    for (size_t i = 0; i < reservation->items_count; i++) {
        items[i].number = reserve_item_number (items, i);
        items[i].has_number = call->rules >= RULES_4 && pricing_is_desk (call, &items[i].offer);
    }
}

static uint64_t amount_from (const struct reserve_line *line, uint64_t night)
{
    return amount_min (line->count, amount_less (line->first + line->count, night)) * line->quantity *
           line->unit_price_minor;
}

static uint64_t due_at_desk (struct service_call *call, const struct id *id)
{
    size_t mark = call->arena->used;
    struct reservation stored;
    uint64_t due_minor = 0;
    if (reserve_load (call, id, &stored))
        (void) reserve_due (call, &stored, false, &due_minor);
    call->arena->used = mark;
    return due_minor;
}

/* The items of other shards come last, and have no lines here. */
static void show_city_tax (struct service_call *call, struct reservation *shown)
{
    uint64_t coming_minor = 0;
    for (size_t i = 0; shown->state == RESERVE_STATE_CONFIRMED && i < shown->lines_count; i++) {
        const struct reserve_line *tax = &shown->lines[i];
        if (!tax->city_tax || tax->included)
            continue;
        const struct reserve_item *item = &shown->items[tax->item];
        const struct offer_head head = offer_head_of (call, &item->offer);
        shown->unowed_tax_minor += amount_from (tax, item->first + reserve_item_taken (shown, item));
        if (reserve_item_stage (shown, tax->item) == RESERVE_STAGE_CHECKED_IN &&
            head.bucket_kind == BUCKET_KIND_NIGHT && pricing_is_desk (call, &item->offer))
            coming_minor += amount_from (tax, calendar_bucket (call, &head, call->time_ms));
    }
    shown->has_unowed_tax_minor = shown->has_owed_total_minor = shown->unowed_tax_minor > 0;
    shown->owed_total_minor = amount_less (shown->total_minor, shown->unowed_tax_minor);
    shown->has_check_out = coming_minor > 0;
    if (shown->has_check_out)
        shown->check_out = (struct check_out_preview){.saved_tax_minor = coming_minor,
            .total_minor = amount_less (shown->owed_total_minor, coming_minor),
            .due_minor = amount_less (due_at_desk (call, &shown->reservation), coming_minor)};
}

void reserve_show_row (struct service_call *call, struct reservation *reservation)
{
    reservation->items =
        service_clone (call, reservation->items, reservation->items_count, 0, sizeof *reservation->items);
    show_numbers (call, reservation);
    reservation->has_reference = true;
    reservation->reference = reserve_reference (call, &reservation->reservation);
    reservation->has_changed_ms = true;
    reservation->changed_ms = reserve_lookup_changed_ms (reservation);
    reserve_units_show (call, reservation);
    show_city_tax (call, reservation);
    reservation->has_lines = false;
    reservation->has_stays = reservation->has_fees = false; /* in a form that a shard at cluster version 3 lacks */
    /* What is in other shards is among the items, and not among the stages. */
    reservation->has_stages = reservation->has_stages && reservation->stages_count == reservation->items_count;
}

static void show_lines (struct service_call *call, const struct reservation *share, struct reservation *shown)
{
    shown->lines = service_alloc (call, RESERVE_PRICE_LINES_MAX * sizeof *shown->lines);
    shown->lines_count = reserve_price_all_lines (call, share, shown->lines);
    shown->has_lines = shown->lines_count > 0;
}

/* Only a hold, a request or a booking has terms. */
static void show_terms (struct service_call *call, const struct reservation *share, struct reservation *shown)
{
    if (share->state != RESERVE_STATE_HELD && share->state != RESERVE_STATE_CONFIRMED)
        return;
    struct reserve_conditions conditions = reserve_terms_conditions (call, share);
    shown->has_deposit_minor = shown->has_no_show_minor = shown->has_cancellation = true;
    shown->deposit_minor = conditions.deposit_minor;
    shown->no_show_minor = conditions.no_show_minor;
    shown->cancellation = conditions.periods;
    shown->cancellation_count = conditions.periods_count;
}

static void show_replaced (struct service_call *call, const struct reservation *asked, struct reservation *request)
{
    struct reservation booked;
    if (call->rules < RULES_5 || !joint_load (call, &request->replaces, &request->customer, &booked))
        return;
    const struct reservation share = reserve_visible_share (call, &booked, false);
    request->has_replaced =
        share.items_count > 0 && reserve_has_right (call, share.items, share.items_count, RIGHT_BOOKINGS);
    request->replaced = (struct replaced_booking){.reservation = booked.reservation,
        .items = share.items,
        .items_count = share.items_count,
        .total_minor = share.total_minor};
    if (request->has_replaced && request->state == RESERVE_STATE_HELD)
        request->replaced.fee_minor = reserve_price_requested_fee (call, &booked, asked);
    request->replaced.has_fee_minor = request->replaced.fee_minor > 0;
}

void reserve_get_read (struct service_call *call)
{
    const struct reserve_get_request *request = call->request;
    struct reserve_get_reply reply;
    struct reserve_part part = {0};
    if (reserve_load (call, &request->reservation, &reply.reservation) && !reserve_is_emptied (&reply.reservation))
        part = reserve_part (call, &reply.reservation, RIGHT_BOOKINGS);
    if (part.items == 0 && !part.whole) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such reservation of yours; check the id", "reservation");
        return;
    }
    struct reservation share = reserve_visible_share (call, &reply.reservation, part.whole);
    reply.reservation.has_place =
        reply.reservation.stage == RESERVE_STAGE_WAITING && (!reply.reservation.has_wanted || call->rules >= RULES_5);
    reserve_show_part (call, &reply.reservation, &part);
    if (reply.reservation.has_place)
        reply.reservation.place = waiting_place (call, &reply.reservation);
    reserve_show_row (call, &reply.reservation);
    show_lines (call, &share, &reply.reservation);
    show_terms (call, &share, &reply.reservation);
    if (reply.reservation.has_replaces)
        show_replaced (call, &share, &reply.reservation);
    reply.reservation.unit_moves_count = units_moves_read (call, &request->reservation, &reply.reservation.unit_moves);
    reply.reservation.has_unit_moves = reply.reservation.unit_moves_count > 0;
    service_reply_ok (call, &reserve_get_reply_type, &reply);
}

/* Of users nobody gets a key: only what a guest has without an account is a link's to open. node/identity adds the key. */
void reserve_guest_key_read (struct service_call *call)
{
    const struct reserve_guest_key_request *request = call->request;
    struct reservation reservation;
    if (!service_is_operator (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators and maitre-worker make links for guests; ask one", NULL);
        return;
    }
    struct key key = key_entity (TABLE_ORDER, &request->reservation);
    struct order order;
    bool is_booking = reserve_load (call, &request->reservation, &reservation);
    bool is_order = service_load (call, &key, &order_type, &order);
    /* A desk can give its booking the id and the customer of another business's order. */
    bool is_callers = call->rules >= RULES_5 && is_booking != is_order &&
                      id_is_caller (is_booking ? &reservation.customer : &order.customer);
    if (!is_callers && !(is_booking ? reservation.guest : is_order && order.guest)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_RESERVATION",
            "there is no such reservation of a guest without an account; check the id", "reservation");
        return;
    }
    struct reserve_guest_key_reply reply = {
        .reservation = request->reservation, .customer = is_booking ? reservation.customer : order.customer};
    reply.readdressed_ms = is_booking ? reservation.readdressed_ms : order.readdressed_ms;
    reply.email = is_booking ? reservation.contact.email : order.contact.email;
    reply.has_readdressed_ms = reply.has_email = reply.readdressed_ms != 0;
    service_reply_ok (call, &reserve_guest_key_reply_type, &reply);
}

#define LIST_WORK_MAX (100 * METER_MS) /* a filter may leave out many rows that were costly to show */

struct listing {
    const struct reserve_list_request *request;
    unsigned rights; /* for a provider that make its items the caller's; 0: he sees all */
    bool partner;    /* an API key for all providers that is no operator, and names no provider */
    struct service_page *page;
    struct reserve_list_reply reply;
    struct reserve_find find;
    uint64_t work_end; /* 0 before the first row */
};

/* A partner may list any customer's reservations, but gets the contact only of those that reserve.Get would show it. */
static void show_whole (struct service_call *call, const struct listing *list, struct reservation *row)
{
    const struct reserve_part whole = {.whole = true};
    struct reserve_part own = list->partner ? reserve_part (call, row, RIGHT_BOOKINGS) : whole;
    reserve_show_part (call, row, &whole);
    if (!own.whole && own.items == 0) {
        row->has_contact = false;
        row->contact = (struct contact){0};
    }
}

static bool is_owing (struct service_call *call, const struct reservation *shown)
{
    bool has_begun = shown->state == RESERVE_STATE_CANCELLED;
    for (size_t i = 0; shown->state == RESERVE_STATE_CONFIRMED && i < shown->items_count && !has_begun; i++) {
        struct offer_head head;
        has_begun = offer_head_load (call, &shown->items[i].offer, &head) &&
                    (shown->stage != RESERVE_STAGE_CONFIRMED || calendar_bucket_s (&head) == 0 ||
                        shown->items[i].first <= calendar_bucket (call, &head, call->time_ms));
    }
    return has_begun && shown->has_due_minor && shown->due_minor > 0;
}

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct reservation *row = &list->reply.reservations[list->reply.reservations_count];
    maitre_assert (list->reply.reservations_count <= list->page->limit);
    maitre_assert (list->page->limit <= RESERVE_LIST_REPLY_RESERVATIONS_COUNT_MAX);
    if (list->reply.reservations_count + list->reply.removed_count == list->page->limit)
        return SERVICE_ROW_FULL;
    if (list->work_end == 0)
        list->work_end = meter.used + LIST_WORK_MAX;
    else if (meter.used > list->work_end)
        return SERVICE_ROW_FULL;
    size_t before = call->arena->used;
    if (!reserve_load (call, id, row)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    const struct reserve_list_request *request = list->request;
    if (reserve_is_emptied (row) || (request->has_state && row->state != request->state))
        return SERVICE_ROW_SKIPPED;
    if (request->has_replaces && !(row->has_replaces && id_equal (&row->replaces, &request->replaces)))
        return SERVICE_ROW_SKIPPED;
    if (row->has_whole && !request->has_provider)
        return SERVICE_ROW_SKIPPED; /* the customer's list has the whole */
    if (request->has_provider && request->has_customer && !id_equal (&row->customer, &request->customer))
        return SERVICE_ROW_SKIPPED;
    if (list->partner && request->all_providers && !id_equal (&row->actor, &call->principal.id))
        return SERVICE_ROW_SKIPPED;
    if (list->rights != 0) {
        struct reserve_part part = reserve_part (call, row, list->rights);
        if (part.items == 0 && !part.whole)
            return SERVICE_ROW_SKIPPED;
        reserve_show_part (call, row, &part);
    } else {
        show_whole (call, list, row);
    }
    if (request->has_stage && row->stage != request->stage)
        return SERVICE_ROW_SKIPPED; /* of the caller's part */
    if ((request->owing && !is_owing (call, row)) || !reserve_find_fits (call, &list->find, row))
        return SERVICE_ROW_SKIPPED;
    reserve_show_row (call, row);
    if (!service_page_room (list->page, list->reply.reservations_count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.reservations_count++;
    return SERVICE_ROW_TAKEN;
}

/* A reservation that has lost the provider's last item, unless it has one again. */
static enum service_row list_removed (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = key_pair (TABLE_PROVIDER_RESERVATION, &list->request->provider, id);
    struct reservation row;
    if (list->reply.reservations_count + list->reply.removed_count == list->page->limit)
        return SERVICE_ROW_FULL;
    if (service_exists (call, &key) || (list->request->has_customer && reserve_load (call, id, &row) &&
                                           !id_equal (&row.customer, &list->request->customer)))
        return SERVICE_ROW_SKIPPED;
    list->reply.has_removed = true;
    list->reply.removed[list->reply.removed_count++] = *id;
    return SERVICE_ROW_TAKEN;
}

/* The index to walk; false after answering. */
static bool choose_index (struct service_call *call, struct listing *list, struct key *prefix)
{
    const struct reserve_list_request *request = list->request;
    const struct id *customer = request->has_customer ? &request->customer : &call->principal.id;
    if (request->has_provider) {
        *prefix = key_entity (TABLE_PROVIDER_RESERVATION, &request->provider);
        list->rights = RIGHT_BOOKINGS;
        /* The shards that are not the provider's have nothing to say, not even no. */
        if (!service_is_local (call, &request->provider) || rights_may (call, &request->provider, RIGHT_BOOKINGS))
            return true;
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators list its reservations; leave provider out to list "
            "yours",
            "provider");
        return false;
    }
    list->partner = rights_is_machine (call) && !service_is_operator (call);
    if (request->all_providers && !request->has_customer) {
        *prefix = key_table (TABLE_RESERVATION);
        if (service_is_operator (call) || rights_is_machine (call))
            return true;
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only operators and API keys for all providers list across providers; name a provider of yours instead",
            "all_providers");
        return false;
    }
    *prefix = key_entity (TABLE_CUSTOMER_RESERVATION, customer);
    if (id_equal (customer, &call->principal.id) || service_is_operator (call) || rights_is_machine (call))
        return true;
    list->rights = RIGHT_BOOKINGS | RIGHT_FOR_OTHERS;
    if ((call->principal.roles & ROLE_STAFF) != 0)
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "name a provider of yours to list another customer's there; leave customer out to list yours", "customer");
    maitre_assert (call->answered);
    return false;
}

/* Reads the page from the narrowest index that is complete, and returns the token of the next page. A list that began
 * while older reservations were still being indexed goes on as it began: its cursor is an id. */
static struct bytes read_page (struct service_call *call, struct listing *list, const struct key *prefix)
{
    const struct reserve_list_request *request = list->request;
    const struct id *provider = request->has_provider ? &request->provider : NULL;
    struct reserve_walk walk = {.page = list->page, .visit = list_row, .argument = list};
    bool indexed = list->page->cursor.len != ID_SIZE && reserve_lookup_is_complete (call->state);
    bool of_many = provider != NULL || (request->all_providers && !request->has_customer);
    if (reserve_walk_is_at_removed (list->page))
        walk.token = bytes_of (NULL, 0);
    else if (indexed && provider != NULL && list->find.by_days)
        reserve_walk_days (call, &walk, provider, list->find.first_day, list->find.last_day);
    else if (indexed && of_many && request->has_changed_since)
        reserve_walk_changed (call, &walk, provider, request->changed_since);
    else if (provider == NULL || !request->has_find || !reserve_find_walk (call, &walk, provider, request->find))
        walk.token = service_list (call, list->page, prefix, true, list_row, list);
    if (walk.token.len == 0 && provider != NULL && request->has_changed_since) {
        list->reply.removed = service_alloc (call, list->page->limit * sizeof *list->reply.removed);
        walk.visit = list_removed;
        reserve_walk_removed (call, &walk, provider, request->changed_since);
    }
    return walk.token;
}

/* No later change in this shard gets an earlier time than its last entry has. A shard that was never used has none, and
 * begins at the present time. The node that merges the shards' pages keeps the earliest of these times. */
static uint64_t next_changed_since (struct service_call *call)
{
    uint64_t applied_ms = services_log_time (call->state);
    return applied_ms > 0 ? applied_ms : call->time_ms;
}

void reserve_list_read (struct service_call *call)
{
    struct service_page page;
    struct listing list = {.request = call->request, .page = &page};
    struct key prefix;
    if (!service_page_open (call, &page) || !choose_index (call, &list, &prefix) ||
        !reserve_find_open (call, list.request, &list.find))
        return;
    /* The rows leave half of the arena to their contents and the encoding. */
    page.limit = amount_min (page.limit, (call->arena->size - call->arena->used) / 2 / sizeof (struct reservation));
    list.reply.reservations = service_alloc (call, page.limit * sizeof *list.reply.reservations);
    list.reply.page_token = read_page (call, &list, &prefix);
    if (list.request->by_guest && list.request->has_provider)
        contact_returning_mark (call, list.reply.reservations, list.reply.reservations_count);
    list.reply.has_next_changed_since = list.request->has_changed_since;
    list.reply.next_changed_since = next_changed_since (call);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    maitre_assert (list.reply.reservations_count <= page.limit);
    maitre_assert (list.reply.has_page_token == (list.reply.page_token.len > 0));
    service_reply_ok (call, &reserve_list_reply_type, &list.reply);
}
