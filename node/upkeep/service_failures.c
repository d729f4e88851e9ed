#include "node/upkeep/service_failures.h"

#include <signal.h>
#include <stdio.h>

#include "node/core/event_log.h"
#include "node/failpoint/failpoint.h"

static struct caught {
    int number;
    const char *name;
    struct sigaction previous;
} caught[] = {{SIGSEGV, "segmentation fault"}, {SIGBUS, "bus error"}, {SIGFPE, "arithmetic error"}};

#define CAUGHT_COUNT (sizeof caught / sizeof *caught)

static void on_fault (int number)
{
    for (size_t i = 0; i < CAUGHT_COUNT; i++) {
        if (caught[i].number != number)
            continue;
        guard_fail ((struct guard_failure){.check = caught[i].name});
        sigaction (number, &caught[i].previous, NULL);
        raise (number);
    }
}

void service_failures_catch_signals (void)
{
    struct sigaction action = {.sa_handler = on_fault, .sa_flags = SA_NODEFER};
    for (size_t i = 0; i < CAUGHT_COUNT; i++)
        sigaction (caught[i].number, &action, &caught[i].previous);
}

void service_failures_describe (const struct guard_failure *cause, char text[SERVICE_CHECK_BYTES])
{
    if (cause->file == NULL) {
        snprintf (text, SERVICE_CHECK_BYTES, "%s", cause->check);
        return;
    }
    const char *slash = strrchr (cause->file, '/');
    snprintf (
        text, SERVICE_CHECK_BYTES, "%s:%d: %s", slash != NULL ? slash + 1 : cause->file, cause->line, cause->check);
}

void service_failures_log (struct core *core, uint32_t shard, const struct shard_effects *effects)
{
    for (size_t i = 0; i < effects->failures_count; i++) {
        const struct shard_failure *failure = &effects->failures[i];
        char check[SERVICE_CHECK_BYTES];
        service_failures_describe (&failure->cause, check);
        core->counters.service_failures++;
        if (failure->stage == SHARD_STAGE_APPLY)
            event_log (EVENT_LOG_ERROR,
                "replica is stalled: a log entry fails a check; see client/manual/operators/failures.md",
                event_log_u64 ("shard", shard), event_log_u64 ("entry", failure->index),
                event_log_text ("check", check));
        else if (failure->method != NULL)
            event_log (EVENT_LOG_ERROR, "a call failed a check and changed nothing; please report this bug",
                event_log_u64 ("shard", shard), event_log_text ("method", failure->method->name),
                event_log_id ("request", &failure->request_id), event_log_text ("check", check));
        else
            event_log (EVENT_LOG_ERROR,
                "background work failed a check and will be tried again; please report this bug",
                event_log_u64 ("shard", shard), event_log_text ("check", check));
    }
}

uint32_t service_failures_stalled (const struct core *core)
{
    uint32_t stalled = 0;
    for (uint32_t shard = 0; shard <= core->config.shards; shard++) {
        struct shard_status status;
        if (core->replicas[shard] == NULL)
            continue;
        shard_status_get (core->replicas[shard]->core, &status);
        stalled += status.stalled_index != 0;
    }
    return stalled;
}

void service_failures_probe (void *context, enum shard_stage stage)
{
    (void) context;
    if (stage == SHARD_STAGE_READ)
        failpoint_pass (FAILPOINT_SERVICE_READ);
    else if (stage == SHARD_STAGE_APPLY)
        failpoint_pass (FAILPOINT_SERVICE_APPLY);
    if (stage != SHARD_STAGE_TRIAL)
        return;
    failpoint_pass (FAILPOINT_SERVICE_TRIAL);
    if (failpoint (FAILPOINT_SERVICE_SEGFAULT))
        raise (SIGSEGV);
}
