/* The words and figures that both forms of a document share. */
#include "client/documents/document.h"

#include <ctype.h>
#include <strings.h>

#include "schemas/runtime/currency.h"

#define LANGUAGES 4
#define UNTAXED_FEES "Cancellation, no-show and change fees are compensation, and not subject to VAT."
#define UNTAXED_TIPS "Tips are not subject to VAT."

/* The first rows are the language's tag, its decimal point and its form of a date. */
static const char *const words[][LANGUAGES] = {
    {"en", "de", "fr", "es"},
    {".", ",", ",", ","},
    {"%e %b %Y", "%d.%m.%Y", "%d/%m/%Y", "%d/%m/%Y"},
    {"Invoice", "Rechnung", "Facture", "Factura"},
    {"Credit note", "Stornorechnung", "Avoir", "Factura rectificativa"},
    {"Date", "Datum", "Date", "Fecha"},
    {"Booking reference", "Buchungsnummer", "Référence de réservation", "Referencia de la reserva"},
    {"Your reference", "Ihre Referenz", "Votre référence", "Su referencia"},
    {"Reverses invoice", "Storniert Rechnung", "Annule la facture", "Anula la factura"},
    {"Reversed by credit note", "Storniert durch Stornorechnung", "Annulée par l’avoir",
        "Anulada por la factura rectificativa"},
    {"From", "Von", "Émetteur", "Emisor"},
    {"To", "An", "Client", "Cliente"},
    {"Tax number", "Steuernummer/USt-IdNr.", "Numéro fiscal", "NIF"},
    {"Description", "Leistung", "Désignation", "Concepto"},
    {"Quantity", "Menge", "Quantité", "Cantidad"},
    {"Net unit price", "Einzelpreis netto", "Prix unitaire HT", "Precio sin IVA"},
    {"VAT rate", "USt.-Satz", "Taux de TVA", "Tipo de IVA"},
    {"Net", "Netto", "HT", "Base"},
    {"VAT", "USt.", "TVA", "IVA"},
    {"Gross", "Brutto", "TTC", "Con IVA"},
    {"Total in", "Gesamt in", "Total en", "Total en"},
    {"VAT in", "USt. in", "TVA en", "IVA en"},
    {"Paid", "Bezahlt", "Payé", "Pagado"},
    {"Refund pending", "Erstattung ausstehend", "Remboursement en attente", "Reembolso pendiente"},
    {"Due", "Zu zahlen", "Reste à payer", "Pendiente"},
    {"Payable by", "Zahlbar bis", "Échéance", "Vencimiento"},
    {UNTAXED_FEES, "Gebühren für Storno, Nichterscheinen und Änderung sind nicht steuerbarer Schadensersatz.",
        "Les frais d’annulation, de non-présentation et de modification sont des indemnités non soumises à la TVA.",
        "Los gastos por cancelación, no presentación y cambio son indemnizaciones no sujetas a IVA."},
    {UNTAXED_TIPS, "Trinkgeld ist nicht steuerbar.", "Les pourboires ne sont pas soumis à la TVA.",
        "Las propinas no están sujetas a IVA."},
    {"Other lines:", "Übrige Positionen:", "Autres lignes :", "Otras líneas:"},
    {"The document is attached.", "Das Dokument finden Sie im Anhang.", "Le document est en pièce jointe.",
        "El documento va adjunto."},
    {NULL},
};

/* What the cluster writes into invoices. */
static const char *const cluster_texts[][LANGUAGES] = {
    {"Cancellation fee", "Stornogebühr", "Frais d’annulation", "Gastos de cancelación"},
    {"No-show fee", "Gebühr für Nichterscheinen", "Frais de non-présentation", "Gastos por no presentarse"},
    {"Fee for a late change", "Gebühr für späte Änderung", "Frais de modification tardive", "Gastos por cambio tardío"},
    {"Goodwill refund", "Kulanzerstattung", "Geste commercial", "Reembolso de cortesía"},
    {"Charges", "Weitere Leistungen", "Autres prestations", "Otros cargos"},
    {"Earlier charges", "Frühere Leistungen", "Prestations antérieures", "Cargos anteriores"},
    {"Delivery", "Lieferung", "Livraison", "Entrega"},
    {"Discount", "Rabatt", "Remise", "Descuento"},
    {"Tip", "Trinkgeld", "Pourboire", "Propina"},
    {"The booking was changed or cancelled.", "Die Buchung wurde geändert oder storniert.",
        "La réservation a été modifiée ou annulée.", "La reserva se ha modificado o cancelado."},
    {"The goodwill refund has changed.", "Die Kulanzerstattung hat sich geändert.",
        "Le geste commercial a été modifié.", "El reembolso de cortesía ha cambiado."},
    {NULL},
};

