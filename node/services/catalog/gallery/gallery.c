#include "node/services/catalog/gallery/gallery.h"

struct photo_gallery gallery_load (struct service_call *call, const struct id *subject)
{
    struct photo_gallery gallery;
    struct key key = key_entity (TABLE_PHOTO_GALLERY, subject);
    return service_load (call, &key, &photo_gallery_type, &gallery) ? gallery : (struct photo_gallery){0};
}

void gallery_store (struct service_call *call, const struct id *subject, const struct photo_gallery *gallery)
{
    struct key key = key_entity (TABLE_PHOTO_GALLERY, subject);
    for (size_t i = 1; i < gallery->photos_count; i++) /* the logo is last, so that it takes no position */
        if (gallery->photos[i - 1].logo) {
            struct photo logo = gallery->photos[i - 1];
            gallery->photos[i - 1] = gallery->photos[i];
            gallery->photos[i] = logo;
        }
    if (gallery->photos_count > 0)
        service_store (call, &key, &photo_gallery_type, gallery);
    else
        service_remove (call, &key);
}

size_t gallery_find (const struct photo_gallery *gallery, const struct id *photo)
{
    size_t i = 0;
    while (i < gallery->photos_count && !id_equal (&gallery->photos[i].photo, photo))
        i++;
    return i;
}

bool gallery_cover (struct service_call *call, const struct id *subject, struct photo *cover)
{
    uint8_t caption[PHOTO_CAPTION_LEN_MAX];
    size_t mark = call->arena->used;
    struct photo_gallery gallery = gallery_load (call, subject);
    *cover = gallery.photos_count > 0 ? gallery.photos[0] : (struct photo){0};
    size_t len = cover->has_caption ? cover->caption.len : 0;
    if (len > 0)
        memcpy (caption, cover->caption.data, len);
    call->arena->used = mark; /* the size of a page is measured in the arena, so the other photos must not stay */
    cover->caption = len > 0 ? service_copy (call, bytes_of (caption, len)) : bytes_of (NULL, 0);
    return gallery.photos_count > 0 && !cover->logo;
}

void gallery_show_offer (struct service_call *call, struct offer *offer)
{
    struct photo_gallery gallery = gallery_load (call, &offer->offer);
    offer->has_photos = gallery.photos_count > 0;
    offer->photos = gallery.photos;
    offer->photos_count = gallery.photos_count;
}

void gallery_show_provider (struct service_call *call, struct provider *provider)
{
    struct photo_gallery gallery = gallery_load (call, &provider->provider);
    provider->has_logo = gallery.photos_count > 0 && gallery.photos[gallery.photos_count - 1].logo;
    if (provider->has_logo)
        provider->logo = gallery.photos[--gallery.photos_count];
    provider->has_photos = gallery.photos_count > 0;
    provider->photos = gallery.photos;
    provider->photos_count = gallery.photos_count;
}
