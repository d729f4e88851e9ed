/* Lists for spreadsheets (RFC 4180): a row for each element, a column for each plain field. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"

/* What a spreadsheet would take for a formula, also in full width, is a text with an apostrophe in front. */
static bool is_formula (const char *text)
{
    static const char *const starts[] = {
        "=", "+", "-", "@", "\t", "\r", "\n", "\xef\xbc\x9d", "\xef\xbc\x8b", "\xef\xbc\x8d", "\xef\xbc\xa0"};
    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        if (strncmp (text, starts[i], strlen (starts[i])) == 0)
            return true;
    }
    return false;
}

static void write_text (FILE *out, const char *text)
{
    fputc ('"', out);
    if (is_formula (text))
        fputc ('\'', out);
    for (; *text != '\0'; text++) {
        if (*text == '"')
            fputc ('"', out);
        fputc (*text, out);
    }
    fputc ('"', out);
}

/* Maps and arrays of maps stay JSON; words in an array are joined. */
static void write_cell (FILE *out, const json_t *value)
{
    if (value == NULL)
        return;
    if (json_is_string (value)) {
        write_text (out, json_string_value (value));
        return;
    }
    char *text = json_dumps (value, JSON_COMPACT | JSON_ENCODE_ANY);
    if (json_is_number (value) || json_is_boolean (value))
        fputs (text != NULL ? text : "", out);
    else
        write_text (out, text != NULL ? text : "");
    free (text);
}

void csv_answer (struct exchange *exchange, const json_t *rows)
{
    const struct web_route *route = exchange->route;
    uint32_t index;
    char *text = NULL;
    size_t len = 0, row;
    const json_t *value;
    FILE *out = open_memstream (&text, &len);
    const struct codec_field *field = fields_find (route->reply->codec, route->result, &index);
    const struct web_type *type = field != NULL ? route->reply->fields[index].type : NULL;
    if (out == NULL || type == NULL) {
        problem_answer (exchange, MHD_HTTP_NOT_FOUND, "NO_ROUTE", NULL, "this is no list");
        return;
    }
    for (uint32_t i = 0; i < type->codec->field_count; i++)
        fprintf (out, "%s%s", i > 0 ? "," : "", type->fields[i].name);
    fputs ("\r\n", out);
    json_array_foreach (rows, row, value)
    {
        for (uint32_t i = 0; i < type->codec->field_count; i++) {
            if (i > 0)
                fputc (',', out);
            write_cell (out, json_object_get (value, type->fields[i].name));
        }
        fputs ("\r\n", out);
    }
    fclose (out);
    answer_bytes (exchange, MHD_HTTP_OK, "text/csv; charset=utf-8", text, len);
    free (text);
}
