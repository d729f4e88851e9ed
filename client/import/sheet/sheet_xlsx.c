/* The cells of one sheet of an Office Open XML workbook (ECMA-376). Formulas are not run: their stored results count. */
#include <stdlib.h>
#include <string.h>

#include "client/formats/text.h"
#include "client/import/sheet/number_format.h"
#include "client/import/sheet/package.h"

#define WORKBOOK "xl/workbook.xml"
#define TABS_MAX 1000
#define FORMAT_IDS 4096
#define FORMAT_CODE_BYTES_MAX 1024
#define STYLES_MAX 65536

struct tab {
    const char *name, *relation, *path;
};

struct workbook {
    struct package package;
    struct sheet *sheet;
    struct tab tabs[TABS_MAX];
    size_t tabs_count;
    const char *strings_path, *styles_path;
    bool counts_from_1904;
    bool has_placeholders; /* its writer has left the formulas to the reader, and stored 0 as their results */

    const char **strings;
    size_t strings_count;
    struct number_format formats[FORMAT_IDS]; /* by id */
    struct number_format *styles;
    size_t styles_count;
    bool in_cell_styles, in_formats, in_phonetics;

    /* The row and cell that are being read. A text can come in several runs. */
    const char *cells[SHEET_COLUMNS_MAX];
    size_t width, column, style;
    uint32_t line;
    char type; /* the first letter of the cell's type; 'f' for a text that a formula made */
    bool has_formula, has_value;
    char text[PACKAGE_TEXT_BYTES_MAX + 1];
    size_t text_len;
};

static bool is (const char *a, const char *b)
{
    return strcmp (a, b) == 0;
}

static bool is_set (const char **attributes, const char *name)
{
    const char *value = package_attribute (attributes, name);
    return is (value, "1") || is (value, "true");
}

static const char *copy_attribute (struct workbook *book, const char **attributes, const char *name)
{
    const char *value = package_attribute (attributes, name);
    return pool_copy (book->sheet->pool, value, strlen (value));
}

/* ---- the list of sheets */

static void start_workbook (void *user, const char *name, const char **attributes)
{
    struct workbook *book = user;
    if (is (name, "workbookPr") && is_set (attributes, "date1904"))
        book->counts_from_1904 = true;
    if (is (name, "calcPr") && is_set (attributes, "fullCalcOnLoad"))
        book->has_placeholders = true;
    if (!is (name, "sheet") || strstr (package_attribute (attributes, "state"), "idden") != NULL)
        return;
    if (book->tabs_count == TABS_MAX) {
        sheet_refuse (book->sheet, "the file has more than 1000 sheets; save the one to import by itself");
        return;
    }
    book->tabs[book->tabs_count++] = (struct tab){
        .name = copy_attribute (book, attributes, "name"), .relation = copy_attribute (book, attributes, "id")};
}

static void start_relation (void *user, const char *name, const char **attributes)
{
    struct workbook *book = user;
    const char *type = strrchr (package_attribute (attributes, "Type"), '/'), **path = NULL;
    const char *target = package_attribute (attributes, "Target"), *id = package_attribute (attributes, "Id");
    if (!is (name, "Relationship") || type == NULL)
        return;
    if (is (type, "/sharedStrings"))
        path = &book->strings_path;
    else if (is (type, "/styles"))
        path = &book->styles_path;
    for (size_t i = 0; i < book->tabs_count && path == NULL && is (type, "/worksheet"); i++)
        if (is (book->tabs[i].relation, id))
            path = &book->tabs[i].path;
    if (path != NULL && *path == NULL)
        *path = pool_format (book->sheet->pool, "%s%s", target[0] == '/' ? "" : "xl/", target + (target[0] == '/'));
}

/* ---- number formats */

static void start_style (void *user, const char *name, const char **attributes)
{
    struct workbook *book = user;
    unsigned long id = strtoul (package_attribute (attributes, "numFmtId"), NULL, 10);
    const char *code = package_attribute (attributes, "formatCode");
    book->in_cell_styles = book->in_cell_styles || is (name, "cellXfs");
    book->in_formats = book->in_formats || is (name, "numFmts");
    if (book->in_formats && is (name, "numFmt") && id < FORMAT_IDS && strlen (code) <= FORMAT_CODE_BYTES_MAX)
        book->formats[id] = number_format_of (id, code);
    if (!book->in_cell_styles || !is (name, "xf") || book->styles_count == STYLES_MAX)
        return;
    book->styles = pool_grow (book->sheet->pool, book->styles, book->styles_count, sizeof *book->styles);
    book->styles[book->styles_count++] = book->formats[id < FORMAT_IDS ? id : 0];
}

