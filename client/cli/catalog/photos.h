/* `maitre photo`: the photos of a provider or an offer, which people name by their position. */
#ifndef MAITRE_CLI_CATALOG_PHOTOS_H
#define MAITRE_CLI_CATALOG_PHOTOS_H

#include "client/cli/base/cli.h"

int cli_photo_add (struct cli *cli);
int cli_photo_list (struct cli *cli);
int cli_photo_edit (struct cli *cli);
int cli_photo_delete (struct cli *cli);
int cli_photo_save (struct cli *cli);

#endif
