/* Extras that are charged once for a stay: which of a stay's adjoining items pays for them. */
#include "node/services/pricing/pricing_work.h"

#include "schemas/runtime/assert.h"
#include "schemas/zone/zone.h"

#define ITEM_ENTRIES_MAX (RESERVE_ITEM_EXTRAS_COUNT_MAX + OFFER_EXTRAS_COUNT_MAX)

/* One extra of one item. */
struct pricing_once_entry {
    const struct reserve_item *item;
    struct id provider;
    uint64_t kind, bucket_s; /* of the item's offer */
    uint8_t code[PRICE_CODE_LEN_MAX];
    size_t code_len;
    uint64_t per, price_minor;
    size_t index;     /* of the item */
    uint32_t joined;  /* see pricing_input */
    uint32_t due;     /* the quantity that does not come from an earlier item */
    uint32_t leaving; /* the quantity that no later item continues */
};

static struct bytes code_of (const struct pricing_once_entry *entry)
{
    return bytes_of (entry->code, entry->code_len);
}

static bool is_extra (const struct pricing_once_entry *entry, const struct id *offer, struct bytes code, uint64_t per)
{
    return entry->per == per && id_equal (&entry->item->offer, offer) && bytes_equal (code_of (entry), code);
}

void pricing_once_init (
    struct service_call *call, struct pricing_once *once, size_t items_count, const uint32_t *joined)
{
    *once = (struct pricing_once){.capacity = items_count * ITEM_ENTRIES_MAX, .joined = joined};
    once->entries = service_alloc (call, once->capacity * sizeof *once->entries);
}

void pricing_once_add (
    struct pricing_once *once, const struct pricing_stay *stay, const struct extra *extra, uint64_t quantity)
{
    maitre_assert (once->count < once->capacity && quantity <= UINT32_MAX);
    struct pricing_once_entry *entry = &once->entries[once->count++];
    *entry = (struct pricing_once_entry){.item = stay->item,
        .provider = stay->offer.provider,
        .kind = stay->offer.kind,
        .bucket_s = zone_bucket_s (stay->offer.bucket_kind, stay->offer.slot_minutes),
        .code_len = extra->code.len,
        .per = extra->per,
        .index = stay->index,
        .joined = once->joined[stay->index],
        .price_minor = extra->price_minor,
        .due = (uint32_t) quantity,
        .leaving = (uint32_t) quantity};
    memcpy (entry->code, extra->code.data, extra->code.len);
}

/* Whether `later` begins where `earlier` ends, or after a gap from there. Rooms that end together stand for each other. */
static bool follows (const struct pricing_once *once, const struct pricing_once_entry *earlier,
    const struct pricing_once_entry *later, bool over_gap)
{
    uint64_t end = reserve_item_end (earlier->item);
    for (size_t k = 0; over_gap && later->joined != 0 && end < later->item->first && k < once->count; k++)
        if ((later->joined >> once->entries[k].index & 1) != 0 && reserve_item_end (once->entries[k].item) == end)
            return !PLANTED (LAW_3_GAP_PAYS_AGAIN);
    return end == later->item->first;
}

/* A night in a cheap room must not buy the dearer extra of a suite, so another offer may not ask more for it. */
static bool continues (const struct pricing_once_entry *earlier, const struct pricing_once_entry *later, bool any_offer)
{
    if (!any_offer)
        return is_extra (earlier, &later->item->offer, code_of (later), later->per);
    return id_equal (&earlier->provider, &later->provider) && earlier->kind == later->kind && earlier->bucket_s > 0 &&
           earlier->bucket_s == later->bucket_s && earlier->per == later->per &&
           earlier->price_minor >= later->price_minor && bytes_equal (code_of (earlier), code_of (later));
}

/* The earliest arrival chooses first, so that the order of the items does not matter. */
static void carry (struct pricing_once *once, bool any_offer, bool over_gap)
{
    for (uint64_t first = 0, next; first != UINT64_MAX; first = next) {
        next = UINT64_MAX;
        for (struct pricing_once_entry *later = once->entries; later < once->entries + once->count; later++) {
            next = later->item->first > first && later->item->first < next ? later->item->first : next;
            for (size_t k = 0; later->item->first == first && k < once->count && later->due > 0; k++)
                if (once->entries[k].leaving > 0 && continues (&once->entries[k], later, any_offer) &&
                    follows (once, &once->entries[k], later, over_gap))
                    later->due -= (uint32_t) pricing_take (&once->entries[k].leaving, later->due);
        }
    }
}

void pricing_once_carry (struct pricing_once *once)
{
    for (int over_gap = 0; over_gap < 2; over_gap++) {
        carry (once, false, over_gap);
        carry (once, true, over_gap);
    }
}

uint64_t pricing_once_due (
    const struct pricing_once *once, const struct reserve_item *item, struct bytes code, uint64_t quantity)
{
    for (size_t i = 0; i < once->count; i++)
        if (once->entries[i].item == item && bytes_equal (code_of (&once->entries[i]), code))
            return once->entries[i].due;
    return quantity;
}

uint64_t pricing_once_claimed (
    const struct pricing_once *once, const struct reserve_item *item, const struct reserve_line *line)
{
    uint64_t claimed = 0;
    for (size_t i = 0; i < once->count; i++) {
        const struct pricing_once_entry *entry = &once->entries[i];
        if (entry->item > item && entry->item->first == line->first &&
            is_extra (entry, &line->offer, line->code, line->per))
            claimed += entry->due;
    }
    return claimed;
}

uint64_t pricing_once_take (
    struct pricing_once *once, const struct id *offer, struct bytes code, uint64_t per, uint64_t wanted)
{
    uint64_t taken = 0;
    for (size_t i = 0; i < once->count && taken < wanted; i++)
        if (is_extra (&once->entries[i], offer, code, per))
            taken += pricing_take (&once->entries[i].due, wanted - taken);
    return taken;
}
