/* Likely values by the name of a field, so that calls often succeed. A field that is not named here gets a small value
 * within its bounds; a hint only makes a call more useful, and none is needed for a call to be made. */
#include "schemas/generated/common.h"
#include "schemas/zone/zone.h"
#include "test/calls/calls.h"

bool calls_name_in (const char *name, const char *words)
{
    size_t len = strlen (name);
    for (const char *at = words; len > 0 && (at = strstr (at, name)) != NULL; at++)
        if ((at == words || at[-1] == ' ') && (at[len] == ' ' || at[len] == '\0'))
            return true;
    return false;
}

static bool ends_with (const char *name, const char *end)
{
    size_t len = strlen (name), end_len = strlen (end);
    return len >= end_len && strcmp (name + len - end_len, end) == 0;
}

unsigned calls_hint_weight (const struct method *method)
{
    const char *name = method->name;
    bool writes = method->class == METHOD_WRITE || method->class == METHOD_SYSTEM_WRITE;
    if (method->class == METHOD_LOCAL)
        return 0; /* the node answers these itself */
    if (calls_name_in (name, "catalog.DeleteProvider catalog.Suspend"))
        return calls_name_in (name, "catalog.Suspend"); /* each world ends with both: calls_business.c */
    if (calls_name_in (name, "reserve.Create pay.Create order.Advance"))
        return 80;
    if (calls_name_in (name, "avail.Search avail.FindTable tables.Seat catalog.PutPromotion"))
        return 10;
    if (calls_name_in (name, "units.Assign units.Lock units.Block"))
        return 12;
    if (calls_name_in (name, "calendar.Add calendar.Sync"))
        return calls_name_in (name, "calendar.Sync") ? 24 : 5;
    if (calls_name_in (name, "menu.Get menu.SetStock menu.SetSoldOut"))
        return 6;
    if (calls_name_in (name, "photo.Create photo.Write catalog.SetShortName"))
        return 5;
    if (calls_name_in (name, "auth.DisableFactor auth.IssueConfirmation auth.ConfirmEmail catalog.IssueInvitation "
                             "catalog.AcceptInvitation auth.LinkIdentity auth.OpenSession"))
        return 5;
    if (calls_name_in (name, "auth.ForgotPassword auth.IssueReset"))
        return 8;
    if (calls_name_in (
            name, "catalog.Apply catalog.PatchOffer catalog.ChangeTax series.Create series.Change avail.Grid"))
        return 6;
    if (calls_name_in (name, "catalog.SetDays till.Close"))
        return 10;
    if (strncmp (name, "invoice.", 8) == 0 || strncmp (name, "report.", 7) == 0)
        return calls_name_in (name, "invoice.Create")                    ? 40
               : calls_name_in (name, "invoice.Pay invoice.SetSettings") ? 12
                                                                         : 4;
    if (calls_name_in (name, "pay.Report"))
        return 25;
    if (calls_name_in (name, "pay.Draw pay.Enter pay.SetCardAccount pay.GetCardAccount pay.SaveMark pay.ListMarks"))
        return 3;
    if (calls_name_in (name, "reserve.Move reserve.Confirm order.Place"))
        return 50;
    if (strncmp (name, "reserve.", 8) == 0 || strncmp (name, "order.", 6) == 0 || strncmp (name, "pay.", 4) == 0)
        return writes ? 14 : 4;
    return calls_name_in (name, "auth.Login auth.Revoke catalog.PutOffer message.Start message.ContactProvider") ? 6
                                                                                                                 : 2;
}

unsigned calls_hint_presence (const struct codec_field *field)
{
    if (field->rules == RULES_4 && calls_name_in (field->name, "from_minute to_minute reservation group"))
        return 4;
    if (calls_name_in (field->name, "page_token cursor after quota options postcode unit_price_minor delivery_minor "
                                    "version slot_minutes people state owner zone amount_minor provider member person"))
        return 8;
    if (calls_name_in (field->name, "rate_plans occupancy extras rate_plan adults children agreed_price_minor "
                                    "promotion_code extra accepted_terms"))
        return 1; /* calls_draw_prices adds values that fit */
    if (calls_name_in (field->name, "tip_minor discount_minor refunded line delivery_zones eat_in_tax_rate for_orders"))
        return 3; /* calls_orders.c adds values that fit */
    if (calls_name_in (field->name, "sold_out_day paused_until_ms handovers choice number job"))
        return 10;
    if (calls_name_in (field->name,
            "imported agreed_total_minor use group_rules party_price unit pay_later replaces venue start_time shifts"))
        return 4;
    if (calls_name_in (field->name, "party auto_move automatic if_paid when_paid without_money resend"))
        return 6;
    if (calls_name_in (field->name, "tax_exempt rule resume born"))
        return 3;
    if (strcmp (field->name, "sale_days") == 0)
        return 12;
    if (strcmp (field->name, "clear") == 0)
        return 10;
    if (calls_name_in (field->name, "max_stay min_notice_minutes max_notice_days reset weekdays waive_fee"))
        return 12;
    if (calls_name_in (field->name, "terms"))
        return 15;
    if (calls_name_in (field->name, "deposit closed closed_to_arrival"))
        return 25;
    if (calls_name_in (field->name, "cancellation hours_before no_show"))
        return 70;
    if (calls_name_in (field->name, "expected_total_minor expected_fee_minor"))
        return 4;
    if (calls_name_in (field->name, "customer customer_limit approval prepaid least_buckets opening currency prices"))
        return 18;
    if (calls_name_in (field->name, "buyer_name"))
        return 90;
    if (calls_name_in (field->name, "first_day last_day all_providers"))
        return 8;
    if (calls_name_in (field->name, "from_minute minutes price_min_minor price_max_minor"))
        return 12;
    if (calls_name_in (field->name, "policy bucket_kind login"))
        return 90;
    return calls_name_in (field->name, "guests count bucket session") ? 65 : 35;
}

