#include "node/services/inventory/units/units_board.h"

#include "node/services/base/amount.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/assert.h"

/* A page has a u32 for each unit up to the last occupied one, with a bit for each bucket. An empty page is absent. */
#define PAGE_BUCKETS COUNTER_PAGE_BUCKETS

#define STEP_WORK 40
#define UNIT_WORK UINT64_C (2)

/* A unit's list begins with the stay that was put or found there last, which is mostly the one that is asked for next. */
struct units_link {
    struct units_link *next;
    struct units_stay *stay;
};

struct units_change *units_change_new (struct service_call *call)
{
    struct units_change *change = service_zero (call, sizeof *change);
    change->call = call;
    return change;
}

void *units_change_alloc (struct units_change *change, size_t size)
{
    change->bytes += size;
    return service_zero (change->call, size);
}

/* Buffers lie around the stored stays, and the demand's own items count without theirs. Neither holds for a moved stay. */
static void open_resources (struct units_board *board)
{
    const struct units_demand *demand = board->change->demand;
    struct service_call *call = board->change->call;
    size_t mark = call->arena->used;
    board->moves_nobody = demand != NULL && demand->choice.count > 0;
    board->resources = board->layout.count > 0 ? resources_open (call, &board->head, NULL) : NULL;
    board->is_shared =
        board->resources != NULL || (board->layout.count > 0 && (board->head.features & OFFER_HAS_CLAIMS) != 0);
    if (board->resources == NULL)
        return;
    board->change->bytes += call->arena->used - mark;
    board->resources->demand = demand;
    board->resources->places_stays = true;
    for (const struct resource_rival *rival = board->resources->rivals; rival != NULL; rival = rival->next)
        board->moves_nobody = board->moves_nobody || rival->unit == RESOURCE_EACH;
    for (size_t i = 0; demand != NULL && i < demand->count + demand->prepared_count; i++) {
        const struct units_item *item = i < demand->count ? &demand->items[i] : &demand->prepared[i - demand->count];
        board->moves_nobody = board->moves_nobody || (item->has_use && !id_equal (&item->offer, &board->head.offer));
    }
}

struct units_board *units_board_of (struct units_change *change, const struct id *offer)
{
    for (struct units_board *board = change->boards; board != NULL; board = board->next)
        if (id_equal (&board->head.offer, offer))
            return board;
    struct units_board *board = units_change_alloc (change, sizeof *board);
    *board = (struct units_board){
        .change = change, .next = change->boards, .index = change->boards_count++, .freed_begin = UINT64_MAX};
    change->boards = board;
    if (!offer_head_load (change->call, offer, &board->head))
        service_damage (change->call); /* offers are never deleted */
    board->head.offer = *offer;
    units_layout_load (change->call, offer, 0, &board->layout);
    board->links = units_change_alloc (change, board->layout.count * sizeof (struct units_link *));
    open_resources (board);
    return board;
}

void units_board_time (struct units_board *board)
{
    struct service_call *call = board->change->call;
    if (board->knows_time || calendar_bucket_s (&board->head) == 0)
        return;
    board->knows_time = true;
    board->now = calendar_bucket (call, &board->head, call->time_ms);
    board->past_before = calendar_has_past (call, &board->head) ? board->now : 0;
}

bool units_set_equal (const struct units_set *a, const struct units_set *b)
{
    return a->count == b->count && memcmp (a->numbers, b->numbers, a->count * sizeof *a->numbers) == 0;
}

static bool has_moved (const struct units_stay *stay)
{
    return !units_set_equal (&stay->stored, &stay->now.units);
}

/* ---- bitmaps */

/* The bits of [begin, end) in that page. */
static uint32_t bits_of (uint64_t page, uint64_t begin, uint64_t end)
{
    uint64_t base = page * PAGE_BUCKETS;
    if (end <= base || begin >= base + PAGE_BUCKETS)
        return 0;
    uint32_t from_begin = begin > base ? UINT32_MAX << (begin - base) : UINT32_MAX;
    return end < base + PAGE_BUCKETS ? from_begin & ~(UINT32_MAX << (end - base)) : from_begin;
}

