/* One restaurant: an offer per item, N portions of each; prices change before the order that shows them.
 *
 * Orders of one provider hold their order: one call at a time.
 */
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/replay/replay.h"

#define ORDERS_ITEMS_MAX 4096
#define ORDERS_LINES_MAX 64
#define ORDERS_ITEM_NAME_MAX 100
#define ORDERS_PRICE_MAX 100000000 /* pence */

enum column { ORDER_ID, ITEM, QUANTITY, UNIT_PRICE, COLUMNS };
static const struct table_column columns[COLUMNS] = {
    [ORDER_ID] = {.spellings = "order_id"},
    [ITEM] = {.spellings = "item"},
    [QUANTITY] = {.spellings = "quantity"},
    [UNIT_PRICE] = {.spellings = "unit_price"},
};

struct item {
    char name[ORDERS_ITEM_NAME_MAX];
    struct id offer;
    uint64_t first_price, price, version;
};

struct line {
    uint32_t item, quantity;
    uint64_t price;
    char order_id[24];
    size_t index, order_index; /* of this line in the file, and of the first line of its order */
};

struct orders {
    struct replay replay;
    struct id provider;
    uint64_t stock;
    struct item *items;
    uint32_t item_count;
    struct line *lines;
    size_t line_count, line_room;
    uint64_t orders, price_changes, placed, refused_sold_out, units_sold, revenue_minor;
};

static uint32_t find_item (struct orders *orders, const char *name, uint64_t price)
{
    for (uint32_t i = 0; i < orders->item_count; i++)
        if (strcmp (orders->items[i].name, name) == 0)
            return i;
    for (uint32_t i = 0; i < orders->item_count; i++) /* not by these letters: perhaps by others that mean the same */
        if (text_same (orders->items[i].name, name))
            return i;
    if (orders->item_count == ORDERS_ITEMS_MAX)
        return UINT32_MAX;
    struct item *item = &orders->items[orders->item_count];
    snprintf (item->name, sizeof item->name, "%s", name);
    item->first_price = item->price = price;
    return orders->item_count++;
}

static int add_line (struct orders *orders, const struct table *table, const struct table_row *row)
{
    uint64_t price, quantity;
    char currency[4] = "GBP";
    if (!table_text (table, row, ORDER_ID, sizeof orders->lines->order_id - 1) ||
        !table_text (table, row, ITEM, ORDERS_ITEM_NAME_MAX - 1) ||
        !table_count (table, row, QUANTITY, 1, 100000, &quantity) ||
        !table_money (table, row, UNIT_PRICE, &price, currency))
        return CLI_USAGE;
    if (strcmp (currency, "GBP") != 0 || price > ORDERS_PRICE_MAX)
        return table_refuse (table, row, UNIT_PRICE, "must be in GBP, and below a million");
    uint32_t item = find_item (orders, row->cells[ITEM], price);
    if (item == UINT32_MAX)
        return table_refuse (table, row, ITEM, "is one item too many");
    if (orders->line_count == orders->line_room) {
        size_t room = orders->line_room == 0 ? 4096 : orders->line_room * 2;
        struct line *larger = realloc (orders->lines, room * sizeof *larger);
        if (larger == NULL)
            return cli_complain (CLI_FAILED, "no memory for the lines");
        orders->lines = larger;
        orders->line_room = room;
    }
    struct line *line = &orders->lines[orders->line_count++];
    *line = (struct line){.item = item, .quantity = (uint32_t) quantity, .price = price};
    snprintf (line->order_id, sizeof line->order_id, "%s", row->cells[ORDER_ID]);
    return CLI_OK;
}

static int compare_lines (const void *left, const void *right)
{
    const struct line *a = left, *b = right;
    if (a->order_index != b->order_index)
        return a->order_index < b->order_index ? -1 : 1;
    return (a->index > b->index) - (a->index < b->index);
}

/* The lines of an order need not stand together. It is placed where its first line is. */
static void gather_lines (struct orders *orders)
{
    json_t *firsts = json_object ();
    for (size_t i = 0; i < orders->line_count; i++) {
        struct line *line = &orders->lines[i];
        const json_t *first = json_object_get (firsts, line->order_id);
        line->index = i;
        line->order_index = first != NULL ? (size_t) json_integer_value (first) : i;
        if (first == NULL)
            json_object_set_new_nocheck (firsts, line->order_id, json_integer ((json_int_t) i));
    }
    json_decref (firsts);
    if (orders->line_count > 0)
        qsort (orders->lines, orders->line_count, sizeof *orders->lines, compare_lines);
}

static int load (struct orders *orders, const char *path)
{
    struct table table;
    orders->items = calloc (ORDERS_ITEMS_MAX, sizeof *orders->items);
    if (orders->items == NULL)
        return cli_complain (CLI_FAILED, "no memory for the items");
    int code = table_open (&table, path, columns, COLUMNS, &orders->replay.table_options) ? CLI_OK : CLI_USAGE;
    if (code == CLI_OK && table.count == 0)
        code = cli_complain (CLI_USAGE, "%s has no lines", path);
    for (size_t i = 0; i < table.count && code == CLI_OK; i++)
        code = add_line (orders, &table, &table.rows[i]);
    table_close (&table);
    gather_lines (orders);
    return code;
}

/* Puts the item at this price, in place of the version that was put last. */
static bool put_item (struct orders *orders, struct item *item, uint64_t price, const char *name)
{
    struct put_offer_request request = {.offer = item->offer,
        .provider = orders->provider,
        .kind = OFFER_KIND_DISH,
        .name = bytes_text (item->name),
        .price_minor = price,
        .currency = BYTES_LITERAL ("GBP"),
        .has_bucket_kind = true,
        .bucket_kind = BUCKET_KIND_POOL,
        .capacity = orders->stock,
        .has_version = item->version != 0,
        .version = item->version};
    struct put_reply reply;
    if (!replay_must (&orders->replay, METHOD_NUMBER_CATALOG_PUT_OFFER, &request, &orders->provider, name, &reply))
        return false;
    item->version = reply.version;
    item->price = price;
    return true;
}

