/* The XML parts of a ZIP archive, read as a stream of elements.
 *
 * Module: client/import/sheet (libzip, expat). Thread safety: one thread at a time.
 *
 * Invariants
 *   1. At most SHEET_UNPACKED_BYTES_MAX are unpacked in all, whatever sizes the archive claims.
 *   2. A part with a document type is refused, so no entity is ever expanded.
 */
#ifndef MAITRE_IMPORT_PACKAGE_H
#define MAITRE_IMPORT_PACKAGE_H

#include "client/import/sheet/sheet.h"

struct package {
    struct sheet *sheet; /* gets the errors */
    struct zip *zip;
    size_t unpacked;
    char *text; /* of the element that is being read */
};

/* Names come without their namespace prefix. A handler stops the reading by setting the sheet's error. */
struct package_handlers {
    void (*start) (void *user, const char *name, const char **attributes);
    void (*end) (void *user, const char *name, const char *text); /* may be NULL */
};

#define PACKAGE_TEXT_BYTES_MAX ((size_t) 131072) /* of one element; Excel's limit is 32,767 characters */

/* False with the sheet's error. package_close is due in either case. */
bool package_init (struct package *package, struct sheet *sheet, struct bytes file);
void package_close (struct package *package);

bool package_has (const struct package *package, const char *path);
bool package_read (struct package *package, const char *path, const struct package_handlers *handlers, void *user);

/* "" if the element does not have it. */
const char *package_attribute (const char **attributes, const char *name);

bool package_refuse_damaged (struct package *package);
bool package_refuse_long_cell (struct package *package);

#endif
