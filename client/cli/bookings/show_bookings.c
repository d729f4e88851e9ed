/* Answers about bookings and orders, for people.
 */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/connection/connection.h"
#include "schemas/formats/money.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"

/* The exact time is in the form that maitre snapshot rewind --until takes. */
static void print_history_line (
    struct directory *directory, const struct id *provider, uint64_t at_ms, const char *state)
{
    char local[DATE_TEXT_SIZE], exact[DATE_TEXT_SIZE];
    printf ("  %s  %s (%s)\n", show_time (directory, provider, at_ms, local), state,
        date_format ((int64_t) (at_ms / 1000), "%Y-%m-%dT%H:%M:%SZ", exact));
}

static void add_ref (struct grid *grid, const struct id *id)
{
    char reference[ID_TEXT_LEN + 1];
    grid_add (grid, booking_reference (id, reference));
}

/* The guest, or the note of a booking that names none. */
static void add_guest (struct grid *grid, const struct contact *contact, struct bytes note)
{
    struct bytes text = contact->has_name ? contact->name : note;
    grid_addf (grid, "%.*s", (int) text.len, text.len > 0 ? (const char *) text.data : "");
}

/* ---- reservations */

static void add_reservation (struct grid *grid, struct directory *directory, const struct reservation *row)
{
    const struct reserve_item *item = &row->items[0];
    const struct known *offer = directory_get (directory, &item->offer);
    show_when (grid_begin (grid), directory, offer, item->first, item->has_count ? item->count : 1, ", ");
    grid_end (grid);
    FILE *what = grid_begin (grid);
    show_items (what, directory, row->items, row->items_count, false);
    for (size_t i = 0; i < row->assignments_count; i++) {
        fputs (i == 0 ? " (" : ", ", what);
        show_unit_names (what, &row->assignments[i]);
    }
    fputs (row->assignments_count > 0 ? ")" : "", what);
    for (size_t i = 0; i < row->lines_count; i++) /* only in the list of an extra */
        fprintf (what, ", %u x %.*s", (unsigned) row->lines[i].quantity, (int) row->lines[i].name.len,
            (const char *) row->lines[i].name.data);
    grid_end (grid);
    show_money (grid, row->total_minor, row->currency);
    grid_add (grid, show_stage (row));
    add_guest (grid, &row->contact, row->note);
    add_ref (grid, &row->reservation);
}

static int by_date (const void *a, const void *b)
{
    const struct reservation *x = *(struct reservation *const *) a, *y = *(struct reservation *const *) b;
    return x->items[0].first < y->items[0].first ? -1 : x->items[0].first > y->items[0].first;
}

static void show_reservations (struct directory *directory, const json_t *reply, bool is_sorted)
{
    static const char *const titles[] = {"When", "What", "Total", "State", "Guest", "Ref"};
    struct grid grid = {.right = {[2] = true}, .whole = {[0] = true, [3] = true, [5] = true}};
    json_t *json = json_object_get (reply, "reservations");
    struct reservation **rows = calloc (json_array_size (json) + 1, sizeof (struct reservation *));
    size_t count = 0;
    show_titles (&grid, titles, 6);
    for (size_t i = 0; rows != NULL && i < json_array_size (json); i++)
        if ((rows[count] = show_struct (&reservation_type, json_array_get (json, i))) != NULL)
            count++;
    if (count > 0 && !is_sorted)
        qsort (rows, count, sizeof (struct reservation *), by_date);
    for (size_t i = 0; i < count; i++) {
        add_reservation (&grid, directory, rows[i]);
        free (rows[i]);
    }
    free (rows);
    show_table (&grid, reply, "bookings");
}

/* Frees the line. */
static void print_line (const char *before, char *line)
{
    struct text_pieces pieces;
    fprintf (text_begin (&pieces), "%s%s", before, line != NULL ? line : "");
    free (line);
    line = text_end (&pieces);
    text_print_line (stdout, line);
    free (line);
}

/* On whose clocks its times are read, or NULL. */
static const struct id *provider_of (struct directory *directory, const struct reservation *reservation)
{
    const struct known *offer = directory_get (directory, &reservation->items[0].offer);
    return offer != NULL ? &offer->provider : NULL;
}

