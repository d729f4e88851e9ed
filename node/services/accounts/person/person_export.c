/* auth.Export: table by table, each through the index of the person. It returns what is stored about them, so its rows
 * keep their stored-only fields, except for the counters of corrections. */
#include "node/services/accounts/person/person.h"

#include "node/services/accounts/auth/auth.h"
#include "node/services/accounts/contact/contact.h"
#include "node/services/accounts/contact/contact_index.h"
#include "node/services/accounts/contact/contact_metadata.h"
#include "node/services/accounts/group/group.h"
#include "node/services/accounts/signup/signup.h"
#include "node/services/base/rights.h"
#include "node/services/billing/billing.h"
#include "node/services/billing/invoice/invoice.h"
#include "node/services/messaging/message/message.h"
#include "schemas/generated/person.h"
#include "schemas/runtime/assert.h"

#define STAGE_INVOICES (EXPORT_WHAT_MONEY + 1) /* they have a list of their own, which older clients ignore */

struct export
{
    struct id person;
    struct service_page page;
    struct person_place place;
    struct export_reply reply;
    struct group_customer groups[EXPORT_REPLY_GROUPS_COUNT_MAX];
    size_t scanned; /* messages of one page */
};

static_assert (EXPORT_REPLY_ROWS_COUNT_MAX <= EXPORT_REPLY_INVOICES_COUNT_MAX, "a page may have only invoices");
static_assert (EXPORT_REPLY_ROWS_COUNT_MAX <= EXPORT_REPLY_GROUPS_COUNT_MAX, "or only groups");

/* A membership and its groups come together, so a page can be over its limit by one. */
static bool has_room (struct export *export, size_t bytes)
{
    size_t count = export->reply.rows_count + export->reply.invoices_count + export->reply.groups_count;
    return count < EXPORT_REPLY_ROWS_COUNT_MAX && count < export->page.limit &&
           service_page_room (&export->page, count, bytes);
}

/* Takes the row that was read since `before`, if the page has room for it. */
static bool take (struct service_call *call, struct export *export, uint64_t what, size_t before)
{
    size_t count = export->reply.rows_count;
    if (!has_room (export, call->arena->used - before))
        return false;
    export->reply.rows[count].what = what;
    export->reply.rows_count++;
    return true;
}

static struct export_row *next_row (struct export *export)
{
    struct export_row *row = &export->reply.rows[export->reply.rows_count];
    *row = (struct export_row){0};
    return row;
}

/* ---- one row of each table; the visitor is told where it was by export->place */

static bool read_account (struct service_call *call, struct export *export)
{
    struct key id_key = key_entity (TABLE_USER_ID, &export->person);
    size_t before = call->arena->used;
    struct bytes login;
    struct user_record user;
    struct export_row *row = next_row (export);
    if (!state_get (call->state, key_of (&id_key), &login) || !auth_load_user (call, service_copy (call, login), &user))
        return true;
    struct saved_bookings saved = auth_load_saved (call, &user.user);
    struct id *saved_ids = service_alloc (call, saved.bookings_count * sizeof *saved_ids);
    for (size_t i = 0; i < saved.bookings_count; i++)
        saved_ids[i] = saved.bookings[i].booking;
    row->has_account = true;
    row->account = (struct export_account){.login = user.login,
        .roles = user.roles,
        .created_ms = user.created_ms,
        .has_display_name = user.has_display_name,
        .display_name = user.display_name,
        .has_profile = user.has_profile,
        .profile = user.profile,
        .has_login_email = user.has_login_email,
        .login_email = user.login_email,
        .has_confirmed_email = user.has_confirmed_email,
        .confirmed_email = user.confirmed_email,
        .has_reset_email = user.mail_reset.override_email.len > 0,
        .reset_email = user.mail_reset.override_email,
        .has_identity = user.has_identity,
        .identity = user.identity,
        .has_saved_bookings = saved.bookings_count > 0,
        .saved_bookings = saved_ids,
        .saved_bookings_count = saved.bookings_count,
        .sessions = auth_load_sessions (call, &user.user).sessions_count};
    return take (call, export, EXPORT_WHAT_ACCOUNT, before);
}

static enum service_row moved (struct export *export, const struct id *id, bool taken)
{
    if (!taken)
        return SERVICE_ROW_FULL;
    export->place.started = true;
    export->place.after = *id;
    return SERVICE_ROW_TAKEN;
}

