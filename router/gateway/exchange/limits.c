/* How many requests of the API an address and a token may send: a bucket each, which holds ten seconds' worth.
 *
 * The token is counted, not the person whom it names: the gateway does not verify it, and with a forged one somebody else's
 * share could be used up.
 */
#include <sodium.h>
#include <string.h>

#include "router/gateway/exchange/gateway.h"
#include "router/route/route_admission.h"

#define BURST_S 10
#define HOUR_S 3600

static bool open_one (struct route_admission **admission, uint32_t rate_per_s, uint32_t burst_s)
{
    struct route_limits limits = {.rate_per_s = rate_per_s, .burst = rate_per_s * burst_s};
    randombytes_buf (limits.hash_key, sizeof limits.hash_key);
    return rate_per_s == 0 || route_admission_new (&limits, admission) == STATUS_OK;
}

bool limits_open (struct gateway *gateway)
{
    randombytes_buf (gateway->hash_key, sizeof gateway->hash_key);
    return open_one (&gateway->by_address, gateway->options.address_rate, BURST_S) &&
           open_one (&gateway->by_token, gateway->options.token_rate, BURST_S) &&
           open_one (&gateway->writes, gateway->options.address_writes, 1) &&
           open_one (&gateway->logins, gateway->options.address_writes, 1);
}

void limits_close (struct gateway *gateway)
{
    route_admission_destroy (&gateway->by_address);
    route_admission_destroy (&gateway->by_token);
    route_admission_destroy (&gateway->writes);
    route_admission_destroy (&gateway->logins);
}

/* The bucket's rate is for period_s seconds: its clock runs that many times slower. */
static bool admit (struct exchange *exchange, struct route_admission *admission, uint32_t period_s,
    const struct id *who, int64_t *left, const char *reason, const char *message)
{
    struct route_admission_verdict verdict =
        route_admit (admission, gateway_now_us () / 1000 / period_s, who, UINT32_MAX, 0);
    *left = (int64_t) verdict.left;
    if (verdict.status == STATUS_OK)
        return true;
    struct maitre_reply refusal = {.status = MAITRE_RESOURCE_EXHAUSTED,
        .reason = reason,
        .message = message,
        .retry_after_ms = verdict.retry_after_ms * period_s};
    exchange->gateway->counters.refused_rate++;
    problem_from (exchange, &refusal);
    return false;
}

/* ---- addresses */

bool limits_admit_address (struct exchange *exchange)
{
    const struct gateway *gateway = exchange->gateway;
    if (gateway->by_address == NULL)
        return true;
    return admit (exchange, gateway->by_address, 1, &exchange->visitor, &exchange->address_left, "ADDRESS_RATE",
        "more requests come from your address than it may send; wait as long as Retry-After says");
}

bool limits_charge_address (struct exchange *exchange)
{
    struct route_admission *admission = exchange->gateway->by_address;
    return admission == NULL ||
           route_admit (admission, gateway_now_us () / 1000, &exchange->visitor, UINT32_MAX, 0).status == STATUS_OK;
}

/* Each write leaves a stored reply and events in its shard, and anybody can make guest keys and accounts. */
static bool admit_hourly (struct exchange *exchange, struct route_admission *admission)
{
    int64_t left;
    return admission == NULL ||
           admit (exchange, admission, HOUR_S, &exchange->visitor, &left, "ADDRESS_RATE",
               "more changes come from your address than it may make; wait as long as Retry-After says");
}

bool limits_admit_write (struct exchange *exchange)
{
    /* The cluster refuses a forged token before it stores anything. */
    return exchange->appointed || admit_hourly (exchange, exchange->gateway->writes);
}

bool limits_admit_login (struct exchange *exchange)
{
    return admit_hourly (exchange, exchange->gateway->logins);
}

/* ---- tokens */

bool limits_admit_token (struct exchange *exchange)
{
    const struct gateway *gateway = exchange->gateway;
    struct id who;
    if (gateway->by_token == NULL || exchange->token[0] == '\0')
        return true;
    crypto_generichash (who.b, sizeof who.b, (const uint8_t *) exchange->token, strlen (exchange->token), NULL, 0);
    return admit (exchange, gateway->by_token, 1, &who, &exchange->token_left, "TOKEN_RATE",
        "you send more requests than a login may; wait as long as Retry-After says");
}

/* ---- headers (draft-ietf-httpapi-ratelimit-headers) */

static void tell (struct exchange *exchange, const char *name, uint32_t rate, int64_t left)
{
    uint32_t most = rate * BURST_S;
    if (rate == 0 || left == NOT_COUNTED)
        return;
    answer_header (exchange, "RateLimit-Policy", "\"%s\";q=%u;w=%d", name, most, BURST_S);
    answer_header (exchange, "RateLimit", "\"%s\";r=%u;t=%u", name, (unsigned) left,
        (unsigned) ((most - (uint32_t) left + rate - 1) / rate));
}

void limits_tell (struct exchange *exchange)
{
    const struct gateway_options *options = &exchange->gateway->options;
    tell (exchange, "address", options->address_rate, exchange->address_left);
    tell (exchange, "token", options->token_rate, exchange->token_left);
}
