/* Menus, and the fields of dishes and restaurants, for people and for spreadsheets.
 *
 * Module: client/cli/catalog.
 */
#ifndef MAITRE_SHOW_MENU_H
#define MAITRE_SHOW_MENU_H

#include "client/cli/names/show.h"

#define SHOW_MENU_UNITS_SIZE 24

/* Prints the reply of menu.Get. False if it cannot be read. */
bool show_menu (struct directory *directory, const json_t *request, const json_t *reply);

/* A capacity as a number, or "unlimited". */
const char *show_menu_units (uint64_t capacity, char out[SHOW_MENU_UNITS_SIZE]);

/* Options as --options takes them. */
void show_menu_options (FILE *out, const struct offer_option *options, size_t count, struct bytes currency);

/* Prints a line for each of these fields that is set. */
void show_menu_dish (const struct offer *offer);
void show_menu_settings (const struct provider *provider);

/* The cells of an exported offer: section, position, allergens, daily stock and options. */
void show_menu_add_cells (struct grid *grid, const struct offer *offer);

#endif
