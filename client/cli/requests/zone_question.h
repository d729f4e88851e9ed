/* On a terminal, a change of time zone first asks what the provider's coming bookings keep. The cluster says whether
 * any are affected. */
#ifndef MAITRE_CLI_REQUESTS_ZONE_QUESTION_H
#define MAITRE_CLI_REQUESTS_ZONE_QUESTION_H

#include "client/cli/requests/cli_json.h"

/* Whether the request may change a provider's time zone without saying what bookings keep, and a person can be
 * asked. */
bool zone_question_applies (const struct cli *cli, const struct method *method, const json_t *request);

/* cli_call_json for such a request. */
int zone_question_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer);

#endif
