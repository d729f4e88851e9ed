/* The books, counted again: accounts from their entries, and from the payments that they stand for. */
#include "node/services/billing/billing.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"

struct total {
    enum account_kind kind; /* 0: all accounts together */
    uint8_t currency[CURRENCY_TEXT_LEN_MAX];
    int64_t balance, expected;
};

/* An account as it is stored. */
struct page {
    uint8_t key[ID_SIZE + 1 + CURRENCY_TEXT_LEN_MAX];
    int64_t balance;
    uint64_t entries;
};

struct books {
    struct service_call *call;
    struct recount *recount;
    struct total *totals;
    size_t count, room;
    struct page *pages; /* in the order of their keys */
    size_t pages_count, pages_room;
    size_t read; /* pages whose entries were read, or are being */
    int64_t balance;
    uint64_t entries; /* of the last of them */
};

static struct total *total_of (struct books *books, enum account_kind kind, struct bytes currency)
{
    for (size_t i = 0; i < books->count; i++)
        if (books->totals[i].kind == kind &&
            memcmp (books->totals[i].currency, currency.data, CURRENCY_TEXT_LEN_MAX) == 0)
            return &books->totals[i];
    if (books->count == books->room) {
        books->room = books->room > 0 ? books->room * 2 : 16;
        books->totals = realloc (books->totals, books->room * sizeof *books->totals);
        maitre_assert (books->totals != NULL);
    }
    struct total *total = &books->totals[books->count++];
    *total = (struct total){.kind = kind};
    memcpy (total->currency, currency.data, CURRENCY_TEXT_LEN_MAX);
    return total;
}

static bool account_visit (void *argument, struct bytes key, struct bytes value)
{
    struct books *books = argument;
    struct account account;
    size_t mark = books->call->arena->used;
    if (key.len != 1 + sizeof books->pages->key || !service_read_value (books->call, value, &account_type, &account))
        return false;
    if (books->pages_count == books->pages_room) {
        books->pages_room = books->pages_room > 0 ? books->pages_room * 2 : 64;
        books->pages = realloc (books->pages, books->pages_room * sizeof *books->pages);
        maitre_assert (books->pages != NULL);
    }
    struct page *page = &books->pages[books->pages_count++];
    *page = (struct page){.balance = account.balance_minor, .entries = account.entries};
    memcpy (page->key, key.data + 1, sizeof page->key);
    total_of (books, 0, account.currency)->balance += account.balance_minor;
    total_of (books, (enum account_kind) account.kind, account.currency)->balance += account.balance_minor;
    books->call->arena->used = mark;
    return true;
}

/* The entries of an account were read. */
static void close_page (struct books *books)
{
    const struct page *page = books->read > 0 ? &books->pages[books->read - 1] : NULL;
    if (page != NULL && (page->balance != books->balance || page->entries != books->entries))
        recount_drift (books->recount, "an account's balance differs from its entries", NULL);
    books->balance = 0;
    books->entries = 0;
}

/* Entries come account by account, and in each in order. */
static bool entry_visit (void *argument, struct bytes key, struct bytes value)
{
    struct books *books = argument;
    struct ledger_entry entry;
    size_t mark = books->call->arena->used;
    if (!service_read_value (books->call, value, &ledger_entry_type, &entry))
        return false;
    if (entry.number == 1) {
        close_page (books);
        books->read++;
    }
    books->entries++;
    books->balance += entry.amount_minor;
    bool sound = books->read > 0 && books->read <= books->pages_count && key.len == 1 + sizeof books->pages->key + 8 &&
                 memcmp (books->pages[books->read - 1].key, key.data + 1, sizeof books->pages->key) == 0 &&
                 entry.number == books->entries && entry.balance_minor == books->balance;
    if (!sound)
        recount_drift (books->recount, "an account's entries do not add up", &entry.payment);
    books->call->arena->used = mark;
    return sound;
}

