/* Photos: uploading, ordering, reading, deleting, their limits and who may change them. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/services/catalog/photo/photo.h"
#include "schemas/formats/picture.h"
#include "test/support/picture_samples.h"
#include "test/support/services_world.h"

#define TODAY (WORLD_START_MS / 86400000)

static struct world world, *const w = &world;
static struct principal owner, anyone;
static struct id hotel, room;
static uint8_t large[2 * PHOTO_CHUNK_BYTES + 1000];

static int setup (void **state)
{
    (void) state;
    world_init (w);
    world_add_twin (w);
    owner = world_principal (2, ROLE_CUSTOMER);
    hotel = world_provider (w);
    world_member (w, &hotel, &owner, MEMBER_ROLE_OWNER);
    struct put_offer_request offer = world_offer_request (w, &hotel);
    offer.has_bucket_kind = true;
    offer.bucket_kind = BUCKET_KIND_NIGHT;
    offer.first_bucket = TODAY;
    offer.last_bucket = TODAY + 9;
    room = world_put_offer (w, &offer);
    struct bytes jpeg = sample_jpeg (); /* with more compressed data before its end */
    for (size_t i = 0; i < sizeof large; i++)
        large[i] = (uint8_t) (i % 251);
    memcpy (large, jpeg.data, jpeg.len - 2);
    memcpy (large + sizeof large - 2, jpeg.data + jpeg.len - 2, 2);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    world_close (w);
    return 0;
}

static enum status create (const struct principal *who, const struct id *subject, uint64_t size, const char *caption)
{
    struct photo_create_request request = {
        .subject = *subject, .size = size, .has_caption = true, .caption = bytes_text (caption)};
    return world_call (w, METHOD_NUMBER_PHOTO_CREATE, who, &request);
}

static struct photo_upload_reply upload_reply (void)
{
    struct photo_upload_reply reply;
    world_reply (w, &photo_upload_reply_type, &reply);
    return reply;
}

static struct id begin (const struct id *subject, uint64_t size, const char *caption)
{
    assert_int_equal (create (&owner, subject, size, caption), STATUS_OK);
    return upload_reply ().upload;
}

/* world_call has no room for a whole chunk. */
static enum status write_as (const struct principal *who, const struct id *id, uint64_t offset, struct bytes data)
{
    static uint8_t body[PHOTO_WRITE_REQUEST_ENCODED_MAX], payload[sizeof body + 256];
    struct photo_write_request request = {.photo = *id, .offset = offset, .data = data};
    struct id request_id = world_id (w);
    size_t len = 0;
    assert_int_equal (codec_encode (&photo_write_request_type, &request, body, sizeof body, &len), STATUS_OK);
    assert_int_equal (services_encode_command (method_by_number (METHOD_NUMBER_PHOTO_WRITE), who, &request_id,
                          w->now_ms, bytes_of (body, len), bytes_of (NULL, 0), payload, sizeof payload, &len),
        STATUS_OK);
    assert_int_equal (world_apply_payload (w, bytes_of (payload, len)), STATUS_OK);
    return w->reply.status;
}

static struct bytes large_chunk (size_t number)
{
    return bytes_of (large + number * PHOTO_CHUNK_BYTES, number < 2 ? PHOTO_CHUNK_BYTES : 1000);
}

static enum status write_large (const struct id *id, size_t number)
{
    return write_as (&owner, id, number * PHOTO_CHUNK_BYTES, large_chunk (number));
}

static struct id upload (const struct id *subject, struct bytes file, const char *caption)
{
    struct id id = begin (subject, file.len, caption);
    assert_int_equal (write_as (&owner, &id, 0, file), STATUS_OK);
    return id;
}

static struct catalog_get_reply get (const struct id *id)
{
    struct catalog_get_reply reply;
    assert_int_equal (
        world_read (w, METHOD_NUMBER_CATALOG_GET, &anyone, &(struct catalog_get_request){.id = *id}), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &reply);
    return reply;
}

static enum status read_chunk (const struct id *id, uint64_t offset)
{
    struct photo_read_request request = {.photo = *id, .has_offset = true, .offset = offset};
    return world_read (w, METHOD_NUMBER_PHOTO_READ, &anyone, &request);
}

