/* Which faults a test has asked for, and which of them a call gets.
 *
 * It uses no socket, clock or file. Thread safety: any thread; every function takes the lock.
 *
 * Invariants
 *  1. libmaitre's own retries of a call get the same faults as its first attempt, and do not count as further calls. When
 *     the program itself repeats the request, even with the same request id, that is a new call.
 *  2. Calls with the sandbox's own token get no fault. Calls that a node answers by itself, such as the library's requests for the
 *     shard map, get only faults that name their method.
 *  3. `never_passed` is never set for a request id that has reached a node. It may be missing for one that has not.
 */
#ifndef MAITRED_ROUTER_SANDBOX_FAULTS_H
#define MAITRED_ROUTER_SANDBOX_FAULTS_H

#include <pthread.h>

#include "schemas/generated/wire.h"
#include "schemas/runtime/method.h"

#define FAULTS_RECENT_MAX 4096
#define FAULTS_PASSED_BITS (1U << 20)

enum fault_kind { FAULT_REFUSE, FAULT_DELAY, FAULT_LOSE_ANSWER, FAULT_KINDS };

struct fault_rule {
    uint64_t value;              /* the status, the delay in ms, or 1 for a lost answer; 0: the fault is off */
    uint64_t calls;              /* how many more it affects; 0: all */
    const struct method *method; /* NULL: any */
};

/* The value of each kind of fault for one call, or 0. */
struct fault_verdict {
    uint64_t values[FAULT_KINDS];
    bool never_passed; /* a refused retry of a write, none of whose attempts has reached a node */
};

struct faults {
    pthread_mutex_t lock;
    struct bytes own_token;
    struct fault_rule rules[FAULT_KINDS];
    uint64_t affected;
    uint32_t last_write_hash;
    struct fault_recent {
        const struct method *method; /* NULL: the entry is free */
        uint64_t number;
        struct id request_id;
        struct fault_verdict verdict;
        bool awaits_first;       /* a retry has overtaken the first attempt */
    } recent[FAULTS_RECENT_MAX]; /* the last affected calls, as a ring */
    uint64_t recent_count;
    uint8_t passed[FAULTS_PASSED_BITS / 8]; /* one bit for the hash of each request id that was passed on */
};

/* own_token is borrowed. */
void faults_init (struct faults *faults, const char *own_token);
void faults_set (struct faults *faults, enum fault_kind kind, const struct fault_rule *rule);
void faults_clear (struct faults *faults);
struct fault_verdict faults_decide (struct faults *faults, const struct request_header *header);
uint64_t faults_affected (struct faults *faults);

/* The placement hash of the test's most recent write. faults_decide notes it too. */
void faults_note_write (struct faults *faults, uint32_t placement_hash);
uint32_t faults_last_write (struct faults *faults);

bool faults_is_write (const struct method *method);

#endif
