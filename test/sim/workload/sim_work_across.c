/* Bookings over two shards: in the end each has all of its parts or none, everywhere in the same state, and nothing is left undecided. */
#include "test/sim/workload/sim_work.h"

#include <string.h>

#include "node/services/base/keys.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/placement_hash.h"
#include "test/support/rules_in_force.h"

uint32_t work_other_shard (uint32_t shard)
{
    uint32_t other = (uint32_t) sim_between (1, fleet.busy_shards);
    return other != shard && work_of ()->shards[other].offers[WORK_DISHES] ? other : 0;
}

static struct arena scratch (void)
{
    static uint64_t memory[65536];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    return arena;
}

struct parts {
    struct arena arena;
    struct id ids[8];
    bool asked[8]; /* the whole waits for its provider's answer */
    size_t count, looked;
};

static bool part_visit (void *argument, struct bytes key, struct bytes value)
{
    struct parts *parts = argument;
    struct reservation row;
    size_t mark = parts->arena.used;
    if (codec_decode (&reservation_type, value, CODEC_STRICT, &parts->arena, &row, NULL) == STATUS_OK &&
        row.has_whole && row.state < RESERVE_STATE_RELEASED && key_read_id (key, 1, &parts->ids[parts->count]))
        parts->asked[parts->count++] = row.stage == RESERVE_STAGE_REQUESTED;
    parts->arena.used = mark;
    return parts->count < 8 && ++parts->looked < 100;
}

size_t work_part_ask (uint32_t shard)
{
    static const enum work_act acts[] = {WORK_MOVE, WORK_MOVE, WORK_CHECK_IN, WORK_CHECK_IN, WORK_CANCEL, WORK_RELEASE};
    struct parts parts = {.arena = scratch ()};
    struct id behind = work_new_id (shard); /* the newest first */
    struct key from = key_table (TABLE_RESERVATION), to = key_entity (TABLE_RESERVATION, &behind);
    struct state state = *history_state (shard);
    state_scan (&state, key_of (&from), key_of (&to), true, part_visit, &parts);
    if (parts.count == 0)
        return 0;
    size_t chosen = sim_below (parts.count);
    for (size_t i = 0; i < parts.count && !parts.asked[chosen]; i++)
        chosen = parts.asked[i] ? i : chosen;
    struct id part = parts.ids[chosen];
    struct reserve_item item = {.offer = work_of ()->shards[shard].offer_ids[sim_chance (2) ? WORK_ROOM : WORK_SUITE],
        .first = sim_below (WORK_BUCKETS)};
    struct reserve_move_request move = {.reservation = part, .items = &item, .items_count = 1};
    struct reserve_attend_request attend = {.reservation = part};
    struct reserve_cancel_request cancel = {.reservation = part};
    struct reserve_release_request release = {.reservation = part};
    struct reserve_decide_request decide = {.reservation = part, .decision = RESERVE_DECISION_APPROVE};
    enum work_act act = acts[sim_below (sizeof acts / sizeof acts[0])];
    if (parts.asked[chosen] && !sim_chance (5)) {
        act = sim_chance (4) ? WORK_REFUSE : WORK_APPROVE;
        decide.decision = act == WORK_REFUSE ? RESERVE_DECISION_DECLINE : RESERVE_DECISION_APPROVE;
    }
    const void *value = act == WORK_MOVE       ? (const void *) &move
                        : act == WORK_APPROVE  ? (const void *) &decide
                        : act == WORK_REFUSE   ? (const void *) &decide
                        : act == WORK_CHECK_IN ? (const void *) &attend
                        : act == WORK_CANCEL   ? (const void *) &cancel
                                               : (const void *) &release;
    struct principal who = work_admin ();
    return work_request_new (act, shard, 0, &who, value);
}

struct across {
    uint32_t shard;
    uint64_t wholes, approved;
    struct id waiting[64]; /* for what several shards have */
    size_t waiting_count;
};

