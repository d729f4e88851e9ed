/* pay.Draw: a wallet does what a payment's shard asks of it, each step once. The leader of that shard repeats it until it has heard. */
#include "node/legacy/billing/billing.h"

#include "schemas/runtime/assert.h"

static bool load_hold (struct service_call *call, const struct id *payment, struct wallet_hold *hold)
{
    struct key key = key_entity (TABLE_WALLET_HOLD, payment);
    return service_load (call, &key, &wallet_hold_type, hold);
}

static bool authorize (struct service_call *call, const struct pay_draw_request *request, struct wallet_hold *hold)
{
    struct ledger_side wallet = {ACCOUNT_KIND_WALLET, request->wallet}, held = {ACCOUNT_KIND_HELD, request->wallet};
    if (ledger_balance (call, wallet, request->currency) < (int64_t) request->amount_minor)
        return false;
    ledger_move (call, wallet, held, request->amount_minor, request->currency, &request->payment);
    hold->held_minor = request->amount_minor;
    return true;
}

/* Pays `amount` of what is held, and lets go of the rest. */
static bool release (
    struct service_call *call, const struct pay_draw_request *request, struct wallet_hold *hold, uint64_t amount_minor)
{
    struct ledger_side wallet = {ACCOUNT_KIND_WALLET, request->wallet}, held = {ACCOUNT_KIND_HELD, request->wallet};
    if (amount_minor > hold->held_minor)
        return false;
    ledger_move (call, held, LEDGER_SHARD (ACCOUNT_KIND_SHARDS), amount_minor, request->currency, &request->payment);
    ledger_move (call, held, wallet, hold->held_minor - amount_minor, request->currency, &request->payment);
    hold->held_minor = 0;
    return true;
}

static bool draw (struct service_call *call, const struct pay_draw_request *request, struct wallet_hold *hold)
{
    switch ((enum pay_step_kind) request->kind) {
    case PAY_STEP_KIND_AUTHORIZE:
        return authorize (call, request, hold);
    case PAY_STEP_KIND_CAPTURE:
        return release (call, request, hold, request->amount_minor);
    case PAY_STEP_KIND_VOID:
        return release (call, request, hold, 0);
    case PAY_STEP_KIND_REFUND:
        ledger_move (call, LEDGER_SHARD (ACCOUNT_KIND_SHARDS),
            (struct ledger_side){ACCOUNT_KIND_WALLET, request->wallet}, request->amount_minor, request->currency,
            &request->payment);
        return true;
    }
    return false;
}

void pay_draw_apply (struct service_call *call)
{
    const struct pay_draw_request *request = call->request;
    if (!service_is_node (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only nodes make this call; pay from your wallet with pay.Create", NULL);
        return;
    }
    struct wallet_hold hold = {.payment = request->payment, .currency = request->currency};
    bool known = load_hold (call, &request->payment, &hold);
    if (call->damaged)
        return;
    /* An earlier step that comes again: nobody waits for what is said to it. */
    if (!known || request->step > hold.step) {
        struct key key = key_entity (TABLE_WALLET_HOLD, &request->payment);
        hold.done = draw (call, request, &hold);
        hold.step = request->step;
        service_store (call, &key, &wallet_hold_type, &hold);
    }
    struct pay_draw_reply reply = {.done = hold.done};
    service_reply_ok (call, &pay_draw_reply_type, &reply);
}
