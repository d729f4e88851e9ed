/* Calls to the cluster. It judges them all: two students who want the same slot meet there, not here. */
#include <semaphore.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "router/program/program_log.h"
#include "router/wedding/wedding.h"

#define HANDLES 8
#define QUERY_SLOTS_MAX 366 /* in one query of avail.Check */
#define HANDLE_WAIT_S 10
#define DEADLINE_MS 10000 /* longer than a shard is without a leader when a node dies */

/* A handle serves one thread at a time: whoever needs one takes it, and brings it back. */
static struct {
    struct maitre *free[HANDLES];
    size_t count;
    pthread_mutex_t lock;
    sem_t available;
} handles = {.lock = PTHREAD_MUTEX_INITIALIZER};

const char *slots_open (struct wedding *wedding, const char *cluster_file)
{
    static struct maitre_error error;
    struct maitre_options options;
    maitre_options_init (&options);
    options.cluster_file = cluster_file;
    options.token = wedding->token;
    options.deadline_ms = DEADLINE_MS;
    for (; handles.count < HANDLES; handles.count++) {
        if (maitre_new (&options, &handles.free[handles.count], &error) != MAITRE_OK)
            return error.message;
    }
    if (sem_init (&handles.available, 0, HANDLES) != 0)
        return "there is no semaphore";
    for (size_t i = 0; i < SERVICES; i++) {
        struct slots slots = {0};
        unsigned code = slots_available (wedding, i, &slots);
        if (code == MHD_HTTP_SERVICE_UNAVAILABLE)
            return "it does not answer; maitre cluster status says why";
        if (code != MHD_HTTP_OK)
            return "it does not know this class, which was made with another one; begin a new class";
    }
    return NULL;
}

void slots_close (void)
{
    while (handles.count > 0)
        maitre_destroy (&handles.free[--handles.count]);
    sem_destroy (&handles.available);
}

/* NULL: the cluster is too slow for all who ask. Nothing was sent then. */
static struct maitre *handle_take (void)
{
    struct timespec until;
    clock_gettime (CLOCK_MONOTONIC, &until);
    until.tv_sec += HANDLE_WAIT_S;
    if (sem_clockwait (&handles.available, CLOCK_MONOTONIC, &until) != 0)
        return NULL;
    pthread_mutex_lock (&handles.lock);
    struct maitre *client = handles.free[--handles.count];
    pthread_mutex_unlock (&handles.lock);
    return client;
}

static void handle_return (struct maitre *client)
{
    pthread_mutex_lock (&handles.lock);
    handles.free[handles.count++] = client;
    pthread_mutex_unlock (&handles.lock);
    sem_post (&handles.available);
}

/* What the exercise calls it. */
static unsigned code_of (const struct maitre *client, enum maitre_status status)
{
    if (status == MAITRE_OK)
        return MHD_HTTP_OK;
    if (maitre_failed_with (client, MAITRED_REASON_SOLD_OUT))
        return MHD_HTTP_CONFLICT;
    if (maitre_failed_with (client, MAITRED_REASON_USER_LIMIT))
        return MHD_HTTP_UNAVAILABLE_FOR_LEGAL_REASONS;
    if (status == MAITRE_UNAVAILABLE || status == MAITRE_DEADLINE_EXCEEDED || status == MAITRE_RESOURCE_EXHAUSTED)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    const struct maitre_error *error = maitre_error (client);
    program_log (
        PROGRAM_LOG_ERROR, "the cluster said %s %s: %s", maitre_status_name (status), error->reason, error->message);
    return MHD_HTTP_INTERNAL_SERVER_ERROR;
}

/* ---- reading */

unsigned slots_available (struct wedding *wedding, size_t service, struct slots *slots)
{
    struct maitred_avail_list_free_request request = {.offer = wedding->services[service].offer, .limit = SLOTS_MAX};
    struct maitred_avail_list_free_reply *reply = NULL;
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    unsigned code = code_of (client, maitred_avail_list_free (client, &request, NULL, &reply));
    for (size_t i = 0; reply != NULL && i < reply->buckets_count; i++) {
        if (reply->buckets[i] <= wedding->slots)
            slots->in[reply->buckets[i]] = true;
    }
    free (reply);
    handle_return (client);
    return code;
}

