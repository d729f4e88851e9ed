/* What bookings and orders need of an offer, packed so that no booking decodes the offer's texts.
 *
 * Room: node/services/inventory/stock, pure; internal to the services. Ownership: plain values. Thread safety: none.
 *
 * Invariants
 *   1. The head of an offer is a function of its stored offer record (offer_head_make); the catalogue writes both in one
 *      command.
 */
#ifndef MAITRED_NODE_SERVICES_STOCK_OFFER_H
#define MAITRED_NODE_SERVICES_STOCK_OFFER_H

#include <stdint.h>

#include "node/services/base/service_call.h"

#define OFFER_HEAD_BYTES 120
#define OFFER_HOLD_TTL_MS_DEFAULT 600000
#define OFFER_ANSWER_TTL_MS_DEFAULT 86400000
#define OFFER_HOLD_TTL_MS_MAX 86400000 /* of a hold on an offer whose policy does not say */

/* Optional parts of an offer. A booking loads a part only if its bit is set. The bits are stored, so they keep their meaning. */
enum offer_feature {
    OFFER_HAS_UNITS = 1 << 0, /* named rooms or tables */

    OFFER_HAS_USE = 1 << 1,         /* resources, buffers or sessions */
    OFFER_STARTS_15_LATER = 1 << 2, /* these two add up to the offer's start_minute */
    OFFER_STARTS_30_LATER = 1 << 3,

    OFFER_HAS_PRICING = 1 << 4,   /* rate plans, prices by occupancy or extras */
    OFFER_IS_RELABELLED = 1 << 5, /* its name or tax rate has changed, so its reservations store their lines */

    OFFER_HAS_GROUPS = 1 << 6,       /* rules or rate plans for customer groups */
    OFFER_HAS_RESTRICTIONS = 1 << 7, /* restrictions, or prices by date */
    OFFER_HAS_TERMS = 1 << 8,        /* it or a rate plan has a deposit, cancellation steps or a no-show fee */

    OFFER_LIMITS_BOOKINGS = 1 << 9,   /* one of its group rules has max_bookings */
    OFFER_HAS_DAILY_STOCK = 1 << 10,  /* a dish whose stock starts again every day */
    OFFER_HAS_SOLD_OUT_DAY = 1 << 11, /* a dish that is, or was, sold out for a day */

    OFFER_HAS_LOOSE_QUOTA = 1 << 12, /* taken_loose.c */
    OFFER_IS_ARCHIVED = 1 << 13,     /* no longer sold or listed */

    OFFER_FOLLOWS_HOURS = 1 << 14, /* policy.opening_hours is true */
    OFFER_IGNORES_HOURS = 1 << 15, /* it is false */

    OFFER_HAS_CLAIMS = 1 << 16, /* claim.h */
};

struct offer_head {
    struct id offer;
    struct id provider;
    struct id quota; /* zero: none */
    uint8_t state;
    uint8_t kind;
    uint8_t bucket_kind;
    bool approval;
    uint8_t currency[3];
    uint32_t first, last; /* buckets, inclusive */
    uint32_t capacity;    /* default of every bucket */
    uint32_t overbooking;
    uint32_t customer_limit; /* 0: none */
    uint32_t cancel_window_buckets;
    uint64_t cancel_window_ms;
    uint64_t cancel_fee_minor;
    uint64_t hold_ttl_ms;   /* 0: the policy does not say */
    uint64_t answer_ttl_ms; /* 0: the same */
    uint64_t price_minor;   /* on days without one of their own */
    uint16_t least_buckets; /* that a customer books in a row; 0: any */
    bool has_prices;        /* for some days: price.h */
    bool guests;            /* may book without an account */
    uint8_t cancel_hour;    /* 0: the window begins at midnight */
    uint8_t slot_minutes;   /* 0: its slots have no place in time */
    uint16_t people;        /* for whom a unit is; 0: nobody counts them */
    uint16_t sale_days;     /* 0: no rolling sale window (sale_window.h) */
    bool prepaid;           /* customers pay before they have it */
    uint32_t features;      /* enum offer_feature */
};

/* The head of a stored offer. */
void offer_head_make (const struct offer *offer, struct offer_head *head);

/* Puts the head. */
void offer_head_store (struct service_call *call, const struct offer_head *head);

/* True when these are the packed bytes of *head (services_check). */
bool offer_head_matches (const struct offer_head *head, struct bytes stored);

/* Reads the head: false when there is no such offer (or it is damaged: call->damaged). For reads. */
bool offer_head_load (struct service_call *call, const struct id *offer, struct offer_head *head);

/* The head of an offer that a stored record names. Offers are never deleted, so a missing one is corruption. */
struct offer_head offer_head_of (struct service_call *call, const struct id *offer);

/* True when units in [first, first + count) are among the offer's buckets. */
bool offer_has_range (const struct offer_head *head, uint64_t first, uint64_t count);

/* The number of decimals of an offer's currency. */
unsigned offer_decimals (struct bytes currency);

/* The "nights" of a hall, band or court are days. */
static inline bool offer_is_by_day (const struct offer_head *head)
{
    return head->bucket_kind == BUCKET_KIND_NIGHT &&
           (head->kind == OFFER_KIND_HALL || head->kind == OFFER_KIND_BAND || head->kind == OFFER_KIND_SPORT);
}

static inline bool offer_is_overnight (const struct offer_head *head)
{
    return head->bucket_kind == BUCKET_KIND_NIGHT && head->kind == OFFER_KIND_ROOM;
}

/* Whether an operator has suspended the provider. None of its offers is then on sale, whatever their state. */
bool offer_is_suspended (struct service_call *call, const struct id *provider);

#endif
