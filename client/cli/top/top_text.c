/* The overview as lines of text. Colour adds nothing that the characters do not say. */
#include <inttypes.h>
#include <stdlib.h>

#include "client/cli/top/top.h"
#include "client/formats/text.h"

#define WORD_BYTES 32
#define BELIEFS_COLUMN 56
#define GRID_COLUMN 9
#define EVENT_COLUMN 25
#define ELECTIONS_IN_ALL 4
#define NODES_SPACIOUS 6 /* with more, the elections come first, so that they are on the first screen */
#define LAG_SHOWN 10     /* a follower under load is always a few entries behind */

struct page {
    FILE *out;
    size_t columns;
    const struct cluster_overview *view;
};

/* Ends the line, which has `indent` columns so far, and folds the text below itself. */
static void fold (const struct page *page, int indent, enum top_style style, const char *text)
{
    do {
        fputc ((int) style, page->out);
        text_print_part (page->out, &text, page->columns - (size_t) indent, false);
        fprintf (page->out, "\n%*s", *text != '\0' ? indent : 0, "");
    } while (*text != '\0');
}

static void fold_pieces (const struct page *page, int indent, enum top_style style, struct text_pieces *pieces)
{
    char *text = text_end (pieces);
    fold (page, indent, style, text);
    free (text);
}

static void paragraph (const struct page *page, enum top_style style, struct bytes text)
{
    struct text_pieces pieces;
    fwrite (text.data, 1, text.len, text_begin (&pieces));
    fold_pieces (page, 0, style, &pieces);
}

/* "1, 2, 5-9" */
static void write_ranges (FILE *out, const uint64_t *numbers, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        size_t last = i;
        while (last + 1 < count && numbers[last + 1] == numbers[last] + 1)
            last++;
        fprintf (out, "%s%" PRIu64, i > 0 ? ", " : "", numbers[i]);
        if (last > i + 1) {
            fprintf (out, "-%" PRIu64, numbers[last]);
            i = last;
        }
    }
}

static const char *duration (uint64_t us, char text[WORD_BYTES])
{
    static const struct {
        const char *name;
        double us, below;
    } units[] = {{"ms", 1e3, 1000}, {"s", 1e6, 120}, {"min", 6e7, 120}, {"h", 36e8, 48}, {"d", 864e8, 1e9}};
    size_t at = 0;
    while ((double) us / units[at].us >= units[at].below)
        at++;
    double value = (double) us / units[at].us;
    snprintf (text, WORD_BYTES, value < 10 ? "%.2g%s" : "%.0f%s", value, units[at].name);
    return text;
}

/* ---- nodes */

static void write_beliefs (const struct page *page, const struct overview_node *node)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < peer_belief_enum.count; i++) {
        uint64_t numbers[OVERVIEW_NODE_DOUBTS_COUNT_MAX];
        size_t count = 0;
        for (size_t k = 0; k < node->doubts_count; k++)
            if (node->doubts[k].belief == peer_belief_enum.values[i].value)
                numbers[count++] = node->doubts[k].node;
        if (count == 0)
            continue;
        fputs (ftell (out) > 0 ? "; " : "", out);
        write_ranges (out, numbers, count);
        fprintf (out, " %s", peer_belief_enum.values[i].name);
    }
    if (node->doubts_count == 0)
        fputs ("all alive", out);
    fold_pieces (page, BELIEFS_COLUMN, node->doubts_count == 0 ? TOP_PLAIN : TOP_WARNING, &pieces);
}

static void write_groups (const struct page *page)
{
    struct text_pieces pieces;
    FILE *out = NULL;
    for (uint64_t group = 1; group <= UINT8_MAX; group++) {
        uint64_t numbers[CLUSTER_OVERVIEW_NODES_COUNT_MAX];
        size_t count = 0;
        for (size_t i = 0; i < page->view->nodes_count; i++)
            if (page->view->nodes[i].group == group)
                numbers[count++] = page->view->nodes[i].node;
        if (count == 0)
            continue;
        out = out != NULL ? out : text_begin (&pieces);
        fputs (ftell (out) > 0 ? " [" : "Groups: [", out);
        write_ranges (out, numbers, count);
        fputc (']', out);
    }
    if (out != NULL)
        fold_pieces (page, 0, TOP_PLAIN, &pieces);
}

