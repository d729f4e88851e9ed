#include "client/cli/cluster/support_log.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "client/formats/text.h"

#define SECRET_LEN_MIN 40 /* a CURVE key; tokens are longer, and ids are shorter */
#define UNIT_NAME "abcdefghijklmnopqrstuvwxyz0123456789@-"

static bool starts_with (const char *text, const char *prefix)
{
    return strncmp (text, prefix, strlen (prefix)) == 0;
}

/* A path is long too, but has no long run without a slash, and few kinds of characters. */
static bool is_path (const char *word, size_t len)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-:,;{}";
    size_t at = 0;
    while (at < len && word[at] == '/') {
        size_t run = strspn (word + at + 1, letters);
        if (run >= SECRET_LEN_MIN)
            return false;
        at += 1 + run;
    }
    return at == len;
}

static bool looks_private (const char *word, size_t len)
{
    const char *at = memchr (word, '@', len);
    bool is_unit = at != NULL && at - word >= 7 && starts_with (at - 7, "maitred@") && at[1] >= '0' && at[1] <= '9';
    return (at != NULL && !is_unit) || (len >= SECRET_LEN_MIN && !is_path (word, len));
}

/* The caller frees the result. */
static char *redact (const char *text)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    while (*text != '\0') {
        size_t len = *text == ' ' ? 1 : strcspn (text, " ");
        if (looks_private (text, len))
            fputs ("[removed]", out);
        else
            fwrite (text, 1, len, out);
        text += len;
    }
    return text_end (&pieces);
}

/* A node's `address` is its own, and a gateway's is a visitor's. */
static bool names_client (const char *field, bool of_node)
{
    return strcmp (field, "from") == 0 ||
           (!of_node && (strcmp (field, "address") == 0 || strcmp (field, "caller") == 0));
}

static bool write_event (json_t *event, FILE *out)
{
    const char *name;
    json_t *value;
    bool of_node = json_is_integer (json_object_get (event, "node"));
    if (json_object_get (event, "time") == NULL || json_object_get (event, "level") == NULL ||
        json_object_get (event, "event") == NULL || (!of_node && json_object_get (event, "program") == NULL))
        return false;
    json_t *kept = json_object (), *template = json_object_get (event, "template");
    json_object_foreach (event, name, value)
    {
        if (strcmp (name, "event") == 0 && template != NULL)
            value = template;
        if (strcmp (name, "template") == 0 || names_client (name, of_node))
            continue;
        if (json_is_number (value)) {
            json_object_set (kept, name, value);
        } else if (json_is_string (value)) {
            char *text = redact (json_string_value (value));
            json_object_set_new (kept, name, json_string (text));
            free (text);
        }
    }
    bool written = json_dumpf (kept, out, JSON_COMPACT) == 0 && fputc ('\n', out) != EOF;
    json_decref (kept);
    return written;
}

static bool write_line (const char *line, FILE *out)
{
    if (line[0] == '{') {
        json_t *event = json_loads (line, 0, NULL);
        bool written = event != NULL && write_event (event, out);
        json_decref (event);
        return written;
    }
    bool of_systemd = starts_with (line, "maitre") && starts_with (line + strspn (line, UNIT_NAME), ".service: ");
    if (!of_systemd && !starts_with (line, "maitred: "))
        return false;
    char *text = redact (line);
    text_print (out, text);
    fputc ('\n', out);
    free (text);
    return true;
}

size_t support_log_filter (FILE *in, FILE *out)
{
    char *line = NULL;
    size_t size = 0, omitted = 0;
    while (getline (&line, &size, in) > 0) {
        line[strcspn (line, "\r\n")] = '\0';
        omitted += !write_line (line, out);
    }
    free (line);
    return omitted;
}
