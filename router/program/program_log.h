/* The log of the gateway and the worker, on standard error: plain text on a terminal, otherwise one JSON object per line.
 *
 * Module: router/program, not pure. Thread safety: any thread may log, after program_log_set_format. Nobody waits
 * for the reader: lines that standard error does not take are dropped and counted.
 *
 * A JSON line has `time`, `level`, `program` and `event`, as the lines of a node do. If the event has variable parts, it
 * also has `template`, the format that it was made from. Variable parts may quote an outside service, and through it a
 * guest's address, so a support bundle keeps only the template.
 *
 * Invariant: formats, and the values of `fields`, never contain a secret or anything that a user wrote.
 */
#ifndef MAITRED_ROUTER_PROGRAM_PROGRAM_LOG_H
#define MAITRED_ROUTER_PROGRAM_PROGRAM_LOG_H

#include <jansson.h>
#include <stdarg.h>

enum program_log_level { PROGRAM_LOG_INFO, PROGRAM_LOG_WARN, PROGRAM_LOG_ERROR };

/* Takes the value of --log-format: auto, json or text. Ends the program on any other. */
void program_log_set_format (const char *name);

__attribute__ ((format (printf, 2, 3))) void program_log (enum program_log_level level, const char *format, ...);

/* Adds the members of `fields` to a JSON line, and releases it. NULL adds nothing. */
__attribute__ ((format (printf, 3, 4))) void program_log_fields (
    enum program_log_level level, json_t *fields, const char *format, ...);

__attribute__ ((format (printf, 3, 0))) void program_log_va (
    enum program_log_level level, json_t *fields, const char *format, va_list arguments);

#endif
