/* Made by maitred_codegen from schemas/members.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_MEMBERS_H
#define MAITRED_SCHEMAS_GENERATED_MEMBERS_H

#include "schemas/runtime/codec.h"


enum member_role {
    MEMBER_ROLE_OWNER = 1,
    MEMBER_ROLE_STAFF = 2,
    MEMBER_ROLE_KITCHEN = 3,
    MEMBER_ROLE_COURIER = 4,
};
extern const struct codec_enum member_role_enum;

struct member {
    struct id provider;
    struct id member; /* a user or an API key */
    uint64_t role; /* enum member_role */
    bool has_login;
    struct bytes login; /* the login as it was given, for display */
    uint64_t since_ms; /* when they became a member, in any role */
    struct id added_by;
};
#define MEMBER_ENCODED_MAX 134
#define MEMBER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type member_type;

struct new_member {
    bool has_login;
    struct bytes login; /* a user's login; otherwise set `member` */
    uint64_t role; /* enum member_role */
    bool has_member;
    struct id member; /* the id of an API key */
};
#define NEW_MEMBER_ENCODED_MAX 88
#define NEW_MEMBER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type new_member_type;

/* Adds members atomically. Once a provider that predates memberships has members, other users with the `staff` role can no longer act for it. */
struct add_members_request {
    struct id provider;
    struct new_member *members; /* 1..64; existing members get the new role */
    size_t members_count;
    bool has_login_users;
    struct id *login_users; /* 1..64; leave it out: the node sets it for logins that a deleted user had before */
    size_t login_users_count;
};
#define ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX 64
#define ADD_MEMBERS_REQUEST_LOGIN_USERS_COUNT_MAX 64
#define ADD_MEMBERS_REQUEST_ENCODED_MAX 6747
#define ADD_MEMBERS_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct new_member) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type add_members_request_type;

struct add_members_reply {
    struct id provider;
    uint64_t members; /* the number of members after the change */
};
#define ADD_MEMBERS_REPLY_ENCODED_MAX 29
#define ADD_MEMBERS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type add_members_reply_type;

struct remove_member_request {
    struct id provider;
    bool has_login;
    struct bytes login;
    bool has_member;
    struct id member;
};
#define REMOVE_MEMBER_REQUEST_ENCODED_MAX 104
#define REMOVE_MEMBER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type remove_member_request_type;

struct list_members_request {
    struct id provider;
};
#define LIST_MEMBERS_REQUEST_ENCODED_MAX 19
#define LIST_MEMBERS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_members_request_type;

struct list_members_reply {
    struct member *members; /* 0..256 */
    size_t members_count;
    bool any_staff; /* true: the provider has no members yet, so anyone with the staff role may act for it */
};
#define LIST_MEMBERS_REPLY_MEMBERS_COUNT_MAX 256
#define LIST_MEMBERS_REPLY_ENCODED_MAX 34311
#define LIST_MEMBERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct member) + ARENA_ALIGNMENT)
extern const struct codec_type list_members_reply_type;

/* Someone who has recently acted for the provider without being a member. */
struct missing_member {
    struct id member;
    uint64_t role; /* enum member_role; the role that matches their activity */
    uint64_t last_ms; /* the time of their last activity */
    uint64_t times;
};
#define MISSING_MEMBER_ENCODED_MAX 41
#define MISSING_MEMBER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type missing_member_type;

struct list_missing_members_reply {
    struct missing_member *members; /* 0..64 */
    size_t members_count;
};
#define LIST_MISSING_MEMBERS_REPLY_MEMBERS_COUNT_MAX 64
#define LIST_MISSING_MEMBERS_REPLY_ENCODED_MAX 2628
#define LIST_MISSING_MEMBERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 64 * sizeof (struct missing_member) + ARENA_ALIGNMENT)
extern const struct codec_type list_missing_members_reply_type;

#endif
