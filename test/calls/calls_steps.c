/* The people of a world, the providers that it begins with, and one step: who calls what, and when. */
#include "schemas/runtime/placement_hash.h"
#include "test/calls/calls.h"

#define TRIES_MAX 4
#define OFFERS_DRAWN 24
#define UPGRADE_STEP 250

enum person { ADMIN, OPERATOR, OWNER, RIVAL, STAFF, KITCHEN, COURIER, ANN, BOB, EVE, GUEST, GUEST_2, KEY, MEMBER_KEY };

static const struct calls_person cast[CALLS_PEOPLE] = {
    [ADMIN] = {"admin", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_SET_MAX}},
    [OPERATOR] = {"operator", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_OPERATOR}},
    [OWNER] = {"owner", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER | ROLE_STAFF}},
    [RIVAL] = {"rival", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER | ROLE_STAFF}},
    [STAFF] = {"staff", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER}},
    [KITCHEN] = {"kitchen", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER}},
    [COURIER] = {"courier", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER | ROLE_COURIER}},
    [ANN] = {"ann", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER}},
    [BOB] = {"bob", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER}},
    [EVE] = {"eve", {.kind = PRINCIPAL_KIND_USER, .roles = ROLE_CUSTOMER}},
    [GUEST] = {"guest", {.kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER}},
    [GUEST_2] = {"guest2", {.kind = PRINCIPAL_KIND_GUEST, .roles = ROLE_CUSTOMER}},
    [KEY] = {"key", {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_CUSTOMER}},
    [MEMBER_KEY] = {"member-key", {.kind = PRINCIPAL_KIND_MEMBER_KEY, .roles = ROLE_CUSTOMER}},
    {"no-role", {.kind = PRINCIPAL_KIND_USER}},
    {"anonymous", {.kind = PRINCIPAL_KIND_ANONYMOUS}},
};

/* ---- the beginning */

/* A call that has to succeed. Returns the body of its reply. */
static struct bytes must (struct calls_world *world, const struct calls_person *caller, uint32_t number, void *request)
{
    struct calls_call call = {.method = method_by_number (number), .caller = caller, .request = request};
    calls_send (world, &call);
    if (call.reply.status != STATUS_OK)
        calls_fail ("a call that sets the world up is refused", NULL);
    return call.reply.body;
}

static void add_person (struct calls_world *world, struct calls_person *person)
{
    struct principal *principal = &person->principal;
    struct bytes name = bytes_text (person->name);
    if (principal->kind == PRINCIPAL_KIND_ANONYMOUS)
        return;
    principal->id = calls_new_id (world, (uint32_t) codec_random_next (&world->random));
    if (principal->kind == PRINCIPAL_KIND_USER) {
        struct register_request request = {.login = name, .password = BYTES_LITERAL ("correct horse battery staple")};
        struct bytes body = must (world, &cast[CALLS_PEOPLE - 1], METHOD_NUMBER_AUTH_REGISTER, &request);
        principal->id = ((struct register_reply *) calls_decode (world, &register_reply_type, body))->user;
        struct set_role_request roles = {.login = name, .roles = principal->roles};
        (void) must (world, &calls_node, METHOD_NUMBER_AUTH_SET_ROLE, &roles);
        struct pay_enter_request money = {
            .owner = principal->id, .amount_minor = 90000, .currency = BYTES_LITERAL ("GBP")};
        (void) must (world, &calls_node, METHOD_NUMBER_PAY_ENTER, &money);
        struct set_profile_request profile = {
            .login = name, .profile = {.has_email = true, .email = BYTES_LITERAL ("guest@example.org")}};
        (void) must (world, &calls_node, METHOD_NUMBER_AUTH_SET_PROFILE, &profile);
    } else if (principal->kind != PRINCIPAL_KIND_GUEST) {
        struct create_api_key_request request = {.key = principal->id,
            .name = name,
            .roles = principal->roles,
            .has_scope = true,
            .scope = principal->kind == PRINCIPAL_KIND_API_KEY ? KEY_SCOPE_ALL_PROVIDERS : KEY_SCOPE_MEMBERSHIPS};
        (void) must (world, &world->people[ADMIN], METHOD_NUMBER_AUTH_CREATE_API_KEY, &request);
    }
    world->known[world->known_count++] = (struct calls_known){.id = principal->id, .table = TABLE_USER_ID};
}

