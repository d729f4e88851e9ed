#include "node/services/booking/series/series.h"

#include "node/services/base/ids.h"
#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_units.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/checksum.h"

#define DATES_MAX SERIES_RECORD_ENTRIES_COUNT_MAX
#define MESSAGE_BYTES_MAX 400

struct run {
    struct service_call *draft;
    bool is_quote;
    const struct reserve_item *item; /* of the first date */
    struct offer_head head;
    const struct time_zone *zone;
    uint64_t first_day;
    struct series_record record;
    struct series_reply reply;
    uint8_t currency[CURRENCY_TEXT_LEN_MAX];
    struct series_date dates[DATES_MAX];
    const struct reserve_item *old; /* with only_changes: what the first date was */
    char messages[DATES_MAX][MESSAGE_BYTES_MAX];
    struct sale_overrides overrides[DATES_MAX];
};

static struct run *run_new (struct service_call *call, const struct id *series)
{
    struct run *run = service_zero (call, sizeof *run);
    run->is_quote = call->index == 0;
    run->reply = (struct series_reply){
        .series = *series, .dates = run->dates, .currency = bytes_of (run->currency, sizeof run->currency)};
    return run;
}

/* False after refusing. */
static bool open_item (struct service_call *call, struct run *run, const struct reserve_item *item)
{
    if (!offer_head_load (call, &item->offer, &run->head))
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "item.offer");
    else if (calendar_bucket_s (&run->head) == 0 ||
             calendar_start_s (&run->head, item->first) / ZONE_DAY_S > DAY_NUMBER_MAX / 2)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "only a date or a time can repeat; choose an offer by the night, hour or timed slot", "item");
    if (call->answered)
        return false;
    run->item = item;
    run->zone = days_zone (call, &run->head.provider);
    run->first_day = schedule_day (&run->head, run->zone, item->first);
    memcpy (run->currency, run->head.currency, sizeof run->currency);
    return true;
}

static struct series_date *add_date (struct run *run, uint64_t day, const uint64_t *skip, size_t skip_count)
{
    struct series_date *date = &run->dates[run->reply.dates_count++];
    date->day = amount_min (day, DAY_NUMBER_MAX);
    for (size_t i = 0; i < skip_count; i++)
        date->has_skipped = date->skipped = date->skipped || skip[i] == day;
    if (run->item != NULL) {
        date->item = *run->item;
        date->has_item =
            schedule_postpone (&run->head, run->zone, run->item->first, day - run->first_day, &date->item.first);
    }
    return date;
}

/* Loads what the caller may see of a booking. False if that is nothing. */
static bool load_visible (struct service_call *call, const struct id *id, struct reservation *booked)
{
    if (!reserve_load (call, id, booked))
        return false;
    struct reserve_part part = reserve_part (call, booked, RIGHT_BOOKINGS);
    if (part.items != 0)
        reserve_show_part (call, booked, &part);
    return part.items != 0;
}

static void describe (struct run *run, struct series_date *date, const struct reservation *booked)
{
    const struct reserve_item *item = booked->items;
    date->has_item = date->has_stage = date->has_total_minor = true;
    date->item = (struct reserve_item){.offer = item->offer,
        .first = item->first,
        .has_count = true,
        .count = reserve_item_count (item),
        .has_quantity = item->has_quantity,
        .quantity = item->quantity,
        .has_people = item->has_people,
        .people = item->people};
    date->stage = booked->stage;
    date->total_minor = booked->state == RESERVE_STATE_CONFIRMED ? booked->total_minor : 0;
    if (run->currency[0] == 0)
        memcpy (run->currency, booked->currency.data, sizeof run->currency);
    if (bytes_equal (booked->currency, run->reply.currency))
        run->reply.total_minor += date->total_minor;
}

