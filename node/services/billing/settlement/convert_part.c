/* Goodwill that earlier releases kept for parts in other shards than their booking.
 *
 * A provider who leaves a booking and returns gets a new part, and with it a new bill. What the earlier parts were refunded
 * beyond what they owe counts for the new one. It stays in their bills until the first payment stores the new bill.
 */
#include "node/services/billing/settlement/convert.h"

#include "node/services/booking/stay/stay_upgrade.h"

#define ID_TIME_BYTES 6
#define CANDIDATES_MAX 64

/* All parts of a booking have the time of its id (txn_leader.c), so they lie together among their customer's reservations. */
struct candidates {
    struct id ids[CANDIDATES_MAX];
    size_t count;
};

static bool candidate_visit (void *argument, struct bytes key, struct bytes value)
{
    struct candidates *candidates = argument;
    (void) value;
    if (key_read_id (key, 1 + ID_SIZE, &candidates->ids[candidates->count]))
        candidates->count++;
    return candidates->count < CANDIDATES_MAX;
}

static void find_candidates (struct service_call *call, const struct reservation *part, struct candidates *candidates)
{
    candidates->count = 0;
    if (!part->has_whole)
        return;
    struct key from = key_entity (TABLE_CUSTOMER_RESERVATION, &part->customer);
    key_bytes (&from, bytes_of (part->reservation.b, ID_TIME_BYTES));
    struct key to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, candidate_visit, candidates);
}

/* True when the id names another part of the same booking that has ended, in the same currency. */
static bool load_former (
    struct service_call *call, const struct reservation *part, const struct id *id, struct reservation *former)
{
    return !id_equal (id, &part->reservation) && reserve_load (call, id, former) && former->has_whole &&
           id_equal (&former->whole, &part->whole) && former->state >= RESERVE_STATE_RELEASED &&
           bytes_equal (former->currency, part->currency);
}

static uint64_t unused (const struct bill *bill)
{
    return bill->given_minor > bill->owed_minor ? bill->given_minor - bill->owed_minor : 0;
}

uint64_t convert_part_goodwill (struct service_call *call, const struct reservation *part, const struct bill *bill)
{
    struct candidates candidates;
    uint64_t left = 0, fees = 0; /* fees that have no stored bill use it first */
    size_t mark = call->arena->used;
    find_candidates (call, part, &candidates);
    for (size_t i = 0; i < candidates.count; i++, call->arena->used = mark) {
        struct reservation former;
        struct bills bills;
        if (!load_former (call, part, &candidates.ids[i], &former))
            continue;
        const struct bill *stored =
            bills_load (call, &former.reservation, &bills) ? bill_of (&bills, &bill->provider) : NULL;
        if (stored != NULL)
            left += unused (stored);
        else
            fees += fee_of (&former, &bill->provider);
    }
    left = left > fees ? left - fees : 0;
    uint64_t most = part->state >= RESERVE_STATE_RELEASED ? bill->owed_minor : MINOR_UNITS_MAX;
    return left < most ? left : most;
}

void convert_part_inherit (struct settlement *settlement, uint64_t given_minor)
{
    struct service_call *call = settlement->call;
    const struct account_state *account = &settlement->account;
    const struct reservation *part = settlement->booking.reservation;
    const struct bill *bill = &account->bill;
    struct amount_split split = amount_split_of (given_minor, account_sum (account, ACCOUNT_SOLD, account_due));
    for (size_t i = 0; i < account->lines_count; i++)
        account->lines[i]->allowed[0] += amount_split_next (&split, account_due (account->lines[i]));
    struct candidates candidates;
    uint64_t wanted = given_minor;
    size_t mark = call->arena->used;
    find_candidates (call, part, &candidates);
    for (size_t i = 0; i < candidates.count && wanted > 0; i++, call->arena->used = mark) {
        struct reservation former;
        struct bills bills;
        if (!load_former (call, part, &candidates.ids[i], &former) || !bills_load (call, &former.reservation, &bills))
            continue;
        struct bill *stored = bill_of (&bills, &bill->provider);
        if (stored == NULL || unused (stored) == 0)
            continue;
        uint64_t taken = unused (stored) < wanted ? unused (stored) : wanted;
        stored->given_minor -= taken;
        wanted -= taken;
        bills_store (call, &bills);
    }
}
