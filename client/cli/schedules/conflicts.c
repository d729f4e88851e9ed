/* `catalog conflicts`: what a provider's coming bookings need twice. */
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/schedules/schedules.h"

static const char usage[] = "maitre catalog conflicts PROVIDER [FROM]\n\n"
                            "Lists the rooms, tables, courts and resources that are booked twice, from the\n"
                            "date FROM on (default: today). Move or cancel one of the bookings of each.\n\n"
                            "Example: maitre catalog conflicts Seaview\n";

struct findings {
    struct grid grid;
    json_t *conflicts;
    uint64_t unlisted;
    bool unchecked;
};

static void add_conflict (
    struct directory *directory, const struct id *provider, const struct conflict *conflict, struct findings *findings)
{
    struct grid *grid = &findings->grid;
    char when[DATE_TEXT_SIZE];
    json_array_append_new (findings->conflicts, json_value_from (&conflict_type, conflict));
    grid_add (grid, show_time (directory, provider, conflict->starts_ms, when));
    grid_addf (grid, "%.*s", (int) conflict->name.len, (const char *) conflict->name.data);
    FILE *out = grid_begin (grid);
    for (size_t i = 0; i < conflict->bookings_count; i++) {
        const struct conflict_booking *booking = &conflict->bookings[i];
        fprintf (
            out, "%s%.*s", i > 0 ? ", " : "", (int) booking->reference.len, (const char *) booking->reference.data);
        if (booking->guest.len > 0)
            fprintf (out, " (%.*s)", (int) booking->guest.len, (const char *) booking->guest.data);
    }
    fputs (conflict->more ? " and more" : "", out);
    grid_end (grid);
}

static int collect (struct directory *directory, struct conflicts_request request, struct findings *findings)
{
    do {
        void *memory;
        char day[DATE_TEXT_SIZE];
        if (cli_ask (directory->client, METHOD_NUMBER_CATALOG_CONFLICTS, &request, NULL, &memory) != MAITRE_OK)
            return cli_failed (directory->cli, maitre_error (directory->client));
        const struct conflicts_reply *reply = memory;
        for (size_t i = 0; i < reply->conflicts_count; i++)
            add_conflict (directory, &request.provider, &reply->conflicts[i], findings);
        findings->unlisted += reply->unlisted;
        findings->unchecked = findings->unchecked || reply->unchecked;
        if (reply->unchecked && !directory->cli->json)
            printf ("not checked: %s (too many bookings, or they are being indexed)\n",
                request.has_first_day ? date_show_day (request.first_day, day) : "today");
        request.has_first_day = reply->has_next_day && reply->next_day > request.first_day;
        request.first_day = reply->next_day;
        free (memory);
    } while (request.has_first_day);
    return CLI_OK;
}

static int list (struct directory *directory, struct conflicts_request request)
{
    static const char *const titles[] = {"When", "What", "Bookings"};
    struct findings findings = {.grid = {.whole = {true}}, .conflicts = json_array ()};
    show_titles (&findings.grid, titles, 3);
    int code = collect (directory, request, &findings);
    if (code == CLI_OK && !directory->cli->json) {
        show_table (
            &findings.grid, NULL, findings.unchecked ? "double bookings on the days checked" : "double bookings");
        if (findings.unlisted > 0)
            printf ("and %llu more; resolve these to see them\n", (unsigned long long) findings.unlisted);
    } else {
        grid_close (&findings.grid);
    }
    if (code == CLI_OK && directory->cli->json)
        cli_print_json (json_pack ("{s:O,s:I,s:b}", "conflicts", findings.conflicts, "unlisted",
            (json_int_t) findings.unlisted, "unchecked", findings.unchecked));
    json_decref (findings.conflicts);
    return code;
}

int conflicts_list (struct cli *cli)
{
    struct directory directory;
    struct date from = {0};
    const struct known *provider = NULL;
    int code;
    if (cli->help || cli->argc < 1 || cli->argc > 2) {
        fputs (usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    enum date_verdict verdict = cli->argc == 2 ? date_read (cli->argv[1], DATE_ORDER_UNKNOWN, &from) : DATE_FINE;
    if (verdict != DATE_FINE)
        return cli_complain (CLI_USAGE, "%s %s", cli->argv[1], date_why (verdict));
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&directory, cli, client);
    code = directory_find (&directory, DIRECTORY_PROVIDER, cli->argv[0], &provider);
    if (code == CLI_OK)
        code = list (&directory,
            (struct conflicts_request){
                .provider = provider->id, .has_first_day = cli->argc == 2, .first_day = (uint64_t) from.day});
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}