static struct services_reply refusal_of (const char *reason, const char *message)
{
    static const uint8_t empty_map[] = {0xa0};
    return (struct services_reply){
        .status = STATUS_INVALID_ARGUMENT, .reason = reason, .message = message, .body = bytes_of (empty_map, 1)};
}

typedef struct services_reply date_step (struct run *run, struct series_date *date);

/* Runs the step for a date that is not skipped. A refusal is an obstacle in a quote, and otherwise ends the call. */
static void run_date (struct run *run, struct series_date *date, date_step *step)
{
    struct service_call *draft = run->draft;
    size_t mark = draft->arena->used;
    struct reservation before, after;
    if (date->skipped || draft->answered || draft->damaged || !draft_has_room (draft))
        return;
    struct sale_overrides *overrides = &run->overrides[date - run->dates];
    draft->overrides = run->is_quote ? overrides : NULL;
    draft->follower = NULL;
    for (const struct series_date *earlier = run->dates; earlier < date; earlier++)
        draft->follower = earlier->skipped ? draft->follower : &date->reservation;
    uint64_t fees = load_visible (draft, &date->reservation, &before) ? before.fee_minor : 0;
    struct services_reply reply =
        run->item == NULL || date->has_item
            ? step (run, date)
            : refusal_of ("BAD_RANGE", "the clocks skip that time on one of the days; skip that day");
    if (reply.status != STATUS_OK && !run->is_quote) {
        draft_refuse (draft, &reply);
        return;
    }
    if (reply.status != STATUS_OK) {
        size_t len = amount_min (strlen (reply.message), MESSAGE_BYTES_MAX);
        date->has_obstacle = true;
        date->obstacle = (struct avail_obstacle){.status = reply.status,
            .reason = bytes_text (reply.reason),
            .message = bytes_of (memcpy (run->messages[date - run->dates], reply.message, len), len)};
    } else if (load_visible (draft, &date->reservation, &after)) {
        describe (run, date, &after);
        date->has_overrides = overrides->count > 0;
        date->overrides = overrides->reasons;
        date->overrides_count = overrides->count;
        date->fee_minor = amount_less (after.fee_minor, fees);
        date->has_fee_minor = date->fee_minor > 0;
        run->reply.fee_minor += date->fee_minor;
    }
    draft->arena->used = mark;
}

static void answer (struct service_call *call, struct run *run)
{
    run->reply.every_weeks = run->record.every_weeks;
    run->reply.decimals = offer_decimals (run->reply.currency);
    run->reply.has_cursor = !run->is_quote;
    run->reply.cursor = run->is_quote ? (struct bytes){0} : events_behind (call);
    service_reply_ok (call, &series_reply_type, &run->reply);
}

static void finish (struct service_call *call, struct run *run, bool price_changed)
{
    struct key key = key_entity (TABLE_SERIES, &run->reply.series);
    if (!run->draft->answered && price_changed)
        service_refuse (run->draft, STATUS_FAILED_PRECONDITION, "PRICE_CHANGED",
            "the price has changed since it was shown; show the new one, then send it again",
            &(struct refusal){.has_total_minor = true,
                .total_minor = run->reply.total_minor,
                .has_fee_minor = true,
                .fee_minor = run->reply.fee_minor,
                .has_currency = true,
                .currency = run->reply.currency});
    if (!run->draft->answered && !run->is_quote)
        service_store (run->draft, &key, &series_record_type, &run->record);
    if (!run->draft->answered)
        answer (run->draft, run);
    draft_end (call, run->draft);
}

/* ---- Create */

static struct services_reply create_date (struct run *run, struct series_date *date)
{
    const struct series_create_request *request = run->draft->request;
    const struct reserve_create_request create = {.reservation = date->reservation,
        .mode = RESERVE_MODE_BOOK,
        .items = &date->item,
        .items_count = 1,
        .has_unit = request->has_unit,
        .unit = request->unit,
        .has_customer = request->has_customer,
        .customer = request->customer,
        .has_note = request->has_note,
        .note = request->note,
        .has_contact = request->has_contact,
        .contact = request->contact,
        .has_accepted_terms = request->has_accepted_terms,
        .accepted_terms = request->accepted_terms,
        .accepted_terms_count = request->accepted_terms_count,
        .has_contact_defaults = request->has_contact_defaults,
        .contact_defaults = request->contact_defaults};
    return draft_run (run->draft, METHOD_NUMBER_RESERVE_CREATE, reserve_create_apply, &create);
}

