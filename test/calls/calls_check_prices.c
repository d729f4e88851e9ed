/* Invariant 9 of calls.h: the priced lines of reservations, and who changes prices. */
#include "node/services/rules.h"
#include "schemas/generated/days.h"
#include "test/calls/calls.h"

uint64_t calls_discount_minor (const struct reservation *reservation)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < reservation->lines_count; i++)
        sum += reservation->lines[i].discount_minor;
    return sum;
}

static struct bytes encoded (struct calls_world *world, const struct reserve_line *line)
{
    uint8_t out[RESERVE_LINE_ENCODED_MAX];
    size_t len = 0;
    enum status status = codec_encode (&reserve_line_type, line, out, sizeof out, &len);
    maitre_assert (status == STATUS_OK);
    return bytes_of (arena_copy (&world->entry_arena, out, len), len);
}

static bool same_lines (
    struct calls_world *world, const struct reserve_line *a, const struct reserve_line *b, size_t count)
{
    for (size_t i = 0; i < count; i++)
        if (!bytes_equal (encoded (world, &a[i]), encoded (world, &b[i])))
            return false;
    return true;
}

/* ---- sums */

static void check_line (const struct reservation *booking, const struct reserve_line *line)
{
    int64_t product = (int64_t) (line->unit_price_minor * line->count * line->quantity), balance = 0;
    bool discount = line->kind == RESERVE_LINE_KIND_DISCOUNT;
    if (line->amount_minor != (discount                 ? -product
                                  : line->has_voided_ms ? 0
                                                        : product) ||
        (int64_t) line->discount_minor > (discount ? 0 : line->amount_minor))
        calls_fail (
            "a line's amount does not follow from its price, or its discount exceeds it", &booking->reservation);
    for (size_t i = 0; i < booking->lines_count; i++) {
        const struct reserve_line *other = &booking->lines[i];
        if (other->tax_rate == line->tax_rate && id_equal (&other->offer, &line->offer))
            balance +=
                other->kind == RESERVE_LINE_KIND_DISCOUNT ? other->amount_minor : (int64_t) other->discount_minor;
    }
    if (balance != 0 || (discount && !booking->has_promotion))
        calls_fail ("the discount lines differ from the lines' shares of them", &booking->reservation);
    if (line->has_item &&
        (line->item >= booking->items_count || !id_equal (&booking->items[line->item].offer, &line->offer)))
        calls_fail ("a line names another item than its own", &booking->reservation);
}

static void check_units (const struct reservation *booking, size_t index)
{
    const struct reserve_item *item = &booking->items[index];
    uint64_t count = item->has_count ? item->count : 1, units = 0;
    for (size_t i = 0; i < booking->lines_count; i++) {
        const struct reserve_line *line = &booking->lines[i];
        if (line->kind != RESERVE_LINE_KIND_ITEM || line->item != index)
            continue;
        if (line->first < item->first || line->first + line->count > item->first + count ||
            !bytes_equal (line->code, item->rate_plan))
            calls_fail ("a line has other dates or another rate plan than its item", &booking->reservation);
        units += line->count * line->quantity;
    }
    if (units != count * (item->has_quantity ? item->quantity : 1))
        calls_fail ("the lines of an item do not cover its units", &booking->reservation);
}

static void check_sums (const struct reservation *booking)
{
    uint64_t total = 0;
    for (size_t i = 0; i < booking->lines_count; i++) {
        check_line (booking, &booking->lines[i]);
        total += (uint64_t) booking->lines[i].amount_minor;
    }
    for (size_t i = 0; i < booking->items_count; i++)
        check_units (booking, i);
    for (size_t i = 0; i < booking->parts_count; i++)
        total += booking->parts[i].total_minor;
    if (total != booking->total_minor)
        calls_fail ("the lines of a reservation do not add up to its total", &booking->reservation);
}

static void check_part (const struct reservation *booking, const struct reservation_part *part)
{
    uint64_t total = 0;
    for (size_t i = 0; i < part->lines_count; i++)
        total += (uint64_t) part->lines[i].amount_minor;
    if (part->has_lines && total != part->total_minor)
        calls_fail ("the lines of a part do not add up to its total", &booking->reservation);
}

/* ---- mandatory extras, where the offer is still as it was when the booking was made */

