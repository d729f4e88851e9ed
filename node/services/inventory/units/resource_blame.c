/* Which reservations take a resource, for the names in a refusal. */
#include "node/services/inventory/units/resource.h"

void resource_blame_add (struct resource_blame *blame, const struct id *reservation)
{
    for (size_t i = 0; i < blame->count; i++)
        if (id_equal (&blame->ids[i], reservation))
            return;
    if (blame->count < sizeof blame->ids / sizeof *blame->ids && !id_is_zero (reservation))
        blame->ids[blame->count++] = *reservation;
}

static void add_to_blame (
    void *argument, const struct resource_rival *rival, struct range seconds, const struct id *reservation)
{
    (void) rival;
    (void) seconds;
    resource_blame_add (argument, reservation);
}

struct resource_blame resources_blame (const struct resources *self, uint32_t unit, uint64_t bucket)
{
    struct resource_blame blame = {.provider = self->own.head.provider};
    struct resources asking = *self;
    asking.witness = add_to_blame;
    asking.witness_argument = &blame;
    if (self->demand != NULL)
        resource_blame_add (&blame, &self->demand->reservation);
    (void) resources_first_taken (&asking, unit, (struct range){bucket, bucket + 1});
    return blame;
}