/* False after refusing. */
static bool plan_dates (struct service_call *call, struct run *run)
{
    const struct series_create_request *request = call->request;
    struct series_record *record = &run->record;
    struct key key = key_entity (TABLE_SERIES, &request->series);
    uint64_t day = run->first_day;
    *record = (struct series_record){.every_weeks = amount_max (request->every_weeks, 1),
        .entries = service_alloc (call, DATES_MAX * sizeof *record->entries)};
    for (; day <= request->last_day && run->reply.dates_count < DATES_MAX; day += 7 * record->every_weeks) {
        struct series_date *date = add_date (run, day, request->skip, request->skip_count);
        date->reservation = id_make (
            id_time_ms (&request->series), id_hash (&request->series), checksum64 (day, id_bytes (&request->series)));
        date->has_reservation = !run->is_quote && !date->skipped;
        if (!date->skipped)
            record->entries[record->entries_count++] =
                (struct series_entry){.day = day, .reservation = date->reservation};
    }
    if (day <= request->last_day)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a series has at most 53 dates; choose an earlier last day", "last_day");
    else if ((run->is_quote ? run->reply.dates_count : record->entries_count) == 0)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the series has no date; choose a later last day, or skip fewer", "last_day");
    else if (service_exists (call, &key) || ids_kinds (call, &request->series) != 0)
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "this id is in use already; read that series, or make a new id", "series");
    return !call->answered;
}

void series_create (struct service_call *call)
{
    const struct series_create_request *request = call->request;
    struct run *run = run_new (call, &request->series);
    if (!rights_has_account (call) || !open_item (call, run, &request->item) || !plan_dates (call, run))
        return;
    run->draft = draft_begin (call);
    run->draft->series = &request->series;
    for (size_t i = 0; i < run->reply.dates_count; i++)
        run_date (run, &run->dates[i], create_date);
    finish (call, run, request->has_expected_total_minor && request->expected_total_minor != run->reply.total_minor);
}

/* ---- Change and Get */

static void refuse_missing (struct service_call *call, const char *field)
{
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_SERIES", "there is no such series of yours; check the id", field);
}

/* The name of the unit that a booking is locked to, if the caller could choose it again in that offer. */
static struct bytes locked_unit (struct run *run, const struct series_date *date)
{
    struct unit_assignment *stay;
    const struct offer_head sold = offer_head_of (run->draft, &date->item.offer), host = taken_host (run->draft, &sold);
    bool kept = reserve_units_assignments (run->draft, &date->reservation, true, &stay) == 1 && stay->locked &&
                stay->units_count == 1 && id_equal (&stay->offer, &host.offer) &&
                reserve_units_may_choose (run->draft, &host);
    return kept && reserve_item_quantity (&date->item) == 1 ? stay->units[0] : (struct bytes){0};
}

static struct services_reply change_date (struct run *run, struct series_date *date)
{
    const struct series_change_request *request = run->draft->request;
    struct reservation booked;
    if (!reserve_load (run->draft, &date->reservation, &booked) || booked.items_count != 1 || booked.has_parts)
        return refusal_of (
            "BAD_REQUEST", "a booking of the series has got further items; skip its day, and change it by itself");
    if (request->cancel)
        return draft_run (run->draft, METHOD_NUMBER_RESERVE_CANCEL, reserve_cancel_apply,
            &(struct reserve_cancel_request){.reservation = date->reservation,
                .has_waive_fee = request->waive_fee,
                .waive_fee = request->waive_fee});
    struct bytes unit = request->has_unit ? request->unit : locked_unit (run, date);
    return draft_run (run->draft, METHOD_NUMBER_RESERVE_MOVE, reserve_move_apply,
        &(struct reserve_move_request){.reservation = date->reservation,
            .items = &date->item,
            .items_count = 1,
            .has_unit = unit.len > 0,
            .unit = unit,
            .has_usual_terms = request->usual_terms,
            .usual_terms = request->usual_terms,
            .has_waive_fee = request->waive_fee,
            .waive_fee = request->waive_fee});
}

