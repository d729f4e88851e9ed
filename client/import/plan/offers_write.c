/* Writes the offers that differ, and adds their rooms.
 *
 * Invariant: the id of a new offer follows from its provider, its name and its line. Of several imports of one file at
 * the same time, only one can therefore create it. If something else has that id, such as the offer of an earlier
 * import that has been renamed or archived since, all of them go on to the same next id.
 */
#include <stdlib.h>

#include "client/import/plan/offers.h"

#define WINDOW 8
#define ID_ATTEMPTS_MAX 32

struct writing {
    struct job *job;
    struct offers_entry *entries;
    struct units_add_request add;
    struct catalog_get_request get;
    bool again;
};

/* The line makes the ids ascend, because lists are in their order. */
void offers_next_id (struct job *job, struct offers_entry *entry)
{
    struct maitre_id parent;
    char digits[ID_TEXT_LEN + 1];
    memcpy (parent.b, entry->business->id.b, ID_SIZE);
    do {
        const char *name = pool_format (&job->pool, "offer/%s/%u", offers_key (job, entry), entry->id_attempts++);
        struct maitre_id made = maitre_id_derive (id_time_ms (&entry->business->id) + entry->row->line, &parent, name);
        memcpy (entry->want.offer.b, made.b, ID_SIZE);
    } while (business_offer_by_id (entry->business, &entry->want.offer) != NULL);
    id_format (&entry->want.offer, digits);
    if (entry->change != NULL)
        json_object_set_new (entry->change, "id", json_string (digits));
}

static void refuse (struct job *job, struct offers_entry *entry, const char *why)
{
    entry->refused = true;
    report_add (job, "unfit", entry->row, pool_format (&job->pool, "%s was not taken: %s", entry->name, why));
}

static const void *put_request (void *user, size_t index)
{
    const struct offers_entry *entry = &((struct writing *) user)->entries[index];
    return entry->puts && !entry->refused ? &entry->want : NULL;
}

static void put_reply (void *user, size_t index, const struct maitre_reply *reply)
{
    struct writing *writing = user;
    struct offers_entry *entry = &writing->entries[index];
    entry->puts = false;
    entry->id_is_taken = entry->have == NULL && strcmp (reply->reason, "EXISTS") == 0;
    if (reply->status != MAITRE_OK && !entry->id_is_taken)
        refuse (writing->job, entry, reply->message);
    else if (reply->status == MAITRE_OK && entry->units_count == 0)
        report_count (writing->job, "written");
}

static const void *get_request (void *user, size_t index)
{
    struct writing *writing = user;
    writing->get = (struct catalog_get_request){writing->entries[index].want.offer};
    return writing->entries[index].id_is_taken ? &writing->get : NULL;
}

static void get_reply (void *user, size_t index, const struct maitre_reply *reply)
{
    struct writing *writing = user;
    struct job *job = writing->job;
    struct offers_entry *entry = &writing->entries[index];
    struct catalog_get_reply *found =
        reply->status == MAITRE_OK ? calls_decode (job, METHOD_NUMBER_CATALOG_GET, reply) : NULL;
    entry->id_is_taken = false;
    if (found != NULL && found->has_offer && !found->offer.has_archived &&
        id_equal (&found->offer.provider, &entry->business->id) && bytes_equal (found->offer.name, entry->want.name)) {
        report_add (job, "notes", entry->row, "Another import has just created these offers; they stay as they are.");
    } else if (entry->has_known_rooms) {
        refuse (job, entry, "its rooms belong to an archived offer; restore that, or remove them there first");
    } else if (entry->id_attempts >= ID_ATTEMPTS_MAX) {
        refuse (job, entry, "its id is in use; move it to another row");
    } else {
        offers_next_id (job, entry);
        entry->puts = writing->again = true;
    }
    free (found);
}

static const void *add_request (void *user, size_t index)
{
    struct writing *writing = user;
    const struct offers_entry *entry = &writing->entries[index];
    writing->add = (struct units_add_request){
        .offer = entry->want.offer, .units = entry->units, .units_count = entry->units_count};
    return entry->units_count > 0 && !entry->refused ? &writing->add : NULL;
}

static void add_reply (void *user, size_t index, const struct maitre_reply *reply)
{
    struct writing *writing = user;
    struct offers_entry *entry = &writing->entries[index];
    if (reply->status == MAITRE_OK)
        report_count (writing->job, "written");
    else if (reply->status == MAITRE_ALREADY_EXISTS)
        refuse (writing->job, entry, "somebody else has just added one of its rooms; repeat the import to check it");
    else
        refuse (writing->job, entry, reply->message);
}

void offers_write (struct job *job, struct offers_entry *entries, size_t count)
{
    struct writing writing = {.job = job, .entries = entries};
    do {
        writing.again = false;
        calls_run (job,
            &(struct calls_batch){METHOD_NUMBER_CATALOG_PUT_OFFER, count, WINDOW, put_request, put_reply, &writing});
        calls_run (
            job, &(struct calls_batch){METHOD_NUMBER_CATALOG_GET, count, WINDOW, get_request, get_reply, &writing});
    } while (writing.again);
    calls_run (job, &(struct calls_batch){METHOD_NUMBER_UNITS_ADD, count, 1, add_request, add_reply, &writing});
}
