/* services_check_ids: ids that name things of several kinds (base/ids.h). */
#include <stdio.h>

#include "node/services/base/ids.h"

#define BATCH_ROWS 256
#define LISTED_MAX 4 /* so many fit a report */

struct batch {
    struct id ids[BATCH_ROWS];
    size_t count;
};

struct findings {
    struct id listed[LISTED_MAX];
    size_t count;
};

static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct batch *batch = argument;
    (void) value;
    if (key_read_id (key, 1, &batch->ids[batch->count]))
        batch->count++;
    return batch->count < BATCH_ROWS;
}

/* An id is counted at the first of its kinds. Ids are gathered in batches, because a scan must not see a look-up. */
static void search_kind (struct service_call *call, enum id_kind kind, struct findings *findings)
{
    struct key from = key_table (ids_kind_table (kind)), to = from;
    struct batch batch;
    key_after_prefix (&to);
    for (;;) {
        batch.count = 0;
        state_scan (call->state, key_of (&from), key_of (&to), false, batch_visit, &batch);
        for (size_t i = 0; i < batch.count; i++) {
            unsigned kinds = ids_kinds (call, &batch.ids[i]), own = 1U << kind;
            if ((kinds & (2 * own - 1)) != own || kinds == own)
                continue;
            if (findings->count < LISTED_MAX)
                findings->listed[findings->count] = batch.ids[i];
            findings->count++;
        }
        if (batch.count < BATCH_ROWS)
            return;
        from = key_entity (ids_kind_table (kind), &batch.ids[BATCH_ROWS - 1]);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
}

static void append (char *report, size_t size, const char *first, const char *second)
{
    size_t len = strlen (report);
    (void) snprintf (report + len, size - len, "%s%s", first, second);
}

static void describe (struct service_call *call, const struct id *id, char *report, size_t size)
{
    char text[ID_TEXT_LEN + 1];
    const char *separator = " (";
    unsigned kinds = ids_kinds (call, id);
    id_format (id, text);
    append (report, size, " ", text);
    for (enum id_kind kind = 0; kind < ID_KINDS; kind++) {
        if ((kinds & (1U << kind)) == 0)
            continue;
        append (report, size, separator, ids_kind_name (kind));
        separator = ", ";
    }
    append (report, size, ")", "");
}

bool services_check_ids (struct state *state, char *report, size_t report_size)
{
    struct service_call call = {.state = state};
    struct findings findings = {.count = 0};
    maitre_assert (report_size > 0);
    for (enum id_kind kind = 0; kind < ID_KINDS; kind++)
        search_kind (&call, kind, &findings);
    if (findings.count == 0)
        return true;
    (void) snprintf (report, report_size, "ids that name several things (%zu in all):", findings.count);
    for (size_t i = 0; i < findings.count && i < LISTED_MAX; i++)
        describe (&call, &findings.listed[i], report, report_size);
    return false;
}
