/* A new data folder, until it has caught up with the system shard on everything that decides whether a token is valid. The mark
 * is a file, so that a restart in between does not end the wait. */
#include <stdlib.h>

#include "node/members/introduction.h"

bool new_folder_load (struct membership *membership, struct node_error *error)
{
    struct core *core = membership->core;
    struct new_folder *folder = &membership->new_folder;
    struct store_error why;
    uint64_t incarnation = 0;
    uint8_t *mark = NULL;
    size_t len = 0;
    bool first_start = store_incarnation_get (core->store, &incarnation) == STATUS_OK && incarnation == 0;
    if (first_start && store_file_put (core->store, MEMBERS_NEW_FILE, BYTES_LITERAL ("1")) != STATUS_OK)
        return node_fail (error, NODE_EXIT_RESOURCES, "%s", store_file_refused (core->store, MEMBERS_NEW_FILE, &why));
    enum status status = store_file_get (core->store, MEMBERS_NEW_FILE, &mark, &len);
    free (mark);
    /* If the mark cannot be read, the cautious choice is to wait, but to take nobody's word for the members. */
    folder->accepts_introductions = status == STATUS_OK && len > 0;
    folder->waiting = folder->accepts_introductions || (status != STATUS_OK && status != STATUS_NOT_FOUND);
    return true;
}

void new_folder_tick (struct membership *membership)
{
    if (!membership->new_folder.waiting || !catch_up_is_over (membership))
        return;
    file_writer_note (&membership->core->files, MEMBERS_NEW_FILE, bytes_of (NULL, 0));
    membership->new_folder.waiting = false;
    introduction_stop_accepting (membership);
}
