/* The timeline: faults, throughput, latency and leaders as SVG charts over one time axis.
 *
 * A chart is as wide as the page. Labels are placed by percentages, so they keep their size on a phone. Shapes are
 * drawn in an inner SVG that is stretched to the width, and whose x unit is one of COLUMNS columns. Everything is
 * reduced to these columns, so a run of a day takes no more bytes than one of a minute.
 */
#include <math.h>

#include "client/chaos/report/report.h"

#define COLUMNS 600
#define PLOT_PX 130
#define AXIS_PX 22
#define LANE_PX 26
#define ROW_PX 17
#define LANES_MAX 32
#define NUMBERED_FAULTS_MAX 20
#define SHARD_ROWS_MAX 33
#define LABEL_COLUMNS_MIN 24 /* a leadership that is narrower has no space for the node's number */
#define FINDINGS_MAX 64
#define TICKS_MAX 7
#define NODE_COLOURS 10

/* ---- the time axis */

static double fraction (const struct report *report, uint64_t at_ns)
{
    if (at_ns <= report->begin_ns)
        return 0;
    if (at_ns >= report->end_ns)
        return 1;
    return (double) (at_ns - report->begin_ns) / (double) (report->end_ns - report->begin_ns);
}

static size_t column (const struct report *report, uint64_t at_ns)
{
    size_t index = (size_t) (fraction (report, at_ns) * COLUMNS);
    return index < COLUMNS ? index : COLUMNS - 1;
}

/* However short the period is, it fills one column. */
static void fill (const struct report *report, uint32_t columns[COLUMNS], struct report_period period, uint32_t value)
{
    if (period.end_ns < report->begin_ns || period.begin_ns > report->end_ns)
        return;
    for (size_t i = column (report, period.begin_ns), last = column (report, period.end_ns); i <= last; i++)
        columns[i] = value;
}

static size_t run_length (const uint32_t columns[COLUMNS], size_t from)
{
    size_t len = 1;
    while (from + len < COLUMNS && columns[from + len] == columns[from])
        len++;
    return len;
}

/* One path for all columns that have the value. */
static void draw_columns (
    FILE *out, const uint32_t columns[COLUMNS], uint32_t value, const char *class, size_t y, size_t height)
{
    bool any = false;
    for (size_t i = 0, len = 0; i < COLUMNS; i += len) {
        len = run_length (columns, i);
        if (columns[i] != value)
            continue;
        if (!any)
            fprintf (out, "<path class=\"%s\" d=\"", class);
        any = true;
        fprintf (out, "M%zu %zuh%zuv%zuH%zuz", i, y, len, height, i);
    }
    if (any)
        fputs ("\"/>\n", out);
}

static void shade_faults (FILE *out, const struct report *report, size_t height)
{
    uint32_t columns[COLUMNS] = {0};
    for (size_t i = 0; i < report->faults_count; i++)
        fill (report, columns, report->faults[i].period, 1);
    draw_columns (out, columns, 1, "shade", 0, height);
}

/* Opens the chart, and in it the stretched SVG for its shapes. */
static void chart_open (FILE *out, const char *name, const char *description, size_t height)
{
    fprintf (out, "<div class=chart><svg class=%s role=img aria-label=\"%s\" width=\"100%%\" height=\"%zu\">\n", name,
        description, height + AXIS_PX);
    fprintf (out, "<svg width=\"100%%\" height=\"%zu\" viewBox=\"0 0 %d %zu\" preserveAspectRatio=\"none\">\n", height,
        COLUMNS, height);
}

static void shapes_close (FILE *out)
{
    fputs ("</svg>\n", out);
}

static void mark_finding (FILE *out, const struct report *report, uint64_t at_ns, size_t height)
{
    double x = 100 * fraction (report, at_ns);
    if (at_ns != HISTORY_NEVER)
        fprintf (out, "<line class=finding x1=\"%.2f%%\" x2=\"%.2f%%\" y2=\"%zu\"/>\n", x, x, height);
}

