/* The rows of a list of bookings. */
#include <strings.h>

#include "client/formats/date_show.h"
#include "client/formats/text.h"
#include "client/import/cells/day.h"
#include "client/import/plan/bookings.h"
#include "client/import/plan/plausibility.h"
#include "client/import/plan/statuses.h"

#define STAY_MAX 366
#define PEOPLE_MAX 1000000
#define OFFER_QUESTIONS_MAX 20
#define OFFER_CHOICES_MAX 50
#define NOTE_BYTES_MAX 3000
#define REFERENCE_BYTES_MAX 200
/* The rows that maitre reserve list --csv adds to a booking's items. */
#define EXPORTED_REST "Extras, charges and discounts"
#define EXPORTED_ADJUSTMENT "Adjustment to the bill"

static bool says (const struct job *job, const struct booking *booking, enum meaning meaning)
{
    return cell_says (job, booking->row, meaning);
}

static bool read_stage (struct job *job, struct booking *booking)
{
    enum row_status status = statuses_read (job, booking->row, MEANING_STATE);
    booking->stage = status == ROW_CHECKED_IN    ? RESERVE_STAGE_CHECKED_IN
                     : status == ROW_CHECKED_OUT ? RESERVE_STAGE_COMPLETED
                     : status == ROW_CANCELLED   ? RESERVE_STAGE_CANCELLED
                                                 : RESERVE_STAGE_CONFIRMED;
    return status != ROW_UNKNOWN;
}

static bool is_booking (struct job *job, const struct sheet_row *row)
{
    enum row_status type = statuses_read (job, row, MEANING_ROW_TYPE);
    if (type == ROW_OTHER)
        report_add (job, "skipped", row,
            pool_format (&job->pool, "\"%s\" is no booking", report_clip (job, cell_of (job, row, MEANING_ROW_TYPE))));
    return type == ROW_BOOKING;
}

/* ---- the offer and the room */

static const char *answered_offer (struct job *job, const char *name)
{
    for (size_t i = 0; i < job->options->offers_count; i++) {
        const char *answer = job->options->offers[i];
        size_t len = strlen (name);
        if (strncasecmp (answer, name, len) == 0 && answer[len] == '=')
            return answer + len + 1;
    }
    return NULL;
}

static bool ask_offer (struct job *job, const struct booking *booking, const char *name)
{
    const struct business *business = booking->business;
    const char *question =
        pool_format (&job->pool, "Which offer of %s is \"%s\"?", business->name, report_clip (job, name));
    if (map_get (job->asked, question) != SIZE_MAX)
        return false;
    size_t count = 0;
    for (size_t i = 0; i < business->offers_count; i++)
        count += bookings_bucket_s (business->offers[i]) > 0;
    if (count == 0 || count > OFFER_CHOICES_MAX || strlen (name) > NAME_TEXT_LEN_MAX || job->options->partial ||
        json_object_size (job->asked) >= OFFER_QUESTIONS_MAX)
        return cell_refuse (job, booking->row, MEANING_OFFER,
            pool_format (&job->pool, "is no offer or room of %s; import the rooms first", business->name));
    json_t *choices = report_ask (job, question);
    for (size_t i = 0; i < business->offers_count; i++) {
        const char *offer = pool_copy (&job->pool, business->offers[i]->name.data, business->offers[i]->name.len);
        if (bookings_bucket_s (business->offers[i]) > 0)
            report_choice (choices, offer, "offer", pool_format (&job->pool, "%s=%s", name, offer));
    }
    report_choice (choices, "none: leave these rows out", "offer", pool_format (&job->pool, "%s=", name));
    return false;
}

/* The number of names in "Double, Double" or "11, 12". *same is that name if all are equal, and otherwise NULL. */
static uint64_t count_listed (struct job *job, const struct booking *booking, const char *text, const char **same)
{
    uint64_t count = 1;
    *same = text;
    if (strchr (text, ',') == NULL || business_offer (job, booking->business, text, NULL) != NULL ||
        business_unit (job, booking->business, text) != NULL)
        return count;
    char *rest = pool_copy (&job->pool, text, strlen (text));
    for (*same = text_trim (strsep (&rest, ",")); rest != NULL; count++) {
        const char *part = text_trim (strsep (&rest, ","));
        *same = *same != NULL && strcmp (*same, part) == 0 ? part : NULL;
    }
    return count;
}

