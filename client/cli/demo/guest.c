/* What a guest does on that evening. Nothing here knows that nodes die: calls are sent again until they are answered. */
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/demo/demo.h"
#include "client/formats/date_show.h"

#define DAY_MS 86400000
#define NIGHTS 90
#define PATIENCE_MS 3000 /* for a table, before something else is done */

static uint32_t draw (struct demo_guest *guest, uint32_t below)
{
    guest->random = guest->random * 6364136223846793005u + 1442695040888963407u;
    return (uint32_t) (guest->random >> 33) % below;
}

/* True for done. A refusal is part of the evening: the next guest was quicker. Anything else is not. */
static bool heard (struct demo_guest *guest, enum maitre_status status)
{
    const struct maitre_error *error = maitre_error (guest->client);
    if (status == MAITRE_OK)
        return true;
    if (status == MAITRE_FAILED_PRECONDITION || status == MAITRE_ABORTED || status == MAITRE_RESOURCE_EXHAUSTED) {
        demo_count (guest->demo, &guest->demo->tally.refused);
        return false;
    }
    demo_say (guest->demo, guest->name, "fails: %s %s", error->reason, error->message);
    guest->failed = true;
    return false;
}

static void pay (struct demo_guest *guest, const struct maitre_id *about, const struct known *offer)
{
    struct maitred_pay_create_request request = {.payment = maitre_id_beside (guest->client, about),
        .about = *about,
        .way = MAITRED_PAY_WAY_WALLET,
        .provider = cli_id_out (&offer->provider)};
    (void) heard (guest, maitred_pay_create (guest->client, &request, NULL, NULL));
}

static bool keep (struct demo_guest *guest, const struct maitre_id *about)
{
    if (guest->bills_count == DEMO_BILLS_MAX)
        return false;
    guest->bills[guest->bills_count++] = *about;
    return true;
}

/* ---- a room, or a room and the band on the same night */

static struct maitred_reserve_item *choose_night (struct demo_guest *guest, struct maitred_reserve_item items[2])
{
    const struct demo_town *town = &guest->demo->town;
    uint32_t night = (uint32_t) (guest->demo->begin_ms / DAY_MS) + 7 + draw (guest, NIGHTS);
    items[0] = (struct maitred_reserve_item){.offer = cli_id_out (&town->room->id), .first = night};
    items[1] = (struct maitred_reserve_item){.offer = cli_id_out (&town->band->id), .first = night};
    return items;
}

static void book (struct demo_guest *guest)
{
    struct maitred_reserve_item items[2];
    char night[DATE_TEXT_SIZE];
    size_t count = 1 + draw (guest, 2);
    struct maitred_reserve_create_request request = {
        .mode = MAITRE_BOOK, .items = choose_night (guest, items), .items_count = count};
    request.reservation = maitre_id_beside (guest->client, &items[0].offer);
    if (!keep (guest, &request.reservation) ||
        !heard (guest, maitred_reserve_create (guest->client, &request, NULL, NULL)))
        return;
    guest->booking = request.reservation;
    guest->booking_items = count;
    demo_count (guest->demo, &guest->demo->tally.booked);
    demo_say (guest->demo, guest->name, "books a room%s for %s", count == 2 ? " and the band" : "",
        date_show_day (items[0].first, night));
    pay (guest, &request.reservation, guest->demo->town.room);
    if (count == 2) /* they are of one group: see scripts/town */
        pay (guest, &request.reservation, guest->demo->town.band);
}

static void move (struct demo_guest *guest)
{
    struct maitred_reserve_item items[2];
    char night[DATE_TEXT_SIZE];
    struct maitred_reserve_move_request request = {
        .reservation = guest->booking, .items = choose_night (guest, items), .items_count = guest->booking_items};
    if (!heard (guest, maitred_reserve_move (guest->client, &request, NULL, NULL)))
        return;
    demo_count (guest->demo, &guest->demo->tally.moved);
    demo_say (guest->demo, guest->name, "moves that to %s", date_show_day (items[0].first, night));
}

