/* What a row of a list of bookings costs, and how much of that is paid. */
#include "client/import/cells/words.h"
#include "client/import/plan/bookings.h"
#include "client/import/plan/statuses.h"

static bool read_amount (struct job *job, const struct booking *booking, enum meaning meaning, uint64_t *minor)
{
    char currency[4] = "";
    if (meaning != MEANING_NIGHTLY_PRICE && sheet_is_merged (booking->row, job->column_of[meaning]))
        return cell_refuse (job, booking->row, meaning, "is merged with the row above; give each row its share");
    memcpy (currency, booking->offer->currency.data, 3);
    return cell_money_in (job, booking->row, job->column_of[meaning], currency, minor);
}

static bool has_paid_amount (const struct job *job, const struct booking *booking)
{
    return columns_is_amount (cell_of (job, booking->row, MEANING_PAID));
}

static bool read_balance (struct job *job, struct booking *booking)
{
    uint64_t balance_minor = 0, paid_minor = 0;
    bool has_paid = has_paid_amount (job, booking);
    if (!read_amount (job, booking, MEANING_BALANCE, &balance_minor) ||
        (has_paid && !read_amount (job, booking, MEANING_PAID, &paid_minor)))
        return false;
    /* Together they are the total, extras included. */
    if (has_paid && !booking->includes_extras && paid_minor + balance_minor >= booking->total_minor &&
        paid_minor + balance_minor <= MINOR_UNITS_MAX) {
        booking->has_total = booking->includes_extras = true;
        booking->total_minor = paid_minor + balance_minor;
    }
    if (!booking->has_total || balance_minor > booking->total_minor)
        return cell_refuse (job, booking->row, MEANING_BALANCE,
            booking->has_total ? "is more than the price of the stay" : "needs the price of the stay beside it");
    booking->has_balance = true;
    booking->paid_minor = booking->total_minor - balance_minor;
    if (has_paid && paid_minor != booking->paid_minor)
        report_add (job, "notes", booking->row,
            "What was paid and the balance do not add up to the total. The total and the balance are kept.");
    return true;
}

/* ROW_PAID if the row says in words that nothing is left to pay. Beside an amount, "Partly paid" needs no question. */
static enum row_status read_payment_status (struct job *job, const struct booking *booking)
{
    const struct sheet_row *row = booking->row;
    const char *paid = cell_of (job, row, MEANING_PAID), *status = cell_of (job, row, MEANING_PAYMENT_STATE);
    if (paid[0] == '\0' && status[0] != '\0')
        return statuses_read (job, row, MEANING_PAYMENT_STATE);
    bool in_full =
        paid[0] == '\0'
            ? job->format->is_prepaid || (booking->has_total && words_match ("paid", cell_of (job, row, MEANING_STATE)))
            : statuses_find (job, MEANING_PAYMENT_STATE, status) == ROW_PAID ||
                  (!columns_is_amount (paid) &&
                      (words_mean_yes (paid) || statuses_find (job, MEANING_PAYMENT_STATE, paid) == ROW_PAID));
    return in_full ? ROW_PAID : ROW_UNPAID;
}

static bool read_paid (struct job *job, struct booking *booking)
{
    const struct sheet_row *row = booking->row;
    const char *paid = cell_of (job, row, MEANING_PAID);
    if (cell_says (job, row, MEANING_BALANCE))
        return read_balance (job, booking);
    enum row_status status = read_payment_status (job, booking);
    if (status == ROW_PAID && !booking->has_total) {
        report_add (job, "problems", row, "a stay that is paid in full needs its price beside it");
        return false;
    }
    if (status != ROW_UNPAID) {
        booking->has_balance = true;
        booking->paid_minor = booking->total_minor;
        return status == ROW_PAID;
    }
    if (words_mean_no (paid) ||
        (!columns_is_amount (paid) && statuses_find (job, MEANING_PAYMENT_STATE, paid) == ROW_UNPAID))
        return true;
    if (strcmp (paid, "1") == 0)
        return cell_refuse (
            job, row, MEANING_PAID, "may be an amount or mean yes; write yes or the amount with decimals");
    return read_amount (job, booking, MEANING_PAID, &booking->paid_minor) &&
           (!booking->has_total || booking->paid_minor <= booking->total_minor ||
               cell_refuse (job, row, MEANING_PAID, "is more than the price of the stay"));
}

