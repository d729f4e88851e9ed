/* catalog.Get and catalog.List, and the catalogue's part of services_check. */
#include "node/services/catalog/catalog.h"

#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/base/rights.h"
#include "node/services/catalog/gallery/gallery.h"
#include "schemas/runtime/assert.h"

void catalog_offer_show (struct offer *offer)
{
    offer->has_decimals = true;
    offer->decimals = offer_decimals (offer->currency);
}

void catalog_get_read (struct service_call *call)
{
    const struct catalog_get_request *request = call->request;
    struct catalog_get_reply reply = {0};
    reply.has_offer = catalog_offer_load (call, &request->id, &reply.offer);
    if (reply.has_offer)
        catalog_offer_show (&reply.offer);
    if (reply.has_offer) {
        contact_metadata_show_offer (call, &reply.offer);
        catalog_warnings_show (call, &reply.offer);
    }
    reply.has_provider = !reply.has_offer && catalog_provider_load (call, &request->id, &reply.provider);
    if (reply.has_offer)
        gallery_show_offer (call, &reply.offer);
    if (reply.has_provider)
        gallery_show_provider (call, &reply.provider);
    maitre_assert (!reply.has_offer || !reply.has_provider);
    if (reply.has_offer || reply.has_provider)
        service_reply_ok (call, &catalog_get_reply_type, &reply);
    else
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NOT_FOUND", "there is no such provider or offer; check the id", "id");
}

struct listing {
    const struct catalog_list_request *request;
    struct service_page *page;
    struct catalog_list_reply reply;
};

/* Whether `mine` leaves what this provider has in the list. Strangers find a suspended one only by its id. */
static bool is_wanted (struct service_call *call, const struct catalog_list_request *request, const struct id *id)
{
    if (!request->has_mine || !request->mine)
        return request->has_provider || !offer_is_suspended (call, id) || rights_of (call, id) != 0;
    size_t mark = call->arena->used;
    struct provider provider;
    bool mine = catalog_provider_load (call, id, &provider) && rights_is_member (call, &provider);
    call->arena->used = mark;
    return mine;
}

static bool offer_matches (const struct catalog_list_request *request, const struct offer *offer)
{
    uint64_t archived = request->has_archived ? request->archived : CATALOG_ARCHIVED_EXCLUDE;
    if (archived == (offer->has_archived ? CATALOG_ARCHIVED_EXCLUDE : CATALOG_ARCHIVED_ONLY))
        return false;
    return (!request->has_kind || offer->kind == request->kind) &&
           (!request->has_provider || id_equal (&offer->provider, &request->provider)) &&
           (!request->has_state || offer->state == request->state) &&
           (!request->has_price_min_minor || offer->price_minor >= request->price_min_minor) &&
           (!request->has_price_max_minor || offer->price_minor <= request->price_max_minor);
}

