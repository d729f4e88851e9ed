/* Tells returning guests apart. Bookings with the same e-mail address are one guest's, and those with different addresses
 * never are. A booking without an address goes by its telephone number. Names do not count. */
#include "node/services/accounts/contact/contact_find.h"

#include "schemas/runtime/placement_hash.h"

#define COUNTRY_CODE_MAX 999

struct guest {
    uint64_t email;     /* a hash of it in lower case, or 0 */
    uint64_t telephone; /* or 0 */
    bool is_international;
    size_t group; /* the position of one booking, the same for all of this guest */
};

static struct guest guest_of (struct service_call *call, const struct contact *contact, size_t position)
{
    const struct bytes email = contact->email, telephone = contact->telephone;
    size_t mark = call->arena->used;
    uint8_t *lower = service_alloc (call, email.len + 1);
    for (size_t i = 0; i < email.len; i++)
        lower[i] = email.data[i] >= 'A' && email.data[i] <= 'Z' ? email.data[i] | 0x20 : email.data[i];
    const struct guest guest = {
        .email = email.len > 0 ? siphash24_joined (0, 0, BYTES_LITERAL ("guest:"), bytes_of (lower, email.len)) : 0,
        .telephone = contact_find_telephone (call, telephone),
        .is_international =
            telephone.len > 2 && (memchr (telephone.data, '+', 2) != NULL || memcmp (telephone.data, "00", 2) == 0),
        .group = position};
    call->arena->used = mark;
    return guest;
}

/* +44 1632 960002 is also 01632 960002. */
static bool has_same_telephone (const struct guest *a, const struct guest *b)
{
    if (a->telephone == 0 || b->telephone == 0)
        return false;
    if (a->is_international == b->is_international)
        return a->telephone == b->telephone;
    uint64_t full = (a->is_international ? a : b)->telephone, national = (a->is_international ? b : a)->telephone,
             unit = 1;
    while (unit <= national)
        unit *= 10;
    return full % unit == national && full / unit <= COUNTRY_CODE_MAX;
}

/* The guest whose address goes with this telephone number. If there are none or several, the number stands alone. */
static size_t group_by_telephone (const struct guest *guests, size_t count, size_t own)
{
    size_t with_email = count, without = own;
    bool is_shared = false;
    for (size_t i = 0; i < count; i++) {
        if (!has_same_telephone (&guests[i], &guests[own]))
            continue;
        if (guests[i].email != 0) {
            is_shared = is_shared || (with_email < count && with_email != guests[i].group);
            with_email = guests[i].group;
        } else if (i < without) {
            without = i;
        }
    }
    return with_email < count && !is_shared ? with_email : without;
}

void contact_returning_mark (struct service_call *call, struct reservation *shown, size_t count)
{
    struct guest *guests = service_alloc (call, count * sizeof *guests);
    for (size_t i = 0; i < count; i++) {
        guests[i] = guest_of (call, &shown[i].contact, i);
        for (size_t k = 0; guests[i].email != 0 && k < i; k++)
            if (guests[k].email == guests[i].email)
                guests[i].group = guests[k].group;
        meter_charge (i);
    }
    for (size_t i = 0; i < count; i++) {
        size_t first = 0;
        if (guests[i].email == 0)
            guests[i].group = group_by_telephone (guests, count, i);
        while (guests[first].group != guests[i].group)
            first++;
        shown[i].has_same_guest = true;
        shown[i].same_guest = shown[first].reservation;
        meter_charge (4 * count);
    }
}
