/* What mails say, and their form.
 *
 * Module: router/worker/mail. It calls neither the cluster nor a server. Thread safety: no shared state.
 * Ownership: a text that a function returns as `char *` is the caller's, and NULL means that there is no memory.
 */
#ifndef MAITRED_ROUTER_WORKER_MAIL_MAIL_H
#define MAITRED_ROUTER_WORKER_MAIL_MAIL_H

#include <maitred.h>
#include <stdio.h>

#include "schemas/runtime/reference.h"

#define MAIL_ITEMS_MAX 16
#define MAIL_ADDRESS_SIZE 255
#define MAIL_TASK_BYTES 5 /* of a task's data: its news, and a number of 32 bits */

/* What a mail tells; the first byte of its task. */
enum mail_news {
    MAIL_NONE = 0,
    MAIL_BOOKED = 'b',
    MAIL_CHANGED = 'c',
    MAIL_NEW_UNIT = 'k', /* only in a task: MAIL_BOOKED with has_new_unit */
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
    MAIL_REFUND_RECEIPT = 'g',
    MAIL_MISTAKE = 'i', /* a receipt is taken back */
    MAIL_INVOICE = 'I', /* node/services/billing/pay_calls/invoice_manage.c makes this task */
    MAIL_REQUESTED = 'e',
    MAIL_UNANSWERED = 'u',
    MAIL_APPROVED = 'h', /* the request has become a hold */
    MAIL_REMINDER = 'R',
    MAIL_RESET = 'P',   /* node/services/accounts/auth/auth_forgot.c makes this task */
    MAIL_CONFIRM = 'V', /* auth_mail.c beside it makes these eleven */
    MAIL_INVITATION = 'J',
    MAIL_REGISTER = '1',
    MAIL_ADDRESS = '2',
    MAIL_LISTED = '3',
    MAIL_NOT_LISTED = '4',
    MAIL_IDENTITY = '5',
    MAIL_LOCKED = '6',
    MAIL_DELETED = '7',
    MAIL_PASSWORD = 'W',
    MAIL_FACTOR = 'T',
    MAIL_CONFLICTS = 'K',     /* to the business; node/services/inventory/portal/portal_sync.c makes this task */
    MAIL_FEED_FAILING = 'F',  /* the same */
    MAIL_REFUND_FAILED = 'U', /* these two go to the business, and are about a payment */
    MAIL_DISPUTED = 'D',
    MAIL_NOT_REFUNDED = 'y',  /* the guest's side of MAIL_REFUND_FAILED */
    MAIL_DIGEST = 'G',        /* to the business; node/services/messaging/inbox/inbox_mail.c makes these two tasks */
    MAIL_MESSAGE = 'M',       /* to a guest */
    MAIL_MISSED = '!',        /* no mail, but a dead task that reports missed events */
    MAIL_NOTIFY_BOOKED = 'B', /* these seven go to the business */
    MAIL_NOTIFY_REQUESTED = 'E',
    MAIL_NOTIFY_CHANGED = 'C',
    MAIL_NOTIFY_CANCELLED = 'X',
    MAIL_NOTIFY_WITHDRAWN = 'L', /* these three report what another business of a joint booking did */
    MAIL_NOTIFY_DECLINED = 'N',
    MAIL_NOTIFY_JOINED = 'A',
};

/* Something needs the business's attention, so the provider's `notify` does not apply. */
static inline bool mail_is_alert (enum mail_news news)
{
    return news == MAIL_CONFLICTS || news == MAIL_FEED_FAILING || news == MAIL_REFUND_FAILED || news == MAIL_DISPUTED;
}

static inline bool mail_is_notification (enum mail_news news)
{
    return mail_is_alert (news) || news == MAIL_DIGEST || news == MAIL_NOTIFY_BOOKED || news == MAIL_NOTIFY_REQUESTED ||
           news == MAIL_NOTIFY_CHANGED || news == MAIL_NOTIFY_CANCELLED || news == MAIL_NOTIFY_WITHDRAWN ||
           news == MAIL_NOTIFY_DECLINED || news == MAIL_NOTIFY_JOINED;
}

