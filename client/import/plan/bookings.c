/* Imports existing bookings: reports the plan, then takes each step for all bookings before the next one. */
#include "client/import/plan/bookings.h"

#include <stdlib.h>

#include "client/formats/date_show.h"
#include "client/formats/text.h"
#include "client/import/plan/plausibility.h"
#include "client/import/plan/statuses.h"

#define WINDOW 64

enum step { STEP_CREATE, STEP_PAY, STEP_ASSIGN, STEP_PAST_CHECK_IN, STEP_CHECK_OUT, STEP_CHECK_IN };

struct writing {
    struct job *job;
    struct booking *bookings;
    enum step step;
    struct reserve_item item;
    struct bytes unit;
    union {
        struct reserve_create_request create;
        struct pay_create_request pay;
        struct units_assign_request assign;
        struct reserve_attend_request attend;
    } request;
};

const char *bookings_show_bucket (struct job *job, const struct booking *booking, uint64_t bucket)
{
    char text[DATE_TEXT_SIZE];
    uint32_t bucket_s = bookings_bucket_s (booking->offer);
    return pool_format (&job->pool, "%s",
        date_show_phased (
            booking->business->zone, bucket_s, zone_phase_s (bucket_s, booking->offer->start_minute), bucket, text));
}

void bookings_refuse (struct job *job, struct booking *booking, const char *why)
{
    booking->is_unfit = true;
    booking->creates = booking->assigns = booking->pays = booking->checks_in = booking->checks_out = false;
    report_add (job, "unfit", booking->row,
        booking->guest[0] != '\0' ? pool_format (&job->pool, "%s: %s", report_clip (job, booking->guest), why) : why);
}

static struct id id_beside (const struct booking *booking, const char *what)
{
    char name[ID_TEXT_LEN + 16];
    id_format (&booking->id, name);
    snprintf (name + ID_TEXT_LEN, sizeof name - ID_TEXT_LEN, "/%s", what);
    return bookings_derive_id (booking->business, name);
}

struct reserve_create_request bookings_request (const struct booking *booking, struct reserve_item *item)
{
    const struct contact *contact = &booking->contact;
    *item = booking->item;
    return (struct reserve_create_request){.reservation = booking->id,
        .mode = RESERVE_MODE_BOOK,
        .items = item,
        .items_count = 1,
        .has_customer = true,
        .customer = id_beside (booking, "guest"),
        .has_note = booking->note.len > 0,
        .note = booking->note,
        .has_contact = contact->has_name || contact->has_telephone || contact->has_email,
        .contact = *contact,
        .has_imported = true,
        .imported = true,
        .has_agreed_total_minor = booking->has_total,
        .agreed_total_minor = booking->total_minor - booking->extras_minor};
}

/* ---- the preview */

static const char *describe (struct job *job, const struct booking *booking)
{
    const struct reserve_item *item = &booking->item;
    char currency[4] = "", amount[MONEY_TEXT_SIZE];
    uint32_t bucket_s = bookings_bucket_s (booking->offer);
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    memcpy (currency, booking->offer->currency.data, 3);
    fprintf (out, "%s%s%s, ", booking->guest, booking->guest[0] != '\0' ? ", " : "",
        bookings_show_bucket (job, booking, item->first));
    if (bucket_s == ZONE_DAY_S)
        fprintf (out, "%llu night%s", (unsigned long long) item->count, item->count == 1 ? "" : "s");
    else
        fprintf (out, "%llu minutes", (unsigned long long) item->count * bucket_s / 60);
    if (booking->creates && item->quantity > 1)
        fprintf (out, ", %llu units", (unsigned long long) item->quantity);
    if (booking->creates && item->has_people)
        fprintf (out, ", %llu %s%s", (unsigned long long) item->people, item->has_adults ? "adult" : "guest",
            item->people == 1 ? "" : "s");
    if (booking->creates && booking->has_total)
        fprintf (out, ", %s", money_show (booking->total_minor, currency, amount));
    if (booking->pays)
        fprintf (out, ", %s paid", money_show (booking->paid_minor, currency, amount));
    if (booking->assigns)
        fprintf (out, ", room %.*s", (int) booking->unit->name.len, (const char *) booking->unit->name.data);
    if (booking->checks_in || booking->checks_out)
        fputs (booking->checks_out ? ", checked out" : ", checked in", out);
    return pool_adopt (&job->pool, text_end (&pieces));
}

