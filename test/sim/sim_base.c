/* What all parts of the simulator use: growing arrays, the trace, the end of a failed run, and replica ids. */
#include "test/sim/sim.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

void sim_grow (void *array, size_t *size, size_t count, size_t item_size)
{
    void **items = array;
    if (count < *size)
        return;
    *size = *size == 0 ? 16 : 2 * *size;
    *items = realloc (*items, *size * item_size);
    maitre_assert (*items != NULL);
}

void *sim_copy (const void *data, size_t len)
{
    void *copy = malloc (len + 1);
    maitre_assert (copy != NULL);
    if (len > 0)
        memcpy (copy, data, len);
    return copy;
}

void sim_trace (struct sim *sim, const char *format, ...)
{
    char line[400];
    va_list arguments;
    va_start (arguments, format);
    int len = vsnprintf (line, sizeof line, format, arguments);
    va_end (arguments);
    if (len >= (int) sizeof line)
        len = (int) sizeof line - 1;
    sim->hash = checksum64 (sim->hash ^ sim->time_us, bytes_of (line, (size_t) len));
    if (sim->options.trace)
        printf ("%10.3f %s\n", (double) sim->time_us / 1000.0, line);
}

const char *sim_again (const struct sim_options *options, char *text, size_t size)
{
    char families[32] = "";
    if (options->families_set)
        snprintf (families, sizeof families, " --families %x", options->families);
    snprintf (text, size, "again: maitred_sim --seed %lu --duration %lu%s%s%s --trace\n", (unsigned long) options->seed,
        (unsigned long) options->duration_ms, families, options->services ? " --services" : "",
        options->archive ? " --archive" : "");
    return text;
}

void sim_fail (const struct sim *sim, const char *format, ...)
{
    va_list arguments;
    char text[400];
    fflush (stdout);
    if (sim->options.driver != NULL) {
        va_start (arguments, format);
        vsnprintf (text, sizeof text, format, arguments);
        va_end (arguments);
        exit (sim->options.driver->failed (sim->options.driver->user, text));
    }
    fprintf (stderr, "seed %lu at %.3f ms, families %x: ", (unsigned long) sim->options.seed,
        (double) sim->time_us / 1000.0, sim->families);
    va_start (arguments, format);
    vfprintf (stderr, format, arguments);
    va_end (arguments);
    fprintf (stderr, "\n%s", sim_again (&sim->options, text, sizeof text));
    exit (1);
}

uint64_t sim_new_replica (struct sim *sim, uint32_t node)
{
    uint64_t id = ++sim->replicas_made;
    while (sim->replica_nodes_size <= id)
        sim_grow (&sim->replica_nodes, &sim->replica_nodes_size, sim->replica_nodes_size, sizeof *sim->replica_nodes);
    sim->replica_nodes[id] = node;
    while (sim->voted_terms_size <= id)
        sim_grow (&sim->voted_terms, &sim->voted_terms_size, sim->voted_terms_size, sizeof *sim->voted_terms);
    while (sim->voted_for_size <= id)
        sim_grow (&sim->voted_for, &sim->voted_for_size, sim->voted_for_size, sizeof *sim->voted_for);
    sim->voted_terms[id] = sim->voted_for[id] = 0;
    return id;
}

uint32_t sim_node_of (const struct sim *sim, uint64_t replica)
{
    maitre_assert (replica > 0);
    maitre_assert (replica <= sim->replicas_made);
    return sim->replica_nodes[replica];
}
