/* The constants for reason codes in maitred.h. Their one source is the tables of client/manual/reference/reasons.md, so
 * a code that is
 * documented has a constant, and no other code has one.
 */
#include <string.h>

#include "schemas/codegen/model.h"

#define REASON_LEN_MAX 40 /* reason-text of common.cddl */

static bool begins_with (const char *line, const char *prefix)
{
    return strncmp (line, prefix, strlen (prefix)) == 0;
}

/* Adds the codes in the first cell of a row. A code that several tables list is defined once. */
static void add_row (const char *path, int number, const char *row, struct text *out)
{
    const char *at = row + 1;
    do {
        at += strspn (at, " ");
        size_t len = strspn (at, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_");
        const char *code = gen_copy (at, len);
        at += len + strspn (at + len, " ");
        if (len == 0 || len > REASON_LEN_MAX || (*at != ',' && *at != '|'))
            gen_fail (path, number, "the first cell must list codes of 1 to %d capitals, digits and _, with commas",
                REASON_LEN_MAX);
        const char *definition = gen_format ("#define MAITRED_REASON_%s \"%s\"\n", code, code);
        if (strstr (out->data, definition) == NULL)
            text_add (out, "%s", definition);
    } while (*at++ == ',');
}

void emit_reasons (const char *path, const char *page, struct text *out)
{
    const char *heading = "";
    bool in_table = false, found = false;
    text_add (out, "/* ---- reason codes, for maitre_failed_with and the `reason` of an error or reply. "
                   "client/manual/reference/reasons.md explains each. */\n");
    for (int number = 1; *page != '\0'; number++) {
        size_t len = strcspn (page, "\n");
        const char *line = gen_copy (page, len);
        page += len + (page[len] == '\n' ? 1 : 0);
        if (begins_with (line, "## "))
            heading = line + strlen ("## ");
        if (begins_with (line, "| Code |")) {
            text_add (out, "\n/* %s */\n", heading);
            in_table = found = true;
        } else if (line[0] != '|') {
            in_table = false;
        } else if (in_table && !begins_with (line, "|-")) {
            add_row (path, number, line, out);
        }
    }
    if (!found)
        gen_fail (path, 0, "there is no table whose first column is \"Code\"");
}
