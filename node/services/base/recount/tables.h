/* What the tables of a shard's state hold, for those who read rows without the service that wrote them: backups.
 *
 * Room: node/services/base/recount, pure. services_check wants every row to be of a table that stands here, so a forgotten one is found by
 * whatever test first writes to it.
 */
#ifndef MAITRED_NODE_SERVICES_RECOUNT_TABLES_H
#define MAITRED_NODE_SERVICES_RECOUNT_TABLES_H

#include "schemas/runtime/bytes.h"
#include "schemas/runtime/codec.h"

struct table_layout {
    uint8_t key_len;
    const struct codec_type *type; /* of its values; NULL: packed or empty, which services_check looks at */
};

/* Of the table that the key belongs to; NULL: no table has such keys. */
const struct table_layout *table_layout_of (struct bytes key);

/* Room that the values of any table need when they are decoded. */
size_t table_value_bytes (void);

#endif
