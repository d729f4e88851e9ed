/* An offer gets its first units: its existing bookings get theirs, in the order of arrival. In that order each finds a
 * free unit without a search.
 *
 * What one command cannot finish is stored, and timers do the rest. Sales go on meanwhile: the counters still protect the
 * waiting reservations, and the search moves newer stays out of their way. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include <stdlib.h>

#include "node/services/base/rows.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/taken.h"

#define ADOPTED_MAX 20000
#define SCANNED_MAX 100000 /* the provider's reservations of all offers */
#define BATCH 256
#define MARGIN_DAYS 3
#define FIRST_WORK_MAX (50 * METER_MS) /* enough for all but very large hotels */
#define STEP_WORK_MAX (10 * METER_MS)
#define PROVIDERS_MAX 16 /* that share a step */

struct units_adopted {
    uint32_t first;
    struct id reservation;
};

struct finder {
    const struct offer_head *head;
    uint64_t first_bucket; /* items that end earlier do not count */
    struct units_adoption *adoption;
    size_t scanned, count;
    struct id ids[BATCH];
    struct key last_key;
};

static bool batch_visit (void *argument, struct bytes key, struct bytes value)
{
    struct finder *finder = argument;
    (void) value;
    if (key.len > ID_SIZE && key.len < KEY_BYTES_MAX &&
        key_read_id (key, key.len - ID_SIZE, &finder->ids[finder->count])) {
        finder->count++;
        finder->last_key.len = 0;
        key_bytes (&finder->last_key, key);
    }
    return finder->count < BATCH;
}

static bool refuse_many (struct service_call *call, uint64_t limit, const char *message)
{
    struct refusal refusal = {.has_limit = true, .limit = limit};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_UNITS", message, &refusal);
    return false;
}

static bool consider (struct service_call *call, struct finder *finder, const struct reservation *reservation)
{
    uint64_t first = UINT64_MAX, stays = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        const struct reserve_item *item = &reservation->items[i];
        const struct offer_head head = offer_head_of (call, &item->offer);
        bool own = id_equal (&item->offer, &finder->head->offer) ||
                   (taken_from (&head, &finder->head->offer) && taken_is_hosted (call, &head, finder->head));
        if (own && item->first + reserve_item_count (item) >= finder->first_bucket && item->first < first)
            first = item->first;
        if (own || (taken_host (call, &head).features & OFFER_HAS_UNITS) != 0)
            stays += reserve_item_quantity (item);
    }
    if (first == UINT64_MAX || reservation->state > RESERVE_STATE_CONFIRMED)
        return true;
    if (stays > UNITS_STAYS_MAX)
        return refuse_many (call, UNITS_STAYS_MAX,
            "a reservation of this offer has more than 100 rooms or tables, which is too many to name; split it first");
    if (finder->adoption->count == ADOPTED_MAX)
        return refuse_many (call, ADOPTED_MAX,
            "this offer has too many current bookings to give them all units at once; add the units to a new offer");
    finder->adoption->reservations[finder->adoption->count++] =
        (struct units_adopted){(uint32_t) first, reservation->reservation};
    return true;
}

/* Considers the reservations of the index rows in [from, to), whose keys end with their ids. */
static bool scan (struct service_call *call, struct finder *finder, struct key from, struct key to)
{
    do {
        finder->count = 0;
        state_scan (call->state, key_of (&from), key_of (&to), false, batch_visit, finder);
        finder->scanned += finder->count;
        if (finder->scanned > SCANNED_MAX)
            return refuse_many (call, SCANNED_MAX,
                "the provider has too many bookings to look through at once; add the units to a new offer");
        for (size_t i = 0; i < finder->count; i++) {
            size_t mark = call->arena->used;
            struct reservation reservation;
            if (reserve_load (call, &finder->ids[i], &reservation) && !consider (call, finder, &reservation))
                return false;
            call->arena->used = mark;
        }
        from = finder->last_key;
        key_bytes (&from, BYTES_LITERAL ("\0"));
    } while (finder->count == BATCH);
    return !call->damaged;
}

