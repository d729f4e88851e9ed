/* Made by maitred_codegen from schemas/link.cddl. Do not edit: change that file, build codegen_run. */
#ifndef MAITRED_SCHEMAS_GENERATED_LINK_H
#define MAITRED_SCHEMAS_GENERATED_LINK_H

#include "schemas/runtime/codec.h"


/* The right that a link came from: a membership of the provider, or the role operator or admin of an account or API key */
enum link_right {
    LINK_RIGHT_MEMBER = 1,
    LINK_RIGHT_OPERATOR_ACCOUNT = 2,
    LINK_RIGHT_OPERATOR_KEY = 3,
};
extern const struct codec_enum link_right_enum;

struct link_maker {
    struct id who; /* the account or API key */
    uint64_t right; /* enum link_right */
    bool has_member_since_ms;
    uint64_t member_since_ms; /* stored only: tells their membership from a later one */
};
#define LINK_MAKER_ENCODED_MAX 31
#define LINK_MAKER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type link_maker_type;

struct check_link_request {
    struct id link; /* a webhook or a calendar */
};
#define CHECK_LINK_REQUEST_ENCODED_MAX 19
#define CHECK_LINK_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type check_link_request_type;

struct check_link_reply {
    bool has_maker;
    struct link_maker maker; /* absent: unknown, so the link works until it is replaced or removed */
};
#define CHECK_LINK_REPLY_ENCODED_MAX 33
#define CHECK_LINK_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type check_link_reply_type;

#endif
