#include "client/cli/catalog/show_terms.h"

#include <stdlib.h>

#include "client/formats/terms_text.h"
#include "client/cli/names/show.h"
#include "schemas/generated/days.h"

void show_terms_warnings (const struct offer *offer)
{
    for (size_t i = 0; i < offer->warnings_count; i++) {
        const struct offer_warning *warning = &offer->warnings[i];
        struct text_pieces pieces;
        fprintf (
            text_begin (&pieces), "warning: %.*s", (int) warning->message.len, (const char *) warning->message.data);
        if (bytes_equal (warning->field, BYTES_LITERAL ("policy.opening_hours")))
            fputs (" (--opening-hours, or --opening-hours=false)", pieces.out);
        char *line = text_end (&pieces);
        text_print_line (stdout, line);
        free (line);
    }
}

void show_terms_of_offer (const struct offer *offer)
{
    const struct policy *policy = &offer->policy;
    const char *unit = offer->bucket_kind == BUCKET_KIND_NIGHT  ? "night"
                       : offer->bucket_kind == BUCKET_KIND_HOUR ? "hour"
                                                                : "slot";
    char currency[4], first[DATE_TEXT_SIZE], last[DATE_TEXT_SIZE];
    (void) snprintf (currency, sizeof currency, "%.*s", (int) offer->currency.len, (const char *) offer->currency.data);
    if (policy->has_max_stay)
        printf ("customers book at most: %llu %s%s\n", (unsigned long long) policy->max_stay, unit,
            policy->max_stay == 1 ? "" : "s");
    if (policy->min_notice_minutes > 0) {
        fputs ("minimum notice: ", stdout);
        terms_text_write_minutes (stdout, policy->min_notice_minutes);
        putchar ('\n');
    }
    if (policy->has_max_notice_days) {
        fputs ("maximum notice: ", stdout);
        terms_text_write_minutes (stdout, policy->max_notice_days * 1440);
        putchar ('\n');
    }
    if (offer->has_set_days)
        printf ("prices or restrictions by date: %s to %s\n", date_show_day (offer->set_days.first_day, first),
            date_show_day (offer->set_days.last_day, last));
    terms_text_write (stdout, "", &offer->terms, currency, unit);
    for (size_t i = 0; i < offer->rate_plans_count; i++) {
        const struct rate_plan *plan = &offer->rate_plans[i];
        if (!plan->has_terms)
            continue;
        printf ("terms of the rate plan %.*s:\n", (int) plan->code.len, (const char *) plan->code.data);
        terms_text_write (stdout, "  ", &plan->terms, currency, unit);
    }
}

static void add_number (struct grid *grid, bool has, uint64_t number)
{
    if (has)
        grid_addf (grid, "%llu", (unsigned long long) number);
    else
        grid_add (grid, "");
}

static void add_day (struct grid *grid, const struct offer_day *day, struct bytes currency)
{
    static const char *const weekdays[] = {"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};
    char date[DATE_TEXT_SIZE];
    grid_addf (grid, "%s %s", weekdays[day->day % 7], date_show_day (day->day, date));
    if (day->has_price_minor)
        show_money (grid, day->price_minor, currency);
    else
        grid_add (grid, "");
    add_number (grid, day->has_min_stay, day->min_stay);
    add_number (grid, day->has_max_stay, day->max_stay);
    FILE *out = grid_begin (grid);
    if (day->min_notice_minutes > 0)
        terms_text_write_minutes (out, day->min_notice_minutes);
    if (day->has_max_notice_days) {
        fputs (day->min_notice_minutes > 0 ? " to " : "up to ", out);
        terms_text_write_minutes (out, day->max_notice_days * 1440);
    }
    grid_end (grid);
    grid_add (grid, day->closed ? "closed" : day->closed_to_arrival ? "no arrival" : "");
}

bool show_terms_days (const json_t *json)
{
    static const char *const titles[] = {"Day", "Price", "Min", "Max", "Notice", ""};
    struct grid grid = {.right = {[1] = true, [2] = true, [3] = true}, .whole = {[0] = true, [5] = true}};
    struct get_days_reply *reply = show_struct (&get_days_reply_type, json);
    if (reply == NULL)
        return false;
    show_titles (&grid, titles, sizeof titles / sizeof *titles);
    for (size_t i = 0; i < reply->days_count; i++)
        add_day (&grid, &reply->days[i].effective, reply->currency);
    show_table (&grid, NULL, "days");
    free (reply);
    return true;
}
