#include "node/calls/long_calls.h"

#define WINDOW_MS 100
#define STRETCH_US 500 /* no further step of a queue begins in a loop iteration after this time */
#define CREDIT_US_MAX 20000
#define DEBT_US_MAX 200000
#define READ_ALLOWANCE METER_MS
#define WRITE_ALLOWANCE (5 * METER_MS)

/* The parts of the loop's time that long calls get, by the number of short calls in a window. */
static const struct {
    uint64_t load_min;
    uint32_t reads_percent, writes_percent;
} shares[] = {{200, 12, 6}, {10, 33, 17}, {0, 100, 50}};

static void choose_shares (struct long_calls *self, struct core *core)
{
    uint64_t load = core->read_queue->short_calls + core->write_queue->short_calls;
    self->load = load > self->load ? load : self->load;
    size_t row = 0;
    while (self->load < shares[row].load_min)
        row++;
    self->reads.percent = shares[row].reads_percent;
    self->writes.percent = shares[row].writes_percent;
    if (core->now_ms < self->window_ms + WINDOW_MS)
        return;
    /* It sinks slowly: short calls that were held up by a long write must not make the node look idle. */
    self->load = self->load * 3 / 4;
    self->window_ms = core->now_ms;
    core->read_queue->short_calls = core->write_queue->short_calls = 0;
}

static void add_credit (struct time_share *share, struct call_queue *queue, uint64_t elapsed_us)
{
    int64_t credit_us =
        share->credit_us + (int64_t) (elapsed_us * share->percent / 100) - (int64_t) (queue->excess / METER_US);
    share->credit_us = credit_us > CREDIT_US_MAX ? CREDIT_US_MAX : credit_us < -DEBT_US_MAX ? -DEBT_US_MAX : credit_us;
    queue->excess %= METER_US;
}

void long_calls_credit (struct long_calls *self, struct core *core)
{
    uint64_t elapsed_us = (core->now_us - self->credited_us) / 100 * 100;
    self->credited_us += elapsed_us;
    choose_shares (self, core);
    add_credit (&self->reads, core->read_queue, elapsed_us);
    add_credit (&self->writes, core->write_queue, elapsed_us);
}

static void run_queue (struct core *core, struct call_queue *queue, struct time_share *share, uint64_t allowance)
{
    if (share->credit_us > 0 && queue->count > 0) {
        uint64_t began_us = clock_us (), spent_us = 0;
        for (; queue->count > 0 && spent_us < STRETCH_US; spent_us = clock_us () - began_us) {
            struct shard_event event = {.type = SHARD_EVENT_QUEUED, .queued = call_queue_next (queue, core->now_ms)};
            replica_step (core, replica_of (core, event.queued->shard), &event);
        }
        share->credit_us -= (int64_t) spent_us;
        core->counters.long_call_us += spent_us;
    }
    /* While others wait for their turn, a new call does not pass them. */
    queue->allowance = share->credit_us > 0 && queue->count == 0 ? allowance : 0;
}

void long_calls_pump (struct long_calls *self, struct core *core)
{
    run_queue (core, core->read_queue, &self->reads, READ_ALLOWANCE);
    run_queue (core, core->write_queue, &self->writes, WRITE_ALLOWANCE);
}

static uint64_t credit_ms (const struct time_share *share, const struct core *core)
{
    if (share->credit_us >= 0 || share->percent == 100)
        return core->now_ms;
    return core->now_ms + 1 + (uint64_t) -share->credit_us / 10 / share->percent;
}

uint64_t long_calls_reads_ms (const struct long_calls *self, const struct core *core)
{
    return credit_ms (&self->reads, core);
}

uint64_t long_calls_due_ms (const struct long_calls *self, const struct core *core)
{
    uint64_t reads_ms = core->read_queue->count > 0 ? credit_ms (&self->reads, core) : UINT64_MAX;
    uint64_t writes_ms = core->write_queue->count > 0 ? credit_ms (&self->writes, core) : UINT64_MAX;
    return reads_ms < writes_ms ? reads_ms : writes_ms;
}
