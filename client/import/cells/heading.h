/* What the heading of a column can mean, in the common European languages.
 *
 * Module: client/import/cells. Thread safety: no state. The values of a column are not looked at here.
 */
#ifndef MAITRE_IMPORT_HEADING_H
#define MAITRE_IMPORT_HEADING_H

enum heading_table { HEADING_OFFERS = 1, HEADING_BOOKINGS = 2 };

enum meaning {
    MEANING_IGNORE,
    MEANING_PROVIDER,
    MEANING_NAME,
    MEANING_DETAIL,
    MEANING_PRICE,
    MEANING_PRICE_MINOR,
    MEANING_PRICE_UNIT,
    MEANING_CURRENCY,
    MEANING_DESCRIPTION,
    MEANING_DESCRIPTION_PART,
    MEANING_UNITS,
    MEANING_PEOPLE,
    MEANING_ROOM,
    MEANING_AREA,
    MEANING_RATE_PLAN,
    MEANING_SECTION,
    MEANING_POSITION,
    MEANING_STOCK,
    MEANING_DAILY_STOCK,
    MEANING_ALLERGENS,
    MEANING_ALLERGEN,
    MEANING_OPTIONS,
    MEANING_SIZE,
    MEANING_SIZE_PRICE,
    MEANING_VAT,
    MEANING_FROM,
    MEANING_TO,
    MEANING_PRICES,
    MEANING_WEEKEND_PRICE,
    MEANING_WEEKDAY_PRICE,
    MEANING_AT_LEAST,
    MEANING_CANCEL_BEFORE,
    MEANING_CANCEL_FEE,
    MEANING_KIND,
    MEANING_BY,
    MEANING_STATE,
    MEANING_PAUSED,
    MEANING_OFFER,
    MEANING_GUEST,
    MEANING_FIRST_NAME,
    MEANING_NAME_PART,
    MEANING_BOOKER,
    MEANING_EMAIL,
    MEANING_TELEPHONE,
    MEANING_ARRIVAL,
    MEANING_TIME,
    MEANING_DEPARTURE,
    MEANING_LAST_NIGHT,
    MEANING_NIGHTS,
    MEANING_MINUTES,
    MEANING_ADULTS,
    MEANING_CHILDREN,
    MEANING_TOTAL,
    MEANING_NIGHTLY_PRICE,
    MEANING_PAID,
    MEANING_BALANCE,
    MEANING_PAYMENT_STATE,
    MEANING_ROW_TYPE,
    MEANING_REFERENCE,
    MEANING_NOTE,
    MEANINGS,
    /* Headings whose meaning depends on the other columns, on the values, or on an answer. */
    MEANING_OPEN_CAPACITY,
    MEANING_OPEN_NUMBER,
    MEANING_OPEN_QUANTITY,
    MEANING_OPEN_ROOM,
    MEANING_OPEN_TYPE,
    MEANING_OPEN_PRICE,
};

struct meaning_about {
    const char *name;  /* in options and JSON */
    const char *label; /* for people */
    unsigned tables;   /* a set of enum heading_table */
};

extern const struct meaning_about meanings[MEANINGS];

/* How well a heading fits; a higher one wins over a lower one. */
enum heading_fit {
    HEADING_UNKNOWN,
    HEADING_DOUBTFUL, /* "price per person": only a person can say that this is the price */
    HEADING_LOOSE,    /* it has the word among others */
    HEADING_CLOSE,    /* but for a language, a currency or a word such as "item" */
    HEADING_EXACT,
};

struct heading {
    enum meaning meaning;
    enum heading_fit fit;
};

struct heading heading_read (enum heading_table table, const char *text);

/* Whether the heading is about dishes, or about rooms. */
bool heading_is_of_dishes (const char *text);
bool heading_is_of_rooms (const char *text);
/* Whether it has a word for "name", or for "price", among others. */
bool heading_mentions_name (const char *text);
bool heading_mentions_price (const char *text);
/* Whether an unknown heading hints at other numbers than the price of one unit: "Calories", "priceperperson". */
bool heading_denies_price (const char *text);
/* Whether it is about what the business pays: "Cost price", "Harga modal". */
bool heading_is_of_costs (const char *text);
/* "hotel_id", "restaurant code" and the like. */
bool heading_is_business_id (const char *text);
/* "id", "room code" and the like. */
bool heading_is_id (const char *text);
/* "category_id", "group code" and the like. */
bool heading_is_section_id (const char *text);

#endif
