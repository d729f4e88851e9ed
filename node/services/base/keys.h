/* Every key of a shard's state, in one place so that no two services collide.
 *
 * Room: node/services/base, pure. Ownership: a struct key is a plain value. Thread safety: no shared state.
 *
 * Layout: one byte of table tag, then parts of fixed width, big-endian, so that byte order is the order to scan in. A
 * text part (a login) comes last. The tags are on disk and in snapshots: never give one a new meaning.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_KEYS_H
#define MAITRED_NODE_SERVICES_BASE_KEYS_H

#include "schemas/runtime/assert.h"
#include "schemas/runtime/bytes.h"
#include "schemas/runtime/ids.h"

#define KEY_BYTES_MAX 96

enum table {
    TABLE_META = 1,               /* (nothing)                    one row: outcomes.h */
    TABLE_RECORD = 2,             /* request id, principal        request-record; in order of the ids' own time */
    TABLE_KEY = 3,                /* principal, key               key-record */
    TABLE_KEY_AGE,                /* request id, principal, key   empty; in order of their end */
    TABLE_KEY_COUNT,              /* principal                    how many keys it has, u64 */
    TABLE_ENTRY_PART,             /* number u32                   rows of an unfinished command: node/machine/entry.h */
    TABLE_PROVIDER = 16,          /* provider                     provider */
    TABLE_OFFER = 17,             /* offer                        offer */
    TABLE_OFFER_HEAD = 18,        /* offer                        what bookings need of an offer, packed: offer.h */
    TABLE_PROVIDER_OFFER = 19,    /* provider, offer              empty */
    TABLE_MEMBER = 20,            /* provider, member             member */
    TABLE_PHOTO = 184,            /* photo                        photo-record */
    TABLE_PHOTO_GALLERY = 185,    /* provider or offer            photo-gallery */
    TABLE_PHOTO_CHUNK = 186,      /* photo, number u32            bytes of the file; STATE_BULK_TAG */
    TABLE_PHOTO_DUE = 187,        /* expires u64, photo           empty; uploads that are not complete */
    TABLE_PHOTO_USAGE = 188,      /* enum photo_holder u8, id     photos u64, bytes u64 */
    TABLE_SHORT_NAME = 189,       /* name                         short-name-record; the system shard's */
    TABLE_SHORT_NAME_OF = 190,    /* role u8, provider or creator, name   empty; the system shard's */
    TABLE_SHORT_NAME_STATE = 191, /* provider                   short-name-state */
    TABLE_COUNTER = 24,         /* offer, page u32              held, confirmed and capacity of 32 buckets: counter.h */
    TABLE_USAGE = 25,           /* offer, customer              units held and confirmed, u64 */
    TABLE_OFFER_DAYS = 173,     /* offer, page u32              offer-days-page: days.h */
    TABLE_RESERVATION = 32,     /* reservation                  reservation */
    TABLE_CUSTOMER_RESERVATION, /* customer, reservation        empty */
    TABLE_PROVIDER_RESERVATION, /* provider, reservation        empty */
    TABLE_HOLD_DUE,             /* expires u64, reservation     empty; every hold of the shard */
    TABLE_COUNTER_HOLD,         /* offer, expires u64, reservation   empty; the holds on one counter */
    TABLE_COUNTER_WAITING = 40, /* offer, came u64, reservation what he wants: counter_waiting.c */
    TABLE_COUNTER_FREED, /* offer                        empty, or who is asked next; it has room: reserve/waiting.c */
    TABLE_CUSTOMER_HOLD = 44,  /* customer, reservation        empty; held or waiting: reserve_limit.h */
    TABLE_GUEST_ITEM = 45,     /* offer, last bucket u32, reservation, item u32   packed: reserve_guest.c */
    TABLE_ORDER = 48,          /* order                        order */
    TABLE_CUSTOMER_ORDER,      /* customer, order              empty */
    TABLE_PROVIDER_ORDER,      /* provider, order              empty */
    TABLE_COURIER_ORDER,       /* courier, order               empty */
    TABLE_ORDER_DUE,           /* accept by u64, order         empty; orders that expire unless accepted */
    TABLE_GUEST_ORDER,         /* provider, order              empty; placed without an account */
    TABLE_PARTY_ORDER,         /* reservation, order           empty */
    TABLE_ORDER_NUMBER = 177,  /* provider, day u32, number u32   the order's id */
    TABLE_ORDER_OPEN,          /* provider, due u64, order     empty; numbered orders that are not finished */
    TABLE_DISH_DAY,            /* offer, day u32               portions taken of the daily stock, u64 */
    TABLE_DISH_POSITION,       /* offer                        its section and position, packed: dish.h */
    TABLE_ARRIVAL = 160,       /* provider, quarter hour u64, reservation, item u32   guests u64: seating.h */
    TABLE_COMBINATIONS,        /* provider                     joined-list: units_join.h */
    TABLE_RESOURCE_USERS = 56, /* provider                      resource-users: resource.h */
    TABLE_RESOURCE_ITEM,       /* offer, last bucket u32, first bucket u32, reservation  empty */
    TABLE_RESOURCE_BOOKING,    /* reservation                   its keys in TABLE_RESOURCE_ITEM */
    TABLE_GROUP_CUSTOMER,      /* provider, customer            group-customer */
    TABLE_SERIES,              /* series                        series-record */
    TABLE_CHANGE_REQUEST,      /* booking, reservation          empty: reserve_change_request.h */
    TABLE_RESOURCE_KEPT,       /* offer, former use u32, last bucket u32, first bucket u32, reservation  empty */
    TABLE_LINKS_CHECKED, /* (nothing)                     the last offer that units_adopt.c has checked; empty: all */

    TABLE_GUEST_LIST = 192, /* reservation, provider        guest-list */
    TABLE_CHANGE = 245,     /* provider, time u64, number u32   change-record: changes.h */
    TABLE_CHANGE_ACTOR,     /* provider, actor                  member, as they were at their last change */
    TABLE_SUSPENDED,        /* provider                         empty */
    TABLE_DELETION,         /* (nothing)                        deletion-record: deleted.h */
    TABLE_DELETED, /* id                               empty; of a deleted provider, or of one of its objects */

    TABLE_METADATA = 200,        /* object, party                metadata-record */
    TABLE_CONTACT_DAYS,          /* provider                     its contact_days, u32 */
    TABLE_CONTACT_DUE,           /* due u64, id, job u8          empty, or how far a scan is: contact_retention.c */
    TABLE_FACTOR_REQUIRED,       /* provider                     empty: its members need a second factor */
    TABLE_INVITATIONS,           /* provider                     staff-invitations */
    TABLE_LEGAL,                 /* provider, revision u32       legal-texts */
    TABLE_PRIVACY_LOG,           /* provider, number u64         privacy-entry */
    TABLE_USER = 64,             /* normalised login             user */
    TABLE_USER_ID,               /* user                         normalised login */
    TABLE_SESSION,               /* user, session                session */
    TABLE_API_KEY,               /* key                          api-key */
    TABLE_ALIAS = 130,           /* digest                       alias-entry; the system shard's */
    TABLE_ALIAS_OF,              /* user, kind u8                the digest; the system shard's */
    TABLE_SAVED_BOOKINGS,        /* user                         saved-bookings */
    TABLE_USED_LINK,             /* expiry u64, signature        its holder: see auth_link.c */
    TABLE_FORMER_PROVIDER,       /* reservation, provider        empty: it has left, with a copy of the conversation */
    TABLE_ENDED_TOKENS = 72,     /* user, session or key         ended-tokens; the system shard's */
    TABLE_SIGNUP = 73,           /* (nothing)                    signup-settings; these three: system shard */
    TABLE_SIGNUP_ACCOUNT = 74,   /* user                       signup-account */
    TABLE_LAST_BACKUP = 75,      /* (nothing)                    backup-note */
    TABLE_APPLICATION_DUE = 79,  /* expires u64, user          empty; the system shard's */
    TABLE_PLACEMENT = 80,        /* (nothing)                    placement; the system shard's */
    TABLE_KEYRING = 81,          /* (nothing)                    keyring; the system shard's */
    TABLE_NUMBER_SERIES = 85,    /* first number u64             empty; one for each restore: billing/numbering.h */
    TABLE_EVENT = 96,            /* seq u64                      event */
    TABLE_PLACE = 97,            /* principal, shard u32         empty: places.h */
    TABLE_TOLD = 98,             /* (nothing)                    cluster u64, event u64 */
    TABLE_RECOVERY = 99,         /* (nothing)                    packed: txn_recovery.c */
    TABLE_EVENTS_SURVIVED = 100, /* recovery u64                event u64: events_number.h */
    TABLE_CARD_REWIND = 101,     /* (nothing)                    card-mark: pay_mark.c; the system shard's */
    TABLE_PREPARED = 104,        /* part                         txn-prepared: taken for another shard, undecided */
    TABLE_NEWS =
        105, /* shard u32, index u64, reservation   its part or whole in that shard, which has not heard of it yet */
    TABLE_WAITING_APART = 106, /* reservation                  empty: it waits for items of several shards */
    TABLE_WAITING_TURN,        /* reservation                  empty: waiting.h */
    TABLE_RESOURCE_LAPSED,     /* reservation, offer, former use u32, last bucket u32, first bucket u32  empty */
    TABLE_CONVERSATION = 112,  /* conversation                 conversation */
    TABLE_TALKER,              /* conversation, person         talker: who is or was in it */
    TABLE_PERSON_CONVERSATION, /* person, conversation         empty */
    TABLE_MESSAGE,             /* conversation, number u64     message */
    TABLE_MESSAGE_DUE,         /* time of its oldest message u64, conversation   empty */
    TABLE_INBOX,               /* reader, kind u8, id          since u64: inbox_index.h */
    TABLE_INBOX_UNMAILED,      /* time u64, reader, kind u8, id   empty */
    TABLE_INBOX_BACKFILL,      /* (nothing)                    the key of the last record that was indexed */
    TABLE_TASK = 120,          /* task                         task */
    TABLE_TASK_DEAD,           /* task                         task: given up */
    TABLE_WORK_MARK,           /* (nothing)                    work-mark */
    TABLE_WORK_LEASE,          /* (nothing)                    work-lease; the system shard's */
    TABLE_HOOK,                /* webhook                      hook */
    TABLE_POSTCODE,            /* slot u32                     postcode-record: address.h */
    TABLE_PAYMENT = 136,       /* payment                      payment */
    TABLE_PAYMENT_OF,          /* whom or what it concerns, payment   empty: booking, customer, payer, provider */
    TABLE_PAYMENT_STEP,        /* way u8, due u64, payment     empty; each that has something to do */
    TABLE_BILL,                /* reservation or order         bills; of what somebody pays for */
    TABLE_ACCOUNT,             /* owner, kind u8, currency     account; the shard's own have a zero owner */
    TABLE_LEDGER,              /* owner, kind u8, currency, number u64   ledger-entry */
    TABLE_WALLET_HOLD,         /* payment                      wallet-hold: what a wallet did for it */
    TABLE_RECEIPT,             /* provider, number u64         receipt */
    TABLE_GOODWILL,            /* reservation, provider, currency   u64: bill.c */
    TABLE_PAID_PART,           /* reservation, part            empty: an ended part with payments */
    TABLE_CARD_ACCOUNT,        /* provider                     card-account */
    TABLE_CARD_MARK,           /* account                      card-mark; the system shard's */
    TABLE_FOLIO_ACCOUNT,       /* booking, provider                 folio-account */
    TABLE_UNIT = 150,          /* offer, number u32            unit: units.h */
    TABLE_UNIT_NAME,           /* provider, name               offer, number u32 */
    TABLE_UNIT_LAYOUT,         /* offer                        the sizes of its units, packed */
    TABLE_UNIT_PAGE,           /* offer, page u32              for each unit, which of 32 buckets are occupied */
    TABLE_UNIT_OCCUPANT,       /* offer, number u32, last bucket u32   the stay or block there, packed */
    TABLE_UNIT_BOOKING,        /* reservation                  unit-booking */
    TABLE_UNIT_UNASSIGNED,     /* offer, last bucket u32, first bucket u32, reservation   empty */
    TABLE_UNIT_BLOCK,          /* offer, number u32, last bucket u32   unit-block */
    TABLE_UNIT_MOVES,          /* reservation                  unit-move-log */
    TABLE_UNIT_ADOPTION,       /* provider, number u32         ids of reservations that wait for their first units */
    TABLE_CLAIM = 91,          /* provider, offer, calendar    packed: claim.h */
    TABLE_CLAIMS_CONVERTED,  /* (nothing)                    the last key that portal_convert.c has done; empty: all */
    TABLE_ZONE_CHANGED,      /* provider                     when its time zone last changed, u64 */
    TABLE_QUOTA_CLAIMS = 94, /* offer, night u32             u32: taken.h */
    TABLE_RESOURCE_EVENTS,   /* offer, calendar              packed: resource_events.c */
    TABLE_CALENDAR = 242,    /* calendar                     calendar */
    TABLE_CALENDAR_IMPORT,   /* calendar                     calendar-import */
    TABLE_PROVIDER_CALENDAR, /* provider, calendar           its offer, or the zero id: portal.h */
    TABLE_PROMOTION = 165,   /* provider, code padded with zeros   promotion */
    TABLE_PROMOTION_USE,     /* promotion's serial, reservation    empty: promotion.h */
    TABLE_RESERVATION_DAYS =
        208, /* provider, length class u8, last day u32, reservation   first day u32: reserve_lookup.h */
    TABLE_RESERVATION_CHANGED,   /* provider, changed u64, reservation   packed: reserve_lookup.h */
    TABLE_RESERVATION_REMOVED,   /* provider, removed u64, reservation   empty; the provider lost its last item then */
    TABLE_RESERVATION_BACKFILL,  /* (nothing)                    the first reservation that may not be indexed yet */
    TABLE_TILL_OPEN = 213,       /* provider, currency           till-shift */
    TABLE_TILL_CLOSED,           /* provider, number u64         till-shift */
    TABLE_INVOICE = 220,         /* provider, number u64         invoice */
    TABLE_INVOICE_OF,            /* customer or booking, provider, number u64   empty */
    TABLE_INVOICE_CREDITED,      /* provider, number u64         the number of its credit note, u64 */
    TABLE_INVOICE_COVERAGE,      /* reservation or order         invoice-coverage: its open invoices */
    TABLE_ORDER_TIME,            /* provider, time u64, order    empty: order_lookup.h */
    TABLE_ORDER_BACKFILL,        /* (nothing)                    the first order that may not be indexed yet */
    TABLE_INVOICE_SETTINGS,      /* provider                     invoice-settings */
    TABLE_INVOICE_UNPAID,        /* provider, number u64, booking   empty: invoice.h */
    TABLE_INVOICE_MAIL,          /* booking                      invoice-mails */
    TABLE_FOLIO_DAY,             /* provider, day u32, booking, number u32   empty: journal.h */
    TABLE_RECEIPT_BALANCE = 230, /* booking, kind u8, provider, currency   receipt-balance */
    TABLE_RECEIPT_OF,            /* booking or payment, kind u8, provider, number u64   empty: pay.h */
    TABLE_FEE_TAX_RATE,          /* reservation, provider        u64: folio.h */
    TABLE_FOLIO,                 /* booking, number u32          folio-entry */
    TABLE_CONTACT_CHANGES,       /* booking                      contact-changes */
    TABLE_OFFER_SUPPLY,          /* offer, day u32               what it had before that day: supply.c */
    TABLE_PAST_BLOCKS,           /* offer, day u32               rooms u32: supply.h */
    TABLE_CHARGE,                /* reservation, number u32      reserve-line: reserve_charges.h */
    TABLE_FOLIO_GOODWILL,        /* booking, provider            posted-goodwill */
    TABLE_UNIT_CANCELLED,        /* reservation                  unit-booking: what it had, if a stay was locked */
    TABLE_GUEST_COUNTRIES,       /* reservation, provider        guest-list: the countries of an erased one */
    TABLE_FORMER_PART,           /* reservation, part            empty: it has left, with a copy of the contact */
};

