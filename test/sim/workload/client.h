/* A thread of the clients' process, with its own handle of libmaitre. */
#ifndef MAITRED_TEST_SIM_WORKLOAD_CLIENT_H
#define MAITRED_TEST_SIM_WORKLOAD_CLIENT_H

#include <maitre.h>

#include "test/sim/nodes/history.h"

struct sim_answer {
    enum status status;
    const char *reason; /* never NULL */
    const char *message;
    bool maybe_applied;
    struct bytes body;
};

struct sim_client {
    struct maitre *handle;
    struct maitre_reply *reply; /* of its last blocking call, with which the next two end */
    struct sim_answer answer;
    void *value;
    uint32_t deadline_ms; /* of its blocking calls; 0: the usual one */
    bool is_patient;
    const struct id *api_key; /* an administrator's, for its blocking calls; NULL: the usual one */
};

void sim_client_open (struct sim_client *self);
/* Its calls make one attempt, and wait a minute for the answer. */
void sim_client_open_patient (struct sim_client *self);
struct sim_answer sim_client_answer (const struct maitre_reply *reply);
/* Whether the cluster could not decide the call, so that the same request may still succeed. */
bool sim_client_is_outage (const struct sim_answer *answer);
bool sim_client_refused (const struct sim_answer *answer, const char *reason);

/* The decoded reply, which the caller frees. */
void *sim_client_decode (const struct method *method, struct bytes body);

struct principal sim_client_admin (void);
/* A token of that caller, which stays valid until the next call. After an answer that refuses one, all are made anew. */
const char *sim_client_token (const struct principal *principal);
struct maitre_call_options sim_client_options (const struct principal *principal, const struct id *request_id);
/* An id of that shard, at its log time. */
struct id sim_client_new_id (uint32_t shard);

/* A blocking call of an administrator. `node` 0 lets the library choose; `request_id` may be NULL. Returns the decoded
 * reply, or NULL if self->answer is not OK. */
const void *sim_client_call (
    struct sim_client *self, uint32_t method, const void *request, uint32_t node, const struct id *request_id);
/* The same for a write to the system shard, repeated until it is decided. */
const void *sim_client_insist (struct sim_client *self, uint32_t method, const void *request);

#endif
