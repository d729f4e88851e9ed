/* A call that waits for answers from other shards. Internal to lookups.c and lookups_*.c. */
#ifndef MAITRED_NODE_CALLS_LOOKUPS_INTERNAL_H
#define MAITRED_NODE_CALLS_LOOKUPS_INTERNAL_H

#include "node/calls/calls.h"
#include "node/services/accounts/digest/alias_digest.h"
#include "schemas/generated/auth.h"
#include "schemas/generated/link.h"
#include "schemas/generated/members.h"
#include "schemas/generated/person.h"

#define QUESTION_BYTES_MAX 160
#define QUESTIONS_MAX ADD_MEMBERS_REQUEST_MEMBERS_COUNT_MAX

enum check {
    CHECK_LOGINS,
    CHECK_KEY,
    CHECK_CUSTOMER,
    CHECK_PROFILE,
    CHECK_SHORT_NAME,
    CHECK_SIGNUP,
    CHECK_DELETION,
    CHECK_MAIL_LINK,
    CHECK_EXPORT,
    CHECK_LINK
};

struct question {
    uint32_t method, hash;
    size_t len;
    uint8_t body[QUESTION_BYTES_MAX];
};

struct lookup {
    struct lookup *next;
    uint64_t call; /* token of the write */
    uint32_t hops;
    enum check check;
    bool waiting;
    bool link_works; /* of CHECK_MAIL_LINK */
    size_t asked, count;
    struct question questions[QUESTIONS_MAX];
    uint64_t name_fence;     /* from the answer to SHORT_NAME_PREPARE */
    struct link_maker maker; /* of CHECK_LINK */
    uint64_t invited_ms;     /* the same; 0: the link is no invitation */
    size_t login_users_count;
    struct id login_users[QUESTIONS_MAX]; /* from the answers to CHECK_LOGINS */
    size_t profile_len;                   /* of the answer to CHECK_PROFILE; 0: none came */
    uint8_t profile[GET_CONTACT_REPLY_ENCODED_MAX];
    struct {
        uint64_t call; /* 0: none */
        size_t len;
        uint8_t body[QUESTION_BYTES_MAX];
    } follower; /* a read with the write's request id, which must not overtake it */
    struct {
        size_t checked; /* of the request's logins */
        uint8_t digest[ALIAS_DIGEST_BYTES];
        bool is_id; /* the login spells `id`, and no address */
        struct id id;
        struct question question; /* its method is 0 once all have passed */
    } address;
    size_t len;
    uint8_t body[]; /* of the write */
};

static inline void set_question (struct question *question, uint32_t method, uint32_t hash, const void *request)
{
    *question = (struct question){.method = method, .hash = hash};
    enum status status = codec_encode (
        method_by_number (method)->request, request, question->body, sizeof question->body, &question->len);
    maitre_assert (status == STATUS_OK);
}

static inline void add_question (struct lookup *lookup, uint32_t method, uint32_t hash, const void *request)
{
    set_question (&lookup->questions[lookup->count++], method, hash, request);
}

/* lookups_address.c. The last two set address.question. */
bool lookups_address_applies (const struct calls *calls, const struct call *call);
void lookups_address_next (struct lookup *lookup, const struct call *call, struct arena *arena);
void lookups_address_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer);

/* lookups_link.c. Each adds the next question, if there is one. */
void lookups_link_begin (struct lookup *lookup, const struct call *call, const void *request);
void lookups_link_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer);

/* lookups_privacy.c, for CHECK_MAIL_LINK, CHECK_EXPORT and CHECK_DELETION. */
/* The body of the write, an auth.CloseAccount, with check_only. It is too large for a question. */
struct bytes lookups_privacy_trial (const struct lookup *lookup, uint8_t out[CLOSE_ACCOUNT_REQUEST_ENCODED_MAX]);
void lookups_privacy_begin (struct lookup *lookup, const struct call *call, struct bytes body, uint64_t rules);
void lookups_privacy_answered (
    struct calls *calls, struct lookup *lookup, struct call *call, const struct route_answer *answer);

/* Passes on a refusal without the hint at a leader, which is another shard's. */
static inline void pass_refusal (struct calls *calls, struct call *call, const struct route_answer *answer)
{
    call_answer (calls, call,
        &(struct route_answer){.status = answer->status,
            .reason = answer->reason,
            .message = answer->message,
            .body = answer->body,
            .retry_after_ms = answer->retry_after_ms});
}

#endif
