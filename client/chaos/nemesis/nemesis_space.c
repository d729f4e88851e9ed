/* Where the nodes live: a namespace with one TUN device each, or ports behind a TCP proxy. Either way every
 * connection between two ends passes through the proxy.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/if_tun.h>
#include <net/if.h>
#include <sched.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "client/chaos/nemesis/nemesis.h"
#include "schemas/runtime/digits.h"

#define DEVICE_MTU 9000 /* few packets: a chaos run measures nothing */
#define FILE_MAX 65536

static int own_space = -1;

void nemesis_enter (int space)
{
    if (own_space >= 0 && setns (space >= 0 ? space : own_space, CLONE_NEWNET) != 0)
        nemesis_say ("error: a network namespace could not be entered: %s", strerror (errno));
}

/* ---- namespaces */

static bool device_address (int fd, struct ifreq *request, unsigned long command, const char *text)
{
    struct sockaddr_in address = {.sin_family = AF_INET};
    if (inet_pton (AF_INET, text, &address.sin_addr) != 1)
        return false;
    memcpy (&request->ifr_addr, &address, sizeof address);
    return ioctl (fd, command, request) == 0;
}

static bool device_up (int fd, struct ifreq *request)
{
    if (ioctl (fd, SIOCGIFFLAGS, request) != 0)
        return false;
    request->ifr_flags |= IFF_UP;
    return ioctl (fd, SIOCSIFFLAGS, request) == 0;
}

bool nemesis_may_make_spaces (const struct nemesis *run)
{
    bool able = geteuid () == 0 && access ("/dev/net/tun", R_OK | W_OK) == 0;
    return run->options.network == NETWORK_NETNS || (run->options.network == NETWORK_AUTO && able);
}

void nemesis_address (uint32_t end, bool second, char out[32])
{
    snprintf (out, 32, "10.77.0.%u", end + 1 + (second ? 100 : 0));
}

