/* The calls of the cluster, with types. Made by maitred_codegen from all CDDL files: do not edit.
 *
 * Each call has three functions; for reserve.Move they are
 *   maitred_reserve_move (client, &request, options, &reply)                   waits for the answer
 *   maitred_reserve_move_start (client, &request, options, answer, user, &call)  does not: see maitre_start
 *   maitred_reserve_move_result (reply, &result)                               reads the answer in that callback
 * request may be NULL: nothing is asked for. options (a deadline, a request id, a token) may be NULL. reply may be NULL;
 * else it is set on OK alone, in one block of memory: free () it. maitre_error () tells why a call failed, and names the field.
 *
 * What may be left out stays zero: an id, a text, a list, a pointer, a number that begins with 1. Where zero means
 * something, has_x says that x is there. In an answer a text is never NULL.
 *
 * Lists page by themselves: maitred_orders_open (client, &request, options) and maitred_orders_next (list, &row) until that
 * is false; then maitre_list_close (&list) says whether it was the end. A row lives until the next one is asked for.
 */
/* clang-format off */
#ifndef MAITRED_H
#define MAITRED_H

#include <maitre_typed.h>

#ifdef __cplusplus
extern "C" {
#endif

/* A link for who has forgotten his password: it has a code that works once. */
struct maitred_allow_reset_request {
    const char *login;
    const char *code; /* made by the caller, random: at least 20 characters */
    uint32_t valid_ms; /* optional; default: a day */
};

struct maitred_allow_reset_reply {
    struct maitre_id user;
    uint64_t until_ms;
};

struct maitred_change_password_request {
    const char *login;
    const char *old_password;
    const char *new_password;
};

struct maitred_change_password_reply {
    struct maitre_id user;
    bool has_changed_ms;
    uint64_t changed_ms;
};

struct maitred_get_profile_request {
    const char *login;
};

/* What a user says of himself. */
struct maitred_profile {
    const char *name; /* optional */
    const char *telephone; /* optional */
    const char *email; /* optional */
    const char *const *addresses; /* optional */
    size_t addresses_count;
    const char *language; /* optional; as browsers say it: "en-GB" */
};

struct maitred_get_profile_reply {
    const char *login;
    struct maitred_profile profile;
    uint64_t version;
};

struct maitred_set_profile_request {
    const char *login;
    struct maitred_profile profile; /* in place of the whole present one */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

struct maitred_export_request {
    struct maitre_id person; /* optional; default: the caller */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

enum maitred_export_what {
    MAITRED_EXPORT_WHAT_ACCOUNT = 1,
    MAITRED_EXPORT_WHAT_RESERVATION = 2,
    MAITRED_EXPORT_WHAT_ORDER = 3,
    MAITRED_EXPORT_WHAT_DELIVERY = 4,
    MAITRED_EXPORT_WHAT_MEMBERSHIP = 5,
    MAITRED_EXPORT_WHAT_CONVERSATION = 6,
    MAITRED_EXPORT_WHAT_MESSAGE = 7,
    MAITRED_EXPORT_WHAT_PAYMENT = 8,
    MAITRED_EXPORT_WHAT_MONEY = 9
};

enum maitred_role {
    MAITRED_ROLE_CUSTOMER = 1,
    MAITRED_ROLE_STAFF = 2,
    MAITRED_ROLE_COURIER = 4,
    MAITRED_ROLE_OPERATOR = 8,
    MAITRED_ROLE_ADMIN = 16
};

struct maitred_export_account {
    const char *login;
    uint32_t roles; /* bits of maitred_role */
    uint64_t created_ms;
    const char *display_name; /* optional */
    const struct maitred_profile *profile; /* optional */
    uint64_t sessions; /* that are open */
};

#define MAITRED_RESERVE_STATE_HELD ((enum maitre_reserve_state) 1)
#define MAITRED_RESERVE_STATE_CONFIRMED ((enum maitre_reserve_state) 2)
#define MAITRED_RESERVE_STATE_RELEASED ((enum maitre_reserve_state) 3)
#define MAITRED_RESERVE_STATE_EXPIRED ((enum maitre_reserve_state) 4)
#define MAITRED_RESERVE_STATE_CANCELLED ((enum maitre_reserve_state) 5)

struct maitred_reserve_item {
    struct maitre_id offer;
    uint32_t first;
    uint32_t count; /* optional; consecutive buckets; default 1 */
    uint32_t quantity; /* optional; units in each bucket; default 1 */
    uint32_t people; /* optional; who come, all together */
};

/* Finer than the state, which old programs know: requested reads held; checked_in, completed and no_show read confirmed;
 * declined, waiting and left read released. */
enum maitred_reserve_stage {
    MAITRED_RESERVE_STAGE_HELD = 1,
    MAITRED_RESERVE_STAGE_CONFIRMED = 2,
    MAITRED_RESERVE_STAGE_RELEASED = 3,
    MAITRED_RESERVE_STAGE_EXPIRED = 4,
    MAITRED_RESERVE_STAGE_CANCELLED = 5,
    MAITRED_RESERVE_STAGE_REQUESTED = 6,
    MAITRED_RESERVE_STAGE_DECLINED = 7,
    MAITRED_RESERVE_STAGE_CHECKED_IN = 8,
    MAITRED_RESERVE_STAGE_COMPLETED = 9,
    MAITRED_RESERVE_STAGE_NO_SHOW = 10,
    MAITRED_RESERVE_STAGE_WAITING = 11,
    MAITRED_RESERVE_STAGE_LEFT = 12
};

struct maitred_reserve_event {
    uint64_t at_ms; /* log time */
    enum maitre_reserve_state state;
    struct maitre_id actor;
    enum maitred_reserve_stage stage; /* optional; absent: as the state says */
};

/* Units of an offer that cost the same. */
struct maitred_reserve_rate {
    struct maitre_id offer;
    uint32_t first;
    uint32_t count;
    uint32_t quantity;
    uint64_t price_minor; /* of one unit in one bucket */
};

/* Something is cancelled late from this time on; that costs the fee, or without one is refused. */
struct maitred_reserve_late {
    uint64_t from_ms;
    uint64_t fee_minor;
};

/* What a reservation has in another shard, as it was when it was taken. It is a reservation of its own there, by which that
 * shard's providers know it. */
struct maitred_reservation_part {
    struct maitre_id reservation; /* the part's own id */
    uint64_t attempt; /* that took it: see txn.cddl */
    const struct maitred_reserve_item *items;
    size_t items_count;
    const uint64_t *prices_minor;
    size_t prices_minor_count;
    const struct maitred_reserve_rate *rates; /* optional */
    size_t rates_count;
    uint64_t total_minor;
    const char *currency;
    const struct maitre_id *providers;
    size_t providers_count;
    const struct maitred_reserve_late *late; /* the fees add up. At most 16 before rules-3 */
    size_t late_count;
    uint64_t usual_ms; /* how long its offers hold, unless the caller says; at most */
    uint64_t most_ms;
    bool has_fee_minor;
    uint64_t fee_minor; /* while it is moved: for what it gives back late */
    bool has_version;
    uint64_t version; /* of the part's own reservation, when this was heard of it; default: it was new. 0: after a */
    const enum maitred_reserve_stage *stages; /* optional; of each item, where it is not simply as far as the whole */
    size_t stages_count;
};

/* Of a reservation's fee, what somebody gets. */
struct maitred_reservation_fee {
    struct maitre_id to; /* a provider, or a part in another shard */
    uint64_t fee_minor;
};

/* The cancellation terms of one offer in a reservation, as they were when the offer was held or booked. Absent means 0, or none. */
struct maitred_reserve_terms {
    struct maitre_id offer;
    bool has_window_buckets;
    uint32_t window_buckets; /* the policy's cancel_window_buckets */
    uint32_t hour; /* optional; its cancel_hour */
    bool has_free_until_ms;
    uint64_t free_until_ms; /* when its cancel_window_ms ends */
    bool has_fee_minor;
    uint64_t fee_minor; /* its cancel_fee_minor */
    bool has_least_fee_minor;
    uint64_t least_fee_minor; /* after a late move: cancelling costs at least this, at any time */
};

struct maitred_reservation {
    struct maitre_id reservation;
    enum maitre_reserve_state state;
    struct maitre_id customer;
    const struct maitred_reserve_item *items; /* none in a stored one whose last items are those of its parts */
    size_t items_count;
    uint64_t total_minor;
    const char *currency;
    uint64_t version;
    uint64_t created_ms;
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    bool has_fee_minor;
    uint64_t fee_minor; /* charged for what was cancelled or moved away too late */
    struct maitre_bytes note; /* optional */
    struct maitre_id actor; /* who made it */
    const struct maitred_reserve_event *history; /* the first event and the last fifteen */
    size_t history_count;
    const uint64_t *prices_minor; /* of a unit of each item, as they were when it was booked */
    size_t prices_minor_count;
    const struct maitred_reserve_rate *rates; /* optional; all units by price, where an item has several: prices_minor is then the mean */
    size_t rates_count;
    const struct maitred_reserve_item *withdrawn; /* optional; what providers took out of it, the last ones */
    size_t withdrawn_count;
    struct maitre_id note_for; /* optional; the provider that reads the note; default: that of the first item */
    enum maitred_reserve_stage stage; /* optional; how far it is */
    const enum maitred_reserve_stage *stages; /* optional; of each item, where its providers are not equally far; stage is then confirmed, or requested while one of them has not answered */
    size_t stages_count;
    bool has_waits_until_ms;
    uint64_t waits_until_ms; /* for what is sold out */
    bool has_place;
    uint64_t place; /* in the waiting list, among those who want some of the same; 1 is next. In an answer of Get alone */
    const char *reference; /* optional; short, for the telephone. In answers alone */
    const char *email; /* optional; where mails about it go; default: where the customer's profile says */
    bool has_guest;
    bool guest; /* made by a customer without an account */
    const struct maitred_reservation_part *parts; /* optional; stored only: an answer has their items among the others */
    size_t parts_count;
    struct maitre_id whole; /* optional; this is a part of that reservation, which is in another shard */
    bool has_followed;
    uint64_t followed; /* the version of the whole that it follows */
    const struct maitred_reservation_fee *fees; /* optional; stored only: who gets the fee. What they do not name is the first item's provider's */
    size_t fees_count;
    const struct maitred_reserve_item *wanted; /* optional; stored only, while it waits: the items of other shards */
    size_t wanted_count;
    const struct maitred_reserve_terms *terms; /* optional; stored only: of each offer that had any. Absent in older records: the offers' present terms apply, and the next move stores them */
    size_t terms_count;
};

#define MAITRED_ORDER_STATE_PLACED ((enum maitre_order_state) 1)
#define MAITRED_ORDER_STATE_ACCEPTED ((enum maitre_order_state) 2)
#define MAITRED_ORDER_STATE_DECLINED ((enum maitre_order_state) 3)
#define MAITRED_ORDER_STATE_CANCELLED ((enum maitre_order_state) 4)
#define MAITRED_ORDER_STATE_EXPIRED ((enum maitre_order_state) 5)
#define MAITRED_ORDER_STATE_PREPARING ((enum maitre_order_state) 6)
#define MAITRED_ORDER_STATE_READY ((enum maitre_order_state) 7)
#define MAITRED_ORDER_STATE_IN_TRANSIT ((enum maitre_order_state) 8)
#define MAITRED_ORDER_STATE_COLLECTED ((enum maitre_order_state) 9)
#define MAITRED_ORDER_STATE_DELIVERED ((enum maitre_order_state) 10)
#define MAITRED_ORDER_STATE_FAILED ((enum maitre_order_state) 11)
#define MAITRED_ORDER_STATE_RETURNED ((enum maitre_order_state) 12)

struct maitred_order_line {
    struct maitre_id offer;
    uint32_t quantity;
    bool has_bucket;
    uint32_t bucket; /* default: the offer's first bucket */
    bool has_unit_price_minor;
    uint64_t unit_price_minor; /* what the customer was shown; another present price refuses (PRICE_CHANGED) */
    const char *name; /* optional; of the offer, as it was when it was ordered; in a request it says nothing */
    const char *const *options; /* optional; names of choices; unit_price_minor has their prices in it */
    size_t options_count;
};

struct maitred_order_history {
    uint64_t at_ms;
    enum maitre_order_state state;
    struct maitre_id actor;
    const char *note; /* optional */
    bool has_total_minor;
    uint64_t total_minor; /* what it costs since then: its lines were changed */
};

struct maitred_order {
    struct maitre_id order;
    struct maitre_id provider;
    enum maitre_order_state state;
    struct maitre_id customer;
    const struct maitred_order_line *lines; /* with the prices that were charged */
    size_t lines_count;
    uint64_t total_minor;
    const char *currency;
    uint64_t version;
    uint64_t created_ms;
    struct maitre_id courier; /* optional */
    const char *address; /* optional */
    const char *note; /* optional */
    struct maitre_id actor;
    const struct maitred_order_history *history;
    size_t history_count;
    bool has_accept_by_ms;
    uint64_t accept_by_ms; /* log time at which it expires unless accepted; absent: never */
    bool keeps_stock; /* false once its units went back to the counters */
    bool has_promised_ms;
    uint64_t promised_ms; /* when it is to be ready, or at the door */
    const char *postcode; /* optional; where it is brought, by the provider's areas */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* the fee for that, which is in the total */
    bool has_prepaid;
    bool prepaid; /* it is accepted once it is paid */
};

enum maitred_member_role {
    MAITRED_MEMBER_ROLE_OWNER = 1,
    MAITRED_MEMBER_ROLE_STAFF = 2,
    MAITRED_MEMBER_ROLE_KITCHEN = 3,
    MAITRED_MEMBER_ROLE_COURIER = 4
};

struct maitred_member {
    struct maitre_id provider;
    struct maitre_id member; /* a user or an API key */
    enum maitred_member_role role;
    const char *login; /* optional; as it was given: people read it */
    uint64_t since_ms;
    struct maitre_id added_by;
};

/* Somebody in a conversation. */
struct maitred_talker {
    struct maitre_id person;
    const char *login; /* optional; of a user: people read it */
    uint64_t first; /* the first message that is for him: what was written before he came is not */
    uint64_t read; /* he has read up to this one */
    uint64_t since_ms;
    struct maitre_id added_by;
    bool has_left;
    bool left; /* he is not in it any more, and reads nothing */
};

struct maitred_message {
    uint64_t number;
    uint64_t at_ms;
    struct maitre_id from;
    const char *text; /* empty: who wrote it was erased */
    const char *login; /* optional; of who wrote it */
};

enum maitred_bill_kind {
    MAITRED_BILL_KIND_RESERVATION = 1,
    MAITRED_BILL_KIND_ORDER = 2,
    MAITRED_BILL_KIND_WALLET = 3
};

enum maitred_pay_way {
    MAITRED_PAY_WAY_WALLET = 1,
    MAITRED_PAY_WAY_DESK = 2,
    MAITRED_PAY_WAY_CARD = 3
};

enum maitred_pay_state {
    MAITRED_PAY_STATE_CREATED = 1,
    MAITRED_PAY_STATE_ACTION_REQUIRED = 2,
    MAITRED_PAY_STATE_AUTHORIZED = 3,
    MAITRED_PAY_STATE_CAPTURED = 4,
    MAITRED_PAY_STATE_VOIDED = 5,
    MAITRED_PAY_STATE_DECLINED = 6
};

enum maitred_pay_step_kind {
    MAITRED_PAY_STEP_KIND_AUTHORIZE = 1,
    MAITRED_PAY_STEP_KIND_CAPTURE = 2,
    MAITRED_PAY_STEP_KIND_VOID = 3,
    MAITRED_PAY_STEP_KIND_REFUND = 4
};

/* again: nothing is known yet; action: the customer has to do something; refused: it will not come about */
enum maitred_pay_result {
    MAITRED_PAY_RESULT_DONE = 1,
    MAITRED_PAY_RESULT_REFUSED = 2,
    MAITRED_PAY_RESULT_ACTION = 3,
    MAITRED_PAY_RESULT_AGAIN = 4
};

/* Something to be done where the money is. Payment and number name it for ever: done twice it is done once. */
struct maitred_pay_step {
    uint32_t number;
    enum maitred_pay_step_kind kind;
    uint64_t amount_minor;
    uint64_t since_ms;
    uint64_t due_ms; /* when it is to be tried; in what was done: when that was */
    enum maitred_pay_result result; /* optional; absent: not known yet */
    bool has_receipt;
    uint64_t receipt; /* the number of its receipt */
    const char *problem; /* optional; why it was refused: with a refund a person has to look at it */
};

struct maitred_payment {
    struct maitre_id payment;
    struct maitre_id about; /* the reservation or order; of a wallet its owner */
    enum maitred_bill_kind kind;
    struct maitre_id provider; /* optional; who is paid */
    struct maitre_id customer;
    struct maitre_id payer; /* who made it, and whose wallet pays */
    enum maitred_pay_way way;
    enum maitred_pay_state state;
    uint64_t amount_minor; /* at most */
    const char *currency;
    uint64_t captured_minor;
    uint64_t refunded_minor; /* of that */
    uint64_t version;
    uint64_t created_ms;
    const struct maitred_pay_step *step; /* optional; what is being done */
    const struct maitred_pay_step *steps; /* what was done, in order */
    size_t steps_count;
    const char *reference; /* optional; its name at the processor */
    const char *action_url; /* optional; where the customer goes on while action is required */
    bool has_ends_ms;
    uint64_t ends_ms; /* the processor keeps the authorisation until then */
    bool has_in_till;
    bool in_till;
};

/* held: authorised out of a wallet; card: with the processor; shards: on its way between shards; outside: paid in and out by operators
 * provider: what the operator holds for a provider; desk: what a provider took at its own till, which the operator never pays out */
enum maitred_account_kind {
    MAITRED_ACCOUNT_KIND_WALLET = 1,
    MAITRED_ACCOUNT_KIND_HELD = 2,
    MAITRED_ACCOUNT_KIND_PROVIDER = 3,
    MAITRED_ACCOUNT_KIND_CARD = 4,
    MAITRED_ACCOUNT_KIND_DESK = 5,
    MAITRED_ACCOUNT_KIND_SHARDS = 6,
    MAITRED_ACCOUNT_KIND_OUTSIDE = 7
};

struct maitred_ledger_entry {
    enum maitred_account_kind kind;
    const char *currency;
    uint64_t number; /* of the account, from 1 without a gap */
    uint64_t at_ms;
    int64_t amount_minor; /* into the account; out of it: below zero */
    int64_t balance_minor; /* since then */
    enum maitred_account_kind other; /* where it came from, or went */
    struct maitre_id payment; /* optional */
    const char *note; /* optional */
};

struct maitred_export_row {
    enum maitred_export_what what; /* says which of these there is */
    const struct maitred_export_account *account; /* optional */
    const struct maitred_reservation *reservation; /* optional */
    const struct maitred_order *order; /* optional; also of a delivery */
    const struct maitred_member *membership; /* optional */
    struct maitre_id conversation; /* optional; of a message, too */
    const struct maitred_talker *talker; /* optional */
    const struct maitred_message *message; /* optional */
    const struct maitred_payment *payment; /* optional */
    const struct maitred_ledger_entry *money; /* optional; of his wallet */
};

struct maitred_export_reply {
    const struct maitred_export_row *rows;
    size_t rows_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_erase_request {
    struct maitre_id about; /* any id of the shard: one with the hash n - 1 names shard n */
    struct maitre_id person;
    struct maitre_bytes cursor; /* optional */
};

struct maitred_erase_reply {
    uint64_t emptied; /* records in this step */
    struct maitre_bytes cursor; /* optional; absent: nothing is left in this shard */
};

struct maitred_jwks_request {
    char unused; /* there is nothing to say */
};

/* The key that web tokens are signed with, as RFC 8037 writes it. */
struct maitred_jwk {
    const char *kty;
    const char *crv;
    const char *x;
    const char *alg;
    const char *use;
    const char *kid;
};

struct maitred_jwks_reply {
    const struct maitred_jwk *keys;
    size_t keys_count;
};

struct maitred_list_ended_tokens_request {
    bool has_since_ms;
    uint64_t since_ms;
};

/* Tokens that are worth less than they say. The system shard keeps such a row as long as one of them may be taken, and every node reads
 * the new ones twice a second. */
struct maitred_ended_tokens {
    struct maitre_id id; /* of a user or an API key; of a session, a hash of its id and its user's */
    uint64_t said_ms; /* log time of the system shard */
    bool has_ended_ms;
    uint64_t ended_ms; /* tokens that were issued until then are refused */
    bool has_roles_ms;
    uint64_t roles_ms; /* those that were issued until then have no other roles than these */
    bool has_roles;
    uint32_t roles; /* bits of maitred_role */
};

struct maitred_list_ended_tokens_reply {
    uint64_t now_ms;
    const struct maitred_ended_tokens *ended;
    size_t ended_count;
};

struct maitred_register_request {
    const char *login;
    const char *password;
    const char *display_name; /* optional */
};

struct maitred_register_reply {
    struct maitre_id user;
    const char *login; /* as stored: normalised */
};

struct maitred_login_request {
    const char *login;
    const char *password;
};

/* The tokens are derived from (session, sequence, issued_ms): a replay makes the same ones, nothing secret is stored. */
struct maitred_login_reply {
    struct maitre_id user;
    uint32_t roles; /* bits of maitred_role */
    struct maitre_id session;
    uint64_t sequence;
    uint64_t issued_ms;
    uint64_t access_expires_ms;
    const char *access_token; /* optional */
    const char *refresh_token; /* optional */
    const char *web_token; /* optional; the access token as a JSON Web Token, which others can verify (RFC 9068) */
};

struct maitred_set_role_request {
    const char *login;
    uint32_t roles; /* bits of maitred_role; the whole new set */
};

struct maitred_set_role_reply {
    struct maitre_id user;
    uint32_t roles; /* bits of maitred_role; that count from now on: of a locked or deleted user none */
    bool has_changed_ms;
    uint64_t changed_ms;
};

struct maitred_who_request {
    char unused; /* there is nothing to say */
};

/* From rules-2 on: member_key, an API key that acts by its memberships; gateway_key, one that is nobody, and says for which address it calls;
 * guest, who has no account, and proves by a key of his own who he is. */
enum maitred_principal_kind {
    MAITRED_PRINCIPAL_KIND_ANONYMOUS = 0,
    MAITRED_PRINCIPAL_KIND_USER = 1,
    MAITRED_PRINCIPAL_KIND_API_KEY = 2,
    MAITRED_PRINCIPAL_KIND_MEMBER_KEY = 3,
    MAITRED_PRINCIPAL_KIND_GATEWAY_KEY = 4,
    MAITRED_PRINCIPAL_KIND_GUEST = 5
};

struct maitred_who_reply {
    struct maitre_id principal;
    uint32_t roles; /* bits of maitred_role */
    enum maitred_principal_kind kind;
    bool has_expires_ms;
    uint64_t expires_ms;
    const char *name; /* optional */
};

enum maitred_key_scope {
    MAITRED_KEY_SCOPE_ALL_PROVIDERS = 1,
    MAITRED_KEY_SCOPE_MEMBERSHIPS = 2,
    MAITRED_KEY_SCOPE_GATEWAY = 3
};

struct maitred_create_api_key_request {
    struct maitre_id key; /* made by the client, random */
    const char *name;
    uint32_t roles; /* bits of maitred_role */
    enum maitred_key_scope scope; /* optional; default: all_providers; memberships: only where it is a member; gateway: nobody */
    uint32_t valid_days; /* optional; default: until it is revoked */
};

struct maitred_create_api_key_reply {
    struct maitre_id key;
    uint64_t issued_ms;
    uint32_t roles; /* bits of maitred_role */
    const char *name;
    const char *token; /* optional */
    enum maitred_key_scope scope; /* optional */
    bool has_expires_ms;
    uint64_t expires_ms;
};

struct maitred_revoke_api_key_request {
    struct maitre_id key;
};

struct maitred_revoke_api_key_reply {
    struct maitre_id key;
};

struct maitred_list_api_keys_request {
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

/* API keys are signed tokens; the system shard keeps the list of them and of the revoked ones. */
struct maitred_api_key {
    struct maitre_id key;
    const char *name;
    uint32_t roles; /* bits of maitred_role */
    uint64_t created_ms;
    bool revoked;
    bool has_revoked_ms;
    uint64_t revoked_ms;
    struct maitre_id made_by; /* optional */
    enum maitred_key_scope scope; /* optional; absent in a stored one: all_providers */
    bool has_expires_ms;
    uint64_t expires_ms; /* absent: never */
};

struct maitred_list_api_keys_reply {
    const struct maitred_api_key *keys;
    size_t keys_count;
    struct maitre_bytes page_token; /* optional */
};

/* session and sequence as the last login or refresh replied them: a repeat of the request id is thereby bound to one token. */
struct maitred_refresh_request {
    const char *login;
    struct maitre_id session;
    uint64_t sequence;
    const char *refresh_token;
};

struct maitred_revoke_sessions_request {
    const char *login;
    struct maitre_id session; /* optional; absent: all of the user's */
};

struct maitred_revoke_sessions_reply {
    struct maitre_id user;
    uint64_t revoked; /* how many there were */
    struct maitre_id session; /* optional; the only one that was meant */
    bool has_changed_ms;
    uint64_t changed_ms;
};

struct maitred_get_user_request {
    struct maitre_id user;
};

struct maitred_get_user_reply {
    struct maitre_id user;
    const char *login;
    uint32_t roles; /* bits of maitred_role */
    uint64_t created_ms;
    const char *display_name; /* optional */
    bool has_locked;
    bool locked;
};

struct maitred_find_user_request {
    const char *login;
};

struct maitred_lock_request {
    const char *login;
    bool has_unlock;
    bool unlock;
};

/* A new password for who has forgotten his, or may have lost it to others. */
struct maitred_reset_password_request {
    const char *login;
    const char *password;
};

struct maitred_delete_user_request {
    const char *login; /* free from then on; who takes it next is another user */
};

struct maitred_end_tokens_request {
    struct maitre_id id;
    uint64_t at_ms; /* log time of the user's shard when it changed */
    bool ends;
    bool has_roles;
    uint32_t roles; /* bits of maitred_role */
};

struct maitred_end_tokens_reply {
    struct maitre_id id;
};

#define MAITRED_PROVIDER_KIND_HOTEL ((enum maitre_provider_kind) 1)
#define MAITRED_PROVIDER_KIND_RESTAURANT ((enum maitre_provider_kind) 2)
#define MAITRED_PROVIDER_KIND_BAND ((enum maitre_provider_kind) 3)
#define MAITRED_PROVIDER_KIND_SPORTS_CLUB ((enum maitre_provider_kind) 4)
#define MAITRED_PROVIDER_KIND_CONFERENCE_HALL ((enum maitre_provider_kind) 5)
#define MAITRED_PROVIDER_KIND_OTHER ((enum maitre_provider_kind) 15)

struct maitred_zone_change {
    uint64_t at_s; /* seconds since 1970 */
    int64_t offset_s; /* from then on */
};

/* A time zone as its provider keeps it: replicas and clients read this, never zone files of their own. */
struct maitred_time_zone {
    const char *name; /* by the IANA: "Europe/London" */
    int64_t offset_s; /* ahead of UTC, before the first change */
    const struct maitred_zone_change *changes; /* optional; ascending */
    size_t changes_count;
};

enum maitred_weekday {
    MAITRED_WEEKDAY_MONDAY = 1,
    MAITRED_WEEKDAY_TUESDAY = 2,
    MAITRED_WEEKDAY_WEDNESDAY = 4,
    MAITRED_WEEKDAY_THURSDAY = 8,
    MAITRED_WEEKDAY_FRIDAY = 16,
    MAITRED_WEEKDAY_SATURDAY = 32,
    MAITRED_WEEKDAY_SUNDAY = 64
};

/* When a kitchen takes orders and guests take their tables, on the clocks of the provider's time zone. */
struct maitred_opening_time {
    uint32_t days; /* optional; bits of maitred_weekday; default: every day of the week */
    uint32_t from_minute; /* since midnight */
    uint32_t to_minute; /* above 1440: after midnight, of the day before */
};

struct maitred_opening {
    const struct maitred_opening_time *times; /* optional; none: always */
    size_t times_count;
    bool has_last_orders_minutes;
    uint32_t last_orders_minutes; /* so long before it closes it takes the last order */
    uint32_t ready_minutes; /* optional; so long after the order it is promised, unless the kitchen says otherwise */
};

struct maitred_location {
    int64_t latitude_millionths;
    int64_t longitude_millionths;
};

/* Within so many metres of the provider an order is brought for the fee. */
struct maitred_delivery_area {
    uint32_t within_m;
    uint64_t fee_minor;
};

struct maitred_delivery {
    struct maitred_location place; /* of the provider */
    const struct maitred_delivery_area *areas; /* from near to far; none: it brings nothing */
    size_t areas_count;
    bool has_unverified;
    bool unverified; /* also to postcodes that nobody could check, where the place is known */
};

struct maitred_put_provider_request {
    struct maitre_id provider;
    enum maitre_provider_kind kind;
    const char *name;
    const char *description; /* optional */
    const char *group; /* optional */
    const char *address; /* optional */
    struct maitre_id owner; /* optional */
    bool has_version;
    uint64_t version; /* the version that is replaced; 0 or absent: it must be new */
    const struct maitred_time_zone *zone; /* optional; absent: the present one stays. No booking moves by it */
    const struct maitred_opening *opening; /* optional; absent: the present one stays */
    const struct maitred_delivery *delivery; /* optional; absent: the present one stays */
    const char *tax_number; /* optional; absent: the present one stays */
    uint32_t mails_per_day; /* optional; at most so many mails a day to one address; absent: the present limit stays */
};

struct maitred_put_reply {
    struct maitre_id id;
    uint64_t version;
    struct maitre_bytes cursor; /* optional; behind this change in the feed: a list that names it as `after` knows of it */
};

#define MAITRED_OFFER_KIND_ROOM ((enum maitre_offer_kind) 1)
#define MAITRED_OFFER_KIND_DISH ((enum maitre_offer_kind) 2)
#define MAITRED_OFFER_KIND_SPORT ((enum maitre_offer_kind) 3)
#define MAITRED_OFFER_KIND_HALL ((enum maitre_offer_kind) 4)
#define MAITRED_OFFER_KIND_BAND ((enum maitre_offer_kind) 5)
#define MAITRED_OFFER_KIND_TABLE ((enum maitre_offer_kind) 6)
#define MAITRED_OFFER_KIND_SLOT ((enum maitre_offer_kind) 7)
#define MAITRED_OFFER_KIND_SEAT ((enum maitre_offer_kind) 8)
#define MAITRED_OFFER_KIND_QUOTA ((enum maitre_offer_kind) 9)
#define MAITRED_OFFER_KIND_OTHER ((enum maitre_offer_kind) 15)

enum maitred_offer_state {
    MAITRED_OFFER_STATE_OPEN = 1,
    MAITRED_OFFER_STATE_PAUSED = 2,
    MAITRED_OFFER_STATE_CLOSED = 3
};

#define MAITRED_BUCKET_KIND_SLOT ((enum maitre_bucket_kind) 1)
#define MAITRED_BUCKET_KIND_POOL ((enum maitre_bucket_kind) 2)
#define MAITRED_BUCKET_KIND_NIGHT ((enum maitre_bucket_kind) 3)
#define MAITRED_BUCKET_KIND_HOUR ((enum maitre_bucket_kind) 4)

struct maitred_policy {
    bool has_customer_limit;
    uint32_t customer_limit; /* units one customer may hold or have confirmed; 0 or absent: no limit */
    uint32_t hold_ttl_ms; /* optional; default 600000 */
    bool has_cancel_window_buckets;
    uint32_t cancel_window_buckets; /* no cancelling when fewer buckets than these remain before the first one */
    bool has_cancel_window_ms;
    uint64_t cancel_window_ms; /* no cancelling later than this after the booking; 0 or absent: always */
    bool has_cancel_fee_minor;
    uint64_t cancel_fee_minor;
    bool has_overbooking;
    uint32_t overbooking; /* units above capacity that may be sold per bucket */
    bool has_approval;
    bool approval;
    bool has_sell_past;
    bool sell_past; /* customers may book nights and hours that are past; set for offers that are all past when they are put: these have numbers, not dates */
    uint32_t least_buckets; /* optional; nights or hours in a row that a customer books at least */
    uint32_t answer_ttl_ms; /* optional; how long a request waits for the provider, by default a day, and a place from the waiting list for its guest, by default an hour */
    uint32_t cancel_hour; /* optional; for nights: the cancellation window begins at this hour on the provider's clocks; default: at midnight after it */
    bool has_guests;
    bool guests; /* customers without an account may book, too */
    bool has_prepaid;
    bool prepaid; /* a customer's booking is confirmed, and his order accepted, once it is paid */
    uint32_t guest_units; /* optional; units in one booking without an account (a room for a night is one); default 30 */
    uint32_t guest_daily_units; /* optional; unpaid units that all customers without an account together take in 24 hours; default: the capacity for 31 nights, or for 7 days of hours or slots, at least 100 */
    uint32_t guest_percent; /* optional; the share of each night, hour or slot that they may have unpaid together, rounded up; default: no limit */
};

/* What an offer costs on some days: a season, weekends. Of several prices that fit a day the last one counts. */
struct maitred_offer_price {
    uint64_t price_minor;
    bool has_first;
    uint32_t first; /* default: from the beginning */
    bool has_last;
    uint32_t last; /* inclusive; default: to the end */
    uint32_t days; /* optional; bits of maitred_weekday; default: every day of the week */
};

/* What a customer chooses of a dish: one size, up to three extras. */
struct maitred_offer_choice {
    const char *name; /* no two of an offer are called alike */
    bool has_price_minor;
    uint64_t price_minor; /* on top of the offer's */
    bool has_gone;
    bool gone; /* not today */
};

struct maitred_offer_option {
    const char *name;
    bool has_least;
    uint32_t least; /* so many of them; default: none has to be */
    uint32_t most; /* optional; default 1 */
    const struct maitred_offer_choice *choices;
    size_t choices_count;
};

struct maitred_put_offer_request {
    struct maitre_id offer;
    struct maitre_id provider;
    enum maitre_offer_kind kind;
    const char *name;
    const char *description; /* optional */
    uint64_t price_minor;
    const char *currency;
    enum maitred_offer_state state; /* optional; default: open when new, else unchanged */
    enum maitre_bucket_kind bucket_kind; /* optional; default: slot */
    uint32_t first_bucket;
    uint32_t last_bucket;
    uint32_t capacity;
    const struct maitred_policy *policy; /* optional */
    struct maitre_id quota; /* optional */
    bool has_version;
    uint64_t version;
    const struct maitred_offer_price *prices; /* optional; on some days */
    size_t prices_count;
    const struct maitred_offer_option *options; /* optional; of a dish */
    size_t options_count;
    bool has_tax_rate;
    uint32_t tax_rate; /* its prices have that tax in them */
    uint32_t slot_minutes; /* optional; default: the present one, while the kind of bucket stays */
    uint32_t people; /* optional; for whom one unit is */
};

struct maitred_set_offer_state_request {
    struct maitre_id offer;
    enum maitred_offer_state state;
    bool has_version;
    uint64_t version;
};

struct maitred_adjust_capacity_request {
    struct maitre_id offer;
    uint32_t capacity;
    bool has_first;
    uint32_t first; /* absent: the default of all buckets */
    uint32_t count; /* optional; default 1 */
};

struct maitred_catalog_get_request {
    struct maitre_id id; /* a provider's or an offer's */
};

struct maitred_provider {
    struct maitre_id provider;
    enum maitre_provider_kind kind;
    const char *name;
    const char *description; /* optional */
    const char *group; /* optional; placement group, fixed for ever; without one the provider stands alone */
    const char *address; /* optional */
    struct maitre_id owner; /* optional; whose staff may change it */
    uint64_t version;
    uint64_t updated_ms;
    const struct maitred_time_zone *zone; /* optional; nights count in its calendar; without one in UTC's */
    const struct maitred_opening *opening; /* optional; absent: it takes orders at any time */
    const struct maitred_delivery *delivery; /* optional; where it brings orders, and for how much */
    const char *tax_number; /* optional; stands on its receipts */
    bool has_members;
    uint64_t members; /* how many there are, only where it is stored; absent: it is older than memberships */
    uint32_t mails_per_day; /* optional; to one address; absent: 10 for guests without an account, 50 for users */
};

struct maitred_offer {
    struct maitre_id offer; /* its placement hash is the provider's */
    struct maitre_id provider;
    enum maitre_offer_kind kind;
    const char *name;
    const char *description; /* optional */
    uint64_t price_minor; /* for one unit in one bucket */
    const char *currency;
    enum maitred_offer_state state;
    enum maitre_bucket_kind bucket_kind;
    uint32_t first_bucket;
    uint32_t last_bucket; /* inclusive */
    uint32_t capacity; /* default of every bucket; AdjustCapacity overrides single ones */
    const struct maitred_policy *policy; /* optional */
    struct maitre_id quota; /* optional; another offer of the same provider whose buckets are drawn on as well */
    uint64_t version;
    uint64_t updated_ms;
    const struct maitred_offer_price *prices; /* optional; on other days price_minor */
    size_t prices_count;
    const struct maitred_offer_option *options; /* optional; of a dish */
    size_t options_count;
    bool has_tax_rate;
    uint32_t tax_rate; /* its prices have that tax in them; default: none */
    uint32_t slot_minutes; /* optional; absent: its slots have no place in time */
    uint32_t people; /* optional; for whom one unit is, such as a table; absent: nobody counts them */
};

struct maitred_catalog_get_reply {
    const struct maitred_provider *provider; /* optional */
    const struct maitred_offer *offer; /* optional */
};

enum maitred_catalog_what {
    MAITRED_CATALOG_WHAT_OFFERS = 1,
    MAITRED_CATALOG_WHAT_PROVIDERS = 2
};

struct maitred_catalog_list_request {
    enum maitred_catalog_what what; /* optional; default: offers */
    bool has_kind;
    uint64_t kind; /* provider-kind or offer-kind */
    struct maitre_id provider; /* optional */
    enum maitred_offer_state state; /* optional */
    bool has_price_min_minor;
    uint64_t price_min_minor;
    bool has_price_max_minor;
    uint64_t price_max_minor;
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
    bool has_mine;
    bool mine; /* only of providers that the caller is a member of */
    const struct maitre_bytes *after; /* optional; cursors of one's own changes: a list of one's own then asks only the shards that have something, and these */
    size_t after_count;
};

struct maitred_catalog_list_reply {
    const struct maitred_provider *providers; /* optional */
    size_t providers_count;
    const struct maitred_offer *offers; /* optional */
    size_t offers_count;
    struct maitre_bytes page_token; /* optional */
    struct maitre_bytes cursor; /* optional; of a list of one's own: named as `after`, the next one asks only where something is */
};

struct maitred_new_member {
    const char *login; /* optional; a user; else `member` says who */
    enum maitred_member_role role;
    struct maitre_id member; /* optional; of an API key: its id */
};

/* All at once: the first members of a provider that is older than memberships end what every `staff` of the cluster might do for it. */
struct maitred_add_members_request {
    struct maitre_id provider;
    const struct maitred_new_member *members; /* who is a member already gets the new role */
    size_t members_count;
};

struct maitred_add_members_reply {
    struct maitre_id provider;
    uint64_t members; /* how many it has now */
};

struct maitred_remove_member_request {
    struct maitre_id provider;
    const char *login; /* optional */
    struct maitre_id member; /* optional */
};

struct maitred_list_members_request {
    struct maitre_id provider;
};

struct maitred_list_members_reply {
    const struct maitred_member *members;
    size_t members_count;
    bool any_staff; /* true: nobody was added yet, and whoever has the role staff acts for it */
};

/* Who has worked for the provider lately and is no member. */
struct maitred_missing_member {
    struct maitre_id member;
    enum maitred_member_role role; /* that fits this work */
    uint64_t last_ms; /* when it was done last */
    uint64_t times;
};

struct maitred_list_missing_members_reply {
    const struct maitred_missing_member *members;
    size_t members_count;
};

struct maitred_avail_query {
    struct maitre_id offer;
    uint32_t first;
    uint32_t count; /* optional; default 1 */
};

struct maitred_avail_check_request {
    const struct maitred_avail_query *queries; /* of one placement group */
    size_t queries_count;
};

struct maitred_avail_row {
    struct maitre_id offer;
    uint32_t bucket;
    uint32_t total; /* capacity and overbooking */
    uint32_t held;
    uint32_t confirmed;
    uint32_t waiting;
    bool has_price_minor;
    uint64_t price_minor; /* of one unit, where the offer has prices for some days */
    bool has_free;
    uint32_t free; /* units that can be had, where a quota leaves fewer than total, held and confirmed say */
    bool has_shut;
    bool shut; /* no customer's booking begins then: the provider's opening hours */
};

struct maitred_avail_check_reply {
    const struct maitred_avail_row *rows;
    size_t rows_count;
};

struct maitred_avail_list_free_request {
    struct maitre_id offer;
    bool has_first;
    uint32_t first; /* default: the offer's first */
    bool has_last;
    uint32_t last; /* default: the offer's last */
    uint32_t quantity; /* optional; default 1 */
    uint32_t limit; /* optional; default 100 */
};

struct maitred_avail_list_free_reply {
    const uint32_t *buckets;
    size_t buckets_count;
    bool has_next;
    uint32_t next; /* go on from here; absent at the end */
};

struct maitred_avail_find_common_request {
    const struct maitre_id *offers; /* of one placement group */
    size_t offers_count;
    bool has_first;
    uint32_t first;
    uint32_t count; /* optional; consecutive buckets; default 1 */
    uint32_t quantity; /* optional */
};

struct maitred_avail_find_common_reply {
    bool found;
    bool has_first;
    uint32_t first;
};

/* From rules-2 on: a request holds what it asks for until the provider approves or declines it; who joins the waitlist for what is sold out
 * gets a hold of it as soon as it is free. */
#define MAITRED_RESERVE_MODE_HOLD ((enum maitre_mode) 1)
#define MAITRED_RESERVE_MODE_BOOK ((enum maitre_mode) 2)
#define MAITRED_RESERVE_MODE_REQUEST ((enum maitre_mode) 3)
#define MAITRED_RESERVE_MODE_WAITLIST ((enum maitre_mode) 4)

struct maitred_reserve_create_request {
    struct maitre_id reservation; /* made by the client; its hash is the first offer's */
    enum maitre_mode mode;
    const struct maitred_reserve_item *items;
    size_t items_count;
    struct maitre_id customer; /* optional; default: the caller; staff, operators and API keys may name another */
    uint32_t hold_ttl_ms; /* optional */
    struct maitre_bytes note; /* optional */
    const char *email; /* optional; for mails about it; default: where the customer's profile says */
};

struct maitred_reserve_reply {
    struct maitre_id reservation;
    enum maitre_reserve_state state;
    uint64_t version;
    bool has_total_minor;
    uint64_t total_minor;
    const char *currency; /* optional */
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    bool has_fee_minor;
    uint64_t fee_minor;
    bool has_hold_cut;
    bool hold_cut; /* the hold is shorter than was asked for: no offer allows more */
    enum maitred_reserve_stage stage; /* optional */
    bool has_place;
    uint64_t place; /* in the waiting list; 1 is next */
    const char *reference; /* optional */
    struct maitre_bytes cursor; /* optional; behind this change in the feed: a list that names it as `after` knows of it */
};

struct maitred_reserve_confirm_request {
    struct maitre_id reservation;
    const struct maitred_reserve_item *items; /* optional; a part to confirm, the rest is released; default: the whole */
    size_t items_count;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

struct maitred_reserve_release_request {
    struct maitre_id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

struct maitred_reserve_cancel_request {
    struct maitre_id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
    bool has_waive_fee;
    bool waive_fee; /* for members of the provider */
};

struct maitred_reserve_move_request {
    struct maitre_id reservation;
    const struct maitred_reserve_item *items; /* all new items; on failure the old ones are kept */
    size_t items_count;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
    bool has_waive_fee;
    bool waive_fee; /* for members of the provider */
};

struct maitred_reserve_get_request {
    struct maitre_id reservation;
};

struct maitred_reserve_get_reply {
    struct maitred_reservation reservation;
};

enum maitred_reserve_guests {
    MAITRED_RESERVE_GUESTS_ARRIVING = 1,
    MAITRED_RESERVE_GUESTS_STAYING = 2,
    MAITRED_RESERVE_GUESTS_LEAVING = 3
};

struct maitred_reserve_list_request {
    struct maitre_id customer; /* optional; default: the caller */
    struct maitre_id provider; /* optional; the provider's instead of a customer's */
    enum maitre_reserve_state state; /* optional */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
    enum maitred_reserve_stage stage; /* optional */
    enum maitred_reserve_guests guests; /* optional; of what is confirmed: who comes, stays or leaves on that day */
    bool has_day;
    uint32_t day; /* default: today, on the provider's clocks */
    const char *find; /* optional; a reference, or some of the guest's name or the note */
    const struct maitre_bytes *after; /* optional; cursors of one's own changes: a list of one's own then asks only the shards that have something, and these */
    size_t after_count;
};

struct maitred_reserve_list_reply {
    const struct maitred_reservation *reservations;
    size_t reservations_count;
    struct maitre_bytes page_token; /* optional */
    struct maitre_bytes cursor; /* optional; of a list of one's own: named as `after`, the next one asks only where something is */
};

struct maitred_reserve_prolong_request {
    struct maitre_id reservation;
    uint32_t hold_ttl_ms; /* optional; from now on; default: as long as a new hold */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

enum maitred_reserve_decision {
    MAITRED_RESERVE_DECISION_APPROVE = 1,
    MAITRED_RESERVE_DECISION_DECLINE = 2
};

struct maitred_reserve_decide_request {
    struct maitre_id reservation;
    enum maitred_reserve_decision decision;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

struct maitred_reserve_attend_request {
    struct maitre_id reservation;
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
};

/* What a link has to have so that whoever opens it is the customer, where he has no account. He has a key of his own, which the cluster does
 * not keep; this is another one. */
struct maitred_reserve_guest_key_request {
    struct maitre_id reservation;
};

struct maitred_reserve_guest_key_reply {
    struct maitre_id reservation;
    struct maitre_id customer;
    const char *token; /* optional */
};

struct maitred_order_quote_request {
    struct maitre_id provider;
    const struct maitred_order_line *lines;
    size_t lines_count;
    struct maitre_id order; /* optional; these in place of the lines of that order: what stays costs what it did */
    const char *postcode; /* optional; with the fee for bringing it there */
};

struct maitred_order_quote_line {
    struct maitre_id offer;
    uint32_t quantity;
    uint64_t unit_price_minor;
    uint64_t line_minor;
    uint32_t available;
    bool orderable;
    const char *const *options; /* optional */
    size_t options_count;
};

struct maitred_order_quote_reply {
    const struct maitred_order_quote_line *lines;
    size_t lines_count;
    uint64_t total_minor;
    const char *currency;
    bool orderable;
    bool has_difference_minor;
    int64_t difference_minor; /* to what that order costs */
    bool has_version;
    uint64_t version; /* of that order */
    bool has_opens_ms;
    uint64_t opens_ms; /* no orders are taken before */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* in the total */
};

struct maitred_order_place_request {
    struct maitre_id order; /* made by the client; its hash is the provider's */
    struct maitre_id provider;
    const struct maitred_order_line *lines;
    size_t lines_count;
    struct maitre_id customer; /* optional */
    const char *address; /* optional */
    const char *note; /* optional */
    const char *postcode; /* optional; bring it there; the total then has the fee in it */
    bool has_delivery_minor;
    uint64_t delivery_minor; /* the fee that the customer was shown; another present one refuses (PRICE_CHANGED) */
};

struct maitred_order_reply {
    struct maitre_id order;
    enum maitre_order_state state;
    uint64_t version;
    bool has_total_minor;
    uint64_t total_minor;
    const char *currency; /* optional */
    struct maitre_bytes cursor; /* optional; behind this change in the feed: a list that names it as `after` knows of it */
};

#define MAITRED_ORDER_EVENT_KIND_ACCEPT ((enum maitre_order_event) 1)
#define MAITRED_ORDER_EVENT_KIND_DECLINE ((enum maitre_order_event) 2)
#define MAITRED_ORDER_EVENT_KIND_CANCEL ((enum maitre_order_event) 3)
#define MAITRED_ORDER_EVENT_KIND_PREPARE ((enum maitre_order_event) 4)
#define MAITRED_ORDER_EVENT_KIND_READY ((enum maitre_order_event) 5)
#define MAITRED_ORDER_EVENT_KIND_PICK_UP ((enum maitre_order_event) 6)
#define MAITRED_ORDER_EVENT_KIND_COLLECT ((enum maitre_order_event) 7)
#define MAITRED_ORDER_EVENT_KIND_DELIVER ((enum maitre_order_event) 8)
#define MAITRED_ORDER_EVENT_KIND_FAIL ((enum maitre_order_event) 9)
#define MAITRED_ORDER_EVENT_KIND_RETURN ((enum maitre_order_event) 10)
#define MAITRED_ORDER_EVENT_KIND_CLAIM ((enum maitre_order_event) 11)

struct maitred_order_advance_request {
    struct maitre_id order;
    enum maitre_order_event event;
    const char *note; /* optional */
    bool has_version;
    uint64_t version; /* refuse (ABORTED) unless this is the present version */
    bool has_promised_ms;
    uint64_t promised_ms; /* the provider's side: when it is to be ready */
};

struct maitred_order_get_request {
    struct maitre_id order;
};

struct maitred_order_get_reply {
    struct maitred_order order;
};

struct maitred_order_list_request {
    struct maitre_id customer; /* optional; default: the caller */
    struct maitre_id provider; /* optional */
    struct maitre_id courier; /* optional */
    enum maitre_order_state state; /* optional */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
    const struct maitre_bytes *after; /* optional; cursors of one's own changes: a list of one's own then asks only the shards that have something, and these */
    size_t after_count;
};

struct maitred_order_list_reply {
    const struct maitred_order *orders;
    size_t orders_count;
    struct maitre_bytes page_token; /* optional */
    struct maitre_bytes cursor; /* optional; of a list of one's own: named as `after`, the next one asks only where something is */
};

/* Other lines in place of the present ones, all of them. */
struct maitred_order_change_request {
    struct maitre_id order;
    uint64_t version; /* the present version, whose lines were seen */
    const struct maitred_order_line *lines;
    size_t lines_count;
    uint64_t total_minor; /* what the quote said: another total by now refuses (PRICE_CHANGED) */
};

enum maitred_feed_kind {
    MAITRED_FEED_KIND_PROVIDER = 1,
    MAITRED_FEED_KIND_OFFER = 2,
    MAITRED_FEED_KIND_RESERVATION = 3,
    MAITRED_FEED_KIND_ORDER = 4,
    MAITRED_FEED_KIND_CONVERSATION = 5,
    MAITRED_FEED_KIND_STOCK = 6,
    MAITRED_FEED_KIND_MEMBERS = 7,
    MAITRED_FEED_KIND_WORK = 8,
    MAITRED_FEED_KIND_PAYMENT = 9
};

struct maitred_events_read_request {
    struct maitre_id about; /* what concerns this provider, offer, reservation, order or conversation */
    bool has_all;
    bool all; /* instead all that happens in its shard; for operators and API keys */
    struct maitre_id customer; /* optional; instead what is this customer's in its shard */
    const enum maitred_feed_kind *kinds; /* optional; default: all */
    size_t kinds_count;
    struct maitre_bytes cursor; /* optional; go on from here; default: from now on */
    bool has_oldest;
    bool oldest; /* without a cursor: from the oldest event that is kept */
    uint32_t limit; /* optional; events in the reply; default 100 */
    bool has_wait_ms;
    uint32_t wait_ms; /* how long to wait for the first one; default: not at all */
};

struct maitred_feed_event {
    uint64_t seq; /* counts the shard's events from 1, without a gap */
    uint64_t at_ms; /* log time */
    enum maitred_feed_kind kind;
    struct maitre_id entity; /* what has changed */
    uint64_t version; /* its version since */
    enum maitred_offer_state offer_state; /* optional; its state since: by kind */
    enum maitre_reserve_state reservation_state; /* optional */
    enum maitre_order_state order_state; /* optional */
    const struct maitre_id *providers; /* whom it concerns: also those that a move took a booking from */
    size_t providers_count;
    struct maitre_id customer; /* optional */
    struct maitre_id actor; /* optional; absent: nobody, its time was up */
    struct maitre_id request; /* optional; the actor's request id */
    struct maitre_bytes cursor; /* optional; in a reply: goes on behind this event */
    bool has_first;
    uint32_t first; /* stock: between these */
    bool has_last;
    uint32_t last;
    enum maitred_reserve_stage reservation_stage; /* optional; finer than its state */
    enum maitred_pay_state payment_state; /* optional */
    bool has_receipt;
    uint64_t receipt; /* payment: the number of the receipt that was written with this */
};

struct maitred_events_read_reply {
    const struct maitred_feed_event *events;
    size_t events_count;
    struct maitre_bytes cursor; /* goes on behind these events, and behind all that were not asked for */
};

/* Where somebody has bookings, orders, deliveries or providers: his own shard knows (node/services/places), and a list of his asks there
 * and not everywhere. The shards that have something tell it, again and again until it is heard. */
struct maitred_events_tell_request {
    struct maitre_id to; /* any id of the shard that is told */
    uint32_t shard; /* that has something */
    const struct maitre_id *principals; /* of them */
    size_t principals_count;
};

struct maitred_events_tell_reply {
    uint64_t news; /* how many were not known to */
};

struct maitred_events_places_request {
    struct maitre_id principal;
};

struct maitred_events_places_reply {
    const uint32_t *shards; /* that have something of his, his own left out */
    size_t shards_count;
    bool told; /* this shard has told everybody of whom it has something */
};

struct maitred_actor {
    struct maitre_id principal;
    enum maitred_principal_kind kind;
    uint32_t roles; /* bits of maitred_role */
};

/* What became of a reservation, for what it has in another shard; or the other way round. Only the newest version matters. */
struct maitred_txn_news {
    struct maitre_id to;
    struct maitre_id from;
    uint64_t version; /* of `from`; 0: there is no such thing */
    bool has_attempt;
    uint64_t attempt; /* instead of all below: what was prepared up to this attempt is given up */
    enum maitre_reserve_state state; /* optional */
    bool has_hold_expires_ms;
    uint64_t hold_expires_ms;
    struct maitre_id actor; /* optional */
    bool has_taken;
    uint64_t taken; /* the attempt by which the whole has the part */
    struct maitre_id customer; /* optional; after a restore: the part is made anew, if it is not there */
    bool has_fee_minor;
    uint64_t fee_minor; /* for a part: what is charged for what was given back of it late */
};

struct maitred_txn_prepare_request {
    struct maitre_id part; /* the id that the part gets: the whole's time and chance, the placement hash of its first offer */
    struct maitre_id whole;
    uint64_t attempt; /* grows: of two attempts at one thing the lower one never comes to anything */
    struct maitre_id request_id; /* of the caller; the lower one goes first where two are in each other's way */
    struct maitred_actor actor; /* the caller */
    struct maitre_id customer;
    bool hold; /* it will be held, not booked */
    const struct maitred_reserve_item *items;
    size_t items_count;
    const struct maitred_txn_news *present; /* optional; the part is there already, and is to have these items instead: heard first */
    bool has_waive_fee;
    bool waive_fee;
    bool has_asks;
    bool asks; /* a request: providers approve what their offers want approved */
    bool has_answer_ms;
    uint64_t answer_ms; /* somebody's answer is waited for, so long unless an offer says otherwise */
};

struct maitred_txn_prepare_reply {
    struct maitred_reservation_part part;
};

struct maitred_txn_follow_request {
    const struct maitred_txn_news *news;
    size_t news_count;
    const struct maitred_reservation_part *part; /* optional; what the only news is about, as who tells it has it */
};

struct maitred_txn_follow_reply {
    const struct maitred_txn_news *news; /* optional; for who told: of what he takes for standing there is nothing here */
    size_t news_count;
};

struct maitred_txn_settle_request {
    struct maitre_id whole;
    struct maitre_id part;
    uint64_t attempt;
};

struct maitred_txn_settle_reply {
    bool decided; /* it is a part of the whole; false: and never will be, by this attempt */
};

/* Who waits for items of several shards is tried again as a whole once each says that its items are free. */
struct maitred_txn_look_request {
    struct maitre_id customer;
    const struct maitred_reserve_item *items;
    size_t items_count;
    bool has_guest;
    bool guest; /* the customer has no account, so the limits for guests apply */
};

struct maitred_txn_look_reply {
    bool free; /* a hint: only trying decides */
};

struct maitred_txn_try_request {
    struct maitre_id reservation;
};

struct maitred_txn_try_reply {
    bool held; /* false: nobody waits under this id any more */
};

struct maitred_outcome_request {
    struct maitre_id request_id;
    struct maitre_id principal; /* optional; operators may ask for another's */
};

#define MAITRED_OUTCOME_STATE_APPLIED ((enum maitre_outcome_state) 1)
#define MAITRED_OUTCOME_STATE_IN_FLIGHT ((enum maitre_outcome_state) 2)
#define MAITRED_OUTCOME_STATE_FENCED ((enum maitre_outcome_state) 3)
#define MAITRED_OUTCOME_STATE_TOO_OLD ((enum maitre_outcome_state) 4)

struct maitred_outcome_reply {
    enum maitre_outcome_state state;
    bool has_status;
    uint32_t status; /* what the call was answered, when applied */
    const char *reason; /* optional */
    struct maitre_bytes body; /* optional; absent when the call was call.Outcome itself */
};

/* A name that a caller gives to a request, as HTTP's Idempotency-Key: whoever of his comes with it again learns which request it was. */
struct maitred_take_key_request {
    struct maitre_id key; /* 16 bytes of a hash of caller and name; they choose the shard */
    uint64_t print; /* of what is asked for */
};

struct maitred_take_key_reply {
    struct maitre_id request; /* that took the key: the id of what is asked for derives from it */
};

struct maitred_find_person_request {
    const char *login;
};

struct maitred_find_person_reply {
    struct maitre_id person;
    const char *login;
    const char *name; /* optional */
    struct maitre_id conversation; /* the one between him and the caller: there once one of the two has started it */
};

struct maitred_new_talker {
    const char *login; /* optional; of a user */
    struct maitre_id person; /* optional; as message.FindPerson told it; default: who had the login first. Of an API key alone */
};

struct maitred_start_conversation_request {
    struct maitre_id conversation; /* of two people as message.FindPerson told it, of a group a new one */
    const struct maitred_new_talker *people; /* besides the caller */
    size_t people_count;
    const char *title; /* optional */
    const char *login; /* optional; the caller's own, for the others to read; only an API key has none */
};

struct maitred_conversation_reply {
    struct maitre_id conversation;
    uint64_t version;
    uint64_t last;
    uint64_t people;
};

struct maitred_add_people_request {
    struct maitre_id conversation;
    const struct maitred_new_talker *people; /* they read what is written from now on */
    size_t people_count;
};

struct maitred_leave_conversation_request {
    struct maitre_id conversation;
    struct maitre_id person; /* optional; somebody else, by who started the group */
};

struct maitred_send_message_request {
    struct maitre_id conversation;
    const char *text;
};

struct maitred_send_message_reply {
    struct maitre_id conversation;
    uint64_t number;
    uint64_t at_ms;
};

struct maitred_ack_messages_request {
    struct maitre_id conversation;
    uint64_t read; /* up to this one; an earlier one than before changes nothing */
};

struct maitred_ack_messages_reply {
    struct maitre_id conversation;
    uint64_t read;
};

struct maitred_read_messages_request {
    struct maitre_id conversation;
    bool has_after;
    uint64_t after; /* those behind this one, the oldest first; default: the newest there are */
    bool has_before;
    uint64_t before; /* instead the last ones before this one */
    uint32_t limit; /* optional; default 50 */
};

struct maitred_read_messages_reply {
    const struct maitred_message *messages; /* in order, whatever was asked for */
    size_t messages_count;
    uint64_t first; /* number of the oldest one that the caller may read */
    uint64_t last; /* and of the newest */
    uint64_t read; /* he has read up to this one */
    uint64_t read_by_all; /* and everybody else up to this one */
    struct maitre_bytes cursor; /* events.Read about the conversation tells from here on when there is more */
};

struct maitred_get_conversation_request {
    struct maitre_id conversation;
};

struct maitred_conversation {
    struct maitre_id conversation;
    bool pair; /* of two people, for ever: its id follows from theirs */
    const char *title; /* optional; of a group */
    uint64_t version; /* grows with every message, and when somebody comes or goes */
    struct maitre_id started_by;
    uint64_t created_ms;
    uint64_t first; /* number of the oldest message that is kept; above `last`: there is none */
    uint64_t last; /* number of the newest one: they count from 1, without a gap */
    uint64_t changed_ms;
    uint64_t people; /* in it */
    uint64_t oldest_ms; /* of message `first` */
};

struct maitred_get_conversation_reply {
    struct maitred_conversation conversation;
    const struct maitred_talker *people; /* those who have left, too */
    size_t people_count;
};

struct maitred_list_conversations_request {
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

/* A conversation as a list shows it. */
struct maitred_talk {
    struct maitre_id conversation;
    bool pair;
    const char *title; /* optional */
    const char *const *logins; /* of some who are in it, besides the caller */
    size_t logins_count;
    uint64_t people;
    uint64_t unread;
    uint64_t changed_ms;
    const struct maitred_message *latest; /* optional; the newest one, unless it was before the caller came */
};

struct maitred_list_conversations_reply {
    const struct maitred_talk *conversations; /* each shard's newest first */
    size_t conversations_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_work_lead_request {
    struct maitre_id worker; /* random, made by a worker when it starts */
    uint32_t for_ms; /* from now on; 0: it gives the work up */
};

struct maitred_work_lead_reply {
    bool leads; /* the caller does */
    uint32_t for_ms; /* so long it, or somebody else, leads */
};

struct maitred_work_open_request {
    struct maitre_id about; /* any id of the shard: one with the hash n - 1 names shard n */
    struct maitre_id after; /* optional; tasks behind this one */
};

/* webhook: an event is told to an address; mail: an e-mail; postcode: one is looked up; payment: a card processor is asked */
enum maitred_task_kind {
    MAITRED_TASK_KIND_WEBHOOK = 1,
    MAITRED_TASK_KIND_MAIL = 2,
    MAITRED_TASK_KIND_POSTCODE = 3,
    MAITRED_TASK_KIND_PAYMENT = 4
};

struct maitred_task {
    struct maitre_id task; /* placed with its provider; its time is that of what it comes from, so that it is made once */
    enum maitred_task_kind kind;
    struct maitre_id provider; /* whom it concerns */
    struct maitre_id about; /* tasks of a kind about the same thing are done in order */
    uint64_t due_ms; /* not before */
    uint32_t attempts; /* that have failed */
    struct maitre_id hook; /* optional; a webhook's */
    struct maitre_bytes data; /* optional; what its kind needs besides */
    const char *error; /* optional; why the last attempt failed */
    bool has_dead;
    bool dead; /* given up: a person looks at it */
};

struct maitred_work_open_reply {
    uint64_t version;
    struct maitre_bytes cursor; /* optional; absent: the feed was not read yet */
    const struct maitred_task *tasks; /* that are not dead */
    size_t tasks_count;
    bool more;
};

/* All of it at once, or nothing: a worker that was replaced meanwhile is refused. */
struct maitred_work_save_request {
    struct maitre_id about;
    uint64_t version; /* that was read or saved last */
    struct maitre_bytes cursor; /* optional */
    const struct maitred_task *tasks; /* optional; new ones, and those that have failed */
    size_t tasks_count;
    const struct maitre_id *done; /* optional */
    size_t done_count;
};

struct maitred_work_save_reply {
    uint64_t version;
};

struct maitred_work_list_request {
    struct maitre_id provider; /* optional; default: everybody's; for operators */
    bool has_dead;
    bool dead; /* those that were given up; default: those that are still to be done */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_work_list_reply {
    const struct maitred_task *tasks;
    size_t tasks_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_work_retry_request {
    struct maitre_id task; /* one that was given up */
    bool has_drop;
    bool drop; /* forget it instead */
};

struct maitred_work_retry_reply {
    struct maitre_id task;
};

struct maitred_put_hook_request {
    struct maitre_id hook; /* placed with the provider */
    struct maitre_id provider;
    const char *url;
    const enum maitred_feed_kind *kinds; /* optional */
    size_t kinds_count;
};

/* Where a provider wants its events told to. */
struct maitred_hook {
    struct maitre_id hook;
    struct maitre_id provider;
    const char *url;
    const enum maitred_feed_kind *kinds; /* optional; default: all that concerns it */
    size_t kinds_count;
    uint64_t since_ms;
    const char *secret; /* optional; signs what is told; derived, stored nowhere */
    const char *former_secret; /* optional; signs it as well, while the cluster's former secret counts */
    bool has_serial;
    uint64_t serial; /* the secret derives from it and the id; absent: from the id alone */
};

struct maitred_put_hook_reply {
    struct maitred_hook hook;
};

struct maitred_remove_hook_request {
    struct maitre_id hook;
};

struct maitred_remove_hook_reply {
    struct maitre_id hook;
};

struct maitred_list_hooks_request {
    struct maitre_id provider; /* optional; default: everybody's; for operators */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_list_hooks_reply {
    const struct maitred_hook *hooks;
    size_t hooks_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_address_validate_request {
    struct maitre_id provider;
    const char *postcode;
};

/* unverified: nobody could be asked, or an answer is still to come */
enum maitred_address_verdict {
    MAITRED_ADDRESS_VERDICT_VALID = 1,
    MAITRED_ADDRESS_VERDICT_INVALID = 2,
    MAITRED_ADDRESS_VERDICT_UNVERIFIED = 3
};

struct maitred_address_reply {
    const char *postcode; /* as it should be written */
    enum maitred_address_verdict verdict;
    bool asked; /* it is being looked up: ask again in a moment */
    const struct maitred_location *place; /* optional */
    const char *source; /* optional */
    bool has_distance_m;
    uint64_t distance_m; /* from the provider, where that says where it is */
    bool has_fee_minor;
    uint64_t fee_minor; /* of bringing an order there; absent: it is not brought there */
};

struct maitred_address_report_request {
    struct maitre_id provider; /* that asked */
    const char *postcode;
    enum maitred_address_verdict verdict;
    const struct maitred_location *place; /* optional */
    const char *source;
};

struct maitred_pay_create_request {
    struct maitre_id payment; /* made by the client; its hash is that of `about` */
    struct maitre_id about; /* a reservation or an order; oneself: one's wallet is filled */
    enum maitred_pay_way way;
    uint64_t amount_minor; /* optional; default: what the booking costs and is not paid yet */
    const char *currency; /* optional; of the booking where there is one: another refuses */
    struct maitre_id provider; /* optional; who is paid, where a reservation is of several */
};

struct maitred_pay_reply {
    struct maitre_id payment;
    enum maitred_pay_state state;
    uint64_t version;
    uint64_t amount_minor;
    const char *currency;
    const char *action_url; /* optional */
    struct maitre_bytes cursor; /* optional; behind this change in the feed */
};

struct maitred_pay_cancel_request {
    struct maitre_id payment;
};

struct maitred_pay_refund_request {
    struct maitre_id payment;
    uint64_t amount_minor; /* optional; default: all that is left of it */
};

struct maitred_pay_resolve_request {
    struct maitre_id payment;
    uint32_t step; /* the one that is stuck */
    bool has_by_hand;
    bool by_hand; /* it was done otherwise; default: try it again */
};

struct maitred_pay_get_request {
    struct maitre_id payment;
};

struct maitred_pay_get_reply {
    struct maitred_payment payment;
};

struct maitred_pay_bill_request {
    struct maitre_id about;
};

/* What is due to a provider for a booking. */
struct maitred_bill {
    struct maitre_id about;
    enum maitred_bill_kind kind;
    struct maitre_id provider; /* optional */
    struct maitre_id customer;
    const char *currency;
    uint64_t price_minor; /* what it costs, or would once it is confirmed */
    uint64_t owed_minor; /* of that, by now: nothing for what is only held, the fee for what was cancelled late */
    bool open; /* false: it is over, and what is authorised beyond that is voided */
    uint64_t given_minor; /* what the provider gave back of its own accord: it is taken off what is owed */
    uint64_t paid_minor; /* captured and not given back; this and what follows is counted when it is asked for */
    uint64_t authorized_minor; /* ready to be captured */
    uint64_t payments;
};

struct maitred_pay_bill_reply {
    struct maitred_bill bill; /* of several providers: all together */
    const struct maitred_payment *payments;
    size_t payments_count;
    const struct maitred_bill *bills; /* optional; of several: one for each */
    size_t bills_count;
    const struct maitre_id *parts; /* optional; what other shards have of it: reservations with bills of their own, not counted here */
    size_t parts_count;
};

struct maitred_pay_list_request {
    struct maitre_id customer; /* optional; default: the caller */
    struct maitre_id provider; /* optional */
    bool has_stuck;
    bool stuck; /* those alone that a person has to look at; for operators of everybody */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
    bool has_cards;
    bool cards; /* with stuck, for operators: those alone that wait for a card processor, from the first moment on */
};

struct maitred_pay_list_reply {
    const struct maitred_payment *payments;
    size_t payments_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_pay_receipts_request {
    struct maitre_id about; /* a booking, a payment, or a provider: all of its receipts. The newest first */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_receipt_line {
    const char *name;
    uint64_t quantity;
    uint64_t amount_minor;
    uint32_t tax_rate;
};

struct maitred_receipt_tax {
    uint32_t tax_rate;
    uint64_t amount_minor; /* with the tax */
    uint64_t tax_minor;
};

/* Of one capture or refund, as things were then. Each provider counts its own from 1, without a gap. */
struct maitred_receipt {
    struct maitre_id provider;
    uint64_t number;
    uint64_t at_ms;
    struct maitre_id payment;
    struct maitre_id about;
    enum maitred_bill_kind kind;
    enum maitred_pay_way way;
    bool refund; /* money given back */
    uint64_t amount_minor;
    const char *currency;
    const char *name; /* of the provider */
    const char *address; /* optional */
    const char *tax_number; /* optional */
    const struct maitred_receipt_line *lines; /* all that was booked; the amount may be a part of it */
    size_t lines_count;
    const struct maitred_receipt_tax *taxes; /* of the amount */
    size_t taxes_count;
};

struct maitred_pay_receipts_reply {
    const struct maitred_receipt *receipts;
    size_t receipts_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_pay_report_request {
    struct maitre_id payment;
    uint32_t step; /* a refund may be refused after it was done: it has failed later */
    enum maitred_pay_result result;
    const char *reference; /* optional */
    const char *action_url; /* optional; with action */
    bool has_again_ms;
    uint32_t again_ms; /* with again and action: try so much later */
    bool has_ends_ms;
    uint64_t ends_ms; /* of an authorisation */
    const char *problem; /* optional */
};

struct maitred_pay_statement_request {
    struct maitre_id owner; /* a person or a provider */
    bool has_page_size;
    uint32_t page_size;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_account {
    enum maitred_account_kind kind;
    const char *currency;
    int64_t balance_minor;
    uint64_t entries;
};

struct maitred_pay_statement_reply {
    const struct maitred_account *accounts;
    size_t accounts_count;
    const struct maitred_ledger_entry *entries; /* account by account, the newest first */
    size_t entries_count;
    struct maitre_bytes page_token; /* optional */
};

struct maitred_pay_enter_request {
    struct maitre_id owner;
    int64_t amount_minor; /* paid in; paid out: below zero */
    const char *currency;
    const char *note; /* optional */
};

struct maitred_pay_enter_reply {
    int64_t balance_minor;
};

struct maitred_pay_draw_request {
    struct maitre_id wallet;
    struct maitre_id payment;
    uint32_t step;
    enum maitred_pay_step_kind kind;
    uint64_t amount_minor;
    const char *currency;
};

struct maitred_pay_draw_reply {
    bool done;
};

/* Body of every reply whose status is not OK. */
struct maitred_refusal {
    const char *field; /* optional; which field of the request is to blame */
    struct maitre_id offer; /* optional */
    bool has_bucket;
    uint32_t bucket; /* the first bucket that could not be given */
    bool has_earliest_free;
    uint32_t earliest_free; /* the earliest bucket that could have been, for the same count and quantity */
    bool has_available;
    uint32_t available;
    bool has_limit;
    uint32_t limit;
    bool has_state;
    uint64_t state; /* the present state of what was asked to change */
    bool has_version;
    uint64_t version; /* the present version */
    bool has_next_free;
    uint32_t next_free; /* the earliest from the one that was asked for on */
    struct maitre_bytes cursor; /* optional; COMPACTED: the oldest place that can still be read from */
    bool has_opens_ms;
    uint64_t opens_ms; /* SHUT: when it opens */
    bool has_due_minor;
    uint64_t due_minor; /* NOT_PAID: what is missing */
};

/* ---- where the library finds the fields: nothing to read */

MAITRE_FIELDS maitred_allow_reset_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_allow_reset_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_allow_reset_request, code), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_allow_reset_request, valid_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_allow_reset_request_layout = {sizeof (struct maitred_allow_reset_request), 3, maitred_allow_reset_request_fields};
MAITRE_FIELDS maitred_allow_reset_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_allow_reset_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_allow_reset_reply, until_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_allow_reset_reply_layout = {sizeof (struct maitred_allow_reset_reply), 2, maitred_allow_reset_reply_fields};
MAITRE_FIELDS maitred_change_password_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_change_password_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_change_password_request, old_password), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_change_password_request, new_password), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_change_password_request_layout = {sizeof (struct maitred_change_password_request), 3, maitred_change_password_request_fields};
MAITRE_FIELDS maitred_change_password_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_change_password_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_change_password_reply, changed_ms), offsetof (struct maitred_change_password_reply, has_changed_ms), NULL},
};
MAITRE_LAYOUT maitred_change_password_reply_layout = {sizeof (struct maitred_change_password_reply), 2, maitred_change_password_reply_fields};
MAITRE_FIELDS maitred_get_profile_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_get_profile_request, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_get_profile_request_layout = {sizeof (struct maitred_get_profile_request), 1, maitred_get_profile_request_fields};
MAITRE_FIELDS maitred_profile_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_profile, name), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_profile, telephone), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_profile, email), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_profile, addresses), offsetof (struct maitred_profile, addresses_count), NULL},
    {5, sizeof (const char *), offsetof (struct maitred_profile, language), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_profile_layout = {sizeof (struct maitred_profile), 5, maitred_profile_fields};
MAITRE_FIELDS maitred_get_profile_reply_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_get_profile_reply, login), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_profile), offsetof (struct maitred_get_profile_reply, profile), MAITRE_ALONE, &maitred_profile_layout},
    {3, sizeof (uint64_t), offsetof (struct maitred_get_profile_reply, version), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_get_profile_reply_layout = {sizeof (struct maitred_get_profile_reply), 3, maitred_get_profile_reply_fields};
MAITRE_FIELDS maitred_set_profile_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_set_profile_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_profile), offsetof (struct maitred_set_profile_request, profile), MAITRE_ALONE, &maitred_profile_layout},
    {3, sizeof (uint64_t), offsetof (struct maitred_set_profile_request, version), offsetof (struct maitred_set_profile_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_set_profile_request_layout = {sizeof (struct maitred_set_profile_request), 3, maitred_set_profile_request_fields};
MAITRE_FIELDS maitred_export_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_export_request, person), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_export_request, page_size), offsetof (struct maitred_export_request, has_page_size), NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_export_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_export_request_layout = {sizeof (struct maitred_export_request), 3, maitred_export_request_fields};
MAITRE_FIELDS maitred_export_account_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_export_account, login), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_export_account, roles), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_export_account, created_ms), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_export_account, display_name), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitred_profile), offsetof (struct maitred_export_account, profile), MAITRE_POINTER, &maitred_profile_layout},
    {6, sizeof (uint64_t), offsetof (struct maitred_export_account, sessions), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_export_account_layout = {sizeof (struct maitred_export_account), 6, maitred_export_account_fields};
MAITRE_FIELDS maitred_reserve_item_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_item, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_reserve_item, first), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_reserve_item, count), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_reserve_item, quantity), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_reserve_item, people), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_item_layout = {sizeof (struct maitred_reserve_item), 5, maitred_reserve_item_fields};
MAITRE_FIELDS maitred_reserve_event_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_reserve_event, at_ms), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_reserve_state), offsetof (struct maitred_reserve_event, state), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_reserve_event, actor), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reserve_event, stage), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_event_layout = {sizeof (struct maitred_reserve_event), 4, maitred_reserve_event_fields};
MAITRE_FIELDS maitred_reserve_rate_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_rate, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_reserve_rate, first), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_reserve_rate, count), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_reserve_rate, quantity), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_reserve_rate, price_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_rate_layout = {sizeof (struct maitred_reserve_rate), 5, maitred_reserve_rate_fields};
MAITRE_FIELDS maitred_reserve_late_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_reserve_late, from_ms), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reserve_late, fee_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_late_layout = {sizeof (struct maitred_reserve_late), 2, maitred_reserve_late_fields};
MAITRE_FIELDS maitred_reservation_part_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reservation_part, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reservation_part, attempt), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reservation_part, items), offsetof (struct maitred_reservation_part, items_count), &maitred_reserve_item_layout},
    {4, sizeof (uint64_t), offsetof (struct maitred_reservation_part, prices_minor), offsetof (struct maitred_reservation_part, prices_minor_count), NULL},
    {5, sizeof (struct maitred_reserve_rate), offsetof (struct maitred_reservation_part, rates), offsetof (struct maitred_reservation_part, rates_count), &maitred_reserve_rate_layout},
    {6, sizeof (uint64_t), offsetof (struct maitred_reservation_part, total_minor), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_reservation_part, currency), MAITRE_ALONE, NULL},
    {8, sizeof (struct maitre_id), offsetof (struct maitred_reservation_part, providers), offsetof (struct maitred_reservation_part, providers_count), NULL},
    {9, sizeof (struct maitred_reserve_late), offsetof (struct maitred_reservation_part, late), offsetof (struct maitred_reservation_part, late_count), &maitred_reserve_late_layout},
    {10, sizeof (uint64_t), offsetof (struct maitred_reservation_part, usual_ms), MAITRE_ALONE, NULL},
    {11, sizeof (uint64_t), offsetof (struct maitred_reservation_part, most_ms), MAITRE_ALONE, NULL},
    {12, sizeof (uint64_t), offsetof (struct maitred_reservation_part, fee_minor), offsetof (struct maitred_reservation_part, has_fee_minor), NULL},
    {13, sizeof (uint64_t), offsetof (struct maitred_reservation_part, version), offsetof (struct maitred_reservation_part, has_version), NULL},
    {14, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reservation_part, stages), offsetof (struct maitred_reservation_part, stages_count), NULL},
};
MAITRE_LAYOUT maitred_reservation_part_layout = {sizeof (struct maitred_reservation_part), 14, maitred_reservation_part_fields};
MAITRE_FIELDS maitred_reservation_fee_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reservation_fee, to), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reservation_fee, fee_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reservation_fee_layout = {sizeof (struct maitred_reservation_fee), 2, maitred_reservation_fee_fields};
MAITRE_FIELDS maitred_reserve_terms_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_terms, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_reserve_terms, window_buckets), offsetof (struct maitred_reserve_terms, has_window_buckets), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_reserve_terms, hour), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_reserve_terms, free_until_ms), offsetof (struct maitred_reserve_terms, has_free_until_ms), NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_reserve_terms, fee_minor), offsetof (struct maitred_reserve_terms, has_fee_minor), NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_reserve_terms, least_fee_minor), offsetof (struct maitred_reserve_terms, has_least_fee_minor), NULL},
};
MAITRE_LAYOUT maitred_reserve_terms_layout = {sizeof (struct maitred_reserve_terms), 6, maitred_reserve_terms_fields};
MAITRE_FIELDS maitred_reservation_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reservation, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_reserve_state), offsetof (struct maitred_reservation, state), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_reservation, customer), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reservation, items), offsetof (struct maitred_reservation, items_count), &maitred_reserve_item_layout},
    {5, sizeof (uint64_t), offsetof (struct maitred_reservation, total_minor), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_reservation, currency), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_reservation, version), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_reservation, created_ms), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_reservation, hold_expires_ms), offsetof (struct maitred_reservation, has_hold_expires_ms), NULL},
    {10, sizeof (uint64_t), offsetof (struct maitred_reservation, fee_minor), offsetof (struct maitred_reservation, has_fee_minor), NULL},
    {11, sizeof (struct maitre_bytes), offsetof (struct maitred_reservation, note), MAITRE_ALONE, NULL},
    {12, sizeof (struct maitre_id), offsetof (struct maitred_reservation, actor), MAITRE_ALONE, NULL},
    {13, sizeof (struct maitred_reserve_event), offsetof (struct maitred_reservation, history), offsetof (struct maitred_reservation, history_count), &maitred_reserve_event_layout},
    {14, sizeof (uint64_t), offsetof (struct maitred_reservation, prices_minor), offsetof (struct maitred_reservation, prices_minor_count), NULL},
    {15, sizeof (struct maitred_reserve_rate), offsetof (struct maitred_reservation, rates), offsetof (struct maitred_reservation, rates_count), &maitred_reserve_rate_layout},
    {30, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reservation, withdrawn), offsetof (struct maitred_reservation, withdrawn_count), &maitred_reserve_item_layout},
    {31, sizeof (struct maitre_id), offsetof (struct maitred_reservation, note_for), MAITRE_ALONE, NULL},
    {40, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reservation, stage), MAITRE_ALONE, NULL},
    {41, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reservation, stages), offsetof (struct maitred_reservation, stages_count), NULL},
    {42, sizeof (uint64_t), offsetof (struct maitred_reservation, waits_until_ms), offsetof (struct maitred_reservation, has_waits_until_ms), NULL},
    {43, sizeof (uint64_t), offsetof (struct maitred_reservation, place), offsetof (struct maitred_reservation, has_place), NULL},
    {44, sizeof (const char *), offsetof (struct maitred_reservation, reference), MAITRE_ALONE, NULL},
    {45, sizeof (const char *), offsetof (struct maitred_reservation, email), MAITRE_ALONE, NULL},
    {46, sizeof (bool), offsetof (struct maitred_reservation, guest), offsetof (struct maitred_reservation, has_guest), NULL},
    {50, sizeof (struct maitred_reservation_part), offsetof (struct maitred_reservation, parts), offsetof (struct maitred_reservation, parts_count), &maitred_reservation_part_layout},
    {51, sizeof (struct maitre_id), offsetof (struct maitred_reservation, whole), MAITRE_ALONE, NULL},
    {52, sizeof (uint64_t), offsetof (struct maitred_reservation, followed), offsetof (struct maitred_reservation, has_followed), NULL},
    {53, sizeof (struct maitred_reservation_fee), offsetof (struct maitred_reservation, fees), offsetof (struct maitred_reservation, fees_count), &maitred_reservation_fee_layout},
    {54, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reservation, wanted), offsetof (struct maitred_reservation, wanted_count), &maitred_reserve_item_layout},
    {55, sizeof (struct maitred_reserve_terms), offsetof (struct maitred_reservation, terms), offsetof (struct maitred_reservation, terms_count), &maitred_reserve_terms_layout},
};
MAITRE_LAYOUT maitred_reservation_layout = {sizeof (struct maitred_reservation), 30, maitred_reservation_fields};
MAITRE_FIELDS maitred_order_line_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_line, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_order_line, quantity), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_order_line, bucket), offsetof (struct maitred_order_line, has_bucket), NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_order_line, unit_price_minor), offsetof (struct maitred_order_line, has_unit_price_minor), NULL},
    {5, sizeof (const char *), offsetof (struct maitred_order_line, name), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_order_line, options), offsetof (struct maitred_order_line, options_count), NULL},
};
MAITRE_LAYOUT maitred_order_line_layout = {sizeof (struct maitred_order_line), 6, maitred_order_line_fields};
MAITRE_FIELDS maitred_order_history_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_order_history, at_ms), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_order_state), offsetof (struct maitred_order_history, state), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_order_history, actor), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_order_history, note), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_order_history, total_minor), offsetof (struct maitred_order_history, has_total_minor), NULL},
};
MAITRE_LAYOUT maitred_order_history_layout = {sizeof (struct maitred_order_history), 5, maitred_order_history_fields};
MAITRE_FIELDS maitred_order_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order, order), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_order, provider), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitre_order_state), offsetof (struct maitred_order, state), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_order, customer), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitred_order_line), offsetof (struct maitred_order, lines), offsetof (struct maitred_order, lines_count), &maitred_order_line_layout},
    {6, sizeof (uint64_t), offsetof (struct maitred_order, total_minor), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_order, currency), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_order, version), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_order, created_ms), MAITRE_ALONE, NULL},
    {10, sizeof (struct maitre_id), offsetof (struct maitred_order, courier), MAITRE_ALONE, NULL},
    {11, sizeof (const char *), offsetof (struct maitred_order, address), MAITRE_ALONE, NULL},
    {12, sizeof (const char *), offsetof (struct maitred_order, note), MAITRE_ALONE, NULL},
    {13, sizeof (struct maitre_id), offsetof (struct maitred_order, actor), MAITRE_ALONE, NULL},
    {14, sizeof (struct maitred_order_history), offsetof (struct maitred_order, history), offsetof (struct maitred_order, history_count), &maitred_order_history_layout},
    {15, sizeof (uint64_t), offsetof (struct maitred_order, accept_by_ms), offsetof (struct maitred_order, has_accept_by_ms), NULL},
    {16, sizeof (bool), offsetof (struct maitred_order, keeps_stock), MAITRE_ALONE, NULL},
    {17, sizeof (uint64_t), offsetof (struct maitred_order, promised_ms), offsetof (struct maitred_order, has_promised_ms), NULL},
    {18, sizeof (const char *), offsetof (struct maitred_order, postcode), MAITRE_ALONE, NULL},
    {19, sizeof (uint64_t), offsetof (struct maitred_order, delivery_minor), offsetof (struct maitred_order, has_delivery_minor), NULL},
    {20, sizeof (bool), offsetof (struct maitred_order, prepaid), offsetof (struct maitred_order, has_prepaid), NULL},
};
MAITRE_LAYOUT maitred_order_layout = {sizeof (struct maitred_order), 20, maitred_order_fields};
MAITRE_FIELDS maitred_member_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_member, provider), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_member, member), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_member_role), offsetof (struct maitred_member, role), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_member, login), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_member, since_ms), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_member, added_by), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_member_layout = {sizeof (struct maitred_member), 6, maitred_member_fields};
MAITRE_FIELDS maitred_talker_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_talker, person), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_talker, login), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_talker, first), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_talker, read), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_talker, since_ms), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_talker, added_by), MAITRE_ALONE, NULL},
    {7, sizeof (bool), offsetof (struct maitred_talker, left), offsetof (struct maitred_talker, has_left), NULL},
};
MAITRE_LAYOUT maitred_talker_layout = {sizeof (struct maitred_talker), 7, maitred_talker_fields};
MAITRE_FIELDS maitred_message_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_message, number), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_message, at_ms), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_message, from), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_message, text), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_message, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_message_layout = {sizeof (struct maitred_message), 5, maitred_message_fields};
MAITRE_FIELDS maitred_pay_step_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_pay_step, number), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_pay_step_kind), offsetof (struct maitred_pay_step, kind), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_pay_step, amount_minor), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_pay_step, since_ms), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_pay_step, due_ms), MAITRE_ALONE, NULL},
    {6, sizeof (enum maitred_pay_result), offsetof (struct maitred_pay_step, result), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_pay_step, receipt), offsetof (struct maitred_pay_step, has_receipt), NULL},
    {8, sizeof (const char *), offsetof (struct maitred_pay_step, problem), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_step_layout = {sizeof (struct maitred_pay_step), 8, maitred_pay_step_fields};
MAITRE_FIELDS maitred_payment_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_payment, payment), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_payment, about), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_bill_kind), offsetof (struct maitred_payment, kind), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_payment, provider), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitre_id), offsetof (struct maitred_payment, customer), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_payment, payer), MAITRE_ALONE, NULL},
    {7, sizeof (enum maitred_pay_way), offsetof (struct maitred_payment, way), MAITRE_ALONE, NULL},
    {8, sizeof (enum maitred_pay_state), offsetof (struct maitred_payment, state), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_payment, amount_minor), MAITRE_ALONE, NULL},
    {10, sizeof (const char *), offsetof (struct maitred_payment, currency), MAITRE_ALONE, NULL},
    {11, sizeof (uint64_t), offsetof (struct maitred_payment, captured_minor), MAITRE_ALONE, NULL},
    {12, sizeof (uint64_t), offsetof (struct maitred_payment, refunded_minor), MAITRE_ALONE, NULL},
    {13, sizeof (uint64_t), offsetof (struct maitred_payment, version), MAITRE_ALONE, NULL},
    {14, sizeof (uint64_t), offsetof (struct maitred_payment, created_ms), MAITRE_ALONE, NULL},
    {15, sizeof (struct maitred_pay_step), offsetof (struct maitred_payment, step), MAITRE_POINTER, &maitred_pay_step_layout},
    {16, sizeof (struct maitred_pay_step), offsetof (struct maitred_payment, steps), offsetof (struct maitred_payment, steps_count), &maitred_pay_step_layout},
    {17, sizeof (const char *), offsetof (struct maitred_payment, reference), MAITRE_ALONE, NULL},
    {18, sizeof (const char *), offsetof (struct maitred_payment, action_url), MAITRE_ALONE, NULL},
    {19, sizeof (uint64_t), offsetof (struct maitred_payment, ends_ms), offsetof (struct maitred_payment, has_ends_ms), NULL},
    {20, sizeof (bool), offsetof (struct maitred_payment, in_till), offsetof (struct maitred_payment, has_in_till), NULL},
};
MAITRE_LAYOUT maitred_payment_layout = {sizeof (struct maitred_payment), 20, maitred_payment_fields};
MAITRE_FIELDS maitred_ledger_entry_fields[] = {
    {1, sizeof (enum maitred_account_kind), offsetof (struct maitred_ledger_entry, kind), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_ledger_entry, currency), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_ledger_entry, number), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_ledger_entry, at_ms), MAITRE_ALONE, NULL},
    {5, sizeof (int64_t), offsetof (struct maitred_ledger_entry, amount_minor), MAITRE_ALONE, NULL},
    {6, sizeof (int64_t), offsetof (struct maitred_ledger_entry, balance_minor), MAITRE_ALONE, NULL},
    {7, sizeof (enum maitred_account_kind), offsetof (struct maitred_ledger_entry, other), MAITRE_ALONE, NULL},
    {8, sizeof (struct maitre_id), offsetof (struct maitred_ledger_entry, payment), MAITRE_ALONE, NULL},
    {9, sizeof (const char *), offsetof (struct maitred_ledger_entry, note), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_ledger_entry_layout = {sizeof (struct maitred_ledger_entry), 9, maitred_ledger_entry_fields};
MAITRE_FIELDS maitred_export_row_fields[] = {
    {1, sizeof (enum maitred_export_what), offsetof (struct maitred_export_row, what), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_export_account), offsetof (struct maitred_export_row, account), MAITRE_POINTER, &maitred_export_account_layout},
    {3, sizeof (struct maitred_reservation), offsetof (struct maitred_export_row, reservation), MAITRE_POINTER, &maitred_reservation_layout},
    {4, sizeof (struct maitred_order), offsetof (struct maitred_export_row, order), MAITRE_POINTER, &maitred_order_layout},
    {5, sizeof (struct maitred_member), offsetof (struct maitred_export_row, membership), MAITRE_POINTER, &maitred_member_layout},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_export_row, conversation), MAITRE_ALONE, NULL},
    {7, sizeof (struct maitred_talker), offsetof (struct maitred_export_row, talker), MAITRE_POINTER, &maitred_talker_layout},
    {8, sizeof (struct maitred_message), offsetof (struct maitred_export_row, message), MAITRE_POINTER, &maitred_message_layout},
    {9, sizeof (struct maitred_payment), offsetof (struct maitred_export_row, payment), MAITRE_POINTER, &maitred_payment_layout},
    {10, sizeof (struct maitred_ledger_entry), offsetof (struct maitred_export_row, money), MAITRE_POINTER, &maitred_ledger_entry_layout},
};
MAITRE_LAYOUT maitred_export_row_layout = {sizeof (struct maitred_export_row), 10, maitred_export_row_fields};
MAITRE_FIELDS maitred_export_reply_fields[] = {
    {1, sizeof (struct maitred_export_row), offsetof (struct maitred_export_reply, rows), offsetof (struct maitred_export_reply, rows_count), &maitred_export_row_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_export_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_export_reply_layout = {sizeof (struct maitred_export_reply), 2, maitred_export_reply_fields};
MAITRE_FIELDS maitred_erase_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_erase_request, about), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_erase_request, person), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_erase_request, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_erase_request_layout = {sizeof (struct maitred_erase_request), 3, maitred_erase_request_fields};
MAITRE_FIELDS maitred_erase_reply_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_erase_reply, emptied), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_erase_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_erase_reply_layout = {sizeof (struct maitred_erase_reply), 2, maitred_erase_reply_fields};
MAITRE_FIELDS maitred_jwks_request_fields[] = {
    {0, 0, 0, MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_jwks_request_layout = {sizeof (struct maitred_jwks_request), 0, maitred_jwks_request_fields};
MAITRE_FIELDS maitred_jwk_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_jwk, kty), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_jwk, crv), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_jwk, x), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_jwk, alg), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_jwk, use), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_jwk, kid), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_jwk_layout = {sizeof (struct maitred_jwk), 6, maitred_jwk_fields};
MAITRE_FIELDS maitred_jwks_reply_fields[] = {
    {1, sizeof (struct maitred_jwk), offsetof (struct maitred_jwks_reply, keys), offsetof (struct maitred_jwks_reply, keys_count), &maitred_jwk_layout},
};
MAITRE_LAYOUT maitred_jwks_reply_layout = {sizeof (struct maitred_jwks_reply), 1, maitred_jwks_reply_fields};
MAITRE_FIELDS maitred_list_ended_tokens_request_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_list_ended_tokens_request, since_ms), offsetof (struct maitred_list_ended_tokens_request, has_since_ms), NULL},
};
MAITRE_LAYOUT maitred_list_ended_tokens_request_layout = {sizeof (struct maitred_list_ended_tokens_request), 1, maitred_list_ended_tokens_request_fields};
MAITRE_FIELDS maitred_ended_tokens_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_ended_tokens, id), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_ended_tokens, said_ms), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_ended_tokens, ended_ms), offsetof (struct maitred_ended_tokens, has_ended_ms), NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_ended_tokens, roles_ms), offsetof (struct maitred_ended_tokens, has_roles_ms), NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_ended_tokens, roles), offsetof (struct maitred_ended_tokens, has_roles), NULL},
};
MAITRE_LAYOUT maitred_ended_tokens_layout = {sizeof (struct maitred_ended_tokens), 5, maitred_ended_tokens_fields};
MAITRE_FIELDS maitred_list_ended_tokens_reply_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_list_ended_tokens_reply, now_ms), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_ended_tokens), offsetof (struct maitred_list_ended_tokens_reply, ended), offsetof (struct maitred_list_ended_tokens_reply, ended_count), &maitred_ended_tokens_layout},
};
MAITRE_LAYOUT maitred_list_ended_tokens_reply_layout = {sizeof (struct maitred_list_ended_tokens_reply), 2, maitred_list_ended_tokens_reply_fields};
MAITRE_FIELDS maitred_register_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_register_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_register_request, password), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_register_request, display_name), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_register_request_layout = {sizeof (struct maitred_register_request), 3, maitred_register_request_fields};
MAITRE_FIELDS maitred_register_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_register_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_register_reply, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_register_reply_layout = {sizeof (struct maitred_register_reply), 2, maitred_register_reply_fields};
MAITRE_FIELDS maitred_login_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_login_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_login_request, password), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_login_request_layout = {sizeof (struct maitred_login_request), 2, maitred_login_request_fields};
MAITRE_FIELDS maitred_login_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_login_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_login_reply, roles), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_login_reply, session), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_login_reply, sequence), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_login_reply, issued_ms), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_login_reply, access_expires_ms), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_login_reply, access_token), MAITRE_ALONE, NULL},
    {8, sizeof (const char *), offsetof (struct maitred_login_reply, refresh_token), MAITRE_ALONE, NULL},
    {9, sizeof (const char *), offsetof (struct maitred_login_reply, web_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_login_reply_layout = {sizeof (struct maitred_login_reply), 9, maitred_login_reply_fields};
MAITRE_FIELDS maitred_set_role_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_set_role_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_set_role_request, roles), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_set_role_request_layout = {sizeof (struct maitred_set_role_request), 2, maitred_set_role_request_fields};
MAITRE_FIELDS maitred_set_role_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_set_role_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_set_role_reply, roles), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_set_role_reply, changed_ms), offsetof (struct maitred_set_role_reply, has_changed_ms), NULL},
};
MAITRE_LAYOUT maitred_set_role_reply_layout = {sizeof (struct maitred_set_role_reply), 3, maitred_set_role_reply_fields};
MAITRE_FIELDS maitred_who_request_fields[] = {
    {0, 0, 0, MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_who_request_layout = {sizeof (struct maitred_who_request), 0, maitred_who_request_fields};
MAITRE_FIELDS maitred_who_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_who_reply, principal), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_who_reply, roles), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_principal_kind), offsetof (struct maitred_who_reply, kind), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_who_reply, expires_ms), offsetof (struct maitred_who_reply, has_expires_ms), NULL},
    {5, sizeof (const char *), offsetof (struct maitred_who_reply, name), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_who_reply_layout = {sizeof (struct maitred_who_reply), 5, maitred_who_reply_fields};
MAITRE_FIELDS maitred_create_api_key_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_create_api_key_request, key), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_create_api_key_request, name), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_create_api_key_request, roles), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_key_scope), offsetof (struct maitred_create_api_key_request, scope), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_create_api_key_request, valid_days), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_create_api_key_request_layout = {sizeof (struct maitred_create_api_key_request), 5, maitred_create_api_key_request_fields};
MAITRE_FIELDS maitred_create_api_key_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_create_api_key_reply, key), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_create_api_key_reply, issued_ms), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_create_api_key_reply, roles), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_create_api_key_reply, name), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_create_api_key_reply, token), MAITRE_ALONE, NULL},
    {6, sizeof (enum maitred_key_scope), offsetof (struct maitred_create_api_key_reply, scope), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_create_api_key_reply, expires_ms), offsetof (struct maitred_create_api_key_reply, has_expires_ms), NULL},
};
MAITRE_LAYOUT maitred_create_api_key_reply_layout = {sizeof (struct maitred_create_api_key_reply), 7, maitred_create_api_key_reply_fields};
MAITRE_FIELDS maitred_revoke_api_key_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_revoke_api_key_request, key), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_revoke_api_key_request_layout = {sizeof (struct maitred_revoke_api_key_request), 1, maitred_revoke_api_key_request_fields};
MAITRE_FIELDS maitred_revoke_api_key_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_revoke_api_key_reply, key), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_revoke_api_key_reply_layout = {sizeof (struct maitred_revoke_api_key_reply), 1, maitred_revoke_api_key_reply_fields};
MAITRE_FIELDS maitred_list_api_keys_request_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_list_api_keys_request, page_size), offsetof (struct maitred_list_api_keys_request, has_page_size), NULL},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_list_api_keys_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_api_keys_request_layout = {sizeof (struct maitred_list_api_keys_request), 2, maitred_list_api_keys_request_fields};
MAITRE_FIELDS maitred_api_key_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_api_key, key), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_api_key, name), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_api_key, roles), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_api_key, created_ms), MAITRE_ALONE, NULL},
    {5, sizeof (bool), offsetof (struct maitred_api_key, revoked), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_api_key, revoked_ms), offsetof (struct maitred_api_key, has_revoked_ms), NULL},
    {7, sizeof (struct maitre_id), offsetof (struct maitred_api_key, made_by), MAITRE_ALONE, NULL},
    {8, sizeof (enum maitred_key_scope), offsetof (struct maitred_api_key, scope), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_api_key, expires_ms), offsetof (struct maitred_api_key, has_expires_ms), NULL},
};
MAITRE_LAYOUT maitred_api_key_layout = {sizeof (struct maitred_api_key), 9, maitred_api_key_fields};
MAITRE_FIELDS maitred_list_api_keys_reply_fields[] = {
    {1, sizeof (struct maitred_api_key), offsetof (struct maitred_list_api_keys_reply, keys), offsetof (struct maitred_list_api_keys_reply, keys_count), &maitred_api_key_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_list_api_keys_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_api_keys_reply_layout = {sizeof (struct maitred_list_api_keys_reply), 2, maitred_list_api_keys_reply_fields};
MAITRE_FIELDS maitred_refresh_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_refresh_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_refresh_request, session), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_refresh_request, sequence), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_refresh_request, refresh_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_refresh_request_layout = {sizeof (struct maitred_refresh_request), 4, maitred_refresh_request_fields};
MAITRE_FIELDS maitred_revoke_sessions_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_revoke_sessions_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_revoke_sessions_request, session), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_revoke_sessions_request_layout = {sizeof (struct maitred_revoke_sessions_request), 2, maitred_revoke_sessions_request_fields};
MAITRE_FIELDS maitred_revoke_sessions_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_revoke_sessions_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_revoke_sessions_reply, revoked), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_revoke_sessions_reply, session), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_revoke_sessions_reply, changed_ms), offsetof (struct maitred_revoke_sessions_reply, has_changed_ms), NULL},
};
MAITRE_LAYOUT maitred_revoke_sessions_reply_layout = {sizeof (struct maitred_revoke_sessions_reply), 4, maitred_revoke_sessions_reply_fields};
MAITRE_FIELDS maitred_get_user_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_get_user_request, user), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_get_user_request_layout = {sizeof (struct maitred_get_user_request), 1, maitred_get_user_request_fields};
MAITRE_FIELDS maitred_get_user_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_get_user_reply, user), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_get_user_reply, login), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_get_user_reply, roles), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_get_user_reply, created_ms), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_get_user_reply, display_name), MAITRE_ALONE, NULL},
    {6, sizeof (bool), offsetof (struct maitred_get_user_reply, locked), offsetof (struct maitred_get_user_reply, has_locked), NULL},
};
MAITRE_LAYOUT maitred_get_user_reply_layout = {sizeof (struct maitred_get_user_reply), 6, maitred_get_user_reply_fields};
MAITRE_FIELDS maitred_find_user_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_find_user_request, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_find_user_request_layout = {sizeof (struct maitred_find_user_request), 1, maitred_find_user_request_fields};
MAITRE_FIELDS maitred_lock_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_lock_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_lock_request, unlock), offsetof (struct maitred_lock_request, has_unlock), NULL},
};
MAITRE_LAYOUT maitred_lock_request_layout = {sizeof (struct maitred_lock_request), 2, maitred_lock_request_fields};
MAITRE_FIELDS maitred_reset_password_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_reset_password_request, login), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_reset_password_request, password), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reset_password_request_layout = {sizeof (struct maitred_reset_password_request), 2, maitred_reset_password_request_fields};
MAITRE_FIELDS maitred_delete_user_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_delete_user_request, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_delete_user_request_layout = {sizeof (struct maitred_delete_user_request), 1, maitred_delete_user_request_fields};
MAITRE_FIELDS maitred_end_tokens_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_end_tokens_request, id), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_end_tokens_request, at_ms), MAITRE_ALONE, NULL},
    {3, sizeof (bool), offsetof (struct maitred_end_tokens_request, ends), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_end_tokens_request, roles), offsetof (struct maitred_end_tokens_request, has_roles), NULL},
};
MAITRE_LAYOUT maitred_end_tokens_request_layout = {sizeof (struct maitred_end_tokens_request), 4, maitred_end_tokens_request_fields};
MAITRE_FIELDS maitred_end_tokens_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_end_tokens_reply, id), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_end_tokens_reply_layout = {sizeof (struct maitred_end_tokens_reply), 1, maitred_end_tokens_reply_fields};
MAITRE_FIELDS maitred_zone_change_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_zone_change, at_s), MAITRE_ALONE, NULL},
    {2, sizeof (int64_t), offsetof (struct maitred_zone_change, offset_s), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_zone_change_layout = {sizeof (struct maitred_zone_change), 2, maitred_zone_change_fields};
MAITRE_FIELDS maitred_time_zone_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_time_zone, name), MAITRE_ALONE, NULL},
    {2, sizeof (int64_t), offsetof (struct maitred_time_zone, offset_s), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_zone_change), offsetof (struct maitred_time_zone, changes), offsetof (struct maitred_time_zone, changes_count), &maitred_zone_change_layout},
};
MAITRE_LAYOUT maitred_time_zone_layout = {sizeof (struct maitred_time_zone), 3, maitred_time_zone_fields};
MAITRE_FIELDS maitred_opening_time_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_opening_time, days), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_opening_time, from_minute), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_opening_time, to_minute), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_opening_time_layout = {sizeof (struct maitred_opening_time), 3, maitred_opening_time_fields};
MAITRE_FIELDS maitred_opening_fields[] = {
    {1, sizeof (struct maitred_opening_time), offsetof (struct maitred_opening, times), offsetof (struct maitred_opening, times_count), &maitred_opening_time_layout},
    {2, sizeof (uint32_t), offsetof (struct maitred_opening, last_orders_minutes), offsetof (struct maitred_opening, has_last_orders_minutes), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_opening, ready_minutes), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_opening_layout = {sizeof (struct maitred_opening), 3, maitred_opening_fields};
MAITRE_FIELDS maitred_location_fields[] = {
    {1, sizeof (int64_t), offsetof (struct maitred_location, latitude_millionths), MAITRE_ALONE, NULL},
    {2, sizeof (int64_t), offsetof (struct maitred_location, longitude_millionths), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_location_layout = {sizeof (struct maitred_location), 2, maitred_location_fields};
MAITRE_FIELDS maitred_delivery_area_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_delivery_area, within_m), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_delivery_area, fee_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_delivery_area_layout = {sizeof (struct maitred_delivery_area), 2, maitred_delivery_area_fields};
MAITRE_FIELDS maitred_delivery_fields[] = {
    {1, sizeof (struct maitred_location), offsetof (struct maitred_delivery, place), MAITRE_ALONE, &maitred_location_layout},
    {2, sizeof (struct maitred_delivery_area), offsetof (struct maitred_delivery, areas), offsetof (struct maitred_delivery, areas_count), &maitred_delivery_area_layout},
    {3, sizeof (bool), offsetof (struct maitred_delivery, unverified), offsetof (struct maitred_delivery, has_unverified), NULL},
};
MAITRE_LAYOUT maitred_delivery_layout = {sizeof (struct maitred_delivery), 3, maitred_delivery_fields};
MAITRE_FIELDS maitred_put_provider_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_put_provider_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_provider_kind), offsetof (struct maitred_put_provider_request, kind), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_put_provider_request, name), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_put_provider_request, description), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_put_provider_request, group), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_put_provider_request, address), MAITRE_ALONE, NULL},
    {7, sizeof (struct maitre_id), offsetof (struct maitred_put_provider_request, owner), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_put_provider_request, version), offsetof (struct maitred_put_provider_request, has_version), NULL},
    {9, sizeof (struct maitred_time_zone), offsetof (struct maitred_put_provider_request, zone), MAITRE_POINTER, &maitred_time_zone_layout},
    {10, sizeof (struct maitred_opening), offsetof (struct maitred_put_provider_request, opening), MAITRE_POINTER, &maitred_opening_layout},
    {11, sizeof (struct maitred_delivery), offsetof (struct maitred_put_provider_request, delivery), MAITRE_POINTER, &maitred_delivery_layout},
    {12, sizeof (const char *), offsetof (struct maitred_put_provider_request, tax_number), MAITRE_ALONE, NULL},
    {24, sizeof (uint32_t), offsetof (struct maitred_put_provider_request, mails_per_day), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_put_provider_request_layout = {sizeof (struct maitred_put_provider_request), 13, maitred_put_provider_request_fields};
MAITRE_FIELDS maitred_put_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_put_reply, id), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_put_reply, version), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_put_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_put_reply_layout = {sizeof (struct maitred_put_reply), 3, maitred_put_reply_fields};
MAITRE_FIELDS maitred_policy_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_policy, customer_limit), offsetof (struct maitred_policy, has_customer_limit), NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_policy, hold_ttl_ms), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_policy, cancel_window_buckets), offsetof (struct maitred_policy, has_cancel_window_buckets), NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_policy, cancel_window_ms), offsetof (struct maitred_policy, has_cancel_window_ms), NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_policy, cancel_fee_minor), offsetof (struct maitred_policy, has_cancel_fee_minor), NULL},
    {6, sizeof (uint32_t), offsetof (struct maitred_policy, overbooking), offsetof (struct maitred_policy, has_overbooking), NULL},
    {7, sizeof (bool), offsetof (struct maitred_policy, approval), offsetof (struct maitred_policy, has_approval), NULL},
    {8, sizeof (bool), offsetof (struct maitred_policy, sell_past), offsetof (struct maitred_policy, has_sell_past), NULL},
    {9, sizeof (uint32_t), offsetof (struct maitred_policy, least_buckets), MAITRE_ALONE, NULL},
    {10, sizeof (uint32_t), offsetof (struct maitred_policy, answer_ttl_ms), MAITRE_ALONE, NULL},
    {11, sizeof (uint32_t), offsetof (struct maitred_policy, cancel_hour), MAITRE_ALONE, NULL},
    {12, sizeof (bool), offsetof (struct maitred_policy, guests), offsetof (struct maitred_policy, has_guests), NULL},
    {13, sizeof (bool), offsetof (struct maitred_policy, prepaid), offsetof (struct maitred_policy, has_prepaid), NULL},
    {14, sizeof (uint32_t), offsetof (struct maitred_policy, guest_units), MAITRE_ALONE, NULL},
    {15, sizeof (uint32_t), offsetof (struct maitred_policy, guest_daily_units), MAITRE_ALONE, NULL},
    {16, sizeof (uint32_t), offsetof (struct maitred_policy, guest_percent), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_policy_layout = {sizeof (struct maitred_policy), 16, maitred_policy_fields};
MAITRE_FIELDS maitred_offer_price_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_offer_price, price_minor), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_offer_price, first), offsetof (struct maitred_offer_price, has_first), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_offer_price, last), offsetof (struct maitred_offer_price, has_last), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_offer_price, days), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_offer_price_layout = {sizeof (struct maitred_offer_price), 4, maitred_offer_price_fields};
MAITRE_FIELDS maitred_offer_choice_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_offer_choice, name), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_offer_choice, price_minor), offsetof (struct maitred_offer_choice, has_price_minor), NULL},
    {3, sizeof (bool), offsetof (struct maitred_offer_choice, gone), offsetof (struct maitred_offer_choice, has_gone), NULL},
};
MAITRE_LAYOUT maitred_offer_choice_layout = {sizeof (struct maitred_offer_choice), 3, maitred_offer_choice_fields};
MAITRE_FIELDS maitred_offer_option_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_offer_option, name), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_offer_option, least), offsetof (struct maitred_offer_option, has_least), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_offer_option, most), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitred_offer_choice), offsetof (struct maitred_offer_option, choices), offsetof (struct maitred_offer_option, choices_count), &maitred_offer_choice_layout},
};
MAITRE_LAYOUT maitred_offer_option_layout = {sizeof (struct maitred_offer_option), 4, maitred_offer_option_fields};
MAITRE_FIELDS maitred_put_offer_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_put_offer_request, offer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_put_offer_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitre_offer_kind), offsetof (struct maitred_put_offer_request, kind), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_put_offer_request, name), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_put_offer_request, description), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_put_offer_request, price_minor), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_put_offer_request, currency), MAITRE_ALONE, NULL},
    {8, sizeof (enum maitred_offer_state), offsetof (struct maitred_put_offer_request, state), MAITRE_ALONE, NULL},
    {9, sizeof (enum maitre_bucket_kind), offsetof (struct maitred_put_offer_request, bucket_kind), MAITRE_ALONE, NULL},
    {10, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, first_bucket), MAITRE_ALONE, NULL},
    {11, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, last_bucket), MAITRE_ALONE, NULL},
    {12, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, capacity), MAITRE_ALONE, NULL},
    {13, sizeof (struct maitred_policy), offsetof (struct maitred_put_offer_request, policy), MAITRE_POINTER, &maitred_policy_layout},
    {14, sizeof (struct maitre_id), offsetof (struct maitred_put_offer_request, quota), MAITRE_ALONE, NULL},
    {15, sizeof (uint64_t), offsetof (struct maitred_put_offer_request, version), offsetof (struct maitred_put_offer_request, has_version), NULL},
    {16, sizeof (struct maitred_offer_price), offsetof (struct maitred_put_offer_request, prices), offsetof (struct maitred_put_offer_request, prices_count), &maitred_offer_price_layout},
    {17, sizeof (struct maitred_offer_option), offsetof (struct maitred_put_offer_request, options), offsetof (struct maitred_put_offer_request, options_count), &maitred_offer_option_layout},
    {18, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, tax_rate), offsetof (struct maitred_put_offer_request, has_tax_rate), NULL},
    {20, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, slot_minutes), MAITRE_ALONE, NULL},
    {21, sizeof (uint32_t), offsetof (struct maitred_put_offer_request, people), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_put_offer_request_layout = {sizeof (struct maitred_put_offer_request), 20, maitred_put_offer_request_fields};
MAITRE_FIELDS maitred_set_offer_state_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_set_offer_state_request, offer), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_offer_state), offsetof (struct maitred_set_offer_state_request, state), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_set_offer_state_request, version), offsetof (struct maitred_set_offer_state_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_set_offer_state_request_layout = {sizeof (struct maitred_set_offer_state_request), 3, maitred_set_offer_state_request_fields};
MAITRE_FIELDS maitred_adjust_capacity_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_adjust_capacity_request, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_adjust_capacity_request, capacity), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_adjust_capacity_request, first), offsetof (struct maitred_adjust_capacity_request, has_first), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_adjust_capacity_request, count), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_adjust_capacity_request_layout = {sizeof (struct maitred_adjust_capacity_request), 4, maitred_adjust_capacity_request_fields};
MAITRE_FIELDS maitred_catalog_get_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_catalog_get_request, id), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_catalog_get_request_layout = {sizeof (struct maitred_catalog_get_request), 1, maitred_catalog_get_request_fields};
MAITRE_FIELDS maitred_provider_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_provider, provider), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_provider_kind), offsetof (struct maitred_provider, kind), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_provider, name), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_provider, description), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_provider, group), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_provider, address), MAITRE_ALONE, NULL},
    {7, sizeof (struct maitre_id), offsetof (struct maitred_provider, owner), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_provider, version), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_provider, updated_ms), MAITRE_ALONE, NULL},
    {10, sizeof (struct maitred_time_zone), offsetof (struct maitred_provider, zone), MAITRE_POINTER, &maitred_time_zone_layout},
    {11, sizeof (struct maitred_opening), offsetof (struct maitred_provider, opening), MAITRE_POINTER, &maitred_opening_layout},
    {12, sizeof (struct maitred_delivery), offsetof (struct maitred_provider, delivery), MAITRE_POINTER, &maitred_delivery_layout},
    {13, sizeof (const char *), offsetof (struct maitred_provider, tax_number), MAITRE_ALONE, NULL},
    {20, sizeof (uint64_t), offsetof (struct maitred_provider, members), offsetof (struct maitred_provider, has_members), NULL},
    {24, sizeof (uint32_t), offsetof (struct maitred_provider, mails_per_day), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_provider_layout = {sizeof (struct maitred_provider), 15, maitred_provider_fields};
MAITRE_FIELDS maitred_offer_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_offer, offer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_offer, provider), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitre_offer_kind), offsetof (struct maitred_offer, kind), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_offer, name), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_offer, description), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_offer, price_minor), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_offer, currency), MAITRE_ALONE, NULL},
    {8, sizeof (enum maitred_offer_state), offsetof (struct maitred_offer, state), MAITRE_ALONE, NULL},
    {9, sizeof (enum maitre_bucket_kind), offsetof (struct maitred_offer, bucket_kind), MAITRE_ALONE, NULL},
    {10, sizeof (uint32_t), offsetof (struct maitred_offer, first_bucket), MAITRE_ALONE, NULL},
    {11, sizeof (uint32_t), offsetof (struct maitred_offer, last_bucket), MAITRE_ALONE, NULL},
    {12, sizeof (uint32_t), offsetof (struct maitred_offer, capacity), MAITRE_ALONE, NULL},
    {13, sizeof (struct maitred_policy), offsetof (struct maitred_offer, policy), MAITRE_POINTER, &maitred_policy_layout},
    {14, sizeof (struct maitre_id), offsetof (struct maitred_offer, quota), MAITRE_ALONE, NULL},
    {15, sizeof (uint64_t), offsetof (struct maitred_offer, version), MAITRE_ALONE, NULL},
    {16, sizeof (uint64_t), offsetof (struct maitred_offer, updated_ms), MAITRE_ALONE, NULL},
    {17, sizeof (struct maitred_offer_price), offsetof (struct maitred_offer, prices), offsetof (struct maitred_offer, prices_count), &maitred_offer_price_layout},
    {18, sizeof (struct maitred_offer_option), offsetof (struct maitred_offer, options), offsetof (struct maitred_offer, options_count), &maitred_offer_option_layout},
    {19, sizeof (uint32_t), offsetof (struct maitred_offer, tax_rate), offsetof (struct maitred_offer, has_tax_rate), NULL},
    {20, sizeof (uint32_t), offsetof (struct maitred_offer, slot_minutes), MAITRE_ALONE, NULL},
    {21, sizeof (uint32_t), offsetof (struct maitred_offer, people), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_offer_layout = {sizeof (struct maitred_offer), 21, maitred_offer_fields};
MAITRE_FIELDS maitred_catalog_get_reply_fields[] = {
    {1, sizeof (struct maitred_provider), offsetof (struct maitred_catalog_get_reply, provider), MAITRE_POINTER, &maitred_provider_layout},
    {2, sizeof (struct maitred_offer), offsetof (struct maitred_catalog_get_reply, offer), MAITRE_POINTER, &maitred_offer_layout},
};
MAITRE_LAYOUT maitred_catalog_get_reply_layout = {sizeof (struct maitred_catalog_get_reply), 2, maitred_catalog_get_reply_fields};
MAITRE_FIELDS maitred_catalog_list_request_fields[] = {
    {1, sizeof (enum maitred_catalog_what), offsetof (struct maitred_catalog_list_request, what), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_catalog_list_request, kind), offsetof (struct maitred_catalog_list_request, has_kind), NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_catalog_list_request, provider), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_offer_state), offsetof (struct maitred_catalog_list_request, state), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_catalog_list_request, price_min_minor), offsetof (struct maitred_catalog_list_request, has_price_min_minor), NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_catalog_list_request, price_max_minor), offsetof (struct maitred_catalog_list_request, has_price_max_minor), NULL},
    {7, sizeof (uint32_t), offsetof (struct maitred_catalog_list_request, page_size), offsetof (struct maitred_catalog_list_request, has_page_size), NULL},
    {8, sizeof (struct maitre_bytes), offsetof (struct maitred_catalog_list_request, page_token), MAITRE_ALONE, NULL},
    {20, sizeof (bool), offsetof (struct maitred_catalog_list_request, mine), offsetof (struct maitred_catalog_list_request, has_mine), NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_catalog_list_request, after), offsetof (struct maitred_catalog_list_request, after_count), NULL},
};
MAITRE_LAYOUT maitred_catalog_list_request_layout = {sizeof (struct maitred_catalog_list_request), 10, maitred_catalog_list_request_fields};
MAITRE_FIELDS maitred_catalog_list_reply_fields[] = {
    {1, sizeof (struct maitred_provider), offsetof (struct maitred_catalog_list_reply, providers), offsetof (struct maitred_catalog_list_reply, providers_count), &maitred_provider_layout},
    {2, sizeof (struct maitred_offer), offsetof (struct maitred_catalog_list_reply, offers), offsetof (struct maitred_catalog_list_reply, offers_count), &maitred_offer_layout},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_catalog_list_reply, page_token), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_catalog_list_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_catalog_list_reply_layout = {sizeof (struct maitred_catalog_list_reply), 4, maitred_catalog_list_reply_fields};
