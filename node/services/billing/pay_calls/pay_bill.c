/* pay.Bill, and txn.Bills, by which it reads the bills of parts in other shards. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/ids.h"
#include "node/services/base/trial/trial.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/txn/txn.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/runtime/assert.h"

#define BILLS_MAX PAY_BILL_REPLY_BILLS_COUNT_MAX

static_assert (TXN_BILLED_MAX == PAY_BILL_REPLY_PARTS_COUNT_MAX && TXN_BILLS_REPLY_BILLS_COUNT_MAX == BILLS_MAX,
    "the replies hold them");

/* Each provider's amounts fit a bill; those of several together may not. */
static void add_amount (uint64_t *sum, uint64_t amount_minor)
{
    *sum = *sum + amount_minor < MINOR_UNITS_MAX ? *sum + amount_minor : MINOR_UNITS_MAX;
}

static void add_up (const struct bill *bill, struct bill *all)
{
    add_amount (&all->price_minor, bill->price_minor);
    add_amount (&all->owed_minor, bill->owed_minor);
    add_amount (&all->given_minor, bill->given_minor);
    add_amount (&all->paid_minor, bill->paid_minor);
    add_amount (&all->authorized_minor, bill->authorized_minor);
    all->payments += bill->payments;
    all->due_minor += bill->due_minor;
    all->deposit_due_minor += bill->deposit_due_minor;
    all->has_deposit_due_minor = all->deposit_due_minor > 0;
    add_amount (&all->refunding_minor, bill->refunding_minor);
    all->has_refunding_minor = all->refunding_minor > 0;
    add_amount (&all->credit_minor, bill->credit_minor);
    all->has_credit_minor = all->has_credit_minor || bill->has_credit_minor;
    add_amount (&all->separate_due_minor, bill->separate_due_minor);
    all->has_separate_due_minor = all->separate_due_minor > 0;
    add_amount (&all->written_off_minor, bill->written_off_minor);
    all->has_written_off_minor = all->written_off_minor > 0;
    add_amount (&all->debt_minor, bill->debt_minor);
    all->has_debt_minor = all->debt_minor > 0;
    all->open = all->open || bill->open;
}

static void show_due (struct service_call *call, struct bill *bill)
{
    if (bill->payments > 0 && ids_is_shared (call, &bill->about)) {
        bill->due_minor = bill->price_minor;
        bill->refunding_minor = bill->credit_minor = 0;
    }
    bill->has_due_minor = bill->has_decimals = true;
    bill->decimals = offer_decimals (bill->currency);
    bill->has_refunding_minor = bill->refunding_minor > 0;
    bill->has_credit_minor = bill->credit_minor > 0 && call->rules >= RULES_5;
}

static bool refuse_many (struct service_call *call)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
        "the booking has too many bills for one answer; read those of each part", "joint");
    return false;
}

/* A business that has joined a confirmed booking is paid its deposit afterwards. */
static bool is_coming_joint (struct service_call *call, const struct pay_about *about, const struct id *provider)
{
    const struct reservation *booked = &about->reservation;
    uint32_t items = about->kind == BILL_KIND_RESERVATION && booked->has_stays && call->rules >= RULES_5
                         ? reserve_items_at (call, booked, provider)
                         : 0;
    return items != 0 && reserve_item_stage (booked, (size_t) __builtin_ctz (items)) == RESERVE_STAGE_CONFIRMED &&
           (booked->has_whole || booked->has_withdrawn || joint_providers (call, booked).count > 1);
}

static uint64_t debts_to (const struct bill *bill, const struct booking_debt *debts, size_t count)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < count; i++)
        sum += id_equal (&debts[i].provider, &bill->provider) ? debts[i].amount_minor : 0;
    return sum;
}

/* Those of the providers that the caller may see. False after refusing. */
static bool add_bills (struct service_call *call, const struct pay_about *about, struct txn_bills_reply *all)
{
    for (size_t i = 0; i < about->payees_count; i++) {
        if (!pay_may_see (call, about, &about->payees[i]))
            continue;
        if (all->bills_count == BILLS_MAX)
            return refuse_many (call);
        struct bill *bill = &all->bills[all->bills_count++];
        pay_about_bill (call, about, &about->payees[i], bill);
        show_due (call, bill);
        bill->deposit_due_minor =
            is_coming_joint (call, about, &bill->provider)
                ? amount_min (bill->due_minor, reserve_deposit_unpaid (call, &about->reservation, &bill->provider))
                : pay_deposit_due (call, about, &bill->provider);
        bill->has_deposit_due_minor = bill->deposit_due_minor > 0;
        bill->separate_due_minor =
            call->rules >= RULES_5 && bill->due_minor > 0 ? pay_separate_due (call, about, &bill->provider, false) : 0;
        bill->has_separate_due_minor = bill->separate_due_minor > 0;
        bill->deductible_minor = folio_deductible (call, &about->reservation, &bill->provider);
        bill->has_deductible_minor = bill->deductible_minor > 0;
        bill->debt_minor = debts_to (bill, about->reservation.debts, about->reservation.debts_count) +
                           debts_to (bill, about->order.debts, about->order.debts_count);
        bill->has_debt_minor = bill->debt_minor > 0;
    }
    return true;
}