typedef void see_fn (const struct maitred_reservation *reservation, uint32_t slot, void *user);

/* Shows every booking in the service, of a customer or of all. */
static unsigned each_booking (struct maitre *client, const struct wedding *wedding, size_t service,
    const struct maitre_id *customer, see_fn *see, void *user)
{
    struct maitred_reserve_list_request request = {.state = MAITRED_RESERVE_STATE_CONFIRMED};
    const struct maitred_reservation *reservation = NULL;
    if (customer != NULL)
        request.customer = *customer;
    else
        request.provider = wedding->services[service].provider;
    struct maitre_list *list = maitred_reservations_open (client, &request, NULL);
    while (maitred_reservations_next (list, &reservation)) {
        const struct maitred_reserve_item *item = reservation->items;
        if (reservation->items_count > 0 && maitre_id_equal (&item->offer, &wedding->services[service].offer) &&
            item->first <= wedding->slots)
            see (reservation, item->first, user);
    }
    return code_of (client, maitre_list_close (&list));
}

static void see_slot (const struct maitred_reservation *reservation, uint32_t slot, void *user)
{
    (void) reservation;
    ((struct slots *) user)->in[slot] = true;
}

unsigned slots_held (struct wedding *wedding, const struct student *student, size_t service, struct slots *slots)
{
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    unsigned code = each_booking (client, wedding, service, &student->customer, see_slot, slots);
    handle_return (client);
    return code;
}

struct everybody {
    const struct wedding *wedding;
    struct slots *slots;
};

static void see_holder (const struct maitred_reservation *reservation, uint32_t slot, void *user)
{
    const struct everybody *everybody = user;
    for (size_t i = 0; i < everybody->wedding->students_count; i++) {
        if (maitre_id_equal (&everybody->wedding->students[i].customer, &reservation->customer))
            everybody->slots[i].in[slot] = true;
    }
}

unsigned slots_everybody (struct wedding *wedding, size_t service, struct slots *slots)
{
    struct everybody everybody = {wedding, slots};
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    unsigned code = each_booking (client, wedding, service, NULL, see_holder, &everybody);
    handle_return (client);
    return code;
}

/* ---- writing */

/* Goes on with a write whose outcome is not known, or begins anew: true when it is the same. */
static bool go_on (struct attempt *attempt, bool book, uint32_t slot)
{
    if (attempt->slot == slot && attempt->book == book)
        return true;
    *attempt = (struct attempt){.book = book, .slot = slot};
    return false;
}

/* Whatever is known now need not be kept. A retry that finds the cluster busy or unavailable settles nothing. */
static unsigned settle (struct maitre *client, enum maitre_status status, struct attempt *attempt)
{
    const struct maitre_error *error = maitre_error (client);
    attempt->unknown = status != MAITRE_OK && (error->maybe_applied || (attempt->unknown && error->retryable));
    if (!attempt->unknown)
        attempt->slot = 0;
    return code_of (client, status);
}

unsigned slots_book (struct wedding *wedding, struct student *student, size_t service, uint32_t slot)
{
    struct attempt *attempt = &student->at[service].attempt;
    const struct maitre_id *offer = &wedding->services[service].offer;
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    if (!go_on (attempt, true, slot)) {
        attempt->reservation = maitre_id_beside (client, offer);
        attempt->request_id = maitre_id_beside (client, offer);
    }
    struct maitred_reserve_item item = {.offer = *offer, .first = slot};
    struct maitred_reserve_create_request request = {.reservation = attempt->reservation,
        .mode = MAITRED_RESERVE_MODE_BOOK,
        .items = &item,
        .items_count = 1,
        .customer = student->customer};
    struct maitre_call_options options;
    maitre_call_options_init (&options);
    options.request_id = attempt->request_id;
    unsigned code = settle (client, maitred_reserve_create (client, &request, &options, NULL), attempt);
    handle_return (client);
    return code;
}

struct wanted {
    uint32_t slot;
    struct maitre_id reservation;
};

static void see_wanted (const struct maitred_reservation *reservation, uint32_t slot, void *user)
{
    struct wanted *wanted = user;
    if (slot == wanted->slot)
        wanted->reservation = reservation->reservation;
}