MAITRE_FIELDS maitred_new_member_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_new_member, login), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_member_role), offsetof (struct maitred_new_member, role), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_new_member, member), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_new_member_layout = {sizeof (struct maitred_new_member), 3, maitred_new_member_fields};
MAITRE_FIELDS maitred_add_members_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_add_members_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_new_member), offsetof (struct maitred_add_members_request, members), offsetof (struct maitred_add_members_request, members_count), &maitred_new_member_layout},
};
MAITRE_LAYOUT maitred_add_members_request_layout = {sizeof (struct maitred_add_members_request), 2, maitred_add_members_request_fields};
MAITRE_FIELDS maitred_add_members_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_add_members_reply, provider), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_add_members_reply, members), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_add_members_reply_layout = {sizeof (struct maitred_add_members_reply), 2, maitred_add_members_reply_fields};
MAITRE_FIELDS maitred_remove_member_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_remove_member_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_remove_member_request, login), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_remove_member_request, member), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_remove_member_request_layout = {sizeof (struct maitred_remove_member_request), 3, maitred_remove_member_request_fields};
MAITRE_FIELDS maitred_list_members_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_list_members_request, provider), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_members_request_layout = {sizeof (struct maitred_list_members_request), 1, maitred_list_members_request_fields};
MAITRE_FIELDS maitred_list_members_reply_fields[] = {
    {1, sizeof (struct maitred_member), offsetof (struct maitred_list_members_reply, members), offsetof (struct maitred_list_members_reply, members_count), &maitred_member_layout},
    {2, sizeof (bool), offsetof (struct maitred_list_members_reply, any_staff), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_members_reply_layout = {sizeof (struct maitred_list_members_reply), 2, maitred_list_members_reply_fields};
MAITRE_FIELDS maitred_missing_member_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_missing_member, member), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_member_role), offsetof (struct maitred_missing_member, role), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_missing_member, last_ms), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_missing_member, times), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_missing_member_layout = {sizeof (struct maitred_missing_member), 4, maitred_missing_member_fields};
MAITRE_FIELDS maitred_list_missing_members_reply_fields[] = {
    {1, sizeof (struct maitred_missing_member), offsetof (struct maitred_list_missing_members_reply, members), offsetof (struct maitred_list_missing_members_reply, members_count), &maitred_missing_member_layout},
};
MAITRE_LAYOUT maitred_list_missing_members_reply_layout = {sizeof (struct maitred_list_missing_members_reply), 1, maitred_list_missing_members_reply_fields};
MAITRE_FIELDS maitred_avail_query_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_avail_query, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_query, first), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_avail_query, count), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_avail_query_layout = {sizeof (struct maitred_avail_query), 3, maitred_avail_query_fields};
MAITRE_FIELDS maitred_avail_check_request_fields[] = {
    {1, sizeof (struct maitred_avail_query), offsetof (struct maitred_avail_check_request, queries), offsetof (struct maitred_avail_check_request, queries_count), &maitred_avail_query_layout},
};
MAITRE_LAYOUT maitred_avail_check_request_layout = {sizeof (struct maitred_avail_check_request), 1, maitred_avail_check_request_fields};
MAITRE_FIELDS maitred_avail_row_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_avail_row, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_row, bucket), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_avail_row, total), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_avail_row, held), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_avail_row, confirmed), MAITRE_ALONE, NULL},
    {6, sizeof (uint32_t), offsetof (struct maitred_avail_row, waiting), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_avail_row, price_minor), offsetof (struct maitred_avail_row, has_price_minor), NULL},
    {8, sizeof (uint32_t), offsetof (struct maitred_avail_row, free), offsetof (struct maitred_avail_row, has_free), NULL},
    {9, sizeof (bool), offsetof (struct maitred_avail_row, shut), offsetof (struct maitred_avail_row, has_shut), NULL},
};
MAITRE_LAYOUT maitred_avail_row_layout = {sizeof (struct maitred_avail_row), 9, maitred_avail_row_fields};
MAITRE_FIELDS maitred_avail_check_reply_fields[] = {
    {1, sizeof (struct maitred_avail_row), offsetof (struct maitred_avail_check_reply, rows), offsetof (struct maitred_avail_check_reply, rows_count), &maitred_avail_row_layout},
};
MAITRE_LAYOUT maitred_avail_check_reply_layout = {sizeof (struct maitred_avail_check_reply), 1, maitred_avail_check_reply_fields};
MAITRE_FIELDS maitred_avail_list_free_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_avail_list_free_request, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_request, first), offsetof (struct maitred_avail_list_free_request, has_first), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_request, last), offsetof (struct maitred_avail_list_free_request, has_last), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_request, quantity), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_request, limit), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_avail_list_free_request_layout = {sizeof (struct maitred_avail_list_free_request), 5, maitred_avail_list_free_request_fields};
MAITRE_FIELDS maitred_avail_list_free_reply_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_reply, buckets), offsetof (struct maitred_avail_list_free_reply, buckets_count), NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_list_free_reply, next), offsetof (struct maitred_avail_list_free_reply, has_next), NULL},
};
MAITRE_LAYOUT maitred_avail_list_free_reply_layout = {sizeof (struct maitred_avail_list_free_reply), 2, maitred_avail_list_free_reply_fields};
MAITRE_FIELDS maitred_avail_find_common_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_avail_find_common_request, offers), offsetof (struct maitred_avail_find_common_request, offers_count), NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_find_common_request, first), offsetof (struct maitred_avail_find_common_request, has_first), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_avail_find_common_request, count), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_avail_find_common_request, quantity), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_avail_find_common_request_layout = {sizeof (struct maitred_avail_find_common_request), 4, maitred_avail_find_common_request_fields};
MAITRE_FIELDS maitred_avail_find_common_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_avail_find_common_reply, found), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_avail_find_common_reply, first), offsetof (struct maitred_avail_find_common_reply, has_first), NULL},
};
MAITRE_LAYOUT maitred_avail_find_common_reply_layout = {sizeof (struct maitred_avail_find_common_reply), 2, maitred_avail_find_common_reply_fields};
MAITRE_FIELDS maitred_reserve_create_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_create_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_mode), offsetof (struct maitred_reserve_create_request, mode), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reserve_create_request, items), offsetof (struct maitred_reserve_create_request, items_count), &maitred_reserve_item_layout},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_reserve_create_request, customer), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_reserve_create_request, hold_ttl_ms), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_create_request, note), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_reserve_create_request, email), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_create_request_layout = {sizeof (struct maitred_reserve_create_request), 7, maitred_reserve_create_request_fields};
MAITRE_FIELDS maitred_reserve_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_reply, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_reserve_state), offsetof (struct maitred_reserve_reply, state), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_reserve_reply, version), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_reserve_reply, total_minor), offsetof (struct maitred_reserve_reply, has_total_minor), NULL},
    {5, sizeof (const char *), offsetof (struct maitred_reserve_reply, currency), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_reserve_reply, hold_expires_ms), offsetof (struct maitred_reserve_reply, has_hold_expires_ms), NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_reserve_reply, fee_minor), offsetof (struct maitred_reserve_reply, has_fee_minor), NULL},
    {8, sizeof (bool), offsetof (struct maitred_reserve_reply, hold_cut), offsetof (struct maitred_reserve_reply, has_hold_cut), NULL},
    {9, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reserve_reply, stage), MAITRE_ALONE, NULL},
    {10, sizeof (uint64_t), offsetof (struct maitred_reserve_reply, place), offsetof (struct maitred_reserve_reply, has_place), NULL},
    {11, sizeof (const char *), offsetof (struct maitred_reserve_reply, reference), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_reply_layout = {sizeof (struct maitred_reserve_reply), 12, maitred_reserve_reply_fields};
MAITRE_FIELDS maitred_reserve_confirm_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_confirm_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reserve_confirm_request, items), offsetof (struct maitred_reserve_confirm_request, items_count), &maitred_reserve_item_layout},
    {3, sizeof (uint64_t), offsetof (struct maitred_reserve_confirm_request, version), offsetof (struct maitred_reserve_confirm_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_reserve_confirm_request_layout = {sizeof (struct maitred_reserve_confirm_request), 3, maitred_reserve_confirm_request_fields};
MAITRE_FIELDS maitred_reserve_release_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_release_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reserve_release_request, version), offsetof (struct maitred_reserve_release_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_reserve_release_request_layout = {sizeof (struct maitred_reserve_release_request), 2, maitred_reserve_release_request_fields};
MAITRE_FIELDS maitred_reserve_cancel_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_cancel_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reserve_cancel_request, version), offsetof (struct maitred_reserve_cancel_request, has_version), NULL},
    {10, sizeof (bool), offsetof (struct maitred_reserve_cancel_request, waive_fee), offsetof (struct maitred_reserve_cancel_request, has_waive_fee), NULL},
};
MAITRE_LAYOUT maitred_reserve_cancel_request_layout = {sizeof (struct maitred_reserve_cancel_request), 3, maitred_reserve_cancel_request_fields};
MAITRE_FIELDS maitred_reserve_move_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_move_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_reserve_item), offsetof (struct maitred_reserve_move_request, items), offsetof (struct maitred_reserve_move_request, items_count), &maitred_reserve_item_layout},
    {3, sizeof (uint64_t), offsetof (struct maitred_reserve_move_request, version), offsetof (struct maitred_reserve_move_request, has_version), NULL},
    {10, sizeof (bool), offsetof (struct maitred_reserve_move_request, waive_fee), offsetof (struct maitred_reserve_move_request, has_waive_fee), NULL},
};
MAITRE_LAYOUT maitred_reserve_move_request_layout = {sizeof (struct maitred_reserve_move_request), 4, maitred_reserve_move_request_fields};
MAITRE_FIELDS maitred_reserve_get_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_get_request, reservation), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_get_request_layout = {sizeof (struct maitred_reserve_get_request), 1, maitred_reserve_get_request_fields};
MAITRE_FIELDS maitred_reserve_get_reply_fields[] = {
    {1, sizeof (struct maitred_reservation), offsetof (struct maitred_reserve_get_reply, reservation), MAITRE_ALONE, &maitred_reservation_layout},
};
MAITRE_LAYOUT maitred_reserve_get_reply_layout = {sizeof (struct maitred_reserve_get_reply), 1, maitred_reserve_get_reply_fields};
MAITRE_FIELDS maitred_reserve_list_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_list_request, customer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_reserve_list_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitre_reserve_state), offsetof (struct maitred_reserve_list_request, state), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_reserve_list_request, page_size), offsetof (struct maitred_reserve_list_request, has_page_size), NULL},
    {5, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_list_request, page_token), MAITRE_ALONE, NULL},
    {6, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_reserve_list_request, stage), MAITRE_ALONE, NULL},
    {7, sizeof (enum maitred_reserve_guests), offsetof (struct maitred_reserve_list_request, guests), MAITRE_ALONE, NULL},
    {8, sizeof (uint32_t), offsetof (struct maitred_reserve_list_request, day), offsetof (struct maitred_reserve_list_request, has_day), NULL},
    {9, sizeof (const char *), offsetof (struct maitred_reserve_list_request, find), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_list_request, after), offsetof (struct maitred_reserve_list_request, after_count), NULL},
};
MAITRE_LAYOUT maitred_reserve_list_request_layout = {sizeof (struct maitred_reserve_list_request), 10, maitred_reserve_list_request_fields};
MAITRE_FIELDS maitred_reserve_list_reply_fields[] = {
    {1, sizeof (struct maitred_reservation), offsetof (struct maitred_reserve_list_reply, reservations), offsetof (struct maitred_reserve_list_reply, reservations_count), &maitred_reservation_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_list_reply, page_token), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_reserve_list_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_list_reply_layout = {sizeof (struct maitred_reserve_list_reply), 3, maitred_reserve_list_reply_fields};
MAITRE_FIELDS maitred_reserve_prolong_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_prolong_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_reserve_prolong_request, hold_ttl_ms), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_reserve_prolong_request, version), offsetof (struct maitred_reserve_prolong_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_reserve_prolong_request_layout = {sizeof (struct maitred_reserve_prolong_request), 3, maitred_reserve_prolong_request_fields};
MAITRE_FIELDS maitred_reserve_decide_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_decide_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_reserve_decision), offsetof (struct maitred_reserve_decide_request, decision), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_reserve_decide_request, version), offsetof (struct maitred_reserve_decide_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_reserve_decide_request_layout = {sizeof (struct maitred_reserve_decide_request), 3, maitred_reserve_decide_request_fields};
MAITRE_FIELDS maitred_reserve_attend_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_attend_request, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_reserve_attend_request, version), offsetof (struct maitred_reserve_attend_request, has_version), NULL},
};
MAITRE_LAYOUT maitred_reserve_attend_request_layout = {sizeof (struct maitred_reserve_attend_request), 2, maitred_reserve_attend_request_fields};
MAITRE_FIELDS maitred_reserve_guest_key_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_guest_key_request, reservation), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_guest_key_request_layout = {sizeof (struct maitred_reserve_guest_key_request), 1, maitred_reserve_guest_key_request_fields};
MAITRE_FIELDS maitred_reserve_guest_key_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_reserve_guest_key_reply, reservation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_reserve_guest_key_reply, customer), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_reserve_guest_key_reply, token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_reserve_guest_key_reply_layout = {sizeof (struct maitred_reserve_guest_key_reply), 3, maitred_reserve_guest_key_reply_fields};
MAITRE_FIELDS maitred_order_quote_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_quote_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_order_line), offsetof (struct maitred_order_quote_request, lines), offsetof (struct maitred_order_quote_request, lines_count), &maitred_order_line_layout},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_order_quote_request, order), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_order_quote_request, postcode), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_order_quote_request_layout = {sizeof (struct maitred_order_quote_request), 4, maitred_order_quote_request_fields};
MAITRE_FIELDS maitred_order_quote_line_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_quote_line, offer), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_order_quote_line, quantity), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_order_quote_line, unit_price_minor), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_order_quote_line, line_minor), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_order_quote_line, available), MAITRE_ALONE, NULL},
    {6, sizeof (bool), offsetof (struct maitred_order_quote_line, orderable), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_order_quote_line, options), offsetof (struct maitred_order_quote_line, options_count), NULL},
};
MAITRE_LAYOUT maitred_order_quote_line_layout = {sizeof (struct maitred_order_quote_line), 7, maitred_order_quote_line_fields};
MAITRE_FIELDS maitred_order_quote_reply_fields[] = {
    {1, sizeof (struct maitred_order_quote_line), offsetof (struct maitred_order_quote_reply, lines), offsetof (struct maitred_order_quote_reply, lines_count), &maitred_order_quote_line_layout},
    {2, sizeof (uint64_t), offsetof (struct maitred_order_quote_reply, total_minor), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_order_quote_reply, currency), MAITRE_ALONE, NULL},
    {4, sizeof (bool), offsetof (struct maitred_order_quote_reply, orderable), MAITRE_ALONE, NULL},
    {5, sizeof (int64_t), offsetof (struct maitred_order_quote_reply, difference_minor), offsetof (struct maitred_order_quote_reply, has_difference_minor), NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_order_quote_reply, version), offsetof (struct maitred_order_quote_reply, has_version), NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_order_quote_reply, opens_ms), offsetof (struct maitred_order_quote_reply, has_opens_ms), NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_order_quote_reply, delivery_minor), offsetof (struct maitred_order_quote_reply, has_delivery_minor), NULL},
};
MAITRE_LAYOUT maitred_order_quote_reply_layout = {sizeof (struct maitred_order_quote_reply), 8, maitred_order_quote_reply_fields};
MAITRE_FIELDS maitred_order_place_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_place_request, order), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_order_place_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_order_line), offsetof (struct maitred_order_place_request, lines), offsetof (struct maitred_order_place_request, lines_count), &maitred_order_line_layout},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_order_place_request, customer), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_order_place_request, address), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_order_place_request, note), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_order_place_request, postcode), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_order_place_request, delivery_minor), offsetof (struct maitred_order_place_request, has_delivery_minor), NULL},
};
MAITRE_LAYOUT maitred_order_place_request_layout = {sizeof (struct maitred_order_place_request), 8, maitred_order_place_request_fields};
MAITRE_FIELDS maitred_order_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_reply, order), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_order_state), offsetof (struct maitred_order_reply, state), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_order_reply, version), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_order_reply, total_minor), offsetof (struct maitred_order_reply, has_total_minor), NULL},
    {5, sizeof (const char *), offsetof (struct maitred_order_reply, currency), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_order_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_order_reply_layout = {sizeof (struct maitred_order_reply), 6, maitred_order_reply_fields};
MAITRE_FIELDS maitred_order_advance_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_advance_request, order), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitre_order_event), offsetof (struct maitred_order_advance_request, event), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_order_advance_request, note), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_order_advance_request, version), offsetof (struct maitred_order_advance_request, has_version), NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_order_advance_request, promised_ms), offsetof (struct maitred_order_advance_request, has_promised_ms), NULL},
};
MAITRE_LAYOUT maitred_order_advance_request_layout = {sizeof (struct maitred_order_advance_request), 5, maitred_order_advance_request_fields};
MAITRE_FIELDS maitred_order_get_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_get_request, order), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_order_get_request_layout = {sizeof (struct maitred_order_get_request), 1, maitred_order_get_request_fields};
MAITRE_FIELDS maitred_order_get_reply_fields[] = {
    {1, sizeof (struct maitred_order), offsetof (struct maitred_order_get_reply, order), MAITRE_ALONE, &maitred_order_layout},
};
MAITRE_LAYOUT maitred_order_get_reply_layout = {sizeof (struct maitred_order_get_reply), 1, maitred_order_get_reply_fields};
MAITRE_FIELDS maitred_order_list_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_list_request, customer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_order_list_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_order_list_request, courier), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitre_order_state), offsetof (struct maitred_order_list_request, state), MAITRE_ALONE, NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_order_list_request, page_size), offsetof (struct maitred_order_list_request, has_page_size), NULL},
    {6, sizeof (struct maitre_bytes), offsetof (struct maitred_order_list_request, page_token), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_order_list_request, after), offsetof (struct maitred_order_list_request, after_count), NULL},
};
MAITRE_LAYOUT maitred_order_list_request_layout = {sizeof (struct maitred_order_list_request), 7, maitred_order_list_request_fields};
MAITRE_FIELDS maitred_order_list_reply_fields[] = {
    {1, sizeof (struct maitred_order), offsetof (struct maitred_order_list_reply, orders), offsetof (struct maitred_order_list_reply, orders_count), &maitred_order_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_order_list_reply, page_token), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_order_list_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_order_list_reply_layout = {sizeof (struct maitred_order_list_reply), 3, maitred_order_list_reply_fields};
MAITRE_FIELDS maitred_order_change_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_order_change_request, order), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_order_change_request, version), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_order_line), offsetof (struct maitred_order_change_request, lines), offsetof (struct maitred_order_change_request, lines_count), &maitred_order_line_layout},
    {4, sizeof (uint64_t), offsetof (struct maitred_order_change_request, total_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_order_change_request_layout = {sizeof (struct maitred_order_change_request), 4, maitred_order_change_request_fields};
MAITRE_FIELDS maitred_events_read_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_events_read_request, about), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_events_read_request, all), offsetof (struct maitred_events_read_request, has_all), NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_events_read_request, customer), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_feed_kind), offsetof (struct maitred_events_read_request, kinds), offsetof (struct maitred_events_read_request, kinds_count), NULL},
    {5, sizeof (struct maitre_bytes), offsetof (struct maitred_events_read_request, cursor), MAITRE_ALONE, NULL},
    {6, sizeof (bool), offsetof (struct maitred_events_read_request, oldest), offsetof (struct maitred_events_read_request, has_oldest), NULL},
    {7, sizeof (uint32_t), offsetof (struct maitred_events_read_request, limit), MAITRE_ALONE, NULL},
    {8, sizeof (uint32_t), offsetof (struct maitred_events_read_request, wait_ms), offsetof (struct maitred_events_read_request, has_wait_ms), NULL},
};
MAITRE_LAYOUT maitred_events_read_request_layout = {sizeof (struct maitred_events_read_request), 8, maitred_events_read_request_fields};
MAITRE_FIELDS maitred_feed_event_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_feed_event, seq), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_feed_event, at_ms), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_feed_kind), offsetof (struct maitred_feed_event, kind), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_feed_event, entity), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_feed_event, version), MAITRE_ALONE, NULL},
    {6, sizeof (enum maitred_offer_state), offsetof (struct maitred_feed_event, offer_state), MAITRE_ALONE, NULL},
    {7, sizeof (enum maitre_reserve_state), offsetof (struct maitred_feed_event, reservation_state), MAITRE_ALONE, NULL},
    {8, sizeof (enum maitre_order_state), offsetof (struct maitred_feed_event, order_state), MAITRE_ALONE, NULL},
    {9, sizeof (struct maitre_id), offsetof (struct maitred_feed_event, providers), offsetof (struct maitred_feed_event, providers_count), NULL},
    {10, sizeof (struct maitre_id), offsetof (struct maitred_feed_event, customer), MAITRE_ALONE, NULL},
    {11, sizeof (struct maitre_id), offsetof (struct maitred_feed_event, actor), MAITRE_ALONE, NULL},
    {12, sizeof (struct maitre_id), offsetof (struct maitred_feed_event, request), MAITRE_ALONE, NULL},
    {13, sizeof (struct maitre_bytes), offsetof (struct maitred_feed_event, cursor), MAITRE_ALONE, NULL},
    {14, sizeof (uint32_t), offsetof (struct maitred_feed_event, first), offsetof (struct maitred_feed_event, has_first), NULL},
    {15, sizeof (uint32_t), offsetof (struct maitred_feed_event, last), offsetof (struct maitred_feed_event, has_last), NULL},
    {20, sizeof (enum maitred_reserve_stage), offsetof (struct maitred_feed_event, reservation_stage), MAITRE_ALONE, NULL},
    {21, sizeof (enum maitred_pay_state), offsetof (struct maitred_feed_event, payment_state), MAITRE_ALONE, NULL},
    {22, sizeof (uint64_t), offsetof (struct maitred_feed_event, receipt), offsetof (struct maitred_feed_event, has_receipt), NULL},
};
MAITRE_LAYOUT maitred_feed_event_layout = {sizeof (struct maitred_feed_event), 18, maitred_feed_event_fields};
MAITRE_FIELDS maitred_events_read_reply_fields[] = {
    {1, sizeof (struct maitred_feed_event), offsetof (struct maitred_events_read_reply, events), offsetof (struct maitred_events_read_reply, events_count), &maitred_feed_event_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_events_read_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_events_read_reply_layout = {sizeof (struct maitred_events_read_reply), 2, maitred_events_read_reply_fields};
MAITRE_FIELDS maitred_events_tell_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_events_tell_request, to), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_events_tell_request, shard), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_events_tell_request, principals), offsetof (struct maitred_events_tell_request, principals_count), NULL},
};
MAITRE_LAYOUT maitred_events_tell_request_layout = {sizeof (struct maitred_events_tell_request), 3, maitred_events_tell_request_fields};
MAITRE_FIELDS maitred_events_tell_reply_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_events_tell_reply, news), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_events_tell_reply_layout = {sizeof (struct maitred_events_tell_reply), 1, maitred_events_tell_reply_fields};
MAITRE_FIELDS maitred_events_places_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_events_places_request, principal), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_events_places_request_layout = {sizeof (struct maitred_events_places_request), 1, maitred_events_places_request_fields};
MAITRE_FIELDS maitred_events_places_reply_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_events_places_reply, shards), offsetof (struct maitred_events_places_reply, shards_count), NULL},
    {2, sizeof (bool), offsetof (struct maitred_events_places_reply, told), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_events_places_reply_layout = {sizeof (struct maitred_events_places_reply), 2, maitred_events_places_reply_fields};
MAITRE_FIELDS maitred_actor_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_actor, principal), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_principal_kind), offsetof (struct maitred_actor, kind), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_actor, roles), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_actor_layout = {sizeof (struct maitred_actor), 3, maitred_actor_fields};
MAITRE_FIELDS maitred_txn_news_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_txn_news, to), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_txn_news, from), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_txn_news, version), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_txn_news, attempt), offsetof (struct maitred_txn_news, has_attempt), NULL},
    {5, sizeof (enum maitre_reserve_state), offsetof (struct maitred_txn_news, state), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_txn_news, hold_expires_ms), offsetof (struct maitred_txn_news, has_hold_expires_ms), NULL},
    {7, sizeof (struct maitre_id), offsetof (struct maitred_txn_news, actor), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_txn_news, taken), offsetof (struct maitred_txn_news, has_taken), NULL},
    {9, sizeof (struct maitre_id), offsetof (struct maitred_txn_news, customer), MAITRE_ALONE, NULL},
    {10, sizeof (uint64_t), offsetof (struct maitred_txn_news, fee_minor), offsetof (struct maitred_txn_news, has_fee_minor), NULL},
};
MAITRE_LAYOUT maitred_txn_news_layout = {sizeof (struct maitred_txn_news), 10, maitred_txn_news_fields};
MAITRE_FIELDS maitred_txn_prepare_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_txn_prepare_request, part), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_txn_prepare_request, whole), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_txn_prepare_request, attempt), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_txn_prepare_request, request_id), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitred_actor), offsetof (struct maitred_txn_prepare_request, actor), MAITRE_ALONE, &maitred_actor_layout},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_txn_prepare_request, customer), MAITRE_ALONE, NULL},
    {7, sizeof (bool), offsetof (struct maitred_txn_prepare_request, hold), MAITRE_ALONE, NULL},
    {8, sizeof (struct maitred_reserve_item), offsetof (struct maitred_txn_prepare_request, items), offsetof (struct maitred_txn_prepare_request, items_count), &maitred_reserve_item_layout},
    {9, sizeof (struct maitred_txn_news), offsetof (struct maitred_txn_prepare_request, present), MAITRE_POINTER, &maitred_txn_news_layout},
    {10, sizeof (bool), offsetof (struct maitred_txn_prepare_request, waive_fee), offsetof (struct maitred_txn_prepare_request, has_waive_fee), NULL},
    {11, sizeof (bool), offsetof (struct maitred_txn_prepare_request, asks), offsetof (struct maitred_txn_prepare_request, has_asks), NULL},
    {12, sizeof (uint64_t), offsetof (struct maitred_txn_prepare_request, answer_ms), offsetof (struct maitred_txn_prepare_request, has_answer_ms), NULL},
};
MAITRE_LAYOUT maitred_txn_prepare_request_layout = {sizeof (struct maitred_txn_prepare_request), 12, maitred_txn_prepare_request_fields};
MAITRE_FIELDS maitred_txn_prepare_reply_fields[] = {
    {1, sizeof (struct maitred_reservation_part), offsetof (struct maitred_txn_prepare_reply, part), MAITRE_ALONE, &maitred_reservation_part_layout},
};
MAITRE_LAYOUT maitred_txn_prepare_reply_layout = {sizeof (struct maitred_txn_prepare_reply), 1, maitred_txn_prepare_reply_fields};
MAITRE_FIELDS maitred_txn_follow_request_fields[] = {
    {1, sizeof (struct maitred_txn_news), offsetof (struct maitred_txn_follow_request, news), offsetof (struct maitred_txn_follow_request, news_count), &maitred_txn_news_layout},
    {2, sizeof (struct maitred_reservation_part), offsetof (struct maitred_txn_follow_request, part), MAITRE_POINTER, &maitred_reservation_part_layout},
};
MAITRE_LAYOUT maitred_txn_follow_request_layout = {sizeof (struct maitred_txn_follow_request), 2, maitred_txn_follow_request_fields};
MAITRE_FIELDS maitred_txn_follow_reply_fields[] = {
    {1, sizeof (struct maitred_txn_news), offsetof (struct maitred_txn_follow_reply, news), offsetof (struct maitred_txn_follow_reply, news_count), &maitred_txn_news_layout},
};
MAITRE_LAYOUT maitred_txn_follow_reply_layout = {sizeof (struct maitred_txn_follow_reply), 1, maitred_txn_follow_reply_fields};
MAITRE_FIELDS maitred_txn_settle_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_txn_settle_request, whole), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_txn_settle_request, part), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_txn_settle_request, attempt), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_txn_settle_request_layout = {sizeof (struct maitred_txn_settle_request), 3, maitred_txn_settle_request_fields};
MAITRE_FIELDS maitred_txn_settle_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_txn_settle_reply, decided), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_txn_settle_reply_layout = {sizeof (struct maitred_txn_settle_reply), 1, maitred_txn_settle_reply_fields};
MAITRE_FIELDS maitred_txn_look_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_txn_look_request, customer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_reserve_item), offsetof (struct maitred_txn_look_request, items), offsetof (struct maitred_txn_look_request, items_count), &maitred_reserve_item_layout},
    {3, sizeof (bool), offsetof (struct maitred_txn_look_request, guest), offsetof (struct maitred_txn_look_request, has_guest), NULL},
};
MAITRE_LAYOUT maitred_txn_look_request_layout = {sizeof (struct maitred_txn_look_request), 3, maitred_txn_look_request_fields};
MAITRE_FIELDS maitred_txn_look_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_txn_look_reply, free), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_txn_look_reply_layout = {sizeof (struct maitred_txn_look_reply), 1, maitred_txn_look_reply_fields};
MAITRE_FIELDS maitred_txn_try_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_txn_try_request, reservation), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_txn_try_request_layout = {sizeof (struct maitred_txn_try_request), 1, maitred_txn_try_request_fields};
MAITRE_FIELDS maitred_txn_try_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_txn_try_reply, held), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_txn_try_reply_layout = {sizeof (struct maitred_txn_try_reply), 1, maitred_txn_try_reply_fields};
MAITRE_FIELDS maitred_outcome_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_outcome_request, request_id), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_outcome_request, principal), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_outcome_request_layout = {sizeof (struct maitred_outcome_request), 2, maitred_outcome_request_fields};
MAITRE_FIELDS maitred_outcome_reply_fields[] = {
    {1, sizeof (enum maitre_outcome_state), offsetof (struct maitred_outcome_reply, state), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_outcome_reply, status), offsetof (struct maitred_outcome_reply, has_status), NULL},
    {3, sizeof (const char *), offsetof (struct maitred_outcome_reply, reason), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_bytes), offsetof (struct maitred_outcome_reply, body), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_outcome_reply_layout = {sizeof (struct maitred_outcome_reply), 4, maitred_outcome_reply_fields};
