/* A dish's choices in words: "Size: Small, Large 3.00; Extras 0-3: Cheese 1.00 [milk], Ham 1.50 gone", and what a customer takes of them:
 * "Pizza + Large + Cheese:2".
 *
 * Room: client/cli/requests.
 */
#ifndef MAITRE_CHOICES_H
#define MAITRE_CHOICES_H

#include "client/cli/names/directory.h"

#define CHOICES_WHY_SIZE 200

/* The options of an offer as JSON; NULL with the reason, a sentence that begins with the part that is wrong. Without numbers exactly one is to be chosen. */
json_t *choices_read (const char *text, const char *currency, char why[CHOICES_WHY_SIZE]);

/* Writes options so that choices_read gives them back: in words, or as JSON if a name would be misread. It leaves out
 * the day on which a choice is sold out. */
void choices_write (FILE *out, const struct offer_option *options, size_t count, const char *currency);

/* Takes the choices out of the name of an order line's offer, unless an offer has that whole name. Returns the exit code. */
int choices_split (struct directory *directory, json_t *line);

#endif
