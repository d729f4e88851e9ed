/* Which lines money pays, and so what is captured and what is refunded. */
#include "node/services/billing/account/account.h"

static uint64_t credit_of (const struct account_state *account, size_t fund)
{
    return account_paid_by (account, ACCOUNT_UNSOLD, fund);
}

static uint64_t free_credit (const struct account_state *account, size_t fund)
{
    return account->funds[fund].is_foreign
               ? 0
               : amount_less (credit_of (account, fund), account->funds[fund].promised_minor);
}

#define PROMISED ((struct account_scope){.unsold = true, .with = FOLIO_PROMISED})

/* The line for credit from the same source that is promised if this one's is not, and the other way round. */
static struct account_line *counterpart (struct account_state *account, const struct account_line *line)
{
    struct account_line like = *line;
    like.source.traits ^= FOLIO_PROMISED;
    return account_credit_line (account, &like);
}

/* ---- onto lines and off them; each function returns how much of the amount it has moved */

/* In proportion to what is due. */
static uint64_t pay (struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount)
{
    struct amount_split split = amount_split_of (amount, amount > 0 ? account_sum (account, scope, account_due) : 0);
    for (size_t i = 0; i < account->lines_count && split.amount > 0; i++)
        if (account_has (scope, account->lines[i]))
            account->lines[i]->paid[fund] += amount_split_next (&split, account_due (account->lines[i]));
    return split.amount;
}

/* The invoices from the oldest on, then what is not invoiced, and last what was written off. */
static uint64_t pay_in_order (struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount)
{
    uint64_t paid = 0;
    scope.by_invoice = true;
    for (size_t i = 0; i <= account->invoices_count; i++) {
        scope.invoice = i < account->invoices_count ? account->invoices[i].covered.number : 0;
        paid += pay (account, fund, scope, amount - paid);
    }
    scope.by_invoice = false;
    return paid + pay (account, fund, scope, account_recover (account, scope, amount - paid));
}

/* Also what was written off. */
static uint64_t pay_all (struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount)
{
    const uint64_t paid = pay (account, fund, scope, amount);
    return paid + pay (account, fund, scope, account_recover (account, scope, amount - paid));
}

static uint64_t pay_with_new_money (struct account_state *account, size_t f, uint64_t amount)
{
    const struct account_fund *fund = &account->funds[f];
    if (fund->is_foreign)
        return 0;
    uint64_t paid = pay (account, f, (struct account_scope){.by_payer = true, .by_invoice = true, .with = FOLIO_TIP},
        amount_min (amount, fund->tip_minor));
    if (fund->is_captured) /* money that comes back is what the debt stands for */
        paid += pay (account, f, (struct account_scope){.by_payer = true, .payer = fund->payer, .with = FOLIO_DEBT},
            amount - paid);
    if (fund->invoice != 0)
        paid += pay_all (account, f, ACCOUNT_ON_INVOICE (fund->invoice), amount - paid);
    for (size_t i = 0; i < fund->lines_count; i++)
        paid += pay_all (account, f,
            (struct account_scope){.by_payer = true, .payer = fund->payer, .id = fund->lines[i]}, amount - paid);
    if (fund->lines_count > 0 && paid > 0)
        return paid;
    paid += pay_in_order (account, f, ACCOUNT_OF_PAYER (fund->payer), amount - paid);
    return paid + (fund->pays_others ? pay_in_order (account, f, ACCOUNT_SOLD, amount - paid) : 0);
}

enum destination { AWAY, TO_CREDIT, TO_ALLOWANCE };

/* In proportion to what the fund has paid. */
static uint64_t unpay (
    struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount, enum destination to)
{
    struct amount_split split = amount_split_of (amount, amount > 0 ? account_paid_by (account, scope, fund) : 0);
    for (size_t i = 0; i < account->lines_count && split.amount > 0; i++) {
        struct account_line *line = account->lines[i];
        uint64_t share = account_has (scope, line) ? amount_split_next (&split, line->paid[fund]) : 0;
        line->paid[fund] -= share;
        /* A debt is no sale, so it is owed again. */
        line->allowed[fund] += to == TO_ALLOWANCE && (line->source.traits & FOLIO_DEBT) == 0 ? share : 0;
        if (to != AWAY && share > 0)
            (to == TO_ALLOWANCE ? counterpart : account_credit_line) (account, line)->paid[fund] += share;
    }
    return split.amount;
}

enum use { TO_PAY, TO_REFUND, TO_COUNTERPART };

/* Refunds are made in the order in which their credit arose, and an advance stays longest. Credit that pays something
 * is taken from the other end. */
