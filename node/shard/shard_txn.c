/* A leader's side of what happens over several shards: transactions that wait for the votes of others, news that others have to hear, and
 * questions about parts of which nobody speaks. node/services/booking/txn/txn.h says how it fits together.
 *
 * Nothing of it is stored: whoever leads next finds undecided parts and unheard news in the shard's state.
 */
#include <stdlib.h>
#include <string.h>

#include "node/services/booking/txn/txn.h"
#include "node/shard/shard_tasks.h"

#define TRIES_MAX 12 /* of a transaction that something undecided is in the way of */
#define AGAIN_MS 3   /* after the first try; then longer */
#define VOTE_MS 3000 /* the others have so long to answer */
#define TELL_MS 3000
#define TELL_AGAIN_MS_MAX 1000
#define DOUBTS_EVERY_MS 250
#define FOLLOWED_ROWS 500 /* heard news leave the state together */
#define FOLLOWED_EVERY_MS 500

static_assert (FOLLOWED_ROWS + TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX <= TXN_ROWS_MAX, "one entry takes all that was heard");

enum ask_kind { ASK_VOTE = 1, ASK_FOLLOW, ASK_SETTLE };

struct vote {
    uint64_t token; /* 0: answered */
    uint32_t shard;
    struct id part;
    enum status status;
    uint8_t *memory; /* of what follows */
    struct bytes reason, message, body;
};

struct txn {
    struct id whole;
    uint64_t first_attempt, attempt;
    uint64_t version;  /* of the whole, when the others were asked */
    uint64_t again_ms; /* then it begins again; 0: it is under way */
    uint32_t tries;
    bool proposed;
    bool quote; /* the other shards prepare nothing, and nothing is logged */
    size_t votes_count, missing;
    struct vote votes[TXN_PARTS_MAX];
};

/* ---- asks */

/* Of kind, slot and a running number, so that a late answer finds nobody. */
static uint64_t token_new (struct shard *self, enum ask_kind kind, uint32_t slot)
{
    self->txns.serial++;
    return (uint64_t) kind << 56 | (uint64_t) slot << 32 | self->txns.serial;
}

static void ask (struct shard *self, const struct txn_ask *what, uint64_t token, uint64_t patience_ms)
{
    output_reserve (&self->asks, &self->asks_size, self->asks_count + 1, sizeof *self->asks);
    self->asks[self->asks_count++] = (struct shard_ask){.token = token,
        .shard = what->shard,
        .method = method_by_number (what->method),
        .body = output_copy (&self->output, what->body),
        .patience_ms = patience_ms};
}

static void give_up_part (struct shard *self, const struct id *part, uint64_t first, uint64_t last)
{
    arena_reset (self->scratch);
    struct txn_ask what = txn_give_up (&self->services, part, first, last, self->scratch);
    ask (self, &what, 0, TELL_MS); /* who does not hear it asks */
}

/* ---- a transaction */

static struct waiting_call *slot_of (struct shard *self, uint32_t number)
{
    if (number == 0 || number > self->waiting_size || self->waiting[number - 1].kind != WAITING_PARTS)
        return NULL;
    return &self->waiting[number - 1];
}

static void forget_votes (struct txn *txn)
{
    for (size_t i = 0; i < txn->votes_count; i++)
        free (txn->votes[i].memory);
    txn->votes_count = txn->missing = 0;
}

/* A verdict of the others' logs, which counts as one of ours. */
static bool is_final (const struct vote *vote)
{
    switch (vote->status) {
    case STATUS_OK:
    case STATUS_INVALID_ARGUMENT:
    case STATUS_NOT_FOUND:
    case STATUS_ALREADY_EXISTS:
    case STATUS_PERMISSION_DENIED:
    case STATUS_FAILED_PRECONDITION:
    case STATUS_OUT_OF_RANGE:
        return true;
    default:
        return false;
    }
}

