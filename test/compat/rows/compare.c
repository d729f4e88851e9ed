/* Compares two answers field by field. */
#include "test/compat/rows/answers.h"

#include <inttypes.h>

struct comparison {
    char path[CODEC_PATH_SIZE];
    char *text;
    size_t size;
};

static bool differ (struct comparison *comparison, const char *how)
{
    (void) snprintf (comparison->text, comparison->size, "%s %s", comparison->path, how);
    return false;
}

static bool is_same_number (struct comparison *comparison, const char *what, int64_t recorded, int64_t now)
{
    char how[100];
    if (recorded == now)
        return true;
    (void) snprintf (how, sizeof how, "%s %" PRId64 ", and not %" PRId64, what, now, recorded);
    return differ (comparison, how);
}

static bool is_map_kept (
    struct comparison *comparison, const struct codec_type *type, const uint8_t *recorded, const uint8_t *now);

/* NOLINTBEGIN(misc-no-recursion): a type is at most CODEC_DEPTH_MAX maps deep */
static bool is_value_kept (
    struct comparison *comparison, const struct codec_field *field, const void *recorded, const void *now)
{
    switch (field->kind) {
    case CODEC_MAP:
        return is_map_kept (comparison, field->type, recorded, now);
    case CODEC_BYTES:
    case CODEC_TEXT:
        return bytes_equal (*(const struct bytes *) recorded, *(const struct bytes *) now) ||
               differ (comparison, "has another content");
    case CODEC_ID:
        return id_equal (recorded, now) || differ (comparison, "is another id");
    case CODEC_BOOL:
        return is_same_number (comparison, "is", *(const bool *) recorded, *(const bool *) now);
    default:
        return is_same_number (comparison, "is", *(const int64_t *) recorded, *(const int64_t *) now);
    }
}

static bool is_array_kept (
    struct comparison *comparison, const struct codec_field *field, const uint8_t *recorded, const uint8_t *now)
{
    const size_t count = *(const size_t *) (recorded + field->count_offset), end = strlen (comparison->path);
    if (!is_same_number (
            comparison, "has the length", (int64_t) count, (int64_t) * (const size_t *) (now + field->count_offset)))
        return false;
    for (size_t i = 0; i < count; i++) {
        (void) snprintf (comparison->path + end, sizeof comparison->path - end, "[%zu]", i);
        if (!is_value_kept (comparison, field,
                *(const uint8_t *const *) (recorded + field->offset) + i * field->element_size,
                *(const uint8_t *const *) (now + field->offset) + i * field->element_size))
            return false;
    }
    return true;
}

static bool is_map_kept (
    struct comparison *comparison, const struct codec_type *type, const uint8_t *recorded, const uint8_t *now)
{
    const size_t end = strlen (comparison->path);
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++) {
        if (field->optional && !*(const bool *) (recorded + field->has_offset))
            continue;
        (void) snprintf (comparison->path + end, sizeof comparison->path - end, ".%s", field->name);
        if (field->optional && !*(const bool *) (now + field->has_offset))
            return differ (comparison, "is missing");
        if (field->array ? !is_array_kept (comparison, field, recorded, now)
                         : !is_value_kept (comparison, field, recorded + field->offset, now + field->offset))
            return false;
    }
    return true;
}
/* NOLINTEND(misc-no-recursion) */

static void *allocate (struct arena *arena, size_t size)
{
    void *memory = arena_alloc (arena, size + 1);
    maitre_assert (memory != nullptr);
    return memset (memory, 0, size);
}

/* A list has the elements of all pages. Any other field has the value of the last page that has it. */
static void join_field (
    const struct codec_field *field, uint8_t *const *pages, size_t count, struct arena *arena, uint8_t *whole)
{
    uint8_t *list = nullptr;
    if (field->array) {
        size_t *length = (size_t *) (whole + field->count_offset);
        for (size_t i = 0; i < count; i++)
            *length += *(const size_t *) (pages[i] + field->count_offset);
        list = *(uint8_t **) (whole + field->offset) = allocate (arena, *length * field->element_size);
    }
    for (size_t i = 0; i < count; i++) {
        const uint8_t *page = pages[i];
        if (field->optional && !*(const bool *) (page + field->has_offset))
            continue;
        if (field->optional)
            *(bool *) (whole + field->has_offset) = true;
        if (!field->array) {
            memcpy (whole + field->offset, page + field->offset, field->element_size);
            continue;
        }
        const size_t size = *(const size_t *) (page + field->count_offset) * field->element_size;
        if (size > 0)
            memcpy (list, *(const uint8_t *const *) (page + field->offset), size);
        list += size;
    }
}

/* Null if a page does not fit the type. */
static const uint8_t *join_pages (
    const struct codec_type *type, struct bytes reply, struct arena *arena, struct codec_error *error)
{
    uint8_t *pages[ANSWER_PAGES_MAX], *whole = allocate (arena, type->size);
    size_t count = 0;
    for (; reply.len > 0; count++) {
        maitre_assert (count < ANSWER_PAGES_MAX);
        pages[count] = allocate (arena, type->size);
        if (codec_decode (type, answer_next_page (&reply), CODEC_STRICT, arena, pages[count], error) != STATUS_OK)
            return nullptr;
    }
    for (const struct codec_field *field = type->fields; field < type->fields + type->field_count; field++)
        if (strcmp (field->name, "page_token") != 0)
            join_field (field, pages, count, arena, whole);
    return whole;
}

static struct bytes outcome_of (const struct answer *answer)
{
    return answer->status == STATUS_OK ? BYTES_LITERAL ("OK") : answer->reply;
}

bool answer_is_kept (const struct answer *recorded, const struct answer *now, char *text, size_t size)
{
    alignas (max_align_t) static uint8_t memory[64 * 1024 * 1024];
    if (recorded->status == now->status && bytes_equal (recorded->reply, now->reply))
        return true;
    if (recorded->status != STATUS_OK || now->status != STATUS_OK) {
        const struct bytes was = outcome_of (recorded), is = outcome_of (now);
        (void) snprintf (text, size, "answers %" PRIu64 " %.*s, and not %" PRIu64 " %.*s", now->status, (int) is.len,
            is.data, recorded->status, (int) was.len, was.data);
        return false;
    }
    const struct codec_type *type = method_by_number (recorded->method)->reply;
    struct comparison comparison = {"reply", text, size};
    struct codec_error error;
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    const uint8_t *was = join_pages (type, recorded->reply, &arena, &error);
    const uint8_t *is = join_pages (type, now->reply, &arena, &error);
    if (was != nullptr && is != nullptr)
        return is_map_kept (&comparison, type, was, is);
    (void) snprintf (text, size, "does not fit the schema at '%s': %s", error.path, error.message);
    return false;
}
