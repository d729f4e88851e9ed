#ifndef MAITRED_LEGACY_GENERATED_MESSAGE_H
#define MAITRED_LEGACY_GENERATED_MESSAGE_H

#include "schemas/runtime/codec.h"

#define MESSAGE_TEXT_LEN_MAX 4000

struct conversation {
    struct id conversation;
    bool pair; /* a permanent conversation between two people; its id is derived from theirs */
    bool has_title;
    struct bytes title; /* the title of a group */
    uint64_t version; /* increases with every message and every change of participants */
    struct id started_by;
    uint64_t created_ms;
    uint64_t first; /* the number of the oldest retained message; greater than `last` if there is none */
    uint64_t last; /* the number of the newest message; numbers start at 1 and have no gaps */
    uint64_t changed_ms;
    uint64_t people; /* the number of participants */
    uint64_t oldest_ms; /* the time of message `first` */
    bool has_provider;
    struct id provider;
};
#define CONVERSATION_ENCODED_MAX 252
#define CONVERSATION_ARENA_MAX (UINT64_C (0))
extern const struct codec_type conversation_type;

/* A participant in a conversation. */
struct talker {
    struct id person;
    bool has_login;
    struct bytes login; /* a user's login, for display */
    uint64_t first; /* the first message that they may read; messages from before they joined are hidden */
    uint64_t read; /* the last message that they have read */
    uint64_t since_ms;
    struct id added_by;
    bool has_left;
    bool left; /* they have left, and can no longer read the conversation */
};
#define TALKER_ENCODED_MAX 136
#define TALKER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type talker_type;

struct message {
    uint64_t number;
    uint64_t at_ms;
    struct id from;
    struct bytes text; /* empty if the author's data was erased */
    bool has_login;
    struct bytes login; /* the author's login */
};
#define MESSAGE_ENCODED_MAX 4110
#define MESSAGE_ARENA_MAX (UINT64_C (0))
extern const struct codec_type message_type;

struct find_person_request {
    struct bytes login;
};
#define FIND_PERSON_REQUEST_ENCODED_MAX 68
#define FIND_PERSON_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type find_person_request_type;

struct find_person_reply {
    struct id person;
    struct bytes login;
    bool has_name;
    struct bytes name;
    struct id conversation; /* the id of the conversation between this person and the caller; it exists once either has started it */
};
#define FIND_PERSON_REPLY_ENCODED_MAX 227
#define FIND_PERSON_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type find_person_reply_type;

struct new_talker {
    bool has_login;
    struct bytes login; /* of a user */
    bool has_person;
    struct id person; /* the id from message.FindPerson; default: the first user who had the login. Give it alone for an API key */
};
#define NEW_TALKER_ENCODED_MAX 86
#define NEW_TALKER_ARENA_MAX (UINT64_C (0))
extern const struct codec_type new_talker_type;

struct start_conversation_request {
    struct id conversation; /* for two people, the id from message.FindPerson; for a group, a new id */
    struct new_talker *people; /* 1..63; not including the caller */
    size_t people_count;
    bool has_title;
    struct bytes title;
    bool has_login;
    struct bytes login; /* the caller's login, shown to the others; omitted only by API keys */
    bool has_login_users;
    struct id *login_users; /* 1..64; leave it out: the node sets it for logins that a deleted user had before */
    size_t login_users_count;
};
#define START_CONVERSATION_REQUEST_PEOPLE_COUNT_MAX 63
#define START_CONVERSATION_REQUEST_LOGIN_USERS_COUNT_MAX 64
#define START_CONVERSATION_REQUEST_ENCODED_MAX 6723
#define START_CONVERSATION_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 63 * sizeof (struct new_talker) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type start_conversation_request_type;

struct contact_provider_request {
    struct id provider;
    bool has_login;
    struct bytes login; /* the caller's login, shown to the desk; omitted only by API keys */
};
#define CONTACT_PROVIDER_REQUEST_ENCODED_MAX 86
#define CONTACT_PROVIDER_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type contact_provider_request_type;

struct add_people_request {
    struct id conversation;
    struct new_talker *people; /* 1..63; they can read only messages sent after they join */
    size_t people_count;
    bool has_login_users;
    struct id *login_users; /* 1..64; leave it out: the node sets it for logins that a deleted user had before */
    size_t login_users_count;
};
#define ADD_PEOPLE_REQUEST_PEOPLE_COUNT_MAX 63
#define ADD_PEOPLE_REQUEST_LOGIN_USERS_COUNT_MAX 64
#define ADD_PEOPLE_REQUEST_ENCODED_MAX 6533
#define ADD_PEOPLE_REQUEST_ARENA_MAX (UINT64_C (0) \
    + 63 * sizeof (struct new_talker) + ARENA_ALIGNMENT \
    + 64 * sizeof (struct id) + ARENA_ALIGNMENT)
extern const struct codec_type add_people_request_type;

struct leave_conversation_request {
    struct id conversation;
    bool has_person;
    struct id person; /* another participant to remove; only the group's creator may do so */
};
#define LEAVE_CONVERSATION_REQUEST_ENCODED_MAX 37
#define LEAVE_CONVERSATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type leave_conversation_request_type;

