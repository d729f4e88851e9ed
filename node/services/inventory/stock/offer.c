#include "node/services/inventory/stock/offer.h"

#include "schemas/runtime/assert.h"
#include "schemas/runtime/currency.h"

/* Layout, big-endian: u8 version, 16 provider, 16 quota, u8 state, u8 kind, u8 bucket kind, u8 approval, 3 currency,
 * 6 x u32, 4 x u64, u16 least buckets, u8 has prices, u64 answer ttl, u8 cancel hour, u8 guests,
 * u8 slot minutes, u16 people, u8 prepaid, u16 features, u16 sale days, u8 further features, zeros up to OFFER_HEAD_BYTES. */
#define HEAD_VERSION 1
#define AT_PROVIDER 1
#define AT_QUOTA 17
#define AT_SMALL 33
#define AT_CURRENCY 37
#define AT_U32 40
#define AT_U64 64
#define AT_MORE 96

static_assert (OFFER_HOLD_TTL_MS_DEFAULT <= OFFER_HOLD_TTL_MS_MAX, "the usual hold is one that may be asked for");
static_assert (AT_U64 == AT_U32 + 6 * 4, "six fields of 32 bits");
static_assert (AT_U32 == AT_CURRENCY + CURRENCY_TEXT_LEN_MAX, "the currency is three letters");
static_assert (AT_CURRENCY == AT_SMALL + 4, "four small fields");
static_assert (AT_SMALL == AT_QUOTA + ID_SIZE, "the small fields follow the quota");
static_assert (AT_QUOTA == AT_PROVIDER + ID_SIZE, "the quota follows the provider");
static_assert (AT_MORE == AT_U64 + 4 * 8, "four fields of 64 bits");
static_assert (AT_MORE + 22 <= OFFER_HEAD_BYTES, "the packed head fits");

static uint16_t terms_features (const struct offer *offer)
{
    const struct policy *policy = &offer->policy;
    bool has_terms = offer->has_terms;
    for (size_t i = 0; i < offer->rate_plans_count; i++)
        has_terms = has_terms || offer->rate_plans[i].has_terms;
    bool restricts =
        offer->has_policy && (policy->has_max_stay || policy->has_min_notice_minutes || policy->has_max_notice_days);
    return (
        uint16_t) ((has_terms ? OFFER_HAS_TERMS : 0) | (restricts || offer->has_set_days ? OFFER_HAS_RESTRICTIONS : 0));
}

static uint16_t schedule_features (const struct offer *offer)
{
    unsigned features = offer->has_use ? OFFER_HAS_USE : 0;
    if (offer->use.sessions_count > 0 || offer->closures_count > 0 || offer->group_rules_count > 0)
        features |= OFFER_HAS_RESTRICTIONS;
    for (size_t i = 0; i < offer->rate_plans_count; i++)
        features |= offer->rate_plans[i].has_group ? OFFER_HAS_GROUPS : 0;
    for (size_t i = 0; i < offer->group_rules_count; i++)
        features |= OFFER_HAS_GROUPS | (offer->group_rules[i].has_max_bookings ? OFFER_LIMITS_BOOKINGS : 0);
    return (uint16_t) features;
}

/* Without an account, a customer would be a new one each time. */
static bool limits_everybody (const struct offer *offer)
{
    for (size_t i = 0; i < offer->group_rules_count; i++)
        if (!offer->group_rules[i].has_group && offer->group_rules[i].max_bookings > 0)
            return true;
    return false;
}

