/* The calls that resolve or claim an alias. node/services/accounts/alias/alias.h has the protocol. */
#include <sodium.h>
#include <stdio.h>
#include <string.h>

#include "node/calls/flows_internal.h"
#include "node/services/accounts/auth/auth_id.h"
#include "schemas/runtime/placement_hash.h"

#define CONFLICTS_MAX 4
#define PROOF_TTL_MS 604800000 /* as long as an invitation works */
#define LOGIN_NAME_BYTES_MAX 40

static struct bytes digest_of (const struct flow *flow)
{
    return bytes_of (flow->alias.digest, ALIAS_DIGEST_BYTES);
}

static void set_login (struct flow *flow, struct bytes login)
{
    snprintf (flow->login, sizeof flow->login, "%.*s", (int) login.len, (const char *) login.data);
}

/* ---- resolving */

static void holder_read (struct flow *flow)
{
    struct get_aliases_reply holder = {0};
    if (!flow->refused && !flow_read (flow, &get_aliases_reply_type, &holder))
        return;
    flow->alias.is_held =
        bytes_equal (holder.email, digest_of (flow)) || bytes_equal (holder.identity, digest_of (flow));
    if (flow->alias.is_held)
        set_login (flow, holder.login);
    flow->step = flow->alias.resolved;
}

static void entry_read (struct flow *flow)
{
    if (!flow_read (flow, &alias_entry_type, &flow->alias.entry))
        return;
    struct get_user_request request = {.user = flow->alias.entry.user};
    if (flow->alias.entry.version == 0) /* an unknown alias takes as long */
        memcpy (request.user.b, flow->alias.digest, ID_SIZE);
    flow_ask (flow, METHOD_NUMBER_AUTH_GET_ALIASES, &request, "NO_USER", holder_read);
}

static void resolve (struct flow *flow, flow_step *then)
{
    flow->alias.resolved = then;
    struct find_alias_request request = {.alias = digest_of (flow),
        .has_link = flow->alias.has_link,
        .link = bytes_of (flow->alias.link, sizeof flow->alias.link)};
    flow_ask (flow, METHOD_NUMBER_AUTH_FIND_ALIAS, &request, NULL, entry_read);
}

/* ---- claiming for flow->user, whose record has the alias. Afterwards, the entry names whoever holds it. */

static flow_step put_entry;

static bool is_holder (const struct flow *flow)
{
    return id_equal (&flow->alias.entry.user, &flow->user);
}

static void entry_written (struct flow *flow)
{
    if (flow->refused) {
        flow->conflicts++;
        resolve (flow, put_entry);
        return;
    }
    flow->alias.entry.user = flow->user;
    flow->step = flow->alias.claimed;
}

static struct put_alias_request entry_request (const struct flow *flow)
{
    return (struct put_alias_request){.user = flow->user,
        .kind = flow->alias.kind,
        .has_alias = true,
        .alias = digest_of (flow),
        .has_version = true,
        .version = flow->alias.entry.version,
        .has_link = flow->alias.has_link,
        .link = bytes_of (flow->alias.link, sizeof flow->alias.link)};
}

static void put_entry (struct flow *flow)
{
    struct put_alias_request request = entry_request (flow);
    const bool only_link_is_left = flow->alias.has_link && is_holder (flow);
    if ((flow->alias.is_held && !only_link_is_left) || flow->alias.entry.link_used)
        flow->step = flow->alias.claimed;
    else
        flow_ask (flow, METHOD_NUMBER_AUTH_PUT_ALIAS, &request,
            flow->conflicts < CONFLICTS_MAX ? "STALE_VERSION" : NULL, entry_written);
}

static void claim (struct flow *flow, uint64_t kind, flow_step *then)
{
    flow->alias.kind = kind;
    flow->alias.claimed = then;
    resolve (flow, put_entry);
}

static void own_read (struct flow *flow)
{
    struct get_aliases_reply own;
    if (!flow_read (flow, &get_aliases_reply_type, &own))
        return;
    struct bytes digest = flow->alias.kind == ALIAS_KIND_EMAIL ? own.email : own.identity;
    if (digest.len == 0) {
        flow->alias.entry = (struct alias_entry){0};
        flow->step = flow->alias.claimed;
        return;
    }
    memcpy (flow->alias.digest, digest.data, ALIAS_DIGEST_BYTES);
    resolve (flow, put_entry);
}

