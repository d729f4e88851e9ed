/* Other people's text on a terminal: names, notes and addresses as they were typed, with everything visible that would steer
 * the terminal, draw false rows or turn letters around.
 *
 * Room: client/formats, pure but for the stream. Needs a UTF-8 LC_CTYPE (main sets one) to know how wide a character looks.
 *
 * A control character becomes \n, \t, \r or \x1b, an invisible one or a mark of writing direction \u{202e}, a byte that is no
 * UTF-8 \xff, and so do accents from the fifth on one letter on, which would paint over other rows.
 */
#ifndef MAITRE_TEXT_H
#define MAITRE_TEXT_H

#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "schemas/formats/text_scan.h"

/* How many columns the visible form of the text takes. */
size_t text_width (const char *text);

/* The visible form on the heap. */
char *text_visible (const char *text);

/* Writes the visible form. */
void text_print (FILE *out, const char *text);

/* Writes as much of the visible form as fits into `width` columns, if wanted filled up with spaces, and moves *text behind it: to the next word
 * where there is one, and never into a character. */
void text_print_part (FILE *out, const char **text, size_t width, bool fill);

/* Writes the text, its lines folded at spaces to `width` columns; what goes on stands below where the line's last column began. */
void text_wrap (FILE *out, const char *text, size_t width);

/* The columns of the terminal that the stream goes to, or 0: it goes elsewhere. */
size_t text_columns (FILE *out);

/* Writes the visible form as a line of its own, folded where it goes to a terminal. */
void text_print_line (FILE *out, const char *text);

/* Whether a character must not reach a terminal as it is. */
bool text_is_hidden (uint32_t character);

/* Takes the spaces of every kind off both ends, in place; returns the text. */
char *text_trim (char *text);

/* Text in pieces: what is written to the stream until text_end, which returns it on the heap. Both always succeed: without memory the
 * program ends. */
struct text_pieces {
    FILE *out;
    char *text;
    size_t len;
};
FILE *text_begin (struct text_pieces *pieces);
char *text_end (struct text_pieces *pieces);

/* The text as it counts for a person who looks for it, on the heap: without capitals, with single spaces (of every kind) and none
 * around it. */
char *text_fold (const char *text);
/* Whether two texts count as the same; whether one has the other in it. */
bool text_same (const char *a, const char *b);
bool text_has (const char *text, const char *part);

#endif
