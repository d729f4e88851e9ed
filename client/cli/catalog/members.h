/* maitre catalog members: who acts for a provider, and who does so without being a member.
 *
 * Room: client/cli/catalog.
 */
#ifndef MAITRE_MEMBERS_H
#define MAITRE_MEMBERS_H

#include "client/cli/base/cli.h"

int cli_members (struct cli *cli);

#endif
