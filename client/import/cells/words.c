#include "client/import/cells/words.h"

#include <string.h>
#include <strings.h>
#include <utf8proc.h>

#include "schemas/formats/text_scan.h"

#define PARTS_MAX 18 /* the longest decomposition in Unicode */

/* Letters that Unicode does not take apart into a base and an accent. */
static int32_t base_letter (int32_t c)
{
    static const int32_t letters[][2] = {{0x142, 'l'}, {0xf8, 'o'}, {0x111, 'd'}, {0x131, 'i'}, {0xe6, 'a'}};
    for (size_t i = 0; i < sizeof letters / sizeof *letters; i++)
        if (letters[i][0] == c)
            return letters[i][1];
    return c;
}

static size_t add_letter (char *out, size_t len, int32_t c)
{
    int32_t parts[PARTS_MAX];
    utf8proc_ssize_t count = utf8proc_decompose_char (
        c, parts, PARTS_MAX, UTF8PROC_DECOMPOSE | UTF8PROC_COMPAT | UTF8PROC_CASEFOLD | UTF8PROC_STRIPMARK, NULL);
    for (utf8proc_ssize_t i = 0; i < count && i < PARTS_MAX && len + 8 < WORDS_SIZE; i++)
        len += (size_t) utf8proc_encode_char (base_letter (parts[i]), (utf8proc_uint8_t *) out + len);
    return len;
}

char *words_split (const char *text, char out[WORDS_SIZE])
{
    size_t len = 0;
    bool gap = false, after_small = false;
    while (*text != '\0' && len + 8 < WORDS_SIZE) {
        int32_t c = text_next (&text);
        utf8proc_category_t category = c > 0 ? utf8proc_category (c) : UTF8PROC_CATEGORY_CN;
        if (category < UTF8PROC_CATEGORY_LU || category > UTF8PROC_CATEGORY_ND) {
            gap = true;
            continue;
        }
        if (len > 0 && (gap || (after_small && category == UTF8PROC_CATEGORY_LU)))
            out[len++] = ' ';
        len = add_letter (out, len, c);
        gap = false;
        after_small = category == UTF8PROC_CATEGORY_LL;
    }
    out[len + 8 < WORDS_SIZE ? len : 0] = '\0';
    return out;
}

char *words_key (const char *text, char out[WORDS_SIZE])
{
    size_t len = 0;
    for (const char *at = words_split (text, out); *at != '\0'; at++)
        if (*at != ' ')
            out[len++] = *at;
    out[len] = '\0';
    return out;
}

bool words_have (const char *list, const char *key, size_t len)
{
    const char *end = list + strlen (list);
    for (const char *at = list; len > 0 && (at = memmem (at, (size_t) (end - at), key, len)) != NULL; at++)
        if ((at == list || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0'))
            return true;
    return false;
}

bool words_match (const char *list, const char *text)
{
    char key[WORDS_SIZE];
    words_key (text, key);
    return words_have (list, key, strlen (key));
}

bool words_mention (const char *list, const char *text)
{
    char words[WORDS_SIZE];
    for (const char *at = words_split (text, words); *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " ");
        if (words_have (list, at, len))
            return true;
        at += len;
    }
    return false;
}

bool words_mean_yes (const char *text)
{
    return strcmp (text, "✓") == 0 || strcmp (text, "✔") == 0 ||
           words_match ("yes y x t 1 ya true ja oui si sim tak ano igen da evet kylla ναι да wahr vrai", text);
}

bool words_mean_no (const char *text)
{
    return strcmp (text, "-") == 0 ||
           words_match (
               "no n f 0 tidak false nein non nao nie ne nee nej nei nem nu hayir ei οχι нет falsch faux", text);
}

bool words_mean_nothing (const char *text)
{
    static const char *const texts[] = {"", "-", "--", "–", "—", "n/a", "null", "\\N"};
    for (size_t i = 0; i < sizeof texts / sizeof *texts; i++)
        if (strcasecmp (text, texts[i]) == 0)
            return true;
    return strcmp (text, "NA") == 0 || strcmp (text, "NaN") == 0;
}
