/* events.Read: whose events they are is settled once, and what is not the caller's business is never among them. */
#include "node/services/messaging/events/events.h"

#include "node/services/base/feed/events_number.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "schemas/generated/order.h"
#include "schemas/runtime/assert.h"

#define LIMIT_DEFAULT 100

static_assert (SERVICES_EVENT_IDS_MAX == 2 + FEED_EVENT_PROVIDERS_COUNT_MAX, "the thing, its customer, its providers");

struct reading {
    const struct events_read_request *request;
    const struct id *id; /* that an event must concern; NULL: any */
    bool everything;     /* the caller may see it all */
    uint64_t kinds;      /* bits of the kinds that are asked for */
    struct id asked;     /* the provider that may_see was asked about last, */
    unsigned rights;     /* and what the caller may do for it */
    struct service_page page;
    struct events_read_reply reply;
};

static unsigned rights_for (struct service_call *call, struct reading *reading, const struct id *provider)
{
    if (!id_equal (&reading->asked, provider)) {
        reading->asked = *provider;
        reading->rights = rights_of (call, provider);
    }
    return reading->rights;
}

/* The kitchen and the desk hear of orders, those who see money of payments, and the desk of the rest. */
static bool may_see (struct service_call *call, struct reading *reading, uint64_t kind, const struct id *provider)
{
    const unsigned needed = kind == FEED_KIND_ORDER     ? RIGHT_ORDERS
                            : kind == FEED_KIND_PAYMENT ? RIGHT_MONEY
                                                        : RIGHT_BOOKINGS;
    return (rights_for (call, reading, provider) & needed) != 0;
}

/* An order can be cancelled before or after it is accepted, and only its history tells which. */
static bool is_accepted (struct service_call *call, const struct feed_event *event)
{
    if (event->order_state != ORDER_STATE_CANCELLED)
        return event->order_state != ORDER_STATE_PLACED && event->order_state != ORDER_STATE_DECLINED &&
               event->order_state != ORDER_STATE_EXPIRED;
    const size_t mark = call->arena->used;
    const struct key key = key_entity (TABLE_ORDER, &event->entity);
    struct order order = {0};
    bool accepted = false;
    (void) service_load (call, &key, &order_type, &order);
    for (size_t i = 0; i < order.history_count; i++)
        accepted = accepted ||
                   (order.history[i].state != ORDER_STATE_PLACED && order.history[i].state != ORDER_STATE_CANCELLED);
    call->arena->used = mark;
    return accepted;
}

/* Couriers hear that there is an order, and how far it is: order.Get says the rest, of those that are theirs to see. */
static bool may_deliver (struct service_call *call, struct reading *reading, const struct feed_event *event)
{
    return event->kind == FEED_KIND_ORDER && (rights_for (call, reading, &event->providers[0]) & RIGHT_DELIVER) != 0 &&
           is_accepted (call, event);
}

static bool wants_visible (const struct events_read_request *request)
{
    return request->has_visible && request->visible;
}

static uint64_t kinds_of (const struct events_read_request *request)
{
    uint64_t kinds = request->has_kinds ? 0 : UINT64_MAX;
    for (size_t i = 0; i < request->kinds_count; i++)
        kinds |= UINT64_C (1) << request->kinds[i];
    return kinds;
}

/* Whose events are asked for; false after refusing. Of what concerns one thing everybody is shown his part. */
static bool choose (struct service_call *call, struct reading *reading)
{
    const struct events_read_request *request = reading->request;
    bool all = request->has_all && request->all;
    reading->everything = service_is_operator (call) || call->principal.kind == PRINCIPAL_KIND_API_KEY;
    reading->id = request->has_customer ? &request->customer : all || wants_visible (request) ? NULL : &request->about;
    if (reading->everything || (!all && !request->has_customer) ||
        (request->has_customer && id_equal (&request->customer, &call->principal.id)))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only operators and API keys hear of everything, or of another customer; leave it out to hear of what is yours",
        request->has_customer ? "customer" : "all");
    return false;
}

static bool is_asked_for (const struct reading *reading, const struct feed_event *event)
{
    bool kind = (reading->kinds >> event->kind & 1) != 0;
    if (!kind || reading->id == NULL || id_equal (reading->id, &event->entity) ||
        (event->has_customer && id_equal (reading->id, &event->customer)))
        return kind;
    if (reading->request->payments && event->has_pays_for && id_equal (reading->id, &event->pays_for))
        return true;
    for (size_t i = 0; i < event->providers_count; i++)
        if (id_equal (reading->id, &event->providers[i]))
            return true;
    return false;
}

/* Who is in it hears who wrote; who may hear of everything, only that somebody did. */
static bool show_conversation (struct service_call *call, const struct reading *reading, struct feed_event *event)
{
    if (rights_in_conversation (call, &event->entity))
        return true;
    event->has_actor = event->has_request = false;
    return reading->everything;
}

