/* The plan for people: rooms by nights as a chart, and tables or courts as a list of times. */
#include <stdlib.h>

#include "client/cli/names/show.h"
#include "client/cli/units/units.h"
#include "schemas/formats/money.h"
#include "schemas/generated/units.h"

#define WIDTH 80
#define LABEL_WIDTH 10
#define WEEK 7
#define CHART_DAYS_MAX 14
#define DETAILS_MAX 3

/* A stay or a block. */
struct bar {
    const char *offer, *unit; /* as in the reply; no unit: overbooked */
    uint64_t begin, end;
    bool blocked;
    char *text;
    size_t details[DETAILS_MAX], details_count; /* where each detail begins in the text */
};

struct plan {
    struct directory *directory;
    const json_t *units;
    struct bar *bars; /* by their beginning */
    size_t count;
};

/* The nights that one chart shows. */
struct chart {
    uint64_t begin, end;
    size_t cell; /* columns for one night */
};

static const char *text_at (const json_t *object, const char *field)
{
    return json_string_value (json_object_get (object, field));
}

static uint64_t number_at (const json_t *object, const char *field)
{
    return (uint64_t) json_integer_value (json_object_get (object, field));
}

static bool same (const char *a, const char *b)
{
    return a == NULL || b == NULL ? a == b : strcmp (a, b) == 0;
}

static void add_detail (struct bar *bar, FILE *out, const char *label, const char *value)
{
    bar->details[bar->details_count++] = (size_t) ftell (out);
    fprintf (out, ", %s%s", label, value);
}