static enum status delete_as (const struct principal *who, const struct id *id)
{
    return world_call (w, METHOD_NUMBER_PHOTO_DELETE, who, &(struct photo_delete_request){.photo = *id});
}

/* The bytes of all rows in the tables from `first` to `last`. */
static size_t stored_bytes (enum table first, enum table last)
{
    struct tree_cursor cursor;
    size_t bytes = 0;
    tree_seek (w->map.tree, bytes_of (NULL, 0), &cursor);
    for (const struct tree_entry *entry; (entry = tree_next (&cursor)) != NULL;)
        if (entry->key[0] >= first && entry->key[0] <= last)
            bytes += tree_key (entry).len + tree_value (entry).len;
    return bytes;
}

static void test_services_photo__is_published_by_its_last_chunk_and_read_back (void **state)
{
    (void) state;
    struct id id = begin (&room, sizeof large, "The bay");
    for (size_t i = 0; i < 3; i++) {
        assert_refused (read_chunk (&id, 0), STATUS_NOT_FOUND, "NO_PHOTO");
        assert_false (get (&room).offer.has_photos);
        assert_int_equal (write_large (&id, i), STATUS_OK);
        assert_int_equal (upload_reply ().has_photo, i == 2);
    }
    struct offer offer = get (&room).offer;
    assert_int_equal (offer.version, 2);
    assert_int_equal (offer.photos_count, 1);
    assert_true (
        id_equal (&offer.photos[0].photo, &id) && bytes_equal (offer.photos[0].caption, BYTES_LITERAL ("The bay")));
    assert_true (offer.photos[0].width == SAMPLE_WIDTH && offer.photos[0].height == SAMPLE_HEIGHT);
    for (size_t i = 0; i < 3; i++) {
        struct photo_read_reply reply;
        assert_int_equal (read_chunk (&id, i * PHOTO_CHUNK_BYTES), STATUS_OK);
        world_reply (w, &photo_read_reply_type, &reply);
        assert_true (reply.format == PHOTO_FORMAT_JPEG && reply.size == sizeof large);
        assert_true (bytes_equal (reply.data, large_chunk (i)));
    }
    assert_refused (read_chunk (&id, 1), STATUS_INVALID_ARGUMENT, "BAD_CHUNK");
    assert_refused (read_chunk (&id, UINT64_C (3) * PHOTO_CHUNK_BYTES), STATUS_INVALID_ARGUMENT, "BAD_CHUNK");
    /* Outcomes, events and the records that bookings read have none of it. */
    assert_true (stored_bytes (0, UINT8_MAX) - stored_bytes (TABLE_PHOTO_CHUNK, TABLE_PHOTO_CHUNK) < 4096);

    assert_int_equal (delete_as (&owner, &id), STATUS_OK);
    assert_int_equal (stored_bytes (TABLE_PHOTO, TABLE_PHOTO_USAGE), 0);
    assert_refused (read_chunk (&id, 0), STATUS_NOT_FOUND, "NO_PHOTO");
    assert_int_equal (get (&room).offer.version, 3);
    struct id next = begin (&room, sizeof large, ""); /* in the same millisecond */
    assert_false (id_equal (&next, &id));
}

static void test_services_photo__chunks_come_in_order_and_never_change (void **state)
{
    (void) state;
    struct id id = begin (&hotel, sizeof large, "");
    assert_refused (write_large (&id, 1), STATUS_INVALID_ARGUMENT, "BAD_CHUNK");
    assert_refused (write_as (&owner, &id, 0, large_chunk (2)), STATUS_INVALID_ARGUMENT, "BAD_CHUNK");
    for (size_t i = 0; i < 3; i++) {
        assert_int_equal (write_large (&id, i), STATUS_OK);
        assert_int_equal (write_large (&id, 0), STATUS_OK);
        assert_int_equal (upload_reply ().received, i < 2 ? (i + 1) * PHOTO_CHUNK_BYTES : sizeof large);
        assert_refused (write_as (&owner, &id, 0, large_chunk (1)), STATUS_INVALID_ARGUMENT, "BAD_CHUNK");
    }
    assert_int_equal (get (&hotel).provider.photos_count, 1);
}

