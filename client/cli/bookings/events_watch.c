/* maitre events watch: what changes, line by line, through fail-overs too.
 *
 * Callbacks only queue: a line for people asks the cluster what the booking is, and a callback must not wait.
 */
#include <maitre_feed.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"

#define ASKED_MAX 1000 /* when more than this waits to be printed, nothing is looked up */
#define PAGE_WAIT_MS 30000
#define DROPPED "some events had been dropped already; going on with the oldest that is left"
#define CURSOR_TEXT_SIZE (4 + 2 * sizeof ((struct maitre_cursor *) 0)->data + 1)

struct line {
    uint32_t shard;
    struct maitre_event event;
};

struct watch {
    const struct cli *cli;
    struct maitre *client;
    struct directory directory;
    struct line *lines; /* that are not printed yet */
    size_t count, room;
    uint64_t left; /* of --limit */
    bool over;
    int code;
};

/* One shard's feed. */
struct source {
    struct watch *watch;
    uint32_t shard; /* 0: that of the thing watched */
    struct maitre_feed *feed;
};

static int help (bool asked)
{
    fputs ("maitre events watch [--provider NAME | --reservation WORD | --order WORD |\n"
           "    --offer NAME | --everything | --all] [options]\n\n"
           "Prints one line for every change as it happens, until you stop it. No event\n"
           "is missed when nodes fail.\n\n"
           "  --provider     the events of this provider (default: $MAITRE_PROVIDER)\n"
           "  --reservation  one reservation, by guest name, last digits or id\n"
           "  --order        one order, by guest name, last digits or id\n"
           "  --offer        one offer and its stock, but not its bookings\n"
           "  --everything   all events that you may see, under one cursor\n"
           "  --all          all events, with a cursor for each shard; for operators\n"
           "                 and API keys\n"
           "  --kinds        only these kinds: provider, offer, reservation, order,\n"
           "                 payment, stock (units became free), sold (units were\n"
           "                 taken), members, conversation\n"
           "  --from         resume after a cursor from earlier --json output (separate\n"
           "                 several with commas), or start at the oldest event\n"
           "  --limit        exit after this many events\n\n"
           "Example: maitre events watch --provider 'Bombay Garden' --kinds order\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* ---- cursors: "hex:0100...", and with --all the shard and a slash before it */

static void write_cursor (uint32_t shard, const struct maitre_cursor *cursor, char text[CURSOR_TEXT_SIZE + 8])
{
    int used = shard > 0 ? sprintf (text, "%u/hex:", shard) : sprintf (text, "hex:");
    for (size_t i = 0; i < cursor->len; i++)
        used += sprintf (text + used, "%02x", cursor->data[i]);
}

static bool read_cursor (const char *text, size_t len, struct maitre_cursor *cursor)
{
    if (len < 6 || len % 2 != 0 || memcmp (text, "hex:", 4) != 0 || (len - 4) / 2 > sizeof cursor->data)
        return false;
    for (size_t i = 4; i < len; i += 2) {
        char pair[3] = {text[i], text[i + 1], '\0'}, *end;
        cursor->data[(i - 4) / 2] = (uint8_t) strtoul (pair, &end, 16);
        if (end != pair + 2)
            return false;
    }
    cursor->len = (len - 4) / 2;
    return true;
}

/* What --from says about this shard. False: it is no such text. */
static bool begin_at (const char *from, uint32_t shard, struct maitre_feed_options *options)
{
    while (from != NULL && *from != '\0') {
        size_t len = strcspn (from, ",");
        char *end;
        const char *slash = memchr (from, '/', len);
        unsigned long number = slash != NULL ? strtoul (from, &end, 10) : shard;
        if (len == 6 && memcmp (from, "oldest", 6) == 0)
            options->oldest = true;
        else if (slash != NULL && (end != slash || shard == 0))
            return false;
        else if (number == shard && !read_cursor (slash != NULL ? slash + 1 : from,
                                        slash != NULL ? len - (size_t) (slash + 1 - from) : len, &options->cursor))
            return false;
        from += len + (from[len] == ',');
    }
    return true;
}

/* ---- lines */

static void on_event (
    struct maitre_feed *feed, const struct maitre_event *event, const struct maitre_error *error, void *user)
{
    struct source *source = user;
    struct watch *watch = source->watch;
    (void) feed;
    if (event == NULL) {
        if (strcmp (error->reason, "COMPACTED") == 0) {
            cli_complain (CLI_OK, DROPPED);
            return;
        }
        if (!watch->over)
            watch->code = cli_failed (watch->cli, error);
        watch->over = true;
        return;
    }
    if (watch->count == watch->room) {
        size_t room = watch->room > 0 ? watch->room * 2 : 64;
        struct line *lines = realloc (watch->lines, room * sizeof *lines);
        if (lines == NULL) {
            watch->code = cli_complain (CLI_FAILED, "out of memory");
            watch->over = true;
            return;
        }
        watch->lines = lines;
        watch->room = room;
    }
    watch->lines[watch->count++] = (struct line){.shard = source->shard, .event = *event};
}

static bool has_range (const struct maitre_event *event)
{
    return event->kind == MAITRE_STOCK_FREED || event->kind == MAITRE_STOCK_SOLD;
}

static void print_json (const struct maitre_event *event, uint32_t shard, const char *cursor)
{
    struct id providers[MAITRE_EVENT_PROVIDERS_MAX];
    struct feed_event out = {.seq = event->seq,
        .at_ms = event->at_ms,
        .kind = event->kind,
        .entity = cli_id_in (&event->entity),
        .version = event->version,
        .has_offer_state = event->kind == MAITRE_OFFER_CHANGED,
        .offer_state = event->state,
        .has_reservation_state = event->kind == MAITRE_RESERVATION_CHANGED,
        .reservation_state = event->state,
        .has_reservation_stage = event->kind == MAITRE_RESERVATION_CHANGED,
        .reservation_stage = event->stage,
        .has_first = has_range (event),
        .first = event->first,
        .has_last = has_range (event),
        .last = event->last,
        .has_order_state = event->kind == MAITRE_ORDER_CHANGED,
        .order_state = event->state,
        .providers = providers,
        .providers_count = event->providers_count,
        .has_customer = !maitre_id_is_zero (&event->customer),
        .customer = cli_id_in (&event->customer),
        .has_actor = !maitre_id_is_zero (&event->actor),
        .actor = cli_id_in (&event->actor),
        .has_request = !maitre_id_is_zero (&event->request_id),
        .request = cli_id_in (&event->request_id)};
    for (size_t i = 0; i < event->providers_count; i++)
        providers[i] = cli_id_in (&event->providers[i]);
    json_t *object = json_value_from (&feed_event_type, &out);
    if (shard > 0)
        json_object_set_new (object, "shard", json_integer (shard));
    json_object_set_new (object, "cursor", json_string (cursor));
    cli_print_json (object);
}

/* What is booked or ordered, as the desk reads it. */
static void describe (struct watch *watch, const struct maitre_event *event, FILE *out)
{
    struct reserve_get_request reservation = {.reservation = cli_id_in (&event->entity)};
    struct order_get_request order = {.order = cli_id_in (&event->entity)};
    void *memory = NULL;
    if (event->kind == MAITRE_RESERVATION_CHANGED &&
        cli_ask (watch->client, METHOD_NUMBER_RESERVE_GET, &reservation, NULL, &memory) == MAITRE_OK) {
        fputs (": ", out);
        show_reservation (out, &watch->directory, &((struct reserve_get_reply *) memory)->reservation);
    } else if (event->kind == MAITRE_ORDER_CHANGED &&
               cli_ask (watch->client, METHOD_NUMBER_ORDER_GET, &order, NULL, &memory) == MAITRE_OK) {
        fputs (": ", out);
        show_order (out, &watch->directory, &((struct order_get_reply *) memory)->order);
    }
    free (memory);
}

static void describe_range (struct watch *watch, const struct maitre_event *event, FILE *out)
{
    struct id id = cli_id_in (&event->entity);
    const struct known *offer = directory_get (&watch->directory, &id);
    if (offer == NULL || offer->bucket_kind == BUCKET_KIND_POOL)
        return;
    fputs (": ", out);
    show_when (out, &watch->directory, offer, event->first, event->last - event->first + 1, ", ");
}

static void print_people (struct watch *watch, const struct maitre_event *event, bool ask)
{
    static const struct codec_enum *const states[] = {[MAITRE_OFFER_CHANGED] = &offer_state_enum,
        [MAITRE_RESERVATION_CHANGED] = &reserve_stage_enum,
        [MAITRE_ORDER_CHANGED] = &order_state_enum};
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    char time[DATE_TEXT_SIZE], digits[ID_TEXT_LEN + 1];
    struct id entity = cli_id_in (&event->entity);
    const char *kind = has_range (event) ? "stock" : codec_enum_name (&feed_kind_enum, event->kind);
    uint32_t value = event->kind == MAITRE_RESERVATION_CHANGED ? event->stage : event->state;
    const char *state = event->kind >= MAITRE_OFFER_CHANGED && event->kind <= MAITRE_ORDER_CHANGED
                            ? codec_enum_name (states[event->kind], value)
                            : NULL;
    id_format (&entity, digits);
    struct id provider = cli_id_in (&event->providers[0]);
    fprintf (out, "%s  %s ",
        show_time (&watch->directory, event->providers_count > 0 ? &provider : NULL, event->at_ms, time),
        kind != NULL ? kind : "thing");
    if (event->kind <= MAITRE_OFFER_CHANGED || event->kind >= MAITRE_STOCK_FREED)
        fputs (ask ? directory_name (&watch->directory, &entity, digits) : digits, out);
    else
        fputs (booking_reference (&entity, digits), out);
    if (has_range (event))
        state = event->kind == MAITRE_STOCK_FREED ? "is free again" : "was sold";
    fprintf (out, " %s", state != NULL ? state : "changed");
    if (ask && has_range (event))
        describe_range (watch, event, out);
    if (ask)
        describe (watch, event, out);
    char *text = text_end (&pieces);
    text_print_line (stdout, text);
    free (text);
}

/* Prints what has come; more may come meanwhile. */
static void print (struct watch *watch)
{
    for (size_t i = 0; i < watch->count && watch->left > 0 && !ferror (stdout); i++, watch->left--) {
        struct line line = watch->lines[i];
        char cursor[CURSOR_TEXT_SIZE + 8];
        write_cursor (line.shard, &line.event.cursor, cursor);
        if (watch->cli->json)
            print_json (&line.event, line.shard, cursor);
        else
            print_people (watch, &line.event, watch->count - i < ASKED_MAX);
    }
    watch->count = 0;
    fflush (stdout);
    watch->over = watch->over || watch->left == 0 || ferror (stdout);
}

/* ---- what to watch */

struct words {
    const char *reservation, *order, *offer, *kinds, *from;
    bool all, everything;
};

static int read_kinds (const char *text, uint32_t *kinds)
{
    while (text != NULL && *text != '\0') {
        size_t len = strcspn (text, ",");
        uint64_t kind;
        if (codec_enum_value (&feed_kind_enum, bytes_of (text, len), &kind) != STATUS_OK)
            return cli_complain (CLI_USAGE,
                "--kinds takes provider, offer, reservation, order, payment, stock, sold, members and conversation, "
                "not %.*s",
                (int) len, text);
        *kinds |= 1u << kind;
        text += len + (text[len] == ',');
    }
    return CLI_OK;
}

/* The feed of one reservation, order or offer has only that thing's own events. */
static void warn_of_absent_kinds (const struct words *words, uint32_t kinds)
{
    uint32_t own = words->offer != NULL         ? 1u << FEED_KIND_OFFER | 1u << FEED_KIND_STOCK | 1u << FEED_KIND_SOLD
                   : words->order != NULL       ? 1u << FEED_KIND_ORDER
                   : words->reservation != NULL ? 1u << FEED_KIND_RESERVATION
                                                : kinds;
    const char *option = words->offer != NULL ? "offer" : words->order != NULL ? "order" : "reservation";
    for (uint32_t kind = 0, absent = kinds & ~own; absent != 0; kind++, absent >>= 1)
        if ((absent & 1) != 0)
            cli_complain (CLI_OK, "--%s never shows %s events; use %s instead", option,
                codec_enum_name (&feed_kind_enum, kind),
                kind == FEED_KIND_CONVERSATION ? "--everything" : "--provider");
}

static int choose (struct watch *watch, const struct words *words, struct maitre_feed_options *options)
{
    struct directory *directory = &watch->directory;
    const struct known *known;
    struct id id;
    int code = read_kinds (words->kinds, &options->kinds);
    if (code != CLI_OK || words->all || words->everything)
        return code;
    warn_of_absent_kinds (words, options->kinds);
    if (words->reservation != NULL || words->order != NULL) {
        const char *word = words->order != NULL ? words->order : words->reservation;
        code = id_parse (bytes_text (word), &id) == STATUS_OK
                   ? CLI_OK
                   : booking_find (directory, words->order != NULL ? BOOKING_ORDER : BOOKING_RESERVATION, word, &id);
        options->about = cli_id_out (&id);
    } else if (words->offer != NULL) {
        code = directory_find (directory, DIRECTORY_OFFER, words->offer, &known);
        if (code == CLI_OK)
            options->about = cli_id_out (&known->id);
    } else {
        code = directory_go_home (directory, true);
        if (code == CLI_OK)
            options->about = cli_id_out (&directory->home->id);
    }
    return code;
}

static int start (struct source *source, const struct words *words, struct maitre_feed_options options)
{
    struct maitre *client = source->watch->client;
    options.shard = source->shard;
    if (!begin_at (words->from, source->shard, &options))
        return cli_complain (CLI_USAGE, "--from takes the cursor of an earlier line of --json, or oldest");
    if (maitre_feed_open (client, &options, &source->feed) != MAITRE_OK ||
        maitre_feed_start (source->feed, on_event, source) != MAITRE_OK)
        return cli_failed (source->watch->cli, maitre_error (client));
    return CLI_OK;
}

static void print_page (struct watch *watch, const struct maitre_page *page)
{
    for (size_t i = 0; i < page->events_count && watch->left > 0; i++, watch->left--) {
        const struct maitre_page_event *one = &page->events[i];
        if (watch->cli->json)
            print_json (&one->event, one->shard, one->cursor);
        else
            print_people (watch, &one->event, true);
    }
    fflush (stdout);
}

static int run_cluster_feed (struct watch *watch, const char *from, uint32_t kinds)
{
    struct maitre_cluster_feed_options options;
    struct maitre_cluster_feed *feed;
    const struct maitre_page *page;
    int code = CLI_OK;
    maitre_cluster_feed_options_init (&options);
    options.kinds = kinds;
    options.oldest = from != NULL && strcmp (from, "oldest") == 0;
    options.cursor = options.oldest ? NULL : from;
    if (maitre_cluster_feed_open (watch->client, &options, &feed) != MAITRE_OK)
        return cli_failed (watch->cli, maitre_error (watch->client));
    while (code == CLI_OK && watch->left > 0 && !ferror (stdout)) {
        enum maitre_status status = maitre_cluster_feed_read (feed, PAGE_WAIT_MS, &page);
        if (status == MAITRE_OK)
            print_page (watch, page);
        else if (status == MAITRE_OUT_OF_RANGE)
            cli_complain (CLI_OK, DROPPED);
        else if (status == MAITRE_UNAVAILABLE || status == MAITRE_DEADLINE_EXCEEDED ||
                 status == MAITRE_RESOURCE_EXHAUSTED)
            cli_complain (CLI_OK, "still waiting: %s", maitre_error (watch->client)->message);
        else
            code = cli_failed (watch->cli, maitre_error (watch->client));
    }
    maitre_cluster_feed_close (&feed);
    return code;
}

/* Each shard has a feed: one source for each, or one for the thing that is watched. */
static int run (struct watch *watch, const struct words *words)
{
    struct maitre_feed_options options;
    struct cli_cluster cluster = {.shard_count = 1};
    maitre_feed_options_init (&options);
    int code = choose (watch, words, &options);
    if (code != CLI_OK)
        return code;
    if (words->everything)
        return run_cluster_feed (watch, words->from, options.kinds);
    if (words->all && cli_cluster_get (watch->client, &cluster) != MAITRE_OK)
        return cli_failed (watch->cli, maitre_error (watch->client));
    struct source *sources = calloc (cluster.shard_count, sizeof *sources);
    for (uint32_t i = 0; i < cluster.shard_count && code == CLI_OK; i++) {
        sources[i] = (struct source){.watch = watch, .shard = words->all ? i + 1 : 0};
        code = start (&sources[i], words, options);
    }
    while (code == CLI_OK && !watch->over) {
        maitre_process (watch->client, -1);
        print (watch);
    }
    for (uint32_t i = 0; i < cluster.shard_count; i++)
        maitre_feed_close (&sources[i].feed);
    free (sources);
    return code != CLI_OK ? code : watch->code;
}

int cli_events_watch (struct cli *cli)
{
    bool bad = false;
    struct words words = {.all = cli_take_flag (cli, "--all"), .everything = cli_take_flag (cli, "--everything")};
    if (cli->help)
        return help (true);
    cli->provider = cli_take (cli, "--provider", &bad);
    words.reservation = cli_take (cli, "--reservation", &bad);
    words.order = cli_take (cli, "--order", &bad);
    words.offer = cli_take (cli, "--offer", &bad);
    words.kinds = cli_take (cli, "--kinds", &bad);
    words.from = cli_take (cli, "--from", &bad);
    struct watch watch = {.cli = cli, .left = cli_take_number (cli, "--limit", UINT64_MAX, 1, UINT64_MAX, &bad)};
    if (bad || cli->argc != 0 ||
        words.all + words.everything + (words.reservation != NULL) + (words.order != NULL) + (words.offer != NULL) > 1)
        return help (false);
    if (cli->provider != NULL && (words.all || words.everything))
        cli_complain (CLI_OK, "--provider is ignored with %s", words.all ? "--all" : "--everything");
    if (cli->provider == NULL)
        cli->provider = getenv ("MAITRE_PROVIDER");
    watch.client = cli_client (cli, 0, &watch.code);
    if (watch.client == NULL)
        return watch.code;
    directory_open (&watch.directory, cli, watch.client);
    int code = run (&watch, &words);
    directory_close (&watch.directory);
    free (watch.lines);
    maitre_destroy (&watch.client);
    return code;
}
