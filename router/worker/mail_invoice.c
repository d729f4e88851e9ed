/* Reads the document and the recipient that a task of invoice.Send names. The task has the recipient's position in
 * `mailed_to` and the invoice's number, but no address, so an erased address is gone from waiting and dead tasks too. */
#include <stdlib.h>

#include "router/worker/worker.h"
#include "schemas/generated/invoice.h"

#define TASK_BYTES 10

struct memory {
    struct mail_invoice found;
    struct invoice_get_reply reply;
    max_align_t rest[];
};

static struct memory *decode (struct maitre_bytes body)
{
    size_t arena_bytes = invoice_get_reply_type.arena_max;
    struct memory *memory = calloc (1, sizeof *memory + arena_bytes + body.len);
    struct arena arena;
    if (memory == NULL)
        return NULL;
    arena_init (&arena, (uint8_t *) memory->rest, arena_bytes);
    struct bytes copy = bytes_of (memcpy ((uint8_t *) memory->rest + arena_bytes, body.data, body.len), body.len);
    if (codec_decode (&invoice_get_reply_type, copy, CODEC_LENIENT, &arena, &memory->reply, NULL) == STATUS_OK)
        return memory;
    free (memory);
    return NULL;
}

enum task_end mail_invoice_find (struct run *run, const struct maitred_task *task, struct mail_invoice **found)
{
    const uint8_t *data = task->data.data;
    struct invoice_get_request request = {.number = task->data.len == TASK_BYTES ? bytes_get_u64 (data + 2) : 0,
        .has_with_logo = true,
        .with_logo = true};
    uint8_t body[INVOICE_GET_REQUEST_ENCODED_MAX];
    size_t len = 0;
    struct maitre_reply *reply = NULL;
    memcpy (&request.provider, &task->provider, sizeof request.provider);
    run_say (run, "the task or its invoice cannot be read");
    if (codec_encode (&invoice_get_request_type, &request, body, sizeof body, &len) != STATUS_OK)
        return TASK_DEAD;
    enum maitre_status status =
        maitre_call (run->client, "invoice.Get", (struct maitre_bytes){body, len}, NULL, &reply);
    struct memory *memory = status == MAITRE_OK ? decode (reply->body) : NULL;
    if (status != MAITRE_OK)
        run_say (run, "%s", maitre_error (run->client)->message);
    maitre_reply_destroy (&reply);
    if (memory == NULL)
        return status == MAITRE_NOT_FOUND ? TASK_DONE : TASK_AGAIN;
    const struct invoice *invoice = memory->found.invoice = &memory->reply.invoice;
    if (data[1] >= invoice->mailed_to_count) {
        free (memory);
        return TASK_DONE;
    }
    memcpy (memory->found.to, invoice->mailed_to[data[1]].data, invoice->mailed_to[data[1]].len);
    if (invoice->has_language)
        memcpy (memory->found.language, invoice->language.data, invoice->language.len);
    *found = &memory->found;
    return TASK_DONE;
}
