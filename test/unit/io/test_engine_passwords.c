#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/alias.h"
#include "schemas/generated/auth.h"
#include "test/support/engine_fixture.h"

#define USERS 60

static struct fixture fixture; /* large; one test at a time */
static struct fixture_reply reply;

struct user {
    char login[16];
    uint32_t hash;
    struct id id;
};

static struct register_request registration (const struct user *user)
{
    return (struct register_request){
        .login = bytes_text (user->login), .password = BYTES_LITERAL ("correct horse battery staple")};
}

static void send_registration (const struct user *user, uint64_t call)
{
    uint8_t bytes[1024], body[256];
    size_t len, body_len;
    struct register_request request = registration (user);
    struct request_header header = {.protocol = 1,
        .call = call,
        .method = BYTES_LITERAL ("auth.Register"),
        .has_request_id = true,
        .request_id = user->id,
        .has_token = true,
        .token = bytes_text (fixture.admin)};
    assert_int_equal (codec_encode (&register_request_type, &request, body, sizeof body, &body_len), STATUS_OK);
    assert_int_equal (codec_encode (&request_header_type, &header, bytes, sizeof bytes, &len), STATUS_OK);
    void *raw = zsock_resolve (fixture.clients[1]);
    assert_int_equal (zmq_send (raw, bytes, len, ZMQ_SNDMORE), (int) len);
    assert_int_equal (zmq_send (raw, body, body_len, 0), (int) body_len);
}

/* C1: who floods a node with passwords gets no more of it than one queue, and is told at once. */
static void test_engine_passwords__the_queue_is_bounded_and_says_so (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 4);
    fixture.nodes[1].config.limits.password_queue = 1;
    fixture_start (&fixture, 1);
    struct fixture_offer offer = fixture_offer_new (&fixture, 1, "inn", 1); /* the shards lead */
    assert_int_not_equal (offer.hash, 0);
    static struct user users[USERS];
    for (unsigned i = 0; i < USERS; i++) {
        snprintf (users[i].login, sizeof users[i].login, "guest-%u", i);
        users[i].hash = placement_hash_user (bytes_text (users[i].login));
        users[i].id = fixture_id (&fixture, users[i].hash);
    }
    /* One is hashed, for tens of milliseconds, and one waits: of the others most come meanwhile. */
    for (unsigned i = 0; i < USERS; i++)
        send_registration (&users[i], 1000000 + i);
    void *raw = zsock_resolve (fixture.clients[1]);
    int fine = 0, full = 0;
    const struct user *refused = NULL;
    for (unsigned i = 0; i < USERS; i++) {
        zmq_pollitem_t item = {.socket = raw, .events = ZMQ_POLLIN};
        assert_int_equal (zmq_poll (&item, 1, FIXTURE_WAIT_MS), 1);
        int len = zmq_recv (raw, reply.header_bytes, sizeof reply.header_bytes, 0);
        assert_true (len > 0 && zmq_recv (raw, reply.body, sizeof reply.body, 0) >= 0);
        assert_int_equal (codec_decode (&reply_header_type, bytes_of (reply.header_bytes, (size_t) len), CODEC_STRICT,
                              NULL, &reply.header, NULL),
            STATUS_OK);
        assert_in_range (reply.header.call, 1000000, 1000000 + USERS - 1);
        if (reply.header.status == STATUS_OK) {
            fine++;
            continue;
        }
        assert_int_equal (reply.header.status, STATUS_RESOURCE_EXHAUSTED);
        assert_true (fixture_reason (&reply, "PASSWORD_QUEUE_FULL"));
        assert_true (reply.header.has_retry_after_ms && reply.header.retry_after_ms > 0);
        refused = &users[reply.header.call - 1000000];
        full++;
    }
    assert_int_equal (fine + full, USERS);
    assert_true (fine > 0);
    assert_true (full > 0);
    /* Nothing happened to who was refused: the same request id does it now. */
    struct register_request request = registration (refused);
    assert_int_equal (
        fixture_call (&fixture, 1, METHOD_NUMBER_AUTH_REGISTER, &refused->id, &request, &reply), STATUS_OK);
    assert_false (reply.header.has_replayed && reply.header.replayed);
    fixture_close (&fixture);
}

