/* Invoices and credit notes as an HTML page for printing, one sheet each. */
#include "client/documents/document.h"

#include <sodium.h>

#include "schemas/formats/date.h"
#include "schemas/formats/picture.h"

#define BASE64_BYTES 48

static const char style[] =
    "article{font:10.5pt/1.4 system-ui,sans-serif;max-width:46rem;margin:0 auto;padding:1rem;"
    "color:#000;background:#fff}article+article{break-before:page;margin-top:2rem}"
    "bdi{white-space:pre-line;overflow-wrap:anywhere}.logo{float:right;max-width:35%;max-height:5rem}"
    "h1{font-size:1.6em}h2{font-size:1em;margin-bottom:0}h2+p{margin-top:0}small{display:block}"
    ".parties{display:flex;gap:2rem;clear:both}.parties section{flex:1}"
    "table{width:100%;border-collapse:collapse;margin:1.5rem 0}tr{break-inside:avoid}"
    "thead th{border-bottom:1px solid;vertical-align:bottom}.total{border-top:1px solid;font-weight:bold}"
    "th,td{padding:.2em .4em;text-align:right;vertical-align:top}td{white-space:nowrap}"
    ".text{text-align:left;white-space:normal}.footer{border-top:1px solid;padding-top:.5em;font-size:.85em}"
    "@media screen and (max-width:30rem){article{padding:.5rem}table{font-size:.72em}td,th{padding:.2em}}"
    "@media print{article{max-width:none;padding:0}}";

struct sheet {
    FILE *out;
    const struct invoice *invoice;
};

static void escape (FILE *out, struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        if (strchr ("&<>\"'", text.data[i]) != NULL)
            fprintf (out, "&#%d;", text.data[i]);
        else
            fputc (text.data[i], out);
    }
}

/* Writes markup, in which each {word} is translated. */
static void put (struct sheet sheet, const char *markup)
{
    for (const char *open; (open = strchr (markup, '{')) != NULL; markup = open + strcspn (open, "}") + 1) {
        char word[40];
        snprintf (word, sizeof word, "%.*s", (int) strcspn (open + 1, "}"), open + 1);
        fprintf (sheet.out, "%.*s%s", (int) (open - markup), markup, document_word (sheet.invoice, word));
    }
    fputs (markup, sheet.out);
}

/* Nothing for an empty text. Others are isolated, so that their writing direction does not reorder what is around them. */
static void put_text (struct sheet sheet, const char *before, struct bytes text, const char *after)
{
    if (text.len == 0)
        return;
    put (sheet, before);
    put (sheet, "<bdi>");
    escape (sheet.out, text);
    put (sheet, "</bdi>");
    put (sheet, after);
}

static void put_day (struct sheet sheet, const char *before, uint64_t day)
{
    char text[DATE_TEXT_SIZE];
    put (sheet, before);
    fprintf (sheet.out, "<time datetime=\"%s\">", date_format ((int64_t) day * 86400, "%F", text));
    fprintf (
        sheet.out, "%s</time>", date_format ((int64_t) day * 86400, document_word (sheet.invoice, "%e %b %Y"), text));
}

/* Zeros at the end are dropped, down to `decimals_min`. */
static void put_number (struct sheet sheet, int64_t number, unsigned decimals, unsigned decimals_min)
{
    for (; decimals > decimals_min && number % 10 == 0; decimals--)
        number /= 10;
    struct document_text text = document_decimal (number, decimals);
    char *point = strchr (text.s, '.');
    if (point != NULL)
        *point = document_word (sheet.invoice, ".")[0];
    fputs (text.s, sheet.out);
}

static void put_amount (struct sheet sheet, int64_t minor)
{
    put (sheet, "<td>");
    put_number (sheet, minor, (unsigned) sheet.invoice->decimals, (unsigned) sheet.invoice->decimals);
    put (sheet, "</td>");
}

static void put_rate (struct sheet sheet, uint64_t tax_rate)
{
    put (sheet, "<td>");
    put_number (sheet, (int64_t) tax_rate, 2, 0);
    put (sheet, " %</td>");
}

