/* auth.Erase: a step through what a shard keeps about a person. */
#include "node/services/accounts/person/person.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_retention.h"
#include "node/services/base/rights.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/messaging/events/events.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/person.h"
#include "schemas/runtime/assert.h"

enum stage { STAGE_RESERVATIONS, STAGE_ORDERS, STAGE_CONVERSATIONS, STAGE_MEMBERSHIPS, STAGE_EVENTS, STAGES };

struct erasing {
    struct id person;
    struct person_place place;
    uint64_t emptied;
    bool own; /* the person asks, so what a business still needs is kept */
    uint64_t kept;
    struct id ids[PERSON_STEP_ROWS_MAX];
    size_t count;
};

static bool keeps (struct service_call *call, struct erasing *erasing, struct folio_booking booking, uint64_t end_ms)
{
    bool is_needed = erasing->own && (end_ms > call->time_ms || person_is_debtor (call, booking));
    erasing->kept += is_needed;
    return is_needed;
}

static void empty_reservation (struct service_call *call, struct erasing *erasing, const struct id *id)
{
    struct key key = key_entity (TABLE_RESERVATION, id);
    struct reservation row;
    if (!service_load (call, &key, &reservation_type, &row)) {
        service_damage (call);
        return;
    }
    if (keeps (call, erasing, (struct folio_booking){.reservation = &row},
            contact_retention_reservation_end (call, &row, NULL)) ||
        !contact_forget_reservation (call, &row))
        return;
    erasing->emptied++;
    reserve_lookup_store (call, &row);
}

static void empty_order (struct service_call *call, struct erasing *erasing, const struct id *id)
{
    struct key key = key_entity (TABLE_ORDER, id);
    struct order row;
    if (!service_load (call, &key, &order_type, &row)) {
        service_damage (call);
        return;
    }
    if (keeps (call, erasing, (struct folio_booking){.order = &row}, contact_retention_order_end (&row)))
        return;
    erasing->emptied += contact_forget_order (call, &row);
    service_store (call, &key, &order_type, &row);
}

/* His messages become empty ones, so that the numbers go on. True when all are. */
static bool empty_messages (struct service_call *call, struct erasing *erasing, const struct conversation *conversation)
{
    uint64_t number = erasing->place.number > conversation->first ? erasing->place.number : conversation->first;
    for (size_t looked = 0; number <= conversation->last; number++, looked++) {
        struct key key = message_key (&conversation->conversation, number);
        size_t mark = call->arena->used;
        struct message message;
        erasing->place.number = number;
        if (looked == PERSON_STEP_TEXTS_MAX)
            return false;
        if (!service_load (call, &key, &message_type, &message)) {
            service_damage (call);
            return false;
        }
        if (id_equal (&message.from, &erasing->person) && contact_clear_personal (&message_type, &message)) {
            service_store (call, &key, &message_type, &message);
            erasing->emptied++;
        }
        call->arena->used = mark;
    }
    erasing->place.number = 0;
    return true;
}

/* True when the conversation is done. */
static bool empty_conversation (struct service_call *call, struct erasing *erasing, const struct id *id)
{
    struct key key = key_entity (TABLE_CONVERSATION, id), row = key_pair (TABLE_TALKER, id, &erasing->person);
    struct conversation conversation;
    struct talker talker;
    if (!service_load (call, &key, &conversation_type, &conversation) ||
        !service_load (call, &row, &talker_type, &talker)) {
        service_damage (call);
        return false;
    }
    if (id_equal (&conversation.started_by, &erasing->person) && !conversation.has_provider)
        erasing->emptied += contact_clear_personal (&conversation_type, &conversation);
    conversation.people -= !talker.left;
    service_store (call, &key, &conversation_type, &conversation);
    erasing->emptied += contact_clear_personal (&talker_type, &talker);
    talker.has_left = talker.left = true;
    service_store (call, &row, &talker_type, &talker);
    return empty_messages (call, erasing, &conversation);
}

/* An owner stays one until the provider has another: somebody has to be asked about its bookings. */
static void end_membership (struct service_call *call, struct erasing *erasing, const struct id *id)
{
    struct key key = key_entity (TABLE_PROVIDER, id), row = key_pair (TABLE_MEMBER, id, &erasing->person);
    struct provider provider;
    struct member member;
    struct key groups = key_pair (TABLE_GROUP_CUSTOMER, id, &erasing->person);
    if (service_exists (call, &groups)) {
        service_remove (call, &groups);
        erasing->emptied++;
    }
    struct key actor = key_pair (TABLE_CHANGE_ACTOR, id, &erasing->person);
    if (service_exists (call, &actor))
        service_remove (call, &actor);
    if (!rights_load_member (call, id, &erasing->person, &member))
        return;
    if (!service_load (call, &key, &provider_type, &provider)) {
        service_damage (call);
        return;
    }
    erasing->emptied++;
    if (provider.has_owner && id_equal (&provider.owner, &erasing->person)) {
        erasing->kept += erasing->own;
        (void) contact_clear_personal (&member_type, &member);
        service_store (call, &row, &member_type, &member);
        return;
    }
    service_remove (call, &row);
    provider.members--;
    service_store (call, &key, &provider_type, &provider);
}

