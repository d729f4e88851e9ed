/* Stored invoices and credit notes: their keys, numbers, dates and sums. */
#include "node/services/billing/invoice/invoice.h"

#include "node/services/billing/numbering.h"
#include "node/services/inventory/stock/price.h"
#include "schemas/runtime/assert.h"
#include "schemas/zone/zone.h"

#define REF_BYTES (ID_SIZE + 8)
#define LEAP_DAYS_BEFORE_1970 477

static_assert (INVOICE_ENCODED_MAX <= STATE_VALUE_BYTES_MAX, "an invoice is a value of the state");
static_assert (INVOICE_TAXES_COUNT_MAX >= INVOICE_LINES_COUNT_MAX, "each line may have its own rate");

struct key invoice_key (enum table table, const struct invoice_ref *ref)
{
    struct key key = key_entity (table, &ref->provider);
    key_u64 (&key, ref->number);
    return key;
}

struct key invoice_index_key (const struct id *subject, const struct invoice_ref *ref)
{
    struct key key = key_pair (TABLE_INVOICE_OF, subject, &ref->provider);
    key_u64 (&key, ref->number);
    return key;
}

struct key invoice_due_key (const struct invoice_ref *ref, const struct id *about)
{
    struct key key = invoice_key (TABLE_INVOICE_UNPAID, ref);
    key_id (&key, about);
    return key;
}

bool invoice_load (struct service_call *call, const struct invoice_ref *ref, struct invoice *invoice)
{
    struct key key = invoice_key (TABLE_INVOICE, ref);
    struct bytes credited;
    if (!service_load (call, &key, &invoice_type, invoice))
        return false;
    key = invoice_key (TABLE_INVOICE_CREDITED, ref);
    if (!state_get (call->state, key_of (&key), &credited))
        return true;
    invoice->has_credited_by = credited.len == 8;
    if (invoice->has_credited_by)
        invoice->credited_by = bytes_get_u64 (credited.data);
    else
        service_damage (call);
    return invoice->has_credited_by;
}

/* Keys of documents and of their index both end with a provider and a number. */
static bool take_ref (void *argument, struct bytes key, struct bytes value)
{
    struct invoice_ref *ref = argument;
    (void) value;
    if (key.len > REF_BYTES && key_read_id (key, key.len - REF_BYTES, &ref->provider))
        ref->number = bytes_get_u64 (key.data + key.len - 8);
    return false;
}

uint64_t invoice_last_number (struct service_call *call, const struct id *provider)
{
    struct invoice_ref last = {.number = 0};
    struct key from = key_entity (TABLE_INVOICE, provider), to = from;
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), true, take_ref, &last);
    return last.number;
}

bool invoice_next_of (struct service_call *call, const struct id *subject, struct invoice_ref *ref)
{
    struct invoice_ref next = {.number = 0};
    struct key from = invoice_index_key (subject, ref), to = key_entity (TABLE_INVOICE_OF, subject);
    key_bytes (&from, BYTES_LITERAL ("\0"));
    key_after_prefix (&to);
    state_scan (call->state, key_of (&from), key_of (&to), false, take_ref, &next);
    if (next.number > 0)
        *ref = next;
    return next.number > 0;
}

/* A change of time zone may set the provider's calendar back, but not the dates of its invoices. */
void invoice_date (struct service_call *call, struct invoice *invoice)
{
    size_t mark = call->arena->used;
    struct key key = key_entity (TABLE_PROVIDER, &invoice->provider);
    struct invoice_ref last = {invoice->provider, invoice_last_number (call, &invoice->provider)};
    struct provider provider = {0};
    struct invoice previous = {0};
    if (!service_load (call, &key, &provider_type, &provider) ||
        (last.number > 0 && !invoice_load (call, &last, &previous))) {
        service_damage (call);
        return;
    }
    uint64_t today = zone_day (provider.has_zone ? &provider.zone : NULL, (int64_t) (call->time_ms / 1000));
    today = today < DAY_NUMBER_MAX ? today : DAY_NUMBER_MAX;
    invoice->issued_ms = call->time_ms;
    invoice->day = today > previous.day ? today : previous.day;
    call->arena->used = mark;
}

struct invoice_settings invoice_settings_load (struct service_call *call, const struct id *provider)
{
    struct key key = key_entity (TABLE_INVOICE_SETTINGS, provider);
    struct invoice_settings settings = {.provider = *provider};
    (void) service_load (call, &key, &invoice_settings_type, &settings);
    return settings;
}

static size_t put_digits (uint8_t *out, uint64_t number, size_t digits_min)
{
    size_t len = 1;
    for (uint64_t rest = number / 10; rest > 0 || len < digits_min; rest /= 10)
        len++;
    for (size_t i = len; i-- > 0; number /= 10)
        out[i] = (uint8_t) ('0' + number % 10);
    return len;
}

