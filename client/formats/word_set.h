/* Sets of an enumeration's values in words, such as the allergens "milk, eggs". The empty set is "none".
 *
 * Module: client/formats. Thread safety: no state.
 */
#ifndef MAITRE_WORD_SET_H
#define MAITRE_WORD_SET_H

#include <stdio.h>

#include "schemas/runtime/codec.h"

/* The enumeration whose values a request's field is a set of, or NULL. */
const struct codec_enum *word_set_of (const struct codec_field *field);

/* Words are separated by commas, semicolons or spaces, and capitals do not count. False for an unknown word, and for a
 * text without any. */
bool word_set_read (const struct codec_enum *words, const char *text, uint64_t *set);

void word_set_write (FILE *out, const struct codec_enum *words, uint64_t set, const char *between);

/* "must be none, or some of a, b, c" */
#define WORD_SET_WHY_SIZE 200
const char *word_set_why (const struct codec_enum *words, char out[WORD_SET_WHY_SIZE]);

#endif