static void cancel (struct demo_guest *guest, struct maitre_id *reservation, const char *what)
{
    struct maitred_reserve_cancel_request request = {.reservation = *reservation};
    if (!heard (guest, maitred_reserve_cancel (guest->client, &request, NULL, NULL)))
        return;
    *reservation = (struct maitre_id){0};
    demo_count (guest->demo, &guest->demo->tally.cancelled);
    demo_say (guest->demo, guest->name, "cancels %s", what);
}

/* ---- a table that everybody wants */

/* False: he went home, or the evening is over. */
static bool wait_for_table (struct demo_guest *guest, const struct maitre_id *reservation)
{
    struct maitred_reserve_get_request request = {.reservation = *reservation};
    struct maitred_reserve_release_request leave = {.reservation = *reservation};
    uint64_t until_ms = cli_clock_ms (CLOCK_REALTIME) + PATIENCE_MS;
    enum maitred_reserve_stage stage = MAITRED_RESERVE_STAGE_WAITING;
    while (stage == MAITRED_RESERVE_STAGE_WAITING && cli_clock_ms (CLOCK_REALTIME) < until_ms) {
        struct maitred_reserve_get_reply *reply = NULL;
        cli_pause_ms (100);
        if (!heard (guest, maitred_reserve_get (guest->client, &request, NULL, &reply)))
            return false;
        stage = reply->reservation.stage;
        free (reply);
    }
    if (stage == MAITRED_RESERVE_STAGE_WAITING)
        (void) heard (guest, maitred_reserve_release (guest->client, &leave, NULL, NULL));
    return stage == MAITRED_RESERVE_STAGE_HELD;
}

static void sit_down (struct demo_guest *guest)
{
    const struct known *table = guest->demo->town.table;
    /* All want the same one, at eight for an hour and a half; another evening's guests another day. */
    uint64_t at_s = (guest->demo->begin_ms / DAY_MS + 1 + guest->demo->seed % 300) * 86400 + 20 * 3600;
    struct maitred_reserve_item item = {.offer = cli_id_out (&table->id),
        .first = (uint32_t) (at_s / table->bucket_s),
        .count = 5400 / table->bucket_s,
        .people = 5 + draw (guest, 4)};
    struct maitred_reserve_create_request request = {.reservation = maitre_id_beside (guest->client, &item.offer),
        .mode = MAITRED_RESERVE_MODE_WAITLIST,
        .items = &item,
        .items_count = 1};
    struct maitred_reserve_confirm_request confirm = {.reservation = request.reservation};
    struct maitred_reserve_reply *reply = NULL;
    if (!heard (guest, maitred_reserve_create (guest->client, &request, NULL, &reply)))
        return;
    bool waits = reply->stage == MAITRED_RESERVE_STAGE_WAITING;
    if (waits)
        demo_say (
            guest->demo, guest->name, "waits for a table for %u, as number %u", item.people, (unsigned) reply->place);
    free (reply);
    if ((waits && !wait_for_table (guest, &request.reservation)) ||
        !heard (guest, maitred_reserve_confirm (guest->client, &confirm, NULL, NULL)))
        return;
    guest->table = request.reservation;
    demo_count (guest->demo, waits ? &guest->demo->tally.waited : &guest->demo->tally.seated);
    demo_say (
        guest->demo, guest->name, waits ? "has the table: somebody else went home" : "has a table for %u", item.people);
}

/* ---- dinner */

static bool order (struct demo_guest *guest, struct maitre_id *placed)
{
    const struct demo_town *town = &guest->demo->town;
    const struct known *dish = town->dishes[draw (guest, (uint32_t) town->dishes_count)];
    struct maitred_order_line line = {.offer = cli_id_out (&dish->id),
        .quantity = 1 + draw (guest, 3),
        .has_unit_price_minor = true,
        .unit_price_minor = dish->price_minor};
    struct maitre_id kitchen = cli_id_out (&town->kitchen->id);
    struct maitred_order_place_request request = {
        .order = maitre_id_beside (guest->client, &kitchen), .provider = kitchen, .lines = &line, .lines_count = 1};
    if (!keep (guest, &request.order) || !heard (guest, maitred_order_place (guest->client, &request, NULL, NULL)))
        return false;
    demo_count (guest->demo, &guest->demo->tally.ordered);
    demo_say (guest->demo, guest->name, "orders %u x %s", line.quantity, dish->name);
    pay (guest, &request.order, town->kitchen);
    *placed = request.order;
    return true;
}