/* The units of the offer in a bucket; of all offers if it is NULL. */
static uint64_t units_in (const struct reservation *booking, const struct id *offer, uint64_t bucket)
{
    uint64_t units = 0;
    for (size_t i = 0; i < booking->items_count; i++) {
        const struct reserve_item *item = &booking->items[i];
        if ((offer == NULL || id_equal (&item->offer, offer)) && bucket >= item->first &&
            bucket - item->first < (item->has_count ? item->count : 1))
            units += item->has_quantity ? item->quantity : 1;
    }
    return units;
}

static uint64_t extras_in (
    const struct reservation *booking, const struct id *offer, struct bytes code, uint64_t bucket)
{
    uint64_t quantity = 0;
    for (size_t i = 0; i < booking->lines_count; i++) {
        const struct reserve_line *line = &booking->lines[i];
        if (line->kind == RESERVE_LINE_KIND_EXTRA && id_equal (&line->offer, offer) && bytes_equal (line->code, code) &&
            bucket >= line->first && bucket - line->first < line->count)
            quantity += line->quantity;
    }
    return quantity;
}

static void check_mandatory (
    const struct reservation *booking, const struct reserve_item *item, const struct extra *extra)
{
    const struct id *offer = &item->offer;
    uint64_t first = item->first, charged = extras_in (booking, offer, extra->code, first);
    uint64_t units = units_in (booking, offer, first), earlier = units_in (booking, offer, first - 1);
    if (extra->per == EXTRA_BASIS_NIGHT && charged != units)
        calls_fail ("a mandatory extra is not charged once for each unit and night", &booking->reservation);
    if (extra->per != EXTRA_BASIS_STAY)
        return;
    if (charged > (units > earlier ? units - earlier : 0))
        calls_fail ("a stay pays twice for a mandatory extra", &booking->reservation);
    for (size_t i = 0; (booking->version > 1 || booking->has_whole) && i < booking->items_count; i++)
        if (booking->items[i].first + booking->items[i].count < first)
            return; /* it may go on after nights that were given up */
    if (charged + units_in (booking, NULL, first - 1) < units)
        calls_fail ("a stay does not pay for a mandatory extra", &booking->reservation);
}

static void check_extras (struct calls_world *world, const struct reservation *booking)
{
    for (size_t i = 0; i < booking->items_count; i++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &booking->items[i].offer);
        for (size_t k = 0; offer->updated_ms < booking->created_ms && k < offer->extras_count; k++)
            if (offer->extras[k].mandatory)
                check_mandatory (booking, &booking->items[i], &offer->extras[k]);
    }
}

/* ---- prices by date */

static void check_day_prices (struct calls_world *world, const struct offer *offer)
{
    int64_t single = offer->occupancy.base_adults > 1 ? (int64_t) offer->occupancy.single_reduction_minor : 0;
    for (uint64_t number = offer->set_days.first_day / OFFER_DAYS_PAGE_DAYS_COUNT_MAX;
         offer->has_set_days && single > 0 && number <= offer->set_days.last_day / OFFER_DAYS_PAGE_DAYS_COUNT_MAX;
         number++) {
        struct key key = key_entity (TABLE_OFFER_DAYS, &offer->offer);
        key_u32 (&key, (uint32_t) number);
        const struct offer_days_page *page =
            calls_decode (world, &offer_days_page_type, calls_row (calls_shard_of (world, &offer->offer), key));
        for (size_t i = 0; page != NULL && i < page->days_count; i++)
            if (page->days[i].has_price_minor && (int64_t) page->days[i].price_minor < single &&
                page->days[i].day >= offer->updated_ms / CALLS_DAY_MS)
                calls_fail ("a coming day has a negative price for one adult", &offer->offer);
    }
}

/* ---- changes */

static bool is_desk (struct calls_world *world, const struct calls_person *caller, const struct id *offer_id)
{
    const struct offer *offer = calls_load (world, TABLE_OFFER, offer_id);
    const struct provider *provider = calls_load (world, TABLE_PROVIDER, &offer->provider);
    uint64_t role = calls_role_at (world, &offer->provider, caller);
    return calls_is_operator (caller) || role == MEMBER_ROLE_OWNER || role == MEMBER_ROLE_STAFF ||
           (!provider->has_members && id_equal (&provider->owner, &caller->principal.id));
}

/* The units of an offer at an agreed price. */
static uint64_t agreed_units (const struct reservation *booking, const struct id *offer)
{
    uint64_t count = 0;
    for (size_t i = 0; booking != NULL && i < booking->lines_count; i++) {
        const struct reserve_line *line = &booking->lines[i];
        if (line->kind == RESERVE_LINE_KIND_ITEM && line->agreed && id_equal (&line->offer, offer))
            count += line->count * line->quantity;
    }
    return count;
}

