/* Requests about captured card payments, which random ids and versions would seldom hit. */
#include "node/services/billing/billing.h"
#include "test/calls/calls.h"

static const struct payment *find_captured (struct calls_world *world)
{
    const struct payment *found = NULL;
    for (size_t i = world->known_count; i-- > 0 && (found == NULL || calls_chance (world, 60));) {
        const struct payment *payment =
            world->known[i].table == TABLE_PAYMENT ? calls_load (world, TABLE_PAYMENT, &world->known[i].id) : NULL;
        if (payment != NULL && payment->way == PAY_WAY_CARD && payment->state == PAY_STATE_CAPTURED)
            found = payment;
    }
    return found;
}

/* The worker's part: most card payments that wait are to get as far as their capture. */
static void draw_report (struct calls_world *world, struct pay_report_request *report)
{
    for (size_t i = world->known_count; i-- > 0;) {
        const struct payment *payment =
            world->known[i].table == TABLE_PAYMENT ? calls_load (world, TABLE_PAYMENT, &world->known[i].id) : NULL;
        if (payment == NULL || payment->way != PAY_WAY_CARD || !payment->has_step || payment_is_stuck (payment))
            continue;
        bool refused = payment->step.kind == PAY_STEP_KIND_REFUND && calls_chance (world, 40);
        *report = (struct pay_report_request){.payment = payment->payment,
            .step = payment->step.number,
            .result = refused ? PAY_RESULT_REFUSED : PAY_RESULT_DONE};
        return;
    }
}

void calls_draw_cards (struct calls_world *world, const struct method *method, void *request)
{
    bool reports = method->number == METHOD_NUMBER_PAY_REPORT;
    if ((!reports && method->number != METHOD_NUMBER_PAY_RECONCILE) || calls_chance (world, 20))
        return;
    if (reports && calls_chance (world, 85)) {
        draw_report (world, request);
        return;
    }
    const struct payment *payment = find_captured (world);
    if (payment == NULL)
        return;
    if (reports) { /* if the step is a refund, it fails after it was done */
        *(struct pay_report_request *) request = (struct pay_report_request){.payment = payment->payment,
            .step = payment->steps[calls_below (world, payment->steps_count)].number,
            .result = PAY_RESULT_REFUSED};
        return;
    }
    struct pay_reconcile_request *reconcile = request;
    reconcile->payment = payment->payment;
    reconcile->version = payment->version;
    reconcile->amount_minor = 1 + calls_below (world, payment->captured_minor);
    reconcile->has_returned = reconcile->returned = payment->reversals_count > 0 && calls_chance (world, 50);
}