/* In the present namespace: loopback up, and the device of this end. Its descriptor, -1 with errno. */
static int make_device (uint32_t end)
{
    char address[32], second[32];
    nemesis_address (end, false, address);
    nemesis_address (end, true, second);
    int fd = open ("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    int control = socket (AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct ifreq loopback = {.ifr_name = "lo"}, device = {.ifr_name = "chaos", .ifr_flags = IFF_TUN | IFF_NO_PI};
    struct ifreq alias = {.ifr_name = "chaos:1"};
    bool fine = fd >= 0 && control >= 0 && device_up (control, &loopback) && ioctl (fd, TUNSETIFF, &device) == 0 &&
                device_address (control, &device, SIOCSIFADDR, address) &&
                device_address (control, &device, SIOCSIFNETMASK, "255.255.255.0") &&
                device_address (control, &alias, SIOCSIFADDR, second) &&
                device_address (control, &alias, SIOCSIFNETMASK, "255.255.255.0");
    device.ifr_mtu = DEVICE_MTU;
    fine = fine && ioctl (control, SIOCSIFMTU, &device) == 0 && device_up (control, &device);
    int why = errno;
    if (control >= 0)
        close (control);
    if (!fine && fd >= 0)
        close (fd);
    errno = why;
    return fine ? fd : -1;
}

static bool make_space (uint32_t end, int *space, int *device)
{
    *space = *device = -1;
    if (unshare (CLONE_NEWNET) == 0) {
        *space = open ("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
        *device = make_device (end);
    }
    int why = errno;
    nemesis_enter (-1);
    if (*space >= 0 && *device >= 0)
        return true;
    if (*space >= 0)
        close (*space);
    errno = why;
    return false;
}

static bool make_spaces (struct nemesis *run)
{
    if (own_space < 0)
        own_space = open ("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
    struct proxy_setup *setup = run->proxy_setup;
    for (uint32_t end = 0; own_space >= 0 && end < setup->ends; end++) {
        int *space = end == 0 ? &run->client_space : &run->nodes[end].space;
        if (!make_space (end, space, &setup->devices[end]))
            return false;
    }
    setup->packets = own_space >= 0;
    return setup->packets;
}

/* ---- listeners, for streams */

bool nemesis_network_attach (struct nemesis *run, uint32_t node)
{
    char lines[64];
    if (run->options.network != NETWORK_PROXY)
        return true;
    if (!run->preloaded) {
        nemesis_say ("error: the proxy needs %s/test/support/preload_chaos.so; build it", run->options.bin);
        return false;
    }
    snprintf (lines, sizeof lines, "listen %u", node);
    nemesis_link (run, lines);
    atomic_store (&run->nodes[node].chaos->source_address, PROXY_NODE_NETWORK + node);
    snprintf (
        lines, sizeof lines, "\nlisten = %s\ndata = ", inet_ntoa ((struct in_addr){htonl (PROXY_NODE_NETWORK + node)}));
    return nemesis_configure (run, node, "\ndata = ", lines);
}

/* ---- the cluster's files */

/* What stands for tcp://127.0.0.1:PORT of node `to` in the namespaces. */
static bool endpoint_for (uint32_t to, const char *endpoint, char out[64])
{
    uint64_t port = 0;
    char address[32];
    if (!digits_parse (endpoint, "tcp://127.0.0.1:", UINT16_MAX, &port))
        return false;
    nemesis_address (to, false, address);
    snprintf (out, 64, "tcp://%s:%u", address, (unsigned) port);
    return true;
}

/* One line: every word that is an endpoint is rewritten, the rest stays. */
static bool rewrite_line (struct nemesis *run, char *line, FILE *out)
{
    uint64_t to = 0;
    bool is_node = digits_scan (line, "node ", 10, UINT32_MAX, &to) != nullptr;
    bool fine = true, first = true;
    char *rest = NULL;
    for (char *word = strtok_r (line, " ", &rest); word != NULL; word = strtok_r (NULL, " ", &rest), first = false) {
        char endpoint[64];
        const char *text = word;
        if (is_node && run->options.network == NETWORK_NETNS && strncmp (word, "tcp://", 6) == 0) {
            fine = endpoint_for ((uint32_t) to, word, endpoint) && fine;
            text = endpoint;
        }
        fprintf (out, "%s%s", first ? "" : " ", text);
    }
    fputc ('\n', out);
    return fine;
}

/* FILE of the cluster with the addresses of this network, written to TO. */
static bool rewrite (struct nemesis *run, const char *file, const char *to)
{
    char path[NEMESIS_PATH], target[NEMESIS_PATH], *text = malloc (FILE_MAX);
    bool fine = text != NULL && nemesis_path (path, run->cluster, file) && nemesis_path (target, run->cluster, to) &&
                nemesis_read_file (path, text, FILE_MAX);
    FILE *out = fine ? fopen (target, "we") : NULL;
    fine = out != NULL;
    char *rest = NULL;
    for (char *line = fine ? strtok_r (text, "\n", &rest) : NULL; line != NULL; line = strtok_r (NULL, "\n", &rest))
        fine = rewrite_line (run, line, out) && fine;
    if (out != NULL && fclose (out) != 0)
        fine = false;
    free (text);
    if (!fine)
        nemesis_say ("error: %s/%s could not be rewritten", run->cluster, file);
    return fine;
}

static bool rewrite_all (struct nemesis *run)
{
    bool fine = rewrite (run, "cluster.client", "client/chaos.client") && rewrite (run, "nodes.conf", "nodes.conf");
    /* The clients' file is signed, and other endpoints stand in ours: maitre would refuse it beside the key. */
    char key[NEMESIS_PATH];
    return fine && nemesis_path (key, run->cluster, "cluster.public") && unlink (key) == 0;
}

/* ---- the proxy */

static bool control_path (const struct nemesis *run, char path[NEMESIS_PATH])
{
    static int folder = -1;
    if (!nemesis_path (path, run->options.dir, "network.sock"))
        return false;
    if (strlen (path) < sizeof ((struct sockaddr_un *) NULL)->sun_path)
        return true;
    /* Too long for the address of a socket, which is then reached through a descriptor of its folder. */
    if (folder < 0)
        folder = open (run->options.dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    snprintf (path, NEMESIS_PATH, "/proc/self/fd/%d/network.sock", folder);
    return folder >= 0;
}

bool nemesis_network_open (struct nemesis *run)
{
    struct nemesis_options *options = &run->options;
    run->client_space = -1;
    for (uint32_t node = 0; node <= NEMESIS_NODES_MAX; node++)
        run->nodes[node].space = -1;
    char folder[NEMESIS_PATH];
    /* Not beside cluster.public: its signature is not the cluster's any more, as endpoints are those of the proxy. */
    if (!nemesis_path (folder, run->cluster, "client") || (mkdir (folder, 0700) != 0 && errno != EEXIST))
        return false;
    if (options->network == NETWORK_NONE)
        return rewrite (run, "cluster.client", "client/chaos.client");
    run->proxy_setup = calloc (1, sizeof *run->proxy_setup);
    if (run->proxy_setup == NULL)
        return false;
    run->proxy_setup->ends = options->nodes + 1 + (options->families >> FAMILY_JOIN & 1); /* one for who joins */
    if (options->resizes)
        run->proxy_setup->ends = PROXY_ENDS;
    run->proxy_setup->port = options->port;
    run->proxy_setup->seed = options->seed;
    if (options->network != NETWORK_PROXY) {
        bool made = make_spaces (run);
        if (!made && options->network == NETWORK_NETNS) {
            nemesis_say ("error: no network namespace with a TUN device (%s): run it as root, or take --network proxy",
                strerror (errno));
            return false;
        }
        options->network = made ? NETWORK_NETNS : NETWORK_PROXY;
    }
    if (options->network == NETWORK_PROXY) {
        run->client_space = -1;
        for (uint32_t node = 0; node <= NEMESIS_NODES_MAX; node++)
            run->nodes[node].space = -1;
        run->proxy_setup->packets = false;
    }
    return rewrite_all (run);
}

bool nemesis_network_start (struct nemesis *run)
{
    char path[NEMESIS_PATH];
    if (run->proxy_setup == NULL)
        return true;
    if (!control_path (run, path))
        return false;
    run->proxy_setup->control_fd = proxy_listen (path);
    if (run->proxy_setup->control_fd < 0) {
        nemesis_say ("error: %s: %s", path, strerror (errno));
        return false;
    }
    pid_t parent = getpid ();
    run->proxy = fork ();
    if (run->proxy == 0) {
        prctl (PR_SET_PDEATHSIG, SIGKILL);
        if (getppid () != parent)
            _exit (1);
        setpgid (0, 0);
        signal (SIGINT, SIG_DFL);
        _exit (proxy_run (run->proxy_setup));
    }
    close (run->proxy_setup->control_fd);
    for (uint32_t end = 0; run->proxy_setup->packets && end < run->proxy_setup->ends; end++)
        close (run->proxy_setup->devices[end]);
    return run->proxy > 0;
}

void nemesis_link (struct nemesis *run, const char *command)
{
    char path[NEMESIS_PATH], answer[256];
    if (run->proxy_setup == NULL || !control_path (run, path))
        return;
    if (!proxy_command (path, command, answer, sizeof answer))
        nemesis_broken (run, "the proxy did not take '%s': %s", command, answer);
}

void nemesis_drop (struct nemesis *run, uint32_t from, uint32_t to)
{
    char command[64];
    snprintf (command, sizeof command, "link %u %u drop 1", from, to);
    nemesis_link (run, command);
}
