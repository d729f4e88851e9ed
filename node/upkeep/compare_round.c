/* The leader's side of a comparison: cluster.Compare, and the steps of a round (compare.h). */
#include "node/upkeep/upkeep.h"
#include "schemas/runtime/planted.h"

#define REQUEST_MS 2000
#define SILENCE_MS 5000 /* a voter that does not answer, or does not reach the marker, has no hash after this time */
#define ROUND_MS 540000 /* less than `maitre cluster reconcile` waits */
#define POLL_MS_MIN 5
#define POLL_MS_MAX 250
#define BUSY_RETRY_MS 250

/* ---- beginning and end */

static struct compare_round *find_round (struct upkeep *upkeep, uint32_t shard)
{
    struct compare_round *unused = NULL;
    for (size_t i = 0; i < COMPARE_ROUNDS_MAX; i++) {
        struct compare_round *round = &upkeep->comparer.rounds[i];
        if (round->phase == COMPARE_FREE)
            unused = round;
        else if (round->shard == shard)
            return round;
    }
    return unused;
}

static bool leads (const struct replica *replica, struct shard_status *status)
{
    if (replica == NULL || replica->damaged || replica->dead)
        return false;
    shard_status_get (replica->core, status);
    return status->role == RAFT_LEADER;
}

static void begin_round (struct core *core, struct compare_round *round, struct replica *replica, uint64_t term)
{
    *round = (struct compare_round){.phase = COMPARE_PROPOSING,
        .shard = replica->shard,
        .term = term,
        .begun_ms = core->now_ms,
        .members = *shard_members (replica->core)};
    for (uint32_t i = 0; i < round->members.count; i++) {
        const struct raft_member *member = &round->members.members[i];
        if ((member->roles & RAFT_VOTER) == 0)
            continue;
        round->votes[round->count].leads = member->replica == replica->id;
        round->voters[round->count++] = (struct compare_voter){.node = member->node, .replica = member->replica};
    }
    if (replica->compared.again_ms != 0)
        replica->compared.again_ms = core->now_ms + COMPARE_AGAIN_MS;
}

bool compare_start (struct upkeep *upkeep, uint32_t shard)
{
    struct replica *replica = replica_of (upkeep->core, shard);
    struct compare_round *round = find_round (upkeep, shard);
    struct shard_status status;
    if (!leads (replica, &status) || status.rules < RULES_4 || round == NULL || round->phase != COMPARE_FREE)
        return false;
    begin_round (upkeep->core, round, replica, status.term);
    return true;
}