/* A row may list several rooms, which sets its quantity. Returns the name of their type, or NULL after a problem. */
static const char *read_listed_rooms (struct job *job, struct booking *booking)
{
    const char *name = cell_of (job, booking->row, MEANING_OFFER), *type, *room;
    uint64_t types = count_listed (job, booking, name, &type), units = 1;
    uint64_t rooms = count_listed (job, booking, cell_of (job, booking->row, MEANING_ROOM), &room);
    booking->item.quantity = type != NULL && types > rooms ? types : rooms;
    if (type != NULL)
        return answered_offer (job, name) != NULL ? name : type;
    (void) amount_count (cell_of (job, booking->row, MEANING_UNITS), job->point, false, &units);
    if ((rooms == 1 && units <= 1) || booking->stage == RESERVE_STAGE_CANCELLED || answered_offer (job, name) != NULL)
        return name; /* "Loft, sea view" */
    cell_refuse (
        job, booking->row, MEANING_OFFER, "lists several room types; give each a row with its share of the price");
    return NULL;
}

static bool read_offer (struct job *job, struct booking *booking)
{
    struct business *business = booking->business;
    const char *name = read_listed_rooms (job, booking), *room = cell_of (job, booking->row, MEANING_ROOM);
    if (name == NULL)
        return false;
    const char *answer = answered_offer (job, name);
    if (answer != NULL && answer[0] == '\0') {
        report_add (
            job, "skipped", booking->row, pool_format (&job->pool, "\"%s\" is left out", report_clip (job, name)));
        return false;
    }
    booking->offer = business_offer (job, business, answer != NULL ? answer : name, NULL);
    if (booking->offer == NULL && answer != NULL)
        return report_refuse (
            job, IMPORT_BAD_OPTION, pool_format (&job->pool, "%s has no offer %s", business->name, answer));
    if (room[0] != '\0' || (booking->offer == NULL && name[0] != '\0'))
        booking->unit = business_unit (job, business, room[0] != '\0' ? room : name);
    if (booking->offer == NULL && booking->unit != NULL)
        booking->offer = business_offer_by_id (business, &booking->unit->offer);
    if (booking->offer == NULL && name[0] == '\0')
        booking->offer = room[0] != '\0'               ? business_offer (job, business, room, NULL)
                         : business->offers_count == 1 ? business->offers[0]
                                                       : NULL;
    if (booking->offer == NULL && booking->stage == RESERVE_STAGE_CANCELLED) {
        report_add (job, "skipped", booking->row, "cancelled, or a no-show");
        return false;
    }
    if (booking->offer == NULL && name[0] != '\0')
        return ask_offer (job, booking, name);
    if (booking->offer == NULL)
        return cell_refuse (job, booking->row, job_has (job, MEANING_OFFER) ? MEANING_OFFER : MEANING_ROOM,
            pool_format (&job->pool, "is no room of %s; import the rooms first", business->name));
    if (room[0] != '\0' && booking->unit == NULL && name[0] != '\0')
        report_add (job, "notes", booking->row,
            booking->item.quantity > 1 ? "These bookings have several rooms, and get any rooms of their type."
                                       : "The provider has no such room, so the stay gets any room of its type.");
    return bookings_bucket_s (booking->offer) > 0 ||
           cell_refuse (job, booking->row, MEANING_OFFER, "is not booked by the night, hour or minute");
}

/* ---- the dates */

static bool read_bucket (struct job *job, const struct booking *booking, enum meaning meaning, uint64_t *bucket)
{
    const struct sheet_row *row = booking->row;
    uint32_t bucket_s = bookings_bucket_s (booking->offer);
    struct date date;
    bool on_clock = zone_on_clock (bucket_s);
    bool is_time_only = meaning == MEANING_DEPARTURE && on_clock && !columns_is_date (cell_of (job, row, meaning));
    if (!cell_date (job, row, is_time_only ? MEANING_ARRIVAL : meaning, &date))
        return false;
    enum meaning time = is_time_only ? meaning : MEANING_TIME;
    if (on_clock && (is_time_only || date.hour < 0) && !day_read_time (cell_of (job, row, time), &date))
        return cell_refuse (job, row, time, "is not a time of day; write it like 19:30");
    if (!on_clock)
        date = (struct date){.day = date.day, .hour = -1};
    const char *why = date_phased_bucket (
        booking->business->zone, &date, bucket_s, zone_phase_s (bucket_s, booking->offer->start_minute), false, bucket);
    return why == NULL || cell_refuse (job, row, meaning, why);
}

