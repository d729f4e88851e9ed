#include "node/backup/backup_rows.h"

#include "node/services/base/keys.h"
#include "node/services/base/recount/tables.h"

size_t backup_row_scratch_bytes (void)
{
    return table_value_bytes () + 64;
}

static bool value_reads (const struct codec_type *type, struct bytes value, struct arena *scratch)
{
    arena_reset (scratch);
    void *out = arena_alloc (scratch, type->size);
    maitre_assert (out != NULL);
    return codec_decode (type, value, CODEC_STRICT, scratch, out, NULL) == STATUS_OK;
}

enum backup_row backup_row_look (struct bytes key, struct bytes value, struct arena *scratch)
{
    const struct table_layout *layout = table_layout_of (key);
    if (layout == NULL)
        return BACKUP_ROW_UNKNOWN;
    return layout->type == NULL || value_reads (layout->type, value, scratch) ? BACKUP_ROW_READS
                                                                              : BACKUP_ROW_UNREADABLE;
}

void backup_count_row (struct backup_counts *counts, struct bytes key, struct bytes value)
{
    counts->rows++;
    counts->bytes += key.len + value.len;
    counts->providers += key.data[0] == TABLE_PROVIDER;
    counts->offers += key.data[0] == TABLE_OFFER;
    counts->reservations += key.data[0] == TABLE_RESERVATION;
    counts->orders += key.data[0] == TABLE_ORDER;
    counts->users += key.data[0] == TABLE_USER;
    counts->api_keys += key.data[0] == TABLE_API_KEY;
    counts->records += key.data[0] == TABLE_RECORD;
}
