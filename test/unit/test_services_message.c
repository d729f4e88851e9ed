/* Messages: one conversation for two whoever begins, numbers without a gap, read by nobody else, gone when their time is over. A twin
 * applies every entry, and services_check runs after each. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "node/services/accounts/auth/auth.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/events.h"
#include "test/support/services_rig.h"

static struct world rig, *w = &rig;
static struct principal ann, bob, eve, boss, machine;

static struct principal user (const char *login)
{
    return (struct principal){
        .id = auth_user_id (bytes_text (login)), .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
}

static int set_up (void **state)
{
    (void) state;
    rig_init (w, 1);
    world_add_twin (w);
    ann = user ("ann");
    bob = user ("bob");
    eve = user ("eve");
    boss = user ("boss");
    boss.roles = ROLE_ADMIN | ROLE_OPERATOR;
    machine = world_principal (9, ROLE_ADMIN);
    machine.kind = PRINCIPAL_KIND_API_KEY;
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

/* ---- calls */

static enum status start (const struct principal *who, const char *login, const struct id *id, const char *title,
    const char *other, const char *third)
{
    struct new_talker people[2] = {{.has_login = true, .login = bytes_text (other)}, {.has_login = third != NULL}};
    if (third != NULL)
        people[1].login = bytes_text (third);
    struct start_conversation_request request = {.conversation = *id,
        .people = people,
        .people_count = third != NULL ? 2 : 1,
        .has_title = title != NULL,
        .has_login = login != NULL};
    if (title != NULL)
        request.title = bytes_text (title);
    if (login != NULL)
        request.login = bytes_text (login);
    return world_call (w, METHOD_NUMBER_MESSAGE_START, who, &request);
}

static struct id pair (void)
{
    struct id id = message_pair_id (&ann.id, &bob.id);
    assert_int_equal (start (&ann, "Ann", &id, NULL, "bob", NULL), STATUS_OK);
    return id;
}

static struct id group (void)
{
    struct id id = rig_id (w, 5);
    assert_int_equal (start (&ann, "ann", &id, "The wedding", "bob", "eve"), STATUS_OK);
    return id;
}

static enum status send (const struct principal *who, const struct id *id, const char *text)
{
    struct send_message_request request = {.conversation = *id, .text = bytes_text (text)};
    return world_call (w, METHOD_NUMBER_MESSAGE_SEND, who, &request);
}

static enum status leave (const struct principal *who, const struct id *id, const struct principal *whom)
{
    struct leave_conversation_request request = {.conversation = *id, .has_person = whom != NULL};
    if (whom != NULL)
        request.person = whom->id;
    return world_call (w, METHOD_NUMBER_MESSAGE_LEAVE, who, &request);
}

static enum status ack (const struct principal *who, const struct id *id, uint64_t number)
{
    struct ack_messages_request request = {.conversation = *id, .read = number};
    return world_call (w, METHOD_NUMBER_MESSAGE_ACK, who, &request);
}

static struct read_messages_reply page;

static enum status look (const struct principal *who, const struct id *id, struct read_messages_request request)
{
    request.conversation = *id;
    enum status status = world_read (w, METHOD_NUMBER_MESSAGE_READ, who, &request);
    if (status == STATUS_OK)
        world_reply (w, &read_messages_reply_type, &page);
    return status;
}

static void assert_page (uint64_t first, size_t count)
{
    assert_int_equal (page.messages_count, count);
    for (size_t i = 0; i < count; i++)
        assert_int_equal (page.messages[i].number, first + i);
}

static const struct read_messages_request newest = {0};

/* ---- tests */

