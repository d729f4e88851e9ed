/* Passwords: what verifies and what never does; how often they may be tried. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <errno.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <stdio.h>
#include <string.h>

#include "node/identity/identity.h"
#include "node/identity/password.h"
#include "node/identity/password_throttle.h"
#include "schemas/generated/auth.h"

static void test_password__verifies_only_itself (void **state)
{
    (void) state;
    char hash[PASSWORD_HASH_SIZE], again[PASSWORD_HASH_SIZE];
    struct bytes password = BYTES_LITERAL ("correct horse");
    assert_int_equal (password_hash (password, hash), STATUS_OK);
    assert_int_equal (password_hash (password, again), STATUS_OK);
    assert_string_not_equal (hash, again); /* salted */
    assert_ptr_equal (strstr (hash, "$argon2id$v=19$m=19456,t=2,p=1$"), hash);
    assert_int_equal (password_verify (password, bytes_text (hash)), STATUS_OK);
    assert_int_equal (password_verify (BYTES_LITERAL ("correct horsf"), bytes_text (hash)), STATUS_UNAUTHENTICATED);
    assert_int_equal (password_verify (BYTES_LITERAL ("correct hors"), bytes_text (hash)), STATUS_UNAUTHENTICATED);
}

static bool no_memory;

/* libsodium gets the memory of a hash by it: this program's own stands before that of the C library. */
__attribute__ ((visibility ("default"))) void *mmap (
    void *address, size_t len, int protection, int flags, int fd, off_t offset)
{
    if (no_memory && len > 16 * 1024 * 1024) {
        errno = ENOMEM;
        return MAP_FAILED;
    }
    return (void *) syscall (
        SYS_mmap, address, len, protection, flags, fd, offset); /* NOLINT(performance-no-int-to-ptr) */
}

static void test_password__without_memory_nothing_is_wrong (void **state)
{
    (void) state;
    char hash[PASSWORD_HASH_SIZE], other[PASSWORD_HASH_SIZE];
    struct bytes password = BYTES_LITERAL ("correct horse");
    assert_int_equal (password_hash (password, hash), STATUS_OK);
    no_memory = true;
    enum status right = password_verify (password, bytes_text (hash));
    enum status wrong = password_verify (BYTES_LITERAL ("horse"), bytes_text (hash));
    enum status hashed = password_hash (password, other);
    no_memory = false;
    assert_int_equal (right, STATUS_RESOURCE_EXHAUSTED);
    assert_int_equal (wrong, STATUS_RESOURCE_EXHAUSTED);
    assert_int_equal (hashed, STATUS_RESOURCE_EXHAUSTED);
    assert_int_equal (password_verify (password, bytes_text (hash)), STATUS_OK);
}

static void test_password__refuses_foreign_hashes (void **state)
{
    (void) state;
    struct bytes password = BYTES_LITERAL ("password");
    static const char *const hashes[] = {"", "password", "$argon2id$v=19$m=19456,t=2,p=1$",
        /* a lower cost than ours, well-formed (the reference implementation's test vector shape) */
        "$argon2id$v=19$m=256,t=2,p=1$c29tZXNhbHQ$nf65EOgLrQMR/uIPnA4rEsF5h7TKyQwu9U1bMCHGi/4"};
    for (size_t i = 0; i < sizeof hashes / sizeof hashes[0]; i++)
        assert_int_equal (password_verify (password, bytes_text (hashes[i])), STATUS_UNAUTHENTICATED);
    char longest[PASSWORD_BYTES_MAX + 1], hash[PASSWORD_HASH_SIZE];
    memset (longest, 'x', sizeof longest);
    assert_int_equal (password_hash (bytes_of (longest, sizeof longest), hash), STATUS_INVALID_ARGUMENT);
    assert_int_equal (password_hash (bytes_of (longest, 0), hash), STATUS_INVALID_ARGUMENT);
    assert_int_equal (password_hash (bytes_of (longest, PASSWORD_BYTES_MAX), hash), STATUS_OK);
    assert_int_equal (password_verify (bytes_of (longest, PASSWORD_BYTES_MAX), bytes_text (hash)), STATUS_OK);
    assert_int_equal (password_verify (bytes_of (longest, sizeof longest), bytes_text (hash)), STATUS_UNAUTHENTICATED);
}

