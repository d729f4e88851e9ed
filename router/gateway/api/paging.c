/* page_size and page_token for the lists whose calls page in another way, or not at all. A token made here is a letter
 * that says where the next page lies (f: from, a: after, b: before) and a position, in base64url. */
#include <stdlib.h>
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/exchange/resource.h"
#include "router/gateway/json/base64.h"

#define PAGE_SIZE_LIMIT 1000

static bool take_size (struct exchange *exchange, const json_t *json)
{
    const char *text = json_string_value (json);
    char *end = NULL;
    unsigned long size = text != NULL && text[0] >= '0' && text[0] <= '9' ? strtoul (text, &end, 10) : 0;
    if (end == NULL || *end != '\0' || size > PAGE_SIZE_LIMIT) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "page_size",
            "page_size must be a whole number from 0 to %d", PAGE_SIZE_LIMIT);
        return false;
    }
    const struct codec_field *limit = fields_find (exchange->route->request->codec, "limit", NULL);
    if (limit != NULL && json_object_get (exchange->input, "limit") != NULL) {
        problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "BAD_REQUEST", "limit",
            "limit and page_size mean the same; give only page_size");
        return false;
    }
    exchange->paging.size = size;
    if (limit != NULL && size > 0)
        json_object_set_new (
            exchange->input, "limit", json_integer ((json_int_t) (size < limit->max ? size : limit->max)));
    return true;
}

static bool take_token (struct exchange *exchange, enum resource_paging paging, const json_t *json)
{
    alignas (max_align_t) uint8_t memory[128];
    struct arena arena;
    struct bytes token = {0};
    char *position = exchange->paging.position;
    arena_init (&arena, memory, sizeof memory);
    if (json_is_string (json) && json_string_length (json) == 0)
        return true;
    bool valid = json_is_string (json) && base64_read (bytes_text (json_string_value (json)), &arena, &token) &&
                 token.len > 1 && token.len <= sizeof exchange->paging.position && codec_utf8_valid (token);
    int letter = valid ? token.data[0] : 0;
    if (valid)
        snprintf (position, sizeof exchange->paging.position, "%.*s", (int) token.len - 1, token.data + 1);
    if (paging == RESOURCE_PAGING_FREE && letter == 'f')
        return json_object_set_new (exchange->input, "from", json_string (position)) == 0;
    if (paging == RESOURCE_PAGING_MESSAGES && (letter == 'a' || letter == 'b'))
        return json_object_set_new (exchange->input, letter == 'a' ? "after" : "before", json_string (position)) == 0;
    if (paging == RESOURCE_PAGING_MEMBERS && letter == 'a' && strlen (position) == ID_TEXT_LEN)
        return true;
    problem_answer (exchange, MHD_HTTP_BAD_REQUEST, "INVALID_PAGE_TOKEN", "page_token",
        "page_token is not from this list; start again without it");
    return false;
}

bool paging_input (struct exchange *exchange)
{
    enum resource_paging paging = resource_paging (exchange->route);
    const json_t *size = json_object_get (exchange->input, "page_size");
    const json_t *token = json_object_get (exchange->input, "page_token");
    if (paging == RESOURCE_PAGING_NONE)
        return true;
    if ((size != NULL && !take_size (exchange, size)) || (token != NULL && !take_token (exchange, paging, token)))
        return false;
    json_object_del (exchange->input, "page_size");
    json_object_del (exchange->input, "page_token");
    return true;
}

static void add_token (json_t *body, char letter, const char *position)
{
    char text[PAGING_POSITION_SIZE + 1];
    snprintf (text, sizeof text, "%c%s", letter, position);
    json_object_set_new (body, "page_token", base64_json (bytes_text (text)));
}

static json_int_t integer_of (const json_t *object, const char *name)
{
    return json_integer_value (json_object_get (object, name));
}

/* With `after` the pages go forwards, otherwise back from the newest message. */
static void page_messages (const json_t *input, json_t *body)
{
    const json_t *messages = json_object_get (body, "messages");
    const char *before = json_string_value (json_object_get (input, "before"));
    bool forwards = json_object_get (input, "after") != NULL;
    char position[24];
    if (json_array_size (messages) == 0)
        return;
    json_int_t number = integer_of (json_array_get (messages, forwards ? json_array_size (messages) - 1 : 0), "number");
    bool more = forwards ? number < integer_of (body, "last") &&
                               (before == NULL || (unsigned long long) number + 1 < strtoull (before, NULL, 10))
                         : number > integer_of (body, "first");
    snprintf (position, sizeof position, "%lld", (long long) number);
    if (more)
        add_token (body, forwards ? 'a' : 'b', position);
}

static const char *member_of (const json_t *row)
{
    return json_string_value (json_object_get (row, "member"));
}

/* Pages follow the members' ids, so that removing a member between two requests makes no other one go missing. */
static void page_members (const struct exchange *exchange, json_t *body)
{
    const json_t *rows = json_object_get (body, "members");
    const char *last = exchange->paging.position;
    if (exchange->paging.size == 0 && last[0] == '\0')
        return;
    json_t *page = json_array ();
    for (;;) {
        budget_spend (json_array_size (rows) * 2 * BUDGET_ALLOCATION);
        json_t *next = NULL, *row;
        size_t index;
        json_array_foreach (rows, index, row)
        {
            if (strcmp (member_of (row), last) > 0 && (next == NULL || strcmp (member_of (row), member_of (next)) < 0))
                next = row;
        }
        if (next == NULL)
            break;
        if (exchange->paging.size > 0 && json_array_size (page) == exchange->paging.size) {
            add_token (body, 'a', last);
            break;
        }
        json_array_append (page, next);
        last = member_of (next);
    }
    json_object_set_new (body, "members", page);
}

void paging_output (const struct exchange *exchange, json_t *body)
{
    enum resource_paging paging = resource_paging (exchange->route);
    const char *next = json_string_value (json_object_get (body, "next"));
    if (paging == RESOURCE_PAGING_FREE && next != NULL)
        add_token (body, 'f', next);
    else if (paging == RESOURCE_PAGING_MESSAGES)
        page_messages (exchange->input, body);
    else if (paging == RESOURCE_PAGING_MEMBERS)
        page_members (exchange, body);
}
