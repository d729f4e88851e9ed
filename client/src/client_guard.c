/* Who may use a handle now, and the words for who may not: no handle at all, the child of a fork, a second thread, a
 * callback that waits. What such a caller is told must not touch the handle, so it is kept for the thread.
 */
#include <stdarg.h>

#include "client/src/client.h"

static thread_local struct {
    const struct maitre *client; /* that the last refusal is about */
    bool refused;
    struct maitre_error error;
} here;

static enum maitre_status refuse (
    const struct maitre *client, enum maitre_status status, const char *reason, const char *message)
{
    here.client = client;
    here.refused = true;
    return (enum maitre_status) client_error (&here.error, (enum status) status, reason, "%s", message);
}

void client_guard_made (const struct maitre_error *error)
{
    here.client = NULL;
    here.refused = error != NULL;
    if (error != NULL)
        here.error = *error;
}

enum maitre_status client_enter (struct maitre *client, bool waits)
{
    const void *nobody = NULL;
    if (client == NULL && here.refused && here.client == NULL)
        return here.error.status; /* why maitre_new failed is the best answer */
    if (client == NULL)
        return refuse (
            NULL, MAITRE_FAILED_PRECONDITION, "NO_HANDLE", "there is no handle (NULL); make one with maitre_new");
    if (!client_alive (client))
        return refuse (client, MAITRE_FAILED_PRECONDITION, "FORKED",
            "this handle belongs to the parent process; make a new one in the child with maitre_new");
    if (!atomic_compare_exchange_strong (&client->thread, &nobody, &here) && nobody != &here)
        return refuse (client, MAITRE_FAILED_PRECONDITION, "TWO_THREADS",
            "another thread is using this handle now; give each thread a handle of its own, or take turns under a "
            "lock");
    if (client->observer.logging)
        return refuse (client, MAITRE_FAILED_PRECONDITION, "INSIDE_CALLBACK", "a log callback cannot use the handle");
    if (waits && client->inside)
        return refuse (client, MAITRE_FAILED_PRECONDITION, "INSIDE_CALLBACK",
            "a callback cannot wait, nor destroy its handle; use the functions that end in _start there, and destroy "
            "the "
            "handle once maitre_process has returned");
    client->entered++;
    here.refused = here.refused && here.client != client;
    return MAITRE_OK;
}

void client_leave (struct maitre *client)
{
    maitre_assert (client->entered > 0);
    if (--client->entered == 0)
        atomic_store (&client->thread, NULL);
}

const struct maitre_error *maitre_error (const struct maitre *client)
{
    return client == NULL || (here.refused && here.client == client) ? &here.error : &client->error;
}

enum maitre_status client_refuse (
    struct maitre *client, enum maitre_status status, const char *field, const char *format, ...)
{
    char message[sizeof client->error.message];
    va_list args;
    enum maitre_status entered = client_enter (client, false);
    if (entered != MAITRE_OK)
        return entered;
    va_start (args, format);
    vsnprintf (message, sizeof message, format, args);
    va_end (args);
    client_error (&client->error, (enum status) status,
        status == MAITRE_RESOURCE_EXHAUSTED ? "NO_MEMORY"
        : status == MAITRE_UNIMPLEMENTED    ? "OLD_LIBRARY"
                                            : "BAD_REQUEST",
        "%s", message);
    client_text (client->error.refusal.field, sizeof client->error.refusal.field, bytes_text (field));
    client_leave (client);
    return status;
}

void client_error_again (struct maitre *client, const struct maitre_error *error)
{
    if (client_enter (client, false) != MAITRE_OK)
        return;
    client->error = *error;
    client->refusal_len = 0; /* that one is gone */
    client_leave (client);
}