enum table calls_hint_table (struct calls_world *world, const char *name)
{
    static const struct {
        const char *names;
        enum table table;
    } tables[] = {
        {"offer offers quota id", TABLE_OFFER},
        {"reservation whole part party", TABLE_RESERVATION},
        {"provider", TABLE_PROVIDER},
        {"photo", TABLE_PHOTO},
        {"order", TABLE_ORDER},
        {"payment", TABLE_PAYMENT},
        {"customer person member user courier wallet principal principals maker successor", TABLE_USER_ID},
        {"session", TABLE_SESSION},
        {"key hand_over_to", TABLE_API_KEY},
        {"conversation", TABLE_CONVERSATION},
        {"task done", TABLE_TASK},
        {"hook", TABLE_HOOK},
        {"link", TABLE_HOOK},
    };
    if (strcmp (name, "about") == 0)
        return calls_chance (world, 60) ? TABLE_RESERVATION : calls_chance (world, 70) ? TABLE_ORDER : 0;
    if (strcmp (name, "subject") == 0)
        return calls_chance (world, 70) ? TABLE_OFFER : TABLE_PROVIDER;
    if (strcmp (name, "owner") == 0)
        return calls_chance (world, 50) ? TABLE_PROVIDER : TABLE_USER_ID;
    for (size_t i = 0; i < CALLS_COUNT (tables); i++)
        if (calls_name_in (name, tables[i].names))
            return tables[i].table;
    return 0;
}

uint64_t calls_hint_bucket (const struct calls_world *world, uint64_t bucket_kind, uint64_t slot_minutes)
{
    uint64_t seconds = zone_bucket_s (bucket_kind, slot_minutes);
    return seconds > 0 ? world->now_ms / 1000 / seconds : 0;
}

static uint64_t minus (uint64_t a, uint64_t b)
{
    return a > b ? a - b : 0;
}

static uint64_t likely_number (struct calls_draw *draw, const struct codec_field *field)
{
    static const uint64_t durations_ms[] = {1000, 60000, 600000, 3600000, CALLS_DAY_MS};
    struct calls_world *world = draw->world;
    const char *name = field->name;
    if (calls_name_in (name, "first bucket"))
        return calls_chance (world, 6) ? minus (draw->bucket, 3) : draw->bucket + calls_below (world, 7);
    if (calls_name_in (name, "item"))
        return 1 + calls_below (world, 2);
    if (calls_name_in (name, "count quantity"))
        return 1 + calls_below (world, 3);
    if (ends_with (name, "_minor"))
        return 500 * calls_below (world, 12);
    if (calls_name_in (name, "daily_stock portions"))
        return 1 + calls_below (world, 8);
    if (calls_name_in (name, "sold_out_day"))
        return world->now_ms / CALLS_DAY_MS + calls_below (world, 2);
    if (calls_name_in (name, "allergens handovers day_start_minute"))
        return field->min + calls_below (world, field->max - field->min + 1);
    if (calls_name_in (name, "value"))
        return (const uint64_t[]){1, 2, 30, 50, 100}[calls_below (world, 5)];
    if (calls_name_in (name, "hours_before weekdays"))
        return calls_below (world, 128);
    if (calls_name_in (name, "max_stay max_notice_days"))
        return 2 + calls_below (world, 5);
    if (calls_name_in (name, "min_notice_minutes"))
        return calls_below (world, 2000);
    if (calls_name_in (name, "first_bucket"))
        return minus (draw->bucket, 5);
    if (calls_name_in (name, "last last_bucket"))
        return draw->bucket + (draw->bucket > 0 ? 400 : 12);
    if (calls_name_in (name, "capacity customer_limit"))
        return 2 + calls_below (world, 12);
    if (ends_with (name, "ttl_ms") || ends_with (name, "window_ms"))
        return durations_ms[calls_below (world, CALLS_COUNT (durations_ms))];
    if (ends_with (name, "_ms") && field->max == UINT64_MAX)
        return world->now_ms + durations_ms[calls_below (world, CALLS_COUNT (durations_ms))];
    if (calls_name_in (name, "day first_day last_day"))
        return world->now_ms / CALLS_DAY_MS + calls_below (world, 3);
    if (calls_name_in (name, "from to") && field->max == DAY_NUMBER_MAX)
        return world->now_ms / CALLS_DAY_MS + calls_below (world, 4) + (name[0] == 't' ? 3 : 0);
    if (calls_name_in (name, "to_minute within_m tax_rate roles days"))
        return field->min + calls_below (world, field->max - field->min + 1);
    return calls_name_in (name, "slot_minutes") ? 30 : field->min + calls_below (world, 4);
}

