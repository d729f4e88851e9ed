#include "client/import/cells/heading.h"

#include <stdio.h>
#include <string.h>

#include "client/import/cells/allergens.h"
#include "client/import/cells/amount.h"
#include "client/import/cells/heading_words.h"
#include "client/import/cells/values.h"
#include "client/import/cells/words.h"

#define BOTH (HEADING_OFFERS | HEADING_BOOKINGS)

const struct meaning_about meanings[MEANINGS] = {
    [MEANING_IGNORE] = {"ignore", "ignored", BOTH},
    [MEANING_PROVIDER] = {"provider", "the provider", BOTH},
    [MEANING_NAME] = {"name", "the name", HEADING_OFFERS},
    [MEANING_DETAIL] = {"detail", "what tells rows with one name apart", HEADING_OFFERS},
    [MEANING_PRICE] = {"price", "the price", HEADING_OFFERS},
    [MEANING_PRICE_MINOR] = {"price_minor", "the price in cents or pence", HEADING_OFFERS},
    [MEANING_PRICE_UNIT] = {"price_unit", "what the price is for, such as a kilogram", HEADING_OFFERS},
    [MEANING_CURRENCY] = {"currency", "the currency", BOTH},
    [MEANING_DESCRIPTION] = {"description", "the description", HEADING_OFFERS},
    [MEANING_DESCRIPTION_PART] = {"description_part", "a part of the description", HEADING_OFFERS},
    [MEANING_UNITS] = {"units", "how many rooms or units", BOTH},
    [MEANING_PEOPLE] = {"people", "how many people", BOTH},
    [MEANING_ROOM] = {"room", "the number or name of a room", BOTH},
    [MEANING_AREA] = {"area", "the floor or area", HEADING_OFFERS},
    [MEANING_RATE_PLAN] = {"rate_plan", "the price of a rate plan", HEADING_OFFERS},
    [MEANING_SECTION] = {"section", "the section of the menu", HEADING_OFFERS},
    [MEANING_POSITION] = {"position", "the position on the menu", HEADING_OFFERS},
    [MEANING_STOCK] = {"stock", "the portions in stock", HEADING_OFFERS},
    [MEANING_DAILY_STOCK] = {"daily_stock", "the portions on each day", HEADING_OFFERS},
    [MEANING_ALLERGENS] = {"allergens", "the allergens", HEADING_OFFERS},
    [MEANING_ALLERGEN] = {"allergen", "whether it has this allergen", HEADING_OFFERS},
    [MEANING_OPTIONS] = {"options", "the options", HEADING_OFFERS},
    [MEANING_SIZE] = {"size", "the size of a dish", HEADING_OFFERS},
    [MEANING_SIZE_PRICE] = {"size_price", "the price of one size", HEADING_OFFERS},
    [MEANING_VAT] = {"vat", "the VAT rate", HEADING_OFFERS},
    [MEANING_FROM] = {"from", "the first day on sale", HEADING_OFFERS},
    [MEANING_TO] = {"to", "the last day on sale", HEADING_OFFERS},
    [MEANING_PRICES] = {"prices", "prices for certain days", HEADING_OFFERS},
    [MEANING_WEEKEND_PRICE] = {"weekend_price", "the price at weekends", HEADING_OFFERS},
    [MEANING_WEEKDAY_PRICE] = {"weekday_price", "the price on weekdays", HEADING_OFFERS},
    [MEANING_AT_LEAST] = {"at_least", "the minimum stay", HEADING_OFFERS},
    [MEANING_CANCEL_BEFORE] = {"cancel_before", "the notice for free cancellation", HEADING_OFFERS},
    [MEANING_CANCEL_FEE] = {"cancel_fee", "the cancellation fee", HEADING_OFFERS},
    [MEANING_KIND] = {"kind", "the kind of offer", HEADING_OFFERS},
    [MEANING_BY] = {"by", "how it is booked", HEADING_OFFERS},
    [MEANING_STATE] = {"state", "the status", BOTH},
    [MEANING_PAUSED] = {"paused", "whether it is not on sale", HEADING_OFFERS},
    [MEANING_OFFER] = {"offer", "the room type or offer", HEADING_BOOKINGS},
    [MEANING_GUEST] = {"guest", "the guest's name", HEADING_BOOKINGS},
    [MEANING_FIRST_NAME] = {"first_name", "the guest's first name", HEADING_BOOKINGS},
    [MEANING_NAME_PART] = {"name_part", "a further part of the guest's name", HEADING_BOOKINGS},
    [MEANING_BOOKER] = {"booker", "who booked, for rows without a guest", HEADING_BOOKINGS},
    [MEANING_EMAIL] = {"email", "the e-mail address", HEADING_BOOKINGS},
    [MEANING_TELEPHONE] = {"telephone", "the telephone number", HEADING_BOOKINGS},
    [MEANING_ARRIVAL] = {"arrival", "the day of arrival", HEADING_BOOKINGS},
    [MEANING_TIME] = {"time", "the time of arrival", HEADING_BOOKINGS},
    [MEANING_DEPARTURE] = {"departure", "the day of departure", HEADING_BOOKINGS},
    [MEANING_LAST_NIGHT] = {"last_night", "the last night", HEADING_BOOKINGS},
    [MEANING_NIGHTS] = {"nights", "the number of nights", HEADING_BOOKINGS},
    [MEANING_MINUTES] = {"minutes", "the length in minutes", HEADING_BOOKINGS},
    [MEANING_ADULTS] = {"adults", "the number of adults", HEADING_BOOKINGS},
    [MEANING_CHILDREN] = {"children", "the number of children", HEADING_BOOKINGS},
    [MEANING_TOTAL] = {"total", "the price of the whole stay", HEADING_BOOKINGS},
    [MEANING_NIGHTLY_PRICE] = {"nightly_price", "the price of one room for one night", HEADING_BOOKINGS},
    [MEANING_PAID] = {"paid", "what was already paid", HEADING_BOOKINGS},
    [MEANING_BALANCE] = {"balance", "what is left to pay", HEADING_BOOKINGS},
    [MEANING_PAYMENT_STATE] = {"payment_state", "whether it is paid", HEADING_BOOKINGS},
    [MEANING_ROW_TYPE] = {"row_type", "whether the row is a booking", HEADING_BOOKINGS},
    [MEANING_REFERENCE] = {"reference", "the booking reference", HEADING_BOOKINGS},
    [MEANING_NOTE] = {"note", "a note", HEADING_BOOKINGS},
};

