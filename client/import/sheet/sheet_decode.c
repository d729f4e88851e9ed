/* Finds out the encoding of a text file. iconv does the conversion. */
#include <iconv.h>
#include <stdlib.h>
#include <string.h>

#include "client/import/sheet/sheet.h"
#include "schemas/runtime/codec.h"

#define EXAMPLE_BYTES 40
#define CELL_ENDS "\r\n,;\t\""

/* The encoding that the first bytes show, or NULL. *mark is the length of the byte-order mark. */
static const char *marked_encoding (struct bytes file, size_t *mark)
{
    static const struct {
        const char *bytes, *name;
        size_t len;
    } marks[] = {{"\xef\xbb\xbf", "UTF-8", 3}, {"\xff\xfe\0\0", "UTF-32LE", 4}, {"\xff\xfe", "UTF-16LE", 2},
        {"\xfe\xff", "UTF-16BE", 2}};
    const uint8_t *text = file.data;
    for (size_t i = 0; i < sizeof marks / sizeof *marks; i++) {
        if (file.len < marks[i].len || memcmp (text, marks[i].bytes, marks[i].len) != 0)
            continue;
        *mark = marks[i].len;
        return marks[i].name;
    }
    *mark = 0;
    if (file.len >= 4 && text[0] != 0 && text[1] == 0 && text[3] == 0)
        return "UTF-16LE";
    return file.len >= 4 && text[0] == 0 && text[1] != 0 && text[2] == 0 ? "UTF-16BE" : NULL;
}

static char *convert (struct sheet *sheet, const char *encoding, struct bytes file, size_t *len)
{
    iconv_t converter = strchr (encoding, '/') == NULL ? iconv_open ("UTF-8", encoding) : NULL;
    if (converter == NULL || (intptr_t) converter == -1) {
        sheet_refuse (
            sheet, pool_format (sheet->pool, "there is no encoding %s; name one that iconv -l lists", encoding));
        return NULL;
    }
    size_t left = file.len, room = file.len * 4;
    char *out = pool_alloc (sheet->pool, room + 1), *from = (char *) file.data, *to = out;
    bool fine = iconv (converter, &from, &left, &to, &room) != (size_t) -1;
    iconv_close (converter);
    *len = (size_t) (to - out);
    if (fine && codec_utf8_valid (bytes_of (out, *len)))
        return out;
    size_t line = 1;
    for (const char *at = out; at < to; at++)
        line += *at == '\n';
    sheet_refuse (sheet, pool_format (sheet->pool,
                             "line %zu: a byte is no %s; save the file as UTF-8, or name its encoding, such as "
                             "windows-1250",
                             line, encoding));
    return NULL;
}

/* The cell with the first letter that is not ASCII. */
static const char *example_of (struct pool *pool, const char *text)
{
    const char *at = text;
    while (*at != '\0' && (unsigned char) *at < 0x80)
        at++;
    const char *from = at;
    while (from > text && at - from < EXAMPLE_BYTES / 2 && strchr (CELL_ENDS, from[-1]) == NULL)
        from--;
    size_t len = strcspn (from, CELL_ENDS);
    if (len > EXAMPLE_BYTES)
        for (len = EXAMPLE_BYTES; ((unsigned char) from[len] & 0xc0) == 0x80;)
            len--;
    return pool_copy (pool, from, len);
}

char *sheet_decode (struct sheet *sheet, struct bytes file, const char *encoding, size_t *len)
{
    size_t mark = 0;
    const char *marked = marked_encoding (file, &mark);
    bool guessed = encoding == NULL && marked == NULL && !codec_utf8_valid (file);
    const char *name = marked != NULL ? marked : encoding != NULL ? encoding : guessed ? "WINDOWS-1252" : "UTF-8";
    char *text = convert (sheet, name, bytes_of (file.data + mark, file.len - mark), len);
    if (text != NULL && guessed)
        sheet->guessed = example_of (sheet->pool, text);
    return text;
}