static void test_services_message__two_have_one_conversation_whoever_begins (void **state)
{
    (void) state;
    struct id id = pair (), same = message_pair_id (&bob.id, &ann.id);
    assert_true (id_equal (&id, &same));
    assert_int_equal (send (&ann, &id, "hello"), STATUS_OK);
    assert_int_equal (start (&bob, "bob", &id, NULL, "ann", NULL), STATUS_OK);
    assert_int_equal (send (&bob, &id, "good evening"), STATUS_OK);
    assert_int_equal (look (&ann, &id, newest), STATUS_OK);
    assert_page (1, 2);
    assert_true (bytes_equal (page.messages[0].text, BYTES_LITERAL ("hello")));
    assert_true (bytes_equal (page.messages[1].login, BYTES_LITERAL ("bob")));
    assert_true (id_equal (&page.messages[1].from, &bob.id));
    struct add_people_request add = {.conversation = id,
        .people = &(struct new_talker){.has_login = true, .login = BYTES_LITERAL ("eve")},
        .people_count = 1};
    assert_refused (
        world_call (w, METHOD_NUMBER_MESSAGE_ADD_PEOPLE, &ann, &add), STATUS_FAILED_PRECONDITION, "PAIR_FIXED");
}

static void test_services_message__a_strangers_eyes_find_nothing (void **state)
{
    (void) state;
    struct id id = pair (), none = message_pair_id (&ann.id, &eve.id), digits = rig_id (w, 1);
    assert_int_equal (send (&ann, &id, "secret"), STATUS_OK);
    const struct principal *strangers[] = {&eve, &boss, &machine};
    for (size_t i = 0; i < 3; i++) {
        const struct principal *who = strangers[i];
        struct get_conversation_request get = {.conversation = id};
        assert_refused (look (who, &id, newest), STATUS_NOT_FOUND, "NO_CONVERSATION");
        assert_refused (world_read (w, METHOD_NUMBER_MESSAGE_GET, who, &get), STATUS_NOT_FOUND, "NO_CONVERSATION");
        assert_refused (send (who, &id, "me too"), STATUS_NOT_FOUND, "NO_CONVERSATION");
        assert_refused (ack (who, &id, 1), STATUS_NOT_FOUND, "NO_CONVERSATION");
        assert_refused (leave (who, &id, &ann), STATUS_NOT_FOUND, "NO_CONVERSATION");
    }
    /* The id of others' conversation is not for him, whether there is one or not. */
    struct id others = message_pair_id (&bob.id, &boss.id);
    assert_refused (start (&eve, "eve", &id, "Mine", "ann", "bob"), STATUS_INVALID_ARGUMENT, "BAD_ID");
    assert_refused (start (&eve, "eve", &others, NULL, "ann", NULL), STATUS_INVALID_ARGUMENT, "BAD_ID");
    /* And nobody writes under another's name. */
    assert_refused (start (&eve, "bob", &digits, NULL, "ann", NULL), STATUS_INVALID_ARGUMENT, "BAD_PERSON");
    assert_refused (start (&eve, NULL, &none, NULL, "ann", NULL), STATUS_INVALID_ARGUMENT, "BAD_PERSON");
    assert_refused (start (&eve, "eve", &digits, NULL, "eve", NULL), STATUS_INVALID_ARGUMENT, "BAD_PERSON");
}

static void test_services_message__the_feed_tells_strangers_no_names (void **state)
{
    (void) state;
    struct id id = pair ();
    assert_int_equal (send (&ann, &id, "secret"), STATUS_OK);
    struct events_read_request request = {.about = id, .has_oldest = true, .oldest = true};
    struct events_read_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &bob, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    assert_int_equal (reply.events_count, 2);
    assert_true (reply.events[1].has_actor && id_equal (&reply.events[1].actor, &ann.id));
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &eve, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    assert_int_equal (reply.events_count, 0);
    assert_int_equal (world_read (w, METHOD_NUMBER_EVENTS_READ, &boss, &request), STATUS_OK);
    world_reply (w, &events_read_reply_type, &reply);
    assert_int_equal (reply.events_count, 2);
    assert_false (reply.events[1].has_actor || reply.events[1].has_request || reply.events[1].has_customer);
}