static const char languages[] = "en de fr es it pt nl pl el cs sv da fi hu ro tr ru ar vi zh ja ko th gr uk ua kk kz "
                                "he hi vn cn jp kr sk sl hr sr bg eng english "
                                "deutsch german french spanish local";
static const char small_words[] = "of the in per pro par por du des del della do da di la le des van incl inkl "
                                  "brutto ttc percent percentage pct";
static const char dish_words[] = "dish dishes food meal menu course allergens allergene allergenes gericht speise plat "
                                 "plato piatto prato gerecht danie potrawa drink pizza";
static const char room_words[] = "room rooms roomtype zimmer zimmertyp chambre habitacion camera quarto kamer pokoj "
                                 "night nacht nuit noche notte";
/* Words that only say what the table is about: "item price", "guest email". */
static const char *const subjects[] = {
    [HEADING_OFFERS] = "item items dish food meal menu product article artikel produit producto prodotto produto plat "
                       "plato piatto prato room zimmer chambre habitacion camera quarto kamer night nacht nuit noche "
                       "notte noite malam base standard regular unit short kamar makanan pizza drink",
    [HEADING_BOOKINGS] = "booking reservation guest customer client primary main date datum fecha data total final",
};
static const char price_words[] = "price prices preis prix precio prezzo preco prijs cena pris hinta pret fiyat τιμη "
                                  "цена harga gia tarif tarifa tariffa rate";
