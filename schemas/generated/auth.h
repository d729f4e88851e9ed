/* Made by maitred_codegen from schemas/auth.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_AUTH_H
#define MAITRED_SCHEMAS_GENERATED_AUTH_H

#include "schemas/runtime/codec.h"

#define SECRET_PASSWORD_LEN_MAX 256
#define SECRET_OTP_LEN_MAX 40
#define SECRET_FACTOR_KEY_LEN_MAX 32
#define SECRET_TOKEN_LEN_MAX 1024
#define SECRET_WEB_TOKEN_LEN_MAX 1024
#define PASSWORD_HASH_LEN_MAX 160
#define ROLE_SET_MAX UINT64_C (31)
#define ADDRESS_TEXT_LEN_MAX 300

enum role {
    ROLE_CUSTOMER = 1,
    ROLE_STAFF = 2,
    ROLE_COURIER = 4,
    ROLE_OPERATOR = 8,
    ROLE_ADMIN = 16,
};
extern const struct codec_enum role_enum;

/* From rules-2 on: member_key, an API key that acts by its memberships; gateway_key, one that is nobody, and says for which address it calls;
 * guest, who has no account, and proves by a key of his own who he is.
 * From rules-3 on: backup_key, an API key that only takes backups. */
enum principal_kind {
    PRINCIPAL_KIND_ANONYMOUS = 0,
    PRINCIPAL_KIND_USER = 1,
    PRINCIPAL_KIND_API_KEY = 2,
    PRINCIPAL_KIND_MEMBER_KEY = 3,
    PRINCIPAL_KIND_GATEWAY_KEY = 4,
    PRINCIPAL_KIND_GUEST = 5,
    PRINCIPAL_KIND_BACKUP_KEY = 6,
};
extern const struct codec_enum principal_kind_enum;

enum key_scope {
    KEY_SCOPE_ALL_PROVIDERS = 1,
    KEY_SCOPE_MEMBERSHIPS = 2,
    KEY_SCOPE_GATEWAY = 3,
    KEY_SCOPE_BACKUP = 4,
};
extern const struct codec_enum key_scope_enum;

struct register_request {
    struct bytes login;
    struct bytes password;
    bool has_display_name;
    struct bytes display_name;
};
#define REGISTER_REQUEST_ENCODED_MAX 451
#define REGISTER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type register_request_type;

struct register_reply {
    struct id user;
    struct bytes login; /* the login in its normalised form */
};
#define REGISTER_REPLY_ENCODED_MAX 86
#define REGISTER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type register_reply_type;

struct login_request {
    struct bytes login;
    struct bytes password;
    bool has_otp;
    struct bytes otp; /* for an account with a second factor: the code from the app, or a recovery code */
};
#define LOGIN_REQUEST_ENCODED_MAX 373
#define LOGIN_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type login_request_type;

/* The tokens are derived from (session, sequence, issued_ms), so a retry gets the same tokens and no secret is stored. */
struct login_reply {
    struct id user;
    uint64_t roles;
    struct id session;
    uint64_t sequence;
    uint64_t issued_ms;
    uint64_t access_expires_ms;
    bool has_access_token;
    struct bytes access_token;
    bool has_refresh_token;
    struct bytes refresh_token;
    bool has_web_token;
    struct bytes web_token; /* the access token as a JSON Web Token, which others can verify (RFC 9068) */
    bool has_second_factor;
    bool second_factor; /* the session began with a second factor */
};
#define LOGIN_REPLY_ENCODED_MAX 3158
#define LOGIN_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type login_reply_type;

/* The public key that verifies JSON Web Tokens, in the format of RFC 8037. */
struct jwk {
    struct bytes kty;
    struct bytes crv;
    struct bytes x;
    struct bytes alg;
    struct bytes use;
    struct bytes kid;
};
#define JWK_ENCODED_MAX 207
#define JWK_ARENA_MAX (UINT64_C (0))
extern const struct codec_type jwk_type;

struct jwks_request {
    uint8_t unused; /* C has no empty struct */
};
#define JWKS_REQUEST_ENCODED_MAX 1
#define JWKS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type jwks_request_type;

struct jwks_reply {
    struct jwk *keys; /* 0..16 */
    size_t keys_count;
};
#define JWKS_REPLY_KEYS_COUNT_MAX 16
#define JWKS_REPLY_ENCODED_MAX 3315
#define JWKS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 16 * sizeof (struct jwk) + ARENA_ALIGNMENT)
extern const struct codec_type jwks_reply_type;

