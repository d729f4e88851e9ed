/* calendar.Add, Update, Remove, Fetch, Get and List: a calendar's settings. */
#include "node/services/inventory/portal/portal.h"

#include <stdio.h>

#include "node/services/base/amount.h"
#include "node/services/base/ids.h"
#include "node/services/base/link.h"
#include "node/services/inventory/stock/claim.h"
#include "node/services/inventory/unit_calls/unit_calls.h"
#include "node/services/messaging/events/events.h"

#define KEY_LEN_MIN 32
#define WARNING_SIZE 300

/* ---- rights */

static bool is_own (const struct service_call *call, const struct calendar *calendar)
{
    return calendar->has_member && id_equal (&calendar->member, &call->principal.id);
}

static bool may_change (struct service_call *call, const struct calendar *calendar)
{
    return rights_may (call, &calendar->provider, is_own (call, calendar) ? RIGHT_BOOKINGS : RIGHT_MANAGE);
}

static void refuse_not_owner (struct service_call *call)
{
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "staff can change only their own staff calendars; ask the provider's owner", NULL);
}

static bool open_to_change (struct service_call *call, const struct id *id, struct calendar *calendar)
{
    if (!portal_find (call, id, RIGHT_BOOKINGS, calendar))
        return false;
    if (!may_change (call, calendar))
        refuse_not_owner (call);
    return !call->answered;
}

static void show (struct service_call *call, struct calendar *calendar)
{
    if (calendar->has_unit)
        (void) portal_unit_name (call, calendar, &calendar->unit);
    if (!may_change (call, calendar))
        calendar->has_url = calendar->has_key = false;
}

void portal_answer (struct service_call *call, struct calendar calendar)
{
    show (call, &calendar);
    service_reply_ok (call, &calendar_reply_type, &(struct calendar_reply){.calendar = calendar});
}

/* ---- checks. Each returns false after refusing */

static size_t scheme_len (struct bytes url)
{
    static const char *const schemes[] = {"https://", "http://", "webcal://"};
    for (size_t i = 0; i < sizeof schemes / sizeof *schemes; i++)
        if (url.len > strlen (schemes[i]) && memcmp (url.data, schemes[i], strlen (schemes[i])) == 0)
            return strlen (schemes[i]);
    return 0;
}

static bool check_url (struct service_call *call, const struct calendar *calendar, struct bytes url)
{
    size_t begin = scheme_len (url);
    bool good = begin > 0 && url.data[begin] != '/', in_host = true;
    for (size_t i = begin; good && i < url.len; i++) {
        in_host = in_host && url.data[i] != '/' && url.data[i] != '?';
        good = url.data[i] > ' ' && url.data[i] < 0x7f && url.data[i] != '\\' && !(in_host && url.data[i] == '@');
    }
    if (url.len == 0 || (good && calendar->has_offer))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_URL",
        good ? "a staff calendar imports nothing; name the offer or the room that the portal sells"
             : "this is not a web address; copy the portal's export link, which begins with https://",
        "url");
    return false;
}

static bool check_key (struct service_call *call, struct bytes key)
{
    bool good = key.len == 0 || key.len >= KEY_LEN_MIN;
    for (size_t i = 0; good && i < key.len; i++) {
        uint8_t c = key.data[i];
        good = (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '-' || c == '_';
    }
    if (!good)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_CALENDAR_KEY",
            "the key needs 32 to 64 letters, digits, - or _; use a random one, such as a UUID", "key");
    return good;
}

/* The same feed twice would book every stay twice. */
static bool check_url_is_new (struct service_call *call, const struct calendar *calendar, struct bytes url)
{
    struct id *ids;
    size_t count = url.len > 0 ? portal_ids (call, &calendar->provider, &calendar->offer, &ids) : 0;
    for (size_t i = 0; i < count; i++) {
        size_t mark = call->arena->used;
        struct calendar other;
        bool same = !id_equal (&ids[i], &calendar->calendar) && portal_load (call, &ids[i], &other) &&
                    bytes_equal (other.url, url);
        call->arena->used = mark;
        if (same) {
            service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
                "another calendar of this offer imports the same address; use each room's own export link", "url");
            return false;
        }
    }
    return true;
}