static enum service_row gather_row (struct service_call *call, void *argument, const struct id *id)
{
    struct erasing *erasing = argument;
    (void) call;
    if (erasing->count == PERSON_STEP_ROWS_MAX)
        return SERVICE_ROW_FULL;
    erasing->ids[erasing->count++] = *id;
    return SERVICE_ROW_TAKEN;
}

/* Works through the next rows of a table. True when it is done with the table. */
static bool erase_rows (struct service_call *call, struct erasing *erasing)
{
    static const enum table tables[] = {[STAGE_RESERVATIONS] = TABLE_CUSTOMER_RESERVATION,
        [STAGE_ORDERS] = TABLE_CUSTOMER_ORDER,
        [STAGE_CONVERSATIONS] = TABLE_PERSON_CONVERSATION,
        [STAGE_MEMBERSHIPS] = TABLE_PROVIDER};
    enum stage stage = (enum stage) erasing->place.stage;
    struct key prefix =
        stage == STAGE_MEMBERSHIPS ? key_table (tables[stage]) : key_entity (tables[stage], &erasing->person);
    struct id after = erasing->place.after;
    struct service_page page = {
        .limit = PAGE_SIZE_MAX, .cursor = erasing->place.started ? id_bytes (&after) : (struct bytes){0}};
    bool whole = service_list (call, &page, &prefix, false, gather_row, erasing).len == 0;
    for (size_t i = 0; i < erasing->count && !call->damaged; i++) {
        const struct id *id = &erasing->ids[i];
        size_t mark = call->arena->used;
        bool done = true;
        if (stage == STAGE_RESERVATIONS)
            empty_reservation (call, erasing, id);
        else if (stage == STAGE_ORDERS)
            empty_order (call, erasing, id);
        else if (stage == STAGE_CONVERSATIONS)
            done = empty_conversation (call, erasing, id);
        else
            end_membership (call, erasing, id);
        call->arena->used = mark;
        if (!done)
            return false;
        erasing->place.started = true;
        erasing->place.after = *id;
        if (stage == STAGE_CONVERSATIONS && i + 1 < erasing->count)
            return false; /* each may have a thousand messages */
    }
    return whole;
}

void person_erase_apply (struct service_call *call)
{
    const struct erase_request *request = call->request;
    struct erasing *erasing = service_zero (call, sizeof *erasing);
    erasing->person = request->person;
    erasing->own = call->principal.kind == PRINCIPAL_KIND_USER && id_equal (&request->person, &call->principal.id) &&
                   (call->principal.roles & ROLE_ADMIN) == 0;
    if (!erasing->own &&
        !auth_is_admin (call, "only an administrator erases what is kept about somebody else; ask one"))
        return;
    if (!person_place_read (request->has_cursor ? request->cursor : (struct bytes){0}, &erasing->place) ||
        erasing->place.stage >= STAGES) {
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, "BAD_CURSOR", "no reply gave this cursor; begin without one", "cursor");
        return;
    }
    /* People do not remove themselves from the record of who changed what. A browser asks every shard, so it gets no empty steps. */
    uint8_t stages = erasing->own ? STAGE_EVENTS : STAGES;
    for (bool more = true; more && erasing->place.stage < stages;) {
        bool done = erasing->place.stage == STAGE_EVENTS
                        ? events_forget (call, &erasing->person, &erasing->place.number, &erasing->emptied)
                        : erase_rows (call, erasing);
        if (call->damaged)
            return;
        if (done)
            erasing->place = (struct person_place){.stage = (uint8_t) (erasing->place.stage + 1)};
        more = done && erasing->own && erasing->count == 0;
    }
    struct erase_reply reply = {.emptied = erasing->emptied,
        .has_cursor = erasing->place.stage<stages, .has_kept = erasing->kept> 0,
        .kept = erasing->kept,
        .next = id_make (0, call->config->shard, 0)};
    reply.has_next = !reply.has_cursor && call->config->shard < call->config->shard_count;
    if (reply.has_cursor)
        reply.cursor = person_place_write (call, &erasing->place);
    service_reply_ok (call, &erase_reply_type, &reply);
}
