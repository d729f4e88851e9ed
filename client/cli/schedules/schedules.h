/* Closures, and the display of grids, series and customer groups. Thread safety: one thread. */
#ifndef MAITRE_CLI_SCHEDULES_SCHEDULES_H
#define MAITRE_CLI_SCHEDULES_SCHEDULES_H

#include "client/cli/names/show.h"
#include "client/cli/requests/cli_json.h"

/* closure.c: `catalog close` and `catalog reopen`. */
int closure_close (struct cli *cli);
int closure_reopen (struct cli *cli);

/* conflicts.c: `catalog conflicts`. */
int conflicts_list (struct cli *cli);

/* series_skip.c: cli_call_json for a series with `skip`. It warns of days that match no date, and on a terminal asks
 * before it moves or cancels. */
int series_skip_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer);

/* show_schedules.c: both return false if the reply is of another kind. The table is also what --csv prints. */
bool show_schedules (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply);
bool show_schedules_fill (struct grid *grid, struct directory *directory, const struct method *method,
    const json_t *request, const json_t *reply);

#endif
