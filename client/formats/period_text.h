/* Weekly periods in words: "tue thu 18:00-19:30 from 5 Jan 2027 until 30 Mar 2027".
 *
 * Module: client/formats, pure except for the stream. Thread safety: no state.
 */
#ifndef MAITRE_PERIOD_TEXT_H
#define MAITRE_PERIOD_TEXT_H

#include <stdio.h>

#include "schemas/generated/schedule.h"

/* Each of these takes its part from the start of the text. False, with nothing changed, if it is not there. */

/* Adds "fri" or "Friday" to the set. */
bool period_text_take_weekday (const char **text, uint64_t *days);
/* "18:00-01:00". An end that is not after the start is on the next day. */
bool period_text_take_times (const char **text, uint64_t *from_minute, uint64_t *to_minute);

/* Only the times are required. */
bool period_text_read (const char *text, struct weekly_period *period);

void period_text_write_times (FILE *out, uint64_t from_minute, uint64_t to_minute);
void period_text_write (FILE *out, const struct weekly_period *period);

#endif