/* Gives back whatever may have been prepared. */
static void give_up (struct shard *self, struct txn *txn)
{
    for (size_t i = 0; i < txn->votes_count && !txn->quote; i++) {
        const struct vote *vote = &txn->votes[i];
        if (vote->token != 0 || vote->status == STATUS_OK || !is_final (vote))
            give_up_part (self, &vote->part, txn->first_attempt, txn->attempt);
    }
}

static void end (struct shard *self, struct waiting_call *waiting)
{
    forget_votes (waiting->txn);
    shard_calls_done (self, waiting);
}

static void decide (struct shard *self, struct waiting_call *waiting);

static void begin (struct shard *self, struct waiting_call *waiting)
{
    struct txn *txn = waiting->txn;
    struct txn_ask asks[TXN_PARTS_MAX];
    const struct shard_call *call = &waiting->call;
    uint64_t left_ms = call->deadline_ms > self->now_ms ? call->deadline_ms - self->now_ms : 1;
    forget_votes (txn);
    txn->again_ms = 0;
    txn->attempt = self->status.term << 32 | ++self->txns.began;
    if (txn->first_attempt == 0)
        txn->first_attempt = txn->attempt;
    size_t count = 0;
    if (!shard_task_txn_asks (self, call, txn->attempt, &txn->version, asks, &count)) {
        struct services_reply reply;
        shard_guard_reply (self, call, &reply);
        shard_calls_reply (self, call->token, &reply);
        end (self, waiting);
        return;
    }
    txn->votes_count = txn->missing = count;
    for (size_t i = 0; i < txn->votes_count; i++) {
        struct vote *vote = &txn->votes[i];
        *vote = (struct vote){.token = token_new (self, ASK_VOTE, shard_calls_number (self, waiting)),
            .shard = asks[i].shard,
            .part = asks[i].about,
            .status = STATUS_UNAVAILABLE};
        ask (self, &asks[i], vote->token, call->deadline_ms != 0 && left_ms < VOTE_MS ? left_ms : VOTE_MS);
    }
    if (txn->votes_count == 0)
        decide (self, waiting);
}

bool shard_txn_is_live (const struct shard *self, const struct id *whole)
{
    uint32_t left = self->txns.count;
    for (size_t i = 0; i < self->waiting_size && left > 0; i++) {
        if (self->waiting[i].kind != WAITING_PARTS)
            continue;
        left--;
        if (!self->waiting[i].txn->quote && id_equal (&self->waiting[i].txn->whole, whole))
            return true;
    }
    return false;
}

static void start (struct shard *self, struct waiting_call *waiting, const struct txn *txn)
{
    waiting->txn = malloc (sizeof *waiting->txn);
    maitre_assert (waiting->txn != NULL);
    *waiting->txn = *txn;
    self->txns.count++;
    begin (self, waiting);
}

void shard_txn_begin (struct shard *self, const struct shard_call *from, const struct id *whole)
{
    struct shard_call call = *from;
    if (shard_txn_is_live (self, whole)) {
        shard_calls_refuse (self, call.token, STATUS_ABORTED, "IN_DOUBT",
            "this reservation is being made or changed just now; send the same request id again", 10);
        return;
    }
    struct waiting_call *waiting = shard_calls_wait (self, &call, WAITING_PARTS);
    if (waiting != NULL)
        start (self, waiting, &(struct txn){.whole = *whole});
}

void shard_txn_quote (struct shard *self, const struct shard_call *call)
{
    struct waiting_call *waiting = shard_calls_wait (self, call, WAITING_PARTS);
    if (waiting != NULL)
        start (self, waiting, &(struct txn){.quote = true});
}

static bool reason_is (struct bytes reason, const char *word)
{
    return bytes_equal (reason, bytes_text (word));
}

