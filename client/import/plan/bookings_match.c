/* Compares the rows with the bookings that the provider has already. */
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/import/plan/bookings.h"

#define PAGE_SIZE 1000
#define MOVED_DAYS 31 /* how far before a row without a reference its former stay is looked for */

/* A stay that needs one particular room. */
struct claim {
    const struct unit *unit;
    uint64_t first, end;
    struct booking *booking; /* NULL: it is not in the file */
};

struct bookings_matching {
    struct job *job;
    struct booking *bookings;
    size_t count;
    json_t *by_id;  /* the rows by their ids, and by references that are ids of this cluster */
    json_t *others; /* how many bookings that no row has claimed there are for each guest, offer and dates */
    json_t *absent; /* the business and guest of each imported booking that no row has */
    struct claim *claims;
    size_t claims_count;
    struct portal_stay *portals;
    size_t portals_count;
};

static const char *stay_key (struct job *job, const struct reserve_item *item, const char *guest)
{
    char offer[ID_TEXT_LEN + 1];
    id_format (&item->offer, offer);
    return pool_format (&job->pool, "%s %llu %llu %s", offer, (unsigned long long) item->first,
        (unsigned long long) (item->has_count ? item->count : 1), map_key (job, guest));
}

static const char *guest_key (struct job *job, const struct business *business, const char *guest)
{
    char provider[ID_TEXT_LEN + 1];
    id_format (&business->id, provider);
    return pool_format (&job->pool, "%s %s", provider, map_key (job, guest));
}

static void set_steps (struct booking *booking, const struct reservation *there)
{
    bool untouched = there == NULL || (there->stage == RESERVE_STAGE_CONFIRMED && there->history_count == 1);
    bool only_checked_in = there != NULL && there->stage == RESERVE_STAGE_CHECKED_IN && there->history_count == 2;
    booking->creates = there == NULL;
    booking->assigns = booking->unit != NULL && untouched &&
                       (there == NULL || (there->assignments_count == 1 && !there->assignments[0].locked));
    booking->pays =
        booking->paid_minor > 0 && (there == NULL || (there->has_due_minor && there->due_minor == there->total_minor));
    booking->checks_in = booking->stage != RESERVE_STAGE_CONFIRMED && untouched;
    booking->checks_out = booking->stage == RESERVE_STAGE_COMPLETED && (untouched || only_checked_in);
}

static bool is_part_of_name (struct job *job, const char *part, const char *name)
{
    return strstr (pool_format (&job->pool, " %s ", map_key (job, name)),
               pool_format (&job->pool, " %s ", map_key (job, part))) != NULL;
}

/* Two systems may use one reference, and anybody may have booked under the id that follows from it. For the same stay,
 * an earlier import may have read the name from other columns. */
static bool is_foreign (struct job *job, const struct booking *booking, const struct reservation *there, bool same_stay)
{
    const char *name = pool_copy (&job->pool, there->contact.name.data, there->contact.name.len);
    const char *email = pool_copy (&job->pool, there->contact.email.data, there->contact.email.len);
    if (!there->imported)
        return true;
    if (name[0] == '\0' || booking->guest[0] == '\0' ||
        strcmp (map_key (job, name), map_key (job, booking->guest)) == 0)
        return false;
    bool same_guest = email[0] != '\0' && cell_says (job, booking->row, MEANING_EMAIL)
                          ? text_same (email, cell_of (job, booking->row, MEANING_EMAIL))
                          : is_part_of_name (job, name, booking->guest) || is_part_of_name (job, booking->guest, name);
    return !same_stay || !same_guest;
}

