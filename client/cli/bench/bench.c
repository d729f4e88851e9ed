/* maitre bench: options, lanes, the measured window.
 */
#include <errno.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/bench/bench.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "schemas/safeguard/safeguard.h"

#define CLIENTS_MAX 65536
#define CONNECTIONS_MAX 64
#define CONNECT_MS 10000
#define RACE_SECONDS_MAX 120

static const char usage[] = "maitre bench WORKLOAD [options]  measure a running cluster\n"
                            "maitre bench verify FILE         read back the bookings that --log recorded\n"
                            "                                 (exit 9: a violation)\n\n"
                            "Workloads\n"
                            "  reserve   book a new slot of one of 1000 resources, across all shards\n"
                            "  guest     book a named room in one of 1000 hotels, for a new customer with\n"
                            "            a name\n"
                            "  pair      book the same slot of a hotel and a band at once, at most two\n"
                            "            per customer in each\n"
                            "  read      read one of 10,000 reservations (linearizable)\n"
                            "  race      all clients compete for the 500 slots of one offer; measures the\n"
                            "            time until all are booked\n\n"
                            "Options\n"
                            "  --clients N      closed-loop clients (default: 64)\n"
                            "  --seconds S      the measured time (default: 10); a race ends by itself.\n"
                            "                   SIGTERM or SIGINT ends the run early, with a report\n"
                            "  --warmup S       the warm-up time (default: 2); a race has none\n"
                            "  --connections C  handles that the clients share, each with a thread and a\n"
                            "                   connection per node (default: 1)\n"
                            "  --value-bytes B  the size of a booking's note (default: 100)\n"
                            "  --groups G       pair: spread the resources over G placement groups\n"
                            "                   (default: 1)\n"
                            "  --across         pair: put the hotel and the band in different shards\n"
                            "  --blind          race: try every slot in turn, instead of continuing near\n"
                            "                   the earliest free slot that a refusal names\n"
                            "  --readers N      add N readers, each waiting for the events of its own\n"
                            "                   booking (default: 0)\n"
                            "  --follow         add one reader of all events; reports events per second\n"
                            "                   and their delay after the request\n"
                            "  --each-second    also report the number of operations in each second,\n"
                            "                   and the longest gap between a client's answers\n"
                            "  --log FILE       write one JSON line per acknowledged booking, for verify\n"
                            "  --json           print one JSON object\n\n"
                            "It creates its own providers, offers and bookings, so MAITRE_TOKEN must be\n"
                            "an API key that may do so.\n\n"
                            "Example: maitre bench reserve --clients 64 --seconds 10 --json\n";

const char *const bench_workload_names[BENCH_WORKLOADS] = {"reserve", "guest", "pair", "read", "race"};

uint64_t bench_now_ns (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * 1000000000u + (uint64_t) now.tv_nsec;
}

static double cpu_seconds (void)
{
    struct rusage use;
    getrusage (RUSAGE_SELF, &use);
    return (double) (use.ru_utime.tv_sec + use.ru_stime.tv_sec) +
           (double) (use.ru_utime.tv_usec + use.ru_stime.tv_usec) / 1e6;
}

static volatile sig_atomic_t interrupted;

static void interrupt_bench (int number)
{
    (void) number;
    interrupted = 1;
}

static void take_signals (void)
{
    struct sigaction action = {.sa_handler = interrupt_bench, .sa_flags = SA_RESTART | SA_RESETHAND};
    sigemptyset (&action.sa_mask);
    sigaction (SIGTERM, &action, NULL);
    sigaction (SIGINT, &action, NULL); /* a second one ends the process: whoever sends it does not want to wait */
}

static bool over (struct bench *bench)
{
    if (!atomic_load_explicit (&bench->stop, memory_order_relaxed) &&
        (interrupted != 0 || bench_now_ns () >= bench->end_ns))
        atomic_store (&bench->stop, true);
    return atomic_load_explicit (&bench->stop, memory_order_relaxed);
}

