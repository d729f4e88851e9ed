/* The stored form of claims. */
#include "node/services/inventory/stock/claim.h"

#include "node/services/base/amount.h"
#include "node/services/base/rows.h"

/* A row: u32 unit, then for each claim u8 kind, u32 first night, u32 end, u64 start, u64 end, the reservation, u8 flags. */
#define HEAD_BYTES 4
#define FIRM 1
#define IN_ANY_UNIT 2
#define CLAIM_BYTES (1 + 4 + 4 + 8 + 8 + ID_SIZE + 1)
#define OLD_EVENT_BYTES (8 + 8 + ID_SIZE) /* in TABLE_RESOURCE_EVENTS */

struct key claims_key (const struct offer_head *head, const struct id *calendar)
{
    struct key key = key_pair (TABLE_CLAIM, &head->provider, &head->offer);
    key_id (&key, calendar);
    return key;
}

bool claims_exist (struct service_call *call, const struct id *provider)
{
    return call->rules >= RULES_6 &&
           rows_next (call->state, key_entity (TABLE_CLAIM, provider), &(struct key){.len = 0});
}

struct bytes claims_pack (struct service_call *call, const struct claims *claims)
{
    uint8_t *packed = service_alloc (call, HEAD_BYTES + claims->count * CLAIM_BYTES), *at = packed + HEAD_BYTES;
    bytes_put_u32 (packed, claims->unit);
    for (const struct claim *claim = claims->list; claim < claims->list + claims->count; claim++, at += CLAIM_BYTES) {
        at[0] = (uint8_t) claim->kind;
        at[CLAIM_BYTES - 1] = (uint8_t) ((claim->is_firm ? FIRM : 0) | (claim->in_any_unit ? IN_ANY_UNIT : 0));
        bytes_put_u32 (at + 1, (uint32_t) claim->nights.begin);
        bytes_put_u32 (at + 5, (uint32_t) claim->nights.end);
        bytes_put_u64 (at + 9, claim->seconds.begin);
        bytes_put_u64 (at + 17, claim->seconds.end);
        memcpy (at + 25, claim->reservation.b, ID_SIZE);
    }
    return bytes_of (packed, claims->count > 0 ? (size_t) (at - packed) : 0);
}

struct claims claims_load (struct service_call *call, const struct offer_head *head, const struct id *calendar)
{
    const struct key key = claims_key (head, calendar);
    struct claims claims = {.calendar = *calendar, .unit = CLAIM_ANY_UNIT};
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        stored.len = 0;
    else if (stored.len < HEAD_BYTES || (stored.len - HEAD_BYTES) % CLAIM_BYTES != 0)
        service_damage (call);
    else
        claims.unit = bytes_get_u32 (stored.data);
    claims.count = amount_less (stored.len, HEAD_BYTES) / CLAIM_BYTES;
    claims.list = service_alloc (call, claims.count * sizeof *claims.list);
    meter_charge (4 * claims.count);
    for (size_t i = 0; i < claims.count; i++) {
        const uint8_t *at = stored.data + HEAD_BYTES + i * CLAIM_BYTES;
        claims.list[i] = (struct claim){.kind = (enum claim_kind) at[0],
            .is_firm = (at[CLAIM_BYTES - 1] & FIRM) != 0,
            .in_any_unit = (at[CLAIM_BYTES - 1] & IN_ANY_UNIT) != 0,
            .nights = {bytes_get_u32 (at + 1), bytes_get_u32 (at + 5)},
            .seconds = {bytes_get_u64 (at + 9), bytes_get_u64 (at + 17)}};
        memcpy (claims.list[i].reservation.b, at + 25, ID_SIZE);
    }
    return claims;
}

bool claims_next_offer (
    struct service_call *call, const struct id *provider, const struct id *calendar, struct id *offer)
{
    struct key at = key_pair (TABLE_CLAIM, provider, offer);
    key_id (&at, calendar);
    while (rows_next (call->state, key_entity (TABLE_CLAIM, provider), &at)) {
        const struct id owner = rows_last_id (&at);
        if (id_equal (&owner, calendar))
            return key_read_id (key_of (&at), 1 + ID_SIZE, offer);
    }
    return false;
}

