/* A placement record that nodes join and leave, stored and checked after every step. Include it after cmocka.h. */
#ifndef MAITRED_TEST_SUPPORT_PLACEMENT_RIG_H
#define MAITRED_TEST_SUPPORT_PLACEMENT_RIG_H

#include <stdio.h>
#include <string.h>

#include "node/placement/placement_rows.h"

#define SHARDS 64
#define MINUTE_MS 60000

static uint64_t memory[1 << 20];
static struct arena arena;
static struct placement record;
static uint32_t shards;
static uint64_t now_ms;
static uint8_t owner[1 << 20]; /* by replica id: the node that had it first */

/* As the state has it between two entries: encoded and read back. */
static inline void store (void)
{
    static uint8_t bytes[PLACEMENT_ENCODED_MAX];
    size_t len;
    assert_true (placement_valid (&record, shards));
    placement_check (&record, shards);
    assert_int_equal (codec_encode (&placement_type, &record, bytes, sizeof bytes, &len), STATUS_OK);
    arena_reset (&arena);
    uint8_t *copy = arena_copy (&arena, bytes, len);
    assert_int_equal (
        codec_decode (&placement_type, bytes_of (copy, len), CODEC_STRICT, &arena, &record, NULL), STATUS_OK);
    for (uint32_t shard = 0; shard <= shards && record.has_rows; shard++) {
        struct placement_row row;
        placement_row_get (&record, shards, shard, &row);
        for (uint32_t i = 0; i < row.count; i++) {
            assert_true (owner[row.wanted[i].replica] == 0 || owner[row.wanted[i].replica] == row.wanted[i].node);
            owner[row.wanted[i].replica] = (uint8_t) row.wanted[i].node;
        }
    }
}

static inline struct first_placement founded (uint32_t nodes, uint32_t replication, const char *const *zones)
{
    static struct placed_member members[16];
    static uint8_t places[1001 * 7];
    static char texts[16][32];
    uint32_t width = nodes < replication ? nodes : replication;
    for (uint32_t i = 0; i < nodes; i++) {
        snprintf (texts[i], sizeof texts[i], "tcp://10.0.0.%u:1", i + 1);
        struct bytes text = bytes_text (texts[i]);
        members[i] = (struct placed_member){.node = i + 1,
            .state = STANDING_MEMBER,
            .client_endpoint = text,
            .peer_endpoint = text,
            .gossip_endpoint = text};
        if (zones != NULL) {
            members[i].has_zone = true;
            members[i].zone = bytes_text (zones[i]);
        }
    }
    for (uint32_t shard = 0; shard <= shards; shard++) {
        for (uint32_t i = 0; i < width; i++)
            places[shard * width + i] = (uint8_t) (1 + (shard + i) % nodes);
    }
    return (struct first_placement){.members = members,
        .members_count = nodes,
        .replication = replication,
        .nodes = bytes_of (places, (size_t) (shards + 1) * width)};
}

static struct first_placement first;

static inline struct placement_row row_of (uint32_t shard)
{
    struct placement_row row;
    placement_row_get (&record, shards, shard, &row);
    return row;
}

static inline void set_up_with (uint32_t nodes, uint32_t replication, uint32_t shard_count)
{
    arena_init (&arena, memory, sizeof memory);
    memset (owner, 0, sizeof owner);
    shards = shard_count;
    record = placement_none ();
    now_ms = 1000000;
    first = founded (nodes, replication, NULL);
}

static inline int set_up (void **state)
{
    (void) state;
    set_up_with (3, 3, SHARDS);
    return 0;
}

static inline enum placement_verdict invite (uint8_t secret, uint64_t for_ms)
{
    struct invite_request request = {.hash = {{secret, 1}}, .for_ms = for_ms};
    enum placement_verdict verdict = placement_invite (&record, &request, now_ms, &arena);
    store ();
    return verdict;
}

static inline enum placement_verdict join_in (uint8_t secret, const char *zone)
{
    static uint8_t key[32];
    static char text[32];
    static unsigned serial;
    snprintf (text, sizeof text, "tcp://10.0.1.%u:1", serial++);
    struct join_request request = {.has_hash = true,
        .hash = {{secret, 1}},
        .has_first = true,
        .first = first,
        .client_endpoint = bytes_text (text),
        .peer_endpoint = bytes_text (text),
        .gossip_endpoint = bytes_text (text),
        .has_zone = zone != NULL,
        .public_key = bytes_of (key, sizeof key)};
    if (zone != NULL)
        request.zone = bytes_text (zone);
    enum placement_verdict verdict = placement_join (&record, &request, shards, now_ms, &arena);
    store ();
    return verdict;
}

static inline enum placement_verdict leave (uint64_t node)
{
    struct remove_node_request request = {
        .node = node, .has_known_folder = true, .known_folder = {{(uint8_t) node}}, .has_first = true, .first = first};
    enum placement_verdict verdict = placement_remove (&record, &request, shards, now_ms, &arena);
    store ();
    return verdict;
}

/* All its moves are made, and what left them is dropped. */
static inline uint32_t finish (bool folder)
{
    uint64_t node = record.running.node, change = record.running.first_replica;
    uint32_t moves, done;
    placement_count (&record, &moves, &done);
    if (folder)
        assert_int_equal (placement_bind (&record, node, change, &(struct id){{(uint8_t) node}}), STATUS_OK);
    for (uint32_t shard = 0; shard <= shards && record.has_running; shard++) {
        struct placement_move move = {.shard = shard, .phase = PLACEMENT_PHASE_DONE};
        struct note_moves_request request = {
            .node = node, .first_replica = change, .moves = &move, .moves_count = 1, .has_ended = true, .ended = true};
        placement_note (&record, &request, &arena);
        store ();
    }
    assert_false (record.has_running);
    return moves;
}

static inline uint32_t grow (const char *zone)
{
    assert_int_equal (invite (7, MINUTE_MS), PLACEMENT_FINE);
    assert_int_equal (join_in (7, zone), PLACEMENT_FINE);
    uint32_t moves = finish (true);
    record.invitations_count = 0;
    record.has_invitations = false;
    return moves;
}

static inline void loads (uint32_t *most, uint32_t *least, uint32_t *most_led, uint32_t *least_led)
{
    uint32_t load[256] = {0}, leads[256] = {0};
    for (uint32_t shard = 0; shard <= shards; shard++) {
        struct placement_row row;
        placement_row_get (&record, shards, shard, &row);
        assert_int_equal (row.leaves.node, 0);
        leads[row.wanted[0].node]++;
        for (uint32_t i = 0; i < row.count; i++)
            load[row.wanted[i].node]++;
    }
    *most = *most_led = 0;
    *least = *least_led = UINT32_MAX;
    for (size_t i = 1; i <= record.members_count; i++) {
        if (record.members[i - 1].state == STANDING_LEFT) {
            assert_int_equal (load[i], 0);
            continue;
        }
        *most = load[i] > *most ? load[i] : *most;
        *least = load[i] < *least ? load[i] : *least;
        *most_led = leads[i] > *most_led ? leads[i] : *most_led;
        *least_led = leads[i] < *least_led ? leads[i] : *least_led;
    }
}

static inline void assert_even (uint32_t slack)
{
    uint32_t most, least, most_led, least_led;
    loads (&most, &least, &most_led, &least_led);
    if (most - least > slack || most_led - least_led > slack + 2)
        fail_msg ("%zu members hold %u to %u replicas and lead %u to %u", record.members_count, least, most, least_led,
            most_led);
}

#endif
