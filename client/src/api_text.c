/* Dates, amounts and states, from and to the way that people write them.
 */
#include <ctype.h>
#include <inttypes.h>
#include <maitre_earliest.h>
#include <maitre_feed.h>

#include "client/src/client.h"
#include "schemas/formats/date.h"
#include "schemas/formats/money.h"
#include "schemas/generated/events.h"

#define DAY_S 86400
#define HOUR_S 3600

const char *maitre_event_kind_name (enum maitre_event_kind kind)
{
    const char *name = codec_enum_name (&feed_kind_enum, (uint64_t) kind);
    return name != NULL ? name : "unknown";
}

const char *maitre_earliest_step_name (enum maitre_earliest_step step)
{
    switch (step) {
    case MAITRE_EARLIEST_TAKEN:
        return "taken";
    case MAITRE_EARLIEST_MOVED:
        return "moved";
    case MAITRE_EARLIEST_FULL:
        return "full";
    case MAITRE_EARLIEST_LOST:
        return "lost";
    case MAITRE_EARLIEST_TROUBLE:
        return "trouble";
    }
    return "unknown";
}

const char *maitre_bucket_format (enum maitre_bucket_kind kind, uint32_t bucket, char text[MAITRE_TEXT_SIZE])
{
    if (text == NULL)
        return "";
    if (kind == MAITRE_BUCKET_HOUR)
        return date_format ((int64_t) bucket * HOUR_S, "%Y-%m-%dT%H:%MZ", text);
    if (kind == MAITRE_BUCKET_NIGHT)
        return date_format ((int64_t) bucket * DAY_S, "%Y-%m-%d", text);
    snprintf (text, MAITRE_TEXT_SIZE, "%" PRIu32, bucket);
    return text;
}

/* The night or the full hour that the text names; -1 if it names none. */
static int64_t read_dated_bucket (const char *text, bool is_hour)
{
    struct date date;
    if (date_read (text, DATE_ISO_ONLY, &date) != DATE_FINE || (date.hour >= 0) != is_hour)
        return -1;
    int64_t time_ms = date_utc_ms (&date), bucket_ms = (is_hour ? HOUR_S : DAY_S) * INT64_C (1000);
    return time_ms >= 0 && time_ms % bucket_ms == 0 ? time_ms / bucket_ms : -1;
}

/* -1 if the text is no number. */
static int64_t read_numbered_bucket (const char *text)
{
    int64_t value = 0;
    const char *at = text;
    for (; isdigit ((unsigned char) *at) && value <= UINT32_MAX; at++)
        value = value * 10 + (*at - '0');
    return at > text && *at == '\0' ? value : -1;
}

enum maitre_status maitre_bucket_parse (enum maitre_bucket_kind kind, const char *text, uint32_t *bucket)
{
    if (text == NULL || bucket == NULL)
        return MAITRE_INVALID_ARGUMENT;
    bool is_hour = kind == MAITRE_BUCKET_HOUR;
    int64_t value =
        is_hour || kind == MAITRE_BUCKET_NIGHT ? read_dated_bucket (text, is_hour) : read_numbered_bucket (text);
    if (value < 0 || value > UINT32_MAX)
        return MAITRE_INVALID_ARGUMENT;
    *bucket = (uint32_t) value;
    return MAITRE_OK;
}

const char *maitre_money_format (uint64_t minor, const char *currency, char text[MAITRE_TEXT_SIZE])
{
    return text != NULL ? money_show (minor, currency != NULL ? currency : "", text) : "";
}

enum maitre_status maitre_money_parse (const char *text, char currency[4], uint64_t *minor)
{
    if (text == NULL || currency == NULL || minor == NULL)
        return MAITRE_INVALID_ARGUMENT;
    uint64_t value;
    char written[4];
    snprintf (written, sizeof written, "%.3s", currency);
    if (money_read (text, MONEY_POINT_STRICT, &value, written) != MONEY_FINE)
        return MAITRE_INVALID_ARGUMENT;
    /* Another currency than the one that the caller expects is another amount. */
    if (currency[0] != '\0' && strncmp (written, currency, sizeof written) != 0)
        return MAITRE_INVALID_ARGUMENT;
    if (currency[0] == '\0' && written[0] != '\0')
        memcpy (currency, written, sizeof written);
    *minor = value;
    return MAITRE_OK;
}