static void compare (struct job *job, struct booking *booking, const struct reservation *there)
{
    const struct reserve_item *item = there->items_count == 1 ? there->items : NULL;
    bool is_live = there->state == RESERVE_STATE_CONFIRMED;
    bool same_stay = item != NULL && id_equal (&item->offer, &booking->item.offer) &&
                     item->first == booking->item.first && item->count == booking->item.count;
    bool foreign = is_foreign (job, booking, there, same_stay);
    booking->is_there = true;
    if (booking->stage == RESERVE_STAGE_CANCELLED) {
        if (is_live && !foreign && there->stage != RESERVE_STAGE_NO_SHOW)
            bookings_refuse (
                job, booking, "the file says that it is cancelled, but it is booked here; cancel it at the desk");
    } else if (foreign || (!is_live && !same_stay)) {
        booking->has_taken_reference = foreign;
        bookings_refuse (job, booking,
            "its reference belongs to a booking of another guest or stay here; if it is new, give it another "
            "reference");
    } else if (!is_live) {
        report_add (job, "notes", booking->row, "These bookings have been cancelled here, and stay cancelled.");
    } else if (!same_stay) {
        bookings_refuse (job, booking,
            "its reference is booked here with other dates or another offer, which stay; move it at the desk");
    } else {
        /* An interrupted run has made it, with the mandatory extras that the quote of a new booking would show. */
        if (booking->has_total && there->version == 1 && there->total_minor > booking->total_minor &&
            booking->has_balance && !booking->includes_extras)
            bookings_take_extras (job, booking, there->total_minor - booking->total_minor);
        if (booking->has_total && booking->total_minor != there->total_minor)
            report_add (job, "notes", booking->row, "These bookings have another total here, which stays.");
        if (there->has_due_minor && there->due_minor < there->total_minor &&
            there->due_minor + booking->paid_minor > there->total_minor)
            report_add (job, "notes", booking->row,
                "The file says that more was paid than is recorded here; enter the rest at the desk.");
        if (there->has_due_minor && there->due_minor + booking->paid_minor < there->total_minor &&
            (cell_says (job, booking->row, MEANING_PAID) || cell_says (job, booking->row, MEANING_BALANCE) ||
                cell_says (job, booking->row, MEANING_PAYMENT_STATE)) &&
            (!booking->has_balance || booking->total_minor - booking->paid_minor > there->due_minor))
            report_add (job, "notes", booking->row,
                "The file says that less was paid than is recorded here; the payments stay.");
        set_steps (booking, there);
        bookings_report_differences (job, booking, there);
    }
}

static void add_claim (struct bookings_matching *matching, struct claim claim)
{
    matching->claims = pool_grow (&matching->job->pool, matching->claims, matching->claims_count, sizeof claim);
    matching->claims[matching->claims_count++] = claim;
}

static void add_portal_stay (
    struct bookings_matching *matching, struct business *business, const struct reservation *there)
{
    struct job *job = matching->job;
    const struct reserve_item *item = there->items;
    struct portal_stay stay = {.offer = item->offer,
        .first = item->first,
        .end = item->first + (item->has_count ? item->count : 1),
        .name = pool_copy (&job->pool, there->contact.name.data, there->contact.name.len)};
    const struct unit_assignment *room = there->assignments;
    if (there->assignments_count == 1 && room->locked && room->units_count == 1)
        stay.unit = business_unit (job, business, pool_copy (&job->pool, room->units[0].data, room->units[0].len));
    matching->portals = pool_grow (&job->pool, matching->portals, matching->portals_count, sizeof stay);
    matching->portals[matching->portals_count++] = stay;
}

/* The desk has entered the guest's name in a portal's booking, which is then no other row's. */
static void claim_portal_stay (struct bookings_matching *matching, const struct booking *booking)
{
    for (size_t i = 0; i < matching->portals_count; i++) {
        struct portal_stay *stay = &matching->portals[i];
        if (!stay->paired && id_equal (&stay->offer, &booking->item.offer) && stay->first == booking->item.first &&
            text_same (stay->name, booking->guest)) {
            stay->paired = true;
            return;
        }
    }
}

