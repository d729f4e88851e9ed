/* What a portal answers: any bytes give events that calendar.Sync accepts, or an error. */
#include "router/worker/calendar_feed.h"
#include "schemas/generated/calendar.h"
#include "test/fuzz/fuzz.h"

#define FIRST_DAY 20000

static struct bytes text_of (const char *text)
{
    return bytes_text (text != NULL ? text : "");
}

/* The encoder checks the bounds of the schema, and that texts are UTF-8. */
static void check_request (const struct calendar_feed *feed)
{
    static struct portal_event events[CALENDAR_SYNC_REQUEST_EVENTS_COUNT_MAX];
    static uint8_t encoded[CALENDAR_SYNC_REQUEST_ENCODED_MAX];
    const struct calendar_sync_request request = {.has_events = true,
        .events = events,
        .events_count = feed->count,
        .has_error = feed->error[0] != '\0',
        .error = text_of (feed->error)};
    size_t len;
    maitre_assert (feed->count <= CALENDAR_SYNC_REQUEST_EVENTS_COUNT_MAX);
    for (size_t i = 0; i < feed->count; i++) {
        const struct maitred_portal_event *event = &feed->events[i];
        maitre_assert (event->arrival <= event->departure && event->departure >= FIRST_DAY);
        events[i] = (struct portal_event){.has_uid = event->uid != NULL,
            .uid = text_of (event->uid),
            .has_summary = event->summary != NULL,
            .summary = text_of (event->summary),
            .has_description = event->description != NULL,
            .description = text_of (event->description),
            .arrival = event->arrival,
            .departure = event->departure};
    }
    enum status status = codec_encode (&calendar_sync_request_type, &request, encoded, sizeof encoded, &len);
    maitre_assert (status == STATUS_OK);
}

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
    static struct calendar_feed feed;
    calendar_feed_read (&feed, (const char *) data, size, FIRST_DAY);
    check_request (&feed);
    return 0;
}
