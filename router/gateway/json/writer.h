/* Takes a JSON value piece by piece, and makes either its text or a tree of jansson's from it. The text is many times
 * faster to make, and is what json_dumps with JSON_COMPACT makes from the tree. The tree is for callers that change or
 * convert the value.
 *
 * Thread safety: a writer belongs to one thread.
 *
 * The caller's duties
 *  1. Each value in an object follows its name, and no name is given twice.
 *  2. Names and texts are valid UTF-8.
 *  3. At most WRITER_DEPTH_MAX objects and arrays are open at once, and all are ended before the result is taken.
 */
#ifndef MAITRED_ROUTER_GATEWAY_JSON_WRITER_H
#define MAITRED_ROUTER_GATEWAY_JSON_WRITER_H

#include <jansson.h>

#include "schemas/runtime/codec.h"

#define WRITER_DEPTH_MAX (2 * CODEC_DEPTH_MAX + 1) /* each map with an array in it, whose elements may be sets */

enum writer_form { WRITER_TEXT, WRITER_TREE };

struct writer {
    enum writer_form form;
    bool failed;           /* there was no memory */
    bool continues;        /* writer_continue_object */
    char *text, *at, *end; /* each value is followed by a comma, which the end of its object or array replaces */
    json_t *root, *open[WRITER_DEPTH_MAX];
    size_t depth;
    struct bytes name; /* of the next value in a tree; borrowed */
};

void writer_init (struct writer *writer, enum writer_form form);
void writer_close (struct writer *writer);

/* The result, borrowed until the writer is closed. Its data is NULL if there was no memory. */
struct bytes writer_result_text (const struct writer *writer);
/* The result as a new reference, or NULL if there was no memory. */
json_t *writer_result_tree (const struct writer *writer);

void writer_begin_object (struct writer *writer);
void writer_end_object (struct writer *writer);
/* The next object becomes a part of the one that has just ended. Precondition: that one has members, and is in a text. */
void writer_continue_object (struct writer *writer);
void writer_begin_array (struct writer *writer);
void writer_end_array (struct writer *writer);

/* A word has no character that JSON escapes: it is a name from the schema, an id, a date or the like. */
void writer_name_word (struct writer *writer, struct bytes word);
void writer_name (struct writer *writer, struct bytes name);

void writer_word (struct writer *writer, const char *word);
void writer_string (struct writer *writer, struct bytes text);
void writer_integer (struct writer *writer, int64_t number);
void writer_boolean (struct writer *writer, bool value);

/* Writes a whole tree. Precondition: the writer makes a text. */
void writer_json (struct writer *writer, json_t *value);

#endif