static uint64_t year_of (uint64_t day)
{
    uint64_t year = 1970 + day / 366;
    while (365 * (year - 1969) + year / 4 - year / 100 + year / 400 - LEAP_DAYS_BEFORE_1970 <= day)
        year++;
    return year;
}

static struct bytes make_label (
    struct service_call *call, const struct invoice *invoice, struct bytes prefix, size_t digits)
{
    const struct bytes year = BYTES_LITERAL ("{year}");
    uint8_t *text = service_alloc (call, INVOICE_LABEL_LEN_MAX);
    size_t len = 0;
    for (size_t at = 0; at < prefix.len;) {
        if (prefix.len - at >= year.len && bytes_equal (bytes_of (prefix.data + at, year.len), year)) {
            len += put_digits (text + len, year_of (invoice->day), 1);
            at += year.len;
        } else {
            text[len++] = prefix.data[at++];
        }
    }
    return bytes_of (text, len + put_digits (text + len, invoice->number, digits));
}

struct bytes invoice_label (struct service_call *call, const struct invoice *invoice)
{
    return invoice->has_label ? invoice->label : make_label (call, invoice, (struct bytes){0}, 1);
}

size_t invoice_subjects (const struct invoice *invoice, const struct id *subjects[INVOICE_SUBJECTS_MAX])
{
    size_t count = 0;
    subjects[count++] = &invoice->about;
    if (!invoice->has_bookings || !id_is_zero (&invoice->customer))
        subjects[count++] = &invoice->customer;
    if (invoice->has_whole)
        subjects[count++] = &invoice->whole;
    for (size_t i = 1; i < invoice_bookings_count (invoice); i++) {
        subjects[count++] = &invoice->bookings[i].about;
        if (invoice->bookings[i].has_whole)
            subjects[count++] = &invoice->bookings[i].whole;
    }
    return count;
}

void invoice_issue (struct service_call *call, struct invoice *invoice)
{
    struct invoice_ref ref = {
        invoice->provider, numbering_next_number (call, invoice_last_number (call, &invoice->provider))};
    const struct invoice_settings settings = invoice_settings_load (call, &invoice->provider);
    const struct id *subjects[INVOICE_SUBJECTS_MAX];
    struct key key = invoice_key (TABLE_INVOICE, &ref);
    maitre_assert (!invoice->has_credited_by);
    invoice->has_number = invoice->has_label = true;
    invoice->number = ref.number;
    invoice->payer_id = amount_min (invoice->payer_id, ref.number); /* a new payer has a higher one until now */
    for (size_t i = 0; i < invoice->bookings_count; i++)
        invoice->bookings[i].payer_id = amount_min (invoice->bookings[i].payer_id, ref.number);
    invoice->label = make_label (call, invoice, settings.number_prefix, settings.number_digits);
    service_store (call, &key, &invoice_type, invoice);
    for (size_t i = invoice_subjects (invoice, subjects); i-- > 0;) {
        key = invoice_index_key (subjects[i], &ref);
        service_mark (call, &key);
    }
}

void invoice_narrow (struct invoice *invoice, const struct id *about)
{
    for (size_t i = 0; invoice->has_bookings && i < invoice->bookings_count; i++) {
        size_t count = amount_min (invoice->bookings[i].line_count, invoice->lines_count);
        if (id_equal (&invoice->bookings[i].about, about)) {
            invoice->lines_count = count;
            break;
        }
        invoice->lines += count;
        invoice->lines_count -= count;
    }
    invoice->total_minor = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        invoice->total_minor += invoice->lines[i].amount_minor;
}

bool invoice_load_part (struct service_call *call, const struct bill *bill, uint64_t number, struct invoice *invoice)
{
    if (!invoice_load (call, &(struct invoice_ref){bill->provider, number}, invoice))
        return false;
    invoice_narrow (invoice, &bill->about);
    return true;
}

size_t invoice_sold_lines (const struct invoice *part, const struct invoice_covered *covered)
{
    size_t count = part->lines_count;
    for (int64_t total_minor = part->total_minor; count > 1 && total_minor < (int64_t) covered->total_minor;)
        total_minor -= part->lines[--count].amount_minor;
    return count;
}

void invoice_show_mails (struct service_call *call, struct invoice *invoice)
{
    struct key key = key_entity (TABLE_INVOICE_MAIL, &invoice->about);
    struct invoice_mails all;
    if (!service_load (call, &key, &invoice_mails_type, &all))
        return;
    invoice->mailed_to = service_alloc (call, all.mails_count * sizeof *invoice->mailed_to);
    for (size_t i = 0; i < all.mails_count; i++)
        if (all.mails[i].number == invoice->number && id_equal (&all.mails[i].provider, &invoice->provider))
            invoice->mailed_to[invoice->mailed_to_count++] = all.mails[i].email;
    invoice->has_mailed_to = invoice->mailed_to_count > 0;
}

