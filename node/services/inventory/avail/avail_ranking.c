#include "node/services/inventory/avail/avail_ranking.h"

#include "schemas/runtime/assert.h"

#define KEY_AT_PLAN (AVAIL_KEY_BYTES - PRICE_CODE_LEN_MAX)

void avail_ranking_init (struct avail_ranking *ranking, const struct avail_search_request *request, size_t limit)
{
    maitre_assert (limit >= 1);
    ranking->descending = request->has_sort && request->sort == AVAIL_SORT_PRICE_DESCENDING;
    ranking->limit = limit < AVAIL_RANKING_MAX ? limit : AVAIL_RANKING_MAX;
    ranking->count = 0;
}

void avail_ranking_key (
    const struct avail_ranking *ranking, const struct avail_option *option, uint8_t key[AVAIL_KEY_BYTES])
{
    memcpy (key, option->currency.data, CURRENCY_TEXT_LEN_MAX);
    bytes_put_u64 (key + CURRENCY_TEXT_LEN_MAX, ranking->descending ? ~option->total_minor : option->total_minor);
    memcpy (key + KEY_AT_PLAN - ID_SIZE, option->item.offer.b, ID_SIZE);
    memset (key + KEY_AT_PLAN, 0, PRICE_CODE_LEN_MAX);
    if (option->item.rate_plan.len > 0)
        memcpy (key + KEY_AT_PLAN, option->item.rate_plan.data, option->item.rate_plan.len);
}

bool avail_ranking_admits (const struct avail_ranking *ranking, const uint8_t key[AVAIL_KEY_BYTES])
{
    return ranking->count < ranking->limit ||
           memcmp (key, ranking->order[ranking->count - 1]->key, AVAIL_KEY_BYTES) < 0;
}

static struct bytes keep_name (uint8_t copy[NAME_TEXT_LEN_MAX], struct bytes name)
{
    maitre_assert (name.len >= 1 && name.len <= NAME_TEXT_LEN_MAX);
    return bytes_of (memcpy (copy, name.data, name.len), name.len);
}

/* An optional text. `copy` has room for the longest that the schema allows. */
static struct bytes keep_text (uint8_t *copy, bool has, struct bytes text)
{
    return has && text.len > 0 ? bytes_of (memcpy (copy, text.data, text.len), text.len) : bytes_of (NULL, 0);
}

void avail_ranking_add (struct avail_ranking *ranking, const struct avail_result *result)
{
    uint8_t key[AVAIL_KEY_BYTES];
    avail_ranking_key (ranking, &result->option, key);
    if (!avail_ranking_admits (ranking, key))
        return;
    if (ranking->count < ranking->limit) {
        ranking->order[ranking->count] = &ranking->slots[ranking->count];
        ranking->count++;
    }
    size_t at = ranking->count - 1;
    struct avail_ranked *slot = ranking->order[at];
    for (; at > 0 && memcmp (key, ranking->order[at - 1]->key, sizeof key) < 0; at--)
        ranking->order[at] = ranking->order[at - 1];
    ranking->order[at] = slot;
    memcpy (slot->key, key, sizeof key);
    slot->result = *result;
    slot->result.option.currency = bytes_of (slot->key, CURRENCY_TEXT_LEN_MAX);
    slot->result.option.item.rate_plan.data = slot->key + KEY_AT_PLAN;
    slot->result.option.item.children = slot->children;
    for (size_t i = 0; i < result->option.item.children_count; i++)
        slot->children[i] = result->option.item.children[i];
    if (result->has_rate_plan_name)
        slot->result.rate_plan_name = keep_name (slot->rate_plan_name, result->rate_plan_name);
    slot->result.name = keep_name (slot->name, result->name);
    slot->result.provider_short_name =
        keep_text (slot->short_name, result->has_provider_short_name, result->provider_short_name);
    slot->result.photo.caption = keep_text (slot->caption, result->has_photo, result->photo.caption);
    slot->result.provider_photo.caption =
        keep_text (slot->provider_caption, result->has_provider_photo, result->provider_photo.caption);
    slot->result.provider_name = keep_name (slot->provider_name, result->provider_name);
    slot->result.cancellation = slot->cancellation;
    for (size_t i = 0; i < result->cancellation_count; i++)
        slot->cancellation[i] = result->cancellation[i];
}
