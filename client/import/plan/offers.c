/* Imports offers: plans all of them, then writes those that differ. */
#include "client/import/plan/offers.h"

#define OFFERS_MAX 5000
#define WINDOW 8

struct writing {
    struct job *job;
    struct offers_entry *entries;
    struct units_add_request add;
};

static bool has_name_column (struct job *job)
{
    return (job_has (job, MEANING_ROOM) && job->headings != NULL) || columns_require (job, MEANING_NAME);
}

/* A file that only changes offers needs no prices. */
static bool has_price_column (struct job *job)
{
    if (job_has (job, MEANING_PRICE_MINOR) || job_has (job, MEANING_SIZE_PRICE) || job_has (job, MEANING_PRICE))
        return true;
    for (size_t i = 0; i < job->rows_count; i++) {
        const char *name = cell_of (job, &job->rows[i], MEANING_NAME);
        if (job->distinct_providers < 2 && business_offer (job, job->businesses[0], name, NULL) == NULL)
            return columns_require (job, MEANING_PRICE);
    }
    return true;
}

/* The ids ascend, because lists are in their order. */
static void make_id (struct job *job, struct offers_entry *entry, uint64_t *time_ms)
{
    struct maitre_id parent, made;
    struct id id;
    memcpy (parent.b, entry->business->id.b, ID_SIZE);
    made = maitre_id_beside (job->client, &parent);
    memcpy (id.b, made.b, ID_SIZE);
    *time_ms = *time_ms == 0 ? id_time_ms (&id) - OFFERS_MAX : *time_ms + 1;
    entry->want.offer = id_make (*time_ms, id_hash (&id), bytes_get_u64 (id.b + 8));
}

static const void *put_request (void *user, size_t index)
{
    const struct offers_entry *entry = &((struct writing *) user)->entries[index];
    return entry->puts && !entry->refused ? &entry->want : NULL;
}

static const void *add_request (void *user, size_t index)
{
    struct writing *writing = user;
    const struct offers_entry *entry = &writing->entries[index];
    writing->add = (struct units_add_request){
        .offer = entry->want.offer, .units = entry->units, .units_count = entry->units_count};
    return entry->units_count > 0 && !entry->refused ? &writing->add : NULL;
}

static void take_reply (void *user, size_t index, const struct maitre_reply *reply)
{
    struct writing *writing = user;
    struct offers_entry *entry = &writing->entries[index];
    bool was_put = entry->puts;
    entry->puts = false;
    entry->refused = reply->status != MAITRE_OK;
    if (entry->refused)
        report_add (writing->job, "unfit", entry->row,
            pool_format (&writing->job->pool, "%s was not taken: %s", entry->name, reply->message));
    else if (!was_put || entry->units_count == 0)
        report_count (writing->job, "written");
}

void offers_import (struct job *job)
{
    struct writing writing = {.job = job};
    uint64_t time_ms = 0;
    if (!job_goes_on (job) || report_has (job, "questions") || !has_name_column (job) || !has_price_column (job))
        return;
    cell_study (job);
    size_t count = offers_gather (job, &writing.entries);
    if (count > OFFERS_MAX)
        report_refuse (job, IMPORT_BAD_FILE, "the file has more than 5000 offers; split it");
    json_t *rooms = map_new (job);
    for (size_t i = 0; i < count && job_goes_on (job); i++) {
        struct offers_entry *entry = &writing.entries[i];
        entry->refused = !offers_read (job, entry) || !offers_read_rooms (job, entry, rooms);
        if (entry->refused)
            continue;
        if (entry->have == NULL)
            make_id (job, entry, &time_ms);
        const char *words = offers_describe (job, entry);
        report_change (
            job, entry->row, entry->name, &entry->want.offer, entry->have == NULL, words[0] != '\0' ? words : NULL);
    }
    if (!report_begin_writing (job))
        return;
    calls_run (
        job, &(struct calls_batch){METHOD_NUMBER_CATALOG_PUT_OFFER, count, WINDOW, put_request, take_reply, &writing});
    calls_run (job, &(struct calls_batch){METHOD_NUMBER_UNITS_ADD, count, 1, add_request, take_reply, &writing});
}
