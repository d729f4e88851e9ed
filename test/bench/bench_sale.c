/* The clients of `scripts/bench sale`; test/bench/sale prepares the cluster and compiles this file.
 *
 *     bench_sale PORT EVENT-OFFER OTHER-OFFERS-FILE FIRST-SLOT RATE SECONDS WARMUP
 *
 * All BUYERS arrive at the same moment. Each is a guest with a key and a connection of their own, and BUYERS_AT_ONCE
 * connections are open at a time. A buyer holds one place, or leaves on SOLD_OUT. The box office then records the
 * payment with the token in MAITRE_TOKEN. The buyer waits by long polling until it is authorised, and confirms.
 *
 * OTHERS clients book other providers' offers, before the sale and during it. Together they book RATE times a second,
 * or as fast as they can if RATE is 0. A client that was kept waiting does not make up for the lost time.
 *
 * Every write has an Idempotency-Key and gets the full response. Nothing is retried: any unexpected response ends the
 * program. Prints the members of a JSON object.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

#define BUYERS 10000
#define BUYERS_AT_ONCE 3900 /* with the other clients, just below the gateway's default of 4,000 connections */
#define CONNECTS_AT_ONCE 32 /* between two looks at the other clients, whose latency must not include this program's */
#define OTHERS 64
#define OFFERS 1000
#define ID_LEN 32
#define EVENTS_MAX 256
#define LATENCIES_MAX (1 << 22)
#define SALE_S_MAX 60
#define US_PER_S UINT64_C (1000000)

enum step { STEP_IDLE, STEP_BOOK, STEP_CONNECT, STEP_HOLD, STEP_PAY, STEP_AWAIT_PAYMENT, STEP_CONFIRM };

struct client {
    int fd;
    enum step step;
    unsigned buyer;
    uint64_t sent_us, due_us;
    char reservation[ID_LEN + 1], payment[ID_LEN + 1];
    size_t len;
    char response[8192];
};

/* The other clients' bookings in one period. */
struct period {
    uint64_t begin_us, end_us;
    size_t count;
    uint32_t latencies_us[LATENCIES_MAX];
};

struct sale {
    int epoll;
    struct sockaddr_in address;
    const char *event, *token;
    char offers[OFFERS][ID_LEN + 1];
    uint64_t first_slot, bookings, pause_us, longest_us;
    unsigned arrived, finished, tickets, idle_count;
    struct client others[OTHERS], buyers[BUYERS_AT_ONCE], *idle[BUYERS_AT_ONCE];
    struct period before, during;
};

static void require (bool condition, const char *problem)
{
    if (condition)
        return;
    fprintf (stderr, "bench_sale: %s\n", problem);
    exit (1);
}

static uint64_t now_us (void)
{
    struct timespec now;
    clock_gettime (CLOCK_MONOTONIC, &now);
    return (uint64_t) now.tv_sec * US_PER_S + (uint64_t) now.tv_nsec / 1000;
}

/* ---- HTTP */

static void open_connection (struct sale *sale, struct client *client, bool wait)
{
    struct epoll_event event = {.events = wait ? EPOLLIN : EPOLLIN | EPOLLOUT | EPOLLET, .data.ptr = client};
    client->fd = socket (AF_INET, wait ? SOCK_STREAM : SOCK_STREAM | SOCK_NONBLOCK, 0);
    require (client->fd >= 0, "there are too few file descriptors; raise ulimit -n");
    require (connect (client->fd, (const struct sockaddr *) &sale->address, sizeof sale->address) == 0 ||
                 errno == EINPROGRESS,
        "the gateway cannot be reached");
    require (epoll_ctl (sale->epoll, EPOLL_CTL_ADD, client->fd, &event) == 0, "epoll refuses a connection");
}

static void send_request (
    struct client *client, enum step step, const char *target, const char *token, const char *headers, const char *body)
{
    char text[2048];
    int len = snprintf (text, sizeof text,
        "%s HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer %s\r\n%s\r\nContent-Type: application/json\r\n"
        "Content-Length: %zu\r\n\r\n%s",
        target, token, headers, strlen (body), body);
    client->step = step;
    client->len = 0;
    client->sent_us = now_us ();
    require (len < (int) sizeof text && send (client->fd, text, (size_t) len, MSG_NOSIGNAL) == len,
        "a request could not be sent");
}

/* The body of the response, or NULL if it has not arrived completely. */
static const char *receive (struct client *client)
{
    ssize_t got = read (client->fd, client->response + client->len, sizeof client->response - 1 - client->len);
    if (got < 0 && errno == EAGAIN)
        return NULL;
    require (got > 0, "the gateway closed a connection");
    client->len += (size_t) got;
    client->response[client->len] = '\0';
    const char *body = strstr (client->response, "\r\n\r\n"), *length = strstr (client->response, "Content-Length: ");
    if (body == NULL || length == NULL)
        return NULL;
    body += strlen ("\r\n\r\n");
    return strlen (body) >= strtoul (length + strlen ("Content-Length: "), NULL, 10) ? body : NULL;
}

