/* Stands between a user's program and the gateway, and records what the program saw of each HTTP request. The gateway
 * cannot do that: it goes on after a client has given up, and it may itself be paused or dead.
 *
 * Each connection has a thread. The lines have the format of client/chaos/history/trace.h.
 *
 * Invariants
 *   1. Bytes pass unchanged, and when one side closes, so does the other.
 *   2. A request is answered only if its response began while the client was still connected.
 *   3. Of pipelined requests, only the first is recorded.
 */
#ifndef MAITRED_CLIENT_CHAOS_RECORDER_H
#define MAITRED_CLIENT_CHAOS_RECORDER_H

#include <stdint.h>

/* Passes the listener's connections to that port of 127.0.0.1, and appends to the file. Returns only if it fails. */
void recorder_run (int listener, uint32_t gateway_port, const char *path);

#endif
