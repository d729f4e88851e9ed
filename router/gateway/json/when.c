#include "router/gateway/json/when.h"

#include <stdlib.h>
#include <string.h>

#include "schemas/formats/date.h"

bool when_read (const char *text, uint64_t *time_ms)
{
    size_t len = strlen (text);
    if (len < strlen ("2027-01-31T18:00Z") || text[strlen ("2027-01-31T18")] != ':')
        return false;
    char *copy = strdup (text);
    if (copy == NULL)
        return false;
    char *sign = copy + len - strlen ("+01:00");
    if (*sign == ' ') /* a query may have made a space of the plus */
        *sign = '+';
    struct date date;
    bool has_whole_offset = strchr ("+-", *sign) != NULL || strchr ("Zz", copy[len - 1]) != NULL;
    bool valid = has_whole_offset && date_read (copy, DATE_ISO_ONLY, &date) == DATE_FINE && date_utc_ms (&date) >= 0;
    free (copy);
    if (valid)
        *time_ms = (uint64_t) date_utc_ms (&date);
    return valid;
}

static bool read_number (const char *text, uint64_t *out)
{
    size_t len = strspn (text, "0123456789");
    if (len == 0 || len > 12 || text[len] != '\0')
        return false;
    *out = strtoull (text, NULL, 10);
    return true;
}

const char *when_read_bucket (uint32_t bucket_s, uint64_t start_minute, const char *text, uint64_t *bucket)
{
    struct date date;
    uint64_t time_ms;
    if (read_number (text, bucket))
        return NULL;
    if (bucket_s == ZONE_DAY_S) {
        if (date_read (text, DATE_ISO_ONLY, &date) != DATE_FINE || date.hour >= 0)
            return "must be a date such as 2027-01-31: this offer is for nights";
        *bucket = (uint64_t) date.day;
        return NULL;
    }
    if (bucket_s == 0)
        return "must be a number: this offer counts neither nights nor hours";
    static const char *const hours[] = {"must be a full hour such as 2027-01-31T18:00Z: this offer is for hours",
        "must be a time such as 2027-01-31T18:00+05:45: this offer's hours begin at 15 minutes past in UTC",
        "must be a time such as 2027-01-31T18:00+05:30: this offer's hours begin at 30 minutes past in UTC",
        "must be a time such as 2027-01-31T18:45Z: this offer's hours begin at 45 minutes past in UTC"};
    uint64_t phase_ms = zone_phase_s (bucket_s, start_minute) * UINT64_C (1000);
    if (!when_read (text, &time_ms) || time_ms % (bucket_s * UINT64_C (1000)) != phase_ms)
        return bucket_s == ZONE_HOUR_S
                   ? hours[start_minute % 60 / 15]
                   : "must be a time such as 2027-01-31T18:30Z, at which a slot of this offer begins";
    *bucket = time_ms / 1000 / bucket_s;
    return NULL;
}