static bool check_id (struct service_call *call, const struct calendar_add_request *request)
{
    struct key key = key_entity (TABLE_CALENDAR, &request->calendar);
    if (id_hash (&request->calendar) != id_hash (&request->provider))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the calendar's id must carry the placement hash of its provider; make the id from that", "calendar");
    else if (service_exists (call, &key))
        service_refuse_field (
            call, STATUS_ALREADY_EXISTS, "EXISTS", "a calendar with this id exists already; make a new id", "calendar");
    return !call->answered && ids_claim (call, &request->calendar, ID_KIND_CALENDAR);
}

static bool check_count (struct service_call *call, const struct calendar *calendar)
{
    struct id *ids;
    struct refusal refusal = {.has_limit = true};
    if (portal_ids (call, &calendar->provider, NULL, &ids) >= PORTAL_CALENDARS_MAX)
        refusal.limit = PORTAL_CALENDARS_MAX;
    else if (portal_ids (call, &calendar->provider, &calendar->offer, &ids) >= PORTAL_OFFER_CALENDARS_MAX)
        refusal.limit = PORTAL_OFFER_CALENDARS_MAX;
    else
        return true;
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_CALENDARS",
        "a provider can have 500 calendars, and 200 for one offer or for its staff; remove one first", &refusal);
    return false;
}

static bool choose_room (struct service_call *call, const struct calendar_add_request *request, struct calendar *made)
{
    struct unit unit = {.offer = request->offer};
    struct offer_head head;
    uint32_t number = 0;
    if (!rights_may (call, &request->provider, RIGHT_MANAGE)) {
        refuse_not_owner (call);
        return false;
    }
    if (request->has_unit && !unit_calls_find (call, &request->provider, request->unit, "unit", &unit, &number))
        return false;
    if (request->has_offer && !id_equal (&request->offer, &unit.offer))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_UNIT", "this unit belongs to another offer; check the offer", "unit");
    else if (!offer_head_load (call, &unit.offer, &head) || !id_equal (&head.provider, &request->provider))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_OFFER", "the provider has no such offer; check the id", "offer");
    else if (head.bucket_kind != BUCKET_KIND_NIGHT)
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_BY_NIGHT",
            "portals exchange only nights; choose an offer that is sold by the night", "offer");
    made->has_offer = true;
    made->offer = unit.offer;
    made->has_unit = made->has_unit_number = request->has_unit;
    made->unit = request->unit;
    made->unit_number = number;
    return !call->answered;
}

/* The cluster's role `staff` is not enough for a link: its maker is a member or an operator. */
static bool choose_member (struct service_call *call, struct calendar *made)
{
    made->has_member = !service_is_operator (call);
    made->member = call->principal.id;
    if (link_calendar_works (call, made))
        return true;
    refuse_not_owner (call);
    return false;
}

/* ---- changes */

/* An event about the provider itself makes the worker read its webhooks and due calendars again. */
void portal_request_fetch (struct service_call *call, struct calendar *calendar)
{
    struct feed_event event = {.kind = FEED_KIND_WORK, .entity = calendar->provider, .actor = call->principal.id};
    calendar->has_requested = calendar->requested = calendar->has_url;
    if (calendar->has_url)
        events_note (call, &event, &calendar->provider);
}

/* The result of a fetch that is in progress no longer counts. */
static void request_fetch (struct service_call *call, struct calendar *calendar)
{
    calendar->revision++;
    portal_request_fetch (call, calendar);
}

void portal_add_apply (struct service_call *call)
{
    const struct calendar_add_request *request = call->request;
    struct calendar calendar = {.calendar = request->calendar,
        .provider = request->provider,
        .name = request->name,
        .has_url = request->url.len > 0,
        .url = request->url,
        .has_key = request->key.len > 0,
        .key = request->key,
        .has_ignore_blocks = request->ignore_blocks,
        .ignore_blocks = request->ignore_blocks,
        .has_price_minor = request->has_price_minor,
        .price_minor = request->price_minor,
        .created_ms = call->time_ms,
        .has_maker = request->key.len > 0,
        .maker = link_maker_of_caller (call, &request->provider)};
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_BOOKINGS) ||
        !(request->has_offer || request->has_unit ? choose_room (call, request, &calendar)
                                                  : choose_member (call, &calendar)) ||
        !check_id (call, request) || !check_url (call, &calendar, request->url) || !check_key (call, request->key) ||
        !check_url_is_new (call, &calendar, request->url) || !check_count (call, &calendar))
        return;
    struct key key = key_pair (TABLE_PROVIDER_CALENDAR, &calendar.provider, &calendar.calendar);
    request_fetch (call, &calendar);
    portal_store_calendar (call, &calendar);
    state_put (call->state, key_of (&key), id_bytes (&calendar.offer));
    portal_answer (call, calendar);
}

