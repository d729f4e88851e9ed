#include "client/cli/replay/replay_units.h"

#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"

#define ROOMS_MAX UNITS_ADD_REQUEST_UNITS_COUNT_MAX
#define PLAN_DAYS 62
#define PAUSE_MS 20

bool replay_units_add (struct replay *replay, const struct id *offer, uint32_t type, uint32_t rooms)
{
    static struct new_unit units[ROOMS_MAX];
    static char names[ROOMS_MAX][sizeof "4294967295.4294967295"];
    struct units_add_request request = {.offer = *offer, .units = units, .units_count = rooms};
    char name[REPLAY_NAME_MAX];
    if (rooms > ROOMS_MAX) {
        replay->code = cli_complain (CLI_USAGE, "with --units, a room type can have at most %d rooms", ROOMS_MAX);
        return false;
    }
    for (uint32_t i = 0; i < rooms; i++) {
        snprintf (names[i], sizeof names[i], "%u.%u", type, i + 1);
        units[i].name = bytes_text (names[i]);
    }
    snprintf (name, sizeof name, "units %u", type);
    return rooms == 0 || replay_must (replay, METHOD_NUMBER_UNITS_ADD, &request, offer, name, NULL);
}

/* One page, asked for until a node answers. NULL after a complaint; otherwise the caller frees it. */
static struct units_plan_reply *read_page (struct replay *replay, const struct units_plan_request *request)
{
    void *memory;
    while (cli_ask (replay->client, METHOD_NUMBER_UNITS_PLAN, request, NULL, &memory) != MAITRE_OK) {
        const struct maitre_error *error = maitre_error (replay->client);
        if (replay_decided (&(struct maitre_reply){.status = error->status, .retryable = error->retryable}))
            replay->code = cli_failed (replay->cli, error);
        if (replay->code != CLI_OK || replay_out_of_patience (replay))
            return NULL;
        cli_pause_ms (PAUSE_MS);
    }
    replay->progress_ms = cli_clock_ms (CLOCK_MONOTONIC);
    return memory;
}

static bool violated (struct replay *replay, const struct id *reservation, const char *what)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (reservation, digits);
    replay->code = cli_complain (CLI_VIOLATION, "the plan is wrong: booking %s %s", digits, what);
    return false;
}

static int by_reservation (const void *left, const void *right)
{
    return id_compare (left, right); /* the first field of a replay_stay */
}

static int by_room (const void *left, const void *right)
{
    const struct replay_stay *a = left, *b = right;
    int order = id_equal (&a->offer, &b->offer) ? strcmp (a->unit, b->unit) : id_compare (&a->offer, &b->offer);
    return order != 0 ? order : (a->first > b->first) - (a->first < b->first);
}

static bool note_row (struct replay *replay, const struct plan_stay *row, struct replay_stay *stays, size_t count)
{
    struct replay_stay *stay = bsearch (&row->reservation, stays, count, sizeof *stays, by_reservation);
    if (stay == NULL)
        return violated (replay, &row->reservation, "is there although it was cancelled or refused");
    if (!row->has_unit)
        return violated (replay, &row->reservation, "has no room");
    if (row->first != stay->first || row->count != stay->count || !id_equal (&row->offer, &stay->offer) ||
        (stay->unit[0] != '\0' && !bytes_equal (row->unit, bytes_text (stay->unit))))
        return violated (replay, &row->reservation, "does not have one room for its whole stay");
    snprintf (stay->unit, sizeof stay->unit, "%.*s", (int) row->unit.len, (const char *) row->unit.data);
    return true;
}

static bool read_days (
    struct replay *replay, const struct id *provider, uint64_t day, struct replay_stay *stays, size_t count)
{
    struct units_plan_request request = {.provider = *provider,
        .has_day = true,
        .day = day,
        .has_days = true,
        .days = PLAN_DAYS,
        .has_page_size = true,
        .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    do {
        struct units_plan_reply *reply = read_page (replay, &request);
        if (reply == NULL)
            return false;
        for (size_t i = 0; i < reply->stays_count && note_row (replay, &reply->stays[i], stays, count); i++)
            continue;
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (reply);
    } while (request.has_page_token && replay->code == CLI_OK);
    return replay->code == CLI_OK;
}

bool replay_units_verify (struct replay *replay, const struct id *providers, size_t providers_count,
    uint64_t first_night, uint64_t last_night, struct replay_stay *stays, size_t count)
{
    qsort (stays, count, sizeof *stays, by_reservation);
    for (size_t i = 0; i < providers_count; i++)
        for (uint64_t day = first_night; day <= last_night; day += PLAN_DAYS)
            if (!read_days (replay, &providers[i], day, stays, count))
                return false;
    qsort (stays, count, sizeof *stays, by_room);
    for (size_t i = 0; i < count; i++) {
        if (stays[i].unit[0] == '\0')
            return violated (replay, &stays[i].reservation, "is missing");
        if (i > 0 && id_equal (&stays[i].offer, &stays[i - 1].offer) &&
            strcmp (stays[i].unit, stays[i - 1].unit) == 0 && stays[i].first < stays[i - 1].first + stays[i - 1].count)
            return violated (replay, &stays[i].reservation, "shares its room with another");
    }
    return true;
}
