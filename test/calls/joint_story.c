/* What a couple, a hall and a band do. */
#include "test/calls/joint.h"

#include <inttypes.h>
#include <stdio.h>

#include "test/calls/privacy.h"

#define STEPS 30
#define TURN_MS 2001

/* The random choices of one step, which both weddings share. */
struct choice {
    enum joint_side side;
    uint64_t way, day, price_minor;
    bool flag;
};

static void *send (struct wedding *wedding, const struct calls_person *caller, uint32_t method, void *request)
{
    void *reply = laws_call (wedding->world, caller, method, request);
    /* Of several reasons against a move, either may come first. But nobody is asked to pay in vain. */
    bool is_any = method == METHOD_NUMBER_RESERVE_MOVE && reply == NULL && strcmp (laws_refusal, "NOT_PAID") != 0;
    joint_note (wedding, "%s %s; ", method_by_number (method)->name, is_any ? "refused" : laws_refusal);
    if (reply == NULL && laws_due_minor > 0)
        joint_note (wedding, "%" PRIu64 " is due; ", laws_due_minor);
    return reply;
}

static struct reserve_item item_of (const struct wedding *wedding, enum joint_side side, uint64_t day)
{
    return (struct reserve_item){.offer = wedding->offers[side], .first = wedding->day + day};
}

static struct calls_person new_person (struct calls_world *world, const char *name, uint32_t roles)
{
    return (struct calls_person){name, {calls_new_id (world, 0), PRINCIPAL_KIND_USER, roles}};
}

/* `terms` has four bits for each side. */
static void open_wedding (struct wedding *wedding, uint32_t band_shard, uint64_t terms)
{
    struct calls_world *world = wedding->world;
    wedding->couple = new_person (world, "couple", ROLE_CUSTOMER);
    for (enum joint_side side = JOINT_HALL; side < JOINT_SIDES; side++, terms >>= 4) {
        wedding->desks[side] = new_person (world, side == JOINT_HALL ? "hall" : "band", ROLE_CUSTOMER | ROLE_STAFF);
        wedding->providers[side] =
            laws_open_provider (world, &wedding->desks[side], side == JOINT_HALL ? 1 : band_shard);
        wedding->offers[side] = calls_new_id (world, id_hash (&wedding->providers[side]));
        (void) laws_must (world, &wedding->desks[side], METHOD_NUMBER_CATALOG_PUT_OFFER,
            &(struct put_offer_request){.offer = wedding->offers[side],
                .provider = wedding->providers[side],
                .kind = side == JOINT_HALL ? OFFER_KIND_HALL : OFFER_KIND_BAND,
                .name = BYTES_LITERAL ("Wedding"),
                .price_minor = side == JOINT_HALL ? 20000 : 9000,
                .currency = BYTES_LITERAL ("GBP"),
                .has_bucket_kind = true,
                .bucket_kind = BUCKET_KIND_NIGHT,
                .first_bucket = wedding->day,
                .last_bucket = wedding->day + 100,
                .capacity = 1,
                .has_policy = true,
                .policy = {.has_approval = true, .approval = (terms & 3) == 0},
                .has_terms = true,
                .terms = {.has_deposit = (terms & 4) != 0,
                    .deposit = {TERMS_CHARGE_KIND_PERCENT, 25},
                    .has_cancellation = true,
                    .cancellation = &(struct cancel_step){true, 720, TERMS_CHARGE_KIND_PERCENT, 50},
                    .cancellation_count = terms >> 3 & 1}});
    }
}

/* ---- the couple */

