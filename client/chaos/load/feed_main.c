/* chaos_feed: reads every shard's feed while a cluster is hurt, dies again and again itself, and goes on from what it had written down.
 *
 * A reader writes each event as a line, with the cursor behind it. Its parent kills it (SIGKILL) at moments that the seed draws, and
 * starts another, which has nothing but the file. On SIGTERM the last one reads on until every booking of the history is there, and the
 * file is judged: each shard's events are 1, 2, 3 ..., none missing and none twice. A feed that refuses to go on has lost its reader's place.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <maitre_feed.h>
#include <maitred/cluster.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "client/chaos/history/history.h"
#include "schemas/runtime/digits.h"

enum { FINE = 0, FAILED = 1, USAGE = 2, VIOLATION = 9 };

#define SHARDS_MAX 4096
#define LINE_MAX_BYTES 256
#define LIFE_MS_MAX 2000 /* of a reader, while there are any to kill */
#define END_MS 60000     /* by then the last reader has everything */

static const char usage[] =
    "usage: chaos_feed --file FILE --history HISTORY [--seed N]\n\n"
    "Follows the feeds of the cluster that MAITRE_CLUSTER and MAITRE_TOKEN name, until SIGTERM; then judges.\n"
    "Without MAITRE_CLUSTER it judges what was read before.\n"
    "Exit status: 0 nothing was missed, 9 something was, 1 it could not be judged, 2 usage.\n";

static volatile sig_atomic_t ended;

static void on_term (int number)
{
    (void) number;
    ended = 1;
}

/* ---- the file: shard, event, entity, cursor */

struct place {
    uint64_t seq;
    struct maitre_cursor cursor;
};

struct file {
    struct place places[SHARDS_MAX + 1]; /* the last line of each shard */
    uint64_t events;
    char wrong[200]; /* the first thing, "": nothing */
};

static bool read_line (const char *line, unsigned *shard, uint64_t *seq, char entity[33], struct maitre_cursor *cursor)
{
    char hex[2 * sizeof cursor->data + 1];
    uint64_t number = 0;
    const char *rest = digits_scan (digits_scan (line, "", 10, SHARDS_MAX, &number), " ", 10, UINT64_MAX, seq);
    if (rest == nullptr || *rest != ' ' || sscanf (rest, "%32s %128s", entity, hex) != 2)
        return false;
    *shard = (unsigned) number;
    cursor->len = strlen (hex) / 2;
    for (size_t i = 0; i < cursor->len; i++) {
        const unsigned high = digits_value (hex[2 * i]), low = digits_value (hex[2 * i + 1]);
        if (high > 15 || low > 15)
            return false;
        cursor->data[i] = (uint8_t) (16 * high + low);
    }
    return true;
}

/* For a reader who begins (entities NULL) what the last one wrote by halves is cut off: its event comes again. For the judge, whom a reader
 * works beside: the names of what has changed. */
static bool read_file (const char *path, struct file *file, struct history_names *entities)
{
    char line[LINE_MAX_BYTES], entity[33];
    long whole = 0;
    unsigned shard;
    uint64_t seq;
    struct maitre_cursor cursor;
    memset (file, 0, sizeof *file);
    FILE *stream = fopen (path, "r+e");
    if (stream == NULL)
        return errno == ENOENT;
    while (fgets (line, sizeof line, stream) != NULL && strchr (line, '\n') != NULL &&
           read_line (line, &shard, &seq, entity, &cursor)) {
        whole = ftell (stream);
        if (seq != file->places[shard].seq + 1 && file->wrong[0] == '\0')
            snprintf (file->wrong, sizeof file->wrong, "shard %u: event %" PRIu64 " comes behind event %" PRIu64, shard,
                seq, file->places[shard].seq);
        file->places[shard] = (struct place){seq, cursor};
        file->events++;
        if (entities != NULL)
            history_name (entities, bytes_text (entity));
    }
    bool fine = entities != NULL || ftruncate (fileno (stream), whole) == 0;
    return fclose (stream) == 0 && fine;
}

/* ---- a reader */

struct source {
    unsigned shard;
    int fd;
    struct maitre_feed *feed;
};

static void on_event (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    const struct source *source = user;
    char line[LINE_MAX_BYTES], entity[MAITRE_ID_TEXT_SIZE];
    (void) feed;
    if (event == NULL) {
        fprintf (stderr, "shard %u: %s: %s\n", source->shard, error->reason, error->message);
        _exit (VIOLATION);
    }
    maitre_id_format (&event->entity, entity);
    int len = snprintf (line, sizeof line, "%u %" PRIu64 " %s ", source->shard, event->seq, entity);
    for (size_t i = 0; i < event->cursor.len; i++)
        len += snprintf (line + len, sizeof line - (size_t) len, "%02x", event->cursor.data[i]);
    line[len++] = '\n';
    if (write (source->fd, line, (size_t) len) != len)
        _exit (FAILED);
}

