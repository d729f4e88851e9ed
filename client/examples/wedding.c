/* A wedding: a hall and a band on the same day, both or neither.
 *
 *   cc wedding.c $(pkg-config --cflags --libs maitre) -o wedding
 *   MAITRE_CLUSTER=.../cluster.client MAITRE_TOKEN=... ./wedding
 */
#include <maitred.h>
#include <stdlib.h>
#include <time.h>

static struct maitre *client;
static uint32_t today; /* days are numbered from 1970 */

static void check (enum maitre_status status, const char *what)
{
    if (status == MAITRE_OK)
        return;
    const struct maitre_error *error = maitre_error (client);
    fprintf (stderr, "%s: %s %s: %s\n", what, maitre_status_name (status), error->reason, error->message);
    exit (1);
}

/* Creates a provider in the placement group "wedding", with one offer that can be booked once a day. */
static struct maitre_id put (const char *name, enum maitre_provider_kind kind, enum maitre_offer_kind what)
{
    struct maitred_put_provider_request provider = {
        .provider = maitre_id_provider (client, "wedding"), .kind = kind, .name = name, .group = "wedding"};
    check (maitred_catalog_put_provider (client, &provider, NULL, NULL), name);
    struct maitred_put_offer_request offer = {.offer = maitre_id_beside (client, &provider.provider),
        .provider = provider.provider,
        .kind = what,
        .name = "Wedding day",
        .price_minor = 250000,
        .currency = "GBP",
        .bucket_kind = MAITRED_BUCKET_KIND_NIGHT,
        .first_bucket = today,
        .last_bucket = today + 364,
        .capacity = 1};
    check (maitred_catalog_put_offer (client, &offer, NULL, NULL), name);
    return offer.offer;
}

int main (void)
{
    check (maitre_new (NULL, &client, NULL), "connecting");
    today = (uint32_t) (time (NULL) / 86400);
    const struct maitre_id both[] = {
        put ("Orchard Hall", MAITRED_PROVIDER_KIND_CONFERENCE_HALL, MAITRED_OFFER_KIND_HALL),
        put ("The Swing Five", MAITRED_PROVIDER_KIND_BAND, MAITRED_OFFER_KIND_BAND)};

    struct maitred_avail_find_common_request search = {
        .offers = both, .offers_count = 2, .has_first = true, .first = today + 100};
    struct maitred_avail_find_common_reply *common;
    check (maitred_avail_find_common (client, &search, NULL, &common), "looking for a day");
    bool found = common->found;
    uint32_t day = common->first;
    free (common);
    if (!found) {
        puts ("there is no day on which both are free");
        return 1;
    }

    /* Hold both at once. If somebody else was faster, the refusal names the next free day. */
    struct maitred_reserve_item items[] = {{.offer = both[0], .first = day}, {.offer = both[1], .first = day}};
    struct maitred_reserve_create_request hold = {.reservation = maitre_id_beside (client, &both[0]),
        .mode = MAITRED_RESERVE_MODE_HOLD,
        .items = items,
        .items_count = 2,
        .hold_ttl_ms = 60000};
    struct maitred_reserve_reply *reserved;
    enum maitre_status status;
    while ((status = maitred_reserve_create (client, &hold, NULL, &reserved)) != MAITRE_OK &&
           maitre_failed_with (client, MAITRED_REASON_SOLD_OUT) && maitre_next_free (client, &day))
        items[0].first = items[1].first = day;
    check (status, "holding");
    char date[MAITRE_TEXT_SIZE], price[MAITRE_TEXT_SIZE], id[MAITRE_ID_TEXT_SIZE];
    printf ("%s %s for both, %s\n", maitred_reserve_stage_name (reserved->stage),
        maitre_bucket_format (MAITRED_BUCKET_KIND_NIGHT, items[0].first, date),
        maitre_money_format (reserved->total_minor, reserved->currency, price));
    free (reserved);

    struct maitred_reserve_confirm_request confirm = {.reservation = hold.reservation};
    check (maitred_reserve_confirm (client, &confirm, NULL, &reserved), "confirming");
    maitre_id_format (&reserved->reservation, id);
    printf ("%s: %s\n", maitred_reserve_stage_name (reserved->stage), id);
    free (reserved);
    maitre_destroy (&client);
    return 0;
}
