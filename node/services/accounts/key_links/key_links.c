#include "node/services/accounts/key_links/key_links.h"

#include <stdlib.h>

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/link.h"
#include "node/services/messaging/work/work.h"

#define HOOK_ARENA_WORDS (HOOK_ARENA_MAX / sizeof (uint64_t) + 8)

/* ---- catalog.HandOverLink */

static struct link_maker successor_at (struct service_call *call, const struct id *provider)
{
    const struct hand_over_link_request *request = call->request;
    if (request->right == LINK_RIGHT_MEMBER)
        return link_maker_of_member (call, provider, &request->successor);
    return (struct link_maker){.who = request->successor, .right = request->right};
}

static void refuse_successor (struct service_call *call, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_SUCCESSOR", message, "successor");
}

/* The provider's owner has ended this link, and a hand-over must not undo that. */
static void refuse_ended (struct service_call *call)
{
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_LINK",
        "the old key had already lost its right at this provider; remove the link, or let an owner take it over",
        "link");
}

static void hand_over_hook (struct service_call *call, const struct key *key, struct hook *hook)
{
    if (!link_maker_manages (call, &hook->provider, &hook->maker)) {
        refuse_ended (call);
        return;
    }
    hook->maker = successor_at (call, &hook->provider);
    hook->has_handed_over_ms = true;
    hook->handed_over_ms = call->time_ms;
    if (!link_maker_manages (call, &hook->provider, &hook->maker))
        refuse_successor (call, "the new key is neither an operator nor an owner of this provider; make it one");
    else if (work_retry_missed (call, hook))
        service_store (call, key, &hook_type, hook);
}

static void hand_over_calendar (struct service_call *call, const struct key *key, struct calendar *calendar)
{
    if (!link_calendar_works (call, calendar)) {
        refuse_ended (call);
        return;
    }
    calendar->has_maker = true;
    calendar->maker = successor_at (call, &calendar->provider);
    calendar->has_member = !calendar->has_offer && calendar->maker.right == LINK_RIGHT_MEMBER;
    calendar->member = calendar->maker.who;
    if (link_calendar_works (call, calendar))
        service_store (call, key, &calendar_type, calendar);
    else
        refuse_successor (call, "the new key may not make this calendar; make it an owner of this provider");
}

void key_links_hand_over_apply (struct service_call *call)
{
    const struct hand_over_link_request *request = call->request;
    struct key hook_key = key_entity (TABLE_HOOK, &request->link);
    struct key calendar_key = key_entity (TABLE_CALENDAR, &request->link);
    struct calendar calendar;
    struct hook hook;
    if (!service_is_node (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only the nodes make this call; use auth.RevokeApiKey with hand_over_to", NULL);
        return;
    }
    struct link_maker maker = {0};
    bool is_hook = service_load (call, &hook_key, &hook_type, &hook);
    bool is_known = is_hook && hook.has_maker;
    if (is_known)
        maker = hook.maker;
    else if (!is_hook && service_load (call, &calendar_key, &calendar_type, &calendar) && calendar.has_key)
        is_known = link_maker_of_calendar (&calendar, &maker);
    bool is_due = is_known && id_equal (&maker.who, &request->key);
    if (is_due && is_hook)
        hand_over_hook (call, &hook_key, &hook);
    else if (is_due)
        hand_over_calendar (call, &calendar_key, &calendar);
    else if (!is_known || !id_equal (&maker.who, &request->successor)) /* else a repeated revocation was first */
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_LINK",
            "this link was removed or has another maker by now; list the links again", "link");
    if (!call->answered && !call->damaged)
        service_reply_ok (call, &empty_type, &(struct empty){0});
}

/* ---- the search for the cluster's status */

struct walk {
    struct services_link_search *search;
    const struct id *keys;
    size_t keys_count, rows_left;
    bool paused;
};

static int compare_ids (const void *left, const void *right)
{
    return id_compare (left, right);
}

static bool read_maker (bool is_calendar, struct bytes value, struct link_maker *maker)
{
    uint64_t memory[HOOK_ARENA_WORDS];
    struct arena arena;
    struct calendar calendar;
    struct hook hook;
    if (is_calendar)
        return codec_decode (&calendar_type, value, CODEC_LENIENT, NULL, &calendar, NULL) == STATUS_OK &&
               calendar.has_key && link_maker_of_calendar (&calendar, maker);
    arena_init (&arena, (uint8_t *) memory, sizeof memory);
    if (codec_decode (&hook_type, value, CODEC_LENIENT, &arena, &hook, NULL) != STATUS_OK)
        return false;
    *maker = hook.maker;
    return hook.has_maker;
}

static bool visit (void *argument, struct bytes key, struct bytes value)
{
    struct walk *walk = argument;
    struct link_maker maker;
    if (walk->rows_left == 0) {
        walk->paused = key_read_id (key, key.len - ID_SIZE, &walk->search->next);
        return false;
    }
    walk->rows_left--;
    walk->search->found = read_maker (walk->search->at_calendars, value, &maker) &&
                          bsearch (&maker.who, walk->keys, walk->keys_count, sizeof *walk->keys, compare_ids) != NULL;
    return !walk->search->found;
}

bool services_search_links (struct state *state, const struct id *keys, size_t keys_count, size_t *rows_left,
    struct services_link_search *search)
{
    struct walk walk = {.search = search, .keys = keys, .keys_count = keys_count, .rows_left = *rows_left};
    struct deleted_view view;
    state = deleted_view_open (&view, state);
    while (keys_count > 0) {
        enum table table = search->at_calendars ? TABLE_CALENDAR : TABLE_HOOK;
        struct key from = key_entity (table, &search->next), to = key_table (table);
        key_after_prefix (&to);
        state_scan (state, key_of (&from), key_of (&to), false, visit, &walk);
        if (walk.paused || search->found || search->at_calendars)
            break;
        *search = (struct services_link_search){.at_calendars = true};
    }
    *rows_left = walk.rows_left;
    return !walk.paused;
}
