/* pay.SetCardAccount and pay.GetCardAccount: the provider's own Stripe account.
 *
 * Only operators set it. The worker's key acts on every account that is connected to the operator's, and the cluster cannot
 * tell whose an account is. An owner who could name one could claim a rival's.
 */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/rights.h"

#define PREFIX "acct_"

bool pay_card_account_is_valid (struct bytes account)
{
    size_t at = sizeof PREFIX - 1;
    bool valid = account.len > at && memcmp (account.data, PREFIX, at) == 0;
    for (; at < account.len && valid; at++) {
        uint8_t c = account.data[at];
        valid = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    }
    return valid;
}

static struct card_account load (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_CARD_ACCOUNT, provider);
    struct card_account stored;
    return service_load (call, &key, &card_account_type, &stored) ? stored
                                                                  : (struct card_account){.provider = *provider};
}

void pay_card_account_assign (struct service_call *call, struct payment *payment)
{
    if (payment->way != PAY_WAY_CARD || !payment->has_provider)
        return;
    struct card_account stored = load (call, &payment->provider);
    payment->has_card_account = stored.has_account;
    payment->card_account = stored.account;
}

static bool check_provider (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (service_exists (call, &key))
        return true;
    service_refuse_field (call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    return false;
}

void pay_set_card_account_apply (struct service_call *call)
{
    const struct pay_set_card_account_request *request = call->request;
    bool removes = request->has_remove && request->remove;
    if (!service_is_operator (call)) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "OPERATORS_ONLY",
            "only operators choose where card payments go; ask one to connect your Stripe account", NULL);
        return;
    }
    if (!check_provider (call, &request->provider))
        return;
    if (removes == request->has_account || (!removes && !pay_card_account_is_valid (request->account))) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ACCOUNT",
            "this names no Stripe account; give either its id, which begins with acct_, or remove", "account");
        return;
    }
    struct key key = key_entity (TABLE_CARD_ACCOUNT, &request->provider);
    struct card_account stored = {.provider = request->provider, .has_account = !removes, .account = request->account};
    if (removes)
        service_remove (call, &key);
    else
        service_store (call, &key, &card_account_type, &stored);
    service_reply_ok (call, &card_account_type, &stored);
}

void pay_get_card_account_read (struct service_call *call)
{
    const struct pay_get_card_account_request *request = call->request;
    if (!check_provider (call, &request->provider))
        return;
    if (!rights_may (call, &request->provider, RIGHT_MANAGE)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators see its Stripe account; name a provider of yours", "provider");
        return;
    }
    struct card_account stored = load (call, &request->provider);
    if (!call->damaged)
        service_reply_ok (call, &card_account_type, &stored);
}
