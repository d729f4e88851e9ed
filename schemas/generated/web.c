/* Made by maitred_codegen from all CDDL files. Do not edit: change those files, build codegen_run. */
#include "schemas/generated/web.h"

#include "schemas/generated/methods.h"
#include "schemas/generated/common.h"

static const struct web_field refusal_fields[] = {
    {.name = "field", .doc = "the request field that caused the refusal", .form = WEB_PLAIN},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "the first bucket that was not available", .form = WEB_BUCKET},
    {.name = "earliest_free", .doc = "the earliest bucket that is available for the same count and quantity", .form = WEB_BUCKET},
    {.name = "available", .doc = "", .form = WEB_PLAIN},
    {.name = "limit", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "the current state of the object to be changed", .form = WEB_PLAIN},
    {.name = "version", .doc = "the current version", .form = WEB_PLAIN},
    {.name = "next_free", .doc = "the earliest free bucket at or after the requested one", .form = WEB_BUCKET},
    {.name = "cursor", .doc = "COMPACTED: the oldest position that can still be read", .form = WEB_TOKEN},
    {.name = "opens_at", .doc = "SHUT: the next opening time", .form = WEB_TIME},
    {.name = "due_minor", .doc = "NOT_PAID: the amount still to be paid", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "PRICE_CHANGED: the present total of a reservation or order", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "PRICE_CHANGED: the present fee for the move or cancellation", .form = WEB_PLAIN},
    {.name = "currency", .doc = "PRICE_CHANGED: the currency of both", .form = WEB_PLAIN},
    {.name = "offer_name", .doc = "the name of the dish or other offer that the refusal is about", .form = WEB_PLAIN},
};
static const struct web_type refusal_web = {&refusal_type, refusal_fields, "Body of every reply whose status is not OK."};
const struct web_type *const web_refusal = &refusal_web;
#include "schemas/generated/overview.h"

static const struct web_field overview_doubt_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "belief", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type overview_doubt_web = {&overview_doubt_type, overview_doubt_fields, ""};

static const struct web_field node_traffic_fields[] = {
    {.name = "reads_per_s", .doc = "", .form = WEB_PLAIN},
    {.name = "writes_per_s", .doc = "", .form = WEB_PLAIN},
    {.name = "errors_per_s", .doc = "unavailable, too late or too busy", .form = WEB_PLAIN},
    {.name = "p50_us", .doc = "the median duration, rounded up to a histogram bucket; absent without calls", .form = WEB_PLAIN},
    {.name = "p99_us", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type node_traffic_web = {&node_traffic_type, node_traffic_fields, "The calls of a node's own clients in the last one to two seconds."};

static const struct web_field overview_node_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "answers", .doc = "", .form = WEB_PLAIN},
    {.name = "leads", .doc = "", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN},
    {.name = "doubts", .doc = "the nodes that it does not see as alive and connected; absent if it does not answer", .form = WEB_PLAIN, .type = &overview_doubt_web},
    {.name = "traffic", .doc = "", .form = WEB_PLAIN, .type = &node_traffic_web},
    {.name = "uptime_ms", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type overview_node_web = {&overview_node_type, overview_node_fields, ""};

static const struct web_field overview_replica_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "role", .doc = "as it says itself; absent if it does not answer", .form = WEB_PLAIN},
    {.name = "phase", .doc = "", .form = WEB_PLAIN},
    {.name = "lag", .doc = "committed log entries that it lacks; absent if no leader knows", .form = WEB_PLAIN},
};
static const struct web_type overview_replica_web = {&overview_replica_type, overview_replica_fields, ""};

static const struct web_field overview_shard_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "in the state unknown: the leader that a follower names", .form = WEB_PLAIN},
    {.name = "term", .doc = "", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN, .type = &overview_replica_web},
};
static const struct web_type overview_shard_web = {&overview_shard_type, overview_shard_fields, ""};

static const struct web_field overview_election_fields[] = {
    {.name = "age_ms", .doc = "since the last of them", .form = WEB_PLAIN},
    {.name = "previous", .doc = "absent: the replicas had known no leader since they started", .form = WEB_PLAIN},
    {.name = "leaders", .doc = "", .form = WEB_PLAIN},
    {.name = "shards", .doc = "", .form = WEB_PLAIN},
    {.name = "handover", .doc = "the previous leader asked for them", .form = WEB_PLAIN},
    {.name = "pause_ms", .doc = "the longest time for which one of the shards had no leader", .form = WEB_PLAIN},
};
static const struct web_type overview_election_web = {&overview_election_type, overview_election_fields, "Elections that replaced the same leader at about the same time."};

static const struct web_field cluster_problem_fields[] = {
    {.name = "kind", .doc = "such as disk_full; client/manual/operators/monitoring.md lists the kinds, and later releases may add more", .form = WEB_PLAIN},
    {.name = "severity", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "machine", .doc = "the host name or address of that node, or of the worker", .form = WEB_PLAIN},
    {.name = "message", .doc = "", .form = WEB_PLAIN},
    {.name = "advice", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type cluster_problem_web = {&cluster_problem_type, cluster_problem_fields, "Something that is wrong with the cluster, and what to do about it."};

static const struct web_field cluster_overview_fields[] = {
    {.name = "summary", .doc = "", .form = WEB_PLAIN},
    {.name = "notes", .doc = "what cannot be known at present, and why", .form = WEB_PLAIN},
    {.name = "nodes", .doc = "", .form = WEB_PLAIN, .type = &overview_node_web},
    {.name = "shards", .doc = "", .form = WEB_PLAIN, .type = &overview_shard_web},
    {.name = "elections", .doc = "newest first", .form = WEB_PLAIN, .type = &overview_election_web},
    {.name = "elections_omitted", .doc = "there were earlier ones", .form = WEB_PLAIN},
    {.name = "problems", .doc = "according to the node that reaches the most leaders", .form = WEB_PLAIN, .type = &cluster_problem_web},
};
static const struct web_type cluster_overview_web = {&cluster_overview_type, cluster_overview_fields, ""};
const struct web_type *const web_cluster_overview = &cluster_overview_web;

static const struct web_field address_validate_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "postcode", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type address_validate_request_web = {&address_validate_request_type, address_validate_request_fields, ""};

static const struct web_field location_fields[] = {
    {.name = "latitude_millionths", .doc = "", .form = WEB_PLAIN},
    {.name = "longitude_millionths", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type location_web = {&location_type, location_fields, ""};

static const struct web_field address_reply_fields[] = {
    {.name = "postcode", .doc = "in its standard form", .form = WEB_PLAIN},
    {.name = "verdict", .doc = "", .form = WEB_PLAIN},
    {.name = "asked", .doc = "the lookup is still in progress: repeat the request shortly", .form = WEB_PLAIN},
    {.name = "place", .doc = "", .form = WEB_PLAIN, .type = &location_web},
    {.name = "source", .doc = "", .form = WEB_PLAIN},
    {.name = "distance_m", .doc = "from the provider, if its location is set", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "the delivery fee; absent: the provider does not deliver there", .form = WEB_PLAIN},
    {.name = "minimum_minor", .doc = "the minimum order for this postcode", .form = WEB_PLAIN},
};
static const struct web_type address_reply_web = {&address_reply_type, address_reply_fields, ""};

static const struct web_field register_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
    {.name = "display_name", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type register_request_web = {&register_request_type, register_request_fields, ""};

static const struct web_field register_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the login in its normalised form", .form = WEB_PLAIN},
};
static const struct web_type register_reply_web = {&register_reply_type, register_reply_fields, ""};

static const struct web_field login_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
    {.name = "otp", .doc = "for an account with a second factor: the code from the app, or a recovery code", .form = WEB_PLAIN},
};
static const struct web_type login_request_web = {&login_request_type, login_request_fields, ""};

static const struct web_field login_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "session", .doc = "", .form = WEB_PLAIN},
    {.name = "sequence", .doc = "", .form = WEB_PLAIN},
    {.name = "issued_at", .doc = "", .form = WEB_TIME},
    {.name = "access_expires_at", .doc = "", .form = WEB_TIME},
    {.name = "access_token", .doc = "", .form = WEB_PLAIN},
    {.name = "refresh_token", .doc = "", .form = WEB_PLAIN},
    {.name = "access_token", .doc = "the access token as a JSON Web Token, which others can verify (RFC 9068)", .form = WEB_PLAIN},
    {.name = "second_factor", .doc = "the session began with a second factor", .form = WEB_PLAIN},
};
static const struct web_type login_reply_web = {&login_reply_type, login_reply_fields, "The tokens are derived from (session, sequence, issued_ms), so a retry gets the same tokens and no secret is stored."};

static const struct web_field refresh_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "session", .doc = "", .form = WEB_PLAIN},
    {.name = "sequence", .doc = "", .form = WEB_PLAIN},
    {.name = "refresh_token", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type refresh_request_web = {&refresh_request_type, refresh_request_fields, "Send session and sequence from the last login or refresh. They tie a repeated request id to one token."};

static const struct web_field revoke_sessions_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "session", .doc = "absent: all of the user's sessions", .form = WEB_PLAIN},
};
static const struct web_type revoke_sessions_request_web = {&revoke_sessions_request_type, revoke_sessions_request_fields, ""};

static const struct web_field revoke_sessions_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "revoked", .doc = "the number of sessions that were ended", .form = WEB_PLAIN},
    {.name = "session", .doc = "the session, if the request named one", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type revoke_sessions_reply_web = {&revoke_sessions_reply_type, revoke_sessions_reply_fields, ""};

static const struct web_field change_password_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "old_password", .doc = "", .form = WEB_PLAIN},
    {.name = "new_password", .doc = "", .form = WEB_PLAIN},
    {.name = "otp", .doc = "for an account with a second factor: the code from the app, or a recovery code", .form = WEB_PLAIN},
};
static const struct web_type change_password_request_web = {&change_password_request_type, change_password_request_fields, ""};

static const struct web_field change_password_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type change_password_reply_web = {&change_password_reply_type, change_password_reply_fields, ""};

static const struct web_field set_role_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "replaces all existing roles", .form = WEB_SET, .set = &role_enum},
};
static const struct web_type set_role_request_web = {&set_role_request_type, set_role_request_fields, ""};

static const struct web_field set_role_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "the roles now in effect; none for a locked or deleted user", .form = WEB_SET, .set = &role_enum},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type set_role_reply_web = {&set_role_reply_type, set_role_reply_fields, ""};

static const struct web_field lock_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "unlock", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type lock_request_web = {&lock_request_type, lock_request_fields, ""};

static const struct web_field reset_password_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reset_password_request_web = {&reset_password_request_type, reset_password_request_fields, "Sets a new password for a user whose password is forgotten or compromised."};

static const struct web_field allow_reset_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "a random code of at least 20 characters, generated by the caller", .form = WEB_PLAIN},
    {.name = "valid_ms", .doc = "default: a day", .form = WEB_PLAIN},
};
static const struct web_type allow_reset_request_web = {&allow_reset_request_type, allow_reset_request_fields, "Registers a single-use code for a password reset link."};

static const struct web_field allow_reset_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "until_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type allow_reset_reply_web = {&allow_reset_reply_type, allow_reset_reply_fields, ""};

static const struct web_field forgot_password_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type forgot_password_request_web = {&forgot_password_request_type, forgot_password_request_fields, ""};

static const struct web_field forgot_password_reply_fields[] = {
    {.name = "link_ttl_ms", .doc = "how long the link in the mail works", .form = WEB_PLAIN},
};
static const struct web_type forgot_password_reply_web = {&forgot_password_reply_type, forgot_password_reply_fields, "It is the same for every login, whether or not a mail is sent."};

static const struct web_field get_profile_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_profile_request_web = {&get_profile_request_type, get_profile_request_fields, ""};

static const struct web_field profile_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "telephone", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
    {.name = "addresses", .doc = "", .form = WEB_PLAIN},
    {.name = "language", .doc = "a language tag such as \"en-GB\"", .form = WEB_PLAIN},
};
static const struct web_type profile_web = {&profile_type, profile_fields, "The details that a user has entered about themselves."};

static const struct web_field get_profile_reply_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "profile", .doc = "", .form = WEB_PLAIN, .type = &profile_web},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "confirmed_email", .doc = "the address that the user confirmed last. Security notices go to it", .form = WEB_PLAIN},
    {.name = "recovery_codes", .doc = "how many are unused; absent: the account has no second factor", .form = WEB_PLAIN},
};
static const struct web_type get_profile_reply_web = {&get_profile_reply_type, get_profile_reply_fields, ""};

static const struct web_field set_profile_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "profile", .doc = "replaces the whole profile", .form = WEB_PLAIN, .type = &profile_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type set_profile_request_web = {&set_profile_request_type, set_profile_request_fields, ""};

static const struct web_field check_password_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type check_password_request_web = {&check_password_request_type, check_password_request_fields, ""};

static const struct web_type empty_web = {&empty_type, NULL, ""};

static const struct web_field enable_factor_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
    {.name = "factor_key", .doc = "160 random bits in base32, for TOTP with SHA-1, six digits and 30 seconds", .form = WEB_PLAIN},
    {.name = "otp", .doc = "the code that the app shows for this key", .form = WEB_PLAIN},
    {.name = "recovery_codes", .doc = "each has at least 16 random letters and digits", .form = WEB_PLAIN},
};
static const struct web_type enable_factor_request_web = {&enable_factor_request_type, enable_factor_request_fields, "The caller generates the key and the recovery codes, so that no reply contains them."};

static const struct web_field find_user_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_user_request_web = {&find_user_request_type, find_user_request_fields, ""};

static const struct web_field confirm_email_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "from the link in the mail", .form = WEB_PLAIN},
};
static const struct web_type confirm_email_request_web = {&confirm_email_request_type, confirm_email_request_fields, ""};

static const struct web_field close_account_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
    {.name = "check_only", .doc = "only find out whether it would be refused", .form = WEB_PLAIN},
};
static const struct web_type close_account_request_web = {&close_account_request_type, close_account_request_fields, ""};

static const struct web_field delete_user_request_fields[] = {
    {.name = "login", .doc = "becomes available; whoever registers it next is a different user", .form = WEB_PLAIN},
};
static const struct web_type delete_user_request_web = {&delete_user_request_type, delete_user_request_fields, ""};

static const struct web_field get_user_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "display_name", .doc = "", .form = WEB_PLAIN},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_user_reply_web = {&get_user_reply_type, get_user_reply_fields, ""};

static const struct web_field list_users_request_fields[] = {
    {.name = "text", .doc = "each word is a part of the login, the name or the e-mail address", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_users_request_web = {&list_users_request_type, list_users_request_fields, ""};

static const struct web_field user_row_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "from the profile, or else the display name", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type user_row_web = {&user_row_type, user_row_fields, ""};

static const struct web_field list_users_reply_fields[] = {
    {.name = "users", .doc = "", .form = WEB_PLAIN, .type = &user_row_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_users_reply_web = {&list_users_reply_type, list_users_reply_fields, ""};

static const struct web_field get_user_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_user_request_web = {&get_user_request_type, get_user_request_fields, ""};

static const struct web_type who_request_web = {&who_request_type, NULL, ""};

static const struct web_field who_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "expires_at", .doc = "", .form = WEB_TIME},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type who_reply_web = {&who_reply_type, who_reply_fields, ""};

static const struct web_type jwks_request_web = {&jwks_request_type, NULL, ""};

static const struct web_field jwk_fields[] = {
    {.name = "kty", .doc = "", .form = WEB_PLAIN},
    {.name = "crv", .doc = "", .form = WEB_PLAIN},
    {.name = "x", .doc = "", .form = WEB_PLAIN},
    {.name = "alg", .doc = "", .form = WEB_PLAIN},
    {.name = "use", .doc = "", .form = WEB_PLAIN},
    {.name = "kid", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type jwk_web = {&jwk_type, jwk_fields, "The public key that verifies JSON Web Tokens, in the format of RFC 8037."};

static const struct web_field jwks_reply_fields[] = {
    {.name = "keys", .doc = "", .form = WEB_PLAIN, .type = &jwk_web},
};
static const struct web_type jwks_reply_web = {&jwks_reply_type, jwks_reply_fields, ""};

static const struct web_field create_api_key_request_fields[] = {
    {.name = "id", .doc = "a random id, generated by the client", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "scope", .doc = "default: all_providers; memberships: only providers that the key is a member of; gateway: no provider; backup: only backups", .form = WEB_PLAIN},
    {.name = "valid_days", .doc = "default: until it is revoked", .form = WEB_PLAIN},
};
static const struct web_type create_api_key_request_web = {&create_api_key_request_type, create_api_key_request_fields, ""};

static const struct web_field create_api_key_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "issued_at", .doc = "", .form = WEB_TIME},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "token", .doc = "", .form = WEB_PLAIN},
    {.name = "scope", .doc = "", .form = WEB_PLAIN},
    {.name = "expires_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type create_api_key_reply_web = {&create_api_key_reply_type, create_api_key_reply_fields, ""};

static const struct web_field list_api_keys_request_fields[] = {
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_api_keys_request_web = {&list_api_keys_request_type, list_api_keys_request_fields, ""};

static const struct web_field api_key_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "revoked", .doc = "", .form = WEB_PLAIN},
    {.name = "revoked_at", .doc = "", .form = WEB_TIME},
    {.name = "made_by", .doc = "", .form = WEB_PLAIN},
    {.name = "scope", .doc = "absent in a stored key: all_providers", .form = WEB_PLAIN},
    {.name = "expires_at", .doc = "absent: never", .form = WEB_TIME},
    {.name = "keeps_links", .doc = "only a restore revoked it, so its webhooks and calendar links work until it is revoked again", .form = WEB_PLAIN},
};
static const struct web_type api_key_web = {&api_key_type, api_key_fields, "An API key is a signed token. The system shard lists all keys, including revoked ones."};

static const struct web_field list_api_keys_reply_fields[] = {
    {.name = "keys", .doc = "", .form = WEB_PLAIN, .type = &api_key_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_api_keys_reply_web = {&list_api_keys_reply_type, list_api_keys_reply_fields, ""};

static const struct web_field revoke_api_key_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type revoke_api_key_request_web = {&revoke_api_key_request_type, revoke_api_key_request_fields, ""};

static const struct web_field revoke_api_key_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type revoke_api_key_reply_web = {&revoke_api_key_reply_type, revoke_api_key_reply_fields, ""};

static const struct web_field avail_search_request_fields[] = {
    {.name = "from", .doc = "the day of arrival", .form = WEB_DAY},
    {.name = "to", .doc = "the day of departure; default: the next day", .form = WEB_DAY},
    {.name = "from_minute", .doc = "search hours and slots instead of nights: the start, in minutes since midnight in each provider's time zone", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "the length, with from_minute; default 60, or the turn time of a table", .form = WEB_PLAIN},
    {.name = "people", .doc = "the size of the party", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "the units to book; default: one table, or the fewest other units that hold the party", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "text", .doc = "words that must all occur in the names, descriptions or address of the offer and its provider", .form = WEB_PLAIN},
    {.name = "price_min_minor", .doc = "the lowest total", .form = WEB_PLAIN},
    {.name = "price_max_minor", .doc = "the highest total", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "sort", .doc = "by total within each currency; default: price", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "a page has at most 200 results", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "adults", .doc = "instead of `people`, with `children`", .form = WEB_PLAIN},
    {.name = "children", .doc = "the age of each child", .form = WEB_PLAIN},
    {.name = "partial", .doc = "leave out shards that have lost their majority, instead of failing", .form = WEB_PLAIN},
};
static const struct web_type avail_search_request_web = {&avail_search_request_type, avail_search_request_fields, ""};

static const struct web_field extra_choice_fields[] = {
    {.name = "code", .doc = "", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "default: one for each unit, or for each person", .form = WEB_PLAIN},
};
static const struct web_type extra_choice_web = {&extra_choice_type, extra_choice_fields, ""};

static const struct web_field reserve_item_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "consecutive buckets; default 1", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "units in each bucket; default 1", .form = WEB_PLAIN},
    {.name = "people", .doc = "the total number of guests", .form = WEB_PLAIN},
    {.name = "rate_plan", .doc = "the code of one of the offer's rate plans; default: the standard rate, or in a move the present plan", .form = WEB_PLAIN},
    {.name = "adults", .doc = "in all units together; default: `people` less the children, or as many as the price includes", .form = WEB_PLAIN},
    {.name = "children", .doc = "the age of each child", .form = WEB_PLAIN},
    {.name = "extras", .doc = "optional extras; default: none, or in a move the present ones", .form = WEB_PLAIN, .type = &extra_choice_web},
    {.name = "agreed_price_minor", .doc = "replaces the price of one unit for one night, hour or slot. Only the provider's staff set it", .form = WEB_PLAIN},
    {.name = "number", .doc = "for the provider's desk: names the item while the reservation has it. In a move, the item that this one continues", .form = WEB_PLAIN},
    {.name = "tax_exempt", .doc = "how many of its guests owe no city tax. Only the provider's staff set it. Default in a move: as before", .form = WEB_PLAIN},
};
static const struct web_type reserve_item_web = {&reserve_item_type, reserve_item_fields, ""};

static const struct web_field avail_option_fields[] = {
    {.name = "item", .doc = "send it unchanged as an item of a new reservation", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "mode", .doc = "how to reserve it: book, request (the provider must approve), or hold (it must be paid first)", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "the price of the whole item, including tax", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "free", .doc = "the units that are free for the whole time", .form = WEB_PLAIN},
};
static const struct web_type avail_option_web = {&avail_option_type, avail_option_fields, "A booking that the caller can make now."};

static const struct web_field reserve_cancel_period_fields[] = {
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "ends_at", .doc = "the first moment after the period; absent: it does not end", .form = WEB_TIME},
};
static const struct web_type reserve_cancel_period_web = {&reserve_cancel_period_type, reserve_cancel_period_fields, "A period in which cancelling costs the customer one fee. It begins when the previous period ends; the first begins now."};

static const struct web_field photo_fields[] = {
    {.name = "id", .doc = "made by the cluster, and never used for another file", .form = WEB_PLAIN},
    {.name = "format", .doc = "", .form = WEB_PLAIN},
    {.name = "width", .doc = "in pixels, as displayed", .form = WEB_PLAIN},
    {.name = "height", .doc = "", .form = WEB_PLAIN},
    {.name = "size", .doc = "of the file, in bytes", .form = WEB_PLAIN},
    {.name = "caption", .doc = "also the alternative text", .form = WEB_PLAIN},
    {.name = "logo", .doc = "it is the provider's logo", .form = WEB_PLAIN},
};
static const struct web_type photo_web = {&photo_type, photo_fields, "A picture of a provider or an offer. Over HTTP, its file is at /v1/photos/{id}."};

static const struct web_field avail_result_fields[] = {
    {.name = "name", .doc = "the offer's name", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "provider_name", .doc = "", .form = WEB_PLAIN},
    {.name = "option", .doc = "", .form = WEB_PLAIN, .type = &avail_option_web},
    {.name = "rate_plan_name", .doc = "absent for the standard rate. An offer has a result for that and for each rate plan", .form = WEB_PLAIN},
    {.name = "deposit_minor", .doc = "the part of the total that a customer pays before it is confirmed", .form = WEB_PLAIN},
    {.name = "no_show_minor", .doc = "what would be owed in place of the total after a no-show", .form = WEB_PLAIN},
    {.name = "cancellation", .doc = "what cancelling would cost. After the last period, only the provider can cancel", .form = WEB_PLAIN, .type = &reserve_cancel_period_web},
    {.name = "photo", .doc = "the offer's cover photo", .form = WEB_PLAIN, .type = &photo_web},
    {.name = "provider_photo", .doc = "the provider's cover photo", .form = WEB_PLAIN, .type = &photo_web},
    {.name = "provider_short_name", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type avail_result_web = {&avail_result_type, avail_result_fields, ""};

static const struct web_field avail_search_reply_fields[] = {
    {.name = "results", .doc = "", .form = WEB_PLAIN, .type = &avail_result_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "missing_shards", .doc = "with `partial`: the number of shards that this page leaves out", .form = WEB_PLAIN},
};
static const struct web_type avail_search_reply_web = {&avail_search_reply_type, avail_search_reply_fields, ""};

static const struct web_field avail_find_table_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "the size of the party", .form = WEB_PLAIN},
    {.name = "at", .doc = "the time of arrival; times up to three hours earlier or later are listed too", .form = WEB_TIME},
    {.name = "day", .doc = "instead of a time: list all times of this day", .form = WEB_DAY},
    {.name = "minutes", .doc = "the length of the stay; default: the party's turn time, or 90", .form = WEB_PLAIN},
    {.name = "reservation", .doc = "a booking of the caller's that is to be changed: its own table counts as free", .form = WEB_PLAIN},
};
static const struct web_type avail_find_table_request_web = {&avail_find_table_request_type, avail_find_table_request_fields, ""};

static const struct web_field avail_obstacle_fields[] = {
    {.name = "status", .doc = "the gRPC status code", .form = WEB_PLAIN},
    {.name = "reason", .doc = "", .form = WEB_PLAIN},
    {.name = "message", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type avail_obstacle_web = {&avail_obstacle_type, avail_obstacle_fields, "Why there is no table at the requested time: the refusal that a booking would get."};

static const struct web_field avail_find_table_reply_fields[] = {
    {.name = "minutes", .doc = "the length of the stay", .form = WEB_PLAIN},
    {.name = "table", .doc = "the smallest table that can be booked at the requested time", .form = WEB_PLAIN, .type = &avail_option_web},
    {.name = "obstacle", .doc = "present if a time was requested and has no table, or if no table seats the party", .form = WEB_PLAIN, .type = &avail_obstacle_web},
    {.name = "times", .doc = "the smallest table for each future time within opening hours, earliest first", .form = WEB_PLAIN, .type = &avail_option_web},
    {.name = "nearest_at", .doc = "with an obstacle: the starts in `times` that are nearest to the requested time, earliest first", .form = WEB_TIME},
};
static const struct web_type avail_find_table_reply_web = {&avail_find_table_reply_type, avail_find_table_reply_fields, ""};

static const struct web_field avail_grid_request_fields[] = {
    {.name = "id", .doc = "sold by the hour or in timed slots", .form = WEB_PLAIN},
    {.name = "day", .doc = "the first business day; default: today", .form = WEB_DAY},
    {.name = "days", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "the length of a booking; default: the shortest allowed. A session has its own", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
    {.name = "rate_plan", .doc = "default: the cheapest of the standard rate and the plans of the caller's groups", .form = WEB_PLAIN},
    {.name = "reservation", .doc = "a booking of the caller's that is to be moved: its own time counts as free", .form = WEB_PLAIN},
};
static const struct web_type avail_grid_request_web = {&avail_grid_request_type, avail_grid_request_fields, ""};

static const struct web_field grid_start_fields[] = {
    {.name = "day", .doc = "its business day", .form = WEB_DAY},
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "option", .doc = "absent if the caller cannot book it", .form = WEB_PLAIN, .type = &avail_option_web},
    {.name = "reason", .doc = "without an option: the reason code that a booking would get", .form = WEB_PLAIN},
    {.name = "units", .doc = "with an option: the positions in `units` of those that can be chosen", .form = WEB_PLAIN},
};
static const struct web_type grid_start_web = {&grid_start_type, grid_start_fields, ""};

static const struct web_field avail_grid_reply_fields[] = {
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "units", .doc = "empty if the caller cannot choose a unit of this offer", .form = WEB_PLAIN},
    {.name = "starts", .doc = "every start within the opening hours, or every session, that is not past", .form = WEB_PLAIN, .type = &grid_start_web},
};
static const struct web_type avail_grid_reply_web = {&avail_grid_reply_type, avail_grid_reply_fields, ""};

static const struct web_field avail_sessions_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "the first day on which a session may begin", .form = WEB_DAY},
    {.name = "days", .doc = "default 1", .form = WEB_PLAIN},
};
static const struct web_type avail_sessions_request_web = {&avail_sessions_request_type, avail_sessions_request_fields, ""};

static const struct web_field dated_session_fields[] = {
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "ends_at", .doc = "", .form = WEB_TIME},
    {.name = "displaced", .doc = "it does not take place, because what it needs is blocked or booked", .form = WEB_PLAIN},
};
static const struct web_type dated_session_web = {&dated_session_type, dated_session_fields, ""};

static const struct web_field avail_sessions_reply_fields[] = {
    {.name = "sessions", .doc = "by day, without the closed ones", .form = WEB_PLAIN, .type = &dated_session_web},
};
static const struct web_type avail_sessions_reply_web = {&avail_sessions_reply_type, avail_sessions_reply_fields, ""};

static const struct web_field backup_note_fields[] = {
    {.name = "ended_at", .doc = "", .form = WEB_TIME},
    {.name = "bytes", .doc = "", .form = WEB_PLAIN},
    {.name = "every_ms", .doc = "the interval of scheduled backups, if there are any", .form = WEB_PLAIN},
    {.name = "archived_at", .doc = "when an archiver last reported that it has all logs", .form = WEB_TIME},
    {.name = "copied_at", .doc = "the archiver needs no entry from before this log time; the nodes keep later ones", .form = WEB_TIME},
    {.name = "gap", .doc = "the archive lacks entries, and no backup has closed that gap yet", .form = WEB_PLAIN},
};
static const struct web_type backup_note_web = {&backup_note_type, backup_note_fields, "The last backup that `maitre snapshot save` completed. The system shard stores it."};

static const struct web_field activity_reply_fields[] = {
    {.name = "worker_active", .doc = "a maitre-worker is sending mail, webhooks and card payments", .form = WEB_PLAIN},
    {.name = "last_backup", .doc = "", .form = WEB_PLAIN, .type = &backup_note_web},
    {.name = "worker_machine", .doc = "the host name of the worker that is or was active", .form = WEB_PLAIN},
    {.name = "worker_absent_ms", .doc = "for how long none has been active; absent if one is, or none is expected", .form = WEB_PLAIN},
    {.name = "worker_stopped", .doc = "the last one was shut down, and did not fail", .form = WEB_PLAIN},
    {.name = "backup_age_ms", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type activity_reply_web = {&activity_reply_type, activity_reply_fields, ""};

static const struct web_field list_changes_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "only the changes by this user or API key", .form = WEB_PLAIN},
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment after the period", .form = WEB_TIME},
    {.name = "preview", .doc = "say what an undo would do with each change; needs `actor`", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "at most 100 are returned", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_changes_request_web = {&list_changes_request_type, list_changes_request_fields, ""};

static const struct web_field changed_price_fields[] = {
    {.name = "part", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "of the choice, rate plan or extra", .form = WEB_PLAIN},
    {.name = "number", .doc = "the season's position from 1, the child's highest age, or how many days changed", .form = WEB_PLAIN},
    {.name = "before", .doc = "in minor units, or for plan_percent in percent; absent: there was no such price", .form = WEB_PLAIN},
    {.name = "after", .doc = "absent: it was removed", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "of the days that changed", .form = WEB_DAY},
    {.name = "last_day", .doc = "", .form = WEB_DAY},
};
static const struct web_type changed_price_web = {&changed_price_type, changed_price_fields, ""};

static const struct web_field provider_change_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "actor_login", .doc = "if the actor was added as a member by a login", .form = WEB_PLAIN},
    {.name = "subject", .doc = "the reservation or offer", .form = WEB_PLAIN},
    {.name = "name", .doc = "of the guest or the offer", .form = WEB_PLAIN},
    {.name = "reference", .doc = "of the booking", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "old_currency", .doc = "of the prices before, if it is another one", .form = WEB_PLAIN},
    {.name = "prices", .doc = "", .form = WEB_PLAIN, .type = &changed_price_web},
    {.name = "more_prices", .doc = "further prices that changed. They are undone too", .form = WEB_PLAIN},
    {.name = "undone_at", .doc = "when an earlier call undid it", .form = WEB_TIME},
    {.name = "outcome", .doc = "in an undo and its preview", .form = WEB_PLAIN},
    {.name = "reason", .doc = "why it, or a part of it, cannot be undone", .form = WEB_PLAIN},
    {.name = "message", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type provider_change_web = {&provider_change_type, provider_change_fields, ""};

static const struct web_field changes_reply_fields[] = {
    {.name = "changes", .doc = "newest first", .form = WEB_PLAIN, .type = &provider_change_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type changes_reply_web = {&changes_reply_type, changes_reply_fields, ""};

static const struct web_field undo_changes_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "the user or API key whose changes are undone", .form = WEB_PLAIN},
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment after the period", .form = WEB_TIME},
    {.name = "page_token", .doc = "from the last reply: repeat the call until the reply has none", .form = WEB_TOKEN},
};
static const struct web_type undo_changes_request_web = {&undo_changes_request_type, undo_changes_request_fields, ""};

static const struct web_field suspend_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "resume", .doc = "end the suspension instead", .form = WEB_PLAIN},
};
static const struct web_type suspend_request_web = {&suspend_request_type, suspend_request_fields, ""};

static const struct web_field put_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "the feed position after this change: a list that passes it as `after` includes the change", .form = WEB_TOKEN},
};
static const struct web_type put_reply_web = {&put_reply_type, put_reply_fields, ""};

static const struct web_field calendar_add_request_fields[] = {
    {.name = "id", .doc = "in the provider's shard", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "offer", .doc = "an offer that is sold by the night. Without offer and unit it is a staff calendar", .form = WEB_PLAIN},
    {.name = "unit", .doc = "the room that is listed on the portal", .form = WEB_PLAIN},
    {.name = "url", .doc = "the portal's feed; absent: nothing is imported", .form = WEB_PLAIN},
    {.name = "key", .doc = "a random secret for the address of the export; absent: nothing is exported", .form = WEB_PLAIN},
    {.name = "ignore_blocks", .doc = "keep selling dates that the portal has only blocked", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "the agreed price of one night in new bookings; default 0", .form = WEB_PLAIN},
};
static const struct web_type calendar_add_request_web = {&calendar_add_request_type, calendar_add_request_fields, ""};

static const struct web_field link_maker_fields[] = {
    {.name = "who", .doc = "the account or API key", .form = WEB_PLAIN},
    {.name = "right", .doc = "", .form = WEB_PLAIN},
    {.name = "member_since_at", .doc = "stored only: tells their membership from a later one", .form = WEB_TIME},
};
static const struct web_type link_maker_web = {&link_maker_type, link_maker_fields, ""};

static const struct web_field calendar_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the portal's name, which its bookings get in place of a guest's", .form = WEB_PLAIN},
    {.name = "offer", .doc = "absent: a staff calendar", .form = WEB_PLAIN},
    {.name = "unit", .doc = "the room that is listed on the portal; default: any room of the offer", .form = WEB_PLAIN},
    {.name = "url", .doc = "the portal's feed, which is imported. Only the owner and operators see it", .form = WEB_PLAIN},
    {.name = "key", .doc = "the secret in the address of the export. Only those who may change the calendar see it", .form = WEB_PLAIN},
    {.name = "ignore_blocks", .doc = "dates that the portal has only blocked stay on sale here", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "the agreed price of one night in new bookings, in the offer's currency; default 0", .form = WEB_PLAIN},
    {.name = "member", .doc = "of a staff calendar: it works only while this member may see the bookings", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "revision", .doc = "grows when the settings change or a fetch is requested", .form = WEB_PLAIN},
    {.name = "requested", .doc = "the next fetch is due now", .form = WEB_PLAIN},
    {.name = "fetched_at", .doc = "the last attempt to fetch it", .form = WEB_TIME},
    {.name = "synced_at", .doc = "the last attempt that had no error", .form = WEB_TIME},
    {.name = "error", .doc = "what was wrong with the last attempt", .form = WEB_PLAIN},
    {.name = "stays", .doc = "the portal's current and future stays", .form = WEB_PLAIN},
    {.name = "conflicts", .doc = "the number of open conflicts", .form = WEB_PLAIN},
    {.name = "empty", .doc = "the feed is suddenly empty, and nothing was freed", .form = WEB_PLAIN},
    {.name = "accept_empty", .doc = "the desk has confirmed that, so the next fetch frees what is missing", .form = WEB_PLAIN},
    {.name = "unit_number", .doc = "stored only: it stays the same when the room is renamed", .form = WEB_PLAIN},
    {.name = "failing_at", .doc = "since when every attempt has had an error", .form = WEB_TIME},
    {.name = "failure_mailed", .doc = "the provider was sent a mail about that", .form = WEB_PLAIN},
    {.name = "maker", .doc = "on whose rights the export works. Without this and `member`, it works until its key is replaced", .form = WEB_PLAIN, .type = &link_maker_web},
    {.name = "awaits", .doc = "stored only: the portal may show nights as taken that have no booking from it", .form = WEB_PLAIN},
};
static const struct web_type calendar_web = {&calendar_type, calendar_fields, "One portal's link to a room or room type, or without an offer a staff member's view of all bookings."};

static const struct web_field calendar_reply_fields[] = {
    {.name = "calendar", .doc = "", .form = WEB_PLAIN, .type = &calendar_web},
};
static const struct web_type calendar_reply_web = {&calendar_reply_type, calendar_reply_fields, ""};

static const struct web_field calendar_list_request_fields[] = {
    {.name = "provider", .doc = "default: all providers (for operators)", .form = WEB_PLAIN},
    {.name = "due_seconds", .doc = "only imports that were requested, or not fetched for this long", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "partial", .doc = "leave out shards that have lost their majority, instead of failing", .form = WEB_PLAIN},
};
static const struct web_type calendar_list_request_web = {&calendar_list_request_type, calendar_list_request_fields, ""};

static const struct web_field calendar_list_reply_fields[] = {
    {.name = "calendars", .doc = "", .form = WEB_PLAIN, .type = &calendar_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "missing_shards", .doc = "with `partial`: the number of shards that this page leaves out", .form = WEB_PLAIN},
};
static const struct web_type calendar_list_reply_web = {&calendar_list_reply_type, calendar_list_reply_fields, ""};

static const struct web_field calendar_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type calendar_request_web = {&calendar_request_type, calendar_request_fields, ""};

static const struct web_field calendar_update_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "url", .doc = "empty: stop importing", .form = WEB_PLAIN},
    {.name = "key", .doc = "a new secret, which revokes the old address; empty: stop exporting", .form = WEB_PLAIN},
    {.name = "ignore_blocks", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type calendar_update_request_web = {&calendar_update_request_type, calendar_update_request_fields, "Absent fields stay as they are."};

static const struct web_field calendar_remove_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type calendar_remove_reply_web = {&calendar_remove_reply_type, calendar_remove_reply_fields, ""};

static const struct web_field calendar_fetch_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "accept_empty", .doc = "the portal really has no bookings left: let an empty feed cancel them", .form = WEB_PLAIN},
};
static const struct web_type calendar_fetch_request_web = {&calendar_fetch_request_type, calendar_fetch_request_fields, ""};

static const struct web_field calendar_conflicts_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "calendar", .doc = "only the conflicts of this calendar", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type calendar_conflicts_request_web = {&calendar_conflicts_request_type, calendar_conflicts_request_fields, ""};

