/* pay.Create: somebody pays for a booking, or fills his wallet. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/ids.h"
#include "node/services/base/meta.h"
#include "node/services/base/trial/draft.h"
#include "node/services/billing/settlement/convert.h"
#include "node/services/booking/reserve/reserve.h"
#include "schemas/runtime/assert.h"
#include "schemas/runtime/checksum.h"

static bool check_id (struct service_call *call, const struct pay_create_request *request)
{
    struct key key = key_entity (TABLE_PAYMENT, &request->payment);
    if (id_hash (&request->payment) != id_hash (&request->about))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PLACEMENT",
            "the payment's id must carry the placement hash of what is paid for; make the id from that", "payment");
    else if (service_exists (call, &key))
        service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
            "a payment with this id exists already; read it, or make a new id", "payment");
    return !call->answered && ids_claim (call, &request->payment, ID_KIND_PAYMENT);
}

static bool begins_with (struct bytes text, struct bytes prefix)
{
    return text.len >= prefix.len && memcmp (text.data, prefix.data, prefix.len) == 0;
}

/* A fragment is refused because that is where links carry a guest's token. */
static bool check_return_url (struct service_call *call, const struct pay_create_request *request)
{
    if (!request->has_return_url)
        return true;
    struct bytes url = request->return_url;
    bool valid = begins_with (url, BYTES_LITERAL ("https://")) || begins_with (url, BYTES_LITERAL ("http://")) ||
                 (begins_with (url, BYTES_LITERAL ("/")) && !begins_with (url, BYTES_LITERAL ("//")));
    for (size_t i = 0; i < url.len && valid; i++)
        valid = url.data[i] > ' ' && url.data[i] <= '~' && url.data[i] != '#' && url.data[i] != '\\';
    if (!valid)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_URL",
            "this is not a return address; give an http or https URL, or a path, in ASCII and without a fragment",
            "return_url");
    return valid;
}

/* Whom: the only provider, or the one that is named. False after refusing. */
static bool choose_payee (struct service_call *call, const struct pay_create_request *request,
    const struct pay_about *about, struct id *provider)
{
    bool several = about->payees_count > 1 || about->reservation.has_parts;
    for (size_t i = 0; i < about->parties_count; i++)
        if (request->has_provider ? id_equal (&about->payees[i], &request->provider) : !several) {
            *provider = about->payees[i];
            return true;
        }
    if (request->has_provider)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
            "this provider has nothing in the booking here; read the bill: it names all, and the parts of other shards",
            "provider");
    else
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "SEVERAL_PROVIDERS",
            "each provider of this booking is paid by itself; read the bill, and name one after the other", "provider");
    return false;
}

/* Who pays in which way. */
static bool check_way (struct service_call *call, const struct pay_create_request *request,
    const struct pay_about *about, const struct id *provider)
{
    bool fills = about->kind == BILL_KIND_WALLET;
    bool desk = pay_may_handle (call, about, provider);
    if (request->way == PAY_WAY_WALLET && call->principal.kind != PRINCIPAL_KIND_USER)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NO_GUESTS",
            "only people with an account have a wallet; pay by card, or log in", "way");
    else if (request->way == PAY_WAY_DESK && (!desk || fills))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "what is paid at the desk is entered there; pay by card or from your wallet", "way");
    else if (request->has_tender && request->way != PAY_WAY_DESK)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "cash, terminal payments and bank transfers are recorded by the desk; choose the method desk", "tender");
    else if ((request->advance || request->has_tip_minor) && request->way != PAY_WAY_DESK)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "advances and tips are recorded by the desk; choose the method desk", "way");
    else if (request->tip_only && (!request->has_tip_minor || request->has_amount_minor))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "a tip alone has no other amount; give the tip, and leave the amount out", "tip_only");
    else if (request->has_tender && request->tender == PAY_TENDER_IMPORTED &&
             (about->kind != BILL_KIND_RESERVATION || !about->reservation.imported))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "only an imported booking can have been paid in another system; choose cash, terminal or transfer",
            "tender");
    else if (fills && (request->way != PAY_WAY_CARD || !about->customer))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_WAY",
            "a wallet is filled by card by its owner, or by an operator with pay.Enter; choose one of these", "way");
    return !call->answered && pay_check_party (call, about, provider, "about");
}

