/* The routes whose bodies are picture files. Each begins as an ordinary call, photo.Create or photo.Read, and goes on
 * here with one call for each chunk. Only one chunk is under way at a time, so that bookings pass between them. */
#include <string.h>

#include "router/gateway/api/api.h"
#include "router/gateway/api/photo_cache.h"
#include "schemas/formats/picture.h"
#include "schemas/generated/methods.h"
#include "schemas/runtime/assert.h"

#define CHUNK_BYTES PHOTO_CHUNK_LEN_MAX

bool photos_is_upload (const struct exchange *exchange)
{
    const char *last = strrchr (exchange->path, '/');
    return strcmp (exchange->verb, "POST") == 0 && api_owns (exchange->path) && strcmp (last, "/photos") == 0;
}

void photos_refuse (struct exchange *exchange, enum picture_verdict verdict)
{
    unsigned code = verdict == PICTURE_TOO_MANY_BYTES ? MHD_HTTP_CONTENT_TOO_LARGE : MHD_HTTP_BAD_REQUEST;
    problem_answer (exchange, code, picture_reason (verdict), NULL, "%s", picture_message (verdict));
}

static void refuse_unavailable (struct exchange *exchange, const char *message)
{
    problem_answer (exchange, MHD_HTTP_SERVICE_UNAVAILABLE, "NODE_BUSY", NULL, "%s", message);
    answer_header (exchange, MHD_HTTP_HEADER_RETRY_AFTER, "1");
}

void photos_refuse_busy (struct exchange *exchange)
{
    refuse_unavailable (exchange, "this gateway is transferring too many files at once; try again");
}

static bool decode (
    struct exchange *exchange, const struct maitre_reply *reply, const struct codec_type *type, void *value)
{
    if (reply->status != MAITRE_OK)
        show_reply (exchange, reply);
    else if (codec_decode (type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, value, NULL) !=
             STATUS_OK)
        problem_answer (exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL, "a node's answer is not understood");
    else
        return true;
    return false;
}

static bool call_about_photo (struct exchange *exchange, uint32_t number, const void *request, maitre_reply_fn *answer)
{
    const struct method *method = method_by_number (number);
    struct id request_id = id_make (gateway_now_ms (), id_hash (&exchange->photo.id), gateway_random ());
    static uint8_t body[PHOTO_WRITE_REQUEST_ENCODED_MAX];
    size_t len = 0;
    enum status status = codec_encode (method->request, request, body, sizeof body, &len);
    maitre_assert (status == STATUS_OK);
    return api_call (exchange, method->name, bytes_of (body, len), exchange->token, &request_id, answer);
}

/* ---- uploads */

bool photos_take_file (struct exchange *exchange)
{
    enum picture_verdict verdict = picture_clean ((uint8_t *) exchange->body, &exchange->body_len);
    if (verdict != PICTURE_FINE) {
        photos_refuse (exchange, verdict);
        return false;
    }
    json_object_set_new (exchange->input, "size", json_integer ((json_int_t) exchange->body_len));
    return true;
}

static void show_uploaded (struct exchange *exchange, const struct photo_upload_reply *upload)
{
    char id[ID_TEXT_LEN + 1];
    json_t *whole = fields_write (&exchange->context, exchange->route->reply, upload);
    answer_json (exchange, MHD_HTTP_CREATED, json_incref (json_object_get (whole, "photo")), "application/json");
    json_decref (whole);
    id_format (&upload->upload, id);
    answer_header (exchange, MHD_HTTP_HEADER_LOCATION, "/v1/photos/%s", id);
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store");
    if (exchange->photo.replayed)
        answer_header (exchange, "Idempotency-Replayed", "true");
}

static void uploaded (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user);

/* After photo.Create and after each photo.Write. An upload that stops here is removed by the cluster when it expires,
 * and a retry with the same Idempotency-Key resumes it until then. */
static void upload_next (struct exchange *exchange, const struct maitre_reply *reply)
{
    struct photo_upload_reply upload;
    if (!decode (exchange, reply, &photo_upload_reply_type, &upload))
        return;
    if (upload.has_photo || upload.received >= exchange->body_len) {
        show_uploaded (exchange, &upload);
        return;
    }
    size_t left = exchange->body_len - upload.received;
    struct photo_write_request write = {.photo = upload.upload,
        .offset = upload.received,
        .data = bytes_of (exchange->body + upload.received, left < CHUNK_BYTES ? left : CHUNK_BYTES)};
    exchange->photo.id = upload.upload;
    call_about_photo (exchange, METHOD_NUMBER_PHOTO_WRITE, &write, uploaded);
}

static void uploaded (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    (void) client;
    (void) call;
    upload_next (user, reply);
}

/* ---- downloads */

static void add_lasting_headers (struct exchange *exchange, const char *id)
{
    answer_header (exchange, MHD_HTTP_HEADER_ETAG, "\"%s\"", id);
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "public, max-age=31536000, immutable");
}

