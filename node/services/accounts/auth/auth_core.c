#include "node/services/accounts/auth/auth.h"

#include <sodium/crypto_hash_sha256.h>

#include "schemas/runtime/placement_hash.h"
#include "schemas/runtime/assert.h"

#define VERDICT_BYTES 9
#define VERDICT_RIGHT 1

/* Verified when there is no such user, so that it takes as long: argon2id at our cost of a password that nobody knows. */
#define DUMMY_HASH                                                                                                     \
    BYTES_LITERAL ("$argon2id$v=19$m=19456,t=2,p=1$nGRR08qv5gtxhnwo7kEcTg$VcS0bjWZA84iEL39h2BOZHZmtLzd6f5hRh/"         \
                   "ZErk4X2o")

static_assert (USER_RECORD_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a user is a value of the state");
static_assert (1 + LOGIN_LEN_MAX <= KEY_BYTES_MAX, "a login is a key");
static_assert (VERDICT_BYTES == 1 + sizeof (uint64_t), "a verdict is a byte, and the version of what it is about");

struct id auth_user_id (struct bytes normalised_login)
{
    return auth_user_id_after (normalised_login, 0);
}

struct id auth_user_id_after (struct bytes normalised_login, uint64_t users_before)
{
    maitre_assert (normalised_login.len >= LOGIN_LEN_MIN);
    maitre_assert (normalised_login.len <= LOGIN_LEN_MAX);
    uint64_t high = siphash24_joined (users_before, 0, BYTES_LITERAL ("user id, high:"), normalised_login);
    uint64_t low = siphash24_joined (users_before, 0, BYTES_LITERAL ("user id, low:"), normalised_login);
    struct id id = id_make (high, placement_hash_user (normalised_login), low);
    return id;
}

const struct id *auth_login_among (struct bytes normalised_login, const struct id *ids, size_t count)
{
    for (uint64_t before = AUTH_LOGIN_USERS_MAX; count > 0 && before-- > 0;) {
        struct id id = auth_user_id_after (normalised_login, before);
        for (size_t i = 0; i < count; i++)
            if (id_equal (&id, &ids[i]))
                return &ids[i];
    }
    return NULL;
}

struct id auth_login_user (struct bytes normalised_login, const struct id *login_users, size_t count)
{
    const struct id *found = auth_login_among (normalised_login, login_users, count);
    return found != NULL ? *found : auth_user_id (normalised_login);
}

bool auth_normalise (struct service_call *call, struct bytes login, struct bytes *normalised)
{
    uint8_t *buffer = service_alloc (call, LOGIN_LEN_MAX);
    if (login_normalise (login, buffer, normalised) == STATUS_OK) {
        maitre_assert (normalised->len >= LOGIN_LEN_MIN);
        maitre_assert (normalised->len <= LOGIN_LEN_MAX);
        return true;
    }
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_LOGIN",
        "a login has 3 to 64 bytes without control characters, spaces around it not counted; choose another", "login");
    return false;
}

static struct key user_key (struct bytes normalised)
{
    struct key key = key_table (TABLE_USER);
    key_bytes (&key, normalised);
    return key;
}

bool auth_load_user (struct service_call *call, struct bytes normalised, struct user_record *user)
{
    struct key key = user_key (normalised);
    return service_load (call, &key, &user_record_type, user) && !user->deleted;
}

bool auth_load_deleted (struct service_call *call, struct bytes normalised, struct user_record *user)
{
    struct key key = user_key (normalised);
    return service_load (call, &key, &user_record_type, user) && user->deleted;
}

void auth_store_user (struct service_call *call, const struct user_record *user)
{
    maitre_assert (user->login.len >= LOGIN_LEN_MIN);
    maitre_assert (user->roles <= ROLE_SET_MAX);
    struct key key = user_key (user->login);
    service_store (call, &key, &user_record_type, user);
}

void auth_prepare_verify (struct services_prepare *prepare, const struct user_record *user, struct bytes password)
{
    maitre_assert (prepare->kind == SERVICES_PREPARE_NONE);
    maitre_assert (password.len > 0);
    prepare->kind = SERVICES_PREPARE_VERIFY;
    prepare->password = password;
    prepare->hash = user != NULL && user->hash.len > 0 ? user->hash : DUMMY_HASH;
    maitre_assert (prepare->hash.len <= PASSWORD_HASH_LEN_MAX);
    prepare->credentials_version = user != NULL ? user->version : AUTH_NOBODY_VERSION;
}

void auth_password_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    const struct codec_type *type = call->method->request;
    uint8_t *logged = service_clone (call, call->request, 1, 0, type->size);
    maitre_assert (type->fields[0].kind == CODEC_TEXT && type->fields[1].secret);
    const struct bytes *login = (const void *) (logged + type->fields[0].offset);
    struct bytes *password = (void *) (logged + type->fields[1].offset), normalised;
    struct user_record user;
    if (!auth_normalise (call, *login, &normalised))
        return;
    auth_prepare_verify (prepare, auth_load_user (call, normalised, &user) ? &user : NULL, *password);
    *password = AUTH_NO_SECRET;
    *logged_body = service_encode (call, type, logged);
}

void auth_code_prepare (struct service_call *call, struct services_prepare *prepare, struct bytes *logged_body)
{
    (void) prepare;
    *logged_body = service_encode (call, call->method->request, call->request);
}

struct bytes auth_digest (struct service_call *call, struct bytes code)
{
    uint8_t *digest = service_alloc (call, crypto_hash_sha256_BYTES);
    crypto_hash_sha256 (digest, code.data, code.len);
    return bytes_of (digest, crypto_hash_sha256_BYTES);
}

bool auth_check_verdict (struct service_call *call, struct bytes login, struct user_record *user)
{
    struct bytes normalised;
    if (!auth_normalise (call, login, &normalised))
        return false;
    if (call->prepared.len < VERDICT_BYTES) {
        service_refuse (call, STATUS_INTERNAL, "NOT_PREPARED",
            "the node proposed this call without having verified the password; report this, then try again", NULL);
        return false;
    }
    bool known = auth_load_user (call, normalised, user);
    if (call->damaged)
        return false;
    uint64_t version = bytes_get_u64 (call->prepared.data + 1);
    /* Anybody can ask for a reset link, so that must not fail a login which is under way. */
    version += known && user->mail_reset.has_issued_version && user->mail_reset.issued_version == version + 1;
    if (version != (known ? user->version : AUTH_NOBODY_VERSION)) {
        service_refuse (call, STATUS_ABORTED, "CREDENTIALS_CHANGED",
            "the password was changed meanwhile; try again with the present one", NULL);
        return false;
    }
    if (!known || user->hash.len == 0 || call->prepared.data[0] != VERDICT_RIGHT) {
        /* The same words whether the login or the password is wrong: neither is told. */
        service_refuse (call, STATUS_UNAUTHENTICATED, "BAD_CREDENTIALS",
            "the login or the password is wrong; check both and try again", NULL);
        return false;
    }
    maitre_assert (version == user->version);
    return auth_check_unlocked (call, user);
}

bool auth_check_unlocked (struct service_call *call, const struct user_record *user)
{
    if (!user->locked)
        return true;
    service_refuse (call, STATUS_PERMISSION_DENIED, "LOCKED",
        "an administrator has locked this account; ask one to unlock it", NULL);
    return false;
}