static const struct web_field calendar_conflict_fields[] = {
    {.name = "calendar", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "names it in calendar.Dismiss", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "portal", .doc = "", .form = WEB_PLAIN},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "offer_name", .doc = "", .form = WEB_PLAIN},
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "arrival", .doc = "the portal's dates", .form = WEB_DAY},
    {.name = "departure", .doc = "", .form = WEB_DAY},
    {.name = "reservation", .doc = "the booking that was made for it", .form = WEB_PLAIN},
    {.name = "reason", .doc = "the reason code of the refusal, such as SOLD_OUT", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type calendar_conflict_web = {&calendar_conflict_type, calendar_conflict_fields, "A stay of a portal that the bookings here do not match."};

static const struct web_field calendar_conflicts_reply_fields[] = {
    {.name = "conflicts", .doc = "", .form = WEB_PLAIN, .type = &calendar_conflict_web},
    {.name = "total", .doc = "on all pages together", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type calendar_conflicts_reply_web = {&calendar_conflicts_reply_type, calendar_conflicts_reply_fields, ""};

static const struct web_field calendar_dismiss_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type calendar_dismiss_request_web = {&calendar_dismiss_request_type, calendar_dismiss_request_fields, ""};

static const struct web_field calendar_export_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "key", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type calendar_export_request_web = {&calendar_export_request_type, calendar_export_request_fields, ""};

static const struct web_field calendar_event_fields[] = {
    {.name = "uid", .doc = "", .form = WEB_PLAIN},
    {.name = "summary", .doc = "", .form = WEB_PLAIN},
    {.name = "stamp_at", .doc = "", .form = WEB_TIME},
    {.name = "arrival", .doc = "", .form = WEB_DAY},
    {.name = "departure", .doc = "", .form = WEB_DAY},
    {.name = "start_at", .doc = "", .form = WEB_TIME},
    {.name = "end_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type calendar_event_web = {&calendar_event_type, calendar_event_fields, "A VEVENT of an export. It has either days or times."};

static const struct web_field calendar_export_reply_fields[] = {
    {.name = "events", .doc = "", .form = WEB_PLAIN, .type = &calendar_event_web},
    {.name = "name", .doc = "of a staff calendar: the provider's name", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type calendar_export_reply_web = {&calendar_export_reply_type, calendar_export_reply_fields, ""};

static const struct web_field catalog_list_request_fields[] = {
    {.name = "what", .doc = "default: offers", .form = WEB_PLAIN},
    {.name = "kind", .doc = "provider-kind or offer-kind", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "for offers only", .form = WEB_PLAIN},
    {.name = "price_min_minor", .doc = "for offers only", .form = WEB_PLAIN},
    {.name = "price_max_minor", .doc = "for offers only", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "mine", .doc = "only from providers that the caller is a member of", .form = WEB_PLAIN},
    {.name = "after", .doc = "cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data", .form = WEB_TOKEN},
    {.name = "archived", .doc = "whether to list archived offers; default: exclude", .form = WEB_PLAIN},
    {.name = "partial", .doc = "leave out shards that have lost their majority, instead of failing", .form = WEB_PLAIN},
};
static const struct web_type catalog_list_request_web = {&catalog_list_request_type, catalog_list_request_fields, ""};

static const struct web_field zone_change_fields[] = {
    {.name = "at_s", .doc = "seconds since 1970", .form = WEB_PLAIN},
    {.name = "offset_s", .doc = "the UTC offset from then on", .form = WEB_PLAIN},
};
static const struct web_type zone_change_web = {&zone_change_type, zone_change_fields, ""};

static const struct web_field time_zone_fields[] = {
    {.name = "name", .doc = "an IANA name such as \"Europe/London\"", .form = WEB_PLAIN},
    {.name = "offset_s", .doc = "seconds ahead of UTC before the first change", .form = WEB_PLAIN},
    {.name = "changes", .doc = "ascending", .form = WEB_PLAIN, .type = &zone_change_web},
};
static const struct web_type time_zone_web = {&time_zone_type, time_zone_fields, "A provider's time zone, stored with its rules. Replicas and clients use this copy, never their own zone files."};

static const struct web_field opening_time_fields[] = {
    {.name = "days", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
    {.name = "from_minute", .doc = "since midnight", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "a value above 1440 means after midnight on the following day", .form = WEB_PLAIN},
};
static const struct web_type opening_time_web = {&opening_time_type, opening_time_fields, "A period in which a kitchen takes orders and guests are seated, in the provider's time zone."};

static const struct web_field opening_exception_fields[] = {
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; default: the first day", .form = WEB_DAY},
    {.name = "from_minute", .doc = "since midnight", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "a value above 1440 means after midnight on the following day", .form = WEB_PLAIN},
};
static const struct web_type opening_exception_web = {&opening_exception_type, opening_exception_fields, "Days on which the weekly hours do not apply. Without minutes they are closed. A day with several exceptions is open in all their periods, unless one of them closes it."};

static const struct web_field opening_fields[] = {
    {.name = "times", .doc = "empty: always open", .form = WEB_PLAIN, .type = &opening_time_web},
    {.name = "last_orders_minutes", .doc = "the last order is taken this long before closing", .form = WEB_PLAIN},
    {.name = "ready_minutes", .doc = "the promised preparation time, unless the kitchen sets another", .form = WEB_PLAIN},
    {.name = "exceptions", .doc = "closed days, and days with other hours", .form = WEB_PLAIN, .type = &opening_exception_web},
};
static const struct web_type opening_web = {&opening_type, opening_fields, ""};

static const struct web_field delivery_area_fields[] = {
    {.name = "within_m", .doc = "", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type delivery_area_web = {&delivery_area_type, delivery_area_fields, "A delivery radius around the provider, in metres, and its delivery fee. For British postcodes that are in no delivery zone."};

static const struct web_field delivery_fields[] = {
    {.name = "place", .doc = "the provider's location", .form = WEB_PLAIN, .type = &location_web},
    {.name = "areas", .doc = "from nearest to farthest; empty: no delivery", .form = WEB_PLAIN, .type = &delivery_area_web},
    {.name = "unverified", .doc = "also deliver to postcodes that could not be verified, if their location is known", .form = WEB_PLAIN},
};
static const struct web_type delivery_web = {&delivery_type, delivery_fields, ""};

static const struct web_field turn_time_fields[] = {
    {.name = "people", .doc = "for parties of up to this size", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "rounded up to whole slots", .form = WEB_PLAIN},
};
static const struct web_type turn_time_web = {&turn_time_type, turn_time_fields, "How long a party keeps its table."};

static const struct web_field weekly_period_fields[] = {
    {.name = "days", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
    {.name = "from_minute", .doc = "since midnight", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "a value above 1440 means after midnight on the following day", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "default: from the beginning", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; default: without end", .form = WEB_DAY},
};
static const struct web_type weekly_period_web = {&weekly_period_type, weekly_period_fields, "A time that repeats every week, in the provider's time zone. It belongs to the day on which it begins."};

static const struct web_field seating_shift_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "period", .doc = "", .form = WEB_PLAIN, .type = &weekly_period_web},
    {.name = "turn_times", .doc = "", .form = WEB_PLAIN, .type = &turn_time_web},
    {.name = "pacing", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type seating_shift_web = {&seating_shift_type, seating_shift_fields, "Turn times and pacing for parties that arrive in a period, such as lunch. What it leaves out is as at other times."};

static const struct web_field seating_fields[] = {
    {.name = "turn_times", .doc = "smallest party first; the last also applies to larger parties. Without any, a customer can book up to 12 hours", .form = WEB_PLAIN, .type = &turn_time_web},
    {.name = "pacing", .doc = "the most guests who arrive in one quarter hour; default: no limit", .form = WEB_PLAIN},
    {.name = "shifts", .doc = "if several include a time, the last one applies", .form = WEB_PLAIN, .type = &seating_shift_web},
};
static const struct web_type seating_web = {&seating_type, seating_fields, "A restaurant's rules for all its tables. They bind customers, but not its staff."};

static const struct web_field delivery_zone_fields[] = {
    {.name = "prefixes", .doc = "how its postcodes begin, such as \"101\" or \"SW1\"", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "minimum_minor", .doc = "the least that a customer's lines must cost, before any discount", .form = WEB_PLAIN},
};
static const struct web_type delivery_zone_web = {&delivery_zone_type, delivery_zone_fields, "Where a provider delivers, in any country. The zone with the longest matching prefix applies."};

static const struct web_field menu_settings_fields[] = {
    {.name = "sections", .doc = "the order of the sections; others follow, in the order of their first dishes", .form = WEB_PLAIN},
    {.name = "handovers", .doc = "what customers may choose; default: all", .form = WEB_SET, .set = &handover_enum},
    {.name = "days_ahead", .doc = "customers may order this many business days ahead; 0: only for today; default 7", .form = WEB_PLAIN},
    {.name = "day_start_minute", .doc = "a business day begins no earlier than this many minutes after midnight; default 0", .form = WEB_PLAIN},
    {.name = "paused_until_at", .doc = "the kitchen starts no customer's order before this time", .form = WEB_TIME},
    {.name = "guest_orders", .doc = "customers without an account may order, while fewer than this many of their orders wait to be accepted; absent: they may not", .form = WEB_PLAIN},
    {.name = "delivery_zones", .doc = "where it delivers, by postcode prefixes", .form = WEB_PLAIN, .type = &delivery_zone_web},
    {.name = "orders_per_quarter", .doc = "customers cannot order for a quarter hour in which this many unfinished orders are due; absent: no limit", .form = WEB_PLAIN},
};
static const struct web_type menu_settings_web = {&menu_settings_type, menu_settings_fields, "How a provider's menu is arranged and how it takes orders."};

static const struct web_field provider_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "the placement group, which cannot be changed; absent: the provider is in no group", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "owner", .doc = "the owner, whose staff may change the provider", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "updated_at", .doc = "", .form = WEB_TIME},
    {.name = "zone", .doc = "determines the dates of nights; default: UTC", .form = WEB_ZONE, .type = &time_zone_web},
    {.name = "opening", .doc = "absent: orders are taken at any time", .form = WEB_PLAIN, .type = &opening_web},
    {.name = "delivery", .doc = "the delivery areas and their fees", .form = WEB_PLAIN, .type = &delivery_web},
    {.name = "tax_number", .doc = "printed on receipts", .form = WEB_PLAIN},
    {.name = "members", .doc = "stored only: the number of members; absent: the provider predates memberships", .form = WEB_PLAIN},
    {.name = "mails_per_day", .doc = "the daily limit per address; absent: 10 for guests without an account, 50 for users", .form = WEB_PLAIN},
    {.name = "contact_days", .doc = "bookings and orders are made anonymous this many days after they end; absent: never", .form = WEB_PLAIN},
    {.name = "seating", .doc = "turn times and pacing", .form = WEB_PLAIN, .type = &seating_web},
    {.name = "menu", .doc = "the order of sections, and rules for orders", .form = WEB_PLAIN, .type = &menu_settings_web},
    {.name = "telephone", .doc = "", .form = WEB_PLAIN},
    {.name = "short_name", .doc = "for its web address; unique in the cluster", .form = WEB_PLAIN},
    {.name = "photos", .doc = "in replies only: the cover photo first", .form = WEB_PLAIN, .type = &photo_web},
    {.name = "email", .doc = "public. Guests' replies go here, and so do notifications of bookings", .form = WEB_PLAIN},
    {.name = "notify", .doc = "which notifications go to `email`; default: all", .form = WEB_PLAIN},
    {.name = "language", .doc = "of notifications, and of mails to guests who name none; default: \"en\"", .form = WEB_PLAIN},
    {.name = "reminder_hours", .doc = "guests are reminded this long before a visit; 0: never; default: 24", .form = WEB_PLAIN},
    {.name = "embed_origins", .doc = "the sites that may show its booking form in a frame", .form = WEB_PLAIN},
    {.name = "suspended_at", .doc = "since when an operator has suspended it: it sells nothing", .form = WEB_TIME},
    {.name = "logo", .doc = "in replies only: it is not among `photos`", .form = WEB_PLAIN, .type = &photo_web},
};
static const struct web_type provider_web = {&provider_type, provider_fields, ""};

static const struct web_field policy_fields[] = {
    {.name = "customer_limit", .doc = "the most units that one customer may hold or book; 0 or absent: no limit", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "default 600000", .form = WEB_PLAIN},
    {.name = "cancel_window_buckets", .doc = "a cancellation is late when fewer than this many buckets remain before the first booked one", .form = WEB_PLAIN},
    {.name = "cancel_window_ms", .doc = "a cancellation is late once this much time has passed since booking; 0 or absent: no limit", .form = WEB_PLAIN},
    {.name = "cancel_fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "overbooking", .doc = "units above capacity that may be sold per bucket", .form = WEB_PLAIN},
    {.name = "approval", .doc = "", .form = WEB_PLAIN},
    {.name = "sell_past", .doc = "customers may book past nights and hours. Set for an offer that is entirely in the past when saved: its buckets are numbers, not dates", .form = WEB_PLAIN},
    {.name = "least_buckets", .doc = "the minimum stay, in consecutive nights or hours", .form = WEB_PLAIN},
    {.name = "answer_ttl_ms", .doc = "the time for the provider to answer a request (default: a day), and for a guest to confirm a place from the waiting list (default: an hour)", .form = WEB_PLAIN},
    {.name = "cancel_hour", .doc = "for nights: the hour, in the provider's time zone, at which free cancellation ends; default: the end of that day", .form = WEB_PLAIN},
    {.name = "guests", .doc = "customers without an account may book", .form = WEB_PLAIN},
    {.name = "prepaid", .doc = "a customer's booking is confirmed, or their order accepted, only once it is paid", .form = WEB_PLAIN},
    {.name = "guest_units", .doc = "the most units in one booking without an account (one room for one night is one unit); default 30", .form = WEB_PLAIN},
    {.name = "guest_daily_units", .doc = "the most unpaid units that all customers without an account may take in 24 hours; default: the capacity for 31 nights, or for 7 days of hours or slots, and at least 100", .form = WEB_PLAIN},
    {.name = "guest_percent", .doc = "the percentage of each night, hour or slot that customers without an account may have unpaid, rounded up; default: no limit", .form = WEB_PLAIN},
    {.name = "max_stay", .doc = "the maximum stay, in consecutive nights, hours or slots", .form = WEB_PLAIN},
    {.name = "min_notice_minutes", .doc = "customers book at least this long before a stay begins; for nights, before the end of the day of arrival", .form = WEB_PLAIN},
    {.name = "max_notice_days", .doc = "customers book at most this many days before the day of arrival", .form = WEB_PLAIN},
    {.name = "opening_hours", .doc = "for hours and timed slots. true: customers book only within the provider's opening hours; false: at any time. Default: timed slots must begin within them, and hours follow only their exceptions by date", .form = WEB_PLAIN},
};
static const struct web_type policy_web = {&policy_type, policy_fields, ""};

static const struct web_field offer_price_fields[] = {
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "default: from the beginning", .form = WEB_FROM},
    {.name = "to", .doc = "inclusive; default: to the end", .form = WEB_TO_BY_LAST},
    {.name = "days", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
    {.name = "from_minute", .doc = "for hours and slots: only from this time of day, in minutes since midnight. An update that repeats the list without any times keeps them", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "and until this one; a value above 1440 means after midnight on the following day", .form = WEB_PLAIN},
};
static const struct web_type offer_price_web = {&offer_price_type, offer_price_fields, "A price for certain days, such as a season or weekends. If several prices match a day, the last one applies."};

static const struct web_field offer_choice_fields[] = {
    {.name = "name", .doc = "unique within the offer", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "added to the offer's price", .form = WEB_PLAIN},
    {.name = "gone", .doc = "currently unavailable", .form = WEB_PLAIN},
    {.name = "allergens", .doc = "what it adds to those of the dish; empty: none; absent: not stated", .form = WEB_SET, .set = &allergen_enum},
    {.name = "sold_out_day", .doc = "it is sold out on this business day", .form = WEB_DAY},
};
static const struct web_type offer_choice_web = {&offer_choice_type, offer_choice_fields, "One choice for a dish, such as a size or an extra."};

static const struct web_field offer_option_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "least", .doc = "the minimum number of choices; default 0", .form = WEB_PLAIN},
    {.name = "most", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "choices", .doc = "", .form = WEB_PLAIN, .type = &offer_choice_web},
};
static const struct web_type offer_option_web = {&offer_option_type, offer_option_fields, ""};

static const struct web_field metadata_entry_fields[] = {
    {.name = "key", .doc = "", .form = WEB_PLAIN},
    {.name = "value", .doc = "empty in a request: remove the key", .form = WEB_PLAIN},
};
static const struct web_type metadata_entry_web = {&metadata_entry_type, metadata_entry_fields, "A key and a value that a program attaches to an object. Over HTTP, a list of them is one JSON object."};

static const struct web_field terms_charge_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "value", .doc = "the amount in minor units, the percentage, or the number of nights", .form = WEB_PLAIN},
};
static const struct web_type terms_charge_web = {&terms_charge_type, terms_charge_fields, "A sum that depends on a stay. It is never more than the stay's price."};

static const struct web_field cancel_step_fields[] = {
    {.name = "hours_before", .doc = "absent: from the moment of booking on", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "value", .doc = "the amount in minor units, the percentage, or the number of nights", .form = WEB_PLAIN},
};
static const struct web_type cancel_step_web = {&cancel_step_type, cancel_step_fields, "From a time before arrival on, cancelling costs this much."};

static const struct web_field sale_terms_fields[] = {
    {.name = "deposit", .doc = "what a customer must pay before the booking is confirmed", .form = WEB_PLAIN, .type = &terms_charge_web},
    {.name = "cancellation", .doc = "the earliest first. They replace the policy's cancellation terms; an empty list makes cancelling free", .form = WEB_PLAIN, .type = &cancel_step_web},
    {.name = "no_show", .doc = "what a guest who does not come owes; absent: the whole price", .form = WEB_PLAIN, .type = &terms_charge_web},
    {.name = "deadline_hour", .doc = "for nights: the hour on the day of arrival from which the steps count back; default 24", .form = WEB_PLAIN},
};
static const struct web_type sale_terms_web = {&sale_terms_type, sale_terms_fields, "The terms of an offer or a rate plan. A rate plan has the offer's value of each field that it leaves out."};

static const struct web_field rate_plan_fields[] = {
    {.name = "code", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "percent", .doc = "negative for a reduction", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "for each unit; negative for a reduction", .form = WEB_PLAIN},
    {.name = "adult_minor", .doc = "for each adult", .form = WEB_PLAIN},
    {.name = "includes", .doc = "nightly extras that the price includes; their value is shown at their own VAT rate", .form = WEB_PLAIN},
    {.name = "terms", .doc = "its deposit, cancellation steps and no-show fee, where they differ from the offer's", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "group", .doc = "only customers in this group may choose it. In an update, empty: anybody; absent: as before", .form = WEB_PLAIN},
};
static const struct web_type rate_plan_web = {&rate_plan_type, rate_plan_fields, "Another way to buy an offer, such as \"flexible with breakfast\". It shares the offer's stock. Its price for one unit and one night, hour or slot is the offer's price, plus the percentage of that, plus the amounts."};

static const struct web_field child_band_fields[] = {
    {.name = "max_age", .doc = "inclusive", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "for each night, hour or slot", .form = WEB_PLAIN},
};
static const struct web_type child_band_web = {&child_band_type, child_band_fields, "The price of a child up to an age."};

static const struct web_field occupancy_fields[] = {
    {.name = "base_adults", .doc = "the number of adults that the offer's price includes", .form = WEB_PLAIN},
    {.name = "extra_adult_minor", .doc = "added for each further adult", .form = WEB_PLAIN},
    {.name = "single_reduction_minor", .doc = "deducted for a unit with one adult, if the price includes more", .form = WEB_PLAIN},
    {.name = "children", .doc = "by ascending age. A child that is older than the last band counts as an adult", .form = WEB_PLAIN, .type = &child_band_web},
};
static const struct web_type occupancy_web = {&occupancy_type, occupancy_fields, "How the price of one unit depends on its guests. All amounts are for one night, hour or slot."};

static const struct web_field city_tax_rule_fields[] = {
    {.name = "rate", .doc = "adds this share of the room's price, after discounts and without VAT and extras. Only with `per` night", .form = WEB_PLAIN},
    {.name = "max_nights", .doc = "later nights of a stay are free", .form = WEB_PLAIN},
};
static const struct web_type city_tax_rule_web = {&city_tax_rule_type, city_tax_rule_fields, "How a city tax differs from a fixed price for every night."};

static const struct web_field extra_fields[] = {
    {.name = "code", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "per", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "the VAT rate included in its price; default: none", .form = WEB_PLAIN},
    {.name = "mandatory", .doc = "every booking has it, and promotion codes do not reduce it", .form = WEB_PLAIN},
    {.name = "min_age", .doc = "younger children are not counted as persons", .form = WEB_PLAIN},
    {.name = "city_tax", .doc = "it is not owed for nights that the guest does not sleep; absent in an update: as before", .form = WEB_PLAIN},
    {.name = "rule", .doc = "of a nightly city tax. An update without `city_tax` keeps it", .form = WEB_PLAIN, .type = &city_tax_rule_web},
};
static const struct web_type extra_web = {&extra_type, extra_fields, "Something that is sold with an offer, such as breakfast, parking or a city tax."};

static const struct web_field offer_label_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type offer_label_web = {&offer_label_type, offer_label_fields, "The name and VAT rate of an offer."};

static const struct web_field day_span_fields[] = {
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive", .form = WEB_DAY},
};
static const struct web_type day_span_web = {&day_span_type, day_span_fields, ""};

static const struct web_field dish_fields[] = {
    {.name = "section", .doc = "its section of the menu; absent: it comes after all sections", .form = WEB_PLAIN},
    {.name = "position", .doc = "lower numbers come first in a section; absent: last, oldest first", .form = WEB_PLAIN},
    {.name = "allergens", .doc = "empty: none; absent: not stated", .form = WEB_SET, .set = &allergen_enum},
    {.name = "daily_stock", .doc = "the most portions in one business day; absent: only the capacity limits it", .form = WEB_PLAIN},
    {.name = "sold_out_day", .doc = "it is sold out on this business day", .form = WEB_DAY},
    {.name = "eat_in_tax_rate", .doc = "the VAT rate in an order for a table; default: the offer's tax_rate", .form = WEB_PLAIN},
};
static const struct web_type dish_web = {&dish_type, dish_fields, "What a dish has besides the fields of every offer. A quota that dishes share can have daily stock and be sold out, too. For other kinds of offer, these two fields have no effect."};

static const struct web_field offer_archive_fields[] = {
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "state", .doc = "the state that it gets again when it is restored", .form = WEB_PLAIN},
};
static const struct web_type offer_archive_web = {&offer_archive_type, offer_archive_fields, "An archived offer is closed, and is left out of lists."};

static const struct web_field offer_warning_fields[] = {
    {.name = "field", .doc = "", .form = WEB_PLAIN},
    {.name = "message", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type offer_warning_web = {&offer_warning_type, offer_warning_fields, "A setting that is valid, but does not do what it seems to do."};

static const struct web_field opening_period_fields[] = {
    {.name = "from_minute", .doc = "since midnight", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "a value above 1440 means after midnight on the following day", .form = WEB_PLAIN},
};
static const struct web_type opening_period_web = {&opening_period_type, opening_period_fields, ""};

static const struct web_field resource_use_fields[] = {
    {.name = "resources", .doc = "all of these: any names, or the names of another offer's rooms, courts or tables", .form = WEB_PLAIN},
    {.name = "before_minutes", .doc = "the buffer before each booking", .form = WEB_PLAIN},
    {.name = "after_minutes", .doc = "the buffer after it", .form = WEB_PLAIN},
    {.name = "day_period", .doc = "for an offer by the night or day: the hours that it takes. Default: noon to noon for a room, otherwise the whole day", .form = WEB_PLAIN, .type = &opening_period_web},
    {.name = "sessions", .doc = "for a class: customers book exactly one of these times, and the resources are kept for them", .form = WEB_PLAIN, .type = &weekly_period_web},
};
static const struct web_type resource_use_web = {&resource_use_type, resource_use_fields, "What a booking of an offer takes, and for how long. Offers that name the same resource share one calendar."};

static const struct web_field group_rule_fields[] = {
    {.name = "group", .doc = "absent: customers for whom no other rule gives a value", .form = WEB_PLAIN},
    {.name = "days_ahead", .doc = "they book at most this many days ahead, in place of policy.max_notice_days", .form = WEB_PLAIN},
    {.name = "max_bookings", .doc = "their coming bookings, over all the provider's offers that have such a limit; 0: they cannot book", .form = WEB_PLAIN},
};
static const struct web_type group_rule_web = {&group_rule_type, group_rule_fields, "What an offer allows a group. A customer has the most generous value of each field among the rules that apply."};

static const struct web_field offer_closure_fields[] = {
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment after it", .form = WEB_TIME},
    {.name = "reason", .doc = "public", .form = WEB_PLAIN},
};
static const struct web_type offer_closure_web = {&offer_closure_type, offer_closure_fields, "A period in which customers cannot book an offer."};

static const struct web_field party_price_fields[] = {
    {.name = "least_people", .doc = "smaller parties do not pay it", .form = WEB_PLAIN},
    {.name = "person_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type party_price_web = {&party_price_type, party_price_fields, "A price for each guest of a large party, once for the booking. With a deposit of 100 %, it is a deposit for each person."};

static const struct web_field tax_change_fields[] = {
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "extra", .doc = "default: the offer itself", .form = WEB_PLAIN},
};
static const struct web_type tax_change_web = {&tax_change_type, tax_change_fields, "The VAT rate of what is provided from a day on. Prices include VAT, and stay the same."};

static const struct web_field offer_fields[] = {
    {.name = "id", .doc = "has the same placement hash as the provider's id", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "for one unit in one bucket", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "bucket_kind", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "inclusive", .form = WEB_TO_BY_LAST},
    {.name = "capacity", .doc = "the default for every bucket; AdjustCapacity overrides it for individual buckets", .form = WEB_PLAIN},
    {.name = "policy", .doc = "", .form = WEB_PLAIN, .type = &policy_web},
    {.name = "quota", .doc = "another offer of the same provider whose capacity each booking also uses", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "updated_at", .doc = "", .form = WEB_TIME},
    {.name = "prices", .doc = "prices for certain days; price_minor applies on all others", .form = WEB_PLAIN, .type = &offer_price_web},
    {.name = "options", .doc = "the options of a dish, such as sizes and extras", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "tax_rate", .doc = "the VAT rate included in the prices; default: none", .form = WEB_PLAIN},
    {.name = "slot_minutes", .doc = "the length of a slot; absent: slots are numbers, not times", .form = WEB_PLAIN},
    {.name = "people", .doc = "how many people one unit (such as a table) holds; absent: not checked", .form = WEB_PLAIN},
    {.name = "metadata", .doc = "in replies only: the provider's own keys and values, for its owner and staff", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "decimals", .doc = "in replies only: the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "units", .doc = "the number of its named rooms or tables, set by units.Add and units.Remove; absent: it never had any", .form = WEB_PLAIN},
    {.name = "start_minute", .doc = "the minute of the hour in UTC at which hours or slots begin: 30 for full hours in India; default 0", .form = WEB_PLAIN},
    {.name = "rate_plans", .doc = "other ways to buy it, besides its standard rate", .form = WEB_PLAIN, .type = &rate_plan_web},
    {.name = "occupancy", .doc = "prices by the number of adults and children", .form = WEB_PLAIN, .type = &occupancy_web},
    {.name = "extras", .doc = "what is sold with it, such as breakfast", .form = WEB_PLAIN, .type = &extra_web},
    {.name = "original", .doc = "stored only: once its name or VAT rate has changed, those of the reservations that store no lines", .form = WEB_PLAIN, .type = &offer_label_web},
    {.name = "terms", .doc = "its deposit, cancellation steps and no-show fee", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "set_days", .doc = "the first and last day that have a price or restriction of their own; catalog.SetDays changes it", .form = WEB_PLAIN, .type = &day_span_web},
    {.name = "dish", .doc = "section, allergens and daily stock", .form = WEB_PLAIN, .type = &dish_web},
    {.name = "sale_days", .doc = "customers can book only this many days, counted from today in the provider's time zone", .form = WEB_PLAIN},
    {.name = "archived", .doc = "", .form = WEB_PLAIN, .type = &offer_archive_web},
    {.name = "photos", .doc = "in replies only: the cover photo first", .form = WEB_PLAIN, .type = &photo_web},
    {.name = "warnings", .doc = "in replies only: present when the owner reads this one offer", .form = WEB_PLAIN, .type = &offer_warning_web},
    {.name = "use", .doc = "the resources that it takes, its buffers and its sessions", .form = WEB_PLAIN, .type = &resource_use_web},
    {.name = "group_rules", .doc = "how far ahead and how often customer groups may book", .form = WEB_PLAIN, .type = &group_rule_web},
    {.name = "closures", .doc = "periods in which customers cannot book; catalog.Close changes them", .form = WEB_PLAIN, .type = &offer_closure_web},
    {.name = "party_price", .doc = "for tables: what each guest of a large party pays", .form = WEB_PLAIN, .type = &party_price_web},
    {.name = "tax_changes", .doc = "from catalog.ChangeTax; the last one that has begun applies", .form = WEB_PLAIN, .type = &tax_change_web},
};
static const struct web_type offer_web = {&offer_type, offer_fields, ""};

static const struct web_field catalog_list_reply_fields[] = {
    {.name = "providers", .doc = "", .form = WEB_PLAIN, .type = &provider_web},
    {.name = "offers", .doc = "", .form = WEB_PLAIN, .type = &offer_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards", .form = WEB_TOKEN},
    {.name = "missing_shards", .doc = "with `partial`: the number of shards that this page leaves out", .form = WEB_PLAIN},
};
static const struct web_type catalog_list_reply_web = {&catalog_list_reply_type, catalog_list_reply_fields, ""};

static const struct web_field catalog_get_request_fields[] = {
    {.name = "id", .doc = "the id of a provider or an offer", .form = WEB_PLAIN},
};
static const struct web_type catalog_get_request_web = {&catalog_get_request_type, catalog_get_request_fields, ""};

static const struct web_field catalog_get_reply_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN, .type = &provider_web},
    {.name = "offer", .doc = "", .form = WEB_PLAIN, .type = &offer_web},
};
static const struct web_type catalog_get_reply_web = {&catalog_get_reply_type, catalog_get_reply_fields, ""};

static const struct web_field put_provider_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "owner", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "the version to replace; 0 or absent: create a new one", .form = WEB_PLAIN},
    {.name = "zone", .doc = "absent: unchanged", .form = WEB_ZONE, .type = &time_zone_web},
    {.name = "opening", .doc = "absent: unchanged", .form = WEB_PLAIN, .type = &opening_web},
    {.name = "delivery", .doc = "absent: unchanged", .form = WEB_PLAIN, .type = &delivery_web},
    {.name = "tax_number", .doc = "absent: unchanged", .form = WEB_PLAIN},
    {.name = "mails_per_day", .doc = "the daily limit of mails to one address; absent: unchanged", .form = WEB_PLAIN},
    {.name = "contact_days", .doc = "make bookings and orders anonymous this many days after they end; 0: never; absent: unchanged", .form = WEB_PLAIN},
    {.name = "clear", .doc = "the fields to remove before the others are applied", .form = WEB_PLAIN},
    {.name = "seating", .doc = "turn times and pacing; absent: unchanged", .form = WEB_PLAIN, .type = &seating_web},
    {.name = "menu", .doc = "the order of sections, and rules for orders", .form = WEB_PLAIN, .type = &menu_settings_web},
    {.name = "telephone", .doc = "absent: unchanged", .form = WEB_PLAIN},
    {.name = "email", .doc = "public. Guests' replies go here, and so do notifications of bookings", .form = WEB_PLAIN},
    {.name = "notify", .doc = "which notifications go to `email`; default: all", .form = WEB_PLAIN},
    {.name = "language", .doc = "of notifications, and of mails to guests who name none; default: \"en\"", .form = WEB_PLAIN},
    {.name = "reminder_hours", .doc = "guests are reminded this long before a visit; 0: never; default: 24", .form = WEB_PLAIN},
    {.name = "embed_origins", .doc = "the sites that may show its booking form in a frame", .form = WEB_PLAIN},
    {.name = "bookings_keep", .doc = "required if the new zone gives coming bookings another local time", .form = WEB_PLAIN},
};
static const struct web_type put_provider_request_web = {&put_provider_request_type, put_provider_request_fields, ""};

static const struct web_field delivery_patch_fields[] = {
    {.name = "place", .doc = "", .form = WEB_PLAIN, .type = &location_web},
    {.name = "areas", .doc = "", .form = WEB_PLAIN, .type = &delivery_area_web},
    {.name = "unverified", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type delivery_patch_web = {&delivery_patch_type, delivery_patch_fields, "A provider that does not deliver yet needs both place and areas."};

static const struct web_field patch_provider_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "cannot be changed", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "owner", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse with STALE_VERSION unless this is the current version", .form = WEB_PLAIN},
    {.name = "zone", .doc = "see bookings_keep", .form = WEB_ZONE, .type = &time_zone_web},
    {.name = "opening", .doc = "", .form = WEB_PLAIN, .type = &opening_web},
    {.name = "delivery", .doc = "", .form = WEB_PLAIN, .type = &delivery_patch_web},
    {.name = "tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "mails_per_day", .doc = "the daily limit of mails to one address", .form = WEB_PLAIN},
    {.name = "contact_days", .doc = "make bookings and orders anonymous this many days after they end; 0: never", .form = WEB_PLAIN},
    {.name = "clear", .doc = "the fields to remove before the others are applied", .form = WEB_PLAIN},
    {.name = "seating", .doc = "turn times and pacing", .form = WEB_PLAIN, .type = &seating_web},
    {.name = "menu", .doc = "the order of sections, and rules for orders", .form = WEB_PLAIN, .type = &menu_settings_web},
    {.name = "telephone", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "public. Guests' replies go here, and so do notifications of bookings", .form = WEB_PLAIN},
    {.name = "notify", .doc = "which notifications go to `email`; default: all", .form = WEB_PLAIN},
    {.name = "language", .doc = "of notifications, and of mails to guests who name none; default: \"en\"", .form = WEB_PLAIN},
    {.name = "reminder_hours", .doc = "guests are reminded this long before a visit; 0: never; default: 24", .form = WEB_PLAIN},
    {.name = "embed_origins", .doc = "the sites that may show its booking form in a frame", .form = WEB_PLAIN},
    {.name = "bookings_keep", .doc = "required if the new zone gives coming bookings another local time", .form = WEB_PLAIN},
};
static const struct web_type patch_provider_request_web = {&patch_provider_request_type, patch_provider_request_fields, "Absent fields stay as they are."};

static const struct web_field set_hours_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; default: the first day", .form = WEB_DAY},
    {.name = "closed", .doc = "", .form = WEB_PLAIN},
    {.name = "times", .doc = "the opening hours of each of these days", .form = WEB_PLAIN, .type = &opening_period_web},
    {.name = "usual", .doc = "return to the weekly hours", .form = WEB_PLAIN},
};
static const struct web_type set_hours_request_web = {&set_hours_request_type, set_hours_request_fields, "Replaces the hours of some days. Give exactly one of closed, times and usual."};

static const struct web_field put_offer_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "default: open when new, else unchanged", .form = WEB_PLAIN},
    {.name = "bucket_kind", .doc = "default: slot", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_LAST},
    {.name = "capacity", .doc = "4294967295: unlimited. Over HTTP, a new dish may leave it out and is then unlimited", .form = WEB_PLAIN},
    {.name = "policy", .doc = "", .form = WEB_PLAIN, .type = &policy_web},
    {.name = "quota", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "prices", .doc = "prices for certain days", .form = WEB_PLAIN, .type = &offer_price_web},
    {.name = "options", .doc = "the options of a dish, such as sizes and extras", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "tax_rate", .doc = "the VAT rate included in the prices", .form = WEB_PLAIN},
    {.name = "slot_minutes", .doc = "default: unchanged, if the bucket kind is unchanged", .form = WEB_PLAIN},
    {.name = "people", .doc = "how many people one unit holds", .form = WEB_PLAIN},
    {.name = "metadata", .doc = "replaces the provider's own keys and values; absent: unchanged", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "clear", .doc = "the fields to remove before the others are applied", .form = WEB_PLAIN},
    {.name = "start_minute", .doc = "the minute of the hour in UTC at which hours or slots begin: 0, 15, 30 or 45", .form = WEB_PLAIN},
    {.name = "rate_plans", .doc = "other ways to buy it, besides its standard rate", .form = WEB_PLAIN, .type = &rate_plan_web},
    {.name = "occupancy", .doc = "prices by the number of adults and children", .form = WEB_PLAIN, .type = &occupancy_web},
    {.name = "extras", .doc = "what is sold with it, such as breakfast", .form = WEB_PLAIN, .type = &extra_web},
    {.name = "terms", .doc = "its deposit, cancellation steps and no-show fee", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "dish", .doc = "section, allergens and daily stock", .form = WEB_PLAIN, .type = &dish_web},
    {.name = "sale_days", .doc = "customers can book only this many days, counted from today", .form = WEB_PLAIN},
    {.name = "use", .doc = "the resources that it takes, its buffers and its sessions", .form = WEB_PLAIN, .type = &resource_use_web},
    {.name = "group_rules", .doc = "how far ahead and how often customer groups may book", .form = WEB_PLAIN, .type = &group_rule_web},
    {.name = "party_price", .doc = "for tables: what each guest of a large party pays", .form = WEB_PLAIN, .type = &party_price_web},
};
static const struct web_type put_offer_request_web = {&put_offer_request_type, put_offer_request_fields, ""};

static const struct web_field patch_offer_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "cannot be changed", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "bucket_kind", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_LAST},
    {.name = "capacity", .doc = "", .form = WEB_PLAIN},
    {.name = "policy", .doc = "", .form = WEB_PLAIN, .type = &policy_web},
    {.name = "quota", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse with STALE_VERSION unless this is the current version", .form = WEB_PLAIN},
    {.name = "prices", .doc = "prices for certain days", .form = WEB_PLAIN, .type = &offer_price_web},
    {.name = "options", .doc = "the options of a dish, such as sizes and extras", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "tax_rate", .doc = "the VAT rate included in the prices", .form = WEB_PLAIN},
    {.name = "slot_minutes", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "how many people one unit holds", .form = WEB_PLAIN},
    {.name = "metadata", .doc = "the keys to change; an empty value removes one", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "clear", .doc = "the fields to remove before the others are applied", .form = WEB_PLAIN},
    {.name = "start_minute", .doc = "the minute of the hour in UTC at which hours or slots begin: 0, 15, 30 or 45", .form = WEB_PLAIN},
    {.name = "rate_plans", .doc = "other ways to buy it, besides its standard rate", .form = WEB_PLAIN, .type = &rate_plan_web},
    {.name = "occupancy", .doc = "prices by the number of adults and children", .form = WEB_PLAIN, .type = &occupancy_web},
    {.name = "extras", .doc = "what is sold with it, such as breakfast", .form = WEB_PLAIN, .type = &extra_web},
    {.name = "terms", .doc = "its deposit, cancellation steps and no-show fee", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "dish", .doc = "section, allergens and daily stock", .form = WEB_PLAIN, .type = &dish_web},
    {.name = "sale_days", .doc = "customers can book only this many days, counted from today", .form = WEB_PLAIN},
    {.name = "use", .doc = "the resources that it takes, its buffers and its sessions", .form = WEB_PLAIN, .type = &resource_use_web},
    {.name = "group_rules", .doc = "how far ahead and how often customer groups may book", .form = WEB_PLAIN, .type = &group_rule_web},
    {.name = "party_price", .doc = "for tables: what each guest of a large party pays", .form = WEB_PLAIN, .type = &party_price_web},
};
static const struct web_type patch_offer_request_web = {&patch_offer_request_type, patch_offer_request_fields, "Absent fields stay as they are."};

static const struct web_field set_offer_state_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type set_offer_state_request_web = {&set_offer_state_request_type, set_offer_state_request_fields, ""};

static const struct web_field archive_offer_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse with STALE_VERSION unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type archive_offer_request_web = {&archive_offer_request_type, archive_offer_request_fields, ""};

static const struct web_field copy_to_all_request_fields[] = {
    {.name = "id", .doc = "the offer to copy from", .form = WEB_PLAIN},
    {.name = "extras", .doc = "replace the other offers' extras", .form = WEB_PLAIN},
    {.name = "terms", .doc = "replace their prepayment, deposit, cancellation terms and no-show fee", .form = WEB_PLAIN},
};
static const struct web_type copy_to_all_request_web = {&copy_to_all_request_type, copy_to_all_request_fields, ""};

static const struct web_field copy_to_all_reply_fields[] = {
    {.name = "offers", .doc = "the other offers of the same kind, period and currency that are not archived", .form = WEB_PLAIN},
};
static const struct web_type copy_to_all_reply_web = {&copy_to_all_reply_type, copy_to_all_reply_fields, ""};

static const struct web_field adjust_capacity_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "capacity", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "absent: change the default capacity of all buckets", .form = WEB_FROM},
    {.name = "to", .doc = "default 1", .form = WEB_TO_BY_COUNT},
};
static const struct web_type adjust_capacity_request_web = {&adjust_capacity_request_type, adjust_capacity_request_fields, ""};

static const struct web_field avail_query_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "default 1", .form = WEB_TO_BY_COUNT},
};
static const struct web_type avail_query_web = {&avail_query_type, avail_query_fields, ""};

static const struct web_field avail_check_request_fields[] = {
    {.name = "queries", .doc = "all in one placement group", .form = WEB_PLAIN, .type = &avail_query_web},
};
static const struct web_type avail_check_request_web = {&avail_check_request_type, avail_check_request_fields, ""};

static const struct web_field avail_row_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_BUCKET},
    {.name = "total", .doc = "capacity plus overbooking", .form = WEB_PLAIN},
    {.name = "held", .doc = "", .form = WEB_PLAIN},
    {.name = "confirmed", .doc = "", .form = WEB_PLAIN},
    {.name = "waiting", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "the price of one unit, if the offer has prices for certain days", .form = WEB_PLAIN},
    {.name = "free", .doc = "the units that the caller can book; 0 if `past` or `closed`", .form = WEB_PLAIN},
    {.name = "shut", .doc = "outside the provider's opening hours: a customer's booking cannot start then, but one that started earlier may use the free units", .form = WEB_PLAIN},
    {.name = "past", .doc = "too late for the caller to book", .form = WEB_PLAIN},
    {.name = "closed", .doc = "the offer or its quota is paused or closed, or the day is closed to the caller", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "no_arrival", .doc = "the caller's stay cannot begin then: the day is closed to arrival, too near or too far ahead", .form = WEB_PLAIN},
    {.name = "min_stay", .doc = "the fewest nights, hours or slots of a stay of the caller's that begins then, if the offer has restrictions", .form = WEB_PLAIN},
    {.name = "max_stay", .doc = "the most", .form = WEB_PLAIN},
    {.name = "not_yet_on_sale", .doc = "beyond the offer's sale_days, so `free` is 0 for the caller", .form = WEB_PLAIN},
};
static const struct web_type avail_row_web = {&avail_row_type, avail_row_fields, ""};

