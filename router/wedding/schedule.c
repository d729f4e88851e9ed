/* Parses lines such as "at 5m release hotel 20-1 every 30s" into steps. */
#include "router/wedding/schedule.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define TIME_MAX_S (UINT64_C (366) * 86400)
#define DIGITS_MAX 9

const char *const service_names[SERVICES] = {"hotel", "band"};

struct parser {
    const char *at;
    unsigned line; /* 0: the text is a single action */
    uint32_t slots;
    struct schedule *schedule;
    char *why;
};

__attribute__ ((format (printf, 2, 3))) static bool refuse (const struct parser *parser, const char *format, ...)
{
    int len = parser->line > 0 ? snprintf (parser->why, WHY_SIZE, "Line %u: ", parser->line) : 0;
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (parser->why + len, WHY_SIZE - (size_t) len, format, arguments);
    va_end (arguments);
    return false;
}

static void skip_blanks (struct parser *parser)
{
    parser->at += strspn (parser->at, " \t\r");
}

/* Consumes the word or sign if it comes next. */
static bool accept_word (struct parser *parser, const char *word)
{
    size_t len = strlen (word);
    skip_blanks (parser);
    if (strncasecmp (parser->at, word, len) != 0 ||
        (isalpha ((unsigned char) word[0]) && isalpha ((unsigned char) parser->at[len])))
        return false;
    parser->at += len;
    return true;
}

static bool at_line_end (struct parser *parser)
{
    skip_blanks (parser);
    return *parser->at == '\0' || (parser->line > 0 && (*parser->at == '\n' || *parser->at == '#'));
}

static bool accept_number (struct parser *parser, uint32_t *number)
{
    skip_blanks (parser);
    size_t len = strspn (parser->at, "0123456789");
    if (len == 0 || len > DIGITS_MAX)
        return false;
    *number = (uint32_t) strtoul (parser->at, NULL, 10);
    parser->at += len;
    return true;
}

/* Parses "90s", "5m", "1h30m" or "2d". */
static bool parse_time (struct parser *parser, uint64_t *time_s)
{
    static const struct {
        const char *name;
        uint64_t seconds;
    } units[] = {{"d", 86400}, {"h", 3600}, {"m", 60}, {"s", 1}};
    const size_t count = sizeof units / sizeof *units;
    size_t unit = 0;
    *time_s = 0;
    do {
        uint32_t number = 0;
        if (!accept_number (parser, &number))
            unit = count;
        while (unit < count && !accept_word (parser, units[unit].name))
            unit++;
        if (unit == count)
            return refuse (parser, "Write a time such as 30s, 5m, 1h30m or 2d.");
        *time_s += number * units[unit++].seconds;
    } while (isdigit ((unsigned char) *parser->at));
    return *time_s <= TIME_MAX_S || refuse (parser, "A time can be at most 366d.");
}

static bool parse_slot (struct parser *parser, uint32_t *slot)
{
    if (!accept_number (parser, slot))
        return refuse (parser, "Write the slots as numbers and ranges, such as 1-20, 35.");
    return (*slot >= 1 && *slot <= parser->slots) ||
           refuse (parser, "There is no slot %u. The slots are 1 to %u.", *slot, parser->slots);
}

static bool add_step (struct parser *parser, struct step step, uint32_t from, uint32_t to)
{
    struct schedule *schedule = parser->schedule;
    if (schedule->count == SCHEDULE_STEPS_MAX)
        return refuse (parser, "A schedule can have at most %d steps.", SCHEDULE_STEPS_MAX);
    step.first = from < to ? from : to;
    step.last = from < to ? to : from;
    step.order = (uint32_t) schedule->count;
    schedule->steps[schedule->count++] = step;
    return true;
}

/* Adds a step for each range of the list. With an interval, it adds one for each slot, in the order written. */
static bool parse_slots (struct parser *parser, struct step step, uint64_t interval_s)
{
    do {
        uint32_t from = 0;
        if (!parse_slot (parser, &from))
            return false;
        uint32_t to = from;
        if (accept_word (parser, "-") && !parse_slot (parser, &to))
            return false;
        for (; interval_s > 0 && from != to; from = from < to ? from + 1 : from - 1) {
            if (!add_step (parser, step, from, from))
                return false;
            step.at_s += interval_s;
        }
        if (!add_step (parser, step, from, to))
            return false;
        step.at_s += interval_s;
    } while (accept_word (parser, ","));
    return true;
}