static void test_services_photo__refuses_what_is_no_clean_picture (void **state)
{
    (void) state;
    struct bytes svg = BYTES_LITERAL ("<svg xmlns='http://www.w3.org/2000/svg'/>"), cut = sample_png ();
    struct bytes located = BYTES_LITERAL ("\xff\xd8\xff\xe1\0\x0b"
                                          "Exif\0\0GPS");
    cut.len--;
    struct id id = begin (&room, svg.len, "");
    assert_refused (write_as (&owner, &id, 0, svg), STATUS_INVALID_ARGUMENT, "BAD_PICTURE");
    id = begin (&room, cut.len, "");
    assert_refused (write_as (&owner, &id, 0, cut), STATUS_INVALID_ARGUMENT, "BAD_PICTURE");
    id = begin (&room, located.len, "");
    assert_refused (write_as (&owner, &id, 0, located), STATUS_INVALID_ARGUMENT, "PHOTO_HAS_METADATA");
    assert_refused (create (&owner, &room, PICTURE_BYTES_MAX + 1, ""), STATUS_INVALID_ARGUMENT, "PHOTO_TOO_LARGE");
    assert_int_equal (stored_bytes (TABLE_PHOTO_GALLERY, TABLE_PHOTO_CHUNK), 0);
    assert_int_equal (get (&room).offer.version, 1);
}

static void test_services_photo__interrupted_uploads_expire (void **state)
{
    (void) state;
    struct id kept = upload (&room, sample_png (), ""), id = {{0}};
    size_t before = stored_bytes (TABLE_PHOTO, TABLE_PHOTO_USAGE);
    for (size_t i = 0; i <= PHOTO_EXPIRED_MAX; i++) {
        id = begin (&room, sizeof large, "");
        assert_int_equal (write_large (&id, 0), STATUS_OK);
    }
    w->now_ms += PHOTO_UPLOAD_TTL_MS - 1;
    assert_false (world_tick (w));
    w->now_ms++;
    assert_true (world_tick (w) && world_tick (w));
    assert_int_equal (stored_bytes (TABLE_PHOTO, TABLE_PHOTO_USAGE), before);
    assert_refused (write_large (&id, 1), STATUS_NOT_FOUND, "NO_PHOTO");
    assert_int_equal (read_chunk (&kept, 0), STATUS_OK);
}

static void assert_captions (const char *expected)
{
    struct offer offer = get (&room).offer;
    char captions[GALLERY_PHOTOS_MAX + 1] = "";
    for (size_t i = 0; i < offer.photos_count; i++)
        captions[i] = (char) (offer.photos[i].has_caption ? offer.photos[i].caption.data[0] : '-');
    assert_string_equal (captions, expected);
}

static void test_services_photo__keeps_its_order_through_other_changes (void **state)
{
    (void) state;
    struct id a = upload (&room, sample_png (), "a"), b = upload (&room, sample_webp (), "b");
    struct id c = upload (&room, sample_jpeg (), "c");
    struct photo_update_request update = {.photo = c, .has_position = true, .position = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_PHOTO_UPDATE, &owner, &update), STATUS_OK);
    assert_captions ("cab");
    update = (struct photo_update_request){.photo = a, .has_position = true, .position = 20, .has_caption = true};
    assert_int_equal (world_call (w, METHOD_NUMBER_PHOTO_UPDATE, &owner, &update), STATUS_OK);
    assert_captions ("cb-");
    struct patch_offer_request patch = {.offer = room, .has_price_minor = true, .price_minor = 1};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &owner, &patch), STATUS_OK);
    assert_int_equal (delete_as (&owner, &b), STATUS_OK);
    assert_captions ("c-");
}

