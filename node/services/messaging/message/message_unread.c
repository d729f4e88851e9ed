/* Keeps the unread conversations between guests and businesses in the inbox index. */
#include "node/services/base/feed/events_add.h"
#include "node/services/messaging/message/message.h"

#define MAIL_AGAIN_MS UINT64_C (21600000) /* a further unread message is mailed only six hours after the first */

bool message_unread (
    struct service_call *call, const struct conversation *conversation, bool of_desk, struct inbox_row *row)
{
    const struct id *id = &conversation->conversation;
    const struct key key = key_pair (TABLE_TALKER, id, of_desk ? &conversation->provider : &conversation->started_by);
    struct talker reader;
    /* A desk's copy of a booking's conversation is not the one that the guest reads. */
    bool reads = of_desk ? conversation->has_provider : conversation->has_provider != conversation->has_booking;
    *row = (struct inbox_row){of_desk ? conversation->provider : *id, INBOX_KIND_MESSAGE, *id};
    return reads && conversation->first <= conversation->last && service_load (call, &key, &talker_type, &reader) &&
           reader.read < conversation->last;
}

void message_unread_index (struct service_call *call, const struct conversation *conversation, bool is_new)
{
    if (!conversation->has_provider && !conversation->has_booking)
        return;
    for (int of_desk = 0; of_desk <= conversation->has_provider; of_desk++) {
        struct inbox_row row;
        bool waits = message_unread (call, conversation, of_desk, &row), changed = inbox_index_set (call, row, waits);
        if (is_new)
            inbox_index_renew (call, row, MAIL_AGAIN_MS);
        /* More people read the provider's feed than its messages, so this event names no real conversation. */
        if (changed && of_desk)
            events_note (call,
                &(struct feed_event){.kind = FEED_KIND_WORK, .entity = ids_of_desk_talk (&row.reader, &row.reader)},
                &row.reader);
    }
}
