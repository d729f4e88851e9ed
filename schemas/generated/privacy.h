/* Made by maitred_codegen from schemas/privacy.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PRIVACY_H
#define MAITRED_SCHEMAS_GENERATED_PRIVACY_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/folio.h"
#include "schemas/generated/order.h"
#include "schemas/generated/reserve.h"

#define LEGAL_TEXT_LEN_MAX 24000

enum privacy_action {
    PRIVACY_ACTION_LIST_EXPORT = 1,
    PRIVACY_ACTION_GUEST_EXPORT = 2,
    PRIVACY_ACTION_GUEST_ERASURE = 3,
};
extern const struct codec_enum privacy_action_enum;

/* One revision of a provider's texts. It is never changed, because bookings refer to it. */
struct legal_texts {
    bool has_revision;
    uint64_t revision; /* absent: the provider has never set any */
    bool has_published_ms;
    uint64_t published_ms;
    struct bytes imprint;
    struct bytes privacy_notice;
    struct bytes conditions; /* the terms and conditions */
};
#define LEGAL_TEXTS_ENCODED_MAX 50027
#define LEGAL_TEXTS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type legal_texts_type;

struct set_legal_request {
    struct id provider;
    bool has_imprint;
    struct bytes imprint; /* plain text, as are the others; absent: unchanged; empty: none */
    bool has_privacy_notice;
    struct bytes privacy_notice;
    bool has_conditions;
    struct bytes conditions; /* the terms and conditions */
};
#define SET_LEGAL_REQUEST_ENCODED_MAX 50031
#define SET_LEGAL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_legal_request_type;

struct set_legal_reply {
    bool has_revision;
    uint64_t revision;
};
#define SET_LEGAL_REPLY_ENCODED_MAX 5
#define SET_LEGAL_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_legal_reply_type;

struct get_legal_request {
    struct id provider;
    bool has_revision;
    uint64_t revision; /* default: the latest */
};
#define GET_LEGAL_REQUEST_ENCODED_MAX 23
#define GET_LEGAL_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_legal_request_type;

struct privacy_request {
    struct id about; /* a reservation or an order */
};
#define PRIVACY_REQUEST_ENCODED_MAX 19
#define PRIVACY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type privacy_request_type;

struct privacy_export_reply {
    bool has_reservation;
    struct reservation reservation;
    bool has_order;
    struct order order;
    bool has_contact_changes;
    struct contact_changes contact_changes; /* the contacts that it had */
    bool has_guest_lists;
    struct guest_list *guest_lists; /* 1..4; for the customer: the guests that its providers have registered */
    size_t guest_lists_count;
};
#define PRIVACY_EXPORT_REPLY_GUEST_LISTS_COUNT_MAX 4
#define PRIVACY_EXPORT_REPLY_ENCODED_MAX 848879
#define PRIVACY_EXPORT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * RESERVATION_ARENA_MAX \
    + 1 * ORDER_ARENA_MAX \
    + 1 * CONTACT_CHANGES_ARENA_MAX \
    + 4 * sizeof (struct guest_list) + ARENA_ALIGNMENT \
    + 4 * GUEST_LIST_ARENA_MAX)
extern const struct codec_type privacy_export_reply_type;

struct privacy_erase_reply {
    bool has_parts;
    struct id *parts; /* 1..7; for the customer: the booking's parts in other shards. Erase each of them too */
    size_t parts_count;
};
#define PRIVACY_ERASE_REPLY_PARTS_COUNT_MAX 7
#define PRIVACY_ERASE_REPLY_ENCODED_MAX 122
#define PRIVACY_ERASE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 7 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type privacy_erase_reply_type;

struct privacy_entry {
    uint64_t action; /* enum privacy_action */
    uint64_t at_ms;
    struct id actor;
    bool has_reservation;
    struct id reservation;
    bool has_order;
    struct id order;
    bool has_rows;
    uint64_t rows; /* of a list */
    bool has_actor_login;
    struct bytes actor_login; /* in replies only: while the actor is a member of the provider */
};
#define PRIVACY_ENTRY_ENCODED_MAX 140
#define PRIVACY_ENTRY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type privacy_entry_type;

struct privacy_record_request {
    struct id about; /* the provider whose list is exported, or a reservation or an order */
    bool has_rows;
    uint64_t rows; /* of the list */
};
#define PRIVACY_RECORD_REQUEST_ENCODED_MAX 25
#define PRIVACY_RECORD_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type privacy_record_request_type;

struct privacy_log_request {
    struct id provider;
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define PRIVACY_LOG_REQUEST_ENCODED_MAX 627
#define PRIVACY_LOG_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type privacy_log_request_type;

struct privacy_log_reply {
    struct privacy_entry *entries; /* 0..1000; the newest first */
    size_t entries_count;
    bool has_page_token;
    struct bytes page_token;
};
#define PRIVACY_LOG_REPLY_ENTRIES_COUNT_MAX 1000
#define PRIVACY_LOG_REPLY_ENCODED_MAX 140609
#define PRIVACY_LOG_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct privacy_entry) + ARENA_ALIGNMENT)
extern const struct codec_type privacy_log_reply_type;

#endif
