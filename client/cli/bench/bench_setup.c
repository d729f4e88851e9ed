/* The world that a bench runs in: fresh providers and offers each time, so that every slot is free.
 */
#include <stdlib.h>
#include <time.h>

#include "client/cli/bench/bench.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/runtime/build.h"

#define SETUP_WINDOW 128
#define SETUP_NIGHTS 20000 /* for 200 million stays */
#define DAY_S 86400
#define APART_MAX 200                 /* names that are tried for a group on another shard */
#define SETUP_LAST_BUCKET 4000000000u /* more slots than any run can book */

/* Many independent calls, some at a time; the first failure ends it. */
struct setup {
    struct bench *bench;
    struct maitre *client;
    uint32_t next, done, total;
    enum maitre_status (*start) (struct setup *setup, uint32_t index);
    int code;
};

static void fill (struct setup *setup);

static void answer (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) call;
    struct setup *setup = user;
    setup->done++;
    if (reply->status != MAITRE_OK && setup->code == CLI_OK)
        setup->code = cli_failed_reply (setup->bench->cli, reply);
    fill (setup);
}

static void fill (struct setup *setup)
{
    while (setup->code == CLI_OK && setup->next < setup->total && setup->next - setup->done < SETUP_WINDOW) {
        enum maitre_status status = setup->start (setup, setup->next);
        if (status != MAITRE_OK)
            setup->code = cli_failed (setup->bench->cli, maitre_error (setup->client));
        else
            setup->next++;
    }
}

static int run (struct bench *bench, struct maitre *client, uint32_t total,
    enum maitre_status (*start) (struct setup *setup, uint32_t index))
{
    struct setup setup = {.bench = bench, .client = client, .total = total, .start = start};
    fill (&setup);
    while (setup.done < setup.next)
        maitre_process (client, 1000);
    return setup.code;
}

static struct id provider_of (const struct bench *bench, uint32_t index)
{
    struct id id = bench->offers[index];
    id.b[15] ^= 1; /* the offer's id with the last bit turned: placed alike */
    return id;
}

static struct bytes group_of (const struct bench *bench, uint32_t index, char text[64])
{
    if (bench->workload != BENCH_PAIR)
        return bytes_of (NULL, 0);
    struct id first = bench->customers[0];
    uint32_t group = index % bench->groups, apart = index >= BENCH_PAIR_SIDE ? bench->apart[group] : 0;
    snprintf (text, 64, "bench-%08x-%u", (unsigned) bytes_get_u32 (first.b + 12), group);
    if (apart != 0)
        snprintf (text + strlen (text), 16, "-%u", apart);
    return bytes_text (text);
}

static int shard_of (struct bench *bench, struct maitre *client, uint32_t index, uint64_t *shard)
{
    char text[64];
    struct where_reply *reply;
    struct where_request request = {.has_group = true, .group = group_of (bench, index, text)};
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_WHERE, &request, NULL, (void **) &reply) != MAITRE_OK)
        return cli_failed (bench->cli, maitre_error (client));
    *shard = reply->shard;
    free (reply);
    return CLI_OK;
}

/* Names the bands' groups so that each is on another shard than its hotels. */
static int part_groups (struct bench *bench, struct maitre *client)
{
    int code = CLI_OK;
    for (uint32_t group = 0; group < bench->groups && code == CLI_OK; group++) {
        uint64_t hotels = 0, bands = 0;
        code = shard_of (bench, client, group, &hotels);
        for (bands = hotels; code == CLI_OK && bands == hotels;) {
            if (++bench->apart[group] > APART_MAX)
                return cli_complain (CLI_USAGE, "the cluster has one shard; leave --across out");
            code = shard_of (bench, client, BENCH_PAIR_SIDE + group, &bands);
        }
    }
    return code;
}

static enum maitre_status put_provider (struct setup *setup, uint32_t index)
{
    char name[64], group[64];
    snprintf (name, sizeof name, "bench %u", index);
    struct put_provider_request request = {.provider = provider_of (setup->bench, index),
        .kind =
            setup->bench->workload == BENCH_PAIR && index >= BENCH_PAIR_SIDE ? PROVIDER_KIND_BAND : PROVIDER_KIND_HOTEL,
        .name = bytes_text (name),
        .group = group_of (setup->bench, index, group)};
    request.has_group = request.group.len > 0;
    return cli_start (setup->client, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &request, NULL, answer, setup);
}

static enum maitre_status put_offer (struct setup *setup, uint32_t index)
{
    bool race = setup->bench->workload == BENCH_RACE, pair = setup->bench->workload == BENCH_PAIR;
    struct put_offer_request request = {.offer = setup->bench->offers[index],
        .provider = provider_of (setup->bench, index),
        .kind = OFFER_KIND_SLOT,
        .name = BYTES_LITERAL ("slot"),
        .price_minor = 1000,
        .currency = BYTES_LITERAL ("GBP"),
        .last_bucket = race ? BENCH_RACE_SLOTS - 1 : SETUP_LAST_BUCKET,
        .capacity = 1,
        .has_policy = pair,
        .policy = {.has_customer_limit = pair, .customer_limit = 2}};
    return cli_start (setup->client, METHOD_NUMBER_CATALOG_PUT_OFFER, &request, NULL, answer, setup);
}

