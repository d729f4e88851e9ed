#include "test/sim/simulation.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "schemas/runtime/checksum.h"

struct simulation simulation;

void __gcov_dump (void);

void sim_begin (const struct sim_options *options)
{
    simulation = (struct simulation){.options = *options, .random = options->seed * 2 + 1};
}

void sim_exit (int status)
{
    fflush (stdout);
#ifdef MAITRED_COVERAGE
    __gcov_dump ();
#endif
    _exit (status);
}

void sim_fail (const char *format, ...)
{
    char text[800];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (text, sizeof text, format, arguments);
    va_end (arguments);
    sim_trace ("failure: %s", text);
    fflush (stdout);
    if (simulation.on_failure != NULL)
        sim_exit (simulation.on_failure (text));
    fprintf (stderr, "seed %" PRIu64 " at %.3f ms, families %" PRIx64 ": %s\n", simulation.options.seed,
        (double) simulation.now_us / SIM_MS, simulation.options.families, text);
    sim_exit (1);
}

void sim_trace (const char *format, ...)
{
    char line[800];
    va_list arguments;
    va_start (arguments, format);
    vsnprintf (line, sizeof line, format, arguments);
    va_end (arguments);
    simulation.hash = checksum64 (simulation.hash ^ simulation.now_us, bytes_text (line));
    if (simulation.options.trace)
        printf ("%10.3f %s\n", (double) simulation.now_us / SIM_MS, line);
}

uint64_t sim_random_next (uint64_t *state)
{
    uint64_t z = (*state += UINT64_C (0x9e3779b97f4a7c15)); /* SplitMix64 */
    z = (z ^ (z >> 30)) * UINT64_C (0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C (0x94d049bb133111eb);
    return z ^ (z >> 31);
}

uint64_t sim_below (uint64_t bound)
{
    return bound == 0 ? 0 : sim_random_next (&simulation.random) % bound;
}

uint64_t sim_between (uint64_t least, uint64_t most)
{
    return least + sim_below (most - least + 1);
}

bool sim_chance (uint64_t one_in)
{
    return one_in != 0 && sim_below (one_in) == 0;
}

void sim_random_bytes (void *bytes, size_t len)
{
    for (size_t i = 0; i < len; i++)
        ((uint8_t *) bytes)[i] = (uint8_t) sim_random_next (&simulation.random);
}

bool sim_has (uint64_t families)
{
    return (simulation.options.families & families) != 0;
}

void sim_fault_count (uint64_t family)
{
    simulation.counts.faults[__builtin_ctzll (family)]++;
}

void sim_grow (void *array, size_t *size, size_t count, size_t item_size)
{
    void **items = array;
    if (count < *size)
        return;
    *size = sim_max (16, 2 * count);
    *items = realloc (*items, *size * item_size);
    maitre_assert (*items != NULL);
}

void *sim_zeroed (size_t size)
{
    void *memory = calloc (1, size);
    maitre_assert (memory != NULL);
    return memory;
}

void *sim_copy (const void *data, size_t len)
{
    char *copy = malloc (len + 1);
    maitre_assert (copy != NULL);
    if (len > 0)
        memcpy (copy, data, len);
    copy[len] = '\0';
    return copy;
}
