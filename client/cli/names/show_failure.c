/* Why something was refused, in the words of whoever asked for it: names and dates, and what to do next.
 */
#include <stdlib.h>

#include "client/formats/json_value.h"
#include "client/cli/names/show.h"
#include "client/cli/output/output.h"

static void write_bucket (FILE *out, struct directory *directory, const struct known *offer, uint64_t bucket)
{
    if (offer != NULL)
        show_bucket (out, directory, &offer->id, offer->bucket_s, bucket);
    else
        show_bucket (out, directory, NULL, 0, bucket);
}

/* The item of the request that the refusal is about; false when it has none. */
static bool find_item (const json_t *request, const struct id *offer, struct reserve_item *item)
{
    size_t index;
    json_t *json;
    json_array_foreach (json_object_get (request, "items"), index, json)
    {
        struct reserve_item *one = show_struct (&reserve_item_type, json);
        bool found = one != NULL && id_equal (&one->offer, offer);
        if (found)
            *item = *one;
        free (one);
        if (found)
            return true;
    }
    return false;
}

/* When there is room for what was asked for: from the day that was asked for on, else before it. */
static void write_place (FILE *out, struct directory *directory, const struct maitre_refusal *refusal,
    const uint32_t *next_free, const struct reserve_item *item)
{
    if (next_free == NULL && !refusal->has_earliest_free) {
        fputs ("; nothing else is free", out);
        return;
    }
    fputs (next_free != NULL ? "; free again: " : "; the earliest that is free: ", out);
    show_when (out, directory, directory_get (directory, &item->offer),
        next_free != NULL ? *next_free : refusal->earliest_free, item->has_count ? item->count : 1, ", ");
}

static void write_sold_out (FILE *out, struct directory *directory, const json_t *request,
    const struct maitre_refusal *refusal, const uint32_t *next_free)
{
    struct id id = cli_id_in (&refusal->offer);
    const struct known *offer = directory_get (directory, &id);
    struct reserve_item item;
    char digits[ID_TEXT_LEN + 1];
    fprintf (out, "%s is sold out", directory_name (directory, &id, digits));
    if (refusal->has_bucket && (offer == NULL || offer->bucket_kind != BUCKET_KIND_POOL)) {
        fputs (" on ", out);
        write_bucket (out, directory, offer, refusal->bucket);
    }
    if (refusal->has_available)
        fprintf (out, " (%u left)", refusal->available);
    if (find_item (request, &id, &item))
        write_place (out, directory, refusal, next_free, &item);
}

static void write_out_of_range (FILE *out, struct directory *directory, const struct maitre_refusal *refusal)
{
    struct id id = cli_id_in (&refusal->offer);
    const struct known *offer = directory_get (directory, &id);
    char digits[ID_TEXT_LEN + 1];
    fprintf (out, "%s is not offered", directory_name (directory, &id, digits));
    if (refusal->has_bucket) {
        fputs (" on ", out);
        write_bucket (out, directory, offer, refusal->bucket);
    }
    if (offer == NULL)
        return;
    fputs (", only from ", out);
    write_bucket (out, directory, offer, offer->first_bucket);
    fputs (" to ", out);
    write_bucket (out, directory, offer, offer->last_bucket);
}

/* These reasons are a reservation's stage, which is more exact than the state that comes with them. */
static bool is_stage (const char *reason)
{
    static const char *const stages[] = {
        "REQUESTED", "DECLINED", "CHECKED_IN", "COMPLETED", "NO_SHOW", "WAITING", "LEFT"};
    for (size_t i = 0; i < sizeof stages / sizeof *stages; i++)
        if (strcmp (reason, stages[i]) == 0)
            return true;
    return false;
}

/* What the refusal adds to its message, a line each. */
static void print_details (
    struct directory *directory, const struct method *method, const char *reason, const struct maitre_refusal *refusal)
{
    bool of_offer = refusal->has_offer && strcmp (reason, "CLOSED") == 0;
    bool of_reservation = strncmp (method->name, "reserve.", 8) == 0 || method->reply == &series_reply_type ||
                          method->number == METHOD_NUMBER_UNITS_ASSIGN || method->number == METHOD_NUMBER_UNITS_LOCK;
    const struct codec_enum *states = of_offer                                   ? &offer_state_enum
                                      : of_reservation                           ? &reserve_state_enum
                                      : strncmp (method->name, "order.", 6) == 0 ? &order_state_enum
                                                                                 : &offer_state_enum;
    struct id id = cli_id_in (&refusal->offer);
    const struct known *offer = refusal->has_offer ? directory_get (directory, &id) : NULL;
    const char *state = refusal->has_state ? codec_enum_name (states, refusal->state) : NULL;
    char digits[ID_TEXT_LEN + 1];
    if (refusal->field[0] != '\0')
        fprintf (stderr, "  it is about: %s\n", refusal->field);
    if (refusal->has_offer) {
        fputs ("  offer: ", stderr);
        text_print (stderr, directory_name (directory, &id, digits));
        fputc ('\n', stderr);
    }
    if (refusal->has_bucket) {
        fputs ("  when: ", stderr);
        write_bucket (stderr, directory, offer, refusal->bucket);
        fputc ('\n', stderr);
    }
    if (refusal->has_available)
        fprintf (stderr, "  left: %u\n", refusal->available);
    if (refusal->has_limit)
        fprintf (stderr, "  limit: %u\n", refusal->limit);
    if (state != NULL && !(of_reservation && is_stage (reason)))
        fprintf (stderr, "  it is now: %s\n", state);
    if (refusal->has_version)
        fprintf (stderr, "  its version is now: %llu\n", (unsigned long long) refusal->version);
}

