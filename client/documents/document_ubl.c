/* EN 16931 in UBL 2.1. Elements stand in the order of UBL's schema; "BR" names a rule of the standard.
 *
 * A credit note has the positive amounts of its invoice. A discount is a line with a negative quantity, because no price
 * may be negative (BR-27).
 */
#include "client/documents/document.h"

#include <libxml/parser.h>
#include <libxml/xmlwriter.h>
#include <pthread.h>
#include <stdlib.h>

#include "schemas/formats/country.h"
#include "schemas/formats/date.h"

#define NAMESPACE "urn:oasis:names:specification:ubl:schema:xsd:"
#define TEXT_SIZE 512

struct ubl {
    xmlTextWriter *writer;
    const struct invoice *invoice;
    int64_t sign;
    bool failed;
};

/* ---- elements */

static void begin (struct ubl *ubl, const char *name)
{
    ubl->failed |= xmlTextWriterStartElement (ubl->writer, (const xmlChar *) name) < 0;
}

static void end (struct ubl *ubl)
{
    ubl->failed |= xmlTextWriterEndElement (ubl->writer) < 0;
}

/* XML cannot hold control characters, U+FFFE or U+FFFF, so spaces take their place. A required text must not be blank. */
static const xmlChar *clean (struct bytes text, char out[TEXT_SIZE])
{
    size_t len = 0;
    for (size_t i = 0; i < text.len && len + 1 < TEXT_SIZE; i++) {
        bool is_none = i + 2 < text.len && text.data[i] == 0xef && text.data[i + 1] == 0xbf && text.data[i + 2] >= 0xbe;
        out[len++] = (char) (is_none || (text.data[i] < ' ' && text.data[i] != '\n') ? ' ' : text.data[i]);
        i += is_none ? 2 : 0;
    }
    out[len] = '\0';
    return (const xmlChar *) (strspn (out, " \n") == len ? "-" : out);
}

static void attribute (struct ubl *ubl, const char *name, struct bytes value)
{
    char text[TEXT_SIZE];
    ubl->failed |= xmlTextWriterWriteAttribute (ubl->writer, (const xmlChar *) name, clean (value, text)) < 0;
}

static void end_with (struct ubl *ubl, struct bytes value)
{
    char text[TEXT_SIZE];
    ubl->failed |= xmlTextWriterWriteString (ubl->writer, clean (value, text)) < 0;
    end (ubl);
}

/* These two write nothing for an empty text. */
static void put_text (struct ubl *ubl, const char *name, struct bytes value)
{
    if (value.len == 0)
        return;
    begin (ubl, name);
    end_with (ubl, value);
}

static void put_within (struct ubl *ubl, const char *parent, const char *name, struct bytes value)
{
    if (value.len == 0)
        return;
    begin (ubl, parent);
    put_text (ubl, name, value);
    end (ubl);
}

static void put (struct ubl *ubl, const char *name, const char *value)
{
    put_text (ubl, name, bytes_text (value));
}

static void put_day (struct ubl *ubl, const char *name, uint64_t day)
{
    char text[DATE_TEXT_SIZE];
    put (ubl, name, date_format ((int64_t) day * 86400, "%Y-%m-%d", text));
}

static void put_amount (struct ubl *ubl, const char *name, int64_t minor)
{
    begin (ubl, name);
    attribute (ubl, "currencyID", ubl->invoice->currency);
    end_with (ubl, bytes_text (document_decimal (minor, (unsigned) ubl->invoice->decimals).s));
}

static void put_quantity (struct ubl *ubl, const char *name, int64_t quantity)
{
    begin (ubl, name);
    attribute (ubl, "unitCode", BYTES_LITERAL ("C62")); /* one */
    end_with (ubl, bytes_text (document_decimal (quantity, 0).s));
}

/* ---- parties */

/* Empty if the party has none. A document from before cluster version 5 keeps the form in which it was issued, where
 * any number counted that began like a country. */
