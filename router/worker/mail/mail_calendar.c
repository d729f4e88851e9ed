/* The calendar attachment: an event for each item that has a date. */
#include <string.h>

#include "router/ics/ics_file.h"
#include "router/worker/mail/mail.h"
#include "schemas/zone/zone.h"

static void add_item (struct ics_file *file, const struct mail_about *about, size_t i)
{
    const struct maitred_reservation *reservation = about->reservation;
    const struct mail_removed *removed =
        i < about->items_count ? NULL : &about->removed[about->items_count + about->removed_count - 1 - i];
    const struct maitred_reserve_item *item = removed != NULL ? &removed->item : &reservation->items[i];
    const struct maitred_offer *offer = (removed != NULL ? removed->offer : about->offers[i])->offer;
    const struct maitred_provider *provider =
        removed != NULL ? about->provider->provider : mail_item_provider (about, i);
    uint32_t bucket_s = zone_bucket_s (offer->bucket_kind, offer->slot_minutes);
    const char *venue = reservation->contact != NULL ? reservation->contact->venue : NULL;
    char id[MAITRE_ID_TEXT_SIZE];
    if (bucket_s == 0)
        return;
    int64_t start_s = (int64_t) item->first * bucket_s + zone_phase_s (bucket_s, offer->start_minute);
    maitre_id_format (&reservation->reservation, id);
    const struct ics_item event = {.reservation = id,
        .provider = provider->name,
        .offer = offer->name,
        .address = offer->kind == MAITRED_OFFER_KIND_BAND && venue != NULL ? venue : provider->address,
        .telephone = provider->telephone,
        .reference = reservation->reference,
        .reference_label = mail_word (about->language, MAIL_WORD_REFERENCE),
        .organizer = about->from->address,
        .position = i,
        .version = reservation->version,
        .quantity = item->quantity,
        .status = removed != NULL || about->news == MAIL_CANCELLED ? ICS_CANCELLED : ICS_CONFIRMED,
        .times = {.stamp_s = (int64_t) (about->now_ms / 1000),
            .start_s = start_s,
            .end_s = start_s + (int64_t) (item->count > 0 ? item->count : 1) * bucket_s,
            .all_day = !zone_on_clock (bucket_s)}};
    ics_file_add_item (file, &event);
}

static bool has_calendar (const struct mail_about *about)
{
    if (about->news == MAIL_CANCELLED) /* a hold that is released was in no calendar */
        return about->reservation->state == MAITRE_CANCELLED_RESERVATION;
    return about->news == MAIL_BOOKED || about->news == MAIL_CHANGED || about->news == MAIL_REMINDER;
}

char *mail_calendar (const struct mail_about *about)
{
    struct ics_file file;
    if (!has_calendar (about))
        return strdup ("");
    ics_file_init (&file, NULL, true);
    for (size_t i = 0; i < about->items_count + about->removed_count; i++)
        if (i >= about->items_count || mail_shows_item (about, i))
            add_item (&file, about, i);
    for (const struct mail_about *next = about->next_date; next != NULL; next = next->next_date) {
        struct mail_about date = *next;
        date.from = about->from;
        date.language = about->language;
        date.now_ms = about->now_ms;
        for (size_t i = 0; i < date.items_count; i++)
            add_item (&file, &date, i);
    }
    return ics_file_close (&file);
}
