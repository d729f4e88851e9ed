/* maitre-wedding: options and signals. */
#include <errno.h>
#include <getopt.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "router/program/program.h"
#include "router/program/program_log.h"
#include "router/wedding/wedding.h"
#include "schemas/safeguard/safeguard.h"

#define DRAIN_S 20 /* for requests under way when the program is told to stop */

static const char usage[] = "usage: maitre-wedding --class FILE [--listen 127.0.0.1:8090] [option ...]\n\n"
                            "Serves the wedding exercise, in which a class of students books a hotel and a\n"
                            "band over HTTP. scripts/wedding creates the class file and starts this program.\n\n"
                            "  --class FILE           the students' keys and names; new names are saved to it\n"
                            "  --cluster FILE         the cluster's client file (default: $MAITRE_CLUSTER)\n"
                            "  --listen ADDRESS:PORT  the address to listen on, without TLS\n"
                            "  --url URL              the public address, if the server is behind a proxy\n"
                            "  --unavailable 10%      answer this share of requests with 503, without effect\n"
                            "  --lost 10%             lose this share of the answers to POST and DELETE,\n"
                            "                         after the request has taken effect\n"
                            "  --lost-as 500|close    what the client gets instead: status 500 (default),\n"
                            "                         or a closed connection\n"
                            "  --schedule FILE        block and release slots at the times in this file,\n"
                            "                         with lines such as: at 5m release 20-1 every 30s\n"
                            "  --delay 0..5s          delay each request, so that replies arrive out of order\n"
                            "  --pace 1s              minimum time between a student's requests to one\n"
                            "                         service; 0s removes the limit\n"
                            "  --version              print the version\n\n"
                            "example: maitre-wedding --class class.json --unavailable 10% --delay 0..5s\n";

static void fail (const char *what, const char *why)
{
    fprintf (stderr, "maitre-wedding: %s %s\n", what, why);
    exit (2);
}

/* A number with its unit, at most max; *end is after it. */
static double number (const char *text, const char *unit, double max, const char *option, const char *why)
{
    char digits[16] = "", *end;
    size_t len = strspn (text, "0123456789.");
    snprintf (digits, sizeof digits, "%.*s", (int) (len < sizeof digits ? len : 0), text);
    double value = strtod (digits, &end);
    if (digits[0] == '\0' || *end != '\0' || value > max || strcmp (text + len, unit) != 0)
        fail (option, why);
    return value;
}

static void take_delay (struct wedding *wedding, const char *text)
{
    static const char why[] = "must be a time or a range up to 30s, for example 2s or 0..5s";
    const char *dots = strstr (text, "..");
    char low[16];
    double max = number (dots != NULL ? dots + 2 : text, "s", 30, "--delay", why), min = max;
    if (dots != NULL) {
        snprintf (low, sizeof low, "%.*s", (int) (dots - text), text);
        min = number (low, "", max, "--delay", why);
    }
    wedding->delay_min_us = (uint64_t) (min * 1e6);
    wedding->delay_max_us = (uint64_t) (max * 1e6);
}

static uint32_t permille (const char *text, const char *option)
{
    return (uint32_t) (10 * number (text, "%", 100, option, "must be a share of the requests, for example 10%"));
}

static bool closes (const char *text)
{
    if (strcmp (text, "close") != 0 && strcmp (text, "500") != 0)
        fail ("--lost-as", "must be 500 or close");
    return strcmp (text, "close") == 0;
}

static const char *without_last_slashes (char *url)
{
    for (size_t len = strlen (url); len > 0 && url[len - 1] == '/'; len--)
        url[len - 1] = '\0';
    return url;
}

static int listen_on (const char *where)
{
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICHOST | AI_NUMERICSERV}, *address = NULL;
    const char *colon = strrchr (where, ':');
    char host[64] = "";
    int one = 1;
    if (colon != NULL && colon - where < (long) sizeof host && strtoul (colon + 1, NULL, 10) <= UINT16_MAX)
        snprintf (host, sizeof host, "%.*s", (int) (colon - where), where);
    char *name = host[0] == '[' ? host + 1 : host;
    name[strcspn (name, "]")] = '\0';
    if (name[0] == '\0' || getaddrinfo (name, colon + 1, &hints, &address) != 0)
        fail ("--listen", "must be an address and a port, for example 127.0.0.1:8090");
    int fd = socket (address->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt (fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one) != 0 ||
        bind (fd, address->ai_addr, address->ai_addrlen) != 0 || listen (fd, 511) != 0)
        fail (where, strerror (errno));
    freeaddrinfo (address);
    return fd;
}

struct places {
    const char *file, *cluster, *listen, *schedule;
};

