/* The job's `statuses` maps a column's meaning and a value to the answer about it. */
#include "client/import/plan/statuses.h"

#include "client/import/cells/words.h"

#define VALUES_MAX 50 /* of one column, that are listed and asked about */
#define VALUE_BYTES_MAX 200

static const struct {
    enum meaning column;
    const char *name, *label;
    const char *values, *words; /* whole values; words that decide it among others */
} statuses[ROW_UNKNOWN] = {
    [ROW_CONFIRMED] = {MEANING_STATE, "confirmed", "confirmed",
        "confirmed ok booked reserved new modified accepted guaranteed definite active upcoming paid unpaid "
        "bestatigt gebucht reserviert confirme confirmee confirmada confirmado confermata confermato bevestigd "
        "potwierdzona przyjeta nowa potvrzeno bekraftad",
        "arriving"},
    [ROW_CHECKED_IN] = {MEANING_STATE, "checked_in", "checked in",
        "checkedin checkin inhouse arrived seated currentlyhosting checkingouttoday eingecheckt angereist imhaus "
        "arrive zameldowany zameldowana",
        ""},
    [ROW_CHECKED_OUT] = {MEANING_STATE, "checked_out", "checked out",
        "checkedout checkout completed departed finished pastguest reviewguest awaitingguestreview ausgecheckt "
        "abgereist parti termine completada completata wymeldowany wymeldowana zakonczona",
        ""},
    [ROW_CANCELLED] = {MEANING_STATE, "cancelled", "cancelled or not booked: leave it out",
        "noshow nichterschienen declined rejected released expired left inquiry odrzucona",
        "cancelled canceled storniert storno annule annulee cancelada cancelado anulada cancellata cancellato "
        "annullata annullato geannuleerd anulowana avbokad zruseno"},
    [ROW_UNPAID] = {MEANING_PAYMENT_STATE, "unpaid", "still to pay",
        "unpaid notpaid due open outstanding payatproperty payathotel payonarrival unbezahlt nichtbezahlt offen "
        "impaye nonpaye nopagado nonpagato onbetaald nieoplacona",
        ""},
    [ROW_PAID] = {MEANING_PAYMENT_STATE, "paid", "paid in full",
        "paid paidonline fullypaid paidinfull bezahlt onlinebezahlt paye payeenligne pagado pagadoonline pagato "
        "pagatoonline pago betaald oplacona zaplacono",
        ""},
    [ROW_BOOKING] = {MEANING_ROW_TYPE, "booking", "a booking",
        "reservation booking buchung reservierung reserva prenotazione reservering rezerwacja", ""},
    [ROW_OTHER] = {MEANING_ROW_TYPE, "other", "no booking: leave it out", "passthroughtot",
        "payout fee adjustment resolution refund tax credit auszahlung versement"},
};

bool statuses_names_booking (const char *text)
{
    return words_match (statuses[ROW_BOOKING].values, text);
}

bool statuses_mentions_payment (const char *text)
{
    return words_mention (statuses[ROW_PAID].values, text);
}

static const char *key_of (struct job *job, enum meaning column, const char *text)
{
    return pool_format (&job->pool, "%d %s", (int) column, map_key (job, text));
}

enum row_status statuses_known (enum meaning column, const char *text)
{
    for (enum row_status i = 0; i < ROW_UNKNOWN; i++)
        if (statuses[i].column == column && (text[0] == '\0' || words_match (statuses[i].values, text)))
            return i;
    for (enum row_status i = ROW_UNKNOWN; i-- > 0;) /* "Cancelled before arriving" is cancelled */
        if (statuses[i].column == column && words_mention (statuses[i].words, text))
            return words_mention ("not nicht non no nie", text) ? ROW_UNKNOWN : i;
    return ROW_UNKNOWN;
}

enum row_status statuses_find (struct job *job, enum meaning column, const char *text)
{
    size_t answer = job->options->statuses_count > 0 && text[0] != '\0'
                        ? map_get (job->statuses, key_of (job, column, text))
                        : SIZE_MAX;
    return answer != SIZE_MAX ? (enum row_status) answer : statuses_known (column, text);
}

static void add_choices (struct job *job, json_t *choices, enum meaning column, const char *text)
{
    for (enum row_status i = 0; i < ROW_UNKNOWN; i++)
        if (statuses[i].column == column)
            report_choice (
                choices, statuses[i].label, "status", pool_format (&job->pool, "%s=%s", text, statuses[i].name));
}

enum row_status statuses_read (struct job *job, const struct sheet_row *row, enum meaning column)
{
    const char *text = cell_of (job, row, column);
    enum row_status status = statuses_find (job, column, text);
    if (status != ROW_UNKNOWN)
        return status;
    if (job->options->partial || strlen (text) > VALUE_BYTES_MAX || json_object_size (job->asked) >= VALUES_MAX) {
        cell_refuse (job, row, column,
            job->options->names_flags ? "is not a known status; say what it means with --status"
                                      : "is not a known status");
        return status;
    }
    json_t *choices = report_ask (job, pool_format (&job->pool, "What does \"%s\" in the column \"%s\" mean?", text,
                                           job->columns[job->column_of[column]].title));
    if (choices != NULL)
        add_choices (job, choices, column, text);
    return status;
}

static void list_values (struct job *job, enum meaning column)
{
    json_t *seen = map_new (job);
    for (size_t i = 0; i < job->rows_count && job_has (job, column); i++) {
        const char *text = cell_of (job, &job->rows[i], column), *title = job->columns[job->column_of[column]].title;
        if (text[0] == '\0' || strcmp (text, title) == 0 || map_get (seen, text) != SIZE_MAX)
            continue;
        if (json_object_size (seen) == VALUES_MAX || strlen (text) > VALUE_BYTES_MAX) {
            report_add (job, "notes", NULL,
                pool_format (&job->pool, "The values of \"%s\" are too many or too long to list them all.", title));
            return;
        }
        map_set (seen, text, i);
        enum row_status status = statuses_find (job, column, text);
        json_t *choices = json_array ();
        add_choices (job, choices, column, text);
        json_array_append_new (json_object_get (job->report, "statuses"),
            json_pack ("{s:s, s:s, s:s*, s:s, s:o}", "heading", title, "value", text, "meaning",
                status != ROW_UNKNOWN ? statuses[status].name : NULL, "label",
                status != ROW_UNKNOWN ? statuses[status].label : "not known", "choices", choices));
    }
}

static bool take_answer (struct job *job, const char *answer)
{
    char key[WORDS_SIZE];
    const char *equals = strrchr (answer, '=');
    for (enum row_status i = 0; i < ROW_UNKNOWN && equals != NULL && equals > answer; i++)
        if (words_match (words_key (statuses[i].name, key), equals + 1)) {
            const char *value = pool_copy (&job->pool, answer, (size_t) (equals - answer));
            map_set (job->statuses, key_of (job, statuses[i].column, value), i);
            return true;
        }
    return report_refuse (job, IMPORT_BAD_OPTION,
        pool_format (&job->pool,
            "\"%s\" does not say what a status means; write VALUE=MEANING with confirmed, checked_in, checked_out, "
            "cancelled, paid, unpaid, booking or other",
            report_clip (job, answer)));
}

bool statuses_open (struct job *job)
{
    job->statuses = map_new (job);
    for (size_t i = 0; i < job->options->statuses_count; i++)
        if (!take_answer (job, job->options->statuses[i]))
            return false;
    list_values (job, MEANING_ROW_TYPE);
    list_values (job, MEANING_STATE);
    list_values (job, MEANING_PAYMENT_STATE);
    return true;
}