static int follow (const char *path, pid_t parent)
{
    static struct file file;
    static struct source sources[SHARDS_MAX + 1];
    struct maitre *client;
    struct maitre_error error;
    struct maitred_status_reply *cluster;
    prctl (PR_SET_PDEATHSIG, SIGKILL);
    int fd = open (path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0644);
    if (getppid () != parent || fd < 0 || !read_file (path, &file, NULL) ||
        maitre_new (NULL, &client, &error) != MAITRE_OK)
        return FAILED;
    while (maitred_cluster_status (client, NULL, NULL, &cluster) != MAITRE_OK)
        continue;
    uint32_t shard_count = cluster->shard_count;
    free (cluster);
    for (unsigned shard = 1; shard <= shard_count; shard++) {
        struct maitre_feed_options options;
        maitre_feed_options_init (&options);
        options.shard = shard;
        options.oldest = true;
        options.cursor = file.places[shard].cursor;
        sources[shard] = (struct source){.shard = shard, .fd = fd};
        if (maitre_feed_open (client, &options, &sources[shard].feed) != MAITRE_OK ||
            maitre_feed_start (sources[shard].feed, on_event, &sources[shard]) != MAITRE_OK)
            return FAILED;
    }
    while (true)
        maitre_process (client, -1);
}

static pid_t begin (const char *path)
{
    pid_t parent = getpid (), reader = fork ();
    if (reader == 0) {
        signal (SIGTERM, SIG_DFL);
        _exit (follow (path, parent));
    }
    return reader;
}

/* Its exit code when it had ended by itself. */
static int end (pid_t reader)
{
    int status;
    kill (reader, SIGKILL);
    if (waitpid (reader, &status, 0) != reader)
        return FAILED;
    return WIFEXITED (status) ? WEXITSTATUS (status) : FINE;
}

static void pause_ms (uint64_t ms)
{
    struct timespec pause = {.tv_sec = (time_t) (ms / 1000), .tv_nsec = (long) (ms % 1000) * 1000000};
    nanosleep (&pause, NULL); /* a signal ends it early */
}

/* ---- the verdict */

/* The first acknowledged booking or order that no event tells of; NULL: there is none. */
static const char *missed (const struct history *history, const struct history_names *entities)
{
    for (size_t i = 0; i < history->ops_count; i++) {
        const struct history_op *op = &history->ops[i];
        if (op->end != HISTORY_OK || (op->f != HISTORY_BOOK && op->f != HISTORY_ORDER))
            continue;
        const char *id = history->entities.texts[op->entity];
        if (history_name_find (entities, bytes_text (id)) == HISTORY_NONE)
            return id;
    }
    return NULL;
}

static int judge (const char *path, const char *history_path, uint64_t patience_ms)
{
    static struct file file;
    struct history history = {0};
    struct history_names entities = {0};
    const char *id = NULL;
    if (!history_read (&history, history_path)) {
        fprintf (stderr, "%s: %s\n", history_path, history.error);
        return FAILED;
    }
    uint64_t end_ns = history_now_ns () + patience_ms * UINT64_C (1000000);
    do {
        history_names_close (&entities);
        entities = (struct history_names){0};
        if (id != NULL)
            pause_ms (200);
        if (!read_file (path, &file, &entities))
            return FAILED;
        id = missed (&history, &entities);
    } while (id != NULL && file.wrong[0] == '\0' && history_now_ns () < end_ns);
    if (file.wrong[0] == '\0' && id != NULL)
        snprintf (file.wrong, sizeof file.wrong, "%s was acknowledged, and the feed does not tell of it", id);
    if (file.wrong[0] != '\0')
        fprintf (stderr, "%s\n", file.wrong);
    printf ("%" PRIu64 " events\n", file.events);
    history_names_close (&entities);
    int code = file.wrong[0] == '\0' ? FINE : VIOLATION;
    history_close (&history);
    return code;
}

int main (int argc, char **argv)
{
    const char *path = NULL, *history = NULL;
    uint64_t random = 1;
    for (int i = 1; i + 1 < argc; i += 2) {
        if (strcmp (argv[i], "--file") == 0)
            path = argv[i + 1];
        else if (strcmp (argv[i], "--history") == 0)
            history = argv[i + 1];
        else if (strcmp (argv[i], "--seed") == 0)
            random = strtoull (argv[i + 1], NULL, 10) + 1;
    }
    if (path == NULL || history == NULL || argc % 2 == 0) {
        fputs (usage, stderr);
        return USAGE;
    }
    if (getenv ("MAITRE_CLUSTER") == NULL)
        return judge (path, history, 0);
    signal (SIGTERM, on_term);
    unsigned readers = 1;
    pid_t reader = begin (path);
    while (!ended) {
        random = random * UINT64_C (6364136223846793005) + 1442695040888963407;
        pause_ms (10 + (random >> 33) % LIFE_MS_MAX);
        if (ended)
            break;
        int code = end (reader);
        if (code != FINE) {
            fprintf (stderr, "reader %u ended by itself with status %d\n", readers, code);
            return code;
        }
        reader = begin (path);
        readers++;
    }
    int code = judge (path, history, END_MS), ended_with = end (reader);
    printf ("read by %u readers, all but the last killed\n", readers);
    return ended_with != FINE ? ended_with : code;
}
