#include "client/import/cells/day.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/import/cells/words.h"

#define SERIAL_1970 25569
#define SERIAL_FIRST 36526 /* 2000 to 2099; other numbers are likelier to be mistakes */
#define SERIAL_LAST 73050
#define DAY_MINUTES 1440

static const char *const months[12] = {
    "jan january januar janner janvier janv enero ene gennaio gen janeiro januari stycznia ianuarie",
    "feb february februar fevrier fevr fev febrero febbraio fevereiro februari lutego februarie",
    "mar march marz mrz mars marzo marco maart mrt marts marca martie",
    "apr april avril avr abril abr aprile kwietnia aprilie",
    "may mai mayo maggio mag maio mei maj maja",
    "jun june juni juin junio giugno giu junho czerwca iunie",
    "jul july juli juillet juil julio luglio lug julho lipca iulie",
    "aug august aout agosto ago augustus augusti sierpnia",
    "sep sept september septembre septiembre settembre set setembro wrzesnia septembrie",
    "oct october oktober okt octobre octubre ottobre ott outubro out pazdziernika octombrie",
    "nov november novembre noviembre novembro listopada noiembrie",
    "dec december dezember dez decembre diciembre dic dicembre dezembro desember des grudnia decembrie",
};

static bool read_serial (const char *text, struct date *date)
{
    char number[32], *end;
    if (strspn (text, "0123456789") != 5 || strlen (text) >= sizeof number)
        return false;
    snprintf (number, sizeof number, "%s", text);
    if (number[5] == ',')
        number[5] = '.';
    double serial = strtod (number, &end);
    if (*end != '\0' || serial < SERIAL_FIRST || serial > SERIAL_LAST)
        return false;
    long minutes = (long) (serial * DAY_MINUTES + 0.5), time = minutes % DAY_MINUTES;
    *date = (struct date){.day = minutes / DAY_MINUTES - SERIAL_1970,
        .hour = time > 0 ? (int) (time / 60) : -1,
        .seconds = (int) (time % 60 * 60)};
    return true;
}

/* "20. März 2028", "lundi 1er mars 2028", "20 de marzo de 2028" */
static enum date_verdict read_named_month (const char *text, struct date *date)
{
    char words[WORDS_SIZE];
    unsigned long numbers[2] = {0};
    unsigned count = 0, month = 0;
    for (const char *at = words_split (text, words); *at != '\0'; at += strspn (at, " ")) {
        size_t len = strcspn (at, " ");
        if (isdigit ((unsigned char) *at)) {
            if (count == 2)
                return DATE_NONE;
            numbers[count++] = strtoul (at, NULL, 10);
        }
        for (unsigned i = 0; i < 12 && count == 1; i++)
            month = words_have (months[i], at, len) ? i + 1 : month;
        at += len;
    }
    if (count < 2 || month == 0 || numbers[0] > 31 || numbers[1] < 1970 || numbers[1] > 9999)
        return DATE_NONE;
    *date = (struct date){.day = date_days ((int) numbers[1], month, (unsigned) numbers[0]), .hour = -1};
    return date->day >= 0 ? DATE_FINE : DATE_IMPOSSIBLE;
}

enum date_verdict day_read (const char *text, enum date_order order, struct date *date)
{
    if (read_serial (text, date))
        return DATE_FINE;
    enum date_verdict verdict = date_read (text, order, date);
    return verdict == DATE_NONE ? read_named_month (text, date) : verdict;
}

bool day_read_time (const char *text, struct date *date)
{
    char whole[48];
    struct date time;
    if (snprintf (whole, sizeof whole, "2000-01-01 %s", text) >= (int) sizeof whole)
        return false;
    char *mark = whole + 11 + strspn (whole + 11, "0123456789");
    if (*mark == 'h' || *mark == '.')
        *mark = mark[1] != '\0' ? ':' : '\0';
    if (date_read (whole, DATE_ORDER_UNKNOWN, &time) != DATE_FINE || time.hour < 0)
        return false;
    time.day = date->day;
    *date = time;
    return true;
}
