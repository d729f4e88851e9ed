/* One booking or order after another, with everything that a desk does about money. */
#include "node/services/billing/billing.h"
#include "test/calls/laws.h"

#define ACTIONS_PER_STEP 3
#define ACTIONS_PER_BOOKING 24
#define BOOKINGS_PER_HOTEL 4 /* the checks read all of a hotel's receipts */

static struct laws_account the_story;
static unsigned actions_done;

static uint64_t below (const struct laws_account *story, uint64_t limit)
{
    return calls_below (story->world, limit);
}

static void process_cards (struct laws_account *story)
{
    for (size_t i = 0; i < story->cards_count;) {
        const struct payment *card = calls_load (story->world, TABLE_PAYMENT, &story->cards[i++]);
        if (card == NULL || !card->has_step || payment_is_stuck (card))
            continue;
        (void) laws_must (story->world, &calls_node, METHOD_NUMBER_PAY_REPORT,
            &(struct pay_report_request){card->payment, card->step.number, PAY_RESULT_DONE});
        i = 0;
    }
}

void *laws_account_call (struct laws_account *story, uint32_t method, void *request)
{
    void *reply = laws_call (
        story->world, method == METHOD_NUMBER_PAY_RECONCILE ? &calls_node : &story->hotels.owner, method, request);
    if (reply != NULL && method_by_number (method)->class == METHOD_WRITE)
        process_cards (story);
    return reply;
}

bool laws_account_is_current (const struct laws_account *story)
{
    return services_rules (&calls_shard_of (story->world, &story->id)->rows) >= RULES_5;
}

/* A chance of using something that needs cluster version 5. */
static bool tries_new (const struct laws_account *story, unsigned percent)
{
    return calls_chance (story->world, percent) && laws_account_is_current (story);
}

const struct pay_bill_reply *laws_account_bill (struct laws_account *story)
{
    struct pay_bill_request request = {
        .about = story->id, .has_with_lines = laws_account_is_current (story), .with_lines = true};
    return laws_must (story->world, &calls_node, METHOD_NUMBER_PAY_BILL, &request);
}

const struct invoice_list_reply *laws_account_invoices (struct laws_account *story)
{
    return calls_read (calls_shard_of (story->world, &story->id), METHOD_NUMBER_INVOICE_LIST,
        &(struct invoice_list_request){.has_about = true, .about = story->id});
}

/* ---- changes */

struct laws_items laws_account_items (struct laws_account *story)
{
    const struct reservation *shown = laws_get (story->world, &story->id);
    struct laws_items items = laws_items_of (shown);
    for (size_t i = 0; i < items.count; i++)
        items.list[i].has_number = shown->items[i].has_number;
    return items;
}

bool laws_account_move (struct laws_account *story, struct laws_items items)
{
    const bool moved =
        laws_move (&(struct laws_booking){.world = story->world, .id = story->id}, &story->hotels.owner, items);
    process_cards (story);
    return moved;
}

bool laws_account_charge (struct laws_account *story, const char *name, uint64_t price_minor)
{
    struct reserve_post_charge_request request = {.reservation = story->id,
        .has_name = true,
        .name = bytes_text (name),
        .has_price_minor = true,
        .price_minor = price_minor,
        .has_tax_rate = true,
        .tax_rate = price_minor % 3 == 0 ? 700 : 1900};
    if (laws_account_call (story, METHOD_NUMBER_RESERVE_POST_CHARGE, &request) == NULL)
        return false;
    const struct reservation *stored = calls_load (story->world, TABLE_RESERVATION, &story->id);
    story->charges = stored->lines[stored->lines_count - 1].number;
    return true;
}

static void charge (struct laws_account *story)
{
    if (below (story, 3) > 0)
        (void) laws_account_charge (story, "Bar", 1000 * below (story, 5));
    else
        (void) laws_account_call (story, METHOD_NUMBER_RESERVE_VOID_CHARGE,
            &(struct reserve_void_charge_request){
                .reservation = story->id, .number = 1 + below (story, story->charges + 1)});
}

static void change (struct laws_account *story)
{
    if (story->is_order) {
        (void) laws_account_call (story, METHOD_NUMBER_ORDER_STRIKE,
            &(struct order_strike_request){.order = story->id, .line = 1 + below (story, 3)});
        return;
    }
    struct laws_items items = laws_account_items (story);
    items.list->has_agreed_price_minor = below (story, 5) == 0;
    items.list->agreed_price_minor = 4000 * below (story, 4);
    (void) laws_account_move (
        story, items.list->has_agreed_price_minor ? items : laws_items_vary (story->world, items));
}