/* A provider of the group, or without one on whichever shard its id falls. */
static void add_provider (struct calls_world *world, enum person owner, const char *group)
{
    static const struct {
        enum person person;
        enum member_role role;
    } team[] = {{STAFF, MEMBER_ROLE_STAFF}, {KITCHEN, MEMBER_ROLE_KITCHEN}, {COURIER, MEMBER_ROLE_COURIER},
        {MEMBER_KEY, MEMBER_ROLE_STAFF}};
    struct put_provider_request put = {.provider = calls_new_id (world, 0),
        .kind = PROVIDER_KIND_HOTEL,
        .name = BYTES_LITERAL ("The Grand"),
        .has_address = true,
        .address = BYTES_LITERAL ("1 Quay"),
        .has_group = group[0] != '\0',
        .group = bytes_text (group)};
    bytes_put_u32 (
        put.provider.b + 6, put.has_group ? placement_hash_group (put.group) : placement_hash_provider (&put.provider));
    (void) must (world, &world->people[owner], METHOD_NUMBER_CATALOG_PUT_PROVIDER, &put);
    for (size_t i = 0; owner == OWNER && i < CALLS_COUNT (team); i++) {
        struct new_member member = {
            .role = team[i].role, .has_member = true, .member = world->people[team[i].person].principal.id};
        struct add_members_request add = {.provider = put.provider, .members = &member, .members_count = 1};
        (void) must (world, &world->people[owner], METHOD_NUMBER_CATALOG_ADD_MEMBERS, &add);
    }
}

void calls_populate (struct calls_world *world)
{
    memcpy (world->people, cast, sizeof cast);
    for (size_t i = 0; i < CALLS_PEOPLE; i++)
        add_person (world, &world->people[i]);
    add_provider (world, OWNER, "north");
    add_provider (world, RIVAL, "north");
    add_provider (world, OWNER, "");
    add_provider (world, RIVAL, "");
    for (size_t i = 0; i < OFFERS_DRAWN; i++) {
        struct calls_subject subject;
        struct calls_call call = {.method = method_by_number (i < OFFERS_DRAWN ? METHOD_NUMBER_CATALOG_PUT_OFFER
                                                                               : METHOD_NUMBER_CATALOG_SET_DAYS),
            .caller = &world->people[OPERATOR]};
        call.request = calls_draw_request (world, call.method, &subject);
        calls_send (world, &call);
    }
    calls_add_units (world, &world->people[OPERATOR]);
    calls_add_terms (world, &world->people[OPERATOR]);
    calls_add_takeaway (world, &world->people[OPERATOR]);
    calls_add_calendars (world, &world->people[OPERATOR]);
    calls_add_restaurant (world, &world->people[OPERATOR]);
    calls_add_venues (world, &world->people[OPERATOR]);

    /* Each world stresses some calls and leaves others out, which reaches states that an even mix does not. */
    static const unsigned factors[] = {0, 1, 1, 1, 1, 2, 2, 5};
    world->weights_sum = 0;
    for (size_t i = 0; i < METHOD_COUNT; i++) {
        unsigned weight = calls_hint_weight (&methods[i]), factor = factors[calls_below (world, CALLS_COUNT (factors))];
        world->weights[i] = weight * (factor == 0 && weight >= 50 ? 1 : factor);
        world->weights_sum += world->weights[i];
    }
}

/* ---- a step */

static const struct method *draw_method (struct calls_world *world)
{
    uint64_t left = calls_below (world, world->weights_sum);
    size_t i = 0;
    for (; left >= world->weights[i]; i++)
        left -= world->weights[i];
    return &methods[i];
}

static const struct calls_person *find_customer (
    struct calls_world *world, const struct calls_call *call, const struct calls_subject *subject)
{
    const struct codec_field *login = codec_field_by_name (call->method->request, BYTES_LITERAL ("login"));
    bool names_caller =
        call->method->route == ROUTE_LOGIN || calls_name_in (call->method->name, "message.ContactProvider");
    for (size_t i = 0; i < CALLS_PEOPLE; i++) {
        const struct calls_person *person = &world->people[i];
        if (names_caller && login != NULL
                ? bytes_equal (
                      *(const struct bytes *) ((uint8_t *) call->request + login->offset), bytes_text (person->name))
                : !id_is_zero (&subject->customer) && id_equal (&subject->customer, &person->principal.id))
            return person;
    }
    return &world->people[ANN + calls_below (world, GUEST_2 - ANN + 1)];
}

static const struct calls_person *find_member (struct calls_world *world, const struct id *provider)
{
    const struct calls_person *members[CALLS_PEOPLE];
    size_t count = 0;
    for (size_t i = 0; i < CALLS_PEOPLE; i++) {
        struct key key = key_pair (TABLE_MEMBER, provider, &world->people[i].principal.id);
        if (calls_row (calls_shard_of (world, provider), key).data != NULL)
            members[count++] = &world->people[i];
    }
    return count > 0 ? members[calls_below (world, count)] : &world->people[calls_below (world, RIVAL + 1)];
}

