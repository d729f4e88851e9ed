/* maitre reserve table: a table for some people, or when there is one. */
#include <maitre_table.h>
#include <stdlib.h>

#include "client/cli/arguments/arguments.h"
#include "client/cli/bookings/bookings.h"
#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "client/cli/requests/cli_json.h"
#include "client/cli/requests/guest.h"

static int help (bool asked)
{
    fputs ("maitre reserve table RESTAURANT --people N --at WHEN [options]\n\n"
           "Books the smallest free table that seats the party. If there is none, it\n"
           "lists the times with a free table up to three hours earlier or later.\n\n"
           "  --people N    the number of guests\n"
           "  --at WHEN     the restaurant's local date and time: 2027-01-15T19:30\n"
           "  --minutes N   the length of the stay (default: the turn time, or 90)\n"
           "  --mode hold   only hold it; then pay its deposit (maitre pay create) and\n"
           "                confirm it (maitre reserve confirm). Default: book\n"
           "  --for NAME    the name of a guest without an account\n"
           "  --telephone NUMBER, --email ADDRESS\n"
           "                how to reach the guest\n"
           "  --note TEXT   a note for the restaurant\n\n"
           "Example: maitre reserve table 'The Copper Pot' --people 3 \\\n"
           "         --at '15 Jan 2027 19:30' --for 'Ann Daly'\n",
        asked ? stdout : stderr);
    return asked ? CLI_OK : CLI_USAGE;
}

static int read_time (struct directory *directory, const struct known *provider, const char *text, uint64_t *at_ms)
{
    struct date date;
    uint64_t minute;
    enum date_verdict verdict = date_read (text, DATE_ORDER_UNKNOWN, &date);
    const char *why = verdict != DATE_FINE ? date_why (verdict)
                      : date.hour < 0      ? "has no time: write one behind it, such as 2027-01-15T19:30"
                                      : date_bucket (directory_zone (directory, provider), &date, 60, false, &minute);
    if (why != NULL)
        return cli_complain (CLI_USAGE, "--at: %s %s", text, why);
    *at_ms = minute * 60000;
    return CLI_OK;
}

static json_t *id_json (const struct maitre_id *id)
{
    char digits[MAITRE_ID_TEXT_SIZE];
    maitre_id_format (id, digits);
    return json_string (digits);
}

static void show_taken (struct directory *directory, const struct maitre_table_wish *wanted)
{
    json_t *taken = json_pack ("{s:o, s:o, s:I, s:I, s:I, s:s}", "reservation", id_json (&wanted->reservation), "offer",
        id_json (&wanted->offer), "from_ms", (json_int_t) wanted->from_ms, "to_ms", (json_int_t) wanted->to_ms,
        "total_minor", (json_int_t) wanted->booked.total_minor, "currency", wanted->booked.currency);
    if (wanted->booked.hold_expires_ms > 0)
        json_object_set_new (taken, "hold_expires_ms", json_integer ((json_int_t) wanted->booked.hold_expires_ms));
    if (!directory->cli->json)
        show_bookings (directory, method_by_number (METHOD_NUMBER_RESERVE_CREATE), taken);
    else
        cli_print_json (json_incref (taken));
    json_decref (taken);
}

static void show_rounding (
    struct directory *directory, const struct known *provider, const struct maitre_table_wish *wanted)
{
    char when[DATE_TEXT_SIZE];
    if (!directory->cli->json && wanted->from_ms != wanted->at_ms)
        printf ("the time was rounded to the start of a slot: %s\n",
            show_time (directory, &provider->id, wanted->from_ms, when));
}

