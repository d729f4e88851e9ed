/* A mail server (RFC 5321) for the sandbox's worker. It accepts every mail and saves it as a file, and it relays nothing. */
#include <errno.h>
#include <pthread.h>
#include <stdlib.h>
#include <strings.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define LINE_SIZE 4096 /* the standard allows 1000 */

static int listener;
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static unsigned saved;

static void reply (int fd, const char *line)
{
    send (fd, line, strlen (line), MSG_NOSIGNAL);
}

/* A mail appears in the folder only when it is complete, and the names sort in that order. */
static bool publish (const char *draft)
{
    char path[64];
    pthread_mutex_lock (&lock);
    snprintf (path, sizeof path, SANDBOX_MAIL_FOLDER "/%06u.eml", saved + 1);
    bool moved = rename (draft, path) == 0;
    saved += moved;
    pthread_mutex_unlock (&lock);
    return moved;
}

static void receive_mail (FILE *in, int fd)
{
    char draft[32], line[LINE_SIZE];
    snprintf (draft, sizeof draft, "draft-%d.eml", fd);
    FILE *out = fopen (draft, "we");
    if (out == NULL) {
        reply (fd, "452 the mail cannot be saved\r\n");
        return;
    }
    reply (fd, "354 end with a line that has only a dot\r\n");
    bool complete = false;
    while (!complete && fgets (line, sizeof line, in) != NULL) {
        complete = strcmp (line, ".\r\n") == 0;
        if (!complete)
            fputs (line + (line[0] == '.'), out);
    }
    bool written = !ferror (out);
    written = fclose (out) == 0 && written;
    reply (fd, complete && written && publish (draft) ? "250 saved\r\n" : "452 the mail cannot be saved\r\n");
}

static void *serve (void *argument)
{
    FILE *in = argument;
    char line[LINE_SIZE];
    int fd = fileno (in);
    reply (fd, "220 localhost\r\n");
    while (fgets (line, sizeof line, in) != NULL && strncasecmp (line, "QUIT", 4) != 0) {
        if (strncasecmp (line, "DATA", 4) == 0)
            receive_mail (in, fd);
        else if (strncasecmp (line, "EHLO", 4) == 0)
            reply (fd, "250-localhost\r\n250-8BITMIME\r\n250 SMTPUTF8\r\n");
        else
            reply (fd, "250 accepted\r\n");
    }
    reply (fd, "221 closing\r\n");
    fclose (in);
    return NULL;
}

/* The worker keeps several connections open, so each has a thread. */
static void *accept_all (void *unused)
{
    (void) unused;
    for (int fd; (fd = accept4 (listener, NULL, NULL, SOCK_CLOEXEC)) >= 0 || errno == ECONNABORTED;) {
        pthread_t thread;
        FILE *in = fd >= 0 ? fdopen (fd, "r") : NULL;
        if (in != NULL && pthread_create (&thread, NULL, serve, in) == 0)
            pthread_detach (thread);
        else if (in != NULL)
            fclose (in);
        else if (fd >= 0)
            close (fd);
    }
    return NULL;
}

bool mailbox_start (struct sandbox *sandbox)
{
    pthread_t thread;
    if (!system_reserve_port (sandbox, &sandbox->mail_port))
        return false;
    listener = system_listen (sandbox->mail_port);
    if (listener < 0 || mkdir (SANDBOX_MAIL_FOLDER, 0700) != 0 || pthread_create (&thread, NULL, accept_all, NULL) != 0)
        return sandbox_fail (sandbox, STATUS_INTERNAL, "cannot start the sandbox's mail server: %s", strerror (errno));
    return true;
}