static void page_mark (
    struct units_page *page, const struct units_stay *stay, const struct units_set *units, bool taken)
{
    uint32_t bits = bits_of (page->number, stay->now.begin, stay->now.end);
    for (size_t i = 0; bits != 0 && i < units->count; i++) {
        uint32_t *mask = &page->masks[units->numbers[i]];
        *mask = taken ? *mask | bits : *mask & ~bits;
    }
}

static struct units_page **cache_slot (const struct units_board *board, uint64_t number)
{
    return &board->change->pages[(number + (uint64_t) board->index * 13) % UNITS_CACHED_PAGES];
}

/* The counters keep a room for a claim or block that names none. They cannot in these buckets, when rivals have rooms too. */
static void page_keep_for_claims (
    const struct units_board *board, struct units_page *page, const struct load_survey *survey)
{
    static_assert (PAGE_BUCKETS == COUNTER_PAGE_BUCKETS, "boards and counters have pages of the same nights");
    uint32_t counts[PAGE_BUCKETS] = {0};
    if (board->head.bucket_kind == BUCKET_KIND_NIGHT)
        resource_unnamed_blocks (board->change->call, &board->head.offer, page->number, counts);
    for (unsigned i = 0; i < PAGE_BUCKETS; i++) {
        uint32_t count = (survey->by_rivals >> i & 1) != 0 ? counts[i] + survey->floating[i] : 0;
        for (size_t unit = board->layout.count; count > 0 && unit-- > 0;)
            if (!board->layout.specs[unit].removed && (page->masks[unit] >> i & 1) == 0) {
                page->lent[unit] |= UINT32_C (1) << i;
                page->masks[unit] |= page->lent[unit];
                count--;
            }
        page->roomless[i] = (uint32_t) amount_less (count, counts[i]);
    }
}

/* A stored stay keeps what it has, also where a session has been opened again since. */
static void page_lend (struct units_board *board, struct units_page *page)
{
    struct service_call *call = board->change->call;
    const struct claim_view view = claim_view_of (call);
    struct load_survey survey;
    if (page->lent == NULL)
        page->lent = units_change_alloc (board->change, sizeof page->masks);
    const size_t mark = call->arena->used;
    load_survey (
        call, &board->head, board->resources, load_page_of ((uint64_t) page->number * PAGE_BUCKETS), &view, &survey);
    for (uint32_t unit = 0; unit < survey.units; unit++) {
        page->lent[unit] = (survey.taken | survey.lent[unit] | survey.claimed[unit]) & ~page->masks[unit];
        page->masks[unit] |= page->lent[unit];
    }
    memset (page->roomless, 0, sizeof page->roomless);
    if (survey.by_rivals != 0)
        page_keep_for_claims (board, page, &survey);
    call->arena->used = mark;
    board->change->steps += board->layout.count;
}

__attribute__ ((noinline)) static void page_load (struct units_board *board, uint32_t number, struct units_page *page)
{
    struct service_call *call = board->change->call;
    struct key key = units_unit_key (TABLE_UNIT_PAGE, &board->head.offer, number);
    struct bytes stored;
    size_t count = state_get (call->state, key_of (&key), &stored) ? stored.len / 4 : 0;
    if (count > board->layout.count) {
        service_damage (call);
        count = 0;
    }
    page->board = board;
    page->number = number;
    for (size_t i = 0; i < count; i++)
        page->masks[i] = bytes_get_u32 (stored.data + 4 * i);
    memset (page->masks + count, 0, (board->layout.count - count) * sizeof *page->masks);
    if (board->is_shared)
        page_lend (board, page);
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        page_mark (page, stay, &stay->stored, false);
    size_t stays = 0;
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next, stays++)
        page_mark (page, stay, &stay->now.units, true);
    meter_charge ((4 * stays + board->layout.count) * UNIT_WORK);
    board->change->steps += 1 + stays / 64 + board->layout.count / 256;
}

