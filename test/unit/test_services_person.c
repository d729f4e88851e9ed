/* What is kept about a person: his own words about himself, a password forgotten, everything told, and everything emptied while the books stay right. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/events.h"
#include "schemas/generated/person.h"
#include "test/support/plant.h"
#include "test/support/services_rig.h"

#define HASH "$argon2id$v=19$m=19456,t=2,p=1$one"
#define CODE BYTES_LITERAL ("0123456789abcdef0123")

static struct world rig, *w = &rig;
static struct id provider;
static struct put_offer_request soup;
static struct principal admin, ann, bob;

static struct principal enroll (const char *login)
{
    struct principal nobody = rig_anonymous ();
    struct register_request request = {.login = bytes_text (login), .password = AUTH_NO_SECRET};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_REGISTER, &request);
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_AUTH_REGISTER, &nobody, &id, &request, BYTES_LITERAL (HASH)), STATUS_OK);
    return (struct principal){
        .id = auth_user_id (bytes_text (login)), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
}

/* A test that writes rows by itself passes a state, and gets no second replica. */
static int set_up (void **state)
{
    rig_init (w, 1);
    if (*state == NULL)
        world_add_twin (w);
    admin = world_admin ();
    ann = enroll ("ann");
    bob = enroll ("bob");
    provider = rig_put_provider (w, &bob.id);
    soup = rig_dish (w, &provider, 450, 1000);
    rig_put_offer (w, &soup);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (w);
    world_close (w);
    return 0;
}

/* ---- profiles */

static enum status set_profile (const struct principal *who, const char *login, const char *telephone, uint64_t version)
{
    struct set_profile_request request = {.login = bytes_text (login),
        .profile = {.has_telephone = true, .telephone = bytes_text (telephone)},
        .has_version = true,
        .version = version};
    return world_call (w, METHOD_NUMBER_AUTH_SET_PROFILE, who, &request);
}

static void test_services_person__a_profile_is_ones_own (void **state)
{
    (void) state;
    struct get_profile_request get = {.login = BYTES_LITERAL ("Ann")};
    struct get_profile_reply reply;
    assert_int_equal (set_profile (&ann, "ann", "01632 960001", 0), STATUS_OK);
    assert_refused (set_profile (&ann, "ann", "01632 960002", 0), STATUS_ABORTED, "STALE_VERSION");
    assert_refused (set_profile (&bob, "ann", "01632 960003", 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (set_profile (&bob, "nobody", "01632 960003", 1), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_refused (world_read (w, METHOD_NUMBER_AUTH_GET_PROFILE, &bob, &get), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_GET_PROFILE, &ann, &get), STATUS_OK);
    world_reply (w, &get_profile_reply_type, &reply);
    assert_true (bytes_equal (reply.profile.telephone, BYTES_LITERAL ("01632 960001")));
    assert_int_equal (reply.version, 1);
}

/* ---- a forgotten password */

static enum status allow (const struct principal *who, struct bytes code, uint64_t valid_ms)
{
    struct allow_reset_request request = {
        .login = BYTES_LITERAL ("ann"), .code = code, .has_valid_ms = true, .valid_ms = valid_ms};
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_ALLOW_RESET, &request);
    return world_call_as (w, METHOD_NUMBER_AUTH_ALLOW_RESET, who, &id, &request, BYTES_LITERAL (HASH));
}

/* What the leader would have prepared: the verdict, the version that it is about, the new hash. */
static enum status redeem (bool right, uint64_t version)
{
    struct principal nobody = rig_anonymous ();
    struct change_password_request request = {
        .login = BYTES_LITERAL ("ann"), .old_password = AUTH_NO_SECRET, .new_password = AUTH_NO_SECRET};
    uint8_t prepared[9 + sizeof HASH - 1] = {right};
    bytes_put_u64 (prepared + 1, version);
    memcpy (prepared + 9, HASH, sizeof HASH - 1);
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_REDEEM_RESET, &request);
    return world_call_as (
        w, METHOD_NUMBER_AUTH_REDEEM_RESET, &nobody, &id, &request, bytes_of (prepared, sizeof prepared));
}

