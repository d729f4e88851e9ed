/* Queues the notifications that a joint booking and its parts owe each other. */
#include "node/services/booking/reserve/reserve_parts.h"
#include "node/services/booking/reserve/reserve_joint.h"

void reserve_parts_tell_one (struct service_call *call, const struct id *reservation, const struct id *other)
{
    struct key key = key_table (TABLE_NEWS);
    key_u32 (&key, reserve_parts_shard_of (call, other));
    key_u64 (&key, call->index);
    key_id (&key, reservation);
    state_put (call->state, key_of (&key), id_bytes (other));
    call->reply->news = true;
}

void reserve_parts_leave (struct service_call *call, const struct reservation *old, const struct reservation *moved)
{
    for (size_t i = 0; i < old->parts_count; i++)
        if (reserve_parts_find (moved->parts, moved->parts_count, &old->parts[i].reservation) == NULL)
            reserve_parts_tell_one (call, &old->reservation, &old->parts[i].reservation);
}

void reserve_parts_report (struct service_call *call, const struct reservation *part)
{
    reserve_parts_tell_one (call, &part->reservation, &part->whole);
}

void reserve_parts_pass_on (struct service_call *call, const struct reservation *whole)
{
    for (size_t i = 0; whole->has_parts && i < whole->parts_count; i++)
        reserve_parts_tell_one (call, &whole->reservation, &whole->parts[i].reservation);
    for (size_t i = 0; i < whole->wanted_count && call->rules >= RULES_5; i++) {
        const struct id part = joint_waiting_part (call, whole, i);
        if (!id_is_zero (&part))
            reserve_parts_tell_one (call, &whole->reservation, &part);
    }
}

bool reserve_parts_asks_elsewhere (const struct service_call *call, const struct reservation *reservation)
{
    return call->rules >= RULES_6 && reservation->has_replaces && !reservation->has_whole &&
           reservation->state == RESERVE_STATE_HELD && !service_is_local (call, &reservation->replaces);
}

void reserve_parts_tell (struct service_call *call, const struct reservation *reservation)
{
    /* A part that only follows has nothing to tell; one that is to be moved follows first. */
    uint32_t method = call->method != NULL ? call->method->number : 0;
    if (method == METHOD_NUMBER_TXN_FOLLOW && (reservation->has_whole || call->rules < RULES_5))
        return;
    if (reservation->has_whole && method != METHOD_NUMBER_TXN_PREPARE)
        reserve_parts_tell_one (call, &reservation->reservation, &reservation->whole);
    /* If it has a part in the booking's shard, the row for that part replaces this one, and says the same. */
    if (reservation->version == 1 && reserve_parts_asks_elsewhere (call, reservation))
        reserve_parts_tell_one (call, &reservation->reservation, &reservation->replaces);
    reserve_parts_pass_on (call, reservation);
}
