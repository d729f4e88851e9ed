/* How much mail an address gets, and what counts as a repeat. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>

#include "router/worker/mail/mail_limit.h"

static unsigned take_all (
    struct mail_limit *limit, const char *address, bool has_account, uint32_t mails_per_day, uint64_t time_ms)
{
    unsigned taken = 0;
    while (taken < 2000 && mail_limit_take (limit, address, has_account, mails_per_day, time_ms))
        taken++;
    return taken;
}

static void test_worker_mail_limit__an_address_gets_its_share_each_day (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 5), MAIL_LIMIT_GUESTS);
    assert_int_equal (take_all (limit, "A.nn+hotel@Example.com", false, 0, 6), 0);
    assert_int_equal (take_all (limit, "ann@example.com", true, 0, 6), MAIL_LIMIT_USERS);
    assert_int_equal (take_all (limit, "ann@example.com", false, MAIL_LIMIT_GUESTS + 2, 7), 2);
    assert_int_equal (take_all (limit, "bob@example.com", false, 3, 7), 3);
    mail_limit_return (limit, "bob@example.com", false);
    assert_int_equal (take_all (limit, "bob@example.com", false, 3, 8), 1);
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 4 + MAIL_LIMIT_WINDOW_MS), 0);
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 5 + MAIL_LIMIT_WINDOW_MS), MAIL_LIMIT_GUESTS);
    mail_limit_destroy (&limit);
}

static void test_worker_mail_limit__other_addresses_do_not_reset_a_count (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 5), MAIL_LIMIT_GUESTS);
    for (unsigned i = 0; i < 200000; i++) {
        char address[40];
        snprintf (address, sizeof address, "%u@example.com", i);
        assert_true (mail_limit_take (limit, address, false, 0, 6));
    }
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 7), 0);
    mail_limit_destroy (&limit);
}

/* From up to 100 providers, each as many as it may. */
static unsigned admit_all (struct mail_limit *limit, enum mail_purpose purpose)
{
    struct mail_charge mail = {.purpose = purpose, .to = "ann@example.com"};
    unsigned admitted = 0;
    for (uint8_t provider = 0; provider < 100; provider++) {
        mail.provider.b[0] = provider;
        mail.has_account = provider % 2 == 0;
        while (mail_limit_admit (limit, &mail, 5))
            admitted++;
    }
    return admitted;
}

static void test_worker_mail_limit__an_address_has_a_total_for_each_purpose (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    assert_int_equal (admit_all (limit, MAIL_FOR_CUSTOMER), MAIL_LIMIT_CUSTOMER_TOTAL);
    assert_int_equal (admit_all (limit, MAIL_FOR_BUSINESS), MAIL_LIMIT_BUSINESS_TOTAL);
    assert_int_equal (admit_all (limit, MAIL_FOR_REGISTRATION), MAIL_LIMIT_REGISTRATIONS);
    assert_int_equal (admit_all (limit, MAIL_FOR_RESET), MAIL_LIMIT_RESETS);
    mail_limit_withdraw (limit, &(struct mail_charge){.purpose = MAIL_FOR_CUSTOMER, .to = "ann@example.com"});
    assert_int_equal (admit_all (limit, MAIL_FOR_CUSTOMER), 1);
    mail_limit_destroy (&limit);
}

/* Sends all that it may for each of several providers and customers. */
static unsigned flood (struct mail_limit *limit, struct mail_charge mail, unsigned providers, unsigned customers)
{
    unsigned admitted = 0;
    for (unsigned i = 0; i < providers * customers; i++) {
        mail.provider.b[0] = (uint8_t) (i / customers);
        mail.customer.b[0] = (uint8_t) (i % customers);
        while (mail_limit_admit (limit, &mail, 5))
            admitted++;
    }
    return admitted;
}

