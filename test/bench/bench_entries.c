/* The size of a booking's log entry: as a command, which cluster version 3 logs, and as rows. */
#include <stdio.h>

#include "test/support/logged_entries.h"
#include "test/support/services_world.h"

#define ROOMS 100
#define BOOKINGS 2000
#define FIRST_NIGHT (WORLD_START_MS / UINT64_C (86400000) + 1)
#define NIGHTS 365

static void name_rooms (struct world *w, const struct id *offer)
{
    static char names[ROOMS][8];
    static struct new_unit units[ROOMS];
    struct principal admin = world_admin ();
    for (unsigned i = 0; i < ROOMS; i++)
        units[i].name = bytes_of (names[i], (size_t) snprintf (names[i], sizeof names[i], "%u", 100 + i));
    struct units_add_request request = {.offer = *offer, .units = units, .units_count = ROOMS};
    enum status status = world_call (w, METHOD_NUMBER_UNITS_ADD, &admin, &request);
    maitre_assert (status == STATUS_OK);
}

static struct bytes booking_command (struct world *w, const struct id *offer, unsigned number)
{
    static uint8_t body[256], command[512];
    size_t len = 0;
    struct principal guest = world_principal (1000 + number, ROLE_CUSTOMER);
    struct reserve_item item = world_item (offer, FIRST_NIGHT + number * 37 % (NIGHTS - 3), 3, 1);
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    struct id request_id = world_id (w);
    enum status status = codec_encode (&reserve_create_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    status = services_encode_command (method_by_number (METHOD_NUMBER_RESERVE_CREATE), &guest, &request_id, ++w->now_ms,
        bytes_of (body, len), bytes_of (NULL, 0), command, sizeof command, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (command, len);
}

static void measure (bool named)
{
    struct world world, *w = &world;
    size_t command_bytes = 0, entry_bytes = 0;
    world_init (w);
    w->unchecked = true;
    struct id provider = world_provider (w);
    struct put_offer_request request = world_offer_request (w, &provider);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    request.first_bucket = FIRST_NIGHT;
    request.last_bucket = FIRST_NIGHT + NIGHTS - 1;
    request.capacity = ROOMS;
    struct id offer = world_put_offer (w, &request);
    if (named)
        name_rooms (w, &offer);
    for (unsigned i = 0; i < BOOKINGS; i++) {
        struct logged_entries logged;
        struct bytes command = booking_command (w, &offer, i);
        logged_entries_of_command (&logged, &w->config, &w->state, command, w->index + 1, 1, ENTRY_ROWS_BYTES_MAX);
        command_bytes += command.len;
        entry_bytes += logged.payloads[0].len;
        logged_entries_close (&logged);
        enum status status = world_apply_payload (w, command);
        maitre_assert (status == STATUS_OK && w->reply.status == STATUS_OK);
    }
    printf ("{\"named_rooms\":%s,\"command_bytes\":%zu,\"entry_bytes\":%zu}\n", named ? "true" : "false",
        command_bytes / BOOKINGS, entry_bytes / BOOKINGS);
    world_close (w);
}

int main (void)
{
    measure (false);
    measure (true);
    return 0;
}
