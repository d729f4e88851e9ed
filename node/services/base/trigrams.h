/* A text as the hashes of its runs of three characters. A text can contain a word only if it has all of the word's
 * trigrams, so indexes use them to rule texts out. contact_find.h makes them.
 *
 * Module: node/services/base, pure.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_TRIGRAMS_H
#define MAITRED_NODE_SERVICES_BASE_TRIGRAMS_H

#include <stddef.h>
#include <stdint.h>

#define TRIGRAM_HASHES 2048
#define TRIGRAM_QUERY_MAX 24 /* further ones would rule out little more */

struct trigram_set {
    uint64_t bits[TRIGRAM_HASHES / 64];
};

/* What a matching text has at least. Every text matches an empty one. */
struct trigram_query {
    size_t count;
    uint16_t hashes[TRIGRAM_QUERY_MAX];
};

/* Removes and returns the set's next hash from `from` on; TRIGRAM_HASHES if there is none. */
static inline unsigned trigram_set_take (struct trigram_set *set, unsigned from)
{
    for (unsigned word = from / 64; word < TRIGRAM_HASHES / 64; word++) {
        if (set->bits[word] == 0)
            continue;
        unsigned hash = word * 64 + (unsigned) __builtin_ctzll (set->bits[word]);
        set->bits[word] &= set->bits[word] - 1;
        return hash;
    }
    return TRIGRAM_HASHES;
}

#endif