static void write_nodes (const struct page *page)
{
    fprintf (page->out, "\n%cNODE     UP   LEADS READ/s WRITE/s ERR/s    P50    P99  BELIEVES\n", TOP_HEADING);
    for (size_t i = 0; i < page->view->nodes_count; i++) {
        const struct overview_node *node = &page->view->nodes[i];
        const struct node_traffic *traffic = &node->traffic;
        char up[WORD_BYTES], p50[WORD_BYTES], p99[WORD_BYTES];
        if (!node->answers) {
            fprintf (page->out, "%c%4" PRIu64 " ", TOP_BAD, node->node);
            struct text_pieces pieces;
            fprintf (text_begin (&pieces), "silent: no answer from %.*s", (int) node->endpoint.len,
                (const char *) node->endpoint.data);
            fold_pieces (page, 5, TOP_BAD, &pieces);
            continue;
        }
        fprintf (
            page->out, "%4" PRIu64 " %6s %7" PRIu64, node->node, duration (node->uptime_ms * 1000, up), node->leads);
        if (node->has_traffic)
            fprintf (page->out, " %6" PRIu64 " %7" PRIu64 " %c%5" PRIu64 "%c %6s %6s  ", traffic->reads_per_s,
                traffic->writes_per_s, traffic->errors_per_s > 0 ? TOP_BAD : TOP_PLAIN, traffic->errors_per_s,
                TOP_PLAIN, traffic->has_p50_us ? duration (traffic->p50_us, p50) : "-",
                traffic->has_p99_us ? duration (traffic->p99_us, p99) : "-");
        else
            fputs ("      ?       ?     ?      ?      ?  ", page->out);
        write_beliefs (page, node);
    }
    write_groups (page);
}

/* ---- shards */

static char cell_of (const struct overview_shard *shard, const struct overview_replica *replica)
{
    if (shard->state == LEADERSHIP_LED && shard->leader == replica->node)
        return 'L';
    if (replica->has_phase)
        return replica->phase == REPLICA_PHASE_JOINING ? '+' : '-';
    if (!replica->has_role)
        return '?';
    if (replica->role != SHARD_ROLE_FOLLOWER || !shard->has_leader)
        return '!';
    if (replica->lag < LAG_SHOWN)
        return '.';
    char power = '0';
    for (uint64_t lag = replica->lag; lag >= 10; lag /= 10)
        power++;
    return power;
}

static enum top_style style_of (char cell)
{
    if (cell == 'L' || cell == '.')
        return cell == 'L' ? TOP_GOOD : TOP_PLAIN;
    return cell == '?' || cell == '!' ? TOP_BAD : TOP_WARNING;
}

static void write_grid_row (const struct page *page, uint64_t node, size_t first, size_t end, int width)
{
    int gap = 1;
    fprintf (page->out, "node %3" PRIu64, node);
    for (size_t i = first; i < end; i++, gap += width) {
        const struct overview_shard *shard = &page->view->shards[i];
        for (size_t k = 0; k < shard->replicas_count; k++) {
            if (shard->replicas[k].node != node)
                continue;
            char cell = cell_of (shard, &shard->replicas[k]);
            fprintf (page->out, "%*s%c%c", gap, "", style_of (cell), cell);
            gap = -1;
        }
    }
    fputc ('\n', page->out);
}

static void write_shards (const struct page *page)
{
    const struct cluster_overview *view = page->view;
    size_t room = page->columns - GRID_COLUMN;
    bool spacious = view->shards_count * 3 <= room;
    size_t per_block = spacious ? view->shards_count : room / 10 * 10, label_step = spacious ? 1 : 10;
    int width = spacious ? 3 : 1;
    for (size_t first = 0; first < view->shards_count; first += per_block) {
        size_t end = first + per_block < view->shards_count ? first + per_block : view->shards_count;
        fprintf (page->out, "\n%c%-*s", TOP_HEADING, GRID_COLUMN, "SHARD");
        for (size_t i = first; i < end; i += label_step)
            fprintf (page->out, "%-*zu", i + label_step < end ? width * (int) label_step : 0, i);
        fputc ('\n', page->out);
        for (size_t i = 0; i < view->nodes_count; i++)
            write_grid_row (page, view->nodes[i].node, first, end, width);
    }
    fputs ("L leads  . follows  2 lags by 10^2  ! no leader  + joins  - leaves  ? silent\n", page->out);
}

