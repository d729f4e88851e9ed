/* Delivery zones: postcodes of any country, matched by their prefixes. */
#include "node/services/ordering/address/address.h"

#define TEXT_SIZE (POSTCODE_TEXT_LEN_MAX + 1)
#define POSTCODE_CHARACTERS_MIN 3
#define PREFIX_WORK 10

struct spelling {
    char spaced[TEXT_SIZE];  /* "SW1A 1AA", "00-950" */
    char compact[TEXT_SIZE]; /* "SW1A1AA", "00950" */
};

static bool is_digit (char c)
{
    return c >= '0' && c <= '9';
}

/* Returns the number of letters and digits; 0 if the text has anything but these, spaces and hyphens. */
static size_t spell (struct bytes text, struct spelling *out)
{
    size_t spaced = 0, compact = 0;
    char separator = 0;
    memset (out, 0, sizeof *out);
    for (size_t i = 0; i < text.len; i++) {
        char c = (char) (text.data[i] >= 'a' && text.data[i] <= 'z' ? text.data[i] - 'a' + 'A' : text.data[i]);
        if (c == ' ' || c == '-') {
            separator = c;
            continue;
        }
        if (!is_digit (c) && (c < 'A' || c > 'Z'))
            return 0;
        if (separator != 0 && spaced > 0)
            out->spaced[spaced++] = separator;
        out->spaced[spaced++] = out->compact[compact++] = c;
        separator = 0;
    }
    return compact;
}

/* Puts the space of a British postcode where it belongs. False if the postcode has another form. */
static bool spell_british (struct spelling *postcode)
{
    char standard[POSTCODE_SIZE];
    struct spelling british;
    /* postcode_read takes 0 for O, which would make some Irish postcodes British. */
    if (!postcode_read (bytes_text (postcode->compact), standard) || spell (bytes_text (standard), &british) == 0 ||
        strcmp (british.compact, postcode->compact) != 0)
        return false;
    *postcode = british;
    return true;
}

/* British areas and districts differ in length: E is not the beginning of EC1, nor E1 of E14. */
static bool begins_british (const char *postcode, const char *prefix)
{
    size_t len = strlen (prefix), district_len = strlen (postcode) - strlen (" 1AA");
    return strncmp (postcode, prefix, len) == 0 &&
           (len >= district_len || is_digit (postcode[len]) != is_digit (postcode[len - 1]));
}

struct bytes delivery_zone_postcode (struct service_call *call, struct bytes text)
{
    struct spelling postcode;
    if (spell (text, &postcode) < POSTCODE_CHARACTERS_MIN)
        return (struct bytes){0};
    (void) spell_british (&postcode);
    return service_copy (call, bytes_text (postcode.spaced));
}

const struct delivery_zone *delivery_zone_find (const struct provider *provider, struct bytes postcode)
{
    const struct delivery_zone *found = NULL;
    struct spelling code, prefix;
    size_t longest = 0;
    (void) spell (postcode, &code);
    bool british = spell_british (&code);
    for (size_t i = 0; i < provider->menu.delivery_zones_count; i++) {
        const struct delivery_zone *zone = &provider->menu.delivery_zones[i];
        meter_charge (zone->prefixes_count * PREFIX_WORK);
        for (size_t k = 0; k < zone->prefixes_count; k++) {
            size_t len = spell (zone->prefixes[k], &prefix);
            if (len > longest && (british ? begins_british (code.spaced, prefix.spaced)
                                          : strncmp (code.compact, prefix.compact, len) == 0)) {
                longest = len;
                found = zone;
            }
        }
    }
    return found;
}

static bool refuse (struct service_call *call, const char *message)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, "BAD_POSTCODE", message, "menu.delivery_zones");
    return false;
}

bool delivery_zone_check (struct service_call *call, const struct menu_settings *menu)
{
    struct spelling *seen =
        service_alloc (call, menu->delivery_zones_count * DELIVERY_ZONE_PREFIXES_COUNT_MAX * sizeof *seen);
    size_t count = 0;
    for (size_t i = 0; i < menu->delivery_zones_count; i++) {
        for (size_t k = 0; k < menu->delivery_zones[i].prefixes_count; k++, count++) {
            if (spell (menu->delivery_zones[i].prefixes[k], &seen[count]) == 0)
                return refuse (call, "a postcode prefix is made of letters and digits, such as 101 or SW1; correct it");
            meter_charge (count);
            for (size_t earlier = 0; earlier < count; earlier++)
                if (strcmp (seen[earlier].spaced, seen[count].spaced) == 0)
                    return refuse (call, service_text (call, "the prefix ", seen[count].spaced,
                                             " is listed twice; keep it in one zone", NULL, NULL, NULL));
        }
    }
    return true;
}
