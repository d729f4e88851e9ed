/* The interactive screen. ncurses restores the terminal after SIGINT, SIGTERM and SIGTSTP. */
#include <curses.h>
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/output/output.h"
#include "client/cli/top/top.h"

#define REFRESH_MS 500
#define FRAME_MS 100 /* replies that arrive together are drawn together */

struct viewport {
    enum top_pane pane;
    int first, lines; /* of those below the summary */
};

static int body_height (void)
{
    return LINES > 2 ? LINES - 2 : 1;
}

static void start_colours (void)
{
    const char *unwanted = getenv ("NO_COLOR");
    if ((unwanted != NULL && unwanted[0] != '\0') || !has_colors ())
        return;
    start_color ();
    use_default_colors ();
    init_pair (TOP_GOOD, COLOR_GREEN, -1);
    init_pair (TOP_WARNING, COLOR_YELLOW, -1);
    init_pair (TOP_BAD, COLOR_RED, -1);
}

static void draw_line (int row, const char *line)
{
    move (row, 0);
    attr_set (A_NORMAL, 0, NULL);
    for (const unsigned char *at = (const unsigned char *) line; *at != '\n' && getcury (stdscr) == row; at++) {
        if (*at > TOP_BAD)
            addch (*at);
        else
            attr_set (*at == TOP_PLAIN ? A_NORMAL : A_BOLD, (short) (*at >= TOP_GOOD && COLORS > 0 ? *at : 0), NULL);
    }
}

static void draw_footer (const struct viewport *port)
{
    attr_set (A_REVERSE, 0, NULL);
    mvhline (LINES - 1, 0, ' ', COLS);
    if (COLS < TOP_COLUMNS) {
        printw (" q quit  Widen this to %d columns.", TOP_COLUMNS);
        return;
    }
    printw (" q quit  a all  n nodes  s shards  e elections");
    if (port->lines > body_height ())
        printw ("    up/down: %d-%d of %d", port->first + 1, port->first + body_height (), port->lines);
}

static void draw (struct viewport *port, const struct cluster_overview *view)
{
    char *text = top_text (view, port->pane, COLS > TOP_COLUMNS ? (size_t) COLS : TOP_COLUMNS);
    const char *body = strchr (text, '\n') + 1;
    port->lines = 0;
    for (const char *at = body; *at != '\0'; at++)
        port->lines += *at == '\n';
    if (port->first > port->lines - body_height ())
        port->first = port->lines - body_height ();
    if (port->first < 0)
        port->first = 0;
    erase ();
    draw_line (0, text);
    for (int row = -port->first; *body != '\0' && row < body_height (); row++, body = strchr (body, '\n') + 1)
        if (row >= 0)
            draw_line (row + 1, body);
    draw_footer (port);
    refresh ();
    free (text);
}

static void press (struct viewport *port, int key)
{
    static const char panes[] = {[TOP_ALL] = 'a', [TOP_NODES] = 'n', [TOP_SHARDS] = 's', [TOP_ELECTIONS] = 'e'};
    for (size_t i = 0; i < sizeof panes; i++)
        if (key == panes[i])
            *port = (struct viewport){.pane = (enum top_pane) i};
    if (key == KEY_DOWN || key == 'j')
        port->first++;
    else if (key == KEY_UP || key == 'k')
        port->first--;
    else if (key == KEY_NPAGE || key == ' ')
        port->first += body_height ();
    else if (key == KEY_PPAGE)
        port->first -= body_height ();
    else if (key == KEY_HOME)
        port->first = 0;
    else if (key == KEY_END)
        port->first = port->lines;
}

/* False: there is no memory. */
static bool run (struct top_poll *cluster)
{
    struct viewport port = {.pane = TOP_ALL};
    struct pollfd inputs[] = {{STDIN_FILENO, POLLIN, 0}, {maitre_fd (cluster->client), POLLIN, 0}};
    uint64_t asked_ms = 0, drawn_ms = 0;
    bool changed = true;
    while ((inputs[0].revents & (POLLHUP | POLLERR | POLLNVAL)) == 0) {
        changed |= maitre_process (cluster->client, 0) > 0;
        for (int key; (key = getch ()) != ERR; changed = true, drawn_ms = 0) {
            if (key == 'q')
                return true;
            press (&port, key);
        }
        uint64_t now_ms = cli_clock_ms (CLOCK_MONOTONIC);
        if (now_ms >= asked_ms + REFRESH_MS) {
            top_poll_start (cluster);
            asked_ms = drawn_ms = now_ms;
        }
        if (changed && now_ms >= drawn_ms + FRAME_MS) {
            const struct cluster_overview *view = overview_compute (&cluster->overview, now_ms);
            if (view == NULL)
                return false;
            draw (&port, view);
            drawn_ms = now_ms;
            changed = false;
        }
        poll (inputs, 2, FRAME_MS);
    }
    return true;
}

int top_screen (struct top_poll *poll)
{
    SCREEN *screen = newterm (NULL, stdout, stdin);
    if (screen == NULL)
        return cli_complain (CLI_USAGE, "this type of terminal is not known; set TERM, or use maitre top --once");
    cbreak ();
    noecho ();
    nodelay (stdscr, TRUE);
    keypad (stdscr, TRUE);
    curs_set (0);
    start_colours ();
    bool done = run (poll);
    endwin ();
    delscreen (screen);
    return done ? CLI_OK : cli_complain (CLI_FAILED, "out of memory");
}