static void test_services_person__a_code_sets_a_password_once (void **state)
{
    (void) state;
    assert_refused (redeem (true, 1), STATUS_UNAUTHENTICATED, "BAD_CODE"); /* there is none */
    assert_refused (allow (&ann, CODE, 60000), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    assert_int_equal (allow (&admin, CODE, 60000), STATUS_OK);
    assert_refused (redeem (false, 2), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_refused (redeem (true, 1), STATUS_UNAUTHENTICATED, "BAD_CODE"); /* of an earlier one */
    assert_int_equal (redeem (true, 2), STATUS_OK);
    assert_refused (redeem (true, 3), STATUS_UNAUTHENTICATED, "BAD_CODE");
    assert_int_equal (allow (&admin, CODE, 60000), STATUS_OK);
    w->now_ms += 60001;
    assert_refused (redeem (true, 4), STATUS_UNAUTHENTICATED, "BAD_CODE");
}

static void test_services_person__a_short_code_is_refused_before_the_log (void **state)
{
    (void) state;
    struct allow_reset_request request = {.login = BYTES_LITERAL ("ann"), .code = BYTES_LITERAL ("1234")};
    uint8_t room[RIG_BYTES_MAX];
    struct services_prepare prepare;
    struct services_reply reply;
    struct bytes logged, body = rig_encode (&allow_reset_request_type, &request, room);
    struct id id = rig_request_id (w, METHOD_NUMBER_AUTH_ALLOW_RESET, &request);
    arena_reset (&w->arena);
    machine_prepare (&w->config, &w->state, method_by_number (METHOD_NUMBER_AUTH_ALLOW_RESET), &admin, &id, body,
        &w->arena, &prepare, &logged, &reply);
    assert_string_equal (reply.reason, "BAD_CODE");
    request.code = CODE;
    body = rig_encode (&allow_reset_request_type, &request, room);
    arena_reset (&w->arena);
    machine_prepare (&w->config, &w->state, method_by_number (METHOD_NUMBER_AUTH_ALLOW_RESET), &admin, &id, body,
        &w->arena, &prepare, &logged, &reply);
    assert_int_equal (prepare.kind, SERVICES_PREPARE_HASH);
    assert_null (memmem (logged.data, logged.len, CODE.data, CODE.len));
}

/* ---- a life in the cluster */

static void live (unsigned orders, unsigned messages)
{
    struct reserve_item item = world_item (&soup.offer, 0, 1, 1);
    struct reserve_create_request book = {.reservation = rig_id (w, id_hash (&provider)),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_note = true,
        .note = BYTES_LITERAL ("Guest: Ann Daly; a quiet room")};
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &book), STATUS_OK);
    for (unsigned i = 0; i < orders; i++) {
        struct order_line line = {.offer = soup.offer, .quantity = 1};
        struct order_place_request order = {.order = rig_id (w, id_hash (&provider)),
            .provider = provider,
            .lines = &line,
            .lines_count = 1,
            .has_address = true,
            .address = BYTES_LITERAL ("12 Harbour Lane, Ann Daly")};
        assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &order), STATUS_OK);
    }
    struct id talk = message_pair_id (&ann.id, &bob.id);
    struct new_talker people = {.has_login = true, .login = BYTES_LITERAL ("bob")};
    struct start_conversation_request start = {
        .conversation = talk, .people = &people, .people_count = 1, .has_login = true, .login = BYTES_LITERAL ("ann")};
    assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_START, &ann, &start), STATUS_OK);
    for (unsigned i = 0; i < messages; i++) {
        struct send_message_request send = {.conversation = talk, .text = BYTES_LITERAL ("Ann Daly here")};
        assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_SEND, i % 2 ? &bob : &ann, &send), STATUS_OK);
    }
    world_member (w, &provider, &ann, MEMBER_ROLE_KITCHEN);
    assert_int_equal (set_profile (&ann, "ann", "01632 960001", 0), STATUS_OK);
}

