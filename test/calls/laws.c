/* What stories and experiments share: calls, amounts and verdicts. */
#include "test/calls/laws.h"

#include <inttypes.h>
#include <stdio.h>

#include "node/services/rules.h"
#include "schemas/generated/folio.h"

uint64_t laws_due_minor;
const char *laws_refusal;
static uint64_t checks[LAW_END];

void laws_expect (enum law law, const char *what, int64_t low, int64_t amount, int64_t high)
{
    char text[200], name[8];
    checks[law]++;
    if (low <= amount && amount <= high)
        return;
    (void) snprintf (name, sizeof name, "L%d", (int) law);
    (void) snprintf (text, sizeof text, "%s: %s is %" PRId64 ", not %" PRId64, law == LAW_MODEL ? "model" : name, what,
        amount, amount < low ? low : high);
    calls_fail (text, NULL);
}

void laws_expect_equal (enum law law, const char *what, int64_t amount, int64_t expected)
{
    laws_expect (law, what, expected, amount, expected);
}

void laws_print (void)
{
    printf ("amounts compared: with the model %" PRIu64, checks[LAW_MODEL]);
    for (int law = LAW_2; law < LAW_END; law++)
        printf (", L%d %" PRIu64, law, checks[law]);
    putchar ('\n');
}

/* ---- calls */

void *laws_call (struct calls_world *world, const struct calls_person *caller, uint32_t method, void *request)
{
    struct calls_call call = {.method = method_by_number (method), .caller = caller, .request = request};
    if (world->savepoints == 0)
        calls_send_quoted (world, &call);
    else
        calls_send (world, &call);
    laws_refusal = call.reply.reason;
    if (call.reply.status != STATUS_OK) {
        struct refusal refusal;
        bool reads = codec_decode (&refusal_type, call.reply.body, CODEC_STRICT, &world->step_arena, &refusal, NULL) ==
                     STATUS_OK;
        laws_due_minor = reads ? refusal.due_minor : 0;
        return NULL;
    }
    if (call.method->class == METHOD_WRITE)
        calls_settle (world);
    void *reply = calls_zero (&world->step_arena, call.method->reply->size);
    enum status status =
        codec_decode (call.method->reply, call.reply.body, CODEC_STRICT, &world->step_arena, reply, NULL);
    maitre_assert (status == STATUS_OK);
    return reply;
}

void *laws_must (struct calls_world *world, const struct calls_person *caller, uint32_t method, void *request)
{
    void *reply = laws_call (world, caller, method, request);
    if (reply == NULL)
        calls_fail ("a call that a law of money needs is refused", NULL);
    return reply;
}

const struct reservation *laws_get (struct calls_world *world, const struct id *id)
{
    struct reserve_get_reply *reply =
        laws_must (world, &calls_node, METHOD_NUMBER_RESERVE_GET, &(struct reserve_get_request){.reservation = *id});
    return &reply->reservation;
}

struct bill laws_bill (struct calls_world *world, const struct id *id)
{
    struct pay_bill_request request = {.about = *id, .has_joint = true, .joint = true};
    return ((struct pay_bill_reply *) laws_must (world, &calls_node, METHOD_NUMBER_PAY_BILL, &request))->bill;
}

static void trace (const struct laws_booking *booking)
{
    if (calls_position.trace)
        calls_report_record (&reservation_type, calls_load (booking->world, TABLE_RESERVATION, &booking->id));
}

int64_t laws_owed (const struct laws_booking *booking)
{
    trace (booking);
    return (int64_t) laws_bill (booking->world, &booking->id).owed_minor;
}

bool laws_move (const struct laws_booking *booking, const struct calls_person *caller, struct laws_items items)
{
    struct reserve_move_request request = {.reservation = booking->id, .items = items.list, .items_count = items.count};
    trace (booking);
    return laws_call (booking->world, caller, METHOD_NUMBER_RESERVE_MOVE, &request) != NULL;
}

bool laws_cancel (const struct laws_booking *booking, const struct calls_person *caller)
{
    struct reserve_cancel_request request = {.reservation = booking->id};
    trace (booking);
    return laws_call (booking->world, caller, METHOD_NUMBER_RESERVE_CANCEL, &request) != NULL;
}

