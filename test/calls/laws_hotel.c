/* The hotels of a story, with random terms. */
#include "test/calls/laws.h"

#include "schemas/generated/days.h"
#include "schemas/runtime/placement_hash.h"

#define FURTHER_GUEST 3000

static struct model_charge draw_charge (struct calls_world *world, uint64_t days_before, enum model_kind other_than)
{
    static const struct model_charge charges[] = {{MODEL_AMOUNT, 2500, 0}, {MODEL_AMOUNT, 14000, 0},
        {MODEL_PERCENT, 30, 0}, {MODEL_PERCENT, 80, 0}, {MODEL_PERCENT, 100, 0}, {MODEL_FIRST_NIGHTS, 1, 0},
        {MODEL_FIRST_NIGHTS, 2, 0}, {0}};
    struct model_charge charge = charges[calls_below (world, CALLS_COUNT (charges))];
    charge.kind = charge.kind == other_than ? MODEL_NONE : charge.kind;
    charge.days_before = (int) days_before;
    return charge;
}

static void draw_rates (struct calls_world *world, struct model_rate *rates)
{
    for (int r = 0; r < LAWS_RATES; r++) {
        rates[r] = (struct model_rate){
            .type = r == LAWS_SUITE, .reduction = r == LAWS_SAVER ? 1100 : 0, .further_guest = FURTHER_GUEST};
        for (int night = 0; night < MODEL_NIGHTS; night++)
            rates[r].base[night] = r == LAWS_SUITE ? (night == 2 ? 11900 : 20300) : (night == 2 ? 12700 : 10000);
        rates[r].steps[0] = draw_charge (world, 4 + calls_below (world, 8), MODEL_NONE);
        rates[r].steps[1] = draw_charge (world, calls_below (world, 4), rates[r].steps[0].kind);
        rates[r].no_show = r == LAWS_SAVER ? rates[LAWS_DOUBLE].no_show : draw_charge (world, 0, MODEL_NONE);
    }
}

static struct sale_terms terms_of (const struct model_rate *rate, struct cancel_step *steps)
{
    struct sale_terms terms = {.has_cancellation = true,
        .cancellation = steps,
        .has_deadline_hour = true,
        .has_no_show = rate->no_show.kind != MODEL_NONE,
        .no_show = {rate->no_show.kind, (uint64_t) rate->no_show.value}};
    for (const struct model_charge *step = rate->steps; step < rate->steps + 2; step++)
        if (step->kind != MODEL_NONE)
            steps[terms.cancellation_count++] =
                (struct cancel_step){true, 24 * (uint64_t) step->days_before, step->kind, (uint64_t) step->value};
    return terms;
}

struct id laws_open_provider (struct calls_world *world, const struct calls_person *owner, uint32_t shard)
{
    struct put_provider_request put = {.kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Harbour"),
        .has_address = true,
        .address = BYTES_LITERAL ("2 Quay")};
    do {
        put.provider = calls_new_id (world, 0);
        bytes_put_u32 (put.provider.b + 6, placement_hash_provider (&put.provider));
    } while (calls_shard_of (world, &put.provider)->config.shard != shard);
    (void) laws_must (world, owner, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &put);
    return put.provider;
}

static struct put_offer_request room_at (struct calls_world *world, const struct id *provider)
{
    return (struct put_offer_request){.offer = calls_new_id (world, id_hash (provider)),
        .provider = *provider,
        .kind = OFFER_KIND_ROOM,
        .name = BYTES_LITERAL ("Room"),
        .currency = BYTES_LITERAL ("GBP"),
        .has_bucket_kind = true,
        .bucket_kind = BUCKET_KIND_NIGHT,
        .first_bucket = world->now_ms / CALLS_DAY_MS,
        .last_bucket = world->now_ms / CALLS_DAY_MS + 100,
        .capacity = 100000};
}