static struct bytes vat_id_of (const struct invoice *invoice, bool is_seller)
{
    if (is_seller ? invoice->has_seller_vat_id : invoice->has_buyer_vat_id)
        return is_seller ? invoice->seller_vat_id : invoice->buyer_vat_id;
    struct bytes number = is_seller ? invoice->seller_tax_number : invoice->buyer_tax_number;
    struct bytes code = bytes_of (number.data, number.len > 2 ? 2 : 0);
    bool counts =
        country_is_known (code) || bytes_equal (code, BYTES_LITERAL ("EL")) || bytes_equal (code, BYTES_LITERAL ("XI"));
    return counts ? number : (struct bytes){0};
}

static struct bytes take_line (struct bytes *text)
{
    const uint8_t *feed = text->len > 0 ? memchr (text->data, '\n', text->len) : NULL;
    struct bytes line = feed != NULL ? bytes_of (text->data, (size_t) (feed - text->data)) : *text;
    *text = feed != NULL ? bytes_of (feed + 1, text->len - line.len - 1) : (struct bytes){0};
    return line;
}

static void put_party (struct ubl *ubl, bool is_seller)
{
    const struct invoice *invoice = ubl->invoice;
    struct bytes address = is_seller ? invoice->seller_address : invoice->buyer_address,
                 number = is_seller ? invoice->seller_tax_number : invoice->buyer_tax_number;
    const struct bytes vat_id = vat_id_of (invoice, is_seller);
    begin (ubl, is_seller ? "cac:AccountingSupplierParty" : "cac:AccountingCustomerParty");
    begin (ubl, "cac:Party");
    if (vat_id.len == 0) /* BR-CO-26 */
        put_within (ubl, "cac:PartyIdentification", "cbc:ID", number);
    begin (ubl, "cac:PostalAddress");
    put_text (ubl, "cbc:StreetName", take_line (&address));
    put_text (ubl, "cbc:AdditionalStreetName", take_line (&address));
    put_within (ubl, "cac:AddressLine", "cbc:Line", address);
    put_within (
        ubl, "cac:Country", "cbc:IdentificationCode", is_seller ? invoice->seller_country : invoice->buyer_country);
    end (ubl);
    if (is_seller || vat_id.len > 0) {
        begin (ubl, "cac:PartyTaxScheme");
        put_text (ubl, "cbc:CompanyID", vat_id.len > 0 ? vat_id : number);
        put_within (ubl, "cac:TaxScheme", "cbc:ID", bytes_text (vat_id.len > 0 ? "VAT" : "FC"));
        end (ubl);
    }
    put_within (
        ubl, "cac:PartyLegalEntity", "cbc:RegistrationName", is_seller ? invoice->seller_name : invoice->buyer_name);
    end (ubl);
    end (ubl);
}

static void put_payment (struct ubl *ubl)
{
    const struct invoice *invoice = ubl->invoice;
    uint8_t iban[TEXT_SIZE];
    size_t len = 0;
    for (size_t i = 0; i < invoice->iban.len && len < sizeof iban; i++)
        if (invoice->iban.data[i] != ' ')
            iban[len++] = invoice->iban.data[i];
    if (invoice->has_credits) { /* BR-CO-25. Some readers take no terms without a means; 1 is "not defined" */
        put_within (ubl, "cac:PaymentMeans", "cbc:PaymentMeansCode", BYTES_LITERAL ("1"));
        put_within (ubl, "cac:PaymentTerms", "cbc:Note", bytes_text (document_title (invoice).s));
    } else if (len > 0) {
        begin (ubl, "cac:PaymentMeans");
        put (ubl, "cbc:PaymentMeansCode", "30"); /* credit transfer */
        put_text (ubl, "cbc:PaymentID", invoice->label);
        begin (ubl, "cac:PayeeFinancialAccount");
        put_text (ubl, "cbc:ID", bytes_of (iban, len));
        put_within (ubl, "cac:FinancialInstitutionBranch", "cbc:ID", invoice->bic);
        end (ubl);
        end (ubl);
    }
}

/* ---- amounts */