/* A reservation as the leader of its shard has it; false when there is none. */
static bool find (const struct id *id, struct arena *arena, struct reservation *reservation)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct bytes stored;
    struct state state = *history_state (placement_shard (id_hash (id), fleet.shards_count - 1));
    if (!state_get (&state, key_of (&key), &stored))
        return false;
    if (codec_decode (&reservation_type, stored, CODEC_STRICT, arena, reservation, NULL) != STATUS_OK)
        sim_fail ("a stored reservation does not decode");
    return true;
}

size_t work_reinstate_ask (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct principal admin = work_admin ();
    if (simulation.options.seed % 8 < 6 || sim_has (SIM_UPGRADE) || !sim_chance (5))
        return 0;
    for (size_t place = work->things_count; place > 0; place--) {
        const struct work_thing *thing = &work->things[place - 1];
        struct arena arena = scratch ();
        struct reservation row;
        if (thing->kind != WORK_BOOKING || thing->shard != shard || !thing->created ||
            !find (&thing->id, &arena, &row) || !row.has_parts)
            continue;
        if (row.state == RESERVE_STATE_CONFIRMED)
            return work_request_new (
                WORK_CANCEL, shard, place, &admin, &(struct reserve_cancel_request){.reservation = thing->id});
        if (row.state == RESERVE_STATE_CANCELLED)
            return work_request_new (
                WORK_REINSTATE, shard, place, &admin, &(struct reserve_attend_request){.reservation = thing->id});
    }
    return 0;
}

static const struct reservation_part *part_of (const struct reservation *whole, const struct id *part)
{
    for (size_t i = 0; i < whole->parts_count; i++)
        if (id_equal (&whole->parts[i].reservation, part))
            return &whole->parts[i];
    return NULL;
}

/* The news are older than what the booking has become: it has that part no more. */
static bool is_outdated (const struct id *whole, const struct id *part)
{
    static uint64_t memory[8192];
    struct arena arena;
    struct reservation reservation;
    arena_init (&arena, memory, sizeof memory);
    return find (whole, &arena, &reservation) && !reservation.has_whole && part_of (&reservation, part) == NULL;
}

/* The part has ended, and has not changed since the whole took it again. */
static bool missed_reinstatement (const struct txn_news *answer, struct bytes stored)
{
    struct arena arena = scratch ();
    struct reservation part, whole;
    if (codec_decode (&reservation_type, stored, CODEC_STRICT, &arena, &part, NULL) != STATUS_OK || !part.has_whole ||
        part.state != RESERVE_STATE_CANCELLED || !find (&part.whole, &arena, &whole))
        return false;
    const struct reservation_part *known = part_of (&whole, &part.reservation);
    return known != NULL && known->attempt == answer->taken && known->version == part.version;
}

/* Only a restored backup may lack what another shard takes for standing: the product makes that even, which would hide here that it was
 * given up too early. */
void work_across_followed (uint32_t shard, struct bytes body)
{
    struct state *state = history_state (shard);
    static uint64_t memory[8192];
    struct arena arena;
    struct txn_follow_reply reply;
    struct bytes stored;
    arena_init (&arena, memory, sizeof memory);
    if (codec_decode (&txn_follow_reply_type, body, CODEC_STRICT, &arena, &reply, NULL) != STATUS_OK)
        sim_fail ("an answer to news does not decode");
    for (size_t i = 0; i < reply.news_count; i++) {
        struct key key = key_entity (TABLE_RESERVATION, &reply.news[i].from);
        if (!state_get (state, key_of (&key), &stored) && !is_outdated (&reply.news[i].to, &reply.news[i].from))
            sim_fail ("shard %u has nothing of what another one has booked there", shard);
        if (state_get (state, key_of (&key), &stored) && missed_reinstatement (&reply.news[i], stored))
            sim_fail ("shard %u: a booking was reinstated without its part", shard);
    }
}

