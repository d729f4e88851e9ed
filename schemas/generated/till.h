/* Made by maitred_codegen from schemas/till.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_TILL_H
#define MAITRED_SCHEMAS_GENERATED_TILL_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/pay.h"


struct till_line {
    bool has_clerk;
    struct id clerk; /* absent: online payments, and clerks beyond the first 56 lines */
    bool has_login;
    struct bytes login; /* in replies only: the clerk's, while they are a member */
    uint64_t way; /* enum pay_way */
    bool has_tender;
    uint64_t tender; /* enum pay_tender; with the method desk */
    int64_t received_minor;
    int64_t refunded_minor; /* negative if a refund of an earlier shift has come back */
    int64_t reversed_minor; /* this clerk's payments that were taken back as mistakes */
    int64_t amount_minor; /* received less refunded and reversed */
};
#define TILL_LINE_ENCODED_MAX 130
#define TILL_LINE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type till_line_type;

struct till_shift {
    struct id provider;
    struct bytes currency;
    uint64_t version; /* changes when cash moves or a shift is closed */
    uint64_t opened_ms;
    struct till_line *lines; /* 0..64; the takings by clerk and payment method */
    size_t lines_count;
    uint64_t float_minor; /* the cash at the start */
    int64_t cash_minor; /* the takings in cash */
    int64_t expected_minor; /* float plus cash */
    bool has_number;
    uint64_t number; /* this field and the following are absent while the shift is open */
    bool has_closed_ms;
    uint64_t closed_ms;
    bool has_clerk;
    struct id clerk; /* who closed it */
    bool has_login;
    struct bytes login; /* in replies only */
    bool has_counted_minor;
    uint64_t counted_minor;
    bool has_difference_minor;
    int64_t difference_minor; /* counted less expected: negative if cash is missing */
    bool has_next_float_minor;
    uint64_t next_float_minor; /* the cash that stayed in the till */
};
#define TILL_SHIFT_LINES_COUNT_MAX 64
#define TILL_SHIFT_ENCODED_MAX 8532
#define TILL_SHIFT_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct till_line) + ARENA_ALIGNMENT)
extern const struct codec_type till_shift_type;

struct till_close_request {
    struct id provider;
    struct bytes currency;
    uint64_t counted_minor; /* all the cash in the till, including the float */
    bool has_float_minor;
    uint64_t float_minor; /* the cash at the start; default: what the last shift left, or 0 */
    bool has_next_float_minor;
    uint64_t next_float_minor; /* the cash that stays in the till; default: the float, or all if there is less */
    bool has_version;
    uint64_t version; /* refuse with STALE_VERSION unless this is the open shift's version */
};
#define TILL_CLOSE_REQUEST_ENCODED_MAX 64
#define TILL_CLOSE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type till_close_request_type;

struct till_close_reply {
    struct till_shift shift;
};
#define TILL_CLOSE_REPLY_ENCODED_MAX 8534
#define TILL_CLOSE_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * TILL_SHIFT_ARENA_MAX)
extern const struct codec_type till_close_reply_type;

struct till_list_request {
    struct id provider;
    bool has_closed;
    bool closed; /* the closed shifts, newest first, instead of the open ones */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define TILL_LIST_REQUEST_ENCODED_MAX 629
#define TILL_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type till_list_request_type;

struct till_list_reply {
    struct till_shift *shifts; /* 0..100 */
    size_t shifts_count;
    bool has_page_token;
    struct bytes page_token;
};
#define TILL_LIST_REPLY_SHIFTS_COUNT_MAX 100
#define TILL_LIST_REPLY_ENCODED_MAX 853808
#define TILL_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 100 * sizeof (struct till_shift) + ARENA_ALIGNMENT \
    + 100 * TILL_SHIFT_ARENA_MAX)
extern const struct codec_type till_list_reply_type;

#endif
