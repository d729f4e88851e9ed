/* catalog.ExportProvider. Indexes and counters follow from the records, so they are left out. */
#include "node/services/business/business.h"

#include "node/services/base/recount/tables.h"
#include "node/services/base/rights.h"

#define PAGE_STEPS_MAX EXPORT_PROVIDER_REPLY_RECORDS_COUNT_MAX

static bool next_row (struct service_call *call, const struct id *provider, const struct key *object, struct key *row)
{
    if (!business_owns (call, provider, object))
        return false;
    struct id id = rows_last_id (object);
    struct key current = key_pair (TABLE_PROVIDER_RESERVATION, provider, &id);
    switch (object->b[0]) {
    case TABLE_PHOTO:
        return rows_next (call->state, *object, row) ||
               rows_next (call->state, key_entity (TABLE_PHOTO_CHUNK, &id), row);
    case TABLE_RESERVATION_REMOVED: /* a provider that has left a booking no longer sees who made it */
        return !service_exists (call, &current) && rows_next (call->state, key_entity (TABLE_FOLIO, &id), row);
    case TABLE_CONVERSATION:
        return rights_answers_messages (call, provider, false) && business_next_record (call, &id, row);
    case TABLE_PREPARED:
    case TABLE_TASK:
    case TABLE_TASK_DEAD:
        return false;
    default:
        return business_next_record (call, &id, row);
    }
}

/* The provider's side of a row, without secrets. Empty if it is all somebody else's. */
static struct bytes read_row (struct service_call *call, const struct id *provider, const struct key *row, bool shared)
{
    const struct codec_type *type = table_type (row->b[0]);
    const struct business_side side = {provider, false};
    struct id owners[TABLE_OWNERS_MAX];
    struct bytes stored, none = {0};
    if (table_layout_of (key_of (row))->unexported ||
        (shared && table_owners (key_of (row), owners) > 1 && !id_equal (&owners[1], provider)) ||
        !state_get (call->state, key_of (row), &stored))
        return none;
    if (type == NULL)
        return service_copy (call, stored);
    size_t size = stored.len + 256, len = 0; /* items get their numbers when others are left out */
    void *record = service_alloc (call, type->size);
    if (!service_load (call, row, type, record))
        return none;
    if (type == &reservation_type)
        *(struct reservation *) record = business_side_of (call, side, record);
    else if (shared && !business_keep_side (call, side, type, record))
        return none;
    uint8_t *out = service_alloc (call, size);
    enum status status = codec_encode_redacted (type, record, out, size, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (out, len);
}

/* A token has the length of the object's key, that key, and the key of the object's last row that was looked at. */
static bool read_token (struct service_call *call, struct key *object, struct key *row)
{
    struct bytes token = ((const struct export_provider_request *) call->request)->page_token;
    if (token.len == 0)
        return true;
    size_t len = token.data[0];
    if (len >= KEY_BYTES_MAX || len >= token.len || token.len - len > KEY_BYTES_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN",
            "no export gave this page token; start again without it", "page_token");
        return false;
    }
    key_bytes (object, bytes_of (token.data + 1, len));
    key_bytes (row, bytes_of (token.data + 1 + len, token.len - 1 - len));
    return true;
}

void business_export_read (struct service_call *call)
{
    const struct id *id = &((const struct export_provider_request *) call->request)->provider;
    struct key object = {.len = 0}, row = {.len = 0};
    struct provider provider;
    if (!business_open (call, id, &provider) || !read_token (call, &object, &row))
        return;
    struct service_page page = {.limit = PAGE_STEPS_MAX, .bytes_left = SERVICE_PAGE_BYTES_MAX};
    struct export_provider_reply reply = {
        .records = service_alloc (call, PAGE_STEPS_MAX * sizeof *reply.records), .has_page_token = true};
    for (size_t i = 0; i < PAGE_STEPS_MAX && reply.has_page_token; i++) {
        size_t mark = call->arena->used;
        struct key next = row;
        if (!next_row (call, id, &object, &next)) {
            reply.has_page_token = business_next_object (call, id, &object);
            row.len = 0;
            continue;
        }
        const struct codec_type *type = table_type (next.b[0]);
        struct bytes data = read_row (call, id, &next,
            object.b[0] == TABLE_PROVIDER_RESERVATION || object.b[0] == TABLE_RESERVATION_REMOVED ||
                next.b[0] == TABLE_METADATA);
        if (!service_page_room (&page, reply.records_count, call->arena->used - mark))
            break;
        if (data.len > 0)
            reply.records[reply.records_count++] =
                (struct exported_record){.type = bytes_text (type != NULL ? type->name : "photo_chunk"),
                    .of = rows_last_id (&object),
                    .data = data};
        else
            call->arena->used = mark;
        row = next;
    }
    uint8_t token[1 + 2 * KEY_BYTES_MAX] = {(uint8_t) object.len};
    memcpy (token + 1, object.b, object.len);
    memcpy (token + 1 + object.len, row.b, row.len);
    reply.page_token = bytes_of (token, 1 + object.len + row.len);
    service_reply_ok (call, &export_provider_reply_type, &reply);
}