static void attend (struct laws_account *story)
{
    static const uint32_t calls[] = {METHOD_NUMBER_RESERVE_REINSTATE, METHOD_NUMBER_RESERVE_NO_SHOW,
        METHOD_NUMBER_RESERVE_UNDO, METHOD_NUMBER_RESERVE_CHECK_OUT, METHOD_NUMBER_RESERVE_CHECK_IN};
    uint64_t choice = below (story, CALLS_COUNT (calls) + 3);
    if (choice == 0)
        (void) laws_account_call (story, METHOD_NUMBER_RESERVE_WAIVE_FEE,
            &(struct reserve_waive_fee_request){
                .reservation = story->id, .has_amount_minor = below (story, 2) == 0, .amount_minor = 900});
    else if (choice > 3 || laws_account_call (story, METHOD_NUMBER_RESERVE_CANCEL,
                               &(struct reserve_cancel_request){.reservation = story->id}) == NULL)
        (void) laws_account_call (
            story, calls[choice > 3 ? choice - 3 : 0], &(struct reserve_attend_request){.reservation = story->id});
}

/* ---- invoices */

uint64_t laws_account_invoice (struct laws_account *story, const char *buyer, uint64_t line)
{
    struct invoice_create_request request = {.about = story->id,
        .has_buyer_name = true,
        .buyer_name = bytes_text (buyer != NULL ? buyer : "Ann"),
        .has_separate = true,
        .separate = buyer != NULL,
        .has_fee_tax_rate = line == 3,
        .has_lines = line > 0,
        .lines = &line,
        .lines_count = line > 0};
    request.has_also =
        line == 0 && story->world->savepoints == 0 && actions_done > ACTIONS_PER_BOOKING && below (story, 2) == 0;
    request.also = &story->previous;
    request.also_count = request.has_also;
    const struct invoice_reply *reply = laws_account_call (story, METHOD_NUMBER_INVOICE_CREATE, &request);
    return reply != NULL ? reply->number : 0;
}

void laws_account_pay_invoice (struct laws_account *story, uint64_t number, uint64_t amount_minor)
{
    struct invoice_pay_request request = {.provider = story->hotels.providers[0],
        .number = number,
        .tender = PAY_TENDER_TRANSFER,
        .has_amount_minor = amount_minor > 0,
        .amount_minor = amount_minor,
        .has_advance = tries_new (story, 50),
        .advance = true};
    const struct invoice_pay_reply *reply = laws_account_call (story, METHOD_NUMBER_INVOICE_PAY, &request);
    story->till_minor += reply != NULL ? (int64_t) reply->amount_minor : 0;
}

static void invoice (struct laws_account *story)
{
    static const char *const buyers[] = {NULL, "Acme", "Bolt"};
    const char *buyer = buyers[below (story, 3)];
    uint64_t number = laws_account_invoice (story, buyer, below (story, 4));
    if (number > 0 && below (story, 3) > 0)
        laws_account_pay_invoice (story, number, 3500 * below (story, 2));
}

static void credit (struct laws_account *story)
{
    const struct invoice_list_reply *list = laws_account_invoices (story);
    if (list->invoices_count > 0)
        (void) laws_account_call (story, METHOD_NUMBER_INVOICE_CREDIT,
            &(struct invoice_credit_request){.provider = story->hotels.providers[0],
                .number = list->invoices[below (story, list->invoices_count)].number});
}

/* ---- payments */

static void pay (struct laws_account *story)
{
    const struct pay_bill_reply *shown = laws_account_bill (story);
    const struct bill bill = shown->bill;
    struct pay_create_request request = {
        .payment = calls_new_id (story->world, id_hash (&story->id)), .about = story->id};
    request.way = below (story, 5) == 0 ? PAY_WAY_WALLET : PAY_WAY_DESK;
    if (below (story, 4) == 0 && story->cards_count < CALLS_COUNT (story->cards)) {
        request.way = PAY_WAY_CARD;
        story->cards[story->cards_count++] = request.payment;
    }
    request.has_tender = request.way == PAY_WAY_DESK;
    request.tender = PAY_TENDER_CASH + below (story, 3);
    request.has_amount_minor = request.has_tender && below (story, 3) > 0;
    request.amount_minor = 1 + below (story, bill.due_minor + 9000);
    request.has_guest_only = request.guest_only = tries_new (story, 40);
    request.has_advance = request.advance = request.has_amount_minor && tries_new (story, 20);
    request.has_tip_minor = request.has_tender && tries_new (story, 15);
    request.tip_minor = request.has_tip_minor ? 350 : 0;
    const struct pay_reply *reply = laws_account_call (story, METHOD_NUMBER_PAY_CREATE, &request);
    if (reply == NULL || request.way != PAY_WAY_DESK)
        return;
    uint64_t due = bill.due_minor - (request.guest_only ? bill.separate_due_minor : 0);
    if (due == 0 && request.has_amount_minor)
        due = request.guest_only && shown->has_payers ? shown->payers->written_off_minor : bill.written_off_minor;
    bool gives_change = request.tender == PAY_TENDER_CASH && !request.advance && due > 0 &&
                        reply->amount_minor > due + request.tip_minor;
    story->till_minor += (int64_t) (gives_change ? due + request.tip_minor : reply->amount_minor);
}

