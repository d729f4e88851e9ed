/* What a client does next: found the shard, repeat what it does not know the outcome of, book, order, or go on with one of its
 * things. */
#include "test/sim/workload/sim_work.h"

#include <string.h>

#include "schemas/generated/auth.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/message.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

struct id work_new_id (uint32_t shard)
{
    struct sim_work *work = work_of ();
    uint64_t time_ms = os_true_wall_ms ();
    for (uint32_t n = 1; work->shards[shard].slow_clock && n <= fleet.nodes_count; n++)
        if (os_wall_ms (fleet.nodes[n].machine) < time_ms)
            time_ms = os_wall_ms (fleet.nodes[n].machine);
    if (work->shards[shard].slow_clock && history_of (shard)->log_time_ms != 0)
        time_ms = history_of (shard)->log_time_ms;
    /* Parts in other shards have the ids next to it. */
    return id_make (time_ms, work->shards[shard].hash, ++work->serial << 8);
}

/* ---- founding ---- */

static size_t found_provider (uint32_t shard)
{
    struct work_shard *self = &work_of ()->shards[shard];
    struct principal who = work_admin ();
    self->provider_id = work_new_id (shard);
    struct put_provider_request value = {
        .provider = self->provider_id,
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_group = true,
        .group = bytes_text (self->group),
    };
    return work_request_new (WORK_PROVIDER, shard, 0, &who, &value);
}

/* Some want to approve who gets a suite. */
static bool by_hand (uint32_t shard, enum work_offer which)
{
    return which == WORK_SUITE && shard % 2 == 1;
}

/* The house has one room less than is sold: the last is overbooked. Rooms and suites draw on it, each of them with room enough. */
static size_t found_offer (uint32_t shard, enum work_offer which)
{
    struct work_shard *self = &work_of ()->shards[shard];
    struct principal who = work_admin ();
    bool dish = which == WORK_DISHES, house = which == WORK_HOUSE;
    bool prepaid = dish && shard % 2 == 1 && !sim_has (SIM_UPGRADE);
    self->offer_ids[which] = work_new_id (shard);
    struct put_offer_request value = {
        .offer = self->offer_ids[which],
        .provider = self->provider_id,
        .kind = dish    ? OFFER_KIND_DISH
                : house ? OFFER_KIND_QUOTA
                        : OFFER_KIND_ROOM,
        .name = BYTES_LITERAL ("Offer"),
        .price_minor = 500,
        .currency = BYTES_LITERAL ("GBP"),
        .last_bucket = dish ? 0 : WORK_BUCKETS - 1,
        .capacity = dish    ? WORK_STOCK
                    : house ? WORK_CAPACITY - 1
                            : WORK_CAPACITY,
        .has_policy = house || prepaid || by_hand (shard, which),
        .policy = {.has_customer_limit = house,
            .customer_limit = WORK_LIMIT,
            .has_overbooking = house,
            .overbooking = 1,
            .has_prepaid = prepaid,
            .prepaid = prepaid,
            .has_approval = by_hand (shard, which),
            .approval = by_hand (shard, which)},
        .has_people = !dish && !house && !sim_has (SIM_UPGRADE),
        .people = WORK_PEOPLE,
        .has_quota = !dish && !house,
        .quota = self->offer_ids[WORK_HOUSE],
    };
    return work_request_new (WORK_OFFER, shard, 0, &who, &value);
}

static struct id any_room (uint32_t shard, bool asks)
{
    bool room = sim_chance (2) || (by_hand (shard, WORK_SUITE) && !asks);
    return work_of ()->shards[shard].offer_ids[room ? WORK_ROOM : WORK_SUITE];
}

/* Who come: mostly nobody says, now and then one too many for one room. True when they are refused. */
static bool bring_people (struct reserve_item *item)
{
    uint64_t serial = work_of ()->serial; /* no chance is taken for it: seeds stay what they are */
    item->people = serial % 16 == 0 ? WORK_PEOPLE + 1 : serial % 4;
    item->has_people =
        !sim_has (SIM_UPGRADE) && (serial % 16 == 0 || (item->people > 0 && item->people <= WORK_PEOPLE));
    return item->has_people && item->people > WORK_PEOPLE;
}

/* ---- new things ---- */

