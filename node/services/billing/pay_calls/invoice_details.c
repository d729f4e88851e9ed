/* What an invoice says besides its lines, and the provider's settings for that. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "node/services/billing/invoice/invoice_codes.h"
#include "schemas/formats/country.h"
#include "schemas/formats/picture.h"

#define CAPITALS "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS "0123456789"
#define HALF_PERCENT 50
#define BAD_COUNTRY "this is not a country; give its two capitals from ISO 3166, such as DE"

/* Copies an optional text. */
#define TAKE(to, field, from, source)                                                                                  \
    ((to)->has_##field = invoice_trim ((from)->has_##source, (from)->source, &(to)->field))

bool invoice_trim (bool has, struct bytes text, struct bytes *out)
{
    *out = contact_usable (&(struct contact){.has_name = has, .name = has ? text : (struct bytes){0}}).name;
    return out->len > 0;
}

bool invoice_refuse_not_desk (struct service_call *call, const char *field)
{
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the provider's owner and staff, and operators issue its invoices and credit notes; ask them", field);
    return false;
}

bool invoice_refuse_detail (struct service_call *call, const char *field, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_INVOICE_DETAIL", message, field);
    return false;
}

void invoice_answer (struct service_call *call, const struct invoice *issued, const char *warning)
{
    struct invoice_reply reply = {.provider = issued->provider,
        .number = issued->number,
        .total_minor = issued->total_minor,
        .currency = issued->currency,
        .decimals = issued->decimals,
        .has_label = true,
        .label = issued->label,
        .has_missing = issued->has_missing,
        .missing = issued->missing,
        .missing_count = issued->missing_count,
        .has_warning = warning != NULL,
        .warning = bytes_text (warning != NULL ? warning : "")};
    service_reply_ok (call, &invoice_reply_type, &reply);
}

/* ---- a new invoice */

struct bytes invoice_buyer_name (struct service_call *call, const struct invoice *invoice, uint64_t kind)
{
    const struct invoice_create_request *request = call->request;
    struct receipt named = {.provider = invoice->provider, .about = invoice->about, .kind = kind};
    struct bytes name;
    contact_show_receipt (call, &named);
    if (!invoice_trim (request->has_buyer_name, request->buyer_name, &name))
        (void) invoice_trim (named.has_customer_name, named.customer_name, &name);
    return name;
}

static bool set_parties (struct service_call *call, const struct provider *provider, struct invoice *invoice)
{
    const struct invoice_create_request *request = call->request;
    invoice->seller_name = provider->name;
    TAKE (invoice, seller_tax_number, provider, tax_number);
    TAKE (invoice, buyer_address, request, buyer_address);
    TAKE (invoice, buyer_tax_number, request, buyer_tax_number);
    TAKE (invoice, buyer_reference, request, buyer_reference);
    TAKE (invoice, note, request, note);
    if (!invoice_trim (provider->has_address, provider->address, &invoice->seller_address))
        service_refuse (call, STATUS_FAILED_PRECONDITION, "NO_SELLER_ADDRESS",
            "an invoice must show the seller's address, and the provider has none; ask its owner to set one", NULL);
    else if (invoice->buyer_name.len == 0)
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "NO_BUYER",
            "the booking has no name to put on the invoice; give the buyer's name", "buyer_name");
    else if (request->has_buyer_country && !country_is_known (request->buyer_country))
        return invoice_refuse_detail (call, "buyer_country", BAD_COUNTRY);
    return !call->answered && (!request->has_language || contact_check_language (call, request->language, "language"));
}

/* Directive 2006/112/EC, article 230: the VAT is also stated in the national currency. False after refusing. */
static bool convert_tax (struct service_call *call, const struct invoice_settings *settings, struct invoice *invoice)
{

    const struct invoice_create_request *request = call->request;
    invoice->tax_currency = settings->tax_currency;
    invoice->has_tax_currency = settings->has_tax_currency && !bytes_equal (settings->tax_currency, invoice->currency);
    if (!request->has_exchange_millionths)
        return true;
    if (!invoice->has_tax_currency)
        return invoice_refuse_detail (
            call, "exchange_millionths", "the provider has no other tax currency; set one, or leave the rate out");
    invoice->has_exchange_millionths = true;
    invoice->exchange_millionths = request->exchange_millionths;
    return invoice_convert_tax (invoice) ||
           invoice_refuse_detail (call, "exchange_millionths", "the converted VAT is too large; check the rate");
}

/* All lines at 0 % share one category, so they stay zero-rated while the sales among them have no reason. */
static void set_exemptions (struct service_call *call, struct invoice_untaxed untaxed, struct invoice *invoice)
{
    if ((!untaxed.fees && !untaxed.tips) || (untaxed.sales && !invoice->has_exemption_note))
        return;
    invoice->has_exemption_note = untaxed.sales;
    invoice->has_exemptions = true;
    invoice->exemptions = service_alloc (call, INVOICE_EXEMPTIONS_COUNT_MAX * sizeof *invoice->exemptions);
    if (untaxed.fees)
        invoice->exemptions[invoice->exemptions_count++] = INVOICE_EXEMPTION_FEES;
    if (untaxed.tips)
        invoice->exemptions[invoice->exemptions_count++] = INVOICE_EXEMPTION_TIPS;
}