static void test_services_message__pages_go_on_without_a_gap_in_both_directions (void **state)
{
    (void) state;
    struct id id = group ();
    for (int i = 0; i < 9; i++)
        assert_int_equal (send (&ann, &id, "text"), STATUS_OK);
    look (&bob, &id, (struct read_messages_request){.has_limit = true, .limit = 4});
    assert_page (6, 4);
    look (&bob, &id, (struct read_messages_request){.has_before = true, .before = 6, .has_limit = true, .limit = 4});
    assert_page (2, 4);
    look (&bob, &id, (struct read_messages_request){.has_before = true, .before = 2, .has_limit = true, .limit = 4});
    assert_page (1, 1);
    look (&bob, &id, (struct read_messages_request){.has_before = true, .before = 0});
    assert_page (0, 0);
    look (&bob, &id, (struct read_messages_request){.has_after = true, .after = 0, .has_limit = true, .limit = 5});
    assert_page (1, 5);
    look (&bob, &id, (struct read_messages_request){.has_after = true, .after = 5, .has_limit = true, .limit = 5});
    assert_page (6, 4);
    look (&bob, &id, (struct read_messages_request){.has_after = true, .after = UINT64_MAX});
    assert_page (0, 0);
    /* Long ones: the page ends early, at the side that it grows to. */
    static char text[MESSAGE_TEXT_LEN_MAX + 1];
    memset (text, 'x', MESSAGE_TEXT_LEN_MAX);
    for (int i = 0; i < 60; i++)
        assert_int_equal (send (&ann, &id, text), STATUS_OK);
    look (&bob, &id, (struct read_messages_request){.has_limit = true, .limit = 200});
    assert_in_range (page.messages_count, 40, 59);
    assert_page (70 - page.messages_count, page.messages_count);
    look (&bob, &id, (struct read_messages_request){.has_after = true, .after = 9, .has_limit = true, .limit = 200});
    assert_in_range (page.messages_count, 40, 59);
    assert_page (10, page.messages_count);
}

static void test_services_message__who_comes_later_or_leaves_reads_only_his_time (void **state)
{
    (void) state;
    struct id id = rig_id (w, 5);
    assert_int_equal (start (&ann, "ann", &id, "Band", "bob", NULL), STATUS_OK);
    assert_int_equal (send (&ann, &id, "before"), STATUS_OK);
    struct new_talker new = {.has_login = true, .login = BYTES_LITERAL ("eve")};
    struct add_people_request add = {.conversation = id, .people = &new, .people_count = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_ADD_PEOPLE, &bob, &add), STATUS_OK);
    assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_ADD_PEOPLE, &ann, &add), STATUS_OK); /* it is so */
    assert_int_equal (send (&ann, &id, "after"), STATUS_OK);
    assert_int_equal (look (&eve, &id, (struct read_messages_request){.has_after = true}), STATUS_OK);
    assert_page (2, 1);
    assert_refused (leave (&bob, &id, &eve), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    assert_int_equal (leave (&ann, &id, &eve), STATUS_OK);
    assert_refused (look (&eve, &id, newest), STATUS_NOT_FOUND, "NO_CONVERSATION");
    assert_refused (leave (&ann, &id, &eve), STATUS_NOT_FOUND, "NO_PERSON");
    assert_int_equal (leave (&bob, &id, NULL), STATUS_OK);
    assert_refused (send (&ann, &id, "hello?"), STATUS_FAILED_PRECONDITION, "NOBODY_THERE");
    assert_refused (start (&bob, "bob", &id, NULL, "ann", NULL), STATUS_ALREADY_EXISTS, "EXISTS");
}

