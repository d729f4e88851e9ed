/* The exercise's API: `POST /hotel/api/reservation/56` and its kin. Every answer is of the exercise's form, since its
 * clients read nothing else.
 *
 * A request waits for its turn (one at a time, `pace_us` apart), then for its delay, then may be refused with 503. All of
 * that comes before the cluster hears of it: what was refused was not done. Only afterwards may a write's answer be lost.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "router/wedding/wedding.h"

#define PACE_WAIT_MAX_US 5000000 /* who is further ahead of the rule hears 503 */
#define IDLE_S 75
#define CONNECTIONS_MAX 2000
#define STACK_BYTES 262144

static const char *message_of (unsigned code)
{
    switch (code) {
    case MHD_HTTP_BAD_REQUEST:
        return "Bad request.";
    case MHD_HTTP_UNAUTHORIZED:
        return "The API token was invalid or missing.";
    case MHD_HTTP_FORBIDDEN:
        return "SlotId does not exist.";
    case MHD_HTTP_CONFLICT:
        return "Slot is not available.";
    case MHD_HTTP_UNAVAILABLE_FOR_LEGAL_REASONS:
        return "The client already holds the maximum number of reservations.";
    case MHD_HTTP_SERVICE_UNAVAILABLE:
        return "Service unavailable";
    default:
        return "Internal error.";
    }
}