static const struct web_field avail_check_reply_fields[] = {
    {.name = "rows", .doc = "", .form = WEB_PLAIN, .type = &avail_row_web},
};
static const struct web_type avail_check_reply_web = {&avail_check_reply_type, avail_check_reply_fields, ""};

static const struct web_field avail_list_free_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "default: the offer's first bucket", .form = WEB_FROM},
    {.name = "to", .doc = "default: the offer's last bucket", .form = WEB_TO_BY_LAST},
    {.name = "quantity", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "limit", .doc = "default 100", .form = WEB_PLAIN},
};
static const struct web_type avail_list_free_request_web = {&avail_list_free_request_type, avail_list_free_request_fields, ""};

static const struct web_field avail_list_free_reply_fields[] = {
    {.name = "at", .doc = "", .form = WEB_BUCKET},
    {.name = "next", .doc = "the start of the next page; absent on the last page", .form = WEB_BUCKET},
    {.name = "free", .doc = "the free units of each listed day, hour or slot", .form = WEB_PLAIN},
};
static const struct web_type avail_list_free_reply_web = {&avail_list_free_reply_type, avail_list_free_reply_fields, ""};

static const struct web_field avail_find_common_request_fields[] = {
    {.name = "offers", .doc = "all in one placement group", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "consecutive buckets; default 1", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "within_days", .doc = "also try the same time of day on this many days, beginning with the requested one", .form = WEB_PLAIN},
};
static const struct web_type avail_find_common_request_web = {&avail_find_common_request_type, avail_find_common_request_fields, ""};

static const struct web_field avail_find_common_reply_fields[] = {
    {.name = "found", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "free", .doc = "the largest quantity that is free then in all the offers", .form = WEB_PLAIN},
    {.name = "postponements", .doc = "with `within_days`: each number of days by which the request can be postponed so that it is free, ascending", .form = WEB_PLAIN},
};
static const struct web_type avail_find_common_reply_web = {&avail_find_common_reply_type, avail_find_common_reply_fields, ""};

static const struct web_field outcome_request_fields[] = {
    {.name = "request_id", .doc = "", .form = WEB_PLAIN},
    {.name = "principal", .doc = "operators may look up another caller's request", .form = WEB_PLAIN},
};
static const struct web_type outcome_request_web = {&outcome_request_type, outcome_request_fields, ""};

static const struct web_field outcome_reply_fields[] = {
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "status", .doc = "the status of the original reply, if the request was applied", .form = WEB_PLAIN},
    {.name = "reason", .doc = "", .form = WEB_PLAIN},
    {.name = "body", .doc = "absent when the call was call.Outcome itself", .form = WEB_PLAIN},
};
static const struct web_type outcome_reply_web = {&outcome_reply_type, outcome_reply_fields, ""};

static const struct web_field status_request_fields[] = {
    {.name = "shards", .doc = "include a row for every shard", .form = WEB_PLAIN},
    {.name = "caller_time", .doc = "the caller's clock, to be compared with the cluster's", .form = WEB_TIME},
    {.name = "observations", .doc = "include recent elections, traffic and the replicas' lag", .form = WEB_PLAIN},
};
static const struct web_type status_request_web = {&status_request_type, status_request_fields, ""};

static const struct web_field cluster_node_fields[] = {
    {.name = "node", .doc = "numbered from 1", .form = WEB_PLAIN},
    {.name = "uuid", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "as the answering node knows it from gossip", .form = WEB_PLAIN},
    {.name = "client_endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "peer_endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "incarnation", .doc = "", .form = WEB_PLAIN},
    {.name = "leads", .doc = "the number of shards that it leads, according to the latest hints", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "zone", .doc = "", .form = WEB_PLAIN},
    {.name = "moves", .doc = "while it is being replaced: the number of shards for which it gets a new replica", .form = WEB_PLAIN},
    {.name = "moves_done", .doc = "the number of those shards in which it already votes", .form = WEB_PLAIN},
    {.name = "awaited", .doc = "it must be started with an empty data folder", .form = WEB_PLAIN},
    {.name = "public_key", .doc = "absent without CURVE", .form = WEB_PLAIN},
    {.name = "next_key", .doc = "the key that it is changing to", .form = WEB_PLAIN},
    {.name = "forbidden", .doc = "all of its keys are refused: use the other nodes", .form = WEB_PLAIN},
    {.name = "bytes", .doc = "the approximate amount of data to move", .form = WEB_PLAIN},
    {.name = "bytes_done", .doc = "the amount moved so far", .form = WEB_PLAIN},
    {.name = "bytes_per_s", .doc = "the average rate since the answering node began to observe the move", .form = WEB_PLAIN},
    {.name = "waits", .doc = "what its moves are waiting for, as text", .form = WEB_PLAIN},
    {.name = "stored_bytes", .doc = "the size of its state on disk", .form = WEB_PLAIN},
    {.name = "free_bytes", .doc = "how much more its disk takes before it refuses writes", .form = WEB_PLAIN},
    {.name = "clock_ahead_ms", .doc = "how far its clock is ahead of the answering node's, less the network delay", .form = WEB_PLAIN},
};
static const struct web_type cluster_node_web = {&cluster_node_type, cluster_node_fields, ""};

static const struct web_field cluster_replica_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "replica", .doc = "", .form = WEB_PLAIN},
    {.name = "phase", .doc = "only with `observations`, from the leader", .form = WEB_PLAIN},
    {.name = "lag", .doc = "likewise: the committed log entries that it lacks, if it has answered this leader", .form = WEB_PLAIN},
};
static const struct web_type cluster_replica_web = {&cluster_replica_type, cluster_replica_fields, ""};

static const struct web_field cluster_shard_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "the leader's node number; 0 if unknown", .form = WEB_PLAIN},
    {.name = "term", .doc = "", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN, .type = &cluster_replica_web},
    {.name = "role", .doc = "the answering node's role, if it has a replica", .form = WEB_PLAIN},
    {.name = "last_index", .doc = "", .form = WEB_PLAIN},
    {.name = "commit_index", .doc = "", .form = WEB_PLAIN},
    {.name = "applied_index", .doc = "", .form = WEB_PLAIN},
    {.name = "log_time", .doc = "", .form = WEB_TIME},
    {.name = "suspect", .doc = "", .form = WEB_PLAIN},
    {.name = "log_time_off", .doc = "more than a minute away from the median of the members' clocks", .form = WEB_PLAIN},
    {.name = "settled_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type cluster_shard_web = {&cluster_shard_type, cluster_shard_fields, ""};

static const struct web_field stalled_shard_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "index", .doc = "the index of the log entry", .form = WEB_PLAIN},
    {.name = "check", .doc = "file, line and condition", .form = WEB_PLAIN},
};
static const struct web_type stalled_shard_web = {&stalled_shard_type, stalled_shard_fields, "A committed log entry that a replica cannot apply, because a check in a service fails. It is never skipped."};

static const struct web_field shard_election_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "term", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "", .form = WEB_PLAIN},
    {.name = "age_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "handover", .doc = "the previous leader asked for it", .form = WEB_PLAIN},
    {.name = "previous", .doc = "absent: the replica had known no leader since it started", .form = WEB_PLAIN},
    {.name = "pause_ms", .doc = "from the last contact with the previous leader until the new one was known", .form = WEB_PLAIN},
};
static const struct web_type shard_election_web = {&shard_election_type, shard_election_fields, "An election that the answering node won or voted in."};

static const struct web_field node_observations_fields[] = {
    {.name = "elections", .doc = "since the node started, newest first", .form = WEB_PLAIN, .type = &shard_election_web},
    {.name = "elections_omitted", .doc = "there were earlier ones", .form = WEB_PLAIN},
    {.name = "unlinked", .doc = "the nodes to which it has no connection", .form = WEB_PLAIN},
    {.name = "traffic", .doc = "for operators", .form = WEB_PLAIN, .type = &node_traffic_web},
};
static const struct web_type node_observations_web = {&node_observations_type, node_observations_fields, ""};

static const struct web_field cluster_gateway_fields[] = {
    {.name = "address", .doc = "its host name and port", .form = WEB_PLAIN},
    {.name = "silent_ms", .doc = "the time since its last report", .form = WEB_PLAIN},
    {.name = "down", .doc = "that time is too long for a running gateway", .form = WEB_PLAIN},
};
static const struct web_type cluster_gateway_web = {&cluster_gateway_type, cluster_gateway_fields, "A gateway that has reported to the answering node within the last hour."};

static const struct web_field status_reply_fields[] = {
    {.name = "cluster", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "the answering node", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "epoch", .doc = "", .form = WEB_PLAIN},
    {.name = "shard_count", .doc = "", .form = WEB_PLAIN},
    {.name = "nodes", .doc = "", .form = WEB_PLAIN, .type = &cluster_node_web},
    {.name = "shards", .doc = "", .form = WEB_PLAIN, .type = &cluster_shard_web},
    {.name = "leaderless", .doc = "shards without a known leader", .form = WEB_PLAIN},
    {.name = "uptime_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "healthy", .doc = "none of the problems is an error", .form = WEB_PLAIN},
    {.name = "cluster_version", .doc = "the version in effect; newer features wait until every node runs a release that has them", .form = WEB_PLAIN},
    {.name = "survives", .doc = "which failures the cluster can currently survive, as text", .form = WEB_PLAIN},
    {.name = "stalled", .doc = "among the replicas of the answering node", .form = WEB_PLAIN, .type = &stalled_shard_web},
    {.name = "problems", .doc = "errors first", .form = WEB_PLAIN, .type = &cluster_problem_web},
    {.name = "activity", .doc = "the worker and the last backup, for operators; about a second old", .form = WEB_PLAIN, .type = &activity_reply_web},
    {.name = "observations", .doc = "", .form = WEB_PLAIN, .type = &node_observations_web},
    {.name = "survives_zone", .doc = "whether any one zone may fail now; absent if no node has a zone", .form = WEB_PLAIN},
    {.name = "replication", .doc = "the replication factor", .form = WEB_PLAIN},
    {.name = "resizing", .doc = "while shards gain or lose replicas: what is left, as text", .form = WEB_PLAIN},
    {.name = "gateways", .doc = "for operators", .form = WEB_PLAIN, .type = &cluster_gateway_web},
};
static const struct web_type status_reply_web = {&status_reply_type, status_reply_fields, ""};

static const struct web_type members_request_web = {&members_request_type, NULL, ""};

static const struct web_field members_reply_fields[] = {
    {.name = "nodes", .doc = "", .form = WEB_PLAIN, .type = &cluster_node_web},
};
static const struct web_type members_reply_web = {&members_reply_type, members_reply_fields, ""};

static const struct web_field where_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "without", .doc = "report what would lose its quorum without these nodes", .form = WEB_PLAIN},
};
static const struct web_type where_request_web = {&where_request_type, where_request_fields, ""};

static const struct web_field where_reply_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN, .type = &cluster_replica_web},
    {.name = "leader_endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "loses_quorum", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type where_reply_web = {&where_reply_type, where_reply_fields, ""};

static const struct web_field transfer_leader_request_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "default: the most caught-up follower", .form = WEB_PLAIN},
};
static const struct web_type transfer_leader_request_web = {&transfer_leader_request_type, transfer_leader_request_fields, ""};

static const struct web_field transfer_leader_reply_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type transfer_leader_reply_web = {&transfer_leader_reply_type, transfer_leader_reply_fields, ""};

static const struct web_field set_down_request_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "for_ms", .doc = "counted from now; 0 brings the node back up", .form = WEB_PLAIN},
};
static const struct web_type set_down_request_web = {&set_down_request_type, set_down_request_fields, "Makes a node appear switched off to clients while it keeps voting. This ends after the given time or on a restart."};

static const struct web_field set_down_reply_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "for_ms", .doc = "the remaining time", .form = WEB_PLAIN},
};
static const struct web_type set_down_reply_web = {&set_down_reply_type, set_down_reply_fields, ""};

static const struct web_field inject_fault_request_fields[] = {
    {.name = "node", .doc = "must be the node that receives the request; it is not forwarded", .form = WEB_PLAIN},
    {.name = "point", .doc = "a failpoint; absent: only list them", .form = WEB_PLAIN},
    {.name = "action", .doc = "the action; node/failpoint/failpoint.h lists them", .form = WEB_PLAIN},
    {.name = "list", .doc = "return all failpoints, not only this one", .form = WEB_PLAIN},
};
static const struct web_type inject_fault_request_web = {&inject_fault_request_type, inject_fault_request_fields, ""};

static const struct web_field fault_point_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "setting", .doc = "", .form = WEB_PLAIN},
    {.name = "hits", .doc = "how often it was reached since the node started", .form = WEB_PLAIN},
    {.name = "fired", .doc = "how often it was triggered", .form = WEB_PLAIN},
    {.name = "may", .doc = "what it can do besides exiting and delaying: pass, error or drop", .form = WEB_PLAIN},
    {.name = "what", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type fault_point_web = {&fault_point_type, fault_point_fields, ""};

static const struct web_field inject_fault_reply_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "points", .doc = "", .form = WEB_PLAIN, .type = &fault_point_web},
};
static const struct web_type inject_fault_reply_web = {&inject_fault_reply_type, inject_fault_reply_fields, ""};

static const struct web_field set_days_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; default: the first day", .form = WEB_DAY},
    {.name = "weekdays", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
    {.name = "price_minor", .doc = "the price of one unit for the night, or for each hour or slot of the day", .form = WEB_PLAIN},
    {.name = "currency", .doc = "must be the offer's currency", .form = WEB_PLAIN},
    {.name = "closed", .doc = "no stay may include these days", .form = WEB_PLAIN},
    {.name = "closed_to_arrival", .doc = "no stay may begin on these days", .form = WEB_PLAIN},
    {.name = "min_stay", .doc = "the fewest nights, hours or slots of a stay that begins on one of these days", .form = WEB_PLAIN},
    {.name = "max_stay", .doc = "the most", .form = WEB_PLAIN},
    {.name = "min_notice_minutes", .doc = "such a stay is booked at least this long before it begins; for nights, before the end of the day of arrival", .form = WEB_PLAIN},
    {.name = "max_notice_days", .doc = "and at most this many days before the day of arrival", .form = WEB_PLAIN},
    {.name = "clear", .doc = "the values to remove before the others are applied", .form = WEB_PLAIN},
    {.name = "reset", .doc = "remove all values before the others are applied", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse with STALE_VERSION unless this is the offer's current version", .form = WEB_PLAIN},
};
static const struct web_type set_days_request_web = {&set_days_request_type, set_days_request_fields, "Absent values stay as they are."};

static const struct web_field get_days_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive, and at most 731 days after the first; default: 30 days after it", .form = WEB_DAY},
};
static const struct web_type get_days_request_web = {&get_days_request_type, get_days_request_fields, ""};

static const struct web_field offer_day_fields[] = {
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "price_minor", .doc = "the price of one unit for that night, or for each hour or slot of that day", .form = WEB_PLAIN},
    {.name = "closed", .doc = "no stay may include this day", .form = WEB_PLAIN},
    {.name = "closed_to_arrival", .doc = "no stay may begin on this day", .form = WEB_PLAIN},
    {.name = "min_stay", .doc = "the fewest nights, hours or slots of a stay that begins on this day", .form = WEB_PLAIN},
    {.name = "max_stay", .doc = "the most", .form = WEB_PLAIN},
    {.name = "min_notice_minutes", .doc = "such a stay is booked at least this long before it begins; for nights, before the end of this day", .form = WEB_PLAIN},
    {.name = "max_notice_days", .doc = "and at most this many days before this day", .form = WEB_PLAIN},
};
static const struct web_type offer_day_web = {&offer_day_type, offer_day_fields, "The values of one day in the provider's time zone. Restrictions bind customers, not the provider's staff."};

static const struct web_field offer_day_row_fields[] = {
    {.name = "effective", .doc = "what applies: the day's own values, or else the offer's. For hours and slots, only the day's own price is shown", .form = WEB_PLAIN, .type = &offer_day_web},
    {.name = "own", .doc = "the values that were set for this day", .form = WEB_PLAIN, .type = &offer_day_web},
};
static const struct web_type offer_day_row_web = {&offer_day_row_type, offer_day_row_fields, ""};

static const struct web_field get_days_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &offer_day_row_web},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
};
static const struct web_type get_days_reply_web = {&get_days_reply_type, get_days_reply_fields, ""};

static const struct web_field events_read_request_fields[] = {
    {.name = "about", .doc = "the events of this provider, offer, reservation, order or conversation; over HTTP, omit it for all events that you may see", .form = WEB_PLAIN},
    {.name = "all", .doc = "instead, all events of its shard; for operators and API keys", .form = WEB_PLAIN},
    {.name = "customer", .doc = "instead, this customer's events in its shard", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "default: all", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "resume from this position; default: start now", .form = WEB_TOKEN},
    {.name = "oldest", .doc = "without a cursor: start at the oldest retained event", .form = WEB_PLAIN},
    {.name = "limit", .doc = "the most events to return; default 100", .form = WEB_PLAIN},
    {.name = "wait_ms", .doc = "how long to wait for the first event (long polling); default 0", .form = WEB_PLAIN},
    {.name = "visible", .doc = "instead of the events of `about`, all events of its shard that the caller may see", .form = WEB_PLAIN},
};
static const struct web_type events_read_request_web = {&events_read_request_type, events_read_request_fields, ""};

static const struct web_field feed_event_fields[] = {
    {.name = "seq", .doc = "the event's number in its shard, from 1 and without gaps", .form = WEB_PLAIN},
    {.name = "at", .doc = "log time", .form = WEB_TIME},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "entity", .doc = "the object that changed", .form = WEB_PLAIN},
    {.name = "version", .doc = "its version after the change", .form = WEB_PLAIN},
    {.name = "offer_state", .doc = "its state after the change; the field depends on the kind of event", .form = WEB_PLAIN},
    {.name = "reservation_state", .doc = "", .form = WEB_PLAIN},
    {.name = "order_state", .doc = "", .form = WEB_PLAIN},
    {.name = "providers", .doc = "the providers concerned, including any that a booking was moved away from", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "absent if the change was caused by an expiry", .form = WEB_PLAIN},
    {.name = "request", .doc = "the actor's request id", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "in replies only: the position after this event", .form = WEB_TOKEN},
    {.name = "from", .doc = "for stock and sold events: the range of buckets whose availability changed", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_LAST},
    {.name = "reservation_stage", .doc = "more detailed than its state", .form = WEB_PLAIN},
    {.name = "payment_state", .doc = "", .form = WEB_PLAIN},
    {.name = "receipt", .doc = "for payment events: the number of the receipt that was issued", .form = WEB_PLAIN},
    {.name = "details_only", .doc = "only the contact, metadata or posted charges of the reservation or order changed", .form = WEB_PLAIN},
    {.name = "previous_stage", .doc = "the reservation's stage before the change; absent if it is new", .form = WEB_PLAIN},
    {.name = "same_items", .doc = "the reservation kept its stage, and its items, extras and price are as before", .form = WEB_PLAIN},
    {.name = "new_email", .doc = "with details_only: the reservation's contact has another e-mail address", .form = WEB_PLAIN},
    {.name = "alert", .doc = "for payment events: why the provider should look at the payment", .form = WEB_PLAIN},
    {.name = "with_series", .doc = "one call changed several bookings of a series, and this is not the earliest of them", .form = WEB_PLAIN},
};
static const struct web_type feed_event_web = {&feed_event_type, feed_event_fields, ""};

static const struct web_field events_read_reply_fields[] = {
    {.name = "events", .doc = "", .form = WEB_PLAIN, .type = &feed_event_web},
    {.name = "cursor", .doc = "the position after these events and after any that the filter skipped", .form = WEB_TOKEN},
    {.name = "more", .doc = "with `visible`, or over HTTP without `about`: further events may be ready", .form = WEB_PLAIN},
};
static const struct web_type events_read_reply_web = {&events_read_reply_type, events_read_reply_fields, ""};

static const struct web_field pay_folio_request_fields[] = {
    {.name = "about", .doc = "a reservation or an order", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_folio_request_web = {&pay_folio_request_type, pay_folio_request_fields, ""};

static const struct web_field contact_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "telephone", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "the address for mails about the booking or order", .form = WEB_PLAIN},
    {.name = "language", .doc = "the language of those mails, as a tag such as \"en-GB\"", .form = WEB_PLAIN},
    {.name = "venue", .doc = "where the provider is to come, such as the address of a wedding", .form = WEB_PLAIN},
    {.name = "start_time", .doc = "when the event begins, for a booking of whole days", .form = WEB_PLAIN},
};
static const struct web_type contact_web = {&contact_type, contact_fields, "Who is coming, and how to reach them. In a request, an empty text means that there is none."};

static const struct web_field folio_values_fields[] = {
    {.name = "stages", .doc = "of a reservation: that of each of the provider's items, or one if all are the same", .form = WEB_PLAIN},
    {.name = "order_state", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "the provider's items", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "price_minor", .doc = "as in the provider's bill", .form = WEB_PLAIN},
    {.name = "contact", .doc = "in replies only: absent once it has been erased, and for all but the last 32 changes of it", .form = WEB_PLAIN, .type = &contact_web},
};
static const struct web_type folio_values_web = {&folio_values_type, folio_values_fields, "What a change has replaced, or has put in its place. Fields that stayed the same are absent."};

static const struct web_field folio_line_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "the first night, or the day of the service", .form = WEB_DAY},
    {.name = "last_day", .doc = "the last night, or the last day of the service", .form = WEB_DAY},
    {.name = "quantity", .doc = "two rooms for three nights are 6", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT; negative if it lowers what is due", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "absent for payments, refunds and the goodwill of earlier releases: their receipts have the rates", .form = WEB_PLAIN},
    {.name = "reversal", .doc = "it takes back an earlier line of this kind", .form = WEB_PLAIN},
    {.name = "payment", .doc = "of a payment or refund", .form = WEB_PLAIN},
    {.name = "number", .doc = "of a charge: names it in reserve.VoidCharge", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "with tax_rate: the VAT in it. As on an invoice, the booking's sum for that rate is rounded, not the line", .form = WEB_PLAIN},
};
static const struct web_type folio_line_web = {&folio_line_type, folio_line_fields, ""};

static const struct web_field folio_entry_fields[] = {
    {.name = "number", .doc = "within the booking", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "of the booking after the change", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "day", .doc = "the day of posting, in the provider's time zone", .form = WEB_DAY},
    {.name = "actor", .doc = "absent if the cluster made the change by itself", .form = WEB_PLAIN},
    {.name = "call", .doc = "such as reserve.Move", .form = WEB_PLAIN},
    {.name = "opening", .doc = "the booking as it was made, or as an earlier release left it", .form = WEB_PLAIN},
    {.name = "contact_changed", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "before", .doc = "", .form = WEB_PLAIN, .type = &folio_values_web},
    {.name = "after", .doc = "", .form = WEB_PLAIN, .type = &folio_values_web},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &folio_line_web},
    {.name = "by_customer", .doc = "in replies only: the actor is the booking's customer", .form = WEB_PLAIN},
    {.name = "actor_login", .doc = "in replies only: for the desk, while the actor is a member of the provider", .form = WEB_PLAIN},
};
static const struct web_type folio_entry_web = {&folio_entry_type, folio_entry_fields, "One change to what a customer has at one provider. It is never changed."};

static const struct web_field pay_folio_reply_fields[] = {
    {.name = "entries", .doc = "the oldest first", .form = WEB_PLAIN, .type = &folio_entry_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_folio_reply_web = {&pay_folio_reply_type, pay_folio_reply_fields, ""};

static const struct web_field report_lines_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; a report covers at most 1100 days", .form = WEB_DAY},
    {.name = "page_token", .doc = "not used over HTTP, where the response has the whole report", .form = WEB_TOKEN},
};
static const struct web_type report_lines_request_web = {&report_lines_request_type, report_lines_request_fields, ""};

static const struct web_field report_line_fields[] = {
    {.name = "day", .doc = "the last day of the service, or the day of posting if that is later", .form = WEB_DAY},
    {.name = "reference", .doc = "the booking reference", .form = WEB_PLAIN},
    {.name = "account", .doc = "absent if none of the provider's rules fits", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT; positive for a sale or refund, negative for a payment", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "this and the next two are absent for payments and refunds", .form = WEB_PLAIN},
    {.name = "net_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
};
static const struct web_type report_line_web = {&report_line_type, report_line_fields, ""};

static const struct web_field report_lines_reply_fields[] = {
    {.name = "lines", .doc = "by day", .form = WEB_PLAIN, .type = &report_line_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type report_lines_reply_web = {&report_lines_reply_type, report_lines_reply_fields, ""};

static const struct web_field groups_add_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "logins", .doc = "those who are in the group already get the new last day", .form = WEB_PLAIN},
    {.name = "last_day", .doc = "inclusive; default: without end", .form = WEB_DAY},
    {.name = "login_users", .doc = "leave it out: the node sets it for logins that a deleted user had before", .form = WEB_PLAIN},
};
static const struct web_type groups_add_request_web = {&groups_add_request_type, groups_add_request_fields, ""};

static const struct web_field group_membership_fields[] = {
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "last_day", .doc = "inclusive; absent: without end", .form = WEB_DAY},
};
static const struct web_type group_membership_web = {&group_membership_type, group_membership_fields, ""};

static const struct web_field group_customer_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "groups", .doc = "", .form = WEB_PLAIN, .type = &group_membership_web},
};
static const struct web_type group_customer_web = {&group_customer_type, group_customer_fields, ""};

static const struct web_field groups_add_reply_fields[] = {
    {.name = "customers", .doc = "", .form = WEB_PLAIN, .type = &group_customer_web},
};
static const struct web_type groups_add_reply_web = {&groups_add_reply_type, groups_add_reply_fields, ""};

static const struct web_field groups_remove_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type groups_remove_request_web = {&groups_remove_request_type, groups_remove_request_fields, ""};

static const struct web_field groups_list_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "only the customers in this group", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type groups_list_request_web = {&groups_list_request_type, groups_list_request_fields, ""};

static const struct web_field groups_list_reply_fields[] = {
    {.name = "customers", .doc = "", .form = WEB_PLAIN, .type = &group_customer_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type groups_list_reply_web = {&groups_list_reply_type, groups_list_reply_fields, ""};

static const struct web_field invoice_create_request_fields[] = {
    {.name = "about", .doc = "a reservation or an order", .form = WEB_PLAIN},
    {.name = "provider", .doc = "the seller, if the caller works for several providers of the reservation", .form = WEB_PLAIN},
    {.name = "buyer_name", .doc = "a person or a company; default: the name in the booking's contact", .form = WEB_PLAIN},
    {.name = "buyer_address", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "printed on the invoice: payment terms, or the buyer's order number", .form = WEB_PLAIN},
    {.name = "fee_tax_rate", .doc = "the VAT rate included in cancellation and no-show fees, also on the booking's receipts and later invoices; default: that of what each fee replaces", .form = WEB_PLAIN},
    {.name = "also", .doc = "further bookings of the same provider and currency", .form = WEB_PLAIN},
    {.name = "lines", .doc = "only these lines of the full preview, counted from 1 without its discounts", .form = WEB_PLAIN},
    {.name = "separate", .doc = "payments that do not name this invoice count for the rest of the booking first", .form = WEB_PLAIN},
    {.name = "expected_total_minor", .doc = "refuse any other total", .form = WEB_PLAIN},
    {.name = "language", .doc = "default: the guest's, or else the provider's", .form = WEB_PLAIN},
    {.name = "buyer_country", .doc = "ISO 3166; default: the seller's", .form = WEB_PLAIN},
    {.name = "buyer_reference", .doc = "the buyer's order number or cost centre", .form = WEB_PLAIN},
    {.name = "exchange_millionths", .doc = "the worth of one unit of the currency in the provider's tax currency: 850000 is 0.85", .form = WEB_PLAIN},
};
static const struct web_type invoice_create_request_web = {&invoice_create_request_type, invoice_create_request_fields, ""};

static const struct web_field invoice_reply_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "the number of the new invoice or credit note", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "label", .doc = "the number as it is printed", .form = WEB_PLAIN},
    {.name = "missing", .doc = "required content that it lacks", .form = WEB_PLAIN},
};
static const struct web_type invoice_reply_web = {&invoice_reply_type, invoice_reply_fields, ""};

static const struct web_field invoice_tax_fields[] = {
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "net_minor", .doc = "without VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT", .form = WEB_PLAIN},
};
static const struct web_type invoice_tax_web = {&invoice_tax_type, invoice_tax_fields, "The subtotal of the lines with one tax rate."};

static const struct web_field invoice_line_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "the first night, or the day of the service", .form = WEB_DAY},
    {.name = "last_day", .doc = "the last night, or the last day of the service", .form = WEB_DAY},
    {.name = "quantity", .doc = "two rooms for three nights are 6", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT; negative for a discount", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type invoice_line_web = {&invoice_line_type, invoice_line_fields, ""};

static const struct web_field invoice_booking_fields[] = {
    {.name = "about", .doc = "", .form = WEB_PLAIN},
    {.name = "whole", .doc = "", .form = WEB_PLAIN},
    {.name = "reference", .doc = "", .form = WEB_PLAIN},
    {.name = "line_count", .doc = "its lines follow those of the previous booking", .form = WEB_PLAIN},
};
static const struct web_type invoice_booking_web = {&invoice_booking_type, invoice_booking_fields, "One booking of an invoice that has several."};

static const struct web_field invoice_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "absent in a preview", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "the date of issue, in the provider's time zone", .form = WEB_DAY},
    {.name = "issued_at", .doc = "", .form = WEB_TIME},
    {.name = "about", .doc = "the reservation or order; of several, the first", .form = WEB_PLAIN},
    {.name = "whole", .doc = "the reservation in another shard that `about` is a part of", .form = WEB_PLAIN},
    {.name = "reference", .doc = "the booking reference", .form = WEB_PLAIN},
    {.name = "customer", .doc = "all zeros if its bookings have different customers", .form = WEB_PLAIN},
    {.name = "seller_name", .doc = "", .form = WEB_PLAIN},
    {.name = "seller_address", .doc = "", .form = WEB_PLAIN},
    {.name = "seller_tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_name", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_address", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "net_minor", .doc = "the total without VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "the sum of the lines, including VAT", .form = WEB_PLAIN},
    {.name = "paid_minor", .doc = "how much of the total was paid when the invoice was issued, plus any pending refund; absent in a credit note", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "the rest of the total; absent in a credit note", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "credits", .doc = "in a credit note: the invoice that it reverses", .form = WEB_PLAIN},
    {.name = "credited_by", .doc = "in replies only: the credit note that has reversed this invoice", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "taxes", .doc = "by ascending tax rate", .form = WEB_PLAIN, .type = &invoice_tax_web},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &invoice_line_web},
    {.name = "refunding_minor", .doc = "the part of paid_minor whose refund was pending; absent: nothing", .form = WEB_PLAIN},
    {.name = "label", .doc = "the number as it is printed; absent: the bare number", .form = WEB_PLAIN},
    {.name = "credits_label", .doc = "", .form = WEB_PLAIN},
    {.name = "credits_day", .doc = "the date of the invoice that it reverses", .form = WEB_DAY},
    {.name = "credited_by_label", .doc = "in replies only", .form = WEB_PLAIN},
    {.name = "bookings", .doc = "", .form = WEB_PLAIN, .type = &invoice_booking_web},
    {.name = "separate", .doc = "the buyer pays separately from the guest", .form = WEB_PLAIN},
    {.name = "language", .doc = "", .form = WEB_PLAIN},
    {.name = "seller_country", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_country", .doc = "", .form = WEB_PLAIN},
    {.name = "buyer_reference", .doc = "", .form = WEB_PLAIN},
    {.name = "due_day", .doc = "", .form = WEB_DAY},
    {.name = "iban", .doc = "", .form = WEB_PLAIN},
    {.name = "bic", .doc = "", .form = WEB_PLAIN},
    {.name = "footer", .doc = "", .form = WEB_PLAIN},
    {.name = "exemption_note", .doc = "why the lines at 0 % have no VAT", .form = WEB_PLAIN},
    {.name = "tax_currency", .doc = "in which the seller declares VAT, if that is another currency", .form = WEB_PLAIN},
    {.name = "exchange_millionths", .doc = "", .form = WEB_PLAIN},
    {.name = "converted_tax_minor", .doc = "the VAT in tax_currency", .form = WEB_PLAIN},
    {.name = "missing", .doc = "required content that it lacks", .form = WEB_PLAIN},
    {.name = "unpaid_minor", .doc = "in replies only: what is left to pay now; only in an invoice that is not reversed", .form = WEB_PLAIN},
    {.name = "mailed_to", .doc = "in replies only: for the desk: the addresses of invoice.Send, until the guest's data is erased", .form = WEB_PLAIN},
    {.name = "logo", .doc = "in replies only: the provider's present one, if with_logo is set", .form = WEB_PLAIN},
};
static const struct web_type invoice_web = {&invoice_type, invoice_fields, "An invoice, or a credit note that reverses one with the opposite amounts. Neither is ever changed. Each provider's invoices and credit notes are numbered together from 1, without gaps. A restore begins a new series at a higher number."};

static const struct web_field invoice_get_reply_fields[] = {
    {.name = "invoice", .doc = "", .form = WEB_PLAIN, .type = &invoice_web},
};
static const struct web_type invoice_get_reply_web = {&invoice_get_reply_type, invoice_get_reply_fields, ""};

static const struct web_field invoice_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller, unless `provider` or `about` is given", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "about", .doc = "only those of this reservation or order, with all its parts", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "only those issued on this day or later", .form = WEB_DAY},
    {.name = "last_day", .doc = "only those issued on this day or earlier", .form = WEB_DAY},
    {.name = "first_number", .doc = "only those with this number or a higher one", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "unpaid", .doc = "only invoices of which something is left to pay", .form = WEB_PLAIN},
    {.name = "with_logo", .doc = "a provider's first document on each page has its logo", .form = WEB_PLAIN},
    {.name = "to_replace", .doc = "only reversed invoices for which no new one is issued yet, although something is left to invoice", .form = WEB_PLAIN},
};
static const struct web_type invoice_list_request_web = {&invoice_list_request_type, invoice_list_request_fields, ""};

static const struct web_field invoice_list_reply_fields[] = {
    {.name = "invoices", .doc = "each provider's by ascending number", .form = WEB_PLAIN, .type = &invoice_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type invoice_list_reply_web = {&invoice_list_reply_type, invoice_list_reply_fields, ""};

static const struct web_field invoice_get_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "with_logo", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type invoice_get_request_web = {&invoice_get_request_type, invoice_get_request_fields, ""};

static const struct web_field invoice_credit_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "the invoice to reverse", .form = WEB_PLAIN},
    {.name = "note", .doc = "the reason, printed on the credit note", .form = WEB_PLAIN},
};
static const struct web_type invoice_credit_request_web = {&invoice_credit_request_type, invoice_credit_request_fields, ""};

static const struct web_field invoice_pay_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "tender", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "default: all that is unpaid", .form = WEB_PLAIN},
};
static const struct web_type invoice_pay_request_web = {&invoice_pay_request_type, invoice_pay_request_fields, ""};