static inline bool mail_is_account_link (enum mail_news news)
{
    return news == MAIL_RESET || news == MAIL_CONFIRM || news == MAIL_INVITATION || news == MAIL_REGISTER;
}

static inline bool mail_is_about_account (enum mail_news news)
{
    return mail_is_account_link (news) || news == MAIL_PASSWORD || news == MAIL_FACTOR || news == MAIL_ADDRESS ||
           news == MAIL_LISTED || news == MAIL_NOT_LISTED || news == MAIL_IDENTITY || news == MAIL_LOCKED ||
           news == MAIL_DELETED;
}

/* MAIL_NONE for a task of another kind. */
static inline enum mail_news mail_task_news (const struct maitred_task *task)
{
    if (task->kind != MAITRED_TASK_KIND_MAIL)
        return MAIL_NONE;
    return task->data.len > 0 ? *(const uint8_t *) task->data.data : MAIL_BOOKED;
}

/* Its task has the address of somebody without an account, so it is not kept among the dead tasks. */
static inline bool mail_is_dropped_on_failure (enum mail_news news)
{
    return news == MAIL_REGISTER || news == MAIL_DELETED;
}

struct mail_sender {
    char name[200], address[MAIL_ADDRESS_SIZE];
};

/* An item that the booking no longer has. */
struct mail_removed {
    struct maitred_reserve_item item; /* only its offer and its numbers */
    struct maitred_catalog_get_reply *offer;
};

/* The arrays go by position in the reservation's `providers`, `answers` and `withdrawn`. Any entry may be NULL. */
struct mail_joint {
    struct maitred_catalog_get_reply *partners[MAIL_ITEMS_MAX], *answered[MAIL_ITEMS_MAX], *withdrawn[MAIL_ITEMS_MAX];
    struct maitred_avail_search_reply *available; /* in place of what was withdrawn; may be NULL */
    struct maitred_catalog_get_reply *joined;     /* the business that a move has added */
    bool would_join;                              /* the request adds its business to a booking */
    bool hides_amounts;                           /* from a desk, because they may include those of another business */
};

struct invoice;

struct mail_about {
    enum mail_news news;
    const struct mail_sender *from;
    const char *to, *reply_to; /* as mail_address_read returns them; reply_to may be NULL or empty */
    const char *key;           /* the same for the same mail: its Message-ID */
    const char *language;      /* the reader's, as browsers say it: "de-CH"; NULL or one that is not known: English */
    const char *link;          /* to the booking or order; NULL: none */
    bool secret;               /* whoever has the link is the guest */
    bool has_new_unit;         /* a closure has moved the guest from the court that they chose */
    uint64_t now_ms;
    uint64_t amount_minor;                   /* that a cancellation refunds, or that an alert is about */
    const struct invoice *invoice;           /* or */
    const struct maitred_inbox_reply *inbox; /* or */
    const struct maitred_calendar *calendar; /* or */
    const struct maitred_calendar_conflicts_reply *conflicts; /* or */
    const struct maitred_receipt *receipt;                    /* or; in an alert, the last one of its payment */
    const struct maitred_order *order;                        /* or */
    const struct maitred_reservation *reservation;            /* with the offers of its items */
    struct maitred_catalog_get_reply *offers[MAIL_ITEMS_MAX];
    struct maitred_catalog_get_reply *others[MAIL_ITEMS_MAX]; /* an item's provider; NULL: `provider` */
    size_t items_count;
    struct mail_removed removed[MAIL_ITEMS_MAX]; /* what stood behind the last item; the highest position first */
    size_t removed_count;
    const struct maitred_provider_answer *withdrawal; /* the answer that caused this mail, or NULL */
    struct mail_joint joint;
    struct maitred_catalog_get_reply *provider; /* NULL in a mail about an account, which has the next two */
    const char *login;
    uint64_t link_ttl_ms;
    const char *issuer;                           /* of an identity that outlasts a new password, or NULL */
    const char *applied_for, *operator_answer;    /* of an application, or NULL */
    bool registered;                              /* the address that asks to register has an account */
    bool to_group;                                /* an invitation is to a customer group, and not to the staff */
    const char *imprint, *legal_link, *logo_link; /* of the business; each may be NULL */
    char replaces[REFERENCE_LEN + 1];             /* the booking for which it asks for other dates; empty: none */
    /* The next date of a series that the same call changed. It has its news, reservation and offers, and borrows `provider`. */
    struct mail_about *next_date;
    struct maitred_reserve_get_reply *date_reply; /* in a series, the memory of `reservation` */
};

