#include "node/services/accounts/signup/signup.h"

#include "node/services/catalog/catalog.h"

#define EXPIRED_MAX 100 /* applications that one entry deletes */

/* An account's row and the settings that count it. A handler changes `account`, and `save` updates the counts. */
struct entry {
    struct id user;
    struct signup_settings settings; /* without this account */
    struct signup_account account;
};

static struct signup_settings load_settings (struct service_call *call)
{
    struct signup_settings settings;
    struct key key = key_table (TABLE_SIGNUP);
    if (service_load (call, &key, &signup_settings_type, &settings))
        return settings;
    return call->rules >= RULES_5
               ? (struct signup_settings){.policy = SIGNUP_POLICY_APPROVAL, .has_by_default = true, .by_default = true}
               : (struct signup_settings){.policy = SIGNUP_POLICY_CLOSED};
}

static void store_settings (struct service_call *call, const struct signup_settings *settings)
{
    struct key key = key_table (TABLE_SIGNUP);
    service_store (call, &key, &signup_settings_type, settings);
}

static struct signup_account load_account (struct service_call *call, const struct id *user)
{
    struct signup_account account;
    struct key key = key_entity (TABLE_SIGNUP_ACCOUNT, user);
    return service_load (call, &key, &signup_account_type, &account) ? account : (struct signup_account){0};
}

static bool is_in_state (const struct signup_account *account, uint64_t state)
{
    return account->has_application && account->application.state == state;
}

static bool is_empty (const struct signup_account *account)
{
    return !account->has_application && account->providers_count == 0;
}

/* False if the account has no application that expires. */
static bool due_key (const struct signup_account *account, struct key *key)
{
    const struct application *application = &account->application;
    if (!account->has_application || application->state == APPLICATION_STATE_APPROVED)
        return false;
    *key = key_table (TABLE_APPLICATION_DUE);
    key_u64 (key,
        (application->has_decided_ms ? application->decided_ms : application->applied_ms) + SIGNUP_APPLICATION_TTL_MS);
    key_id (key, &application->user);
    return true;
}

static struct entry load (struct service_call *call, const struct id *user)
{
    struct entry entry = {.user = *user, .settings = load_settings (call), .account = load_account (call, user)};
    bool counted = !is_empty (&entry.account), pending = is_in_state (&entry.account, APPLICATION_STATE_PENDING);
    if (entry.settings.accounts < counted || entry.settings.pending < pending) {
        service_damage (call);
        return entry;
    }
    entry.settings.accounts -= counted;
    entry.settings.pending -= pending;
    return entry;
}

/* False after refusing. */
static bool save (struct service_call *call, const struct entry *entry)
{
    struct signup_settings settings = entry->settings;
    struct key key = key_entity (TABLE_SIGNUP_ACCOUNT, &entry->user);
    settings.accounts += !is_empty (&entry->account);
    settings.pending += is_in_state (&entry->account, APPLICATION_STATE_PENDING);
    if (settings.accounts > SIGNUP_ACCOUNTS_MAX || settings.pending > SIGNUP_PENDING_MAX) {
        struct refusal refusal = {.has_limit = true,
            .limit = settings.pending > SIGNUP_PENDING_MAX ? SIGNUP_PENDING_MAX : SIGNUP_ACCOUNTS_MAX};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "SIGNUP_FULL",
            "no more new businesses can be taken at the moment; try again later, or ask the operator", &refusal);
        return false;
    }
    struct signup_account before = load_account (call, &entry->user);
    struct key due;
    if (due_key (&before, &due))
        service_remove (call, &due);
    if (due_key (&entry->account, &due))
        service_mark (call, &due);
    if (is_empty (&entry->account))
        service_remove (call, &key);
    else
        service_store (call, &key, &signup_account_type, &entry->account);
    store_settings (call, &settings);
    return true;
}

/* ---- who may */

static bool is_staff (const struct service_call *call)
{
    return (call->principal.roles & ROLE_STAFF) != 0 || service_is_operator (call);
}

static bool is_customer (const struct service_call *call)
{
    return call->principal.kind == PRINCIPAL_KIND_USER && (call->principal.roles & ROLE_CUSTOMER) != 0;
}

static void refuse_no_customer (struct service_call *call)
{
    service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_ALLOWED",
        "this needs an account with the role customer; register, or ask an administrator for the role", NULL);
}

static bool check_operator (struct service_call *call)
{
    if (!service_is_operator (call))
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators decide who may open a business; ask one", NULL);
    return !call->answered;
}

static bool policy_allows (const struct entry *entry)
{
    return entry->settings.policy == SIGNUP_POLICY_OPEN ||
           (entry->settings.policy == SIGNUP_POLICY_APPROVAL &&
               is_in_state (&entry->account, APPLICATION_STATE_APPROVED));
}

/* ---- the policy */

