/* What a payment is for, and what the caller is to it. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/base/rights.h"
#include "node/services/base/rows.h"
#include "node/services/billing/settlement/convert.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/messaging/events/events.h"
#include "node/services/ordering/order/order.h"
#include "schemas/runtime/assert.h"

static bool find_reservation (struct service_call *call, const struct id *id, struct pay_about *about)
{
    if (!reserve_load (call, id, &about->reservation))
        return false;
    struct reserve_part part = reserve_part (call, &about->reservation, RIGHT_BOOKINGS);
    about->kind = BILL_KIND_RESERVATION;
    about->desk = reserve_has_right (call, about->reservation.items, about->reservation.items_count, RIGHT_BOOKINGS);
    about->customer = part.whole;
    about->payees_count = reserve_payees (call, &about->reservation, about->payees);
    return true;
}

static bool find_order (struct service_call *call, const struct id *id, struct pay_about *about)
{
    if (!order_load (call, id, &about->order))
        return false;
    unsigned parts = order_parts (call, &about->order);
    about->kind = BILL_KIND_ORDER;
    about->desk = (parts & (ORDER_PART_PROVIDER | ORDER_PART_OPERATOR)) != 0;
    about->customer = (parts & ORDER_PART_CUSTOMER) != 0;
    about->payees[about->payees_count++] = about->order.provider;
    return true;
}

/* One's own wallet, which only people with an account have. */
static void find_wallet (struct service_call *call, const struct id *id, struct pay_about *about)
{
    about->kind = BILL_KIND_WALLET;
    about->customer = id_equal (id, &call->principal.id) && call->principal.kind == PRINCIPAL_KIND_USER;
    about->desk = service_is_operator (call);
}

static void add_party (struct pay_about *about, const struct id *provider)
{
    for (size_t i = 0; i < about->parties_count; i++)
        if (id_equal (&about->payees[i], provider))
            return;
    about->payees[about->parties_count++] = *provider;
}

/* The providers that have nothing in the booking any more. */
static void add_former (struct service_call *call, struct pay_about *about)
{
    struct bills bills;
    struct offer_head head;
    about->parties_count = about->payees_count;
    (void) bills_load (call, &about->id, &bills);
    for (size_t i = 0; i < bills.bills_count; i++)
        if (bills.bills[i].kind == about->kind || PLANTED (ID_OF_BOOKING_TAKEN))
            add_party (about, &bills.bills[i].provider);
    about->payees_count = about->parties_count;
    for (size_t i = 0; i < about->reservation.withdrawn_count; i++)
        if (offer_head_load (call, &about->reservation.withdrawn[i].offer, &head) &&
            rights_may (call, &head.provider, RIGHT_BOOKINGS))
            add_party (about, &head.provider);
}

/* Money outlasts items. A provider that is owed a fee or was paid keeps its own bill, and the desk that made the
 * reservation does not get that bill with it. */
static void follow_payees (struct service_call *call, struct pay_about *about)
{
    bool only_made = !rights_is_machine (call) && !id_equal (&about->reservation.customer, &call->principal.id);
    for (size_t i = 0; i < about->payees_count; i++) {
        unsigned rights = rights_of (call, &about->payees[i]);
        about->desk = about->desk || (rights & RIGHT_BOOKINGS) != 0;
        about->customer = about->customer && (!only_made || (rights & RIGHT_FOR_OTHERS) != 0);
    }
    if (!about->desk && !about->customer) { /* a caller who has no other bill to read gets an empty one */
        about->desk = about->parties_count > about->payees_count;
        about->payees_count = about->parties_count;
    }
}

/* `kind` is 0 where a caller has named the id alone. */
static void find (struct service_call *call, const struct id *id, uint64_t kind, struct pay_about *about)
{
    bool any = kind == 0 || PLANTED (ID_OF_BOOKING_TAKEN);
    *about = (struct pay_about){.id = *id};
    bool booked = ((any || kind == BILL_KIND_RESERVATION) && find_reservation (call, id, about)) ||
                  ((any || kind == BILL_KIND_ORDER) && find_order (call, id, about));
    if (!booked)
        find_wallet (call, id, about);
    else
        add_former (call, about);
    if (about->kind == BILL_KIND_RESERVATION)
        follow_payees (call, about);
}

void pay_about_bill (
    struct service_call *call, const struct pay_about *about, const struct id *provider, struct bill *bill)
{
    struct bills bills;
    folio_bill (call, pay_about_booking (about), provider, bill);
    if (!bills_load (call, &about->id, &bills) || bill_of (&bills, provider) == NULL) {
        if (about->kind == BILL_KIND_RESERVATION)
            bill->given_minor = convert_part_goodwill (call, &about->reservation, bill);
        bill->due_minor = amount_less (bill->price_minor, bill->given_minor);
        return;
    }
    bill->given_minor = bill_of (&bills, provider)->given_minor;
    bill->written_off_minor = bill_of (&bills, provider)->written_off_minor;
    bill->has_written_off_minor = bill->written_off_minor > 0;
    bill_count (call, bill);
}