/* "  item 2, checked_in: 24 Dec 2026, 2 nights, 1 x Double (102)", for the desk or where the stages differ. */
static void print_stages (struct directory *directory, const struct reservation *reservation)
{
    for (size_t i = 0; reservation->items_count > 1 && i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        bool has_stage = i < reservation->stages_count, has_units = false;
        struct text_pieces pieces;
        if (!has_stage && !item->has_number)
            continue;
        FILE *out = text_begin (&pieces);
        if (item->has_number)
            fprintf (out, "item %llu%s", (unsigned long long) item->number, has_stage ? ", " : "");
        fprintf (out, "%s: ", has_stage ? codec_enum_name (&reserve_stage_enum, reservation->stages[i]) : "");
        show_items (out, directory, item, 1, true);
        for (size_t k = 0; item->has_number && k < reservation->assignments_count; k++) {
            if (reservation->assignments[k].item != item->number)
                continue;
            fputs (has_units ? ", " : " (", out);
            show_unit_names (out, &reservation->assignments[k]);
            has_units = true;
        }
        fputs (has_units ? ")" : "", out);
        print_line ("  ", text_end (&pieces));
    }
}

static void print_booking (struct directory *directory, const struct reservation *reservation)
{
    char before[80], when[DATE_TEXT_SIZE], money[MONEY_TEXT_SIZE], code[4], digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    show_reservation (out, directory, reservation);
    if (reservation->has_fee_minor && reservation->fee_minor > 0) {
        snprintf (
            code, sizeof code, "%.*s", (int) reservation->currency.len, (const char *) reservation->currency.data);
        fprintf (out, "; fee %s", money_show (reservation->fee_minor, code, money));
    }
    uint64_t charges_minor = 0;
    for (size_t i = 0; reservation->state == RESERVE_STATE_CANCELLED && i < reservation->lines_count; i++)
        if (reservation->lines[i].kind == RESERVE_LINE_KIND_CHARGE)
            charges_minor += (uint64_t) reservation->lines[i].amount_minor;
    if (charges_minor > 0) {
        snprintf (
            code, sizeof code, "%.*s", (int) reservation->currency.len, (const char *) reservation->currency.data);
        fprintf (out, "; charges of %s stay on the bill", money_show (charges_minor, code, money));
    }
    if (reservation->stage == RESERVE_STAGE_NO_SHOW && reservation->has_no_show_minor &&
        reservation->no_show_minor != reservation->total_minor) {
        snprintf (
            code, sizeof code, "%.*s", (int) reservation->currency.len, (const char *) reservation->currency.data);
        fprintf (out, "; owed instead %s", money_show (reservation->no_show_minor, code, money));
    }
    if (reservation->state == RESERVE_STATE_HELD && reservation->has_hold_expires_ms)
        snprintf (before, sizeof before, "%s until %s%s: ", show_stage (reservation),
            show_time (directory, provider_of (directory, reservation), reservation->hold_expires_ms, when),
            directory_zone (directory, directory_get (directory, &reservation->items[0].offer)) != NULL ? "" : " UTC");
    else
        snprintf (before, sizeof before, "%s: ", show_stage (reservation));
    print_line (before, text_end (&pieces));
    for (size_t i = 0; i < reservation->assignments_count; i++)
        show_assignment (directory, "  ", &reservation->assignments[i], reservation->assignments_count > 1);
    for (size_t i = 0; i < reservation->freed_count; i++) {
        show_items (text_begin (&pieces), directory, &reservation->freed[i], 1, true);
        print_line ("  on sale again: ", text_end (&pieces));
    }
    if (reservation->has_stages)
        print_stages (directory, reservation);
    if (reservation->has_place)
        printf ("  number %llu in the waiting list\n", (unsigned long long) reservation->place);
    if (reservation->has_series)
        puts ("  one date of a series; see maitre series get");
    if (reservation->has_replaces)
        printf ("  other dates for booking %s%s\n", booking_reference (&reservation->replaces, digits),
            reservation->stage == RESERVE_STAGE_HELD ? "; take them with maitre reserve move" : "");
    else if (reservation->stage == RESERVE_STAGE_HELD && show_joint_has_offer (reservation))
        puts ("  new price: the customer accepts it with maitre reserve confirm");
    else if (reservation->pay_later && reservation->state == RESERVE_STATE_HELD)
        puts (reservation->stage == RESERVE_STAGE_HELD ? "  approved: pay the deposit to confirm it"
                                                       : "  any deposit is due after the approval");
    printf ("  ref %s\n", booking_reference (&reservation->reservation, digits));
}

