/* How often a wrong password may be tried, asked before any hashing (C1): first of one account from one address, then of one
 * account from anywhere, and from one address of any account.
 *
 * Only what was judged counts. Where an account's password was once right from an address, the two wide limits do not hold for
 * that pair: whoever guesses shuts nobody out but himself, even behind a web site that is one address for all its users.
 *
 * Room: node/identity; pure (time comes in). Ownership: heap object, password_throttle_new/_destroy. Thread safety:
 * none; the reactor's thread alone.
 *
 * Invariants (password_throttle_check):
 *  1. At most `entries_max` buckets exist; the one that was used longest ago makes room, which gives away one burst at
 * most.
 *  2. tokens <= burst in every bucket. They may be below 0: many tries can be under way before the first is judged.
 */
#ifndef MAITRED_NODE_IDENTITY_PASSWORD_THROTTLE_H
#define MAITRED_NODE_IDENTITY_PASSWORD_THROTTLE_H

#include <stdint.h>

#include "schemas/runtime/bytes.h"
#include "schemas/runtime/status.h"

struct password_throttle;

struct password_throttle_limits {
    uint32_t pair_burst;         /* wrong passwords of one account from one address in a row; 0: 10 */
    uint32_t pair_per_minute;    /* ... and then; 0: 10 */
    uint32_t account_burst;      /* of one account from all addresses; 0: 100 */
    uint32_t account_per_minute; /* 0: 100 */
    uint32_t address_burst;      /* from one address of all accounts, and registrations from one address; 0: 100 */
    uint32_t address_per_minute; /* 0: 100 */
    uint32_t entries_max;        /* buckets of all kinds together; 0: 20000, at most 1000000 */
    uint64_t seed;               /* random, of the table: names that collide cannot be chosen from outside */
};

/* INVALID_ARGUMENT: a limit beyond 1,000,000. RESOURCE_EXHAUSTED: no memory. The caller destroys on OK. */
WARN_UNUSED enum status password_throttle_new (
    const struct password_throttle_limits *limits, struct password_throttle **throttle);
void password_throttle_destroy (struct password_throttle **throttle);

/* May a password of `account` (the normalised login; empty: a registration) from `address` (text without the port; empty: not
 * known, and not counted) be judged? RESOURCE_EXHAUSTED and *retry_after_ms > 0 when not: answer RESOURCE_EXHAUSTED /
 * TOO_MANY_ATTEMPTS without hashing. A now_ms (monotonic) that goes back counts as standing still. */
WARN_UNUSED enum status password_throttle_ask (struct password_throttle *throttle, uint64_t now_ms,
    struct bytes account, struct bytes address, uint32_t *retry_after_ms);

/* It was wrong, or may have been found to be; a registration was carried out. `request` names the call: what is repeated
 * counts once. */
void password_throttle_wrong (struct password_throttle *throttle, uint64_t now_ms, struct bytes account,
    struct bytes address, struct bytes request);

/* It was right. */
void password_throttle_right (
    struct password_throttle *throttle, uint64_t now_ms, struct bytes account, struct bytes address);

/* Links to register go to any stranger, so their sender also has a slow budget: ten times address_burst, and then a
 * hundredth of address_per_minute. The wait is 0 while it has some left. */
uint32_t password_throttle_mail_wait_ms (struct password_throttle *throttle, uint64_t now_ms, struct bytes address);
void password_throttle_mailed (struct password_throttle *throttle, uint64_t now_ms, struct bytes address);

/* Buckets at hand, for metrics and tests. */
uint32_t password_throttle_entries (const struct password_throttle *throttle);
void password_throttle_check (const struct password_throttle *throttle);

#endif