/* Headings such as "Dailyrent" consist of one of these or of price_words, and of some of the qualifiers. */
static const char rent_words[] = "rent rental tariff tariffs rates charge charges fare";
static const char qualifiers[] = "daily day nightly night per of the room unit item dish food menu base basic standard "
                                 "zimmer tages nacht pro par nuit chambre por noche dia habitacion noite quarto";
static const char name_words[] = "name title nom nombre nome naam nazwa nazev namn navn nama название";
static const char section_words[] = "category categories section categoria categorie kategorie kategoria kategori";
static const char description_words[] = "description desc descripcion descricao descrizione beschreibung ingredients";
static const char tax_words[] = "tax vat gst mwst ust tva iva btw moms";
/* With one of these, numbers below a size are not its prices. */
static const char quantity_words[] =
    "calories kcal cal energy protein fat carbs sugar caffeine weight level time stock "
    "qty quantity count sold cost";
/* With one of these, a heading is about something that belongs to a section or a description. */
static const char attribute_words[] = "id key code slug order sort image icon url tax seo meta price";
/* With one of these, a price may be for something else than one unit, or not be what the guest pays. */
static const char doubts[] = "person pers pp pax persona personne adult child kind weekly month "
                             "monthly monat kg 100g lb dozen net netto excl exkl ht old original "
                             "previous extra additional min max from range level tax vat cents cent pence minor k 000 "
                             "thousand thousands ribu discount";
/* With one of these, an amount is not what guests pay. */
static const char cost_words[] = "cost costs costo coste custo purchase buy buying wholesale supplier einkauf "
                                 "einkaufspreis ek achat compra modal beli hpp nhap profit margin";
static const char week_words[] = "week woche semaine weekend";
/* With one of these, an amount for certain days is not the whole price of one night. */
static const char surcharge_words[] = "surcharge supplement premium markup uplift increase multiplier factor percent "
                                      "pct package zuschlag aufschlag aufpreis pauschale recargo suplemento forfait";
/* Parts of keys. */
static const char *const weekend_stems[] = {"weekends", "weekend", "wochenende", "wochenend", "findesemana",
    "finsemana", "fimdesemana", "fimsemana", "finesettimana", "vikend", "haftasonu", "akhirpekan", "cuoituan", "frisat",
    "周末", "週末", NULL};
static const char *const weekday_stems[] = {"weekdays", "weekday", "weeknight", "midweek", "wochentags", "wochentag",
    "werktags", "werktag", "unterderwoche", "entresemana", "ensemaine", "feriale", "haftaici", "ngaythuong", "sunthu",
    "平日", NULL};

bool heading_is_of_costs (const char *text)
{
    return words_mention (cost_words, text);
}

static bool has_doubts (const char *text)
{
    return words_mention (doubts, text) || heading_is_of_costs (text);
}

static enum meaning look_up (enum heading_table table, const char *key)
{
    for (const struct heading_words *entry = heading_words; entry->words != NULL; entry++)
        if ((entry->tables & table) != 0 && words_have (entry->words, key, strlen (key)))
            return entry->meaning;
    return MEANING_IGNORE;
}

/* The key without brackets, languages, currencies and the words of `dropped`. */
static void reduce (const char *text, const char *dropped, char key[WORDS_SIZE])
{
    char outside[WORDS_SIZE], words[WORDS_SIZE], word[WORDS_SIZE];
    struct amount amount;
    size_t used = 0;
    snprintf (outside, sizeof outside, "%.*s", (int) strcspn (text, "(["), text);
    key[0] = '\0';
    for (const char *at = words_split (outside, words); *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " ");
        snprintf (word, sizeof word, "%.*s", (int) len, at);
        if (!words_have (languages, at, len) && !words_have (small_words, at, len) && !words_have (dropped, at, len) &&
            (at == words || !amount_currency_is (word, &amount)))
            used += (size_t) snprintf (key + used, WORDS_SIZE - used, "%s", word);
        at += len;
    }
}

