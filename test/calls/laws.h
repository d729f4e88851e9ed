/* The laws of money, checked within the worlds of the all-calls generator.
 *
 * A story tells the same changes to three bookings at equal hotels: alone, with another provider of the same shard, and
 * with one of another shard. They must cost the same, and a plain story must cost what test/support/money_model.h says.
 * An experiment takes any booking of the world, tries what a law speaks about, and rolls the world back.
 *
 *   L1   A quote equals the call that follows it (calls_check_quotes.c).
 *   L2   No detour is cheaper than both the direct change and booking anew, or reaches what both refuse.
 *   L3   Giving something up never raises what is owed. Adding and removing an extra changes nothing.
 *   L4   Staying away never costs less than cancelling at the last moment.
 *   L5   Shards and the order of items change no amount, VAT rate or refusal.
 *   L6   What one provider is owed does not depend on another provider.
 *   L7   Unchanged nights keep their price.
 *   L8   Taking back a mistake restores what was owed.
 *   L9   Invoices equal the folio for each VAT rate. No mandatory extra enters a fee, and a no-show owes no city tax.
 *   L10  Documents and folio entries never change (calls_check_money.c), nor do the reports of past nights.
 *
 * A further story takes one booking or order through payments, invoices, refunds and changes, for the laws of accounts:
 *
 *   L11  Money received less money handed back is what the till and the bills have.
 *   L12  One payer's money never pays another's lines, unless the desk says so.
 *   L13  Refunding a charge's own payment and voiding the charge commute.
 *   L14  Without completed refunds, undoing a cancellation restores every balance. So does reinstating, without goodwill.
 *   L15  Renaming and reordering change no amount, and adding reverses no invoice.
 *   L16  Once all is invoiced and paid, invoices, receipts and the folio agree for each VAT rate.
 *   L17  An upgrade changes no amount and issues no document.
 *   L18  Taking back a payment with its refunds restores the bill, and the till for each tender.
 *   L19  A tip changes neither what is due nor the credit.
 *   L20  Waiving a fee leaves the posted charges as they are.
 *   L21  Issuing, reversing or renaming an invoice changes no payment's payer without a question or a warning.
 *   L22  A payer never has both credit and an amount due across one invoice's bookings.
 *   L23  The till, the takings and the accounting lines agree for each tender. So do sales and the accounting lines. */
#ifndef MAITRED_TEST_CALLS_LAWS_H
#define MAITRED_TEST_CALLS_LAWS_H

#include "test/calls/calls.h"
#include "test/support/money_model.h"

#define LAWS_ROUNDING 16 /* minor units: each change rounds the fee of each stay down */
#define LAWS_RATES_MAX 32
#define LAWS_GUEST 7 /* Ann */

enum law {
    LAW_MODEL = 1,
    LAW_2,
    LAW_3,
    LAW_4,
    LAW_5,
    LAW_6,
    LAW_7,
    LAW_8,
    LAW_9,
    LAW_10,
    LAW_11,
    LAW_12,
    LAW_13,
    LAW_14,
    LAW_15,
    LAW_16,
    LAW_17,
    LAW_18,
    LAW_19,
    LAW_20,
    LAW_21,
    LAW_22,
    LAW_23,
    LAW_END
};

struct laws_items {
    size_t count;
    struct reserve_item list[RESERVATION_ITEMS_COUNT_MAX];
};

/* Amounts by VAT rate. It begins zeroed. */
struct laws_sums {
    size_t count;
    uint64_t tax_rates[LAWS_RATES_MAX];
    int64_t amounts_minor[LAWS_RATES_MAX];
};

/* A confirmed booking, as an experiment finds it. */
struct laws_booking {
    struct calls_world *world;
    const struct calls_person *guest, *desk;
    struct id id;
    const struct reservation *shown;
    struct laws_items items;
    int64_t owed_minor;
};

/* ---- laws.c */

/* Continues the story by one change, and makes one experiment. */
void laws_step (struct calls_world *world);
void laws_print (void);

/* Counts the check, and fails unless `low` <= `amount` <= `high`. */
void laws_expect (enum law law, const char *what, int64_t low, int64_t amount, int64_t high);
void laws_expect_equal (enum law law, const char *what, int64_t amount, int64_t expected);

/* Makes a call and lets the shards settle it. Returns its reply in the step arena, or NULL and sets laws_refusal. */
void *laws_call (struct calls_world *world, const struct calls_person *caller, uint32_t method, void *request);
void *laws_must (struct calls_world *world, const struct calls_person *caller, uint32_t method, void *request);
extern const char *laws_refusal;
extern uint64_t laws_due_minor; /* of that refusal */

