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
    static thread_local uint64_t drawn[32]; /* with one system call */
    static thread_local size_t left;
    if (left == 0) {
        randombytes_buf (drawn, sizeof drawn);
        left = sizeof drawn / sizeof *drawn;
    }
    return drawn[--left];
}
