/* Finds in a booking's folio the items that it has lost, so that a mail can cancel their calendar events. An event is
 * named by its item's position, so only the positions behind the present items matter. */
#include <stdlib.h>

#include "router/worker/mail/mail.h"
#include "router/worker/worker.h"

static void follow_entry (const struct maitred_folio_entry *entry, struct mail_about *about)
{
    for (size_t i = entry->before.items_count; i < entry->after.items_count && about->removed_count > 0; i++)
        about->removed_count--;
    for (size_t i = entry->before.items_count; i > entry->after.items_count && about->removed_count < MAIL_ITEMS_MAX;
         i--) {
        const struct maitred_reserve_item *item = &entry->before.items[i - 1];
        about->removed[about->removed_count++].item = (struct maitred_reserve_item){
            .offer = item->offer, .first = item->first, .count = item->count, .quantity = item->quantity};
    }
}

static enum maitre_status read_folio (struct maitre *client, struct mail_about *about)
{
    struct maitred_pay_folio_request request = {.about = about->reservation->reservation};
    struct maitred_pay_folio_reply *page = NULL;
    do {
        struct maitred_pay_folio_reply *previous = page; /* it holds the request's token */
        enum maitre_status status = maitred_pay_folio (client, &request, NULL, &page);
        free (previous);
        if (status != MAITRE_OK)
            return status;
        for (size_t i = 0; i < page->entries_count; i++)
            follow_entry (&page->entries[i], about);
        request.page_token = page->page_token;
    } while (request.page_token.len > 0);
    free (page);
    return MAITRE_OK;
}

/* The folio has only the items of the booking's own shard. */
static void add_withdrawn_parts (const struct run *run, struct mail_about *about)
{
    const struct maitred_reservation *reservation = about->reservation;
    size_t shards = run->worker->shards_count, home = maitre_id_hash (&reservation->reservation) % shards;
    for (size_t i = 0; i < reservation->withdrawn_count && about->removed_count < MAIL_ITEMS_MAX; i++)
        if (maitre_id_hash (&reservation->withdrawn[i].offer) % shards != home)
            about->removed[about->removed_count++].item = reservation->withdrawn[i];
}

bool mail_removed_find (struct run *run, struct mail_about *about)
{
    if (about->news != MAIL_CHANGED && about->news != MAIL_CANCELLED)
        return true;
    enum maitre_status status = read_folio (run->client, about);
    if (status == MAITRE_FAILED_PRECONDITION || status == MAITRE_UNIMPLEMENTED)
        status = MAITRE_OK; /* there is no folio before cluster version 4, or for a shared id */
    if (about->withdrawal != NULL)
        add_withdrawn_parts (run, about);
    for (size_t i = 0; i < about->removed_count && status == MAITRE_OK; i++) {
        struct maitred_catalog_get_request request = {.id = about->removed[i].item.offer};
        status = maitred_catalog_get (run->client, &request, NULL, &about->removed[i].offer);
    }
    return status == MAITRE_OK;
}