static uint64_t take_credit (
    struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount, enum use use)
{
    const size_t count = account->lines_count;
    uint64_t taken = 0;
    for (size_t k = 0; k < 2 * count && taken < amount; k++) {
        size_t at = use != TO_PAY ? k : 2 * count - 1 - k;
        struct account_line *line = account->lines[at % count];
        if (!account_has (scope, line) || ((line->source.traits & FOLIO_SURPLUS) != 0) != (at >= count))
            continue;
        const uint64_t moved = amount_move (&line->paid[fund], &taken, amount - taken);
        if (use == TO_COUNTERPART && moved > 0)
            counterpart (account, line)->paid[fund] += moved;
    }
    return taken;
}

/* Sets the promised credit apart, so that a pending refund stays with the payer whose money it is. */
static void earmark (struct account_state *account, size_t fund)
{
    const uint64_t promised = account->funds[fund].promised_minor, marked = account_paid_by (account, PROMISED, fund);
    (void) take_credit (account, fund, PROMISED, amount_less (marked, promised), TO_COUNTERPART);
    (void) take_credit (account, fund, (struct account_scope){.unsold = true, .without = FOLIO_PROMISED},
        amount_less (promised, marked), TO_COUNTERPART);
}

/* ---- events */

uint64_t account_allow (struct account_state *account, size_t fund, struct account_scope scope, uint64_t amount_minor)
{
    return unpay (account, fund, scope, amount_minor, TO_ALLOWANCE);
}

/* A tip is the staff's money and a city tax the town's, so goodwill reaches them last. */
void account_refund (struct account_state *account, size_t fund, uint64_t amount_minor)
{
    static const unsigned spared[] = {
        FOLIO_TIP | FOLIO_CITY_TAX | FOLIO_DEBT, FOLIO_CITY_TAX | FOLIO_DEBT, FOLIO_DEBT, 0};
    uint64_t left = amount_less (amount_minor, credit_of (account, fund));
    for (size_t i = 0; i < sizeof spared / sizeof *spared; i++)
        left -= account_allow (account, fund, (struct account_scope){.without = spared[i]}, left);
    account->funds[fund].promised_minor = amount_minor;
}

void account_revoke (struct account_state *account, size_t fund, uint64_t handed_minor)
{
    const uint64_t all = account_allowed_by (account, fund);
    struct amount_split kept =
        amount_split_of (amount_min (handed_minor, amount_less (all, account->funds[fund].promised_minor)), all);
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->allowed[fund] = amount_split_next (&kept, account->lines[i]->allowed[fund]);
}

void account_balance (struct account_state *account, size_t fund)
{
    const uint64_t held = account->funds[fund].held_minor, promised = account->funds[fund].promised_minor,
                   credit = credit_of (account, fund), all = credit + account_paid_by (account, ACCOUNT_SOLD, fund);
    if (held > all) { /* a refund that has come back is still promised */
        uint64_t paid = pay_with_new_money (account, fund, amount_less (held - all, amount_less (promised, credit)));
        account_surplus_line (account, fund)->paid[fund] += held - all - paid;
    } else if (held < all) {
        uint64_t left = all - held - take_credit (account, fund, PROMISED, all - held, TO_REFUND);
        left -= take_credit (account, fund, ACCOUNT_UNSOLD, left, TO_REFUND);
        (void) unpay (account, fund, ACCOUNT_SOLD, left, AWAY);
    }
}

void account_release (struct account_state *account, size_t fund, uint64_t payer, uint64_t amount_minor)
{
    (void) unpay (account, fund, (struct account_scope){.by_payer = true, .payer = payer, .without = FOLIO_TIP},
        amount_less (amount_minor, account_paid_by (account, ACCOUNT_CREDIT_OF (payer), fund)), TO_CREDIT);
    (void) take_credit (account, fund, ACCOUNT_CREDIT_OF (payer), amount_minor, TO_COUNTERPART);
}

void account_reassign (struct account_state *account, size_t fund)
{
    earmark (account, fund);
    (void) unpay (account, fund, (struct account_scope){.without = account->funds[fund].tip_minor > 0 ? FOLIO_TIP : 0},
        UINT64_MAX, AWAY);
    (void) unpay (account, fund, (struct account_scope){.unsold = true, .without = FOLIO_PROMISED}, UINT64_MAX, AWAY);
    account->funds[fund].tip_minor = account->funds[fund].held_minor > 0 ? 0 : account->funds[fund].tip_minor;
}