static bool has_valid_currencies (const struct invoice *invoice)
{
    return invoice_codes_is_currency (invoice->currency) &&
           (!invoice->has_converted_tax_minor || invoice_codes_is_currency (invoice->tax_currency));
}

/* BR-CO-17 rounds a rate to whole percent, and expects no VAT if that gives 0. */
static bool has_valid_rates (const struct invoice *invoice)
{
    for (size_t i = 0; i < invoice->taxes_count; i++)
        if (invoice->taxes[i].tax_rate < HALF_PERCENT && invoice->taxes[i].tax_minor != 0)
            return false;
    return true;
}

static bool has_untaxed_sale (const struct invoice *invoice)
{
    for (size_t i = 0; i < invoice->lines_count; i++)
        if (invoice->lines[i].tax_rate == 0 && !invoice->lines[i].debt)
            return true;
    return false;
}

/* Article 226. Small sums and some countries need less, so nothing of this is refused. */
static void find_missing (struct service_call *call, struct invoice *invoice)
{
    const bool lacks[] = {[INVOICE_CONTENT_SELLER_TAX_NUMBER] = !invoice->has_seller_tax_number,
        [INVOICE_CONTENT_SELLER_COUNTRY] = !invoice->has_seller_country,
        [INVOICE_CONTENT_BUYER_ADDRESS] = !invoice->has_buyer_address,
        [INVOICE_CONTENT_EXEMPTION_NOTE] =
            has_untaxed_sale (invoice) && !invoice->has_exemption_note && !invoice->has_exemptions,
        [INVOICE_CONTENT_EXCHANGE_RATE] =
            invoice->has_tax_currency && !invoice->has_exchange_millionths && invoice->tax_minor != 0,
        [INVOICE_CONTENT_VALID_CURRENCY] = call->rules >= RULES_5 && !has_valid_currencies (invoice),
        [INVOICE_CONTENT_VALID_TAX_RATE] = call->rules >= RULES_5 && !has_valid_rates (invoice)};
    invoice->missing = service_alloc (call, INVOICE_MISSING_COUNT_MAX * sizeof *invoice->missing);
    for (size_t i = 0; i < sizeof lacks / sizeof *lacks; i++)
        if (lacks[i])
            invoice->missing[invoice->missing_count++] = i;
    invoice->has_missing = invoice->missing_count > 0;
}

bool invoice_set_details (
    struct service_call *call, struct folio_booking booking, struct invoice_untaxed untaxed, struct invoice *invoice)
{
    const struct invoice_create_request *request = call->request;
    const struct contact *contact = booking.order != NULL ? &booking.order->contact
                                    : contact_is_forgotten (booking.reservation, &invoice->provider)
                                        ? &(struct contact){0}
                                        : &booking.reservation->contact;
    const struct invoice_settings settings = invoice_settings_load (call, &invoice->provider);
    struct key key = key_entity (TABLE_PROVIDER, &invoice->provider);
    struct provider provider;
    invoice_date (call, invoice);
    if (call->damaged || !service_load (call, &key, &provider_type, &provider) ||
        !set_parties (call, &provider, invoice) || !convert_tax (call, &settings, invoice))
        return false;
    if (call->rules < RULES_4)
        return true;
    invoice->seller_name = settings.has_legal_name ? settings.legal_name : provider.name;
    invoice->has_separate = invoice->separate = request->separate;
    invoice->has_due_day = invoice->due_minor > 0;
    invoice->due_day = amount_min (invoice->day + settings.payment_days, DAY_NUMBER_MAX);
    TAKE (invoice, seller_country, &settings, country);
    TAKE (invoice, iban, &settings, iban);
    TAKE (invoice, bic, &settings, bic);
    TAKE (invoice, footer, &settings, footer);
    if (has_untaxed_sale (invoice))
        TAKE (invoice, exemption_note, &settings, exemption_note);
    invoice->buyer_country = request->has_buyer_country ? request->buyer_country : settings.country;
    invoice->has_buyer_country = invoice->buyer_country.len > 0;
    invoice->language = request->has_language   ? request->language
                        : contact->has_language ? contact->language
                                                : provider.language;
    invoice->has_language = invoice->language.len > 0;
    if (call->rules >= RULES_5) {
        invoice->has_seller_vat_id = invoice->has_seller_tax_number;
        invoice->seller_vat_id = invoice_codes_vat_id (call, invoice->seller_tax_number);
        invoice->has_buyer_vat_id = invoice->has_buyer_tax_number;
        invoice->buyer_vat_id = invoice_codes_vat_id (call, invoice->buyer_tax_number);
        set_exemptions (call, untaxed, invoice);
    }
    find_missing (call, invoice);
    return true;
}

/* ---- settings */

static bool consists_of (struct bytes text, struct bytes allowed)
{
    for (size_t i = 0; i < text.len; i++)
        if (memchr (allowed.data, text.data[i], allowed.len) == NULL)
            return false;
    return true;
}