/* Whether the arrays above can describe the booking. A newer cluster may send longer lists. */
static inline bool mail_fits (const struct maitred_reservation *reservation)
{
    return reservation->items_count <= MAIL_ITEMS_MAX && reservation->providers_count <= MAIL_ITEMS_MAX &&
           reservation->answers_count <= MAIL_ITEMS_MAX && reservation->withdrawn_count <= MAIL_ITEMS_MAX;
}

static inline const struct maitred_provider *mail_item_provider (const struct mail_about *about, size_t i)
{
    return (about->others[i] != NULL ? about->others[i] : about->provider)->provider;
}

/* A business learns only of its own items, and reminds only of them. */
static inline bool mail_shows_item (const struct mail_about *about, size_t i)
{
    return about->others[i] == NULL || !(mail_is_notification (about->news) || about->news == MAIL_REMINDER);
}

static inline bool mail_shows_several_providers (const struct mail_about *about)
{
    for (size_t i = 0; i < about->items_count; i++)
        if (about->others[i] != NULL && mail_shows_item (about, i))
            return true;
    return false;
}

/* One business has withdrawn, and others remain. */
static inline bool mail_is_withdrawal (const struct mail_about *about)
{
    return about->withdrawal != NULL && about->news != MAIL_CANCELLED;
}

/* The whole message with its headers (mail_mime.c). */
char *mail_text (const struct mail_about *about);

/* ---- its parts: mail_text.c, mail_html.c, mail_calendar.c */

struct mail_body {
    char subject[400];
    char *text;
    size_t rest_at, link_at, legal_at; /* in the text: what follows the heading, and the links that it has */
};

/* False: no memory. Otherwise the caller frees body->text. */
bool mail_body_write (const struct mail_about *about, struct mail_body *body);
char *mail_html (const struct mail_about *about, const struct mail_body *body);
/* Empty if the mail has no attachment. */
char *mail_calendar (const struct mail_about *about);

/* Copies a text, with spaces in place of its control characters. */
void mail_one_line (const char *text, char *out, size_t size);
/* Closes a stream of open_memstream, and returns its text. */
char *mail_stream_close (FILE *stream, char **text);

/* A time as the zone's clocks show it; NULL is UTC. */
int64_t mail_local_s (const struct maitred_time_zone *zone, int64_t time);

/* Continues the line of a stay's departure with a line for each of its times of check-in and check-out. */
void mail_write_stay_times (FILE *out, const struct mail_about *about, const struct maitred_provider *provider);
/* Writes "Double, 2 nights" or "Soup x 2". */
void mail_write_receipt_line (FILE *out, const char *language, const struct maitred_receipt_line *line);
/* "Until Friday, 00:00" is often read as Friday night, so midnight is written as the minute before, as on the site. */
uint64_t mail_shown_end_ms (const struct mail_about *about, uint64_t ends_ms);
/* The hours with which an item by the day was sold, or NULL for the whole day. */
const struct maitred_opening_period *mail_item_hours (const struct mail_about *about, size_t i);

/* ---- mail_answers.c */