/* Adds the amounts and bookings of a refusal, which struct maitre_refusal does not have, to an error object. */
static void add_details (json_t *error, const struct maitre_reply *reply)
{
    static const char *const names[] = {
        "due_minor", "total_minor", "fee_minor", "currency", "provider", "about", "provider_due_minor", "bookings"};
    struct refusal refusal = {0};
    if (reply == NULL || reply->body.len == 0 ||
        codec_decode (&refusal_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &refusal,
            NULL) != STATUS_OK)
        return;
    json_t *all = json_value_from (&refusal_type, &refusal);
    for (size_t i = 0; i < sizeof names / sizeof *names; i++) {
        json_t *value = json_object_get (all, names[i]);
        if (value == NULL)
            continue;
        if (json_object_get (error, "refusal") == NULL)
            json_object_set_new (error, "refusal", json_object ());
        json_object_set (json_object_get (error, "refusal"), names[i], value);
    }
    json_decref (all);
}

int show_failure (
    struct directory *directory, const struct method *method, const json_t *request, const struct maitre_reply *reply)
{
    const struct maitre_error error = *maitre_error (directory->client); /* further questions write over it */
    bool write = method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
    bool sold_out = strcmp (error.reason, "SOLD_OUT") == 0 && error.refusal.has_offer && error.refusal.has_available &&
                    strncmp (method->name, "order.", 6) != 0; /* there the message names the dish or the choice */
    bool outside = strcmp (error.reason, "OUT_OF_RANGE") == 0 && error.refusal.has_offer;
    char id[MAITRE_ID_TEXT_SIZE];
    uint32_t next;
    const uint32_t *next_free = maitre_next_free (directory->client, &next) ? &next : NULL;
    struct text_pieces pieces;
    if (directory->cli->json) {
        json_t *object = cli_error_json (&error);
        json_t *refusal = json_object_get (json_object_get (object, "error"), "refusal");
        if (next_free != NULL)
            json_object_set_new (refusal, "next_free", json_integer (next));
        add_details (json_object_get (object, "error"), reply);
        cli_print_json (object);
        return cli_exit_of (error.status, error.maybe_applied);
    }
    FILE *out = text_begin (&pieces);
    if (sold_out)
        write_sold_out (out, directory, request, &error.refusal, next_free);
    else if (outside)
        write_out_of_range (out, directory, &error.refusal);
    else
        fputs (error.message[0] != '\0' ? error.message : "the node said no more", out);
    char *words = text_end (&pieces);
    int code = cli_complain (cli_exit_of (error.status, error.maybe_applied), "%s: %s",
        error.reason[0] != '\0' ? error.reason : maitre_status_name (error.status), words);
    free (words);
    if (!sold_out && !outside)
        print_details (directory, method, error.reason, &error.refusal);
    if (method->number == METHOD_NUMBER_RESERVE_QUOTE && strcmp (error.reason, "NOT_PAID") == 0)
        fputs ("  to see the price, add --mode hold\n", stderr);
    if (write && method->reply == &series_reply_type && error.refusal.has_bucket)
        fputs ("  no date was changed; a quote lists all the dates to --skip\n", stderr);
    if (strcmp (error.reason, "ZONE_SHIFTS_BOOKINGS") == 0)
        fputs (json_object_get (request, "bookings_keep") != NULL || strcmp (error.refusal.field, "zone") == 0
                   ? "  use --bookings-keep instant\n"
                   : "  add --bookings-keep local_time or --bookings-keep instant\n",
            stderr);
    if (strcmp (error.reason, "NOT_KEPT") == 0)
        fputs ("  nothing was changed; to do it anyway, leave --ask-first out\n", stderr);
    maitre_id_format (&error.request_id, id);
    if (!write || maitre_id_is_zero (&error.request_id))
        return code;
    if (error.maybe_applied)
        fprintf (stderr, "  it may have been done, or not; ask: maitre call outcome %s\n", id);
    if (error.maybe_applied || error.retryable)
        fprintf (stderr, "  to repeat it, add --request-id %s: so it is done once at most\n", id);
    return code;
}