/* One more of everything, at the price that the kitchen names for it. */
static void change (struct demo_guest *guest, const struct maitre_id *order)
{
    struct maitred_order_get_request get = {.order = *order};
    struct maitred_order_get_reply *now = NULL;
    struct maitred_order_quote_reply *quote = NULL;
    if (!heard (guest, maitred_order_get (guest->client, &get, NULL, &now)))
        return;
    struct maitred_order_line line = now->order.lines[0];
    line.quantity++;
    line.has_unit_price_minor = false;
    line.unit_price_minor = 0;
    struct maitred_order_quote_request ask = {
        .provider = now->order.provider, .lines = &line, .lines_count = 1, .order = *order};
    if (heard (guest, maitred_order_quote (guest->client, &ask, NULL, &quote))) {
        struct maitred_order_change_request request = {.order = *order,
            .version = now->order.version,
            .lines = &line,
            .lines_count = 1,
            .total_minor = quote->total_minor};
        if (heard (guest, maitred_order_change (guest->client, &request, NULL, NULL))) {
            demo_count (guest->demo, &guest->demo->tally.changed);
            demo_say (guest->demo, guest->name, "is hungrier than that: one more");
            pay (guest, order, guest->demo->town.kitchen);
        }
    }
    free (quote);
    free (now);
}

/* ---- a word to the cook */

static void write_to (struct demo_guest *guest, const char *login)
{
    struct maitred_find_person_request find = {.login = login};
    struct maitred_find_person_reply *person = NULL;
    if (!heard (guest, maitred_message_find_person (guest->client, &find, NULL, &person)))
        return;
    struct maitred_new_talker other = {.login = person->login, .person = person->person};
    struct maitred_start_conversation_request start = {
        .conversation = person->conversation, .people = &other, .people_count = 1, .login = guest->login};
    struct maitred_send_message_request message = {
        .conversation = person->conversation, .text = "It was delicious, thank you."};
    enum maitre_status status = maitred_message_start (guest->client, &start, NULL, NULL);
    if ((status == MAITRE_ALREADY_EXISTS || heard (guest, status)) &&
        heard (guest, maitred_message_send (guest->client, &message, NULL, NULL))) {
        demo_count (guest->demo, &guest->demo->tally.written);
        demo_say (guest->demo, guest->name, "thanks the %s", login);
    }
    free (person);
}

/* ---- the evening */

static void do_something (struct demo_guest *guest)
{
    struct maitre_id placed;
    bool booked = !maitre_id_is_zero (&guest->booking), seated = !maitre_id_is_zero (&guest->table);
    switch (draw (guest, 8)) {
    case 0:
    case 1:
        book (guest);
        break;
    case 2:
        if (booked && draw (guest, 2) == 0)
            move (guest);
        else if (booked)
            cancel (guest, &guest->booking, "that again");
        break;
    case 3:
    case 4:
        if (seated)
            cancel (guest, &guest->table, "the table");
        else
            sit_down (guest);
        break;
    case 5:
    case 6:
        if (order (guest, &placed) && draw (guest, 2) == 0) /* the kitchen has not begun */
            change (guest, &placed);
        break;
    default:
        write_to (guest, "cook");
    }
}

void *demo_guest_run (void *argument)
{
    struct demo_guest *guest = argument;
    while (!guest->failed && cli_clock_ms (CLOCK_REALTIME) < guest->demo->end_ms) {
        do_something (guest);
        cli_pause_ms (200 + draw (guest, 800));
    }
    return NULL;
}
