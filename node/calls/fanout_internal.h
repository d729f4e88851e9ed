/* What the files of a list over shards share. Room: node/calls, private to fanout*.c.
 */
#ifndef MAITRED_NODE_CALLS_FANOUT_INTERNAL_H
#define MAITRED_NODE_CALLS_FANOUT_INTERNAL_H

#include "node/calls/calls.h"
#include "schemas/generated/common.h"

#define FANOUT_WINDOW 8
#define FANOUT_SYNC_BYTES 8

struct part {
    uint64_t token; /* of the call that asks; 0: answered */
    uint8_t *body;
    size_t body_len;
    bool missing;
};

/* What stays alive until the page is encoded: a merged part's bytes and decoded items. */
struct merged {
    uint8_t *body;
    void *memory;
    struct merged *next;
};

struct fanout {
    uint64_t list; /* token of the list's call */
    const struct method *method;
    struct principal principal;
    void *request; /* decoded; lives in request_memory, borrows from request_body */
    void *request_memory;
    uint8_t *request_body;
    struct bytes token;   /* the client's, for the first shard */
    uint32_t first_shard; /* that the client's token is of */
    uint16_t *shards;     /* to be asked, ascending; NULL: it is being found out which */
    uint32_t ask, merge, shards_count;
    uint64_t places;  /* token of the call that asks where the caller's things are; 0: none */
    bool partial;     /* the caller accepts a page without the shards that have lost their majority */
    uint32_t missing; /* how many this page has left out */
    uint32_t remaining;
    size_t bytes;
    struct part parts[FANOUT_WINDOW];
    struct merged *merged;
    struct fanout_search *search; /* of avail.Search, whose parts are sorted together; NULL for other lists */
    uint8_t *reply;               /* the growing reply struct */
    uint8_t next_token[SERVICES_PAGE_TOKEN_BYTES_MAX + FANOUT_SYNC_BYTES];
    size_t next_token_len;
    bool syncs;         /* the request has changed_since: fanout_sync.c */
    uint64_t synced_ms; /* the earliest next_changed_since of the parts so far */
    bool queued;        /* in calls->fanouts */
    struct fanout *next_queued;
    /* A part's refusal becomes the list's; kept until the pump is at the top again. */
    struct route_answer failure;
    char failure_reason[48], failure_message[512];
    uint8_t failure_body[REFUSAL_ENCODED_MAX]; /* names the field at fault */
};

/* ---- fields by name */

static inline const struct codec_field *field (const struct codec_type *type, const char *name)
{
    return codec_field_by_name (type, bytes_text (name));
}

static inline void set_token (const struct codec_type *type, void *value, struct bytes token)
{
    const struct codec_field *page_token = field (type, "page_token");
    maitre_assert (page_token != NULL && page_token->optional);
    *(bool *) ((uint8_t *) value + page_token->has_offset) = token.len > 0;
    *(struct bytes *) (void *) ((uint8_t *) value + page_token->offset) = token;
}

static inline struct bytes get_token (const struct codec_type *type, const void *value)
{
    const struct codec_field *page_token = field (type, "page_token");
    if (!*(const bool *) ((const uint8_t *) value + page_token->has_offset))
        return (struct bytes){0};
    return *(const struct bytes *) (const void *) ((const uint8_t *) value + page_token->offset);
}

static inline void set_size (const struct codec_type *type, void *value, uint64_t size)
{
    const struct codec_field *page_size = field (type, "page_size");
    maitre_assert (page_size != NULL && page_size->optional);
    *(bool *) ((uint8_t *) value + page_size->has_offset) = true;
    *(uint64_t *) (void *) ((uint8_t *) value + page_size->offset) = size;
}

static inline uint64_t get_size (const struct codec_type *type, const void *value)
{
    const struct codec_field *page_size = field (type, "page_size");
    if (!*(const bool *) ((const uint8_t *) value + page_size->has_offset))
        return 0;
    return *(const uint64_t *) (const void *) ((const uint8_t *) value + page_size->offset);
}

static inline size_t *count_of (const struct codec_field *array, const void *value)
{
    return (size_t *) (void *) ((uint8_t *) (uintptr_t) value + array->count_offset);
}

static inline void **items_of (const struct codec_field *array, const void *value)
{
    return (void **) (void *) ((uint8_t *) (uintptr_t) value + array->offset);
}

static inline size_t items_count (const struct codec_type *type, const void *value)
{
    size_t count = 0;
    for (uint32_t i = 0; i < type->field_count; i++) {
        if (type->fields[i].array)
            count += *count_of (&type->fields[i], value);
    }
    return count;
}

/* fanout_sync.c: after the client's token is read, for each merged part, and before the next token is written */
void fanout_sync_open (struct fanout *fanout);
void fanout_sync_merge (struct fanout *fanout, const void *part);
void fanout_sync_finish (struct fanout *fanout);

/* fanout_merge.c */
enum merge { MERGE_NEXT, MERGE_AGAIN, MERGE_FULL, MERGE_FAILED };
enum merge fanout_merge (struct fanout *fanout, struct part *part);

/* Decodes a part's body into *memory, which the caller frees; NULL when it cannot. */
void *fanout_decode_part (const struct fanout *fanout, const struct part *part, void **memory);

/* fanout_search.c. fanout_search_open is false when the client's page token is not of this search. */
bool fanout_search_open (struct fanout *fanout);
/* Searches the replicas on this node that are up to date, for a call that the read barrier has released. Sets
 * fanout->shards to the shards that remain to be asked. */
void fanout_search_here (struct calls *calls, struct fanout *fanout);
void fanout_search_finish (struct fanout *fanout);
void fanout_search_ask (struct fanout *fanout, uint32_t at, uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX]);
enum merge fanout_search_merge (struct fanout *fanout, struct part *part);

#endif
