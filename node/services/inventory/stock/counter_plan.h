/* The inside of a plan (counter.h), for units/load_plan.c, which says whether it fits. Pure. */
#ifndef MAITRED_NODE_SERVICES_INVENTORY_STOCK_COUNTER_PLAN_H
#define MAITRED_NODE_SERVICES_INVENTORY_STOCK_COUNTER_PLAN_H

#include "node/services/inventory/stock/counter_page.h"

struct plan_page {
    struct plan_page *next; /* ascending numbers */
    uint32_t number;
    struct counter_page stored;
    int32_t held[COUNTER_PAGE_BUCKETS], confirmed[COUNTER_PAGE_BUCKETS]; /* movements */
    int32_t given[COUNTER_PAGE_BUCKETS];    /* what of them gives back, as a positive number */
    int16_t upgrades[COUNTER_PAGE_BUCKETS]; /* checked, but not written */
};

struct plan_counter {
    struct plan_counter *next; /* in the order of first addition */
    struct offer_head head;
    struct plan_page *pages, *recent;
    int64_t usage_delta, usage_given;
};

struct counter_plan {
    struct service_call *call;
    struct id customer;
    struct plan_counter *counters, *last;
    unsigned additions;
    struct counter_shortage range; /* the first addition that is out of range */
};

/* Whether the customer would pass the counter's limit. Fills *shortage if so. */
bool counter_plan_over_limit (
    struct counter_plan *plan, const struct plan_counter *counter, struct counter_shortage *shortage);

#endif
