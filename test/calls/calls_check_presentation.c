/* Photos, short names and the sale window: likely values, the node's steps for a short name, and their invariants. */
#include "node/services/catalog/photo/photo.h"
#include "schemas/zone/zone.h"
#include "test/calls/calls.h"
#include "test/support/picture_samples.h"

bool calls_hint_presentation (struct calls_draw *draw, const struct codec_field *field, uint8_t *value)
{
    static const char *const names[] = {"grand", "Grand", "inn", "the-pier", "anchor", "docs", "lodge", "villa"};
    struct calls_world *world = draw->world;
    if (strcmp (field->name, "short_name") == 0)
        *(struct bytes *) value = bytes_text (names[calls_below (world, CALLS_COUNT (names))]);
    else if (strcmp (field->name, "telephone") == 0)
        *(struct bytes *) value = BYTES_LITERAL ("01632 960001");
    else if (strcmp (field->name, "embed_origins") == 0)
        *(struct bytes *) value = BYTES_LITERAL ("https://example.com");
    else if (strcmp (field->name, "sale_days") == 0)
        *(uint64_t *) value = 2 + calls_below (world, 8);
    else if (field == codec_field_by_name (&photo_create_request_type, BYTES_LITERAL ("size")))
        *(uint64_t *) value = sample_png ().len;
    else if (field->kind == CODEC_BYTES && field->max == PHOTO_CHUNK_BYTES && strcmp (field->name, "data") == 0)
        *(struct bytes *) value = sample_png ();
    else if (field->kind == CODEC_UINT && field->max == UINT32_MAX && strcmp (field->name, "offset") == 0)
        *(uint64_t *) value = 0;
    else
        return false;
    return true;
}

/* ---- node/calls/lookups.c in small */

/* Now and then the owner's other request for the same name comes between two steps. */
static void overtake (struct calls_world *world, const struct calls_call *call, struct prepare_short_name_request asked)
{
    struct set_short_name_request set = {.provider = asked.provider, .short_name = asked.short_name};
    struct release_short_name_request release = {.provider = asked.provider, .short_name = asked.short_name};
    struct calls_call other = {.caller = call->caller,
        .method = method_by_number (
            asked.release ? METHOD_NUMBER_CATALOG_SET_SHORT_NAME : METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME),
        .request = asked.release ? (void *) &set : (void *) &release};
    if (calls_chance (world, 10))
        calls_send (world, &other);
}

static bool take_step (struct calls_world *world, struct calls_call *call, struct calls_call *step)
{
    calls_send (world, step);
    call->reply = step->reply;
    if (step->reply.status == STATUS_OK && calls_chance (world, 5)) /* the node dies */
        call->reply = (struct services_reply){.status = STATUS_UNAVAILABLE, .reason = "NO_LEADER"};
    return call->reply.status == STATUS_OK;
}

bool calls_short_name_steps (struct calls_world *world, struct calls_call *call)
{
    struct set_short_name_request *set = call->request;
    struct release_short_name_request *release = call->request;
    bool releases = call->method->number == METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME;
    if (!releases && call->method->number != METHOD_NUMBER_CATALOG_SET_SHORT_NAME)
        return true;
    struct prepare_short_name_request asked = {.provider = releases ? release->provider : set->provider,
        .short_name = releases ? release->short_name : set->short_name,
        .release = releases};
    struct calls_call step = {.method = method_by_number (METHOD_NUMBER_CATALOG_PREPARE_SHORT_NAME),
        .caller = call->caller,
        .request = &asked};
    if (!take_step (world, call, &step))
        return false;
    struct claim_short_name_request claim = {.provider = asked.provider,
        .short_name = asked.short_name,
        .state = *(struct short_name_state *) calls_decode (world, &short_name_state_type, step.reply.body)};
    *(releases ? &release->has_name_fence : &set->has_name_fence) = true;
    *(releases ? &release->name_fence : &set->name_fence) = claim.state.fence;
    overtake (world, call, asked);
    if (releases)
        return true;
    step = (struct calls_call){
        .method = method_by_number (METHOD_NUMBER_CATALOG_CLAIM_SHORT_NAME), .caller = &calls_node, .request = &claim};
    if (!take_step (world, call, &step))
        return false;
    overtake (world, call, asked);
    return true;
}

