/* Text and numbers as HTML. The text is valid XML too.
 */
#include "schemas/runtime/codec.h"
#include "client/chaos/report/report.h"

#define UTF8_BYTES_MAX 4

/* The length of the character at the start of the text, or 0 if it is not valid UTF-8. */
static size_t character_length (const char *text, size_t left)
{
    for (size_t len = 1; len <= UTF8_BYTES_MAX && len <= left; len++)
        if (codec_utf8_valid (bytes_of (text, len)))
            return len;
    return 0;
}

void report_html_text (FILE *out, const char *text)
{
    size_t left = strlen (text);
    for (size_t written = 0; left > 0 && written < REPORT_TEXT_MAX; written++) {
        size_t len = character_length (text, left);
        unsigned char first = (unsigned char) text[0];
        bool noncharacter = strncmp (text, "\xef\xbf\xbe", 3) == 0 || strncmp (text, "\xef\xbf\xbf", 3) == 0;
        if (len == 0 || noncharacter || first == 0x7f || (first < ' ' && first != '\n' && first != '\t'))
            fputs ("&#xfffd;", out);
        else if (strchr ("&<>\"'", first) != NULL)
            fprintf (out, "&#%u;", first);
        else
            fwrite (text, 1, len, out);
        len = len > 0 ? len : 1;
        text += len;
        left -= len;
    }
    if (left > 0)
        fprintf (out, "&#8230; (%s more bytes)", report_count (left).text);
}

void report_html_omitted (FILE *out, size_t shown, size_t total, const char *things, const char *file)
{
    if (shown < total)
        fprintf (out, "<p class=note>Only %s of %s %s are shown. All of them are in <code>%s</code>.</p>\n",
            report_count (shown).text, report_count (total).text, things, file);
}

struct report_word report_count (uint64_t count)
{
    struct report_word word = {{0}};
    char digits[24];
    int len = snprintf (digits, sizeof digits, "%llu", (unsigned long long) count);
    for (int i = 0, used = 0; i < len; i++) {
        if (i > 0 && (len - i) % 3 == 0)
            word.text[used++] = ',';
        word.text[used++] = digits[i];
    }
    return word;
}

struct report_word report_duration (uint64_t ns)
{
    struct report_word word;
    double ms = (double) ns / 1e6;
    if (ms < 999.5)
        snprintf (word.text, sizeof word.text, "%.3g&nbsp;ms", ms);
    else
        snprintf (word.text, sizeof word.text, ms < 100000 ? "%.3g&nbsp;s" : "%.0f&nbsp;s", ms / 1000);
    return word;
}

struct report_word report_time (const struct report *report, uint64_t at_ns)
{
    struct report_word word;
    snprintf (word.text, sizeof word.text, "%.3f&nbsp;s", ((double) at_ns - (double) report->begin_ns) / 1e9);
    return word;
}
