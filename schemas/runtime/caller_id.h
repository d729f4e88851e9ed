/* The ids of customers without an account for whom a desk books. Pure. */
#ifndef MAITRED_SCHEMAS_RUNTIME_CALLER_ID_H
#define MAITRED_SCHEMAS_RUNTIME_CALLER_ID_H

#include "schemas/runtime/ids.h"

/* The desk marks them by the start of the id. Any other id that it names could be that of an account or API key, now or
 * later, and a link would then have its wallet and its rights. */
static inline bool id_is_caller (const struct id *customer)
{
    static const char mark[] = "caller";
    return memcmp (customer->b, mark, sizeof mark - 1) == 0;
}

#endif