/* The reservation that a write's reply names, or NULL if it cannot be read. The caller frees it. */
static struct reserve_get_reply *read_written (struct directory *directory, const json_t *reply)
{
    struct reserve_get_request request;
    const char *digits = json_string_value (json_object_get (reply, "reservation"));
    void *memory;
    if (digits == NULL || id_parse (bytes_text (digits), &request.reservation) != STATUS_OK ||
        cli_ask (directory->client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &memory) != MAITRE_OK)
        return NULL;
    return memory;
}

/* After a write: what there is now. */
static bool show_written (struct directory *directory, const json_t *reply)
{
    struct reserve_get_reply *now = read_written (directory, reply);
    if (now == NULL)
        return false;
    print_booking (directory, &now->reservation);
    if (json_is_true (json_object_get (reply, "hold_cut")))
        puts ("  it is held for less than you asked: the offer allows no more");
    free (now);
    return true;
}

static bool show_checked_in (struct directory *directory, const json_t *reply)
{
    struct reserve_get_reply *now = read_written (directory, reply);
    if (now == NULL)
        return false;
    print_booking (directory, &now->reservation);
    for (size_t i = 0; i < now->reservation.assignments_count; i++) {
        struct text_pieces pieces;
        if (!now->reservation.assignments[i].dirty)
            continue;
        fputs ("unit ", text_begin (&pieces));
        show_unit_names (pieces.out, &now->reservation.assignments[i]);
        fputs (" has not been cleaned", pieces.out);
        print_line ("  warning: ", text_end (&pieces));
    }
    free (now);
    return true;
}

/* A provider that has withdrawn from a joint booking can no longer read it, and one on another shard never can. */
static bool show_own_part (struct directory *directory, const json_t *reply, const char *outcome)
{
    const char *digits = json_string_value (json_object_get (reply, "reservation"));
    char reference[ID_TEXT_LEN + 1];
    struct id id;
    if (show_written (directory, reply))
        return true;
    if (digits == NULL || id_parse (bytes_text (digits), &id) != STATUS_OK ||
        maitre_error (directory->client)->status != MAITRE_NOT_FOUND)
        return false;
    printf ("%s\n  ref %s\n", outcome, booking_reference (&id, reference));
    return true;
}

/* A provider that has only a fee left in a booking cannot read it. */
static bool show_waived (struct directory *directory, const json_t *reply)
{
    const char *currency = json_string_value (json_object_get (reply, "currency"));
    uint64_t left_minor = (uint64_t) json_integer_value (json_object_get (reply, "fee_minor"));
    char money[MONEY_TEXT_SIZE];
    if (show_written (directory, reply))
        return true;
    if (currency == NULL || maitre_error (directory->client)->status != MAITRE_NOT_FOUND)
        return false;
    printf ("waived: your fee is now %s\n", money_show (left_minor, currency, money));
    return true;
}

static void print_note (const char *title, bool has, struct bytes text)
{
    if (has && text.len > 0)
        print_line (title, strndup ((const char *) text.data, text.len));
}

/* The name is in the first line already. */
static void print_details (const struct contact *contact, const struct metadata_entry *metadata, size_t count)
{
    print_note ("  telephone: ", contact->has_telephone, contact->telephone);
    print_note ("  mail: ", contact->has_email, contact->email);
    print_note ("  language: ", contact->has_language, contact->language);
    print_note ("  venue: ", contact->has_venue, contact->venue);
    print_note ("  start time: ", contact->has_start_time, contact->start_time);
    for (size_t i = 0; i < count; i++) {
        char title[METADATA_KEY_LEN_MAX + sizeof "  metadata: ="];
        snprintf (
            title, sizeof title, "  metadata: %.*s=", (int) metadata[i].key.len, (const char *) metadata[i].key.data);
        print_note (title, true, metadata[i].value);
    }
}

/* "  24 Dec 2026, 2 nights, 1 x Double: GBP 90.00 each" */
static void print_rate (struct directory *directory, const struct reserve_rate *rate, struct bytes currency)
{
    char money[MONEY_TEXT_SIZE], code[4];
    struct text_pieces pieces;
    const struct reserve_item item = {.offer = rate->offer,
        .first = rate->first,
        .has_count = true,
        .count = rate->count,
        .has_quantity = true,
        .quantity = rate->quantity};
    snprintf (code, sizeof code, "%.*s", (int) currency.len, (const char *) currency.data);
    FILE *out = text_begin (&pieces);
    show_items (out, directory, &item, 1, true);
    fprintf (out, ": %s each", money_show (rate->price_minor, code, money));
    print_line ("  ", text_end (&pieces));
}

