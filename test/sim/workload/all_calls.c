/* The all-calls generator (test/calls) as a workload. Its shards follow the committed entries, concurrent clients send
 * what it draws from them, and its checks see the rows of every entry.
 */
#include <stdlib.h>
#include <string.h>

#include "node/services/actor.h"
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"
#include "test/sim/workload/operator.h"
#include "test/sim/workload/sim_work.h"

#define BODY_BYTES_MAX (1 << 20)
#define HOUR_MS 3600000
#define OUTAGE_US (120 * SIM_SECOND)

/* A call that was sent, with its own copy of the request. */
struct sent {
    struct calls_call call;
    struct bytes body;
    uint32_t commits;
    struct sent *earlier;
    bool is_nodes_own;
    const struct calls_call *cause; /* of a node's call, as calls_world has it */
};

static struct calls_world *world;
static struct sent *latest;
static struct sim_client *blocking_client;

/* ---- entries */

static struct sent *find_sent (const struct log_entry *header)
{
    struct sent *sent = latest;
    while (sent != NULL &&
           (sent->call.method->number != header->method || !id_equal (&sent->call.request_id, &header->request_id)))
        sent = sent->earlier;
    return sent;
}

static void committed (uint32_t shard, const struct committed_entry *entry)
{
    static uint64_t memory[ENTRY_ARENA_BYTES / sizeof (uint64_t)];
    struct log_entry header;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    bool decodes = entry_describe (entry->payload, &arena, &header);
    maitre_assert (decodes);
    struct sent *sent = find_sent (&header);
    struct calls_person caller = {"", actor_principal (&header.actor)}; /* its roles may have changed */
    struct calls_call call = sent != NULL ? sent->call : (struct calls_call){0};
    call.caller = sent != NULL && sent->is_nodes_own ? &calls_node : &caller;
    call.proved = true;
    world->shards[shard].config = history_services (shard);
    world->now_ms = history_of (shard)->log_time_ms;
    calls_follow (&world->shards[shard], entry, sent != NULL ? &call : NULL,
        sent == NULL         ? NULL
        : sent->is_nodes_own ? sent->cause
                             : &call);
    if (sent != NULL)
        sent->commits++;
}

/* ---- sending */

static void add_sent (const struct calls_call *call, struct bytes body)
{
    const struct codec_type *type = call->method->request;
    struct arena arena;
    size_t size = type->size + sim_min (type->arena_max, 512 * body.len) + 64;
    latest = sim_copy (
        &(struct sent){*call, bytes_of (sim_copy (body.data, body.len), body.len), .earlier = latest}, sizeof *latest);
    arena_init (&arena, malloc (size), size);
    latest->call.request = arena_alloc (&arena, type->size);
    enum status status = codec_decode (type, latest->body, CODEC_STRICT, &arena, latest->call.request, NULL);
    maitre_assert (status == STATUS_OK);
}

/* A prepare acts for its client's call, and other steps of bookings and payments for nobody. */
static const struct calls_call *cause_of (const struct sent *own)
{
    const struct txn_prepare_request *prepare = own->call.request;
    const char *name = own->call.method->name;
    for (const struct sent *sent = latest; sent != NULL && own->call.method->number == METHOD_NUMBER_TXN_PREPARE;
         sent = sent->earlier)
        if (!sent->is_nodes_own && id_equal (&sent->call.request_id, &prepare->request_id))
            return &sent->call;
    return strncmp (name, "txn.", strlen ("txn.")) == 0 || strncmp (name, "pay.", strlen ("pay.")) == 0 ? NULL
                                                                                                        : &own->call;
}

/* A write of a node or an operator, so that the checks know its request too. */
static void arrived (const struct shard_call *call)
{
    if (call->method->class == METHOD_LOCAL ||
        find_sent (&(struct log_entry){.method = call->method->number, .request_id = call->request_id}) != NULL)
        return;
    add_sent (&(struct calls_call){.method = call->method, .caller = &calls_node, .request_id = call->request_id},
        call->body);
    latest->is_nodes_own = shard_is_nodes_own (&call->principal);
    latest->cause = cause_of (latest);
}

static struct sent *keep (const struct calls_call *call)
{
    static uint8_t body[BODY_BYTES_MAX];
    const struct method *method = call->method;
    size_t len;
    uint32_t hash = 0;
    if (codec_encode (method->request, call->request, body, sizeof body, &len) != STATUS_OK ||
        (method->route != ROUTE_NONE && method_routing_hash (method, call->request, &hash) != STATUS_OK))
        return NULL;
    add_sent (call, bytes_of (body, len));
    uint32_t shard = method->class == METHOD_SYSTEM_WRITE ? 0 : placement_shard (hash, CALLS_SHARDS);
    latest->call.request_id = id_make (history_time_ms (shard), hash, sim_random_next (&simulation.random));
    observer_note_caller (id_time_ms (&latest->call.request_id));
    calls_note_favours (world, &latest->call); /* other shards take their parts before its own entry */
    return latest;
}

static struct maitre_call_options options_for (const struct sent *sent)
{
    struct principal caller = sent->call.caller == &calls_node ? sim_client_admin () : sent->call.caller->principal;
    return sim_client_options (&caller, &sent->call.request_id);
}

