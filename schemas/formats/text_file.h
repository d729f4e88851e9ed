/* Configuration, key and token files as editors save them: with or without a UTF-8 byte-order mark and CRLF line ends.
 *
 * Module: schemas/formats. It touches only its arguments. Thread safety: any thread.
 */
#ifndef MAITRED_SCHEMAS_FORMATS_TEXT_FILE_H
#define MAITRED_SCHEMAS_FORMATS_TEXT_FILE_H

#include <stdio.h>

/* Removes a leading mark and the CR of each CRLF, fills the freed bytes with zeros, and returns the new length. */
size_t text_file_normalize (char *text, size_t len);

/* Reads a line without a mark or its line end. At the end of the file, it returns false and an empty line. */
bool text_file_read_line (FILE *file, char *line, size_t size);

/* Skips the mark, for a parser that reads the stream itself. Returns `file`. */
FILE *text_file_skip_mark (FILE *file);

#endif