MAITRE_FIELDS maitred_take_key_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_take_key_request, key), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_take_key_request, print), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_take_key_request_layout = {sizeof (struct maitred_take_key_request), 2, maitred_take_key_request_fields};
MAITRE_FIELDS maitred_take_key_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_take_key_reply, request), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_take_key_reply_layout = {sizeof (struct maitred_take_key_reply), 1, maitred_take_key_reply_fields};
MAITRE_FIELDS maitred_find_person_request_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_find_person_request, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_find_person_request_layout = {sizeof (struct maitred_find_person_request), 1, maitred_find_person_request_fields};
MAITRE_FIELDS maitred_find_person_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_find_person_reply, person), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_find_person_reply, login), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_find_person_reply, name), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_find_person_reply, conversation), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_find_person_reply_layout = {sizeof (struct maitred_find_person_reply), 4, maitred_find_person_reply_fields};
MAITRE_FIELDS maitred_new_talker_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_new_talker, login), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_new_talker, person), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_new_talker_layout = {sizeof (struct maitred_new_talker), 2, maitred_new_talker_fields};
MAITRE_FIELDS maitred_start_conversation_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_start_conversation_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_new_talker), offsetof (struct maitred_start_conversation_request, people), offsetof (struct maitred_start_conversation_request, people_count), &maitred_new_talker_layout},
    {3, sizeof (const char *), offsetof (struct maitred_start_conversation_request, title), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_start_conversation_request, login), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_start_conversation_request_layout = {sizeof (struct maitred_start_conversation_request), 4, maitred_start_conversation_request_fields};