static void show_file (struct exchange *exchange, const char *type)
{
    struct photo_file *file = exchange->photo.file;
    char id[ID_TEXT_LEN + 1];
    exchange->response =
        MHD_create_response_from_buffer_with_free_callback_cls (file->size, file->data, photo_cache_release, file);
    if (exchange->response == NULL) {
        photos_refuse_busy (exchange);
        return;
    }
    exchange->photo.file = NULL; /* the response has the reference */
    exchange->code = MHD_HTTP_OK;
    id_format (&file->id, id);
    answer_header (exchange, MHD_HTTP_HEADER_CONTENT_TYPE, "%s", type);
    add_lasting_headers (exchange, id);
}

/* Ends the loading of the exchange's file, and answers those that waited for it. `type` is NULL after a failure. */
static void download_end (struct exchange *exchange, const char *type)
{
    struct photo_file *file = exchange->photo.file;
    photo_cache_loaded (file, type != NULL);
    while (file->waiting != NULL) {
        struct exchange *other = file->waiting;
        file->waiting = other->photo.next;
        if (type != NULL) {
            file->references++;
            other->photo.file = file;
            show_file (other, type);
        } else {
            refuse_unavailable (other, "the photo could not be read from the cluster; try again");
        }
        work_settle (other);
    }
    if (type != NULL)
        show_file (exchange, type);
}

static void downloaded (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user);

static void download_next (struct exchange *exchange)
{
    struct photo_read_request read = {
        .photo = exchange->photo.id, .has_offset = true, .offset = exchange->photo.filled};
    if (!call_about_photo (exchange, METHOD_NUMBER_PHOTO_READ, &read, downloaded))
        download_end (exchange, NULL);
}

/* False after answering with an error. */
static bool take_downloaded (struct exchange *exchange, const struct photo_read_reply *chunk)
{
    struct photo_file *file = exchange->photo.file;
    if (!chunk->has_data || chunk->data.len > file->size - exchange->photo.filled) {
        problem_answer (exchange, MHD_HTTP_BAD_GATEWAY, "BAD_REPLY", NULL, "a node's answer is not understood");
        return false;
    }
    memcpy (file->data + exchange->photo.filled, chunk->data.data, chunk->data.len);
    exchange->photo.filled += chunk->data.len;
    return true;
}

static void downloaded (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct exchange *exchange = user;
    struct photo_read_reply chunk;
    (void) client;
    (void) call;
    if (!decode (exchange, reply, &photo_read_reply_type, &chunk) || !take_downloaded (exchange, &chunk))
        download_end (exchange, NULL);
    else if (exchange->photo.filled < exchange->photo.file->size)
        download_next (exchange);
    else
        download_end (exchange, picture_media_type ((enum picture_format) chunk.format));
}

/* After the read without an offset, which says that the photo exists. */
static void download_begin (struct exchange *exchange, const struct maitre_reply *reply)
{
    const char *known = exchange_header (exchange, MHD_HTTP_HEADER_IF_NONE_MATCH);
    struct photo_read_reply about;
    char id[ID_TEXT_LEN + 1];
    if (!decode (exchange, reply, &photo_read_reply_type, &about))
        return;
    const char *type = picture_media_type ((enum picture_format) about.format);
    enum status status =
        id_parse (bytes_text (json_string_value (json_object_get (exchange->input, "id"))), &exchange->photo.id);
    maitre_assert (status == STATUS_OK); /* the call was made with it */
    id_format (&exchange->photo.id, id);
    if (known != NULL && strstr (known, id) != NULL) {
        answer_bytes (exchange, MHD_HTTP_NOT_MODIFIED, type, "", 0);
        add_lasting_headers (exchange, id);
        return;
    }
    exchange->photo.file = photo_cache_find (exchange->gateway, &exchange->photo.id);
    if (exchange->photo.file != NULL) {
        show_file (exchange, type);
        return;
    }
    struct photo_file *loading = photo_cache_loading (exchange->gateway, &exchange->photo.id);
    if (loading != NULL) { /* a suspended exchange stays until it is answered, so neither of the two can vanish */
        exchange->photo.next = loading->waiting;
        loading->waiting = exchange;
        return;
    }
    exchange->photo.file = photo_cache_new_file (exchange->gateway, &exchange->photo.id, about.size);
    if (exchange->photo.file != NULL)
        download_next (exchange);
    else
        photos_refuse_busy (exchange);
}

bool photos_answered (struct exchange *exchange, const struct maitre_reply *reply)
{
    if (exchange->method->number == METHOD_NUMBER_PHOTO_CREATE) {
        exchange->photo.replayed = reply->replayed;
        upload_next (exchange, reply);
    } else if (exchange->method->number == METHOD_NUMBER_PHOTO_READ) {
        download_begin (exchange, reply);
    } else {
        return false;
    }
    return true;
}
