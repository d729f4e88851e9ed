/* The record of keys and secrets (node/keyring), as a call of the system shard. */
#include "node/services/frame/cluster/cluster.h"

#include "node/keyring/keyring.h"
#include "node/services/services.h"

void cluster_change_keyring_apply (struct service_call *call)
{
    struct key key = key_table (TABLE_KEYRING);
    struct keyring record;
    if ((call->principal.roles & ROLE_ADMIN) == 0) {
        service_refuse (call, STATUS_PERMISSION_DENIED, "ADMIN_ONLY",
            "only an administrator changes keys; ask one, or use an administrator's API key", NULL);
        return;
    }
    bool found = service_load (call, &key, &keyring_type, &record);
    if (found && !keyring_valid (&record))
        service_damage (call);
    if (!found || !keyring_valid (&record))
        record = keyring_none ();
    uint64_t before = record.number;
    enum keyring_verdict verdict = keyring_change (&record, call->request, call->arena);
    if (verdict != KEYRING_FINE) {
        const struct keyring_objection *objection = keyring_objection (verdict);
        service_refuse (call, objection->status, objection->reason, objection->message, NULL);
        return;
    }
    if (record.number != before)
        service_store (call, &key, &keyring_type, &record);
    struct change_keyring_reply reply = {.number = record.number};
    service_reply_ok (call, &change_keyring_reply_type, &reply);
}

bool services_keyring (struct state *state, struct bytes *record)
{
    struct key key = key_table (TABLE_KEYRING);
    return state_get (state, key_of (&key), record);
}
