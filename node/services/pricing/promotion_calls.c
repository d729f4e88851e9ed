/* catalog.PutPromotion, DeletePromotion and ListPromotions. */
#include "node/services/pricing/promotion.h"

#include "node/services/base/rights.h"
#include "node/services/pricing/pricing.h"

/* False after refusing. */
static bool check_caller (struct service_call *call, const struct id *provider, enum right right)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (!service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
        return false;
    }
    if (rights_may (call, provider, right))
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        right == RIGHT_MANAGE ? "only the provider's owner and operators change its promotion codes; ask one of them"
                              : "only the provider's owner and staff, and operators see its promotion codes; ask them",
        "provider");
    return false;
}

static void show (struct promotion *promotion)
{
    promotion->has_decimals = promotion->discount.has_currency;
    promotion->decimals = promotion->has_decimals ? offer_decimals (promotion->discount.currency) : 0;
}

/* ---- PutPromotion */

static bool is_currency (struct bytes text)
{
    for (size_t i = 0; i < text.len; i++)
        if (text.data[i] < 'A' || text.data[i] > 'Z')
            return false;
    return true;
}

static bool check_shape (struct service_call *call, const struct put_promotion_request *request)
{
    const struct discount *discount = &request->discount;
    const char *field = NULL, *message = NULL;
    if (!pricing_is_code (request->code)) {
        field = "code";
        message = "a promotion code is made of letters, digits, - and _; correct it";
    } else if (discount->has_percent == discount->has_amount_minor) {
        field = "discount";
        message = "a discount is either a percentage or an amount; give one of them";
    } else if (discount->has_currency != discount->has_amount_minor || !is_currency (discount->currency)) {
        field = "discount.currency";
        message = "an amount needs a currency such as GBP, and a percentage has none; correct it";
    } else if (discount->has_last_day && discount->last_day < discount->first_day) {
        field = "discount.last_day";
        message = "the last day is before the first; correct it";
    } else if (request->has_ends_ms && request->ends_ms <= request->starts_ms) {
        field = "ends_ms";
        message = "the code would end before it starts; correct it";
    }
    if (field != NULL)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_PROMOTION", message, field);
    return field == NULL;
}

static bool count_visit (void *argument, struct bytes key, struct bytes value)
{
    (void) key;
    (void) value;
    return ++*(size_t *) argument < PROMOTIONS_MAX;
}

static bool check_room (struct service_call *call, const struct id *provider)
{
    struct key from = key_entity (TABLE_PROMOTION, provider), to = from;
    size_t count = 0;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, count_visit, &count);
    if (count < PROMOTIONS_MAX)
        return true;
    struct refusal refusal = {.has_limit = true, .limit = PROMOTIONS_MAX};
    service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_PROMOTIONS",
        "the provider has as many promotion codes as it can have; delete some that are over", &refusal);
    return false;
}

/* `present` is zeroed for a new code. */
static bool check_change (
    struct service_call *call, const struct put_promotion_request *request, const struct promotion *present)
{
    if (request->has_version && request->version != present->version) {
        struct refusal refusal = {
            .has_field = true, .field = BYTES_LITERAL ("version"), .has_version = true, .version = present->version};
        if (request->version == 0)
            service_refuse (call, STATUS_ALREADY_EXISTS, "EXISTS",
                "the provider has this promotion code already; choose another, or give its version", &refusal);
        else
            service_refuse (call, STATUS_ABORTED, "STALE_VERSION",
                "the promotion has changed since it was read; read it again, then send its version", &refusal);
        return false;
    }
    if (request->has_max_uses && request->max_uses < present->uses) {
        struct refusal refusal = {
            .has_field = true, .field = BYTES_LITERAL ("max_uses"), .has_limit = true, .limit = present->uses};
        service_refuse (call, STATUS_FAILED_PRECONDITION, "BELOW_COMMITTED",
            "the code has been used more often than that; allow as many uses as it has, or delete it", &refusal);
        return false;
    }
    return present->version > 0 || check_room (call, &request->provider);
}

void promotion_put_apply (struct service_call *call)
{
    const struct put_promotion_request *request = call->request;
    struct key key = promotion_key (&request->provider, request->code);
    struct promotion present;
    if (!check_caller (call, &request->provider, RIGHT_MANAGE) || !check_shape (call, request))
        return;
    if (!service_load (call, &key, &promotion_type, &present))
        present = (struct promotion){.serial = id_make (call->time_ms, id_hash (&request->provider), call->index)};
    if (call->damaged || !check_change (call, request, &present))
        return;
    struct put_promotion_reply reply = {.promotion = {.provider = request->provider,
                                            .code = bytes_of (key.b + 1 + ID_SIZE, request->code.len),
                                            .has_name = request->has_name,
                                            .name = request->name,
                                            .discount = request->discount,
                                            .has_starts_ms = request->has_starts_ms,
                                            .starts_ms = request->starts_ms,
                                            .has_ends_ms = request->has_ends_ms,
                                            .ends_ms = request->ends_ms,
                                            .has_max_uses = request->has_max_uses,
                                            .max_uses = request->max_uses,
                                            .uses = present.uses,
                                            .version = present.version + 1,
                                            .serial = present.serial}};
    show (&reply.promotion);
    service_store (call, &key, &promotion_type, &reply.promotion);
    service_reply_ok (call, &put_promotion_reply_type, &reply);
}

/* ---- DeletePromotion */

void promotion_delete_apply (struct service_call *call)
{
    const struct delete_promotion_request *request = call->request;
    struct key key = promotion_key (&request->provider, request->code);
    const struct empty reply = {0};
    if (!check_caller (call, &request->provider, RIGHT_MANAGE))
        return;
    if (!service_exists (call, &key)) {
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NOT_FOUND", "the provider has no such promotion code; check it", "code");
        return;
    }
    service_remove (call, &key);
    service_reply_ok (call, &empty_type, &reply);
}

/* ---- ListPromotions */

struct listing {
    struct service_call *call;
    struct service_page page;
    struct list_promotions_reply reply;
};

static bool list_visit (void *argument, struct bytes key, struct bytes value)
{
    struct listing *list = argument;
    struct list_promotions_reply *reply = &list->reply;
    (void) key;
    reply->has_page_token = !service_page_room (&list->page, reply->promotions_count, value.len);
    if (reply->has_page_token ||
        !service_read_value (list->call, value, &promotion_type, &reply->promotions[reply->promotions_count]))
        return false;
    show (&reply->promotions[reply->promotions_count++]);
    return true;
}

void promotion_list_read (struct service_call *call)
{
    const struct list_promotions_request *request = call->request;
    struct listing list = {.call = call};
    struct key from = key_entity (TABLE_PROMOTION, &request->provider), to = from;
    if (!check_caller (call, &request->provider, RIGHT_BOOKINGS) || !service_page_open (call, &list.page))
        return;
    key_after_prefix (&to);
    if (list.page.cursor.len > 0 && list.page.cursor.len <= PROMOTION_CODE_LEN_MAX) {
        from = promotion_key (&request->provider, list.page.cursor);
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    list.reply.promotions = service_alloc (call, list.page.limit * sizeof *list.reply.promotions);
    state_scan (call->state, key_of (&from), key_of (&to), false, list_visit, &list);
    if (list.reply.has_page_token)
        list.reply.page_token =
            service_page_token (call, &list.page, list.reply.promotions[list.reply.promotions_count - 1].code);
    if (!call->damaged)
        service_reply_ok (call, &list_promotions_reply_type, &list.reply);
}
