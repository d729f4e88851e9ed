/* Requests and attempts: any node is asked, what is unknown is repeated, and a request id has one verdict. */
#include "test/sim/nodes/lasting.h"
#include "test/sim/workload/sim_work.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/generated/cluster.h"
#include "schemas/runtime/checksum.h"
#include "schemas/runtime/placement_hash.h"

static void committed (uint32_t shard, const struct committed_entry *entry)
{
    work_money_committed (shard, entry);
    work_places_committed (shard);
}

struct sim_work *work_of (void)
{
    static struct sim_work *work;
    if (work)
        return work;
    work = sim_zeroed (sizeof *work);
    history_on_commit = committed;
    history_on_followed = work_across_followed;
    for (uint32_t shard = 1; shard <= fleet.busy_shards; shard++) {
        struct work_shard *self = &work->shards[shard];
        for (unsigned i = 0; self->hash == 0; i++) { /* a group that routes to this shard */
            snprintf (self->group, sizeof self->group, "group-%u", i);
            uint32_t hash = placement_hash_group (bytes_text (self->group));
            if (placement_shard (hash, fleet.shards_count - 1) == shard)
                self->hash = hash;
        }
    }
    return work;
}

const struct method *work_method (enum work_act act)
{
    static const uint32_t numbers[WORK_ACTS] = {
        [WORK_PROVIDER] = METHOD_NUMBER_CATALOG_PUT_PROVIDER,
        [WORK_OFFER] = METHOD_NUMBER_CATALOG_PUT_OFFER,
        [WORK_CREATE] = METHOD_NUMBER_RESERVE_CREATE,
        [WORK_CONFIRM] = METHOD_NUMBER_RESERVE_CONFIRM,
        [WORK_RELEASE] = METHOD_NUMBER_RESERVE_RELEASE,
        [WORK_CANCEL] = METHOD_NUMBER_RESERVE_CANCEL,
        [WORK_REINSTATE] = METHOD_NUMBER_RESERVE_REINSTATE,
        [WORK_MOVE] = METHOD_NUMBER_RESERVE_MOVE,
        [WORK_CHECK_IN] = METHOD_NUMBER_RESERVE_CHECK_IN,
        [WORK_APPROVE] = METHOD_NUMBER_RESERVE_DECIDE,
        [WORK_REFUSE] = METHOD_NUMBER_RESERVE_DECIDE,
        [WORK_GET] = METHOD_NUMBER_RESERVE_GET,
        [WORK_CHECK] = METHOD_NUMBER_AVAIL_CHECK,
        [WORK_LIST] = METHOD_NUMBER_RESERVE_LIST,
        [WORK_PLACE] = METHOD_NUMBER_ORDER_PLACE,
        [WORK_ACCEPT] = METHOD_NUMBER_ORDER_ADVANCE,
        [WORK_DECLINE] = METHOD_NUMBER_ORDER_ADVANCE,
        [WORK_CALL_OFF] = METHOD_NUMBER_ORDER_ADVANCE,
        [WORK_ORDER_GET] = METHOD_NUMBER_ORDER_GET,
        [WORK_KEY] = METHOD_NUMBER_AUTH_CREATE_API_KEY,
        [WORK_REVOKE] = METHOD_NUMBER_AUTH_REVOKE_API_KEY,
        [WORK_OUTCOME] = METHOD_NUMBER_CALL_OUTCOME,
        [WORK_FEED] = METHOD_NUMBER_EVENTS_READ,
        [WORK_CHANGE] = METHOD_NUMBER_ORDER_CHANGE,
        [WORK_FILL] = METHOD_NUMBER_PAY_ENTER,
        [WORK_PAY] = METHOD_NUMBER_PAY_CREATE,
        [WORK_PAY_GET] = METHOD_NUMBER_PAY_GET,
        [WORK_REPORT] = METHOD_NUMBER_PAY_REPORT,
        [WORK_SAVE] = METHOD_NUMBER_WORK_SAVE,
        [WORK_NAME_ROOMS] = METHOD_NUMBER_UNITS_ADD,
        [WORK_TALK_START] = METHOD_NUMBER_MESSAGE_START,
        [WORK_TALK_SEND] = METHOD_NUMBER_MESSAGE_SEND,
        [WORK_TALK_ACK] = METHOD_NUMBER_MESSAGE_ACK,
        [WORK_TALK_LEAVE] = METHOD_NUMBER_MESSAGE_LEAVE,
        [WORK_TALK_READ] = METHOD_NUMBER_MESSAGE_READ,
    };
    return method_by_number (numbers[act]);
}

