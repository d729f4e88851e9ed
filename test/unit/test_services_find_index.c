/* Finding a guest with the index answers as the plain scan does, and loads few reservations. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/base/find_index.h"
#include "node/services/base/keys.h"
#include "schemas/runtime/reference.h"
#include "test/support/services_world.h"

#define BOOKINGS 700

static struct world world, *const w = &world;
static struct state stored;
static struct overlay writes;
static struct find_index guests;
static struct id provider, offer, bookings[2 * BOOKINGS];
static struct principal admin;
static size_t count, accesses;
static uint64_t random_state;

static unsigned below (size_t limit)
{
    random_state = random_state * UINT64_C (6364136223846793005) + UINT64_C (1442695040888963407);
    return (unsigned) ((random_state >> 33) % limit);
}

static void row_committed (void *context, struct bytes key)
{
    find_index_changed (context, WORLD_SHARD, key);
}

static void count_access (void *context)
{
    (void) context;
    accesses++;
}

/* Valid for the next few calls. */
static struct bytes numbered (const char *text)
{
    static char texts[8][40];
    static size_t next;
    char *out = texts[next++ % 8];
    (void) snprintf (out, sizeof *texts, "%s%02u", text, below (60));
    return bytes_text (out);
}

static struct bytes random_name (void)
{
    static const char *const names[] = {
        "M\xc3\xbcller", "Mueller", "muller", "Ann  Daly", "ALY", "Gro\xc3\x9f", "gross"};
    return numbered (names[below (sizeof names / sizeof *names)]);
}

static struct bytes random_telephone (void)
{
    static const char *const numbers[] = {"+44 (0)1632 9600", "01632 9600", "004416329600", "29600", "96 00"};
    return numbered (numbers[below (sizeof numbers / sizeof *numbers)]);
}

static struct contact random_contact (void)
{
    return (struct contact){
        .has_name = true, .name = random_name (), .has_telephone = true, .telephone = random_telephone ()};
}

/* A client chooses the id, so a new one can lie among the old. */
static void book (void)
{
    struct reserve_item item = world_item (&offer, 1, 1, 1);
    struct reserve_create_request request = {
        .reservation = id_make (w->now_ms - below (100000), id_hash (&offer), random_state >> 8),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_contact = true,
        .contact = random_contact (),
        .has_note = below (4) == 0,
        .note = random_name ()};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &admin, &request), STATUS_OK);
    bookings[count++] = request.reservation;
    overlay_commit (&writes);
}

static int open_hotel (void **state)
{
    (void) state;
    world_init (w);
    w->unchecked = true;
    stored = w->state;
    overlay_init (&writes, &stored);
    writes.committed = row_committed;
    writes.committed_context = &guests;
    writes.probe = count_access;
    w->state = writes.state;
    admin = world_admin ();
    provider = world_provider (w);
    struct put_offer_request request = world_offer_request (w, &provider);
    request.capacity = 10000;
    offer = request.offer;
    world_put_offer (w, &request);
    for (count = 0; count < BOOKINGS;)
        book ();
    return 0;
}

static int close_hotel (void **state)
{
    (void) state;
    find_index_forget (&guests, WORLD_SHARD);
    overlay_close (&writes);
    world_close (w);
    return (int) guests.blocks;
}

struct found {
    size_t count;
    struct id ids[2 * BOOKINGS];
};

static struct found find_in (struct state *state, struct find_view view, struct bytes word)
{
    struct reserve_list_request request = {.has_provider = true,
        .provider = provider,
        .has_find = true,
        .find = word,
        .has_page_size = true,
        .page_size = 1 + below (9)};
    struct found found = {0};
    uint8_t body[RESERVE_LIST_REQUEST_ENCODED_MAX];
    struct read_input input = {.config = &w->config,
        .method = method_by_number (METHOD_NUMBER_RESERVE_LIST),
        .principal = admin,
        .body.data = body,
        .time_ms = w->now_ms,
        .find = view};
    do {
        struct reserve_list_reply reply;
        assert_int_equal (
            codec_encode (&reserve_list_request_type, &request, body, sizeof body, &input.body.len), STATUS_OK);
        arena_reset (&w->arena);
        assert_true (services_read (&input, state, &w->arena, &w->reply));
        world_reply (w, &reserve_list_reply_type, &reply);
        for (size_t i = 0; i < reply.reservations_count; i++)
            found.ids[found.count++] = reply.reservations[i].reservation;
        request.has_page_token = reply.has_page_token;
        request.page_token = reply.page_token;
    } while (request.has_page_token);
    return found;
}

static struct found find (struct bytes word)
{
    return find_in (&w->state, (struct find_view){&guests, guests.generation}, word);
}

static void test_find_index__answers_as_the_plain_scan_through_changes (void **state)
{
    (void) state;
    size_t total = 0;
    for (unsigned step = 0; step < 400; step++) {
        struct registered_guest guest = {.name = random_name ()};
        struct reserve_update_request update = {.reservation = bookings[below (count)],
            .has_contact = step % 2 == 0,
            .contact = random_contact (),
            .has_guests = step % 2 == 1,
            .guests = &guest,
            .guests_count = 1};
        assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &admin, &update), STATUS_OK);
        book ();
        char reference[REFERENCE_LEN + 1];
        reference_write (&bookings[count - 1], reference);
        if (strchr (reference, '0') != NULL)
            *strchr (reference, '0') = 'o';
        const struct bytes words[] = {
            guest.name, update.contact.name, random_name (), random_telephone (), bytes_text (reference)};
        struct found indexed = find (words[step % 5]),
                     plain = find_in (&w->state, (struct find_view){0}, words[step % 5]);
        assert_memory_equal (&indexed, &plain, sizeof plain);
        total += plain.count;
    }
    assert_true (total > 1000);
}

static void test_find_index__spares_nearly_all_reservations (void **state)
{
    (void) state;
    assert_int_equal (find (BYTES_LITERAL ("Nobody")).count, 0);
    accesses = 0;
    assert_int_equal (find (BYTES_LITERAL ("Stranger")).count, 0);
    assert_in_range (accesses, 1, 50);
}

/* The change stays in `writes`, so `stored` is what a read sees that began before it. */
static void test_find_index__keeps_a_paused_read_apart_from_later_ones (void **state)
{
    (void) state;
    const struct bytes before = BYTES_LITERAL ("Before"), after = BYTES_LITERAL ("After");
    struct reserve_update_request update = {
        .reservation = bookings[0], .has_contact = true, .contact = {.has_name = true, .name = before}};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &admin, &update), STATUS_OK);
    overlay_commit (&writes);
    assert_int_equal (find (before).count, 1);
    const struct find_view paused = {&guests, guests.generation};
    const struct key key = key_entity (TABLE_RESERVATION, &bookings[0]);
    update.contact.name = after;
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &admin, &update), STATUS_OK);
    row_committed (&guests, key_of (&key));
    assert_int_equal (find_in (&stored, paused, before).count, 1);
    assert_int_equal (find (after).count, 1);
    assert_int_equal (find_in (&stored, paused, before).count, 1);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_find_index__answers_as_the_plain_scan_through_changes, open_hotel, close_hotel),
        cmocka_unit_test_setup_teardown (test_find_index__spares_nearly_all_reservations, open_hotel, close_hotel),
        cmocka_unit_test_setup_teardown (
            test_find_index__keeps_a_paused_read_apart_from_later_ones, open_hotel, close_hotel),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
