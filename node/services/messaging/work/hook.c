/* hook.Put, Remove, List: where a provider's events are told to. Whether an address may be called the worker's operator says. */
#include "node/services/messaging/work/work.h"

#include "node/services/base/ids.h"
#include "node/services/base/link.h"
#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "node/services/messaging/events/events.h"
#include "schemas/runtime/assert.h"

/* An address as it may be written: no spaces, no name or password in it. */
static bool is_url (struct bytes url)
{
    const struct bytes http = BYTES_LITERAL ("http://"), https = BYTES_LITERAL ("https://");
    size_t begin = url.len > https.len && memcmp (url.data, https.data, https.len) == 0 ? https.len
                   : url.len > http.len && memcmp (url.data, http.data, http.len) == 0  ? http.len
                                                                                        : 0;
    for (size_t i = begin; i < url.len && begin > 0; i++)
        if (url.data[i] <= ' ' || url.data[i] >= 0x7f || url.data[i] == '@' || url.data[i] == '\\')
            return false;
    return begin > 0 && url.data[begin] != '/';
}

static bool open_provider (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (!service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return false;
    }
    if (rights_may (call, provider, RIGHT_MANAGE))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and operators say whom its events are told to; ask one of them", "provider");
    return false;
}

struct counting {
    struct service_call *call;
    const struct id *provider;
    uint64_t all, own;
};

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    struct counting *counting = argument;
    struct hook hook;
    size_t mark = counting->call->arena->used;
    (void) key;
    counting->all++;
    counting->own +=
        service_read_value (counting->call, value, &hook_type, &hook) && id_equal (&hook.provider, counting->provider);
    counting->call->arena->used = mark;
    return true;
}

static bool has_room (struct service_call *call, const struct id *provider)
{
    struct counting counting = {.call = call, .provider = provider};
    struct key from = key_table (TABLE_HOOK), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &counting);
    if (counting.own < WORK_HOOKS_OF_ONE_MAX && counting.all < WORK_HOOKS_MAX)
        return true;
    struct refusal refusal = {
        .has_limit = true, .limit = counting.own < WORK_HOOKS_OF_ONE_MAX ? WORK_HOOKS_MAX : WORK_HOOKS_OF_ONE_MAX};
    service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_HOOKS",
        "there are as many webhooks as there may be; remove one first", &refusal);
    return false;
}

/* The worker has read them before, and reads them again: that the event is about the provider itself tells it so. */
static void tell_worker (struct service_call *call, const struct id *provider)
{
    struct feed_event event = {.kind = FEED_KIND_WORK, .entity = *provider, .actor = call->principal.id};
    events_note (call, &event, provider);
}

void hook_put_apply (struct service_call *call)
{
    const struct put_hook_request *request = call->request;
    struct key key = key_entity (TABLE_HOOK, &request->hook);
    struct hook present;
    if (!open_provider (call, &request->provider))
        return;
    if (id_hash (&request->hook) != id_hash (&request->provider)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the webhook's id has not the placement hash of its provider; make the id with it", "hook");
        return;
    }
    if (!is_url (request->url)) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_URL",
            "this is no web address; write it as https://HOST/PATH, without a name or password", "url");
        return;
    }
    bool exists = service_load (call, &key, &hook_type, &present);
    if (exists && !id_equal (&present.provider, &request->provider)) {
        service_refuse_field (
            call, STATUS_ALREADY_EXISTS, "EXISTS", "another provider's webhook has this id; make a new id", "hook");
        return;
    }
    if (call->damaged ||
        (!exists && (!ids_claim (call, &request->hook, ID_KIND_HOOK) || !has_room (call, &request->provider))))
        return;
    struct hook hook = {.hook = request->hook,
        .provider = request->provider,
        .url = request->url,
        .has_kinds = request->has_kinds,
        .kinds = request->kinds,
        .kinds_count = request->kinds_count,
        .since_ms = call->time_ms,
        .has_maker = true,
        .maker = link_maker_of_caller (call, &request->provider)};
    if (exists && !request->has_kinds && !request->all_kinds) {
        hook.has_kinds = present.has_kinds;
        hook.kinds = present.kinds;
        hook.kinds_count = present.kinds_count;
    }
    /* A changed webhook keeps its secret. A new one gets a number that no earlier webhook of this id had. */
    hook.has_serial = !exists || present.has_serial;
    if (hook.has_serial)
        hook.serial = exists ? present.serial : call->meta->events_last + 1;
    if (exists && present.has_secret) { /* from before a restore */
        hook.has_secret = true;
        hook.secret = present.secret;
    }
    service_store (call, &key, &hook_type, &hook);
    tell_worker (call, &hook.provider);
    struct put_hook_reply reply = {.hook = hook};
    service_reply_ok (call, &put_hook_reply_type, &reply);
}

void hook_remove_apply (struct service_call *call)
{
    const struct remove_hook_request *request = call->request;
    struct key key = key_entity (TABLE_HOOK, &request->hook);
    struct hook hook;
    if (!service_load (call, &key, &hook_type, &hook) || !rights_may (call, &hook.provider, RIGHT_MANAGE)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_HOOK", "no provider of yours has such a webhook; list those it has", "hook");
        return;
    }
    service_remove (call, &key);
    tell_worker (call, &hook.provider);
    struct remove_hook_reply reply = {.hook = request->hook};
    service_reply_ok (call, &remove_hook_reply_type, &reply);
}

void hook_disable_apply (struct service_call *call)
{
    const struct disable_hook_request *request = call->request;
    struct key key = key_entity (TABLE_HOOK, &request->hook);
    struct hook hook;
    if (!work_is_worker (call))
        return;
    if (!service_load (call, &key, &hook_type, &hook)) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_HOOK", "there is no such webhook; check the id", "hook");
        return;
    }
    if (!hook.has_disabled_ms && bytes_equal (hook.url, request->url)) {
        hook.has_disabled_ms = true;
        hook.disabled_ms = call->time_ms;
        service_store (call, &key, &hook_type, &hook);
        tell_worker (call, &hook.provider);
    }
    struct remove_hook_reply reply = {.hook = request->hook};
    service_reply_ok (call, &remove_hook_reply_type, &reply);
}

struct listing {
    const struct id *provider, *maker; /* NULL: any */
    struct service_page page;
    struct list_hooks_reply reply;
};

static enum service_row list_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = key_entity (TABLE_HOOK, id);
    size_t before = call->arena->used;
    if (list->reply.hooks_count == list->page.limit)
        return SERVICE_ROW_FULL;
    struct hook *hook = &list->reply.hooks[list->reply.hooks_count];
    if (!service_load (call, &key, &hook_type, hook)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (list->provider != NULL && !id_equal (list->provider, &hook->provider))
        return SERVICE_ROW_SKIPPED;
    if (list->maker != NULL && !(hook->has_maker && id_equal (list->maker, &hook->maker.who)))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, list->reply.hooks_count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.hooks_count++;
    return SERVICE_ROW_TAKEN;
}

void hook_list_read (struct service_call *call)
{
    const struct list_hooks_request *request = call->request;
    struct key prefix = key_table (TABLE_HOOK);
    struct listing list = {.provider = request->has_provider ? &request->provider : NULL,
        .maker = request->has_maker ? &request->maker : NULL};
    if (!work_may_list (call, list.provider) || !service_page_open (call, &list.page))
        return;
    list.reply.hooks = service_alloc (call, (list.page.limit + 1) * sizeof *list.reply.hooks);
    list.reply.page_token = service_list (call, &list.page, &prefix, false, list_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    if (!call->damaged)
        service_reply_ok (call, &list_hooks_reply_type, &list.reply);
}
