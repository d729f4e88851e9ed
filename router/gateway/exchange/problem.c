/* What failed, by RFC 9457 (application/problem+json): the cluster's status and reason, the field, and what to do next. */
#include <ctype.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/exchange/gateway.h"
#include "router/gateway/exchange/problem_text.h"
#include "router/gateway/json/when.h"
#include "schemas/generated/common.h"

#define PROBLEM "application/problem+json"

/* gRPC's codes as HTTP has them. What a person could change in the request is 4xx, and 409 where it is the state of things
 * that refuses. */
static const unsigned codes[] = {
    [MAITRE_OK] = MHD_HTTP_OK,
    [MAITRE_CANCELLED] = MHD_HTTP_SERVICE_UNAVAILABLE, /* this gateway is being stopped */
    [MAITRE_UNKNOWN] = MHD_HTTP_INTERNAL_SERVER_ERROR,
    [MAITRE_INVALID_ARGUMENT] = MHD_HTTP_BAD_REQUEST,
    [MAITRE_DEADLINE_EXCEEDED] = MHD_HTTP_GATEWAY_TIMEOUT,
    [MAITRE_NOT_FOUND] = MHD_HTTP_NOT_FOUND,
    [MAITRE_ALREADY_EXISTS] = MHD_HTTP_CONFLICT,
    [MAITRE_PERMISSION_DENIED] = MHD_HTTP_FORBIDDEN,
    [MAITRE_RESOURCE_EXHAUSTED] = MHD_HTTP_TOO_MANY_REQUESTS,
    [MAITRE_FAILED_PRECONDITION] = MHD_HTTP_CONFLICT,
    [MAITRE_ABORTED] = MHD_HTTP_CONFLICT,
    [MAITRE_OUT_OF_RANGE] = MHD_HTTP_BAD_REQUEST,
    [MAITRE_UNIMPLEMENTED] = MHD_HTTP_NOT_IMPLEMENTED,
    [MAITRE_INTERNAL] = MHD_HTTP_INTERNAL_SERVER_ERROR,
    [MAITRE_UNAVAILABLE] = MHD_HTTP_SERVICE_UNAVAILABLE,
    [MAITRE_DATA_LOSS] = MHD_HTTP_INTERNAL_SERVER_ERROR,
    [MAITRE_UNAUTHENTICATED] = MHD_HTTP_UNAUTHORIZED,
};

/* Where HTTP has a word of its own. */
static unsigned code_of (const struct exchange *exchange, const struct maitre_reply *reply)
{
    if (strcmp (reply->reason, "KEY_REUSED") == 0)
        return MHD_HTTP_UNPROCESSABLE_CONTENT; /* draft-ietf-httpapi-idempotency-key-header, 2.7 */
    if (strcmp (reply->reason, "STALE_VERSION") == 0)
        return MHD_HTTP_PRECONDITION_FAILED;
    if (strcmp (reply->reason, "EXISTS") == 0 && strcmp (exchange->verb, "PUT") == 0)
        return MHD_HTTP_PRECONDITION_REQUIRED; /* it is there, and the caller named no version to replace */
    return (size_t) reply->status < sizeof codes / sizeof codes[0] ? codes[reply->status]
                                                                   : MHD_HTTP_INTERNAL_SERVER_ERROR;
}

/* "SOLD_OUT" -> "Sold out" */
static json_t *title_of (const char *reason)
{
    char title[64];
    snprintf (title, sizeof title, "%s", reason);
    for (char *c = title + (title[0] != '\0'); *c != '\0'; c++)
        *c = *c == '_' ? ' ' : (char) tolower ((unsigned char) *c);
    return json_string (title);
}

/* A message may quote the caller's bytes, or cut them within a character. What is not UTF-8 becomes a question mark. */
static json_t *lossy_string (const char *text)
{
    char *copy = strdup (text);
    for (char *at = copy; at != NULL && *at != '\0';) {
        uint8_t lead = (uint8_t) *at;
        size_t len = strnlen (at, lead < 0xc0 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4);
        if (codec_utf8_valid (bytes_of (at, len)))
            at += len;
        else
            *at++ = '?';
    }
    json_t *string = json_string (copy);
    free (copy);
    return string;
}

json_t *problem_new (struct exchange *exchange, unsigned code, const char *reason, const char *detail)
{
    char type[80], id[ID_TEXT_LEN + 1];
    snprintf (type, sizeof type, "/docs#%s", reason);
    json_t *problem = json_pack ("{s:s, s:o, s:i, s:s, s:o}", "type", type, "title", title_of (reason), "status",
        (int) code, "reason", reason, "detail", lossy_string (detail));
    if (!id_is_zero (&exchange->request_id)) {
        id_format (&exchange->request_id, id);
        json_object_set_new (problem, "request_id", json_string (id));
    }
    if (exchange->traceparent[0] != '\0')
        json_object_set_new (problem, "trace_id", json_stringn (TRACE_ID (exchange), TRACE_ID_LEN));
    if (code >= 500)
        trace_failure (exchange, code, reason);
    return problem;
}

