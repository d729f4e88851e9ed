#include "router/gateway/json/writer.h"

#include <stdlib.h>
#include <string.h>

#include "router/gateway/budget/budget.h"
#include "schemas/runtime/assert.h"

#define FIRST_BYTES 8192
#define ESCAPE_BYTES_MAX 6   /* \u001F */
#define INTEGER_BYTES_MAX 20 /* -9223372036854775808 */
#define REAL_BYTES_MAX 32

void writer_init (struct writer *writer, enum writer_form form)
{
    *writer = (struct writer){.form = form};
}

void writer_close (struct writer *writer)
{
    free (writer->text);
    json_decref (writer->root);
    writer_init (writer, writer->form);
}

struct bytes writer_result_text (const struct writer *writer)
{
    if (writer->failed || writer->text == NULL)
        return (struct bytes){0};
    return bytes_of (writer->text, (size_t) (writer->at - writer->text) - 1); /* without the last comma */
}

json_t *writer_result_tree (const struct writer *writer)
{
    return writer->failed ? NULL : json_incref (writer->root);
}

/* ---- a tree */

/* Takes the value over. */
static void tree_add (struct writer *writer, json_t *value)
{
    json_t *parent = writer->depth > 0 ? writer->open[writer->depth - 1] : NULL;
    const char *name = writer->name.len > 0 ? (const char *) writer->name.data : "";
    if (writer->failed || value == NULL) {
        json_decref (value);
        writer->failed = true;
    } else if (parent == NULL) {
        writer->root = value;
    } else if (json_is_array (parent)) {
        writer->failed = json_array_append_new (parent, value) != 0;
    } else {
        writer->failed = json_object_setn_new_nocheck (parent, name, writer->name.len, value) != 0;
    }
}

static void tree_begin (struct writer *writer, json_t *container)
{
    maitre_assert (writer->depth < WRITER_DEPTH_MAX);
    tree_add (writer, container);
    writer->open[writer->depth++] = writer->failed ? NULL : container;
}

/* ---- a text */

__attribute__ ((noinline)) static bool text_grow (struct writer *writer, size_t more)
{
    size_t len = (uintptr_t) writer->at - (uintptr_t) writer->text, size = 2 * len + more + FIRST_BYTES;
    char *grown = writer->failed ? NULL : malloc (size);
    writer->failed = grown == NULL;
    if (grown == NULL)
        return false;
    budget_copy (grown, writer->text, len);
    free (writer->text);
    writer->text = grown;
    writer->at = grown + len;
    writer->end = grown + size;
    return true;
}

static inline bool text_reserve (struct writer *writer, size_t more)
{
    budget_spend (BUDGET_VALUE + more / 4);
    return (uintptr_t) writer->end - (uintptr_t) writer->at >= more || text_grow (writer, more);
}

static void text_begin (struct writer *writer, char bracket)
{
    if (text_reserve (writer, 1))
        *writer->at++ = bracket;
}

static void text_end (struct writer *writer, char bracket)
{
    if (writer->failed || !text_reserve (writer, 2))
        return;
    char *at = writer->at - (writer->at[-1] == ',');
    *at++ = bracket;
    *at++ = ',';
    writer->at = at;
}

static inline void text_word (struct writer *writer, struct bytes word, char follows)
{
    size_t len = word.len;
    if (!text_reserve (writer, len + 3))
        return;
    char *at = writer->at;
    writer->at = at + len + 3;
    at[0] = at[len + 1] = '"';
    at[len + 2] = follows;
    if (len < 4 || len > 16) {
        memcpy (at + 1, word.data, len);
    } else if (len < 8) { /* two moves that overlap are much quicker than a call */
        memcpy (at + 1, word.data, 4);
        memcpy (at + 1 + len - 4, word.data + len - 4, 4);
    } else {
        memcpy (at + 1, word.data, 8);
        memcpy (at + 1 + len - 8, word.data + len - 8, 8);
    }
}

/* RFC 8259, section 7. */
static char *put_escape (char *at, uint8_t byte)
{
    static const char escaped[] = "\"\\\b\f\n\r\t", letters[] = "\"\\bfnrt";
    const char *found = memchr (escaped, byte, sizeof escaped - 1);
    *at++ = '\\';
    if (found != NULL) {
        *at++ = letters[found - escaped];
        return at;
    }
    *at++ = 'u';
    *at++ = '0';
    *at++ = '0';
    *at++ = (char) ('0' + byte / 16);
    *at++ = "0123456789ABCDEF"[byte % 16];
    return at;
}

static void text_string (struct writer *writer, struct bytes text, char follows)
{
    if (!text_reserve (writer, text.len * ESCAPE_BYTES_MAX + 3))
        return;
    char *at = writer->at;
    *at++ = '"';
    for (size_t i = 0; i < text.len; i++) {
        uint8_t byte = text.data[i];
        if (byte < ' ' || byte == '"' || byte == '\\')
            at = put_escape (at, byte);
        else
            *at++ = (char) byte;
    }
    *at++ = '"';
    *at++ = follows;
    writer->at = at;
}