/* Send session and sequence from the last login or refresh. They tie a repeated request id to one token. */
struct refresh_request {
    struct bytes login;
    struct id session;
    uint64_t sequence;
    struct bytes refresh_token;
};
#define REFRESH_REQUEST_ENCODED_MAX 1124
#define REFRESH_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type refresh_request_type;

struct revoke_sessions_request {
    struct bytes login;
    bool has_session;
    struct id session; /* absent: all of the user's sessions */
};
#define REVOKE_SESSIONS_REQUEST_ENCODED_MAX 86
#define REVOKE_SESSIONS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type revoke_sessions_request_type;

struct revoke_sessions_reply {
    struct id user;
    uint64_t revoked; /* the number of sessions that were ended */
    bool has_session;
    struct id session; /* the session, if the request named one */
    bool has_changed_ms;
    uint64_t changed_ms;
};
#define REVOKE_SESSIONS_REPLY_ENCODED_MAX 57
#define REVOKE_SESSIONS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type revoke_sessions_reply_type;

struct change_password_request {
    struct bytes login;
    struct bytes old_password;
    struct bytes new_password;
    bool has_otp;
    struct bytes otp; /* for an account with a second factor: the code from the app, or a recovery code */
};
#define CHANGE_PASSWORD_REQUEST_ENCODED_MAX 633
#define CHANGE_PASSWORD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_password_request_type;

struct change_password_reply {
    struct id user;
    bool has_changed_ms;
    uint64_t changed_ms;
};
#define CHANGE_PASSWORD_REPLY_ENCODED_MAX 29
#define CHANGE_PASSWORD_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_password_reply_type;

/* Sets a new password for a user whose password is forgotten or compromised. */
struct reset_password_request {
    struct bytes login;
    struct bytes password;
};
#define RESET_PASSWORD_REQUEST_ENCODED_MAX 328
#define RESET_PASSWORD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type reset_password_request_type;

/* Registers a single-use code for a password reset link. */
struct allow_reset_request {
    struct bytes login;
    struct bytes code; /* a random code of at least 20 characters, generated by the caller */
    bool has_valid_ms;
    uint64_t valid_ms; /* default: a day */
};
#define ALLOW_RESET_REQUEST_ENCODED_MAX 334
#define ALLOW_RESET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type allow_reset_request_type;

struct allow_reset_reply {
    struct id user;
    uint64_t until_ms;
};
#define ALLOW_RESET_REPLY_ENCODED_MAX 29
#define ALLOW_RESET_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type allow_reset_reply_type;

struct forgot_password_request {
    struct bytes login;
};
#define FORGOT_PASSWORD_REQUEST_ENCODED_MAX 68
#define FORGOT_PASSWORD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type forgot_password_request_type;

/* It is the same for every login, whether or not a mail is sent. */
struct forgot_password_reply {
    uint64_t link_ttl_ms; /* how long the link in the mail works */
};
#define FORGOT_PASSWORD_REPLY_ENCODED_MAX 11
#define FORGOT_PASSWORD_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type forgot_password_reply_type;

struct issue_reset_request {
    struct id user;
    struct bytes code; /* a random code of at least 20 characters, generated by the caller */
};
#define ISSUE_RESET_REQUEST_ENCODED_MAX 279
#define ISSUE_RESET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type issue_reset_request_type;

struct issue_reset_reply {
    struct bytes login;
    struct bytes email; /* the only address that the code may be sent to */
    bool has_language;
    struct bytes language;
    uint64_t link_ttl_ms;
};
#define ISSUE_RESET_REPLY_ENCODED_MAX 373
#define ISSUE_RESET_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type issue_reset_reply_type;

/* The state of a user's password resets by mail: node/services/accounts/auth/auth_forgot.c. */
struct mail_reset {
    bool has_first_ms;
    uint64_t first_ms; /* the first request that `requests` counts */
    bool has_requests;
    uint64_t requests;
    bool has_last_ms;
    uint64_t last_ms; /* the latest request */
    bool has_open;
    bool open; /* the worker may issue a code for it */
    bool has_mailed;
    bool mailed; /* the user's code is the worker's, and not an administrator's */
    bool has_address_from_ms;
    uint64_t address_from_ms; /* the profile's address was changed, and gets no link before this time */
};
#define MAIL_RESET_ENCODED_MAX 45
#define MAIL_RESET_ARENA_MAX (UINT64_C (0))
extern const struct codec_type mail_reset_type;

