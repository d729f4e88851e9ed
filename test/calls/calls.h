/* The all-calls generator: any call of the schemas, by any kind of caller, with ids of every kind seen so far.
 *
 * It runs the pure services of a few shards in memory, without Raft, in many short worlds. A world follows from its seed
 * alone. Thread safety: none. client/manual/contributors/simulation.md says how to run it.
 *
 * Invariants that it checks
 *   1. No assertion fails, and no call reports corruption or an internal error (calls_world.c).
 *   2. services_check finds no drift: stock equals the sum of bookings (calls_world.c).
 *   3. A provider's balance falls only for that same booking, or by its own desk (calls_check_money.c).
 *   4. Receipts add up to the ledger (calls_check_money.c). Less their credit notes, they have the VAT of what is
 *      sold, and nothing is credited that was on no receipt (calls_check_receipts.c).
 *      Invoices add up, have no gaps and never exceed what was sold (calls_check_invoices.c), and reports equal a
 *      plain recomputation (calls_check_reports.c).
 *   5. What is confirmed or ordered obeys its offer's rules (calls_check_offers.c), and what a search finds can be
 *      reserved at its total (calls_check_search.c).
 *      What is sold has a unit unless it is overbooked, no unit has two guests, and locks hold (calls_units.c).
 *      Customers obey turn times, pacing and closed days, and get no table that is kept for walk-ins (calls_tables.c).
 *   6. Nobody's rights change by a stranger's call, no desk gives back another provider's items, and an id names one
 *      thing (calls_check_rights.c).
 *   7. A quote equals the call that follows it, and its lines add up to its total (calls_check_quotes.c).
 *      Cancelling costs what the quote said for that time, and no fee exceeds the price (calls_check_terms.c).
 *      Only its provider's desk lowers a fee (calls_check_terms.c).
 *   8. Metadata is changed by its party alone, and stored contacts are checked (calls_check_contacts.c).
 *   9. A reservation's lines add up to its total and cover its units; they change only with its items or charges; only
 *      a provider's own side agrees prices, posts charges and changes promotion codes (calls_check_prices.c).
 *      Mandatory extras are charged once for each unit and night or stay, only the desk makes the past cheaper, and no
 *      coming day has a negative price (the same file).
 *  10. No day sells more than its stock, an order keeps the allergens that it was sold with, and the menu agrees with
 *      a quote (calls_check_menus.c). An order has the fee of its zone, the VAT of its handover and the discount of its
 *      code; customers obey minimum orders and the kitchen's limit; a refund changes only its dish (calls_orders.c).
 *  11. A provider's short name is registered to it, only owners change photos, a photo's file never changes, and
 *      customers book within the sale window (calls_check_presentation.c).
 *  12. A read that runs in slices gives the same reply as one that does not (calls_check_slices.c).
 *  13. The laws of money and of accounts hold, and the services agree with the model of their rules (laws.h).
 *  14. No resource has two uses at one instant, buffers included (calls_venues.c).
 *  15. An undo equals its preview. Nothing remains of a deleted provider, no other one loses anything, and invariants 1
 *      and 2 hold after every step of the deletion (calls_business.c).
 *  16. No real thing is in two places at once, whatever becomes of the set-up, and nobody waits for a free one (things.h).
 *  17. A joint booking goes the same way on one shard and on two (joint.h).
 *  18. An erasure leaves none of a person's texts, and the export has all that it removes (privacy.h).
 *  19. A credential works exactly while its account says so (credentials.h).
 *  20. A hold ends with the first of its hours or slots, in whichever shard that is (calls_check_holds.c). */
#ifndef MAITRED_TEST_CALLS_CALLS_H
#define MAITRED_TEST_CALLS_CALLS_H

#include "node/services/base/keys.h"
#include "node/services/services.h"
#include "node/shard/long_read.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/members.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/reserve.h"
#include "test/support/codec_random.h"
#include "test/support/state_map.h"

