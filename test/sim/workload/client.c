#include "test/sim/workload/client.h"
#include "node/engine/engine_internal.h"

#include <stdlib.h>
#include <string.h>

#define DEADLINE_MS 2500
#define ATTEMPT_MS 400
#define PATIENT_MS 60000
#define TOKENS 32

static struct {
    struct principal principal;
    char text[IDENTITY_TOKEN_SIZE];
} tokens[TOKENS];
static size_t tokens_count;

static void open_with (struct sim_client *self, uint32_t deadline_ms, uint32_t attempt_ms)
{
    struct maitre_options options = {
        .cluster_file = FLEET_CONFIG "/cluster.client", .deadline_ms = deadline_ms, .attempt_ms = attempt_ms};
    struct maitre_error error;
    *self = (struct sim_client){0};
    if (maitre_new (&options, &self->handle, &error) != MAITRE_OK)
        sim_fail ("a client does not start: %s", error.message);
}

void sim_client_open (struct sim_client *self)
{
    open_with (self, (uint32_t) fleet_stretch (DEADLINE_MS), (uint32_t) fleet_stretch (ATTEMPT_MS));
}

void sim_client_open_patient (struct sim_client *self)
{
    open_with (self, PATIENT_MS, PATIENT_MS);
    self->is_patient = true;
}

struct sim_answer sim_client_answer (const struct maitre_reply *reply)
{
    struct sim_answer answer = {(enum status) reply->status, reply->reason, reply->message, reply->maybe_applied,
        bytes_of (reply->body.data, reply->body.len)};
    if (answer.status == STATUS_UNAUTHENTICATED && strstr (answer.reason, "TOKEN") != NULL)
        tokens_count = 0;
    if (answer.status == STATUS_INTERNAL && !sim_has (SIM_CHECKS))
        sim_fail ("node %u answers %s: %s", reply->node, answer.reason, answer.message);
    return answer;
}

bool sim_client_is_outage (const struct sim_answer *answer)
{
    return answer->maybe_applied || answer->status == STATUS_UNAVAILABLE ||
           answer->status == STATUS_DEADLINE_EXCEEDED || answer->status == STATUS_RESOURCE_EXHAUSTED ||
           answer->status == STATUS_INTERNAL;
}

bool sim_client_refused (const struct sim_answer *answer, const char *reason)
{
    return strcmp (answer->reason, reason) == 0;
}

struct principal sim_client_admin (void)
{
    return (struct principal){.id = id_make (1, 1, 2), .kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_SET_MAX};
}

/* As `maitred admin-token` does on a node's machine. Before any node runs, the cluster's first secret signs. */
static const struct identity *signer (void)
{
    static struct identity *first;
    const struct identity *chosen = NULL;
    uint64_t count = 0;
    FOR_EACH_NODE (node)
        if (node->engine != NULL && sim_chance (++count))
            chosen = node->engine->calls.identity;
    if (first == NULL &&
        identity_open (FLEET_CONFIG "/cluster.secret", 1, &first, &(struct identity_error){0}) != STATUS_OK)
        sim_fail ("the cluster's secret cannot be read");
    return chosen != NULL ? chosen : first;
}

const char *sim_client_token (const struct principal *principal)
{
    if (principal->kind == PRINCIPAL_KIND_ANONYMOUS)
        return "";
    for (size_t i = 0; i < tokens_count; i++)
        if (id_equal (&tokens[i].principal.id, &principal->id))
            return tokens[i].text;
    struct identity_claims claims = {.principal = principal->id,
        .kind = principal->kind,
        .roles = principal->roles,
        .issued_ms = sim_max (os_true_wall_ms (), history_time_ms (0)) + 1000};
    if (principal->roles & (ROLE_ADMIN | ROLE_OPERATOR)) /* no random call may take their rights away */
        claims.issued_ms *= 2;
    maitre_assert (tokens_count < TOKENS);
    tokens[tokens_count].principal = *principal;
    if (identity_token_make (signer (), &claims, tokens[tokens_count].text) != STATUS_OK)
        sim_fail ("a token cannot be made");
    return tokens[tokens_count++].text;
}

