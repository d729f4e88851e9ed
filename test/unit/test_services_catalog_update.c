/* No client can drop a field of an offer or a provider that it was not given. The requests are made from the schema's
 * tables, so a field that is added later is covered without a change here. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/runtime/merge.h"
#include "test/support/services_world.h"

#define SLOT_MINUTES 20
#define SLOT_NOW (WORLD_START_MS / 60000 / SLOT_MINUTES)

static struct world world, *const w = &world;
static struct principal admin;
static struct arena arena;
static struct id provider_id, quota_id;

/* Not stored, or not valid beside all other fields. test_services_schedule.c checks that an update keeps the latter. */
#define SET_ELSEWHERE "ask_first bookings_keep bookings_follow claims loose_quota use party_price "

/* An offer or a provider with every field set. */
struct subject {
    const struct codec_type *record, *put, *patch;
    uint32_t put_method, patch_method;
    struct id id;
    void *request; /* that created it */
    void *stored;  /* as it was then */
};

static int setup (void **state)
{
    size_t size = 8 << 20;
    (void) state;
    world_init (w);
    admin = world_admin ();
    arena_init (&arena, malloc (size), size);
    provider_id = world_provider (w);
    quota_id = world_offer (w, &provider_id, 5);
    return 0;
}

static int teardown (void **state)
{
    (void) state;
    free (arena.base);
    world_close (w);
    return 0;
}

static void *zeroed (size_t size)
{
    void *memory = arena_alloc (&arena, size);
    maitre_assert (memory != NULL);
    return memset (memory, 0, size);
}

static bool is_one_of (const char *name, const char *names)
{
    char word[80];
    snprintf (word, sizeof word, " %s ", name);
    return strstr (names, word) != NULL;
}

static bool *presence (const struct codec_field *field, void *value)
{
    return (bool *) ((uint8_t *) value + field->has_offset);
}

static void *field_at (const struct codec_type *type, void *value, const char *name)
{
    const struct codec_field *field = codec_field_by_name (type, bytes_text (name));
    if (field == NULL)
        fail_msg ("%s has no field %s", type->name, name);
    maitre_assert (field != NULL);
    if (field->optional)
        *presence (field, value) = true;
    return (uint8_t *) value + field->offset;
}

static void fill (const struct codec_type *type, uint8_t *value);

/* A number is the field's key where its bounds allow, so that the end of a range comes after its start. */
static void fill_element (const struct codec_field *field, void *out)
{
    uint64_t number = field->key < field->min ? field->min : field->key > field->max ? field->max : field->key;
    if (field->kind == CODEC_UINT)
        *(uint64_t *) out =
            strstr (field->name, "_bucket") != NULL && field->max == UINT32_MAX ? SLOT_NOW + number : number;
    else if (field->kind == CODEC_INT)
        *(int64_t *) out = field->key;
    else if (field->kind == CODEC_ENUM)
        *(uint64_t *) out = field->enumeration->values[0].value;
    else if (field->kind == CODEC_BOOL)
        *(bool *) out = true;
    else if (field->kind == CODEC_ID)
        *(struct id *) out = strcmp (field->name, "quota") == 0   ? quota_id
                             : strcmp (field->name, "owner") == 0 ? world_principal (10, ROLE_STAFF).id
                                                                  : provider_id;
    else if (field->kind == CODEC_MAP)
        fill (field->type, out);
    else if (strcmp (field->name, "email") == 0)
        *(struct bytes *) out = BYTES_LITERAL ("desk@example.com");
    else if (strcmp (field->name, "embed_origins") == 0)
        *(struct bytes *) out = BYTES_LITERAL ("https://example.com");
    else if (strcmp (field->name, "telephone") == 0)
        *(struct bytes *) out = BYTES_LITERAL ("01632 960001");
    else
        *(struct bytes *) out = strcmp (field->name, "group") == 0 ? world_group (WORLD_SHARD) : BYTES_LITERAL ("ABC");
}

