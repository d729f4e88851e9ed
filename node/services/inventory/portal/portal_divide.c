/* Events that only say that nights are taken. Their UIDs and boundaries mean little, so nights are compared instead:
 * whatever was known and is still shown stays what it was, and each run of other nights is one new thing. A wrong guess
 * about that thing frees nothing, because stays, closures and echoes all keep their nights (portal_awaited.c). */
#include "node/services/inventory/portal/portal_feed.h"

#include "node/services/base/amount.h"

#define HORIZON_DAYS_MIN 300 /* from here on, a closure may grow because the feed reaches a day further each day */
#define FAR_END_DAYS_MIN 364 /* no portal's feed ends earlier because of its own horizon */
#define FAR_END_MS (2 * UINT64_C (86400000)) /* within which a horizon moves on, in any zone */
#define SHORTEST_DAY_S (23 * UINT64_C (3600))
#define ECHO_DAYS 180     /* so far ahead, a portal that repeats our export is expected to repeat all of it */
#define STALE_MS 86400000 /* by then a portal has read our export again */

struct division {
    struct portal *portal;
    struct portal_feed *feed;
    struct night_set shown, exported;
    uint64_t repeated_until;                  /* the first exported night after today that the feed lacks */
    struct night_set stays, closures, echoes; /* known, and still shown */
    struct calendar_nights *new_closures, *new_echoes;
    size_t new_closures_count, new_echoes_count;
    bool is_end_moving; /* the feed's last night is new, as that of a horizon always is */
};

/* ---- what is known */

/* What has begun may come back with a start of today, which the portal's time zone can make tomorrow. */
static bool is_shown (const struct division *work, uint64_t begin, uint64_t end)
{
    uint64_t today = work->portal->today;
    return end > today && night_set_covers (work->shown, begin < today ? amount_min (today + 1, end - 1) : begin, end);
}

static bool is_in_one_event (const struct division *work, const struct calendar_stay *stay)
{
    const struct portal_feed *feed = work->feed;
    for (const struct portal_period *event = feed->periods; event < feed->periods + feed->count; event++)
        if (event->claim == PORTAL_TAKEN && event->arrival <= amount_max (stay->arrival, work->portal->today) &&
            event->departure >= stay->departure)
            return true;
    return false;
}

static void keep_stays (struct division *work)
{
    static const struct portal_period unchanged = {.claim = PORTAL_TAKEN};
    const struct calendar_import *import = &work->portal->import;
    struct calendar_nights *kept = service_alloc (work->portal->call, import->stays_count * sizeof *kept);
    size_t count = 0;
    for (size_t i = 0; i < import->stays_count; i++) {
        const struct calendar_stay *stay = &import->stays[i];
        if (work->feed->partners[i] != NULL || stay->gone || !is_shown (work, stay->arrival, stay->departure) ||
            (portal_is_finished (work->portal, stay) && !is_in_one_event (work, stay)))
            continue;
        work->feed->partners[i] = &unchanged;
        kept[count++] = (struct calendar_nights){stay->arrival, stay->departure};
    }
    work->stays = night_set_of (kept, count);
}

/* What remains of a closure that was partly opened is new, since it may be a stay that the closure has hidden.
 * A short one was taken for the feed's far end, which is looked at again. */
static void keep_closures (struct division *work)
{
    const struct night_set known = work->portal->import.taken.closures;
    work->closures.runs = service_alloc (work->portal->call, known.runs_count * sizeof *known.runs);
    for (size_t i = 0; i < known.runs_count; i++)
        if (known.runs[i].end > work->feed->frees_until ||
            (known.runs[i].end - known.runs[i].begin > PORTAL_STAY_NIGHTS_MAX &&
                is_shown (work, known.runs[i].begin, known.runs[i].end)))
            work->closures.runs[work->closures.runs_count++] = known.runs[i];
}

/* A stale echo is expected to go, even if that leaves the feed empty. One that stays is no echo, and becomes new. */
static void keep_echoes (struct division *work)
{
    struct service_call *call = work->portal->call;
    struct calendar_taken *taken = &work->portal->import.taken;
    work->echoes = taken->echoes;
    bool frees = work->feed->frees_until > 0;
    if (!work->feed->complete && !frees)
        return;
    struct night_set beyond =
        frees ? portal_feed_keeps (work->portal, work->feed, work->echoes) : (struct night_set){0};
    work->echoes = night_set_minus (call, work->echoes, beyond);
    work->echoes = night_set_common (call, work->echoes, frees ? work->shown : work->exported);
    struct night_set stale = night_set_minus (call, work->echoes, work->exported);
    if (night_set_minus (call, stale, taken->stale).runs_count > 0)
        taken->stale_ms = call->time_ms;
    else if (call->time_ms >= taken->stale_ms + STALE_MS)
        work->echoes = night_set_minus (call, work->echoes, stale);
    taken->stale = stale;
    work->echoes = night_set_union (call, work->echoes, beyond);
}

/* ---- what is new */

static void compare_with_export (struct division *work)
{
    const struct portal *portal = work->portal;
    const struct portal_feed *feed = work->feed;
    struct calendar_nights *listed = service_alloc (portal->call, (feed->count + 1) * sizeof *listed);
    for (size_t i = 0; i < feed->count; i++)
        listed[i] = (struct calendar_nights){feed->periods[i].arrival, feed->periods[i].departure};
    listed[feed->count] = (struct calendar_nights){0, portal->today + 1};
    work->exported = portal_nights_closed (portal->call, &portal->calendar);
    struct night_set lacking = night_set_minus (portal->call, work->exported, night_set_of (listed, feed->count + 1));
    work->repeated_until = lacking.runs_count > 0 ? lacking.runs->begin : UINT64_MAX;
}