static void take_options (struct wedding *wedding, struct places *places, int argc, char **argv)
{
    static const struct option names[] = {{"class", 1, NULL, 'f'}, {"cluster", 1, NULL, 'c'}, {"listen", 1, NULL, 'l'},
        {"url", 1, NULL, 'w'}, {"unavailable", 1, NULL, 'u'}, {"delay", 1, NULL, 'd'}, {"pace", 1, NULL, 'p'},
        {"lost", 1, NULL, 'o'}, {"lost-as", 1, NULL, 'a'}, {"schedule", 1, NULL, 's'}, {"version", 0, NULL, 'V'},
        {"help", 0, NULL, 'h'}, {0}};
    for (int option; (option = getopt_long (argc, argv, "h", names, NULL)) != -1;) {
        if (option == 'f')
            places->file = optarg;
        else if (option == 'c')
            places->cluster = optarg;
        else if (option == 'l')
            places->listen = optarg;
        else if (option == 'w')
            wedding->url = without_last_slashes (optarg);
        else if (option == 'u')
            wedding->unavailable_permille = permille (optarg, "--unavailable");
        else if (option == 'o')
            wedding->lost_permille = permille (optarg, "--lost");
        else if (option == 'a')
            wedding->lost_closes = closes (optarg);
        else if (option == 's')
            places->schedule = optarg;
        else if (option == 'd')
            take_delay (wedding, optarg);
        else if (option == 'p')
            wedding->pace_us =
                (uint64_t) (1e6 * number (optarg, "s", 60, "--pace", "must be a time up to 60s, for example 1s"));
        else if (option == 'V')
            program_version ("maitre-wedding");
        else if (option == 'h')
            fputs (usage, stdout);
        if (option == 'h' || option == '?')
            exit (option == 'h' ? 0 : 2);
    }
    if (optind < argc)
        fail (argv[optind], "is one argument too many; see --help");
    if (places->file == NULL)
        fail ("--class", "is missing: scripts/wedding makes the file");
}

static void refuse_schedule (const char *path, const char *why)
{
    fprintf (stderr, "maitre-wedding: the schedule in %s cannot be used.\n%s\n", path, why);
    exit (2);
}

/* Reads the file and checks it, so that a mistake is reported before anything has changed. */
static void read_schedule (const struct wedding *wedding, const char *path, char text[SCHEDULE_BYTES_MAX + 2])
{
    struct schedule schedule;
    char why[WHY_SIZE];
    FILE *file = fopen (path, "rbe");
    if (file == NULL)
        refuse_schedule (path, strerror (errno));
    size_t len = fread (text, 1, SCHEDULE_BYTES_MAX + 1, file);
    if (ferror (file))
        refuse_schedule (path, strerror (errno));
    fclose (file);
    text[len] = '\0';
    if (strlen (text) != len)
        refuse_schedule (path, "The schedule must be text in UTF-8.");
    if (!schedule_parse (&schedule, text, wedding->slots, why))
        refuse_schedule (path, why);
    schedule_close (&schedule);
    schedule_normalise (text);
}

/* A file is started only once, so that a restart undoes neither its steps nor a schedule that has replaced it since. */
static void start_schedule (struct wedding *wedding, const char *path, const char *text)
{
    struct schedule_progress progress;
    char why[WHY_SIZE];
    const char *last_file = json_string_value (json_object_get (wedding->file, "schedule_file"));
    bool known = last_file != NULL && strcmp (last_file, text) == 0;
    scheduler_progress (wedding, &progress);
    if (strcmp (progress.text, text) == 0)
        fprintf (stderr, "maitre-wedding: this schedule was started before; %zu of %zu steps are done.\n%s",
            progress.done, progress.count,
            progress.running ? "" : "To run it again, start it on the page /teacher/slots.\n");
    else if (known)
        fputs ("maitre-wedding: this schedule was replaced on the page; the newer one stays.\n", stderr);
    else if (scheduler_start (wedding, text, why) != MHD_HTTP_OK)
        refuse_schedule (path, why);
    if (!known && !class_set (wedding, "schedule_file", json_string (text)))
        refuse_schedule (path, "The class file cannot be written.");
}

int main (int argc, char **argv)
{
    struct wedding wedding = {.pace_us = 1000000,
        .file_lock = PTHREAD_MUTEX_INITIALIZER,
        .pace_lock = PTHREAD_MUTEX_INITIALIZER,
        .scheduler = {.lock = PTHREAD_MUTEX_INITIALIZER, .changed = PTHREAD_COND_INITIALIZER}};
    char schedule[SCHEDULE_BYTES_MAX + 2] = "", mistake[WHY_SIZE];
    struct places places = {.listen = "127.0.0.1:8090"};
    sigset_t signals;
    int which;
    safeguard_program (2);
    program_log_set_format ("text");
    take_options (&wedding, &places, argc, argv);
    sigemptyset (&signals);
    sigaddset (&signals, SIGTERM);
    sigaddset (&signals, SIGINT);
    pthread_sigmask (SIG_BLOCK, &signals, NULL); /* in every thread: main waits for them */
    safeguard_server ();
    safeguard_raise_descriptors ();
    const char *why = class_open (&wedding, places.file);
    if (why != NULL)
        fail (places.file, why);
    if (!scheduler_load (&wedding, mistake))
        refuse_schedule (places.file, mistake);
    if (places.schedule != NULL)
        read_schedule (&wedding, places.schedule, schedule);
    why = slots_open (&wedding, places.cluster);
    if (why != NULL)
        fail ("the cluster:", why);
    int listener = listen_on (places.listen);
    if (places.schedule != NULL)
        start_schedule (&wedding, places.schedule, schedule);
    if (!scheduler_init (&wedding))
        fail ("the schedule", "cannot run: no thread could be started");
    struct MHD_Daemon *daemon = door_open (&wedding, listener);
    if (daemon == NULL)
        fail (places.listen, "cannot be served: libmicrohttpd did not start");
    program_log (PROGRAM_LOG_INFO, "listens on %s", places.listen);
    sigwait (&signals, &which);
    pthread_sigmask (SIG_UNBLOCK, &signals, NULL); /* a second one ends it at once */
    int fd = MHD_quiesce_daemon (daemon);
    for (int i = 0; i < DRAIN_S * 20 && wedding.requests > 0; i++)
        usleep (50000);
    MHD_stop_daemon (daemon);
    close (fd);
    scheduler_close (&wedding);
    slots_close ();
    class_close (&wedding);
    return 0;
}
