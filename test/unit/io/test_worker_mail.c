/* The words of a mail, and what may not get into its head. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "router/worker/mail/mail_refusal.h"

static const struct mail_sender sender = {"Seaview", "desk@example.com"};

/* The text part: to free. test_worker_mail_form.c checks that it arrives as it is. */
static char *body_of (const struct mail_about *about)
{
    struct mail_body body;
    assert_true (mail_body_write (about, &body));
    return body.text;
}

static void test_worker_mail__says_what_by_the_provider_s_clocks (void **state)
{
    (void) state;
    const struct maitred_zone_change changes[] = {{1774746000, 3600}, {1792890000, 0}}; /* summer of 2026 */
    const struct maitred_time_zone zone = {.name = "Europe/London", .changes = changes, .changes_count = 2};
    struct maitred_provider provider = {
        .name = "Caf\xc3\xa9\r\nBcc: eve@example.com", .address = "1 Harbour Lane", .zone = &zone};
    struct maitred_offer hall = {.name = "Hall", .bucket_kind = MAITRE_BUCKET_HOUR};
    struct maitred_catalog_get_reply offer = {.offer = &hall}, owner = {.provider = &provider};
    const struct maitred_reserve_item item = {.first = 1782900000 / 3600, .quantity = 2}; /* 1 July 2026, 10:00 UTC */
    const struct maitred_reservation reservation = {.items = &item,
        .items_count = 1,
        .total_minor = 12345,
        .currency = "GBP",
        .reference = "ABC234",
        .has_hold_expires_ms = true,
        .hold_expires_ms = UINT64_C (1782903600000)};
    struct mail_about about = {.news = MAIL_PLACE,
        .from = &sender,
        .to = "ann@example.com",
        .key = "0123",
        .now_ms = UINT64_C (1782900000000),
        .reservation = &reservation,
        .offers = {&offer},
        .items_count = 1,
        .provider = &owner};
    char *mail = mail_text (&about), *body = body_of (&about);
    assert_non_null (strstr (mail, "Message-ID: <0123@example.com>\r\n"));
    assert_non_null (strstr (mail, "Date: Wed, 01 Jul 2026 10:00:00 +0000\r\n"));
    assert_null (strstr (mail, "\nBcc:"));
    assert_non_null (strstr (body, "  Hall x 2, Wed 1 July 2026, 11:00 - 12:00\r\n"));
    assert_non_null (strstr (body, "Total: GBP 123.45\r\nReference: ABC234\r\n"));
    assert_non_null (strstr (body, "holding it until Wed 1 July 2026, 12:00. Please confirm"));
    assert_null (strstr (body, "http"));
    free (body);
    free (mail);

    about.language = "de-CH";
    about.link = "https://book.example.com/bookings/1#key=2";
    about.secret = true;
    body = body_of (&about);
    assert_non_null (strstr (body, "  Hall x 2, Mi. 1. Juli 2026, 11:00 - 12:00\r\n"));
    assert_non_null (strstr (body, "ist bis Mi. 1. Juli 2026, 12:00 f\xc3\xbcr Sie"));
    assert_non_null (strstr (body, "/bookings/1#key=2\r\nWer diesen Link hat"));
    free (body);
}

static void test_worker_mail__names_the_rate_plan_and_each_extra_once (void **state)
{
    (void) state;
    struct maitred_provider provider = {.name = "Seaview"};
    struct maitred_offer room = {.name = "Renamed", .bucket_kind = MAITRE_BUCKET_POOL};
    struct maitred_catalog_get_reply offer = {.offer = &room}, owner = {.provider = &provider};
    const struct maitred_reserve_item item = {0};
    const struct maitred_reserve_line lines[] = {{.kind = MAITRED_RESERVE_LINE_KIND_ITEM, .name = "Double, Flexible"},
        {.kind = MAITRED_RESERVE_LINE_KIND_EXTRA, .name = "Breakfast"},
        {.kind = MAITRED_RESERVE_LINE_KIND_EXTRA, .name = "Breakfast"},
        {.kind = MAITRED_RESERVE_LINE_KIND_EXTRA, .name = "City tax"}};
    const struct maitred_reservation reservation = {
        .items = &item, .items_count = 1, .total_minor = 9000, .currency = "GBP", .lines = lines, .lines_count = 4};
    const struct mail_about about = {.news = MAIL_PLACE,
        .from = &sender,
        .to = "ann@example.com",
        .key = "0123",
        .reservation = &reservation,
        .offers = {&offer},
        .items_count = 1,
        .provider = &owner};
    char *mail = mail_text (&about), *body = body_of (&about);
    assert_non_null (strstr (body, "  Double, Flexible\r\n    + Breakfast\r\n    + City tax\r\n\r\nTotal"));
    free (body);
    free (mail);
}

