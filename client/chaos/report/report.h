/* chaos_report: a run's folder as one self-contained HTML page. client/manual/testing/chaos.md says how to read that
 * page.
 *
 *   report_files.c      reading JSON lines, and recording what is wrong with a file
 *   report_read.c       the folder's files into a struct report, and the checker's verdict on its history
 *   report_series.c     throughput and latency in intervals
 *   report_page.c       the page, with its verdict and tables
 *   report_chart.c      the timeline, as SVG
 *   report_violation.c  the operations around a violation
 *   report_junit.c      the checks as JUnit XML
 *   report_html.c       escaping, and numbers for people
 *
 * A report owns everything that it points to. Not thread-safe. Times are CLOCK_MONOTONIC, as in all files of a run.
 *
 * Invariants
 *   1. Text from a file reaches the page only through report_html_text.
 *   2. The size of the page does not grow with the length of the run. Where it omits something, it says so.
 *   3. A file that is corrupt or cut short is named on the page, which then never says that the run passed.
 */
#ifndef MAITRED_CLIENT_CHAOS_REPORT_H
#define MAITRED_CLIENT_CHAOS_REPORT_H

#include "client/chaos/check/check.h"

#define REPORT_PATH_SIZE 4096
#define REPORT_TEXT_MAX 1200 /* characters of one text */
#define REPORT_INTERVALS_MAX 300
#define REPORT_PROBLEMS_MAX 16 /* more than the files can have */
#define REPORT_NODE_MAX 255
#define REPORT_SHARD_MAX 4096

enum report_result { REPORT_ABSENT, REPORT_PASSED, REPORT_FAILED, REPORT_INCONCLUSIVE };

struct report_period {
    uint64_t begin_ns, end_ns; /* HISTORY_NEVER: not known */
};

struct report_fault {
    struct report_period period;
    uint64_t line; /* of the scenario; 0: a random fault */
    char *kind, *what;
};

/* Anything else that the nemesis logged. */
struct report_event {
    uint64_t at_ns;
    bool defect;
    char *what;
};

/* A node's time as the leader of a shard. Node 0: the shard had no leader. */
struct report_term {
    struct report_period period;
    uint32_t shard, node;
    uint32_t previous; /* the node of the shard's term before this one */
    bool first;        /* there is none before it */
};

struct report_expectation {
    uint64_t line; /* 0: always checked */
    enum report_result result;
    struct report_period period;
    char *text, *detail;
};

struct report_provider {
    char *name;
    uint64_t shard;
};

struct report_call {
    struct report_period period;
    enum history_end end;
};

struct report_latency {
    size_t count;
    uint64_t median_ns, p99_ns, max_ns;
};

struct report_interval {
    uint64_t by_end[HISTORY_UNKNOWN + 1]; /* calls that ended in it */
    struct report_latency latency;        /* of the answered calls that began in it */
};

/* The calls of one source. */
struct report_series {
    struct report_call *calls;
    size_t calls_count, calls_size;
    uint64_t by_end[HISTORY_UNKNOWN + 1];
    struct report_latency latency;
    struct report_interval intervals[REPORT_INTERVALS_MAX];
    size_t count;
    uint64_t interval_ns;
};

struct report {
    const char *dir;
    uint64_t begin_ns, end_ns; /* of the timeline; begin_ns < end_ns */
    uint64_t healed_ns;
    unsigned files;                          /* that were found */
    char problems[REPORT_PROBLEMS_MAX][400]; /* with the files */
    size_t problems_count;

    enum report_result result; /* what the runner says */
    char *scenario, *command, *network, *seed;
    uint64_t nodes, shards;
    struct report_expectation *expectations;
    size_t expectations_count, expectations_size;
    struct report_provider *providers;
    size_t providers_count, providers_size;

    struct report_fault *faults;
    size_t faults_count, faults_size;
    struct report_event *events;
    size_t events_count, events_size, defects;
    struct report_term *terms; /* in the order in which they began */
    size_t terms_count, terms_size;
    size_t newest_terms[REPORT_SHARD_MAX + 1]; /* by shard: index + 1 */
    uint32_t nodes_seen, shards_seen;          /* the highest leader; the highest shard + 1 */

    struct history history;
    bool checked;
    struct check_report check;
    struct report_series load, own; /* of history.jsonl; of calls.jsonl */
};

/* ---- report_files.c */

/* NULL if the folder has no such file, or if it cannot be opened, which is recorded as a problem. */
FILE *report_file_open (struct report *report, const char *name);
/* Passes each line to `take`, which returns false if it is invalid. False: the file was not opened. */
bool report_file_lines (
    struct report *report, const char *name, bool (*take) (struct report *report, const struct json_line *line));
__attribute__ ((format (printf, 2, 3))) void report_problem (struct report *report, const char *format, ...);
/* A string or number as text that the caller must free. NULL: the line has no such member. */
char *report_json_text (const struct json_line *line, const char *key);
bool report_json_is (const struct json_line *line, const char *key, const char *value);
/* False, and *value is unchanged: the line has no such member, or it is no number up to `max`. */
bool report_json_u64 (const struct json_line *line, const char *key, uint64_t max, uint64_t *value);

/* ---- report_read.c */

/* The report borrows `dir`. The checker gets `limit_ns`. report->files is 0 if the folder is not that of a run. */
struct report *report_new (const char *dir, uint64_t limit_ns);
void report_destroy (struct report **report);

/* ---- report_series.c */

/* The smallest of 1, 2, 5, 10, 20 and so on that is at least `least`. */
uint64_t report_round_step (uint64_t least);
void report_series_compute (const struct report *report, struct report_series *series);

/* ---- report_page.c, report_junit.c, report_chart.c, report_violation.c */

enum report_result report_overall_result (const struct report *report);
void report_junit_write (FILE *out, const struct report *report);
void report_page_write (FILE *out, const struct report *report);
void report_chart_faults (FILE *out, const struct report *report);
void report_chart_throughput (FILE *out, const struct report *report, const struct report_series *series);
void report_chart_latency (FILE *out, const struct report *report, const struct report_series *series);
void report_chart_leaders (FILE *out, const struct report *report);
void report_violations_write (FILE *out, const struct report *report);
/* When the last of its operations ended, not counting the final reads. HISTORY_NEVER: it has no others. */
uint64_t report_violation_ns (const struct report *report, const struct check_violation *violation);

/* ---- report_html.c */

struct report_word {
    char text[48]; /* HTML */
};

void report_html_text (FILE *out, const char *text);
/* If `shown` is less than `total`, says so and names the file that has them all. */
void report_html_omitted (FILE *out, size_t shown, size_t total, const char *things, const char *file);
struct report_word report_count (uint64_t count);
struct report_word report_duration (uint64_t ns);
/* Seconds from the start of the timeline. */
struct report_word report_time (const struct report *report, uint64_t at_ns);

#endif
