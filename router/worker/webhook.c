/* Webhooks: a provider's events, told to an address of its own, signed as https://www.standardwebhooks.com says. */
#include <jansson.h>
#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/worker.h"
#include "schemas/formats/task_error.h"
#include "schemas/generated/events.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/ids.h"
#include "schemas/zone/when_write.h"

#define TIMEOUT_MS 20000
#define RETRY_AFTER_S_MAX 86400
#define HTTP_GONE 410
#define SECRET_HEAD "whsec_"
#define UNKNOWN_KIND_BIT 1U /* no kind is 0 */

static const char *word (const struct codec_enum *names, uint64_t value)
{
    const char *name = value != 0 ? codec_enum_name (names, value) : NULL;
    return name != NULL ? name : "changed";
}

static const char *state_of (const struct maitred_feed_event *event)
{
    switch (event->kind) {
    case MAITRED_FEED_KIND_RESERVATION:
        return event->reservation_stage != 0 ? word (&reserve_stage_enum, event->reservation_stage)
                                             : word (&reserve_state_enum, event->reservation_state);
    case MAITRED_FEED_KIND_ORDER:
        return word (&order_state_enum, event->order_state);
    case MAITRED_FEED_KIND_OFFER:
        return word (&offer_state_enum, event->offer_state);
    case MAITRED_FEED_KIND_STOCK:
        return "freed";
    case MAITRED_FEED_KIND_SOLD:
        return "sold";
    default:
        return "changed";
    }
}

