/* The playground's terminal: the output of `maitre top --once` above, and the checker's counts, the faults and the keys
 * below. Both programs run in the background, so a key never waits for them.
 */
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <termios.h>
#include <unistd.h>

#include "client/chaos/runner/runner.h"

#define DRAW_MS 100
#define PANEL_ROWS 6
#define ENTER "\033[?1049h\033[?25l\033[?7l" /* the alternate screen, without a cursor and without wrapping */
#define LEAVE "\033[?7h\033[?25h\033[?1049l"
#define NEXT_ROW "\033[m\n\033[K"

/* A program that is run again and again. */
struct source {
    const char *program, *file;
    uint64_t pause_ms, pause_factor; /* between two runs: so long, and so many times as long as the last one took */
    pid_t pid;
    uint64_t started_ms, next_ms, text_ms;
    char text[16384];
};

static struct source top = {.program = "maitre", .file = "top.txt", .pause_ms = 300};
static struct source checker = {
    .program = "test/chaos/chaos_check", .file = "check.json", .pause_ms = 1000, .pause_factor = 4};
static struct termios settings;
static bool *taken; /* shared, so that the parent restores the terminal if the run's process is killed */
static int saved_stderr = -1;

bool runner_screen_init (void)
{
    void *shared = mmap (NULL, sizeof *taken, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    taken = shared != MAP_FAILED ? shared : NULL;
    return taken != NULL && isatty (STDOUT_FILENO) != 0 && tcgetattr (STDIN_FILENO, &settings) == 0;
}

static void take_terminal (const struct nemesis *run)
{
    char path[NEMESIS_PATH];
    struct termios raw = settings;
    raw.c_lflag &= ~(tcflag_t) (ICANON | ECHO | ISIG);
    raw.c_iflag &= ~(tcflag_t) IXON;
    raw.c_cc[VMIN] = raw.c_cc[VTIME] = 0;
    *taken = true;
    tcsetattr (STDIN_FILENO, TCSAFLUSH, &raw);
    fputs (ENTER, stdout);
    int log = nemesis_path (path, run->options.dir, "run.log") ? open (path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600) : -1;
    if (log < 0)
        return;
    saved_stderr = fcntl (STDERR_FILENO, F_DUPFD_CLOEXEC, 0);
    dup2 (log, STDERR_FILENO);
    close (log);
}

void runner_screen_close (void)
{
    if (taken == NULL || !*taken)
        return;
    nemesis_end (&top.pid);
    nemesis_end (&checker.pid);
    fputs (LEAVE, stdout);
    fflush (stdout);
    tcsetattr (STDIN_FILENO, TCSAFLUSH, &settings);
    *taken = false;
    if (saved_stderr >= 0) {
        dup2 (saved_stderr, STDERR_FILENO);
        close (saved_stderr);
    }
}

static void refresh (
    struct nemesis *run, struct source *source, const char *first, const char *second, const char *third)
{
    char program[NEMESIS_PATH], out[NEMESIS_PATH];
    uint64_t now_ms = nemesis_now_ms ();
    if (now_ms < source->next_ms || !nemesis_path (program, run->options.bin, source->program) ||
        !nemesis_path (out, run->cluster, source->file))
        return;
    if (source->pid == 0) {
        const char *const argv[] = {program, first, second, third, NULL};
        unlink (out);
        source->started_ms = now_ms;
        source->pid = nemesis_spawn (&(struct child_setup){.argv = argv,
            .space = run->client_space,
            .more = nemesis_client_environment (run),
            .out = out,
            .err = out});
    } else if (nemesis_wait (source->pid, 0) >= 0) {
        nemesis_read_file (out, source->text, sizeof source->text);
        source->pid = 0;
        source->text_ms = source->started_ms;
        source->next_ms = now_ms + source->pause_ms + source->pause_factor * (now_ms - source->started_ms);
    }
}

/* Empty lines are the first to go in a small window. */
static void draw_top (FILE *out, int rows)
{
    int left = 0;
    const char *line = top.text;
    for (const char *at = line; *at != '\0'; at++)
        left += *at == '\n' ? 1 : 0;
    for (; rows > 0; rows--, left--) {
        for (; *line == '\n' && left > rows; left--)
            line++;
        int len = (int) strcspn (line, "\n");
        if (rows == 1 && left > 1)
            fprintf (out, "(%d more lines need a taller window)" NEXT_ROW, left);
        else
            fprintf (out, "%.*s" NEXT_ROW, len, line);
        line += len + (line[len] == '\n' ? 1 : 0);
    }
}

static void draw_counts (FILE *out)
{
    unsigned long long violations = nemesis_json_number (checker.text, "violations");
    if (strstr (checker.text, "\"bookings\":") == NULL) {
        fputs ("Bookings: not checked yet" NEXT_ROW, out);
        return;
    }
    fprintf (out, "%sBookings: %llu acknowledged, %llu lost, %llu double-sold; %llu violations (%llu s ago)" NEXT_ROW,
        violations > 0 ? "\033[1;7m" : "\033[1m", (unsigned long long) nemesis_json_number (checker.text, "bookings"),
        (unsigned long long) nemesis_json_number (checker.text, "lost"),
        (unsigned long long) nemesis_json_number (checker.text, "double_sold"), violations,
        (unsigned long long) (nemesis_now_ms () - checker.text_ms) / 1000);
}

static void draw_nodes (FILE *out, const struct runner *runner, uint32_t selected)
{
    static const char *const words[] = {[SCRIPT_KILL] = " killed",
        [SCRIPT_STOP] = " stopped",
        [SCRIPT_PAUSE] = " paused",
        [SCRIPT_PARTITION] = " cut off"};
    fputs ("Nodes: ", out);
    for (uint32_t node = 1; node <= NEMESIS_NODES_MAX; node++) {
        bool changes = runner->change.step != NULL && runner->change.node == node;
        if (!changes && (node > runner->nemesis.options.nodes || runner->nemesis.nodes[node].removed))
            continue;
        fprintf (out, "%s%u", node == selected ? "\033[7m[" : " ", node);
        for (size_t kind = 0; kind < sizeof words / sizeof words[0]; kind++)
            if (runner_steps_find (runner, node, (enum script_fault_kind) kind) != NULL)
                fputs (words[kind], out);
        if (changes)
            fputs (runner->change.stage == CHANGE_REMOVE ? " leaving" : " joining", out);
        fputs (node == selected ? "]\033[m" : " ", out);
    }
    fputs (NEXT_ROW, out);
}

/* Sends a frame only if it differs from the last. */
static void draw (const struct runner *runner, uint32_t selected, const char *message)
{
    static char *shown;
    char *frame = NULL;
    size_t len = 0;
    struct winsize size;
    FILE *out = open_memstream (&frame, &len);
    if (out == NULL)
        return;
    if (ioctl (STDOUT_FILENO, TIOCGWINSZ, &size) != 0 || size.ws_row == 0)
        size = (struct winsize){.ws_row = 24, .ws_col = 80};
    fputs ("\033[H\033[K", out);
    draw_top (out, size.ws_row - PANEL_ROWS);
    unsigned seconds = (unsigned) ((nemesis_now_ms () - runner->nemesis.zero_ms) / 1000);
    for (int column = fprintf (out, "-- Playground, %u:%02u of %u minutes ", seconds / 60, seconds % 60,
             (unsigned) (runner->limit_ms / 60000));
         column < size.ws_col; column++)
        fputc ('-', out);
    fputs (NEXT_ROW, out);
    draw_counts (out);
    draw_nodes (out, runner, selected);
    fprintf (out, "%s" NEXT_ROW, runner->nemesis.broken > 0 ? runner->nemesis.why_broken : message);
    fputs ("1-9 select a node   k kill   p pause   r restart/resume   c cut off   d remove" NEXT_ROW
           "a add a node        h heal all faults  q quit, check and save as a scenario",
        out);
    if (fclose (out) == 0 && (shown == NULL || strcmp (frame, shown) != 0))
        fputs (frame, stdout);
    fflush (stdout);
    free (shown);
    shown = frame;
}

/* The digits and letters in the escape sequence of an arrow or function key are not keys. */
static char read_key (void)
{
    char key = 0;
    if (read (STDIN_FILENO, &key, 1) == 1 && key == '\033')
        tcflush (STDIN_FILENO, TCIFLUSH);
    return key;
}

char runner_screen_update (struct runner *runner, uint32_t selected, const char *message)
{
    static uint64_t draw_ms;
    if (!*taken)
        take_terminal (&runner->nemesis);
    refresh (&runner->nemesis, &top, "top", "--once", NULL);
    refresh (&runner->nemesis, &checker, runner->nemesis.history, "--part", "--json");
    if (nemesis_now_ms () >= draw_ms) {
        draw (runner, selected, message);
        draw_ms = nemesis_now_ms () + DRAW_MS;
    }
    return read_key ();
}