/* What the whole knows of a part is how the part is. */
static bool is_as_known (const struct reservation_part *known, const struct reservation *part)
{
    bool same = known->items_count == part->items_count;
    for (size_t i = 0; same && i < part->items_count; i++) {
        uint64_t stage = part->has_stages ? part->stages[i] : part->stage;
        same = known->items[i].first == part->items[i].first &&
               id_equal (&known->items[i].offer, &part->items[i].offer) &&
               (part->state != RESERVE_STATE_CONFIRMED ||
                   stage == (known->has_stages ? known->stages[i] : (uint64_t) RESERVE_STAGE_CONFIRMED));
    }
    return same;
}

/* How far it was before it was booked, if ever. */
static bool was_booked (const struct reservation *row, bool *approved)
{
    for (size_t i = 1; i < row->history_count; i++) {
        if (row->history[i].state == RESERVE_STATE_CONFIRMED)
            return true;
        *approved = *approved || row->history[i].stage == RESERVE_STAGE_HELD;
    }
    return false;
}

/* Of a request all is booked, each part with its provider's answer, or nothing. */
static void check_request (const struct across *across, const struct reservation *row)
{
    bool approved = false, booked = was_booked (row, &approved);
    if (row->history[0].stage != RESERVE_STAGE_REQUESTED || row->history_count == RESERVATION_HISTORY_COUNT_MAX)
        return;
    if (row->has_whole && booked && !approved)
        sim_fail ("shard %u: what a provider was asked for is booked without his answer", across->shard);
    if (row->has_withdrawn && !booked)
        sim_fail ("shard %u: a request goes on without what was declined", across->shard);
}

/* Whether a shard says that its share of these items is free for the customer. */
static bool is_free (uint32_t shard, const struct id *customer, const struct reserve_item *items, size_t items_count)
{
    static uint64_t memory[SERVICES_ARENA_BYTES_MIN / sizeof (uint64_t)];
    struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    struct services_config config = history_services (shard);
    struct state state = *history_state (shard);
    struct reserve_item own[RESERVATION_ITEMS_COUNT_MAX];
    struct txn_look_request request = {.customer = *customer, .items = own};
    struct services_reply reply;
    struct txn_look_reply look;
    struct arena arena;
    uint8_t body[1024];
    size_t len = 0;
    for (size_t i = 0; i < items_count; i++)
        if (placement_shard (id_hash (&items[i].offer), fleet.shards_count - 1) == shard)
            own[request.items_count++] = items[i];
    if (request.items_count == 0)
        return true;
    enum status status = codec_encode (&txn_look_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    arena_init (&arena, memory, sizeof memory);
    test_read (&config, &state, method_by_number (METHOD_NUMBER_TXN_LOOK), &node, bytes_of (body, len),
        services_log_time (&state), &arena, &reply);
    return reply.status == STATUS_OK &&
           codec_decode (&txn_look_reply_type, reply.body, CODEC_STRICT, NULL, &look, NULL) == STATUS_OK && look.free;
}

/* In the end nobody waits for what is free. */
static void check_waiting (const struct across *across)
{
    for (size_t i = 0; i < across->waiting_count; i++) {
        struct arena arena = scratch ();
        struct reservation waiting;
        bool all = find (&across->waiting[i], &arena, &waiting) &&
                   is_free (across->shard, &waiting.customer, waiting.items, waiting.items_count);
        for (uint32_t shard = 1; all && shard < fleet.shards_count; shard++)
            all = is_free (shard, &waiting.customer, waiting.wanted, waiting.wanted_count);
        if (all)
            sim_fail ("shard %u: somebody waits for what several shards have free", across->shard);
    }
}

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct across *across = argument;
    struct arena arena = scratch ();
    struct reservation row, other;
    (void) key;
    if (codec_decode (&reservation_type, value, CODEC_STRICT, &arena, &row, NULL) != STATUS_OK)
        sim_fail ("a stored reservation does not decode");
    size_t mark = arena.used;
    across->wholes += row.has_parts;
    check_request (across, &row);
    if (row.stage == RESERVE_STAGE_WAITING && row.has_wanted && across->waiting_count < 64)
        across->waiting[across->waiting_count++] = row.reservation;
    for (size_t i = 0; i < row.parts_count; i++, arena.used = mark) {
        bool there = find (&row.parts[i].reservation, &arena, &other);
        if (!there)
            sim_fail ("shard %u: a booking over two shards has one without the other", across->shard);
        /* A provider may have ended his part just before the booking ended in another way. */
        bool over = row.state >= RESERVE_STATE_RELEASED && other.state >= RESERVE_STATE_RELEASED;
        if (other.state != row.state && !over)
            sim_fail ("shard %u: a booking is in state %lu, its part in state %lu", across->shard,
                (unsigned long) row.state, (unsigned long) other.state);
        across->approved += row.state == RESERVE_STATE_CONFIRMED && row.history[0].stage == RESERVE_STAGE_REQUESTED;
        if (row.state < RESERVE_STATE_RELEASED && !is_as_known (&row.parts[i], &other))
            sim_fail ("shard %u: a booking does not know how its part is", across->shard);
    }
    if (!row.has_whole)
        return true;
    if (!find (&row.whole, &arena, &other))
        sim_fail ("shard %u: a part of a booking that was never made", across->shard);
    bool ended = row.state >= RESERVE_STATE_RELEASED;
    if (!ended && part_of (&other, &row.reservation) == NULL)
        sim_fail ("shard %u: a part that its booking does not have", across->shard);
    return true;
}

