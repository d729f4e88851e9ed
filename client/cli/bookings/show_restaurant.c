/* A restaurant's combinations and covers, for people. */
#include <stdlib.h>

#include "client/cli/bookings/bookings.h"
#include "client/cli/names/show.h"
#include "schemas/generated/tables.h"

static bool show_combinations (const json_t *json)
{
    static const char *const titles[] = {"Tables", "Guests"};
    /* The reply to a write also has its request id. */
    json_t *list = json_pack ("{s:O}", "combinations", json_object_get (json, "combinations"));
    struct tables_combinations_reply *reply = list != NULL ? show_struct (&tables_combinations_reply_type, list) : NULL;
    json_decref (list);
    struct grid grid = {.whole = {[1] = true}};
    if (reply == NULL)
        return false;
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < reply->combinations_count; i++) {
        const struct table_combination *combination = &reply->combinations[i];
        FILE *out = grid_begin (&grid);
        for (size_t k = 0; k < combination->tables_count; k++)
            fprintf (out, "%s%.*s", k > 0 ? " + " : "", (int) combination->tables[k].len,
                (const char *) combination->tables[k].data);
        grid_end (&grid);
        grid_addf (&grid, "%u to %u", (unsigned) combination->least_people, (unsigned) combination->most_people);
    }
    show_table (&grid, NULL, "combinations");
    free (reply);
    return true;
}

/* Quarter hours without guests are left out. */
static bool show_covers (struct directory *directory, const json_t *request, const json_t *json)
{
    static const char *const titles[] = {"Time", "Arriving", "Seated", ""};
    struct tables_covers_request *asked = show_struct (&tables_covers_request_type, request);
    struct tables_covers_reply *reply = asked != NULL ? show_struct (&tables_covers_reply_type, json) : NULL;
    struct grid grid = {.right = {[1] = true, [2] = true}, .whole = {[0] = true, [3] = true}};
    char text[DATE_TEXT_SIZE];
    if (reply == NULL) {
        free (asked);
        return false;
    }
    const struct time_zone *zone = directory_zone (directory, directory_get (directory, &asked->provider));
    printf ("%s: %llu %s\n", date_show_day (reply->day, text), (unsigned long long) reply->covers,
        reply->covers == 1 ? "cover" : "covers");
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < reply->quarters_count; i++) {
        const struct covers_quarter *quarter = &reply->quarters[i];
        if (quarter->arriving + quarter->seated == 0)
            continue;
        grid_add (&grid, date_format (zone_local (zone, (int64_t) (quarter->at_ms / 1000)), "%H:%M", text));
        grid_addf (&grid, "%llu", (unsigned long long) quarter->arriving);
        grid_addf (&grid, "%llu", (unsigned long long) quarter->seated);
        uint64_t pacing = quarter->has_pacing ? quarter->pacing : reply->pacing;
        grid_add (&grid, pacing > 0 && quarter->arriving >= pacing ? "pacing reached" : "");
    }
    show_table (&grid, NULL, "guests");
    free (asked);
    free (reply);
    return true;
}

bool show_restaurant (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply)
{
    if (method->reply == &tables_combinations_reply_type)
        return show_combinations (reply);
    return method->reply == &tables_covers_reply_type && show_covers (directory, request, reply);
}
