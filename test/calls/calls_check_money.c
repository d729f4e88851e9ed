/* Invariants 3 and 4 of calls.h: whose money moves, and that receipts and the ledger say the same. */
#include "test/calls/calls.h"

static bool is_desk (struct calls_world *world, const struct id *provider)
{
    if (world->cause == NULL)
        return false;
    uint64_t role = calls_role_at (world, provider, world->cause->caller);
    return role == MEMBER_ROLE_OWNER || role == MEMBER_ROLE_STAFF || calls_is_operator (world->cause->caller);
}

/* Whether the entry changed the booking that the payment is for, or was a call about a payment of that booking. */
static bool is_about_booking (struct calls_shard *shard, const struct calls_call *call, const struct payment *payment)
{
    struct key key = key_entity (payment->kind == BILL_KIND_ORDER ? TABLE_ORDER : TABLE_RESERVATION, &payment->about);
    if (!bytes_equal (calls_row_before (shard, key), calls_row (shard, key)))
        return true;
    if (call == NULL || call->method->route != ROUTE_ID)
        return false;
    const struct codec_field *field = codec_field_by_name (call->method->request, BYTES_LITERAL ("payment"));
    const struct payment *named =
        field != NULL && field->kind == CODEC_ID
            ? calls_load (shard->world, TABLE_PAYMENT, (const struct id *) ((uint8_t *) call->request + field->offset))
            : NULL;
    return named != NULL && named->kind == payment->kind && id_equal (&named->about, &payment->about);
}

static bool is_refunding (const struct payment *payment)
{
    return payment != NULL && payment->has_step && payment->step.kind == PAY_STEP_KIND_REFUND;
}

static int64_t kept_minor (const struct payment *payment)
{
    return payment != NULL ? (int64_t) payment->captured_minor - (int64_t) payment->refunded_minor : 0;
}

/* What the entry's new receipts, and its new ledger entries in the provider's accounts, say about one payment. */
static void check_receipts (struct calls_shard *shard, const struct id *id)
{
    struct calls_world *world = shard->world;
    struct key key = key_entity (TABLE_PAYMENT, id);
    const struct payment *before = calls_decode (world, &payment_type, calls_row_before (shard, key)),
                         *payment = calls_decode (world, &payment_type, calls_row (shard, key));
    int64_t receipts = 0, ledger = 0;
    if (payment == NULL || !payment->has_provider)
        return;
    for (size_t i = 0; i < world->changes_count; i++) {
        const struct calls_change *change = &world->changes[i];
        struct id owner;
        if (change->before.data != NULL || !key_read_id (change->key, 1, &owner) ||
            !id_equal (&owner, &payment->provider))
            continue;
        const struct receipt *receipt =
            change->key.data[0] == TABLE_RECEIPT ? calls_decode (world, &receipt_type, change->after) : NULL;
        const struct ledger_entry *entry =
            change->key.data[0] == TABLE_LEDGER ? calls_decode (world, &ledger_entry_type, change->after) : NULL;
        if (receipt != NULL && !receipt->debt && id_equal (&receipt->payment, id) &&
            bytes_equal (receipt->currency, payment->currency))
            receipts += receipt->refund ? -(int64_t) receipt->amount_minor : (int64_t) receipt->amount_minor;
        if (entry != NULL && id_equal (&entry->payment, id) && bytes_equal (entry->currency, payment->currency))
            ledger += entry->amount_minor;
    }
    if (receipts != ledger || ledger != kept_minor (payment) - kept_minor (before))
        calls_fail ("receipts, ledger and payment do not add up", id);
}

static void check_payment (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct payment *before = calls_decode (world, &payment_type, change->before),
                         *payment = calls_decode (world, &payment_type, change->after);
    if (payment == NULL || !payment->has_provider)
        return;
    bool begins = is_refunding (payment) && !(is_refunding (before) && before->step.number == payment->step.number);
    bool sudden = kept_minor (payment) < kept_minor (before) && !is_refunding (before);
    if ((begins || sudden) && !is_about_booking (shard, call, payment) && !is_desk (world, &payment->provider))
        calls_fail ("a payment is refunded neither for its own booking nor by its provider's desk", &payment->payment);
    if (begins && call != NULL && call->method->number == METHOD_NUMBER_PAY_REFUND &&
        !is_desk (world, &payment->provider))
        calls_fail ("somebody who is not its provider's desk refunds a payment", &payment->payment);
    if (before != NULL && !bytes_equal (before->card_account, payment->card_account))
        calls_fail ("a payment moves to another Stripe account", &payment->payment);
    uint64_t reversed = 0;
    for (size_t i = 0; i < payment->reversals_count; i++)
        reversed += payment->reversals[i].has_returned_ms ? 0 : payment->reversals[i].booked_minor;
    if (reversed > payment->refunded_minor)
        calls_fail ("a dispute or a refund at the processor does not count as refunded", &payment->payment);
    check_receipts (shard, &payment->payment);
}

static void check_ledger_entry (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    const struct ledger_entry *entry = calls_decode (world, &ledger_entry_type, change->after);
    struct id owner;
    if (entry == NULL || !key_read_id (change->key, 1, &owner))
        return;
    const struct payment *payment = entry->has_payment ? calls_load (world, TABLE_PAYMENT, &entry->payment) : NULL;
    const struct payment *before =
        payment != NULL
            ? calls_decode (world, &payment_type, calls_row_before (shard, key_entity (TABLE_PAYMENT, &entry->payment)))
            : NULL;
    /* The till pays a refund that Stripe has refused. That cash is the provider's own too, and is not at Stripe. */
    const bool is_cash =
        entry->kind == ACCOUNT_KIND_DESK && before != NULL && before->from_till_minor != payment->from_till_minor;
    if (!is_cash && (entry->kind == ACCOUNT_KIND_DIRECT) != (payment != NULL && payment->has_card_account))
        calls_fail ("money in a provider's own Stripe account is mixed with other money", &owner);
    if (entry->kind != ACCOUNT_KIND_PROVIDER)
        return;
    if (payment != NULL && id_equal (&payment->provider, &owner))
        check_receipts (shard, &entry->payment);
    else if (entry->has_payment || !is_desk (world, &owner))
        calls_fail ("a provider's balance changes without a payment to it, and not by its desk", &owner);
}

void calls_check_money (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change)
{
    enum table table = change->key.data[0];
    if (table == TABLE_PAYMENT)
        check_payment (shard, call, change);
    if (table == TABLE_CARD_ACCOUNT && (call == NULL || !calls_is_operator (call->caller)))
        calls_fail ("somebody who is no operator changes where card payments go", NULL);
    if (table == TABLE_FOLIO && change->before.data != NULL)
        calls_fail ("L10: an entry of a folio is changed or removed", NULL);
    if (table == TABLE_LEDGER)
        check_ledger_entry (shard, change);
    if (table == TABLE_RECEIPT && change->before.data != NULL)
        calls_fail ("a receipt is changed or removed", NULL);
    if (table == TABLE_RECEIPT)
        check_receipts (
            shard, &((struct receipt *) calls_decode (shard->world, &receipt_type, change->after))->payment);
}
