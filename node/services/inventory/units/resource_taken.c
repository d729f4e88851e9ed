/* Translates what the rivals use into the buckets of one offer. */
#include "node/services/inventory/units/resource.h"

#include "node/services/base/amount.h"
#include "node/services/base/rows.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/units_board.h"

#define USE_WORK 10
#define SESSION_WORK 150

/* ---- buckets and seconds */

struct range resources_seconds (const struct resources *self, const struct resource_side *side, struct range buckets)
{
    if (side->head.bucket_kind != BUCKET_KIND_NIGHT)
        return schedule_seconds (&side->head, self->zone, buckets);
    struct opening_period period = resource_day_period (side);
    return (struct range){schedule_time_s (self->zone, buckets.begin, period.from_minute),
        schedule_time_s (self->zone, buckets.end - 1, period.to_minute)};
}

/* The first day on which the clocks show that minute at this second or later. */
static uint64_t first_day_from (const struct resources *self, uint64_t minute, uint64_t time_s)
{
    uint64_t day = amount_less (schedule_minute (self->zone, time_s), minute + 120) / SCHEDULE_DAY_MINUTES;
    while (schedule_time_s (self->zone, day, minute) < time_s)
        day++;
    return day;
}

static struct range with_buffers (
    const struct resource_side *from, struct range seconds, const struct resource_side *to)
{
    return (struct range){amount_less (seconds.begin, 60 * (from->use.before_minutes + to->use.after_minutes)),
        seconds.end + 60 * (from->use.after_minutes + to->use.before_minutes)};
}

/* The buckets of `to` that cannot be used while `from` is used for these seconds. */
static struct range buckets_during (const struct resources *self, const struct resource_side *from,
    struct range seconds, const struct resource_side *to, bool buffered)
{
    struct range found;
    if (buffered && !self->is_exact)
        seconds = with_buffers (from, seconds, to);
    if (to->head.bucket_kind == BUCKET_KIND_NIGHT)
        found = (struct range){first_day_from (self, resource_day_period (to).to_minute, seconds.begin + 1),
            first_day_from (self, resource_day_period (to).from_minute, seconds.end)};
    else
        found = (struct range){calendar_slot_at (&to->head, seconds.begin),
            calendar_slot_at (&to->head, amount_less (seconds.end, 1)) + 1};
    found.end = amount_min (found.end, (uint64_t) BUCKET_NUMBER_MAX + 1);
    return found;
}

/* The same for buckets of `from`, whose days count as one period. */
static struct range translate (const struct resources *self, const struct resource_side *from, struct range buckets,
    const struct resource_side *to, bool buffered)
{
    return buckets_during (self, from, resources_seconds (self, from, buckets), to, buffered);
}

struct range resources_kept_by (const struct resources *self, const struct resource_side *side, struct range buckets)
{
    return translate (self, side, buckets, &self->own, true);
}

struct range resources_overlapped (const struct resources *self, const struct resource_side *from, struct range buckets,
    const struct resource_side *to)
{
    return translate (self, from, buckets, to, false);
}

struct resources resources_at_times (const struct resources *self, struct range seconds, struct range *day)
{
    const uint64_t from = schedule_minute (self->zone, seconds.begin);
    struct resources timed = *self;
    *day = (struct range){from / SCHEDULE_DAY_MINUTES, from / SCHEDULE_DAY_MINUTES + 1};
    timed.own.use.has_day_period = true;
    timed.own.use.day_period = (struct opening_period){.from_minute = from % SCHEDULE_DAY_MINUTES,
        .to_minute = amount_less (schedule_minute (self->zone, seconds.end), day->begin * SCHEDULE_DAY_MINUTES)};
    return timed;
}