static bool read_total (struct job *job, struct booking *booking)
{
    enum meaning meaning = cell_says (job, booking->row, MEANING_TOTAL) ? MEANING_TOTAL : MEANING_NIGHTLY_PRICE;
    uint64_t units = meaning == MEANING_TOTAL ? 1 : booking->item.count * booking->item.quantity;
    booking->has_total = cell_says (job, booking->row, meaning);
    booking->includes_extras = meaning == MEANING_TOTAL && !job->format->omits_extras;
    if (!booking->has_total && !cell_says (job, booking->row, MEANING_BALANCE))
        report_add (
            job, "notes", booking->row, "These bookings have no price in the file and get the offer's present price.");
    if (booking->has_total && !read_amount (job, booking, meaning, &booking->total_minor))
        return false;
    if (booking->total_minor > MINOR_UNITS_MAX / units)
        return cell_refuse (job, booking->row, meaning, "makes a total that is more than can be charged");
    booking->total_minor *= units;
    return true;
}

static bool is_new_amount (
    struct job *job, const struct booking *booking, json_t *seen, enum meaning meaning, uint64_t minor)
{
    char provider[ID_TEXT_LEN + 1];
    if (minor == 0 || !columns_is_amount (cell_of (job, booking->row, meaning)))
        return true;
    id_format (&booking->business->id, provider);
    const char *key = pool_format (
        &job->pool, "%s %d %llu %s", provider, (int) meaning, (unsigned long long) minor, booking->reference);
    bool is_new = map_get (seen, key) == SIZE_MAX;
    map_set (seen, key, 0);
    return is_new || cell_refuse (job, booking->row, meaning,
                         "is repeated for one reference, and may be for the whole booking; give each row its share and "
                         "a reference of its own, or choose another column as the reference");
}

/* Some systems repeat the amounts of a booking in each of its rows. Our own export, whose references are ids, does not. */
static bool has_own_amounts (struct job *job, const struct booking *booking, json_t *seen)
{
    struct id id;
    if (booking->reference[0] == '\0' || id_parse (bytes_text (booking->reference), &id) == STATUS_OK)
        return true;
    return is_new_amount (job, booking, seen, MEANING_TOTAL, booking->total_minor) &&
           (cell_says (job, booking->row, MEANING_PAID)
                   ? is_new_amount (job, booking, seen, MEANING_PAID, booking->paid_minor)
                   : is_new_amount (job, booking, seen, MEANING_BALANCE, booking->total_minor - booking->paid_minor));
}

bool bookings_read_money (struct job *job, struct booking *booking, json_t *seen)
{
    if (!read_total (job, booking) || !read_paid (job, booking))
        return false;
    booking->repeats_amount = !job->format->has_instalments && !has_own_amounts (job, booking, seen);
    return !booking->repeats_amount;
}

void bookings_take_extras (struct job *job, struct booking *booking, uint64_t extras_minor)
{
    uint64_t room_minor = booking->includes_extras ? booking->total_minor : 0;
    uint64_t added_minor = extras_minor > room_minor ? extras_minor - room_minor : 0;
    booking->extras_minor = extras_minor;
    booking->total_minor += added_minor;
    booking->paid_minor += booking->has_balance ? added_minor : 0;
    booking->pays = booking->paid_minor > 0;
    report_add (job, "notes", booking->row,
        added_minor == 0 ? "The total in the file is taken to include the offer's mandatory extras."
        : booking->includes_extras
            ? "The offer's mandatory extras cost more than the total in the file, so they become the total."
            : "The offer has mandatory extras, which are added to the price in the file.");
}
