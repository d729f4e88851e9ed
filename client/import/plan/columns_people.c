/* The columns of a room list that are about people: how many fit, and who lives there. */
#include <stdlib.h>

#include "client/import/cells/values.h"
#include "client/import/cells/words.h"
#include "client/import/plan/job.h"

#define PEOPLE_MAX 12
#define AGREEING_ROWS_MIN 3 /* a small house may well have one single and two doubles */

bool columns_counts_people (struct job *job, size_t column)
{
    json_t *rooms = map_new (job);
    size_t agreeing = 0, first = 0;
    bool varies = false, lists_rooms = true;
    for (size_t i = 0; i < job->rows_count && i < COLUMNS_SAMPLE_ROWS; i++) {
        const char *name = cell_of (job, &job->rows[i], MEANING_NAME), *text = cell_at (&job->rows[i], column);
        if (name[0] == '\0' || text[0] == '\0')
            continue;
        size_t people = strtoul (text, NULL, 10), named = values_people_in_name (name);
        if (people == 0 || people > PEOPLE_MAX || (named != 0 && named != people))
            return false;
        unsigned long number = values_room_in_name (name);
        const char *room = pool_format (&job->pool, "%lu", number);
        lists_rooms = lists_rooms && number != 0 && map_get (rooms, room) == SIZE_MAX;
        map_set (rooms, room, i);
        if (named == 0)
            continue;
        first = agreeing++ == 0 ? named : first;
        varies = varies || named != first;
    }
    return agreeing >= AGREEING_ROWS_MIN && (varies || lists_rooms);
}

bool columns_has_occupants (const struct job *job, size_t column)
{
    static const char headings[] =
        "occupant occupantname occupiedby tenant tenantname resident guest guestname customer customername gast "
        "bewohner mieter locataire client cliente ocupante huesped inquilino hospede ospite bewoner huurder penghuni "
        "namapenghuni penyewa tamu namatamu khach гость жилец";
    return job->kind == OFFER_KIND_ROOM && words_match (headings, job->columns[column].heading);
}
