#include "node/services/booking/reserve/reserve_event.h"

#include "node/services/booking/reserve/reserve.h"
#include "schemas/runtime/checksum.h"

#define OWN_CORRECTIONS_MAX 10

/* Digests are added up, so that the order of items and lines does not matter. */
static uint64_t digest (const struct id *offer, const uint64_t numbers[4], struct bytes name)
{
    uint8_t packed[ID_SIZE + 4 * sizeof (uint64_t)];
    memcpy (packed, offer->b, ID_SIZE);
    for (size_t i = 0; i < 4; i++)
        bytes_put_u64 (packed + ID_SIZE + i * sizeof (uint64_t), numbers[i]);
    return checksum64 (checksum64 (0, bytes_of (packed, sizeof packed)), name);
}

static uint64_t digest_items (const struct reserve_item *items, size_t count)
{
    uint64_t sum = 0;
    for (const struct reserve_item *item = items; count > 0; item++, count--) {
        const uint64_t numbers[] = {item->first, reserve_item_count (item), reserve_item_quantity (item), item->people};
        sum += digest (&item->offer, numbers, BYTES_LITERAL (""));
    }
    return sum;
}

/* The rate plans and extras. A line without a code says no more than its item, and older records have no lines. */
static uint64_t digest_lines (const struct reserve_line *lines, size_t count)
{
    uint64_t sum = 0;
    for (const struct reserve_line *line = lines; count > 0; line++, count--)
        if (line->has_code)
            sum += digest (
                &line->offer, (const uint64_t[]){line->kind, line->first, line->count, line->quantity}, line->code);
    return sum;
}

static uint64_t digest_all (const struct reservation *reservation)
{
    uint64_t sum = reservation->total_minor + digest_items (reservation->items, reservation->items_count) +
                   digest_lines (reservation->lines, reservation->lines_count);
    for (size_t i = 0; i < reservation->parts_count; i++) {
        const struct reservation_part *part = &reservation->parts[i];
        sum += part->total_minor + digest_items (part->items, part->items_count) +
               digest_lines (part->lines, part->lines_count);
    }
    return sum;
}

static uint64_t stage_of (const struct reservation *reservation)
{
    return reservation->has_stage ? reservation->stage : reservation->state;
}

/* The worker confirms the booking to a new address. One booking must not let its customer write to any number of them. */
static bool has_new_email (
    const struct reservation *before, const struct reservation *after, const struct feed_event *event)
{
    return event->details_only && after->contact.has_email &&
           !bytes_equal (before->contact.email, after->contact.email) &&
           (after->updates <= OWN_CORRECTIONS_MAX || !id_equal (&event->actor, &after->customer));
}

void reserve_event_compare (const struct reservation *before, const struct reservation *after, struct feed_event *event)
{
    event->has_previous_stage = true;
    event->previous_stage = stage_of (before);
    event->has_new_email = event->new_email = has_new_email (before, after, event);
    event->has_same_items = event->same_items = stage_of (before) == stage_of (after) &&
                                                before->fee_minor == after->fee_minor &&
                                                digest_all (before) == digest_all (after);
}
