/* A restaurant: tables are booked from an event loop that could watch other things as well, then an order is served.
 *
 *   cc restaurant.c $(pkg-config --cflags --libs maitre) -o restaurant
 *   MAITRE_CLUSTER=.../cluster.client MAITRE_TOKEN=... ./restaurant
 */
#include <maitred.h>
#include <poll.h>
#include <stdlib.h>

static struct maitre *client;
static int seated, refused;

static void check (enum maitre_status status, const char *what)
{
    if (status == MAITRE_OK)
        return;
    const struct maitre_error *error = maitre_error (client);
    fprintf (stderr, "%s: %s %s: %s\n", what, maitre_status_name (status), error->reason, error->message);
    exit (1);
}

static struct maitre_id put_offer (
    struct maitre_id provider, enum maitre_offer_kind kind, const char *name, uint64_t pence, uint32_t capacity)
{
    struct maitred_put_offer_request offer = {.offer = maitre_id_beside (client, &provider),
        .provider = provider,
        .kind = kind,
        .name = name,
        .price_minor = pence,
        .currency = "GBP",
        .capacity = capacity};
    check (maitred_catalog_put_offer (client, &offer, NULL, NULL), name);
    return offer.offer;
}

static void on_table (struct maitre *handle, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct maitred_reserve_reply *booked;
    (void) handle, (void) call, (void) user;
    if (maitred_reserve_create_result (reply, &booked) == MAITRE_OK)
        seated += booked->stage == MAITRED_RESERVE_STAGE_CONFIRMED;
    else if (strcmp (reply->reason, MAITRED_REASON_SOLD_OUT) == 0)
        refused++;
    else
        fprintf (stderr, "asking for a table: %s\n", reply->message);
    free (booked);
}

int main (void)
{
    check (maitre_new (NULL, &client, NULL), "connecting");
    struct maitre_id restaurant = maitre_id_provider (client, NULL);
    struct maitred_put_provider_request provider = {
        .provider = restaurant, .kind = MAITRED_PROVIDER_KIND_RESTAURANT, .name = "Chez Maitre"};
    check (maitred_catalog_put_provider (client, &provider, NULL, NULL), provider.name);
    struct maitre_id tables = put_offer (restaurant, MAITRED_OFFER_KIND_TABLE, "table at seven", 0, 8);
    struct maitre_id soup = put_offer (restaurant, MAITRED_OFFER_KIND_DISH, "onion soup", 650, 40);

    /* Ten parties want the eight tables at once. */
    struct maitred_reserve_item item = {.offer = tables};
    struct maitred_reserve_create_request table = {.mode = MAITRED_RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    for (int i = 0; i < 10; i++) {
        table.reservation = maitre_id_beside (client, &tables);
        table.customer = maitre_id_random (client);
        check (maitred_reserve_create_start (client, &table, NULL, on_table, NULL, NULL), "asking for a table");
    }
    while (maitre_outstanding (client) > 0) {
        struct pollfd events[] = {{.fd = maitre_fd (client), .events = POLLIN}}; /* and sockets of your own */
        poll (events, 1, -1);
        maitre_process (client, 0);
    }
    printf ("%d parties have a table, %d do not\n", seated, refused);

    struct maitred_order_line line = {.offer = soup, .quantity = 2};
    struct maitred_order_place_request request = {
        .order = maitre_id_beside (client, &restaurant), .provider = restaurant, .lines = &line, .lines_count = 1};
    struct maitred_order_reply *order;
    check (maitred_order_place (client, &request, NULL, &order), "ordering");
    char price[MAITRE_TEXT_SIZE];
    printf ("two soups: %s\n", maitre_money_format (order->total_minor, order->currency, price));
    const enum maitre_order_event events[] = {MAITRED_ORDER_EVENT_KIND_ACCEPT, MAITRED_ORDER_EVENT_KIND_PREPARE,
        MAITRED_ORDER_EVENT_KIND_READY, MAITRED_ORDER_EVENT_KIND_COLLECT};
    for (size_t i = 0; i < sizeof events / sizeof *events; i++) {
        struct maitred_order_advance_request step = {.order = request.order, .event = events[i]};
        free (order);
        check (maitred_order_advance (client, &step, NULL, &order), maitred_order_event_kind_name (step.event));
    }
    printf ("served: %s\n", maitred_order_state_name (order->state));
    free (order);
    maitre_destroy (&client);
    return 0;
}