/* Takes body over; NULL stands for the error of the code. */
static enum MHD_Result answer (struct MHD_Connection *connection, unsigned code, json_t *body)
{
    if (body == NULL)
        body = json_pack ("{s:i, s:s}", "code", (int) code, "message", message_of (code));
    char *text = json_dumps (body, JSON_COMPACT);
    json_decref (body);
    struct MHD_Response *response =
        text != NULL ? MHD_create_response_from_buffer (strlen (text), text, MHD_RESPMEM_MUST_FREE) : NULL;
    if (response == NULL) {
        free (text);
        return MHD_NO;
    }
    MHD_add_response_header (response, MHD_HTTP_HEADER_CONTENT_TYPE, "application/json");
    MHD_add_response_header (response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    if (code == MHD_HTTP_UNAUTHORIZED)
        MHD_add_response_header (response, MHD_HTTP_HEADER_WWW_AUTHENTICATE, "Bearer");
    enum MHD_Result result = MHD_queue_response (connection, code, response);
    MHD_destroy_response (response);
    return result;
}

static struct student *student_of (struct wedding *wedding, struct MHD_Connection *connection, size_t service)
{
    const char *authorization =
        MHD_lookup_connection_value (connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_AUTHORIZATION);
    if (authorization == NULL || strncasecmp (authorization, "Bearer ", 7) != 0)
        return NULL;
    authorization += 7 + strspn (authorization + 7, " ");
    for (size_t i = 0; i < wedding->students_count; i++) {
        if (strcmp (wedding->students[i].at[service].key, authorization) == 0)
            return &wedding->students[i];
    }
    return NULL;
}

/* ---- what makes it hard */

static uint64_t now_us (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * 1000000 + (uint64_t) now.tv_nsec / 1000;
}

/* False: refused. */
static bool let_in (struct wedding *wedding, struct holder *holder)
{
    uint64_t begin_us = now_us ();
    pthread_mutex_lock (&wedding->pace_lock);
    bool early = holder->next_us > begin_us + PACE_WAIT_MAX_US;
    if (!early) {
        begin_us = holder->next_us > begin_us ? holder->next_us : begin_us;
        holder->next_us = begin_us + wedding->pace_us;
    }
    pthread_mutex_unlock (&wedding->pace_lock);
    if (early)
        return false;
    begin_us += wedding->delay_min_us;
    if (wedding->delay_max_us > wedding->delay_min_us)
        begin_us += arc4random_uniform ((uint32_t) (wedding->delay_max_us - wedding->delay_min_us));
    struct timespec until = {.tv_sec = (time_t) (begin_us / 1000000), .tv_nsec = (long) (begin_us % 1000000) * 1000};
    while (clock_nanosleep (CLOCK_MONOTONIC, TIMER_ABSTIME, &until, NULL) == EINTR)
        ;
    return arc4random_uniform (1000) >= wedding->unavailable_permille;
}

/* ---- the calls */

static json_t *list (const struct slots *slots, uint32_t count)
{
    json_t *array = json_array ();
    char id[12];
    for (uint32_t slot = 1; slot <= count; slot++) {
        snprintf (id, sizeof id, "%u", slot);
        if (slots->in[slot])
            json_array_append_new (array, json_pack ("{s:s}", "id", id));
    }
    return array;
}

struct wish {
    enum { BAD, BOOK, GIVE_BACK, AVAILABLE, HELD } what;
    const char *slot; /* as it was written */
};

/* Returns the path behind its first segment, or NULL if that is not `word`. A client that appends "/reservation" to the
 * url of api.ini sends two slashes, so any number of them counts as one. */
static const char *behind (const char *path, const char *word)
{
    size_t slashes = strspn (path, "/"), len = strlen (word);
    if (slashes == 0 || strncmp (path + slashes, word, len) != 0)
        return NULL;
    path += slashes + len;
    return *path == '/' || *path == '\0' ? path : NULL;
}

static struct wish wish_of (const char *verb, const char *path)
{
    bool get = strcmp (verb, MHD_HTTP_METHOD_GET) == 0;
    path = behind (path, "reservation");
    if (path == NULL)
        return (struct wish){BAD, NULL};
    if (get && (*path == '\0' || strcmp (path, "/") == 0))
        return (struct wish){HELD, NULL};
    if (get && strcmp (path, "/available") == 0)
        return (struct wish){AVAILABLE, NULL};
    if (*path != '/' || path[1] == '\0' || strspn (path + 1, "0123456789") != strlen (path + 1))
        return (struct wish){BAD, NULL};
    if (strcmp (verb, MHD_HTTP_METHOD_POST) == 0)
        return (struct wish){BOOK, path + 1};
    return (struct wish){strcmp (verb, MHD_HTTP_METHOD_DELETE) == 0 ? GIVE_BACK : BAD, path + 1};
}

/* 0: there is no such slot. "007" is none: ids are text. */
static uint32_t slot_of (const struct wedding *wedding, const char *text)
{
    unsigned long slot = text[0] != '0' && strlen (text) <= 9 ? strtoul (text, NULL, 10) : 0;
    return slot <= wedding->slots ? (uint32_t) slot : 0;
}

static enum MHD_Result serve (
    struct wedding *wedding, struct MHD_Connection *connection, size_t service, const char *verb, const char *path)
{
    struct wish wish = wish_of (verb, path);
    struct student *student = student_of (wedding, connection, service);
    struct slots slots = {0};
    uint32_t slot = wish.slot != NULL ? slot_of (wedding, wish.slot) : 0;
    unsigned code;
    json_t *body = NULL;
    if (wish.what == BAD)
        return answer (connection, MHD_HTTP_BAD_REQUEST, NULL);
    if (student == NULL)
        return answer (connection, MHD_HTTP_UNAUTHORIZED, NULL);
    if (!let_in (wedding, &student->at[service]))
        return answer (connection, MHD_HTTP_SERVICE_UNAVAILABLE, NULL);
    if (wish.slot != NULL && slot == 0)
        return answer (connection, MHD_HTTP_FORBIDDEN, NULL);
    pthread_mutex_lock (&student->at[service].turn);
    if (wish.what == BOOK)
        code = slots_book (wedding, student, service, slot);
    else if (wish.what == GIVE_BACK)
        code = slots_give_back (wedding, student, service, slot);
    else if (wish.what == AVAILABLE)
        code = slots_available (wedding, service, &slots);
    else
        code = slots_held (wedding, student, service, &slots);
    pthread_mutex_unlock (&student->at[service].turn);
    /* Refusals are lost too, or a lost answer would reveal a success. */
    if (wish.slot != NULL && arc4random_uniform (1000) < wedding->lost_permille)
        return wedding->lost_closes ? MHD_NO : answer (connection, MHD_HTTP_INTERNAL_SERVER_ERROR, NULL);
    if (code == MHD_HTTP_OK && wish.what == BOOK)
        body = json_pack ("{s:s}", "id", wish.slot);
    else if (code == MHD_HTTP_OK && wish.what == GIVE_BACK)
        body = json_pack ("{s:s}", "message", "The reservation was cancelled.");
    else if (code == MHD_HTTP_OK)
        body = list (&slots, wedding->slots);
    return answer (connection, code, body);
}

/* The API is at /hotel/api/reservation. A client that resolves a reference against the url, as Python's urljoin does,
 * can also arrive at /hotel/reservation (if the url lacks its last slash) or at /reservation (if the reference begins
 * with one). There, the key tells which service is meant. */
static enum MHD_Result route (struct wedding *wedding, struct MHD_Connection *connection, const char *verb,
    const char *path, const struct form *form)
{
    enum MHD_Result result;
    for (size_t i = 0; i < SERVICES; i++) {
        const char *rest = behind (path, service_names[i]), *api = rest != NULL ? behind (rest, "api") : NULL;
        if (rest != NULL)
            return serve (wedding, connection, i, verb, api != NULL ? api : rest);
    }
    if (behind (path, "reservation") != NULL)
        return serve (wedding, connection, student_of (wedding, connection, 0) != NULL ? 0 : 1, verb, path);
    return pages_answer (wedding, connection, verb, path, form, &result)
               ? result
               : answer (connection, MHD_HTTP_BAD_REQUEST, NULL);
}

/* ---- the daemon */

/* What came with a request. */
struct visit {
    struct MHD_PostProcessor *parser; /* NULL unless it posts a form */
    struct form form;
};

static enum MHD_Result take_field (void *user, enum MHD_ValueKind kind, const char *key, const char *filename,
    const char *type, const char *encoding, const char *data, uint64_t offset, size_t size)
{
    struct form *form = user;
    const struct {
        const char *key;
        char *text;
        size_t size;
    } fields[] = {{"name", form->name, sizeof form->name}, {"secret", form->secret, sizeof form->secret},
        {"action", form->action, sizeof form->action}, {"service", form->service, sizeof form->service},
        {"slots", form->slots, sizeof form->slots}, {"schedule", form->schedule, sizeof form->schedule}};
    (void) kind, (void) filename, (void) type, (void) encoding, (void) offset;
    if (key == NULL || size == 0) /* a part of a form need not have a name */
        return MHD_YES;
    if (memchr (data, '\0', size) != NULL)
        form->malformed = true;
    for (size_t i = 0; i < sizeof fields / sizeof *fields; i++) {
        size_t used = strlen (fields[i].text), room = fields[i].size - 1 - used;
        if (strcmp (key, fields[i].key) == 0)
            memcpy (fields[i].text + used, data, size < room ? size : room);
    }
    return MHD_YES;
}

static enum MHD_Result handle (void *user, struct MHD_Connection *connection, const char *path, const char *verb,
    const char *version, const char *data, size_t *len, void **context)
{
    struct wedding *wedding = user;
    struct visit *visit = *context;
    (void) version;
    if (visit == NULL) {
        *context = visit = calloc (1, sizeof *visit);
        if (visit == NULL)
            return MHD_NO;
        wedding->requests++;
        if ((strcmp (path, "/") == 0 || strcmp (path, "/teacher/slots") == 0) &&
            strcmp (verb, MHD_HTTP_METHOD_POST) == 0)
            visit->parser = MHD_create_post_processor (connection, 1024, take_field, &visit->form);
        return MHD_YES;
    }
    if (*len > 0) { /* the API's requests have none; what comes with one is not read */
        if (visit->parser != NULL && MHD_post_process (visit->parser, data, *len) != MHD_YES)
            visit->form.malformed = true;
        *len = 0;
        return MHD_YES;
    }
    return route (wedding, connection, verb, path, visit->parser != NULL ? &visit->form : NULL);
}

static void completed (
    void *user, struct MHD_Connection *connection, void **context, enum MHD_RequestTerminationCode why)
{
    struct wedding *wedding = user;
    struct visit *visit = *context;
    (void) connection, (void) why;
    if (visit == NULL)
        return;
    if (visit->parser != NULL)
        MHD_destroy_post_processor (visit->parser);
    free (visit);
    *context = NULL;
    wedding->requests--;
}

/* A zero byte would end the text early, so a text with %00 stays as it came, and names nothing. */
static size_t unescape (void *user, struct MHD_Connection *connection, char *text)
{
    (void) user;
    (void) connection;
    return strstr (text, "%00") != NULL ? strlen (text) : MHD_http_unescape (text);
}

struct MHD_Daemon *door_open (struct wedding *wedding, int fd)
{
    for (size_t i = 0; i + 1 < sizeof wedding->form_secret; i++)
        wedding->form_secret[i] = "0123456789abcdef"[arc4random_uniform (16)];
    return MHD_start_daemon (
        MHD_USE_THREAD_PER_CONNECTION | MHD_USE_INTERNAL_POLLING_THREAD | MHD_USE_POLL | MHD_USE_ITC, 0, NULL, NULL,
        handle, wedding, MHD_OPTION_LISTEN_SOCKET, fd, MHD_OPTION_NOTIFY_COMPLETED, completed, wedding,
        MHD_OPTION_CONNECTION_TIMEOUT, (unsigned) IDLE_S, MHD_OPTION_CONNECTION_LIMIT, (unsigned) CONNECTIONS_MAX,
        MHD_OPTION_THREAD_STACK_SIZE, (size_t) STACK_BYTES, MHD_OPTION_UNESCAPE_CALLBACK, unescape, NULL,
        MHD_OPTION_END);
}