static void test_services_photo__is_named_by_lists_and_searches (void **state)
{
    (void) state;
    struct id cover = upload (&room, sample_png (), "Room"), house = upload (&hotel, sample_webp (), "House");
    struct catalog_list_request list = {.has_what = true, .what = CATALOG_WHAT_OFFERS};
    struct catalog_list_reply listed;
    struct avail_search_reply found;
    upload (&room, sample_jpeg (), "Bath");
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, &anyone, &list), STATUS_OK);
    world_reply (w, &catalog_list_reply_type, &listed);
    assert_int_equal (listed.offers[0].photos_count, 2);
    list.what = CATALOG_WHAT_PROVIDERS;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_LIST, &anyone, &list), STATUS_OK);
    world_reply (w, &catalog_list_reply_type, &listed);
    assert_true (id_equal (&listed.providers[0].photos[0].photo, &house));
    assert_int_equal (
        world_read (w, METHOD_NUMBER_AVAIL_SEARCH, &anyone, &(struct avail_search_request){.from = TODAY + 1}),
        STATUS_OK);
    world_reply (w, &avail_search_reply_type, &found);
    assert_int_equal (found.results_count, 1);
    assert_true (id_equal (&found.results[0].photo.photo, &cover));
    assert_true (bytes_equal (found.results[0].photo.caption, BYTES_LITERAL ("Room")));
    assert_true (bytes_equal (found.results[0].provider_photo.caption, BYTES_LITERAL ("House")));
}

static void test_services_photo__is_named_by_the_menu (void **state)
{
    (void) state;
    struct put_offer_request soup = world_offer_request (w, &hotel);
    struct menu_get_request request = {.provider = hotel};
    struct menu_get_reply menu;
    soup.kind = OFFER_KIND_DISH;
    world_put_offer (w, &soup);
    upload (&soup.offer, sample_png (), "A bowl");
    assert_int_equal (world_read (w, METHOD_NUMBER_MENU_GET, &anyone, &request), STATUS_OK);
    world_reply (w, &menu_get_reply_type, &menu);
    assert_int_equal (menu.dishes_count, 1);
    assert_true (bytes_equal (menu.dishes[0].photo.caption, BYTES_LITERAL ("A bowl")));

    struct archive_offer_request archive = {.offer = soup.offer};
    assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_ARCHIVE_OFFER, &owner, &archive), STATUS_OK);
    assert_int_equal (world_read (w, METHOD_NUMBER_MENU_GET, &anyone, &request), STATUS_OK);
    world_reply (w, &menu_get_reply_type, &menu);
    assert_int_equal (menu.dishes_count, 0);
}

