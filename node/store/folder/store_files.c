#include <stdlib.h>
#include <string.h>

#include "node/failpoint/failpoint.h"
#include "node/store/folder/store_internal.h"
#include "schemas/runtime/checksum.h"

static bool name_good (const char *name)
{
    size_t len = strspn (name, "abcdefghijklmnopqrstuvwxyz0123456789_-");
    return len > 0 && len <= STORE_FILE_NAME_LEN_MAX && name[len] == 0;
}

enum status store_file_put (struct store *store, const char *name, struct bytes content)
{
    if (!name_good (name) || content.len > STORE_FILE_BYTES_MAX)
        return STATUS_INVALID_ARGUMENT;
    uint8_t *sealed = malloc (content.len + 8);
    if (sealed == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    bytes_put_u64 (sealed, checksum64 (checksum64 (0, bytes_text (name)), content));
    if (content.len > 0)
        memcpy (sealed + 8, content.data, content.len);
    enum status status = small_file_write (store->files_dir, name, bytes_of (sealed, content.len + 8));
    free (sealed);
    return status;
}

static enum status read_sealed (const char *files_dir, const char *name, uint8_t **data, size_t *len)
{
    if (!name_good (name))
        return STATUS_NOT_FOUND;
    enum status status = small_file_read (files_dir, name, STORE_FILE_BYTES_MAX + 8, data, len);
    if (status != STATUS_OK)
        return status;
    if (*len < 8 ||
        bytes_get_u64 (*data) != checksum64 (checksum64 (0, bytes_text (name)), bytes_of (*data + 8, *len - 8))) {
        free (*data);
        *data = NULL;
        return STATUS_DATA_LOSS;
    }
    *len -= 8;
    memmove (*data, *data + 8, *len);
    return STATUS_OK;
}

enum status store_file_get (struct store *store, const char *name, uint8_t **data, size_t *len)
{
    return read_sealed (store->files_dir, name, data, len);
}

enum status store_file_peek (const char *dir, const char *name, uint8_t **data, size_t *len)
{
    char *files_dir = small_file_path (dir, "files");
    enum status status = files_dir == NULL ? STATUS_RESOURCE_EXHAUSTED : read_sealed (files_dir, name, data, len);
    free (files_dir);
    return status;
}

const char *store_file_refused (const struct store *store, const char *name, struct store_error *why)
{
    store_refused (why, "%s/%s", store->files_dir, name);
    return why->text;
}

enum status store_incarnation_get (struct store *store, uint64_t *incarnation)
{
    uint8_t *data;
    size_t len;
    *incarnation = 0;
    enum status status = store_file_get (store, STORE_INCARNATION_FILE, &data, &len);
    if (status == STATUS_NOT_FOUND)
        return STATUS_OK;
    if (status != STATUS_OK)
        return status;
    status = len == 8 ? STATUS_OK : STATUS_DATA_LOSS;
    if (status == STATUS_OK)
        *incarnation = bytes_get_u64 (data);
    free (data);
    return status;
}

enum status store_incarnation_set (struct store *store, uint64_t incarnation)
{
    uint64_t before;
    enum status status = store_incarnation_get (store, &before);
    if (status != STATUS_OK)
        return status;
    if (incarnation < before)
        return STATUS_INVALID_ARGUMENT;
    uint8_t raw[8];
    bytes_put_u64 (raw, incarnation);
    if (failpoint (FAILPOINT_INCARNATION_BEFORE))
        return STATUS_INTERNAL;
    status = store_file_put (store, STORE_INCARNATION_FILE, bytes_of (raw, sizeof raw));
    failpoint_pass (FAILPOINT_INCARNATION_AFTER);
    return status;
}
