/* A postcode is asked for at the operator's services in turn, each behind a breaker and within a time; when none answers, a table of outward
 * codes says at least where it would be. */
#include <ctype.h>
#include <errno.h>
#include <jansson.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "router/worker/breaker.h"
#include "router/worker/worker.h"
#include "schemas/formats/text_file.h"

#define TIMEOUT_MS 800 /* the next one is asked within a second */
#define OUTCODES_MAX 20000
#define URL_SIZE 600
#define CHECK_POSTCODE "SW1A 1AA"

struct outcode {
    char code[5];
    struct maitred_location place;
};

struct postcodes {
    pthread_mutex_t lock;
    struct breaker breakers[WORKER_SERVICES_MAX];
    struct outcode *outcodes; /* in order */
    size_t outcodes_count;
};

struct verdict {
    enum maitred_address_verdict verdict;
    bool has_place;
    struct maitred_location place;
    char source[121];
};

/* ---- the table */

static int compare (const void *a, const void *b)
{
    return strcmp (((const struct outcode *) a)->code, ((const struct outcode *) b)->code);
}

/* "SW1A,51.50,-0.14"; false: it is no such line. */
static bool read_line (char *line, struct outcode *outcode)
{
    char *latitude = strchr (line, ','), *longitude = latitude != NULL ? strchr (latitude + 1, ',') : NULL, *end;
    if (longitude == NULL || latitude - line < 2 || latitude - line > 4)
        return false;
    *latitude++ = *longitude++ = '\0';
    double north = strtod (latitude, &end);
    bool good = end != latitude && *end == '\0';
    double east = strtod (longitude, &end);
    good = good && end != longitude && (*end == '\0' || isspace ((unsigned char) *end)) && fabs (north) <= 90 &&
           fabs (east) <= 180;
    *outcode = (struct outcode){.place = {llround (north * 1e6), llround (east * 1e6)}};
    memcpy (outcode->code, line, strlen (line)); /* four at most */
    return good;
}

static bool load (struct postcodes *postcodes, const char *path)
{
    char line[200];
    FILE *file = fopen (path, "re");
    if (file == NULL) {
        worker_say ("cannot read %s: %s", path, strerror (errno));
        return false;
    }
    postcodes->outcodes = calloc (OUTCODES_MAX, sizeof *postcodes->outcodes);
    size_t lines = 0, count = 0;
    while (postcodes->outcodes != NULL && count < OUTCODES_MAX && text_file_read_line (file, line, sizeof line)) {
        bool good = read_line (line, &postcodes->outcodes[count]);
        count += good;
        if (!good && lines > 0) { /* the first one may be a head */
            worker_say ("%s: line %zu is no code, latitude and longitude", path, lines + 1);
            count = 0;
            break;
        }
        lines++;
    }
    fclose (file);
    postcodes->outcodes_count = count;
    if (count > 0)
        qsort (postcodes->outcodes, count, sizeof *postcodes->outcodes, compare);
    return count > 0;
}

static struct verdict by_table (const struct postcodes *postcodes, const char *postcode)
{
    struct verdict verdict = {.verdict = MAITRED_ADDRESS_VERDICT_UNVERIFIED, .source = "nobody"};
    struct outcode wanted = {0};
    size_t len = strcspn (postcode, " ");
    memcpy (wanted.code, postcode, len < sizeof wanted.code - 1 ? len : sizeof wanted.code - 1);
    const struct outcode *found = postcodes->outcodes_count > 0 ? bsearch (&wanted, postcodes->outcodes,
                                                                      postcodes->outcodes_count, sizeof wanted, compare)
                                                                : NULL;
    if (found != NULL) {
        verdict.has_place = true;
        verdict.place = found->place;
        snprintf (verdict.source, sizeof verdict.source, "the table of outward codes");
    }
    return verdict;
}

/* ---- the services */

/* A number, or one in a text. False: neither. */
static bool read_degrees (const json_t *value, double most, int64_t *millionths)
{
    const char *text = json_string_value (value);
    char *end = NULL;
    double degrees = text != NULL ? strtod (text, &end) : json_number_value (value);
    if ((text == NULL && !json_is_number (value)) || (text != NULL && (end == text || *end != '\0')) ||
        !(fabs (degrees) <= most))
        return false;
    *millionths = llround (degrees * 1e6);
    return true;
}

static bool is_same (const char *a, const char *b)
{
    while (a != NULL) {
        a += strspn (a, " ");
        b += strspn (b, " ");
        if (toupper ((unsigned char) *a) != *b)
            return false;
        if (*b == '\0')
            return true;
        a++;
        b++;
    }
    return false;
}

