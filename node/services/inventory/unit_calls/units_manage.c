/* units.Add, Update, Remove and Clean. */
#include "node/services/inventory/unit_calls/unit_calls.h"

#include "node/services/base/rows.h"
#include "node/services/booking/reserve/hold.h"
#include "node/services/catalog/catalog.h"
#include "node/services/inventory/gate/inventory.h"
#include "node/services/inventory/units/load.h"
#include "node/services/inventory/units/resource.h"
#include "node/services/inventory/stock/calendar.h"

#define UNASSIGNED_COUNTED_MAX 100000

/* ---- checks */

/* A name appears in paths, in lists with commas and on terminals. */
static bool check_name (struct service_call *call, struct bytes name, const char *field)
{
    bool valid = name.data[0] != ' ' && name.data[0] != '.' && name.data[name.len - 1] != ' ';
    for (size_t i = 0; i < name.len; i++)
        valid = valid && name.data[i] >= ' ' && name.data[i] != 0x7f && name.data[i] != '/' && name.data[i] != ',';
    if (!valid)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
            "a unit's name has no comma, slash or control character, no leading dot and no space at either end; "
            "correct it",
            field);
    return valid;
}

static bool check_size (struct service_call *call, const struct unit *unit, const char *field)
{
    if (unit->most_people == 0 || unit->least_people <= unit->most_people)
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
        "a unit's least number of guests is above its most; correct one of them", field);
    return false;
}

static bool refuse_name_in_use (struct service_call *call, struct bytes name, const char *field)
{
    char text[UNIT_NAME_LEN_MAX + 1] = "";
    memcpy (text, name.data, name.len);
    service_refuse_field (call, STATUS_ALREADY_EXISTS, "EXISTS",
        service_text (
            call, "the provider would have two units named ", text, "; choose another name", NULL, NULL, NULL),
        field);
    return false;
}

static bool check_name_is_free (
    struct service_call *call, const struct id *provider, struct bytes name, const char *field)
{
    struct key key = units_name_key (provider, name);
    return !service_exists (call, &key) || refuse_name_in_use (call, name, field);
}

/* Zero and empty mean the same as absent, and are stored so. */
static void normalise (struct unit *unit)
{
    unit->has_area = unit->area.len > 0;
    unit->has_least_people = unit->least_people > 0;
    unit->has_most_people = unit->most_people > 0;
    unit->has_walk_in = unit->walk_in;
}

static void put_name (struct service_call *call, const struct id *provider, const struct unit *unit, uint32_t number)
{
    uint8_t packed[UNITS_NAME_BYTES];
    struct key key = units_name_key (provider, unit->name);
    state_put (call->state, key_of (&key), units_name_pack (&unit->offer, number, packed));
}

static void remove_name (struct service_call *call, const struct id *provider, struct bytes name)
{
    struct key key = units_name_key (provider, name);
    service_remove (call, &key);
}

/* ---- the offer's number of units */

struct resizing {
    bool is_taken;      /* set before it is planned: another offer takes the unit that goes */
    struct offer offer; /* as it will be */
    struct offer_head head;
    struct counter_resize counters;
};

/* The first units set the capacity, and later ones move it. Without units, the offer keeps its last capacity, unless
 * another offer takes the last unit, which is then no longer its to sell. */
static bool plan_resize (struct service_call *call, const struct id *id, int64_t added, struct resizing *resizing)
{
    struct offer *offer = &resizing->offer;
    struct counter_shortage shortage;
    if (!catalog_offer_load (call, id, offer)) {
        service_damage (call); /* a head stands for an offer */
        return false;
    }
    uint64_t units = (uint64_t) ((int64_t) offer->units + added), before = offer->capacity;
    uint64_t capacity = offer->units == 0 ? units : added > 0 ? before + (uint64_t) added : before;
    offer->capacity = units == 0 || capacity < units ? capacity : units;
    if (units == 0 && resizing->is_taken && !PLANTED (THING_LAST_ROOM_FREED))
        offer->capacity = 0;
    offer->has_units = true;
    offer->units = units;
    offer_head_make (offer, &resizing->head);
    resizing->counters = (struct counter_resize){.head = &resizing->head,
        .units = units > 0 ? (uint32_t) units : UINT32_MAX,
        .old_capacity = (uint32_t) before,
        .past_before = units_past_before (call, &resizing->head)};
    if (counter_resize_fits (call, &resizing->counters, &shortage) &&
        (offer->capacity > before || load_capacity_fits (call, &resizing->head, (struct range){0}, 0, &shortage)))
        return true;
    struct refusal refusal = {.has_offer = true,
        .offer = *id,
        .has_bucket = true,
        .bucket = shortage.bucket,
        .has_limit = true,
        .limit = shortage.limit};
    catalog_refuse_sold (call, "BELOW_COMMITTED",
        added > 0 ? "more is already booked than these units can hold; add all of the offer's units in one call"
                  : "the remaining units cannot hold what is booked; move or cancel a booking first",
        refusal, NULL);
    return false;
}

