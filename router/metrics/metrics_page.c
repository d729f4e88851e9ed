#include "router/metrics/metrics_page.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

__attribute__ ((format (printf, 2, 3))) static void add_line (struct metrics_page *page, const char *format, ...)
{
    va_list arguments;
    va_start (arguments, format);
    int len = vsnprintf (page->text + page->len, page->size - page->len, format, arguments);
    va_end (arguments);
    if (len > 0 && (size_t) len < page->size - page->len)
        page->len += (size_t) len;
    page->text[page->len] = '\0';
}

static void add_sample (
    struct metrics_page *page, const char *name, const char *suffix, const char *labels, const char *value)
{
    if (labels[0] == '\0')
        add_line (page, "%s%s%s %s\n", page->prefix, name, suffix, value);
    else
        add_line (page, "%s%s%s{%s} %s\n", page->prefix, name, suffix, labels, value);
}

void metrics_page_declare (struct metrics_page *page, const char *name, const char *type, const char *help)
{
    add_line (page, "# HELP %s%s %s\n# TYPE %s%s %s\n", page->prefix, name, help, page->prefix, name, type);
}

void metrics_page_sample (struct metrics_page *page, const char *name, const char *labels, uint64_t value)
{
    char text[24];
    snprintf (text, sizeof text, "%" PRIu64, value);
    add_sample (page, name, "", labels, text);
}

void metrics_page_seconds (struct metrics_page *page, const char *name, const char *labels, int64_t value_ms)
{
    char text[32];
    snprintf (text, sizeof text, "%.3f", (double) value_ms / 1e3);
    add_sample (page, name, "", labels, text);
}

void metrics_page_histogram (
    struct metrics_page *page, const char *name, const char *labels, const struct histogram *histogram)
{
    char text[32];
    uint64_t count = 0;
    for (size_t bucket = 0; bucket <= HISTOGRAM_BOUNDS; bucket++) {
        count += histogram->counts[bucket];
        if (bucket < HISTOGRAM_BOUNDS)
            snprintf (text, sizeof text, "%g", (double) histogram_bound_us (bucket) / 1e6);
        add_line (page, "%s%s_bucket{%s%sle=\"%s\"} %" PRIu64 "\n", page->prefix, name, labels,
            labels[0] != '\0' ? "," : "", bucket < HISTOGRAM_BOUNDS ? text : "+Inf", count);
    }
    snprintf (text, sizeof text, "%.6f", (double) histogram->sum_us / 1e6);
    add_sample (page, name, "_sum", labels, text);
    snprintf (text, sizeof text, "%" PRIu64, count);
    add_sample (page, name, "_count", labels, text);
}

void metrics_page_single (
    struct metrics_page *page, const char *name, const char *type, const char *help, uint64_t value)
{
    metrics_page_declare (page, name, type, help);
    metrics_page_sample (page, name, "", value);
}

void metrics_page_time (struct metrics_page *page, uint64_t wall_ms)
{
    metrics_page_declare (page, "time_seconds", "gauge", "The clock of this machine, in seconds since 1970.");
    metrics_page_seconds (page, "time_seconds", "", (int64_t) wall_ms);
}