static void test_services_message__who_left_a_conversation_of_two_is_not_written_to (void **state)
{
    (void) state;
    struct id id = pair ();
    assert_int_equal (send (&ann, &id, "hello"), STATUS_OK);
    assert_int_equal (leave (&bob, &id, NULL), STATUS_OK);
    assert_int_equal (start (&ann, "ann", &id, NULL, "bob", NULL), STATUS_OK); /* brings nobody back */
    assert_refused (send (&ann, &id, "hello?"), STATUS_FAILED_PRECONDITION, "NOBODY_THERE");
    assert_int_equal (start (&bob, "bob", &id, NULL, "ann", NULL), STATUS_OK);
    assert_int_equal (send (&ann, &id, "there you are"), STATUS_OK);
    assert_int_equal (look (&bob, &id, newest), STATUS_OK);
    assert_page (2, 1);
}

static void test_services_message__read_marks_only_grow (void **state)
{
    (void) state;
    struct id id = pair ();
    for (int i = 0; i < 3; i++)
        assert_int_equal (send (&ann, &id, "text"), STATUS_OK);
    look (&ann, &id, newest);
    assert_int_equal (page.read, 3);
    assert_int_equal (page.read_by_all, 0);
    assert_refused (ack (&bob, &id, 4), STATUS_OUT_OF_RANGE, "OUT_OF_RANGE");
    assert_int_equal (ack (&bob, &id, 2), STATUS_OK);
    assert_int_equal (ack (&bob, &id, 1), STATUS_OK);
    look (&ann, &id, newest);
    assert_int_equal (page.read_by_all, 2);
    struct list_conversations_request request = {0};
    struct list_conversations_reply list;
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_LIST, &bob, &request), STATUS_OK);
    world_reply (w, &list_conversations_reply_type, &list);
    assert_int_equal (list.conversations_count, 1);
    assert_int_equal (list.conversations[0].unread, 1);
    assert_int_equal (list.conversations[0].latest.number, 3);
    assert_true (bytes_equal (list.conversations[0].logins[0], BYTES_LITERAL ("ann")));
    /* An answer that crosses another message leaves that one unread. */
    assert_int_equal (send (&bob, &id, "what?"), STATUS_OK);
    look (&bob, &id, newest);
    assert_int_equal (page.read, 2);
}

static void test_services_message__a_repeat_is_one_message (void **state)
{
    (void) state;
    struct id id = pair (), request_id = world_id (w);
    struct send_message_request request = {.conversation = id, .text = BYTES_LITERAL ("once")};
    for (int i = 0; i < 2; i++) {
        assert_int_equal (
            world_call_as (w, METHOD_NUMBER_MESSAGE_SEND, &ann, &request_id, &request, (struct bytes){0}), STATUS_OK);
        assert_int_equal (w->reply.replayed, i);
    }
    request.text = BYTES_LITERAL ("twice");
    assert_refused (world_call_as (w, METHOD_NUMBER_MESSAGE_SEND, &ann, &request_id, &request, (struct bytes){0}),
        STATUS_ALREADY_EXISTS, "KEY_REUSED");
    look (&bob, &id, newest);
    assert_page (1, 1);
}

static void test_services_message__what_is_old_leaves_and_numbers_go_on (void **state)
{
    (void) state;
    struct id id = pair (), other = group ();
    w->config.message_ttl_ms = UINT64_C (30) * 86400000;
    for (int i = 0; i < 3; i++)
        assert_int_equal (send (&ann, &id, "old"), STATUS_OK);
    assert_int_equal (send (&bob, &other, "old"), STATUS_OK);
    w->now_ms += UINT64_C (29) * 86400000;
    assert_int_equal (send (&ann, &id, "young"), STATUS_OK);
    rig_housekeep (w);
    look (&bob, &id, newest);
    assert_page (1, 4);
    w->now_ms += UINT64_C (2) * 86400000;
    assert_true (rig_housekeep (w) > 0);
    look (&bob, &id, newest);
    assert_page (4, 1);
    look (&ann, &other, newest);
    assert_page (0, 0);
    assert_int_equal (page.last, 1);
    assert_int_equal (send (&ann, &other, "again"), STATUS_OK);
    look (&eve, &other, (struct read_messages_request){.has_after = true, .after = 0});
    assert_page (2, 1);
    w->now_ms += UINT64_C (60) * 86400000;
    rig_housekeep (w);
    look (&bob, &id, newest);
    assert_page (0, 0);
    assert_true (test_next_deadline (&w->config, &w->state) > w->now_ms);
}

