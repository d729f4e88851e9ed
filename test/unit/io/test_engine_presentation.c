/* What a whole node does around photos and short names: retries of calls with several steps, and large recounts. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "test/support/engine_fixture.h"
#include "test/support/picture_samples.h"

#define SET METHOD_NUMBER_CATALOG_SET_SHORT_NAME
#define RELEASE METHOD_NUMBER_CATALOG_RELEASE_SHORT_NAME
#define CHUNK_BYTES PHOTO_CHUNK_LEN_MAX
#define PHOTO_CHUNKS 96 /* several times what a recount reads in one loop iteration */

static struct fixture fixture;
static struct fixture_reply reply;
static struct fixture_offer inn;

static int setup (void **state)
{
    (void) state;
    fixture_init (&fixture, 1, 4);
    fixture_start (&fixture, 1);
    inn = fixture_offer_new (&fixture, 1, "inn", 1);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    fixture_close (&fixture);
    return 0;
}

static void decode (const struct codec_type *type, void *value)
{
    static uint8_t memory[256 * 1024];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    assert_int_equal (reply.header.status, STATUS_OK);
    assert_int_equal (
        codec_decode (type, bytes_of (reply.body, reply.body_len), CODEC_STRICT, &arena, value, NULL), STATUS_OK);
}

/* ---- short names */

static enum status change_name (uint32_t method, struct id request_id, const char *name)
{
    struct set_short_name_request set = {.provider = inn.provider, .short_name = bytes_text (name)};
    struct release_short_name_request release = {.provider = inn.provider, .short_name = bytes_text (name)};
    return fixture_call (&fixture, 1, method, &request_id, method == SET ? (void *) &set : (void *) &release, &reply);
}

static struct id new_id (void)
{
    return fixture_id (&fixture, inn.hash);
}

static bool is_registered (const char *name)
{
    struct find_short_name_request find = {.short_name = bytes_text (name)};
    return fixture_call (&fixture, 1, METHOD_NUMBER_CATALOG_FIND_SHORT_NAME, NULL, &find, &reply) == STATUS_OK;
}

static bool shows_a_name (void)
{
    struct catalog_get_request get = {.id = inn.provider};
    struct catalog_get_reply found;
    fixture_call (&fixture, 1, METHOD_NUMBER_CATALOG_GET, NULL, &get, &reply);
    decode (&catalog_get_reply_type, &found);
    return found.provider.has_short_name;
}

static void test_engine_presentation__a_retried_short_name_call_changes_nothing (void **state)
{
    (void) state;
    struct id set = new_id (), release = new_id ();
    assert_int_equal (change_name (SET, set, "inn"), STATUS_OK);
    assert_int_equal (change_name (RELEASE, release, "inn"), STATUS_OK);
    assert_int_equal (change_name (SET, set, "inn"), STATUS_OK);
    assert_true (reply.header.replayed);
    assert_false (is_registered ("inn"));

    assert_int_equal (change_name (SET, new_id (), "inn"), STATUS_OK);
    assert_int_equal (change_name (RELEASE, release, "inn"), STATUS_OK);
    assert_true (reply.header.replayed);
    assert_true (shows_a_name () && is_registered ("inn"));

    assert_int_equal (change_name (SET, set, "lodge"), STATUS_ALREADY_EXISTS);
    assert_true (fixture_reason (&reply, "KEY_REUSED"));
    assert_int_equal (change_name (RELEASE, set, "inn"), STATUS_ALREADY_EXISTS);
    assert_true (shows_a_name () && !is_registered ("lodge"));
}

static void test_engine_presentation__a_request_id_of_another_call_changes_no_short_name (void **state)
{
    (void) state;
    struct fixture_offer lodge = fixture_offer_new (&fixture, 1, "lodge", 1);
    struct set_short_name_request set = {.provider = lodge.provider, .short_name = BYTES_LITERAL ("lodge")};
    struct release_short_name_request release = {.provider = lodge.provider, .short_name = set.short_name};
    struct photo_create_request photo = {.subject = inn.provider, .size = 1};
    struct id released = new_id (), uploaded = new_id (), named = fixture_id (&fixture, lodge.hash);
    assert_int_equal (fixture_call (&fixture, 1, SET, &named, &set, &reply), STATUS_OK);
    assert_int_equal (fixture_call (&fixture, 1, RELEASE, &released, &release, &reply), STATUS_OK);
    assert_int_equal (change_name (SET, new_id (), "inn"), STATUS_OK);
    assert_int_equal (change_name (RELEASE, released, "inn"), STATUS_ALREADY_EXISTS);
    assert_true (fixture_reason (&reply, "KEY_REUSED"));
    assert_true (shows_a_name () && is_registered ("inn"));

    assert_int_equal (fixture_call (&fixture, 1, METHOD_NUMBER_PHOTO_CREATE, &uploaded, &photo, &reply), STATUS_OK);
    assert_int_equal (change_name (SET, uploaded, "tavern"), STATUS_ALREADY_EXISTS);
    assert_false (is_registered ("tavern"));
}

