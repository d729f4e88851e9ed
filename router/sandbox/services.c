/* The sandbox's gateway and worker. */
#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define WORKER_ARGUMENTS_MAX 64

bool services_start_gateway (struct sandbox *sandbox)
{
    char address[24];
    const char *argv[] = {"maitre-gateway", "--listen", address, "--cluster", SANDBOX_CLIENT_FILE, NULL};
    if (!sandbox->options.gateway)
        return true;
    if (!system_reserve_port (sandbox, &sandbox->gateway_port))
        return false;
    snprintf (address, sizeof address, SANDBOX_HOST ":%u", sandbox->gateway_port);
    snprintf (sandbox->url, sizeof sandbox->url, "http://%s", address);
    return system_spawn (sandbox, "gateway", 0, argv, &sandbox->gateway);
}

static bool is_gateway_ready (const struct sandbox *sandbox)
{
    static const char request[] = "GET /readyz HTTP/1.0\r\nHost: localhost\r\n\r\n";
    char response[sizeof "HTTP/1.1 200"] = "";
    struct timeval patience = {.tv_sec = 5};
    int fd = system_connect (SANDBOX_HOST, sandbox->gateway_port);
    if (fd < 0)
        return false;
    setsockopt (fd, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
    bool ready = send (fd, request, strlen (request), MSG_NOSIGNAL) > 0 &&
                 recv (fd, response, sizeof response - 1, MSG_WAITALL) > 0 && strstr (response, " 200") != NULL;
    close (fd);
    return ready;
}

bool services_await_gateway (struct sandbox *sandbox)
{
    uint64_t deadline_ms = system_deadline_ms ();
    while (sandbox->options.gateway && !is_gateway_ready (sandbox))
        if (!system_wait (sandbox, deadline_ms, "the gateway"))
            return false;
    return true;
}

static bool spawn_worker (struct sandbox *sandbox, bool until_idle, pid_t *pid)
{
    char mail[32];
    const char *argv[WORKER_ARGUMENTS_MAX] = {"maitre-worker", "--cluster", SANDBOX_CLIENT_FILE, "--key-file",
        "nodes/admin.token", "--mail", mail, "--mail-from", "Sandbox <sandbox@example.com>", "--mail-tls", "none"};
    size_t argc = 0;
    snprintf (mail, sizeof mail, "smtp://" SANDBOX_HOST ":%u", sandbox->mail_port);
    while (argv[argc] != NULL)
        argc++;
    if (until_idle)
        argv[argc++] = "--until-idle";
    if (sandbox->options.gateway) {
        argv[argc++] = "--site";
        argv[argc++] = sandbox->url;
    }
    for (char **option = sandbox->options.worker_options; *option != NULL; option++) {
        if (argc == WORKER_ARGUMENTS_MAX - 1)
            return sandbox_fail (sandbox, STATUS_INVALID_ARGUMENT, "there are too many worker options");
        argv[argc++] = *option;
    }
    return system_spawn (sandbox, "worker", 0, argv, pid);
}

bool services_drain_worker (struct sandbox *sandbox)
{
    pid_t pid = 0;
    if (!sandbox->options.worker)
        return true;
    system_stop (&sandbox->worker, SIGTERM);
    return spawn_worker (sandbox, true, &pid) && system_join (sandbox, "worker", pid);
}

bool services_start_worker (struct sandbox *sandbox)
{
    return !sandbox->options.worker || spawn_worker (sandbox, false, &sandbox->worker);
}