static void end_style (void *user, const char *name, const char *text)
{
    struct workbook *book = user;
    (void) text;
    book->in_cell_styles = book->in_cell_styles && !is (name, "cellXfs");
    book->in_formats = book->in_formats && !is (name, "numFmts");
}

/* ---- texts */

static void add_text (struct workbook *book, const char *text)
{
    for (; *text != '\0'; text++) {
        if (strncmp (text, "_x000D_", 7) == 0) /* the carriage return before a line feed */
            text += 6;
        else if (book->text_len < PACKAGE_TEXT_BYTES_MAX)
            book->text[book->text_len++] = *text;
        else
            package_refuse_long_cell (&book->package);
    }
    book->text[book->text_len] = '\0';
}

static void clear_text (struct workbook *book)
{
    book->text[0] = '\0';
    book->text_len = 0;
}

static void start_string (void *user, const char *name, const char **attributes)
{
    struct workbook *book = user;
    (void) attributes;
    book->in_phonetics = book->in_phonetics || is (name, "rPh");
    if (is (name, "si"))
        clear_text (book);
}

static void end_run (struct workbook *book, const char *name, const char *text)
{
    if (is (name, "t") && !book->in_phonetics)
        add_text (book, text);
    book->in_phonetics = book->in_phonetics && !is (name, "rPh");
}

static void end_string (void *user, const char *name, const char *text)
{
    struct workbook *book = user;
    end_run (book, name, text);
    if (!is (name, "si"))
        return;
    if (book->strings_count == SHEET_CELLS_MAX) {
        sheet_refuse (book->sheet, "the file has more than 2000000 texts; save the sheet to import by itself");
        return;
    }
    book->strings = pool_grow (book->sheet->pool, book->strings, book->strings_count, sizeof *book->strings);
    book->strings[book->strings_count++] = sheet_text (book->sheet, book->text, book->text_len);
    clear_text (book);
}

/* ---- cells */

/* "C7" has the column 3. Returns 0 if there is none. */
static size_t read_address (const char *at, uint32_t *line)
{
    size_t column = 0;
    for (; *at >= 'A' && *at <= 'Z' && column < 100000; at++)
        column = column * 26 + (size_t) (*at - 'A' + 1);
    *line = (uint32_t) strtoul (at, NULL, 10);
    return column;
}

/* The ranges follow the rows. A title that spans several columns stays one cell. */
static void merge_range (struct workbook *book, const char *range)
{
    const char *colon = strchr (range, ':');
    uint32_t first, last;
    size_t column = read_address (range, &first);
    if (column > 0 && colon != NULL && read_address (colon + 1, &last) > 0)
        sheet_merge (book->sheet, column - 1, first, last);
}

static void start_cell (struct workbook *book, const char **attributes)
{
    const char *type = package_attribute (attributes, "t");
    uint32_t line;
    size_t column = read_address (package_attribute (attributes, "r"), &line);
    book->column = column > 0 ? column : book->column + 1;
    book->style = strtoul (package_attribute (attributes, "s"), NULL, 10);
    book->type = type[0];
    if (is (type, "str"))
        book->type = 'f';
    book->has_formula = book->has_value = false;
    clear_text (book);
}

static void start_sheet (void *user, const char *name, const char **attributes)
{
    struct workbook *book = user;
    if (is (name, "c")) {
        start_cell (book, attributes);
    } else if (is (name, "mergeCell")) {
        merge_range (book, package_attribute (attributes, "ref"));
    } else if (is (name, "row")) {
        uint32_t line = (uint32_t) strtoul (package_attribute (attributes, "r"), NULL, 10);
        book->line = line > 0 ? line : book->line + 1;
        book->width = book->column = 0;
    } else {
        book->in_phonetics = book->in_phonetics || is (name, "rPh");
    }
}

