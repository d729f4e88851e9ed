/* A file's bytes as UTF-8, whatever they were saved in.
 *
 * Room: client/cli/tables (iconv).
 */
#ifndef MAITRE_DECODE_H
#define MAITRE_DECODE_H

#include <stddef.h>

/* Reads the file; the text is NUL-terminated, on the heap, its length in *len. encoding NULL: a byte-order mark, UTF-16 without one, UTF-8, else
 * Windows-1252, which a note on standard error says with an example. NULL after a complaint. */
char *decode_file (const char *path, const char *encoding, size_t *len);

#endif
