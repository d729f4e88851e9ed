/* The words of one line of a scenario, shared by the parser's files. Pure.
 *
 * A function that returns false has described the mistake in the error, except script_take, which only looks.
 */
#ifndef MAITRED_CLIENT_CHAOS_SCRIPT_WORDS_H
#define MAITRED_CLIENT_CHAOS_SCRIPT_WORDS_H

#include "client/chaos/script/script.h"

struct script_words {
    const char *rest; /* the part of the line that has not been read */
    uint32_t line;
    struct script_error *error;
};

struct script_unit {
    const char *name;
    int64_t us;
};
#define SCRIPT_UNITS 6
extern const struct script_unit script_units[SCRIPT_UNITS]; /* the largest first */

__attribute__ ((format (printf, 2, 3))) bool script_mistake (struct script_words *words, const char *format, ...);
/* The mistake "expected WHAT, but found" the next word. */
bool script_expected (struct script_words *words, const char *what);
/* The same, but it quotes the rest of the line. */
bool script_expected_phrase (struct script_words *words, const char *what);

/* Whether only spaces, commas and a comment are left. */
bool script_at_end (struct script_words *words);
bool script_at_digit (struct script_words *words);
/* Reads the words of the phrase if all of them come next. */
bool script_take (struct script_words *words, const char *phrase);
bool script_need (struct script_words *words, const char *phrase);

bool script_number (struct script_words *words, const char *what, uint64_t low, uint64_t high, uint64_t *value);
/* "1.5s", "300 ms" or "-1h", in microseconds. It is negative only if may_be_negative. */
bool script_time_us (struct script_words *words, bool may_be_negative, int64_t high_us, int64_t *us);
bool script_time_ms (struct script_words *words, bool may_be_zero, uint64_t *ms);
/* "12.5%" as parts of `whole`, a power of ten. */
bool script_percent (struct script_words *words, bool may_be_negative, int64_t whole, int64_t *parts);
/* One word, or any text in double quotes. */
bool script_name (struct script_words *words, const char *what, char out[SCRIPT_NAME_SIZE]);
/* A folder, written like a name, or "this build", which gives "". */
bool script_build (struct script_words *words, char out[SCRIPT_PATH_SIZE]);
/* Whether the next word is like "p99.9", and its value. */
bool script_at_percentile (struct script_words *words);
bool script_percentile (struct script_words *words, uint32_t *ppm);
/* The rest of the line, which belongs to the shell, including commas and comments. */
bool script_shell (struct script_words *words, char *out, size_t size);
/* A word of script_family_names. */
bool script_family (struct script_words *words, uint32_t *family);

/* script_fault.c: a whole line that starts with an event. */
bool script_parse_step (struct script_words *words, struct script_step *step);

#endif
