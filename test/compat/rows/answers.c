/* Loading a recording and reading from it. */
#include "test/compat/rows/answers.h"

#include "node/services/booking/txn/txn.h"

constexpr unsigned TIMER_ENTRIES_MAX = 10000;

void shards_init (struct shards *shards, const struct old_rows *rows)
{
    shards->pages = (struct state_image){};
    shards->count = rows->shards_count;
    for (size_t i = 0; i < shards->count; i++) {
        old_rows_init_world (&rows->shards[i], &shards->worlds[i]);
        shards->worlds[i].unchecked = true; /* one recount before the timers and one after them are enough */
        world_raise (&shards->worlds[i], RULES_NEWEST);
    }
}

void shards_close (struct shards *shards)
{
    for (size_t i = 0; i < shards->count; i++)
        world_close (&shards->worlds[i]);
    state_image_close (&shards->pages);
}

bool shards_run_timers (struct shards *shards)
{
    for (size_t i = 0; i < shards->count; i++)
        for (unsigned entries = 0; world_tick (&shards->worlds[i]); entries++)
            if (entries == TIMER_ENTRIES_MAX)
                return false;
    return true;
}

/* ---- the stored form */

static void append_number (struct state_image *answers, uint64_t number)
{
    uint8_t packed[8];
    bytes_put_u64 (packed, number);
    state_image_append (answers, packed, sizeof packed);
}

void answer_append (struct state_image *answers, const struct answer *answer)
{
    append_number (answers, answer->position);
    append_number (answers, answer->method);
    append_number (answers, answer->status);
    append_number (answers, answer->is_early);
    append_number (answers, answer->request.len);
    state_image_append (answers, answer->request.data, answer->request.len);
    append_number (answers, answer->reply.len);
    state_image_append (answers, answer->reply.data, answer->reply.len);
}

static struct bytes take (struct bytes *rest, size_t len)
{
    maitre_assert (len <= rest->len);
    const struct bytes taken = bytes_of (rest->data, len);
    *rest = bytes_of (rest->data + len, rest->len - len);
    return taken;
}

static uint64_t take_number (struct bytes *rest)
{
    return bytes_get_u64 (take (rest, 8).data);
}

bool answer_next (struct bytes *rest, struct answer *answer)
{
    if (rest->len == 0)
        return false;
    answer->position = take_number (rest);
    answer->method = take_number (rest);
    answer->status = take_number (rest);
    answer->is_early = take_number (rest);
    answer->request = take (rest, take_number (rest));
    answer->reply = take (rest, take_number (rest));
    return true;
}

struct bytes answer_next_page (struct bytes *rest)
{
    return take (rest, take_number (rest));
}

/* ---- reading */

static void read_in (struct world *w, uint64_t method, const struct principal *caller, struct bytes request,
    const struct services_votes *votes)
{
    arena_reset (&w->arena);
    test_services_read (
        &w->config, &w->state, method_by_number (method), caller, request, votes, w->now_ms, &w->arena, &w->reply);
}

/* The quote of a joint booking needs those of its parts. Each part is in a shard of its own. */
static bool read_with_votes (struct shards *shards, const struct answer *answer, const struct principal *caller)
{
    const struct principal node = {.kind = PRINCIPAL_KIND_API_KEY, .roles = ROLE_ADMIN};
    struct world *w = &shards->worlds[answer->position];
    const struct txn_call from = {
        method_by_number (answer->method), *caller, id_make (w->now_ms, w->hash, 0), answer->request};
    struct txn_ask asks[TXN_PARTS_MAX];
    struct txn_answer answers[TXN_PARTS_MAX];
    struct services_votes votes = {.answers = answers};
    arena_reset (&w->read_arena);
    votes.count =
        machine_rules (&w->state)->txn_asks (&w->config, &w->state, &from, 1, &votes.version, &w->read_arena, asks);
    for (size_t i = 0; i < votes.count; i++) {
        struct world *other = shards->worlds;
        while (other->config.shard != asks[i].shard)
            if (++other == shards->worlds + shards->count)
                return false;
        read_in (other, asks[i].method, &node, asks[i].body, nullptr);
        const struct services_reply *vote = &other->reply;
        answers[i] = (struct txn_answer){.status = vote->status, .body = vote->body};
        if (vote->status != STATUS_OK) {
            answers[i].reason = bytes_text (vote->reason);
            answers[i].message = bytes_text (vote->message);
        }
    }
    read_in (w, answer->method, caller, answer->request, &votes);
    return true;
}

/* Turns *request into that for the page after the world's last reply. False if that was the last page. */
static bool turn_page (struct world *w, const struct answer *answer, struct bytes *request)
{
    const struct method *method = method_by_number (answer->method);
    const struct codec_field *from = codec_field_by_name (method->reply, BYTES_LITERAL ("page_token"));
    const struct codec_field *to = codec_field_by_name (method->request, BYTES_LITERAL ("page_token"));
    if (from == nullptr)
        return false;
    struct arena *arena = &w->read_arena;
    arena_reset (arena);
    uint8_t *reply = arena_alloc (arena, method->reply->size), *next = arena_alloc (arena, method->request->size);
    uint8_t *body = arena_alloc (arena, method->request->encoded_max);
    enum status status = codec_decode (method->reply, w->reply.body, CODEC_STRICT, arena, reply, nullptr);
    maitre_assert (status == STATUS_OK);
    const struct bytes token = *(const struct bytes *) (reply + from->offset);
    if (token.len == 0)
        return false;
    status = codec_decode (method->request, answer->request, CODEC_STRICT, arena, next, nullptr);
    maitre_assert (status == STATUS_OK);
    *(bool *) (next + to->has_offset) = true;
    *(struct bytes *) (next + to->offset) = token;
    request->data = body;
    status = codec_encode (method->request, next, body, method->request->encoded_max, &request->len);
    maitre_assert (status == STATUS_OK);
    return true;
}

bool answer_ask (struct shards *shards, struct answer *answer)
{
    const struct principal admin = world_admin ();
    struct world *w = &shards->worlds[answer->position];
    struct bytes request = answer->request;
    unsigned pages = 0;
    shards->pages.len = 0;
    do {
        pages++;
        maitre_assert (pages <= ANSWER_PAGES_MAX);
        read_in (w, answer->method, &admin, request, nullptr);
        if (w->reply.needs_votes && !read_with_votes (shards, answer, &admin))
            return false;
        append_number (&shards->pages, w->reply.body.len);
        state_image_append (&shards->pages, w->reply.body.data, w->reply.body.len);
    } while (w->reply.status == STATUS_OK && turn_page (w, answer, &request));
    answer->status = w->reply.status;
    answer->reply =
        w->reply.status == STATUS_OK ? bytes_of (shards->pages.data, shards->pages.len) : bytes_text (w->reply.reason);
    return true;
}
