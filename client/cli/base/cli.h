/* What the commands of `maitre` share: the common options, exit codes and the clock.
 *
 * Room: client/cli/base (libmaitre, jansson, the schema tables). Ownership: a `struct cli` lives in main and lends everything.
 * Thread safety: one thread, but for bench, whose threads have handles of their own.
 */
#ifndef MAITRE_CLI_H
#define MAITRE_CLI_H

#include <jansson.h>
#include <maitre.h>
#include <time.h>

#include "schemas/generated/methods.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/codec.h"

enum cli_exit {
    CLI_OK = 0,
    CLI_FAILED = 1, /* or unhealthy */
    CLI_USAGE = 2,
    CLI_NOT_FOUND = 3,
    CLI_CONFLICT = 4, /* conflict or precondition */
    CLI_UNKNOWN = 5,  /* the outcome is not known */
    CLI_UNAVAILABLE = 6,
    CLI_NOT_ALLOWED = 7,
    CLI_VIOLATION = 9, /* bench verify: something acknowledged is missing or was given twice */
};

/* The options that every command takes, and the words that are left. */
struct cli {
    bool json;
    bool help;
    const char *cluster_file, *cluster_key, *endpoints, *token;
    const char *provider;      /* whose offers and bookings are meant, when a command names none; or NULL */
    const char *guest;         /* for whom something is booked or ordered; or NULL */
    char expected_currency[4]; /* of the amounts on the command line; empty if they name none */
    bool has_bare_amount;      /* one of them was read without a currency, and so with two decimals */
    bool all;                  /* all pages of a list */
    bool csv;                  /* a list for a spreadsheet */
    uint32_t timeout_ms;       /* 0: the library's default */
    uint32_t attempt_ms;       /* how long one attempt waits for its answer; 0: the library's default */
    uint32_t node;             /* 0: any */
    bool has_request_id;
    struct maitre_id request_id;
    int argc;    /* words after the command */
    char **argv; /* NULL-terminated, borrowed from main */
    char token_file[1025];
};

/* ---- cli_time.c */

uint64_t cli_clock_ms (clockid_t clock);
/* Makes CLOCK_REALTIME follow the handle's clock, which is ahead in a sandbox. */
void cli_clock_follow (const struct maitre *client);
void cli_pause_ms (uint64_t ms);

static inline struct id cli_id_in (const struct maitre_id *id)
{
    struct id out;
    memcpy (out.b, id->b, sizeof out.b);
    return out;
}

static inline struct maitre_id cli_id_out (const struct id *id)
{
    struct maitre_id out;
    memcpy (out.b, id->b, sizeof out.b);
    return out;
}

#endif