/* Why there is none, and when there would be one. */
static int show_others (
    struct directory *directory, const struct known *provider, const struct maitre_table_wish *wanted)
{
    char when[DATE_TEXT_SIZE];
    struct maitre_error why = *maitre_error (directory->client);
    if (directory->cli->json) {
        json_t *error = cli_error_json (&why), *others = json_array ();
        for (size_t i = 0; i < wanted->others_count; i++)
            json_array_append_new (others, json_integer ((json_int_t) wanted->others_ms[i]));
        json_object_set_new (error, "others_ms", others);
        cli_print_json (error);
        return cli_exit_of (why.status, why.maybe_applied);
    }
    if (strcmp (why.reason, "NOT_PAID") == 0)
        return cli_complain (cli_exit_of (why.status, false),
            "NOT_PAID: this table needs a payment first; add --mode hold, then pay and confirm it");
    bool shut = strcmp (why.reason, "SHUT") == 0;
    if (!shut && strcmp (why.reason, "SOLD_OUT") != 0)
        return cli_failed (directory->cli, &why);
    struct text_pieces pieces;
    FILE *out = text_begin (&pieces);
    for (size_t i = 0; i < wanted->others_count; i++)
        fprintf (out, "%s%s", i > 0 ? ", " : "", show_time (directory, &provider->id, wanted->others_ms[i], when));
    char *others = text_end (&pieces);
    const char *cause = shut ? "it is shut then" : why.message; /* its advice gives way to the times */
    int code = cli_complain (CLI_CONFLICT, "%.*s; %s%s", (int) strcspn (cause, ";"), cause,
        wanted->others_count > 0 ? "there is one at " : "there is no table in the three hours before and after",
        others);
    free (others);
    return code;
}

static int book (
    struct directory *directory, const char *name, const char *at, const char *note, struct maitre_table_wish *wanted)
{
    const struct known *provider;
    int code = directory_find (directory, DIRECTORY_PROVIDER, name, &provider);
    if (code == CLI_OK)
        code = read_time (directory, provider, at, &wanted->at_ms);
    if (code == CLI_OK) {
        struct seed seed = cli_seed (directory->cli, directory->client);
        wanted->provider = cli_id_out (&provider->id);
        if (note != NULL)
            wanted->note = (struct maitre_bytes){(const uint8_t *) note, strlen (note)};
        wanted->name = directory->cli->guest;
        if (wanted->name != NULL)
            wanted->customer = guest_new_id (&seed);
        if (directory->cli->has_request_id) /* a repeat books it once */
            wanted->reservation = maitre_id_derive (id_time_ms (&seed.base), &wanted->provider, seed.name);
        if (maitre_table (directory->client, wanted) == MAITRE_OK) {
            show_taken (directory, wanted);
            show_rounding (directory, provider, wanted);
        } else {
            code = show_others (directory, provider, wanted);
        }
    }
    return code;
}

int cli_reserve_table (struct cli *cli)
{
    bool bad = false;
    int code;
    struct directory directory;
    struct maitre_table_wish wanted = {.size = sizeof wanted,
        .people = (uint32_t) cli_take_number (cli, "--people", 0, 1, 10000, &bad),
        .minutes = (uint32_t) cli_take_number (cli, "--minutes", 0, 1, 720, &bad)};
    const char *at = cli_take (cli, "--at", &bad), *note = cli_take (cli, "--note", &bad);
    wanted.telephone = cli_take (cli, "--telephone", &bad);
    wanted.email = cli_take (cli, "--email", &bad);
    const char *mode = cli_take (cli, "--mode", &bad);
    if (mode != NULL && strcmp (mode, "hold") != 0 && strcmp (mode, "book") != 0)
        return cli_complain (CLI_USAGE, "--mode is book or hold");
    wanted.mode = mode != NULL && strcmp (mode, "hold") == 0 ? MAITRE_HOLD : MAITRE_BOOK;
    if (!cli->help && !cli_take_guest (cli))
        return CLI_USAGE;
    if (cli->help || bad || cli->argc != 1 || at == NULL || wanted.people == 0)
        return help (cli->help);
    struct maitre *client = cli_client (cli, 16, &code);
    if (client == NULL)
        return code;
    directory_open (&directory, cli, client);
    code = book (&directory, cli->argv[0], at, note, &wanted);
    directory_close (&directory);
    maitre_destroy (&client);
    return code;
}