/* A double booking also lies on nights that we have closed. It differs in that the portal repeats only these. */
static bool is_echo (const struct division *work, struct calendar_nights run)
{
    return night_set_covers (work->exported, run.begin, run.end) &&
           work->repeated_until > work->portal->today + ECHO_DAYS && work->repeated_until >= run.end;
}

static bool is_closure (const struct division *work, struct calendar_nights run)
{
    return run.end - run.begin > PORTAL_STAY_NIGHTS_MAX ||
           (run.end >= work->portal->today + FAR_END_DAYS_MIN && run.end == night_set_end (work->shown) &&
               work->is_end_moving) ||
           (run.begin >= work->portal->today + HORIZON_DAYS_MIN && run.begin == night_set_end (work->closures));
}

static void add_run (struct division *work, const struct portal_period *event, struct calendar_nights run)
{
    struct portal_feed *feed = work->feed;
    bool whole = run.begin == amount_max (event->arrival, work->portal->today) && run.end == event->departure;
    if (feed->count + work->new_echoes_count + work->new_closures_count == PORTAL_PERIODS_MAX)
        feed->overflow = true;
    else if (is_echo (work, run))
        work->new_echoes[work->new_echoes_count++] = run;
    else if (is_closure (work, run))
        work->new_closures[work->new_closures_count++] = run;
    else
        feed->periods[feed->count++] = (struct portal_period){.claim = PORTAL_STAY,
            .uid = whole ? event->uid : (event->uid + 2 * run.begin) | 1,
            .arrival = whole ? event->arrival : run.begin,
            .departure = run.end,
            .seconds = whole ? event->seconds : (struct range){0},
            .note = event->note,
            .divided = true};
}

static void add_new_runs (struct division *work)
{
    struct service_call *call = work->portal->call;
    struct night_set known = night_set_union (call, work->stays, night_set_union (call, work->closures, work->echoes));
    work->new_closures = service_alloc (call, PORTAL_PERIODS_MAX * sizeof *work->new_closures);
    work->new_echoes = service_alloc (call, PORTAL_PERIODS_MAX * sizeof *work->new_echoes);
    for (size_t i = 0, events = work->feed->count; i < events; i++) {
        const struct portal_period *event = &work->feed->periods[i];
        if (event->claim != PORTAL_TAKEN || event->matched)
            continue;
        size_t mark = call->arena->used;
        struct calendar_nights nights = {amount_max (event->arrival, work->portal->today), event->departure};
        struct night_set rest = night_set_minus (call, night_set_of (&nights, 1), known);
        for (size_t k = 0; k < rest.runs_count; k++)
            add_run (work, event, rest.runs[k]);
        call->arena->used = mark;
    }
}

/* The union, within the limit of a stored set. */
static struct night_set to_store (struct division *work, struct night_set a, struct night_set b)
{
    struct night_set set = night_set_union (work->portal->call, a, b);
    work->feed->overflow = work->feed->overflow || set.runs_count > NIGHT_SET_RUNS_COUNT_MAX;
    set.runs_count = amount_min (set.runs_count, NIGHT_SET_RUNS_COUNT_MAX);
    return set;
}

static bool is_end_moving (struct portal *portal, uint64_t end)
{
    struct calendar_taken *taken = &portal->import.taken;
    if (portal->call->rules < RULES_6 || end < portal->today + FAR_END_DAYS_MIN)
        return true;
    if (taken->far_end != end)
        taken->far_end_ms = portal->call->time_ms;
    taken->has_far_end = taken->has_far_end_ms = true;
    taken->far_end = end;
    return portal->call->time_ms < taken->far_end_ms + FAR_END_MS;
}

/* An export has only dates, which a portal may write as times. Fewer hours than a day has are one party's. */
static bool is_party (const struct portal *portal, const struct portal_period *event)
{
    return portal->import.converted && event->seconds.end > 0 &&
           event->seconds.end - event->seconds.begin < SHORTEST_DAY_S;
}

void portal_divide (struct portal *portal, struct portal_feed *feed)
{
    const struct night_set none = {0};
    struct calendar_taken *taken = &portal->import.taken;
    for (struct portal_period *event = feed->periods; event < feed->periods + feed->count; event++)
        if (event->claim == PORTAL_TAKEN && is_party (portal, event))
            event->claim = PORTAL_STAY;
    struct division work = {.portal = portal, .feed = feed, .shown = portal_feed_nights (portal, feed, PORTAL_TAKEN)};
    /* At the first fetch, nights that both sides have are a double booking, or a booking to take over. */
    if (portal->calendar.has_key && !feed->first && work.shown.runs_count + taken->echoes.runs_count > 0)
        compare_with_export (&work);
    work.is_end_moving = is_end_moving (portal, night_set_end (work.shown));
    keep_stays (&work);
    keep_closures (&work);
    keep_echoes (&work);
    add_new_runs (&work);
    portal->import.has_taken = true;
    taken->closures = to_store (&work, work.closures, night_set_of (work.new_closures, work.new_closures_count));
    taken->echoes = to_store (&work, work.echoes, night_set_of (work.new_echoes, work.new_echoes_count));
    taken->stale = to_store (&work, taken->stale, none);
    taken->tentative = to_store (
        &work, portal_feed_keeps (portal, feed, taken->tentative), portal_feed_nights (portal, feed, PORTAL_TENTATIVE));
}
