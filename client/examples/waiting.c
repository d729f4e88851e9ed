/* A hotel's only cabin: one guest books it at a quoted price, and the next one joins the waiting list.
 *
 *   cc waiting.c $(pkg-config --cflags --libs maitre) -o waiting
 *   MAITRE_CLUSTER=.../cluster.client MAITRE_TOKEN=... ./waiting
 */
#include <inttypes.h>
#include <maitred.h>
#include <stdlib.h>
#include <time.h>

static struct maitre *client;

static void check (enum maitre_status status, const char *what)
{
    if (status == MAITRE_OK)
        return;
    const struct maitre_error *error = maitre_error (client);
    fprintf (stderr, "%s: %s %s: %s\n", what, maitre_status_name (status), error->reason, error->message);
    exit (1);
}

/* Books the stay at the price that the guest was shown. If it is sold out, the guest joins the waiting list. */
static void book (const char *name, const struct maitred_reserve_item *stay)
{
    struct maitred_contact contact = {.name = name};
    struct maitred_reserve_create_request request = {.reservation = maitre_id_beside (client, &stay->offer),
        .mode = MAITRED_RESERVE_MODE_BOOK,
        .items = stay,
        .items_count = 1,
        .customer = maitre_id_random (client),
        .contact = &contact};
    struct maitred_reserve_quote_reply *quote;
    enum maitre_status status = maitred_reserve_quote (client, &request, NULL, &quote);
    if (status == MAITRE_OK) {
        char price[MAITRE_TEXT_SIZE];
        printf ("%s: it costs %s\n", name, maitre_money_format (quote->total_minor, quote->currency, price));
        request.has_expected_total_minor = true;
        request.expected_total_minor = quote->total_minor;
        free (quote);
    } else if (maitre_failed_with (client, MAITRED_REASON_SOLD_OUT)) {
        request.mode = MAITRED_RESERVE_MODE_WAITLIST;
    } else {
        check (status, "asking for the price");
    }

    struct maitred_reserve_reply *reserved;
    check (maitred_reserve_create (client, &request, NULL, &reserved), "booking");
    printf ("%s: %s", name, maitred_reserve_stage_name (reserved->stage));
    if (reserved->has_place)
        printf (", number %" PRIu64 " on the list", reserved->place);
    putchar ('\n');
    free (reserved);
}

int main (void)
{
    check (maitre_new (NULL, &client, NULL), "connecting");
    uint32_t tonight = (uint32_t) (time (NULL) / 86400); /* nights are numbered from 1970 */
    struct maitred_put_provider_request hotel = {
        .provider = maitre_id_provider (client, NULL), .kind = MAITRED_PROVIDER_KIND_HOTEL, .name = "Pinewood Lodge"};
    check (maitred_catalog_put_provider (client, &hotel, NULL, NULL), hotel.name);
    struct maitred_put_offer_request cabin = {.offer = maitre_id_beside (client, &hotel.provider),
        .provider = hotel.provider,
        .kind = MAITRED_OFFER_KIND_ROOM,
        .name = "Log cabin",
        .price_minor = 12000,
        .currency = "GBP",
        .bucket_kind = MAITRED_BUCKET_KIND_NIGHT,
        .first_bucket = tonight,
        .last_bucket = tonight + 364,
        .capacity = 1};
    check (maitred_catalog_put_offer (client, &cabin, NULL, NULL), cabin.name);

    struct maitred_reserve_item stay = {.offer = cabin.offer, .first = tonight + 30, .count = 2};
    book ("Ann Daly", &stay);
    book ("Ben Okri", &stay);
    maitre_destroy (&client);
    return 0;
}