static enum status log_in (const struct id *id, const char *password, int wait_ms)
{
    struct login_request login = {.login = BYTES_LITERAL ("ada"), .password = bytes_text (password)};
    uint8_t body[256];
    size_t len;
    assert_int_equal (codec_encode (&login_request_type, &login, body, sizeof body, &len), STATUS_OK);
    struct request_header header = {.method = BYTES_LITERAL ("auth.Login"), .has_request_id = true, .request_id = *id};
    bool answered = fixture_exchange (&fixture, 1, &header, bytes_of (body, len), &reply, wait_ms);
    return answered ? (enum status) reply.header.status : STATUS_UNAVAILABLE;
}

/* Calls that no password was judged in, far more than there are tries: sent to a wrong shard, and while nobody leads. */
static void test_engine_passwords__only_what_was_judged_counts (void **state)
{
    (void) state;
    fixture_init (&fixture, 3, 4);
    fixture_start_all (&fixture);
    uint32_t hash = placement_hash_user (BYTES_LITERAL ("ada")), other = hash;
    while (placement_shard (other, 4) == placement_shard (hash, 4))
        other += 0x01000193;
    struct id id = fixture_id (&fixture, hash);
    struct register_request user = {.login = BYTES_LITERAL ("ada"), .password = BYTES_LITERAL ("correct horse")};
    assert_int_equal (fixture_call (&fixture, 1, METHOD_NUMBER_AUTH_REGISTER, &id, &user, &reply), STATUS_OK);
    for (int i = 0; i < 120; i++) {
        struct id astray = fixture_id (&fixture, other);
        enum status status = log_in (&astray, "correct horse", FIXTURE_WAIT_MS);
        assert_true (status == STATUS_INVALID_ARGUMENT || status == STATUS_UNAVAILABLE); /* its leader changes */
    }
    fixture_stop (&fixture, 2, true);
    fixture_stop (&fixture, 3, true);
    while (fixture_serves (&fixture, 1, &reply))
        zmq_poll (NULL, 0, 5);
    /* As the library does it: the same request again and again. */
    id = fixture_id (&fixture, hash);
    for (int i = 0; i < 30; i++)
        assert_int_equal (log_in (&id, "correct horse", 100), STATUS_UNAVAILABLE);
    fixture_start (&fixture, 2);
    uint64_t until = fixture_mono_ms () + FIXTURE_WAIT_MS;
    enum status status = STATUS_UNAVAILABLE;
    while (status == STATUS_UNAVAILABLE && fixture_mono_ms () < until)
        status = log_in (&id, "correct horse", 1000);
    assert_int_equal (status, STATUS_OK);
    fixture_close (&fixture);
}

static void test_engine_passwords__guesses_under_one_request_id_count (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 1);
    fixture_start (&fixture, 1);
    (void) fixture_offer_new (&fixture, 1, "inn", 1); /* the shard leads */
    struct id id = fixture_id (&fixture, placement_hash_user (BYTES_LITERAL ("ada")));
    char guess[] = "guess A";
    while (guess[6] < 'z' && log_in (&id, guess, FIXTURE_WAIT_MS) == STATUS_UNAUTHENTICATED)
        guess[6]++;
    assert_true (fixture_reason (&reply, "TOO_MANY_ATTEMPTS"));
    fixture_close (&fixture);
}

static bool passes (struct check_password_request request)
{
    enum status status = fixture_call (&fixture, 1, METHOD_NUMBER_AUTH_CHECK_PASSWORD, NULL, &request, &reply);
    assert_true (status == STATUS_OK || fixture_reason (&reply, "BAD_PASSWORD"));
    return status == STATUS_OK;
}

/* As the web site asks. */
static bool is_strong (const char *login, const char *password)
{
    return passes ((struct check_password_request){
        bytes_text (login), bytes_text (password), .has_refuse_words = true, .refuse_words = true});
}

static void test_engine_passwords__random_letters_pass_unless_words_are_refused (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 1);
    fixture_start (&fixture, 1);
    (void) fixture_offer_new (&fixture, 1, "inn", 1); /* the shard leads */
    assert_true (passes ((struct check_password_request){BYTES_LITERAL ("ann"), BYTES_LITERAL ("qzuvhxeakwoj")}));
    assert_false (is_strong ("ann", "qzuvhxeakwoj"));
    assert_false (passes ((struct check_password_request){BYTES_LITERAL ("ann"), BYTES_LITERAL ("Willkommen1")}));
    fixture_close (&fixture);
}