static struct work_thing *new_thing (enum work_kind kind, uint32_t shard)
{
    struct sim_work *work = work_of ();
    sim_grow (&work->things, &work->things_size, work->things_count, sizeof *work->things);
    struct work_thing *thing = &work->things[work->things_count++];
    *thing = (struct work_thing){.kind = kind, .shard = shard, .id = work_new_id (shard)};
    thing->customer = sim_below (WORK_CUSTOMERS);
    thing->who = work_customer (thing->customer);
    return thing;
}

static size_t book (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct work_thing *thing = new_thing (WORK_BOOKING, shard);
    thing->bucket = sim_below (WORK_BUCKETS);
    thing->quantity = 1;
    thing->book = sim_chance (2);
    thing->asks = !thing->book && sim_chance (3);
    thing->waits = !thing->book && !thing->asks && sim_chance (2);
    thing->ttl_ms = thing->asks ? sim_between (2000, 9000) : sim_between (1000, 4000);
    /* Some want two slots or none: the clients watch the first, the recount in the end both. */
    struct reserve_item items[3] = {{.offer = any_room (shard, thing->asks), .first = thing->bucket},
        {.offer = any_room (shard, thing->asks), .first = (thing->bucket + 5) % WORK_BUCKETS},
        {.first = sim_below (WORK_BUCKETS)}};
    size_t count = sim_chance (5) ? 2 : 1;
    uint32_t other = sim_chance (2) ? work_other_shard (shard) : 0;
    if (other != 0) {
        uint32_t third = work_other_shard (shard);
        items[1].offer = any_room (other, thing->asks);
        items[2].offer = any_room (third, thing->asks);
        count = third != 0 && sim_chance (3) ? 3 : 2;
        thing->asks_others = thing->asks;
    }
    thing->offer = items[0].offer;
    thing->crowded = bring_people (&items[work->serial % count]);
    struct reserve_create_request value = {
        .reservation = thing->id,
        .mode = thing->book    ? RESERVE_MODE_BOOK
                : thing->asks  ? RESERVE_MODE_REQUEST
                : thing->waits ? RESERVE_MODE_WAITLIST
                               : RESERVE_MODE_HOLD,
        .items = items,
        .items_count = count,
        .has_hold_ttl_ms = !thing->book,
        .hold_ttl_ms = thing->ttl_ms,
    };
    return work_request_new (WORK_CREATE, shard, work->things_count, &thing->who, &value);
}

static size_t order (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct work_thing *thing = new_thing (WORK_ORDER, shard);
    thing->quantity = sim_between (1, 5);
    struct order_line line = {.offer = work->shards[shard].offer_ids[WORK_DISHES], .quantity = thing->quantity};
    struct order_place_request value = {
        .order = thing->id, .provider = work->shards[shard].provider_id, .lines = &line, .lines_count = 1};
    return work_request_new (WORK_PLACE, shard, work->things_count, &thing->who, &value);
}

static size_t make_key (void)
{
    struct work_thing *thing = new_thing (WORK_API_KEY, 0);
    thing->who = work_admin ();
    struct create_api_key_request value = {.key = thing->id, .name = BYTES_LITERAL ("machine"), .roles = ROLE_ADMIN};
    return work_request_new (WORK_KEY, 0, work_of ()->things_count, &thing->who, &value);
}

/* ---- with a thing that is there ---- */