static bool read_dates (struct job *job, struct booking *booking)
{
    struct reserve_item *item = &booking->item;
    uint32_t bucket_s = bookings_bucket_s (booking->offer);
    uint64_t end = 0, minutes = 0;
    bool counted = says (job, booking, MEANING_NIGHTS);
    item->has_count = true;
    if (!read_bucket (job, booking, MEANING_ARRIVAL, &item->first) ||
        (counted && !cell_count (job, booking->row, MEANING_NIGHTS, 0, STAY_MAX, &item->count)))
        return false;
    if (!counted && !says (job, booking, MEANING_DEPARTURE) && job_has (job, MEANING_MINUTES) &&
        zone_on_clock (bucket_s)) {
        if (!cell_count (job, booking->row, MEANING_MINUTES, 1, STAY_MAX * bucket_s / 60, &minutes))
            return false;
        item->count = (minutes * 60 + bucket_s - 1) / bucket_s;
        return true;
    }
    bool by_last_night = job_has (job, MEANING_LAST_NIGHT) && !says (job, booking, MEANING_DEPARTURE);
    enum meaning ending = by_last_night ? MEANING_LAST_NIGHT : MEANING_DEPARTURE;
    if (!says (job, booking, ending))
        return counted ||
               cell_refuse (job, booking->row, job_has (job, MEANING_NIGHTS) ? MEANING_NIGHTS : ending, "is no length");
    if (by_last_night && zone_on_clock (bucket_s))
        return cell_refuse (job, booking->row, ending, "is a night, but the offer is not booked by the night");
    if (!read_bucket (job, booking, ending, &end))
        return false;
    end += by_last_night;
    if (end < item->first || end - item->first > STAY_MAX)
        return cell_refuse (job, booking->row, ending,
            end < item->first ? "is before the arrival" : "is more than 366 nights, hours or slots after the arrival");
    if (counted && item->count != end - item->first)
        return cell_refuse (job, booking->row, MEANING_NIGHTS, "does not agree with the arrival and the departure");
    item->count = end - item->first;
    return true;
}

/* ---- the guests */

static void add_note (struct job *job, struct booking *booking, const char *title, const char *text)
{
    if (text[0] != '\0')
        booking->note = bytes_text (
            pool_format (&job->pool, "%s%s%s%s", booking->note.len > 0 ? (const char *) booking->note.data : "",
                booking->note.len > 0 ? "; " : "", title, text));
}

/* The ages of children are not known, so they only count as people. */
static bool read_party (struct job *job, struct booking *booking)
{
    static const enum meaning counts[] = {MEANING_UNITS, MEANING_PEOPLE, MEANING_ADULTS, MEANING_CHILDREN};
    uint64_t numbers[4] = {booking->item.quantity, 0, 0, 0};
    for (size_t i = 0; i < 4; i++)
        if (says (job, booking, counts[i]) &&
            !cell_count (job, booking->row, counts[i], i == 0, PEOPLE_MAX, &numbers[i]))
            return false;
    struct reserve_item *item = &booking->item;
    item->has_quantity = true;
    item->quantity = numbers[0];
    item->people = numbers[1] > numbers[2] + numbers[3] ? numbers[1] : numbers[2] + numbers[3];
    item->has_people = item->people > 0;
    item->has_adults = numbers[2] > 0 && numbers[2] == item->people;
    item->adults = item->has_adults ? numbers[2] : 0;
    if (numbers[3] > 0)
        add_note (job, booking, "Children: ", pool_format (&job->pool, "%llu", (unsigned long long) numbers[3]));
    if (item->quantity > 1 && booking->unit != NULL) {
        booking->unit = NULL;
        report_add (job, "notes", booking->row,
            "One room is named for a booking of several, so it gets any rooms of its type.");
    }
    return true;
}

