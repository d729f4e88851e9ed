/* City taxes, changes of VAT, and registered guests. Expected amounts follow from the prices in new_room. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/person.h"
#include "schemas/generated/privacy.h"
#include "schemas/generated/report.h"
#include "test/support/pricing_world.h"

static void set_city_tax (uint64_t per, uint64_t price_minor, struct city_tax_rule rule)
{
    extras[1].has_city_tax = extras[1].city_tax = extras[1].has_rule = true;
    extras[1].per = per;
    extras[1].price_minor = price_minor;
    extras[1].rule = rule;
    save (w, &room);
}

static struct reserve_item couple (uint64_t from_today, uint64_t nights)
{
    struct reserve_item item = stay (from_today, nights);
    with_guests (&item, 2, NULL, 0);
    return item;
}

static struct report_guests_reply report (bool by_country)
{
    struct report_guests_request request = {
        room.provider, today (), today () + 40, .has_by_country = true, .by_country = by_country};
    struct report_guests_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_REPORT_GUESTS, &owner, &request), STATUS_OK);
    world_reply (w, &report_guests_reply_type, &reply);
    return reply;
}

static void test_city_tax__counts_its_nights_from_the_arrival (void **state)
{
    (void) state;
    set_city_tax (EXTRA_BASIS_PERSON_NIGHT, 200, (struct city_tax_rule){.has_max_nights = true, .max_nights = 3});
    struct reserve_item items[] = {with_plan (couple (12, 4), "saver"), couple (10, 2)};
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, items, 2, NULL), STATUS_OK);
    assert_int_equal (sum_of (&created, RESERVE_LINE_KIND_EXTRA), 1200);
    struct report_guests_row total = report (false).totals[0];
    assert_true (
        total.arrivals == 2 && total.person_nights == 12 && total.taxed_nights == 6 && total.city_tax_minor == 1200);
    set_city_tax (EXTRA_BASIS_PERSON_NIGHT, 900, (struct city_tax_rule){0});
    assert_int_equal (move (&alice, &created, items[0]), STATUS_OK); /* free nights become taxed, as they were sold */
    assert_int_equal (sum_of (&created, RESERVE_LINE_KIND_EXTRA), 1200);
}

static void test_city_tax__is_waived_by_the_desk_alone (void **state)
{
    (void) state;
    set_city_tax (EXTRA_BASIS_PERSON_NIGHT, 200, (struct city_tax_rule){0});
    struct reserve_item item = couple (10, 2);
    struct id id = book (&alice, item);
    struct reserve_post_charge_request by_hand = {.reservation = id, .has_extra = true, .extra = extras[1].code};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_POST_CHARGE, &staff, &by_hand), STATUS_INVALID_ARGUMENT);
    item.has_tax_exempt = true;
    item.tax_exempt = 3;
    assert_int_equal (move (&staff, &id, item), STATUS_INVALID_ARGUMENT);
    item.tax_exempt = 1;
    assert_int_equal (move (&alice, &id, item), STATUS_PERMISSION_DENIED);
    assert_int_equal (move (&staff, &id, item), STATUS_OK);
    assert_int_equal (move (&alice, &id, stay (10, 3)), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), 600);
    item.tax_exempt = 0;
    assert_int_equal (move (&staff, &id, item), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), 800);
}

static void test_city_tax__is_a_share_of_the_net_price_that_is_paid (void **state)
{
    (void) state;
    set_city_tax (EXTRA_BASIS_NIGHT, 0, (struct city_tax_rule){.has_rate = true, .rate = 750});
    struct put_promotion_request half = {
        .provider = room.provider, .code = BYTES_LITERAL ("HALF"), .discount = {.has_percent = true, .percent = 50}};
    struct reserve_item item = couple (10, 2);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROMOTION, &owner, &half), STATUS_OK);
    assert_int_equal (create (&alice, RESERVE_MODE_BOOK, &item, 1, "HALF"), STATUS_OK);
    assert_int_equal (sum_of (&created, RESERVE_LINE_KIND_EXTRA), 700); /* twice 7.5 % of 46.73 */
    item.has_agreed_price_minor = true;
    item.agreed_price_minor = 21400;
    assert_int_equal (move (&staff, &created, item), STATUS_OK);
    assert_int_equal (sum_of (&created, RESERVE_LINE_KIND_EXTRA), 3000);
}

static int64_t sum_at (const struct id *id, uint64_t tax_rate)
{
    struct reservation booked = get (&staff, id);
    int64_t sum = 0;
    for (size_t i = 0; i < booked.lines_count; i++)
        sum += booked.lines[i].tax_rate == tax_rate ? booked.lines[i].amount_minor : 0;
    return sum;
}

/* Returns the number of bookings that have changed. */
static uint64_t change_breakfast (uint64_t from_today, uint64_t tax_rate)
{
    struct change_tax_request request = {
        room.offer, today () + from_today, tax_rate, .has_extra = true, .extra = extras[0].code};
    struct change_tax_reply reply;
    uint8_t resume[KEY_BYTES_MAX];
    for (uint64_t changed = 0;; request.has_resume = true) {
        assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_CHANGE_TAX, &owner, &request), STATUS_OK);
        world_reply (w, &change_tax_reply_type, &reply);
        changed += reply.changed;
        if (!reply.has_resume)
            return changed;
        request.resume = bytes_of (memcpy (resume, reply.resume.data, reply.resume.len), reply.resume.len);
    }
}