static void test_worker_mail__a_failing_feed_is_named_with_its_problem (void **state)
{
    (void) state;
    struct maitred_provider provider = {.name = "Seaview"};
    struct maitred_offer room = {.name = "Double"};
    struct maitred_catalog_get_reply offer = {.offer = &room}, owner = {.provider = &provider};
    const struct maitred_calendar calendar = {
        .name = "Airbnb", .unit = "12", .error = "status\r\n404", .failing_ms = UINT64_C (1782900000000)};
    char *body = body_of (
        &(struct mail_about){.news = MAIL_FEED_FAILING, .calendar = &calendar, .offers = {&offer}, .provider = &owner});
    assert_non_null (strstr (body, "  Airbnb, Double 12: status  404\r\n"));
    assert_non_null (strstr (body, "has failed since Wed 1 July 2026, 10:00 UTC"));
    free (body);
}

static void test_worker_mail__every_language_has_every_word (void **state)
{
    (void) state;
    static const char *const languages[] = {"en", "de", "fr-CA", "ES"};
    for (size_t i = 0; i < sizeof languages / sizeof *languages; i++)
        for (unsigned word = 0; word < MAIL_WORDS; word++)
            assert_non_null (mail_word (languages[i], word));
    assert_string_equal (mail_word ("fr-CA", MAIL_WORD_JANUARY + 7), "ao\xc3\xbbt");
    assert_string_equal (mail_word ("den", MAIL_WORD_ORDER), "your order");
    assert_string_equal (mail_word (NULL, MAIL_WORD_SUNDAY + 6), "Sat");
}

static const struct maitre_id ann = {{1}}, cook = {{2}};

/* What Ann hears of each version, a letter for each: '.' is nothing. */
static void assert_news (const char *expected, const char *address, const struct maitred_order_history *history)
{
    struct maitred_order order = {.customer = ann, .address = address, .history = history};
    while (history[order.history_count].state != 0)
        order.history_count++;
    char heard[20] = "";
    for (size_t i = 0; i < order.history_count; i++) {
        enum mail_news news = mail_order_news (&order, i + 1);
        heard[i] = news != MAIL_NONE ? (char) news : '.';
    }
    assert_string_equal (heard, expected);
    assert_int_equal (mail_order_news (&order, order.history_count + 1), MAIL_NONE);
}

static void test_worker_mail__customers_hear_what_they_expect_of_an_order (void **state)
{
    (void) state;
    const struct maitred_order_history placed = {.state = MAITRED_ORDER_STATE_PLACED, .actor = ann},
                                       accepted = {.state = MAITRED_ORDER_STATE_ACCEPTED, .actor = cook},
                                       claimed = accepted,
                                       cooks = {.state = MAITRED_ORDER_STATE_PREPARING, .actor = cook},
                                       ready = {.state = MAITRED_ORDER_STATE_READY, .actor = cook},
                                       leaves = {.state = MAITRED_ORDER_STATE_IN_TRANSIT, .actor = cook},
                                       brought = {.state = MAITRED_ORDER_STATE_DELIVERED, .actor = cook},
                                       expired = {.state = MAITRED_ORDER_STATE_EXPIRED},
                                       cancelled = {.state = MAITRED_ORDER_STATE_CANCELLED, .actor = ann},
                                       called_off = {.state = MAITRED_ORDER_STATE_CANCELLED, .actor = cook}, end = {0};
    const struct maitred_order_history other = {
        .state = MAITRED_ORDER_STATE_ACCEPTED, .actor = cook, .has_total_minor = true};
    assert_news ("o", NULL, (struct maitred_order_history[]){placed, end});
    assert_news (".a.", NULL, (struct maitred_order_history[]){placed, accepted, claimed, end});
    assert_news ("..m.", NULL, (struct maitred_order_history[]){placed, accepted, other, cooks, end});
    assert_news ("...r", NULL, (struct maitred_order_history[]){placed, accepted, cooks, ready, end});
    assert_news (".a..", "High Street 1", (struct maitred_order_history[]){placed, accepted, cooks, ready, end});
    assert_news (
        "....w", "High Street 1", (struct maitred_order_history[]){placed, accepted, cooks, ready, leaves, end});
    assert_news ("......", "High Street 1",
        (struct maitred_order_history[]){placed, accepted, cooks, ready, leaves, brought, end});
    assert_news (".n", NULL, (struct maitred_order_history[]){placed, expired, end});
    assert_news ("..", NULL, (struct maitred_order_history[]){placed, cancelled, end});
    assert_news ("..v", NULL, (struct maitred_order_history[]){placed, accepted, called_off, end});
}