static void commit_resize (struct service_call *call, struct resizing *resizing)
{
    counter_resize_commit (call, &resizing->counters);
    catalog_offer_touch (call, &resizing->offer);
    catalog_offer_store (call, &resizing->offer);
}

static void answer_change (
    struct service_call *call, const struct resizing *resizing, size_t pending, const char *warning)
{
    struct units_change_reply reply = {
        .offer = resizing->offer.offer, .units = resizing->offer.units, .has_pending = pending > 0, .pending = pending};
    struct key cursor = {.len = 0};
    struct units_occupant stay;
    reply.has_warning = warning != NULL && call->rules >= RULES_6;
    reply.warning = bytes_text (warning != NULL ? warning : "");
    while (reply.unassigned < UNASSIGNED_COUNTED_MAX &&
           units_unassigned_next (call, &reply.offer, resizing->counters.past_before, &cursor, &stay))
        reply.unassigned++;
    service_reply_ok (call, &units_change_reply_type, &reply);
}

/* ---- Add */

static struct unit make_unit (const struct id *offer, const struct new_unit *given)
{
    struct unit unit = {.name = given->name,
        .offer = *offer,
        .area = given->area,
        .least_people = given->least_people,
        .most_people = given->most_people,
        .walk_in = given->walk_in};
    normalise (&unit);
    return unit;
}

/* False after refusing; see resources_need_units. */
static bool check_not_quota (struct service_call *call, const struct offer_head *head)
{
    const struct units_add_request *request = call->request;
    struct resource_users users;
    resource_users_load (call, &head->provider, &users);
    const struct resource_use own = resource_use_of (&users, &head->offer);
    bool needed = resource_use_separates (&own) ||
                  (call->rules < RULES_5 && resource_needs_unit (head) && !units_offer_has_some (call, head));
    for (size_t i = 0; i < request->units_count; i++)
        for (size_t k = 0; k < users.users_count && !needed; k++)
            needed = resource_use_names (&users.users[k].use, request->units[i].name);
    const struct offer_head host = taken_host (call, head);
    if (!id_equal (&host.offer, &head->offer) && resource_needs_unit (&host) && !counter_is_idle (call, &head->offer)) {
        catalog_refuse_sold (call, "IN_USE",
            "this offer's bookings have units of its quota; add the units to that quota, or to a new offer",
            (struct refusal){.has_offer = true, .offer = head->offer}, NULL);
        return false;
    }
    bool leaves_host =
        !id_equal (&host.offer, &head->offer) && resources_need_units (resources_open (call, &host, NULL));
    if (!leaves_host &&
        (!needed || !taken_without_units (call, taken_quota_links (call, &head->provider), &head->offer)))
        return true;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT", RESOURCE_QUOTA_UNITS_PROBLEM, "units");
    return false;
}

static bool check_new_units (
    struct service_call *call, const struct offer_head *head, const struct units_layout *layout)
{
    const struct units_add_request *request = call->request;
    if (head->kind == OFFER_KIND_DISH || head->kind == OFFER_KIND_QUOTA) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_UNIT",
            "dishes and quotas have no named units; choose an offer of rooms, tables or the like", "offer");
        return false;
    }
    if (layout->count + request->units_count > UNITS_MAX) {
        struct refusal refusal = {
            .has_field = true, .field = BYTES_LITERAL ("units"), .has_limit = true, .limit = UNITS_MAX};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_UNITS",
            "an offer can have at most 1,000 units, including removed ones; add these to another offer", &refusal);
        return false;
    }
    for (size_t i = 0; i < request->units_count; i++) {
        struct unit unit = make_unit (&head->offer, &request->units[i]);
        if (!check_name (call, unit.name, "units") || !check_size (call, &unit, "units") ||
            !check_name_is_free (call, &head->provider, unit.name, "units"))
            return false;
        for (size_t k = 0; k < i; k++)
            if (bytes_equal (request->units[k].name, unit.name))
                return refuse_name_in_use (call, unit.name, "units");
    }
    return true;
}