/* Leaves of the event what the caller may see; false when that is nothing. */
static bool show (struct service_call *call, struct reading *reading, struct feed_event *event)
{
    if (event->kind == FEED_KIND_CONVERSATION)
        return show_conversation (call, reading, event);
    if (reading->everything || (event->has_customer && id_equal (&event->customer, &call->principal.id)))
        return true;
    size_t mine = 0;
    for (size_t i = 0; i < event->providers_count; i++)
        if (may_see (call, reading, event->kind, &event->providers[i]))
            event->providers[mine++] = event->providers[i];
    if (mine > 0) {
        event->providers_count = mine;
        return true;
    }
    /* What is for sale is public, who changed it is not. */
    event->has_actor = event->has_request = event->has_customer = false;
    return event->kind == FEED_KIND_PROVIDER || event->kind == FEED_KIND_OFFER || event->kind == FEED_KIND_STOCK ||
           event->kind == FEED_KIND_SOLD || may_deliver (call, reading, event);
}

/* Reads from `next` on; returns where the next page begins. */
static uint64_t collect (struct service_call *call, struct reading *reading, uint64_t next, uint64_t last)
{
    struct events_read_reply *reply = &reading->reply;
    for (size_t scanned = 0; next <= last && scanned < SERVICE_PAGE_SCANNED_MAX; next++, scanned++) {
        size_t before = call->arena->used;
        if (reply->events_count == reading->page.limit)
            return PLANTED (FEED_PAGE_SKIPS) ? next + 1 : next;
        struct feed_event *event = &reply->events[reply->events_count];
        if (!events_load (call, next, event)) {
            service_damage (call);
            break;
        }
        if (!is_asked_for (reading, event) || !show (call, reading, event)) {
            call->arena->used = before;
            continue;
        }
        event->seq = events_number_published (call, next);
        event->has_cursor = true;
        event->cursor = events_cursor (call, next + 1);
        if (!service_page_room (&reading->page, reply->events_count, call->arena->used - before))
            break;
        reply->events_count++;
    }
    return next;
}

/* What has to happen before there is anything to read. */
static struct services_watch watch_for (const struct reading *reading, uint64_t next, uint64_t wait_ms)
{
    struct services_watch watch = {.kinds = reading->kinds, .next = next, .wait_ms = wait_ms};
    if (reading->id != NULL)
        watch.id = *reading->id;
    return watch;
}

static bool find_begin (struct service_call *call, const struct service_meta *meta, uint64_t *next)
{
    const struct events_read_request *request = call->request;
    if (call->watch == NULL && request->has_cursor)
        return events_cursor_open (call, meta, request->cursor, next);
    *next = request->has_oldest && request->oldest ? meta->events_first : meta->events_last + 1;
    if (call->watch != NULL)
        *next = call->watch->next;
    return events_kept (call, meta, *next);
}

void events_read_read (struct service_call *call)
{
    const struct events_read_request *request = call->request;
    struct reading reading = {.request = request,
        .kinds = kinds_of (request),
        .page = {.limit = request->has_limit ? request->limit : LIMIT_DEFAULT, .bytes_left = SERVICE_PAGE_BYTES_MAX}};
    struct service_meta meta;
    uint64_t next, wait_ms = call->watch != NULL ? call->watch->wait_ms : request->has_wait_ms ? request->wait_ms : 0;
    if (!outcomes_meta_load (call->state, &meta)) {
        service_damage (call);
        return;
    }
    if (!choose (call, &reading) || !find_begin (call, &meta, &next))
        return;
    reading.reply.events = service_alloc (call, reading.page.limit * sizeof *reading.reply.events);
    next = collect (call, &reading, next, meta.events_last);
    reading.reply.cursor = events_cursor (call, next);
    reading.reply.has_more = wants_visible (request);
    reading.reply.more = next <= meta.events_last;
    if (call->damaged)
        return;
    service_reply_ok (call, &events_read_reply_type, &reading.reply);
    if (reading.reply.events_count == 0 && next > meta.events_last && wait_ms > 0)
        call->reply->watch = watch_for (&reading, next, wait_ms);
}

bool services_event (struct state *state, uint64_t seq, struct arena *arena, struct services_event *event)
{
    struct service_meta meta;
    struct services_reply reply;
    struct service_call call = {.state = state, .arena = arena, .reply = &reply};
    struct feed_event stored;
    if (!outcomes_meta_load (state, &meta))
        return false;
    seq = seq < meta.events_first ? meta.events_first : seq;
    if (seq > meta.events_last || !events_load (&call, seq, &stored))
        return false;
    *event = (struct services_event){.seq = seq, .kind_bit = UINT64_C (1) << stored.kind};
    event->ids[event->ids_count++] = stored.entity;
    if (stored.has_customer)
        event->ids[event->ids_count++] = stored.customer;
    for (size_t i = 0; i < stored.providers_count; i++)
        if (!id_equal (&stored.providers[i], &stored.entity))
            event->ids[event->ids_count++] = stored.providers[i];
    if (stored.has_pays_for && event->ids_count < SERVICES_EVENT_IDS_MAX) /* a payment has one provider at most */
        event->ids[event->ids_count++] = stored.pays_for;
    return true;
}
