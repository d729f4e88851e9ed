/* reserve.Decide: a provider approves a request, or declines it. What was asked for is held meanwhile, so its stock is there. */
#include "node/services/base/rights.h"
#include "node/services/booking/reserve/reserve.h"
#include "node/services/booking/reserve/reserve_deposit.h"
#include "node/services/booking/reserve/reserve_joint.h"
#include "node/services/booking/reserve/reserve_parts.h"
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

static uint64_t total_at (struct service_call *call, const struct reservation *asked, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct reservation mine, others;
    reserve_split (
        call, asked, &(struct reserve_part){.items = reserve_items_at (call, asked, provider)}, &mine, &others);
    call->arena->used = mark;
    return mine.total_minor;
}

/* The request's items at the caller's prices; NULL if it names none. */
static struct reserve_item *name_prices (struct service_call *call, const struct reservation *asked)
{
    const struct reserve_decide_request *request = call->request;
    struct reserve_item *items = service_clone (call, asked->items, asked->items_count, 0, sizeof *items);
    size_t found = 0;
    for (size_t i = 0; i < asked->items_count; i++) {
        if (!reserve_has_right (call, &items[i], 1, RIGHT_APPROVE))
            continue;
        items[i] = reserve_item_copy (asked->items, i);
        for (size_t k = 0; k < request->prices_count; k++)
            if (request->prices[k].number == items[i].number) {
                items[i].has_agreed_price_minor = true;
                items[i].agreed_price_minor = request->prices[k].agreed_price_minor;
                found++;
            }
    }
    if (found < request->prices_count)
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_ITEM",
            "the request has no item of yours with this number; read it again", "prices");
    return found > 0 ? items : NULL;
}

/* A provider whose total changes has made an offer. False after refusing. */
static bool set_prices (struct service_call *call, const struct reservation *asked, struct reservation *approved)
{
    const struct reserve_decide_request *request = call->request;
    const struct reserve_item *items = name_prices (call, asked);
    if (items == NULL || call->answered)
        return !call->answered;
    if (!reserve_take_part (call, approved, items, asked->items_count) && !call->answered)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "TOTAL_TOO_LARGE",
            "the items cannot have these prices; lower them", "prices");
    if (call->answered ||
        !reserve_parts_add (
            call, &(struct reserve_shares){.parts = asked->parts, .parts_count = asked->parts_count}, approved) ||
        !reserve_can_be_paid (call, approved))
        return false;
    for (size_t i = 0; i < asked->items_count; i++) {
        const struct id provider = offer_head_of (call, &asked->items[i].offer).provider;
        const struct provider_answer offer = {.provider = provider,
            .kind = ANSWER_KIND_OFFERED,
            .at_ms = call->time_ms,
            .has_reason = request->has_reason,
            .reason = request->reason,
            .has_asked_minor = true,
            .asked_minor = total_at (call, asked, &provider),
            .has_total_minor = true,
            .total_minor = total_at (call, approved, &provider)};
        if (offer.asked_minor != offer.total_minor)
            (void) joint_put_answer (call, approved, offer);
    }
    return true;
}

/* A provider that has no share in the booking yet cannot be paid before the move. */
static bool joins_with_deposit (struct service_call *call, const struct reservation *asked)
{
    struct reservation booked;
    if (!asked->has_replaces || call->rules < RULES_5)
        return false;
    bool is_here =
        joint_load (call, &asked->replaces, &asked->customer, &booked) && booked.state <= RESERVE_STATE_CONFIRMED;
    for (size_t i = 0; i < asked->items_count; i++) {
        const struct id provider = offer_head_of (call, &asked->items[i].offer).provider;
        if (rights_may (call, &provider, RIGHT_APPROVE) && reserve_deposit_is_asked (call, asked, &provider) &&
            (!is_here || reserve_items_at (call, &booked, &provider) == 0))
            return true;
    }
    return false;
}

/* Marks the caller's answers. False after refusing. */
static bool grant (struct service_call *call, struct reservation *approved, bool defers)
{
    const struct reserve_decide_request *request = call->request;
    if (!approved->has_replaces)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "this is only for a request that changes a booking; leave it out",
            request->waive_fee ? "waive_fee" : "deposit_later");
    for (size_t i = 0; i < approved->answers_count && !call->answered; i++) {
        struct provider_answer *answer = &approved->answers[i];
        if (reserve_items_at (call, approved, &answer->provider) == 0 ||
            !rights_may (call, &answer->provider, RIGHT_APPROVE))
            continue;
        answer->has_deposit_later = answer->deposit_later = defers;
        answer->has_waives_fee = answer->waives_fee =
            request->waive_fee && rights_check_waiter (call, &answer->provider, RIGHT_CORRECT, "waive_fee");
    }
    return !call->answered;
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
        joint_answer (call, &asked, &asked, ANSWER_KIND_DECLINED, request->reason);
        reserve_give_back (call, &asked, RESERVE_STAGE_DECLINED);
        return;
    }
    struct reservation approved = asked;
    if (!set_prices (call, &asked, &approved))
        return;
    if (!asked.pay_later && !asked.has_replaces && approved.total_minor == asked.total_minor && !is_paid (call, &asked))
        return;
    bool defers = request->has_deposit_later ? request->deposit_later : joins_with_deposit (call, &approved);
    bool grants = request->waive_fee || defers;
    if (request->has_reason || grants)
        joint_answer (call, &approved, &asked, ANSWER_KIND_APPROVED, request->reason);
    if (grants && !grant (call, &approved, defers))
        return;
    const struct reservation priced = approved;
    reserve_answers_put (&approved, stages);
    if (!approved.has_whole && !reserve_is_asked (&approved)) {
        if (reserve_await_customer (call, &approved, &call->principal.id))
            reserve_answer (call, &approved);
        else
            reserve_confirm_held (call, &asked, &priced);
        return;
    }
    reserve_enter (call, &approved, RESERVE_STATE_HELD, &call->principal.id);
    reserve_store (call, &approved);
    approved.stage = RESERVE_STAGE_HELD; /* the caller's part */
    reserve_answer (call, &approved);
}
