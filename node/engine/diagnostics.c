/* cluster.Diagnostics: what this node contributes to a support bundle. Nothing in it is secret or comes from a user. */
#include <inttypes.h>
#include <stdio.h>

#include "node/engine/engine_internal.h"

#define SETTINGS_BYTES 1024

static void write_settings (const struct node_config *config, char text[SETTINGS_BYTES])
{
    const struct node_limits *limits = &config->limits;
    snprintf (text, SETTINGS_BYTES,
        "version = %s\nshards = %u\nreplication = %u\ncurve = %d\nfounded = %d\njoined = %d\nfaults = %d\n"
        "replace_after_s = %u\ncalls = %u\nconnections = %u\nrate_per_s = %u\nmemory_mib = %" PRIu64 "\n"
        "disk_free_min_bytes = %" PRIu64 "\ncall_ms = %u\nflush_ms = %u\nflush_bytes = %" PRIu64 "\n"
        "scrub_ms = %" PRIu64 "\nbackup_age_hours = %u\n",
        config->version, config->shards, config->replication, config->curve, config->founded, config->joined,
        config->faults, config->replace_after_s, limits->calls, limits->connections, limits->rate_per_s,
        limits->memory_mib, limits->disk_free_min_bytes, limits->call_ms, limits->flush_ms, limits->flush_bytes,
        limits->scrub_ms, limits->backup_age_hours);
}

void diagnostics_answer (struct engine *engine, struct call *call)
{
    struct core *core = &engine->core;
    char settings[SETTINGS_BYTES];
    if ((call->principal.roles & (ROLE_OPERATOR | ROLE_ADMIN)) == 0) {
        call_refuse (&engine->calls, call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators see a node's metrics and log; ask one", 0);
        return;
    }
    arena_reset (&core->arena);
    char *metrics = arena_alloc (&core->arena, METRICS_PAGE_BYTES),
         *log = arena_alloc (&core->arena, EVENT_LOG_RECENT_BYTES);
    maitre_assert (metrics != NULL && log != NULL);
    write_settings (&core->config, settings);
    struct diagnostics_reply reply = {
        .node = core->config.node,
        .settings = bytes_text (settings),
        .metrics = bytes_of (metrics, metrics_write (engine, metrics).len),
        .log = bytes_of (log, event_log_recent (log)),
    };
    call_answer_value (&engine->calls, call, &reply);
}
