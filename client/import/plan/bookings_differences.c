/* Names what a repeated import leaves as it is. The desk may have changed a booking, so it is never overwritten. */
#include "client/formats/text.h"
#include "client/import/plan/bookings.h"

static const char *text_of (struct job *job, struct bytes bytes)
{
    return pool_copy (&job->pool, bytes.data, bytes.len);
}

static bool differs (struct job *job, struct bytes in_file, struct bytes here)
{
    return in_file.len > 0 && !text_same (text_of (job, in_file), text_of (job, here));
}

/* An exported row may be a part of an item. */
static const struct reserve_item *find_item (const struct reserve_item *want, const struct reservation *there)
{
    for (size_t i = 0; i < there->items_count; i++) {
        const struct reserve_item *item = &there->items[i];
        if (id_equal (&item->offer, &want->offer) && item->first <= want->first &&
            want->first + want->count <= item->first + (item->has_count ? item->count : 1))
            return item;
    }
    return NULL;
}

static bool has_room (const struct reservation *there, const struct unit *unit)
{
    for (size_t i = 0; i < there->assignments_count; i++)
        for (size_t k = 0; k < there->assignments[i].units_count; k++)
            if (bytes_equal (there->assignments[i].units[k], unit->name))
                return true;
    return false;
}

static bool has_party (const struct reserve_item *item, const struct reserve_item *want)
{
    return want->people == (item->has_people ? item->people : item->adults + item->children_count) &&
           (!want->has_adults || !item->has_adults || want->adults == item->adults);
}

void bookings_report_differences (struct job *job, const struct booking *booking, const struct reservation *there)
{
    const struct reserve_item *want = &booking->item, *item = find_item (want, there);
    const struct contact *contact = &booking->contact;
    bool is_only_item = item != NULL && there->items_count == 1;
    const struct {
        const char *what;
        bool differs;
    } fields[] = {
        {"offer or period", item == NULL},
        {"name of the guest", differs (job, contact->name, there->contact.name)},
        {"e-mail address",
            differs (job, contact->email, there->contact.email) && differs (job, contact->email, there->email)},
        {"telephone number", differs (job, contact->telephone, there->contact.telephone)},
        {"number of guests", is_only_item && want->has_people && !has_party (item, want)},
        {"number of rooms",
            is_only_item && want->has_quantity && want->quantity != (item->has_quantity ? item->quantity : 1)},
        {"room", booking->unit != NULL && !booking->assigns && there->assignments_count > 0 &&
                     !has_room (there, booking->unit)},
        {"note", strstr (text_of (job, there->note), cell_of (job, booking->row, MEANING_NOTE)) == NULL},
        {"status", cell_says (job, booking->row, MEANING_STATE) && booking->stage != there->stage &&
                       !booking->checks_in && !booking->checks_out},
    };
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        if (fields[i].differs)
            report_warn (job, booking->row,
                pool_format (&job->pool,
                    "The %s in the file differs from the booking here, and is not imported. Change it at the desk.",
                    fields[i].what));
}
