/* Queues the notifications that a joint booking and its parts owe each other. */
#include "node/services/booking/reserve/reserve_parts.h"

static void tell (struct service_call *call, const struct id *reservation, const struct id *other)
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
            tell (call, &old->reservation, &old->parts[i].reservation);
}

void reserve_parts_report (struct service_call *call, const struct reservation *part)
{
    tell (call, &part->reservation, &part->whole);
}

void reserve_parts_pass_on (struct service_call *call, const struct reservation *whole)
{
    for (size_t i = 0; whole->has_parts && i < whole->parts_count; i++)
        tell (call, &whole->reservation, &whole->parts[i].reservation);
}

void reserve_parts_tell (struct service_call *call, const struct reservation *reservation)
{
    /* Who only follows has nothing to tell; a part that is to be moved follows first. */
    uint32_t method = call->method != NULL ? call->method->number : 0;
    if (method == METHOD_NUMBER_TXN_FOLLOW)
        return;
    if (reservation->has_whole && method != METHOD_NUMBER_TXN_PREPARE)
        tell (call, &reservation->reservation, &reservation->whole);
    reserve_parts_pass_on (call, reservation);
}
