/* What the lines of an order are by today's menu: which dishes, with which choices, at what price. */
#include "node/services/ordering/order/order.h"

#include "node/services/booking/reserve/hold.h"
#include "node/services/booking/reserve/sale.h"
#include "node/services/booking/reserve/waiting.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/price.h"
#include "node/services/inventory/stock/taken.h"
#include "node/services/inventory/units/load.h"
#include "schemas/runtime/assert.h"

#define CHOICE_WORK 5

static_assert (
    ORDER_LINES_COUNT_MAX * UINT64_C (100000) <= UINT64_MAX / MINOR_UNITS_MAX, "the dearest order has a total");
static_assert (ORDER_LINES_COUNT_MAX <= 100, "two digits name a line");

/* "lines[12].offer" */
static const char *line_field (struct service_call *call, size_t line, const char *member)
{
    maitre_assert (line < ORDER_LINES_COUNT_MAX);
    char digits[3] = {0};
    if (line >= 10)
        digits[0] = (char) ('0' + line / 10);
    digits[line >= 10] = (char) ('0' + line % 10);
    return service_text (call, "lines[", digits, "].", member, NULL, NULL);
}

static void refuse_line (struct service_call *call, enum status status, const char *reason, const char *message,
    const struct order_line *lines, size_t line, const char *member)
{
    const char *field = line_field (call, line, member);
    struct refusal refusal = {
        .has_field = true, .field = bytes_text (field), .has_offer = true, .offer = lines[line].offer};
    service_refuse (call, status, reason, message, &refusal);
}

/* A text of others' in a message. */
static const char *quoted (struct service_call *call, struct bytes name)
{
    char *text = service_zero (call, name.len + 1);
    memcpy (text, name.data, name.len);
    return text;
}

/* The allergens of a line, collected from its dish and its choices. */
struct allergens {
    uint64_t stated;
    bool incomplete; /* one of them states nothing */
};

static void add_allergens (struct allergens *allergens, bool stated, uint64_t set)
{
    allergens->stated |= stated ? set : 0;
    allergens->incomplete = allergens->incomplete || !stated;
}

/* An empty set means "none", so a line has one only if everything in it says so. */
static void set_allergens (struct order_line *line, const struct allergens *allergens)
{
    line->has_allergens = allergens->stated != 0 || !allergens->incomplete;
    line->allergens = allergens->stated;
    line->has_allergens_incomplete = line->allergens_incomplete = line->has_allergens && allergens->incomplete;
}

/* Adds the prices and allergens of what is chosen; the same choice twice is twice as much of it. False after refusing. */
static bool add_choices (struct service_call *call, const struct offer *offer, struct order_line *lines, size_t line,
    uint64_t day, uint64_t *price_minor)
{
    struct allergens allergens = {0};
    add_allergens (&allergens, offer->has_dish && offer->dish.has_allergens, offer->dish.allergens);
    const struct bytes *wanted = lines[line].options;
    size_t known = 0, count = lines[line].options_count;
    for (size_t i = 0; i < offer->options_count; i++) {
        const struct offer_option *option = &offer->options[i];
        uint64_t chosen = 0;
        meter_charge (option->choices_count * count * CHOICE_WORK);
        for (size_t j = 0; j < option->choices_count * count; j++) {
            const struct offer_choice *choice = &option->choices[j / count];
            if (!bytes_equal (choice->name, wanted[j % count]))
                continue;
            if (dish_choice_is_gone (choice, day) && !PLANTED (CHOICE_GONE_SOLD)) {
                refuse_line (call, STATUS_FAILED_PRECONDITION, "SOLD_OUT",
                    service_text (call, quoted (call, choice->name), " is sold out; choose something else", NULL, NULL,
                        NULL, NULL),
                    lines, line, "options");
                return false;
            }
            chosen++;
            add_allergens (&allergens, choice->has_allergens, choice->allergens);
            *price_minor += choice->price_minor;
        }
        if (chosen < option->least || chosen > (option->has_most ? option->most : 1)) {
            refuse_line (call, STATUS_INVALID_ARGUMENT, "BAD_OPTION",
                service_text (call, "too few or too many are chosen of: ", quoted (call, option->name),
                    "; the offer says how many it takes", NULL, NULL, NULL),
                lines, line, "options");
            return false;
        }
        known += chosen;
    }
    set_allergens (&lines[line], &allergens);
    if (known == count && *price_minor <= MINOR_UNITS_MAX)
        return true;
    refuse_line (call, STATUS_INVALID_ARGUMENT, "BAD_OPTION",
        "the offer has no such choice, or it costs too much; read the offer again", lines, line, "options");
    return false;
}

