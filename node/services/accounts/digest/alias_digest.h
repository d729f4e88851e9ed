/* The digests by which the directory knows aliases.
 *
 * Module: node/services/accounts/digest, pure. It needs no state, so the node that receives a call may use it too.
 */
#ifndef MAITRED_NODE_SERVICES_ACCOUNTS_DIGEST_ALIAS_DIGEST_H
#define MAITRED_NODE_SERVICES_ACCOUNTS_DIGEST_ALIAS_DIGEST_H

#include "schemas/generated/alias.h"

#define ALIAS_DIGEST_BYTES 32

/* Each returns `out`. In an address, the case of ASCII letters and the blanks around it do not count. */
struct bytes alias_digest_email (struct bytes email, uint8_t out[ALIAS_DIGEST_BYTES]);
struct bytes alias_digest_identity (const struct external_identity *identity, uint8_t out[ALIAS_DIGEST_BYTES]);

/* The one comparison of addresses, and of logins that look like them. */
bool alias_same_email (struct bytes one, struct bytes other);

/* Whether the text has an "@" within a word. */
bool alias_looks_like_email (struct bytes text);

/* False if the text is no proof of an address. */
bool alias_link_name (struct bytes proof, uint8_t out[LINK_NAME_LEN_MAX]);

#endif
