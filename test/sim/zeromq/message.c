/* Frames, messages and their queues, and zmq_msg_t. */
#include <stdlib.h>
#include <string.h>

#include "test/sim/zeromq/model.h"

/* What a zmq_msg_t holds: a frame, or the caller's own memory. */
struct content {
    struct frame *frame;
    void *data, *hint;
    size_t len;
    zmq_free_fn *release;
};

static_assert (sizeof (struct content) <= sizeof (zmq_msg_t), "it must fit");

static struct frame *frame_new (struct bytes data)
{
    struct frame *frame = os_alloc (sizeof *frame + data.len);
    frame->len = data.len;
    if (data.data != NULL)
        memcpy (frame->data, data.data, data.len);
    return frame;
}

struct message *message_new (void)
{
    return os_alloc (sizeof (struct message));
}

void message_add (struct message *message, struct bytes data)
{
    struct frame *frame = frame_new (data);
    *(message->first == NULL ? &message->first : &message->last->next) = frame;
    message->last = frame;
    message->bytes += data.len;
}

struct message *message_copy (const struct message *message)
{
    struct message *copy = message_new ();
    for (const struct frame *frame = message->first; frame != NULL; frame = frame->next)
        message_add (copy, bytes_of (frame->data, frame->len));
    return copy;
}

void message_free (struct message *message)
{
    while (message != NULL && message->first != NULL) {
        struct frame *frame = message->first;
        message->first = frame->next;
        free (frame);
    }
    free (message);
}

void queue_push (struct queue *queue, struct message *message)
{
    message->next = NULL;
    *(queue->first == NULL ? &queue->first : &queue->last->next) = message;
    queue->last = message;
    queue->count++;
    queue->bytes += message->bytes;
}

struct message *queue_pop (struct queue *queue)
{
    struct message *message = queue->first;
    if (message == NULL)
        return NULL;
    queue->first = message->next;
    queue->count--;
    queue->bytes -= message->bytes;
    return message;
}

void queue_clear (struct queue *queue)
{
    while (queue->first != NULL)
        message_free (queue_pop (queue));
}

static struct content *content_of (const zmq_msg_t *message)
{
    return (struct content *) message;
}

SIMULATED (int, zmq_msg_init_data, zmq_msg_t *message, void *data, size_t len, zmq_free_fn *release, void *hint)
{
    *content_of (message) = (struct content){.data = data, .hint = hint, .len = len, .release = release};
    return 0;
}

SIMULATED (int, zmq_msg_init, zmq_msg_t *message)
{
    static char nothing;
    return simulated_zmq_msg_init_data (message, &nothing, 0, NULL, NULL);
}

int simulated_zmq_msg_close (zmq_msg_t *message)
{
    struct content *content = content_of (message);
    if (content->release != NULL)
        content->release (content->data, content->hint);
    free (content->frame);
    return simulated_zmq_msg_init (message);
}

void message_set_frame (zmq_msg_t *message, struct frame *frame)
{
    simulated_zmq_msg_close (message);
    *content_of (message) = (struct content){.frame = frame, .data = frame->data, .len = frame->len};
}

SIMULATED (int, zmq_msg_init_size, zmq_msg_t *message, size_t len)
{
    simulated_zmq_msg_init (message);
    message_set_frame (message, frame_new ((struct bytes){.len = len}));
    return 0;
}

SIMULATED (int, zmq_msg_copy, zmq_msg_t *to, zmq_msg_t *from)
{
    const struct content *content = content_of (from);
    struct frame *frame = frame_new (bytes_of (content->data, content->len));
    if (content->frame != NULL) {
        frame->source = content->frame->source;
        frame->more = content->frame->more;
    }
    message_set_frame (to, frame);
    return 0;
}

SIMULATED (int, zmq_msg_move, zmq_msg_t *to, zmq_msg_t *from)
{
    simulated_zmq_msg_close (to);
    *content_of (to) = *content_of (from);
    return simulated_zmq_msg_init (from);
}

void *simulated_zmq_msg_data (zmq_msg_t *message)
{
    return content_of (message)->data;
}

size_t simulated_zmq_msg_size (const zmq_msg_t *message)
{
    return content_of (message)->len;
}

SIMULATED (int, zmq_msg_more, const zmq_msg_t *message)
{
    return content_of (message)->frame != NULL && content_of (message)->frame->more;
}

static const struct pipe *source_of (const zmq_msg_t *message)
{
    return content_of (message)->frame != NULL ? content_of (message)->frame->source : NULL;
}

SIMULATED (int, zmq_msg_get, const zmq_msg_t *message, int property)
{
    maitre_assert (property == ZMQ_SRCFD);
    return source_of (message) != NULL ? source_of (message)->descriptor.fd : os_error (EINVAL);
}

SIMULATED (const char *, zmq_msg_gets, const zmq_msg_t *message, const char *property)
{
    const struct pipe *pipe = source_of (message);
    bool is_user = strcmp (property, "User-Id") == 0;
    maitre_assert (is_user || strcmp (property, "Peer-Address") == 0);
    const char *text = pipe == NULL ? "" : is_user ? pipe->user : pipe->address;
    return text[0] != '\0' ? text : NULL;
}