static struct invoice_tax *subtotal_of (struct invoice *invoice, uint64_t tax_rate)
{
    size_t at = 0;
    while (at < invoice->taxes_count && invoice->taxes[at].tax_rate < tax_rate)
        at++;
    struct invoice_tax *subtotal = &invoice->taxes[at];
    if (at == invoice->taxes_count || subtotal->tax_rate != tax_rate) {
        memmove (subtotal + 1, subtotal, (invoice->taxes_count++ - at) * sizeof *subtotal);
        *subtotal = (struct invoice_tax){.tax_rate = tax_rate};
    }
    return subtotal;
}

void invoice_add_up (struct service_call *call, struct invoice *invoice)
{
    invoice->taxes = service_alloc (call, (invoice->lines_count + 1) * sizeof *invoice->taxes);
    invoice->taxes_count = 0;
    invoice->net_minor = invoice->tax_minor = invoice->total_minor = 0;
    for (size_t i = 0; i < invoice->lines_count; i++)
        subtotal_of (invoice, invoice->lines[i].tax_rate)->amount_minor += invoice->lines[i].amount_minor;
    for (size_t i = 0; i < invoice->taxes_count; i++) {
        struct invoice_tax *subtotal = &invoice->taxes[i];
        subtotal->tax_minor = price_tax_signed (subtotal->amount_minor, subtotal->tax_rate);
        subtotal->net_minor = subtotal->amount_minor - subtotal->tax_minor;
        invoice->net_minor += subtotal->net_minor;
        invoice->tax_minor += subtotal->tax_minor;
        invoice->total_minor += subtotal->amount_minor;
    }
}

void invoice_set_paid (struct invoice *invoice)
{
    invoice->due_minor = amount_min (invoice->due_minor, (uint64_t) invoice->total_minor);
    uint64_t paid_minor = (uint64_t) invoice->total_minor - invoice->due_minor;
    invoice->refunding_minor = amount_min (invoice->refunding_minor, MINOR_UNITS_MAX - paid_minor);
    invoice->has_refunding_minor = invoice->refunding_minor > 0;
    invoice->has_paid_minor = invoice->has_due_minor = true;
    invoice->paid_minor = paid_minor + invoice->refunding_minor;
}

bool invoice_convert_tax (struct invoice *invoice)
{
    static const int64_t units[] = {1, 10, 100, 1000};
    if (!invoice->has_exchange_millionths)
        return true;
    signed_wide product = (signed_wide) invoice->tax_minor * invoice->exchange_millionths *
                          units[offer_decimals (invoice->tax_currency)],
                divisor = (signed_wide) 1000000 * units[invoice->decimals],
                size = ((product < 0 ? -product : product) + divisor / 2) / divisor;
    invoice->has_converted_tax_minor = size <= MINOR_UNITS_MAX;
    invoice->converted_tax_minor = invoice->has_converted_tax_minor ? (int64_t) (product < 0 ? -size : size) : 0;
    return invoice->has_converted_tax_minor;
}

struct invoice invoice_reverse (
    struct service_call *call, const struct invoice *invoice, uint64_t unpaid_minor, struct bytes note)
{
    maitre_assert (invoice->kind == INVOICE_KIND_INVOICE && !invoice->has_credited_by);
    struct invoice credit = *invoice;
    credit.kind = INVOICE_KIND_CREDIT_NOTE;

    credit.has_credits = credit.has_credits_label = credit.has_credits_day = true;
    credit.credits_label = invoice_label (call, invoice);
    credit.credits_day = invoice->day;
    credit.converted_tax_minor = -invoice->converted_tax_minor;
    credit.credits = invoice->number;
    credit.has_credits_unpaid_minor = call->rules >= RULES_5;
    credit.credits_unpaid_minor = unpaid_minor;
    credit.has_paid_minor = credit.has_due_minor = credit.has_refunding_minor = credit.has_due_day = false;
    credit.has_note = note.len > 0;
    credit.note = note;
    credit.lines = service_alloc (call, invoice->lines_count * sizeof *credit.lines);
    for (size_t i = 0; i < invoice->lines_count; i++) {
        credit.lines[i] = invoice->lines[i];
        credit.lines[i].amount_minor = -invoice->lines[i].amount_minor;
    }
    invoice_add_up (call, &credit);
    invoice_date (call, &credit);
    invoice_issue (call, &credit);

    struct key key = invoice_key (TABLE_INVOICE_CREDITED, &(struct invoice_ref){invoice->provider, invoice->number});
    uint8_t number[8];
    bytes_put_u64 (number, credit.number);
    state_put (call->state, key_of (&key), bytes_of (number, sizeof number));
    return credit;
}