/* What the offer's items and extras cost before that bucket. */
static uint64_t amount_before (const struct reservation *booking, const struct id *offer, uint64_t end)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < booking->lines_count; i++) {
        const struct reserve_line *line = &booking->lines[i];
        if (line->has_item && id_equal (&line->offer, offer) && line->first < end && line->rule.rate == 0)
            sum += line->unit_price_minor * line->quantity *
                   (end - line->first < line->count ? end - line->first : line->count);
    }
    return sum;
}

/* A day is allowed for the provider's time zone. */
static void check_past (struct calls_world *world, const struct calls_call *call, const struct reservation *before,
    const struct reservation *after)
{
    for (size_t i = 0; i < before->items_count; i++) {
        const struct offer *offer = calls_load (world, TABLE_OFFER, &before->items[i].offer);
        uint64_t now = offer->bucket_kind == BUCKET_KIND_NIGHT  ? world->now_ms / CALLS_DAY_MS - 1
                       : offer->bucket_kind == BUCKET_KIND_HOUR ? world->now_ms / 3600000 - 1
                                                                : 0;
        if (!offer->policy.sell_past && offer->updated_ms < before->created_ms &&
            amount_before (after, &offer->offer, now) < amount_before (before, &offer->offer, now) &&
            !is_desk (world, call->caller, &offer->offer))
            calls_fail ("somebody else than its provider made the past cheaper", &after->reservation);
    }
}

/* A change of VAT changes the net price, and with it a city tax that is a percentage. */
static uint64_t without_percentages (const struct reservation *booking)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < booking->lines_count; i++)
        sum += booking->lines[i].rule.rate > 0 ? (uint64_t) booking->lines[i].amount_minor : 0;
    return booking->total_minor - sum;
}

static bool has_tax_changes (struct calls_world *world, const struct reservation *booking)
{
    for (size_t i = 0; i < booking->items_count; i++)
        if (((const struct offer *) calls_load (world, TABLE_OFFER, &booking->items[i].offer))->has_tax_changes)
            return true;
    return false;
}

/* The units at an agreed price in the requests for other dates of this booking. */
static uint64_t agreed_in_requests (struct calls_world *world, const struct id *booking, const struct id *offer)
{
    uint64_t units = 0;
    for (size_t i = 0; i < world->known_count; i++) {
        const struct calls_known *known = &world->known[i];
        if (calls_row (calls_shard_of (world, booking), key_pair (TABLE_CHANGE_REQUEST, booking, &known->id)).data !=
            NULL)
            units += agreed_units (calls_load (world, TABLE_RESERVATION, &known->id), offer);
    }
    return units;
}

/* A provider that has withdrawn returns at its agreed price. */
static uint64_t agreed_before_withdrawal (const struct reservation *before, const struct id *offer)
{
    uint64_t units = 0;
    for (size_t i = 0; before != NULL && i < before->withdrawn_count; i++) {
        const struct reserve_item *item = &before->withdrawn[i];
        if (item->has_agreed_price_minor && id_equal (&item->offer, offer))
            units += (item->has_count ? item->count : 1) * (item->has_quantity ? item->quantity : 1);
    }
    return units;
}

