/* A request that waits for a change: GET with If-None-Match and "Prefer: wait=20" (RFC 7240) is answered when the answer
 * is another one, or with 304 when the time is over.
 *
 * Only the answer itself says whether it has changed, so the gateway reads again. What everybody may see is read once for all who
 * wait for it: a thousand calendars of one evening cost three reads a second. Nobody else is answered from that.
 */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/checksum.h"

#define WAIT_S_MAX 30
#define PUBLIC_US 333000
#define OWN_US 1000000
#define PAYMENT_US_MIN 20000
#define ASKED_US 1000000 /* for so long a reading by somebody else is waited for */

static bool is_public (const struct method *method)
{
    if (method->number == METHOD_NUMBER_AVAIL_SEARCH || method->number == METHOD_NUMBER_AVAIL_FIND_TABLE ||
        method->number == METHOD_NUMBER_AVAIL_GRID)
        return false; /* they apply the caller's own limits */
    return strncmp (method->name, "catalog.", 8) == 0 || strncmp (method->name, "avail.", 6) == 0;
}

static struct watch_recent *recent_of (const struct exchange *exchange)
{
    return &exchange->gateway->recent[exchange->watch.request % WATCH_RECENT];
}

void watch_asks (struct exchange *exchange, struct bytes request)
{
    exchange->watch.request = checksum64 (exchange->method->number, request);
}

void watch_hears (struct exchange *exchange, const struct maitre_reply *reply)
{
    exchange->watch.reply = checksum64 (reply->status, bytes_of (reply->body.data, reply->body.len));
    if (is_public (exchange->method))
        *recent_of (exchange) = (struct watch_recent){
            .request = exchange->watch.request, .reply = exchange->watch.reply, .at_us = gateway_now_us ()};
}

static void watch_add (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    exchange->watch.next = gateway->watchers;
    gateway->watchers = exchange;
    gateway->watching++;
}

/* A payment's step is usually done within moments, and a customer waits for it: the pauses start short and double. */
static uint64_t pause_us_of (const struct exchange *exchange, uint64_t now_us)
{
    uint64_t waited_us = now_us - exchange->started_us;
    if (exchange->method->number == METHOD_NUMBER_PAY_GET && waited_us < OWN_US)
        return waited_us > PAYMENT_US_MIN ? waited_us : PAYMENT_US_MIN;
    return is_public (exchange->method) ? PUBLIC_US : OWN_US;
}

bool watch_waits (struct exchange *exchange)
{
    struct gateway *gateway = exchange->gateway;
    const char *prefer = exchange_header (exchange, "Prefer"), *wait = prefer != NULL ? strstr (prefer, "wait=") : NULL;
    long seconds = wait != NULL ? strtol (wait + strlen ("wait="), NULL, 10) : 0;
    uint64_t now_us = gateway_now_us (), pause_us = pause_us_of (exchange, now_us);
    seconds = seconds > WAIT_S_MAX ? WAIT_S_MAX : seconds;
    /* Others need connections, too. */
    if (seconds <= 0 || exchange->gone || now_us + pause_us > exchange->started_us + (uint64_t) seconds * 1000000 ||
        gateway->draining || gateway->watching >= gateway->options.connections_max / 2)
        return false;
    exchange->watch.looked_us = now_us;
    exchange->watch.wake_us = now_us + pause_us;
    watch_add (exchange);
    return true;
}

/* Whether somebody else has read the same since, and it was as before, or is reading it now: then there is nothing to do. */
static bool is_done (struct exchange *exchange, uint64_t now_us)
{
    struct watch_recent *recent = recent_of (exchange);
    if (!is_public (exchange->method))
        return false;
    if (recent->request == exchange->watch.request && recent->at_us > exchange->watch.looked_us) {
        if (recent->reply != exchange->watch.reply)
            return false;
        if (!watch_waits (exchange)) {
            show_unchanged (exchange);
            work_settle (exchange);
        }
        return true;
    }
    if (recent->request == exchange->watch.request && recent->asked_us + ASKED_US > now_us) {
        exchange->watch.wake_us = now_us + ASKED_US / 20;
        watch_add (exchange);
        return true;
    }
    recent->request = exchange->watch.request;
    recent->reply = exchange->watch.reply;
    recent->asked_us = now_us;
    return false;
}

uint64_t watch_tick (struct gateway *gateway, uint64_t now_us)
{
    struct exchange *due = gateway->watchers, *next;
    uint64_t wake_us = UINT64_MAX;
    gateway->watchers = NULL;
    gateway->watching = 0;
    for (struct exchange *exchange = due; exchange != NULL; exchange = next) {
        next = exchange->watch.next;
        if ((exchange->watch.wake_us > now_us && !gateway->draining) || !work_is_idle (exchange)) {
            watch_add (exchange);
        } else if (gateway->draining || !is_done (exchange, now_us)) {
            exchange->watch.wake_us = 0;
            work_run (exchange, api_again);
        }
    }
    for (const struct exchange *exchange = gateway->watchers; exchange != NULL; exchange = exchange->watch.next)
        wake_us = exchange->watch.wake_us < wake_us ? exchange->watch.wake_us : wake_us;
    return wake_us;
}
