/* A club in Berlin, on the providers of desk_rig.h. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_VENUE_RIG_H
#define MAITRED_TEST_SUPPORT_VENUE_RIG_H

#include "schemas/zone/zone.h"
#include "test/support/units_rig.h"

#define REFUSED STATUS_FAILED_PRECONDITION
#define INVALID STATUS_INVALID_ARGUMENT
#define AUTUMN 20387 /* Sunday, 26 October 2025: 02:00 comes twice */
#define SPRING 20541 /* Sunday, 29 March 2026: 02:00 is skipped */
#define TUESDAY (AUTUMN - 12)
#define assert_ok(call) assert_int_equal (call, STATUS_OK)
#define PATCH(id, ...)                                                                                                 \
    world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, &(struct patch_offer_request){.offer = id, __VA_ARGS__})
#define PATCH_CLUB(...)                                                                                                \
    world_call (w, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, &admin,                                                       \
        &(struct patch_provider_request){.provider = hotel, __VA_ARGS__})

static struct zone_change berlin_changes[] = {{.at_s = AUTUMN * UINT64_C (86400) + 3600, .offset_s = 3600},
    {.at_s = SPRING * UINT64_C (86400) + 3600, .offset_s = 7200}};
static const struct time_zone berlin = {.name = {(const uint8_t *) "Europe/Berlin", 13},
    .offset_s = 7200,
    .has_changes = true,
    .changes = berlin_changes,
    .changes_count = 2};
static struct id courts; /* 1 and 2, by the half hour */
static struct principal bob;

static inline uint64_t second_at (uint64_t day, double hour)
{
    int64_t times[2];
    assert_true (zone_times (&berlin, (int64_t) day * 86400 + (int64_t) (hour * 3600), times) > 0);
    return (uint64_t) times[0];
}

static inline uint64_t hour_at (uint64_t day, double hour)
{
    return second_at (day, hour) / 3600;
}

static inline uint64_t half_at (uint64_t day, double hour)
{
    return second_at (day, hour) / 1800;
}

/* Sold in buckets of so many minutes, at 5.00 each. */
static inline struct id venue (uint64_t kind, uint64_t minutes, uint64_t capacity)
{
    struct put_offer_request request = nights_request (&hotel, capacity);
    request.kind = kind;
    request.bucket_kind = minutes == 1440 ? BUCKET_KIND_NIGHT : minutes == 60 ? BUCKET_KIND_HOUR : BUCKET_KIND_SLOT;
    request.has_slot_minutes = minutes < 60;
    request.slot_minutes = minutes;
    request.first_bucket *= 1440 / minutes;
    request.last_bucket *= 1440 / minutes;
    return world_put_offer (w, &request);
}

/* Each character of `names` is a resource. */
static inline enum status take_with (const struct id *offer, const char *names, struct resource_use use)
{
    struct bytes resources[8];
    use.has_resources = use.has_before_minutes = use.has_after_minutes = true;
    use.has_day_period = use.day_period.to_minute > 0;
    use.has_sessions = use.sessions_count > 0;
    for (use.resources = resources; names[use.resources_count] != 0; use.resources_count++)
        resources[use.resources_count] = bytes_of (names + use.resources_count, 1);
    return PATCH (*offer, .has_use = true, .use = use);
}

static inline enum status take (const struct id *offer, const char *names)
{
    return take_with (offer, names, (struct resource_use){0});
}

/* `unit` may be empty. */
static inline enum status book_unit (
    const struct principal *who, struct reserve_item item, struct bytes unit, struct id *id)
{
    struct reserve_create_request request = {.reservation = world_id (w),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_unit = unit.len > 0,
        .unit = unit};
    *id = request.reservation;
    return world_call (w, METHOD_NUMBER_RESERVE_CREATE, who, &request);
}

static inline int setup (void **state)
{
    (void) state;
    setup_under (RULES_NEWEST, 5);
    bob = world_principal (101, ROLE_CUSTOMER);
    assert_ok (PATCH_CLUB (.has_zone = true, .zone = berlin));
    courts = venue (OFFER_KIND_SPORT, 30, 2);
    return add_units (&courts, "12") != STATUS_OK;
}

#endif
