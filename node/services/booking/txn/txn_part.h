/* What is prepared for other shards: what the files of this folder share.
 *
 * Room: node/services/booking/txn, pure; internal to the services.
 */
#ifndef MAITRED_NODE_SERVICES_TXN_TXN_PART_H
#define MAITRED_NODE_SERVICES_TXN_TXN_PART_H

#include "node/services/booking/txn/txn.h"

/* In the arena. */
void *txn_room (struct arena *arena, size_t size);
struct bytes txn_encode (struct arena *arena, const struct codec_type *type, const void *value);

/* False after refusing anybody but a node. */
bool txn_from_node (struct service_call *call);

bool txn_load (struct service_call *call, const struct id *part, struct txn_prepared *prepared);

/* Whether a part that has ended has payments, posted charges or a guest register, so that its whole has to remember it. */
bool txn_has_money (struct service_call *call, const struct reservation *part);

/* Fills in what the prepared part takes beyond the present one. False after refusing. */
bool txn_growth (struct service_call *call, const struct reservation *present, struct txn_prepared *prepared);

/* What is taken for it, as a reservation. */
struct reservation txn_taken (const struct txn_prepared *prepared);

struct txn_news txn_news_of (const struct reservation *reservation, const struct id *other);

/* One piece of news. */
void txn_hear (struct service_call *call, const struct txn_news *news);

/* After a restore: makes the part that the whole has, if there is room. */
void txn_remake (struct service_call *call, const struct txn_news *news, const struct reservation_part *taken);

/* It did not come about: its units go back. */
void txn_drop (struct service_call *call, const struct txn_prepared *prepared);

/* Says in a request with one piece of news that its sender waits. */
void txn_queue_describe (
    struct service_call *call, const struct reservation *waiting, struct txn_follow_request *request);

/* Hears that the sender waits, or with NULL that it does not. `here` is the receiver, or NULL if there is none. */
void txn_queue_hear (
    struct service_call *call, const struct txn_news *news, const struct txn_waits *sender, struct reservation *here);

#endif
