/* Reads UTF-8 text one character at a time. Thread safety: no state. */
#ifndef MAITRED_SCHEMAS_FORMATS_TEXT_SCAN_H
#define MAITRED_SCHEMAS_FORMATS_TEXT_SCAN_H

#include <stdint.h>

/* Returns the code point at *at and moves past it. For invalid UTF-8 it returns -1 and moves by one byte. */
int32_t text_next (const char **at);

/* True for white space, including the no-break and zero-width spaces that spreadsheets write. */
bool text_is_space (int32_t c);
void text_skip_spaces (const char **at);

#endif
