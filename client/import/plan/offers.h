/* The import of offers. Rows become entries, one for each offer; each entry becomes a request, and words for the
 * preview. What the file does not say stays as it is. */
#ifndef MAITRE_IMPORT_OFFERS_H
#define MAITRE_IMPORT_OFFERS_H

#include <stdio.h>

#include "client/formats/prices.h"
#include "client/import/plan/job.h"
#include "schemas/zone/zone.h"

#define SIZE_OPTION "Size"

struct offers_entry {
    const struct sheet_row *row;   /* the first one */
    const struct sheet_row **rows; /* several if each is one room, or one size */
    size_t rows_count;
    const struct sheet_row *section_row; /* it may name the sizes; or NULL */
    struct business *business;
    const char *name, *section; /* the section may be "" */
    const struct offer *have;   /* NULL: it is new */
    struct put_offer_request want;
    char currency[4];
    struct bytes clear[2];  /* the fields that `want` removes */
    struct new_unit *units; /* the rooms to add */
    size_t units_count;
    bool puts; /* `want` differs from `have` */
    bool refused;
    json_t *change; /* in the report, or NULL */
    unsigned id_attempts;
    bool id_is_taken;
    bool has_known_rooms; /* the offer with its id has some of its rooms already */
};

static inline uint32_t offers_bucket_s (const struct put_offer_request *want)
{
    return zone_bucket_s (want->bucket_kind, want->slot_minutes);
}

static inline struct prices_terms offers_terms (const struct offers_entry *entry)
{
    uint32_t bucket_s = offers_bucket_s (&entry->want);
    return (struct prices_terms){
        bucket_s, entry->business->zone, entry->currency, zone_phase_s (bucket_s, entry->want.start_minute)};
}

/* ---- offers_rows.c */

size_t offers_gather (struct job *job, struct offers_entry **entries);
/* The first price column that the row fills, or NO_COLUMN. */
size_t offers_price_column (const struct job *job, const struct sheet_row *row);

/* ---- offers_prices.c */

/* Leaves one amount in each price cell, or the prices of sizes. False if the row is asked about or reported. */
bool offers_settle_prices (struct job *job, struct offers_entry *entry);
/* 0 for the lowest price of the list. No two have the same rank. */
unsigned offers_price_rank (const struct job *job, const struct amount_list *list, unsigned index);
/* Refuses a price "per hour" for an offer that is booked by the night, and the reverse. */
bool offers_check_period (struct job *job, const struct offers_entry *entry, size_t column);

/* ---- offers_names.c */

/* The same for all entries with one provider and name. */
const char *offers_key (struct job *job, const struct offers_entry *entry);
/* The same for "6" and "6.00"; "" for a row without a price. */
const char *offers_price_key (struct job *job, const struct sheet_row *row);
/* Whether the text could be added to a name. */
bool offers_is_detail (const char *text);
/* Whether two rows have one price, but differ in another that is not read, such as that of a side dish. */
bool offers_are_variants (struct job *job, const struct sheet_row *a, const struct sheet_row *b);
/* Asks what tells two rows with one room type apart, where no column has room numbers. False if nothing could. */
bool offers_ask_about_namesakes (struct job *job, const struct sheet_row *first, const struct sheet_row *row);
void offers_tell_apart (struct job *job, struct offers_entry *rows, size_t count);

/* ---- offers_numbers.c: both give dishes that still share a name the value of a column */

void offers_name_by_answer (struct job *job, struct offers_entry *rows, size_t count);
void offers_name_by_number (struct job *job, struct offers_entry *rows, size_t count);

/* ---- offers_types.c */

/* Gives each row with a room the name of its offer. */
void offers_name_rooms (struct job *job, struct offers_entry *rows, size_t count);

/* ---- offers_choices.c */

/* Whether the text is a list of names with amounts, such as "Small 2.49 • Large 4.99". */
bool offers_lists_choices (const char *text);
/* Whether a text has an amount with a sign of this currency, or one such as "+1.50". */
bool offers_mentions_price (const char *text, const char *currency);
/* Makes options of such a list. False if it cannot; then it has changed and reported nothing. */
bool offers_read_choices (struct job *job, struct offers_entry *entry, const char *text);

/* ---- offers_texts.c */

/* After offers_gather, which may find a better use for these columns. */
void offers_find_description_parts (struct job *job);
void offers_read_description_parts (struct job *job, struct offers_entry *entry);
/* False if the cell does not fit; a note says so. */
bool offers_add_to_description (
    struct job *job, struct offers_entry *entry, const struct sheet_row *row, size_t column);
/* Whether this is the offer's description, but for added parts. */
bool offers_has_description (const struct offer *offer, const char *text);
void offers_note_unused_prices (struct job *job, const char *currency);

/* ---- offers_tax.c */

bool offers_read_tax_rate (struct job *job, struct offers_entry *entry);
/* The rate in a heading such as "VAT (19%)". */
bool offers_heading_tax_rate (const struct job *job, size_t column, uint64_t *rate);

/* ---- offers_read.c */

/* Fills entry->want. False after a problem or a question. */
bool offers_read (struct job *job, struct offers_entry *entry);

bool offers_check_name (struct job *job, const struct offers_entry *entry);
uint64_t offers_usual_kind (uint64_t provider_kind);
bool offers_enum_value (const struct codec_enum *names, const char *text, uint64_t *value);
bool offers_is_state_name (const char *text);
/* Also reads "yes", "available", "sold out" and the like. */
bool offers_state (const char *text, uint64_t *state);

/* ---- offers_dish.c, offers_room.c: after the price */

bool offers_read_dish (struct job *job, struct offers_entry *entry);
/* It replaces an option of that name and keeps the others, and the allergens that its choices state. */
void offers_put_option (struct job *job, struct put_offer_request *want, struct offer_option *option);
/* The same for choices with full prices. The dish costs as much as the cheapest, and the others add the difference. */
void offers_put_sizes (struct job *job, struct offers_entry *entry, struct offer_option *sizes);
/* Whether the row or the heading names `count` sizes for the prices in one cell. */
bool offers_find_size_names (
    struct job *job, const struct sheet_row *row, size_t column, unsigned count, const char *names[AMOUNT_LIST_MAX]);
bool offers_read_rate_plans (struct job *job, struct offers_entry *entry);
/* Whether the first of the rooms in a cell is a range such as "101-110". */
bool offers_starts_with_range (const char *cell);
/* `seen` has the rooms of earlier entries. */
bool offers_read_rooms (struct job *job, struct offers_entry *entry, json_t *seen);

/* ---- offers_words.c */

/* What is new or differs; "" if nothing does. It sets entry->puts. */
const char *offers_describe (struct job *job, struct offers_entry *entry);

/* ---- offers_write.c */

/* Gives a new offer its id, or the next one if that is taken. */
void offers_next_id (struct job *job, struct offers_entry *entry);
void offers_write (struct job *job, struct offers_entry *entries, size_t count);

#endif
