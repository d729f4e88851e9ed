/* The ids of conversations that follow from their participants. Pure. */
#ifndef MAITRED_SCHEMAS_RUNTIME_CONVERSATION_ID_H
#define MAITRED_SCHEMAS_RUNTIME_CONVERSATION_ID_H

#include "schemas/runtime/ids.h"
#include "schemas/runtime/placement_hash.h"

#define IDS_PAIR_TIME (UINT64_C (1) << 47) /* no id that is made by a clock has this time */

/* The id of the conversation between a customer, or a booking, and a provider's desk. It has the provider's placement hash. */
static inline struct id ids_of_desk_talk (const struct id *customer, const struct id *provider)
{
    uint8_t both[2 * ID_SIZE];
    memcpy (both, customer->b, ID_SIZE);
    memcpy (both + ID_SIZE, provider->b, ID_SIZE);
    struct bytes pair = bytes_of (both, sizeof both);
    return id_make (siphash24_joined (0, 0, BYTES_LITERAL ("desk conversation, high:"), pair) | IDS_PAIR_TIME,
        id_hash (provider), siphash24_joined (0, 0, BYTES_LITERAL ("desk conversation, low:"), pair));
}

#endif
