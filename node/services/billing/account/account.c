/* An account's lines, and sums over them. */
#include "node/services/billing/account/account.h"

#include "schemas/runtime/assert.h"

void *account_alloc (const struct account_state *account, size_t size)
{
    void *memory = arena_alloc (account->arena, size);
    maitre_assert (memory != NULL);
    return memset (memory, 0, size);
}

void account_init (struct account_state *account, struct arena *arena, const struct bill *bill, size_t funds_count)
{
    *account = (struct account_state){.arena = arena, .bill = *bill, .funds_count = funds_count};
    account->lines = account_alloc (account, sizeof (struct account_line *[ACCOUNT_LINES_MAX]));
}

struct account_line account_line_of (const struct folio *folio, size_t position)
{
    const struct folio_posting *posting = &folio->postings[position];
    return (struct account_line){.shown = posting->line,
        .source = posting->source,
        .print = posting->print,
        .position = position,
        .discount_minor = posting->discount_minor,
        .payer = posting->debt != NULL ? posting->debt->payer : ACCOUNT_GUEST,
        .sold = true};
}

struct account_line *account_add_line (struct account_state *account, const struct account_line *like)
{
    struct account_line *line = account_alloc (account, sizeof *line);
    maitre_assert (account->lines_count < (size_t) ACCOUNT_LINES_MAX);
    *line = *like;
    line->added_minor = line->carried_minor = line->written_off_minor = 0;
    line->paid_count = line->allowed_count = account->funds_count;
    line->paid = account_alloc (account, 2 * account->funds_count * sizeof *line->paid);
    line->allowed = line->paid + account->funds_count;
    account->lines[account->lines_count++] = line;
    return line;
}

bool account_same_source (const struct account_line *a, const struct account_line *b)
{
    return a->source.code == b->source.code && a->source.item == b->source.item && a->shown.kind == b->shown.kind;
}

/* The first unsold line with the same source, payer and VAT rate, or NULL. */
static struct account_line *find_unsold (const struct account_state *account, const struct account_line *like)
{
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++) {
        struct account_line *line = account->lines[i];
        if (!line->sold && account_same_source (line, like) && line->payer == like->payer &&
            line->source.product == like->source.product &&
            ((line->source.traits ^ like->source.traits) & FOLIO_PROMISED) == 0 &&
            line->shown.tax_rate == like->shown.tax_rate && line->shown.first_day == like->shown.first_day &&
            line->shown.last_day == like->shown.last_day)
            return line;
    }
    return NULL;
}

static void empty (struct account_line *line)
{
    line->sold = false;
    line->shown.amount_minor = 0;
    line->id = line->invoice = line->discount_minor = line->carried_minor = line->shown.quantity = 0;
}

struct account_line *account_credit_line (struct account_state *account, const struct account_line *line)
{
    struct account_line *unsold = find_unsold (account, line);
    if (unsold == NULL) {
        unsold = account_add_line (account, line);
        empty (unsold);
    }
    return unsold;
}

struct bytes account_surplus_name (bool is_advance)
{
    return bytes_text (is_advance ? "Advance" : "Overpayment");
}

struct account_line *account_surplus_line (struct account_state *account, size_t fund)
{
    bool is_advance = account->funds[fund].is_advance;
    return account_credit_line (account,
        &(struct account_line){.shown = {.kind = INVOICE_LINE_KIND_CHARGE, .name = account_surplus_name (is_advance)},
            .source = {.product = is_advance, .traits = FOLIO_SURPLUS},
            .payer = account->funds[fund].payer});
}

void account_merge (struct account_line *to, struct account_line *from)
{
    to->shown.amount_minor += from->shown.amount_minor;
    (void) amount_move (&from->written_off_minor, &to->written_off_minor, UINT64_MAX);
    (void) amount_move (&from->added_minor, &to->added_minor, MINOR_UNITS_MAX - to->added_minor);
    to->fee_minor = amount_min (to->fee_minor + from->fee_minor, MINOR_UNITS_MAX);
    to->shown.quantity += account_same_source (to, from) ? from->shown.quantity : 0;
    for (size_t f = 0; f < to->paid_count; f++) {
        (void) amount_move (&from->paid[f], &to->paid[f], UINT64_MAX);
        (void) amount_move (&from->allowed[f], &to->allowed[f], UINT64_MAX);
    }
    empty (from);
}

/* Where a line goes when the account is full. Its money keeps its payer unless no unsold line has that one. */
static struct account_line *find_host (const struct account_state *account, const struct account_line *line)
{
    for (size_t i = account->lines_count - 1; i > 0 && !account->lines[i]->sold; i--)
        if (account->lines[i]->payer == line->payer)
            return account->lines[i];
    return account->lines[account->lines_count - 1];
}

/* Whether it makes no difference to any payer whose units come back. */
static bool are_interchangeable (const struct account_line *a, const struct account_line *b)
{
    return a->payer == b->payer && (wide) a->fee_minor * b->shown.quantity == (wide) b->fee_minor * a->shown.quantity;
}

