/* A hash of everything that a caller sees of a reply. The recordings in test/compat depend on it. */
#ifndef MAITRED_TEST_SUPPORT_REPLY_HASH_H
#define MAITRED_TEST_SUPPORT_REPLY_HASH_H

#include "node/services/services.h"
#include "schemas/runtime/checksum.h"

static inline uint64_t reply_hash (const struct services_reply *reply)
{
    uint64_t sum = checksum64 ((uint64_t) reply->status * 2 + reply->replayed, reply->body);
    if (reply->reason != NULL)
        sum = checksum64 (sum, bytes_text (reply->reason));
    return reply->message != NULL ? checksum64 (sum, bytes_text (reply->message)) : sum;
}

#endif
