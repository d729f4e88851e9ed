/* The contact of reservations and orders: entering, showing, correcting and finding it. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/events.h"
#include "test/support/contact_rig.h"

static void test_services_contact__is_trimmed_and_checked (void **state)
{
    static const char *const bad[] = {"ann.example.com", "ann@example,com", "ann@example", "ann@@example.com",
        "a nn@example.com", "ann@example..com", ".ann@example.com", "ann@-example.com", "post@bücher.example",
        "ann@example.com\r\nBcc: x@example.com", "Ann <ann@example.com>"};
    struct id id;
    (void) state;
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        struct reserve_create_request request = {.has_contact = true, .contact = {TEXT (email, bad[i])}};
        assert_refused (try_book (&ann, request, &id), STATUS_INVALID_ARGUMENT, "BAD_EMAIL");
        assert_text (w->refusal.field, "contact.email");
        assert_refused (try_book (&ann, (struct reserve_create_request){TEXT (email, bad[i])}, &id),
            STATUS_INVALID_ARGUMENT, "BAD_EMAIL");
    }
    id = book_for ((struct contact){
        TEXT (name, " Ann Daly\n"), TEXT (email, " o'daly+inn@mail.example.com\xc2\xa0"), TEXT (telephone, " ")});
    struct contact contact = seen_by (&desk, &id).contact;
    assert_text (contact.name, "Ann Daly");
    assert_text (contact.email, "o'daly+inn@mail.example.com");
    assert_false (contact.has_telephone);
    assert_refused (
        correct (&ann, &id, (struct contact){TEXT (language, "en GB")}), STATUS_INVALID_ARGUMENT, "BAD_LANGUAGE");
}

static void test_services_contact__the_profile_is_the_default_of_its_user_alone (void **state)
{
    struct reserve_create_request request = {.has_contact_defaults = true,
        .contact_defaults = {TEXT (name, "Ann Daly"), TEXT (telephone, "01632 960001"), TEXT (email, "no address")}};
    (void) state;
    struct id id = book (&ann, request);
    struct contact contact = seen_by (&desk, &id).contact;
    assert_text (contact.name, "Ann Daly");
    assert_text (contact.telephone, "01632 960001");
    assert_false (contact.has_email);

    request.has_contact = true;
    request.contact = (struct contact){TEXT (telephone, "")};
    id = book (&ann, request);
    assert_true (seen_by (&desk, &id).contact.has_name);
    assert_false (seen_by (&desk, &id).contact.has_telephone);

    request.contact = (struct contact){TEXT (name, "Ben Okri")};
    id = book (&ann, request);
    assert_text (seen_by (&desk, &id).contact.name, "Ben Okri");
    assert_false (seen_by (&desk, &id).contact.has_telephone);
}

static void test_services_contact__a_retry_is_one_whatever_the_profile_says_by_then (void **state)
{
    struct reserve_item item = world_item (&room, today + 1, 1, 1);
    struct reserve_create_request request = {
        .reservation = world_id (w), .mode = RESERVE_MODE_BOOK, .items = &item, .items_count = 1};
    struct id request_id = world_id (w);
    (void) state;
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &request_id, &request, (struct bytes){0}), STATUS_OK);
    request.has_contact_defaults = true;
    request.contact_defaults = (struct contact){TEXT (name, "Ann Daly")};
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &request_id, &request, (struct bytes){0}), STATUS_OK);
    assert_true (w->reply.replayed);
    request.has_contact = true;
    assert_refused (world_call_as (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &request_id, &request, (struct bytes){0}),
        STATUS_ALREADY_EXISTS, "KEY_REUSED");
}

static void test_services_contact__an_old_note_is_read_as_a_name_by_its_reader (void **state)
{
    (void) state;
    world_close (w);
    open_under (RULES_2);
    struct id id =
        book (&ann, (struct reserve_create_request){
                        .items_count = 2, TEXT (note, "Guest: Ann Dlay; cot"), TEXT (email, "ann@example.com")});
    struct id order = place (&ann, (struct order_place_request){TEXT (note, "Guest: Ben Okri")});
    struct id bytes = book (&ann, (struct reserve_create_request){TEXT (note, "Guest: \xff\xfe")});
    assert_false (seen_by (&desk, &id).has_contact);
    world_raise (w, RULES_3);
    assert_text (seen_by (&desk, &id).contact.name, "Ann Dlay");
    assert_text (seen_by (&desk, &id).contact.email, "ann@example.com");
    assert_text (seen_by (&desk, &id).note, "Guest: Ann Dlay; cot");
    assert_false (seen_by (&rival, &id).has_contact);
    assert_false (seen_by (&desk, &bytes).has_contact);
    assert_text (order_seen_by (&desk, &order).contact.name, "Ben Okri");

    assert_int_equal (correct (&ann, &id, (struct contact){TEXT (name, "Ann Daly"), TEXT (email, "")}), STATUS_OK);
    assert_text (seen_by (&desk, &id).contact.name, "Ann Daly");
    assert_text (seen_by (&desk, &id).note, "cot");
    assert_false (is_stored ("Dlay") || is_stored ("ann@example.com"));
}

static struct feed_event last_event (const struct id *about)
{
    struct events_read_request request = {.about = *about, .has_oldest = true, .oldest = true};
    struct events_read_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    return reply.events[reply.events_count - 1];
}

static void test_services_contact__a_correction_is_a_version_without_history (void **state)
{
    (void) state;
    struct id id = book_for ((struct contact){TEXT (name, "Ann Daly")});
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &ann, &id), STATUS_OK);
    assert_false (last_event (&id).has_details_only);
    assert_refused (correct (&rival, &id, (struct contact){TEXT (name, "Eve")}), STATUS_NOT_FOUND, "NO_RESERVATION");
    for (int twice = 0; twice < 2; twice++) {
        assert_int_equal (correct (&desk, &id, (struct contact){TEXT (telephone, "01632 960001")}), STATUS_OK);
        struct reservation seen = seen_by (&ann, &id);
        assert_text (seen.contact.name, "Ann Daly");
        assert_text (seen.contact.telephone, "01632 960001");
        assert_int_equal (seen.version, 3);
        assert_int_equal (seen.history_count, 2);
    }
    struct feed_event event = last_event (&id);
    assert_true (event.details_only && event.version == 3 && id_equal (&event.actor, &desk.id));
    struct reserve_update_request stale = {.reservation = id, .has_version = true, .version = 2};
    assert_refused (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &ann, &stale), STATUS_ABORTED, "STALE_VERSION");
}

static void test_services_contact__each_provider_sees_it_and_none_redirects_a_joint_booking (void **state)
{
    (void) state;
    struct id id = book (&ann,
        (struct reserve_create_request){.items_count = 2, .has_contact = true, .contact = {TEXT (name, "Ann Daly")}});
    assert_text (seen_by (&desk, &id).contact.name, "Ann Daly");
    assert_text (seen_by (&rival, &id).contact.name, "Ann Daly");
    assert_refused (correct (&rival, &id, (struct contact){TEXT (email, "band@example.com")}), STATUS_PERMISSION_DENIED,
        "NOT_YOURS");
}

static void test_services_contact__a_courier_sees_it_after_claiming_the_order (void **state)
{
    struct principal courier = world_principal (400, ROLE_CUSTOMER);
    (void) state;
    world_member (w, &hotel, &courier, MEMBER_ROLE_COURIER);
    struct id id = place (&ann, (struct order_place_request){.has_contact = true,
                                    .contact = {TEXT (name, "Ann Daly"), TEXT (email, "ann@example.com")}});
    struct order_update_request update = {
        .order = id, .has_contact = true, .contact = {TEXT (telephone, "01632 960001")}};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_UPDATE, &desk, &update), STATUS_OK);
    assert_true (last_event (&id).details_only);
    advance (&desk, &id, ORDER_EVENT_KIND_ACCEPT);
    assert_int_equal (order_seen_by (&desk, &id).history[1].version, 3);
    assert_false (order_seen_by (&courier, &id).has_contact);
    advance (&courier, &id, ORDER_EVENT_KIND_CLAIM);
    assert_text (order_seen_by (&courier, &id).contact.telephone, "01632 960001");
    assert_false (order_seen_by (&courier, &id).contact.has_email);
    assert_refused (
        world_call (w, METHOD_NUMBER_ORDER_UPDATE, &courier, &update), STATUS_PERMISSION_DENIED, "NOT_YOURS");
}

static void test_services_contact__an_accepted_delivery_is_redirected_only_by_its_provider (void **state)
{
    (void) state;
    struct id id = place (&ann, (struct order_place_request){TEXT (address, "1 Mill Lane")});
    struct order_update_request update = {.order = id, TEXT (address, "2 Mill Lane")};
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_UPDATE, &ann, &update), STATUS_OK);
    advance (&desk, &id, ORDER_EVENT_KIND_ACCEPT);
    update.address = BYTES_LITERAL ("9 Hill Road");
    assert_refused (
        world_call (w, METHOD_NUMBER_ORDER_UPDATE, &ann, &update), STATUS_FAILED_PRECONDITION, "WRONG_STATE");
    assert_text (order_seen_by (&desk, &id).address, "2 Mill Lane");
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_UPDATE, &desk, &update), STATUS_OK);
    assert_text (order_seen_by (&desk, &id).address, "9 Hill Road");
}

static size_t count_found (const struct principal *who, const struct id *provider, const char *word)
{
    struct reserve_list_request request = {.has_provider = true, .provider = *provider, TEXT (find, word)};
    struct reserve_list_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_RESERVE_LIST, who, &request), STATUS_OK);
    world_reply (w, &reserve_list_reply_type, &reply);
    return reply.reservations_count;
}

static void test_services_contact__is_found_without_case_and_accents (void **state)
{
    static const char *const names[] = {"José Müller", "ÉMILE DÍAZ", "Иван Петров", "Seán O’Brien", "Οδυσσέας",
        "Łukasz  Sørensen", "Strauß", "Işık İnce", "山田太郎", "Zoe\xcc\x88 Quill"};
    static const char *const words[] = {"MÜLLER", "jose muller", "díaz", "emile", "иван", "o'brien", "ΟΔΥΣΣΕΑΣ",
        "lukasz sorensen", "STRAUSS", "isik ince", "山田", "zoë", " quill "};
    (void) state;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++)
        book_for ((struct contact){TEXT (name, names[i])});
    book (&ann, (struct reserve_create_request){.items_count = 2, TEXT (note, "\xff crèche \xe2\x82")});
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (count_found (&desk, &hotel, words[i]) != 1)
            fail_msg ("%s does not find one guest", words[i]);
    assert_int_equal (count_found (&desk, &hotel, "miller"), 0);
    assert_int_equal (count_found (&desk, &hotel, "\xcc\x88"), 0);
    assert_int_equal (count_found (&desk, &hotel, "creche"), 1);
    assert_int_equal (count_found (&rival, &band, "creche"), 0); /* the note is not theirs to read */
}

