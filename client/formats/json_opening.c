/* "fri sat 18:00-01:00" as an opening time.
 */
#include <stdio.h>
#include <strings.h>

#include "client/formats/json_value.h"
#include "schemas/generated/catalog.h"

/* The weekday that a word begins; 0: none. */
static uint64_t weekday (const char *word, size_t len)
{
    for (size_t i = 0; len >= 3 && i < weekday_enum.count; i++)
        if (strncasecmp (word, weekday_enum.values[i].name, len) == 0)
            return weekday_enum.values[i].value;
    return 0;
}

json_t *json_opening_word (const char *word, struct json_value_error *error)
{
    unsigned from_hour, from_minute, to_hour, to_minute;
    uint64_t days = 0, day;
    const char *at = word + strspn (word, " ");
    int end = 0;
    for (size_t len; (len = strcspn (at, " ")) > 0 && (day = weekday (at, len)) != 0;
         at += len + strspn (at + len, " "))
        days |= day;
    if (sscanf (at, "%2u:%2u-%2u:%2u%n", &from_hour, &from_minute, &to_hour, &to_minute, &end) != 4 ||
        at[end] != '\0' || from_hour > 23 || from_minute > 59 || to_hour > 24 || to_minute > 59) {
        snprintf (error->text, sizeof error->text, "times: %.80s is no opening time; write fri sat 18:00-23:00", word);
        return NULL;
    }
    unsigned from = from_hour * 60 + from_minute, to = to_hour * 60 + to_minute;
    if (to <= from)
        to += 1440; /* after midnight */
    json_t *time = json_pack ("{s:i, s:i}", "from_minute", (int) from, "to_minute", (int) to);
    if (days != 0)
        json_object_set_new (time, "days", json_integer ((json_int_t) days));
    return time;
}
