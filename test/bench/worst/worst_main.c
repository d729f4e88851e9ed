/* bench_worst: runs the statements of scripts, and reports what the calls cost. */
#include <stdio.h>
#include <stdlib.h>

#include "schemas/runtime/meter.h"
#include "test/bench/worst/worst.h"

#define SCRIPT_BYTES_MAX ((size_t) 256 * 1024)
#define TIMED_CALLS_MAX 1000

enum mode { MODE_DO, MODE_TRY, MODE_TIME };

static bool any_refused, any_timed;

static const struct method *parse_method (struct worst_parser *parser)
{
    const struct method *method = method_by_name (worst_parse_name (parser));
    if (method == NULL)
        worst_parse_fail (parser, "unknown method before");
    return method;
}

static void *parse_request (struct worst_parser *parser, const struct codec_type *type)
{
    struct arena *arena = &parser->world->step_arena;
    void *request = calls_zero (arena, type->size + 1);
    struct codec_error error;
    size_t len = 0;
    worst_parse_fields (parser, type, request);
    uint8_t *body = arena_alloc (arena, type->encoded_max);
    if (codec_encode_explained (type, request, body, type->encoded_max, &len, &error) != STATUS_OK) {
        parser->at = error.message;
        worst_parse_fail (parser, error.path);
    }
    return request;
}

static int compare_numbers (const void *left, const void *right)
{
    const uint64_t *a = left, *b = right;
    return (*a > *b) - (*a < *b);
}

static void print_times (const struct method *method, uint64_t *times_ns, size_t count)
{
    qsort (times_ns, count, sizeof *times_ns, compare_numbers);
    uint64_t median_ns = times_ns[count / 2];
    printf ("{\"method\": \"%s\", \"median_cpu_ms\": %.2f, \"max_cpu_ms\": %.2f}\n", method->name,
        (double) median_ns / METER_MS, (double) times_ns[count - 1] / METER_MS);
    any_timed = true;
}

static void run_calls (struct worst_parser *parser, enum mode mode)
{
    static uint64_t times_ns[TIMED_CALLS_MAX];
    struct calls_world *world = parser->world;
    bool may_be_refused = worst_parse_accept (parser, "?");
    int64_t count = worst_parse_number (parser);
    const struct calls_person *caller = worst_parse_person (parser);
    if (caller == NULL)
        worst_parse_fail (parser, "unknown caller");
    const struct method *method = parse_method (parser);
    const char *fields = parser->at;
    if (mode == MODE_TIME && (count < 1 || count > TIMED_CALLS_MAX))
        worst_parse_fail (parser, "time takes 1 to 1000 calls");
    worst_measure (world, parser->line, mode == MODE_DO);
    for (; parser->repetition < count; parser->repetition++) {
        arena_reset (&world->step_arena);
        arena_reset (&world->entry_arena);
        world->favours_count = 0;
        parser->at = fields;
        struct calls_call call = {.method = method, .caller = caller};
        call.request = parse_request (parser, method->request);
        calls_send (world, &call);
        if (mode == MODE_TIME)
            times_ns[parser->repetition] = worst_measure_last_ns ();
        /* The generator sometimes loses a leader between the steps of a call. */
        if (call.reply.status == STATUS_OK || call.reply.status == STATUS_UNAVAILABLE || may_be_refused)
            continue;
        fprintf (stderr, "line %u, i=%d: %s is refused: %s: %s\n", parser->line, (int) parser->repetition, method->name,
            call.reply.reason, call.reply.message != NULL ? call.reply.message : "");
        any_refused = true;
        return;
    }
    if (mode == MODE_TIME)
        print_times (method, times_ns, (size_t) count);
}