/* True if a business has approved the request at another price. */
bool mail_answers_have_offer (const struct maitred_reservation *reservation);
/* True if the business that reads the mail has to approve or decline the request. */
bool mail_answers_is_asked (const struct mail_about *about);
/* The price of the reader's own items. */
uint64_t mail_answers_own_total (const struct mail_about *about);
/* Writes what a request means for the booking that it is to change. */
void mail_answers_write_change (FILE *out, const struct mail_about *about);
/* Writes the answers, which precede the items. */
void mail_answers_write (FILE *out, const struct mail_about *about);
/* Writes a desk's partners in the booking, or the businesses that a customer could book instead. */
void mail_answers_write_others (FILE *out, const struct mail_about *about);

/* ---- mail_waiting.c */

/* Writes a digest, or the notice of a message, up to its link. */
void mail_waiting_write (FILE *out, const struct mail_about *about);

/* ---- mail_news.c */

/* For the list of tasks. */
const char *mail_news_name (enum mail_news news);

/* What the guest is told of a reservation's event. */
enum mail_news mail_reservation_news (const struct maitred_feed_event *event);

/* False if the reservation has changed since, so that a later mail says what is true. */
bool mail_is_current (enum mail_news news, const struct maitred_reservation *reservation);
/* Before cluster version 3, an event does not say that the request was approved, or the cancellation taken back. */
bool mail_was_approved (const struct maitred_reservation *reservation);
/* A business learns of requests, of withdrawals, and of what customers do themselves. */
bool mail_business_wants (const struct maitred_task *task, const struct mail_about *about);
/* 0 if the refund has been settled, or the dispute won, since the event. */
uint64_t mail_alert_amount (const struct maitred_payment *payment, enum mail_news news);
/* Whether the item is a table whose name, such as "Table for 4", would misstate the size of the party. */
bool mail_hides_table_name (const struct mail_about *about, size_t i);

/* What its customer is told of a version of an order: nothing of what they did themselves, or of what a later mail says. */
enum mail_news mail_order_news (const struct maitred_order *order, uint64_t version);
bool mail_order_is_delivered (const struct maitred_order *order);

/* ---- mail_address.c */

/* True for what may stand as it is in a header and in a command of SMTP. */
bool mail_is_address (const char *text);

/* Trims the address and writes its domain in punycode. Returns NULL, or what is wrong with it: "is not ...". */
const char *mail_address_read (const char *text, char out[MAIL_ADDRESS_SIZE]);