/* Messages and invoices have stages of their own. */
static void add_indexed (struct service_call *call, struct export_row *row)
{
    struct privacy_export_reply data = {.has_reservation = row->has_reservation,
        .reservation = row->reservation,
        .has_order = row->has_order,
        .order = row->order};
    contact_index_export (call, &data, CONTACT_INDEX_NO_MESSAGES);
    row->has_contact_changes = data.has_contact_changes;
    row->contact_changes = data.contact_changes;
    row->has_guest_lists = data.has_guest_lists;
    row->guest_lists = data.guest_lists;
    row->guest_lists_count = data.guest_lists_count;
    row->has_desk_notes = data.has_desk_notes;
    row->desk_notes = data.desk_notes;
    row->desk_notes_count = data.desk_notes_count;
}

static enum service_row reservation_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    struct key key = key_entity (TABLE_RESERVATION, id);
    size_t before = call->arena->used;
    struct export_row *row = next_row (export);
    row->has_reservation = service_load (call, &key, &reservation_type, &row->reservation);
    if (row->has_reservation) {
        struct reservation *reservation = &row->reservation;
        reservation->has_updates = reservation->has_readdressed_ms = reservation->has_contact_ms = false;
        contact_show_reservation (reservation);
        add_indexed (call, row);
        reservation->has_metadata =
            contact_metadata_load (call, id, &export->person, &reservation->metadata, &reservation->metadata_count);
    }
    return moved (export, id, row->has_reservation && take (call, export, EXPORT_WHAT_RESERVATION, before));
}

static enum service_row order_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    struct key key = key_entity (TABLE_ORDER, id);
    size_t before = call->arena->used;
    struct export_row *row = next_row (export);
    uint64_t what = export->place.stage == EXPORT_WHAT_DELIVERY ? EXPORT_WHAT_DELIVERY : EXPORT_WHAT_ORDER;
    row->has_order = service_load (call, &key, &order_type, &row->order);
    if (row->has_order && what == EXPORT_WHAT_ORDER) {
        row->order.has_updates = row->order.has_readdressed_ms = false;
        contact_show_order (&row->order);
        add_indexed (call, row);
        row->order.has_metadata =
            contact_metadata_load (call, id, &export->person, &row->order.metadata, &row->order.metadata_count);
    }
    if (what == EXPORT_WHAT_DELIVERY) { /* the address and the notes are the customer's data, not the courier's */
        row->order.has_address = row->order.has_postcode = row->order.has_note = row->order.has_contact = false;
        row->order.has_readdressed_ms = false;
        for (size_t i = 0; i < row->order.history_count; i++) {
            struct order_history *step = &row->order.history[i];
            step->has_note = step->has_note && id_equal (&step->actor, &export->person);
        }
    }
    return moved (export, id, row->has_order && take (call, export, what, before));
}

static enum service_row member_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    size_t before = call->arena->used;
    struct export_row *row = next_row (export);
    row->has_membership = rights_load_member (call, id, &export->person, &row->membership);
    struct export_reply *reply = &export->reply;
    struct group_customer customer = group_load (call, id, &export->person);
    bool is_member = row->has_membership, is_listed = customer.groups_count > 0;
    if ((is_listed && !has_room (export, GROUP_CUSTOMER_ENCODED_MAX)) ||
        (is_member && !take (call, export, EXPORT_WHAT_MEMBERSHIP, before)))
        return SERVICE_ROW_FULL;
    if (is_listed) {
        reply->has_groups = true;
        reply->groups = export->groups;
        reply->groups[reply->groups_count++] = customer;
    }
    (void) moved (export, id, true);
    return is_member || is_listed ? SERVICE_ROW_TAKEN : SERVICE_ROW_SKIPPED;
}

static enum service_row talk_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    struct key key = key_pair (TABLE_TALKER, id, &export->person);
    size_t before = call->arena->used;
    struct export_row *row = next_row (export);
    row->has_conversation = true;
    row->conversation = *id;
    row->has_talker = service_load (call, &key, &talker_type, &row->talker);
    struct conversation conversation = {0};
    key = key_entity (TABLE_CONVERSATION, id);
    row->has_title = call->rules >= RULES_6 && service_load (call, &key, &conversation_type, &conversation) &&
                     conversation.has_title && id_equal (&conversation.started_by, &export->person);
    row->title = conversation.title;
    return moved (export, id, row->has_talker && take (call, export, EXPORT_WHAT_CONVERSATION, before));
}

