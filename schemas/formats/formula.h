/* Texts that a spreadsheet would run as a formula. Exports put an apostrophe before them, and the import removes it.
 *
 * The web site has the same rule in desk/shared/export.tsx. Thread safety: no state.
 */
#ifndef MAITRED_SCHEMAS_FORMATS_FORMULA_H
#define MAITRED_SCHEMAS_FORMATS_FORMULA_H

#include "schemas/runtime/bytes.h"

bool formula_begins (struct bytes text);

#endif
