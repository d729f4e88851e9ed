/* What people write about dishes and orders: order numbers, local times, and a dish without a capacity.
 *
 * Module: client/cli/requests. Functions that return an int return the exit code.
 */
#ifndef MAITRE_ORDER_WORDS_H
#define MAITRE_ORDER_WORDS_H

#include "client/formats/json_value.h"
#include "client/cli/names/directory.h"

/* True for "17" and "#17". Longer runs of digits need the mark, as they may be the end of an id. */
bool order_words_is_number (const char *word, uint64_t *number);

/* The order of the home provider that has this number on that day; a negative day is today. */
int order_words_find (struct directory *directory, uint64_t number, long day, struct id *found);

/* Turns the times of a request, such as "19:30" or "2027-03-28 19:30", into milliseconds. Its ids are resolved already. */
int order_words_resolve_times (struct directory *directory, const struct codec_type *type, json_t *request);

/* Replaces the name of a dish in a refund by its line's position. Returns the exit code. */
int order_words_resolve_line (struct directory *directory, json_t *request);

/* PutOffer requires a capacity and a range. A new dish, or quota with daily stock, that gives none is one pool without
 * a limit. */
void order_words_complete_dish (json_t *request);

#endif
