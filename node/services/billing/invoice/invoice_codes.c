#include "node/services/billing/invoice/invoice_codes.h"

#include "schemas/formats/country.h"
#include "schemas/runtime/currency.h"

#define VAT_ID_DIGITS_MIN 7 /* of a country that is not listed */

/* '#' is a digit, '@' a letter, and '*' either. The check digits are not verified. */
static const char *const vat_forms[] = {"ATU########", "BE#########", "BE##########", "BG#########", "BG##########",
    "CHE#########", "CHE#########MWST", "CHE#########TVA", "CHE#########IVA", "CY########@", "CZ########",
    "CZ#########", "CZ##########", "DE#########", "DK########", "EE#########", "EL#########", "ES*#######*",
    "FI########", "FR**#########", "GB#########", "GB############", "GBGD###", "GBHA###", "HR###########", "HU########",
    "IE#*#####@", "IE#######@@", "IS#####", "IS######", "IT###########", "LT#########", "LT############", "LU########",
    "LV###########", "MT########", "NL#########B##", "NO#########", "NO#########MVA", "PL##########", "PT#########",
    "RO##", "RO###", "RO####", "RO#####", "RO######", "RO#######", "RO########", "RO#########", "RO##########",
    "SE############", "SI########", "SK##########", "SM#####", "XI#########", "XI############"};

static bool is_digit (uint8_t c)
{
    return c >= '0' && c <= '9';
}

static bool is_word_character (struct bytes text, size_t at)
{
    return at < text.len &&
           (is_digit (text.data[at]) || ((text.data[at] | 0x20) >= 'a' && (text.data[at] | 0x20) <= 'z'));
}

static bool has_form (struct bytes id, const char *form)
{
    bool fits = strlen (form) == id.len;
    for (size_t i = 0; i < id.len && fits; i++)
        fits = form[i] == '*' || form[i] == (char) id.data[i] || form[i] == (is_digit (id.data[i]) ? '#' : '@');
    return fits;
}

/* Another country's code counts only if nothing but digits was typed with it, because "ID 1234567" is a label. */
static bool is_vat_id (struct bytes id, struct bytes typed)
{
    bool is_other = id.len >= 2 + VAT_ID_DIGITS_MIN && id.len == typed.len && country_is_known (bytes_of (id.data, 2));
    for (size_t i = 0; i < sizeof vat_forms / sizeof *vat_forms; i++) {
        if (has_form (id, vat_forms[i]))
            return true;
        is_other = is_other && memcmp (id.data, vat_forms[i], 2) != 0;
    }
    for (size_t i = 2; i < id.len; i++)
        is_other = is_other && is_digit (id.data[i]);
    return is_other;
}

/* The first run of whole words that is one, without its punctuation. "No." before nine digits is not Norway. */
struct bytes invoice_codes_vat_id (struct service_call *call, struct bytes typed)
{
    uint8_t *id = service_alloc (call, typed.len + 1);
    size_t found = 0;
    for (size_t from = 0; from + 2 < typed.len && found == 0; from++) {
        if ((from > 0 && is_word_character (typed, from - 1)) || !is_word_character (typed, from) ||
            !is_word_character (typed, from + 1))
            continue;
        bool may_be_label = !is_word_character (typed, from + 2) && (typed.data[from] | 0x20) == 'n' &&
                            (typed.data[from + 1] | 0x20) == 'o';
        for (size_t at = from, len = 0; at < typed.len; at++) {
            if (!is_word_character (typed, at))
                continue;
            id[len++] = is_digit (typed.data[at]) ? typed.data[at] : (uint8_t) (typed.data[at] & ~0x20);
            if (!is_word_character (typed, at + 1) && !(may_be_label && is_digit (typed.data[at])) &&
                is_vat_id (bytes_of (id, len), typed))
                found = len;
        }
    }
    return bytes_of (id, found);
}

bool invoice_codes_is_currency (struct bytes code)
{
    /* As of 2026. STN is left out, because version 1.3.16 of the official rules rejects it. */
    static const char codes[] =
        "AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BHD BIF BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD CDF "
        "CHE CHF CHW CLF CLP CNH CNY COP COU CRC CUP CVE CZK DJF DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS "
        "GIP GMD GNF GTQ GYD HKD HNL HTG HUF IDR ILS INR IQD IRR ISK JMD JOD JPY KES KGS KHR KMF KPW KRW KWD KYD "
        "KZT LAK LBP LKR LRD LSL LYD MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK "
        "NPR NZD OMR PAB PEN PGK PHP PKR PLN PYG QAR RON RSD RUB RWF SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP "
        "SVC SYP SZL THB TJS TMT TND TOP TRY TTD TWD TZS UAH UGX USD USN UYI UYU UYW UZS VED VES VND VUV WST XAF "
        "XAG XAU XBA XBB XBC XBD XCD XCG XDR XOF XPD XPF XPT XSU XTS XUA XXX YER ZAR ZMW ZWG ";
    const char *text = (const char *) code.data;
    return code.len == 3 && currency_is_among (codes, sizeof codes, text) &&
           !currency_is_among (CURRENCIES_3_DECIMALS, sizeof CURRENCIES_3_DECIMALS, text);
}