/* ---- invariants */

static void check_shown_name (struct calls_world *world, const struct id *id)
{
    const struct provider *provider = calls_load (world, TABLE_PROVIDER, id);
    struct key key = key_table (TABLE_SHORT_NAME);
    if (provider == NULL || !provider->has_short_name)
        return;
    key_bytes (&key, provider->short_name);
    const struct short_name_record *record =
        calls_decode (world, &short_name_record_type, calls_row (&world->shards[0], key));
    if (record == NULL || !id_equal (&record->provider, id))
        calls_fail ("a provider shows a short name that is not registered to it", id);
}

static void check_by_owner (struct calls_world *world, const struct id *id)
{
    const struct provider *provider = calls_load (world, TABLE_PROVIDER, id);
    const struct calls_person *caller = world->cause != NULL ? world->cause->caller : NULL;
    if (caller == NULL || !(calls_is_operator (caller) || caller->principal.kind == PRINCIPAL_KIND_API_KEY ||
                              calls_role_at (world, id, caller) == MEMBER_ROLE_OWNER ||
                              (provider != NULL && id_equal (&provider->owner, &caller->principal.id))))
        calls_fail ("somebody who is no owner changes a provider's photos or short names", id);
}

static void check_photo (struct calls_shard *shard, const struct calls_change *change)
{
    bool removed = change->after.data == NULL;
    const struct photo_record *record =
        calls_decode (shard->world, &photo_record_type, removed ? change->before : change->after);
    struct id id = {{0}};
    (void) key_read_id (change->key, 1, &id);
    if (!removed || !record->has_upload) /* an upload may expire */
        check_by_owner (shard->world, &record->provider);
    if (removed && calls_row (shard, photo_chunk_key (&id, 0)).data != NULL)
        calls_fail ("a deleted photo leaves a chunk behind", &id);
}

/* A customer's own call makes no reservation that reaches beyond the window. */
static void check_window (struct calls_world *world, const struct calls_change *change)
{
    const struct reservation *booking = calls_decode (world, &reservation_type, change->after);
    const struct calls_person *caller = world->cause->caller;
    for (size_t i = 0; i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        const struct offer *offer = calls_load (world, TABLE_OFFER, &item->offer);
        if (offer == NULL || !offer->has_sale_days || offer->bucket_kind != BUCKET_KIND_NIGHT ||
            caller->principal.roles != ROLE_CUSTOMER || caller->principal.kind == PRINCIPAL_KIND_API_KEY ||
            calls_role_at (world, &offer->provider, caller) != 0)
            continue;
        const struct provider *provider = calls_load (world, TABLE_PROVIDER, &offer->provider);
        uint64_t today = zone_day (provider->has_zone ? &provider->zone : NULL, (int64_t) (world->now_ms / 1000));
        if (item->first + (item->has_count ? item->count : 1) > today + offer->sale_days)
            calls_fail ("a customer reserved what is not on sale yet", &booking->reservation);
    }
}

void calls_check_presentation (struct calls_shard *shard, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    enum table table = change->key.data[0];
    struct id id;
    if (table == TABLE_PROVIDER && key_read_id (change->key, 1, &id))
        check_shown_name (world, &id);
    if (table == TABLE_SHORT_NAME && change->after.data == NULL) {
        id = ((const struct short_name_record *) calls_decode (world, &short_name_record_type, change->before))
                 ->provider;
        check_shown_name (world, &id);
        check_by_owner (world, &id);
    }
    if (table == TABLE_PHOTO)
        check_photo (shard, change);
    if (table == TABLE_PHOTO_CHUNK && change->before.data != NULL && change->after.data != NULL)
        calls_fail ("the file of a photo changes", NULL);
    if (table == TABLE_RESERVATION && change->before.data == NULL && world->cause != NULL &&
        world->cause->method->number == METHOD_NUMBER_RESERVE_CREATE)
        check_window (world, change);
}
