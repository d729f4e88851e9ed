/* The evening itself: guests come, the kitchen cooks, nodes are switched off, and at midnight the books are balanced. */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/cluster/cluster.h"
#include "client/cli/connection/connection.h"
#include "client/cli/demo/demo.h"
#include "client/cli/output/output.h"
#include "schemas/generated/cluster.h"

#define ENTERED_MINOR 500000 /* in each wallet */
#define EVENING_MINUTES 360  /* from six to midnight */
#define OFF_MS 3000          /* so long a node is switched off */
#define OFF_EVERY_MS 6000
#define BOUGHT 50 /* of each dish */

static int help (bool asked)
{
    fputs ("maitre demo evening [--for 1m] [--guests 8] [--seed N] [options]\n\n"
           "Simulates an evening in the sample town (scripts/town). Guests book rooms\n"
           "and the band, wait for a table, order, pay, change their minds and write to\n"
           "the cook, while each node in turn is switched off for 3 s. You can also kill\n"
           "nodes yourself: scripts/cluster kill 2. At midnight it checks that each\n"
           "guest's money is either in their wallet or was paid for what they have, and\n"
           "the cluster reconciles all its records. Requires the admin role.\n\n"
           "  --for     the length of the evening, at most 4m\n"
           "  --guests  the number of guests, at most 24\n"
           "  --seed    the seed for the guests' random choices\n\n"
           "Exit codes: 0 the books balance; 9 they do not; for others see maitre help\n\n"
           "Example: maitre demo evening --for 30s\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

void demo_say (struct demo *demo, const char *who, const char *format, ...)
{
    uint64_t now_ms = cli_clock_ms (CLOCK_REALTIME), last = EVENING_MINUTES - 1;
    uint64_t minute = (now_ms - demo->begin_ms) * EVENING_MINUTES / (demo->end_ms - demo->begin_ms);
    va_list words;
    if (demo->cli->json)
        return;
    minute = 18 * 60 + (minute < last ? minute : last);
    va_start (words, format);
    pthread_mutex_lock (&demo->lock);
    printf ("%02u:%02u  %-9s", (unsigned) minute / 60, (unsigned) minute % 60, who);
    vprintf (format, words);
    putchar ('\n');
    fflush (stdout);
    pthread_mutex_unlock (&demo->lock);
    va_end (words);
}

void demo_count (struct demo *demo, uint32_t *what)
{
    pthread_mutex_lock (&demo->lock);
    ++*what;
    pthread_mutex_unlock (&demo->lock);
}

/* ---- the town */

static int find_town (struct directory *directory, struct demo_town *town)
{
    static const struct {
        const char *name;
        size_t at;
        enum directory_what what;
    } wanted[] = {
        {"Seaview/Double room", offsetof (struct demo_town, room), DIRECTORY_OFFER},
        {"The Harbour Quartet/An evening of music", offsetof (struct demo_town, band), DIRECTORY_OFFER},
        {"The Copper Pot/Table for 8", offsetof (struct demo_town, table), DIRECTORY_OFFER},
        {"The Copper Pot", offsetof (struct demo_town, kitchen), DIRECTORY_PROVIDER},
    };
    int code = CLI_OK;
    for (size_t i = 0; code == CLI_OK && i < sizeof wanted / sizeof *wanted; i++)
        code = directory_find (
            directory, wanted[i].what, wanted[i].name, (const struct known **) (void *) ((char *) town + wanted[i].at));
    if (code == CLI_OK)
        code = directory_load (directory, DIRECTORY_OFFER, town->kitchen);
    for (size_t i = 0; code == CLI_OK && i < directory->count && town->dishes_count < DEMO_DISHES_MAX; i++) {
        const struct known *offer = directory->known[i];
        if (offer->is_offer && offer->kind == MAITRED_OFFER_KIND_DISH &&
            id_equal (&offer->provider, &town->kitchen->id))
            town->dishes[town->dishes_count++] = offer;
    }
    if (code == CLI_NOT_FOUND || (code == CLI_OK && (town->dishes_count == 0 || town->table->bucket_s == 0)))
        return cli_complain (CLI_NOT_FOUND, "this is not the sample town: run scripts/town first");
    return code;
}

/* ---- who comes */

static struct maitre *open_client (const struct cli *cli, int *code)
{
    struct cli patient = *cli;
    if (patient.timeout_ms == 0)
        patient.timeout_ms = DEMO_CALL_MS;
    return cli_client (&patient, 0, code);
}

/* An account, money in the wallet, and a handle that is logged in. */
static int invite (struct demo *demo, struct maitre *host, struct demo_guest *guest, uint32_t number)
{
    int code;
    struct maitre_id word = maitre_id_random (host);
    *guest = (struct demo_guest){.demo = demo, .random = demo->seed + number, .client = open_client (demo->cli, &code)};
    if (guest->client == NULL)
        return code;
    snprintf (guest->name, sizeof guest->name, "guest %u", number);
    maitre_id_format (&word, guest->password);
    snprintf (guest->login, sizeof guest->login, "evening-%.8s-%u", guest->password + 24, number);
    struct maitred_register_request registers = {.login = guest->login, .password = guest->password};
    struct maitred_login_request logs_in = {.login = guest->login, .password = guest->password};
    struct maitred_register_reply *registered = NULL;
    struct maitred_login_reply *in = NULL;
    if (maitred_auth_register (guest->client, &registers, NULL, &registered) != MAITRE_OK)
        return cli_failed (demo->cli, maitre_error (guest->client));
    guest->id = registered->user;
    free (registered);
    if (maitred_auth_login (guest->client, &logs_in, NULL, &in) != MAITRE_OK)
        return cli_failed (demo->cli, maitre_error (guest->client));
    enum maitre_status status = maitre_set_token (guest->client, in->access_token);
    free (in);
    struct maitred_pay_enter_request enters = {
        .owner = guest->id, .amount_minor = ENTERED_MINOR, .currency = "GBP", .note = "an evening out"};
    if (status != MAITRE_OK || maitred_pay_enter (host, &enters, NULL, NULL) != MAITRE_OK)
        return cli_failed (demo->cli, maitre_error (status != MAITRE_OK ? guest->client : host));
    return CLI_OK;
}

/* ---- the kitchen */

static const enum maitre_order_event steps[] = {[MAITRED_ORDER_STATE_PLACED] = MAITRED_ORDER_EVENT_KIND_ACCEPT,
    [MAITRED_ORDER_STATE_ACCEPTED] = MAITRED_ORDER_EVENT_KIND_PREPARE,
    [MAITRED_ORDER_STATE_PREPARING] = MAITRED_ORDER_EVENT_KIND_READY,
    [MAITRED_ORDER_STATE_READY] = MAITRED_ORDER_EVENT_KIND_COLLECT};

/* One step further with every order of that state. Returns how many there are; -1: that is not known. */
static int cook (struct demo *demo, struct maitre *client, enum maitre_order_state state)
{
    struct maitred_order_list_request request = {.provider = cli_id_out (&demo->town.kitchen->id), .state = state};
    struct maitred_order_list_reply *reply = NULL;
    if (maitred_order_list (client, &request, NULL, &reply) != MAITRE_OK)
        return -1;
    int count = (int) reply->orders_count;
    for (size_t i = 0; i < reply->orders_count; i++) {
        struct maitred_order_advance_request step = {.order = reply->orders[i].order, .event = steps[state]};
        if (state == MAITRED_ORDER_STATE_PLACED && i % 8 == 7)
            step.event = MAITRED_ORDER_EVENT_KIND_DECLINE; /* too much at once */
        if (maitred_order_advance (client, &step, NULL, NULL) != MAITRE_OK && maitre_error (client)->maybe_applied)
            count = -1;
    }
    free (reply);
    return count;
}

/* What was cooked on other evenings is gone. */
static void go_shopping (const struct demo *demo, struct maitre *client)
{
    for (size_t i = 0; i < demo->town.dishes_count; i++) {
        const struct known *dish = demo->town.dishes[i];
        if (dish->capacity > UINT32_MAX - BOUGHT)
            continue; /* unlimited */
        struct maitred_adjust_capacity_request request = {
            .offer = cli_id_out (&dish->id), .capacity = (uint32_t) dish->capacity + BOUGHT};
        if (maitred_catalog_adjust_capacity (client, &request, NULL, NULL) != MAITRE_OK)
            (void) cli_failed (demo->cli, maitre_error (client)); /* there will be less */
    }
}

/* Until midnight, and until nobody waits for his dinner. */
static void *run_kitchen (void *argument)
{
    struct demo *demo = argument;
    int code, left = 1;
    struct maitre *client = open_client (demo->cli, &code);
    if (client != NULL)
        go_shopping (demo, client);
    while (client != NULL && (left != 0 || cli_clock_ms (CLOCK_REALTIME) < demo->end_ms) &&
           cli_clock_ms (CLOCK_REALTIME) < demo->end_ms + 60000) {
        left = 0;
        for (int state = MAITRED_ORDER_STATE_READY; state >= MAITRED_ORDER_STATE_PLACED; state--)
            if (state <= MAITRED_ORDER_STATE_ACCEPTED || state >= MAITRED_ORDER_STATE_PREPARING)
                left |= cook (demo, client, (enum maitre_order_state) state);
        cli_pause_ms (400);
    }
    maitre_destroy (&client);
    return NULL;
}

/* ---- misfortune */

static void switch_off (struct demo *demo, struct maitre *client)
{
    uint32_t nodes = maitre_nodes (client, NULL), next = (uint32_t) demo->seed;
    while (nodes >= 3 && cli_clock_ms (CLOCK_REALTIME) + OFF_EVERY_MS < demo->end_ms) {
        struct set_down_request request = {.node = next++ % nodes + 1, .for_ms = OFF_MS};
        struct set_down_reply *reply = NULL;
        char name[24];
        snprintf (name, sizeof name, "node %u", (unsigned) request.node);
        if (cli_ask (client, METHOD_NUMBER_CLUSTER_SET_DOWN, &request, NULL, (void **) &reply) == MAITRE_OK)
            demo_say (demo, name, "is switched off for 3 seconds");
        free (reply);
        cli_pause_ms (OFF_EVERY_MS);
    }
}

/* ---- */

static int balance (struct demo *demo, struct maitre *client, const struct demo_guest *guests, uint32_t count)
{
    int code = demo_midnight (demo, client, guests, count, ENTERED_MINOR);
    for (uint32_t i = 0; i < count; i++)
        if (code == CLI_OK && guests[i].failed)
            code = cli_complain (CLI_FAILED, "a call of %s failed, see above", guests[i].name);
    const struct demo_tally *tally = &demo->tally;
    if (code == CLI_OK && !demo->cli->json)
        printf ("%u bookings, %u moved, %u cancelled; %u tables, %u after waiting; %u orders,\n"
                "%u changed; %u messages; %u times somebody else was quicker.\n",
            tally->booked, tally->moved, tally->cancelled, tally->seated + tally->waited, tally->waited, tally->ordered,
            tally->changed, tally->written, tally->refused);
    return code == CLI_OK ? cli_cluster_reconcile (demo->cli) : code;
}

static int live (struct demo *demo, struct maitre *client, uint32_t count, uint64_t for_ms)
{
    struct demo_guest *guests = calloc (count, sizeof *guests);
    pthread_t threads[DEMO_GUESTS_MAX], kitchen;
    uint32_t invited = 0, started = 0;
    int code = guests == NULL ? cli_complain (CLI_FAILED, "there is no memory for the guests") : CLI_OK;
    while (code == CLI_OK && invited < count) {
        code = invite (demo, client, &guests[invited], invited + 1);
        invited++;
    }
    demo->begin_ms = cli_clock_ms (CLOCK_REALTIME);
    demo->end_ms = demo->begin_ms + for_ms;
    bool cooks = code == CLI_OK && pthread_create (&kitchen, NULL, run_kitchen, demo) == 0;
    while (cooks && started < count && pthread_create (&threads[started], NULL, demo_guest_run, &guests[started]) == 0)
        started++;
    if (started == count)
        switch_off (demo, client);
    for (uint32_t i = 0; i < started; i++)
        pthread_join (threads[i], NULL);
    if (cooks)
        pthread_join (kitchen, NULL);
    if (code == CLI_OK && started < count)
        code = cli_complain (CLI_FAILED, "threads cannot be started: fewer guests?");
    if (code == CLI_OK)
        code = balance (demo, client, guests, count);
    for (uint32_t i = 0; i < invited; i++)
        maitre_destroy (&guests[i].client);
    free (guests);
    return code;
}

int cli_demo (struct cli *cli)
{
    bool bad = false;
    struct demo demo = {.cli = cli, .lock = PTHREAD_MUTEX_INITIALIZER};
    uint64_t for_ms = cli_take_duration_ms (cli, "--for", 60000, 240000, &bad);
    uint32_t guests = (uint32_t) cli_take_number (cli, "--guests", 8, 1, DEMO_GUESTS_MAX, &bad);
    demo.seed = cli_take_number (cli, "--seed", cli_clock_ms (CLOCK_REALTIME) / 1000, 0, UINT32_MAX, &bad);
    if (cli->help)
        return help (true);
    if (bad || cli->argc != 1 || strcmp (cli->argv[0], "evening") != 0)
        return help (false);
    cli->argc = 0;
    int code;
    struct directory directory;
    struct maitre *client = open_client (cli, &code);
    if (client == NULL)
        return code;
    directory_open (&directory, cli, client);
    code = find_town (&directory, &demo.town);
    if (code == CLI_OK)
        code = live (&demo, client, guests, for_ms);
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}
