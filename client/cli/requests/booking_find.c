/* Who "Ann Daly" is, and which booking of hers is meant.
 */
#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/formats/date_show.h"
#include "client/formats/text.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/booking_find.h"
#include "client/cli/requests/joint.h"
#include "client/cli/requests/order_words.h"
#include "schemas/runtime/reference.h"

#define NO_DATE -2
#define CANDIDATES_SHOWN 12
#define REF_MIN 6

const char *booking_reference (const struct id *id, char out[ID_TEXT_LEN + 1])
{
    reference_write (id, out);
    return out;
}

enum fit { NOT_MEANT, NEAR, MEANT };

/* Each is made only if those before it found nothing. */
enum pass {
    PASS_NAME,   /* a contact's whole name, or a reference */
    PASS_NOTE,   /* also notes, parts of texts and the digits of an id */
    PASS_SUGGEST /* whatever reservations the node finds: without accents, or by telephone number */
};

struct candidate {
    struct id id, customer;
    struct id whole; /* of a part */
    uint64_t rank;
    enum fit fit;
    bool open; /* something can still be done about it */
    char *line;
};

struct search {
    struct directory *directory;
    enum booking_what what;
    char name[NAME_TEXT_LEN_MAX + 1];
    struct date date; /* hour NO_DATE: any */
    enum pass pass;
    bool own; /* among the caller's own bookings, by reference only */
    struct candidate *candidates;
    size_t count;
};

/* "Ann Daly, 24 Dec 2026": the date behind the first comma that one follows. */
static void read_word (struct search *search, const char *word)
{
    search->date.hour = NO_DATE;
    snprintf (search->name, sizeof search->name, "%s", word);
    for (const char *comma = strchr (word, ','); comma != NULL; comma = strchr (comma + 1, ',')) {
        const char *behind = comma + 1;
        text_skip_spaces (&behind);
        if (date_read (behind, DATE_ORDER_UNKNOWN, &search->date) == DATE_FINE) {
            snprintf (search->name, sizeof search->name, "%.*s", (int) (comma - word), word);
            return;
        }
        search->date.hour = NO_DATE;
    }
}

static bool is_ref (const char *word, const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    size_t len = strlen (word);
    id_format (id, digits);
    return len >= REF_MIN && len <= ID_TEXT_LEN && strspn (word, "0123456789abcdef") == len &&
           strcmp (digits + ID_TEXT_LEN - len, word) == 0;
}

static enum fit match_text (const struct search *search, struct bytes bytes)
{
    char *text = bytes.len > 0 ? strndup ((const char *) bytes.data, bytes.len) : NULL;
    enum fit fit = text == NULL                     ? NOT_MEANT
                   : text_same (text, search->name) ? MEANT
                   : text_has (text, search->name)  ? NEAR
                                                    : NOT_MEANT;
    free (text);
    return fit;
}

/* day: when it begins. */
static enum fit judge (const struct search *search, const struct id *id, long day, struct bytes name, struct bytes note)
{
    if (reference_is (id, bytes_text (search->name)) || is_ref (search->name, id))
        return MEANT;
    if (search->own || (search->date.hour != NO_DATE && search->date.day != day))
        return NOT_MEANT;
    enum fit by_name = match_text (search, name), by_note = match_text (search, note);
    if (search->pass == PASS_SUGGEST)
        return NEAR;
    if (search->pass == PASS_NAME)
        return by_name == MEANT ? MEANT : NOT_MEANT;
    return by_name > by_note ? by_name : by_note;
}

/* A place for one that fits; NULL for one that does not. */
static struct candidate *add (struct search *search, const struct id *id, enum fit fit, bool open)
{
    struct candidate *larger =
        fit != NOT_MEANT ? realloc (search->candidates, (search->count + 1) * sizeof *larger) : NULL;
    if (larger == NULL)
        return NULL;
    search->candidates = larger;
    larger[search->count] = (struct candidate){.id = *id, .fit = fit, .open = open};
    return &larger[search->count++];
}

/* Keeps one part of each booking. False if an earlier candidate is that part. */
static bool replaces_other_parts (struct search *search, const struct reservation *row)
{
    for (size_t i = 0; row->has_whole && i < search->count; i++) {
        struct candidate *other = &search->candidates[i];
        if (!id_equal (&other->whole, &row->whole))
            continue;
        if (other->rank >= joint_part_rank (row))
            return false;
        free (other->line);
        *other = search->candidates[--search->count];
        break;
    }
    return true;
}

