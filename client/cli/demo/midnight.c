/* At midnight: what every guest had is in his wallet, or was paid for something that he has. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/demo/demo.h"
#include "client/cli/output/output.h"

#define SETTLE_MS 60000

struct books {
    bool under_way;
    uint64_t paid_minor;
    int64_t wallet_minor;
};

static bool is_under_way (const struct maitred_bill *bill, const struct maitred_payment *payment)
{
    return payment->step != NULL || payment->state <= MAITRED_PAY_STATE_ACTION_REQUIRED ||
           (payment->state == MAITRED_PAY_STATE_AUTHORIZED && !bill->open);
}

static bool add_bill (struct maitre *client, const struct maitre_id *about, struct books *books)
{
    struct maitred_pay_bill_request request = {.about = *about};
    struct maitred_pay_bill_reply *reply = NULL;
    enum maitre_status status = maitred_pay_bill (client, &request, NULL, &reply);
    if (status == MAITRE_NOT_FOUND)
        return true; /* it was refused */
    if (status != MAITRE_OK)
        return false;
    for (size_t i = 0; i < reply->payments_count; i++)
        books->under_way = books->under_way || is_under_way (&reply->bill, &reply->payments[i]);
    books->paid_minor += reply->bill.paid_minor;
    books->under_way = books->under_way || reply->bill.paid_minor > reply->bill.owed_minor;
    free (reply);
    return true;
}

static bool read_books (struct maitre *client, const struct demo_guest *guest, struct books *books)
{
    struct maitred_pay_statement_request request = {.owner = guest->id, .has_page_size = true, .page_size = 1};
    struct maitred_pay_statement_reply *reply = NULL;
    *books = (struct books){0};
    for (size_t i = 0; i < guest->bills_count; i++)
        if (!add_bill (client, &guest->bills[i], books))
            return false;
    if (maitred_pay_statement (client, &request, NULL, &reply) != MAITRE_OK)
        return false;
    for (size_t i = 0; i < reply->accounts_count; i++) /* what is set aside for a payment is his, too */
        books->wallet_minor += reply->accounts[i].balance_minor;
    free (reply);
    return true;
}

static int settle (struct demo *demo, struct maitre *client, const struct demo_guest *guest, struct books *books)
{
    uint64_t until_ms = cli_clock_ms (CLOCK_REALTIME) + SETTLE_MS;
    do {
        if (!read_books (client, guest, books))
            return cli_failed (demo->cli, maitre_error (client));
        if (!books->under_way)
            return CLI_OK;
        cli_pause_ms (200);
    } while (cli_clock_ms (CLOCK_REALTIME) < until_ms);
    return cli_complain (CLI_FAILED, "payments of %s are still under way: maitre pay stuck", guest->name);
}

int demo_midnight (
    struct demo *demo, struct maitre *client, const struct demo_guest *guests, uint32_t count, uint64_t entered_minor)
{
    uint64_t paid_minor = 0;
    char paid[MAITRE_TEXT_SIZE], had[MAITRE_TEXT_SIZE];
    for (uint32_t i = 0; i < count; i++) {
        struct books books;
        int code = settle (demo, client, &guests[i], &books);
        if (code != CLI_OK)
            return code;
        if (books.wallet_minor + (int64_t) books.paid_minor != (int64_t) entered_minor)
            return cli_complain (CLI_VIOLATION, "%s had %" PRIu64 ", has %" PRId64 ", and paid %" PRIu64,
                guests[i].name, entered_minor, books.wallet_minor, books.paid_minor);
        paid_minor += books.paid_minor;
    }
    maitre_money_format (entered_minor * count, "GBP", had);
    maitre_money_format (paid_minor, "GBP", paid);
    if (!demo->cli->json)
        printf ("Midnight: of %s the guests have paid %s, and have the rest.\n", had, paid);
    return CLI_OK;
}
