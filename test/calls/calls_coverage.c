/* What the generator reached: each call in each stage of the booking or payment that it names, and each call's successes. */
#include <inttypes.h>
#include <stdio.h>

#include "test/calls/calls.h"

#define STAGES_MAX 32 /* of one kind */

/* Things that have stages: the request fields that name one, and the field of its record that has the stage. */
static const struct {
    const char *routes, *field;
    enum table table;
} kinds[] = {
    {"reservation about", "stage", TABLE_RESERVATION},
    {"order about", "state", TABLE_ORDER},
    {"payment", "state", TABLE_PAYMENT},
};

static struct {
    uint64_t made, succeeded;
    bool reached[CALLS_COUNT (kinds) * STAGES_MAX];
} counts[METHOD_COUNT];

static const struct codec_field *stage_field (size_t kind)
{
    return codec_field_by_name (calls_record_type (kinds[kind].table), bytes_text (kinds[kind].field));
}

static bool names_kind (const struct method *method, size_t kind)
{
    bool only_routes = strcmp (method->route_path, "about") == 0 && strncmp (method->name, "pay.", 4) != 0;
    return method->route == ROUTE_ID && !only_routes && calls_name_in (method->route_path, kinds[kind].routes);
}

unsigned calls_coverage_stage (struct calls_world *world, const struct calls_call *call)
{
    for (size_t kind = 0; kind < CALLS_COUNT (kinds); kind++) {
        if (!names_kind (call->method, kind))
            continue;
        struct id id = method_routing_id (call->method, call->request);
        const uint8_t *record = calls_load (world, kinds[kind].table, &id);
        if (record == NULL)
            continue;
        uint64_t stage = *(const uint64_t *) (record + stage_field (kind)->offset);
        if (stage == 0) /* a reservation's stage is stored only where it says more than its state */
            stage = ((const struct reservation *) record)->state;
        maitre_assert (stage < STAGES_MAX);
        return (unsigned) (kind * STAGES_MAX + stage);
    }
    return 0;
}

void calls_coverage_count (const struct calls_call *call, unsigned stage)
{
    size_t i = (size_t) (call->method - methods);
    enum status status = call->reply.status;
    counts[i].made++;
    counts[i].succeeded += status == STATUS_OK;
    if (status != STATUS_PERMISSION_DENIED && status != STATUS_UNAUTHENTICATED && status != STATUS_NOT_FOUND)
        counts[i].reached[stage] = true; /* by somebody who may make the call */
}

static void print_missed_stages (size_t method, size_t kind, size_t *pairs, size_t *missed)
{
    const struct codec_enum *stages = stage_field (kind)->enumeration;
    size_t before = *missed;
    for (size_t i = 0; i < stages->count; i++) {
        ++*pairs;
        if (counts[method].reached[kind * STAGES_MAX + stages->values[i].value])
            continue;
        if ((*missed)++ == before)
            printf ("never reached: %s, %s", methods[method].name, calls_record_type (kinds[kind].table)->name);
        printf (" %s", stages->values[i].name);
    }
    if (*missed > before)
        putchar ('\n');
}

void calls_coverage_print (bool each_call)
{
    size_t pairs = 0, missed = 0;
    for (size_t i = 0; i < METHOD_COUNT; i++) {
        if (each_call && counts[i].made > 0)
            printf ("%-28s %9" PRIu64 " made %9" PRIu64 " OK\n", methods[i].name, counts[i].made, counts[i].succeeded);
        for (size_t kind = 0; kind < CALLS_COUNT (kinds); kind++)
            if (names_kind (&methods[i], kind))
                print_missed_stages (i, kind, &pairs, &missed);
    }
    fputs ("never answered OK:", stdout);
    for (size_t i = 0; i < METHOD_COUNT; i++)
        if (methods[i].class != METHOD_LOCAL && counts[i].succeeded == 0)
            printf (" %s", methods[i].name);
    printf ("\n%zu of %zu pairs of stage and call reached\n", pairs - missed, pairs);
}
