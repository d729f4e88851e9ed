/* Reads the other bookings that decide what a mail says: the dates of a series that the same call changed, and the
 * booking for which a hold asked for other dates. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

#define PART_LOOKS 10
#define PART_PAUSE_US 100000

static bool read_booking (struct run *run, const struct maitre_id *id, struct maitred_reserve_get_reply **found)
{
    struct maitred_reserve_get_request request = {.reservation = *id};
    return maitred_reserve_get (run->client, &request, NULL, found) == MAITRE_OK;
}

/* The state that a call at this time left it in; 0 if there was no such call. */
static unsigned state_at (const struct maitred_reservation *reservation, uint64_t at_ms)
{
    for (size_t i = reservation->history_count; i-- > 0;)
        if (reservation->history[i].at_ms == at_ms)
            return reservation->history[i].state;
    return 0;
}

/* Adds the dates that changed together with the mail's own booking, unless a later mail says what is true of them. */
static bool add_dates (
    struct run *run, const struct maitred_series_reply *series, uint64_t at_ms, struct mail_about *about)
{
    const struct maitred_reservation *own = about->reservation;
    struct mail_about *last = NULL;
    bool is_later = false;
    for (size_t i = 0; i < series->dates_count; i++) {
        struct maitred_reserve_get_reply *found = NULL;
        is_later = is_later || maitre_id_equal (&series->dates[i].reservation, &own->reservation);
        if (!is_later)
            continue;
        if (!read_booking (run, &series->dates[i].reservation, &found))
            return false;
        if (state_at (&found->reservation, at_ms) != state_at (own, at_ms) ||
            !mail_is_current (about->news, &found->reservation) || !mail_fits (&found->reservation)) {
            free (found);
            continue;
        }
        if (last != NULL)
            last->next_date = calloc (1, sizeof *last);
        last = last != NULL ? last->next_date : about;
        if (last == NULL) {
            free (found);
            return false;
        }
        last->news = about->news;
        last->date_reply = found;
        last->reservation = &found->reservation;
    }
    return true;
}

static bool has_items_of (const struct maitred_reservation *booking, const struct maitred_reservation *hold)
{
    bool found = true;
    for (size_t i = 0; found && i < hold->items_count; i++) {
        found = false;
        for (size_t k = 0; !found && k < booking->items_count; k++)
            found = maitre_id_equal (&booking->items[k].offer, &hold->items[i].offer) &&
                    booking->items[k].first == hold->items[i].first;
    }
    return found;
}

/* A move that takes the hold over has its own mail. Any other release declines the request, and cancels no booking. */
static bool explain_release (struct run *run, uint64_t at_ms, struct mail_about *about)
{
    struct maitred_reserve_get_reply *found = NULL;
    if (!read_booking (run, &about->reservation->replaces, &found))
        return false;
    bool moved = state_at (&found->reservation, at_ms) != 0 || has_items_of (&found->reservation, about->reservation);
    about->news = moved ? MAIL_NONE : MAIL_DECLINED;
    free (found);
    return true;
}

bool mail_related_find (struct run *run, const struct maitred_task *task, struct mail_about *about)
{
    struct maitred_series_get_request request = {.series = about->reservation->series};
    struct maitred_series_reply *series = NULL;
    struct id task_id, replaces;
    memcpy (task_id.b, task->task.b, sizeof task_id.b);
    memcpy (replaces.b, about->reservation->replaces.b, sizeof replaces.b);
    uint64_t at_ms = id_time_ms (&task_id); /* that of its event */
    if (!id_is_zero (&replaces)) {
        reference_write (&replaces, about->replaces);
        return about->news != MAIL_CANCELLED || explain_release (run, at_ms, about);
    }
    if (maitre_id_is_zero (&request.series) || about->news == MAIL_REMINDER ||
        state_at (about->reservation, at_ms) == 0)
        return true;
    bool answered =
        maitred_series_get (run->client, &request, NULL, &series) == MAITRE_OK && add_dates (run, series, at_ms, about);
    free (series);
    return answered;
}

