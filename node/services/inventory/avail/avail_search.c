/* avail.Search on one shard: its first results after the cursor. node/calls/fanout_search.c merges the shards. */
#include "node/services/inventory/avail/avail.h"

#include "node/services/accounts/contact/contact_find.h"
#include "node/services/catalog/catalog.h"
#include "node/services/catalog/gallery/gallery.h"
#include "node/services/inventory/avail/avail_bounds.h"
#include "node/services/inventory/avail/avail_option.h"
#include "node/services/inventory/avail/avail_search.h"
#include "node/services/inventory/stock/calendar.h"
#include "schemas/runtime/assert.h"

static bool is_in_capitals (struct bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < 'A' || text.data[i] > 'Z')
            return false;
    return true;
}

const char *avail_search_fault (const struct avail_search_request *request, const char **field)
{
    const char *message = NULL;
    *field = "to";
    if (request->has_to && request->has_from_minute) {
        message = "to is for nights and from_minute is for hours and slots; leave one of them out";
    } else if (request->has_to && request->to <= request->from) {
        message = "the day of departure must be after the day of arrival; choose a later one";
    } else if (request->has_to && request->to - request->from > COUNTER_RUN_BUCKETS_MAX) {
        message = "a stay has at most 366 nights; choose an earlier day of departure";
    } else if (request->has_minutes && !request->has_from_minute) {
        *field = "minutes";
        message = "minutes needs a time to start at; add from_minute, or leave minutes out";
    } else if (request->has_people ? request->has_adults || request->children_count > 0
                                   : request->children_count > 0 && !request->has_adults) {
        *field = "adults";
        message = "give either people, or adults and the children's ages; correct the party";
    } else if (request->has_price_max_minor && request->price_min_minor > request->price_max_minor) {
        *field = "price_max_minor";
        message = "the highest price is below the lowest; correct one of them";
    } else if (request->has_currency && !is_in_capitals (request->currency)) {
        *field = "currency";
        message = "the currency must be three capital letters of ISO 4217, such as GBP; correct it";
    }
    return message;
}

/* ---- filters */

bool avail_search_matches (const struct avail_search_request *request, const struct offer_head *head)
{
    uint32_t bucket_s = calendar_bucket_s (head);
    return (request->has_kind ? head->kind == request->kind : head->kind != OFFER_KIND_QUOTA) &&
           (request->has_from_minute ? zone_on_clock (bucket_s) : bucket_s == ZONE_DAY_S) &&
           (!request->has_currency ||
               bytes_equal (request->currency, bytes_of (head->currency, sizeof head->currency)));
}

static bool total_matches (const struct avail_search_request *request, uint64_t total_minor)
{
    return (!request->has_price_min_minor || total_minor >= request->price_min_minor) &&
           (!request->has_price_max_minor || total_minor <= request->price_max_minor);
}

static bool text_matches (
    struct service_call *call, struct bytes words, const struct offer *offer, const struct provider *provider)
{
    const struct bytes texts[] = AVAIL_SEARCHED_TEXTS (offer, provider);
    return contact_find_words (call, words, texts, sizeof texts / sizeof *texts);
}

/* ---- one offer */

/* 0 when the request does not say. */
static uint64_t party_of (const struct avail_search_request *request)
{
    return request->has_adults ? request->adults + request->children_count : request->people;
}

uint64_t avail_search_quantity (const struct avail_search_request *request, uint64_t kind, uint64_t people)
{
    if (request->has_quantity)
        return request->quantity;
    if (party_of (request) == 0 || people == 0 || kind == OFFER_KIND_TABLE)
        return 1;
    return (party_of (request) + people - 1) / people;
}

struct reserve_item avail_search_item (const struct avail_search_request *request, const struct offer_head *head)
{
    return (struct reserve_item){.offer = head->offer,
        .first = request->from,
        .has_count = true,
        .count = request->has_to ? request->to - request->from : 1,
        .has_quantity = true,
        .quantity = avail_search_quantity (request, head->kind, head->people),
        .has_people = party_of (request) > 0,
        .people = party_of (request),
        .has_adults = request->has_adults,
        .adults = request->adults,
        .has_children = request->children_count > 0,
        .children = request->children,
        .children_count = request->children_count};
}

/* What the party would book of this offer. False if the provider's clocks skip the requested time. */
static bool make_item (const struct avail_search_request *request, const struct offer_head *head,
    const struct provider *provider, struct reserve_item *item)
{
    int64_t starts_s[2];
    *item = avail_search_item (request, head);
    if (!request->has_from_minute)
        return true;
    int64_t local_s = (int64_t) (request->from * ZONE_DAY_S + request->from_minute * 60);
    if (zone_times (provider->has_zone ? &provider->zone : NULL, local_s, starts_s) == 0 || starts_s[0] < 0)
        return false;
    uint64_t start_ms = (uint64_t) starts_s[0] * 1000, minutes = avail_search_minutes (request);
    if (!seating_is_table (head)) {
        avail_item_cover (head, start_ms, minutes, item);
        return true;
    }
    struct seating_rules rules = seating_rules_of (
        provider, seating_party (head, item), calendar_start_s (head, calendar_slot_at (head, start_ms / 1000)));
    bool by_turn_time = !request->has_minutes && rules.turn_minutes > 0;
    avail_item_seat (head, &rules, start_ms, by_turn_time ? rules.turn_minutes : minutes, item);
    if (!request->has_minutes)
        avail_item_lengthen (head, item);
    return true;
}

