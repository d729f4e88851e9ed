/* Made by maitred_codegen from all CDDL files. Do not edit: change those files, build codegen_run. */
#include "schemas/generated/web.h"

#include "schemas/generated/methods.h"
#include "schemas/generated/common.h"

static const struct web_field refusal_fields[] = {
    {.name = "field", .doc = "which field of the request is to blame", .form = WEB_PLAIN},
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "the first bucket that could not be given", .form = WEB_BUCKET},
    {.name = "earliest_free", .doc = "the earliest bucket that could have been, for the same count and quantity", .form = WEB_BUCKET},
    {.name = "available", .doc = "", .form = WEB_PLAIN},
    {.name = "limit", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "the present state of what was asked to change", .form = WEB_PLAIN},
    {.name = "version", .doc = "the present version", .form = WEB_PLAIN},
    {.name = "next_free", .doc = "the earliest from the one that was asked for on", .form = WEB_BUCKET},
    {.name = "cursor", .doc = "COMPACTED: the oldest place that can still be read from", .form = WEB_TOKEN},
    {.name = "opens_at", .doc = "SHUT: when it opens", .form = WEB_TIME},
    {.name = "due_minor", .doc = "NOT_PAID: what is missing", .form = WEB_PLAIN},
};
static const struct web_type refusal_web = {&refusal_type, refusal_fields, "Body of every reply whose status is not OK."};
const struct web_type *const web_refusal = &refusal_web;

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
    {.name = "postcode", .doc = "as it should be written", .form = WEB_PLAIN},
    {.name = "verdict", .doc = "", .form = WEB_PLAIN},
    {.name = "asked", .doc = "it is being looked up: ask again in a moment", .form = WEB_PLAIN},
    {.name = "place", .doc = "", .form = WEB_PLAIN, .type = &location_web},
    {.name = "source", .doc = "", .form = WEB_PLAIN},
    {.name = "distance_m", .doc = "from the provider, where that says where it is", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "of bringing an order there; absent: it is not brought there", .form = WEB_PLAIN},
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
    {.name = "login", .doc = "as stored: normalised", .form = WEB_PLAIN},
};
static const struct web_type register_reply_web = {&register_reply_type, register_reply_fields, ""};

static const struct web_field login_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "password", .doc = "", .form = WEB_PLAIN},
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
};
static const struct web_type login_reply_web = {&login_reply_type, login_reply_fields, "The tokens are derived from (session, sequence, issued_ms): a replay makes the same ones, nothing secret is stored."};

static const struct web_field refresh_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "session", .doc = "", .form = WEB_PLAIN},
    {.name = "sequence", .doc = "", .form = WEB_PLAIN},
    {.name = "refresh_token", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type refresh_request_web = {&refresh_request_type, refresh_request_fields, "session and sequence as the last login or refresh replied them: a repeat of the request id is thereby bound to one token."};

static const struct web_field revoke_sessions_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "session", .doc = "absent: all of the user's", .form = WEB_PLAIN},
};
static const struct web_type revoke_sessions_request_web = {&revoke_sessions_request_type, revoke_sessions_request_fields, ""};

static const struct web_field revoke_sessions_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "revoked", .doc = "how many there were", .form = WEB_PLAIN},
    {.name = "session", .doc = "the only one that was meant", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type revoke_sessions_reply_web = {&revoke_sessions_reply_type, revoke_sessions_reply_fields, ""};

static const struct web_field change_password_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "old_password", .doc = "", .form = WEB_PLAIN},
    {.name = "new_password", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type change_password_request_web = {&change_password_request_type, change_password_request_fields, ""};

static const struct web_field change_password_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type change_password_reply_web = {&change_password_reply_type, change_password_reply_fields, ""};

static const struct web_field set_role_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "the whole new set", .form = WEB_SET, .set = &role_enum},
};
static const struct web_type set_role_request_web = {&set_role_request_type, set_role_request_fields, ""};

static const struct web_field set_role_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "that count from now on: of a locked or deleted user none", .form = WEB_SET, .set = &role_enum},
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
static const struct web_type reset_password_request_web = {&reset_password_request_type, reset_password_request_fields, "A new password for who has forgotten his, or may have lost it to others."};

static const struct web_field allow_reset_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "code", .doc = "made by the caller, random: at least 20 characters", .form = WEB_PLAIN},
    {.name = "valid_ms", .doc = "default: a day", .form = WEB_PLAIN},
};
static const struct web_type allow_reset_request_web = {&allow_reset_request_type, allow_reset_request_fields, "A link for who has forgotten his password: it has a code that works once."};

static const struct web_field allow_reset_reply_fields[] = {
    {.name = "user", .doc = "", .form = WEB_PLAIN},
    {.name = "until_at", .doc = "", .form = WEB_TIME},
};
static const struct web_type allow_reset_reply_web = {&allow_reset_reply_type, allow_reset_reply_fields, ""};

static const struct web_field get_profile_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_profile_request_web = {&get_profile_request_type, get_profile_request_fields, ""};

static const struct web_field profile_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "telephone", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "", .form = WEB_PLAIN},
    {.name = "addresses", .doc = "", .form = WEB_PLAIN},
    {.name = "language", .doc = "as browsers say it: \"en-GB\"", .form = WEB_PLAIN},
};
static const struct web_type profile_web = {&profile_type, profile_fields, "What a user says of himself."};

static const struct web_field get_profile_reply_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "profile", .doc = "", .form = WEB_PLAIN, .type = &profile_web},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_profile_reply_web = {&get_profile_reply_type, get_profile_reply_fields, ""};

static const struct web_field set_profile_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "profile", .doc = "in place of the whole present one", .form = WEB_PLAIN, .type = &profile_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type set_profile_request_web = {&set_profile_request_type, set_profile_request_fields, ""};

static const struct web_field delete_user_request_fields[] = {
    {.name = "login", .doc = "free from then on; who takes it next is another user", .form = WEB_PLAIN},
};
static const struct web_type delete_user_request_web = {&delete_user_request_type, delete_user_request_fields, ""};

static const struct web_field find_user_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_user_request_web = {&find_user_request_type, find_user_request_fields, ""};

