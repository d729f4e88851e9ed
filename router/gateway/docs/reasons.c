/* The pages of the reason codes in /docs, made from the tables of client/manual/reference/reasons.md.
 *
 * A table whose first column is "Code" has codes, optionally their status or HTTP status, and their meaning. The table
 * whose first column is "Status" has the HTTP status of each status, and what to do about it.
 */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/docs/page.h"

/* The parts of the text between the separators, without the spaces around them. */
static json_t *split (const char *text, const char *separators)
{
    json_t *parts = json_array ();
    for (text += strspn (text, separators); *text != '\0'; text += strspn (text, separators)) {
        text += strspn (text, " ");
        size_t len = strcspn (text, separators), trimmed = len;
        while (trimmed > 0 && text[trimmed - 1] == ' ')
            trimmed--;
        json_array_append_new (parts, json_stringn (text, trimmed));
        text += len;
    }
    return parts;
}

static const char *text_at (const json_t *array, size_t index)
{
    const char *text = json_string_value (json_array_get (array, index));
    return text != NULL ? text : "";
}

/* Appends the value to the array that the object has under this name. */
static void append_to (json_t *object, const char *name, json_t *value)
{
    if (json_object_get (object, name) == NULL)
        json_object_set_new (object, name, json_array ());
    json_array_append (json_object_get (object, name), value);
}

static void take_row (json_t *reasons, const char *topic, const json_t *titles, json_t *cells)
{
    json_t *names = split (text_at (cells, 0), ", "), *name;
    size_t index;
    json_array_foreach (names, index, name)
    {
        if (strcmp (text_at (titles, 0), "Status") == 0) {
            json_object_set (json_object_get (reasons, "statuses"), json_string_value (name), cells);
        } else if (strcmp (text_at (titles, 0), "Code") == 0) {
            if (json_object_get (json_object_get (reasons, "codes"), json_string_value (name)) == NULL)
                append_to (json_object_get (reasons, "topics"), topic, name);
            append_to (json_object_get (reasons, "codes"), json_string_value (name), cells);
        }
    }
    json_decref (names);
}

static const unsigned char reasons_markdown[] = {
#embed "../../../client/manual/reference/reasons.md" suffix(, 0)
};

static json_t *reasons_parse (void)
{
    json_t *reasons = json_pack ("{s:{}, s:{}, s:{}}", "statuses", "topics", "codes");
    json_t *lines = split ((const char *) reasons_markdown, "\n"), *titles = NULL;
    const char *topic = "";
    for (size_t i = 0; i < json_array_size (lines); i++) {
        const char *line = text_at (lines, i);
        if (strncmp (line, "## ", 3) == 0)
            topic = line + 3;
        if (line[0] != '|' || strncmp (line, "|-", 2) == 0)
            continue;
        json_t *cells = split (line, "|");
        if (strncmp (text_at (lines, i + 1), "|-", 2) == 0) {
            json_decref (titles);
            titles = json_incref (cells);
        } else {
            take_row (reasons, topic, titles, cells);
        }
        json_decref (cells);
    }
    json_decref (titles);
    json_decref (lines);
    return reasons;
}

/* Code spans become <code>. A link becomes its text, because the gateway may run without the manual. */
static void write_markdown (FILE *out, const char *text)
{
    for (bool code = false; *text != '\0'; text++) {
        if (*text == '`') {
            code = !code;
            fputs (code ? "<code>" : "</code>", out);
        } else if (!code && strncmp (text, "](", 2) == 0 && strchr (text, ')') != NULL) {
            text = strchr (text, ')');
        } else if (code || *text != '[') {
            page_text (out, (const char[]){*text, '\0'});
        }
    }
}

static void write_meaning (FILE *out, const json_t *reasons, const char *code, const json_t *cells)
{
    size_t count = json_array_size (cells);
    const json_t *status =
        count > 2 ? json_object_get (json_object_get (reasons, "statuses"), text_at (cells, 1)) : NULL;
    const char *advice = text_at (status, 2), *exceptions = strstr (advice, " Over HTTP,");
    const char *http = status != NULL ? text_at (status, 1) : text_at (cells, 1);
    char phrase[64];
    snprintf (phrase, sizeof phrase, " %s is ", code);
    const char *own = strstr (advice, phrase); /* "Over HTTP, KEY_REUSED is 422" */
    fputs ("<p>", out);
    write_markdown (out, text_at (cells, count - 1));
    fputs ("</p>", out);
    if (count <= 2)
        return;
    fprintf (out, "<dl><dt>HTTP status</dt><dd>%.*s</dd>", own != NULL ? 3 : (int) strlen (http),
        own != NULL ? own + strlen (phrase) : http);
    if (status != NULL) {
        bool relevant = exceptions == NULL || (own == NULL && strstr (exceptions, code) != NULL);
        char *shown = strndup (advice, relevant ? strlen (advice) : (size_t) (exceptions - advice));
        fputs ("<dt>What to do</dt><dd>", out);
        write_markdown (out, shown != NULL ? shown : advice);
        fputs ("</dd>", out);
        free (shown);
    }
    fputs ("</dl>", out);
}

static void write_reason (FILE *out, const json_t *reasons, const char *code)
{
    const json_t *rows = json_object_get (json_object_get (reasons, "codes"), code);
    fprintf (out, "<h1>Error <code>%s</code></h1>", code);
    for (size_t i = 0; i < json_array_size (rows); i++)
        write_meaning (out, reasons, code, json_array_get (rows, i));
    fputs ("<p>The <code>detail</code> of the error describes your case. <a href=\"/docs#errors\">All errors</a></p>",
        out);
}

void reasons_add (struct pages *pages)
{
    const char *topic;
    json_t *reasons = reasons_parse (), *codes;
    json_object_foreach (json_object_get (reasons, "topics"), topic, codes)
    {
        fputs ("<h3>", pages->index);
        page_text (pages->index, topic);
        fputs ("</h3><ul class=\"codes\">", pages->index);
        for (size_t i = 0; i < json_array_size (codes); i++) {
            const char *code = text_at (codes, i);
            fprintf (pages->index, "<li><a id=\"%s\" href=\"/docs/errors/%s\">%s</a></li>", code, code, code);
            page_add (pages, "errors/", code, write_reason, reasons);
        }
        fputs ("</ul>", pages->index);
    }
    json_decref (reasons);
}
