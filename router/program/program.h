/* What the programs of the door take from their command lines alike.
 *
 * Room: router/program. It ends the program: only main () calls it, before anything runs.
 */
#ifndef MAITRED_ROUTER_PROGRAM_H
#define MAITRED_ROUTER_PROGRAM_H

#include <stdint.h>

/* "maitre-gateway: WHAT WHY", and exit code 2. */
__attribute__ ((noreturn)) void program_fail (const char *what, const char *why);

/* Answers --version: prints the name of the program and the release, and exits with 0. */
__attribute__ ((noreturn)) void program_version (const char *name);

/* A whole number within bounds, or the end. */
uint32_t program_number (const char *option, const char *text, uint32_t low, uint32_t high);

#endif