static void *run_lane (void *argument)
{
    struct bench_lane *lane = argument;
    for (uint32_t i = 0; i < lane->client_count; i++)
        bench_next (&lane->clients[i]);
    while (!over (lane->bench) && maitre_outstanding (lane->client) > 0)
        maitre_process (lane->client, 10);
    while (maitre_outstanding (lane->client) > 0)
        maitre_process (lane->client, 100);
    uint64_t now_ns = bench_now_ns ();
    for (uint32_t i = 0; i < lane->client_count; i++) {
        struct bench_client *client = &lane->clients[i];
        uint64_t last = client->answered_ns > lane->bench->begin_ns ? client->answered_ns : lane->bench->begin_ns;
        if (lane->bench->workload != BENCH_RACE && now_ns > last && now_ns - last > client->gap_ns)
            client->gap_ns = now_ns - last;
        if (client->gap_ns > lane->gap_ns)
            lane->gap_ns = client->gap_ns;
    }
    return NULL;
}

static int prepare_lane (struct bench *bench, struct bench_lane *lane, uint32_t index)
{
    int code = CLI_OK;
    lane->bench = bench;
    lane->client_count = bench->clients / bench->connections + (index < bench->clients % bench->connections ? 1 : 0);
    lane->clients = calloc (lane->client_count + 1, sizeof *lane->clients);
    if (lane->clients == NULL)
        return cli_complain (CLI_FAILED, "no memory for %u clients; ask for fewer", bench->clients);
    lane->client = cli_client (bench->cli, lane->client_count + 512, &code);
    if (lane->client == NULL)
        return code;
    if (maitre_connect (lane->client, CONNECT_MS) != MAITRE_OK)
        return cli_failed (bench->cli, maitre_error (lane->client));
    for (uint32_t i = 0; i < lane->client_count; i++) {
        lane->clients[i].lane = lane;
        lane->clients[i].random = (uint64_t) index << 32 | (i + 1);
    }
    if (bench->workload != BENCH_RACE) {
        lane->each_second = calloc (bench->seconds, sizeof *lane->each_second);
        lane->each_gap_ns = calloc (bench->seconds, sizeof *lane->each_gap_ns);
        if (lane->each_second == NULL || lane->each_gap_ns == NULL)
            return cli_complain (CLI_FAILED, "no memory");
    }
    return CLI_OK;
}

static int run (struct bench *bench)
{
    struct bench_lane *lanes = calloc (bench->connections, sizeof *lanes);
    pthread_t threads[CONNECTIONS_MAX];
    uint32_t started = 0;
    if (lanes == NULL)
        return cli_complain (CLI_FAILED, "no memory");
    int code = CLI_OK;
    for (uint32_t i = 0; i < bench->connections && code == CLI_OK; i++)
        code = prepare_lane (bench, &lanes[i], i);
    if (code == CLI_OK)
        code = bench_setup (bench, lanes[0].client);
    struct readers *readers = NULL;
    if (code == CLI_OK && bench->readers > 0)
        code = bench_readers_start (bench, bench->readers, &readers);
    bool reading = code == CLI_OK;
    struct follower *follower = NULL;
    if (code == CLI_OK && bench->follow)
        code = bench_follow_start (bench, &follower);
    bool following = code == CLI_OK;
    if (code == CLI_OK) {
        double cpu_s = cpu_seconds ();
        bool race = bench->workload == BENCH_RACE;
        bench->begin_ns = bench_now_ns () + (race ? 0 : bench->warmup_s * 1000000000u);
        bench->end_ns = bench->begin_ns + (race ? RACE_SECONDS_MAX : bench->seconds) * UINT64_C (1000000000);
        take_signals ();
        for (; started < bench->connections; started++)
            if (pthread_create (&threads[started], NULL, run_lane, &lanes[started]) != 0)
                break;
        if (started < bench->connections) {
            atomic_store (&bench->stop, true);
            code = cli_complain (CLI_FAILED, "no thread for a connection: %s; ask for fewer", strerror (errno));
        }
        for (uint32_t i = 0; i < started; i++)
            pthread_join (threads[i], NULL);
        uint64_t now_ns = bench_now_ns ();
        if (interrupted != 0 && now_ns < bench->end_ns)
            bench->end_ns = now_ns > bench->begin_ns ? now_ns : bench->begin_ns;
        json_t *more = json_object ();
        int followed = bench_follow_stop (&follower, following, more);
        code = code == CLI_OK ? followed : code;
        if (code == CLI_OK)
            code = bench_report (bench, lanes, cpu_seconds () - cpu_s, more);
        else
            json_decref (more);
    }
    json_t *none = json_object ();
    int followed = bench_follow_stop (&follower, false, none); /* one that could not begin */
    code = code == CLI_OK ? followed : code;
    json_decref (none);
    int heard = bench_readers_stop (&readers, reading);
    code = code == CLI_OK ? heard : code;
    for (uint32_t i = 0; i < bench->connections; i++) {
        maitre_destroy (&lanes[i].client);
        free (lanes[i].clients);
        free (lanes[i].latencies_us);
        free (lanes[i].each_second);
        free (lanes[i].each_gap_ns);
    }
    free (lanes);
    return code;
}

