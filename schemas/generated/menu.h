/* Made by maitred_codegen from schemas/menu.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_MENU_H
#define MAITRED_SCHEMAS_GENERATED_MENU_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/catalog.h"


enum menu_stock {
    MENU_STOCK_UNLIMITED = 1,
    MENU_STOCK_DAILY = 2,
    MENU_STOCK_LEFT = 3,
};
extern const struct codec_enum menu_stock_enum;

struct menu_get_request {
    struct id provider;
    bool has_wanted_ms;
    uint64_t wanted_ms; /* the menu for an order that is wanted at this time; default: for now */
    bool has_day;
    uint64_t day; /* instead of a time: the menu for the first time that can be chosen on this business day */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define MENU_GET_REQUEST_ENCODED_MAX 643
#define MENU_GET_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type menu_get_request_type;

struct menu_dish {
    struct id offer;
    struct bytes name;
    bool has_description;
    struct bytes description;
    bool has_section;
    struct bytes section;
    uint64_t price_minor; /* without choices */
    struct bytes currency;
    uint64_t decimals; /* the currency's number of decimals */
    bool has_allergens;
    uint64_t allergens; /* empty: none; absent: not stated */
    bool has_options;
    struct offer_option *options; /* 0..12; a choice that is sold out on this day is `gone` */
    size_t options_count;
    bool orderable; /* a customer can order it, provided that the kitchen is open */
    bool sold_out; /* none is left on this day, or none of the choices that it needs */
    bool has_available;
    uint64_t available; /* the portions that are left; absent: unlimited */
    bool has_prepaid;
    bool prepaid; /* an order with it is accepted only once it is paid */
    bool has_bucket;
    uint64_t bucket; /* for a dish that is sold by night, hour or slot: what to send in the order's line */
    bool has_photo;
    struct photo photo; /* its cover photo */
};
#define MENU_DISH_OPTIONS_COUNT_MAX 12
#define MENU_DISH_ENCODED_MAX 46750
#define MENU_DISH_ARENA_MAX (UINT64_C (0) \
    + 12 * sizeof (struct offer_option) + ARENA_ALIGNMENT \
    + 12 * OFFER_OPTION_ARENA_MAX)
extern const struct codec_type menu_dish_type;

struct menu_get_reply {
    struct menu_dish *dishes; /* 0..1000; in the order of the menu */
    size_t dishes_count;
    struct bytes *sections; /* 0..1000; the sections that begin on this page */
    size_t sections_count;
    uint64_t day; /* the business day whose stock is shown */
    uint64_t last_day; /* the last business day that customers can order for */
    bool open; /* the kitchen takes a customer's order for this time */
    bool has_reason;
    struct bytes reason; /* why it does not: SHUT, PAST, TOO_SOON, TOO_FAR_AHEAD or KITCHEN_FULL */
    bool has_opens_ms;
    uint64_t opens_ms; /* if it takes no orders now: when it does again */
    bool has_promised_ms;
    uint64_t promised_ms; /* the time that was chosen, or that an order for now would be promised for */
    bool has_times;
    uint64_t *times; /* 0..200; on the first page: the quarter hours that can be chosen on this business day */
    size_t times_count;
    uint64_t handovers; /* what customers may choose */
    bool has_page_token;
    struct bytes page_token;
};
#define MENU_GET_REPLY_DISHES_COUNT_MAX 1000
#define MENU_GET_REPLY_SECTIONS_COUNT_MAX 1000
#define MENU_GET_REPLY_TIMES_COUNT_MAX 200
#define MENU_GET_REPLY_ENCODED_MAX 46874495
#define MENU_GET_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct menu_dish) + ARENA_ALIGNMENT \
    + 1000 * MENU_DISH_ARENA_MAX \
    + 1000 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 200 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type menu_get_reply_type;

struct menu_set_sold_out_request {
    struct id offer;
    bool has_choice;
    struct bytes choice; /* only this choice of the dish */
    bool has_undo;
    bool undo; /* put it on sale again */
};
#define MENU_SET_SOLD_OUT_REQUEST_ENCODED_MAX 144
#define MENU_SET_SOLD_OUT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type menu_set_sold_out_request_type;

struct menu_set_stock_request {
    struct id offer;
    uint64_t stock; /* enum menu_stock */
    bool has_portions;
    uint64_t portions; /* daily: so many on each business day; left: so many more in all */
};
#define MENU_SET_STOCK_REQUEST_ENCODED_MAX 27
#define MENU_SET_STOCK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type menu_set_stock_request_type;

struct menu_pause_request {
    struct id provider;
    uint64_t minutes; /* from now on; 0 ends a pause */
};
#define MENU_PAUSE_REQUEST_ENCODED_MAX 23
#define MENU_PAUSE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type menu_pause_request_type;

#endif
