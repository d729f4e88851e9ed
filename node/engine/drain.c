/* A planned stop: this node hands its leaderships to others and finishes its calls. */
#include "node/engine/engine_internal.h"

bool drain_serves (const struct engine *engine)
{
    const struct core *core = &engine->core;
    return engine->ready && !core->draining && !core->down && !core->disk_full;
}

void drain_begin (struct engine *engine)
{
    struct core *core = &engine->core;
    failpoint_pass (FAILPOINT_DRAIN_BEGIN);
    core->draining = true;
    engine->ready = false;
    engine->drain_until_ms = core->now_ms + core->config.limits.drain_ms;
    event_log (EVENT_LOG_INFO, "draining: leaderships are handed over, calls are finished",
        event_log_u64 ("calls", engine->calls.used), event_log_u64 ("leads", replica_leads (core)));
    front_accept (engine->front, false);
    leadership_watch_own (&engine->upkeep);
}

bool drain_over (struct engine *engine)
{
    struct core *core = &engine->core;
    struct calls *calls = &engine->calls;
    if (core->now_ms >= engine->drain_until_ms) {
        event_log (EVENT_LOG_WARN, "not everything could be finished in time", event_log_u64 ("calls", calls->used),
            event_log_u64 ("leads", replica_leads (core)));
        return true;
    }
    calls_end_readers (calls);
    bool led = replica_leads (core) > replica_leads_alone (core) && !core_alone (core);
    /* As long as this node leads something it serves: others may not know the new leaders yet. */
    engine->refusing = !led;
    /* A batch that waits for company holds what others led: without it they would wait for the third replica. */
    bool written = core->at_writer == NULL && store_turn_empty (core->collecting) && !core->after_waiting;
    return !led && calls->used == 0 && written;
}