/* The same for "Seaview <desk@example.com>", or an address alone. */
const char *mail_sender_read (const char *text, struct mail_sender *sender);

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
    MAIL_WORD_REFUND_RECEIPT,
    MAIL_WORD_MISTAKE,
    MAIL_WORD_NOT_PAID,
    MAIL_WORD_FOR_INVOICE,
    MAIL_WORD_TAX_NUMBER,
    MAIL_WORD_PAID,
    MAIL_WORD_GIVEN_BACK,
    MAIL_WORD_IN_PART, /* of a line of a receipt */
    MAIL_WORD_TAX,     /* behind a rate in percent */
    MAIL_WORD_NIGHT,   /* before a date */
    MAIL_WORD_NIGHTS,
    MAIL_WORD_NUMBER,
    MAIL_WORD_TOTAL,
    MAIL_WORD_DEPARTURE,
    MAIL_WORD_CHECK_IN, /* before a time of day */
    MAIL_WORD_CHECK_OUT,
    MAIL_WORD_ONE_NIGHT, /* after a number: each receipt_period in their order, singular and plural */
    MAIL_WORD_MANY_NIGHTS,
    MAIL_WORD_ONE_DAY,
    MAIL_WORD_MANY_DAYS,
    MAIL_WORD_ONE_HOUR,
    MAIL_WORD_MANY_HOURS,
    MAIL_WORD_DISCOUNT,
    MAIL_WORD_DELIVERY,
    MAIL_WORD_TIP,
    MAIL_WORD_REFERENCE,
    MAIL_WORD_ORDER_NUMBER,
    MAIL_WORD_TABLE,
    MAIL_WORD_NAME,
    MAIL_WORD_KEPT_UNTIL, /* @ is the time */
    MAIL_WORD_READY_AT,   /* before a colon and the time */
    MAIL_WORD_WITH_YOU_AT,
    MAIL_WORD_LINK,
    MAIL_WORD_SECRET_LINK,
    MAIL_WORD_REQUESTED,
    MAIL_WORD_UNANSWERED,
    MAIL_WORD_REMINDER,
    MAIL_WORD_NOTIFY_BOOKED,
    MAIL_WORD_NOTIFY_REQUESTED,
    MAIL_WORD_NOTIFY_CHANGED,
    MAIL_WORD_NOTIFY_CANCELLED,
    MAIL_WORD_NOT_BOOKED_YET, /* @ is the time */
    MAIL_WORD_ANSWER_BY,      /* @ is the time */
    MAIL_WORD_FREE_UNTIL,     /* @ is the time */
    MAIL_WORD_ITEMS_MOVED,
    MAIL_WORD_NEW_UNIT,
    MAIL_WORD_APPROVED,
    MAIL_WORD_PAY_BY,  /* @ is the time */
    MAIL_WORD_MOVE_BY, /* @ is the time */
    MAIL_WORD_DEPOSIT,
    MAIL_WORD_REPLACES,
    MAIL_WORD_SERIES_DATES,
    MAIL_WORD_CLOSED,
    MAIL_WORD_VENUE,
    MAIL_WORD_START_TIME,
    MAIL_WORD_GUESTS,
    MAIL_WORD_FEE,
    MAIL_WORD_DUE,
    MAIL_WORD_TELEPHONE,
    MAIL_WORD_BOOKING_BUTTON,
    MAIL_WORD_ORDER_BUTTON,
    MAIL_WORD_CONFLICTS,
    MAIL_WORD_CONFLICT_NOT_BOOKED, /* and the other kinds of conflict, in their order */
    MAIL_WORD_CONFLICT_NOT_MOVED,
    MAIL_WORD_CONFLICT_NOT_CANCELLED,
    MAIL_WORD_CONFLICT_CANCELLED_HERE,
    MAIL_WORD_CONFLICT_OVERLAPS,
    MAIL_WORD_CONFLICTS_MORE, /* before a colon and a number */
    MAIL_WORD_CONFLICTS_BUTTON,
    MAIL_WORD_DIGEST,
    MAIL_WORD_DIGEST_ORDERS,
    MAIL_WORD_DIGEST_REQUESTS,
    MAIL_WORD_DIGEST_MESSAGES,
    MAIL_WORD_DIGEST_REFUNDS,
    MAIL_WORD_DIGEST_CONFLICTS,
    MAIL_WORD_DIGEST_MORE,
    MAIL_WORD_DIGEST_BUTTON,
    MAIL_WORD_NEW_MESSAGE,
    MAIL_WORD_NEW_MESSAGE_LINK,
    MAIL_WORD_NEW_MESSAGE_BUTTON,
    MAIL_WORD_FEED_FAILING,
    MAIL_WORD_FEED_FAILING_SINCE, /* @ is the time */
    MAIL_WORD_CALENDARS_BUTTON,
    MAIL_WORD_REFUND_FAILED,
    MAIL_WORD_REFUND_FAILED_ADVICE,
    MAIL_WORD_NOT_REFUNDED_ADVICE,
    MAIL_WORD_DISPUTED,
    MAIL_WORD_DISPUTED_ADVICE,
    MAIL_WORD_AMOUNT,
    MAIL_WORD_CANCELLED_PRICE,
    MAIL_WORD_NO_SHOW,
    MAIL_WORD_REFUND,
    MAIL_WORD_WITHDRAWN,
    MAIL_WORD_OFFERED,
    MAIL_WORD_APPROVED_BY,
    MAIL_WORD_OFFERED_BY,
    MAIL_WORD_DECLINED_BY,
    MAIL_WORD_CANCELLED_BY,
    MAIL_WORD_REASON,
    MAIL_WORD_MESSAGE,
    MAIL_WORD_ASKED_PRICE,
    MAIL_WORD_NEW_PRICE,
    MAIL_WORD_ACCEPT_BY, /* @ is the time */
    MAIL_WORD_NO_LONGER_BOOKED,
    MAIL_WORD_REMAINS,
    MAIL_WORD_AVAILABLE,
    MAIL_WORD_JOINT_WITH,
    MAIL_WORD_NOTIFY_WITHDRAWN,
    MAIL_WORD_NOTIFY_DECLINED,
    MAIL_WORD_WITHDRAWN_BY,
    MAIL_WORD_SHARE_REMAINS,
    MAIL_WORD_OTHERS_ANSWER_BY, /* @ is the time */
    MAIL_WORD_NOTIFY_JOINED,
    MAIL_WORD_JOINED_BY,
    MAIL_WORD_WOULD_JOIN,
    MAIL_WORD_DEPOSIT_AFTER_JOINING,
    MAIL_WORD_WAIVED_BY,
    MAIL_WORD_DATES_DIFFER,
    MAIL_WORD_CHANGE_FEES,
    MAIL_WORD_VIEW_LINK,
    MAIL_WORD_RESET,
    MAIL_WORD_CONFIRM,
    MAIL_WORD_CONFIRM_TEXT,
    MAIL_WORD_REGISTER,
    MAIL_WORD_REGISTER_TEXT,
    MAIL_WORD_REGISTERED,
    MAIL_WORD_REGISTERED_TEXT,
    MAIL_WORD_NEW_ADDRESS,
    MAIL_WORD_LISTED,
    MAIL_WORD_LISTED_TEXT,
    MAIL_WORD_NOT_LISTED,
    MAIL_WORD_NOT_LISTED_TEXT,
    MAIL_WORD_APPLIED_FOR,
    MAIL_WORD_OPERATOR_ANSWER,
    MAIL_WORD_INVITATION,
    MAIL_WORD_INVITATION_TEXT,
    MAIL_WORD_MEMBERSHIP,
    MAIL_WORD_MEMBERSHIP_TEXT,
    MAIL_WORD_PASSWORD,
    MAIL_WORD_FACTOR,
    MAIL_WORD_NEW_IDENTITY,
    MAIL_WORD_LOCKED,
    MAIL_WORD_LOCKED_TEXT,
    MAIL_WORD_DELETED,
    MAIL_WORD_NOT_YOU,
    MAIL_WORD_IDENTITY,
    MAIL_WORD_LEGAL,
    MAIL_WORD_RESET_ACCOUNT,
    MAIL_WORD_RESET_LINK, /* @ is a number */
    MAIL_WORD_RESET_BUTTON,
    MAIL_WORD_RESET_IGNORE,
    MAIL_WORD_LANGUAGE,                       /* its tag */
    MAIL_WORD_DATE,                           /* 1 weekday, 2 day, 3 month, 4 year */
    MAIL_WORD_SUNDAY,                         /* and the others behind it, short */
    MAIL_WORD_JANUARY = MAIL_WORD_SUNDAY + 7, /* the same */
    MAIL_WORDS = MAIL_WORD_JANUARY + 12,
};

extern const char *const mail_words_en[MAIL_WORDS];
extern const char *const mail_words_de[MAIL_WORDS];
extern const char *const mail_words_fr[MAIL_WORDS];
extern const char *const mail_words_es[MAIL_WORDS];

const char *mail_word (const char *language, enum mail_word word);
enum mail_word mail_subject (const struct mail_about *about);
/* What a mail about an account says below its subject. */
enum mail_word mail_account_text (const struct mail_about *about);
/* The businesses that the subject names. `about` must have a provider. */
void mail_subject_names (const struct mail_about *about, char *out, size_t size);

#endif