/* Draws the time axis and the lines of violations and failed expectations, and closes the chart. */
static void chart_close (FILE *out, const struct report *report, size_t height)
{
    uint64_t span_ns = report->end_ns - report->begin_ns, step_ns = report_round_step (span_ns / TICKS_MAX + 1);
    for (uint64_t at_ns = 0; at_ns <= span_ns; at_ns += step_ns) {
        double x = 100 * fraction (report, report->begin_ns + at_ns);
        fprintf (out, "<line class=grid x1=\"%.2f%%\" x2=\"%.2f%%\" y2=\"%zu\"/>", x, x, height + 4);
        fprintf (out, "<text class=mid x=\"%.2f%%\" y=\"%zu\">%.10g s</text>\n", x, height + 16, (double) at_ns / 1e9);
    }
    for (size_t i = 0; i < report->check.violations_count; i++)
        mark_finding (out, report, report_violation_ns (report, &report->check.violations[i]), height);
    for (size_t i = 0; i < report->expectations_count && i < FINDINGS_MAX; i++)
        if (report->expectations[i].result == REPORT_FAILED) {
            mark_finding (out, report, report->expectations[i].period.begin_ns, height);
            mark_finding (out, report, report->expectations[i].period.end_ns, height);
        }
    fputs ("</svg></div>\n", out);
}

static void level (FILE *out, double y, const char *label)
{
    fprintf (out, "<line class=grid x2=\"100%%\" y1=\"%.1f\" y2=\"%.1f\"/>", y, y);
    fprintf (out, "<text class=left x=\"-6\" y=\"%.1f\">%s</text>\n", y + 4, label);
}

static void key (FILE *out, const char *class, const char *label)
{
    fprintf (out, "<span><i class=\"%s\"></i>%s</span> ", class, label);
}

/* ---- faults */

/* The lane of a kind of fault. The last lane takes all kinds that find no other. */
static size_t lane_of (const char *lanes[LANES_MAX], size_t *count, const char *kind)
{
    size_t lane = 0;
    while (lane < *count && strcmp (lanes[lane], kind) != 0)
        lane++;
    if (lane < *count)
        return lane;
    if (*count == LANES_MAX) {
        lanes[LANES_MAX - 1] = "others";
        return LANES_MAX - 1;
    }
    lanes[*count] = kind;
    return (*count)++;
}

void report_chart_faults (FILE *out, const struct report *report)
{
    const char *lanes[LANES_MAX];
    uint32_t columns[LANES_MAX][COLUMNS] = {{0}};
    size_t count = 0;
    for (size_t i = 0; i < report->faults_count; i++)
        fill (report, columns[lane_of (lanes, &count, report->faults[i].kind)], report->faults[i].period, 1);
    chart_open (out, "faults", "When each kind of fault was active", count * LANE_PX);
    shade_faults (out, report, count * LANE_PX);
    for (size_t lane = 0; lane < count; lane++)
        draw_columns (out, columns[lane], 1, "fault", lane * LANE_PX + 14, 9);
    shapes_close (out);
    for (size_t lane = 0; lane < count; lane++) {
        fprintf (out, "<text class=left x=\"-6\" y=\"%zu\">", lane * LANE_PX + 22);
        report_html_text (out, lanes[lane]);
        fputs ("</text>\n", out);
    }
    for (size_t i = 0; i < report->faults_count && report->faults_count <= NUMBERED_FAULTS_MAX; i++)
        fprintf (out, "<text x=\"%.2f%%\" y=\"%zu\">%zu</text>\n",
            100 * fraction (report, report->faults[i].period.begin_ns),
            lane_of (lanes, &count, report->faults[i].kind) * LANE_PX + 11, i + 1);
    chart_close (out, report, count * LANE_PX);
}

/* ---- throughput */

static double interval_x (const struct report *report, const struct report_series *series, size_t index)
{
    return COLUMNS * fraction (report, report->begin_ns + index * series->interval_ns);
}

/* Calls per second that ended in one of the ways up to `last`. The last interval may be shorter than the others, but
 * counts as at least half of one, because a few calls in a sliver of time would set the scale. */