static const char *likely_text (struct calls_world *world, const char *name)
{
    static const char *const currencies[] = {"GBP", "EUR", "HUF"}, *const groups[] = {"north", "south", "west"},
                             *const names[] = {"small", "large", "Grand"}, *const logins[] = {"new", "newer"};
    static const char *const removable[] = {"policy", "policy.prepaid", "quota", "prices", "zone", "opening", "name"};
    if (calls_name_in (name, "country nationality"))
        return calls_chance (world, 50) ? "DE" : "FR";
    if (calls_name_in (name, "currency"))
        return currencies[calls_chance (world, 80) ? 0 : calls_below (world, CALLS_COUNT (currencies))];
    if (calls_name_in (name, "login") && calls_chance (world, 50))
        world->latest_login = calls_chance (world, 90) ? world->people[calls_below (world, CALLS_PEOPLE)].name
                                                       : logins[calls_below (world, CALLS_COUNT (logins))];
    if (calls_name_in (name, "login logins"))
        return world->latest_login;
    if (calls_name_in (name, "clear"))
        return removable[calls_below (world, CALLS_COUNT (removable))];
    if (calls_name_in (name, "group"))
        return groups[calls_below (world, CALLS_COUNT (groups))];
    if (ends_with (name, "password") || calls_name_in (name, "code"))
        return "correct horse battery staple";
    if (calls_name_in (name, "account"))
        return calls_chance (world, 50) ? "acct_1" : "acct_2";
    if (ends_with (name, "url"))
        return "https://hooks.example/maitred";
    if (calls_name_in (name, "key")) /* of metadata: seldom the same twice in one request */
        return &"abcdefghijklmnopqrstuvwxyz"[calls_below (world, 26)];
    if (calls_name_in (name, "email"))
        return "guest@example.org";
    return calls_name_in (name, "postcode") ? "SW1A 1AA" : names[calls_below (world, CALLS_COUNT (names))];
}

static uint64_t likely_member (struct calls_draw *draw, const struct codec_field *field)
{
    struct calls_world *world = draw->world;
    const struct codec_enum *enumeration = field->enumeration;
    bool first = calls_name_in (enumeration->name, "offer_state pay_result pay_way reserve_mode reserve_decision") &&
                 calls_chance (world, 45);
    uint64_t value = enumeration->values[first ? 0 : calls_below (world, enumeration->count)].value;
    if (calls_name_in (enumeration->name, "offer_kind") && calls_chance (world, 70))
        value = calls_chance (world, 50) ? OFFER_KIND_ROOM : OFFER_KIND_DISH;
    if (calls_name_in (enumeration->name, "bucket_kind"))
        draw->bucket = calls_hint_bucket (world, value, 0);
    return value;
}

void calls_hint_value (struct calls_draw *draw, const struct codec_field *field, uint8_t *value)
{
    struct calls_world *world = draw->world;
    if (calls_hint_presentation (draw, field, value))
        return;
    if (field->kind == CODEC_UINT) {
        uint64_t number = likely_number (draw, field);
        *(uint64_t *) value = number < field->min ? field->min : number > field->max ? field->max : number;
    } else if (field->kind == CODEC_INT && (int64_t) field->min < -20000 && (int64_t) field->max > 20000) {
        *(int64_t *) value = 900 * ((int64_t) calls_below (world, 20) - 6);
    } else if (field->kind == CODEC_ENUM) {
        *(uint64_t *) value = likely_member (draw, field);
    } else if (field->kind == CODEC_BOOL) {
        *(bool *) value = calls_chance (world, 80);
    } else {
        struct bytes text = bytes_text (likely_text (world, field->name));
        if (field->kind == CODEC_TEXT && text.len >= field->min && text.len <= field->max)
            *(struct bytes *) value = text;
        else
            codec_random_value (&world->random, field, value);
    }
}
