#include "node/core/event_log.h"

#include <pthread.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "schemas/safeguard/safeguard.h"

#define LINE_BYTES 2048
#define KIND_TEXT 1
#define KIND_ID 2

static enum event_log_level level_min = EVENT_LOG_INFO;
static uint32_t own_node;
static bool terminal;
static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;
static char recent[EVENT_LOG_RECENT_BYTES]; /* a ring; under writing */
static uint64_t recent_total;               /* bytes that were ever put in it */

static const char *const level_names[] = {"debug", "info", "warn", "error"};

struct event_log_field event_log_u64 (const char *name, uint64_t number)
{
    return (struct event_log_field){.name = name, .number = number};
}

struct event_log_field event_log_text (const char *name, const char *text)
{
    return (struct event_log_field){.name = name, .text = text, .kind = KIND_TEXT};
}

struct event_log_field event_log_id (const char *name, const struct id *id)
{
    return (struct event_log_field){.name = name, .id = *id, .kind = KIND_ID};
}

void event_log_setup (enum event_log_level level, uint32_t node)
{
    level_min = level;
    own_node = node;
    terminal = isatty (STDERR_FILENO) == 1;
}

_Bool event_log_level_parse (const char *text, enum event_log_level *level)
{
    for (unsigned i = 0; i < sizeof level_names / sizeof *level_names; i++) {
        if (strcmp (text, level_names[i]) == 0) {
            *level = (enum event_log_level) i;
            return true;
        }
    }
    return false;
}

struct line {
    char text[LINE_BYTES];
    size_t len;
    bool plain; /* for a terminal, not JSON */
};

__attribute__ ((format (printf, 2, 3))) static void add (struct line *line, const char *format, ...)
{
    __builtin_va_list arguments;
    __builtin_va_start (arguments, format);
    int len = vsnprintf (line->text + line->len, sizeof line->text - line->len, format, arguments);
    __builtin_va_end (arguments);
    if (len > 0)
        line->len += (size_t) len;
    if (line->len > sizeof line->text - 3)
        line->len = sizeof line->text - 3; /* room to close the object */
}

static void add_json_text (struct line *line, const char *text)
{
    add (line, "\"");
    for (; *text != '\0'; text++) {
        unsigned char byte = (unsigned char) *text;
        if (byte == '"' || byte == '\\')
            add (line, "\\%c", byte);
        else if (byte < 0x20)
            add (line, "\\u%04x", byte);
        else
            add (line, "%c", byte);
    }
    add (line, "\"");
}

static void add_field (struct line *line, const struct event_log_field *field)
{
    char hex[ID_TEXT_LEN + 1];
    const char *text = field->text == NULL ? "" : field->text;
    if (field->kind == KIND_ID) {
        id_format (&field->id, hex);
        text = hex;
    }
    if (line->plain) {
        if (field->kind == 0)
            add (line, "  %s=%llu", field->name, (unsigned long long) field->number);
        else
            add (line, "  %s=%s", field->name, text);
        return;
    }
    add (line, ",\"%s\":", field->name);
    if (field->kind == 0)
        add (line, "%llu", (unsigned long long) field->number);
    else
        add_json_text (line, text);
}

static void compose (struct line *line, enum event_log_level level, const char *event,
    const struct event_log_field *fields, size_t count)
{
    struct timespec now;
    clock_gettime (CLOCK_REALTIME, &now);
    struct tm utc;
    gmtime_r (&now.tv_sec, &utc);
    char stamp[32];
    strftime (stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%S", &utc);
    line->len = 0;
    if (line->plain) {
        add (line, "%.8s.%03ld %-5s %s", stamp + 11, now.tv_nsec / 1000000, level_names[level], event);
    } else {
        add (line, "{\"time\":\"%s.%03ldZ\",\"level\":\"%s\",\"node\":%u,\"event\":", stamp, now.tv_nsec / 1000000,
            level_names[level], own_node);
        add_json_text (line, event);
    }
    for (size_t i = 0; i < count; i++) {
        if (fields[i].name != NULL)
            add_field (line, &fields[i]);
    }
    add (line, line->plain ? "\n" : "}\n");
}

void event_log_write (enum event_log_level level, const char *event, const struct event_log_field *fields, size_t count)
{
    if (level < level_min)
        return;
    struct line line = {.plain = false}, gap = {.plain = terminal};
    compose (&line, level, event, fields, count);
    pthread_mutex_lock (&writing);
    for (size_t i = 0; level > EVENT_LOG_DEBUG && i < line.len; i++)
        recent[recent_total++ % sizeof recent] = line.text[i];
    if (terminal) {
        line.plain = true;
        compose (&line, level, event, fields, count);
    }
    struct event_log_field missing = event_log_u64 ("lines", safeguard_log_take_gap ());
    if (missing.number > 0)
        compose (&gap, EVENT_LOG_WARN, SAFEGUARD_LOG_GAP_EVENT, &missing, 1);
    safeguard_log_write (missing.number, gap.text, line.text);
    pthread_mutex_unlock (&writing);
}

size_t event_log_recent (char text[EVENT_LOG_RECENT_BYTES])
{
    size_t len = 0;
    pthread_mutex_lock (&writing);
    uint64_t at = recent_total > sizeof recent ? recent_total - sizeof recent : 0;
    for (bool partial = at > 0; partial && at < recent_total; at++)
        partial = recent[at % sizeof recent] != '\n';
    while (at < recent_total)
        text[len++] = recent[at++ % sizeof recent];
    pthread_mutex_unlock (&writing);
    return len;
}
