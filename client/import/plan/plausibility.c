/* Compares a plan with the names and prices that the business has, and checks that references identify bookings. */
#include "client/import/plan/plausibility.h"

#include "client/formats/text.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"

#define FAR_FROM_OFFER 20 /* a factor that no season or discount explains */
#define NEAR_OFFER 1.25
#define CHANCE_ROWS_MAX 4 /* so few small numbers may fit the rooms by chance */
#define PROPERTIES_MAX 20
#define DIGITS "0123456789"

static bool is_unused (const struct job *job, size_t column)
{
    return job->columns[column].meaning == MEANING_IGNORE && !job->columns[column].answered;
}

static bool are_far_apart (double a, double b)
{
    return a > 0 && b > 0 && (a >= b * FAR_FROM_OFFER || b >= a * FAR_FROM_OFFER);
}

void plausibility_doubt_column (struct job *job, enum doubt doubt, size_t column, const struct sheet_row *row,
    const char *contents, enum meaning meaning)
{
    enum meaning present = job->columns[column].meaning;
    json_t *choices = report_doubt (job, doubt, row,
        pool_format (&job->pool, "The column \"%s\" has %s, such as \"%s\" in line %u. It is not read as %s.",
            job->columns[column].title, contents, report_clip (job, cell_at (row, column)), (unsigned) row->line,
            meanings[meaning].label),
        "What does it mean?");
    columns_choice (job, choices, column, meaning, meanings[meaning].label);
    columns_choice (job, choices, column, present,
        present == MEANING_IGNORE ? "something else: ignore it" : meanings[present].label);
    job->columns[column].is_doubted = true;
    if (doubt > DOUBT_SLIGHT)
        job->columns[column].suggestion = meaning;
}

static void doubt_column (
    struct job *job, size_t column, const struct sheet_row *row, enum meaning meaning, enum doubt doubt)
{
    plausibility_doubt_column (
        job, doubt, column, row, meaning == MEANING_ROOM ? "names of your rooms" : "names of your offers", meaning);
    job->columns[column].suggestion = meaning;
}

/* The other values may be other businesses, but also suppliers or sales channels. */
static void check_business_names (struct job *job, size_t column)
{
    const char *name = job->businesses[0]->name;
    bool has_name = false;
    if (!is_unused (job, column) || job_has (job, MEANING_PROVIDER))
        return;
    for (size_t i = 0; i < job->rows_count && !has_name; i++)
        has_name = text_same (cell_at (&job->rows[i], column), name);
    const char *note = pool_format (&job->pool,
        "Check that these rows are yours. The column \"%s\" names %s in other rows, but not in these.",
        job->columns[column].title, name);
    for (size_t i = 0; i < job->rows_count && has_name; i++)
        if (cell_at (&job->rows[i], column)[0] != '\0' && !text_same (cell_at (&job->rows[i], column), name))
            report_warn (job, &job->rows[i], note);
}

/* ---- offers */

/* New offers would double those that an ignored column names. But a wine may name its dish, and "Iced latte" the
 * latte that it is made of. */
static void check_doubles (struct job *job, size_t column, const struct offers_entry *entries, size_t count)
{
    const struct sheet_row *first = NULL;
    json_t *named = map_new (job);
    size_t rows = 0, same_prices = 0;
    for (size_t i = 0; i < count && rows < COLUMNS_SAMPLE_ROWS; i++) {
        const struct offers_entry *entry = &entries[i];
        const char *text = cell_at (entry->row, column);
        if (entry->refused || entry->have != NULL)
            continue;
        rows++;
        const struct offer *offer = business_offer (job, entry->business, text, NULL);
        if (offer == NULL || !columns_is_distinctive (text))
            continue;
        first = first != NULL ? first : entry->row;
        map_set (named, text, i);
        same_prices += offer->price_minor == entry->want.price_minor && strcasestr (entry->name, text) == NULL;
    }
    bool is_answered = job_has (job, MEANING_NAME) && job->columns[job->column_of[MEANING_NAME]].answered;
    if (first != NULL && 2 * json_object_size (named) > rows)
        doubt_column (job, column, first, MEANING_NAME,
            same_prices > 1 && 2 * same_prices > count && !is_answered ? DOUBT_SERIOUS : DOUBT_SLIGHT);
}

