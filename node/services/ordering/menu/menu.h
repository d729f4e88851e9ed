/* A restaurant's menu as guests see it, and what the kitchen changes on it during service.
 *
 * Module: node/services/ordering/menu, pure; internal to the services. Ownership: as service_call.h says.
 *
 * Invariants
 *   1. The menu has no rules of its own. It asks those of order.Place, as a customer who has ordered nothing yet, so its
 *      answer is the same for every caller.
 *   2. Dishes are sorted by section, position and id. Sections that the provider lists come first, then the others in the
 *      order of their first dishes, then the dishes without a section.
 */
#ifndef MAITRED_NODE_SERVICES_MENU_MENU_H
#define MAITRED_NODE_SERVICES_MENU_MENU_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/menu.h"

#define MENU_DISHES_MAX 2000  /* that are not closed or archived */
#define MENU_OFFERS_MAX 20000 /* of every kind and state */

/* ---- menu_sort.c */

/* A dish on the menu, with what it is sorted by. */
struct menu_entry {
    uint32_t rank; /* of its section */
    uint32_t position;
    struct id offer;
    bool has_section;
    uint64_t section; /* dish_section_hash */
};

int menu_entry_compare (const void *left, const void *right);

/* All dishes of the menu in order, in the call's arena. False after refusing a menu that is too large. */
bool menu_sort (struct service_call *call, const struct provider *provider, struct menu_entry **entries, size_t *count);

service_recount menu_recount;

/* ---- handlers */
service_apply menu_get_read;
service_apply menu_set_sold_out_apply;
service_apply menu_set_stock_apply;
service_apply menu_pause_apply;

#endif