/* Among what somebody pays for in this shard; one card is asked for at a time. */
static bool fills_already (struct service_call *call, const struct id *owner)
{
    struct payment *payments;
    size_t count = payments_of (call, owner, BILL_KIND_WALLET, &payments);
    for (size_t i = 0; i < count; i++)
        if (payments[i].kind == BILL_KIND_WALLET && payments[i].state <= PAY_STATE_ACTION_REQUIRED)
            return true;
    return false;
}

static bool is_under_way (const struct payment *payment, const struct bill *bill)
{
    return payment->state <= PAY_STATE_ACTION_REQUIRED && id_equal (&payment->provider, &bill->provider) &&
           bytes_equal (payment->currency, bill->currency);
}

/* What is being paid to a provider. */
struct under_way {

    uint64_t sum_minor;
    uint64_t pages_minor; /* the part of the sum that waits for a customer on a card payment page */
};

static struct under_way under_way (struct service_call *call, const struct bill *bill)
{
    struct payment *payments;
    struct under_way all = {0};
    for (size_t i = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments); i-- > 0;) {
        if (!is_under_way (&payments[i], bill))
            continue;
        all.sum_minor += payments[i].amount_minor;
        if (payments[i].state == PAY_STATE_ACTION_REQUIRED)
            all.pages_minor += payments[i].amount_minor;
    }
    return all;
}

/* The desk takes money that a customer had begun to pay by card. Closes the pages for more than is left to pay then. */
static void close_pages (struct service_call *call, const struct bill *bill, uint64_t taken_minor)
{
    const struct pay_create_request *request = call->request;
    size_t mark = call->arena->used;
    struct under_way pending = under_way (call, bill);
    uint64_t due = bill->due_minor, covered = taken_minor + pending.sum_minor - pending.pages_minor;
    uint64_t left = (request->has_amount_minor || request->has_bill_lines || request->payer_id != ACCOUNT_GUEST ||
                        request->tip_only) &&
                            due > covered
                        ? due - covered
                        : 0;
    struct payment *payments;
    size_t count = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments);
    for (struct payment *page = payments; page < payments + count; page++) {
        if (!is_under_way (page, bill) || page->state != PAY_STATE_ACTION_REQUIRED ||
            page->step.kind != PAY_STEP_KIND_AUTHORIZE)
            continue;
        if (page->amount_minor <= left) {
            left -= page->amount_minor;
            continue;
        }
        const struct pay_step was = page->step;
        payment_end (call, page, PAY_RESULT_REFUSED, 0, BYTES_LITERAL ("it was paid at the desk"));
        payment_begin (call, page, PAY_STEP_KIND_VOID, page->amount_minor);
        payment_store (call, page, &was);
    }
    call->arena->used = mark;
}

/* Failed attempts must not keep the desk from taking the money. Finds the oldest one that the booking can do without:
 * each of its bills keeps a payment. */
static bool find_failed (struct service_call *call, const struct bill *bill, struct id *failed)
{
    const struct pay_create_request *request = call->request;
    if (request->way != PAY_WAY_DESK)
        return false;
    size_t mark = call->arena->used;
    struct payment *payments;
    size_t count = payments_of (call, &bill->about, (enum bill_kind) bill->kind, &payments);
    bool found = false;
    for (size_t i = 0; i < count && count == PAYMENTS_MAX && !found; i++) {
        if (payments[i].state != PAY_STATE_DECLINED && payments[i].state != PAY_STATE_VOIDED)
            continue;
        found = id_equal (&payments[i].provider, &bill->provider);
        for (size_t k = 0; k < count && !found; k++)
            found = k != i && id_equal (&payments[k].provider, &payments[i].provider);
        *failed = payments[i].payment;
    }
    call->arena->used = mark;
    return found;
}