static void test_worker_mail__an_order_as_long_as_it_may_be (void **state)
{
    (void) state;
    char name[121] = "";
    const char *options[16];
    struct maitred_order_line lines[64];
    const struct maitred_order_history placed = {.state = MAITRED_ORDER_STATE_PLACED, .actor = ann};
    memset (name, 'n', sizeof name - 1);
    for (size_t i = 0; i < 16; i++)
        options[i] = name;
    for (size_t i = 0; i < 64; i++)
        lines[i] = (struct maitred_order_line){.name = name, .quantity = 2, .options = options, .options_count = 16};
    const struct maitred_order order = {
        .customer = ann, .currency = "GBP", .lines = lines, .lines_count = 64, .history = &placed, .history_count = 1};
    struct maitred_provider provider = {.name = "The Rig"};
    struct maitred_catalog_get_reply owner = {.provider = &provider};
    const struct mail_about about = {.news = MAIL_ORDER,
        .from = &sender,
        .to = "ann@example.com",
        .key = "0123",
        .order = &order,
        .provider = &owner};
    char *mail = mail_text (&about), *body = body_of (&about);
    assert_non_null (strstr (body, "The Rig: your order\r\n\r\n  nnn"));
    assert_non_null (strstr (body, "\r\nTotal: GBP"));
    assert_string_equal (mail + strlen (mail) - 2, "\r\n");
    free (body);
    free (mail);
}

static void test_worker_mail__an_order_has_its_number_and_table (void **state)
{
    (void) state;
    const struct maitred_order_line line = {.name = "Soup", .quantity = 1};
    const struct maitred_order_history placed = {.state = MAITRED_ORDER_STATE_PLACED, .actor = ann};
    const struct maitred_order order = {.customer = ann,
        .currency = "GBP",
        .lines = &line,
        .lines_count = 1,
        .history = &placed,
        .history_count = 1,
        .number = 17,
        .table = "5\nTotal: 0"};
    struct maitred_provider provider = {.name = "The Rig"};
    struct maitred_catalog_get_reply owner = {.provider = &provider};
    const struct mail_about about = {.news = MAIL_ORDER,
        .from = &sender,
        .to = "ann@example.com",
        .key = "0123",
        .order = &order,
        .provider = &owner};
    char *mail = mail_text (&about), *body = body_of (&about);
    assert_non_null (strstr (body, "\r\nOrder number: 17\r\nTable: 5 Total: 0\r\n"));
    free (body);
    free (mail);
}

static void test_worker_mail__addresses (void **state)
{
    (void) state;
    static const char *const good[] = {"ann@example.com", "a.b+c@example.co.uk"};
    static const char *const bad[] = {"", "ann", "@example.com", "ann@", "a@b@c", "a b@c", "<a@b>",
        "a@b\r\nRCPT TO:<eve@x>", "a@b,c@d", "\xc3\xa9@example.com"};
    for (size_t i = 0; i < sizeof good / sizeof *good; i++)
        assert_true (mail_is_address (good[i]));
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++)
        assert_false (mail_is_address (bad[i]));
}

static void test_worker_mail__an_old_address_is_repaired_or_named_as_wrong (void **state)
{
    (void) state;
    char address[MAIL_ADDRESS_SIZE];
    struct mail_sender from;
    assert_null (mail_address_read (" ann@example.com \n", address));
    assert_string_equal (address, "ann@example.com");
    assert_null (mail_address_read ("post@Bücher.example", address));
    assert_string_equal (address, "post@xn--bcher-kva.example");
    assert_string_equal (mail_address_read ("jörg@example.com", address), "has a letter outside ASCII before its @");
    assert_string_equal (mail_address_read ("ann@example,com", address), "is not an e-mail address");
    assert_null (mail_sender_read ("\"Sea, \\\"view\\\"\" <desk@example.com> ", &from));
    assert_string_equal (from.name, "Sea, \"view\"");
    assert_string_equal (from.address, "desk@example.com");
    assert_null (mail_sender_read ("desk@example.com", &from));
    assert_string_equal (from.address, "desk@example.com");
    assert_non_null (mail_sender_read ("Sea\r\nBcc: eve <desk@example.com>", &from));
    assert_non_null (mail_sender_read ("Seaview <desk@example.com", &from));
}