static void fill (const struct codec_type *type, uint8_t *value)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (is_one_of (field->name, " version clear " SET_ELSEWHERE) ||
            (type == &offer_price_type && field->rules == RULES_4))
            continue;
        if (strcmp (field->name, "includes") == 0)
            continue; /* an extra that a rate plan includes cannot be removed alone */
        void *out = field_at (type, value, field->name);
        if (field->array) {
            out = *(void **) out = zeroed (field->element_size);
            *(size_t *) (value + field->count_offset) = 1;
        }
        fill_element (field, out);
    }
}

static struct bytes encoded (const struct codec_type *type, const void *value)
{
    uint8_t out[4096];
    size_t len;
    assert_int_equal (codec_encode (type, value, out, sizeof out, &len), STATUS_OK);
    return bytes_of (arena_copy (&arena, out, len), len);
}

static void *copy_of (const struct codec_type *type, const void *value)
{
    void *copy = zeroed (type->size);
    assert_int_equal (codec_decode (type, encoded (type, value), CODEC_STRICT, &arena, copy, NULL), STATUS_OK);
    return copy;
}

static void *stored (const struct subject *subject)
{
    struct catalog_get_request request = {.id = subject->id};
    struct catalog_get_reply reply;
    assert_int_equal (world_read (w, METHOD_NUMBER_CATALOG_GET, &admin, &request), STATUS_OK);
    world_reply (w, &catalog_get_reply_type, &reply);
    return copy_of (subject->record, reply.has_offer ? (void *) &reply.offer : (void *) &reply.provider);
}

static struct subject create (bool offer)
{
    struct subject subject = {&provider_type, &put_provider_request_type, &patch_provider_request_type,
        METHOD_NUMBER_CATALOG_PUT_PROVIDER, METHOD_NUMBER_CATALOG_PATCH_PROVIDER, world_id (w), NULL, NULL};
    if (offer)
        subject = (struct subject){&offer_type, &put_offer_request_type, &patch_offer_request_type,
            METHOD_NUMBER_CATALOG_PUT_OFFER, METHOD_NUMBER_CATALOG_PATCH_OFFER, world_id (w), NULL, NULL};
    subject.request = zeroed (subject.put->size);
    fill (subject.put, subject.request);
    *(struct id *) field_at (subject.put, subject.request, subject.record->name) = subject.id;
    if (world_call (w, subject.put_method, &admin, subject.request) != STATUS_OK)
        fail_msg ("fill() made an invalid %s: %s", subject.record->name, w->reply.message);
    subject.stored = stored (&subject);
    return subject;
}

/* The version aside. */
static void assert_stored (const struct subject *subject, const void *expected, const char *what)
{
    void *now = stored (subject), *wanted = copy_of (subject->record, expected);
    *(uint64_t *) field_at (subject->record, wanted, "version") =
        *(uint64_t *) field_at (subject->record, now, "version");
    if (!bytes_equal (encoded (subject->record, now), encoded (subject->record, wanted)))
        fail_msg ("the %s is wrong after a request about %s", subject->record->name, what);
}

static enum status put_again (const struct subject *subject, void *request)
{
    *(uint64_t *) field_at (subject->put, request, "version") =
        *(uint64_t *) field_at (subject->record, stored (subject), "version");
    return world_call (w, subject->put_method, &admin, request);
}

static void *empty_patch (const struct subject *subject)
{
    void *patch = zeroed (subject->patch->size);
    *(struct id *) field_at (subject->patch, patch, subject->record->name) = subject->id;
    return patch;
}

static enum status clear (const struct subject *subject, const char *path)
{
    struct bytes name = bytes_text (path);
    uint8_t *patch = empty_patch (subject);
    *(struct bytes **) field_at (subject->patch, patch, "clear") = &name;
    *(size_t *) (patch + codec_field_by_name (subject->patch, BYTES_LITERAL ("clear"))->count_offset) = 1;
    return world_call (w, subject->patch_method, &admin, patch);
}

/* ---- every field */

