/* Lists that page by themselves: the request is kept, and goes out again with the place where the last page ended.
 */
#include <stdlib.h>

#include "client/src/client.h"

struct maitre_list {
    struct maitre *client;
    const struct method *method;
    const struct maitre_layout *layout; /* of the reply; the program's, static */
    const struct maitre_field *rows;
    const struct codec_field *place_in, *place_out; /* where to go on: of the request, of the reply */
    struct maitre_call_options options;
    char *token, *traceparent; /* of the options */
    struct client_request request;
    uint8_t *encoded; /* what the request borrows its texts from */
    uint8_t *page;    /* the reply as the program knows it; NULL: none yet */
    size_t at, count;
    bool last;       /* no page behind this one */
    uint8_t *cursor; /* bytes that request.value borrows */
    enum maitre_status status;
    struct maitre_error error;
};

/* A page token, or the number of the next bucket. */
static bool find_place (struct maitre_list *list)
{
    const struct codec_type *request = list->method->request, *reply = list->method->reply;
    list->place_in = codec_field_by_name (request, BYTES_LITERAL ("page_token"));
    list->place_out = codec_field_by_name (reply, BYTES_LITERAL ("page_token"));
    if (list->place_in == NULL) {
        list->place_in = codec_field_by_name (request, BYTES_LITERAL ("first"));
        list->place_out = codec_field_by_name (reply, BYTES_LITERAL ("next"));
    }
    return list->place_in != NULL && list->place_out != NULL && list->place_in->kind == list->place_out->kind;
}

/* A method with several kinds of rows is told which by a word that is called as they are. */
static void name_rows (struct maitre_list *list, const char *rows)
{
    uint8_t *request = list->request.value;
    for (uint32_t i = 0; i < list->method->request->field_count; i++) {
        const struct codec_field *field = &list->method->request->fields[i];
        uint64_t value;
        if (field->kind != CODEC_ENUM || !field->optional ||
            codec_enum_value (field->enumeration, bytes_text (rows), &value) != STATUS_OK)
            continue;
        request[field->has_offset] = true;
        memcpy (request + field->offset, &value, sizeof value);
    }
}

/* A text of the options outlives the caller's. */
static bool keep_text (const char **text, char **kept)
{
    if (*text == NULL)
        return true;
    *kept = strdup (*text);
    *text = *kept;
    return *kept != NULL;
}