void compare_answer (struct upkeep *upkeep, struct call *call, const struct compare_request *request)
{
    struct calls *calls = upkeep->calls;
    if ((call->principal.roles & ROLE_ADMIN) == 0) {
        call_refuse (calls, call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "comparing replicas takes the role admin", 0);
        return;
    }
    struct replica *replica = backup_leading_replica (upkeep, call, request->shard);
    if (replica == NULL)
        return;
    struct shard_status status;
    shard_status_get (replica->core, &status);
    if (status.rules < RULES_4) {
        call_refuse (calls, call, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING", SERVICES_UPGRADE_PENDING, 0);
        return;
    }
    (void) compare_start (upkeep, replica->shard); /* or the call joins the round in progress */
    struct compare_round *round = find_round (upkeep, replica->shard);
    if (round == NULL || round->phase == COMPARE_FREE || (round->call != 0 && call_find (calls, round->call) != NULL) ||
        (request->has_keep_node && round->phase == COMPARE_NOTIFYING)) {
        call_refuse (calls, call, STATUS_RESOURCE_EXHAUSTED, "NODE_BUSY",
            "this node is busy with other comparisons; try again", BUSY_RETRY_MS);
        return;
    }
    round->call = call_token (calls, call);
    round->keep_node = request->has_keep_node ? (uint32_t) request->keep_node : 0;
}

static void abandon_round (struct upkeep *upkeep, struct compare_round *round)
{
    struct call *call = round->call != 0 ? call_find (upkeep->calls, round->call) : NULL;
    round->phase = COMPARE_FREE;
    if (call != NULL)
        call_refuse (upkeep->calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
            "the shard's leader or members changed during the comparison; try again", CALL_RETRY_MS);
}

static void finish_round (struct upkeep *upkeep, struct compare_round *round)
{
    struct core *core = upkeep->core;
    struct compared_voter rows[RAFT_MEMBERS_MAX];
    struct compare_reply reply = {
        .outcome = round->verdict.outcome, .index = round->index, .voters = rows, .voters_count = round->count};
    bool remains = round->verdict.outcome == COMPARE_OUTCOME_NO_MAJORITY, complete = true;
    for (size_t i = 0; i < round->count; i++) {
        const struct compare_voter *voter = &round->voters[i];
        rows[i] = (struct compared_voter){.node = voter->node,
            .hashed = round->votes[i].has_hash,
            .differs = round->verdict.differs[i],
            .has_hash = core->rules >= RULES_5 && round->votes[i].has_hash && !round->votes[i].is_faulty,
            .hash = round->votes[i].hash,
            .has_kept_folder = voter->kept_folder != 0,
            .kept_folder = voter->kept_folder};
        remains = remains || (rows[i].differs && !rows[i].has_kept_folder);
        complete = complete && rows[i].hashed;
    }
    struct replica *replica = replica_of (core, round->shard);
    if (replica != NULL && (remains || complete))
        replica->compared.again_ms = remains ? core->now_ms + COMPARE_AGAIN_MS : 0;
    struct call *call = round->call != 0 ? call_find (upkeep->calls, round->call) : NULL;
    round->phase = COMPARE_FREE;
    if (call != NULL)
        call_answer_value (upkeep->calls, call, &reply);
}

/* ---- requests to the voters */

static void take_hash (struct compare_round *round, size_t at, struct bytes body, uint64_t now_ms)
{
    struct compare_voter *voter = &round->voters[at];
    struct replica_hash_reply reply;
    if (codec_decode (&replica_hash_reply_type, body, CODEC_LENIENT, NULL, &reply, NULL) != STATUS_OK)
        return;
    if (reply.progress == REPLICA_HASH_PROGRESS_HASHING)
        voter->progress_ms = now_ms;
    round->votes[at].has_hash = reply.progress == REPLICA_HASH_PROGRESS_DONE;
    round->votes[at].hash = reply.hash;
    round->votes[at].is_faulty = reply.hash == ~voter->replica;
    round->votes[at].trusted = reply.trusted;
    voter->finished = round->votes[at].has_hash || reply.progress == REPLICA_HASH_PROGRESS_NONE;
}

static void take_acknowledgement (struct compare_voter *voter, struct bytes body, uint64_t now_ms)
{
    struct replica_verdict_reply reply;
    if (codec_decode (&replica_verdict_reply_type, body, CODEC_LENIENT, NULL, &reply, NULL) != STATUS_OK)
        return;
    voter->progress_ms = now_ms;
    voter->finished = !reply.keeping;
    voter->kept_folder = reply.has_kept_folder ? (uint32_t) reply.kept_folder : 0;
}

static void voter_answered (void *asker, struct call *call, const struct route_answer *answer)
{
    struct upkeep *upkeep = asker;
    struct compare_round *round = find_round (upkeep, call->shard);
    for (size_t i = 0; round != NULL && round->phase != COMPARE_FREE && i < round->count; i++) {
        if (round->voters[i].call != call_token (upkeep->calls, call))
            continue;
        round->voters[i].call = 0;
        if (answer->status == STATUS_OK && round->phase == COMPARE_COLLECTING)
            take_hash (round, i, answer->body, upkeep->core->now_ms);
        else if (answer->status == STATUS_OK)
            take_acknowledgement (&round->voters[i], answer->body, upkeep->core->now_ms);
    }
}

static void send_request (struct upkeep *upkeep, const struct compare_round *round, struct compare_voter *voter,
    uint32_t method, const void *request)
{
    struct call *call = call_own (upkeep->calls, method, REQUEST_MS, voter_answered, upkeep);
    if (call == NULL)
        return;
    call->shard = round->shard;
    voter->call = call_token (upkeep->calls, call);
    if (voter->node == upkeep->core->config.node) {
        if (method == METHOD_NUMBER_CLUSTER_REPLICA_HASH)
            compare_answer_hash (upkeep, call, request);
        else
            compare_answer_verdict (upkeep, call, request);
        return;
    }
    uint8_t body[REPLICA_HASH_REQUEST_ENCODED_MAX + REPLICA_VERDICT_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (call->method->request, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    if (!forward_send (upkeep->calls, call, bytes_of (body, len), voter->node, 1)) {
        voter->call = 0;
        call_free (upkeep->calls, call);
    }
}

static void request_hash (struct upkeep *upkeep, struct compare_round *round, size_t at)
{
    struct replica_hash_request request = {
        .shard = round->shard, .replica = round->voters[at].replica, .index = round->index};
    send_request (upkeep, round, &round->voters[at], METHOD_NUMBER_CLUSTER_REPLICA_HASH, &request);
}

/* Whether the shard can spare this voter just now. One with a learner is about to change its voters. */
static bool can_spare (const struct compare_round *round, const struct replica *leader, size_t at)
{
    return round->members.count == round->count &&
           shard_other_voters_keep_up (leader->core, HEALTH_WATCH_LAG_ENTRIES, round->voters[at].replica);
}

static void send_verdict (struct upkeep *upkeep, struct compare_round *round, size_t at)
{
    const struct compare_verdict *verdict = &round->verdict;
    struct replica *leader = replica_of (upkeep->core, round->shard);
    bool agrees = verdict->outcome == COMPARE_OUTCOME_DIFFERS && !verdict->differs[at];
    bool overruled = verdict->differs[at] && !round->votes[at].is_faulty;
    bool refill = verdict->has_refill && verdict->refill == at && can_spare (round, leader, at);
    /* The log may have the very entry that this voter could not apply. */
    if (refill && !flush_prepare_snapshot (upkeep, leader, round->index)) {
        round->voters[at].progress_ms = upkeep->core->now_ms;
        return;
    }
    struct replica_verdict_request request = {.shard = round->shard,
        .replica = round->voters[at].replica,
        .index = round->index,
        .term = round->term,
        .hash = round->votes[at].hash,
        .outcome = agrees ? COMPARE_OUTCOME_EQUAL : verdict->outcome,
        .refill = refill,
        .has_overruled = overruled,
        .overruled = overruled};
    send_request (upkeep, round, &round->voters[at], METHOD_NUMBER_CLUSTER_REPLICA_VERDICT, &request);
}

static bool is_given_up (const struct core *core, const struct compare_round *round, const struct compare_voter *voter)
{
    return (voter->node != core->config.node && !transport_link_up (core->transport, voter->node)) ||
           core->now_ms > voter->progress_ms + SILENCE_MS || core->now_ms > round->begun_ms + ROUND_MS;
}

/* True when every voter has finished the phase. The pauses grow with the age of the round. */
static bool poll_voters (struct upkeep *upkeep, struct compare_round *round)
{
    const struct core *core = upkeep->core;
    bool due = core->now_ms >= round->next_ms, all = true;
    for (size_t i = 0; i < round->count; i++) {
        struct compare_voter *voter = &round->voters[i];
        if (due && !voter->finished && voter->call == 0) {
            if (is_given_up (core, round, voter))
                voter->finished = true;
            else if (round->phase == COMPARE_COLLECTING)
                request_hash (upkeep, round, i);
            else
                send_verdict (upkeep, round, i);
        }
        all = all && voter->finished;
    }
    uint64_t pause_ms = POLL_MS_MIN + (core->now_ms - round->begun_ms) / 8;
    if (due)
        round->next_ms = core->now_ms + (pause_ms < POLL_MS_MAX ? pause_ms : POLL_MS_MAX);
    return all;
}

/* ---- the phases */

static void propose_marker (struct upkeep *upkeep, struct compare_round *round, struct replica *replica)
{
    struct core *core = upkeep->core;
    if (core->now_ms < round->next_ms)
        return;
    struct shard_event event = {.type = SHARD_EVENT_COMPARE};
    replica_step (core, replica, &event);
    round->index = shard_compare_proposed (replica->core);
    round->next_ms = core->now_ms + (round->index != 0 ? POLL_MS_MIN : POLL_MS_MAX);
    for (size_t i = 0; i < round->count; i++)
        round->voters[i].progress_ms = core->now_ms;
    if (round->index != 0)
        round->phase = COMPARE_COLLECTING;
    else if (core->now_ms > round->begun_ms + SILENCE_MS)
        abandon_round (upkeep, round);
}

static void judge (struct core *core, struct compare_round *round)
{
    /* A replica that could not reach the marker cannot fill the others. */
    for (size_t i = 0; i < round->count; i++)
        round->votes[i].is_kept =
            round->voters[i].node == round->keep_node && round->votes[i].hash != round->voters[i].replica;
    for (size_t i = 0; i < round->count && PLANTED (NODE_MAJORITY_DECIDES); i++)
        round->votes[i].is_kept = round->votes[i].hash == round->votes[(i + 1) % round->count].hash;
    round->verdict = compare_verdict_of (round->votes, round->count);
    round->phase = COMPARE_NOTIFYING;
    round->next_ms = core->now_ms;
    bool has_result = round->verdict.outcome != COMPARE_OUTCOME_INCOMPLETE;
    core->counters.comparisons += has_result;
    for (size_t i = 0; i < round->count; i++) {
        round->voters[i].finished = !has_result || !round->votes[i].has_hash;
        round->voters[i].progress_ms = core->now_ms;
    }
}

static bool has_same_members (const struct compare_round *round, const struct replica *replica)
{
    const struct raft_configuration *now = shard_members (replica->core);
    bool same = now->count == round->members.count && !raft_configuration_joint (now);
    for (uint32_t i = 0; same && i < now->count; i++)
        same = now->members[i].replica == round->members.members[i].replica &&
               now->members[i].roles == round->members.members[i].roles;
    return same;
}

/* Whether the caller would hear that a replica differs and is not refilled. An operator who keeps a replica asks again
 * anyway, until all are equal. */
static bool lacks_refill (const struct compare_round *round)
{
    bool lacks = round->call != 0 && round->keep_node == 0 && round->verdict.outcome == COMPARE_OUTCOME_DIFFERS;
    for (size_t i = 0; i < round->count; i++)
        lacks = lacks && round->voters[i].kept_folder == 0;
    return lacks;
}

/* A leader that differs hands over, and only its successor can refill it. */
static bool awaits_handover (const struct core *core, const struct compare_round *round)
{
    for (size_t i = 0; i < round->count; i++)
        if (round->votes[i].leads && round->verdict.differs[i])
            return lacks_refill (round) && !is_given_up (core, round, &round->voters[i]);
    return false;
}

static void step_round (struct upkeep *upkeep, struct compare_round *round)
{
    struct replica *replica = replica_of (upkeep->core, round->shard);
    struct shard_status status;
    if (!leads (replica, &status) || status.term != round->term || !has_same_members (round, replica)) {
        if (round->phase == COMPARE_NOTIFYING && !lacks_refill (round))
            finish_round (upkeep, round);
        else
            abandon_round (upkeep, round);
        return;
    }
    if (round->count == 1) {
        round->verdict = compare_verdict_of (round->votes, round->count);
        finish_round (upkeep, round);
    }
    if (round->phase == COMPARE_PROPOSING)
        propose_marker (upkeep, round, replica);
    if (round->phase == COMPARE_COLLECTING && poll_voters (upkeep, round))
        judge (upkeep->core, round);
    if (round->phase == COMPARE_NOTIFYING && poll_voters (upkeep, round) && !awaits_handover (upkeep->core, round))
        finish_round (upkeep, round);
}

void compare_step (struct upkeep *upkeep)
{
    for (size_t i = 0; i < COMPARE_ROUNDS_MAX; i++)
        if (upkeep->comparer.rounds[i].phase != COMPARE_FREE)
            step_round (upkeep, &upkeep->comparer.rounds[i]);
}
