/* The business rules of cluster versions 1 to 3. Frozen: see node/legacy/README.md.
 *
 * Pure. Only node/machine may include this header. services_config.rules_known must not be 0.
 */
#ifndef MAITRED_NODE_LEGACY_LEGACY_H
#define MAITRED_NODE_LEGACY_LEGACY_H

#include "node/services/rule_set.h"

extern const struct rule_set legacy_rule_set;

#endif