/* ISO 13616: with its first four characters moved to the end and letters counted from 10, it leaves 1 modulo 97. */
static bool is_iban (struct bytes text)
{
    unsigned rest = 0;
    if (text.len < 15 || !consists_of (text, BYTES_LITERAL (CAPITALS DIGITS " ")))
        return false;
    for (size_t i = 0; i < text.len; i++) {
        unsigned c = text.data[(i + 4) % text.len];
        if (c != ' ')
            rest = (c >= 'A' ? rest * 100 + c - 'A' + 10 : rest * 10 + c - '0') % 97;
    }
    return rest == 1;
}

/* Invariant 7 of invoice.h. */
static bool is_prefix (struct bytes text)
{
    const struct bytes year = BYTES_LITERAL ("{year}");
    for (size_t at = 0; at < text.len; at++) {
        if (text.len - at > year.len && bytes_equal (bytes_of (text.data + at, year.len), year))
            at += year.len - 1;
        else if (!consists_of (
                     bytes_of (text.data + at, 1), BYTES_LITERAL (CAPITALS DIGITS "abcdefghijklmnopqrstuvwxyz-/._")))
            return false;
    }
    return !consists_of (bytes_of (text.data + text.len - 1, 1), BYTES_LITERAL (DIGITS));
}

/* It also removes the logo's metadata. */
static bool check_settings (struct service_call *call, struct invoice_settings *settings)
{
    if (settings->has_country && !country_is_known (settings->country))
        return invoice_refuse_detail (call, "country", BAD_COUNTRY);
    if (settings->has_number_prefix && !is_prefix (settings->number_prefix))
        return invoice_refuse_detail (call, "number_prefix",
            "a prefix has letters, digits, {year} and - / . _ and does not end with a digit or the year; write it like "
            "RE-{year}-");
    if (settings->has_iban && !is_iban (settings->iban))
        return invoice_refuse_detail (call, "iban", "this is not an IBAN; check it, and write it in capitals");
    if (settings->has_bic && ((settings->bic.len != 8 && settings->bic.len != 11) ||
                                 !consists_of (settings->bic, BYTES_LITERAL (CAPITALS DIGITS))))
        return invoice_refuse_detail (call, "bic", "a BIC has 8 or 11 capitals and digits; check it");
    if (settings->has_tax_currency &&
        (settings->tax_currency.len != 3 || !consists_of (settings->tax_currency, BYTES_LITERAL (CAPITALS))))
        return invoice_refuse_detail (
            call, "tax_currency", "this is not a currency; give its three capitals, such as EUR");
    if (!settings->has_logo)
        return true;
    uint8_t *logo = service_clone (call, settings->logo.data, settings->logo.len, 0, 1);
    enum picture_verdict verdict = picture_clean (logo, &settings->logo.len);
    settings->logo.data = logo;
    if (verdict != PICTURE_FINE)
        service_refuse_field (
            call, STATUS_INVALID_ARGUMENT, picture_reason (verdict), picture_message (verdict), "logo");
    return !call->answered;
}

static bool may_use_settings (struct service_call *call, const struct id *provider, enum right right)
{
    struct key key = key_entity (TABLE_PROVIDER, provider);
    if (!service_exists (call, &key))
        service_refuse_field (
            call, STATUS_NOT_FOUND, "NO_PROVIDER", "there is no such provider; check the id", "provider");
    else if (!rights_may (call, provider, right))
        service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
            "the provider's owner changes these settings, and its staff read them; ask the owner", "provider");
    return !call->answered;
}

void invoice_set_settings_apply (struct service_call *call)
{
    const struct invoice_settings *request = call->request;
    if (!may_use_settings (call, &request->provider, RIGHT_MANAGE))
        return;
    struct invoice_settings settings = invoice_settings_load (call, &request->provider);
    for (size_t i = 0; i < invoice_settings_type.field_count; i++) {
        const struct codec_field *field = &invoice_settings_type.fields[i];
        const uint8_t *from = call->request;
        uint8_t *to = (uint8_t *) &settings;
        if (!field->optional || field->array || !from[field->has_offset])
            continue;
        struct bytes *text = memcpy (to + field->offset, from + field->offset, field->element_size);
        to[field->has_offset] = field->kind != CODEC_TEXT || invoice_trim (true, *text, text);
    }
    if (request->has_accounts) {
        settings.accounts = request->accounts;
        settings.accounts_count = request->accounts_count;
    }
    settings.has_accounts = settings.accounts_count > 0;
    settings.has_logo = settings.logo.len > 0;
    if (!check_settings (call, &settings))
        return;
    struct key key = key_entity (TABLE_INVOICE_SETTINGS, &request->provider);
    service_store (call, &key, &invoice_settings_type, &settings);
    service_reply_ok (call, &invoice_seller_type, &(struct invoice_seller){request->provider});
}

void invoice_get_settings_read (struct service_call *call)
{
    const struct invoice_seller *request = call->request;
    if (!may_use_settings (call, &request->provider, RIGHT_BOOKINGS))
        return;
    const struct invoice_settings settings = invoice_settings_load (call, &request->provider);
    service_reply_ok (call, &invoice_settings_type, &settings);
}
