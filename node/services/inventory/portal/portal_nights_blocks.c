/* Which nights an export closes before cluster version 6, when portals have blocks in place of claims. Nodes of release
 * 0.5.0 count the same, so the export does not change with the leader. */
#include "node/services/inventory/portal/portal_nights.h"

#define PAGE COUNTER_PAGE_BUCKETS
#define AWAITED_MAX 4096 /* periods; further ones stay open in the export */

struct awaited {
    struct calendar_nights nights;
    bool in_room;  /* in the room of the exported calendar */
    bool in_quota; /* it counts against the quota instead of the offer */
};

struct nights_blocks {
    struct portal portal;
    struct offer_head quota;
    struct resources *resources;    /* NULL: the offer has no rivals */
    struct calendar_nights *blocks; /* of all portals */
    struct awaited *awaited;        /* or withheld by other portals */
    struct night_set shown;
    size_t blocks_count, awaited_count;
};

struct page {
    struct counter_page offer, quota;
    uint32_t blocks[PAGE], awaited[PAGE], awaited_in_room[PAGE], awaited_in_quota[PAGE];
};

static void add_periods (struct nights_blocks *work, const struct calendar_nights *periods, size_t count, bool in_room)
{
    for (size_t i = 0; i < count && work->awaited_count < AWAITED_MAX; i++)
        work->awaited[work->awaited_count++] = (struct awaited){periods[i], in_room};
}

static struct night_set list_withheld (const struct nights_blocks *work, const struct portal *other)
{
    return night_set_minus (
        work->portal.call, portal_withheld (other, work->shown), work->portal.import.taken.closures);
}

/* A stay needs a room of its own. A withheld night may repeat a booking, so it counts only where it has blocked one. */
static void add_awaited (struct nights_blocks *work, const struct portal *other, struct night_set blocked)
{
    struct service_call *call = work->portal.call;
    const struct calendar *own = &work->portal.calendar;
    struct calendar_nights *periods = service_alloc (call, (2 * other->import.stays_count + 1) * sizeof *periods);
    bool in_room = own->has_unit && other->calendar.has_unit ? own->unit_number == other->calendar.unit_number
                                                             : work->portal.head.capacity == 1;
    struct night_set withheld = list_withheld (work, other);
    if (!in_room)
        withheld = night_set_common (call, withheld, blocked);
    add_periods (work, periods, portal_awaited (other, periods), in_room);
    add_periods (work, withheld.runs, withheld.runs_count, in_room);
}

static void list_blocks (struct nights_blocks *work)
{
    struct service_call *call = work->portal.call;
    struct id *ids;
    size_t count = portal_ids (call, &work->portal.calendar.provider, &work->portal.calendar.offer, &ids);
    work->blocks = service_alloc (call, count * PORTAL_BLOCKS_MAX * sizeof *work->blocks);
    work->awaited = service_alloc (call, AWAITED_MAX * sizeof *work->awaited);
    for (size_t i = 0; i < count; i++) {
        size_t mark = call->arena->used;
        struct portal other = {.call = call, .head = work->portal.head, .today = work->portal.today};
        if (!portal_load (call, &ids[i], &other.calendar))
            continue;
        bool awaits = other.calendar.awaits || other.calendar.conflicts > 0;
        if (!other.calendar.has_unit || awaits)
            portal_import_load (call, &ids[i], &other.import);
        struct calendar_nights *held = work->blocks + work->blocks_count;
        size_t runs = portal_blocks_held (call, &other.calendar, &other.import, held);
        struct night_set blocked = night_set_of (service_clone (call, held, runs, 1, sizeof *held), runs);
        work->blocks_count += runs;
        if (awaits && !id_equal (&ids[i], &work->portal.calendar.calendar))
            add_awaited (work, &other, blocked);
        call->arena->used = mark;
    }
}

