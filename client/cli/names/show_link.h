/* What the cluster says about a webhook or a calendar's export, and about its maker. */
#ifndef MAITRE_SHOW_LINK_H
#define MAITRE_SHOW_LINK_H

#include "client/cli/names/directory.h"

/* Whether its maker lacks the right to it now. */
bool show_link_has_stopped (struct directory *directory, const struct id *link);

/* The login of a member of the provider, or else the end of the id. Returns `out`. */
const char *show_link_maker (
    struct directory *directory, const struct id *provider, const struct id *who, char out[DIRECTORY_NAME_SIZE]);

#endif
