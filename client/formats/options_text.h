/* A dish's options in words: "Size: Small, Large 3.00; Extras 0-3: Cheese 1.00 [milk], Ham 1.50 gone".
 *
 * Module: client/formats. Thread safety: no state.
 */
#ifndef MAITRE_OPTIONS_TEXT_H
#define MAITRE_OPTIONS_TEXT_H

#include <jansson.h>
#include <stdio.h>

#include "schemas/generated/catalog.h"

#define OPTIONS_TEXT_WHY_SIZE 200

/* The options of an offer as JSON; NULL with the reason, a sentence that begins with the part that is wrong. Without numbers exactly one is to be chosen. */
json_t *options_text_read (const char *text, const char *currency, char why[OPTIONS_TEXT_WHY_SIZE]);

/* Writes options so that options_text_read gives them back: in words, or as JSON if a name would be misread. It leaves out
 * the day on which a choice is sold out. */
void options_text_write (FILE *out, const struct offer_option *options, size_t count, const char *currency);

/* For people only: surcharges have a plus sign. */
void options_text_show (FILE *out, const struct offer_option *options, size_t count, const char *currency);

#endif
