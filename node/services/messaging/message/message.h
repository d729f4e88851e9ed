/* Messages: conversations of two and of groups, which only who is in them reads.
 *
 * Room: node/services/messaging/message, pure; internal to the services. Ownership: as service_call.h says.
 *
 * A conversation lives on one shard with all its messages, so that they have one order: that of the log. The one between two people has an
 * id that follows from theirs: whoever writes first, there is one. A message, and whoever comes or goes, is an event of the feed,
 * without the text: who waits there reads what is new.
 *
 * A customer and a provider's desk have one conversation too, on the provider's shard. The provider is a participant under its own
 * id. Its owner and staff read and write as that participant, so they share one read mark, and their messages name no person.
 *
 * Invariants (message_recount)
 *   1. Of a conversation the messages `first` .. `last` are there, with times that never go back, and no others.
 *   2. `people` counts the talkers that have not left. Each who is or was in it has a row of TABLE_PERSON_CONVERSATION.
 *   3. A read mark only grows, and is never ahead of `last`.
 *   4. Messages leave by a drop_messages entry alone, oldest first. The conversation stays.
 */
#ifndef MAITRED_NODE_SERVICES_MESSAGE_MESSAGE_H
#define MAITRED_NODE_SERVICES_MESSAGE_MESSAGE_H

#include "node/services/base/recount/recount.h"
#include "node/services/base/feed/inbox_index.h"
#include "node/services/base/ids.h"
#include "node/services/base/service_call.h"
#include "schemas/generated/message.h"

#define MESSAGE_PEOPLE_MAX 256   /* who are or were in one conversation */
#define MESSAGE_KEPT_MAX 50000   /* messages of one conversation */
#define MESSAGE_BOOKING_MAX 1000 /* of one on a booking, which one entry can erase */
#define MESSAGE_TALKS_MAX 1000   /* conversations of a shard that one may be in when he starts another */
#define MESSAGE_DROPPED_MAX 1000 /* that leave by one entry */
#define MESSAGE_TTL_MS_DEFAULT UINT64_C (31536000000) /* a year */

/* The id of the conversation between two: it does not matter who asks. */
struct id message_pair_id (const struct id *one, const struct id *other);

/* True for such an id, and for one of ids_of_desk_talk. */
bool message_is_pair (const struct id *conversation);

/* ---- message_talk.c: what the handlers share */

/* Loads the conversation and the caller's row in it; refuses (false) when there is none, or none that he is in. */
bool message_open (
    struct service_call *call, const struct id *id, struct conversation *conversation, struct talker *caller);

/* Counts a change, publishes it, and stores. */
void message_change (struct service_call *call, struct conversation *conversation);

void message_store_talker (struct service_call *call, const struct id *conversation, const struct talker *talker);

/* Who is or was in it, in order of their ids; returns how many, at most MESSAGE_PEOPLE_MAX. */
size_t message_gather (struct service_call *call, const struct id *conversation, struct talker *talkers);

struct key message_key (const struct id *conversation, uint64_t number);
struct key message_due_key (const struct conversation *conversation);

/* Gives the message the next number and the present time, and stores it and the conversation. */
void message_append (struct service_call *call, struct conversation *conversation, struct message message);

/* ---- message_unread.c */

/* The inbox row of the desk or of the guest. Returns whether they have unread messages from the other side. */
bool message_unread (
    struct service_call *call, const struct conversation *conversation, bool of_desk, struct inbox_row *row);

/* Updates both rows after a read mark has moved, or a message has come (`is_new`) or gone. */
void message_unread_index (struct service_call *call, const struct conversation *conversation, bool is_new);

/* ---- message_booking.c */

service_apply message_open_booking_apply, message_find_booking_read;

/* For a desk's copy, the reservation and the guest's name. They are zero and empty if the desk no longer has them. */
struct bytes message_booking_guest (struct service_call *call, const struct conversation *copy, struct id *reservation);

/* Fills in from which business and to which parties a new message goes. False if nobody would get it. */
bool message_booking_address (struct service_call *call, const struct conversation *copy, struct message *message);
void message_booking_pass_on (
    struct service_call *call, const struct conversation *copy, const struct message *message);

/* The message of a row of TABLE_NEWS. False if it is gone. */
bool message_booking_load (
    struct service_call *call, const struct id *conversation, const struct id *to, struct booking_message *sent);
void message_booking_deliver (struct service_call *call, const struct booking_message *sent);

/* ---- handlers */
service_apply message_find_person_read; /* message_people.c */
service_apply message_start_apply;
service_apply message_contact_provider_apply;
service_apply message_add_people_apply;
service_apply message_leave_apply;
service_apply message_send_apply; /* message_send.c */
service_apply message_ack_apply;
service_apply message_read_read; /* message_read.c */
service_apply message_get_read;
service_apply message_list_read;

/* ---- message_drop.c: the end of the retention */

/* Applies a drop_messages entry: what was written until then leaves. */
void message_drop (struct service_call *call, uint64_t cut_ms);

/* When the next such entry is due, UINT64_MAX for never; and its cut at time_ms. */
uint64_t message_deadline (const struct services_config *config, struct state *state);
uint64_t message_cut (const struct services_config *config, uint64_t time_ms);

service_recount message_recount;

#endif