int64_t laws_account_hand_back (struct laws_account *story)
{
    int64_t sum = 0;
    for (int round = 0; round < 2; round++) { /* the second is for queued refunds */
        const struct pay_bill_reply *bill = laws_account_bill (story);
        for (size_t i = 0; i < bill->payments_count; i++) {
            const struct payment *payment = &bill->payments[i];
            struct pay_resolve_request request = {.payment = payment->payment,
                .step = payment->step.number,
                .has_by_hand = true,
                .by_hand = true,
                .has_tender = tries_new (story, 30),
                .tender = PAY_TENDER_CASH};
            if (payment->has_step && laws_account_call (story, METHOD_NUMBER_PAY_RESOLVE, &request) != NULL)
                sum += (int64_t) payment->step.amount_minor;
        }
    }
    story->till_minor -= sum;
    return sum;
}

static void hand_back (struct laws_account *story)
{
    (void) laws_account_hand_back (story);
}

/* What a reversal has taken beyond the payment's rest: money that had moved, and refunds that stand. */
static uint64_t left_with_it (struct laws_account *story, const struct payment *was)
{
    const struct payment *now = calls_load (story->world, TABLE_PAYMENT, &was->payment);
    return was->moved_minor - now->moved_minor + now->debt_minor;
}

static void refund (struct laws_account *story)
{
    const struct pay_bill_reply *bill = laws_account_bill (story);
    if (bill->payments_count == 0)
        return;
    const struct payment *payment = &bill->payments[below (story, bill->payments_count)];
    const uint64_t left = (payment->state == PAY_STATE_AUTHORIZED ? payment->amount_minor : payment->captured_minor) -
                          payment->refunded_minor;
    struct pay_refund_request request = {.payment = payment->payment};
    uint64_t choice = below (story, 8);
    request.has_line = choice == 1 && story->is_order;
    request.line = 1 + below (story, 3);
    request.has_bill_line = choice == 2 && bill->lines_count > 0;
    request.bill_line = request.has_bill_line ? bill->lines[below (story, bill->lines_count)].number : 0;
    request.has_tip = request.tip = choice == 3 && laws_account_is_current (story);
    request.has_amount_minor = choice > 3;
    request.amount_minor = 1 + below (story, left + 1);
    if (choice > 0)
        (void) laws_account_call (story, METHOD_NUMBER_PAY_REFUND, &request);
    else if (laws_account_call (story, METHOD_NUMBER_PAY_REVERSE,
                 &(struct pay_cancel_request){payment->payment,
                     .has_with_refunds = laws_payers_have_ids (story) && request.line == 1}) != NULL &&
             !payment->has_moved_from)
        story->till_minor -= (int64_t) (left + left_with_it (story, payment));
}

/* Of the last few actions. A payment that was reversed is entered again. */
static void undo (struct laws_account *story)
{
    struct undo_changes_request request = {.provider = story->hotels.providers[0],
        .actor = story->hotels.owner.principal.id,
        .starts_ms = story->world->now_ms - 2000,
        .ends_ms = story->world->now_ms};
    const struct changes_reply *reply = laws_account_call (story, METHOD_NUMBER_CATALOG_UNDO_CHANGES, &request);
    for (size_t i = 0; i < reply->changes_count; i++)
        if (reply->changes[i].kind == CHANGE_KIND_REVERSED_PAYMENT && reply->changes[i].outcome == UNDO_OUTCOME_UNDONE)
            story->till_minor += (int64_t) reply->changes[i].before_minor;
}

/* ---- the story */

