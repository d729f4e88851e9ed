/* The file that has the next start check and rebuild the state database. */
#include <stdlib.h>

#include "node/upkeep/upkeep.h"

void mend_at_start (struct core *core)
{
    enum status status = store_file_put (core->store, MEND_FILE, BYTES_LITERAL ("1"));
    (void) status; /* the process ends in any case */
}

void mend_was_done (struct core *core)
{
    enum status status = store_file_put (core->store, MEND_FILE, bytes_of (NULL, 0));
    (void) status; /* the next start then mends once more */
}

bool mend_is_asked_for (struct core *core, bool *asked, struct node_error *error)
{
    uint8_t *content = NULL;
    size_t len = 0;
    enum status status = store_file_get (core->store, MEND_FILE, &content, &len);
    free (content);
    struct store_error why;
    *asked = status == STATUS_DATA_LOSS || (status == STATUS_OK && len > 0);
    return *asked || status == STATUS_OK || status == STATUS_NOT_FOUND ||
           node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, MEND_FILE, &why));
}
