/* maitre catalog import: rooms, menus, prices and stock from a spreadsheet.
 *
 * Room: client/cli/catalog. Offers are known by their name. What the file does not say stays as it is; what is the same is not written, so that an
 * import that was stopped goes on when it is started again.
 */
#ifndef MAITRE_IMPORT_H
#define MAITRE_IMPORT_H

#include "client/cli/names/directory.h"
#include "client/cli/tables/table.h"

enum import_column {
    IMPORT_PROVIDER,
    IMPORT_OFFER,
    IMPORT_KIND,
    IMPORT_BY,
    IMPORT_PRICE,
    IMPORT_CURRENCY,
    IMPORT_PRICES,
    IMPORT_UNITS,
    IMPORT_STOCK,
    IMPORT_FROM,
    IMPORT_TO,
    IMPORT_LEAST,
    IMPORT_CANCEL_BEFORE,
    IMPORT_CANCEL_FEE,
    IMPORT_STATE,
    IMPORT_DESCRIPTION,
    IMPORT_PEOPLE,
    IMPORT_SECTION,
    IMPORT_POSITION,
    IMPORT_ALLERGENS,
    IMPORT_DAILY_STOCK,
    IMPORT_OPTIONS,
    IMPORT_COLUMNS
};

/* What a row asks for beside what there is. */
struct change {
    const struct table_row *row;
    const struct offer *have;      /* NULL: it is new */
    struct put_offer_request want; /* borrows from the row and from `have` */
    char currency[4];
    struct offer_price *prices; /* those of the row, which `want` borrows */
    void *options;              /* the same */
    struct bytes clear[2];      /* the fields that `want` removes */
    json_t *options_json;       /* the texts of `options` */
    char *words;                /* what is new or differs, for people; "" for nothing */
};

struct import {
    struct directory directory;
    struct table table;
    const char *currency; /* of prices that name none; or NULL */
    struct change *changes;
    size_t count;
    const struct offer **offers; /* all of the providers that were looked at */
    size_t offer_count;
    struct id *providers;
    size_t provider_count;
    void **pages; /* what offers points into */
    size_t page_count;
};

int cli_import (struct cli *cli);

/* Fills the change from its row. CLI_OK, else an exit code after a complaint that names the cell. */
int import_row (struct import *import, struct change *change);

/* Reads the columns of a dish, after the row's currency. Returns as import_row does. */
int import_dish_read (struct import *import, struct change *change);

/* Adds what differs in those columns to the words of a change, after a comma if it has some. */
void import_dish_write (FILE *out, const struct change *change);

/* All offers of the provider into import->offers, once. */
int import_load (struct import *import, const struct known *provider);

#endif