static enum service_row offer_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    size_t count = list->reply.offers_count;
    maitre_assert (count <= list->page->limit);
    maitre_assert (list->page->limit <= CATALOG_LIST_REPLY_OFFERS_COUNT_MAX);
    if (count == list->page->limit)
        return SERVICE_ROW_FULL;
    size_t before = call->arena->used;
    struct offer *offer = &list->reply.offers[count];
    if (!catalog_offer_load (call, id, offer)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if (!offer_matches (list->request, offer) || !is_wanted (call, list->request, &offer->provider))
        return SERVICE_ROW_SKIPPED;
    contact_metadata_show_offer (call, offer);
    gallery_show_offer (call, offer);
    if (!service_page_room (list->page, count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    catalog_offer_show (offer);
    list->reply.offers_count++;
    return SERVICE_ROW_TAKEN;
}

static enum service_row provider_row (struct service_call *call, void *argument, const struct id *id)
{
    struct listing *list = argument;
    const struct catalog_list_request *request = list->request;
    size_t count = list->reply.providers_count;
    maitre_assert (count <= list->page->limit);
    maitre_assert (list->page->limit <= CATALOG_LIST_REPLY_PROVIDERS_COUNT_MAX);
    if (count == list->page->limit)
        return SERVICE_ROW_FULL;
    size_t before = call->arena->used;
    struct provider *provider = &list->reply.providers[count];
    if (!catalog_provider_load (call, id, provider)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    if ((request->has_kind && provider->kind != request->kind) ||
        (request->has_provider && !id_equal (&provider->provider, &request->provider)) ||
        !is_wanted (call, request, id))
        return SERVICE_ROW_SKIPPED;
    gallery_show_provider (call, provider);
    if (!service_page_room (list->page, count, call->arena->used - before))
        return SERVICE_ROW_FULL;
    list->reply.providers_count++;
    return SERVICE_ROW_TAKEN;
}

/* Providers have no state and no price. False after refusing. */
static bool check_provider_filters (struct service_call *call, const struct catalog_list_request *request)
{
    const char *field = request->has_state             ? "state"
                        : request->has_price_min_minor ? "price_min_minor"
                        : request->has_price_max_minor ? "price_max_minor"
                        : request->has_archived        ? "archived"
                                                       : NULL;
    if (field != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            service_text (
                call, field, " filters offers, not providers; leave it out, or list offers", NULL, NULL, NULL, NULL),
            field);
    return field == NULL;
}

void catalog_list_read (struct service_call *call)
{
    const struct catalog_list_request *request = call->request;
    struct service_page page;
    struct listing list = {.request = request, .page = &page};
    if (!service_page_open (call, &page))
        return;
    bool providers = request->has_what && request->what == CATALOG_WHAT_PROVIDERS;
    if (providers && !check_provider_filters (call, request))
        return;
    struct key prefix = key_table (providers ? TABLE_PROVIDER : TABLE_OFFER);
    list.reply.has_providers = providers;
    list.reply.has_offers = !providers;
    if (providers) {
        list.reply.providers = service_alloc (call, page.limit * sizeof *list.reply.providers);
        list.reply.page_token = service_list (call, &page, &prefix, false, provider_row, &list);
    } else {
        if (request->has_provider)
            prefix = key_entity (TABLE_PROVIDER_OFFER, &request->provider);
        list.reply.offers = service_alloc (call, page.limit * sizeof *list.reply.offers);
        list.reply.page_token = service_list (call, &page, &prefix, false, offer_row, &list);
    }
    list.reply.has_page_token = list.reply.page_token.len > 0;
    maitre_assert (list.reply.has_offers != list.reply.has_providers);
    maitre_assert (list.reply.offers_count == 0 || list.reply.has_offers);
    maitre_assert (list.reply.providers_count == 0 || list.reply.has_providers);
    maitre_assert (list.reply.offers_count + list.reply.providers_count <= page.limit);
    service_reply_ok (call, &catalog_list_reply_type, &list.reply);
}

/* ---- services_check */

static void recount_offer (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct offer offer;
    struct offer_head head;
    struct bytes stored;
    struct key key = key_entity (TABLE_OFFER_HEAD, id);
    if (!catalog_offer_load (call, id, &offer)) {
        recount_drift (recount, "an offer does not read", id);
        return;
    }
    offer_head_make (&offer, &head);
    maitre_assert (id_equal (&head.offer, &offer.offer));
    if (!state_get (call->state, key_of (&key), &stored) || !offer_head_matches (&head, stored))
        recount_drift (recount, "the head of an offer differs from the offer", id);
    if (offer.has_archived && offer.state != OFFER_STATE_CLOSED)
        recount_drift (recount, "an archived offer is not closed", id);
    catalog_days_recount (call, recount, &offer);
    key = key_entity (TABLE_PROVIDER, &offer.provider);
    if (!service_exists (call, &key))
        recount_drift (recount, "an offer's provider is not there", id);
    key = key_pair (TABLE_PROVIDER_OFFER, &offer.provider, id);
    recount_index (recount, &key);
}

static void recount_head (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_OFFER, id);
    if (!service_exists (call, &key))
        recount_drift (recount, "a head stands for no offer", id);
}

static void recount_provider (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct key key = key_entity (TABLE_SUSPENDED, id);
    struct provider provider;
    if (catalog_provider_load (call, id, &provider) && provider.has_suspended_ms)
        recount_index (recount, &key);
}

void catalog_recount (struct service_call *call, struct recount *recount)
{
    recount_index_table (recount, TABLE_SUSPENDED);
    recount_each (call, recount, TABLE_PROVIDER, recount_provider);
    recount_index_table (recount, TABLE_PROVIDER_OFFER);
    recount_each (call, recount, TABLE_OFFER, recount_offer);
    recount_each (call, recount, TABLE_OFFER_HEAD, recount_head);
}
