/* Erasure by one of the providers of a joint booking. */
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_guests.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/base/rights.h"
#include "node/services/inventory/stock/offer.h"

bool contact_is_forgotten (const struct reservation *reservation, const struct id *provider)
{
    for (size_t i = 0; i < reservation->forgotten_by_count; i++)
        if (id_equal (&reservation->forgotten_by[i], provider))
            return true;
    return false;
}

bool contact_is_hidden (struct service_call *call, const struct reservation *reservation)
{
    if (!reservation->has_forgotten_by || id_equal (&reservation->customer, &call->principal.id) ||
        service_is_operator (call))
        return false;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct id provider = offer_head_of (call, &reservation->items[i].offer).provider;
        if (!contact_is_forgotten (reservation, &provider) && rights_may (call, &provider, RIGHT_BOOKINGS))
            return false;
    }
    return true;
}

void contact_hide (struct reservation *shown)
{
    shown->has_contact = shown->has_email = false;
    shown->contact = (struct contact){0};
}

bool contact_is_kept (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    return !contact_is_forgotten (reservation, provider) ||
           (call->rules >= RULES_6 && contact_guests_exist (call, &reservation->reservation, provider));
}

bool contact_forget_for (struct service_call *call, struct reservation *reservation, const struct id *provider)
{
    struct id *forgotten = service_alloc (call, reservation->items_count * sizeof *forgotten);
    struct contact_metadata metadata;
    size_t count = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        forgotten[count] = offer_head_of (call, &reservation->items[i].offer).provider;
        count += id_equal (&forgotten[count], provider) || contact_is_forgotten (reservation, &forgotten[count]);
    }
    bool is_kept = false;
    for (size_t i = 0; i < count; i++)
        is_kept =
            is_kept || (!id_equal (&forgotten[i], provider) && contact_is_kept (call, reservation, &forgotten[i]));
    if (call->rules < RULES_5 || (count == reservation->items_count && !is_kept &&
                                     contact_retention_reservation_end (call, reservation, NULL) <= call->time_ms))
        return contact_forget_reservation (call, reservation);
    bool is_new = !contact_is_forgotten (reservation, provider);
    reservation->has_forgotten_by = count > 0;
    reservation->forgotten_by = forgotten;
    reservation->forgotten_by_count = count;
    reservation->has_note = reservation->has_note && !contact_reads_note (call, reservation, provider);
    for (size_t i = 0; i < reservation->answers_count; i++)
        reservation->answers[i].has_reason =
            reservation->answers[i].has_reason && !id_equal (&reservation->answers[i].provider, provider);
    contact_forget_conversation (
        call, reservation->has_whole ? &reservation->whole : &reservation->reservation, provider);
    (void) contact_guests_forget (call, &reservation->reservation, provider);
    if (contact_metadata_plan (call, &reservation->reservation, provider,
            &(struct metadata_entry){.key = BYTES_LITERAL ("desk_note")}, 1, false, &metadata))
        contact_metadata_commit (call, &metadata);
    return is_new;
}