/* ids and known words: nothing to escape */
static size_t put_id (char *out, size_t size, const char *name, const struct maitre_id *id)
{
    char text[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (id, text);
    return maitre_id_is_zero (id) ? 0 : (size_t) snprintf (out, size, ",\"%s\":\"%s\"", name, text);
}

/* Thin, as events are: who needs more asks for the entity, by its version. */
static size_t write_body (const struct maitred_feed_event *event, const struct hook *hook, char *out, size_t size)
{
    char entity[MAITRE_ID_TEXT_SIZE];
    const char *kind = event->kind == MAITRED_FEED_KIND_SOLD ? "stock" : codec_enum_name (&feed_kind_enum, event->kind);
    maitre_id_format (&event->entity, entity);
    size_t len = (size_t) snprintf (out, size,
        "{\"type\":\"%s.%s\",\"at_ms\":%llu,\"seq\":%llu,\"data\":{\"id\":\"%s\",\"version\":%llu", kind,
        state_of (event), (unsigned long long) event->at_ms, (unsigned long long) event->seq, entity,
        (unsigned long long) event->version);
    len += put_id (out + len, size - len, "provider", &hook->provider);
    len += put_id (out + len, size - len, "customer", &event->customer);
    len += put_id (out + len, size - len, "actor", &event->actor);
    if (event->has_first) /* with_dates replaces these */
        len += (size_t) snprintf (out + len, size - len, ",\"first\":%llu,\"last\":%llu",
            (unsigned long long) event->first, (unsigned long long) event->last);
    return len + (size_t) snprintf (out + len, size - len, "}}");
}

uint32_t webhook_kind_bit (enum maitred_feed_kind kind)
{
    return codec_enum_name (&feed_kind_enum, kind) != NULL ? 1U << kind : UNKNOWN_KIND_BIT;
}

static bool concerns (const struct maitred_feed_event *event, const struct hook *hook)
{
    uint32_t bit = webhook_kind_bit (event->kind);
    bool its = bit != UNKNOWN_KIND_BIT && event->kind != MAITRED_FEED_KIND_CONVERSATION &&
               (hook->kinds == 0 || (hook->kinds & bit) != 0);
    for (size_t i = 0; i < event->providers_count && its; i++)
        if (maitre_id_equal (&event->providers[i], &hook->provider))
            return true;
    return false;
}

void webhook_hear (struct heard *heard)
{
    const struct worker *worker = heard->worker;
    for (size_t i = 0; i < worker->hooks_count; i++) {
        const struct hook *hook = &worker->hooks[i];
        char body[1024];
        /* What a booking has in another shard is an event there, too. */
        if (!concerns (heard->event, hook) ||
            1 + maitre_id_hash (&hook->provider) % worker->shards_count != heard->shard)
            continue;
        size_t len = write_body (heard->event, hook, body, sizeof body);
        struct maitred_task task = {.kind = MAITRED_TASK_KIND_WEBHOOK,
            .provider = hook->provider,
            .about = heard->event->entity,
            .hook = hook->hook,
            .data = {body, len}};
        heard->add (heard, &task);
    }
}

/* "v1," and the MAC of ID.TIME.BODY by the secret's bytes; false: the secret is none. */
static bool sign (const char *secret, const char *id, const char *time, const struct maitre_bytes *body, char out[64])
{
    uint8_t key[64], mac[crypto_auth_hmacsha256_BYTES];
    size_t len = 0, head = strlen (SECRET_HEAD);
    crypto_auth_hmacsha256_state state;
    if (strncmp (secret, SECRET_HEAD, head) != 0 ||
        sodium_base642bin (key, sizeof key, secret + head, strlen (secret + head), NULL, &len, NULL,
            sodium_base64_VARIANT_ORIGINAL) != 0)
        return false;
    crypto_auth_hmacsha256_init (&state, key, len);
    crypto_auth_hmacsha256_update (&state, (const uint8_t *) id, strlen (id));
    crypto_auth_hmacsha256_update (&state, (const uint8_t *) ".", 1);
    crypto_auth_hmacsha256_update (&state, (const uint8_t *) time, strlen (time));
    crypto_auth_hmacsha256_update (&state, (const uint8_t *) ".", 1);
    crypto_auth_hmacsha256_update (&state, body->data, body->len);
    crypto_auth_hmacsha256_final (&state, mac);
    memcpy (out, "v1,", 3);
    sodium_bin2base64 (out + 3, 61, mac, sizeof mac, sodium_base64_VARIANT_ORIGINAL);
    return true;
}

/* The provider's webhooks as they are now, to free; *hook NULL: it was removed, and nobody waits for this. */
static struct maitred_list_hooks_reply *find (
    struct run *run, const struct maitred_task *task, const struct maitred_hook **hook)
{
    struct maitred_list_hooks_request request = {.provider = task->provider};
    struct maitred_list_hooks_reply *reply = NULL;
    *hook = NULL;
    if (maitred_hook_list (run->client, &request, NULL, &reply) != MAITRE_OK) {
        run_say (run, "%s", maitre_error (run->client)->message);
        return NULL;
    }
    for (size_t i = 0; i < reply->hooks_count; i++)
        if (maitre_id_equal (&reply->hooks[i].hook, &task->hook))
            *hook = &reply->hooks[i];
    return reply;
}

/* The offer or provider, to free; NULL after saying why not. */
static struct maitred_catalog_get_reply *look_up (struct run *run, const struct maitre_id *id)
{
    struct maitred_catalog_get_reply *reply = NULL;
    if (maitred_catalog_get (run->client, &(struct maitred_catalog_get_request){.id = *id}, NULL, &reply) != MAITRE_OK)
        run_say (run, "%s", maitre_error (run->client)->message);
    return reply;
}

/* `zone` may be NULL. */
static json_t *bucket_json (uint32_t bucket_s, uint32_t phase_s, const struct maitred_time_zone *zone, uint64_t bucket)
{
    char text[WHEN_TEXT_SIZE];
    struct time_zone clocks = {.offset_s = zone != NULL ? zone->offset_s : 0};
    for (size_t i = 0; zone != NULL && i < zone->changes_count && zone->changes[i].at_s <= bucket * bucket_s + phase_s;
         i++)
        clocks.offset_s = zone->changes[i].offset_s;
    when_write_phased (bucket_s, phase_s, zone != NULL ? &clocks : NULL, bucket, text);
    return json_string (text);
}

/* Replaces the bucket numbers of a stock event by `from` and `to`, as the HTTP API writes them. Reading the feed must
 * not wait for the catalog, so this happens at delivery. */
static bool put_dates (struct run *run, const struct maitred_task *task, json_t *data)
{
    struct maitred_catalog_get_reply *offer = look_up (run, &task->about), *provider = NULL;
    bool found = offer != NULL && offer->offer != NULL;
    uint32_t bucket_s = found ? zone_bucket_s (offer->offer->bucket_kind, offer->offer->slot_minutes) : 0;
    uint32_t phase_s = found ? zone_phase_s (bucket_s, offer->offer->start_minute) : 0;
    if (zone_on_clock (bucket_s)) {
        provider = look_up (run, &task->provider);
        found = provider != NULL && provider->provider != NULL;
    }
    const struct maitred_time_zone *zone = found && provider != NULL ? provider->provider->zone : NULL;
    uint64_t first = (uint64_t) json_integer_value (json_object_get (data, "first"));
    uint64_t last = (uint64_t) json_integer_value (json_object_get (data, "last"));
    json_object_del (data, "first");
    json_object_del (data, "last");
    found = found && json_object_set_new (data, "from", bucket_json (bucket_s, phase_s, zone, first)) == 0 &&
            json_object_set_new (data, "to", bucket_json (bucket_s, phase_s, zone, last + 1)) == 0;
    free (offer);
    free (provider);
    return found;
}

/* The body to send, to free; NULL: try again later. */
static char *with_dates (struct run *run, const struct maitred_task *task)
{
    json_t *body = json_loadb (task->data.data, task->data.len, 0, NULL), *data = json_object_get (body, "data");
    char *text = json_object_get (data, "first") == NULL ? strndup (task->data.data, task->data.len)
                 : put_dates (run, task, data)           ? json_dumps (body, JSON_COMPACT)
                                                         : NULL;
    json_decref (body);
    return text;
}

static enum task_end disable (struct run *run, const struct maitred_hook *hook)
{
    struct maitred_disable_hook_request request = {.hook = hook->hook, .url = hook->url};
    enum maitre_status status = maitred_hook_disable (run->client, &request, NULL, NULL);
    run_say (run, "it answered with status 410%s", status == MAITRE_OK ? ", so the webhook is disabled" : "");
    /* Before cluster version 3 a webhook cannot be disabled. */
    return status == MAITRE_OK || status == MAITRE_UNIMPLEMENTED ? TASK_DEAD : TASK_AGAIN;
}

static enum task_end tell (struct run *run, const struct maitred_task *task, const struct maitred_hook *hook)
{
    struct http_answer answer;
    char id[64], time[64], signature[160], mac[64], former[64] = "", seconds[24];
    snprintf (seconds, sizeof seconds, "%llu", (unsigned long long) wall_ms () / 1000);
    if (!sign (hook->secret, run->key, seconds, &task->data, mac) ||
        (hook->former_secret[0] != '\0' && !sign (hook->former_secret, run->key, seconds, &task->data, former))) {
        run_say (run, "the cluster gave no secret for this webhook");
        return TASK_AGAIN;
    }
    snprintf (id, sizeof id, "webhook-id: %s", run->key);
    snprintf (time, sizeof time, "webhook-timestamp: %s", seconds);
    snprintf (signature, sizeof signature, "webhook-signature: %s%s%s", mac, former[0] != '\0' ? " " : "", former);
    const char *const headers[] = {"content-type: application/json", id, time, signature, NULL};
    struct http_request request = {.url = hook->url,
        .body = task->data.data,
        .headers = headers,
        .timeout_ms = TIMEOUT_MS,
        .allow = &run->worker->options.allow,
        .status_only = true};
    if (!http_send (run, &request, &answer))
        return TASK_AGAIN;
    if (answer.code >= 200 && answer.code < 300)
        return TASK_DONE;
    if (answer.code == HTTP_GONE)
        return disable (run, hook);
    run_say (run, "it answered with status %ld", answer.code);
    run->later_ms =
        1000 * (uint32_t) (answer.retry_after_s < RETRY_AFTER_S_MAX ? answer.retry_after_s : RETRY_AFTER_S_MAX);
    return TASK_AGAIN;
}

static enum task_end deliver (struct run *run, const struct maitred_task *task, const struct maitred_hook *hook)
{
    struct maitred_check_link_request request = {.link = hook->hook};
    enum maitre_status status =
        hook->maker != NULL ? maitred_catalog_check_link (run->client, &request, NULL, NULL) : MAITRE_OK;
    if (status == MAITRE_OK)
        return tell (run, task, hook);
    if (status != MAITRE_NOT_FOUND) {
        run_say (run, "%s", maitre_error (run->client)->message);
        return TASK_AGAIN;
    }
    run_say (run, TASK_ERROR_LINK_ENDED);
    return TASK_DEAD;
}

enum task_end webhook_run (struct run *run, const struct maitred_task *task)
{
    const struct maitred_hook *hook;
    struct maitred_list_hooks_reply *hooks = find (run, task, &hook);
    if (hook != NULL && hook->has_disabled_ms) {
        run_say (run, "the webhook is disabled; save it again, then retry");
        free (hooks);
        return TASK_DEAD;
    }
    char *body = hook != NULL ? with_dates (run, task) : NULL;
    enum task_end end = hooks != NULL && hook == NULL ? TASK_DONE : TASK_AGAIN;
    if (body != NULL) {
        struct maitred_task dated = *task;
        dated.data = (struct maitre_bytes){body, strlen (body)};
        end = deliver (run, &dated, hook);
    }
    free (body);
    free (hooks);
    return end;
}