static void take_reservation (
    struct bookings_matching *matching, struct business *business, const struct reservation *there)
{
    struct job *job = matching->job;
    char digits[ID_TEXT_LEN + 1];
    id_format (&there->reservation, digits);
    const json_t *rows = json_object_get (matching->by_id, digits);
    for (size_t i = 0; i < json_array_size (rows); i++) {
        struct booking *booking = &matching->bookings[json_integer_value (json_array_get (rows, i))];
        if (id_equal (&booking->id, &there->reservation))
            compare (job, booking, there);
        else if (there->state == RESERVE_STATE_CONFIRMED && there->stage != RESERVE_STAGE_NO_SHOW)
            bookings_report_differences (job, booking, there);
        booking->is_there = true;
    }
    if (there->state != RESERVE_STATE_CONFIRMED)
        return;
    if (there->imported && !there->has_calendar && rows == NULL)
        map_set (matching->absent,
            guest_key (job, business, pool_copy (&job->pool, there->contact.name.data, there->contact.name.len)), 0);
    if (there->has_calendar && rows == NULL && there->items_count == 1)
        add_portal_stay (matching, business, there);
    for (size_t i = 0; i < there->items_count && rows == NULL && there->contact.name.len > 0; i++) {
        const char *key =
            stay_key (job, &there->items[i], pool_copy (&job->pool, there->contact.name.data, there->contact.name.len));
        size_t before = map_get (matching->others, key);
        map_set (matching->others, key, before == SIZE_MAX ? 1 : before + 1);
    }
    for (size_t i = 0; i < there->assignments_count; i++) {
        const struct unit_assignment *stay = &there->assignments[i];
        if (stay->units_count == 0 || (!stay->locked && there->stage != RESERVE_STAGE_CHECKED_IN))
            continue;
        const struct unit *unit =
            business_unit (job, business, pool_copy (&job->pool, stay->units[0].data, stay->units[0].len));
        add_claim (matching, (struct claim){unit, stay->first, stay->first + stay->count, NULL});
    }
}

static void list_reservations (struct bookings_matching *matching, struct business *business)
{
    struct reserve_list_request request = {.has_provider = true,
        .provider = business->id,
        .has_page_size = true,
        .page_size = PAGE_SIZE,
        .has_first_day = true,
        .first_day = DAY_NUMBER_MAX};
    for (size_t i = 0; i < matching->count; i++) {
        const struct booking *booking = &matching->bookings[i];
        uint64_t day = booking->item.first * bookings_bucket_s (booking->offer) / ZONE_DAY_S;
        uint64_t margin = booking->reference[0] == '\0' ? MOVED_DAYS : 1; /* hours are counted in UTC */
        if (booking->business == business && day < request.first_day + margin)
            request.first_day = day > margin ? day - margin : 0;
    }
    if (request.first_day == DAY_NUMBER_MAX)
        return;
    do {
        struct reserve_list_reply *page = calls_ask (matching->job, METHOD_NUMBER_RESERVE_LIST, &request);
        if (page == NULL)
            return;
        for (size_t i = 0; i < page->reservations_count; i++)
            take_reservation (matching, business, &page->reservations[i]);
        request.page_token = bytes_of (
            pool_copy (&matching->job->pool, page->page_token.data, page->page_token.len), page->page_token.len);
        request.has_page_token = page->page_token.len > 0;
        free (page);
    } while (request.has_page_token);
}

static int compare_claims (const void *left, const void *right)
{
    const struct claim *a = left, *b = right;
    if (a->unit != b->unit)
        return (uintptr_t) a->unit < (uintptr_t) b->unit ? -1 : 1;
    if (a->first != b->first)
        return a->first < b->first ? -1 : 1;
    return ((uintptr_t) a->booking > (uintptr_t) b->booking) - ((uintptr_t) a->booking < (uintptr_t) b->booking);
}