static bool scan_provider (struct service_call *call, struct finder *finder, uint64_t since_ms)
{
    const struct id *provider = &finder->head->provider;
    uint64_t day = since_ms / 1000 / ZONE_DAY_S;
    /* The index by days ends with the calendar, and an offer may go on beyond that. */
    bool by_days = day > MARGIN_DAYS && reserve_lookup_is_complete (call->state) &&
                   (uint64_t) finder->head->last * calendar_bucket_s (finder->head) / ZONE_DAY_S < DAY_NUMBER_MAX;
    if (!by_days) {
        struct key from = key_entity (TABLE_PROVIDER_RESERVATION, provider), to = from;
        key_after_prefix (&to);
        return scan (call, finder, from, to);
    }
    for (unsigned length_class = 0; length_class < RESERVE_LOOKUP_CLASSES; length_class++)
        if (!scan (call, finder, reserve_lookup_days_key (provider, length_class, day - MARGIN_DAYS),
                reserve_lookup_days_key (provider, length_class + 1, 0)))
            return false;
    return true;
}

static bool is_of_offer (struct service_call *call, const void *offer, const struct reservation *booked, size_t item)
{
    const struct offer_head head = offer_head_of (call, &booked->items[item].offer);
    return taken_from (&head, offer);
}

static int compare (const void *left, const void *right)
{
    const struct units_adopted *a = left, *b = right;
    return a->first != b->first ? (a->first < b->first ? -1 : 1) : id_compare (&a->reservation, &b->reservation);
}

bool units_adoption_plan (
    struct service_call *call, const struct offer_head *head, uint64_t since_ms, struct units_adoption *adoption)
{
    uint64_t now = since_ms > 0 ? since_ms / 1000 / calendar_bucket_s (head) : 0;
    struct finder finder = {.head = head, .first_bucket = now > 0 ? now - 1 : 0, .adoption = adoption};
    *adoption =
        (struct units_adoption){.reservations = service_alloc (call, ADOPTED_MAX * sizeof (struct units_adopted))};
    if (!reserve_parts_are_decided (call, is_of_offer, &head->offer) || !scan_provider (call, &finder, since_ms))
        return false;
    qsort (adoption->reservations, adoption->count, sizeof *adoption->reservations, compare);
    return true;
}

static void adopt (struct service_call *call, const struct id *id)
{
    size_t mark = call->arena->used;
    struct reservation reservation;
    if (reserve_load (call, id, &reservation))
        reserve_units_adopt (call, &reservation);
    call->arena->used = mark;
}

size_t units_adoption_commit (
    struct service_call *call, const struct id *provider, const struct units_adoption *adoption)
{
    size_t done = 0;
    for (uint64_t start = meter.used; done < adoption->count && meter.used - start < FIRST_WORK_MAX && !call->damaged;)
        adopt (call, &adoption->reservations[done++].reservation);
    for (size_t first = done; first < adoption->count; first += BATCH) {
        struct key key = units_unit_key (TABLE_UNIT_ADOPTION, provider, (uint32_t) first);
        uint8_t ids[BATCH * ID_SIZE];
        size_t count = adoption->count - first < BATCH ? adoption->count - first : BATCH;
        for (size_t i = 0; i < count; i++)
            memcpy (ids + i * ID_SIZE, adoption->reservations[first + i].reservation.b, ID_SIZE);
        state_put (call->state, key_of (&key), bytes_of (ids, count * ID_SIZE));
    }
    return adoption->count - done;
}

/* ---- the timer */

static bool key_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    key_bytes (argument, key);
    return false;
}

/* The first row from `from` on that begins with `prefix`. It has no bytes if there is none. */
static struct key first_row (struct state *state, struct key from, struct key prefix)
{
    struct key found = {.len = 0};
    key_after_prefix (&prefix);
    state_scan (state, key_of (&from), key_of (&prefix), false, key_visit, &found);
    return found;
}

/* After the upgrade to cluster version 5, each older offer is checked once. */
static bool has_unchecked_links (struct state *state)
{
    struct key key = key_table (TABLE_LINKS_CHECKED);
    struct bytes last;
    return state_get (state, key_of (&key), &last)
               ? last.len > 0
               : services_rules (state) >= RULES_5 &&
                     rows_next (state, key_table (TABLE_OFFER), &(struct key){.len = 0});
}