struct maitre_call_options sim_client_options (const struct principal *principal, const struct id *request_id)
{
    struct maitre_call_options options = {.token = sim_client_token (principal)};
    if (request_id != NULL)
        memcpy (options.request_id.b, request_id->b, sizeof request_id->b);
    if (sim_chance (20))
        options.traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    return options;
}

struct id sim_client_new_id (uint32_t shard)
{
    /* Not the hash 0, with which call.Outcome would also ask the system shard, whose log time may be far from this one's. */
    return id_make (
        history_time_ms (shard), shard == 1 ? fleet.shards_count - 1 : shard - 1, sim_random_next (&simulation.random));
}

void *sim_client_decode (const struct method *method, struct bytes body)
{
    size_t size = method->reply->size + sim_min (method->reply->arena_max, 256 * body.len) + 64;
    struct arena arena;
    arena_init (&arena, malloc (size), size);
    void *value = arena_alloc (&arena, method->reply->size);
    if (codec_decode (method->reply, body, CODEC_STRICT, &arena, value, NULL) != STATUS_OK)
        sim_fail ("a reply to %s does not decode", method->name);
    return value;
}

const void *sim_client_call (
    struct sim_client *self, uint32_t number, const void *request, uint32_t node, const struct id *request_id)
{
    struct principal admin = sim_client_admin ();
    admin.id = self->api_key != NULL ? *self->api_key : admin.id;
    const struct method *method = method_by_number (number);
    struct id own_id = sim_client_new_id (0);
    struct maitre_call_options options =
        sim_client_options (&admin, request_id == NULL && method->class == METHOD_SYSTEM_WRITE ? &own_id : request_id);
    uint8_t body[4096];
    size_t len;
    if (codec_encode (method->request, request, body, sizeof body, &len) != STATUS_OK)
        sim_fail ("a request of %s does not encode", method->name);
    options.node = node;
    options.deadline_ms = self->deadline_ms;
    options.attempts_max = self->is_patient ? 1 : node != 0 && simulation.chaos ? 2 : 0;
    maitre_reply_destroy (&self->reply);
    enum maitre_status status =
        maitre_call (self->handle, method->name, (struct maitre_bytes){body, len}, &options, &self->reply);
    if (self->reply == NULL) { /* the library has not heard of that node yet */
        maitre_assert (node != 0);
        sim_client_call (self, METHOD_NUMBER_CLUSTER_RING, &(struct ring_request){0}, 0, NULL);
        self->answer = (struct sim_answer){STATUS_UNAVAILABLE, "", "the node is not known"};
        return NULL;
    }
    self->answer = sim_client_answer (self->reply);
    sim_trace ("operator: %s at node %u: %s %s %s", method->name, node, maitre_status_name (status),
        self->answer.reason, self->answer.message);
    free (self->value);
    return self->value = status == MAITRE_OK ? sim_client_decode (method, self->answer.body) : NULL;
}

/* A change of members is refused until the operator has replaced a lost node, which it cannot do while it insists. */
static bool waits_for_lost_node (const struct sim_client *self, uint32_t method)
{
    bool is_any_lost = false;
    FOR_EACH_NODE (node)
        is_any_lost = is_any_lost || (node->is_lost && !node->retired);
    return is_any_lost &&
           (method == METHOD_NUMBER_CLUSTER_REMOVE_NODE || method == METHOD_NUMBER_CLUSTER_SET_REPLICATION) &&
           strcmp (self->answer.reason, "NODE_NOT_REACHED") == 0;
}

const void *sim_client_insist (struct sim_client *self, uint32_t method, const void *request)
{
    for (struct id id = sim_client_new_id (0);; os_sleep (100 * SIM_MS)) {
        const void *reply = sim_client_call (self, method, request, 0, &id);
        if (strncmp (self->answer.reason, "REQUEST_", strlen ("REQUEST_")) == 0) /* its time is too early or too late */
            id = sim_client_new_id (0);
        else if ((!sim_client_is_outage (&self->answer) && strstr (self->answer.reason, "TOKEN") == NULL) ||
                 waits_for_lost_node (self, method))
            return reply;
    }
}
