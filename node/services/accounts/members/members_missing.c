/* Who has worked for a provider lately without being a member: what an owner looks through before adding the first members. */
#include "node/services/accounts/members/members.h"

#include "node/services/inventory/stock/offer.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"
#include "schemas/runtime/assert.h"

struct search {
    const struct id *provider, *owner;
    struct list_missing_members_reply reply;
    size_t looked;
};

/* Desk work says more than cooking, cooking more than delivering. */
static uint64_t wider (uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static void add (struct service_call *call, struct search *search, const struct id *who, const struct id *customer,
    uint64_t role, uint64_t at_ms)
{
    struct member member;
    struct missing_member *rows = search->reply.members;
    if (id_is_zero (who) || id_equal (who, customer) || (search->owner != NULL && id_equal (who, search->owner)))
        return;
    for (size_t i = 0; i < search->reply.members_count; i++) {
        if (!id_equal (&rows[i].member, who))
            continue;
        rows[i].role = wider (rows[i].role, role);
        rows[i].last_ms = at_ms > rows[i].last_ms ? at_ms : rows[i].last_ms;
        rows[i].times++;
        return;
    }
    size_t mark = call->arena->used;
    bool known = rights_load_member (call, search->provider, who, &member);
    call->arena->used = mark;
    if (known || search->reply.members_count == LIST_MISSING_MEMBERS_REPLY_MEMBERS_COUNT_MAX)
        return;
    rows[search->reply.members_count++] =
        (struct missing_member){.member = *who, .role = role, .last_ms = at_ms, .times = 1};
}

static enum service_row order_row (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    struct key key = key_entity (TABLE_ORDER, id);
    struct order order;
    if (search->looked++ == MEMBERS_LOOKED_MAX)
        return SERVICE_ROW_FULL;
    if (!service_load (call, &key, &order_type, &order)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    for (size_t i = 0; i < order.history_count; i++) {
        const struct order_history *event = &order.history[i];
        uint64_t role = event->state == ORDER_STATE_PLACED                              ? MEMBER_ROLE_STAFF
                        : order.has_courier && id_equal (&event->actor, &order.courier) ? MEMBER_ROLE_COURIER
                                                                                        : MEMBER_ROLE_KITCHEN;
        add (call, search, &event->actor, &order.customer, role, event->at_ms);
    }
    return SERVICE_ROW_SKIPPED;
}

/* In a booking of several providers the others' people have worked for those. */
static bool is_whole (struct service_call *call, const struct reservation *reservation, const struct id *provider)
{
    struct offer_head head;
    for (size_t i = 0; i < reservation->items_count; i++)
        if (!offer_head_load (call, &reservation->items[i].offer, &head) || !id_equal (&head.provider, provider))
            return false;
    return true;
}

static enum service_row reservation_row (struct service_call *call, void *argument, const struct id *id)
{
    struct search *search = argument;
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct reservation reservation;
    if (search->looked++ == MEMBERS_LOOKED_MAX)
        return SERVICE_ROW_FULL;
    if (!service_load (call, &key, &reservation_type, &reservation)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    for (size_t i = 0; i < reservation.history_count && is_whole (call, &reservation, search->provider); i++)
        add (call, search, &reservation.history[i].actor, &reservation.customer, MEMBER_ROLE_STAFF,
            reservation.history[i].at_ms);
    return SERVICE_ROW_SKIPPED;
}

void members_missing_read (struct service_call *call)
{
    const struct list_members_request *request = call->request;
    struct key key = key_entity (TABLE_PROVIDER, &request->provider);
    struct provider provider;
    if (!rights_may (call, &request->provider, RIGHT_MANAGE)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators see who has worked for it; ask one of them", "provider");
        return;
    }
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return;
    }
    struct search search = {.provider = &request->provider, .owner = provider.has_owner ? &provider.owner : NULL};
    search.reply.members =
        service_alloc (call, LIST_MISSING_MEMBERS_REPLY_MEMBERS_COUNT_MAX * sizeof *search.reply.members);
    const struct service_page all = {.limit = PAGE_SIZE_MAX};
    key = key_entity (TABLE_PROVIDER_ORDER, &request->provider);
    (void) service_list (call, &all, &key, true, order_row, &search);
    search.looked = 0;
    key = key_entity (TABLE_PROVIDER_RESERVATION, &request->provider);
    (void) service_list (call, &all, &key, true, reservation_row, &search);
    if (!call->damaged)
        service_reply_ok (call, &list_missing_members_reply_type, &search.reply);
}