void units_mark_loose_quotas (struct service_call *call, const struct offer_head *head, bool has_blocks)
{
    struct offer_head line[TAKEN_LINE_MAX];
    size_t count = call->rules >= RULES_5 ? taken_line (call, head, line) : 0, mark = call->arena->used;
    bool is_loose = count > 2 || (count == 2 && (has_blocks || !taken_same_buckets (head, &line[1])));
    for (size_t i = 0; i < count && is_loose; i++, call->arena->used = mark) {
        struct offer offer;
        if ((line[i].features & OFFER_HAS_LOOSE_QUOTA) != 0 || !catalog_offer_load (call, &line[i].offer, &offer) ||
            offer.has_loose_quota)
            continue;
        offer.has_loose_quota = offer.loose_quota = true;
        offer.version++;
        catalog_offer_store (call, &offer);
    }
}

/* The offer's bookings get the units of its quota. If they cannot be listed now, each gets one when it next changes. */
static void adopt_for_quota (struct service_call *call, const struct offer_head *head)
{
    const struct id host = taken_host (call, head).offer;
    struct service_call asking = *call;
    struct units_adoption adoption;
    asking.reply = &(struct services_reply){0};
    if (!id_equal (&host, &head->offer) && units_adoption_plan (&asking, head, call->time_ms, &adoption))
        (void) units_adoption_commit (call, &head->provider, &adoption);
}

static void check_links (struct service_call *call)
{
    struct key key = key_table (TABLE_LINKS_CHECKED), at = {.len = 0};
    struct bytes last;
    if (state_get (call->state, key_of (&key), &last))
        key_bytes (&at, last);
    for (uint64_t start = meter.used, mark = call->arena->used; meter.used - start < STEP_WORK_MAX;
         call->arena->used = mark) {
        if (!rows_next (call->state, key_table (TABLE_OFFER), &at)) {
            at.len = 0;
            break;
        }
        const struct id offer = rows_last_id (&at);
        const struct offer_head head = offer_head_of (call, &offer);
        units_mark_loose_quotas (call, &head, false);
        adopt_for_quota (call, &head);
        if (counter_is_waited_for (call, &offer))
            (void) inventory_move (call, &(struct inventory_change){.set_up = &head.provider});
    }
    state_put (call->state, key_of (&key), key_of (&at));
}

bool units_adoption_is_due (struct state *state)
{
    struct key table = key_table (TABLE_UNIT_ADOPTION);
    return first_row (state, table, table).len > 0 || has_unchecked_links (state);
}

/* Adopts the provider's next reservations for this much work, and at least one. */
static void adopt_some (struct service_call *call, const struct id *provider, uint64_t work)
{
    struct key prefix = key_entity (TABLE_UNIT_ADOPTION, provider);
    for (uint64_t start = meter.used; meter.used - start < work && !call->damaged;) {
        struct key key = first_row (call->state, prefix, prefix);
        struct bytes ids;
        struct id id;
        if (key.len == 0 || !state_get (call->state, key_of (&key), &ids))
            return;
        ids = service_copy (call, ids);
        do {
            if (!key_read_id (ids, 0, &id)) {
                service_damage (call);
                return;
            }
            adopt (call, &id);
            ids = bytes_of (ids.data + ID_SIZE, ids.len - ID_SIZE);
        } while (ids.len > 0 && meter.used - start < work);
        if (ids.len > 0)
            state_put (call->state, key_of (&key), ids);
        else
            service_remove (call, &key);
    }
}

void units_adoption_step (struct service_call *call)
{
    struct key table = key_table (TABLE_UNIT_ADOPTION), from = table;
    struct id providers[PROVIDERS_MAX];
    size_t count = 0;
    for (; count < PROVIDERS_MAX; count++) {
        struct key key = first_row (call->state, from, table);
        if (!key_read_id (key_of (&key), 1, &providers[count]))
            break;
        from = key_entity (TABLE_UNIT_ADOPTION, &providers[count]);
        key_after_prefix (&from);
    }
    for (size_t i = 0; i < count; i++)
        adopt_some (call, &providers[i], STEP_WORK_MAX / count);
    if (count == 0 && has_unchecked_links (call->state))
        check_links (call);
}
