#include "node/services/accounts/contact/contact_guests.h"

#include "node/services/base/item.h"
#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/person.h"

#define LISTS_MAX EXPORT_ROW_GUEST_LISTS_COUNT_MAX

struct keepers {
    struct id providers[LISTS_MAX];
    size_t count;
};

static bool add_keeper (void *argument, struct bytes key, struct bytes value)
{
    struct keepers *keepers = argument;
    (void) value;
    keepers->count += key_read_id (key, 1 + ID_SIZE, &keepers->providers[keepers->count]);
    return keepers->count < LISTS_MAX;
}

static struct keepers keepers_of (struct service_call *call, const struct id *reservation)
{
    struct keepers keepers = {.count = 0};
    struct key from = key_entity (TABLE_GUEST_LIST, reservation), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, add_keeper, &keepers);
    return keepers;
}

struct guest_list contact_guests_load (
    struct service_call *call, const struct id *reservation, const struct id *provider)
{
    struct key key = key_pair (TABLE_GUEST_LIST, reservation, provider);
    struct guest_list list;
    return service_load (call, &key, &guest_list_type, &list) ? list : (struct guest_list){0};
}

size_t contact_guests_load_all (struct service_call *call, const struct id *reservation, struct guest_list **lists)
{
    const struct keepers keepers = keepers_of (call, reservation);
    *lists = service_alloc (call, keepers.count * sizeof **lists);
    for (size_t i = 0; i < keepers.count; i++)
        (*lists)[i] = contact_guests_load (call, reservation, &keepers.providers[i]);
    return keepers.count;
}

/* Whether each character lies between those of `low` and `high`. The schema has checked the length. */
static bool has_form (struct bytes text, const char *low, const char *high)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < (uint8_t) low[i] || text.data[i] > (uint8_t) high[i])
            return false;
    return true;
}

static const char *problem_of (
    const struct reservation *reservation, uint32_t items, const struct registered_guest *guest)
{
    if (!has_form (guest->country, "AA", "ZZ") || !has_form (guest->nationality, "AA", "ZZ"))
        return "a country is two capital letters of ISO 3166, such as DE; correct it";
    if (!has_form (guest->born, "1000-00-00", "2999-19-39"))
        return "this is not a date of birth; write it like 1965-03-27";
    if (guest->has_item &&
        guest->item != reserve_item_number (reservation->items, contact_guests_item (reservation, items, guest)))
        return "the booking has no item of yours with that number; read it again, and correct the number";
    return NULL;
}

bool contact_guests_check (struct service_call *call, const struct reservation *reservation, const struct id *party,
    const struct guest_list *list)
{
    struct key key = key_pair (TABLE_GUEST_LIST, &reservation->reservation, party);
    const char *problem = NULL;
    uint32_t items = 0;
    for (size_t i = 0; i < reservation->items_count; i++) {
        struct offer_head head = offer_head_of (call, &reservation->items[i].offer);
        items |= (uint32_t) id_equal (&head.provider, party) << i;
    }
    if (items == 0) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff register guests; tell them who is coming", "guests");
        return false;
    }
    if (!service_exists (call, &key) && keepers_of (call, &reservation->reservation).count == LISTS_MAX)
        problem = "at most four providers of a booking keep a guest list; make a booking of your own";
    for (size_t i = 0; i < list->guests_count && problem == NULL; i++)
        problem = problem_of (reservation, items, &list->guests[i]);
    if (problem != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_GUESTS", problem, "guests");
    return problem == NULL;
}

void contact_guests_store (
    struct service_call *call, const struct id *reservation, const struct id *provider, const struct guest_list *list)
{
    struct key key = key_pair (TABLE_GUEST_LIST, reservation, provider);
    if (list->guests_count > 0)
        service_store (call, &key, &guest_list_type, list);
    else if (service_exists (call, &key))
        service_remove (call, &key);
}

size_t contact_guests_item (const struct reservation *reservation, uint32_t items, const struct registered_guest *guest)
{
    for (size_t i = 0; i < reservation->items_count; i++)
        if (reserve_has_item (items, i) && reserve_item_number (reservation->items, i) == guest->item)
            return i;
    return (size_t) __builtin_ctz (items);
}

struct guest_list contact_guests_countries (
    struct service_call *call, const struct id *reservation, const struct id *provider)
{
    struct key key = key_pair (TABLE_GUEST_COUNTRIES, reservation, provider);
    struct guest_list list = contact_guests_load (call, reservation, provider);
    return list.guests_count > 0 || service_load (call, &key, &guest_list_type, &list) ? list : (struct guest_list){0};
}

static void keep_countries (struct service_call *call, const struct id *reservation, const struct id *provider)
{
    size_t mark = call->arena->used;
    struct key key = key_pair (TABLE_GUEST_COUNTRIES, reservation, provider);
    struct guest_list list = contact_guests_load (call, reservation, provider);
    list.guests = service_clone (call, list.guests, list.guests_count, 0, sizeof *list.guests);
    for (size_t i = 0; i < list.guests_count; i++) {
        const struct registered_guest guest = list.guests[i];
        list.guests[i] = (struct registered_guest){.name = BYTES_LITERAL ("Erased"),
            .has_item = guest.has_item,
            .item = guest.item,
            .has_country = guest.has_country,
            .country = guest.country};
    }
    if (list.guests_count > 0)
        service_store (call, &key, &guest_list_type, &list);
    call->arena->used = mark;
}

bool contact_guests_exist (struct service_call *call, const struct id *reservation, const struct id *provider)
{
    const struct key key = key_pair (TABLE_GUEST_LIST, reservation, provider);
    return service_exists (call, &key);
}

bool contact_guests_forget (struct service_call *call, const struct id *reservation, const struct id *provider)
{
    const struct keepers keepers = keepers_of (call, reservation);
    for (size_t i = 0; i < keepers.count; i++) {
        if (provider != NULL && !id_equal (provider, &keepers.providers[i]))
            continue;
        keep_countries (call, reservation, &keepers.providers[i]);
        contact_guests_store (call, reservation, &keepers.providers[i], &(struct guest_list){0});
    }
    return keepers.count > 0;
}
