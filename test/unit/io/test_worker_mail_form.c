/* Every kind of mail in every language, as Python's strict parser reads it (test/support/mail_strict.py). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <jansson.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "router/worker/mail/mail.h"

#define COUNT(array) (sizeof (array) / sizeof *(array))
#define HOSTILE "<img src=x> \"A\\B\", =?utf-8?q?x?= \r\nBcc: eve@example.com\r\n.\r\n--=_maitred_mixed--\t\x7f "
#define JULY_2050 29401 /* the first, as a day's number */

static const struct mail_sender sender = {"Gästehaus Süd", "desk@example.com"};
static struct maitred_provider provider, band = {.name = "The Band"};
static struct maitred_offer room, gig = {.name = "Evening set", .bucket_kind = MAITRE_BUCKET_HOUR, .start_minute = 30};
static struct maitred_catalog_get_reply of_provider = {.provider = &provider}, of_band = {.provider = &band},
                                        of_room = {.offer = &room}, of_gig = {.offer = &gig};
static struct maitred_reserve_item items[2];
static struct maitred_contact contact;
static struct maitred_reservation reservation;

static struct mail_about booking (enum mail_news news, const char *name)
{
    provider = (struct maitred_provider){.name = name, .address = name, .telephone = "01632 960001"};
    room = (struct maitred_offer){.name = name, .kind = MAITRED_OFFER_KIND_ROOM, .bucket_kind = MAITRE_BUCKET_NIGHT};
    contact = (struct maitred_contact){.name = name, .telephone = "07700 900123"};
    items[0] = (struct maitred_reserve_item){.first = JULY_2050, .count = 2, .people = 3};
    items[1] = (struct maitred_reserve_item){.first = JULY_2050 * 24 + 19, .count = 3};
    reservation = (struct maitred_reservation){.reservation = {{0xab}},
        .state = news == MAIL_CANCELLED ? MAITRE_CANCELLED_RESERVATION : MAITRE_CONFIRMED,
        .version = 1,
        .items = items,
        .items_count = 2,
        .total_minor = 98765,
        .currency = "EUR",
        .reference = "ABC234",
        .contact = &contact,
        .has_hold_expires_ms = true};
    return (struct mail_about){.news = news,
        .from = &sender,
        .to = "ann@example.com",
        .reply_to = "inn@example.com",
        .key = "0123",
        .link = "https://book.example.com/bookings/1#key=a&b",
        .reservation = &reservation,
        .offers = {&of_room, &of_gig},
        .others = {NULL, &of_band},
        .items_count = 2,
        .provider = &of_provider};
}

/* ---- the parser */

static char path[64];
static FILE *batch;

static void add (const struct mail_about *about)
{
    if (batch == NULL) {
        snprintf (path, sizeof path, "/tmp/maitred-mails-XXXXXX");
        batch = fdopen (mkstemp (path), "w");
    }
    char *mail = mail_text (about);
    assert_non_null (batch);
    assert_non_null (mail);
    assert_int_equal (fwrite (mail, strlen (mail) + 1, 1, batch), 1);
    free (mail);
}

/* The mails that were added, as an array. */
static json_t *parse (void)
{
    char command[128];
    json_t *mails = json_array ();
    assert_int_equal (fclose (batch), 0);
    batch = NULL;
    snprintf (command, sizeof command, "python3 test/support/mail_strict.py <%s", path);
    FILE *parser = popen (command, "r"); // NOLINT(cert-env33-c)
    assert_non_null (parser);
    for (json_t *mail; (mail = json_loadf (parser, JSON_DISABLE_EOF_CHECK, NULL)) != NULL;)
        json_array_append_new (mails, mail);
    int status = pclose (parser);
    unlink (path);
    assert_int_equal (status, 0);
    return mails;
}

static const char *field (const json_t *mails, size_t i, const char *name)
{
    return json_string_value (json_object_get (json_array_get (mails, i), name));
}

/* ---- tests */

static size_t add_every_kind (const char *language, const char *name)
{
    static const enum mail_news of_bookings[] = {MAIL_BOOKED, MAIL_CHANGED, MAIL_CANCELLED, MAIL_DECLINED, MAIL_PLACE,
        MAIL_REQUESTED, MAIL_UNANSWERED, MAIL_REMINDER, MAIL_NOTIFY_BOOKED, MAIL_NOTIFY_REQUESTED, MAIL_NOTIFY_CHANGED,
        MAIL_NOTIFY_CANCELLED};
    static const enum mail_news of_others[] = {MAIL_ORDER, MAIL_ACCEPTED, MAIL_ORDER_CHANGED, MAIL_NOT_ACCEPTED,
        MAIL_CALLED_OFF, MAIL_READY, MAIL_ON_ITS_WAY, MAIL_NOT_DELIVERED, MAIL_RECEIPT, MAIL_REFUND_RECEIPT,
        MAIL_RESET};
    const struct maitred_order_line line = {.name = name, .quantity = 2};
    const struct maitred_order_history entry = {.state = MAITRED_ORDER_STATE_ACCEPTED, .actor = {{1}}, .note = name};
    const struct maitred_order order = {
        .currency = "EUR", .lines = &line, .lines_count = 1, .history = &entry, .history_count = 1, .table = name};
    const struct maitred_receipt receipt = {.name = name, .currency = "EUR", .customer_name = name};
    for (size_t i = 0; i < COUNT (of_bookings) + COUNT (of_others); i++) {
        struct mail_about about =
            booking (i < COUNT (of_bookings) ? of_bookings[i] : of_others[i - COUNT (of_bookings)], name);
        about.language = language;
        about.login = name;
        about.reservation = i < COUNT (of_bookings) ? about.reservation : NULL;
        if (about.news == MAIL_RESET) {
            about.provider = NULL;
        } else if (about.news == MAIL_RECEIPT || about.news == MAIL_REFUND_RECEIPT) {
            about.receipt = &receipt;
            about.link = NULL;
        } else if (about.reservation == NULL) {
            about.order = &order;
        }
        add (&about);
    }
    return COUNT (of_bookings) + COUNT (of_others);
}