static void test_services_message__a_long_past_leaves_in_several_entries (void **state)
{
    (void) state;
    struct id id = pair ();
    w->config.message_ttl_ms = 3600000;
    w->unchecked = true;
    for (int i = 0; i < 2500; i++)
        assert_int_equal (send (&ann, &id, "text"), STATUS_OK);
    w->unchecked = false;
    w->now_ms += 7200000;
    assert_int_equal (rig_housekeep (w), 3);
    look (&bob, &id, newest);
    assert_page (0, 0);
}

static void test_services_message__tables_have_an_end (void **state)
{
    (void) state;
    struct id id = pair ();
    w->unchecked = true;
    for (int i = 0; i < MESSAGE_KEPT_MAX; i++)
        if (send (&ann, &id, "x") != STATUS_OK)
            fail ();
    assert_refused (send (&ann, &id, "x"), STATUS_RESOURCE_EXHAUSTED, "CONVERSATION_FULL");
    assert_int_equal (w->refusal.limit, MESSAGE_KEPT_MAX);
    for (int i = 1; i < MESSAGE_TALKS_MAX; i++) {
        struct id new = rig_id (w, 5);
        assert_int_equal (start (&ann, "ann", &new, NULL, "bob", NULL), STATUS_OK);
        id = new;
    }
    struct id more = rig_id (w, 5);
    assert_refused (start (&ann, "ann", &more, NULL, "bob", NULL), STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CONVERSATIONS");
    struct new_talker people[63];
    struct add_people_request add = {.conversation = id, .people = people, .people_count = 63};
    for (unsigned round = 0; round < 5; round++) {
        for (unsigned i = 0; i < 63; i++)
            people[i] = (struct new_talker){.has_person = true, .person = id_make (7, 7, 100 * round + i)};
        if (world_call (w, METHOD_NUMBER_MESSAGE_ADD_PEOPLE, &ann, &add) != STATUS_OK) {
            assert_int_equal (round, 4);
            assert_string_equal (w->reply.reason, "TOO_MANY_PEOPLE");
        }
    }
    rig_check (w);
}

static void test_services_message__people_are_found_by_their_login (void **state)
{
    (void) state;
    struct register_request request = {.login = BYTES_LITERAL ("Bob"),
        .password = AUTH_NO_SECRET,
        .has_display_name = true,
        .display_name = BYTES_LITERAL ("Bob of the band")};
    struct id request_id = world_id (w);
    struct find_person_request find = {.login = BYTES_LITERAL (" BOB ")}, nobody = {.login = BYTES_LITERAL ("nemo")};
    struct find_person_reply reply;
    assert_int_equal (
        world_call_as (w, METHOD_NUMBER_AUTH_REGISTER, &ann, &request_id, &request, BYTES_LITERAL ("$argon2id$hash")),
        STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_FIND_PERSON, &ann, &find), STATUS_OK);
    world_reply (w, &find_person_reply_type, &reply);
    struct id id = message_pair_id (&ann.id, &bob.id);
    assert_true (id_equal (&reply.person, &bob.id) && id_equal (&reply.conversation, &id));
    assert_true (bytes_equal (reply.name, BYTES_LITERAL ("Bob of the band")));
    assert_refused (world_read (w, METHOD_NUMBER_MESSAGE_FIND_PERSON, &ann, &nobody), STATUS_NOT_FOUND, "NO_USER");
}

