#include "router/program/program_log.h"

#include <errno.h>
#include <limits.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "router/program/program.h"
#include "schemas/safeguard/safeguard.h"

#define EVENT_BYTES 800

static enum { FORMAT_AUTO, FORMAT_JSON, FORMAT_TEXT } log_format;
static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;

void program_log_set_format (const char *name)
{
    if (strcmp (name, "json") == 0)
        log_format = FORMAT_JSON;
    else if (strcmp (name, "text") == 0)
        log_format = FORMAT_TEXT;
    else if (strcmp (name, "auto") == 0)
        log_format = FORMAT_AUTO;
    else
        program_fail ("--log-format", "must be auto, json or text");
}

static void replace_unprintable (char *text, bool ascii_only)
{
    for (; *text != '\0'; text++) {
        unsigned char byte = (unsigned char) *text;
        if (byte < ' ' || byte == 0x7f || (ascii_only && byte > 0x7f))
            *text = '?';
    }
}

/* JSON must be valid UTF-8, which a quoted or truncated text need not be. */
static json_t *event_string (char *event)
{
    json_t *string = json_string (event);
    if (string != NULL)
        return string;
    replace_unprintable (event, true);
    return json_string (event);
}

/* NULL: there is no memory. */
static char *json_line (enum program_log_level level, json_t *fields, const char *format, char *event)
{
    static const char *const levels[] = {"info", "warn", "error"};
    struct timespec now;
    struct tm utc;
    char stamp[48];
    clock_gettime (CLOCK_REALTIME, &now);
    size_t len = strftime (stamp, sizeof stamp, "%Y-%m-%dT%H:%M:%S", gmtime_r (&now.tv_sec, &utc));
    snprintf (stamp + len, sizeof stamp - len, ".%03ldZ", now.tv_nsec / 1000000);
    json_t *object = json_pack ("{s:s, s:s, s:s, s:o, s:s*}", "time", stamp, "level", levels[level], "program",
        program_invocation_short_name, "event", event_string (event), "template",
        strchr (format, '%') != NULL ? format : NULL);
    json_object_update (object, fields);
    char *line = json_dumps (object, JSON_COMPACT);
    json_decref (object);
    return line;
}

/* Releases `fields`. */
static void compose (char line[PIPE_BUF], enum program_log_level level, json_t *fields, const char *format, char *event)
{
    bool json = log_format == FORMAT_JSON || (log_format == FORMAT_AUTO && isatty (STDERR_FILENO) != 1);
    char *object = json ? json_line (level, fields, format, event) : NULL;
    if (object == NULL || snprintf (line, PIPE_BUF, "%s\n", object) >= PIPE_BUF) {
        replace_unprintable (event, false);
        snprintf (line, PIPE_BUF, "%s: %s\n", program_invocation_short_name, event);
    }
    free (object);
    json_decref (fields);
}

void program_log_va (enum program_log_level level, json_t *fields, const char *format, va_list arguments)
{
    char event[EVENT_BYTES], line[PIPE_BUF], gap_event[] = SAFEGUARD_LOG_GAP_EVENT, gap_line[PIPE_BUF] = "";
    vsnprintf (event, sizeof event, format, arguments);
    compose (line, level, fields, format, event);
    uint64_t missing = safeguard_log_take_gap ();
    if (missing > 0)
        compose (gap_line, PROGRAM_LOG_WARN, json_pack ("{s:I}", "lines", (json_int_t) missing), gap_event, gap_event);
    pthread_mutex_lock (&writing); /* only now: the gateway may switch requests whenever jansson allocates */
    safeguard_log_write (missing, gap_line, line);
    pthread_mutex_unlock (&writing);
}

void program_log (enum program_log_level level, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    program_log_va (level, NULL, format, arguments);
    va_end (arguments);
}

void program_log_fields (enum program_log_level level, json_t *fields, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    program_log_va (level, fields, format, arguments);
    va_end (arguments);
}
