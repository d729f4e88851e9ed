/* pay.Folio. */
#include "node/services/billing/pay_calls/pay.h"

#include "node/services/accounts/contact/contact.h"
#include "node/services/base/rights.h"
#include "node/services/billing/journal.h"

#define SCANNED_MAX 1000

static void show_contacts (const struct contact_changes *all, struct folio_entry *entry)
{
    for (size_t i = 0; entry->contact_changed && i < all->changes_count; i++) {
        if (all->changes[i].version != entry->version)
            continue;
        entry->before.has_contact = entry->after.has_contact = true;
        entry->before.contact = all->changes[i].before;
        entry->after.contact = all->changes[i].after;
    }
}

static void show_actor (struct service_call *call, const struct pay_about *about, struct folio_entry *entry)
{
    const struct id *customer = about->kind == BILL_KIND_ORDER ? &about->order.customer : &about->reservation.customer;
    struct member member = {0};
    entry->has_by_customer = entry->by_customer = entry->has_actor && id_equal (&entry->actor, customer);
    entry->has_actor_login = entry->has_actor && pay_may_handle (call, about, &entry->provider) &&
                             rights_load_member (call, &entry->provider, &entry->actor, &member) && member.has_login;
    entry->actor_login = member.login;
}

/* False after refusing. */
static bool open_booking (struct service_call *call, struct pay_about *about)
{
    const struct pay_folio_request *request = call->request;
    if (!pay_about_open (call, &request->about, about))
        return false;
    if (about->kind != BILL_KIND_WALLET)
        return bill_check_id (call, &about->id, "about") &&
               (about->kind != BILL_KIND_ORDER || pay_check_party (call, about, &about->order.provider, "about"));
    service_refuse_field (
        call, STATUS_NOT_FOUND, "NO_BOOKING", "there is no such reservation or order; check the id", "about");
    return false;
}

void pay_folio_read (struct service_call *call)
{
    struct pay_about *about = service_alloc (call, sizeof *about);
    struct contact_changes contacts = {0};
    struct service_page page;
    if (!service_page_open (call, &page) || !open_booking (call, about))
        return;
    struct key key = key_entity (TABLE_CONTACT_CHANGES, &about->id);
    /* A provider that has left the booking no longer sees who made it. */
    if (about->customer || about->kind == BILL_KIND_ORDER ||
        (reserve_part (call, &about->reservation, RIGHT_BOOKINGS).items != 0 &&
            !contact_is_hidden (call, &about->reservation)))
        (void) service_load (call, &key, &contact_changes_type, &contacts);
    struct pay_folio_reply reply = {.entries = service_alloc (call, (page.limit + 1) * sizeof *reply.entries)};
    uint64_t done = page.cursor.len == 4 ? bytes_get_u32 (page.cursor.data) : 0;
    for (size_t scanned = 0; !reply.has_page_token; scanned++) {
        struct folio_entry *entry = &reply.entries[reply.entries_count];
        size_t mark = call->arena->used;
        if (!journal_read (call, pay_about_booking (about), done + 1, entry))
            break;
        show_actor (call, about, entry);
        bool visible = !id_is_zero (&entry->provider) && pay_may_see (call, about, &entry->provider);
        reply.has_page_token = scanned == SCANNED_MAX ||
                               (visible && !service_page_room (&page, reply.entries_count, call->arena->used - mark));
        done += !reply.has_page_token;
        if (visible && !reply.has_page_token)
            show_contacts (&contacts, &reply.entries[reply.entries_count++]);
        else
            call->arena->used = mark;
    }
    uint8_t cursor[4];
    bytes_put_u32 (cursor, (uint32_t) done);
    reply.page_token = service_page_token (call, &page, bytes_of (cursor, sizeof cursor));
    if (!call->damaged)
        service_reply_ok (call, &pay_folio_reply_type, &reply);
}
