/* On a terminal, a new invoice first asks whose earlier payments were. The cluster says which ones are unclear. */
#ifndef MAITRE_CLI_REQUESTS_PAYER_QUESTION_H
#define MAITRE_CLI_REQUESTS_PAYER_QUESTION_H

#include "client/cli/requests/cli_json.h"

bool payer_question_applies (const struct cli *cli, const struct method *method, const json_t *request);
/* cli_call_json for such a request. */
int payer_question_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer);

#endif
