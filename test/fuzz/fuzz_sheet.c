/* The import's readers. An input is a file; or, after the byte 'x', the rows of a sheet that is packed as .xlsx here, so
 * that mutations reach the XML behind the archive's checksums. */
#include <locale.h>

#include "client/import/cells/allergens.h"
#include "client/import/cells/amount.h"
#include "client/import/cells/day.h"
#include "client/import/cells/heading.h"
#include "client/import/sheet/number_format.h"
#include "schemas/runtime/codec.h"
#include "test/fuzz/fuzz.h"
#include "test/support/xlsx.h"

static void check_cell (const char *text)
{
    struct amount amount;
    struct date date = {0};
    uint64_t number = 0;
    maitre_assert (codec_utf8_valid (bytes_text (text)));
    if (amount_parse (text, &amount) && amount_minor (&amount, "EUR", amount_point (&amount), &number) == MONEY_FINE) {
        char shown[MONEY_TEXT_SIZE];
        uint64_t again = 0;
        bool read = amount_parse (money_show (number, "EUR", shown), &amount) &&
                    amount_minor (&amount, "EUR", MONEY_POINT_UNKNOWN, &again) == MONEY_FINE;
        maitre_assert (read && again == number);
    }
    if (day_read (text, DATE_DAY_FIRST, &date) == DATE_FINE)
        maitre_assert (date.day >= 0 && date.hour < 24);
    if (day_read_time (text, &date))
        maitre_assert (date.hour >= 0 && date.hour < 24);
    if (amount_tax_rate (text, &number))
        maitre_assert (number <= 10000);
    if (allergens_read (text, &number))
        maitre_assert (number < 1U << 14);
    amount_count (text, MONEY_POINT_UNKNOWN, true, &number);
    amount_currency_in (text, &amount);
    char formatted[NUMBER_TEXT_SIZE];
    struct number_format format = number_format_of (0, text);
    if (number_format_write (&format, "-123456789012.345", false, formatted))
        maitre_assert (codec_utf8_valid (bytes_text (formatted)));
    for (enum heading_table table = HEADING_OFFERS; table <= HEADING_BOOKINGS; table++) {
        struct heading heading = heading_read (table, text);
        maitre_assert (heading.meaning > MEANINGS || (meanings[heading.meaning].tables & table) != 0);
    }
}

int LLVMFuzzerTestOneInput (const uint8_t *data, size_t size)
{
    struct pool pool = {0};
    struct sheet sheet;
    struct bytes file = bytes_of (data, size);
    const char *locale = setlocale (LC_CTYPE, "C.UTF-8");
    maitre_assert (locale != NULL);
    if (size > 0 && data[0] == 'x')
        file = xlsx_make (&pool, "<si><t>Soup</t></si>", pool_copy (&pool, data + 1, size - 1));
    bool fine = sheet_read (&sheet, &pool, file, &(struct sheet_options){0});
    maitre_assert (fine == (sheet.error == NULL));
    maitre_assert (fine || codec_utf8_valid (bytes_text (sheet.error)));
    for (size_t i = 0; fine && i < sheet.count; i++) {
        maitre_assert (sheet.rows[i].count >= 1 && sheet.rows[i].count <= SHEET_COLUMNS_MAX);
        for (size_t k = 0; k < sheet.rows[i].count; k++)
            check_cell (sheet.rows[i].cells[k]);
    }
    pool_close (&pool);
    return 0;
}
