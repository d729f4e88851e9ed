/* The words of an e-mail about a booking or an order.
 *
 * Room: router/worker, pure. Ownership: what mail_text returns is the caller's.
 */
#ifndef MAITRED_ROUTER_WORKER_MAIL_H
#define MAITRED_ROUTER_WORKER_MAIL_H

#include <maitred.h>

#define MAIL_ITEMS_MAX 16

/* What a mail tells; the first byte of its task. */
enum mail_news {
    MAIL_NONE = 0,
    MAIL_BOOKED = 'b',
    MAIL_CHANGED = 'c',
    MAIL_CANCELLED = 'x',
    MAIL_DECLINED = 'd',
    MAIL_PLACE = 'p',
    MAIL_ORDER = 'o', /* a task has the order's version behind it, 32 bits: mail_order_news */
    MAIL_ACCEPTED = 'a',
    MAIL_ORDER_CHANGED = 'm',
    MAIL_NOT_ACCEPTED = 'n',
    MAIL_CALLED_OFF = 'v',
    MAIL_READY = 'r',
    MAIL_ON_ITS_WAY = 'w',
    MAIL_NOT_DELIVERED = 'f',
    MAIL_RECEIPT = 'q', /* a task has its number behind it, 32 bits */
    MAIL_CREDIT_NOTE = 'g',
};

struct mail_about {
    enum mail_news news;
    const char *from, *to; /* from: an address, or "Seaview <desk@example.com>" */
    const char *key;       /* the same for the same mail: its Message-ID */
    const char *language;  /* the reader's, as browsers say it: "de-CH"; NULL or one that is not known: English */
    const char *link;      /* to the booking or order; NULL: none */
    bool secret;           /* whoever has the link is the guest */
    uint64_t now_ms;
    const struct maitred_receipt *receipt;         /* or */
    const struct maitred_order *order;             /* or */
    const struct maitred_reservation *reservation; /* with the offers of its items */
    struct maitred_catalog_get_reply *offers[MAIL_ITEMS_MAX];
    size_t items_count;
    struct maitred_catalog_get_reply *provider;
};

/* The whole message, head and body; NULL: no memory. */
char *mail_text (const struct mail_about *about);

/* What its customer has to hear of the version of an order: nothing of what he did himself, or of what a later mail says. */
enum mail_news mail_order_news (const struct maitred_order *order, uint64_t version);

/* True for what may stand in a command of SMTP: one @, and nothing that would end the line or the address. */
bool mail_is_address (const char *text);

/* The address in "Seaview <desk@example.com>": static or in the text. */
const char *mail_address_of (const char *from);

/* ---- mail_words.c */

enum mail_word {
    MAIL_WORD_BOOKED, /* what has happened, behind the provider's name and a colon */
    MAIL_WORD_CHANGED,
    MAIL_WORD_CANCELLED,
    MAIL_WORD_DECLINED,
    MAIL_WORD_PLACE,
    MAIL_WORD_ORDER,
    MAIL_WORD_ACCEPTED,
    MAIL_WORD_ORDER_CHANGED,
    MAIL_WORD_NOT_ACCEPTED,
    MAIL_WORD_CALLED_OFF,
    MAIL_WORD_READY,
    MAIL_WORD_ON_ITS_WAY,
    MAIL_WORD_NOT_DELIVERED,
    MAIL_WORD_RECEIPT,
    MAIL_WORD_CREDIT_NOTE,
    MAIL_WORD_TAX_NUMBER,
    MAIL_WORD_PAID,
    MAIL_WORD_GIVEN_BACK,
    MAIL_WORD_IN_PART, /* of a line of a receipt */
    MAIL_WORD_TAX,     /* behind a rate in percent */
    MAIL_WORD_NIGHT,   /* before a date */
    MAIL_WORD_NIGHTS,
    MAIL_WORD_NUMBER,
    MAIL_WORD_TOTAL,
    MAIL_WORD_REFERENCE,
    MAIL_WORD_ORDER_NUMBER,
    MAIL_WORD_TABLE,
    MAIL_WORD_NAME,
    MAIL_WORD_KEPT_UNTIL, /* @ is the time */
    MAIL_WORD_READY_AT,   /* before a colon and the time */
    MAIL_WORD_WITH_YOU_AT,
    MAIL_WORD_LINK,
    MAIL_WORD_SECRET_LINK,
    MAIL_WORD_DATE,                           /* 1 weekday, 2 day, 3 month, 4 year */
    MAIL_WORD_SUNDAY,                         /* and the others behind it, short */
    MAIL_WORD_JANUARY = MAIL_WORD_SUNDAY + 7, /* the same */
    MAIL_WORDS = MAIL_WORD_JANUARY + 12,
};

const char *mail_word (const char *language, enum mail_word word);

#endif