/* The details that a user has entered about themselves. */
struct profile {
    bool has_name;
    struct bytes name;
    bool has_telephone;
    struct bytes telephone;
    bool has_email;
    struct bytes email;
    bool has_addresses;
    struct bytes *addresses; /* 0..8 */
    size_t addresses_count;
    bool has_language;
    struct bytes language; /* a language tag such as "en-GB" */
};
#define PROFILE_ADDRESSES_COUNT_MAX 8
#define PROFILE_ENCODED_MAX 2888
#define PROFILE_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type profile_type;

struct get_profile_request {
    struct bytes login;
};
#define GET_PROFILE_REQUEST_ENCODED_MAX 68
#define GET_PROFILE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_profile_request_type;

struct get_profile_reply {
    struct bytes login;
    struct profile profile;
    uint64_t version;
    bool has_confirmed_email;
    struct bytes confirmed_email; /* the address that the user confirmed last. Security notices go to it */
    bool has_recovery_codes;
    uint64_t recovery_codes; /* how many are unused; absent: the account has no second factor */
};
#define GET_PROFILE_REPLY_ENCODED_MAX 3230
#define GET_PROFILE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * PROFILE_ARENA_MAX)
extern const struct codec_type get_profile_reply_type;

struct set_profile_request {
    struct bytes login;
    struct profile profile; /* replaces the whole profile */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the current version */
};
#define SET_PROFILE_REQUEST_ENCODED_MAX 2967
#define SET_PROFILE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * PROFILE_ARENA_MAX)
extern const struct codec_type set_profile_request_type;

struct check_password_request {
    struct bytes login;
    struct bytes password;
};
#define CHECK_PASSWORD_REQUEST_ENCODED_MAX 328
#define CHECK_PASSWORD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type check_password_request_type;

struct close_account_request {
    struct bytes login;
    struct bytes password;
    bool has_check_only;
    bool check_only; /* only find out whether it would be refused */
};
#define CLOSE_ACCOUNT_REQUEST_ENCODED_MAX 330
#define CLOSE_ACCOUNT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type close_account_request_type;

/* The caller generates the key and the recovery codes, so that no reply contains them. */
struct enable_factor_request {
    struct bytes login;
    struct bytes password;
    struct bytes factor_key; /* 160 random bits in base32, for TOTP with SHA-1, six digits and 30 seconds */
    struct bytes otp; /* the code that the app shows for this key */
    struct bytes *recovery_codes; /* 1..10; each has at least 16 random letters and digits */
    size_t recovery_codes_count;
};
#define ENABLE_FACTOR_REQUEST_RECOVERY_CODES_COUNT_MAX 10
#define ENABLE_FACTOR_REQUEST_ENCODED_MAX 828
#define ENABLE_FACTOR_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 10 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type enable_factor_request_type;

/* node/services/accounts/auth/auth_factor.c */
struct second_factor {
    struct bytes key;
    uint64_t step; /* the time step of the last code that was accepted */
    struct bytes *recovery; /* 0..10; the unused recovery codes */
    size_t recovery_count;
    uint64_t failures; /* wrong codes in a row */
    uint64_t failed_ms;
};
#define SECOND_FACTOR_RECOVERY_COUNT_MAX 10
#define SECOND_FACTOR_ENCODED_MAX 395
#define SECOND_FACTOR_ARENA_MAX (UINT64_C (0) \
    + 10 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type second_factor_type;

/* A request to confirm the profile's address: node/services/accounts/auth/auth_mail.c. */
struct email_confirmation {
    uint64_t asked_ms;
    bool open; /* false once it is used, or the address has changed */
    bool has_digest;
    struct bytes digest;
};
#define EMAIL_CONFIRMATION_ENCODED_MAX 48
#define EMAIL_CONFIRMATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type email_confirmation_type;

struct confirm_email_request {
    struct bytes login;
    struct bytes code; /* from the link in the mail */
};
#define CONFIRM_EMAIL_REQUEST_ENCODED_MAX 328
#define CONFIRM_EMAIL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type confirm_email_request_type;

struct set_role_request {
    struct bytes login;
    uint64_t roles; /* replaces all existing roles */
};
#define SET_ROLE_REQUEST_ENCODED_MAX 71
#define SET_ROLE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_role_request_type;

struct set_role_reply {
    struct id user;
    uint64_t roles; /* the roles now in effect; none for a locked or deleted user */
    bool has_changed_ms;
    uint64_t changed_ms;
};
#define SET_ROLE_REPLY_ENCODED_MAX 32
#define SET_ROLE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_role_reply_type;

