/* The lists of bookings that other systems export, and what their headings mean there. */
#include "client/import/cells/words.h"
#include "client/import/plan/statuses.h"

static const struct export_format formats[] = {
    {.name = "Beds24",
        .signature = {"firstnight", "lastnight checkout", "referer masterid roomid bookid apiref timeentered"},
        .headings = {[MEANING_ARRIVAL] = "firstnight",
            [MEANING_GUEST] = "fullname name guestname lastname",
            [MEANING_REFERENCE] = "ref bookid number",
            [MEANING_STATE] = "status",
            [MEANING_TOTAL] = "price",
            [MEANING_UNITS] = "roomqty quantity",
            [MEANING_ADULTS] = "adult numadult",
            [MEANING_CHILDREN] = "child numchild"},
        .doubtful = "deposit"},
    {.name = "Booking.com",
        .signature = {"booknumber reservationnumber", "bookedby bookername guestnames", "price totalpayment"},
        .headings = {[MEANING_TOTAL] = "price totalpayment", [MEANING_REFERENCE] = "booknumber reservationnumber"}},
    {.name = "Airbnb's transactions",
        .signature = {"type", "listing", "grossearnings paidout"},
        .headings = {[MEANING_ROW_TYPE] = "type",
            [MEANING_OFFER] = "listing",
            [MEANING_ARRIVAL] = "startdate",
            [MEANING_REFERENCE] = "confirmationcode",
            [MEANING_TOTAL] = "grossearnings amount"},
        .is_prepaid = true,
        .has_instalments = true},
    {.name = "Airbnb's reservations",
        .signature = {"confirmationcode", "listing", "earnings"},
        .headings = {[MEANING_TELEPHONE] = "contact"},
        .is_prepaid = true},
    {.name = "Cloudbeds",
        .signature = {"accommodationtotal", "grandtotal", "amountpaid balancedue"},
        .headings = {[MEANING_IGNORE] = "deposit accommodationtotal state",
            [MEANING_GUEST] = "name",
            [MEANING_REFERENCE] = "reservationnumber",
            [MEANING_STATE] = "status",
            [MEANING_TOTAL] = "grandtotal"}},
    {.name = "maitred", .signature = {"due", "booked", "id"}, .omits_extras = true},
    {.name = NULL},
};

/* The column with the earliest heading of the list, or NO_COLUMN. */
static size_t find_heading (const struct job *job, const char *list)
{
    char key[WORDS_SIZE];
    for (; list != NULL && *list != '\0'; list += strspn (list, " ")) {
        size_t len = strcspn (list, " ");
        for (size_t i = 0; i < job->columns_count; i++)
            if (words_have (words_key (job->columns[i].heading, key), list, len))
                return i;
        list += len;
    }
    return NO_COLUMN;
}

static bool has_signature (const struct job *job, const struct export_format *format)
{
    for (size_t i = 0; i < sizeof format->signature / sizeof *format->signature; i++)
        if (find_heading (job, format->signature[i]) == NO_COLUMN)
            return false;
    return true;
}

/* An answer outranks the format. */
static void give_meaning (struct job *job, enum meaning meaning)
{
    size_t chosen = find_heading (job, job->format->headings[meaning]);
    if (chosen == NO_COLUMN || job->columns[chosen].answered)
        return;
    for (size_t i = 0; i < job->columns_count; i++)
        if (job->columns[i].meaning == meaning && !job->columns[i].answered)
            columns_set (job, i, MEANING_IGNORE, NULL);
    columns_set (job, chosen, meaning, NULL);
}

static bool is_in (const char *list, const char *heading)
{
    return list != NULL && words_match (list, heading);
}

void exports_recognise (struct job *job)
{
    const struct export_format *format = formats;
    while (format->name != NULL && !has_signature (job, format))
        format++;
    job->format = format;
    for (size_t i = 0; i < job->columns_count; i++) {
        const char *heading = job->columns[i].heading;
        if (job->columns[i].answered)
            continue;
        if (is_in (format->headings[MEANING_IGNORE], heading) || is_in (format->doubtful, heading))
            columns_set (job, i, MEANING_IGNORE, NULL);
        else if (is_in ("type typ tipo art", heading) && columns_any (job, i, statuses_names_booking))
            columns_set (job, i, MEANING_ROW_TYPE, "it calls some rows bookings");
    }
    for (enum meaning meaning = MEANING_IGNORE + 1; meaning < MEANINGS; meaning++)
        give_meaning (job, meaning);
    if (format->name != NULL)
        report_add (job, "notes", NULL,
            pool_format (&job->pool, "The file is read as an export of %s.%s", format->name,
                format->is_prepaid ? " Its guests pay the portal, so the stays count as paid." : ""));
}
