#include "node/backup/cut.h"

#include <stdlib.h>

#include "node/backup/backup_rows.h"
#include "node/machine/entry.h"
#include "node/services/base/keys.h"
#include "schemas/generated/log.h"
#include "schemas/generated/methods.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/txn.h"
#include "schemas/runtime/planted.h"

struct cut {
    struct cut_need *needs;
    size_t count, capacity;
    bool sorted;
    uint8_t *memory;
    struct arena arena; /* for one message or row at a time */
};

struct cut *cut_new (void)
{
    size_t size = backup_row_scratch_bytes () + ENTRY_ARENA_BYTES;
    struct cut *cut = calloc (1, sizeof *cut);
    uint8_t *memory = malloc (size);
    if (cut == NULL || memory == NULL) {
        free (cut);
        free (memory);
        return NULL;
    }
    cut->memory = memory;
    arena_init (&cut->arena, memory, size);
    return cut;
}

void cut_destroy (struct cut **cut)
{
    if (*cut != NULL) {
        free ((*cut)->needs);
        free ((*cut)->memory);
    }
    free (*cut);
    *cut = NULL;
}

const struct cut_need *cut_needs (const struct cut *cut, size_t *count)
{
    *count = cut->count;
    return cut->needs;
}

static bool decode (struct cut *cut, const struct codec_type *type, struct bytes encoded, void *value)
{
    arena_reset (&cut->arena);
    return codec_decode (type, encoded, CODEC_STRICT, &cut->arena, value, NULL) == STATUS_OK;
}

/* ---- what entries need */

static bool add_need (struct cut *cut, struct cut_need need)
{
    maitre_assert (!cut->sorted);
    if (cut->count == cut->capacity) {
        size_t capacity = 2 * cut->capacity + 64;
        struct cut_need *grown = realloc (cut->needs, capacity * sizeof *grown);
        if (grown == NULL)
            return false;
        cut->needs = grown;
        cut->capacity = capacity;
    }
    cut->needs[cut->count++] = need;
    return true;
}

bool cut_add_entry (struct cut *cut, uint32_t shard, uint64_t index, struct bytes payload)
{
    struct log_entry entry;
    bool added = true;
    arena_reset (&cut->arena);
    if (!entry_describe (payload, &cut->arena, &entry) || (PLANTED (ROWS_WITHOUT_CAUSES) && entry.has_rows))
        return true;
    for (size_t i = 0; i < entry.causes_count && added; i++) {
        const struct log_cause *cause = &entry.causes[i];
        added = add_need (cut, (struct cut_need){.kind = (enum cause_kind) cause->kind,
                                   .id = cause->id,
                                   .other = cause->other,
                                   .number = cause->number,
                                   .shard = shard,
                                   .index = index});
    }
    return added;
}

/* ---- what rows provide */

static bool stands_for (const struct reservation *reservation, const struct id *other)
{
    bool listed = reservation->has_whole;
    for (size_t i = 0; i < reservation->parts_count; i++)
        listed = listed || id_equal (&reservation->parts[i].reservation, other);
    return listed && reservation->state < RESERVE_STATE_RELEASED;
}

static uint64_t newest_step (const struct payment *payment)
{
    if (payment->has_step)
        return payment->step.number;
    return payment->steps_count > 0 ? payment->steps[payment->steps_count - 1].number : 0;
}

static bool is_met_by (struct cut *cut, struct cut_need *need, uint8_t table, struct bytes value)
{
    struct txn_prepared prepared;
    struct reservation reservation;
    struct payment payment;
    struct wallet_hold hold;
    switch (need->kind) {
    case CAUSE_KIND_PREPARED:
        return table == TABLE_PREPARED && decode (cut, &txn_prepared_type, value, &prepared) &&
               prepared.attempt >= need->number;
    case CAUSE_KIND_VERSION:
        return table == TABLE_RESERVATION && decode (cut, &reservation_type, value, &reservation) &&
               reservation.version >= need->number;
    case CAUSE_KIND_ENDED:
        need->seen = need->seen || table == TABLE_RESERVATION;
        return table == TABLE_RESERVATION && decode (cut, &reservation_type, value, &reservation) &&
               !stands_for (&reservation, &need->other);
    case CAUSE_KIND_PAYMENT_STEP:
        return table == TABLE_PAYMENT && decode (cut, &payment_type, value, &payment) &&
               newest_step (&payment) >= need->number;
    case CAUSE_KIND_WALLET_STEP: /* a node also reports payments at the desk, which involve no other shard */
        if (table == TABLE_PAYMENT)
            return decode (cut, &payment_type, value, &payment) && payment.way != PAY_WAY_WALLET;
        return table == TABLE_WALLET_HOLD && decode (cut, &wallet_hold_type, value, &hold) && hold.step >= need->number;
    }
    return false;
}

static int compare_needs (const void *left, const void *right)
{
    const struct cut_need *a = left, *b = right;
    return memcmp (a->id.b, b->id.b, ID_SIZE);
}

static void sort_needs (struct cut *cut)
{
    if (!cut->sorted && cut->count > 0)
        qsort (cut->needs, cut->count, sizeof *cut->needs, compare_needs);
    cut->sorted = true;
}

static const uint8_t watched_tables[] = {TABLE_PREPARED, TABLE_RESERVATION, TABLE_PAYMENT, TABLE_WALLET_HOLD};

void cut_show_row (struct cut *cut, uint32_t shard, uint64_t index, struct bytes key, struct bytes value)
{
    if (key.len != 1 + ID_SIZE || memchr (watched_tables, key.data[0], sizeof watched_tables) == NULL)
        return;
    sort_needs (cut);
    size_t low = 0, high = cut->count;
    while (low < high) {
        size_t middle = low + (high - low) / 2;
        if (memcmp (cut->needs[middle].id.b, key.data + 1, ID_SIZE) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    for (; low < cut->count && memcmp (cut->needs[low].id.b, key.data + 1, ID_SIZE) == 0; low++) {
        struct cut_need *need = &cut->needs[low];
        if (need->met || !is_met_by (cut, need, key.data[0], value))
            continue;
        need->met = true;
        need->cause_shard = shard;
        need->cause_index = index;
    }
}

void cut_show_state (struct cut *cut, uint32_t shard, uint64_t index, struct state *state)
{
    sort_needs (cut);
    for (size_t i = 0; i < cut->count; i++) {
        if (i > 0 && id_equal (&cut->needs[i].id, &cut->needs[i - 1].id))
            continue;
        for (size_t table = 0; table < sizeof watched_tables; table++) {
            struct key key = key_entity ((enum table) watched_tables[table], &cut->needs[i].id);
            struct bytes value;
            if (state_get (state, key_of (&key), &value))
                cut_show_row (cut, shard, index, key_of (&key), value);
        }
    }
}

bool cut_is_news (struct bytes key)
{
    return key.data[0] == TABLE_NEWS;
}

/* ---- the cut */

static bool has_cause (const struct cut_need *need, const uint64_t *last)
{
    if (need->met)
        return need->cause_index <= last[need->cause_shard];
    return need->kind == CAUSE_KIND_ENDED && !need->seen; /* the counterpart was lost in an earlier restore */
}

void cut_lower (const struct cut *cut, uint64_t *last)
{
    for (bool lowered = true; lowered;) {
        lowered = false;
        for (size_t i = 0; i < cut->count; i++) {
            const struct cut_need *need = &cut->needs[i];
            if (need->index <= last[need->shard] && !has_cause (need, last)) {
                last[need->shard] = need->index - 1;
                lowered = true;
            }
        }
    }
}
