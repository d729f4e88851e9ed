#include "node/backup/chain.h"

#include <stdlib.h>

#define ROUNDS_NEEDED 3

struct follower {
    const struct chain_request *request;
    struct chain *chain;
    struct backup_error *error;
    const struct archive_item *file;
    uint64_t run;                   /* 0 before the first record */
    struct log_position *positions; /* by shard */
    uint64_t *previous;             /* by shard: the indexes at the end of the last round */
    unsigned rounds;                /* that were at or after all images, up to ROUNDS_NEEDED */
    bool corrupt; /* the previous file was. That loses nothing if the next one begins where its good records end */
    bool over;
};

static void end_chain (struct follower *follower, enum chain_end end)
{
    follower->chain->end = end;
    follower->over = true;
}

static void break_chain (struct follower *follower, const char *what)
{
    if (!follower->corrupt)
        backup_fail (&follower->chain->corruption, STATUS_DATA_LOSS, "%s/%s %s", follower->request->folder->dir,
            follower->file->name, what);
    end_chain (follower, CHAIN_CORRUPT);
}

/* False if the entries are not those that the part announces, or not those that led to the image. */
static bool is_part_valid (const struct log_part *part, struct bytes entries, const struct backup_image *image)
{
    struct log_position position = part->after;
    struct archive_entry entry;
    while (archive_entry_take (&entries, &entry)) {
        if (entry.term == 0 || entry.term < position.term)
            return false;
        position = (struct log_position){.index = position.index + 1, .term = entry.term};
        if (position.index == image->index && position.term != image->term)
            return false;
    }
    return entries.len == 0 && log_position_equal (position, part->last);
}

static enum status visit_parts (struct follower *follower, const struct log_record *header, struct bytes payload)
{
    const struct chain_request *request = follower->request;
    enum status status = STATUS_OK;
    for (size_t i = 0, offset = 0; i < header->parts_count && status == STATUS_OK; offset += header->parts[i++].bytes) {
        const struct log_part *part = &header->parts[i];
        const struct backup_image *image = &request->manifest->images[part->shard];
        struct bytes entries = bytes_of (payload.data + offset, part->bytes);
        struct archive_entry entry;
        if (!is_part_valid (part, entries, image)) {
            break_chain (follower, "has entries that do not fit their position");
            break;
        }
        for (uint64_t index = part->after.index + 1; status == STATUS_OK && archive_entry_take (&entries, &entry);
             index++)
            if (index > image->index)
                status = request->visit (request->argument, (uint32_t) part->shard, &entry, follower->error);
    }
    return status;
}

static void end_round (struct follower *follower, const struct log_round *round)
{
    const struct chain_request *request = follower->request;
    const struct backup_manifest *manifest = request->manifest;
    struct chain *chain = follower->chain;
    for (size_t shard = 0; shard < manifest->images_count; shard++)
        if (follower->positions[shard].index < manifest->images[shard].index)
            return;
    if (follower->rounds < ROUNDS_NEEDED && ++follower->rounds == ROUNDS_NEEDED)
        chain->from_ms = round->latest_ms + 1;
    bool ready = follower->rounds == ROUNDS_NEEDED;
    if (ready && round->earliest_ms > chain->until_ms)
        chain->until_ms = round->earliest_ms;
    for (size_t shard = 0; shard < manifest->images_count; shard++) {
        if (ready && request->floor != NULL && round->latest_ms < request->limit_ms)
            request->floor[shard] = follower->previous[shard];
        follower->previous[shard] = follower->positions[shard].index;
    }
    bool reached = request->visit == NULL && chain->until_ms >= request->limit_ms;
    if (ready && (reached || (request->stop_number != 0 && follower->file->number >= request->stop_number)))
        end_chain (follower, CHAIN_STOPPED);
}

