/* The rate plans, occupancy and extras of an offer: finding them, and checking them when the offer is stored. */
#include "node/services/pricing/pricing_work.h"

#include "node/services/inventory/stock/days.h"
#include "schemas/formats/money.h"
#include "schemas/zone/zone.h"

const struct rate_plan *pricing_find_plan (const struct offer *offer, struct bytes code)
{
    for (size_t i = 0; i < offer->rate_plans_count; i++)
        if (bytes_equal (offer->rate_plans[i].code, code))
            return &offer->rate_plans[i];
    return NULL;
}

const struct extra *pricing_find_extra (const struct offer *offer, struct bytes code)
{
    for (size_t i = 0; i < offer->extras_count; i++)
        if (bytes_equal (offer->extras[i].code, code))
            return &offer->extras[i];
    return NULL;
}

uint64_t pricing_tax_rate_on (const struct offer *offer, struct bytes extra, uint64_t day, uint64_t usual)
{
    meter_charge (offer->tax_changes_count);
    for (size_t i = offer->tax_changes_count; i-- > 0;)
        if (offer->tax_changes[i].first_day <= day && bytes_equal (offer->tax_changes[i].extra, extra))
            return offer->tax_changes[i].tax_rate;
    return usual;
}

bool pricing_is_code (struct bytes text)
{
    for (size_t i = 0; i < text.len; i++) {
        uint8_t c = text.data[i];
        if (!(c >= 'a' && c <= 'z') && !(c >= 'A' && c <= 'Z') && !(c >= '0' && c <= '9') && c != '-' && c != '_')
            return false;
    }
    return true;
}

static bool refuse (struct service_call *call, const char *reason, const char *message, const char *field)
{
    service_refuse_field (call, STATUS_INVALID_ARGUMENT, reason, message, field);
    return false;
}

static bool check_extras (struct service_call *call, const struct offer *offer)
{
    for (size_t i = 0; i < offer->extras_count; i++) {
        const struct extra *extra = &offer->extras[i];
        if (!pricing_is_code (extra->code) || pricing_find_extra (offer, extra->code) != extra)
            return refuse (call, "BAD_EXTRA",
                "each extra needs its own code, made of letters, digits, - and _; correct the codes", "extras");
        if (extra->has_rule && (!extra->city_tax || !pricing_is_nightly (extra->per) ||
                                   (extra->rule.rate > 0 && extra->per != EXTRA_BASIS_NIGHT)))
            return refuse (call, "BAD_EXTRA",
                "only a nightly city tax has a rule, and a percentage is charged for each room and night; correct the "
                "extra",
                "extras");
    }
    return true;
}

static bool check_includes (struct service_call *call, const struct offer *offer, const struct rate_plan *plan)
{
    for (size_t i = 0; i < plan->includes_count; i++) {
        const struct extra *extra = pricing_find_extra (offer, plan->includes[i]);
        bool twice = false;
        for (size_t k = 0; k < i; k++)
            twice = twice || bytes_equal (plan->includes[k], plan->includes[i]);
        if (extra == NULL || !pricing_is_nightly (extra->per) || twice)
            return refuse (call, "BAD_RATE_PLAN",
                "a rate plan can include only extras of its offer that are charged by the night, each once; correct "
                "the plan or add the extra",
                "rate_plans");
        if (extra->has_rule)
            return refuse (call, "BAD_RATE_PLAN",
                "a city tax with a percentage or a limit of nights is charged beside the price; take it out of the "
                "plan",
                "rate_plans");
    }
    return true;
}

static bool check_plans (struct service_call *call, const struct offer *offer)
{
    for (size_t i = 0; i < offer->rate_plans_count; i++) {
        const struct rate_plan *plan = &offer->rate_plans[i];
        if (!pricing_is_code (plan->code) || pricing_find_plan (offer, plan->code) != plan)
            return refuse (call, "BAD_RATE_PLAN",
                "each rate plan needs its own code, made of letters, digits, - and _; correct the codes", "rate_plans");
        if (!check_includes (call, offer, plan))
            return false;
    }
    return true;
}

