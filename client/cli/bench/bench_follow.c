/* --follow: one reader hears of every booking of the cluster, and how long after it was asked for.
 */
#include <maitre_feed.h>
#include <pthread.h>
#include <stdlib.h>

#include "client/cli/bench/bench.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"

#define DELAYS_MS_MAX 60000 /* longer ones count as this */

struct follower {
    const struct bench *bench;
    struct maitre *client;
    struct maitre_feed **feeds;
    uint32_t shards;
    pthread_t thread;
    _Atomic bool stop;
    bool failed;
    uint64_t heard, by_delay[DELAYS_MS_MAX + 1];
};

/* An id begins with the time of its making, by the clock of this machine. */
static void hear (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    struct follower *follower = user;
    uint64_t now_ns = bench_now_ns ();
    (void) feed;
    follower->failed = follower->failed || error != NULL;
    if (event == NULL || event->kind != MAITRE_RESERVATION_CHANGED || now_ns < follower->bench->begin_ns ||
        now_ns >= follower->bench->end_ns)
        return;
    struct id request = cli_id_in (&event->request_id);
    uint64_t now_ms = cli_clock_ms (CLOCK_REALTIME), made_ms = id_time_ms (&request);
    uint64_t delay_ms = now_ms > made_ms ? now_ms - made_ms : 0;
    follower->by_delay[delay_ms < DELAYS_MS_MAX ? delay_ms : DELAYS_MS_MAX]++;
    follower->heard++;
}

static void *run (void *argument)
{
    struct follower *follower = argument;
    while (!atomic_load (&follower->stop))
        maitre_process (follower->client, 100);
    return NULL;
}

int bench_follow_start (const struct bench *bench, struct follower **out)
{
    struct maitre_feed_options options;
    struct cli_cluster cluster;
    int code = CLI_OK;
    struct follower *follower = calloc (1, sizeof *follower);
    *out = follower;
    if (follower == NULL)
        return cli_complain (CLI_FAILED, "no memory for a reader");
    follower->bench = bench;
    follower->client = cli_client (bench->cli, 0, &code);
    if (follower->client == NULL)
        return code;
    if (cli_cluster_get (follower->client, &cluster) != MAITRE_OK)
        return cli_failed (bench->cli, maitre_error (follower->client));
    follower->feeds = calloc (cluster.shard_count, sizeof (struct maitre_feed *));
    maitre_feed_options_init (&options);
    for (options.shard = 1; follower->feeds != NULL && options.shard <= cluster.shard_count; options.shard++) {
        struct maitre_feed **feed = &follower->feeds[follower->shards];
        if (maitre_feed_open (follower->client, &options, feed) != MAITRE_OK ||
            maitre_feed_start (*feed, hear, follower) != MAITRE_OK)
            return cli_failed (bench->cli, maitre_error (follower->client));
        follower->shards++;
    }
    if (follower->feeds == NULL || pthread_create (&follower->thread, NULL, run, follower) != 0)
        return cli_complain (CLI_FAILED, "no memory or thread for a reader");
    return CLI_OK;
}

static double percentile_ms (const struct follower *follower, double share)
{
    uint64_t wanted = (uint64_t) (share * (double) follower->heard), passed = 0;
    for (uint32_t ms = 0; ms <= DELAYS_MS_MAX; ms++) {
        passed += follower->by_delay[ms];
        if (passed > wanted)
            return ms;
    }
    return 0;
}

int bench_follow_stop (struct follower **self_p, bool started, json_t *report)
{
    struct follower *follower = *self_p;
    if (follower == NULL)
        return CLI_OK;
    atomic_store (&follower->stop, true);
    if (started)
        pthread_join (follower->thread, NULL);
    double seconds = (double) (follower->bench->end_ns - follower->bench->begin_ns) / 1e9;
    json_object_set_new (report, "events_per_s", json_real (seconds > 0 ? (double) follower->heard / seconds : 0));
    json_object_set_new (report, "event_p50_ms", json_real (percentile_ms (follower, .5)));
    json_object_set_new (report, "event_p99_ms", json_real (percentile_ms (follower, .99)));
    for (uint32_t i = 0; i < follower->shards; i++)
        maitre_feed_close (&follower->feeds[i]);
    maitre_destroy (&follower->client);
    bool failed = follower->failed;
    free (follower->feeds);
    free (follower);
    *self_p = NULL;
    return started && failed ? cli_complain (CLI_FAILED, "the reader was refused") : CLI_OK;
}
