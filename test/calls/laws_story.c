/* Tells the same changes to three bookings and to the model: the laws L5 and L6. Between two changes, the random calls of
 * the world may pay, refund and invoice these bookings. If one changes a booking itself, the story ends. */
#include "test/calls/laws.h"

#define CHANGES_MAX 8

enum copy { ALONE, SAME_SHARD, OTHER_SHARD, COPIES };
enum action { MOVE, DESK_MOVE, CHARGE, WAIVE, NO_SHOW, UNDO, CREATE, CANCEL };

struct change {
    enum action action;
    struct laws_items items; /* at the first hotel */
    bool waived;
};

static struct {
    struct laws_hotels hotels;
    struct model model;
    struct id bookings[COPIES], parts[COPIES]; /* a part has the hotel's rooms */
    uint64_t versions[COPIES];
    unsigned changes; /* 0: no story is being told */
    bool ferry_first, promoted;
} story;

void laws_begin (void)
{
    story.changes = 0;
}

/* Keeps, changes, splits or drops each room, and may add one. */
static struct model_items draw_model_items (struct calls_world *world, const struct model_items *old)
{
    struct model_items items = {0};
    for (int i = 0; i <= old->count || items.count == 0; i++) {
        struct model_item item = i < old->count
                                     ? old->list[i]
                                     : (struct model_item){.rate = (int) calls_below (world, LAWS_RATES), .guests = 1};
        uint64_t change = calls_below (world, i < old->count ? 8 : 2);
        if (change == 1) {
            item.first = (int) calls_below (world, MODEL_NIGHTS);
            item.end = item.first + 1 + (int) calls_below (world, (uint64_t) (MODEL_NIGHTS - item.first));
        }
        item.guests = change == 2 ? 1 + (int) calls_below (world, 3) : item.guests;
        item.rate = change == 3 ? (int) calls_below (world, LAWS_RATES) : item.rate;
        if (change == 4 && item.end - item.first > 2 && items.count < 3) {
            items.list[items.count] = item;
            items.list[items.count++].end = item.first + 1;
            item.first += 2;
        }
        if (change != 0 && items.count < 4)
            items.list[items.count++] = item;
    }
    return items;
}

static struct laws_items items_for (const struct model_items *wanted)
{
    struct laws_items items = {0};
    for (const struct model_item *item = wanted->list; item < wanted->list + wanted->count; item++)
        items.list[items.count++] = (struct reserve_item){.offer = story.hotels.rooms[0][item->rate == LAWS_SUITE],
            .first = story.hotels.first_night + (uint64_t) item->first,
            .has_count = true,
            .count = (uint64_t) (item->end - item->first),
            .has_rate_plan = true,
            .rate_plan = bytes_text (item->rate == LAWS_SAVER ? "saver" : ""),
            .has_adults = true,
            .adults = (uint64_t) item->guests};
    return items;
}

static struct change draw_rich_change (struct calls_world *world)
{
    static const enum action actions[] = {
        MOVE, MOVE, MOVE, MOVE, MOVE, DESK_MOVE, DESK_MOVE, DESK_MOVE, CHARGE, WAIVE, NO_SHOW, UNDO};
    struct change change = {.action = actions[calls_below (world, CALLS_COUNT (actions))]};
    change.items = laws_items_vary (world, laws_items_of (laws_get (world, &story.bookings[ALONE])));
    change.waived = change.action == DESK_MOVE && calls_chance (world, 30);
    change.items.list->has_agreed_price_minor = change.action == DESK_MOVE && calls_chance (world, 30);
    change.items.list->agreed_price_minor = 7000 + 4000 * calls_below (world, 3);
    return change;
}

