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

static void write_clock (FILE *out, const char *label, unsigned minute)
{
    fprintf (out, "\r\n    %s %02u:%02u", label, minute / 60, minute % 60);
}

void mail_write_stay_times (FILE *out, const struct mail_about *about, const struct maitred_provider *provider)
{
    if (about->news != MAIL_BOOKED && about->news != MAIL_CHANGED && about->news != MAIL_REMINDER)
        return;
    if (provider->has_check_in_minute)
        write_clock (out, mail_word (about->language, MAIL_WORD_CHECK_IN), provider->check_in_minute);
    if (provider->has_check_out_minute)
        write_clock (out, mail_word (about->language, MAIL_WORD_CHECK_OUT), provider->check_out_minute);
}

void mail_write_receipt_line (FILE *out, const char *language, const struct maitred_receipt_line *line)
{
    unsigned long long quantity = line->quantity;
    unsigned period = (unsigned) line->period - MAITRED_RECEIPT_PERIOD_NIGHT;
    if (period <= MAITRED_RECEIPT_PERIOD_HOUR - MAITRED_RECEIPT_PERIOD_NIGHT)
        fprintf (out, "  %s, %llu %s", line->name, quantity,
            mail_word (language, MAIL_WORD_ONE_NIGHT + 2 * period + (quantity != 1)));
    else if (line->slot_minutes != 0)
        fprintf (out, "  %s, %llu x %u min", line->name, quantity, (unsigned) line->slot_minutes);
    else
        fprintf (out, "  %s x %llu", line->name, quantity);
    if (line->partial)
        fprintf (out, " (%s)", mail_word (language, MAIL_WORD_IN_PART));
}

const struct maitred_opening_period *mail_item_hours (const struct mail_about *about, size_t i)
{
    const struct maitred_resource_use *use = about->offers[i]->offer->use;
    for (size_t k = 0; k < about->reservation->hours_count; k++) {
        const struct maitred_sold_hours *sold = &about->reservation->hours[k];
        if (sold->item == i)
            return sold->day_period.from_minute == 0 && sold->day_period.to_minute == 1440 ? NULL : &sold->day_period;
    }
    return use != NULL ? use->day_period : NULL;
}

uint64_t mail_shown_end_ms (const struct mail_about *about, uint64_t ends_ms)
{
    return mail_local_s (about->provider->provider->zone, (int64_t) (ends_ms / 1000)) % 86400 < 60 ? ends_ms - 60000
                                                                                                   : ends_ms;
}