static void answer_signup (struct service_call *call)
{
    struct entry entry = load (call, &call->principal.id);
    struct signup_reply reply = {.policy = entry.settings.policy,
        .may_open = is_staff (call) || (is_customer (call) && policy_allows (&entry) &&
                                           entry.account.providers_count < SIGNUP_PROVIDERS_MAX),
        .has_application = entry.account.has_application,
        .application = entry.account.application,
        .has_pending = service_is_operator (call),
        .pending = load_settings (call).pending};
    service_reply_ok (call, &signup_reply_type, &reply);
}

void signup_get_read (struct service_call *call)
{
    answer_signup (call);
}

void signup_set_apply (struct service_call *call)
{
    const struct set_signup_request *request = call->request;
    if (!check_operator (call))
        return;
    struct signup_settings settings = load_settings (call);
    settings.policy = request->policy;
    settings.has_by_default = false;
    store_settings (call, &settings);
    answer_signup (call);
}

/* ---- applications */

void signup_apply_apply (struct service_call *call)
{
    const struct apply_request *request = call->request;
    if (!is_customer (call)) {
        refuse_no_customer (call);
        return;
    }
    struct entry entry = load (call, &call->principal.id);
    if (entry.settings.policy != SIGNUP_POLICY_APPROVAL) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_APPLICATIONS",
            "the operator takes no applications; check who may open a business", NULL);
        return;
    }
    if (is_in_state (&entry.account, APPLICATION_STATE_APPROVED)) {
        service_refuse (
            call, STATUS_FAILED_PRECONDITION, "WRONG_STATE", "you are already approved; open your business", NULL);
        return;
    }
    entry.account.has_application = true;
    entry.account.application = (struct application){.user = entry.user,
        .kind = request->kind,
        .name = request->name,
        .has_note = request->has_note,
        .note = request->note,
        .state = APPLICATION_STATE_PENDING,
        .applied_ms = call->time_ms};
    if (save (call, &entry))
        service_reply_ok (call, &application_type, &entry.account.application);
}

static bool check_application (struct service_call *call, const struct entry *entry)
{
    if (!entry->account.has_application)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_APPLICATION",
            "this account has no application; it may have been withdrawn, so read the list again", "user");
    return !call->answered;
}

void signup_decide_apply (struct service_call *call)
{
    const struct decide_application_request *request = call->request;
    struct entry entry = load (call, &request->user);
    struct application *application = &entry.account.application;
    bool deletes = request->decision == APPLICATION_DECISION_DELETE;
    bool withdraws = deletes && id_equal (&request->user, &call->principal.id);
    bool clears = deletes && service_is_operator (call) && entry.account.providers_count > 0;
    if ((!withdraws && !check_operator (call)) || (!clears && !check_application (call, &entry)))
        return;
    if (clears)
        entry.account.providers_count = 0;
    entry.account.has_application = !deletes;
    application->state =
        request->decision == APPLICATION_DECISION_APPROVE ? APPLICATION_STATE_APPROVED : APPLICATION_STATE_DECLINED;
    application->has_note = false;
    application->has_decided_ms = true;
    application->decided_ms = call->time_ms;
    application->has_answer = request->has_answer;
    application->answer = request->answer;
    if (save (call, &entry))
        service_reply_ok (call, &decide_application_reply_type,
            &(struct decide_application_reply){.has_application = !deletes, .application = *application});
}

struct listing {
    struct service_page page;
    struct list_applications_reply reply;
};