struct range resource_days_during (struct service_call *call, const struct offer_head *head, struct range seconds)
{
    const size_t mark = call->arena->used;
    struct resource_users users;
    resource_users_load (call, &head->provider, &users);
    const struct resources self = {
        call, days_zone (call, &head->provider), {*head, resource_use_of (&users, &head->offer)}};
    const struct range days =
        self.own.use.has_day_period ? buckets_during (&self, &self.own, seconds, &self.own, true) : (struct range){0};
    call->arena->used = mark;
    return days;
}

/* ---- what one rival uses */

struct survey {
    const struct resources *self;
    const struct resource_rival *link;
    const struct resource_side *rival;
    struct range own, theirs; /* the buckets that are asked about, and those of the rival that can matter */
    bool *taken;
};

/* `reservation` may be NULL. */
static void add_seconds (const struct survey *survey, struct range seconds, bool buffered, const struct id *reservation)
{
    const struct resources *self = survey->self;
    struct range own = range_common (survey->own, buckets_during (self, survey->rival, seconds, &self->own, buffered));
    meter_add (USE_WORK);
    if (own.begin < own.end)
        memset (survey->taken + (own.begin - survey->own.begin), true, own.end - own.begin);
    if (own.begin < own.end && reservation != NULL && !id_is_zero (reservation) && self->witness != NULL)
        self->witness (self->witness_argument, survey->link, seconds, reservation);
}

static void add_sale (const struct survey *survey, struct range buckets, bool buffered, const struct id *reservation)
{
    buckets = range_common (buckets, survey->theirs);
    uint64_t step = survey->rival->head.bucket_kind == BUCKET_KIND_NIGHT ? 1 : buckets.end - buckets.begin;
    for (uint64_t at = buckets.begin; at < buckets.end; at += step)
        add_seconds (survey, resources_seconds (survey->self, survey->rival, (struct range){at, at + step}), buffered,
            reservation);
}

static void add_use (const struct survey *survey, struct range buckets, bool buffered)
{
    add_sale (survey, buckets, buffered, NULL);
}

static bool is_demand (const struct survey *survey, const uint8_t *reservation)
{
    const struct units_demand *demand = survey->self->demand;
    return demand != NULL && memcmp (demand->reservation.b, reservation, ID_SIZE) == 0;
}

static bool add_item_row (void *argument, struct bytes key, struct bytes value)
{
    const uint8_t *numbers = key.data + 1 + ID_SIZE;
    struct id id;
    (void) value;
    if (key_read_id (key, 1 + ID_SIZE + 8, &id) && !is_demand (argument, id.b))
        add_sale (
            argument, (struct range){bytes_get_u32 (numbers + 4), bytes_get_u32 (numbers) + UINT64_C (1)}, true, &id);
    return true;
}

static void add_items (struct survey *survey)
{
    const struct id *offer = &survey->rival->head.offer;
    struct key from = units_unit_key (TABLE_RESOURCE_ITEM, offer, (uint32_t) survey->theirs.begin);
    struct key to = units_unit_key (
        TABLE_RESOURCE_ITEM, offer, (uint32_t) amount_min (survey->theirs.end + COUNTER_RUN_BUCKETS_MAX, UINT32_MAX));
    key_after_prefix (&to);
    state_scan (survey->self->call->state, key_of (&from), key_of (&to), false, add_item_row, survey);
}

static bool add_staff_block_row (void *argument, struct bytes key, struct bytes value)
{
    const struct survey *survey = argument;
    struct service_call *call = survey->self->call;
    size_t mark = call->arena->used;
    struct unit_block block;
    (void) key;
    bool matters = service_read_value (call, value, &unit_block_type, &block) && block.first < survey->theirs.end;
    if (matters && !block.has_calendar)
        add_use (survey, (struct range){block.first, block.first + block.count}, false);
    call->arena->used = mark;
    return matters;
}

