/* maitre node invite: a text by which one machine may join the cluster. Its secret is made here, and the cluster gets the hash. */
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <sodium.h>
#include <zmq.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"
#include "schemas/generated/placement.h"
#include "schemas/runtime/checksum.h"

#define FOR_MS 900000
#define FOR_MS_MAX 604800000
#define NODES_MAX 3
#define REPLACES_VERSION 3 /* an older cluster refuses the invitation, and must then be left as it was */
#define CHECK_BYTES 4
#define TEXT_BYTES 2048
#define LINE_BYTES 512

struct node_contact {
    char endpoint[97], key[41];
};

static int help (bool asked)
{
    fputs ("maitre node invite [--for 15m] [--replaces NODE] [options]\n\n"
           "Prints the command with which a new machine joins this cluster. The\n"
           "invitation works once, for a limited time. Anyone who has it can become an\n"
           "administrator, so keep it secret. Requires the admin role.\n\n"
           "  --for            how long it is valid, such as 2h; at most a week\n"
           "                   (default: 15m)\n"
           "  --replaces NODE  the new machine takes the place of this node, which is lost\n"
           "                   for good, and may have its address. The lost node's data\n"
           "                   folder is refused from now on; maitre node keep undoes that\n"
           "                   until the invitation is used\n\n"
           "Example: maitre node invite --for 1h\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* ---- whom the newcomer can ask */

/* Its key may have changed since the file was written. */
static bool is_alive (const struct members_reply *members, struct node_contact *contact)
{
    for (size_t i = 0; i < members->nodes_count; i++) {
        const struct cluster_node *node = &members->nodes[i];
        if (node->state != NODE_STATE_ALIVE || !bytes_equal (node->client_endpoint, bytes_text (contact->endpoint)))
            continue;
        if (node->has_public_key)
            zmq_z85_encode (contact->key, node->public_key.data, node->public_key.len);
        return true;
    }
    return false;
}

/* The clients' file has the clients' key as well. */
static size_t read_file (
    const char *path, const struct members_reply *members, struct node_contact *contacts, char secret[41])
{
    char line[LINE_BYTES], public_key[41];
    size_t count = 0;
    FILE *file = fopen (path, "re");
    while (file != NULL && fgets (line, sizeof line, file) != NULL) {
        struct node_contact *contact = &contacts[count];
        sscanf (line, "client-key %40s %40s", public_key, secret);
        if (count < NODES_MAX && sscanf (line, "node %*[0-9] %96s %40s", contact->endpoint, contact->key) == 2 &&
            is_alive (members, contact))
            count++;
    }
    if (file != NULL)
        fclose (file);
    return count;
}

/* Adds live nodes until there are enough contacts: the client file may be older than all of them. */
static size_t add_members (const struct members_reply *members, struct node_contact *contacts, size_t count)
{
    for (size_t i = 0; i < members->nodes_count && count < NODES_MAX; i++) {
        struct bytes endpoint = members->nodes[i].client_endpoint;
        bool known = false;
        for (size_t k = 0; k < count; k++)
            known = known || bytes_equal (endpoint, bytes_text (contacts[k].endpoint));
        contacts[count] = (struct node_contact){.key = ""};
        snprintf (contacts[count].endpoint, sizeof contacts->endpoint, "%.*s", (int) endpoint.len,
            (const char *) endpoint.data);
        count += !known && is_alive (members, &contacts[count]);
    }
    return count;
}

/* ---- the text */

static bool write_text (const struct id *secret, const struct id *cluster, const struct node_contact *contacts,
    size_t count, const char *client_secret, char text[TEXT_BYTES])
{
    struct invitation_node nodes[NODES_MAX] = {{.has_public_key = false}};
    uint8_t bytes[TEXT_BYTES / 2];
    size_t len;
    for (size_t i = 0; i < count; i++) {
        nodes[i].endpoint = bytes_text (contacts[i].endpoint);
        nodes[i].has_public_key = strlen (contacts[i].key) == 40;
        nodes[i].public_key = bytes_text (contacts[i].key);
    }
    struct invitation_text invitation = {.secret = *secret,
        .cluster = *cluster,
        .nodes = nodes,
        .nodes_count = count,
        .has_client_secret = client_secret[0] != '\0',
        .client_secret = bytes_text (client_secret)};
    if (codec_encode (&invitation_text_type, &invitation, bytes, sizeof bytes - CHECK_BYTES, &len) != STATUS_OK)
        return false;
    bytes_put_u32 (bytes + len, (uint32_t) checksum64 (len, bytes_of (bytes, len)));
    memcpy (text, "mj1.", 4);
    return sodium_bin2base64 (
               text + 4, TEXT_BYTES - 4, bytes, len + CHECK_BYTES, sodium_base64_VARIANT_URLSAFE_NO_PADDING) != NULL;
}

static int print (const struct cli *cli, const char *text, uint64_t expires_ms)
{
    time_t end = (time_t) (expires_ms / 1000);
    struct tm local;
    char until[32];
    if (cli->json) {
        cli_print_json (json_pack ("{s:s, s:I}", "invitation", text, "expires_ms", (json_int_t) expires_ms));
        return CLI_OK;
    }
    strftime (until, sizeof until, "%H:%M on %d %b", localtime_r (&end, &local));
    printf ("On the new machine:\n\nmaitred join %s --data /var/lib/maitred\n\n"
            "Works once, until %s. Whoever has it can become administrator.\n"
            "With the Debian packages, use this instead: sudo maitred setup --invite\n",
        text, until);
    return CLI_OK;
}

/* The cluster gives a node's place away only while it is waiting for that node's replacement. */
static enum maitre_status begin_replacement (
    struct maitre *client, const struct maitre_call_options *options, uint64_t node)
{
    struct replace_node_request request = {.node = node};
    struct replace_node_reply *reply = NULL;
    enum maitre_status status =
        cli_ask (client, METHOD_NUMBER_CLUSTER_REPLACE_NODE, &request, options, (void **) &reply);
    free (reply);
    return status;
}

static int invite (struct cli *cli, struct maitre *client, uint64_t for_ms, uint64_t replaces)
{
    struct node_contact contacts[NODES_MAX + 1] = {{.key = ""}};
    char client_secret[41] = "", text[TEXT_BYTES];
    const char *file = cli->cluster_file != NULL ? cli->cluster_file : getenv ("MAITRE_CLUSTER");
    struct status_request look = {.has_shards = false};
    struct status_reply *status = NULL;
    struct invite_reply *reply = NULL;
    struct invite_request request = {.for_ms = for_ms, .has_replaces = replaces != 0, .replaces = replaces};
    struct id secret;
    int code = CLI_OK;
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.node = cli->node;
    randombytes_buf (secret.b, sizeof secret.b);
    crypto_generichash (request.hash.b, sizeof request.hash.b, secret.b, sizeof secret.b, NULL, 0);
    if (cli_ask (client, METHOD_NUMBER_CLUSTER_STATUS, &look, &options, (void **) &status) != MAITRE_OK ||
        (replaces != 0 && status->cluster_version >= REPLACES_VERSION &&
            begin_replacement (client, &options, replaces) != MAITRE_OK) ||
        cli_ask (client, METHOD_NUMBER_CLUSTER_INVITE, &request, &options, (void **) &reply) != MAITRE_OK) {
        code = cli_failed (cli, maitre_error (client));
    } else {
        struct members_reply members = {.nodes = status->nodes, .nodes_count = status->nodes_count};
        size_t count = cli->endpoints == NULL && file != NULL ? read_file (file, &members, contacts, client_secret) : 0;
        count = add_members (&members, contacts, count);
        if (count == 0 || !write_text (&secret, &status->cluster, contacts, count, client_secret, text))
            code = cli_complain (CLI_FAILED, "the node that answered knows no live node: ask another one (--node)");
        else
            code = print (cli, text, reply->expires_ms);
    }
    free (status);
    free (reply);
    return code;
}

int cli_node_invite (struct cli *cli)
{
    bool bad = false;
    uint64_t for_ms = cli_take_duration_ms (cli, "--for", FOR_MS, FOR_MS_MAX, &bad);
    uint64_t replaces = cli_take_number (cli, "--replaces", 0, 1, 255, &bad);
    if (cli->help)
        return help (true);
    if (bad || cli->argc != 0)
        return help (false);
    if (sodium_init () < 0)
        return cli_complain (CLI_FAILED, "libsodium does not start: check that the system has random numbers");
    int code = CLI_OK;
    struct maitre *client = cli_client (cli, 1, &code);
    if (client == NULL)
        return code;
    code = invite (cli, client, for_ms, replaces);
    maitre_destroy (&client);
    return code;
}