/* When a booking of the series takes place now. */
struct present_date {
    struct id reservation;
    uint64_t day, start_s;
};

static struct present_date date_of (struct service_call *call, const struct reservation *booked)
{
    const struct offer_head head = offer_head_of (call, &booked->items->offer);
    const struct time_zone *zone = days_zone (call, &head.provider);
    uint64_t first = booked->items->first;
    return (struct present_date){booked->reservation, schedule_day (&head, zone, first),
        schedule_seconds (&head, zone, (struct range){first, first + 1}).begin};
}

/* The bookings that the caller may see, in the order of their present dates. */
static size_t list_present (struct service_call *call, const struct series_record *record, struct present_date *dates)
{
    size_t count = 0;
    for (size_t i = 0, mark = call->arena->used; i < record->entries_count; i++, call->arena->used = mark) {
        struct reservation booked;
        if (!load_visible (call, &record->entries[i].reservation, &booked))
            continue;
        struct present_date date = date_of (call, &booked);
        size_t at = count++;
        if (PLANTED (THING_SERIES_BY_FIRST_DATES))
            date.start_s = (record->entries[i].day + 1) * ZONE_DAY_S;
        for (; at > 0 && dates[at - 1].start_s > date.start_s; at--)
            dates[at] = dates[at - 1];
        dates[at] = date;
    }
    return count;
}

static bool has_same_party (const struct reserve_item *a, const struct reserve_item *b)
{
    bool same =
        a->children_count == b->children_count && (a->has_adults ? a->adults + a->children_count : a->people) ==
                                                      (b->has_adults ? b->adults + b->children_count : b->people);
    for (size_t i = 0; same && i < a->children_count; i++)
        same = a->children[i] == b->children[i];
    return same;
}

static bool has_same_extras (const struct reserve_item *a, const struct reserve_item *b)
{
    bool same = a->extras_count == b->extras_count;
    for (size_t i = 0; same && i < a->extras_count; i++)
        same = bytes_equal (a->extras[i].code, b->extras[i].code) && a->extras[i].quantity == b->extras[i].quantity;
    return same;
}

/* Takes out of a later date what the request leaves unchanged in the first. A move keeps what its item does not name. */
static void keep_own (const struct run *run, struct series_date *date, const struct reserve_item *own, uint64_t days)
{
    const struct reserve_item *old = run->old, *wanted = run->item;
    struct reserve_item *item = &date->item;
    uint64_t same_time = 0;
    if (id_equal (&old->offer, &wanted->offer) && id_equal (&old->offer, &own->offer)) {
        if (schedule_postpone (&run->head, run->zone, old->first, days, &same_time) && same_time == wanted->first)
            date->has_item = schedule_postpone (&run->head, run->zone, own->first, days, &item->first);
        item->count = reserve_item_count (reserve_item_count (old) == reserve_item_count (wanted) ? own : wanted);
        item->has_count = true;
    }
    item->quantity =
        reserve_item_quantity (reserve_item_quantity (old) == reserve_item_quantity (wanted) ? own : wanted);
    item->has_quantity = true;
    if (has_same_party (old, wanted)) {
        item->has_adults = item->has_children = false;
        item->adults = item->children_count = 0;
        item->has_people = own->has_people;
        item->people = own->people;
    }
    if (has_same_extras (old, wanted)) {
        item->has_extras = false;
        item->extras_count = 0;
    }
    if (bytes_equal (old->rate_plan, wanted->rate_plan)) {
        item->has_rate_plan = false;
        item->rate_plan.len = 0;
    }
    if (old->has_agreed_price_minor && old->agreed_price_minor == wanted->agreed_price_minor) {
        item->has_agreed_price_minor = false;
        item->agreed_price_minor = 0;
    }
}

