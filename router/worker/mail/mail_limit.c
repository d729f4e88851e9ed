#include "router/worker/mail/mail_limit.h"

#include <pthread.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define SETS 16384
#define WAYS 8
#define ADDRESS_BYTES_MAX 400 /* with the prefix that names the sender */
#define QUOTAS_MAX 5

struct count {
    uint64_t address; /* its hash */
    uint64_t until_ms;
    uint32_t mails;
};

struct mail_limit {
    pthread_mutex_t lock;
    uint8_t key[crypto_shorthash_KEYBYTES]; /* random, so that nobody can aim at a set */
    struct count counts[SETS][WAYS];
    uint64_t described[SETS * WAYS]; /* by booking; another booking may overwrite it, which costs one mail */
};

struct mail_limit *mail_limit_new (void)
{
    struct mail_limit *limit = calloc (1, sizeof *limit);
    if (limit == NULL || sodium_init () < 0 || pthread_mutex_init (&limit->lock, NULL) != 0) {
        free (limit);
        return NULL;
    }
    randombytes_buf (limit->key, sizeof limit->key);
    return limit;
}

void mail_limit_destroy (struct mail_limit **limit)
{
    if (*limit != NULL)
        pthread_mutex_destroy (&(*limit)->lock);
    free (*limit);
    *limit = NULL;
}

static uint64_t hash (const struct mail_limit *limit, const void *data, size_t len)
{
    uint64_t sum;
    crypto_shorthash ((uint8_t *) &sum, data, len, limit->key);
    return sum;
}

/* ---- mails to an address */

/* Spellings that usually reach the same mailbox count together: capitals, and before the "@" dots and a "+tag". */
static uint64_t hash_address (const struct mail_limit *limit, const char *address, bool has_account)
{
    char plain[ADDRESS_BYTES_MAX] = {has_account ? 'u' : 'g'};
    size_t len = 1;
    bool in_tag = false, in_domain = false;
    for (const char *c = address; *c != '\0' && len < sizeof plain; c++) {
        in_tag = *c == '+' || (in_tag && *c != '@');
        in_domain = in_domain || *c == '@';
        if (in_domain || (!in_tag && *c != '.'))
            plain[len++] = *c >= 'A' && *c <= 'Z' ? (char) (*c - 'A' + 'a') : *c;
    }
    return hash (limit, plain, len);
}

static struct count *find (struct mail_limit *limit, uint64_t address)
{
    struct count *set = limit->counts[address % SETS];
    for (size_t i = 0; i < WAYS; i++)
        if (set[i].address == address)
            return &set[i];
    return NULL;
}

static struct count *find_lowest (struct mail_limit *limit, uint64_t address, uint64_t time_ms)
{
    struct count *set = limit->counts[address % SETS], *lowest = set;
    for (size_t i = 0; i < WAYS; i++) {
        if (set[i].until_ms <= time_ms)
            return &set[i];
        if (set[i].mails < lowest->mails)
            lowest = &set[i];
    }
    return lowest;
}

bool mail_limit_take (
    struct mail_limit *limit, const char *address, bool has_account, uint32_t mails_per_day, uint64_t time_ms)
{
    uint64_t sum = hash_address (limit, address, has_account);
    uint32_t usual = has_account ? MAIL_LIMIT_USERS : MAIL_LIMIT_GUESTS;
    pthread_mutex_lock (&limit->lock);
    struct count *count = find (limit, sum);
    if (count == NULL || count->until_ms <= time_ms) {
        count = count != NULL ? count : find_lowest (limit, sum, time_ms);
        *count = (struct count){.address = sum, .until_ms = time_ms + MAIL_LIMIT_WINDOW_MS};
    }
    bool taken = count->mails < (mails_per_day != 0 ? mails_per_day : usual);
    count->mails += taken;
    pthread_mutex_unlock (&limit->lock);
    return taken;
}

void mail_limit_return (struct mail_limit *limit, const char *address, bool has_account)
{
    uint64_t sum = hash_address (limit, address, has_account);
    pthread_mutex_lock (&limit->lock);
    struct count *count = find (limit, sum);
    if (count != NULL && count->mails > 0)
        count->mails--;
    pthread_mutex_unlock (&limit->lock);
}

/* ---- a mail's counts */

enum mail_purpose mail_limit_purpose (enum mail_news news)
{
    if (news == MAIL_ACCEPTED || news == MAIL_READY || news == MAIL_ON_ITS_WAY)
        return MAIL_FOR_PROGRESS;
    return mail_is_notification (news) ? MAIL_FOR_BUSINESS
           : news == MAIL_MESSAGE      ? MAIL_FOR_MESSAGE
                                       : MAIL_FOR_CUSTOMER;
}

struct quota {
    char name[ADDRESS_BYTES_MAX];
    uint32_t mails, reserve;
};

static struct quota quota_of (const struct mail_charge *mail, const char *scope, const struct maitre_id *business,
    const struct maitre_id *customer, uint32_t mails, uint32_t reserve)
{
    struct quota quota = {.mails = mails, .reserve = reserve};
    char first[MAITRE_ID_TEXT_SIZE] = "", second[MAITRE_ID_TEXT_SIZE] = "";
    if (business != NULL)
        maitre_id_format (business, first);
    if (customer != NULL)
        maitre_id_format (customer, second);
    snprintf (quota.name, sizeof quota.name, "%d:%s:%s:%s:%s", (int) mail->purpose, scope, first, second, mail->to);
    return quota;
}