static void assert_complete (const struct codec_type *type, void *value)
{
    for (uint32_t i = 0; i < type->field_count; i++) {
        const struct codec_field *field = &type->fields[i];
        if (is_one_of (field->name, " suspended_ms short_name archived photos logo set_days closures order_closures "
                                    "tax_changes " SET_ELSEWHERE))
            continue; /* calls of their own set these, and their tests check that an update keeps them */
        if (field->optional && !*presence (field, value) &&
            !is_one_of (field->name, " members original units warnings "))
            fail_msg ("a put does not store %s.%s", type->name, field->name);
        if (field->kind == CODEC_MAP && !field->array)
            assert_complete (field->type, (uint8_t *) value + field->offset);
        /* An array is replaced as a whole, so older clients would drop a field that is added to its elements. Those of
         * choices, extras, prices and rate plans are kept, which test_services_{menu,folio,schedule}.c check. */
        if (field->kind == CODEC_MAP && field->array && field->type != &offer_option_type &&
            field->type != &offer_price_type && field->type != &rate_plan_type && field->type != &extra_type &&
            field->type->rules > field->rules)
            fail_msg (
                "the elements of %s.%s have a newer field, which catalog_update.c must keep", type->name, field->name);
    }
}

static void test_services_catalog_update__put_and_patch_have_every_stored_field (void **state)
{
    (void) state;
    for (int offer = 0; offer < 2; offer++) {
        struct subject subject = create (offer);
        assert_complete (subject.record, subject.stored);
        for (uint32_t i = 0; i < subject.put->field_count; i++)
            field_at (subject.patch, empty_patch (&subject), subject.put->fields[i].name);
    }
}

static void test_services_catalog_update__a_minimal_put_drops_nothing (void **state)
{
    (void) state;
    for (int offer = 0; offer < 2; offer++) {
        struct subject subject = create (offer);
        void *request = copy_of (subject.put, subject.request);
        for (uint32_t i = 0; i < subject.put->field_count; i++)
            if (subject.put->fields[i].optional && strcmp (subject.put->fields[i].name, "group") != 0)
                *presence (&subject.put->fields[i], request) = false;
        assert_int_equal (put_again (&subject, request), STATUS_OK);
        assert_stored (&subject, subject.stored, "the required fields");
        assert_int_equal (world_call (w, subject.patch_method, &admin, empty_patch (&subject)), STATUS_OK);
        assert_stored (&subject, subject.stored, "nothing");
    }
}

/* A put without the field keeps it. `clear` removes it alone, and a patch of its top-level field restores it. */
static void check_field (const struct subject *subject, const char *top, const char *path)
{
    void *request = copy_of (subject->put, subject->request), *without = copy_of (subject->record, subject->stored);
    assert_true (merge_remove (subject->put, request, bytes_text (path)));
    assert_int_equal (put_again (subject, request), STATUS_OK);
    assert_stored (subject, subject->stored, path);
    if (is_one_of (path, " state bucket_kind owner ")) {
        assert_refused (clear (subject, path), STATUS_INVALID_ARGUMENT, "NOT_REMOVABLE");
        return;
    }
    if (strcmp (path, "slot_minutes") == 0)
        return; /* it changes what dates mean, and has a test of its own */
    assert_int_equal (clear (subject, path), STATUS_OK);
    assert_true (merge_remove (subject->record, without, bytes_text (path)));
    assert_false (bytes_equal (encoded (subject->record, without), encoded (subject->record, subject->stored)));
    assert_stored (subject, without, path);

    void *patch = empty_patch (subject);
    assert_null (merge_fields (subject->patch, patch, subject->put, subject->request));
    for (uint32_t i = 0; i < subject->patch->field_count; i++)
        if (subject->patch->fields[i].optional && strcmp (subject->patch->fields[i].name, top) != 0)
            *presence (&subject->patch->fields[i], patch) = false;
    assert_int_equal (world_call (w, subject->patch_method, &admin, patch), STATUS_OK);
    assert_stored (subject, subject->stored, path);
}

