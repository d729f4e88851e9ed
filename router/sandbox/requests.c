/* The requests on the control socket. client/src/api_sandbox.c sends them. */
#include <errno.h>
#include <inttypes.h>
#include <maitred.h>
#include <stdlib.h>

#include "router/sandbox/sandbox.h"
#include "schemas/generated/methods.h"

#define DAY_MS 86400000
#define DELAY_MS_MAX 3600000
#define HOTEL_NIGHTS 730
#define HOTEL_PRICE_MINOR 9000
#define HOTEL_ROOMS_MAX 100000

/* Takes a number and the space behind it from the arguments. */
static bool take_number (
    struct sandbox *sandbox, char **arguments, const char *what, uint64_t min, uint64_t max, uint64_t *number)
{
    char *end;
    errno = 0;
    *number = strtoull (*arguments, &end, 10);
    if (errno != 0 || end == *arguments || (*end != ' ' && *end != '\0') || *number < min || *number > max)
        return sandbox_fail (
            sandbox, STATUS_INVALID_ARGUMENT, "%s must be from %" PRIu64 " to %" PRIu64, what, min, max);
    *arguments = end + (*end == ' ');
    return true;
}

static bool take_method (struct sandbox *sandbox, const char *name, const struct method **method)
{
    *method = name[0] != '\0' ? method_by_name (bytes_text (name)) : NULL;
    return name[0] == '\0' || *method != NULL ||
           sandbox_fail (sandbox, STATUS_INVALID_ARGUMENT, "there is no method %.64s; maitre methods lists them", name);
}

static bool describe (struct sandbox *sandbox)
{
    return sandbox_answer (sandbox, "%s\n%s\n%s\n%s", sandbox->token, sandbox->url,
        sandbox->options.worker ? SANDBOX_MAIL_FOLDER : "", sandbox->clock_library);
}

static bool add_hotel (struct sandbox *sandbox, char *arguments)
{
    uint64_t rooms;
    if (!take_number (sandbox, &arguments, "the number of rooms", 1, HOTEL_ROOMS_MAX, &rooms))
        return false;
    struct maitre *client = sandbox->client;
    uint32_t tonight = (uint32_t) (maitre_now_ms (client) / DAY_MS);
    struct maitred_put_provider_request hotel = {
        .provider = maitre_id_provider (client, NULL), .kind = MAITRED_PROVIDER_KIND_HOTEL, .name = arguments};
    struct maitred_put_offer_request room = {.offer = maitre_id_beside (client, &hotel.provider),
        .provider = hotel.provider,
        .kind = MAITRED_OFFER_KIND_ROOM,
        .name = "Double",
        .price_minor = HOTEL_PRICE_MINOR,
        .currency = "GBP",
        .bucket_kind = MAITRE_BUCKET_NIGHT,
        .first_bucket = tonight,
        .last_bucket = tonight + HOTEL_NIGHTS - 1,
        .capacity = (uint32_t) rooms};
    if (maitred_catalog_put_provider (client, &hotel, NULL, NULL) != MAITRE_OK ||
        maitred_catalog_put_offer (client, &room, NULL, NULL) != MAITRE_OK)
        return sandbox_fail (
            sandbox, (enum status) maitre_error (client)->status, "%s", maitre_error (client)->message);
    char provider[MAITRE_ID_TEXT_SIZE], offer[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&hotel.provider, provider);
    maitre_id_format (&room.offer, offer);
    faults_note_write (&sandbox->faults, maitre_id_hash (&hotel.provider));
    return sandbox_answer (sandbox, "%" PRIu32 " %s %s", tonight, provider, offer);
}

static bool advance (struct sandbox *sandbox, char *arguments)
{
    uint64_t by_ms;
    return take_number (sandbox, &arguments, "the step in ms", TIME_CONTROL_STEP_MS_MIN, TIME_CONTROL_MS_MAX, &by_ms) &&
           time_control_advance (sandbox, by_ms);
}

