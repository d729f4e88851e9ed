#include "router/sandbox/faults.h"

#include "schemas/generated/methods.h"

/* libmaitre puts the number of the attempt, from 1, in the low byte of `call`. */
#define ATTEMPT_BITS 8

void faults_init (struct faults *faults, const char *own_token)
{
    memset (faults, 0, sizeof *faults);
    pthread_mutex_init (&faults->lock, NULL);
    faults->own_token = bytes_text (own_token);
}

void faults_set (struct faults *faults, enum fault_kind kind, const struct fault_rule *rule)
{
    pthread_mutex_lock (&faults->lock);
    faults->rules[kind] = *rule;
    pthread_mutex_unlock (&faults->lock);
}

void faults_clear (struct faults *faults)
{
    pthread_mutex_lock (&faults->lock);
    memset (faults->rules, 0, sizeof faults->rules);
    faults->recent_count = 0;
    pthread_mutex_unlock (&faults->lock);
}

uint64_t faults_affected (struct faults *faults)
{
    pthread_mutex_lock (&faults->lock);
    uint64_t affected = faults->affected;
    pthread_mutex_unlock (&faults->lock);
    return affected;
}

void faults_note_write (struct faults *faults, uint32_t placement_hash)
{
    pthread_mutex_lock (&faults->lock);
    faults->last_write_hash = placement_hash;
    pthread_mutex_unlock (&faults->lock);
}

uint32_t faults_last_write (struct faults *faults)
{
    pthread_mutex_lock (&faults->lock);
    uint32_t hash = faults->last_write_hash;
    pthread_mutex_unlock (&faults->lock);
    return hash;
}

bool faults_is_write (const struct method *method)
{
    return method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
}

/* Writes about another request: the gateway's record of an Idempotency-Key, and the question for an outcome. */
static bool is_bookkeeping (const struct method *method)
{
    return method->number == METHOD_NUMBER_CALL_TAKE_KEY || method->number == METHOD_NUMBER_CALL_OUTCOME;
}

static bool applies (const struct fault_rule *rule, enum fault_kind kind, const struct method *method)
{
    if (rule->value == 0)
        return false;
    if (rule->method != NULL)
        return rule->method == method;
    return kind == FAULT_LOSE_ANSWER ? faults_is_write (method) && !is_bookkeeping (method)
                                     : method->class != METHOD_LOCAL;
}

static struct fault_recent *find_recent (struct faults *faults, const struct fault_recent *call)
{
    size_t count = faults->recent_count < FAULTS_RECENT_MAX ? (size_t) faults->recent_count : FAULTS_RECENT_MAX;
    for (struct fault_recent *recent = faults->recent; recent < faults->recent + count; recent++)
        if (recent->method == call->method && recent->number == call->number &&
            id_equal (&recent->request_id, &call->request_id))
            return recent;
    return NULL;
}

static void decide_new (struct faults *faults, struct fault_recent *call)
{
    bool affected = false;
    for (enum fault_kind kind = FAULT_REFUSE; kind < FAULT_KINDS && call->verdict.values[FAULT_REFUSE] == 0; kind++) {
        struct fault_rule *rule = &faults->rules[kind];
        if (!applies (rule, kind, call->method))
            continue;
        affected = true;
        call->verdict.values[kind] = rule->value;
        if (rule->calls != 0 && --rule->calls == 0)
            rule->value = 0;
    }
    faults->affected += affected;
    if (affected)
        faults->recent[faults->recent_count++ % FAULTS_RECENT_MAX] = *call;
}

/* An attempt that is sent to a killed node gets no answer, so libmaitre takes its outcome for unknown. Only the proxy knows better. */
static void note_passage (struct faults *faults, struct fault_recent *call, bool is_retry)
{
    uint32_t bit = 0;
    for (size_t i = 0; i < sizeof call->request_id.b; i++)
        bit = (bit * 257 + call->request_id.b[i]) % FAULTS_PASSED_BITS;
    uint8_t *byte = &faults->passed[bit / 8], mask = (uint8_t) (1U << bit % 8);
    if (call->verdict.values[FAULT_REFUSE] == 0)
        *byte |= mask;
    call->verdict.never_passed = is_retry && (*byte & mask) == 0;
}

struct fault_verdict faults_decide (struct faults *faults, const struct request_header *header)
{
    struct fault_recent call = {.method = method_by_name (header->method), .number = header->call >> ATTEMPT_BITS};
    if (call.method == NULL || (header->has_token && bytes_equal (header->token, faults->own_token)))
        return call.verdict;
    if (header->has_request_id)
        call.request_id = header->request_id;
    /* libmaitre always sets `many`. A client that does not numbers its calls in its own way. */
    bool is_retry = header->has_many && call.number != 0 && (header->call & ((1U << ATTEMPT_BITS) - 1)) != 1;
    pthread_mutex_lock (&faults->lock);
    if (call.method->class == METHOD_WRITE && !is_bookkeeping (call.method))
        faults->last_write_hash = id_hash (&call.request_id);
    struct fault_recent *recent = find_recent (faults, &call);
    if (recent != NULL && (is_retry || recent->awaits_first)) {
        call.verdict = recent->verdict;
        recent->awaits_first = recent->awaits_first && is_retry;
    } else {
        if (recent != NULL) /* another process repeats the request, and happens to give it the same number */
            recent->method = NULL;
        call.awaits_first = is_retry;
        decide_new (faults, &call);
    }
    if (faults_is_write (call.method))
        note_passage (faults, &call, is_retry);
    pthread_mutex_unlock (&faults->lock);
    return call.verdict;
}