static bool read_contact (struct job *job, struct booking *booking)
{
    struct contact *contact = &booking->contact;
    struct bytes note, email;
    contact->name = bytes_text (booking->guest);
    if (contact->name.len > NAME_TEXT_LEN_MAX)
        return cell_refuse (job, booking->row,
            job_has (job, MEANING_GUEST)        ? MEANING_GUEST
            : job_has (job, MEANING_FIRST_NAME) ? MEANING_FIRST_NAME
            : job_has (job, MEANING_NAME_PART)  ? MEANING_NAME_PART
                                                : MEANING_BOOKER,
            "is too long: the limit is 120 bytes");
    if (!cell_text (job, booking->row, MEANING_TELEPHONE, TELEPHONE_TEXT_LEN_MAX, &contact->telephone) ||
        !cell_text (job, booking->row, MEANING_EMAIL, EMAIL_TEXT_LEN_MAX, &email) ||
        !cell_text (job, booking->row, MEANING_NOTE, NOTE_BYTES_MAX, &note))
        return false;
    const char *address = cell_of (job, booking->row, MEANING_EMAIL);
    contact->has_email = strchr (address, '@') != NULL && strpbrk (address, " ,;<") == NULL;
    contact->email = contact->has_email ? email : bytes_text ("");
    contact->has_name = contact->name.len > 0;
    contact->has_telephone = contact->telephone.len > 0;
    add_note (job, booking, "", cell_of (job, booking->row, MEANING_NOTE));
    add_note (job, booking, "E-mail: ", contact->has_email ? "" : address);
    add_note (job, booking, "Former reference: ", booking->reference);
    return true;
}

/* ---- all of it */

struct id bookings_derive_id (const struct business *business, const char *name)
{
    struct maitre_id parent;
    struct id id;
    memcpy (parent.b, business->id.b, ID_SIZE);
    struct maitre_id made = maitre_id_derive (id_time_ms (&business->id), &parent, name);
    memcpy (id.b, made.b, ID_SIZE);
    return id;
}

static void make_id (struct job *job, struct booking *booking, json_t *seen)
{
    char provider[ID_TEXT_LEN + 1], offer[ID_TEXT_LEN + 1];
    id_format (&booking->business->id, provider);
    id_format (&booking->offer->offer, offer);
    const char *key =
        booking->reference[0] != '\0'
            ? pool_format (&job->pool, "import/%s/%s", provider, booking->reference)
            : pool_format (&job->pool, "import/%s/%llu/%llu/%s", offer, (unsigned long long) booking->item.first,
                  (unsigned long long) booking->item.count, map_key (job, booking->guest));
    size_t number = map_get (seen, key) + 1; /* 0 for the first */
    map_set (seen, key, number);
    booking->id = bookings_derive_id (booking->business, pool_format (&job->pool, "%s/%zu", key, number));
    if (number > 0 && booking->stage != RESERVE_STAGE_CANCELLED &&
        (booking->guest[0] != '\0' || booking->reference[0] != '\0'))
        report_add (job, "notes", booking->row,
            "These rows have the reference, or the guest and dates, of an earlier row. Each is booked as a further "
            "room.");
}

static const char *main_name_of (struct job *job, const struct sheet_row *row)
{
    const char *first = cell_of (job, row, MEANING_FIRST_NAME), *name = cell_of (job, row, MEANING_GUEST);
    size_t len = strlen (first);
    if (len == 0)
        return name[0] != '\0' ? name : cell_of (job, row, MEANING_BOOKER);
    bool is_full = strncmp (name, first, len) == 0 && name[len] == ' ';
    return is_full ? name : text_trim (pool_format (&job->pool, "%s %s", first, name));
}

static const char *guest_of (struct job *job, const struct sheet_row *row)
{
    const char *name = main_name_of (job, row);
    for (size_t i = job->column_of[MEANING_NAME_PART]; i < job->columns_count && strlen (name) <= NAME_TEXT_LEN_MAX;
         i++)
        if (job->columns[i].meaning == MEANING_NAME_PART && cell_at (row, i)[0] != '\0')
            name = text_trim (pool_format (&job->pool, "%s %s", name, cell_at (row, i)));
    return name;
}

