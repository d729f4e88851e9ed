/* Chooses the words of the reader's language. A new language needs a file with its table, and an entry here. */
#include <string.h>

#include "router/worker/mail/mail.h"

const char *mail_word (const char *language, enum mail_word word)
{
    static const struct {
        const char *name;
        const char *const *words;
    } languages[] = {{"de", mail_words_de}, {"fr", mail_words_fr}, {"es", mail_words_es}};
    size_t len = language != NULL ? strcspn (language, "-_") : 0;
    for (size_t i = 0; i < sizeof languages / sizeof *languages; i++)
        if (len == strlen (languages[i].name) && strncasecmp (language, languages[i].name, len) == 0)
            return languages[i].words[word];
    return mail_words_en[word];
}