static void test_services_catalog_update__each_field_is_kept_removed_and_set_alone (void **state)
{
    (void) state;
    for (int offer = 0; offer < 2; offer++) {
        struct subject subject = create (offer);
        for (uint32_t i = 0; i < subject.put->field_count; i++) {
            const struct codec_field *field = &subject.put->fields[i];
            if (!field->optional || is_one_of (field->name, " version clear group " SET_ELSEWHERE))
                continue;
            check_field (&subject, field->name, field->name);
            bool merges = field->kind == CODEC_MAP && !field->array && field->type != &time_zone_type;
            for (uint32_t k = 0; merges && k < field->type->field_count; k++) {
                char path[80];
                snprintf (path, sizeof path, "%s.%s", field->name, field->type->fields[k].name);
                if (field->type->fields[k].optional)
                    check_field (&subject, field->name, path);
            }
        }
    }
}

/* ---- particular fields */

static enum status patch_offer (const struct patch_offer_request *request)
{
    return world_call (w, METHOD_NUMBER_CATALOG_PATCH_OFFER, &admin, request);
}

static void test_services_catalog_update__patch_is_checked_like_a_put (void **state)
{
    (void) state;
    struct subject subject = create (true);
    struct principal stranger = world_principal (11, ROLE_STAFF);
    struct patch_offer_request patch = {.offer = subject.id, .has_price_minor = true, .price_minor = 1};
    assert_refused (world_call (w, subject.patch_method, &stranger, &patch), STATUS_PERMISSION_DENIED, "NOT_YOURS");
    patch.has_version = true;
    patch.version = 2;
    assert_refused (patch_offer (&patch), STATUS_ABORTED, "STALE_VERSION");
    patch = (struct patch_offer_request){.offer = world_id (w)};
    assert_refused (patch_offer (&patch), STATUS_NOT_FOUND, "NO_OFFER");
    world_take (w, &admin, RESERVE_MODE_BOOK, &quota_id, 1, 3);
    patch = (struct patch_offer_request){.offer = quota_id, .has_capacity = true, .capacity = 2};
    assert_refused (patch_offer (&patch), STATUS_FAILED_PRECONDITION, "BELOW_COMMITTED");
    static const char *const paths[] = {"name", "colour", "policy.", "prices.days", "tax_rate.x", "version"};
    for (size_t i = 0; i < sizeof paths / sizeof *paths; i++)
        assert_refused (clear (&subject, paths[i]), STATUS_INVALID_ARGUMENT, "NOT_REMOVABLE");
    subject = create (false);
    assert_refused (clear (&subject, "group"), STATUS_FAILED_PRECONDITION, "GROUP_FIXED");
    assert_refused (clear (&subject, "zone.changes"), STATUS_INVALID_ARGUMENT, "NOT_REMOVABLE");
}

