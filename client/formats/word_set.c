#include "client/formats/word_set.h"

#include <string.h>
#include <strings.h>

#include "schemas/generated/catalog.h"

#define SEPARATORS " ,;"

const struct codec_enum *word_set_of (const struct codec_field *field)
{
    if (field->kind != CODEC_UINT)
        return NULL;
    if (strcmp (field->name, "allergens") == 0)
        return &allergen_enum;
    if (strcmp (field->name, "weekdays") == 0)
        return &weekday_enum;
    return strcmp (field->name, "handovers") == 0 ? &handover_enum : NULL;
}

/* Three letters are enough for a weekday. */
static bool is_word (const struct codec_enum *words, const char *name, const char *text, size_t len)
{
    return (strlen (name) == len || (words == &weekday_enum && len >= 3)) && strncasecmp (name, text, len) == 0;
}

bool word_set_read (const struct codec_enum *words, const char *text, uint64_t *set)
{
    *set = 0;
    if (strcasecmp (text, "none") == 0)
        return true;
    for (text += strspn (text, SEPARATORS); *text != '\0'; text += strspn (text, SEPARATORS)) {
        size_t len = strcspn (text, SEPARATORS), i = 0;
        while (i < words->count && !is_word (words, words->values[i].name, text, len))
            i++;
        if (i == words->count)
            return false;
        *set |= words->values[i].value;
        text += len;
    }
    return *set != 0;
}

void word_set_write (FILE *out, const struct codec_enum *words, uint64_t set, const char *between)
{
    const char *before = "";
    if (set == 0)
        fputs ("none", out);
    for (size_t i = 0; i < words->count; i++) {
        if ((set & words->values[i].value) == 0)
            continue;
        fprintf (out, "%s%s", before, words->values[i].name);
        before = between;
    }
}

const char *word_set_why (const struct codec_enum *words, char out[WORD_SET_WHY_SIZE])
{
    snprintf (out, WORD_SET_WHY_SIZE, "must be %ssome of", words == &allergen_enum ? "none, or " : "");
    for (size_t i = 0; i < words->count; i++) {
        size_t used = strlen (out);
        snprintf (out + used, WORD_SET_WHY_SIZE - used, "%s %s", i > 0 ? "," : "", words->values[i].name);
    }
    return out;
}