/* A stay that is there keeps its room; otherwise the earlier arrival does. */
void bookings_match_rooms (struct bookings_matching *matching)
{
    const struct claim *holder = NULL;
    for (size_t i = 0; i < matching->count; i++) {
        struct booking *booking = &matching->bookings[i];
        if (booking->assigns)
            add_claim (matching,
                (struct claim){booking->unit, booking->item.first, booking->item.first + booking->item.count, booking});
    }
    if (matching->claims_count > 0)
        qsort (matching->claims, matching->claims_count, sizeof *matching->claims, compare_claims);
    for (size_t i = 0; i < matching->claims_count; i++) {
        const struct claim *claim = &matching->claims[i], *loser = NULL;
        if (holder != NULL && holder->unit == claim->unit && claim->first < holder->end)
            loser = claim->booking != NULL ? claim : holder;
        if (loser != claim)
            holder = claim;
        if (loser == NULL || loser->booking == NULL)
            continue;
        loser->booking->assigns = false;
        report_add (matching->job, "notes", loser->booking->row,
            pool_format (&matching->job->pool,
                "Room %.*s has another stay on these dates, so this one gets any room of its type.",
                (int) claim->unit->name.len, (const char *) claim->unit->name.data));
    }
}

/* Without a reference, a row whose name is now read from more columns is a new booking. */
static void warn_of_shorter_name (struct bookings_matching *matching, const struct booking *booking)
{
    static const enum meaning parts[] = {MEANING_GUEST, MEANING_FIRST_NAME};
    struct job *job = matching->job;
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        const char *part = cell_of (job, booking->row, parts[i]);
        if (part[0] != '\0' && strcmp (part, booking->guest) != 0 &&
            map_get (matching->others, stay_key (job, &booking->item, part)) != SIZE_MAX)
            report_warn (job, booking->row,
                "These rows may double a booking here, which has the same dates and a part of the guest's name.");
    }
}

/* Without a reference, a row whose stay has changed is a new booking. */
static void warn_of_changed_stay (struct bookings_matching *matching, const struct booking *booking)
{
    struct job *job = matching->job;
    if (booking->reference[0] == '\0' &&
        map_get (matching->absent, guest_key (job, booking->business, booking->guest)) != SIZE_MAX)
        report_warn (job, booking->row,
            "These rows have no reference, and may replace an imported booking that is not in this file. If so, cancel "
            "that one at the desk.");
}

static void index_row (struct bookings_matching *matching, const char *key, size_t index)
{
    if (json_object_get (matching->by_id, key) == NULL)
        json_object_set_new (matching->by_id, key, json_array ());
    json_array_append_new (json_object_get (matching->by_id, key), json_integer ((json_int_t) index));
}

struct bookings_matching *bookings_match (struct job *job, struct booking *bookings, size_t count)
{
    struct bookings_matching *matching = pool_alloc (&job->pool, sizeof *matching);
    *matching = (struct bookings_matching){.job = job,
        .bookings = bookings,
        .count = count,
        .by_id = map_new (job),
        .others = map_new (job),
        .absent = map_new (job)};
    for (size_t i = 0; i < count; i++) {
        char digits[ID_TEXT_LEN + 1];
        id_format (&bookings[i].id, digits);
        index_row (matching, digits, i);
        if (strlen (bookings[i].reference) == ID_TEXT_LEN)
            index_row (matching, bookings[i].reference, i);
    }
    for (size_t i = 0; i < job->businesses_count; i++)
        list_reservations (matching, job->businesses[i]);
    for (size_t i = 0; i < count; i++) {
        struct booking *booking = &bookings[i];
        if (booking->is_there || booking->stage == RESERVE_STAGE_CANCELLED)
            continue;
        const char *key = stay_key (job, &booking->item, booking->guest);
        size_t left = map_get (matching->others, key);
        booking->is_there = left != SIZE_MAX && left > 0;
        if (booking->is_there) {
            map_set (matching->others, key, left - 1);
            claim_portal_stay (matching, booking);
            report_add (job, "notes", booking->row,
                "These guests are booked here for the same dates already, and are not booked again. Nothing else in "
                "these rows is imported.");
        } else {
            warn_of_shorter_name (matching, booking);
            warn_of_changed_stay (matching, booking);
            set_steps (booking, NULL);
        }
    }
    bookings_match_portals (job, bookings, count, matching->portals, matching->portals_count);
    return matching;
}