static bool is_whole_number (const char *text)
{
    return text[strspn (text, DIGITS)] == '\0';
}

/* In a list without prices, the only numbers are those of the rooms, or weights. */
static void check_guessed_prices (struct job *job, const struct sheet_row *row)
{
    size_t column = job->column_of[MEANING_PRICE];
    if (column == NO_COLUMN || job->columns[column].answered || job->columns[column].fit != HEADING_UNKNOWN ||
        !columns_mostly (job, column, is_whole_number))
        return;
    bool may_be_rooms = job->kind == OFFER_KIND_ROOM && !job_has (job, MEANING_ROOM) &&
                        columns_mostly (job, column, values_is_typical_room_number);
    json_t *choices = report_doubt (job, may_be_rooms ? DOUBT_SERIOUS : DOUBT_SLIGHT, row,
        pool_format (&job->pool,
            "No heading is known to mean the price, so numbers such as \"%s\" in line %u are read as prices.",
            report_clip (job, cell_at (row, column)), (unsigned) row->line),
        "What are they?");
    columns_choice (job, choices, column, MEANING_ROOM, meanings[MEANING_ROOM].label);
    columns_choice (job, choices, column, MEANING_PRICE, meanings[MEANING_PRICE].label);
}

void plausibility_check_offers (struct job *job, const struct offers_entry *entries, size_t count)
{
    if (!job_goes_on (job) || report_has (job, "questions"))
        return;
    plausibility_check_amounts (job);
    for (size_t i = 0; i < count; i++) {
        const struct offers_entry *entry = &entries[i];
        if (!entry->refused && entry->have != NULL && bytes_equal (entry->have->currency, entry->want.currency) &&
            are_far_apart ((double) entry->have->price_minor, (double) entry->want.price_minor))
            plausibility_doubt_amount (
                job, entry->row, "Check these prices, which are far from what the offers cost now.");
    }
    for (size_t column = 0; column < job->columns_count; column++) {
        check_business_names (job, column);
        if (!is_unused (job, column))
            continue;
        check_doubles (job, column, entries, count);
        bool may_have_rooms = job->kind != OFFER_KIND_DISH && !job_has (job, MEANING_ROOM) &&
                              columns_mostly (job, column, columns_is_distinctive);
        const struct sheet_row *row = may_have_rooms ? columns_find_own_room (job, column) : NULL;
        if (row != NULL)
            doubt_column (job, column, row, MEANING_ROOM, DOUBT_SLIGHT);
    }
    if (count > 0)
        check_guessed_prices (job, entries[0].row);
    plausibility_check_ignored (job);
}

/* ---- the rooms and offers of bookings */

/* "2" is a room, but also a floor or a number of cots. So it never stops a script, and a column that is in use is only
 * doubted if its numbers follow the room types. */
static void check_rooms (struct job *job, size_t column, const struct booking *bookings, size_t count)
{
    const struct sheet_row *first = NULL;
    json_t *rooms = map_new (job), *offers = map_new (job);
    size_t stays = 0, filled = 0, named = 0, fitting = 0;
    uint64_t number = 0;
    bool has_rooms = false; /* from another column */
    for (size_t i = 0; i < count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const struct booking *booking = &bookings[i];
        const char *text = cell_at (booking->row, column);
        char offer[ID_TEXT_LEN + 1];
        has_rooms = has_rooms || booking->unit != NULL;
        if (booking->stage == RESERVE_STAGE_CANCELLED || booking->offer->units == 0)
            continue;
        stays++;
        if (text[0] == '\0')
            continue;
        filled++;
        const struct unit *unit = business_unit (job, booking->business, text);
        if (unit == NULL || booking->unit != NULL || booking->item.quantity > 1)
            continue;
        bool fits = id_equal (&unit->offer, &booking->offer->offer);
        named++;
        fitting += fits;
        id_format (&unit->offer, offer);
        map_set (offers, offer, i);
        map_set (rooms, text, i);
        if (first == NULL && (!fits || booking->offer->units > 1))
            first = booking->row; /* this guest could get another room */
    }
    if (first == NULL || 2 * named < filled)
        return;
    bool is_serial = columns_ascends (job, column, 0, true, &number);
    bool is_distinctive = !is_serial && columns_mostly (job, column, columns_is_distinctive);
    bool varies = 10 * fitting >= 9 * filled && json_object_size (rooms) > json_object_size (offers);
    bool follows_types = varies && !is_serial && json_object_size (offers) > 1 && filled > CHANCE_ROWS_MAX;
    bool names_rooms = is_distinctive || (is_unused (job, column) && 4 * named >= 3 * filled);
    bool is_likely = !has_rooms && (follows_types || (names_rooms && 2 * fitting > named));
    /* Wishes for a room fill only some rows. */
    bool is_certain = is_likely && is_distinctive && 10 * fitting >= 9 * stays;
    if (names_rooms || varies)
        doubt_column (job, column, first, MEANING_ROOM,
            is_certain  ? DOUBT_GRAVE
            : is_likely ? DOUBT_SERIOUS
                        : DOUBT_SLIGHT);
}