static double rate (
    const struct report *report, const struct report_series *series, size_t index, enum history_end last)
{
    uint64_t calls = 0, length_ns = report->end_ns - report->begin_ns - index * series->interval_ns;
    for (unsigned end = 0; end <= last; end++)
        calls += series->intervals[index].by_end[end];
    length_ns = length_ns < series->interval_ns ? length_ns : series->interval_ns;
    length_ns = length_ns > series->interval_ns / 2 ? length_ns : series->interval_ns / 2;
    return (double) calls * 1e9 / (double) length_ns;
}

static void draw_area (FILE *out, const struct report *report, const struct report_series *series,
    enum history_end last, const char *class, double top)
{
    fprintf (out, "<path class=%s d=\"M0 %d", class, PLOT_PX);
    for (size_t i = 0; i < series->count; i++)
        fprintf (out, "V%.1fH%.1f", PLOT_PX * (1 - rate (report, series, i, last) / top),
            interval_x (report, series, i + 1));
    fprintf (out, "V%dz\"/>\n", PLOT_PX);
}

void report_chart_throughput (FILE *out, const struct report *report, const struct report_series *series)
{
    double highest = 0;
    for (size_t i = 0; i < series->count; i++) {
        double all = rate (report, series, i, HISTORY_UNKNOWN);
        highest = all > highest ? all : highest;
    }
    uint64_t step = report_round_step ((uint64_t) (highest / 5) + 1), steps = (uint64_t) highest / step + 1;
    double top = (double) (step * steps);
    fputs ("<p class=keys>", out);
    key (out, "ok", "succeeded");
    key (out, "refused", "refused, such as sold out");
    key (out, "lost", "failed or no answer");
    fputs ("</p>\n", out);
    chart_open (out, "throughput", "Calls per second over time", PLOT_PX);
    shade_faults (out, report, PLOT_PX);
    draw_area (out, report, series, HISTORY_UNKNOWN, "lost", top);
    draw_area (out, report, series, HISTORY_REFUSED, "refused", top);
    draw_area (out, report, series, HISTORY_OK, "ok", top);
    shapes_close (out);
    for (uint64_t i = 0; i <= steps; i++)
        level (out, PLOT_PX * (1 - (double) i / (double) steps), report_count (i * step).text);
    chart_close (out, report, PLOT_PX);
}

/* ---- latency */

struct scale {
    uint64_t lowest_ns;
    unsigned decades;
};

static double latency_y (struct scale scale, uint64_t ns)
{
    double decades = ns > scale.lowest_ns ? log10 ((double) ns / (double) scale.lowest_ns) : 0;
    return PLOT_PX * (1 - decades / scale.decades);
}

static struct scale latency_scale (const struct report_series *series)
{
    uint64_t fastest_ns = series->latency.median_ns;
    for (size_t i = 0; i < series->count; i++)
        if (series->intervals[i].latency.count > 0 && series->intervals[i].latency.median_ns < fastest_ns)
            fastest_ns = series->intervals[i].latency.median_ns;
    struct scale scale = {.lowest_ns = 10000, .decades = 1};
    while (scale.lowest_ns <= fastest_ns / 10)
        scale.lowest_ns *= 10;
    for (uint64_t top_ns = scale.lowest_ns * 10; top_ns < series->latency.max_ns; top_ns *= 10)
        scale.decades++;
    return scale;
}

/* The line has a gap where no answered call began. */
static void draw_latency (
    FILE *out, const struct report *report, const struct report_series *series, struct scale scale, bool slowest)
{
    bool joined = false;
    fprintf (out, "<path class=\"line %s\" d=\"", slowest ? "slowest" : "median");
    for (size_t i = 0; i < series->count; i++) {
        const struct report_latency *latency = &series->intervals[i].latency;
        double y = latency_y (scale, slowest ? latency->max_ns : latency->median_ns);
        if (latency->count > 0 && joined)
            fprintf (out, "V%.1fH%.1f", y, interval_x (report, series, i + 1));
        else if (latency->count > 0)
            fprintf (out, "M%.1f %.1fH%.1f", interval_x (report, series, i), y, interval_x (report, series, i + 1));
        joined = latency->count > 0;
    }
    fputs ("\"/>\n", out);
}