static void ask (struct wedding *wedding, struct choice choice)
{
    static const enum reserve_mode modes[] = {RESERVE_MODE_BOOK, RESERVE_MODE_REQUEST, RESERVE_MODE_WAITLIST};
    const struct reservation *booking = joint_get (wedding, &wedding->couple, &wedding->booking);
    bool replaces = booking != NULL && booking->stage == RESERVE_STAGE_CONFIRMED;
    struct reserve_item items[] = {
        item_of (wedding, JOINT_HALL, choice.day), item_of (wedding, JOINT_BAND, choice.day)};
    const size_t first = replaces && choice.way % 5 == 0 ? wedding->asked_alone : JOINT_HALL;
    struct reserve_create_request create = {.reservation = calls_new_id (wedding->world, id_hash (&items[first].offer)),
        .mode = replaces ? RESERVE_MODE_REQUEST : modes[choice.way % CALLS_COUNT (modes)],
        .items = items + first,
        .items_count = choice.way % 5 != 0 ? JOINT_SIDES : 1, /* the band may join later, and one side be asked alone */
        .has_replaces = replaces,
        .replaces = wedding->booking,
        .has_contact = true,
        .contact = {.has_name = true, .name = BYTES_LITERAL ("Ann Daly")}};
    create.has_pay_later = create.pay_later = create.mode == RESERVE_MODE_REQUEST;
    if (booking != NULL && (booking->state == RESERVE_STATE_HELD || booking->stage == RESERVE_STAGE_WAITING))
        (void) send (wedding, &wedding->couple, METHOD_NUMBER_RESERVE_CONFIRM,
            &(struct reserve_confirm_request){.reservation = wedding->booking});
    else if (send (wedding, &wedding->couple, METHOD_NUMBER_RESERVE_CREATE, &create) != NULL)
        *(replaces ? &wedding->request : &wedding->booking) = create.reservation;
}

static void move (struct wedding *wedding, struct choice choice)
{
    const struct reservation *request = joint_get (wedding, &wedding->couple, &wedding->request);
    uint64_t day =
        request != NULL && request->stage == RESERVE_STAGE_HELD ? request->items->first - wedding->day : choice.day;
    struct reserve_item items[] = {item_of (wedding, JOINT_HALL, day), item_of (wedding, JOINT_BAND, day)};
    bool one = choice.way % 5 == 0;
    (void) send (wedding, &wedding->couple, METHOD_NUMBER_RESERVE_MOVE,
        &(struct reserve_move_request){.reservation = wedding->booking,
            .items = items + (one ? choice.side : 0),
            .items_count = one ? 1 : JOINT_SIDES});
}

/* The couple, or one of the desks. */
static void end (struct wedding *wedding, struct choice choice)
{
    const struct calls_person *caller = choice.flag ? &wedding->couple : &wedding->desks[choice.side];
    const struct reservation *own = choice.flag ? joint_get (wedding, caller, &wedding->booking)
                                                : joint_at_desk (wedding, choice.side, &wedding->booking);
    if (own != NULL && own->state == RESERVE_STATE_CONFIRMED)
        (void) send (wedding, caller, METHOD_NUMBER_RESERVE_CANCEL,
            &(struct reserve_cancel_request){
                .reservation = own->reservation, .has_guests_wish = !choice.flag, .guests_wish = choice.way % 2 == 0});
    else if (own != NULL && choice.way % 3 == 0)
        (void) send (wedding, caller, METHOD_NUMBER_RESERVE_RELEASE,
            &(struct reserve_release_request){.reservation = own->reservation});
}

static void write_message (struct wedding *wedding, struct choice choice)
{
    const struct calls_person *caller = choice.flag ? &wedding->couple : &wedding->desks[choice.side];
    const struct reservation *own = choice.flag ? joint_get (wedding, caller, &wedding->booking)
                                                : joint_at_desk (wedding, choice.side, &wedding->booking);
    const struct conversation_reply *talk =
        own == NULL ? NULL
                    : send (wedding, caller, METHOD_NUMBER_MESSAGE_OPEN_BOOKING,
                          &(struct open_booking_talk_request){.reservation = own->reservation,
                              .has_provider = !choice.flag,
                              .provider = wedding->providers[choice.side]});
    if (talk == NULL)
        return;
    wedding->talks[choice.flag ? JOINT_SIDES : choice.side] = talk->conversation;
    (void) send (wedding, caller, METHOD_NUMBER_MESSAGE_SEND,
        &(struct send_message_request){.conversation = talk->conversation, .text = BYTES_LITERAL ("Six o'clock?")});
}

/* ---- the desks */

