#include "client/cli/requests/joint.h"

#include <stdlib.h>

#include "client/cli/connection/connection.h"
#include "client/cli/output/output.h"
#include "client/cli/requests/cli_json.h"
#include "schemas/runtime/reference.h"

static bool get_id (const json_t *object, const char *field, struct id *id)
{
    const char *digits = json_string_value (json_object_get (object, field));
    return digits != NULL && id_parse (bytes_text (digits), id) == STATUS_OK;
}

static void set_id (json_t *object, const char *field, const struct id *id)
{
    char digits[ID_TEXT_LEN + 1];
    id_format (id, digits);
    json_object_set_new (object, field, json_string (digits));
}

/* The reply, which the caller frees, or NULL. */
static void *fetch (struct maitre *client, uint32_t method, const void *request)
{
    void *reply = NULL;
    return cli_ask (client, method, request, NULL, &reply) == MAITRE_OK ? reply : NULL;
}

uint64_t joint_part_rank (const struct reservation *part)
{
    return part->state <= RESERVE_STATE_CONFIRMED ? UINT64_MAX : 1 + part->changed_ms;
}

static bool find_part_at (struct maitre *client, const struct id *provider, const struct id *whole, struct id *part)
{
    char reference[REFERENCE_LEN + 1];
    reference_write (whole, reference);
    struct reserve_list_request request = {
        .has_provider = true, .provider = *provider, .has_find = true, .find = bytes_text (reference)};
    struct cli_page page;
    uint64_t best = 0;
    do {
        struct reserve_list_reply *reply = fetch (client, METHOD_NUMBER_RESERVE_LIST, &request);
        if (reply == NULL)
            return false;
        for (size_t i = 0; i < reply->reservations_count; i++) {
            const struct reservation *row = &reply->reservations[i];
            if (id_equal (&row->whole, whole) && joint_part_rank (row) > best) {
                best = joint_part_rank (row);
                *part = row->reservation;
            }
        }
        request.has_page_token = cli_next_page (&page, reply->has_page_token, reply->page_token);
        request.page_token = page.token;
        free (reply);
    } while (request.has_page_token);
    return best > 0;
}

/* False also if the caller works for the providers of several parts. */
static bool find_own_part (struct maitre *client, const struct id *whole, struct id *part)
{
    const struct catalog_list_request request = {.has_what = true,
        .what = CATALOG_WHAT_PROVIDERS,
        .has_mine = true,
        .mine = true,
        .has_page_size = true,
        .page_size = CLI_PAGE_SIZE};
    struct catalog_list_reply *reply = fetch (client, METHOD_NUMBER_CATALOG_LIST, &request);
    size_t count = 0;
    for (size_t i = 0; reply != NULL && i < reply->providers_count; i++)
        count += find_part_at (client, &reply->providers[i].provider, whole, part);
    free (reply);
    return count == 1;
}

bool joint_find_part (const struct directory *directory, const struct id *whole, struct id *part)
{
    struct directory own;
    int code;
    struct maitre *client = cli_client (directory->cli, 16, &code);
    if (client == NULL)
        return false;
    directory_open (&own, directory->cli, client);
    own.has_home_id = directory->has_home_id;
    own.home_id = directory->home_id;
    bool found =
        directory_go_home (&own, false) == CLI_OK &&
        (own.home != NULL ? find_part_at (client, &own.home->id, whole, part) : find_own_part (client, whole, part));
    directory_close (&own);
    maitre_destroy (&client);
    return found;
}

bool joint_redirect (const struct directory *directory, json_t *request)
{
    const char *reason = maitre_error (directory->client)->reason;
    const char *field = json_object_get (request, "about") != NULL ? "about" : "reservation";
    struct id whole, part, payment;
    if ((strcmp (reason, "NO_RESERVATION") != 0 && strcmp (reason, "NO_BOOKING") != 0) ||
        !get_id (request, field, &whole) || get_id (request, "payment", &payment) ||
        !joint_find_part (directory, &whole, &part))
        return false;
    set_id (request, field, &part);
    return true;
}

static struct reserve_get_reply *read_booking (struct directory *directory, json_t *request)
{
    struct reserve_get_request get;
    if (!get_id (request, "reservation", &get.reservation))
        return NULL;
    struct reserve_get_reply *reply = fetch (directory->client, METHOD_NUMBER_RESERVE_GET, &get);
    if (reply == NULL && joint_redirect (directory, request) && get_id (request, "reservation", &get.reservation))
        reply = fetch (directory->client, METHOD_NUMBER_RESERVE_GET, &get);
    return reply;
}

/* Only the whole can be reinstated, and a part's version means nothing there. */
static void name_whole (struct directory *directory, json_t *request)
{
    struct reserve_get_reply *reply = read_booking (directory, request);
    if (reply != NULL && reply->reservation.has_whole) {
        set_id (request, "reservation", &reply->reservation.whole);
        json_object_del (request, "version");
    }
    free (reply);
}

