/* Reads the file. The import's module finds its encoding.
 */
#include <errno.h>
#include <stdint.h>
#include <stdlib.h>

#include "client/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/tables/decode.h"
#include "client/import/sheet/sheet.h"

#define FILE_BYTES_MAX ((size_t) 1 << 30)

static char *read_all (const char *path, size_t *len)
{
    FILE *file = fopen (path, "re");
    struct text_pieces pieces;
    char part[65536];
    size_t got;
    if (file == NULL) {
        cli_complain (CLI_USAGE, "cannot read %s: %s; give the path of the file", path, strerror (errno));
        return NULL;
    }
    FILE *out = text_begin (&pieces);
    *len = 0;
    while ((got = fread (part, 1, sizeof part, file)) > 0 && (*len += got) <= FILE_BYTES_MAX)
        fwrite (part, 1, got, out);
    bool failed = ferror (file) != 0;
    int why = errno;
    fclose (file);
    char *text = text_end (&pieces);
    if (!failed && *len <= FILE_BYTES_MAX)
        return text;
    free (text);
    cli_complain (CLI_USAGE, "cannot read %s: %s", path, failed ? strerror (why) : "it is larger than 1 GiB");
    return NULL;
}

char *decode_file (const char *path, const char *encoding, size_t *len)
{
    struct pool pool = {0};
    struct sheet sheet = {.pool = &pool};
    char *raw = read_all (path, len), *out = NULL;
    if (raw == NULL)
        return NULL;
    const char *text = sheet_decode (&sheet, bytes_of (raw, *len), encoding, len);
    free (raw);
    if (text == NULL)
        cli_complain (CLI_USAGE, "%s, %s, with --encoding", path, sheet.error);
    else if ((out = malloc (*len + 1)) == NULL)
        cli_complain (CLI_FAILED, "no memory for %s", path);
    else
        memcpy (out, text, *len + 1);
    if (sheet.guessed != NULL)
        cli_complain (CLI_OK,
            "%s is not UTF-8: read as windows-1252, so that it says \"%s\"; if that is wrong, name its encoding "
            "with --encoding",
            path, sheet.guessed);
    pool_close (&pool);
    return out;
}
