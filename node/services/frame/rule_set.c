/* This release's business rules, as node/machine calls them. */
#include "node/services/services.h"

#include "node/services/billing/pay_calls/pay.h"
#include "node/services/booking/txn/txn.h"

const struct rule_set services_rule_set = {.apply = services_apply,
    .prepare = services_prepare,
    .read = services_read,
    .next_deadline = services_next_deadline,
    .timer = services_timer,
    .defer = services_defer,
    .txn_asks = txn_asks,
    .txn_news = txn_news,
    .txn_doubts = txn_doubts,
    .txn_look = txn_look,
    .pay_asks = pay_asks,
    .restored = services_restored,
    .check = services_check};