static bool has_steps (const struct booking *booking)
{
    return booking->creates || booking->assigns || booking->pays || booking->checks_in || booking->checks_out;
}

static void report_bookings (struct job *job, const struct booking *bookings, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const struct booking *booking = &bookings[i];
        if (booking->is_unfit)
            continue;
        const char *offer = pool_copy (&job->pool, booking->offer->name.data, booking->offer->name.len);
        if (booking->stage == RESERVE_STAGE_CANCELLED)
            report_add (job, "skipped", booking->row, "cancelled, or a no-show");
        else
            report_change (job, booking->row, offer, &booking->id, booking->creates,
                has_steps (booking) ? describe (job, booking) : NULL);
        if (booking->creates && bookings_needs_earlier_start (booking))
            report_add (job, "notes", booking->row,
                "These stays begin before their offer's first day, which is moved back. Customers still cannot book "
                "the past.");
    }
}

/* ---- writing */

static void move_first_days (struct job *job, const struct booking *bookings, size_t count)
{
    json_t *earliest = map_new (job), *index;
    const char *key;
    for (size_t i = 0; i < count; i++) {
        char digits[ID_TEXT_LEN + 1];
        if (!bookings[i].creates || !bookings_needs_earlier_start (&bookings[i]))
            continue;
        id_format (&bookings[i].offer->offer, digits);
        size_t other = map_get (earliest, digits);
        if (other == SIZE_MAX || bookings[i].item.first < bookings[other].item.first)
            map_set (earliest, digits, i);
    }
    json_object_foreach (earliest, key, index)
    {
        const struct booking *booking = &bookings[json_integer_value (index)];
        struct patch_offer_request request = {
            .offer = booking->offer->offer, .has_first_bucket = true, .first_bucket = booking->item.first};
        free (calls_ask (job, METHOD_NUMBER_CATALOG_PATCH_OFFER, &request));
    }
}

static const void *step_request (void *user, size_t index)
{
    struct writing *writing = user;
    const struct booking *booking = &writing->bookings[index];
    switch (writing->step) {
    case STEP_CREATE:
        writing->request.create = bookings_request (booking, &writing->item);
        return booking->creates ? &writing->request : NULL;
    case STEP_PAY:
        writing->request.pay = (struct pay_create_request){.payment = id_beside (booking, "payment"),
            .about = booking->id,
            .way = PAY_WAY_DESK,
            .has_tender = true,
            .tender = PAY_TENDER_IMPORTED,
            /* A balance of 0 also covers the mandatory extras that are added to a nightly price. */
            .has_amount_minor = !booking->has_balance || booking->paid_minor != booking->total_minor,
            .amount_minor = booking->paid_minor};
        return booking->pays ? &writing->request : NULL;
    case STEP_ASSIGN:
        if (!booking->assigns)
            return NULL;
        writing->unit = booking->unit->name;
        writing->request.assign =
            (struct units_assign_request){.reservation = booking->id, .units = &writing->unit, .units_count = 1};
        return &writing->request;
    default:
        writing->request.attend = (struct reserve_attend_request){.reservation = booking->id};
        bool wanted = writing->step == STEP_CHECK_OUT
                          ? booking->checks_out
                          : booking->checks_in && booking->checks_out == (writing->step == STEP_PAST_CHECK_IN);
        return wanted ? &writing->request : NULL;
    }
}

static void step_reply (void *user, size_t index, const struct maitre_reply *reply)
{
    static const char *const failures[] = {[STEP_PAY] = "its payment was not recorded",
        [STEP_ASSIGN] = "it did not get its room",
        [STEP_PAST_CHECK_IN] = "it was not checked in",
        [STEP_CHECK_OUT] = "it was not checked out",
        [STEP_CHECK_IN] = "it was not checked in"};
    struct writing *writing = user;
    struct job *job = writing->job;
    struct booking *booking = &writing->bookings[index];
    bool *const flags[] = {&booking->creates, &booking->pays, &booking->assigns, &booking->checks_in,
        &booking->checks_out, &booking->checks_in};
    /* NO_STAY: it had ended before the offer got its named rooms. */
    bool fine =
        reply->status == MAITRE_OK || strcmp (reply->reason, "EXISTS") == 0 || strcmp (reply->reason, "NO_STAY") == 0;
    *flags[writing->step] = false;
    if (writing->step == STEP_ASSIGN && strcmp (reply->reason, "NO_STAY") == 0)
        report_add (job, "notes", booking->row, "The stay had ended before the rooms were added, so it has no room.");
    if (!fine && writing->step == STEP_CREATE) {
        bookings_refuse (job, booking, reply->message);
        return;
    }
    if (!fine)
        report_add (job, "unfit", booking->row,
            pool_format (&job->pool, "it is booked, but %s: %s", failures[writing->step], reply->message));
    if (!fine && writing->step == STEP_PAST_CHECK_IN)
        booking->checks_out = false;
    if (!has_steps (booking))
        report_count (job, "written");
}