static void consider_reservation (struct search *search, const struct reservation *row)
{
    const struct known *offer = directory_get (search->directory, &row->items[0].offer);
    uint64_t day = row->items[0].first;
    if (offer != NULL && zone_on_clock (offer->bucket_s))
        day = zone_day (directory_zone (search->directory, offer), (int64_t) (day * offer->bucket_s + offer->phase_s));
    enum fit fit = judge (search, &row->reservation, (long) day, show_guest_name (&row->contact, row->note), row->note);
    bool over = row->has_stage && (row->stage == RESERVE_STAGE_COMPLETED || row->stage == RESERVE_STAGE_NO_SHOW);
    bool waits = row->has_stage && row->stage == RESERVE_STAGE_WAITING;
    bool open = !over && (waits || row->state == RESERVE_STATE_HELD || row->state == RESERVE_STATE_CONFIRMED);
    if (fit == NOT_MEANT || !replaces_other_parts (search, row))
        return;
    struct candidate *candidate = add (search, &row->reservation, fit, open);
    struct text_pieces pieces;
    if (candidate == NULL)
        return;
    candidate->customer = row->customer;
    candidate->whole = row->whole;
    candidate->rank = joint_part_rank (row);
    FILE *out = text_begin (&pieces);
    show_reservation (out, search->directory, row);
    fprintf (out, " (%s)", show_stage (row));
    candidate->line = text_end (&pieces);
}

static void consider_order (struct search *search, const struct order *row)
{
    enum fit fit = judge (search, &row->order,
        (long) zone_day (
            directory_zone (search->directory, search->directory->home), (int64_t) (row->created_ms / 1000)),
        show_guest_name (&row->contact, row->note), row->note);
    bool open = row->state != ORDER_STATE_DECLINED && row->state != ORDER_STATE_CANCELLED &&
                row->state != ORDER_STATE_EXPIRED && row->state != ORDER_STATE_RETURNED;
    struct candidate *candidate = add (search, &row->order, fit, open);
    struct text_pieces pieces;
    if (candidate == NULL)
        return;
    candidate->customer = row->customer;
    FILE *out = text_begin (&pieces);
    show_order (out, search->directory, row);
    fprintf (out, " (%s)", codec_enum_name (&order_state_enum, row->state));
    candidate->line = text_end (&pieces);
}

/* All pages of the provider's reservations, or those that the node finds by the name. False after a failed call. */
static bool scan_reservations (struct search *search)
{
    struct maitre *client = search->directory->client;
    struct reserve_list_request request = {.has_provider = !search->own,
        .provider = search->own ? (struct id){{0}} : search->directory->home->id,
        .has_page_size = true,
        .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    request.has_find = search->pass != PASS_NOTE && search->name[0] != '\0';
    request.find = bytes_text (search->name);
    do {
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_RESERVE_LIST, &request, NULL, &memory) != MAITRE_OK)
            return false;
        const struct reserve_list_reply *reply = memory;
        for (size_t i = 0; i < reply->reservations_count; i++)
            consider_reservation (search, &reply->reservations[i]);
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (memory);
    } while (request.has_page_token);
    return true;
}

static bool scan_orders (struct search *search)
{
    struct maitre *client = search->directory->client;
    struct order_list_request request = {.has_provider = !search->own,
        .provider = search->own ? (struct id){{0}} : search->directory->home->id,
        .has_page_size = true,
        .page_size = CLI_PAGE_SIZE};
    struct cli_page page;
    do {
        void *memory;
        if (cli_ask (client, METHOD_NUMBER_ORDER_LIST, &request, NULL, &memory) != MAITRE_OK)
            return false;
        const struct order_list_reply *reply = memory;
        for (size_t i = 0; i < reply->orders_count; i++)
            consider_order (search, &reply->orders[i]);
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (memory);
    } while (request.has_page_token);
    return true;
}

static bool scan (struct search *search)
{
    return ((search->what & BOOKING_RESERVATION) == 0 || scan_reservations (search)) &&
           ((search->what & BOOKING_ORDER) == 0 || scan_orders (search));
}

static bool may_be_reference (const char *word)
{
    size_t len = 0;
    for (; *word != '\0'; word++)
        len += *word != ' ' && *word != '-';
    return len == REFERENCE_LEN;
}