/* The request's texts are the program's, which may change them before a page is fetched. */
static enum maitre_status copy_request (struct maitre_list *list)
{
    const struct codec_type *type = list->method->request;
    struct codec_error why;
    size_t len = 0;
    void *copy = NULL;
    list->encoded = malloc (type->encoded_max);
    if (list->encoded != NULL &&
        codec_encode_explained (type, list->request.value, list->encoded, type->encoded_max, &len, &why) != STATUS_OK)
        return client_refuse (list->client, MAITRE_INVALID_ARGUMENT, why.path, "%s of %s %s; correct it and try again",
            why.path, list->method->name, why.message);
    if (list->encoded == NULL || client_decode (type, (struct maitre_bytes){list->encoded, len}, &copy) != MAITRE_OK)
        return client_refuse (list->client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for the request");
    free (list->request.room);
    list->request.room = list->request.value = copy;
    return MAITRE_OK;
}

static enum maitre_status open_list (struct maitre_list *list, const char *method, uint32_t rows,
    const struct maitre_layout *request_layout, const void *request, const struct maitre_call_options *options)
{
    struct maitre *client = list->client;
    enum maitre_status status = client_typed_request (client, method, request_layout, request, &list->request);
    if (status != MAITRE_OK)
        return status;
    list->method = list->request.method;
    for (uint32_t i = 0; i < list->layout->fields_count; i++)
        if (list->layout->fields[i].key == rows)
            list->rows = &list->layout->fields[i];
    const struct codec_field *known = codec_field_by_key (list->method->reply, rows);
    if (list->rows == NULL || known == NULL || !find_place (list))
        return client_refuse (
            client, MAITRE_UNIMPLEMENTED, "rows", "%s gives no such list; install a newer libmaitre", method);
    name_rows (list, known->name);
    list->options = client_options (options);
    memset (&list->options.request_id, 0, sizeof list->options.request_id); /* each page is a call of its own */
    list->options.address = NULL;                                           /* no list asks for it */
    if (!keep_text (&list->options.token, &list->token) || !keep_text (&list->options.traceparent, &list->traceparent))
        return client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for the options");
    return copy_request (list);
}

static void fail (struct maitre_list *list, enum maitre_status status)
{
    list->status = status;
    list->error = *maitre_error (list->client);
    list->last = true;
    list->at = list->count = 0;
}

struct maitre_list *maitre_list_open (struct maitre *client, const char *method, uint32_t rows,
    const struct maitre_layout *request_layout, const void *request, const struct maitre_call_options *options,
    const struct maitre_layout *reply_layout)
{
    struct maitre_list *list = calloc (1, sizeof *list);
    if (list == NULL) {
        (void) client_refuse (client, MAITRE_RESOURCE_EXHAUSTED, "", "no memory for a list");
        return NULL;
    }
    list->client = client;
    list->layout = reply_layout;
    enum maitre_status status = open_list (list, method, rows, request_layout, request, options);
    if (status != MAITRE_OK)
        fail (list, status);
    return list;
}

/* Takes the place where the page ended into the next request. False: no memory. */
static bool go_on (struct maitre_list *list, const uint8_t *reply)
{
    uint8_t *request = list->request.value;
    bool more = !list->place_out->optional || reply[list->place_out->has_offset] != 0;
    struct bytes token;
    if (more && list->place_out->kind == CODEC_BYTES) {
        memcpy (&token, reply + list->place_out->offset, sizeof token);
        more = token.len > 0;
        uint8_t *cursor = more ? malloc (token.len) : NULL;
        if (more && cursor == NULL)
            return false;
        free (list->cursor);
        list->cursor = cursor;
        if (more)
            token.data = memcpy (cursor, token.data, token.len);
        memcpy (request + list->place_in->offset, &token, sizeof token);
    } else if (more) {
        memcpy (request + list->place_in->offset, reply + list->place_out->offset, sizeof (uint64_t));
    }
    if (list->place_in->optional)
        request[list->place_in->has_offset] = more;
    list->last = !more;
    return true;
}

static void turn_page (struct maitre_list *list)
{
    struct maitre_reply *reply = NULL;
    void *value = NULL;
    enum maitre_status status =
        client_invoke (list->client, list->method->number, list->request.value, &list->options, &reply, NULL);
    free (list->page);
    list->page = NULL;
    list->at = list->count = 0;
    if (status == MAITRE_OK) {
        status = client_decode (list->method->reply, reply->body, &value);
        if (status == MAITRE_OK)
            list->page = client_typed_reply (list->layout, list->method->reply, value);
        if (status == MAITRE_OK && (list->page == NULL || !go_on (list, value)))
            status = MAITRE_RESOURCE_EXHAUSTED;
        if (status != MAITRE_OK)
            status = client_unread (list->client, list->method, reply, status);
    }
    free (value);
    maitre_reply_destroy (&reply);
    if (status != MAITRE_OK)
        fail (list, status);
    else
        memcpy (&list->count, list->page + list->rows->beside, sizeof list->count);
}

bool maitre_list_next (struct maitre_list *list, void *row)
{
    const uint8_t *rows = NULL;
    if (list == NULL || row == NULL)
        return false;
    while (list->at == list->count && !list->last) /* a page may be empty, and not the last */
        turn_page (list);
    bool there = list->at < list->count;
    if (there) {
        memcpy (&rows, list->page + list->rows->offset, sizeof rows);
        rows += list->at++ * list->rows->size;
    }
    memcpy (row, &rows, sizeof rows);
    return there;
}

enum maitre_status maitre_list_close (struct maitre_list **out)
{
    if (out == NULL || *out == NULL)
        return MAITRE_RESOURCE_EXHAUSTED; /* all that keeps a list from being opened */
    struct maitre_list *list = *out;
    enum maitre_status status = list->status;
    if (status != MAITRE_OK)
        client_error_again (list->client, &list->error); /* other calls may have come between */
    free (list->page);
    free (list->request.room);
    free (list->cursor);
    free (list->encoded);
    free (list->token);
    free (list->traceparent);
    free (list);
    *out = NULL;
    return status;
}