static void see_claim (void *argument, const struct claims *owner, const struct claim *claim)
{
    (void) owner;
    (void) claim;
    *(bool *) argument = true;
}

/* The first names can reveal that another offer has sold the room of a portal's guest. */
static const char *warn_of_claims (struct service_call *call, const struct offer_head *head)
{
    const struct units_add_request *request = call->request;
    bool has_guest = false;
    if (!units_offer_has_some (call, head))
        claims_each (call, head, &(struct claim_view){.kinds = CLAIMS_OF_GUESTS}, see_claim, &has_guest);
    for (size_t i = 0; has_guest && i < request->units_count; i++)
        if (resource_is_named (call, &head->provider, request->units[i].name))
            return "another offer takes these units, and a portal has guests without a booking here; check that they "
                   "still have a room";
    return NULL;
}

void units_add_apply (struct service_call *call)
{
    const struct units_add_request *request = call->request;
    struct units_adoption adoption = {0};
    struct units_layout layout;
    struct resizing resizing = {0};
    struct offer_head head;
    if (!unit_calls_open_offer (call, &request->offer, RIGHT_MANAGE, &head))
        return;
    units_layout_load (call, &head.offer, request->units_count, &layout);
    if (!check_new_units (call, &head, &layout) || !check_not_quota (call, &head) ||
        !plan_resize (call, &head.offer, (int64_t) request->units_count, &resizing))
        return;
    const char *warning = warn_of_claims (call, &head);
    if (layout.since_ms == UINT64_MAX) {
        bool idle = counter_is_idle (call, &head.offer);
        layout.since_ms = !idle && calendar_has_past (call, &head) ? call->time_ms : 0;
        if (!idle && !units_adoption_plan (call, &head, layout.since_ms, &adoption))
            return;
    }
    for (size_t i = 0; i < request->units_count; i++) {
        struct unit unit = make_unit (&head.offer, &request->units[i]);
        units_store (call, (uint32_t) layout.count, &unit);
        put_name (call, &head.provider, &unit, (uint32_t) layout.count);
        layout.specs[layout.count++] = units_spec_of (&unit);
    }
    units_layout_store (call, &head.offer, &layout);
    commit_resize (call, &resizing);
    (void) inventory_move (call, &(struct inventory_change){.set_up = &head.provider, .frees_units = true});
    answer_change (call, &resizing, units_adoption_commit (call, &head.provider, &adoption), warning);
}

/* ---- Update */

/* False after refusing. Offers take a unit by its name. */
static bool check_not_taken (struct service_call *call, const struct units_update_request *request)
{
    if (!resource_is_named (call, &request->provider, request->unit) &&
        !resource_is_named (call, &request->provider, request->name))
        return true;
    service_refuse_field (call, STATUS_FAILED_PRECONDITION, "IN_USE",
        "an offer takes a resource of the old or the new name; remove it from that offer first", "name");
    return false;
}

void units_update_apply (struct service_call *call)
{
    const struct units_update_request *request = call->request;
    struct units_update_reply reply;
    struct unit *unit = &reply.unit;
    struct units_layout layout;
    struct offer_head head;
    uint32_t number;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_MANAGE) ||
        !unit_calls_find (call, &request->provider, request->unit, "unit", unit, &number))
        return;
    bool renames = request->has_name && !bytes_equal (request->name, unit->name);
    unit->name = renames ? request->name : unit->name;
    unit->area = request->has_area ? request->area : unit->area;
    unit->least_people = request->has_least_people ? request->least_people : unit->least_people;
    unit->most_people = request->has_most_people ? request->most_people : unit->most_people;
    unit->walk_in = request->has_walk_in ? request->walk_in : unit->walk_in;
    normalise (unit);
    if (!check_size (call, unit, "least_people") ||
        (renames && (!check_name (call, unit->name, "name") || !check_not_taken (call, request) ||
                        !check_name_is_free (call, &request->provider, unit->name, "name"))))
        return;
    units_layout_load (call, &unit->offer, 0, &layout);
    if (number >= layout.count || !offer_head_load (call, &unit->offer, &head)) {
        service_damage (call);
        return;
    }
    remove_name (call, &request->provider, request->unit);
    put_name (call, &request->provider, unit, number);
    units_store (call, number, unit);
    layout.specs[number] = units_spec_of (unit);
    units_layout_store (call, &unit->offer, &layout);
    (void) inventory_move (call, &(struct inventory_change){.set_up = &head.provider, .frees_units = true});
    unit_calls_publish (call, &unit->offer, 0, UINT64_MAX);
    service_reply_ok (call, &units_update_reply_type, &reply);
}

