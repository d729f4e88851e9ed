/* The all-calls generator's requests, with the largest pages and the longest periods. */
#include "schemas/runtime/meter.h"
#include "test/bench/worst/worst.h"

#define REPEATED_WORK_MAX (20 * METER_MS) /* after this, further callers would only prolong the run */

static void widen (const struct codec_type *type, uint8_t *map, uint64_t today, uint64_t days)
{
    for (size_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        uint8_t *value = map + field->offset;
        if (field->kind == CODEC_MAP && field->array)
            for (size_t k = 0; k < *(size_t *) (map + field->count_offset); k++)
                widen (field->type, *(uint8_t **) value + k * field->element_size, today, days);
        if (field->kind != CODEC_UINT || field->array)
            continue;
        if (calls_name_in (field->name, "page_size limit days within_days count")) {
            *(uint64_t *) value = field->max;
            if (field->optional)
                *(bool *) (map + field->has_offset) = true;
        } else if (field->max == DAY_NUMBER_MAX && calls_name_in (field->name, "first_day from last_day to")) {
            *(uint64_t *) value = today + (field->name[0] == 'f' ? 0 : days);
        }
    }
}

/* Filters mostly make a list short, and many optional fields exclude each other. */
static void drop_options (struct calls_world *world, const struct codec_type *type, uint8_t *map)
{
    for (size_t i = 0; i < type->field_count; i++)
        if (type->fields[i].optional && calls_chance (world, 70))
            *(bool *) (map + type->fields[i].has_offset) = false;
}

static void send_drawn (struct calls_world *world, const struct method *method)
{
    struct calls_subject subject;
    arena_reset (&world->step_arena);
    struct calls_call drawn = {.method = method, .request = calls_draw_request (world, method, &subject)};
    calls_aim_at_units (world, &drawn, &subject);
    calls_aim_at_calendars (world, &drawn, &subject);
    if (calls_chance (world, 50))
        drop_options (world, method->request, drawn.request);
    if (calls_chance (world, 70))
        widen (method->request, drawn.request, world->now_ms / CALLS_DAY_MS, calls_chance (world, 50) ? 365 : 1099);
    uint64_t mark = meter.used;
    for (size_t i = 0; i <= CALLS_PEOPLE && meter.used - mark < REPEATED_WORK_MAX; i++) {
        struct calls_call call = drawn;
        call.caller = i < CALLS_PEOPLE ? &world->people[i] : &calls_node;
        world->favours_count = 0;
        if (calls_name_in (call.caller->name, "admin owner ann node"))
            calls_send (world, &call);
    }
}

void worst_draw (struct calls_world *world, int64_t count)
{
    for (size_t i = 0; i < METHOD_COUNT; i++)
        for (int64_t k = 0; k < count && methods[i].class != METHOD_LOCAL; k++)
            if (methods[i].number != METHOD_NUMBER_CATALOG_SUSPEND) /* it would make all later sales cheap */
                send_drawn (world, &methods[i]);
}