/* What they wrote there, and all that was written on their booking, as contact_index.c has it.
 * A page may end within a conversation. */
static enum service_row message_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    struct key key = key_entity (TABLE_CONVERSATION, id);
    struct conversation conversation;
    if (!service_load (call, &key, &conversation_type, &conversation)) {
        service_damage (call);
        return SERVICE_ROW_FULL;
    }
    const bool reads_all = conversation.has_booking &&
                           (!conversation.has_provider || !service_is_local (call, &conversation.booking)) &&
                           id_equal (&conversation.started_by, &export->person);
    uint64_t number = export->place.number > conversation.first ? export->place.number : conversation.first;
    for (; number <= conversation.last; number++) {
        size_t before = call->arena->used;
        struct export_row *row = next_row (export);
        key = message_key (id, number);
        export->place.number = number;
        if (++export->scanned > SERVICE_PAGE_SCANNED_MAX || !service_load (call, &key, &message_type, &row->message))
            return SERVICE_ROW_FULL;
        if (!reads_all && !id_equal (&row->message.from, &export->person)) {
            call->arena->used = before;
            continue;
        }
        row->has_conversation = row->has_message = true;
        row->conversation = *id;
        if (!take (call, export, EXPORT_WHAT_MESSAGE, before))
            return SERVICE_ROW_FULL;
    }
    export->place.number = 0;
    return moved (export, id, true);
}

static enum service_row payment_row (struct service_call *call, void *argument, const struct id *id)
{
    struct export *export = argument;
    size_t before = call->arena->used;
    struct export_row *row = next_row (export);
    row->has_payment = payment_load (call, id, &row->payment) && payment_is_of_person (&row->payment, &export->person);
    if (!row->has_payment) { /* they have only entered it at the desk */
        call->arena->used = before;
        (void) moved (export, id, true);
        return SERVICE_ROW_SKIPPED;
    }
    return moved (export, id, take (call, export, EXPORT_WHAT_PAYMENT, before));
}

struct entries {
    struct service_call *call;
    struct export *export;
    bool full;
};

/* A row of the ledger: the page's place has what its key has behind the person. */
static bool money_visit (void *argument, struct bytes key, struct bytes value)
{
    struct entries *entries = argument;
    struct export *export = entries->export;
    struct export_row *row = next_row (export);
    size_t before = entries->call->arena->used, len = key.len - 1 - ID_SIZE;
    if (len > ID_SIZE || !service_read_value (entries->call, value, &ledger_entry_type, &row->money))
        return false;
    if (!ledger_is_personal (row->money.kind)) {
        entries->call->arena->used = before;
        return true;
    }
    row->has_money = true;
    entries->full = !take (entries->call, export, EXPORT_WHAT_MONEY, before);
    if (entries->full)
        return false;
    export->place.started = true;
    export->place.number = len;
    memcpy (export->place.after.b, key.data + 1 + ID_SIZE, len);
    return true;
}

static bool read_money (struct service_call *call, struct export *export)
{
    struct entries entries = {call, export, false};
    struct key from = key_entity (TABLE_LEDGER, &export->person), to = from;
    key_after_prefix (&to);
    if (export->place.started) {
        key_bytes (&from, bytes_of (export->place.after.b, export->place.number < ID_SIZE ? export->place.number : 0));
        key_bytes (&from, BYTES_LITERAL ("\0"));
    }
    state_scan (call->state, key_of (&from), key_of (&to), false, money_visit, &entries);
    return !entries.full;
}

static bool read_invoices (struct service_call *call, struct export *export)
{
    struct export_reply *reply = &export->reply;
    struct invoice_ref ref = {export->place.after, export->place.number};
    reply->invoices = service_alloc (call, (EXPORT_REPLY_INVOICES_COUNT_MAX + 1) * sizeof *reply->invoices);
    while (invoice_next_of (call, &export->person, &ref)) {
        size_t before = call->arena->used;
        struct invoice *invoice = &reply->invoices[reply->invoices_count];
        if (!invoice_load (call, &ref, invoice)) {
            service_damage (call);
            return false;
        }
        if (!id_equal (&invoice->customer, &export->person))
            return true; /* the id is that of a booking */
        invoice_show_mails (call, invoice);
        if (!has_room (export, call->arena->used - before))
            return false;
        reply->has_invoices = true;
        reply->invoices_count++;
        export->place.after = ref.provider;
        export->place.number = ref.number;
    }
    return true;
}