MAITRE_FIELDS maitred_conversation_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_conversation_reply, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_conversation_reply, version), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_conversation_reply, last), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_conversation_reply, people), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_conversation_reply_layout = {sizeof (struct maitred_conversation_reply), 4, maitred_conversation_reply_fields};
MAITRE_FIELDS maitred_add_people_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_add_people_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitred_new_talker), offsetof (struct maitred_add_people_request, people), offsetof (struct maitred_add_people_request, people_count), &maitred_new_talker_layout},
};
MAITRE_LAYOUT maitred_add_people_request_layout = {sizeof (struct maitred_add_people_request), 2, maitred_add_people_request_fields};
MAITRE_FIELDS maitred_leave_conversation_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_leave_conversation_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_leave_conversation_request, person), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_leave_conversation_request_layout = {sizeof (struct maitred_leave_conversation_request), 2, maitred_leave_conversation_request_fields};
MAITRE_FIELDS maitred_send_message_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_send_message_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_send_message_request, text), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_send_message_request_layout = {sizeof (struct maitred_send_message_request), 2, maitred_send_message_request_fields};
MAITRE_FIELDS maitred_send_message_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_send_message_reply, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_send_message_reply, number), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_send_message_reply, at_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_send_message_reply_layout = {sizeof (struct maitred_send_message_reply), 3, maitred_send_message_reply_fields};
MAITRE_FIELDS maitred_ack_messages_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_ack_messages_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_ack_messages_request, read), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_ack_messages_request_layout = {sizeof (struct maitred_ack_messages_request), 2, maitred_ack_messages_request_fields};
MAITRE_FIELDS maitred_ack_messages_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_ack_messages_reply, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_ack_messages_reply, read), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_ack_messages_reply_layout = {sizeof (struct maitred_ack_messages_reply), 2, maitred_ack_messages_reply_fields};
MAITRE_FIELDS maitred_read_messages_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_read_messages_request, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_read_messages_request, after), offsetof (struct maitred_read_messages_request, has_after), NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_read_messages_request, before), offsetof (struct maitred_read_messages_request, has_before), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_read_messages_request, limit), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_read_messages_request_layout = {sizeof (struct maitred_read_messages_request), 4, maitred_read_messages_request_fields};
MAITRE_FIELDS maitred_read_messages_reply_fields[] = {
    {1, sizeof (struct maitred_message), offsetof (struct maitred_read_messages_reply, messages), offsetof (struct maitred_read_messages_reply, messages_count), &maitred_message_layout},
    {2, sizeof (uint64_t), offsetof (struct maitred_read_messages_reply, first), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_read_messages_reply, last), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_read_messages_reply, read), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_read_messages_reply, read_by_all), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_bytes), offsetof (struct maitred_read_messages_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_read_messages_reply_layout = {sizeof (struct maitred_read_messages_reply), 6, maitred_read_messages_reply_fields};
MAITRE_FIELDS maitred_get_conversation_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_get_conversation_request, conversation), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_get_conversation_request_layout = {sizeof (struct maitred_get_conversation_request), 1, maitred_get_conversation_request_fields};
MAITRE_FIELDS maitred_conversation_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_conversation, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_conversation, pair), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_conversation, title), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_conversation, version), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitre_id), offsetof (struct maitred_conversation, started_by), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_conversation, created_ms), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_conversation, first), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_conversation, last), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_conversation, changed_ms), MAITRE_ALONE, NULL},
    {10, sizeof (uint64_t), offsetof (struct maitred_conversation, people), MAITRE_ALONE, NULL},
    {11, sizeof (uint64_t), offsetof (struct maitred_conversation, oldest_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_conversation_layout = {sizeof (struct maitred_conversation), 11, maitred_conversation_fields};
MAITRE_FIELDS maitred_get_conversation_reply_fields[] = {
    {1, sizeof (struct maitred_conversation), offsetof (struct maitred_get_conversation_reply, conversation), MAITRE_ALONE, &maitred_conversation_layout},
    {2, sizeof (struct maitred_talker), offsetof (struct maitred_get_conversation_reply, people), offsetof (struct maitred_get_conversation_reply, people_count), &maitred_talker_layout},
};
MAITRE_LAYOUT maitred_get_conversation_reply_layout = {sizeof (struct maitred_get_conversation_reply), 2, maitred_get_conversation_reply_fields};
MAITRE_FIELDS maitred_list_conversations_request_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_list_conversations_request, page_size), offsetof (struct maitred_list_conversations_request, has_page_size), NULL},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_list_conversations_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_conversations_request_layout = {sizeof (struct maitred_list_conversations_request), 2, maitred_list_conversations_request_fields};
MAITRE_FIELDS maitred_talk_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_talk, conversation), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_talk, pair), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_talk, title), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_talk, logins), offsetof (struct maitred_talk, logins_count), NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_talk, people), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_talk, unread), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_talk, changed_ms), MAITRE_ALONE, NULL},
    {8, sizeof (struct maitred_message), offsetof (struct maitred_talk, latest), MAITRE_POINTER, &maitred_message_layout},
};
MAITRE_LAYOUT maitred_talk_layout = {sizeof (struct maitred_talk), 8, maitred_talk_fields};
MAITRE_FIELDS maitred_list_conversations_reply_fields[] = {
    {1, sizeof (struct maitred_talk), offsetof (struct maitred_list_conversations_reply, conversations), offsetof (struct maitred_list_conversations_reply, conversations_count), &maitred_talk_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_list_conversations_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_conversations_reply_layout = {sizeof (struct maitred_list_conversations_reply), 2, maitred_list_conversations_reply_fields};
MAITRE_FIELDS maitred_work_lead_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_lead_request, worker), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_work_lead_request, for_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_lead_request_layout = {sizeof (struct maitred_work_lead_request), 2, maitred_work_lead_request_fields};
MAITRE_FIELDS maitred_work_lead_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_work_lead_reply, leads), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_work_lead_reply, for_ms), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_lead_reply_layout = {sizeof (struct maitred_work_lead_reply), 2, maitred_work_lead_reply_fields};
MAITRE_FIELDS maitred_work_open_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_open_request, about), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_work_open_request, after), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_open_request_layout = {sizeof (struct maitred_work_open_request), 2, maitred_work_open_request_fields};
MAITRE_FIELDS maitred_task_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_task, task), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_task_kind), offsetof (struct maitred_task, kind), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_task, provider), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_task, about), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_task, due_ms), MAITRE_ALONE, NULL},
    {6, sizeof (uint32_t), offsetof (struct maitred_task, attempts), MAITRE_ALONE, NULL},
    {7, sizeof (struct maitre_id), offsetof (struct maitred_task, hook), MAITRE_ALONE, NULL},
    {8, sizeof (struct maitre_bytes), offsetof (struct maitred_task, data), MAITRE_ALONE, NULL},
    {9, sizeof (const char *), offsetof (struct maitred_task, error), MAITRE_ALONE, NULL},
    {10, sizeof (bool), offsetof (struct maitred_task, dead), offsetof (struct maitred_task, has_dead), NULL},
};
MAITRE_LAYOUT maitred_task_layout = {sizeof (struct maitred_task), 10, maitred_task_fields};
MAITRE_FIELDS maitred_work_open_reply_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_work_open_reply, version), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_work_open_reply, cursor), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitred_task), offsetof (struct maitred_work_open_reply, tasks), offsetof (struct maitred_work_open_reply, tasks_count), &maitred_task_layout},
    {4, sizeof (bool), offsetof (struct maitred_work_open_reply, more), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_open_reply_layout = {sizeof (struct maitred_work_open_reply), 4, maitred_work_open_reply_fields};
MAITRE_FIELDS maitred_work_save_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_save_request, about), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_work_save_request, version), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_work_save_request, cursor), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitred_task), offsetof (struct maitred_work_save_request, tasks), offsetof (struct maitred_work_save_request, tasks_count), &maitred_task_layout},
    {5, sizeof (struct maitre_id), offsetof (struct maitred_work_save_request, done), offsetof (struct maitred_work_save_request, done_count), NULL},
};
MAITRE_LAYOUT maitred_work_save_request_layout = {sizeof (struct maitred_work_save_request), 5, maitred_work_save_request_fields};
MAITRE_FIELDS maitred_work_save_reply_fields[] = {
    {1, sizeof (uint64_t), offsetof (struct maitred_work_save_reply, version), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_save_reply_layout = {sizeof (struct maitred_work_save_reply), 1, maitred_work_save_reply_fields};
MAITRE_FIELDS maitred_work_list_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_list_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_work_list_request, dead), offsetof (struct maitred_work_list_request, has_dead), NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_work_list_request, page_size), offsetof (struct maitred_work_list_request, has_page_size), NULL},
    {4, sizeof (struct maitre_bytes), offsetof (struct maitred_work_list_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_list_request_layout = {sizeof (struct maitred_work_list_request), 4, maitred_work_list_request_fields};
MAITRE_FIELDS maitred_work_list_reply_fields[] = {
    {1, sizeof (struct maitred_task), offsetof (struct maitred_work_list_reply, tasks), offsetof (struct maitred_work_list_reply, tasks_count), &maitred_task_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_work_list_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_list_reply_layout = {sizeof (struct maitred_work_list_reply), 2, maitred_work_list_reply_fields};
MAITRE_FIELDS maitred_work_retry_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_retry_request, task), MAITRE_ALONE, NULL},
    {2, sizeof (bool), offsetof (struct maitred_work_retry_request, drop), offsetof (struct maitred_work_retry_request, has_drop), NULL},
};
MAITRE_LAYOUT maitred_work_retry_request_layout = {sizeof (struct maitred_work_retry_request), 2, maitred_work_retry_request_fields};
MAITRE_FIELDS maitred_work_retry_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_work_retry_reply, task), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_work_retry_reply_layout = {sizeof (struct maitred_work_retry_reply), 1, maitred_work_retry_reply_fields};
MAITRE_FIELDS maitred_put_hook_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_put_hook_request, hook), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_put_hook_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_put_hook_request, url), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_feed_kind), offsetof (struct maitred_put_hook_request, kinds), offsetof (struct maitred_put_hook_request, kinds_count), NULL},
};
MAITRE_LAYOUT maitred_put_hook_request_layout = {sizeof (struct maitred_put_hook_request), 4, maitred_put_hook_request_fields};
MAITRE_FIELDS maitred_hook_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_hook, hook), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_hook, provider), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_hook, url), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_feed_kind), offsetof (struct maitred_hook, kinds), offsetof (struct maitred_hook, kinds_count), NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_hook, since_ms), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_hook, secret), MAITRE_ALONE, NULL},
    {7, sizeof (const char *), offsetof (struct maitred_hook, former_secret), MAITRE_ALONE, NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_hook, serial), offsetof (struct maitred_hook, has_serial), NULL},
};
MAITRE_LAYOUT maitred_hook_layout = {sizeof (struct maitred_hook), 8, maitred_hook_fields};
MAITRE_FIELDS maitred_put_hook_reply_fields[] = {
    {1, sizeof (struct maitred_hook), offsetof (struct maitred_put_hook_reply, hook), MAITRE_ALONE, &maitred_hook_layout},
};
MAITRE_LAYOUT maitred_put_hook_reply_layout = {sizeof (struct maitred_put_hook_reply), 1, maitred_put_hook_reply_fields};
MAITRE_FIELDS maitred_remove_hook_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_remove_hook_request, hook), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_remove_hook_request_layout = {sizeof (struct maitred_remove_hook_request), 1, maitred_remove_hook_request_fields};
MAITRE_FIELDS maitred_remove_hook_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_remove_hook_reply, hook), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_remove_hook_reply_layout = {sizeof (struct maitred_remove_hook_reply), 1, maitred_remove_hook_reply_fields};
MAITRE_FIELDS maitred_list_hooks_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_list_hooks_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_list_hooks_request, page_size), offsetof (struct maitred_list_hooks_request, has_page_size), NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_list_hooks_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_hooks_request_layout = {sizeof (struct maitred_list_hooks_request), 3, maitred_list_hooks_request_fields};
MAITRE_FIELDS maitred_list_hooks_reply_fields[] = {
    {1, sizeof (struct maitred_hook), offsetof (struct maitred_list_hooks_reply, hooks), offsetof (struct maitred_list_hooks_reply, hooks_count), &maitred_hook_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_list_hooks_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_list_hooks_reply_layout = {sizeof (struct maitred_list_hooks_reply), 2, maitred_list_hooks_reply_fields};
MAITRE_FIELDS maitred_address_validate_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_address_validate_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_address_validate_request, postcode), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_address_validate_request_layout = {sizeof (struct maitred_address_validate_request), 2, maitred_address_validate_request_fields};
MAITRE_FIELDS maitred_address_reply_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_address_reply, postcode), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_address_verdict), offsetof (struct maitred_address_reply, verdict), MAITRE_ALONE, NULL},
    {3, sizeof (bool), offsetof (struct maitred_address_reply, asked), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitred_location), offsetof (struct maitred_address_reply, place), MAITRE_POINTER, &maitred_location_layout},
    {5, sizeof (const char *), offsetof (struct maitred_address_reply, source), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_address_reply, distance_m), offsetof (struct maitred_address_reply, has_distance_m), NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_address_reply, fee_minor), offsetof (struct maitred_address_reply, has_fee_minor), NULL},
};
MAITRE_LAYOUT maitred_address_reply_layout = {sizeof (struct maitred_address_reply), 7, maitred_address_reply_fields};
MAITRE_FIELDS maitred_address_report_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_address_report_request, provider), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_address_report_request, postcode), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_address_verdict), offsetof (struct maitred_address_report_request, verdict), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitred_location), offsetof (struct maitred_address_report_request, place), MAITRE_POINTER, &maitred_location_layout},
    {5, sizeof (const char *), offsetof (struct maitred_address_report_request, source), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_address_report_request_layout = {sizeof (struct maitred_address_report_request), 5, maitred_address_report_request_fields};
MAITRE_FIELDS maitred_pay_create_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_create_request, payment), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_pay_create_request, about), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_pay_way), offsetof (struct maitred_pay_create_request, way), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_pay_create_request, amount_minor), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_pay_create_request, currency), MAITRE_ALONE, NULL},
    {6, sizeof (struct maitre_id), offsetof (struct maitred_pay_create_request, provider), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_create_request_layout = {sizeof (struct maitred_pay_create_request), 6, maitred_pay_create_request_fields};
MAITRE_FIELDS maitred_pay_reply_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_reply, payment), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_pay_state), offsetof (struct maitred_pay_reply, state), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_pay_reply, version), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_pay_reply, amount_minor), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_pay_reply, currency), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_pay_reply, action_url), MAITRE_ALONE, NULL},
    {40, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_reply, cursor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_reply_layout = {sizeof (struct maitred_pay_reply), 7, maitred_pay_reply_fields};
MAITRE_FIELDS maitred_pay_cancel_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_cancel_request, payment), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_cancel_request_layout = {sizeof (struct maitred_pay_cancel_request), 1, maitred_pay_cancel_request_fields};
MAITRE_FIELDS maitred_pay_refund_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_refund_request, payment), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_pay_refund_request, amount_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_refund_request_layout = {sizeof (struct maitred_pay_refund_request), 2, maitred_pay_refund_request_fields};
MAITRE_FIELDS maitred_pay_resolve_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_resolve_request, payment), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_pay_resolve_request, step), MAITRE_ALONE, NULL},
    {3, sizeof (bool), offsetof (struct maitred_pay_resolve_request, by_hand), offsetof (struct maitred_pay_resolve_request, has_by_hand), NULL},
};
MAITRE_LAYOUT maitred_pay_resolve_request_layout = {sizeof (struct maitred_pay_resolve_request), 3, maitred_pay_resolve_request_fields};
MAITRE_FIELDS maitred_pay_get_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_get_request, payment), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_get_request_layout = {sizeof (struct maitred_pay_get_request), 1, maitred_pay_get_request_fields};
MAITRE_FIELDS maitred_pay_get_reply_fields[] = {
    {1, sizeof (struct maitred_payment), offsetof (struct maitred_pay_get_reply, payment), MAITRE_ALONE, &maitred_payment_layout},
};
MAITRE_LAYOUT maitred_pay_get_reply_layout = {sizeof (struct maitred_pay_get_reply), 1, maitred_pay_get_reply_fields};
MAITRE_FIELDS maitred_pay_bill_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_bill_request, about), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_bill_request_layout = {sizeof (struct maitred_pay_bill_request), 1, maitred_pay_bill_request_fields};
MAITRE_FIELDS maitred_bill_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_bill, about), MAITRE_ALONE, NULL},
    {2, sizeof (enum maitred_bill_kind), offsetof (struct maitred_bill, kind), MAITRE_ALONE, NULL},
    {3, sizeof (struct maitre_id), offsetof (struct maitred_bill, provider), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_bill, customer), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_bill, currency), MAITRE_ALONE, NULL},
    {6, sizeof (uint64_t), offsetof (struct maitred_bill, price_minor), MAITRE_ALONE, NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_bill, owed_minor), MAITRE_ALONE, NULL},
    {8, sizeof (bool), offsetof (struct maitred_bill, open), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_bill, given_minor), MAITRE_ALONE, NULL},
    {10, sizeof (uint64_t), offsetof (struct maitred_bill, paid_minor), MAITRE_ALONE, NULL},
    {11, sizeof (uint64_t), offsetof (struct maitred_bill, authorized_minor), MAITRE_ALONE, NULL},
    {12, sizeof (uint64_t), offsetof (struct maitred_bill, payments), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_bill_layout = {sizeof (struct maitred_bill), 12, maitred_bill_fields};
MAITRE_FIELDS maitred_pay_bill_reply_fields[] = {
    {1, sizeof (struct maitred_bill), offsetof (struct maitred_pay_bill_reply, bill), MAITRE_ALONE, &maitred_bill_layout},
    {2, sizeof (struct maitred_payment), offsetof (struct maitred_pay_bill_reply, payments), offsetof (struct maitred_pay_bill_reply, payments_count), &maitred_payment_layout},
    {3, sizeof (struct maitred_bill), offsetof (struct maitred_pay_bill_reply, bills), offsetof (struct maitred_pay_bill_reply, bills_count), &maitred_bill_layout},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_pay_bill_reply, parts), offsetof (struct maitred_pay_bill_reply, parts_count), NULL},
};
MAITRE_LAYOUT maitred_pay_bill_reply_layout = {sizeof (struct maitred_pay_bill_reply), 4, maitred_pay_bill_reply_fields};
MAITRE_FIELDS maitred_pay_list_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_list_request, customer), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_pay_list_request, provider), MAITRE_ALONE, NULL},
    {3, sizeof (bool), offsetof (struct maitred_pay_list_request, stuck), offsetof (struct maitred_pay_list_request, has_stuck), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_pay_list_request, page_size), offsetof (struct maitred_pay_list_request, has_page_size), NULL},
    {5, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_list_request, page_token), MAITRE_ALONE, NULL},
    {6, sizeof (bool), offsetof (struct maitred_pay_list_request, cards), offsetof (struct maitred_pay_list_request, has_cards), NULL},
};
MAITRE_LAYOUT maitred_pay_list_request_layout = {sizeof (struct maitred_pay_list_request), 6, maitred_pay_list_request_fields};
MAITRE_FIELDS maitred_pay_list_reply_fields[] = {
    {1, sizeof (struct maitred_payment), offsetof (struct maitred_pay_list_reply, payments), offsetof (struct maitred_pay_list_reply, payments_count), &maitred_payment_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_list_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_list_reply_layout = {sizeof (struct maitred_pay_list_reply), 2, maitred_pay_list_reply_fields};
MAITRE_FIELDS maitred_pay_receipts_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_receipts_request, about), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_pay_receipts_request, page_size), offsetof (struct maitred_pay_receipts_request, has_page_size), NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_receipts_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_receipts_request_layout = {sizeof (struct maitred_pay_receipts_request), 3, maitred_pay_receipts_request_fields};
MAITRE_FIELDS maitred_receipt_line_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_receipt_line, name), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_receipt_line, quantity), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_receipt_line, amount_minor), MAITRE_ALONE, NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_receipt_line, tax_rate), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_receipt_line_layout = {sizeof (struct maitred_receipt_line), 4, maitred_receipt_line_fields};
MAITRE_FIELDS maitred_receipt_tax_fields[] = {
    {1, sizeof (uint32_t), offsetof (struct maitred_receipt_tax, tax_rate), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_receipt_tax, amount_minor), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_receipt_tax, tax_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_receipt_tax_layout = {sizeof (struct maitred_receipt_tax), 3, maitred_receipt_tax_fields};
MAITRE_FIELDS maitred_receipt_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_receipt, provider), MAITRE_ALONE, NULL},
    {2, sizeof (uint64_t), offsetof (struct maitred_receipt, number), MAITRE_ALONE, NULL},
    {3, sizeof (uint64_t), offsetof (struct maitred_receipt, at_ms), MAITRE_ALONE, NULL},
    {4, sizeof (struct maitre_id), offsetof (struct maitred_receipt, payment), MAITRE_ALONE, NULL},
    {5, sizeof (struct maitre_id), offsetof (struct maitred_receipt, about), MAITRE_ALONE, NULL},
    {6, sizeof (enum maitred_bill_kind), offsetof (struct maitred_receipt, kind), MAITRE_ALONE, NULL},
    {7, sizeof (enum maitred_pay_way), offsetof (struct maitred_receipt, way), MAITRE_ALONE, NULL},
    {8, sizeof (bool), offsetof (struct maitred_receipt, refund), MAITRE_ALONE, NULL},
    {9, sizeof (uint64_t), offsetof (struct maitred_receipt, amount_minor), MAITRE_ALONE, NULL},
    {10, sizeof (const char *), offsetof (struct maitred_receipt, currency), MAITRE_ALONE, NULL},
    {11, sizeof (const char *), offsetof (struct maitred_receipt, name), MAITRE_ALONE, NULL},
    {12, sizeof (const char *), offsetof (struct maitred_receipt, address), MAITRE_ALONE, NULL},
    {13, sizeof (const char *), offsetof (struct maitred_receipt, tax_number), MAITRE_ALONE, NULL},
    {14, sizeof (struct maitred_receipt_line), offsetof (struct maitred_receipt, lines), offsetof (struct maitred_receipt, lines_count), &maitred_receipt_line_layout},
    {15, sizeof (struct maitred_receipt_tax), offsetof (struct maitred_receipt, taxes), offsetof (struct maitred_receipt, taxes_count), &maitred_receipt_tax_layout},
};
MAITRE_LAYOUT maitred_receipt_layout = {sizeof (struct maitred_receipt), 15, maitred_receipt_fields};
MAITRE_FIELDS maitred_pay_receipts_reply_fields[] = {
    {1, sizeof (struct maitred_receipt), offsetof (struct maitred_pay_receipts_reply, receipts), offsetof (struct maitred_pay_receipts_reply, receipts_count), &maitred_receipt_layout},
    {2, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_receipts_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_receipts_reply_layout = {sizeof (struct maitred_pay_receipts_reply), 2, maitred_pay_receipts_reply_fields};
MAITRE_FIELDS maitred_pay_report_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_report_request, payment), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_pay_report_request, step), MAITRE_ALONE, NULL},
    {3, sizeof (enum maitred_pay_result), offsetof (struct maitred_pay_report_request, result), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_pay_report_request, reference), MAITRE_ALONE, NULL},
    {5, sizeof (const char *), offsetof (struct maitred_pay_report_request, action_url), MAITRE_ALONE, NULL},
    {6, sizeof (uint32_t), offsetof (struct maitred_pay_report_request, again_ms), offsetof (struct maitred_pay_report_request, has_again_ms), NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_pay_report_request, ends_ms), offsetof (struct maitred_pay_report_request, has_ends_ms), NULL},
    {8, sizeof (const char *), offsetof (struct maitred_pay_report_request, problem), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_report_request_layout = {sizeof (struct maitred_pay_report_request), 8, maitred_pay_report_request_fields};
MAITRE_FIELDS maitred_pay_statement_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_statement_request, owner), MAITRE_ALONE, NULL},
    {2, sizeof (uint32_t), offsetof (struct maitred_pay_statement_request, page_size), offsetof (struct maitred_pay_statement_request, has_page_size), NULL},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_statement_request, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_statement_request_layout = {sizeof (struct maitred_pay_statement_request), 3, maitred_pay_statement_request_fields};
