/* SMTP: hands a mail to the operator's server, and tries that server for --check. */
#include <arpa/inet.h>
#include <string.h>
#include <sys/socket.h>

#include "router/worker/mail/mail.h"
#include "router/worker/mail/mail_refusal.h"
#include "router/worker/worker.h"
#include "schemas/formats/task_error.h"
#include "schemas/runtime/checksum.h"

#define TIMEOUT_MS 20000 /* to connect, for --check, and for the last mail of a worker that stops */
#define UPLOAD_MS 120000 /* until the text is sent; giving up before that causes no duplicate */
#define REFUSED_IN_A_ROW_MAX 5
#define ACCEPT_S 600 /* for the reply to the final dot: RFC 5321, 4.5.3.2.6 */

/* One conversation with the server. */
struct session {
    const struct worker *worker;
    uint64_t started_ms;
    const char *text; /* what is left to upload */
    size_t left;
    char command[5];  /* the verb of the last command */
    char refused[5];  /* the verb that the server refused, */
    char reply[2048]; /* and the lines of its reply; empty: it refused nothing */
    char why[CURL_ERROR_SIZE];
};

static size_t give (char *out, size_t size, size_t count, void *user)
{
    struct session *session = user;
    size_t len = size * count < session->left ? size * count : session->left;
    memcpy (out, session->text, len);
    session->text += len;
    session->left -= len;
    return len;
}

static size_t discard (char *data, size_t size, size_t count, void *user) // NOLINT(readability-non-const-parameter)
{
    (void) data;
    (void) user;
    return size * count;
}

/* libcurl reports only the number of a refusal. Its trace has the command and the server's words. */
static int trace (
    CURL *curl, curl_infotype type, char *data, size_t len, void *user) // NOLINT(readability-non-const-parameter)
{
    struct session *session = user;
    (void) curl;
    if (type == CURLINFO_HEADER_OUT && len >= 4)
        memcpy (session->command, data, 4);
    bool refuses = type == CURLINFO_HEADER_IN && len >= 3 && (data[0] == '4' || data[0] == '5');
    bool continues = session->reply[0] != '\0' && strcmp (session->refused, session->command) == 0;
    if (refuses && strcmp (session->command, "QUIT") != 0) {
        memcpy (session->refused, session->command, sizeof session->refused);
        size_t used = continues ? strlen (session->reply) : 0, code_len = continues && len > 3 ? 4 : 0;
        snprintf (session->reply + used, sizeof session->reply - used, "%s%.*s", continues ? " " : "",
            (int) (len - code_len), data + code_len);
        session->reply[strcspn (session->reply, "\r\n")] = '\0';
    }
    return 0;
}