/* A part that has left can have another currency than the booking has now. */
static struct bill sum_of (struct service_call *call, const struct pay_about *about, const struct txn_bills_reply *all)
{
    if (all->bills_count == 1)
        return all->bills[0];
    struct bill sum = {.about = about->id,
        .kind = about->kind,
        .customer = about->reservation.customer,
        .currency = about->reservation.currency};
    show_due (call, &sum);
    for (size_t i = 0; i < all->bills_count; i++)
        if (bytes_equal (all->bills[i].currency, sum.currency))
            add_up (&all->bills[i], &sum);
    return sum;
}

static void add_payments (struct service_call *call, const struct pay_about *about, struct pay_bill_reply *reply)
{
    size_t count = payments_of (call, &about->id, about->kind, &reply->payments);
    for (size_t i = 0; i < count; i++)
        if (pay_may_see (call, about, &reply->payments[i].provider))
            reply->payments[reply->payments_count++] = reply->payments[i];
}

static void add_payer (const struct settlement *settlement, uint64_t payer, struct pay_bill_reply *reply)
{
    const struct account_state *account = &settlement->account;
    const struct account_scope lines = ACCOUNT_OF_PAYER (payer);
    const struct bytes name = settlement_payer_name (settlement, payer);
    reply->payers[reply->payers_count++] = (struct bill_payer){.provider = account->bill.provider,
        .payer_id = payer,
        .has_name = name.len > 0,
        .name = name,
        .amount_minor = account_sum (account, lines, account_price) - account_sum (account, lines, account_allowed),
        .due_minor = account_sum (account, lines, account_due),
        .credit_minor = settlement_credit_of (settlement, payer),
        .written_off_minor = account_sum (account, lines, account_written_off)};
}

/* False after refusing. */
static bool add_lines (struct settlement *settlement, struct pay_bill_reply *reply)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    if (amount_max (reply->lines_count, reply->payers_count + 1) + account->lines_count >
        PAY_BILL_REPLY_LINES_COUNT_MAX)
        return refuse_many (call);
    reply->has_payers = call->rules >= RULES_6;
    for (uint64_t payer = ACCOUNT_GUEST; reply->has_payers && payer != ACCOUNT_UNKNOWN;
         (void) account_next_payer (account, &payer))
        add_payer (settlement, payer, reply);
    for (size_t i = 0; i < account->lines_count && account->lines[i]->sold; i++) {
        const struct account_line *line = account->lines[i];
        struct bill_line *shown = &reply->lines[reply->lines_count++];
        *shown = (struct bill_line){.provider = account->bill.provider,
            .number = line->id,
            .name = line->shown.name,
            .first_day = line->shown.first_day,
            .last_day = line->shown.last_day,
            .quantity = line->shown.quantity,
            .amount_minor = account_price (line),
            .tax_rate = line->shown.tax_rate,
            .has_invoice = line->invoice != 0,
            .invoice = line->invoice,
            .paid_minor = account_paid (line),
            .given_minor = account_allowed (line),
            .due_minor = account_due (line),
            .has_payer_id = reply->has_payers,
            .payer_id = line->payer,
            .has_written_off_minor = line->written_off_minor > 0,
            .written_off_minor = line->written_off_minor,
            .payments = service_alloc (call, account->funds_count * sizeof *shown->payments)};
        shown->has_debt = shown->debt = (line->source.traits & FOLIO_DEBT) != 0;
        shown->has_tip = shown->tip = (line->source.traits & FOLIO_TIP) != 0;
        shown->payer = i > 0 && account->lines[i - 1]->payer == line->payer
                           ? shown[-1].payer
                           : settlement_payer_name (settlement, line->payer);
        shown->has_payer = shown->payer.len > 0;
        for (size_t f = 1; f < account->funds_count; f++)
            if (line->paid[f] > 0)
                shown->payments[shown->payments_count++] =
                    (struct bill_share){settlement->payments[f - 1].payment, line->paid[f]};
    }
    return true;
}