/* Something undecided is in the way: it will be gone in a moment. */
static void try_again (struct shard *self, struct waiting_call *waiting, bool gives_way)
{
    struct txn *txn = waiting->txn;
    if (gives_way)
        give_up (self, txn);
    if (++txn->tries < TRIES_MAX) {
        txn->again_ms = self->now_ms + (uint64_t) AGAIN_MS * txn->tries;
        if (txn->again_ms < self->txns.again_ms)
            self->txns.again_ms = txn->again_ms;
        return;
    }
    if (!gives_way)
        give_up (self, txn);
    shard_calls_refuse (self, waiting->call.token, STATUS_ABORTED, "IN_DOUBT",
        "something else that is being booked stands in the way; send the same request id again", 20);
    end (self, waiting);
}

static void fail (struct shard *self, struct waiting_call *waiting, const struct vote *vote)
{
    bool pending = vote->status == STATUS_UNIMPLEMENTED;
    give_up (self, waiting->txn);
    if (pending)
        shard_calls_refuse (
            self, waiting->call.token, STATUS_UNIMPLEMENTED, "UPGRADE_PENDING", SERVICES_UPGRADE_PENDING, 0);
    else
        shard_calls_refuse (self, waiting->call.token, STATUS_UNAVAILABLE, "PART_FAILED",
            "another shard that has a part in this does not answer; nothing was changed, send the same request id "
            "again",
            50);
    end (self, waiting);
}

