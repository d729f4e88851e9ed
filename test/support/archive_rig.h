/* Two shards whose clocks differ, with the work of their leaders, and an archiver that records their logs.
 *
 * Include it after cmocka.h. The shards are `w` and `o` of two_shards.h; the cluster's other shards are empty.
 */
#ifndef MAITRED_TEST_SUPPORT_ARCHIVE_RIG_H
#define MAITRED_TEST_SUPPORT_ARCHIVE_RIG_H

#include "node/backup/backup.h"
#include "node/backup/replay.h"
#include "node/backup/rewind.h"
#include "node/services/billing/pay_calls/pay.h"
#include "test/support/logged_entries.h"
#include "test/support/store_fixture.h"
#include "test/support/two_shards.h"

#define RIG_TERM 1
#define RIG_ENTRIES_MAX 256
#define RIG_STEP_MS UINT64_C (10)

static struct archive_rig {
    char dir[FIXTURE_PATH_MAX];
    struct id cluster;
    const struct backup_key *key;
    struct archive_log *log; /* NULL: entries are not recorded */
    uint32_t number, run;
    struct log_part parts[256];
    size_t parts_count, payload_len;
    uint8_t payload[256 * 1024];
    uint64_t log_times_ms[3][RIG_ENTRIES_MAX]; /* by shard and index, after each recorded entry */
} rig;

static inline struct world *rig_world (uint32_t shard)
{
    return shard == 1 ? w : shard == 2 ? o : NULL;
}

static inline struct log_position rig_position (uint32_t shard)
{
    return (struct log_position){.index = rig_world (shard) != NULL ? rig_world (shard)->index : 1, .term = RIG_TERM};
}

static inline void rig_wait (uint64_t ms)
{
    w->now_ms += ms;
    o->now_ms += ms;
}

/* ---- the archiver */

static inline void rig_write_record (bool ends_round)
{
    struct backup_error error;
    const struct log_record header = {.cluster = rig.cluster,
        .shard_count = WORLD_SHARDS,
        .run = rig.run,
        .parts = rig.parts,
        .parts_count = rig.parts_count,
        .has_round = ends_round,
        .round = {.earliest_ms = w->now_ms < o->now_ms ? w->now_ms : o->now_ms,
            .latest_ms = w->now_ms < o->now_ms ? o->now_ms : w->now_ms}};
    assert_int_equal (archive_log_append (rig.log, header, bytes_of (rig.payload, rig.payload_len), &error), STATUS_OK);
    rig.parts_count = rig.payload_len = 0;
}

static inline void rig_round (void)
{
    rig_write_record (true);
    rig_wait (RIG_STEP_MS);
}

static inline const char *rig_path (enum archive_item_kind kind, uint32_t number, char path[BACKUP_PATH_BYTES])
{
    struct archive_item item = archive_item_make (kind, number, WORLD_START_MS);
    return archive_item_path (rig.dir, &item, path);
}

static inline void rig_next_file (bool new_run)
{
    char path[BACKUP_PATH_BYTES];
    struct backup_error error;
    archive_log_destroy (&rig.log);
    rig.number++;
    rig.run = new_run ? rig.number : rig.run;
    assert_int_equal (
        archive_log_create (rig_path (ARCHIVE_LOG, rig.number, path), rig.key, &rig.log, &error), STATUS_OK);
    for (uint32_t shard = 0; shard <= WORLD_SHARDS; shard++)
        rig.parts[rig.parts_count++] =
            (struct log_part){.shard = shard, .after = rig_position (shard), .last = rig_position (shard)};
    rig_write_record (false);
}

static inline bool rig_copy_row (void *to, struct bytes key, struct bytes value)
{
    state_put (to, key, value);
    return true;
}

/* A backup with the number of the open file, and the rounds after which it can be rewound. */
static inline void rig_backup (void)
{
    char path[BACKUP_PATH_BYTES];
    struct backup_writer *writer = NULL;
    struct backup_error error;
    rig_path (ARCHIVE_BACKUP, rig.number, path);
    assert_int_equal (backup_writer_new (path, WORLD_SHARDS, rig.key, &writer, &error), STATUS_OK);
    for (uint32_t shard = 0; shard <= WORLD_SHARDS; shard++) {
        struct replay replay;
        assert_int_equal (replay_init (&replay, &rig.cluster, shard, WORLD_SHARDS, &error), STATUS_OK);
        if (rig_world (shard) != NULL)
            state_scan (
                &rig_world (shard)->state, (struct bytes){0}, (struct bytes){0}, false, rig_copy_row, replay.state);
        replay.position = rig_position (shard);
        assert_int_equal (replay_write (&replay, writer, 1, &error), STATUS_OK);
        replay_close (&replay);
    }
    const struct backup_manifest manifest = {.cluster = rig.cluster, .nodes = 1, .version = BYTES_LITERAL ("")};
    assert_int_equal (backup_writer_finish (writer, manifest, &error), STATUS_OK);
    backup_writer_destroy (&writer);
    for (int round = 0; round < 3; round++)
        rig_round ();
}

/* ---- the shards */

