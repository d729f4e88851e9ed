/* One method, from a JSON request to a JSON reply.
 *
 * Room: client/cli/requests. Ownership: whoever gets a reply frees it.
 */
#ifndef MAITRE_CLI_JSON_H
#define MAITRE_CLI_JSON_H

#include "client/cli/names/directory.h"

/* The request id before its hash is known, and the name that ids made for this request derive from: a repeat under the
 * same request id makes the same ids, and so the same body. */
struct seed {
    struct id base; /* hash 0 */
    char name[ID_TEXT_LEN + 1];
};

struct seed cli_seed (const struct cli *cli, struct maitre *client);

struct cli_answer {
    json_t *object;
    bool replayed;
    struct maitre_id request_id;
};

/* Calls with the request, and again for each further page when `all`. Returns the exit code, after a complaint when it is not CLI_OK;
 * then there is no object. */
int cli_call_json (struct directory *directory, const struct method *method, json_t *request, const struct seed *seed,
    bool all, struct cli_answer *answer);

/* One call of a request without a guest. A refusal with one of the `expected` reasons, a list that ends with NULL, is
 * not shown and returns CLI_CALL_EXPECTED; maitre_error has it. */
#define CLI_CALL_EXPECTED (-2)
int cli_call_json_expecting (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, const char *const *expected, struct cli_answer *answer);

/* A refusal is recorded under its request id, so the changed request needs another one. */
int cli_call_json_anew (struct directory *directory, const struct method *method, json_t *request,
    const char *const *expected, struct cli_answer *answer);

#endif