static void check_change (struct calls_world *world, const struct calls_call *call, const struct reservation *before,
    const struct reservation *after)
{
    const struct id *id = &after->reservation;
    const char *name = call != NULL ? call->method->name : "";
    bool waited = before != NULL && before->stage == RESERVE_STAGE_WAITING;
    bool charges = calls_name_in (name, "reserve.PostCharge reserve.VoidCharge reserve.WaiveFee catalog.UndoChanges");
    for (size_t i = 0; i < after->lines_count; i++)
        charges = charges || (after->lines[i].tip && calls_name_in (name, "pay.Create pay.Reverse pay.Cancel"));
    for (size_t i = 0; call != NULL && !after->has_whole && !waited && i < after->lines_count; i++) {
        const struct reserve_line *line = &after->lines[i];
        bool posted =
            charges && line->kind == RESERVE_LINE_KIND_CHARGE &&
            (before == NULL || i >= before->lines_count || line->has_voided_ms != before->lines[i].has_voided_ms);
        if (after->has_replaces && line->has_item &&
            (after->has_stages ? after->stages[line->item] : after->stage) == RESERVE_STAGE_REQUESTED)
            continue; /* the booking's agreed price, which the provider has yet to approve */
        if ((posted || agreed_units (after, &line->offer) > agreed_units (before, &line->offer)) &&
            (posted || agreed_units (after, &line->offer) > agreed_units (before, &line->offer) +
                                                                agreed_before_withdrawal (before, &line->offer) +
                                                                agreed_in_requests (world, id, &line->offer)) &&
            !is_desk (world, call->caller, &line->offer))
            calls_fail ("somebody else than its provider agreed a price or changed a charge", id);
    }
    if (before != NULL && before->state == RESERVE_STATE_CONFIRMED && calls_name_in (name, "reserve.Move"))
        check_past (world, call, before, after);
    if (before != NULL && !waited && has_tax_changes (world, after) &&
        (calls_name_in (name, "catalog.ChangeTax") ||
            (before->state == RESERVE_STATE_CANCELLED && after->state != before->state))) {
        if (without_percentages (after) != without_percentages (before) ||
            (after->state == before->state && after->fee_minor != before->fee_minor))
            calls_fail ("a change of VAT has changed a price or a fee", id);
        return;
    }
    if (before == NULL || !before->has_lines || waited || charges || before->items_count != after->items_count ||
        after->has_whole ||
        calls_name_in (name, "reserve.Decide reserve.Move reserve.Confirm calendar.Sync series.Change"))
        return;
    /* Seating a party early, undoing that, and a new time zone change the times of its lines and nothing else. */
    bool retimed =
        calls_name_in (name, "catalog.PutProvider catalog.PatchProvider") ||
        (calls_name_in (name, "reserve.CheckIn reserve.Undo") && (before->has_seated_early || after->has_seated_early));
    struct reserve_line expected[RESERVATION_LINES_COUNT_MAX];
    for (size_t i = 0; i < before->lines_count; i++) {
        expected[i] = before->lines[i];
        if (retimed && i < after->lines_count && expected[i].kind != RESERVE_LINE_KIND_CHARGE)
            expected[i].first = after->lines[i].first;
    }
    if (before->lines_count != after->lines_count || !same_lines (world, expected, after->lines, after->lines_count))
        calls_fail ("the lines of a reservation changed without a move or a charge", id);
}

static void check_promotion (
    struct calls_world *world, const struct calls_call *call, const struct calls_change *change)
{
    const struct promotion *before = calls_decode (world, &promotion_type, change->before),
                           *after = calls_decode (world, &promotion_type, change->after);
    if (after != NULL && after->has_max_uses && after->uses > after->max_uses)
        calls_fail ("a promotion code is used more often than it may be", &after->provider);
    if (before != NULL && after != NULL && before->version == after->version)
        return;
    const struct id *provider = after != NULL ? &after->provider : before != NULL ? &before->provider : NULL;
    if (call == NULL ||
        (!calls_is_operator (call->caller) && calls_role_at (world, provider, call->caller) != MEMBER_ROLE_OWNER))
        calls_fail ("somebody else than the owner changed a promotion code", provider);
}

void calls_check_prices (struct calls_shard *shard, const struct calls_call *call, const struct calls_change *change)
{
    struct calls_world *world = shard->world;
    if (change->key.data[0] == TABLE_PROMOTION)
        check_promotion (world, call, change);
    if (change->key.data[0] == TABLE_OFFER && change->after.data != NULL)
        check_day_prices (world, calls_decode (world, &offer_type, change->after));
    if (change->key.data[0] != TABLE_RESERVATION || change->after.data == NULL)
        return;
    const struct reservation *after = calls_decode (world, &reservation_type, change->after);
    for (size_t i = 0; i < after->parts_count; i++)
        check_part (after, &after->parts[i]);
    if (after->has_lines) {
        check_sums (after);
        check_extras (world, after);
    }
    check_change (world, call, calls_decode (world, &reservation_type, change->before), after);
}

void calls_check_quoted_lines (struct calls_world *world, const struct calls_call *call, const struct id *id,
    const struct reserve_quote_reply *quoted)
{
    struct reserve_get_request request = {.reservation = *id};
    struct calls_call get = {
        .method = method_by_number (METHOD_NUMBER_RESERVE_GET), .caller = call->caller, .request = &request};
    calls_send (world, &get);
    if (get.reply.status != STATUS_OK)
        calls_fail ("a customer cannot read what they have just reserved", id);
    const struct reserve_get_reply *reply = calls_decode (world, &reserve_get_reply_type, get.reply.body);
    if (reply->reservation.lines_count != quoted->lines_count ||
        !same_lines (world, reply->reservation.lines, quoted->lines, quoted->lines_count))
        calls_fail ("a reservation has other lines than its quote", id);
}