static void test_services_catalog_update__dates_are_not_reread_in_another_unit (void **state)
{
    (void) state;
    struct subject subject = create (true);
    struct patch_offer_request patch = {.offer = subject.id, .has_bucket_kind = true, .bucket_kind = BUCKET_KIND_NIGHT};
    assert_refused (clear (&subject, "slot_minutes"), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    assert_refused (patch_offer (&patch), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    patch.has_first_bucket = patch.has_last_bucket = true;
    patch.first_bucket = patch.last_bucket = 30000;
    assert_refused (patch_offer (&patch), STATUS_INVALID_ARGUMENT, "BAD_RANGE");
    assert_true (bytes_equal (w->refusal.field, BYTES_LITERAL ("prices")));
    patch.has_prices = true;
    assert_int_equal (patch_offer (&patch), STATUS_OK);
    assert_false (((struct offer *) stored (&subject))->has_slot_minutes);
}

static void assert_in_old_currency (const struct patch_offer_request *patch, const char *field)
{
    assert_refused (patch_offer (patch), STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED");
    assert_true (bytes_equal (w->refusal.field, bytes_text (field)));
}

static void test_services_catalog_update__amounts_are_not_reread_in_another_currency (void **state)
{
    (void) state;
    struct subject subject = create (true);
    struct bytes options = BYTES_LITERAL ("options");
    struct patch_offer_request patch = {.offer = subject.id, .has_currency = true, .currency = BYTES_LITERAL ("JPY")};
    assert_in_old_currency (&patch, "price_minor");
    patch.has_price_minor = true;
    assert_in_old_currency (&patch, "prices");
    patch.has_prices = true;
    assert_in_old_currency (&patch, "options");
    patch.has_clear = true;
    patch.clear = &options;
    patch.clear_count = 1;
    patch.has_policy = true;
    assert_in_old_currency (&patch, "policy.cancel_fee_minor");
    patch.policy.has_cancel_fee_minor = true;
    patch.policy.cancel_fee_minor = 3000;
    assert_in_old_currency (&patch, "rate_plans");
    patch.has_rate_plans = true;
    assert_in_old_currency (&patch, "extras");
    patch.has_extras = true;
    assert_in_old_currency (&patch, "occupancy.children");
    patch.has_occupancy = patch.occupancy.has_children = true;
    patch.occupancy.base_adults = 1;
    assert_in_old_currency (&patch, "occupancy.extra_adult_minor");
    patch.occupancy.has_extra_adult_minor = true;
    assert_in_old_currency (&patch, "occupancy.single_reduction_minor");
    patch.occupancy.has_single_reduction_minor = true;
    assert_in_old_currency (&patch, "terms");
    patch.has_terms = patch.terms.has_cancellation = patch.terms.has_deposit = patch.terms.has_no_show = true;
    patch.terms.deposit = patch.terms.no_show = (struct terms_charge){.kind = TERMS_CHARGE_KIND_AMOUNT, .value = 300};
    assert_int_equal (patch_offer (&patch), STATUS_OK);
}

static void test_services_catalog_update__a_corrected_year_does_not_sell_the_past (void **state)
{
    (void) state;
    struct put_offer_request request = world_offer_request (w, &provider_id);
    request.has_bucket_kind = true;
    request.bucket_kind = BUCKET_KIND_NIGHT;
    struct subject subject = {.record = &offer_type, .id = world_put_offer (w, &request)};
    assert_true (((struct offer *) stored (&subject))->policy.sell_past);
    struct patch_offer_request patch = {.offer = subject.id, .has_last_bucket = true, .last_bucket = 30000};
    assert_int_equal (patch_offer (&patch), STATUS_OK);
    assert_false (((struct offer *) stored (&subject))->policy.sell_past);
}

static void test_services_catalog_update__a_zone_is_replaced_and_delivery_is_merged (void **state)
{
    (void) state;
    struct subject subject = create (false);
    struct patch_provider_request patch = {.provider = subject.id,
        .has_zone = true,
        .zone = {.name = BYTES_LITERAL ("UTC")},
        .has_delivery = true,
        .delivery = {.has_unverified = true}};
    assert_int_equal (world_call (w, subject.patch_method, &admin, &patch), STATUS_OK);
    const struct provider *provider = stored (&subject);
    assert_int_equal (provider->zone.changes_count, 0);
    assert_int_equal (provider->delivery.areas_count, 1);
    assert_false (provider->delivery.unverified);
    patch.provider = provider_id;
    assert_refused (world_call (w, subject.patch_method, &admin, &patch), STATUS_INVALID_ARGUMENT, "INCOMPLETE");
}

int main (void)
{
#define TEST(name) cmocka_unit_test_setup_teardown (name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST (test_services_catalog_update__put_and_patch_have_every_stored_field),
        TEST (test_services_catalog_update__a_minimal_put_drops_nothing),
        TEST (test_services_catalog_update__each_field_is_kept_removed_and_set_alone),
        TEST (test_services_catalog_update__patch_is_checked_like_a_put),
        TEST (test_services_catalog_update__dates_are_not_reread_in_another_unit),
        TEST (test_services_catalog_update__amounts_are_not_reread_in_another_currency),
        TEST (test_services_catalog_update__a_corrected_year_does_not_sell_the_past),
        TEST (test_services_catalog_update__a_zone_is_replaced_and_delivery_is_merged),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
