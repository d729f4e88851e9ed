#include "node/daemon/join.h"

#include <getopt.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <sodium.h>

#include "node/core/failure.h"
#include "node/daemon/place.h"
#include "schemas/runtime/checksum.h"

#define PREFIX "mj1."
#define CHECK_BYTES 4
#define REPLY_BYTES (1024 * 1024)

struct plan {
    const char *token;
    struct place place;
    uint8_t bytes[1024];
    uint64_t memory[256];
    struct invitation_text invitation;
};

static int usage (FILE *out, int code)
{
    fprintf (out, "usage: maitred join INVITATION [--data DIR] [--address ADDRESS[:PORT]]\n"
                  "                    [--zone NAME] [--config DIR] [--no-start]\n\n"
                  "Adds this machine to a running cluster as a new node, and runs it. To get an\n"
                  "invitation, run maitre node invite on one of the cluster's machines. The other\n"
                  "nodes copy data to the new one while they keep serving; maitre node list shows\n"
                  "the progress. If this command is interrupted, run it again.\n\n"
                  "  --data DIR    the data folder, which must be empty or not exist (default:\n"
                  "                /var/lib/maitred if it is writable, otherwise a folder in the\n"
                  "                user's home directory)\n"
                  "  --address ADDRESS[:PORT]\n"
                  "                the address or name at which other machines reach this one, and\n"
                  "                the client port (default: the address from which this machine\n"
                  "                reaches the cluster, port 7401). Nodes also use PORT+100 and\n"
                  "                PORT+200; metrics are served on 127.0.0.1 at PORT+300\n"
                  "  --zone NAME   the failure zone. Nodes in one zone may fail together, so\n"
                  "                replicas are spread across zones\n"
                  "  --config DIR  the folder for configuration and keys (default: /etc/maitred if\n"
                  "                the data is in /var/lib/maitred, otherwise the data folder's\n"
                  "                name followed by \"-config\")\n"
                  "  --no-start    create the files, but do not run the node\n\n"
                  "exit codes: 0 stopped normally; 2 usage error, or the cluster refused the node;\n"
                  "            4 the data folder is not empty; for the others, see maitred --help\n"
                  "example: maitred join mj1.oWFh... --data /var/lib/maitred\n");
    return code;
}

/* ---- what has to be right before the invitation is spent */

static bool read_invitation (struct plan *plan)
{
    static const char why[] = "that is no invitation, or not all of it: copy it once more from maitre node invite";
    size_t len = 0;
    struct arena arena;
    arena_init (&arena, plan->memory, sizeof plan->memory);
    if (strncmp (plan->token, PREFIX, strlen (PREFIX)) != 0 ||
        sodium_base642bin (plan->bytes, sizeof plan->bytes, plan->token + strlen (PREFIX),
            strlen (plan->token) - strlen (PREFIX), NULL, &len, NULL, sodium_base64_VARIANT_URLSAFE_NO_PADDING) != 0 ||
        len <= CHECK_BYTES)
        return place_fail ("%s", why);
    struct bytes content = bytes_of (plan->bytes, len - CHECK_BYTES);
    if (bytes_get_u32 (plan->bytes + content.len) != (uint32_t) checksum64 (content.len, content) ||
        codec_decode (&invitation_text_type, content, CODEC_STRICT, &arena, &plan->invitation, NULL) != STATUS_OK)
        return place_fail ("%s", why);
    return true;
}

/* The address by which this machine reaches the cluster: no packet is sent for it. */
static bool find_address (struct plan *plan)
{
    struct addrinfo hints = {.ai_socktype = SOCK_DGRAM}, *to = NULL;
    struct sockaddr_storage own;
    socklen_t size = sizeof own;
    struct endpoint known;
    char text[ENDPOINT_TEXT_BYTES_MAX + 1], host[NI_MAXHOST];
    struct bytes endpoint = plan->invitation.nodes[0].endpoint;
    int fd = -1;
    if (plan->place.at.port != 0)
        return true;
    snprintf (text, sizeof text, "%.*s", (int) endpoint.len, (const char *) endpoint.data);
    bool found = endpoint_take (text, &known) && getaddrinfo (known.host, "7401", &hints, &to) == 0 &&
                 (fd = socket (to->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0)) >= 0 &&
                 connect (fd, to->ai_addr, to->ai_addrlen) == 0 &&
                 getsockname (fd, (struct sockaddr *) &own, &size) == 0 &&
                 getnameinfo ((struct sockaddr *) &own, size, host, sizeof host, NULL, 0, NI_NUMERICHOST) == 0 &&
                 endpoint_take_host (host, &plan->place.at);
    if (fd >= 0)
        close (fd);
    if (to != NULL)
        freeaddrinfo (to);
    plan->place.at.port = PLACE_PORT;
    return found ||
           place_fail ("it is not clear by which address the others reach this machine: give it with --address");
}

/* ---- joining */

static bool take_text (struct bytes from, char *to, size_t size)
{
    if (from.len >= size)
        return false;
    memcpy (to, from.data, from.len);
    to[from.len] = '\0';
    return true;
}

