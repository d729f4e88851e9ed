/* Double entry: each movement is a row in two accounts, so no movement can make or lose money. */
#include "node/services/billing/billing.h"

#include "schemas/runtime/assert.h"

static struct key account_key (enum table table, struct ledger_side side, struct bytes currency)
{
    uint8_t kind = (uint8_t) side.kind;
    struct key key = key_entity (table, &side.owner);
    maitre_assert (currency.len == CURRENCY_TEXT_LEN_MAX);
    key_bytes (&key, bytes_of (&kind, 1));
    key_bytes (&key, currency);
    return key;
}

struct key ledger_prefix (struct ledger_side side, struct bytes currency)
{
    return account_key (TABLE_LEDGER, side, currency);
}

struct key ledger_key (struct ledger_side side, struct bytes currency, uint64_t number)
{
    struct key key = ledger_prefix (side, currency);
    key_u64 (&key, number);
    return key;
}

static void enter (struct service_call *call, struct ledger_side side, enum account_kind other, int64_t amount_minor,
    struct bytes currency, const struct id *payment)
{
    struct key key = account_key (TABLE_ACCOUNT, side, currency);
    struct account account = {.kind = side.kind, .currency = currency};
    (void) service_load (call, &key, &account_type, &account);
    account.balance_minor += amount_minor;
    account.entries++;
    service_store (call, &key, &account_type, &account);
    struct ledger_entry entry = {.kind = side.kind,
        .currency = currency,
        .number = account.entries,
        .at_ms = call->time_ms,
        .amount_minor = amount_minor,
        .balance_minor = account.balance_minor,
        .other = other,
        .has_payment = payment != NULL};
    if (payment != NULL)
        entry.payment = *payment;
    key = ledger_key (side, currency, entry.number);
    service_store (call, &key, &ledger_entry_type, &entry);
}

void ledger_move (struct service_call *call, struct ledger_side from, struct ledger_side to, uint64_t amount_minor,
    struct bytes currency, const struct id *payment)
{
    maitre_assert (amount_minor <= MINOR_UNITS_MAX);
    if (amount_minor == 0)
        return;
    enter (call, from, to.kind, -(int64_t) amount_minor, currency, payment);
    if (!PLANTED (MONEY_ONE_SIDE))
        enter (call, to, from.kind, (int64_t) amount_minor, currency, payment);
}

int64_t ledger_balance (struct service_call *call, struct ledger_side side, struct bytes currency)
{
    struct key key = account_key (TABLE_ACCOUNT, side, currency);
    struct account account = {0};
    size_t mark = call->arena->used;
    (void) service_load (call, &key, &account_type, &account);
    call->arena->used = mark;
    return account.balance_minor;
}

/* Both sides of what is in a provider's till are accounts of the kind desk, and cancel out. So do those of the kind
 * direct. */
int64_t ledger_collected (const struct payment *payment)
{
    if (payment->way == PAY_WAY_WALLET || payment->in_till || payment->has_card_account || payment->written_off)
        return 0;
    return (int64_t) (payment->captured_minor - payment->refunded_minor + payment->from_till_minor);
}

void ledger_enter_step (struct service_call *call, const struct payment *payment, const struct pay_step *step)
{
    struct ledger_side source = payment->way == PAY_WAY_WALLET ? LEDGER_SHARD (ACCOUNT_KIND_SHARDS)
                                : payment->way == PAY_WAY_CARD ? LEDGER_SHARD (ACCOUNT_KIND_CARD)
                                                               : LEDGER_SHARD (ACCOUNT_KIND_DESK);
    struct ledger_side paid = payment->kind == BILL_KIND_WALLET
                                  ? (struct ledger_side){ACCOUNT_KIND_WALLET, payment->about}
                                  : (struct ledger_side){ACCOUNT_KIND_PROVIDER, payment->provider};
    if (payment->in_till) /* the provider has the money already: the operator owes nothing for it */
        paid.kind = ACCOUNT_KIND_DESK;
    if (payment->has_card_account) /* likewise, in its own account at the processor */
        source.kind = paid.kind = ACCOUNT_KIND_DIRECT;
    if (step->kind == PAY_STEP_KIND_CAPTURE)
        ledger_move (call, source, paid, step->amount_minor, payment->currency, &payment->payment);
    else if (step->kind == PAY_STEP_KIND_REFUND)
        ledger_move (call, paid, source, step->amount_minor, payment->currency, &payment->payment);
}

void ledger_enter_till_refund (struct service_call *call, struct payment *payment, int64_t amount_minor)
{
    const struct pay_step in = {
        .kind = PAY_STEP_KIND_CAPTURE, .amount_minor = (uint64_t) (amount_minor < 0 ? -amount_minor : amount_minor)};
    const struct pay_step out = {.kind = PAY_STEP_KIND_REFUND, .amount_minor = in.amount_minor};
    struct payment cash = *payment;
    cash.way = PAY_WAY_DESK;
    cash.in_till = true;
    cash.has_card_account = false;
    ledger_enter_step (call, payment, amount_minor < 0 ? &out : &in);
    ledger_enter_step (call, &cash, amount_minor < 0 ? &in : &out);
    payment->from_till_minor += (uint64_t) amount_minor;
    payment->has_from_till_minor = payment->from_till_minor > 0;
}