static bool names_size (const char *text)
{
    return words_mention (heading_size_words, text) || values_is_measure (text) ||
           (heading_mentions_price (text) && words_mention ("s m l xl", text) && strchr (text, '/') == NULL);
}

static bool joins_price (const char *text)
{
    char key[WORDS_SIZE];
    /* Whether so many bytes of the key are only qualifiers, and whether they are qualifiers and one price. */
    bool without_price[WORDS_SIZE] = {true}, with_price[WORDS_SIZE] = {false};
    size_t len = strlen (words_key (text, key));
    for (size_t from = 0; from < len; from++)
        for (size_t to = from + 1; to <= len && (without_price[from] || with_price[from]); to++) {
            if (words_have (qualifiers, key + from, to - from)) {
                without_price[to] = without_price[to] || without_price[from];
                with_price[to] = with_price[to] || with_price[from];
            } else if (words_have (price_words, key + from, to - from) ||
                       words_have (rent_words, key + from, to - from)) {
                with_price[to] = with_price[to] || without_price[from];
            }
        }
    return with_price[len];
}

static struct heading read_loosely (const char *text)
{
    struct amount amount;
    uint64_t allergens;
    if (allergens_read (text, &allergens) && allergens != 0)
        return (struct heading){MEANING_ALLERGEN, HEADING_CLOSE};
    if (words_mention (heading_board_words, text))
        return (struct heading){MEANING_RATE_PLAN, HEADING_LOOSE};
    if (strchr (text, '%') != NULL && words_mention (tax_words, text) && !heading_mentions_price (text))
        return (struct heading){MEANING_VAT, HEADING_LOOSE};
    if (names_size (text) && !words_mention (quantity_words, text) && !words_mention (description_words, text))
        return (struct heading){MEANING_SIZE_PRICE, HEADING_LOOSE};
    if (words_mention (price_words, text) || amount_currency_is (text, &amount) || joins_price (text))
        return (struct heading){MEANING_PRICE, HEADING_LOOSE};
    bool section = words_mention (section_words, text), description = words_mention (description_words, text);
    if (section != description && !words_mention (attribute_words, text))
        return (struct heading){section ? MEANING_SECTION : MEANING_DESCRIPTION, HEADING_LOOSE};
    return (struct heading){MEANING_IGNORE, HEADING_UNKNOWN};
}

/* Whether it is a price with one of the stems, or only a stem, or a stem joined to a word for "price". */
static bool names_days (const char *text, bool is_price, const char *const *stems)
{
    char key[WORDS_SIZE];
    if (is_price)
        words_key (text, key);
    else
        reduce (text, subjects[HEADING_OFFERS], key);
    for (; *stems != NULL; stems++) {
        const char *found = strstr (key, *stems);
        if (found == NULL)
            continue;
        const char *rest = found + strlen (*stems);
        return is_price || (found == key && (*rest == '\0' || words_have (price_words, rest, strlen (rest))));
    }
    return false;
}

static struct heading read_days (const char *text, struct heading heading)
{
    bool is_price = heading.meaning == MEANING_PRICE;
    bool weekend = names_days (text, is_price, weekend_stems), weekday = names_days (text, is_price, weekday_stems);
    if (weekend == weekday)
        return heading;
    if (has_doubts (text) || words_mention (surcharge_words, text) || strpbrk (text, "%+") != NULL)
        return (struct heading){MEANING_PRICE, HEADING_DOUBTFUL};
    return (struct heading){weekend ? MEANING_WEEKEND_PRICE : MEANING_WEEKDAY_PRICE, HEADING_LOOSE};
}

