/* maitre_table: books the table that avail.FindTable names. */
#include <maitre_table.h>

#include "client/src/client.h"
#include "schemas/generated/avail.h"
#include "schemas/zone/zone.h"

#define MINUTES_MAX 720
#define ATTEMPTS_MAX 64 /* each one that fails has lost the last table of one size to another caller */

/* Slot n of an offer begins at n * length_ms + phase_ms. */
struct slots {
    uint64_t length_ms, phase_ms;
};

static enum maitre_status read_slots (struct maitre *client, const struct id *offer, struct slots *slots)
{
    struct catalog_get_request request = {.id = *offer};
    struct catalog_get_reply value;
    struct maitre_reply *reply = NULL;
    enum maitre_status status = client_invoke (client, METHOD_NUMBER_CATALOG_GET, &request, NULL, &reply, &value);
    *slots = (struct slots){0};
    if (status == MAITRE_OK && value.has_offer) {
        uint32_t slot_s = zone_bucket_s (value.offer.bucket_kind, value.offer.slot_minutes);
        slots->length_ms = slot_s * UINT64_C (1000);
        slots->phase_ms = zone_phase_s (slot_s, value.offer.start_minute) * UINT64_C (1000);
    }
    maitre_reply_destroy (&reply);
    return status;
}

static void set_table (struct maitre_table_wish *wanted, const struct reserve_item *item, struct slots slots)
{
    wanted->offer = client_id_out (&item->offer);
    wanted->from_ms = item->first * slots.length_ms + slots.phase_ms;
    wanted->to_ms = wanted->from_ms + (item->has_count ? item->count : 1) * slots.length_ms;
}

/* The item to book; if there is none, the cluster's reason is the client's error. */
static enum maitre_status find (struct maitre *client, struct maitre_table_wish *wanted, struct reserve_item *item)
{
    struct avail_find_table_request request = {.provider = client_id_in (&wanted->provider),
        .people = wanted->people,
        .has_at_ms = true,
        .at_ms = wanted->at_ms,
        .has_minutes = wanted->minutes > 0,
        .minutes = wanted->minutes};
    struct avail_find_table_reply value;
    struct maitre_reply *reply = NULL;
    enum maitre_status status = client_invoke (client, METHOD_NUMBER_AVAIL_FIND_TABLE, &request, NULL, &reply, &value);
    if (status == MAITRE_OK && value.has_obstacle) {
        const struct avail_obstacle *obstacle = &value.obstacle;
        struct maitre_error error;
        char reason[REASON_TEXT_LEN_MAX + 1] = "";
        memcpy (reason, obstacle->reason.data, obstacle->reason.len);
        client_error (&error, (enum status) obstacle->status, reason, "%.*s", (int) obstacle->message.len,
            (const char *) obstacle->message.data);
        client_error_again (client, &error);
        wanted->others_count =
            value.nearest_ms_count < MAITRE_TABLE_OTHERS ? value.nearest_ms_count : MAITRE_TABLE_OTHERS;
        for (size_t i = 0; i < wanted->others_count; i++)
            wanted->others_ms[i] = value.nearest_ms[i];
        status = (enum maitre_status) obstacle->status;
    } else if (status == MAITRE_OK) {
        *item = value.table.item;
    }
    maitre_reply_destroy (&reply);
    return status;
}

static void add_contact (const struct maitre_table_wish *wanted, struct reserve_create_request *request)
{
    request->has_contact = wanted->name != NULL || wanted->telephone != NULL || wanted->email != NULL;
    request->contact = (struct contact){.has_name = wanted->name != NULL,
        .name = bytes_text (wanted->name != NULL ? wanted->name : ""),
        .has_telephone = wanted->telephone != NULL,
        .telephone = bytes_text (wanted->telephone != NULL ? wanted->telephone : ""),
        .has_email = wanted->email != NULL,
        .email = bytes_text (wanted->email != NULL ? wanted->email : "")};
}

static enum maitre_mode mode_of (const struct maitre_table_wish *wanted)
{
    return wanted->mode != 0 ? wanted->mode : MAITRE_BOOK;
}

