/* Made by maitred_codegen from schemas/report.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_REPORT_H
#define MAITRED_SCHEMAS_GENERATED_REPORT_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/pay.h"

#define REPORT_TOKEN_LEN_MAX 160000

struct report_bookings_request {
    struct id provider;
    uint64_t first_day;
    uint64_t last_day; /* inclusive; a report covers at most 1100 days */
    bool has_totals_only;
    bool totals_only; /* leave out the rows for single days */
    bool has_by_offer;
    bool by_offer; /* a row for each offer, such as a room type */
    bool has_kind;
    uint64_t kind; /* enum offer_kind; the offers to report on; default: room for occupancy, table for covers */
    bool has_page_token;
    struct bytes page_token; /* not used over HTTP, where the response has the whole report */
};
#define REPORT_BOOKINGS_REQUEST_ENCODED_MAX 160043
#define REPORT_BOOKINGS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_bookings_request_type;

struct report_sales_request {
    struct id provider;
    uint64_t first_day;
    uint64_t last_day; /* inclusive; a report covers at most 1100 days */
    bool has_totals_only;
    bool totals_only; /* leave out the rows for single days */
    bool has_by_offer;
    bool by_offer; /* a row for each dish */
    bool has_page_token;
    struct bytes page_token; /* not used over HTTP, where the response has the whole report */
};
#define REPORT_SALES_REQUEST_ENCODED_MAX 160041
#define REPORT_SALES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_sales_request_type;

struct report_guests_request {
    struct id provider;
    uint64_t first_day;
    uint64_t last_day; /* inclusive; a report covers at most 1100 days */
    bool has_totals_only;
    bool totals_only; /* leave out the rows for single days */
    bool has_by_country;
    bool by_country; /* a row for each country of residence */
    bool has_page_token;
    struct bytes page_token; /* not used over HTTP, where the response has the whole report */
};
#define REPORT_GUESTS_REQUEST_ENCODED_MAX 160041
#define REPORT_GUESTS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_guests_request_type;

struct report_takings_request {
    struct id provider;
    uint64_t first_day;
    uint64_t last_day; /* inclusive; a report covers at most 1100 days */
    bool has_totals_only;
    bool totals_only; /* leave out the rows for single days */
    bool has_by_way;
    bool by_way; /* a row for each payment method */
    bool has_by_tax_rate;
    bool by_tax_rate; /* a row for each VAT rate */
    bool has_page_token;
    struct bytes page_token; /* not used over HTTP, where the response has the whole report */
};
#define REPORT_TAKINGS_REQUEST_ENCODED_MAX 160043
#define REPORT_TAKINGS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_takings_request_type;

struct report_occupancy_row {
    bool has_day;
    uint64_t day; /* the night; absent in a total */
    bool has_offer;
    struct id offer;
    bool has_name;
    struct bytes name; /* the offer's present name */
    uint64_t available; /* room nights, without blocked rooms and overbooking */
    uint64_t sold; /* confirmed room nights, without no-shows and the nights after a check-out */
    uint64_t no_shows; /* room nights of guests who did not come */
    bool has_occupancy;
    uint64_t occupancy; /* sold / available, in hundredths of a percent; absent if nothing is available */
    int64_t revenue_minor; /* the price of the nights sold, after discounts, without VAT and extras */
    bool has_adr_minor;
    int64_t adr_minor; /* average daily rate: revenue / sold; absent if nothing is sold */
    bool has_revpar_minor;
    int64_t revpar_minor; /* revenue / available; absent if nothing is available */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
};
#define REPORT_OCCUPANCY_ROW_ENCODED_MAX 225
#define REPORT_OCCUPANCY_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_occupancy_row_type;

struct report_covers_row {
    bool has_day;
    uint64_t day; /* the day on which the bookings begin; absent in a total */
    bool has_offer;
    struct id offer;
    bool has_name;
    struct bytes name; /* the offer's present name */
    uint64_t parties; /* confirmed bookings, without no-shows */
    uint64_t covers; /* their guests */
    uint64_t parties_without_size; /* those of the parties that gave no number of guests, and add no covers */
    uint64_t no_shows; /* parties that did not come */
    uint64_t no_show_covers; /* their guests */
    bool has_minutes;
    uint64_t minutes; /* the time booked, times the quantity, without no-shows. A day counts as its day_period, and a class once */
};
#define REPORT_COVERS_ROW_ENCODED_MAX 210
#define REPORT_COVERS_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_covers_row_type;

struct report_guests_row {
    bool has_day;
    uint64_t day; /* the night; absent in a total */
    bool has_country;
    struct bytes country; /* with by_country; empty if it is not known */
    uint64_t arrivals; /* persons */
    uint64_t person_nights; /* without no-shows and the nights after a check-out */
    uint64_t rooms_without_size; /* room nights whose number of guests is not known, and which add no persons */
    bool has_taxed_nights;
    uint64_t taxed_nights; /* the person-nights for which city tax is owed; absent with by_country */
    bool has_city_tax_minor;
    int64_t city_tax_minor; /* including any VAT; absent with by_country */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
};
#define REPORT_GUESTS_ROW_ENCODED_MAX 68
#define REPORT_GUESTS_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_guests_row_type;

