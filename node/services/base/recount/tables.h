/* What the tables of a shard's state hold, for those who read rows without the service that wrote them: backups,
 * and the export and deletion of a provider.
 *
 * Room: node/services/base/recount, pure. services_check wants every row to be of a table that stands here, so a forgotten one is found by
 * whatever test first writes to it.
 */
#ifndef MAITRED_NODE_SERVICES_RECOUNT_TABLES_H
#define MAITRED_NODE_SERVICES_RECOUNT_TABLES_H

#include "schemas/runtime/bytes.h"
#include "schemas/runtime/codec.h"

#define TABLE_OWNERS_MAX 2

struct table_layout {
    uint8_t key_len;
    const struct codec_type *type; /* of its values; NULL: packed or empty, which services_check looks at */
    /* Where the key has the ids of the provider, offer, booking or other object with which the row is deleted. By
     * default, that is the id with which it begins. */
    uint8_t owners[TABLE_OWNERS_MAX];
    bool unexported; /* a provider's export leaves its records out */
};

/* Of the table that the key belongs to; NULL: no table has such keys. */
const struct table_layout *table_layout_of (struct bytes key);

const struct codec_type *table_type (uint8_t table);

/* The position of the first owner in the table's keys; 0 if its rows have none. */
size_t table_owner_offset (uint8_t table);

/* Returns how many owners the row has. */
size_t table_owners (struct bytes key, struct id owners[TABLE_OWNERS_MAX]);

/* Room that the values of any table need when they are decoded. */
size_t table_value_bytes (void);

#endif