/* The other shard gets the rooms in the opposite order. */
static struct laws_items items_of_copy (const struct change *change, enum copy copy)
{
    const struct reserve_item ferry = {.offer = story.hotels.ferry, .first = story.hotels.first_night + 50};
    struct laws_items items = {0};
    bool joint = copy != ALONE && change->action != DESK_MOVE;
    if (joint && story.ferry_first)
        items.list[items.count++] = ferry;
    for (size_t i = 0; i < change->items.count; i++) {
        struct reserve_item item = change->items.list[copy == OTHER_SHARD ? change->items.count - 1 - i : i];
        item.offer = story.hotels.rooms[copy == OTHER_SHARD][id_equal (&item.offer, &story.hotels.rooms[0][1])];
        items.list[items.count++] = item;
    }
    if (joint && !story.ferry_first)
        items.list[items.count++] = ferry;
    return items;
}

static void create (struct calls_world *world, struct laws_items *items, enum copy copy)
{
    struct reserve_create_request request = {.reservation = calls_new_id (world, id_hash (&items->list->offer)),
        .mode = RESERVE_MODE_BOOK,
        .items = items->list,
        .items_count = items->count,
        .has_promotion_code = story.promoted,
        .promotion_code = BYTES_LITERAL ("SPRING")};
    story.bookings[copy] = story.parts[copy] = request.reservation;
    if (laws_call (world, &world->people[LAWS_GUEST], METHOD_NUMBER_RESERVE_CREATE, &request) != NULL &&
        copy == OTHER_SHARD && story.ferry_first)
        story.parts[copy] = ((const struct reservation *) calls_load (world, TABLE_RESERVATION, &request.reservation))
                                ->parts->reservation;
}

/* Returns the reason of the refusal, or an empty text. */
static const char *tell (struct calls_world *world, const struct change *change, enum copy copy)
{
    struct laws_items items = items_of_copy (change, copy);
    const struct laws_booking booking = {.world = world, .id = story.bookings[copy]};
    const struct calls_person *desk = &story.hotels.owner;
    struct id part = story.parts[copy];
    struct reserve_move_request move = {.reservation = part,
        .items = items.list,
        .items_count = items.count,
        .has_waive_fee = true,
        .waive_fee = change->waived,
        .has_guests_wish = true,
        .guests_wish = true};
    struct reserve_post_charge_request charge = {
        .reservation = part, .has_extra = true, .extra = BYTES_LITERAL ("breakfast")};
    struct reserve_waive_fee_request waiver = {.reservation = part};
    switch (change->action) {
    case CREATE:
        create (world, &items, copy);
        break;
    case MOVE:
        (void) laws_move (&booking, &world->people[LAWS_GUEST], items);
        break;
    case CANCEL:
        (void) laws_cancel (&booking, &world->people[LAWS_GUEST]);
        break;
    case DESK_MOVE:
        (void) laws_call (world, desk, METHOD_NUMBER_RESERVE_MOVE, &move);
        break;
    case CHARGE:
        (void) laws_call (world, desk, METHOD_NUMBER_RESERVE_POST_CHARGE, &charge);
        break;
    case WAIVE:
        (void) laws_call (world, desk, METHOD_NUMBER_RESERVE_WAIVE_FEE, &waiver);
        break;
    case NO_SHOW:
    case UNDO:
        (void) laws_call (world, desk,
            change->action == UNDO ? METHOD_NUMBER_RESERVE_UNDO : METHOD_NUMBER_RESERVE_NO_SHOW,
            &(struct reserve_attend_request){.reservation = part});
        break;
    }
    return laws_refusal;
}

static void compare_copies (struct calls_world *world, enum law law, enum copy a, enum copy b)
{
    struct laws_sums sums = {0};
    laws_sums_add_folio (world, &sums, &story.parts[a], &story.hotels.providers[0], 1);
    laws_sums_add_folio (world, &sums, &story.parts[b], &story.hotels.providers[b == OTHER_SHARD], -1);
    laws_expect_zero (law, "the difference between two copies of a story", &sums);
}

static void expect_modelled (const char *what, uint64_t amount_minor, double modelled)
{
    laws_expect (LAW_MODEL, what, (int64_t) modelled - LAWS_ROUNDING, (int64_t) amount_minor,
        (int64_t) modelled + LAWS_ROUNDING);
}

