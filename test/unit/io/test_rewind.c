/* Restoring a point in time: bookings and wallet payments over two shards are whole at every moment, whichever clock is ahead,
 * and a damaged archive gives an error or the right data. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "schemas/generated/work.h"
#include "test/support/archive_rig.h"

#define DEPOSIT_MINOR 10000
#define FEE_MINOR 300

static struct id booking, part, payment;
static struct rewind_result result;
static struct backup_error error;
static char out[FIXTURE_PATH_MAX + 16];
static unsigned warnings;

static void count_warning (const char *text)
{
    (void) text;
    warnings++;
}

/* Alice's wallet and the hall are in one shard. The music, which has a cancellation fee, is in the other. */
static int open_rig (void **state)
{
    setup (state);
    struct id provider = world_id (o);
    struct put_provider_request band = {.provider = provider,
        .kind = PROVIDER_KIND_BAND,
        .name = BYTES_LITERAL ("The Band"),
        .has_group = true,
        .group = world_group (2)};
    assert_int_equal (world_call (o, METHOD_NUMBER_CATALOG_PUT_PROVIDER, &node, &band), STATUS_OK);
    struct put_offer_request offer = world_offer_request (o, &provider);
    offer.has_policy = true;
    offer.policy = (struct policy){.has_cancel_window_ms = true,
        .cancel_window_ms = 1,
        .has_cancel_fee_minor = true,
        .cancel_fee_minor = FEE_MINOR};
    music = world_put_offer (o, &offer);
    alice.id = world_id (w);
    struct pay_enter_request deposit = {.owner = alice.id, .amount_minor = DEPOSIT_MINOR, .currency = offer.currency};
    assert_int_equal (world_call (w, METHOD_NUMBER_PAY_ENTER, &node, &deposit), STATUS_OK);
    memset (&rig, 0, sizeof rig);
    rig.cluster = (struct id){.b = {0xc1}};
    fixture_dir (rig.dir);
    assert_int_equal (mkdir (rig.dir, 0700), 0);
    snprintf (out, sizeof out, "%s-out", rig.dir);
    warnings = 0;
    return 0;
}

static int close_rig (void **state)
{
    archive_log_destroy (&rig.log);
    fixture_remove (rig.dir);
    return teardown (state);
}

static void book (void)
{
    struct reserve_item items[2];
    struct reserve_create_request request = both (items, RESERVE_MODE_BOOK);
    struct id request_id = world_id (w);
    struct txn_ask ask = prepare (&request, &request_id, 1);
    rig_send (o, ask.method, &node, ask.body, (struct bytes){0});
    rig_call (w, METHOD_NUMBER_RESERVE_CREATE, &alice, &request, vote ());
    booking = request.reservation;
    part = ask.about;
    rig_settle ();
    rig_round ();
}

static void pay (void)
{
    struct pay_create_request request = {.payment = world_id (o), .about = part, .way = PAY_WAY_WALLET};
    rig_call (o, METHOD_NUMBER_PAY_CREATE, &alice, &request, (struct bytes){0});
    payment = request.payment;
    rig_settle ();
    rig_round ();
}

static void cancel (void)
{
    struct reserve_cancel_request request = {.reservation = booking};
    rig_call (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &request, (struct bytes){0});
    rig_settle ();
    rig_round ();
}

static enum status rewind_to (uint64_t until_ms, const struct backup_key *key)
{
    const struct rewind_request request = {
        .archive = rig.dir, .dir = out, .until_ms = until_ms, .key = key, .warn = count_warning};
    fixture_remove_tree (out);
    enum status status = rewind_archive (&request, &result, &error);
    assert_int_equal (access (out, F_OK) == 0, status == STATUS_OK);
    return status;
}

static bool load (
    struct world *world, enum table table, const struct id *id, const struct codec_type *type, void *value)
{
    struct key key = key_entity (table, id);
    struct bytes stored;
    return state_get (&world->state, key_of (&key), &stored) &&
           codec_decode (type, stored, CODEC_STRICT, &arena, value, NULL) == STATUS_OK;
}

static int64_t balance (enum account_kind kind)
{
    struct service_call call = {.config = &w->config, .state = &w->state, .arena = &arena};
    return ledger_balance (&call, (struct ledger_side){kind, alice.id}, BYTES_LITERAL ("GBP"));
}

enum stage { NOT_BOOKED, BOOKED, PAID, CANCELLED };

