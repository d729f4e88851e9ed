/* One import, as the files of this folder share it. Everything lives in its pool or its report. */
#ifndef MAITRE_IMPORT_JOB_H
#define MAITRE_IMPORT_JOB_H

#include "client/import/cells/amount.h"
#include "client/import/plan/import.h"
#include "schemas/formats/date.h"
#include "schemas/generated/methods.h"

#define NO_COLUMN SIZE_MAX
#define COLUMNS_SAMPLE_ROWS 500  /* whose values show what a column is */
#define UNDECIDED_CURRENCY "XXX" /* while the question is open, so that the other questions are found too */

struct column {
    const char *heading; /* "" if it has none */
    const char *title;   /* how messages and answers name it: the heading, or "#3" */
    enum meaning meaning;
    enum heading_fit fit;
    bool answered;
    bool is_doubted;         /* a warning or question names it already */
    const char *reason;      /* why it has this meaning, if the heading alone does not say; or NULL */
    struct amount sign;      /* the currency that its heading names */
    enum meaning suggestion; /* another meaning that its values would fit, or MEANING_IGNORE */
};

struct business {
    struct id id;
    const char *name;
    uint64_t kind;
    const struct time_zone *zone;
    uint64_t today;
    char currency[4]; /* that all its offers have, or "" */
    const struct offer **offers;
    size_t offers_count;
    const struct unit **units;
    size_t units_count;
    json_t *offers_by_name, *units_by_name;
};

/* The answer about several prices for one offer. */
enum several_prices { PRICES_UNDECIDED, PRICES_SIZES, PRICES_LOWEST, PRICES_HIGHEST, PRICES_SEPARATE, PRICES_SKIP };

/* A system whose list of bookings is recognised by its headings. The texts are lists of words.h. */
struct export_format {
    const char *name;
    const char *signature[3];       /* the file has a heading of each list */
    const char *headings[MEANINGS]; /* where the dictionary is not enough; the first that the file has counts */
    const char *doubtful;           /* headings that are asked about */
    bool is_prepaid;                /* the portal collects all money */
    bool has_instalments;           /* a long stay has a row for each payout */
    bool omits_extras;              /* from its totals */
};

struct job {
    struct maitre *client;
    const struct import_options *options;
    struct import_result *result;
    struct pool pool;
    json_t *report, *maps, *entries, *asked;

    struct sheet sheet;
    const struct sheet_row *headings; /* NULL: the file has none */
    const struct sheet_row *rows;     /* below the headings */
    size_t rows_count;
    bool has_marks;
    size_t marks; /* the column that says which rows are sections */
    struct column *columns;
    size_t columns_count;
    size_t column_of[MEANINGS];         /* the first one with each meaning, or NO_COLUMN */
    const struct export_format *format; /* of bookings; it has no name if none was recognised */
    json_t *statuses;                   /* see statuses.c */

    char currency[4];   /* of the option */
    struct amount sign; /* the first currency in the file's amounts */
    enum date_order dates;
    enum money_point point;
    bool has_mixed_marks; /* the file has both "1,790" and "4.000" */
    bool reads_thousands; /* either mark before three digits separates thousands, whatever `point` is */
    enum several_prices prices;
    uint64_t tax_rate;    /* of the option */
    uint64_t kind;        /* of new offers */
    size_t options_bytes; /* of the dishes so far */

    struct read_amount *amounts; /* see plausibility_amounts.c */
    size_t amounts_count;
    bool asks_about_fractions;
    json_t *amount_findings;
    size_t warnings_count; /* the first of the notes */

    struct business *home; /* the provider that the caller has named; NULL until it is needed */
    struct business **businesses;
    size_t businesses_count;
    json_t *businesses_by_name, *providers_by_name;
    size_t distinct_providers; /* in the provider column: 0, 1, or 2 for more */
};

static inline bool job_goes_on (const struct job *job)
{
    return job->result->outcome == IMPORT_REPORTED;
}

static inline bool job_has (const struct job *job, enum meaning meaning)
{
    return job->column_of[meaning] != NO_COLUMN;
}

/* ---- report.c */

void report_init (struct job *job);
void report_close (struct job *job);

/* Ends the import. Returns false. */
bool report_refuse (struct job *job, enum import_outcome outcome, const char *message);

/* Adds a text to "notes", "skipped", "problems" or "unfit". Rows with the same text share an entry. `row` may be NULL. */
void report_add (struct job *job, const char *list, const struct sheet_row *row, const char *text);
/* A note that stands before the ordinary ones. */
void report_warn (struct job *job, const struct sheet_row *row, const char *text);
enum doubt {
    DOUBT_SLIGHT,  /* a warning */
    DOUBT_SERIOUS, /* a question for a person, and a warning for a script, whose file may be right */
    DOUBT_GRAVE,   /* the reading is very probably wrong: a question that also stops a script */
};
/* Asks about a finished plan, or warns and returns NULL. If the file is imported already, it only warns. */
json_t *report_doubt (
    struct job *job, enum doubt doubt, const struct sheet_row *row, const char *finding, const char *question);
