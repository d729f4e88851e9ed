/* The program's callbacks for log lines, connection changes and finished calls. */
#include <stdarg.h>

#include "client/src/client.h"

#define UNREACHABLE_US 3000000

enum maitre_status maitre_on_log (
    struct maitre *client, enum maitre_log_level level, maitre_log_fn *callback, void *user)
{
    if (callback != NULL && (level < MAITRE_LOG_WARNING || level > MAITRE_LOG_DEBUG))
        return client_refuse (client, MAITRE_INVALID_ARGUMENT, "level",
            "the level must be MAITRE_LOG_WARNING, MAITRE_LOG_INFO or MAITRE_LOG_DEBUG");
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    client->observer.log = callback;
    client->observer.log_user = user;
    client->observer.log_level = level;
    client_leave (client);
    return MAITRE_OK;
}

enum maitre_status maitre_on_connection (struct maitre *client, maitre_connection_fn *callback, void *user)
{
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    client->observer.connection = callback;
    client->observer.connection_user = user;
    client_leave (client);
    return MAITRE_OK;
}

enum maitre_status maitre_on_call (struct maitre *client, maitre_call_fn *callback, void *user)
{
    enum maitre_status status = client_enter (client, false);
    if (status != MAITRE_OK)
        return status;
    client->observer.call = callback;
    client->observer.call_user = user;
    client_leave (client);
    return MAITRE_OK;
}

const char *maitre_log_level_name (enum maitre_log_level level)
{
    switch (level) {
    case MAITRE_LOG_WARNING:
        return "warning";
    case MAITRE_LOG_INFO:
        return "info";
    case MAITRE_LOG_DEBUG:
        return "debug";
    }
    return "unknown";
}

void client_log (struct maitre *client, enum maitre_log_level level, const char *format, ...)
{
    struct client_observer *observer = &client->observer;
    char line[512];
    va_list args;
    if (observer->log == NULL || level > observer->log_level)
        return;
    va_start (args, format);
    vsnprintf (line, sizeof line, format, args);
    va_end (args);
    observer->logging = true;
    observer->log (level, line, observer->log_user);
    observer->logging = false;
}

void client_observe_node (struct maitre *client, struct client_node *node, uint64_t now_us)
{
    if (!node->up && !node->gone && !node->reported_unreachable && now_us > node->missed_us + UNREACHABLE_US) {
        node->reported_unreachable = true;
        client_log (client, MAITRE_LOG_WARNING,
            "cannot connect to node %u at %s; check the node, its address and the keys", node->number, node->endpoint);
    }
    if (node->up == node->reported_up)
        return;
    node->reported_up = node->up;
    node->reported_unreachable = false;
    client_log (client, node->up ? MAITRE_LOG_INFO : MAITRE_LOG_WARNING, "%s node %u at %s",
        node->up ? "connected to" : "lost the connection to", node->number, node->endpoint);
    struct maitre_connection change = {.node = node->number, .endpoint = node->endpoint, .connected = node->up};
    change.nodes = maitre_nodes (client, &change.nodes_connected);
    if (client->observer.connection != NULL)
        client->observer.connection (client, &change, client->observer.connection_user);
}
