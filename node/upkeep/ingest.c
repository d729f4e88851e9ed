#include "node/upkeep/ingest.h"

#include <stdlib.h>

struct ingest {
    pthread_t thread;
    struct upkeep *upkeep;
    struct store_import *import;
    enum status status;
    uint32_t generation;
    struct store_error error;
};

static void *run (void *argument)
{
    struct ingest *self = argument;
    pthread_mutex_lock (&self->upkeep->flusher.disk);
    self->status = store_import_finish (self->import, &self->generation, &self->error);
    pthread_mutex_unlock (&self->upkeep->flusher.disk);
    atomic_store (&self->upkeep->ingesting, false);
    return NULL;
}

void ingest_begin (struct upkeep *upkeep, struct replica *replica)
{
    struct ingest *self = malloc (sizeof *self);
    if (self == NULL)
        return;
    *self = (struct ingest){.upkeep = upkeep, .import = replica->import};
    atomic_store (&upkeep->ingesting, true);
    if (pthread_create (&self->thread, NULL, run, self) == 0) {
        replica->ingest = self;
        upkeep->ingester = replica;
        return;
    }
    atomic_store (&upkeep->ingesting, false);
    free (self);
}

enum status ingest_end (struct replica *replica, uint32_t *generation, struct store_error *error)
{
    struct ingest *self = replica->ingest;
    struct upkeep *upkeep = self->upkeep;
    const bool blocks_it = upkeep->disk_held && atomic_load (&upkeep->ingesting);
    if (blocks_it)
        pthread_mutex_unlock (&upkeep->flusher.disk);
    pthread_join (self->thread, NULL);
    if (blocks_it)
        pthread_mutex_lock (&upkeep->flusher.disk);
    const enum status status = self->status;
    *generation = self->generation;
    *error = self->error;
    upkeep->old_state = true; /* one of the two generations */
    replica->ingest = NULL;
    upkeep->ingester = NULL;
    free (self);
    return status;
}