struct heading heading_read (enum heading_table table, const char *text)
{
    char key[WORDS_SIZE];
    if (strlen (text) >= WORDS_SIZE / 2)
        return (struct heading){MEANING_IGNORE, HEADING_UNKNOWN};
    if (table == HEADING_OFFERS && strcmp (words_split (text, key), "price s") == 0 && strstr (text, "(s)") == NULL)
        return (struct heading){
            names_size (text) ? MEANING_SIZE_PRICE : MEANING_PRICE, HEADING_LOOSE}; /* not "prices" */
    struct heading heading = {look_up (table, strcmp (text, "#") == 0 ? "no" : words_key (text, key)), HEADING_EXACT};
    if (table == HEADING_OFFERS && heading.meaning == MEANING_OPEN_ROOM && strchr (text, '#') != NULL)
        heading.meaning = MEANING_ROOM;
    if (heading.meaning != MEANING_IGNORE)
        return heading;
    heading.fit = HEADING_CLOSE;
    reduce (text, "", key);
    heading.meaning = look_up (table, key);
    if (heading.meaning == MEANING_IGNORE) {
        reduce (text, subjects[table], key);
        heading.meaning = look_up (table, key);
    }
    if (heading.meaning == MEANING_PRICE && names_size (text + strcspn (text, "([")))
        heading = (struct heading){MEANING_SIZE_PRICE, HEADING_LOOSE};
    if (heading.meaning == MEANING_IGNORE && table == HEADING_OFFERS)
        heading = read_loosely (text);
    if (heading.meaning == MEANING_IGNORE)
        heading.fit = HEADING_UNKNOWN;
    if (heading.meaning == MEANING_PRICE && (has_doubts (text) || words_mention (week_words, text)))
        heading.fit = HEADING_DOUBTFUL;
    if (table == HEADING_OFFERS && (heading.meaning == MEANING_PRICE || heading.meaning == MEANING_IGNORE))
        return read_days (text, heading);
    return heading;
}

bool heading_is_of_dishes (const char *text)
{
    return words_mention (dish_words, text);
}

bool heading_is_of_rooms (const char *text)
{
    return words_mention (room_words, text);
}

bool heading_mentions_name (const char *text)
{
    return words_mention (name_words, text);
}

bool heading_mentions_price (const char *text)
{
    return words_mention (price_words, text);
}

bool heading_denies_price (const char *text)
{
    static const char *const stems[] = {"person", "adult", "child", "week", "month", "extra", "discount", "deposit",
        "tax", "cost", "calor", "kalor", "weight", "size", "sqm", "sqft", "year", "rating", "code", "phone"};
    char key[WORDS_SIZE];
    words_key (text, key);
    for (size_t i = 0; i < sizeof stems / sizeof *stems; i++)
        if (strstr (key, stems[i]) != NULL)
            return true;
    return has_doubts (text) || words_mention (quantity_words, text) || words_mention (surcharge_words, text) ||
           words_mention ("id sku plu ean no nr number g ml", text);
}

bool heading_is_id (const char *text)
{
    return words_match ("id code roomid idroom roomcode unitid codigo idhabitacion habitacionid idquarto idchambre "
                        "zimmerid idkamar kodekamar maphong",
        text);
}

bool heading_is_business_id (const char *text)
{
    return words_match ("hotelid idhotel hotelcode hotelno propertyid restaurantid idrestaurant idrestaurante "
                        "restauranteid restaurantcode restid branchid outletid storeid shopid vendorid",
        text);
}

bool heading_is_section_id (const char *text)
{
    char key[WORDS_SIZE];
    reduce (text, "id key code slug codigo cod fk", key);
    size_t len = strlen (key);
    if (len > 2 && strcmp (key + len - 2, "id") == 0)
        key[len - 2] = '\0';
    enum meaning meaning = look_up (HEADING_OFFERS, key);
    return meaning == MEANING_SECTION || meaning == MEANING_OPEN_TYPE;
}