/* The nights that another calendar's portal has taken without a booking here. */
static struct night_set list_taken (const struct nights_blocks *work, struct portal *other)
{
    struct service_call *call = work->portal.call;
    if (!other->calendar.awaits && other->calendar.conflicts == 0)
        return (struct night_set){0};
    portal_import_load (call, &other->calendar.calendar, &other->import);
    struct calendar_nights *held = service_alloc (call, PORTAL_BLOCKS_MAX * sizeof *held);
    struct calendar_nights *stays = service_alloc (call, (2 * other->import.stays_count + 1) * sizeof *stays);
    struct night_set blocked = night_set_of (held, portal_blocks_held (call, &other->calendar, &other->import, held));
    return night_set_union (call, night_set_of (stays, portal_awaited (other, stays)),
        night_set_common (call, list_withheld (work, other), blocked));
}

static void list_taken_of_quota (struct nights_blocks *work)
{
    struct service_call *call = work->portal.call;
    struct id *ids;
    size_t count = portal_ids (call, &work->portal.calendar.provider, NULL, &ids);
    for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark) {
        struct portal other = {.call = call, .today = work->portal.today};
        if (id_equal (&ids[i], &work->portal.calendar.calendar) || !portal_load (call, &ids[i], &other.calendar) ||
            !offer_head_load (call, &other.calendar.offer, &other.head) ||
            !id_equal (&other.head.quota, &work->quota.offer))
            continue;
        const struct night_set taken = list_taken (work, &other);
        for (size_t k = 0; k < taken.runs_count && work->awaited_count < AWAITED_MAX; k++)
            work->awaited[work->awaited_count++] = (struct awaited){.nights = taken.runs[k], .in_quota = true};
    }
}

/* Adds those nights for a calendar of another offer, once for each of our rooms that its guests would take. */
static void add_awaited_by_rival (struct nights_blocks *work, const struct resource_rival *rivals, const struct id *id)
{
    struct service_call *call = work->portal.call;
    const struct calendar *own = &work->portal.calendar;
    struct portal other = {.call = call, .head = rivals->side->head, .today = work->portal.today};
    if (!portal_load (call, id, &other.calendar))
        return;
    const struct night_set all = list_taken (work, &other);
    for (size_t i = 0; i < all.runs_count; i++) {
        struct range kept =
            resources_kept_by (work->resources, rivals->side, (struct range){all.runs[i].begin, all.runs[i].end});
        for (const struct resource_rival *rival = rivals; rival != NULL && rival->side == rivals->side;
             rival = rival->next)
            if (rival->unit == RESOURCE_WHOLE || !other.calendar.has_unit || other.calendar.unit_number == rival->unit)
                add_periods (work, &(struct calendar_nights){kept.begin, kept.end}, 1,
                    rival->own_unit == RESOURCE_WHOLE || (own->has_unit && own->unit_number == rival->own_unit));
    }
}

/* The blocks that other offers have imported follow the rules for our own, or they would echo for ever. */
static void list_rivals (struct nights_blocks *work)
{
    struct service_call *call = work->portal.call;
    const struct resource_side *last = NULL;
    work->resources->ignores_imported = true;
    for (const struct resource_rival *rival = work->resources->rivals; rival != NULL;
         last = rival->side, rival = rival->next) {
        if (rival->side == last || rival->side->former != NULL || rival->side == &work->resources->own)
            continue;
        struct id *ids;
        size_t begin = call->arena->used,
               count = portal_ids (call, &work->portal.calendar.provider, &rival->side->head.offer, &ids);
        for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark)
            add_awaited_by_rival (work, rival, &ids[i]);
        call->arena->used = begin;
    }
}