static inline void rig_record (struct log_part part, struct bytes payload)
{
    assert_true (
        rig.parts_count < 256 && rig.payload_len + payload.len + ARCHIVE_ENTRY_HEAD_BYTES < sizeof rig.payload);
    part.last = rig_position ((uint32_t) part.shard);
    assert_true (part.last.index < RIG_ENTRIES_MAX);
    rig.log_times_ms[part.shard][part.last.index] = services_log_time (&rig_world ((uint32_t) part.shard)->state);
    part.bytes = archive_entry_write (&(struct archive_entry){RIG_TERM, payload}, rig.payload + rig.payload_len);
    rig.payload_len += part.bytes;
    rig.parts[rig.parts_count++] = part;
}

static inline void rig_apply (struct world *world, struct bytes command)
{
    struct log_part part = {.shard = world->config.shard, .after = rig_position (world->config.shard)};
    struct logged_entries logged = {.payloads = &command};
    if (services_rules (&world->state) >= RULES_4)
        logged_entries_of_command (
            &logged, &world->config, &world->state, command, world->index + 1, RIG_TERM, ENTRY_ROWS_BYTES_MAX);
    assert_int_equal (world_apply_payload (world, command), STATUS_OK);
    rig_wait (RIG_STEP_MS);
    if (rig.log != NULL)
        rig_record (part, logged.payloads[0]);
    logged_entries_close (&logged);
}

static inline void rig_send (
    struct world *world, uint32_t method, const struct principal *principal, struct bytes body, struct bytes prepared)
{
    uint8_t payload[8192];
    size_t len = 0;
    struct id request_id = world_id (world);
    assert_int_equal (services_encode_command (method_by_number (method), principal, &request_id, world->now_ms, body,
                          prepared, payload, sizeof payload, &len),
        STATUS_OK);
    rig_apply (world, bytes_of (payload, len));
    assert_int_equal (world->reply.status, STATUS_OK);
}

static inline void rig_call (
    struct world *world, uint32_t method, const struct principal *principal, const void *request, struct bytes prepared)
{
    uint8_t body[4096];
    size_t len = 0;
    assert_int_equal (codec_encode (method_by_number (method)->request, request, body, sizeof body, &len), STATUS_OK);
    rig_send (world, method, principal, bytes_of (body, len), prepared);
}

/* Delivers the next news and forgets them, as a leader does. False if there are none. */
static inline bool rig_deliver_news (struct world *from, struct world *to)
{
    struct txn_place place = {0};
    struct txn_follow_reply reply;
    struct txn_ask ask;
    uint8_t payload[64];
    size_t len = 0;
    uint64_t heard = 0;
    uint32_t told = 0;
    if (!machine_rules (&from->state)
             ->txn_news (&from->config, &from->state, to->config.shard, &place, &heard, &told, &arena, &ask))
        return false;
    rig_send (to, ask.method, &node, ask.body, (struct bytes){0});
    world_reply (to, &txn_follow_reply_type, &reply);
    if (reply.news_count > 0) {
        ask = txn_pass_on (from->config.shard, reply.news, reply.news_count, &arena);
        rig_send (from, ask.method, &node, ask.body, (struct bytes){0});
    }
    assert_int_equal (
        txn_encode_followed (to->config.shard, heard, from->now_ms, payload, sizeof payload, &len), STATUS_OK);
    rig_apply (from, bytes_of (payload, len));
    return true;
}

/* Has a wallet do the next step of one of the shard's payments. False if there is none. */
static inline bool rig_draw (struct world *from)
{
    struct pay_place place = {0};
    struct pay_ask ask;
    if (machine_rules (&from->state)->pay_asks (&from->config, &from->state, from->now_ms, &place, &arena, &ask, 1) ==
        0)
        return false;
    struct world *wallet = rig_world (ask.shard);
    rig_send (wallet, ask.method, &node, ask.body, (struct bytes){0});
    struct pay_ask report = pay_reported (&from->config, &ask, wallet->reply.body, &arena);
    rig_send (from, report.method, &node, report.body, (struct bytes){0});
    return true;
}

/* Lets the leaders work until nothing is left to do. */
static inline void rig_settle (void)
{
    do {
        arena_reset (&arena);
    } while (rig_deliver_news (w, o) || rig_deliver_news (o, w) || rig_draw (w) || rig_draw (o));
}

/* Replaces both shards by those of a backup, as a restore does, and lets them settle. */
static inline void rig_restore (const char *dir)
{
    struct backup *backup = NULL;
    struct backup_error error;
    archive_log_destroy (&rig.log);
    assert_int_equal (backup_open (dir, &backup, &error), STATUS_OK);
    for (uint32_t shard = 1; shard <= 2; shard++) {
        struct world *world = rig_world (shard);
        state_map_close (&world->map);
        state_map_init (&world->map);
        assert_int_equal (backup_load (backup, shard, &world->state, NULL, &error), STATUS_OK);
        world->index = backup_manifest (backup)->images[shard].index;
        if (rig.log_times_ms[shard][world->index] != 0) /* a patch builds on every entry, so none may be left out */
            assert_int_equal (services_log_time (&world->state), rig.log_times_ms[shard][world->index]);
        arena_reset (&arena);
        machine_rules (&world->state)->restored (&world->config, &world->state, world->index, &arena);
    }
    backup_close (&backup);
    rig_settle ();
}

#endif
