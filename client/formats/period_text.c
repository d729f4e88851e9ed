#include "client/formats/period_text.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "client/formats/date_show.h"

#define DAY_MINUTES 1440

bool period_text_take_weekday (const char **text, uint64_t *days)
{
    size_t len = 0;
    while (isalpha ((unsigned char) (*text)[len]))
        len++;
    for (size_t i = 0; len >= 3 && i < weekday_enum.count; i++) {
        if (strncasecmp (*text, weekday_enum.values[i].name, len) != 0)
            continue;
        *days |= weekday_enum.values[i].value;
        *text += len + strspn (*text + len, " ,+");
        return true;
    }
    return false;
}

static bool take_number (const char **text, uint64_t max, uint64_t *number)
{
    *text += strspn (*text, " ");
    size_t len = strspn (*text, "0123456789");
    *number = strtoull (*text, NULL, 10);
    *text += len;
    return len >= 1 && len <= 2 && *number <= max;
}

static bool take_clock (const char **text, uint64_t hour_max, uint64_t *minutes)
{
    uint64_t hour;
    if (!take_number (text, hour_max, &hour) || *(*text)++ != ':' || !take_number (text, 59, minutes))
        return false;
    *minutes += hour * 60;
    return true;
}

bool period_text_take_times (const char **text, uint64_t *from_minute, uint64_t *to_minute)
{
    const char *at = *text;
    uint64_t from, to;
    if (!take_clock (&at, 23, &from) || *at++ != '-' || !take_clock (&at, 24, &to))
        return false;
    *from_minute = from;
    *to_minute = to <= from ? to + DAY_MINUTES : to;
    *text = at + strspn (at, " ");
    return true;
}

/* The word and a date, which ends with the text or before "until". */
static bool take_day (const char **text, const char *word, uint64_t *day)
{
    char copy[64];
    struct date date;
    if (strncasecmp (*text, word, strlen (word)) != 0)
        return false;
    const char *start = *text + strlen (word), *until = strcasestr (start, " until ");
    size_t len = until != NULL ? (size_t) (until - start) : strlen (start);
    snprintf (copy, sizeof copy, "%.*s", (int) len, start);
    if (len >= sizeof copy || date_read (copy, DATE_ORDER_UNKNOWN, &date) != DATE_FINE || date.hour >= 0)
        return false;
    *day = (uint64_t) date.day;
    *text = start + len + (until != NULL);
    return true;
}

bool period_text_read (const char *text, struct weekly_period *period)
{
    *period = (struct weekly_period){0};
    text += strspn (text, " ");
    while (period_text_take_weekday (&text, &period->days))
        period->has_days = true;
    if (!period_text_take_times (&text, &period->from_minute, &period->to_minute))
        return false;
    period->has_first_day = take_day (&text, "from ", &period->first_day);
    period->has_last_day = take_day (&text, "until ", &period->last_day);
    return text[0] == '\0';
}

void period_text_write_times (FILE *out, uint64_t from_minute, uint64_t to_minute)
{
    unsigned from = (unsigned) from_minute, to = (unsigned) to_minute;
    fprintf (out, "%02u:%02u-%02u:%02u", from / 60, from % 60, to == DAY_MINUTES ? 24 : to / 60 % 24, to % 60);
}

void period_text_write (FILE *out, const struct weekly_period *period)
{
    char day[DATE_TEXT_SIZE];
    for (size_t i = 0; period->has_days && i < weekday_enum.count; i++)
        if ((period->days & weekday_enum.values[i].value) != 0)
            fprintf (out, "%.3s ", weekday_enum.values[i].name);
    period_text_write_times (out, period->from_minute, period->to_minute);
    if (period->has_first_day)
        fprintf (out, " from %s", date_show_day (period->first_day, day));
    if (period->has_last_day)
        fprintf (out, " until %s", date_show_day (period->last_day, day));
}
