/* Lists for spreadsheets (RFC 4180): a row for each element, a column for each plain field. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/resource.h"
#include "schemas/formats/formula.h"

#define CELL_WORK 200
#define REPORT_COLUMNS_FIXED_AT 6 /* the cluster version: accountants import these files by their columns */

static void write_text (FILE *out, const char *text)
{
    budget_spend (strlen (text) * BUDGET_PRINTED_BYTE);
    fputc ('"', out);
    if (formula_begins (bytes_text (text)))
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

/* ---- reports, which people read: amounts are in whole units of their currency, and shares in percent */

/* The length of a column's title, which is the field's name without its unit. */
static size_t title_len (const char *name)
{
    size_t len = strlen (name), unit_len = strlen ("_minor");
    return len > unit_len && strcmp (name + len - unit_len, "_minor") == 0 ? len - unit_len : len;
}

static void write_decimal (FILE *out, json_int_t number, json_int_t decimals)
{
    unsigned long long size = number < 0 ? 0 - (unsigned long long) number : (unsigned long long) number, unit = 1;
    for (json_int_t i = 0; i < decimals; i++)
        unit *= 10;
    fprintf (out, "%s%llu", number < 0 ? "-" : "", size / unit);
    if (decimals > 0)
        fprintf (out, ".%0*llu", (int) decimals, size % unit);
}

static void write_report_cell (FILE *out, const json_t *row, const char *name)
{
    const json_t *value = json_object_get (row, name);
    if (value == NULL && strcmp (name, "day") == 0)
        write_text (out, "total");
    else if (value != NULL && title_len (name) < strlen (name))
        write_decimal (out, json_integer_value (value), json_integer_value (json_object_get (row, "decimals")));
    else if (value != NULL && (strcmp (name, "occupancy") == 0 || strcmp (name, "tax_rate") == 0))
        write_decimal (out, json_integer_value (value), 2);
    else
        write_cell (out, value);
}

/* With no row, it writes the titles. */
static void write_row (FILE *out, const struct web_type *type, const json_t *row, bool is_report)
{
    for (uint32_t i = 0; i < type->codec->field_count; i++) {
        const char *name = type->fields[i].name;
        if (is_report && (strcmp (name, "decimals") == 0 || strcmp (name, "offer") == 0))
            continue; /* neither is a report's first field */
        if (is_report && type->codec->fields[i].rules >= REPORT_COLUMNS_FIXED_AT)
            continue;
        budget_spend (CELL_WORK);
        if (i > 0)
            fputc (',', out);
        if (row == NULL)
            fwrite (name, 1, is_report ? title_len (name) : strlen (name), out);
        else if (is_report)
            write_report_cell (out, row, name);
        else
            write_cell (out, json_object_get (row, name));
    }
    fputs ("\r\n", out);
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
    bool is_report = resource_is_report (route);
    if (is_report)
        fputs ("\xef\xbb\xbf", out); /* the byte order mark tells Excel that this is UTF-8 */
    write_row (out, type, NULL, is_report);
    json_array_foreach (rows, row, value)
    {
        write_row (out, type, value, is_report);
    }
    fclose (out);
    answer_bytes (exchange, MHD_HTTP_OK, "text/csv; charset=utf-8", text, len);
    free (text);
}