/* Valid until the next page is asked for. */
static inline struct units_page *page_of (struct units_board *board, uint64_t number)
{
    struct units_page **slot = cache_slot (board, number);
    if (*slot != NULL && (*slot)->board == board && (*slot)->number == number)
        return *slot;
    if (*slot == NULL) {
        *slot = service_alloc (board->change->call, sizeof **slot);
        (*slot)->lent = NULL;
    }
    page_load (board, (uint32_t) number, *slot);
    return *slot;
}

/* Pages that are not cached get the change when they are loaded. */
static void mark_cached (const struct units_stay *stay, bool taken)
{
    for (uint64_t number = stay->now.begin / PAGE_BUCKETS; number * PAGE_BUCKETS < stay->now.end; number++) {
        struct units_page *page = *cache_slot (stay->board, number);
        if (page != NULL && page->board == stay->board && page->number == number)
            page_mark (page, stay, &stay->now.units, taken);
    }
}

static inline uint64_t free_until (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end)
{
    maitre_assert (unit < board->layout.count);
    uint32_t bits = UINT32_MAX << begin % PAGE_BUCKETS;
    for (uint64_t number = begin / PAGE_BUCKETS; number * PAGE_BUCKETS < end; number++, bits = UINT32_MAX) {
        uint32_t taken = page_of (board, number)->masks[unit] & bits;
        if (taken != 0) {
            uint64_t bucket = number * PAGE_BUCKETS + (unsigned) __builtin_ctz (taken);
            return bucket < end ? bucket : end;
        }
    }
    return end;
}

uint64_t units_board_free_until (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end)
{
    uint64_t until = free_until (board, unit, begin, end);
    meter_charge (UNIT_WORK * (2 + (until > begin ? until - begin : 0) / PAGE_BUCKETS));
    return until;
}

const uint64_t *units_board_all_free_until (struct units_board *board, uint64_t begin, uint64_t end)
{
    struct units_change *change = board->change;
    size_t count = board->layout.count, still_free = count;
    if (change->untils == NULL)
        change->untils = service_alloc (change->call, UNITS_MAX * sizeof *change->untils);
    uint64_t *untils = change->untils;
    for (size_t unit = 0; unit < count; unit++)
        untils[unit] = end;
    for (uint64_t number = begin / PAGE_BUCKETS; number * PAGE_BUCKETS < end && still_free > 0; number++) {
        const uint32_t *masks = page_of (board, number)->masks, bits = bits_of (number, begin, end);
        for (size_t unit = 0; unit < count; unit++)
            if ((masks[unit] & bits) != 0 && untils[unit] == end) {
                untils[unit] = number * PAGE_BUCKETS + (unsigned) __builtin_ctz (masks[unit] & bits);
                still_free--;
            }
        meter_charge (count * UNIT_WORK);
        change->steps += count / 256;
    }
    return untils;
}

uint64_t units_board_next_full (struct units_board *board, const bool *marked, uint64_t begin, uint64_t end)
{
    for (uint64_t number = begin / PAGE_BUCKETS; begin < end && number * PAGE_BUCKETS < end; number++) {
        const uint32_t *masks = page_of (board, number)->masks;
        uint32_t full = bits_of (number, begin, end);
        for (size_t unit = 0; unit < board->layout.count && full != 0; unit++)
            full &= marked[unit] ? masks[unit] : UINT32_MAX;
        meter_charge (board->layout.count);
        board->change->steps += board->layout.count / 256;
        if (full != 0)
            return number * PAGE_BUCKETS + (unsigned) __builtin_ctz (full);
    }
    return end;
}

bool units_board_is_free (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end)
{
    return units_board_free_until (board, unit, begin, end) == end;
}

bool units_board_are_free (struct units_board *board, const struct units_set *units, uint64_t begin, uint64_t end)
{
    for (size_t i = 0; i < units->count; i++)
        if (!units_board_is_free (board, units->numbers[i], begin, end))
            return false;
    return true;
}