static enum service_row application_row (struct service_call *call, void *argument, const struct id *user)
{
    const struct list_applications_request *request = call->request;
    struct listing *list = argument;
    size_t before = call->arena->used;
    struct signup_account account = load_account (call, user);
    if (!account.has_application || (request->has_state && !is_in_state (&account, request->state)))
        return SERVICE_ROW_SKIPPED;
    if (!service_page_room (&list->page, list->reply.applications_count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.applications[list->reply.applications_count++] = account.application;
    return SERVICE_ROW_TAKEN;
}

void signup_list_read (struct service_call *call)
{
    struct listing list = {0};
    struct key prefix = key_table (TABLE_SIGNUP_ACCOUNT);
    if (!check_operator (call) || !service_page_open (call, &list.page))
        return;
    list.reply.applications = service_alloc (call, list.page.limit * sizeof *list.reply.applications);
    list.reply.page_token = service_list (call, &list.page, &prefix, false, application_row, &list);
    list.reply.has_page_token = list.reply.page_token.len > 0;
    service_reply_ok (call, &list_applications_reply_type, &list.reply);
}

bool signup_load_application (struct service_call *call, const struct id *user, struct application *application)
{
    struct signup_account account = load_account (call, user);
    *application = account.application;
    return account.has_application;
}

/* ---- expiry */

struct due {
    uint64_t at_ms;
    struct id user;
};

static bool due_visit (void *argument, struct bytes key, struct bytes value)
{
    struct due *due = argument;
    (void) value;
    due->at_ms = key_read_id (key, 1 + 8, &due->user) ? bytes_get_u64 (key.data + 1) : 0;
    return false;
}

static struct due first_due (struct state *state, uint64_t from_ms)
{
    struct due due = {.at_ms = UINT64_MAX};
    struct key from = key_table (TABLE_APPLICATION_DUE), to = from;
    key_u64 (&from, from_ms);
    key_after_prefix (&to);
    state_scan (state, key_of (&from), key_of (&to), false, due_visit, &due);
    return due;
}

uint64_t signup_next_deadline (struct state *state, uint64_t from_ms)
{
    return first_due (state, from_ms).at_ms;
}

void signup_expire (struct service_call *call, uint64_t from_ms, uint64_t cut_ms)
{
    for (unsigned i = 0; i < EXPIRED_MAX && !call->damaged; i++) {
        struct due due = first_due (call->state, from_ms);
        if (due.at_ms > cut_ms)
            return;
        struct entry entry = load (call, &due.user);
        if (!entry.account.has_application) {
            service_damage (call);
            return;
        }
        entry.account.has_application = false;
        (void) save (call, &entry); /* the counts only fall */
    }
}

/* ---- opening */

/* False after refusing. */
static bool add_provider (struct service_call *call, struct entry *entry, const struct id *provider)
{
    struct signup_account *account = &entry->account;
    if (account->providers_count == SIGNUP_PROVIDERS_MAX) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PROVIDERS",
            "an account can open at most 10 businesses; ask an administrator for the role staff",
            &(struct refusal){.has_limit = true, .limit = SIGNUP_PROVIDERS_MAX});
        return false;
    }
    struct id *providers = service_alloc (call, SIGNUP_PROVIDERS_MAX * sizeof *providers);
    for (size_t i = 0; i < account->providers_count; i++)
        providers[i] = account->providers[i];
    providers[account->providers_count++] = *provider;
    account->providers = providers;
    return save (call, entry);
}

void signup_claim_apply (struct service_call *call)
{
    const struct claim_opening_request *request = call->request;
    if (!service_is_node (call)) {
        service_refuse (
            call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY", "only nodes make this call; use catalog.OpenProvider", NULL);
        return;
    }
    struct entry entry = load (call, &request->user);
    bool claimed = false;
    for (size_t i = 0; i < entry.account.providers_count; i++)
        claimed = claimed || id_equal (&entry.account.providers[i], &request->provider);
    if (entry.settings.policy == SIGNUP_POLICY_CLOSED || (entry.settings.by_default && !entry.account.has_application))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_STAFF",
            "only staff and operators may open a business here; ask an administrator for the role staff", NULL);
    else if (!policy_allows (&entry))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_APPROVED",
            "a new business needs the operator's approval; apply for it, and wait for the decision", NULL);
    else if (claimed || add_provider (call, &entry, &request->provider))
        service_reply_ok (call, &empty_type, &(struct empty){0});
}

/* For a customer, the node has made the claim before it sent this entry. */
void signup_open_apply (struct service_call *call)
{
    const struct open_provider_request *request = call->request;
    struct put_provider_request provider = {.provider = request->provider,
        .kind = request->kind,
        .name = request->name,
        .has_group = request->has_group,
        .group = request->group,
        .has_zone = request->has_zone,
        .zone = request->zone};
    if (is_staff (call) || is_customer (call))
        catalog_provider_replace (call, &provider);
    else
        refuse_no_customer (call);
}

/* ---- services_check */

struct count {
    struct service_call *call;
    struct recount *recount;
    uint64_t accounts, pending;
};

static void recount_due (struct service_call *call, struct recount *recount, const struct id *user)
{
    struct signup_account account = load_account (call, user);
    struct key due;
    if (due_key (&account, &due))
        recount_index (recount, &due);
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    struct count *count = argument;
    struct signup_account account;
    struct id user;
    size_t mark = count->call->arena->used;
    if (!key_read_id (key, 1, &user) || !service_read_value (count->call, value, &signup_account_type, &account) ||
        is_empty (&account) || (account.has_application && !id_equal (&account.application.user, &user))) {
        recount_drift (count->recount, "an account's signup does not read, is empty or is another's", NULL);
        return false;
    }
    count->accounts++;
    count->pending += is_in_state (&account, APPLICATION_STATE_PENDING);
    count->call->arena->used = mark;
    return true;
}

void signup_recount (struct service_call *call, struct recount *recount)
{
    struct count count = {.call = call, .recount = recount};
    struct signup_settings settings = load_settings (call);
    struct key from = key_table (TABLE_SIGNUP_ACCOUNT), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &count);
    recount_index_table (recount, TABLE_APPLICATION_DUE);
    recount_each (call, recount, TABLE_SIGNUP_ACCOUNT, recount_due);
    if (count.accounts != settings.accounts || count.pending != settings.pending)
        recount_drift (recount, "the signup settings count other accounts or applications than there are", NULL);
}
