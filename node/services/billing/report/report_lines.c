/* report.Lines: the folios' lines, day by day. A day has those of the reservations that have never changed, and then
 * those of the stored entries (../journal.h). A page ends within a day only if that day is very large. */
#include "node/services/billing/report/report.h"

#include "node/services/billing/invoice/invoice.h"
#include "node/services/billing/journal.h"
#include "node/services/booking/lookup/reserve_lookup.h"
#include "node/services/inventory/stock/price.h"

#define ROW_BYTES 96 /* as encoded, at most, without the name */
#define ENTRY_BYTES_MAX (FOLIO_ENTRY_LINES_COUNT_MAX * (ROW_BYTES + INVOICE_LINE_NAME_LEN_MAX))
#define PAGE_BYTES ((REPORT_LINES_REPLY_LINES_COUNT_MAX - FOLIO_ENTRY_LINES_COUNT_MAX) * (size_t) ROW_BYTES)
#define OPENING_STEPS 10 /* composing an entry costs as much as reading this many */
#define INDEX_KEY_BYTES (1 + 2 * ID_SIZE + 8)

static_assert (
    TABLE_RESERVATION_DAYS < TABLE_FOLIO_DAY, "one position serves both indexes, which are read in this order");
static_assert ((int) POSTING_KIND_GOODWILL == (int) FOLIO_LINE_KIND_GOODWILL, "the kinds of a sale are the same");

struct listing {
    struct service_call *call;
    struct invoice_settings settings;
    uint64_t day;
    struct key position; /* the next index row of that day */
    size_t steps;
    struct report_lines_reply reply;
    uint8_t *texts; /* of the rows */
    size_t texts_len;
};

static bool is_full (const struct listing *list)
{
    return list->steps >= REPORT_STEPS_MAX || list->reply.lines_count * ROW_BYTES + list->texts_len >= PAGE_BYTES;
}

static struct bytes keep (struct listing *list, struct bytes text)
{
    list->texts_len += text.len;
    return bytes_of (memcpy (list->texts + list->texts_len - text.len, text.data, text.len), text.len);
}

static void add_row (struct listing *list, struct report_line row)
{
    int best = -1;
    meter_charge (list->settings.accounts_count);
    for (size_t i = 0; i < list->settings.accounts_count; i++) {
        const struct account_rule *rule = &list->settings.accounts[i];
        int weight = 4 * rule->has_name + 2 * rule->has_kind + rule->has_tax_rate;
        if (weight > best &&
            (row.moved || row.written_off ? rule->has_name
                : rule->has_kind          ? rule->kind == row.kind
                                          : row.has_tax_rate) &&
            (!rule->has_tax_rate || (row.has_tax_rate && rule->tax_rate == row.tax_rate)) &&
            (!rule->has_name || bytes_equal (rule->name, row.name))) {
            best = weight;
            row.has_account = true;
            row.account = rule->account;
        }
    }
    row.has_net_minor = row.has_tax_minor = row.has_tax_rate;
    row.net_minor = row.amount_minor - row.tax_minor;
    if (row.amount_minor != 0)
        list->reply.lines[list->reply.lines_count++] = row;
}

/* The desk pays a refund out of its till if the card's refund has failed, or the payment was imported. */
static uint64_t method_of (struct service_call *call, const struct folio_line *line)
{
    struct payment payment;
    if (line->moved || line->written_off) /* programs of earlier releases could not read a further kind */
        return POSTING_KIND_IMPORTED;
    if (line->has_tender)
        return POSTING_KIND_CASH + line->tender - PAY_TENDER_CASH;
    if (!payment_load (call, &line->payment, &payment)) {
        service_damage (call);
        return POSTING_KIND_CASH;
    }
    if (line->kind == FOLIO_LINE_KIND_REFUND && payment.tender == PAY_TENDER_IMPORTED)
        return POSTING_KIND_CASH;
    if (payment.way != PAY_WAY_DESK && bytes_equal (line->name, BYTES_LITERAL (JOURNAL_DESK_REFUND)))
        return POSTING_KIND_CASH; /* cluster version 4 recorded no tender */
    if (payment.way != PAY_WAY_DESK)
        return payment.way == PAY_WAY_CARD ? POSTING_KIND_CARD : POSTING_KIND_WALLET;
    return POSTING_KIND_CASH +
           amount_less (payment.has_first_tender ? payment.first_tender : payment.tender, PAY_TENDER_CASH);
}

/* The money of an opening entry has moved before cluster version 4, on unknown days. */
static void add_entry (struct listing *list, const struct id *about, const struct folio_entry *entry)
{
    list->steps += 1 + entry->lines_count / 4;
    for (size_t i = 0; i < entry->lines_count; i++) {
        const struct folio_line *line = &entry->lines[i];
        if (journal_day (entry, line) != list->day || (entry->opening && !line->has_tax_rate))
            continue;
        const bool is_money = line->has_payment || line->has_tender || line->moved || line->written_off;
        const struct report_line row = {.day = list->day,
            .reference = keep (list, reserve_reference (list->call, about)),
            .has_moved = line->moved,
            .moved = line->moved,
            .has_written_off = line->written_off,
            .written_off = line->written_off,
            .kind = is_money ? method_of (list->call, line) : line->kind,
            .name = keep (list, line->name),
            .amount_minor = line->amount_minor,
            .has_tax_rate = line->has_tax_rate && !is_money,
            .tax_rate = line->tax_rate,
            .tax_minor = line->tax_minor,
            .currency = keep (list, line->currency),
            .decimals = offer_decimals (line->currency)};
        add_row (list, row);
    }
}

