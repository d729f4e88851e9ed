/* Requests to Stripe's API: forms, errors, lists and amounts.
 *
 * Module: router/worker. Thread safety: a `struct stripe` belongs to the thread of its run.
 */
#ifndef MAITRED_ROUTER_WORKER_STRIPE_H
#define MAITRED_ROUTER_WORKER_STRIPE_H

#include <jansson.h>

#include "router/worker/worker.h"

/* The version of npm's `stripe` in test/npm, whose types the tests check every request against. */
#define STRIPE_VERSION "2026-12-16.endive"

struct stripe {
    struct run *run;
    const char *account; /* a connected account; NULL: that of the key */
};

/* Unless it is STRIPE_OK, run->error says why. */
enum stripe_result {
    STRIPE_OK,
    STRIPE_RETRY,     /* no answer, a conflict or a rate limit: repeat the request under the same key */
    STRIPE_UNDECIDED, /* a server error, which the key may keep: the request may still take effect */
    STRIPE_KEY_USED,  /* the idempotency key was used with other parameters */
    STRIPE_BAD_KEY,   /* the secret key is wrong */
    STRIPE_FORBIDDEN, /* the key has no access to the account or the operation */
    STRIPE_REFUSED,   /* the request is invalid, or its object does not exist */
};

static inline bool stripe_is_final (enum stripe_result result)
{
    return result == STRIPE_FORBIDDEN || result == STRIPE_REFUSED;
}

/* Parameters, URL-encoded. It starts zeroed. One that has overflowed is never sent. */
struct stripe_form {
    char text[8192];
    size_t len;
    bool overflowed;
};
void stripe_form_add (struct stripe_form *form, const char *name, const char *value);
void stripe_form_add_number (struct stripe_form *form, const char *name, uint64_t value);

/* /v1/COLLECTION, /v1/COLLECTION/ID or /v1/COLLECTION/ID/ACTION. */
struct stripe_request {
    const char *collection, *id, *action;
    const struct stripe_form *form; /* NULL: no parameters */
    const char *key;                /* the idempotency key of a POST; NULL: a GET */
};

/* The caller releases *object, which is NULL unless the result is STRIPE_OK. `object` may be NULL. */
enum stripe_result stripe_send (const struct stripe *stripe, const struct stripe_request *request, json_t **object);

/* Visits every object of a list, the newest first. */
typedef void stripe_visit (void *argument, json_t *object);
enum stripe_result stripe_list (const struct stripe *stripe, const char *collection, const struct stripe_form *filter,
    stripe_visit *visit, void *argument);

/* A text field; empty if it is missing or null. */
const char *stripe_text (const json_t *object, const char *field);
/* A field that is an amount or a time; 0 if it is missing, negative or absurdly large. */
uint64_t stripe_number (const json_t *object, const char *field);
bool stripe_has_status (const json_t *object, const char *status);

/* Converts from the minor units of ISO 4217 to Stripe's. False: Stripe cannot express the amount. */
bool stripe_amount (const char *currency, uint64_t amount_minor, uint64_t *amount);
/* Why stripe_amount refuses amounts in this currency, for people. */
const char *stripe_amount_rule (const char *currency);
uint64_t stripe_amount_minor (const char *currency, uint64_t amount);

#endif
