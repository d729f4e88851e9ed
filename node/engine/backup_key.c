/* API keys with the scope `backup`. No handler has to know them, except those of the calls below. */
#include "node/engine/engine_internal.h"
#include "schemas/generated/auth.h"

bool backup_key_allows (const struct identity_claims *claims, const struct method *method)
{
    switch (method->number) {
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_OPEN:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_READ:
    case METHOD_NUMBER_CLUSTER_SNAPSHOT_CLOSE:
    case METHOD_NUMBER_CLUSTER_READ_LOG:
    case METHOD_NUMBER_CLUSTER_NOTE_BACKUP:
        return true;
    default:
        return claims->kind != PRINCIPAL_KIND_BACKUP_KEY;
    }
}
