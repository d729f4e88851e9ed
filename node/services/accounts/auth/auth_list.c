/* auth.ListUsers: the accounts of one shard, for operators. */
#include "node/services/accounts/auth/auth.h"

#include "node/services/accounts/contact/contact_find.h"

struct listing {
    struct service_page page;
    struct list_users_reply reply;
};

static struct bytes text_if (bool has, struct bytes text)
{
    return has ? text : BYTES_LITERAL ("");
}

static bool matches (struct service_call *call, const struct user_record *user)
{
    const struct list_users_request *request = call->request;
    const struct profile *profile = &user->profile;
    struct bytes texts[] = {user->login, text_if (user->has_display_name, user->display_name),
        text_if (user->has_profile && profile->has_name, profile->name),
        text_if (user->has_profile && profile->has_email, profile->email)};
    return (!request->has_role || (user->roles & request->role) != 0) &&
           (!request->has_locked || user->locked == request->locked) &&
           (!request->has_text || contact_find_words (call, request->text, texts, sizeof texts / sizeof *texts));
}

static enum service_row user_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = key_entity (TABLE_USER_ID, id);
    struct bytes login;
    struct user_record user;
    size_t before = call->arena->used;
    if (!state_get (call->state, key_of (&key), &login) || !auth_load_user (call, service_copy (call, login), &user)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (!matches (call, &user))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, list->reply.users_count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    bool named = user.has_profile && user.profile.has_name;
    list->reply.users[list->reply.users_count++] = (struct user_row){.user = user.user,
        .login = user.login,
        .roles = user.roles,
        .created_ms = user.created_ms,
        .locked = user.locked,
        .has_name = named || user.has_display_name,
        .name = named ? user.profile.name : user.display_name,
        .has_email = user.has_profile && user.profile.has_email,
        .email = user.profile.email};
    return SERVICE_ROW_TAKEN;
}

void auth_list_users_read (struct service_call *call)
{
    struct listing list = {0};
    struct key prefix = key_table (TABLE_USER_ID);
    if (!service_is_operator (call)) {
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY", "only operators list accounts; ask one", NULL);
        return;
    }
    if (!service_page_open (call, &list.page))
        return;
    list.reply.users = service_alloc (call, list.page.limit * sizeof *list.reply.users);
    list.reply.page_token = service_list (call, &list.page, &prefix, false, user_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    service_reply_ok (call, &list_users_reply_type, &list.reply);
}