/* ---- jobs: what the log gets to see */

static struct identity *fixed_identity (void)
{
    uint8_t secret[IDENTITY_SECRET_BYTES] = {7};
    struct identity *identity = NULL;
    assert_int_equal (identity_new (secret, 1, &identity), STATUS_OK);
    return identity;
}

static void test_identity_prepare__hash_and_verdict (void **state)
{
    (void) state;
    struct identity *identity = fixed_identity ();
    uint8_t hash[IDENTITY_PREPARED_SIZE], prepared[IDENTITY_PREPARED_SIZE];
    size_t hash_len = 0, len = 0;
    bool right = false;
    struct bytes good = BYTES_LITERAL ("good"), bad = BYTES_LITERAL ("bad");
    assert_int_equal (identity_prepare (identity, IDENTITY_JOB_HASH, good, bad, 0, hash, &hash_len, NULL), STATUS_OK);
    assert_int_equal (password_verify (good, bytes_of (hash, hash_len)), STATUS_OK);
    for (int i = 0; i < 2; i++) {
        assert_int_equal (identity_prepare (identity, IDENTITY_JOB_VERIFY, i == 0 ? good : bad,
                              bytes_of (hash, hash_len), 300, prepared, &len, &right),
            STATUS_OK);
        assert_int_equal (len, 9);
        assert_int_equal (prepared[0], i == 0);
        assert_int_equal (right, i == 0);
        assert_int_equal (bytes_get_u64 (prepared + 1), 300);
    }
    assert_int_equal (identity_prepare (identity, IDENTITY_JOB_HASH, bytes_of (NULL, 0), bad, 0, hash, &hash_len, NULL),
        STATUS_INVALID_ARGUMENT);
    identity_destroy (&identity);
}

static void test_identity_prepare__change_verifies_and_hashes (void **state)
{
    (void) state;
    struct identity *identity = fixed_identity ();
    char old_hash[PASSWORD_HASH_SIZE];
    uint8_t body[700], prepared[IDENTITY_PREPARED_SIZE];
    size_t body_len = 0, len = 0;
    bool right = false;
    struct change_password_request request = {
        .login = BYTES_LITERAL ("ann"), .old_password = BYTES_LITERAL ("old"), .new_password = BYTES_LITERAL ("new")};
    assert_int_equal (password_hash (request.old_password, old_hash), STATUS_OK);
    assert_int_equal (codec_encode (&change_password_request_type, &request, body, sizeof body, &body_len), STATUS_OK);
    assert_int_equal (identity_prepare (identity, IDENTITY_JOB_CHANGE, bytes_of (body, body_len), bytes_text (old_hash),
                          5, prepared, &len, &right),
        STATUS_OK);
    assert_true (right && prepared[0] == 1);
    assert_int_equal (password_verify (request.new_password, bytes_of (prepared + 9, len - 9)), STATUS_OK);
    assert_int_equal (identity_prepare (identity, IDENTITY_JOB_CHANGE, bytes_of (body, body_len - 1),
                          bytes_text (old_hash), 5, prepared, &len, &right),
        STATUS_INVALID_ARGUMENT);
    identity_destroy (&identity);
}

static void test_identity_prepare__refresh_reads_the_token (void **state)
{
    (void) state;
    struct identity *identity = fixed_identity ();
    char token[IDENTITY_REFRESH_TOKEN_SIZE];
    uint8_t prepared[IDENTITY_PREPARED_SIZE];
    size_t len = 0;
    bool right = false;
    struct id session = id_make (1, 2, 3);
    identity_refresh_make (identity, &session, 42, token);
    for (int i = 0; i < 2; i++) {
        assert_int_equal (identity_prepare (identity, IDENTITY_JOB_REFRESH, bytes_text (token), bytes_of (NULL, 0), 0,
                              prepared, &len, &right),
            STATUS_OK);
        assert_int_equal (len, 25);
        assert_int_equal (right, i == 0);
        assert_int_equal (prepared[0], i == 0);
        assert_int_equal (bytes_get_u64 (prepared + 17), i == 0 ? 42 : 0);
        assert_int_equal (memcmp (prepared + 1, session.b, ID_SIZE) == 0, i == 0);
        token[5] ^= 1;
    }
    identity_destroy (&identity);
}

