/* The laws of accounts, L11 to L20. They read only replies, so they know nothing of how an account is stored. */
#include "test/calls/laws.h"

#include "node/services/billing/invoice/invoice.h"

#define WINE_MINOR 5000

/* What an auditor would note. */
struct balances {
    struct bill bill;
    int64_t documents, receipts, unpaid; /* the last one weighs each invoice by its position */
};

static const struct pay_receipts_reply *receipts_of (struct laws_account *story)
{
    return laws_account_call (story, METHOD_NUMBER_PAY_RECEIPTS,
        &(struct pay_receipts_request){.about = story->id, .has_page_size = true, .page_size = 1000});
}

static struct balances balances_of (struct laws_account *story)
{
    struct balances all = {.bill = laws_account_bill (story)->bill};
    all.receipts = (int64_t) receipts_of (story)->receipts_count;
    const struct invoice_list_reply *list = laws_account_invoices (story);
    for (size_t i = 0; i < list->invoices_count; i++)
        all.unpaid += ++all.documents * (int64_t) list->invoices[i].unpaid_minor;
    return all;
}

static void expect_same_bill (enum law law, const struct bill *now, const struct bill *was)
{
    laws_expect_equal (law, "the amount due", (int64_t) now->due_minor, (int64_t) was->due_minor);
    laws_expect_equal (law, "the credit", (int64_t) now->refunding_minor, (int64_t) was->refunding_minor);
    laws_expect_equal (law, "the goodwill", (int64_t) now->given_minor, (int64_t) was->given_minor);
}

static void expect_same (enum law law, struct laws_account *story, const struct balances *was)
{
    const struct balances now = balances_of (story);
    expect_same_bill (law, &now.bill, &was->bill);
    laws_expect_equal (law, "the number of invoices", now.documents, was->documents);
    laws_expect_equal (law, "the number of receipts", now.receipts, was->receipts);
    laws_expect_equal (law, "what is unpaid of the invoices", now.unpaid, was->unpaid);
}

/* Makes the bad debts due again. */
static void recover (struct laws_account *story)
{
    const struct pay_bill_reply *bill = laws_account_bill (story);
    for (size_t i = 0; i < bill->payers_count; i++)
        if (bill->payers[i].written_off_minor > 0)
            (void) laws_account_call (story, METHOD_NUMBER_PAY_WRITE_OFF,
                &(struct pay_write_off_request){.about = story->id,
                    .has_payer_id = true,
                    .payer_id = bill->payers[i].payer_id,
                    .has_undo = true,
                    .undo = true});
}

/* Invoices the rest, pays every invoice with the bad debts of its other bookings, and hands all credit back. */
static void settle (struct laws_account *story)
{
    (void) laws_account_invoice (story, NULL, 0);
    const struct invoice_list_reply *list = laws_account_invoices (story);
    for (size_t i = 0; i < list->invoices_count; i++) {
        const uint64_t bad_minor = list->invoices[i].written_off_minor,
                       all = list->invoices[i].unpaid_minor + bad_minor;
        if (all > 0)
            laws_account_pay_invoice (story, list->invoices[i].number, bad_minor > 0 ? all : 0);
    }
    (void) laws_account_hand_back (story);
    const struct bill bill = laws_account_bill (story)->bill;
    laws_expect_equal (LAW_11, "what a settled booking has paid", (int64_t) (bill.paid_minor + bill.given_minor),
        (int64_t) bill.owed_minor);
}

static bool cancel (struct laws_account *story)
{
    return laws_account_call (
               story, METHOD_NUMBER_RESERVE_CANCEL, &(struct reserve_cancel_request){.reservation = story->id}) != NULL;
}

static void try_other_payer (struct laws_account *story)
{
    settle (story);
    if (!laws_account_charge (story, "Wine", WINE_MINOR))
        return;
    struct invoice_credit_request wine = {
        .provider = story->hotels.providers[0], .number = laws_account_invoice (story, "Newcomer", 0)};
    if (laws_account_is_current (story)) /* the payer outlives it */
        (void) laws_account_call (story, METHOD_NUMBER_INVOICE_CREDIT, &wine);
    (void) (calls_chance (story->world, 30)
                ? cancel (story)
                : laws_account_move (story, laws_items_vary (story->world, laws_account_items (story))));
    laws_expect (LAW_12, "the amount due with somebody's unpaid wine", WINE_MINOR,
        (int64_t) laws_account_bill (story)->bill.due_minor, INT64_MAX);
}

