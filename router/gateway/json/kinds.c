#include "router/gateway/json/kinds.h"

#include <stdlib.h>
#include <string.h>

#define SETS 4096 /* a power of two */
#define WAYS 4
#define ZONES_MAX 1024 /* there are 600 */

struct kinds {
    struct kind sets[SETS][WAYS];
    struct time_zone *zones[ZONES_MAX];
    size_t zones_count;
};

struct kinds *kinds_new (void)
{
    return calloc (1, sizeof (struct kinds));
}

void kinds_destroy (struct kinds **kinds)
{
    for (size_t i = 0; *kinds != NULL && i < (*kinds)->zones_count; i++)
        free ((*kinds)->zones[i]);
    free (*kinds);
    *kinds = NULL;
}

static size_t set_of (const struct id *offer)
{
    return bytes_get_u32 (offer->b + ID_SIZE - 4) % SETS; /* of the random part */
}

static struct kind *place_of (struct kinds *kinds, const struct id *offer)
{
    struct kind *set = kinds->sets[set_of (offer)];
    for (size_t i = 0; i < WAYS; i++) {
        if (set[i].until_ms != 0 && id_equal (&set[i].offer, offer))
            return &set[i];
    }
    return NULL;
}

const struct kind *kinds_find (const struct kinds *kinds, const struct id *offer, uint64_t now_ms)
{
    const struct kind *kind = place_of ((struct kinds *) (uintptr_t) kinds, offer);
    return kind != NULL && kind->until_ms > now_ms ? kind : NULL;
}

void kinds_put (struct kinds *kinds, const struct kind *kind)
{
    struct kind *place = place_of (kinds, &kind->offer), *set = kinds->sets[set_of (&kind->offer)];
    for (size_t i = 0; place == NULL && i < WAYS; i++) {
        if (set[i].until_ms == 0)
            place = &set[i];
    }
    if (place == NULL) { /* the one that ends first is the oldest */
        place = &set[0];
        for (size_t i = 1; i < WAYS; i++)
            place = set[i].until_ms < place->until_ms ? &set[i] : place;
    }
    *place = *kind;
}

void kinds_forget (struct kinds *kinds, const struct id *offer)
{
    struct kind *place = place_of (kinds, offer);
    if (place != NULL)
        place->until_ms = 0;
}

static bool is_same (const struct time_zone *a, const struct time_zone *b)
{
    return bytes_equal (a->name, b->name) && a->offset_s == b->offset_s && a->changes_count == b->changes_count &&
           (a->changes_count == 0 || memcmp (a->changes, b->changes, a->changes_count * sizeof *a->changes) == 0);
}

const struct time_zone *kinds_zone (struct kinds *kinds, const struct time_zone *zone)
{
    for (size_t i = 0; i < kinds->zones_count; i++)
        if (is_same (kinds->zones[i], zone))
            return kinds->zones[i];
    size_t changes = zone->changes_count * sizeof *zone->changes;
    struct time_zone *copy = kinds->zones_count < ZONES_MAX ? malloc (sizeof *copy + changes + zone->name.len) : NULL;
    if (copy == NULL)
        return NULL;
    *copy = *zone;
    copy->changes = (struct zone_change *) (copy + 1);
    if (changes > 0)
        memcpy (copy->changes, zone->changes, changes);
    copy->name.data = memcpy ((uint8_t *) copy->changes + changes, zone->name.data, zone->name.len);
    kinds->zones[kinds->zones_count++] = copy;
    return copy;
}
