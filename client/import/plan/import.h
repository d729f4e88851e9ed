/* Imports offers or existing bookings from a spreadsheet. The command line and the gateway both call it.
 *
 * Module: client/import/plan (jansson, libmaitre). It blocks on the caller's handle and prints nothing. Thread safety:
 * imports with different handles share nothing. The thread needs a UTF-8 LC_CTYPE.
 *
 * Invariants
 *   1. Without `apply`, nothing is written. With it, nothing is written while a question is open, or while a row has a
 *      problem and `partial` is not set.
 *   2. Whatever is inferred or left out is in the report.
 *   3. What is there already is not written again, so an import can be repeated, also after it was interrupted.
 *      Offers are recognised by name, or by their rooms. New offers and bookings have ids that follow from their
 *      rows, so imports of one file at the same time double nothing either.
 *
 * The report is the schema ImportReport of the gateway's OpenAPI description.
 */
#ifndef MAITRE_IMPORT_IMPORT_H
#define MAITRE_IMPORT_IMPORT_H

#include <jansson.h>
#include <maitre.h>
#include <stdatomic.h>

#include "client/import/cells/heading.h"
#include "client/import/sheet/sheet.h"

#define IMPORT_ANSWERS_MAX 256

/* The texts are as the user gave them; NULL: not given. */
struct import_options {
    enum heading_table table;
    const char *provider; /* its name or id */
    bool confined;        /* rows of other providers are left out */
    const char *currency, *dates, *decimal, *encoding, *sheet, *kind;
    const char *prices;   /* what several prices for one offer mean: sizes, lowest, highest, separate or skip */
    const char *outliers; /* "keep": amounts that are far from the others raise no question */
    const char *only;     /* "HEADING=VALUE": the other rows are left out */
    const char *vat;      /* of offers that have no rate, here or in the file */
    const char *columns[IMPORT_ANSWERS_MAX];  /* "HEADING=MEANING", or "#3=MEANING" for the third column */
    const char *offers[IMPORT_ANSWERS_MAX];   /* "NAME IN THE FILE=OFFER" */
    const char *statuses[IMPORT_ANSWERS_MAX]; /* "VALUE IN THE FILE=MEANING" */
    size_t columns_count, offers_count, statuses_count;
    bool partial;     /* import the other rows although some have problems */
    bool attended;    /* a person answers, so a mere doubt is a question and not a warning */
    bool names_flags; /* notes may name options of the command line */
    bool apply;
    const atomic_bool *stop; /* may be NULL; another thread sets it to end the import early */
};

enum import_outcome {
    IMPORT_REPORTED,
    IMPORT_BAD_OPTION, /* `error.message` says why, as with the next one */
    IMPORT_BAD_FILE,
    IMPORT_FAILED, /* a call has failed with `error`; the report says how much was done before */
};

struct import_result {
    enum import_outcome outcome;
    json_t *report;     /* never NULL; the caller releases it */
    bool has_namesakes; /* some problems are sound rows that share a name, which `partial` would lose */
    struct maitre_error error;
};

void import_run (
    struct maitre *client, struct bytes file, const struct import_options *options, struct import_result *result);

#endif