static enum maitre_status take (struct maitre *client, struct maitre_table_wish *wanted, struct reserve_item *item)
{
    struct maitre_reply *reply = NULL;
    struct reserve_create_request request = {.reservation = client_id_in (&wanted->reservation),
        .mode = mode_of (wanted),
        .items = item,
        .items_count = 1,
        .has_customer = !maitre_id_is_zero (&wanted->customer),
        .customer = client_id_in (&wanted->customer),
        .has_note = wanted->note.len > 0,
        .note = bytes_of (wanted->note.data, wanted->note.len)};
    add_contact (wanted, &request);
    struct slots slots;
    struct reserve_reply booked;
    enum maitre_status status = read_slots (client, &item->offer, &slots);
    if (status == MAITRE_OK)
        status = client_invoke (client, METHOD_NUMBER_RESERVE_CREATE, &request, NULL, &reply, &booked);
    if (status == MAITRE_OK) {
        set_table (wanted, item, slots);
        wanted->booked = (struct maitre_reserved){.reservation = client_id_out (&booked.reservation),
            .state = (enum maitre_reserve_state) booked.state,
            .version = booked.version,
            .total_minor = booked.total_minor,
            .hold_expires_ms = booked.hold_expires_ms,
            .fee_minor = booked.fee_minor,
            .replayed = reply->replayed};
        client_text (wanted->booked.currency, sizeof wanted->booked.currency, booked.currency);
    }
    maitre_reply_destroy (&reply);
    return status;
}

/* What an earlier call with the same wish has booked. NOT_FOUND: nothing. */
static enum maitre_status find_own (struct maitre *client, struct maitre_table_wish *wanted)
{
    struct reserve_get_request request = {.reservation = client_id_in (&wanted->reservation)};
    struct reserve_get_reply value;
    const struct reservation *own = &value.reservation;
    struct maitre_reply *reply = NULL;
    struct slots slots;
    enum maitre_status status = client_invoke (client, METHOD_NUMBER_RESERVE_GET, &request, NULL, &reply, &value);
    const struct reserve_item item =
        status == MAITRE_OK && own->items_count > 0 ? own->items[0] : (struct reserve_item){0};
    if (status == MAITRE_OK)
        status = read_slots (client, &item.offer, &slots);
    if (status == MAITRE_OK) {
        set_table (wanted, &item, slots);
        wanted->booked = (struct maitre_reserved){.reservation = client_id_out (&own->reservation),
            .state = (enum maitre_reserve_state) own->state,
            .version = own->version,
            .total_minor = own->total_minor,
            .hold_expires_ms = own->hold_expires_ms,
            .fee_minor = own->fee_minor,
            .replayed = true};
        client_text (wanted->booked.currency, sizeof wanted->booked.currency, own->currency);
    }
    maitre_reply_destroy (&reply);
    return status;
}

static enum maitre_status book (struct maitre *client, struct maitre_table_wish *wanted)
{
    for (unsigned attempt = 1;; attempt++) {
        struct reserve_item item = {0};
        enum maitre_status status = find (client, wanted, &item);
        if (status != MAITRE_OK)
            return status;
        status = take (client, wanted, &item);
        if (status != MAITRE_FAILED_PRECONDITION || strcmp (maitre_error (client)->reason, "SOLD_OUT") != 0 ||
            attempt == ATTEMPTS_MAX)
            return status;
    }
}

enum maitre_status maitre_table (struct maitre *client, struct maitre_table_wish *wanted)
{
    if (wanted == NULL || wanted->size < sizeof *wanted || wanted->people == 0 || wanted->minutes > MINUTES_MAX)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "wanted",
            "what is wanted needs its size, people, and at most %d minutes", MINUTES_MAX);
    wanted->others_count = 0;
    enum maitre_status status = client_fields_note (client, "maitre_table_wish", wanted->note);
    if (status != MAITRE_OK)
        return status;
    if (mode_of (wanted) != MAITRE_HOLD && mode_of (wanted) != MAITRE_BOOK)
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "mode", "the mode must be MAITRE_BOOK or MAITRE_HOLD");
    status = MAITRE_NOT_FOUND;
    if (!maitre_id_is_zero (&wanted->reservation))
        status = find_own (client, wanted);
    else
        wanted->reservation = maitre_id_beside (client, &wanted->provider);
    return status == MAITRE_NOT_FOUND ? book (client, wanted) : status;
}
