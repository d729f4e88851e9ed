#ifndef MAITRED_LEGACY_GENERATED_SIGNUP_H
#define MAITRED_LEGACY_GENERATED_SIGNUP_H

#include "schemas/runtime/codec.h"
#include "node/legacy/schemas/catalog.h"

#define APPLICATION_NOTE_LEN_MAX 1000

/* Who may open a business besides staff and operators: nobody, accounts that an operator has approved, or every account. */
enum signup_policy {
    SIGNUP_POLICY_CLOSED = 1,
    SIGNUP_POLICY_APPROVAL = 2,
    SIGNUP_POLICY_OPEN = 3,
};
extern const struct codec_enum signup_policy_enum;

enum application_state {
    APPLICATION_STATE_PENDING = 1,
    APPLICATION_STATE_APPROVED = 2,
    APPLICATION_STATE_DECLINED = 3,
};
extern const struct codec_enum application_state_enum;

enum application_decision {
    APPLICATION_DECISION_APPROVE = 1,
    APPLICATION_DECISION_DECLINE = 2,
    APPLICATION_DECISION_DELETE = 3,
};
extern const struct codec_enum application_decision_enum;

/* An account's request to open a business. */
struct application {
    struct id user;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_note;
    struct bytes note; /* from the applicant; removed with the decision */
    uint64_t state; /* enum application_state */
    uint64_t applied_ms;
    bool has_decided_ms;
    uint64_t decided_ms;
    bool has_answer;
    struct bytes answer; /* from the operator who decided */
};
#define APPLICATION_ENCODED_MAX 2174
#define APPLICATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type application_type;

/* Stored once, in the system shard. */
struct signup_settings {
    uint64_t policy; /* enum signup_policy */
    uint64_t accounts; /* the number of signup-account rows */
    uint64_t pending; /* the number of pending applications */
};
#define SIGNUP_SETTINGS_ENCODED_MAX 23
#define SIGNUP_SETTINGS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type signup_settings_type;

/* Stored in the system shard for each account that has applied or has opened a business. */
struct signup_account {
    struct id *providers; /* 0..10 */
    size_t providers_count;
    bool has_application;
    struct application application;
};
#define SIGNUP_ACCOUNT_PROVIDERS_COUNT_MAX 10
#define SIGNUP_ACCOUNT_ENCODED_MAX 2348
#define SIGNUP_ACCOUNT_ARENA_MAX (UINT64_C (0) \
    + 10 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type signup_account_type;

struct signup_reply {
    uint64_t policy; /* enum signup_policy */
    bool may_open; /* whether the caller can open a business now */
    bool has_application;
    struct application application; /* the caller's own */
    bool has_pending;
    uint64_t pending; /* for operators: the number of applications that wait for a decision */
};
#define SIGNUP_REPLY_ENCODED_MAX 2190
#define SIGNUP_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type signup_reply_type;

struct set_signup_request {
    uint64_t policy; /* enum signup_policy */
};
#define SET_SIGNUP_REQUEST_ENCODED_MAX 3
#define SET_SIGNUP_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type set_signup_request_type;

struct apply_request {
    uint64_t kind; /* enum provider_kind */
    struct bytes name; /* of the business */
    bool has_note;
    struct bytes note; /* what the operator needs to know, such as a web site or a telephone number */
};
#define APPLY_REQUEST_ENCODED_MAX 1130
#define APPLY_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type apply_request_type;

struct decide_application_request {
    struct id user;
    uint64_t decision; /* enum application_decision */
    bool has_answer;
    struct bytes answer; /* the applicant sees it */
};
#define DECIDE_APPLICATION_REQUEST_ENCODED_MAX 1025
#define DECIDE_APPLICATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type decide_application_request_type;

struct decide_application_reply {
    bool has_application;
    struct application application; /* absent once it is deleted */
};
#define DECIDE_APPLICATION_REPLY_ENCODED_MAX 2176
#define DECIDE_APPLICATION_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type decide_application_reply_type;

struct list_applications_request {
    bool has_state;
    uint64_t state; /* enum application_state; default: all */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_APPLICATIONS_REQUEST_ENCODED_MAX 611
#define LIST_APPLICATIONS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_applications_request_type;

struct list_applications_reply {
    struct application *applications; /* 0..1000 */
    size_t applications_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_APPLICATIONS_REPLY_APPLICATIONS_COUNT_MAX 1000
#define LIST_APPLICATIONS_REPLY_ENCODED_MAX 2174609
#define LIST_APPLICATIONS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct application) + ARENA_ALIGNMENT)
extern const struct codec_type list_applications_reply_type;

struct open_provider_request {
    struct id provider;
    uint64_t kind; /* enum provider_kind */
    struct bytes name;
    bool has_group;
    struct bytes group;
    bool has_zone;
    struct time_zone zone;
};
#define OPEN_PROVIDER_REQUEST_ENCODED_MAX 4549
#define OPEN_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 1 * TIME_ZONE_ARENA_MAX)
extern const struct codec_type open_provider_request_type;

struct claim_opening_request {
    struct id user;
    struct id provider;
};
#define CLAIM_OPENING_REQUEST_ENCODED_MAX 37
#define CLAIM_OPENING_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type claim_opening_request_type;

#endif
