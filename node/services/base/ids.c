#include "node/services/base/ids.h"
#include "schemas/runtime/placement_hash.h"

static const struct {
    const char *name;
    enum table table;
} kinds[ID_KINDS] = {
    [ID_KIND_USER] = {"user", TABLE_USER_ID},
    [ID_KIND_PROVIDER] = {"provider", TABLE_PROVIDER},
    [ID_KIND_OFFER] = {"offer", TABLE_OFFER_HEAD},
    [ID_KIND_RESERVATION] = {"reservation", TABLE_RESERVATION},
    [ID_KIND_ORDER] = {"order", TABLE_ORDER},
    [ID_KIND_PAYMENT] = {"payment", TABLE_PAYMENT},
    [ID_KIND_CONVERSATION] = {"conversation", TABLE_CONVERSATION},
    [ID_KIND_HOOK] = {"hook", TABLE_HOOK},
    [ID_KIND_CALENDAR] = {"calendar", TABLE_CALENDAR},
};

const char *ids_kind_name (enum id_kind kind)
{
    return kinds[kind].name;
}

enum table ids_kind_table (enum id_kind kind)
{
    return kinds[kind].table;
}

static bool has_row (struct service_call *call, enum table table, const struct id *id)
{
    struct key key = key_entity (table, id);
    return service_exists (call, &key);
}

static bool names (struct service_call *call, const struct id *id, enum id_kind kind)
{
    bool booking = kind == ID_KIND_RESERVATION || kind == ID_KIND_ORDER;
    if ((kind == ID_KIND_PROVIDER && PLANTED (ID_OF_PROVIDER_TAKEN)) || (booking && PLANTED (ID_OF_BOOKING_TAKEN)))
        return false;
    return has_row (call, kinds[kind].table, id) || (kind == ID_KIND_RESERVATION && has_row (call, TABLE_PREPARED, id));
}

bool ids_is_free (struct service_call *call, const struct id *id, enum id_kind kind)
{
    for (enum id_kind other = 0; other < ID_KINDS; other++)
        if (other != kind && names (call, id, other))
            return false;
    return kind == ID_KIND_USER || !has_row (call, TABLE_DELETED, id);
}

bool ids_claim (struct service_call *call, const struct id *id, enum id_kind kind)
{
    if (ids_is_free (call, id, kind))
        return true;
    service_refuse_field (
        call, STATUS_ALREADY_EXISTS, "EXISTS", "something else has this id already; make a new id", kinds[kind].name);
    return false;
}

bool ids_check_customer (struct service_call *call, const struct id *customer, const struct id *booking)
{
    bool own = id_equal (customer, booking);
    if (id_equal (customer, &call->principal.id) ||
        (!own && (!service_is_local (call, customer) || ids_is_free (call, customer, ID_KIND_USER))))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_ID",
        "this is not the id of a person; name a customer, or leave the field out", "customer");
    return false;
}

unsigned ids_kinds (struct service_call *call, const struct id *id)
{
    unsigned found = 0;
    for (enum id_kind kind = 0; kind < ID_KINDS; kind++)
        if (names (call, id, kind))
            found |= 1U << kind;
    return found;
}

bool ids_is_shared (struct service_call *call, const struct id *id)
{
    unsigned found = ids_kinds (call, id);
    return (found & (found - 1)) != 0;
}