/* ---- throttle */

static struct password_throttle *make (struct password_throttle_limits limits)
{
    struct password_throttle *throttle = NULL;
    assert_int_equal (password_throttle_new (&limits, &throttle), STATUS_OK);
    return throttle;
}

/* 0 when the try is allowed, else the wait. */
static uint32_t ask (struct password_throttle *throttle, uint64_t now_ms, const char *account, const char *address)
{
    uint32_t retry_ms = 0;
    enum status status =
        password_throttle_ask (throttle, now_ms, bytes_text (account), bytes_text (address), &retry_ms);
    assert_int_equal (status, retry_ms == 0 ? STATUS_OK : STATUS_RESOURCE_EXHAUSTED);
    password_throttle_check (throttle);
    return retry_ms;
}

/* The same, and where it is allowed the password is wrong. */
static uint32_t guess (struct password_throttle *throttle, uint64_t now_ms, const char *account, const char *address)
{
    static uint64_t request;
    uint32_t retry_ms = ask (throttle, now_ms, account, address);
    request++;
    if (retry_ms == 0)
        password_throttle_wrong (throttle, now_ms, bytes_text (account), bytes_text (address),
            bytes_of ((const uint8_t *) &request, sizeof request));
    password_throttle_check (throttle);
    return retry_ms;
}

static void test_password_throttle__per_account_and_address (void **state)
{
    (void) state;
    struct password_throttle *throttle =
        make ((struct password_throttle_limits){.pair_burst = 3, .pair_per_minute = 6});
    for (int i = 0; i < 3; i++)
        assert_int_equal (guess (throttle, 1000, "ann", "here"), 0);
    assert_int_equal (guess (throttle, 1000, "ann", "here"), 10000);
    assert_int_equal (guess (throttle, 5000, "ann", "here"), 6000);
    assert_int_equal (guess (throttle, 4000, "ann", "here"), 6000); /* time does not go back */
    /* Who guesses at ann's password shuts out neither ann nor his neighbours. */
    assert_int_equal (guess (throttle, 5000, "ann", "there"), 0);
    assert_int_equal (guess (throttle, 5000, "bob", "here"), 0);
    assert_int_equal (guess (throttle, 10999, "ann", "here"), 1);
    assert_int_equal (guess (throttle, 11000, "ann", "here"), 0);
    assert_int_not_equal (guess (throttle, 11000, "ann", "here"), 0);
    for (int i = 0; i < 3; i++) /* a long rest fills it, and no more */
        assert_int_equal (guess (throttle, UINT64_MAX, "ann", "here"), 0);
    assert_int_equal (guess (throttle, UINT64_MAX, "ann", "here"), 10000);
    password_throttle_destroy (&throttle);
    assert_null (throttle);
}

static void test_password_throttle__wide_limits_hold_for_strangers_only (void **state)
{
    (void) state;
    struct password_throttle *throttle = make ((struct password_throttle_limits){
        .address_burst = 2, .address_per_minute = 60, .account_burst = 2, .account_per_minute = 60});
    password_throttle_right (throttle, 0, BYTES_LITERAL ("ann"), BYTES_LITERAL ("web"));
    assert_int_equal (guess (throttle, 0, "a", "web"), 0);
    assert_int_equal (guess (throttle, 0, "b", "web"), 0);
    assert_int_equal (ask (throttle, 0, "c", "web"), 1000);
    assert_int_equal (ask (throttle, 0, "c", "home"), 0);
    assert_int_equal (ask (throttle, 0, "ann", "web"), 0);
    assert_int_equal (guess (throttle, 0, "ann", "x"), 0);
    assert_int_equal (guess (throttle, 0, "ann", "y"), 0);
    assert_int_equal (ask (throttle, 0, "ann", "z"), 1000);
    assert_int_equal (ask (throttle, 0, "ann", "web"), 0);
    /* Registrations are counted by themselves. */
    assert_int_equal (ask (throttle, 0, "", "web"), 0);
    assert_int_equal (guess (throttle, 0, "", "web"), 0);
    assert_int_equal (guess (throttle, 0, "", "web"), 0);
    assert_int_equal (ask (throttle, 0, "", "web"), 1000);
    password_throttle_destroy (&throttle);
}

