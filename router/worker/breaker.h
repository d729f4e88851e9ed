/* A circuit breaker: a service that fails again and again is left alone for a while, so that nobody waits for it.
 *
 * Room: router/worker, pure. Thread safety: none; its user locks.
 *
 *   closed --three failures in a row--> open --pause over--> one try --answered--> closed
 *                                         ^---------------------fails: twice the pause, a minute at most
 */
#ifndef MAITRED_ROUTER_WORKER_BREAKER_H
#define MAITRED_ROUTER_WORKER_BREAKER_H

#include <stdint.h>

#define BREAKER_FAILURES 3
#define BREAKER_PAUSE_MS 2000
#define BREAKER_PAUSE_MS_MAX 60000

struct breaker {
    unsigned failures; /* in a row */
    uint64_t pause_ms, until_ms;
};

/* True when the service may be asked now. Of many who ask when the pause is over, one may. */
static inline bool breaker_allows (struct breaker *breaker, uint64_t now_ms)
{
    if (breaker->failures < BREAKER_FAILURES)
        return true;
    if (now_ms < breaker->until_ms)
        return false;
    breaker->until_ms = now_ms + breaker->pause_ms;
    return true;
}

static inline void breaker_note (struct breaker *breaker, uint64_t now_ms, bool answered)
{
    if (answered) {
        *breaker = (struct breaker){0};
        return;
    }
    if (++breaker->failures < BREAKER_FAILURES)
        return;
    breaker->pause_ms = breaker->pause_ms == 0                         ? BREAKER_PAUSE_MS
                        : breaker->pause_ms < BREAKER_PAUSE_MS_MAX / 2 ? 2 * breaker->pause_ms
                                                                       : BREAKER_PAUSE_MS_MAX;
    breaker->until_ms = now_ms + breaker->pause_ms;
}

#endif