/* The first record says where the logs stood before the backup began. */
static void begin_chain (struct follower *follower, const struct log_record *header)
{
    follower->run = header->run;
    for (size_t shard = 0; shard < header->parts_count && !follower->over; shard++) {
        const struct backup_image *image = &follower->request->manifest->images[shard];
        struct log_position position = header->parts[shard].after;
        follower->positions[shard] = position;
        if (position.index > image->index || (position.index == image->index && position.term != image->term))
            break_chain (follower, "does not lead to the backup of the same number");
    }
}

static void check_header (struct follower *follower, const struct log_record *header)
{
    const struct backup_manifest *manifest = follower->request->manifest;
    if (follower->run != 0 && header->run != follower->run)
        end_chain (follower, follower->corrupt ? CHAIN_CORRUPT : CHAIN_GAP);
    else if (!id_equal (&header->cluster, &manifest->cluster) || header->shard_count != manifest->shard_count)
        break_chain (follower, "belongs to another cluster");
    else if (follower->run == 0)
        begin_chain (follower, header);
    for (size_t i = 0; i < header->parts_count && !follower->over; i++) {
        const struct log_part *part = &header->parts[i];
        if (!log_position_equal (part->after, follower->positions[part->shard]))
            break_chain (follower, "does not continue the file before it: that one is missing or cut short");
        follower->positions[part->shard] = part->last;
    }
}

static enum status take_record (struct follower *follower, struct archive_log *log, const struct log_record *header)
{
    struct bytes payload = {0};
    enum status status = STATUS_OK;
    check_header (follower, header);
    if (follower->over)
        return STATUS_OK;
    follower->corrupt = false;
    if (follower->request->visit != NULL)
        status = archive_log_payload (log, follower->request->key, &payload, follower->error);
    if (status == STATUS_DATA_LOSS) {
        break_chain (follower, "has a record that does not decrypt");
        return STATUS_OK;
    }
    if (status == STATUS_OK && follower->request->visit != NULL)
        status = visit_parts (follower, header, payload);
    if (status == STATUS_OK && !follower->over && header->has_round)
        end_round (follower, &header->round);
    return status;
}

static enum status read_file (struct follower *follower)
{
    char path[BACKUP_PATH_BYTES];
    struct archive_log *log = NULL;
    const struct log_record *header = NULL;
    enum status status = archive_log_open (
        archive_item_path (follower->request->folder->dir, follower->file, path), &log, follower->error);
    while (status == STATUS_OK && !follower->over) {
        status = archive_log_next (log, &header, follower->error);
        if (status == STATUS_DATA_LOSS && !follower->corrupt) {
            follower->corrupt = true;
            follower->chain->corruption = *follower->error;
        }
        if (status == STATUS_DATA_LOSS || status == STATUS_OUT_OF_RANGE) {
            status = STATUS_OK;
            break;
        }
        if (status == STATUS_OK)
            status = take_record (follower, log, header);
    }
    archive_log_destroy (&log);
    return status;
}

enum status chain_follow (const struct chain_request *request, struct chain *chain, struct backup_error *error)
{
    const struct archive_folder *folder = request->folder;
    struct follower follower = {.request = request,
        .chain = chain,
        .error = error,
        .positions = calloc (request->manifest->images_count, sizeof *follower.positions),
        .previous = calloc (request->manifest->images_count, sizeof *follower.previous)};
    *chain = (struct chain){.end = CHAIN_ENDED};
    enum status status = STATUS_OK;
    if (follower.positions == NULL || follower.previous == NULL) {
        status = backup_fail_memory (error);
        follower.over = true;
    }
    for (size_t i = 0; i < folder->count && status == STATUS_OK && !follower.over; i++) {
        follower.file = &folder->items[i];
        if (follower.file->kind != ARCHIVE_LOG || follower.file->number < request->number)
            continue;
        if (follower.run == 0 && follower.file->number != request->number) /* it was taken without logs */
            break;
        status = read_file (&follower);
    }
    if (!follower.over && follower.corrupt)
        chain->end = CHAIN_CORRUPT;
    free (follower.positions);
    free (follower.previous);
    return status;
}
