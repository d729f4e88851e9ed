/* Responses that are whole although the cluster answers in pages: reports, and invoices and calendars as a file. The gateway follows the
 * page tokens and joins the rows. It adds nothing up, because the last page of a report has the totals. */
#include "router/gateway/api/api.h"
#include "router/gateway/exchange/resource.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/checksum.h"

#define COLLECTED_BYTES_MAX ((size_t) 8 * 1024 * 1024) /* of the rows, as the cluster encodes them */

static bool collects (const struct exchange *exchange)
{
    return resource_is_report (exchange->route) ||
           (exchange->ics && exchange->method->number == METHOD_NUMBER_CALENDAR_EXPORT) ||
           (resource_prints (exchange->route) && (exchange->csv || exchange->html));
}

bool collect_input (struct exchange *exchange)
{
    if (exchange->html)
        json_object_set_new (exchange->input, "with_logo", json_true ());
    if (!collects (exchange) || json_object_get (exchange->input, "page_token") == NULL)
        return true;
    problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "page_token",
        "this response is not divided into pages; leave page_token out");
    return false;
}

static bool keep_page (struct exchange *exchange, json_t *rows, json_t *token, size_t reply_bytes)
{
    struct collected *collected = &exchange->collected;
    size_t token_bytes = json_string_length (token) / 2; /* a long one is written in hexadecimal */
    collected->bytes += reply_bytes > token_bytes ? reply_bytes - token_bytes : 0;
    collected->sum = checksum64 (collected->sum, bytes_of (&exchange->watch.reply, sizeof exchange->watch.reply));
    if (collected->rows == NULL)
        collected->rows = json_array ();
    if (collected->bytes > COLLECTED_BYTES_MAX)
        problem_answer (exchange, MHD_HTTP_CONFLICT, "REPORT_TOO_LARGE", NULL,
            "there are too many rows for one response; choose a shorter range of days");
    else if (json_array_extend (collected->rows, rows) != 0 ||
             json_object_set (exchange->input, "page_token", token) != 0)
        problem_answer (
            exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for the answer");
    else
        collected->goes_on = true;
    return false;
}

bool collect_output (struct exchange *exchange, json_t *body, size_t reply_bytes)
{
    struct collected *collected = &exchange->collected;
    const char *name = exchange->route->result;
    json_t *token = json_object_get (body, "page_token"), *totals = json_object_get (body, "totals");
    if (!collects (exchange))
        return true;
    if (json_string_length (token) > 0)
        return keep_page (exchange, json_object_get (body, name), token, reply_bytes);
    bool whole = collected->rows == NULL || (json_array_extend (collected->rows, json_object_get (body, name)) == 0 &&
                                                json_object_set (body, name, collected->rows) == 0);
    if (whole && exchange->csv && totals != NULL) /* a file has one table */
        whole = json_array_extend (json_object_get (body, name), totals) == 0;
    exchange->watch.reply ^= collected->sum;         /* the ETag covers all pages */
    json_object_del (exchange->input, "page_token"); /* long polling starts again at the first page */
    json_decref (collected->rows);
    *collected = (struct collected){0};
    if (!whole)
        problem_answer (
            exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, "NO_MEMORY", NULL, "the gateway has no memory for the answer");
    return whole;
}
