/* Runs the services as a shard does, and keeps the highest costs of each method. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "node/shard/call_queue.h"
#include "schemas/runtime/placement_hash.h"
#include "test/bench/worst/worst.h"
#include "test/support/rules_in_force.h"

#define TIMERS METHOD_COUNT /* the row of the entries that no call causes */
#define SLICE_WORK_MAX (2 * METER_MS)
#define NOTABLE_NS METER_MS
#define SLOW_WRITE_NS (10 * METER_MS)
#define NOTABLE_BYTES 65536
#define COLUMNS 80

struct cost {
    uint64_t work, ns, slice_work, slice_ns;
};

struct row {
    const struct method *method; /* NULL: the timers */
    struct cost most;
    double ratio; /* the highest of time to work, among calls of notable time */
    unsigned line, ratio_line, failed_line;
    uint64_t ceiling;
    size_t logged_bytes; /* the most rows that it wrote */
    bool ran, answered;
};

/* A read if it has an input, otherwise a log entry. */
struct run {
    struct calls_shard *shard;
    const struct read_input *input;
    struct bytes payload;
    struct overlay writes;
    struct services_reply reply;
    struct guard_failure cause;
    bool failed;
};

static struct row rows[METHOD_COUNT + 1];
static unsigned script_line;
static bool keeps_writes;
static uint64_t last_ns;
static uint64_t default_ceiling = UINT64_MAX;

static uint64_t thread_ns (void)
{
    struct timespec now;
    clock_gettime (CLOCK_THREAD_CPUTIME_ID, &now);
    return (uint64_t) now.tv_sec * 1000000000 + (uint64_t) now.tv_nsec;
}

