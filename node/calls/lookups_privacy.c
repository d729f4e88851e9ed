/* The lookups that protect personal data.
 *
 *   any call with a mail's link          the booking's address has not been replaced since the link was made
 *   privacy.Export                       privacy.Record comes first, because a read cannot write to the privacy log
 *   auth.DeleteUser, auth.CloseAccount   the account's application and aliases are deleted first; a closing
 *                                        is tried with check_only before that, so that a refused one changes nothing
 */
#include "node/calls/lookups_internal.h"
#include "schemas/generated/alias.h"
#include "schemas/generated/privacy.h"
#include "schemas/generated/signup.h"

static void delete_system_rows (struct lookup *lookup, struct id user, uint64_t rules)
{
    add_question (lookup, METHOD_NUMBER_CATALOG_DECIDE_APPLICATION, 0,
        &(struct decide_application_request){.user = user, .decision = APPLICATION_DECISION_DELETE});
    for (uint64_t kind = ALIAS_KIND_EMAIL; rules >= RULES_5 && kind <= ALIAS_KIND_IDENTITY; kind++)
        add_question (lookup, METHOD_NUMBER_AUTH_PUT_ALIAS, 0, &(struct put_alias_request){.user = user, .kind = kind});
}

static bool decode (const struct call *call, uint32_t method, struct bytes body, void *request)
{
    return call->method->number == method &&
           codec_decode (call->method->request, body, CODEC_LENIENT, NULL, request, NULL) == STATUS_OK;
}

void lookups_privacy_begin (struct lookup *lookup, const struct call *call, struct bytes body, uint64_t rules)
{
    struct privacy_request export;
    struct close_account_request closing;
    if (call_is_by_mail_link (call)) {
        lookup->check = CHECK_MAIL_LINK;
        add_question (lookup, METHOD_NUMBER_RESERVE_GUEST_KEY, id_hash (&call->token_session),
            &(struct reserve_guest_key_request){.reservation = call->token_session});
    } else if (decode (call, METHOD_NUMBER_PRIVACY_EXPORT, body, &export)) {
        lookup->check = CHECK_EXPORT;
        add_question (lookup, METHOD_NUMBER_PRIVACY_RECORD, id_hash (&export.about),
            &(struct privacy_record_request){.about = export.about});
    } else if (decode (call, METHOD_NUMBER_AUTH_CLOSE_ACCOUNT, body, &closing) && !closing.check_only) {
        lookup->check = CHECK_DELETION;
        lookup->questions[lookup->count++] = /* lookups_privacy_trial makes its body */
            (struct question){.method = METHOD_NUMBER_AUTH_CLOSE_ACCOUNT, .hash = id_hash (&call->request_id)};
        delete_system_rows (lookup, call->principal.id, rules);
    }
}

struct bytes lookups_privacy_trial (const struct lookup *lookup, uint8_t out[CLOSE_ACCOUNT_REQUEST_ENCODED_MAX])
{
    struct close_account_request request;
    size_t len = 0;
    enum status status = codec_decode (
        &close_account_request_type, bytes_of (lookup->body, lookup->len), CODEC_LENIENT, NULL, &request, NULL);
    request.has_check_only = request.check_only = true;
    if (status == STATUS_OK)
        status = codec_encode (&close_account_request_type, &request, out, CLOSE_ACCOUNT_REQUEST_ENCODED_MAX, &len);
    return bytes_of (out, status == STATUS_OK ? len : 0);
}

static void check_link (struct calls *calls, struct lookup *lookup, struct call *call, struct bytes answer)
{
    struct reserve_guest_key_reply present;
    lookup->link_works =
        codec_decode (&reserve_guest_key_reply_type, answer, CODEC_LENIENT, NULL, &present, NULL) == STATUS_OK &&
        present.readdressed_ms == call->token_issued_ms;
    if (!lookup->link_works)
        call_refuse (calls, call, STATUS_UNAUTHENTICATED, "TOKEN_REVOKED",
            "the booking's e-mail address has changed since this link was sent; use the link in the latest mail", 0);
}

void lookups_privacy_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer)
{
    struct get_user_reply found;
    bool is_trial = lookup->questions[lookup->asked - 1].method == METHOD_NUMBER_AUTH_CLOSE_ACCOUNT;
    if (lookup->check == CHECK_DELETION && !is_trial && answer->status == STATUS_NOT_FOUND)
        return;
    if (answer->status != STATUS_OK)
        pass_refusal (calls, call, answer);
    else if (lookup->check == CHECK_MAIL_LINK)
        check_link (calls, lookup, call, answer->body);
    else if (lookup->questions[lookup->asked - 1].method == METHOD_NUMBER_AUTH_FIND_USER &&
             codec_decode (&get_user_reply_type, answer->body, CODEC_LENIENT, NULL, &found, NULL) == STATUS_OK)
        delete_system_rows (lookup, found.user, calls->core->rules);
}