static void test_worker_mail_form__no_mail_has_a_defect (void **state)
{
    (void) state;
    static const char *const languages[] = {"en", "de", "fr", "es"};
    static const char *const names[] = {
        "Smith, Jones & \"Co.\"", HOSTILE, " ", "Gästehaus „Zur schönen Aussicht“ 海辺の宿 🌊🌊🌊🌊🌊🌊🌊🌊🌊🌊🌊🌊 ÄÖÜ"};
    size_t count = 0;
    for (size_t i = 0; i < COUNT (languages); i++)
        for (size_t k = 0; k < COUNT (names); k++)
            count += add_every_kind (languages[i], names[k]);
    json_t *mails = parse ();
    assert_int_equal (json_array_size (mails), count);
    for (size_t i = 0; i < count; i++) {
        assert_string_equal (field (mails, i, "from"), "desk@example.com");
        assert_int_equal (json_array_size (json_object_get (json_array_get (mails, i), "headers")), 10);
    }
    json_decref (mails);
}

static void test_worker_mail_form__it_comes_from_the_business_with_its_reply_address (void **state)
{
    (void) state;
    static const char *const names[] = {"Smith, Jones & \"Co.\"", "Café Zürich"};
    struct mail_about about;
    for (size_t i = 0; i < COUNT (names); i++) {
        about = booking (MAIL_BOOKED, names[i]);
        add (&about);
    }
    json_t *mails = parse ();
    for (size_t i = 0; i < COUNT (names); i++) {
        assert_string_equal (field (mails, i, "name"), names[i]);
        assert_string_equal (field (mails, i, "reply_to"), "inn@example.com");
    }
    assert_string_equal (field (mails, 1, "subject"), "Café Zürich, The Band: your booking");
    assert_non_null (strstr (field (mails, 0, "html"), "Smith, Jones &amp; &quot;Co.&quot;, 2 nights from"));
    assert_string_equal (
        json_string_value (json_array_get (json_object_get (json_array_get (mails, 0), "links"), 0)), about.link);
    json_decref (mails);
}

static void test_worker_mail_form__a_move_and_a_cancellation_keep_the_uid (void **state)
{
    (void) state;
    struct mail_about about = booking (MAIL_BOOKED, "Inn");
    add (&about);
    about.news = MAIL_CHANGED;
    items[0].first += 7;
    reservation.version = 2;
    add (&about);
    about = booking (MAIL_CANCELLED, "Inn");
    add (&about);
    json_t *mails = parse ();
    for (size_t i = 0; i < 3; i++) {
        assert_non_null (strstr (field (mails, i, "calendar"), "UID:ab000000000000000000000000000000-0@maitred\r\n"));
        assert_non_null (strstr (field (mails, i, "calendar"), "UID:ab000000000000000000000000000000-1@maitred\r\n"));
        assert_null (strstr (field (mails, i, "calendar"), "key="));
    }
    assert_non_null (strstr (field (mails, 0, "calendar"), "DTSTART;VALUE=DATE:20500701\r\nDTEND;VALUE=DATE:20500703"));
    assert_non_null (strstr (field (mails, 0, "calendar"), "DTSTART:20500701T193000Z\r\nDTEND:20500701T223000Z"));
    assert_non_null (strstr (field (mails, 1, "calendar"), "SEQUENCE:2\r\n"));
    assert_non_null (strstr (field (mails, 1, "calendar"), "DTSTART;VALUE=DATE:20500708"));
    assert_non_null (strstr (field (mails, 2, "calendar"), "STATUS:CANCELLED"));
    json_decref (mails);
}

static void test_worker_mail_form__a_business_learns_nothing_of_another_ones_items (void **state)
{
    (void) state;
    struct mail_about about = booking (MAIL_NOTIFY_BOOKED, "Inn");
    add (&about);
    about.news = MAIL_BOOKED;
    add (&about);
    json_t *mails = parse ();
    assert_non_null (strstr (field (mails, 0, "text"), "Telephone: 07700 900123"));
    assert_null (strstr (field (mails, 0, "text"), "Evening set"));
    assert_null (strstr (field (mails, 0, "text"), "987"));
    assert_non_null (strstr (field (mails, 1, "text"), "The Band: Evening set"));
    assert_non_null (strstr (field (mails, 1, "text"), "987.65"));
    json_decref (mails);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_worker_mail_form__no_mail_has_a_defect),
        cmocka_unit_test (test_worker_mail_form__it_comes_from_the_business_with_its_reply_address),
        cmocka_unit_test (test_worker_mail_form__a_move_and_a_cancellation_keep_the_uid),
        cmocka_unit_test (test_worker_mail_form__a_business_learns_nothing_of_another_ones_items),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
