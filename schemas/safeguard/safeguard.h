/* What protects every program from its surroundings: signals, descriptors, and output that stalls or fails.
 *
 * Module: schemas/safeguard, not pure. It changes the whole process, so libmaitre must not use it.
 * Thread safety: call these before there are threads, except for the log's functions.
 */
#ifndef MAITRED_SCHEMAS_SAFEGUARD_SAFEGUARD_H
#define MAITRED_SCHEMAS_SAFEGUARD_SAFEGUARD_H

#include <stdint.h>

/* The first call of main ().
 *   1. Closed standard descriptors become /dev/null, so that no file or socket takes their place.
 *   2. If standard output could not be written, the program says so and exits with `failure_code` instead of 0. A reader
 *      that has left, as `head` does, is no failure. */
void safeguard_program (int failure_code);

/* For a program that begins to serve.
 *   1. A write to a closed connection, or past the limit on file sizes, fails and does not end the process.
 *   2. SIGHUP ends the process only if it logs to a terminal. A signalfd still receives it.
 *   3. Nothing waits for a pipe on standard error. */
void safeguard_server (void);

/* Raises the limit on open descriptors as far as the system allows, and returns it. */
uint64_t safeguard_raise_descriptors (void);

/* ---- The log, on standard error. */

#define SAFEGUARD_LOG_GAP_EVENT "lines are missing here: nobody read them in time"

/* Returns how many dropped lines the log has not yet reported. The caller must pass that to safeguard_log_write. */
uint64_t safeguard_log_take_gap (void);

/* Writes the line, or drops it if that would wait or fail. Unless `gap` is 0, `gap_line` is written first to report it.
 * Each ends with a newline and has at most PIPE_BUF bytes. The caller lets only one thread write at a time. */
void safeguard_log_write (uint64_t gap, const char *gap_line, const char *line);

/* How many lines were dropped since the start. Any thread may ask. */
uint64_t safeguard_log_dropped (void);

#endif
