/* Who may do what for a provider.
 *
 * Room: node/services/base, pure; internal to the services. Every handler that asks "is this provider the caller's?" asks here.
 *
 * A member is a row on the provider's shard, looked at when an entry is applied: who was removed can do nothing from the next entry
 * on, whatever a token says.
 *
 *   member    what it is for
 *   owner     everything
 *   staff     the desk: bookings and orders, also in a customer's name; how much there is, open or paused
 *   kitchen   orders; how much there is, open or paused
 *   courier   claims and delivers orders
 *
 * A job narrows the role staff: a waiter reads no reports, and a housekeeper only looks after the rooms. A member
 * `without_money` has no right at all in a call about money. Where the provider requires a second factor,
 * a membership gives nothing to a user who logged in without one.
 *
 * Operators may all of it everywhere. So may, in part, who could in the first release:
 *   - API keys of the scope all_providers book and order for anybody; with the role staff or courier they do what that role did.
 *   - A provider whose record counts no members is older than memberships. Its owner is who its record names, and until the first members are
 *     added, whoever has the role staff or courier acts for it as before: nobody is locked out by an upgrade.
 */
#ifndef MAITRED_NODE_SERVICES_BASE_RIGHTS_H
#define MAITRED_NODE_SERVICES_BASE_RIGHTS_H

#include "node/services/base/service_call.h"
#include "schemas/generated/members.h"

/* What somebody may do for a provider: a set. */
enum right {
    RIGHT_MANAGE = 1,      /* the provider, its members, its offers and prices */
    RIGHT_STOCK = 2,       /* how much there is of an offer, and whether it is open */
    RIGHT_BOOKINGS = 4,    /* see, cancel and move what is booked of it */
    RIGHT_APPROVE = 8,     /* book what needs the provider's approval */
    RIGHT_FOR_OTHERS = 16, /* book and order in a customer's name */
    RIGHT_ORDERS = 32,     /* see and advance its orders */
    RIGHT_DELIVER = 64,    /* claim its orders */
    RIGHT_REPORTS = 128,   /* read its reports, and its lists of all payments, receipts and invoices */
    RIGHT_ROOMS = 256,     /* see which rooms are in use, and mark them as clean or dirty */
    RIGHT_CORRECT = 512,   /* refund, take payments back and lower bills */
    RIGHT_REGISTER = 1024, /* read and change its guest register */
    RIGHT_MONEY = 2048,    /* see what is paid and due for its bookings */
};

/* What the caller may do for the provider. */
unsigned rights_of (struct service_call *call, const struct id *provider);

/* True when the caller has the right (one). */
static inline bool rights_may (struct service_call *call, const struct id *provider, enum right right)
{
    return (rights_of (call, provider) & right) != 0;
}

/* False after refusing (NOT_YOURS) a waiter from whom the owner has taken RIGHT_CORRECT or RIGHT_REGISTER. The caller
 * checks everybody else. */
bool rights_check_waiter (struct service_call *call, const struct id *provider, enum right right, const char *field);

/* True when the provider requires a second factor, and the caller is a user who logged in without one. */
bool rights_lacks_factor (struct service_call *call, const struct id *provider);

/* An API key that acts for all providers, as those of the first release do. */
bool rights_is_machine (const struct service_call *call);

/* True when the caller is a member, or the owner of a provider that is older than memberships. */
bool rights_is_member (struct service_call *call, const struct provider *provider);

/* True when the caller is in the conversation: nobody else reads it, operators neither. */
bool rights_in_conversation (struct service_call *call, const struct id *conversation);

/* True when the caller reads and answers the messages to the provider: its owner and staff do, and on an order the
 * kitchen. Operators as such do not. */
bool rights_answers_messages (struct service_call *call, const struct id *provider, bool on_order);

/* False after refusing: a user whom administrators have left no role books and orders nothing. */
bool rights_may_buy (struct service_call *call);

/* A customer without an account. */
bool rights_is_guest (const struct service_call *call);

/* Refuses (NO_GUESTS) what only customers with an account get. */
void rights_refuse_guest (struct service_call *call);

/* False after refusing a customer without an account (NO_GUESTS). */
bool rights_has_account (struct service_call *call);

/* True when the caller may still work on an order that they claimed; `rights` are theirs for its provider. */
bool rights_still_delivers (unsigned rights);

/* The row of a member; false when there is none. */
bool rights_load_member (
    struct service_call *call, const struct id *provider, const struct id *who, struct member *member);

#endif