/* Restores the rewound backup, checks that the two shards agree, and returns how far the story got. */
static enum stage restore_and_check (void)
{
    struct reservation whole = {0}, share = {0};
    struct payment paid = {0};
    rig_restore (out);
    bool booked = load (w, TABLE_RESERVATION, &booking, &reservation_type, &whole);
    assert_int_equal (load (o, TABLE_RESERVATION, &part, &reservation_type, &share), booked);
    assert_int_equal (share.state, whole.state);
    assert_int_equal (whole.withdrawn_count, 0);
    assert_int_equal (share.fee_minor, whole.state == RESERVE_STATE_CANCELLED ? FEE_MINOR : 0);
    bool has_payment = load (o, TABLE_PAYMENT, &payment, &payment_type, &paid);
    assert_false (paid.has_step);
    assert_int_equal (balance (ACCOUNT_KIND_HELD), 0);
    assert_int_equal (balance (ACCOUNT_KIND_WALLET), DEPOSIT_MINOR - (paid.captured_minor - paid.refunded_minor));
    return !booked ? NOT_BOOKED : whole.state == RESERVE_STATE_CANCELLED ? CANCELLED : has_payment ? PAID : BOOKED;
}

static void idle (uint64_t ms)
{
    rig_wait (ms);
    rig_round ();
    rig_round ();
}

static struct world *rises_first; /* NULL: both shards have the newest version from the start */

static void rise (struct world *world)
{
    uint8_t command[32];
    size_t len = 0;
    assert_int_equal (services_encode_raise (RULES_4, command, sizeof command, &len), STATUS_OK);
    rig_apply (world, bytes_of (command, len));
}

static void check_every_moment (struct world *ahead, uint64_t skew_ms)
{
    ahead->now_ms += skew_ms;
    rig_next_file (true);
    rig_backup ();
    uint64_t first_ms = ahead->now_ms, rolled_back = 0;
    idle (skew_ms);
    if (rises_first != NULL)
        rise (rises_first);
    book ();
    rig_wait (skew_ms); /* so that some moment has the booking without the payment */
    pay ();
    if (rises_first != NULL)
        rise (rises_first == w ? o : w);
    uint64_t cancel_ms = w->now_ms;
    cancel ();
    uint64_t last_ms = ahead->now_ms;
    idle (skew_ms);
    enum stage previous = NOT_BOOKED;
    unsigned seen = 0;
    for (uint64_t until_ms = first_ms; until_ms <= last_ms; until_ms += RIG_STEP_MS) {
        assert_int_equal (rewind_to (until_ms, NULL), STATUS_OK);
        rolled_back += result.rolled_back;
        enum stage stage = restore_and_check ();
        assert_true (stage >= previous);
        assert_true (stage < CANCELLED || until_ms > cancel_ms);
        previous = stage;
        seen |= 1U << stage;
    }
    assert_int_equal (seen, 15);
    assert_int_equal (rolled_back > 0, skew_ms > 0);
}

static void test_rewind__every_moment_is_whole_with_equal_clocks (void **state)
{
    (void) state;
    check_every_moment (w, 0);
}

static void test_rewind__every_moment_is_whole_between_two_rises (void **state)
{
    founding_version = RULES_3;
    for (unsigned i = 0; i < 4; i++) {
        close_rig (state);
        open_rig (state);
        rises_first = i % 2 == 0 ? w : o;
        check_every_moment (i < 2 ? w : o, 45);
    }
    founding_version = RULES_NEWEST;
    rises_first = NULL;
}

static void test_rewind__every_moment_is_whole_if_the_coordinator_is_ahead (void **state)
{
    (void) state;
    check_every_moment (w, 45);
}

static void test_rewind__every_moment_is_whole_if_the_other_shard_is_ahead (void **state)
{
    (void) state;
    check_every_moment (o, 45);
}

/* The files 1 to 3 have the booking, the payment and the cancellation. Returns a time between the last two. */
static uint64_t archive_in_three_files (void)
{
    rig_next_file (true);
    rig_backup ();
    book ();
    rig_next_file (false);
    pay ();
    uint64_t paid_ms = w->now_ms;
    rig_round ();
    rig_next_file (false);
    cancel ();
    return paid_ms;
}

static off_t size_of (const char *path)
{
    struct stat about;
    assert_int_equal (stat (path, &about), 0);
    return about.st_size;
}

static void flip_byte (const char *path, off_t offset)
{
    uint8_t byte = 0;
    int file = open (path, O_RDWR | O_CLOEXEC);
    assert_int_equal (pread (file, &byte, 1, offset), 1);
    byte ^= 0x40;
    assert_int_equal (pwrite (file, &byte, 1, offset), 1);
    close (file);
}