static enum service_row add_unchanged (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    struct key key = journal_key (id, 1);
    struct folio_booking booking;
    struct folio_entry entry;
    if (is_full (list))
        return SERVICE_ROW_FULL;
    if (service_exists (call, &key) || !folio_load (call, id, BILL_KIND_RESERVATION, &booking))
        return SERVICE_ROW_SKIPPED;
    size_t steps = OPENING_STEPS;
    for (size_t i = 0; i < booking.reservation->items_count; i++)
        steps += reserve_item_count (&booking.reservation->items[i]) / 32;
    for (size_t number = 1, mark = call->arena->used; journal_read (call, booking, number, &entry);
         number++, call->arena->used = mark) {
        list->steps += steps;
        if (id_equal (&entry.provider, &list->settings.provider)) {
            add_entry (list, id, &entry);
            break;
        }
    }
    return SERVICE_ROW_SKIPPED; /* the walk takes its memory back */
}

static bool take_key (void *argument, struct bytes key, struct bytes value)
{
    (void) value;
    if (key.len == INDEX_KEY_BYTES)
        key_bytes (argument, key);
    return false;
}

/* False if the page ends within the day. */
static bool add_day (struct listing *list)
{
    struct service_call *call = list->call;
    const struct id *provider = &list->settings.provider;
    const struct service_page page = {.cursor = key_of (&list->position)};
    struct reserve_walk walk = {.page = &page, .visit = add_unchanged, .argument = list};
    reserve_walk_days (call, &walk, provider, list->day, list->day);
    list->steps += RESERVE_LOOKUP_CLASSES + walk.scanned / 4;
    if (walk.token.len > 0) {
        size_t head_len = service_page_token (call, &page, (struct bytes){0}).len;
        list->position.len = 0;
        key_bytes (&list->position, bytes_of (walk.token.data + head_len, walk.token.len - head_len));
        return false;
    }
    struct key first = journal_day_key (provider, list->day), end = journal_day_key (provider, list->day + 1);
    if (bytes_compare (key_of (&list->position), key_of (&first)) < 0)
        list->position = first;
    for (size_t mark = call->arena->used; !is_full (list) && !call->damaged; call->arena->used = mark) {
        struct key row = {.len = 0};
        struct folio_entry entry;
        struct id about;
        if (bytes_compare (key_of (&list->position), key_of (&end)) < 0)
            state_scan (call->state, key_of (&list->position), key_of (&end), false, take_key, &row);
        if (row.len == 0 || !key_read_id (key_of (&row), first.len, &about))
            return true;
        struct key key = journal_key (&about, bytes_get_u32 (row.b + row.len - 4));
        if (service_load (call, &key, &folio_entry_type, &entry))
            add_entry (list, &about, &entry);
        else
            service_damage (call);
        list->position = row;
        key_bytes (&list->position, BYTES_LITERAL ("\0"));
    }
    return false;
}

void report_lines_read (struct service_call *call)
{
    const struct report_lines_request *request = call->request;
    const struct report_query query = {
        .provider = request->provider, .first_day = request->first_day, .last_day = request->last_day};
    struct service_page page;
    if (report_open (call, query) == NULL || !report_check_index (call, reserve_lookup_is_complete (call->state)) ||
        !service_page_open (call, &page))
        return;
    struct listing list = {.call = call,
        .settings = invoice_settings_load (call, &request->provider),
        .day = request->first_day,
        .reply.lines = service_alloc (call, REPORT_LINES_REPLY_LINES_COUNT_MAX * sizeof (struct report_line)),
        .texts = service_alloc (call, PAGE_BYTES + ENTRY_BYTES_MAX)};
    if (page.cursor.len >= 4) {
        list.day = amount_max (list.day, bytes_get_u32 (page.cursor.data));
        key_bytes (&list.position, bytes_of (page.cursor.data + 4, page.cursor.len - 4));
    }
    for (; list.day <= request->last_day && list.steps + list.reply.lines_count < REPORT_STEPS_BEGIN && add_day (&list);
         list.day++)
        list.position.len = 0;
    struct key cursor = {.len = 0};
    key_u32 (&cursor, (uint32_t) list.day);
    key_bytes (&cursor, key_of (&list.position));
    list.reply.has_page_token = list.day <= request->last_day;
    list.reply.page_token = service_page_token (call, &page, key_of (&cursor));
    if (!call->damaged)
        service_reply_ok (call, &report_lines_reply_type, &list.reply);
}