const struct reservation *laws_get (struct calls_world *world, const struct id *id);
/* The sum over all providers. */
struct bill laws_bill (struct calls_world *world, const struct id *id);
int64_t laws_owed (const struct laws_booking *booking);
bool laws_move (const struct laws_booking *booking, const struct calls_person *caller, struct laws_items items);
bool laws_cancel (const struct laws_booking *booking, const struct calls_person *caller);

void laws_sums_add (struct laws_sums *sums, uint64_t tax_rate, int64_t amount_minor);
/* Adds, or with the sign -1 subtracts, what the folio has charged for the provider. */
void laws_sums_add_folio (
    struct calls_world *world, struct laws_sums *sums, const struct id *id, const struct id *provider, int sign);
void laws_expect_zero (enum law law, const char *what, const struct laws_sums *sums);

/* ---- laws_items.c: these name every choice, so that nothing depends on what a move takes over */

struct laws_items laws_items_of (const struct reservation *shown);
/* Gives up a night, a room, a guest or an extra, if there is more than one night of one room. */
struct laws_items laws_items_reduce (struct calls_world *world, struct laws_items items);
/* Any change within the booking's providers. */
struct laws_items laws_items_vary (struct calls_world *world, struct laws_items items);
/* False if the item has an extra already, or its offer has none. */
bool laws_items_add_extra (struct calls_world *world, struct reserve_item *item);

/* ---- laws_changes.c and laws_desk.c: the experiments, each within a savepoint */

typedef void laws_experiment (const struct laws_booking *booking);
laws_experiment laws_try_detour, laws_try_reduction, laws_try_extra, laws_try_new_prices;
laws_experiment laws_try_no_show, laws_try_mistakes, laws_try_invoice, laws_try_past_report;

/* ---- laws_hotel.c */

enum { LAWS_DOUBLE, LAWS_SAVER, LAWS_SUITE, LAWS_RATES };

/* Two equal hotels in different shards, and a ferry in the shard of the first. Random calls do not know their ids. */
struct laws_hotels {
    struct calls_person owner;
    struct model_rate rates[LAWS_RATES];
    uint64_t first_night; /* the model's night 0 */
    struct id providers[2], rooms[2][2], ferry;
    bool plain; /* they have nothing that the model lacks */
};

struct id laws_open_provider (struct calls_world *world, const struct calls_person *owner, uint32_t shard);
void laws_hotels_open (struct calls_world *world, struct laws_hotels *hotels);

/* ---- laws_story.c */

/* For each new world. */
void laws_begin (void);
/* Returns the id of one of its bookings. */
struct id laws_story_step (struct calls_world *world);

/* ---- laws_account_story.c: its booking, and what the desk does with it */

struct laws_account {
    struct calls_world *world;
    struct laws_hotels hotels;
    struct id id, previous, dishes[2];
    bool is_order, has_code;
    struct id cards[8]; /* its payments by card, whose steps succeed at once */
    size_t cards_count;
    int64_t till_minor; /* what the desk has taken and not handed back, for all its bookings */
    uint64_t charges;   /* the number of the last one */
};

void laws_account_begin (void);
void laws_account_step (struct calls_world *world);
void *laws_account_call (struct laws_account *story, uint32_t method, void *request);
bool laws_account_is_current (const struct laws_account *story);
const struct pay_bill_reply *laws_account_bill (struct laws_account *story);
const struct invoice_list_reply *laws_account_invoices (struct laws_account *story);
/* With their numbers. */
struct laws_items laws_account_items (struct laws_account *story);
bool laws_account_move (struct laws_account *story, struct laws_items items);
bool laws_account_charge (struct laws_account *story, const char *name, uint64_t price_minor);
/* `buyer` is NULL for the guest, and `line` 0 for all. Returns its number, or 0 if it is refused. */
uint64_t laws_account_invoice (struct laws_account *story, const char *buyer, uint64_t line);
void laws_account_pay_invoice (struct laws_account *story, uint64_t number, uint64_t amount_minor);
/* Returns how much the desk had to hand back. */
int64_t laws_account_hand_back (struct laws_account *story);

/* ---- laws_payers.c */

bool laws_payers_have_ids (const struct laws_account *story);
/* One transfer, correction, write-off, shared line, or payment for one line. */
void laws_payers_act (struct laws_account *story);
void laws_payers_try_invoice (struct laws_account *story);
void laws_payers_try_pool (struct laws_account *story);
void laws_payers_try_deposit (struct laws_account *story);
void laws_payers_try_withdrawal (struct laws_account *story);
void laws_payers_try_sales (struct laws_account *story);
void laws_payers_try_reports (struct laws_account *story);

/* ---- laws_account.c */

/* Checks L11, and makes one experiment. */
void laws_account_check (const struct laws_account *story);

#endif