MAITRE_FIELDS maitred_account_fields[] = {
    {1, sizeof (enum maitred_account_kind), offsetof (struct maitred_account, kind), MAITRE_ALONE, NULL},
    {2, sizeof (const char *), offsetof (struct maitred_account, currency), MAITRE_ALONE, NULL},
    {3, sizeof (int64_t), offsetof (struct maitred_account, balance_minor), MAITRE_ALONE, NULL},
    {4, sizeof (uint64_t), offsetof (struct maitred_account, entries), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_account_layout = {sizeof (struct maitred_account), 4, maitred_account_fields};
MAITRE_FIELDS maitred_pay_statement_reply_fields[] = {
    {1, sizeof (struct maitred_account), offsetof (struct maitred_pay_statement_reply, accounts), offsetof (struct maitred_pay_statement_reply, accounts_count), &maitred_account_layout},
    {2, sizeof (struct maitred_ledger_entry), offsetof (struct maitred_pay_statement_reply, entries), offsetof (struct maitred_pay_statement_reply, entries_count), &maitred_ledger_entry_layout},
    {3, sizeof (struct maitre_bytes), offsetof (struct maitred_pay_statement_reply, page_token), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_statement_reply_layout = {sizeof (struct maitred_pay_statement_reply), 3, maitred_pay_statement_reply_fields};
MAITRE_FIELDS maitred_pay_enter_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_enter_request, owner), MAITRE_ALONE, NULL},
    {2, sizeof (int64_t), offsetof (struct maitred_pay_enter_request, amount_minor), MAITRE_ALONE, NULL},
    {3, sizeof (const char *), offsetof (struct maitred_pay_enter_request, currency), MAITRE_ALONE, NULL},
    {4, sizeof (const char *), offsetof (struct maitred_pay_enter_request, note), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_enter_request_layout = {sizeof (struct maitred_pay_enter_request), 4, maitred_pay_enter_request_fields};
MAITRE_FIELDS maitred_pay_enter_reply_fields[] = {
    {1, sizeof (int64_t), offsetof (struct maitred_pay_enter_reply, balance_minor), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_enter_reply_layout = {sizeof (struct maitred_pay_enter_reply), 1, maitred_pay_enter_reply_fields};
MAITRE_FIELDS maitred_pay_draw_request_fields[] = {
    {1, sizeof (struct maitre_id), offsetof (struct maitred_pay_draw_request, wallet), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_pay_draw_request, payment), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_pay_draw_request, step), MAITRE_ALONE, NULL},
    {4, sizeof (enum maitred_pay_step_kind), offsetof (struct maitred_pay_draw_request, kind), MAITRE_ALONE, NULL},
    {5, sizeof (uint64_t), offsetof (struct maitred_pay_draw_request, amount_minor), MAITRE_ALONE, NULL},
    {6, sizeof (const char *), offsetof (struct maitred_pay_draw_request, currency), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_draw_request_layout = {sizeof (struct maitred_pay_draw_request), 6, maitred_pay_draw_request_fields};
MAITRE_FIELDS maitred_pay_draw_reply_fields[] = {
    {1, sizeof (bool), offsetof (struct maitred_pay_draw_reply, done), MAITRE_ALONE, NULL},
};
MAITRE_LAYOUT maitred_pay_draw_reply_layout = {sizeof (struct maitred_pay_draw_reply), 1, maitred_pay_draw_reply_fields};
MAITRE_FIELDS maitred_refusal_fields[] = {
    {1, sizeof (const char *), offsetof (struct maitred_refusal, field), MAITRE_ALONE, NULL},
    {2, sizeof (struct maitre_id), offsetof (struct maitred_refusal, offer), MAITRE_ALONE, NULL},
    {3, sizeof (uint32_t), offsetof (struct maitred_refusal, bucket), offsetof (struct maitred_refusal, has_bucket), NULL},
    {4, sizeof (uint32_t), offsetof (struct maitred_refusal, earliest_free), offsetof (struct maitred_refusal, has_earliest_free), NULL},
    {5, sizeof (uint32_t), offsetof (struct maitred_refusal, available), offsetof (struct maitred_refusal, has_available), NULL},
    {6, sizeof (uint32_t), offsetof (struct maitred_refusal, limit), offsetof (struct maitred_refusal, has_limit), NULL},
    {7, sizeof (uint64_t), offsetof (struct maitred_refusal, state), offsetof (struct maitred_refusal, has_state), NULL},
    {8, sizeof (uint64_t), offsetof (struct maitred_refusal, version), offsetof (struct maitred_refusal, has_version), NULL},
    {9, sizeof (uint32_t), offsetof (struct maitred_refusal, next_free), offsetof (struct maitred_refusal, has_next_free), NULL},
    {10, sizeof (struct maitre_bytes), offsetof (struct maitred_refusal, cursor), MAITRE_ALONE, NULL},
    {11, sizeof (uint64_t), offsetof (struct maitred_refusal, opens_ms), offsetof (struct maitred_refusal, has_opens_ms), NULL},
    {12, sizeof (uint64_t), offsetof (struct maitred_refusal, due_minor), offsetof (struct maitred_refusal, has_due_minor), NULL},
};
MAITRE_LAYOUT maitred_refusal_layout = {sizeof (struct maitred_refusal), 12, maitred_refusal_fields};

/* ---- calls */

#define MAITRED_CALL(name, method, request_type, reply_type) \
    MAITRE_WARN_UNUSED static inline enum maitre_status name (struct maitre *client, \
        const struct request_type *request, const struct maitre_call_options *options, struct reply_type **reply) \
    { \
        return maitre_typed_call (client, method, &request_type##_layout, request, options, &reply_type##_layout, reply); \
    } \
    MAITRE_WARN_UNUSED static inline enum maitre_status name##_start (struct maitre *client, \
        const struct request_type *request, const struct maitre_call_options *options, maitre_reply_fn *answer, \
        void *user, uint64_t *call) \
    { \
        return maitre_typed_start (client, method, &request_type##_layout, request, options, answer, user, call); \
    } \
    MAITRE_WARN_UNUSED static inline enum maitre_status name##_result ( \
        const struct maitre_reply *reply, struct reply_type **result) \
    { \
        return maitre_typed_result (reply, method, &reply_type##_layout, result); \
    }
#define MAITRED_LIST(name, method, rows, request_type, reply_type, row_type) \
    MAITRE_WARN_UNUSED static inline struct maitre_list *name##_open (struct maitre *client, \
        const struct request_type *request, const struct maitre_call_options *options) \
    { \
        return maitre_list_open (client, method, rows, &request_type##_layout, request, options, &reply_type##_layout); \
    } \
    static inline bool name##_next (struct maitre_list *list, const row_type **row) \
    { \
        return maitre_list_next (list, row); \
    }

/* Lets an account's password be set once by a code, which a link may have: for who has forgotten his. For administrators.
 * who: administrators; touches: the user: a code that sets a new password once */
MAITRED_CALL (maitred_auth_allow_reset, "auth.AllowReset", maitred_allow_reset_request, maitred_allow_reset_reply)

/* As auth.ChangePassword, with the code in the place of the old password.
 * who: anybody who has the code; touches: the user, and ends his sessions */
MAITRED_CALL (maitred_auth_redeem_reset, "auth.RedeemReset", maitred_change_password_request, maitred_change_password_reply)

/* What a user says of himself: name, telephone, addresses, language.
 * who: the user, operators; touches: reads his profile */
MAITRED_CALL (maitred_auth_get_profile, "auth.GetProfile", maitred_get_profile_request, maitred_get_profile_reply)

/* Changes it, the whole.
 * who: the user, administrators; touches: his profile */
MAITRED_CALL (maitred_auth_set_profile, "auth.SetProfile", maitred_set_profile_request, maitred_get_profile_reply)

/* All that is kept about the caller: account, bookings, orders, memberships, messages.
 * who: oneself, administrators; touches: reads all that is kept about the person, for administrators without conversations and messages */
MAITRED_CALL (maitred_auth_export, "auth.Export", maitred_export_request, maitred_export_reply)
MAITRED_LIST (maitred_rows, "auth.Export", 1, maitred_export_request, maitred_export_reply, struct maitred_export_row)

/* who: administrators; touches: empties names, notes, addresses and messages of the person; bookings and their prices stay */
MAITRED_CALL (maitred_auth_erase, "auth.Erase", maitred_erase_request, maitred_erase_reply)

/* The key by which other services verify access tokens, as a JSON Web Key Set.
 * who: anybody; touches: nothing */
MAITRED_CALL (maitred_auth_web_keys, "auth.WebKeys", maitred_jwks_request, maitred_jwks_reply)

/* who: the nodes; touches: reads what ended */
MAITRED_CALL (maitred_auth_list_ended_tokens, "auth.ListEndedTokens", maitred_list_ended_tokens_request, maitred_list_ended_tokens_reply)

/* Makes an account, for customers to begin with.
 * who: anybody; touches: makes the user */
MAITRED_CALL (maitred_auth_register, "auth.Register", maitred_register_request, maitred_register_reply)

/* Logs in. The tokens of the answer are for the calls that follow.
 * who: anybody who knows the password; touches: a session of the user */
MAITRED_CALL (maitred_auth_login, "auth.Login", maitred_login_request, maitred_login_reply)

/* Gives an account its roles: the whole new set. For administrators.
 * who: administrators; touches: the user */
MAITRED_CALL (maitred_auth_set_role, "auth.SetRole", maitred_set_role_request, maitred_set_role_reply)

/* Who the caller is, by the token that came along.
 * who: anybody; touches: nothing */
MAITRED_CALL (maitred_auth_who_am_i, "auth.WhoAmI", maitred_who_request, maitred_who_reply)

/* Makes an API key. Its token is told this once. For administrators.
 * who: administrators; touches: the list of keys */
MAITRED_CALL (maitred_auth_create_api_key, "auth.CreateApiKey", maitred_create_api_key_request, maitred_create_api_key_reply)

/* Revokes an API key. For administrators.
 * who: administrators; touches: that key */
MAITRED_CALL (maitred_auth_revoke_api_key, "auth.RevokeApiKey", maitred_revoke_api_key_request, maitred_revoke_api_key_reply)

/* Lists the API keys, the revoked ones too. For administrators.
 * who: operators; touches: reads all keys */
MAITRED_CALL (maitred_auth_list_api_keys, "auth.ListApiKeys", maitred_list_api_keys_request, maitred_list_api_keys_reply)
MAITRED_LIST (maitred_keys, "auth.ListApiKeys", 1, maitred_list_api_keys_request, maitred_list_api_keys_reply, struct maitred_api_key)

/* Exchanges the refresh token of the last login or refresh for new tokens.
 * who: anybody who has the refresh token; touches: that session */
MAITRED_CALL (maitred_auth_refresh, "auth.Refresh", maitred_refresh_request, maitred_login_reply)

/* Ends a session, or without one all sessions of the login.
 * who: the user, operators; touches: sessions of the user */
MAITRED_CALL (maitred_auth_revoke, "auth.Revoke", maitred_revoke_sessions_request, maitred_revoke_sessions_reply)

/* Changes a password, and ends the login's sessions.
 * who: anybody who knows the old password; touches: the user, and ends his sessions */
MAITRED_CALL (maitred_auth_change_password, "auth.ChangePassword", maitred_change_password_request, maitred_change_password_reply)

/* Whose id it is. For operators, and the user himself.
 * who: the user, operators; touches: reads the user */
MAITRED_CALL (maitred_auth_get_user, "auth.GetUser", maitred_get_user_request, maitred_get_user_reply)

/* Who has that login. For operators.
 * who: operators; touches: reads the user */
MAITRED_CALL (maitred_auth_find_user, "auth.FindUser", maitred_find_user_request, maitred_get_user_reply)

/* Locks an account until it is unlocked: nobody can log in, and its tokens end. For administrators.
 * who: administrators; touches: the user, and ends his sessions */
MAITRED_CALL (maitred_auth_lock, "auth.Lock", maitred_lock_request, maitred_set_role_reply)

/* Gives an account a new password, and ends its sessions. For administrators.
 * who: administrators; touches: the user, and ends his sessions */
MAITRED_CALL (maitred_auth_reset_password, "auth.ResetPassword", maitred_reset_password_request, maitred_change_password_reply)

/* Deletes an account and frees its login. What was booked stays booked. For administrators.
 * who: administrators; touches: the user; what he booked stays */
MAITRED_CALL (maitred_auth_delete_user, "auth.DeleteUser", maitred_delete_user_request, maitred_set_role_reply)

/* who: the nodes; touches: what nodes know of ended tokens */
MAITRED_CALL (maitred_auth_end_tokens, "auth.EndTokens", maitred_end_tokens_request, maitred_end_tokens_reply)

/* Makes a provider. For staff.
 * who: staff and operators a new one; its owner and operators one that is there; touches: the provider, its owner's membership */
MAITRED_CALL (maitred_catalog_put_provider, "catalog.PutProvider", maitred_put_provider_request, maitred_put_reply)

/* Makes an offer of a provider. For its owner.
 * who: the provider's owner, operators; touches: the offer */
MAITRED_CALL (maitred_catalog_put_offer, "catalog.PutOffer", maitred_put_offer_request, maitred_put_reply)

/* Opens, pauses or closes an offer, effective at once.
 * who: the provider's owner, staff and kitchen, operators; touches: the offer */
MAITRED_CALL (maitred_catalog_set_offer_state, "catalog.SetOfferState", maitred_set_offer_state_request, maitred_put_reply)

/* Changes how much there is: from one day, hour or slot to another, or everywhere. Never below what is taken.
 * who: the provider's owner, staff and kitchen, operators; touches: the offer and its buckets */
MAITRED_CALL (maitred_catalog_adjust_capacity, "catalog.AdjustCapacity", maitred_adjust_capacity_request, maitred_put_reply)

/* A provider.
 * who: anybody; touches: reads a provider or an offer */
MAITRED_CALL (maitred_catalog_get, "catalog.Get", maitred_catalog_get_request, maitred_catalog_get_reply)

/* Lists hotels, restaurants, bands and all others who offer something.
 * who: anybody; touches: reads providers or offers */
MAITRED_CALL (maitred_catalog_list, "catalog.List", maitred_catalog_list_request, maitred_catalog_list_reply)
MAITRED_LIST (maitred_providers, "catalog.List", 1, maitred_catalog_list_request, maitred_catalog_list_reply, struct maitred_provider)
MAITRED_LIST (maitred_offers, "catalog.List", 2, maitred_catalog_list_request, maitred_catalog_list_reply, struct maitred_offer)

/* Makes users and API keys members of a provider, or gives them another role.
 * who: the provider's owner, operators; touches: the provider's members */
MAITRED_CALL (maitred_catalog_add_members, "catalog.AddMembers", maitred_add_members_request, maitred_add_members_reply)

/* Ends a membership at once.
 * who: the provider's owner, operators; touches: the provider's members */
MAITRED_CALL (maitred_catalog_remove_member, "catalog.RemoveMember", maitred_remove_member_request, maitred_add_members_reply)

/* Who acts for a provider, and as what.
 * who: the provider's members, operators; touches: reads the provider's members */
MAITRED_CALL (maitred_catalog_list_members, "catalog.ListMembers", maitred_list_members_request, maitred_list_members_reply)

/* Who has worked for a provider lately without being a member.
 * who: the provider's owner, operators; touches: reads who worked on its orders and bookings */
MAITRED_CALL (maitred_catalog_list_missing_members, "catalog.ListMissingMembers", maitred_list_members_request, maitred_list_missing_members_reply)

/* How much of an offer there is and how much is taken, for each day, hour or slot.
 * who: anybody; touches: reads counts, not whose they are */
MAITRED_CALL (maitred_avail_check, "avail.Check", maitred_avail_check_request, maitred_avail_check_reply)

/* The days, hours or slots of an offer that are free.
 * who: anybody; touches: reads counts */
MAITRED_CALL (maitred_avail_list_free, "avail.ListFree", maitred_avail_list_free_request, maitred_avail_list_free_reply)
MAITRED_LIST (maitred_buckets, "avail.ListFree", 1, maitred_avail_list_free_request, maitred_avail_list_free_reply, uint32_t)

/* The first days, hours or slots that are free in all the offers named.
 * who: anybody; touches: reads counts */
MAITRED_CALL (maitred_avail_find_common, "avail.FindCommon", maitred_avail_find_common_request, maitred_avail_find_common_reply)

/* Books, or holds for a while: all of the items, or nothing.
 * who: users; for a customer other than oneself a provider's owner and staff, operators, API keys; touches: a new reservation of the customer, the stock of its offers */
MAITRED_CALL (maitred_reserve_create, "reserve.Create", maitred_reserve_create_request, maitred_reserve_reply)

/* Makes a booking of what is held, or of a part of it: the rest is free again.
 * who: the customer, who made it for him, the desk of its only provider, operators; touches: the reservation */
MAITRED_CALL (maitred_reserve_confirm, "reserve.Confirm", maitred_reserve_confirm_request, maitred_reserve_reply)

/* Gives back what is held.
 * who: the customer, who made it for him, the desk of a provider in it, operators; touches: the reservation; of a desk its own items */
MAITRED_CALL (maitred_reserve_release, "reserve.Release", maitred_reserve_release_request, maitred_reserve_reply)

/* Cancels a booking. The answer says what that costs.
 * who: the customer, who made it for him, the desk of a provider in it, operators; touches: the reservation; of a desk its own items */
MAITRED_CALL (maitred_reserve_cancel, "reserve.Cancel", maitred_reserve_cancel_request, maitred_reserve_reply)

/* Changes to other days, hours, slots or offers. Where they are not free the present ones are kept.
 * who: the customer, who made it for him, the desk of a provider in it, operators; touches: the reservation; of a desk its own items */
MAITRED_CALL (maitred_reserve_move, "reserve.Move", maitred_reserve_move_request, maitred_reserve_reply)

/* A reservation, and what happened to it.
 * who: the customer, who made it for him, the desk of a provider in it, operators; touches: reads the reservation; of a desk its own items */
MAITRED_CALL (maitred_reserve_get, "reserve.Get", maitred_reserve_get_request, maitred_reserve_get_reply)

/* Lists the caller's reservations, or a provider's.
 * who: users their own, the provider's desk its own, operators and API keys any customer's; touches: reads reservations */
MAITRED_CALL (maitred_reserve_list, "reserve.List", maitred_reserve_list_request, maitred_reserve_list_reply)
MAITRED_LIST (maitred_reservations, "reserve.List", 1, maitred_reserve_list_request, maitred_reserve_list_reply, struct maitred_reservation)

/* Keeps a hold for longer, twice as long as the offer holds at most.
 * who: the customer, who made it for him, the desk of its only provider, operators; touches: the hold */
MAITRED_CALL (maitred_reserve_prolong, "reserve.Prolong", maitred_reserve_prolong_request, maitred_reserve_reply)

/* The provider approves a request, or declines it.
 * who: the desk of a provider whose answer it waits for, operators; touches: a request: it is booked once all have approved, and over when one declines */
MAITRED_CALL (maitred_reserve_decide, "reserve.Decide", maitred_reserve_decide_request, maitred_reserve_reply)

/* The guest is here. For the provider's desk.
 * who: the desk of a provider in it, operators; touches: the stage of that provider's items */
MAITRED_CALL (maitred_reserve_check_in, "reserve.CheckIn", maitred_reserve_attend_request, maitred_reserve_reply)

/* The guest has left: the booking is completed.
 * who: the desk of a provider in it, operators; touches: the stage of that provider's items */
MAITRED_CALL (maitred_reserve_check_out, "reserve.CheckOut", maitred_reserve_attend_request, maitred_reserve_reply)

/* The guest did not come. What he booked stays his; if he comes after all, check him in.
 * who: the desk of a provider in it, operators; touches: the stage of that provider's items */
MAITRED_CALL (maitred_reserve_no_show, "reserve.NoShow", maitred_reserve_attend_request, maitred_reserve_reply)

/* who: operators, for maitre-worker; touches: reads whose it is */
MAITRED_CALL (maitred_reserve_guest_key, "reserve.GuestKey", maitred_reserve_guest_key_request, maitred_reserve_guest_key_reply)

/* What an order would cost, and whether all of it is there. Nothing is ordered.
 * who: anybody; touches: reads prices and stock */
MAITRED_CALL (maitred_order_quote, "order.Quote", maitred_order_quote_request, maitred_order_quote_reply)

/* Places an order: all of the lines, or nothing.
 * who: users; for a customer other than oneself the provider's owner and staff, operators, API keys; touches: a new order of the customer, the stock of its offers */
MAITRED_CALL (maitred_order_place, "order.Place", maitred_order_place_request, maitred_order_reply)

/* Takes an order one step further: accept, prepare, ready, deliver ...
 * who: by the event: the customer, the provider's owner, staff and kitchen, its couriers, operators; touches: the order */
MAITRED_CALL (maitred_order_advance, "order.Advance", maitred_order_advance_request, maitred_order_reply)

/* An order, and what happened to it.
 * who: the customer, who placed it for him, the provider's members, operators; touches: reads the order */
MAITRED_CALL (maitred_order_get, "order.Get", maitred_order_get_request, maitred_order_get_reply)

/* Lists the caller's orders, a provider's or a courier's.
 * who: users their own, the provider's members its own, operators and API keys any customer's; touches: reads orders */
MAITRED_CALL (maitred_order_list, "order.List", maitred_order_list_request, maitred_order_list_reply)
MAITRED_LIST (maitred_orders, "order.List", 1, maitred_order_list_request, maitred_order_list_reply, struct maitred_order)

/* Changes what is ordered: these lines in place of the present ones. A quote with `order` says first what it costs.
 * who: the customer until it is accepted; the provider's owner, staff and kitchen and operators until it is prepared, at no higher price; touches: the order's lines and total, the stock of its offers */
MAITRED_CALL (maitred_order_change, "order.Change", maitred_order_change_request, maitred_order_reply)

/* What has changed, in order: bookings, orders, offers. With Accept: text/event-stream it goes on as it happens.
 * who: users and API keys; touches: reads events of the customer, of providers whose desk or kitchen he is in, and of what is for sale */
MAITRED_CALL (maitred_events_read, "events.Read", maitred_events_read_request, maitred_events_read_reply)

/* who: the nodes; touches: where somebody's things are */
MAITRED_CALL (maitred_events_tell, "events.Tell", maitred_events_tell_request, maitred_events_tell_reply)

/* who: the nodes; touches: reads where somebody's things are */
MAITRED_CALL (maitred_events_places, "events.Places", maitred_events_places_request, maitred_events_places_reply)

/* who: the nodes; touches: takes units of this shard's offers for a reservation of another */
MAITRED_CALL (maitred_txn_prepare, "txn.Prepare", maitred_txn_prepare_request, maitred_txn_prepare_reply)

/* who: the nodes; touches: parts of reservations, as the others of their shards decided */
MAITRED_CALL (maitred_txn_follow, "txn.Follow", maitred_txn_follow_request, maitred_txn_follow_reply)

/* who: the nodes; touches: nothing, but is logged: what comes later is too late */
MAITRED_CALL (maitred_txn_settle, "txn.Settle", maitred_txn_settle_request, maitred_txn_settle_reply)

/* who: the nodes; touches: reads the stock */
MAITRED_CALL (maitred_txn_look, "txn.Look", maitred_txn_look_request, maitred_txn_look_reply)

/* who: the nodes; touches: gives a waiting reservation what it waits for, if all of it is free */
MAITRED_CALL (maitred_txn_try, "txn.Try", maitred_txn_try_request, maitred_txn_try_reply)

/* What became of a request whose answer was lost. One that never arrived cannot be applied any more after this.
 * who: anybody of one's own calls, operators of others'; touches: reads an outcome, or fences the id */
MAITRED_CALL (maitred_call_outcome, "call.Outcome", maitred_outcome_request, maitred_outcome_reply)

/* who: anybody; touches: the caller's own keys */
MAITRED_CALL (maitred_call_take_key, "call.TakeKey", maitred_take_key_request, maitred_take_key_reply)

/* Who has a login, and which conversation is the one between the two of you.
 * who: users and API keys; touches: reads whether there is such a user, and his name */
MAITRED_CALL (maitred_message_find_person, "message.FindPerson", maitred_find_person_request, maitred_find_person_reply)

/* Starts a group: gives it an id, a title and people.
 * who: users and API keys; touches: makes the conversation */
MAITRED_CALL (maitred_message_start, "message.Start", maitred_start_conversation_request, maitred_conversation_reply)

/* Adds people to a group. They read what is written from then on.
 * who: who is in the group; touches: who is in it */
MAITRED_CALL (maitred_message_add_people, "message.AddPeople", maitred_add_people_request, maitred_conversation_reply)

/* Leaves a conversation, or takes somebody out of a group that one has started.
 * who: oneself; who started the group for others; touches: who is in it */
MAITRED_CALL (maitred_message_leave, "message.Leave", maitred_leave_conversation_request, maitred_conversation_reply)

/* Writes a message.
 * who: who is in the conversation; touches: a new message */
MAITRED_CALL (maitred_message_send, "message.Send", maitred_send_message_request, maitred_send_message_reply)

/* Says up to which message one has read.
 * who: who is in the conversation; touches: the caller's read mark */
MAITRED_CALL (maitred_message_ack, "message.Ack", maitred_ack_messages_request, maitred_ack_messages_reply)

/* Reads messages: the newest ones, those after a number, or those before one.
 * who: who is in the conversation; touches: reads its messages */
MAITRED_CALL (maitred_message_read, "message.Read", maitred_read_messages_request, maitred_read_messages_reply)

/* Who is in a conversation, and what each has read.
 * who: who is in the conversation; touches: reads who else is, and what each has read */
MAITRED_CALL (maitred_message_get, "message.Get", maitred_get_conversation_request, maitred_get_conversation_reply)

/* Lists the caller's conversations, with how much is unread.
 * who: users and API keys; touches: reads the caller's conversations */
MAITRED_CALL (maitred_message_list, "message.List", maitred_list_conversations_request, maitred_list_conversations_reply)
MAITRED_LIST (maitred_conversations, "message.List", 1, maitred_list_conversations_request, maitred_list_conversations_reply, struct maitred_talk)

/* who: operators, for maitre-worker; touches: which worker works */
MAITRED_CALL (maitred_work_lead, "work.Lead", maitred_work_lead_request, maitred_work_lead_reply)

/* who: operators, for maitre-worker; touches: reads a shard's tasks */
MAITRED_CALL (maitred_work_open, "work.Open", maitred_work_open_request, maitred_work_open_reply)

/* who: operators, for maitre-worker; touches: a shard's tasks, and how far its feed was read */
MAITRED_CALL (maitred_work_save, "work.Save", maitred_work_save_request, maitred_work_save_reply)

/* Lists what is still to be told to others, or with dead=true what was given up.
 * who: the provider's owner its own, operators; touches: reads tasks */
MAITRED_CALL (maitred_work_list, "work.List", maitred_work_list_request, maitred_work_list_reply)
MAITRED_LIST (maitred_tasks, "work.List", 1, maitred_work_list_request, maitred_work_list_reply, struct maitred_task)

/* Tries something again that was given up, or with drop forgets it.
 * who: the provider's owner, operators; touches: a task that was given up */
MAITRED_CALL (maitred_work_retry, "work.Retry", maitred_work_retry_request, maitred_work_retry_reply)

/* Has a provider's events told to a web address. The answer has the secret that signs them.
 * who: the provider's owner, operators; touches: whom the provider's events are told to */
MAITRED_CALL (maitred_hook_put, "hook.Put", maitred_put_hook_request, maitred_put_hook_reply)

/* Ends that.
 * who: the provider's owner, operators; touches: whom the provider's events are told to */
MAITRED_CALL (maitred_hook_remove, "hook.Remove", maitred_remove_hook_request, maitred_remove_hook_reply)

/* Lists the web addresses that a provider's events are told to.
 * who: the provider's owner its own, operators; touches: reads them, and their secrets */
MAITRED_CALL (maitred_hook_list, "hook.List", maitred_list_hooks_request, maitred_list_hooks_reply)
MAITRED_LIST (maitred_hooks, "hook.List", 1, maitred_list_hooks_request, maitred_list_hooks_reply, struct maitred_hook)

/* Whether there is such a postcode, and what a provider takes to deliver there. The first time it may take a moment: ask again while `asked`.
 * who: users and API keys; touches: what the provider's shard knows of the postcode */
MAITRED_CALL (maitred_address_validate, "address.Validate", maitred_address_validate_request, maitred_address_reply)

/* who: operators, for maitre-worker; touches: what the provider's shard knows of the postcode */
MAITRED_CALL (maitred_address_report, "address.Report", maitred_address_report_request, maitred_address_reply)

/* Pays for a booking, or fills one's wallet. With `action_url` in the answer the customer goes on there.
 * who: who may see the booking; at the desk the provider's desk; touches: a payment, the booking's bill, the time of its hold */
MAITRED_CALL (maitred_pay_create, "pay.Create", maitred_pay_create_request, maitred_pay_reply)

/* Gives up a payment that was not captured.
 * who: who made it, the customer, the provider's desk, operators; touches: the payment */
MAITRED_CALL (maitred_pay_cancel, "pay.Cancel", maitred_pay_cancel_request, maitred_pay_reply)

/* Gives money back. For the provider's desk.
 * who: the provider's desk, operators; touches: the payment */
MAITRED_CALL (maitred_pay_refund, "pay.Refund", maitred_pay_refund_request, maitred_pay_reply)

/* Tries again what is stuck, or says that it was done by hand. For the provider's desk.
 * who: the provider's desk, operators; touches: the payment */
MAITRED_CALL (maitred_pay_resolve, "pay.Resolve", maitred_pay_resolve_request, maitred_pay_reply)

/* A payment, and what was done.
 * who: who made it, the customer, the provider's desk, operators; touches: reads the payment */
MAITRED_CALL (maitred_pay_get, "pay.Get", maitred_pay_get_request, maitred_pay_get_reply)

/* What is due for a reservation or an order, and how it was paid.
 * who: who may see the booking; touches: reads its payments */
MAITRED_CALL (maitred_pay_bill, "pay.Bill", maitred_pay_bill_request, maitred_pay_bill_reply)

/* Lists the caller's payments, or a provider's.
 * who: users their own, the provider's desk its own, operators any; touches: reads payments */
MAITRED_CALL (maitred_pay_list, "pay.List", maitred_pay_list_request, maitred_pay_list_reply)
MAITRED_LIST (maitred_payments, "pay.List", 1, maitred_pay_list_request, maitred_pay_list_reply, struct maitred_payment)

/* The receipts of a booking or a payment, or all of a provider.
 * who: of a payment who may see it, of a provider its desk, operators; touches: reads receipts */
MAITRED_CALL (maitred_pay_receipts, "pay.Receipts", maitred_pay_receipts_request, maitred_pay_receipts_reply)
MAITRED_LIST (maitred_receipts, "pay.Receipts", 1, maitred_pay_receipts_request, maitred_pay_receipts_reply, struct maitred_receipt)

/* who: operators, the nodes; touches: the payment, the ledger, a receipt */
MAITRED_CALL (maitred_pay_report, "pay.Report", maitred_pay_report_request, maitred_pay_reply)

/* What is in a wallet or a provider's account, and how it came there.
 * who: oneself, a provider's owner, operators; touches: reads the ledger */
MAITRED_CALL (maitred_pay_statement, "pay.Statement", maitred_pay_statement_request, maitred_pay_statement_reply)
MAITRED_LIST (maitred_accounts, "pay.Statement", 1, maitred_pay_statement_request, maitred_pay_statement_reply, struct maitred_account)
MAITRED_LIST (maitred_entries, "pay.Statement", 2, maitred_pay_statement_request, maitred_pay_statement_reply, struct maitred_ledger_entry)

/* Enters money that was paid in or out by hand. For operators.
 * who: operators; touches: the ledger */
MAITRED_CALL (maitred_pay_enter, "pay.Enter", maitred_pay_enter_request, maitred_pay_enter_reply)

/* who: the nodes; touches: the wallet of who pays */
MAITRED_CALL (maitred_pay_draw, "pay.Draw", maitred_pay_draw_request, maitred_pay_draw_reply)

/* Why the last call that waited was refused, as far as its node said: more than maitre_error ()->refusal has room for.
 * In a callback give its reply, else NULL. On OK free () *refusal. NOT_FOUND: nothing was said. */
MAITRE_WARN_UNUSED static inline enum maitre_status maitred_refused (
    struct maitre *client, const struct maitre_reply *reply, struct maitred_refusal **refusal)
{
    return maitre_typed_refusal (client, reply, &maitred_refusal_layout, refusal);
}

#ifdef __cplusplus
}
#endif

#endif
