/* The files of a run's folder as lines of JSON. An invalid line is skipped, and the page says so.
 */
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "client/chaos/report/report.h"

void report_problem (struct report *report, const char *format, ...)
{
    va_list arguments;
    maitre_assert (report->problems_count < REPORT_PROBLEMS_MAX);
    va_start (arguments, format);
    vsnprintf (report->problems[report->problems_count++], sizeof report->problems[0], format, arguments);
    va_end (arguments);
}

FILE *report_file_open (struct report *report, const char *name)
{
    char path[REPORT_PATH_SIZE];
    snprintf (path, sizeof path, "%s/%s", report->dir, name);
    FILE *file = fopen (path, "re");
    if (file == NULL && errno != ENOENT)
        report_problem (report, "%s cannot be opened: %s.", name, strerror (errno));
    return file;
}

bool report_file_lines (
    struct report *report, const char *name, bool (*take) (struct report *report, const struct json_line *line))
{
    FILE *file = report_file_open (report, name);
    if (file == NULL)
        return false;
    char *text = NULL;
    size_t size = 0, lines = 0, invalid = 0, first_invalid = 0;
    for (ssize_t len; (len = getline (&text, &size, file)) > 0;) {
        struct json_line line;
        lines++;
        if (text[len - 1] == '\n')
            len--;
        if ((json_read (bytes_of (text, (size_t) len), &line) != NULL || !take (report, &line)) && invalid++ == 0)
            first_invalid = lines;
    }
    if (feof (file) == 0)
        report_problem (report, "%s cannot be read after line %zu: %s.", name, lines, strerror (errno));
    else if (invalid == 1)
        report_problem (report, "Line %zu of %s is corrupt or cut short, and was skipped.", first_invalid, name);
    else if (invalid > 1)
        report_problem (report, "%zu lines of %s are corrupt, and were skipped. The first is line %zu.", invalid, name,
            first_invalid);
    free (text);
    fclose (file);
    report->files++;
    return true;
}

/* The character of an escape that json_read has accepted, and its length. The programs of a run write \u only for
 * control characters, so any other stays as it is written. */
static char unescape (const uint8_t *escape, size_t *len)
{
    static const char letters[] = "bfnrt", characters[] = "\b\f\n\r\t";
    const char *letter = strchr (letters, escape[1]);
    *len = 2;
    if (letter != NULL)
        return characters[letter - letters];
    if (escape[1] != 'u')
        return (char) escape[1];
    char digits[5] = {0};
    memcpy (digits, escape + 2, 4);
    unsigned long code = strtoul (digits, NULL, 16);
    *len = code > 0 && code < 0x80 ? 6 : 1;
    return (char) (*len == 6 ? code : '\\');
}

char *report_json_text (const struct json_line *line, const char *key)
{
    const struct json_field *field = json_find (line, key);
    if (field == NULL || (field->kind != JSON_STRING && field->kind != JSON_NUMBER))
        return NULL;
    char *text = calloc (field->text.len + 1, 1);
    maitre_assert (text != NULL);
    for (size_t i = 0, used = 0, len = 1; i < field->text.len; i += len) {
        len = 1;
        if (field->text.data[i] == '\\')
            text[used++] = unescape (field->text.data + i, &len);
        else
            text[used++] = (char) field->text.data[i];
    }
    return text;
}

bool report_json_is (const struct json_line *line, const char *key, const char *value)
{
    const struct json_field *field = json_find (line, key);
    return field != NULL && bytes_equal (field->text, bytes_text (value));
}

bool report_json_u64 (const struct json_line *line, const char *key, uint64_t max, uint64_t *value)
{
    uint64_t number = 0;
    if (!json_u64 (json_find (line, key), &number) || number > max)
        return false;
    *value = number;
    return true;
}