static void test_services_photo__only_owners_change_them (void **state)
{
    (void) state;
    struct principal others[] = {world_principal (3, ROLE_CUSTOMER), world_principal (4, ROLE_STAFF)};
    struct principal operator= world_principal (5, ROLE_OPERATOR);
    struct id id = upload (&room, sample_png (), ""), begun = begin (&room, sample_png ().len, ""),
              nothing = world_id (w);
    world_member (w, &hotel, &others[0], MEMBER_ROLE_STAFF);
    for (size_t i = 0; i < 2; i++) {
        assert_refused (create (&others[i], &hotel, 10, ""), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_refused (write_as (&others[i], &begun, 0, sample_png ()), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_refused (delete_as (&others[i], &id), STATUS_PERMISSION_DENIED, "NOT_YOURS");
        assert_refused (
            world_call (w, METHOD_NUMBER_PHOTO_UPDATE, &others[i], &(struct photo_update_request){.photo = id}),
            STATUS_PERMISSION_DENIED, "NOT_YOURS");
    }
    assert_refused (create (&operator, & nothing, 10, ""), STATUS_NOT_FOUND, "NOT_FOUND");
    assert_int_equal (delete_as (&operator, & id), STATUS_OK);
}

static void test_services_photo__a_gallery_has_a_limit (void **state)
{
    (void) state;
    struct id late = begin (&room, sample_png ().len, ""), last = {{0}};
    for (size_t i = 0; i < GALLERY_PHOTOS_MAX; i++)
        last = upload (&room, sample_png (), "");
    assert_refused (create (&owner, &room, 10, ""), STATUS_FAILED_PRECONDITION, "TOO_MANY_PHOTOS");
    assert_refused (write_as (&owner, &late, 0, sample_png ()), STATUS_FAILED_PRECONDITION, "TOO_MANY_PHOTOS");
    assert_int_equal (delete_as (&owner, &last), STATUS_OK);
    assert_int_equal (write_as (&owner, &late, 0, sample_png ()), STATUS_OK);
}

static void test_services_photo__a_provider_has_limits (void **state)
{
    (void) state;
    struct id last = {{0}};
    w->unchecked = true;
    for (size_t i = 0; i < PHOTO_PROVIDER_COUNT_MAX; i++)
        last = begin (&room, 1, "");
    assert_refused (create (&owner, &hotel, 1, ""), STATUS_FAILED_PRECONDITION, "TOO_MANY_PHOTOS");
    assert_int_equal (delete_as (&owner, &last), STATUS_OK);
    begin (&hotel, 1, "");
    w->now_ms += PHOTO_UPLOAD_TTL_MS;
    while (world_tick (w))
        continue;
    /* Uploads that have sent nothing fill their own provider's quota, and nobody else's. */
    for (size_t i = 0; i <= PHOTO_SHARD_BYTES_MAX / PHOTO_PROVIDER_BYTES_MAX; i++) {
        struct id other = world_provider (w);
        world_member (w, &other, &owner, MEMBER_ROLE_OWNER);
        for (size_t k = 0; k < PHOTO_PROVIDER_BYTES_MAX / PICTURE_BYTES_MAX; k++)
            begin (&other, PICTURE_BYTES_MAX, "");
        assert_refused (create (&owner, &other, 1, ""), STATUS_FAILED_PRECONDITION, "PHOTO_STORAGE_FULL");
        assert_int_equal (w->refusal.limit, PHOTO_PROVIDER_BYTES_MAX);
    }
    w->unchecked = false;
    upload (&room, sample_png (), "");
}

static void put_usage (const struct id *provider, uint64_t count, uint64_t bytes)
{
    struct key key = photo_usage_key (provider != NULL ? PHOTO_HOLDER_PROVIDER : PHOTO_HOLDER_SHARD, provider);
    uint8_t value[16];
    bytes_put_u64 (value, count);
    bytes_put_u64 (value + 8, bytes);
    state_put (&w->state, key_of (&key), bytes_of (value, sizeof value));
}

static void test_services_photo__the_providers_of_one_account_share_a_limit (void **state)
{
    (void) state;
    struct principal founder = world_principal (7, ROLE_CUSTOMER | ROLE_STAFF);
    struct id providers[3], last = {{0}};
    for (size_t i = 0; i < 3; i++) {
        struct put_provider_request request = {.provider = providers[i] = world_id (w),
            .kind = PROVIDER_KIND_HOTEL,
            .name = BYTES_LITERAL ("Inn"),
            .has_group = true,
            .group = world_group (w->config.shard)};
        assert_int_equal (world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &founder, &request), STATUS_OK);
        world_member (w, &providers[i], &owner, MEMBER_ROLE_OWNER); /* it does not matter who uploads */
    }
    for (size_t i = 0; i < 2 * (PHOTO_PROVIDER_BYTES_MAX / PICTURE_BYTES_MAX); i++)
        last = begin (&providers[i % 2], PICTURE_BYTES_MAX, "");
    assert_refused (create (&owner, &providers[2], 1, ""), STATUS_FAILED_PRECONDITION, "PHOTO_STORAGE_FULL");
    upload (&room, sample_png (), "");
    assert_int_equal (delete_as (&owner, &last), STATUS_OK);
    upload (&providers[2], sample_png (), "");
}

static void test_services_photo__a_full_shard_refuses_uploads_and_chunks (void **state)
{
    (void) state;
    struct id first = begin (&room, sizeof large, ""), second = begin (&room, sizeof large, "");
    w->has_twin = false;
    w->unchecked = true; /* the usage stands in for 2 GiB of other photos */
    put_usage (NULL, 2, PHOTO_SHARD_BYTES_MAX - sizeof large);
    assert_refused (create (&owner, &room, sizeof large + 1, ""), STATUS_FAILED_PRECONDITION, "PHOTO_STORAGE_FULL");
    assert_int_equal (w->refusal.limit, PHOTO_SHARD_BYTES_MAX);
    assert_int_equal (write_large (&first, 0), STATUS_OK);
    assert_int_equal (write_large (&second, 0), STATUS_OK);
    assert_refused (write_large (&first, 1), STATUS_FAILED_PRECONDITION, "PHOTO_STORAGE_FULL");
    assert_int_equal (delete_as (&owner, &second), STATUS_OK);
    assert_int_equal (write_large (&first, 1), STATUS_OK);
    assert_int_equal (write_large (&first, 2), STATUS_OK);
    assert_refused (create (&owner, &room, 1, ""), STATUS_FAILED_PRECONDITION, "PHOTO_STORAGE_FULL");
    w->has_twin = true;
}

static size_t photo_scans;

static void counting_scan (
    void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument)
{
    photo_scans += from.len > 0 && from.data[0] == TABLE_PHOTO;
    w->state.ops->scan (context, from, to, reverse, visit, argument);
}

static void test_services_photo__usage_is_recounted_in_one_pass (void **state)
{
    (void) state;
    struct id nobody = world_id (w);
    struct state_ops ops = *w->state.ops;
    struct state counted = {&ops, w->state.context};
    char drift[200];
    ops.scan = counting_scan;
    for (size_t i = 0; i < 5; i++) {
        struct id other = world_provider (w);
        world_member (w, &other, &owner, MEMBER_ROLE_OWNER);
        upload (&other, sample_png (), "");
    }
    begin (&room, 7, "");
    assert_true (machine_check (&w->config, &counted, drift, sizeof drift));
    assert_int_equal (photo_scans, 1);

    const struct photo_usage usages[] = {{2, 7}, {1, 8}, {1, 7}};
    for (size_t i = 0; i < 3; i++) {
        put_usage (&hotel, usages[i].count, usages[i].bytes);
        assert_int_equal (machine_check (&w->config, &w->state, drift, sizeof drift), i == 2);
    }
    put_usage (&nobody, 1, 7);
    assert_false (machine_check (&w->config, &w->state, drift, sizeof drift));
    assert_non_null (strstr (drift, "usage of photos"));
}

static void test_services_photo__a_provider_with_the_id_of_an_api_key_does_not_share_its_limit (void **state)
{
    (void) state;
    struct principal key = {.id = world_id (w), .kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_STAFF};
    struct principal rival = world_principal (7, ROLE_CUSTOMER | ROLE_STAFF);
    struct id providers[] = {world_id (w), key.id};
    for (size_t i = 0; i < 2; i++) {
        struct put_provider_request request = {.provider = providers[i],
            .kind = PROVIDER_KIND_HOTEL,
            .name = BYTES_LITERAL ("Inn"),
            .has_group = true,
            .group = world_group (w->config.shard),
            .has_owner = true,
            .owner = i == 0 ? key.id : rival.id};
        assert_int_equal (
            world_call (w, METHOD_NUMBER_CATALOG_PUT_PROVIDER, i == 0 ? &key : &rival, &request), STATUS_OK);
        world_member (w, &providers[i], &owner, MEMBER_ROLE_OWNER);
    }
    for (size_t i = 0; i < PHOTO_PROVIDER_BYTES_MAX / PICTURE_BYTES_MAX; i++)
        begin (&providers[0], PICTURE_BYTES_MAX, "");
    upload (&providers[1], sample_png (), "");
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_services_photo__is_published_by_its_last_chunk_and_read_back, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__chunks_come_in_order_and_never_change, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__refuses_what_is_no_clean_picture, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__interrupted_uploads_expire, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__keeps_its_order_through_other_changes, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__is_named_by_lists_and_searches, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__is_named_by_the_menu, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__only_owners_change_them, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__a_gallery_has_a_limit, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__a_provider_has_limits, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_photo__the_providers_of_one_account_share_a_limit, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__a_full_shard_refuses_uploads_and_chunks, setup, teardown),
        cmocka_unit_test_setup_teardown (test_services_photo__usage_is_recounted_in_one_pass, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_services_photo__a_provider_with_the_id_of_an_api_key_does_not_share_its_limit, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
