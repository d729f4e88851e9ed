/* Makes a small .xlsx file in memory, as ECMA-376 describes it. Its styles are 1: a date, 2: a percentage, 3: euros. */
#ifndef MAITRED_TEST_SUPPORT_XLSX_H
#define MAITRED_TEST_SUPPORT_XLSX_H

#include <string.h>
#include <zip.h>

#include "client/import/sheet/sheet.h"
#include "schemas/runtime/assert.h"

#define XLSX_RELATION "<Relationship Type='http://schemas.openxmlformats.org/officeDocument/2006/relationships/"

static inline void xlsx_add (zip_t *zip, const char *path, const char *text)
{
    zip_int64_t index = zip_file_add (zip, path, zip_source_buffer (zip, text, strlen (text), 0), 0);
    maitre_assert (index >= 0);
    zip_set_file_compression (zip, (zip_uint64_t) index, ZIP_CM_DEFLATE, 1);
}

/* `strings` are the <si> elements, and `rows` the <row> elements of the only visible sheet. The other two are
 * further elements at the end of the sheet and of the workbook. */
static inline struct bytes xlsx_make_with (
    struct pool *pool, const char *strings, const char *rows, const char *in_sheet, const char *in_workbook)
{
    zip_source_t *source = zip_source_buffer_create (NULL, 0, 0, NULL);
    zip_source_keep (source);
    zip_t *zip = zip_open_from_source (source, ZIP_TRUNCATE, NULL);
    xlsx_add (zip, "xl/workbook.xml",
        pool_format (pool,
            "<workbook xmlns:r='r'><sheets><sheet name='Old' state='hidden' r:id='a'/><sheet name='Menu' "
            "r:id='b'/></sheets>%s</workbook>",
            in_workbook));
    xlsx_add (zip, "xl/_rels/workbook.xml.rels",
        "<Relationships>" XLSX_RELATION "worksheet' Id='b' Target='/xl/worksheets/sheet2.xml'/>" XLSX_RELATION
        "styles' Id='c' Target='styles.xml'/>" XLSX_RELATION
        "sharedStrings' Id='d' Target='sharedStrings.xml'/></Relationships>");
    xlsx_add (zip, "xl/styles.xml",
        "<styleSheet><numFmts><numFmt numFmtId='164' formatCode='[Red]#,##0.00\\ [$€-407]'/></numFmts>"
        "<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs>"
        "<cellXfs><xf numFmtId='0'/><xf numFmtId='14'/><xf numFmtId='9'/><xf numFmtId='164'/></cellXfs></styleSheet>");
    xlsx_add (zip, "xl/sharedStrings.xml", pool_format (pool, "<sst>%s</sst>", strings));
    xlsx_add (zip, "xl/worksheets/sheet2.xml",
        pool_format (pool, "<worksheet><sheetData>%s</sheetData>%s</worksheet>", rows, in_sheet));
    zip_stat_t about;
    bool written = zip_close (zip) == 0 && zip_source_stat (source, &about) == 0 && zip_source_open (source) == 0;
    maitre_assert (written);
    uint8_t *file = pool_alloc (pool, about.size);
    zip_int64_t len = zip_source_read (source, file, about.size);
    zip_source_close (source);
    zip_source_free (source);
    return bytes_of (file, (size_t) len);
}

static inline struct bytes xlsx_make (struct pool *pool, const char *strings, const char *rows)
{
    return xlsx_make_with (pool, strings, rows, "", "");
}

#endif