/* Sets its amounts, and what it is for; false after refusing. `replaces`: the payment takes the place of a failed one. */
static bool choose_amount (struct service_call *call, const struct pay_create_request *request,
    const struct pay_about *about, const struct bill *bill, bool replaces, struct payment *payment)
{
    const uint64_t separate =
        payment->has_invoice ? 0 : pay_separate_due (call, about, &bill->provider, request->has_amount_minor);
    const bool guest_only = request->has_payer_id ? request->payer_id == ACCOUNT_GUEST
                            : request->has_guest_only
                                ? request->guest_only
                                : request->advance || (separate > 0 && !request->has_amount_minor &&
                                                          !pay_may_handle (call, about, &bill->provider));
    const uint64_t others_due =
        guest_only && bill->written_off_minor > 0 ? pay_separate_due (call, about, &bill->provider, false) : separate;
    struct pay_left left = {amount_less (bill->due_minor, guest_only ? others_due : 0),
        amount_less (bill->due_minor + bill->written_off_minor, guest_only ? separate : 0)};
    uint64_t due = request->has_amount_minor ? left.claim_minor : left.due_minor;
    struct under_way begun = under_way (call, bill);
    uint64_t pending = begun.sum_minor - (request->way == PAY_WAY_DESK ? begun.pages_minor : 0);
    bool page_is_open = begun.pages_minor > 0 && due > 0 && request->way != PAY_WAY_DESK;
    uint64_t deposit = pay_deposit_due (call, about, &bill->provider), next = deposit > 0 ? deposit : due;
    due = amount_less (due, pending);
    next = amount_less (next, pending);
    left.due_minor = amount_less (left.due_minor, pending);
    payment->has_payer_id = request->has_payer_id;
    if (request->payer_id != ACCOUNT_GUEST || request->has_bill_lines) {
        if (!pay_lines_choose (call, about, payment, &left))
            return false;
        next = due = request->has_amount_minor ? left.claim_minor : left.due_minor;
    }
    const uint64_t amount_minor = request->has_amount_minor || request->tip_only ? request->amount_minor : next;
    /* Only cash against an amount due gives change. All else stays in the till until it is refunded. */
    const bool gives_change = request->tender <= PAY_TENDER_CASH && !request->advance && due > 0;
    const uint64_t kept = left.due_minor > 0 ? left.due_minor : due;
    payment->amount_minor = amount_minor + request->tip_minor;
    payment->has_taken_minor = request->way == PAY_WAY_DESK;
    payment->taken_minor =
        payment->has_taken_minor ? payment->amount_minor - (gives_change ? amount_less (amount_minor, kept) : 0) : 0;
    if (call->rules >= RULES_5) {
        payment->has_guest_only = payment->guest_only =
            !payment->has_invoice && payment->payer_id == ACCOUNT_GUEST &&
            (guest_only || request->has_bill_lines || separate == 0 || amount_minor + separate <= due);
        payment->has_advance = payment->advance =
            request->advance || (request->way == PAY_WAY_DESK && due == 0 && amount_minor > 0);
    }
    bool full = !replaces && settlement_payments_left (call, bill) == 0;
    struct refusal refusal = {.has_due_minor = true, .due_minor = due, .has_limit = full, .limit = PAYMENTS_MAX};
    if (request->has_currency && !bytes_equal (request->currency, bill->currency))
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
            "the booking is in another currency; pay in that one", "currency");
    else if (full)
        service_refuse (call, STATUS_RESOURCE_EXHAUSTED, "TOO_MANY_PAYMENTS",
            request->way == PAY_WAY_DESK
                ? "there are too many payments for this booking; lower its bill, and post the rest to a new booking"
                : "there are too many payments for this booking; pay the rest at the desk",
            &refusal);
    else if (payment->amount_minor == 0 || (due == 0 && amount_minor > 0 && !bill->open && !request->advance))
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOTHING_DUE",
            page_is_open ? "a card payment page is open for this amount; finish that payment, or cancel it first"
                         : "nothing is to be paid here, or it is being paid just now; read the bill",
            &refusal);
    else if (payment->amount_minor + bill->paid_minor + bill->authorized_minor > MINOR_UNITS_MAX)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
            "this is more than can be charged; pay less", "amount_minor");
    return !call->answered;
}

static bool open_fill (struct service_call *call, const struct pay_create_request *request, const struct bill *bill)
{
    if (!request->has_amount_minor || !request->has_currency)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "say how much is to be put into the wallet, and in which currency", "amount_minor");
    else if (fills_already (call, &bill->about))
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NOTHING_DUE",
            "the wallet is being filled already; finish that payment, or cancel it", NULL);

    return !call->answered;
}