static_assert (TABLE_PAID_PART < UINT8_MAX, "a tag is a byte that key_after_prefix can count up");
static_assert (1 + ID_SIZE + 8 + ID_SIZE <= KEY_BYTES_MAX, "the longest index key");

struct key {
    uint8_t b[KEY_BYTES_MAX];
    size_t len;
};

static inline void key_begin (struct key *key, enum table table)
{
    key->b[0] = (uint8_t) table;
    key->len = 1;
}

static inline void key_bytes (struct key *key, struct bytes part)
{
    maitre_assert (part.len <= KEY_BYTES_MAX - key->len);
    if (part.len > 0)
        memcpy (key->b + key->len, part.data, part.len);
    key->len += part.len;
}

static inline void key_id (struct key *key, const struct id *id)
{
    maitre_assert (key->len + ID_SIZE <= KEY_BYTES_MAX);
    memcpy (key->b + key->len, id->b, ID_SIZE);
    key->len += ID_SIZE;
}

static inline void key_u32 (struct key *key, uint32_t value)
{
    maitre_assert (key->len + 4 <= KEY_BYTES_MAX);
    bytes_put_u32 (key->b + key->len, value);
    key->len += 4;
}

static inline void key_u64 (struct key *key, uint64_t value)
{
    maitre_assert (key->len + 8 <= KEY_BYTES_MAX);
    bytes_put_u64 (key->b + key->len, value);
    key->len += 8;
}

