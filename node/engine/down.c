/* Down for clients: as if this machine were off, for a test or while somebody looks at it. The node hands its leaderships over,
 * ends the clients' connections and lets none in, and goes on voting and copying, so that the cluster is none the weaker.
 *
 * It is a lease in memory by the monotonic clock: its end, an operator's word through another node, or a restart opens the
 * door again. */
#include "node/engine/engine_internal.h"

#define ROLES_OPERATING (ROLE_OPERATOR | ROLE_ADMIN)
#define STEP_MS 20
#define FINISH_MS 5000 /* so long the calls that are under way may take */

static void go_up (struct engine *engine)
{
    struct core *core = &engine->core;
    if (!core->down)
        return;
    core->down = engine->deaf = engine->refusing = false;
    front_accept (engine->front, true);
    leadership_watch_own (&engine->upkeep);
    event_log (EVENT_LOG_INFO, "up: clients are answered again");
}

static void go_down (struct engine *engine, uint64_t for_ms)
{
    struct core *core = &engine->core;
    engine->down_until_ms = core->now_ms + for_ms;
    if (core->down)
        return;
    core->down = true;
    engine->down_since_ms = core->now_ms;
    front_accept (engine->front, false);
    leadership_watch_own (&engine->upkeep);
    event_log (EVENT_LOG_WARN, "down: clients are not answered", event_log_u64 ("for_ms", for_ms),
        event_log_u64 ("leads", replica_leads (core)));
}

void down_step (struct engine *engine)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    if (!core->down || core->draining || core->now_ms < engine->down_checked_ms + STEP_MS)
        return;
    engine->down_checked_ms = core->now_ms;
    if (core->now_ms >= engine->down_until_ms) {
        go_up (engine);
        return;
    }
    bool leads = replica_leads (core) > 0;
    if (engine->deaf)
        return;
    calls_end_readers (calls);
    bool finished = engine->refusing && calls->used == 0; /* since the last step: the last answers have left */
    engine->refusing = !leads;
    if (!finished && core->now_ms < engine->down_since_ms + FINISH_MS)
        return;
    engine->deaf = engine->refusing = true;
    front_cut_all (engine->front);
}

static bool refuse (struct engine *engine, struct call *call, enum status status, const char *reason, const char *text)
{
    call_refuse (&engine->calls, call, status, reason, text, 0);
    return false;
}

static bool allowed (struct engine *engine, struct call *call, const struct set_down_request *request)
{
    struct core *core = &engine->core;
    if ((call->principal.roles & ROLES_OPERATING) == 0)
        return refuse (engine, call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
            "taking a node down and up takes the role operator or admin");
    if (request->node > core->config.nodes.node_count)
        return refuse (engine, call, STATUS_INVALID_ARGUMENT, "NO_SUCH_NODE",
            "the cluster has no such node: maitre node list has them");
    if (request->node == core->config.node && request->for_ms > 0 &&
        (core_alone (core) || replica_leads_alone (core) > 0))
        return refuse (engine, call, STATUS_FAILED_PRECONDITION, "NOBODY_ELSE",
            "no other node could answer clients in its place: start the others, or add some, first");
    return true;
}

void down_answer (struct engine *engine, struct call *call, struct bytes body)
{
    struct core *core = &engine->core;
    struct set_down_request request;
    struct codec_error error;
    if (codec_decode (&set_down_request_type, body, CODEC_LENIENT, NULL, &request, &error) != STATUS_OK) {
        refuse (engine, call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", error.message);
        return;
    }
    if (!allowed (engine, call, &request))
        return;
    if (request.node != core->config.node) { /* one that is deaf hears it from the others alone */
        if (call->source != CALL_CLIENT || !forward_send (&engine->calls, call, body, (uint32_t) request.node, 1))
            refuse (engine, call, STATUS_UNAVAILABLE, "NODE_NOT_REACHED",
                "the node cannot be reached from the one that you ask: it may be down for everybody; ask another one "
                "(--node)");
        return;
    }
    if (request.for_ms > 0)
        go_down (engine, request.for_ms);
    else
        go_up (engine);
    struct set_down_reply reply = {.node = request.node, .for_ms = request.for_ms};
    call_answer_value (&engine->calls, call, &reply);
}