static void compare_model (struct calls_world *world, enum action action, const struct model_items *items)
{
    struct model *model = &story.model;
    uint64_t owed_minor = laws_bill (world, &story.bookings[ALONE]).owed_minor;
    if (action == CANCEL) {
        expect_modelled ("the bill after cancelling", owed_minor, model_owed_if_cancelled (model, model->today));
        return;
    }
    const struct reservation *shown = laws_get (world, &story.bookings[ALONE]);
    model_change (model, items);
    expect_modelled ("the bill", owed_minor, model_owed (model));
    expect_modelled (
        "cancelling", shown->fee_minor + shown->cancellation->fee_minor, model_owed_if_cancelled (model, model->today));
    expect_modelled ("staying away", shown->fee_minor + shown->no_show_minor, model_owed_if_absent (model));
}

/* It changes with the booking, and when an invoice sets the VAT rate of its fees. */
static uint64_t version_of (struct calls_world *world, enum copy copy)
{
    const struct reservation *whole = calls_load (world, TABLE_RESERVATION, &story.bookings[copy]),
                             *part = calls_load (world, TABLE_RESERVATION, &story.parts[copy]);
    struct key rate = key_pair (TABLE_FEE_TAX_RATE, &story.parts[copy], &story.hotels.providers[copy == OTHER_SHARD]);
    return whole->version + part->version + calls_row (calls_shard_of (world, &story.parts[copy]), rate).len;
}

static bool goes_on (struct calls_world *world)
{
    if (story.changes == 0 || story.changes > CHANGES_MAX ||
        (story.hotels.plain && world->now_ms / CALLS_DAY_MS > story.hotels.first_night))
        return false;
    for (enum copy copy = 0; copy < COPIES; copy++)
        if (version_of (world, copy) != story.versions[copy])
            return false;
    return true;
}

struct id laws_story_step (struct calls_world *world)
{
    if (calls_chance (world, 8))
        world->now_ms += CALLS_DAY_MS;
    if (!goes_on (world)) {
        laws_hotels_open (world, &story.hotels);
        story.model = (struct model){.rates = story.hotels.rates};
        story.changes = 0;
        story.ferry_first = calls_chance (world, 50);
        story.promoted = !story.hotels.plain && !story.ferry_first && calls_chance (world, 80);
    }
    story.model.today = (int) (world->now_ms / CALLS_DAY_MS) - (int) story.hotels.first_night;
    struct model_items wanted = draw_model_items (world, &story.model.items);
    struct change change = {.action = story.changes == 0             ? CREATE
                                      : story.changes == CHANGES_MAX ? CANCEL
                                                                     : MOVE,
        .items = items_for (&wanted)};
    if (change.action == MOVE && !story.hotels.plain)
        change = draw_rich_change (world);
    if (change.action == CREATE && !story.hotels.plain && calls_chance (world, 50)) {
        change.items.list->adults += calls_below (world, 2);
        change.items.list->has_extras = laws_items_add_extra (world, change.items.list);
    }
    const char *reasons[COPIES];
    for (enum copy copy = 0; copy < COPIES; copy++)
        reasons[copy] = tell (world, &change, copy);
    story.changes++;
    if (reasons[OTHER_SHARD][0] != '\0' && calls_name_in (reasons[OTHER_SHARD], "TOO_MANY TOO_MANY_PRICES IN_DOUBT")) {
        story.changes = 0; /* L5 allows for size limits and outages */
        return story.bookings[ALONE];
    }
    if (strcmp (reasons[ALONE], reasons[SAME_SHARD]) != 0 || strcmp (reasons[ALONE], reasons[OTHER_SHARD]) != 0)
        calls_fail ("L5 or L6: the copies of a story are not refused alike", NULL);
    compare_copies (world, LAW_6, ALONE, SAME_SHARD);
    compare_copies (world, LAW_5, SAME_SHARD, OTHER_SHARD);
    if (story.hotels.plain)
        compare_model (world, change.action, &wanted);
    for (enum copy copy = 0; copy < COPIES; copy++)
        story.versions[copy] = version_of (world, copy);
    return story.bookings[calls_below (world, COPIES)];
}
