/* Revoked API keys: the system shard's list, asked every few seconds, page by page, into the verifier's set. A copy in the data folder
 * holds from the first moment of the next start. The same list tells the cluster's status whose links have ended. */
#include <stdlib.h>

#include "node/calls/calls.h"
#include "node/services/base/link.h"
#include "schemas/generated/auth.h"
#include "schemas/runtime/checksum.h"

#define POLL_MS 3000
#define PAGE_SIZE 1000
#define REVOKED_FILE "revoked" /* the ids, one behind the other */

static void restart (struct calls *calls)
{
    free (calls->revoked);
    calls->revoked = NULL;
    calls->revoked_count = 0;
    calls->revoked_token_len = 0;
    free (calls->linkless_next.ids);
    calls->linkless_next = (struct key_ids){0};
}

static bool collect_linkless (struct calls *calls, const struct list_api_keys_reply *reply)
{
    uint64_t now_ms = calls->core->wall_median_ms != 0 ? calls->core->wall_median_ms : clock_wall_ms ();
    struct key_ids *list = &calls->linkless_next;
    struct id *ids = realloc (list->ids, (list->count + reply->keys_count + 1) * sizeof *ids);
    if (ids == NULL)
        return false;
    list->ids = ids;
    for (size_t i = 0; i < reply->keys_count; i++) {
        const struct api_key *key = &reply->keys[i];
        if (!link_key_holds (&(struct link_maker){.who = key->key}, key, now_ms))
            ids[list->count++] = key->key;
    }
    return true;
}

static bool collect (struct calls *calls, const struct list_api_keys_reply *reply)
{
    for (size_t i = 0; i < reply->keys_count; i++) {
        if (!reply->keys[i].revoked)
            continue;
        struct id *keys = realloc (calls->revoked, (calls->revoked_count + 1) * sizeof *keys);
        if (keys == NULL || calls->revoked_count >= IDENTITY_REVOKED_MAX)
            return false;
        calls->revoked = keys;
        keys[calls->revoked_count++] = reply->keys[i].key;
    }
    return true;
}

/* Written when it has changed or may have been lost; the list comes in the order of ids. */
static void keep (struct calls *calls)
{
    struct bytes ids = bytes_of (calls->revoked, calls->revoked_count * sizeof *calls->revoked);
    uint64_t sum = checksum64 (calls->revoked_count, ids);
    struct file_writer *files = &calls->core->files;
    const uint64_t lost_notes = files->lost_notes;
    if (sum != calls->revoked_sum || lost_notes != calls->revoked_lost_notes)
        file_writer_note (files, REVOKED_FILE, ids);
    calls->revoked_sum = sum;
    calls->revoked_lost_notes = lost_notes;
}

void revoked_keys_load (struct calls *calls)
{
    uint8_t *ids;
    size_t len;
    if (store_file_get (calls->core->store, REVOKED_FILE, &ids, &len) != STATUS_OK)
        return; /* the first start, or one by an older release */
    size_t count = len / sizeof (struct id);
    if (len % sizeof (struct id) != 0 || identity_revoked_set (calls->identity, (struct id *) ids, count) != STATUS_OK)
        event_log (
            EVENT_LOG_WARN, "the kept list of revoked API keys does not read: it counts when the cluster tells it");
    calls->revoked_sum = checksum64 (count, bytes_of (ids, len));
    free (ids);
}

static void take_page (void *asker, struct call *call, const struct route_answer *answer)
{
    struct calls *calls = asker;
    struct core *core = calls->core;
    (void) call;
    struct list_api_keys_reply reply;
    calls->revoked_asked = false;
    arena_reset (&core->arena);
    if (answer->status != STATUS_OK ||
        codec_decode (&list_api_keys_reply_type, answer->body, CODEC_STRICT, &core->arena, &reply, NULL) != STATUS_OK ||
        !collect (calls, &reply) || !collect_linkless (calls, &reply)) {
        restart (calls); /* the present set stays until the list can be read as a whole */
        return;
    }
    if (reply.has_page_token && reply.page_token.len > 0 && reply.page_token.len <= sizeof calls->revoked_token) {
        memcpy (calls->revoked_token, reply.page_token.data, reply.page_token.len);
        calls->revoked_token_len = reply.page_token.len;
        return;
    }
    if (identity_revoked_set (calls->identity, calls->revoked, calls->revoked_count) != STATUS_OK)
        event_log (EVENT_LOG_ERROR, "too many revoked API keys: the older set stays in force",
            event_log_u64 ("revoked", calls->revoked_count));
    else
        keep (calls);
    calls->revoked_due = false;
    free (calls->linkless.ids);
    calls->linkless = calls->linkless_next;
    calls->linkless_next.ids = NULL;
    restart (calls);
}

void revoked_keys_poll (struct calls *calls)
{
    struct core *core = calls->core;
    bool due =
        calls->revoked_due || calls->revoked_token_len > 0 || core->now_ms >= calls->revoked_checked_ms + POLL_MS;
    if (calls->revoked_asked || !due)
        return;
    /* The node asks as its cluster: only admins may see the list. */
    const uint64_t patience_ms = calls->revoked_due ? call_starting_patience_ms (core) : POLL_MS;
    struct call *call = call_own (calls, METHOD_NUMBER_AUTH_LIST_API_KEYS, patience_ms, take_page, calls);
    if (call == NULL)
        return;
    calls->revoked_checked_ms = core->now_ms;
    calls->revoked_asked = true;
    struct list_api_keys_request request = {
        .has_page_size = true,
        .page_size = PAGE_SIZE,
        .has_page_token = calls->revoked_token_len > 0,
        .page_token = bytes_of (calls->revoked_token, calls->revoked_token_len),
    };
    uint8_t body[LIST_API_KEYS_REQUEST_ENCODED_MAX];
    size_t len;
    enum status status = codec_encode (&list_api_keys_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    call_route (calls, call, bytes_of (body, len), 0);
}
