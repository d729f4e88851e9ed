#include "node/services/accounts/person/person.h"

#include "schemas/runtime/assert.h"

static_assert (PERSON_PLACE_BYTES == 2 + ID_SIZE + sizeof (uint64_t), "stage, started, row, number");
static_assert (PERSON_PLACE_BYTES <= SERVICE_PAGE_CURSOR_MAX, "and a page's token holds it");

bool person_place_read (struct bytes cursor, struct person_place *place)
{
    *place = (struct person_place){0};
    if (cursor.len == 0)
        return true;
    if (cursor.len != PERSON_PLACE_BYTES || cursor.data[1] > 1)
        return false;
    place->stage = cursor.data[0];
    place->started = cursor.data[1] == 1;
    memcpy (place->after.b, cursor.data + 2, ID_SIZE);
    place->number = bytes_get_u64 (cursor.data + 2 + ID_SIZE);
    return true;
}

struct bytes person_place_write (struct service_call *call, const struct person_place *place)
{
    uint8_t *out = service_alloc (call, PERSON_PLACE_BYTES);
    out[0] = place->stage;
    out[1] = place->started;
    memcpy (out + 2, place->after.b, ID_SIZE);
    bytes_put_u64 (out + 2 + ID_SIZE, place->number);
    return bytes_of (out, PERSON_PLACE_BYTES);
}