void report_chart_latency (FILE *out, const struct report *report, const struct report_series *series)
{
    struct scale scale = latency_scale (series);
    fputs ("<p class=keys>", out);
    key (out, "median", "median");
    key (out, "slowest", "slowest call");
    fputs ("</p>\n", out);
    chart_open (out, "latency", "Median and slowest latency over time", PLOT_PX);
    shade_faults (out, report, PLOT_PX);
    draw_latency (out, report, series, scale, true);
    draw_latency (out, report, series, scale, false);
    shapes_close (out);
    uint64_t ns = scale.lowest_ns;
    for (unsigned i = 0; i <= scale.decades; i++, ns *= 10)
        level (out, latency_y (scale, ns), report_duration (ns).text);
    chart_close (out, report, PLOT_PX);
}

/* ---- leaders */

/* Columns hold the leader's number. A period without a leader is drawn last, so that no failover is hidden. */
static void leader_columns (const struct report *report, uint32_t shard, uint32_t columns[COLUMNS])
{
    memset (columns, 0, COLUMNS * sizeof *columns);
    for (int pass = 0; pass < 2; pass++)
        for (size_t i = 0; i < report->terms_count; i++) {
            const struct report_term *term = &report->terms[i];
            if (term->shard == shard && (term->node == 0) == (pass == 1))
                fill (report, columns, term->period, term->node);
        }
}

static void leader_keys (FILE *out, const struct report *report)
{
    fputs ("<p class=keys>", out);
    for (uint32_t node = 1; node <= report->nodes_seen; node++)
        fprintf (out, "<span><i class=n%u></i>node %u</span> ", node % NODE_COLOURS, node);
    key (out, "none", "no leader");
    fputs ("</p>\n", out);
}

/* The shards that get a row: those of the scenario's providers, then the lowest. Returns how many. */
static size_t choose_shards (const struct report *report, uint32_t shards[SHARD_ROWS_MAX])
{
    bool chosen[REPORT_SHARD_MAX + 1] = {false};
    size_t count = 0;
    for (size_t i = 0; i < report->providers_count + report->shards_seen && count < SHARD_ROWS_MAX; i++) {
        uint64_t shard = i < report->providers_count ? report->providers[i].shard : i - report->providers_count;
        if (!chosen[shard] && shard < report->shards_seen)
            shards[count++] = (uint32_t) shard;
        chosen[shard] = true;
    }
    return count;
}

static void label_row (FILE *out, uint32_t shard, const uint32_t columns[COLUMNS], size_t y)
{
    fprintf (out, "<text class=left x=\"-6\" y=\"%zu\">", y);
    if (shard == 0)
        fputs ("system</text>", out);
    else
        fprintf (out, "shard %u</text>", shard);
    for (size_t i = 0, len = 0; i < COLUMNS; i += len) {
        len = run_length (columns, i);
        if (columns[i] != 0 && len >= LABEL_COLUMNS_MIN)
            fprintf (out, "<text class=mid x=\"%.1f%%\" y=\"%zu\">%u</text>",
                100 * ((double) i + (double) len / 2) / COLUMNS, y, columns[i]);
    }
    fputc ('\n', out);
}

void report_chart_leaders (FILE *out, const struct report *report)
{
    uint32_t columns[SHARD_ROWS_MAX][COLUMNS], shards[SHARD_ROWS_MAX];
    size_t rows = choose_shards (report, shards);
    leader_keys (out, report);
    chart_open (out, "leaders", "The leader of each shard over time", rows * ROW_PX);
    for (size_t row = 0; row < rows; row++) {
        leader_columns (report, shards[row], columns[row]);
        for (uint32_t node = 0; node <= report->nodes_seen; node++) {
            char class[16] = "none";
            if (node > 0)
                snprintf (class, sizeof class, "n%u", node % NODE_COLOURS);
            draw_columns (out, columns[row], node, class, row * ROW_PX, ROW_PX - 2);
        }
    }
    shapes_close (out);
    for (size_t row = 0; row < rows; row++)
        label_row (out, shards[row], columns[row], row * ROW_PX + 12);
    chart_close (out, report, rows * ROW_PX);
    report_html_omitted (out, rows, report->shards_seen, "shards", "leaders.jsonl");
}
