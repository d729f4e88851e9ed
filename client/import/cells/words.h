/* Compares what people write with lists of words, whatever its capitals, accents and punctuation.
 *
 * Module: client/import/cells (utf8proc). Thread safety: no state.
 *
 * A list has words with one space between them. They are written as keys: in small letters, without accents, and
 * with the words of a phrase joined ("Größe" is "grosse", "Room type" is "roomtype").
 */
#ifndef MAITRE_IMPORT_WORDS_H
#define MAITRE_IMPORT_WORDS_H

#include <stddef.h>

#define WORDS_SIZE 256

/* The keys of the text's words, with one space between them: "roomType (EUR)" gives "room type eur". A text that does
 * not fit gives "". Returns `out`. */
char *words_split (const char *text, char out[WORDS_SIZE]);
/* The same without the spaces. */
char *words_key (const char *text, char out[WORDS_SIZE]);

/* Whether the list has this key. */
bool words_have (const char *list, const char *key, size_t len);
/* Whether the list has the whole text. */
bool words_match (const char *list, const char *text);
/* Whether the list has one of the text's words. */
bool words_mention (const char *list, const char *text);

/* True for "yes", "x", "1" and the like; for "no", "-", "0" and the like. */
bool words_mean_yes (const char *text);
bool words_mean_no (const char *text);
/* True for an empty text and for what programs write in its place, such as "NULL" and "n/a". */
bool words_mean_nothing (const char *text);

#endif
