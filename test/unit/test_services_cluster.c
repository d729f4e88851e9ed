/* Replacing a node, as calls of the system shard. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include "node/placement/placement.h"
#include "schemas/generated/keyring.h"
#include "test/support/services_rig.h"

static struct world rig;
static const uint8_t hosted[2] = {1, 1}; /* shard 0 and the rig's one user shard */
static const struct id known = {{1}}, fresh = {{2}};

static int set_up (void **state)
{
    (void) state;
    rig_init (&rig, 0);
    return 0;
}

static int tear_down (void **state)
{
    (void) state;
    rig_check (&rig);
    world_close (&rig);
    return 0;
}

static enum status replace (uint64_t roles, uint64_t node)
{
    struct principal caller = world_principal (5, roles);
    struct replace_node_request request = {.node = node,
        .has_known_folder = true,
        .known_folder = known,
        .has_first_free = true,
        .first_free = 7,
        .has_hosted = true,
        .hosted = bytes_of (hosted, sizeof hosted)};
    return world_call (&rig, METHOD_NUMBER_CLUSTER_REPLACE_NODE, &caller, &request);
}

static enum status bind (uint64_t roles, uint64_t node, uint64_t first, const struct id *folder)
{
    struct principal caller = world_principal (5, roles);
    struct bind_folder_request request = {.node = node, .first_replica = first, .folder = *folder};
    return world_call (&rig, METHOD_NUMBER_CLUSTER_BIND_FOLDER, &caller, &request);
}

static enum status note (uint64_t roles, uint64_t shard, uint64_t phase)
{
    struct principal caller = world_principal (5, roles);
    struct placement_move move = {.shard = shard, .phase = phase};
    struct note_moves_request request = {.node = 2, .first_replica = 7, .moves = &move, .moves_count = 1};
    return world_call (&rig, METHOD_NUMBER_CLUSTER_NOTE_MOVES, &caller, &request);
}

static struct placement look (void)
{
    struct principal nobody = {.kind = PRINCIPAL_KIND_ANONYMOUS};
    struct placement_request request = {0};
    struct placement_reply reply;
    assert_int_equal (world_read (&rig, METHOD_NUMBER_CLUSTER_PLACEMENT, &nobody, &request), STATUS_OK);
    world_reply (&rig, &placement_reply_type, &reply);
    return reply.placement;
}

static void test_services_cluster__administrators_alone_replace (void **state)
{
    (void) state;
    uint64_t others = ROLE_CUSTOMER | ROLE_STAFF | ROLE_COURIER | ROLE_OPERATOR;
    assert_int_equal (replace (others, 2), STATUS_PERMISSION_DENIED);
    assert_true (rig_reason (&rig, "ADMIN_ONLY"));
    assert_int_equal (look ().epoch, PLACEMENT_EPOCH_FIRST);
    assert_int_equal (replace (ROLE_ADMIN, 2), STATUS_OK);
    assert_int_equal (bind (others, 2, 7, &fresh), STATUS_PERMISSION_DENIED);
    assert_int_equal (note (others, 0, PLACEMENT_PHASE_DONE), STATUS_PERMISSION_DENIED);
    assert_false (look ().nodes[0].has_folder);
    assert_int_equal (look ().running.phases.data[0], PLACEMENT_PHASE_WAITING);
}

static void test_services_cluster__from_the_first_word_to_the_last_move (void **state)
{
    (void) state;
    struct replace_node_reply reply;
    struct note_moves_reply noted;
    struct bytes record;
    assert_false (services_placement (&rig.state, &record));
    assert_int_equal (replace (ROLE_ADMIN, 2), STATUS_OK);
    world_reply (&rig, &replace_node_reply_type, &reply);
    assert_int_equal (reply.first_replica, 7);
    assert_int_equal (reply.moves, 2);
    assert_int_equal (reply.epoch, 2);
    assert_true (services_placement (&rig.state, &record));
    assert_int_equal (replace (ROLE_ADMIN, 3), STATUS_FAILED_PRECONDITION);
    assert_true (rig_reason (&rig, "REPLACING"));
    assert_int_equal (bind (ROLE_ADMIN, 2, 7, &known), STATUS_FAILED_PRECONDITION);
    assert_true (rig_reason (&rig, "FOLDER_REFUSED"));
    assert_int_equal (bind (ROLE_ADMIN, 2, 8, &fresh), STATUS_NOT_FOUND);
    assert_int_equal (bind (ROLE_ADMIN, 2, 7, &fresh), STATUS_OK);
    assert_int_equal (note (ROLE_ADMIN, 0, PLACEMENT_PHASE_DONE), STATUS_OK);
    world_reply (&rig, &note_moves_reply_type, &noted);
    assert_int_equal (noted.left, 1);
    assert_true (look ().has_running);
    assert_int_equal (note (ROLE_ADMIN, 1, PLACEMENT_PHASE_DONE), STATUS_OK);
    world_reply (&rig, &note_moves_reply_type, &noted);
    assert_int_equal (noted.left, 0);
    struct placement after = look ();
    assert_false (after.has_running);
    assert_int_equal (after.next_replica, 9);
    assert_true (id_equal (&after.nodes[0].folder, &fresh));
    assert_int_equal (note (ROLE_ADMIN, 1, PLACEMENT_PHASE_FILLING), STATUS_OK); /* late: changes nothing */
    assert_false (look ().has_running);
    assert_int_equal (replace (ROLE_ADMIN, 3), STATUS_OK);
    world_reply (&rig, &replace_node_reply_type, &reply);
    assert_int_equal (reply.first_replica, 9);
}