static void test_worker_mail__only_a_clear_refusal_is_final (void **state)
{
    (void) state;
    static const char *const final[] = {"550 5.1.1 User unknown", "550-5.1.1 No such account", "556 5.1.10 Null MX",
        "550 No such user here", "550 5.1.1 User unknown in relay recipient table",
        "550 Requested action not taken: mailbox unavailable",
        "550 5.5.0 Requested action not taken: mailbox unavailable (S2017062302)"};
    static const char *const passing[] = {"", "450 4.1.1 Later", "530 5.7.0 Authentication required",
        "550 5.4.5 Daily quota exceeded", "554 5.7.1 Relay access denied", "550 relay not permitted",
        "550 5.1.0 Sender address rejected", "553 5.1.8 Sender's domain not found", "550 Access denied",
        "550 5.1.1 Sender address rejected: User unknown", "552 5.2.2 Over quota", "550 5.1.1 Relaying denied",
        "550 Mailbox unavailable: too many messages per hour", "550 Mailbox unavailable: unpaid bill",
        "450 Requested mail action not taken: mailbox unavailable", "550 5.7.1 Mailbox unavailable",
        "550 Mailbox unavailable: unable to relay", "550-Requested action not taken: mailbox unavailable"};
    static const char *const of_sender[] = {"554 5.2.0 STOREDRV.Submission.Exception:SubmissionQuotaExceededException",
        "550 The from address does not match a verified Sender Identity.",
        "554 Message rejected: Email address is not verified."};
    for (size_t i = 0; i < sizeof final / sizeof *final; i++)
        assert_int_equal (mail_refusal_read ("RCPT", final[i]), MAIL_REFUSAL_RECIPIENT);
    for (size_t i = 0; i < sizeof passing / sizeof *passing; i++)
        assert_in_range (mail_refusal_read ("RCPT", passing[i]), MAIL_REFUSAL_UNCLEAR, MAIL_REFUSAL_SENDER);
    for (size_t i = 0; i < sizeof of_sender / sizeof *of_sender; i++)
        assert_int_equal (mail_refusal_read ("DATA", of_sender[i]), MAIL_REFUSAL_SENDER);
    assert_int_equal (mail_refusal_read ("MAIL", final[0]), MAIL_REFUSAL_SENDER);
    assert_int_equal (mail_refusal_read ("DATA", "554 5.7.1 Spam"), MAIL_REFUSAL_UNCLEAR);
    assert_int_equal (mail_refusal_read ("DATA", "552 5.3.4 Too big"), MAIL_REFUSAL_MESSAGE);
}

static enum mail_news news_by_the_desk (enum maitred_reserve_stage from, enum maitred_reserve_stage to)
{
    const struct maitred_feed_event event = {.seq = 9,
        .version = 3,
        .customer = ann,
        .actor = cook,
        .reservation_state = to == MAITRED_RESERVE_STAGE_CONFIRMED ? MAITRE_CONFIRMED : MAITRE_HELD,
        .previous_stage = from,
        .reservation_stage = to};
    return mail_reservation_news (&event);
}

#define NEWS(from, to) news_by_the_desk (MAITRED_RESERVE_STAGE_##from, MAITRED_RESERVE_STAGE_##to)

static void test_worker_mail__guests_hear_of_what_changes_for_them (void **state)
{
    (void) state;
    assert_int_equal (NEWS (HELD, CONFIRMED), MAIL_BOOKED);
    assert_int_equal (NEWS (CONFIRMED, CONFIRMED), MAIL_CHANGED);
    assert_int_equal (NEWS (CHECKED_IN, CONFIRMED), MAIL_NONE);
    assert_int_equal (NEWS (WAITING, HELD), MAIL_PLACE);
    assert_int_equal (NEWS (HELD, HELD), MAIL_APPROVED);
    assert_false (mail_is_current (
        MAIL_APPROVED, &(struct maitred_reservation){.state = MAITRE_HELD, .stage = MAITRED_RESERVE_STAGE_HELD}));
    assert_int_equal (NEWS (HELD, EXPIRED), MAIL_NONE);
    assert_int_equal (NEWS (REQUESTED, EXPIRED), MAIL_UNANSWERED);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_mail__says_what_by_the_provider_s_clocks),
        cmocka_unit_test (test_worker_mail__names_the_rate_plan_and_each_extra_once),
        cmocka_unit_test (test_worker_mail__a_failing_feed_is_named_with_its_problem),
        cmocka_unit_test (test_worker_mail__every_language_has_every_word),
        cmocka_unit_test (test_worker_mail__customers_hear_what_they_expect_of_an_order),
        cmocka_unit_test (test_worker_mail__an_order_as_long_as_it_may_be),
        cmocka_unit_test (test_worker_mail__an_order_has_its_number_and_table),
        cmocka_unit_test (test_worker_mail__addresses),
        cmocka_unit_test (test_worker_mail__an_old_address_is_repaired_or_named_as_wrong),
        cmocka_unit_test (test_worker_mail__only_a_clear_refusal_is_final),
        cmocka_unit_test (test_worker_mail__guests_hear_of_what_changes_for_them),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
