/* Made by maitred_codegen from schemas/members.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_MEMBERS_H
#define MAITRED_SCHEMAS_GENERATED_MEMBERS_H

#include "schemas/runtime/codec.h"
#include "schemas/generated/link.h"


enum member_role {
    MEMBER_ROLE_OWNER = 1,
    MEMBER_ROLE_STAFF = 2,
    MEMBER_ROLE_KITCHEN = 3,
    MEMBER_ROLE_COURIER = 4,
};
extern const struct codec_enum member_role_enum;

/* These are not roles, because programs of earlier releases could not decode a list of members with a new role. */
enum staff_job {
    STAFF_JOB_WAITER = 1,
    STAFF_JOB_HOUSEKEEPER = 2,
};
extern const struct codec_enum staff_job_enum;

struct member {
    struct id provider;
    struct id member; /* a user or an API key */
    uint64_t role; /* enum member_role */
    bool has_login;
    struct bytes login; /* the login as it was given, for display */
    uint64_t since_ms; /* when they became a member, in any role */
    struct id added_by;
    bool has_job;
    uint64_t job; /* enum staff_job; narrows the role staff; absent: the front desk */
};
#define MEMBER_ENCODED_MAX 138
#define MEMBER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type member_type;

struct new_member {
    bool has_login;
    struct bytes login; /* a user's login; otherwise set `member` */
    uint64_t role; /* enum member_role */
    bool has_member;
    struct id member; /* the id of an API key */
    bool has_job;
    uint64_t job; /* enum staff_job; narrows the role staff; absent: the front desk */
};
#define NEW_MEMBER_ENCODED_MAX 92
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
#define ADD_MEMBERS_REQUEST_ENCODED_MAX 7003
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

struct staff_invitation {
    struct id invitation;
    struct bytes email;
    uint64_t role; /* enum member_role */
    bool has_job;
    uint64_t job; /* enum staff_job */
    uint64_t expires_ms;
    bool has_maker;
    struct link_maker maker; /* stored only */
    bool has_digest;
    struct bytes digest; /* stored only: of the code in the latest mail */
};
#define STAFF_INVITATION_ENCODED_MAX 357
#define STAFF_INVITATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type staff_invitation_type;

struct list_members_reply {
    struct member *members; /* 0..256 */
    size_t members_count;
    bool any_staff; /* true: the provider has no members yet, so anyone with the staff role may act for it */
    bool has_factor_required;
    bool factor_required; /* members must log in with a second factor */
    bool has_invitations;
    struct staff_invitation *invitations; /* 1..32; for owners */
    size_t invitations_count;
};
#define LIST_MEMBERS_REPLY_MEMBERS_COUNT_MAX 256
#define LIST_MEMBERS_REPLY_INVITATIONS_COUNT_MAX 32
#define LIST_MEMBERS_REPLY_ENCODED_MAX 46768
#define LIST_MEMBERS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct member) + ARENA_ALIGNMENT \
    + 32 * sizeof (struct staff_invitation) + ARENA_ALIGNMENT)
extern const struct codec_type list_members_reply_type;

struct require_factor_request {
    struct id provider;
    bool required;
};
#define REQUIRE_FACTOR_REQUEST_ENCODED_MAX 21
#define REQUIRE_FACTOR_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type require_factor_request_type;

/* Stored for each provider that has any. */
struct staff_invitations {
    struct staff_invitation *invitations; /* 1..32 */
    size_t invitations_count;
};
#define STAFF_INVITATIONS_INVITATIONS_COUNT_MAX 32
#define STAFF_INVITATIONS_ENCODED_MAX 11428
#define STAFF_INVITATIONS_ARENA_MAX (UINT64_C (0) \
    + 32 * sizeof (struct staff_invitation) + ARENA_ALIGNMENT)
extern const struct codec_type staff_invitations_type;

struct invite_member_request {
    struct id provider;
    struct bytes email; /* an earlier invitation to this address ends */
    uint64_t role; /* enum member_role */
    bool has_job;
    uint64_t job; /* enum staff_job; narrows the role staff; absent: the front desk */
};
#define INVITE_MEMBER_REQUEST_ENCODED_MAX 280
#define INVITE_MEMBER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type invite_member_request_type;

struct withdraw_invitation_request {
    struct id provider;
    struct bytes email;
};
#define WITHDRAW_INVITATION_REQUEST_ENCODED_MAX 276
#define WITHDRAW_INVITATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type withdraw_invitation_request_type;

struct issue_invitation_request {
    struct id provider;
    struct id invitation;
    struct bytes code; /* a random code of at least 20 characters, generated by the caller */
};
#define ISSUE_INVITATION_REQUEST_ENCODED_MAX 297
#define ISSUE_INVITATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type issue_invitation_request_type;

struct accept_invitation_request {
    struct id provider;
    struct bytes login; /* the caller's own */
    struct bytes code; /* from the link in the mail */
};
#define ACCEPT_INVITATION_REQUEST_ENCODED_MAX 346
#define ACCEPT_INVITATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type accept_invitation_request_type;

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
