/* What a failure prints: where it happened, the last calls, and the command that replays it. */
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>

#include "test/calls/calls.h"

#define RECENT_MAX 12
#define BODY_BYTES_MAX 2048

struct recent {
    const struct calls_call *call; /* while it has no reply */
    const struct method *method;
    const char *caller;
    uint64_t step, time_ms;
    uint8_t body[BODY_BYTES_MAX];
    size_t len; /* 0: too long to keep */
    char outcome[48];
};

struct calls_position calls_position;
static struct recent recent[RECENT_MAX];
static size_t recent_count;

static void print_map (const struct codec_type *type, const uint8_t *map);

/* The placement hash and the end of the random part tell ids apart. */
static void print_id (const struct id *id)
{
    char text[ID_TEXT_LEN + 1];
    id_format (id, text);
    fprintf (stderr, "%.3s-%s", text + 12, text + ID_TEXT_LEN - 5);
}

static void print_value (const struct codec_field *field, const uint8_t *value)
{
    const struct bytes *bytes = (const struct bytes *) value;
    switch ((enum codec_kind) field->kind) {
    case CODEC_UINT:
        fprintf (stderr, "%" PRIu64, *(const uint64_t *) value);
        break;
    case CODEC_INT:
        fprintf (stderr, "%" PRId64, *(const int64_t *) value);
        break;
    case CODEC_BOOL:
        fputs (*(const bool *) value ? "true" : "false", stderr);
        break;
    case CODEC_BYTES:
        fprintf (stderr, "(%zu bytes)", bytes->len);
        break;
    case CODEC_TEXT:
        fprintf (stderr, "\"%.*s\"", (int) bytes->len, bytes->len > 0 ? (const char *) bytes->data : "");
        break;
    case CODEC_ID:
        print_id ((const struct id *) value);
        break;
    case CODEC_ENUM:
        fputs (codec_enum_name (field->enumeration, *(const uint64_t *) value), stderr);
        break;
    case CODEC_MAP:
        print_map (field->type, value);
        break;
    }
}

static void print_map (const struct codec_type *type, const uint8_t *map)
{
    const char *separator = "";
    fputc ('{', stderr);
    for (size_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (field->optional && !*(const bool *) (map + field->has_offset))
            continue;
        size_t count = field->array ? *(const size_t *) (map + field->count_offset) : 1;
        const uint8_t *values = field->array ? *(const uint8_t *const *) (map + field->offset) : map + field->offset;
        fprintf (stderr, "%s%s=%s", separator, field->name, field->array ? "[" : "");
        for (size_t k = 0; k < count; k++) {
            fputs (k > 0 ? " " : "", stderr);
            print_value (field, values + k * field->element_size);
        }
        fputs (field->array ? "]" : "", stderr);
        separator = " ";
    }
    fputc ('}', stderr);
}

static void print_call (const struct recent *call)
{
    static alignas (16) uint8_t memory[256 * 1024];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    uint8_t *request = calls_zero (&arena, call->method->request->size + 1);
    fprintf (
        stderr, "  %4" PRIu64 " at %" PRIu64 " %s: %s ", call->step, call->time_ms, call->caller, call->method->name);
    if (codec_decode (call->method->request, bytes_of (call->body, call->len), CODEC_STRICT, &arena, request, NULL) ==
        STATUS_OK)
        print_map (call->method->request, request);
    fprintf (stderr, " -> %s\n", call->outcome);
}

static void print_failure (void)
{
    const struct calls_position *at = &calls_position;
    fputs ("the last calls:\n", stderr);
    for (size_t i = recent_count > RECENT_MAX ? recent_count - RECENT_MAX : 0; i < recent_count; i++)
        print_call (&recent[i % RECENT_MAX]);
    fprintf (stderr, "again: %s --seed %" PRIu64 " --steps %" PRIu64 " --laws %" PRIu64 "%s%s%s --trace\n", at->program,
        at->seed, at->step > 0 ? at->step : 1, at->laws,
        at->stories   ? " --stories"
        : at->portals ? " --portals"
                      : "",
        at->plant != NULL ? " --plant " : "", at->plant != NULL ? at->plant : "");
    fflush (stderr);
}

void calls_fail (const char *what, const struct id *id)
{
    if (calls_position.fail != NULL)
        calls_position.fail (what);
    fprintf (stderr, "seed %" PRIu64 " at step %" PRIu64 ": %s", calls_position.seed, calls_position.step, what);
    if (id != NULL) {
        fputs (": ", stderr);
        print_id (id);
    }
    fputc ('\n', stderr);
    print_failure ();
    _Exit (1);
}

/* The process is lost anyway, so the handler may use stdio. */
static void on_crash (int number)
{
    calls_fail (number == SIGABRT ? "an assertion failed" : "a segmentation fault", NULL);
}

void calls_report_init (void)
{
    setvbuf (stderr, NULL, _IOLBF, 0);
    struct sigaction action = {.sa_handler = on_crash, .sa_flags = (int) SA_RESETHAND};
    sigaction (SIGABRT, &action, NULL);
    sigaction (SIGSEGV, &action, NULL);
}

void calls_report_world (uint64_t seed)
{
    calls_position.seed = seed;
    calls_position.step = recent_count = 0;
}

void calls_report_record (const struct codec_type *type, const void *record)
{
    fputs ("       stored: ", stderr);
    print_map (type, record);
    fputc ('\n', stderr);
}

void calls_report_roll_back (void)
{
    if (calls_position.trace)
        fputs ("       (rolled back)\n", stderr);
}

void calls_report_call (const struct calls_world *world, const struct calls_call *call, struct bytes body)
{
    struct recent *next = &recent[recent_count++ % RECENT_MAX];
    next->call = call;
    next->method = call->method;
    next->caller = call->caller->name;
    next->step = calls_position.step;
    next->time_ms = world->now_ms;
    next->len = body.len <= sizeof next->body ? body.len : 0;
    memcpy (next->body, body.data, next->len);
    memcpy (next->outcome, "no reply", sizeof "no reply");
}

void calls_report_reply (const struct calls_call *call)
{
    for (size_t i = 0; i < RECENT_MAX; i++) {
        if (recent[i].call != call)
            continue;
        const char *outcome = call->reply.status == STATUS_OK ? "OK" : call->reply.reason;
        size_t len = strlen (outcome) < sizeof recent[i].outcome ? strlen (outcome) : sizeof recent[i].outcome - 1;
        memcpy (recent[i].outcome, outcome, len);
        recent[i].outcome[len] = '\0';
        recent[i].call = NULL;
        if (calls_position.trace)
            print_call (&recent[i]);
    }
}
