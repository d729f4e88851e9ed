/* In the end: every acknowledged thing is there, and nothing else that a client was told had failed. */
#include "test/sim/workload/sim_work.h"

#include <string.h>

#include "node/services/base/keys.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "test/support/rules_in_force.h"

struct final {
    struct services_config services;
    struct state state;
};

static void read_back (struct final *self, enum work_act act, const void *value, struct services_reply *reply)
{
    static uint64_t memory[SERVICES_ARENA_BYTES_MIN / 8 + 1024];
    struct principal who = work_admin ();
    struct arena arena;
    uint8_t body[64];
    size_t len;
    enum status status = codec_encode (work_method (act)->request, value, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    arena_init (&arena, memory, sizeof memory);
    test_read (&self->services, &self->state, work_method (act), &who, bytes_of (body, len),
        services_log_time (&self->state), &arena, reply);
}

static void check_thing (struct final *self, const struct work_thing *thing)
{
    struct services_reply reply;
    struct reserve_get_request reservation = {.reservation = thing->id};
    struct order_get_request placed = {.order = thing->id};
    uint64_t bucket;
    if (thing->kind == WORK_ORDER)
        read_back (self, WORK_ORDER_GET, &placed, &reply);
    else
        read_back (self, WORK_GET, &reservation, &reply);
    if (thing->created != (reply.status == STATUS_OK))
        sim_fail ("shard %u: in the end thing %td, which was %s, is %s", thing->shard, thing - work_of ()->things + 1,
            thing->created ? "acknowledged" : "refused", status_name (reply.status));
    if (!thing->created)
        return;
    uint64_t state = work_state_in (thing, reply.body, &bucket);
    if (!(work_possible (thing) & work_bit (state)))
        sim_fail ("shard %u: in the end a thing is in state %lu, which contradicts what was acknowledged", thing->shard,
            (unsigned long) state);
    if (thing->kind == WORK_BOOKING && !thing->moving && bucket != thing->bucket)
        sim_fail ("shard %u: in the end a reservation is in slot %lu instead of %lu", thing->shard,
            (unsigned long) bucket, (unsigned long) thing->bucket);
    if (thing->kind == WORK_ORDER && !thing->moving && bucket != thing->quantity)
        sim_fail ("shard %u: in the end an order is of %lu units instead of %lu", thing->shard, (unsigned long) bucket,
            (unsigned long) thing->quantity);
}

static void check_key (struct final *self, const struct work_thing *thing)
{
    uint8_t key[1 + ID_SIZE] = {TABLE_API_KEY};
    struct bytes stored;
    struct api_key value;
    memcpy (key + 1, thing->id.b, ID_SIZE);
    bool there = state_get (&self->state, bytes_of (key, sizeof key), &stored);
    if (there && codec_decode (&api_key_type, stored, CODEC_STRICT, NULL, &value, NULL) != STATUS_OK)
        sim_fail ("a stored API key does not decode");
    if (thing->created && !there)
        sim_fail ("in the end an acknowledged API key is gone");
    if (thing->created && !(work_possible (thing) & work_bit (value.revoked ? 2 : 1)))
        sim_fail ("in the end an API key is %s, which contradicts what was acknowledged",
            value.revoked ? "revoked" : "valid");
}

/* P8: a write whose answers all said that it was not applied counts as refused. A duplicated frame can still apply it. */
static void note_failed (struct sim_work *work)
{
    for (size_t i = 0; i < work->attempts_count; i++)
        work->requests[work->attempts[i].request - 1].uncertain |= work->attempts[i].pending;
    for (size_t i = 0; i < work->requests_count && !sim_has (SIM_DUPLICATE); i++) {
        const struct work_request *request = &work->requests[i];
        if ((request->act == WORK_CREATE || request->act == WORK_PLACE) && !request->settled && !request->uncertain)
            work->things[request->thing - 1].refused = true;
    }
}

void work_things_final (void)
{
    struct sim_work *work = work_of ();
    note_failed (work);
    for (size_t i = 0; i < work->things_count; i++) {
        const struct work_thing *thing = &work->things[i];
        struct final self = {.services = history_services (thing->shard), .state = *history_state (thing->shard)};
        if (thing->kind == WORK_API_KEY)
            check_key (&self, thing);
        else if (thing->created || thing->refused)
            check_thing (&self, thing);
    }
}
