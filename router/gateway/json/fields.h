/* The structs of the contract as people write them in JSON, and back, by the tables of schemas/generated/web.h.
 *
 * Room: router/gateway/json (jansson). Ownership: a struct made from JSON borrows its texts from the JSON and its arrays from the
 * arena. Thread safety: a context belongs to one thread.
 *
 * What a bucket means stands in its offer. An offer whose kind is not known goes to context->wanted and the function
 * answers as if it counted slots: look the wanted ones up, and call again.
 */
#ifndef MAITRED_ROUTER_GATEWAY_FIELDS_H
#define MAITRED_ROUTER_GATEWAY_FIELDS_H

#include <jansson.h>

#include "router/gateway/json/kinds.h"
#include "router/gateway/json/writer.h"
#include "schemas/runtime/web.h"

#define FIELDS_WANTED_MAX 64

struct fields_context {
    const struct kinds *kinds;
    uint64_t now_ms;
    const struct kind *known; /* what this request looked up itself: the cache may have forgotten it by now */
    size_t known_count;
    struct id about; /* the offer of maps that name none; zero: none */
    const struct kind
        *around; /* how the map around this one counts, which holds for its own maps; NULL: it has no buckets */
    struct id wanted[FIELDS_WANTED_MAX];
    size_t wanted_count;
    char field[200]; /* which field is to blame: "items[2].from" */
    char why[400];   /* and what is wrong with it, in words that follow its name */
    bool no_offer;   /* the field names an offer that does not exist, so its dates could not be read */
};

/* Fills *value (type->codec->size bytes) from an object. A query or path has texts for everything, so that numbers and
 * truth values may be texts too. Bounds are checked when it is encoded.
 * INVALID_ARGUMENT: field and why say what is wrong. RESOURCE_EXHAUSTED: the arena is full. */
enum status fields_read (struct fields_context *context, const struct web_type *type, json_t *object,
    struct arena *arena, void *value) WARN_UNUSED;

/* The struct as a new JSON object; NULL: no memory. */
json_t *fields_write (struct fields_context *context, const struct web_type *type, const void *value);

/* The same with only some of its fields; NULL stands for all. */
json_t *fields_write_some (struct fields_context *context, const struct web_type *type, const void *value,
    const struct codec_field_set *fields);

/* The same as the next value of a writer. */
void fields_write_to (struct fields_context *context, const struct web_type *type, const void *value,
    const struct codec_field_set *fields, struct writer *out);

/* The offer that a message is about: its own, or that of its first item. Zero: none. */
struct id fields_offer (const struct codec_type *type, const void *value);

/* The kind of an offer, which is wanted from now on when it is not known. */
const struct kind *fields_kind (struct fields_context *context, const struct id *offer);

/* The field with that C name, its number in *index (may be NULL), or NULL. */
const struct codec_field *fields_find (const struct codec_type *type, const char *name, uint32_t *index);

/* Whether only nodes set the field. The HTTP API neither accepts nor describes it. */
bool fields_is_internal (const struct web_field *field);

/* The index of the field of that name in JSON, UINT32_MAX: none. */
uint32_t fields_named (const struct web_type *type, const char *name);

static inline const void *fields_at (const void *value, size_t offset)
{
    return (const uint8_t *) value + offset;
}

static inline bool fields_has (const struct codec_field *field, const void *value)
{
    return !field->optional || *(const bool *) fields_at (value, field->has_offset);
}

#endif
