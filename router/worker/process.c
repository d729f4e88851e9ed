/* The clocks and the log of the process. */
#include <stdarg.h>
#include <time.h>

#include "router/program/program_log.h"
#include "router/worker/worker.h"

uint64_t now_ms (void)
{
    struct timespec time;
    clock_gettime (CLOCK_MONOTONIC, &time);
    return (uint64_t) time.tv_sec * 1000 + (uint64_t) time.tv_nsec / 1000000;
}

uint64_t wall_ms (void)
{
    struct timespec time;
    clock_gettime (CLOCK_REALTIME, &time);
    return (uint64_t) time.tv_sec * 1000 + (uint64_t) time.tv_nsec / 1000000;
}

void worker_say (const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    program_log_va (PROGRAM_LOG_WARN, NULL, format, arguments);
    va_end (arguments);
}
