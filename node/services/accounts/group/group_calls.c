/* groups.Add, Invite, Remove and List. */
#include "node/services/accounts/group/group.h"

#include "node/services/accounts/digest/alias_digest.h"
#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "schemas/runtime/checksum.h"

#define INVITATION_TTL_MS 604800000

/* False after refusing. */
static bool open_provider (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (!service_exists (call, &key))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (call->index > 0 && !rights_may (call, provider, RIGHT_BOOKINGS))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators change its customer groups; ask at the desk",
            "provider");
    return !call->answered;
}

/* The number of the customer's groups if this is not among them. */
static size_t position_of (const struct group_customer *customer, struct bytes group)
{
    size_t at = 0;
    while (at < customer->groups_count && !bytes_equal (customer->groups[at].group, group))
        at++;
    return at;
}

static void store (struct service_call *call, const struct group_customer *customer)
{
    struct key key = key_pair (TABLE_GROUP_CUSTOMER, &customer->provider, &customer->customer);
    if (customer->groups_count > 0)
        service_store (call, &key, &group_customer_type, customer);
    else
        service_remove (call, &key);
}

/* False after refusing. */
static bool add (struct service_call *call, const struct groups_add_request *request, struct bytes given,
    struct group_customer *customer)
{
    struct bytes login;
    if (!auth_normalise (call, given, &login))
        return false;
    struct id user = auth_login_user (login, request->login_users, request->login_users_count);
    *customer = group_load (call, &request->provider, &user);
    size_t at = position_of (customer, request->group);
    if (at == GROUP_CUSTOMER_GROUPS_COUNT_MAX) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "a customer can be in eight of a provider's groups; remove them from one first", "logins");
        return false;
    }
    customer->login = login;
    customer->groups = service_clone (call, customer->groups, customer->groups_count, 1, sizeof *customer->groups);
    customer->groups_count += at == customer->groups_count;
    customer->groups[at] = (struct group_membership){
        .group = request->group, .has_last_day = request->has_last_day, .last_day = request->last_day};
    return true;
}

void group_add_apply (struct service_call *call)
{
    const struct groups_add_request *request = call->request;
    struct groups_add_reply reply = {
        .customers = service_alloc (call, request->logins_count * sizeof *reply.customers)};
    if (!open_provider (call, &request->provider))
        return;
    for (; reply.customers_count < request->logins_count; reply.customers_count++)
        if (!add (call, request, request->logins[reply.customers_count], &reply.customers[reply.customers_count]))
            return;
    for (size_t i = 0; i < reply.customers_count; i++)
        store (call, &reply.customers[i]);
    service_reply_ok (call, &groups_add_reply_type, &reply);
}

/* An invitation is stored like a customer, under an id that follows from its address and group. */
void group_invite_apply (struct service_call *call)
{
    const struct groups_invite_request *request = call->request;
    uint8_t digest[ALIAS_DIGEST_BYTES];
    struct group_membership membership = {
        .group = request->group, .has_last_day = request->has_last_day, .last_day = request->last_day};
    struct group_customer invited = {.provider = request->provider,
        .login = BYTES_LITERAL ("(invited)"),
        .groups = &membership,
        .groups_count = 1,
        .has_invited = true,
        .invited = request->email,
        .has_expires_ms = true,
        .expires_ms = call->time_ms + INVITATION_TTL_MS};
    if (!open_provider (call, &request->provider) || !contact_check_email (call, &invited.invited, "email"))
        return;
    if (invited.invited.len == 0) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_EMAIL", "the address is empty; give one", "email");
        return;
    }
    (void) alias_digest_email (invited.invited, digest);
    invited.customer = id_make (
        bytes_get_u64 (digest), id_hash (&request->provider), checksum64 (bytes_get_u64 (digest + 8), request->group));
    if (!auth_mail_add (call, AUTH_MAIL_INVITATION, &request->provider, &invited.customer))
        return;
    store (call, &invited);
    service_reply_ok (call, &group_customer_type, &invited);
}

bool group_issue_invitation (struct service_call *call, const struct issue_invitation_request *request)
{
    struct group_customer invited = group_load (call, &request->provider, &request->invitation);
    if (invited.expires_ms <= call->time_ms)
        return false;
    invited.has_digest = true;
    invited.digest = auth_digest (call, request->code);
    store (call, &invited);
    struct staff_invitation reply = {.invitation = invited.customer,
        .email = invited.invited,
        .role = MEMBER_ROLE_STAFF,
        .expires_ms = invited.expires_ms,
        .has_group = true,
        .group = invited.groups->group};
    service_reply_ok (call, &staff_invitation_type, &reply);
    return true;
}

bool group_accept_invitation (struct service_call *call, const struct accept_invitation_request *request)
{
    struct group_customer customer, invited = group_load (call, &request->provider, &request->group_invitation);
    if (invited.expires_ms <= call->time_ms || !bytes_equal (invited.digest, auth_digest (call, request->code)))
        return false;
    struct groups_add_request addition = {.provider = request->provider,
        .group = invited.groups->group,
        .has_last_day = invited.groups->has_last_day,
        .last_day = invited.groups->last_day,
        .login_users = &call->principal.id,
        .login_users_count = 1};
    if (!add (call, &addition, request->login, &customer))
        return true;
    invited.groups_count = 0;
    store (call, &invited);
    store (call, &customer);
    service_reply_ok (call, &add_members_reply_type, &(struct add_members_reply){.provider = request->provider});
    return true;
}

void group_remove_apply (struct service_call *call)
{
    const struct groups_remove_request *request = call->request;
    if (!open_provider (call, &request->provider))
        return;
    struct group_customer customer = group_load (call, &request->provider, &request->customer);
    size_t at = position_of (&customer, request->group);
    if (at == customer.groups_count) {
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_MEMBER",
            "the customer is not in this group; read the list of its customers", "customer");
        return;
    }
    customer.groups[at] = customer.groups[--customer.groups_count];
    store (call, &customer);
    service_reply_ok (call, &empty_type, &(struct empty){0});
}

struct listing {
    struct service_page page;
    struct groups_list_reply reply;
};

static enum service_row list_customer (struct service_call *call, void *argument, const struct id *id)
{
    const struct groups_list_request *request = call->request;
    struct listing *list = argument;
    size_t mark = call->arena->used;
    struct group_customer customer = group_load (call, &request->provider, id);
    if ((customer.has_invited && !request->invited) ||
        customer.groups_count == (request->has_group ? position_of (&customer, request->group) : 0))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, list->reply.customers_count, call->arena->used - mark))
        return SERVICE_ROW_FULL;
    list->reply.customers[list->reply.customers_count++] = customer;
    return SERVICE_ROW_TAKEN;
}

void group_list_read (struct service_call *call)
{
    const struct groups_list_request *request = call->request;
    struct key prefix = key_entity (TABLE_GROUP_CUSTOMER, &request->provider);
    struct listing list = {0};
    if (!open_provider (call, &request->provider) || !service_page_open (call, &list.page))
        return;
    list.reply.customers = service_alloc (call, list.page.limit * sizeof *list.reply.customers);
    if (rights_may (call, &request->provider, RIGHT_BOOKINGS))
        list.reply.page_token = service_list (call, &list.page, &prefix, false, list_customer, &list);
    else
        (void) list_customer (call, &list, &call->principal.id);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    service_reply_ok (call, &groups_list_reply_type, &list.reply);
}