static enum maitre_status put_room_type (struct setup *setup, uint32_t index)
{
    struct put_offer_request request = {.offer = setup->bench->offers[index],
        .provider = provider_of (setup->bench, index),
        .kind = OFFER_KIND_ROOM,
        .name = BYTES_LITERAL ("Double room"),
        .price_minor = 9000,
        .currency = BYTES_LITERAL ("GBP"),
        .has_bucket_kind = true,
        .bucket_kind = BUCKET_KIND_NIGHT,
        .first_bucket = setup->bench->first_night,
        .last_bucket = setup->bench->first_night + SETUP_NIGHTS,
        .capacity = BENCH_ROOMS};
    return cli_start (setup->client, METHOD_NUMBER_CATALOG_PUT_OFFER, &request, NULL, answer, setup);
}

static enum maitre_status name_rooms (struct setup *setup, uint32_t index)
{
    char names[BENCH_ROOMS][8];
    struct new_unit units[BENCH_ROOMS];
    for (unsigned i = 0; i < BENCH_ROOMS; i++) {
        snprintf (names[i], sizeof names[i], "%u", 101 + i);
        units[i] = (struct new_unit){.name = bytes_text (names[i])};
    }
    struct units_add_request request = {
        .offer = setup->bench->offers[index], .units = units, .units_count = BENCH_ROOMS};
    return cli_start (setup->client, METHOD_NUMBER_UNITS_ADD, &request, NULL, answer, setup);
}

static enum maitre_status book (struct setup *setup, uint32_t index)
{
    struct bench *bench = setup->bench;
    struct maitre_id offer = cli_id_out (&bench->offers[index % BENCH_RESOURCES]);
    struct maitre_id reservation = maitre_id_beside (setup->client, &offer);
    uint8_t note[BENCH_VALUE_MAX];
    memset (note, 'x', sizeof note);
    bench->reservations[index] = cli_id_in (&reservation);
    struct reserve_item item = {.offer = cli_id_in (&offer), .first = index / BENCH_RESOURCES};
    struct reserve_create_request request = {.reservation = bench->reservations[index],
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_customer = true,
        .customer = bench->customers[index % BENCH_CUSTOMERS],
        .has_note = bench->value_bytes > 0,
        .note = bytes_of (note, bench->value_bytes)};
    return cli_start (setup->client, METHOD_NUMBER_RESERVE_CREATE, &request, NULL, answer, setup);
}

static int make_ids (struct bench *bench, struct maitre *client)
{
    for (uint32_t i = 0; i < BENCH_CUSTOMERS; i++) {
        struct maitre_id customer = maitre_id_random (client);
        bench->customers[i] = cli_id_in (&customer);
    }
    int code = bench->across && bench->workload == BENCH_PAIR ? part_groups (bench, client) : CLI_OK;
    for (uint32_t i = 0; i < BENCH_RESOURCES; i++) {
        char text[64];
        struct bytes group = group_of (bench, i, text);
        struct maitre_id provider = maitre_id_provider (client, group.len > 0 ? text : NULL);
        bench->offers[i] = cli_id_in (&provider);
        bench->offers[i].b[15] ^= 1;
    }
    return code;
}

static bool node_is_unoptimised (struct maitre *client)
{
    struct status_reply *status = NULL;
    bool answered = cli_ask (client, METHOD_NUMBER_CLUSTER_STATUS, &(struct status_request){0}, NULL,
                        (void **) &status) == MAITRE_OK;
    bool unoptimised = answered && status->unoptimised;
    free (status);
    return unoptimised;
}

int bench_setup (struct bench *bench, struct maitre *client)
{
    bench->unoptimised = BUILD_UNOPTIMISED || node_is_unoptimised (client);
    uint32_t resources = bench->workload == BENCH_RACE ? 1 : BENCH_RESOURCES;
    bench->first_night = (uint64_t) time (NULL) / DAY_S + 2;
    int code = make_ids (bench, client);
    if (code == CLI_OK)
        code = run (bench, client, resources, put_provider);
    if (code == CLI_OK)
        code = run (bench, client, resources, bench->workload == BENCH_GUEST ? put_room_type : put_offer);
    if (code == CLI_OK && bench->workload == BENCH_GUEST)
        code = run (bench, client, resources, name_rooms);
    if (code == CLI_OK && bench->workload == BENCH_READ) {
        bench->reservations = calloc (BENCH_READ_SET, sizeof *bench->reservations);
        if (bench->reservations == NULL)
            return cli_complain (CLI_FAILED, "no memory");
        code = run (bench, client, BENCH_READ_SET, book);
    }
    return code;
}