static bool has_status (const struct client *client, const char *status)
{
    return strncmp (client->response + strlen ("HTTP/1.1 "), status, strlen (status)) == 0;
}

/* Copies what follows `before` in the response, up to the next quote. */
static void copy_text (const struct client *client, const char *before, char out[ID_LEN + 1])
{
    const char *at = strstr (client->response, before);
    require (at != NULL, client->response);
    at += strlen (before);
    snprintf (out, ID_LEN + 1, "%.*s", (int) strcspn (at, "\""), at);
}

/* ---- the other providers' clients */

static void book (struct sale *sale, struct client *client)
{
    char key[96], body[256];
    const char *offer = sale->offers[sale->bookings % OFFERS];
    uint64_t slot = sale->first_slot + sale->bookings++ / OFFERS;
    snprintf (key, sizeof key, "Idempotency-Key: %s-%" PRIu64, offer, slot);
    snprintf (body, sizeof body,
        "{\"mode\":\"book\",\"note\":\"%0100d\",\"items\":[{\"offer\":\"%s\",\"from\":\"%" PRIu64 "\"}]}", 0, offer,
        slot);
    send_request (client, STEP_BOOK, "POST /v1/reservations", sale->token, key, body);
}

static void booked (struct sale *sale, struct client *client)
{
    uint64_t now = now_us ();
    struct period *period = now < sale->during.begin_us ? &sale->before : &sale->during;
    require (has_status (client, "201"), client->response);
    require (period->count < LATENCIES_MAX, "there are too many bookings to count; measure for fewer seconds");
    if (now >= period->begin_us)
        period->latencies_us[period->count++] = (uint32_t) (now - client->sent_us);
    client->step = STEP_IDLE;
    client->due_us = client->due_us + sale->pause_us > now ? client->due_us + sale->pause_us : now;
}

/* ---- the buyers */

/* A guest key has 32 bytes, which are 43 characters. The event's id makes them differ between sales. */
static void send_as_buyer (const struct sale *sale, struct client *client, enum step step, const char *target,
    const char *headers, const char *body)
{
    char token[64];
    snprintf (token, sizeof token, "guest.%.32s%010uA", sale->event, client->buyer);
    send_request (client, step, target, token, headers, body);
}

static void arrive (struct sale *sale)
{
    struct client *client = sale->idle[--sale->idle_count];
    client->buyer = sale->arrived++;
    client->step = STEP_CONNECT;
    client->due_us = now_us ();
    open_connection (sale, client, false);
}

static void leave (struct sale *sale, struct client *client)
{
    uint64_t waited_us = now_us () - client->due_us;
    sale->longest_us = waited_us > sale->longest_us ? waited_us : sale->longest_us;
    sale->finished++;
    close (client->fd);
    sale->idle[sale->idle_count++] = client;
}

static void hold (const struct sale *sale, struct client *client)
{
    char key[96], body[256];
    snprintf (key, sizeof key, "Idempotency-Key: hold-%s-%u", sale->event, client->buyer);
    snprintf (body, sizeof body,
        "{\"mode\":\"hold\",\"contact\":{\"name\":\"Buyer %u\",\"email\":\"buyer%u@example.com\"},"
        "\"items\":[{\"offer\":\"%s\",\"from\":\"0\"}]}",
        client->buyer, client->buyer, sale->event);
    send_as_buyer (sale, client, STEP_HOLD, "POST /v1/reservations", key, body);
}

static void pay (const struct sale *sale, struct client *client)
{
    char key[96], body[128];
    copy_text (client, "Location: /v1/reservations/", client->reservation);
    snprintf (key, sizeof key, "Idempotency-Key: pay-%s", client->reservation);
    snprintf (body, sizeof body, "{\"about\":\"%s\",\"way\":\"desk\",\"tender\":\"terminal\"}", client->reservation);
    send_request (client, STEP_PAY, "POST /v1/payments", sale->token, key, body);
}

static void await_payment (const struct sale *sale, struct client *client)
{
    char version[ID_LEN + 1], target[96], headers[96];
    copy_text (client, "ETag: \"", version);
    snprintf (target, sizeof target, "GET /v1/payments/%s", client->payment);
    snprintf (headers, sizeof headers, "If-None-Match: \"%s\"\r\nPrefer: wait=30", version);
    send_as_buyer (sale, client, STEP_AWAIT_PAYMENT, target, headers, "");
}

static void confirm (const struct sale *sale, struct client *client)
{
    char key[96], target[96];
    snprintf (key, sizeof key, "Idempotency-Key: confirm-%s", client->reservation);
    snprintf (target, sizeof target, "POST /v1/reservations/%s/confirm", client->reservation);
    send_as_buyer (sale, client, STEP_CONFIRM, target, key, "");
}