static const struct web_field invoice_pay_reply_fields[] = {
    {.name = "payments", .doc = "one for each booking that got some of the amount", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type invoice_pay_reply_web = {&invoice_pay_reply_type, invoice_pay_reply_fields, ""};

static const struct web_field invoice_send_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type invoice_send_request_web = {&invoice_send_request_type, invoice_send_request_fields, ""};

static const struct web_field invoice_send_reply_fields[] = {
    {.name = "task", .doc = "the worker's task", .form = WEB_PLAIN},
};
static const struct web_type invoice_send_reply_web = {&invoice_send_reply_type, invoice_send_reply_fields, ""};

static const struct web_field account_rule_fields[] = {
    {.name = "account", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "default: anything that is sold", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type account_rule_web = {&account_rule_type, account_rule_fields, "The account of the lines that have all these fields. A name counts more than a kind, and a kind more than a rate."};

static const struct web_field invoice_settings_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "legal_name", .doc = "default: the provider's name", .form = WEB_PLAIN},
    {.name = "country", .doc = "ISO 3166, such as DE", .form = WEB_PLAIN},
    {.name = "number_prefix", .doc = "such as RE-{year}-; it must not end with a digit or the year", .form = WEB_PLAIN},
    {.name = "number_digits", .doc = "shorter numbers get leading zeros", .form = WEB_PLAIN},
    {.name = "payment_days", .doc = "an invoice is due this long after its date; default 0", .form = WEB_PLAIN},
    {.name = "iban", .doc = "", .form = WEB_PLAIN},
    {.name = "bic", .doc = "", .form = WEB_PLAIN},
    {.name = "footer", .doc = "such as the company register, or a bank account without an IBAN", .form = WEB_PLAIN},
    {.name = "exemption_note", .doc = "why lines at 0 % have no VAT", .form = WEB_PLAIN},
    {.name = "tax_currency", .doc = "in which the provider declares VAT; default: that of each invoice", .form = WEB_PLAIN},
    {.name = "logo", .doc = "", .form = WEB_PLAIN},
    {.name = "accounts", .doc = "for report.Lines", .form = WEB_PLAIN, .type = &account_rule_web},
};
static const struct web_type invoice_settings_web = {&invoice_settings_type, invoice_settings_fields, "A provider's settings for new invoices. In a request, an absent field stays as it is, and an empty one is removed."};

static const struct web_field invoice_seller_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type invoice_seller_web = {&invoice_seller_type, invoice_seller_fields, ""};

static const struct web_field check_link_request_fields[] = {
    {.name = "id", .doc = "a webhook or a calendar", .form = WEB_PLAIN},
};
static const struct web_type check_link_request_web = {&check_link_request_type, check_link_request_fields, ""};

static const struct web_field check_link_reply_fields[] = {
    {.name = "maker", .doc = "absent: unknown, so the link works until it is replaced or removed", .form = WEB_PLAIN, .type = &link_maker_web},
};
static const struct web_type check_link_reply_web = {&check_link_reply_type, check_link_reply_fields, ""};

static const struct web_field new_member_fields[] = {
    {.name = "login", .doc = "a user's login; otherwise set `member`", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "member", .doc = "the id of an API key", .form = WEB_PLAIN},
    {.name = "job", .doc = "narrows the role staff; absent: the front desk", .form = WEB_PLAIN},
};
static const struct web_type new_member_web = {&new_member_type, new_member_fields, ""};

static const struct web_field add_members_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "members", .doc = "existing members get the new role", .form = WEB_PLAIN, .type = &new_member_web},
    {.name = "login_users", .doc = "leave it out: the node sets it for logins that a deleted user had before", .form = WEB_PLAIN},
};
static const struct web_type add_members_request_web = {&add_members_request_type, add_members_request_fields, "Adds members atomically. Once a provider that predates memberships has members, other users with the `staff` role can no longer act for it."};

static const struct web_field add_members_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "members", .doc = "the number of members after the change", .form = WEB_PLAIN},
};
static const struct web_type add_members_reply_web = {&add_members_reply_type, add_members_reply_fields, ""};

static const struct web_field remove_member_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "member", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type remove_member_request_web = {&remove_member_request_type, remove_member_request_fields, ""};

static const struct web_field list_members_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type list_members_request_web = {&list_members_request_type, list_members_request_fields, ""};

static const struct web_field member_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "member", .doc = "a user or an API key", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the login as it was given, for display", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "when they became a member, in any role", .form = WEB_TIME},
    {.name = "added_by", .doc = "", .form = WEB_PLAIN},
    {.name = "job", .doc = "narrows the role staff; absent: the front desk", .form = WEB_PLAIN},
};
static const struct web_type member_web = {&member_type, member_fields, ""};

static const struct web_field staff_invitation_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "job", .doc = "", .form = WEB_PLAIN},
    {.name = "expires_at", .doc = "", .form = WEB_TIME},
    {.name = "maker", .doc = "stored only", .form = WEB_PLAIN, .type = &link_maker_web},
    {.name = "digest", .doc = "stored only: of the code in the latest mail", .form = WEB_PLAIN},
};
static const struct web_type staff_invitation_web = {&staff_invitation_type, staff_invitation_fields, ""};

static const struct web_field list_members_reply_fields[] = {
    {.name = "members", .doc = "", .form = WEB_PLAIN, .type = &member_web},
    {.name = "any_staff", .doc = "true: the provider has no members yet, so anyone with the staff role may act for it", .form = WEB_PLAIN},
    {.name = "factor_required", .doc = "members must log in with a second factor", .form = WEB_PLAIN},
    {.name = "invitations", .doc = "for owners", .form = WEB_PLAIN, .type = &staff_invitation_web},
};
static const struct web_type list_members_reply_web = {&list_members_reply_type, list_members_reply_fields, ""};

static const struct web_field missing_member_fields[] = {
    {.name = "member", .doc = "", .form = WEB_PLAIN},
    {.name = "role", .doc = "the role that matches their activity", .form = WEB_PLAIN},
    {.name = "last_at", .doc = "the time of their last activity", .form = WEB_TIME},
    {.name = "times", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type missing_member_web = {&missing_member_type, missing_member_fields, "Someone who has recently acted for the provider without being a member."};

static const struct web_field list_missing_members_reply_fields[] = {
    {.name = "members", .doc = "", .form = WEB_PLAIN, .type = &missing_member_web},
};
static const struct web_type list_missing_members_reply_web = {&list_missing_members_reply_type, list_missing_members_reply_fields, ""};

static const struct web_field require_factor_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "required", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type require_factor_request_web = {&require_factor_request_type, require_factor_request_fields, ""};

static const struct web_field invite_member_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "an earlier invitation to this address ends", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "job", .doc = "narrows the role staff; absent: the front desk", .form = WEB_PLAIN},
};
static const struct web_type invite_member_request_web = {&invite_member_request_type, invite_member_request_fields, ""};

static const struct web_field withdraw_invitation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type withdraw_invitation_request_web = {&withdraw_invitation_request_type, withdraw_invitation_request_fields, ""};

static const struct web_field accept_invitation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the caller's own", .form = WEB_PLAIN},
    {.name = "code", .doc = "from the link in the mail", .form = WEB_PLAIN},
};
static const struct web_type accept_invitation_request_web = {&accept_invitation_request_type, accept_invitation_request_fields, ""};

static const struct web_field menu_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "wanted_at", .doc = "the menu for an order that is wanted at this time; default: for now", .form = WEB_TIME},
    {.name = "day", .doc = "instead of a time: the menu for the first time that can be chosen on this business day", .form = WEB_DAY},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type menu_get_request_web = {&menu_get_request_type, menu_get_request_fields, ""};

static const struct web_field menu_dish_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "section", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "without choices", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "allergens", .doc = "empty: none; absent: not stated", .form = WEB_SET, .set = &allergen_enum},
    {.name = "options", .doc = "a choice that is sold out on this day is `gone`", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "orderable", .doc = "a customer can order it, provided that the kitchen is open", .form = WEB_PLAIN},
    {.name = "sold_out", .doc = "none is left on this day, or none of the choices that it needs", .form = WEB_PLAIN},
    {.name = "available", .doc = "the portions that are left; absent: unlimited", .form = WEB_PLAIN},
    {.name = "prepaid", .doc = "an order with it is accepted only once it is paid", .form = WEB_PLAIN},
    {.name = "at", .doc = "for a dish that is sold by night, hour or slot: what to send in the order's line", .form = WEB_BUCKET},
    {.name = "photo", .doc = "its cover photo", .form = WEB_PLAIN, .type = &photo_web},
};
static const struct web_type menu_dish_web = {&menu_dish_type, menu_dish_fields, ""};

static const struct web_field menu_get_reply_fields[] = {
    {.name = "dishes", .doc = "in the order of the menu", .form = WEB_PLAIN, .type = &menu_dish_web},
    {.name = "sections", .doc = "the sections that begin on this page", .form = WEB_PLAIN},
    {.name = "day", .doc = "the business day whose stock is shown", .form = WEB_DAY},
    {.name = "last_day", .doc = "the last business day that customers can order for", .form = WEB_DAY},
    {.name = "open", .doc = "the kitchen takes a customer's order for this time", .form = WEB_PLAIN},
    {.name = "reason", .doc = "why it does not: SHUT, PAST, TOO_SOON, TOO_FAR_AHEAD or KITCHEN_FULL", .form = WEB_PLAIN},
    {.name = "opens_at", .doc = "if it takes no orders now: when it does again", .form = WEB_TIME},
    {.name = "promised_at", .doc = "the time that was chosen, or that an order for now would be promised for", .form = WEB_TIME},
    {.name = "times", .doc = "on the first page: the quarter hours that can be chosen on this business day", .form = WEB_TIME},
    {.name = "handovers", .doc = "what customers may choose", .form = WEB_SET, .set = &handover_enum},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type menu_get_reply_web = {&menu_get_reply_type, menu_get_reply_fields, ""};

static const struct web_field menu_set_sold_out_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "choice", .doc = "only this choice of the dish", .form = WEB_PLAIN},
    {.name = "undo", .doc = "put it on sale again", .form = WEB_PLAIN},
};
static const struct web_type menu_set_sold_out_request_web = {&menu_set_sold_out_request_type, menu_set_sold_out_request_fields, ""};

static const struct web_field menu_set_stock_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "stock", .doc = "", .form = WEB_PLAIN},
    {.name = "portions", .doc = "daily: so many on each business day; left: so many more in all", .form = WEB_PLAIN},
};
static const struct web_type menu_set_stock_request_web = {&menu_set_stock_request_type, menu_set_stock_request_fields, ""};

static const struct web_field menu_pause_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "from now on; 0 ends a pause", .form = WEB_PLAIN},
};
static const struct web_type menu_pause_request_web = {&menu_pause_request_type, menu_pause_request_fields, ""};

static const struct web_field find_person_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_person_request_web = {&find_person_request_type, find_person_request_fields, ""};

static const struct web_field find_person_reply_fields[] = {
    {.name = "person", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "conversation", .doc = "the id of the conversation between this person and the caller; it exists once either has started it", .form = WEB_PLAIN},
};
static const struct web_type find_person_reply_web = {&find_person_reply_type, find_person_reply_fields, ""};

static const struct web_field new_talker_fields[] = {
    {.name = "login", .doc = "of a user", .form = WEB_PLAIN},
    {.name = "person", .doc = "the id from message.FindPerson; default: the first user who had the login. Give it alone for an API key", .form = WEB_PLAIN},
};
static const struct web_type new_talker_web = {&new_talker_type, new_talker_fields, ""};

static const struct web_field start_conversation_request_fields[] = {
    {.name = "id", .doc = "for two people, the id from message.FindPerson; for a group, a new id", .form = WEB_PLAIN},
    {.name = "people", .doc = "not including the caller", .form = WEB_PLAIN, .type = &new_talker_web},
    {.name = "title", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the caller's login, shown to the others; omitted only by API keys", .form = WEB_PLAIN},
    {.name = "login_users", .doc = "leave it out: the node sets it for logins that a deleted user had before", .form = WEB_PLAIN},
};
static const struct web_type start_conversation_request_web = {&start_conversation_request_type, start_conversation_request_fields, ""};

static const struct web_field conversation_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "last", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type conversation_reply_web = {&conversation_reply_type, conversation_reply_fields, ""};

static const struct web_field contact_provider_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the caller's login, shown to the desk; omitted only by API keys", .form = WEB_PLAIN},
};
static const struct web_type contact_provider_request_web = {&contact_provider_request_type, contact_provider_request_fields, ""};

static const struct web_field list_conversations_request_fields[] = {
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "provider", .doc = "the conversations of this provider's desk, instead of the caller's own", .form = WEB_PLAIN},
    {.name = "changed_since", .doc = "only conversations that have changed since then, or have unread messages", .form = WEB_TIME},
};
static const struct web_type list_conversations_request_web = {&list_conversations_request_type, list_conversations_request_fields, ""};

static const struct web_field message_fields[] = {
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "from", .doc = "", .form = WEB_PLAIN},
    {.name = "text", .doc = "empty if the author's data was erased", .form = WEB_PLAIN},
    {.name = "login", .doc = "the author's login", .form = WEB_PLAIN},
};
static const struct web_type message_web = {&message_type, message_fields, ""};

static const struct web_field talk_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "pair", .doc = "", .form = WEB_PLAIN},
    {.name = "title", .doc = "", .form = WEB_PLAIN},
    {.name = "logins", .doc = "the logins of some participants other than the caller", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
    {.name = "unread", .doc = "", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
    {.name = "latest", .doc = "the newest message, unless it was sent before the caller joined", .form = WEB_PLAIN, .type = &message_web},
    {.name = "provider", .doc = "the provider whose desk takes part", .form = WEB_PLAIN},
};
static const struct web_type talk_web = {&talk_type, talk_fields, "A summary of a conversation, as shown in a list."};

static const struct web_field list_conversations_reply_fields[] = {
    {.name = "conversations", .doc = "newest first within each shard", .form = WEB_PLAIN, .type = &talk_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_conversations_reply_web = {&list_conversations_reply_type, list_conversations_reply_fields, ""};

static const struct web_field get_conversation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_conversation_request_web = {&get_conversation_request_type, get_conversation_request_fields, ""};

static const struct web_field conversation_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "pair", .doc = "a permanent conversation between two people; its id is derived from theirs", .form = WEB_PLAIN},
    {.name = "title", .doc = "the title of a group", .form = WEB_PLAIN},
    {.name = "version", .doc = "increases with every message and every change of participants", .form = WEB_PLAIN},
    {.name = "started_by", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "first", .doc = "the number of the oldest retained message; greater than `last` if there is none", .form = WEB_PLAIN},
    {.name = "last", .doc = "the number of the newest message; numbers start at 1 and have no gaps", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
    {.name = "people", .doc = "the number of participants", .form = WEB_PLAIN},
    {.name = "oldest_at", .doc = "the time of message `first`", .form = WEB_TIME},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type conversation_web = {&conversation_type, conversation_fields, ""};

static const struct web_field talker_fields[] = {
    {.name = "person", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "a user's login, for display", .form = WEB_PLAIN},
    {.name = "first", .doc = "the first message that they may read; messages from before they joined are hidden", .form = WEB_PLAIN},
    {.name = "read", .doc = "the last message that they have read", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "added_by", .doc = "", .form = WEB_PLAIN},
    {.name = "left", .doc = "they have left, and can no longer read the conversation", .form = WEB_PLAIN},
};
static const struct web_type talker_web = {&talker_type, talker_fields, "A participant in a conversation."};

static const struct web_field get_conversation_reply_fields[] = {
    {.name = "conversation", .doc = "", .form = WEB_PLAIN, .type = &conversation_web},
    {.name = "people", .doc = "including those who have left", .form = WEB_PLAIN, .type = &talker_web},
};
static const struct web_type get_conversation_reply_web = {&get_conversation_reply_type, get_conversation_reply_fields, ""};

static const struct web_field add_people_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "they can read only messages sent after they join", .form = WEB_PLAIN, .type = &new_talker_web},
    {.name = "login_users", .doc = "leave it out: the node sets it for logins that a deleted user had before", .form = WEB_PLAIN},
};
static const struct web_type add_people_request_web = {&add_people_request_type, add_people_request_fields, ""};

static const struct web_field leave_conversation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "person", .doc = "another participant to remove; only the group's creator may do so", .form = WEB_PLAIN},
};
static const struct web_type leave_conversation_request_web = {&leave_conversation_request_type, leave_conversation_request_fields, ""};

static const struct web_field send_message_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "text", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type send_message_request_web = {&send_message_request_type, send_message_request_fields, ""};

static const struct web_field send_message_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
};
static const struct web_type send_message_reply_web = {&send_message_reply_type, send_message_reply_fields, ""};

static const struct web_field read_messages_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "after", .doc = "the messages after this number, oldest first; default: the newest messages", .form = WEB_PLAIN},
    {.name = "before", .doc = "only messages before this number; without `after`, the last of them", .form = WEB_PLAIN},
    {.name = "limit", .doc = "default 50", .form = WEB_PLAIN},
};
static const struct web_type read_messages_request_web = {&read_messages_request_type, read_messages_request_fields, ""};

static const struct web_field read_messages_reply_fields[] = {
    {.name = "messages", .doc = "always in ascending order", .form = WEB_PLAIN, .type = &message_web},
    {.name = "first", .doc = "the number of the oldest message that the caller may read", .form = WEB_PLAIN},
    {.name = "last", .doc = "the number of the newest message", .form = WEB_PLAIN},
    {.name = "read", .doc = "the last message that they have read", .form = WEB_PLAIN},
    {.name = "read_by_all", .doc = "all other participants have read up to this message", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "pass it to events.Read for this conversation to be notified of new messages", .form = WEB_TOKEN},
};
static const struct web_type read_messages_reply_web = {&read_messages_reply_type, read_messages_reply_fields, ""};

static const struct web_field ack_messages_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "read", .doc = "the last message read; a lower number than before has no effect", .form = WEB_PLAIN},
};
static const struct web_type ack_messages_request_web = {&ack_messages_request_type, ack_messages_request_fields, ""};

static const struct web_field ack_messages_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "read", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type ack_messages_reply_web = {&ack_messages_reply_type, ack_messages_reply_fields, ""};

static const struct web_field order_line_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "default: the offer's first bucket", .form = WEB_BUCKET},
    {.name = "unit_price_minor", .doc = "the price shown to the customer; refused with PRICE_CHANGED if the current price differs", .form = WEB_PLAIN},
    {.name = "name", .doc = "the offer's name at the time of ordering; ignored in requests", .form = WEB_PLAIN},
    {.name = "options", .doc = "the names of the choices; unit_price_minor includes their prices", .form = WEB_PLAIN},
    {.name = "allergens", .doc = "of the dish and its choices as sold, ignored in requests; empty: none; absent: not stated", .form = WEB_SET, .set = &allergen_enum},
    {.name = "allergens_incomplete", .doc = "there may be more: the dish or a choice does not state its allergens", .form = WEB_PLAIN},
    {.name = "stock_day", .doc = "the business day whose daily stock of the dish it takes; ignored in requests", .form = WEB_DAY},
    {.name = "quota_day", .doc = "the same for the dish's quota", .form = WEB_DAY},
    {.name = "tax_rate", .doc = "the VAT rate at the time of ordering; ignored in requests", .form = WEB_PLAIN},
    {.name = "discount_minor", .doc = "its share of the order's discount; ignored in requests", .form = WEB_PLAIN},
    {.name = "refunded", .doc = "how many of its portions were refunded; ignored in requests", .form = WEB_PLAIN},
};
static const struct web_type order_line_web = {&order_line_type, order_line_fields, ""};

static const struct web_field order_quote_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "order", .doc = "quote these lines as a replacement for this order's; lines that stay keep their price", .form = WEB_PLAIN},
    {.name = "postcode", .doc = "include the delivery fee for this postcode", .form = WEB_PLAIN},
    {.name = "handover", .doc = "default: delivery with a postcode, otherwise collection", .form = WEB_PLAIN},
    {.name = "wanted_at", .doc = "when it should be ready or delivered; default: as soon as possible", .form = WEB_TIME},
    {.name = "tip_minor", .doc = "added to the total, without VAT", .form = WEB_PLAIN},
    {.name = "promotion_code", .doc = "reduces the lines, but not the delivery fee or the tip", .form = WEB_PLAIN},
};
static const struct web_type order_quote_request_web = {&order_quote_request_type, order_quote_request_fields, ""};

static const struct web_field order_quote_line_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "unit_price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "line_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "available", .doc = "", .form = WEB_PLAIN},
    {.name = "orderable", .doc = "", .form = WEB_PLAIN},
    {.name = "options", .doc = "", .form = WEB_PLAIN},
    {.name = "allergens", .doc = "of the dish and its choices; empty: none; absent: not stated", .form = WEB_SET, .set = &allergen_enum},
    {.name = "allergens_incomplete", .doc = "there may be more: the dish or a choice does not state its allergens", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "unlimited", .doc = "the dish has no limit, so `available` is not worth showing", .form = WEB_PLAIN},
};
static const struct web_type order_quote_line_web = {&order_quote_line_type, order_quote_line_fields, ""};

static const struct web_field order_quote_reply_fields[] = {
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_quote_line_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "orderable", .doc = "", .form = WEB_PLAIN},
    {.name = "difference_minor", .doc = "the difference from that order's current total", .form = WEB_PLAIN},
    {.name = "version", .doc = "the version of that order", .form = WEB_PLAIN},
    {.name = "opens_at", .doc = "no orders are taken before this time", .form = WEB_TIME},
    {.name = "delivery_minor", .doc = "the delivery fee, included in the total", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "reason", .doc = "the reason code with which placing or changing the order would be refused", .form = WEB_PLAIN},
    {.name = "message", .doc = "the message of that refusal", .form = WEB_PLAIN},
    {.name = "promised_at", .doc = "the time that a new order would be promised for", .form = WEB_TIME},
    {.name = "tip_minor", .doc = "included in the total", .form = WEB_PLAIN},
    {.name = "discount_minor", .doc = "what the promotion code takes off; deducted from the total", .form = WEB_PLAIN},
    {.name = "minimum_minor", .doc = "the minimum order for this postcode", .form = WEB_PLAIN},
};
static const struct web_type order_quote_reply_web = {&order_quote_reply_type, order_quote_reply_fields, ""};

static const struct web_field accepted_terms_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "revision", .doc = "of catalog.GetLegal", .form = WEB_PLAIN},
};
static const struct web_type accepted_terms_web = {&accepted_terms_type, accepted_terms_fields, ""};

static const struct web_field order_place_request_fields[] = {
    {.name = "id", .doc = "generated by the client, with the provider's placement hash", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "postcode", .doc = "deliver to this postcode; the total then includes the delivery fee", .form = WEB_PLAIN},
    {.name = "delivery_minor", .doc = "the fee shown to the customer; refused with PRICE_CHANGED if the current fee differs", .form = WEB_PLAIN},
    {.name = "contact", .doc = "who orders; for a user's own booking or order, the default is their profile", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "contact_defaults", .doc = "leave it out: the node sets it from the caller's profile", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "keys and values for the caller's own use", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "expected_total_minor", .doc = "the total that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "handover", .doc = "default: delivery with an address or postcode, table with a table, otherwise collection", .form = WEB_PLAIN},
    {.name = "wanted_at", .doc = "when it should be ready or delivered; default: as soon as possible", .form = WEB_TIME},
    {.name = "table", .doc = "the name or number of the table to which it is brought", .form = WEB_PLAIN},
    {.name = "tip_minor", .doc = "added to the total, without VAT", .form = WEB_PLAIN},
    {.name = "promotion_code", .doc = "reduces the lines, but not the delivery fee or the tip", .form = WEB_PLAIN},
    {.name = "accepted_terms", .doc = "the legal texts that were shown; refuse (TERMS_CHANGED) if there are newer ones", .form = WEB_PLAIN, .type = &accepted_terms_web},
};
static const struct web_type order_place_request_web = {&order_place_request_type, order_place_request_fields, ""};

static const struct web_field order_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "the feed position after this change: a list that passes it as `after` includes the change", .form = WEB_TOKEN},
    {.name = "due_minor", .doc = "what is left to pay of the total", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "number", .doc = "absent: the order is older than order numbers", .form = WEB_PLAIN},
    {.name = "day", .doc = "the business day that it is for, and to which its number belongs", .form = WEB_DAY},
    {.name = "promised_at", .doc = "when it is promised to be ready or delivered", .form = WEB_TIME},
};
static const struct web_type order_reply_web = {&order_reply_type, order_reply_fields, ""};

static const struct web_field order_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "courier", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "after", .doc = "cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data", .form = WEB_TOKEN},
    {.name = "find", .doc = "an order number, a reference, or part of the contact's name, telephone number or e-mail address, or of the note", .form = WEB_PLAIN},
};
static const struct web_type order_list_request_web = {&order_list_request_type, order_list_request_fields, ""};

static const struct web_field order_history_fields[] = {
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "the new total, if the lines were changed or refunded", .form = WEB_PLAIN},
    {.name = "version", .doc = "the order's version after this change; default: the entry's position, from 1", .form = WEB_PLAIN},
};
static const struct web_type order_history_web = {&order_history_type, order_history_fields, ""};

static const struct web_field discount_fields[] = {
    {.name = "percent", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "once for the booking, and at most the price", .form = WEB_PLAIN},
    {.name = "currency", .doc = "required with an amount", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "only nights, hours and slots from this day on are reduced", .form = WEB_DAY},
    {.name = "last_day", .doc = "and only up to this day, inclusive", .form = WEB_DAY},
    {.name = "for_orders", .doc = "it also reduces the lines of orders", .form = WEB_PLAIN},
};
static const struct web_type discount_web = {&discount_type, discount_fields, "What a promotion code takes off: a percentage or an amount."};

static const struct web_field discount_period_fields[] = {
    {.name = "end_day", .doc = "", .form = WEB_PLAIN},
    {.name = "rate", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type discount_period_web = {&discount_period_type, discount_period_fields, "The nights before `end_day` have this share of their price as discount, in billionths."};

static const struct web_field promotion_use_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "", .form = WEB_PLAIN},
    {.name = "serial", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "discount", .doc = "", .form = WEB_PLAIN, .type = &discount_web},
    {.name = "periods", .doc = "of an amount that was shared out again after some nights were past", .form = WEB_PLAIN, .type = &discount_period_web},
};
static const struct web_type promotion_use_web = {&promotion_use_type, promotion_use_fields, "A promotion as it was when a reservation took it."};

static const struct web_field order_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "with the prices that were charged", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "courier", .doc = "", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "history", .doc = "", .form = WEB_PLAIN, .type = &order_history_web},
    {.name = "accept_by", .doc = "log time at which it expires unless accepted; absent: never", .form = WEB_TIME},
    {.name = "keeps_stock", .doc = "false once its units have been returned to stock", .form = WEB_PLAIN},
    {.name = "promised_at", .doc = "when it is promised to be ready or delivered", .form = WEB_TIME},
    {.name = "postcode", .doc = "the delivery postcode, within the provider's delivery areas", .form = WEB_PLAIN},
    {.name = "delivery_minor", .doc = "the delivery fee, included in the total", .form = WEB_PLAIN},
    {.name = "prepaid", .doc = "the order is accepted only once it is paid", .form = WEB_PLAIN},
    {.name = "contact", .doc = "who ordered, and how to reach them", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "in replies only: the caller's own keys and values: the provider and the customer have theirs", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "updates", .doc = "stored only: how many versions changed nothing but the contact or metadata", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "in replies only: what is left to pay of the total", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "number", .doc = "absent: the order is older than order numbers", .form = WEB_PLAIN},
    {.name = "day", .doc = "the business day that it is for, and to which its number belongs", .form = WEB_DAY},
    {.name = "handover", .doc = "stored records leave out a collection that the request did not name", .form = WEB_PLAIN},
    {.name = "table", .doc = "the table to which it is brought", .form = WEB_PLAIN},
    {.name = "wanted_at", .doc = "the time that the customer chose; absent: as soon as possible", .form = WEB_TIME},
    {.name = "due_at", .doc = "in replies only: the promised time, or else the time of ordering", .form = WEB_TIME},
    {.name = "guest", .doc = "placed by a customer without an account", .form = WEB_PLAIN},
    {.name = "tip_minor", .doc = "included in the total", .form = WEB_PLAIN},
    {.name = "promotion", .doc = "the promotion code that it was placed with", .form = WEB_PLAIN, .type = &promotion_use_web},
    {.name = "discount_minor", .doc = "what that code takes off the lines; deducted from the total", .form = WEB_PLAIN},
    {.name = "refunded_minor", .doc = "what its refunded portions cost after the discount; deducted from the total", .form = WEB_PLAIN},
    {.name = "minimum_minor", .doc = "the minimum order of its delivery zone at the time of ordering", .form = WEB_PLAIN},
    {.name = "readdressed_at", .doc = "stored only: when its e-mail address was last replaced, which ended the links in earlier mails", .form = WEB_TIME},
    {.name = "accepted_terms", .doc = "the providers' legal texts that the customer accepted", .form = WEB_PLAIN, .type = &accepted_terms_web},
};
static const struct web_type order_web = {&order_type, order_fields, ""};

static const struct web_field order_list_reply_fields[] = {
    {.name = "orders", .doc = "", .form = WEB_PLAIN, .type = &order_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards", .form = WEB_TOKEN},
};
static const struct web_type order_list_reply_web = {&order_list_reply_type, order_list_reply_fields, ""};

static const struct web_field order_list_due_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "only the orders for this business day", .form = WEB_DAY},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type order_list_due_request_web = {&order_list_due_request_type, order_list_due_request_fields, ""};

static const struct web_field order_list_due_reply_fields[] = {
    {.name = "orders", .doc = "", .form = WEB_PLAIN, .type = &order_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type order_list_due_reply_web = {&order_list_due_reply_type, order_list_due_reply_fields, ""};

static const struct web_field order_find_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "default: the present business day", .form = WEB_DAY},
};
static const struct web_type order_find_request_web = {&order_find_request_type, order_find_request_fields, ""};

static const struct web_field order_get_reply_fields[] = {
    {.name = "order", .doc = "", .form = WEB_PLAIN, .type = &order_web},
};
static const struct web_type order_get_reply_web = {&order_get_reply_type, order_get_reply_fields, ""};

static const struct web_field order_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type order_get_request_web = {&order_get_request_type, order_get_request_fields, ""};

static const struct web_field order_update_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "contact", .doc = "the fields to change; an empty text removes one", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "the keys to change; an empty value removes one", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "address", .doc = "corrects the address of a delivery. Its postcode and fee stay. The customer can do so only while the order is `placed`", .form = WEB_PLAIN},
};
static const struct web_type order_update_request_web = {&order_update_request_type, order_update_request_fields, ""};

static const struct web_field order_change_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "the version of the order that the change is based on", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "total_minor", .doc = "the quoted total; refused with PRICE_CHANGED if the total now differs", .form = WEB_PLAIN},
};
static const struct web_type order_change_request_web = {&order_change_request_type, order_change_request_fields, "Replaces all lines of an order."};

static const struct web_field order_advance_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "event", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "promised_at", .doc = "set by the provider: when the order will be ready", .form = WEB_TIME},
};
static const struct web_type order_advance_request_web = {&order_advance_request_type, order_advance_request_fields, ""};

static const struct web_field pay_create_request_fields[] = {
    {.name = "id", .doc = "generated by the client, with the placement hash of `about`", .form = WEB_PLAIN},
    {.name = "about", .doc = "a reservation or an order, or the caller's own id to top up their wallet", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "default: the unpaid part of a hold's deposit, or else of the booking's price", .form = WEB_PLAIN},
    {.name = "currency", .doc = "must match the booking's currency, if there is a booking", .form = WEB_PLAIN},
    {.name = "provider", .doc = "the provider to pay, if the reservation has several", .form = WEB_PLAIN},
    {.name = "return_url", .doc = "", .form = WEB_PLAIN},
    {.name = "confirm", .doc = "", .form = WEB_PLAIN},
    {.name = "tender", .doc = "with the method desk: how it was paid; default: in cash", .form = WEB_PLAIN},
};
static const struct web_type pay_create_request_web = {&pay_create_request_type, pay_create_request_fields, ""};

static const struct web_field pay_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "action_url", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "the feed position after this change", .form = WEB_TOKEN},
};
static const struct web_type pay_reply_web = {&pay_reply_type, pay_reply_fields, ""};

static const struct web_field pay_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "stuck", .doc = "only payments that need manual attention; operators get those of all providers", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cards", .doc = "only payments that are waiting for the card processor, however briefly", .form = WEB_PLAIN},
    {.name = "partial", .doc = "leave out shards that have lost their majority, instead of failing", .form = WEB_PLAIN},
};
static const struct web_type pay_list_request_web = {&pay_list_request_type, pay_list_request_fields, ""};

static const struct web_field pay_step_fields[] = {
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "due_at", .doc = "when the step will be attempted; for a finished step, when it was done. Absent over HTTP if no attempt is planned", .form = WEB_TIME},
    {.name = "result", .doc = "absent: not known yet", .form = WEB_PLAIN},
    {.name = "receipt", .doc = "the number of its receipt", .form = WEB_PLAIN},
    {.name = "problem", .doc = "why it was refused; a refused refund needs manual attention", .form = WEB_PLAIN},
    {.name = "by_hand", .doc = "a card refund that the desk has marked as handed back", .form = WEB_PLAIN},
};
static const struct web_type pay_step_web = {&pay_step_type, pay_step_fields, "An operation at the wallet, desk or card processor. The payment and number identify it permanently, so it is idempotent."};

static const struct web_field pay_reversal_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "reference", .doc = "the processor's id for the refund or dispute", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "what the processor took", .form = WEB_PLAIN},
    {.name = "booked_minor", .doc = "the part that was entered as refunded: at most what was left of the payment", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "receipt", .doc = "the number of its refund receipt", .form = WEB_PLAIN},
    {.name = "returned_at", .doc = "when the money came back, because the refund failed or the dispute was won", .form = WEB_TIME},
    {.name = "lost", .doc = "the cluster itself made this refund, and a restore lost it", .form = WEB_PLAIN},
};
static const struct web_type pay_reversal_web = {&pay_reversal_type, pay_reversal_fields, ""};

static const struct web_field payment_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "about", .doc = "the reservation or order; for a top-up, the wallet's owner", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "the provider that is paid", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "payer", .doc = "the user who made the payment, and whose wallet is charged", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "the most that may be captured", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "captured_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "refunded_minor", .doc = "the refunded part of the captured amount", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "step", .doc = "the step in progress", .form = WEB_PLAIN, .type = &pay_step_web},
    {.name = "steps", .doc = "the finished steps, in order", .form = WEB_PLAIN, .type = &pay_step_web},
    {.name = "reference", .doc = "the card processor's id for the payment", .form = WEB_PLAIN},
    {.name = "action_url", .doc = "where to send the customer while action is required", .form = WEB_PLAIN},
    {.name = "ends_at", .doc = "when the authorisation expires at the processor", .form = WEB_TIME},
    {.name = "in_till", .doc = "", .form = WEB_PLAIN},
    {.name = "return_url", .doc = "where the customer goes after the processor's page; kept until then", .form = WEB_PLAIN},
    {.name = "card_account", .doc = "the provider's own Stripe account; absent: the operator's", .form = WEB_PLAIN},
    {.name = "reversals", .doc = "refunds that were made at the processor, and disputes", .form = WEB_PLAIN, .type = &pay_reversal_web},
    {.name = "confirm", .doc = "the hold is confirmed as soon as this payment is authorised", .form = WEB_PLAIN},
    {.name = "tender", .doc = "with the method desk: how it was paid; absent: in cash", .form = WEB_PLAIN},
    {.name = "written_off", .doc = "stored only: its provider is being deleted, and the shard's accounts no longer count it", .form = WEB_PLAIN},
    {.name = "reversed_at", .doc = "when the desk took it back as a mistake", .form = WEB_TIME},
    {.name = "given_minor", .doc = "stored only: its voluntary refunds", .form = WEB_PLAIN},
    {.name = "from_till_minor", .doc = "stored only: card refunds that the desk paid out of its till", .form = WEB_PLAIN},
    {.name = "queued_minor", .doc = "stored only: a further refund, which begins when the pending one is done", .form = WEB_PLAIN},
    {.name = "taken_minor", .doc = "stored only: of a desk payment: what was due then, so it is no change", .form = WEB_PLAIN},
    {.name = "invoice", .doc = "the number of the invoice that it is for", .form = WEB_PLAIN},
};
static const struct web_type payment_web = {&payment_type, payment_fields, ""};

static const struct web_field pay_list_reply_fields[] = {
    {.name = "payments", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "missing_shards", .doc = "with `partial`: the number of shards that this page leaves out", .form = WEB_PLAIN},
};
static const struct web_type pay_list_reply_web = {&pay_list_reply_type, pay_list_reply_fields, ""};

static const struct web_field pay_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_get_request_web = {&pay_get_request_type, pay_get_request_fields, ""};

static const struct web_field pay_get_reply_fields[] = {
    {.name = "payment", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
};
static const struct web_type pay_get_reply_web = {&pay_get_reply_type, pay_get_reply_fields, ""};

static const struct web_field pay_cancel_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_cancel_request_web = {&pay_cancel_request_type, pay_cancel_request_fields, ""};

static const struct web_field pay_refund_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "default: everything that has not been refunded yet", .form = WEB_PLAIN},
    {.name = "line", .doc = "instead of an amount: refund this line of the order, counted from 1, and take it off the bill", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "how many portions of that line; default 1", .form = WEB_PLAIN},
};
static const struct web_type pay_refund_request_web = {&pay_refund_request_type, pay_refund_request_fields, ""};

static const struct web_field pay_resolve_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "step", .doc = "the number of the stuck step", .form = WEB_PLAIN},
    {.name = "by_hand", .doc = "the step was settled manually; default: retry it", .form = WEB_PLAIN},
};
static const struct web_type pay_resolve_request_web = {&pay_resolve_request_type, pay_resolve_request_fields, ""};

static const struct web_field pay_set_card_account_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "account", .doc = "such as acct_1Nv0FGQ9RKHgCVdK", .form = WEB_PLAIN},
    {.name = "remove", .doc = "instead of an account: new payments go to the operator again", .form = WEB_PLAIN},
};
static const struct web_type pay_set_card_account_request_web = {&pay_set_card_account_request_type, pay_set_card_account_request_fields, ""};

static const struct web_field card_account_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "account", .doc = "a Stripe account that is connected to the operator's; absent: the operator is paid", .form = WEB_PLAIN},
};
static const struct web_type card_account_web = {&card_account_type, card_account_fields, ""};

static const struct web_field pay_get_card_account_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_get_card_account_request_web = {&pay_get_card_account_request_type, pay_get_card_account_request_fields, ""};

static const struct web_field pay_bill_request_fields[] = {
    {.name = "about", .doc = "", .form = WEB_PLAIN},
    {.name = "joint", .doc = "include the bills of the parts in other shards, in place of `parts`. Their payments are not listed", .form = WEB_PLAIN},
};
static const struct web_type pay_bill_request_web = {&pay_bill_request_type, pay_bill_request_fields, ""};

