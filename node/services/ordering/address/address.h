/* Postcodes, and bringing orders to them.
 *
 * Room: node/services/ordering/address, pure; internal to the services. Ownership: as service_call.h says.
 *
 * Delivery zones match postcodes by prefix, and need no lookup. Only a radius needs to know where a postcode is.
 *
 * A provider's shard remembers what maitre-worker found out about a postcode, so that an order is priced in its own entry and waits for
 * nobody. It remembers in slots, by a hash: a newcomer takes the place of whoever had it. So the table cannot be filled, and what was
 * forgotten is looked up again.
 */
#ifndef MAITRED_NODE_SERVICES_ADDRESS_ADDRESS_H
#define MAITRED_NODE_SERVICES_ADDRESS_ADDRESS_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/address.h"
#include "schemas/generated/catalog.h"
#include "schemas/generated/order.h"

#define ADDRESS_SLOTS 16384
#define POSTCODE_SIZE 9 /* "SW1A 1AA" and a NUL */

/* ---- postcode.c: how British postcodes are written */

/* "sw1a1aa", "SW1A-1AA" and "S W 1 A  1 A A" are SW1A 1AA. The letter O and the digit 0 are taken for each other where only one of
 * them can stand. False: it has not the form of a postcode. */
bool postcode_read (struct bytes text, char postcode[POSTCODE_SIZE]);

/* ---- delivery_zone.c */

/* The postcode in capitals, with single separators, in the arena. Empty if it cannot be a postcode of any country. */
struct bytes delivery_zone_postcode (struct service_call *call, struct bytes text);

/* The zone with the longest prefix of a postcode in that form, or NULL. */
const struct delivery_zone *delivery_zone_find (const struct provider *provider, struct bytes postcode);

/* False after refusing (BAD_POSTCODE) a prefix that is malformed or listed twice. */
bool delivery_zone_check (struct service_call *call, const struct menu_settings *menu);

/* ---- distance.c */

/* Along the ground, to a few metres in a thousand within a country. Integers alone: every replica gets the same. */
uint64_t place_distance_m (const struct location *a, const struct location *b);

/* ---- delivery.c */

/* True when the areas go from near to far, and the provider is on this earth. */
bool delivery_is_valid (const struct delivery *delivery);

/* The fee for that distance; false: it is in no area. */
bool delivery_fee (const struct delivery *delivery, uint64_t distance_m, uint64_t *fee_minor);

/* Whether the provider says where it delivers, by zones or by distance. */
bool delivery_has_areas (const struct provider *provider);

/* Whether the provider's zones alone decide about a postcode. `zone` is the one that it is in, or NULL. */
bool delivery_is_by_zone (const struct provider *provider, const struct delivery_zone *zone);

/* Gives the order its postcode, delivery fee and minimum. False after refusing. */
bool address_deliver (
    struct service_call *call, const struct provider *provider, struct bytes text, struct order *order);

/* ---- address.c */

/* What is known of a postcode; false: nothing. */
bool address_load (struct service_call *call, const char *postcode, struct postcode_record *record);

service_apply address_validate_apply, address_report_apply;
service_prepare address_validate_prepare;
service_recount address_recount;

#endif