/* ---- Remove */

/* Why a stay or block cannot leave the unit. */
static const char *explain_fixed (const struct units_occupant *occupant)
{
    if ((occupant->flags & UNITS_FLAG_BLOCK) != 0)
        return "the unit has a block; remove that first";
    if ((occupant->flags & UNITS_FLAG_ARRIVED) != 0)
        return "the unit has a guest who has checked in; move or check out that guest first";
    return "a booking or hold is locked to the unit, or has it in a combination with tables of another offer; assign "
           "it "
           "other units, or cancel it first";
}

static void refuse_stay (struct service_call *call, const struct units_board *board, const struct units_occupant *stay,
    uint64_t bucket, const char *message)
{
    struct resource_blame blame = {.provider = board->head.provider};
    resource_blame_add (&blame, &stay->reservation);
    catalog_refuse_sold (call, "UNIT_TAKEN", message,
        (struct refusal){.has_offer = true, .offer = board->head.offer, .has_bucket = true, .bucket = bucket}, &blame);
}

/* Without its last unit an offer is only counted, and would sell what other offers have sold of it. False after refusing. */
static bool may_lose_names (struct service_call *call, const struct units_board *board, uint32_t number)
{
    if (board->resources == NULL || PLANTED (THING_LAST_ROOM_FREED))
        return true;
    const struct resource_blame blame = resources_sales_of_unit (board->resources, number);
    if (blame.count > 0)
        catalog_refuse_sold (call, "UNIT_TAKEN",
            "coming bookings of another offer take this unit, which is the offer's last; move or cancel them first, or "
            "close the offer",
            (struct refusal){.has_offer = true, .offer = board->head.offer}, &blame);
    return blame.count == 0;
}

/* Gives other units to the stays that the unit has from this bucket on. False after refusing. */
static bool vacate (struct service_call *call, struct units_board *board, uint32_t number, uint64_t from)
{
    struct units_problem problem = {.offer = board->head.offer};
    struct units_occupant next;
    for (; units_occupant_next (call, &board->head.offer, number, from, &next); from = next.end) {
        struct units_stay *stay = units_board_first (board, number, next.begin, next.end);
        problem.bucket = next.begin;
        if (stay == NULL)
            continue; /* an earlier search has moved it */
        if (units_is_fixed (stay)) {
            refuse_stay (call, board, &next, problem.bucket, explain_fixed (&stay->now));
            return false;
        }
        units_board_lift (stay);
        if (board->change->bytes >= UNITS_CHANGE_BYTES_MAX || !units_search (stay, NULL, &problem.bucket)) {
            refuse_stay (call, board, &next, problem.bucket,
                "no other unit was found for one of this unit's stays; move or cancel that stay first");
            return false;
        }
    }
    if (!resource_kept_fit (board->change))
        catalog_refuse_sold (call, "UNIT_TAKEN",
            "no other unit was found for the hours with which a stay was sold; assign one first",
            (struct refusal){.has_offer = true,
                .offer = board->head.offer,
                .has_bucket = true,
                .bucket = board->change->problem.bucket},
            NULL);
    return !call->answered && !call->damaged;
}