static const struct web_field get_user_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "display_name", .doc = "", .form = WEB_PLAIN},
    {.name = "locked", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_user_reply_web = {&get_user_reply_type, get_user_reply_fields, ""};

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
static const struct web_type jwk_web = {&jwk_type, jwk_fields, "The key that web tokens are signed with, as RFC 8037 writes it."};

static const struct web_field jwks_reply_fields[] = {
    {.name = "keys", .doc = "", .form = WEB_PLAIN, .type = &jwk_web},
};
static const struct web_type jwks_reply_web = {&jwks_reply_type, jwks_reply_fields, ""};

static const struct web_field create_api_key_request_fields[] = {
    {.name = "id", .doc = "made by the client, random", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "roles", .doc = "", .form = WEB_SET, .set = &role_enum},
    {.name = "scope", .doc = "default: all_providers; memberships: only where it is a member; gateway: nobody", .form = WEB_PLAIN},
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
    {.name = "scope", .doc = "absent in a stored one: all_providers", .form = WEB_PLAIN},
    {.name = "expires_at", .doc = "absent: never", .form = WEB_TIME},
};
static const struct web_type api_key_web = {&api_key_type, api_key_fields, "API keys are signed tokens; the system shard keeps the list of them and of the revoked ones."};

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

static const struct web_field catalog_list_request_fields[] = {
    {.name = "what", .doc = "default: offers", .form = WEB_PLAIN},
    {.name = "kind", .doc = "provider-kind or offer-kind", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "price_min_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "price_max_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "mine", .doc = "only of providers that the caller is a member of", .form = WEB_PLAIN},
    {.name = "after", .doc = "cursors of one's own changes: a list of one's own then asks only the shards that have something, and these", .form = WEB_TOKEN},
};
static const struct web_type catalog_list_request_web = {&catalog_list_request_type, catalog_list_request_fields, ""};

static const struct web_field zone_change_fields[] = {
    {.name = "at_s", .doc = "seconds since 1970", .form = WEB_PLAIN},
    {.name = "offset_s", .doc = "from then on", .form = WEB_PLAIN},
};
static const struct web_type zone_change_web = {&zone_change_type, zone_change_fields, ""};

static const struct web_field time_zone_fields[] = {
    {.name = "name", .doc = "by the IANA: \"Europe/London\"", .form = WEB_PLAIN},
    {.name = "offset_s", .doc = "ahead of UTC, before the first change", .form = WEB_PLAIN},
    {.name = "changes", .doc = "ascending", .form = WEB_PLAIN, .type = &zone_change_web},
};
static const struct web_type time_zone_web = {&time_zone_type, time_zone_fields, "A time zone as its provider keeps it: replicas and clients read this, never zone files of their own."};

static const struct web_field opening_time_fields[] = {
    {.name = "days", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
    {.name = "from_minute", .doc = "since midnight", .form = WEB_PLAIN},
    {.name = "to_minute", .doc = "above 1440: after midnight, of the day before", .form = WEB_PLAIN},
};
static const struct web_type opening_time_web = {&opening_time_type, opening_time_fields, "When a kitchen takes orders and guests take their tables, on the clocks of the provider's time zone."};

static const struct web_field opening_fields[] = {
    {.name = "times", .doc = "none: always", .form = WEB_PLAIN, .type = &opening_time_web},
    {.name = "last_orders_minutes", .doc = "so long before it closes it takes the last order", .form = WEB_PLAIN},
    {.name = "ready_minutes", .doc = "so long after the order it is promised, unless the kitchen says otherwise", .form = WEB_PLAIN},
};
static const struct web_type opening_web = {&opening_type, opening_fields, ""};

static const struct web_field delivery_area_fields[] = {
    {.name = "within_m", .doc = "", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type delivery_area_web = {&delivery_area_type, delivery_area_fields, "Within so many metres of the provider an order is brought for the fee."};

static const struct web_field delivery_fields[] = {
    {.name = "place", .doc = "of the provider", .form = WEB_PLAIN, .type = &location_web},
    {.name = "areas", .doc = "from near to far; none: it brings nothing", .form = WEB_PLAIN, .type = &delivery_area_web},
    {.name = "unverified", .doc = "also to postcodes that nobody could check, where the place is known", .form = WEB_PLAIN},
};
static const struct web_type delivery_web = {&delivery_type, delivery_fields, ""};

static const struct web_field provider_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "description", .doc = "", .form = WEB_PLAIN},
    {.name = "group", .doc = "placement group, fixed for ever; without one the provider stands alone", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "owner", .doc = "whose staff may change it", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "updated_at", .doc = "", .form = WEB_TIME},
    {.name = "zone", .doc = "nights count in its calendar; without one in UTC's", .form = WEB_ZONE, .type = &time_zone_web},
    {.name = "opening", .doc = "absent: it takes orders at any time", .form = WEB_PLAIN, .type = &opening_web},
    {.name = "delivery", .doc = "where it brings orders, and for how much", .form = WEB_PLAIN, .type = &delivery_web},
    {.name = "tax_number", .doc = "stands on its receipts", .form = WEB_PLAIN},
    {.name = "members", .doc = "how many there are, only where it is stored; absent: it is older than memberships", .form = WEB_PLAIN},
    {.name = "mails_per_day", .doc = "to one address; absent: 10 for guests without an account, 50 for users", .form = WEB_PLAIN},
};
static const struct web_type provider_web = {&provider_type, provider_fields, ""};

static const struct web_field policy_fields[] = {
    {.name = "customer_limit", .doc = "units one customer may hold or have confirmed; 0 or absent: no limit", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "default 600000", .form = WEB_PLAIN},
    {.name = "cancel_window_buckets", .doc = "no cancelling when fewer buckets than these remain before the first one", .form = WEB_PLAIN},
    {.name = "cancel_window_ms", .doc = "no cancelling later than this after the booking; 0 or absent: always", .form = WEB_PLAIN},
    {.name = "cancel_fee_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "overbooking", .doc = "units above capacity that may be sold per bucket", .form = WEB_PLAIN},
    {.name = "approval", .doc = "", .form = WEB_PLAIN},
    {.name = "sell_past", .doc = "customers may book nights and hours that are past; set for offers that are all past when they are put: these have numbers, not dates", .form = WEB_PLAIN},
    {.name = "least_buckets", .doc = "nights or hours in a row that a customer books at least", .form = WEB_PLAIN},
    {.name = "answer_ttl_ms", .doc = "how long a request waits for the provider, by default a day, and a place from the waiting list for its guest, by default an hour", .form = WEB_PLAIN},
    {.name = "cancel_hour", .doc = "for nights: the cancellation window begins at this hour on the provider's clocks; default: at midnight after it", .form = WEB_PLAIN},
    {.name = "guests", .doc = "customers without an account may book, too", .form = WEB_PLAIN},
    {.name = "prepaid", .doc = "a customer's booking is confirmed, and his order accepted, once it is paid", .form = WEB_PLAIN},
    {.name = "guest_units", .doc = "units in one booking without an account (a room for a night is one); default 30", .form = WEB_PLAIN},
    {.name = "guest_daily_units", .doc = "unpaid units that all customers without an account together take in 24 hours; default: the capacity for 31 nights, or for 7 days of hours or slots, at least 100", .form = WEB_PLAIN},
    {.name = "guest_percent", .doc = "the share of each night, hour or slot that they may have unpaid together, rounded up; default: no limit", .form = WEB_PLAIN},
};
static const struct web_type policy_web = {&policy_type, policy_fields, ""};

static const struct web_field offer_price_fields[] = {
    {.name = "price_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "default: from the beginning", .form = WEB_FROM},
    {.name = "to", .doc = "inclusive; default: to the end", .form = WEB_TO_BY_LAST},
    {.name = "days", .doc = "default: every day of the week", .form = WEB_SET, .set = &weekday_enum},
};
static const struct web_type offer_price_web = {&offer_price_type, offer_price_fields, "What an offer costs on some days: a season, weekends. Of several prices that fit a day the last one counts."};

static const struct web_field offer_choice_fields[] = {
    {.name = "name", .doc = "no two of an offer are called alike", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "on top of the offer's", .form = WEB_PLAIN},
    {.name = "gone", .doc = "not today", .form = WEB_PLAIN},
};
static const struct web_type offer_choice_web = {&offer_choice_type, offer_choice_fields, "What a customer chooses of a dish: one size, up to three extras."};

static const struct web_field offer_option_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "least", .doc = "so many of them; default: none has to be", .form = WEB_PLAIN},
    {.name = "most", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "choices", .doc = "", .form = WEB_PLAIN, .type = &offer_choice_web},
};
static const struct web_type offer_option_web = {&offer_option_type, offer_option_fields, ""};

static const struct web_field offer_fields[] = {
    {.name = "id", .doc = "its placement hash is the provider's", .form = WEB_PLAIN},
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
    {.name = "capacity", .doc = "default of every bucket; AdjustCapacity overrides single ones", .form = WEB_PLAIN},
    {.name = "policy", .doc = "", .form = WEB_PLAIN, .type = &policy_web},
    {.name = "quota", .doc = "another offer of the same provider whose buckets are drawn on as well", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "updated_at", .doc = "", .form = WEB_TIME},
    {.name = "prices", .doc = "on other days price_minor", .form = WEB_PLAIN, .type = &offer_price_web},
    {.name = "options", .doc = "of a dish", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "tax_rate", .doc = "its prices have that tax in them; default: none", .form = WEB_PLAIN},
    {.name = "slot_minutes", .doc = "absent: its slots have no place in time", .form = WEB_PLAIN},
    {.name = "people", .doc = "for whom one unit is, such as a table; absent: nobody counts them", .form = WEB_PLAIN},
};
static const struct web_type offer_web = {&offer_type, offer_fields, ""};

static const struct web_field catalog_list_reply_fields[] = {
    {.name = "providers", .doc = "", .form = WEB_PLAIN, .type = &provider_web},
    {.name = "offers", .doc = "", .form = WEB_PLAIN, .type = &offer_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "of a list of one's own: named as `after`, the next one asks only where something is", .form = WEB_TOKEN},
};
static const struct web_type catalog_list_reply_web = {&catalog_list_reply_type, catalog_list_reply_fields, ""};

static const struct web_field catalog_get_request_fields[] = {
    {.name = "id", .doc = "a provider's or an offer's", .form = WEB_PLAIN},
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
    {.name = "version", .doc = "the version that is replaced; 0 or absent: it must be new", .form = WEB_PLAIN},
    {.name = "zone", .doc = "absent: the present one stays. No booking moves by it", .form = WEB_ZONE, .type = &time_zone_web},
    {.name = "opening", .doc = "absent: the present one stays", .form = WEB_PLAIN, .type = &opening_web},
    {.name = "delivery", .doc = "absent: the present one stays", .form = WEB_PLAIN, .type = &delivery_web},
    {.name = "tax_number", .doc = "absent: the present one stays", .form = WEB_PLAIN},
    {.name = "mails_per_day", .doc = "at most so many mails a day to one address; absent: the present limit stays", .form = WEB_PLAIN},
};
static const struct web_type put_provider_request_web = {&put_provider_request_type, put_provider_request_fields, ""};

static const struct web_field put_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "behind this change in the feed: a list that names it as `after` knows of it", .form = WEB_TOKEN},
};
static const struct web_type put_reply_web = {&put_reply_type, put_reply_fields, ""};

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
    {.name = "capacity", .doc = "", .form = WEB_PLAIN},
    {.name = "policy", .doc = "", .form = WEB_PLAIN, .type = &policy_web},
    {.name = "quota", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "prices", .doc = "on some days", .form = WEB_PLAIN, .type = &offer_price_web},
    {.name = "options", .doc = "of a dish", .form = WEB_PLAIN, .type = &offer_option_web},
    {.name = "tax_rate", .doc = "its prices have that tax in them", .form = WEB_PLAIN},
    {.name = "slot_minutes", .doc = "default: the present one, while the kind of bucket stays", .form = WEB_PLAIN},
    {.name = "people", .doc = "for whom one unit is", .form = WEB_PLAIN},
};
static const struct web_type put_offer_request_web = {&put_offer_request_type, put_offer_request_fields, ""};

static const struct web_field set_offer_state_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type set_offer_state_request_web = {&set_offer_state_request_type, set_offer_state_request_fields, ""};

static const struct web_field adjust_capacity_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "capacity", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "absent: the default of all buckets", .form = WEB_FROM},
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
    {.name = "queries", .doc = "of one placement group", .form = WEB_PLAIN, .type = &avail_query_web},
};
static const struct web_type avail_check_request_web = {&avail_check_request_type, avail_check_request_fields, ""};

static const struct web_field avail_row_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_BUCKET},
    {.name = "total", .doc = "capacity and overbooking", .form = WEB_PLAIN},
    {.name = "held", .doc = "", .form = WEB_PLAIN},
    {.name = "confirmed", .doc = "", .form = WEB_PLAIN},
    {.name = "waiting", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "of one unit, where the offer has prices for some days", .form = WEB_PLAIN},
    {.name = "free", .doc = "units that can be had, where a quota leaves fewer than total, held and confirmed say", .form = WEB_PLAIN},
    {.name = "shut", .doc = "no customer's booking begins then: the provider's opening hours", .form = WEB_PLAIN},
};
static const struct web_type avail_row_web = {&avail_row_type, avail_row_fields, ""};

static const struct web_field avail_check_reply_fields[] = {
    {.name = "rows", .doc = "", .form = WEB_PLAIN, .type = &avail_row_web},
};
static const struct web_type avail_check_reply_web = {&avail_check_reply_type, avail_check_reply_fields, ""};

static const struct web_field avail_list_free_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "default: the offer's first", .form = WEB_FROM},
    {.name = "to", .doc = "default: the offer's last", .form = WEB_TO_BY_LAST},
    {.name = "quantity", .doc = "default 1", .form = WEB_PLAIN},
    {.name = "limit", .doc = "default 100", .form = WEB_PLAIN},
};
static const struct web_type avail_list_free_request_web = {&avail_list_free_request_type, avail_list_free_request_fields, ""};

static const struct web_field avail_list_free_reply_fields[] = {
    {.name = "at", .doc = "", .form = WEB_BUCKET},
    {.name = "next", .doc = "go on from here; absent at the end", .form = WEB_BUCKET},
};
static const struct web_type avail_list_free_reply_web = {&avail_list_free_reply_type, avail_list_free_reply_fields, ""};