/* Planted: as if it were decided. */
static void tell_early (struct shard *self, const struct txn *txn, const struct vote *vote)
{
    struct txn_news news = {.to = vote->part, .from = txn->whole, .version = 1, .has_state = true, .state = 2};
    struct txn_follow_request request = {.news = &news, .news_count = 1};
    uint8_t body[256];
    size_t len = 0;
    enum status status = codec_encode (&txn_follow_request_type, &request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    struct txn_ask what = {.shard = vote->shard, .method = METHOD_NUMBER_TXN_FOLLOW, .body = bytes_of (body, len)};
    ask (self, &what, 0, TELL_MS);
}

/* All have answered. */
static void decide (struct shard *self, struct waiting_call *waiting)
{
    struct txn *txn = waiting->txn;
    struct txn_answer answers[TXN_PARTS_MAX];
    bool doubt = false, gives_way = false;
    for (size_t i = 0; i < txn->votes_count; i++) {
        const struct vote *vote = &txn->votes[i];
        bool younger = vote->status == STATUS_ABORTED && reason_is (vote->reason, "GIVE_WAY");
        gives_way = gives_way || younger;
        doubt = doubt || younger || (vote->status == STATUS_ABORTED && reason_is (vote->reason, "IN_DOUBT"));
        answers[i] = (struct txn_answer){vote->status, vote->reason, vote->message, vote->body};
    }
    for (size_t i = 0; i < txn->votes_count; i++)
        if (!is_final (&txn->votes[i]) && txn->votes[i].status != STATUS_ABORTED) {
            fail (self, waiting, &txn->votes[i]);
            return;
        }
    if (doubt) {
        try_again (self, waiting, gives_way);
        return;
    }
    if (txn->quote) {
        struct services_votes votes = {answers, txn->votes_count, txn->version};
        struct services_reply reply;
        if (shard_budget_read (self, &waiting->call, NULL, &votes, &reply))
            shard_calls_reply (self, waiting->call.token, &reply);
        end (self, waiting);
        return;
    }
    if (!shard_ready (self)) { /* it hands over: the next leader begins anew */
        give_up (self, txn);
        shard_calls_refuse_not_leader (self, waiting->call.token);
        end (self, waiting);
        return;
    }
    arena_reset (self->scratch);
    struct shard_call call = waiting->call;
    call.prepared =
        output_copy (&self->output, txn_votes (answers, txn->votes_count, txn->version, self->rules, self->scratch));
    for (size_t i = 0; PLANTED (TXN_TOLD_EARLY) && i < txn->votes_count; i++)
        tell_early (self, txn, &txn->votes[i]);
    uint64_t mark = meter.used;
    txn->proposed = shard_calls_propose (self, &call, call.body, shard_calls_number (self, waiting)) == STATUS_OK;
    shard_budget_written (self, &call, meter.used - mark);
    self->txns.proposed += txn->proposed;
    if (txn->proposed)
        return;
    give_up (self, txn);
    end (self, waiting);
}

static void take_vote (struct shard *self, const struct shard_event *event)
{
    struct waiting_call *waiting = slot_of (self, (uint32_t) (event->answered.token >> 32) & 0xffffff);
    struct txn *txn = waiting != NULL ? waiting->txn : NULL;
    size_t i = 0;
    while (txn != NULL && i < txn->votes_count && txn->votes[i].token != event->answered.token)
        i++;
    if (txn == NULL || i == txn->votes_count)
        return; /* it was given up, or began anew */
    struct vote *vote = &txn->votes[i];
    struct bytes parts[] = {bytes_text (event->answered.reason != NULL ? event->answered.reason : ""),
        bytes_text (event->answered.message != NULL ? event->answered.message : ""), event->answered.body};
    vote->memory = malloc (parts[0].len + parts[1].len + parts[2].len + 1);
    maitre_assert (vote->memory != NULL);
    uint8_t *at = vote->memory;
    for (size_t k = 0; k < 3; k++) {
        if (parts[k].len > 0)
            memcpy (at, parts[k].data, parts[k].len);
        parts[k].data = at;
        at += parts[k].len;
    }
    vote->reason = parts[0];
    vote->message = parts[1];
    vote->body = parts[2];
    vote->status = event->answered.status;
    vote->token = 0;
    if (--txn->missing == 0)
        decide (self, waiting);
}

void shard_txn_decided (struct shard *self, uint32_t number, const struct services_reply *reply)
{
    struct waiting_call *waiting = slot_of (self, number);
    if (waiting == NULL || !waiting->txn->proposed)
        return; /* answered when the leadership was lost */
    struct txn *txn = waiting->txn;
    txn->proposed = false;
    self->txns.proposed--;
    if (reply == NULL) {
        shard_calls_refuse_not_leader (self, waiting->call.token);
        end (self, waiting);
        return;
    }
    bool way = reply->status == STATUS_ABORTED && strcmp (reply->reason, "GIVE_WAY") == 0;
    if (way || (reply->status == STATUS_ABORTED && strcmp (reply->reason, "IN_DOUBT") == 0)) {
        try_again (self, waiting, way);
        return;
    }
    bool made = reply->status == STATUS_OK && !reply->replayed && !reply->waits;
    shard_calls_reply (self, waiting->call.token, reply);
    if (!made)
        give_up (self, txn);
    end (self, waiting);
}

bool shard_txn_expire (struct shard *self, struct waiting_call *waiting)
{
    if (waiting->txn->proposed)
        return false;
    give_up (self, waiting->txn);
    forget_votes (waiting->txn);
    return true;
}

/* ---- news */

static struct txn_target *target_of (struct shard *self, uint32_t shard)
{
    struct shard_txns *txns = &self->txns;
    for (size_t i = 0; i < txns->targets_count; i++)
        if (txns->targets[i].shard == shard)
            return &txns->targets[i];
    output_reserve (&txns->targets, &txns->targets_size, txns->targets_count + 1, sizeof *txns->targets);
    struct txn_target *target = &txns->targets[txns->targets_count++];
    *target = (struct txn_target){.shard = shard};
    return target;
}

static void note_heard (struct shard *self, struct txn_target *target)
{
    target->token = 0;
    target->failures = 0;
    target->again_ms = 0;
    target->told = target->telling;
    target->heard = target->telling_heard;
    target->rows += target->telling_rows;
    self->txns.news = true; /* there may be more */
}

static void tell (struct shard *self, struct txn_target *target)
{
    struct txn_ask what;
    if (target->token != 0 || self->now_ms < target->again_ms)
        return;
    target->telling = target->told;
    bool found = false;
    if (!shard_task_txn_news (
            self, target->shard, &target->telling, &target->telling_heard, &target->telling_rows, &what, &found))
        target->again_ms = self->now_ms + TELL_MS;
    if (!found)
        return;
    target->token = token_new (self, ASK_FOLLOW, 0);
    ask (self, &what, target->token, TELL_MS);
    if (PLANTED (TXN_HEARD_WHEN_TOLD))
        note_heard (self, target);
}

void shard_txn_tell (struct shard *self)
{
    struct shard_txns *txns = &self->txns;
    for (size_t i = 0; i < txns->targets_count && !txns->news; i++)
        txns->news = txns->targets[i].again_ms != 0 && self->now_ms >= txns->targets[i].again_ms;
    if (!txns->news || self->rules < RULES_2 || !shard_ready (self))
        return;
    txns->news = false;
    for (uint32_t shard = txn_news_shard (&self->state, 1); shard != 0;
         shard = txn_news_shard (&self->state, shard + 1))
        tell (self, target_of (self, shard));
}

/* News in answer to news: they are for this shard's log. False: there were none. */
static bool take_answer (struct shard *self, const struct shard_event *event)
{
    struct txn_follow_reply reply;
    arena_reset (self->scratch);
    if (codec_decode (&txn_follow_reply_type, event->answered.body, CODEC_STRICT, self->scratch, &reply, NULL) !=
            STATUS_OK ||
        reply.news_count == 0)
        return false;
    struct txn_ask what = txn_pass_on (self->shard, reply.news, reply.news_count, self->scratch);
    ask (self, &what, 0, TELL_MS); /* where that is lost, the same is told and answered again */
    return true;
}

static void take_heard (struct shard *self, const struct shard_event *event)
{
    struct shard_txns *txns = &self->txns;
    size_t i = 0;
    while (i < txns->targets_count && txns->targets[i].token != event->answered.token)
        i++;
    if (i == txns->targets_count)
        return;
    struct txn_target *target = &txns->targets[i];
    target->token = 0;
    if (event->answered.status != STATUS_OK || take_answer (self, event)) {
        uint64_t wait_ms = UINT64_C (20) << (target->failures < 6 ? target->failures : 6);
        target->failures++;
        target->again_ms = self->now_ms + (wait_ms < TELL_AGAIN_MS_MAX ? wait_ms : TELL_AGAIN_MS_MAX);
        return;
    }
    note_heard (self, target);
}

/* What was heard leaves the state, many rows at once. */
static void log_followed (struct shard *self, struct txn_target *target)
{
    uint8_t payload[64];
    size_t len = 0;
    if (target->heard <= target->followed ||
        (target->rows < FOLLOWED_ROWS && self->now_ms < target->followed_ms + FOLLOWED_EVERY_MS))
        return;
    uint64_t time_ms = log_time_stamp (&self->log_time, self->now_ms, self->wall_median_ms);
    enum status status = txn_encode_followed (target->shard, target->heard, time_ms, payload, sizeof payload, &len);
    maitre_assert (status == STATUS_OK);
    if (shard_propose (self, bytes_of (payload, len), NULL, NULL) != STATUS_OK)
        return; /* the next turn */
    target->followed = target->heard;
    target->followed_ms = self->now_ms;
    target->rows = 0;
}

/* ---- doubts: somebody prepared, and hears nothing */

static void look_for_doubts (struct shard *self)
{
    struct txn_ask asks[TXN_QUESTIONS_MAX];
    struct shard_txns *txns = &self->txns;
    if (self->now_ms < txns->doubts_ms || PLANTED (TXN_ORPHANS_STAY))
        return;
    txns->doubts_ms = self->now_ms + DOUBTS_EVERY_MS;
    uint64_t log_ms = log_time_now (&self->log_time, self->now_ms, self->wall_median_ms);
    size_t count =
        shard_task_txn_doubts (self, log_ms > TXN_DOUBT_MS ? log_ms - TXN_DOUBT_MS : 0, asks, TXN_QUESTIONS_MAX);
    for (size_t i = 0; i < count; i++) {
        struct txn_question *free_slot = NULL;
        bool asked = false;
        for (size_t k = 0; k < TXN_QUESTIONS_MAX; k++) {
            struct txn_question *question = &txns->questions[k];
            if (question->token == 0)
                free_slot = question;
            else
                asked = asked || id_equal (&question->part, &asks[i].about);
        }
        if (asked || free_slot == NULL)
            continue;
        *free_slot = (struct txn_question){
            .token = token_new (self, ASK_SETTLE, 0), .part = asks[i].about, .attempt = asks[i].attempt};
        ask (self, &asks[i], free_slot->token, TELL_MS);
    }
}

static void take_settled (struct shard *self, const struct shard_event *event)
{
    for (size_t i = 0; i < TXN_QUESTIONS_MAX; i++) {
        struct txn_question question = self->txns.questions[i];
        struct txn_settle_reply reply;
        if (question.token != event->answered.token)
            continue;
        self->txns.questions[i].token = 0;
        if (event->answered.status == STATUS_OK &&
            codec_decode (&txn_settle_reply_type, event->answered.body, CODEC_STRICT, NULL, &reply, NULL) ==
                STATUS_OK &&
            !reply.decided)
            give_up_part (self, &question.part, question.attempt, question.attempt);
        return;
    }
}

/* ---- the turn */

void shard_txn_answered (struct shard *self, const struct shard_event *event)
{
    switch ((enum ask_kind) (event->answered.token >> 56)) {
    case ASK_VOTE:
        take_vote (self, event);
        break;
    case ASK_FOLLOW:
        take_heard (self, event);
        break;
    case ASK_SETTLE:
        take_settled (self, event);
        break;
    }
}

void shard_txn_step (struct shard *self)
{
    struct shard_txns *txns = &self->txns;
    if (self->rules < RULES_2 || !shard_ready (self)) {
        if (txns->again_ms <= self->now_ms)
            txns->again_ms = self->now_ms + AGAIN_MS;
        return;
    }
    for (size_t i = 0; i < txns->targets_count; i++)
        log_followed (self, &txns->targets[i]);
    look_for_doubts (self);
    if (self->now_ms < txns->again_ms)
        return;
    txns->again_ms = UINT64_MAX;
    for (size_t i = 0; i < self->waiting_size; i++) {
        struct waiting_call *waiting = &self->waiting[i];
        if (waiting->kind != WAITING_PARTS || waiting->txn->again_ms == 0)
            continue;
        if (self->now_ms >= waiting->txn->again_ms)
            begin (self, waiting);
        else if (waiting->txn->again_ms < txns->again_ms)
            txns->again_ms = waiting->txn->again_ms;
    }
}

void shard_txn_leadership_lost (struct shard *self)
{
    struct shard_txns *txns = &self->txns;
    for (size_t i = 0; i < self->waiting_size && txns->count > 0; i++) {
        struct waiting_call *waiting = &self->waiting[i];
        if (waiting->kind != WAITING_PARTS)
            continue;
        /* What was proposed has had its answer: nobody knows. What was not never will be. */
        if (!waiting->txn->proposed) {
            give_up (self, waiting->txn);
            shard_calls_refuse_not_leader (self, waiting->call.token);
        }
        end (self, waiting);
    }
    txns->targets_count = 0;
    txns->began = txns->proposed = 0;
    txns->again_ms = UINT64_MAX;
    memset (txns->questions, 0, sizeof txns->questions);
}

void shard_txn_close (struct shard *self)
{
    for (size_t i = 0; i < self->waiting_size; i++) {
        if (self->waiting[i].kind != WAITING_PARTS)
            continue;
        forget_votes (self->waiting[i].txn);
        free (self->waiting[i].txn);
    }
    free (self->txns.targets);
    free (self->asks);
}