static void take_step (struct writing *writing, enum step step, struct booking *bookings, size_t count)
{
    static const uint32_t numbers[] = {METHOD_NUMBER_RESERVE_CREATE, METHOD_NUMBER_PAY_CREATE,
        METHOD_NUMBER_UNITS_ASSIGN, METHOD_NUMBER_RESERVE_CHECK_IN, METHOD_NUMBER_RESERVE_CHECK_OUT,
        METHOD_NUMBER_RESERVE_CHECK_IN};
    writing->step = step;
    writing->bookings = bookings;
    calls_run (writing->job, &(struct calls_batch){numbers[step], count, WINDOW, step_request, step_reply, writing});
}

/* A stay that has begun is never moved for another one, so each must be in its room before the next is created. */
static void place_begun_stays (struct writing *writing, struct booking *bookings, size_t count)
{
    for (size_t i = 0; i < count && job_goes_on (writing->job); i++) {
        struct booking *booking = &bookings[i];
        if (!booking->assigns ||
            booking->item.first * bookings_bucket_s (booking->offer) / ZONE_DAY_S > booking->business->today)
            continue;
        take_step (writing, STEP_CREATE, booking, 1);
        take_step (writing, STEP_ASSIGN, booking, 1);
    }
}

static void write_bookings (struct job *job, struct booking *bookings, size_t count)
{
    struct writing writing = {.job = job};
    move_first_days (job, bookings, count);
    bookings_quote_rest (job, bookings, count);
    place_begun_stays (&writing, bookings, count);
    take_step (&writing, STEP_CREATE, bookings, count);
    take_step (&writing, STEP_PAY, bookings, count);
    take_step (&writing, STEP_ASSIGN, bookings, count);
    /* A named room takes the next guest only when the last one has left. */
    for (size_t i = 0; i < count && job_goes_on (job); i++) {
        if (!bookings[i].checks_out || bookings[i].offer->units == 0)
            continue;
        take_step (&writing, STEP_PAST_CHECK_IN, &bookings[i], 1);
        take_step (&writing, STEP_CHECK_OUT, &bookings[i], 1);
    }
    take_step (&writing, STEP_PAST_CHECK_IN, bookings, count);
    take_step (&writing, STEP_CHECK_OUT, bookings, count);
    take_step (&writing, STEP_CHECK_IN, bookings, count);
}

static bool has_columns (struct job *job)
{
    bool has_length =
        job_has (job, MEANING_NIGHTS) || job_has (job, MEANING_MINUTES) || job_has (job, MEANING_LAST_NIGHT);
    bool has_offer = job_has (job, MEANING_ROOM) || job->businesses[0]->offers_count == 1;
    return columns_require (job, MEANING_ARRIVAL) && (has_length || columns_require (job, MEANING_DEPARTURE)) &&
           (has_offer || columns_require (job, MEANING_OFFER));
}

void bookings_import (struct job *job)
{
    struct booking *bookings;
    if (!job_goes_on (job) || !statuses_open (job) || report_has (job, "questions") || !has_columns (job))
        return;
    columns_ask_ignored (job);
    if (report_has (job, "questions"))
        return;
    cell_study (job);
    size_t count = bookings_read (job, &bookings);
    if (report_has (job, "questions"))
        return;
    struct bookings_matching *matching = bookings_match (job, bookings, count);
    bookings_fit (job, bookings, count);
    bookings_match_rooms (matching);
    report_bookings (job, bookings, count);
    plausibility_check_bookings (job, bookings, count);
    if (report_begin_writing (job))
        write_bookings (job, bookings, count);
}
