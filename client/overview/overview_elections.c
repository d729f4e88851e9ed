/* Merges the nodes' records of elections, and groups those that one event caused. */
#include <stdlib.h>

#include "client/overview/overview.h"

#define GROUP_GAP_MS 1500 /* longer than an election timeout */

struct record {
    struct shard_election election;
    bool from_winner;
};

static int compare (uint64_t a, uint64_t b)
{
    return (a > b) - (a < b);
}

/* The best record of each election comes first: one that knows the pause, then the winner's, then the earliest. */
static int by_election (const void *left, const void *right)
{
    const struct record *a = left, *b = right;
    const int orders[] = {compare (a->election.shard, b->election.shard), compare (a->election.term, b->election.term),
        compare (b->election.has_pause_ms, a->election.has_pause_ms), compare (b->from_winner, a->from_winner)};
    for (size_t i = 0; i < sizeof orders / sizeof *orders; i++)
        if (orders[i] != 0)
            return orders[i];
    return compare (b->election.age_ms, a->election.age_ms);
}

static int by_age (const void *left, const void *right)
{
    const struct record *a = left, *b = right;
    return compare (a->election.age_ms, b->election.age_ms);
}

/* One record of each election, newest first. Returns their number. */
static size_t collect (const struct overview *overview, uint64_t now_ms, struct record *records)
{
    size_t count = 0, kept = 0;
    for (size_t node = 1; node <= OVERVIEW_NODE_MAX; node++) {
        const struct overview_source *source = &overview->sources[node];
        for (size_t i = 0; source->reply != NULL && i < source->reply->observations.elections_count; i++) {
            struct shard_election election = source->reply->observations.elections[i];
            election.age_ms += now_ms - source->at_ms;
            records[count++] = (struct record){election, election.leader == node};
        }
    }
    qsort (records, count, sizeof *records, by_election);
    for (size_t i = 0; i < count; i++)
        if (kept == 0 || records[kept - 1].election.shard != records[i].election.shard ||
            records[kept - 1].election.term != records[i].election.term)
            records[kept++] = records[i];
    qsort (records, kept, sizeof *records, by_age);
    return kept;
}

static void add_to_set (uint64_t *sorted, size_t *count, size_t count_max, uint64_t number)
{
    size_t at = *count;
    while (at > 0 && sorted[at - 1] > number)
        at--;
    if (*count == count_max || (at > 0 && sorted[at - 1] == number))
        return;
    memmove (sorted + at + 1, sorted + at, ((*count)++ - at) * sizeof *sorted);
    sorted[at] = number;
}

static struct overview_election new_group (struct arena *arena, const struct shard_election *last)
{
    struct overview_election group = {.age_ms = last->age_ms,
        .has_previous = last->has_previous,
        .previous = last->previous,
        .handover = last->handover,
        .has_pause_ms = last->has_pause_ms};
    group.leaders = arena_alloc (arena, OVERVIEW_ELECTION_LEADERS_COUNT_MAX * sizeof *group.leaders);
    group.shards = arena_alloc (arena, OVERVIEW_ELECTION_SHARDS_COUNT_MAX * sizeof *group.shards);
    return group;
}

static void make_groups (struct overview *overview, const struct record *records, size_t count)
{
    struct cluster_overview *view = &overview->view;
    uint64_t oldest_ms[CLUSTER_OVERVIEW_ELECTIONS_COUNT_MAX] = {0};
    view->elections = arena_alloc (&overview->arena, CLUSTER_OVERVIEW_ELECTIONS_COUNT_MAX * sizeof *view->elections);
    for (size_t i = 0; i < count; i++) {
        const struct shard_election *election = &records[i].election;
        size_t at = 0;
        while (at < view->elections_count && (view->elections[at].previous != election->previous ||
                                                 view->elections[at].handover != election->handover ||
                                                 election->age_ms > oldest_ms[at] + GROUP_GAP_MS))
            at++;
        if (at == CLUSTER_OVERVIEW_ELECTIONS_COUNT_MAX) {
            view->elections_omitted = true;
            continue;
        }
        if (at == view->elections_count)
            view->elections[view->elections_count++] = new_group (&overview->arena, election);
        struct overview_election *group = &view->elections[at];
        oldest_ms[at] = election->age_ms;
        add_to_set (group->leaders, &group->leaders_count, OVERVIEW_ELECTION_LEADERS_COUNT_MAX, election->leader);
        add_to_set (group->shards, &group->shards_count, OVERVIEW_ELECTION_SHARDS_COUNT_MAX, election->shard);
        if (election->pause_ms > group->pause_ms)
            group->pause_ms = election->pause_ms;
    }
}

bool overview_elections (struct overview *overview, uint64_t now_ms)
{
    size_t count = 0;
    for (size_t node = 1; node <= OVERVIEW_NODE_MAX; node++) {
        const struct status_reply *reply = overview->sources[node].reply;
        if (reply == NULL)
            continue;
        count += reply->observations.elections_count;
        overview->view.elections_omitted |= reply->observations.elections_omitted;
    }
    struct record *records = calloc (count + 1, sizeof *records);
    if (records == NULL)
        return false;
    make_groups (overview, records, collect (overview, now_ms, records));
    free (records);
    return true;
}
