#include "router/worker/calendar_line.h"

#include <libical/ical.h>
#include <string.h>
#include <strings.h>
#include <time.h>

bool calendar_line_next (struct calendar_lines *lines, char line[CALENDAR_LINE_SIZE])
{
    const char *at = lines->at, *end = lines->end;
    size_t len = 0;
    if (at >= end)
        return false;
    for (; at < end; at++) {
        if (*at == '\r' || *at == '\n') {
            at += *at == '\r' && at + 1 < end && at[1] == '\n' ? 2 : 1;
            if (at == end || (*at != ' ' && *at != '\t'))
                break;
        } else if (len < CALENDAR_LINE_SIZE - 1 && *at != '\0') {
            line[len++] = *at;
        }
    }
    while (len > 0 && (line[len - 1] == ' ' || line[len - 1] == '\t'))
        len--;
    line[len] = '\0';
    lines->at = at;
    return true;
}

bool calendar_line_next_property (struct calendar_lines *lines, char line[CALENDAR_LINE_SIZE])
{
    for (int64_t depth = 0; calendar_line_next (lines, line);) {
        if (calendar_line_begins (line))
            depth++;
        else if (calendar_line_ends (line))
            depth--;
        else if (depth == 0)
            return true;
    }
    return false;
}

bool calendar_line_begins (const char *line)
{
    return strncasecmp (line, "BEGIN:", strlen ("BEGIN:")) == 0;
}

bool calendar_line_ends (const char *line)
{
    return strncasecmp (line, "END:", strlen ("END:")) == 0;
}

bool calendar_line_has_name (const char *line, const char *name)
{
    size_t len = strlen (name);
    return strncasecmp (line, name, len) == 0 && (line[len] == '\0' || line[len] == ':' || line[len] == ';');
}

/* Feeds have colons in names of zones without quotes, and in times. So the parameters end at the first colon before a
 * year, or else at the last one. */
static char *end_of_parameters (char *line)
{
    char *colon = NULL, *at = line;
    for (bool is_quoted = false; *at != '\0'; at++) {
        is_quoted ^= *at == '"';
        if (*at == ':')
            colon = at;
        if (*at == ':' && !is_quoted && strspn (at + 1, "0123456789") >= 4)
            break;
    }
    return colon != NULL ? colon : at;
}

char *calendar_line_value (char *line)
{
    char *end = end_of_parameters (line);
    return end + strspn (end, ": \t");
}

const char *calendar_line_parameter (char *line, const char *name, size_t *len)
{
    const char *end = end_of_parameters (line);
    for (const char *at = strchr (line, ';'); at != NULL && at < end; at = strchr (at + 1, ';')) {
        const char *value = at + 1 + strspn (at + 1, " \t");
        if (strncasecmp (value, name, strlen (name)) != 0 || value[strlen (name)] != '=')
            continue;
        value += strlen (name) + 1;
        bool is_quoted = *value == '"';
        value += is_quoted;
        const char *stop = strchrnul (value, is_quoted ? '"' : ';');
        *len = (size_t) ((stop < end ? stop : end) - value);
        return value;
    }
    return NULL;
}

bool calendar_line_stamp (const char *text, struct calendar_stamp *stamp)
{
    struct icaltimetype time = icaltime_from_string (text);
    if (time.is_date)
        time.hour = time.minute = time.second = 0;
    if (time.year < 1 || time.year > 9999 || time.month < 1 || time.month > 12 || time.day < 1 || time.day > 31 ||
        time.hour < 0 || time.hour > 24 || time.minute < 0 || time.minute > 59 || time.second < 0 || time.second > 60)
        return false;
    int64_t midnight_s =
        timegm (&(struct tm){.tm_year = time.year - 1900, .tm_mon = time.month - 1, .tm_mday = time.day});
    *stamp = (struct calendar_stamp){.local_s = midnight_s + time.hour * 3600 + time.minute * 60 + time.second,
        .is_date = time.is_date,
        .is_utc = !time.is_date && icaltime_is_utc (time),
        .overflows = time.day > icaltime_days_in_month (time.month, time.year)};
    return true;
}
