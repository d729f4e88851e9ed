/* Tells systemd that the program has started, so that `systemctl start` fails when the start does (Type=notify).
 *
 * Module: router/program. Thread safety: call it from main ().
 */
#ifndef MAITRED_ROUTER_PROGRAM_PROGRAM_NOTIFY_H
#define MAITRED_ROUTER_PROGRAM_PROGRAM_NOTIFY_H

/* Does nothing without $NOTIFY_SOCKET. */
void program_notify_ready (void);

#endif
