/* The cells of a report, and the page token that carries them.
 *
 * A token is a checksum u64 over the request and the rest of the token, the window's first and last day u32, the number
 * of the window's cells u16, the position's length u8, the position, the window's cells, and the cells of the totals.
 * The checksum only catches mistakes. A caller who forges a token falsifies their own report and nothing else, because
 * every value is checked, and a position is only ever used within the provider's own rows.
 */
#include "node/services/billing/report/report.h"

#include "schemas/runtime/checksum.h"

#define HEAD_BYTES (8 + 4 + 4 + 2 + 1)
#define CELL_KEY_BYTES (4 + ID_SIZE + 3 + 1 + 2)
#define SUM_BYTES 7 /* enough for SUM_MAX */
#define CELL_BYTES (CELL_KEY_BYTES + REPORT_SUMS * SUM_BYTES)
#define SUM_MAX ((INT64_C (1) << 53) - 1) /* JavaScript reads larger numbers inexactly */

static_assert (HEAD_BYTES + KEY_BYTES_MAX + 2 * REPORT_CELLS_MAX * CELL_BYTES <= REPORT_TOKEN_LEN_MAX, "a token fits");

/* The byte order of packed keys is the order of the rows. */
static void pack_key (const struct report_cell *cell, uint8_t out[CELL_KEY_BYTES])
{
    bytes_put_u32 (out, cell->day);
    memcpy (out + 4, cell->group.currency, 3);
    memcpy (out + 7, cell->group.offer.b, ID_SIZE);
    out[7 + ID_SIZE] = cell->group.way;
    bytes_put_u16 (out + 8 + ID_SIZE, cell->group.tax_rate);
}

static int compare_key (const struct report_cell *cell, const uint8_t key[CELL_KEY_BYTES])
{
    uint8_t own[CELL_KEY_BYTES];
    pack_key (cell, own);
    return memcmp (own, key, CELL_KEY_BYTES);
}

bool report_cells_add (struct report_cells *cells, const struct report_cell *cell)
{
    uint8_t key[CELL_KEY_BYTES];
    size_t low = 0, high = cells->count;
    pack_key (cell, key);
    while (low < high) {
        size_t middle = (low + high) / 2;
        if (compare_key (&cells->cells[middle], key) < 0)
            low = middle + 1;
        else
            high = middle;
    }
    struct report_cell *found = &cells->cells[low];
    if (low == cells->count || compare_key (found, key) != 0) {
        if (cells->count == REPORT_CELLS_MAX)
            return false;
        memmove (found + 1, found, (cells->count++ - low) * sizeof *found);
        *found = (struct report_cell){.day = cell->day, .group = cell->group};
    }
    for (size_t i = 0; i < REPORT_SUMS; i++)
        if (__builtin_add_overflow (found->sums[i], cell->sums[i], &found->sums[i]) || found->sums[i] > SUM_MAX ||
            found->sums[i] < -SUM_MAX)
            return false;
    return true;
}

static uint64_t checksum_of (const struct report *report, struct bytes rest)
{
    const struct report_query *query = &report->query;
    uint8_t request[ID_SIZE + 4 + 4 + 1 + 8];
    memcpy (request, query->provider.b, ID_SIZE);
    bytes_put_u32 (request + ID_SIZE, (uint32_t) query->first_day);
    bytes_put_u32 (request + ID_SIZE + 4, (uint32_t) query->last_day);
    request[ID_SIZE + 8] = query->totals_only;
    bytes_put_u64 (request + ID_SIZE + 9, query->options);
    return checksum64 (checksum64 (report->call->method->number, bytes_of (request, sizeof request)), rest);
}

static void write_sum (int64_t sum, uint8_t out[SUM_BYTES])
{
    uint8_t packed[8];
    bytes_put_u64 (packed, (uint64_t) (sum * 256));
    memcpy (out, packed, SUM_BYTES);
}

static int64_t read_sum (const uint8_t in[SUM_BYTES])
{
    uint8_t packed[8] = {0};
    memcpy (packed, in, SUM_BYTES);
    return (int64_t) bytes_get_u64 (packed) / 256;
}

