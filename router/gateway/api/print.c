/* Invoices and credit notes as an HTML page for printing, one sheet each. Every text from the cluster is escaped. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "schemas/formats/money.h"

#define POLICY                                                                                                         \
    "default-src 'none'; style-src 'unsafe-inline'; base-uri 'none'; form-action 'none'; frame-ancestors 'self'"

static const char style[] =
    "body{font:11pt/1.4 system-ui,sans-serif;max-width:46rem;margin:2rem auto;padding:0 "
    "1rem;color:#000;background:#fff}"
    "article+article{break-before:page;margin-top:4rem}bdi{white-space:pre-line;overflow-wrap:anywhere}"
    ".parties{display:flex;gap:2rem}.parties section{flex:1}h2{font-size:1em;margin-bottom:0}h2+p{margin-top:0}"
    "table{width:100%;border-collapse:collapse;margin:1.5rem 0}tr{break-inside:avoid}thead th{border-bottom:1px solid}"
    "th,td{padding:.2rem .4rem;text-align:right;vertical-align:top;white-space:nowrap}"
    ".text{text-align:left;white-space:normal}@media print{body{margin:0;max-width:none}}";

static const char *text_of (const json_t *object, const char *name)
{
    const char *text = json_string_value (json_object_get (object, name));
    return text != NULL ? text : "";
}

static long long number_of (const json_t *object, const char *name)
{
    return json_integer_value (json_object_get (object, name));
}

static void escape (FILE *out, const char *text)
{
    for (; *text != '\0'; text++) {
        if (strchr ("&<>\"'", *text) != NULL)
            fprintf (out, "&#%d;", *text);
        else
            fputc (*text, out);
    }
}

/* A field that has a text, isolated so that its writing direction does not reorder what is around it. */
static void write_text (FILE *out, const char *before, const json_t *object, const char *name, const char *after)
{
    if (text_of (object, name)[0] == '\0')
        return;
    fprintf (out, "%s<bdi>", before);
    escape (out, text_of (object, name));
    fprintf (out, "</bdi>%s", after);
}

static void write_amount (FILE *out, const json_t *invoice, const json_t *object, const char *name)
{
    char text[MONEY_TEXT_SIZE];
    long long minor = number_of (object, name);
    fputs (minor < 0 ? "<td>-" : "<td>", out);
    escape (
        out, money_write (minor < 0 ? 0 - (uint64_t) minor : (uint64_t) minor, text_of (invoice, "currency"), text));
    fputs ("</td>", out);
}

static void write_rate (FILE *out, const json_t *object)
{
    long long rate = number_of (object, "tax_rate");
    fprintf (out, "<td>%lld.%02lld %%</td>", rate / 100, rate % 100);
}

static const char *title_of (const json_t *invoice)
{
    return strcmp (text_of (invoice, "kind"), "credit_note") == 0 ? "Credit note" : "Invoice";
}

static void write_head (FILE *out, const json_t *invoice)
{
    fprintf (out, "<h1>%s %lld</h1><p>", title_of (invoice), number_of (invoice, "number"));
    write_text (out, "Date: ", invoice, "day", "<br>");
    write_text (out, "Booking reference: ", invoice, "reference", "");
    if (number_of (invoice, "credits") > 0)
        fprintf (out, "<br>Reverses invoice %lld", number_of (invoice, "credits"));
    if (number_of (invoice, "credited_by") > 0)
        fprintf (out, "<br><strong>Reversed by credit note %lld</strong>", number_of (invoice, "credited_by"));
    fputs ("</p><div class=\"parties\"><section><h2>From</h2><p>", out);
    write_text (out, "", invoice, "seller_name", "");
    write_text (out, "<br>", invoice, "seller_address", "");
    write_text (out, "<br>Tax number: ", invoice, "seller_tax_number", "");
    fputs ("</p></section><section><h2>To</h2><p>", out);
    write_text (out, "", invoice, "buyer_name", "");
    write_text (out, "<br>", invoice, "buyer_address", "");
    write_text (out, "<br>Tax number: ", invoice, "buyer_tax_number", "");
    fputs ("</p></section></div>", out);
}