static void add_present_allergens (const struct offer *offer, struct order_line *line)
{
    struct allergens allergens = {0};
    add_allergens (&allergens, offer->has_dish && offer->dish.has_allergens, offer->dish.allergens);
    for (size_t i = 0; i < line->options_count; i++) {
        const struct offer_choice *choice = dish_find_choice (offer->options, offer->options_count, line->options[i]);
        add_allergens (&allergens, choice != NULL && choice->has_allergens, choice != NULL ? choice->allergens : 0);
    }
    allergens.stated |= line->has_allergens ? line->allergens : 0;
    allergens.incomplete = allergens.incomplete && (!line->has_allergens || line->allergens_incomplete);
    set_allergens (line, &allergens);
}

void order_add_allergens (struct service_call *call, struct order *order)
{
    for (size_t i = 0; order_is_unfinished (order) && i < order->lines_count; i++) {
        size_t mark = call->arena->used;
        struct key key = key_entity (TABLE_OFFER, &order->lines[i].offer);
        struct offer offer;
        if (service_load (call, &key, &offer_type, &offer))
            add_present_allergens (&offer, &order->lines[i]);
        else
            service_damage (call); /* offers are never deleted */
        call->arena->used = mark;
    }
}

/* An old order shows what was ordered, whatever the dish is called by then. */
static bool read_dish (struct service_call *call, struct order_line *lines, size_t line, uint64_t day,
    uint64_t handover, uint64_t *price_minor)
{
    size_t mark = call->arena->used;
    uint8_t name[NAME_TEXT_LEN_MAX];
    struct offer offer;
    struct key key = key_entity (TABLE_OFFER, &lines[line].offer);
    if (!service_load (call, &key, &offer_type, &offer)) {
        service_damage (call); /* a head stands for an offer */
        return false;
    }
    if (!add_choices (call, &offer, lines, line, day, price_minor))
        return false;
    size_t len = offer.name.len;
    memcpy (name, offer.name.data, len);
    call->arena->used = mark; /* its description is not worth the memory */
    lines[line].has_name = true;
    lines[line].has_tax_rate = true;
    lines[line].tax_rate =
        handover == HANDOVER_TABLE && offer.dish.has_eat_in_tax_rate ? offer.dish.eat_in_tax_rate : offer.tax_rate;
    lines[line].has_refunded = false;
    lines[line].refunded = 0;
    lines[line].name = service_copy (call, bytes_of (name, len));
    return true;
}

/* A dish that is sold by date has the price and the stock of the order's own time. An order without a chosen time may
 * name another bucket, which is how programs ordered ahead before there was `wanted_ms`. False after refusing. */
static bool choose_bucket (struct service_call *call, struct order_line *lines, size_t i, const struct offer_head *head,
    const struct order_timing *timing)
{
    bool dated = head->kind == OFFER_KIND_DISH && calendar_bucket_s (head) > 0;
    uint64_t own = dated ? order_timing_bucket (call, head, timing) : head->first;
    if (!lines[i].has_bucket) {
        lines[i].has_bucket = true;
        lines[i].bucket = timing->for_later || offer_has_range (head, own, 1) ? own : head->first;
    }
    if (!dated || !timing->for_later || lines[i].bucket == own || rights_may (call, &head->provider, RIGHT_ORDERS))
        return true;
    refuse_line (call, STATUS_INVALID_ARGUMENT, "WRONG_DAY",
        "this line is for another day or time than the order; leave its date out, or place a separate order", lines, i,
        "bucket");
    return false;
}

static uint64_t price_in (struct service_call *call, const struct offer_head *head, uint64_t bucket)
{
    size_t mark = call->arena->used;
    struct price_list prices;
    price_list_open (call, head, &prices);
    uint64_t price_minor = price_list_at (&prices, bucket);
    call->arena->used = mark; /* the list holds the whole offer */
    return price_minor;
}