/* ---- the whole */

static const struct {
    service_row_visit *visit;
    enum table table;
    bool mine; /* an index that begins with the person */
} stages[] = {
    [EXPORT_WHAT_RESERVATION] = {reservation_row, TABLE_CUSTOMER_RESERVATION, true},
    [EXPORT_WHAT_ORDER] = {order_row, TABLE_CUSTOMER_ORDER, true},
    [EXPORT_WHAT_DELIVERY] = {order_row, TABLE_COURIER_ORDER, true},
    [EXPORT_WHAT_MEMBERSHIP] = {member_row, TABLE_PROVIDER, false},
    [EXPORT_WHAT_CONVERSATION] = {talk_row, TABLE_PERSON_CONVERSATION, true},
    [EXPORT_WHAT_MESSAGE] = {message_row, TABLE_PERSON_CONVERSATION, true},
    [EXPORT_WHAT_PAYMENT] = {payment_row, TABLE_PAYMENT_OF, true},
};

/* False when the page is full: export->place is where the next one begins. */
static bool read_stage (struct service_call *call, struct export *export)
{
    uint8_t stage = export->place.stage;
    if (stage == EXPORT_WHAT_ACCOUNT)
        return read_account (call, export);
    if (stage == EXPORT_WHAT_MONEY)
        return read_money (call, export);
    if (stage == STAGE_INVOICES)
        return read_invoices (call, export);
    /* Administrators do not learn what somebody wrote, or to whom. */
    if (stages[stage].table == TABLE_PERSON_CONVERSATION && !id_equal (&export->person, &call->principal.id))
        return true;
    struct key prefix =
        stages[stage].mine ? key_entity (stages[stage].table, &export->person) : key_table (stages[stage].table);
    struct service_page page = export->page;
    struct id after = export->place.after;
    page.limit = PAGE_SIZE_MAX; /* the rows count their own */
    page.cursor = export->place.started ? id_bytes (&after) : (struct bytes){0};
    return service_list (call, &page, &prefix, false, stages[stage].visit, export).len == 0;
}

static bool may_export (struct service_call *call, const struct id *person)
{
    if (id_equal (person, &call->principal.id) || (call->principal.roles & ROLE_ADMIN) != 0)
        return true;
    service_refuse_field (call, STATUS_PERMISSION_DENIED, "NOT_YOURS",
        "only the person himself and administrators read all that is kept about him; leave the person out", "person");
    return false;
}

/* The system shard has nothing else about a person. */
static void export_application (struct service_call *call, const struct id *person)
{
    struct application application;
    bool found = signup_load_application (call, person, &application);
    struct export_reply reply = {.has_applications = found, .applications = &application, .applications_count = found};
    if (!call->damaged)
        service_reply_ok (call, &export_reply_type, &reply);
}

void person_export_read (struct service_call *call)
{
    const struct export_request *request = call->request;
    struct export export = {.person = request->has_person ? request->person : call->principal.id};
    if (!may_export (call, &export.person) || !service_page_open (call, &export.page))
        return;
    if (call->config->shard == 0) {
        export_application (call, &export.person);
        return;
    }
    if (!person_place_read (export.page.cursor, &export.place) || export.place.stage > STAGE_INVOICES) {
        service_refuse_field (call, STATUS_INVALID_ARGUMENT, "INVALID_PAGE_TOKEN",
            "the page token is not one that this list gave; start again without it", "page_token");
        return;
    }
    if (export.place.stage == 0)
        export.place.stage = EXPORT_WHAT_ACCOUNT;
    export.reply.rows = service_alloc (call, (EXPORT_REPLY_ROWS_COUNT_MAX + 1) * sizeof *export.reply.rows);
    while (read_stage (call, &export) && export.place.stage <= STAGE_INVOICES) {
        export.place = (struct person_place){.stage = (uint8_t) (export.place.stage + 1)};
        if (export.place.stage > STAGE_INVOICES)
            break;
    }
    if (call->damaged)
        return;
    if (export.place.stage <= STAGE_INVOICES) {
        export.reply.has_page_token = true;
        export.reply.page_token = service_page_token (call, &export.page, person_place_write (call, &export.place));
    }
    service_reply_with_stored_fields (call, &export_reply_type, &export.reply);
}