static void write_lines (FILE *out, const json_t *invoice)
{
    const json_t *line;
    size_t index;
    fputs ("<table><thead><tr><th class=\"text\">Date</th><th class=\"text\">Description</th><th>Quantity</th>"
           "<th>VAT rate</th><th>Amount including VAT</th></tr></thead><tbody>",
        out);
    json_array_foreach (json_object_get (invoice, "lines"), index, line)
    {
        write_text (out, "<tr><td class=\"text\">", line, "first_day", "");
        if (strcmp (text_of (line, "first_day"), text_of (line, "last_day")) != 0)
            write_text (out, " to ", line, "last_day", "");
        write_text (out, "</td><td class=\"text\">", line, "name", "");
        fprintf (out, "</td><td>%lld</td>", number_of (line, "quantity"));
        write_rate (out, line);
        write_amount (out, invoice, line, "amount_minor");
        fputs ("</tr>", out);
    }
    fputs ("</tbody></table>", out);
}

static void write_settlement (FILE *out, const json_t *invoice, const char *title, const char *name)
{
    if (json_object_get (invoice, name) == NULL)
        return;
    fprintf (out, "<tr><th>%s</th><td></td><td></td>", title);
    write_amount (out, invoice, invoice, name);
    fputs ("</tr>", out);
}

static void write_sums (FILE *out, const json_t *invoice)
{
    const json_t *subtotal;
    size_t index;
    fputs ("<table><thead><tr><th>VAT rate</th><th>Net</th><th>VAT</th><th>Gross</th></tr></thead><tbody>", out);
    json_array_foreach (json_object_get (invoice, "taxes"), index, subtotal)
    {
        fputs ("<tr>", out);
        write_rate (out, subtotal);
        write_amount (out, invoice, subtotal, "net_minor");
        write_amount (out, invoice, subtotal, "tax_minor");
        write_amount (out, invoice, subtotal, "amount_minor");
        fputs ("</tr>", out);
    }
    write_text (out, "<tr><th>Total in ", invoice, "currency", "</th>");
    write_amount (out, invoice, invoice, "net_minor");
    write_amount (out, invoice, invoice, "tax_minor");
    write_amount (out, invoice, invoice, "total_minor");
    fputs ("</tr>", out);
    write_settlement (out, invoice, "Paid", "paid_minor");
    write_settlement (out, invoice, "Refund pending", "refunding_minor");
    write_settlement (out, invoice, "Due", "due_minor");
    fputs ("</tbody></table>", out);
}

static void write_invoice (FILE *out, const json_t *invoice)
{
    fputs ("<article>", out);
    write_head (out, invoice);
    write_lines (out, invoice);
    write_sums (out, invoice);
    write_text (out, "<p>", invoice, "note", "</p>");
    fputs ("</article>", out);
}

void print_answer (struct exchange *exchange, const json_t *body)
{
    const json_t *list = json_object_get (body, "invoices"), *invoice;
    char *text = NULL;
    size_t len = 0, index;
    FILE *out = open_memstream (&text, &len);
    if (out == NULL) {
        answer_json (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, NULL, NULL);
        return;
    }
    fputs ("<!doctype html><html lang=\"en\"><head><meta charset=\"utf-8\">"
           "<meta name=\"viewport\" content=\"width=device-width\"><title>",
        out);
    if (list == NULL)
        fprintf (out, "%s %lld", title_of (body), number_of (body, "number"));
    else
        fputs ("Invoices", out);
    fprintf (out, "</title><style>%s</style></head><body>", style);
    if (list == NULL)
        write_invoice (out, body);
    else if (json_array_size (list) == 0)
        fputs ("<p>There are no invoices.</p>", out);
    json_array_foreach (list, index, invoice)
    {
        long before = ftell (out);
        write_invoice (out, invoice);
        budget_spend ((size_t) (ftell (out) - before) * BUDGET_PRINTED_BYTE);
    }
    fputs ("</body></html>", out);
    if (fclose (out) == 0)
        answer_bytes (exchange, MHD_HTTP_OK, "text/html; charset=utf-8", text, len);
    else
        answer_json (exchange, MHD_HTTP_INTERNAL_SERVER_ERROR, NULL, NULL);
    answer_header (exchange, "Content-Security-Policy", "%s", POLICY);
    free (text);
}