static uint8_t *write_cells (const struct report_cells *cells, uint8_t *out)
{
    for (size_t i = 0; i < cells->count; i++, out += CELL_BYTES) {
        pack_key (&cells->cells[i], out);
        for (size_t k = 0; k < REPORT_SUMS; k++)
            write_sum (cells->cells[i].sums[k], out + CELL_KEY_BYTES + SUM_BYTES * k);
    }
    return out;
}

struct bytes report_token_write (const struct report *report)
{
    size_t len = HEAD_BYTES + report->position.len + (report->window.count + report->totals.count) * CELL_BYTES;
    uint8_t *token = service_alloc (report->call, len);
    bytes_put_u32 (token + 8, (uint32_t) report->first_day);
    bytes_put_u32 (token + 12, (uint32_t) (report->position.len > 0 ? report->last_day : report->first_day));
    bytes_put_u16 (token + 16, (uint16_t) report->window.count);
    token[18] = (uint8_t) report->position.len;
    memcpy (token + HEAD_BYTES, report->position.b, report->position.len);
    (void) write_cells (&report->totals, write_cells (&report->window, token + HEAD_BYTES + report->position.len));
    bytes_put_u64 (token, checksum_of (report, bytes_of (token + 8, len - 8)));
    return bytes_of (token, len);
}

/* False unless a reply can hold the cell. */
static bool read_cell (const uint8_t *in, uint64_t first_day, uint64_t last_day, struct report_cell *cell)
{
    *cell = (struct report_cell){
        .day = bytes_get_u32 (in), .group = {.way = in[7 + ID_SIZE], .tax_rate = bytes_get_u16 (in + 8 + ID_SIZE)}};
    memcpy (cell->group.currency, in + 4, 3);
    memcpy (cell->group.offer.b, in + 7, ID_SIZE);
    for (size_t k = 0; k < REPORT_SUMS; k++)
        cell->sums[k] = read_sum (in + CELL_KEY_BYTES + SUM_BYTES * k);
    return cell->day >= first_day && cell->day <= last_day && cell->group.tax_rate <= TAX_RATE_MAX &&
           (cell->group.way == 0 || codec_enum_name (&pay_way_enum, cell->group.way) != NULL ||
               (cell->group.way > REPORT_WAY_TENDER &&
                   codec_enum_name (&pay_tender_enum, cell->group.way - REPORT_WAY_TENDER) != NULL));
}

bool report_token_read (struct report *report)
{
    const struct bytes token = report->query.page_token;
    if (token.len < HEAD_BYTES ||
        bytes_get_u64 (token.data) != checksum_of (report, bytes_of (token.data + 8, token.len - 8)))
        return false;
    size_t window_count = bytes_get_u16 (token.data + 16), position_len = token.data[18];
    report->first_day = bytes_get_u32 (token.data + 8);
    report->last_day = bytes_get_u32 (token.data + 12);
    if (report->first_day < report->query.first_day || report->last_day > report->query.last_day ||
        report->last_day - report->first_day >= REPORT_WINDOW_DAYS_MAX || position_len > KEY_BYTES_MAX ||
        token.len < HEAD_BYTES + position_len || (token.len - HEAD_BYTES - position_len) % CELL_BYTES != 0)
        return false;
    key_bytes (&report->position, bytes_of (token.data + HEAD_BYTES, position_len));
    const uint8_t *in = token.data + HEAD_BYTES + position_len;
    for (size_t i = 0; in < token.data + token.len; i++, in += CELL_BYTES) {
        bool total = i >= window_count, has_currency = report->call->method->number != METHOD_NUMBER_REPORT_COVERS;
        struct report_cell cell;
        if (!read_cell (in, total ? 0 : report->first_day, total ? 0 : report->last_day, &cell) ||
            (has_currency && !codec_utf8_valid (bytes_of (cell.group.currency, 3))) ||
            !report_cells_add (total ? &report->totals : &report->window, &cell))
            return false;
    }
    return true;
}
