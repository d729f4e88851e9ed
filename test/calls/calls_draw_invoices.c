/* Requests about invoices, which random values would seldom make valid. */
#include "node/services/billing/invoice/invoice.h"
#include "node/services/base/rows.h"
#include "test/calls/calls.h"

static void draw_create (struct calls_world *world, struct invoice_create_request *request)
{
    bool is_current = services_rules (&calls_shard_of (world, &request->about)->rows) >= RULES_4;
    request->has_expected_total_minor = false;
    request->has_separate &= is_current;
    request->has_buyer_reference &= is_current;
    request->has_buyer_country &= is_current;
    request->buyer_country = BYTES_LITERAL ("FR");
    request->has_language &= is_current;
    request->language = bytes_text (calls_chance (world, 50) ? "de-AT" : "es");
    request->has_exchange_millionths = is_current && calls_chance (world, 10);
    request->exchange_millionths = 1 + calls_below (world, 3000000);
    request->has_lines = is_current && calls_chance (world, 30);
    request->lines = calls_zero (&world->step_arena, sizeof *request->lines);
    request->lines[0] = 1 + calls_below (world, 2);
    request->lines_count = request->has_lines;
    request->also = calls_zero (&world->step_arena, sizeof *request->also);
    request->has_also = false;
    for (size_t i = is_current && !request->has_lines && calls_chance (world, 50) ? world->known_count : 0;
         i-- > 0 && !request->has_also;) {
        const struct calls_known *known = &world->known[i];
        request->also[0] = known->id;
        request->has_also = (known->table == TABLE_RESERVATION || known->table == TABLE_ORDER) &&
                            id_hash (&known->id) == id_hash (&request->about) &&
                            !id_equal (&known->id, &request->about) && calls_chance (world, 60);
    }
    request->also_count = request->has_also;
}

static void draw_settings (struct calls_world *world, struct invoice_settings *settings)
{
    settings->has_logo = false;
    settings->country = BYTES_LITERAL ("DE");
    settings->number_prefix = bytes_text (calls_chance (world, 70) ? "RE-{year}/" : "");
    settings->iban = BYTES_LITERAL ("DE89 3704 0044 0532 0130 00");
    settings->bic = BYTES_LITERAL ("COBADEFF");
    settings->tax_currency = BYTES_LITERAL ("EUR");
}

/* Replaces the two by those of a booking's newest invoice, if there is one. */
static void draw_open (struct calls_world *world, struct id *provider, uint64_t *number, struct calls_subject *subject)
{
    for (size_t i = world->known_count; i-- > 0;) {
        const struct id *id = &world->known[i].id;
        struct calls_shard *shard = calls_shard_of (world, id);
        struct key prefix = key_entity (TABLE_INVOICE_OF, id), at = prefix;
        key_after_prefix (&at);
        if (!rows_previous (&shard->rows, &prefix, &at) || calls_chance (world, 30) ||
            !key_read_id (key_of (&at), prefix.len, provider))
            continue;
        subject->provider = *provider;
        *number = bytes_get_u64 (at.b + at.len - 8);
        return;
    }
}

void calls_draw_invoices (
    struct calls_world *world, const struct method *method, void *request, struct calls_subject *subject)
{
    struct invoice_pay_request *pay = request;
    struct invoice_send_request *send = request;
    struct invoice_credit_request *credit = request;
    if (strncmp (method->name, "invoice.", 8) != 0 || calls_chance (world, 10))
        return;
    if (method->request == &invoice_create_request_type)
        draw_create (world, request);
    else if (method->number == METHOD_NUMBER_INVOICE_SET_SETTINGS)
        draw_settings (world, request);
    else if (method->number == METHOD_NUMBER_INVOICE_PAY)
        draw_open (world, &pay->provider, &pay->number, subject);
    else if (method->number == METHOD_NUMBER_INVOICE_SEND)
        draw_open (world, &send->provider, &send->number, subject);
    else if (method->number == METHOD_NUMBER_INVOICE_CREDIT)
        draw_open (world, &credit->provider, &credit->number, subject);
}