/* A file may have both the type that was booked and the one that was given. "Name" may be that of the offer. */
static void check_other_offers (struct job *job, size_t column, const struct booking *bookings, size_t count)
{
    const struct sheet_row *first = NULL;
    bool is_guest = job->columns[column].meaning == MEANING_GUEST;
    size_t filled = 0, named = 0;
    for (size_t i = 0; i < count && filled < COLUMNS_SAMPLE_ROWS; i++) {
        const char *text = cell_at (bookings[i].row, column);
        if (text[0] == '\0' || columns_is_count (text))
            continue;
        const struct offer *offer = business_offer (job, bookings[i].business, text, NULL);
        filled++;
        named += offer != NULL;
        if (first == NULL && offer != NULL && (is_guest || offer != bookings[i].offer))
            first = bookings[i].row;
    }
    if (first != NULL && 2 * named > filled)
        doubt_column (job, column, first, MEANING_OFFER, is_guest ? DOUBT_SERIOUS : DOUBT_SLIGHT);
}

/* The stays of several properties, read as those of one, overlap unless they have the same value in some column. */
static void check_overlaps (struct job *job, size_t column, const struct booking *bookings, size_t count)
{
    const struct sheet_row *example[2] = {NULL, NULL};
    size_t values = columns_distinct (job, column, PROPERTIES_MAX + 1), pairs = 0, alike = 0;
    for (size_t i = 0; i < count && i < COLUMNS_SAMPLE_ROWS && values > 1 && values <= PROPERTIES_MAX; i++)
        for (size_t k = 0; k < i && bookings[i].is_unfit; k++) {
            const struct booking *a = &bookings[k], *b = &bookings[i];
            if (a->stage == RESERVE_STAGE_CANCELLED || a->offer != b->offer || a->offer->capacity > 1 ||
                a->item.first >= b->item.first + b->item.count || b->item.first >= a->item.first + a->item.count)
                continue;
            pairs++;
            if (strcmp (sheet_cell (a->row, column), sheet_cell (b->row, column)) == 0) {
                alike++;
            } else if (example[0] == NULL) {
                example[0] = a->row;
                example[1] = b->row;
            }
        }
    /* By chance, one pair in `values` would be alike. */
    if (example[0] == NULL || (alike + 1) * values * CHANCE_ROWS_MAX > pairs)
        return;
    json_t *choices = report_doubt (job, DOUBT_SERIOUS, example[1],
        pool_format (&job->pool, "Many stays overlap, as in lines %u and %u, and the column \"%s\" tells them apart.",
            (unsigned) example[0]->line, (unsigned) example[1]->line, job->columns[column].title),
        "What does it mean?");
    columns_choice (job, choices, column, MEANING_OFFER, meanings[MEANING_OFFER].label);
    columns_choice (job, choices, column, MEANING_IGNORE, "something else: ignore it");
}

/* ---- references */