/* True when the word is the reference of one of the caller's own bookings, at whichever provider. */
static bool find_own (struct search *search)
{
    if (!may_be_reference (search->name))
        return false;
    search->own = true;
    search->pass = PASS_NAME;
    (void) scan (search); /* after a failure, the search at the provider decides */
    search->own = false;
    return search->count > 0;
}

static size_t count_of (const struct search *search, bool only_open, const struct candidate **one)
{
    size_t count = 0;
    for (size_t i = 0; i < search->count; i++) {
        if (search->candidates[i].fit != MEANT || (only_open && !search->candidates[i].open))
            continue;
        *one = &search->candidates[i];
        count++;
    }
    return count;
}

static bool means_several_guests (const struct search *search)
{
    const struct candidate *one = NULL;
    (void) count_of (search, false, &one);
    for (size_t i = 0; one != NULL && i < search->count; i++)
        if (search->candidates[i].fit == MEANT && !id_equal (&search->candidates[i].customer, &one->customer))
            return true;
    return false;
}

/* Lists the candidates that are open, or those that are over. *listed counts them, also beyond CANDIDATES_SHOWN. */
static void list_candidates (const struct search *search, bool only_meant, bool open, size_t *listed)
{
    for (size_t i = 0; i < search->count; i++) {
        const struct candidate *candidate = &search->candidates[i];
        char digits[ID_TEXT_LEN + 1];
        if (candidate->open != open || (only_meant && candidate->fit != MEANT) || ++*listed > CANDIDATES_SHOWN)
            continue;
        struct text_pieces pieces;
        fprintf (text_begin (&pieces), "  %s  %s", booking_reference (&candidate->id, digits), candidate->line);
        char *line = text_end (&pieces);
        text_print_line (stderr, line);
        free (line);
    }
}

/* Among the bookings of one guest, it is the only one that is not over, or else the only one. It never chooses a guest. */
static int decide (const struct search *search, const char *word, struct id *found)
{
    const struct candidate *one = NULL;
    bool namesakes = means_several_guests (search);
    size_t open = namesakes ? 0 : count_of (search, true, &one);
    size_t all = open == 0 ? count_of (search, false, &one) : open, listed = 0;
    if (all == 1) {
        *found = one->id;
        return CLI_OK;
    }
    if (all == 0)
        cli_complain (CLI_USAGE, "%s has no %s of %s%s", search->directory->home->name,
            search->what == BOOKING_ORDER ? "order" : "booking", word,
            search->count > 0 ? "; is one of these meant?" : "");
    else if (namesakes)
        cli_complain (CLI_USAGE, "several guests match %s; write the reference of one booking:", search->name);
    else
        cli_complain (CLI_USAGE,
            "%s has several; add the date (\"%s, 24 Dec 2026\"), or write the reference of one:", search->name,
            search->name);
    list_candidates (search, all > 0, true, &listed);
    if (open == 0)
        list_candidates (search, all > 0, false, &listed);
    if (listed > CANDIDATES_SHOWN)
        fprintf (stderr, "  and %zu more\n", listed - CANDIDATES_SHOWN);
    return CLI_USAGE;
}

/* Gathers the candidates; the caller frees them. */
static int gather (struct search *search, const char *word)
{
    struct directory *directory = search->directory;
    bool has_provider = directory->cli->provider != NULL || directory->home != NULL || directory->has_home_id;
    read_word (search, word);
    if (!has_provider && find_own (search))
        return CLI_OK;
    int code = directory_go_home (directory, true);
    if (code != CLI_OK)
        return code;
    bool fine = true;
    for (search->pass = PASS_NAME; search->pass < PASS_SUGGEST && fine && search->count == 0; search->pass++)
        fine = scan (search);
    if (fine && search->count == 0 && (search->what & BOOKING_RESERVATION) != 0)
        fine = scan_reservations (search);
    if (fine)
        return CLI_OK;
    const struct maitre_error error = *maitre_error (directory->client); /* further calls write over it */
    if (strcmp (error.reason, "NOT_YOURS") == 0 && has_provider && search->count == 0 && find_own (search))
        return CLI_OK;
    return cli_failed (directory->cli, &error);
}

static void free_candidates (struct search *search)
{
    for (size_t i = 0; i < search->count; i++)
        free (search->candidates[i].line);
    free (search->candidates);
}