/* ---- joining and leaving */

static struct first_placement three_nodes (void)
{
    static const uint8_t places[6] = {1, 2, 3, 2, 3, 1};
    static struct placed_member members[3];
    for (uint64_t i = 0; i < 3; i++)
        members[i] = (struct placed_member){.node = i + 1,
            .state = STANDING_MEMBER,
            .client_endpoint = BYTES_LITERAL ("a"),
            .peer_endpoint = BYTES_LITERAL ("b"),
            .gossip_endpoint = BYTES_LITERAL ("c")};
    return (struct first_placement){
        .members = members, .members_count = 3, .replication = 3, .nodes = bytes_of (places, 6)};
}

static enum status join_in (uint64_t roles, uint8_t secret)
{
    static const uint8_t key[32];
    struct principal caller = world_principal (5, roles);
    struct join_request request = {.has_hash = true,
        .hash = {{secret}},
        .has_first = true,
        .first = three_nodes (),
        .client_endpoint = BYTES_LITERAL ("d"),
        .peer_endpoint = BYTES_LITERAL ("e"),
        .gossip_endpoint = BYTES_LITERAL ("f"),
        .public_key = bytes_of (key, sizeof key)};
    return world_call (&rig, METHOD_NUMBER_CLUSTER_JOIN, &caller, &request);
}

static enum status invite (uint64_t roles, uint8_t secret)
{
    struct principal caller = world_principal (5, roles);
    struct invite_request request = {.hash = {{secret}}, .for_ms = 60000};
    return world_call (&rig, METHOD_NUMBER_CLUSTER_INVITE, &caller, &request);
}

static void test_services_cluster__a_node_joins_once_by_an_invitation (void **state)
{
    (void) state;
    struct join_reply reply;
    assert_int_equal (invite (ROLE_OPERATOR, 9), STATUS_PERMISSION_DENIED);
    assert_int_equal (join_in (ROLE_ADMIN, 9), STATUS_UNAUTHENTICATED);
    assert_true (rig_reason (&rig, "NOT_INVITED"));
    assert_int_equal (invite (ROLE_ADMIN, 9), STATUS_OK);
    assert_int_equal (join_in (ROLE_CUSTOMER, 9), STATUS_PERMISSION_DENIED); /* the nodes alone speak for it */
    assert_int_equal (join_in (ROLE_ADMIN, 9), STATUS_OK);
    world_reply (&rig, &join_reply_type, &reply);
    assert_int_equal (reply.node, 4);
    assert_int_equal (look ().members_count, 4);
    assert_int_equal (join_in (ROLE_ADMIN, 9), STATUS_UNAUTHENTICATED);
    assert_true (rig_reason (&rig, "INVITATION_USED"));
}

