/* Books the cheapest room for two: search, quote, and a booking that survives a lost answer.
 *
 *   cc book.c $(pkg-config --cflags --libs maitre) -o book && ./book 2027-06-04 2027-06-07
 */
#include <maitred.h>
#include <stdlib.h>

static enum maitre_status book (struct maitre *client, uint32_t from, uint32_t to, struct maitred_reserve_reply **made)
{
    struct maitred_avail_search_request search = {.from = from, .to = to, .people = 2};
    struct maitred_avail_search_reply *found;
    enum maitre_status status = maitred_avail_search (client, &search, NULL, &found);
    if (status == MAITRE_OK && found->results_count > 0) {
        const struct maitred_avail_option *best = &found->results[0].option;
        struct maitred_reserve_create_request request = {.mode = best->mode, .items = &best->item, .items_count = 1};
        struct maitred_reserve_quote_reply *quote;
        if ((status = maitred_reserve_quote (client, &request, NULL, &quote)) == MAITRE_OK) {
            request.expected_total_minor = quote->total_minor; /* refuse if the price changes */
            struct maitre_retry_state retry = {0};
            do
                status = maitred_reserve_create (client, &request, &retry.options, made);
            while (maitre_retry (client, &retry, status));
        }
        free (quote);
    }
    free (found);
    return status;
}

int main (int argc, char **argv)
{
    uint32_t from, to;
    if (argc != 3 || maitre_bucket_parse (MAITRED_BUCKET_KIND_NIGHT, argv[1], &from) != MAITRE_OK ||
        maitre_bucket_parse (MAITRED_BUCKET_KIND_NIGHT, argv[2], &to) != MAITRE_OK) {
        puts ("usage: book ARRIVAL DEPARTURE, such as 2027-06-04 2027-06-07");
        return 2;
    }
    struct maitre *client;
    struct maitred_reserve_reply *made = NULL;
    char price[MAITRE_TEXT_SIZE];
    if (maitre_new (NULL, &client, NULL) != MAITRE_OK || book (client, from, to, &made) != MAITRE_OK)
        printf ("%s: %s\n", maitre_error (client)->maybe_applied ? "unknown" : "not booked",
            maitre_error (client)->message);
    else if (made == NULL)
        puts ("nothing is free");
    else
        printf ("%s: %s\n", maitred_reserve_stage_name (made->stage),
            maitre_money_format (made->total_minor, made->currency, price));
    int code = made == NULL;
    free (made);
    maitre_destroy (&client);
    return code;
}
