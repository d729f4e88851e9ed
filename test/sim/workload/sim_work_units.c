/* In a quarter of the runs, a shard's rooms get names while bookings, moves and transactions between shards are under
 * way. Without locks and blocks, names must not change what can be sold, so the clients' expectations stay the same.
 * The final recount checks that every stay has a room and that no room has two. */
#include "test/sim/workload/sim_work.h"

#include "schemas/generated/units.h"

size_t work_units_ask (uint32_t shard)
{
    struct sim_work *work = work_of ();
    struct work_shard *self = &work->shards[shard];
    if (simulation.options.seed % 4 != 3 || sim_has (SIM_UPGRADE) || !sim_chance (10))
        return 0;
    if (self->units_request != 0)
        return work->requests[self->units_request - 1].settled ? 0 : self->units_request;
    struct new_unit rooms[WORK_CAPACITY] = {
        {.name = BYTES_LITERAL ("11")}, {.name = BYTES_LITERAL ("12")}, {.name = BYTES_LITERAL ("13")}};
    struct units_add_request value = {
        .offer = self->offer_ids[WORK_ROOM], .units = rooms, .units_count = WORK_CAPACITY};
    struct principal who = work_admin ();
    self->units_request = work_request_new (WORK_NAME_ROOMS, shard, 0, &who, &value);
    return self->units_request;
}

void work_units_settled (const struct work_request *request, const struct sim_answer *answer)
{
    struct units_change_reply reply;
    if (answer->status == STATUS_ABORTED && request->doubted)
        return; /* it was given up */
    if (answer->status != STATUS_OK ||
        codec_decode (&units_change_reply_type, answer->body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK)
        sim_fail (
            "shard %u: its rooms cannot be named: %s %s", request->shard, status_name (answer->status), answer->reason);
    if (reply.units != WORK_CAPACITY || reply.unassigned != 0)
        sim_fail ("shard %u: %lu rooms have names, and %lu bookings have no room", request->shard,
            (unsigned long) reply.units, (unsigned long) reply.unassigned);
}