#define CALLS_SHARDS 3 /* user shards; shard 0 is the system shard */
#define CALLS_PEOPLE 16
#define CALLS_VENUES 6
#define CALLS_KNOWN_MAX 2048
#define CALLS_CHANGES_MAX 8192
#define CALLS_FAVOURS_MAX 32768
#define CALLS_DAY_MS UINT64_C (86400000)
#define CALLS_COUNT(array) (sizeof (array) / sizeof *(array))

struct calls_person {
    const char *name; /* a user's login */
    struct principal principal;
};

/* An id that was stored, and the table that has its record. */
struct calls_known {
    struct id id;
    enum table table;
    struct id provider; /* of an offer */
};

/* A row that the present log entry wrote. The data of `before` is NULL for a new row, that of `after` for a removed one. */
struct calls_change {
    struct bytes key, before, after;
};

/* A provider's own side has acted on a booking, so the rules for customers need not hold for it. */
struct calls_favour {
    struct id booking, provider;
};

struct calls_shard {
    struct calls_world *world;
    struct services_config config;
    struct state_map map;
    struct state rows;  /* the map itself */
    struct state state; /* the map as the services get it: writes are noted as changes */
    uint64_t index;
};

/* One call. The request and the reply live until the next step. */
struct calls_call {
    const struct method *method;
    const struct calls_person *caller;
    struct id request_id; /* zero: a new one is made when the call is sent */
    void *request;
    bool proved; /* the caller showed the password or token of the login that the request names */
    struct services_reply reply;
};

/* Nodes that carry out the calls, while the world's own shards follow their logs (test/sim/workload/all_calls.c). */
struct calls_cluster {
    void (*send) (struct calls_call *call);
    void (*catch_up) (void); /* lets them reach the world's time, and do their own work */
};

struct calls_world {
    uint64_t first_rules;                /* the cluster version at which it began */
    const struct calls_cluster *cluster; /* NULL: the world runs the services itself */
    struct codec_random random;
    struct calls_shard shards[CALLS_SHARDS + 1];
    struct calls_person people[CALLS_PEOPLE];
    struct arena step_arena;        /* reset before each step */
    struct arena entry_arena;       /* reset before each log entry: changes, and the records that checks decode */
    struct arena service_arena;     /* reset before each use of the services */
    struct id venues[CALLS_VENUES]; /* offers that share resources; the first has the courts */
    uint64_t now_ms, attempts;
    unsigned weights[METHOD_COUNT], weights_sum;
    struct calls_known known[CALLS_KNOWN_MAX];
    struct calls_change changes[CALLS_CHANGES_MAX];
    struct calls_favour favours[CALLS_FAVOURS_MAX];
    const struct calls_known *latest[UINT8_MAX + 1]; /* of each table, the record that changed last */
    const char *latest_login;                        /* that a request named */
    size_t known_count, changes_count, favours_count;
    uint32_t hidden_hash;           /* random calls do not learn the ids with this placement hash */
    const struct calls_call *cause; /* the client's call that is being carried out; NULL during the shards' own work */
    struct id takeaway_dishes[3];
    struct long_read *long_read;
    uint64_t reads;
    bool reliable;           /* no leader is lost during a call, and every password is right */
    unsigned savepoints;     /* while there is one, entries are not checked, and their writes can be undone */
    struct calls_undo *undo; /* the latest write first */
    void (*edit_request) (struct calls_world *world, struct calls_call *call); /* before it is sent; may be NULL */
    /* How the services are run: calls_read_checked and calls_apply, unless a benchmark measures them instead. */
    void (*read) (struct calls_shard *shard, const struct read_input *input, struct services_reply *reply);
    void (*apply) (struct calls_shard *shard, struct bytes payload, struct calls_call *call);
};

/* What a request is about, as far as its ids tell. It helps to choose a caller who may make the call. */
struct calls_subject {
    struct id provider, customer;
};

/* ---- calls_world.c: shards and log entries */

extern const struct calls_person calls_node; /* in whose name shards call each other */