static bool add_occupant_row (void *argument, struct bytes key, struct bytes value)
{
    const struct survey *survey = argument;
    struct units_occupant occupant;
    if (!units_occupant_parse (key, value, &occupant))
        return false;
    bool is_block = (occupant.flags & UNITS_FLAG_BLOCK) != 0;
    if (is_block ? !survey->self->ignores_imported : !is_demand (survey, occupant.reservation.b))
        add_sale (survey, (struct range){occupant.begin, occupant.end}, !is_block, &occupant.reservation);
    return occupant.end < survey->theirs.end;
}

static void scan_unit (struct survey *survey, enum table table, uint32_t unit, state_visit *visit)
{
    struct key from = units_period_key (table, &survey->rival->head.offer, unit, survey->theirs.begin);
    struct key to = units_unit_key (table, &survey->rival->head.offer, unit + 1);
    state_scan (survey->self->call->state, key_of (&from), key_of (&to), false, visit, survey);
}

static void add_occupants (struct survey *survey, uint32_t unit)
{
    scan_unit (survey, TABLE_UNIT_OCCUPANT, unit, add_occupant_row);
    if (survey->self->ignores_imported)
        scan_unit (survey, TABLE_UNIT_BLOCK, unit, add_staff_block_row);
}

/* A block that names no room may mean any of them. */
static void add_unnamed_blocks (const struct survey *survey)
{
    uint32_t counts[COUNTER_PAGE_BUCKETS] = {0};
    for (uint64_t night = survey->theirs.begin; night < survey->theirs.end; night++) {
        if (night == survey->theirs.begin || night % COUNTER_PAGE_BUCKETS == 0)
            resource_unnamed_blocks (
                survey->self->call, &survey->rival->head.offer, night / COUNTER_PAGE_BUCKETS, counts);
        if (counts[night % COUNTER_PAGE_BUCKETS] > 0)
            add_use (survey, (struct range){night, night + 1}, false);
    }
}

struct range resource_session (
    struct service_call *call, const struct offer *offer, const struct time_zone *zone, size_t session, uint64_t day)
{
    if (!schedule_begins_on (&offer->use.sessions[session], day))
        return (struct range){0};
    size_t mark = call->arena->used;
    struct offer_head head;
    meter_charge (SESSION_WORK);
    offer_head_make (offer, &head);
    struct range buckets = schedule_buckets (&offer->use.sessions[session], &head, zone, day);
    bool takes_place = buckets.begin < buckets.end && taken_state (call, &head) == OFFER_STATE_OPEN &&
                       offer_has_range (&head, buckets.begin, buckets.end - buckets.begin) &&
                       schedule_closure (offer, schedule_seconds (&head, zone, buckets)) == NULL &&
                       !days_get (days_reader_new (call, offer), day).closed &&
                       !days_get (days_reader_of_class (call, offer), day).closed;
    call->arena->used = mark;
    return takes_place ? buckets : (struct range){0};
}

/* Local times rule out most sessions cheaply. Their margin covers a change of the clocks. */
static void add_sessions (const struct survey *survey)
{
    const struct resources *self = survey->self;
    const struct resource_side *rival = survey->rival;
    const struct range seconds = schedule_seconds (&rival->head, self->zone, survey->theirs);
    const struct range minutes = {
        amount_less (schedule_minute (self->zone, seconds.begin), 60), schedule_minute (self->zone, seconds.end) + 60};
    struct key key = key_entity (TABLE_OFFER, &rival->head.offer);
    struct offer offer;
    bool loaded = false;
    for (uint64_t day = amount_less (minutes.begin / SCHEDULE_DAY_MINUTES, 1);
         day <= minutes.end / SCHEDULE_DAY_MINUTES; day++)
        for (size_t i = 0; i < rival->use.sessions_count; i++) {
            const struct weekly_period *session = &rival->use.sessions[i];
            uint64_t midnight = day * SCHEDULE_DAY_MINUTES;
            meter_add (2);
            if (!range_overlaps (
                    minutes, (struct range){midnight + session->from_minute, midnight + session->to_minute}) ||
                !schedule_begins_on (session, day))
                continue;
            loaded = loaded || service_load (self->call, &key, &offer_type, &offer);
            if (loaded && i < offer.use.sessions_count)
                add_use (survey, resource_session (self->call, &offer, self->zone, i, day), true);
        }
}