static struct id contact (const struct id *provider)
{
    struct contact_provider_request request = {
        .provider = *provider, .has_login = true, .login = BYTES_LITERAL ("ann")};
    struct conversation_reply reply;
    assert_int_equal (world_call (w, METHOD_NUMBER_MESSAGE_CONTACT_PROVIDER, &ann, &request), STATUS_OK);
    world_reply (w, &conversation_reply_type, &reply);
    return reply.conversation;
}

static size_t count_talks (const struct principal *who, struct list_conversations_request request)
{
    struct list_conversations_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_MESSAGE_LIST, who, &request), STATUS_OK);
    world_reply (w, &list_conversations_reply_type, &reply);
    return reply.conversations_count;
}

static void test_services_message__a_desk_answers_in_the_name_of_its_provider (void **state)
{
    (void) state;
    struct id provider = rig_put_provider (w, &bob.id), id = contact (&provider), again = contact (&provider);
    struct list_conversations_request desk = {.has_provider = true, .provider = provider}, recent = desk;
    recent.has_changed_since = true;
    recent.changed_since = w->now_ms + 1000000;
    assert_true (id_equal (&id, &again));
    assert_int_equal (send (&ann, &id, "Is there a cot?"), STATUS_OK);
    assert_int_equal (count_talks (&bob, recent), 1);
    assert_int_equal (ack (&bob, &id, 1), STATUS_OK);
    assert_int_equal (count_talks (&bob, recent), 0);
    assert_int_equal (count_talks (&bob, desk), 1);
    assert_int_equal (count_talks (&bob, (struct list_conversations_request){0}), 0);
    assert_int_equal (send (&bob, &id, "Yes."), STATUS_OK);
    assert_int_equal (look (&ann, &id, newest), STATUS_OK);
    assert_page (1, 2);
    assert_true (id_equal (&page.messages[1].from, &provider));
    assert_false (page.messages[1].has_login);
    assert_refused (leave (&bob, &id, NULL), STATUS_PERMISSION_DENIED, "NOT_YOURS");

    const struct principal *strangers[] = {&eve, &boss, &machine};
    for (size_t i = 0; i < 3; i++) {
        assert_refused (look (strangers[i], &id, newest), STATUS_NOT_FOUND, "NO_CONVERSATION");
        assert_refused (
            world_read (w, METHOD_NUMBER_MESSAGE_LIST, strangers[i], &desk), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    }
    assert_int_equal (leave (&ann, &id, NULL), STATUS_OK);
    assert_refused (send (&bob, &id, "Hello?"), STATUS_FAILED_PRECONDITION, "NOBODY_THERE");
    (void) contact (&provider);
    assert_int_equal (send (&bob, &id, "Welcome back."), STATUS_OK);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_services_message__##name, set_up, tear_down)

static void test_services_message__an_answered_question_is_read (void **state)
{
    (void) state;
    struct id provider = rig_put_provider (w, &bob.id), id = contact (&provider);
    const struct list_conversations_request unread = {
        .has_provider = true, .provider = provider, .has_changed_since = true, .changed_since = w->now_ms + 1000000};
    assert_int_equal (send (&ann, &id, "Is there a cot?"), STATUS_OK);
    assert_int_equal (send (&bob, &id, "Yes."), STATUS_OK);
    assert_int_equal (count_talks (&bob, unread), 0);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (two_have_one_conversation_whoever_begins),
        TEST (a_strangers_eyes_find_nothing),
        TEST (the_feed_tells_strangers_no_names),
        TEST (pages_go_on_without_a_gap_in_both_directions),
        TEST (who_comes_later_or_leaves_reads_only_his_time),
        TEST (who_left_a_conversation_of_two_is_not_written_to),
        TEST (read_marks_only_grow),
        TEST (a_repeat_is_one_message),
        TEST (what_is_old_leaves_and_numbers_go_on),
        TEST (a_long_past_leaves_in_several_entries),
        TEST (tables_have_an_end),
        TEST (a_desk_answers_in_the_name_of_its_provider),
        TEST (people_are_found_by_their_login),
        TEST (an_answered_question_is_read),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