static bool undecided (void *argument, struct bytes key, struct bytes value)
{
    const struct across *across = argument;
    (void) value;
    sim_fail ("shard %u: something is undecided for ever, %02x%02x", across->shard, key.data[11], key.data[16]);
    return true;
}

struct due {
    uint64_t until_ms, count;
};

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    struct due *due = argument;
    (void) value;
    due->count += bytes_get_u64 (key.data + 1) <= due->until_ms;
    return true;
}

/* Holds that no shard has let run out yet, but for those that somebody pays for, which last. */
static uint64_t holds (void)
{
    uint64_t count = 0;
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++) {
        struct key from = key_table (TABLE_HOLD_DUE), to = from;
        struct state state = *history_state (shard);
        key_after_prefix (&to);
        struct due due = {.until_ms = services_log_time (&state) + 10000};
        state_scan (&state, key_of (&from), key_of (&to), false, count_visit, &due);
        count += due.count;
    }
    return count;
}

/* The last holds run out by themselves, and the other shards have to hear of that, too. */
static void settle (void)
{
    for (unsigned seconds = 0, quiet = 0; seconds < 300 && quiet < 3; seconds++) {
        quiet = holds () > 0 ? 0 : quiet + 1; /* each that ends may give a hold to somebody who waits */
        os_run_for (SIM_SECOND);
    }
}

void work_across_final (void)
{
    settle ();
    for (uint32_t shard = 1; shard < fleet.shards_count; shard++) {
        struct across across = {.shard = shard};
        struct state state = *history_state (shard);
        struct key from = key_table (TABLE_RESERVATION), to = from;
        key_after_prefix (&to);
        state_scan (&state, key_of (&from), key_of (&to), false, visit, &across);
        check_waiting (&across);
        sim_trace ("shard %u: %lu bookings over two shards, %lu parts of requests are approved, %zu wait", shard,
            (unsigned long) across.wholes, (unsigned long) across.approved, across.waiting_count);
        from = to = key_table (TABLE_PREPARED);
        key_after_prefix (&to);
        state_scan (&state, key_of (&from), key_of (&to), false, undecided, &across);
    }
}
