#include "node/identity/password_throttle.h"

#include <stdlib.h>

#include "schemas/runtime/assert.h"
#include "schemas/runtime/placement_hash.h"
#include "schemas/runtime/recent.h"

#define LIMIT_MAX 1000000
#define MINUTE_MS 60000

/* Tokens are counted in 1/60000 of one, so that a rate per minute adds `rate` of them each millisecond, exactly. */
#define TOKEN MINUTE_MS
#define WAIT_MS_MAX 3600000 /* what a reply can tell */

enum kind { PAIR, ACCOUNT, ADDRESS, REGISTRATION, MAIL, KINDS };

struct bucket {
    uint64_t name; /* keyed hash of kind and text: its key */
    uint64_t seen_ms;
    int64_t tokens;
    uint64_t request; /* keyed hash of the last one that was counted */
    uint8_t kind;
    bool known; /* a pair whose password was right once */
};

struct password_throttle {
    uint32_t burst[KINDS], per_minute[KINDS];
    uint64_t seed;
    uint64_t now_ms;
    struct recent *buckets; /* of struct bucket */
};

static uint32_t or_default (uint32_t value, uint32_t fallback)
{
    return value == 0 ? fallback : value;
}

enum status password_throttle_new (const struct password_throttle_limits *limits, struct password_throttle **throttle)
{
    *throttle = NULL;
    if (limits->pair_burst > LIMIT_MAX || limits->pair_per_minute > LIMIT_MAX || limits->account_burst > LIMIT_MAX ||
        limits->account_per_minute > LIMIT_MAX || limits->address_burst > LIMIT_MAX ||
        limits->address_per_minute > LIMIT_MAX || limits->entries_max > LIMIT_MAX)
        return STATUS_INVALID_ARGUMENT;
    struct password_throttle *made = calloc (1, sizeof *made);
    if (made == NULL)
        return STATUS_RESOURCE_EXHAUSTED;
    made->burst[PAIR] = or_default (limits->pair_burst, 10);
    made->per_minute[PAIR] = or_default (limits->pair_per_minute, 10);
    made->burst[ACCOUNT] = or_default (limits->account_burst, 100);
    made->per_minute[ACCOUNT] = or_default (limits->account_per_minute, 100);
    made->burst[ADDRESS] = made->burst[REGISTRATION] = or_default (limits->address_burst, 100);
    made->per_minute[ADDRESS] = made->per_minute[REGISTRATION] = or_default (limits->address_per_minute, 100);
    made->burst[MAIL] = 10 * made->burst[ADDRESS];
    made->per_minute[MAIL] = (made->per_minute[ADDRESS] + 99) / 100;
    made->seed = limits->seed;
    uint32_t entries_max = or_default (limits->entries_max, 20000);
    if (entries_max < 3)
        entries_max = 3; /* one try touches as many buckets */
    made->buckets = recent_new (entries_max, sizeof (struct bucket), sizeof (uint64_t));
    if (made->buckets == NULL) {
        password_throttle_destroy (&made);
        return STATUS_RESOURCE_EXHAUSTED;
    }
    *throttle = made;
    return STATUS_OK;
}

void password_throttle_destroy (struct password_throttle **throttle)
{
    if (*throttle == NULL)
        return;
    recent_destroy (&(*throttle)->buckets);
    free (*throttle);
    *throttle = NULL;
}

static void refill (const struct password_throttle *throttle, struct bucket *bucket)
{
    int64_t full = (int64_t) throttle->burst[bucket->kind] * TOKEN;
    uint64_t rate = throttle->per_minute[bucket->kind];
    uint64_t gone_ms = throttle->now_ms - bucket->seen_ms;
    uint64_t missing = (uint64_t) (full - bucket->tokens);
    bucket->tokens = gone_ms > missing / rate ? full : bucket->tokens + (int64_t) (gone_ms * rate);
    bucket->seen_ms = throttle->now_ms;
}

struct who {
    enum kind kind;
    struct bytes account, address; /* as far as the kind has them */
};

static uint64_t name_of (const struct password_throttle *throttle, const struct who *who)
{
    uint8_t both[16];
    bytes_put_u64 (both, siphash24 (throttle->seed, (uint64_t) who->kind, who->account));
    bytes_put_u64 (both + 8, siphash24 (throttle->seed, KINDS, who->address));
    return siphash24 (throttle->seed, (uint64_t) who->kind, bytes_of (both, sizeof both));
}

/* NULL: nothing was counted lately. */
static struct bucket *look (struct password_throttle *throttle, const struct who *who)
{
    uint64_t name = name_of (throttle, who);
    struct bucket *bucket = recent_use (throttle->buckets, name, &name);
    if (bucket != NULL)
        refill (throttle, bucket);
    return bucket;
}

