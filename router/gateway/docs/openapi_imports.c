/* The OpenAPI description of the routes that take a spreadsheet (api/imports.c), and of their report. */
#include <string.h>

#include "client/import/cells/heading.h"
#include "router/gateway/docs/openapi.h"

static json_t *typed (const char *type, const char *description)
{
    return json_pack ("{s:s, s:s*}", "type", type, "description", description);
}

static json_t *list_of (json_t *items, const char *description)
{
    return json_pack ("{s:s, s:o, s:s*}", "type", "array", "items", items, "description", description);
}

/* Takes the properties over. All are required, except for the names in `optional`. */
static json_t *object_of (json_t *properties, const char *optional)
{
    json_t *required = json_array (), *property;
    const char *name;
    json_object_foreach (properties, name, property)
    {
        if (strstr (optional, name) == NULL)
            json_array_append_new (required, json_string (name));
    }
    return json_pack ("{s:s, s:o, s:o}", "type", "object", "properties", properties, "required", required);
}

static json_t *reference (const char *part, const char *name)
{
    return json_pack ("{s:o}", "$ref", json_sprintf ("#/components/%s/%s", part, name));
}

static json_t *remarks (const char *description)
{
    return list_of (reference ("schemas", "ImportRemark"), description);
}

static json_t *choice_schema (void)
{
    return object_of (
        json_pack ("{s:o, s:o, s:o}", "label", typed ("string", NULL), "option",
            typed ("string", "The query parameter that gives this answer."), "value", typed ("string", "Its value.")),
        "");
}

static json_t *column_schema (void)
{
    return object_of (json_pack ("{s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "number", typed ("integer", "From 1."),
                          "heading", typed ("string", "Its heading, or #3 for a third column without one of its own."),
                          "meaning", typed ("string", "Absent while a question about it is open."), "label",
                          typed ("string", "The meaning, for people."), "reason",
                          typed ("string", "Why, if the heading alone does not say."), "example",
                          typed ("string", "Its first value."), "suggestion", choice_schema ()),
        "meaning reason suggestion");
}

static json_t *status_schema (void)
{
    return object_of (
        json_pack ("{s:o, s:o, s:o, s:o, s:o}", "heading", typed ("string", "Of its column."), "value",
            typed ("string", "As in the file."), "meaning", typed ("string", "Absent if it is not known."), "label",
            typed ("string", "The meaning, for people."), "choices", list_of (choice_schema (), "What it can mean.")),
        "meaning");
}

static json_t *question_schema (void)
{
    return object_of (
        json_pack ("{s:o, s:o}", "text", typed ("string", NULL), "choices", list_of (choice_schema (), NULL)), "");
}

static json_t *change_schema (void)
{
    return object_of (
        json_pack ("{s:o, s:o, s:o, s:o, s:o}", "line", typed ("integer", NULL), "offer",
            typed ("string", "The offer's name."), "id",
            typed ("string", "Of the offer or reservation. In a preview, that of a new offer is not final."), "new",
            typed ("boolean", NULL), "words", typed ("string", "What is new or differs, for people.")),
        "");
}

static json_t *report_schema (void)
{
    json_t *meaning = json_pack ("{s:o, s:o}", "name", typed ("string", NULL), "label", typed ("string", NULL));
    const struct {
        const char *name;
        json_t *schema;
    } fields[] = {
        {"new", typed ("integer", "How many offers or bookings are new.")},
        {"changed", typed ("integer", "How many are there, but differ or are incomplete.")},
        {"same", typed ("integer", "How many need nothing.")},
        {"applied", typed ("boolean", "False for a preview, with questions or problems, and without changes.")},
        {"written", typed ("integer", "How many of the changes were made.")},
        {"changes", list_of (change_schema (), NULL)},
        {"columns", list_of (column_schema (), "What each column was taken for.")},
        {"meanings", list_of (object_of (meaning, ""), "The meanings that a column can be given.")},
        {"statuses", list_of (status_schema (), "What each status in a list of bookings was taken for.")},
        {"sheets", list_of (typed ("string", NULL), "The visible sheets of an .xlsx file.")},
        {"questions", list_of (question_schema (), "Nothing is imported until all are answered.")},
        {"notes", remarks ("What looks implausible, and then what was inferred.")},
        {"skipped", remarks ("Rows that need no import, such as totals and cancelled bookings.")},
        {"problems", remarks ("Rows that cannot be read. Without `partial`, nothing is imported.")},
        {"unfit",
            remarks (
                "Rows that the cluster does not take, such as a booking for a full night. The others are imported.")},
    };
    json_t *properties = json_object ();
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++)
        json_object_set_new (properties, fields[i].name, fields[i].schema);
    return object_of (properties, "");
}

static void add_query (json_t *parameters, const char *name, json_t *schema)
{
    json_array_append_new (parameters,
        json_pack ("{s:s, s:s, s:b, s:o}", "name", name, "in", "query", "required", false, "schema", schema));
}

static json_t *either (const char *first, const char *second, const char *description)
{
    return json_pack ("{s:s, s:[s, s], s:s}", "type", "string", "enum", first, second, "description", description);
}