static void test_worker_mail_limit__no_single_party_uses_up_an_address (void **state)
{
    (void) state;
    static const struct {
        struct mail_charge stranger;
        unsigned providers, customers, admitted;
        struct mail_charge next;
    } cases[] = {
        {{.has_account = true}, 100, 1, 150, {.has_account = true}}, /* one account */
        {{.has_account = true}, 100, 1, 150, {.has_account = false}},
        {{.has_account = false}, 100, 20, 150, {.has_account = true}}, /* guest keys */
        {{.has_account = false}, 20, 20, 130, {.provider = {{200}}}},
        {{.has_account = true, .owner = {{1}}}, 100, 20, 150, {.provider = {{200}}}}, /* one owner */
        {{.has_account = true, .mails_per_day = 1000}, 1, 1, 1000, {.provider = {{200}}}},
        {{.purpose = MAIL_FOR_BUSINESS, .has_account = true}, 1, 1, 1000, {.has_account = true}},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct mail_limit *limit = mail_limit_new ();
        struct mail_charge stranger = cases[i].stranger, next = cases[i].next;
        stranger.to = next.to = "ann@example.com";
        next.purpose = stranger.purpose;
        next.customer.b[0] = 200;
        assert_int_equal (flood (limit, stranger, cases[i].providers, cases[i].customers), cases[i].admitted);
        assert_true (mail_limit_admit (limit, &next, 6));
        mail_limit_destroy (&limit);
    }
}

static void test_worker_mail_limit__an_unchanged_booking_is_a_repeat (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    struct maitred_reserve_item item = {.first = 25001};
    struct maitred_reservation booking = {.items = &item, .items_count = 1, .total_minor = 900, .version = 1};
    assert_false (mail_limit_is_repeat (limit, &booking));
    mail_limit_note (limit, &booking);
    booking.version++;
    item.count = item.quantity = 1;
    assert_true (mail_limit_is_repeat (limit, &booking));
    item.first++;
    assert_false (mail_limit_is_repeat (limit, &booking));
    item.first--;
    booking.total_minor++;
    assert_false (mail_limit_is_repeat (limit, &booking));
    mail_limit_destroy (&limit);
}

static void test_worker_mail_limit__message_notices_leave_the_mails_about_a_booking (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    assert_int_equal (admit_all (limit, mail_limit_purpose (MAIL_MESSAGE)), MAIL_LIMIT_CUSTOMER_TOTAL);
    assert_int_equal (admit_all (limit, mail_limit_purpose (MAIL_CANCELLED)), MAIL_LIMIT_CUSTOMER_TOTAL);
    mail_limit_destroy (&limit);
}

static void test_worker_mail_limit__the_dots_of_a_domain_count (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    assert_int_equal (take_all (limit, "ann@ex.ample.com", false, 0, 5), MAIL_LIMIT_GUESTS);
    assert_int_equal (take_all (limit, "ann@example.com", false, 0, 5), MAIL_LIMIT_GUESTS);
    mail_limit_destroy (&limit);
}

static void test_worker_mail_limit__an_account_mails_few_strangers (void **state)
{
    (void) state;
    struct mail_limit *limit = mail_limit_new ();
    char address[40];
    struct mail_charge mail = {.purpose = MAIL_FOR_UNCONFIRMED, .to = address, .customer = {{1}}};
    for (unsigned i = 0; i <= MAIL_LIMIT_UNCONFIRMED; i++) {
        snprintf (address, sizeof address, "%u@example.com", i);
        assert_int_equal (mail_limit_admit (limit, &mail, 5), i < MAIL_LIMIT_UNCONFIRMED);
    }
    mail.customer.b[0] = 2;
    assert_true (mail_limit_admit (limit, &mail, 5));
    mail_limit_destroy (&limit);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_mail_limit__an_address_gets_its_share_each_day),
        cmocka_unit_test (test_worker_mail_limit__other_addresses_do_not_reset_a_count),
        cmocka_unit_test (test_worker_mail_limit__an_address_has_a_total_for_each_purpose),
        cmocka_unit_test (test_worker_mail_limit__no_single_party_uses_up_an_address),
        cmocka_unit_test (test_worker_mail_limit__an_unchanged_booking_is_a_repeat),
        cmocka_unit_test (test_worker_mail_limit__message_notices_leave_the_mails_about_a_booking),
        cmocka_unit_test (test_worker_mail_limit__the_dots_of_a_domain_count),
        cmocka_unit_test (test_worker_mail_limit__an_account_mails_few_strangers),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
