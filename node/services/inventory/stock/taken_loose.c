/* Quota links that only releases before 0.4.0 accepted: the quota of a quota, and a quota with other hours or slots.
 * The counters miss such sales, or have them in the wrong buckets, so they are added up by time. So are the nights that a
 * portal blocks in an offer with a quota. */
#include "node/services/base/amount.h"
#include "node/services/inventory/stock/calendar.h"
#include "node/services/inventory/stock/counter.h"
#include "node/services/inventory/stock/counter_page.h"
#include "node/services/inventory/stock/days.h"
#include "node/services/inventory/stock/schedule.h"
#include "node/services/inventory/stock/taken.h"

struct relative {
    struct relative *child, *sibling;
    struct offer_head head;
};

struct taken_family {
    struct service_call *call;
    const struct counter_plan *plan;
    const struct time_zone *zone;
    size_t count;
    const struct relative *line[TAKEN_LINE_MAX]; /* the offer, its quota, and so on */
};

size_t taken_line (struct service_call *call, const struct offer_head *head, struct offer_head line[TAKEN_LINE_MAX])
{
    size_t count = 0;
    for (struct offer_head next = *head; calendar_bucket_s (&next) > 0; next = offer_head_of (call, &next.quota)) {
        if (count == TAKEN_LINE_MAX)
            return 1;
        line[count++] = next;
        if (id_is_zero (&next.quota))
            break;
    }
    return count;
}

/* NOLINTBEGIN(misc-no-recursion): a family is at most TAKEN_LINE_MAX deep */
static void add_children (
    struct service_call *call, const struct quota_link *links, struct relative *parent, size_t depth)
{
    for (const struct quota_link *link = links; link != NULL && depth < TAKEN_LINE_MAX; link = link->next) {
        meter_charge (1);
        if (!id_equal (&link->quota, &parent->head.offer))
            continue;
        const struct relative child = {.sibling = parent->child, .head = offer_head_of (call, &link->offer)};
        if (calendar_bucket_s (&child.head) == 0)
            continue;
        parent->child = service_clone (call, &child, 1, 0, sizeof child);
        add_children (call, links, parent->child, depth + 1);
    }
}

static struct counter_bucket read_bucket (
    const struct taken_family *family, const struct offer_head *head, uint64_t bucket)
{
    struct counter_bucket units = {.total = head->capacity};
    if (offer_has_range (head, bucket, 1))
        counter_read (family->call, head, (uint32_t) bucket, 1, &units);
    return units;
}

/* The sales of the offer itself. */
static int64_t sold_in (const struct taken_family *family, const struct relative *member, uint64_t bucket)
{
    const struct counter_bucket units = read_bucket (family, &member->head, bucket);
    int64_t sold =
        (int64_t) units.held + units.confirmed + counter_plan_growth (family->plan, &member->head.offer, bucket);
    for (const struct relative *child = member->child; child != NULL; child = child->sibling)
        sold -= sold_in (family, child, bucket);
    return sold;
}

static struct key claims_key (const struct id *offer, uint64_t night)
{
    struct key key = key_entity (TABLE_QUOTA_CLAIMS, offer);
    key_u32 (&key, (uint32_t) night);
    return key;
}

static uint32_t claims_at (struct service_call *call, struct key key)
{
    struct bytes value;
    return state_get (call->state, key_of (&key), &value) && value.len == 4 ? bytes_get_u32 (value.data) : 0;
}

void taken_claim (struct service_call *call, const struct id *offer, uint64_t night, int sign)
{
    const struct key key = claims_key (offer, night);
    int64_t claims = (int64_t) claims_at (call, key) + sign;
    uint8_t packed[4];
    bytes_put_u32 (packed, (uint32_t) claims);
    if (claims > 0)
        state_put (call->state, key_of (&key), bytes_of (packed, sizeof packed));
    else
        service_remove (call, &key);
}

/* An offer without named units has only portals' blocks. They may be echoes, so they stop no other portal's booking. */
static uint32_t blocked_below (const struct taken_family *family, const struct relative *member, uint64_t night)
{
    uint32_t blocked = 0;
    for (const struct relative *child = member->child; child != NULL && !family->call->for_portal;
         child = child->sibling) {
        struct counter_page page;
        blocked += claims_at (family->call, claims_key (&child->head.offer, night));
        if ((child->head.features & OFFER_HAS_UNITS) != 0 || child->head.bucket_kind != BUCKET_KIND_NIGHT)
            continue;
        counter_page_load (family->call, &child->head.offer, (uint32_t) (night / COUNTER_PAGE_BUCKETS), &page);
        blocked += page.blocked[night % COUNTER_PAGE_BUCKETS];
    }
    return blocked;
}

/* The sales of the offer and of all below it. Lowers *until_s to when that can change. */
static int64_t load_at (
    const struct taken_family *family, const struct relative *member, uint64_t time_s, uint64_t *until_s)
{
    uint64_t bucket = calendar_bucket (family->call, &member->head, time_s * 1000);
    int64_t load = sold_in (family, member, bucket) + blocked_below (family, member, bucket);
    *until_s =
        amount_min (*until_s, schedule_seconds (&member->head, family->zone, (struct range){bucket, bucket + 1}).end);
    for (const struct relative *child = member->child; child != NULL; child = child->sibling)
        load += load_at (family, child, time_s, until_s);
    return load;
}
/* NOLINTEND(misc-no-recursion) */

const struct taken_family *taken_family_open (
    struct service_call *call, const struct offer_head *head, const struct counter_plan *plan)
{
    struct offer_head line[TAKEN_LINE_MAX];
    size_t count = (head->features & OFFER_HAS_LOOSE_QUOTA) != 0 ? taken_line (call, head, line) : 0;
    if (count == 0)
        return NULL;
    struct taken_family family = {call, plan, days_zone (call, &head->provider), count};
    struct relative *member = service_clone (call, &(struct relative){.head = line[count - 1]}, 1, 0, sizeof *member);
    add_children (call, taken_quota_links (call, &head->provider), member, 1);
    for (size_t i = count; i-- > 0; member = member->child) {
        while (member != NULL && !id_equal (&member->head.offer, &line[i].offer))
            member = member->sibling;
        if (member == NULL)
            return NULL; /* the provider is being deleted */
        family.line[i] = member;
    }
    return service_clone (call, &family, 1, 0, sizeof family);
}

uint32_t taken_family_blocked (const struct taken_family *family, uint64_t night)
{
    return blocked_below (family, family->line[0], night);
}

int64_t taken_family_left (const struct taken_family *family, uint64_t bucket)
{
    const struct range seconds =
        schedule_seconds (&family->line[0]->head, family->zone, (struct range){bucket, bucket + 1});
    int64_t left = INT32_MAX;
    for (uint64_t time_s = seconds.begin, until_s = 0; time_s < seconds.end;
         time_s = amount_max (until_s, time_s + 60)) {
        until_s = seconds.end;
        for (size_t i = 0; i < family->count; i++) {
            const struct offer_head *head = &family->line[i]->head;
            int64_t here = read_bucket (family, head, calendar_bucket (family->call, head, time_s * 1000)).total -
                           load_at (family, family->line[i], time_s, &until_s);
            left = here < left ? here : left;
        }
    }
    return left;
}