static void open_hotel (struct laws_account *story)
{
    struct calls_world *world = story->world;
    laws_hotels_open (world, &story->hotels);
    story->till_minor = 0;
    story->cards_count = 0;
    world->hidden_hash = id_hash (story->hotels.providers);
    (void) laws_must (world, &calls_node, METHOD_NUMBER_PAY_ENTER,
        &(struct pay_enter_request){
            .owner = story->hotels.owner.principal.id, .amount_minor = 9000000, .currency = BYTES_LITERAL ("GBP")});
    for (size_t i = 0; i < CALLS_COUNT (story->dishes); i++) {
        story->dishes[i] = calls_new_id (world, id_hash (story->hotels.providers));
        struct put_offer_request dish = {.offer = story->dishes[i],
            .provider = story->hotels.providers[0],
            .kind = OFFER_KIND_DISH,
            .name = BYTES_LITERAL ("Special"),
            .price_minor = 1250 + 333 * i,
            .currency = BYTES_LITERAL ("GBP"),
            .has_bucket_kind = true,
            .bucket_kind = BUCKET_KIND_POOL,
            .capacity = 1000,
            .has_tax_rate = true,
            .tax_rate = 700 + 1200 * i};
        (void) laws_must (world, &story->hotels.owner, METHOD_NUMBER_CATALOG_PUT_OFFER, &dish);
    }
}

static void order (struct laws_account *story)
{
    struct order_line lines[] = {{story->dishes[0], 2}, {story->dishes[1], 3}, {story->dishes[0], 2}};
    struct order_place_request request = {.order = story->id,
        .provider = story->hotels.providers[0],
        .lines = lines,
        .lines_count = CALLS_COUNT (lines),
        .has_tip_minor = below (story, 2) == 0,
        .tip_minor = 500};
    (void) laws_must (story->world, &story->hotels.owner, METHOD_NUMBER_ORDER_PLACE, &request);
    (void) laws_account_call (story, METHOD_NUMBER_ORDER_ADVANCE,
        &(struct order_advance_request){.order = story->id, .event = ORDER_EVENT_KIND_ACCEPT});
}

/* One room, or two equal ones. */
static void book (struct laws_account *story)
{
    struct reserve_item items[2] = {
        {.offer = story->hotels.rooms[0][0], .has_count = true, .has_adults = true, .adults = 2}};
    items[0].first = story->world->now_ms / CALLS_DAY_MS + 2 * below (story, 3);
    items[0].count = 1 + below (story, 4);
    items[1] = items[0];
    story->has_code = below (story, 3) == 0;
    struct reserve_create_request request = {.reservation = story->id,
        .mode = RESERVE_MODE_BOOK,
        .items = items,
        .items_count = 1 + below (story, 2),
        .has_promotion_code = story->has_code,
        .promotion_code = BYTES_LITERAL ("SPRING")};
    (void) laws_must (story->world, &story->hotels.owner, METHOD_NUMBER_RESERVE_CREATE, &request);
}

void laws_account_begin (void)
{
    actions_done = 0;
}

void laws_account_step (struct calls_world *world)
{
    static void (*const actions[]) (struct laws_account *) = {pay, pay, invoice, invoice, refund, refund, change,
        change, change, charge, attend, attend, credit, hand_back, undo, laws_payers_act, laws_payers_act,
        laws_payers_act};
    static const struct calls_known *latest[CALLS_COUNT (world->latest)];
    struct laws_account *story = &the_story;
    const size_t known = world->known_count;
    memcpy ((void *) latest, (const void *) world->latest, sizeof latest);
    story->world = world;
    if (actions_done % (ACTIONS_PER_BOOKING * BOOKINGS_PER_HOTEL) == 0)
        open_hotel (story);
    if (actions_done % ACTIONS_PER_BOOKING == 0) {
        story->previous = story->id;
        story->id = calls_new_id (world, id_hash (story->hotels.providers));
        story->is_order = below (story, 6) == 0;
        story->charges = 0;
        calls_add_favour (world, &story->id, story->hotels.providers);
        (story->is_order ? order : book) (story);
    }
    for (int i = 0; i < ACTIONS_PER_STEP; i++, actions_done++) {
        world->now_ms++; /* payments are ordered by the times in their ids */
        actions[below (story, CALLS_COUNT (actions))](story);
    }
    laws_account_check (story);
    /* Random calls must not learn these ids, or the till would have money that the story has not seen. */
    world->known_count = known;
    memcpy ((void *) world->latest, (const void *) latest, sizeof latest);
}
