/* The ordered list of the photos of a provider or an offer, for the replies that name them. photo/photo.h changes it.
 *
 * Module: node/services/catalog/gallery, pure; internal to the services. Results live in the call's arena. The list is a row of its
 * own, because bookings decode the records of providers and offers.
 */
#ifndef MAITRED_NODE_SERVICES_GALLERY_GALLERY_H
#define MAITRED_NODE_SERVICES_GALLERY_GALLERY_H

#include "node/services/base/service_call.h"
#include "schemas/generated/photo.h"

#define GALLERY_PHOTOS_MAX PHOTO_GALLERY_PHOTOS_COUNT_MAX

/* The photos of a provider or an offer; none if it has no row. */
struct photo_gallery gallery_load (struct service_call *call, const struct id *subject);

/* Stores the list, or removes its row if it is empty. */
void gallery_store (struct service_call *call, const struct id *subject, const struct photo_gallery *gallery);

/* The photo's index, or photos_count if it is not there. */
size_t gallery_find (const struct photo_gallery *gallery, const struct id *photo);

/* The first photo; false if there is none. */
bool gallery_cover (struct service_call *call, const struct id *subject, struct photo *cover);

/* Add the photos to a record that goes into a reply. */
void gallery_show_offer (struct service_call *call, struct offer *offer);
void gallery_show_provider (struct service_call *call, struct provider *provider);

#endif
