/* How a spreadsheet's number format shows a number: as a date or a percentage, rounded, or with a currency.
 *
 * Module: client/import/sheet. Thread safety: no state.
 */
#ifndef MAITRE_IMPORT_NUMBER_FORMAT_H
#define MAITRE_IMPORT_NUMBER_FORMAT_H

enum number_kind { NUMBER_PLAIN, NUMBER_DATE, NUMBER_PERCENT };

struct number_format {
    enum number_kind kind;
    bool rounds;
    unsigned decimals, width;   /* that it is rounded to; the digits before the point, with leading zeros */
    char before[24], after[24]; /* the texts that are shown beside the number, such as a currency */
};

#define NUMBER_TEXT_SIZE 96

/* `code` is NULL for the formats that the standard defines by their id. */
struct number_format number_format_of (unsigned long id, const char *code);

/* Writes the stored `value` as invariant 3 of sheet.h says. False if it is not a number of a sensible size. */
bool number_format_write (
    const struct number_format *format, const char *value, bool counts_from_1904, char out[NUMBER_TEXT_SIZE]);

#endif