void offer_head_make (const struct offer *offer, struct offer_head *head)
{
    maitre_assert (offer->currency.len == sizeof head->currency);
    maitre_assert (offer->capacity <= UINT32_MAX);
    maitre_assert (offer->first_bucket <= BUCKET_NUMBER_MAX);
    maitre_assert (offer->last_bucket <= BUCKET_NUMBER_MAX);
    const struct policy *policy = &offer->policy;
    *head = (struct offer_head){
        .offer = offer->offer,
        .provider = offer->provider,
        .state = (uint8_t) offer->state,
        .kind = (uint8_t) offer->kind,
        .bucket_kind = (uint8_t) offer->bucket_kind,
        .first = (uint32_t) offer->first_bucket,
        .last = (uint32_t) offer->last_bucket,
        .capacity = (uint32_t) offer->capacity,
        .price_minor = offer->price_minor,
        .has_prices = (offer->has_prices && offer->prices_count > 0) || offer->has_set_days,
        .slot_minutes = offer->has_slot_minutes ? (uint8_t) offer->slot_minutes : 0,
        .people = offer->has_people ? (uint16_t) offer->people : 0,
        .sale_days = offer->has_sale_days ? (uint16_t) offer->sale_days : 0,
    };
    head->features |= (uint16_t) (offer->start_minute / 15 * OFFER_STARTS_15_LATER);
    head->features |= offer->has_units ? OFFER_HAS_UNITS : 0;
    head->features |= offer->has_loose_quota ? OFFER_HAS_LOOSE_QUOTA : 0;
    head->features |= offer->has_claims ? OFFER_HAS_CLAIMS : 0;
    if (offer->rate_plans_count > 0 || offer->has_occupancy || offer->extras_count > 0 || offer->has_party_price)
        head->features |= OFFER_HAS_PRICING;
    if (offer->has_original)
        head->features |= OFFER_IS_RELABELLED;
    bool is_dish = offer->has_dish && (offer->kind == OFFER_KIND_DISH || offer->kind == OFFER_KIND_QUOTA);
    if (is_dish && offer->dish.has_daily_stock)
        head->features |= OFFER_HAS_DAILY_STOCK;
    if (is_dish && offer->dish.has_sold_out_day)
        head->features |= OFFER_HAS_SOLD_OUT_DAY;
    if (offer->has_quota)
        head->quota = offer->quota;
    if (offer->has_archived)
        head->features |= OFFER_IS_ARCHIVED;
    head->features |= terms_features (offer) | schedule_features (offer);
    if (offer->policy.has_opening_hours)
        head->features |= offer->policy.opening_hours ? OFFER_FOLLOWS_HOURS : OFFER_IGNORES_HOURS;
    memcpy (head->currency, offer->currency.data, sizeof head->currency);
    if (!offer->has_policy)
        return;
    /* Absent fields are zero after decoding, and zero means "none" in every one of them. */
    head->approval = policy->has_approval && policy->approval;
    head->overbooking = policy->has_overbooking ? (uint32_t) policy->overbooking : 0;
    head->customer_limit = policy->has_customer_limit ? (uint32_t) policy->customer_limit : 0;
    head->cancel_window_buckets = policy->has_cancel_window_buckets ? (uint32_t) policy->cancel_window_buckets : 0;
    head->cancel_window_ms = policy->has_cancel_window_ms ? policy->cancel_window_ms : 0;
    head->cancel_fee_minor = policy->has_cancel_fee_minor ? policy->cancel_fee_minor : 0;
    head->hold_ttl_ms = policy->has_hold_ttl_ms ? policy->hold_ttl_ms : 0;
    head->least_buckets = policy->has_least_buckets ? (uint16_t) policy->least_buckets : 0;
    head->answer_ttl_ms = policy->has_answer_ttl_ms ? policy->answer_ttl_ms : 0;
    head->cancel_hour = policy->has_cancel_hour ? (uint8_t) policy->cancel_hour : 0;
    head->guests = policy->has_guests && policy->guests && !limits_everybody (offer);
    head->prepaid = policy->has_prepaid && policy->prepaid;
}

static void head_pack (const struct offer_head *head, uint8_t out[OFFER_HEAD_BYTES])
{
    maitre_assert (head->state != 0);
    maitre_assert (head->kind != 0);
    maitre_assert (head->bucket_kind != 0);
    memset (out, 0, OFFER_HEAD_BYTES);
    out[0] = HEAD_VERSION;
    memcpy (out + AT_PROVIDER, head->provider.b, ID_SIZE);
    memcpy (out + AT_QUOTA, head->quota.b, ID_SIZE);
    out[AT_SMALL] = head->state;
    out[AT_SMALL + 1] = head->kind;
    out[AT_SMALL + 2] = head->bucket_kind;
    out[AT_SMALL + 3] = head->approval;
    memcpy (out + AT_CURRENCY, head->currency, sizeof head->currency);
    bytes_put_u32 (out + AT_U32, head->first);
    bytes_put_u32 (out + AT_U32 + 4, head->last);
    bytes_put_u32 (out + AT_U32 + 8, head->capacity);
    bytes_put_u32 (out + AT_U32 + 12, head->overbooking);
    bytes_put_u32 (out + AT_U32 + 16, head->customer_limit);
    bytes_put_u32 (out + AT_U32 + 20, head->cancel_window_buckets);
    bytes_put_u64 (out + AT_U64, head->cancel_window_ms);
    bytes_put_u64 (out + AT_U64 + 8, head->cancel_fee_minor);
    bytes_put_u64 (out + AT_U64 + 16, head->hold_ttl_ms);
    bytes_put_u64 (out + AT_U64 + 24, head->price_minor);
    out[AT_MORE] = (uint8_t) (head->least_buckets >> 8);
    out[AT_MORE + 1] = (uint8_t) head->least_buckets;
    out[AT_MORE + 2] = head->has_prices;
    bytes_put_u64 (out + AT_MORE + 3, head->answer_ttl_ms);
    out[AT_MORE + 11] = head->cancel_hour;
    out[AT_MORE + 12] = head->guests;
    out[AT_MORE + 13] = head->slot_minutes;
    out[AT_MORE + 14] = (uint8_t) (head->people >> 8);
    out[AT_MORE + 15] = (uint8_t) head->people;
    out[AT_MORE + 16] = head->prepaid;
    out[AT_MORE + 17] = (uint8_t) (head->features >> 8);
    out[AT_MORE + 18] = (uint8_t) head->features;
    out[AT_MORE + 19] = (uint8_t) (head->sale_days >> 8);
    out[AT_MORE + 20] = (uint8_t) head->sale_days;
    out[AT_MORE + 21] = (uint8_t) (head->features >> 16);
}

