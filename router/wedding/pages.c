/* Two pages: where students get their keys and read the API, and where their teacher sees who holds what. */
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "router/wedding/wedding.h"

#define COOKIE "maitre_wedding"

const char pages_head[] =
    "<!doctype html><html lang=en><meta charset=utf-8><meta name=viewport content='width=device-width'>"
    "<title>The wedding exercise</title><style>body{font:16px/1.5 system-ui,sans-serif;max-width:46rem;margin:2rem "
    "auto;"
    "padding:0 "
    "1rem;color:#222;background:#fff}pre,table{background:#f4f4f4;padding:.7rem;overflow-x:auto;display:block}"
    "th,td{text-align:left;padding:.2rem .8rem .2rem "
    "0;vertical-align:top}code{overflow-wrap:anywhere}input,select,button{font:inherit;padding:.3rem "
    ".6rem}"
    "textarea{display:block;box-sizing:border-box;width:100%;padding:.5rem;font:1rem/1.4 monospace}"
    ".row{display:flex;flex-wrap:wrap;align-items:baseline;gap:.6rem 1rem}[role=alert]{color:#a00}</style>";

static const char manual[] =
    "<h2>The exercise</h2><p>You are getting married. The hotel and the band each have slots %u to %u, and you need "
    "both in the same "
    "slot: the earliest that you can get. So does everybody else. You may hold two slots in each service at a time. "
    "Slots that are taken can become free at any time, so keep looking for an earlier pair.</p>"
    "<h2>The API</h2><p>Send your key with each request: <code>Authorization: Bearer KEY</code>. No request has a "
    "body. "
    "The <code>url</code> of <code>api.ini</code> ends with a slash, and a second one after it does no harm."
    "</p><table><tr><th>Request<th>Answer, 200"
    "<tr><td><code>GET {url}/reservation/available</code><td>free slots, the earliest first: "
    "<code>[{\"id\":\"10\"},{\"id\":\"12\"}]</code>"
    "<tr><td><code>GET {url}/reservation</code><td>the slots that you hold, in the same form"
    "<tr><td><code>POST {url}/reservation/56</code><td>slot 56 is yours: <code>{\"id\":\"56\"}</code>"
    "<tr><td><code>DELETE {url}/reservation/56</code><td>you gave it back: <code>{\"message\":\"...\"}</code></table>"
    "<p>Everything else is an error: <code>{\"code\":409,\"message\":\"Slot is not available.\"}</code></p>"
    "<table><tr><th>Code<th>Meaning<tr><td>400<td>there is no such request"
    "<tr><td>401<td>the key is missing, or it is not one of this service<tr><td>403<td>there is no such slot"
    "<tr><td>409<td>somebody has the slot; or you wanted to give back one that is not yours"
    "<tr><td>451<td>you hold two slots already"
    "<tr><td>503<td>the service cannot answer now: wait a moment, and send the same request again"
    "<tr><td>500, or no answer<td>your request may have taken effect: ask which slots you hold before you go on</table>"
    "<p>Send one request a second to each service; earlier ones have to wait, or hear 503. Answers may be late, and "
    "come "
    "in another order than you asked. What was free when you looked may be gone when you book.</p>";

void pages_put_text (FILE *page, const char *text)
{
    for (; *text != '\0'; text++) {
        if (strchr ("<>&\"'", *text) != NULL)
            fprintf (page, "&#%d;", *text);
        else
            fputc (*text, page);
    }
}

