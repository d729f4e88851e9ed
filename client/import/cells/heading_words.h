/* The dictionary of heading.c. Its lists are written as words.h describes. */
#ifndef MAITRE_IMPORT_HEADING_WORDS_H
#define MAITRE_IMPORT_HEADING_WORDS_H

#include "client/import/cells/heading.h"

struct heading_words {
    unsigned tables;
    enum meaning meaning;
    const char *words;
};

/* Ends with an entry without words. */
extern const struct heading_words heading_words[];
extern const char heading_size_words[], heading_board_words[];

#endif