static void text_integer (struct writer *writer, int64_t number)
{
    if (!text_reserve (writer, INTEGER_BYTES_MAX + 1))
        return;
    uint64_t rest = number < 0 ? 0 - (uint64_t) number : (uint64_t) number;
    char *at = writer->at;
    if (number < 0)
        *at++ = '-';
    for (uint64_t higher = rest; higher >= 10; higher /= 10)
        at++;
    at[1] = ',';
    writer->at = at + 2;
    do
        *at-- = (char) ('0' + rest % 10);
    while ((rest /= 10) != 0);
}

/* ---- either of them */

void writer_begin_object (struct writer *writer)
{
    if (writer->form == WRITER_TREE)
        tree_begin (writer, json_object ());
    else if (writer->continues)
        writer->continues = false;
    else
        text_begin (writer, '{');
}

void writer_continue_object (struct writer *writer)
{
    maitre_assert (writer->form == WRITER_TEXT);
    if (writer->failed)
        return;
    maitre_assert (writer->at[-2] == '}' && writer->at[-3] != '{');
    writer->at--;
    writer->at[-1] = ',';
    writer->continues = true;
}

void writer_end_object (struct writer *writer)
{
    if (writer->form == WRITER_TREE)
        writer->depth--;
    else
        text_end (writer, '}');
}

void writer_begin_array (struct writer *writer)
{
    if (writer->form == WRITER_TREE)
        tree_begin (writer, json_array ());
    else
        text_begin (writer, '[');
}

void writer_end_array (struct writer *writer)
{
    if (writer->form == WRITER_TREE)
        writer->depth--;
    else
        text_end (writer, ']');
}

void writer_name_word (struct writer *writer, struct bytes word)
{
    if (writer->form == WRITER_TREE)
        writer->name = word;
    else
        text_word (writer, word, ':');
}

void writer_name (struct writer *writer, struct bytes name)
{
    if (writer->form == WRITER_TREE)
        writer->name = name;
    else
        text_string (writer, name, ':');
}

void writer_word (struct writer *writer, const char *word)
{
    if (writer->form == WRITER_TREE)
        tree_add (writer, json_string_nocheck (word));
    else
        text_word (writer, bytes_text (word), ',');
}

void writer_string (struct writer *writer, struct bytes text)
{
    if (writer->form == WRITER_TREE)
        tree_add (writer, json_stringn_nocheck (text.len > 0 ? (const char *) text.data : "", text.len));
    else
        text_string (writer, text, ',');
}

void writer_integer (struct writer *writer, int64_t number)
{
    if (writer->form == WRITER_TREE)
        tree_add (writer, json_integer (number));
    else
        text_integer (writer, number);
}

void writer_boolean (struct writer *writer, bool value)
{
    struct bytes text = value ? BYTES_LITERAL ("true,") : BYTES_LITERAL ("false,");
    if (writer->form == WRITER_TREE)
        tree_add (writer, json_boolean (value));
    else if (text_reserve (writer, text.len))
        writer->at = mempcpy (writer->at, text.data, text.len);
}

/* ---- the text of a tree */

/* Real numbers and null are rare, and left to jansson. */
static void text_scalar (struct writer *writer, const json_t *value)
{
    if (!text_reserve (writer, REAL_BYTES_MAX + 1))
        return;
    size_t len = json_dumpb (value, writer->at, REAL_BYTES_MAX, JSON_ENCODE_ANY);
    if (len == 0 || len > REAL_BYTES_MAX) {
        writer->failed = true;
        return;
    }
    writer->at += len;
    *writer->at++ = ',';
}

void writer_json (struct writer *writer, json_t *value)
{
    maitre_assert (writer->form == WRITER_TEXT);
    if (json_is_object (value)) {
        writer_begin_object (writer);
        for (void *at = json_object_iter (value); at != NULL; at = json_object_iter_next (value, at)) {
            writer_name (writer, bytes_of (json_object_iter_key (at), json_object_iter_key_len (at)));
            writer_json (writer, json_object_iter_value (at));
        }
        writer_end_object (writer);
    } else if (json_is_array (value)) {
        writer_begin_array (writer);
        for (size_t i = 0; i < json_array_size (value); i++)
            writer_json (writer, json_array_get (value, i));
        writer_end_array (writer);
    } else if (json_is_string (value)) {
        writer_string (writer, bytes_of (json_string_value (value), json_string_length (value)));
    } else if (json_is_integer (value)) {
        writer_integer (writer, json_integer_value (value));
    } else if (json_is_boolean (value)) {
        writer_boolean (writer, json_is_true (value));
    } else {
        text_scalar (writer, value);
    }
}