static uint64_t larger (uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

static struct cost run_read (struct run *run)
{
    static struct row_history history;
    struct long_read *read = run->shard->world->long_read;
    struct cost cost = {0};
    bool ended = false;
    long_read_stop (read);
    long_read_start (read, run->input, &run->shard->rows, &history, run->shard->index);
    for (uint64_t begin = thread_ns (); !ended && cost.work < call_budgets_read.total;) {
        ended = long_read_run (read, call_budgets_read.slice);
        uint64_t ns = thread_ns () - begin;
        cost = (struct cost){
            read->work, ns, larger (cost.slice_work, read->work - cost.work), larger (cost.slice_ns, ns - cost.ns)};
    }
    run->reply =
        ended ? read->reply : (struct services_reply){.status = STATUS_FAILED_PRECONDITION, .reason = "TOO_MUCH_WORK"};
    run->failed = ended && read->failed;
    run->cause = read->cause;
    return cost;
}

static void apply_guarded (void *argument)
{
    struct run *run = argument;
    struct calls_shard *shard = run->shard;
    enum status status = machine_execute (
        &shard->config, &run->writes.state, run->payload, shard->index + 1, &shard->world->service_arena, &run->reply);
    maitre_assert (status == STATUS_OK);
}

static struct cost run_entry (struct run *run)
{
    overlay_drop (&run->writes, UINT64_MAX);
    arena_reset (&run->shard->world->service_arena);
    uint64_t begin = thread_ns (), mark = meter.used;
    run->failed = !guard_run (apply_guarded, run, &run->cause);
    return (struct cost){.work = meter.used - mark, .ns = thread_ns () - begin};
}

static const char *name_of (const struct row *row)
{
    return row->method != NULL ? row->method->name : "(timers)";
}

static double ratio_of (struct cost cost)
{
    return cost.ns >= NOTABLE_NS ? (double) cost.ns / (double) larger (cost.work, 1) : 0;
}

static void measure (const struct method *method, struct run *run, struct cost (*once) (struct run *run))
{
    struct row *row = &rows[method != NULL ? method - methods : TIMERS];
    struct cost cost = once (run);
    last_ns = cost.ns;
    /* A new record may be the machine's noise, so the better of two runs counts. */
    if (cost.ns > row->most.ns || cost.slice_ns > row->most.slice_ns || ratio_of (cost) > row->ratio) {
        uint64_t used = meter.used;
        struct cost again = once (run);
        meter.used = used; /* it steers the drawn requests, which must not depend on timing */
        cost.ns = again.ns < cost.ns ? again.ns : cost.ns;
        cost.slice_ns = again.slice_ns < cost.slice_ns ? again.slice_ns : cost.slice_ns;
    }
    if (cost.ns > row->most.ns)
        row->line = script_line;
    if (ratio_of (cost) > row->ratio) {
        row->ratio = ratio_of (cost);
        row->ratio_line = script_line;
    }
    row->most = (struct cost){larger (row->most.work, cost.work), larger (row->most.ns, cost.ns),
        larger (row->most.slice_work, cost.slice_work), larger (row->most.slice_ns, cost.slice_ns)};
    if (run->failed) {
        if (row->failed_line != script_line)
            fprintf (stderr, "line %u: %s fails at %s:%d: %s\n", script_line, name_of (row), run->cause.file,
                run->cause.line, run->cause.check);
        row->failed_line = script_line;
        run->reply = (struct services_reply){.status = STATUS_ABORTED, .reason = "FAILED"};
    }
    row->ran = true;
    row->answered |= run->reply.status == STATUS_OK;
}

static void measure_read (struct calls_shard *shard, const struct read_input *input, struct services_reply *reply)
{
    if (input->method->class == METHOD_FANOUT) /* the generator chooses any shard */
        shard = &shard->world->shards[placement_shard (placement_hash_group (bytes_text (WORST_GROUP)), CALLS_SHARDS)];
    struct read_input routed = *input;
    struct run run = {.shard = shard, .input = &routed};
    routed.config = &shard->config;
    measure (input->method, &run, run_read);
    *reply = run.reply;
}

static size_t logged_bytes (const struct overlay *writes)
{
    struct buffer logged = {0};
    struct bytes key, value;
    for (size_t i = 0; i < writes->count; i++) {
        if (overlay_row_at (writes, i, &key, &value))
            rows_add_put (&logged, key, value);
        else
            rows_add_remove (&logged, key);
    }
    size_t len = logged.len;
    buffer_close (&logged);
    return len;
}

static void measure_entry (struct calls_shard *shard, struct bytes payload, struct calls_call *call)
{
    struct run run = {.shard = shard, .payload = payload};
    arena_reset (&shard->world->entry_arena);
    overlay_init (&run.writes, &shard->rows);
    run.writes.metered = true;
    measure (call != NULL ? call->method : NULL, &run, run_entry);
    struct row *row = &rows[call != NULL ? call->method - methods : TIMERS];
    row->logged_bytes = larger (row->logged_bytes, logged_bytes (&run.writes));
    if (keeps_writes && !run.failed) {
        overlay_commit (&run.writes);
        shard->index++;
    }
    overlay_close (&run.writes);
    if (call != NULL)
        call->reply = run.reply;
}

void worst_measure (struct calls_world *world, unsigned line, bool keep_writes)
{
    for (size_t i = 0; i < METHOD_COUNT; i++)
        rows[i].method = &methods[i];
    world->read = measure_read;
    world->apply = measure_entry;
    script_line = line;
    keeps_writes = keep_writes;
}

uint64_t worst_measure_last_ns (void)
{
    return last_ns;
}

void worst_measure_ceiling (const struct method *method, uint64_t work)
{
    *(method != NULL ? &rows[method - methods].ceiling : &default_ceiling) = work;
}

/* ---- the report */

static bool is_local (const struct row *row)
{
    return row->method != NULL && row->method->class == METHOD_LOCAL;
}

static bool is_write (const struct row *row)
{
    return row->method == NULL || row->method->class == METHOD_WRITE || row->method->class == METHOD_SYSTEM_WRITE;
}

static bool is_slow_write (const struct row *row)
{
    return is_write (row) && row->most.ns > SLOW_WRITE_NS;
}

static bool was_only_refused (const struct row *row)
{
    return row->ran && !row->answered;
}

static bool never_ran (const struct row *row)
{
    return !row->ran && !is_local (row);
}

static bool has_failed (const struct row *row)
{
    return row->failed_line != 0;
}

static bool has_long_slice (const struct row *row)
{
    return row->most.slice_work > SLICE_WORK_MAX;
}

static bool exceeds_ceiling (const struct row *row)
{
    return row->most.work > (row->ceiling != 0 ? row->ceiling : default_ceiling);
}

static size_t print_names (const char *title, bool (*fits) (const struct row *row))
{
    size_t count = 0, column = COLUMNS;
    for (const struct row *row = rows; row <= rows + TIMERS; row++) {
        if (!fits (row))
            continue;
        if (count++ == 0)
            printf ("\n%s:", title);
        if (column + 1 + strlen (name_of (row)) > COLUMNS)
            column = (size_t) printf ("\n ");
        column += (size_t) printf (" %s", name_of (row));
    }
    if (count > 0)
        putchar ('\n');
    return count;
}

static int compare_times (const void *left, const void *right)
{
    const struct row *a = left, *b = right;
    return (a->most.ns < b->most.ns) - (a->most.ns > b->most.ns);
}

/* A later release may add to a command's rows, so each must stay well below the limit. */
static bool logs_too_much (const struct row *row)
{
    return row->logged_bytes > COMMAND_ROWS_BYTES_MAX / 2;
}

static void print_row (const struct row *row)
{
    char slice[24] = "write";
    if (!is_write (row))
        snprintf (slice, sizeof slice, "%.2f", (double) row->most.slice_ns / METER_MS);
    printf ("%-27s %9.1f %9.1f %5u %9s %9.1f %5u\n", name_of (row), (double) row->most.work / METER_MS,
        (double) row->most.ns / METER_MS, row->line, slice, row->ratio, row->ratio_line);
}

bool worst_measure_report (void)
{
    qsort (rows, CALLS_COUNT (rows), sizeof *rows, compare_times);
    printf ("%-27s %9s %9s %5s %9s %9s %5s\n", "METHOD", "WORK MS", "CPU MS", "LINE", "SLICE MS", "CPU/WORK", "LINE");
    for (const struct row *row = rows; row <= rows + TIMERS; row++)
        if (row->most.ns >= NOTABLE_NS || exceeds_ceiling (row))
            print_row (row);
    printf ("\n%-27s %9s\n", "METHOD", "ROWS KIB");
    for (const struct row *row = rows; row <= rows + TIMERS; row++)
        if (row->logged_bytes >= NOTABLE_BYTES)
            printf ("%-27s %9zu\n", name_of (row), row->logged_bytes / 1024);
    print_names ("Writes over 10 ms", is_slow_write);
    print_names ("Only ever refused", was_only_refused);
    print_names ("Not measured, because the node answers them without a service", is_local);
    size_t errors = print_names ("error: never reached a service", never_ran);
    errors += print_names ("error: failed an assertion", has_failed);
    errors += print_names ("error: a slice counted more than 2 ms of work", has_long_slice);
    errors += print_names ("error: counted more work than the ceiling", exceeds_ceiling);
    errors += print_names ("error: wrote more than half of the rows that a command may", logs_too_much);
    return errors == 0;
}
