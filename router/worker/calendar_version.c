#include "router/worker/calendar_version.h"

#include <stdlib.h>

#define ORDER(a, b) (((a) > (b)) - ((a) < (b)))

void calendar_version_init (struct calendar_version *version, const struct calendar_event *event)
{
    *version = (struct calendar_version){.lines = event->lines,
        .uid_hash = event->uid_hash,
        .sequence = event->sequence,
        .is_series = event->is_series,
        .is_replacement = event->is_replacement,
        .has_time = event->is_replacement ? event->has_recurrence_id : event->problem == NULL,
        .time = event->is_replacement ? event->recurrence_id : event->period.start};
}

struct calendar_time calendar_version_repetition (const struct calendar_version *replacement)
{
    const struct calendar_version *series = replacement->series;
    return series != NULL ? calendar_time_repetition (&series->time, &replacement->time) : replacement->time;
}

/* By UID, with the replacements last; then by the repetition, and by the position in the feed. */
static int compare (const void *left, const void *right)
{
    const struct calendar_version *a = *(struct calendar_version *const *) left,
                                  *b = *(struct calendar_version *const *) right;
    if (a->uid_hash != b->uid_hash)
        return ORDER (a->uid_hash, b->uid_hash);
    if (a->is_replacement != b->is_replacement)
        return ORDER (a->is_replacement, b->is_replacement);
    return a->key != b->key ? ORDER (a->key, b->key) : ORDER (a->lines.at, b->lines.at);
}

/* The versions are those of one event. */
static void keep_highest (struct calendar_version **versions, size_t count)
{
    int64_t highest = CALENDAR_EVENT_NO_SEQUENCE;
    for (size_t i = 0; i < count; i++)
        highest = versions[i]->sequence > highest ? versions[i]->sequence : highest;
    for (size_t i = 0; i < count; i++)
        versions[i]->is_superseded =
            versions[i]->sequence != CALENDAR_EVENT_NO_SEQUENCE && versions[i]->sequence < highest;
}

static void compare_replacements (
    struct calendar_version **versions, size_t count, const struct calendar_version *series)
{
    for (size_t i = 0; i < count; i++) {
        versions[i]->series = series;
        versions[i]->key = INT64_MIN + (int64_t) i; /* an invalid RECURRENCE-ID equals no other */
        if (versions[i]->has_time) {
            struct calendar_time repetition = calendar_version_repetition (versions[i]);
            versions[i]->key = calendar_time_key (&repetition);
        }
    }
    qsort (versions, count, sizeof *versions, compare);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && versions[end]->key == versions[first]->key)
            end++;
        keep_highest (versions + first, end - first);
    }
}

/* The versions have one UID. */
static void compare_namesakes (struct calendar_version **versions, size_t count)
{
    const struct calendar_version *series = NULL;
    size_t originals = 0;
    while (originals < count && !versions[originals]->is_replacement)
        originals++;
    keep_highest (versions, originals);
    for (size_t i = 0; i < originals; i++) {
        versions[i]->replacements = versions + originals;
        versions[i]->replacements_count = count - originals;
        if (series == NULL && versions[i]->is_series && versions[i]->has_time && !versions[i]->is_superseded)
            series = versions[i];
    }
    compare_replacements (versions + originals, count - originals, series);
}

void calendar_versions_compare (struct calendar_version **versions, size_t count)
{
    qsort (versions, count, sizeof *versions, compare);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && versions[end]->uid_hash == versions[first]->uid_hash)
            end++;
        if (versions[first]->uid_hash != 0)
            compare_namesakes (versions + first, end - first);
    }
}
