/* Chooses the reads that follow from a recording's rows, and stores their answers. */
#include "test/compat/rows/answers.h"

#include "node/services/base/amount.h"
#include "schemas/generated/calendar.h"
#include "schemas/generated/folio.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/members.h"
#include "schemas/generated/message.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/report.h"
#include "schemas/generated/series.h"
#include "schemas/generated/till.h"
#include "schemas/generated/units.h"

constexpr uint64_t DAY_MS = 86400000;
constexpr uint64_t NIGHTS = 62; /* from yesterday, of which availability and the plan of rooms are read */

struct recorder {
    struct shards early, late; /* before and after the timers */
    size_t position;           /* of the shard that is read */
    uint64_t today;
    struct state_image *answers;
};

static void ask (struct recorder *recorder, uint32_t number, const void *request)
{
    const struct method *method = method_by_number (number);
    uint8_t body[1024];
    size_t len = 0;
    const enum status status = codec_encode (method->request, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    struct answer late = {.position = recorder->position, .method = number, .request = bytes_of (body, len)};
    struct answer early = late;
    if (!answer_ask (&recorder->late, &late))
        return;
    late.is_early =
        answer_ask (&recorder->early, &early) && early.status == late.status && bytes_equal (early.reply, late.reply);
    answer_append (recorder->answers, &late);
}

#define ASK(method, type, ...) ask (recorder, METHOD_NUMBER_##method, &(struct type){__VA_ARGS__})
#define WITH(field, value) .has_##field = true, .field = (value)

static void ask_availability (struct recorder *recorder, struct id offer, uint64_t first, uint64_t count)
{
    ASK (AVAIL_CHECK, avail_check_request, .queries = &(struct avail_query){offer, first, WITH (count, count)},
        .queries_count = 1);
}

static void ask_reports (struct recorder *recorder, struct id provider, uint64_t first, uint64_t last, bool totals)
{
#define DAYS .provider = provider, .first_day = first, .last_day = last, WITH (totals_only, totals)
    ASK (REPORT_OCCUPANCY, report_bookings_request, DAYS, WITH (by_offer, totals));
    ASK (REPORT_COVERS, report_bookings_request, DAYS, WITH (by_offer, totals));
    ASK (REPORT_SALES, report_sales_request, DAYS, WITH (by_offer, totals));
    ASK (REPORT_GUESTS, report_guests_request, DAYS, WITH (by_country, totals));
    ASK (REPORT_TAKINGS, report_takings_request, DAYS, WITH (by_way, true), WITH (by_tax_rate, true));
#undef DAYS
    if (totals)
        ASK (REPORT_LINES, report_lines_request, .provider = provider, .first_day = first, .last_day = last);
}

static void ask_provider (struct recorder *recorder, struct id id)
{
    const uint64_t today = recorder->today;
    ASK (CATALOG_GET, catalog_get_request, .id = id);
    ASK (CATALOG_LIST_MEMBERS, list_members_request, .provider = id);
    ASK (CATALOG_CONFLICTS, conflicts_request, .provider = id);
    ASK (CALENDAR_CONFLICTS, calendar_conflicts_request, .provider = id);
    ASK (UNITS_PLAN, units_plan_request, .provider = id, WITH (day, today - 1), WITH (days, NIGHTS));
    ASK (RESERVE_LIST, reserve_list_request, WITH (provider, id));
    ASK (RESERVE_LIST_DAY, reserve_list_day_request, .provider = id);
    ASK (ORDER_LIST, order_list_request, WITH (provider, id));
    ASK (INVOICE_LIST, invoice_list_request, WITH (provider, id), WITH (unpaid, true));
    /* Each page would repeat the accounts. */
    ASK (PAY_STATEMENT, pay_statement_request, .owner = id, WITH (page_size, 1000));
    ASK (TILL_LIST, till_list_request, .provider = id);
    ASK (MESSAGE_INBOX, inbox_request, .provider = id);
    /* A report takes time for each day, so the long one begins shortly before the provider did. */
    const uint64_t age_days = amount_min (amount_less (today, id_time_ms (&id) / DAY_MS), 1000);
    ask_reports (recorder, id, today - age_days - 30, today + 60, true);
    ask_reports (recorder, id, today - 3, today + 14, false);
}

static void ask_money (struct recorder *recorder, struct id id)
{
    ASK (PAY_BILL, pay_bill_request, .about = id, WITH (with_lines, true));
    ASK (PAY_FOLIO, pay_folio_request, .about = id);
    ASK (PAY_RECEIPTS, pay_receipts_request, .about = id);
    ASK (INVOICE_PREVIEW, invoice_create_request, .about = id, WITH (buyer_name, BYTES_LITERAL ("Buyer")));
}

static void decode (const struct codec_type *type, struct bytes row, void *value)
{
    alignas (max_align_t) static uint8_t memory[SERVICES_ARENA_BYTES_MIN];
    struct arena arena;
    arena_init (&arena, memory, sizeof memory);
    const enum status status = codec_decode (type, row, CODEC_STRICT, &arena, value, nullptr);
    maitre_assert (status == STATUS_OK);
}

static void ask_reservation (struct recorder *recorder, struct id id, struct bytes row)
{
    struct reservation stored;
    decode (&reservation_type, row, &stored);
    ASK (RESERVE_GET, reserve_get_request, .reservation = id);
    ASK (RESERVE_QUOTE_CANCEL, reserve_cancel_request, .reservation = id, WITH (guests_wish, true));
    ask_money (recorder, id);
    for (const struct reserve_item *item = stored.items; item < stored.items + stored.items_count; item++)
        ask_availability (recorder, item->offer, item->first, item->has_count ? item->count : 1);
}

static void ask_offer (struct recorder *recorder, struct id id, struct bytes row)
{
    struct offer stored;
    decode (&offer_type, row, &stored);
    ASK (CATALOG_GET, catalog_get_request, .id = id);
    const uint64_t first = recorder->today - 1;
    if (stored.bucket_kind == BUCKET_KIND_POOL)
        ask_availability (recorder, id, stored.first_bucket, 1);
    else if (stored.bucket_kind == BUCKET_KIND_NIGHT && first < stored.last_bucket)
        ask_availability (recorder, id, first, NIGHTS);
}

static void ask_row (struct recorder *recorder, struct bytes key, struct bytes row)
{
    struct id id;
    if (!key_read_id (key, 1, &id))
        return;
    switch (key.data[0]) {
    case TABLE_PROVIDER:
        ask_provider (recorder, id);
        break;
    case TABLE_OFFER:
        ask_offer (recorder, id, row);
        break;
    case TABLE_RESERVATION:
        ask_reservation (recorder, id, row);
        break;
    case TABLE_ORDER:
        ASK (ORDER_GET, order_get_request, .order = id);
        ask_money (recorder, id);
        break;
    case TABLE_PAYMENT:
        ASK (PAY_GET, pay_get_request, .payment = id);
        break;
    case TABLE_INVOICE:
        ASK (INVOICE_GET, invoice_get_request, .provider = id, .number = bytes_get_u64 (key.data + 1 + ID_SIZE));
        break;
    case TABLE_CALENDAR:
        ASK (CALENDAR_GET, calendar_request, .calendar = id);
        break;
    case TABLE_SERIES:
        ASK (SERIES_GET, series_get_request, .series = id);
        break;
    case TABLE_USER_ID:
        ASK (AUTH_GET_USER, get_user_request, .user = id);
        break;
    default:
        break;
    }
}

static void write_number (FILE *out, uint64_t number)
{
    uint8_t packed[8];
    bytes_put_u64 (packed, number);
    (void) fwrite (packed, sizeof packed, 1, out);
}

static void write_bytes (FILE *out, const void *data, size_t len)
{
    write_number (out, len);
    if (len > 0)
        (void) fwrite (data, len, 1, out);
}

static void write_recording (struct old_rows *rows, FILE *out)
{
    write_bytes (out, rows->names, strlen (rows->names));
    write_number (out, rows->shards_count);
    for (size_t i = 0; i < rows->shards_count; i++) {
        uint64_t *numbers[OLD_ROWS_NUMBERS];
        old_rows_numbers (&rows->shards[i], numbers);
        for (size_t k = 0; k < OLD_ROWS_NUMBERS; k++)
            write_number (out, *numbers[k]);
        write_bytes (out, rows->shards[i].rows.data, rows->shards[i].rows.len);
    }
    write_bytes (out, rows->answers.data, rows->answers.len);
}

void record_answers (struct old_rows *rows, FILE *out)
{
    struct recorder recorder = {.answers = &rows->answers};
    state_image_close (&rows->answers);
    shards_init (&recorder.early, rows);
    shards_init (&recorder.late, rows);
    const bool is_quiet = shards_run_timers (&recorder.late);
    maitre_assert (is_quiet);
    for (; recorder.position < rows->shards_count; recorder.position++) {
        const struct world *w = &recorder.early.worlds[recorder.position];
        struct tree_cursor cursor;
        recorder.today = w->now_ms / DAY_MS;
        tree_seek (w->map.tree, (struct bytes){}, &cursor);
        for (const struct tree_entry *entry; (entry = tree_next (&cursor)) != nullptr;)
            ask_row (&recorder, tree_key (entry), tree_value (entry));
    }
    shards_close (&recorder.early);
    shards_close (&recorder.late);
    write_recording (rows, out);
}