/* Ann's money, and a payment of hers. */
static void spend (void)
{
    struct pay_enter_request enter = {.owner = ann.id, .amount_minor = 700, .currency = BYTES_LITERAL ("GBP")};
    for (size_t i = 0; i < 3; i++)
        assert_int_equal (world_call (w, METHOD_NUMBER_PAY_ENTER, &admin, &enter), STATUS_OK);
    struct pay_create_request request = {.payment = id_make (w->now_ms, id_hash (&ann.id), ++w->serial),
        .about = ann.id,
        .way = PAY_WAY_CARD,
        .has_amount_minor = true,
        .amount_minor = 100,
        .has_currency = true,
        .currency = BYTES_LITERAL ("GBP")};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_CREATE, &ann, &request), STATUS_OK);
}

static unsigned counts[EXPORT_WHAT_MONEY + 1];

/* Everything, page by page. */
static unsigned export(const struct principal *who, const struct id *person, uint64_t page_size)
{
    static uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    struct export_request request = {
        .has_person = person != NULL, .has_page_size = true, .page_size = page_size, .has_page_token = false};
    struct export_reply reply;
    unsigned pages = 0;
    if (person != NULL)
        request.person = *person;
    memset (counts, 0, sizeof counts);
    do {
        assert_int_equal (world_read (w, METHOD_NUMBER_AUTH_EXPORT, who, &request), STATUS_OK);
        world_reply (w, &export_reply_type, &reply);
        for (size_t i = 0; i < reply.rows_count; i++)
            counts[reply.rows[i].what]++;
        request.has_page_token = reply.has_page_token;
        if (reply.has_page_token)
            memcpy (token, reply.page_token.data, reply.page_token.len);
        request.page_token = bytes_of (token, reply.page_token.len);
        assert_true (++pages < 1000);
    } while (request.has_page_token);
    return pages;
}

static void test_services_person__everything_is_told_whatever_the_page (void **state)
{
    (void) state;
    live (7, 9);
    spend ();
    static const uint64_t sizes[] = {1, 2, 3, 5, 100};
    for (size_t i = 0; i < sizeof sizes / sizeof *sizes; i++) {
        export(&ann, NULL, sizes[i]);
        assert_int_equal (counts[EXPORT_WHAT_ACCOUNT], 1);
        assert_int_equal (counts[EXPORT_WHAT_RESERVATION], 1);
        assert_int_equal (counts[EXPORT_WHAT_ORDER], 7);
        assert_int_equal (counts[EXPORT_WHAT_MEMBERSHIP], 1);
        assert_int_equal (counts[EXPORT_WHAT_CONVERSATION], 1);
        assert_int_equal (counts[EXPORT_WHAT_MESSAGE], 5);
        assert_int_equal (counts[EXPORT_WHAT_PAYMENT], 1);
        assert_int_equal (counts[EXPORT_WHAT_MONEY], 3);
    }
    struct export_request others = {.has_person = true, .person = ann.id};
    assert_refused (world_read (w, METHOD_NUMBER_AUTH_EXPORT, &bob, &others), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (export(&admin, &ann.id, 100), 1);
}

static unsigned erase (void)
{
    static uint8_t cursor[64];
    struct erase_request request = {.about = provider, .person = ann.id};
    struct erase_reply reply;
    unsigned steps = 0;
    do {
        assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &request), STATUS_OK);
        world_reply (w, &erase_reply_type, &reply);
        request.has_cursor = reply.has_cursor;
        if (reply.has_cursor)
            memcpy (cursor, reply.cursor.data, reply.cursor.len);
        request.cursor = bytes_of (cursor, reply.cursor.len);
        assert_true (++steps < 1000);
    } while (reply.has_cursor);
    return steps;
}