/* ---- elections */

static void write_election (const struct page *page, const struct overview_election *election, bool with_shards)
{
    char age[WORD_BYTES], pause[WORD_BYTES];
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fprintf (page->out, "%6s ago %5zu %6s  ",
        election->age_ms < 1000 ? "0s" : duration (election->age_ms / 1000 * 1000000, age), election->shards_count,
        election->has_pause_ms ? duration (election->pause_ms * 1000, pause) : "-");
    if (election->has_previous)
        fprintf (out,
            election->handover ? "node %" PRIu64 " handed over to " : "node %" PRIu64 " lost the lead; elected ",
            election->previous);
    else
        fputs ("started; elected ", out);
    write_ranges (out, election->leaders, election->leaders_count);
    if (with_shards) {
        fputs (election->shards_count == 1 ? " for shard " : " for shards ", out);
        write_ranges (out, election->shards, election->shards_count);
    }
    fold_pieces (page, EVENT_COLUMN, election->has_previous && !election->handover ? TOP_WARNING : TOP_PLAIN, &pieces);
}

static void write_elections (const struct page *page, bool all)
{
    const struct cluster_overview *view = page->view;
    size_t count = all || view->elections_count < ELECTIONS_IN_ALL ? view->elections_count : ELECTIONS_IN_ALL;
    fprintf (page->out, "\n%cELECTIONS SHARDS  PAUSE%c", TOP_HEADING, TOP_PLAIN);
    if (count < view->elections_count || view->elections_omitted)
        fprintf (page->out, "  (the last %zu of %s%zu)", count, view->elections_omitted ? "more than " : "",
            view->elections_count);
    fputs (count == 0 ? "  (none recorded)\n" : "\n", page->out);
    for (size_t i = 0; i < count; i++)
        write_election (page, &view->elections[i], all);
}

/* ---- the whole */

static void write_summary (const struct page *page)
{
    const struct cluster_overview *view = page->view;
    enum top_style style = view->nodes_count > 0 ? TOP_GOOD : TOP_BAD;
    for (size_t i = 0; i < view->nodes_count; i++)
        if (!view->nodes[i].answers || view->nodes[i].doubts_count > 0)
            style = TOP_WARNING;
    for (size_t i = 0; i < view->shards_count; i++)
        if (view->shards[i].state != LEADERSHIP_LED)
            style = TOP_BAD;
    paragraph (page, style, view->summary);
    for (size_t i = 0; i < view->notes_count; i++)
        paragraph (page, TOP_PLAIN, view->notes[i]);
}

/* Those that the tables do not show already. */
static void write_problems (const struct page *page)
{
    const char *gap = "\n";
    for (size_t i = 0; i < page->view->problems_count; i++) {
        const struct cluster_problem *problem = &page->view->problems[i];
        if (bytes_equal (problem->kind, BYTES_LITERAL ("node_down")) ||
            bytes_equal (problem->kind, BYTES_LITERAL ("shards_leaderless")))
            continue;
        fputs (gap, page->out);
        paragraph (page, problem->severity == PROBLEM_SEVERITY_ERROR ? TOP_BAD : TOP_WARNING, problem->message);
        gap = "";
    }
}

char *top_text (const struct cluster_overview *view, enum top_pane pane, size_t columns)
{
    struct text_pieces pieces;
    const struct page page = {text_begin (&pieces), columns, view};
    bool all = pane == TOP_ALL, many = view->nodes_count > NODES_SPACIOUS;
    write_summary (&page);
    if (view->nodes_count == 0)
        return text_end (&pieces);
    if (pane == TOP_ELECTIONS || (all && many))
        write_elections (&page, !all);
    if (pane == TOP_NODES || all)
        write_nodes (&page);
    if (pane == TOP_SHARDS || all)
        write_shards (&page);
    if (all && !many)
        write_elections (&page, false);
    if (pane == TOP_NODES || all)
        write_problems (&page);
    return text_end (&pieces);
}