enum MHD_Result pages_send (
    struct MHD_Connection *connection, unsigned code, char *page, const char *location, const char *cookie)
{
    struct MHD_Response *response =
        page != NULL ? MHD_create_response_from_buffer (strlen (page), page, MHD_RESPMEM_MUST_FREE) : NULL;
    char line[256];
    if (response == NULL) {
        free (page);
        return MHD_NO;
    }
    MHD_add_response_header (response, MHD_HTTP_HEADER_CONTENT_TYPE, "text/html; charset=utf-8");
    MHD_add_response_header (response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    MHD_add_response_header (response, "Content-Security-Policy",
        "default-src 'none'; style-src 'unsafe-inline'; form-action 'self'; frame-ancestors 'none'");
    if (cookie != NULL) {
        snprintf (line, sizeof line, COOKIE "=%s; Path=/; Max-Age=31536000; HttpOnly; SameSite=Strict", cookie);
        MHD_add_response_header (response, MHD_HTTP_HEADER_SET_COOKIE, line);
    }
    if (location != NULL)
        MHD_add_response_header (response, MHD_HTTP_HEADER_LOCATION, location);
    enum MHD_Result result = code == MHD_HTTP_UNAUTHORIZED
                                 ? MHD_queue_basic_auth_fail_response (connection, "teacher", response)
                                 : MHD_queue_response (connection, code, response);
    MHD_destroy_response (response);
    return result;
}

bool pages_same_secret (const char *given, const char *secret)
{
    size_t len = strlen (secret);
    unsigned difference = 0;
    if (strlen (given) != len)
        return false;
    for (size_t i = 0; i < len; i++)
        difference |= (unsigned) (given[i] != secret[i]);
    return difference == 0;
}

/* ---- students */

static void put_keys (FILE *page, const struct wedding *wedding, const struct student *student, const char *host)
{
    for (size_t i = 0; i < SERVICES; i++) {
        fprintf (page, "[%s]\nurl = ", service_names[i]);
        if (wedding->url == NULL)
            fputs ("http://", page);
        pages_put_text (page, wedding->url != NULL ? wedding->url : host);
        fprintf (page, "/%s/api/\nkey = ", service_names[i]);
        pages_put_text (page, student->at[i].key);
        fputs ("\n\n", page);
    }
    fputs ("[global]\nretries = 3\ndelay = 1\n", page);
}

/* Whose browser it is: students_count when it is nobody's. */
static size_t visitor (const struct wedding *wedding, struct MHD_Connection *connection)
{
    const char *cookie = MHD_lookup_connection_value (connection, MHD_COOKIE_KIND, COOKIE);
    size_t i = 0;
    while (i < wedding->students_count && (cookie == NULL || strcmp (cookie, wedding->students[i].at[0].key) != 0))
        i++;
    return i;
}

static char *student_page (struct wedding *wedding, struct MHD_Connection *connection, const char *complaint)
{
    const char *host = MHD_lookup_connection_value (connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_HOST);
    size_t student = visitor (wedding, connection), size;
    char *text = NULL, *name = student < wedding->students_count ? class_name (wedding, student) : NULL;
    FILE *page = open_memstream (&text, &size);
    if (page == NULL) {
        free (name);
        return NULL;
    }
    fprintf (page, "%s<main><h1>The wedding exercise</h1>", pages_head);
    if (complaint != NULL)
        fprintf (page, "<p role=alert><strong>%s</strong></p>", complaint);
    if (name != NULL) {
        fputs ("<p>These keys belong to ", page);
        pages_put_text (page, name);
        fputs (". Save them as <code>api.ini</code>, and show them to nobody.</p><pre tabindex=0>", page);
        put_keys (page, wedding, &wedding->students[student], host != NULL ? host : "localhost");
        fputs ("</pre>", page);
    } else {
        fprintf (page,
            "<form method=post action='/'><label>Your name <input name=name required maxlength=%d autocomplete=name>"
            "</label> <button>Get my keys</button></form>",
            NAME_MAX_BYTES);
    }
    fprintf (page, manual, 1U, wedding->slots);
    free (name);
    return fclose (page) == 0 ? text : NULL;
}

static enum MHD_Result take_keys (struct wedding *wedding, struct MHD_Connection *connection, const struct form *form)
{
    size_t student = 0;
    unsigned code = class_take (wedding, form->name, &student);
    const char *complaint =
        code == MHD_HTTP_CONFLICT      ? "This name has its keys already. If it is yours, open this page in "
                                         "the browser that you used then, or ask your teacher."
        : code == MHD_HTTP_GONE        ? "No keys are left. Ask your teacher."
        : code == MHD_HTTP_BAD_REQUEST ? "Please write a name of at most 64 letters; some letters count twice."
                                       : "The keys cannot be given out now. Tell your teacher.";
    if (code == MHD_HTTP_OK)
        return pages_send (connection, MHD_HTTP_SEE_OTHER, strdup (""), "/", wedding->students[student].at[0].key);
    return pages_send (connection, code, student_page (wedding, connection, complaint), NULL, NULL);
}

/* ---- the teacher */

static void put_slots (FILE *page, const struct wedding *wedding, const struct slots *slots)
{
    const char *between = "<td>";
    for (uint32_t slot = 1; slot <= wedding->slots; slot++) {
        if (slots->in[slot])
            fprintf (page, "%s%u", between, slot);
        between = slots->in[slot] ? ", " : between;
    }
    if (between[0] == '<')
        fputs (between, page);
}

/* The first slot that is held in both; behind the last one: none. */
static uint32_t common_of (const struct wedding *wedding, const struct slots *hotel, const struct slots *band)
{
    uint32_t slot = 1;
    while (slot <= wedding->slots && !(hotel->in[slot] && band->in[slot]))
        slot++;
    return slot;
}

/* Students by their earliest common slot, then those who have none. */
static void put_class (FILE *page, struct wedding *wedding, struct slots *const held[SERVICES])
{
    uint32_t common[STUDENTS_MAX];
    fputs ("<table><tr><th>Both<th>Student<th>Hotel<th>Band\n", page);
    for (size_t i = 0; i < wedding->students_count; i++)
        common[i] = common_of (wedding, &held[0][i], &held[1][i]);
    for (uint32_t slot = 1; slot <= wedding->slots + 1; slot++) {
        for (size_t i = 0; i < wedding->students_count; i++) {
            char *name = common[i] == slot ? class_name (wedding, i) : NULL;
            if (name == NULL)
                continue;
            fputs ("<tr><td>", page);
            if (slot <= wedding->slots)
                fprintf (page, "%u", slot);
            fputs ("<td>", page);
            pages_put_text (page, name);
            free (name);
            for (size_t k = 0; k < SERVICES; k++)
                put_slots (page, wedding, &held[k][i]);
            fputc ('\n', page);
        }
    }
    fputs ("</table>", page);
}

/* Shown on a wall, the page above must not give a key away. */
static char *keys_page (struct wedding *wedding)
{
    size_t size;
    char *text = NULL;
    FILE *page = open_memstream (&text, &size);
    if (page == NULL)
        return NULL;
    fprintf (page,
        "%s<main><h1>All keys</h1><p><a href='/teacher'>Back to the "
        "class</a></p><table><tr><th>Student<th>Hotel<th>Band\n",
        pages_head);
    for (size_t i = 0; i < wedding->students_count; i++) {
        char *name = class_name (wedding, i);
        fputs ("<tr><td>", page);
        pages_put_text (page, name != NULL ? name : "(free)");
        free (name);
        for (size_t k = 0; k < SERVICES; k++) {
            fputs ("<td><code>", page);
            pages_put_text (page, wedding->students[i].at[k].key);
            fputs ("</code>", page);
        }
        fputc ('\n', page);
    }
    fputs ("</table>", page);
    return fclose (page) == 0 ? text : NULL;
}

static char *class_page (struct wedding *wedding, struct slots *const held[SERVICES], unsigned code)
{
    size_t size;
    char *text = NULL;
    FILE *page = open_memstream (&text, &size);
    if (page == NULL)
        return NULL;
    fprintf (page, "%s<meta http-equiv=refresh content=10><main><h1>The class</h1>", pages_head);
    if (code == MHD_HTTP_OK) {
        put_class (page, wedding, held);
        fputs ("<p><a href='/teacher/slots'>Block and release slots</a></p>", page);
        controls_put_blocked (page, wedding);
    } else {
        fputs ("<p role=alert>The cluster does not answer now. This page asks again by itself.</p>", page);
    }
    fputs ("<p>Who has taken keys is listed here, every 10 s anew. <a href='/teacher/keys'>All keys</a> are for those "
           "who lost theirs.</p>",
        page);
    return fclose (page) == 0 ? text : NULL;
}

static enum MHD_Result show_class (struct wedding *wedding, struct MHD_Connection *connection)
{
    struct slots *held[SERVICES];
    unsigned code = MHD_HTTP_OK;
    for (size_t i = 0; i < SERVICES; i++) {
        held[i] = calloc (wedding->students_count, sizeof *held[i]);
        if (held[i] == NULL)
            code = MHD_HTTP_INTERNAL_SERVER_ERROR;
        if (code == MHD_HTTP_OK)
            code = slots_everybody (wedding, i, held[i]);
    }
    char *page = class_page (wedding, held, code);
    for (size_t i = 0; i < SERVICES; i++)
        free (held[i]);
    return pages_send (connection, code, page, NULL, NULL);
}

static enum MHD_Result teach (
    struct wedding *wedding, struct MHD_Connection *connection, const char *path, const struct form *form)
{
    char *password = NULL, *user = MHD_basic_auth_get_username_password (connection, &password);
    bool known = password != NULL && pages_same_secret (password, wedding->teacher);
    MHD_free (user);
    MHD_free (password);
    if (!known)
        return pages_send (connection, MHD_HTTP_UNAUTHORIZED, strdup ("This page is the teacher's."), NULL, NULL);
    if (strcmp (path, "/teacher/slots") == 0)
        return controls_answer (wedding, connection, form);
    if (strcmp (path, "/teacher/keys") == 0)
        return pages_send (connection, MHD_HTTP_OK, keys_page (wedding), NULL, NULL);
    return show_class (wedding, connection);
}

bool pages_answer (struct wedding *wedding, struct MHD_Connection *connection, const char *verb, const char *path,
    const struct form *form, enum MHD_Result *result)
{
    bool get = strcmp (verb, MHD_HTTP_METHOD_GET) == 0 || strcmp (verb, MHD_HTTP_METHOD_HEAD) == 0;
    bool teachers =
        strcmp (path, "/teacher") == 0 || strcmp (path, "/teacher/keys") == 0 || strcmp (path, "/teacher/slots") == 0;
    if (strcmp (path, "/") == 0 && form != NULL)
        *result = take_keys (wedding, connection, form);
    else if (strcmp (path, "/") == 0 && get)
        *result = pages_send (connection, MHD_HTTP_OK, student_page (wedding, connection, NULL), NULL, NULL);
    else if (teachers && (get || form != NULL))
        *result = teach (wedding, connection, path, form);
    else
        return false;
    return true;
}