static struct pay_bill_reply *read_bill (struct directory *directory, const struct id *about)
{
    return fetch (directory->client, METHOD_NUMBER_PAY_BILL, &(struct pay_bill_request){.about = *about});
}

static const struct bill *bill_of (const struct pay_bill_reply *reply, const struct id *provider)
{
    for (size_t i = 0; reply != NULL && i < reply->bills_count; i++)
        if (id_equal (&reply->bills[i].provider, provider))
            return &reply->bills[i];
    return reply != NULL && id_equal (&reply->bill.provider, provider) ? &reply->bill : NULL;
}

/* A payment or invoice belongs to the part that has its provider's bill. */
static void name_billed_part (struct directory *directory, json_t *request)
{
    struct id about, provider;
    if (!get_id (request, "about", &about))
        return;
    struct pay_bill_reply *whole = read_bill (directory, &about);
    if (whole == NULL) {
        (void) joint_redirect (directory, request);
        return;
    }
    bool searching = get_id (request, "provider", &provider);
    for (size_t i = 0; searching && i < whole->parts_count; i++) {
        struct pay_bill_reply *part = read_bill (directory, &whole->parts[i]);
        const struct bill *bill = bill_of (part, &provider);
        if (bill != NULL) {
            set_id (request, "about", &whole->parts[i]);
            searching = !bill->open;
        }
        free (part);
    }
    free (whole);
}

/* --agreed-price without --number is for the caller's only item. */
static int name_priced_item (struct directory *directory, json_t *request)
{
    json_t *price = json_object_get (request, "agreed_price");
    struct reserve_get_reply *reply = read_booking (directory, request);
    int code = CLI_OK;
    if (reply == NULL)
        return cli_failed (directory->cli, maitre_error (directory->client));
    if (json_object_get (price, "number") == NULL && reply->reservation.items_count != 1)
        code = cli_complain (CLI_USAGE, "the request has several items; add --number N from maitre reserve get");
    else if (json_object_get (price, "number") == NULL)
        json_object_set_new (price, "number",
            json_integer (
                reply->reservation.items[0].has_number ? (json_int_t) reply->reservation.items[0].number : 1));
    if (json_object_get (request, "prices") == NULL)
        json_object_set_new (request, "prices", json_array ());
    json_array_append (json_object_get (request, "prices"), price);
    json_object_del (request, "agreed_price");
    free (reply);
    return code;
}

int joint_prepare (struct directory *directory, const struct method *method, json_t *request)
{
    if (method->number == METHOD_NUMBER_RESERVE_DECIDE && json_object_get (request, "agreed_price") != NULL)
        return name_priced_item (directory, request);
    if (method->number == METHOD_NUMBER_RESERVE_REINSTATE)
        name_whole (directory, request);
    else if (method->number == METHOD_NUMBER_PAY_CREATE || method->number == METHOD_NUMBER_INVOICE_CREATE ||
             method->number == METHOD_NUMBER_INVOICE_PREVIEW)
        name_billed_part (directory, request);
    else if ((directory->cli->expected_currency[0] != '\0' || directory->cli->has_bare_amount) &&
             json_object_get (request, "currency") == NULL && method->request != &reserve_create_request_type)
        free (read_booking (directory, request)); /* its currency is read before the call */
    return CLI_OK;
}

static json_int_t time_of (const json_t *receipt)
{
    return json_integer_value (json_object_get (receipt, "at_ms"));
}

/* Both lists have the newest first. */
static void merge_receipts (json_t *all, const json_t *more)
{
    for (size_t i = 0, at = 0; i < json_array_size (more); i++) {
        while (at < json_array_size (all) && time_of (json_array_get (all, at)) >= time_of (json_array_get (more, i)))
            at++;
        json_array_insert (all, at, json_array_get (more, i));
    }
}

int joint_add_receipts (struct directory *directory, const json_t *request, json_t *reply)
{
    struct id about;
    int code = CLI_OK;
    bool is_last_page = json_string_length (json_object_get (reply, "page_token")) == 0;
    struct pay_bill_reply *whole =
        is_last_page && get_id (request, "about", &about) ? read_bill (directory, &about) : NULL;
    for (size_t i = 0; whole != NULL && i < whole->parts_count && code == CLI_OK; i++) {
        struct seed seed = cli_seed (directory->cli, directory->client);
        struct cli_answer answer = {0};
        json_t *part = json_object ();
        set_id (part, "about", &whole->parts[i]);
        code = cli_call_json (directory, method_by_number (METHOD_NUMBER_PAY_RECEIPTS), part, &seed, true, &answer);
        merge_receipts (json_object_get (reply, "receipts"), json_object_get (answer.object, "receipts"));
        json_decref (answer.object);
        json_decref (part);
    }
    free (whole);
    return code;
}
