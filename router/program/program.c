#include "router/program/program.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

void program_fail (const char *what, const char *why)
{
    fprintf (stderr, "%s: %s %s\n", program_invocation_short_name, what, why);
    exit (2);
}

void program_version (const char *name)
{
    printf ("%s %s\n", name, MAITRED_VERSION);
    exit (0);
}

uint32_t program_number (const char *option, const char *text, uint32_t low, uint32_t high)
{
    char *end, why[80];
    errno = 0;
    unsigned long value = strtoul (text, &end, 10);
    if (errno == 0 && text[0] >= '0' && text[0] <= '9' && *end == '\0' && value >= low && value <= high)
        return (uint32_t) value;
    snprintf (why, sizeof why, "must be a number from %u to %u", low, high);
    program_fail (option, why);
}