/* A problem that quotes the cell; `why` continues the sentence. Returns false. */
bool report_cell (struct job *job, const struct sheet_row *row, size_t column, const char *why);
/* Returns the question's choices, or NULL if it has been asked. */
json_t *report_ask (struct job *job, const char *question);
void report_choice (json_t *choices, const char *label, const char *option, const char *value);
/* `words` is NULL for a row that changes nothing. Otherwise it returns the entry, which the report owns. */
json_t *report_change (struct job *job, const struct sheet_row *row, const char *offer, const struct id *id,
    bool is_new, const char *words);
void report_count (struct job *job, const char *counter);
bool report_has (const struct job *job, const char *list);
/* Invariant 1 of import.h. It records that the import has begun. */
bool report_begin_writing (struct job *job);

/* The beginning of a long text, for a message. */
const char *report_clip (struct job *job, const char *text);

/* A map from texts to indexes, which lives as long as the job. */
json_t *map_new (struct job *job);
/* SIZE_MAX if the key is not there. */
size_t map_get (const json_t *map, const char *key);
void map_set (json_t *map, const char *key, size_t index);
/* The text without capitals and surplus spaces, as a key. */
const char *map_key (struct job *job, const char *text);

/* ---- calls.c: a failure ends the import with IMPORT_FAILED */

/* The decoded reply, which the caller frees; NULL after a failure. */
void *calls_ask (struct job *job, uint32_t method, const void *request);
/* The same for the body of a successful reply. */
void *calls_decode (struct job *job, uint32_t method, const struct maitre_reply *reply);

/* Makes up to `count` calls, several at a time. `request` returns the request of one, or NULL if it needs none.
 * `reply` gets successes, and refusals that concern only that one request. */
struct calls_batch {
    uint32_t method;
    size_t count, window;
    const void *(*request) (void *user, size_t index);
    void (*reply) (void *user, size_t index, const struct maitre_reply *reply);
    void *user;
};
void calls_run (struct job *job, const struct calls_batch *batch);

/* ---- business.c */

/* The provider that the caller has named, or the only one, or the first in the file. NULL ends the import. */
struct business *business_usual (struct job *job);
/* The provider of a row. NULL if the row has been reported, or the import has ended. */
struct business *business_of (struct job *job, const struct sheet_row *row);
/* Whether the text names a provider for which this import may write. */
bool business_is_known (struct job *job, const char *name);
/* NULL if there is none. Of several offers with one name, the one in `section` is preferred. */
const struct offer *business_offer (
    struct job *job, const struct business *business, const char *name, const char *section);
const struct offer *business_offer_by_id (const struct business *business, const struct id *id);
const struct unit *business_unit (struct job *job, struct business *business, const char *name);

/* ---- columns.c, columns_settle.c */

/* For sheet_options. */
int columns_score (const struct sheet_row *row, void *job);
/* Finds the headings, and reads them and the answers. False ends the import. */
bool columns_read (struct job *job);
/* The column that an option names by its heading, or as "#3". NO_COLUMN ends the import. */
size_t columns_find (struct job *job, const char *name);
/* Decides what the headings leave open, or asks. */
void columns_settle (struct job *job, const struct business *usual);
/* True if a column has this meaning, or gets it now by its values. Otherwise it asks, or ends the import. */
bool columns_require (struct job *job, enum meaning meaning);
/* Whether the values alone show that the file has prices. */
bool columns_show_prices (const struct job *job);
/* Whether "Which column has ...?" has been asked. */
bool columns_is_asked (struct job *job, enum meaning meaning);
void columns_set (struct job *job, size_t column, enum meaning meaning, const char *reason);
void columns_choice (struct job *job, json_t *choices, size_t column, enum meaning meaning, const char *label);
void columns_report (struct job *job);

/* Whether more than half of the column's values pass the test. */
bool columns_mostly (const struct job *job, size_t column, bool (*test) (const char *text));
bool columns_any (const struct job *job, size_t column, bool (*test) (const char *text));
bool columns_are_copies (const struct job *job, const size_t *columns, size_t count);
/* Of several columns with names, keeps the one that an earlier import has used. Returns how many are left. */
size_t columns_keep_known_names (struct job *job, size_t *columns, size_t count);
/* The number of different values, up to `most`. */
size_t columns_distinct (const struct job *job, size_t column, size_t most);
/* Whether it counts 1, 2, 3 ... */
bool columns_numbers_rows (const struct job *job, size_t column);
/* Finds a column that says which rows of a menu are sections, and the sizes that these rows name. */
void columns_settle_marks (struct job *job);
bool columns_marks_section (const struct job *job, const struct sheet_row *row);
/* Whether it has whole numbers from `least` on, each larger than the one above. *first is the first of them. */
bool columns_ascends (const struct job *job, size_t column, uint64_t least, bool by_one, uint64_t *first);
bool columns_is_words (const char *text);
bool columns_is_amount (const char *text);
/* One amount, or several. */
bool columns_is_price (const char *text);
bool columns_is_flag (const char *text);
bool columns_is_count (const char *text);
bool columns_is_date (const char *text);
/* Whether it is unlikely to equal a name by chance, as "2" or "A" may. */
bool columns_is_distinctive (const char *text);
/* If most values are rooms of the business, the first row with one. Otherwise NULL. */
const struct sheet_row *columns_find_own_room (struct job *job, size_t column);
/* An amount with a currency. */
bool columns_has_sign (const char *text);