static struct bucket *look_or_make (struct password_throttle *throttle, const struct who *who)
{
    struct bucket *bucket = look (throttle, who);
    if (bucket != NULL)
        return bucket;
    uint64_t name = name_of (throttle, who);
    bucket = recent_add (throttle->buckets, name, &name);
    bucket->kind = (uint8_t) who->kind;
    bucket->seen_ms = throttle->now_ms;
    bucket->tokens = (int64_t) throttle->burst[who->kind] * TOKEN;
    return bucket;
}

static uint32_t wait_ms (const struct password_throttle *throttle, const struct bucket *bucket)
{
    if (bucket == NULL || bucket->tokens >= TOKEN)
        return 0;
    uint64_t rate = throttle->per_minute[bucket->kind];
    uint64_t wait = ((uint64_t) (TOKEN - bucket->tokens) + rate - 1) / rate;
    return wait < WAIT_MS_MAX ? (uint32_t) wait : WAIT_MS_MAX;
}

static void set_now (struct password_throttle *throttle, uint64_t now_ms)
{
    if (now_ms > throttle->now_ms)
        throttle->now_ms = now_ms;
}

/* The buckets that hold for a try, the pair's own first. A registration has one; without an address it has none. */
static size_t who_counts (struct bytes account, struct bytes address, struct who out[3])
{
    size_t count = 0;
    if (account.len > 0) {
        out[count++] = (struct who){PAIR, account, address};
        out[count++] = (struct who){.kind = ACCOUNT, .account = account};
    }
    if (address.len > 0)
        out[count++] = (struct who){.kind = account.len > 0 ? ADDRESS : REGISTRATION, .address = address};
    return count;
}

enum status password_throttle_ask (struct password_throttle *throttle, uint64_t now_ms, struct bytes account,
    struct bytes address, uint32_t *retry_after_ms)
{
    struct who who[3];
    size_t count = who_counts (account, address, who);
    bool known = false;
    *retry_after_ms = 0;
    set_now (throttle, now_ms);
    for (size_t i = 0; i < count && !known; i++) {
        const struct bucket *bucket = look (throttle, &who[i]);
        uint32_t wait = wait_ms (throttle, bucket);
        if (wait > *retry_after_ms)
            *retry_after_ms = wait;
        known = bucket != NULL && bucket->known;
    }
    return *retry_after_ms > 0 ? STATUS_RESOURCE_EXHAUSTED : STATUS_OK;
}

void password_throttle_wrong (struct password_throttle *throttle, uint64_t now_ms, struct bytes account,
    struct bytes address, struct bytes request)
{
    struct who who[3];
    size_t count = who_counts (account, address, who);
    uint64_t name = siphash24 (throttle->seed, KINDS, request);
    bool known = false;
    set_now (throttle, now_ms);
    for (size_t i = 0; i < count && !known; i++) {
        struct bucket *bucket = look_or_make (throttle, &who[i]);
        if (i == 0 && bucket->request == name)
            return;
        bucket->request = name;
        bucket->tokens -= TOKEN;
        known = bucket->known;
    }
}

void password_throttle_right (
    struct password_throttle *throttle, uint64_t now_ms, struct bytes account, struct bytes address)
{
    set_now (throttle, now_ms);
    look_or_make (throttle, &(struct who){PAIR, account, address})->known = true;
}

uint32_t password_throttle_mail_wait_ms (struct password_throttle *throttle, uint64_t now_ms, struct bytes address)
{
    set_now (throttle, now_ms);
    return wait_ms (throttle, look (throttle, &(struct who){.kind = MAIL, .address = address}));
}

void password_throttle_mailed (struct password_throttle *throttle, uint64_t now_ms, struct bytes address)
{
    set_now (throttle, now_ms);
    if (address.len > 0)
        look_or_make (throttle, &(struct who){.kind = MAIL, .address = address})->tokens -= TOKEN;
}

uint32_t password_throttle_entries (const struct password_throttle *throttle)
{
    return recent_count (throttle->buckets);
}

static void check_bucket (const void *context, const void *entry)
{
    const struct password_throttle *throttle = context;
    const struct bucket *bucket = entry;
    maitre_assert (bucket->tokens <= (int64_t) throttle->burst[bucket->kind] * TOKEN);
    maitre_assert (bucket->seen_ms <= throttle->now_ms);
}

void password_throttle_check (const struct password_throttle *throttle)
{
    recent_check (throttle->buckets, check_bucket, throttle);
}