void account_invoice (struct account_state *account, const struct invoice_covered *covered, uint64_t payer)
{
    const struct account_scope guests = {.by_payer = true, .by_invoice = true, .invoice = covered->number},
                               uninvoiced = {.by_payer = true, .payer = payer, .by_invoice = true};
    for (size_t i = 0; i < account->lines_count; i++)
        if (account->lines[i]->invoice == covered->number && account->lines[i]->payer != payer)
            account->lines[i]->written_off_minor = 0;
    /* What the guest has paid for lines that somebody else takes over pays the guest's other lines first. Only an
 * advance is surely the guest's own money, and comes off them in full. */
    for (size_t f = account->funds_count; f-- > 0 && payer != ACCOUNT_GUEST;) {
        const struct account_fund *fund = &account->funds[f];
        (void) unpay (account, f, guests,
            pay_in_order (account, f, ACCOUNT_OF_PAYER (ACCOUNT_GUEST), account_paid_by (account, guests, f)), AWAY);
        if (fund->is_advance && !fund->pays_others && fund->invoice == 0)
            (void) unpay (account, f, guests, UINT64_MAX, TO_CREDIT);
    }
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->payer = account->lines[i]->invoice == covered->number ? payer : account->lines[i]->payer;
    for (size_t f = 0; f < account->funds_count; f++)
        (void) unpay (account, f, uninvoiced,
            pay (account, f, ACCOUNT_ON_INVOICE (covered->number), account_paid_by (account, uninvoiced, f)), AWAY);
    account->invoices[account->invoices_count++] = (struct account_invoice){*covered, covered->goodwill_minor};
}

void account_replace_invoice (struct account_state *account, uint64_t number, uint64_t successor)
{
    struct account_invoice *invoice = account_find_invoice (account, number);
    if (invoice == NULL)
        return;
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->invoice = account->lines[i]->invoice == number ? successor : account->lines[i]->invoice;
    for (size_t f = 0; f < account->funds_count && successor != 0; f++)
        account->funds[f].invoice = account->funds[f].invoice == number ? successor : account->funds[f].invoice;
    invoice->covered.number = successor;
    if (successor == 0)
        memmove (
            invoice, invoice + 1, (size_t) (account->invoices + --account->invoices_count - invoice) * sizeof *invoice);
}

/* ---- settling */

/* Credit pays again for what it paid before, and then for its payer's other lines. */
static void use_credit (struct account_state *account, size_t fund, bool same_source, unsigned spared)
{
    uint64_t left = free_credit (account, fund), done = UINT64_MAX;
    for (size_t end = account->lines_count; end > 0 && left > 0 && !account->lines[end - 1]->sold; end--) {
        const size_t i = end - 1;
        struct account_line *credit = account->lines[i];
        if (account_has (PROMISED, credit))
            continue;
        meter_charge (account->lines_count);
        for (size_t k = 0; same_source && credit->paid[fund] > 0 && k < 2 * i; k++) {
            struct account_line *line = account->lines[k % i];
            if (!line->sold || (line->invoice != 0) != (k < i)) /* the invoiced ones first */
                continue;
            if (line->payer == credit->payer && account_same_source (line, credit) &&
                (line->source.traits & spared) == 0)
                left -= amount_move (&credit->paid[fund], &line->paid[fund], amount_min (left, account_due (line)));
        }
        if (same_source || credit->paid[fund] == 0 || credit->payer == done)
            continue;
        const struct account_scope own = ACCOUNT_CREDIT_OF (credit->payer);
        uint64_t used = pay_in_order (account, fund,
            (struct account_scope){.by_payer = true, .payer = credit->payer, .without = spared},
            amount_min (left, account_paid_by (account, own, fund)));
        left -= take_credit (account, fund, own, used, TO_PAY);
        done = credit->payer;
    }
}

/* True if it has left the tips to a payment that brings one. */
static bool use_all_credit (struct account_state *account)
{
    unsigned spared = 0;
    for (size_t f = 0; f < account->funds_count; f++)
        spared |= account->funds[f].brings_tip ? FOLIO_TIP : 0U;
    for (size_t k = 0; k < 2 * account->funds_count; k++)
        use_credit (account, k % account->funds_count, k < account->funds_count, spared);
    return spared != 0;
}

/* Exchanges the fund's credit on this line against what another fund has paid for the same payer. */
static void exchange (struct account_state *account, struct account_line *credit, size_t fund, size_t to)
{
    uint64_t left = fund != to && credit->paid[fund] > 0 ? free_credit (account, fund) : 0;
    for (size_t k = 0; left > 0 && account->lines[k]->sold; k++) {
        struct account_line *line = account->lines[k];
        uint64_t most = line->payer == credit->payer ? amount_min (left, line->paid[to]) : 0;
        left -= amount_move (
            &line->paid[to], &line->paid[fund], amount_move (&credit->paid[fund], &credit->paid[to], most));
    }
}

