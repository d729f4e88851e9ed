/* <maitre_sandbox.h>: starts the program maitre-sandbox (router/sandbox), and sends it requests.
 */
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <maitre_sandbox.h>
#include <spawn.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "client/src/client.h"
#include "schemas/runtime/sandbox.h"

#define WORKER_OPTIONS_MAX 32
#define ARGUMENTS_MAX (8 + WORKER_OPTIONS_MAX)
#define PATH_SIZE (SANDBOX_MESSAGE_SIZE + 32)

struct maitre_sandbox {
    int owner_fd; /* the sandbox ends when this is closed; -1 if it is only attached to */
    pid_t owner;
    struct maitre *client;
    struct maitre_sandbox_paths paths;
    struct maitre_error error;
    char reply[SANDBOX_MESSAGE_SIZE]; /* the text of the last one */
    char description[SANDBOX_MESSAGE_SIZE], folder[SANDBOX_MESSAGE_SIZE];
    char cluster_file[PATH_SIZE], mail_folder[PATH_SIZE];
};

static thread_local struct maitre_error start_error;

/* ---- requests */

static ssize_t receive (int fd, char *text, size_t size)
{
    ssize_t len;
    do
        len = recv (fd, text, size - 1, 0);
    while (len < 0 && errno == EINTR);
    text[len > 0 ? len : 0] = '\0';
    return len;
}

static enum status take_reply (struct maitre_sandbox *sandbox, int fd, const char *reason)
{
    char message[SANDBOX_MESSAGE_SIZE], *text;
    receive (fd, message, sizeof message);
    unsigned long status = strtoul (message, &text, 10);
    if (text == message || *text != ' ' || status > STATUS_UNAUTHENTICATED)
        return client_error (
            &sandbox->error, STATUS_UNAVAILABLE, "NO_SANDBOX", "the sandbox ended without a reply; start a new one");
    if (status != STATUS_OK)
        return client_error (&sandbox->error, (enum status) status, reason, "%s", text + 1);
    snprintf (sandbox->reply, sizeof sandbox->reply, "%s", text + 1);
    return STATUS_OK;
}