static bool lose_answer (struct sandbox *sandbox, const char *arguments)
{
    struct fault_rule rule = {.calls = 1, .value = 1};
    if (!take_method (sandbox, arguments, &rule.method))
        return false;
    if (rule.method != NULL && !faults_is_write (rule.method))
        return sandbox_fail (sandbox, STATUS_INVALID_ARGUMENT,
            "%s is not a write, so its outcome is never unknown; refuse or delay it instead", rule.method->name);
    faults_set (&sandbox->faults, FAULT_LOSE_ANSWER, &rule);
    return true;
}

/* "CALLS VALUE METHOD" */
static bool delay_or_refuse (struct sandbox *sandbox, enum fault_kind kind, char *arguments)
{
    struct fault_rule rule = {0};
    if (!take_number (sandbox, &arguments, "the number of calls", 0, UINT32_MAX, &rule.calls) ||
        !take_number (sandbox, &arguments, kind == FAULT_DELAY ? "the delay in ms" : "the status",
            kind == FAULT_DELAY ? 1 : 0, kind == FAULT_DELAY ? DELAY_MS_MAX : STATUS_UNAUTHENTICATED, &rule.value) ||
        !take_method (sandbox, arguments, &rule.method))
        return false;
    if (kind == FAULT_REFUSE && rule.value != STATUS_UNAVAILABLE && rule.value != STATUS_RESOURCE_EXHAUSTED)
        return sandbox_fail (sandbox, STATUS_INVALID_ARGUMENT, "the status must be UNAVAILABLE or RESOURCE_EXHAUSTED");
    faults_set (&sandbox->faults, kind, &rule);
    return true;
}

static bool kill_leader (struct sandbox *sandbox, const char *arguments)
{
    struct maitre_id about = {{0}};
    uint32_t node = 0;
    if (arguments[0] != '\0' && maitre_id_parse (arguments, &about) != MAITRE_OK)
        return sandbox_fail (sandbox, STATUS_INVALID_ARGUMENT, "an id has 32 hexadecimal digits");
    uint32_t hash = arguments[0] != '\0' ? maitre_id_hash (&about) : faults_last_write (&sandbox->faults);
    return nodes_kill_leader (sandbox, hash, &node) && sandbox_answer (sandbox, "%" PRIu32, node);
}

static bool heal (struct sandbox *sandbox)
{
    faults_clear (&sandbox->faults);
    proxy_release (sandbox->proxy);
    return nodes_restart (sandbox);
}

void requests_handle (struct sandbox *sandbox, char *request)
{
    char *arguments = request + strcspn (request, " ");
    if (*arguments == ' ')
        *arguments++ = '\0';
    sandbox_answer (sandbox, "done");
    if (strcmp (request, "describe") == 0)
        describe (sandbox);
    else if (strcmp (request, "add-hotel") == 0)
        add_hotel (sandbox, arguments);
    else if (strcmp (request, "advance") == 0)
        advance (sandbox, arguments);
    else if (strcmp (request, "settle") == 0)
        time_control_settle (sandbox);
    else if (strcmp (request, "lose-answer") == 0)
        lose_answer (sandbox, arguments);
    else if (strcmp (request, "delay") == 0)
        delay_or_refuse (sandbox, FAULT_DELAY, arguments);
    else if (strcmp (request, "refuse") == 0)
        delay_or_refuse (sandbox, FAULT_REFUSE, arguments);
    else if (strcmp (request, "affected") == 0)
        sandbox_answer (sandbox, "%" PRIu64, faults_affected (&sandbox->faults));
    else if (strcmp (request, "kill-leader") == 0)
        kill_leader (sandbox, arguments);
    else if (strcmp (request, "restart") == 0)
        nodes_restart (sandbox);
    else if (strcmp (request, "heal") == 0)
        heal (sandbox);
    else
        sandbox_fail (sandbox, STATUS_UNIMPLEMENTED, "this maitre-sandbox does not know %.40s; upgrade it", request);
}