bool order_read_lines (struct service_call *call, const struct id *provider, struct order_line *lines, size_t count,
    const struct order_timing *timing, uint64_t handover, bool open, struct offer_head *heads)
{
    maitre_assert (count >= 1);
    maitre_assert (count <= ORDER_LINES_COUNT_MAX);
    for (size_t i = 0; i < count; i++) {
        struct offer_head *head = &heads[i];
        if (!(open ? hold_open_offer : offer_head_load) (call, &lines[i].offer, head)) {
            refuse_line (call, STATUS_NOT_FOUND, "NO_OFFER",
                "the provider has no such offer; read the list of its offers again", lines, i, "offer");
            return false;
        }
        if (open && !waiting_is_served (call, head))
            return false;
        if (!id_equal (&head->provider, provider)) {
            refuse_line (call, STATUS_INVALID_ARGUMENT, "WRONG_PROVIDER",
                "the offer is another provider's; place one order with each provider", lines, i, "offer");
            return false;
        }
        if (memcmp (head->currency, heads[0].currency, sizeof head->currency) != 0) {
            refuse_line (call, STATUS_INVALID_ARGUMENT, "CURRENCY_MIXED",
                "the offers are priced in different currencies; place one order in each", lines, i, "offer");
            return false;
        }
        if (!choose_bucket (call, lines, i, head, timing))
            return false;
        if (!offer_has_range (head, lines[i].bucket, 1)) {
            struct counter_shortage shortage = {
                .verdict = COUNTER_OUT_OF_RANGE, .offer = head->offer, .bucket = (uint32_t) lines[i].bucket};
            load_refuse (call, &shortage, NULL);
            return false;
        }
        head->price_minor = price_in (call, head, lines[i].bucket);
        if (!read_dish (call, lines, i, timing->day, handover, &head->price_minor))
            return false;
    }
    return true;
}

struct order_line *order_copy_lines (struct service_call *call, const struct order_line *lines, size_t count)
{
    maitre_assert (count >= 1);
    maitre_assert (count <= ORDER_LINES_COUNT_MAX);
    struct order_line *copy = service_alloc (call, count * sizeof *copy);
    memcpy (copy, lines, count * sizeof *copy);
    return copy;
}

static void refuse_closed (struct service_call *call, const struct id *offer, size_t line, uint64_t state)
{
    maitre_assert (state != OFFER_STATE_OPEN);
    const char *field = line_field (call, line, "offer");
    struct refusal refusal = {.has_field = true,
        .field = bytes_text (field),
        .has_offer = true,
        .offer = *offer,
        .has_state = true,
        .state = state};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "CLOSED",
        "the offer is not open at present; order something else, or wait until it is open again", &refusal);
}

/* The line as the offer's rules see it. It is written to items[i]. */
static struct sale sale_of (struct service_call *call, const struct order_line *lines, size_t i,
    const struct offer_head *head, struct reserve_item *items)
{
    items[i] = (struct reserve_item){
        .offer = lines[i].offer, .first = lines[i].bucket, .has_quantity = true, .quantity = lines[i].quantity};
    return (struct sale){.kind = SALE_ORDER,
        .customer = &call->principal.id,
        .head = head,
        .items = items,
        .count = i + 1,
        .index = i,
        .added = lines[i].bucket};
}

bool order_is_for_sale (struct service_call *call, const struct order_line *line, const struct offer_head *head)
{
    struct reserve_item item;
    struct sale sale = sale_of (call, line, 0, head, &item);
    return sale_is_allowed (call, &sale);
}

bool order_check_menu (
    struct service_call *call, const struct order_line *lines, size_t count, const struct offer_head *heads)
{
    maitre_assert (count >= 1);
    struct reserve_item *items = service_zero (call, count * sizeof *items);
    for (size_t i = 0; i < count; i++) {
        uint64_t state = taken_state (call, &heads[i]);
        if (state != OFFER_STATE_OPEN) {
            refuse_closed (call, &lines[i].offer, i, state);
            return false;
        }
        struct sale sale = sale_of (call, lines, i, &heads[i], items);
        if (!PLANTED (ROOMS_BY_ORDER) && !sale_check (call, &sale))
            return false;
        if (lines[i].has_unit_price_minor && lines[i].unit_price_minor != heads[i].price_minor) {
            refuse_line (call, STATUS_ABORTED, "PRICE_CHANGED",
                "the price is another one now; show the present price, then order at it", lines, i, "unit_price_minor");
            return false;
        }
    }
    return true;
}