static void test_rewind__lists_what_it_leaves_out_and_refuses_other_times (void **state)
{
    (void) state;
    uint64_t paid_ms = archive_in_three_files ();
    assert_int_equal (rewind_to (WORLD_START_MS, NULL), STATUS_OUT_OF_RANGE);
    assert_int_equal (rewind_to (w->now_ms + 1, NULL), STATUS_OUT_OF_RANGE);
    assert_int_equal (rewind_to (paid_ms, NULL), STATUS_OK);
    assert_int_equal (result.left_out.requests, 1);
    assert_int_equal (result.left_out.by_method[method_by_number (METHOD_NUMBER_RESERVE_CANCEL) - methods], 1);
    assert_int_equal (restore_and_check (), PAID);
    assert_int_equal (rewind_to (CHAIN_NO_LIMIT, NULL), STATUS_OK);
    assert_int_equal (restore_and_check (), CANCELLED);
    assert_int_equal (warnings, 0);
}

static void test_rewind__a_torn_end_loses_only_its_record (void **state)
{
    (void) state;
    char path[BACKUP_PATH_BYTES];
    archive_in_three_files ();
    rig_path (ARCHIVE_LOG, 3, path);
    for (off_t size = size_of (path) - 1; size >= 0; size -= 97) {
        assert_int_equal (truncate (path, size), 0);
        assert_int_equal (rewind_to (CHAIN_NO_LIMIT, NULL), STATUS_OK);
        assert_int_equal (restore_and_check (), PAID);
    }
}

static void test_rewind__corruption_and_a_missing_file_end_the_period (void **state)
{
    (void) state;
    char path[BACKUP_PATH_BYTES];
    uint64_t paid_ms = archive_in_three_files (), last_ms = w->now_ms - RIG_STEP_MS;
    rig_path (ARCHIVE_LOG, 2, path);
    for (off_t offset = 0; offset < size_of (path) - 120; offset += 13) { /* its last record has no entries */
        flip_byte (path, offset);
        assert_int_not_equal (rewind_to (last_ms, NULL), STATUS_OK);
        flip_byte (path, offset);
    }
    assert_int_equal (unlink (path), 0);
    assert_int_equal (rewind_to (paid_ms, NULL), STATUS_DATA_LOSS);
    assert_int_equal (rewind_to (CHAIN_NO_LIMIT, NULL), STATUS_DATA_LOSS);
    assert_non_null (strstr (error.text, "intact for --until"));
}

static void test_rewind__a_gap_is_refused_and_the_next_backup_goes_on (void **state)
{
    (void) state;
    rig_next_file (true);
    rig_backup ();
    book ();
    uint64_t booked_ms = w->now_ms - RIG_STEP_MS;
    pay ();
    assert_int_equal (rewind_to (booked_ms, NULL), STATUS_OK);
    archive_log_destroy (&rig.log);
    rig_call (w, METHOD_NUMBER_RESERVE_CANCEL, &alice, &(struct reserve_cancel_request){.reservation = booking},
        (struct bytes){0});
    rig_settle ();
    uint64_t gap_ms = w->now_ms;
    rig_next_file (true);
    rig_backup ();
    assert_int_equal (rewind_to (gap_ms, NULL), STATUS_OUT_OF_RANGE);
    assert_non_null (strstr (error.text, "gap"));
    assert_int_equal (rewind_to (CHAIN_NO_LIMIT, NULL), STATUS_OK);
    assert_int_equal (result.base.number, 2);
    assert_int_equal (restore_and_check (), CANCELLED);
}

static void test_rewind__an_older_backup_replaces_a_corrupt_one (void **state)
{
    (void) state;
    char path[BACKUP_PATH_BYTES], image[BACKUP_PATH_BYTES + 16];
    archive_in_three_files ();
    rig_next_file (false);
    rig_backup ();
    snprintf (image, sizeof image, "%s/shard-0002", rig_path (ARCHIVE_BACKUP, 4, path));
    flip_byte (image, 100);
    assert_int_equal (rewind_to (CHAIN_NO_LIMIT, NULL), STATUS_OK);
    assert_int_equal (result.base.number, 1);
    assert_int_equal (warnings, 1);
    assert_int_equal (restore_and_check (), CANCELLED);
}

static void make_key (const char *name, struct backup_key *public_key, struct backup_key *secret_key)
{
    char path[FIXTURE_PATH_MAX + 16], public_path[FIXTURE_PATH_MAX + 32];
    snprintf (path, sizeof path, "%s/%s", rig.dir, name);
    snprintf (public_path, sizeof public_path, "%s.pub", path);
    assert_int_equal (backup_key_generate (path, &error), STATUS_OK);
    assert_int_equal (backup_key_generate (path, &error), STATUS_ALREADY_EXISTS);
    assert_int_equal (backup_key_load_public (path, public_key, &error), STATUS_UNAUTHENTICATED);
    assert_int_equal (backup_key_load_secret (public_path, secret_key, &error), STATUS_UNAUTHENTICATED);
    assert_int_equal (backup_key_load_public (public_path, public_key, &error), STATUS_OK);
    assert_int_equal (backup_key_load_secret (path, secret_key, &error), STATUS_OK);
}