/* Whether any row but records, users and bookkeeping has the text. */
static bool is_kept (const char *text)
{
    struct tree_cursor cursor;
    const struct tree_entry *entry;
    tree_seek (w->map.tree, bytes_of (NULL, 0), &cursor);
    while ((entry = tree_next (&cursor)) != NULL) {
        struct bytes value = tree_value (entry);
        if (entry->key[0] > TABLE_RECORD && (entry->key[0] < TABLE_USER || entry->key[0] > TABLE_API_KEY) &&
            value.len > 0 && memmem (value.data, value.len, text, strlen (text)) != NULL)
            return true;
    }
    return false;
}

static void test_services_person__everything_is_emptied_and_the_books_stay (void **state)
{
    (void) state;
    live (450, 20);
    uint64_t sold = world_bucket (w, &soup.offer, 0).confirmed;
    assert_true (is_kept ("Ann Daly"));
    struct erase_request request = {.about = provider, .person = ann.id};
    assert_refused (world_call (w, METHOD_NUMBER_AUTH_ERASE, &bob, &request), STATUS_PERMISSION_DENIED, "ADMIN_ONLY");
    request.has_cursor = true;
    request.cursor = BYTES_LITERAL ("no cursor");
    assert_refused (world_call (w, METHOD_NUMBER_AUTH_ERASE, &admin, &request), STATUS_INVALID_ARGUMENT, "BAD_CURSOR");
    assert_true (erase () > STATUS_OK + 5);
    assert_int_equal (world_bucket (w, &soup.offer, 0).confirmed, sold);
    /* Bob's messages stay, hers are empty; no event names her. */
    struct read_messages_request read = {
        .conversation = message_pair_id (&ann.id, &bob.id), .has_limit = true, .limit = 200};
    struct read_messages_reply page;
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_READ, &bob, &read), STATUS_OK);
    world_reply (w, &read_messages_reply_type, &page);
    assert_int_equal (page.messages_count, 20);
    for (size_t i = 0; i < 20; i++)
        assert_int_equal (page.messages[i].text.len, i % 2 ? 13 : 0);
    struct events_read_request events = {
        .about = provider, .has_customer = true, .customer = ann.id, .has_oldest = true, .oldest = true};
    struct events_read_reply heard;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &admin, &events), STATUS_OK);
    world_reply (w, &events_read_reply_type, &heard);
    assert_int_equal (heard.events_count, 0);
    assert_false (is_kept ("Harbour Lane"));
    assert_false (is_kept ("quiet room"));
    assert_true (erase () >= 5); /* again, as after an interruption */
}

/* ---- every free text */

#define CANARY "canary@example.com"

/* The texts of a person's records that erasure keeps: they are copied from the catalog, or name what was sold. */
static const char kept_texts[] =
    " reserve_item.rate_plan extra_choice.code reserve_line.name reserve_line.code reservation_fee.name"
    " promotion_use.code promotion_use.name sold_terms.rate_plan sold_stay.rate_plan commitment.rate_plan"
    " order_line.name order_line.options message.business booking_debt.reference ";

/* Writes the canary into every personal text, and fails at a text that is neither personal nor listed. `record` may be NULL. */
static void fill (const struct codec_type *type, uint8_t *record, bool personal)
{
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++) {
        char name[CODEC_PATH_SIZE];
        bool marked = personal || field->personal, is_text = field->kind == CODEC_TEXT || field->kind == CODEC_BYTES;
        uint8_t *value = record != NULL ? record + field->offset : NULL;
        if (field->only == CODEC_REPLY_ONLY || strcmp (field->name, "currency") == 0)
            continue;
        if (value != NULL && field->array)
            memcpy (&value, record + field->offset, sizeof (void *));
        if (value != NULL && marked && field->optional && (is_text || field->kind == CODEC_MAP))
            record[field->has_offset] = 1;
        snprintf (name, sizeof name, " %s.%s ", type->name, field->name);
        if (field->kind == CODEC_MAP)
            fill (field->type, value, marked);
        else if (is_text && !marked && strstr (kept_texts, name) == NULL)
            fail_msg ("mark%sas personal in the schema, or list it in kept_texts", name);
        else if (is_text && marked && value != NULL)
            *(struct bytes *) value = bytes_of (CANARY, field->max < sizeof CANARY ? field->max : sizeof CANARY - 1);
    }
}