void mail_related_free (struct mail_about *about)
{
    free (about->date_reply);
    for (struct mail_about *date = about->next_date, *next; date != NULL; date = next) {
        next = date->next_date;
        for (size_t i = 0; i < MAIL_ITEMS_MAX; i++) {
            free (date->offers[i]);
            free (date->others[i]);
        }
        free (date->date_reply);
        free (date);
    }
}

static uint64_t refunds_since (const struct maitred_payment *payment, uint64_t since_ms)
{
    uint64_t sum = 0;
    if (payment->step != NULL && payment->step->kind == MAITRED_PAY_STEP_KIND_REFUND)
        sum += payment->step->amount_minor;
    for (size_t i = 0; i < payment->steps_count; i++) {
        const struct maitred_pay_step *step = &payment->steps[i];
        if (step->kind == MAITRED_PAY_STEP_KIND_REFUND && step->result == MAITRED_PAY_RESULT_DONE &&
            step->since_ms >= since_ms)
            sum += step->amount_minor;
    }
    return sum;
}

static void add_refunds (struct mail_about *about, const struct maitred_pay_bill_reply *bill)
{
    const struct maitred_reservation *reservation = about->reservation;
    uint64_t since_ms = about->withdrawal != NULL ? about->withdrawal->at_ms
                                                  : reservation->history[reservation->history_count - 1].at_ms;
    for (size_t i = 0; i < bill->payments_count; i++)
        if (strcmp (bill->payments[i].currency, reservation->currency) == 0 &&
            (!mail_is_withdrawal (about) ||
                maitre_id_equal (&bill->payments[i].provider, &about->withdrawal->provider)))
            about->amount_minor += refunds_since (&bill->payments[i], since_ms);
}

/* A part is cancelled a moment after its whole. False if its refund is not known. */
static bool add_part_refunds (struct run *run, const struct maitre_id *part, struct mail_about *about)
{
    for (int i = 0; i < PART_LOOKS; i++) {
        struct maitred_pay_bill_reply *bill = NULL;
        if (maitred_pay_bill (run->client, &(struct maitred_pay_bill_request){.about = *part}, NULL, &bill) !=
            MAITRE_OK)
            return maitre_error (run->client)->status == MAITRE_NOT_FOUND;
        bool is_known = mail_is_withdrawal (about) || !bill->bill.open || bill->payments_count == 0;
        if (is_known)
            add_refunds (about, bill);
        free (bill);
        if (is_known)
            return true;
        usleep (PART_PAUSE_US);
    }
    return false;
}

/* What the cancellation or withdrawal refunds, whether that is done yet or not. A joint bill omits completed refunds,
 * so this reads each part's payments. No amount is named if one of them is unavailable. */
bool mail_related_find_refund (struct run *run, struct mail_about *about)
{
    struct maitred_pay_bill_request request = {.about = about->reservation->reservation};
    struct maitred_pay_bill_reply *bill = NULL;
    bool is_known = true;
    if (maitred_pay_bill (run->client, &request, NULL, &bill) != MAITRE_OK)
        return false;
    add_refunds (about, bill);
    for (size_t i = 0; is_known && i < bill->parts_count; i++)
        is_known = add_part_refunds (run, &bill->parts[i], about);
    if (!is_known)
        about->amount_minor = 0;
    free (bill);
    return about->next_date == NULL || mail_related_find_refund (run, about->next_date);
}

/* A part follows its whole a moment later, so this waits briefly until the bills add up. With posted charges, they
 * may never do so. */
void mail_related_find_due (struct run *run, struct maitred_reservation *reservation)
{
    struct maitred_pay_bill_request request = {.about = reservation->reservation, .has_joint = true, .joint = true};
    bool stands = reservation->state == MAITRE_CONFIRMED;
    uint64_t price_minor = reservation->fee_minor + (stands ? reservation->total_minor : 0);
    if (reservation->has_due_minor || price_minor == 0)
        return;
    for (int i = 0; i < PART_LOOKS; i++) {
        struct maitred_pay_bill_reply *bill = NULL;
        reservation->due_minor = 0;
        if (maitred_pay_bill (run->client, &request, NULL, &bill) != MAITRE_OK)
            return;
        bool adds_up = bill->bill.price_minor == price_minor;
        reservation->due_minor = bill->bill.due_minor;
        free (bill);
        if (adds_up)
            return;
        usleep (PART_PAUSE_US);
    }
}
