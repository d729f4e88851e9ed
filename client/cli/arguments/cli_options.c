/* Options in any place of the command line.
 */
#include <errno.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/output/output.h"

static void drop (struct cli *cli, int at, int count)
{
    for (int i = at; i + count <= cli->argc; i++)
        cli->argv[i] = cli->argv[i + count];
    cli->argc -= count;
}

const char *cli_take (struct cli *cli, const char *name, bool *bad)
{
    size_t len = strlen (name);
    for (int i = 0; i < cli->argc && strcmp (cli->argv[i], "--") != 0; i++) {
        if (strncmp (cli->argv[i], name, len) != 0)
            continue;
        if (cli->argv[i][len] == '=') {
            const char *value = cli->argv[i] + len + 1;
            drop (cli, i, 1);
            return value;
        }
        if (cli->argv[i][len] != '\0')
            continue;
        if (i + 1 >= cli->argc) {
            cli_complain (CLI_USAGE, "%s needs a value; see --help", name);
            *bad = true;
            drop (cli, i, 1);
            return NULL;
        }
        const char *value = cli->argv[i + 1];
        drop (cli, i, 2);
        return value;
    }
    return NULL;
}

const char *cli_take_last (struct cli *cli, const char *name, bool *bad)
{
    const char *last = NULL;
    for (const char *value; (value = cli_take (cli, name, bad)) != NULL; last = value)
        if (last != NULL && strcmp (last, value) != 0)
            cli_complain (CLI_OK, "%s overrides an earlier, different value", name);
    return last;
}

bool cli_take_flag (struct cli *cli, const char *name)
{
    for (int i = 0; i < cli->argc && strcmp (cli->argv[i], "--") != 0; i++) {
        if (strcmp (cli->argv[i], name) == 0) {
            drop (cli, i, 1);
            return true;
        }
    }
    return false;
}

uint64_t cli_take_number (struct cli *cli, const char *name, uint64_t fallback, uint64_t min, uint64_t max, bool *bad)
{
    const char *text = cli_take (cli, name, bad);
    if (text == NULL)
        return fallback;
    char *end = NULL;
    errno = 0;
    unsigned long long value = strtoull (text, &end, 10);
    if (errno != 0 || end == text || *end != '\0' || text[0] == '-' || value < min || value > max) {
        cli_complain (CLI_USAGE, "%s must be a number from %llu to %llu, not %s", name, (unsigned long long) min,
            (unsigned long long) max, text);
        *bad = true;
        return fallback;
    }
    return value;
}

/* "90s", "15m", "2h". 0: not such a text. */
static uint64_t duration_ms (const char *text)
{
    static const struct {
        char unit;
        uint64_t ms;
    } units[] = {{'s', 1000}, {'m', 60000}, {'h', 3600000}, {'d', 86400000}};
    char *end = NULL;
    errno = 0;
    unsigned long value = strtoul (text, &end, 10);
    if (errno != 0 || end == text || text[0] < '0' || text[0] > '9' || value > 100000 || *end == '\0' || end[1] != '\0')
        return 0;
    for (size_t i = 0; i < sizeof units / sizeof *units; i++) {
        if (units[i].unit == *end)
            return value * units[i].ms;
    }
    return 0;
}

uint64_t cli_take_duration_ms (struct cli *cli, const char *name, uint64_t fallback_ms, uint64_t max_ms, bool *bad)
{
    const char *text = cli_take (cli, name, bad);
    if (text == NULL)
        return fallback_ms;
    uint64_t ms = duration_ms (text);
    if (ms == 0 || ms > max_ms) {
        cli_complain (CLI_USAGE, "%s takes a time such as 90s or 15m, %llu minutes at most, not %s", name,
            (unsigned long long) max_ms / 60000, text);
        *bad = true;
        return fallback_ms;
    }
    return ms;
}

bool cli_take_guest (struct cli *cli)
{
    bool bad = false;
    cli->guest = cli_take_last (cli, "--for", &bad);
    if (cli->guest == NULL || (cli->guest[0] != '\0' && strlen (cli->guest) <= 120))
        return !bad;
    cli_complain (CLI_USAGE, "--for must be a name of 1 to 120 bytes");
    return false;
}
