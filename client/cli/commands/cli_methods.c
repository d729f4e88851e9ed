/* maitre methods: the list of the methods, and the fields of one method or message. */
#include <string.h>
#include <strings.h>

#include "client/cli/arguments/option_help.h"
#include "client/cli/commands/cli_verbs.h"
#include "client/cli/output/output.h"
#include "client/formats/text.h"
#include "schemas/generated/field_docs.h"
#include "schemas/generated/methods.h"

#define TEXT_INDENT 6

static json_t *method_json (const struct method *method)
{
    static const char *const classes[] = {"write", "read", "local", "system-read", "system-write", "fanout"};
    return json_pack ("{s:s, s:i, s:s, s:s, s:s, s:s}", "name", method->name, "number", (int) method->number, "class",
        classes[method->class], "request", method->request->name, "reply", method->reply->name, "routed_by",
        method->route_path);
}

static bool is_of_service (const struct method *method, const char *service)
{
    return strncasecmp (method->name, service, strlen (service)) == 0 && method->name[strlen (service)] == '.';
}

/* `service` may be NULL for all. */
static int list_methods (const struct cli *cli, const char *service)
{
    json_t *rows = json_array ();
    for (size_t i = 0; i < METHOD_COUNT; i++)
        if (service == NULL || is_of_service (&methods[i], service))
            json_array_append_new (rows, method_json (&methods[i]));
    json_t *object = json_pack ("{s:o}", "methods", rows);
    if (cli->json) {
        cli_print_json (object);
    } else {
        cli_print_people (object);
        json_decref (object);
    }
    return CLI_OK;
}

/* ---- fields */

static const char *type_name (const struct codec_field *field)
{
    static const char *const kinds[] = {[CODEC_UINT] = "uint",
        [CODEC_INT] = "int",
        [CODEC_BOOL] = "bool",
        [CODEC_BYTES] = "bytes",
        [CODEC_TEXT] = "text",
        [CODEC_ID] = "id",
        [CODEC_ENUM] = "enum"};
    return field->kind == CODEC_MAP ? field->type->name : kinds[field->kind];
}

/* The range of a number, or the length of a text. NULL for other kinds. */
static const char *bounds (const struct codec_field *field)
{
    const bool is_bounded = field->kind == CODEC_INT || field->kind == CODEC_BYTES || field->kind == CODEC_TEXT ||
                            (field->kind == CODEC_UINT && (field->min > 0 || field->max < UINT64_MAX));
    return is_bounded ? field->expected + strlen ("must be ") : NULL;
}

static json_t *field_json (const struct codec_field *field)
{
    json_t *values = field->kind == CODEC_ENUM ? json_array () : NULL;
    for (size_t i = 0; values != NULL && i < field->enumeration->count; i++)
        json_array_append_new (values, json_string (field->enumeration->values[i].name));
    return json_pack ("{s:s, s:i, s:s, s:b, s:b, s:s*, s:o*, s:s*}", "name", field->name, "key", (int) field->key,
        "type", type_name (field), "list", field->array, "required", !field->optional, "bounds", bounds (field),
        "values", values, "description", field_doc (field));
}

static json_t *fields_json (const struct codec_type *type)
{
    json_t *fields = json_array ();
    for (uint32_t i = 0; i < type->field_count; i++)
        if (type->fields[i].only != CODEC_STORED_ONLY)
            json_array_append_new (fields, field_json (&type->fields[i]));
    return fields;
}

static void print_field (const struct codec_field *field)
{
    struct text_pieces pieces;
    FILE *line = text_begin (&pieces);
    fprintf (line, "%s: %s%s%s", field->name, field->optional ? "optional " : "", field->array ? "list of " : "",
        type_name (field));
    if (bounds (field) != NULL)
        fprintf (line, " (%s)", bounds (field));
    for (size_t i = 0; field->kind == CODEC_ENUM && i < field->enumeration->count; i++)
        fprintf (line, "%s%s%s", i == 0 ? " (" : ", ", field->enumeration->values[i].name,
            i + 1 == field->enumeration->count ? ")" : "");
    option_help_fold (stdout, &pieces, 2, TEXT_INDENT - 2);
    fputs (field_doc (field) != NULL ? field_doc (field) : "", text_begin (&pieces));
    option_help_fold (stdout, &pieces, TEXT_INDENT, TEXT_INDENT);
}

static void print_type (const char *heading, const struct codec_type *type)
{
    printf ("%s %s%s\n", heading, type->name, type->field_count == 0 ? " (no fields)" : "");
    for (uint32_t i = 0; i < type->field_count; i++)
        if (type->fields[i].only != CODEC_STORED_ONLY)
            print_field (&type->fields[i]);
}

/* ---- one method or message */

static int describe_method (const struct cli *cli, const struct method *method)
{
    json_t *object = method_json (method);
    if (cli->json) {
        json_object_set_new (object, "request_fields", fields_json (method->request));
        json_object_set_new (object, "reply_fields", fields_json (method->reply));
        cli_print_json (object);
        return CLI_OK;
    }
    printf ("%s: method %u, %s%s%s\n", method->name, (unsigned) method->number,
        json_string_value (json_object_get (object, "class")), method->route_path[0] != '\0' ? ", routed by " : "",
        method->route_path);
    json_decref (object);
    print_type ("\nRequest", method->request);
    print_type ("\nReply", method->reply);
    return CLI_OK;
}

static int describe_type (const struct cli *cli, const struct codec_type *type)
{
    if (cli->json)
        cli_print_json (json_pack ("{s:s, s:o}", "name", type->name, "fields", fields_json (type)));
    else
        print_type ("Message", type);
    return CLI_OK;
}

/* NOLINTNEXTLINE(misc-no-recursion): as deep as the schema */
static const struct codec_type *find_type (const struct codec_type *type, const char *name)
{
    const struct codec_type *found = strcmp (type->name, name) == 0 ? type : NULL;
    for (uint32_t i = 0; found == NULL && i < type->field_count; i++)
        if (type->fields[i].kind == CODEC_MAP && type->fields[i].only != CODEC_STORED_ONLY)
            found = find_type (type->fields[i].type, name);
    return found;
}

int cli_methods (struct cli *cli)
{
    if (cli->help && !cli->json)
        puts ("maitre methods [SERVICE]  list the methods for maitre call\n"
              "maitre methods NAME       describe the fields of a method or a message\n\n"
              "Example: maitre methods reserve.Create\n");
    if (cli->help || cli->argc == 0)
        return list_methods (cli, NULL);
    if (cli->argc > 1)
        return cli_complain (CLI_USAGE, "maitre methods takes one name; see maitre methods --help");
    for (const struct method *method = methods; method < methods + METHOD_COUNT; method++)
        if (is_of_service (method, cli->argv[0]))
            return list_methods (cli, cli->argv[0]);
    for (const struct method *method = methods; method < methods + METHOD_COUNT; method++) {
        if (strcasecmp (method->name, cli->argv[0]) == 0)
            return describe_method (cli, method);
        const struct codec_type *type = find_type (method->request, cli->argv[0]);
        type = type != NULL ? type : find_type (method->reply, cli->argv[0]);
        if (type != NULL)
            return describe_type (cli, type);
    }
    return cli_complain (CLI_USAGE, "there is no service, method or message %s; see maitre methods", cli->argv[0]);
}
