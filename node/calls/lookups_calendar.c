/* A staff calendar ends with the account or API key of its member. Its own shard checks only the membership.
 *
 *   calendar.Export   reads the calendar, then its member's account, and if there is none, the list of API keys
 *   calendar.Add      an operator who is on the provider's desk acts as that member, because the shard stores no member
 *                     for an operator. A key that is not listed, such as admin.token, stays an operator: an export could
 *                     not tell it from a deleted account
 */
#include "node/calls/lookups_internal.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/calendar.h"

/* There is no call for a single key, so this asks for the page that begins with it. */
static void ask_for_key (struct lookup *lookup)
{
    uint8_t token[SERVICES_PAGE_TOKEN_BYTES_MAX];
    struct list_api_keys_request request = {.has_page_size = true, .page_size = 1};
    struct id previous = lookup->member;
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

static void act_as_member (struct call *call)
{
    call->principal.roles &= ~(uint64_t) (ROLE_OPERATOR | ROLE_ADMIN);
}

void lookups_calendar_begin (struct lookup *lookup, struct call *call, const void *request)
{
    const struct calendar_export_request *export = request;
    const struct calendar_add_request *add = request;
    lookup->check = CHECK_CALENDAR;
    if (call->method->number == METHOD_NUMBER_CALENDAR_EXPORT) {
        add_question (lookup, METHOD_NUMBER_CALENDAR_GET, id_hash (&export->calendar),
            &(struct calendar_request){.calendar = export->calendar});
    } else if (!add->has_offer && !add->has_unit) {
        lookup->member = call->principal.id;
        add_question (lookup, METHOD_NUMBER_CATALOG_LIST_MEMBERS, id_hash (&add->provider),
            &(struct list_members_request){.provider = add->provider});
    }
}

static void members_answered (struct lookup *lookup, struct call *call, const struct list_members_reply *list)
{
    for (size_t i = 0; i < list->members_count; i++) {
        const struct member *member = &list->members[i];
        if (!id_equal (&member->member, &lookup->member) || !services_role_sees_bookings (member->role))
            continue;
        if (call->principal.kind == PRINCIPAL_KIND_USER)
            act_as_member (call);
        else
            ask_for_key (lookup);
    }
}

/* The shard then refuses the export like any wrong address, so the answer reveals nothing about the member. */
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

static void key_answered (
    const struct core *core, struct lookup *lookup, struct call *call, const struct list_api_keys_reply *page)
{
    uint64_t now_ms = core->wall_median_ms != 0 ? core->wall_median_ms : clock_wall_ms ();
    const struct api_key *key = page->keys;
    bool listed = page->keys_count > 0 && id_equal (&key->key, &lookup->member);
    if (call->method->number == METHOD_NUMBER_CALENDAR_ADD) {
        if (listed)
            act_as_member (call);
    } else if (!listed || key->revoked || (key->has_expires_ms && key->expires_ms <= now_ms)) {
        remove_export_key (lookup);
    }
}

void lookups_calendar_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer)
{
    const struct method *asked = method_by_number (lookup->questions[lookup->asked - 1].method);
    struct member memory[LIST_MEMBERS_REPLY_MEMBERS_COUNT_MAX + 1]; /* for the largest reply */
    struct arena arena;
    union {
        struct calendar_reply found;
        struct get_user_reply user;
        struct list_api_keys_reply page;
        struct list_members_reply members;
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
    } else if (asked->number == METHOD_NUMBER_CATALOG_LIST_MEMBERS) {
        members_answered (lookup, call, &reply.members);
    } else if (asked->number == METHOD_NUMBER_AUTH_LIST_API_KEYS) {
        key_answered (calls->core, lookup, call, &reply.page);
    } else if (asked->number == METHOD_NUMBER_AUTH_GET_USER) {
        if (reply.user.locked)
            remove_export_key (lookup);
    } else if (reply.found.calendar.has_member) {
        lookup->member = reply.found.calendar.member;
        add_question (lookup, METHOD_NUMBER_AUTH_GET_USER, id_hash (&lookup->member),
            &(struct get_user_request){.user = lookup->member});
    }
}