static void test_services_cluster__a_node_leaves_if_enough_are_left (void **state)
{
    (void) state;
    struct principal caller = world_principal (5, ROLE_ADMIN);
    struct remove_node_request request = {.node = 4};
    assert_int_equal (invite (ROLE_ADMIN, 9), STATUS_OK);
    assert_int_equal (join_in (ROLE_ADMIN, 9), STATUS_OK);
    const struct id request_id = world_id (&rig);
    for (size_t down = 0; down < 2; down++) { /* the retry reaches a node that misses another one */
        struct remove_node_request sent = {
            .node = request.node, .has_down = down > 0, .down = &(uint64_t){2}, .down_count = down};
        assert_int_equal (
            world_call_as (&rig, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &caller, &request_id, &sent, (struct bytes){0}),
            STATUS_OK);
    }
    assert_false (look ().has_running); /* it never came */
    struct keep_node_request keep = {.node = 4};
    assert_int_equal (world_call (&rig, METHOD_NUMBER_CLUSTER_KEEP_NODE, &caller, &keep), STATUS_FAILED_PRECONDITION);
    assert_true (rig_reason (&rig, "HAS_LEFT"));
    request = (struct remove_node_request){.node = 1, .has_known_folder = true, .known_folder = known};
    assert_int_equal (
        world_call (&rig, METHOD_NUMBER_CLUSTER_REMOVE_NODE, &caller, &request), STATUS_FAILED_PRECONDITION);
    assert_true (rig_reason (&rig, "TOO_FEW_NODES"));
}

/* The system shard keeps the record; a cluster that is made from a backup has the keys of its own files. */
static void test_services_cluster__keys_change_by_admins_and_not_over_a_backup (void **state)
{
    (void) state;
    struct bytes stored;
    struct change_keyring_request request = {.step = KEYRING_STEP_FORBID, .has_node = true, .node = 2};
    struct principal user = world_principal (5, ROLE_CUSTOMER), admin = world_principal (5, ROLE_ADMIN);
    assert_int_equal (
        world_call (&rig, METHOD_NUMBER_CLUSTER_CHANGE_KEYRING, &user, &request), STATUS_PERMISSION_DENIED);
    assert_false (services_keyring (&rig.state, &stored));
    assert_int_equal (world_call (&rig, METHOD_NUMBER_CLUSTER_CHANGE_KEYRING, &admin, &request), STATUS_OK);
    assert_true (services_keyring (&rig.state, &stored));
    request.step = KEYRING_STEP_END_SECRET;
    assert_int_equal (world_call (&rig, METHOD_NUMBER_CLUSTER_CHANGE_KEYRING, &admin, &request), STATUS_OK);
    struct placement none = placement_none ();
    services_placement_put (&rig.state, &none);
    assert_false (services_keyring (&rig.state, &stored));
}

static void test_services_cluster__a_replacement_goes_on_while_log_time_lags (void **state)
{
    (void) state;
    struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    struct principal admin = world_principal (5, ROLE_ADMIN);
    struct bind_folder_request request = {.node = 2, .first_replica = 7, .folder = fresh};
    struct id id = id_make (rig.now_ms + 3600000, 0, 1);
    const struct bytes none = {0};
    assert_int_equal (replace (ROLE_ADMIN, 2), STATUS_OK);
    assert_int_equal (
        world_call_as (&rig, METHOD_NUMBER_CLUSTER_BIND_FOLDER, &admin, &id, &request, none), STATUS_INVALID_ARGUMENT);
    assert_true (rig_reason (&rig, "REQUEST_FROM_FUTURE"));
    assert_int_equal (world_call_as (&rig, METHOD_NUMBER_CLUSTER_BIND_FOLDER, &node, &id, &request, none), STATUS_OK);
}

static void test_services_cluster__stores_no_refusal_that_asks_for_a_retry (void **state)
{
    (void) state;
    const struct principal admin = world_admin ();
    const struct id id = world_id (&rig);
    const struct bytes none = {0};
    uint64_t down = 3;
    struct set_replication_request request = {.has_groups = true,
        .groups = true,
        .has_first = true,
        .first = three_nodes (),
        .has_down = true,
        .down = &down,
        .down_count = 1};
    assert_int_equal (
        world_call_as (&rig, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &admin, &id, &request, none), STATUS_UNAVAILABLE);
    request.has_down = false;
    request.down_count = 0;
    assert_int_equal (
        world_call_as (&rig, METHOD_NUMBER_CLUSTER_SET_REPLICATION, &admin, &id, &request, none), STATUS_OK);
}

int main (void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown (
            test_services_cluster__keys_change_by_admins_and_not_over_a_backup, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_cluster__administrators_alone_replace, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_services_cluster__from_the_first_word_to_the_last_move, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_cluster__a_node_joins_once_by_an_invitation, set_up, tear_down),
        cmocka_unit_test_setup_teardown (test_services_cluster__a_node_leaves_if_enough_are_left, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_services_cluster__a_replacement_goes_on_while_log_time_lags, set_up, tear_down),
        cmocka_unit_test_setup_teardown (
            test_services_cluster__stores_no_refusal_that_asks_for_a_retry, set_up, tear_down),
    };
    return cmocka_run_group_tests (tests, NULL, NULL);
}
