/* reserve.Decide: a provider approves a request, or declines it. What was asked for is held meanwhile, so its stock is there. */
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "schemas/runtime/assert.h"

/* The stages once the caller has approved; how many items wait for that. False after refusing. */
static bool approve (struct service_call *call, const struct reservation *asked, uint64_t *stages, size_t *waiting)
{
    bool may = false;
    *waiting = 0;
    for (size_t i = 0; i < asked->items_count; i++) {
        stages[i] = reserve_item_stage (asked, i);
        if (!reserve_has_right (call, &asked->items[i], 1, RIGHT_APPROVE))
            continue;
        may = true;
        *waiting += stages[i] == RESERVE_STAGE_REQUESTED;
        stages[i] = RESERVE_STAGE_HELD;
    }
    if (!may)
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators decide on a request; wait for their answer",
            "reservation");
    return may;
}

static void refuse_answered (struct service_call *call, const struct reservation *asked)
{
    struct refusal refusal = {.has_state = true, .state = asked->state, .has_version = true, .version = asked->version};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "ANSWERED",
        "it needs no answer of yours, or has it; release it if you cannot keep it", &refusal);
}

/* False after refusing (NOT_PAID). The booking is the customer's, so approving it does not waive their prepayment. */
static bool is_paid (struct service_call *call, const struct reservation *asked)
{
    struct reserve_part part = {0};
    struct reservation mine, others;
    for (size_t i = 0; i < asked->items_count; i++)
        part.items |= reserve_has_right (call, &asked->items[i], 1, RIGHT_APPROVE) ? UINT32_C (1) << i : 0;
    reserve_split (call, asked, &part, &mine, &others);
    const struct principal desk = call->principal;
    call->principal = (struct principal){.id = asked->customer, .kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER};
    bool paid = reserve_is_paid (call, &mine);
    call->principal = desk;
    return paid;
}

void reserve_decide_apply (struct service_call *call)
{
    const struct reserve_decide_request *request = call->request;
    struct reservation asked;
    struct reserve_part part;
    size_t waiting;
    if (!reserve_open_part (call, &request->reservation, &asked, &part))
        return;
    /* A part may have its answer while its whole waits for others. */
    bool held = asked.has_whole && asked.stage == RESERVE_STAGE_HELD;
    if (asked.stage != RESERVE_STAGE_REQUESTED && !held) {
        reserve_refuse_stage (call, &asked, (enum reserve_stage) asked.stage);
        return;
    }
    uint64_t *stages = service_alloc (call, asked.items_count * sizeof *stages);
    if (!approve (call, &asked, stages, &waiting) ||
        !reserve_has_version (call, &asked, request->has_version, request->version))
        return;
    maitre_assert (asked.state == RESERVE_STATE_HELD);
    if (waiting == 0) {
        refuse_answered (call, &asked);
        return;
    }
    if (request->decision == RESERVE_DECISION_DECLINE) {
        reserve_give_back (call, &asked, RESERVE_STAGE_DECLINED);
        return;
    }
    if (!asked.pay_later && !asked.has_replaces && !is_paid (call, &asked))
        return;
    struct reservation approved = asked;
    reserve_answers_put (&approved, stages);
    if (!approved.has_whole && !reserve_is_asked (&approved)) {
        if (reserve_await_customer (call, &approved, &call->principal.id))
            reserve_answer (call, &approved);
        else
            reserve_confirm_held (call, &asked, &asked);
        return;
    }
    reserve_enter (call, &approved, RESERVE_STATE_HELD, &call->principal.id);
    reserve_store (call, &approved);
    approved.stage = RESERVE_STAGE_HELD; /* the caller's part */
    reserve_answer (call, &approved);
}