struct lock_request {
    struct bytes login;
    bool has_unlock;
    bool unlock;
};
#define LOCK_REQUEST_ENCODED_MAX 70
#define LOCK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type lock_request_type;

struct delete_user_request {
    struct bytes login; /* becomes available; whoever registers it next is a different user */
};
#define DELETE_USER_REQUEST_ENCODED_MAX 68
#define DELETE_USER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type delete_user_request_type;

struct find_user_request {
    struct bytes login;
};
#define FIND_USER_REQUEST_ENCODED_MAX 68
#define FIND_USER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type find_user_request_type;

struct get_user_request {
    struct id user;
};
#define GET_USER_REQUEST_ENCODED_MAX 19
#define GET_USER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_user_request_type;

struct get_user_reply {
    struct id user;
    struct bytes login;
    uint64_t roles;
    uint64_t created_ms;
    bool has_display_name;
    struct bytes display_name;
    bool has_locked;
    bool locked;
};
#define GET_USER_REPLY_ENCODED_MAX 224
#define GET_USER_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_user_reply_type;

struct list_users_request {
    bool has_text;
    struct bytes text; /* each word is a part of the login, the name or the e-mail address */
    bool has_role;
    uint64_t role; /* enum role */
    bool has_locked;
    bool locked;
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_USERS_REQUEST_ENCODED_MAX 736
#define LIST_USERS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_users_request_type;

struct user_row {
    struct id user;
    struct bytes login;
    uint64_t roles;
    uint64_t created_ms;
    bool locked;
    bool has_name;
    struct bytes name; /* from the profile, or else the display name */
    bool has_email;
    struct bytes email;
};
#define USER_ROW_ENCODED_MAX 481
#define USER_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type user_row_type;

struct list_users_reply {
    struct user_row *users; /* 0..1000 */
    size_t users_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_USERS_REPLY_USERS_COUNT_MAX 1000
#define LIST_USERS_REPLY_ENCODED_MAX 481609
#define LIST_USERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct user_row) + ARENA_ALIGNMENT)
extern const struct codec_type list_users_reply_type;

/* Tokens that are worth less than they say. The system shard keeps such a row as long as one of them may be taken, and every node reads
 * the new ones twice a second. */
struct ended_tokens {
    struct id id; /* of a user or an API key; of a session, a hash of its id and its user's */
    uint64_t said_ms; /* log time of the system shard */
    bool has_ended_ms;
    uint64_t ended_ms; /* tokens that were issued until then are refused */
    bool has_roles_ms;
    uint64_t roles_ms; /* those that were issued until then have no other roles than these */
    bool has_roles;
    uint64_t roles;
};
#define ENDED_TOKENS_ENCODED_MAX 52
#define ENDED_TOKENS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type ended_tokens_type;

struct end_tokens_request {
    struct id id;
    uint64_t at_ms; /* log time of the user's shard when it changed */
    bool ends;
    bool has_roles;
    uint64_t roles;
};
#define END_TOKENS_REQUEST_ENCODED_MAX 34
#define END_TOKENS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type end_tokens_request_type;

struct end_tokens_reply {
    struct id id;
};
#define END_TOKENS_REPLY_ENCODED_MAX 19
#define END_TOKENS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type end_tokens_reply_type;

struct list_ended_tokens_request {
    bool has_since_ms;
    uint64_t since_ms;
};
#define LIST_ENDED_TOKENS_REQUEST_ENCODED_MAX 11
#define LIST_ENDED_TOKENS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_ended_tokens_request_type;

struct list_ended_tokens_reply {
    uint64_t now_ms;
    struct ended_tokens *ended; /* 0..4096 */
    size_t ended_count;
};
#define LIST_ENDED_TOKENS_REPLY_ENDED_COUNT_MAX 4096
#define LIST_ENDED_TOKENS_REPLY_ENCODED_MAX 213007
#define LIST_ENDED_TOKENS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 4096 * sizeof (struct ended_tokens) + ARENA_ALIGNMENT)
extern const struct codec_type list_ended_tokens_reply_type;

struct who_request {
    uint8_t unused; /* C has no empty struct */
};
#define WHO_REQUEST_ENCODED_MAX 1
#define WHO_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type who_request_type;

struct who_reply {
    struct id principal;
    uint64_t roles;
    uint64_t kind; /* enum principal_kind */
    bool has_expires_ms;
    uint64_t expires_ms;
    bool has_name;
    struct bytes name;
};
#define WHO_REPLY_ENCODED_MAX 157
#define WHO_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type who_reply_type;

/* An API key is a signed token. The system shard lists all keys, including revoked ones. */
struct api_key {
    struct id key;
    struct bytes name;
    uint64_t roles;
    uint64_t created_ms;
    bool revoked;
    bool has_revoked_ms;
    uint64_t revoked_ms;
    bool has_made_by;
    struct id made_by;
    bool has_scope;
    uint64_t scope; /* enum key_scope; absent in a stored key: all_providers */
    bool has_expires_ms;
    uint64_t expires_ms; /* absent: never */
    bool has_keeps_links;
    bool keeps_links; /* only a restore revoked it, so its webhooks and calendar links work until it is revoked again */
};
#define API_KEY_ENCODED_MAX 199
#define API_KEY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type api_key_type;

struct create_api_key_request {
    struct id key; /* a random id, generated by the client */
    struct bytes name;
    uint64_t roles;
    bool has_scope;
    uint64_t scope; /* enum key_scope; default: all_providers; memberships: only providers that the key is a member of; gateway: no provider; backup: only backups */
    bool has_valid_days;
    uint64_t valid_days; /* default: until it is revoked */
};
#define CREATE_API_KEY_REQUEST_ENCODED_MAX 151
#define CREATE_API_KEY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type create_api_key_request_type;

struct create_api_key_reply {
    struct id key;
    uint64_t issued_ms;
    uint64_t roles;
    struct bytes name;
    bool has_token;
    struct bytes token;
    bool has_scope;
    uint64_t scope; /* enum key_scope */
    bool has_expires_ms;
    uint64_t expires_ms;
};
#define CREATE_API_KEY_REPLY_ENCODED_MAX 1195
#define CREATE_API_KEY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type create_api_key_reply_type;

struct revoke_api_key_request {
    struct id key;
};
#define REVOKE_API_KEY_REQUEST_ENCODED_MAX 19
#define REVOKE_API_KEY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type revoke_api_key_request_type;

struct revoke_api_key_reply {
    struct id key;
};
#define REVOKE_API_KEY_REPLY_ENCODED_MAX 19
#define REVOKE_API_KEY_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type revoke_api_key_reply_type;

struct list_api_keys_request {
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_API_KEYS_REQUEST_ENCODED_MAX 609
#define LIST_API_KEYS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_api_keys_request_type;

struct list_api_keys_reply {
    struct api_key *keys; /* 0..1000 */
    size_t keys_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_API_KEYS_REPLY_KEYS_COUNT_MAX 1000
#define LIST_API_KEYS_REPLY_ENCODED_MAX 199609
#define LIST_API_KEYS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct api_key) + ARENA_ALIGNMENT)
extern const struct codec_type list_api_keys_reply_type;

/* What a user's shard stores. */
struct user_record {
    struct id user;
    struct bytes login; /* normalised */
    uint64_t roles;
    struct bytes hash;
    uint64_t version; /* of the credentials: grows with every change of the password */
    uint64_t created_ms;
    bool has_display_name;
    struct bytes display_name;
    bool has_locked;
    bool locked;
    bool has_deleted;
    bool deleted; /* the login is free; the row keeps the next user from being this one */
    bool has_users_before;
    uint64_t users_before; /* who had the login; the id follows from both */
    bool has_profile;
    struct profile profile;
    bool has_profile_version;
    uint64_t profile_version;
    bool has_code_hash;
    struct bytes code_hash; /* of the code of a link for a forgotten password */
    bool has_code_until_ms;
    uint64_t code_until_ms;
    bool has_mail_reset;
    struct mail_reset mail_reset;
    bool has_factor;
    struct second_factor factor;
    bool has_confirmed_email;
    struct bytes confirmed_email; /* the address that the user confirmed last */
    bool has_confirmation;
    struct email_confirmation confirmation;
};
#define USER_RECORD_ENCODED_MAX 4237
#define USER_RECORD_ARENA_MAX (UINT64_C (0) \
    + 1 * PROFILE_ARENA_MAX \
    + 1 * SECOND_FACTOR_ARENA_MAX)
extern const struct codec_type user_record_type;

struct session_record {
    uint64_t sequence; /* of the refresh token that is good now */
    uint64_t issued_ms; /* of the last login or refresh */
    bool has_otp_digest;
    struct bytes otp_digest; /* of the code that it began with; absent: it began without a second factor */
};
#define SESSION_RECORD_ENCODED_MAX 58
#define SESSION_RECORD_ARENA_MAX (UINT64_C (0))
extern const struct codec_type session_record_type;

#endif