void offer_head_store (struct service_call *call, const struct offer_head *head)
{
    uint8_t packed[OFFER_HEAD_BYTES];
    head_pack (head, packed);
    struct key key = key_entity (TABLE_OFFER_HEAD, &head->offer);
    state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
    if (call->recent_head != NULL)
        *call->recent_head = (struct offer_head){0};
}

bool offer_head_matches (const struct offer_head *head, struct bytes stored)
{
    uint8_t packed[OFFER_HEAD_BYTES];
    head_pack (head, packed);
    return bytes_equal (bytes_of (packed, sizeof packed), stored);
}

bool offer_head_load (struct service_call *call, const struct id *offer, struct offer_head *head)
{
    /* One booking asks for the same head a dozen times. */
    if (call->recent_head != NULL && id_equal (&call->recent_head->offer, offer) && !id_is_zero (offer)) {
        *head = *call->recent_head;
        return true;
    }
    struct key key = key_entity (TABLE_OFFER_HEAD, offer);
    struct bytes stored;
    if (!state_get (call->state, key_of (&key), &stored))
        return false;
    if (stored.len != OFFER_HEAD_BYTES || stored.data[0] != HEAD_VERSION) {
        service_damage (call);
        return false;
    }
    const uint8_t *in = stored.data;
    head->offer = *offer;
    memcpy (head->provider.b, in + AT_PROVIDER, ID_SIZE);
    memcpy (head->quota.b, in + AT_QUOTA, ID_SIZE);
    head->state = in[AT_SMALL];
    head->kind = in[AT_SMALL + 1];
    head->bucket_kind = in[AT_SMALL + 2];
    head->approval = in[AT_SMALL + 3] != 0;
    memcpy (head->currency, in + AT_CURRENCY, sizeof head->currency);
    head->first = bytes_get_u32 (in + AT_U32);
    head->last = bytes_get_u32 (in + AT_U32 + 4);
    head->capacity = bytes_get_u32 (in + AT_U32 + 8);
    head->overbooking = bytes_get_u32 (in + AT_U32 + 12);
    head->customer_limit = bytes_get_u32 (in + AT_U32 + 16);
    head->cancel_window_buckets = bytes_get_u32 (in + AT_U32 + 20);
    head->cancel_window_ms = bytes_get_u64 (in + AT_U64);
    head->cancel_fee_minor = bytes_get_u64 (in + AT_U64 + 8);
    head->hold_ttl_ms = bytes_get_u64 (in + AT_U64 + 16);
    head->price_minor = bytes_get_u64 (in + AT_U64 + 24);
    head->least_buckets = (uint16_t) (in[AT_MORE] << 8 | in[AT_MORE + 1]);
    head->has_prices = in[AT_MORE + 2] != 0;
    head->answer_ttl_ms = bytes_get_u64 (in + AT_MORE + 3);
    head->cancel_hour = in[AT_MORE + 11];
    head->guests = in[AT_MORE + 12] != 0;
    head->slot_minutes = in[AT_MORE + 13];
    head->people = (uint16_t) (in[AT_MORE + 14] << 8 | in[AT_MORE + 15]);
    head->prepaid = in[AT_MORE + 16] != 0;
    head->features = (uint32_t) (in[AT_MORE + 21] << 16 | in[AT_MORE + 17] << 8 | in[AT_MORE + 18]);
    head->sale_days = (uint16_t) (in[AT_MORE + 19] << 8 | in[AT_MORE + 20]);
    if (call->recent_head != NULL)
        *call->recent_head = *head;
    return true;
}

bool offer_is_suspended (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_SUSPENDED, provider);
    return service_exists (call, &key);
}

bool offer_has_range (const struct offer_head *head, uint64_t first, uint64_t count)
{
    maitre_assert (count >= 1);
    return first >= head->first && first <= head->last && count - 1 <= head->last - first;
}

unsigned offer_decimals (struct bytes currency)
{
    char code[CURRENCY_TEXT_LEN_MAX + 1] = "";
    maitre_assert (currency.len == CURRENCY_TEXT_LEN_MAX);
    memcpy (code, currency.data, CURRENCY_TEXT_LEN_MAX);
    return currency_decimals (code);
}

struct offer_head offer_head_of (struct service_call *call, const struct id *offer)
{
    struct offer_head head = {0};
    if (!offer_head_load (call, offer, &head))
        service_damage (call);
    return head;
}
