/* The second factor: time-based one-time codes (RFC 6238) and recovery codes.
 *
 * Invariants
 *   1. A code is looked at only after the password or a reset link, so a stranger cannot block an account.
 *   2. A code is accepted once, and no code of an earlier time step after it.
 *   3. Wrong codes are counted in the user's row, so the limit holds across nodes and addresses. Only a right code resets it.
 *   4. Recovery codes cannot be guessed, so they also work while the others are blocked.
 *   5. A new password leaves the factor in place. Turning it on or off ends all sessions.
 */
#include "node/services/accounts/auth/auth.h"

#include <liboath/oath.h>
#include <stdlib.h>

#define KEY_BYTES 20
#define DIGITS 6
#define STEP_MS 30000
#define RECOVERY_CHARACTERS_MIN 16
#define FREE_FAILURES 5
#define MINUTE_MS UINT64_C (60000)
#define DOUBLINGS_MAX 10 /* of the wait, which begins at a minute: 17 hours */

/* People type codes with spaces and hyphens, and in either case. */
static struct bytes normalise (struct service_call *call, struct bytes code)
{
    uint8_t *out = service_alloc (call, code.len + 1);
    size_t len = 0;
    for (size_t i = 0; i < code.len; i++)
        if (code.data[i] != ' ' && code.data[i] != '-')
            out[len++] =
                code.data[i] >= 'a' && code.data[i] <= 'z' ? (uint8_t) (code.data[i] - 'a' + 'A') : code.data[i];
    return bytes_of (out, len);
}

/* The unused time step that has this code, or 0. Clocks may differ by one step. */
static uint64_t find_step (const struct service_call *call, const struct second_factor *factor, struct bytes code)
{
    uint64_t now = call->time_ms / STEP_MS;
    for (uint64_t step = now + 1; step + 1 >= now && step > factor->step; step--) {
        char expected[DIGITS + 1];
        if (oath_hotp_generate ((const char *) factor->key.data, factor->key.len, step, DIGITS, false,
                OATH_HOTP_DYNAMIC_TRUNCATION, expected) == OATH_OK &&
            bytes_equal (code, bytes_of (expected, DIGITS)))
            return step;
    }
    return 0;
}

static bool use_code (struct service_call *call, struct second_factor *factor, struct bytes code)
{
    struct bytes digest = auth_digest (call, code);
    uint64_t step = find_step (call, factor, code);
    if (step != 0) {
        factor->step = step;
        return true;
    }
    for (size_t i = 0; i < factor->recovery_count; i++)
        if (bytes_equal (factor->recovery[i], digest)) {
            factor->recovery = service_clone (call, factor->recovery, factor->recovery_count, 0, sizeof digest);
            factor->recovery[i] = factor->recovery[--factor->recovery_count];
            return true;
        }
    return false;
}

/* False after refusing. */
static bool may_try (struct service_call *call, const struct second_factor *factor, struct bytes code)
{
    if (code.len == 0) {
        service_refuse_field (call, STATUS_UNAUTHENTICATED, "OTP_REQUIRED",
            "this account has a second factor; add the code from your app, or a recovery code", "otp");
        return false;
    }
    if (factor->failures < FREE_FAILURES || code.len >= RECOVERY_CHARACTERS_MIN)
        return true;
    uint64_t doublings = factor->failures - FREE_FAILURES;
    uint64_t until_ms = factor->failed_ms + (MINUTE_MS << (doublings < DOUBLINGS_MAX ? doublings : DOUBLINGS_MAX));
    if (call->time_ms >= until_ms)
        return true;
    struct refusal refusal = {.has_limit = true, .limit = (until_ms - call->time_ms + MINUTE_MS - 1) / MINUTE_MS};
    service_refuse (call, STATUS_PERMISSION_DENIED, "OTP_BLOCKED",
        "there were too many wrong codes; try again later, or use a recovery code", &refusal);
    return false;
}