/* True when the lines say more than the items and their prices do. */
static bool has_detailed_lines (const struct reservation *reservation)
{
    for (size_t i = 0; i < reservation->lines_count; i++) {
        const struct reserve_line *line = &reservation->lines[i];
        if (line->kind != RESERVE_LINE_KIND_ITEM || line->has_code || line->agreed || line->has_base_price_minor)
            return true;
    }
    return false;
}

static bool show_charged (struct directory *directory, const json_t *reply)
{
    struct reserve_get_reply *now = read_written (directory, reply);
    if (now == NULL)
        return false;
    print_booking (directory, &now->reservation);
    show_priced_lines (directory, now->reservation.lines, now->reservation.lines_count, now->reservation.currency);
    free (now);
    return true;
}

static bool show_one_reservation (struct directory *directory, const json_t *reply)
{
    struct reservation *reservation = show_struct (&reservation_type, json_object_get (reply, "reservation"));
    char digits[ID_TEXT_LEN + 1];
    if (reservation == NULL)
        return false;
    print_booking (directory, reservation);
    if (!reservation->has_stages)
        print_stages (directory, reservation);
    show_joint (directory, reservation);
    print_note ("  note: ", reservation->has_note, reservation->note);
    print_note ("  mail: ", reservation->has_email && !reservation->contact.has_email, reservation->email);
    print_details (&reservation->contact, reservation->metadata, reservation->metadata_count);
    for (size_t i = 0; i < reservation->guests_count; i++)
        print_note ("  guest: ", true, reservation->guests[i].name);
    bool detailed = has_detailed_lines (reservation);
    if (detailed)
        show_priced_lines (directory, reservation->lines, reservation->lines_count, reservation->currency);
    for (size_t i = 0; !detailed && i < reservation->rates_count; i++)
        print_rate (directory, &reservation->rates[i], reservation->currency);
    for (size_t i = 0; i < reservation->history_count; i++)
        print_history_line (directory, provider_of (directory, reservation), reservation->history[i].at_ms,
            reservation->history[i].has_stage ? codec_enum_name (&reserve_stage_enum, reservation->history[i].stage)
                                              : codec_enum_name (&reserve_state_enum, reservation->history[i].state));
    show_reservation_terms (directory, reservation);
    id_format (&reservation->reservation, digits);
    printf ("id: %s\n", digits);
    free (reservation);
    return true;
}

static bool show_updated (struct directory *directory, const json_t *reply)
{
    struct reserve_get_reply *now = read_written (directory, reply);
    if (now == NULL)
        return false;
    const struct reservation *reservation = &now->reservation;
    print_booking (directory, reservation);
    print_details (&reservation->contact, reservation->metadata, reservation->metadata_count);
    free (now);
    return true;
}

/* ---- orders */

static void show_orders (struct directory *directory, const json_t *reply)
{
    static const char *const titles[] = {"No", "Ordered", "What", "Total", "State", "Guest", "Address", "Ref"};
    struct grid grid = {.right = {[0] = true, [3] = true}, .whole = {[4] = true, [7] = true}};
    char when[DATE_TEXT_SIZE];
    size_t index;
    json_t *row;
    show_titles (&grid, titles, 8);
    json_array_foreach (json_object_get (reply, "orders"), index, row)
    {
        struct order *order = show_struct (&order_type, row);
        if (order == NULL)
            continue;
        if (order->has_number)
            grid_addf (&grid, "%llu", (unsigned long long) order->number);
        else
            grid_add (&grid, "");
        grid_add (&grid, show_time (directory, &order->provider, order->created_ms, when));
        show_lines (grid_begin (&grid), directory, order->lines, order->lines_count);
        grid_end (&grid);
        show_money (&grid, order->total_minor, order->currency);
        grid_add (&grid, codec_enum_name (&order_state_enum, order->state));
        add_guest (&grid, &order->contact, order->note);
        grid_addf (
            &grid, "%.*s", (int) (order->has_address ? order->address.len : 0), (const char *) order->address.data);
        add_ref (&grid, &order->order);
        free (order);
    }
    show_table (&grid, reply, "orders");
}

/* "collection", "table 5" */
static void write_handover (FILE *out, const struct order *order)
{
    fputs (order->has_handover ? codec_enum_name (&handover_enum, order->handover) : "", out);
    if (order->has_table)
        fprintf (out, " %.*s", (int) order->table.len, (const char *) order->table.data);
}

