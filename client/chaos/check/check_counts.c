/* Counts acknowledged, lost and double-sold bookings. It counts only what is certain, so a part of a history will do.
 */
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/check/check.h"
#include "client/chaos/history/history_reading.h"

/* A booking certainly has its items from its acknowledgement until a call begins that may give them back. */
struct booking {
    const struct history_op *made;
    uint64_t until_ns; /* 0: for ever */
    bool lost, double_sold;
};

struct change {
    uint64_t slot, at_ns; /* slot: offer and bucket */
    int64_t units;
    struct booking *booking;
};

struct changes {
    struct change *all;
    size_t count, size;
};

static void follow (struct booking *booking, const struct history_op *op)
{
    bool gives_back = op->f == HISTORY_RELEASE || op->f == HISTORY_CANCEL || op->f == HISTORY_MOVE;
    if (op->f == HISTORY_BOOK && op->end == HISTORY_OK && booking->made == NULL)
        booking->made = op;
    if (gives_back && (op->end == HISTORY_OK || op->end == HISTORY_UNKNOWN) && booking->until_ns == 0)
        booking->until_ns = op->begin_ns;
    if (op->f == HISTORY_READ && (op->end == HISTORY_OK || op->end == HISTORY_REFUSED) && booking->made != NULL &&
        op->begin_ns > booking->made->end_ns)
        booking->lost = history_code (op->result) == CODE_NOT_FOUND;
}

static void add_changes (
    const struct history *history, struct booking *booking, uint64_t at_ns, int64_t sign, struct changes *changes)
{
    for (uint32_t i = 0; i < booking->made->items_count; i++) {
        const struct history_item *item = &history->items[booking->made->items + i];
        for (uint32_t n = 0; n < item->count; n++) {
            changes->all = reading_grown (changes->all, &changes->size, changes->count, sizeof *changes->all);
            changes->all[changes->count++] = (struct change){
                (uint64_t) item->offer << 32 | (item->first + n), at_ns, sign * item->quantity, booking};
        }
    }
}

static int by_slot_and_time (const void *left, const void *right)
{
    const struct change *a = left, *b = right;
    if (a->slot != b->slot)
        return a->slot < b->slot ? -1 : 1;
    if (a->at_ns != b->at_ns)
        return a->at_ns < b->at_ns ? -1 : 1;
    return (a->units > b->units) - (a->units < b->units);
}

/* `raised` has, by offer, the highest capacity that anybody tried to set. */
static uint64_t count_double_sold (const struct history *history, const uint32_t *raised, struct changes *changes)
{
    uint64_t count = 0;
    int64_t taken = 0;
    if (changes->count > 0)
        qsort (changes->all, changes->count, sizeof *changes->all, by_slot_and_time);
    for (size_t i = 0; i < changes->count; i++) {
        const struct change *change = &changes->all[i];
        uint64_t offer = change->slot >> 32;
        taken = (i > 0 && change[-1].slot == change->slot ? taken : 0) + change->units;
        if (change->units > 0 && taken > history->offers[offer].capacity && taken > raised[offer] &&
            !change->booking->double_sold) {
            change->booking->double_sold = true;
            count++;
        }
    }
    return count;
}

void check_counts (const struct history *history, struct check_report *report)
{
    struct booking *bookings = calloc (history->entities.count + 1, sizeof *bookings);
    uint32_t *raised = calloc (history->offer_names.count + 1, sizeof *raised);
    struct changes changes = {0};
    maitre_assert (bookings != NULL && raised != NULL);
    for (size_t i = 0; i < history->ops_count; i++) {
        const struct history_op *op = &history->ops[i];
        if (op->f == HISTORY_STOCK && op->capacity > raised[history->items[op->items].offer])
            raised[history->items[op->items].offer] = op->capacity;
        if (op->entity != HISTORY_NONE)
            follow (&bookings[op->entity], op);
    }
    for (struct booking *booking = bookings; booking < bookings + history->entities.count; booking++) {
        report->bookings += booking->made != NULL ? 1 : 0;
        report->lost += booking->lost ? 1 : 0;
        if (booking->made == NULL || (booking->until_ns != 0 && booking->until_ns <= booking->made->end_ns))
            continue;
        add_changes (history, booking, booking->made->end_ns, 1, &changes);
        if (booking->until_ns != 0)
            add_changes (history, booking, booking->until_ns, -1, &changes);
    }
    report->double_sold = count_double_sold (history, raised, &changes);
    free (changes.all);
    free (raised);
    free (bookings);
}