static const struct web_field bill_fields[] = {
    {.name = "about", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "the price, or for a hold the price once confirmed", .form = WEB_PLAIN},
    {.name = "owed_minor", .doc = "the amount owed now: nothing for a hold, the fee after a late cancellation", .form = WEB_PLAIN},
    {.name = "open", .doc = "false: the booking has ended, and any authorisation above the amount owed is voided", .form = WEB_PLAIN},
    {.name = "given_minor", .doc = "voluntary refunds by the provider, which are deducted from the amount owed", .form = WEB_PLAIN},
    {.name = "paid_minor", .doc = "captured and not refunded; this and the following fields are computed on request", .form = WEB_PLAIN},
    {.name = "authorized_minor", .doc = "authorised and not yet captured", .form = WEB_PLAIN},
    {.name = "payments", .doc = "", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "in replies only: what is left to pay of the price", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "deposit_due_minor", .doc = "in replies only: what is left to pay of the deposit of a hold or request; absent: nothing", .form = WEB_PLAIN},
    {.name = "refunding_minor", .doc = "in replies only: the part of paid_minor whose refund is pending; absent: nothing", .form = WEB_PLAIN},
    {.name = "fees_minor", .doc = "stored only: the part of owed_minor that is fees; computed on request", .form = WEB_PLAIN},
    {.name = "fees_given_minor", .doc = "stored only: the part of given_minor that was for fees", .form = WEB_PLAIN},
};
static const struct web_type bill_web = {&bill_type, bill_fields, "The amount due to a provider for a booking."};

static const struct web_field pay_bill_reply_fields[] = {
    {.name = "bill", .doc = "with several providers: the combined bill", .form = WEB_PLAIN, .type = &bill_web},
    {.name = "payments", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "bills", .doc = "with several providers: one bill for each", .form = WEB_PLAIN, .type = &bill_web},
    {.name = "parts", .doc = "the booking's parts in other shards; they have their own bills, which are not included here", .form = WEB_PLAIN},
};
static const struct web_type pay_bill_reply_web = {&pay_bill_reply_type, pay_bill_reply_fields, ""};

static const struct web_field pay_receipts_request_fields[] = {
    {.name = "about", .doc = "a booking, a payment, or a provider (for all its receipts). The newest come first", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_receipts_request_web = {&pay_receipts_request_type, pay_receipts_request_fields, ""};

static const struct web_field receipt_line_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "partial", .doc = "the amount is only a part of the price of that quantity", .form = WEB_PLAIN},
};
static const struct web_type receipt_line_web = {&receipt_line_type, receipt_line_fields, ""};

static const struct web_field receipt_tax_fields[] = {
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type receipt_tax_web = {&receipt_tax_type, receipt_tax_fields, ""};

static const struct web_field receipt_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "payment", .doc = "", .form = WEB_PLAIN},
    {.name = "about", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "refund", .doc = "true for a refund receipt", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the provider's name", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "what was paid for or refunded; they add up to the amount. Before cluster version 3: everything that was booked", .form = WEB_PLAIN, .type = &receipt_line_web},
    {.name = "taxes", .doc = "the VAT included in the amount", .form = WEB_PLAIN, .type = &receipt_tax_web},
    {.name = "customer_name", .doc = "in replies only: the name in the contact of the booking or order, as it is now", .form = WEB_PLAIN},
    {.name = "correction", .doc = "", .form = WEB_PLAIN},
    {.name = "reference", .doc = "the booking reference", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "the booking's first night, or the day of the service", .form = WEB_DAY},
    {.name = "last_day", .doc = "its last night, or the last day of the service", .form = WEB_DAY},
    {.name = "tender", .doc = "with the method desk: how it was paid; absent: in cash", .form = WEB_PLAIN},
    {.name = "departure", .doc = "of a stay: the day after its last night", .form = WEB_DAY},
    {.name = "mistake", .doc = "a refund receipt for a payment that was entered by mistake: no money moved", .form = WEB_PLAIN},
    {.name = "invoices", .doc = "the invoice that was paid, or those that a refund corrects", .form = WEB_PLAIN},
};
static const struct web_type receipt_web = {&receipt_type, receipt_fields, "The receipt for one capture, refund or correction, with the details as they were then. Each provider's receipts are numbered from 1, without gaps. A restore begins a new series at a higher number."};

static const struct web_field pay_receipts_reply_fields[] = {
    {.name = "receipts", .doc = "", .form = WEB_PLAIN, .type = &receipt_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_receipts_reply_web = {&pay_receipts_reply_type, pay_receipts_reply_fields, ""};

static const struct web_field pay_statement_request_fields[] = {
    {.name = "owner", .doc = "a person or a provider", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_statement_request_web = {&pay_statement_request_type, pay_statement_request_fields, ""};

static const struct web_field account_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "balance_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "entries", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type account_web = {&account_type, account_fields, ""};

static const struct web_field ledger_entry_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "the entry's number in the account, from 1 and without gaps", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "amount_minor", .doc = "positive into the account, negative out of it", .form = WEB_PLAIN},
    {.name = "balance_minor", .doc = "the balance after this entry", .form = WEB_PLAIN},
    {.name = "other", .doc = "the account on the other side of the transfer", .form = WEB_PLAIN},
    {.name = "payment", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type ledger_entry_web = {&ledger_entry_type, ledger_entry_fields, ""};

static const struct web_field pay_statement_reply_fields[] = {
    {.name = "accounts", .doc = "", .form = WEB_PLAIN, .type = &account_web},
    {.name = "entries", .doc = "grouped by account, newest first", .form = WEB_PLAIN, .type = &ledger_entry_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_statement_reply_web = {&pay_statement_reply_type, pay_statement_reply_fields, ""};

static const struct web_field pay_enter_request_fields[] = {
    {.name = "owner", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "positive for a deposit, negative for a payout", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_enter_request_web = {&pay_enter_request_type, pay_enter_request_fields, ""};

static const struct web_field pay_enter_reply_fields[] = {
    {.name = "balance_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_enter_reply_web = {&pay_enter_reply_type, pay_enter_reply_fields, ""};

static const struct web_field export_request_fields[] = {
    {.name = "person", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type export_request_web = {&export_request_type, export_request_fields, ""};

static const struct web_field export_account_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "display_name", .doc = "", .form = WEB_PLAIN},
    {.name = "profile", .doc = "", .form = WEB_PLAIN, .type = &profile_web},
    {.name = "sessions", .doc = "the open sessions", .form = WEB_PLAIN},
    {.name = "confirmed_email", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type export_account_web = {&export_account_type, export_account_fields, ""};

static const struct web_field reserve_event_fields[] = {
    {.name = "at", .doc = "log time", .form = WEB_TIME},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "stage", .doc = "absent: the same as the state", .form = WEB_PLAIN},
};
static const struct web_type reserve_event_web = {&reserve_event_type, reserve_event_fields, ""};

static const struct web_field reserve_rate_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "the price of one unit in one bucket", .form = WEB_PLAIN},
};
static const struct web_type reserve_rate_web = {&reserve_rate_type, reserve_rate_fields, "Units of an offer that have the same price."};

static const struct web_field reserve_late_fields[] = {
    {.name = "from_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reserve_late_web = {&reserve_late_type, reserve_late_fields, "From this time on a cancellation is late. It costs the fee, or is refused if there is no fee."};

static const struct web_field reserve_line_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "unit_price_minor", .doc = "the price of one unit for one night, hour or slot", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "including VAT, and negative for a discount. The amounts of all lines add up to the total", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "item", .doc = "the position of its item in the reservation; absent for charges and discounts", .form = WEB_PLAIN},
    {.name = "code", .doc = "the code of the rate plan, extra or promotion", .form = WEB_PLAIN},
    {.name = "discount_minor", .doc = "the share of the discount lines that falls on this line; it is not deducted from amount_minor", .form = WEB_PLAIN},
    {.name = "base_price_minor", .doc = "of an item: the offer's own price when it was sold, if that differs from unit_price_minor", .form = WEB_PLAIN},
    {.name = "agreed", .doc = "of an item and the extras that it includes: the price was agreed", .form = WEB_PLAIN},
    {.name = "adults", .doc = "of an item: the adults in each unit, if the guests are known", .form = WEB_PLAIN},
    {.name = "children", .doc = "of an item: the children in each unit", .form = WEB_PLAIN},
    {.name = "per", .doc = "of an extra", .form = WEB_PLAIN},
    {.name = "included", .doc = "of an extra: the rate plan includes it, and its value was taken out of the item line before it", .form = WEB_PLAIN},
    {.name = "mandatory", .doc = "of an extra", .form = WEB_PLAIN},
    {.name = "number", .doc = "of a charge: names it in reserve.VoidCharge. Absent for a sum of earlier charges", .form = WEB_PLAIN},
    {.name = "posted_at", .doc = "of a charge", .form = WEB_TIME},
    {.name = "voided_at", .doc = "of a charge that was voided; its amount is 0", .form = WEB_TIME},
    {.name = "city_tax", .doc = "of an extra: it is not owed for nights that are not slept", .form = WEB_PLAIN},
    {.name = "sum", .doc = "of a sum of earlier charges, and of each of these: the number of the first", .form = WEB_PLAIN},
    {.name = "party_minor", .doc = "of an item: the part of unit_price_minor that is the offer's party_price", .form = WEB_PLAIN},
    {.name = "agreed_for_minor", .doc = "of an item whose price was agreed for other guests: the list price for those", .form = WEB_PLAIN},
    {.name = "rule", .doc = "of a city tax that is not simply its list price, which is then in base_price_minor", .form = WEB_PLAIN, .type = &city_tax_rule_web},
};
static const struct web_type reserve_line_web = {&reserve_line_type, reserve_line_fields, "One priced line. An item has several lines if its nights, hours, slots or units have different prices. Except for a discount and a voided charge, the amount is count x quantity x unit_price_minor. A line that is not charged by the night has the count 1 and the date of the arrival, or of the charge."};

static const struct web_field reservation_part_fields[] = {
    {.name = "reservation", .doc = "the part's own id", .form = WEB_PLAIN},
    {.name = "attempt", .doc = "the transaction attempt that booked it; see txn.cddl", .form = WEB_PLAIN},
    {.name = "items", .doc = "", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "prices_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "rates", .doc = "", .form = WEB_PLAIN, .type = &reserve_rate_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "providers", .doc = "", .form = WEB_PLAIN},
    {.name = "late", .doc = "the fees add up. At most 16 before rules-3", .form = WEB_PLAIN, .type = &reserve_late_web},
    {.name = "usual_ms", .doc = "the default hold time of its offers; most_ms is the maximum", .form = WEB_PLAIN},
    {.name = "most_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "during a move: the fee for the items that it gives up late", .form = WEB_PLAIN},
    {.name = "version", .doc = "the last known version of the part's own reservation; default: new. 0: after a", .form = WEB_PLAIN},
    {.name = "stages", .doc = "the stage of each item, if any differs from the stage of the whole reservation", .form = WEB_PLAIN},
    {.name = "ends_ms", .doc = "when its last item ends; the largest number if that is not known yet", .form = WEB_PLAIN},
    {.name = "freed", .doc = "as in a reservation", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "lines", .doc = "absent if it is older than cluster version 3, or has more lines", .form = WEB_PLAIN, .type = &reserve_line_web},
    {.name = "deposit_minor", .doc = "as in a reservation; absent: 0", .form = WEB_PLAIN},
    {.name = "no_show_minor", .doc = "as in a reservation; absent: the total", .form = WEB_PLAIN},
    {.name = "deposit_paid", .doc = "only for a held part of a request with pay_later", .form = WEB_PLAIN},
};
static const struct web_type reservation_part_web = {&reservation_part_type, reservation_part_fields, "The part of a reservation that is in another shard, as it was when it was booked. In that shard it is a separate reservation, which its providers see."};

static const struct web_field reservation_fee_fields[] = {
    {.name = "to", .doc = "a provider, or a part in another shard", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "waived_minor", .doc = "what was charged beyond that, and dropped later", .form = WEB_PLAIN},
    {.name = "cause", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "of what it replaces; absent for a part, and in older fees", .form = WEB_PLAIN},
    {.name = "name", .doc = "of a posted charge", .form = WEB_PLAIN},
};
static const struct web_type reservation_fee_web = {&reservation_fee_type, reservation_fee_fields, "A reservation's fees to one recipient with one cause and VAT rate."};

static const struct web_field reserve_terms_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "window_buckets", .doc = "the policy's cancel_window_buckets", .form = WEB_PLAIN},
    {.name = "hour", .doc = "the policy's cancel_hour", .form = WEB_PLAIN},
    {.name = "free_until_at", .doc = "when the policy's cancel_window_ms ends", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "the policy's cancel_fee_minor", .form = WEB_PLAIN},
    {.name = "least_fee_minor", .doc = "after a late move: cancelling costs at least this, at any time", .form = WEB_PLAIN},
};
static const struct web_type reserve_terms_web = {&reserve_terms_type, reserve_terms_fields, "The cancellation terms of one offer in a reservation, as they were when the offer was held or booked. Absent means 0, or none."};

static const struct web_field unit_assignment_fields[] = {
    {.name = "stay", .doc = "its number within the reservation, for units.Assign", .form = WEB_PLAIN},
    {.name = "offer", .doc = "the unit's offer", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "units", .doc = "several if tables are joined; none if the stay is overbooked", .form = WEB_PLAIN},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
    {.name = "dirty", .doc = "the unit needs cleaning", .form = WEB_PLAIN},
    {.name = "sold_offer", .doc = "after an upgrade: the offer that was sold", .form = WEB_PLAIN},
    {.name = "missing_seats", .doc = "the party is larger than its tables or room by so many guests", .form = WEB_PLAIN},
    {.name = "item", .doc = "the number of its item; absent until a booking from an earlier release changes", .form = WEB_PLAIN},
};
static const struct web_type unit_assignment_web = {&unit_assignment_type, unit_assignment_fields, "The room or table of one stay. An item for three rooms is three stays."};

static const struct web_field fee_level_fields[] = {
    {.name = "from_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type fee_level_web = {&fee_level_type, fee_level_fields, "From this time on, cancelling costs this much in all."};

static const struct web_field sold_terms_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "rate_plan", .doc = "", .form = WEB_PLAIN},
    {.name = "terms", .doc = "", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "levels", .doc = "what follows from the cancellation steps and earlier moves; times and fees ascend", .form = WEB_PLAIN, .type = &fee_level_web},
    {.name = "eased", .doc = "a change by the desk has kept the levels below what the steps say", .form = WEB_PLAIN},
    {.name = "no_show_fee_minor", .doc = "owed in place of the price, while the items are at the stage no_show", .form = WEB_PLAIN},
};
static const struct web_type sold_terms_web = {&sold_terms_type, sold_terms_fields, "Stored by cluster version 3: the terms of the items of one offer and rate plan."};

static const struct web_field change_fee_fields[] = {
    {.name = "offer", .doc = "an offer of the provider, which gives the kind of bucket", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "end", .doc = "the bucket after the last one that was given back", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "the most units that the provider had in one of these buckets", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "what it had there cost this much", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "what is left of the fee", .form = WEB_PLAIN},
};
static const struct web_type change_fee_web = {&change_fee_type, change_fee_fields, "Stored by cluster version 3: what the fee for one move was charged for. It is dropped if the guest checks in for these nights."};

static const struct web_field unit_move_fields[] = {
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "offer", .doc = "the offer that was sold", .form = WEB_PLAIN},
    {.name = "old_units", .doc = "as they were named then; empty if the stay had none", .form = WEB_PLAIN},
    {.name = "new_units", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type unit_move_web = {&unit_move_type, unit_move_fields, "The desk gave a stay another room or table."};

static const struct web_field early_seating_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "early_s", .doc = "by this much", .form = WEB_PLAIN},
};
static const struct web_type early_seating_web = {&early_seating_type, early_seating_fields, "A check-in has moved a party's tables to the present time."};

static const struct web_field sold_stay_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "rate_plan", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "its items are those from here to the next stay of this offer and plan", .form = WEB_FROM},
    {.name = "terms", .doc = "", .form = WEB_PLAIN, .type = &sale_terms_web},
    {.name = "policy", .doc = "in place of cancellation steps", .form = WEB_PLAIN, .type = &reserve_terms_web},
    {.name = "levels", .doc = "what cancelling it costs; times and fees ascend", .form = WEB_PLAIN, .type = &fee_level_web},
    {.name = "final_at", .doc = "from then on, only the desk cancels or reduces it", .form = WEB_TIME},
    {.name = "eased", .doc = "a change by the desk has made it easier to cancel than its terms say", .form = WEB_PLAIN},
    {.name = "joined", .doc = "nights were given up in its middle", .form = WEB_PLAIN},
    {.name = "no_show_fee_minor", .doc = "owed in place of its price, while it is at the stage no_show", .form = WEB_PLAIN},
    {.name = "bound_price_minor", .doc = "its price before the desk lowered it. Its terms apply in full up to that price", .form = WEB_PLAIN},
};
static const struct web_type sold_stay_web = {&sold_stay_type, sold_stay_fields, "A stay: the items of one offer and rate plan that adjoin or overlap, or once did. node/services/booking/stay/stay.h"};

static const struct web_field commitment_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "rate_plan", .doc = "", .form = WEB_PLAIN},
    {.name = "first", .doc = "", .form = WEB_PLAIN},
    {.name = "end", .doc = "the bucket after the last one", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "night_minor", .doc = "the most that all rooms of such a night have cost, before a fixed discount", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "of one room for one night, before a fixed discount", .form = WEB_PLAIN},
    {.name = "base_minor", .doc = "the same before the rate plan and the guests are counted", .form = WEB_PLAIN},
    {.name = "charge_micro", .doc = "for giving it up, in millionths of a minor unit", .form = WEB_PLAIN},
    {.name = "discount_micro", .doc = "by which a discount has lowered that charge", .form = WEB_PLAIN},
    {.name = "flat", .doc = "the charge is an amount, which does not depend on the price", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "detached", .doc = "it is what a room has lost of its price, and no room is set against it", .form = WEB_PLAIN},
};
static const struct web_type commitment_web = {&commitment_type, commitment_fields, "Rooms that the guest is committed to, whether or not the booking still has them. node/services/booking/stay/commitment.h"};

static const struct web_field registered_guest_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "item", .doc = "the number of the item whose room they have; default: the provider's first item", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "country", .doc = "of residence, in ISO 3166-1, such as \"DE\"", .form = WEB_PLAIN},
    {.name = "nationality", .doc = "also in ISO 3166-1", .form = WEB_PLAIN},
    {.name = "born", .doc = "the date of birth, such as \"1965-03-27\"", .form = WEB_PLAIN},
    {.name = "document", .doc = "the number of a passport or identity card", .form = WEB_PLAIN},
    {.name = "note", .doc = "what the desk wants to remember for the next stay", .form = WEB_PLAIN},
};
static const struct web_type registered_guest_web = {&registered_guest_type, registered_guest_fields, "A person who stays, as the provider's desk has registered them."};

static const struct web_field check_out_preview_fields[] = {
    {.name = "saved_tax_minor", .doc = "the city tax of the coming nights", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "without the city tax of any unused night", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "at the caller's providers", .form = WEB_PLAIN},
};
static const struct web_type check_out_preview_web = {&check_out_preview_type, check_out_preview_fields, "The amounts after a check-out now."};

static const struct web_field reservation_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "empty in a stored reservation whose only remaining items are in its parts", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "hold_expires_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "the fees for late cancellations and late moves", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "the user or API key that made the reservation", .form = WEB_PLAIN},
    {.name = "history", .doc = "the first event and the last fifteen", .form = WEB_PLAIN, .type = &reserve_event_web},
    {.name = "prices_minor", .doc = "the unit price of each item at the time of booking", .form = WEB_PLAIN},
    {.name = "rates", .doc = "all units grouped by price, if an item has several prices; prices_minor is then the mean", .form = WEB_PLAIN, .type = &reserve_rate_web},
    {.name = "withdrawn", .doc = "the items that providers most recently withdrew from it", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "note_for", .doc = "the provider that may read the note; default: that of the first item", .form = WEB_PLAIN},
    {.name = "stage", .doc = "more detailed than the state", .form = WEB_PLAIN},
    {.name = "stages", .doc = "the stage of each item, if they differ; stage is then confirmed, or requested while one has not answered", .form = WEB_PLAIN},
    {.name = "waits_until_at", .doc = "when it leaves the waiting list if nothing becomes free", .form = WEB_TIME},
    {.name = "place", .doc = "in replies only: the position among those waiting for the same stock; 1 is next. Lists leave it out", .form = WEB_PLAIN},
    {.name = "reference", .doc = "in replies only: a short booking reference, for use on the telephone", .form = WEB_PLAIN},
    {.name = "email", .doc = "the address for mails about it; default: the one in the customer's profile", .form = WEB_PLAIN},
    {.name = "guest", .doc = "made by a customer without an account", .form = WEB_PLAIN},
    {.name = "parts", .doc = "stored only: replies list the items of the parts together with the others", .form = WEB_PLAIN, .type = &reservation_part_web},
    {.name = "whole", .doc = "the reservation in another shard that this one is a part of", .form = WEB_PLAIN},
    {.name = "followed", .doc = "the version of the whole reservation that this part reflects", .form = WEB_PLAIN},
    {.name = "fees", .doc = "stored only: the recipients of the fee. The remainder goes to the first item's provider", .form = WEB_PLAIN, .type = &reservation_fee_web},
    {.name = "wanted", .doc = "stored only: while it waits, the items of other shards", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "terms", .doc = "stored only: empty from cluster version 4 on, which has `stays`. Absent before version 3: the offers' present terms apply", .form = WEB_PLAIN, .type = &reserve_terms_web},
    {.name = "contact", .doc = "who is coming, and how to reach them", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "in replies only: the caller's own keys and values: each provider and the customer have theirs", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "updates", .doc = "stored only: how many versions changed nothing but the contact, metadata or charges", .form = WEB_PLAIN},
    {.name = "contact_at", .doc = "stored only: when the contact was last set, in the log time of the whole reservation", .form = WEB_TIME},
    {.name = "due_minor", .doc = "in replies only: what is left to pay of the total and the fees. Absent if other shards have bills for it: see pay.Bill", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "in replies only: the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "freed", .doc = "the nights, hours or slots of its items that an early check-out put on sale again. They are still part of the price", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "changed_at", .doc = "when it last changed. It is stored only if that was after the last event of its history", .form = WEB_TIME},
    {.name = "move_fees", .doc = "stored only: cluster version 3: while it is cancelled, the fees from before the cancellation", .form = WEB_PLAIN, .type = &reservation_fee_web},
    {.name = "assignments", .doc = "in replies only: its rooms or tables, for the provider's desk", .form = WEB_PLAIN, .type = &unit_assignment_web},
    {.name = "lines", .doc = "the priced lines as they were sold, which add up to the total. Lists leave them out", .form = WEB_PLAIN, .type = &reserve_line_web},
    {.name = "promotion", .doc = "stored only: its promotion code", .form = WEB_PLAIN, .type = &promotion_use_web},
    {.name = "sold_terms", .doc = "stored only: cluster version 3: in place of `stays`", .form = WEB_PLAIN, .type = &sold_terms_web},
    {.name = "deposit_minor", .doc = "in replies only: the part of the total that a customer pays before it is confirmed. Lists leave it out", .form = WEB_PLAIN},
    {.name = "no_show_minor", .doc = "in replies only: what is owed in place of the total after a no-show. Lists leave it out", .form = WEB_PLAIN},
    {.name = "cancellation", .doc = "in replies only: what cancelling costs the customer from now on. After the last period, only the provider can cancel. Lists leave it out", .form = WEB_PLAIN, .type = &reserve_cancel_period_web},
    {.name = "change_fees", .doc = "stored only: cluster version 3: the last moves that cost a fee", .form = WEB_PLAIN, .type = &change_fee_web},
    {.name = "imported", .doc = "it was brought in from another system. No mail is sent about it", .form = WEB_PLAIN},
    {.name = "calendar", .doc = "the portal's calendar that it was imported from", .form = WEB_PLAIN},
    {.name = "unit_moves", .doc = "in replies only: for the provider's desk, the last changes of room or table, the oldest first. Lists leave them out", .form = WEB_PLAIN, .type = &unit_move_web},
    {.name = "seated_early", .doc = "stored only: kept until the check-in is undone or the reservation is moved", .form = WEB_PLAIN, .type = &early_seating_web},
    {.name = "stays", .doc = "stored only: absent if none of them has terms or a gap", .form = WEB_PLAIN, .type = &sold_stay_web},
    {.name = "commitments", .doc = "stored only: only those that do not follow from its stays", .form = WEB_PLAIN, .type = &commitment_web},
    {.name = "alone", .doc = "stored only: of a part: the customer has given up everything else in the booking", .form = WEB_PLAIN},
    {.name = "last_number", .doc = "stored only: the highest number of an item that it no longer has", .form = WEB_PLAIN},
    {.name = "series", .doc = "the series that it belongs to", .form = WEB_PLAIN},
    {.name = "pay_later", .doc = "a request that becomes a hold when it is approved, if it has a deposit", .form = WEB_PLAIN},
    {.name = "replaces", .doc = "it asks for other dates for this booking", .form = WEB_PLAIN},
    {.name = "readdressed_at", .doc = "stored only: when its e-mail address was last replaced, which ended the links in earlier mails", .form = WEB_TIME},
    {.name = "accepted_terms", .doc = "the providers' legal texts that the customer accepted", .form = WEB_PLAIN, .type = &accepted_terms_web},
    {.name = "guests", .doc = "in replies only: for the provider's desk: who stays, the lead guest first", .form = WEB_PLAIN, .type = &registered_guest_web},
    {.name = "unowed_tax_minor", .doc = "in replies only: the city tax in the total for nights after a check-out, which is not owed", .form = WEB_PLAIN},
    {.name = "check_out", .doc = "in replies only: for the desk, if a check-out now would lower the bill", .form = WEB_PLAIN, .type = &check_out_preview_web},
    {.name = "owed_total_minor", .doc = "in replies only: with unowed_tax_minor: the total without that tax", .form = WEB_PLAIN},
};
static const struct web_type reservation_web = {&reservation_type, reservation_fields, ""};

static const struct web_field contact_change_fields[] = {
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "before", .doc = "", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "after", .doc = "", .form = WEB_PLAIN, .type = &contact_web},
};
static const struct web_type contact_change_web = {&contact_change_type, contact_change_fields, "Stored apart from the entries, so that erasure removes one row."};

static const struct web_field contact_changes_fields[] = {
    {.name = "changes", .doc = "", .form = WEB_PLAIN, .type = &contact_change_web},
};
static const struct web_type contact_changes_web = {&contact_changes_type, contact_changes_fields, ""};

static const struct web_field guest_list_fields[] = {
    {.name = "guests", .doc = "", .form = WEB_PLAIN, .type = &registered_guest_web},
};
static const struct web_type guest_list_web = {&guest_list_type, guest_list_fields, "Stored for one provider of a reservation."};

static const struct web_field export_row_fields[] = {
    {.name = "what", .doc = "says which of the other fields is present", .form = WEB_PLAIN},
    {.name = "account", .doc = "", .form = WEB_PLAIN, .type = &export_account_web},
    {.name = "reservation", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "order", .doc = "also set for a delivery", .form = WEB_PLAIN, .type = &order_web},
    {.name = "membership", .doc = "", .form = WEB_PLAIN, .type = &member_web},
    {.name = "conversation", .doc = "also set for a message", .form = WEB_PLAIN},
    {.name = "talker", .doc = "", .form = WEB_PLAIN, .type = &talker_web},
    {.name = "message", .doc = "", .form = WEB_PLAIN, .type = &message_web},
    {.name = "payment", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "money", .doc = "an entry in the person's wallet", .form = WEB_PLAIN, .type = &ledger_entry_web},
    {.name = "contact_changes", .doc = "with a reservation or an order: the contacts that it had", .form = WEB_PLAIN, .type = &contact_changes_web},
    {.name = "guest_lists", .doc = "with a reservation: the guests that its providers have registered", .form = WEB_PLAIN, .type = &guest_list_web},
};
static const struct web_type export_row_web = {&export_row_type, export_row_fields, ""};

static const struct web_field application_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "from the applicant; removed with the decision", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "applied_at", .doc = "", .form = WEB_TIME},
    {.name = "decided_at", .doc = "", .form = WEB_TIME},
    {.name = "answer", .doc = "from the operator who decided", .form = WEB_PLAIN},
};
static const struct web_type application_web = {&application_type, application_fields, "An account's request to open a business."};

static const struct web_field export_reply_fields[] = {
    {.name = "rows", .doc = "", .form = WEB_PLAIN, .type = &export_row_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "invoices", .doc = "the person's invoices and credit notes", .form = WEB_PLAIN, .type = &invoice_web},
    {.name = "applications", .doc = "the person's application to open a business", .form = WEB_PLAIN, .type = &application_web},
    {.name = "groups", .doc = "the customer groups that the person is in", .form = WEB_PLAIN, .type = &group_customer_web},
};
static const struct web_type export_reply_web = {&export_reply_type, export_reply_fields, ""};

static const struct web_field erase_request_fields[] = {
    {.name = "about", .doc = "any id of the shard: one with the hash n - 1 names shard n", .form = WEB_PLAIN},
    {.name = "person", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type erase_request_web = {&erase_request_type, erase_request_fields, ""};

static const struct web_field erase_reply_fields[] = {
    {.name = "emptied", .doc = "records in this step", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "absent: nothing is left in this shard", .form = WEB_PLAIN},
    {.name = "kept", .doc = "in one's own erasure: the bookings and orders that have not ended or are unpaid, and the businesses that one owns", .form = WEB_PLAIN},
    {.name = "next", .doc = "without a cursor: `about` for the next shard; absent in the last one", .form = WEB_PLAIN},
};
static const struct web_type erase_reply_web = {&erase_reply_type, erase_reply_fields, ""};

static const struct web_field photo_create_request_fields[] = {
    {.name = "id", .doc = "the provider or offer", .form = WEB_PLAIN},
    {.name = "size", .doc = "of the file, in bytes", .form = WEB_PLAIN},
    {.name = "caption", .doc = "describes the picture, also for people who cannot see it", .form = WEB_PLAIN},
};
static const struct web_type photo_create_request_web = {&photo_create_request_type, photo_create_request_fields, ""};

static const struct web_field photo_upload_reply_fields[] = {
    {.name = "upload", .doc = "the id that the photo will have", .form = WEB_PLAIN},
    {.name = "received", .doc = "the offset of the next chunk", .form = WEB_PLAIN},
    {.name = "photo", .doc = "present once the last chunk is stored", .form = WEB_PLAIN, .type = &photo_web},
};
static const struct web_type photo_upload_reply_web = {&photo_upload_reply_type, photo_upload_reply_fields, ""};

static const struct web_field photo_read_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "offset", .doc = "a multiple of 65536; absent: return no data", .form = WEB_PLAIN},
};
static const struct web_type photo_read_request_web = {&photo_read_request_type, photo_read_request_fields, ""};

static const struct web_field photo_read_reply_fields[] = {
    {.name = "format", .doc = "", .form = WEB_PLAIN},
    {.name = "size", .doc = "", .form = WEB_PLAIN},
    {.name = "data", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type photo_read_reply_web = {&photo_read_reply_type, photo_read_reply_fields, ""};

static const struct web_field photo_update_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "caption", .doc = "an empty text removes the caption", .form = WEB_PLAIN},
    {.name = "position", .doc = "1 makes it the cover photo; a number past the end makes it the last", .form = WEB_PLAIN},
    {.name = "logo", .doc = "makes a provider's photo its only logo, or an ordinary photo again", .form = WEB_PLAIN},
};
static const struct web_type photo_update_request_web = {&photo_update_request_type, photo_update_request_fields, ""};

static const struct web_field photo_gallery_reply_fields[] = {
    {.name = "subject", .doc = "the provider or offer", .form = WEB_PLAIN},
    {.name = "subject_version", .doc = "its version after the change", .form = WEB_PLAIN},
    {.name = "photos", .doc = "all its photos, in order", .form = WEB_PLAIN, .type = &photo_web},
};
static const struct web_type photo_gallery_reply_web = {&photo_gallery_reply_type, photo_gallery_reply_fields, ""};

static const struct web_field photo_delete_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type photo_delete_request_web = {&photo_delete_request_type, photo_delete_request_fields, ""};

static const struct web_field change_tax_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "today or later. It replaces the changes that were entered for this day or later", .form = WEB_DAY},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "extra", .doc = "default: the offer itself", .form = WEB_PLAIN},
    {.name = "resume", .doc = "from the previous reply", .form = WEB_PLAIN},
};
static const struct web_type change_tax_request_web = {&change_tax_request_type, change_tax_request_fields, ""};

static const struct web_field change_tax_reply_fields[] = {
    {.name = "changed", .doc = "the bookings that this call has given the new rate", .form = WEB_PLAIN},
    {.name = "failed", .doc = "bookings that keep the old rate, because they would have too many lines", .form = WEB_PLAIN},
    {.name = "resume", .doc = "there are further bookings: send the call again with this", .form = WEB_PLAIN},
};
static const struct web_type change_tax_reply_web = {&change_tax_reply_type, change_tax_reply_fields, ""};

static const struct web_field list_promotions_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_promotions_request_web = {&list_promotions_request_type, list_promotions_request_fields, ""};

static const struct web_field promotion_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "in capitals", .form = WEB_PLAIN},
    {.name = "name", .doc = "the name of the discount's lines; default: the code", .form = WEB_PLAIN},
    {.name = "discount", .doc = "", .form = WEB_PLAIN, .type = &discount_web},
    {.name = "starts_at", .doc = "the code is accepted from this time on", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment at which it is no longer accepted", .form = WEB_TIME},
    {.name = "max_uses", .doc = "absent: no limit", .form = WEB_PLAIN},
    {.name = "uses", .doc = "the bookings, orders, holds, requests and waiting-list entries that have it now", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "serial", .doc = "distinguishes it from a deleted promotion with the same code", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "in replies only: the currency's number of decimals", .form = WEB_PLAIN},
};
static const struct web_type promotion_web = {&promotion_type, promotion_fields, ""};

static const struct web_field list_promotions_reply_fields[] = {
    {.name = "promotions", .doc = "in the order of their codes", .form = WEB_PLAIN, .type = &promotion_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_promotions_reply_web = {&list_promotions_reply_type, list_promotions_reply_fields, ""};

static const struct web_field put_promotion_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the name of the discount's lines; default: the code", .form = WEB_PLAIN},
    {.name = "discount", .doc = "", .form = WEB_PLAIN, .type = &discount_web},
    {.name = "starts_at", .doc = "the code is accepted from this time on", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment at which it is no longer accepted", .form = WEB_TIME},
    {.name = "max_uses", .doc = "absent: no limit", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse unless this is the current version; 0: unless the code is new", .form = WEB_PLAIN},
};
static const struct web_type put_promotion_request_web = {&put_promotion_request_type, put_promotion_request_fields, ""};

static const struct web_field put_promotion_reply_fields[] = {
    {.name = "promotion", .doc = "", .form = WEB_PLAIN, .type = &promotion_web},
};
static const struct web_type put_promotion_reply_web = {&put_promotion_reply_type, put_promotion_reply_fields, ""};

static const struct web_field delete_promotion_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type delete_promotion_request_web = {&delete_promotion_request_type, delete_promotion_request_fields, ""};

static const struct web_field set_legal_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "imprint", .doc = "plain text, as are the others; absent: unchanged; empty: none", .form = WEB_PLAIN},
    {.name = "privacy_notice", .doc = "", .form = WEB_PLAIN},
    {.name = "conditions", .doc = "the terms and conditions", .form = WEB_PLAIN},
};
static const struct web_type set_legal_request_web = {&set_legal_request_type, set_legal_request_fields, ""};

static const struct web_field set_legal_reply_fields[] = {
    {.name = "revision", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type set_legal_reply_web = {&set_legal_reply_type, set_legal_reply_fields, ""};

static const struct web_field get_legal_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "revision", .doc = "default: the latest", .form = WEB_PLAIN},
};
static const struct web_type get_legal_request_web = {&get_legal_request_type, get_legal_request_fields, ""};

static const struct web_field legal_texts_fields[] = {
    {.name = "revision", .doc = "absent: the provider has never set any", .form = WEB_PLAIN},
    {.name = "published_at", .doc = "", .form = WEB_TIME},
    {.name = "imprint", .doc = "", .form = WEB_PLAIN},
    {.name = "privacy_notice", .doc = "", .form = WEB_PLAIN},
    {.name = "conditions", .doc = "the terms and conditions", .form = WEB_PLAIN},
};
static const struct web_type legal_texts_web = {&legal_texts_type, legal_texts_fields, "One revision of a provider's texts. It is never changed, because bookings refer to it."};

static const struct web_field privacy_request_fields[] = {
    {.name = "about", .doc = "a reservation or an order", .form = WEB_PLAIN},
};
static const struct web_type privacy_request_web = {&privacy_request_type, privacy_request_fields, ""};

static const struct web_field privacy_export_reply_fields[] = {
    {.name = "reservation", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "order", .doc = "", .form = WEB_PLAIN, .type = &order_web},
    {.name = "contact_changes", .doc = "the contacts that it had", .form = WEB_PLAIN, .type = &contact_changes_web},
    {.name = "guest_lists", .doc = "for the customer: the guests that its providers have registered", .form = WEB_PLAIN, .type = &guest_list_web},
};
static const struct web_type privacy_export_reply_web = {&privacy_export_reply_type, privacy_export_reply_fields, ""};

static const struct web_field privacy_erase_reply_fields[] = {
    {.name = "parts", .doc = "for the customer: the booking's parts in other shards. Erase each of them too", .form = WEB_PLAIN},
};
static const struct web_type privacy_erase_reply_web = {&privacy_erase_reply_type, privacy_erase_reply_fields, ""};

static const struct web_field privacy_record_request_fields[] = {
    {.name = "about", .doc = "the provider whose list is exported, or a reservation or an order", .form = WEB_PLAIN},
    {.name = "rows", .doc = "of the list", .form = WEB_PLAIN},
};
static const struct web_type privacy_record_request_web = {&privacy_record_request_type, privacy_record_request_fields, ""};

static const struct web_field privacy_log_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type privacy_log_request_web = {&privacy_log_request_type, privacy_log_request_fields, ""};

static const struct web_field privacy_entry_fields[] = {
    {.name = "action", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "reservation", .doc = "", .form = WEB_PLAIN},
    {.name = "order", .doc = "", .form = WEB_PLAIN},
    {.name = "rows", .doc = "of a list", .form = WEB_PLAIN},
    {.name = "actor_login", .doc = "in replies only: while the actor is a member of the provider", .form = WEB_PLAIN},
};
static const struct web_type privacy_entry_web = {&privacy_entry_type, privacy_entry_fields, ""};

static const struct web_field privacy_log_reply_fields[] = {
    {.name = "entries", .doc = "the newest first", .form = WEB_PLAIN, .type = &privacy_entry_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type privacy_log_reply_web = {&privacy_log_reply_type, privacy_log_reply_fields, ""};

static const struct web_field report_bookings_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; a report covers at most 1100 days", .form = WEB_DAY},
    {.name = "totals_only", .doc = "leave out the rows for single days", .form = WEB_PLAIN},
    {.name = "by_offer", .doc = "a row for each offer, such as a room type", .form = WEB_PLAIN},
    {.name = "kind", .doc = "the offers to report on; default: room for occupancy, table for covers", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "not used over HTTP, where the response has the whole report", .form = WEB_PLAIN},
};
static const struct web_type report_bookings_request_web = {&report_bookings_request_type, report_bookings_request_fields, ""};

static const struct web_field report_occupancy_row_fields[] = {
    {.name = "day", .doc = "the night; absent in a total", .form = WEB_DAY},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the offer's present name", .form = WEB_PLAIN},
    {.name = "available", .doc = "room nights, without blocked rooms and overbooking", .form = WEB_PLAIN},
    {.name = "sold", .doc = "confirmed room nights, without no-shows and the nights after a check-out", .form = WEB_PLAIN},
    {.name = "no_shows", .doc = "room nights of guests who did not come", .form = WEB_PLAIN},
    {.name = "occupancy", .doc = "sold / available, in hundredths of a percent; absent if nothing is available", .form = WEB_PLAIN},
    {.name = "revenue_minor", .doc = "the price of the nights sold, after discounts, without VAT and extras", .form = WEB_PLAIN},
    {.name = "adr_minor", .doc = "average daily rate: revenue / sold; absent if nothing is sold", .form = WEB_PLAIN},
    {.name = "revpar_minor", .doc = "revenue / available; absent if nothing is available", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
};
static const struct web_type report_occupancy_row_web = {&report_occupancy_row_type, report_occupancy_row_fields, ""};

static const struct web_field report_occupancy_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &report_occupancy_row_web},
    {.name = "totals", .doc = "", .form = WEB_PLAIN, .type = &report_occupancy_row_web},
    {.name = "page_token", .doc = "absent on the last page, and always over HTTP", .form = WEB_PLAIN},
};
static const struct web_type report_occupancy_reply_web = {&report_occupancy_reply_type, report_occupancy_reply_fields, ""};

static const struct web_field report_covers_row_fields[] = {
    {.name = "day", .doc = "the day on which the bookings begin; absent in a total", .form = WEB_DAY},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the offer's present name", .form = WEB_PLAIN},
    {.name = "parties", .doc = "confirmed bookings, without no-shows", .form = WEB_PLAIN},
    {.name = "covers", .doc = "their guests", .form = WEB_PLAIN},
    {.name = "parties_without_size", .doc = "those of the parties that gave no number of guests, and add no covers", .form = WEB_PLAIN},
    {.name = "no_shows", .doc = "parties that did not come", .form = WEB_PLAIN},
    {.name = "no_show_covers", .doc = "their guests", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "the time booked, times the quantity, without no-shows. A day counts as its day_period, and a class once", .form = WEB_PLAIN},
};
static const struct web_type report_covers_row_web = {&report_covers_row_type, report_covers_row_fields, ""};

static const struct web_field report_covers_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &report_covers_row_web},
    {.name = "totals", .doc = "", .form = WEB_PLAIN, .type = &report_covers_row_web},
    {.name = "page_token", .doc = "absent on the last page, and always over HTTP", .form = WEB_PLAIN},
};
static const struct web_type report_covers_reply_web = {&report_covers_reply_type, report_covers_reply_fields, ""};