static bool has_unit (const struct units_set *units, uint32_t unit)
{
    for (size_t i = 0; i < units->count; i++)
        if (unit == RESOURCE_WHOLE || units->numbers[i] == unit)
            return true;
    return false;
}

/* The offer under which a stay was sold. A companion only keeps tables for another stay. */
static const struct id *sold_offer (const struct unit_booking *booking, const struct unit_stay *stay)
{
    for (size_t i = 0; stay->companion && i < booking->stays_count; i++)
        if (!booking->stays[i].companion && booking->stays[i].group == stay->group)
            return &booking->stays[i].offer;
    return &stay->offer;
}

/* The demand's other items, and the stored stays that these keep. */
static void add_demand (const struct survey *survey, uint32_t unit)
{
    const struct units_demand *demand = survey->self->demand;
    const struct id *rival = &survey->rival->head.offer;
    struct unit_booking booking = {0};
    size_t count;
    const struct units_item *items = units_demand_wanted (demand, &count);
    if (count > 1 && (survey->rival->head.features & OFFER_HAS_UNITS) != 0)
        units_booking_load (survey->self->call, &demand->reservation, &booking);
    for (size_t i = 0; count > 1 && i < count; i++) {
        struct range wanted = {items[i].begin, items[i].begin + items[i].taken};
        if (unit == RESOURCE_WHOLE && id_equal (&items[i].offer, rival))
            add_use (survey, wanted, false);
        for (size_t s = 0; s < booking.stays_count; s++)
            for (size_t p = 0; p < booking.stays[s].places_count; p++) {
                struct units_occupant kept = units_occupant_of (&demand->reservation, &booking.stays[s], p);
                if (id_equal (&booking.stays[s].places[p].offer, rival) && has_unit (&kept.units, unit) &&
                    id_equal (sold_offer (&booking, &booking.stays[s]), &items[i].offer))
                    add_use (survey, range_common (wanted, (struct range){kept.begin, kept.end}), false);
            }
    }
}

static void add_whole (struct survey *survey)
{
    struct units_layout layout = {0};
    add_items (survey);
    if ((survey->rival->head.features & OFFER_HAS_UNITS) != 0) /* they may have upgraded guests, or be joined */
        units_layout_load (survey->self->call, &survey->rival->head.offer, 0, &layout);
    for (uint32_t unit = 0; unit < layout.count; unit++)
        add_occupants (survey, unit);
}

/* What the demand still wants of its own kept sale needs no buffer. */
static void add_kept_sale (const struct survey *survey, const struct resource_kept *row, struct range buckets)
{
    size_t count = 0;
    if (!is_demand (survey, row->reservation.b)) {
        add_sale (survey, buckets, true, &row->reservation);
        return;
    }
    const struct units_item *items = units_demand_wanted (survey->self->demand, &count);
    for (size_t i = 0; i < count && !taken_from (&survey->self->own.head, &survey->rival->head.offer); i++) {
        const struct offer_head head = offer_head_of (survey->self->call, &items[i].offer);
        if (taken_from (&head, &survey->rival->head.offer))
            add_use (
                survey, range_common (buckets, (struct range){items[i].begin, items[i].begin + items[i].taken}), false);
    }
}