static const struct web_field avail_find_common_request_fields[] = {
    {.name = "offers", .doc = "of one placement group", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "consecutive buckets; default 1", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type avail_find_common_request_web = {&avail_find_common_request_type, avail_find_common_request_fields, ""};

static const struct web_field avail_find_common_reply_fields[] = {
    {.name = "found", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
};
static const struct web_type avail_find_common_reply_web = {&avail_find_common_reply_type, avail_find_common_reply_fields, ""};

static const struct web_field outcome_request_fields[] = {
    {.name = "request_id", .doc = "", .form = WEB_PLAIN},
    {.name = "principal", .doc = "operators may ask for another's", .form = WEB_PLAIN},
};
static const struct web_type outcome_request_web = {&outcome_request_type, outcome_request_fields, ""};

static const struct web_field outcome_reply_fields[] = {
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "status", .doc = "what the call was answered, when applied", .form = WEB_PLAIN},
    {.name = "reason", .doc = "", .form = WEB_PLAIN},
    {.name = "body", .doc = "absent when the call was call.Outcome itself", .form = WEB_PLAIN},
};
static const struct web_type outcome_reply_web = {&outcome_reply_type, outcome_reply_fields, ""};

static const struct web_field status_request_fields[] = {
    {.name = "shards", .doc = "with a row for every shard", .form = WEB_PLAIN},
};
static const struct web_type status_request_web = {&status_request_type, status_request_fields, ""};

static const struct web_field cluster_node_fields[] = {
    {.name = "node", .doc = "counts from 1", .form = WEB_PLAIN},
    {.name = "uuid", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "as gossip sees it from the answering node", .form = WEB_PLAIN},
    {.name = "client_endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "peer_endpoint", .doc = "", .form = WEB_PLAIN},
    {.name = "incarnation", .doc = "", .form = WEB_PLAIN},
    {.name = "leads", .doc = "shards that it leads, by the newest hints", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "zone", .doc = "", .form = WEB_PLAIN},
    {.name = "moves", .doc = "it is being replaced: shards of which it gets a new replica ...", .form = WEB_PLAIN},
    {.name = "moves_done", .doc = "... and of these, those that it votes in", .form = WEB_PLAIN},
    {.name = "awaited", .doc = "it has to be started with an empty data folder", .form = WEB_PLAIN},
    {.name = "public_key", .doc = "absent without CURVE", .form = WEB_PLAIN},
    {.name = "next_key", .doc = "it changes to this one", .form = WEB_PLAIN},
    {.name = "forbidden", .doc = "no key of it counts: ask the others", .form = WEB_PLAIN},
    {.name = "bytes", .doc = "about how much moves for it ...", .form = WEB_PLAIN},
    {.name = "bytes_done", .doc = "... how much of that has ...", .form = WEB_PLAIN},
    {.name = "bytes_per_s", .doc = "... and how fast, since the answering node has watched", .form = WEB_PLAIN},
    {.name = "waits", .doc = "what its moves wait for, in words", .form = WEB_PLAIN},
};
static const struct web_type cluster_node_web = {&cluster_node_type, cluster_node_fields, ""};

static const struct web_field cluster_replica_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "replica", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type cluster_replica_web = {&cluster_replica_type, cluster_replica_fields, ""};

static const struct web_field cluster_shard_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "leader", .doc = "node, 0 when not known", .form = WEB_PLAIN},
    {.name = "term", .doc = "", .form = WEB_PLAIN},
    {.name = "replicas", .doc = "", .form = WEB_PLAIN, .type = &cluster_replica_web},
    {.name = "role", .doc = "of the answering node, when it has a replica", .form = WEB_PLAIN},
    {.name = "last_index", .doc = "", .form = WEB_PLAIN},
    {.name = "commit_index", .doc = "", .form = WEB_PLAIN},
    {.name = "applied_index", .doc = "", .form = WEB_PLAIN},
    {.name = "log_time", .doc = "", .form = WEB_TIME},
    {.name = "suspect", .doc = "", .form = WEB_PLAIN},
    {.name = "log_time_off", .doc = "more than a minute away from the median of the members' clocks", .form = WEB_PLAIN},
};
static const struct web_type cluster_shard_web = {&cluster_shard_type, cluster_shard_fields, ""};

static const struct web_field stalled_shard_fields[] = {
    {.name = "shard", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "index", .doc = "of the entry", .form = WEB_PLAIN},
    {.name = "check", .doc = "file, line and condition", .form = WEB_PLAIN},
};
static const struct web_type stalled_shard_web = {&stalled_shard_type, stalled_shard_fields, "A committed log entry that a replica cannot apply, because a check in a service fails. It is never skipped."};

static const struct web_field status_reply_fields[] = {
    {.name = "cluster", .doc = "", .form = WEB_PLAIN},
    {.name = "node", .doc = "who answers", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "epoch", .doc = "", .form = WEB_PLAIN},
    {.name = "shard_count", .doc = "", .form = WEB_PLAIN},
    {.name = "nodes", .doc = "", .form = WEB_PLAIN, .type = &cluster_node_web},
    {.name = "shards", .doc = "", .form = WEB_PLAIN, .type = &cluster_shard_web},
    {.name = "leaderless", .doc = "shards without a known leader", .form = WEB_PLAIN},
    {.name = "uptime_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "healthy", .doc = "every member alive and every shard led", .form = WEB_PLAIN},
    {.name = "cluster_version", .doc = "in force: what is newer waits until every node runs a release that knows it", .form = WEB_PLAIN},
    {.name = "survives", .doc = "which losses cost nothing now, in words", .form = WEB_PLAIN},
    {.name = "stalled", .doc = "among the replicas of the answering node", .form = WEB_PLAIN, .type = &stalled_shard_web},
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
    {.name = "without", .doc = "what would lose its quorum without these nodes", .form = WEB_PLAIN},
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
    {.name = "for_ms", .doc = "from now on; 0: it is up again", .form = WEB_PLAIN},
};
static const struct web_type set_down_request_web = {&set_down_request_type, set_down_request_fields, "A node that is down for clients: as if its machine were off, but it goes on voting. It ends by itself, or with a restart."};

static const struct web_field set_down_reply_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "for_ms", .doc = "what is left", .form = WEB_PLAIN},
};
static const struct web_type set_down_reply_web = {&set_down_reply_type, set_down_reply_fields, ""};

static const struct web_field inject_fault_request_fields[] = {
    {.name = "node", .doc = "the node itself: nothing is passed on", .form = WEB_PLAIN},
    {.name = "point", .doc = "a failpoint; absent: only the list", .form = WEB_PLAIN},
    {.name = "action", .doc = "what it does: node/failpoint/failpoint.h has the words", .form = WEB_PLAIN},
    {.name = "list", .doc = "all points in the reply, not that one alone", .form = WEB_PLAIN},
};
static const struct web_type inject_fault_request_web = {&inject_fault_request_type, inject_fault_request_fields, ""};

static const struct web_field fault_point_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "setting", .doc = "", .form = WEB_PLAIN},
    {.name = "hits", .doc = "times passed since the node started", .form = WEB_PLAIN},
    {.name = "fired", .doc = "of those, times it did something", .form = WEB_PLAIN},
    {.name = "may", .doc = "what it can do besides ending and delaying: pass, error or drop", .form = WEB_PLAIN},
    {.name = "what", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type fault_point_web = {&fault_point_type, fault_point_fields, ""};

static const struct web_field inject_fault_reply_fields[] = {
    {.name = "node", .doc = "", .form = WEB_PLAIN},
    {.name = "points", .doc = "", .form = WEB_PLAIN, .type = &fault_point_web},
};
static const struct web_type inject_fault_reply_web = {&inject_fault_reply_type, inject_fault_reply_fields, ""};

static const struct web_field events_read_request_fields[] = {
    {.name = "about", .doc = "what concerns this provider, offer, reservation, order or conversation", .form = WEB_PLAIN},
    {.name = "all", .doc = "instead all that happens in its shard; for operators and API keys", .form = WEB_PLAIN},
    {.name = "customer", .doc = "instead what is this customer's in its shard", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "default: all", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "go on from here; default: from now on", .form = WEB_TOKEN},
    {.name = "oldest", .doc = "without a cursor: from the oldest event that is kept", .form = WEB_PLAIN},
    {.name = "limit", .doc = "events in the reply; default 100", .form = WEB_PLAIN},
    {.name = "wait_ms", .doc = "how long to wait for the first one; default: not at all", .form = WEB_PLAIN},
};
static const struct web_type events_read_request_web = {&events_read_request_type, events_read_request_fields, ""};

static const struct web_field feed_event_fields[] = {
    {.name = "seq", .doc = "counts the shard's events from 1, without a gap", .form = WEB_PLAIN},
    {.name = "at", .doc = "log time", .form = WEB_TIME},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "entity", .doc = "what has changed", .form = WEB_PLAIN},
    {.name = "version", .doc = "its version since", .form = WEB_PLAIN},
    {.name = "offer_state", .doc = "its state since: by kind", .form = WEB_PLAIN},
    {.name = "reservation_state", .doc = "", .form = WEB_PLAIN},
    {.name = "order_state", .doc = "", .form = WEB_PLAIN},
    {.name = "providers", .doc = "whom it concerns: also those that a move took a booking from", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "absent: nobody, its time was up", .form = WEB_PLAIN},
    {.name = "request", .doc = "the actor's request id", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "in a reply: goes on behind this event", .form = WEB_TOKEN},
    {.name = "from", .doc = "stock: between these", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_LAST},
    {.name = "reservation_stage", .doc = "finer than its state", .form = WEB_PLAIN},
    {.name = "payment_state", .doc = "", .form = WEB_PLAIN},
    {.name = "receipt", .doc = "payment: the number of the receipt that was written with this", .form = WEB_PLAIN},
};
static const struct web_type feed_event_web = {&feed_event_type, feed_event_fields, ""};

static const struct web_field events_read_reply_fields[] = {
    {.name = "events", .doc = "", .form = WEB_PLAIN, .type = &feed_event_web},
    {.name = "cursor", .doc = "goes on behind these events, and behind all that were not asked for", .form = WEB_TOKEN},
};
static const struct web_type events_read_reply_web = {&events_read_reply_type, events_read_reply_fields, ""};

static const struct web_field new_member_fields[] = {
    {.name = "login", .doc = "a user; else `member` says who", .form = WEB_PLAIN},
    {.name = "role", .doc = "", .form = WEB_PLAIN},
    {.name = "member", .doc = "of an API key: its id", .form = WEB_PLAIN},
};
static const struct web_type new_member_web = {&new_member_type, new_member_fields, ""};

static const struct web_field add_members_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "members", .doc = "who is a member already gets the new role", .form = WEB_PLAIN, .type = &new_member_web},
};
static const struct web_type add_members_request_web = {&add_members_request_type, add_members_request_fields, "All at once: the first members of a provider that is older than memberships end what every `staff` of the cluster might do for it."};

static const struct web_field add_members_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "members", .doc = "how many it has now", .form = WEB_PLAIN},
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
    {.name = "login", .doc = "as it was given: people read it", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "added_by", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type member_web = {&member_type, member_fields, ""};

static const struct web_field list_members_reply_fields[] = {
    {.name = "members", .doc = "", .form = WEB_PLAIN, .type = &member_web},
    {.name = "any_staff", .doc = "true: nobody was added yet, and whoever has the role staff acts for it", .form = WEB_PLAIN},
};
static const struct web_type list_members_reply_web = {&list_members_reply_type, list_members_reply_fields, ""};

static const struct web_field missing_member_fields[] = {
    {.name = "member", .doc = "", .form = WEB_PLAIN},
    {.name = "role", .doc = "that fits this work", .form = WEB_PLAIN},
    {.name = "last_at", .doc = "when it was done last", .form = WEB_TIME},
    {.name = "times", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type missing_member_web = {&missing_member_type, missing_member_fields, "Who has worked for the provider lately and is no member."};

static const struct web_field list_missing_members_reply_fields[] = {
    {.name = "members", .doc = "", .form = WEB_PLAIN, .type = &missing_member_web},
};
static const struct web_type list_missing_members_reply_web = {&list_missing_members_reply_type, list_missing_members_reply_fields, ""};

static const struct web_field find_person_request_fields[] = {
    {.name = "login", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type find_person_request_web = {&find_person_request_type, find_person_request_fields, ""};

static const struct web_field find_person_reply_fields[] = {
    {.name = "person", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "conversation", .doc = "the one between him and the caller: there once one of the two has started it", .form = WEB_PLAIN},
};
static const struct web_type find_person_reply_web = {&find_person_reply_type, find_person_reply_fields, ""};

static const struct web_field new_talker_fields[] = {
    {.name = "login", .doc = "of a user", .form = WEB_PLAIN},
    {.name = "person", .doc = "as message.FindPerson told it; default: who had the login first. Of an API key alone", .form = WEB_PLAIN},
};
static const struct web_type new_talker_web = {&new_talker_type, new_talker_fields, ""};

static const struct web_field start_conversation_request_fields[] = {
    {.name = "id", .doc = "of two people as message.FindPerson told it, of a group a new one", .form = WEB_PLAIN},
    {.name = "people", .doc = "besides the caller", .form = WEB_PLAIN, .type = &new_talker_web},
    {.name = "title", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "the caller's own, for the others to read; only an API key has none", .form = WEB_PLAIN},
};
static const struct web_type start_conversation_request_web = {&start_conversation_request_type, start_conversation_request_fields, ""};

static const struct web_field conversation_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "last", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type conversation_reply_web = {&conversation_reply_type, conversation_reply_fields, ""};

static const struct web_field list_conversations_request_fields[] = {
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_conversations_request_web = {&list_conversations_request_type, list_conversations_request_fields, ""};

static const struct web_field message_fields[] = {
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "from", .doc = "", .form = WEB_PLAIN},
    {.name = "text", .doc = "empty: who wrote it was erased", .form = WEB_PLAIN},
    {.name = "login", .doc = "of who wrote it", .form = WEB_PLAIN},
};
static const struct web_type message_web = {&message_type, message_fields, ""};

static const struct web_field talk_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "pair", .doc = "", .form = WEB_PLAIN},
    {.name = "title", .doc = "", .form = WEB_PLAIN},
    {.name = "logins", .doc = "of some who are in it, besides the caller", .form = WEB_PLAIN},
    {.name = "people", .doc = "", .form = WEB_PLAIN},
    {.name = "unread", .doc = "", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
    {.name = "latest", .doc = "the newest one, unless it was before the caller came", .form = WEB_PLAIN, .type = &message_web},
};
static const struct web_type talk_web = {&talk_type, talk_fields, "A conversation as a list shows it."};

static const struct web_field list_conversations_reply_fields[] = {
    {.name = "conversations", .doc = "each shard's newest first", .form = WEB_PLAIN, .type = &talk_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type list_conversations_reply_web = {&list_conversations_reply_type, list_conversations_reply_fields, ""};

static const struct web_field get_conversation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type get_conversation_request_web = {&get_conversation_request_type, get_conversation_request_fields, ""};

static const struct web_field conversation_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "pair", .doc = "of two people, for ever: its id follows from theirs", .form = WEB_PLAIN},
    {.name = "title", .doc = "of a group", .form = WEB_PLAIN},
    {.name = "version", .doc = "grows with every message, and when somebody comes or goes", .form = WEB_PLAIN},
    {.name = "started_by", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "first", .doc = "number of the oldest message that is kept; above `last`: there is none", .form = WEB_PLAIN},
    {.name = "last", .doc = "number of the newest one: they count from 1, without a gap", .form = WEB_PLAIN},
    {.name = "changed_at", .doc = "", .form = WEB_TIME},
    {.name = "people", .doc = "in it", .form = WEB_PLAIN},
    {.name = "oldest_at", .doc = "of message `first`", .form = WEB_TIME},
};
static const struct web_type conversation_web = {&conversation_type, conversation_fields, ""};

static const struct web_field talker_fields[] = {
    {.name = "person", .doc = "", .form = WEB_PLAIN},
    {.name = "login", .doc = "of a user: people read it", .form = WEB_PLAIN},
    {.name = "first", .doc = "the first message that is for him: what was written before he came is not", .form = WEB_PLAIN},
    {.name = "read", .doc = "he has read up to this one", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "added_by", .doc = "", .form = WEB_PLAIN},
    {.name = "left", .doc = "he is not in it any more, and reads nothing", .form = WEB_PLAIN},
};
static const struct web_type talker_web = {&talker_type, talker_fields, "Somebody in a conversation."};

static const struct web_field get_conversation_reply_fields[] = {
    {.name = "conversation", .doc = "", .form = WEB_PLAIN, .type = &conversation_web},
    {.name = "people", .doc = "those who have left, too", .form = WEB_PLAIN, .type = &talker_web},
};
static const struct web_type get_conversation_reply_web = {&get_conversation_reply_type, get_conversation_reply_fields, ""};

static const struct web_field add_people_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "people", .doc = "they read what is written from now on", .form = WEB_PLAIN, .type = &new_talker_web},
};
static const struct web_type add_people_request_web = {&add_people_request_type, add_people_request_fields, ""};

static const struct web_field leave_conversation_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "person", .doc = "somebody else, by who started the group", .form = WEB_PLAIN},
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
    {.name = "after", .doc = "those behind this one, the oldest first; default: the newest there are", .form = WEB_PLAIN},
    {.name = "before", .doc = "instead the last ones before this one", .form = WEB_PLAIN},
    {.name = "limit", .doc = "default 50", .form = WEB_PLAIN},
};
static const struct web_type read_messages_request_web = {&read_messages_request_type, read_messages_request_fields, ""};

