/* Writes metrics in Prometheus' text format into the caller's buffer.
 *
 * Module: router/metrics. Pure. Thread safety: none.
 *
 * Invariant: the text is terminated, and consists of whole lines. The caller provides room for all of them; a line that
 * does not fit is left out.
 */
#ifndef MAITRED_ROUTER_METRICS_METRICS_PAGE_H
#define MAITRED_ROUTER_METRICS_METRICS_PAGE_H

#include "router/metrics/histogram.h"

struct metrics_page {
    const char *prefix; /* of every name, such as "maitred_" */
    char *text;
    size_t size, len;
};

/* The HELP and TYPE lines that precede the samples of a metric. */
void metrics_page_declare (struct metrics_page *page, const char *name, const char *type, const char *help);

/* `labels` is the text between the braces, such as kind="mail", or "" for none. */
void metrics_page_sample (struct metrics_page *page, const char *name, const char *labels, uint64_t value);
void metrics_page_seconds (struct metrics_page *page, const char *name, const char *labels, int64_t value_ms);
void metrics_page_histogram (
    struct metrics_page *page, const char *name, const char *labels, const struct histogram *histogram);

/* Declares a metric that has one sample and no labels, and writes that sample. */
void metrics_page_single (
    struct metrics_page *page, const char *name, const char *type, const char *help, uint64_t value);

/* Writes time_seconds. Prometheus can compare it with its own clock, which reveals a cluster whose clocks are all wrong. */
void metrics_page_time (struct metrics_page *page, uint64_t wall_ms);

#endif
