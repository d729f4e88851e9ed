/* till.Close and till.List. */
#include "node/services/billing/till/till.h"

#include "node/services/base/changes/changes.h"
#include "node/services/base/rights.h"

static bool check_desk (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (!service_exists (call, &key))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!rights_may (call, provider, RIGHT_REPORTS))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators use its till; name a provider of yours", "provider");
    return !call->answered;
}

static bool find_login (
    struct service_call *call, const struct id *provider, const struct id *clerk, struct bytes *login)
{
    struct member member;
    if (!rights_load_member (call, provider, clerk, &member))
        return false;
    *login = member.login;
    return member.has_login;
}

static void add_logins (struct service_call *call, struct till_shift *shift)
{
    shift->has_login = shift->has_clerk && find_login (call, &shift->provider, &shift->clerk, &shift->login);
    for (size_t i = 0; i < shift->lines_count; i++) {
        struct till_line *line = &shift->lines[i];
        line->has_login = line->has_clerk && find_login (call, &shift->provider, &line->clerk, &line->login);
    }
}

static void store_closed (struct service_call *call, const struct till_close_request *request, struct till_shift *shift)
{
    struct key key = key_entity (TABLE_TILL_CLOSED, &request->provider);
    shift->inherited_minor = shift->float_minor;
    shift->has_inherited_minor = call->rules >= RULES_5 && request->has_float_minor &&
                                 request->float_minor != shift->float_minor && service_last_number (call, key) > 0;
    if (shift->has_inherited_minor)
        changes_add_amount (call, &request->provider,
            (struct change_record){
                .kind = CHANGE_KIND_TILL_FLOAT, .subject = request->provider, .currency = shift->currency},
            shift->float_minor, request->float_minor);
    if (request->has_float_minor)
        shift->float_minor = request->float_minor;
    uint64_t usual_minor = shift->float_minor < request->counted_minor ? shift->float_minor : request->counted_minor;
    shift->has_number = shift->has_closed_ms = shift->has_clerk = true;
    shift->has_counted_minor = shift->has_difference_minor = shift->has_next_float_minor = true;
    shift->number = service_last_number (call, key) + 1;
    shift->closed_ms = call->time_ms;
    shift->clerk = call->principal.id;
    shift->expected_minor = (int64_t) shift->float_minor + shift->cash_minor;
    shift->counted_minor = request->counted_minor;
    shift->difference_minor = (int64_t) shift->counted_minor - shift->expected_minor;
    shift->next_float_minor = request->has_next_float_minor ? request->next_float_minor : usual_minor;
    key_u64 (&key, shift->number);
    service_store (call, &key, &till_shift_type, shift);
}

void till_close_apply (struct service_call *call)
{
    const struct till_close_request *request = call->request;
    struct key key = till_open_key (&request->provider, request->currency);
    struct till_shift shift;
    if (!check_desk (call, &request->provider))
        return;
    if (!service_load (call, &key, &till_shift_type, &shift))
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_SHIFT",
            "nothing has been paid in this currency yet; check it, or close the shift after the first payment",
            "currency");
    else if (request->has_version && request->version != shift.version)
        service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
            "cash has moved or the shift was closed meanwhile; read the shift and count again",
            &(struct refusal){.has_version = true, .version = shift.version});
    else if (request->next_float_minor > request->counted_minor)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the next float is more than the counted cash; leave at most what is in the till", "next_float_minor");
    if (call->answered)
        return;
    store_closed (call, request, &shift);
    const struct till_shift next = {.provider = shift.provider,
        .currency = shift.currency,
        .version = shift.version + 1,
        .opened_ms = call->time_ms,
        .float_minor = shift.next_float_minor,
        .expected_minor = (int64_t) shift.next_float_minor};
    service_store (call, &key, &till_shift_type, &next);
    add_logins (call, &shift);
    service_reply_ok (call, &till_close_reply_type, &(struct till_close_reply){.shift = shift});
}

struct listing {
    struct service_call *call;
    struct service_page page;
    struct bytes cursor;
    struct till_list_reply reply;
};

static bool list_visit (void *argument, struct bytes key, struct bytes value)
{
    struct listing *list = argument;
    struct till_list_reply *reply = &list->reply;
    size_t with_logins = 4 * value.len;
    reply->has_page_token = reply->shifts_count == TILL_LIST_REPLY_SHIFTS_COUNT_MAX ||
                            !service_page_room (&list->page, reply->shifts_count, with_logins);
    if (reply->has_page_token)
        return false;
    list->cursor = service_copy (list->call, bytes_of (key.data + 1 + ID_SIZE, key.len - 1 - ID_SIZE));
    return service_read_value (list->call, value, &till_shift_type, &reply->shifts[reply->shifts_count++]);
}

void till_list_read (struct service_call *call)
{
    const struct till_list_request *request = call->request;
    struct listing list = {.call = call};
    if (!check_desk (call, &request->provider) || !service_page_open (call, &list.page))
        return;
    struct key from = key_entity (request->closed ? TABLE_TILL_CLOSED : TABLE_TILL_OPEN, &request->provider), to = from;
    if (list.page.cursor.len > 0 && list.page.cursor.len <= sizeof (uint64_t))
        key_bytes (&to, list.page.cursor);
    else
        key_after_prefix (&to);
    list.reply.shifts = service_alloc (call, TILL_LIST_REPLY_SHIFTS_COUNT_MAX * sizeof *list.reply.shifts);
    state_scan (call->state, key_of (&from), key_of (&to), true, list_visit, &list);
    if (call->damaged)
        return;
    for (size_t i = 0; i < list.reply.shifts_count; i++)
        add_logins (call, &list.reply.shifts[i]);
    if (list.reply.has_page_token)
        list.reply.page_token = service_page_token (call, &list.page, list.cursor);
    service_reply_ok (call, &till_list_reply_type, &list.reply);
}
