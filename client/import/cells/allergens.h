/* The fourteen allergens in the common European languages.
 *
 * Module: client/import/cells. Thread safety: no state.
 *
 * Invariant: a word that is not understood makes the whole text unreadable. No allergen is ever dropped. Letters and
 * numbers are not understood, because menus assign them differently.
 */
#ifndef MAITRE_IMPORT_ALLERGENS_H
#define MAITRE_IMPORT_ALLERGENS_H

#include <stdint.h>

/* Reads a list such as "Milch, Eier", or "none", as a set of enum allergen. */
bool allergens_read (const char *text, uint64_t *set);

#endif
