/* cc test_booking.c $(pkg-config --cflags --libs maitre cmocka) -o test_booking && ./test_booking */
#include <maitre_sandbox.h>
#include <maitred.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <unistd.h>

#include <cmocka.h>

/* The code under test. It books one room for one night. DEADLINE_EXCEEDED means that the room may be booked. */
static enum maitre_status book_room (struct maitre *client, struct maitre_id offer, uint32_t night)
{
    struct maitred_reserve_item item = {.offer = offer, .first = night};
    struct maitred_reserve_create_request request = {.reservation = maitre_id_beside (client, &offer),
        .mode = MAITRED_RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    bool unknown = false;
    for (int attempt = 1;; attempt++) {
        enum maitre_status status = maitred_reserve_create (client, &request, &options, NULL);
        if (status == MAITRE_OK || status == MAITRE_FAILED_PRECONDITION || status == MAITRE_ALREADY_EXISTS)
            return status; /* the cluster has decided, for example that the night is sold out */
        const struct maitre_error *error = maitre_error (client);
        unknown = unknown || error->maybe_applied; /* a later "busy" or "unavailable" does not settle it */
        if (!error->retryable || attempt == 3)
            return unknown ? MAITRE_DEADLINE_EXCEEDED : status;
        options.request_id = error->request_id;
        usleep (error->retry_after_ms * 1000);
    }
}

static int start_sandbox (void **state)
{
    struct maitre_sandbox *sandbox;
    if (maitre_sandbox_start (NULL, &sandbox, NULL) != MAITRE_OK)
        fail_msg ("%s", maitre_sandbox_error (NULL)->message);
    *state = sandbox;
    return 0;
}

static int stop_sandbox (void **state)
{
    struct maitre_sandbox *sandbox = *state;
    maitre_sandbox_stop (&sandbox);
    return 0;
}

static void a_lost_answer_books_once (void **state)
{
    struct maitre_sandbox *sandbox = *state;
    struct maitre *client = maitre_sandbox_client (sandbox);
    struct maitre_sandbox_hotel hotel;
    assert_int_equal (maitre_sandbox_add_hotel (sandbox, "Seaview", 12, &hotel), MAITRE_OK);

    assert_int_equal (maitre_sandbox_lose_answer (sandbox, "reserve.Create"), MAITRE_OK);
    assert_string_equal (maitre_status_name (book_room (client, hotel.offer, hotel.tonight + 7)), "OK");

    struct maitred_reserve_list_request all = {.provider = hotel.provider};
    struct maitred_reserve_list_reply *list;
    assert_int_equal (maitred_reserve_list (client, &all, NULL, &list), MAITRE_OK);
    assert_int_equal (list->reservations_count, 1);
    free (list);
}

int main (void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test (a_lost_answer_books_once)};
    return cmocka_run_group_tests (tests, start_sandbox, stop_sandbox);
}