struct nights_blocks *nights_blocks_open (const struct portal *portal, struct night_set shown)
{
    struct service_call *call = portal->call;
    struct nights_blocks *work = service_alloc (call, sizeof *work);
    const struct offer_head *head = &portal->head;
    *work = (struct nights_blocks){.portal = *portal, .shown = shown};
    work->resources = head->bucket_kind == BUCKET_KIND_NIGHT ? resources_open (call, head, NULL) : NULL;
    list_blocks (work);
    if (!id_is_zero (&head->quota))
        work->quota = offer_head_of (call, &head->quota);
    if (!id_is_zero (&head->quota) && call->rules >= RULES_5)
        list_taken_of_quota (work);
    if (work->resources != NULL)
        list_rivals (work);
    return work;
}

/* Rooms that other offers take count like nights that another portal awaits. */
static void count_taken (const struct nights_blocks *work, struct range nights, struct page *page)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const struct calendar *calendar = &work->portal.calendar;
    struct units_layout layout = {0};
    if (work->resources != NULL)
        units_layout_load (call, &head->offer, 0, &layout);
    for (uint32_t unit = 0; work->resources != NULL && unit <= layout.count; unit++) {
        bool taken[PAGE] = {false}, is_whole = unit == layout.count;
        resources_mark (work->resources, is_whole ? RESOURCE_WHOLE : unit, nights, taken);
        for (size_t i = 0; i < PAGE; i++) {
            page->awaited[i] += taken[i];
            page->awaited_in_room[i] += taken[i] && (is_whole || (calendar->has_unit && calendar->unit_number == unit));
        }
    }
}

/* Overbooking is not offered to portals. A hold closes a night, but is no booking yet. */
static enum night_state counter_state (
    const struct counter_page *page, const struct offer_head *head, unsigned i, int64_t own, int64_t blocks)
{
    int64_t capacity = (page->mask >> i & 1) != 0 ? page->capacity[i] : head->capacity;
    int64_t rooms = capacity - page->blocked[i] + blocks, confirmed = counter_page_confirmed (page, i) - own;
    if (confirmed + page->held[i] < rooms)
        return NIGHT_OPEN;
    return confirmed > 0 && confirmed >= rooms ? NIGHT_RESERVED : NIGHT_CLOSED;
}

static enum night_state state_of (const struct nights_blocks *work, const struct page *page, unsigned i, int64_t own)
{
    const struct offer_head *head = &work->portal.head;
    enum night_state state = counter_state (&page->offer, head, i, own, page->blocks[i]);
    if (state != NIGHT_OPEN)
        return state;
    int64_t blocks = (int64_t) page->blocks[i] - page->awaited[i];
    if (page->awaited_in_room[i] > 0 || counter_state (&page->offer, head, i, own, blocks) != NIGHT_OPEN)
        return NIGHT_CLOSED;
    return !id_is_zero (&head->quota) && counter_state (&page->quota, &work->quota, i, own,
                                             -(int64_t) page->awaited_in_quota[i]) != NIGHT_OPEN
               ? NIGHT_CLOSED
               : NIGHT_OPEN;
}

void nights_blocks_judge (const struct nights_blocks *work, struct nights_page *judged)
{
    struct service_call *call = work->portal.call;
    const struct offer_head *head = &work->portal.head;
    const uint64_t base = judged->nights.begin;
    struct page *page = service_zero (call, sizeof *page);
    counter_page_load (call, &head->offer, (uint32_t) (base / PAGE), &page->offer);
    if (!id_is_zero (&head->quota))
        counter_page_load (call, &head->quota, (uint32_t) (base / PAGE), &page->quota);
    if (judged->nights.end > work->portal.today)
        count_taken (work, judged->nights, page);
    for (size_t i = 0; i < work->blocks_count; i++)
        nights_count (&work->blocks[i], base, page->blocks);
    for (size_t i = 0; i < work->awaited_count; i++) {
        nights_count (
            &work->awaited[i].nights, base, work->awaited[i].in_quota ? page->awaited_in_quota : page->awaited);
        if (work->awaited[i].in_room)
            nights_count (&work->awaited[i].nights, base, page->awaited_in_room);
    }
    for (unsigned i = 0; i < PAGE; i++)
        judged->states[i] = state_of (work, page, i, judged->own[i]);
}
