/* Text made visible, and cut and filled by the columns that it takes.
 */
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>
#include <wchar.h>
#include <wctype.h>

#include "client/formats/text.h"
#include "schemas/runtime/hidden.h"

#define ACCENTS_MAX 4
#define SHOWN_SIZE 16

bool text_is_hidden (uint32_t c)
{
    return character_is_hidden (c);
}

/* One character in its visible form, and its columns. *accents counts those on the present letter. */
static size_t show_next (const char **at, char out[SHOWN_SIZE], int *accents)
{
    const char *from = *at;
    int32_t c = text_next (at);
    int width = c < 0 || text_is_hidden ((uint32_t) c) ? -1 : wcwidth ((wchar_t) c);
    *accents = width == 0 ? *accents + 1 : 0;
    if (width >= 0 && *accents <= ACCENTS_MAX) {
        memcpy (out, from, (size_t) (*at - from));
        out[*at - from] = '\0';
        return (size_t) width;
    }
    if (c == '\n' || c == '\r' || c == '\t')
        return (size_t) snprintf (out, SHOWN_SIZE, "\\%c", c == '\n' ? 'n' : c == '\r' ? 'r' : 't');
    if (c < 0x80)
        return (size_t) snprintf (out, SHOWN_SIZE, "\\x%02x", (unsigned) (uint8_t) *from);
    return (size_t) snprintf (out, SHOWN_SIZE, "\\u{%x}", (unsigned) c);
}

size_t text_width (const char *text)
{
    char shown[SHOWN_SIZE];
    size_t width = 0;
    for (int accents = 0; *text != '\0';)
        width += show_next (&text, shown, &accents);
    return width;
}

void text_print (FILE *out, const char *text)
{
    char shown[SHOWN_SIZE];
    for (int accents = 0; *text != '\0';) {
        show_next (&text, shown, &accents);
        fputs (shown, out);
    }
}

FILE *text_begin (struct text_pieces *pieces)
{
    pieces->text = NULL;
    pieces->out = open_memstream (&pieces->text, &pieces->len);
    if (pieces->out == NULL) {
        fputs ("maitre: no memory\n", stderr);
        exit (EXIT_FAILURE);
    }
    return pieces->out;
}

char *text_end (struct text_pieces *pieces)
{
    if (fclose (pieces->out) != 0) {
        fputs ("maitre: no memory\n", stderr);
        exit (EXIT_FAILURE);
    }
    return pieces->text;
}

char *text_visible (const char *text)
{
    struct text_pieces pieces;
    text_print (text_begin (&pieces), text);
    return text_end (&pieces);
}

void text_print_part (FILE *out, const char **text, size_t width, bool fill)
{
    char shown[SHOWN_SIZE];
    const char *at = *text, *end = at, *next = at;
    size_t used = 0, kept = 0;
    for (int accents = 0; *at != '\0';) { /* end: where to break, at the last space that fits */
        bool space = *at == ' ';
        const char *from = at;
        size_t columns = show_next (&at, shown, &accents);
        if (used + columns > width && (from > *text || columns <= width)) {
            if (space || end == *text) {
                end = from;
                kept = used;
            }
            next = end + (*end == ' ');
            break;
        }
        if (space) {
            end = from;
            kept = used;
        }
        used += columns;
        if (*at == '\0') {
            end = next = at;
            kept = used;
        }
    }
    for (int accents = 0; *text < end;) {
        show_next (text, shown, &accents);
        fputs (shown, out);
    }
    fprintf (out, "%*s", (int) (fill && kept < width ? width - kept : 0), "");
    *text = next;
}

char *text_trim (char *text)
{
    const char *from = text, *end;
    text_skip_spaces (&from);
    end = from;
    for (const char *at = from; *at != '\0';)
        if (!text_is_space (text_next (&at)))
            end = at;
    size_t len = (size_t) (end - from);
    memmove (text, from, len);
    text[len] = '\0';
    return text;
}

char *text_fold (const char *text)
{
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    text_skip_spaces (&text);
    while (*text != '\0') {
        const char *from = text;
        int32_t c = text_next (&text);
        if (text_is_space (c)) { /* a run of them is one, and none at the end */
            text_skip_spaces (&text);
            fputs (*text != '\0' ? " " : "", out);
        } else if (c < 0) {
            fputc (*from, out);
        } else {
            fprintf (out, "%lc", (wint_t) towlower ((wint_t) c));
        }
    }
    return text_end (&pieces);
}

bool text_same (const char *a, const char *b)
{
    char *x = text_fold (a), *y = text_fold (b);
    bool same = strcmp (x, y) == 0;
    free (x);
    free (y);
    return same;
}

bool text_has (const char *text, const char *part)
{
    char *x = text_fold (text), *y = text_fold (part);
    bool has = strstr (x, y) != NULL;
    free (x);
    free (y);
    return has;
}

/* Where a folded line goes on: below its last column, which two spaces begin, or a little further in than it began. */
static size_t hang (const char *line, size_t len, size_t width)
{
    size_t start = strspn (line, " "), column = start + 2;
    for (size_t i = start; i + 2 < len; i++)
        if (line[i] == ' ' && line[i + 1] == ' ' && line[i + 2] != ' ')
            column = i + 2;
    return column < width / 2 ? column : start + 2;
}

void text_wrap (FILE *out, const char *text, size_t width)
{
    for (const char *line = text; *line != '\0';) {
        size_t len = strcspn (line, "\n"), indent = hang (line, len, width), used = 0;
        const char *at = line, *end = line + len;
        while ((size_t) (end - at) > width - used) {
            const char *cut = at + (width - used);
            while (cut > at && *cut != ' ')
                cut--;
            if (cut == at || strspn (at, " ") >= (size_t) (cut - at))
                break; /* one long word */
            fprintf (out, "%.*s\n%*s", (int) (cut - at), at, (int) indent, "");
            at = cut + strspn (cut, " ");
            used = indent;
        }
        fprintf (out, "%.*s\n", (int) (end - at), at);
        line = end + (*end == '\n');
    }
}

size_t text_columns (FILE *out)
{
    struct winsize size;
    return isatty (fileno (out)) && ioctl (fileno (out), TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

void text_print_line (FILE *out, const char *text)
{
    char *shown = text_visible (text);
    size_t columns = text_columns (out);
    text_wrap (out, shown, columns > 0 ? columns : SIZE_MAX);
    free (shown);
}