uint64_t pay_separate_due (
    struct service_call *call, const struct pay_about *about, const struct id *provider, bool with_bad_debts)
{
    size_t mark = call->arena->used;
    struct key at = key_entity (TABLE_INVOICE_OF, &about->id);
    if (!rows_next (call->state, at, &at))
        return 0;
    const struct account_state *account = &settlement_open (call, pay_about_booking (about), provider)->account;
    account_measure *measure = with_bad_debts ? account_claim : account_due;
    uint64_t due_minor =
        account_sum (account, ACCOUNT_SOLD, measure) - account_sum (account, ACCOUNT_OF_PAYER (ACCOUNT_GUEST), measure);
    call->arena->used = mark;
    return due_minor;
}

uint64_t pay_deposit_due (struct service_call *call, const struct pay_about *about, const struct id *provider)
{
    const struct reservation *held = &about->reservation;
    if (about->kind != BILL_KIND_RESERVATION || held->state != RESERVE_STATE_HELD || !held->has_stays ||
        reserve_has_prepaid_offer (call, held, provider))
        return 0;
    return reserve_deposit_unpaid (call, held, provider);
}

bool pay_may_see (struct service_call *call, const struct pay_about *about, const struct id *provider)
{
    return about->customer ||
           (about->kind == BILL_KIND_RESERVATION ? rights_may (call, provider, RIGHT_BOOKINGS) : about->desk);
}

bool pay_may_handle (struct service_call *call, const struct pay_about *about, const struct id *provider)
{
    if (about->kind == BILL_KIND_RESERVATION)
        return rights_may (call, provider, RIGHT_BOOKINGS);
    if (about->kind == BILL_KIND_WALLET)
        return about->desk;
    /* Staff by their role in the cluster, as API keys are, have the second of these rights and not the first. */
    return about->desk && (rights_of (call, provider) & (RIGHT_BOOKINGS | RIGHT_FOR_OTHERS)) != 0;
}

bool pay_check_party (
    struct service_call *call, const struct pay_about *about, const struct id *provider, const char *field)
{
    bool checked = about->kind == BILL_KIND_ORDER || about->kind == BILL_KIND_RESERVATION;
    if (about->customer || !checked || pay_may_handle (call, about, provider))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the customer, the provider's owner and staff, and operators do this; ask one of them", field);
    return false;
}

bool pay_about_open (struct service_call *call, const struct id *id, struct pay_about *about)
{
    find (call, id, id_equal (id, &call->principal.id) ? BILL_KIND_WALLET : 0, about);
    if (!(about->customer || about->desk) && !call->damaged)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_BOOKING",
            "there is no such reservation or order of yours; check the id", "about");
    return (about->customer || about->desk) && !call->damaged;
}

bool pay_open (struct service_call *call, const struct id *id, struct payment *payment, struct pay_about *about)
{
    if (payment_load (call, id, payment)) {
        find (call, &payment->about, payment->kind, about);
        /* A clerk who enters cash is its payer in name only, and has the rights of the desk for as long as they work there. */
        bool entered = payment->way == PAY_WAY_DESK;
        about->customer = about->customer || (!entered && id_equal (&payment->payer, &call->principal.id));
        if (about->kind == BILL_KIND_RESERVATION) /* also of one that has left the booking since */
            about->desk = rights_may (call, &payment->provider, RIGHT_BOOKINGS);
        if (about->customer || about->desk)
            return true;
    }
    if (!call->damaged)
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PAYMENT", "there is no such payment of yours; check the id", "payment");
    return false;
}

bool pay_open_desk (struct service_call *call, const struct id *id, struct payment *payment, struct pay_about *about)
{
    if (!pay_open (call, id, payment, about))
        return false;
    if (pay_may_handle (call, about, &payment->provider))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and staff, and operators do this; ask them", "payment");
    return false;
}

void pay_answer (struct service_call *call, const struct payment *payment)
{
    struct pay_reply reply = {.payment = payment->payment,
        .state = payment->state,
        .version = payment->version,
        .amount_minor = payment->amount_minor,
        .currency = payment->currency,
        .has_action_url = payment->has_action_url,
        .action_url = payment->action_url};
    reply.has_cursor = true;
    reply.cursor = events_behind (call);
    service_reply_ok (call, &pay_reply_type, &reply);
}

struct settlement *pay_settlement (struct service_call *call, const struct payment *payment)
{
    return payment->kind != BILL_KIND_WALLET
               ? settlement_load (call, &payment->about, payment->kind, &payment->provider)
               : NULL;
}

void pay_settle (struct service_call *call, struct settlement *settlement, struct payment *payment)
{
    if (settlement != NULL) {
        (void) settlement_update (settlement, payment);
        settlement_close (settlement);
    } else if (payment->state == PAY_STATE_AUTHORIZED && !payment->has_step) {
        payment_begin (call, payment, PAY_STEP_KIND_CAPTURE, payment->amount_minor);
        payment_store (call, payment, NULL);
    }
    if (!call->damaged && !payment_load (call, &payment->payment, payment))
        service_damage (call);
}

struct pay_about *pay_about_load (struct service_call *call, const struct id *id)
{
    struct pay_about *about = service_alloc (call, sizeof *about);
    find (call, id, 0, about);
    return about;
}
