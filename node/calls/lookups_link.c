/* A link ends with the account or API key of its maker (node/services/base/link.h). calendar.Export and catalog.CheckLink
 * therefore read the link first, then its maker's account, and if there is none, the list of API keys.
 * catalog.AcceptInvitation does the same. */
#include <sodium/crypto_hash_sha256.h>

#include "node/calls/lookups_internal.h"
#include "node/services/base/link.h"

/* There is no call for a single key, so this asks for the page that begins with it. */
static void ask_for_key (struct lookup *lookup)
{
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    struct list_api_keys_request request = {.has_page_size = true, .page_size = 1};
    struct id previous = lookup->maker.who;
    size_t len = services_page_begin (
        method_by_number (METHOD_NUMBER_AUTH_LIST_API_KEYS), &(struct principal){0}, &request, 0, token);
    for (size_t i = ID_SIZE; i > 0; i--)
        if (previous.b[i - 1]-- != 0)
            break;
    memcpy (token + len, previous.b, ID_SIZE);
    request.has_page_token = true;
    request.page_token = bytes_of (token, len + ID_SIZE);
    add_question (lookup, METHOD_NUMBER_AUTH_LIST_API_KEYS, 0, &request);
}

static void ask_for_maker (struct lookup *lookup)
{
    if (lookup->maker.right == LINK_RIGHT_OPERATOR_KEY)
        ask_for_key (lookup);
    else
        add_question (lookup, METHOD_NUMBER_AUTH_GET_USER, id_hash (&lookup->maker.who),
            &(struct get_user_request){.user = lookup->maker.who});
}

/* An export asks with calendar.Get, which a shard of cluster version 3 answers too. */
void lookups_link_begin (struct lookup *lookup, const struct call *call, const void *request)
{
    const struct calendar_export_request *export = request;
    const struct check_link_request *check = request;
    const struct accept_invitation_request *accept = request;
    lookup->check = CHECK_LINK;
    if (call->method->number == METHOD_NUMBER_CATALOG_ACCEPT_INVITATION) {
        uint8_t digest[crypto_hash_sha256_BYTES];
        crypto_hash_sha256 (digest, accept->code.data, accept->code.len);
        add_question (lookup, METHOD_NUMBER_CATALOG_CHECK_LINK, id_hash (&accept->provider),
            &(struct check_link_request){
                .link = accept->provider, .has_invitation = true, .invitation = bytes_of (digest, sizeof digest)});
        return;
    }
    if (call->method->number == METHOD_NUMBER_CALENDAR_EXPORT)
        add_question (lookup, METHOD_NUMBER_CALENDAR_GET, id_hash (&export->calendar),
            &(struct calendar_request){.calendar = export->calendar});
    else
        add_question (lookup, METHOD_NUMBER_CATALOG_CHECK_LINK, id_hash (&check->link), check);
}

/* The shard then refuses the export like any wrong address, so the answer reveals nothing about the maker. */
static void remove_export_key (struct lookup *lookup)
{
    const struct codec_type *type = &calendar_export_request_type;
    struct calendar_export_request request;
    enum status status = codec_decode (type, bytes_of (lookup->body, lookup->len), CODEC_LENIENT, NULL, &request, NULL);
    maitre_assert (status == STATUS_OK); /* add_questions has read it */
    request = (struct calendar_export_request){.calendar = request.calendar, .key = BYTES_LITERAL ("")};
    status = codec_encode (type, &request, lookup->body, lookup->len, &lookup->len);
    maitre_assert (status == STATUS_OK);
}

static void end_link (struct calls *calls, struct lookup *lookup, struct call *call)
{
    if (call->method->number == METHOD_NUMBER_CALENDAR_EXPORT)
        remove_export_key (lookup);
    else if (call->method->number == METHOD_NUMBER_CATALOG_ACCEPT_INVITATION)
        call_refuse (calls, call, STATUS_NOT_FOUND, "NO_INVITATION",
            "the invitation's maker may no longer invite; ask the owner for a new one", 0);
    else
        call_refuse (calls, call, STATUS_NOT_FOUND, "NO_LINK", LINK_ENDED_MESSAGE, 0);
}

static bool key_holds (const struct core *core, const struct link_maker *maker, const struct list_api_keys_reply *page)
{
    uint64_t now_ms = core->wall_median_ms != 0 ? core->wall_median_ms : clock_wall_ms ();
    bool listed = page->keys_count > 0 && id_equal (&page->keys->key, &maker->who);
    return link_key_holds (maker, listed ? page->keys : NULL, now_ms);
}

void lookups_link_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer)
{
    const struct method *asked = method_by_number (lookup->questions[lookup->asked - 1].method);
    uint64_t memory[128]; /* for one API key */
    struct arena arena;
    union {
        struct calendar_reply found;
        struct get_user_reply user;
        struct list_api_keys_reply page;
        struct check_link_reply link;
    } reply;
    arena_init (&arena, (uint8_t *) memory, sizeof memory);
    if (answer->status == STATUS_NOT_FOUND) {
        if (asked->number == METHOD_NUMBER_AUTH_GET_USER)
            ask_for_key (lookup);
    } else if (answer->status != STATUS_OK) {
        call_refuse (calls, call, answer->status, answer->reason, answer->message, CALL_RETRY_MS);
    } else if (codec_decode (asked->reply, answer->body, CODEC_LENIENT, &arena, &reply, NULL) != STATUS_OK) {
        call_refuse (calls, call, STATUS_UNAVAILABLE, "NO_LEADER",
            "another shard gave no usable answer; send the same request again", CALL_RETRY_MS);
    } else if (asked->number == METHOD_NUMBER_AUTH_LIST_API_KEYS) {
        if (!key_holds (calls->core, &lookup->maker, &reply.page))
            end_link (calls, lookup, call);
    } else if (asked->number == METHOD_NUMBER_AUTH_GET_USER) {
        if (!link_account_holds (&lookup->maker, &reply.user) ||
            (lookup->invited_ms != 0 && lookup->invited_ms <= reply.user.locked_ms))
            end_link (calls, lookup, call);
    } else if (asked->number == METHOD_NUMBER_CALENDAR_GET) {
        if (link_maker_of_calendar (&reply.found.calendar, &lookup->maker))
            ask_for_maker (lookup);
    } else if (reply.link.has_maker) {
        lookup->maker = reply.link.maker;
        lookup->invited_ms = reply.link.invited_ms;
        ask_for_maker (lookup);
    }
}
