/* Invariant 5 of calls.h, for searches: the caller can reserve what was found, at its total. */
#include "schemas/generated/avail.h"
#include "test/calls/calls.h"

static void *decode_reply (struct calls_world *world, const struct calls_call *call)
{
    void *value = calls_zero (&world->step_arena, call->method->reply->size);
    enum status status =
        codec_decode (call->method->reply, call->reply.body, CODEC_STRICT, &world->step_arena, value, NULL);
    maitre_assert (status == STATUS_OK);
    return value;
}

/* One of the reply's options; NULL when it has none. */
static struct avail_option *choose_option (struct calls_world *world, const struct calls_call *call)
{
    if (call->method->number == METHOD_NUMBER_AVAIL_SEARCH) {
        struct avail_search_reply *found = decode_reply (world, call);
        return found->results_count > 0 ? &found->results[calls_below (world, found->results_count)].option : NULL;
    }
    if (call->method->number != METHOD_NUMBER_AVAIL_FIND_TABLE)
        return NULL;
    struct avail_find_table_reply *found = decode_reply (world, call);
    if (found->has_table)
        return &found->table;
    return found->times_count > 0 ? &found->times[calls_below (world, found->times_count)] : NULL;
}

/* Limits on an account as a whole are not an offer's rules, and staff search on behalf of any customer. */
static bool is_excused (struct calls_world *world, const struct calls_call *create, const struct id *offer_id)
{
    const struct calls_person *caller = create->caller;
    const struct offer *offer = calls_load (world, TABLE_OFFER, offer_id);
    bool for_others = calls_is_operator (caller) || caller->principal.kind == PRINCIPAL_KIND_API_KEY ||
                      (caller->principal.roles & ROLE_STAFF) != 0 ||
                      calls_role_at (world, &offer->provider, caller) != 0;
    return calls_name_in (create->reply.reason, "NO_TOKEN NO_ROLE HOLD_LIMIT") ||
           (for_others && calls_name_in (create->reply.reason, "USER_LIMIT"));
}

void calls_book_found (struct calls_world *world, const struct calls_call *search)
{
    struct avail_option *option = search->reply.status == STATUS_OK ? choose_option (world, search) : NULL;
    /* A search for a move counts that booking's own table as free. */
    if (option == NULL || (search->method->number == METHOD_NUMBER_AVAIL_FIND_TABLE &&
                              ((const struct avail_find_table_request *) search->request)->has_reservation))
        return;
    struct reserve_create_request *request = calls_zero (&world->step_arena, sizeof *request);
    *request = (struct reserve_create_request){.reservation = calls_new_id (world, id_hash (&option->item.offer)),
        .mode = option->mode,
        .items = &option->item,
        .items_count = 1};
    struct calls_call create = {
        .method = method_by_number (METHOD_NUMBER_RESERVE_CREATE), .caller = search->caller, .request = request};
    calls_send (world, &create);
    if (create.reply.status != STATUS_OK) {
        if (!is_excused (world, &create, &option->item.offer))
            calls_fail ("what a search found cannot be reserved", &option->item.offer);
        return;
    }
    const struct reserve_reply *booked = decode_reply (world, &create);
    if (booked->total_minor != option->total_minor)
        calls_fail ("a reservation costs another total than the search said", &request->reservation);
}
