#include "client/import/sheet/package.h"

#include <expat.h>
#include <string.h>
#include <zip.h>

#define PARTS_MAX 10000
#define DEPTH_MAX 64
#define TOKEN_BYTES_MAX ((size_t) 1 << 20) /* expat reads an unfinished tag again with every chunk */
#define CHUNK_BYTES 65536

struct reading {
    struct package *package;
    const struct package_handlers *handlers;
    void *user;
    XML_Parser parser;
    size_t text_len, depth;
    size_t bytes_since_element;
};

bool package_refuse_damaged (struct package *package)
{
    return sheet_refuse (package->sheet, "the .xlsx file is corrupt or incomplete; save it again");
}

bool package_refuse_long_cell (struct package *package)
{
    return sheet_refuse (package->sheet, "a cell has more than 128 KiB of text; shorten it");
}

static bool refuse_large (struct package *package)
{
    return sheet_refuse (package->sheet,
        pool_format (package->sheet->pool, "the file is larger than %zu MiB when it is unpacked; split it",
            SHEET_UNPACKED_BYTES_MAX >> 20));
}

bool package_init (struct package *package, struct sheet *sheet, struct bytes file)
{
    *package = (struct package){.sheet = sheet, .text = pool_alloc (sheet->pool, PACKAGE_TEXT_BYTES_MAX + 1)};
    zip_source_t *source = zip_source_buffer_create (file.data, file.len, 0, NULL);
    package->zip = source != NULL ? zip_open_from_source (source, ZIP_RDONLY, NULL) : NULL;
    if (package->zip == NULL)
        zip_source_free (source);
    return (package->zip != NULL && zip_get_num_entries (package->zip, 0) <= PARTS_MAX) ||
           package_refuse_damaged (package);
}

void package_close (struct package *package)
{
    if (package->zip != NULL)
        zip_discard (package->zip);
    package->zip = NULL;
}

bool package_has (const struct package *package, const char *path)
{
    return zip_name_locate (package->zip, path, ZIP_FL_NOCASE) >= 0;
}

static const char *local_name (const char *name)
{
    const char *colon = strrchr (name, ':');
    return colon != NULL ? colon + 1 : name;
}

const char *package_attribute (const char **attributes, const char *name)
{
    for (; attributes[0] != NULL; attributes += 2)
        if (strcmp (local_name (attributes[0]), name) == 0)
            return attributes[1];
    return "";
}

/* expat may call a handler once more after it was told to stop. */
static bool has_stopped (const struct reading *reading)
{
    if (reading->package->sheet->error != NULL)
        XML_StopParser (reading->parser, XML_FALSE);
    return reading->package->sheet->error != NULL;
}

static void on_start (void *user, const char *name, const char **attributes)
{
    struct reading *reading = user;
    reading->text_len = reading->bytes_since_element = 0;
    if (++reading->depth > DEPTH_MAX)
        package_refuse_damaged (reading->package);
    if (!has_stopped (reading))
        reading->handlers->start (reading->user, local_name (name), attributes);
}

static void on_end (void *user, const char *name)
{
    struct reading *reading = user;
    reading->package->text[reading->text_len] = '\0';
    reading->text_len = 0;
    reading->depth--;
    if (!has_stopped (reading) && reading->handlers->end != NULL)
        reading->handlers->end (reading->user, local_name (name), reading->package->text);
}

static void on_text (void *user, const char *text, int len)
{
    struct reading *reading = user;
    if ((size_t) len > PACKAGE_TEXT_BYTES_MAX - reading->text_len)
        package_refuse_long_cell (reading->package);
    if (has_stopped (reading))
        return;
    memcpy (reading->package->text + reading->text_len, text, (size_t) len);
    reading->text_len += (size_t) len;
}

static void on_doctype (void *user, const char *name, const char *system, const char *public, int has_subset)
{
    struct reading *reading = user;
    (void) name;
    (void) system;
    (void) public;
    (void) has_subset;
    package_refuse_damaged (reading->package);
    XML_StopParser (reading->parser, XML_FALSE);
}

static void parse (struct reading *reading, zip_file_t *file)
{
    struct package *package = reading->package;
    for (zip_int64_t got = 1; got > 0 && package->sheet->error == NULL;) {
        void *chunk = XML_GetBuffer (reading->parser, CHUNK_BYTES);
        got = chunk != NULL ? zip_fread (file, chunk, CHUNK_BYTES) : -1;
        package->unpacked += got > 0 ? (size_t) got : 0;
        reading->bytes_since_element += got > 0 ? (size_t) got : 0;
        if (package->unpacked > SHEET_UNPACKED_BYTES_MAX)
            refuse_large (package);
        else if (got < 0 || reading->bytes_since_element > TOKEN_BYTES_MAX ||
                 XML_ParseBuffer (reading->parser, (int) got, got == 0) != XML_STATUS_OK)
            package_refuse_damaged (package);
    }
}

bool package_read (struct package *package, const char *path, const struct package_handlers *handlers, void *user)
{
    zip_stat_t claimed;
    if (zip_stat (package->zip, path, ZIP_FL_NOCASE, &claimed) != 0)
        return package_refuse_damaged (package);
    if (claimed.size > SHEET_UNPACKED_BYTES_MAX - package->unpacked)
        return refuse_large (package);
    zip_file_t *file = zip_fopen_index (package->zip, claimed.index, 0);
    struct reading reading = {
        .package = package, .handlers = handlers, .user = user, .parser = XML_ParserCreate (NULL)};
    if (file == NULL || reading.parser == NULL) {
        package_refuse_damaged (package);
    } else {
        XML_SetUserData (reading.parser, &reading);
        XML_SetElementHandler (reading.parser, on_start, on_end);
        XML_SetCharacterDataHandler (reading.parser, on_text);
        XML_SetStartDoctypeDeclHandler (reading.parser, on_doctype);
        parse (&reading, file);
    }
    if (reading.parser != NULL)
        XML_ParserFree (reading.parser);
    if (file != NULL)
        zip_fclose (file);
    return package->sheet->error == NULL;
}