/* What the service says; false: that is no answer to the question. */
static bool read_answer (const struct postcode_service *service, const struct http_answer *answer, const char *postcode,
    struct verdict *verdict)
{
    json_t *root = json_loadb (answer->body, answer->len, 0, NULL);
    const json_t *status = json_object_get (root, "status"),
                 *data = json_object_get (root, service->match ? "data" : "result");
    const char *word = json_string_value (status);
    bool none = service->match ? word != NULL && strcmp (word, "no_match") == 0
                               : answer->code == 404 && json_integer_value (status) == 404;
    bool found = answer->code == 200 &&
                 (service->match ? word != NULL && strcmp (word, "match") == 0 : json_integer_value (status) == 200);
    const json_t *latitude = json_object_get (data, "latitude"), *longitude = json_object_get (data, "longitude");
    *verdict = (struct verdict){.verdict = none ? MAITRED_ADDRESS_VERDICT_INVALID : MAITRED_ADDRESS_VERDICT_VALID};
    /* Those of the Channel Islands and the Isle of Man are valid, and have no coordinates. */
    bool placeless = latitude == NULL || json_is_null (latitude) ||
                     (json_is_string (latitude) && json_string_length (latitude) == 0);
    if (found && !placeless)
        verdict->has_place = found = read_degrees (latitude, 90, &verdict->place.latitude_millionths) &&
                                     read_degrees (longitude, 180, &verdict->place.longitude_millionths);
    found = found && is_same (json_string_value (json_object_get (data, "postcode")), postcode);
    json_decref (root);
    return none || found;
}

static bool ask (struct run *run, const struct postcode_service *service, const char *postcode, struct verdict *verdict)
{
    char url[URL_SIZE], plain[16] = "";
    struct http_answer answer;
    struct http_request request = {.url = url, .timeout_ms = TIMEOUT_MS};
    for (size_t i = 0, len = 0; postcode[i] != '\0' && len < sizeof plain - 1; i++)
        if (postcode[i] != ' ')
            plain[len++] = postcode[i];
    size_t len = strlen (service->url);
    while (len > 0 && service->url[len - 1] == '/')
        len--;
    snprintf (url, sizeof url, "%.*s/%s/%s", (int) len, service->url, service->match ? "postcode" : "postcodes", plain);
    if (!http_send (run, &request, &answer))
        return false;
    if (!read_answer (service, &answer, postcode, verdict)) {
        run_say (run, "it answered with status %ld, and not in the form that %s expects", answer.code,
            service->match ? "--postcodes-match" : "--postcodes");
        return false;
    }
    snprintf (verdict->source, sizeof verdict->source, "%.*s", (int) (len < 120 ? len : 120), service->url);
    return true;
}

bool postcode_check (struct run *run, const struct postcode_service *service)
{
    struct verdict verdict;
    if (!ask (run, service, CHECK_POSTCODE, &verdict))
        return false;
    if (!verdict.has_place)
        run_say (run, "it does not know where " CHECK_POSTCODE " is");
    return verdict.has_place;
}

/* A service of the "match" form knows only Great Britain. */
static bool is_in_great_britain (const char *postcode)
{
    static const char *const others[] = {"BT", "GY", "IM", "JE"};
    for (size_t i = 0; i < sizeof others / sizeof *others; i++)
        if (strncmp (postcode, others[i], 2) == 0)
            return false;
    return true;
}

static bool ask_unless_broken (struct run *run, size_t i, const char *postcode, struct verdict *verdict)
{
    struct postcodes *postcodes = run->worker->postcodes;
    pthread_mutex_lock (&postcodes->lock);
    bool allowed = breaker_allows (&postcodes->breakers[i], now_ms ());
    pthread_mutex_unlock (&postcodes->lock);
    if (!allowed)
        return false;
    bool answered = ask (run, &run->worker->options.services[i], postcode, verdict);
    pthread_mutex_lock (&postcodes->lock);
    breaker_note (&postcodes->breakers[i], now_ms (), answered);
    pthread_mutex_unlock (&postcodes->lock);
    return answered;
}

static void look_up (struct run *run, const char *postcode, struct verdict *verdict)
{
    const struct worker_options *options = &run->worker->options;
    const struct verdict table = by_table (run->worker->postcodes, postcode);
    *verdict = table;
    for (size_t i = 0; i < options->services_count; i++) {
        struct verdict answer;
        if (!ask_unless_broken (run, i, postcode, &answer))
            continue;
        bool is_final = answer.verdict == MAITRED_ADDRESS_VERDICT_VALID || !options->services[i].match;
        if (is_final || is_in_great_britain (postcode))
            *verdict = answer;
        if (is_final)
            break;
    }
    if (verdict->verdict == MAITRED_ADDRESS_VERDICT_VALID && !verdict->has_place) {
        verdict->has_place = table.has_place;
        verdict->place = table.place;
    }
}

enum task_end postcode_run (struct run *run, const struct maitred_task *task)
{
    struct verdict verdict;
    const char *postcode = task->data.data;
    look_up (run, postcode, &verdict);
    struct maitred_address_report_request request = {.provider = task->provider,
        .postcode = postcode,
        .verdict = verdict.verdict,
        .place = verdict.has_place ? &verdict.place : NULL,
        .source = verdict.source};
    if (maitred_address_report (run->client, &request, NULL, NULL) == MAITRE_OK)
        return TASK_DONE;
    run_say (run, "%s", maitre_error (run->client)->message);
    return TASK_AGAIN;
}

/* ---- */

bool postcodes_open (struct worker *worker)
{
    worker->postcodes = calloc (1, sizeof *worker->postcodes);
    return worker->postcodes != NULL && pthread_mutex_init (&worker->postcodes->lock, NULL) == 0 &&
           (worker->options.outcodes == NULL || load (worker->postcodes, worker->options.outcodes));
}

void postcodes_close (struct worker *worker)
{
    if (worker->postcodes != NULL)
        free (worker->postcodes->outcodes);
    free (worker->postcodes);
    worker->postcodes = NULL;
}