static void try_refund_and_void (struct laws_account *story)
{
    struct pay_create_request pay = {
        .payment = calls_new_id (story->world, id_hash (&story->id)), .about = story->id, .way = PAY_WAY_DESK};
    settle (story);
    const struct bill was = laws_account_bill (story)->bill;
    if (!laws_account_charge (story, "Wine", WINE_MINOR) ||
        laws_account_call (story, METHOD_NUMBER_PAY_CREATE, &pay) == NULL)
        return;
    int64_t back = 0;
    for (uint64_t i = calls_below (story->world, 2), end = i + 2; i < end; i++) {
        if (i == 1)
            (void) laws_account_call (
                story, METHOD_NUMBER_PAY_REFUND, &(struct pay_refund_request){.payment = pay.payment});
        else
            (void) laws_account_call (story, METHOD_NUMBER_RESERVE_VOID_CHARGE,
                &(struct reserve_void_charge_request){.reservation = story->id, .number = story->charges});
        back += calls_chance (story->world, 50) ? laws_account_hand_back (story) : 0;
    }
    laws_expect_equal (LAW_13, "what goes back for a wine", back + laws_account_hand_back (story), WINE_MINOR);
    expect_same_bill (LAW_13, &laws_account_bill (story)->bill, &was);
}

static void try_reinstating (struct laws_account *story)
{
    const struct pay_bill_reply *was = laws_account_bill (story);
    const uint64_t now_ms = ++story->world->now_ms;
    if (story->is_order || !laws_account_is_current (story) ||
        laws_get (story->world, &story->id)->stage != RESERVE_STAGE_CONFIRMED || !cancel (story))
        return;
    const bool waives =
        calls_chance (story->world, 30) && laws_account_call (story, METHOD_NUMBER_RESERVE_WAIVE_FEE,
                                               &(struct reserve_waive_fee_request){.reservation = story->id}) != NULL;
    if (was->bill.given_minor == 0 && !waives)
        (void) laws_account_call (
            story, METHOD_NUMBER_RESERVE_REINSTATE, &(struct reserve_attend_request){.reservation = story->id});
    else
        (void) laws_account_call (story, METHOD_NUMBER_CATALOG_UNDO_CHANGES,
            &(struct undo_changes_request){.provider = story->hotels.providers[0],
                .actor = story->hotels.owner.principal.id,
                .starts_ms = now_ms,
                .ends_ms = story->world->now_ms + 1});
    const struct bill now = laws_account_bill (story)->bill;
    /* A fixed discount is shared out anew among lines that are no longer invoiced. */
    if (!now.open || now.paid_minor != was->bill.paid_minor || now.owed_minor != was->bill.owed_minor ||
        story->has_code)
        return;
    expect_same_bill (LAW_14, &now, &was->bill);
    laws_expect_equal (
        LAW_14, "what firms owe", (int64_t) now.separate_due_minor, (int64_t) was->bill.separate_due_minor);
}

/* Changes when pricing moves a fixed discount to another VAT rate. */
static int64_t discount_print (struct laws_account *story)
{
    const struct reservation *stored = calls_load (story->world, TABLE_RESERVATION, &story->id);
    int64_t print = 0;
    for (size_t i = 0; i < stored->lines_count; i++)
        print += (int64_t) (stored->lines[i].discount_minor * stored->lines[i].tax_rate);
    return print;
}

