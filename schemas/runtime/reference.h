/* A booking's reference: six letters and digits that can be read over the telephone.
 *
 * Room: schemas/runtime, pure. It is the end of the id in Crockford's base 32, which has no I, L, O and U: nothing is stored, and every
 * booking has one. In a hotel with 10,000 bookings one in 100,000 references means two of them.
 */
#ifndef MAITRED_SCHEMAS_RUNTIME_REFERENCE_H
#define MAITRED_SCHEMAS_RUNTIME_REFERENCE_H

#include "schemas/runtime/bytes.h"
#include "schemas/runtime/ids.h"

#define REFERENCE_LEN 6

void reference_write (const struct id *id, char out[REFERENCE_LEN + 1]);

/* True when the word is the id's reference: capitals, spaces and hyphens do not count, O is read as 0, I and L as 1. */
bool reference_is (const struct id *id, struct bytes word);

/* The same reading of a word. False if it has another length. */
bool reference_read (struct bytes word, char out[REFERENCE_LEN]);

#endif
