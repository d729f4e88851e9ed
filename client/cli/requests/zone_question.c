#include "client/cli/requests/zone_question.h"

#include <ctype.h>
#include <stdio.h>
#include <unistd.h>

#include "client/cli/output/output.h"
#include "client/formats/text.h"

#define SHIFTS "ZONE_SHIFTS_BOOKINGS"
#define TOO_EARLY "UPGRADE_PENDING"

static bool clears_zone (const json_t *request)
{
    const json_t *paths = json_object_get (request, "clear");
    for (size_t i = 0; i < json_array_size (paths); i++) {
        const char *path = json_string_value (json_array_get (paths, i));
        if (path != NULL && strcmp (path, "zone") == 0)
            return true;
    }
    return false;
}

bool zone_question_applies (const struct cli *cli, const struct method *method, const json_t *request)
{
    return method->number == METHOD_NUMBER_CATALOG_PUT_PROVIDER &&
           json_integer_value (json_object_get (request, "version")) > 0 &&
           (json_object_get (request, "zone") != NULL || clears_zone (request)) &&
           json_object_get (request, "bookings_keep") == NULL && json_object_get (request, "ask_first") == NULL &&
           !cli->json && isatty (STDIN_FILENO) && isatty (STDOUT_FILENO);
}

/* The value for bookings_keep, or NULL to cancel. */
static const char *ask_person (const char *finding, bool can_move)
{
    char line[64];
    char sentence[sizeof ((struct maitre_error *) NULL)->message + 1];
    snprintf (sentence, sizeof sentence, "%.*s.", (int) strcspn (finding, ";"), finding); /* the rest is for programs */
    sentence[0] = (char) toupper ((unsigned char) sentence[0]);
    text_print_line (stdout, sentence);
    const char *names = strstr (finding, "; see ");
    if (names != NULL) {
        snprintf (sentence, sizeof sentence, "Bookings: %s", names + strlen ("; see "));
        text_print_line (stdout, sentence);
    }
    if (can_move)
        puts ("  l  keep the local time: 18:00 stays 18:00. Choose this if the zone was wrong");
    puts ("  i  keep the instant: no booking moves, but they show another local time\n"
          "  c  cancel");
    for (;;) {
        printf ("What do the bookings keep? [%si/C] ", can_move ? "l/" : "");
        fflush (stdout);
        int choice = fgets (line, sizeof line, stdin) != NULL ? tolower ((unsigned char) line[0]) : 'c';
        if ((choice == 'l' && can_move) || choice == 'i')
            return choice == 'l' ? "local_time" : "instant";
        if (choice == 'c' || choice == '\n')
            return NULL;
    }
}

/* Whether the request names the zone that the provider has. */
static bool keeps_zone (struct directory *directory, const json_t *request)
{
    const char *provider = json_string_value (json_object_get (request, "provider"));
    const char *name = json_string_value (json_object_get (json_object_get (request, "zone"), "name"));
    struct id id;
    if (provider == NULL || name == NULL || id_parse (bytes_text (provider), &id) != STATUS_OK)
        return false;
    const struct known *known = directory_get (directory, &id);
    const struct time_zone *zone = known != NULL ? directory_zone (directory, known) : NULL;
    return zone != NULL && bytes_equal (zone->name, bytes_text (name));
}

int zone_question_call (struct directory *directory, const struct method *method, json_t *request,
    const struct seed *seed, struct cli_answer *answer)
{
    json_object_set_new (request, "ask_first", json_true ());
    int code =
        cli_call_json_expecting (directory, method, request, seed, (const char *[]){SHIFTS, TOO_EARLY, NULL}, answer);
    json_object_del (request, "ask_first");
    if (code != CLI_CALL_EXPECTED)
        return code;
    const struct maitre_error *error = maitre_error (directory->client);
    bool is_checked = strcmp (error->reason, SHIFTS) == 0;
    if (!is_checked && keeps_zone (directory, request))
        return cli_call_json_anew (directory, method, request, NULL, answer);
    const char *keep = is_checked ? ask_person (error->message, strcmp (error->refusal.field, "zone") != 0)
                                  : ask_person ("coming bookings may show another local time in a new zone", true);
    if (keep == NULL)
        return cli_complain (CLI_FAILED, "nothing was changed");
    /* Before cluster version 4 there is no bookings_keep, and bookings always keep their instant. */
    json_object_set_new (request, "bookings_keep", json_string (keep));
    code = cli_call_json_anew (
        directory, method, request, (const char *[]){keep[0] == 'i' ? TOO_EARLY : NULL, NULL}, answer);
    if (code != CLI_CALL_EXPECTED)
        return code;
    json_object_del (request, "bookings_keep");
    return cli_call_json_anew (directory, method, request, NULL, answer);
}