/* ---- sums */

void laws_sums_add (struct laws_sums *sums, uint64_t tax_rate, int64_t amount_minor)
{
    size_t at = 0;
    while (at < sums->count && sums->tax_rates[at] != tax_rate)
        at++;
    maitre_assert (at < LAWS_RATES_MAX);
    sums->count += at == sums->count;
    sums->tax_rates[at] = tax_rate;
    sums->amounts_minor[at] += amount_minor;
}

void laws_sums_add_folio (
    struct calls_world *world, struct laws_sums *sums, const struct id *id, const struct id *provider, int sign)
{
    struct pay_folio_request request = {.about = *id};
    do {
        const struct pay_folio_reply *page = laws_must (world, &calls_node, METHOD_NUMBER_PAY_FOLIO, &request);
        for (size_t i = 0; i < page->entries_count; i++) {
            const struct folio_entry *entry = &page->entries[i];
            for (size_t k = 0; k < entry->lines_count && id_equal (&entry->provider, provider); k++)
                if (entry->lines[k].kind < FOLIO_LINE_KIND_GOODWILL)
                    laws_sums_add (sums, entry->lines[k].tax_rate, sign * entry->lines[k].amount_minor);
        }
        request.has_page_token = page->has_page_token;
        request.page_token = page->page_token;
    } while (request.has_page_token);
}

void laws_expect_zero (enum law law, const char *what, const struct laws_sums *sums)
{
    for (size_t i = 0; i < sums->count; i++)
        laws_expect_equal (law, what, sums->amounts_minor[i], 0);
}

/* ---- a step */

/* False unless it is a whole, confirmed booking of somebody who works for no provider. */
static bool open_booking (struct calls_world *world, const struct id *id, struct laws_booking *booking)
{
    const struct reservation *stored = calls_load (world, TABLE_RESERVATION, id);
    *booking = (struct laws_booking){.world = world, .desk = &world->people[0], .id = *id};
    if (stored == NULL || stored->stage != RESERVE_STAGE_CONFIRMED || stored->has_whole || stored->has_stages)
        return false;
    for (const struct calls_person *person = world->people; person < world->people + CALLS_PEOPLE; person++)
        if (id_equal (&person->principal.id, &stored->customer) && calls_is_only_customer (world, person))
            booking->guest = person;
    if (booking->guest == NULL)
        return false;
    booking->shown = laws_get (world, id);
    booking->items = laws_items_of (booking->shown);
    booking->owed_minor = laws_owed (booking);
    return !booking->shown->has_stages && booking->shown->stage == RESERVE_STAGE_CONFIRMED &&
           booking->owed_minor < (int64_t) MINOR_UNITS_MAX;
}

static bool open_any_booking (struct calls_world *world, struct laws_booking *booking)
{
    for (size_t i = calls_below (world, world->known_count); i < world->known_count; i++)
        if (world->known[i].table == TABLE_RESERVATION && open_booking (world, &world->known[i].id, booking))
            return true;
    return false;
}

void laws_step (struct calls_world *world)
{
    static laws_experiment *const experiments[] = {laws_try_detour, laws_try_detour, laws_try_reduction, laws_try_extra,
        laws_try_new_prices, laws_try_no_show, laws_try_mistakes, laws_try_invoice, laws_try_past_report};
    struct laws_booking booking;
    for (size_t i = 0; i <= CALLS_SHARDS; i++)
        if (services_rules (&world->shards[i].rows) < RULES_4 ||
            services_rules (&world->shards[i].rows) != services_rules (&world->shards[0].rows))
            return; /* news waits until its shard has been upgraded */
    world->reliable = true;
    calls_settle (world);
    struct id id = laws_story_step (world);
    if ((calls_chance (world, 50) && open_booking (world, &id, &booking)) || open_any_booking (world, &booking)) {
        struct calls_savepoint saved = calls_save (world);
        experiments[calls_below (world, CALLS_COUNT (experiments))](&booking);
        calls_roll_back (world, saved);
    }
    laws_account_step (world);
    world->reliable = false;
}