static bool check_occupancy (struct service_call *call, const struct occupancy *occupancy)
{
    for (size_t i = 1; i < occupancy->children_count; i++)
        if (occupancy->children[i].max_age <= occupancy->children[i - 1].max_age)
            return refuse (call, "BAD_OCCUPANCY", "the children's age bands must ascend; correct their order",
                "occupancy.children");
    return true;
}

/* The field whose reduction takes more than this price for one adult, who pays least; NULL when there is none. */
static const char *find_excess (const struct offer *offer, uint64_t price_minor)
{
    int64_t single = offer->occupancy.base_adults > 1 ? (int64_t) offer->occupancy.single_reduction_minor : 0;
    if ((int64_t) price_minor < single)
        return "occupancy.single_reduction_minor";
    for (size_t i = 0; i < offer->rate_plans_count; i++) {
        const struct rate_plan *plan = &offer->rate_plans[i];
        if (pricing_plan_minor (plan, price_minor) + (int64_t) plan->adult_minor < single)
            return "rate_plans";
    }
    return NULL;
}

/* Days that are over in every time zone do not count, so that last year's sale does not forbid a new rate plan. */
static uint64_t lowest_by_date (struct service_call *call, const struct offer *present, uint64_t lowest)
{
    size_t mark = call->arena->used;
    struct days_reader *reader = days_reader_new (call, present);
    uint64_t today = call->time_ms / 1000 / ZONE_DAY_S;
    for (uint64_t day = present->set_days.first_day; reader != NULL && day <= present->set_days.last_day; day++) {
        struct offer_day values = days_get (day + 1 >= today ? reader : NULL, day);
        if (values.has_price_minor && values.price_minor < lowest)
            lowest = values.price_minor;
    }
    call->arena->used = mark;
    return lowest;
}

static bool check_lowest (struct service_call *call, const struct offer *present, const struct offer *offer)
{
    char currency[4] = "", money[MONEY_TEXT_SIZE];
    uint64_t usual = offer->price_minor;
    if (find_excess (offer, 0) == NULL)
        return true;
    for (size_t i = 0; i < offer->prices_count; i++)
        usual = offer->prices[i].price_minor < usual ? offer->prices[i].price_minor : usual;
    uint64_t lowest = present != NULL ? lowest_by_date (call, present, usual) : usual;
    const char *field = find_excess (offer, lowest);
    if (field == NULL)
        return true;
    memcpy (currency, offer->currency.data, sizeof currency - 1);
    return refuse (call, "NEGATIVE_PRICE",
        service_text (call, "a rate plan or the reduction for single use would make the offer's lowest price",
            lowest < usual ? " by date, " : ", ", money_show (lowest, currency, money),
            ", negative; lower the reduction, or raise that price", NULL, NULL),
        field);
}

bool pricing_offer_check_day (struct service_call *call, const struct offer *offer, uint64_t price_minor)
{
    return find_excess (offer, price_minor) == NULL ||
           refuse (call, "NEGATIVE_PRICE",
               "a rate plan or the reduction for single use would make this price negative; give a higher price, or "
               "lower the reduction first",
               "price_minor");
}

/* Reservations of an offer without pricing store no lines, so that booking reads only its head. They get their name and
 * VAT rate from the offer, which therefore keeps the first ones. From the first change on, reservations store lines. */
static void keep_label (const struct offer *present, struct offer *offer)
{
    if (present == NULL)
        return;
    if (present->has_original) {
        offer->has_original = true;
        offer->original = present->original;
    } else if (!bytes_equal (present->name, offer->name) || present->tax_rate != offer->tax_rate) {
        offer->has_original = true;
        offer->original = (struct offer_label){.name = present->name, .tax_rate = present->tax_rate};
    }
}

/* A program from before that mark sends the list without it. */
static void keep_city_taxes (struct service_call *call, const struct offer *present, struct offer *offer)
{
    offer->extras = service_clone (call, offer->extras, offer->extras_count, 0, sizeof *offer->extras);
    for (size_t i = 0; present != NULL && i < offer->extras_count; i++) {
        const struct extra *old = pricing_find_extra (present, offer->extras[i].code);
        if (!offer->extras[i].has_city_tax && old != NULL && old->city_tax) {
            offer->extras[i].has_city_tax = offer->extras[i].city_tax = true;
            offer->extras[i].rule = offer->extras[i].has_rule ? offer->extras[i].rule : old->rule;
            offer->extras[i].has_rule = offer->extras[i].has_rule || old->has_rule;
        }
    }
}

