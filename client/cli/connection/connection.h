/* The connection to the cluster: a handle made from the options, and calls of any method. */
#ifndef MAITRE_CLI_CONNECTION_CONNECTION_H
#define MAITRE_CLI_CONNECTION_CONNECTION_H

#include "client/cli/base/cli.h"

/* ---- cli_client.c */

/* A handle from the options; on failure it complains and *exit_code says what to exit with. */
struct maitre *cli_client (const struct cli *cli, uint32_t outstanding_max, int *exit_code);
/* Encodes a request struct and starts it: what the library does for typed calls, for all methods. The request id is the
 * given one or made from the routing hash. */
enum maitre_status cli_start (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, maitre_reply_fn *answer, void *user) WARN_UNUSED;

/* One call, waited for; *value is the decoded reply, in memory that the caller frees (NULL on failure, which
 * maitre_error tells). */
enum maitre_status cli_ask (struct maitre *client, uint32_t method_number, const void *request,
    const struct maitre_call_options *options, void **value) WARN_UNUSED;

struct cli_cluster {
    struct id id;
    uint32_t shard_count, nodes;
};

/* Asks any node for the cluster's id and size. On failure, *cluster is unchanged. */
enum maitre_status cli_cluster_get (struct maitre *client, struct cli_cluster *cluster) WARN_UNUSED;

#define CLI_PAGE_SIZE 1000

/* Where a list goes on: the token of its last page, which outlives that page. */
struct cli_page {
    struct bytes token;
    uint8_t room[600];
};
/* False at the end of the list. */
bool cli_next_page (struct cli_page *page, bool has_token, struct bytes token);

/* ---- cli_signature.c */

/* Checks the signature of a client file by the cluster key in key_file, or when that is NULL by cluster.public beside it; without
 * either there is nothing to check by. CLI_USAGE after a complaint. */
int cli_signature_check (const char *cluster_file, const char *key_file);

#endif