/* The key as bytes, borrowed: valid as long as *key. */
static inline struct bytes key_of (const struct key *key)
{
    return bytes_of (key->b, key->len);
}

/* Turns a prefix into the first key after everything that starts with it (an end for state_scan). The tag is never
 * 0xff, so there always is one. */
static inline void key_after_prefix (struct key *key)
{
    while (key->len > 0 && key->b[key->len - 1] == 0xff)
        key->len--;
    maitre_assert (key->len > 0);
    key->b[key->len - 1]++;
}

/* One table tag, alone. */
static inline struct key key_table (enum table table)
{
    struct key key;
    key_begin (&key, table);
    return key;
}

/* Tag and one id: most entities. */
static inline struct key key_entity (enum table table, const struct id *id)
{
    struct key key;
    key_begin (&key, table);
    key_id (&key, id);
    return key;
}

/* Tag and two ids: most indexes. */
static inline struct key key_pair (enum table table, const struct id *first, const struct id *second)
{
    struct key key;
    key_begin (&key, table);
    key_id (&key, first);
    key_id (&key, second);
    return key;
}

/* The id at `offset` of a stored key; false when the key is too short (damage). */
static inline bool key_read_id (struct bytes key, size_t offset, struct id *id)
{
    if (key.len < offset + ID_SIZE)
        return false;
    memcpy (id->b, key.data + offset, ID_SIZE);
    return true;
}

#endif
