/* Made by maitred_codegen from schemas/groups.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_GROUPS_H
#define MAITRED_SCHEMAS_GENERATED_GROUPS_H

#include "schemas/runtime/codec.h"

#define GROUP_NAME_LEN_MAX 40

/* What an offer allows a group. A customer has the most generous value of each field among the rules that apply. */
struct group_rule {
    bool has_group;
    struct bytes group; /* absent: customers for whom no other rule gives a value */
    bool has_days_ahead;
    uint64_t days_ahead; /* they book at most this many days ahead, in place of policy.max_notice_days */
    bool has_max_bookings;
    uint64_t max_bookings; /* their coming bookings, over all the provider's offers that have such a limit; 0: they cannot book */
};
#define GROUP_RULE_ENCODED_MAX 52
#define GROUP_RULE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type group_rule_type;

struct group_membership {
    struct bytes group;
    bool has_last_day;
    uint64_t last_day; /* inclusive; absent: without end */
};
#define GROUP_MEMBERSHIP_ENCODED_MAX 50
#define GROUP_MEMBERSHIP_ARENA_MAX (UINT64_C (0))
extern const struct codec_type group_membership_type;

struct group_customer {
    struct id provider;
    struct id customer;
    struct bytes login;
    struct group_membership *groups; /* 1..8 */
    size_t groups_count;
};
#define GROUP_CUSTOMER_GROUPS_COUNT_MAX 8
#define GROUP_CUSTOMER_ENCODED_MAX 506
#define GROUP_CUSTOMER_ARENA_MAX (UINT64_C (0) \
    + 8 * sizeof (struct group_membership) + ARENA_ALIGNMENT)
extern const struct codec_type group_customer_type;

struct groups_add_request {
    struct id provider;
    struct bytes group;
    struct bytes *logins; /* 1..64; those who are in the group already get the new last day */
    size_t logins_count;
    bool has_last_day;
    uint64_t last_day; /* inclusive; default: without end */
    bool has_login_users;
    struct id *login_users; /* 1..64; leave it out: the node sets it for logins that a deleted user had before */
    size_t login_users_count;
};
#define GROUPS_ADD_REQUEST_LOGINS_COUNT_MAX 64
#define GROUPS_ADD_REQUEST_LOGIN_USERS_COUNT_MAX 64
#define GROUPS_ADD_REQUEST_ENCODED_MAX 5386
#define GROUPS_ADD_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct bytes) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type groups_add_request_type;

struct groups_add_reply {
    struct group_customer *customers; /* 1..64 */
    size_t customers_count;
};
#define GROUPS_ADD_REPLY_CUSTOMERS_COUNT_MAX 64
#define GROUPS_ADD_REPLY_ENCODED_MAX 32388
#define GROUPS_ADD_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct group_customer) + ARENA_ALIGNMENT \
    + 64 * GROUP_CUSTOMER_ARENA_MAX)
extern const struct codec_type groups_add_reply_type;

struct groups_remove_request {
    struct id provider;
    struct bytes group;
    struct id customer;
};
#define GROUPS_REMOVE_REQUEST_ENCODED_MAX 80
#define GROUPS_REMOVE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type groups_remove_request_type;

struct groups_list_request {
    struct id provider;
    bool has_group;
    struct bytes group; /* only the customers in this group */
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
};
#define GROUPS_LIST_REQUEST_ENCODED_MAX 670
#define GROUPS_LIST_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type groups_list_request_type;

struct groups_list_reply {
    struct group_customer *customers; /* 0..1000 */
    size_t customers_count;
    bool has_page_token;
    struct bytes page_token;
};
#define GROUPS_LIST_REPLY_CUSTOMERS_COUNT_MAX 1000
#define GROUPS_LIST_REPLY_ENCODED_MAX 506609
#define GROUPS_LIST_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct group_customer) + ARENA_ALIGNMENT \
    + 1000 * GROUP_CUSTOMER_ARENA_MAX)
extern const struct codec_type groups_list_reply_type;

#endif