/* The unsold line that this one can join, or NULL. Units come back in the reverse order of their lines, so they must not
 * pass or join those that were given up earlier by another payer, or for another fee. */
static struct account_line *find_equal (
    const struct account_state *account, const struct account_line *line, bool is_split)
{
    struct account_line *equal = line->sold ? NULL : find_unsold (account, line), *passed = NULL;
    for (size_t i = account->lines_count; is_split && passed != equal && line->shown.quantity > 0;) {
        passed = account->lines[--i];
        if (!passed->sold && passed->shown.quantity > 0 && account_same_source (passed, line) &&
            !are_interchangeable (passed, line))
            return NULL;
    }
    return equal;
}

void account_compact (struct account_state *account)
{
    const size_t count = account->lines_count;
    bool is_split = false;
    for (size_t i = 0; i < count; i++)
        is_split = is_split || account->lines[i]->payer != ACCOUNT_GUEST;
    account->lines_count = 0;
    for (size_t i = 0; i < count; i++) {
        struct account_line *line = account->lines[i], *host = find_equal (account, line, is_split);
        if (!line->sold && account_paid (line) + account_allowed (line) == 0 &&
            (!is_split || line->shown.quantity == 0))
            continue;
        /* The last positions are kept for payers that have no unsold line yet. */
        if (host == NULL && account->lines_count > ACCOUNT_SOLD_MAX &&
            (find_host (account, line)->payer == line->payer || account->lines_count == FOLIO_ACCOUNT_LINES_COUNT_MAX))
            host = find_host (account, line);
        if (host != NULL)
            account_merge (host, line);
        else
            account->lines[account->lines_count++] = line;
    }
}

struct account_invoice *account_find_invoice (struct account_state *account, uint64_t number)
{
    for (size_t i = 0; i < account->invoices_count; i++)
        if (account->invoices[i].covered.number == number)
            return &account->invoices[i];
    return NULL;
}

/* ---- sums */

static uint64_t total (const uint64_t *amounts, size_t count)
{
    uint64_t sum = 0;
    meter_charge (count / 2);
    for (size_t i = 0; i < count; i++)
        sum += amounts[i];
    return sum;
}

uint64_t account_price (const struct account_line *line)
{
    return amount_less ((uint64_t) line->shown.amount_minor, line->discount_minor);
}

uint64_t account_paid (const struct account_line *line)
{
    return total (line->paid, line->paid_count);
}

uint64_t account_allowed (const struct account_line *line)
{
    return total (line->allowed, line->allowed_count) + line->carried_minor;
}

uint64_t account_written_off (const struct account_line *line)
{
    return line->written_off_minor;
}

uint64_t account_due (const struct account_line *line)
{
    return amount_less (account_price (line), account_paid (line) + account_allowed (line) + line->written_off_minor);
}

uint64_t account_claim (const struct account_line *line)
{
    return account_due (line) + line->written_off_minor;
}

bool account_has (struct account_scope scope, const struct account_line *line)
{
    return line->sold != scope.unsold && (!scope.by_payer || line->payer == scope.payer) &&
           (!scope.by_invoice || line->invoice == scope.invoice) && (scope.id == 0 || line->id == scope.id) &&
           (line->source.traits & (scope.with | scope.without)) == scope.with;
}

uint64_t account_sum (const struct account_state *account, struct account_scope scope, account_measure *measure)
{
    uint64_t sum = 0;
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        sum += account_has (scope, account->lines[i]) ? measure (account->lines[i]) : 0;
    return sum;
}

uint64_t account_paid_by (const struct account_state *account, struct account_scope scope, size_t fund)
{
    uint64_t sum = 0;
    meter_charge (account->lines_count);
    for (size_t i = 0; i < account->lines_count; i++)
        sum += account_has (scope, account->lines[i]) ? account->lines[i]->paid[fund] : 0;
    return sum;
}

uint64_t account_payer_of (const struct account_state *account, size_t fund)
{
    uint64_t payer = ACCOUNT_GUEST;
    for (size_t i = 0, seen = 0; i < account->lines_count; i++) {
        const struct account_line *line = account->lines[i];
        if (line->paid[fund] > 0 && (line->source.traits & FOLIO_TIP) == 0)
            payer = seen++ == 0 || payer == line->payer ? line->payer : ACCOUNT_UNKNOWN;
    }
    return payer;
}

uint64_t account_allowed_by (const struct account_state *account, size_t fund)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < account->lines_count; i++)
        sum += account->lines[i]->allowed[fund];
    return sum;
}

uint64_t account_invoice_credit (const struct account_state *account, uint64_t number)
{
    struct account_scope credit = {.unsold = true, .by_payer = true};
    uint64_t sum = 0;
    for (size_t i = 0; i < account->lines_count; i++)
        credit.payer = account->lines[i]->invoice == number ? account->lines[i]->payer : credit.payer;
    for (size_t f = 1; f < account->funds_count; f++)
        sum += account->funds[f].is_foreign ? 0 : account_paid_by (account, credit, f);
    return sum;
}