/* "*Ann Daly (2), in, due GBP 180.00": the most important comes first, because a short bar leaves the rest out. */
static char *describe_stay (struct directory *directory, const json_t *stay, struct bar *bar)
{
    const char *guest = text_at (stay, "guest"), *stage = text_at (stay, "stage"), *sold = text_at (stay, "sold_offer");
    char money[MONEY_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    struct id id;
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    fprintf (out, "%s%s", json_is_true (json_object_get (stay, "locked")) ? "*" : "",
        guest != NULL ? guest : text_at (stay, "reference"));
    if (number_at (stay, "people") > 0)
        fprintf (out, " (%llu)", (unsigned long long) number_at (stay, "people"));
    if (stage != NULL && !same (stage, "confirmed"))
        add_detail (bar, out, "",
            same (stage, "checked_in")  ? "in"
            : same (stage, "completed") ? "out"
            : same (stage, "no_show")   ? "no-show"
                                        : stage);
    if (sold != NULL && id_parse (bytes_text (sold), &id) == STATUS_OK)
        add_detail (bar, out, "booked as ", directory_name (directory, &id, digits));
    if (number_at (stay, "due_minor") > 0)
        add_detail (bar, out, "due ", money_show (number_at (stay, "due_minor"), text_at (stay, "currency"), money));
    return text_end (&pieces);
}

static void add_bars (struct plan *plan, const json_t *rows, bool blocked)
{
    for (size_t i = 0; i < json_array_size (rows); i++) {
        const json_t *row = json_array_get (rows, i);
        struct text_pieces pieces;
        struct bar *bar = &plan->bars[plan->count++];
        *bar = (struct bar){.offer = text_at (row, "offer"),
            .unit = text_at (row, "unit"),
            .begin = number_at (row, "first"),
            .end = number_at (row, "first") + number_at (row, "count"),
            .blocked = blocked};
        if (blocked)
            fputs (text_at (row, "reason"), text_begin (&pieces));
        bar->text = blocked ? text_end (&pieces) : describe_stay (plan->directory, row, bar);
    }
}

static int by_beginning (const void *left, const void *right)
{
    const struct bar *a = left, *b = right;
    return a->begin != b->begin ? (a->begin < b->begin ? -1 : 1) : strcmp (a->text, b->text);
}

/* Fills the first columns of a row. A longer label gets a line of its own, so that no name is cut. */
static void print_label (const char *name, const char *mark)
{
    size_t width = text_width (name) + strlen (mark);
    text_print (stdout, name);
    printf ("%s%s%*s", mark, width < LABEL_WIDTH ? "" : "\n",
        (int) (width < LABEL_WIDTH ? LABEL_WIDTH - width : LABEL_WIDTH), "");
}

static void print_unit_label (const json_t *unit)
{
    print_label (text_at (unit, "name"), json_is_true (json_object_get (unit, "dirty")) ? " !" : "");
}

/* ---- nights */

/* Fills `width` columns. A detail that does not fit is left out as a whole. */
static void print_bar_text (const struct bar *bar, size_t width)
{
    char *text = strdup (bar->text);
    const char *rest = text != NULL ? text : bar->text;
    for (size_t i = bar->details_count; text != NULL && i > 0 && text_width (text) > width; i--)
        text[bar->details[i - 1]] = '\0';
    text_print_part (stdout, &rest, width, true);
    free (text);
}

/* `column` is where the row has got to, counted from the first night. */
static size_t print_bar (const struct chart *chart, const struct bar *bar, size_t column)
{
    uint64_t begin = bar->begin > chart->begin ? bar->begin : chart->begin,
             end = bar->end < chart->end ? bar->end : chart->end;
    size_t from = (begin - chart->begin) * chart->cell, to = (end - chart->begin) * chart->cell;
    printf ("%*s%c", (int) (from - column), "", bar->begin < begin ? '<' : bar->blocked ? '#' : '[');
    print_bar_text (bar, to - from - 2);
    putchar (bar->end > end ? '>' : bar->blocked ? '#' : ']');
    return to;
}

static bool is_in (const struct bar *bar, const struct chart *chart, const char *offer, const char *unit)
{
    return bar->begin < chart->end && bar->end > chart->begin && same (bar->unit, unit) && same (bar->offer, offer);
}

static void print_row (const struct plan *plan, const struct chart *chart, const json_t *unit)
{
    uint64_t reached = 0;
    size_t column = 0;
    print_unit_label (unit);
    for (const struct bar *bar = plan->bars; bar < plan->bars + plan->count; bar++) {
        if (!is_in (bar, chart, text_at (unit, "offer"), text_at (unit, "name")))
            continue;
        if (bar->begin < reached) { /* a removed unit had the same name, or the plan changed between two pages */
            printf ("\n%*s", LABEL_WIDTH, "");
            column = 0;
        }
        column = print_bar (chart, bar, column);
        reached = bar->end;
    }
    putchar ('\n');
}

static void print_days (const struct chart *chart)
{
    static const char *const weekdays[WEEK] = {"Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"};
    char date[DATE_TEXT_SIZE], cell[DATE_TEXT_SIZE];
    printf ("%*s", LABEL_WIDTH, "");
    for (uint64_t day = chart->begin; day < chart->end; day++) {
        long of_month = strtol (date_show_day (day, date), NULL, 10);
        snprintf (cell, sizeof cell, chart->cell > WEEK ? "%.3s %ld" : "%.2s%ld", weekdays[day % WEEK], of_month);
        printf ("%-*s", day + 1 < chart->end ? (int) chart->cell : 0, cell);
    }
    putchar ('\n');
}

static void print_chart (const struct plan *plan, const json_t *offer, const struct chart *chart)
{
    const char *id = text_at (offer, "offer");
    print_days (chart);
    print_label ("free", "");
    for (uint64_t day = chart->begin; day < chart->end; day++)
        printf ("%-*lld", day + 1 < chart->end ? (int) chart->cell : 0,
            (long long) json_integer_value (
                json_array_get (json_object_get (offer, "free"), day - number_at (offer, "first"))));
    putchar ('\n');
    for (size_t i = 0; i < json_array_size (plan->units); i++)
        if (same (text_at (json_array_get (plan->units, i), "offer"), id))
            print_row (plan, chart, json_array_get (plan->units, i));
    for (const struct bar *bar = plan->bars; bar < plan->bars + plan->count; bar++)
        if (is_in (bar, chart, id, NULL)) {
            print_label ("no unit", "");
            (void) print_bar (chart, bar, 0);
            putchar ('\n');
        }
}

static void print_heading (const json_t *offer, uint64_t day)
{
    char date[DATE_TEXT_SIZE];
    struct text_pieces pieces;
    fprintf (text_begin (&pieces), "%s, from %s", text_at (offer, "name"), date_show_day (day, date));
    char *line = text_end (&pieces);
    for (const char *rest = line; *rest != '\0'; putchar ('\n'))
        text_print_part (stdout, &rest, WIDTH, false);
    free (line);
}

static void print_nights (const struct plan *plan, const json_t *offer)
{
    uint64_t first = number_at (offer, "first"), count = number_at (offer, "count");
    uint64_t days = count < CHART_DAYS_MAX ? count : CHART_DAYS_MAX;
    for (uint64_t begin = first; begin < first + count; begin += days) {
        struct chart chart = {
            begin, begin + days < first + count ? begin + days : first + count, (WIDTH - LABEL_WIDTH) / days};
        print_heading (offer, begin);
        print_chart (plan, offer, &chart);
        putchar ('\n');
    }
}

/* ---- hours and slots */

/* Prints the unit's bars, each on its own lines. Returns whether it has any. */
static bool print_times (const struct plan *plan, const struct known *offer, const char *id, const json_t *unit)
{
    const struct chart all = {.end = UINT64_MAX};
    bool any = false;
    for (const struct bar *bar = plan->bars; bar < plan->bars + plan->count; bar++) {
        struct text_pieces pieces;
        if (!is_in (bar, &all, id, unit != NULL ? text_at (unit, "name") : NULL))
            continue;
        if (any || unit == NULL)
            print_label (any ? "" : "no unit", "");
        else
            print_unit_label (unit);
        any = true;
        FILE *out = text_begin (&pieces);
        show_when (out, plan->directory, offer, bar->begin, bar->end - bar->begin, ", ");
        fprintf (out, ": %s%s", bar->blocked ? "blocked, " : "", bar->text);
        char *line = text_end (&pieces);
        for (const char *rest = line; *rest != '\0'; putchar ('\n')) {
            printf ("%*s", rest == line ? 0 : LABEL_WIDTH + 2, "");
            text_print_part (stdout, &rest, WIDTH - LABEL_WIDTH - 2, false);
        }
        free (line);
    }
    return any;
}

static void print_list (const struct plan *plan, const json_t *offer, const struct known *known, uint64_t day)
{
    const char *id = text_at (offer, "offer");
    print_heading (offer, day);
    for (size_t i = 0; i < json_array_size (plan->units); i++) {
        const json_t *unit = json_array_get (plan->units, i);
        if (!same (text_at (unit, "offer"), id) || print_times (plan, known, id, unit))
            continue;
        print_unit_label (unit);
        puts ("free");
    }
    (void) print_times (plan, known, id, NULL);
    putchar ('\n');
}

void show_plan (struct directory *directory, const json_t *reply)
{
    const json_t *offers = json_object_get (reply, "offers"), *stays = json_object_get (reply, "stays");
    const json_t *blocks = json_object_get (reply, "blocks");
    struct plan plan = {.directory = directory,
        .units = json_object_get (reply, "units"),
        .bars = calloc (json_array_size (stays) + json_array_size (blocks) + 1, sizeof *plan.bars)};
    if (plan.bars == NULL)
        return;
    add_bars (&plan, stays, false);
    add_bars (&plan, blocks, true);
    qsort (plan.bars, plan.count, sizeof *plan.bars, by_beginning);
    for (size_t i = 0; i < json_array_size (offers); i++) {
        const json_t *offer = json_array_get (offers, i);
        struct id id;
        const struct known *known =
            id_parse (bytes_text (text_at (offer, "offer")), &id) == STATUS_OK ? directory_get (directory, &id) : NULL;
        if (known != NULL && known->bucket_kind == BUCKET_KIND_NIGHT)
            print_nights (&plan, offer);
        else
            print_list (&plan, offer, known, number_at (reply, "day"));
    }
    if (json_string_length (json_object_get (reply, "page_token")) > 0)
        puts ("the plan goes on: maitre plan shows all of it");
    puts (json_array_size (offers) > 0 ? "* locked   ! dirty   #...# blocked   < > continues"
                                       : "no offer has named rooms or tables; see maitre units add --help");
    for (size_t i = 0; i < plan.count; i++)
        free (plan.bars[i].text);
    free (plan.bars);
}
