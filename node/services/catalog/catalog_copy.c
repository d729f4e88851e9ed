/* catalog.CopyToAll: one patch for each similar offer of the provider, all or nothing. */
#include "node/services/catalog/catalog.h"

#include "node/services/base/rights.h"
#include "node/services/base/trial/draft.h"
#include "node/services/inventory/stock/offer.h"

struct copying {
    struct offer source;
    struct copy_to_all_reply reply;
};

static enum service_row find_similar (struct service_call *call, void *argument, const struct id *id)
{
    struct copying *copying = argument;
    const struct offer *source = &copying->source;
    struct offer_head head;
    struct offer other;
    if (id_equal (id, &source->offer) || !offer_head_load (call, id, &head) || head.kind != source->kind ||
        !catalog_offer_load (call, id, &other) || other.has_archived || other.bucket_kind != source->bucket_kind ||
        other.slot_minutes != source->slot_minutes || !bytes_equal (other.currency, source->currency))
        return SERVICE_ROW_SKIPPED;
    if (copying->reply.offers_count == COPY_TO_ALL_REPLY_OFFERS_COUNT_MAX)
        return SERVICE_ROW_FULL;
    copying->reply.offers[copying->reply.offers_count++] = *id;
    return SERVICE_ROW_SKIPPED; /* frees the record */
}

static void add_extras (struct service_call *call, const struct offer *source, struct patch_offer_request *patch)
{
    patch->has_extras = true;
    patch->extras = service_clone (call, source->extras, source->extras_count, 0, sizeof *source->extras);
    patch->extras_count = source->extras_count;
    for (size_t i = 0; i < patch->extras_count; i++)
        patch->extras[i].has_city_tax = true; /* or the other offer would keep its own value */
}

static void add_terms (struct service_call *call, const struct offer *source, struct patch_offer_request *patch)
{
    const struct bytes paths[] = {BYTES_LITERAL ("terms"), BYTES_LITERAL ("policy.prepaid"),
        BYTES_LITERAL ("policy.cancel_window_buckets"), BYTES_LITERAL ("policy.cancel_window_ms"),
        BYTES_LITERAL ("policy.cancel_hour"), BYTES_LITERAL ("policy.cancel_fee_minor")};
    const struct policy *policy = &source->policy;
    patch->has_clear = patch->has_policy = true;
    patch->clear_count = sizeof paths / sizeof *paths;
    patch->clear = service_clone (call, paths, patch->clear_count, 0, sizeof *paths);
    patch->has_terms = source->has_terms;
    patch->terms = source->terms;
    patch->policy = (struct policy){.has_prepaid = policy->has_prepaid,
        .prepaid = policy->prepaid,
        .has_cancel_window_buckets = policy->has_cancel_window_buckets,
        .cancel_window_buckets = policy->cancel_window_buckets,
        .has_cancel_window_ms = policy->has_cancel_window_ms,
        .cancel_window_ms = policy->cancel_window_ms,
        .has_cancel_hour = policy->has_cancel_hour,
        .cancel_hour = policy->cancel_hour,
        .has_cancel_fee_minor = policy->has_cancel_fee_minor,
        .cancel_fee_minor = policy->cancel_fee_minor};
}

static void patch_one (struct service_call *draft, const struct patch_offer_request *patch)
{
    size_t mark = draft->arena->used;
    struct offer other;
    struct services_reply reply =
        draft_run (draft, METHOD_NUMBER_CATALOG_PATCH_OFFER, catalog_patch_offer_apply, patch);
    if (reply.status == STATUS_OK)
        draft->arena->used = mark;
    else if (catalog_offer_load (draft, &patch->offer, &other))
        service_refuse (draft, reply.status, reply.reason, reply.message,
            &(struct refusal){
                .has_offer = true, .offer = other.offer, .has_offer_name = true, .offer_name = other.name});
}

/* A patch cannot carry the extras' dated VAT rates. */
static void copy_tax_changes (struct service_call *draft, const struct offer *source, const struct id *id)
{
    struct tax_change changes[2 * OFFER_TAX_CHANGES_COUNT_MAX];
    size_t mark = draft->arena->used, count = 0;
    struct offer other;
    if (!source->has_tax_changes || !catalog_offer_load (draft, id, &other))
        return;
    for (size_t i = 0; i < other.tax_changes_count; i++)
        if (!other.tax_changes[i].has_extra)
            changes[count++] = other.tax_changes[i];
    for (size_t i = 0; i < source->tax_changes_count; i++)
        if (source->tax_changes[i].has_extra)
            changes[count++] = source->tax_changes[i];
    if (count > OFFER_TAX_CHANGES_COUNT_MAX) {
        service_refuse (draft, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "an offer would have too many changes of VAT; set the present rates in the offers first", NULL);
        return;
    }
    other.has_tax_changes = count > 0;
    other.tax_changes = changes;
    other.tax_changes_count = count;
    catalog_offer_touch (draft, &other);
    catalog_offer_store (draft, &other);
    draft->arena->used = mark;
}

static bool check_request (struct service_call *call, const struct copy_to_all_request *request, struct offer *source)
{
    if (!catalog_offer_load (call, &request->offer, source))
        service_refuse_field (call, STATUS_NOT_FOUND, "NO_OFFER", "there is no such offer; check the id", "offer");
    else if (!rights_may (call, &source->provider, RIGHT_MANAGE))
        service_refuse (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators may change offers; ask one of them", NULL);
    else if (!request->extras && !request->terms)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_REQUEST",
            "there is nothing to copy; choose extras, terms or both", "extras");
    return !call->answered;
}

void catalog_copy_to_all_apply (struct service_call *call)
{
    const struct copy_to_all_request *request = call->request;
    struct copying copying = {
        .reply.offers = service_alloc (call, COPY_TO_ALL_REPLY_OFFERS_COUNT_MAX * sizeof (struct id))};
    if (!check_request (call, request, &copying.source))
        return;
    const struct key prefix = key_entity (TABLE_PROVIDER_OFFER, &copying.source.provider);
    const struct service_page page = {.limit = SERVICE_PAGE_ROWS_DEFAULT};
    if (service_list (call, &page, &prefix, false, find_similar, &copying).len > 0) {
        service_refuse (call, STATUS_INVALID_ARGUMENT, "TOO_MANY",
            "the provider has too many offers to change at once; change them one by one", NULL);
        return;
    }
    struct patch_offer_request patch = {0};
    if (request->extras)
        add_extras (call, &copying.source, &patch);
    if (request->terms)
        add_terms (call, &copying.source, &patch);
    struct service_call *draft = draft_begin (call);
    for (size_t i = 0; i < copying.reply.offers_count && !draft->answered && !draft->damaged && draft_has_room (draft);
         i++) {
        patch.offer = copying.reply.offers[i];
        patch_one (draft, &patch);
        if (request->extras && !draft->answered)
            copy_tax_changes (draft, &copying.source, &patch.offer);
    }
    if (!draft->answered)
        service_reply_ok (draft, &copy_to_all_reply_type, &copying.reply);
    draft_end (call, draft);
}