struct calls_world *calls_world_new (void);
void calls_world_destroy (struct calls_world **world);
/* Empties all shards for the world of this seed. Some worlds begin at an earlier cluster version. */
void calls_world_reset (struct calls_world *world, uint64_t seed);
/* Raises the shard to the newest cluster version. */
void calls_upgrade (struct calls_shard *shard);
/* Invariant 2. */
void calls_world_recount (struct calls_world *world);
void calls_shard_recount (struct calls_shard *shard);

uint64_t calls_below (struct calls_world *world, uint64_t limit);
bool calls_chance (struct calls_world *world, unsigned percent);
struct id calls_new_id (struct calls_world *world, uint32_t hash);
void *calls_zero (struct arena *arena, size_t size);
struct calls_shard *calls_shard_of (struct calls_world *world, const struct id *id);

/* Applies one log entry and checks what it changed. `call` is NULL for housekeeping. */
void calls_apply (struct calls_shard *shard, struct bytes payload, struct calls_call *call);

/* The same for an entry of a cluster. `cause` is the call on whose rights it acts, or NULL. */
struct committed_entry;
void calls_follow (struct calls_shard *shard, const struct committed_entry *entry, const struct calls_call *call,
    const struct calls_call *cause);

/* Everything that happens after calls_save is undone by calls_roll_back. Savepoints nest, and end within their step. */
struct calls_savepoint {
    struct calls_undo *undo;
    uint64_t now_ms;
    size_t favours_count;
};
struct calls_savepoint calls_save (struct calls_world *world);
void calls_roll_back (struct calls_world *world, struct calls_savepoint saved);

/* Decodes a stored value into the entry arena. NULL when value.data is. */
void *calls_decode (struct calls_world *world, const struct codec_type *type, struct bytes value);
/* A row as it is now, or as it was before the present entry. Its data is NULL when there is none. */
struct bytes calls_row (struct calls_shard *shard, struct key key);
struct bytes calls_row_before (struct calls_shard *shard, struct key key);
/* The present record of an id in a table, from the id's own shard; NULL when there is none. */
void *calls_load (struct calls_world *world, enum table table, const struct id *id);
/* The reply, in the entry arena, to a read by a node. The read must succeed. */
void *calls_read (struct calls_shard *shard, uint32_t number, const void *request);
/* The type of the records of a table that is keyed by one id; NULL for other tables. */
const struct codec_type *calls_record_type (enum table table);

/* ---- calls_leader.c: what nodes and leaders do around the services */

/* Routes the call and carries it out, with all that happens before it is answered. */
void calls_send (struct calls_world *world, struct calls_call *call);
/* The shard's own work: timers, news for other shards, undecided parts, waiting lists, payment steps. */
void calls_background (struct calls_shard *shard);
/* Delivers what the shards have to tell each other, and carries out the steps of payments. */
void calls_settle (struct calls_world *world);

/* The same with the timers and the waiting lists. */
void calls_catch_up (struct calls_world *world);

/* ---- calls_draw.c, calls_hints.c: requests */

void *calls_draw_request (struct calls_world *world, const struct method *method, struct calls_subject *subject);

/* What is known while one request is drawn. */
struct calls_draw {
    struct calls_world *world;
    struct calls_subject subject;
    const struct codec_type *record_type; /* of the stored record that the request is about; NULL: none yet */
    const uint8_t *record;
    uint64_t bucket; /* the present bucket of the offer that was named last */
    bool wild;       /* some values may be anything that the schema allows */
};

/* How often an optional field is present, in percent. */
unsigned calls_hint_presence (const struct codec_field *field);
/* Writes a likely value of a field that is neither an id nor a map. */
void calls_hint_value (struct calls_draw *draw, const struct codec_field *field, uint8_t *value);
/* The table whose ids a field of this name usually has; 0: any. TABLE_USER_ID stands for all callers. */
enum table calls_hint_table (struct calls_world *world, const char *name);
uint64_t calls_hint_bucket (const struct calls_world *world, uint64_t bucket_kind, uint64_t slot_minutes);
unsigned calls_hint_weight (const struct method *method);
/* Gives a drawn request rate plans, guests, extras and codes that fit each other: calls_draw_prices.c. */
void calls_draw_prices (struct calls_draw *draw, const struct method *method, void *request);