static void test_engine_passwords__a_long_login_is_no_password (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 1);
    fixture_start (&fixture, 1);
    (void) fixture_offer_new (&fixture, 1, "inn", 1); /* the shard leads */
    assert_false (is_strong ("reception@seaview.example", "reception@seaview.example"));
    assert_false (is_strong ("reception@seaview.example", "1Reception@Seaview.example!"));
    assert_false (is_strong ("reception@seaview.example", "reception@seaview.examplereception@seaview.example"));
    assert_false (is_strong ("reception@seaview.example", "reception@seaview.examp"));
    assert_true (is_strong ("reception@seaview.example", "reception@seaview.example plum anchor violin"));
    fixture_close (&fixture);
}

static void test_engine_passwords__one_word_is_weak_in_any_language (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 1);
    fixture_start (&fixture, 1);
    (void) fixture_offer_new (&fixture, 1, "inn", 1); /* the shard leads */
    assert_false (is_strong ("ann", "motdepasse1"));
    assert_false (is_strong ("ann", "Willkommen1"));
    assert_false (is_strong ("ann", "Willkommen2024!"));
    assert_false (is_strong ("ann", "contraseña123"));
    assert_false (is_strong ("ann", "SCHMETTERLING"));
    assert_false (is_strong ("ann", "mot de passe 1"));
    assert_false (is_strong ("ann", "ああああああああああ"));
    assert_false (is_strong ("ann", "😀😀😀😀😀😀😀😀😀😀"));
    assert_false (is_strong ("ann", "密码密码密码密码密码"));
    assert_false (is_strong ("ann", "１２３４５６７８９０"));
    assert_false (is_strong ("ann", "パスワード12345"));
    assert_false (is_strong ("ann", "password password password password"));
    assert_true (is_strong ("ann", "internationalization walrus 83 oboe"));
    assert_true (is_strong ("ann", "vobatukemirazolu"));
    assert_true (is_strong ("ann", "紫色大象在冰箱里弹钢琴七次"));
    assert_true (is_strong ("ann", "фонарь огурец река гобой"));
    assert_true (is_strong ("ann", "Gurke Anker Geige"));
    assert_true (is_strong ("ann", "gurkeankergeigewolke"));
    assert_true (is_strong ("ann", "Willkommen#83)1^5"));
    assert_true (is_strong ("ann", "xkqjvbzmwtrd"));
    assert_true (is_strong ("ann", "aXoeRuTiqBzu"));
    fixture_close (&fixture);
}

static void test_engine_passwords__all_spellings_of_a_login_share_its_limit (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 1);
    fixture_start (&fixture, 1);
    (void) fixture_offer_new (&fixture, 1, "inn", 1); /* the shard leads */
    struct id id = fixture_id (&fixture, placement_hash_user (BYTES_LITERAL ("ada")));
    char guess[] = "guess A", spelling[16] = "Ada";
    while (guess[6] < 'z' && log_in (&id, guess, FIXTURE_WAIT_MS) == STATUS_UNAUTHENTICATED)
        guess[6]++;
    enum status status = STATUS_UNAUTHENTICATED;
    for (size_t len = 3; len < 8 && status == STATUS_UNAUTHENTICATED; len++) { /* time may have granted another try */
        spelling[len] = '\t';
        struct email_login_request request = {.email = bytes_text (spelling), .password = bytes_text (guess)};
        uint8_t body[256];
        size_t size;
        assert_int_equal (codec_encode (&email_login_request_type, &request, body, sizeof body, &size), STATUS_OK);
        struct request_header header = {.method = BYTES_LITERAL ("auth.LoginByEmail"),
            .has_request_id = true,
            .request_id = fixture_id (&fixture, 0)};
        assert_true (fixture_exchange (&fixture, 1, &header, bytes_of (body, size), &reply, FIXTURE_WAIT_MS));
        status = (enum status) reply.header.status;
    }
    assert_true (fixture_reason (&reply, "TOO_MANY_ATTEMPTS"));
    fixture_close (&fixture);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_engine_passwords__the_queue_is_bounded_and_says_so),
        cmocka_unit_test (test_engine_passwords__only_what_was_judged_counts),
        cmocka_unit_test (test_engine_passwords__guesses_under_one_request_id_count),
        cmocka_unit_test (test_engine_passwords__random_letters_pass_unless_words_are_refused),
        cmocka_unit_test (test_engine_passwords__a_long_login_is_no_password),
        cmocka_unit_test (test_engine_passwords__one_word_is_weak_in_any_language),
        cmocka_unit_test (test_engine_passwords__all_spellings_of_a_login_share_its_limit),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
