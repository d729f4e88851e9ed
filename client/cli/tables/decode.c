/* Encodings by iconv; here is only which one it is.
 */
#include <errno.h>
#include <iconv.h>
#include <stdint.h>
#include <stdlib.h>

#include "client/cli/formats/text.h"
#include "client/cli/output/output.h"
#include "client/cli/tables/decode.h"

#define FILE_BYTES_MAX ((size_t) 1 << 30)
#define EXAMPLE_BYTES 40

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

/* The encoding that the first bytes tell, and how many of them are its mark; NULL: they do not. */
static const char *marked (const char *text, size_t len, size_t *mark)
{
    static const struct {
        const char *bytes, *name;
        size_t len;
    } marks[] = {{"\xef\xbb\xbf", "UTF-8", 3}, {"\xff\xfe\0\0", "UTF-32LE", 4}, {"\xff\xfe", "UTF-16LE", 2},
        {"\xfe\xff", "UTF-16BE", 2}};
    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        if (len < marks[i].len || memcmp (text, marks[i].bytes, marks[i].len) != 0)
            continue;
        *mark = marks[i].len;
        return marks[i].name;
    }
    *mark = 0;
    if (len >= 4 && text[0] != '\0' && text[1] == '\0' && text[3] == '\0')
        return "UTF-16LE";
    return len >= 4 && text[0] == '\0' && text[1] != '\0' && text[2] == '\0' ? "UTF-16BE" : NULL;
}

static char *convert (const char *path, const char *encoding, char *text, size_t *len)
{
    iconv_t converter = iconv_open ("UTF-8", encoding);
    if (converter == (iconv_t) -1) {
        cli_complain (CLI_USAGE, "there is no encoding %s; iconv -l lists them", encoding);
        return NULL;
    }
    size_t left = *len, room = *len * 4 + 1, free_room = room - 1;
    char *out = malloc (room), *from = text, *to = out;
    size_t result = out != NULL ? iconv (converter, &from, &left, &to, &free_room) : (size_t) -1;
    iconv_close (converter);
    if (result == (size_t) -1) {
        size_t line = 1;
        for (const char *at = text; at < from; at++)
            line += *at == '\n';
        cli_complain (CLI_USAGE,
            "%s, line %zu: a byte is no %s; save the file as UTF-8, or name its encoding with --encoding, such as "
            "windows-1250",
            path, line, encoding);
        free (out);
        return NULL;
    }
    *to = '\0';
    *len = (size_t) (to - out);
    return out;
}

/* The word with the first letter that is not ASCII: whether it is right is easily seen. */
static void note_guess (const char *path, const char *text)
{
    const char *at = text, *from;
    while (*at != '\0' && (unsigned char) *at < 0x80)
        at++;
    for (from = at; from > text && strchr ("\r\n,;\t\"", from[-1]) == NULL; from--)
        ;
    size_t len = strcspn (from, "\r\n,;\t\"");
    cli_complain (CLI_OK,
        "%s is not UTF-8: read as windows-1252, so that it says \"%.*s\"; if that is wrong, name its encoding "
        "with --encoding",
        path, (int) (len < EXAMPLE_BYTES ? len : EXAMPLE_BYTES), from);
}

char *decode_file (const char *path, const char *encoding, size_t *len)
{
    size_t mark = 0;
    char *text = read_all (path, len);
    if (text == NULL)
        return NULL;
    const char *told = marked (text, *len, &mark);
    bool guessed = encoding == NULL && told == NULL && !codec_utf8_valid (bytes_of (text, *len));
    const char *name = told != NULL ? told : encoding != NULL ? encoding : guessed ? "WINDOWS-1252" : "UTF-8";
    *len -= mark;
    char *out = convert (path, name, text + mark, len);
    free (text);
    if (out != NULL && guessed)
        note_guess (path, out);
    return out;
}
