/* maitre top: a live view of the cluster.
 *
 * Module: client/cli/top (ncurses). Thread safety: one thread.
 */
#ifndef MAITRE_CLI_TOP_TOP_H
#define MAITRE_CLI_TOP_TOP_H

#include "client/cli/base/cli.h"
#include "client/overview/overview.h"

int cli_top (struct cli *cli);

/* ---- top_poll.c */

struct top_poll {
    struct maitre *client;
    struct overview overview;
    uint32_t wait_ms;
    bool anonymous; /* the token was refused, perhaps because it has expired */
    struct top_target {
        struct top_poll *poll;
        bool due, busy, with_token;
    } targets[OVERVIEW_NODE_MAX + 1]; /* by node; 0 is any node */
};

/* Asks every member that has no call in flight, so that a silent node does not delay the others. */
void top_poll_start (struct top_poll *poll);

/* ---- top_text.c */

enum top_pane { TOP_ALL, TOP_NODES, TOP_SHARDS, TOP_ELECTIONS };
/* In a text, each of these bytes sets the style up to the next one, or to the end of the line. */
enum top_style { TOP_PLAIN = 1, TOP_HEADING, TOP_GOOD, TOP_WARNING, TOP_BAD };
#define TOP_COLUMNS 80

/* Lines for a screen that has at least TOP_COLUMNS columns. The first is the summary. The caller frees them. */
char *top_text (const struct cluster_overview *view, enum top_pane pane, size_t columns);

/* ---- top_screen.c */

/* Runs until the user quits, and returns the exit code. */
int top_screen (struct top_poll *poll);

#endif