/* The rooms of a group share a reference and some days, and the stays of a tour share a guest. */
static bool are_unrelated (const struct booking *a, const struct booking *b)
{
    uint64_t a_s = bookings_bucket_s (a->offer), b_s = bookings_bucket_s (b->offer);
    bool meet = a->item.first * a_s / ZONE_DAY_S <= (b->item.first + b->item.count) * b_s / ZONE_DAY_S &&
                b->item.first * b_s / ZONE_DAY_S <= (a->item.first + a->item.count) * a_s / ZONE_DAY_S;
    bool has_guests = a->guest[0] != '\0' && b->guest[0] != '\0';
    return a->business == b->business && !meet &&
           (has_guests ? !text_same (a->guest, b->guest) : strpbrk (a->reference, DIGITS) == NULL);
}

static bool may_be_reference (const char *text)
{
    return strpbrk (text, DIGITS) != NULL && strpbrk (text, " .,@") == NULL &&
           (columns_is_count (text) || !columns_is_date (text));
}

static void ask_about_reference (struct job *job, enum doubt doubt, const char *finding)
{
    size_t column = job->column_of[MEANING_REFERENCE], distinct = columns_distinct (job, column, SHEET_ROWS_MAX);
    json_t *choices = report_doubt (job, doubt, NULL, finding, "Which column identifies a booking?");
    for (size_t i = 0; i < job->columns_count; i++)
        if (is_unused (job, i) && columns_mostly (job, i, may_be_reference) && !columns_numbers_rows (job, i) &&
            columns_distinct (job, i, distinct + 1) > distinct)
            columns_choice (job, choices, i, MEANING_REFERENCE, NULL);
    columns_choice (job, choices, column, MEANING_IGNORE, "none: go by the guest and the dates");
    columns_choice (job, choices, column, MEANING_REFERENCE,
        pool_format (&job->pool, "%s all the same", job->columns[column].title));
}

void plausibility_doubt_reference (struct job *job, const struct booking *first, const struct booking *booking)
{
    struct column *column = &job->columns[job->column_of[MEANING_REFERENCE]];
    bool may_be_channel = !may_be_reference (booking->reference) && booking->guest[0] != '\0' &&
                          !text_same (first->guest, booking->guest);
    if (column->answered || column->is_doubted || job->options->partial ||
        !(may_be_channel || are_unrelated (first, booking)))
        return;
    column->is_doubted = true;
    ask_about_reference (job, DOUBT_GRAVE,
        pool_format (&job->pool,
            "Different guests share the reference \"%s\" in lines %u and %u. If it is none, each row's amounts count "
            "in full.",
            report_clip (job, booking->reference), (unsigned) first->row->line, (unsigned) booking->row->line));
}

/* With a sales channel as the reference, the next export would be matched with the wrong bookings. */
static void check_references (struct job *job, const struct booking *bookings, size_t count)
{
    const struct booking *example = NULL;
    const char *finding = NULL;
    bool is_needed = false; /* to recognise an imported booking that has no guest */
    bool collides = false;  /* a shared reference keeps a row from being booked */
    json_t *firsts = map_new (job);
    size_t filled = 0, shared = 0, column = job->column_of[MEANING_REFERENCE];
    for (size_t i = 0; i < count; i++) {
        const struct booking *booking = &bookings[i];
        if (booking->reference[0] == '\0')
            continue;
        is_needed = is_needed || (booking->is_there && booking->guest[0] == '\0');
        size_t first = map_get (firsts, booking->reference);
        filled++;
        if (first == SIZE_MAX)
            map_set (firsts, booking->reference, i);
        if (first == SIZE_MAX || !are_unrelated (&bookings[first], booking))
            continue;
        collides = collides || booking->has_taken_reference || bookings[first].has_taken_reference;
        if (shared++ == 0) {
            example = booking;
            finding =
                pool_format (&job->pool, "Unrelated bookings share a reference, such as \"%s\" in lines %u and %u.",
                    report_clip (job, booking->reference), (unsigned) bookings[first].row->line,
                    (unsigned) booking->row->line);
        }
        report_warn (job, booking->row, finding);
    }
    if (example != NULL && !is_needed && !job->columns[column].answered && 4 * shared >= filled &&
        (shared > 1 || !may_be_reference (example->reference)))
        ask_about_reference (job, collides && !job->options->partial ? DOUBT_GRAVE : DOUBT_SERIOUS, finding);
}

