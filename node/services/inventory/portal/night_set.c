#include "node/services/inventory/portal/night_set.h"

#include <stdlib.h>

static int compare_begins (const void *a, const void *b)
{
    const struct calendar_nights *x = a, *y = b;
    return (x->begin > y->begin) - (x->begin < y->begin);
}

struct night_set night_set_of (struct calendar_nights *periods, size_t count)
{
    size_t kept = 0;
    if (count > 1)
        qsort (periods, count, sizeof *periods, compare_begins);
    for (size_t i = 0; i < count; i++) {
        if (periods[i].end <= periods[i].begin)
            continue;
        if (kept == 0 || periods[i].begin > periods[kept - 1].end)
            periods[kept++] = periods[i];
        else if (periods[i].end > periods[kept - 1].end)
            periods[kept - 1].end = periods[i].end;
    }
    return (struct night_set){.runs = periods, .runs_count = kept};
}

struct night_set night_set_union (struct service_call *call, struct night_set a, struct night_set b)
{
    struct calendar_nights *periods = service_alloc (call, (a.runs_count + b.runs_count) * sizeof *periods);
    for (size_t i = 0; i < a.runs_count; i++)
        periods[i] = a.runs[i];
    for (size_t i = 0; i < b.runs_count; i++)
        periods[a.runs_count + i] = b.runs[i];
    return night_set_of (periods, a.runs_count + b.runs_count);
}

struct night_set night_set_minus (struct service_call *call, struct night_set a, struct night_set b)
{
    struct night_set rest = {.runs = service_alloc (call, (a.runs_count + b.runs_count) * sizeof *rest.runs)};
    for (size_t i = 0, k = 0; i < a.runs_count; i++) {
        struct calendar_nights left = a.runs[i];
        for (; k < b.runs_count && b.runs[k].begin < left.end; k++) {
            if (b.runs[k].begin > left.begin)
                rest.runs[rest.runs_count++] = (struct calendar_nights){left.begin, b.runs[k].begin};
            if (b.runs[k].end > left.begin)
                left.begin = b.runs[k].end;
            if (left.begin >= left.end)
                break; /* this run of b may reach into the next one of a */
        }
        if (left.begin < left.end)
            rest.runs[rest.runs_count++] = left;
    }
    return rest;
}

struct night_set night_set_common (struct service_call *call, struct night_set a, struct night_set b)
{
    return night_set_minus (call, a, night_set_minus (call, a, b));
}

bool night_set_covers (struct night_set set, uint64_t begin, uint64_t end)
{
    for (size_t i = 0; i < set.runs_count && set.runs[i].begin <= begin; i++)
        if (end <= set.runs[i].end)
            return true;
    return end <= begin;
}
