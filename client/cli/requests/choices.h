/* What a customer takes of a dish's choices: "Pizza + Large + Cheese:2".
 *
 * Room: client/cli/requests.
 */
#ifndef MAITRE_CHOICES_H
#define MAITRE_CHOICES_H

#include "client/cli/names/directory.h"

/* Takes the choices out of the name of an order line's offer, unless an offer has that whole name. Returns the exit code. */
int choices_split (struct directory *directory, json_t *line);

#endif