struct principal work_admin (void)
{
    return (struct principal){.id = id_make (1, 1, 1), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_ADMIN};
}

struct principal work_customer (uint64_t customer)
{
    uint32_t hash = (uint32_t) (customer + 1) * UINT32_C (0x33333333); /* of several shards */
    return (struct principal){
        .id = id_make (1, hash, 100 + customer), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
}

bool work_is_read (enum work_act act)
{
    return act == WORK_GET || act == WORK_ORDER_GET || act == WORK_CHECK || act == WORK_LIST || act == WORK_FEED ||
           act == WORK_TALK_READ || act == WORK_PAY_GET;
}

size_t work_request_new (
    enum work_act act, uint32_t shard, size_t thing, const struct principal *who, const void *value)
{
    struct sim_work *work = work_of ();
    sim_grow (&work->requests, &work->requests_size, work->requests_count, sizeof *work->requests);
    struct work_request *request = &work->requests[work->requests_count++];
    memset (request, 0, sizeof *request);
    request->act = act;
    request->shard = shard;
    request->thing = thing;
    request->who = *who;
    if (!work_is_read (act))
        request->id = work_new_id (shard);
    enum status status =
        codec_encode (work_method (act)->request, value, request->body, sizeof request->body, &request->body_len);
    maitre_assert (status == STATUS_OK);
    if (thing != 0) {
        work_unsure (&work->things[thing - 1]);
        work->things[thing - 1].tried |= UINT32_C (1) << act;
        work_learnt (&work->things[thing - 1]);
    }
    return work->requests_count;
}

/* ---- asking ---- */

uint64_t work_attempt_new (size_t place)
{
    struct sim_work *work = work_of ();
    const struct work_request *request = &work->requests[place - 1];
    sim_grow (&work->attempts, &work->attempts_size, work->attempts_count, sizeof *work->attempts);
    struct work_attempt *attempt = &work->attempts[work->attempts_count++];
    *attempt = (struct work_attempt){.request = place, .pending = true};
    attempt->changed = request->settled && !request->too_old && sim_chance (3);
    if (request->act == WORK_LIST)
        work_list_noted (work->attempts_count);
    else if (request->act == WORK_FEED)
        work_feed_noted (work->attempts_count);
    else if (request->act == WORK_TALK_READ)
        work_talk_noted (work->attempts_count);
    else if (work_is_read (request->act) && request->act != WORK_PAY_GET)
        work_note_read (attempt);
    return work->attempts_count;
}

struct bytes work_attempt_body (uint64_t token)
{
    static uint8_t changed[256];
    struct sim_work *work = work_of ();
    struct work_attempt *attempt = &work->attempts[token - 1];
    const struct work_request *request = &work->requests[attempt->request - 1];
    size_t len = request->body_len;
    const uint8_t *body = request->body;
    if (attempt->changed)
        attempt->changed = work_change_body (request, changed, sizeof changed, &len);
    if (attempt->changed)
        body = changed;
    return bytes_of (body, len);
}

/* ---- answers ---- */

/* Decided in the log: they are recorded under the request id, and stand. */
static bool is_final (const struct sim_answer *answer)
{
    enum status status = answer->status;
    if (answer->maybe_applied || sim_client_refused (answer, "REQUEST_FROM_FUTURE"))
        return false;
    return status == STATUS_OK || status == STATUS_NOT_FOUND || status == STATUS_ALREADY_EXISTS ||
           status == STATUS_FAILED_PRECONDITION || status == STATUS_OUT_OF_RANGE ||
           status == STATUS_PERMISSION_DENIED || sim_client_refused (answer, "FENCED");
}

static void settle_outcome (const struct work_request *request, const struct sim_answer *answer)
{
    static uint64_t memory[1024];
    struct outcome_reply reply;
    struct arena arena;
    struct work_request *about = &work_of ()->requests[request->about - 1];
    arena_init (&arena, memory, sizeof memory);
    if (answer->status != STATUS_OK)
        return; /* refused: nothing is known */
    if (codec_decode (&outcome_reply_type, answer->body, CODEC_STRICT, &arena, &reply, NULL) != STATUS_OK)
        sim_fail ("a reply to call.Outcome does not decode");
    if (reply.state == OUTCOME_STATE_FENCED) {
        if (about->settled && about->verdict != STATUS_ABORTED)
            sim_fail ("shard %u: a request that was answered %s is said to be given up", about->shard,
                status_name (about->verdict));
        about->fenced = true;
    }
    if (reply.state == OUTCOME_STATE_APPLIED && about->fenced)
        sim_fail ("shard %u: a request that was given up is said to be applied", about->shard);
    if (reply.state == OUTCOME_STATE_APPLIED && about->settled && reply.has_status && about->verdict != reply.status)
        sim_fail ("shard %u: a request that was answered %s is said to have been answered %s", about->shard,
            status_name (about->verdict), status_name ((enum status) reply.status));
}

static void note_founded (const struct work_request *request, const struct sim_answer *answer)
{
    struct work_shard *shard = &work_of ()->shards[request->shard];
    bool ok = answer->status == STATUS_OK;
    if (!ok)
        sim_fail ("shard %u cannot be founded: %s %s", request->shard, status_name (answer->status), answer->reason);
    size_t place = (size_t) (request - work_of ()->requests) + 1; /* another one's: it was founded anew since */
    shard->provider = shard->provider || shard->provider_request == place;
    for (size_t i = 0; i < WORK_OFFERS; i++)
        shard->offers[i] = shard->offers[i] || shard->offer_requests[i] == place;
}

/* No more people are taken than there is room for, and no fewer. */
static void check_room (const struct work_request *request, const struct sim_answer *answer)
{
    const struct work_thing *thing = &work_of ()->things[request->thing - 1];
    bool crowded = request->act == WORK_CREATE ? thing->crowded : request->act == WORK_MOVE && thing->target_crowded;
    if (crowded ? answer->status == STATUS_OK : sim_client_refused (answer, "TOO_SMALL"))
        sim_fail ("shard %u: a room for %d is %s", request->shard, WORK_PEOPLE,
            crowded ? "given to more" : "refused to no more than that");
}

static void note_thing (const struct work_request *request, bool ok)
{
    struct work_thing *thing = &work_of ()->things[request->thing - 1];
    work_unsure (thing);
    if (ok)
        thing->done |= UINT32_C (1) << request->act;
    if (request->act == WORK_CREATE || request->act == WORK_PLACE || request->act == WORK_KEY) {
        thing->created = ok;
        thing->refused = !ok;
    }
    if (request->act == WORK_CHANGE) {
        thing->moving = false;
        thing->changes += ok;
        if (ok)
            thing->quantity = thing->target;
    }
    if (request->act == WORK_MOVE) {
        thing->moving = false;
        if (ok)
            thing->bucket = thing->target;
    }
    work_learnt (thing);
}

/* The shard's founding goes on with another thing under a new request id. */
static void found_anew (struct work_shard *shard, size_t place)
{
    if (shard->provider_request == place)
        shard->provider_request = 0;
    for (size_t i = 0; i < WORK_OFFERS; i++)
        if (shard->offer_requests[i] == place)
            shard->offer_requests[i] = 0;
    if (shard->talk_request == place)
        shard->talk_request = 0;
}

static void settle (struct work_request *request, const struct sim_answer *answer)
{
    /* The node that answers adds a key's token or links, as they are then. */
    uint64_t hash = request->shard == 0 ? 0 : checksum64 ((uint64_t) answer->status, answer->body);
    if (sim_client_refused (answer, "REQUEST_TOO_OLD")) { /* its record left: what became of it is not said any more */
        request->too_old = true;
        if (!request->settled) /* all clocks went ahead before it was answered */
            found_anew (&work_of ()->shards[request->shard], (size_t) (request - work_of ()->requests) + 1);
        return;
    }
    if (request->settled) {
        simulation.counts.repeated++;
        if (request->verdict != answer->status || request->verdict_hash != hash)
            sim_fail ("shard %u: one request, two verdicts: %s and %s %s", request->shard,
                status_name (request->verdict), status_name (answer->status), answer->reason);
        return;
    }
    if (request->fenced && !sim_client_refused (answer, "FENCED"))
        sim_fail ("shard %u: a request that was given up is answered %s", request->shard, status_name (answer->status));
    if (sim_client_refused (answer, "FENCED") && !request->doubted)
        sim_fail ("shard %u: a request is given up, and nobody asked what became of it", request->shard);
    request->settled = true;
    request->verdict = answer->status;
    request->verdict_hash = hash;
    if (request->act == WORK_OUTCOME)
        settle_outcome (request, answer);
    else if (request->act <= WORK_OFFER)
        note_founded (request, answer);
    else if (request->act == WORK_SAVE)
        work_tasks_settled ((size_t) (request - work_of ()->requests) + 1, answer);
    else if (request->act == WORK_NAME_ROOMS)
        work_units_settled (request, answer);
    else if (request->act >= WORK_TALK_START)
        work_talk_settled ((size_t) (request - work_of ()->requests) + 1, answer);
    else if (request->thing != 0) {
        check_room (request, answer);
        note_thing (request, answer->status == STATUS_OK);
    }
}

static void check_changed (const struct work_request *request, const struct sim_answer *answer)
{
    bool fenced = request->verdict == STATUS_ABORTED && sim_client_refused (answer, "FENCED");
    if (!sim_client_refused (answer, "KEY_REUSED") && !sim_client_refused (answer, "REQUEST_TOO_OLD") && !fenced)
        sim_fail ("shard %u: another body under a used request id is answered %s %s", request->shard,
            status_name (answer->status), answer->reason);
}

/* "Set the client's clock, then make a new id." */
static void set_clock_back (const struct work_request *request, size_t place)
{
    struct work_shard *shard = &work_of ()->shards[request->shard];
    if (os.suspended_ms + os.frozen_ms != 0 &&
        (fleet.healed_us == 0 || simulation.now_us < fleet.healed_us + 5 * SIM_SECOND)) {
        /* until each node has heard the clocks of a majority again */
        found_anew (shard, place);
        return;
    }
    /* Two clocks of three nodes that disagree are no majority of good ones: the lower one founds the shard. */
    const bool may_miss_good_clocks =
        lasting.clock_wrong_since_us != 0 && simulation.now_us < lasting.clock_wrong_since_us + 5 * SIM_SECOND;
    if (!sim_has (SIM_CLOCK | SIM_CLOCKS) && !may_miss_good_clocks)
        sim_fail ("shard %u: a good client's request is said to be from the future", request->shard);
    shard->slow_clock = true;
    found_anew (shard, place);
}

void work_answered (uint64_t token, const struct sim_answer *answer)
{
    struct sim_work *work = work_of ();
    if (token == 0 || token > work->attempts_count)
        sim_fail ("an answer to a call that nobody made");
    struct work_attempt *attempt = &work->attempts[token - 1];
    struct work_request *request = &work->requests[attempt->request - 1];
    if (!attempt->pending)
        sim_fail ("call %lu is answered twice", (unsigned long) token);
    attempt->pending = false;
    request->uncertain = request->uncertain || answer->maybe_applied;
    sim_trace ("node %u answers %lu (%s, shard %u, request %lu, thing %zu): %s %s%s", attempt->reply.node,
        (unsigned long) token, work_method (request->act)->name, request->shard, (unsigned long) attempt->request,
        (size_t) request->thing, status_name (answer->status), answer->reason,
        answer->maybe_applied ? ", perhaps applied" : "");
    if (sim_client_refused (answer, "REQUEST_FROM_FUTURE"))
        set_clock_back (request, attempt->request);
    if (request->act == WORK_LIST && answer->status == STATUS_INVALID_ARGUMENT)
        sim_fail ("shard %u: the token of a list is not taken back", request->shard);
    if (request->act == WORK_FEED && answer->status == STATUS_INVALID_ARGUMENT)
        sim_fail ("shard %u: the cursor of a feed is not taken back: %s", request->shard, answer->reason);
    if (!is_final (answer)) {
        *(answer->maybe_applied ? &simulation.counts.unknown : &simulation.counts.refused) += 1;
        return;
    }
    if (work_is_read (request->act)) {
        simulation.counts.reads++;
        if (request->act == WORK_LIST)
            work_list_answered (token, request, answer);
        else if (request->act == WORK_FEED)
            work_feed_answered (request, answer);
        else if (request->act == WORK_TALK_READ)
            work_talk_answered (attempt, request, answer);
        else if (request->act == WORK_PAY_GET)
            work_money_answered (request, answer);
        else
            work_check_read (attempt, answer);
        return;
    }
    simulation.counts.writes++;
    if (attempt->changed)
        check_changed (request, answer);
    else if (request->act != WORK_REPORT) /* which needs no record: it says how things are now */
        settle (request, answer);
}
