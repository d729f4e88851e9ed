/* Books the hall and the band for the next couple, on the first day on which both are free, and writes that day into
 * the file `diary`. */
#include "planner.h"

#include <stdlib.h>
#include <time.h>

#define FIRST_DAY 29220 /* 1 January 2050 */

int main (int argc, char **argv)
{
    struct maitre *client;
    struct maitred_reserve_item items[2] = {0};
    if (argc != 4 || maitre_id_parse (argv[1], &items[0].offer) != MAITRE_OK ||
        maitre_id_parse (argv[2], &items[1].offer) != MAITRE_OK) {
        puts ("usage: client HALL-OFFER BAND-OFFER SECONDS-SINCE-1970");
        return 2;
    }
    FILE *diary = fopen ("diary", "a+");
    if (diary == NULL) {
        perror ("diary");
        return 1;
    }
    unsigned couple = 1, day = FIRST_DAY - 1;
    for (char line[32]; fgets (line, sizeof line, diary) != NULL; couple++)
        day = (unsigned) strtoul (line, NULL, 10);

    struct maitred_reserve_create_request booking = {
        .mode = MAITRED_RESERVE_MODE_BOOK, .items = items, .items_count = 2};
    enum maitre_status status = maitre_new (NULL, &client, NULL);
    for (bool searching = status == MAITRE_OK; searching;) {
        char name[64];
        items[0].first = items[1].first = ++day;
        snprintf (name, sizeof name, "couple %u, day %u", couple, day);
        status = planner_book (client, booking, name, strtoull (argv[3], NULL, 10) * 1000);
        searching = status != MAITRE_OK && maitre_failed_with (client, MAITRED_REASON_SOLD_OUT);
    }
    if (status == MAITRE_OK) {
        printf ("couple %u has booked\n", couple);
        fflush (stdout);
        /* This stands for other work, such as sending invitations. A crash here leaves a booking that the diary lacks. */
        nanosleep (&(struct timespec){.tv_nsec = 300000000}, NULL);
        fprintf (diary, "%u\n", day);
    } else {
        puts (maitre_error (client)->message);
    }
    maitre_destroy (&client);
    return fclose (diary) != 0 || status != MAITRE_OK;
}