/* A guest's number looks like a reference until that guest returns. */
static void check_guest_numbers (struct job *job, const struct sheet_row *row)
{
    size_t column = job->column_of[MEANING_REFERENCE];
    if (column == NO_COLUMN || job->columns[column].answered ||
        !words_mention ("guest customer client", job->columns[column].heading))
        return;
    report_warn (job, row,
        pool_format (&job->pool,
            "The column \"%s\" is read as the booking reference, but may identify the guest. If so, choose another "
            "column or ignore it.",
            job->columns[column].title));
}

/* ---- the prices of bookings */

/* "Amount" may be the price of one night, and "Rate" that of the stay. The prices of the offers tell. */
static void check_price_period (struct job *job, const struct booking *bookings, size_t count)
{
    bool is_total = job_has (job, MEANING_TOTAL);
    size_t column = job->column_of[is_total ? MEANING_TOTAL : MEANING_NIGHTLY_PRICE], stays = 0, fitting = 0;
    const struct sheet_row *first = NULL;
    for (size_t i = 0; i < count && column != NO_COLUMN && !job->columns[column].answered; i++) {
        const struct booking *booking = &bookings[i];
        double nights = (double) booking->item.count, total = (double) booking->total_minor;
        if (!booking->creates || !booking->has_total || nights < 2)
            continue;
        double usual = (double) booking->offer->price_minor * nights * (double) booking->item.quantity;
        double otherwise = is_total ? total * nights : total / nights;
        stays++;
        if (otherwise < usual * NEAR_OFFER && usual < otherwise * NEAR_OFFER && fitting++ == 0)
            first = booking->row;
    }
    if (fitting > 1 && 3 * fitting > 2 * stays)
        plausibility_doubt_column (job, DOUBT_SERIOUS, column, first,
            is_total ? "about your prices for one night" : "about your prices for the whole stay",
            is_total ? MEANING_NIGHTLY_PRICE : MEANING_TOTAL);
}

void plausibility_check_bookings (struct job *job, const struct booking *bookings, size_t count)
{
    bool has_payments =
        job_has (job, MEANING_PAID) || job_has (job, MEANING_BALANCE) || job_has (job, MEANING_PAYMENT_STATE);
    if (!job_goes_on (job))
        return;
    plausibility_check_amounts (job);
    for (size_t i = 0; i < count; i++) {
        const struct booking *booking = &bookings[i];
        double usual = (double) booking->offer->price_minor * (double) (booking->item.count * booking->item.quantity);
        if (booking->creates && are_far_apart (usual, (double) booking->total_minor))
            plausibility_doubt_amount (
                job, booking->row, "Check these totals, which are far from the prices of their offers.");
        if (booking->creates && booking->total_minor > 0 && !booking->pays && !has_payments)
            report_warn (job, booking->row,
                "These bookings count as unpaid, because no column is read as a payment. If the guests have paid, for "
                "example to a portal, add a column \"paid\" with \"yes\".");
    }
    bool has_room = job_has (job, MEANING_ROOM) && job->columns[job->column_of[MEANING_ROOM]].answered;
    for (size_t column = 0; column < job->columns_count; column++) {
        enum meaning meaning = job->columns[column].meaning;
        check_business_names (job, column);
        if (is_unused (job, column) || (meaning == MEANING_GUEST && !job->columns[column].answered))
            check_other_offers (job, column, bookings, count);
        if (is_unused (job, column) && !job_has (job, MEANING_OFFER) && !job_has (job, MEANING_ROOM))
            check_overlaps (job, column, bookings, count);
        /* "Number" and "Name" may also be those of the room. */
        if (!has_room && !job->columns[column].answered &&
            (meaning == MEANING_IGNORE || meaning == MEANING_REFERENCE || meaning == MEANING_GUEST))
            check_rooms (job, column, bookings, count);
    }
    check_references (job, bookings, count);
    if (count > 0)
        check_guest_numbers (job, bookings[0].row);
    check_price_period (job, bookings, count);
    plausibility_check_ignored (job);
}