static const struct web_field report_guests_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; a report covers at most 1100 days", .form = WEB_DAY},
    {.name = "totals_only", .doc = "leave out the rows for single days", .form = WEB_PLAIN},
    {.name = "by_country", .doc = "a row for each country of residence", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "not used over HTTP, where the response has the whole report", .form = WEB_PLAIN},
};
static const struct web_type report_guests_request_web = {&report_guests_request_type, report_guests_request_fields, ""};

static const struct web_field report_guests_row_fields[] = {
    {.name = "day", .doc = "the night; absent in a total", .form = WEB_DAY},
    {.name = "country", .doc = "with by_country; empty if it is not known", .form = WEB_PLAIN},
    {.name = "arrivals", .doc = "persons", .form = WEB_PLAIN},
    {.name = "person_nights", .doc = "without no-shows and the nights after a check-out", .form = WEB_PLAIN},
    {.name = "rooms_without_size", .doc = "room nights whose number of guests is not known, and which add no persons", .form = WEB_PLAIN},
    {.name = "taxed_nights", .doc = "the person-nights for which city tax is owed; absent with by_country", .form = WEB_PLAIN},
    {.name = "city_tax_minor", .doc = "including any VAT; absent with by_country", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
};
static const struct web_type report_guests_row_web = {&report_guests_row_type, report_guests_row_fields, ""};

static const struct web_field report_guests_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &report_guests_row_web},
    {.name = "totals", .doc = "", .form = WEB_PLAIN, .type = &report_guests_row_web},
    {.name = "page_token", .doc = "absent on the last page, and always over HTTP", .form = WEB_PLAIN},
};
static const struct web_type report_guests_reply_web = {&report_guests_reply_type, report_guests_reply_fields, ""};

static const struct web_field report_sales_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; a report covers at most 1100 days", .form = WEB_DAY},
    {.name = "totals_only", .doc = "leave out the rows for single days", .form = WEB_PLAIN},
    {.name = "by_offer", .doc = "a row for each dish", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "not used over HTTP, where the response has the whole report", .form = WEB_PLAIN},
};
static const struct web_type report_sales_request_web = {&report_sales_request_type, report_sales_request_fields, ""};

static const struct web_field report_sales_row_fields[] = {
    {.name = "day", .doc = "the day that the orders were for; absent in a total", .form = WEB_DAY},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the dish's present name", .form = WEB_PLAIN},
    {.name = "orders", .doc = "accepted orders that were not cancelled; for a dish, those that include it", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "portions, without those that were refunded", .form = WEB_PLAIN},
    {.name = "net_minor", .doc = "their price without VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "their price including VAT, after discounts", .form = WEB_PLAIN},
    {.name = "delivery_minor", .doc = "delivery fees including VAT, which are not in the other amounts; absent for a dish", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "delivery_tax_minor", .doc = "the VAT in the delivery fees; absent for a dish", .form = WEB_PLAIN},
    {.name = "tips_minor", .doc = "tips, which are not in the other amounts; absent for a dish", .form = WEB_PLAIN},
};
static const struct web_type report_sales_row_web = {&report_sales_row_type, report_sales_row_fields, ""};

static const struct web_field report_sales_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &report_sales_row_web},
    {.name = "totals", .doc = "", .form = WEB_PLAIN, .type = &report_sales_row_web},
    {.name = "page_token", .doc = "absent on the last page, and always over HTTP", .form = WEB_PLAIN},
};
static const struct web_type report_sales_reply_web = {&report_sales_reply_type, report_sales_reply_fields, ""};

static const struct web_field report_takings_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "first_day", .doc = "", .form = WEB_DAY},
    {.name = "last_day", .doc = "inclusive; a report covers at most 1100 days", .form = WEB_DAY},
    {.name = "totals_only", .doc = "leave out the rows for single days", .form = WEB_PLAIN},
    {.name = "by_way", .doc = "a row for each payment method", .form = WEB_PLAIN},
    {.name = "by_tax_rate", .doc = "a row for each VAT rate", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "not used over HTTP, where the response has the whole report", .form = WEB_PLAIN},
};
static const struct web_type report_takings_request_web = {&report_takings_request_type, report_takings_request_fields, ""};

static const struct web_field report_takings_row_fields[] = {
    {.name = "day", .doc = "the day of the receipts; absent in a total", .form = WEB_DAY},
    {.name = "way", .doc = "the payment method", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "captured_minor", .doc = "payments received. A correction moves an amount between tax rates, so it can be negative for a rate", .form = WEB_PLAIN},
    {.name = "refunded_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "captured less refunded, including VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "net_minor", .doc = "the same without VAT", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "tender", .doc = "with the method desk: how it was paid; absent: in cash", .form = WEB_PLAIN},
};
static const struct web_type report_takings_row_web = {&report_takings_row_type, report_takings_row_fields, ""};

static const struct web_field report_takings_reply_fields[] = {
    {.name = "days", .doc = "", .form = WEB_PLAIN, .type = &report_takings_row_web},
    {.name = "totals", .doc = "", .form = WEB_PLAIN, .type = &report_takings_row_web},
    {.name = "page_token", .doc = "absent on the last page, and always over HTTP", .form = WEB_PLAIN},
};
static const struct web_type report_takings_reply_web = {&report_takings_reply_type, report_takings_reply_fields, ""};

static const struct web_field reserve_create_request_fields[] = {
    {.name = "id", .doc = "generated by the client, with the first offer's placement hash", .form = WEB_PLAIN},
    {.name = "mode", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "customer", .doc = "default: the caller; staff, operators and API keys may name another", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "the address for mails about it; default: the one in the customer's profile", .form = WEB_PLAIN},
    {.name = "contact", .doc = "who is coming; for a user's own booking or order, the default is their profile", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "contact_defaults", .doc = "leave it out: the node sets it from the caller's profile", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "keys and values for the caller's own use", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "expected_total_minor", .doc = "the total that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "promotion_code", .doc = "a code of the first item's provider", .form = WEB_PLAIN},
    {.name = "imported", .doc = "it comes from another system, and no mail is to be sent about it. Only the provider's staff set it, with the mode book", .form = WEB_PLAIN},
    {.name = "agreed_total_minor", .doc = "the agreed price of all units and nights of the only item, without extras. Only the provider's staff set it, with the mode book", .form = WEB_PLAIN},
    {.name = "unit", .doc = "the court or other unit to have, for one item with the quantity 1. Only the desk chooses rooms and tables", .form = WEB_PLAIN},
    {.name = "pay_later", .doc = "with the mode request: providers approve before their deposits are paid. It then becomes a hold, which the last deposit confirms", .form = WEB_PLAIN},
    {.name = "replaces", .doc = "with the mode request: the booking that is to move to these items. Once approved it becomes a hold, and reserve.Move of that booking takes it over", .form = WEB_PLAIN},
    {.name = "accepted_terms", .doc = "the legal texts that were shown; refuse (TERMS_CHANGED) if there are newer ones", .form = WEB_PLAIN, .type = &accepted_terms_web},
};
static const struct web_type reserve_create_request_web = {&reserve_create_request_type, reserve_create_request_fields, ""};

static const struct web_field reserve_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "hold_expires_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "hold_cut", .doc = "the hold is shorter than requested, because the offers do not allow longer", .form = WEB_PLAIN},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "place", .doc = "the position in the waiting list; 1 is next", .form = WEB_PLAIN},
    {.name = "reference", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "the feed position after this change: a list that passes it as `after` includes the change", .form = WEB_TOKEN},
    {.name = "due_minor", .doc = "what is left to pay of the total and the fees; absent if other shards may have payments for it", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
};
static const struct web_type reserve_reply_web = {&reserve_reply_type, reserve_reply_fields, ""};

static const struct web_field reserve_tax_fields[] = {
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "the sum of the lines with this rate, including VAT", .form = WEB_PLAIN},
    {.name = "tax_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reserve_tax_web = {&reserve_tax_type, reserve_tax_fields, ""};

static const struct web_field reserve_quote_reply_fields[] = {
    {.name = "stage", .doc = "the stage that the reservation would have", .form = WEB_PLAIN},
    {.name = "lines", .doc = "empty for a cancellation", .form = WEB_PLAIN, .type = &reserve_line_web},
    {.name = "total_minor", .doc = "the price, including VAT and without fees; send it as expected_total_minor", .form = WEB_PLAIN},
    {.name = "taxes", .doc = "the VAT included in the total, by rate", .form = WEB_PLAIN, .type = &reserve_tax_web},
    {.name = "tax_minor", .doc = "the VAT included in the total", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "the fee for this move or cancellation; send it as expected_fee_minor", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "what would be left to pay of the total and all fees; absent if other shards may have payments for it", .form = WEB_PLAIN},
    {.name = "prepay_minor", .doc = "how much of that must be paid before a hold or request can be confirmed", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals: with 2, an amount of 1250 is 12.50", .form = WEB_PLAIN},
    {.name = "cancellation", .doc = "the terms once it is confirmed. After the last period, only the provider can cancel", .form = WEB_PLAIN, .type = &reserve_cancel_period_web},
    {.name = "deposit_minor", .doc = "the part of the total that a customer pays before it is confirmed", .form = WEB_PLAIN},
    {.name = "no_show_minor", .doc = "what would be owed in place of the total after a no-show", .form = WEB_PLAIN},
    {.name = "overrides", .doc = "for the desk: why the customer could not book this themselves, such as DAY_CLOSED", .form = WEB_PLAIN},
};
static const struct web_type reserve_quote_reply_web = {&reserve_quote_reply_type, reserve_quote_reply_fields, ""};

static const struct web_field reserve_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "list this provider's reservations instead of a customer's", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "guests", .doc = "only confirmed bookings that arrive, stay or leave on `day`, or from `first_day` to `last_day`", .form = WEB_PLAIN},
    {.name = "day", .doc = "only reservations that include this day. Default with `guests`: today, in the provider's time zone", .form = WEB_DAY},
    {.name = "find", .doc = "a booking reference, or part of the contact's name, telephone number or e-mail address, or of the note. For the desk also part of a registered guest's name, or the room of a guest who is checked in", .form = WEB_PLAIN},
    {.name = "after", .doc = "cursors of the caller's recent writes: a list of the caller's own data then queries only their shards and those known to hold such data", .form = WEB_TOKEN},
    {.name = "first_day", .doc = "with `provider`: only reservations that end on this day or later", .form = WEB_DAY},
    {.name = "last_day", .doc = "with `provider`: only reservations that begin on this day or earlier", .form = WEB_DAY},
    {.name = "changed_since", .doc = "only reservations that were made or changed at this time or later", .form = WEB_TIME},
    {.name = "all_providers", .doc = "list the reservations of all providers, each once. For operators and API keys for all providers", .form = WEB_PLAIN},
};
static const struct web_type reserve_list_request_web = {&reserve_list_request_type, reserve_list_request_fields, ""};

static const struct web_field reserve_list_reply_fields[] = {
    {.name = "reservations", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "for a list of the caller's own data: pass it as `after`, and the next list queries only the relevant shards", .form = WEB_TOKEN},
    {.name = "next_changed_since", .doc = "on the last page of a list with `changed_since`: pass it as `changed_since` next time, and no change is missed", .form = WEB_TIME},
    {.name = "removed", .doc = "with `provider` and `changed_since`: reservations that no longer have an item of this provider", .form = WEB_PLAIN},
};
static const struct web_type reserve_list_reply_web = {&reserve_list_reply_type, reserve_list_reply_fields, ""};

static const struct web_field reserve_list_day_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "default: today, in the provider's time zone", .form = WEB_DAY},
    {.name = "list", .doc = "default: arrivals", .form = WEB_PLAIN},
    {.name = "offset", .doc = "the number of rows to skip before the first page", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "extra", .doc = "in place of `list`: the bookings that have this extra, such as breakfast, in the night before the day. Their `lines` say how many", .form = WEB_PLAIN},
};
static const struct web_type reserve_list_day_request_web = {&reserve_list_day_request_type, reserve_list_day_request_fields, ""};

static const struct web_field reserve_list_day_reply_fields[] = {
    {.name = "reservations", .doc = "arrivals by their start, the other lists by room, and then by the guest's name", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "arrivals", .doc = "the length of that list. Today's includes guests who are late", .form = WEB_PLAIN},
    {.name = "in_house", .doc = "today: those who are checked in; on other days: those who arrive or stay", .form = WEB_PLAIN},
    {.name = "departures", .doc = "today's includes guests who are overdue", .form = WEB_PLAIN},
    {.name = "to_check_in", .doc = "the arrivals that are still expected", .form = WEB_PLAIN},
    {.name = "to_check_out", .doc = "the departures that are checked in", .form = WEB_PLAIN},
    {.name = "overdue_days", .doc = "the number of earlier days that were searched for overdue guests", .form = WEB_PLAIN},
    {.name = "portions", .doc = "with `extra`: its quantity in all bookings of the list", .form = WEB_PLAIN},
};
static const struct web_type reserve_list_day_reply_web = {&reserve_list_day_reply_type, reserve_list_day_reply_fields, ""};

static const struct web_field reserve_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reserve_get_request_web = {&reserve_get_request_type, reserve_get_request_fields, ""};

static const struct web_field reserve_get_reply_fields[] = {
    {.name = "reservation", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
};
static const struct web_type reserve_get_reply_web = {&reserve_get_reply_type, reserve_get_reply_fields, ""};

static const struct web_field reserve_update_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "contact", .doc = "the fields to change; an empty text removes one", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "metadata", .doc = "the keys to change; an empty value removes one", .form = WEB_METADATA, .type = &metadata_entry_web},
    {.name = "guests", .doc = "for the provider's desk: replaces its list of those who stay", .form = WEB_PLAIN, .type = &registered_guest_web},
};
static const struct web_type reserve_update_request_web = {&reserve_update_request_type, reserve_update_request_fields, ""};

static const struct web_field reserve_confirm_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "confirm these items and release the rest; default: confirm all", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_confirm_request_web = {&reserve_confirm_request_type, reserve_confirm_request_fields, ""};

static const struct web_field reserve_prolong_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "counted from now; default: the duration of a new hold", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_prolong_request_web = {&reserve_prolong_request_type, reserve_prolong_request_fields, ""};

static const struct web_field reserve_release_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_release_request_web = {&reserve_release_request_type, reserve_release_request_fields, ""};

static const struct web_field reserve_cancel_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "waive_fee", .doc = "only members of the provider may waive the fee", .form = WEB_PLAIN},
    {.name = "expected_fee_minor", .doc = "the fee that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "guests_wish", .doc = "for the desk of one of several providers: the guest has asked for this, so the fee applies", .form = WEB_PLAIN},
};
static const struct web_type reserve_cancel_request_web = {&reserve_cancel_request_type, reserve_cancel_request_fields, ""};

static const struct web_field reserve_move_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "the complete new list of items; on failure the old items are kept", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "waive_fee", .doc = "only members of the provider may waive the fee", .form = WEB_PLAIN},
    {.name = "expected_total_minor", .doc = "the new total that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "expected_fee_minor", .doc = "the fee that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "promotion_code", .doc = "adds a code of the first item's provider to a hold. A code that the reservation has stays", .form = WEB_PLAIN},
    {.name = "guests_wish", .doc = "for the desk of one of several providers: the guest has asked for this, so the fee applies", .form = WEB_PLAIN},
    {.name = "unit", .doc = "the court or other unit to have, for one item with the quantity 1. Only the desk chooses rooms and tables", .form = WEB_PLAIN},
    {.name = "usual_terms", .doc = "for the desk: the new dates get their usual deadlines and charges, even if those are stricter than before", .form = WEB_PLAIN},
};
static const struct web_type reserve_move_request_web = {&reserve_move_request_type, reserve_move_request_fields, ""};

static const struct web_field reserve_post_charge_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "of one, including VAT", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "default: none", .form = WEB_PLAIN},
    {.name = "extra", .doc = "an extra of the offer, which gives the defaults for the name, price and VAT rate", .form = WEB_PLAIN},
    {.name = "offer", .doc = "the offer in the booking that the charge belongs to; default: the caller's first", .form = WEB_PLAIN},
    {.name = "currency", .doc = "refuse (CURRENCY_MIXED) unless this is the booking's currency", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_post_charge_request_web = {&reserve_post_charge_request_type, reserve_post_charge_request_fields, ""};

static const struct web_field reserve_void_charge_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "number", .doc = "the number in the charge's line", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_void_charge_request_web = {&reserve_void_charge_request_type, reserve_void_charge_request_fields, ""};

static const struct web_field reserve_waive_fee_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "how much to take off the fees; default: all", .form = WEB_PLAIN},
    {.name = "currency", .doc = "refuse (CURRENCY_MIXED) unless this is the booking's currency", .form = WEB_PLAIN},
    {.name = "provider", .doc = "whose fees; default: those of all providers that the caller works for", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_waive_fee_request_web = {&reserve_waive_fee_request_type, reserve_waive_fee_request_fields, ""};

static const struct web_field reserve_decide_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "decision", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
};
static const struct web_type reserve_decide_request_web = {&reserve_decide_request_type, reserve_decide_request_fields, ""};

static const struct web_field reserve_attend_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the current version", .form = WEB_PLAIN},
    {.name = "waive_fee", .doc = "for a no-show only: the guest owes nothing for the stay", .form = WEB_PLAIN},
    {.name = "item", .doc = "only the item with this number; default: all of the caller's items", .form = WEB_PLAIN},
};
static const struct web_type reserve_attend_request_web = {&reserve_attend_request_type, reserve_attend_request_fields, ""};

static const struct web_field closure_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "starts_at", .doc = "", .form = WEB_TIME},
    {.name = "ends_at", .doc = "the first moment after the closure, at most 366 days later", .form = WEB_TIME},
    {.name = "offers", .doc = "default: all offers with dates or times, except rooms and dishes", .form = WEB_PLAIN},
    {.name = "reason", .doc = "shown to customers, such as \"Rain\"", .form = WEB_PLAIN},
    {.name = "reopen", .doc = "open this period again instead. No booking is restored", .form = WEB_PLAIN},
};
static const struct web_type closure_request_web = {&closure_request_type, closure_request_fields, ""};

static const struct web_field closure_booking_fields[] = {
    {.name = "reservation", .doc = "", .form = WEB_PLAIN},
    {.name = "reference", .doc = "", .form = WEB_PLAIN},
    {.name = "guest", .doc = "the contact's name", .form = WEB_PLAIN},
    {.name = "offer", .doc = "of its first item in the period", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "outcome", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type closure_booking_web = {&closure_booking_type, closure_booking_fields, ""};

static const struct web_field closure_reply_fields[] = {
    {.name = "bookings", .doc = "earliest first", .form = WEB_PLAIN, .type = &closure_booking_web},
    {.name = "remaining", .doc = "further bookings to cancel or shorten: send the call again until it is 0", .form = WEB_PLAIN},
    {.name = "kept", .doc = "all bookings in the period that are kept, also those that are not listed", .form = WEB_PLAIN},
    {.name = "dependents", .doc = "the offers that are closed too, because they need one of those named", .form = WEB_PLAIN},
};
static const struct web_type closure_reply_web = {&closure_reply_type, closure_reply_fields, ""};

static const struct web_field series_create_request_fields[] = {
    {.name = "id", .doc = "generated by the client, with the offer's placement hash", .form = WEB_PLAIN},
    {.name = "item", .doc = "the first date. The others have the same weekday and local time", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "last_day", .doc = "inclusive; a series has at most 53 dates", .form = WEB_DAY},
    {.name = "every_weeks", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "skip", .doc = "the days to leave out", .form = WEB_DAY},
    {.name = "unit", .doc = "the court or other unit to have on every date", .form = WEB_PLAIN},
    {.name = "customer", .doc = "as in reserve.Create", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "contact", .doc = "", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "contact_defaults", .doc = "leave it out: the node sets it from the caller's profile", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "expected_total_minor", .doc = "the total of all dates that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "accepted_terms", .doc = "the legal texts that were shown; refuse (TERMS_CHANGED) if there are newer ones", .form = WEB_PLAIN, .type = &accepted_terms_web},
};
static const struct web_type series_create_request_web = {&series_create_request_type, series_create_request_fields, ""};

static const struct web_field series_date_fields[] = {
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "item", .doc = "absent if the clocks skip its time", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "reservation", .doc = "absent in the quote of a new series", .form = WEB_PLAIN},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "for this change", .form = WEB_PLAIN},
    {.name = "skipped", .doc = "", .form = WEB_PLAIN},
    {.name = "obstacle", .doc = "in a quote: why this date has to be skipped", .form = WEB_PLAIN, .type = &avail_obstacle_web},
    {.name = "overrides", .doc = "in a quote for the desk: why the customer could not book this date themselves", .form = WEB_PLAIN},
};
static const struct web_type series_date_web = {&series_date_type, series_date_fields, ""};

static const struct web_field series_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "every_weeks", .doc = "", .form = WEB_PLAIN},
    {.name = "dates", .doc = "", .form = WEB_PLAIN, .type = &series_date_web},
    {.name = "total_minor", .doc = "of the listed dates that are or would be booked", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "for this change", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "the currency's number of decimals", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "the feed position after this change: a list that passes it as `after` includes the change", .form = WEB_TOKEN},
};
static const struct web_type series_reply_web = {&series_reply_type, series_reply_fields, ""};

static const struct web_field series_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type series_get_request_web = {&series_get_request_type, series_get_request_fields, ""};

static const struct web_field series_change_request_fields[] = {
    {.name = "id", .doc = "the first booking to change. All later ones of its series follow", .form = WEB_PLAIN},
    {.name = "item", .doc = "its new time. The later ones move by as many days, to the same local time", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "cancel", .doc = "", .form = WEB_PLAIN},
    {.name = "unit", .doc = "with item: the court or other unit to have", .form = WEB_PLAIN},
    {.name = "skip", .doc = "the days, as the quote lists them, whose bookings stay as they are", .form = WEB_DAY},
    {.name = "waive_fee", .doc = "only members of the provider may waive the fees", .form = WEB_PLAIN},
    {.name = "expected_total_minor", .doc = "the total that was shown; refuse (PRICE_CHANGED) if it is different now", .form = WEB_PLAIN},
    {.name = "expected_fee_minor", .doc = "the same for the fees", .form = WEB_PLAIN},
    {.name = "usual_terms", .doc = "for the desk, as in a move: the new dates get their usual deadlines and charges", .form = WEB_PLAIN},
};
static const struct web_type series_change_request_web = {&series_change_request_type, series_change_request_fields, "Give either item or cancel."};

static const struct web_field set_short_name_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "short_name", .doc = "3 to 40 letters, digits and hyphens, such as \"seaview-house\"", .form = WEB_PLAIN},
    {.name = "name_fence", .doc = "leave it out: the node sets it", .form = WEB_PLAIN},
};
static const struct web_type set_short_name_request_web = {&set_short_name_request_type, set_short_name_request_fields, ""};

static const struct web_field list_short_names_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type list_short_names_request_web = {&list_short_names_request_type, list_short_names_request_fields, ""};

static const struct web_field short_names_reply_fields[] = {
    {.name = "short_names", .doc = "all names that lead to the provider, in alphabetical order", .form = WEB_PLAIN},
};
static const struct web_type short_names_reply_web = {&short_names_reply_type, short_names_reply_fields, ""};

static const struct web_field release_short_name_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "short_name", .doc = "", .form = WEB_PLAIN},
    {.name = "name_fence", .doc = "leave it out: the node sets it", .form = WEB_PLAIN},
};
static const struct web_type release_short_name_request_web = {&release_short_name_request_type, release_short_name_request_fields, ""};

static const struct web_field find_short_name_request_fields[] = {
    {.name = "short_name", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_short_name_request_web = {&find_short_name_request_type, find_short_name_request_fields, ""};

static const struct web_field find_short_name_reply_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_short_name_reply_web = {&find_short_name_reply_type, find_short_name_reply_fields, ""};

static const struct web_field signup_reply_fields[] = {
    {.name = "policy", .doc = "", .form = WEB_PLAIN},
    {.name = "may_open", .doc = "whether the caller can open a business now", .form = WEB_PLAIN},
    {.name = "application", .doc = "the caller's own", .form = WEB_PLAIN, .type = &application_web},
    {.name = "pending", .doc = "for operators: the number of applications that wait for a decision", .form = WEB_PLAIN},
};
static const struct web_type signup_reply_web = {&signup_reply_type, signup_reply_fields, ""};

static const struct web_field set_signup_request_fields[] = {
    {.name = "policy", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type set_signup_request_web = {&set_signup_request_type, set_signup_request_fields, ""};

static const struct web_field apply_request_fields[] = {
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "of the business", .form = WEB_PLAIN},
    {.name = "note", .doc = "what the operator needs to know, such as a web site or a telephone number", .form = WEB_PLAIN},
};
static const struct web_type apply_request_web = {&apply_request_type, apply_request_fields, ""};

static const struct web_field list_applications_request_fields[] = {
    {.name = "state", .doc = "default: all", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_applications_request_web = {&list_applications_request_type, list_applications_request_fields, ""};

static const struct web_field list_applications_reply_fields[] = {
    {.name = "applications", .doc = "", .form = WEB_PLAIN, .type = &application_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_applications_reply_web = {&list_applications_reply_type, list_applications_reply_fields, ""};

static const struct web_field decide_application_request_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "decision", .doc = "", .form = WEB_PLAIN},
    {.name = "answer", .doc = "the applicant sees it", .form = WEB_PLAIN},
};
static const struct web_type decide_application_request_web = {&decide_application_request_type, decide_application_request_fields, ""};

static const struct web_field decide_application_reply_fields[] = {
    {.name = "application", .doc = "absent once it is deleted", .form = WEB_PLAIN, .type = &application_web},
};
static const struct web_type decide_application_reply_web = {&decide_application_reply_type, decide_application_reply_fields, ""};

static const struct web_field open_provider_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "", .form = WEB_PLAIN},
    {.name = "zone", .doc = "", .form = WEB_ZONE, .type = &time_zone_web},
};
static const struct web_type open_provider_request_web = {&open_provider_request_type, open_provider_request_fields, ""};

static const struct web_field tables_combine_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "tables", .doc = "they may be of different offers", .form = WEB_PLAIN},
    {.name = "least_people", .doc = "default: one more than the largest of the tables seats", .form = WEB_PLAIN},
    {.name = "most_people", .doc = "default: the seats of all the tables", .form = WEB_PLAIN},
};
static const struct web_type tables_combine_request_web = {&tables_combine_request_type, tables_combine_request_fields, ""};

static const struct web_field table_combination_fields[] = {
    {.name = "tables", .doc = "", .form = WEB_PLAIN},
    {.name = "least_people", .doc = "", .form = WEB_PLAIN},
    {.name = "most_people", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type table_combination_web = {&table_combination_type, table_combination_fields, "Tables that can be pushed together. A party that gets them takes them all."};

static const struct web_field tables_combinations_reply_fields[] = {
    {.name = "combinations", .doc = "all of the provider's, in order of preference", .form = WEB_PLAIN, .type = &table_combination_web},
};
static const struct web_type tables_combinations_reply_web = {&tables_combinations_reply_type, tables_combinations_reply_fields, ""};

static const struct web_field tables_separate_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "tables", .doc = "in any order", .form = WEB_PLAIN},
};
static const struct web_type tables_separate_request_web = {&tables_separate_request_type, tables_separate_request_fields, ""};

static const struct web_field tables_combinations_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type tables_combinations_request_web = {&tables_combinations_request_type, tables_combinations_request_fields, ""};

static const struct web_field tables_seat_request_fields[] = {
    {.name = "id", .doc = "generated by the client, with the provider's placement hash", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
    {.name = "tables", .doc = "default: the smallest free table or combination that seats the party", .form = WEB_PLAIN},
    {.name = "minutes", .doc = "the length of the stay; default: the party's turn time, or 90", .form = WEB_PLAIN},
    {.name = "contact", .doc = "", .form = WEB_PLAIN, .type = &contact_web},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "default: a new customer without an account", .form = WEB_PLAIN},
};
static const struct web_type tables_seat_request_web = {&tables_seat_request_type, tables_seat_request_fields, ""};

static const struct web_field tables_covers_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "default: today, in the provider's time zone", .form = WEB_DAY},
};
static const struct web_type tables_covers_request_web = {&tables_covers_request_type, tables_covers_request_fields, ""};

static const struct web_field covers_quarter_fields[] = {
    {.name = "at", .doc = "when the quarter hour begins", .form = WEB_TIME},
    {.name = "arriving", .doc = "the guests whose stay begins in it", .form = WEB_PLAIN},
    {.name = "seated", .doc = "the guests who have a table during some of it", .form = WEB_PLAIN},
    {.name = "pacing", .doc = "the limit for this quarter hour", .form = WEB_PLAIN},
};
static const struct web_type covers_quarter_web = {&covers_quarter_type, covers_quarter_fields, ""};

static const struct web_field tables_covers_reply_fields[] = {
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "covers", .doc = "the guests who arrive on this day", .form = WEB_PLAIN},
    {.name = "pacing", .doc = "the provider's limit for a quarter hour", .form = WEB_PLAIN},
    {.name = "quarters", .doc = "every quarter hour of the day", .form = WEB_PLAIN, .type = &covers_quarter_web},
};
static const struct web_type tables_covers_reply_web = {&tables_covers_reply_type, tables_covers_reply_fields, "Holds count. No-shows do not, and a party that has left is no longer seated."};

static const struct web_field till_close_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "counted_minor", .doc = "all the cash in the till, including the float", .form = WEB_PLAIN},
    {.name = "float_minor", .doc = "the cash at the start; default: what the last shift left, or 0", .form = WEB_PLAIN},
    {.name = "next_float_minor", .doc = "the cash that stays in the till; default: the float, or all if there is less", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse with STALE_VERSION unless this is the open shift's version", .form = WEB_PLAIN},
};
static const struct web_type till_close_request_web = {&till_close_request_type, till_close_request_fields, ""};

static const struct web_field till_line_fields[] = {
    {.name = "clerk", .doc = "absent: online payments, and clerks beyond the first 56 lines", .form = WEB_PLAIN},
    {.name = "login", .doc = "in replies only: the clerk's, while they are a member", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "tender", .doc = "with the method desk", .form = WEB_PLAIN},
    {.name = "received_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "refunded_minor", .doc = "negative if a refund of an earlier shift has come back", .form = WEB_PLAIN},
    {.name = "reversed_minor", .doc = "this clerk's payments that were taken back as mistakes", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "received less refunded and reversed", .form = WEB_PLAIN},
};
static const struct web_type till_line_web = {&till_line_type, till_line_fields, ""};

static const struct web_field till_shift_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "changes when cash moves or a shift is closed", .form = WEB_PLAIN},
    {.name = "opened_at", .doc = "", .form = WEB_TIME},
    {.name = "lines", .doc = "the takings by clerk and payment method", .form = WEB_PLAIN, .type = &till_line_web},
    {.name = "float_minor", .doc = "the cash at the start", .form = WEB_PLAIN},
    {.name = "cash_minor", .doc = "the takings in cash", .form = WEB_PLAIN},
    {.name = "expected_minor", .doc = "float plus cash", .form = WEB_PLAIN},
    {.name = "number", .doc = "this field and the following are absent while the shift is open", .form = WEB_PLAIN},
    {.name = "closed_at", .doc = "", .form = WEB_TIME},
    {.name = "clerk", .doc = "who closed it", .form = WEB_PLAIN},
    {.name = "login", .doc = "in replies only", .form = WEB_PLAIN},
    {.name = "counted_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "difference_minor", .doc = "counted less expected: negative if cash is missing", .form = WEB_PLAIN},
    {.name = "next_float_minor", .doc = "the cash that stayed in the till", .form = WEB_PLAIN},
};
static const struct web_type till_shift_web = {&till_shift_type, till_shift_fields, ""};

static const struct web_field till_close_reply_fields[] = {
    {.name = "shift", .doc = "", .form = WEB_PLAIN, .type = &till_shift_web},
};
static const struct web_type till_close_reply_web = {&till_close_reply_type, till_close_reply_fields, ""};

static const struct web_field till_list_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "closed", .doc = "the closed shifts, newest first, instead of the open ones", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type till_list_request_web = {&till_list_request_type, till_list_request_fields, ""};

static const struct web_field till_list_reply_fields[] = {
    {.name = "shifts", .doc = "", .form = WEB_PLAIN, .type = &till_shift_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type till_list_reply_web = {&till_list_reply_type, till_list_reply_fields, ""};

static const struct web_field new_unit_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "area", .doc = "", .form = WEB_PLAIN},
    {.name = "least_people", .doc = "", .form = WEB_PLAIN},
    {.name = "most_people", .doc = "", .form = WEB_PLAIN},
    {.name = "walk_in", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type new_unit_web = {&new_unit_type, new_unit_fields, ""};

static const struct web_field units_add_request_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "units", .doc = "all are added, or none", .form = WEB_PLAIN, .type = &new_unit_web},
};
static const struct web_type units_add_request_web = {&units_add_request_type, units_add_request_fields, ""};

static const struct web_field units_change_reply_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "units", .doc = "the number of units that the offer has now", .form = WEB_PLAIN},
    {.name = "unassigned", .doc = "the number of its current and future reservations that lack a unit", .form = WEB_PLAIN},
    {.name = "pending", .doc = "existing reservations that get their units in the next seconds. `unassigned` leaves them out", .form = WEB_PLAIN},
};
static const struct web_type units_change_reply_web = {&units_change_reply_type, units_change_reply_fields, ""};

static const struct web_field units_list_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "offer", .doc = "only the units of this offer", .form = WEB_PLAIN},
    {.name = "name", .doc = "only the unit with this name", .form = WEB_PLAIN},
    {.name = "dirty", .doc = "only dirty units, or only clean ones", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type units_list_request_web = {&units_list_request_type, units_list_request_fields, ""};

static const struct web_field unit_fields[] = {
    {.name = "name", .doc = "unique within the provider", .form = WEB_PLAIN},
    {.name = "offer", .doc = "its type", .form = WEB_PLAIN},
    {.name = "area", .doc = "such as a floor or a terrace", .form = WEB_PLAIN},
    {.name = "least_people", .doc = "smaller parties do not get it automatically", .form = WEB_PLAIN},
    {.name = "most_people", .doc = "larger parties do not get it automatically", .form = WEB_PLAIN},
    {.name = "walk_in", .doc = "kept for walk-ins", .form = WEB_PLAIN},
    {.name = "dirty", .doc = "it needs cleaning", .form = WEB_PLAIN},
    {.name = "removed", .doc = "it is no longer sold, and appears only with past stays", .form = WEB_PLAIN},
};
static const struct web_type unit_web = {&unit_type, unit_fields, ""};

static const struct web_field units_list_reply_fields[] = {
    {.name = "units", .doc = "by offer, in the order in which they were added", .form = WEB_PLAIN, .type = &unit_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type units_list_reply_web = {&units_list_reply_type, units_list_reply_fields, ""};

static const struct web_field units_update_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "the new name", .form = WEB_PLAIN},
    {.name = "area", .doc = "empty: none", .form = WEB_PLAIN},
    {.name = "least_people", .doc = "0: no minimum", .form = WEB_PLAIN},
    {.name = "most_people", .doc = "0: no maximum", .form = WEB_PLAIN},
    {.name = "walk_in", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type units_update_request_web = {&units_update_request_type, units_update_request_fields, "Absent fields stay as they are."};

static const struct web_field units_update_reply_fields[] = {
    {.name = "unit", .doc = "", .form = WEB_PLAIN, .type = &unit_web},
};
static const struct web_type units_update_reply_web = {&units_update_reply_type, units_update_reply_fields, ""};

static const struct web_field units_remove_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type units_remove_request_web = {&units_remove_request_type, units_remove_request_fields, ""};

static const struct web_field units_clean_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "units", .doc = "", .form = WEB_PLAIN},
    {.name = "dirty", .doc = "mark them dirty instead", .form = WEB_PLAIN},
};
static const struct web_type units_clean_request_web = {&units_clean_request_type, units_clean_request_fields, ""};

static const struct web_field units_clean_reply_fields[] = {
    {.name = "changed", .doc = "how many were not in that condition before", .form = WEB_PLAIN},
};
static const struct web_type units_clean_reply_web = {&units_clean_reply_type, units_clean_reply_fields, ""};

static const struct web_field units_block_request_fields[] = {
    {.name = "offer", .doc = "the unit's offer", .form = WEB_PLAIN},
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "default 1", .form = WEB_TO_BY_COUNT},
    {.name = "reason", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type units_block_request_web = {&units_block_request_type, units_block_request_fields, ""};

static const struct web_field unit_block_fields[] = {
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "reason", .doc = "", .form = WEB_PLAIN},
    {.name = "calendar", .doc = "the portal's calendar that it was imported from", .form = WEB_PLAIN},
};
static const struct web_type unit_block_web = {&unit_block_type, unit_block_fields, "A period in which a unit cannot be sold."};

static const struct web_field units_block_reply_fields[] = {
    {.name = "block", .doc = "what was blocked, or is free again", .form = WEB_PLAIN, .type = &unit_block_web},
    {.name = "moved", .doc = "the number of stays that got another unit", .form = WEB_PLAIN},
};
static const struct web_type units_block_reply_web = {&units_block_reply_type, units_block_reply_fields, ""};

static const struct web_field units_unblock_request_fields[] = {
    {.name = "offer", .doc = "the unit's offer", .form = WEB_PLAIN},
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "any night, hour or slot of the block", .form = WEB_BUCKET},
    {.name = "keep_earlier", .doc = "end the block there, and keep what comes before it", .form = WEB_PLAIN},
};
static const struct web_type units_unblock_request_web = {&units_unblock_request_type, units_unblock_request_fields, ""};