static void decide (struct wedding *wedding, struct choice choice)
{
    for (size_t i = 0; i < 2; i++) {
        const struct reservation *own =
            joint_at_desk (wedding, choice.side, i == 0 ? &wedding->booking : &wedding->request);
        if (own != NULL && own->stage == RESERVE_STAGE_REQUESTED)
            (void) send (wedding, &wedding->desks[choice.side], METHOD_NUMBER_RESERVE_DECIDE,
                &(struct reserve_decide_request){.reservation = own->reservation,
                    .decision = choice.way % 8 == 0 ? RESERVE_DECISION_DECLINE : RESERVE_DECISION_APPROVE,
                    .has_deposit_later = true,
                    .deposit_later = i == 1 && choice.way % 5 < 2,
                    .has_waive_fee = true,
                    .waive_fee = i == 1 && choice.way % 3 == 0,
                    .has_prices = choice.flag,
                    .prices = &(struct item_price){own->items->number, choice.price_minor},
                    .prices_count = choice.flag});
    }
}

static void take_payment (struct wedding *wedding, struct choice choice)
{
    const struct reservation *own = joint_at_desk (wedding, choice.side, &wedding->booking);
    if (own != NULL)
        (void) send (wedding, &wedding->desks[choice.side], METHOD_NUMBER_PAY_CREATE,
            &(struct pay_create_request){.payment = calls_new_id (wedding->world, id_hash (&own->reservation)),
                .about = own->reservation,
                .way = PAY_WAY_DESK,
                .has_provider = true,
                .provider = wedding->providers[choice.side],
                .has_amount_minor = true,
                .amount_minor = 5000});
}

/* As the site and the command line do: a part's desk reinstates its whole. */
static void reinstate (struct wedding *wedding, const struct calls_person *desk, const struct reservation *own)
{
    void *reply = laws_call (wedding->world, desk, METHOD_NUMBER_RESERVE_REINSTATE,
        &(struct reserve_attend_request){.reservation = own->has_whole ? own->whole : own->reservation});
    joint_note (wedding, "reinstated: %d", reply != NULL);
}

static void work (struct wedding *wedding, struct choice choice)
{
    static const uint32_t attends[] = {METHOD_NUMBER_RESERVE_CHECK_IN, METHOD_NUMBER_RESERVE_CHECK_OUT,
        METHOD_NUMBER_RESERVE_NO_SHOW, METHOD_NUMBER_RESERVE_UNDO};
    const struct calls_person *desk = &wedding->desks[choice.side];
    const struct reservation *own = joint_at_desk (wedding, choice.side, &wedding->booking);
    struct reserve_item items[] = {item_of (wedding, choice.side, choice.day), item_of (wedding, choice.side, 5)};
    uint64_t way = choice.way % 12;
    items->has_agreed_price_minor = way == 4;
    items->agreed_price_minor = choice.price_minor;
    if (own == NULL || own->state == RESERVE_STATE_HELD)
        take_payment (wedding, choice);
    else if (own->state == RESERVE_STATE_CANCELLED && way < 9)
        reinstate (wedding, choice.flag ? desk : wedding->world->people, own);
    else if (way < CALLS_COUNT (attends))
        (void) send (wedding, desk, attends[way], &(struct reserve_attend_request){.reservation = own->reservation});
    else if (way < 7)
        (void) send (wedding, desk, METHOD_NUMBER_RESERVE_MOVE,
            &(struct reserve_move_request){.reservation = own->reservation,
                .items = items,
                .items_count = 1 + (size_t) choice.flag,
                .has_guests_wish = true,
                .guests_wish = way == 6});
    else if (way < 9)
        (void) send (wedding, desk, METHOD_NUMBER_RESERVE_POST_CHARGE,
            &(struct reserve_post_charge_request){.reservation = own->reservation,
                .has_name = true,
                .name = BYTES_LITERAL ("Corkage"),
                .has_price_minor = true,
                .price_minor = 700});
    else if (way == 9)
        (void) send (wedding, desk, METHOD_NUMBER_RESERVE_WAIVE_FEE,
            &(struct reserve_waive_fee_request){.reservation = own->reservation});
    else if (way == 10)
        (void) send (wedding, desk, METHOD_NUMBER_RESERVE_UPDATE,
            &(struct reserve_update_request){.reservation = own->reservation,
                .has_guests = true,
                .guests = &(struct registered_guest){.name = BYTES_LITERAL ("Ann")},
                .guests_count = 1});
    else
        (void) send (wedding, desk, METHOD_NUMBER_PRIVACY_ERASE, &(struct privacy_request){.about = own->reservation});
}

/* ---- others */

