/* Prints providers, offers and availability. The commands are in import.h and members.h. */
#ifndef MAITRE_CLI_CATALOG_CATALOG_H
#define MAITRE_CLI_CATALOG_CATALOG_H

#include "client/cli/names/directory.h"

/* The offer that the request names first, or NULL. */
const struct known *show_asked_offer (struct directory *directory, const json_t *request);

/* show_search.c: the answers of avail.Search and avail.FindTable. */
void show_search (const json_t *reply);
bool show_tables (struct directory *directory, const json_t *reply);

/* Parts of a provider: its exceptions to the opening hours, and its turn times, pacing and shifts. */
void show_exceptions (const struct opening *opening);
void show_seating (const struct seating *seating);

/* An offer's resources, buffers, sessions, group rules and closures. */
void show_use (struct directory *directory, const struct offer *offer);

/* show_pricing.c: an offer's occupancy, rate plans and extras; the reply that has one promotion code, or a list. */
void show_pricing (const struct offer *offer, const char *currency);
void show_promotions (struct directory *directory, const json_t *reply);

/* Prints an answer for people. Returns false if it is not about the catalog or availability. */
bool show_catalog (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply);

#endif
