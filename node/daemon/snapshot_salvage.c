/* maitred snapshot salvage DATA... --to DIR: the report of node/backup/salvage.h. */
#include <inttypes.h>
#include <stdio.h>

#include "node/backup/salvage.h"
#include "node/daemon/snapshot_order.h"
#include "node/daemon/text_out.h"

#define BEHIND_MS 75000 /* even an idle shard's log gets an entry every minute */

static void warn (const char *text)
{
    text_out_error ("maitred snapshot", text);
}

static void print_json (const struct snapshot_order *order, const struct salvage_result *result)
{
    char time[DATE_TEXT_SIZE], id[ID_TEXT_LEN + 1];
    printf ("{\"backup\": ");
    text_out_json (order->to);
    printf (", \"complete_until\": \"%s\"", backup_time_text (result->earliest_ms, time));
    printf (", \"last_write\": \"%s\", \"missing_shards\": %u, \"webhook_secrets\": %s, \"shards\": [",
        backup_time_text (result->latest_ms, time), result->missing, result->webhook_secrets ? "true" : "false");
    for (uint32_t number = 0; number <= result->shard_count; number++) {
        const struct salvaged_shard *shard = &result->shards[number];
        printf ("%s{\"shard\": %u, \"node\": %u, \"index\": %" PRIu64 ", \"last_write_ms\": %" PRIu64 "}",
            number > 0 ? ", " : "", number, shard->node, shard->position.index, shard->time_ms);
    }
    printf ("], \"mismatches\": [");
    for (size_t i = 0; i < result->mismatches_count; i++) {
        id_format (&result->mismatches[i].id, id);
        printf (
            "%s{\"%s\": \"%s\"}", i > 0 ? ", " : "", result->mismatches[i].is_payment ? "payment" : "reservation", id);
    }
    printf ("]}\n");
}

static void print_shards (const struct salvage_result *result)
{
    char time[DATE_TEXT_SIZE];
    for (uint32_t number = 0; number <= result->shard_count; number++) {
        const struct salvaged_shard *shard = &result->shards[number];
        if (shard->node == 0)
            printf ("  - ALL of shard %u, with its %s\n", number,
                number == 0 ? "API keys, short names and settings" : "providers, bookings and users");
        else if (shard->time_ms != 0 && shard->time_ms + BEHIND_MS < result->latest_ms)
            printf ("  - all writes to shard %u after %s: node %u was behind\n", number,
                backup_time_text (shard->time_ms, time), shard->node);
    }
}

static void print_text (const struct snapshot_order *order, const struct salvage_result *result)
{
    char time[DATE_TEXT_SIZE], id[ID_TEXT_LEN + 1];
    text_out (stdout, order->to);
    printf (" is a backup with %u shards.\n\nMissing from it:\n", result->shard_count);
    printf ("  - all writes after %s, if the other nodes outlived these\n", backup_time_text (result->latest_ms, time));
    print_shards (result);
    printf (
        "  - perhaps some writes after %s, which only other nodes had\n", backup_time_text (result->earliest_ms, time));
    if (!result->webhook_secrets)
        printf ("  - the secrets of webhooks; to keep them, run this again with --secret\n");
    printf ("It may also have the last few writes whose callers got no answer.\n");
    if (result->mismatches_count > 0)
        printf ("\nOne shard has more of these than another. The new cluster completes bookings\n"
                "if it can. Compare each payment with the wallet's statement.\n");
    for (size_t i = 0; i < result->mismatches_count; i++) {
        id_format (&result->mismatches[i].id, id);
        printf ("  %s %s\n", result->mismatches[i].is_payment ? "payment" : "booking", id);
    }
    printf ("\nRestore it with maitred setup --restore (packages) or maitre snapshot restore.\n");
}

int snapshot_salvage (const struct snapshot_order *order)
{
    const struct salvage_request request = {.folders = order->folders,
        .folders_count = order->folders_count,
        .dir = order->to,
        .secret_path = order->secret,
        .partial = order->partial,
        .warn = warn};
    struct salvage_result result;
    struct backup_error error;
    enum status status = salvage_folders (&request, &result, &error);
    if (status == STATUS_OK && order->json)
        print_json (order, &result);
    else if (status == STATUS_OK)
        print_text (order, &result);
    salvage_result_close (&result);
    return status == STATUS_OK ? NODE_EXIT_OK : snapshot_fail (status, &error);
}