/* As a style, so that a page of many invoices has it once. */
static void put_logo (struct sheet sheet)
{
    const struct bytes logo = sheet.invoice->logo;
    char id[2 * ID_SIZE + 1], piece[2 * BASE64_BYTES];
    struct picture_scan scan = {0};
    sodium_bin2hex (id, sizeof id, sheet.invoice->provider.b, ID_SIZE);
    if (logo.len > 0 && picture_scan_feed (&scan, logo) == PICTURE_FINE) {
        fprintf (sheet.out, "<style>.of-%s{content:url(data:%s;base64,", id, picture_media_type (scan.format));
        for (size_t at = 0; at < logo.len; at += BASE64_BYTES)
            fputs (sodium_bin2base64 (piece, sizeof piece, logo.data + at,
                       logo.len - at < BASE64_BYTES ? logo.len - at : BASE64_BYTES, sodium_base64_VARIANT_ORIGINAL),
                sheet.out);
        fputs (")}</style>", sheet.out);
    }
    fprintf (sheet.out, "<div class=\"logo of-%s\"></div>", id);
}

static void put_head (struct sheet sheet)
{
    const struct invoice *invoice = sheet.invoice;
    put (sheet, "<h1>");
    escape (sheet.out, bytes_text (document_title (invoice).s));
    put_day (sheet, "</h1><p>{Date}: ", invoice->day);
    if (!invoice->has_bookings)
        put_text (sheet, "<br>{Booking reference}: ", invoice->reference, "");
    put_text (sheet, "<br>{Your reference}: ", invoice->buyer_reference, "");
    if (invoice->has_credits)
        put_text (sheet, "<br>{Reverses invoice} ",
            bytes_text (document_label (invoice->credits_label, invoice->credits).s), "");
    if (invoice->has_credits_day)
        put_day (sheet, ", ", invoice->credits_day);
    if (invoice->has_credited_by)
        put_text (sheet, "<br><strong>{Reversed by credit note} ",
            bytes_text (document_label (invoice->credited_by_label, invoice->credited_by).s), "</strong>");
    bool abroad = !bytes_equal (invoice->seller_country, invoice->buyer_country);
    put_text (sheet, "</p><div class=\"parties\"><section><h2>{From}</h2><p>", invoice->seller_name, "");
    put_text (sheet, "<br>", invoice->seller_address, "");
    put_text (sheet, "<br>", abroad ? invoice->seller_country : (struct bytes){0}, "");
    put_text (sheet, "<br>{Tax number}: ", invoice->seller_tax_number, "");
    put_text (sheet, "</p></section><section><h2>{To}</h2><p>", invoice->buyer_name, "");
    put_text (sheet, "<br>", invoice->buyer_address, "");
    put_text (sheet, "<br>", abroad ? invoice->buyer_country : (struct bytes){0}, "");
    put_text (sheet, "<br>{Tax number}: ", invoice->buyer_tax_number, "");
    put (sheet, "</p></section></div>");
}

static void put_lines (struct sheet sheet)
{
    const struct invoice *invoice = sheet.invoice;
    put (sheet, "<table><thead><tr><th class=\"text\">{Description}</th><th>{Quantity}</th><th>{Net unit price}</th>"
                "<th>{Net}</th><th>{VAT rate}</th><th>{Gross}</th></tr></thead><tbody>");
    for (size_t i = 0; i < invoice->lines_count; i++) {
        const struct invoice_line *line = &invoice->lines[i];
        int64_t net_minor = document_line_net (invoice, i),
                quantity = line->quantity > 0 ? (int64_t) line->quantity : 1;
        put_day (sheet, "<tr><td class=\"text\"><small>", line->first_day);
        if (line->last_day != line->first_day)
            put_day (sheet, " – ", line->last_day);
        if (invoice->has_bookings)
            put_text (sheet, " · ", document_line_reference (invoice, i), "");
        put_text (sheet, "</small>", document_line_name (invoice, line), "</td>");
        fprintf (sheet.out, "<td>%lld</td><td>", (long long) quantity);
        put_number (sheet, (200 * net_minor / quantity + (net_minor < 0 ? -1 : 1)) / 2,
            (unsigned) invoice->decimals + 2, (unsigned) invoice->decimals);
        put (sheet, "</td>");
        put_amount (sheet, net_minor);
        put_rate (sheet, line->tax_rate);
        put_amount (sheet, line->amount_minor);
        put (sheet, "</tr>");
    }
    put (sheet, "</tbody></table>");
}