static const struct web_field units_assign_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "units", .doc = "one unit, or several tables that the party takes together", .form = WEB_PLAIN},
    {.name = "stay", .doc = "which of the reservation's stays; needed if it has several", .form = WEB_PLAIN},
    {.name = "lock", .doc = "default: true", .form = WEB_PLAIN},
    {.name = "swap", .doc = "the guest who has that unit gets this stay's, even after check-in", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the reservation's current version", .form = WEB_PLAIN},
};
static const struct web_type units_assign_request_web = {&units_assign_request_type, units_assign_request_fields, ""};

static const struct web_field units_assign_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "assignments", .doc = "", .form = WEB_PLAIN, .type = &unit_assignment_web},
    {.name = "moved", .doc = "the number of other stays that got another unit", .form = WEB_PLAIN},
};
static const struct web_type units_assign_reply_web = {&units_assign_reply_type, units_assign_reply_fields, ""};

static const struct web_field units_lock_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "stay", .doc = "default: all of the caller's stays in it", .form = WEB_PLAIN},
    {.name = "unlock", .doc = "remove the lock instead", .form = WEB_PLAIN},
};
static const struct web_type units_lock_request_web = {&units_lock_request_type, units_lock_request_fields, ""};

static const struct web_field units_plan_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "day", .doc = "the first day; default: today, in the provider's time zone", .form = WEB_DAY},
    {.name = "days", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "offer", .doc = "only this offer", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "offers, units, stays and blocks together", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "overdue", .doc = "if today is among the days, also the earlier stays whose guests have not checked out", .form = WEB_PLAIN},
};
static const struct web_type units_plan_request_web = {&units_plan_request_type, units_plan_request_fields, ""};

static const struct web_field plan_offer_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "free", .doc = "what can still be sold in each night, hour or slot", .form = WEB_PLAIN},
};
static const struct web_type plan_offer_web = {&plan_offer_type, plan_offer_fields, ""};

