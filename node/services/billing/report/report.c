/* What all reports share: the request's checks, windows, and cells. */
#include "node/services/billing/report/report.h"

#include "node/services/base/rights.h"
#include "node/services/base/wide.h"
#include "schemas/runtime/assert.h"

#define PAGE_ROWS_MAX (REPORT_STEPS_BEGIN + REPORT_CELLS_MAX)

static_assert (PAGE_ROWS_MAX <= REPORT_OCCUPANCY_REPLY_DAYS_COUNT_MAX, "a reply holds the rows of a page");
static_assert (REPORT_CELLS_MAX <= REPORT_OCCUPANCY_REPLY_TOTALS_COUNT_MAX, "and all totals");

static bool check_query (struct service_call *call, const struct report_query *query, struct provider *provider)
{
    struct key key = key_entity (TABLE_PROVIDER, &query->provider);
    if (!service_load (call, &key, &provider_type, provider))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!rights_may (call, &query->provider, RIGHT_REPORTS))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and staff, and operators read its reports; name a provider of yours",
            "provider");
    else if (query->first_day > query->last_day)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "the last day is before the first day; exchange them", "last_day");
    else if (query->last_day - query->first_day >= REPORT_DAYS_MAX)
        service_refuse (call, STATUS_INVALID_ARGUMENT, "BAD_RANGE",
            "a report covers at most 1100 days; choose a shorter range",
            &(struct refusal){
                .has_field = true, .field = BYTES_LITERAL ("last_day"), .has_limit = true, .limit = REPORT_DAYS_MAX});
    return !call->answered;
}

struct report *report_open (struct service_call *call, struct report_query query)
{
    struct report *report = service_zero (call, sizeof *report);
    if (!check_query (call, &query, &report->provider))
        return NULL;
    report->call = call;
    report->query = query;
    report->zone = report->provider.has_zone ? &report->provider.zone : NULL;
    report->first_day = query.first_day;
    report->window.cells = service_alloc (call, REPORT_CELLS_MAX * sizeof (struct report_cell));
    report->totals.cells = service_alloc (call, REPORT_CELLS_MAX * sizeof (struct report_cell));
    report->days.cells = service_alloc (call, PAGE_ROWS_MAX * sizeof (struct report_cell));
    if (query.page_token.len == 0 || report_token_read (report))
        return report;
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN",
        "the page token is not one that this report gave for these arguments; start again without it", "page_token");
    return NULL;
}

void report_add (struct report *report, uint64_t day, const struct report_group *group, const int64_t sums[REPORT_SUMS])
{
    maitre_assert (day >= report->first_day && day <= report->last_day);
    struct report_cell cell = {.group = *group};
    memcpy (cell.sums, sums, sizeof cell.sums);
    bool fits = report_cells_add (&report->totals, &cell);
    cell.day = (uint32_t) day;
    if (!fits || (!report->query.totals_only && !report_cells_add (&report->window, &cell)))
        report->too_large = true;
}

static void close_window (struct report *report)
{
    maitre_assert (report->days.count + report->window.count <= PAGE_ROWS_MAX);
    memcpy (report->days.cells + report->days.count, report->window.cells,
        report->window.count * sizeof (struct report_cell));
    report->days.count += report->window.count;
    report->steps += 1 + report->window.count;
    report->window.count = 0;
    report->position.len = 0;
    report->first_day = report->last_day + 1;
}

bool report_run (struct report *report, uint64_t window_days, report_source *source, void *argument)
{
    struct service_call *call = report->call;
    const uint64_t last_day = report->query.last_day;
    maitre_assert (window_days >= 1 && window_days <= REPORT_WINDOW_DAYS_MAX);
    maitre_assert (report->steps == 0);
    while (report->first_day <= last_day && report->steps < REPORT_STEPS_BEGIN) {
        if (report->position.len == 0)
            report->last_day =
                last_day - report->first_day < window_days ? last_day : report->first_day + window_days - 1;
        if (!source (report, argument) || call->damaged || report->too_large)
            break;
        close_window (report);
    }
    if (call->damaged)
        return false;
    if (report->too_large) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "REPORT_TOO_LARGE",
            "the report has too many offers or too large a sum; choose a shorter range, or leave out the breakdown",
            &(struct refusal){.has_limit = true, .limit = REPORT_CELLS_MAX});
        return false;
    }
    if (report->first_day <= last_day) {
        report->page_token = report_token_write (report);
        report->totals.count = 0;
    }
    return true;
}

uint64_t report_day_begins_ms (const struct report *report, uint64_t day)
{
    return zone_first_bucket (report->zone, day, 1) * 1000;
}

struct report_group report_group_of (const struct id *offer, struct bytes currency)
{
    struct report_group group = {.way = 0};
    if (offer != NULL)
        group.offer = *offer;
    if (currency.len == sizeof group.currency)
        memcpy (group.currency, currency.data, sizeof group.currency);
    return group;
}

struct bytes report_offer_name (const struct report *report, const struct id *offer)
{
    struct service_call *call = report->call;
    struct key key = key_entity (TABLE_OFFER, offer);
    struct offer stored;
    uint8_t name[NAME_TEXT_LEN_MAX];
    size_t mark = call->arena->used, len = 0;
    if (service_load (call, &key, &offer_type, &stored) && id_equal (&stored.provider, &report->query.provider)) {
        len = stored.name.len;
        memcpy (name, stored.name.data, len);
    }
    call->arena->used = mark;
    return service_copy (call, bytes_of (name, len));
}

int64_t report_ratio (int64_t dividend, int64_t factor, int64_t divisor)
{
    maitre_assert (divisor > 0);
    wide size = (wide) (uint64_t) (dividend < 0 ? -dividend : dividend) * (uint64_t) factor;
    size = (size + (uint64_t) divisor / 2) / (uint64_t) divisor;
    int64_t ratio = size < INT64_MAX ? (int64_t) size : INT64_MAX;
    return dividend < 0 ? -ratio : ratio;
}