static void put_settlement (struct sheet sheet, const char *title, bool has, uint64_t minor)
{
    if (!has)
        return;
    fprintf (sheet.out, "<tr><th>%s</th><td></td><td></td>", document_word (sheet.invoice, title));
    put_amount (sheet, (int64_t) minor);
    put (sheet, "</tr>");
}

static void put_sums (struct sheet sheet)
{
    const struct invoice *invoice = sheet.invoice;
    put (
        sheet, "<table><thead><tr><th>{VAT rate}</th><th>{Net}</th><th>{VAT}</th><th>{Gross}</th></tr></thead><tbody>");
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        put (sheet, "<tr>");
        put_rate (sheet, invoice->taxes[i].tax_rate);
        put_amount (sheet, invoice->taxes[i].net_minor);
        put_amount (sheet, invoice->taxes[i].tax_minor);
        put_amount (sheet, invoice->taxes[i].amount_minor);
        put (sheet, "</tr>");
    }
    put_text (sheet, "<tr class=\"total\"><th>{Total in} ", invoice->currency, "</th>");
    put_amount (sheet, invoice->net_minor);
    put_amount (sheet, invoice->tax_minor);
    put_amount (sheet, invoice->total_minor);
    put (sheet, "</tr>");
    put_settlement (sheet, "Paid", invoice->has_paid_minor, invoice->paid_minor);
    put_settlement (sheet, "Refund pending", invoice->has_refunding_minor, invoice->refunding_minor);
    put_settlement (sheet, "Due", invoice->has_due_minor, invoice->due_minor);
    put (sheet, "</tbody></table>");
}

static void put_terms (struct sheet sheet)
{
    const struct invoice *invoice = sheet.invoice;
    if (invoice->has_converted_tax_minor) {
        unsigned decimals = document_tax_decimals (invoice);
        put_text (sheet, "<p>{VAT in} ", invoice->tax_currency, ": ");
        put_number (sheet, invoice->converted_tax_minor, decimals, decimals);
        put_text (sheet, " (1 ", invoice->currency, " = ");
        put_number (sheet, (int64_t) invoice->exchange_millionths, 6, 0);
        put_text (sheet, " ", invoice->tax_currency, ")</p>");
    }
    char reason[DOCUMENT_EXEMPTION_SIZE];
    put_text (sheet, "<p>{VAT} 0 %: ", document_exemption (invoice, reason), "</p>");
    put_text (sheet, "<p>", document_note (invoice), "</p>");
    if (invoice->has_due_day) {
        put_day (sheet, "<p>{Payable by}: ", invoice->due_day);
        put (sheet, "</p>");
    }
    put_text (sheet, "<div>IBAN: ", invoice->iban, "</div>");
    put_text (sheet, "<div>BIC: ", invoice->bic, "</div>");
    put_text (sheet, "<p class=\"footer\">", invoice->footer, "</p>");
}

void document_html_add (FILE *out, const struct invoice *invoice)
{
    const struct sheet sheet = {out, invoice};
    put (sheet, "<article lang=\"{en}\">");
    put_logo (sheet);
    put_head (sheet);
    put_lines (sheet);
    put_sums (sheet);
    put_terms (sheet);
    put (sheet, "</article>");
}

void document_html_begin (FILE *out, const struct invoice *single)
{
    fprintf (out,
        "<!doctype html><html lang=\"%s\"><head><meta charset=\"utf-8\">"
        "<meta name=\"viewport\" content=\"width=device-width\"><title>",
        single != NULL ? document_word (single, "en") : "en");
    escape (out, bytes_text (single != NULL ? document_title (single).s : "Invoices"));
    fprintf (out, "</title><style>%s</style></head><body><main>", style);
}

void document_html_end (FILE *out)
{
    fputs ("</main></body></html>", out);
}

void document_html (FILE *out, const struct invoice *invoice)
{
    document_html_begin (out, invoice);
    document_html_add (out, invoice);
    document_html_end (out);
}
