#include "node/services/accounts/legal/legal.h"

#include "node/services/base/rights.h"

static_assert (LEGAL_TEXTS_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "a revision is a value of the state");

static struct key revision_key (const struct id *provider, uint64_t revision)
{
    struct key key = key_entity (TABLE_LEGAL, provider);
    key_u32 (&key, (uint32_t) revision);
    return key;
}

static uint64_t latest (struct service_call *call, const struct id *provider)
{
    return service_last_number (call, key_entity (TABLE_LEGAL, provider));
}

/* Revision 0 is the latest, or empty texts. False after refusing. */
static bool open_texts (
    struct service_call *call, const struct id *provider, uint64_t revision, struct legal_texts *texts)
{
    struct key row = key_entity (TABLE_PROVIDER, provider);
    struct key key = revision_key (provider, revision != 0 ? revision : latest (call, provider));
    *texts = (struct legal_texts){0};
    if (!service_exists (call, &row))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!service_load (call, &key, &legal_texts_type, texts) && revision != 0)
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NOT_FOUND", "there is no such revision; leave it out for the latest", "revision");
    return !call->answered;
}

void legal_get_read (struct service_call *call)
{
    const struct get_legal_request *request = call->request;
    struct legal_texts texts;
    if (open_texts (call, &request->provider, request->revision, &texts))
        service_reply_ok (call, &legal_texts_type, &texts);
}

/* Returns whether the text changes. */
static bool replace (struct bytes *text, bool has, struct bytes given)
{
    if (!has || bytes_equal (*text, given))
        return false;
    *text = given;
    return true;
}

void legal_set_apply (struct service_call *call)
{
    const struct set_legal_request *request = call->request;
    struct legal_texts texts;
    if (!open_texts (call, &request->provider, 0, &texts))
        return;
    if (!rights_may (call, &request->provider, RIGHT_MANAGE)) {
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "only the provider's owner and operators change its legal texts; ask one of them", "provider");
        return;
    }
    bool changed = replace (&texts.imprint, request->has_imprint, request->imprint);
    changed = replace (&texts.privacy_notice, request->has_privacy_notice, request->privacy_notice) || changed;
    changed = replace (&texts.conditions, request->has_conditions, request->conditions) || changed;
    if (changed && texts.revision == LEGAL_REVISION_MAX) {
        service_refuse (call, STATUS_FAILED_PRECONDITION, "TOO_MANY_REVISIONS",
            "the provider cannot publish more revisions; keep the present texts",
            &(struct refusal){.has_limit = true, .limit = LEGAL_REVISION_MAX});
        return;
    }
    if (changed) {
        struct key key = revision_key (&request->provider, ++texts.revision);
        texts.has_revision = texts.has_published_ms = true;
        texts.published_ms = call->time_ms;
        service_store (call, &key, &legal_texts_type, &texts);
    }
    struct set_legal_reply reply = {.has_revision = texts.has_revision, .revision = texts.revision};
    service_reply_ok (call, &set_legal_reply_type, &reply);
}

bool legal_check_accepted (struct service_call *call, const struct accepted_terms *terms, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (service_is_local (call, &terms[i].provider) && terms[i].revision != latest (call, &terms[i].provider)) {
            service_refuse_field (call, STATUS_FAILED_PRECONDITION, "TERMS_CHANGED",
                "these are not the provider's latest terms; show those, and ask again", "accepted_terms");
            return false;
        }
    return true;
}

void legal_show_own (struct service_call *call, struct reservation *reservation)
{
    if (!reservation->has_accepted_terms)
        return;
    struct accepted_terms *own = service_alloc (call, reservation->accepted_terms_count * sizeof *own);
    size_t count = 0;
    for (size_t i = 0; i < reservation->accepted_terms_count; i++)
        if (rights_may (call, &reservation->accepted_terms[i].provider, RIGHT_BOOKINGS))
            own[count++] = reservation->accepted_terms[i];
    reservation->has_accepted_terms = count > 0;
    reservation->accepted_terms = own;
    reservation->accepted_terms_count = count;
}