static void fill_row (struct key key, const struct codec_type *type)
{
    uint8_t out[RIG_BYTES_MAX];
    struct bytes stored;
    arena_reset (&w->arena);
    void *record = arena_alloc (&w->arena, type->size);
    assert_true (state_get (&w->state, key_of (&key), &stored));
    assert_int_equal (codec_decode (type, stored, CODEC_STRICT, &w->arena, record, NULL), STATUS_OK);
    fill (type, record, false);
    stored = rig_encode (type, record, out);
    assert_non_null (memmem (stored.data, stored.len, "canary", 6));
    state_put (&w->state, key_of (&key), stored);
}

static void test_services_person__erasure_reaches_every_free_text (void **state)
{
    (void) state;
    struct metadata_entry entries[] = {
        {BYTES_LITERAL ("desk_note"), BYTES_LITERAL (CANARY)}, {BYTES_LITERAL ("pms"), BYTES_LITERAL ("folio 4711")}};
    struct reserve_item item = world_item (&soup.offer, 0, 1, 1);
    struct reserve_create_request book = {.reservation = rig_id (w, id_hash (&provider)),
        .mode = RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .has_metadata = true,
        .metadata = &(struct metadata_entry){BYTES_LITERAL (CANARY), BYTES_LITERAL (CANARY)},
        .metadata_count = 1};
    struct reserve_update_request update = {.reservation = book.reservation,
        .has_contact = true,
        .contact = {.has_name = true, .name = BYTES_LITERAL (CANARY)},
        .has_metadata = true,
        .metadata = entries,
        .metadata_count = 2};
    struct order_place_request order = {.order = rig_id (w, id_hash (&provider)),
        .provider = provider,
        .lines = &(struct order_line){.offer = soup.offer, .quantity = 1},
        .lines_count = 1};
    struct id talk = message_pair_id (&ann.id, &bob.id);
    live (0, 1);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_CREATE, &ann, &book), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_RESERVE_UPDATE, &bob, &update), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_ORDER_PLACE, &ann, &order), STATUS_OK);
    fill_row (key_entity (TABLE_RESERVATION, &book.reservation), &reservation_type);
    fill_row (key_entity (TABLE_ORDER, &order.order), &order_type);
    fill_row (key_entity (TABLE_CONVERSATION, &talk), &conversation_type);
    fill_row (key_pair (TABLE_TALKER, &talk, &ann.id), &talker_type);
    fill_row (message_key (&talk, 1), &message_type);
    fill_row (key_pair (TABLE_MEMBER, &provider, &ann.id), &member_type);
    erase ();
    assert_false (is_kept ("canary"));
    assert_true (is_kept ("folio 4711"));
}

static void test_services_person__ones_own_erasure_keeps_open_bookings (void **state)
{
    (void) state;
    struct erase_request request = {.about = provider, .person = ann.id};
    struct erase_reply reply;
    live (0, 0);
    assert_int_equal (world_call (w, METHOD_NUMBER_AUTH_ERASE, &ann, &request), STATUS_OK);
    world_reply (w, &erase_reply_type, &reply);
    assert_int_equal (reply.kept, 1);
    assert_true (is_kept ("quiet room"));
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_person__##name, set_up, tear_down)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (a_profile_is_ones_own),
        TEST (a_code_sets_a_password_once),
        TEST (a_short_code_is_refused_before_the_log),
        TEST (everything_is_told_whatever_the_page),
        TEST (everything_is_emptied_and_the_books_stay),
        cmocka_unit_test_prestate_setup_teardown (
            test_services_person__erasure_reaches_every_free_text, set_up, tear_down, w),
        TEST (ones_own_erasure_keeps_open_bookings),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
