#include "router/gateway/api/photo_cache.h"

#include <stdlib.h>

#define CACHED_FILES_MAX 1024
#define CACHED_BYTES_MAX ((size_t) 64 << 20)
#define ALL_BYTES_MAX ((size_t) 256 << 20) /* with the files that slow clients are still receiving */

struct photo_file *photo_cache_new_file (struct gateway *gateway, const struct id *id, size_t size)
{
    struct photo_file *file = gateway->photo_bytes + size <= ALL_BYTES_MAX ? malloc (sizeof *file + size) : NULL;
    if (file == NULL)
        return NULL;
    *file = (struct photo_file){
        .gateway = gateway, .next = gateway->photos_loading, .id = *id, .references = 1, .size = size};
    gateway->photos_loading = file;
    gateway->photo_bytes += size;
    return file;
}

void photo_cache_release (void *argument)
{
    struct photo_file *file = argument;
    if (file == NULL || --file->references > 0)
        return;
    file->gateway->photo_bytes -= file->size;
    free (file);
}

/* Takes the file out of a list. Of a cached file, the cache's reference passes to the caller. */
static struct photo_file *take_out (struct photo_file **at, const struct id *id)
{
    while (*at != NULL && !id_equal (&(*at)->id, id))
        at = &(*at)->next;
    struct photo_file *file = *at;
    if (file != NULL)
        *at = file->next;
    return file;
}

static void put_first (struct photo_file *file)
{
    file->references++;
    file->next = file->gateway->photos;
    file->gateway->photos = file;
}

static void drop_from (struct photo_file **at)
{
    while (*at != NULL) {
        struct photo_file *file = *at;
        *at = file->next;
        photo_cache_release (file);
    }
}

struct photo_file *photo_cache_loading (struct gateway *gateway, const struct id *id)
{
    struct photo_file *file = gateway->photos_loading;
    while (file != NULL && !id_equal (&file->id, id))
        file = file->next;
    return file;
}

void photo_cache_loaded (struct photo_file *file, bool filled)
{
    struct photo_file **at = &file->gateway->photos;
    (void) take_out (&file->gateway->photos_loading, &file->id);
    if (!filled)
        return;
    put_first (file);
    for (size_t count = 0, bytes = 0; *at != NULL && count < CACHED_FILES_MAX; count++, at = &(*at)->next) {
        bytes += (*at)->size;
        if (bytes > CACHED_BYTES_MAX)
            break;
    }
    drop_from (at);
}

struct photo_file *photo_cache_find (struct gateway *gateway, const struct id *id)
{
    struct photo_file *file = take_out (&gateway->photos, id);
    if (file != NULL)
        put_first (file);
    return file;
}

void photo_cache_close (struct gateway *gateway)
{
    drop_from (&gateway->photos);
}
