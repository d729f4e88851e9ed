#include "test/calls/privacy.h"

#include <stdio.h>
#include <stdlib.h>

#include "schemas/generated/person.h"
#include "schemas/generated/privacy.h"
#include "schemas/generated/signup.h"

#define MARKS_MAX 20000
#define MARK "zq"
#define MARK_BYTES 7
#define PAGES_MAX 1000

static struct mark {
    struct id writer; /* zero: it was written for a business, or for somebody else */
    const char *method, *field;
    bool was_stored, is_exported;
    uint8_t table; /* that has it now, or 0 */
} marks[MARKS_MAX];
static size_t marks_count;

static struct id writer_of (struct calls_world *world, const struct calls_call *call)
{
    const struct codec_field *other = codec_field_by_name (call->method->request, BYTES_LITERAL ("customer"));
    if (other != NULL && ((const uint8_t *) call->request)[other->has_offset] != 0)
        return (struct id){{0}};
    return calls_is_only_customer (world, call->caller) ? call->caller->principal.id : (struct id){{0}};
}

static bool is_personal (const struct method *method, const struct codec_field *field)
{
    static const char *const calls[] = {
        "reserve.", "series.", "order.", "message.", "tables.Seat", "auth.SetProfile", "catalog.Apply"};
    for (size_t i = 0; i < CALLS_COUNT (calls); i++)
        if (strncmp (method->name, calls[i], strlen (calls[i])) == 0)
            return calls_name_in (field->name, "note text title name email address addresses value reason table");
    return false;
}

static void mark_text (
    struct calls_world *world, const struct calls_call *call, const struct codec_field *field, struct bytes *text)
{
    if (text->len > MARK_BYTES && memcmp (text->data + text->len - MARK_BYTES, MARK, 2) == 0)
        text->len -= MARK_BYTES; /* it is sent again, or borrowed from a record */
    if (text->len == 0 || text->len + MARK_BYTES > field->max || marks_count == MARKS_MAX ||
        !is_personal (call->method, field))
        return;
    char *marked = calls_zero (&world->step_arena, text->len + MARK_BYTES + 1);
    memcpy (marked, text->data, text->len);
    snprintf (marked + text->len, MARK_BYTES + 1, MARK "%05zu", marks_count % MARKS_MAX);
    marks[marks_count++] = (struct mark){writer_of (world, call), call->method->name, field->name};
    *text = bytes_of (marked, text->len + MARK_BYTES);
}

/* Arrays are copied, because the caller may use them again. */
static void mark_map (
    struct calls_world *world, const struct calls_call *call, const struct codec_type *type, uint8_t *map)
{
    for (const struct codec_field *field = type->fields; field != NULL && field < type->fields + type->field_count;
         field++) {
        const size_t count = field->array ? *(size_t *) (map + field->count_offset) : 1;
        uint8_t *values = map + field->offset;
        if ((field->optional && map[field->has_offset] == 0) || count == 0 ||
            (field->kind != CODEC_TEXT &&
                !calls_name_in (field->name, "contact contact_defaults metadata guests profile")))
            continue;
        if (field->array)
            values = *(uint8_t **) values =
                arena_copy (&world->step_arena, *(uint8_t **) values, count * field->element_size);
        for (size_t i = 0; i < count; i++)
            if (field->kind == CODEC_MAP)
                mark_map (world, call, field->type, values + i * field->element_size);
            else if (field->kind == CODEC_TEXT)
                mark_text (world, call, field, (struct bytes *) values + i);
    }
}

static void mark_request (struct calls_world *world, struct calls_call *call)
{
    if ((call->method->class != METHOD_READ && call->method->class != METHOD_FANOUT) ||
        strstr (call->method->name, "Quote") != NULL)
        mark_map (world, call, call->method->request, call->request);
}

void privacy_begin (struct calls_world *world)
{
    marks_count = 0;
    world->edit_request = mark_request;
}