static struct id open_room (struct calls_world *world, const struct laws_hotels *hotels, const struct id *provider,
    const struct model_rate *rate)
{
    struct cancel_step steps[2][2];
    struct extra extras[] = {{BYTES_LITERAL ("breakfast"), BYTES_LITERAL ("Breakfast"), 1200, EXTRA_BASIS_PERSON_NIGHT,
                                 .has_tax_rate = true, .tax_rate = 1900},
        {BYTES_LITERAL ("flowers"), BYTES_LITERAL ("Flowers"), 1700, EXTRA_BASIS_STAY},
        {BYTES_LITERAL ("cleaning"), BYTES_LITERAL ("Cleaning"), 2300, EXTRA_BASIS_STAY, .has_mandatory = true,
            .mandatory = true},
        {BYTES_LITERAL ("tax"), BYTES_LITERAL ("City tax"), 250, EXTRA_BASIS_PERSON_NIGHT, .has_mandatory = true,
            .mandatory = true, .has_city_tax = true, .city_tax = true}};
    struct rate_plan saver = {.code = BYTES_LITERAL ("saver"),
        .name = BYTES_LITERAL ("Saver"),
        .has_amount_minor = true,
        .amount_minor = -hotels->rates[LAWS_SAVER].reduction,
        .has_includes = !hotels->plain,
        .includes = &extras[0].code,
        .includes_count = !hotels->plain,
        .has_terms = true,
        .terms = terms_of (&hotels->rates[LAWS_SAVER], steps[1])};
    struct put_offer_request room = room_at (world, provider);
    room.price_minor = (uint64_t) rate->base[0];
    room.has_terms = room.has_rate_plans = room.has_occupancy = room.has_tax_rate = room.has_extras = true;
    room.terms = terms_of (rate, steps[0]);
    room.rate_plans = &saver;
    room.rate_plans_count = 1;
    room.extras = extras;
    room.extras_count = hotels->plain ? 0 : CALLS_COUNT (extras);
    room.tax_rate = rate->type == 0 ? 700 : 1000;
    room.occupancy =
        (struct occupancy){.base_adults = 1, .has_extra_adult_minor = true, .extra_adult_minor = FURTHER_GUEST};
    struct set_days_request day = {.offer = room.offer,
        .first_day = hotels->first_night + 2,
        .has_price_minor = true,
        .price_minor = (uint64_t) rate->base[2]};
    (void) laws_must (world, &hotels->owner, METHOD_NUMBER_CATALOG_PUT_OFFER, &room);
    (void) laws_must (world, &hotels->owner, METHOD_NUMBER_CATALOG_SET_DAYS, &day);
    world->now_ms++; /* the ids of both hotels' rooms get the same order */
    return room.offer;
}

void laws_hotels_open (struct calls_world *world, struct laws_hotels *hotels)
{
    const struct calls_known *provider = world->latest[TABLE_PROVIDER], *offer = world->latest[TABLE_OFFER];
    size_t known = world->known_count;
    bool percent = calls_chance (world, 40);
    struct put_promotion_request promotion = {.code = BYTES_LITERAL ("SPRING"),
        .discount = {.has_percent = percent,
            .percent = 10,
            .has_amount_minor = !percent,
            .amount_minor = 5000,
            .has_currency = !percent,
            .currency = BYTES_LITERAL ("GBP")}};
    hotels->owner =
        (struct calls_person){"hotelier", {calls_new_id (world, 0), PRINCIPAL_KIND_USER, ROLE_CUSTOMER | ROLE_STAFF}};
    hotels->first_night = world->now_ms / CALLS_DAY_MS + calls_below (world, 5);
    hotels->plain = calls_chance (world, 50);
    draw_rates (world, hotels->rates);
    for (uint32_t i = 0; i < 2; i++) {
        promotion.provider = hotels->providers[i] = laws_open_provider (world, &hotels->owner, 1 + i);
        hotels->rooms[i][0] = open_room (world, hotels, &hotels->providers[i], &hotels->rates[LAWS_DOUBLE]);
        hotels->rooms[i][1] = open_room (world, hotels, &hotels->providers[i], &hotels->rates[LAWS_SUITE]);
        (void) laws_must (world, &hotels->owner, METHOD_NUMBER_CATALOG_PUT_PROMOTION, &promotion);
    }
    struct id line = laws_open_provider (world, &world->people[0], 1);
    struct put_offer_request cabin = room_at (world, &line);
    cabin.price_minor = 6600;
    (void) laws_must (world, &world->people[0], METHOD_NUMBER_CATALOG_PUT_OFFER, &cabin);
    hotels->ferry = cabin.offer;
    world->known_count = known;
    world->latest[TABLE_PROVIDER] = provider;
    world->latest[TABLE_OFFER] = offer;
    world->now_ms++;
}