/* Lists the requested booking and the later ones, with their new days. Returns whether these are later. */
static bool plan_changes (struct service_call *call, struct run *run, const struct reservation *first)
{
    const struct series_change_request *request = call->request;
    const struct present_date from = date_of (call, first);
    struct present_date dates[DATES_MAX];
    uint64_t days = run->item != NULL ? run->first_day - from.day : 0; /* modulo 2^64 */
    run->old = request->only_changes && run->item != NULL ? first->items : NULL;
    for (size_t i = 0, count = list_present (call, &run->record, dates), mark = call->arena->used; i < count;
         i++, call->arena->used = mark) {
        struct reservation booked;
        if (dates[i].start_s < from.start_s || !load_visible (call, &dates[i].reservation, &booked) ||
            booked.stage != RESERVE_STAGE_CONFIRMED)
            continue;
        struct series_date *date =
            add_date (run, amount_min (amount_max (dates[i].day, from.day) + days, DAY_NUMBER_MAX), request->skip,
                request->skip_count);
        date->has_reservation = true;
        date->reservation = booked.reservation;
        if (run->old != NULL && !id_equal (&booked.reservation, &first->reservation))
            keep_own (run, date, booked.items, days);
    }
    return run->first_day > from.day;
}

void series_change (struct service_call *call)
{
    const struct series_change_request *request = call->request;
    struct reservation first;
    if (request->has_item == request->cancel) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "a series is moved or cancelled; give exactly one of item and cancel", "item");
        return;
    }
    if (!load_visible (call, &request->reservation, &first) || !first.has_series) {
        refuse_missing (call, "reservation");
        return;
    }
    struct run *run = run_new (call, &first.series);
    struct key key = key_entity (TABLE_SERIES, &first.series);
    memcpy (run->currency, first.currency.data, sizeof run->currency);
    if (!service_load (call, &key, &series_record_type, &run->record))
        refuse_missing (call, "reservation"); /* its provider is being deleted */
    if (call->answered || (request->has_item && !open_item (call, run, &request->item)))
        return;
    bool is_later = plan_changes (call, run, &first);
    run->draft = draft_begin (call);
    run->draft->series = &first.series;
    for (size_t i = 0, count = run->reply.dates_count; i < count; i++) /* each moves into a time that is free already */
        run_date (run, &run->dates[is_later ? count - 1 - i : i], change_date);
    finish (call, run,
        (request->has_expected_total_minor && request->expected_total_minor != run->reply.total_minor) ||
            (request->has_expected_fee_minor && request->expected_fee_minor != run->reply.fee_minor));
}

void series_get_read (struct service_call *call)
{
    struct run *run = run_new (call, &((const struct series_get_request *) call->request)->series);
    struct key key = key_entity (TABLE_SERIES, &run->reply.series);
    struct present_date dates[DATES_MAX];
    size_t count =
        service_load (call, &key, &series_record_type, &run->record) ? list_present (call, &run->record, dates) : 0;
    for (size_t i = 0, mark = call->arena->used; i < count; i++, call->arena->used = mark) {
        struct reservation booked;
        if (!load_visible (call, &dates[i].reservation, &booked))
            continue;
        struct series_date *date = add_date (run, dates[i].day, NULL, 0);
        date->has_reservation = true;
        date->reservation = booked.reservation;
        describe (run, date, &booked);
    }
    if (run->reply.dates_count == 0)
        refuse_missing (call, "series");
    else
        answer (call, run);
}