/* What stays closed only while the portal is connected. NULL if there is nothing. */
static const char *describe_unbooked (const struct portal *portal)
{
    struct service_call *call = portal->call;
    const struct claims claims = claims_load (call, &portal->head, &portal->calendar.calendar);
    char *text = service_alloc (call, WARNING_SIZE), first[CALENDAR_DAY_TEXT_SIZE];
    uint64_t guests = 0, guest_day = UINT64_MAX, closed_day = UINT64_MAX;
    for (const struct claim *claim = claims.list; claim < claims.list + claims.count; claim++) {
        const uint64_t day = amount_max (claim->nights.begin, portal->today);
        if ((claim->kind & CLAIMS_OF_GUESTS) != 0 && claim->nights.end > portal->today) {
            guests++;
            guest_day = amount_min (guest_day, day);
        } else if ((claim->kind & (CLAIM_CLOSURE | CLAIM_BLOCK)) != 0 && claim->nights.end > portal->today) {
            closed_day = amount_min (closed_day, day);
        }
    }
    if (guests > 0)
        (void) snprintf (text, WARNING_SIZE,
            "%.*s has %llu stay%s or request%s without a booking here, the first on %s; without the calendar, these "
            "nights%s can be sold again",
            (int) portal->calendar.name.len, (const char *) portal->calendar.name.data, (unsigned long long) guests,
            guests == 1 ? "" : "s", guests == 1 ? "" : "s", calendar_day_text (guest_day, first),
            closed_day < UINT64_MAX ? " and its closed dates" : "");
    else if (closed_day < UINT64_MAX)
        (void) snprintf (text, WARNING_SIZE,
            "%.*s has closed dates, the first on %s; without the calendar, they can be sold again",
            (int) portal->calendar.name.len, (const char *) portal->calendar.name.data,
            calendar_day_text (closed_day, first));
    return guests > 0 || closed_day < UINT64_MAX ? text : NULL;
}

/* Releases the claims and closes the conflicts. The stays are remembered, so that a later import recognises them, and
 * booked ones keep their times. False after refusing. */
static bool stop_import (struct service_call *call, struct calendar *calendar, bool asks_first)
{
    struct calendar stored;
    struct portal portal;
    if (!calendar->has_offer || !portal_load (call, &calendar->calendar, &stored) ||
        !portal_open_to_change (call, &stored, &portal))
        return !call->damaged;
    const char *warning = describe_unbooked (&portal);
    if (warning != NULL && asks_first) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_KEPT",
            service_text (
                call, warning, "; book or block them here first, or leave ask_first out", NULL, NULL, NULL, NULL),
            "ask_first");
        return false;
    }
    portal_adopt_prepare (&portal);
    portal.calendar = *calendar;
    portal.calendar.has_url = false;
    portal.import.taken = (struct calendar_taken){0};
    portal.import.wanted_count = portal.import.entries_count = 0;
    for (struct calendar_stay *stay = portal.import.stays;
         stay != NULL && stay < portal.import.stays + portal.import.stays_count; stay++) {
        stay->has_conflict = stay->pending = stay->has_overlaps = stay->overlaps = false;
        stay->has_starts_s = stay->has_ends_s = stay->has_ends_s && portal.import.converted;
    }
    (void) portal_claims_follow (&portal);
    portal.calendar.has_failing_ms = portal.calendar.has_failure_mailed = false;
    portal.calendar.has_error = portal.calendar.has_empty = false;
    portal_store (&portal);
    *calendar = portal.calendar;
    calendar->has_warning = warning != NULL;
    calendar->warning = bytes_text (warning != NULL ? warning : "");
    return true;
}

/* Whoever sets the key becomes the link's maker. A member's staff calendar stays theirs, because they can read the key. */
static void set_key (struct service_call *call, struct calendar *calendar, struct bytes key)
{
    calendar->has_key = key.len > 0;
    calendar->key = key;
    calendar->has_maker = calendar->has_key;
    calendar->maker = calendar->has_member ? link_maker_of_member (call, &calendar->provider, &calendar->member)
                                           : link_maker_of_caller (call, &calendar->provider);
}