static bool parse_action (struct parser *parser, uint64_t at_s)
{
    struct step step = {.at_s = at_s, .block = accept_word (parser, "block")};
    if (!step.block && !accept_word (parser, "release"))
        return refuse (parser, "The action must be block or release.");
    while (step.service < SERVICES && !accept_word (parser, service_names[step.service]))
        step.service++;
    if (step.service == SERVICES)
        accept_word (parser, "both");

    const char *list = parser->at;
    size_t count_before = parser->schedule->count;
    if (!parse_slots (parser, step, 0))
        return false;
    if (parser->line > 0 && accept_word (parser, "every")) { /* the list is read again, slot by slot */
        uint64_t interval_s = 0;
        if (!parse_time (parser, &interval_s))
            return false;
        if (interval_s == 0)
            return refuse (parser, "The time after \"every\" must be at least 1s.");
        const char *end = parser->at;
        parser->at = list;
        parser->schedule->count = count_before;
        if (!parse_slots (parser, step, interval_s))
            return false;
        parser->at = end;
    }
    return at_line_end (parser) ||
           refuse (parser, "There is unexpected text after the slots. Separate them by commas.");
}

static bool parse_lines (struct parser *parser)
{
    if (strlen (parser->at) > SCHEDULE_BYTES_MAX)
        return refuse (parser, "A schedule can have at most %d bytes.", SCHEDULE_BYTES_MAX);
    accept_word (parser, "\xef\xbb\xbf"); /* the byte order mark that some editors write */
    for (parser->line = 1; *parser->at != '\0'; parser->line++) {
        uint64_t at_s = 0;
        if (!at_line_end (parser)) {
            if (!accept_word (parser, "at"))
                return refuse (parser, "Begin with a time, as in \"at 5m release 1-20\".");
            if (!parse_time (parser, &at_s) || !parse_action (parser, at_s))
                return false;
        }
        parser->at += strcspn (parser->at, "\n");
        parser->at += *parser->at == '\n' ? 1 : 0;
    }
    parser->line = 0;
    return parser->schedule->count > 0 || refuse (parser, "The schedule has no steps.");
}

static int compare_steps (const void *a, const void *b)
{
    const struct step *x = a, *y = b;
    if (x->at_s != y->at_s)
        return x->at_s < y->at_s ? -1 : 1;
    return (x->order > y->order) - (x->order < y->order);
}

static bool parse (struct schedule *schedule, const char *text, bool timed, uint32_t slots, char why[WHY_SIZE])
{
    struct parser parser = {.at = text, .slots = slots, .schedule = schedule, .why = why};
    why[0] = '\0';
    *schedule = (struct schedule){.steps = calloc (SCHEDULE_STEPS_MAX, sizeof *schedule->steps)};
    if (schedule->steps == NULL)
        return refuse (&parser, "The server is out of memory.");
    if (!(timed ? parse_lines (&parser) : parse_action (&parser, 0))) {
        schedule_close (schedule);
        return false;
    }
    qsort (schedule->steps, schedule->count, sizeof *schedule->steps, compare_steps);
    return true;
}

bool schedule_parse (struct schedule *schedule, const char *text, uint32_t slots, char why[WHY_SIZE])
{
    return parse (schedule, text, true, slots, why);
}

bool schedule_parse_action (struct schedule *schedule, const char *text, uint32_t slots, char why[WHY_SIZE])
{
    return parse (schedule, text, false, slots, why);
}

void schedule_normalise (char *text)
{
    for (const char *from = text; *from != '\0'; from++) {
        if (*from != '\r')
            *text++ = *from;
    }
    *text = '\0';
}

void schedule_close (struct schedule *schedule)
{
    free (schedule->steps);
    *schedule = (struct schedule){0};
}
