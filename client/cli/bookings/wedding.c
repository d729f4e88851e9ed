/* maitre wedding HOTEL BAND: the earliest place that both have free, and an earlier one as soon as there is. */
#include <maitre_earliest.h>
#include <stdlib.h>
#include <time.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/formats/text.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/output.h"
#include "schemas/generated/reserve.h"

#define WORDS_MAX (sizeof ((struct maitre_earliest_wish *) 0)->offers / sizeof (struct maitre_id))

struct wedding {
    struct cli *cli;
    struct maitre *client;
    struct directory directory;
    const struct known *offers[WORDS_MAX];
    struct maitre_earliest_wish wanted;
    bool once;
};

static int help (bool asked)
{
    fputs ("maitre wedding HOTEL BAND [...] [--from WHEN] [--once] [options]\n\n"
           "Books the earliest day, hour or slot that is free in all the given offers,\n"
           "then keeps watching. When an earlier one becomes free in all of them, the\n"
           "booking moves there atomically, so you never have one without the others.\n"
           "The command ends when nothing earlier is possible, or on Ctrl-C; the booking\n"
           "is kept. If you start it again, it continues with that booking.\n\n"
           "  HOTEL, BAND  a provider with one offer, or PROVIDER/OFFER; up to 8\n"
           "  --from       the earliest acceptable date, hour or slot\n"
           "  --once       book and exit, without watching\n\n"
           "Example: maitre wedding 'The Grand' 'The Quartet' --from 2027-06-01\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

/* ---- who is meant */

static int choose_offer (struct wedding *wedding, const char *word, const struct known **offer)
{
    struct directory *directory = &wedding->directory;
    const struct known *provider;
    size_t count = 0;
    if (strchr (word, '/') != NULL || strlen (word) == ID_TEXT_LEN)
        return directory_find (directory, DIRECTORY_OFFER, word, offer);
    int code = directory_find (directory, DIRECTORY_PROVIDER, word, &provider);
    if (code == CLI_OK)
        code = directory_load (directory, DIRECTORY_OFFER, provider);
    for (size_t i = 0; code == CLI_OK && i < directory->count; i++) {
        if (!directory->known[i]->is_offer || !id_equal (&directory->known[i]->provider, &provider->id))
            continue;
        *offer = directory->known[i];
        count++;
    }
    if (code != CLI_OK || count == 1)
        return code;
    return cli_complain (CLI_USAGE,
        count == 0 ? "%s has nothing on offer"
                   : "%s has several offers: name one, as in '%s/Hall' (maitre catalog list shows them)",
        word, word);
}

/* The first place that may be booked now. */
static uint32_t first_of (const struct known *offer)
{
    uint64_t now = cli_clock_ms (CLOCK_REALTIME) / 1000, first = offer->first_bucket;
    uint64_t present = offer->bucket_s > 0 ? (now - offer->phase_s) / offer->bucket_s : 0;
    return (uint32_t) (first > present || present > offer->last_bucket ? first : present);
}

static int read_from (struct wedding *wedding, const char *text)
{
    const struct known *offer = wedding->offers[0];
    struct date date;
    char *end;
    unsigned long number = strtoul (text, &end, 10);
    uint64_t bucket;
    if (*end == '\0' && *text != '\0' && number <= UINT32_MAX) {
        wedding->wanted.first = (uint32_t) number;
        return CLI_OK;
    }
    enum date_verdict verdict = date_read (text, DATE_ORDER_UNKNOWN, &date);
    if (verdict != DATE_FINE || date.day < 0)
        return cli_complain (CLI_USAGE, "--from: %s %s", text, date_why (verdict == DATE_FINE ? DATE_NONE : verdict));
    if (offer->bucket_s == 0)
        return cli_complain (CLI_USAGE, "--from: %s has slots without dates: write a number", offer->name);
    const char *why = date_phased_bucket (
        directory_zone (&wedding->directory, offer), &date, offer->bucket_s, offer->phase_s, false, &bucket);
    if (why != NULL)
        return cli_complain (CLI_USAGE, "--from: %s %s", text, why);
    wedding->wanted.first = (uint32_t) bucket;
    return CLI_OK;
}

static int choose (struct wedding *wedding, const char *from)
{
    struct cli *cli = wedding->cli;
    for (int i = 0; i < cli->argc; i++) {
        int code = choose_offer (wedding, cli->argv[i], &wedding->offers[i]);
        if (code != CLI_OK)
            return code;
        const struct known *offer = wedding->offers[i];
        if (offer->bucket_kind != wedding->offers[0]->bucket_kind || offer->bucket_s != wedding->offers[0]->bucket_s ||
            offer->phase_s != wedding->offers[0]->phase_s)
            return cli_complain (
                CLI_USAGE, "%s and %s are not sold by the same days, hours or slots", cli->argv[0], cli->argv[i]);
        wedding->wanted.offers[wedding->wanted.offers_count++] = cli_id_out (&offer->id);
        if (first_of (offer) > wedding->wanted.first)
            wedding->wanted.first = first_of (offer);
    }
    return from == NULL ? CLI_OK : read_from (wedding, from);
}

/* ---- what an earlier run has booked */

static bool is_ours (const struct wedding *wedding, const struct reservation *row)
{
    size_t same = 0;
    for (size_t i = 0; i < row->items_count; i++)
        for (size_t j = 0; j < wedding->wanted.offers_count; j++)
            same += id_equal (&row->items[i].offer, &wedding->offers[j]->id);
    return row->state == RESERVE_STATE_CONFIRMED && same == row->items_count && same == wedding->wanted.offers_count;
}

static int find_earlier (struct wedding *wedding)
{
    struct reserve_list_request request = {
        .has_state = true, .state = RESERVE_STATE_CONFIRMED, .has_page_size = true, .page_size = CLI_PAGE_SIZE};
    struct cli_page page = {0};
    struct reserve_list_reply *reply;
    do {
        request.has_page_token = page.token.len > 0;
        request.page_token = page.token;
        if (cli_ask (wedding->client, METHOD_NUMBER_RESERVE_LIST, &request, NULL, (void **) &reply) != MAITRE_OK)
            return cli_failed (wedding->cli, maitre_error (wedding->client));
        for (size_t i = 0; i < reply->reservations_count; i++)
            if (is_ours (wedding, &reply->reservations[i]) && maitre_id_is_zero (&wedding->wanted.reservation))
                wedding->wanted.reservation = cli_id_out (&reply->reservations[i].reservation);
        cli_next_page (&page, reply->has_page_token, reply->page_token);
        free (reply);
    } while (page.token.len > 0 && maitre_id_is_zero (&wedding->wanted.reservation));
    return CLI_OK;
}

/* ---- what happens */

static const char *place (const struct wedding *wedding, uint32_t bucket, char out[DATE_TEXT_SIZE])
{
    const struct known *offer = wedding->offers[0];
    const struct time_zone *zone = directory_zone ((struct directory *) (uintptr_t) &wedding->directory, offer);
    return date_show_phased (zone, offer->bucket_s, offer->phase_s, bucket, out);
}

static void print_json (const struct maitre_earliest_news *news)
{
    static const char *const words[] = {[MAITRE_EARLIEST_TAKEN] = "booked",
        [MAITRE_EARLIEST_MOVED] = "moved",
        [MAITRE_EARLIEST_FULL] = "full",
        [MAITRE_EARLIEST_LOST] = "lost",
        [MAITRE_EARLIEST_TROUBLE] = "trouble"};
    char id[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (&news->reservation, id);
    json_t *object = json_pack ("{s:s}", "step", words[news->step]);
    if (news->step == MAITRE_EARLIEST_TAKEN || news->step == MAITRE_EARLIEST_MOVED) {
        json_object_set_new (object, "reservation", json_string (id));
        json_object_set_new (object, "bucket", json_integer (news->bucket));
    }
    if (news->step == MAITRE_EARLIEST_MOVED)
        json_object_set_new (object, "before", json_integer (news->before));
    cli_print_json (object);
}

static void print_people (const struct wedding *wedding, const struct maitre_earliest_news *news)
{
    char now[DATE_TEXT_SIZE], before[DATE_TEXT_SIZE];
    switch (news->step) {
    case MAITRE_EARLIEST_TAKEN:
        printf ("%s is booked%s\n", place (wedding, news->bucket, now),
            wedding->once || news->bucket <= wedding->wanted.first ? "" : "; watching for an earlier one");
        break;
    case MAITRE_EARLIEST_MOVED:
        printf ("moved from %s to %s\n", place (wedding, news->before, before), place (wedding, news->bucket, now));
        break;
    case MAITRE_EARLIEST_FULL:
        puts ("none is free in all of them; the first that will be is taken");
        break;
    case MAITRE_EARLIEST_LOST:
        puts ("the booking was cancelled, or a part of it; looking for another place");
        break;
    case MAITRE_EARLIEST_TROUBLE:
        printf ("the cluster does not answer now (%s); what is booked stays, and this goes on\n",
            maitre_error (wedding->client)->reason);
        break;
    }
}

static bool on_news (const struct maitre_earliest_news *news, void *user)
{
    const struct wedding *wedding = user;
    if (wedding->cli->json)
        print_json (news);
    else
        print_people (wedding, news);
    fflush (stdout);
    return !wedding->once || news->step == MAITRE_EARLIEST_LOST || news->step == MAITRE_EARLIEST_TROUBLE;
}

int cli_wedding (struct cli *cli)
{
    bool bad = false;
    int code;
    struct wedding wedding = {.cli = cli, .once = cli_take_flag (cli, "--once")};
    const char *from = cli_take (cli, "--from", &bad);
    if (cli->help)
        return help (true);
    if (bad || cli->argc < 1 || cli->argc > (int) WORDS_MAX)
        return help (false);
    wedding.client = cli_client (cli, 0, &code);
    if (wedding.client == NULL)
        return code;
    wedding.wanted.size = sizeof wedding.wanted;
    directory_open (&wedding.directory, cli, wedding.client);
    code = choose (&wedding, from);
    if (code == CLI_OK)
        code = find_earlier (&wedding);
    if (code == CLI_OK && maitre_earliest (wedding.client, &wedding.wanted, -1, on_news, &wedding) != MAITRE_OK)
        code = cli_failed (cli, maitre_error (wedding.client));
    directory_close (&wedding.directory);
    maitre_destroy (&wedding.client);
    return code;
}
