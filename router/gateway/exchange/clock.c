/* Time and chance. */
#include <sodium.h>
#include <time.h>

#include "router/gateway/exchange/gateway.h"

uint64_t gateway_now_us (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * 1000000 + (uint64_t) now.tv_nsec / 1000;
}

uint64_t gateway_now_ms (void)
{
    struct timespec now;
    clock_gettime (CLOCK_REALTIME, &now);
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000;
}

uint64_t gateway_random (void)
{
    uint64_t random;
    randombytes_buf (&random, sizeof random);
    return random;
}