/* Through a descriptor of the folder, whose path may be too long for a socket address. */
static int connect_control (const char *folder)
{
    struct sockaddr_un address = {.sun_family = AF_UNIX};
    int folder_fd = open (folder, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (folder_fd < 0)
        return -1;
    snprintf (address.sun_path, sizeof address.sun_path, "/proc/self/fd/%d/" SANDBOX_CONTROL_SOCKET, folder_fd);
    int fd = socket (AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0), result = -1;
    while (fd >= 0 && (result = connect (fd, (struct sockaddr *) &address, sizeof address)) != 0 && errno == EINTR)
        continue;
    int why = errno;
    close (folder_fd);
    if (fd >= 0 && result != 0)
        close (fd);
    errno = why;
    return result == 0 ? fd : -1;
}

__attribute__ ((format (printf, 2, 3))) static enum maitre_status request (
    struct maitre_sandbox *sandbox, const char *format, ...)
{
    char text[SANDBOX_MESSAGE_SIZE];
    va_list arguments;
    if (sandbox == NULL)
        return MAITRE_FAILED_PRECONDITION; /* maitre_sandbox_error (NULL) still says why it did not start */
    va_start (arguments, format);
    vsnprintf (text, sizeof text, format, arguments);
    va_end (arguments);
    int fd = connect_control (sandbox->folder);
    if (fd < 0)
        return (enum maitre_status) client_error (&sandbox->error, STATUS_NOT_FOUND, "NO_SANDBOX",
            "no sandbox runs in %.300s: %s; start one with maitre sandbox -- COMMAND", sandbox->folder,
            strerror (errno));
    while (send (fd, text, strlen (text), MSG_NOSIGNAL) < 0 && errno == EINTR)
        continue;
    enum status status = take_reply (sandbox, fd, "SANDBOX_REFUSED");
    close (fd);
    return (enum maitre_status) status;
}

/* ---- starting and stopping */

static int spawn (char *const argv[], int fd, pid_t *pid)
{
    posix_spawn_file_actions_t actions;
    int failure = posix_spawn_file_actions_init (&actions);
    if (failure != 0)
        return failure;
    failure = posix_spawn_file_actions_adddup2 (&actions, fd, SANDBOX_OWNER_FD);
    for (int standard = 0; standard <= STDERR_FILENO && failure == 0; standard++)
        failure = posix_spawn_file_actions_addopen (&actions, standard, "/dev/null", O_RDWR, 0);
    if (failure == 0)
        failure = posix_spawnp (pid, argv[0], &actions, NULL, argv, environ);
    posix_spawn_file_actions_destroy (&actions);
    return failure;
}

static const char *program_of (const struct maitre_sandbox_options *options)
{
    const char *program = options->program != NULL ? options->program : getenv ("MAITRE_SANDBOX_PROGRAM");
    return program != NULL && program[0] != '\0' ? program : "maitre-sandbox";
}

static bool options_valid (const struct maitre_sandbox_options *options)
{
    if (CLIENT_OPTIONS_SIZE (options) < sizeof *options)
        return false;
    size_t count = 0;
    while (options->worker_options != NULL && options->worker_options[count] != NULL)
        count++;
    return options->nodes <= SANDBOX_NODES_MAX && options->shards <= SANDBOX_SHARDS_MAX &&
           count <= (options->worker ? WORKER_OPTIONS_MAX : 0);
}

static enum status launch (struct maitre_sandbox *sandbox, const struct maitre_sandbox_options *options)
{
    char nodes[32], shards[32];
    const char *argv[ARGUMENTS_MAX] = {NULL, nodes, shards};
    size_t argc = 3;
    int pair[2];
    pid_t pid = 0;
    if (!options_valid (options))
        return client_error (&sandbox->error, STATUS_INVALID_ARGUMENT, "BAD_OPTIONS",
            "options need their size (maitre_sandbox_options_init), at most %d nodes and %d shards, and a worker for "
            "at most %d worker options",
            SANDBOX_NODES_MAX, SANDBOX_SHARDS_MAX, WORKER_OPTIONS_MAX);
    argv[0] = program_of (options);
    snprintf (nodes, sizeof nodes, "--nodes=%" PRIu32, options->nodes != 0 ? options->nodes : 3);
    snprintf (shards, sizeof shards, "--shards=%" PRIu32, options->shards != 0 ? options->shards : 4);
    if (options->gateway)
        argv[argc++] = "--gateway";
    if (options->worker)
        argv[argc++] = "--worker";
    argv[argc++] = "--";
    for (size_t i = 0; options->worker_options != NULL && options->worker_options[i] != NULL; i++)
        argv[argc++] = options->worker_options[i];
    if (socketpair (AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, pair) != 0)
        return client_error (&sandbox->error, STATUS_RESOURCE_EXHAUSTED, "NO_SANDBOX",
            "no socket for a sandbox: %s; raise the limits (ulimit -n)", strerror (errno));
    int failure = spawn ((char *const *) argv, pair[1], &pid);
    close (pair[1]);
    sandbox->owner_fd = pair[0];
    sandbox->owner = getpid ();
    if (failure != 0)
        return client_error (&sandbox->error, STATUS_NOT_FOUND, "NO_SANDBOX",
            "cannot run %.200s: %s; install the package maitred-testing, or set MAITRE_SANDBOX_PROGRAM to its path",
            argv[0], strerror (failure));
    while (waitpid (pid, NULL, 0) < 0 && errno == EINTR) /* it detaches at once, so the program has no child to see */
        continue;
    enum status status = take_reply (sandbox, sandbox->owner_fd, "NO_SANDBOX");
    memcpy (sandbox->folder, sandbox->reply, sizeof sandbox->folder);
    return status;
}

/* The reply to "describe" has four lines: the token, the URL, the mail folder's name and the clock library. */
static enum status connect_client (struct maitre_sandbox *sandbox)
{
    enum maitre_status status = request (sandbox, "describe");
    if (status != MAITRE_OK)
        return (enum status) status;
    const char *lines[4];
    char *rest = memcpy (sandbox->description, sandbox->reply, sizeof sandbox->description);
    for (size_t i = 0; i < sizeof lines / sizeof *lines; i++)
        lines[i] = rest != NULL ? strsep (&rest, "\n") : "";
    snprintf (sandbox->cluster_file, sizeof sandbox->cluster_file, "%s/" SANDBOX_CLIENT_FILE, sandbox->folder);
    snprintf (sandbox->mail_folder, sizeof sandbox->mail_folder, "%s/" SANDBOX_MAIL_FOLDER, sandbox->folder);
    sandbox->paths = (struct maitre_sandbox_paths){.folder = sandbox->folder,
        .cluster_file = sandbox->cluster_file,
        .token = lines[0],
        .url = lines[1][0] != '\0' ? lines[1] : NULL,
        .mail_folder = lines[2][0] != '\0' ? sandbox->mail_folder : NULL,
        .clock_library = lines[3]};
    struct maitre_options options = {
        .size = sizeof options, .cluster_file = sandbox->cluster_file, .token = sandbox->paths.token};
    return (enum status) maitre_new (&options, &sandbox->client, &sandbox->error);
}

static enum status attach (struct maitre_sandbox *sandbox, const char *folder)
{
    folder = folder != NULL ? folder : getenv ("MAITRE_SANDBOX");
    if (folder == NULL || folder[0] == '\0')
        return client_error (&sandbox->error, STATUS_NOT_FOUND, "NO_SANDBOX",
            "MAITRE_SANDBOX is not set; run this inside maitre sandbox -- COMMAND");
    snprintf (sandbox->folder, sizeof sandbox->folder, "%s", folder);
    return STATUS_OK;
}

/* Starts one with the options, or attaches to the folder if they are NULL. */
static enum maitre_status open_sandbox (const struct maitre_sandbox_options *options, const char *folder,
    struct maitre_sandbox **out, struct maitre_error *error)
{
    struct maitre_sandbox *sandbox = out != NULL ? calloc (1, sizeof *sandbox) : NULL;
    enum status status;
    if (out == NULL) {
        status = client_error (&start_error, STATUS_INVALID_ARGUMENT, "BAD_ARGUMENT", "pass a place for the sandbox");
    } else if (sandbox == NULL) {
        status = client_error (&start_error, STATUS_RESOURCE_EXHAUSTED, "NO_MEMORY", "no memory for a sandbox");
    } else {
        sandbox->owner_fd = -1;
        status = options != NULL ? launch (sandbox, options) : attach (sandbox, folder);
        if (status == STATUS_OK)
            status = connect_client (sandbox);
        start_error = sandbox->error;
    }
    if (status != STATUS_OK)
        maitre_sandbox_stop (&sandbox);
    if (status != STATUS_OK && error != NULL)
        *error = start_error;
    if (out != NULL)
        *out = sandbox;
    return (enum maitre_status) status;
}

enum maitre_status maitre_sandbox_start (
    const struct maitre_sandbox_options *options, struct maitre_sandbox **sandbox, struct maitre_error *error)
{
    static const struct maitre_sandbox_options defaults = {.size = sizeof defaults};
    return open_sandbox (options != NULL ? options : &defaults, NULL, sandbox, error);
}

enum maitre_status maitre_sandbox_attach (
    const char *folder, struct maitre_sandbox **sandbox, struct maitre_error *error)
{
    return open_sandbox (NULL, folder, sandbox, error);
}

void maitre_sandbox_stop (struct maitre_sandbox **sandbox)
{
    if (sandbox == NULL || *sandbox == NULL)
        return;
    struct maitre_sandbox *self = *sandbox;
    *sandbox = NULL;
    maitre_destroy (&self->client);
    /* The other side closes its end last of all. A forked child leaves the sandbox to its parent. */
    if (self->owner_fd >= 0 && self->owner == getpid () && shutdown (self->owner_fd, SHUT_WR) == 0)
        while (receive (self->owner_fd, self->reply, sizeof self->reply) > 0)
            continue;
    if (self->owner_fd >= 0)
        close (self->owner_fd);
    free (self);
}

const struct maitre_error *maitre_sandbox_error (const struct maitre_sandbox *sandbox)
{
    return sandbox != NULL ? &sandbox->error : &start_error;
}

struct maitre *maitre_sandbox_client (struct maitre_sandbox *sandbox)
{
    return sandbox != NULL ? sandbox->client : NULL;
}

const struct maitre_sandbox_paths *maitre_sandbox_get_paths (const struct maitre_sandbox *sandbox)
{
    return sandbox != NULL ? &sandbox->paths : NULL;
}

/* ---- what a test asks for. The sandbox checks the arguments. */

enum maitre_status maitre_sandbox_add_hotel (
    struct maitre_sandbox *sandbox, const char *name, uint32_t rooms, struct maitre_sandbox_hotel *hotel)
{
    enum maitre_status status = request (sandbox, "add-hotel %" PRIu32 " %s", rooms, name != NULL ? name : "");
    if (status != MAITRE_OK || hotel == NULL)
        return status;
    char *rest = sandbox->reply;
    hotel->tonight = (uint32_t) strtoul (strsep (&rest, " "), NULL, 10);
    if (maitre_id_parse (strsep (&rest, " "), &hotel->provider) == MAITRE_OK &&
        maitre_id_parse (rest, &hotel->offer) == MAITRE_OK)
        return MAITRE_OK;
    return (enum maitre_status) client_error (&sandbox->error, STATUS_INTERNAL, "NO_SANDBOX",
        "the sandbox's reply is not understood; use maitre-sandbox of the same release as the library");
}

enum maitre_status maitre_sandbox_advance (struct maitre_sandbox *sandbox, uint64_t by_ms)
{
    return request (sandbox, "advance %" PRIu64, by_ms);
}

enum maitre_status maitre_sandbox_settle (struct maitre_sandbox *sandbox)
{
    return request (sandbox, "settle");
}

enum maitre_status maitre_sandbox_lose_answer (struct maitre_sandbox *sandbox, const char *method)
{
    return request (sandbox, "lose-answer %s", method != NULL ? method : "");
}

enum maitre_status maitre_sandbox_delay (
    struct maitre_sandbox *sandbox, const char *method, uint32_t calls, uint32_t delay_ms)
{
    return request (sandbox, "delay %" PRIu32 " %" PRIu32 " %s", calls, delay_ms, method != NULL ? method : "");
}

enum maitre_status maitre_sandbox_refuse (
    struct maitre_sandbox *sandbox, const char *method, uint32_t calls, enum maitre_status status)
{
    return request (sandbox, "refuse %" PRIu32 " %u %s", calls, (unsigned) status, method != NULL ? method : "");
}

enum maitre_status maitre_sandbox_affected (struct maitre_sandbox *sandbox, uint64_t *calls)
{
    enum maitre_status status = request (sandbox, "affected");
    if (status == MAITRE_OK && calls != NULL)
        *calls = strtoull (sandbox->reply, NULL, 10);
    return status;
}

enum maitre_status maitre_sandbox_kill_leader (
    struct maitre_sandbox *sandbox, const struct maitre_id *about, uint32_t *node)
{
    char id[MAITRE_ID_TEXT_SIZE] = "";
    if (about != NULL)
        maitre_id_format (about, id);
    enum maitre_status status = request (sandbox, "kill-leader %s", id);
    if (status == MAITRE_OK && node != NULL)
        *node = (uint32_t) strtoul (sandbox->reply, NULL, 10);
    return status;
}

enum maitre_status maitre_sandbox_restart (struct maitre_sandbox *sandbox)
{
    return request (sandbox, "restart");
}

enum maitre_status maitre_sandbox_heal (struct maitre_sandbox *sandbox)
{
    return request (sandbox, "heal");
}