static json_t *parameters_of (enum heading_table table)
{
    char text[1024] = "HEADING=MEANING; may be repeated. The meanings:";
    for (size_t i = 0; i < MEANINGS; i++)
        if ((meanings[i].tables & table) != 0)
            snprintf (text + strlen (text), sizeof text - strlen (text), "%s %s", i > 0 ? "," : "", meanings[i].name);
    json_t *parameters = json_pack ("[{s:s, s:s, s:b, s:{s:s, s:s}}]", "name", "id", "in", "path", "required", true,
        "schema", "type", "string", "pattern", "^[0-9a-f]{32}$");
    add_query (parameters, "column", list_of (typed ("string", NULL), text));
    add_query (parameters, "currency", typed ("string", "The currency of prices without a sign, or with one like $."));
    add_query (parameters, "dates", either ("day-first", "month-first", "How to read 03/04/2027."));
    add_query (parameters, "decimal",
        json_pack ("{s:s, s:[s, s, s], s:s}", "type", "string", "enum", "point", "comma", "mixed", "description",
            "The decimal separator, which settles 1,250. With mixed, both 1,250 and 1.250 are thousands."));
    add_query (parameters, "outliers",
        json_pack ("{s:s, s:[s], s:s}", "type", "string", "enum", "keep", "description",
            "Do not ask about amounts that are far from the others."));
    add_query (
        parameters, "attended", typed ("boolean", "A person answers: ask about doubts that are otherwise only notes."));
    add_query (parameters, "encoding", typed ("string", "Of a CSV file that is not Unicode, such as windows-1250."));
    add_query (parameters, "sheet", typed ("string", "The sheet of an .xlsx file; default: the first."));
    add_query (parameters, "only", typed ("string", "HEADING=VALUE: import only the rows with this value."));
    add_query (parameters, "partial", typed ("boolean", "Import the other rows although some have problems."));
    if (table == HEADING_OFFERS)
        add_query (parameters, "prices",
            json_pack ("{s:s, s:[s, s, s, s, s], s:s}", "type", "string", "enum", "sizes", "lowest", "highest",
                "separate", "skip", "description", "How to read several prices for one offer, such as 6-12."));
    if (table == HEADING_OFFERS)
        add_query (parameters, "vat",
            typed ("string", "The VAT rate in percent of offers that have none, here or in the file; such as 19."));
    if (table == HEADING_OFFERS)
        add_query (parameters, "kind", typed ("string", "The kind of new offers; default: the provider's usual one."));
    else
        add_query (parameters, "offer",
            list_of (typed ("string", NULL), "NAME=OFFER: the offer that a name in the file means; may be repeated."));
    if (table == HEADING_BOOKINGS)
        add_query (parameters, "status",
            list_of (typed ("string", NULL),
                "VALUE=MEANING: what a status in the file means; may be repeated. The meanings: confirmed, checked_in, "
                "checked_out, cancelled; paid, unpaid; booking, other."));
    return parameters;
}

static json_t *file_body (void)
{
    json_t *file = json_pack ("{s:{s:s, s:s}}", "schema", "type", "string", "format", "binary");
    return json_pack ("{s:b, s:s, s:{s:O, s:O, s:o}}", "required", true, "description",
        "A CSV or .xlsx file of at most 8 MiB. Its content decides how it is read.", "content", "text/csv", file,
        "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", file, "application/octet-stream", file);
}

void openapi_add_imports (json_t *document)
{
    static const struct {
        const char *path, *name, *summary;
        enum heading_table table;
    } routes[] = {
        {"/v1/providers/{id}/imports/offers/preview", "preview_offers_import",
            "Shows what importing rooms or a menu from a spreadsheet would do, and what has to be answered first.",
            HEADING_OFFERS},
        {"/v1/providers/{id}/imports/offers", "import_offers",
            "Creates and updates offers from a spreadsheet. Repeating it doubles nothing. For the provider's owner.",
            HEADING_OFFERS},
        {"/v1/providers/{id}/imports/reservations/preview", "preview_reservations_import",
            "Shows which bookings of a spreadsheet would be made, and which do not fit.", HEADING_BOOKINGS},
        {"/v1/providers/{id}/imports/reservations", "import_reservations",
            "Brings in existing bookings from a spreadsheet, and sends no mail. Repeating it doubles nothing.",
            HEADING_BOOKINGS},
    };
    json_t *schemas = json_object_get (json_object_get (document, "components"), "schemas");
    json_object_set_new (schemas, "ImportRemark",
        object_of (
            json_pack ("{s:o, s:o}", "text", typed ("string", NULL), "lines",
                list_of (typed ("integer", NULL), "The lines of the file that it is about; none: the whole file.")),
            ""));
    json_object_set_new (schemas, "ImportReport", report_schema ());
    for (size_t i = 0; i < sizeof routes / sizeof *routes; i++) {
        json_t *operation =
            json_pack ("{s:s, s:s, s:[s], s:o, s:o}", "operationId", routes[i].name, "summary", routes[i].summary,
                "tags", "imports", "parameters", parameters_of (routes[i].table), "requestBody", file_body ());
        responses_add_plain (operation, reference ("schemas", "ImportReport"));
        json_object_set_new (
            json_object_get (document, "paths"), routes[i].path, json_pack ("{s:o}", "post", operation));
    }
}