static void try_reordering_and_adding (struct laws_account *story)
{
    if (story->is_order || !laws_account_is_current (story))
        return;
    const struct balances was = balances_of (story);
    const int64_t discounts = discount_print (story);
    struct laws_items items = laws_account_items (story), reversed = items;
    for (size_t i = 0; i < items.count; i++)
        reversed.list[i] = items.list[items.count - 1 - i];
    (void) laws_account_call (story, METHOD_NUMBER_CATALOG_PATCH_OFFER,
        &(struct patch_offer_request){.offer = items.list->offer, .has_name = true, .name = BYTES_LITERAL ("Bar")});
    if (!laws_account_move (story, reversed) || laws_account_bill (story)->bill.owed_minor != was.bill.owed_minor ||
        discount_print (story) != discounts)
        return;
    expect_same (LAW_15, story, &was);
    items.list->count++;
    /* The night must not come back in place of a fee, join two stays, or move a discount to another rate. */
    if (laws_get (story->world, &story->id)->fee_minor == 0 && (items.count == 1 || story->hotels.plain) &&
        laws_account_move (story, items) && discount_print (story) == discounts)
        laws_expect_equal (
            LAW_15, "the number of invoices after adding a night", balances_of (story).documents, was.documents);
}

static void try_documents (struct laws_account *story)
{
    struct laws_sums against_receipts = {0};
    settle (story);
    const struct invoice_list_reply *list = laws_account_invoices (story);
    for (size_t k = 0; k < list->invoices_count; k++) {
        struct invoice *invoice = &list->invoices[k];
        invoice_narrow (invoice, &story->id);
        for (size_t i = 0; i < invoice->lines_count; i++)
            laws_sums_add (&against_receipts, invoice->lines[i].tax_rate, invoice->lines[i].amount_minor);
    }
    struct laws_sums against_folio = against_receipts;
    const struct pay_receipts_reply *paid = receipts_of (story);
    for (size_t k = 0; k < paid->receipts_count; k++) {
        const struct receipt *receipt = &paid->receipts[k];
        for (size_t i = 0; i < receipt->taxes_count && !receipt->debt; i++)
            laws_sums_add (&against_receipts, receipt->taxes[i].tax_rate,
                (receipt->refund ? 1 : -1) * (int64_t) receipt->taxes[i].amount_minor);
    }
    laws_expect_zero (LAW_16, "the difference between invoices and receipts", &against_receipts);
    const struct pay_folio_reply *folio =
        laws_account_call (story, METHOD_NUMBER_PAY_FOLIO, &(struct pay_folio_request){.about = story->id});
    for (size_t k = 0; k < folio->entries_count; k++) {
        const struct folio_entry *entry = &folio->entries[k];
        for (size_t i = 0; i < entry->lines_count; i++)
            if (entry->lines[i].has_tax_rate)
                laws_sums_add (&against_folio, entry->lines[i].tax_rate, -entry->lines[i].amount_minor);
    }
    if (!folio->has_page_token)
        laws_expect_zero (LAW_16, "the difference between invoices and folio", &against_folio);
}

/* The free charge makes the booking convert. */
static void try_upgrade (struct laws_account *story)
{
    const struct balances was = balances_of (story);
    calls_upgrade (calls_shard_of (story->world, &story->id));
    expect_same (LAW_17, story, &was);
    if (laws_account_charge (story, "Water", 0))
        expect_same (LAW_17, story, &was);
}

/* Of one tender, or with 0 of all. */
static int64_t in_till (struct laws_account *story, uint64_t tender)
{
    const struct till_list_reply *till = laws_account_call (
        story, METHOD_NUMBER_TILL_LIST, &(struct till_list_request){.provider = story->hotels.providers[0]});
    int64_t sum = 0;
    for (size_t i = 0; till->shifts_count > 0 && i < till->shifts->lines_count; i++) {
        const struct till_line *line = &till->shifts->lines[i];
        sum += line->way == PAY_WAY_DESK && (tender == 0 || line->tender == tender) ? line->amount_minor : 0;
    }
    return sum;
}

static struct pay_create_request transfer (struct laws_account *story, uint64_t amount_minor)
{
    story->world->now_ms++;
    return (struct pay_create_request){.payment = calls_new_id (story->world, id_hash (&story->id)),
        .about = story->id,
        .way = PAY_WAY_DESK,
        .has_tender = true,
        .tender = PAY_TENDER_TRANSFER,
        .has_amount_minor = amount_minor > 0,
        .amount_minor = amount_minor};
}

