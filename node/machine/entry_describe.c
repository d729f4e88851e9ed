/* What a restore needs to know of a command, taken from its request: node/backup/cut.h and left_out.h. */
#include "node/machine/entry.h"

#include "schemas/generated/log.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/assert.h"

static_assert (TXN_FOLLOW_REQUEST_NEWS_COUNT_MAX <= LOG_ENTRY_CAUSES_COUNT_MAX, "each news has a cause");
static_assert (TXN_VOTES_PARTS_COUNT_MAX <= LOG_ENTRY_CAUSES_COUNT_MAX, "each vote has a cause");
static_assert (WORK_SAVE_REQUEST_DONE_COUNT_MAX <= LOG_ENTRY_TASKS_DONE_COUNT_MAX, "all tasks are named");

static void add_cause (struct log_entry *entry, struct arena *arena, struct log_cause cause)
{
    if (!entry->has_causes)
        entry->causes = arena_alloc (arena, LOG_ENTRY_CAUSES_COUNT_MAX * sizeof *entry->causes);
    maitre_assert (entry->causes != NULL && entry->causes_count < LOG_ENTRY_CAUSES_COUNT_MAX);
    entry->has_causes = true;
    entry->causes[entry->causes_count++] = cause;
}

static void add_news (struct log_entry *entry, struct arena *arena, const struct txn_news *news)
{
    if (news->has_attempt || !news->has_state) /* giving up an attempt has no cause in a log */
        return;
    add_cause (entry, arena,
        (struct log_cause){.kind = news->version > 0 ? CAUSE_KIND_VERSION : CAUSE_KIND_ENDED,
            .id = news->from,
            .number = news->version,
            .has_other = news->version == 0,
            .other = news->to});
}

static void add_votes (struct log_entry *entry, struct arena *arena)
{
    struct txn_votes votes;
    if (codec_decode (&txn_votes_type, entry->prepared, CODEC_STRICT, arena, &votes, NULL) != STATUS_OK)
        return; /* it is a password's hash or verdict */
    for (size_t i = 0; i < votes.parts_count; i++)
        add_cause (entry, arena,
            (struct log_cause){
                .kind = CAUSE_KIND_PREPARED, .id = votes.parts[i].reservation, .number = votes.parts[i].attempt});
}

/* Of a call that one shard makes to another. */
static void add_causes (struct log_entry *entry, struct arena *arena, const void *request)
{
    const struct txn_follow_request *follow = request;
    const struct txn_prepare_request *prepare = request;
    const struct pay_draw_request *draw = request;
    const struct pay_report_request *report = request;
    for (size_t i = 0; entry->method == METHOD_NUMBER_TXN_FOLLOW && i < follow->news_count; i++)
        add_news (entry, arena, &follow->news[i]);
    if (entry->method == METHOD_NUMBER_TXN_PREPARE && prepare->has_present)
        add_news (entry, arena, &prepare->present);
    if (entry->method == METHOD_NUMBER_PAY_DRAW)
        add_cause (entry, arena,
            (struct log_cause){.kind = CAUSE_KIND_PAYMENT_STEP, .id = draw->payment, .number = draw->step});
    if (entry->method == METHOD_NUMBER_PAY_REPORT)
        add_cause (entry, arena,
            (struct log_cause){.kind = CAUSE_KIND_WALLET_STEP, .id = report->payment, .number = report->step});
}

/* A request that is about one object names it in its first field. */
static void add_object (struct log_entry *entry, const struct codec_type *type, const uint8_t *request)
{
    const struct codec_field *field = type->fields;
    entry->has_object = type->field_count > 0 && field->kind == CODEC_ID && !field->array &&
                        (!field->optional || request[field->has_offset] != 0);
    if (entry->has_object)
        memcpy (&entry->object, request + field->offset, sizeof entry->object);
}

bool entry_describe (struct bytes payload, struct arena *arena, struct log_entry *entry)
{
    if (codec_decode (&log_entry_type, payload, CODEC_STRICT, arena, entry, NULL) != STATUS_OK)
        return false;
    const struct method *method = entry->has_method ? method_by_number (entry->method) : NULL;
    if (method == NULL || !entry->has_actor || !entry->has_body)
        return true;
    if (entry->has_prepared)
        add_votes (entry, arena);
    void *request = arena_alloc (arena, method->request->size);
    if (request == NULL || codec_decode (method->request, entry->body, CODEC_STRICT, arena, request, NULL) != STATUS_OK)
        return true;
    add_object (entry, method->request, request);
    if (!entry->has_prepared && id_is_zero (&entry->actor.principal) && entry->actor.roles == ROLE_ADMIN)
        add_causes (entry, arena, request);
    if (method->number == METHOD_NUMBER_PAY_CREATE)
        entry->has_card = entry->card = ((const struct pay_create_request *) request)->way == PAY_WAY_CARD;
    if (method->number == METHOD_NUMBER_WORK_SAVE) {
        const struct work_save_request *save = request;
        entry->has_tasks_done = save->has_done;
        entry->tasks_done = save->done;
        entry->tasks_done_count = save->done_count;
    }
    return true;
}
