#include "node/health/links.h"

#define SAMPLES 32

uint64_t links_echo (struct peer_link *link, uint64_t now_ms)
{
    uint64_t echo_ms = link->peer_ms == 0 ? 0 : link->peer_ms + (now_ms - link->received_ms);
    link->peer_ms = 0;
    return echo_ms;
}

void links_receive (
    struct peer_link *link, uint64_t sent_ms, uint64_t echo_ms, uint64_t now_ms, uint64_t late_ms, uint64_t most_ms)
{
    if (link->peer_ms == 0) { /* of pulses that arrive together, the first shows the delay */
        link->peer_ms = sent_ms;
        link->received_ms = now_ms;
    }
    if (echo_ms == 0)
        return;
    uint64_t took_ms = now_ms > echo_ms && now_ms - echo_ms > late_ms ? now_ms - echo_ms - late_ms : 0;
    link->round_trips_ms =
        link->round_trips_ms * (SAMPLES - 1) / SAMPLES + (uint32_t) (took_ms < most_ms ? took_ms : most_ms);
    link->silent_ms = 0;
    link->is_measured = true;
    link->is_broken = false;
}

void links_tick (struct peer_link *link, enum link_peer peer, uint32_t elapsed_ms, uint32_t broken_ms)
{
    if (peer == LINK_PEER_GONE) {
        link->round_trips_ms = link->silent_ms = 0;
        link->is_measured = link->is_broken = false;
    } else if (!link->is_broken) {
        link->silent_ms = peer == LINK_PEER_ALIVE ? link->silent_ms + elapsed_ms : 0;
        link->is_broken = link->silent_ms >= broken_ms;
        link->is_measured = link->is_measured && !link->is_broken;
    }
}

uint32_t links_round_trip_ms (const struct peer_link *links, size_t count)
{
    uint32_t median = UINT32_MAX;
    for (const struct peer_link *link = links; link < links + count; link++) {
        size_t all = 0, within = 0;
        if (!link->is_measured || link->round_trips_ms >= median)
            continue;
        for (const struct peer_link *other = links; other < links + count; other++) {
            all += other->is_measured;
            within += other->is_measured && other->round_trips_ms <= link->round_trips_ms;
        }
        median = 2 * within >= all ? link->round_trips_ms : median;
    }
    return median == UINT32_MAX ? 0 : median / SAMPLES;
}