static void run_drawn (struct worst_parser *parser)
{
    struct calls_world *world = parser->world;
    int64_t count = worst_parse_number (parser);
    memset ((void *) world->latest, 0, sizeof world->latest);
    world->known_count = 0;
    while (*parser->at != '\0' && world->known_count < CALLS_KNOWN_MAX) {
        struct calls_known known = {.id = worst_parse_id (parser), .table = TABLE_USER_ID};
        const struct offer *offer = calls_load (world, TABLE_OFFER, &known.id);
        if (offer != NULL)
            known.provider = offer->provider;
        for (unsigned table = 0; table <= UINT8_MAX; table++)
            if (calls_load (world, table, &known.id) != NULL)
                known.table = table;
        world->known[world->known_count++] = known;
    }
    worst_measure (world, parser->line, false);
    worst_draw (world, count);
}

static void run_statement (struct worst_parser *parser)
{
    struct calls_world *world = parser->world;
    if (worst_parse_accept (parser, "let ")) {
        while (*parser->at != '\0') {
            struct bytes name = worst_parse_name (parser);
            if (!worst_parse_accept (parser, "="))
                worst_parse_fail (parser, "= is missing");
            worst_parse_define (name, worst_parse_number (parser));
        }
    } else if (worst_parse_accept (parser, "do")) {
        run_calls (parser, MODE_DO);
    } else if (worst_parse_accept (parser, "try")) {
        run_calls (parser, MODE_TRY);
    } else if (worst_parse_accept (parser, "time ")) {
        run_calls (parser, MODE_TIME);
    } else if (worst_parse_accept (parser, "draw ")) {
        run_drawn (parser);
    } else if (worst_parse_accept (parser, "wait ")) {
        world->now_ms += (uint64_t) worst_parse_number (parser);
        worst_measure (world, parser->line, true);
        for (size_t i = 0; i <= CALLS_SHARDS; i++)
            calls_background (&world->shards[i]);
    } else if (worst_parse_accept (parser, "ceiling ")) {
        uint64_t work = (uint64_t) worst_parse_number (parser) * METER_MS;
        while (*parser->at != '\0')
            worst_measure_ceiling (worst_parse_accept (parser, "others") ? NULL : parse_method (parser), work);
    } else if (*parser->at != ';' && *parser->at != '\0') {
        worst_parse_fail (parser, "unknown statement");
    }
}

static bool run_script (struct calls_world *world, const char *path)
{
    static char text[SCRIPT_BYTES_MAX];
    FILE *file = fopen (path, "re");
    if (file == NULL) {
        perror (path);
        return false;
    }
    size_t len = fread (text, 1, sizeof text, file);
    fclose (file);
    maitre_assert (len > 0 && len < sizeof text && text[len - 1] == '\n');
    text[len] = '\0';
    struct worst_parser parser = {.world = world, .at = text, .line = 1};
    unsigned line = 1;
    for (char *end = text; (end = strchr (end, '\n')) != NULL; end++) {
        line++;
        if (end[1] == ' ')
            continue;
        *end = '\0';
        run_statement (&parser);
        parser = (struct worst_parser){.world = world, .at = end + 1, .line = line};
    }
    return true;
}

int main (int argc, char **argv)
{
    long shrink = argc > 2 ? strtol (argv[1], NULL, 10) : 0;
    if (shrink < 1) {
        fputs ("usage: bench_worst SHRINK SCRIPT...; see test/bench/worst/largest.txt\n", stderr);
        return 2;
    }
    calls_position.program = argv[0];
    struct calls_world *world = calls_world_new ();
    calls_world_reset (world, 1);
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_upgrade (&world->shards[i]);
    calls_populate (world);
    uint64_t today = world->now_ms / CALLS_DAY_MS + 1;
    world->now_ms = today * CALLS_DAY_MS + CALLS_DAY_MS / 2;
    worst_parse_define (BYTES_LITERAL ("SHRINK"), shrink);
    worst_parse_define (BYTES_LITERAL ("TODAY"), (int64_t) today);
    bool fine = true;
    for (int i = 2; i < argc && fine; i++)
        fine = run_script (world, argv[i]);
    calls_world_destroy (&world);
    return fine && (any_timed || worst_measure_report ()) && !any_refused ? 0 : 1;
}