/* Mostly aims pay.Report and pay.Reconcile at a card payment that they fit: calls_draw_cards.c. */
void calls_draw_cards (struct calls_world *world, const struct method *method, void *request);
/* Mostly gives invoice.* lines, bookings, numbers and settings that exist or are valid: calls_draw_invoices.c. */
void calls_draw_invoices (
    struct calls_world *world, const struct method *method, void *request, struct calls_subject *subject);
bool calls_name_in (const char *name, const char *words);

/* ---- calls_steps.c: the people of a world, and what they do */

void calls_populate (struct calls_world *world);
/* Lets time pass, lets shards do their own work, and makes a call. What is refused may be tried again. */
void calls_step (struct calls_world *world);
/* A call as a step would draw it, for sending later. */
struct calls_call calls_draw_call (struct calls_world *world);

/* ---- calls_business.c */

void calls_end_business (struct calls_world *world);

/* ---- calls_check_*.c: after each entry, for each row that it changed */

/* The log entries of the command that was just run give a replica the same rows. */
void calls_check_entries (struct calls_shard *shard, struct bytes command);

void calls_check_money (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change);
void calls_check_receipts (struct calls_shard *shard, const struct calls_change *change);
void calls_check_invoices (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change);
/* After a report: reads the same one for more days, and recomputes it. Does nothing after other calls. */
void calls_check_report (struct calls_world *world, const struct calls_call *call);
void calls_check_offers (struct calls_shard *shard, const struct calls_change *change);
void calls_check_contacts (struct calls_shard *shard, const struct calls_change *change);
/* Gives each provider a room with random terms, a non-refundable rate plan and restricted days. */
void calls_add_terms (struct calls_world *world, const struct calls_person *caller);
void calls_check_terms (struct calls_shard *shard, const struct calls_change *change);
/* After a booking or a move that was quoted: compares each of the quote's periods with the fee for cancelling then. */
void calls_check_periods (struct calls_world *world, const struct calls_call *done, const struct id *id,
    const struct reserve_quote_reply *quoted);
void calls_check_holds (struct calls_world *world, const struct calls_change *change);
void calls_check_prices (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change);
/* After a call that had a quote: the caller reads the lines that were quoted. */
void calls_check_quoted_lines (struct calls_world *world, const struct calls_call *call, const struct id *id,
    const struct reserve_quote_reply *quoted);
/* What a promotion code takes off the reservation's own items. */
uint64_t calls_discount_minor (const struct reservation *reservation);
void calls_check_presentation (struct calls_shard *shard, const struct calls_change *change);
/* Writes a likely value of a field of photos, short names or the sale window. False for other fields. */
bool calls_hint_presentation (struct calls_draw *draw, const struct codec_field *field, uint8_t *value);
/* What a node does before it routes a change of a short name. False when the call has its reply already. */
bool calls_short_name_steps (struct calls_world *world, struct calls_call *call);

/* ---- calls_check_slices.c */

/* Runs a read, and some reads again in slices. The reply is in the service arena. */
void calls_read_checked (struct calls_shard *shard, const struct read_input *input, struct services_reply *reply);

/* ---- calls_accounts.c */

void calls_draw_accounts (struct calls_world *world, const struct method *method, void *request);

/* ---- calls_signup.c */

void calls_draw_signup (struct calls_world *world, const struct method *method, void *request);

