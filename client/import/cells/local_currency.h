/* The currency of the country that a time zone belongs to. It only orders the choices of a question.
 *
 * Module: client/import/cells. Thread safety: no state.
 */
#ifndef MAITRE_IMPORT_LOCAL_CURRENCY_H
#define MAITRE_IMPORT_LOCAL_CURRENCY_H

/* "PEN" for "America/Lima". "" for the euro area, whose currency is offered first anyway, and for unknown zones. */
const char *local_currency (const char *zone);

#endif