static void add_kept (const struct survey *survey, uint32_t unit)
{
    struct service_call *call = survey->self->call;
    const struct range lasts = {survey->theirs.begin, survey->theirs.end + COUNTER_RUN_BUCKETS_MAX};
    struct units_occupant stay = {0};
    for (struct resource_kept row = {0}; resource_kept_next (call, survey->rival->former, lasts, &row);) {
        const struct range buckets = range_common (row.buckets, survey->theirs);
        if (unit == RESOURCE_WHOLE)
            add_kept_sale (survey, &row, buckets);
        for (uint64_t from = buckets.begin; unit != RESOURCE_WHOLE && from < buckets.end &&
                                            units_occupant_next (call, &survey->rival->head.offer, unit, from, &stay);
             from = stay.end)
            if (id_equal (&stay.reservation, &row.reservation))
                add_kept_sale (survey, &row, range_common (buckets, (struct range){stay.begin, stay.end}));
    }
}

/* Stays that have no unit, beyond the overbooking, may need any of them. */
static void add_unassigned (const struct survey *survey)
{
    struct service_call *call = survey->self->call;
    const struct offer_head *head = &survey->rival->head;
    uint32_t stays[UNITS_COUNTED_BUCKETS_MAX];
    if (!units_unassigned_next (
            call, &head->offer, survey->theirs.begin, &(struct key){.len = 0}, &(struct units_occupant){0}))
        return;
    struct units_board *board = units_board_of (units_change_new (call), &head->offer);
    for (uint64_t first = survey->theirs.begin; first < survey->theirs.end; first += UNITS_COUNTED_BUCKETS_MAX) {
        size_t count = amount_min (survey->theirs.end - first, UNITS_COUNTED_BUCKETS_MAX);
        bool is_counted = units_count_unassigned (board, first, count, stays);
        for (size_t i = 0; i < count; i++)
            if (!is_counted || stays[i] > head->overbooking)
                add_use (survey, (struct range){first + i, first + i + 1}, false);
    }
}

struct claim_survey {
    const struct survey *survey;
    struct range seconds; /* that can matter */
    uint32_t unit;
};

/* An event without a unit may need any of them. */
static bool event_has_unit (struct service_call *call, const struct id *reservation, uint32_t unit)
{
    size_t mark = call->arena->used;
    struct unit_booking booking;
    units_booking_load (call, reservation, &booking);
    bool has = booking.stays_count == 0;
    for (size_t s = 0; s < booking.stays_count; s++)
        for (size_t p = 0; p < booking.stays[s].places_count; p++) {
            const struct units_occupant stay = units_occupant_of (reservation, &booking.stays[s], p);
            has = has || stay.units.count == 0 || has_unit (&stay.units, unit);
        }
    call->arena->used = mark;
    return has;
}

static bool event_keeps (struct service_call *call, const struct claim *event, const struct former_use *former)
{
    const struct range lasts = {
        amount_less (event->seconds.begin / ZONE_DAY_S, 1), event->seconds.end / ZONE_DAY_S + 2};
    for (struct resource_kept row = {0}; resource_kept_next (call, former, lasts, &row);)
        if (id_equal (&row.reservation, &event->reservation))
            return true;
    return false;
}

/* The desk may add the event's further hours to its booking. */
static bool is_own_event (const struct survey *survey, const struct id *reservation)
{
    struct service_call *call = survey->self->call;
    const struct key key = key_entity (TABLE_RESERVATION, reservation);
    size_t mark = call->arena->used;
    struct reservation booked;
    bool is_own = is_demand (survey, reservation->b);
    if (survey->self->is_exact && survey->self->witness == NULL &&
        service_load (call, &key, &reservation_type, &booked))
        for (size_t i = 0; i < booked.items_count; i++) {
            const struct offer_head head = offer_head_of (call, &booked.items[i].offer);
            is_own = is_own || taken_from (&head, &survey->self->own.head.offer);
        }
    call->arena->used = mark;
    return is_own;
}

static bool may_need_unit (const struct claims *owner, uint32_t unit)
{
    return unit == RESOURCE_WHOLE || owner->unit == CLAIM_ANY_UNIT || owner->unit == unit;
}

