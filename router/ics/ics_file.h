/* Writes iCalendar files (RFC 5545) for the gateway and for mails. A file depends only on the arguments.
 *
 * Module: router/ics. Thread safety: a file belongs to one thread. Texts are copied, and optional ones may be NULL.
 */
#ifndef MAITRED_ROUTER_ICS_ICS_FILE_H
#define MAITRED_ROUTER_ICS_ICS_FILE_H

#include <libical/ical.h>
#include <stddef.h>
#include <stdint.h>

struct ics_file {
    icalcomponent *calendar; /* NULL: there was no memory */
    size_t events;
};

struct ics_times {
    int64_t stamp_s, start_s, end_s; /* since 1970 */
    bool all_day;                    /* the start and the end are midnight in UTC, and are written as dates */
};

enum ics_status { ICS_CONFIRMED, ICS_TENTATIVE, ICS_CANCELLED };

/* One item of a booking. Its UID is made of the booking's id and the item's position, and its SEQUENCE is the booking's
 * version, so a calendar program replaces the event of an earlier file or mail. */
struct ics_item {
    const char *reservation, *provider, *offer;
    const char *address, *telephone, *reference, *reference_label; /* optional */
    const char *organizer; /* an e-mail address; required in a mail (RFC 5546, 3.2.1) */
    size_t position;
    uint64_t version, quantity;
    enum ics_status status;
    struct ics_times times;
};

/* `name` is optional. A file that is attached to a mail needs a METHOD. */
void ics_file_init (struct ics_file *file, const char *name, bool for_mail);

void ics_file_add_event (struct ics_file *file, const char *uid, const char *summary, const struct ics_times *times);
void ics_file_add_item (struct ics_file *file, const struct ics_item *item);

/* Returns the text, which the caller frees. It is empty if there is no event, and NULL if there was no memory. */
char *ics_file_close (struct ics_file *file);

#endif
