/* The answers of avail.Search and avail.FindTable, for people. */
#include <stdlib.h>

#include "client/cli/catalog/catalog.h"
#include "client/formats/text.h"
#include "client/cli/names/show.h"
#include "schemas/generated/avail.h"

/* Adds the columns Free, Total and Note. */
static void add_option (struct grid *grid, const struct avail_option *option)
{
    grid_addf (grid, "%llu", (unsigned long long) option->free);
    show_money (grid, option->total_minor, option->currency);
    grid_add (grid, option->mode == RESERVE_MODE_REQUEST ? "on request"
                    : option->mode == RESERVE_MODE_HOLD  ? "pay first"
                                                         : "");
}

void show_search (const json_t *reply)
{
    static const char *const titles[] = {"Provider", "Offer", "Units", "Free", "Total", ""};
    struct grid grid = {.right = {[2] = true, [3] = true, [4] = true}, .whole = {[4] = true, [5] = true}};
    size_t index;
    json_t *row;
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    json_array_foreach (json_object_get (reply, "results"), index, row)
    {
        struct avail_result *result = show_struct (&avail_result_type, row);
        if (result == NULL)
            continue;
        grid_addf (&grid, "%.*s", (int) result->provider_name.len, (const char *) result->provider_name.data);
        fprintf (grid_begin (&grid), "%.*s", (int) result->name.len, (const char *) result->name.data);
        if (result->has_rate_plan_name)
            fprintf (grid.pieces.out, ", %.*s (%.*s)", (int) result->rate_plan_name.len,
                (const char *) result->rate_plan_name.data, (int) result->option.item.rate_plan.len,
                (const char *) result->option.item.rate_plan.data);
        grid_end (&grid);
        grid_addf (&grid, "%llu", (unsigned long long) result->option.item.quantity);
        add_option (&grid, &result->option);
        free (result);
    }
    show_table (&grid, reply, "offers match");
}

bool show_tables (struct directory *directory, const json_t *json)
{
    static const char *const titles[] = {"Time", "Table", "Free", "Total", ""};
    struct grid grid = {.right = {[2] = true, [3] = true}, .whole = {[0] = true, [3] = true, [4] = true}};
    char digits[ID_TEXT_LEN + 1];
    struct avail_find_table_reply *reply = show_struct (&avail_find_table_reply_type, json);
    if (reply == NULL)
        return false;
    if (reply->has_obstacle) {
        char *message = strndup ((const char *) reply->obstacle.message.data, reply->obstacle.message.len);
        text_print (stdout, message != NULL ? message : "");
        free (message);
        putchar ('\n');
    }
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < reply->times_count; i++) {
        const struct reserve_item *item = &reply->times[i].item;
        const struct known *table = directory_get (directory, &item->offer);
        show_bucket (grid_begin (&grid), directory, table != NULL ? &table->id : NULL,
            table != NULL ? table->bucket_s : 0, item->first);
        grid_end (&grid);
        grid_add (&grid, directory_name (directory, &item->offer, digits));
        add_option (&grid, &reply->times[i]);
    }
    if (reply->has_obstacle && reply->times_count == 0)
        grid_close (&grid);
    else
        show_table (&grid, NULL, "free tables");
    free (reply);
    return true;
}
