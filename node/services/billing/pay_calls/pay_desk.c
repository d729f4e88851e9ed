/* What the desk's calls about a bill have in common. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/outcomes/outcomes.h"
#include "node/services/base/rights.h"
#include "node/services/billing/settlement/convert.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

bool pay_choose_provider (
    struct service_call *call, const struct pay_about *about, const struct id *named, struct id *provider)
{
    size_t found = 0;
    if (about->kind == BILL_KIND_WALLET) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_BOOKING", "there is no such reservation or order; check the id", "about");
        return false;
    }
    for (size_t i = 0; i < (named != NULL ? about->parties_count : about->payees_count); i++) {
        if ((named != NULL && !id_equal (named, &about->payees[i])) ||
            !rights_may (call, &about->payees[i], RIGHT_BOOKINGS))
            continue;
        *provider = about->payees[i];
        found++;
    }
    if (found == 0 && named != NULL && rights_may (call, named, RIGHT_BOOKINGS))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
            "this provider has nothing in that booking; use the id from the provider's own list of bookings",
            "provider");
    else if (found == 0)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators do this; ask them", "about");
    else if (found > 1)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS",
            "each provider of this reservation has its own bill and invoices; name the provider", "provider");
    return found == 1;
}

bool pay_check_payer (const struct settlement *settlement, uint64_t payer, const char *field)
{
    if (account_has_payer (&settlement->account, payer))
        return true;
    service_refuse_field (settlement->call, STATUS_INVALID_ARGUMENT, "NO_PAYER",
        payer == ACCOUNT_UNKNOWN ? "this concerns several payers; read the bill with its lines, and name one"
                                 : "the bill has no such payer; read it with its lines",
        field);
    return false;
}

uint64_t pay_choose_amount (struct service_call *call, uint64_t wanted_minor, uint64_t most_minor, const char *message)
{
    if (most_minor > 0 && wanted_minor <= most_minor)
        return wanted_minor > 0 ? wanted_minor : most_minor;
    struct refusal refusal = {
        .has_field = true, .field = BYTES_LITERAL ("amount_minor"), .has_due_minor = true, .due_minor = most_minor};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MUCH", message, &refusal);
    return 0;
}

void pay_answer_amount (
    struct service_call *call, const struct id *about, const struct id *provider, uint64_t amount_minor)
{
    struct bill bill;
    pay_about_bill (call, pay_about_load (call, about), provider, &bill);
    if (!call->damaged)
        service_reply_ok (
            call, &pay_amount_reply_type, &(struct pay_amount_reply){amount_minor, bill.currency, bill.due_minor});
}

void pay_keep_bill (struct service_call *call, const struct pay_about *about, const struct bill *bill)
{
    struct bills bills;
    (void) bills_load (call, &bill->about, &bills);
    if (bill_of (&bills, &bill->provider) != NULL)
        return;
    maitre_assert (bills.bills_count < BILLS_BILLS_COUNT_MAX);
    folio_bill (call, pay_about_booking (about), &bill->provider, &bills.bills[bills.bills_count++]);
    bills_store (call, &bills);
    if (bill->given_minor == 0)
        return;
    struct settlement *settlement = settlement_open (call, pay_about_booking (about), &bill->provider);
    convert_part_inherit (settlement, bill->given_minor);
    settlement_close (settlement);
}

struct id pay_new_id (struct service_call *call, const struct id *about)
{
    return id_make (
        call->time_ms, id_hash (about), checksum64 (call->meta->events_last, id_bytes (&call->request_id)) >> 16);
}

void pay_record_change (struct service_call *call, struct change_record change, const struct id *provider,
    uint64_t before_minor, uint64_t after_minor)
{
    change.has_call = true;
    change.call = bytes_text (call->method->name);
    changes_add_amount (call, provider, change, before_minor, after_minor);
}