/* A line for each dish, with its allergens, and with its date if it is sold by date. */
static void print_allergens (struct directory *directory, const struct order *order)
{
    for (size_t i = 0; i < order->lines_count; i++) {
        const struct order_line *line = &order->lines[i];
        struct text_pieces pieces;
        const struct known *dish = directory_get (directory, &line->offer);
        show_lines (text_begin (&pieces), directory, line, 1);
        if (dish != NULL && dish->bucket_s > 0) {
            fputs (" for ", pieces.out);
            show_bucket (pieces.out, directory, &dish->id, dish->bucket_s, line->bucket);
        }
        if (line->refunded > 0)
            fprintf (pieces.out, " (%llu refunded)", (unsigned long long) line->refunded);
        fputs ("; allergens: ", pieces.out);
        show_allergens (pieces.out, line->has_allergens, line->allergens, line->allergens_incomplete);
        print_line ("  ", text_end (&pieces));
    }
}

/* A ticket for each order, as the kitchen needs it. */
static void show_due_orders (struct directory *directory, const json_t *reply)
{
    char when[DATE_TEXT_SIZE], money[MONEY_TEXT_SIZE], code[4];
    size_t index;
    json_t *row, *rows = json_object_get (reply, "orders");
    bool more = json_string_length (json_object_get (reply, "page_token")) > 0;
    json_array_foreach (rows, index, row)
    {
        struct order *order = show_struct (&order_type, row);
        struct text_pieces pieces;
        if (order == NULL)
            continue;
        snprintf (code, sizeof code, "%.*s", (int) order->currency.len, (const char *) order->currency.data);
        fprintf (text_begin (&pieces), "#%llu, due %s, %s, ", (unsigned long long) order->number,
            show_time (directory, &order->provider, order->due_ms, when),
            codec_enum_name (&order_state_enum, order->state));
        write_handover (pieces.out, order);
        if (order->due_minor > 0)
            fprintf (pieces.out, ", %s to pay", money_show (order->due_minor, code, money));
        else
            fputs (", paid", pieces.out);
        print_line ("", text_end (&pieces));
        print_note ("  for: ", order->contact.has_name, order->contact.name);
        print_allergens (directory, order);
        print_note ("  note: ", order->has_note, order->note);
        print_note ("  to: ", order->has_address, order->address);
        free (order);
    }
    if (more)
        puts ("the list goes on: add --all");
    else if (json_array_size (rows) == 0)
        puts ("no unfinished orders");
}

static bool print_order (struct directory *directory, const json_t *json, bool details)
{
    struct order *order = show_struct (&order_type, json);
    char when[DATE_TEXT_SIZE], before[40], digits[ID_TEXT_LEN + 1];
    struct text_pieces pieces;
    if (order == NULL)
        return false;
    show_order (text_begin (&pieces), directory, order);
    snprintf (before, sizeof before, "%s: ", codec_enum_name (&order_state_enum, order->state));
    print_line (before, text_end (&pieces));
    printf ("  ref %s\n", booking_reference (&order->order, digits));
    id_format (&order->order, digits);
    if (order->has_number) {
        fprintf (text_begin (&pieces), "number %llu of %s, ", (unsigned long long) order->number,
            date_show_day (order->day, when));
        write_handover (pieces.out, order);
        print_line ("  ", text_end (&pieces));
    }
    print_allergens (directory, order);
    show_order_amounts (order);
    if (order->has_promised_ms && order->state < ORDER_STATE_COLLECTED && order->state != ORDER_STATE_DECLINED &&
        order->state != ORDER_STATE_CANCELLED && order->state != ORDER_STATE_EXPIRED)
        printf ("  promised for %s\n", show_time (directory, &order->provider, order->promised_ms, when));
    if (order->has_address && order->address.len > 0)
        print_line ("  to: ", strndup ((const char *) order->address.data, order->address.len));
    print_note ("  note: ", order->has_note, order->note);
    print_details (&order->contact, order->metadata, details ? order->metadata_count : 0);
    for (size_t i = 0; details && i < order->history_count; i++)
        print_history_line (directory, &order->provider, order->history[i].at_ms,
            codec_enum_name (&order_state_enum, order->history[i].state));
    if (details)
        printf ("id: %s\n", digits);
    free (order);
    return true;
}

