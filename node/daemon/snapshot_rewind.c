/* maitred snapshot rewind ARCHIVE --to DIR: the command line and the report of node/backup/rewind.h. */
#include <inttypes.h>
#include <stdio.h>

#include "node/backup/rewind.h"
#include "node/daemon/snapshot_order.h"
#include "node/daemon/text_out.h"

static void warn (const char *text)
{
    text_out_error ("maitred snapshot", text);
}

/* The offset is required, because a time in the wrong zone would restore the wrong hour. */
static enum status parse_until (const char *text, uint64_t *until_ms, struct backup_error *error)
{
    struct date date;
    if (date_read (text, DATE_ISO_ONLY, &date) != DATE_FINE || date.hour < 0 || !date.has_offset ||
        date_utc_ms (&date) <= 0)
        return backup_fail (error, STATUS_OUT_OF_RANGE,
            "--until takes a time with its zone, such as 2027-05-20T14:03:07Z or 2027-05-20T16:03:07+02:00");
    *until_ms = (uint64_t) date_utc_ms (&date);
    return STATUS_OK;
}

static void print_json (const struct snapshot_order *order, const struct rewind_result *result)
{
    char until[DATE_TEXT_SIZE];
    size_t printed = 0;
    printf ("{\"backup\": ");
    text_out_json (order->to);
    printf (", \"base\": \"%s\", \"until\": \"%s\", \"applied\": %" PRIu64 ", \"rolled_back\": %" PRIu64
            ", \"sent_tasks\": %" PRIu64 ", \"card_payments\": %" PRIu64 ", \"left_out\": {",
        result->base.name, backup_time_text (result->until_ms, until), result->applied, result->rolled_back,
        result->sent_tasks, result->left_out.card_payments);
    for (size_t i = 0; i < METHOD_COUNT; i++)
        if (result->left_out.by_method[i] > 0)
            printf ("%s\"%s\": %" PRIu64, printed++ > 0 ? ", " : "", methods[i].name, result->left_out.by_method[i]);
    printf ("}}\n");
}

static void print_left_out (const struct left_out_totals *left_out)
{
    printf ("\nThese later requests are left out; " LEFT_OUT_NAME " in the backup lists them:\n");
    for (size_t i = 0; i < METHOD_COUNT; i++)
        if (left_out->by_method[i] > 0)
            printf ("%9" PRIu64 "  %s\n", left_out->by_method[i], methods[i].name);
    if (left_out->card_payments > 0)
        printf ("Card payments among them: %" PRIu64 ". After the restore, check that each one is on its\n"
                "booking again or in maitre work list --dead.\n",
            left_out->card_payments);
    printf ("Mails, refunds and payouts since then stay done. Receipts and invoices that were\n"
            "issued since then are only in the old cluster: export them for the accountants.\n");
}

static void print_text (const struct snapshot_order *order, const struct rewind_result *result)
{
    char time[DATE_TEXT_SIZE];
    text_out (stdout, order->to);
    printf (" has the data as of %s.\nIt is the backup %s with %" PRIu64 " log entries applied.\n",
        backup_time_text (result->until_ms, time), result->base.name, result->applied);
    if (result->rolled_back > 0)
        printf ("So that bookings and payments over several shards are whole, %" PRIu64 " entries from\n"
                "before that time are left out, the earliest from %s.\n",
            result->rolled_back, backup_time_text (result->rolled_back_ms, time));
    if (result->left_out.requests > 0)
        print_left_out (&result->left_out);
    printf ("\n%sRestore it with maitred setup --restore (packages) or maitre snapshot restore.\n",
        order->key != NULL ? "It is not encrypted.\n" : "");
}

int snapshot_rewind (const struct snapshot_order *order)
{
    struct rewind_request request = {
        .archive = order->dir, .dir = order->to, .until_ms = CHAIN_NO_LIMIT, .key = order->key, .warn = warn};
    struct rewind_result result;
    struct backup_error error;
    enum status status = order->until != NULL ? parse_until (order->until, &request.until_ms, &error) : STATUS_OK;
    if (status == STATUS_OK)
        status = rewind_archive (&request, &result, &error);
    if (status != STATUS_OK)
        return snapshot_fail (status, &error);
    if (order->json)
        print_json (order, &result);
    else
        print_text (order, &result);
    return NODE_EXIT_OK;
}
