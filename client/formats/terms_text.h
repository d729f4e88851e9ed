/* Deposits, cancellation steps and no-show fees in words: "30%", "GBP 20.00", "1 night", "14 days: 30%; 48 hours: 100%".
 *
 * Module: client/formats, pure.
 */
#ifndef MAITRE_CLI_FORMATS_TERMS_TEXT_H
#define MAITRE_CLI_FORMATS_TERMS_TEXT_H

#include <jansson.h>
#include <stdio.h>

#include "schemas/generated/terms.h"

/* Replaces the texts in a JSON object of terms by their values. Returns NULL, or what is wrong, as the end of a
 * sentence that begins with the name in *field. */
const char *terms_text_resolve (json_t *terms, const char *currency, const char **field);

/* A line for each field that the terms have. `unit` is "night", "hour" or "slot". */
void terms_text_write (
    FILE *out, const char *indent, const struct sale_terms *terms, const char *currency, const char *unit);

/* "2 days", "36 hours" or "90 minutes". */
void terms_text_write_minutes (FILE *out, uint64_t minutes);

#endif