static bool show_ordered (struct directory *directory, const json_t *reply)
{
    struct order_get_request request;
    const char *digits = json_string_value (json_object_get (reply, "order"));
    void *memory;
    if (digits == NULL || id_parse (bytes_text (digits), &request.order) != STATUS_OK ||
        cli_ask (directory->client, METHOD_NUMBER_ORDER_GET, &request, NULL, &memory) != MAITRE_OK)
        return false;
    json_t *json = json_value_from (&order_type, &((const struct order_get_reply *) memory)->order);
    bool fine = print_order (directory, json, false);
    json_decref (json);
    free (memory);
    return fine;
}

bool show_bookings (struct directory *directory, const struct method *method, const json_t *reply)
{
    switch (method->number) {
    case METHOD_NUMBER_RESERVE_LIST:
        show_reservations (directory, reply, false);
        return true;
    case METHOD_NUMBER_RESERVE_LIST_DAY:
        printf ("arrivals: %lld, in house: %lld, departures: %lld\n",
            json_integer_value (json_object_get (reply, "arrivals")),
            json_integer_value (json_object_get (reply, "in_house")),
            json_integer_value (json_object_get (reply, "departures")));
        if (json_object_get (reply, "portions") != NULL)
            printf ("portions: %lld\n", json_integer_value (json_object_get (reply, "portions")));
        if (json_is_integer (json_object_get (reply, "portions")) &&
            json_integer_value (json_object_get (reply, "portions")) == 0)
            cli_complain (CLI_OK, "no extra with this code is booked; catalog get shows the codes");
        show_reservations (directory, reply, true);
        return true;
    case METHOD_NUMBER_RESERVE_GET:
        return show_one_reservation (directory, reply);
    case METHOD_NUMBER_RESERVE_CREATE:
    case METHOD_NUMBER_RESERVE_PROLONG:
    case METHOD_NUMBER_RESERVE_CONFIRM:
    case METHOD_NUMBER_RESERVE_RELEASE:
    case METHOD_NUMBER_RESERVE_MOVE:
    case METHOD_NUMBER_RESERVE_DECIDE:
    case METHOD_NUMBER_TABLES_SEAT:
    case METHOD_NUMBER_RESERVE_CHECK_OUT:
    case METHOD_NUMBER_RESERVE_NO_SHOW:
    case METHOD_NUMBER_RESERVE_UNDO:
        return show_written (directory, reply);
    case METHOD_NUMBER_RESERVE_REINSTATE:
        return show_own_part (directory, reply, "confirmed: the booking is reinstated");
    case METHOD_NUMBER_RESERVE_CHECK_IN:
        return show_checked_in (directory, reply);
    case METHOD_NUMBER_RESERVE_WAIVE_FEE:
        return show_waived (directory, reply);
    case METHOD_NUMBER_RESERVE_CANCEL:
        return show_own_part (directory, reply, "cancelled: your part of the booking; the other providers' parts stay");
    case METHOD_NUMBER_RESERVE_QUOTE:
    case METHOD_NUMBER_RESERVE_QUOTE_MOVE:
    case METHOD_NUMBER_RESERVE_QUOTE_CANCEL:
        return show_reserve_quote (directory, reply);
    case METHOD_NUMBER_RESERVE_POST_CHARGE:
    case METHOD_NUMBER_RESERVE_VOID_CHARGE:
        return show_charged (directory, reply);
    case METHOD_NUMBER_RESERVE_UPDATE:
        return show_updated (directory, reply);
    case METHOD_NUMBER_ORDER_LIST:
        show_orders (directory, reply);
        return true;
    case METHOD_NUMBER_ORDER_LIST_DUE:
        show_due_orders (directory, reply);
        return true;
    case METHOD_NUMBER_ORDER_FIND:
    case METHOD_NUMBER_ORDER_GET:
        return print_order (directory, json_object_get (reply, "order"), true);
    case METHOD_NUMBER_ORDER_PLACE:
    case METHOD_NUMBER_ORDER_ADVANCE:
    case METHOD_NUMBER_ORDER_CHANGE:
    case METHOD_NUMBER_ORDER_UPDATE:
    case METHOD_NUMBER_ORDER_STRIKE:
        return show_ordered (directory, reply);
    case METHOD_NUMBER_ORDER_QUOTE:
        show_order_quote (directory, reply);
        if (json_is_string (json_object_get (reply, "message")))
            print_line ("", strdup (json_string_value (json_object_get (reply, "message"))));
        return true;
    default:
        return false;
    }
}
