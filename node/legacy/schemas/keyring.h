#ifndef MAITRED_LEGACY_GENERATED_KEYRING_H
#define MAITRED_LEGACY_GENERATED_KEYRING_H

#include "schemas/runtime/codec.h"

#define SECRET_RING_LEN_MAX 160

enum keyring_step {
    KEYRING_STEP_FORBID = 1,
    KEYRING_STEP_ALLOW = 2,
    KEYRING_STEP_ADD_KEY = 3,
    KEYRING_STEP_TAKE_KEY = 4,
    KEYRING_STEP_ADD_SECRET = 5,
    KEYRING_STEP_HAS_SECRET = 6,
    KEYRING_STEP_END_SECRET = 7,
};
extern const struct codec_enum keyring_step_enum;

/* What an administrator says; the node that hears it does the rest. */
enum key_word {
    KEY_WORD_FORBID = 1,
    KEY_WORD_ALLOW = 2,
    KEY_WORD_RENEW_KEY = 3,
    KEY_WORD_RENEW_SECRET = 4,
    KEY_WORD_END_SECRET = 5,
};
extern const struct codec_enum key_word_enum;

struct node_keys {
    uint64_t node;
    bool has_key;
    struct bytes key; /* in the place of that of the files */
    bool has_next;
    struct bytes next; /* counts as well: the node goes over to it */
    bool has_forbidden;
    bool forbidden; /* the machine is lost, and no key of it counts */
};
#define NODE_KEYS_ENCODED_MAX 76
#define NODE_KEYS_ARENA_MAX (UINT64_C (0))
extern const struct codec_type node_keys_type;

struct keyring {
    uint64_t number; /* grows with every change */
    struct node_keys *nodes; /* 0..255; ascending */
    size_t nodes_count;
    uint64_t secret; /* the newest one; 1 is that of the files */
    uint64_t signs; /* tokens: the newest one, once every node has it */
    uint64_t oldest; /* whose tokens count */
    bool has_print;
    struct id print; /* a hash of the newest one */
    uint64_t *awaited; /* 0..255; nodes that do not have it yet */
    size_t awaited_count;
};
#define KEYRING_NODES_COUNT_MAX 255
#define KEYRING_AWAITED_COUNT_MAX 255
#define KEYRING_ENCODED_MAX 19937
#define KEYRING_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (struct node_keys) + ARENA_ALIGNMENT \
    + 255 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type keyring_type;

struct change_keyring_request {
    uint64_t step; /* enum keyring_step */
    bool has_node;
    uint64_t node;
    bool has_key;
    struct bytes key; /* add_key: its next one; take_key: the one that it uses now, alone */
    bool has_secret;
    uint64_t secret;
    bool has_print;
    struct id print; /* add_secret, as the next */
    bool has_awaited;
    uint64_t *awaited; /* 1..255 */
    size_t awaited_count;
};
#define CHANGE_KEYRING_REQUEST_AWAITED_COUNT_MAX 255
#define CHANGE_KEYRING_REQUEST_ENCODED_MAX 576
#define CHANGE_KEYRING_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 255 * sizeof (uint64_t) + ARENA_ALIGNMENT)
extern const struct codec_type change_keyring_request_type;

struct change_keyring_reply {
    uint64_t number;
};
#define CHANGE_KEYRING_REPLY_ENCODED_MAX 11
#define CHANGE_KEYRING_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_keyring_reply_type;

struct change_keys_request {
    uint64_t word; /* enum key_word */
    bool has_node;
    uint64_t node; /* of the first three */
    bool has_secret;
    uint64_t secret; /* renew_secret: the number that the new one gets, so that it happens once */
};
#define CHANGE_KEYS_REQUEST_ENCODED_MAX 10
#define CHANGE_KEYS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_keys_request_type;

struct change_keys_reply {
    uint64_t number; /* of the record that has it, or had it already */
};
#define CHANGE_KEYS_REPLY_ENCODED_MAX 11
#define CHANGE_KEYS_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type change_keys_reply_type;

struct keyring_request {
    bool has_known;
    uint64_t known; /* the number of the record that is known */
};
#define KEYRING_REQUEST_ENCODED_MAX 11
#define KEYRING_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type keyring_request_type;

struct keyring_reply {
    bool has_keyring;
    struct keyring keyring; /* if it is newer */
    bool has_secrets;
    struct bytes secrets; /* to another node, over a connection with CURVE */
};
#define KEYRING_REPLY_ENCODED_MAX 20102
#define KEYRING_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1 * KEYRING_ARENA_MAX)
extern const struct codec_type keyring_reply_type;

#endif