static struct payment payment_for (
    struct service_call *call, const struct pay_about *about, const struct bill *bill, uint64_t invoice)
{
    const struct pay_create_request *request = call->request;
    bool confirms = request->confirm && about->kind == BILL_KIND_RESERVATION &&
                    about->reservation.stage == RESERVE_STAGE_HELD &&
                    id_equal (&about->reservation.customer, &call->principal.id);
    return (struct payment){.payment = request->payment,
        .about = request->about,
        .kind = bill->kind,
        .has_provider = bill->has_provider,
        .provider = bill->provider,
        .customer = bill->customer,
        .payer = call->principal.id,
        .way = request->way,
        .has_confirm = confirms,
        .confirm = confirms,
        .has_tender = request->has_tender,
        .tender = request->tender,
        .amount_minor = request->amount_minor,
        .has_tip_minor = request->has_tip_minor,
        .tip_minor = request->tip_minor,
        .has_invoice = invoice > 0,
        .invoice = invoice,
        .currency = about->kind == BILL_KIND_WALLET ? request->currency : bill->currency,
        .created_ms = call->time_ms,
        .has_return_url = request->has_return_url && request->way == PAY_WAY_CARD,
        .return_url = request->return_url};
}

static void create (struct service_call *call, uint64_t invoice, bool is_exact)
{
    const struct pay_create_request *request = call->request;
    struct pay_about *about = service_alloc (call, sizeof *about);
    struct bill bill = {.about = request->about, .kind = BILL_KIND_WALLET, .customer = request->about, .open = true};

    if (!check_return_url (call, request) || !check_id (call, request) ||
        !pay_about_open (call, &request->about, about))
        return;
    bool fills = about->kind == BILL_KIND_WALLET;
    if ((!fills && (!bill_check_id (call, &request->about, "about") ||
                       !choose_payee (call, request, about, &bill.provider))) ||
        !check_way (call, request, about, &bill.provider))
        return;
    if (!fills) {
        struct id provider = bill.provider;
        pay_about_bill (call, about, &provider, &bill);
    }
    struct lost_payment lost;
    bool was_lost = pay_lost_load (call, &request->payment, &lost);
    if (was_lost && !pay_lost_check (call, &lost, about, &bill))
        return;
    struct id failed = {{0}};
    bool replaces = find_failed (call, &bill, &failed);
    struct payment payment = payment_for (call, about, &bill, invoice);
    if (fills ? !open_fill (call, request, &bill) : !choose_amount (call, request, about, &bill, replaces, &payment))
        return;
    payment.taken_minor = is_exact ? payment.amount_minor : payment.taken_minor;
    if (request->has_tip_minor && !pay_tip_add (call, about, &payment))
        return;
    if (request->way == PAY_WAY_DESK)
        close_pages (call, &bill, payment.amount_minor - payment.tip_minor);
    if (replaces) { /* it stays in the lists of its customer and provider */
        struct key key = key_pair (TABLE_PAYMENT_OF, &request->about, &failed);
        service_remove (call, &key);
    }
    /* The customer may have to do something at the processor: what he pays for is there until then. A part follows its whole. */
    if (about->kind == BILL_KIND_RESERVATION && about->reservation.state == RESERVE_STATE_HELD &&
        !about->reservation.has_whole)
        reserve_hold_on (call, &about->reservation, PAY_HOLD_MS);

    pay_card_account_assign (call, &payment);
    if (was_lost)
        pay_lost_enter (call, &lost, &payment);
    payment_add (call, &payment);
    if (!fills)
        pay_keep_bill (call, about, &bill);
    pay_answer (call, &payment);
}

void pay_create_apply (struct service_call *call)
{
    create (call, 0, false);
}

struct desk_request {
    struct pay_create_request create; /* first, because it is the call's request too */
    uint64_t invoice;
};

static void create_at_desk (struct service_call *call)
{
    create (call, ((const struct desk_request *) call->request)->invoice, true);
}

struct services_reply pay_create_at_desk (
    struct service_call *call, struct pay_create_request *request, uint64_t invoice)
{
    request->payment = pay_new_id (call, &request->about);
    request->way = PAY_WAY_DESK;
    return draft_run (call, METHOD_NUMBER_PAY_CREATE, create_at_desk, &(struct desk_request){*request, invoice});
}