/* Claims a customer's new provider, as a node does first. False if that was refused; the call then has the refusal. */
bool calls_signup_step (struct calls_world *world, struct calls_call *call);
void calls_check_rights (struct calls_shard *shard, const struct calls_change *change);
void calls_check_menus (struct calls_shard *shard, const struct calls_change *change);
/* Makes a drawn request about dishes or orders consistent, most of the time. */
void calls_shape_menus (struct calls_world *world, const struct method *method, void *request);
/* After menu.Get: quotes one of its dishes as a new customer. Does nothing after other calls. */
void calls_quote_menu (struct calls_world *world, const struct calls_call *menu);
/* calls_send, often after a quote for the same request, with which the result is then compared. */
void calls_send_quoted (struct calls_world *world, struct calls_call *call);
/* Before a client's write: notes the providers for which the caller acts on the booking that it names. */
void calls_note_favours (struct calls_world *world, const struct calls_call *call);
void calls_add_favour (struct calls_world *world, const struct id *booking, const struct id *provider);
/* After a search: reserves one of its options as the same caller. Does nothing after other calls. */
void calls_book_found (struct calls_world *world, const struct calls_call *search);
bool calls_is_only_customer (struct calls_world *world, const struct calls_person *person);
bool calls_is_operator (const struct calls_person *person);
/* The person's member role before the present entry; 0: none. */
uint64_t calls_role_at (struct calls_world *world, const struct id *provider, const struct calls_person *person);

/* ---- calls_orders.c */

/* Gives one provider delivery zones, a limit of orders, a promotion code and dishes with two VAT rates. */
void calls_add_takeaway (struct calls_world *world, const struct calls_person *caller);
/* Often makes a drawn order one from that provider, and a drawn refund one of a dish. */
void calls_aim_at_orders (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject);
void calls_check_orders (struct calls_shard *shard, const struct calls_change *change);

/* ---- calls_units.c */

/* Gives named units to about half of the offers. */
void calls_add_units (struct calls_world *world, const struct calls_person *caller);
/* Usually makes a drawn units.* request name a unit, stay or block that exists. */
void calls_aim_at_units (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject);
void calls_check_units (struct calls_shard *shard, const struct calls_change *change);

/* ---- calls_calendars.c */

/* Connects some offers and rooms to portals. */
void calls_add_calendars (struct calls_world *world, const struct calls_person *caller);
/* Usually makes a drawn calendar.* request name a calendar that exists, with a feed that resembles its last one. */
void calls_aim_at_calendars (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject);
/* Comes before calls_check_offers, because it notes a portal's bookings as the provider's own. */
void calls_check_calendars (struct calls_shard *shard, const struct calls_change *change);

/* ---- calls_tables.c */

/* Makes the first provider a restaurant with named tables, combinations, turn times and pacing. */
void calls_add_restaurant (struct calls_world *world, const struct calls_person *caller);
/* Usually gives a drawn request about tables real names and likely parties. */
void calls_aim_at_tables (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject);
void calls_check_tables (struct calls_shard *shard, const struct calls_change *change);

/* ---- calls_venues.c: resources, series and requests for other dates */

void calls_add_venues (struct calls_world *world, const struct calls_person *caller);
void calls_aim_at_venues (struct calls_world *world, const struct calls_call *call, struct calls_subject *subject);

/* Once after each entry. */
void calls_check_venues (struct calls_shard *shard);

/* ---- calls_report.c: failures and coverage */

struct calls_position {
    const char *program, *plant;
    void (*fail) (const char *what); /* reports a failure instead of calls_fail */
    uint64_t seed, step, deletions;
    uint64_t laws; /* the option --laws */
    bool stories, portals;
    bool trace; /* prints every call, and recounts after every step */
};
extern struct calls_position calls_position;

void calls_report_init (void);
void calls_report_world (uint64_t seed);
void calls_report_call (const struct calls_world *world, const struct calls_call *call, struct bytes body);
void calls_report_reply (const struct calls_call *call);
void calls_report_roll_back (void);
void calls_report_record (const struct codec_type *type, const void *record);
/* Prints the failure, the last calls and the command that replays it; exits with 1. id may be NULL. */
__attribute__ ((noreturn)) void calls_fail (const char *what, const struct id *id);

/* ---- calls_coverage.c */

/* The stage of the booking or payment that the call names, as a number for calls_coverage_count; 0: it names none. */
unsigned calls_coverage_stage (struct calls_world *world, const struct calls_call *call);
void calls_coverage_count (const struct calls_call *call, unsigned stage);
void calls_coverage_print (bool each_call);

#endif