static bool read_stay (struct job *job, struct booking *booking)
{
    const struct sheet_row *row = booking->row;
    struct bytes reference;
    if (!cell_row_has_data (job, row, !columns_is_date (cell_of (job, row, MEANING_ARRIVAL))) || !is_booking (job, row))
        return false;
    const char *offer = cell_of (job, row, MEANING_OFFER);
    if (strcmp (offer, EXPORTED_REST) == 0 || strcmp (offer, EXPORTED_ADJUSTMENT) == 0) {
        report_add (job, "skipped", row, "extras, charges and discounts, which are not imported");
        return false;
    }
    booking->guest = guest_of (job, row);
    booking->reference = cell_of (job, row, MEANING_REFERENCE);
    booking->business = business_of (job, row);
    return booking->business != NULL && cell_text (job, row, MEANING_REFERENCE, REFERENCE_BYTES_MAX, &reference) &&
           read_stage (job, booking) && read_offer (job, booking) && read_dates (job, booking);
}

/* An export has a row for each price of a stay. */
static bool continues (const struct booking *above, const struct booking *booking)
{
    return booking->reference[0] != '\0' && strcmp (above->reference, booking->reference) == 0 &&
           (booking->guest[0] == '\0' || strcmp (above->guest, booking->guest) == 0) &&
           (!booking->item.has_people || above->item.people == booking->item.people) &&
           above->offer == booking->offer && above->unit == booking->unit && above->stage == booking->stage &&
           above->item.quantity == booking->item.quantity && above->has_total == booking->has_total &&
           above->item.first + above->item.count == booking->item.first &&
           above->item.count + booking->item.count <= STAY_MAX &&
           above->total_minor + booking->total_minor <= MINOR_UNITS_MAX;
}

/* Adds the row's amounts to the first row with its reference, if that is the same stay. */
static bool add_instalment (struct job *job, struct booking *stay, const struct booking *booking)
{
    if (stay->offer != booking->offer || stay->item.first != booking->item.first ||
        stay->item.count != booking->item.count || stay->total_minor + booking->total_minor > MINOR_UNITS_MAX)
        return false;
    stay->total_minor += booking->total_minor;
    stay->paid_minor += booking->paid_minor;
    report_add (job, "notes", booking->row, "These rows are further payouts for a stay, and are added to its total.");
    return true;
}

size_t bookings_read (struct job *job, struct booking **bookings)
{
    json_t *seen = map_new (job), *amounts = map_new (job), *firsts = map_new (job);
    size_t count = 0;
    *bookings = pool_alloc (&job->pool, job->rows_count * sizeof **bookings);
    for (size_t i = 0; i < job->rows_count && job_goes_on (job); i++) {
        struct booking booking = {.row = &job->rows[i]}, *above = count > 0 ? &(*bookings)[count - 1] : NULL;
        if (!read_stay (job, &booking))
            continue;
        booking.item.offer = booking.offer->offer;
        if (booking.item.count == 0) {
            report_add (job, "skipped", booking.row, "a stay of no nights");
            continue;
        }
        bool fine =
            booking.stage == RESERVE_STAGE_CANCELLED || (read_party (job, &booking) && read_contact (job, &booking) &&
                                                            bookings_read_money (job, &booking, amounts));
        size_t first = map_get (firsts, booking.reference);
        if (first < count && booking.repeats_amount)
            plausibility_doubt_reference (job, &(*bookings)[first], &booking);
        if (first < count && fine && job->format->has_instalments &&
            add_instalment (job, &(*bookings)[first], &booking))
            continue;
        if (fine && above != NULL && continues (above, &booking)) {
            above->item.count += booking.item.count;
            above->total_minor += booking.total_minor;
            above->paid_minor += booking.paid_minor;
            report_add (job, "notes", booking.row, "These rows continue the stay in the row above.");
            continue;
        }
        make_id (job, &booking, seen); /* also after a problem, so that later rows keep their numbers */
        if (fine && first == SIZE_MAX && booking.reference[0] != '\0')
            map_set (firsts, booking.reference, count);
        if (fine)
            (*bookings)[count++] = booking;
    }
    return count;
}