static const char *cell_text (struct workbook *book)
{
    char number[NUMBER_TEXT_SIZE];
    if (book->text_len == 0) /* an empty cell would mean "unchanged", or "none" */
        return book->has_formula && (book->type != 'f' || !book->has_value) ? SHEET_NOT_CALCULATED : "";
    if (book->has_formula && book->has_placeholders && book->type != 'b' && is (book->text, "0"))
        return SHEET_NOT_CALCULATED;
    if (book->type == 's') {
        size_t index = strtoul (book->text, NULL, 10);
        if (index >= book->strings_count)
            package_refuse_damaged (&book->package);
        return index < book->strings_count ? book->strings[index] : "";
    }
    if (book->type == 'b')
        return is (book->text, "0") ? "false" : "true";
    const struct number_format *format = book->style < book->styles_count ? &book->styles[book->style] : book->formats;
    if ((book->type == '\0' || book->type == 'n') &&
        number_format_write (format, book->text, book->counts_from_1904, number))
        return sheet_text (book->sheet, number, strlen (number));
    return sheet_text (book->sheet, book->text, book->text_len);
}

static void end_cell (struct workbook *book)
{
    const char *text = cell_text (book);
    clear_text (book);
    if (text[0] == '\0' || book->column == 0)
        return;
    if (book->column > SHEET_COLUMNS_MAX) {
        sheet_refuse_width (book->sheet, book->line);
        return;
    }
    while (book->width < book->column)
        book->cells[book->width++] = "";
    book->cells[book->column - 1] = text;
}

static void end_sheet (void *user, const char *name, const char *text)
{
    struct workbook *book = user;
    if (is (name, "v")) {
        book->has_value = true;
        add_text (book, text);
    } else if (is (name, "f")) {
        book->has_formula = true;
    } else if (is (name, "c")) {
        end_cell (book);
    } else if (is (name, "row")) {
        sheet_add_row (book->sheet, book->line, book->cells, book->width);
        book->width = 0;
    } else {
        end_run (book, name, text);
    }
}

/* ---- the workbook */

static bool read_shared_parts (struct workbook *book)
{
    static const struct package_handlers workbook = {start_workbook, NULL}, relations = {start_relation, NULL},
                                         styles = {start_style, end_style}, strings = {start_string, end_string};
    struct package *package = &book->package;
    if (!package_has (package, WORKBOOK))
        return sheet_refuse (
            book->sheet, package_has (package, "content.xml")
                             ? "the file is an OpenDocument file; save the table as .xlsx or CSV"
                             : "the file is a ZIP archive, but not .xlsx; save the table as .xlsx or CSV");
    for (unsigned long id = 0; id < FORMAT_IDS; id++)
        book->formats[id] = number_format_of (id, NULL);
    return package_read (package, WORKBOOK, &workbook, book) &&
           package_read (package, "xl/_rels/workbook.xml.rels", &relations, book) &&
           (book->styles_path == NULL || package_read (package, book->styles_path, &styles, book)) &&
           (book->strings_path == NULL || package_read (package, book->strings_path, &strings, book));
}

static bool read_tabs (struct workbook *book, const char *wanted)
{
    static const struct package_handlers handlers = {start_sheet, end_sheet};
    struct sheet *sheet = book->sheet;
    sheet->tabs = pool_alloc (sheet->pool, book->tabs_count * sizeof *sheet->tabs);
    for (size_t i = 0; i < book->tabs_count; i++) {
        const struct tab *tab = &book->tabs[i];
        if (tab->path == NULL) /* a chart */
            continue;
        sheet->tabs[sheet->tabs_count++] = tab->name;
        if (sheet->count > 0 || (wanted != NULL && !text_same (wanted, tab->name)))
            continue;
        sheet->tab = tab->name;
        book->line = 0;
        if (!package_read (&book->package, tab->path, &handlers, book))
            return false;
    }
    return sheet->tab != NULL || wanted == NULL ||
           sheet_refuse (sheet, pool_format (sheet->pool, "the file has no sheet named %s; check the name", wanted));
}

bool sheet_xlsx_read (struct sheet *sheet, struct bytes file, const struct sheet_options *options)
{
    struct workbook *book = pool_alloc (sheet->pool, sizeof *book);
    book->sheet = sheet;
    bool fine =
        package_init (&book->package, sheet, file) && read_shared_parts (book) && read_tabs (book, options->tab);
    package_close (&book->package);
    return fine;
}