/* The other shard may have reached a cluster version before this one. */
static void hide_newer (const struct service_call *call, struct bill *bill)
{
    if (call->rules >= RULES_6)
        return;
    bill->has_written_off_minor = bill->has_debt_minor = bill->has_deductible_minor = false;
    bill->debt_minor = bill->written_off_minor = 0;
    if (call->rules >= RULES_5)
        return;
    bill->has_credit_minor = bill->has_separate_due_minor = false;
    bill->credit_minor = bill->separate_due_minor = 0;
}

/* False after refusing. */
static bool add_votes (
    struct service_call *call, const struct txn_billed *billed, uint64_t version, struct txn_bills_reply *all)
{
    if (billed->has_more || billed->shards_count > TXN_PARTS_MAX)
        return refuse_many (call);
    if (call->votes == NULL || call->votes->version != version) {
        service_refuse (call, STATUS_UNAVAILABLE, "PART_FAILED", "the booking is being changed; try again", NULL);
        call->reply->needs_votes = call->votes == NULL;
        return false;
    }
    for (size_t i = 0; i < call->votes->count; i++) {
        const struct txn_answer *answer = &call->votes->answers[i];
        struct txn_bills_reply theirs;
        if (answer->status != STATUS_OK ||
            codec_decode (&txn_bills_reply_type, answer->body, CODEC_STRICT, call->arena, &theirs, NULL) != STATUS_OK ||
            all->bills_count + theirs.bills_count > BILLS_MAX)
            return refuse_many (call);
        for (size_t k = 0; k < theirs.bills_count; k++) {
            all->bills[all->bills_count++] = theirs.bills[k];
            hide_newer (call, &all->bills[all->bills_count - 1]);
        }
    }
    return true;
}

void pay_bill_read (struct service_call *call)
{
    const struct pay_bill_request *request = call->request;
    struct pay_about *about = service_alloc (call, sizeof *about);
    struct txn_bills_reply all = {.bills = service_alloc (call, BILLS_MAX * sizeof *all.bills)};
    struct txn_billed billed = {0};
    if (!pay_about_open (call, &request->about, about))
        return;
    if (about->kind == BILL_KIND_WALLET) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_BOOKING",
            "this is a person; name a reservation or an order, or read his account", "about");
        return;
    }
    if (about->customer && about->kind == BILL_KIND_RESERVATION)
        txn_billed_parts (call, &about->reservation, &billed);
    if (!add_bills (call, about, &all) ||
        (request->joint && billed.count > 0 && !add_votes (call, &billed, about->reservation.version, &all)))
        return;
    struct pay_bill_reply reply = {.bill = sum_of (call, about, &all),
        .has_bills = all.bills_count > (request->joint ? 0 : 1),
        .bills = all.bills,
        .bills_count = all.bills_count,
        .has_parts = billed.count > 0 && !request->joint,
        .parts = billed.parts,
        .parts_count = billed.count};
    add_payments (call, about, &reply);
    reply.has_lines = request->with_lines;
    reply.payers = service_alloc (call, reply.has_lines ? PAY_BILL_REPLY_PAYERS_COUNT_MAX * sizeof *reply.payers : 0);
    reply.lines = service_alloc (call, reply.has_lines ? PAY_BILL_REPLY_LINES_COUNT_MAX * sizeof *reply.lines : 0);
    for (size_t i = 0; reply.has_lines && i < about->payees_count; i++)
        if (pay_may_see (call, about, &about->payees[i]) &&
            !add_lines (settlement_open (call, pay_about_booking (about), &about->payees[i]), &reply))
            return;
    if (!call->damaged)
        service_reply_ok (call, &pay_bill_reply_type, &reply);
}

void pay_part_bills_read (struct service_call *call)
{
    const struct txn_follow_request *request = call->request;
    struct service_call *trial = trial_begin (call, METHOD_NUMBER_TXN_FOLLOW, request);
    struct pay_about *about = service_alloc (call, sizeof *about);
    struct txn_bills_reply all = {.bills = service_alloc (call, BILLS_MAX * sizeof *all.bills)};
    uint8_t (*currencies)[3] = service_alloc (call, BILLS_MAX * sizeof *currencies);
    txn_follow_apply (trial);
    if (!trial_passed (call, trial))
        return;
    for (size_t i = 0, mark = call->arena->used; i < request->news_count; i++, call->arena->used = mark) {
        struct key key = key_entity (TABLE_RESERVATION, &request->news[i].to);
        size_t at = all.bills_count;
        if (service_exists (call, &key) &&
            (!pay_about_open (call, &request->news[i].to, about) || !add_bills (call, about, &all)))
            return;
        for (; at < all.bills_count; at++) /* they outlive their reservation */
            all.bills[at].currency.data = memcpy (currencies[at], all.bills[at].currency.data, sizeof *currencies);
    }
    if (!call->damaged)
        service_reply_ok (call, &txn_bills_reply_type, &all);
}
