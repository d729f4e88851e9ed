/* Made by maitred_codegen from schemas/person.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_PERSON_H
#define MAITRED_SCHEMAS_GENERATED_PERSON_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/common.h"
#include "schemas/generated/folio.h"
#include "schemas/generated/groups.h"
#include "schemas/generated/invoice.h"
#include "schemas/generated/members.h"
#include "schemas/generated/message.h"
#include "schemas/generated/order.h"
#include "schemas/generated/pay.h"
#include "schemas/generated/reserve.h"
#include "schemas/generated/signup.h"

#define ERASE_CURSOR_LEN_MAX 64

enum export_what {
    EXPORT_WHAT_ACCOUNT = 1,
    EXPORT_WHAT_RESERVATION = 2,
    EXPORT_WHAT_ORDER = 3,
    EXPORT_WHAT_DELIVERY = 4,
    EXPORT_WHAT_MEMBERSHIP = 5,
    EXPORT_WHAT_CONVERSATION = 6,
    EXPORT_WHAT_MESSAGE = 7,
    EXPORT_WHAT_PAYMENT = 8,
    EXPORT_WHAT_MONEY = 9,
};
extern const struct codec_enum export_what_enum;

struct export_account {
    struct bytes login;
    uint64_t roles;
    uint64_t created_ms;
    bool has_display_name;
    struct bytes display_name;
    bool has_profile;
    struct profile profile;
    uint64_t sessions; /* the open sessions */
    bool has_confirmed_email;
    struct bytes confirmed_email;
};
#define EXPORT_ACCOUNT_ENCODED_MAX 3362
#define EXPORT_ACCOUNT_ARENA_MAX (UINT64_C (0) \
    + 1 * PROFILE_ARENA_MAX)
extern const struct codec_type export_account_type;

struct export_row {
    uint64_t what; /* enum export_what; says which of the other fields is present */
    bool has_account;
    struct export_account account;
    bool has_reservation;
    struct reservation reservation;
    bool has_order;
    struct order order; /* also set for a delivery */
    bool has_membership;
    struct member membership;
    bool has_conversation;
    struct id conversation; /* also set for a message */
    bool has_talker;
    struct talker talker;
    bool has_message;
    struct message message;
    bool has_payment;
    struct payment payment;
    bool has_money;
    struct ledger_entry money; /* an entry in the person's wallet */
    bool has_contact_changes;
    struct contact_changes contact_changes; /* with a reservation or an order: the contacts that it had */
    bool has_guest_lists;
    struct guest_list *guest_lists; /* 1..4; with a reservation: the guests that its providers have registered */
    size_t guest_lists_count;
};
#define EXPORT_ROW_GUEST_LISTS_COUNT_MAX 4
#define EXPORT_ROW_ENCODED_MAX 882239
#define EXPORT_ROW_ARENA_MAX (UINT64_C (0) \
    + 1 * EXPORT_ACCOUNT_ARENA_MAX \
    + 1 * RESERVATION_ARENA_MAX \
    + 1 * ORDER_ARENA_MAX \
    + 1 * PAYMENT_ARENA_MAX \
    + 1 * CONTACT_CHANGES_ARENA_MAX \
    + 4 * sizeof (struct guest_list) + ARENA_ALIGNMENT \
    + 4 * GUEST_LIST_ARENA_MAX)
extern const struct codec_type export_row_type;

struct export_request {
    bool has_person;
    struct id person; /* default: the caller */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define EXPORT_REQUEST_ENCODED_MAX 627
#define EXPORT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type export_request_type;

struct export_reply {
    struct export_row *rows; /* 0..200 */
    size_t rows_count;
    bool has_page_token;
    struct bytes page_token;
    bool has_invoices;
    struct invoice *invoices; /* 1..200; the person's invoices and credit notes */
    size_t invoices_count;
    bool has_applications;
    struct application *applications; /* 1..1; the person's application to open a business */
    size_t applications_count;
    bool has_groups;
    struct group_customer *groups; /* 1..200; the customer groups that the person is in */
    size_t groups_count;
};
#define EXPORT_REPLY_ROWS_COUNT_MAX 200
#define EXPORT_REPLY_INVOICES_COUNT_MAX 200
#define EXPORT_REPLY_APPLICATIONS_COUNT_MAX 1
#define EXPORT_REPLY_GROUPS_COUNT_MAX 200
#define EXPORT_REPLY_ENCODED_MAX 199931795
#define EXPORT_REPLY_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct export_row) + ARENA_ALIGNMENT \
    + 200 * EXPORT_ROW_ARENA_MAX \
    + 200 * sizeof (struct invoice) + ARENA_ALIGNMENT \
    + 200 * INVOICE_ARENA_MAX \
    + 1 * sizeof (struct application) + ARENA_ALIGNMENT \
    + 200 * sizeof (struct group_customer) + ARENA_ALIGNMENT \
    + 200 * GROUP_CUSTOMER_ARENA_MAX)
extern const struct codec_type export_reply_type;

struct erase_request {
    struct id about; /* any id of the shard: one with the hash n - 1 names shard n */
    struct id person;
    bool has_cursor;
    struct bytes cursor;
};
#define ERASE_REQUEST_ENCODED_MAX 104
#define ERASE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type erase_request_type;

struct erase_reply {
    uint64_t emptied; /* records in this step */
    bool has_cursor;
    struct bytes cursor; /* absent: nothing is left in this shard */
    bool has_kept;
    uint64_t kept; /* in one's own erasure: the bookings and orders that have not ended or are unpaid, and the businesses that one owns */
    bool has_next;
    struct id next; /* without a cursor: `about` for the next shard; absent in the last one */
};
#define ERASE_REPLY_ENCODED_MAX 110
#define ERASE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type erase_reply_type;

struct get_contact_request {
    struct id user;
};
#define GET_CONTACT_REQUEST_ENCODED_MAX 19
#define GET_CONTACT_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_contact_request_type;

struct get_contact_reply {
    struct contact contact; /* from the profile; the name is the display name if the profile has none */
};
#define GET_CONTACT_REPLY_ENCODED_MAX 714
#define GET_CONTACT_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_contact_reply_type;

/* Stored for a provider or a person, about one reservation, order or offer. */
struct metadata_record {
    struct metadata_entry *entries; /* 1..20 */
    size_t entries_count;
};
#define METADATA_RECORD_ENTRIES_COUNT_MAX 20
#define METADATA_RECORD_ENCODED_MAX 10963
#define METADATA_RECORD_ARENA_MAX (UINT64_C (0) \
    + 20 * sizeof (struct metadata_entry) + ARENA_ALIGNMENT)
extern const struct codec_type metadata_record_type;

#endif
