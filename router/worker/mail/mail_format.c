/* Conversions of texts and times that the parts of a mail share. */
#include <stdlib.h>

#include "router/worker/mail/mail.h"

void mail_one_line (const char *text, char *out, size_t size)
{
    snprintf (out, size, "%s", text);
    for (char *c = out; *c != '\0'; c++)
        if ((unsigned char) *c < ' ' || *c == 0x7f)
            *c = ' ';
}

char *mail_stream_close (FILE *stream, char **text)
{
    bool failed = ferror (stream) != 0;
    if (fclose (stream) == 0 && !failed)
        return *text;
    free (*text);
    return NULL;
}

int64_t mail_local_s (const struct maitred_time_zone *zone, int64_t time)
{
    int64_t offset = zone != NULL ? zone->offset_s : 0;
    for (size_t i = 0; zone != NULL && i < zone->changes_count && (int64_t) zone->changes[i].at_s <= time; i++)
        offset = zone->changes[i].offset_s;
    return time + offset;
}
