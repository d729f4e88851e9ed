/* avail.FindCommon for offers of several shards: each is asked for its own ones, from the place on that the last one named, until all
 * agree. What they say is of different moments, so the answer is a hint: only reserve.Create decides.
 *
 *   hotel's shard: from 0: 3 -> band's shard: from 3: 7 -> hotel's shard: from 7: 7, and both have named it
 */
#include <stdlib.h>

#include "node/calls/calls.h"
#include "schemas/generated/catalog.h"
#include "schemas/runtime/placement_hash.h"

#define OFFERS_MAX AVAIL_FIND_COMMON_REQUEST_OFFERS_COUNT_MAX

struct common {
    uint64_t call; /* token of who asks */
    struct principal principal;
    struct avail_find_common_request request; /* offers of the shard that is asked */
    struct id offers[OFFERS_MAX], asked[OFFERS_MAX];
    size_t offers_count;
    uint32_t shards[OFFERS_MAX], shards_count, next, agreed;
    uint64_t at;
    bool has_free;
    uint64_t free;         /* the least of the shards that have agreed */
    struct common *queued; /* the next one in calls->commons */
};

static void enqueue (struct calls *calls, struct common *common)
{
    common->queued = calls->commons;
    calls->commons = common;
}

static void finish (struct calls *calls, struct common *common, bool found)
{
    struct call *call = call_find (calls, common->call);
    struct avail_find_common_reply reply = {.found = found,
        .has_first = found,
        .first = common->at,
        .has_free = found && common->has_free,
        .free = common->free};
    if (call != NULL)
        call_answer_value (calls, call, &reply);
    free (common);
}

static void answered (void *asker, struct call *part, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct common *common = part->common;
    struct call *call = call_find (calls, common->call);
    struct avail_find_common_reply reply;
    if (call == NULL) { /* its time was up */
        free (common);
        return;
    }
    if (answer->status != STATUS_OK ||
        codec_decode (&avail_find_common_reply_type, answer->body, CODEC_STRICT, NULL, &reply, NULL) != STATUS_OK) {
        call_answer (calls, call, answer);
        free (common);
        return;
    }
    common->agreed = reply.found && common->agreed > 0 && reply.first == common->at ? common->agreed + 1 : 1;
    common->at = reply.first;
    common->has_free = reply.has_free && (common->agreed == 1 || common->has_free);
    common->free = common->agreed == 1 || reply.free < common->free ? reply.free : common->free;
    if (!reply.found || common->agreed == common->shards_count)
        finish (calls, common, reply.found);
    else
        enqueue (calls, common);
}

static void ask (struct calls *calls, struct common *common)
{
    struct call *call = call_find (calls, common->call);
    struct call *part = call == NULL ? NULL : call_own (calls, METHOD_NUMBER_AVAIL_FIND_COMMON, 0, answered, calls);
    uint8_t body[AVAIL_FIND_COMMON_REQUEST_ENCODED_MAX];
    size_t len;
    if (part == NULL) {
        if (call != NULL)
            call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
                "this node has as many calls in flight as it may; slow down and try again", 10);
        free (common);
        return;
    }
    part->common = common;
    part->principal = common->principal;
    part->deadline_ms = call->deadline_ms;
    part->shard = common->shards[common->next];
    common->next = (common->next + 1) % common->shards_count;
    struct avail_find_common_request *request = &common->request;
    request->offers = common->asked;
    request->offers_count = 0;
    for (size_t i = 0; i < common->offers_count; i++)
        if (placement_shard (id_hash (&common->offers[i]), calls->core->config.shards) == part->shard)
            common->asked[request->offers_count++] = common->offers[i];
    request->has_first = request->has_first || common->agreed > 0;
    request->first = common->agreed > 0 ? common->at : request->first;
    enum status status = codec_encode (&avail_find_common_request_type, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, part, bytes_of (body, len), 0);
}

void commons_pump (struct calls *calls)
{
    struct common *common = calls->commons;
    calls->commons = NULL; /* what is answered at once waits for the next turn */
    while (common != NULL) {
        struct common *next = common->queued;
        ask (calls, common);
        common = next;
    }
}

bool find_common_start (struct calls *calls, struct call *call, struct bytes body)
{
    struct core *core = calls->core;
    struct avail_find_common_request request;
    arena_reset (&core->arena);
    if (call->method->number != METHOD_NUMBER_AVAIL_FIND_COMMON ||
        codec_decode (&avail_find_common_request_type, body, CODEC_LENIENT, &core->arena, &request, NULL) != STATUS_OK)
        return false;
    struct common all = {.call = call_token (calls, call), .principal = call->principal, .request = request};
    for (size_t i = 0; i < request.offers_count; i++) {
        uint32_t shard = placement_shard (id_hash (&request.offers[i]), core->config.shards), at = 0;
        all.offers[all.offers_count++] = request.offers[i];
        while (at < all.shards_count && all.shards[at] != shard)
            at++;
        all.shards[at] = shard;
        all.shards_count += at == all.shards_count;
    }
    struct common *common = all.shards_count > 1 ? malloc (sizeof *common) : NULL;
    if (common == NULL)
        return false;
    *common = all;
    enqueue (calls, common);
    return true;
}

void commons_close (struct calls *calls)
{
    for (uint32_t i = 0; calls->table != NULL && i < calls->core->config.limits.calls; i++)
        if (calls->table[i].source == CALL_OWN)
            free (calls->table[i].common);
    while (calls->commons != NULL) {
        struct common *next = calls->commons->queued;
        free (calls->commons);
        calls->commons = next;
    }
}