void problem_answer (
    struct exchange *exchange, unsigned code, const char *reason, const char *field, const char *format, ...)
{
    char detail[800];
    va_list args;
    va_start (args, format);
    vsnprintf (detail, sizeof detail, format, args);
    va_end (args);
    json_t *problem = problem_new (exchange, code, reason, detail);
    if (field != NULL && problem != NULL)
        json_object_set_new (problem, "field", lossy_string (field));
    answer_json (exchange, code, problem, PROBLEM);
    if (code == MHD_HTTP_UNAUTHORIZED)
        answer_header (exchange, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Bearer");
}

/* The state of what was asked to change is a number in the refusal of any method: the reply of this one has its words. */
static void name_state (const struct exchange *exchange, json_t *refusal)
{
    const struct codec_field *state = fields_find (exchange->method->reply, "state", NULL);
    const json_t *number = json_object_get (refusal, "state");
    if (number == NULL)
        return;
    const char *word = state != NULL && state->kind == CODEC_ENUM
                           ? codec_enum_name (state->enumeration, (uint64_t) json_integer_value (number))
                           : NULL;
    if (word != NULL)
        json_object_set_new (refusal, "state", json_string (word));
    else
        json_object_del (refusal, "state");
}

/* The cluster names fields as the contract does: "items[0].first" is a person's "items[0].from". */
static void name_field (const struct exchange *exchange, json_t *refusal)
{
    const char *field = json_string_value (json_object_get (refusal, "field"));
    char name[PROBLEM_FIELD_SIZE];
    if (field != NULL && exchange->route != NULL && problem_text_field (exchange->route, field, name) != NULL)
        json_object_set_new (refusal, "field", json_string (name));
}

/* The cluster blames the item's offer for a party that is too large. */
static void name_people (json_t *refusal)
{
    const char *field = json_string_value (json_object_get (refusal, "field"));
    const char *last = field != NULL ? strrchr (field, '.') : NULL;
    if (last != NULL && strcmp (last, ".offer") == 0)
        json_object_set_new (refusal, "field", json_sprintf ("%.*s.people", (int) (last - field), field));
}

/* The cluster names only the offer and the bucket that it lacks. That bucket belongs to the item that begins last before it. */
static void name_range (struct exchange *exchange, const struct refusal *refusal, json_t *object)
{
    const json_t *items = json_object_get (exchange->input, "items");
    const json_t *ranges = items != NULL ? items : json_object_get (exchange->input, "queries");
    const struct kind *found = ranges != NULL ? fields_kind (&exchange->context, &refusal->offer) : NULL;
    const struct kind kind = found != NULL ? *found : (struct kind){0}; /* the cache may change during a pause */
    uint64_t latest = 0;
    for (size_t i = 0; found != NULL && i < json_array_size (ranges); i++) {
        const char *offer = json_string_value (json_object_get (json_array_get (ranges, i), "offer"));
        const char *from = json_string_value (json_object_get (json_array_get (ranges, i), "from"));
        struct id id;
        uint64_t first;
        if (offer == NULL || from == NULL || id_parse (bytes_text (offer), &id) != STATUS_OK ||
            !id_equal (&id, &refusal->offer) ||
            when_read_bucket (kind.bucket_s, kind.start_minute, from, &first) != NULL || first > refusal->bucket ||
            first < latest)
            continue;
        const char *end = first == refusal->bucket ? "from" : "to";
        json_object_set_new (
            object, "field", items != NULL ? json_sprintf ("items[%zu].%s", i, end) : json_string (end));
        latest = first;
    }
}

/* What the refusal adds, or NULL. */
static json_t *refusal_json (struct exchange *exchange, const struct maitre_reply *reply)
{
    struct refusal refusal;
    if (reply->body.len == 0 || codec_decode (&refusal_type, bytes_of (reply->body.data, reply->body.len),
                                    CODEC_LENIENT, NULL, &refusal, NULL) != STATUS_OK)
        return NULL;
    json_t *object = fields_write (&exchange->context, web_refusal, &refusal);
    name_state (exchange, object);
    name_field (exchange, object);
    if (strcmp (reply->reason, "TOO_SMALL") == 0)
        name_people (object);
    if (reply->status == MAITRE_OUT_OF_RANGE && refusal.has_offer && refusal.has_bucket && !refusal.has_field)
        name_range (exchange, &refusal, object);
    return object;
}

bool problem_from (struct exchange *exchange, const struct maitre_reply *reply)
{
    unsigned code = code_of (exchange, reply);
    json_t *refusal = refusal_json (exchange, reply);
    if (exchange->context.wanted_count > 0) {
        json_decref (refusal);
        return false;
    }
    const char *reason = reply->reason[0] != '\0' ? reply->reason : maitre_status_name (reply->status);
    char translated[PROBLEM_DETAIL_SIZE];
    const char *detail = translated;
    problem_text_detail (reply->message, translated);
    if (code == MHD_HTTP_UNPROCESSABLE_CONTENT)
        detail = "this Idempotency-Key was used with another request; give each request a key of its own";
    if (reply->maybe_applied && id_is_zero (&exchange->request_id)) /* there is no id to ask about */
        detail = "no answer in time, and it may have been applied: send it again with the same Idempotency-Key";
    else if (reply->maybe_applied)
        detail =
            "no answer in time, and it may have been applied: send it again with the same Idempotency-Key, or ask for "
            "its outcome";
    json_t *problem = problem_new (exchange, code, reason, detail);
    if (refusal != NULL)
        json_object_update_missing (problem, refusal);
    json_decref (refusal);
    if (reply->maybe_applied)
        json_object_set_new (problem, "maybe_applied", json_true ());
    if (reply->retry_after_ms > 0)
        json_object_set_new (problem, "retry_after_ms", json_integer (reply->retry_after_ms));
    answer_json (exchange, code, problem, PROBLEM);
    if (code == MHD_HTTP_UNAUTHORIZED)
        answer_header (exchange, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Bearer%s",
            exchange->token[0] != '\0' ? " error=\"invalid_token\"" : "");
    if (reply->retry_after_ms > 0 || code == MHD_HTTP_SERVICE_UNAVAILABLE)
        answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "%u",
            reply->retry_after_ms > 0 ? (reply->retry_after_ms + 999) / 1000 : 1);
    return true;
}
