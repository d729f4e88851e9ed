/* A leader sees to the payments of his shard that need nobody outside: he has wallets do their steps, and his own shard told what became of
 * it (node/services/billing/pay_calls). Nothing of it is stored here: a step stays until it is reported, and doing it twice is doing it once.
 */
#include "node/services/billing/pay_calls/pay.h"
#include "node/shard/shard_tasks.h"

#define PATIENCE_MS 3000
#define AGAIN_MS 200       /* after something failed */
#define LOOK_EVERY_MS 5000 /* also where nothing was heard of a step */

/* The leadership, the slot, and how often it was used: a late answer finds nobody. */
static uint64_t token_of (const struct shard *self, size_t slot)
{
    return (uint64_t) SHARD_ASK_PAY << 56 | (self->status.term & 0xffffff) << 32 |
           (uint64_t) (self->pays.slots[slot].serial & 0xffffff) << 8 | slot;
}

static void ask (struct shard *self, size_t at, const struct pay_ask *what)
{
    struct shard_pay_slot *slot = &self->pays.slots[at];
    slot->payment = what->payment;
    slot->step = what->step;
    slot->method = what->method;
    slot->serial++;
    output_reserve (&self->asks, &self->asks_size, self->asks_count + 1, sizeof *self->asks);
    self->asks[self->asks_count++] = (struct shard_ask){.token = token_of (self, at),
        .shard = what->shard,
        .patience_ms = PATIENCE_MS,
        .method = method_by_number (what->method),
        .body = output_copy (&self->output, what->body)};
}

static bool is_asked (const struct shard *self, const struct id *payment)
{
    for (size_t i = 0; i < SHARD_PAYS_MAX; i++)
        if (self->pays.slots[i].method != 0 && id_equal (&self->pays.slots[i].payment, payment))
            return true;
    return false;
}

void shard_pay_step (struct shard *self)
{
    struct pay_ask asks[SHARD_PAYS_MAX];
    struct shard_pays *pays = &self->pays;
    size_t free_slots = 0, at = 0;
    if (self->now_ms < pays->next_ms)
        return;
    pays->next_ms = shard_next_check_ms (self, self->rules < RULES_2 || !shard_ready (self) ? AGAIN_MS : LOOK_EVERY_MS);
    if (self->rules < RULES_2 || !shard_ready (self) || self->shard == 0)
        return;
    for (size_t i = 0; i < SHARD_PAYS_MAX; i++)
        free_slots += pays->slots[i].method == 0;
    uint64_t log_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms);
    size_t count = shard_task_pay_asks (self, log_ms, asks, free_slots);
    for (size_t i = 0; i < count; i++) {
        if (is_asked (self, &asks[i].payment))
            continue;
        while (pays->slots[at].method != 0)
            at++;
        ask (self, at, &asks[i]);
    }
    if (pays->place.started) /* there are more */
        pays->next_ms = self->now_ms + AGAIN_MS;
}

void shard_pay_answered (struct shard *self, const struct shard_event *event)
{
    size_t at = event->answered.token & 0xff;
    struct shard_pay_slot *slot = &self->pays.slots[at];
    if (at >= SHARD_PAYS_MAX || slot->method == 0 || event->answered.token != token_of (self, at))
        return; /* of an earlier leadership */
    bool heard = event->answered.status == STATUS_OK;
    if (heard && slot->method == METHOD_NUMBER_PAY_DRAW) {
        struct pay_ask drawn = {.payment = slot->payment, .step = slot->step};
        arena_reset (self->scratch);
        struct pay_ask report = pay_reported (&self->services, &drawn, event->answered.body, self->scratch);
        ask (self, at, &report);
        return;
    }
    slot->method = 0;
    uint64_t next_ms = self->now_ms + (heard ? 0 : AGAIN_MS);
    if (next_ms < self->pays.next_ms)
        self->pays.next_ms = next_ms;
}

void shard_pay_begin (struct shard *self)
{
    for (size_t i = 0; i < SHARD_PAYS_MAX; i++)
        self->pays.slots[i].method = 0;
    self->pays.place = (struct pay_place){0};
    self->pays.next_ms = self->now_ms;
}