/* ---- exports.c, columns_ignored.c: for bookings */

/* Before columns_settle. Sets `format`, and the meanings that follow from it. */
void exports_recognise (struct job *job);
/* Asks about each ignored column that seems to have money, names or dates. */
void columns_ask_ignored (struct job *job);

/* ---- selection.c */

/* After columns_read. Keeps the rows that the option `only` selects. False ends the import. */
bool selection_apply (struct job *job);
/* Asks which rows are meant if the file is about several unknown businesses. True if it has asked. */
bool selection_ask (struct job *job);

/* ---- totals.c */

/* The word that alone makes the row a total, or NULL. */
const char *totals_word (const struct job *job, const struct sheet_row *row);
/* Reports and removes the rows that are sums by their form, and the titles between bookings. The titles between offers
 * stay, because they may be sections. */
void totals_skip (struct job *job);

/* ---- surplus.c */

/* After columns_read. Joins the cells of texts that needed quotes, where only one reading fits. */
void surplus_join (struct job *job);

/* ---- columns_infer.c, in the order in which they are called */

void columns_infer_type (struct job *job);
void columns_infer_allergens (struct job *job);
void columns_infer_name (struct job *job);
void columns_infer_size (struct job *job);
void columns_infer_room (struct job *job);
void columns_infer_section (struct job *job);
void columns_infer_texts (struct job *job);
/* It may ask one question. */
void columns_infer_numbers (struct job *job);
/* What an ignored column could be used for, or MEANING_IGNORE. */
enum meaning columns_suggest (const struct job *job, size_t column);
/* The columns that may have the name, or the price. They return their number. */
size_t columns_name_candidates (const struct job *job, size_t candidates[SHEET_COLUMNS_MAX]);
size_t columns_price_candidates (const struct job *job, size_t candidates[SHEET_COLUMNS_MAX]);

/* ---- columns_people.c */

/* Whether the names of the rooms leave no doubt that the column says how many people fit. */
bool columns_counts_people (struct job *job, size_t column);
/* Whether its heading says that it names who is in each room. */
bool columns_has_occupants (const struct job *job, size_t column);

/* ---- cell.c: those that return false have reported a problem, or asked */

/* "" if there is no such column, or the cell has only a placeholder such as "n/a". */
const char *cell_at (const struct sheet_row *row, size_t column);
const char *cell_of (const struct job *job, const struct sheet_row *row, enum meaning meaning);
bool cell_says (const struct job *job, const struct sheet_row *row, enum meaning meaning);
bool cell_refuse (struct job *job, const struct sheet_row *row, enum meaning meaning, const char *why);

/* Learns from all rows how the file writes room numbers, amounts and dates. */
void cell_study (struct job *job);
/* The decimal separator with which to read this number. */
enum money_point cell_point (const struct job *job, const char *digits);
/* An amount in minor units, only for comparisons: it neither asks nor reports. 0 if the text is no amount. */
uint64_t cell_magnitude (const struct job *job, const char *text, const char *currency);
/* The text of a row that has nothing else, or NULL. */
const char *cell_only_text (const struct sheet_row *row);
/* False for a row that repeats the headings, sums the others up, or has its cells in the wrong columns. */
bool cell_row_has_data (struct job *job, const struct sheet_row *row, bool may_be_total);

bool cell_text (
    struct job *job, const struct sheet_row *row, enum meaning meaning, size_t bytes_max, struct bytes *out);
bool cell_count (
    struct job *job, const struct sheet_row *row, enum meaning meaning, uint64_t min, uint64_t max, uint64_t *out);
bool cell_date (struct job *job, const struct sheet_row *row, enum meaning meaning, struct date *out);
/* `currency` comes in as that of the offer, or "", and goes out as that of the amount. */
bool cell_money (struct job *job, const struct sheet_row *row, size_t column, const struct business *business,
    char currency[4], uint64_t *minor);
/* The same for a part of the cell. */
bool cell_money_part (struct job *job, const struct sheet_row *row, size_t column, const char *text,
    const struct business *business, char currency[4], uint64_t *minor);
/* The same for an amount that must be in this currency. */
bool cell_money_in (struct job *job, const struct sheet_row *row, size_t column, const char *currency, uint64_t *minor);

/* ---- offers.c, bookings.c */

void offers_import (struct job *job);
void bookings_import (struct job *job);

#endif
