/* The processor time of a booking in a hotel of 500 rooms that is 95 % full, with and without named rooms. It applies log
 * entries to a shard in memory. `scripts/bench units` runs it; each result is a line of JSON. */
#include <time.h>

#include "schemas/generated/units.h"
#include "test/support/codec_random.h"
#include "test/support/services_world.h"

#define ROOMS 500
#define NIGHTS 365
#define FULL_PERCENT 95
#define BOOKINGS 20000

struct hotel {
    struct world world;
    struct codec_random random;
    struct id offer;
    uint64_t first_night, nights_sold;
    size_t count;
    struct {
        struct id id;
        uint64_t nights;
    } stays[ROOMS * NIGHTS];
};

static double processor_us (void)
{
    struct timespec now;
    clock_gettime (CLOCK_THREAD_CPUTIME_ID, &now);
    return (double) now.tv_sec * 1e6 + (double) now.tv_nsec / 1e3;
}

static uint64_t below (struct hotel *hotel, uint64_t limit)
{
    return codec_random_next (&hotel->random) % limit;
}

static void name_rooms (struct hotel *hotel)
{
    static char names[ROOMS][4];
    static struct new_unit units[ROOMS];
    struct principal admin = world_admin ();
    struct units_add_request request = {.offer = hotel->offer, .units = units, .units_count = ROOMS};
    for (unsigned i = 0; i < ROOMS; i++) {
        snprintf (names[i], sizeof names[i], "%u", i + 1);
        units[i].name = bytes_text (names[i]);
    }
    enum status status = world_call (&hotel->world, METHOD_NUMBER_UNITS_ADD, &admin, &request);
    maitre_assert (status == STATUS_OK);
}

static void open_hotel (struct hotel *hotel, bool named)
{
    struct world *w = &hotel->world;
    world_init (w);
    w->unchecked = true;
    hotel->random.state = 1;
    hotel->count = hotel->nights_sold = 0;
    hotel->first_night = w->now_ms / 86400000 + 1;
    struct id provider = world_provider (w);
    struct put_offer_request offer = world_offer_request (w, &provider);
    offer.has_bucket_kind = true;
    offer.bucket_kind = BUCKET_KIND_NIGHT;
    offer.first_bucket = hotel->first_night;
    offer.last_bucket = hotel->first_night + NIGHTS - 1;
    offer.capacity = ROOMS;
    hotel->offer = world_put_offer (w, &offer);
    if (named)
        name_rooms (hotel);
}

/* Most stays last one to five nights, and every fifth up to two weeks. Returns whether it was sold. */
static bool book (struct hotel *hotel, double *spent_us)
{
    uint64_t nights = 1 + below (hotel, below (hotel, 5) == 0 ? 14 : 5);
    struct reserve_item item =
        world_item (&hotel->offer, hotel->first_night + below (hotel, NIGHTS - nights + 1), nights, 1);
    struct principal guest = world_principal (1000 + hotel->world.serial, ROLE_CUSTOMER);
    double from_us = processor_us ();
    enum status status =
        world_reserve (&hotel->world, &guest, RESERVE_MODE_BOOK, &item, 1, &hotel->stays[hotel->count].id);
    *spent_us = processor_us () - from_us;
    if (status != STATUS_OK) {
        maitre_assert (hotel->world.refusal.has_available); /* only the counters refuse */
        return false;
    }
    hotel->stays[hotel->count++].nights = nights;
    hotel->nights_sold += nights;
    return true;
}

static void cancel_one (struct hotel *hotel)
{
    struct principal admin = world_admin ();
    size_t chosen = below (hotel, hotel->count);
    enum status status = world_resolve (&hotel->world, METHOD_NUMBER_RESERVE_CANCEL, &admin, &hotel->stays[chosen].id);
    maitre_assert (status == STATUS_OK);
    hotel->nights_sold -= hotel->stays[chosen].nights;
    hotel->stays[chosen] = hotel->stays[--hotel->count];
}

static bool is_full (const struct hotel *hotel)
{
    return hotel->nights_sold * 100 >= (uint64_t) ROOMS * NIGHTS * FULL_PERCENT;
}

static int ascending (const void *left, const void *right)
{
    double a = *(const double *) left, b = *(const double *) right;
    return (a > b) - (a < b);
}

/* Cancellations keep the hotel at its level, and leave gaps all over the plan. Only bookings that succeed count. */
static void measure (struct hotel *hotel, bool named)
{
    static double spent_us[BOOKINGS];
    open_hotel (hotel, named);
    while (!is_full (hotel))
        (void) book (hotel, &spent_us[0]);
    for (size_t i = 0; i < BOOKINGS;) {
        i += book (hotel, &spent_us[i]);
        while (is_full (hotel))
            cancel_one (hotel);
    }
    qsort (spent_us, BOOKINGS, sizeof *spent_us, ascending);
    printf ("{\"workload\": \"units\", \"named\": %s, \"rooms\": %d, \"full_percent\": %d, \"stays\": %zu, "
            "\"bookings\": %d, "
            "\"p50_us\": %.1f, \"p99_us\": %.1f, \"max_us\": %.1f}\n",
        named ? "true" : "false", ROOMS, FULL_PERCENT, hotel->count, BOOKINGS, spent_us[BOOKINGS / 2],
        spent_us[BOOKINGS * 99 / 100], spent_us[BOOKINGS - 1]);
    world_close (&hotel->world);
}

int main (void)
{
    static struct hotel hotel;
    measure (&hotel, false);
    measure (&hotel, true);
    return 0;
}