/* The first try is mostly the customer's, later ones are the provider's or an operator's. Anybody may try. */
static const struct calls_person *draw_caller (
    struct calls_world *world, const struct calls_call *call, const struct calls_subject *subject, unsigned tries)
{
    if (calls_chance (world, 18))
        return &world->people[calls_below (world, CALLS_PEOPLE)];
    if (calls_name_in (call->method->name,
            "auth.RequestConfirmation auth.ConfirmEmail auth.CloseAccount catalog.AcceptInvitation"))
        for (size_t i = 0; i < CALLS_PEOPLE; i++)
            if (world->people[i].name == world->latest_login)
                return &world->people[i];
    for (size_t i = 0;
         i < CALLS_PEOPLE && calls_name_in (call->method->name, "auth.SaveBooking auth.ListSavedBookings"); i++) {
        struct id user = method_routing_id (call->method, call->request);
        if (id_equal (&user, &world->people[i].principal.id))
            return &world->people[i];
    }
    if (calls_name_in (call->method->name,
            "catalog.HandOverLink auth.FindAlias auth.PutAlias auth.GetAliases auth.BarLink "
            "auth.RegisterIdentity auth.LinkIdentity auth.OpenSession auth.QueueMail"))
        return &calls_node;
    if (calls_name_in (call->method->name, "pay.Report pay.Reconcile"))
        return &world->people[calls_below (world, OPERATOR + 1)];
    if (tries == 0 && calls_chance (world, 80))
        return find_customer (world, call, subject);
    return tries < 3 && calls_chance (world, 70) ? find_member (world, &subject->provider)
                                                 : &world->people[calls_below (world, OPERATOR + 1)];
}

/* By another caller, or after FAILED_PRECONDITION with another request. Strangers often hear NOT_FOUND. */
static bool is_worth_another_try (enum status status)
{
    return status == STATUS_PERMISSION_DENIED || status == STATUS_NOT_FOUND || status == STATUS_FAILED_PRECONDITION;
}

static void pass_time (struct calls_world *world)
{
    uint64_t draw = calls_below (world, 1000);
    world->now_ms += 1 + calls_below (world, draw < 4 ? 2 * CALLS_DAY_MS : draw < 20 ? 900000 : 400);
}

static void draw_request (struct calls_world *world, struct calls_call *call, struct calls_subject *subject)
{
    call->request = calls_draw_request (world, call->method, subject);
    calls_aim_at_orders (world, call, subject);
    calls_aim_at_units (world, call, subject);
    calls_aim_at_calendars (world, call, subject);
    calls_aim_at_tables (world, call, subject);
    calls_aim_at_venues (world, call, subject);
}

struct calls_call calls_draw_call (struct calls_world *world)
{
    struct calls_subject subject;
    struct calls_call call = {.method = draw_method (world)};
    draw_request (world, &call, &subject);
    call.caller = draw_caller (world, &call, &subject, (unsigned) calls_below (world, TRIES_MAX));
    return call;
}

void calls_step (struct calls_world *world)
{
    struct calls_subject subject;
    unsigned tries = 0;
    arena_reset (&world->step_arena);
    pass_time (world);
    if (calls_position.step > UPGRADE_STEP && calls_chance (world, 20)) /* one shard after the other */
        calls_upgrade (&world->shards[calls_below (world, CALLS_SHARDS + 1)]);
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        if (calls_chance (world, 50)) /* otherwise the next call overtakes the shard's own work */
            calls_background (&world->shards[i]);
    struct calls_call call = {.method = draw_method (world)};
    do {
        if (tries == 0 || call.reply.status == STATUS_FAILED_PRECONDITION) {
            draw_request (world, &call, &subject);
        }
        /* Request ids are the caller's choice too, and become the ids of sessions. */
        call.request_id =
            calls_chance (world, 2) ? world->known[calls_below (world, world->known_count)].id : (struct id){{0}};
        call.caller = draw_caller (world, &call, &subject, tries++);
        unsigned stage = calls_coverage_stage (world, &call);
        calls_send_quoted (world, &call);
        calls_coverage_count (&call, stage);
    } while (tries < TRIES_MAX && is_worth_another_try (call.reply.status) && calls_chance (world, 75));
    calls_check_report (world, &call);
    calls_book_found (world, &call);
    calls_quote_menu (world, &call);
}
