/* Books one night for a job from the program's own queue. Run it again after a crash: the job is booked exactly once.
 *
 *   cc exactly_once.c $(pkg-config --cflags --libs maitre) -o exactly_once
 *   ./exactly_once JOB CREATED_MS OFFER 2027-06-04
 */
#include <maitred.h>
#include <stdlib.h>

/* What the program has stored before its first attempt. */
struct job {
    const char *name;    /* unique, such as "shop/order-1042" */
    uint64_t created_ms; /* when it was stored */
    struct maitred_reserve_item night;
};

static enum maitre_status create (
    struct maitre *client, const struct maitred_reserve_create_request *request, struct maitre_id request_id)
{
    struct maitre_retry_state retry = {.options = {.request_id = request_id}};
    enum maitre_status status;
    do
        status = maitred_reserve_create (client, request, &retry.options, NULL);
    while (maitre_retry (client, &retry, status));
    return status;
}

static enum maitre_status book_once (struct maitre *client, const struct job *job, struct maitre_id *id)
{
    *id = maitre_id_derive (job->created_ms, &job->night.offer, job->name); /* the same in every run */
    struct maitred_reserve_create_request request = {
        .reservation = *id, .mode = MAITRED_RESERVE_MODE_BOOK, .items = &job->night, .items_count = 1};
    enum maitre_status status = create (client, &request, *id);
    if (status != MAITRE_OK && maitre_failed_with (client, MAITRED_REASON_REQUEST_TOO_OLD))
        status = create (client, &request, maitre_id_beside (client, id));
    return status != MAITRE_OK && maitre_failed_with (client, MAITRED_REASON_EXISTS) ? MAITRE_OK : status;
}

int main (int argc, char **argv)
{
    struct job job = {0};
    char *end = NULL, text[MAITRE_ID_TEXT_SIZE];
    if (argc == 5)
        job = (struct job){.name = argv[1], .created_ms = strtoull (argv[2], &end, 10)};
    if (job.created_ms == 0 || *end != '\0' || maitre_id_parse (argv[3], &job.night.offer) != MAITRE_OK ||
        maitre_bucket_parse (MAITRED_BUCKET_KIND_NIGHT, argv[4], &job.night.first) != MAITRE_OK) {
        puts ("usage: exactly_once JOB CREATED_MS OFFER DATE");
        return 2;
    }
    struct maitre *client;
    struct maitre_id id;
    int failed = maitre_new (NULL, &client, NULL) != MAITRE_OK || book_once (client, &job, &id) != MAITRE_OK;
    if (failed) {
        printf ("%s: %s\n", maitre_error (client)->reason, maitre_error (client)->message);
    } else {
        maitre_id_format (&id, text);
        printf ("booked %s\n", text); /* only now may the program mark the job as done */
    }
    maitre_destroy (&client);
    return failed;
}