/* ---- stays */

static void move_to_front (struct units_link **first, struct units_link **at)
{
    struct units_link *link = *at;
    *at = link->next;
    link->next = *first;
    *first = link;
}

static void link_units (struct units_stay *stay)
{
    for (size_t i = 0; i < stay->now.units.count; i++) {
        maitre_assert (stay->now.units.numbers[i] < stay->board->layout.count);
        struct units_link **first = &stay->board->links[stay->now.units.numbers[i]], **link = first;
        for (; *link != NULL && (*link)->stay != stay; link = &(*link)->next)
            meter_add (UNIT_WORK);
        if (*link == NULL) {
            *link = units_change_alloc (stay->board->change, sizeof **link);
            (*link)->stay = stay;
        }
        move_to_front (first, link);
    }
}

struct units_stay *units_board_add (struct units_board *board, const struct units_occupant *occupant)
{
    struct units_stay *stay = units_change_alloc (board->change, sizeof *stay);
    maitre_assert (occupant->begin < occupant->end);
    *stay = (struct units_stay){.now = *occupant, .board = board, .next = board->stays};
    stay->now.units.count = 0;
    board->stays = stay;
    return stay;
}

struct units_stay *units_board_add_stored (struct units_board *board, const struct units_occupant *occupant)
{
    struct units_stay *stay = units_board_add (board, occupant);
    stay->stored = stay->now.units = occupant->units;
    link_units (stay);
    return stay;
}

static bool is_at (const struct units_stay *stay, uint32_t unit, uint64_t bucket)
{
    for (size_t i = 0; bucket >= stay->now.begin && bucket < stay->now.end && i < stay->now.units.count; i++)
        if (stay->now.units.numbers[i] == unit)
            return true;
    return false;
}

/* To the search, a rival is a block. It is not among the board's stays, so it is never written. */
static struct units_stay *add_rival (struct units_board *board, uint32_t unit, uint64_t bucket)
{
    struct units_stay *stay = units_change_alloc (board->change, sizeof *stay);
    stay->board = board;
    stay->now = (struct units_occupant){
        .begin = bucket, .end = bucket + 1, .flags = UNITS_FLAG_BLOCK, .units = units_set_of (unit)};
    link_units (stay);
    return stay;
}

struct units_stay *units_board_first (struct units_board *board, uint32_t unit, uint64_t begin, uint64_t end)
{
    struct units_occupant stored;
    uint64_t bucket = begin < end ? free_until (board, unit, begin, end) : end;
    if (bucket == end)
        return NULL;
    board->change->steps++;
    meter_charge (STEP_WORK);
    for (struct units_link **link = &board->links[unit]; *link != NULL; link = &(*link)->next)
        if (is_at ((*link)->stay, unit, bucket)) {
            move_to_front (&board->links[unit], link);
            return board->links[unit]->stay;
        }
    if (board->is_shared && (page_of (board, bucket / PAGE_BUCKETS)->lent[unit] >> bucket % PAGE_BUCKETS & 1) != 0)
        return add_rival (board, unit, bucket);
    if (units_occupant_next (board->change->call, &board->head.offer, unit, bucket, &stored) && stored.begin <= bucket)
        return units_board_add_stored (board, &stored);
    /* The bitmap and the rows disagree. A stand-in that cannot be moved ends the search. */
    service_damage (board->change->call);
    stored = (struct units_occupant){
        .begin = bucket, .end = bucket + 1, .flags = UNITS_FLAG_BLOCK, .units = units_set_of (unit)};
    return units_board_add_stored (board, &stored);
}

void units_board_lift (struct units_stay *stay)
{
    mark_cached (stay, false);
    stay->now.units.count = 0;
}

void units_board_put (struct units_stay *stay, const struct units_set *units)
{
    maitre_assert (stay->now.units.count == 0);
    stay->now.units = *units;
    link_units (stay);
    mark_cached (stay, true);
}