/* Returns their number. The first one is that of the customer at the provider. */
static size_t list_quotas (const struct mail_charge *mail, struct quota quotas[QUOTAS_MAX])
{
    if (mail->purpose >= MAIL_FOR_RESET) { /* about an account */
        quotas[0] = quota_of (mail, "all", NULL, NULL,
            mail->purpose == MAIL_FOR_REGISTRATION ? MAIL_LIMIT_REGISTRATIONS : MAIL_LIMIT_RESETS, 0);
        if (mail->purpose != MAIL_FOR_UNCONFIRMED || maitre_id_is_zero (&mail->customer))
            return 1;
        const struct mail_charge to_anybody = {.purpose = mail->purpose, .to = ""};
        quotas[1] = quota_of (&to_anybody, "sender", NULL, &mail->customer, MAIL_LIMIT_UNCONFIRMED, 0);
        return 2;
    }
    const struct maitre_id *customer = mail->has_account ? &mail->customer : NULL;
    const struct maitre_id *owner = maitre_id_is_zero (&mail->owner) ? &mail->provider : &mail->owner;
    bool notifies = mail->purpose == MAIL_FOR_BUSINESS;
    uint32_t usual = mail->has_account ? MAIL_LIMIT_USERS : MAIL_LIMIT_GUESTS;
    uint32_t own = notifies ? MAIL_LIMIT_NOTIFICATIONS : mail->mails_per_day != 0 ? mail->mails_per_day : usual;
    uint32_t total = notifies ? MAIL_LIMIT_BUSINESS_TOTAL : MAIL_LIMIT_CUSTOMER_TOTAL;
    quotas[0] = quota_of (mail, "pair", &mail->provider, customer, own, 0);
    quotas[1] = quota_of (mail, mail->has_account ? "users" : "guests", &mail->provider, NULL, own, (own + 4) / 5);
    if (!notifies && own > MAIL_LIMIT_USERS)
        return 2; /* what an operator has granted does not come out of the other providers' total */
    quotas[2] = quota_of (mail, "customer", NULL, customer, total / 2, total / 4);
    quotas[3] = quota_of (mail, "owner", owner, NULL, total / 2, total / 4);
    quotas[4] = quota_of (mail, "all", NULL, NULL, total, 0);
    return QUOTAS_MAX;
}

static void return_quotas (struct mail_limit *limit, const struct quota *quotas, size_t count)
{
    for (size_t i = 0; i < count; i++)
        mail_limit_return (limit, quotas[i].name, false);
}

bool mail_limit_admit (struct mail_limit *limit, const struct mail_charge *mail, uint64_t time_ms)
{
    struct quota quotas[QUOTAS_MAX];
    size_t count = list_quotas (mail, quotas);
    uint32_t first_mails = quotas[0].mails < MAIL_LIMIT_FIRST ? quotas[0].mails : MAIL_LIMIT_FIRST;
    bool is_first = mail_limit_take (limit, quotas[0].name, false, first_mails, time_ms);
    for (size_t i = is_first ? 1 : 0; i < count; i++) {
        uint32_t mails = quotas[i].mails + (is_first ? quotas[i].reserve : 0);
        if (!mail_limit_take (limit, quotas[i].name, false, mails, time_ms)) {
            return_quotas (limit, quotas, i);
            return false;
        }
    }
    return true;
}

void mail_limit_withdraw (struct mail_limit *limit, const struct mail_charge *mail)
{
    struct quota quotas[QUOTAS_MAX];
    return_quotas (limit, quotas, list_quotas (mail, quotas));
}

/* ---- what was said about a booking */

static uint64_t hash_booking (const struct mail_limit *limit, const struct maitred_reservation *reservation)
{
    const uint64_t head[] = {hash (limit, &reservation->reservation, sizeof reservation->reservation),
        reservation->state, reservation->stage, reservation->total_minor, reservation->fee_minor};
    uint64_t sum = hash (limit, head, sizeof head);
    if (reservation->contact != NULL && reservation->contact->email != NULL)
        sum += hash (limit, reservation->contact->email, strlen (reservation->contact->email));
    for (size_t i = 0; i < reservation->items_count; i++) { /* in any order; an absent number is 1 */
        const struct maitred_reserve_item *item = &reservation->items[i];
        const uint64_t line[] = {hash (limit, &item->offer, sizeof item->offer), item->first,
            item->count != 0 ? item->count : 1, item->quantity != 0 ? item->quantity : 1, item->people};
        sum += hash (limit, line, sizeof line);
    }
    for (size_t i = 0; i < reservation->lines_count; i++) /* another rate plan or extra may cost the same */
        sum += hash (limit, reservation->lines[i].name, strlen (reservation->lines[i].name));
    return sum;
}

static uint64_t *find_described (struct mail_limit *limit, const struct maitred_reservation *reservation)
{
    size_t slots = sizeof limit->described / sizeof *limit->described;
    return &limit->described[hash (limit, &reservation->reservation, sizeof reservation->reservation) % slots];
}

bool mail_limit_is_repeat (struct mail_limit *limit, const struct maitred_reservation *reservation)
{
    pthread_mutex_lock (&limit->lock);
    bool same = *find_described (limit, reservation) == hash_booking (limit, reservation);
    pthread_mutex_unlock (&limit->lock);
    return same;
}

void mail_limit_note (struct mail_limit *limit, const struct maitred_reservation *reservation)
{
    pthread_mutex_lock (&limit->lock);
    *find_described (limit, reservation) = hash_booking (limit, reservation);
    pthread_mutex_unlock (&limit->lock);
}