static void test_services_contact__is_found_by_its_number_however_written (void **state)
{
    static const char *const words[] = {"01632960001", "+44 1632 960001", "0044-1632-960-001", "960 001",
        "(01632) 960001", "٩٦٠٠٠١", "+44 7700 900123", "07700900123"};
    struct order_list_reply reply;
    (void) state;
    book_for ((struct contact){TEXT (telephone, "+44 (0)1632 960-001")});
    book_for ((struct contact){TEXT (telephone, "07700 900123")});
    for (size_t i = 0; i < sizeof words / sizeof *words; i++)
        if (count_found (&desk, &hotel, words[i]) != 1)
            fail_msg ("%s does not find one guest", words[i]);
    assert_int_equal (count_found (&desk, &hotel, "01632 960002"), 0);
    assert_int_equal (count_found (&desk, &hotel, "room 960"), 0);

    struct id id =
        place (&ann, (struct order_place_request){.has_contact = true, .contact = {TEXT (telephone, "01632 960001")}});
    place (&ann, (struct order_place_request){0});
    struct order_list_request request = {.has_provider = true, .provider = hotel, TEXT (find, "960-001")};
    assert_int_equal (world_read (w, METHOD_NUMBER_ORDER_LIST, &desk, &request), STATUS_OK);
    world_reply (w, &order_list_reply_type, &reply);
    assert_true (reply.orders_count == 1 && id_equal (&reply.orders[0].order, &id));
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (test_services_contact__is_trimmed_and_checked),
        TEST (test_services_contact__the_profile_is_the_default_of_its_user_alone),
        TEST (test_services_contact__a_retry_is_one_whatever_the_profile_says_by_then),
        TEST (test_services_contact__an_old_note_is_read_as_a_name_by_its_reader),
        TEST (test_services_contact__a_correction_is_a_version_without_history),
        TEST (test_services_contact__each_provider_sees_it_and_none_redirects_a_joint_booking),
        TEST (test_services_contact__a_courier_sees_it_after_claiming_the_order),
        TEST (test_services_contact__an_accepted_delivery_is_redirected_only_by_its_provider),
        TEST (test_services_contact__is_found_without_case_and_accents),
        TEST (test_services_contact__is_found_by_its_number_however_written),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