static size_t act_on_booking (struct work_thing *thing, size_t place)
{
    enum work_act action = (enum work_act) sim_between (WORK_CONFIRM, WORK_GET);
    if (thing->asks_others && (thing->done & UINT32_C (1) << WORK_APPROVE) == 0 && sim_chance (2))
        action = WORK_APPROVE; /* all have to: that is rare enough */
    if (!thing->created || (action == WORK_MOVE && thing->moving))
        action = WORK_GET;
    /* The first item alone, or all that there is. */
    struct reserve_item first = {.offer = thing->offer, .first = thing->bucket};
    struct reserve_confirm_request confirm = {
        .reservation = thing->id, .has_items = thing->moves == 0 && sim_chance (3), .items = &first, .items_count = 1};
    confirm.items_count = confirm.has_items;
    struct reserve_release_request release = {.reservation = thing->id};
    struct reserve_cancel_request cancel = {.reservation = thing->id};
    struct reserve_get_request get = {.reservation = thing->id};
    struct reserve_item items[2] = {{.offer = any_room (thing->shard, false)}};
    struct reserve_move_request move = {.reservation = thing->id, .items = items, .items_count = 1};
    if (action == WORK_MOVE) {
        work_unsure (thing);
        thing->target = items[0].first = sim_below (WORK_BUCKETS);
        uint32_t other = sim_chance (2) ? work_other_shard (thing->shard) : 0;
        if (other != 0) {
            items[1] = (struct reserve_item){.offer = any_room (other, false), .first = sim_below (WORK_BUCKETS)};
            move.items_count = 2;
        }
        thing->target_crowded = bring_people (&items[move.items_count - 1]);
        thing->moving = true;
        thing->moves++;
        work_learnt (thing);
    }
    struct reserve_attend_request attend = {.reservation = thing->id};
    struct reserve_decide_request approve = {.reservation = thing->id, .decision = RESERVE_DECISION_APPROVE};
    struct reserve_decide_request decline = {.reservation = thing->id, .decision = RESERVE_DECISION_DECLINE};
    const void *values[] = {&confirm, &release, &cancel, &move, &attend, &approve, &decline, &get};
    struct principal who = action >= WORK_CHECK_IN && action <= WORK_REFUSE ? work_admin () : thing->who;
    return work_request_new (action, thing->shard, place, &who, values[action - WORK_CONFIRM]);
}

/* Another number of the dish; nobody else does anything with the order until it is known whether it was changed. */
static size_t change_order (struct work_thing *thing, size_t place)
{
    work_unsure (thing);
    thing->target = sim_between (1, 5);
    thing->moving = true;
    thing->moves++;
    work_learnt (thing);
    struct order_line line = {
        .offer = work_of ()->shards[thing->shard].offer_ids[WORK_DISHES], .quantity = thing->target};
    struct order_change_request change = {.order = thing->id,
        .version = 1 + thing->changes,
        .lines = &line,
        .lines_count = 1,
        .total_minor = thing->target * 500};
    return work_request_new (WORK_CHANGE, thing->shard, place, &thing->who, &change);
}

static size_t act_on_order (struct work_thing *thing, size_t place)
{
    static const uint32_t ends = 1u << WORK_ACCEPT | 1u << WORK_DECLINE | 1u << WORK_CALL_OFF;
    enum work_act action = (enum work_act) sim_between (WORK_ACCEPT, WORK_ORDER_GET);
    struct order_get_request get = {.order = thing->id};
    if (thing->created && !thing->moving && (thing->tried & ends) == 0 && thing->changes < 6 && sim_chance (3))
        return change_order (thing, place);
    if (!thing->created || thing->moving || action == WORK_ORDER_GET)
        return work_request_new (WORK_ORDER_GET, thing->shard, place, &thing->who, &get);
    static const uint64_t events[] = {ORDER_EVENT_KIND_ACCEPT, ORDER_EVENT_KIND_DECLINE, ORDER_EVENT_KIND_CANCEL};
    struct order_advance_request value = {.order = thing->id, .event = events[action - WORK_ACCEPT]};
    struct principal who = work_admin ();
    return work_request_new (action, thing->shard, place, &who, &value);
}

static size_t act_on (size_t place)
{
    struct work_thing *thing = &work_of ()->things[place - 1];
    struct revoke_api_key_request revoke = {.key = thing->id};
    switch (thing->kind) {
    case WORK_BOOKING:
        return act_on_booking (thing, place);
    case WORK_ORDER:
        return act_on_order (thing, place);
    case WORK_API_KEY:
        return work_request_new (WORK_REVOKE, 0, place, &thing->who, &revoke);
    }
    sim_fail ("a thing of no kind");
}

static size_t check_slot (uint32_t shard)
{
    struct principal who = work_admin ();
    struct avail_query query = {
        .offer = work_of ()->shards[shard].offer_ids[WORK_HOUSE], .first = sim_below (WORK_BUCKETS)};
    struct avail_check_request value = {.queries = &query, .queries_count = 1};
    return work_request_new (WORK_CHECK, shard, 0, &who, &value);
}

