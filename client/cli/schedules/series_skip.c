/* Finds the days in --skip that leave nothing out. They are not refused, because a list of holidays has such days. */
#include <unistd.h>

#include "client/cli/output/output.h"
#include "client/cli/schedules/schedules.h"
#include "client/formats/date_show.h"

#define MARGIN_DAYS 6 /* a mistyped first or last date may lie just outside the series */

static bool is_missed (json_int_t day, const json_t *dates)
{
    bool has_earlier = false, has_later = false;
    for (size_t i = 0; i < json_array_size (dates); i++) {
        json_int_t date = json_integer_value (json_object_get (json_array_get (dates, i), "day"));
        if (date == day)
            return false;
        has_earlier = has_earlier || date <= day + MARGIN_DAYS;
        has_later = has_later || date >= day - MARGIN_DAYS;
    }
    return has_earlier && has_later;
}

/* Returns whether it warned. */
static bool warn_of_missed (const json_t *request, const json_t *reply)
{
    const json_t *skip = json_object_get (request, "skip");
    bool warned = false;
    for (size_t i = 0; i < json_array_size (skip); i++) {
        char text[DATE_TEXT_SIZE];
        json_int_t day = json_integer_value (json_array_get (skip, i));
        if (!is_missed (day, json_object_get (reply, "dates")))
            continue;
        cli_complain (CLI_OK, "--skip %s matches none of the %sdates, so it skips nothing",
            date_write (&(struct date){.day = (long) day, .hour = -1}, text),
            json_object_get (request, "item") != NULL ? "new " : "");
        warned = true;
    }
    return warned;
}

static int ask_first (struct directory *directory, json_t *request, const struct seed *seed)
{
    struct cli_answer quote = {0};
    char line[64];
    int code =
        cli_call_json (directory, method_by_number (METHOD_NUMBER_SERIES_QUOTE_CHANGE), request, seed, false, &quote);
    if (code == CLI_OK && warn_of_missed (request, quote.object)) {
        printf ("%s the bookings anyway? [y/N] ", json_object_get (request, "item") != NULL ? "Move" : "Cancel");
        fflush (stdout);
        if (fgets (line, sizeof line, stdin) == NULL || (line[0] != 'y' && line[0] != 'Y'))
            code = cli_complain (CLI_FAILED, "nothing was changed");
    }
    json_decref (quote.object);
    return code;
}

int series_skip_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer)
{
    /* A repeated request may have been applied already, and its quote would then differ. */
    bool asks = method->number == METHOD_NUMBER_SERIES_CHANGE && !directory->cli->has_request_id &&
                !directory->cli->json && isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
    int code = asks ? ask_first (directory, request, seed) : CLI_OK;
    if (code == CLI_OK)
        code = cli_call_json (directory, method, request, seed, false, answer);
    if (code == CLI_OK && !asks)
        warn_of_missed (request, answer->object);
    return code;
}
