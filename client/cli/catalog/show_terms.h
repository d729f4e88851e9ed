/* Prints an offer's terms, restrictions and days. */
#ifndef MAITRE_CLI_CATALOG_SHOW_TERMS_H
#define MAITRE_CLI_CATALOG_SHOW_TERMS_H

#include "client/cli/names/directory.h"

/* The offer's restrictions and terms, and those of its rate plans. */
void show_terms_of_offer (const struct offer *offer);
void show_terms_warnings (const struct offer *offer);

/* The answer of catalog.GetDays. Returns false if it cannot be read. */
bool show_terms_days (const json_t *json);

#endif