/* The name of a portal that lists the unit, in the arena; or NULL. */
static const char *find_portal (struct service_call *call, const struct offer_head *head, uint32_t number)
{
    char *name = service_zero (call, CALENDAR_NAME_LEN_MAX + 1);
    const size_t mark = call->arena->used;
    for (struct key at = {.len = 0};
         name[0] == '\0' && rows_next (call->state, key_entity (TABLE_PROVIDER_CALENDAR, &head->provider), &at);
         call->arena->used = mark) {
        const struct id id = rows_last_id (&at);
        const struct key key = key_entity (TABLE_CALENDAR, &id);
        struct calendar calendar;
        if (service_load (call, &key, &calendar_type, &calendar) && calendar.has_unit &&
            calendar.unit_number == number && id_equal (&calendar.offer, &head->offer))
            memcpy (name, calendar.name.data, calendar.name.len);
    }
    return name[0] != '\0' ? name : NULL;
}

/* What goes on as if the unit were still there, or NULL. */
static const char *describe_loss (struct service_call *call, const struct resizing *resizing, uint32_t number)
{
    const char *portal = find_portal (call, &resizing->head, number);
    const bool sells_on =
        resizing->offer.units == 0 && resizing->offer.capacity > 0 && resizing->offer.state != OFFER_STATE_CLOSED;
    if (portal == NULL && !sells_on)
        return NULL;
    return service_text (call, portal != NULL ? "the portal " : "", portal != NULL ? portal : "",
        portal != NULL ? " lists this unit, and its guests then get no room; connect it again where the unit is now"
                       : "",
        portal != NULL && sells_on ? ", and " : "",
        sells_on
            ? "the offer goes on selling its last unit without a name; if it is gone or has another type now, close "
              "the offer or give it the capacity 0"
            : "",
        NULL);
}

void units_remove_apply (struct service_call *call)
{
    const struct units_remove_request *request = call->request;
    struct resizing resizing = {0};
    struct offer_head head;
    struct unit unit;
    uint32_t number;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_MANAGE) ||
        !unit_calls_find (call, &request->provider, request->unit, "unit", &unit, &number) ||
        !unit_calls_open_offer (call, &unit.offer, RIGHT_MANAGE, &head))
        return;
    resizing.is_taken = resource_is_named (call, &request->provider, unit.name);
    if (!plan_resize (call, &unit.offer, -1, &resizing))
        return;
    struct units_change *change = units_change_new (call);
    struct units_board *board = units_board_of (change, &unit.offer);
    if (number >= board->layout.count) {
        service_damage (call);
        return;
    }
    board->layout.specs[number].removed = true;
    if (!vacate (call, board, number, resizing.counters.past_before) ||
        (resizing.offer.units == 0 && !may_lose_names (call, board, number)))
        return;
    const char *warning = describe_loss (call, &resizing, number);
    if (warning != NULL && request->ask_first) {
        service_refuse_field (call, STATUS_FAILED_PRECONDITION, "NOT_KEPT", warning, "ask_first");
        return;
    }
    if (resizing.offer.units == 0)
        board->layout.since_ms = UINT64_MAX;
    unit.has_removed = unit.removed = true;
    units_store (call, number, &unit);
    remove_name (call, &request->provider, unit.name);
    units_layout_store (call, &unit.offer, &board->layout);
    (void) inventory_move (call, &(struct inventory_change){.arrangement = change});
    commit_resize (call, &resizing);
    answer_change (call, &resizing, 0, describe_loss (call, &resizing, number)); /* the move has freed the first text */
}

/* ---- Clean */

void units_clean_apply (struct service_call *call)
{
    const struct units_clean_request *request = call->request;
    struct units_clean_reply reply = {0};
    struct id published = {{0}};
    struct unit unit;
    uint32_t number;
    if (!unit_calls_open_provider (call, &request->provider, RIGHT_ROOMS))
        return;
    for (size_t i = 0; i < request->units_count; i++)
        if (!unit_calls_find (call, &request->provider, request->units[i], "units", &unit, &number))
            return;
    for (size_t i = 0; i < request->units_count; i++) {
        if (!units_find (call, &request->provider, request->units[i], &unit, &number) || unit.dirty == request->dirty)
            continue;
        unit.has_dirty = unit.dirty = request->dirty;
        units_store (call, number, &unit);
        reply.changed++;
        if (!id_equal (&published, &unit.offer))
            unit_calls_publish (call, &unit.offer, 0, UINT64_MAX);
        published = unit.offer;
    }
    service_reply_ok (call, &units_clean_reply_type, &reply);
}
