/* maitred snapshot list ARCHIVE: the backups, and the periods that can be restored. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "node/backup/backup.h"
#include "node/backup/chain.h"
#include "node/daemon/snapshot_order.h"
#include "node/daemon/text_out.h"

struct listed_backup {
    const struct archive_item *item;
    bool readable, encrypted;
    char cluster[ID_TEXT_LEN + 1];
    uint64_t bytes;
    struct chain chain; /* of an unreadable one, only `corruption` is set */
};

/* Each chain is followed only until the next backup's chain takes over. */
static enum status survey (
    const struct archive_folder *folder, struct listed_backup *listed, uint32_t next_number, struct backup_error *error)
{
    char path[BACKUP_PATH_BYTES];
    struct backup *backup = NULL;
    enum status status = backup_open (archive_item_path (folder->dir, listed->item, path), &backup, error);
    if (status == STATUS_DATA_LOSS || status == STATUS_NOT_FOUND) {
        listed->chain.end = CHAIN_CORRUPT;
        backup_fail (&listed->chain.corruption, status, "%s: %.500s", listed->item->name, error->text);
        return STATUS_OK;
    }
    if (status != STATUS_OK)
        return status;
    const struct backup_manifest *manifest = backup_manifest (backup);
    const struct chain_request request = {.folder = folder,
        .number = listed->item->number,
        .manifest = manifest,
        .limit_ms = CHAIN_NO_LIMIT,
        .stop_number = next_number};
    listed->readable = true;
    listed->encrypted = manifest->has_encrypted_to;
    id_format (&manifest->cluster, listed->cluster);
    for (size_t shard = 0; shard < manifest->images_count; shard++)
        listed->bytes += manifest->images[shard].bytes;
    status = chain_follow (&request, &listed->chain, error);
    backup_close (&backup);
    return status;
}

static void print_backups (const struct snapshot_order *order, const struct listed_backup *backups, size_t count)
{
    size_t printed = 0;
    printf (order->json ? "{\"backups\": [" : "BACKUP                            MiB  CLUSTER   ENCRYPTED\n");
    for (const struct listed_backup *backup = backups; backup < backups + count; backup++) {
        if (backup->readable && order->json)
            printf ("%s{\"name\": \"%s\", \"cluster\": \"%s\", \"bytes\": %" PRIu64 ", \"encrypted\": %s}",
                printed++ > 0 ? ", " : "", backup->item->name, backup->cluster, backup->bytes,
                backup->encrypted ? "true" : "false");
        else if (backup->readable)
            printf ("%-26s %10.1f  %.8s  %s\n", backup->item->name, (double) backup->bytes / (1024 * 1024),
                backup->cluster, backup->encrypted ? "yes" : "no");
    }
}

/* Whole seconds, as --until takes them. */
static void print_periods (const struct snapshot_order *order, const struct listed_backup *backups, size_t count)
{
    size_t printed = 0;
    uint64_t from_ms = 0, until_ms = 0;
    printf (order->json ? "], \"periods\": [" : "\nmaitre snapshot rewind can restore:\n");
    for (size_t i = 0; i <= count; i++) {
        char from[DATE_TEXT_SIZE], until[DATE_TEXT_SIZE];
        if (i < count && backups[i].chain.from_ms == 0)
            continue;
        if (i < count) {
            const struct chain *chain = &backups[i].chain;
            from_ms = from_ms == 0 ? (chain->from_ms + 999) / 1000 * 1000 : from_ms;
            until_ms = chain->until_ms > until_ms ? chain->until_ms : until_ms;
            if (chain->end == CHAIN_STOPPED)
                continue;
        }
        if (from_ms != 0 && from_ms <= until_ms)
            printf (order->json ? "%s{\"from\": \"%s\", \"until\": \"%s\"}" : "%s  from %s until %s\n",
                printed++ > 0 && order->json ? ", " : "", backup_time_text (from_ms, from),
                backup_time_text (until_ms, until));
        from_ms = until_ms = 0;
    }
    if (printed == 0 && !order->json)
        printf ("  no time yet; each backup above can be restored as it is\n");
}

static size_t print_findings (const struct snapshot_order *order, const struct listed_backup *backups, size_t count)
{
    size_t printed = 0;
    printf ("%s", order->json ? "], \"findings\": [" : "");
    for (const struct listed_backup *backup = backups; backup < backups + count; backup++) {
        if (backup->chain.end != CHAIN_CORRUPT)
            continue;
        if (order->json) {
            printf ("%s", printed > 0 ? ", " : "");
            text_out_json (backup->chain.corruption.text);
        } else {
            printf ("CORRUPT: ");
            text_out (stdout, backup->chain.corruption.text);
            putchar ('\n');
        }
        printed++;
    }
    printf ("%s", order->json ? "]}\n" : "");
    return printed;
}

static int list_backups (
    const struct snapshot_order *order, const struct archive_folder *folder, struct listed_backup *backups)
{
    struct backup_error error;
    size_t count = 0;
    uint32_t next_number = 0;
    for (size_t i = 0; i < folder->count; i++)
        if (folder->items[i].kind == ARCHIVE_BACKUP)
            backups[count++].item = &folder->items[i];
    if (count == 0)
        return snapshot_fail (
            backup_fail (&error, STATUS_NOT_FOUND, "%s is not an archive, or has no backup yet", folder->dir), &error);
    for (size_t i = count; i-- > 0;) {
        enum status status = survey (folder, &backups[i], next_number, &error);
        if (status != STATUS_OK)
            return snapshot_fail (status, &error);
        next_number = backups[i].chain.from_ms != 0 ? backups[i].item->number : next_number;
    }
    print_backups (order, backups, count);
    print_periods (order, backups, count);
    return print_findings (order, backups, count) > 0 ? NODE_EXIT_DAMAGE : NODE_EXIT_OK;
}

int snapshot_list (const struct snapshot_order *order)
{
    struct archive_folder folder;
    struct backup_error error;
    enum status status = archive_folder_init (&folder, order->dir, &error);
    struct listed_backup *backups = calloc (folder.count + 1, sizeof *backups);
    int code = status != STATUS_OK ? snapshot_fail (status, &error)
               : backups == NULL   ? snapshot_fail (backup_fail_memory (&error), &error)
                                   : list_backups (order, &folder, backups);
    free (backups);
    archive_folder_close (&folder);
    return code;
}