/* A payment that has named its dishes neither gives its refund away nor takes another's. */
static void redirect_refund (struct account_state *account, size_t fund)
{
    if (account->funds[fund].lines_count + account->funds[account->refunding_fund].lines_count > 0)
        return;
    for (size_t i = account->lines_count; i > 0 && !account->lines[i - 1]->sold; i--)
        if (account->lines[i - 1]->shown.kind == INVOICE_LINE_KIND_ITEM)
            exchange (account, account->lines[i - 1], fund, account->refunding_fund);
}

/* Diners who pay for their own dishes are one payer, so what one has paid too much must not pay for the others. */
static void promise_to_diner (struct account_state *account, size_t f)
{
    struct account_fund *fund = &account->funds[f];
    if (account->bill.kind == BILL_KIND_ORDER && fund->lines_count > 0 && fund->payer == ACCOUNT_GUEST &&
        fund->is_captured && !fund->is_advance)
        fund->promised_minor = amount_max (fund->promised_minor, credit_of (account, f));
}

/* A voided charge goes back in one refund, from the newest of its payments that covers it. */
static void join_refunds (struct account_state *account, struct account_line *credit)
{
    if (credit->shown.kind != INVOICE_LINE_KIND_CHARGE ||
        (credit->source.traits & (FOLIO_PROMISED | FOLIO_SURPLUS)) != 0)
        return;
    size_t to = account->funds_count - 1;
    while (to > 0 && (credit->paid[to] == 0 ||
                         credit->paid[to] + account_paid_by (account, ACCOUNT_OF_PAYER (credit->payer), to) <
                             account_paid (credit)))
        to--;
    for (size_t f = 1; f < account->funds_count && to > 0; f++)
        exchange (account, credit, f, to);
}

static void capture (struct account_state *account, size_t f)
{
    struct account_fund *fund = &account->funds[f];
    const bool takes_credit = (account->bill.open || fund->is_advance) &&
                              account->bill.owed_minor == account->bill.price_minor && !fund->is_foreign;
    const uint64_t written_off = account_sum (account, ACCOUNT_SOLD, account_written_off);
    const bool spares_change = written_off > 0 && fund->taken_minor > 0; /* it pays no bad debt */
    uint64_t paid = pay_with_new_money (account, f, spares_change ? fund->taken_minor : fund->authorized_minor);
    fund->recovered_minor = written_off - account_sum (account, ACCOUNT_SOLD, account_written_off);
    fund->brings_tip = false;
    if (paid == 0 && (!takes_credit || fund->taken_minor == 0))
        return;
    fund->held_minor = fund->capture_minor = amount_max (paid, fund->taken_minor);
    fund->authorized_minor = 0;
    account_balance (account, f);
}

/* A payment for a reversed invoice passes to the open one that it pays now. */
static void rename_invoice (struct account_state *account, size_t f)
{
    struct account_fund *fund = &account->funds[f];
    for (size_t i = 0; fund->invoice != 0 && i < account->lines_count; i++)
        if (account->lines[i]->invoice != 0 && account->lines[i]->paid[f] + account->lines[i]->allowed[f] > 0 &&
            account_find_invoice (account, fund->invoice) == NULL)
            fund->invoice = account->lines[i]->invoice;
}

void account_settle (struct account_state *account, const struct folio *folio)
{
    for (size_t f = 1; f < account->funds_count; f++)
        earmark (account, f);
    if (folio != NULL)
        account_follow (account, folio);
    for (size_t f = 1; f < account->funds_count; f++) {
        account_balance (account, f);
        (void) unpay (account, f, ACCOUNT_SOLD, amount_less (account->funds[f].promised_minor, credit_of (account, f)),
            TO_CREDIT);
        if (account->refunding_fund != 0)
            redirect_refund (account, f);
        promise_to_diner (account, f);
        earmark (account, f);
    }
    const bool has_spared_tips = use_all_credit (account);
    for (size_t i = account->lines_count; account->joins_refunds && i > 0 && !account->lines[i - 1]->sold; i--)
        join_refunds (account, account->lines[i - 1]);
    for (size_t f = 1; f < account->funds_count; f++) {
        if (account->funds[f].authorized_minor > 0)
            capture (account, f);
        rename_invoice (account, f);
    }
    if (has_spared_tips)
        (void) use_all_credit (account);
    account_compact (account);
}