static const struct web_field plan_stay_fields[] = {
    {.name = "reservation", .doc = "", .form = WEB_PLAIN},
    {.name = "stay", .doc = "its number within the reservation, for units.Assign", .form = WEB_PLAIN},
    {.name = "offer", .doc = "the unit's offer", .form = WEB_PLAIN},
    {.name = "unit", .doc = "absent: it is overbooked and has no unit", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "reference", .doc = "", .form = WEB_PLAIN},
    {.name = "guest", .doc = "the name of the room's first registered guest, or else the contact's", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
    {.name = "sold_offer", .doc = "after an upgrade: the offer that was sold", .form = WEB_PLAIN},
    {.name = "due_minor", .doc = "what the whole reservation still has to pay to this provider", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "decimals", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "of the reservation", .form = WEB_PLAIN},
    {.name = "overdue", .doc = "the day of departure is past, and the guest still occupies the room", .form = WEB_PLAIN},
};
static const struct web_type plan_stay_web = {&plan_stay_type, plan_stay_fields, "A stay in one unit. A party at several tables has a row for each, and so has a guest who changed rooms."};

static const struct web_field plan_unavailable_fields[] = {
    {.name = "unit", .doc = "", .form = WEB_PLAIN},
    {.name = "positions", .doc = "in its offer's `free`", .form = WEB_PLAIN},
};
static const struct web_type plan_unavailable_web = {&plan_unavailable_type, plan_unavailable_fields, "When a unit cannot be sold because of a closure, a buffer, or another offer that takes it."};

static const struct web_field units_plan_reply_fields[] = {
    {.name = "day", .doc = "", .form = WEB_DAY},
    {.name = "days", .doc = "", .form = WEB_PLAIN},
    {.name = "offers", .doc = "", .form = WEB_PLAIN, .type = &plan_offer_web},
    {.name = "units", .doc = "", .form = WEB_PLAIN, .type = &unit_web},
    {.name = "stays", .doc = "", .form = WEB_PLAIN, .type = &plan_stay_web},
    {.name = "blocks", .doc = "", .form = WEB_PLAIN, .type = &unit_block_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "unavailable", .doc = "", .form = WEB_PLAIN, .type = &plan_unavailable_web},
};
static const struct web_type units_plan_reply_web = {&units_plan_reply_type, units_plan_reply_fields, "Each offer comes before its units, and each unit before its stays and blocks: on the same page or an earlier one."};

static const struct web_field work_list_request_fields[] = {
    {.name = "provider", .doc = "default: all providers (for operators)", .form = WEB_PLAIN},
    {.name = "dead", .doc = "list abandoned tasks; default: pending tasks", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type work_list_request_web = {&work_list_request_type, work_list_request_fields, ""};

static const struct web_field task_fields[] = {
    {.name = "id", .doc = "in its provider's shard; it has the time of the event that caused it, so that it is created only once", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "the provider that it concerns", .form = WEB_PLAIN},
    {.name = "about", .doc = "tasks of one kind about the same object run in order", .form = WEB_PLAIN},
    {.name = "due_at", .doc = "the earliest time of the next attempt", .form = WEB_TIME},
    {.name = "attempts", .doc = "the number of failed attempts", .form = WEB_PLAIN},
    {.name = "hook", .doc = "the webhook, for a webhook task", .form = WEB_PLAIN},
    {.name = "data", .doc = "additional data, depending on the kind", .form = WEB_PLAIN},
    {.name = "error", .doc = "why the last attempt failed", .form = WEB_PLAIN},
    {.name = "dead", .doc = "abandoned: it needs manual attention", .form = WEB_PLAIN},
};
static const struct web_type task_web = {&task_type, task_fields, ""};

static const struct web_field work_list_reply_fields[] = {
    {.name = "tasks", .doc = "", .form = WEB_PLAIN, .type = &task_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type work_list_reply_web = {&work_list_reply_type, work_list_reply_fields, ""};

static const struct web_field work_retry_request_fields[] = {
    {.name = "id", .doc = "an abandoned task", .form = WEB_PLAIN},
    {.name = "drop", .doc = "delete the task instead of retrying it", .form = WEB_PLAIN},
    {.name = "similar", .doc = "also the provider's other abandoned tasks of the same kind and webhook", .form = WEB_PLAIN},
};
static const struct web_type work_retry_request_web = {&work_retry_request_type, work_retry_request_fields, ""};

static const struct web_field work_retry_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "count", .doc = "with `similar`: the number of tasks that were retried or deleted", .form = WEB_PLAIN},
};
static const struct web_type work_retry_reply_web = {&work_retry_reply_type, work_retry_reply_fields, ""};

static const struct web_field put_hook_request_fields[] = {
    {.name = "id", .doc = "in the provider's shard", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "url", .doc = "", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "default: those that the webhook has; for a new one, all", .form = WEB_PLAIN},
    {.name = "all_kinds", .doc = "without `kinds`: the webhook gets all events again", .form = WEB_PLAIN},
};
static const struct web_type put_hook_request_web = {&put_hook_request_type, put_hook_request_fields, ""};

static const struct web_field hook_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "url", .doc = "", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "default: all of the provider's events", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "secret", .doc = "the secret that signs deliveries; it is derived, and stored only by a restore", .form = WEB_PLAIN},
    {.name = "former_secret", .doc = "in replies only: also signs deliveries while the cluster's previous secret is still valid", .form = WEB_PLAIN},
    {.name = "serial", .doc = "the secret is derived from this and the id; absent: from the id alone", .form = WEB_PLAIN},
    {.name = "disabled_at", .doc = "when its URL answered 410 Gone. It gets no events until it is saved again", .form = WEB_TIME},
    {.name = "maker", .doc = "who saved it last. Absent: unknown, so it works until it is removed", .form = WEB_PLAIN, .type = &link_maker_web},
};
static const struct web_type hook_web = {&hook_type, hook_fields, "A webhook: a URL that receives a provider's events."};

static const struct web_field put_hook_reply_fields[] = {
    {.name = "hook", .doc = "", .form = WEB_PLAIN, .type = &hook_web},
};
static const struct web_type put_hook_reply_web = {&put_hook_reply_type, put_hook_reply_fields, ""};

static const struct web_field list_hooks_request_fields[] = {
    {.name = "provider", .doc = "default: all providers (for operators)", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "in_shard_of", .doc = "without provider: only those in the shard of this id", .form = WEB_PLAIN},
};
static const struct web_type list_hooks_request_web = {&list_hooks_request_type, list_hooks_request_fields, ""};

static const struct web_field list_hooks_reply_fields[] = {
    {.name = "hooks", .doc = "", .form = WEB_PLAIN, .type = &hook_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_hooks_reply_web = {&list_hooks_reply_type, list_hooks_reply_fields, ""};

static const struct web_field remove_hook_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type remove_hook_request_web = {&remove_hook_request_type, remove_hook_request_fields, ""};

static const struct web_field remove_hook_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type remove_hook_reply_web = {&remove_hook_reply_type, remove_hook_reply_fields, ""};

const struct web_route web_routes[WEB_ROUTE_COUNT] = {
    {.name = "validate_address", .verb = "POST", .path = "/v1/providers/{provider}/addresses",
     .doc = "Checks a postcode and returns the provider's delivery fee for it. The first lookup may take a moment: repeat the request while `asked` is true.",
     .method = METHOD_NUMBER_ADDRESS_VALIDATE, .request = &address_validate_request_web, .reply = &address_reply_web,
     .result = ""},
    {.name = "register", .verb = "POST", .path = "/v1/register",
     .doc = "Creates an account with the customer role.",
     .method = METHOD_NUMBER_AUTH_REGISTER, .request = &register_request_web, .reply = &register_reply_web,
     .result = ""},
    {.name = "login", .verb = "POST", .path = "/v1/login",
     .doc = "Logs in. Send the access token as \"Authorization: Bearer ...\" from then on, and refresh it before it expires.",
     .method = METHOD_NUMBER_AUTH_LOGIN, .request = &login_request_web, .reply = &login_reply_web,
     .result = ""},
    {.name = "refresh", .verb = "POST", .path = "/v1/refresh",
     .doc = "Exchanges the refresh token of the last login or refresh for new tokens.",
     .method = METHOD_NUMBER_AUTH_REFRESH, .request = &refresh_request_web, .reply = &login_reply_web,
     .result = ""},
    {.name = "logout", .verb = "POST", .path = "/v1/logout",
     .doc = "Ends the given session, or all of the user's sessions if none is given.",
     .method = METHOD_NUMBER_AUTH_REVOKE, .request = &revoke_sessions_request_web, .reply = &revoke_sessions_reply_web,
     .result = ""},
    {.name = "change_password", .verb = "POST", .path = "/v1/password",
     .doc = "Changes a password and ends the user's sessions.",
     .method = METHOD_NUMBER_AUTH_CHANGE_PASSWORD, .request = &change_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "set_roles", .verb = "PUT", .path = "/v1/users/{login}/roles",
     .doc = "Replaces the roles of an account. For administrators.",
     .method = METHOD_NUMBER_AUTH_SET_ROLE, .request = &set_role_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "lock_user", .verb = "PUT", .path = "/v1/users/{login}/lock",
     .doc = "Locks or unlocks an account. A locked account cannot log in, and its tokens are revoked. For administrators.",
     .method = METHOD_NUMBER_AUTH_LOCK, .request = &lock_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "reset_password", .verb = "PUT", .path = "/v1/users/{login}/password",
     .doc = "Gives an account a new password, and ends its sessions. For administrators.",
     .method = METHOD_NUMBER_AUTH_RESET_PASSWORD, .request = &reset_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "allow_reset", .verb = "PUT", .path = "/v1/users/{login}/reset",
     .doc = "Registers a single-use code for resetting a forgotten password, to be sent in a link. For administrators.",
     .method = METHOD_NUMBER_AUTH_ALLOW_RESET, .request = &allow_reset_request_web, .reply = &allow_reset_reply_web,
     .result = ""},
    {.name = "forgot_password", .verb = "POST", .path = "/v1/forgot-password",
     .doc = "Mails a single-use link for a new password to the address in the account's profile. The response does not say whether a mail is sent. Administrators and operators get none.",
     .method = METHOD_NUMBER_AUTH_FORGOT_PASSWORD, .request = &forgot_password_request_web, .reply = &forgot_password_reply_web,
     .result = ""},
    {.name = "redeem_reset", .verb = "POST", .path = "/v1/reset",
     .doc = "Sets a new password with a reset code. Send the code as the old password.",
     .method = METHOD_NUMBER_AUTH_REDEEM_RESET, .request = &change_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "get_profile", .verb = "GET", .path = "/v1/users/{login}/profile",
     .doc = "Returns a user's profile: name, telephone number, addresses and language.",
     .method = METHOD_NUMBER_AUTH_GET_PROFILE, .request = &get_profile_request_web, .reply = &get_profile_reply_web,
     .result = ""},
    {.name = "set_profile", .verb = "PUT", .path = "/v1/users/{login}/profile",
     .doc = "Replaces a user's profile.",
     .method = METHOD_NUMBER_AUTH_SET_PROFILE, .request = &set_profile_request_web, .reply = &get_profile_reply_web,
     .result = ""},
    {.name = "check_password", .verb = "POST", .path = "/v1/password/check",
     .doc = "Refuses a password that is short or easy to guess. It changes nothing.",
     .method = METHOD_NUMBER_AUTH_CHECK_PASSWORD, .request = &check_password_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "enable_factor", .verb = "POST", .path = "/v1/factor",
     .doc = "Turns on an account's second factor, and ends its sessions.",
     .method = METHOD_NUMBER_AUTH_ENABLE_FACTOR, .request = &enable_factor_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "disable_factor", .verb = "POST", .path = "/v1/factor/disable",
     .doc = "Turns off an account's second factor, and ends its sessions.",
     .method = METHOD_NUMBER_AUTH_DISABLE_FACTOR, .request = &login_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "reset_factor", .verb = "DELETE", .path = "/v1/users/{login}/factor",
     .doc = "Removes the second factor of a user who has lost it. For administrators.",
     .method = METHOD_NUMBER_AUTH_RESET_FACTOR, .request = &find_user_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "request_confirmation", .verb = "POST", .path = "/v1/users/{login}/confirmation",
     .doc = "Mails a link that confirms the address in the user's profile.",
     .method = METHOD_NUMBER_AUTH_REQUEST_CONFIRMATION, .request = &get_profile_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "confirm_email", .verb = "POST", .path = "/v1/users/{login}/confirm",
     .doc = "Confirms the address in the caller's profile with the code from that link.",
     .method = METHOD_NUMBER_AUTH_CONFIRM_EMAIL, .request = &confirm_email_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "close_account", .verb = "POST", .path = "/v1/users/{login}/close",
     .doc = "Deletes the caller's own account. Erase their data first, with POST /v1/erasures.",
     .method = METHOD_NUMBER_AUTH_CLOSE_ACCOUNT, .request = &close_account_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "delete_user", .verb = "DELETE", .path = "/v1/users/{login}",
     .doc = "Deletes an account and frees its login. Its bookings are kept. For administrators.",
     .method = METHOD_NUMBER_AUTH_DELETE_USER, .request = &delete_user_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "find_user", .verb = "GET", .path = "/v1/users/{login}",
     .doc = "Finds a user by login. For operators.",
     .method = METHOD_NUMBER_AUTH_FIND_USER, .request = &find_user_request_web, .reply = &get_user_reply_web,
     .result = ""},
    {.name = "list_users", .verb = "GET", .path = "/v1/users",
     .doc = "Lists or searches accounts, in no particular order. For operators.",
     .method = METHOD_NUMBER_AUTH_LIST_USERS, .request = &list_users_request_web, .reply = &list_users_reply_web,
     .result = "users"},
    {.name = "get_user", .verb = "GET", .path = "/v1/principals/{id}",
     .doc = "Returns a user by id. For operators and for that user.",
     .method = METHOD_NUMBER_AUTH_GET_USER, .request = &get_user_request_web, .reply = &get_user_reply_web,
     .result = ""},
    {.name = "who_am_i", .verb = "GET", .path = "/v1/me",
     .doc = "Returns the identity of the caller's token.",
     .method = METHOD_NUMBER_AUTH_WHO_AM_I, .request = &who_request_web, .reply = &who_reply_web,
     .result = ""},
    {.name = "web_keys", .verb = "GET", .path = "/.well-known/jwks.json",
     .doc = "Returns the public key for verifying access tokens, as a JSON Web Key Set.",
     .method = METHOD_NUMBER_AUTH_WEB_KEYS, .request = &jwks_request_web, .reply = &jwks_reply_web,
     .result = "keys"},
    {.name = "create_api_key", .verb = "POST", .path = "/v1/keys",
     .doc = "Creates an API key. Its token is shown only in this response. For administrators.",
     .method = METHOD_NUMBER_AUTH_CREATE_API_KEY, .request = &create_api_key_request_web, .reply = &create_api_key_reply_web,
     .made = "key", .beside = "",
     .result = ""},
    {.name = "list_api_keys", .verb = "GET", .path = "/v1/keys",
     .doc = "Lists the API keys, including revoked ones. For administrators.",
     .method = METHOD_NUMBER_AUTH_LIST_API_KEYS, .request = &list_api_keys_request_web, .reply = &list_api_keys_reply_web,
     .result = "keys"},
    {.name = "revoke_api_key", .verb = "DELETE", .path = "/v1/keys/{id}",
     .doc = "Revokes an API key. For administrators.",
     .method = METHOD_NUMBER_AUTH_REVOKE_API_KEY, .request = &revoke_api_key_request_web, .reply = &revoke_api_key_reply_web,
     .result = ""},
    {.name = "search", .verb = "GET", .path = "/v1/search",
     .doc = "Searches all providers for what a party can book on given dates, with the total price, cheapest first.",
     .method = METHOD_NUMBER_AVAIL_SEARCH, .request = &avail_search_request_web, .reply = &avail_search_reply_web,
     .result = "results"},
    {.name = "find_table", .verb = "GET", .path = "/v1/providers/{id}/tables",
     .doc = "Finds the smallest free table for a party, and the other times that have one.",
     .method = METHOD_NUMBER_AVAIL_FIND_TABLE, .request = &avail_find_table_request_web, .reply = &avail_find_table_reply_web,
     .result = ""},
    {.name = "get_grid", .verb = "GET", .path = "/v1/offers/{id}/grid",
     .doc = "Returns the times of a day or a week at which the caller can book an offer, with their prices and free courts.",
     .method = METHOD_NUMBER_AVAIL_GRID, .request = &avail_grid_request_web, .reply = &avail_grid_reply_web,
     .result = ""},
    {.name = "get_class_sessions", .verb = "GET", .path = "/v1/offers/{id}/sessions",
     .doc = "Lists the sessions of a class on some days.",
     .method = METHOD_NUMBER_AVAIL_SESSIONS, .request = &avail_sessions_request_web, .reply = &avail_sessions_reply_web,
     .result = ""},
    {.name = "cluster_activity", .verb = "GET", .path = "/v1/cluster/activity",
     .doc = "Returns whether a worker is active, and when the last backup ended. For operators.",
     .method = METHOD_NUMBER_CLUSTER_ACTIVITY, .request = &empty_web, .reply = &activity_reply_web,
     .result = ""},
    {.name = "list_changes", .verb = "GET", .path = "/v1/providers/{provider}/changes",
     .doc = "Lists who cancelled bookings and changed prices, or previews an undo. For the provider's owner.",
     .method = METHOD_NUMBER_CATALOG_LIST_CHANGES, .request = &list_changes_request_web, .reply = &changes_reply_web,
     .result = "changes"},
    {.name = "undo_changes", .verb = "POST", .path = "/v1/providers/{provider}/changes/undo",
     .doc = "Undoes the cancellations and price changes that one account or key made in a period, and lists what no longer fits.",
     .method = METHOD_NUMBER_CATALOG_UNDO_CHANGES, .request = &undo_changes_request_web, .reply = &changes_reply_web,
     .result = ""},
    {.name = "suspend_provider", .verb = "POST", .path = "/v1/providers/{id}/suspension",
     .doc = "Suspends a provider, so that it sells nothing and is not listed, or resumes it. For operators.",
     .method = METHOD_NUMBER_CATALOG_SUSPEND, .request = &suspend_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "add_calendar", .verb = "POST", .path = "/v1/calendars",
     .doc = "Connects a room or room type to a portal's calendar, or creates a staff calendar.",
     .method = METHOD_NUMBER_CALENDAR_ADD, .request = &calendar_add_request_web, .reply = &calendar_reply_web,
     .made = "calendar", .beside = "provider",
     .result = "calendar"},
    {.name = "list_calendars", .verb = "GET", .path = "/v1/calendars",
     .doc = "Lists a provider's calendars, each with its last fetch and its number of conflicts.",
     .method = METHOD_NUMBER_CALENDAR_LIST, .request = &calendar_list_request_web, .reply = &calendar_list_reply_web,
     .result = "calendars"},
    {.name = "get_calendar", .verb = "GET", .path = "/v1/calendars/{id}",
     .doc = "Returns a calendar.",
     .method = METHOD_NUMBER_CALENDAR_GET, .request = &calendar_request_web, .reply = &calendar_reply_web,
     .result = "calendar"},
    {.name = "update_calendar", .verb = "PATCH", .path = "/v1/calendars/{id}",
     .doc = "Changes a calendar. A new key revokes the old address of its export.",
     .method = METHOD_NUMBER_CALENDAR_UPDATE, .request = &calendar_update_request_web, .reply = &calendar_reply_web,
     .result = "calendar"},
    {.name = "remove_calendar", .verb = "DELETE", .path = "/v1/calendars/{id}",
     .doc = "Removes a calendar and its blocks. The bookings that it has made stay.",
     .method = METHOD_NUMBER_CALENDAR_REMOVE, .request = &calendar_request_web, .reply = &calendar_remove_reply_web,
     .result = ""},
    {.name = "fetch_calendar", .verb = "POST", .path = "/v1/calendars/{id}/fetch",
     .doc = "Has the portal's feed fetched now.",
     .method = METHOD_NUMBER_CALENDAR_FETCH, .request = &calendar_fetch_request_web, .reply = &calendar_reply_web,
     .result = "calendar"},
    {.name = "list_calendar_conflicts", .verb = "GET", .path = "/v1/providers/{provider}/calendar-conflicts",
     .doc = "Lists the portals' stays that the provider's bookings do not match.",
     .method = METHOD_NUMBER_CALENDAR_CONFLICTS, .request = &calendar_conflicts_request_web, .reply = &calendar_conflicts_reply_web,
     .result = "conflicts"},
    {.name = "dismiss_calendar_conflict", .verb = "POST", .path = "/v1/calendars/{id}/conflicts/{number}/dismiss",
     .doc = "Closes a conflict that the desk has dealt with. The stay is left alone until the portal changes it.",
     .method = METHOD_NUMBER_CALENDAR_DISMISS, .request = &calendar_dismiss_request_web, .reply = &calendar_reply_web,
     .result = "calendar"},
    {.name = "export_calendar", .verb = "GET", .path = "/v1/calendars/{id}/export/{key}",
     .doc = "Returns a calendar's export. It needs no token. Portals and calendar programs use this path with \".ics\" appended.",
     .method = METHOD_NUMBER_CALENDAR_EXPORT, .request = &calendar_export_request_web, .reply = &calendar_export_reply_web,
     .result = "events"},
    {.name = "list_providers", .verb = "GET", .path = "/v1/providers",
     .doc = "Lists providers, such as hotels, restaurants and bands.",
     .method = METHOD_NUMBER_CATALOG_LIST, .request = &catalog_list_request_web, .reply = &catalog_list_reply_web,
     .fixed_name = "what", .fixed_value = "providers",
     .word_name = "kind", .words = &provider_kind_enum,
     .result = "providers"},
    {.name = "get_provider", .verb = "GET", .path = "/v1/providers/{id}",
     .doc = "Returns a provider.",
     .method = METHOD_NUMBER_CATALOG_GET, .request = &catalog_get_request_web, .reply = &catalog_get_reply_web,
     .result = "provider"},
    {.name = "create_provider", .verb = "POST", .path = "/v1/providers",
     .doc = "Creates a provider. For staff.",
     .method = METHOD_NUMBER_CATALOG_PUT_PROVIDER, .request = &put_provider_request_web, .reply = &put_reply_web,
     .made = "provider", .beside = "group",
     .result = ""},
    {.name = "put_provider", .verb = "PUT", .path = "/v1/providers/{id}",
     .doc = "Updates a provider. Give its current version in If-Match or in `version`. Optional fields that are left out stay as they are.",
     .method = METHOD_NUMBER_CATALOG_PUT_PROVIDER, .request = &put_provider_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "patch_provider", .verb = "PATCH", .path = "/v1/providers/{id}",
     .doc = "Changes the given fields of a provider. A field that is null is removed.",
     .method = METHOD_NUMBER_CATALOG_PATCH_PROVIDER, .request = &patch_provider_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "set_hours", .verb = "POST", .path = "/v1/providers/{id}/hours",
     .doc = "Closes a provider on some days, gives them other opening hours, or returns them to the weekly hours. Existing bookings stay.",
     .method = METHOD_NUMBER_CATALOG_SET_HOURS, .request = &set_hours_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "list_offers", .verb = "GET", .path = "/v1/offers",
     .doc = "Lists offers, such as rooms, dishes and tables.",
     .method = METHOD_NUMBER_CATALOG_LIST, .request = &catalog_list_request_web, .reply = &catalog_list_reply_web,
     .fixed_name = "what", .fixed_value = "offers",
     .word_name = "kind", .words = &offer_kind_enum,
     .result = "offers"},
    {.name = "get_offer", .verb = "GET", .path = "/v1/offers/{id}",
     .doc = "Returns an offer.",
     .method = METHOD_NUMBER_CATALOG_GET, .request = &catalog_get_request_web, .reply = &catalog_get_reply_web,
     .result = "offer"},
    {.name = "create_offer", .verb = "POST", .path = "/v1/offers",
     .doc = "Creates an offer. For the provider's owner.",
     .method = METHOD_NUMBER_CATALOG_PUT_OFFER, .request = &put_offer_request_web, .reply = &put_reply_web,
     .made = "offer", .beside = "provider",
     .result = ""},
    {.name = "put_offer", .verb = "PUT", .path = "/v1/offers/{id}",
     .doc = "Updates an offer. Give its current version in If-Match or in `version`. Optional fields that are left out stay as they are.",
     .method = METHOD_NUMBER_CATALOG_PUT_OFFER, .request = &put_offer_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "patch_offer", .verb = "PATCH", .path = "/v1/offers/{id}",
     .doc = "Changes the given fields of an offer. A field that is null is removed.",
     .method = METHOD_NUMBER_CATALOG_PATCH_OFFER, .request = &patch_offer_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "set_offer_state", .verb = "PUT", .path = "/v1/offers/{id}/state",
     .doc = "Opens, pauses or closes an offer, effective at once.",
     .method = METHOD_NUMBER_CATALOG_SET_OFFER_STATE, .request = &set_offer_state_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "archive_offer", .verb = "POST", .path = "/v1/offers/{id}/archive",
     .doc = "Archives an offer: it is closed and left out of lists. Its bookings keep working.",
     .method = METHOD_NUMBER_CATALOG_ARCHIVE_OFFER, .request = &archive_offer_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "restore_offer", .verb = "POST", .path = "/v1/offers/{id}/restore",
     .doc = "Restores an archived offer to the state that it had before.",
     .method = METHOD_NUMBER_CATALOG_RESTORE_OFFER, .request = &archive_offer_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "copy_to_all", .verb = "POST", .path = "/v1/offers/{id}/copy-to-all",
     .doc = "Gives an offer's extras or terms to the provider's other offers of the same kind, period and currency.",
     .method = METHOD_NUMBER_CATALOG_COPY_TO_ALL, .request = &copy_to_all_request_web, .reply = &copy_to_all_reply_web,
     .result = ""},
    {.name = "adjust_capacity", .verb = "PUT", .path = "/v1/offers/{id}/capacity",
     .doc = "Changes an offer's capacity for a range of days, hours or slots, or for all. It cannot go below what is held or booked.",
     .method = METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, .request = &adjust_capacity_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "check_availability", .verb = "GET", .path = "/v1/offers/{offer}/availability",
     .doc = "Returns an offer's capacity and the units that are free, held and booked, for each day, hour or slot.",
     .method = METHOD_NUMBER_AVAIL_CHECK, .request = &avail_check_request_web, .reply = &avail_check_reply_web,
     .result = "rows"},
    {.name = "list_free", .verb = "GET", .path = "/v1/offers/{id}/free",
     .doc = "Lists the days, hours or slots in which an offer is available.",
     .method = METHOD_NUMBER_AVAIL_LIST_FREE, .request = &avail_list_free_request_web, .reply = &avail_list_free_reply_web,
     .result = ""},
    {.name = "find_common", .verb = "GET", .path = "/v1/free",
     .doc = "Finds the earliest days, hours or slots that are available in all the given offers.",
     .method = METHOD_NUMBER_AVAIL_FIND_COMMON, .request = &avail_find_common_request_web, .reply = &avail_find_common_reply_web,
     .result = ""},
    {.name = "ask_outcome", .verb = "POST", .path = "/v1/requests/{request_id}/outcome",
     .doc = "Returns the outcome of a request whose response was lost. If the request never arrived, it can no longer be applied.",
     .method = METHOD_NUMBER_CALL_OUTCOME, .request = &outcome_request_web, .reply = &outcome_reply_web,
     .result = ""},
    {.name = "cluster_status", .verb = "GET", .path = "/v1/cluster",
     .doc = "Returns the status of the cluster, as one of its nodes sees it.",
     .method = METHOD_NUMBER_CLUSTER_STATUS, .request = &status_request_web, .reply = &status_reply_web,
     .result = ""},
    {.name = "cluster_members", .verb = "GET", .path = "/v1/cluster/members",
     .doc = "Lists the nodes of the cluster.",
     .method = METHOD_NUMBER_CLUSTER_MEMBERS, .request = &members_request_web, .reply = &members_reply_web,
     .result = "nodes"},
    {.name = "cluster_where", .verb = "GET", .path = "/v1/cluster/where",
     .doc = "Returns the shard and nodes that store an id, a login, a group or a shard.",
     .method = METHOD_NUMBER_CLUSTER_WHERE, .request = &where_request_web, .reply = &where_reply_web,
     .result = ""},
    {.name = "transfer_leader", .verb = "PUT", .path = "/v1/cluster/shards/{shard}/leader",
     .doc = "Transfers the leadership of a shard to another node. For operators.",
     .method = METHOD_NUMBER_CLUSTER_TRANSFER_LEADER, .request = &transfer_leader_request_web, .reply = &transfer_leader_reply_web,
     .result = ""},
    {.name = "set_down", .verb = "PUT", .path = "/v1/cluster/nodes/{node}/down",
     .doc = "Makes a node appear switched off to clients for a given time; 0 brings it back. For operators.",
     .method = METHOD_NUMBER_CLUSTER_SET_DOWN, .request = &set_down_request_web, .reply = &set_down_reply_web,
     .result = ""},
    {.name = "list_faults", .verb = "GET", .path = "/v1/cluster/nodes/{node}/faults",
     .doc = "Lists a node's failpoints, for tests and demonstrations. For administrators, if the node's configuration allows it.",
     .method = METHOD_NUMBER_CLUSTER_INJECT_FAULT, .request = &inject_fault_request_web, .reply = &inject_fault_reply_web,
     .result = "points"},
    {.name = "inject_fault", .verb = "PUT", .path = "/v1/cluster/nodes/{node}/faults/{point}",
     .doc = "Injects a fault into a node. For example, \"delay:20000,once\" at \"send.gossip.before\" stalls it for 20 s.",
     .method = METHOD_NUMBER_CLUSTER_INJECT_FAULT, .request = &inject_fault_request_web, .reply = &inject_fault_reply_web,
     .result = ""},
    {.name = "set_days", .verb = "PATCH", .path = "/v1/offers/{id}/days",
     .doc = "Sets an offer's price and restrictions for a range of dates and weekdays. A value that is null is removed.",
     .method = METHOD_NUMBER_CATALOG_SET_DAYS, .request = &set_days_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "get_days", .verb = "GET", .path = "/v1/offers/{id}/days",
     .doc = "Returns an offer's price and restrictions for each day of a range.",
     .method = METHOD_NUMBER_CATALOG_GET_DAYS, .request = &get_days_request_web, .reply = &get_days_reply_web,
     .result = ""},
    {.name = "read_events", .verb = "GET", .path = "/v1/events",
     .doc = "Returns changes to bookings, orders, offers and availability. With Accept: text/event-stream it streams them as they happen.",
     .method = METHOD_NUMBER_EVENTS_READ, .request = &events_read_request_web, .reply = &events_read_reply_web,
     .result = "events"},
    {.name = "list_folio", .verb = "GET", .path = "/v1/folios/{about}",
     .doc = "Lists the changes of a reservation or an order: who made each, the old and new values, and the lines that it posted.",
     .method = METHOD_NUMBER_PAY_FOLIO, .request = &pay_folio_request_web, .reply = &pay_folio_reply_web,
     .result = "entries"},
    {.name = "report_lines", .verb = "GET", .path = "/v1/reports/{provider}/lines",
     .doc = "Lists all sales, payments and refunds of a range of days with the provider's account numbers, for its accountant.",
     .method = METHOD_NUMBER_REPORT_LINES, .request = &report_lines_request_web, .reply = &report_lines_reply_web,
     .result = "lines"},
    {.name = "add_to_group", .verb = "POST", .path = "/v1/providers/{provider}/groups",
     .doc = "Adds users to a customer group, or changes the day on which their membership ends.",
     .method = METHOD_NUMBER_GROUPS_ADD, .request = &groups_add_request_web, .reply = &groups_add_reply_web,
     .result = ""},
    {.name = "remove_from_group", .verb = "POST", .path = "/v1/providers/{provider}/groups/remove",
     .doc = "Removes a customer from a group. Their bookings stay.",
     .method = METHOD_NUMBER_GROUPS_REMOVE, .request = &groups_remove_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "list_groups", .verb = "GET", .path = "/v1/providers/{provider}/groups",
     .doc = "Lists the customers in a provider's groups. A customer gets only their own entry.",
     .method = METHOD_NUMBER_GROUPS_LIST, .request = &groups_list_request_web, .reply = &groups_list_reply_web,
     .result = "customers"},
    {.name = "create_invoice", .verb = "POST", .path = "/v1/invoices",
     .doc = "Issues an invoice for what is not invoiced yet in one or several bookings or orders. For the provider's front desk.",
     .method = METHOD_NUMBER_INVOICE_CREATE, .request = &invoice_create_request_web, .reply = &invoice_reply_web,
     .result = ""},
    {.name = "preview_invoice", .verb = "POST", .path = "/v1/invoices/preview",
     .doc = "Returns the invoice that would be issued, without issuing it. It takes the same body.",
     .method = METHOD_NUMBER_INVOICE_PREVIEW, .request = &invoice_create_request_web, .reply = &invoice_get_reply_web,
     .result = "invoice"},
    {.name = "list_invoices", .verb = "GET", .path = "/v1/invoices",
     .doc = "Lists the invoices and credit notes of the caller, a booking or a provider.",
     .method = METHOD_NUMBER_INVOICE_LIST, .request = &invoice_list_request_web, .reply = &invoice_list_reply_web,
     .result = "invoices"},
    {.name = "get_invoice", .verb = "GET", .path = "/v1/invoices/{provider}/{number}",
     .doc = "Returns an invoice or a credit note.",
     .method = METHOD_NUMBER_INVOICE_GET, .request = &invoice_get_request_web, .reply = &invoice_get_reply_web,
     .result = "invoice"},
    {.name = "credit_invoice", .verb = "POST", .path = "/v1/invoices/{provider}/{number}/credit",
     .doc = "Reverses an invoice with a credit note, so that a new one can be issued. It moves no money. For the provider's front desk.",
     .method = METHOD_NUMBER_INVOICE_CREDIT, .request = &invoice_credit_request_web, .reply = &invoice_reply_web,
     .result = ""},
    {.name = "pay_invoice", .verb = "POST", .path = "/v1/invoices/{provider}/{number}/pay",
     .doc = "Records money that the desk has received for an invoice. For the provider's front desk.",
     .method = METHOD_NUMBER_INVOICE_PAY, .request = &invoice_pay_request_web, .reply = &invoice_pay_reply_web,
     .result = ""},
    {.name = "send_invoice", .verb = "POST", .path = "/v1/invoices/{provider}/{number}/send",
     .doc = "Mails an invoice or a credit note, as a page and as an electronic invoice. For the provider's front desk.",
     .method = METHOD_NUMBER_INVOICE_SEND, .request = &invoice_send_request_web, .reply = &invoice_send_reply_web,
     .result = ""},
    {.name = "set_invoice_settings", .verb = "POST", .path = "/v1/providers/{id}/invoice-settings",
     .doc = "Changes the logo, bank details, number format or account numbers. For the provider's owner.",
     .method = METHOD_NUMBER_INVOICE_SET_SETTINGS, .request = &invoice_settings_web, .reply = &invoice_seller_web,
     .result = ""},
    {.name = "get_invoice_settings", .verb = "GET", .path = "/v1/providers/{id}/invoice-settings",
     .doc = "Returns a provider's settings for invoices. For its front desk.",
     .method = METHOD_NUMBER_INVOICE_GET_SETTINGS, .request = &invoice_seller_web, .reply = &invoice_settings_web,
     .result = ""},
    {.name = "check_link", .verb = "GET", .path = "/v1/links/{id}",
     .doc = "Checks that the maker of a webhook or of a calendar's export still has the right to it. If not, the answer is NO_LINK.",
     .method = METHOD_NUMBER_CATALOG_CHECK_LINK, .request = &check_link_request_web, .reply = &check_link_reply_web,
     .result = ""},
    {.name = "add_members", .verb = "POST", .path = "/v1/providers/{id}/members",
     .doc = "Makes users and API keys members of a provider, or gives them another role.",
     .method = METHOD_NUMBER_CATALOG_ADD_MEMBERS, .request = &add_members_request_web, .reply = &add_members_reply_web,
     .result = ""},
    {.name = "remove_member", .verb = "DELETE", .path = "/v1/providers/{id}/members/{member}",
     .doc = "Removes a member from a provider, with immediate effect.",
     .method = METHOD_NUMBER_CATALOG_REMOVE_MEMBER, .request = &remove_member_request_web, .reply = &add_members_reply_web,
     .result = ""},
    {.name = "list_members", .verb = "GET", .path = "/v1/providers/{id}/members",
     .doc = "Lists a provider's members and their roles.",
     .method = METHOD_NUMBER_CATALOG_LIST_MEMBERS, .request = &list_members_request_web, .reply = &list_members_reply_web,
     .result = ""},
    {.name = "list_missing_members", .verb = "GET", .path = "/v1/providers/{id}/missing-members",
     .doc = "Lists those who have recently acted for a provider without being members.",
     .method = METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, .request = &list_members_request_web, .reply = &list_missing_members_reply_web,
     .result = "members"},
    {.name = "require_factor", .verb = "PUT", .path = "/v1/providers/{id}/factor",
     .doc = "Sets whether a provider's members must log in with a second factor.",
     .method = METHOD_NUMBER_CATALOG_REQUIRE_FACTOR, .request = &require_factor_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "invite_member", .verb = "POST", .path = "/v1/providers/{id}/invitations",
     .doc = "Mails a link that makes one user a member. It works for a week.",
     .method = METHOD_NUMBER_CATALOG_INVITE_MEMBER, .request = &invite_member_request_web, .reply = &staff_invitation_web,
     .result = ""},
    {.name = "withdraw_invitation", .verb = "POST", .path = "/v1/providers/{id}/invitations/withdraw",
     .doc = "Ends the invitation to an address.",
     .method = METHOD_NUMBER_CATALOG_WITHDRAW_INVITATION, .request = &withdraw_invitation_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "accept_invitation", .verb = "POST", .path = "/v1/providers/{id}/invitations/accept",
     .doc = "Makes the caller a member, with the code of an invitation.",
     .method = METHOD_NUMBER_CATALOG_ACCEPT_INVITATION, .request = &accept_invitation_request_web, .reply = &add_members_reply_web,
     .result = ""},
    {.name = "get_menu", .verb = "GET", .path = "/v1/providers/{id}/menu",
     .doc = "Returns a restaurant's menu as a guest sees it, for now or for a chosen time.",
     .method = METHOD_NUMBER_MENU_GET, .request = &menu_get_request_web, .reply = &menu_get_reply_web,
     .result = ""},
    {.name = "set_sold_out", .verb = "POST", .path = "/v1/offers/{id}/sold-out",
     .doc = "Marks a dish, or one of its choices, as sold out until the business day ends.",
     .method = METHOD_NUMBER_MENU_SET_SOLD_OUT, .request = &menu_set_sold_out_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "set_stock", .verb = "POST", .path = "/v1/offers/{id}/stock",
     .doc = "Sets a dish's stock: unlimited, so many portions a day, or so many left in all.",
     .method = METHOD_NUMBER_MENU_SET_STOCK, .request = &menu_set_stock_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "pause_orders", .verb = "POST", .path = "/v1/providers/{id}/pause",
     .doc = "Stops taking customers' orders for some minutes.",
     .method = METHOD_NUMBER_MENU_PAUSE, .request = &menu_pause_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "find_person", .verb = "GET", .path = "/v1/people/{login}",
     .doc = "Finds a person by login, and returns the id of the caller's conversation with them.",
     .method = METHOD_NUMBER_MESSAGE_FIND_PERSON, .request = &find_person_request_web, .reply = &find_person_reply_web,
     .result = ""},
    {.name = "start_group", .verb = "POST", .path = "/v1/conversations",
     .doc = "Creates a group conversation with an id, a title and participants.",
     .method = METHOD_NUMBER_MESSAGE_START, .request = &start_conversation_request_web, .reply = &conversation_reply_web,
     .made = "conversation", .beside = "",
     .result = ""},
    {.name = "start_conversation", .verb = "PUT", .path = "/v1/conversations/{id}",
     .doc = "Starts the conversation between two people, unless it already exists. Look up the person to get its id.",
     .method = METHOD_NUMBER_MESSAGE_START, .request = &start_conversation_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "contact_provider", .verb = "POST", .path = "/v1/providers/{id}/conversation",
     .doc = "Starts the conversation between the caller and a provider's desk, unless it already exists.",
     .method = METHOD_NUMBER_MESSAGE_CONTACT_PROVIDER, .request = &contact_provider_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "list_conversations", .verb = "GET", .path = "/v1/conversations",
     .doc = "Lists the caller's conversations, or those of a provider's desk, with the number of unread messages.",
     .method = METHOD_NUMBER_MESSAGE_LIST, .request = &list_conversations_request_web, .reply = &list_conversations_reply_web,
     .result = "conversations"},
    {.name = "get_conversation", .verb = "GET", .path = "/v1/conversations/{id}",
     .doc = "Returns the participants of a conversation and how far each has read.",
     .method = METHOD_NUMBER_MESSAGE_GET, .request = &get_conversation_request_web, .reply = &get_conversation_reply_web,
     .result = ""},
    {.name = "add_people", .verb = "POST", .path = "/v1/conversations/{id}/people",
     .doc = "Adds people to a group. They can read only messages sent after they join.",
     .method = METHOD_NUMBER_MESSAGE_ADD_PEOPLE, .request = &add_people_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "leave_conversation", .verb = "DELETE", .path = "/v1/conversations/{id}/people/{person}",
     .doc = "Leaves a conversation, or removes someone from a group that the caller created.",
     .method = METHOD_NUMBER_MESSAGE_LEAVE, .request = &leave_conversation_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "send_message", .verb = "POST", .path = "/v1/conversations/{id}/messages",
     .doc = "Sends a message.",
     .method = METHOD_NUMBER_MESSAGE_SEND, .request = &send_message_request_web, .reply = &send_message_reply_web,
     .result = ""},
    {.name = "read_messages", .verb = "GET", .path = "/v1/conversations/{id}/messages",
     .doc = "Reads messages: the newest ones, those after a number, or those before one.",
     .method = METHOD_NUMBER_MESSAGE_READ, .request = &read_messages_request_web, .reply = &read_messages_reply_web,
     .result = "messages"},
    {.name = "mark_read", .verb = "POST", .path = "/v1/conversations/{id}/read",
     .doc = "Marks messages as read, up to the given number.",
     .method = METHOD_NUMBER_MESSAGE_ACK, .request = &ack_messages_request_web, .reply = &ack_messages_reply_web,
     .result = ""},
    {.name = "quote_order", .verb = "POST", .path = "/v1/quotes",
     .doc = "Returns the price and availability of an order without placing it.",
     .method = METHOD_NUMBER_ORDER_QUOTE, .request = &order_quote_request_web, .reply = &order_quote_reply_web,
     .result = ""},
    {.name = "place_order", .verb = "POST", .path = "/v1/orders",
     .doc = "Places an order. Either all lines are ordered or none.",
     .method = METHOD_NUMBER_ORDER_PLACE, .request = &order_place_request_web, .reply = &order_reply_web,
     .made = "order", .beside = "provider",
     .result = ""},
    {.name = "list_orders", .verb = "GET", .path = "/v1/orders",
     .doc = "Lists the caller's orders, a provider's or a courier's.",
     .method = METHOD_NUMBER_ORDER_LIST, .request = &order_list_request_web, .reply = &order_list_reply_web,
     .result = "orders"},
    {.name = "list_due_orders", .verb = "GET", .path = "/v1/providers/{id}/due-orders",
     .doc = "Lists the orders that a kitchen has not finished, the earliest due first.",
     .method = METHOD_NUMBER_ORDER_LIST_DUE, .request = &order_list_due_request_web, .reply = &order_list_due_reply_web,
     .result = "orders"},
    {.name = "find_order", .verb = "GET", .path = "/v1/providers/{provider}/orders/{number}",
     .doc = "Returns the order that has this number today, or on another business day.",
     .method = METHOD_NUMBER_ORDER_FIND, .request = &order_find_request_web, .reply = &order_get_reply_web,
     .result = "order"},
    {.name = "get_order", .verb = "GET", .path = "/v1/orders/{id}",
     .doc = "Returns an order with its history.",
     .method = METHOD_NUMBER_ORDER_GET, .request = &order_get_request_web, .reply = &order_get_reply_web,
     .result = "order"},
    {.name = "update_order", .verb = "PATCH", .path = "/v1/orders/{id}",
     .doc = "Corrects an order's contact or changes its metadata. Fields and keys that are left out stay as they are.",
     .method = METHOD_NUMBER_ORDER_UPDATE, .request = &order_update_request_web, .reply = &order_reply_web,
     .result = ""},
    {.name = "change_order", .verb = "PUT", .path = "/v1/orders/{id}/lines",
     .doc = "Replaces the lines of an order. To see the new price first, request a quote with `order`.",
     .method = METHOD_NUMBER_ORDER_CHANGE, .request = &order_change_request_web, .reply = &order_reply_web,
     .result = ""},
    {.name = "advance_order", .verb = "POST", .path = "/v1/orders/{id}/{event}",
     .doc = "Moves an order to its next state: accept, prepare, ready, deliver and so on.",
     .method = METHOD_NUMBER_ORDER_ADVANCE, .request = &order_advance_request_web, .reply = &order_reply_web,
     .result = ""},
    {.name = "create_payment", .verb = "POST", .path = "/v1/payments",
     .doc = "Pays for a booking, or tops up the caller's wallet. If the response has `action_url`, send the customer there.",
     .method = METHOD_NUMBER_PAY_CREATE, .request = &pay_create_request_web, .reply = &pay_reply_web,
     .made = "payment", .beside = "about",
     .result = ""},
    {.name = "list_payments", .verb = "GET", .path = "/v1/payments",
     .doc = "Lists the caller's payments, or a provider's.",
     .method = METHOD_NUMBER_PAY_LIST, .request = &pay_list_request_web, .reply = &pay_list_reply_web,
     .result = "payments"},
    {.name = "get_payment", .verb = "GET", .path = "/v1/payments/{id}",
     .doc = "Returns a payment with its history.",
     .method = METHOD_NUMBER_PAY_GET, .request = &pay_get_request_web, .reply = &pay_get_reply_web,
     .result = "payment"},
    {.name = "cancel_payment", .verb = "POST", .path = "/v1/payments/{id}/cancel",
     .doc = "Cancels a payment that has not been captured.",
     .method = METHOD_NUMBER_PAY_CANCEL, .request = &pay_cancel_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "refund_payment", .verb = "POST", .path = "/v1/payments/{id}/refund",
     .doc = "Refunds a payment, or one dish of its order. For the provider's front desk.",
     .method = METHOD_NUMBER_PAY_REFUND, .request = &pay_refund_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "reverse_payment", .verb = "POST", .path = "/v1/payments/{id}/reverse",
     .doc = "Takes back a payment that the desk entered by mistake, so that its amount is due again. For the provider's front desk.",
     .method = METHOD_NUMBER_PAY_REVERSE, .request = &pay_cancel_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "resolve_payment", .verb = "POST", .path = "/v1/payments/{id}/resolve",
     .doc = "Retries a stuck payment step, or records that it was settled manually. For the provider's front desk.",
     .method = METHOD_NUMBER_PAY_RESOLVE, .request = &pay_resolve_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "set_card_account", .verb = "POST", .path = "/v1/providers/{id}/card-account",
     .doc = "Sends a provider's new card payments to its own Stripe account, or with `remove` to the operator's again. For operators.",
     .method = METHOD_NUMBER_PAY_SET_CARD_ACCOUNT, .request = &pay_set_card_account_request_web, .reply = &card_account_web,
     .result = ""},
    {.name = "get_card_account", .verb = "GET", .path = "/v1/providers/{id}/card-account",
     .doc = "Returns the Stripe account that receives a provider's card payments. For the provider's owner.",
     .method = METHOD_NUMBER_PAY_GET_CARD_ACCOUNT, .request = &pay_get_card_account_request_web, .reply = &card_account_web,
     .result = ""},
    {.name = "get_bill", .verb = "GET", .path = "/v1/bills/{about}",
     .doc = "Returns the bill of a reservation or an order, with its payments.",
     .method = METHOD_NUMBER_PAY_BILL, .request = &pay_bill_request_web, .reply = &pay_bill_reply_web,
     .result = ""},
    {.name = "list_receipts", .verb = "GET", .path = "/v1/receipts/{about}",
     .doc = "Lists the receipts of a booking, a payment or a provider.",
     .method = METHOD_NUMBER_PAY_RECEIPTS, .request = &pay_receipts_request_web, .reply = &pay_receipts_reply_web,
     .result = "receipts"},
    {.name = "get_statement", .verb = "GET", .path = "/v1/accounts/{owner}",
     .doc = "Returns the balance and entries of a wallet or a provider's account.",
     .method = METHOD_NUMBER_PAY_STATEMENT, .request = &pay_statement_request_web, .reply = &pay_statement_reply_web,
     .result = ""},
    {.name = "enter_money", .verb = "POST", .path = "/v1/accounts/{owner}/entries",
     .doc = "Records a manual deposit or payout. For operators.",
     .method = METHOD_NUMBER_PAY_ENTER, .request = &pay_enter_request_web, .reply = &pay_enter_reply_web,
     .result = ""},
    {.name = "export_person", .verb = "GET", .path = "/v1/me/data",
     .doc = "Exports all data stored about the caller: account, bookings, orders, memberships and messages.",
     .method = METHOD_NUMBER_AUTH_EXPORT, .request = &export_request_web, .reply = &export_reply_web,
     .result = "rows"},
    {.name = "erase_person", .verb = "POST", .path = "/v1/erasures",
     .doc = "Erases a step of a person's data. Begin with an `about` of 32 zeros, and repeat with `cursor` or `next` until the response has neither.",
     .method = METHOD_NUMBER_AUTH_ERASE, .request = &erase_request_web, .reply = &erase_reply_web,
     .result = ""},
    {.name = "add_provider_photo", .verb = "POST", .path = "/v1/providers/{id}/photos",
     .doc = "Adds a photo to a provider. The body is a JPEG, PNG or WebP file. Location data and other metadata are removed.",
     .method = METHOD_NUMBER_PHOTO_CREATE, .request = &photo_create_request_web, .reply = &photo_upload_reply_web,
     .result = "photo"},
    {.name = "add_offer_photo", .verb = "POST", .path = "/v1/offers/{id}/photos",
     .doc = "Adds a photo to an offer. The body is a JPEG, PNG or WebP file. Location data and other metadata are removed.",
     .method = METHOD_NUMBER_PHOTO_CREATE, .request = &photo_create_request_web, .reply = &photo_upload_reply_web,
     .result = "photo"},
    {.name = "get_photo", .verb = "GET", .path = "/v1/photos/{id}",
     .doc = "Returns the file of a photo. The content at this address never changes, so it can be cached for good.",
     .method = METHOD_NUMBER_PHOTO_READ, .request = &photo_read_request_web, .reply = &photo_read_reply_web,
     .result = ""},
    {.name = "update_photo", .verb = "PATCH", .path = "/v1/photos/{id}",
     .doc = "Changes the caption of a photo, or its position among the photos of its provider or offer.",
     .method = METHOD_NUMBER_PHOTO_UPDATE, .request = &photo_update_request_web, .reply = &photo_gallery_reply_web,
     .result = ""},
    {.name = "delete_photo", .verb = "DELETE", .path = "/v1/photos/{id}",
     .doc = "Deletes a photo and frees its space.",
     .method = METHOD_NUMBER_PHOTO_DELETE, .request = &photo_delete_request_web, .reply = &photo_gallery_reply_web,
     .result = ""},
    {.name = "change_tax", .verb = "POST", .path = "/v1/offers/{id}/tax-changes",
     .doc = "Changes the VAT rate of an offer or one of its extras from a day on, also in existing bookings. For the provider's owner.",
     .method = METHOD_NUMBER_CATALOG_CHANGE_TAX, .request = &change_tax_request_web, .reply = &change_tax_reply_web,
     .result = ""},
    {.name = "list_promotions", .verb = "GET", .path = "/v1/providers/{provider}/promotions",
     .doc = "Lists a provider's promotion codes, and how often each is used. For its owner and staff.",
     .method = METHOD_NUMBER_CATALOG_LIST_PROMOTIONS, .request = &list_promotions_request_web, .reply = &list_promotions_reply_web,
     .result = "promotions"},
    {.name = "put_promotion", .verb = "PUT", .path = "/v1/providers/{provider}/promotions/{code}",
     .doc = "Creates or replaces a promotion code. Reservations that have it keep their discount. For the provider's owner.",
     .method = METHOD_NUMBER_CATALOG_PUT_PROMOTION, .request = &put_promotion_request_web, .reply = &put_promotion_reply_web,
     .result = "promotion"},
    {.name = "delete_promotion", .verb = "DELETE", .path = "/v1/providers/{provider}/promotions/{code}",
     .doc = "Deletes a promotion code. Reservations that have it keep their discount. For the provider's owner.",
     .method = METHOD_NUMBER_CATALOG_DELETE_PROMOTION, .request = &delete_promotion_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "set_legal", .verb = "PUT", .path = "/v1/providers/{id}/legal",
     .doc = "Publishes a provider's imprint, privacy notice and terms as a new revision.",
     .method = METHOD_NUMBER_CATALOG_SET_LEGAL, .request = &set_legal_request_web, .reply = &set_legal_reply_web,
     .result = ""},
    {.name = "get_legal", .verb = "GET", .path = "/v1/providers/{id}/legal",
     .doc = "Returns a provider's imprint, privacy notice and terms.",
     .method = METHOD_NUMBER_CATALOG_GET_LEGAL, .request = &get_legal_request_web, .reply = &legal_texts_web,
     .result = ""},
    {.name = "export_booking", .verb = "GET", .path = "/v1/personal-data/{about}",
     .doc = "Exports the personal data of a reservation or an order. An owner's export is logged.",
     .method = METHOD_NUMBER_PRIVACY_EXPORT, .request = &privacy_request_web, .reply = &privacy_export_reply_web,
     .result = ""},
    {.name = "erase_booking", .verb = "DELETE", .path = "/v1/personal-data/{about}",
     .doc = "Erases the personal data of a reservation or an order that has ended.",
     .method = METHOD_NUMBER_PRIVACY_ERASE, .request = &privacy_request_web, .reply = &privacy_erase_reply_web,
     .result = ""},
    {.name = "record_export", .verb = "POST", .path = "/v1/personal-data/{about}/exports",
     .doc = "Logs that the caller exports a list with guests' data.",
     .method = METHOD_NUMBER_PRIVACY_RECORD, .request = &privacy_record_request_web, .reply = &empty_web,
     .result = ""},
    {.name = "list_privacy_log", .verb = "GET", .path = "/v1/providers/{id}/privacy-log",
     .doc = "Lists who exported or erased the data of a provider's guests.",
     .method = METHOD_NUMBER_PRIVACY_LOG, .request = &privacy_log_request_web, .reply = &privacy_log_reply_web,
     .result = "entries"},
    {.name = "report_occupancy", .verb = "GET", .path = "/v1/reports/{provider}/occupancy",
     .doc = "Reports occupancy, room revenue, ADR and RevPAR for each night and in total.",
     .method = METHOD_NUMBER_REPORT_OCCUPANCY, .request = &report_bookings_request_web, .reply = &report_occupancy_reply_web,
     .result = "days"},
    {.name = "report_covers", .verb = "GET", .path = "/v1/reports/{provider}/covers",
     .doc = "Reports parties, covers and no-shows for each day and in total.",
     .method = METHOD_NUMBER_REPORT_COVERS, .request = &report_bookings_request_web, .reply = &report_covers_reply_web,
     .result = "days"},
    {.name = "report_guests", .verb = "GET", .path = "/v1/reports/{provider}/guests",
     .doc = "Reports arrivals, person-nights and city tax for each night and in total, optionally by country.",
     .method = METHOD_NUMBER_REPORT_GUESTS, .request = &report_guests_request_web, .reply = &report_guests_reply_web,
     .result = "days"},
    {.name = "report_sales", .verb = "GET", .path = "/v1/reports/{provider}/sales",
     .doc = "Reports the sales of orders for each day and in total, optionally by dish.",
     .method = METHOD_NUMBER_REPORT_SALES, .request = &report_sales_request_web, .reply = &report_sales_reply_web,
     .result = "days"},
    {.name = "report_takings", .verb = "GET", .path = "/v1/reports/{provider}/takings",
     .doc = "Reports payments and refunds for each day and in total, optionally by payment method and VAT rate.",
     .method = METHOD_NUMBER_REPORT_TAKINGS, .request = &report_takings_request_web, .reply = &report_takings_reply_web,
     .result = "days"},
    {.name = "create_reservation", .verb = "POST", .path = "/v1/reservations",
     .doc = "Books or holds items. Either all items are reserved or none.",
     .method = METHOD_NUMBER_RESERVE_CREATE, .request = &reserve_create_request_web, .reply = &reserve_reply_web,
     .made = "reservation", .beside = "items.offer",
     .result = ""},
    {.name = "quote_reservation", .verb = "POST", .path = "/v1/reservations/quote",
     .doc = "Returns the price, VAT and cancellation terms of a booking without making it, or the error that making it would give. It takes the same body, and needs no token.",
     .method = METHOD_NUMBER_RESERVE_QUOTE, .request = &reserve_create_request_web, .reply = &reserve_quote_reply_web,
     .made = "reservation", .beside = "items.offer",
     .result = ""},
    {.name = "list_reservations", .verb = "GET", .path = "/v1/reservations",
     .doc = "Lists the caller's reservations, a provider's, or those of all providers.",
     .method = METHOD_NUMBER_RESERVE_LIST, .request = &reserve_list_request_web, .reply = &reserve_list_reply_web,
     .result = "reservations"},
    {.name = "list_day", .verb = "GET", .path = "/v1/providers/{provider}/day",
     .doc = "Lists the arrivals, guests in the house or departures of a day, sorted, and counts all three. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_LIST_DAY, .request = &reserve_list_day_request_web, .reply = &reserve_list_day_reply_web,
     .result = "reservations"},
    {.name = "get_reservation", .verb = "GET", .path = "/v1/reservations/{id}",
     .doc = "Returns a reservation with its history.",
     .method = METHOD_NUMBER_RESERVE_GET, .request = &reserve_get_request_web, .reply = &reserve_get_reply_web,
     .result = "reservation"},
    {.name = "update_reservation", .verb = "PATCH", .path = "/v1/reservations/{id}",
     .doc = "Corrects a reservation's contact or changes its metadata. Fields and keys that are left out stay as they are.",
     .method = METHOD_NUMBER_RESERVE_UPDATE, .request = &reserve_update_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "confirm_reservation", .verb = "POST", .path = "/v1/reservations/{id}/confirm",
     .doc = "Confirms a hold, or part of it. The rest is released.",
     .method = METHOD_NUMBER_RESERVE_CONFIRM, .request = &reserve_confirm_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "prolong_reservation", .verb = "POST", .path = "/v1/reservations/{id}/prolong",
     .doc = "Extends a hold, to at most twice the offer's hold time.",
     .method = METHOD_NUMBER_RESERVE_PROLONG, .request = &reserve_prolong_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "release_reservation", .verb = "POST", .path = "/v1/reservations/{id}/release",
     .doc = "Releases a hold.",
     .method = METHOD_NUMBER_RESERVE_RELEASE, .request = &reserve_release_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "cancel_reservation", .verb = "POST", .path = "/v1/reservations/{id}/cancel",
     .doc = "Cancels a booking. The response has the cancellation fee.",
     .method = METHOD_NUMBER_RESERVE_CANCEL, .request = &reserve_cancel_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "quote_cancel_reservation", .verb = "POST", .path = "/v1/reservations/{id}/cancel/quote",
     .doc = "Returns the fee for cancelling a booking now without cancelling it, or the error that cancelling would give.",
     .method = METHOD_NUMBER_RESERVE_QUOTE_CANCEL, .request = &reserve_cancel_request_web, .reply = &reserve_quote_reply_web,
     .result = ""},
    {.name = "move_reservation", .verb = "POST", .path = "/v1/reservations/{id}/move",
     .doc = "Moves a reservation to other days, hours, slots or offers. If they are not available, it stays unchanged.",
     .method = METHOD_NUMBER_RESERVE_MOVE, .request = &reserve_move_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "quote_move_reservation", .verb = "POST", .path = "/v1/reservations/{id}/move/quote",
     .doc = "Returns the new price, the fee and the cancellation terms of a move without making it, or the error that moving would give.",
     .method = METHOD_NUMBER_RESERVE_QUOTE_MOVE, .request = &reserve_move_request_web, .reply = &reserve_quote_reply_web,
     .result = ""},
    {.name = "post_charge", .verb = "POST", .path = "/v1/reservations/{id}/charges",
     .doc = "Posts a charge to a confirmed booking, also during or after the stay. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_POST_CHARGE, .request = &reserve_post_charge_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "void_charge", .verb = "POST", .path = "/v1/reservations/{id}/charges/{number}/void",
     .doc = "Voids a charge. Its line stays, with the amount 0. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_VOID_CHARGE, .request = &reserve_void_charge_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "waive_fee", .verb = "POST", .path = "/v1/reservations/{id}/waive-fee",
     .doc = "Waives the change, cancellation and no-show fees that were charged, or a part of them. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_WAIVE_FEE, .request = &reserve_waive_fee_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "decide_reservation", .verb = "POST", .path = "/v1/reservations/{id}/decide",
     .doc = "Approves or declines a booking request. For the provider.",
     .method = METHOD_NUMBER_RESERVE_DECIDE, .request = &reserve_decide_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "check_in_reservation", .verb = "POST", .path = "/v1/reservations/{id}/check-in",
     .doc = "Checks a guest in. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_CHECK_IN, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "check_out_reservation", .verb = "POST", .path = "/v1/reservations/{id}/check-out",
     .doc = "Checks a guest out, which completes the booking. Remaining nights go on sale again, and the price stays the same.",
     .method = METHOD_NUMBER_RESERVE_CHECK_OUT, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "undo_reservation", .verb = "POST", .path = "/v1/reservations/{id}/undo",
     .doc = "Undoes the last check-in, check-out or no-show. For the provider's front desk.",
     .method = METHOD_NUMBER_RESERVE_UNDO, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "reinstate_reservation", .verb = "POST", .path = "/v1/reservations/{id}/reinstate",
     .doc = "Restores a cancelled booking at its old price and without the cancellation fee, if its items are still available. For the provider.",
     .method = METHOD_NUMBER_RESERVE_REINSTATE, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "no_show_reservation", .verb = "POST", .path = "/v1/reservations/{id}/no-show",
     .doc = "Marks a guest as a no-show, which charges the no-show fee if there is one. The booking is kept, and a guest who arrives later can still be checked in.",
     .method = METHOD_NUMBER_RESERVE_NO_SHOW, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "close", .verb = "POST", .path = "/v1/providers/{provider}/closures",
     .doc = "Closes offers for a period, and cancels their bookings without a fee. For the provider's front desk.",
     .method = METHOD_NUMBER_CATALOG_CLOSE, .request = &closure_request_web, .reply = &closure_reply_web,
     .result = ""},
    {.name = "preview_close", .verb = "POST", .path = "/v1/providers/{provider}/closures/preview",
     .doc = "Lists the bookings that a closure would affect.",
     .method = METHOD_NUMBER_CATALOG_PREVIEW_CLOSE, .request = &closure_request_web, .reply = &closure_reply_web,
     .result = ""},
    {.name = "create_series", .verb = "POST", .path = "/v1/series",
     .doc = "Books the same time every week. Either all dates are booked, apart from the skipped ones, or none.",
     .method = METHOD_NUMBER_SERIES_CREATE, .request = &series_create_request_web, .reply = &series_reply_web,
     .made = "series", .beside = "item.offer",
     .result = ""},
    {.name = "quote_series", .verb = "POST", .path = "/v1/series/quote",
     .doc = "Returns the price of each date of a series, or why it cannot be booked.",
     .method = METHOD_NUMBER_SERIES_QUOTE, .request = &series_create_request_web, .reply = &series_reply_web,
     .made = "series", .beside = "item.offer",
     .result = ""},
    {.name = "get_series", .verb = "GET", .path = "/v1/series/{id}",
     .doc = "Returns the bookings of a series.",
     .method = METHOD_NUMBER_SERIES_GET, .request = &series_get_request_web, .reply = &series_reply_web,
     .result = ""},
    {.name = "change_series", .verb = "POST", .path = "/v1/reservations/{id}/series",
     .doc = "Moves or cancels a booking and all later ones of its series.",
     .method = METHOD_NUMBER_SERIES_CHANGE, .request = &series_change_request_web, .reply = &series_reply_web,
     .result = ""},
    {.name = "quote_change_series", .verb = "POST", .path = "/v1/reservations/{id}/series/quote",
     .doc = "Returns the price and fee of that change for each date, or why it cannot be made.",
     .method = METHOD_NUMBER_SERIES_QUOTE_CHANGE, .request = &series_change_request_web, .reply = &series_reply_web,
     .result = ""},
    {.name = "set_short_name", .verb = "PUT", .path = "/v1/providers/{id}/short-name",
     .doc = "Sets a provider's short name. Its earlier names keep leading to it until they are released.",
     .method = METHOD_NUMBER_CATALOG_SET_SHORT_NAME, .request = &set_short_name_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "list_short_names", .verb = "GET", .path = "/v1/providers/{id}/short-names",
     .doc = "Lists the current and earlier short names of a provider.",
     .method = METHOD_NUMBER_CATALOG_LIST_SHORT_NAMES, .request = &list_short_names_request_web, .reply = &short_names_reply_web,
     .result = ""},
    {.name = "release_short_name", .verb = "DELETE", .path = "/v1/providers/{id}/short-names/{short_name}",
     .doc = "Releases a short name, so that any provider can take it.",
     .method = METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME, .request = &release_short_name_request_web, .reply = &short_names_reply_web,
     .result = ""},
    {.name = "find_short_name", .verb = "GET", .path = "/v1/short-names/{short_name}",
     .doc = "Finds the provider that has a short name. Add expand=provider to get the provider too.",
     .method = METHOD_NUMBER_CATALOG_FIND_SHORT_NAME, .request = &find_short_name_request_web, .reply = &find_short_name_reply_web,
     .result = ""},
    {.name = "get_signup", .verb = "GET", .path = "/v1/signup",
     .doc = "Returns who may open a business, whether the caller may, and the caller's application.",
     .method = METHOD_NUMBER_CATALOG_GET_SIGNUP, .request = &empty_web, .reply = &signup_reply_web,
     .result = ""},
    {.name = "set_signup", .verb = "PUT", .path = "/v1/signup",
     .doc = "Sets who may open a business. For operators.",
     .method = METHOD_NUMBER_CATALOG_SET_SIGNUP, .request = &set_signup_request_web, .reply = &signup_reply_web,
     .result = ""},
    {.name = "apply", .verb = "POST", .path = "/v1/signup/applications",
     .doc = "Applies for approval to open a business. It replaces the caller's pending or declined application.",
     .method = METHOD_NUMBER_CATALOG_APPLY, .request = &apply_request_web, .reply = &application_web,
     .result = ""},
    {.name = "list_applications", .verb = "GET", .path = "/v1/signup/applications",
     .doc = "Lists applications. For operators.",
     .method = METHOD_NUMBER_CATALOG_LIST_APPLICATIONS, .request = &list_applications_request_web, .reply = &list_applications_reply_web,
     .result = "applications"},
    {.name = "decide_application", .verb = "POST", .path = "/v1/signup/applications/{user}/decision",
     .doc = "Approves, declines or deletes an application. For operators; applicants can delete their own.",
     .method = METHOD_NUMBER_CATALOG_DECIDE_APPLICATION, .request = &decide_application_request_web, .reply = &decide_application_reply_web,
     .result = ""},
    {.name = "open_provider", .verb = "POST", .path = "/v1/signup/providers",
     .doc = "Opens a business that the caller owns, if the operator's policy allows it.",
     .method = METHOD_NUMBER_CATALOG_OPEN_PROVIDER, .request = &open_provider_request_web, .reply = &put_reply_web,
     .made = "provider", .beside = "group",
     .result = ""},
    {.name = "combine_tables", .verb = "POST", .path = "/v1/providers/{provider}/combinations",
     .doc = "Lists tables that can be pushed together for a larger party, or changes the party sizes of such a combination.",
     .method = METHOD_NUMBER_TABLES_COMBINE, .request = &tables_combine_request_web, .reply = &tables_combinations_reply_web,
     .result = ""},
    {.name = "separate_tables", .verb = "POST", .path = "/v1/providers/{provider}/combinations/remove",
     .doc = "Removes a combination of tables. Parties that already have it keep their tables.",
     .method = METHOD_NUMBER_TABLES_SEPARATE, .request = &tables_separate_request_web, .reply = &tables_combinations_reply_web,
     .result = ""},
    {.name = "get_combinations", .verb = "GET", .path = "/v1/providers/{provider}/combinations",
     .doc = "Returns a restaurant's combinations of tables.",
     .method = METHOD_NUMBER_TABLES_COMBINATIONS, .request = &tables_combinations_request_web, .reply = &tables_combinations_reply_web,
     .result = ""},
    {.name = "seat_walk_in", .verb = "POST", .path = "/v1/reservations/walk-in",
     .doc = "Seats a party without a reservation: books a table from now on, and checks the party in.",
     .method = METHOD_NUMBER_TABLES_SEAT, .request = &tables_seat_request_web, .reply = &reserve_reply_web,
     .made = "reservation", .beside = "provider",
     .result = ""},
    {.name = "get_covers", .verb = "GET", .path = "/v1/providers/{provider}/covers",
     .doc = "Returns the guests who arrive and are seated in each quarter hour of a day.",
     .method = METHOD_NUMBER_TABLES_COVERS, .request = &tables_covers_request_web, .reply = &tables_covers_reply_web,
     .result = ""},
    {.name = "close_shift", .verb = "POST", .path = "/v1/providers/{provider}/shifts/close",
     .doc = "Closes the till's open shift with the counted cash, and opens the next one.",
     .method = METHOD_NUMBER_TILL_CLOSE, .request = &till_close_request_web, .reply = &till_close_reply_web,
     .result = "shift"},
    {.name = "list_shifts", .verb = "GET", .path = "/v1/providers/{provider}/shifts",
     .doc = "Lists the till's open or closed shifts, with their takings by clerk and payment method.",
     .method = METHOD_NUMBER_TILL_LIST, .request = &till_list_request_web, .reply = &till_list_reply_web,
     .result = "shifts"},
    {.name = "add_units", .verb = "POST", .path = "/v1/offers/{offer}/units",
     .doc = "Adds named rooms or tables to an offer. The first ones set its capacity, and its existing bookings get one each.",
     .method = METHOD_NUMBER_UNITS_ADD, .request = &units_add_request_web, .reply = &units_change_reply_web,
     .result = ""},
    {.name = "list_units", .verb = "GET", .path = "/v1/providers/{provider}/units",
     .doc = "Lists a provider's rooms or tables, with their condition.",
     .method = METHOD_NUMBER_UNITS_LIST, .request = &units_list_request_web, .reply = &units_list_reply_web,
     .result = "units"},
    {.name = "update_unit", .verb = "PATCH", .path = "/v1/providers/{provider}/units/{unit}",
     .doc = "Renames a room or table, or changes its area or size.",
     .method = METHOD_NUMBER_UNITS_UPDATE, .request = &units_update_request_web, .reply = &units_update_reply_web,
     .result = "unit"},
    {.name = "remove_unit", .verb = "DELETE", .path = "/v1/providers/{provider}/units/{unit}",
     .doc = "Removes a room or table. Its future stays get other ones.",
     .method = METHOD_NUMBER_UNITS_REMOVE, .request = &units_remove_request_web, .reply = &units_change_reply_web,
     .result = ""},
    {.name = "clean_units", .verb = "POST", .path = "/v1/providers/{provider}/housekeeping",
     .doc = "Marks rooms as clean or dirty.",
     .method = METHOD_NUMBER_UNITS_CLEAN, .request = &units_clean_request_web, .reply = &units_clean_reply_web,
     .result = ""},
    {.name = "block_unit", .verb = "POST", .path = "/v1/offers/{offer}/blocks",
     .doc = "Takes a room or table out of sale for a period. Stays that are in the way get other ones.",
     .method = METHOD_NUMBER_UNITS_BLOCK, .request = &units_block_request_web, .reply = &units_block_reply_web,
     .result = ""},
    {.name = "unblock_unit", .verb = "POST", .path = "/v1/offers/{offer}/unblock",
     .doc = "Removes the block of a room or table, or ends it early.",
     .method = METHOD_NUMBER_UNITS_UNBLOCK, .request = &units_unblock_request_web, .reply = &units_block_reply_web,
     .result = ""},
    {.name = "assign_unit", .verb = "POST", .path = "/v1/reservations/{id}/assign",
     .doc = "Gives a stay a particular room or table. A unit of another offer is an upgrade, at the same price.",
     .method = METHOD_NUMBER_UNITS_ASSIGN, .request = &units_assign_request_web, .reply = &units_assign_reply_web,
     .result = ""},
    {.name = "lock_unit", .verb = "POST", .path = "/v1/reservations/{id}/lock",
     .doc = "Locks a reservation's stays to their rooms or tables, or unlocks them.",
     .method = METHOD_NUMBER_UNITS_LOCK, .request = &units_lock_request_web, .reply = &units_assign_reply_web,
     .result = ""},
    {.name = "get_plan", .verb = "GET", .path = "/v1/providers/{provider}/plan",
     .doc = "Returns the room or table plan for a range of days: units, stays, blocks and free counts.",
     .method = METHOD_NUMBER_UNITS_PLAN, .request = &units_plan_request_web, .reply = &units_plan_reply_web,
     .result = ""},
    {.name = "list_tasks", .verb = "GET", .path = "/v1/tasks",
     .doc = "Lists the worker's pending tasks, or with dead=true its abandoned tasks.",
     .method = METHOD_NUMBER_WORK_LIST, .request = &work_list_request_web, .reply = &work_list_reply_web,
     .result = "tasks"},
    {.name = "retry_task", .verb = "POST", .path = "/v1/tasks/{id}/retry",
     .doc = "Retries an abandoned task, or with `drop` deletes it.",
     .method = METHOD_NUMBER_WORK_RETRY, .request = &work_retry_request_web, .reply = &work_retry_reply_web,
     .result = ""},
    {.name = "create_hook", .verb = "POST", .path = "/v1/hooks",
     .doc = "Creates a webhook for a provider's events. The response has the secret that signs the deliveries.",
     .method = METHOD_NUMBER_HOOK_PUT, .request = &put_hook_request_web, .reply = &put_hook_reply_web,
     .made = "hook", .beside = "provider",
     .result = "hook"},
    {.name = "list_hooks", .verb = "GET", .path = "/v1/hooks",
     .doc = "Lists a provider's webhooks.",
     .method = METHOD_NUMBER_HOOK_LIST, .request = &list_hooks_request_web, .reply = &list_hooks_reply_web,
     .result = "hooks"},
    {.name = "remove_hook", .verb = "DELETE", .path = "/v1/hooks/{id}",
     .doc = "Deletes a webhook.",
     .method = METHOD_NUMBER_HOOK_REMOVE, .request = &remove_hook_request_web, .reply = &remove_hook_reply_web,
     .result = ""},
};