/* Those who left keep their line, for numbers have no gaps; nobody has their keys. */
static bool take_members (const struct plan *plan, const struct join_reply *reply, struct cluster_nodes *nodes)
{
    bool fits = reply->members_count + 1 == reply->node;
    nodes->cluster = reply->cluster;
    for (size_t i = 0; i < reply->members_count && fits; i++) {
        const struct placed_member *from = &reply->members[i];
        struct cluster_member *member = &nodes->nodes[nodes->node_count++];
        struct curve_keys nobody;
        *member = (struct cluster_member){.node = (uint32_t) from->node, .left = from->state == STANDING_LEFT};
        fits = take_text (from->client_endpoint, member->client_endpoint, sizeof member->client_endpoint) &&
               take_text (from->peer_endpoint, member->peer_endpoint, sizeof member->peer_endpoint) &&
               take_text (from->gossip_endpoint, member->gossip_endpoint, sizeof member->gossip_endpoint) &&
               (!from->has_zone || take_text (from->zone, member->zone, sizeof member->zone)) &&
               curve_keys_make (&nobody) == STATUS_OK;
        if (fits && plan->invitation.has_client_secret && member->left)
            memcpy (member->public_text, nobody.public_text, sizeof member->public_text);
        else if (fits && plan->invitation.has_client_secret && from->has_public_key)
            curve_key_encode (from->public_key.data, member->public_text);
    }
    fits = fits && id_equal (&reply->cluster, &plan->invitation.cluster);
    return fits || place_fail ("the cluster's answer makes no sense: use the same release as its nodes");
}

static bool write_files (const struct plan *plan, const struct join_reply *reply, const struct curve_keys *keys)
{
    static struct cluster_nodes nodes; /* large */
    struct curve_keys clients = {.public_text = ""};
    uint8_t public_key[CURVE_KEY_BYTES], secret_key[CURVE_KEY_BYTES];
    struct identity_error error;
    bool curve = plan->invitation.has_client_secret;
    if (!take_members (plan, reply, &nodes))
        return false;
    struct cluster_member *self = &nodes.nodes[nodes.node_count++];
    *self = (struct cluster_member){.node = (uint32_t) reply->node};
    place_describe (&plan->place, self);
    if (curve) {
        memcpy (self->public_text, keys->public_text, sizeof self->public_text);
        if (!take_text (plan->invitation.client_secret, clients.secret_text, sizeof clients.secret_text) ||
            curve_key_decode (plan->invitation.client_secret, secret_key) != STATUS_OK ||
            crypto_scalarmult_base (public_key, secret_key) != 0)
            return place_fail ("the clients' key of the invitation is not one");
        curve_key_encode (public_key, clients.public_text);
        memcpy (nodes.client_public, clients.public_text, sizeof nodes.client_public);
    }
    enum status status = cluster_files_join (
        plan->place.config, &nodes, self->node, keys, curve ? &clients : NULL, reply->cluster_secret, &error);
    curve_keys_close (&clients);
    return status == STATUS_OK || place_fail ("%s", error.text);
}

static bool join_in (struct plan *plan, char path[PATH_MAX])
{
    struct cluster_member self;
    char at[ENDPOINT_TEXT_BYTES_MAX + 1];
    uint8_t public_key[CURVE_KEY_BYTES];
    struct join_journal journal;
    struct join_reply reply;
    struct arena arena;
    place_describe (&plan->place, &self);
    if (!join_journal_init (&journal, plan->place.config, &plan->invitation.secret))
        return false;
    void *memory = malloc (REPLY_BYTES);
    if (memory == NULL || curve_key_decode (bytes_text (journal.keys.public_text), public_key) != STATUS_OK) {
        free (memory);
        return place_fail ("there is no memory, or no random number");
    }
    arena_init (&arena, memory, REPLY_BYTES);
    struct join_request request = {.has_secret = true,
        .secret = plan->invitation.secret,
        .client_endpoint = bytes_text (self.client_endpoint),
        .peer_endpoint = bytes_text (self.peer_endpoint),
        .gossip_endpoint = bytes_text (self.gossip_endpoint),
        .has_zone = plan->place.zone != NULL,
        .zone = bytes_text (self.zone),
        .public_key = bytes_of (public_key, sizeof public_key)};
    bool fine = join_call (&plan->invitation, &request, &journal, plan->place.config, &arena, &reply) &&
                write_files (plan, &reply, &journal.keys) &&
                place_write_config (&plan->place, PLACE_JOINED, (unsigned) reply.node, (unsigned) reply.shards,
                    (unsigned) reply.replication, path);
    if (fine)
        join_journal_remove (plan->place.config);
    if (fine)
        printf ("node %u joined as %s; it gets replicas of %u of %u shards, about %.1f MiB\n"
                "start it again with:  maitred --config %s\n"
                "clients find it with: %s/cluster.client\n",
            (unsigned) reply.node, place_text (&plan->place, at), (unsigned) reply.moves, (unsigned) reply.shards + 1,
            (double) reply.bytes / (1024 * 1024), path, plan->place.config);
    fflush (stdout);
    curve_keys_close (&journal.keys);
    free (memory);
    return fine;
}

int join_cluster (int argc, char **argv, char config[PATH_MAX])
{
    static struct plan plan;
    int code;
    if (!place_parse (argc, argv, 1, usage, &plan.place, &code))
        return code;
    plan.token = argv[optind];
    if (sodium_init () < 0 || !read_invitation (&plan) || !find_address (&plan))
        return NODE_EXIT_CONFIG;
    const struct place *place = &plan.place;
    if (!place_is_empty (place->data) || !join_journal_clean (place->config)) {
        place_fail (
            "%s is not empty: a node that joins brings nothing along; name another folder, or move that one away",
            place_is_empty (place->data) ? place->config : place->data);
        return NODE_EXIT_FOLDER;
    }
    code = place_prepare (place);
    if (code != NODE_EXIT_OK)
        return code;
    if (!join_in (&plan, config))
        return NODE_EXIT_CONFIG;
    if (plan.place.files_only)
        config[0] = '\0';
    return NODE_EXIT_OK;
}
