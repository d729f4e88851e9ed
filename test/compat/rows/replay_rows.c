/* Raises the recorded shards of old cluster versions to the newest one, and requires the recorded answers. */
#include "test/compat/rows/answers.h"

static const char usage[] =
    "usage: xz -dc FILE... | replay_rows [--list | --record]\n"
    "\n"
    "Upgrades each recording, and checks its consistency and its answers before and after the timers have run.\n"
    "\n"
    "  --list    print the names of the recordings instead\n"
    "  --record  write the recordings with this build's answers to standard output instead\n"
    "\n"
    "Exit 1 when a check fails or there is no answer to check, 2 for wrong options.\n";

struct tally {
    size_t recordings, answers, failures;
};

static void fail (struct tally *tally, const struct old_rows *rows, const char *moment, const char *what)
{
    (void) fprintf (stderr, "%.*s, %s the timers: %s\n", (int) strcspn (rows->names, " "), rows->names, moment, what);
    tally->failures++;
}

/* "reserve.Get ID in shard 2: ", with the id by which the call is routed. Returns its length. */
static size_t describe (const struct old_rows *rows, const struct answer *answer, char *text, size_t size)
{
    alignas (max_align_t) static uint8_t memory[65536];
    const struct method *method = method_by_number (answer->method);
    char id_text[ID_TEXT_LEN + 1] = "";
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    void *request = arena_alloc (&arena, method->request->size);
    if (method->route == ROUTE_ID &&
        codec_decode (method->request, answer->request, CODEC_STRICT, &arena, request, nullptr) == STATUS_OK) {
        const struct id id = method_routing_id (method, request);
        id_format (&id, id_text);
    }
    return (size_t) snprintf (
        text, size, "%s %s in shard %u: ", method->name, id_text, (unsigned) rows->shards[answer->position].number);
}

static void check (struct tally *tally, const struct old_rows *rows, struct shards *shards, bool is_early)
{
    const char *moment = is_early ? "before" : "after";
    char how[300], text[sizeof how + 200];
    for (size_t i = 0; i < shards->count; i++)
        if (!machine_check (&shards->worlds[i].config, &shards->worlds[i].state, how, sizeof how))
            fail (tally, rows, moment, how);
    struct bytes rest = bytes_of (rows->answers.data, rows->answers.len);
    for (struct answer recorded; answer_next (&rest, &recorded);) {
        if (is_early && recorded.is_early == 0)
            continue;
        struct answer now = recorded;
        tally->answers++;
        if (!answer_ask (shards, &now))
            (void) snprintf (how, sizeof how, "needs a shard that was not recorded");
        else if (answer_is_kept (&recorded, &now, how, sizeof how))
            continue;
        const size_t len = describe (rows, &recorded, text, sizeof text);
        (void) snprintf (text + len, sizeof text - len, "%s", how);
        fail (tally, rows, moment, text);
    }
}

static void replay (struct tally *tally, const struct old_rows *rows)
{
    struct shards shards;
    shards_init (&shards, rows);
    check (tally, rows, &shards, true);
    if (shards_run_timers (&shards))
        check (tally, rows, &shards, false);
    else
        fail (tally, rows, "during", "a timer stays due");
    shards_close (&shards);
    tally->recordings++;
}

int main (int argc, char **argv)
{
    const bool lists = argc == 2 && strcmp (argv[1], "--list") == 0;
    const bool records = argc == 2 && strcmp (argv[1], "--record") == 0;
    if (argc > 1 && !lists && !records) {
        (void) fputs (usage, stderr);
        return 2;
    }
    struct tally tally = {};
    for (struct old_rows rows; old_rows_read (stdin, &rows); old_rows_close (&rows)) {
        if (lists)
            puts (rows.names);
        else if (records)
            record_answers (&rows, stdout);
        else
            replay (&tally, &rows);
    }
    if (lists || records)
        return fflush (stdout) == 0 && ferror (stdout) == 0 ? 0 : 1;
    printf ("%zu recordings, %zu answers compared, %zu failures\n", tally.recordings, tally.answers, tally.failures);
    return tally.answers > 0 && tally.failures == 0 ? 0 : 1;
}