static void compete (struct wedding *wedding, struct choice choice)
{
    struct id *id = &wedding->rivals[choice.way % JOINT_RIVALS];
    const struct reservation *had = joint_get (wedding, &calls_node, id);
    const struct calls_person rival = new_person (wedding->world, "rival", ROLE_CUSTOMER);
    struct reserve_item item = item_of (wedding, choice.side, choice.day);
    if (had != NULL && had->state == RESERVE_STATE_HELD) {
        (void) send (wedding, wedding->world->people, METHOD_NUMBER_RESERVE_RELEASE,
            &(struct reserve_release_request){.reservation = *id});
    } else if (had == NULL || had->stage != RESERVE_STAGE_WAITING) {
        *id = calls_new_id (wedding->world, id_hash (&item.offer));
        (void) send (wedding, &rival, METHOD_NUMBER_RESERVE_CREATE,
            &(struct reserve_create_request){
                .reservation = *id, .mode = RESERVE_MODE_WAITLIST, .items = &item, .items_count = 1});
    }
}

/* An erasure names all parts, also those that have left. */
static void erase_couple (const struct wedding *wedding)
{
    struct calls_world *world = wedding->world;
    const struct id *band = &wedding->providers[JOINT_BAND];
    const struct privacy_erase_reply *erased = laws_call (
        world, world->people, METHOD_NUMBER_PRIVACY_ERASE, &(struct privacy_request){.about = wedding->booking});
    if (erased == NULL)
        return;
    for (size_t i = 0; i < erased->parts_count; i++)
        (void) laws_must (
            world, world->people, METHOD_NUMBER_PRIVACY_ERASE, &(struct privacy_request){.about = erased->parts[i]});
    const struct reserve_list_reply *list = calls_read (calls_shard_of (world, band), METHOD_NUMBER_RESERVE_LIST,
        &(struct reserve_list_request){.has_provider = true, .provider = *band});
    for (size_t i = 0; i < list->reservations_count; i++)
        if (id_equal (&list->reservations[i].whole, &wedding->booking) && list->reservations[i].contact.has_name)
            calls_fail ("an erased guest remains in a part", &list->reservations[i].reservation);
}

void joint_story (struct calls_world *world)
{
    static void (*const steps[]) (struct wedding *, struct choice) = {ask, ask, ask, move, move, end, write_message,
        decide, decide, decide, take_payment, work, work, work, work, compete, compete};
    static struct wedding twins[2];
    uint64_t terms = calls_below (world, 256), days = 1 + calls_below (world, 3);
    world->now_ms = (world->now_ms / CALLS_DAY_MS + 1) * CALLS_DAY_MS;
    for (uint32_t i = 0; i < 2; i++) {
        twins[i] = (struct wedding){.world = world, .day = world->now_ms / CALLS_DAY_MS};
        twins[i].asked_alone = twins[i].day % 3 == 0 ? JOINT_HALL : JOINT_BAND;
        open_wedding (&twins[i], 1 + i, terms);
    }
    for (size_t made = 0; made < STEPS; made++) {
        uint64_t step = calls_below (world, CALLS_COUNT (steps)), bits = calls_below (world, UINT32_MAX);
        const struct choice choice = {
            bits & 1, bits >> 8, (bits >> 2 & 15) % days, 6000 + 1000 * (bits >> 6 & 3), (bits & 2) != 0};
        for (size_t i = 0; i < 2; i++) {
            arena_reset (&world->step_arena);
            twins[i].len = 0;
            (id_is_zero (&twins[i].booking) ? (step % 2 == 0 ? ask : compete) : steps[step]) (&twins[i], choice);
        }
        for (size_t turns = 0; turns < 3; turns++, world->now_ms += TURN_MS)
            calls_catch_up (world);
        for (size_t i = 0; i < 2; i++) {
            arena_reset (&world->step_arena);
            joint_look (&twins[i]);
        }
        if (strcmp (twins[0].view, twins[1].view) != 0) {
            fprintf (stderr, "on one shard: %s\non two: %s\n", twins[0].view, twins[1].view);
            calls_fail ("a joint booking goes differently on two shards", &twins[1].booking);
        }
    }
    for (size_t i = 0; i < 2; i++) {
        privacy_check_bookings (world, &twins[i].couple);
        privacy_check_person (world, &twins[i].couple);
    }
    if (!id_is_zero (&twins[1].booking))
        erase_couple (&twins[1]);
}
