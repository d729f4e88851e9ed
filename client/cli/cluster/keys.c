/* maitre node forbid N, node rekey N, cluster rotate-secret: keys and the cluster's secret are changed while it serves. The nodes do the
 * work; these begin it and look. */
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/keyring.h"

#define LOOK_MS 250
#define WAIT_S 60
#define ASK_MS 1000
#define RING_WAIT_MS 5000
#define RING_PAUSE_MS 20

struct change {
    struct cli *cli;
    struct maitre *client;
    struct change_keys_request request;
    struct keyring_reply *now; /* the last look */
    uint32_t informed;         /* a node that has the newest record, if some other node has not */
    uint64_t deadline_ms;
    bool watched;
};

static int help (const char *text, bool asked)
{
    fputs (text, asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static enum maitre_status ask (const struct change *change, uint32_t method, const void *request, void **value)
{
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node =
        change->cli->node == 0 && method == METHOD_NUMBER_CLUSTER_CHANGE_KEYS ? change->informed : change->cli->node;
    return cli_ask (change->client, method, request, &options, value);
}

/* Meanwhile the library hears which keys are new, and keeps them beside the client file. */
static void wait_a_little (const struct change *change)
{
    uint64_t now_ms = cli_clock_ms (CLOCK_MONOTONIC), until_ms = now_ms + LOOK_MS;
    for (; now_ms < until_ms; now_ms = cli_clock_ms (CLOCK_MONOTONIC)) {
        if (maitre_process (change->client, (int) (until_ms - now_ms)) < 0)
            return;
    }
}

/* False: the cluster could not say. */
static bool look (struct change *change)
{
    struct keyring_request request = {.has_known = false};
    free (change->now);
    change->now = NULL;
    return ask (change, METHOD_NUMBER_CLUSTER_KEYRING, &request, (void **) &change->now) == MAITRE_OK;
}

static bool is_forbidden (const struct keyring *record, uint64_t node)
{
    for (size_t i = 0; i < record->nodes_count; i++) {
        if (record->nodes[i].node == node)
            return record->nodes[i].has_forbidden;
    }
    return false;
}

/* Each node answers from its own copy of the key record, and a node that is cut off has an old one. A change based on
 * that copy would be taken for a repetition and reported as done, so this asks all nodes and keeps the newest. */
static bool look_for_newest (struct change *change)
{
    struct members_request members_request = {0};
    struct keyring_request request = {.has_known = false};
    struct members_reply *members = NULL;
    struct maitre_call_options options;
    uint32_t informed = 0;
    bool differ = false;
    if (!look (change) ||
        ask (change, METHOD_NUMBER_CLUSTER_MEMBERS, &members_request, (void **) &members) != MAITRE_OK)
        return false;
    maitre_call_options_init (&options);
    options.deadline_ms = ASK_MS;
    for (size_t i = 0; i < members->nodes_count; i++) {
        struct keyring_reply *there = NULL;
        options.node = (uint32_t) members->nodes[i].node;
        if (is_forbidden (&change->now->keyring, options.node)) {
            differ = true; /* and it must not be shown the caller's token */
            continue;
        }
        if (cli_ask (change->client, METHOD_NUMBER_CLUSTER_KEYRING, &request, &options, (void **) &there) != MAITRE_OK)
            continue;
        differ = differ || there->keyring.number != change->now->keyring.number;
        if (there->keyring.number < change->now->keyring.number || is_forbidden (&there->keyring, options.node)) {
            free (there);
            continue;
        }
        free (change->now);
        change->now = there;
        informed = options.node;
    }
    change->informed = differ ? informed : 0;
    free (members);
    return true;
}

static int begin (struct change *change)
{
    struct change_keys_reply *reply = NULL;
    bool fine = ask (change, METHOD_NUMBER_CLUSTER_CHANGE_KEYS, &change->request, (void **) &reply) == MAITRE_OK;
    free (reply);
    return fine ? CLI_OK : cli_failed (change->cli, maitre_error (change->client));
}

static const struct node_keys *row_of (const struct change *change)
{
    const struct keyring *record = &change->now->keyring;
    for (size_t i = 0; i < record->nodes_count; i++) {
        if (record->nodes[i].node == change->request.node)
            return &record->nodes[i];
    }
    return NULL;
}

/* One node's number as the only word. */
static bool take_node (struct cli *cli, struct change *change)
{
    char *end = NULL;
    if (cli->argc == 1)
        change->request.node = strtoull (cli->argv[0], &end, 10);
    change->request.has_node = true;
    return end != NULL && *end == '\0' && change->request.node >= 1 && change->request.node <= 255;
}

static bool take_waiting (struct cli *cli, struct change *change)
{
    bool bad = false;
    change->watched = !cli_take_flag (cli, "--no-wait");
    change->deadline_ms =
        cli_clock_ms (CLOCK_MONOTONIC) + 1000 * cli_take_number (cli, "--wait", WAIT_S, 1, 1000000, &bad);
    return !bad;
}

static int end (struct change *change, int code)
{
    free (change->now);
    maitre_destroy (&change->client);
    return code;
}

/* ---- forbid */

static const char forbid_help[] = "maitre node forbid NODE [--undo] [options]\n\n"
                                  "Blocks the key of a machine that was stolen or is otherwise out of your\n"
                                  "control. Within a second all nodes refuse its key and close its connections,\n"
                                  "and treat it as switched off. Clients stop calling it. The machine also had\n"
                                  "the cluster secret, so run maitre cluster rotate-secret next. Requires the\n"
                                  "admin role.\n\n"
                                  "  --undo  accept the node's key again\n\n"
                                  "Example: maitre node forbid 3\n";

/* The ring of one node, or with 0 of any. It is asked for without a token. NULL: no answer. */
static struct ring_reply *ask_ring (const struct change *change, uint32_t node, uint32_t deadline_ms)
{
    struct ring_request request = {0};
    struct ring_reply *ring = NULL;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.token = "";
    options.node = node;
    options.deadline_ms = deadline_ms;
    return cli_ask (change->client, METHOD_NUMBER_CLUSTER_RING, &request, &options, (void **) &ring) == MAITRE_OK
               ? ring
               : NULL;
}

/* The machine that is about to be forbidden must not be the one that is asked to do it. 0: no other node answers. */
static uint32_t find_other_node (const struct change *change)
{
    struct ring_reply *ring = ask_ring (change, 0, 0);
    uint32_t found = 0;
    for (int pass = 0; pass < 2; pass++) { /* first those that are said to be alive */
        for (size_t i = 0; ring != NULL && found == 0 && i < ring->nodes_count; i++) {
            const struct cluster_node *node = &ring->nodes[i];
            if (node->node == change->request.node || node->has_forbidden ||
                (node->state == NODE_STATE_ALIVE) != (pass == 0))
                continue;
            struct ring_reply *there = ask_ring (change, (uint32_t) node->node, pass == 0 ? 0 : ASK_MS);
            found = there != NULL ? (uint32_t) node->node : 0;
            free (there);
        }
    }
    free (ring);
    return found;
}

/* The library saves what a ring says beside the client file, so the next command knows it from its first moment. */
static void await_ring (const struct change *change, bool forbidden)
{
    uint32_t asked = change->cli->node != 0 ? change->cli->node : change->informed;
    uint64_t until_ms = cli_clock_ms (CLOCK_MONOTONIC) + RING_WAIT_MS;
    for (bool known = asked == 0 || asked == change->request.node;
         !known && cli_clock_ms (CLOCK_MONOTONIC) < until_ms;) {
        struct ring_reply *ring = ask_ring (change, asked, ASK_MS);
        known = ring != NULL;
        for (size_t i = 0; ring != NULL && i < ring->nodes_count; i++) {
            if (ring->nodes[i].node == change->request.node)
                known = ring->nodes[i].has_forbidden == forbidden;
        }
        free (ring);
        if (!known)
            cli_pause_ms (RING_PAUSE_MS);
    }
}

int cli_node_forbid (struct cli *cli)
{
    struct change change = {.cli = cli};
    bool undo = cli_take_flag (cli, "--undo");
    int code = CLI_OK;
    if (cli->help || !take_node (cli, &change))
        return help (forbid_help, cli->help);
    change.request.word = undo ? KEY_WORD_ALLOW : KEY_WORD_FORBID;
    change.client = cli_client (cli, 1, &code);
    if (change.client == NULL)
        return code;
    change.informed = cli->node == 0 ? find_other_node (&change) : 0;
    code = begin (&change);
    if (code == CLI_OK)
        await_ring (&change, !undo);
    if (code == CLI_OK && cli->json)
        cli_print_json (json_pack ("{s:I, s:b}", "node", (json_int_t) change.request.node, "forbidden", !undo));
    else if (code == CLI_OK)
        printf (undo ? "node %u may speak again\n"
                     : "node %u is not heard any more; it knows the cluster's secret, so change that as well:\n"
                       "maitre cluster rotate-secret\n",
            (unsigned) change.request.node);
    return end (&change, code);
}

/* ---- rekey */

static const char rekey_help[] = "maitre node rekey NODE [--wait SECONDS] [--no-wait] [options]\n\n"
                                 "The node generates a new key pair and restarts gracefully with it. Its old\n"
                                 "key is then refused. Running clients are notified of the new key. Requires\n"
                                 "the admin role. The restart waits until the node may stop.\n\n"
                                 "  --wait SECONDS  how long to wait for completion (default: 60); the\n"
                                 "                  operation continues afterwards\n"
                                 "  --no-wait       start the operation and return at once\n\n"
                                 "Exit codes: 0 done (with --no-wait: started); 4 refused; 6 not finished yet\n\n"
                                 "Example: maitre node rekey 2\n";

static bool has_changed (const struct change *change, const uint8_t *before)
{
    const struct node_keys *row = row_of (change);
    return row != NULL && row->has_key && !row->has_next && memcmp (row->key.data, before, row->key.len) != 0;
}

/* Once every node has a new key the client file alone opens no door. */
static bool can_keep (const struct cli *cli)
{
    const char *file = cli->cluster_file != NULL ? cli->cluster_file : getenv ("MAITRE_CLUSTER");
    const char *slash = file == NULL ? NULL : strrchr (file, '/');
    char folder[4096] = ".";
    if (slash != NULL)
        snprintf (folder, sizeof folder, "%.*s/", (int) (slash - file), file);
    return file == NULL || access (folder, W_OK) == 0;
}

/* Gossip may call the node shut down for a second after its restart. */
static bool is_back (const struct change *change)
{
    struct members_reply *members = NULL;
    bool alive = false, answered = ask (change, METHOD_NUMBER_CLUSTER_MEMBERS, &(struct members_request){0},
                                       (void **) &members) == MAITRE_OK;
    for (size_t i = 0; answered && i < members->nodes_count; i++)
        alive =
            alive || (members->nodes[i].node == change->request.node && members->nodes[i].state == NODE_STATE_ALIVE);
    free (members);
    return alive;
}

static int rekey (struct change *change)
{
    uint8_t before[32] = {0};
    bool over = false;
    if (!look_for_newest (change))
        return cli_failed (change->cli, maitre_error (change->client));
    const struct node_keys *row = row_of (change);
    if (row != NULL && row->has_key)
        memcpy (before, row->key.data, sizeof before);
    int code = begin (change);
    while (code == CLI_OK && change->watched && !over && cli_clock_ms (CLOCK_MONOTONIC) < change->deadline_ms) {
        wait_a_little (change);
        over = look (change) && has_changed (change, before) && is_back (change);
    }
    if (code == CLI_OK && change->watched && !over)
        return cli_complain (CLI_UNAVAILABLE,
            "node %u has not changed its key yet; it goes on by itself as soon as it runs and reaches the others, and "
            "may stop (maitre node may-stop)",
            (unsigned) change->request.node);
    if (code == CLI_OK && change->cli->json)
        cli_print_json (json_pack ("{s:I, s:b}", "node", (json_int_t) change->request.node, "over", over));
    else if (code == CLI_OK)
        printf (over ? "node %u has a new key, and the old one is refused\n" : "node %u changes its key\n",
            (unsigned) change->request.node);
    return code;
}

int cli_node_rekey (struct cli *cli)
{
    struct change change = {.cli = cli, .request = {.word = KEY_WORD_RENEW_KEY}};
    bool good = take_waiting (cli, &change);
    int code = CLI_OK;
    if (cli->help || !good || !take_node (cli, &change))
        return help (rekey_help, cli->help);
    if (!can_keep (cli))
        return cli_complain (CLI_FAILED, "the new key is kept beside the client file, and nobody may write there: copy "
                                         "that file into a folder of yours, "
                                         "and name it with --cluster");
    change.client = cli_client (cli, 1, &code);
    return change.client == NULL ? code : end (&change, rekey (&change));
}

/* ---- rotate-secret */

static const char rotate_help[] = "maitre cluster rotate-secret [--end-old] [--wait SECONDS] [--no-wait]\n"
                                  "    [options]\n\n"
                                  "Replaces the cluster secret. Once every node has the new secret, it signs\n"
                                  "all new tokens; the rotation waits for nodes that are down. Nobody is logged\n"
                                  "out, because tokens signed with the old secret stay valid until they expire.\n"
                                  "Requires the admin role.\n\n"
                                  "  --end-old       revoke all tokens signed with the old secret, including\n"
                                  "                  API keys and admin.token, and the former secrets of\n"
                                  "                  webhooks. Use it after a theft, once every program and\n"
                                  "                  every receiver of webhooks has a new one\n"
                                  "  --wait SECONDS  how long to wait for completion (default: 60); the\n"
                                  "                  operation continues afterwards\n"
                                  "  --no-wait       start the operation and return at once\n\n"
                                  "Exit codes: 0 done (with --no-wait: started); 4 refused; 6 not finished yet\n\n"
                                  "Example: maitre cluster rotate-secret\n";

#define ENDED_WITH_SECRET                                                                                              \
    "  - API keys and admin.token files from before the rotation, even if they are\n"                                  \
    "    not listed as revoked: run maitred setup --new-keys on EVERY machine, and\n"                                  \
    "    give other programs new keys\n"                                                                               \
    "  - the former secrets of webhooks: give each receiver its new one from\n"                                        \
    "    maitre hook list\n"                                                                                           \
    "  - sessions not renewed since the rotation: their users log in again"

static int say_awaited (const struct change *change)
{
    const struct keyring *record = &change->now->keyring;
    char nodes[1024] = "";
    size_t len = 0;
    for (size_t i = 0; i < record->awaited_count && len < sizeof nodes - 16; i++)
        len += (size_t) snprintf (
            nodes + len, sizeof nodes - len, "%s%u", i == 0 ? "" : ", ", (unsigned) record->awaited[i]);
    return cli_complain (CLI_UNAVAILABLE,
        "the former secret still signs: node%s %s must get the new one first; start what is down, and if a machine is "
        "lost: "
        "maitre node forbid N",
        record->awaited_count == 1 ? "" : "s", nodes);
}

static bool is_rotated (const struct change *change, const struct keyring *record)
{
    return (change->request.word == KEY_WORD_END_SECRET ? record->oldest : record->signs) >= change->request.secret;
}

/* A node hears of the change a little later than others, and would still give out or accept tokens of the former secret.
 * One that does not answer does neither. */
static bool is_rotated_everywhere (const struct change *change)
{
    struct members_request members_request = {0};
    struct keyring_request request = {.has_known = false};
    struct members_reply *members = NULL;
    struct keyring_reply *there = NULL;
    struct maitre_call_options options;
    bool everywhere = ask (change, METHOD_NUMBER_CLUSTER_MEMBERS, &members_request, (void **) &members) == MAITRE_OK;
    maitre_call_options_init (&options);
    options.deadline_ms = ASK_MS;
    for (size_t i = 0; everywhere && i < members->nodes_count; i++) {
        options.node = (uint32_t) members->nodes[i].node;
        if (members->nodes[i].state == NODE_STATE_ALIVE && !members->nodes[i].has_forbidden &&
            cli_ask (change->client, METHOD_NUMBER_CLUSTER_KEYRING, &request, &options, (void **) &there) == MAITRE_OK)
            everywhere = is_rotated (change, &there->keyring);
        free (there);
        there = NULL;
    }
    free (members);
    return everywhere;
}

static int rotate (struct change *change)
{
    if (!look_for_newest (change))
        return cli_failed (change->cli, maitre_error (change->client));
    bool ends = change->request.word == KEY_WORD_END_SECRET;
    change->request.has_secret = !ends;
    change->request.secret = change->now->keyring.secret + !ends;
    int code = begin (change);
    bool over = ends && (!change->watched || (code == CLI_OK && is_rotated_everywhere (change)));
    while (code == CLI_OK && change->watched && !over && cli_clock_ms (CLOCK_MONOTONIC) < change->deadline_ms) {
        wait_a_little (change);
        over = look (change) && is_rotated (change, &change->now->keyring) && is_rotated_everywhere (change);
    }
    if (code != CLI_OK)
        return code;
    if (ends && !over)
        return cli_complain (CLI_UNAVAILABLE,
            "the former secret has ended, but a node may not know yet and still accept its tokens: see maitre status");
    if (change->watched && !over)
        return change->now != NULL
                   ? say_awaited (change)
                   : cli_complain (CLI_UNAVAILABLE, "the cluster does not say how far it is: ask again");
    if (change->cli->json)
        cli_print_json (json_pack ("{s:b}", "over", over));
    else
        puts (ends   ? "tokens of the former secret count no more. From now on, these fail:\n" ENDED_WITH_SECRET
              : over ? "a new secret signs; tokens of the former one count until they end.\n"
                       "If it had leaked, run maitre cluster rotate-secret --end-old. First replace\n"
                       "what that will break:\n" ENDED_WITH_SECRET
                     : "the nodes get a new secret");
    return CLI_OK;
}

int cli_cluster_rotate (struct cli *cli)
{
    struct change change = {.cli = cli};
    bool ends = cli_take_flag (cli, "--end-old"), good = take_waiting (cli, &change);
    int code = CLI_OK;
    if (cli->help || !good || cli->argc != 0)
        return help (rotate_help, cli->help);
    change.request.word = ends ? KEY_WORD_END_SECRET : KEY_WORD_RENEW_SECRET;
    change.client = cli_client (cli, 1, &code);
    return change.client == NULL ? code : end (&change, rotate (&change));
}
