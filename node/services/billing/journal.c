#include "node/services/billing/journal.h"

#include <string.h>

#include "node/services/base/deleted/deleted.h"
#include "node/services/base/rows.h"
#include "node/services/base/ids.h"
#include "node/services/billing/billing.h"
#include "node/services/inventory/stock/days.h"

#include "node/services/inventory/stock/hours.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/zone/zone.h"

#define POSTING_WORK 2

static_assert (FOLIO_ENTRY_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an entry is a value of the state");
static_assert (FOLIO_ENTRY_LINES_COUNT_MAX == 2 * FOLIO_LINES_MAX, "a change can replace every line");
static_assert ((int) FOLIO_LINE_KIND_FEE == (int) INVOICE_LINE_KIND_FEE, "the kinds of an invoice come first");

/* What reservations and orders have in common. */
struct summary {
    struct id id, actor; /* of its last event */
    uint64_t version, updates, at_ms;
    struct contact contact;
};

static struct summary summary_of (struct folio_booking booking)
{
    const struct order *order = booking.order;
    if (order != NULL) {
        const struct order_history *last = &order->history[order->history_count - 1];
        return (struct summary){order->order, last->actor, order->version, order->updates, last->at_ms,
            order->has_contact ? order->contact : (struct contact){0}};
    }
    const struct reservation *booked = booking.reservation;
    const struct reserve_event *last = &booked->history[booked->history_count - 1];
    return (struct summary){booked->reservation, last->actor, booked->version, booked->updates, last->at_ms,
        booked->has_contact ? booked->contact : (struct contact){0}};
}

/* ---- composing an entry */

static struct folio_entry begin_entry (struct service_call *call, const struct bill *bill, const struct summary *change)
{
    uint64_t day = zone_day (days_zone (call, &bill->provider), (int64_t) (change->at_ms / 1000));
    bool has_actor = !id_is_zero (&change->actor),
         called = has_actor && call->method != NULL && id_equal (&change->actor, &call->principal.id);
    return (struct folio_entry){.provider = bill->provider,
        .version = change->version,
        .at_ms = change->at_ms,
        .day = amount_min (day, DAY_NUMBER_MAX),
        .has_actor = has_actor,
        .actor = change->actor,
        .has_call = called,
        .call = called ? bytes_text (call->method->name) : (struct bytes){0},
        .currency = bill->currency,
        .lines = service_alloc (call, FOLIO_ENTRY_LINES_COUNT_MAX * sizeof (struct folio_line))};
}

static void post (struct folio_entry *entry, const struct folio_posting *posting, struct bytes currency,
    int64_t amount_minor, bool reversal)
{
    const struct invoice_line *line = &posting->line;
    uint64_t number = posting->sold != NULL ? posting->sold->number : 0;
    uint64_t last_day = posting->last_used_day > 0 ? posting->last_used_day : line->last_day;
    entry->lines[entry->lines_count++] = (struct folio_line){.kind = line->kind,
        .name = line->name,
        .first_day = amount_min (line->first_day, last_day),
        .last_day = last_day,
        .quantity = line->quantity,
        .amount_minor = amount_minor,
        .currency = currency,
        .has_tax_rate = true,
        .tax_rate = line->tax_rate,
        .has_reversal = reversal,
        .reversal = reversal,
        .has_number = number > 0,
        .number = number};
    if (posting->debt == NULL)
        return;
    struct folio_line *debt = &entry->lines[entry->lines_count - 1];
    debt->has_moved = debt->moved = !posting->debt->has_tender;
    debt->has_tender = posting->debt->has_tender;
    debt->tender = posting->debt->tender;
}

static void post_money (struct folio_entry *entry, struct folio_line line)
{
    line.first_day = line.last_day = entry->day;
    line.quantity = 1;
    line.currency = line.currency.len > 0 ? line.currency : entry->currency;
    line.has_reversal = line.reversal;
    if (line.amount_minor != 0)
        entry->lines[entry->lines_count++] = line;
}

static bool continues (const struct folio_posting *old, const struct folio_posting *posting)
{
    if (folio_is_sum (&old->line))
        return old->line.kind == posting->line.kind && old->line.tax_rate == posting->line.tax_rate &&
               old->month == posting->month;
    return old->print == posting->print && old->month == posting->month && old->last_used_day == posting->last_used_day;
}

/* A line's VAT is what it adds to that of the booking's sum at its rate, which is how an invoice rounds. */
static void set_taxes (struct folio_entry *entry, const struct folio *before)
{
    meter_charge (entry->lines_count * (before->count + entry->lines_count));
    for (struct folio_line *line = entry->lines; line < entry->lines + entry->lines_count; line++) {
        int64_t sum = 0;
        for (size_t i = bytes_equal (before->bill.currency, line->currency) ? before->count : 0; i-- > 0;)
            sum += before->postings[i].line.tax_rate == line->tax_rate ? before->postings[i].line.amount_minor : 0;
        for (const struct folio_line *earlier = entry->lines; earlier < line; earlier++)
            if (earlier->tax_rate == line->tax_rate && bytes_equal (earlier->currency, line->currency))
                sum += earlier->amount_minor;
        line->has_tax_minor = true;
        line->tax_minor =
            price_tax_signed (sum + line->amount_minor, line->tax_rate) - price_tax_signed (sum, line->tax_rate);
    }
}

/* Reverses the lines that are gone, and posts the new ones. A sum changes by its difference. */
static void post_difference (struct folio_entry *entry, const struct folio *before, const struct folio *after)
{
    const struct folio_posting *was[FOLIO_LINES_MAX] = {NULL};
    meter_charge (before->count * after->count * POSTING_WORK);
    for (const struct folio_posting *old = before->postings; old < before->postings + before->count; old++) {
        size_t at = bytes_equal (before->bill.currency, after->bill.currency) ? 0 : after->count;
        while (at < after->count && (was[at] != NULL || !continues (old, &after->postings[at])))
            at++;
        if (at < after->count)
            was[at] = old;
        else
            post (entry, old, before->bill.currency, -old->line.amount_minor, true);
    }
    for (size_t i = 0; i < after->count; i++) {
        const struct invoice_line *line = &after->postings[i].line;
        int64_t amount = line->amount_minor - (was[i] != NULL ? was[i]->line.amount_minor : 0);
        bool reversal = (amount < 0) != (line->amount_minor < 0);
        if (was[i] == NULL || amount != 0)
            post (entry, reversal && was[i] != NULL ? was[i] : &after->postings[i], after->bill.currency, amount,
                reversal);
    }
    set_taxes (entry, before);
}

/* The folio lists each charge, also where the reservation has only their sum. */
static void reverse_charge (
    struct service_call *call, struct folio_entry *entry, const struct folio *before, const struct reserve_line *charge)
{
    struct offer_head head = offer_head_of (call, &charge->offer);
    uint64_t day =
        amount_min (zone_day (days_zone (call, &head.provider), (int64_t) (charge->posted_ms / 1000)), DAY_NUMBER_MAX);
    int64_t amount = (int64_t) (charge->unit_price_minor * charge->quantity);
    const struct folio_posting posting = {.sold = charge,
        .line = {.kind = INVOICE_LINE_KIND_CHARGE,
            .name = charge->name,
            .first_day = day,
            .last_day = day,
            .quantity = charge->quantity,
            .tax_rate = charge->tax_rate}};
    if (id_equal (&head.provider, &entry->provider))
        post (entry, &posting, entry->currency, -amount, true);
    set_taxes (entry, before);
}

static struct folio_values values_of (struct service_call *call, struct folio_booking booking, const struct bill *bill)
{
    const struct reservation *booked = booking.reservation;
    if (booking.order != NULL)
        return (struct folio_values){.has_order_state = true,
            .order_state = booking.order->state,
            .has_price_minor = true,
            .price_minor = bill->price_minor};
    struct folio_values values = {.has_stages = true,
        .stages = service_alloc (call, booked->items_count * sizeof *values.stages),
        .has_items = true,
        .items = service_alloc (call, booked->items_count * sizeof *values.items),
        .has_price_minor = true,
        .price_minor = bill->price_minor};
    uint32_t items = reserve_items_at (call, booked, &bill->provider), stages = 0;
    for (size_t i = 0; i < booked->items_count; i++) {
        enum reserve_stage stage = reserve_item_stage (booked, i);
        if (!reserve_has_item (items, i))
            continue;
        values.items[values.items_count++] = reserve_item_copy (booked->items, i);
        values.stages[values.stages_count++] = stage;
        stages |= UINT32_C (1) << stage;
    }
    values.stages_count = __builtin_popcount (stages) == 1 ? 1 : values.stages_count;
    return values;
}

static bool differ (struct service_call *call, const struct codec_type *type, const void *a, const void *b)
{
    return !bytes_equal (service_encode (call, type, a), service_encode (call, type, b));
}

/* Leaves only the values that differ. False if none does. */
static bool keep_differences (struct service_call *call, struct folio_values *a, struct folio_values *b)
{
    a->has_items = a->items_count != b->items_count;
    a->has_stages = a->stages_count != b->stages_count;
    for (size_t i = 0; !a->has_items && i < a->items_count; i++)
        a->has_items = differ (call, &reserve_item_type, &a->items[i], &b->items[i]);
    for (size_t i = 0; !a->has_stages && i < a->stages_count; i++)
        a->has_stages = a->stages[i] != b->stages[i];
    b->has_items = a->has_items;
    b->has_stages = a->has_stages;
    a->has_order_state = b->has_order_state = a->order_state != b->order_state;
    a->has_price_minor = b->has_price_minor = a->price_minor != b->price_minor;
    return a->has_items || a->has_stages || a->has_order_state || a->has_price_minor;
}

/* There is one opening entry for each provider. False after the last. */
static bool compose_opening (
    struct service_call *call, struct folio_booking booking, uint64_t number, struct folio_entry *entry)
{
    struct summary summary = summary_of (booking);
    struct folio_providers providers = {0};
    struct bills bills = {0};
    struct folio folio;
    folio_add_providers (call, &providers, booking);
    if (bills_exist (call, &summary.id) && !ids_is_shared (call, &summary.id))
        (void) bills_load (call, &summary.id, &bills);
    for (size_t i = 0; i < bills.bills_count; i++)
        folio_add_provider (&providers, &bills.bills[i].provider);
    if (number > providers.count)
        return false;
    folio_open_by_month (call, booking, &providers.ids[number - 1], &folio);
    *entry = begin_entry (call, &folio.bill, &summary);
    entry->number = number;
    entry->has_call = false;
    entry->has_opening = entry->opening = true;
    entry->after = values_of (call, booking, &folio.bill);
    post_difference (entry, &(struct folio){.postings = folio.postings}, &folio);
    struct bill *paid = bill_of (&bills, &entry->provider);
    if (paid == NULL)
        return true;
    bill_count (call, paid);
    post_money (entry, (struct folio_line){.kind = FOLIO_LINE_KIND_PAYMENT,
                           .name = BYTES_LITERAL ("Earlier payments"),
                           .amount_minor = -(int64_t) paid->paid_minor});
    post_money (entry, (struct folio_line){.kind = FOLIO_LINE_KIND_GOODWILL,
                           .name = BYTES_LITERAL ("Goodwill"),
                           .amount_minor = -(int64_t) amount_min (paid->given_minor, folio.bill.owed_minor)});
    return true;
}

/* ---- storing */

struct key journal_key (const struct id *booking, uint64_t number)
{
    struct key key = key_entity (TABLE_FOLIO, booking);
    key_u32 (&key, (uint32_t) number);
    return key;
}

static bool has_entries (struct service_call *call, const struct id *booking)
{
    struct key key = journal_key (booking, 1);
    return service_exists (call, &key);
}

struct key journal_day_key (const struct id *provider, uint64_t day)
{
    struct key key = key_entity (TABLE_FOLIO_DAY, provider);
    key_u32 (&key, (uint32_t) day);
    return key;
}

static struct key index_key (const struct id *booking, const struct folio_entry *entry, size_t line)
{
    struct key key = journal_day_key (&entry->provider, journal_day (entry, &entry->lines[line]));
    key_id (&key, booking);
    key_u32 (&key, (uint32_t) entry->number);
    return key;
}

static void store (struct service_call *call, const struct id *booking, const struct folio_entry *entry)
{
    struct key key = journal_key (booking, entry->number);
    service_store (call, &key, &folio_entry_type, entry);
    for (size_t i = 0; i < entry->lines_count; i++) {
        key = index_key (booking, entry, i);
        if (i == 0 || entry->lines[i].last_day != entry->lines[i - 1].last_day)
            service_mark (call, &key);
    }
}

/* Stores the opening entries of a booking that has none yet. Returns the number of its last entry. */
static uint64_t open_journal (struct service_call *call, struct folio_booking booking)
{
    struct id id = summary_of (booking).id;
    struct folio_entry opening;
    uint64_t last = 0;
    if (has_entries (call, &id))
        return service_last_number (call, key_entity (TABLE_FOLIO, &id));
    for (size_t mark = call->arena->used; compose_opening (call, booking, last + 1, &opening) && !call->damaged;
         call->arena->used = mark) {
        store (call, &id, &opening);

        last++;
    }
    return last;
}

static void append (struct service_call *call, struct folio_booking before, struct folio_entry *entry)
{
    struct id id = summary_of (before).id;
    entry->number = open_journal (call, before) + 1;
    if (!call->damaged)
        store (call, &id, entry);
}

void journal_begin (struct service_call *call, struct folio_booking booking)
{
    const struct reservation *booked = booking.reservation;
    bool is_undated = booking.order != NULL && booking.order->state != ORDER_STATE_PLACED;
    for (size_t i = 0; booking.order == NULL && booked->state == RESERVE_STATE_CONFIRMED && i < booked->items_count;
         i++)
        is_undated = is_undated || offer_head_of (call, &booked->items[i].offer).bucket_kind == BUCKET_KIND_POOL;
    if (is_undated && !call->is_trial)
        (void) open_journal (call, booking);
}

static void keep_contacts (struct service_call *call, const struct summary *before, const struct summary *after)
{
    struct key key = key_entity (TABLE_CONTACT_CHANGES, &after->id);
    struct contact_changes all = {0};
    (void) service_load (call, &key, &contact_changes_type, &all);
    all.changes = service_clone (call, all.changes, all.changes_count, 1, sizeof *all.changes);
    all.changes[all.changes_count] = (struct contact_change){after->version, before->contact, after->contact};
    if (all.changes_count == CONTACT_CHANGES_CHANGES_COUNT_MAX)
        all.changes++;
    else
        all.changes_count++;
    service_store (call, &key, &contact_changes_type, &all);
}

/* What a restaurant sells after midnight belongs to the evening before, as in its sales report. */
static uint64_t business_day (struct service_call *call, const struct id *id)
{
    struct key key = key_entity (TABLE_PROVIDER, id);
    struct provider provider = {0};
    (void) service_load (call, &key, &provider_type, &provider);
    return amount_min (hours_business_day (&provider, call->time_ms), DAY_NUMBER_MAX);
}

void journal_change (struct service_call *call, struct folio_booking before, struct folio_booking after)
{
    struct summary old = summary_of (before), change = summary_of (after);
    struct folio_providers providers = {0};
    folio_add_providers (call, &providers, before);
    folio_add_providers (call, &providers, after);
    size_t mark = call->arena->used;
    bool contact_changed = differ (call, &contact_type, &old.contact, &change.contact);
    change.at_ms = call->time_ms;
    if (change.updates != old.updates) /* it is no event of the history */
        change.actor = service_is_node (call) ? (struct id){0} : call->principal.id;
    struct key contacts = key_entity (TABLE_CONTACT_CHANGES, &change.id);
    /* Whoever removes the whole contact wants the earlier ones gone too. */
    if (contact_changed && !change.contact.has_name && !change.contact.has_email && !change.contact.has_telephone)
        service_remove (call, &contacts);
    else if (contact_changed)
        keep_contacts (call, &old, &change);
    for (size_t i = 0; i < providers.count; i++) {
        struct folio was, now;
        call->arena->used = mark;
        folio_open_by_month (call, before, &providers.ids[i], &was);
        folio_open_by_month (call, after, &providers.ids[i], &now);
        struct folio_entry entry = begin_entry (call, &now.bill, &change);
        entry.before = values_of (call, before, &was.bill);
        entry.after = values_of (call, after, &now.bill);
        entry.has_contact_changed = entry.contact_changed =
            contact_changed && (after.order != NULL || entry.after.items_count > 0);
        if (call->charge != NULL)
            reverse_charge (call, &entry, &was, call->charge);
        else
            post_difference (&entry, &was, &now);
        if (after.order != NULL && entry.lines_count > 0 && !entry.lines->moved && !entry.lines->has_tender)
            entry.day = business_day (call, &entry.provider);
        if (keep_differences (call, &entry.before, &entry.after) || entry.lines_count > 0 || entry.contact_changed)
            append (call, before, &entry);
    }
    if (!has_entries (call, &old.id)) /* they would follow from the changed record, and name this caller */
        (void) open_journal (call, before);
    call->arena->used = mark;
}

void journal_money (struct service_call *call, struct folio_booking booking, const struct bill *bill,
    const struct folio_line *lines, size_t count, const struct id *actor)
{
    size_t mark = call->arena->used;
    if (call->is_trial)
        return;
    struct summary change = {.version = summary_of (booking).version, .at_ms = call->time_ms};
    if (actor != NULL)
        change.actor = *actor;
    struct folio_entry entry = begin_entry (call, bill, &change);
    for (size_t i = 0; i < count; i++)
        post_money (&entry, lines[i]);
    if (entry.lines_count > 0)
        append (call, booking, &entry);
    call->arena->used = mark;
}

void journal_set_fee_tax_rate (
    struct service_call *call, struct folio_booking booking, const struct id *provider, uint64_t tax_rate)
{
    size_t mark = call->arena->used;
    struct summary change = {
        .version = summary_of (booking).version, .at_ms = call->time_ms, .actor = call->principal.id};
    struct folio was, now;
    (void) open_journal (call, booking);
    folio_open_by_month (call, booking, provider, &was);
    folio_set_fee_tax_rate (call, &was.bill.about, provider, tax_rate);
    folio_open_by_month (call, booking, provider, &now);
    struct folio_entry entry = begin_entry (call, &now.bill, &change);
    post_difference (&entry, &was, &now);
    if (entry.lines_count > 0)
        append (call, booking, &entry);
    call->arena->used = mark;
}

/* ---- reading */

bool journal_read (struct service_call *call, struct folio_booking booking, uint64_t number, struct folio_entry *entry)
{
    struct id id = summary_of (booking).id;
    struct key key = journal_key (&id, number);
    return service_load (call, &key, &folio_entry_type, entry) ||
           (!has_entries (call, &id) && compose_opening (call, booking, number, entry));
}

/* Invariant 2. An opening entry lacks the payments in other currencies, so money is counted only in one. */
static void recount_booking (struct service_call *call, struct recount *recount, const struct id *id)
{
    struct folio_booking booking;
    struct folio_entry entry;
    struct folio_providers providers = {0};
    uint64_t sum = 0, money = 0;
    bool has_one_currency = true;
    if (!has_entries (call, id) || ids_is_shared (call, id) || !folio_load (call, id, 0, &booking))
        return;
    size_t mark = call->arena->used;
    for (uint64_t number = 1; journal_read (call, booking, number, &entry); number++, call->arena->used = mark)
        for (size_t i = 0; i < entry.lines_count; i++) {
            struct key key = index_key (id, &entry, i);
            if (!service_exists (call, &key))
                recount_drift (recount, "a line of a folio is not listed under its day", id);
            *(entry.lines[i].kind <= FOLIO_LINE_KIND_GOODWILL ? &sum : &money) +=
                (uint64_t) entry.lines[i].amount_minor;
            has_one_currency = has_one_currency && (booking.order != NULL || bytes_equal (entry.lines[i].currency,
                                                                                 booking.reservation->currency));
        }
    folio_add_providers (call, &providers, booking);
    for (size_t i = providers.count; i-- > 0;) {
        struct bill bill;
        folio_bill (call, booking, &providers.ids[i], &bill);
        if (bill.owed_minor == MINOR_UNITS_MAX) /* an order from before cluster version 3 can cost more than it owes */
            return;
        sum -= bill.owed_minor;
    }
    struct bills bills;
    (void) bills_load (call, id, &bills);
    for (size_t i = 0; i < bills.bills_count; i++) {
        bill_count (call, &bills.bills[i]);
        money += bills.bills[i].paid_minor + bills.bills[i].written_off_minor;
        sum += amount_min (bills.bills[i].given_minor, bills.bills[i].owed_minor);
    }
    if (sum != 0 || (has_one_currency && money != 0))
        recount_drift (recount, "the lines of a folio differ from what is owed", id);
}

/* What leaves one booking enters another. */
static void recount_moves (struct service_call *call, struct recount *recount, const struct id *provider)
{
    const struct key prefix = key_entity (TABLE_FOLIO_DAY, provider);
    struct key at = prefix;
    uint64_t sum = 0;
    struct id about;
    for (size_t mark = call->arena->used;
         rows_next (call->state, prefix, &at) && key_read_id (key_of (&at), prefix.len + 4, &about);
         call->arena->used = mark) {
        const struct key key = journal_key (&about, bytes_get_u32 (at.b + at.len - 4));
        struct folio_entry entry;
        for (size_t i = service_load (call, &key, &folio_entry_type, &entry) ? entry.lines_count : 0; i-- > 0;)
            if (entry.lines[i].moved && journal_day (&entry, &entry.lines[i]) == bytes_get_u32 (at.b + prefix.len))
                sum += (uint64_t) entry.lines[i].amount_minor;
    }
    if (sum != 0 && !deleted_has (call->state, provider))
        recount_drift (recount, "money has left a booking without entering another", provider);
}

void journal_recount (struct service_call *call, struct recount *recount)
{
    recount_each (call, recount, TABLE_PROVIDER, recount_moves);
    recount_each (call, recount, TABLE_RESERVATION, recount_booking);
    recount_each (call, recount, TABLE_ORDER, recount_booking);
}
