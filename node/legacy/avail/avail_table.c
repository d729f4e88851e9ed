/* avail.FindTable: for each time, the smallest table that seats the party and can be booked for the whole stay. */
#include "node/legacy/avail/avail.h"

#include "node/legacy/avail/avail_option.h"
#include "node/legacy/base/rights.h"
#include "node/legacy/catalog/catalog.h"
#include "node/legacy/reserve/reserve.h"
#include "node/legacy/stock/calendar.h"
#include "node/legacy/stock/hours.h"
#include "node/legacy/units/units_join.h"
#include "schemas/runtime/assert.h"

#define MINUTE_MS 60000
#define AROUND_MINUTES 180
#define WINDOW_MINUTES_MAX (50 * 60) /* a day on which a time zone crosses the date line has 48 hours */
#define AT_MS_MAX ((uint64_t) DAY_NUMBER_MAX * ZONE_DAY_S * 1000)
#define SIZE_UNKNOWN (UINT16_MAX + 1) /* a table that is known to fit is preferred */
#define NEAREST_MAX AVAIL_FIND_TABLE_REPLY_NEAREST_MS_COUNT_MAX

/* Slots of 5 to 30 minutes that divide an hour start at 28 different minutes of it, whatever their phases. */
_Static_assert(WINDOW_MINUTES_MAX / 60 * 28 <= AVAIL_FIND_TABLE_REPLY_TIMES_COUNT_MAX, "every start fits in a reply");

/* The smallest table so far for one time. */
struct choice {
    uint32_t size; /* avail_table_rank; 0: none */
    uint8_t currency[CURRENCY_TEXT_LEN_MAX];
    struct avail_option option;
};

struct finder {
    const struct avail_find_table_request *request;
    struct seating_rules rules;
    uint64_t minutes;
    uint64_t from_minute, to_minute; /* since 1970: the starts that are listed, without the last */
    struct choice *times;            /* one for each of these minutes */
    struct choice requested;
    struct offer_head blamed; /* the table whose refusal explains why the requested time has none */
    bool has_blamed, blamed_is_free;
    struct id last_seen;
    bool is_second_pass;
    struct units_failures failures;
};

bool avail_table_seats (struct service_call *call, const struct offer_head *head, uint64_t people)
{
    return units_are_tables (head) ? units_tables_seat (call, head, people)
                                   : head->people == 0 || people <= head->people;
}