/* `table` is 0 for an export. */
static void find_marks (struct bytes data, uint8_t table)
{
    for (size_t at = 0; at + MARK_BYTES <= data.len; at++) {
        char digits[MARK_BYTES - 1] = "";
        if (memcmp (data.data + at, MARK, 2) != 0)
            continue;
        memcpy (digits, data.data + at + 2, MARK_BYTES - 2);
        size_t number = strtoul (digits, NULL, 10);
        if (strspn (digits, "0123456789") != MARK_BYTES - 2 || number >= marks_count)
            continue;
        marks[number].is_exported = marks[number].is_exported || table == 0;
        marks[number].table = table != 0 ? table : marks[number].table;
    }
}

static bool visit_row (void *argument, struct bytes key, struct bytes value)
{
    (void) argument;
    if (key.data[0] != TABLE_INVOICE) {
        find_marks (key, key.data[0]);
        find_marks (value, key.data[0]);
    }
    return true;
}

/* The tables before TABLE_PROVIDER have the answers to commands, which leave after a day. */
static void search_rows (struct calls_world *world)
{
    const struct key from = key_table (TABLE_PROVIDER);
    for (size_t i = 0; i < marks_count; i++) {
        marks[i].was_stored = marks[i].table != 0;
        marks[i].table = 0;
    }
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        state_scan (&world->shards[i].rows, key_of (&from), BYTES_LITERAL ("\xff"), false, visit_row, NULL);
}

static struct calls_savepoint begin_check (struct calls_world *world)
{
    arena_reset (&world->step_arena);
    arena_reset (&world->entry_arena);
    const struct calls_savepoint saved = calls_save (world);
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        calls_upgrade (&world->shards[i]);
    calls_catch_up (world);
    for (size_t i = 0; i < marks_count; i++)
        marks[i].is_exported = false;
    search_rows (world);
    return saved;
}

/* `erased` is NULL if law 1 does not apply. */
static void check_laws (struct calls_world *world, const struct id *erased)
{
    calls_settle (world);
    search_rows (world);
    for (const struct mark *mark = marks; mark < marks + marks_count; mark++) {
        const bool remains = erased != NULL && mark->table != 0 && id_equal (&mark->writer, erased);
        if (!remains && (mark->table != 0 || !mark->was_stored || mark->is_exported))
            continue;
        char what[200];
        snprintf (what, sizeof what, "%s: the %s of %s, " MARK "%05td, table %u",
            remains ? "a text outlasts its writer's erasure" : "an erased text was not exported", mark->field,
            mark->method, mark - marks, mark->table);
        calls_fail (what, erased);
    }
}

/* NULL if it is refused. */
static const void *export_page (
    struct calls_shard *shard, const struct calls_person *caller, uint32_t number, const void *request)
{
    struct calls_world *world = shard->world;
    uint8_t body[EXPORT_REQUEST_ENCODED_MAX];
    struct services_reply reply;
    struct read_input input = {.config = &shard->config,
        .method = method_by_number (number),
        .principal = caller->principal,
        .body.data = body,
        .time_ms = world->now_ms};
    enum status status = codec_encode (input.method->request, request, body, sizeof body, &input.body.len);
    maitre_assert (status == STATUS_OK);
    arena_reset (&world->service_arena);
    world->read (shard, &input, &reply);
    if (reply.status != STATUS_OK)
        return NULL;
    find_marks (reply.body, 0);
    return calls_decode (world, input.method->reply,
        bytes_of (arena_copy (&world->step_arena, reply.body.data, reply.body.len), reply.body.len));
}

static const void *as_administrator (struct calls_world *world, uint32_t number, void *request)
{
    struct calls_call call = {.method = method_by_number (number), .caller = &calls_node, .request = request};
    calls_send (world, &call);
    return call.reply.status == STATUS_OK ? calls_decode (world, call.method->reply, call.reply.body) : NULL;
}

static void export_person (struct calls_shard *shard, const struct calls_person *caller, struct id person)
{
    struct export_request request = {.has_person = true, .person = person};
    for (size_t pages = 0; pages == 0 || request.has_page_token; pages++) {
        const struct export_reply *page = export_page (shard, caller, METHOD_NUMBER_AUTH_EXPORT, &request);
        if (page == NULL || pages == PAGES_MAX)
            calls_fail ("an export does not come to its end", &person);
        request.has_page_token = page->has_page_token;
        request.page_token = page->page_token;
    }
}

