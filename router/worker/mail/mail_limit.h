/* Limits on mail. Nobody confirms an address, so a caller can name a stranger's: the worker counts mails by provider and
 * address, whoever booked, and by address alone. It also remembers what it last said about a booking, so that changes in
 * quick succession send one mail.
 *
 * Module: router/worker/mail. Thread safety: all functions lock. The memory is bounded, and is this process's alone: a worker that
 * takes over starts counting from zero.
 *
 * Invariants
 *   1. An address has one count for guests without an account and one for users, so guests cannot use up a user's mail.
 *   2. A count lasts MAIL_LIMIT_WINDOW_MS from its first mail. When the table is full, the lowest counts are forgotten first.
 *   3. Each purpose has a total of its own. No customer and no owner can use more than three quarters of it. Guest keys
 *      cost nothing, so all guests without an account are one customer.
 *   4. The counts of a provider, a customer and an owner have a reserve, which only a customer's first mails from each
 *      provider may use.
 */
#ifndef MAITRED_ROUTER_WORKER_MAIL_LIMIT_H
#define MAITRED_ROUTER_WORKER_MAIL_LIMIT_H

#include "router/worker/mail/mail.h"

#define MAIL_LIMIT_WINDOW_MS 86400000
#define MAIL_LIMIT_GUESTS 10 /* mails in a window, unless the provider sets mails_per_day */
#define MAIL_LIMIT_USERS 50
#define MAIL_LIMIT_NOTIFICATIONS 1000 /* to a business */
#define MAIL_LIMIT_CUSTOMER_TOTAL 200 /* from all providers together */
#define MAIL_LIMIT_BUSINESS_TOTAL 3000
#define MAIL_LIMIT_REGISTRATIONS 10
#define MAIL_LIMIT_RESETS 60      /* for all accounts together */
#define MAIL_LIMIT_UNCONFIRMED 20 /* that one account causes, to all addresses that it has not confirmed */
#define MAIL_LIMIT_FIRST 3        /* mails of one customer and provider that may use the reserves */

/* A notice to a confirmed address has a purpose of its own, so that a stranger's account cannot use up its total. */
enum mail_purpose {
    MAIL_FOR_CUSTOMER,
    MAIL_FOR_PROGRESS,
    MAIL_FOR_MESSAGE,
    MAIL_FOR_BUSINESS,
    MAIL_FOR_RESET,
    MAIL_FOR_REGISTRATION,
    MAIL_FOR_UNCONFIRMED,
    MAIL_FOR_CONFIRMED
};

/* The purpose of a provider's mail. Neither a conversation nor the progress of orders may use up the count for a
 * confirmation, a cancellation or a receipt. */
enum mail_purpose mail_limit_purpose (enum mail_news news);

/* What a mail is counted by. */
struct mail_charge {
    enum mail_purpose purpose;
    const char *to;
    struct maitre_id provider; /* zero for a reset link */
    struct maitre_id owner;    /* of the provider; zero if it has none */
    struct maitre_id customer; /* whose booking, order or account it is; ignored without an account */
    bool has_account;
    uint32_t mails_per_day; /* the provider's, 0 for the default */
};

struct mail_limit;

/* NULL: no memory. */
struct mail_limit *mail_limit_new (void);
void mail_limit_destroy (struct mail_limit **limit);

/* Counts the mail in each count that it belongs to. False, and nothing is counted, if one is used up. */
bool mail_limit_admit (struct mail_limit *limit, const struct mail_charge *mail, uint64_t time_ms);

/* Takes back the counts of a mail that was not sent. */
void mail_limit_withdraw (struct mail_limit *limit, const struct mail_charge *mail);

/* A single count: adds one mail, or returns false when the address has had its share. mails_per_day is the provider's, 0 for the default. */
bool mail_limit_take (
    struct mail_limit *limit, const char *address, bool has_account, uint32_t mails_per_day, uint64_t time_ms);

/* Takes back the count of a mail that will be tried again. */
void mail_limit_return (struct mail_limit *limit, const char *address, bool has_account);

/* True when the last mail that was noted about this booking described it as it is now. */
bool mail_limit_is_repeat (struct mail_limit *limit, const struct maitred_reservation *reservation);
void mail_limit_note (struct mail_limit *limit, const struct maitred_reservation *reservation);

#endif