static void try_mistake (struct laws_account *story)
{
    (void) laws_account_hand_back (story);
    const struct bill was = laws_account_bill (story)->bill;
    const int64_t cash = in_till (story, PAY_TENDER_CASH), all = in_till (story, 0);
    struct pay_create_request pay = transfer (story, was.due_minor + WINE_MINOR);
    if (!laws_account_is_current (story) || was.due_minor == 0 ||
        laws_account_call (story, METHOD_NUMBER_PAY_CREATE, &pay) == NULL)
        return;
    if (calls_chance (story->world, 50))
        (void) laws_account_call (story, METHOD_NUMBER_PAY_REFUND,
            &(struct pay_refund_request){
                .payment = pay.payment, .has_amount_minor = true, .amount_minor = WINE_MINOR + 1});
    (void) laws_account_hand_back (story);
    (void) laws_account_call (story, METHOD_NUMBER_PAY_REVERSE,
        &(struct pay_cancel_request){
            pay.payment, .has_with_refunds = laws_payers_have_ids (story), .with_refunds = true});
    expect_same_bill (LAW_18, &laws_account_bill (story)->bill, &was);
    laws_expect_equal (LAW_18, "the cash in the till", in_till (story, PAY_TENDER_CASH), cash);
    laws_expect_equal (LAW_18, "the money in the till", in_till (story, 0), all);
}

static void try_tip (struct laws_account *story)
{
    const struct bill was = laws_account_bill (story)->bill;
    struct pay_create_request tip = transfer (story, 0);
    tip.has_tip_only = tip.tip_only = tip.has_tip_minor = true;
    tip.tip_minor = 400;
    if (laws_account_is_current (story) && laws_account_call (story, METHOD_NUMBER_PAY_CREATE, &tip) != NULL)
        expect_same_bill (LAW_19, &laws_account_bill (story)->bill, &was);
}

static void try_advance (struct laws_account *story)
{
    settle (story);
    struct pay_create_request advance = transfer (story, WINE_MINOR);
    advance.has_advance = advance.advance = true;
    if (!laws_account_is_current (story))
        return;
    (void) laws_account_call (story, METHOD_NUMBER_PAY_CREATE, &advance);
    const struct pay_bill_reply *now = laws_account_bill (story);
    if (now->payments_count == PAY_BILL_REPLY_PAYMENTS_COUNT_MAX)
        return;
    laws_expect_equal (LAW_11, "the credit after an advance", (int64_t) now->bill.credit_minor, WINE_MINOR);
    if (laws_account_charge (story, "Wine", WINE_MINOR) && laws_account_invoice (story, "Newcomer", 0) > 0)
        laws_expect_equal (LAW_12, "what is left of the guest's advance",
            (int64_t) laws_account_bill (story)->bill.credit_minor, WINE_MINOR);
}

static void try_waiving (struct laws_account *story)
{
    if (story->is_order || !laws_account_move (story, laws_items_vary (story->world, laws_account_items (story))) ||
        !laws_account_charge (story, "Wine", WINE_MINOR))
        return;
    (void) laws_account_call (
        story, METHOD_NUMBER_RESERVE_WAIVE_FEE, &(struct reserve_waive_fee_request){.reservation = story->id});
    const struct reservation *stored = calls_load (story->world, TABLE_RESERVATION, &story->id);
    int64_t wine = 0;
    for (size_t i = 0; i < stored->lines_count; i++)
        wine += stored->lines[i].number == story->charges ? stored->lines[i].amount_minor : 0;
    laws_expect_equal (LAW_20, "the wine after a waiver", wine, WINE_MINOR);
}

void laws_account_check (const struct laws_account *story)
{
    static void (*const experiments[]) (struct laws_account *) = {try_other_payer, try_refund_and_void, try_reinstating,
        try_reordering_and_adding, try_documents, try_upgrade, try_mistake, try_tip, try_advance, try_waiving,
        laws_payers_try_invoice, laws_payers_try_pool, laws_payers_try_deposit, laws_payers_try_withdrawal,
        laws_payers_try_reports, laws_payers_try_sales};
    struct laws_account copy = *story;
    laws_expect_equal (LAW_11, "the money in the till", in_till (&copy, 0), story->till_minor);
    struct calls_savepoint saved = calls_save (story->world);
    recover (&copy);
    experiments[calls_below (story->world, CALLS_COUNT (experiments))](&copy);
    calls_roll_back (story->world, saved);
}