static const struct web_field read_messages_reply_fields[] = {
    {.name = "messages", .doc = "in order, whatever was asked for", .form = WEB_PLAIN, .type = &message_web},
    {.name = "first", .doc = "number of the oldest one that the caller may read", .form = WEB_PLAIN},
    {.name = "last", .doc = "and of the newest", .form = WEB_PLAIN},
    {.name = "read", .doc = "he has read up to this one", .form = WEB_PLAIN},
    {.name = "read_by_all", .doc = "and everybody else up to this one", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "events.Read about the conversation tells from here on when there is more", .form = WEB_TOKEN},
};
static const struct web_type read_messages_reply_web = {&read_messages_reply_type, read_messages_reply_fields, ""};

static const struct web_field ack_messages_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "read", .doc = "up to this one; an earlier one than before changes nothing", .form = WEB_PLAIN},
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
    {.name = "unit_price_minor", .doc = "what the customer was shown; another present price refuses (PRICE_CHANGED)", .form = WEB_PLAIN},
    {.name = "name", .doc = "of the offer, as it was when it was ordered; in a request it says nothing", .form = WEB_PLAIN},
    {.name = "options", .doc = "names of choices; unit_price_minor has their prices in it", .form = WEB_PLAIN},
};
static const struct web_type order_line_web = {&order_line_type, order_line_fields, ""};

static const struct web_field order_quote_request_fields[] = {
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "order", .doc = "these in place of the lines of that order: what stays costs what it did", .form = WEB_PLAIN},
    {.name = "postcode", .doc = "with the fee for bringing it there", .form = WEB_PLAIN},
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
};
static const struct web_type order_quote_line_web = {&order_quote_line_type, order_quote_line_fields, ""};

static const struct web_field order_quote_reply_fields[] = {
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_quote_line_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "orderable", .doc = "", .form = WEB_PLAIN},
    {.name = "difference_minor", .doc = "to what that order costs", .form = WEB_PLAIN},
    {.name = "version", .doc = "of that order", .form = WEB_PLAIN},
    {.name = "opens_at", .doc = "no orders are taken before", .form = WEB_TIME},
    {.name = "delivery_minor", .doc = "in the total", .form = WEB_PLAIN},
};
static const struct web_type order_quote_reply_web = {&order_quote_reply_type, order_quote_reply_fields, ""};

static const struct web_field order_place_request_fields[] = {
    {.name = "id", .doc = "made by the client; its hash is the provider's", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "postcode", .doc = "bring it there; the total then has the fee in it", .form = WEB_PLAIN},
    {.name = "delivery_minor", .doc = "the fee that the customer was shown; another present one refuses (PRICE_CHANGED)", .form = WEB_PLAIN},
};
static const struct web_type order_place_request_web = {&order_place_request_type, order_place_request_fields, ""};

static const struct web_field order_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "behind this change in the feed: a list that names it as `after` knows of it", .form = WEB_TOKEN},
};
static const struct web_type order_reply_web = {&order_reply_type, order_reply_fields, ""};

static const struct web_field order_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "courier", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "after", .doc = "cursors of one's own changes: a list of one's own then asks only the shards that have something, and these", .form = WEB_TOKEN},
};
static const struct web_type order_list_request_web = {&order_list_request_type, order_list_request_fields, ""};

static const struct web_field order_history_fields[] = {
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "total_minor", .doc = "what it costs since then: its lines were changed", .form = WEB_PLAIN},
};
static const struct web_type order_history_web = {&order_history_type, order_history_fields, ""};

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
    {.name = "keeps_stock", .doc = "false once its units went back to the counters", .form = WEB_PLAIN},
    {.name = "promised_at", .doc = "when it is to be ready, or at the door", .form = WEB_TIME},
    {.name = "postcode", .doc = "where it is brought, by the provider's areas", .form = WEB_PLAIN},
    {.name = "delivery_minor", .doc = "the fee for that, which is in the total", .form = WEB_PLAIN},
    {.name = "prepaid", .doc = "it is accepted once it is paid", .form = WEB_PLAIN},
};
static const struct web_type order_web = {&order_type, order_fields, ""};

static const struct web_field order_list_reply_fields[] = {
    {.name = "orders", .doc = "", .form = WEB_PLAIN, .type = &order_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "of a list of one's own: named as `after`, the next one asks only where something is", .form = WEB_TOKEN},
};
static const struct web_type order_list_reply_web = {&order_list_reply_type, order_list_reply_fields, ""};

static const struct web_field order_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type order_get_request_web = {&order_get_request_type, order_get_request_fields, ""};

static const struct web_field order_get_reply_fields[] = {
    {.name = "order", .doc = "", .form = WEB_PLAIN, .type = &order_web},
};
static const struct web_type order_get_reply_web = {&order_get_reply_type, order_get_reply_fields, ""};

static const struct web_field order_change_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "the present version, whose lines were seen", .form = WEB_PLAIN},
    {.name = "lines", .doc = "", .form = WEB_PLAIN, .type = &order_line_web},
    {.name = "total_minor", .doc = "what the quote said: another total by now refuses (PRICE_CHANGED)", .form = WEB_PLAIN},
};
static const struct web_type order_change_request_web = {&order_change_request_type, order_change_request_fields, "Other lines in place of the present ones, all of them."};

static const struct web_field order_advance_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "event", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
    {.name = "promised_at", .doc = "the provider's side: when it is to be ready", .form = WEB_TIME},
};
static const struct web_type order_advance_request_web = {&order_advance_request_type, order_advance_request_fields, ""};

static const struct web_field pay_create_request_fields[] = {
    {.name = "id", .doc = "made by the client; its hash is that of `about`", .form = WEB_PLAIN},
    {.name = "about", .doc = "a reservation or an order; oneself: one's wallet is filled", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "default: what the booking costs and is not paid yet", .form = WEB_PLAIN},
    {.name = "currency", .doc = "of the booking where there is one: another refuses", .form = WEB_PLAIN},
    {.name = "provider", .doc = "who is paid, where a reservation is of several", .form = WEB_PLAIN},
};
static const struct web_type pay_create_request_web = {&pay_create_request_type, pay_create_request_fields, ""};

static const struct web_field pay_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "action_url", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "behind this change in the feed", .form = WEB_TOKEN},
};
static const struct web_type pay_reply_web = {&pay_reply_type, pay_reply_fields, ""};

static const struct web_field pay_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "stuck", .doc = "those alone that a person has to look at; for operators of everybody", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cards", .doc = "with stuck, for operators: those alone that wait for a card processor, from the first moment on", .form = WEB_PLAIN},
};
static const struct web_type pay_list_request_web = {&pay_list_request_type, pay_list_request_fields, ""};

static const struct web_field pay_step_fields[] = {
    {.name = "number", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "due_at", .doc = "when it is to be tried; in what was done: when that was", .form = WEB_TIME},
    {.name = "result", .doc = "absent: not known yet", .form = WEB_PLAIN},
    {.name = "receipt", .doc = "the number of its receipt", .form = WEB_PLAIN},
    {.name = "problem", .doc = "why it was refused: with a refund a person has to look at it", .form = WEB_PLAIN},
};
static const struct web_type pay_step_web = {&pay_step_type, pay_step_fields, "Something to be done where the money is. Payment and number name it for ever: done twice it is done once."};