/* A request of this shard whose outcome may or may not be known; 0: none was found. */
static size_t some_request (uint32_t shard)
{
    struct sim_work *work = work_of ();
    if (work->requests_count == 0)
        return 0;
    size_t place = 1 + sim_below (work->requests_count);
    const struct work_request *request = &work->requests[place - 1];
    bool fits = request->shard == shard && request->act >= WORK_CREATE && !id_is_zero (&request->id) &&
                request->act != WORK_OUTCOME;
    return fits ? place : 0;
}

static size_t ask_outcome (size_t about)
{
    struct work_request asked = work_of ()->requests[about - 1];
    struct outcome_request value = {.request_id = asked.id};
    size_t place = work_request_new (WORK_OUTCOME, asked.shard, 0, &asked.who, &value);
    work_of ()->requests[place - 1].about = about;
    work_of ()->requests[about - 1].doubted = true;
    return place;
}

static size_t some_thing (uint32_t shard)
{
    struct sim_work *work = work_of ();
    if (work->things_count == 0)
        return 0;
    size_t recent = work->things_count < 40 ? work->things_count : 40;
    size_t place = work->things_count - sim_below (recent);
    return work->things[place - 1].shard == shard ? place : 0;
}

size_t work_choose (uint32_t shard)
{
    struct work_shard *self = &work_of ()->shards[shard];
    if (shard == 0) {
        size_t place = some_request (shard), thing = some_thing (shard);
        if (place != 0 && sim_chance (2))
            return place;
        return thing != 0 && sim_chance (2) ? act_on (thing) : make_key ();
    }
    if (!self->provider)
        return self->provider_request ? self->provider_request : (self->provider_request = found_provider (shard));
    for (enum work_offer i = WORK_HOUSE; i < WORK_OFFERS; i++)
        if (!self->offers[i])
            return self->offer_requests[i] ? self->offer_requests[i]
                                           : (self->offer_requests[i] = found_offer (shard, i));
    size_t naming = work_units_ask (shard);
    if (naming != 0)
        return naming;
    size_t reinstating = work_reinstate_ask (shard);
    if (reinstating != 0)
        return reinstating;
    if (sim_chance (5)) {
        size_t again = some_request (shard);
        if (again != 0)
            return sim_chance (6) ? ask_outcome (again) : again;
    }
    if (sim_chance (sim_max (16, fleet.shards_count))) { /* a list may ask every shard */
        size_t page = work_list_ask ();
        if (page != 0)
            return page;
    }
    if (sim_chance (12))
        return check_slot (shard);
    if (sim_chance (12)) {
        size_t page = work_feed_ask (shard);
        if (page != 0)
            return page;
    }
    if (sim_chance (6))
        return work_talk_ask (shard);
    if (sim_chance (12))
        return work_tasks_ask (shard);
    if (sim_chance (3)) {
        size_t money = work_money_ask (shard);
        if (money != 0)
            return money;
    }
    if (sim_chance (12)) {
        size_t part = work_part_ask (shard);
        if (part != 0)
            return part;
    }
    if (!sim_chance (3)) {
        size_t thing = some_thing (shard);
        if (thing != 0)
            return act_on (thing);
    }
    return sim_chance (3) ? order (shard) : book (shard);
}

/* ---- the same id, another body ---- */

bool work_change_body (const struct work_request *request, uint8_t *body, size_t size, size_t *len)
{
    static uint64_t memory[1024];
    const struct codec_type *type = work_method (request->act)->request;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    void *value = arena_alloc (&arena, type->size);
    bool decodes = codec_decode (type, bytes_of (request->body, request->body_len), CODEC_STRICT, &arena, value,
                       NULL) == STATUS_OK;
    maitre_assert (decodes);
    if (request->act == WORK_CREATE)
        ((struct reserve_create_request *) value)->items[0].first =
            (((struct reserve_create_request *) value)->items[0].first + 1) % WORK_BUCKETS;
    else if (request->act == WORK_PLACE)
        ((struct order_place_request *) value)->lines[0].quantity++;
    else if (request->act == WORK_MOVE)
        ((struct reserve_move_request *) value)->items[0].first =
            (((struct reserve_move_request *) value)->items[0].first + 1) % WORK_BUCKETS;
    else if (request->act == WORK_TALK_SEND)
        ((struct send_message_request *) value)->text = BYTES_LITERAL ("another");
    else
        return false;
    enum status status = codec_encode (type, value, body, size, len);
    if (status != STATUS_OK)
        sim_fail ("a changed body does not encode");
    return true;
}