static struct bytes translate (const struct invoice *invoice, const char *const (*row)[LANGUAGES], struct bytes text)
{
    const struct bytes tag = invoice->language;
    size_t language = tag.len == 2 || (tag.len > 2 && !isalpha (tag.data[2])) ? LANGUAGES - 1 : 0;
    while (language > 0 && strncasecmp ((const char *) tag.data, words[0][language], 2) != 0)
        language--;
    for (; (*row)[0] != NULL; row++)
        if (bytes_equal (text, bytes_text ((*row)[0])))
            return bytes_text ((*row)[language]);
    return text;
}

const char *document_word (const struct invoice *invoice, const char *english)
{
    return (const char *) translate (invoice, words, bytes_text (english)).data;
}

struct bytes document_line_name (const struct invoice *invoice, const struct invoice_line *line)
{
    return line->kind == INVOICE_LINE_KIND_ITEM ? line->name : translate (invoice, cluster_texts, line->name);
}

struct bytes document_note (const struct invoice *invoice)
{
    return invoice->has_credits ? translate (invoice, cluster_texts, invoice->note) : invoice->note;
}

struct bytes document_exemption (const struct invoice *invoice, char out[DOCUMENT_EXEMPTION_SIZE])
{
    const struct bytes note = invoice->exemption_note;
    size_t len = 0;
    if (invoice->exemptions_count == 0)
        return note;
    for (size_t i = 0; i < invoice->exemptions_count; i++)
        len += (size_t) snprintf (out + len, DOCUMENT_EXEMPTION_SIZE - len, "%s%s", i > 0 ? " " : "",
            document_word (invoice, invoice->exemptions[i] == INVOICE_EXEMPTION_FEES ? UNTAXED_FEES : UNTAXED_TIPS));
    if (note.len > 0)
        snprintf (out + len, DOCUMENT_EXEMPTION_SIZE - len, " %s %.*s", document_word (invoice, "Other lines:"),
            (int) note.len, (const char *) note.data);
    return bytes_text (out);
}

struct document_text document_label (struct bytes label, uint64_t number)
{
    struct document_text text;
    if (label.len > 0)
        snprintf (text.s, sizeof text.s, "%.*s", (int) label.len, (const char *) label.data);
    else
        snprintf (text.s, sizeof text.s, "%llu", (unsigned long long) number);
    return text;
}

struct document_text document_title (const struct invoice *invoice)
{
    struct document_text text;
    snprintf (text.s, sizeof text.s, "%.40s %.48s",
        document_word (invoice, invoice->has_credits ? "Credit note" : "Invoice"),
        document_label (invoice->label, invoice->number).s);
    return text;
}

struct document_text document_file_name (const struct invoice *invoice, const char *ending)
{
    struct document_text text = document_label (invoice->label, invoice->number);
    size_t len = 0;
    for (; text.s[len] != '\0'; len++)
        if (!isalnum ((unsigned char) text.s[len]))
            text.s[len] = '-';
    snprintf (text.s + len, sizeof text.s - len, ".%s", ending);
    return text;
}

struct document_text document_decimal (int64_t number, unsigned decimals)
{
    struct document_text text;
    unsigned long long size = number < 0 ? 0 - (uint64_t) number : (uint64_t) number, unit = 1;
    for (unsigned i = 0; i < decimals; i++)
        unit *= 10;
    snprintf (text.s, sizeof text.s, "%s%llu%s%.*llu", number < 0 ? "-" : "", size / unit, decimals > 0 ? "." : "",
        (int) (decimals % 20), size % unit);
    return text;
}

unsigned document_tax_decimals (const struct invoice *invoice)
{
    char code[4] = "";
    if (invoice->tax_currency.len == 3)
        memcpy (code, invoice->tax_currency.data, 3);
    return currency_decimals (code);
}

static int64_t net_of (const struct invoice_tax *subtotal, int64_t amount_minor)
{
    int64_t rate = (int64_t) subtotal->tax_rate, whole = 10000 + rate;
    if (amount_minor == subtotal->amount_minor)
        return subtotal->net_minor;
    return amount_minor - (2 * amount_minor * rate + (amount_minor < 0 ? -whole : whole)) / (2 * whole);
}

/* It is what the line adds to the net sum of the lines so far, so rounding never adds up. */
int64_t document_line_net (const struct invoice *invoice, size_t line)
{
    const struct invoice_tax *subtotal = invoice->taxes;
    int64_t before = 0;
    while (subtotal + 1 < invoice->taxes + invoice->taxes_count && subtotal->tax_rate != invoice->lines[line].tax_rate)
        subtotal++;
    for (size_t i = 0; i < line; i++)
        before += invoice->lines[i].tax_rate == subtotal->tax_rate ? invoice->lines[i].amount_minor : 0;
    return net_of (subtotal, before + invoice->lines[line].amount_minor) - net_of (subtotal, before);
}

struct bytes document_line_reference (const struct invoice *invoice, size_t line)
{
    for (size_t i = 0; i < invoice->bookings_count; line -= invoice->bookings[i++].line_count)
        if (line < invoice->bookings[i].line_count)
            return invoice->bookings[i].reference;
    return invoice->reference;
}