/* Ranks the item under one rate plan; NULL is the standard rate. False when a record is missing. */
static bool rank_item (struct service_call *call, struct avail_search *search, const struct offer_head *head,
    const struct provider *provider, struct reserve_item item, const struct rate_plan *plan)
{
    const struct avail_search_request *request = search->request;
    const struct id *id = &head->offer;
    struct offer offer;
    struct avail_result result = {0};
    uint8_t key[AVAIL_KEY_BYTES];
    if (plan != NULL) {
        item.has_rate_plan = result.has_rate_plan_name = true;
        item.rate_plan = plan->code;
        result.rate_plan_name = plan->name;
    }
    struct reservation *priced = avail_option_price (call, head, &item, &result.option);
    if (priced == NULL || !total_matches (request, result.option.total_minor))
        return true;
    avail_ranking_key (search->ranking, &result.option, key);
    if (memcmp (key, search->cursor, sizeof key) <= 0 || !avail_ranking_admits (search->ranking, key))
        return true;
    if (!catalog_offer_load (call, id, &offer))
        return false;
    result.name = offer.name;
    result.kind = offer.kind;
    result.provider = head->provider;
    result.provider_name = provider->name;
    result.has_provider_short_name = provider->has_short_name;
    result.provider_short_name = provider->short_name;
    result.has_photo = gallery_cover (call, &head->offer, &result.photo);
    result.has_provider_photo = gallery_cover (call, &head->provider, &result.provider_photo);
    avail_option_add_terms (call, priced, &result);
    avail_ranking_add (search->ranking, &result);
    return true;
}

bool avail_search_offer (struct service_call *call, struct avail_search *search, const struct id *id)
{
    struct offer_head head;
    struct provider provider;
    struct offer offer = {0};
    struct reserve_item item;
    if (!offer_head_load (call, id, &head))
        return false;
    if (!avail_search_matches (search->request, &head))
        return true;
    if (!catalog_provider_load (call, &head.provider, &provider) ||
        ((search->request->has_text || (head.features & OFFER_HAS_PRICING) != 0) &&
            !catalog_offer_load (call, id, &offer)))
        return false;
    if (search->request->has_text && !text_matches (call, search->request->text, &offer, &provider))
        return true;
    if (!make_item (search->request, &head, &provider, &item))
        return true;
    search->offers_seen += offer.rate_plans_count; /* each is as much work as an offer */
    for (size_t i = 0; i <= offer.rate_plans_count; i++) {
        size_t mark = call->arena->used;
        if (!rank_item (call, search, &head, &provider, item, i > 0 ? &offer.rate_plans[i - 1] : NULL))
            return false;
        call->arena->used = mark;
    }
    return true;
}

static enum service_row visit_offer (struct service_call *call, void *argument, const struct id *id)
{
    struct avail_search *search = argument;
    if (search->offers_seen++ >= AVAIL_OFFERS_PER_READ_MAX)
        return SERVICE_ROW_FULL;
    memcpy (search->cursor + AVAIL_KEY_BYTES, id->b, ID_SIZE);
    if (!avail_search_offer (call, search, id))
        service_damage (call);
    return SERVICE_ROW_SKIPPED; /* the ranking has its own copy */
}

/* False when the index cannot answer. */
static bool search_index (struct service_call *call, struct avail_search search, struct avail_index *index)
{
    struct avail_source source = {
        .config = call->config, .state = call->state, .index = index, .rules = call->rules, .time_ms = call->time_ms};
    return index != NULL && avail_search_is_indexed (search.request) &&
           avail_search_sources (&search, &call->principal, &source, 1, call->arena) && source.searched;
}

void avail_search_answer (struct service_call *call, struct avail_index *index)
{
    const struct avail_search_request *request = call->request;
    struct avail_search search = {
        .request = request, .ranking = service_alloc (call, sizeof *search.ranking), .rank_max = UINT64_MAX};
    struct avail_search_reply reply = {0};
    struct service_page page;
    const char *field, *fault = avail_search_fault (request, &field);
    if (fault != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST", fault, field);
    if (fault != NULL || !service_page_open (call, &page))
        return;
    avail_ranking_init (search.ranking, request, page.limit);
    bool resumes = page.cursor.len == sizeof search.cursor;
    if (page.cursor.len >= AVAIL_KEY_BYTES)
        memcpy (search.cursor, page.cursor.data, AVAIL_KEY_BYTES);
    if (page.cursor.len == AVAIL_KEY_BYTES + AVAIL_RANK_BYTES)
        search.rank_max = bytes_get_u64 (page.cursor.data + AVAIL_KEY_BYTES);
    page.cursor = resumes ? bytes_of (page.cursor.data + AVAIL_KEY_BYTES, ID_SIZE) : bytes_of (NULL, 0);
    struct key prefix =
        request->has_provider ? key_entity (TABLE_PROVIDER_OFFER, &request->provider) : key_table (TABLE_OFFER_HEAD);
    if (resumes || !search_index (call, search, index))
        reply.has_page_token = service_list (call, &page, &prefix, false, visit_offer, &search).len > 0;
    if (reply.has_page_token)
        reply.page_token = service_page_token (call, &page, bytes_of (search.cursor, sizeof search.cursor));
    reply.results = service_alloc (call, search.ranking->limit * sizeof *reply.results);
    for (; reply.results_count < search.ranking->count; reply.results_count++)
        reply.results[reply.results_count] = search.ranking->order[reply.results_count]->result;
    service_reply_ok (call, &avail_search_reply_type, &reply);
}

void avail_search_read (struct service_call *call)
{
    avail_search_answer (call, NULL);
}
