/* Made by maitred_codegen from schemas/common.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_COMMON_H
#define MAITRED_SCHEMAS_GENERATED_COMMON_H

#include "schemas/runtime/codec.h"

#define NAME_TEXT_LEN_MAX 120
#define LONG_TEXT_LEN_MAX 2000
#define LOGIN_TEXT_LEN_MAX 64
#define UNIT_NAME_LEN_MAX 40
#define REASON_TEXT_LEN_MAX 40
#define ENDPOINT_TEXT_LEN_MAX 96
#define CURRENCY_TEXT_LEN_MAX 3
#define MINOR_UNITS_MAX UINT64_C (1000000000000)
#define BUCKET_NUMBER_MAX UINT64_C (4294967295)
#define DAY_NUMBER_MAX UINT64_C (3652058)
#define PAGE_TOKEN_LEN_MAX 600
#define EVENT_CURSOR_LEN_MAX 64
#define PAGE_SIZE_MAX UINT64_C (1000)
#define LEGAL_REVISION_MAX UINT64_C (500)
#define CODE_DIGEST_LEN_MAX 32
#define METADATA_KEY_LEN_MAX 40
#define METADATA_VALUE_LEN_MAX 500

/* Who is coming, and how to reach them. In a request, an empty text means that there is none. */
struct contact {
    bool has_name;
    struct bytes name;
    bool has_telephone;
    struct bytes telephone;
    bool has_email;
    struct bytes email; /* the address for mails about the booking or order */
    bool has_language;
    struct bytes language; /* the language of those mails, as a tag such as "en-GB" */
    bool has_venue;
    struct bytes venue; /* where the provider is to come, such as the address of a wedding */
    bool has_start_time;
    struct bytes start_time; /* when the event begins, for a booking of whole days */
};
#define CONTACT_ENCODED_MAX 712
#define CONTACT_ARENA_MAX (UINT64_C (0))
extern const struct codec_type contact_type;

struct accepted_terms {
    struct id provider;
    uint64_t revision; /* of catalog.GetLegal */
};
#define ACCEPTED_TERMS_ENCODED_MAX 23
#define ACCEPTED_TERMS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type accepted_terms_type;

/* A key and a value that a program attaches to an object. Over HTTP, a list of them is one JSON object. */
struct metadata_entry {
    struct bytes key;
    struct bytes value; /* empty in a request: remove the key */
};
#define METADATA_ENTRY_ENCODED_MAX 548
#define METADATA_ENTRY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type metadata_entry_type;

/* Body of every reply whose status is not OK. */
struct refusal {
    bool has_field;
    struct bytes field; /* the request field that caused the refusal */
    bool has_offer;
    struct id offer;
    bool has_bucket;
    uint64_t bucket; /* the first bucket that was not available */
    bool has_earliest_free;
    uint64_t earliest_free; /* the earliest bucket that is available for the same count and quantity */
    bool has_available;
    uint64_t available;
    bool has_limit;
    uint64_t limit;
    bool has_state;
    uint64_t state; /* the current state of the object to be changed */
    bool has_version;
    uint64_t version; /* the current version */
    bool has_next_free;
    uint64_t next_free; /* the earliest free bucket at or after the requested one */
    bool has_cursor;
    struct bytes cursor; /* COMPACTED: the oldest position that can still be read */
    bool has_opens_ms;
    uint64_t opens_ms; /* SHUT: the next opening time */
    bool has_due_minor;
    uint64_t due_minor; /* NOT_PAID: the amount still to be paid */
    bool has_total_minor;
    uint64_t total_minor; /* PRICE_CHANGED: the present total of a reservation or order */
    bool has_fee_minor;
    uint64_t fee_minor; /* PRICE_CHANGED: the present fee for the move or cancellation */
    bool has_currency;
    struct bytes currency; /* PRICE_CHANGED: the currency of both */
    bool has_offer_name;
    struct bytes offer_name; /* the name of the dish or other offer that the refusal is about */
};
#define REFUSAL_ENCODED_MAX 511
#define REFUSAL_ARENA_MAX (UINT64_C (0))
extern const struct codec_type refusal_type;

struct empty {
    uint8_t unused; /* C has no empty struct */
};
#define EMPTY_ENCODED_MAX 1
#define EMPTY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type empty_type;

#endif
