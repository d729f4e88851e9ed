#include "schemas/formats/text_file.h"

#include <string.h>

static const unsigned char mark[] = {0xef, 0xbb, 0xbf};

size_t text_file_normalize (char *text, size_t len)
{
    size_t kept = 0;
    for (size_t i = len >= sizeof mark && memcmp (text, mark, sizeof mark) == 0 ? sizeof mark : 0; i < len; i++)
        if (text[i] != '\r' || i + 1 == len || text[i + 1] != '\n')
            text[kept++] = text[i];
    memset (text + kept, 0, len - kept);
    return kept;
}

bool text_file_read_line (FILE *file, char *line, size_t size)
{
    bool has_line = fgets (line, (int) size, text_file_skip_mark (file)) != NULL;
    line[has_line ? strcspn (line, "\r\n") : 0] = '\0';
    return has_line;
}

FILE *text_file_skip_mark (FILE *file)
{
    for (size_t matched = 0; matched < sizeof mark; matched++) {
        int byte = getc (file);
        if (byte == mark[matched])
            continue;
        ungetc (byte, file);
        while (matched > 0) /* glibc takes back more than the one byte that C promises */
            ungetc (mark[--matched], file);
        break;
    }
    return file;
}