/* The same for the groups of rate plans, which would otherwise be open to all. */
static void keep_groups (struct service_call *call, const struct offer *present, struct offer *offer)
{
    offer->rate_plans = service_clone (call, offer->rate_plans, offer->rate_plans_count, 0, sizeof *offer->rate_plans);
    for (size_t i = 0; i < offer->rate_plans_count; i++) {
        struct rate_plan *plan = &offer->rate_plans[i];
        const struct rate_plan *old = present != NULL ? pricing_find_plan (present, plan->code) : NULL;
        if (!plan->has_group && old != NULL)
            plan->group = old->group;
        plan->has_group = plan->group.len > 0;
    }
}

/* UINT64_MAX if the offer has no such extra. */
static uint64_t listed_tax_rate (const struct offer *offer, struct bytes code)
{
    const struct extra *extra = pricing_find_extra (offer, code);
    return code.len == 0 ? offer->tax_rate : extra != NULL ? extra->tax_rate : UINT64_MAX;
}

/* Setting a rate itself ends its dated changes. */
static void keep_tax_changes (struct service_call *call, const struct offer *present, struct offer *offer)
{
    offer->tax_changes = service_alloc (call, OFFER_TAX_CHANGES_COUNT_MAX * sizeof *offer->tax_changes);
    offer->tax_changes_count = 0;
    for (size_t i = 0; present != NULL && i < present->tax_changes_count; i++)
        if (listed_tax_rate (offer, present->tax_changes[i].extra) ==
            listed_tax_rate (present, present->tax_changes[i].extra))
            offer->tax_changes[offer->tax_changes_count++] = present->tax_changes[i];
    offer->has_tax_changes = offer->tax_changes_count > 0;
}

bool pricing_offer_put (struct service_call *call, const struct put_offer_request *request, const struct offer *present,
    struct offer *offer)
{
    offer->has_rate_plans = request->rate_plans_count > 0;
    offer->rate_plans = request->rate_plans;
    offer->rate_plans_count = request->rate_plans_count;
    offer->has_occupancy = request->has_occupancy;
    offer->occupancy = request->occupancy;
    offer->has_extras = request->extras_count > 0;
    offer->extras = request->extras;
    offer->extras_count = request->extras_count;
    keep_label (present, offer);
    keep_city_taxes (call, present, offer);
    keep_groups (call, present, offer);
    keep_tax_changes (call, present, offer);
    offer->has_party_price = request->has_party_price;
    offer->party_price = request->party_price;
    if (offer->has_party_price && offer->kind != OFFER_KIND_TABLE)
        return refuse (call, "BAD_REQUEST", "only tables have a price for large parties; leave it out, or clear it",
            "party_price");
    if (offer->kind == OFFER_KIND_DISH && (offer->has_rate_plans || offer->has_occupancy || offer->has_extras))
        return refuse (call, "BAD_REQUEST",
            "a dish has no rate plans, occupancy or extras, because orders do not use them; give it options instead",
            "kind");
    return check_extras (call, offer) && check_plans (call, offer) && check_occupancy (call, &offer->occupancy) &&
           check_lowest (call, present, offer);
}

const char *pricing_offer_kept_amount (const struct patch_offer_request *given, const struct put_offer_request *whole)
{
    const struct occupancy *occupancy = &whole->occupancy;
    for (size_t i = 0; !given->has_rate_plans && i < whole->rate_plans_count; i++)
        if (whole->rate_plans[i].amount_minor != 0 || whole->rate_plans[i].adult_minor > 0)
            return "rate_plans";
    for (size_t i = 0; !given->has_extras && i < whole->extras_count; i++)
        if (whole->extras[i].price_minor > 0)
            return "extras";
    for (size_t i = 0; !given->occupancy.has_children && i < occupancy->children_count; i++)
        if (occupancy->children[i].price_minor > 0)
            return "occupancy.children";
    if (!given->occupancy.has_extra_adult_minor && occupancy->extra_adult_minor > 0)
        return "occupancy.extra_adult_minor";
    if (!given->occupancy.has_single_reduction_minor && occupancy->single_reduction_minor > 0)
        return "occupancy.single_reduction_minor";
    return NULL;
}