static const struct web_field payment_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "about", .doc = "the reservation or order; of a wallet its owner", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "who is paid", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "payer", .doc = "who made it, and whose wallet pays", .form = WEB_PLAIN},
    {.name = "way", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "at most", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "captured_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "refunded_minor", .doc = "of that", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "step", .doc = "what is being done", .form = WEB_PLAIN, .type = &pay_step_web},
    {.name = "steps", .doc = "what was done, in order", .form = WEB_PLAIN, .type = &pay_step_web},
    {.name = "reference", .doc = "its name at the processor", .form = WEB_PLAIN},
    {.name = "action_url", .doc = "where the customer goes on while action is required", .form = WEB_PLAIN},
    {.name = "ends_at", .doc = "the processor keeps the authorisation until then", .form = WEB_TIME},
    {.name = "in_till", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type payment_web = {&payment_type, payment_fields, ""};

static const struct web_field pay_list_reply_fields[] = {
    {.name = "payments", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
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
    {.name = "amount_minor", .doc = "default: all that is left of it", .form = WEB_PLAIN},
};
static const struct web_type pay_refund_request_web = {&pay_refund_request_type, pay_refund_request_fields, ""};

static const struct web_field pay_resolve_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "step", .doc = "the one that is stuck", .form = WEB_PLAIN},
    {.name = "by_hand", .doc = "it was done otherwise; default: try it again", .form = WEB_PLAIN},
};
static const struct web_type pay_resolve_request_web = {&pay_resolve_request_type, pay_resolve_request_fields, ""};

static const struct web_field pay_bill_request_fields[] = {
    {.name = "about", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type pay_bill_request_web = {&pay_bill_request_type, pay_bill_request_fields, ""};

static const struct web_field bill_fields[] = {
    {.name = "about", .doc = "", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "what it costs, or would once it is confirmed", .form = WEB_PLAIN},
    {.name = "owed_minor", .doc = "of that, by now: nothing for what is only held, the fee for what was cancelled late", .form = WEB_PLAIN},
    {.name = "open", .doc = "false: it is over, and what is authorised beyond that is voided", .form = WEB_PLAIN},
    {.name = "given_minor", .doc = "what the provider gave back of its own accord: it is taken off what is owed", .form = WEB_PLAIN},
    {.name = "paid_minor", .doc = "captured and not given back; this and what follows is counted when it is asked for", .form = WEB_PLAIN},
    {.name = "authorized_minor", .doc = "ready to be captured", .form = WEB_PLAIN},
    {.name = "payments", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type bill_web = {&bill_type, bill_fields, "What is due to a provider for a booking."};

static const struct web_field pay_bill_reply_fields[] = {
    {.name = "bill", .doc = "of several providers: all together", .form = WEB_PLAIN, .type = &bill_web},
    {.name = "payments", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "bills", .doc = "of several: one for each", .form = WEB_PLAIN, .type = &bill_web},
    {.name = "parts", .doc = "what other shards have of it: reservations with bills of their own, not counted here", .form = WEB_PLAIN},
};
static const struct web_type pay_bill_reply_web = {&pay_bill_reply_type, pay_bill_reply_fields, ""};

static const struct web_field pay_receipts_request_fields[] = {
    {.name = "about", .doc = "a booking, a payment, or a provider: all of its receipts. The newest first", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_receipts_request_web = {&pay_receipts_request_type, pay_receipts_request_fields, ""};

static const struct web_field receipt_line_fields[] = {
    {.name = "name", .doc = "", .form = WEB_PLAIN},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type receipt_line_web = {&receipt_line_type, receipt_line_fields, ""};

static const struct web_field receipt_tax_fields[] = {
    {.name = "tax_rate", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "with the tax", .form = WEB_PLAIN},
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
    {.name = "refund", .doc = "money given back", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "name", .doc = "of the provider", .form = WEB_PLAIN},
    {.name = "address", .doc = "", .form = WEB_PLAIN},
    {.name = "tax_number", .doc = "", .form = WEB_PLAIN},
    {.name = "lines", .doc = "all that was booked; the amount may be a part of it", .form = WEB_PLAIN, .type = &receipt_line_web},
    {.name = "taxes", .doc = "of the amount", .form = WEB_PLAIN, .type = &receipt_tax_web},
};
static const struct web_type receipt_web = {&receipt_type, receipt_fields, "Of one capture or refund, as things were then. Each provider counts its own from 1, without a gap."};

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
    {.name = "number", .doc = "of the account, from 1 without a gap", .form = WEB_PLAIN},
    {.name = "at", .doc = "", .form = WEB_TIME},
    {.name = "amount_minor", .doc = "into the account; out of it: below zero", .form = WEB_PLAIN},
    {.name = "balance_minor", .doc = "since then", .form = WEB_PLAIN},
    {.name = "other", .doc = "where it came from, or went", .form = WEB_PLAIN},
    {.name = "payment", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type ledger_entry_web = {&ledger_entry_type, ledger_entry_fields, ""};

static const struct web_field pay_statement_reply_fields[] = {
    {.name = "accounts", .doc = "", .form = WEB_PLAIN, .type = &account_web},
    {.name = "entries", .doc = "account by account, the newest first", .form = WEB_PLAIN, .type = &ledger_entry_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type pay_statement_reply_web = {&pay_statement_reply_type, pay_statement_reply_fields, ""};

static const struct web_field pay_enter_request_fields[] = {
    {.name = "owner", .doc = "", .form = WEB_PLAIN},
    {.name = "amount_minor", .doc = "paid in; paid out: below zero", .form = WEB_PLAIN},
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
    {.name = "sessions", .doc = "that are open", .form = WEB_PLAIN},
};
static const struct web_type export_account_web = {&export_account_type, export_account_fields, ""};

static const struct web_field reserve_item_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "consecutive buckets; default 1", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "units in each bucket; default 1", .form = WEB_PLAIN},
    {.name = "people", .doc = "who come, all together", .form = WEB_PLAIN},
};
static const struct web_type reserve_item_web = {&reserve_item_type, reserve_item_fields, ""};

static const struct web_field reserve_event_fields[] = {
    {.name = "at", .doc = "log time", .form = WEB_TIME},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "", .form = WEB_PLAIN},
    {.name = "stage", .doc = "absent: as the state says", .form = WEB_PLAIN},
};
static const struct web_type reserve_event_web = {&reserve_event_type, reserve_event_fields, ""};

static const struct web_field reserve_rate_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "from", .doc = "", .form = WEB_FROM},
    {.name = "to", .doc = "", .form = WEB_TO_BY_COUNT},
    {.name = "quantity", .doc = "", .form = WEB_PLAIN},
    {.name = "price_minor", .doc = "of one unit in one bucket", .form = WEB_PLAIN},
};
static const struct web_type reserve_rate_web = {&reserve_rate_type, reserve_rate_fields, "Units of an offer that cost the same."};

static const struct web_field reserve_late_fields[] = {
    {.name = "from_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reserve_late_web = {&reserve_late_type, reserve_late_fields, "Something is cancelled late from this time on; that costs the fee, or without one is refused."};

static const struct web_field reservation_part_fields[] = {
    {.name = "reservation", .doc = "the part's own id", .form = WEB_PLAIN},
    {.name = "attempt", .doc = "that took it: see txn.cddl", .form = WEB_PLAIN},
    {.name = "items", .doc = "", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "prices_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "rates", .doc = "", .form = WEB_PLAIN, .type = &reserve_rate_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "providers", .doc = "", .form = WEB_PLAIN},
    {.name = "late", .doc = "the fees add up. At most 16 before rules-3", .form = WEB_PLAIN, .type = &reserve_late_web},
    {.name = "usual_ms", .doc = "how long its offers hold, unless the caller says; at most", .form = WEB_PLAIN},
    {.name = "most_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "while it is moved: for what it gives back late", .form = WEB_PLAIN},
    {.name = "version", .doc = "of the part's own reservation, when this was heard of it; default: it was new. 0: after a", .form = WEB_PLAIN},
    {.name = "stages", .doc = "of each item, where it is not simply as far as the whole", .form = WEB_PLAIN},
};
static const struct web_type reservation_part_web = {&reservation_part_type, reservation_part_fields, "What a reservation has in another shard, as it was when it was taken. It is a reservation of its own there, by which that shard's providers know it."};

static const struct web_field reservation_fee_fields[] = {
    {.name = "to", .doc = "a provider, or a part in another shard", .form = WEB_PLAIN},
    {.name = "fee_minor", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reservation_fee_web = {&reservation_fee_type, reservation_fee_fields, "Of a reservation's fee, what somebody gets."};

static const struct web_field reserve_terms_fields[] = {
    {.name = "offer", .doc = "", .form = WEB_PLAIN},
    {.name = "window_buckets", .doc = "the policy's cancel_window_buckets", .form = WEB_PLAIN},
    {.name = "hour", .doc = "its cancel_hour", .form = WEB_PLAIN},
    {.name = "free_until_at", .doc = "when its cancel_window_ms ends", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "its cancel_fee_minor", .form = WEB_PLAIN},
    {.name = "least_fee_minor", .doc = "after a late move: cancelling costs at least this, at any time", .form = WEB_PLAIN},
};
static const struct web_type reserve_terms_web = {&reserve_terms_type, reserve_terms_fields, "The cancellation terms of one offer in a reservation, as they were when the offer was held or booked. Absent means 0, or none."};

static const struct web_field reservation_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "customer", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "none in a stored one whose last items are those of its parts", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "total_minor", .doc = "", .form = WEB_PLAIN},
    {.name = "currency", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "", .form = WEB_PLAIN},
    {.name = "created_at", .doc = "", .form = WEB_TIME},
    {.name = "hold_expires_at", .doc = "", .form = WEB_TIME},
    {.name = "fee_minor", .doc = "charged for what was cancelled or moved away too late", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "actor", .doc = "who made it", .form = WEB_PLAIN},
    {.name = "history", .doc = "the first event and the last fifteen", .form = WEB_PLAIN, .type = &reserve_event_web},
    {.name = "prices_minor", .doc = "of a unit of each item, as they were when it was booked", .form = WEB_PLAIN},
    {.name = "rates", .doc = "all units by price, where an item has several: prices_minor is then the mean", .form = WEB_PLAIN, .type = &reserve_rate_web},
    {.name = "withdrawn", .doc = "what providers took out of it, the last ones", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "note_for", .doc = "the provider that reads the note; default: that of the first item", .form = WEB_PLAIN},
    {.name = "stage", .doc = "how far it is", .form = WEB_PLAIN},
    {.name = "stages", .doc = "of each item, where its providers are not equally far; stage is then confirmed, or requested while one of them has not answered", .form = WEB_PLAIN},
    {.name = "waits_until_at", .doc = "for what is sold out", .form = WEB_TIME},
    {.name = "place", .doc = "in the waiting list, among those who want some of the same; 1 is next. In an answer of Get alone", .form = WEB_PLAIN},
    {.name = "reference", .doc = "short, for the telephone. In answers alone", .form = WEB_PLAIN},
    {.name = "email", .doc = "where mails about it go; default: where the customer's profile says", .form = WEB_PLAIN},
    {.name = "guest", .doc = "made by a customer without an account", .form = WEB_PLAIN},
    {.name = "parts", .doc = "stored only: an answer has their items among the others", .form = WEB_PLAIN, .type = &reservation_part_web},
    {.name = "whole", .doc = "this is a part of that reservation, which is in another shard", .form = WEB_PLAIN},
    {.name = "followed", .doc = "the version of the whole that it follows", .form = WEB_PLAIN},
    {.name = "fees", .doc = "stored only: who gets the fee. What they do not name is the first item's provider's", .form = WEB_PLAIN, .type = &reservation_fee_web},
    {.name = "wanted", .doc = "stored only, while it waits: the items of other shards", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "terms", .doc = "stored only: of each offer that had any. Absent in older records: the offers' present terms apply, and the next move stores them", .form = WEB_PLAIN, .type = &reserve_terms_web},
};
static const struct web_type reservation_web = {&reservation_type, reservation_fields, ""};

static const struct web_field export_row_fields[] = {
    {.name = "what", .doc = "says which of these there is", .form = WEB_PLAIN},
    {.name = "account", .doc = "", .form = WEB_PLAIN, .type = &export_account_web},
    {.name = "reservation", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "order", .doc = "also of a delivery", .form = WEB_PLAIN, .type = &order_web},
    {.name = "membership", .doc = "", .form = WEB_PLAIN, .type = &member_web},
    {.name = "conversation", .doc = "of a message, too", .form = WEB_PLAIN},
    {.name = "talker", .doc = "", .form = WEB_PLAIN, .type = &talker_web},
    {.name = "message", .doc = "", .form = WEB_PLAIN, .type = &message_web},
    {.name = "payment", .doc = "", .form = WEB_PLAIN, .type = &payment_web},
    {.name = "money", .doc = "of his wallet", .form = WEB_PLAIN, .type = &ledger_entry_web},
};
static const struct web_type export_row_web = {&export_row_type, export_row_fields, ""};

static const struct web_field export_reply_fields[] = {
    {.name = "rows", .doc = "", .form = WEB_PLAIN, .type = &export_row_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type export_reply_web = {&export_reply_type, export_reply_fields, ""};

static const struct web_field reserve_create_request_fields[] = {
    {.name = "id", .doc = "made by the client; its hash is the first offer's", .form = WEB_PLAIN},
    {.name = "mode", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "customer", .doc = "default: the caller; staff, operators and API keys may name another", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "", .form = WEB_PLAIN},
    {.name = "note", .doc = "", .form = WEB_PLAIN},
    {.name = "email", .doc = "for mails about it; default: where the customer's profile says", .form = WEB_PLAIN},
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
    {.name = "hold_cut", .doc = "the hold is shorter than was asked for: no offer allows more", .form = WEB_PLAIN},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "place", .doc = "in the waiting list; 1 is next", .form = WEB_PLAIN},
    {.name = "reference", .doc = "", .form = WEB_PLAIN},
    {.name = "cursor", .doc = "behind this change in the feed: a list that names it as `after` knows of it", .form = WEB_TOKEN},
};
static const struct web_type reserve_reply_web = {&reserve_reply_type, reserve_reply_fields, ""};

static const struct web_field reserve_list_request_fields[] = {
    {.name = "customer", .doc = "default: the caller", .form = WEB_PLAIN},
    {.name = "provider", .doc = "the provider's instead of a customer's", .form = WEB_PLAIN},
    {.name = "state", .doc = "", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "stage", .doc = "", .form = WEB_PLAIN},
    {.name = "guests", .doc = "of what is confirmed: who comes, stays or leaves on that day", .form = WEB_PLAIN},
    {.name = "day", .doc = "default: today, on the provider's clocks", .form = WEB_DAY},
    {.name = "find", .doc = "a reference, or some of the guest's name or the note", .form = WEB_PLAIN},
    {.name = "after", .doc = "cursors of one's own changes: a list of one's own then asks only the shards that have something, and these", .form = WEB_TOKEN},
};
static const struct web_type reserve_list_request_web = {&reserve_list_request_type, reserve_list_request_fields, ""};

static const struct web_field reserve_list_reply_fields[] = {
    {.name = "reservations", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
    {.name = "cursor", .doc = "of a list of one's own: named as `after`, the next one asks only where something is", .form = WEB_TOKEN},
};
static const struct web_type reserve_list_reply_web = {&reserve_list_reply_type, reserve_list_reply_fields, ""};

static const struct web_field reserve_get_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type reserve_get_request_web = {&reserve_get_request_type, reserve_get_request_fields, ""};

static const struct web_field reserve_get_reply_fields[] = {
    {.name = "reservation", .doc = "", .form = WEB_PLAIN, .type = &reservation_web},
};
static const struct web_type reserve_get_reply_web = {&reserve_get_reply_type, reserve_get_reply_fields, ""};

static const struct web_field reserve_confirm_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "a part to confirm, the rest is released; default: the whole", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type reserve_confirm_request_web = {&reserve_confirm_request_type, reserve_confirm_request_fields, ""};

static const struct web_field reserve_prolong_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "hold_ttl_ms", .doc = "from now on; default: as long as a new hold", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type reserve_prolong_request_web = {&reserve_prolong_request_type, reserve_prolong_request_fields, ""};

static const struct web_field reserve_release_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type reserve_release_request_web = {&reserve_release_request_type, reserve_release_request_fields, ""};

static const struct web_field reserve_cancel_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
    {.name = "waive_fee", .doc = "for members of the provider", .form = WEB_PLAIN},
};
static const struct web_type reserve_cancel_request_web = {&reserve_cancel_request_type, reserve_cancel_request_fields, ""};

static const struct web_field reserve_move_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "items", .doc = "all new items; on failure the old ones are kept", .form = WEB_PLAIN, .type = &reserve_item_web},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
    {.name = "waive_fee", .doc = "for members of the provider", .form = WEB_PLAIN},
};
static const struct web_type reserve_move_request_web = {&reserve_move_request_type, reserve_move_request_fields, ""};

static const struct web_field reserve_decide_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "decision", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type reserve_decide_request_web = {&reserve_decide_request_type, reserve_decide_request_fields, ""};

static const struct web_field reserve_attend_request_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "version", .doc = "refuse (ABORTED) unless this is the present version", .form = WEB_PLAIN},
};
static const struct web_type reserve_attend_request_web = {&reserve_attend_request_type, reserve_attend_request_fields, ""};

static const struct web_field work_list_request_fields[] = {
    {.name = "provider", .doc = "default: everybody's; for operators", .form = WEB_PLAIN},
    {.name = "dead", .doc = "those that were given up; default: those that are still to be done", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type work_list_request_web = {&work_list_request_type, work_list_request_fields, ""};

static const struct web_field task_fields[] = {
    {.name = "id", .doc = "placed with its provider; its time is that of what it comes from, so that it is made once", .form = WEB_PLAIN},
    {.name = "kind", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "whom it concerns", .form = WEB_PLAIN},
    {.name = "about", .doc = "tasks of a kind about the same thing are done in order", .form = WEB_PLAIN},
    {.name = "due_at", .doc = "not before", .form = WEB_TIME},
    {.name = "attempts", .doc = "that have failed", .form = WEB_PLAIN},
    {.name = "hook", .doc = "a webhook's", .form = WEB_PLAIN},
    {.name = "data", .doc = "what its kind needs besides", .form = WEB_PLAIN},
    {.name = "error", .doc = "why the last attempt failed", .form = WEB_PLAIN},
    {.name = "dead", .doc = "given up: a person looks at it", .form = WEB_PLAIN},
};
static const struct web_type task_web = {&task_type, task_fields, ""};

static const struct web_field work_list_reply_fields[] = {
    {.name = "tasks", .doc = "", .form = WEB_PLAIN, .type = &task_web},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
};
static const struct web_type work_list_reply_web = {&work_list_reply_type, work_list_reply_fields, ""};

static const struct web_field work_retry_request_fields[] = {
    {.name = "id", .doc = "one that was given up", .form = WEB_PLAIN},
    {.name = "drop", .doc = "forget it instead", .form = WEB_PLAIN},
};
static const struct web_type work_retry_request_web = {&work_retry_request_type, work_retry_request_fields, ""};

static const struct web_field work_retry_reply_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type work_retry_reply_web = {&work_retry_reply_type, work_retry_reply_fields, ""};

static const struct web_field put_hook_request_fields[] = {
    {.name = "id", .doc = "placed with the provider", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "url", .doc = "", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "", .form = WEB_PLAIN},
};
static const struct web_type put_hook_request_web = {&put_hook_request_type, put_hook_request_fields, ""};

static const struct web_field hook_fields[] = {
    {.name = "id", .doc = "", .form = WEB_PLAIN},
    {.name = "provider", .doc = "", .form = WEB_PLAIN},
    {.name = "url", .doc = "", .form = WEB_PLAIN},
    {.name = "kinds", .doc = "default: all that concerns it", .form = WEB_PLAIN},
    {.name = "since_at", .doc = "", .form = WEB_TIME},
    {.name = "secret", .doc = "signs what is told; derived, stored nowhere", .form = WEB_PLAIN},
    {.name = "former_secret", .doc = "signs it as well, while the cluster's former secret counts", .form = WEB_PLAIN},
    {.name = "serial", .doc = "the secret derives from it and the id; absent: from the id alone", .form = WEB_PLAIN},
};
static const struct web_type hook_web = {&hook_type, hook_fields, "Where a provider wants its events told to."};

static const struct web_field put_hook_reply_fields[] = {
    {.name = "hook", .doc = "", .form = WEB_PLAIN, .type = &hook_web},
};
static const struct web_type put_hook_reply_web = {&put_hook_reply_type, put_hook_reply_fields, ""};

static const struct web_field list_hooks_request_fields[] = {
    {.name = "provider", .doc = "default: everybody's; for operators", .form = WEB_PLAIN},
    {.name = "page_size", .doc = "", .form = WEB_PLAIN},
    {.name = "page_token", .doc = "", .form = WEB_TOKEN},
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
     .doc = "Whether there is such a postcode, and what a provider takes to deliver there. The first time it may take a moment: ask again while `asked`.",
     .method = METHOD_NUMBER_ADDRESS_VALIDATE, .request = &address_validate_request_web, .reply = &address_reply_web,
     .result = ""},
    {.name = "register", .verb = "POST", .path = "/v1/register",
     .doc = "Makes an account, for customers to begin with.",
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
     .doc = "Ends a session, or without one all sessions of the login.",
     .method = METHOD_NUMBER_AUTH_REVOKE, .request = &revoke_sessions_request_web, .reply = &revoke_sessions_reply_web,
     .result = ""},
    {.name = "change_password", .verb = "POST", .path = "/v1/password",
     .doc = "Changes a password, and ends the login's sessions.",
     .method = METHOD_NUMBER_AUTH_CHANGE_PASSWORD, .request = &change_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "set_roles", .verb = "PUT", .path = "/v1/users/{login}/roles",
     .doc = "Gives an account its roles: the whole new set. For administrators.",
     .method = METHOD_NUMBER_AUTH_SET_ROLE, .request = &set_role_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "lock_user", .verb = "PUT", .path = "/v1/users/{login}/lock",
     .doc = "Locks an account until it is unlocked: nobody can log in, and its tokens end. For administrators.",
     .method = METHOD_NUMBER_AUTH_LOCK, .request = &lock_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "reset_password", .verb = "PUT", .path = "/v1/users/{login}/password",
     .doc = "Gives an account a new password, and ends its sessions. For administrators.",
     .method = METHOD_NUMBER_AUTH_RESET_PASSWORD, .request = &reset_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "allow_reset", .verb = "PUT", .path = "/v1/users/{login}/reset",
     .doc = "Lets an account's password be set once by a code, which a link may have: for who has forgotten his. For administrators.",
     .method = METHOD_NUMBER_AUTH_ALLOW_RESET, .request = &allow_reset_request_web, .reply = &allow_reset_reply_web,
     .result = ""},
    {.name = "redeem_reset", .verb = "POST", .path = "/v1/reset",
     .doc = "Sets a new password by such a code, given as the old password.",
     .method = METHOD_NUMBER_AUTH_REDEEM_RESET, .request = &change_password_request_web, .reply = &change_password_reply_web,
     .result = ""},
    {.name = "get_profile", .verb = "GET", .path = "/v1/users/{login}/profile",
     .doc = "What a user says of himself: name, telephone, addresses, language.",
     .method = METHOD_NUMBER_AUTH_GET_PROFILE, .request = &get_profile_request_web, .reply = &get_profile_reply_web,
     .result = ""},
    {.name = "set_profile", .verb = "PUT", .path = "/v1/users/{login}/profile",
     .doc = "Changes it, the whole.",
     .method = METHOD_NUMBER_AUTH_SET_PROFILE, .request = &set_profile_request_web, .reply = &get_profile_reply_web,
     .result = ""},
    {.name = "delete_user", .verb = "DELETE", .path = "/v1/users/{login}",
     .doc = "Deletes an account and frees its login. What was booked stays booked. For administrators.",
     .method = METHOD_NUMBER_AUTH_DELETE_USER, .request = &delete_user_request_web, .reply = &set_role_reply_web,
     .result = ""},
    {.name = "find_user", .verb = "GET", .path = "/v1/users/{login}",
     .doc = "Who has that login. For operators.",
     .method = METHOD_NUMBER_AUTH_FIND_USER, .request = &find_user_request_web, .reply = &get_user_reply_web,
     .result = ""},
    {.name = "get_user", .verb = "GET", .path = "/v1/principals/{id}",
     .doc = "Whose id it is. For operators, and the user himself.",
     .method = METHOD_NUMBER_AUTH_GET_USER, .request = &get_user_request_web, .reply = &get_user_reply_web,
     .result = ""},
    {.name = "who_am_i", .verb = "GET", .path = "/v1/me",
     .doc = "Who the caller is, by the token that came along.",
     .method = METHOD_NUMBER_AUTH_WHO_AM_I, .request = &who_request_web, .reply = &who_reply_web,
     .result = ""},
    {.name = "web_keys", .verb = "GET", .path = "/.well-known/jwks.json",
     .doc = "The key by which other services verify access tokens, as a JSON Web Key Set.",
     .method = METHOD_NUMBER_AUTH_WEB_KEYS, .request = &jwks_request_web, .reply = &jwks_reply_web,
     .result = "keys"},
    {.name = "create_api_key", .verb = "POST", .path = "/v1/keys",
     .doc = "Makes an API key. Its token is told this once. For administrators.",
     .method = METHOD_NUMBER_AUTH_CREATE_API_KEY, .request = &create_api_key_request_web, .reply = &create_api_key_reply_web,
     .made = "key", .beside = "",
     .result = ""},
    {.name = "list_api_keys", .verb = "GET", .path = "/v1/keys",
     .doc = "Lists the API keys, the revoked ones too. For administrators.",
     .method = METHOD_NUMBER_AUTH_LIST_API_KEYS, .request = &list_api_keys_request_web, .reply = &list_api_keys_reply_web,
     .result = "keys"},
    {.name = "revoke_api_key", .verb = "DELETE", .path = "/v1/keys/{id}",
     .doc = "Revokes an API key. For administrators.",
     .method = METHOD_NUMBER_AUTH_REVOKE_API_KEY, .request = &revoke_api_key_request_web, .reply = &revoke_api_key_reply_web,
     .result = ""},
    {.name = "list_providers", .verb = "GET", .path = "/v1/providers",
     .doc = "Lists hotels, restaurants, bands and all others who offer something.",
     .method = METHOD_NUMBER_CATALOG_LIST, .request = &catalog_list_request_web, .reply = &catalog_list_reply_web,
     .fixed_name = "what", .fixed_value = "providers",
     .word_name = "kind", .words = &provider_kind_enum,
     .result = "providers"},
    {.name = "get_provider", .verb = "GET", .path = "/v1/providers/{id}",
     .doc = "A provider.",
     .method = METHOD_NUMBER_CATALOG_GET, .request = &catalog_get_request_web, .reply = &catalog_get_reply_web,
     .result = "provider"},
    {.name = "create_provider", .verb = "POST", .path = "/v1/providers",
     .doc = "Makes a provider. For staff.",
     .method = METHOD_NUMBER_CATALOG_PUT_PROVIDER, .request = &put_provider_request_web, .reply = &put_reply_web,
     .made = "provider", .beside = "group",
     .result = ""},
    {.name = "put_provider", .verb = "PUT", .path = "/v1/providers/{id}",
     .doc = "Replaces a provider. Name the version that is replaced, as If-Match or as version.",
     .method = METHOD_NUMBER_CATALOG_PUT_PROVIDER, .request = &put_provider_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "list_offers", .verb = "GET", .path = "/v1/offers",
     .doc = "Lists rooms, dishes, tables and all else that can be booked or ordered.",
     .method = METHOD_NUMBER_CATALOG_LIST, .request = &catalog_list_request_web, .reply = &catalog_list_reply_web,
     .fixed_name = "what", .fixed_value = "offers",
     .word_name = "kind", .words = &offer_kind_enum,
     .result = "offers"},
    {.name = "get_offer", .verb = "GET", .path = "/v1/offers/{id}",
     .doc = "An offer.",
     .method = METHOD_NUMBER_CATALOG_GET, .request = &catalog_get_request_web, .reply = &catalog_get_reply_web,
     .result = "offer"},
    {.name = "create_offer", .verb = "POST", .path = "/v1/offers",
     .doc = "Makes an offer of a provider. For its owner.",
     .method = METHOD_NUMBER_CATALOG_PUT_OFFER, .request = &put_offer_request_web, .reply = &put_reply_web,
     .made = "offer", .beside = "provider",
     .result = ""},
    {.name = "put_offer", .verb = "PUT", .path = "/v1/offers/{id}",
     .doc = "Replaces an offer. Name the version that is replaced, as If-Match or as version.",
     .method = METHOD_NUMBER_CATALOG_PUT_OFFER, .request = &put_offer_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "set_offer_state", .verb = "PUT", .path = "/v1/offers/{id}/state",
     .doc = "Opens, pauses or closes an offer, effective at once.",
     .method = METHOD_NUMBER_CATALOG_SET_OFFER_STATE, .request = &set_offer_state_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "adjust_capacity", .verb = "PUT", .path = "/v1/offers/{id}/capacity",
     .doc = "Changes how much there is: from one day, hour or slot to another, or everywhere. Never below what is taken.",
     .method = METHOD_NUMBER_CATALOG_ADJUST_CAPACITY, .request = &adjust_capacity_request_web, .reply = &put_reply_web,
     .result = ""},
    {.name = "check_availability", .verb = "GET", .path = "/v1/offers/{offer}/availability",
     .doc = "How much of an offer there is and how much is taken, for each day, hour or slot.",
     .method = METHOD_NUMBER_AVAIL_CHECK, .request = &avail_check_request_web, .reply = &avail_check_reply_web,
     .result = "rows"},
    {.name = "list_free", .verb = "GET", .path = "/v1/offers/{id}/free",
     .doc = "The days, hours or slots of an offer that are free.",
     .method = METHOD_NUMBER_AVAIL_LIST_FREE, .request = &avail_list_free_request_web, .reply = &avail_list_free_reply_web,
     .result = ""},
    {.name = "find_common", .verb = "GET", .path = "/v1/free",
     .doc = "The first days, hours or slots that are free in all the offers named.",
     .method = METHOD_NUMBER_AVAIL_FIND_COMMON, .request = &avail_find_common_request_web, .reply = &avail_find_common_reply_web,
     .result = ""},
    {.name = "ask_outcome", .verb = "POST", .path = "/v1/requests/{request_id}/outcome",
     .doc = "What became of a request whose answer was lost. One that never arrived cannot be applied any more after this.",
     .method = METHOD_NUMBER_CALL_OUTCOME, .request = &outcome_request_web, .reply = &outcome_reply_web,
     .result = ""},
    {.name = "cluster_status", .verb = "GET", .path = "/v1/cluster",
     .doc = "The cluster as one of its nodes sees it.",
     .method = METHOD_NUMBER_CLUSTER_STATUS, .request = &status_request_web, .reply = &status_reply_web,
     .result = ""},
    {.name = "cluster_members", .verb = "GET", .path = "/v1/cluster/members",
     .doc = "The members of the cluster.",
     .method = METHOD_NUMBER_CLUSTER_MEMBERS, .request = &members_request_web, .reply = &members_reply_web,
     .result = "nodes"},
    {.name = "cluster_where", .verb = "GET", .path = "/v1/cluster/where",
     .doc = "Where something is kept: name an id, a login, a group or a shard.",
     .method = METHOD_NUMBER_CLUSTER_WHERE, .request = &where_request_web, .reply = &where_reply_web,
     .result = ""},
    {.name = "transfer_leader", .verb = "PUT", .path = "/v1/cluster/shards/{shard}/leader",
     .doc = "Makes another node lead a shard. For operators.",
     .method = METHOD_NUMBER_CLUSTER_TRANSFER_LEADER, .request = &transfer_leader_request_web, .reply = &transfer_leader_reply_web,
     .result = ""},
    {.name = "set_down", .verb = "PUT", .path = "/v1/cluster/nodes/{node}/down",
     .doc = "Makes a node answer no clients for a while, as if its machine were off; 0 ends it. For operators.",
     .method = METHOD_NUMBER_CLUSTER_SET_DOWN, .request = &set_down_request_web, .reply = &set_down_reply_web,
     .result = ""},
    {.name = "list_faults", .verb = "GET", .path = "/v1/cluster/nodes/{node}/faults",
     .doc = "What may be broken in a node, for tests and demonstrations. For administrators, where its configuration allows it.",
     .method = METHOD_NUMBER_CLUSTER_INJECT_FAULT, .request = &inject_fault_request_web, .reply = &inject_fault_reply_web,
     .result = "points"},
    {.name = "inject_fault", .verb = "PUT", .path = "/v1/cluster/nodes/{node}/faults/{point}",
     .doc = "Breaks something in a node: \"delay:20000,once\" at \"send.gossip.before\" makes it stand still for 20 s.",
     .method = METHOD_NUMBER_CLUSTER_INJECT_FAULT, .request = &inject_fault_request_web, .reply = &inject_fault_reply_web,
     .result = ""},
    {.name = "read_events", .verb = "GET", .path = "/v1/events",
     .doc = "What has changed, in order: bookings, orders, offers. With Accept: text/event-stream it goes on as it happens.",
     .method = METHOD_NUMBER_EVENTS_READ, .request = &events_read_request_web, .reply = &events_read_reply_web,
     .result = "events"},
    {.name = "add_members", .verb = "POST", .path = "/v1/providers/{id}/members",
     .doc = "Makes users and API keys members of a provider, or gives them another role.",
     .method = METHOD_NUMBER_CATALOG_ADD_MEMBERS, .request = &add_members_request_web, .reply = &add_members_reply_web,
     .result = ""},
    {.name = "remove_member", .verb = "DELETE", .path = "/v1/providers/{id}/members/{member}",
     .doc = "Ends a membership at once.",
     .method = METHOD_NUMBER_CATALOG_REMOVE_MEMBER, .request = &remove_member_request_web, .reply = &add_members_reply_web,
     .result = ""},
    {.name = "list_members", .verb = "GET", .path = "/v1/providers/{id}/members",
     .doc = "Who acts for a provider, and as what.",
     .method = METHOD_NUMBER_CATALOG_LIST_MEMBERS, .request = &list_members_request_web, .reply = &list_members_reply_web,
     .result = ""},
    {.name = "list_missing_members", .verb = "GET", .path = "/v1/providers/{id}/missing-members",
     .doc = "Who has worked for a provider lately without being a member.",
     .method = METHOD_NUMBER_CATALOG_LIST_MISSING_MEMBERS, .request = &list_members_request_web, .reply = &list_missing_members_reply_web,
     .result = "members"},
    {.name = "find_person", .verb = "GET", .path = "/v1/people/{login}",
     .doc = "Who has a login, and which conversation is the one between the two of you.",
     .method = METHOD_NUMBER_MESSAGE_FIND_PERSON, .request = &find_person_request_web, .reply = &find_person_reply_web,
     .result = ""},
    {.name = "start_group", .verb = "POST", .path = "/v1/conversations",
     .doc = "Starts a group: gives it an id, a title and people.",
     .method = METHOD_NUMBER_MESSAGE_START, .request = &start_conversation_request_web, .reply = &conversation_reply_web,
     .made = "conversation", .beside = "",
     .result = ""},
    {.name = "start_conversation", .verb = "PUT", .path = "/v1/conversations/{id}",
     .doc = "Starts the conversation between two people, or leaves it as it is. Its id comes with the person.",
     .method = METHOD_NUMBER_MESSAGE_START, .request = &start_conversation_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "list_conversations", .verb = "GET", .path = "/v1/conversations",
     .doc = "Lists the caller's conversations, with how much is unread.",
     .method = METHOD_NUMBER_MESSAGE_LIST, .request = &list_conversations_request_web, .reply = &list_conversations_reply_web,
     .result = "conversations"},
    {.name = "get_conversation", .verb = "GET", .path = "/v1/conversations/{id}",
     .doc = "Who is in a conversation, and what each has read.",
     .method = METHOD_NUMBER_MESSAGE_GET, .request = &get_conversation_request_web, .reply = &get_conversation_reply_web,
     .result = ""},
    {.name = "add_people", .verb = "POST", .path = "/v1/conversations/{id}/people",
     .doc = "Adds people to a group. They read what is written from then on.",
     .method = METHOD_NUMBER_MESSAGE_ADD_PEOPLE, .request = &add_people_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "leave_conversation", .verb = "DELETE", .path = "/v1/conversations/{id}/people/{person}",
     .doc = "Leaves a conversation, or takes somebody out of a group that one has started.",
     .method = METHOD_NUMBER_MESSAGE_LEAVE, .request = &leave_conversation_request_web, .reply = &conversation_reply_web,
     .result = ""},
    {.name = "send_message", .verb = "POST", .path = "/v1/conversations/{id}/messages",
     .doc = "Writes a message.",
     .method = METHOD_NUMBER_MESSAGE_SEND, .request = &send_message_request_web, .reply = &send_message_reply_web,
     .result = ""},
    {.name = "read_messages", .verb = "GET", .path = "/v1/conversations/{id}/messages",
     .doc = "Reads messages: the newest ones, those after a number, or those before one.",
     .method = METHOD_NUMBER_MESSAGE_READ, .request = &read_messages_request_web, .reply = &read_messages_reply_web,
     .result = "messages"},
    {.name = "mark_read", .verb = "POST", .path = "/v1/conversations/{id}/read",
     .doc = "Says up to which message one has read.",
     .method = METHOD_NUMBER_MESSAGE_ACK, .request = &ack_messages_request_web, .reply = &ack_messages_reply_web,
     .result = ""},
    {.name = "quote_order", .verb = "POST", .path = "/v1/quotes",
     .doc = "What an order would cost, and whether all of it is there. Nothing is ordered.",
     .method = METHOD_NUMBER_ORDER_QUOTE, .request = &order_quote_request_web, .reply = &order_quote_reply_web,
     .result = ""},
    {.name = "place_order", .verb = "POST", .path = "/v1/orders",
     .doc = "Places an order: all of the lines, or nothing.",
     .method = METHOD_NUMBER_ORDER_PLACE, .request = &order_place_request_web, .reply = &order_reply_web,
     .made = "order", .beside = "provider",
     .result = ""},
    {.name = "list_orders", .verb = "GET", .path = "/v1/orders",
     .doc = "Lists the caller's orders, a provider's or a courier's.",
     .method = METHOD_NUMBER_ORDER_LIST, .request = &order_list_request_web, .reply = &order_list_reply_web,
     .result = "orders"},
    {.name = "get_order", .verb = "GET", .path = "/v1/orders/{id}",
     .doc = "An order, and what happened to it.",
     .method = METHOD_NUMBER_ORDER_GET, .request = &order_get_request_web, .reply = &order_get_reply_web,
     .result = "order"},
    {.name = "change_order", .verb = "PUT", .path = "/v1/orders/{id}/lines",
     .doc = "Changes what is ordered: these lines in place of the present ones. A quote with `order` says first what it costs.",
     .method = METHOD_NUMBER_ORDER_CHANGE, .request = &order_change_request_web, .reply = &order_reply_web,
     .result = ""},
    {.name = "advance_order", .verb = "POST", .path = "/v1/orders/{id}/{event}",
     .doc = "Takes an order one step further: accept, prepare, ready, deliver ...",
     .method = METHOD_NUMBER_ORDER_ADVANCE, .request = &order_advance_request_web, .reply = &order_reply_web,
     .result = ""},
    {.name = "create_payment", .verb = "POST", .path = "/v1/payments",
     .doc = "Pays for a booking, or fills one's wallet. With `action_url` in the answer the customer goes on there.",
     .method = METHOD_NUMBER_PAY_CREATE, .request = &pay_create_request_web, .reply = &pay_reply_web,
     .made = "payment", .beside = "about",
     .result = ""},
    {.name = "list_payments", .verb = "GET", .path = "/v1/payments",
     .doc = "Lists the caller's payments, or a provider's.",
     .method = METHOD_NUMBER_PAY_LIST, .request = &pay_list_request_web, .reply = &pay_list_reply_web,
     .result = "payments"},
    {.name = "get_payment", .verb = "GET", .path = "/v1/payments/{id}",
     .doc = "A payment, and what was done.",
     .method = METHOD_NUMBER_PAY_GET, .request = &pay_get_request_web, .reply = &pay_get_reply_web,
     .result = "payment"},
    {.name = "cancel_payment", .verb = "POST", .path = "/v1/payments/{id}/cancel",
     .doc = "Gives up a payment that was not captured.",
     .method = METHOD_NUMBER_PAY_CANCEL, .request = &pay_cancel_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "refund_payment", .verb = "POST", .path = "/v1/payments/{id}/refund",
     .doc = "Gives money back. For the provider's desk.",
     .method = METHOD_NUMBER_PAY_REFUND, .request = &pay_refund_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "resolve_payment", .verb = "POST", .path = "/v1/payments/{id}/resolve",
     .doc = "Tries again what is stuck, or says that it was done by hand. For the provider's desk.",
     .method = METHOD_NUMBER_PAY_RESOLVE, .request = &pay_resolve_request_web, .reply = &pay_reply_web,
     .result = ""},
    {.name = "get_bill", .verb = "GET", .path = "/v1/bills/{about}",
     .doc = "What is due for a reservation or an order, and how it was paid.",
     .method = METHOD_NUMBER_PAY_BILL, .request = &pay_bill_request_web, .reply = &pay_bill_reply_web,
     .result = ""},
    {.name = "list_receipts", .verb = "GET", .path = "/v1/receipts/{about}",
     .doc = "The receipts of a booking or a payment, or all of a provider.",
     .method = METHOD_NUMBER_PAY_RECEIPTS, .request = &pay_receipts_request_web, .reply = &pay_receipts_reply_web,
     .result = "receipts"},
    {.name = "get_statement", .verb = "GET", .path = "/v1/accounts/{owner}",
     .doc = "What is in a wallet or a provider's account, and how it came there.",
     .method = METHOD_NUMBER_PAY_STATEMENT, .request = &pay_statement_request_web, .reply = &pay_statement_reply_web,
     .result = ""},
    {.name = "enter_money", .verb = "POST", .path = "/v1/accounts/{owner}/entries",
     .doc = "Enters money that was paid in or out by hand. For operators.",
     .method = METHOD_NUMBER_PAY_ENTER, .request = &pay_enter_request_web, .reply = &pay_enter_reply_web,
     .result = ""},
    {.name = "export_person", .verb = "GET", .path = "/v1/me/data",
     .doc = "All that is kept about the caller: account, bookings, orders, memberships, messages.",
     .method = METHOD_NUMBER_AUTH_EXPORT, .request = &export_request_web, .reply = &export_reply_web,
     .result = "rows"},
    {.name = "create_reservation", .verb = "POST", .path = "/v1/reservations",
     .doc = "Books, or holds for a while: all of the items, or nothing.",
     .method = METHOD_NUMBER_RESERVE_CREATE, .request = &reserve_create_request_web, .reply = &reserve_reply_web,
     .made = "reservation", .beside = "items.offer",
     .result = ""},
    {.name = "list_reservations", .verb = "GET", .path = "/v1/reservations",
     .doc = "Lists the caller's reservations, or a provider's.",
     .method = METHOD_NUMBER_RESERVE_LIST, .request = &reserve_list_request_web, .reply = &reserve_list_reply_web,
     .result = "reservations"},
    {.name = "get_reservation", .verb = "GET", .path = "/v1/reservations/{id}",
     .doc = "A reservation, and what happened to it.",
     .method = METHOD_NUMBER_RESERVE_GET, .request = &reserve_get_request_web, .reply = &reserve_get_reply_web,
     .result = "reservation"},
    {.name = "confirm_reservation", .verb = "POST", .path = "/v1/reservations/{id}/confirm",
     .doc = "Makes a booking of what is held, or of a part of it: the rest is free again.",
     .method = METHOD_NUMBER_RESERVE_CONFIRM, .request = &reserve_confirm_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "prolong_reservation", .verb = "POST", .path = "/v1/reservations/{id}/prolong",
     .doc = "Keeps a hold for longer, twice as long as the offer holds at most.",
     .method = METHOD_NUMBER_RESERVE_PROLONG, .request = &reserve_prolong_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "release_reservation", .verb = "POST", .path = "/v1/reservations/{id}/release",
     .doc = "Gives back what is held.",
     .method = METHOD_NUMBER_RESERVE_RELEASE, .request = &reserve_release_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "cancel_reservation", .verb = "POST", .path = "/v1/reservations/{id}/cancel",
     .doc = "Cancels a booking. The answer says what that costs.",
     .method = METHOD_NUMBER_RESERVE_CANCEL, .request = &reserve_cancel_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "move_reservation", .verb = "POST", .path = "/v1/reservations/{id}/move",
     .doc = "Changes to other days, hours, slots or offers. Where they are not free the present ones are kept.",
     .method = METHOD_NUMBER_RESERVE_MOVE, .request = &reserve_move_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "decide_reservation", .verb = "POST", .path = "/v1/reservations/{id}/decide",
     .doc = "The provider approves a request, or declines it.",
     .method = METHOD_NUMBER_RESERVE_DECIDE, .request = &reserve_decide_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "check_in_reservation", .verb = "POST", .path = "/v1/reservations/{id}/check-in",
     .doc = "The guest is here. For the provider's desk.",
     .method = METHOD_NUMBER_RESERVE_CHECK_IN, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "check_out_reservation", .verb = "POST", .path = "/v1/reservations/{id}/check-out",
     .doc = "The guest has left: the booking is completed.",
     .method = METHOD_NUMBER_RESERVE_CHECK_OUT, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "no_show_reservation", .verb = "POST", .path = "/v1/reservations/{id}/no-show",
     .doc = "The guest did not come. What he booked stays his; if he comes after all, check him in.",
     .method = METHOD_NUMBER_RESERVE_NO_SHOW, .request = &reserve_attend_request_web, .reply = &reserve_reply_web,
     .result = ""},
    {.name = "list_tasks", .verb = "GET", .path = "/v1/tasks",
     .doc = "Lists what is still to be told to others, or with dead=true what was given up.",
     .method = METHOD_NUMBER_WORK_LIST, .request = &work_list_request_web, .reply = &work_list_reply_web,
     .result = "tasks"},
    {.name = "retry_task", .verb = "POST", .path = "/v1/tasks/{id}/retry",
     .doc = "Tries something again that was given up, or with drop forgets it.",
     .method = METHOD_NUMBER_WORK_RETRY, .request = &work_retry_request_web, .reply = &work_retry_reply_web,
     .result = ""},
    {.name = "create_hook", .verb = "POST", .path = "/v1/hooks",
     .doc = "Has a provider's events told to a web address. The answer has the secret that signs them.",
     .method = METHOD_NUMBER_HOOK_PUT, .request = &put_hook_request_web, .reply = &put_hook_reply_web,
     .made = "hook", .beside = "provider",
     .result = "hook"},
    {.name = "list_hooks", .verb = "GET", .path = "/v1/hooks",
     .doc = "Lists the web addresses that a provider's events are told to.",
     .method = METHOD_NUMBER_HOOK_LIST, .request = &list_hooks_request_web, .reply = &list_hooks_reply_web,
     .result = "hooks"},
    {.name = "remove_hook", .verb = "DELETE", .path = "/v1/hooks/{id}",
     .doc = "Ends that.",
     .method = METHOD_NUMBER_HOOK_REMOVE, .request = &remove_hook_request_web, .reply = &remove_hook_reply_web,
     .result = ""},
};
