/* The catalogue: providers, offers, capacities.
 *
 * Room: node/services/catalog, pure; internal to the services.
 *
 * Invariants
 *   1. A provider's id carries the placement hash of its group, or its own; an offer's id carries its provider's. So
 *      everything of one group is on one shard, for ever.
 *   2. Every stored offer has its head (offer.h) and a row in the index of its provider.
 *   3. No change takes away what is committed: capacity, range, quota, currency and kind of bucket are checked against the
 *      counters first.
 */
#ifndef MAITRED_NODE_SERVICES_CATALOG_CATALOG_H
#define MAITRED_NODE_SERVICES_CATALOG_CATALOG_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/service_call.h"
#include "node/services/inventory/stock/counter.h"
#include "schemas/generated/catalog.h"

service_apply catalog_put_provider_apply;
service_apply catalog_put_offer_apply;
service_apply catalog_patch_provider_apply;
service_apply catalog_set_hours_apply;
service_apply catalog_patch_offer_apply;
service_apply catalog_copy_to_all_apply;
service_apply catalog_set_offer_state_apply;
service_apply catalog_archive_offer_apply;
service_apply catalog_restore_offer_apply;
service_apply catalog_adjust_capacity_apply;
service_apply catalog_set_days_apply;
service_apply catalog_restore_days_apply; /* its request is a change_record, whose days get their earlier prices */
service_apply catalog_get_days_read;
service_apply catalog_get_read;
service_apply catalog_list_read;
service_recount catalog_recount;

bool catalog_provider_load (struct service_call *call, const struct id *id, struct provider *provider);
bool catalog_offer_load (struct service_call *call, const struct id *id, struct offer *offer);

/* Check the request, store it in place of the present record, and answer. catalog_update.c completes requests first. */
void catalog_provider_replace (struct service_call *call, const struct put_provider_request *request);
void catalog_offer_replace (struct service_call *call, const struct put_offer_request *request);

/* Adds the fields that a reply has and the stored record does not. */
void catalog_offer_show (struct offer *offer);

/* Puts the offer and its head. */
void catalog_offer_store (struct service_call *call, const struct offer *offer);

/* catalog_answer with a warning, which may be NULL. */
void catalog_answer_warning (struct service_call *call, const struct id *id, uint64_t version, const char *warning);

/* A warning that names the coming bookings of an offer that this one seems to replace, and which it could sell
 * again; or NULL. It fits in a put-reply. */
const char *catalog_sales_of_twin (struct service_call *call, const struct offer *offer, bool is_new);

/* A warning if the change alters what the offer's claims take, because only bookings keep that; or NULL. */
const char *catalog_sales_of_portals (
    struct service_call *call, const struct offer *offer, const struct offer *present);

/* catalog_sales_of_twin for an offer that is archived after its successor was added. */
const char *catalog_sales_of_archived (struct service_call *call, const struct offer *offer);

/* Stores a changed provider as its next version, and publishes that. */
void catalog_provider_store_next (struct service_call *call, struct provider *provider);

/* Before a provider is stored with another time zone: lets its coming bookings keep what the request says, or
 * else adds a warning to `reply`. It writes, so it comes after all other checks. False after refusing. */
bool catalog_zone_change (struct service_call *call, const struct put_provider_request *request,
    const struct provider *present, struct put_reply *reply);

/* False after refusing (BAD_ORIGIN) one of the sites that may frame the booking form. */
bool catalog_embed_check (struct service_call *call, const struct put_provider_request *request);

/* False after refusing (ARCHIVED) to give an archived offer another state than closed. */
bool catalog_archive_allows (struct service_call *call, const struct offer *offer, uint64_t state);

/* A new version of the offer by any command but a Put, which stores it next. */
void catalog_offer_touch (struct service_call *call, struct offer *offer);

/* For a Put: whether the version that the caller replaces is the present one (0 when there is none yet). False after
 * refusing with EXISTS or STALE_VERSION. */
bool catalog_check_version (struct service_call *call, uint64_t asked, uint64_t present);

/* For a change of an offer's stock or state: loads it, expires what is due on it, and refuses (false) without one, to who may not,
 * and on a stale version (0: any). */
bool catalog_offer_open (struct service_call *call, const struct id *id, uint64_t version, struct offer *offer);

/* False after refusing (ABOVE_UNITS) a capacity above the number of the offer's named units. */
bool catalog_check_units (struct service_call *call, const struct offer *offer, uint64_t capacity);

/* For a Put: the new version keeps the present one's days. False after refusing a change that their values forbid. */
bool catalog_days_keep (struct service_call *call, const struct offer *present, struct offer *offer);
void catalog_days_recount (struct service_call *call, struct recount *recount, const struct offer *offer);

/* False after refusing (BAD_TERMS, BAD_RANGE) the offer's terms, those of a rate plan, or its restrictions. */
bool catalog_terms_check (struct service_call *call, const struct offer *offer);

/* For a read by the offer's owner: adds its warnings. */
void catalog_warnings_show (struct service_call *call, struct offer *offer);

/* For a change of currency: the field whose terms keep an amount that was not given again; NULL: none. */
const char *catalog_terms_kept_amount (const struct patch_offer_request *given, const struct put_offer_request *whole);

/* Refuses with BELOW_COMMITTED. */
void catalog_refuse_committed (struct service_call *call, const struct counter_shortage *shortage);

void catalog_answer (struct service_call *call, const struct id *id, uint64_t version);

/* Refuses a change of the set-up, and names the bookings that prevent it: those in `blame`, or with NULL those of the
 * refusal's offer and bucket. */
struct resource_blame;
void catalog_refuse_sold (struct service_call *call, const char *reason, const char *message, struct refusal refusal,
    const struct resource_blame *blame);

/* The warning, followed by as many names of these bookings as fit in a put-reply. */
const char *catalog_name_sold (struct service_call *call, const char *warning, struct resource_blame blame);

#endif