static bool put_menu (struct orders *orders)
{
    char name[REPLAY_NAME_MAX];
    orders->provider = replay_provider_id (&orders->replay, "restaurant");
    for (uint32_t i = 0; i < orders->item_count; i++) {
        struct item *item = &orders->items[i];
        item->offer = replay_id (&orders->replay, &orders->provider, "item/%s", item->name);
        snprintf (name, sizeof name, "item %s", item->name);
        if (!put_item (orders, item, item->first_price, name))
            return false;
    }
    return true;
}

static bool place (struct orders *orders, size_t first, size_t count)
{
    struct replay *replay = &orders->replay;
    struct order_line lines[ORDERS_LINES_MAX];
    char name[REPLAY_NAME_MAX];
    uint64_t units = 0;
    for (size_t i = 0; i < count; i++) {
        const struct line *line = &orders->lines[first + i];
        lines[i] = (struct order_line){.offer = orders->items[line->item].offer,
            .quantity = line->quantity,
            .has_unit_price_minor = true,
            .unit_price_minor = orders->items[line->item].price};
        units += line->quantity;
    }
    struct order_place_request request = {.order = replay_id (replay, &orders->provider, "order/%zu", first),
        .provider = orders->provider,
        .lines = lines,
        .lines_count = count,
        .has_customer = true,
        .customer = replay_id (replay, NULL, "customer/%s", orders->lines[first].order_id)};
    struct replay_answer answer;
    struct order_reply value;
    snprintf (name, sizeof name, "order %s at line %zu", orders->lines[first].order_id, orders->lines[first].index + 1);
    if (!replay_call (replay, METHOD_NUMBER_ORDER_PLACE, &request, &orders->provider, name, &answer))
        return false;
    if (answer.reply.status == MAITRE_OK &&
        codec_decode (&order_reply_type, bytes_of (answer.body, answer.reply.body.len), CODEC_LENIENT, NULL, &value,
            NULL) == STATUS_OK &&
        value.has_total_minor) {
        orders->placed++;
        orders->units_sold += units;
        orders->revenue_minor += value.total_minor;
    } else if (strcmp (answer.reply.reason, "SOLD_OUT") == 0) {
        orders->refused_sold_out++;
    } else {
        replay_fail (replay, &answer.reply, name);
        return false;
    }
    return true;
}

static bool run (struct orders *orders)
{
    char name[REPLAY_NAME_MAX];
    for (size_t first = 0; first < orders->line_count;) {
        size_t count = 0;
        while (first + count < orders->line_count &&
               strcmp (orders->lines[first].order_id, orders->lines[first + count].order_id) == 0)
            count++;
        if (count > ORDERS_LINES_MAX) {
            orders->replay.code = cli_complain (CLI_USAGE, "order %s has %zu lines, more than %d",
                orders->lines[first].order_id, count, ORDERS_LINES_MAX);
            return false;
        }
        for (size_t i = first; i < first + count; i++) {
            struct item *item = &orders->items[orders->lines[i].item];
            if (item->price == orders->lines[i].price)
                continue;
            snprintf (name, sizeof name, "price of %s at line %zu", item->name, orders->lines[i].index + 1);
            if (!put_item (orders, item, orders->lines[i].price, name))
                return false;
            orders->price_changes++;
        }
        if (!place (orders, first, count))
            return false;
        orders->orders++;
        first += count;
    }
    return true;
}

static void report (const struct orders *orders)
{
    json_t *object = json_pack ("{s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:I, s:s, s:I}", "orders",
        (json_int_t) orders->orders, "lines", (json_int_t) orders->line_count, "items", (json_int_t) orders->item_count,
        "price_changes", (json_int_t) orders->price_changes, "placed", (json_int_t) orders->placed, "refused_sold_out",
        (json_int_t) orders->refused_sold_out, "units_sold", (json_int_t) orders->units_sold, "revenue_minor",
        (json_int_t) orders->revenue_minor, "run_id", orders->replay.run_id, "replayed",
        (json_int_t) orders->replay.replayed);
    if (orders->replay.cli->json) {
        cli_print_json (object);
    } else {
        cli_print_people (object);
        json_decref (object);
    }
}

int replay_orders (struct cli *cli)
{
    bool bad = false;
    struct orders *orders = calloc (1, sizeof *orders);
    if (orders == NULL)
        return cli_complain (CLI_FAILED, "no memory");
    orders->stock = cli_take_number (cli, "--stock", UINT64_MAX, 0, UINT32_MAX, &bad);
    const char *path = bad ? NULL : replay_options (&orders->replay, cli);
    int code = path == NULL ? CLI_USAGE : CLI_OK;
    if (code == CLI_OK && orders->stock == UINT64_MAX)
        code = cli_complain (CLI_USAGE, "replay orders needs --stock N; see maitre replay --help");
    if (code == CLI_OK)
        code = load (orders, path);
    if (code == CLI_OK)
        code = replay_open (&orders->replay, "restaurant", PROVIDER_KIND_RESTAURANT);
    if (code == CLI_OK) {
        orders->replay.total = orders->line_count; /* at most: orders and price changes */
        if (put_menu (orders) && run (orders))
            report (orders);
        code = orders->replay.code;
    }
    replay_close (&orders->replay);
    free (orders->items);
    free (orders->lines);
    free (orders);
    return code;
}