/* Finds an order by its number, where the word could also be the name or note of a booking. */
static int decide_number (const struct search *search, const char *word, uint64_t number, struct id *found)
{
    const struct candidate *one = NULL;
    bool dated = search->date.hour != NO_DATE;
    if (count_of (search, false, &one) == 0)
        return order_words_find (search->directory, number, dated ? search->date.day : -1, found);
    struct order_find_request request = {.provider = search->directory->home->id,
        .number = number,
        .has_day = dated,
        .day = dated ? (uint64_t) search->date.day : 0};
    void *memory;
    if (cli_ask (search->directory->client, METHOD_NUMBER_ORDER_FIND, &request, NULL, &memory) != MAITRE_OK)
        return decide (search, word, found);
    free (memory);
    return cli_complain (CLI_USAGE,
        "%s is both an order's number and a name or note; write '#%s' for the order, or a reference", search->name,
        word);
}

int booking_find (struct directory *directory, enum booking_what what, const char *word, struct id *found)
{
    struct search search = {.directory = directory, .what = what};
    uint64_t number = 0;
    read_word (&search, word);
    bool is_number = (what & BOOKING_ORDER) != 0 && order_words_is_number (search.name, &number);
    if (is_number && (what == BOOKING_ORDER || word[0] == '#')) {
        int home = directory_go_home (directory, true);
        long day = search.date.hour != NO_DATE ? search.date.day : -1;
        return home != CLI_OK ? home : order_words_find (directory, number, day, found);
    }
    int code = gather (&search, word);
    if (code == CLI_OK)
        code = is_number ? decide_number (&search, word, number, found) : decide (&search, word, found);
    free_candidates (&search);
    return code;
}

int booking_find_guest (struct directory *directory, const char *word, struct id *found)
{
    struct search search = {.directory = directory, .what = BOOKING_ANY};
    const struct candidate *one = NULL;
    int code = gather (&search, word);
    if (code == CLI_OK && count_of (&search, false, &one) == 0)
        code = cli_complain (CLI_USAGE, "there is no user or guest %s; name a new guest with --for", word);
    if (code == CLI_OK && means_several_guests (&search))
        code = cli_complain (CLI_USAGE,
            "several guests are called %s; write the reference of a booking of the one you mean", search.name);
    if (code == CLI_OK && one != NULL)
        *found = one->customer;
    free_candidates (&search);
    return code;
}

/* Precondition: the directory knows all providers, or has a home. */
static bool has_one_provider (const struct directory *directory)
{
    size_t providers = 0;
    for (size_t i = 0; i < directory->count; i++)
        providers += !directory->known[i]->is_offer;
    return directory->home != NULL || providers == 1;
}

/* Leaves *found zero if no booking or order has this reference. */
static int find_reference (struct directory *directory, const char *word, struct id *found)
{
    struct search search = {.directory = directory, .what = BOOKING_ANY};
    bool is_known = false;
    *found = (struct id){0};
    int code = gather (&search, word);
    for (size_t i = 0; i < search.count; i++)
        is_known = is_known || reference_is (&search.candidates[i].id, bytes_text (word));
    if (code == CLI_OK && is_known)
        code = decide (&search, word, found);
    free_candidates (&search);
    return code;
}

int booking_find_anything (struct directory *directory, const char *word, struct id *found)
{
    const struct known *known;
    size_t matches = 0, providers = 0;
    int code = directory_go_home (directory, false);
    if (code == CLI_OK)
        code = directory_search (directory, DIRECTORY_ANY, word, &known, &matches);
    const bool may_be_reference =
        code == CLI_OK && matches == 0 && reference_read (bytes_text (word), (char[REFERENCE_LEN]){0});
    if (may_be_reference && has_one_provider (directory)) {
        code = find_reference (directory, word, found);
        if (!id_is_zero (found))
            return code;
    }
    if (code == CLI_OK && matches > 1)
        code = directory_search (directory, DIRECTORY_PROVIDER, word, &known, &providers);
    if (code == CLI_OK)
        code = directory_find (directory, providers == 1 ? DIRECTORY_PROVIDER : DIRECTORY_ANY, word, &known);
    if (code == CLI_OK)
        *found = known->id;
    else if (may_be_reference && !has_one_provider (directory))
        fputs ("to find a booking by its reference, name its provider with --provider NAME\n", stderr);
    return code;
}
