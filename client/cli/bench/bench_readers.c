/* --readers: people who wait for news of a booking of their own while others book.
 */
#include <maitre_feed.h>
#include <pthread.h>
#include <stdlib.h>

#include "client/cli/bench/bench.h"
#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"

struct readers {
    const struct bench *bench;
    struct maitre *client;
    struct maitre_feed **feeds;
    uint32_t count;
    pthread_t thread;
    _Atomic bool stop;
    _Atomic bool failed;
};

static void hear (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    struct readers *readers = user;
    (void) feed;
    (void) event;
    if (error != NULL)
        atomic_store (&readers->failed, true);
}

static void *run (void *argument)
{
    struct readers *readers = argument;
    while (!atomic_load (&readers->stop))
        maitre_process (readers->client, 100);
    return NULL;
}

/* Nobody ever books what they wait for: the id is new, beside one of the offers. */
static int begin (struct readers *readers, uint32_t index)
{
    struct maitre_feed_options options;
    struct maitre_id offer = cli_id_out (&readers->bench->offers[index % BENCH_RESOURCES]);
    maitre_feed_options_init (&options);
    options.about = maitre_id_beside (readers->client, &offer);
    if (maitre_feed_open (readers->client, &options, &readers->feeds[index]) != MAITRE_OK ||
        maitre_feed_start (readers->feeds[index], hear, readers) != MAITRE_OK)
        return cli_failed (readers->bench->cli, maitre_error (readers->client));
    return CLI_OK;
}

int bench_readers_start (const struct bench *bench, uint32_t count, struct readers **out)
{
    int code = CLI_OK;
    struct readers *readers = calloc (1, sizeof *readers);
    *out = readers;
    if (readers == NULL || (readers->feeds = calloc (count, sizeof *readers->feeds)) == NULL)
        return cli_complain (CLI_FAILED, "no memory for %u readers; ask for fewer", count);
    readers->bench = bench;
    readers->client = cli_client (bench->cli, count + 512, &code);
    for (; readers->client != NULL && code == CLI_OK && readers->count < count; readers->count++)
        code = begin (readers, readers->count);
    if (code == CLI_OK && pthread_create (&readers->thread, NULL, run, readers) != 0)
        code = cli_complain (CLI_FAILED, "no thread for the readers");
    if (code != CLI_OK)
        atomic_store (&readers->failed, true);
    return code;
}

int bench_readers_stop (struct readers **self_p, bool started)
{
    struct readers *readers = *self_p;
    if (readers == NULL)
        return CLI_OK;
    atomic_store (&readers->stop, true);
    if (started)
        pthread_join (readers->thread, NULL);
    for (uint32_t i = 0; i < readers->count; i++)
        maitre_feed_close (&readers->feeds[i]);
    maitre_destroy (&readers->client);
    bool failed = atomic_load (&readers->failed);
    free (readers->feeds);
    free (readers);
    *self_p = NULL;
    return started && failed ? cli_complain (CLI_FAILED, "a reader was refused") : CLI_OK;
}
