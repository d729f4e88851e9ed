/* The line that somebody types while others write: it stays whole whatever is printed meanwhile.
 */
#include <signal.h>
#include <stdlib.h>
#include <termios.h>
#include <unistd.h>

#include "client/formats/text.h"
#include "client/cli/messages/message.h"

#define PROMPT "> "
#define CONTROL(letter) ((letter) &0x1f)

struct typed {
    bool terminal;
    struct termios before;
    char text[MESSAGE_TEXT_LEN_MAX + 1]; /* being typed */
    size_t len;
    char line[MESSAGE_TEXT_LEN_MAX + 1]; /* whole */
    char input[512];                     /* read, not looked at yet */
    size_t input_len, input_at;
    bool escape; /* within an arrow's or a function key's bytes, which are not for us */
    bool ended;
};

static struct termios *to_restore; /* for on_signal */

static void on_signal (int number)
{
    if (to_restore != NULL)
        tcsetattr (STDIN_FILENO, TCSANOW, to_restore);
    signal (number, SIG_DFL);
    raise (number);
}

struct typed *typed_open (void)
{
    struct typed *typed = calloc (1, sizeof *typed);
    if (typed == NULL)
        return NULL;
    typed->terminal = isatty (STDIN_FILENO) && isatty (STDOUT_FILENO) && tcgetattr (STDIN_FILENO, &typed->before) == 0;
    if (typed->terminal) {
        struct termios raw = typed->before;
        raw.c_lflag &= (tcflag_t) ~(ICANON | ECHO);
        raw.c_cc[VMIN] = 1;
        raw.c_cc[VTIME] = 0;
        to_restore = &typed->before;
        signal (SIGINT, on_signal);
        signal (SIGTERM, on_signal);
        signal (SIGHUP, on_signal);
        tcsetattr (STDIN_FILENO, TCSADRAIN, &raw);
    }
    return typed;
}

void typed_hide (struct typed *typed)
{
    if (typed->terminal)
        fputs ("\r\033[K", stdout);
}

/* The end of the text, as much as fits into a row. */
void typed_show (struct typed *typed)
{
    size_t columns = text_columns (stdout), room = columns > 8 ? columns - 4 : 80;
    const char *at = typed->text;
    if (!typed->terminal)
        return;
    while (text_width (at) > room)
        text_next (&at);
    fputs ("\r\033[K" PROMPT, stdout);
    text_print (stdout, at);
    fflush (stdout);
}

static void erase_character (struct typed *typed)
{
    while (typed->len > 0 && ((unsigned char) typed->text[--typed->len] & 0xc0) == 0x80)
        continue;
    typed->text[typed->len] = '\0';
}

static void erase_word (struct typed *typed)
{
    while (typed->len > 0 && typed->text[typed->len - 1] == ' ')
        erase_character (typed);
    while (typed->len > 0 && typed->text[typed->len - 1] != ' ')
        erase_character (typed);
}

/* True: the line is whole. */
static bool take (struct typed *typed, char c)
{
    if (typed->escape) {
        typed->escape = c == '[' || c == 'O' || (c >= '0' && c <= '9') || c == ';';
        return false;
    }
    if (c == '\n' || c == '\r') {
        memcpy (typed->line, typed->text, typed->len + 1);
        typed->len = 0;
        typed->text[0] = '\0';
        return true;
    }
    if (typed->terminal && c == CONTROL ('D') && typed->len == 0)
        typed->ended = true;
    else if (typed->terminal && (c == 0x7f || c == '\b'))
        erase_character (typed);
    else if (typed->terminal && c == CONTROL ('U'))
        typed->text[typed->len = 0] = '\0';
    else if (typed->terminal && c == CONTROL ('W'))
        erase_word (typed);
    else if (typed->terminal && c == '\033')
        typed->escape = true;
    else if (((unsigned char) c >= ' ' || c == '\t') && typed->len < MESSAGE_TEXT_LEN_MAX) {
        typed->text[typed->len++] = c;
        typed->text[typed->len] = '\0';
    }
    return false;
}

void typed_fill (struct typed *typed)
{
    ssize_t got = read (STDIN_FILENO, typed->input, sizeof typed->input);
    typed->input_at = 0;
    typed->input_len = got > 0 ? (size_t) got : 0;
    typed->ended = got <= 0;
}

const char *typed_next (struct typed *typed)
{
    while (typed->input_at < typed->input_len && !typed->ended)
        if (take (typed, typed->input[typed->input_at++]))
            return typed->line;
    typed_show (typed);
    /* The last line of a file may lack its end. */
    return typed->ended && typed->len > 0 && take (typed, '\n') ? typed->line : NULL;
}

bool typed_over (const struct typed *typed)
{
    return typed->ended;
}

void typed_close (struct typed *typed)
{
    if (typed != NULL && typed->terminal) {
        tcsetattr (STDIN_FILENO, TCSADRAIN, &typed->before);
        typed_hide (typed);
        to_restore = NULL;
    }
    free (typed);
}
