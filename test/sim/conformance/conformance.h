/* A conformance program makes random calls of one library, and prints their results. It is linked twice: with the library,
 * and with the simulator's model of it. `compare` requires the same output from both.
 *
 * Its arguments are a seed and a folder that it may create.
 */
#ifndef MAITRED_TEST_SIM_CONFORMANCE_CONFORMANCE_H
#define MAITRED_TEST_SIM_CONFORMANCE_CONFORMANCE_H

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

static uint64_t random_state;

static inline size_t below (size_t bound)
{
    random_state = checksum64 (random_state, BYTES_LITERAL ("next"));
    return random_state % bound;
}

static inline void fill (void *data, size_t len)
{
    for (size_t i = 0, first = below (256); i < len; i++)
        ((uint8_t *) data)[i] = (uint8_t) (first + i * 31);
}

static inline void print_bytes (const void *data, size_t len)
{
    printf (" %zu:%08" PRIx32, len, (uint32_t) checksum64 (0, bytes_of (data, len)));
}

#endif