static void answered (
    struct maitre *handle UNUSED, uint64_t number UNUSED, const struct maitre_reply *reply, void *user)
{
    const struct sent *sent = user;
    const struct method *method = sent->call.method;
    struct sim_answer answer = sim_client_answer (reply);
    sim_trace ("node %u answers %s of %s: %s %s %s", reply->node, method->name, sent->call.caller->name,
        status_name (answer.status), answer.reason, answer.message);
    if (answer.status == STATUS_DATA_LOSS)
        sim_fail ("%s: %s", method->name, answer.message);
    simulation.counts.unknown += answer.maybe_applied;
    if (answer.status != STATUS_OK)
        return;
    free (sim_client_decode (method, answer.body));
    if (sent->commits == 0 &&
        !calls_name_in (method->name, "events.Tell work.MailInboxes") && /* which log only what is new */
        (method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE))
        sim_fail ("%s is acknowledged, and no shard has committed it", method->name);
    *(sent->commits > 0 ? &simulation.counts.writes : &simulation.counts.reads) += 1;
}

/* The operators send the calls that change the cluster itself, because they know what has to follow. */
void all_calls_send (struct sim_client *client, uint32_t node)
{
    if (world->known_count > CALLS_KNOWN_MAX * 3 / 4 || world->favours_count > CALLS_FAVOURS_MAX / 2)
        return; /* a very long run has filled the generator's tables */
    arena_reset (&world->step_arena);
    world->now_ms = history_time_ms (1);
    struct calls_call call = calls_draw_call (world);
    bool changes_cluster =
        strncmp (call.method->name, "cluster.", strlen ("cluster.")) == 0 && calls_is_operator (call.caller);
    struct sent *sent = changes_cluster ? NULL : keep (&call);
    if (sent == NULL)
        return;
    struct maitre_call_options options = options_for (sent);
    uint64_t number = 0;
    options.node = node;
    options.attempts_max = node != 0;
    if (maitre_start (client->handle, call.method->name, (struct maitre_bytes){sent->body.data, sent->body.len},
            &options, answered, sent, &number) == MAITRE_OK &&
        sim_chance (40))
        maitre_cancel (client->handle, number);
}

/* ---- the generator's own sequences of calls, which wait for each answer */

static void *copy_for_step (const void *data, size_t len)
{
    return len > 0 ? arena_copy (&world->step_arena, data, len) : NULL;
}

static void send_and_wait (struct calls_call *call)
{
    struct sent *sent = strncmp (call->method->name, "cluster.", strlen ("cluster.")) != 0 ? keep (call) : NULL;
    struct maitre_reply **reply = &blocking_client->reply;
    call->reply = (struct services_reply){.status = STATUS_INVALID_ARGUMENT, .reason = "", .message = ""};
    for (uint64_t since_us = simulation.now_us; sent != NULL; os_sleep (100 * SIM_MS)) {
        struct maitre_call_options options = options_for (sent);
        maitre_reply_destroy (reply);
        if (maitre_call (blocking_client->handle, call->method->name,
                (struct maitre_bytes){sent->body.data, sent->body.len}, &options, reply) != MAITRE_OK &&
            *reply == NULL)
            return;
        answered (NULL, 0, *reply, sent);
        struct sim_answer answer = sim_client_answer (*reply);
        call->reply = (struct services_reply){.status = answer.status,
            .reason = copy_for_step (answer.reason, strlen (answer.reason) + 1),
            .message = copy_for_step (answer.message, strlen (answer.message) + 1),
            .body = bytes_of (copy_for_step (answer.body.data, answer.body.len), answer.body.len)};
        bool is_passing = (*reply)->retryable || answer.maybe_applied ||
                          sim_client_refused (&answer, "UPGRADE_PENDING") ||
                          (sim_client_refused (&answer, "BAD_TOKEN") && calls_is_operator (call->caller));
        if (!is_passing || simulation.now_us > since_us + OUTAGE_US)
            return;
    }
}

static void catch_up (void)
{
    if (world->now_ms > history_time_ms (1) + HOUR_MS)
        os.suspended_ms += world->now_ms - history_time_ms (1);
    world->now_ms = history_time_ms (1);
    os_sleep (300 * SIM_MS);
}

static void populate (struct sim_client *client)
{
    blocking_client = client;
    os_sleep (2 * SIM_SECOND);
    world->now_ms = os_true_wall_ms ();
    world->first_rules = RULES_NEWEST;
    for (uint32_t shard = 1; shard <= CALLS_SHARDS; shard++) {
        const uint64_t rules = services_rules (history_state (shard));
        world->first_rules = rules < world->first_rules ? rules : world->first_rules;
    }
    calls_populate (world);
    world->weights_sum = 0;
    for (size_t i = 0; i < METHOD_COUNT; i++) { /* a node has more to do for rare calls than for bookings */
        bool is_rare = calls_hint_weight (&methods[i]) != 0 && world->weights[i] < 10 && sim_chance (3);
        world->weights[i] = methods[i].class == METHOD_FANOUT ? 20
                            : is_rare                         ? 10
                                                              : world->weights[i] + (methods[i].class == METHOD_LOCAL);
        world->weights_sum += world->weights[i];
    }
}

static void fail (const char *what)
{
    sim_fail ("%s", what);
}

void all_calls_start (void)
{
    static const struct calls_cluster cluster = {send_and_wait, catch_up};
    world = calls_world_new ();
    world->cluster = &cluster;
    calls_position.fail = fail;
    calls_world_reset (world, simulation.options.seed);
    history_on_commit = committed;
    history_on_call = arrived;
    operator_run (populate);
}

void all_calls_end_business (struct sim_client *client)
{
    blocking_client = client;
    world->now_ms = history_time_ms (1);
    calls_end_business (world);
}
