#include "test/sim/simulation.h"

const char *const sim_family_names[SIM_FAMILIES] = {"loss", "delay", "duplicate", "reorder", "partition", "one-way",
    "reset", "crash", "torn", "power", "pause", "slow-disk", "drift", "rot", "transfer", "members", "compact", "small",
    "churn", "clock", "all-clocks", "disk-full", "bit-flip", "misdirected", "io-error", "wipe", "sleep", "upgrade",
    "older-image", "roster", "checks", "wrong-row", "bad-block", "copy", "keys", "backup", "stop", "many-shards",
    "all-calls", "lasting", "recovery"};

uint64_t sim_families_lasting (uint64_t families)
{
    return SIM_LASTING | (families & (SIM_LOSS | SIM_DELAY | SIM_DUPLICATE | SIM_REORDER | SIM_PARTITION | SIM_ONE_WAY |
                                         SIM_RESET | SIM_CRASH | SIM_PAUSE | SIM_SLOW_DISK | SIM_TRANSFER |
                                         SIM_COMPACT | SIM_CHURN | SIM_BACKUP | SIM_STOP));
}

uint64_t sim_families_draw (uint64_t seed, bool services)
{
    /* A cluster that is down most of the time finishes no long operation, so some seeds have few of these. */
    const uint64_t outages =
        (SIM_FAMILY (SIM_RAFT_FAMILIES) - 1) & ~(SIM_TRANSFER | SIM_MEMBERS | SIM_COMPACT | SIM_SMALL);
    uint64_t random = ~seed, families = 0;
    uint64_t outage_one_in = services && sim_random_next (&random) % 2 == 0 ? 10 : 3;
    for (unsigned bit = 0; bit < (services ? SIM_FAMILIES : SIM_RAFT_FAMILIES); bit++) {
        uint64_t family = SIM_FAMILY (bit), one_in = family & outages ? outage_one_in : 3;
        if (family & (SIM_SLEEP | SIM_UPGRADE | SIM_COPY | SIM_LASTING))
            one_in = 6;
        if (family == SIM_RECOVERY)
            one_in = 10;
        if (family == SIM_MANY_SHARDS)
            one_in = 20;
        if (sim_random_next (&random) % one_in == 0)
            families |= family;
    }
    if (families & SIM_RECOVERY) /* it needs right clocks, a sound survivor, and the workload of bookings */
        families &= ~(SIM_CLOCK | SIM_CLOCKS | SIM_SLEEP | SIM_ROT | SIM_FLIP | SIM_MISDIRECT | SIM_WRONG_ROW |
                      SIM_BAD_BLOCK | SIM_ALL_CALLS | SIM_MANY_SHARDS);
    return families & SIM_LASTING ? sim_families_lasting (families) : families;
}