static void add_event (void *argument, const struct claims *owner, const struct claim *event)
{
    const struct claim_survey *asked = argument;
    const struct former_use *former = asked->survey->rival->former;
    struct service_call *call = asked->survey->self->call;
    if (!range_overlaps (event->seconds, asked->seconds) || (former != NULL && !event_keeps (call, event, former)))
        return;
    if (id_is_zero (&event->reservation)
            ? may_need_unit (owner, asked->unit)
            : !is_own_event (asked->survey, &event->reservation) &&
                  (asked->unit == RESOURCE_WHOLE || event_has_unit (call, &event->reservation, asked->unit)))
        add_seconds (asked->survey, event->seconds, true, &event->reservation);
}

/* Among the offers of one stock, a portal's event counts by its days. */
static void add_events (const struct survey *survey, uint32_t unit)
{
    const struct resources *self = survey->self;
    const struct resource_side *own = &self->own, *rival = survey->rival;
    if (!offer_is_by_day (&rival->head) || taken_by_both (&own->head, &rival->head) != NULL)
        return;
    struct claim_survey asked = {survey, with_buffers (own, resources_seconds (self, own, survey->own), rival), unit};
    claims_each (self->call, &rival->head, &self->claims, add_event, &asked);
}

/* Whether the rival only keeps the offer's own sales apart, by buffers or by the hours that they were sold with. */
static bool is_own_stock (const struct resources *self, const struct resource_side *side)
{
    return id_equal (&self->own.head.offer, &side->head.offer) ||
           (side->former != NULL && taken_from (&self->own.head, &side->head.offer));
}

/* One of the two draws on the other, whose sales are then its own as well. */
static bool is_counted_together (const struct resources *self, const struct resource_side *side)
{
    return taken_from (&self->own.head, &side->head.offer) || taken_from (&side->head, &self->own.head.offer);
}

static struct survey survey_of (
    const struct resources *self, const struct resource_rival *rival, struct range buckets, bool *taken)
{
    struct survey survey = {
        self, rival, rival->side, buckets, translate (self, &self->own, buckets, rival->side, true)};
    survey.taken = taken;
    return survey;
}

/* The survey's link begins the rivals that have its side. */
static void add_guest (void *argument, const struct claims *owner, const struct claim *guest)
{
    const struct survey *survey = argument;
    const struct resource_rival *link = survey->link;
    while (link != NULL && link->side == survey->rival &&
           (link->own_unit != survey->link->own_unit || !may_need_unit (owner, link->unit)))
        link = link->next;
    if (link != NULL && link->side == survey->rival)
        add_use (survey, guest->nights, true);
}

void resources_mark_guests (const struct resources *self, uint32_t unit, struct range buckets, bool *taken)
{
    const struct resource_side *last = NULL;
    struct claim_view guests = self->claims;
    guests.kinds &= CLAIMS_OF_GUESTS;
    for (const struct resource_rival *rival = self->rivals; rival != NULL && buckets.begin < buckets.end;
         rival = rival->next) {
        meter_charge (1);
        if (rival->own_unit != unit || (rival->side->head.features & OFFER_HAS_CLAIMS) == 0 || rival->side == last ||
            rival->side->former != NULL || is_own_stock (self, rival->side))
            continue;
        struct survey survey = survey_of (self, rival, buckets, taken);
        claims_each (self->call, &rival->side->head, &guests, add_guest, &survey);
        last = rival->side;
    }
}

