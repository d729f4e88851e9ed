/* pay.Statement and pay.Enter: accounts as their owners see them, and money that comes in or leaves by hand. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "schemas/runtime/assert.h"

#define LEDGER_KEY_BYTES (1 + ID_SIZE + 1 + CURRENCY_TEXT_LEN_MAX + 8)

/* The account of a provider, or of a person. */
static struct ledger_side find_side (struct service_call *call, const struct id *owner)
{
    struct key provider = key_entity (TABLE_PROVIDER, owner);
    return (struct ledger_side){service_exists (call, &provider) ? ACCOUNT_KIND_PROVIDER : ACCOUNT_KIND_WALLET, *owner};
}

/* ---- pay.Enter */

void pay_enter_apply (struct service_call *call)
{
    const struct pay_enter_request *request = call->request;
    struct ledger_side side = find_side (call, &request->owner);
    int64_t most = (int64_t) MINOR_UNITS_MAX, amount = request->amount_minor;
    if (!service_is_operator (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators enter what was paid by hand; ask one, or fill your wallet by card", NULL);
        return;
    }
    if (amount == 0 || amount > most || amount < -most) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the amount is nothing, or more than can be entered at once; correct it", "amount_minor");
        return;
    }
    if (!bill_check_id (call, &request->owner, "owner"))
        return;
    /* What an earlier cluster version has put into such a wallet can still be paid out. */
    if (side.kind == ACCOUNT_KIND_WALLET && amount > 0 &&
        (!ids_is_free (call, &request->owner, ID_KIND_USER) || deleted_has (call->state, &request->owner))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ID",
            "only users and providers have an account; name one of them, or pay for a booking with pay.Create",
            "owner");
        return;
    }
    int64_t balance = ledger_balance (call, side, request->currency);
    if (balance + amount < 0 && amount < 0) {
        struct refusal refusal = {.has_due_minor = true, .due_minor = balance > 0 ? (uint64_t) balance : 0};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH",
            "no more can be paid out than there is; enter less", &refusal);
        return;
    }
    struct ledger_side outside = LEDGER_SHARD (ACCOUNT_KIND_OUTSIDE);
    if (amount > 0)
        ledger_move (call, outside, side, (uint64_t) amount, request->currency, NULL);
    else
        ledger_move (call, side, outside, (uint64_t) -amount, request->currency, NULL);
    struct pay_enter_reply reply = {.balance_minor = balance + amount};
    service_reply_ok (call, &pay_enter_reply_type, &reply);
}

/* ---- pay.Statement */

struct reading {
    struct service_call *call;
    struct pay_statement_reply reply;
    uint8_t keys[PAGE_SIZE_MAX][LEDGER_KEY_BYTES];
    size_t count, limit;
    bool as_person, as_provider; /* whose accounts the caller may read, where a person and a provider share an id */
};

static bool is_hidden (const struct reading *reading, struct bytes key)
{
    bool personal = key.len > 1 + ID_SIZE && ledger_is_personal (key.data[1 + ID_SIZE]);
    return !(personal ? reading->as_person : reading->as_provider);
}

/* Values are small and borrow nothing but a currency: read within the scan. */
static bool account_visit (void *argument, struct bytes key, struct bytes value)
{
    struct reading *reading = argument;
    if (is_hidden (reading, key))
        return true;
    return reading->reply.accounts_count < PAY_STATEMENT_REPLY_ACCOUNTS_COUNT_MAX &&
           service_read_value (
               reading->call, value, &account_type, &reading->reply.accounts[reading->reply.accounts_count++]);
}

static bool entry_visit (void *argument, struct bytes key, struct bytes value)
{
    struct reading *reading = argument;
    if (key.len != LEDGER_KEY_BYTES || reading->count == reading->limit)
        return false;
    if (is_hidden (reading, key))
        return true;
    memcpy (reading->keys[reading->count], key.data, LEDGER_KEY_BYTES);
    return service_read_value (reading->call, value, &ledger_entry_type, &reading->reply.entries[reading->count++]);
}

void pay_statement_read (struct service_call *call)
{
    const struct pay_statement_request *request = call->request;
    struct reading *reading = service_zero (call, sizeof *reading);
    struct service_page page;
    struct ledger_side side = find_side (call, &request->owner);
    reading->as_person = id_equal (&request->owner, &call->principal.id) || service_is_operator (call);
    reading->as_provider = service_is_operator (call) ||
                           (side.kind == ACCOUNT_KIND_PROVIDER && rights_may (call, &request->owner, RIGHT_MANAGE));
    if (!service_page_open (call, &page))
        return;
    if (!reading->as_person && !reading->as_provider) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only its owner and operators read an account; name your own, or a provider of yours", "owner");
        return;
    }
    reading->call = call;
    reading->limit = page.limit;
    reading->reply.accounts = service_alloc (call, PAY_STATEMENT_REPLY_ACCOUNTS_COUNT_MAX * sizeof (struct account));
    reading->reply.entries = service_alloc (call, (page.limit + 1) * sizeof (struct ledger_entry));
    struct key from = key_entity (TABLE_ACCOUNT, &request->owner), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, account_visit, reading);
    from = key_entity (TABLE_LEDGER, &request->owner);
    to = from;
    key_after_prefix (&to);
    if (page.cursor.len == LEDGER_KEY_BYTES) {
        to.len = 0;
        key_bytes (&to, page.cursor);
    }
    state_scan (call->state, key_of (&from), key_of (&to), true, entry_visit, reading);
    reading->reply.entries_count = reading->count;
    reading->reply.has_page_token = reading->count == reading->limit;
    if (reading->reply.has_page_token)
        reading->reply.page_token =
            service_page_token (call, &page, bytes_of (reading->keys[reading->count - 1], LEDGER_KEY_BYTES));
    if (!call->damaged)
        service_reply_ok (call, &pay_statement_reply_type, &reading->reply);
}
