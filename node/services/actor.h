/* A caller as it travels between nodes and shards. Module: node/services, pure; everybody may include it. */
#ifndef MAITRED_NODE_SERVICES_ACTOR_H
#define MAITRED_NODE_SERVICES_ACTOR_H

#include "node/services/rule_set.h"
#include "schemas/generated/log.h"

static inline struct actor actor_of (const struct principal *caller)
{
    return (struct actor){.principal = caller->id,
        .kind = caller->kind,
        .roles = caller->roles,
        .has_second_factor = caller->second_factor,
        .second_factor = caller->second_factor};
}

static inline struct principal actor_principal (const struct actor *actor)
{
    return (struct principal){actor->principal, actor->kind, actor->roles, actor->second_factor};
}

#endif