void units_board_note_room (struct units_board *board, uint64_t begin, uint64_t end)
{
    board->freed_begin = begin < board->freed_begin ? begin : board->freed_begin;
    board->freed_end = end > board->freed_end ? end : board->freed_end;
}

uint32_t units_board_roomless (struct units_board *board, uint64_t bucket)
{
    return board->is_shared ? page_of (board, bucket / PAGE_BUCKETS)->roomless[bucket % PAGE_BUCKETS] : 0;
}

/* ---- writing */

/* The first page from `from` on that a moved stay touches, or UINT64_MAX. */
static uint64_t next_changed_page (const struct units_board *board, uint64_t from)
{
    uint64_t next = UINT64_MAX;
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next) {
        uint64_t first = stay->now.begin / PAGE_BUCKETS > from ? stay->now.begin / PAGE_BUCKETS : from;
        if (first < next && first * PAGE_BUCKETS < stay->now.end && has_moved (stay))
            next = first;
    }
    return next;
}

static void write_page (struct units_board *board, uint64_t number)
{
    struct service_call *call = board->change->call;
    const struct units_page *page = page_of (board, number);
    struct key key = units_unit_key (TABLE_UNIT_PAGE, &board->head.offer, page->number);
    uint8_t packed[UNITS_MAX * 4];
    size_t count = board->layout.count;
    while (count > 0 && page->masks[count - 1] == 0)
        count--;
    for (size_t i = 0; i < count; i++)
        bytes_put_u32 (packed + 4 * i, page->masks[i]);
    if (count == 0)
        service_remove (call, &key);
    else
        state_put (call->state, key_of (&key), bytes_of (packed, 4 * count));
}

static struct key row_key (const struct units_stay *stay, uint32_t unit)
{
    return units_period_key (TABLE_UNIT_OCCUPANT, &stay->board->head.offer, unit, stay->now.end - 1);
}

static void tell_rivals (struct units_board *board)
{
    struct range changed[2] = {{UINT64_MAX, 0}, {UINT64_MAX, 0}}; /* freed, and sold */
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        for (size_t sold = 0; sold < 2; sold++)
            if (has_moved (stay) && (sold ? stay->now.units : stay->stored).count > 0)
                changed[sold] = (struct range){
                    amount_min (changed[sold].begin, stay->now.begin), amount_max (changed[sold].end, stay->now.end)};
    if (board->head.overbooking > 0) /* a stay without a unit may have kept a rival out */
        counter_freed_provider (board->change->call, &board->head.provider);
    for (size_t sold = 0; sold < 2; sold++)
        resources_tell (board->resources, changed[sold], sold);
}

/* Takes the bits of rivals and claims out of the bitmaps. */
static void stop_sharing (struct units_board *board)
{
    board->resources = NULL;
    board->is_shared = false;
    for (size_t i = 0; i < UNITS_CACHED_PAGES; i++)
        if (board->change->pages[i] != NULL && board->change->pages[i]->board == board)
            board->change->pages[i]->board = NULL;
}

void units_board_write (struct units_board *board)
{
    struct service_call *call = board->change->call;
    uint8_t packed[UNITS_OCCUPANT_BYTES_MAX];
    if (board->resources != NULL)
        tell_rivals (board);
    if (board->is_shared)
        stop_sharing (board);
    for (uint64_t page = next_changed_page (board, 0); page != UINT64_MAX; page = next_changed_page (board, page + 1))
        write_page (board, page);
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        for (size_t i = 0; i < stay->stored.count && has_moved (stay); i++) {
            struct key key = row_key (stay, stay->stored.numbers[i]);
            service_remove (call, &key);
        }
    for (const struct units_stay *stay = board->stays; stay != NULL; stay = stay->next)
        for (size_t i = 0; i < stay->now.units.count && has_moved (stay); i++) {
            struct key key = row_key (stay, stay->now.units.numbers[i]);
            state_put (call->state, key_of (&key), units_occupant_pack (&stay->now, packed));
        }
}
