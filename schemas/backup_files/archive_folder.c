#include "schemas/backup_files/archive_folder.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "schemas/backup_files/backup_writer.h"

#define TIME_LEN 18 /* 2027-05-20T030000Z */

struct archive_item archive_item_make (enum archive_item_kind kind, uint32_t number, uint64_t begun_ms)
{
    char time[DATE_TEXT_SIZE];
    struct archive_item item = {.kind = kind, .number = number, .begun_ms = begun_ms / 1000 * 1000};
    if (kind == ARCHIVE_LOG)
        snprintf (item.name, sizeof item.name, "%06u.log", number);
    else
        snprintf (item.name, sizeof item.name, "%06u_%s%s", number,
            date_format ((int64_t) (begun_ms / 1000), "%Y-%m-%dT%H%M%SZ", time),
            kind == ARCHIVE_PARTIAL ? BACKUP_PARTIAL_MARK "0" : "");
    return item;
}

const char *archive_item_path (const char *dir, const struct archive_item *item, char out[BACKUP_PATH_BYTES])
{
    snprintf (out, BACKUP_PATH_BYTES, "%s/%s", dir, item->name);
    return out;
}

static bool parse_time (const char *text, uint64_t *time_ms)
{
    char iso[DATE_TEXT_SIZE];
    struct date date;
    if (strlen (text) < TIME_LEN)
        return false;
    snprintf (iso, sizeof iso, "%.13s:%.2s:%.3s", text, text + 13, text + 15);
    if (date_read (iso, DATE_ISO_ONLY, &date) != DATE_FINE || date_utc_ms (&date) < 0)
        return false;
    *time_ms = (uint64_t) date_utc_ms (&date);
    return true;
}

/* Only a name that the archiver would have given counts: rotation removes what is listed. */
static bool parse_name (const char *name, struct archive_item *item)
{
    char *rest = NULL;
    uint64_t begun_ms = 0;
    unsigned long number = strtoul (name, &rest, 10);
    if (number == 0 || number > ARCHIVE_NUMBER_MAX || strlen (name) >= ARCHIVE_NAME_BYTES)
        return false;
    bool backup = rest[0] == '_' && parse_time (rest + 1, &begun_ms);
    *item = archive_item_make (backup ? ARCHIVE_BACKUP : ARCHIVE_LOG, (uint32_t) number, begun_ms);
    size_t len = strlen (item->name);
    if (strncmp (name, item->name, len) != 0)
        return false;
    if (name[len] == '\0')
        return true;
    item->kind = ARCHIVE_PARTIAL;
    snprintf (item->name, sizeof item->name, "%s", name);
    return backup && strncmp (name + len, BACKUP_PARTIAL_MARK, strlen (BACKUP_PARTIAL_MARK)) == 0;
}

static int compare_items (const void *left, const void *right)
{
    const struct archive_item *a = left, *b = right;
    if (a->number != b->number)
        return a->number < b->number ? -1 : 1;
    return (int) a->kind - (int) b->kind;
}

static enum status read_items (struct archive_folder *folder, DIR *listing, struct backup_error *error)
{
    size_t capacity = 0;
    for (;;) {
        struct archive_item item;
        errno = 0;
        const struct dirent *entry = readdir (listing);
        if (entry == NULL)
            return errno == 0 ? STATUS_OK : backup_fail_file (error, folder->dir, "read");
        if (!parse_name (entry->d_name, &item))
            continue;
        if (folder->count == capacity) {
            capacity = 2 * capacity + 16;
            struct archive_item *grown = realloc (folder->items, capacity * sizeof *grown);
            if (grown == NULL)
                return backup_fail_memory (error);
            folder->items = grown;
        }
        folder->items[folder->count++] = item;
    }
}

enum status archive_folder_init (struct archive_folder *folder, const char *dir, struct backup_error *error)
{
    *folder = (struct archive_folder){.dir = dir};
    if (strlen (dir) >= BACKUP_DIR_BYTES - ARCHIVE_NAME_BYTES)
        return backup_fail (error, STATUS_NOT_FOUND, "the name of the archive's folder is too long");
    DIR *listing = opendir (dir);
    if (listing == NULL && (errno == ENOENT || errno == ENOTDIR))
        return backup_fail (error, STATUS_NOT_FOUND, "%s is not a folder", dir);
    if (listing == NULL)
        return backup_fail_file (error, dir, "read");
    enum status status = read_items (folder, listing, error);
    closedir (listing);
    if (folder->count > 0)
        qsort (folder->items, folder->count, sizeof *folder->items, compare_items);
    return status;
}

void archive_folder_close (struct archive_folder *folder)
{
    free (folder->items);
    *folder = (struct archive_folder){0};
}

uint32_t archive_folder_first_needed (const struct archive_folder *folder, uint64_t oldest_ms)
{
    size_t backups = 0;
    for (size_t i = folder->count; i-- > 0;) {
        const struct archive_item *item = &folder->items[i];
        if (item->kind == ARCHIVE_BACKUP && ++backups >= 2 && item->begun_ms <= oldest_ms)
            return item->number;
    }
    return 0;
}
