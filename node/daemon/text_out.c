#include "node/daemon/text_out.h"

/* How many bytes from here on are one character that must not reach a terminal: controls, marks of direction, line ends. */
static int hidden_bytes (const unsigned char *at)
{
    if (at[0] < 0x20 || at[0] == 0x7f)
        return 1;
    if (at[0] == 0xc2 && at[1] >= 0x80 && at[1] < 0xa0)
        return 2;
    bool general =
        at[0] == 0xe2 && at[1] == 0x80 && ((at[2] >= 0x8b && at[2] <= 0x8f) || (at[2] >= 0xa8 && at[2] <= 0xae));
    bool isolates = at[0] == 0xe2 && at[1] == 0x81 && at[2] >= 0xa0 && at[2] <= 0xaf;
    return general || isolates ? 3 : 0;
}

void text_out (FILE *out, const char *text)
{
    for (const unsigned char *at = (const unsigned char *) text; *at != 0;) {
        int hidden = hidden_bytes (at);
        if (hidden == 0)
            fputc (*at++, out);
        for (; hidden > 0; hidden--)
            fprintf (out, "\\x%02x", *at++);
    }
}

void text_out_error (const char *program, const char *text)
{
    fprintf (stderr, "%s: ", program);
    text_out (stderr, text);
    fputc ('\n', stderr);
}

void text_out_json (const char *text)
{
    putchar ('"');
    for (const unsigned char *at = (const unsigned char *) text; *at != 0; at++) {
        if (*at == '"' || *at == '\\')
            printf ("\\%c", *at);
        else if (*at < 0x20 || *at > 0x7e)
            printf ("\\u%04x", *at);
        else
            putchar (*at);
    }
    putchar ('"');
}
