#include "test/sim/simulation.h"

const char *const sim_family_names[SIM_FAMILIES] = {"loss", "delay", "duplicate", "reorder", "partition", "one-way",
    "reset", "crash", "torn", "power", "pause", "slow-disk", "drift", "rot", "transfer", "members", "compact", "small",
    "churn", "clock", "all-clocks", "disk-full", "bit-flip", "misdirected", "io-error", "wipe", "sleep", "upgrade",
    "older-image", "roster", "checks", "wrong-row", "bad-block", "copy", "keys", "backup", "stop", "many-shards",
    "all-calls"};

uint64_t sim_families_draw (uint64_t seed, bool services)
{
    /* A cluster that is down most of the time finishes no long operation, so some seeds have few of these. */
    const uint64_t outages =
        (SIM_FAMILY (SIM_RAFT_FAMILIES) - 1) & ~(SIM_TRANSFER | SIM_MEMBERS | SIM_COMPACT | SIM_SMALL);
    uint64_t random = ~seed, families = 0;
    uint64_t outage_one_in = services && sim_random_next (&random) % 2 == 0 ? 10 : 3;
    for (unsigned bit = 0; bit < (services ? SIM_FAMILIES : SIM_RAFT_FAMILIES); bit++) {
        uint64_t family = SIM_FAMILY (bit), one_in = family & outages ? outage_one_in : 3;
        if (family & (SIM_SLEEP | SIM_UPGRADE | SIM_COPY))
            one_in = 6;
        if (family == SIM_MANY_SHARDS)
            one_in = 20;
        if (sim_random_next (&random) % one_in == 0)
            families |= family;
    }
    return families;
}