struct claim claims_of_booking (
    struct service_call *call, const struct id *provider, const struct id *calendar, const struct id *booking)
{
    const size_t mark = call->arena->used;
    struct claim found = {0};
    for (struct id offer = {{0}}; claims_next_offer (call, provider, calendar, &offer); call->arena->used = mark) {
        const struct offer_head head = offer_head_of (call, &offer);
        const struct claims row = claims_load (call, &head, calendar);
        for (size_t i = 0; i < row.count; i++)
            found = id_equal (&row.list[i].reservation, booking) ? row.list[i] : found;
    }
    return found;
}

static struct claims load_old_events (struct service_call *call, const struct key *key)
{
    struct claims claims = {.calendar = rows_last_id (key), .unit = CLAIM_ANY_UNIT};
    struct bytes stored;
    claims.count = state_get (call->state, key_of (key), &stored) ? stored.len / OLD_EVENT_BYTES : 0;
    claims.list = service_alloc (call, claims.count * sizeof *claims.list);
    meter_charge (claims.count);
    for (size_t i = 0; i < claims.count; i++) {
        const uint8_t *at = stored.data + i * OLD_EVENT_BYTES;
        claims.list[i] = (struct claim){.kind = CLAIM_TIMES, .seconds = {bytes_get_u64 (at), bytes_get_u64 (at + 8)}};
        memcpy (claims.list[i].reservation.b, at + 16, ID_SIZE);
    }
    return claims;
}

/* Visits the parts of the claim that lie outside the set. */
static void visit_outside (
    const struct claims *owner, struct claim claim, struct night_set hidden, claim_visit *visit, void *argument)
{
    const uint64_t end = claim.nights.end;
    meter_add (hidden.runs_count / 4);
    for (size_t i = 0; i < hidden.runs_count && hidden.runs[i].begin < end; i++) {
        if (hidden.runs[i].end <= claim.nights.begin)
            continue;
        claim.nights.end = hidden.runs[i].begin;
        if (claim.nights.begin < claim.nights.end)
            visit (argument, owner, &claim);
        claim.nights = (struct range){hidden.runs[i].end, end};
    }
    if (claim.nights.begin < end)
        visit (argument, owner, &claim);
}

/* A portal does not know of an event that it has dropped, and that the desk has kept. */
static bool is_known_to_reader (const struct claim *claim, const struct claim_view *view)
{
    bool is_known = claim->kind != CLAIM_TIMES;
    for (size_t i = 0; !is_known && i < view->shown.runs_count; i++)
        is_known = view->shown.runs[i].begin < claim->nights.end && claim->nights.begin < view->shown.runs[i].end;
    return is_known;
}

static void visit_row (const struct claims *row, const struct claim_view *view, claim_visit *visit, void *argument)
{
    const bool is_readers = view->reader != NULL && id_equal (view->reader, &row->calendar);
    for (const struct claim *claim = row->list; claim < row->list + row->count; claim++) {
        if ((claim->kind & view->kinds) == 0 || (is_readers && is_known_to_reader (claim, view)))
            continue;
        if (claim->kind == CLAIM_GUEST || claim->kind == CLAIM_TIMES || claim->nights.begin >= claim->nights.end)
            visit (argument, claim->in_any_unit ? &(struct claims){row->calendar, CLAIM_ANY_UNIT} : row, claim);
        else
            visit_outside (row, *claim, claim->kind == CLAIM_ECHO ? view->shown : view->closures, visit, argument);
    }
}

void claims_each (struct service_call *call, const struct offer_head *head, const struct claim_view *view,
    claim_visit *visit, void *argument)
{
    const size_t mark = call->arena->used;
    for (struct key at = {.len = 0};
         (head->features & OFFER_HAS_CLAIMS) != 0 && view->kinds != 0 &&
         rows_next (call->state, key_pair (TABLE_CLAIM, &head->provider, &head->offer), &at);
         call->arena->used = mark) {
        const struct id calendar = rows_last_id (&at);
        const struct claims row = claims_load (call, head, &calendar);
        visit_row (&row, view, visit, argument);
    }
    for (struct key at = {.len = 0}; offer_is_by_day (head) && (view->kinds & CLAIM_TIMES) != 0 &&
                                     rows_next (call->state, key_entity (TABLE_RESOURCE_EVENTS, &head->offer), &at);
         call->arena->used = mark) {
        const struct claims row = load_old_events (call, &at);
        visit_row (&row, view, visit, argument);
    }
}