static void test_password_throttle__only_what_was_judged_counts (void **state)
{
    (void) state;
    struct password_throttle *throttle = make ((struct password_throttle_limits){.pair_burst = 2});
    for (int i = 0; i < 100; i++)
        assert_int_equal (ask (throttle, 0, "ann", "here"), 0);
    assert_int_equal (password_throttle_entries (throttle), 0);
    for (int i = 0; i < 100; i++) /* the same call again and again */
        password_throttle_wrong (throttle, 0, BYTES_LITERAL ("ann"), BYTES_LITERAL ("here"), BYTES_LITERAL ("request"));
    assert_int_equal (guess (throttle, 0, "ann", "here"), 0);
    assert_int_not_equal (ask (throttle, 0, "ann", "here"), 0);
    /* Those that were under way together count too, once they are judged. */
    for (uint8_t i = 0; i < 10; i++)
        password_throttle_wrong (throttle, 0, BYTES_LITERAL ("ann"), BYTES_LITERAL ("here"), bytes_of (&i, 1));
    assert_int_equal (ask (throttle, 0, "ann", "here"), 11 * 6000);
    password_throttle_destroy (&throttle);
}

static void test_password_throttle__is_bounded (void **state)
{
    (void) state;
    struct password_throttle *throttle =
        make ((struct password_throttle_limits){.pair_burst = 1, .pair_per_minute = 1, .entries_max = 8, .seed = 5});
    assert_int_equal (guess (throttle, 0, "ann", ""), 0);
    assert_int_not_equal (guess (throttle, 0, "ann", ""), 0);
    char name[16];
    for (int i = 0; i < 1000; i++) {
        snprintf (name, sizeof name, "user%d", i);
        assert_int_equal (guess (throttle, 1, name, "there"), i < 100 ? 0 : 600);
        assert_true (password_throttle_entries (throttle) <= 8);
    }
    assert_int_equal (password_throttle_entries (throttle), 8);
    assert_int_equal (guess (throttle, 1, "ann", ""), 0); /* forgotten: one burst given away */
    password_throttle_destroy (&throttle);
    struct password_throttle_limits far = {.entries_max = 1000001};
    assert_int_equal (password_throttle_new (&far, &throttle), STATUS_INVALID_ARGUMENT);
    assert_null (throttle);
}

static void test_password_throttle__links_to_register_have_a_slow_budget (void **state)
{
    (void) state;
    struct password_throttle *throttle = NULL;
    const struct bytes sender = BYTES_LITERAL ("192.0.2.1");
    assert_int_equal (password_throttle_new (&(struct password_throttle_limits){0}, &throttle), STATUS_OK);
    for (int i = 0; i < 1000; i++) {
        assert_int_equal (password_throttle_mail_wait_ms (throttle, 5, sender), 0);
        password_throttle_mailed (throttle, 5, sender);
    }
    assert_int_equal (password_throttle_mail_wait_ms (throttle, 5, sender), 60000);
    assert_int_equal (password_throttle_mail_wait_ms (throttle, 5, BYTES_LITERAL ("192.0.2.2")), 0);
    password_throttle_destroy (&throttle);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test (test_password__verifies_only_itself),
        cmocka_unit_test (test_password__without_memory_nothing_is_wrong),
        cmocka_unit_test (test_password__refuses_foreign_hashes),
        cmocka_unit_test (test_identity_prepare__hash_and_verdict),
        cmocka_unit_test (test_identity_prepare__change_verifies_and_hashes),
        cmocka_unit_test (test_identity_prepare__refresh_reads_the_token),
        cmocka_unit_test (test_password_throttle__per_account_and_address),
        cmocka_unit_test (test_password_throttle__wide_limits_hold_for_strangers_only),
        cmocka_unit_test (test_password_throttle__only_what_was_judged_counts),
        cmocka_unit_test (test_password_throttle__is_bounded),
        cmocka_unit_test (test_password_throttle__links_to_register_have_a_slow_budget),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