static void test_rewind__an_encrypted_archive_needs_its_own_key (void **state)
{
    (void) state;
    static struct backup_key public_key, secret_key, other_key;
    make_key ("other", &public_key, &other_key);
    make_key ("own", &public_key, &secret_key);
    rig.key = &public_key;
    uint64_t paid_ms = archive_in_three_files ();
    assert_int_equal (rewind_to (paid_ms, NULL), STATUS_UNAUTHENTICATED);
    assert_int_equal (rewind_to (paid_ms, &other_key), STATUS_UNAUTHENTICATED);
    assert_int_equal (rewind_to (paid_ms, &secret_key), STATUS_OK);
    assert_int_equal (restore_and_check (), PAID);
}

static void test_rewind__a_mail_that_was_sent_later_is_not_sent_again (void **state)
{
    (void) state;
    struct principal worker = world_principal (300, ROLE_OPERATOR);
    struct task tasks[3], task;
    struct id done[2];
    for (size_t i = 0; i < 3; i++)
        tasks[i] = (struct task){
            .task = world_id (w), .kind = i == 1 ? TASK_KIND_PAYMENT : TASK_KIND_MAIL, .provider = hall, .about = hall};
    done[0] = tasks[0].task;
    done[1] = tasks[1].task;
    rig_next_file (true);
    rig_backup ();
    struct work_save_request save = {.about = hall, .has_tasks = true, .tasks = tasks, .tasks_count = 3};
    rig_call (w, METHOD_NUMBER_WORK_SAVE, &worker, &save, (struct bytes){0});
    uint64_t until_ms = w->now_ms;
    save = (struct work_save_request){.about = hall, .version = 1, .has_done = true, .done = done, .done_count = 2};
    rig_call (w, METHOD_NUMBER_WORK_SAVE, &worker, &save, (struct bytes){0});
    rig_round ();
    assert_int_equal (rewind_to (until_ms, NULL), STATUS_OK);
    assert_int_equal (result.sent_tasks, 1);
    rig_restore (out);
    for (size_t i = 0; i < 3; i++) /* a payment's task has to ask Stripe again */
        assert_int_equal (load (w, TABLE_TASK, &tasks[i].task, &task_type, &task), i > 0);
}

static void test_rewind__rotation_keeps_two_backups_and_foreign_files (void **state)
{
    (void) state;
    static const char *const names[] = {"000001_2047-05-20T030000Z", "000004_2047-05-21T030000Z",
        "000007_2047-05-22T030000Z", "000008_2047-05-23T030000Z.partial-17", "000002_2047-05-20T030000Z.copy", "3.log",
        "000003.log.old", "notes"};
    const uint64_t day_ms = 86400000, first_ms = (uint64_t) date_days (2047, 5, 20) * day_ms + day_ms / 8;
    char path[FIXTURE_PATH_MAX + 64];
    struct archive_folder folder;
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        snprintf (path, sizeof path, "%s/%s", rig.dir, names[i]);
        assert_int_equal (mkdir (path, 0700), 0);
    }
    assert_int_equal (archive_folder_init (&folder, rig.dir, &error), STATUS_OK);
    assert_int_equal (folder.count, 4);
    assert_int_equal (folder.items[3].kind, ARCHIVE_PARTIAL);
    assert_int_equal (archive_folder_first_needed (&folder, first_ms - 1), 0);
    assert_int_equal (archive_folder_first_needed (&folder, first_ms + day_ms - 1), 1);
    assert_int_equal (archive_folder_first_needed (&folder, first_ms + day_ms), 4);
    assert_int_equal (archive_folder_first_needed (&folder, first_ms + 100 * day_ms), 4);
    archive_folder_close (&folder);
}

#define TEST(name) cmocka_unit_test_setup_teardown (test_rewind__##name, open_rig, close_rig)

int main (void)
{
    const struct CMUnitTest tests[] = {
        TEST (every_moment_is_whole_with_equal_clocks),
        TEST (every_moment_is_whole_if_the_coordinator_is_ahead),
        TEST (every_moment_is_whole_if_the_other_shard_is_ahead),
        TEST (every_moment_is_whole_between_two_rises),
        TEST (lists_what_it_leaves_out_and_refuses_other_times),
        TEST (a_torn_end_loses_only_its_record),
        TEST (corruption_and_a_missing_file_end_the_period),
        TEST (a_gap_is_refused_and_the_next_backup_goes_on),
        TEST (an_older_backup_replaces_a_corrupt_one),
        TEST (an_encrypted_archive_needs_its_own_key),
        TEST (a_mail_that_was_sent_later_is_not_sent_again),
        TEST (rotation_keeps_two_backups_and_foreign_files),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