static bool is_loopback (const char *url)
{
    CURLU *parts = curl_url ();
    char *host = NULL;
    struct in_addr address;
    bool loopback = parts != NULL && curl_url_set (parts, CURLUPART_URL, url, 0) == CURLUE_OK &&
                    curl_url_get (parts, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                    (strcasecmp (host, "localhost") == 0 || strcmp (host, "[::1]") == 0 ||
                        (inet_pton (AF_INET, host, &address) == 1 && ntohl (address.s_addr) >> 24 == 127));
    curl_free (host);
    curl_url_cleanup (parts);
    return loopback;
}

static void set_tls (CURL *curl, const struct worker_options *options)
{
    enum mail_tls tls = options->mail_tls;
    if (tls == MAIL_TLS_AUTO && (options->mail_login != NULL || options->mail_ca != NULL))
        tls = MAIL_TLS_VERIFY;
    /* A server on this machine has a self-signed certificate by default, and nobody is in between. */
    if (tls == MAIL_TLS_AUTO && strncmp (options->mail, "smtp://", 7) == 0 && is_loopback (options->mail))
        tls = MAIL_TLS_MAY;
    bool required = tls == MAIL_TLS_VERIFY || tls == MAIL_TLS_ENCRYPT;
    bool verified = tls == MAIL_TLS_VERIFY || tls == MAIL_TLS_AUTO;
    curl_easy_setopt (curl, CURLOPT_USE_SSL,
        (long) (required               ? CURLUSESSL_ALL
                : tls == MAIL_TLS_NONE ? CURLUSESSL_NONE
                                       : CURLUSESSL_TRY));
    curl_easy_setopt (curl, CURLOPT_SSL_VERIFYPEER, verified ? 1L : 0L);
    curl_easy_setopt (curl, CURLOPT_SSL_VERIFYHOST, verified ? 2L : 0L);
    if (options->mail_ca != NULL) {
        curl_easy_setopt (curl, CURLOPT_CAINFO, options->mail_ca);
        curl_easy_setopt (curl, CURLOPT_CAPATH, NULL);
    }
}

static void begin (struct run *run, struct session *session)
{
    const struct worker_options *options = &run->worker->options;
    CURL *curl = run->curl;
    curl_easy_reset (curl); /* keeps its connection */
    curl_easy_setopt (curl, CURLOPT_URL, options->mail);
    curl_easy_setopt (curl, CURLOPT_PROTOCOLS_STR, "smtp,smtps");
    curl_easy_setopt (curl, CURLOPT_PROXY, "");
    curl_easy_setopt (curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt (curl, CURLOPT_TIMEOUT_MS, (long) TIMEOUT_MS);
    curl_easy_setopt (curl, CURLOPT_ERRORBUFFER, session->why);
    curl_easy_setopt (curl, CURLOPT_WRITEFUNCTION, discard);
    curl_easy_setopt (curl, CURLOPT_DEBUGFUNCTION, trace);
    curl_easy_setopt (curl, CURLOPT_DEBUGDATA, session);
    curl_easy_setopt (curl, CURLOPT_VERBOSE, 1L);
    set_tls (curl, options);
    if (options->mail_login != NULL)
        curl_easy_setopt (curl, CURLOPT_USERPWD, options->mail_login);
}

/* Tasks are kept longer than a guest's contact, so their errors must not name the address. */
static void hide_address (char *reply, const char *address)
{
    size_t len = strlen (address);
    for (char *at = reply; len >= 3 && (at = strcasestr (at, address)) != NULL; at += 3) {
        memmove (at + 3, at + len, strlen (at + len) + 1);
        memset (at, '.', 3);
    }
}

static void explain (struct run *run, const struct session *session, CURLcode code)
{
    const char *why = session->why[0] != '\0' ? session->why : curl_easy_strerror (code);
    if (code == CURLE_PEER_FAILED_VERIFICATION)
        run_say (run, "the mail server's certificate is not trusted (see --mail-ca and --mail-tls): %s", why);
    else if (code == CURLE_ABORTED_BY_CALLBACK)
        run_say (run, "no answer from the mail server in time");
    else if (code == CURLE_USE_SSL_FAILED)
        run_say (run, "the mail server offers no TLS, which --mail-login and --mail-tls may require");
    else if (code == CURLE_LOGIN_DENIED || strncmp (session->reply, "530", 3) == 0)
        run_say (run, "the mail server wants a valid login (see --mail-login): %s",
            session->reply[0] != '\0' ? session->reply : why);
    else if (session->reply[0] != '\0')
        run_say (run, "the mail server answered: %s", session->reply);
    else
        run_say (run, "no answer from the mail server: %s", why);
}

/* libcurl asks about once a second. */
static int is_overdue (void *user, curl_off_t to_receive, curl_off_t received, curl_off_t to_send, curl_off_t sent)
{
    const struct session *session = user;
    uint64_t elapsed_ms = now_ms () - session->started_ms;
    (void) to_receive;
    (void) received;
    (void) to_send;
    (void) sent;
    return (session->left > 0 && elapsed_ms > UPLOAD_MS) || (session->worker->stopping && elapsed_ms > TIMEOUT_MS);
}

/* libcurl keeps a connection whose last reply is outstanding, and the next mail would take that reply for its own. */
static void disconnect (CURL *curl)
{
    curl_socket_t connection = CURL_SOCKET_BAD;
    if (curl_easy_getinfo (curl, CURLINFO_ACTIVESOCKET, &connection) == CURLE_OK && connection != CURL_SOCKET_BAD)
        shutdown (connection, SHUT_RDWR);
}

static atomic_uint addresses_refused; /* since the server last accepted a mail */
static atomic_bool has_accepted;

/* A server that refuses everybody probably has another reason than it gives. A new worker lacks the count of the one
 * before it, so it keeps that one's mails until the server accepts any. */
static bool suspects_server (const struct run *run)
{
    return ++addresses_refused > REFUSED_IN_A_ROW_MAX || (run->is_retry && !has_accepted);
}

#define SEVERAL 2 /* the hash of a recipient is odd */

/* The recipient whose new mail the server has deferred since it last accepted one; 0: nobody. */
static _Atomic uint64_t deferred;

/* Retries do not count: on a quiet night, two old typing errors must not look like a server that defers everybody. */
static bool defers_only (const struct run *run, const struct session *session, const char *to)
{
    uint64_t before = 0, recipient = checksum64 (0, bytes_text (to)) | 1;
    if (!mail_refusal_defers_recipient (session->refused, session->reply, has_accepted))
        return false;
    if (!(run->is_retry && has_accepted) && !atomic_compare_exchange_strong (&deferred, &before, recipient) &&
        before != recipient)
        deferred = SEVERAL;
    return deferred != SEVERAL;
}

enum task_end mail_send (struct run *run, const char *to, const char *text, bool anybody_can_cause)
{
    CURL *curl = run->curl;
    char from[MAIL_ADDRESS_SIZE + 2], rcpt[MAIL_ADDRESS_SIZE + 2];
    struct session session = {.worker = run->worker, .started_ms = now_ms (), .text = text, .left = strlen (text)};
    snprintf (from, sizeof from, "<%s>", run->worker->options.mail_sender.address);
    snprintf (rcpt, sizeof rcpt, "<%s>", to);
    struct curl_slist *recipients = curl_slist_append (NULL, rcpt);
    begin (run, &session);
    curl_easy_setopt (curl, CURLOPT_CONNECTTIMEOUT_MS, (long) TIMEOUT_MS);
    curl_easy_setopt (curl, CURLOPT_TIMEOUT_MS, UPLOAD_MS + 1000L * ACCEPT_S);
    curl_easy_setopt (curl, CURLOPT_SERVER_RESPONSE_TIMEOUT, (long) ACCEPT_S);
    curl_easy_setopt (curl, CURLOPT_XFERINFOFUNCTION, is_overdue);
    curl_easy_setopt (curl, CURLOPT_XFERINFODATA, &session);
    curl_easy_setopt (curl, CURLOPT_NOPROGRESS, 0L);
    curl_easy_setopt (curl, CURLOPT_MAIL_FROM, from);
    curl_easy_setopt (curl, CURLOPT_MAIL_RCPT, recipients);
    curl_easy_setopt (curl, CURLOPT_UPLOAD, 1L);
    curl_easy_setopt (curl, CURLOPT_READFUNCTION, give);
    curl_easy_setopt (curl, CURLOPT_READDATA, &session);
    CURLcode code = recipients != NULL ? curl_easy_perform (curl) : CURLE_OUT_OF_MEMORY;
    if (code != CURLE_OK)
        disconnect (curl);
    curl_easy_reset (curl); /* it points into this function's stack */
    curl_slist_free_all (recipients);
    if (code == CURLE_OK) {
        addresses_refused = 0;
        deferred = 0;
        has_accepted = true;
        return TASK_DONE;
    }
    hide_address (session.reply, to);
    enum mail_refusal refusal = mail_refusal_read (session.refused, session.reply);
    if (refusal == MAIL_REFUSAL_RECIPIENT && !anybody_can_cause && suspects_server (run))
        refusal = MAIL_REFUSAL_UNCLEAR;
    run->recipient_failed = refusal != MAIL_REFUSAL_SENDER;
    run->is_expendable = anybody_can_cause && run->recipient_failed && strcmp (session.refused, "RCPT") == 0 &&
                         strcasestr (session.reply, "relay") == NULL;
    /* This wording raises no alarm. */
    if (refusal == MAIL_REFUSAL_RECIPIENT || run->is_expendable || defers_only (run, &session, to))
        run_say (run, TASK_ERROR_ADDRESS "was refused: %s", session.reply);
    else
        explain (run, &session, code);
    return refusal == MAIL_REFUSAL_RECIPIENT || refusal == MAIL_REFUSAL_MESSAGE ? TASK_DEAD : TASK_AGAIN;
}

bool mail_check (struct run *run)
{
    const char *address = run->worker->options.mail_sender.address;
    char from[MAIL_ADDRESS_SIZE + 16], rcpt[MAIL_ADDRESS_SIZE + 16];
    snprintf (from, sizeof from, "MAIL FROM:<%s>", address);
    snprintf (rcpt, sizeof rcpt, "RCPT TO:<%s>", address);
    const char *const commands[] = {from, rcpt, "RSET"}; /* a mail to the sender, up to its text */
    for (size_t i = 0; i < sizeof commands / sizeof *commands; i++) {
        struct session session = {0};
        begin (run, &session);
        curl_easy_setopt (run->curl, CURLOPT_CUSTOMREQUEST, commands[i]);
        CURLcode code = curl_easy_perform (run->curl);
        curl_easy_reset (run->curl);
        if (mail_refusal_read (session.refused, session.reply) == MAIL_REFUSAL_RECIPIENT)
            return true; /* a sender such as noreply@ needs no mailbox */
        if (code != CURLE_OK) {
            explain (run, &session, code);
            return false;
        }
    }
    return true;
}