struct report_sales_row {
    bool has_day;
    uint64_t day; /* the day that the orders were for; absent in a total */
    bool has_offer;
    struct id offer;
    bool has_name;
    struct bytes name; /* the dish's present name */
    uint64_t orders; /* accepted orders that were not cancelled; for a dish, those that include it */
    uint64_t quantity; /* portions, without those that were refunded */
    int64_t net_minor; /* their price without VAT */
    int64_t tax_minor;
    int64_t amount_minor; /* their price including VAT, after discounts */
    bool has_delivery_minor;
    int64_t delivery_minor; /* delivery fees including VAT, which are not in the other amounts; absent for a dish */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_delivery_tax_minor;
    int64_t delivery_tax_minor; /* the VAT in the delivery fees; absent for a dish */
    bool has_tips_minor;
    int64_t tips_minor; /* tips, which are not in the other amounts; absent for a dish */
};
#define REPORT_SALES_ROW_ENCODED_MAX 237
#define REPORT_SALES_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_sales_row_type;

struct report_takings_row {
    bool has_day;
    uint64_t day; /* the day of the receipts; absent in a total */
    bool has_way;
    uint64_t way; /* enum pay_way; the payment method */
    bool has_tax_rate;
    uint64_t tax_rate;
    int64_t captured_minor; /* payments received. A correction moves an amount between tax rates, so it can be negative for a rate */
    int64_t refunded_minor;
    int64_t amount_minor; /* captured less refunded, including VAT */
    int64_t tax_minor;
    int64_t net_minor; /* the same without VAT */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals: with 2, an amount of 1250 is 12.50 */
    bool has_tender;
    uint64_t tender; /* enum pay_tender; with the method desk: how it was paid; absent: in cash */
};
#define REPORT_TAKINGS_ROW_ENCODED_MAX 72
#define REPORT_TAKINGS_ROW_ARENA_MAX (UINT64_C (0))
extern const struct codec_type report_takings_row_type;

struct report_occupancy_reply {
    struct report_occupancy_row *days; /* 0..1536 */
    size_t days_count;
    struct report_occupancy_row *totals; /* 0..1024 */
    size_t totals_count;
    bool has_page_token;
    struct bytes page_token; /* absent on the last page, and always over HTTP */
};
#define REPORT_OCCUPANCY_REPLY_DAYS_COUNT_MAX 1536
#define REPORT_OCCUPANCY_REPLY_TOTALS_COUNT_MAX 1024
#define REPORT_OCCUPANCY_REPLY_ENCODED_MAX 736015
#define REPORT_OCCUPANCY_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1536 * sizeof (struct report_occupancy_row) + ARENA_ALIGNMENT \
    + 1024 * sizeof (struct report_occupancy_row) + ARENA_ALIGNMENT)
extern const struct codec_type report_occupancy_reply_type;

struct report_covers_reply {
    struct report_covers_row *days; /* 0..1536 */
    size_t days_count;
    struct report_covers_row *totals; /* 0..1024 */
    size_t totals_count;
    bool has_page_token;
    struct bytes page_token; /* absent on the last page, and always over HTTP */
};
#define REPORT_COVERS_REPLY_DAYS_COUNT_MAX 1536
#define REPORT_COVERS_REPLY_TOTALS_COUNT_MAX 1024
#define REPORT_COVERS_REPLY_ENCODED_MAX 697615
#define REPORT_COVERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1536 * sizeof (struct report_covers_row) + ARENA_ALIGNMENT \
    + 1024 * sizeof (struct report_covers_row) + ARENA_ALIGNMENT)
extern const struct codec_type report_covers_reply_type;

struct report_guests_reply {
    struct report_guests_row *days; /* 0..1536 */
    size_t days_count;
    struct report_guests_row *totals; /* 0..1024 */
    size_t totals_count;
    bool has_page_token;
    struct bytes page_token; /* absent on the last page, and always over HTTP */
};
#define REPORT_GUESTS_REPLY_DAYS_COUNT_MAX 1536
#define REPORT_GUESTS_REPLY_TOTALS_COUNT_MAX 1024
#define REPORT_GUESTS_REPLY_ENCODED_MAX 334095
#define REPORT_GUESTS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1536 * sizeof (struct report_guests_row) + ARENA_ALIGNMENT \
    + 1024 * sizeof (struct report_guests_row) + ARENA_ALIGNMENT)
extern const struct codec_type report_guests_reply_type;

struct report_sales_reply {
    struct report_sales_row *days; /* 0..1536 */
    size_t days_count;
    struct report_sales_row *totals; /* 0..1024 */
    size_t totals_count;
    bool has_page_token;
    struct bytes page_token; /* absent on the last page, and always over HTTP */
};
#define REPORT_SALES_REPLY_DAYS_COUNT_MAX 1536
#define REPORT_SALES_REPLY_TOTALS_COUNT_MAX 1024
#define REPORT_SALES_REPLY_ENCODED_MAX 766735
#define REPORT_SALES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1536 * sizeof (struct report_sales_row) + ARENA_ALIGNMENT \
    + 1024 * sizeof (struct report_sales_row) + ARENA_ALIGNMENT)
extern const struct codec_type report_sales_reply_type;

struct report_takings_reply {
    struct report_takings_row *days; /* 0..1536 */
    size_t days_count;
    struct report_takings_row *totals; /* 0..1024 */
    size_t totals_count;
    bool has_page_token;
    struct bytes page_token; /* absent on the last page, and always over HTTP */
};
#define REPORT_TAKINGS_REPLY_DAYS_COUNT_MAX 1536
#define REPORT_TAKINGS_REPLY_TOTALS_COUNT_MAX 1024
#define REPORT_TAKINGS_REPLY_ENCODED_MAX 344335
#define REPORT_TAKINGS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1536 * sizeof (struct report_takings_row) + ARENA_ALIGNMENT \
    + 1024 * sizeof (struct report_takings_row) + ARENA_ALIGNMENT)
extern const struct codec_type report_takings_reply_type;

#endif