struct conversation_reply {
    struct id conversation;
    uint64_t version;
    uint64_t last;
    uint64_t people;
};
#define CONVERSATION_REPLY_ENCODED_MAX 49
#define CONVERSATION_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type conversation_reply_type;

struct get_conversation_request {
    struct id conversation;
};
#define GET_CONVERSATION_REQUEST_ENCODED_MAX 19
#define GET_CONVERSATION_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type get_conversation_request_type;

struct get_conversation_reply {
    struct conversation conversation;
    struct talker *people; /* 0..256; including those who have left */
    size_t people_count;
};
#define GET_CONVERSATION_REPLY_PEOPLE_COUNT_MAX 256
#define GET_CONVERSATION_REPLY_ENCODED_MAX 35074
#define GET_CONVERSATION_REPLY_ARENA_MAX (UINT64_C (0) \
    + 256 * sizeof (struct talker) + ARENA_ALIGNMENT)
extern const struct codec_type get_conversation_reply_type;

struct send_message_request {
    struct id conversation;
    struct bytes text;
};
#define SEND_MESSAGE_REQUEST_ENCODED_MAX 4023
#define SEND_MESSAGE_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type send_message_request_type;

struct send_message_reply {
    struct id conversation;
    uint64_t number;
    uint64_t at_ms;
};
#define SEND_MESSAGE_REPLY_ENCODED_MAX 39
#define SEND_MESSAGE_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type send_message_reply_type;

struct read_messages_request {
    struct id conversation;
    bool has_after;
    uint64_t after; /* the messages after this number, oldest first; default: the newest messages */
    bool has_before;
    uint64_t before; /* only messages before this number; without `after`, the last of them */
    bool has_limit;
    uint64_t limit; /* default 50 */
};
#define READ_MESSAGES_REQUEST_ENCODED_MAX 42
#define READ_MESSAGES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type read_messages_request_type;

struct read_messages_reply {
    struct message *messages; /* 0..200; always in ascending order */
    size_t messages_count;
    uint64_t first; /* the number of the oldest message that the caller may read */
    uint64_t last; /* the number of the newest message */
    uint64_t read; /* the last message that they have read */
    uint64_t read_by_all; /* all other participants have read up to this message */
    struct bytes cursor; /* pass it to events.Read for this conversation to be notified of new messages */
};
#define READ_MESSAGES_REPLY_MESSAGES_COUNT_MAX 200
#define READ_MESSAGES_REPLY_ENCODED_MAX 822111
#define READ_MESSAGES_REPLY_ARENA_MAX (UINT64_C (0) \
    + 200 * sizeof (struct message) + ARENA_ALIGNMENT)
extern const struct codec_type read_messages_reply_type;

struct ack_messages_request {
    struct id conversation;
    uint64_t read; /* the last message read; a lower number than before has no effect */
};
#define ACK_MESSAGES_REQUEST_ENCODED_MAX 29
#define ACK_MESSAGES_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type ack_messages_request_type;

struct ack_messages_reply {
    struct id conversation;
    uint64_t read;
};
#define ACK_MESSAGES_REPLY_ENCODED_MAX 29
#define ACK_MESSAGES_REPLY_ARENA_MAX (UINT64_C (0))
extern const struct codec_type ack_messages_reply_type;

/* A summary of a conversation, as shown in a list. */
struct talk {
    struct id conversation;
    bool pair;
    bool has_title;
    struct bytes title;
    struct bytes *logins; /* 0..4; the logins of some participants other than the caller */
    size_t logins_count;
    uint64_t people;
    uint64_t unread;
    uint64_t changed_ms;
    bool has_latest;
    struct message latest; /* the newest message, unless it was sent before the caller joined */
    bool has_provider;
    struct id provider; /* the provider whose desk takes part */
};
#define TALK_LOGINS_COUNT_MAX 4
#define TALK_ENCODED_MAX 4571
#define TALK_ARENA_MAX (UINT64_C (0) \
    + 4 * sizeof (struct bytes) + ARENA_ALIGNMENT)
extern const struct codec_type talk_type;

struct list_conversations_request {
    bool has_page_size;
    uint64_t page_size;
    bool has_page_token;
    struct bytes page_token;
    bool has_provider;
    struct id provider; /* the conversations of this provider's desk, instead of the caller's own */
    bool has_changed_since;
    uint64_t changed_since; /* only conversations that have changed since then, or have unread messages */
};
#define LIST_CONVERSATIONS_REQUEST_ENCODED_MAX 641
#define LIST_CONVERSATIONS_REQUEST_ARENA_MAX (UINT64_C (0))
extern const struct codec_type list_conversations_request_type;

struct list_conversations_reply {
    struct talk *conversations; /* 0..1000; newest first within each shard */
    size_t conversations_count;
    bool has_page_token;
    struct bytes page_token;
};
#define LIST_CONVERSATIONS_REPLY_CONVERSATIONS_COUNT_MAX 1000
#define LIST_CONVERSATIONS_REPLY_ENCODED_MAX 4571609
#define LIST_CONVERSATIONS_REPLY_ARENA_MAX (UINT64_C (0) \
    + 1000 * sizeof (struct talk) + ARENA_ALIGNMENT \
    + 1000 * TALK_ARENA_MAX)
extern const struct codec_type list_conversations_reply_type;

#endif
