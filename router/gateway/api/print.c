/* Invoices and credit notes as a page for printing, or as an electronic invoice. */
#include <stdlib.h>

#include "client/documents/document.h"
#include "router/gateway/api/api.h"

#define POLICY                                                                                                         \
    "default-src 'none'; img-src data:; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; "              \
    "frame-ancestors 'self'"

/* The pages of a list are joined as JSON. The result lives until the next call. */
static bool read_invoice (struct exchange *exchange, json_t *object, struct invoice *invoice)
{
    struct arena arena;
    uint32_t index = fields_named (exchange->route->reply, exchange->route->result);
    arena_init (&arena, exchange->gateway->room, exchange->gateway->room_size);
    return fields_read (&exchange->context, exchange->route->reply->fields[index].type, object, &arena, invoice) ==
           STATUS_OK;
}

static bool write_list (struct exchange *exchange, FILE *out, const json_t *list)
{
    document_html_begin (out, NULL);
    if (json_array_size (list) == 0)
        fputs ("<p>There are no invoices.</p>", out);
    for (size_t i = 0; i < json_array_size (list); i++) {
        long before = ftell (out);
        struct invoice invoice;
        if (!read_invoice (exchange, json_array_get (list, i), &invoice))
            return false;
        document_html_add (out, &invoice);
        budget_spend ((size_t) (ftell (out) - before) * BUDGET_PRINTED_BYTE);
    }
    document_html_end (out);
    return true;
}

void print_answer (struct exchange *exchange, json_t *body)
{
    const json_t *list = json_object_get (body, "invoices");
    struct invoice invoice = {0};
    char *text = NULL;
    size_t len = 0;
    bool good = list != NULL || read_invoice (exchange, body, &invoice);
    const char *obstacle = good && exchange->xml ? document_ubl_obstacle (&invoice) : NULL;
    if (obstacle != NULL) {
        problem_answer (exchange, MHD_HTTP_CONFLICT, "NOT_ELECTRONIC", NULL, "%s", obstacle);
        return;
    }
    FILE *out = good ? open_memstream (&text, &len) : NULL;
    if (out != NULL && exchange->xml)
        good = document_ubl (out, &invoice);
    else if (out != NULL && list != NULL)
        good = write_list (exchange, out, list);
    else if (out != NULL)
        document_html (out, &invoice);
    if (out == NULL || fclose (out) != 0 || !good) {
        answer_json (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, NULL, NULL);
    } else if (exchange->xml) {
        answer_bytes (exchange, MHD_HTTP_OK, "application/xml", text, len);
        answer_header (
            exchange, "Content-Disposition", "attachment; filename=\"%s\"", document_file_name (&invoice, "xml").s);
    } else {
        answer_bytes (exchange, MHD_HTTP_OK, "text/html; charset=utf-8", text, len);
        answer_header (exchange, "Content-Security-Policy", "%s", POLICY);
    }
    free (text);
}