/* Claims the alias of this kind that the user's record has, if any. */
static void claim_own (struct flow *flow, uint64_t kind, flow_step *then)
{
    flow->alias.kind = kind;
    flow->alias.claimed = then;
    flow_ask (flow, METHOD_NUMBER_AUTH_GET_ALIASES, &(struct get_user_request){.user = flow->user}, NULL, own_read);
}

/* ---- auth.ConfirmEmail and auth.ClaimAliases */

static void email_confirmed (struct flow *flow)
{
    claim_own (flow, ALIAS_KIND_EMAIL, flow_finish);
}

void flow_confirm_email (struct flow *flow)
{
    flow->user = flow->call->principal.id;
    flow_pass (flow, email_confirmed);
}

static void both_claimed (struct flow *flow)
{
    flow->claims.by_identity = is_holder (flow);
    call_answer_value (flow->calls, flow->call, &flow->claims);
}

static void email_claimed (struct flow *flow)
{
    flow->claims.by_email = is_holder (flow);
    claim_own (flow, ALIAS_KIND_IDENTITY, both_claimed);
}

void flow_claim_aliases (struct flow *flow)
{
    const struct principal *caller = &flow->call->principal;
    flow->user = flow->request.claim.user;
    if (id_equal (&flow->user, &caller->id) || (caller->roles & ROLE_ADMIN) != 0)
        claim_own (flow, ALIAS_KIND_EMAIL, email_claimed);
    else
        call_refuse (flow->calls, flow->call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only its user and administrators do this for an account; log in as that user", 0);
}

/* ---- auth.LoginByEmail and auth.ForgotByEmail. A login may look like an address, so both meanings are tried. */

/* False if the text cannot be a login. */
static bool take_as_login (struct flow *flow, struct bytes email)
{
    uint8_t buffer[LOGIN_LEN_MAX];
    struct bytes login;
    (void) alias_digest_email (email, flow->alias.digest);
    if (login_normalise (email, buffer, &login) != STATUS_OK)
        return false;
    set_login (flow, login);
    return true;
}

/* An unknown address gets a login that nobody has, so that the answer and its time are those of a known one.
 * It is always the same, because event cursors show which shard was asked. */
static void resolve_email (struct flow *flow, flow_step *then)
{
    static_assert (sizeof flow->login >= IDENTITY_EMAIL_PROOF_SIZE, "an expired proof serves as the keyed hash");
    identity_email_prove (flow->calls->identity, digest_of (flow), 0, flow->login);
    resolve (flow, then);
}

static void logged_in (struct flow *flow)
{
    struct login_reply reply;
    if (!flow_read (flow, &login_reply_type, &reply))
        return;
    reply.has_login = true;
    reply.login = bytes_text (flow->login);
    call_answer_value (flow->calls, flow->call, &reply);
}

static void ask_login (struct flow *flow, const char *tolerated, flow_step *then)
{
    const struct email_login_request *asked = &flow->request.email_login;
    struct login_request request = {
        .login = bytes_text (flow->login), .password = asked->password, .has_otp = asked->has_otp, .otp = asked->otp};
    flow_ask (flow, METHOD_NUMBER_AUTH_LOGIN, &request, tolerated, then);
}

static void log_in_holder (struct flow *flow)
{
    ask_login (flow, NULL, logged_in);
}

static void tried_as_login (struct flow *flow)
{
    struct attempt *attempt = flow->call->attempt;
    if (flow->refused) {
        resolve_email (flow, log_in_holder);
        return;
    }
    if (attempt != NULL) { /* a right password for this login must not lift the limit on guesses for the address */
        attempt->account_len = strlen (flow->login);
        memcpy (attempt->account, flow->login, attempt->account_len);
    }
    logged_in (flow);
}

void flow_login_by_email (struct flow *flow)
{
    if (take_as_login (flow, flow->request.email_login.email))
        ask_login (flow, "BAD_CREDENTIALS", tried_as_login);
    else
        resolve_email (flow, log_in_holder);
}

static void ask_for_link (struct flow *flow, flow_step *then)
{
    struct forgot_password_request request = {.login = bytes_text (flow->login)};
    flow_ask (flow, METHOD_NUMBER_AUTH_FORGOT_PASSWORD, &request, NULL, then);
}

static void mail_holder (struct flow *flow)
{
    ask_for_link (flow, flow_finish);
}

static void find_holder (struct flow *flow)
{
    resolve_email (flow, mail_holder);
}

void flow_forgot_by_email (struct flow *flow)
{
    if (take_as_login (flow, flow->request.email_forgot.email))
        ask_for_link (flow, find_holder);
    else
        find_holder (flow);
}

/* ---- auth.LoginByIdentity */

static flow_step register_identity;

static void open_session (struct flow *flow)
{
    const struct identity_login_request *asked = &flow->request.identity_login;
    struct open_session_request request = {.login = bytes_text (flow->login),
        .identity = asked->identity,
        .has_otp = asked->has_otp,
        .otp = asked->otp,
        .has_reset_code = asked->has_reset_code,
        .reset_code = asked->reset_code};
    flow_ask (flow, METHOD_NUMBER_AUTH_OPEN_SESSION, &request, NULL, logged_in);
}

/* Claims the alias for the account that the last answer names. */
static void claim_for_answer (struct flow *flow, uint64_t kind, flow_step *then)
{
    struct register_reply account;
    if (!flow_read (flow, &register_reply_type, &account))
        return;
    flow->user = account.user;
    set_login (flow, account.login);
    claim (flow, kind, then);
}

static void registered (struct flow *flow)
{
    flow->conflicts += flow->refused;
    if (flow->refused)
        flow->step = register_identity;
    else
        claim_for_answer (flow, ALIAS_KIND_IDENTITY, open_session);
}

/* Such as "ann.daly.482113". The first choice follows from the identity, so that a second attempt finds the same account. */
static void choose_login (struct flow *flow, struct bytes name)
{
    uint32_t number = bytes_get_u32 (flow->alias.digest);
    size_t len = 0;
    if (flow->conflicts > 0)
        randombytes_buf (&number, sizeof number);
    for (size_t i = 0; i < name.len && len < LOGIN_NAME_BYTES_MAX; i++) {
        uint8_t letter = name.data[i] | 0x20;
        if (letter >= 'a' && letter <= 'z')
            flow->login[len++] = (char) letter;
        else if (name.data[i] == ' ' && len > 0)
            flow->login[len++] = '.';
    }
    snprintf (flow->login + len, sizeof flow->login - len, "%s.%06u", len > 0 ? "" : "user", number % 1000000);
}

static void register_identity (struct flow *flow)
{
    const struct identity_login_request *asked = &flow->request.identity_login;
    choose_login (flow, asked->profile.name);
    struct register_identity_request request = {
        .login = bytes_text (flow->login), .identity = asked->identity, .profile = asked->profile};
    flow_ask (flow, METHOD_NUMBER_AUTH_REGISTER_IDENTITY, &request,
        flow->conflicts < CONFLICTS_MAX ? "LOGIN_TAKEN" : NULL, registered);
}

static void identity_resolved (struct flow *flow)
{
    flow->step = flow->alias.is_held ? open_session : register_identity;
}

void flow_login_by_identity (struct flow *flow)
{
    struct profile *profile = &flow->request.identity_login.profile;
    if (alias_looks_like_email (profile->name)) { /* others would see it as the name, and in the login */
        profile->has_name = false;
        profile->name.len = 0;
    }
    (void) alias_digest_identity (&flow->request.identity_login.identity, flow->alias.digest);
    resolve (flow, identity_resolved);
}

/* ---- auth.LinkIdentity, auth.Register and auth.ChangeEmail: writes that give an account an alias, if that is free */

static void refuse_taken (struct flow *flow)
{
    if (flow->alias.kind == ALIAS_KIND_EMAIL)
        call_refuse (flow->calls, flow->call, STATUS_ALREADY_EXISTS, "EMAIL_TAKEN",
            "this address already logs in to an account; log in with it, or reset its password", 0);
    else
        call_refuse (flow->calls, flow->call, STATUS_ALREADY_EXISTS, "IDENTITY_TAKEN",
            "this identity logs in to another account; disconnect it there first", 0);
}

static void link_claimed (struct flow *flow)
{
    struct register_reply reply = {.user = flow->user, .login = bytes_text (flow->login)};
    if (is_holder (flow) &&
        codec_encode (&register_reply_type, &reply, flow->answer, sizeof flow->answer, &flow->answer_len) == STATUS_OK)
        flow_finish (flow);
    else if (flow->call->method->number == METHOD_NUMBER_AUTH_REGISTER && !flow->replayed) /* another was quicker */
        flow_ask (flow, METHOD_NUMBER_AUTH_DELETE_USER, &(struct delete_user_request){.login = flow->alias.claimant},
            NULL, refuse_taken);
    else
        refuse_taken (flow);
}

static void identity_claimed (struct flow *flow)
{
    flow_end_identity_tokens (flow, link_claimed);
}

static void linked (struct flow *flow)
{
    claim_for_answer (flow, flow->alias.kind, flow->alias.kind == ALIAS_KIND_EMAIL ? link_claimed : identity_claimed);
}

static flow_step link_if_free;

static void registration_announced (struct flow *flow)
{
    flow->written = false; /* an entry without its account has no effect */
    flow->conflicts += flow->refused;
    if (flow->refused)
        resolve (flow, link_if_free);
    else
        flow_pass (flow, linked);
}

static void announce_registration (struct flow *flow)
{
    struct put_alias_request request = entry_request (flow);
    request.has_is_first = request.is_first = true;
    request.has_link_holder = flow->alias.entry.has_link_holder;
    request.link_holder = flow->alias.entry.link_holder;
    flow_ask (flow, METHOD_NUMBER_AUTH_PUT_ALIAS, &request, flow->conflicts < CONFLICTS_MAX ? "STALE_VERSION" : NULL,
        registration_announced);
}

static void take_link (struct flow *flow, struct bytes login)
{
    const struct bar_link_request bar = {
        flow->alias.entry.link_holder, bytes_of (flow->alias.link, sizeof flow->alias.link)};
    flow->user = auth_user_id (login);
    if (flow->alias.entry.has_link_holder && !id_equal (&bar.user, &flow->user))
        flow_ask (flow, METHOD_NUMBER_AUTH_BAR_LINK, &bar, NULL, announce_registration);
    else
        announce_registration (flow);
}

static void link_if_free (struct flow *flow)
{
    uint8_t buffer[LOGIN_LEN_MAX];
    struct bytes login;
    const bool is_login = login_normalise (flow->alias.claimant, buffer, &login) == STATUS_OK;
    if (flow->alias.is_held && is_login && !bytes_equal (login, bytes_text (flow->login)))
        refuse_taken (flow);
    else if (flow->alias.entry.link_used && !flow->alias.is_held)
        call_refuse (flow->calls, flow->call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
            "this link was used already; ask for another one", 0);
    else if (flow->call->method->number == METHOD_NUMBER_AUTH_REGISTER && flow->alias.has_link && is_login &&
             !flow->alias.is_held)
        take_link (flow, login);
    else if (flow->alias.kind == ALIAS_KIND_EMAIL)
        flow_pass (flow, linked);
    else
        flow_ask (flow, METHOD_NUMBER_AUTH_LINK_IDENTITY, &flow->request.link, NULL, linked);
}

void flow_link_identity (struct flow *flow)
{
    flow->alias.kind = ALIAS_KIND_IDENTITY;
    flow->alias.claimant = flow->request.link.login;
    (void) alias_digest_identity (&flow->request.link.identity, flow->alias.digest);
    resolve (flow, link_if_free);
}

/* The proof comes first, so that only the address's owner learns that it is taken. */
static void link_email (struct flow *flow, struct bytes login, const struct proven_email *address)
{
    flow->alias.kind = ALIAS_KIND_EMAIL;
    flow->alias.claimant = login;
    (void) alias_digest_email (address->email, flow->alias.digest);
    flow->alias.has_link = flow->calls->core->rules >= RULES_6 && alias_link_name (address->proof, flow->alias.link);
    if (identity_email_verify (flow->calls->identity, address->email, address->proof, clock_wall_ms ()))
        resolve (flow, link_if_free);
    else
        call_refuse (flow->calls, flow->call, STATUS_INVALID_ARGUMENT, "BAD_CODE",
            "this link is too old or incomplete; ask for another one", 0);
}

void flow_register (struct flow *flow)
{
    link_email (flow, flow->request.registration.login, &flow->request.registration.address);
}

void flow_change_email (struct flow *flow)
{
    link_email (flow, flow->request.change.login, &flow->request.change.address);
}

/* ---- auth.ProveEmail */

static void answer_proof (struct flow *flow)
{
    char proof[IDENTITY_EMAIL_PROOF_SIZE];
    identity_email_prove (flow->calls->identity, flow->request.prove.email, clock_wall_ms () + PROOF_TTL_MS, proof);
    struct prove_email_reply reply = {.proof = bytes_text (proof), .registered = flow->alias.is_held};
    call_answer_value (flow->calls, flow->call, &reply);
}

void flow_prove_email (struct flow *flow)
{
    (void) alias_digest_email (flow->request.prove.email, flow->alias.digest);
    if ((flow->call->principal.roles & (ROLE_OPERATOR | ROLE_ADMIN)) != 0)
        resolve (flow, answer_proof);
    else
        call_refuse (flow->calls, flow->call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only maitre-worker makes this call; give it an operator's API key", 0);
}