static void buyer_answered (struct sale *sale, struct client *client, const char *body)
{
    if (client->step == STEP_HOLD && has_status (client, "409") && strstr (body, "\"SOLD_OUT\"") != NULL) {
        leave (sale, client);
        return;
    }
    require (has_status (client, "20"), client->response);
    if (client->step == STEP_PAY)
        copy_text (client, "Location: /v1/payments/", client->payment);
    if (client->step == STEP_HOLD) {
        pay (sale, client);
    } else if (client->step == STEP_CONFIRM) {
        require (strstr (body, "\"state\":\"confirmed\"") != NULL, client->response);
        sale->tickets++;
        leave (sale, client);
    } else if (strstr (body, "\"state\":\"authorized\"") != NULL) {
        confirm (sale, client);
    } else {
        await_payment (sale, client);
    }
}

/* ---- the loop */

static void serve (struct sale *sale, const struct epoll_event *event)
{
    struct client *client = event->data.ptr;
    if (client->step == STEP_CONNECT) {
        hold (sale, client);
        return;
    }
    const char *body = event->events != EPOLLOUT ? receive (client) : NULL;
    if (body != NULL && client->step == STEP_BOOK)
        booked (sale, client);
    else if (body != NULL)
        buyer_answered (sale, client, body);
}

static void run (struct sale *sale)
{
    struct epoll_event events[EVENTS_MAX];
    while (sale->finished < BUYERS) {
        uint64_t now = now_us ();
        int connects = 0;
        require (now < sale->during.begin_us + SALE_S_MAX * US_PER_S, "the sale has not ended after a minute");
        for (struct client *client = sale->others; client < sale->others + OTHERS; client++)
            if (client->step == STEP_IDLE && client->due_us <= now)
                book (sale, client);
        while (now >= sale->during.begin_us && sale->arrived < BUYERS && sale->idle_count > 0 &&
               connects++ < CONNECTS_AT_ONCE)
            arrive (sale);
        int count = epoll_wait (sale->epoll, events, EVENTS_MAX, connects > CONNECTS_AT_ONCE ? 0 : 1);
        for (int i = 0; i < count; i++)
            serve (sale, &events[i]);
    }
    sale->during.end_us = now_us ();
}

static int compare_latencies (const void *a, const void *b)
{
    uint32_t first = *(const uint32_t *) a, second = *(const uint32_t *) b;
    return (first > second) - (first < second);
}

/* Returns the bookings a second. */
static double report (const char *name, struct period *period)
{
    const uint32_t *sorted = period->latencies_us;
    size_t median = period->count / 2, p99 = period->count * 99 / 100;
    double rate = (double) period->count * 1e6 / (double) (period->end_us - period->begin_us);
    qsort (period->latencies_us, period->count, sizeof *sorted, compare_latencies);
    printf ("\"%s_per_s\": %.0f, \"%s_p50_ms\": %.1f, \"%s_p99_ms\": %.1f, ", name, rate, name, sorted[median] / 1e3,
        name, sorted[p99] / 1e3);
    return rate;
}

static void read_offers (struct sale *sale, const char *path)
{
    FILE *file = fopen (path, "r");
    require (file != NULL, "the file of offers cannot be read");
    for (size_t i = 0; i < OFFERS; i++)
        require (fscanf (file, "%32s", sale->offers[i]) == 1, "the file has too few offers");
    fclose (file);
}

int main (int argc, char **argv)
{
    static struct sale sale;
    require (argc == 8, "usage: bench_sale PORT EVENT-OFFER OTHER-OFFERS-FILE FIRST-SLOT RATE SECONDS WARMUP");
    uint64_t rate = strtoull (argv[5], NULL, 10), begin_us = now_us ();
    sale.epoll = epoll_create1 (0);
    sale.address = (struct sockaddr_in){.sin_family = AF_INET,
        .sin_port = htons ((uint16_t) strtoul (argv[1], NULL, 10)),
        .sin_addr.s_addr = htonl (INADDR_LOOPBACK)};
    sale.event = argv[2];
    sale.token = getenv ("MAITRE_TOKEN");
    require (sale.token != NULL, "MAITRE_TOKEN is not set");
    read_offers (&sale, argv[3]);
    sale.first_slot = strtoull (argv[4], NULL, 10);
    sale.pause_us = rate > 0 ? OTHERS * US_PER_S / rate : 0;
    sale.before.begin_us = begin_us + strtoull (argv[7], NULL, 10) * US_PER_S;
    sale.before.end_us = sale.during.begin_us = sale.before.begin_us + strtoull (argv[6], NULL, 10) * US_PER_S;
    for (size_t i = 0; i < OTHERS; i++) {
        open_connection (&sale, &sale.others[i], true);
        sale.others[i].due_us = begin_us + sale.pause_us * i / OTHERS;
    }
    for (; sale.idle_count < BUYERS_AT_ONCE; sale.idle_count++)
        sale.idle[sale.idle_count] = &sale.buyers[sale.idle_count];
    run (&sale);
    printf ("\"tickets\": %u, \"seconds\": %.2f, \"longest_visit_s\": %.2f, ", sale.tickets,
        (double) (sale.during.end_us - sale.during.begin_us) / 1e6, (double) sale.longest_us / 1e6);
    double before = report ("before", &sale.before), during = report ("during", &sale.during);
    printf ("\"ratio\": %.3f", during / before);
    return 0;
}