/* What the account of its way should have for this payment. */
static bool payment_visit (void *argument, struct bytes key, struct bytes value)
{
    struct books *books = argument;
    struct payment payment;
    size_t mark = books->call->arena->used;
    (void) key;
    if (!service_read_value (books->call, value, &payment_type, &payment))
        return false;
    if (payment.refunded_minor > payment.captured_minor || payment.captured_minor > payment.amount_minor)
        recount_drift (books->recount, "more was given back than taken, or taken than allowed", &payment.payment);
    if ((payment.state == PAY_STATE_CREATED || payment.state == PAY_STATE_ACTION_REQUIRED) && !payment.has_step)
        recount_drift (books->recount, "a payment waits for nothing", &payment.payment);
    total_of (books, payment.way == PAY_WAY_CARD ? ACCOUNT_KIND_CARD : ACCOUNT_KIND_DESK, payment.currency)->expected -=
        ledger_collected (&payment);
    books->call->arena->used = mark;
    return true;
}

static bool hold_visit (void *argument, struct bytes key, struct bytes value)
{
    struct books *books = argument;
    struct wallet_hold hold;
    size_t mark = books->call->arena->used;
    (void) key;
    if (service_read_value (books->call, value, &wallet_hold_type, &hold))
        total_of (books, ACCOUNT_KIND_HELD, hold.currency)->expected += (int64_t) hold.held_minor;
    books->call->arena->used = mark;
    return true;
}

static void scan (struct books *books, enum table table, state_visit *visit)
{
    struct key from = key_table (table), to = from;
    key_after_prefix (&to);
    state_scan (books->call->state, key_of (&from), key_of (&to), false, visit, books);
}

static void recount_payment (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct payment payment;
    if (!payment_load (call, id, &payment)) {
        recount_drift (recount, "a payment does not read", id);
        return;
    }
    const struct id *concerned[] = {
        &payment.about, &payment.customer, &payment.payer, payment.has_provider ? &payment.provider : NULL};
    for (size_t i = 0; i < sizeof concerned / sizeof *concerned; i++) {
        if (concerned[i] == NULL)
            continue;
        struct key key = key_pair (TABLE_PAYMENT_OF, concerned[i], id);
        bool failed = payment.state == PAY_STATE_DECLINED || payment.state == PAY_STATE_VOIDED;
        if (i > 0 || !failed || service_exists (call, &key)) /* a payment at the desk may have replaced it */
            recount_index (recount, &key);
    }
    uint8_t way = (uint8_t) payment.way;
    struct key key = key_table (TABLE_PAYMENT_STEP);
    key_bytes (&key, bytes_of (&way, 1));
    key_u64 (&key, payment.step.due_ms);
    key_id (&key, id);
    if (payment.has_step)
        recount_index (recount, &key);
}

void money_recount (struct service_call *call, struct recount *recount)
{
    struct books books = {.call = call, .recount = recount};
    recount_index_table (recount, TABLE_PAYMENT_OF);
    recount_index_table (recount, TABLE_PAYMENT_STEP);
    recount_each (call, recount, TABLE_PAYMENT, recount_payment);
    scan (&books, TABLE_ACCOUNT, account_visit);
    scan (&books, TABLE_LEDGER, entry_visit);
    close_page (&books);
    if (books.read != books.pages_count)
        recount_drift (recount, "an account has no entries", NULL);
    scan (&books, TABLE_PAYMENT, payment_visit);
    scan (&books, TABLE_WALLET_HOLD, hold_visit);
    for (size_t i = 0; i < books.count; i++) {
        const struct total *total = &books.totals[i];
        bool known = total->kind == 0 || total->kind == ACCOUNT_KIND_HELD || total->kind == ACCOUNT_KIND_CARD ||
                     total->kind == ACCOUNT_KIND_DESK || total->kind == ACCOUNT_KIND_DIRECT;
        if (known && total->balance != total->expected)
            recount_drift (recount,
                total->kind == 0 ? "the sum over all accounts is not zero"
                                 : "an account differs from the payments that it stands for",
                NULL);
    }
    free (books.totals);
    free (books.pages);
}