static void test_tax_change__reaches_old_new_and_reinstated_bookings (void **state)
{
    (void) state;
    const struct reserve_item item = with_plan (couple (10, 3), "bb");
    struct id old = book (&alice, item), cancelled = book (&alice, item);
    for (uint64_t i = 0; i < 60; i++)
        (void) book (&staff, with_plan (couple (20 + i, 1), "bb"));
    assert_int_equal (world_resolve (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &cancelled), STATUS_OK);
    assert_int_equal (change_breakfast (11, 500), 61);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_REINSTATE, &staff,
                          &(struct reserve_attend_request){.reservation = cancelled}),
        STATUS_OK);
    const struct id all[] = {old, cancelled, book (&alice, item)};
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal (sum_at (&all[i], 1900), 2400);
        assert_int_equal (sum_at (&all[i], 500), 4800);
        assert_int_equal (get (&staff, &all[i]).total_minor, 37200);
    }
    assert_int_equal (change_breakfast (11, 1900), 63);
    assert_int_equal (sum_at (&old, 1900), 7200);
}

static void test_tax_change__a_later_page_keeps_a_change_that_was_made_meanwhile (void **state)
{
    (void) state;
    struct id last;
    for (uint64_t i = 0; i < 60; i++)
        last = book (&staff, with_plan (couple (20 + i, 1), "bb"));
    struct change_tax_request request = {room.offer, today () + 11, 500, .has_extra = true, .extra = extras[0].code};
    struct change_tax_reply reply;
    uint8_t resume[KEY_BYTES_MAX];
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_CHANGE_TAX, &owner, &request), STATUS_OK);
    world_reply (w, &change_tax_reply_type, &reply);
    assert_true (reply.has_resume);
    request.has_resume = true;
    request.resume = bytes_of (memcpy (resume, reply.resume.data, reply.resume.len), reply.resume.len);
    (void) change_breakfast (30, 1000);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_CHANGE_TAX, &owner, &request), STATUS_OK);
    assert_int_equal (sum_at (&last, 1000), 2400);
    (void) change_breakfast (5, 700);
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_CHANGE_TAX, &owner, &request), STATUS_INVALID_ARGUMENT);
}

static void test_guest_list__is_the_desks_and_is_erased (void **state)
{
    (void) state;
    const struct principal admin = world_admin ();
    struct registered_guest guest = {
        .name = BYTES_LITERAL ("Eva"), .has_country = true, .country = BYTES_LITERAL ("a1")};
    struct reserve_update_request update = {
        .reservation = book (&alice, couple (10, 2)), .has_guests = true, .guests = &guest, .guests_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &staff, &update), STATUS_INVALID_ARGUMENT);
    guest.country = BYTES_LITERAL ("AT");
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &alice, &update), STATUS_PERMISSION_DENIED);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &staff, &update), STATUS_OK);
    assert_int_equal (get (&staff, &created).guests_count, 1);
    assert_int_equal (get (&alice, &created).guests_count, 0);
    struct privacy_export_reply exported;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_PRIVACY_EXPORT, &alice, &(struct privacy_request){created}), STATUS_OK);
    world_reply (w, &privacy_export_reply_type, &exported);
    assert_int_equal (exported.guest_lists_count, 1);
    struct report_guests_row total = report (true).totals[0];
    assert_true (bytes_equal (total.country, guest.country) && total.person_nights == 4);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin,
                          &(struct erase_request){.about = room.offer, .person = alice.id}),
        STATUS_OK);
    assert_int_equal (get (&staff, &created).guests_count, 0);
    assert_true (bytes_equal (report (true).totals[0].country, guest.country));
}

static void test_city_tax__an_exempt_guest_sleeps_in_one_room_at_a_time (void **state)
{
    (void) state;
    set_city_tax (EXTRA_BASIS_PERSON_NIGHT, 200, (struct city_tax_rule){0});
    struct reserve_item item = couple (10, 2);
    struct id id = book (&alice, item);
    item.has_tax_exempt = true;
    item.tax_exempt = 1;
    assert_int_equal (move (&staff, &id, item), STATUS_OK);
    struct reserve_item split[] = {couple (10, 1), with_plan (couple (11, 1), "saver")},
                        both[] = {couple (10, 2), with_plan (couple (10, 2), "saver")};
    assert_int_equal (world_move (w, &alice, &id, split, 2), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), 400);
    assert_int_equal (world_move (w, &alice, &id, both, 2), STATUS_OK);
    assert_int_equal (sum_of (&id, RESERVE_LINE_KIND_EXTRA), 1200);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        PRICING_TEST (test_city_tax__counts_its_nights_from_the_arrival),
        PRICING_TEST (test_city_tax__an_exempt_guest_sleeps_in_one_room_at_a_time),
        PRICING_TEST (test_city_tax__is_waived_by_the_desk_alone),
        PRICING_TEST (test_city_tax__is_a_share_of_the_net_price_that_is_paid),
        PRICING_TEST (test_tax_change__reaches_old_new_and_reinstated_bookings),
        PRICING_TEST (test_tax_change__a_later_page_keeps_a_change_that_was_made_meanwhile),
        PRICING_TEST (test_guest_list__is_the_desks_and_is_erased),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
