/* The teacher's page for blocking and releasing slots, by hand or by a schedule.
 *
 * pages.c has checked the teacher's password. A browser sends that password with any request to this server, also with
 * one that a student's own web page makes. So each form also carries a secret that only this page shows.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "router/wedding/wedding.h"

#define PATH "/teacher/slots"

static void put_ranges (FILE *page, const struct slots *slots, uint32_t count)
{
    const char *separator = "";
    for (uint32_t first = 1; first <= count; first++) {
        if (!slots->in[first])
            continue;
        uint32_t last = first;
        while (last < count && slots->in[last + 1])
            last++;
        fprintf (page, "%s%u", separator, first);
        if (last > first)
            fprintf (page, "-%u", last);
        separator = ", ";
        first = last;
    }
    if (separator[0] == '\0')
        fputs ("none", page);
}

void controls_put_blocked (FILE *page, struct wedding *wedding)
{
    struct slots blocked[SERVICES] = {0};
    for (size_t i = 0; i < SERVICES; i++) {
        if (slots_blocked (wedding, i, &blocked[i]) != MHD_HTTP_OK) {
            fputs ("<p role=alert>The cluster does not answer, so the blocked slots cannot be shown.</p>", page);
            return;
        }
    }
    fputs ("<table><tr><th>Service<th>Blocked slots\n", page);
    for (size_t i = 0; i < SERVICES; i++) {
        fprintf (page, "<tr><td>%s<td>", service_names[i]);
        put_ranges (page, &blocked[i], wedding->slots);
        fputc ('\n', page);
    }
    fputs ("</table>", page);
}

static void put_form_start (FILE *page, const struct wedding *wedding)
{
    fprintf (
        page, "<form method=post action='" PATH "'><input type=hidden name=secret value='%s'>", wedding->form_secret);
}

static void put_manual_form (FILE *page, const struct wedding *wedding, const struct form *entered)
{
    put_form_start (page, wedding);
    fprintf (page, "<p class=row><label>Slots <input name=slots required maxlength=%d placeholder='1-20, 35' value='",
        SLOT_LIST_BYTES_MAX);
    pages_put_text (page, entered->slots);
    fputs ("'></label> <label>Service <select name=service><option>both", page);
    for (size_t i = 0; i < SERVICES; i++)
        fprintf (page, "<option%s>%s", strcmp (entered->service, service_names[i]) == 0 ? " selected" : "",
            service_names[i]);
    fputs (
        "</select></label> <span><button name=action value=block>Block</button> "
        "<button name=action value=release>Release</button></span></p></form>"
        "<p>To the students, a blocked slot looks as if somebody held it. Blocking takes no slot from a student.</p>",
        page);
}

static void put_duration (FILE *page, uint64_t seconds)
{
    if (seconds >= 86400)
        fprintf (page, "%" PRIu64 "d ", seconds / 86400);
    if (seconds >= 3600)
        fprintf (page, "%" PRIu64 "h ", seconds / 3600 % 24);
    if (seconds >= 60)
        fprintf (page, "%" PRIu64 "m ", seconds / 60 % 60);
    fprintf (page, "%" PRIu64 "s", seconds % 60);
}

static void put_progress (FILE *page, const struct wedding *wedding, const struct schedule_progress *progress)
{
    const struct step *next = &progress->next;
    if (progress->count == 0) {
        fputs ("<p>No schedule is running.</p>", page);
        return;
    }
    const char *ended = progress->done == progress->count ? "has finished" : "was stopped";
    fprintf (page, "<p>The schedule %s. Steps done: %zu of %zu.", progress->running ? "is running" : ended,
        progress->done, progress->count);
    if (!progress->running) {
        fputs ("</p>", page);
        return;
    }
    fputs (" Next, in ", page);
    put_duration (page, progress->next_in_s);
    fprintf (page, ": %s %s %u", next->block ? "block" : "release",
        next->service < SERVICES ? service_names[next->service] : "both", next->first);
    if (next->last > next->first)
        fprintf (page, "-%u", next->last);
    fputs (".</p>", page);
    if (progress->failing)
        fputs ("<p role=alert>The cluster did not take this step. The server keeps trying.</p>", page);
    put_form_start (page, wedding);
    fputs ("<p><button name=action value=stop>Stop the schedule</button></p></form>", page);
}

static void put_schedule_form (FILE *page, struct wedding *wedding, const struct form *entered)
{
    struct schedule_progress progress;
    scheduler_progress (wedding, &progress);
    fputs ("<h2>Schedule</h2>", page);
    put_progress (page, wedding, &progress);
    put_form_start (page, wedding);
    /* A browser drops the first line break of a text area. */
    fputs ("<label>Steps, one on each line <textarea name=schedule rows=7 required spellcheck=false>\n", page);
    pages_put_text (page, entered->schedule[0] != '\0' ? entered->schedule : progress.text);
    fprintf (page, "</textarea></label><p><button name=action value=start>%s</button></p></form>",
        progress.running ? "Start again from the beginning" : "Start the schedule");
    fputs ("<p>Times count from the start. With <code>every</code>, the slots change one at a time. For example:</p>"
           "<pre tabindex=0>at 0s block 1-40\nat 5m release hotel 35, 38\nat 10m release 40-1 every 30s</pre>",
        page);
}

