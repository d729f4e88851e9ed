/* Which addresses webhooks may go to: those that the operator named, and nothing behind them that he did not mean.
 *
 * Room: router/worker, pure (libcurl takes URLs apart, as it does when it calls them). Thread safety: no shared state.
 *
 * An entry is a scheme, a host and maybe a port: https://pms.example.com, http://10.1.2.3:8080; a first "*" stands for all below a
 * domain. A name may lead to public addresses only: whoever owns it could point it at a machine inside. An address that is an entry itself
 * is meant, at the entry's port only.
 */
#ifndef MAITRED_ROUTER_WORKER_ALLOW_H
#define MAITRED_ROUTER_WORKER_ALLOW_H

#include <stddef.h>
#include <sys/socket.h>

#define ALLOW_MAX 64

struct allow_entry {
    bool https;
    char host[254]; /* lower case; "*.example.com"; an IPv6 address without brackets */
    unsigned port;
};
struct allow {
    struct allow_entry entries[ALLOW_MAX];
    size_t count;
};

/* Adds an entry. NULL when it is one, else why not. */
const char *allow_add (struct allow *allow, const char *text);

/* True when an entry names the URL's scheme, host and port. */
bool allow_url (const struct allow *allow, const char *url);

/* True when a connection for such a URL may be made to this address. */
bool allow_address (const struct allow *allow, const struct sockaddr *address);

/* True for addresses of the public Internet: none of one's own machine, network, links or groups. */
bool allow_is_public (const struct sockaddr *address);

#endif