/* Cancels the booking of attempt->slot, once that is found. */
static unsigned give_back (struct maitre *client, const struct wedding *wedding, const struct student *student,
    size_t service, struct attempt *attempt, bool again)
{
    if (!again) {
        struct wanted wanted = {.slot = attempt->slot};
        unsigned code = each_booking (client, wedding, service, &student->customer, see_wanted, &wanted);
        attempt->reservation = wanted.reservation;
        if (code == MHD_HTTP_OK && maitre_id_is_zero (&wanted.reservation))
            code = MHD_HTTP_CONFLICT;
        if (code != MHD_HTTP_OK) {
            attempt->slot = 0;
            return code;
        }
    }
    struct maitred_reserve_cancel_request request = {.reservation = attempt->reservation};
    enum maitre_status status = maitred_reserve_cancel (client, &request, NULL, NULL);
    if (status == MAITRE_FAILED_PRECONDITION && maitre_failed_with (client, MAITRED_REASON_CANCELLED))
        status = MAITRE_OK; /* by the first try: nobody else cancels it */
    return settle (client, status, attempt);
}

unsigned slots_give_back (struct wedding *wedding, struct student *student, size_t service, uint32_t slot)
{
    struct attempt *attempt = &student->at[service].attempt;
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    bool again = go_on (attempt, false, slot);
    unsigned code = give_back (client, wedding, student, service, attempt, again);
    handle_return (client);
    return code;
}

/* ---- blocking: a blocked slot has the capacity 0 */

unsigned slots_blocked (struct wedding *wedding, size_t service, struct slots *slots)
{
    struct maitred_avail_query queries[SLOTS_MAX / QUERY_SLOTS_MAX + 1];
    struct maitred_avail_check_request request = {.queries = queries};
    struct maitred_avail_check_reply *reply = NULL;
    for (uint32_t first = 1; first <= wedding->slots; first += QUERY_SLOTS_MAX) {
        uint32_t left = wedding->slots - first + 1;
        queries[request.queries_count++] = (struct maitred_avail_query){.offer = wedding->services[service].offer,
            .first = first,
            .count = left < QUERY_SLOTS_MAX ? left : QUERY_SLOTS_MAX};
    }
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    unsigned code = code_of (client, maitred_avail_check (client, &request, NULL, &reply));
    for (size_t i = 0; reply != NULL && i < reply->rows_count; i++) {
        if (reply->rows[i].bucket <= wedding->slots)
            slots->in[reply->rows[i].bucket] = reply->rows[i].total == 0;
    }
    free (reply);
    handle_return (client);
    return code;
}

/* The cluster refuses a range that has a held slot, and names that slot. The range is then split around it. */
static unsigned set_capacity (struct maitre *client, struct maitre_id offer, const struct step *step, uint32_t *held)
{
    uint32_t first = step->first, last = step->last;
    while (first <= step->last) {
        struct maitred_adjust_capacity_request request = {.offer = offer,
            .capacity = step->block ? 0 : 1,
            .has_first = true,
            .first = first,
            .count = last - first + 1};
        enum maitre_status status = maitred_catalog_adjust_capacity (client, &request, NULL, NULL);
        uint32_t taken = maitre_error (client)->refusal.bucket;
        if (status == MAITRE_OK) {
            first = last + 1;
            last = step->last;
        } else if (!maitre_failed_with (client, MAITRED_REASON_BELOW_COMMITTED) || taken < first || taken > last) {
            return code_of (client, status);
        } else if (taken > first) {
            last = taken - 1;
        } else {
            (*held)++;
            first++;
            last = step->last;
        }
    }
    return MHD_HTTP_OK;
}

unsigned slots_apply (struct wedding *wedding, const struct step *step, uint32_t *held)
{
    unsigned code = MHD_HTTP_OK;
    struct maitre *client = handle_take ();
    if (client == NULL)
        return MHD_HTTP_SERVICE_UNAVAILABLE;
    for (size_t i = 0; i < SERVICES && code == MHD_HTTP_OK; i++) {
        if (step->service == i || step->service == SERVICES)
            code = set_capacity (client, wedding->services[i].offer, step, held);
    }
    handle_return (client);
    return code;
}
