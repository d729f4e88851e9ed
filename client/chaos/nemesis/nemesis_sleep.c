/* Hours that no machine saw: all nodes are suspended (their CLOCK_BOOTTIME knows) or paused as virtual machines are (no clock
 * knows; the wall clocks are set right at once). The clients' clocks follow seconds later: they are right all the time, but
 * what a node has heard of the others' clocks is older than that for a moment.
 *
 * The clocks stay ahead for the rest of the run, as they would.
 */
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "client/chaos/nemesis/nemesis.h"

#define MINUTE_NS INT64_C (60000000000)
#define MOST_NS (600 * MINUTE_NS) /* of a run: request ids live for a day */

static struct {
    struct preload_chaos *clients; /* their clock */
    int64_t slept_ns, owed_ns;     /* in all; that the clients' clock has not got yet */
    char control[NEMESIS_PATH + 32], preload[NEMESIS_PATH + 64], sanitizer[NEMESIS_PATH];
} night;

const char *const *nemesis_sleep_environment (struct nemesis *run)
{
    static const char *more[4];
    char path[NEMESIS_PATH];
    if ((run->options.families >> FAMILY_SLEEP & 1) == 0 || !nemesis_path (path, run->cluster, "clients.chaos"))
        return more;
    int fd = open (path, O_RDWR | O_CREAT | O_CLOEXEC, 0644);
    void *mapped = MAP_FAILED;
    if (fd >= 0 && ftruncate (fd, sizeof *night.clients) == 0)
        mapped = mmap (NULL, sizeof *night.clients, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
    if (fd >= 0)
        close (fd);
    if (mapped == MAP_FAILED)
        return more;
    night.clients = mapped;
    const char *options = getenv ("ASAN_OPTIONS");
    snprintf (night.control, sizeof night.control, PRELOAD_CHAOS_ENVIRONMENT "=%s", path);
    snprintf (night.preload, sizeof night.preload, "LD_PRELOAD=%s/test/support/preload_chaos.so", run->options.bin);
    snprintf (night.sanitizer, sizeof night.sanitizer, "ASAN_OPTIONS=%s%sverify_asan_link_order=0",
        options != NULL ? options : "", options != NULL ? ":" : "");
    more[0] = night.control;
    more[1] = night.preload;
    more[2] = night.sanitizer;
    return more;
}

static void signal_all (struct nemesis *run, int signal)
{
    for (uint32_t node = 1; node <= run->options.nodes; node++)
        if (run->nodes[node].state == NODE_RUNNING)
            kill (run->nodes[node].pid, signal);
}

uint64_t nemesis_sleep_on (struct nemesis *run)
{
    /* Where wall clocks are wrong as well nobody could know how long a pause was. */
    bool paused = nemesis_draw (run, 2) == 0 && (run->options.families >> FAMILY_CLOCK & 1) == 0;
    int64_t minutes = (int64_t) nemesis_between (run, 11, 120);
    if (night.clients == NULL || nemesis_guest_is_there () || night.slept_ns + minutes * MINUTE_NS > MOST_NS)
        return 0;
    signal_all (run, SIGSTOP);
    for (uint32_t node = 1; node <= run->options.nodes; node++) {
        struct preload_chaos *chaos = run->nodes[node].chaos;
        atomic_fetch_add (paused ? &chaos->paused_ns : &chaos->suspended_ns, minutes * MINUTE_NS);
    }
    signal_all (run, SIGCONT);
    night.slept_ns += minutes * MINUTE_NS;
    night.owed_ns = minutes * MINUTE_NS;
    nemesis_note (run, "begin", FAMILY_SLEEP, "all machines were %s for %lld minutes", paused ? "paused" : "suspended",
        (long long) minutes);
    return nemesis_between (run, 3000, 6000);
}

void nemesis_sleep_off (struct nemesis *run)
{
    atomic_fetch_add (&night.clients->suspended_ns, night.owed_ns);
    night.owed_ns = 0;
    nemesis_note (run, "end", FAMILY_SLEEP, "the clients call by the new time");
}