void resources_mark (const struct resources *self, uint32_t unit, struct range buckets, bool *taken)
{
    size_t mark = self->call->arena->used;
    const struct resource_side *last = NULL;
    /* The buffers of a quota lie between any two sales, whichever units these get. */
    bool buffers_all = !id_is_zero (&self->own.head.quota) && !self->places_stays;
    for (const struct resource_rival *rival = self->rivals; rival != NULL && buckets.begin < buckets.end;
         rival = rival->next) {
        meter_charge (1);
        if (rival->own_unit != unit && (rival->own_unit != RESOURCE_EACH || (unit == RESOURCE_WHOLE && !buffers_all)))
            continue;
        if (self->is_exact && (is_own_stock (self, rival->side) || is_counted_together (self, rival->side)))
            continue;
        struct survey survey = survey_of (self, rival, buckets, taken);
        add_events (&survey, rival->unit);
        if (survey.theirs.begin >= survey.theirs.end)
            continue;
        if (rival->side->former != NULL) {
            add_kept (&survey, rival->unit == RESOURCE_EACH ? unit : rival->unit);
            continue;
        }
        if (rival->side != last && rival->unit < UNITS_MAX)
            add_unassigned (&survey);
        if (rival->unit == RESOURCE_WHOLE)
            add_whole (&survey);
        else if (rival->unit == RESOURCE_EACH && unit == RESOURCE_WHOLE)
            add_items (&survey);
        else
            add_occupants (&survey, rival->unit == RESOURCE_EACH ? unit : rival->unit);
        if (rival->unit == RESOURCE_WHOLE && rival->side->use.sessions_count > 0 && !self->is_exact &&
            (unit == RESOURCE_WHOLE || !has_unit (&self->blocked, unit)))
            add_sessions (&survey);
        if (rival->side != last && rival->unit != RESOURCE_EACH && rival->side->head.bucket_kind == BUCKET_KIND_NIGHT &&
            !self->ignores_imported && !self->is_exact)
            add_unnamed_blocks (&survey);
        last = rival->side;
        if (self->demand != NULL && rival->side != &self->own)
            add_demand (&survey, rival->unit);
        self->call->arena->used = mark;
    }
}

uint64_t resources_first_taken (const struct resources *self, uint32_t unit, struct range buckets)
{
    size_t mark = self->call->arena->used;
    bool *taken = service_zero (self->call, amount_less (buckets.end, buckets.begin));
    uint64_t first = amount_min (buckets.begin, buckets.end);
    resources_mark (self, unit, buckets, taken);
    while (first < buckets.end && !taken[first - buckets.begin])
        first++;
    self->call->arena->used = mark;
    return first;
}

struct resource_blame resources_sales_of_unit (const struct resources *self, uint32_t unit)
{
    struct resource_blame blame = {.provider = self->own.head.provider};
    for (const struct resource_rival *rival = self->rivals; rival != NULL; rival = rival->next) {
        const struct resource_side *side = rival->side;
        const struct key prefix = resource_rows_of (side);
        struct key at = prefix;
        key_u32 (&at, (uint32_t) calendar_bucket (self->call, &side->head, self->call->time_ms));
        while (rival->own_unit == unit && blame.count < sizeof blame.ids / sizeof *blame.ids &&
               rows_next (self->call->state, prefix, &at)) {
            const struct id id = rows_last_id (&at);
            resource_blame_add (&blame, &id);
        }
    }
    return blame;
}

void resources_tell (const struct resources *self, struct range buckets, bool sold)
{
    for (const struct resource_rival *rival = self->rivals; rival != NULL && buckets.begin < buckets.end;
         rival = rival->next) {
        if (rival->next != NULL && rival->next->side == rival->side)
            continue;
        struct range theirs = translate (self, &self->own, buckets, rival->side, true);
        /* A table may be joined with those of other offers. Taking the last free unit lets the overbooking begin. */
        if (sold ? rival->side->head.overbooking > 0 : rival->side->head.kind == OFFER_KIND_TABLE)
            counter_freed_provider (self->call, &rival->side->head.provider);
        else if (!sold)
            counter_freed (self->call, &rival->side->head.offer);
        if (!sold && !id_is_zero (&rival->side->head.quota))
            counter_freed (self->call, &rival->side->head.quota);
        if (theirs.begin < theirs.end)
            counter_publish (
                self->call, &rival->side->head, sold, (uint32_t) theirs.begin, (uint32_t) (theirs.end - 1));
    }
}