/* ---- recounts */

/* One attempt. With a `wait_ms` of 0, the reply is left behind. */
static bool send_call (uint32_t number, const void *request, long wait_ms)
{
    static uint8_t body[PHOTO_WRITE_REQUEST_ENCODED_MAX];
    const struct method *method = method_by_number (number);
    struct request_header header = {.method = bytes_text (method->name),
        .has_request_id = true,
        .request_id = new_id (),
        .has_remaining_ms = true,
        .remaining_ms = FIXTURE_WAIT_MS,
        .has_token = true,
        .token = bytes_text (fixture.admin)};
    size_t len = 0;
    assert_int_equal (codec_encode (method->request, request, body, sizeof body, &len), STATUS_OK);
    return fixture_exchange (&fixture, 1, &header, bytes_of (body, len), &reply, wait_ms);
}

static enum status call_once (uint32_t number, const void *request)
{
    assert_true (send_call (number, request, FIXTURE_WAIT_MS));
    return (enum status) reply.header.status;
}

/* A JPEG file that lacks its end: the chunks of an unfinished upload are in the image too. */
static void upload_chunks (void)
{
    static uint8_t chunk[CHUNK_BYTES];
    struct photo_create_request create = {.subject = inn.provider, .size = PHOTO_SIZE_MAX};
    struct photo_upload_reply upload;
    struct bytes jpeg = sample_jpeg ();
    call_once (METHOD_NUMBER_PHOTO_CREATE, &create);
    decode (&photo_upload_reply_type, &upload);
    memcpy (chunk, jpeg.data, jpeg.len - 2);
    for (uint64_t i = 0; i < PHOTO_CHUNKS; i++) {
        struct photo_write_request write = {
            .photo = upload.upload, .offset = i * CHUNK_BYTES, .data = bytes_of (chunk, sizeof chunk)};
        assert_int_equal (call_once (METHOD_NUMBER_PHOTO_WRITE, &write), STATUS_OK);
        memset (chunk, 0, sizeof chunk);
    }
}

static void test_engine_presentation__an_image_closed_during_its_recount_frees_the_recounter (void **state)
{
    (void) state;
    struct snapshot_open_request image = {.save = new_id (), .shard = placement_shard (inn.hash, 4)};
    struct snapshot_recount_request recount = {.save = image.save, .shard = image.shard};
    struct snapshot_close_request closing = {.save = image.save, .shard = image.shard};
    struct snapshot_recount_reply result;
    upload_chunks ();
    assert_int_equal (call_once (METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN, &image), STATUS_OK);
    (void) send_call (METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT, &recount, 0);
    assert_int_equal (call_once (METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE, &closing), STATUS_OK);

    assert_int_equal (call_once (METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN, &image), STATUS_OK);
    uint64_t until_ms = fixture_mono_ms () + FIXTURE_WAIT_MS;
    while (call_once (METHOD_NUMBER_CLUSTER_SNAPSHOT_RECOUNT, &recount) == STATUS_RESOURCE_EXHAUSTED &&
           fixture_mono_ms () < until_ms)
        zmq_poll (NULL, 0, 5); /* SNAPSHOTS_BUSY, until the thread has noticed */
    decode (&snapshot_recount_reply_type, &result);
    assert_true (result.rows > PHOTO_CHUNKS && !result.has_drift);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_engine_presentation__a_retried_short_name_call_changes_nothing, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_engine_presentation__a_request_id_of_another_call_changes_no_short_name, setup, teardown),
        cmocka_unit_test_setup_teardown (
            test_engine_presentation__an_image_closed_during_its_recount_frees_the_recounter, setup, teardown),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