/* Standard rate, exempt or zero-rated. Exempt lines have one subtotal (BR-E-01), which states all their reasons. */
static void put_category (struct ubl *ubl, uint64_t tax_rate, bool of_line)
{
    char text[DOCUMENT_EXEMPTION_SIZE];
    const struct bytes reason = document_exemption (ubl->invoice, text);
    begin (ubl, of_line ? "cac:ClassifiedTaxCategory" : "cac:TaxCategory");
    put (ubl, "cbc:ID", tax_rate > 0 ? "S" : reason.len > 0 ? "E" : "Z");
    put (ubl, "cbc:Percent", document_decimal ((int64_t) tax_rate, 2).s);
    if (tax_rate == 0 && !of_line)
        put_text (ubl, "cbc:TaxExemptionReason", reason);
    put_within (ubl, "cac:TaxScheme", "cbc:ID", BYTES_LITERAL ("VAT"));
    end (ubl);
}

/* A credit note moves no money: it only cancels what was unpaid. One from before cluster version 5 stays as issued. */
static int64_t payable_minor (const struct invoice *invoice)
{
    if (!invoice->has_credits)
        return (int64_t) invoice->due_minor;
    return invoice->has_credits_unpaid_minor ? (int64_t) invoice->credits_unpaid_minor : -invoice->total_minor;
}

static void put_totals (struct ubl *ubl)
{
    const struct invoice *invoice = ubl->invoice;
    int64_t total_minor = ubl->sign * invoice->total_minor, due_minor = payable_minor (invoice);
    begin (ubl, "cac:TaxTotal");
    put_amount (ubl, "cbc:TaxAmount", ubl->sign * invoice->tax_minor);
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        begin (ubl, "cac:TaxSubtotal");
        put_amount (ubl, "cbc:TaxableAmount", ubl->sign * invoice->taxes[i].net_minor);
        put_amount (ubl, "cbc:TaxAmount", ubl->sign * invoice->taxes[i].tax_minor);
        put_category (ubl, invoice->taxes[i].tax_rate, false);
        end (ubl);
    }
    end (ubl);
    if (invoice->has_converted_tax_minor) {
        begin (ubl, "cac:TaxTotal");
        begin (ubl, "cbc:TaxAmount");
        attribute (ubl, "currencyID", invoice->tax_currency);
        end_with (
            ubl, bytes_text (
                     document_decimal (ubl->sign * invoice->converted_tax_minor, document_tax_decimals (invoice)).s));
        end (ubl);
    }
    begin (ubl, "cac:LegalMonetaryTotal");
    put_amount (ubl, "cbc:LineExtensionAmount", ubl->sign * invoice->net_minor);
    put_amount (ubl, "cbc:TaxExclusiveAmount", ubl->sign * invoice->net_minor);
    put_amount (ubl, "cbc:TaxInclusiveAmount", total_minor);
    put_amount (ubl, "cbc:PrepaidAmount", total_minor - due_minor);
    put_amount (ubl, "cbc:PayableAmount", due_minor);
    end (ubl);
}

/* If one unit has no exact net price, the price is that of the whole quantity. */
static void put_line (struct ubl *ubl, size_t i)
{
    const struct invoice *invoice = ubl->invoice;
    const struct invoice_line *line = &invoice->lines[i];
    int64_t net_minor = ubl->sign * document_line_net (invoice, i),
            quantity = line->quantity > 0 ? (int64_t) line->quantity : 1;
    bool divides = net_minor % quantity == 0;
    begin (ubl, invoice->has_credits ? "cac:CreditNoteLine" : "cac:InvoiceLine");
    put (ubl, "cbc:ID", document_decimal ((int64_t) i + 1, 0).s);
    put_text (ubl, "cbc:Note", document_line_reference (invoice, i));
    put_quantity (ubl, invoice->has_credits ? "cbc:CreditedQuantity" : "cbc:InvoicedQuantity",
        net_minor < 0 ? -quantity : quantity);
    put_amount (ubl, "cbc:LineExtensionAmount", net_minor);
    begin (ubl, "cac:InvoicePeriod");
    put_day (ubl, "cbc:StartDate", line->first_day);
    put_day (ubl, "cbc:EndDate", line->last_day);
    end (ubl);
    begin (ubl, "cac:Item");
    put_text (ubl, "cbc:Name", document_line_name (invoice, line));
    put_category (ubl, line->tax_rate, true);
    end (ubl);
    begin (ubl, "cac:Price");
    put_amount (ubl, "cbc:PriceAmount", llabs (divides ? net_minor / quantity : net_minor));
    if (!divides)
        put_quantity (ubl, "cbc:BaseQuantity", quantity);
    end (ubl);
    end (ubl);
}