void portal_update_apply (struct service_call *call)
{
    const struct calendar_update_request *request = call->request;
    struct calendar calendar;
    if (!open_to_change (call, &request->calendar, &calendar) || !check_url (call, &calendar, request->url) ||
        !check_key (call, request->key) || !check_url_is_new (call, &calendar, request->url) ||
        !portal_titles_choose (call, &calendar, request->titles, request->titles_count))
        return;
    if (request->has_name)
        calendar.name = request->name;
    if (request->has_key)
        set_key (call, &calendar, request->key);
    if (request->has_ignore_blocks)
        calendar.has_ignore_blocks = calendar.ignore_blocks = request->ignore_blocks;
    if (request->has_price_minor) {
        calendar.has_price_minor = true;
        calendar.price_minor = request->price_minor;
    }
    if (request->has_url) {
        calendar.has_url = request->url.len > 0;
        calendar.url = request->url;
        calendar.has_accept_empty = false;
    }
    if (request->has_url && !calendar.has_url && !stop_import (call, &calendar, request->ask_first))
        return;
    request_fetch (call, &calendar);
    portal_store_calendar (call, &calendar);
    portal_answer (call, calendar);
}

void portal_remove_apply (struct service_call *call)
{
    const struct calendar_request *request = call->request;
    struct calendar calendar;
    if (!open_to_change (call, &request->calendar, &calendar))
        return;
    const struct key keys[] = {key_entity (TABLE_CALENDAR, &calendar.calendar),
        key_entity (TABLE_CALENDAR_IMPORT, &calendar.calendar),
        key_pair (TABLE_PROVIDER_CALENDAR, &calendar.provider, &calendar.calendar)};
    if (!stop_import (call, &calendar, request->ask_first))
        return;
    for (size_t i = 0; i < sizeof keys / sizeof *keys; i++)
        service_remove (call, &keys[i]);
    service_reply_ok (call, &calendar_remove_reply_type,
        &(struct calendar_remove_reply){
            .calendar = request->calendar, .has_warning = calendar.has_warning, .warning = calendar.warning});
}

void portal_fetch_apply (struct service_call *call)
{
    const struct calendar_fetch_request *request = call->request;
    struct calendar calendar;
    if (!portal_find (call, &request->calendar, RIGHT_BOOKINGS, &calendar))
        return;
    if (!calendar.has_url) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NO_IMPORT",
            "this calendar imports nothing; give it the portal's address first", "calendar");
        return;
    }
    calendar.has_accept_empty = calendar.accept_empty = request->accept_empty;
    request_fetch (call, &calendar);
    portal_store_calendar (call, &calendar);
    portal_answer (call, calendar);
}

/* ---- reads */

void portal_get_read (struct service_call *call)
{
    const struct calendar_request *request = call->request;
    struct calendar calendar;
    if (portal_find (call, &request->calendar, RIGHT_BOOKINGS, &calendar))
        portal_answer (call, calendar);
}

struct listing {
    struct service_page page;
    struct calendar_list_reply reply;
};

static bool is_due (const struct service_call *call, const struct calendar *calendar, uint64_t due_seconds)
{
    return calendar->has_url && (calendar->requested || calendar->fetched_ms + due_seconds * 1000 <= call->time_ms);
}

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    const struct calendar_list_request *request = call->request;
    struct listing *list = argument;
    struct calendar *row = &list->reply.calendars[list->reply.calendars_count];
    size_t before = call->arena->used;
    if (!portal_load (call, id, row)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (request->has_due_seconds && !is_due (call, row, request->due_seconds))
        return SERVICE_ROW_SKIPPED;
    if (request->has_maker && !link_calendar_is_of (row, &request->maker))
        return SERVICE_ROW_SKIPPED;
    show (call, row);
    if (!service_page_room (&list->page, list->reply.calendars_count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.calendars_count++;
    return SERVICE_ROW_TAKEN;
}

void portal_list_read (struct service_call *call)
{
    const struct calendar_list_request *request = call->request;
    struct key prefix =
        request->has_provider ? key_entity (TABLE_PROVIDER_CALENDAR, &request->provider) : key_table (TABLE_CALENDAR);
    struct listing list = {0};
    /* The shards that are not the provider's have nothing to list, and cannot check the rights. */
    if (request->has_provider
            ? service_is_local (call, &request->provider) && !rights_may (call, &request->provider, RIGHT_BOOKINGS)
            : !service_is_operator (call)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators list its calendars; name a provider of yours",
            "provider");
        return;
    }
    if (!service_page_open (call, &list.page))
        return;
    list.reply.calendars = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.calendars);
    list.reply.page_token = service_list (call, &list.page, &prefix, false, list_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    if (!call->damaged)
        service_reply_ok (call, &calendar_list_reply_type, &list.reply);
}