void privacy_check_export (struct calls_world *world, const struct calls_person *person)
{
    const struct calls_savepoint saved = begin_check (world);
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        export_person (&world->shards[i], person, person->principal.id);
    calls_roll_back (world, saved);
}

void privacy_check_person (struct calls_world *world, const struct calls_person *person)
{
    const struct calls_savepoint saved = begin_check (world);
    const struct id id = person->principal.id;
    for (size_t i = 0; i <= CALLS_SHARDS; i++) {
        export_person (&world->shards[i], person, id);
        export_person (&world->shards[i], &calls_node, id);
    }
    struct erase_request request = {.person = id};
    for (bool more = true; more;) {
        const struct erase_reply *step = as_administrator (world, METHOD_NUMBER_AUTH_ERASE, &request);
        if (step == NULL)
            calls_fail ("an administrator's erasure is refused", &id);
        request = (struct erase_request){.about = step->has_next ? step->next : request.about,
            .person = id,
            .has_cursor = step->has_cursor,
            .cursor = step->cursor};
        more = step->has_cursor || step->has_next;
    }
    (void) as_administrator (world, METHOD_NUMBER_CATALOG_DECIDE_APPLICATION,
        &(struct decide_application_request){.user = id, .decision = APPLICATION_DECISION_DELETE});
    if (calls_row (calls_shard_of (world, &id), key_entity (TABLE_USER_ID, &id)).data != NULL)
        (void) as_administrator (
            world, METHOD_NUMBER_AUTH_DELETE_USER, &(struct delete_user_request){.login = bytes_text (person->name)});
    check_laws (world, &id);
    calls_roll_back (world, saved);
}

static void export_booking (struct calls_world *world, const struct calls_person *caller, struct id booking)
{
    const struct privacy_export_reply *data = export_page (calls_shard_of (world, &booking), caller,
        METHOD_NUMBER_PRIVACY_EXPORT, &(struct privacy_request){.about = booking});
    for (size_t i = 0; data != NULL && i < data->related_count; i++)
        export_booking (world, caller, data->related[i]);
}

/* False if it has not ended. */
static bool erase_booking (struct calls_world *world, struct id booking)
{
    const struct privacy_erase_reply *reply =
        as_administrator (world, METHOD_NUMBER_PRIVACY_ERASE, &(struct privacy_request){.about = booking});
    bool is_erased = reply != NULL;
    for (size_t i = 0; reply != NULL && i < reply->parts_count; i++)
        is_erased = erase_booking (world, reply->parts[i]) && is_erased;
    for (size_t i = 0; reply != NULL && i < reply->requests_count; i++)
        (void) erase_booking (world, reply->requests[i]); /* an open one counts as a booking of its own */
    return is_erased;
}

static bool is_booking_of (struct calls_world *world, const struct calls_known *known, const struct id *person)
{
    const struct reservation *reservation =
        known->table == TABLE_RESERVATION ? calls_load (world, known->table, &known->id) : NULL;
    const struct order *order = known->table == TABLE_ORDER ? calls_load (world, known->table, &known->id) : NULL;
    return reservation != NULL ? !reservation->has_whole && id_equal (&reservation->customer, person)
                               : order != NULL && id_equal (&order->customer, person);
}

void privacy_check_bookings (struct calls_world *world, const struct calls_person *person)
{
    const struct calls_savepoint saved = begin_check (world);
    bool is_erased = true;
    for (const struct calls_known *known = world->known; known < world->known + world->known_count; known++) {
        if (!is_booking_of (world, known, &person->principal.id))
            continue;
        export_booking (world, person, known->id);
        export_booking (world, &calls_node, known->id);
        is_erased = erase_booking (world, known->id) && is_erased;
    }
    check_laws (world, is_erased ? &person->principal.id : NULL);
    calls_roll_back (world, saved);
}