/* ---- the document */

/* Text between two number signs would be read as a subject code (BR-CL-08), unless the note begins with one. */
static void put_note (struct ubl *ubl, struct bytes note)
{
    if (note.len == 0)
        return;
    begin (ubl, "cbc:Note");
    if (memchr (note.data, '#', note.len) != NULL)
        ubl->failed |= xmlTextWriterWriteString (ubl->writer, (const xmlChar *) "#AAI#") < 0; /* general information */
    end_with (ubl, note);
}

static void put_head (struct ubl *ubl)
{
    const struct invoice *invoice = ubl->invoice;
    bool credits = invoice->has_credits;
    begin (ubl, credits ? "CreditNote" : "Invoice");
    attribute (ubl, "xmlns", bytes_text (credits ? NAMESPACE "CreditNote-2" : NAMESPACE "Invoice-2"));
    attribute (ubl, "xmlns:cac", BYTES_LITERAL (NAMESPACE "CommonAggregateComponents-2"));
    attribute (ubl, "xmlns:cbc", BYTES_LITERAL (NAMESPACE "CommonBasicComponents-2"));
    put (ubl, "cbc:CustomizationID", "urn:cen.eu:en16931:2017");
    put_text (ubl, "cbc:ID", invoice->label);
    put_day (ubl, "cbc:IssueDate", invoice->day);
    if (invoice->has_due_day)
        put_day (ubl, "cbc:DueDate", invoice->due_day);
    put (ubl, credits ? "cbc:CreditNoteTypeCode" : "cbc:InvoiceTypeCode", credits ? "381" : "380");
    put_note (ubl, document_note (invoice));
    put_note (ubl, invoice->footer);
    put_text (ubl, "cbc:DocumentCurrencyCode", invoice->currency);
    if (invoice->has_converted_tax_minor)
        put_text (ubl, "cbc:TaxCurrencyCode", invoice->tax_currency);
    put_text (ubl, "cbc:BuyerReference", invoice->buyer_reference);
    if (credits) {
        begin (ubl, "cac:BillingReference");
        begin (ubl, "cac:InvoiceDocumentReference");
        put_text (ubl, "cbc:ID", invoice->credits_label);
        put_day (ubl, "cbc:IssueDate", invoice->credits_day);
        end (ubl);
        end (ubl);
    }
}

const char *document_ubl_obstacle (const struct invoice *invoice)
{
    if (invoice->decimals > 2 || (invoice->has_converted_tax_minor && document_tax_decimals (invoice) > 2))
        return "an electronic invoice cannot have a currency with three decimals; print this one";
    if (!invoice->has_seller_tax_number)
        return "an electronic invoice needs the seller's tax number; set it, reverse this invoice, and issue it again";
    if (!invoice->has_seller_country)
        return "an electronic invoice needs the seller's country; set it, reverse this invoice, and issue it again";
    return NULL;
}

bool document_ubl (FILE *out, const struct invoice *invoice)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    pthread_once (&once, xmlInitParser);
    xmlOutputBuffer *buffer = xmlOutputBufferCreateFile (out, NULL);
    struct ubl ubl = {.writer = buffer != NULL ? xmlNewTextWriter (buffer) : NULL,
        .invoice = invoice,
        .sign = invoice->has_credits ? -1 : 1};
    if (ubl.writer == NULL) {
        xmlOutputBufferClose (buffer);
        return false;
    }
    xmlTextWriterSetIndent (ubl.writer, 1);
    ubl.failed = xmlTextWriterStartDocument (ubl.writer, NULL, "UTF-8", NULL) < 0;
    put_head (&ubl);
    put_party (&ubl, true);
    put_party (&ubl, false);
    put_payment (&ubl);
    put_totals (&ubl);
    for (size_t i = 0; i < invoice->lines_count; i++)
        put_line (&ubl, i);
    ubl.failed |= xmlTextWriterEndDocument (ubl.writer) < 0;
    xmlFreeTextWriter (ubl.writer);
    return !ubl.failed;
}