static void put_result (FILE *page, struct MHD_Connection *connection)
{
    const char *held = MHD_lookup_connection_value (connection, MHD_GET_ARGUMENT_KIND, "held");
    unsigned long count = held != NULL ? strtoul (held, NULL, 10) : 0;
    if (count == 1)
        fputs ("<p role=status><strong>1 slot was not blocked, because a student holds it.</strong></p>", page);
    else if (count > 1)
        fprintf (
            page, "<p role=status><strong>%lu slots were not blocked, because students hold them.</strong></p>", count);
}

/* After a failure, the page has the complaint and keeps what was entered. */
static enum MHD_Result show (struct wedding *wedding, struct MHD_Connection *connection, unsigned code,
    const char *complaint, const struct form *entered)
{
    size_t size = 0;
    char *text = NULL;
    FILE *page = open_memstream (&text, &size);
    if (page == NULL)
        return MHD_NO;
    fprintf (page,
        "%s<main><h1>Block and release slots</h1><p><a href='/teacher'>Back to the class</a> &middot; "
        "<a href='" PATH "'>Refresh</a></p>",
        pages_head);
    if (complaint != NULL) {
        fputs ("<p role=alert><strong>", page);
        pages_put_text (page, complaint);
        fputs ("</strong></p>", page);
    }
    put_result (page, connection);
    controls_put_blocked (page, wedding);
    put_manual_form (page, wedding, entered);
    put_schedule_form (page, wedding, entered);
    return pages_send (connection, code, fclose (page) == 0 ? text : NULL, NULL, NULL);
}

static unsigned change_slots (struct wedding *wedding, const struct form *form, uint32_t *held, char why[WHY_SIZE])
{
    char action[sizeof form->action + sizeof form->service + sizeof form->slots];
    struct schedule schedule;
    if (strlen (form->slots) > SLOT_LIST_BYTES_MAX) {
        snprintf (why, WHY_SIZE, "The list of slots can have at most %d characters.", SLOT_LIST_BYTES_MAX);
        return MHD_HTTP_BAD_REQUEST;
    }
    snprintf (action, sizeof action, "%s %s %s", form->action, form->service, form->slots);
    if (!schedule_parse_action (&schedule, action, wedding->slots, why))
        return MHD_HTTP_BAD_REQUEST;
    unsigned code = MHD_HTTP_OK;
    for (size_t i = 0; i < schedule.count && code == MHD_HTTP_OK; i++)
        code = slots_apply (wedding, &schedule.steps[i], held);
    schedule_close (&schedule);
    if (code != MHD_HTTP_OK)
        snprintf (why, WHY_SIZE, "The cluster did not finish the change. It is safe to send it again.");
    return code;
}

enum MHD_Result controls_answer (struct wedding *wedding, struct MHD_Connection *connection, const struct form *form)
{
    static const struct form empty;
    char why[WHY_SIZE] = "The form could not be read.", location[64];
    uint32_t held = 0;
    unsigned code = MHD_HTTP_BAD_REQUEST;
    if (form == NULL)
        return show (wedding, connection, MHD_HTTP_OK, NULL, &empty);
    if (!pages_same_secret (form->secret, wedding->form_secret))
        return show (wedding, connection, MHD_HTTP_FORBIDDEN,
            "Nothing was changed: the form came from another site, or from before the server was restarted.", &empty);
    if (form->malformed)
        return show (wedding, connection, code, why, &empty);
    if (strcmp (form->action, "start") == 0)
        code = scheduler_start (wedding, form->schedule, why);
    else if (strcmp (form->action, "stop") == 0)
        code = scheduler_stop (wedding, why);
    else
        code = change_slots (wedding, form, &held, why);
    if (code != MHD_HTTP_OK)
        return show (wedding, connection, code, why, form);
    snprintf (location, sizeof location, PATH "?held=%u", held);
    return pages_send (connection, MHD_HTTP_SEE_OTHER, strdup (""), held > 0 ? location : PATH, NULL);
}