static int parse (struct cli *cli, struct bench *bench)
{
    bool bad = false;
    bench->clients = (uint32_t) cli_take_number (cli, "--clients", 64, 1, CLIENTS_MAX, &bad);
    bench->connections = (uint32_t) cli_take_number (cli, "--connections", 1, 1, CONNECTIONS_MAX, &bad);
    bench->seconds = cli_take_number (cli, "--seconds", 10, 1, 86400, &bad);
    bench->warmup_s = cli_take_number (cli, "--warmup", 2, 0, 3600, &bad);
    bench->value_bytes = (uint32_t) cli_take_number (cli, "--value-bytes", 100, 0, BENCH_VALUE_MAX, &bad);
    bench->groups = (uint32_t) cli_take_number (cli, "--groups", 1, 1, BENCH_PAIR_SIDE / 2, &bad);
    bench->readers = (uint32_t) cli_take_number (cli, "--readers", 0, 0, CLIENTS_MAX / 2, &bad);
    bench->blind = cli_take_flag (cli, "--blind");
    bench->across = cli_take_flag (cli, "--across");
    bench->follow = cli_take_flag (cli, "--follow");
    bench->each_second = cli_take_flag (cli, "--each-second");
    const char *path = cli_take (cli, "--log", &bad);
    if (bad)
        return CLI_USAGE;
    if (cli->argc != 1)
        return cli_complain (
            CLI_USAGE, "bench takes one workload: reserve, guest, pair, read or race; see maitre bench --help");
    size_t at = 0;
    while (at < BENCH_WORKLOADS && strcmp (bench_workload_names[at], cli->argv[0]) != 0)
        at++;
    if (at == BENCH_WORKLOADS)
        return cli_complain (CLI_USAGE, "%s is no workload: take reserve, guest, pair, read or race", cli->argv[0]);
    bench->workload = (enum bench_workload) at;
    if (bench->connections > bench->clients)
        bench->connections = bench->clients;
    if (BENCH_PAIR_SIDE % bench->groups != 0 || (BENCH_PAIR_SIDE / bench->groups) % 7 == 0)
        return cli_complain (CLI_USAGE, "--groups must divide %d", BENCH_PAIR_SIDE);
    if (path != NULL && bench->workload == BENCH_GUEST)
        return cli_complain (CLI_USAGE, "verify checks single slots, not rooms: use --log with reserve, pair or race");
    if (path != NULL && (bench->log = fopen (path, "we")) == NULL)
        return cli_complain (CLI_USAGE, "cannot write %s: %s; give another path", path, strerror (errno));
    if (bench->log != NULL)
        setvbuf (bench->log, NULL, _IOLBF, BUFSIZ); /* whoever ends the bench finds what was acknowledged */
    return CLI_OK;
}

int cli_bench (struct cli *cli)
{
    if (cli->help || cli->argc == 0) {
        fputs (usage, cli->help ? stdout : stderr);
        return cli->help ? CLI_OK : CLI_USAGE;
    }
    if (strcmp (cli->argv[0], "verify") == 0)
        return bench_verify (cli);
    safeguard_raise_descriptors ();
    struct bench *bench = calloc (1, sizeof *bench);
    if (bench == NULL)
        return cli_complain (CLI_FAILED, "no memory");
    bench->cli = cli;
    int code = parse (cli, bench);
    if (code == CLI_OK)
        code = run (bench);
    if (bench->log != NULL && fclose (bench->log) != 0)
        code = cli_complain (CLI_FAILED, "the log could not be written: %s", strerror (errno));
    free (bench->reservations);
    free (bench);
    return code;
}
