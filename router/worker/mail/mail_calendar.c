/* The calendar attachment: an event for each item that has a date. Its UID is made of the booking's id and the item's
 * position, so a calendar replaces the event after a move or a cancellation. */
#include <libical/ical.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/mail/mail.h"
#include "schemas/zone/zone.h"

#define TEXT_SIZE 400

static struct icaltimetype time_of (uint64_t time_s, bool is_date)
{
    return icaltime_from_timet_with_zone ((time_t) time_s, is_date, is_date ? NULL : icaltimezone_get_utc_timezone ());
}

static void add_text (icalcomponent *event, icalproperty *(*make) (const char *), const char *text)
{
    char line[TEXT_SIZE];
    if (text == NULL || text[0] == '\0')
        return;
    mail_one_line (text, line, sizeof line);
    icalcomponent_add_property (event, make (line));
}

/* NULL: no memory. */
static icalcomponent *item_event (const struct mail_about *about, size_t i, uint32_t bucket_s)
{
    const struct maitred_reservation *reservation = about->reservation;
    const struct maitred_reserve_item *item = &reservation->items[i];
    const struct maitred_provider *provider = mail_item_provider (about, i);
    uint64_t start_s =
        (uint64_t) item->first * bucket_s + zone_phase_s (bucket_s, about->offers[i]->offer->start_minute);
    uint64_t end_s = start_s + (uint64_t) (item->count > 0 ? item->count : 1) * bucket_s;
    char id[MAITRE_ID_TEXT_SIZE], text[TEXT_SIZE];
    icalcomponent *event = icalcomponent_new_vevent ();
    if (event == NULL)
        return NULL;
    maitre_id_format (&reservation->reservation, id);
    snprintf (text, sizeof text, "%s-%zu@maitred", id, i);
    add_text (event, icalproperty_new_uid, text);
    icalcomponent_add_property (event, icalproperty_new_sequence ((int) (reservation->version & INT32_MAX)));
    icalcomponent_add_property (event, icalproperty_new_dtstamp (time_of (about->now_ms / 1000, false)));
    icalcomponent_add_property (event, icalproperty_new_dtstart (time_of (start_s, !zone_on_clock (bucket_s))));
    icalcomponent_add_property (event, icalproperty_new_dtend (time_of (end_s, !zone_on_clock (bucket_s))));
    icalcomponent_add_property (
        event, icalproperty_new_status (about->news == MAIL_CANCELLED ? ICAL_STATUS_CANCELLED : ICAL_STATUS_CONFIRMED));
    snprintf (text, sizeof text, "%s: %s", provider->name, about->offers[i]->offer->name);
    add_text (event, icalproperty_new_summary, text);
    add_text (event, icalproperty_new_location, provider->address);
    if (reservation->reference != NULL) { /* and not the link, because calendars are shared */
        snprintf (
            text, sizeof text, "%s: %s", mail_word (about->language, MAIL_WORD_REFERENCE), reservation->reference);
        add_text (event, icalproperty_new_description, text);
    }
    return event;
}

static bool has_calendar (const struct mail_about *about)
{
    if (about->news == MAIL_CANCELLED) /* a hold that is released was in no calendar */
        return about->reservation->state == MAITRE_CANCELLED_RESERVATION;
    return about->news == MAIL_BOOKED || about->news == MAIL_CHANGED || about->news == MAIL_REMINDER;
}

char *mail_calendar (const struct mail_about *about)
{
    if (!has_calendar (about))
        return strdup ("");
    icalcomponent *calendar = icalcomponent_new_vcalendar ();
    if (calendar == NULL)
        return NULL;
    icalcomponent_add_property (calendar, icalproperty_new_version ("2.0"));
    icalcomponent_add_property (calendar, icalproperty_new_prodid ("-//maitred//maitre-worker//EN"));
    icalcomponent_add_property (calendar, icalproperty_new_method (ICAL_METHOD_PUBLISH));
    bool whole = true, any = false;
    for (size_t i = 0; i < about->items_count && whole; i++) {
        const struct maitred_offer *offer = about->offers[i]->offer;
        uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
        if (bucket_s == 0 || !mail_shows_item (about, i))
            continue;
        icalcomponent *event = item_event (about, i, bucket_s);
        whole = any = event != NULL;
        if (whole)
            icalcomponent_add_component (calendar, event);
    }
    char *text = !whole ? NULL : any ? icalcomponent_as_ical_string_r (calendar) : strdup ("");
    icalcomponent_free (calendar);
    return text;
}