static void refuse_code (struct service_call *call)
{
    service_refuse_field (
        call, STATUS_UNAUTHENTICATED, "BAD_OTP", "the code is wrong or was used already; enter the next one", "otp");
}

static bool count_failure (struct service_call *call, struct user_record *user)
{
    user->factor.failures++;
    user->factor.failed_ms = call->time_ms;
    auth_store_user (call, user);
    refuse_code (call);
    return false;
}

bool auth_factor_check (struct service_call *call, struct user_record *user, struct bytes otp)
{
    if (!user->has_factor)
        return true;
    struct bytes code = normalise (call, otp);
    if (!may_try (call, &user->factor, code))
        return false;
    if (!use_code (call, &user->factor, code))
        return count_failure (call, user);
    user->factor.failures = 0;
    auth_store_user (call, user);
    return true;
}

bool auth_factor_check_repeat (
    struct service_call *call, struct user_record *user, struct bytes otp, struct bytes digest)
{
    return may_try (call, &user->factor, normalise (call, otp)) &&
           (bytes_equal (auth_digest (call, otp), digest) || count_failure (call, user));
}

/* ---- turning it on and off */

/* False after refusing. */
static bool read_factor (struct service_call *call, struct second_factor *factor)
{
    const struct enable_factor_request *request = call->request;
    uint8_t *key = service_alloc (call, KEY_BYTES);
    char *decoded = NULL;
    size_t len = 0;
    bool good = oath_base32_decode ((const char *) request->factor_key.data, request->factor_key.len, &decoded, &len) ==
                    OATH_OK &&
                len == KEY_BYTES;
    if (good)
        memcpy (key, decoded, KEY_BYTES);
    free (decoded);
    *factor = (struct second_factor){.key = bytes_of (key, KEY_BYTES),
        .recovery = service_alloc (call, request->recovery_codes_count * sizeof *factor->recovery),
        .recovery_count = request->recovery_codes_count};
    for (size_t i = 0; i < request->recovery_codes_count; i++) {
        struct bytes code = normalise (call, request->recovery_codes[i]);
        factor->recovery[i] = auth_digest (call, code);
        good = good && code.len >= RECOVERY_CHARACTERS_MIN;
        for (size_t k = 0; k < i; k++)
            good = good && !bytes_equal (factor->recovery[k], factor->recovery[i]);
    }
    if (!good)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
            "the key or a recovery code is malformed; send 20 bytes in base32, and distinct codes of 16 characters",
            NULL);
    return good;
}

static void set_factor (struct service_call *call, struct user_record *user, bool on)
{
    if (user->has_factor == on) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "WRONG_STATE",
            on ? "the account has a second factor already; turn that off first"
               : "the account has no second factor; check the login",
            NULL);
        return;
    }
    user->has_factor = on;
    auth_finish_change (call, user, AUTH_SAME_PASSWORD);
}

/* The code only shows that the app has the key. It is not used up, so that the first login can follow at once. */
void auth_enable_factor_apply (struct service_call *call)
{
    const struct enable_factor_request *request = call->request;
    struct user_record user;
    if (!auth_check_verdict (call, request->login, &user) || !read_factor (call, &user.factor))
        return;
    if (find_step (call, &user.factor, normalise (call, request->otp)) == 0)
        refuse_code (call);
    else
        set_factor (call, &user, true);
}

void auth_disable_factor_apply (struct service_call *call)
{
    const struct login_request *request = call->request;
    struct user_record user;
    if (auth_check_verdict (call, request->login, &user) && auth_factor_check (call, &user, request->otp))
        set_factor (call, &user, false);
}

void auth_reset_factor_apply (struct service_call *call)
{
    const struct find_user_request *request = call->request;
    struct user_record user;
    struct bytes login;
    if (!auth_is_admin (call, "only an administrator removes a lost second factor; ask one") ||
        !auth_normalise (call, request->login, &login))
        return;
    if (auth_load_user (call, login, &user))
        set_factor (call, &user, false);
    else
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_USER", "there is no such user; check the login", "login");
}
