/* One HTTP request, bounded in time and size. */
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "router/worker/worker.h"

static size_t take (char *data, size_t size, size_t count, void *user)
{
    struct http_answer *answer = user;
    size_t len = size * count;
    if (len > sizeof answer->body - 1 - answer->len)
        return 0; /* which ends the call */
    memcpy (answer->body + answer->len, data, len);
    answer->len += len;
    answer->body[answer->len] = '\0';
    return len;
}

static size_t stop_at_body (
    char *data, size_t size, size_t count, void *user) // NOLINT(readability-non-const-parameter)
{
    (void) data;
    (void) size;
    (void) count;
    (void) user;
    return 0;
}

/* Asked with the address that a name has led to, right before the connection: no later answer of the name counts. */
static curl_socket_t open_socket (void *user, curlsocktype purpose, struct curl_sockaddr *address)
{
    const struct allow *allow = user;
    if (purpose != CURLSOCKTYPE_IPCXN || (allow != NULL && !allow_address (allow, &address->addr)))
        return CURL_SOCKET_BAD;
    return socket (address->family, address->socktype | SOCK_CLOEXEC, address->protocol);
}

bool http_send (struct run *run, const struct http_request *request, struct http_answer *answer)
{
    CURL *curl = run->curl;
    struct curl_slist *headers = NULL;
    char why[CURL_ERROR_SIZE] = "";
    answer->code = 0;
    answer->len = 0;
    answer->retry_after_s = 0;
    answer->body[0] = '\0';
    if (request->allow != NULL && !allow_url (request->allow, request->url)) {
        run_say (run, "the operator has not allowed this address");
        return false;
    }
    for (const char *const *header = request->headers; header != NULL && *header != NULL; header++) {
        struct curl_slist *more = curl_slist_append (headers, *header);
        headers = more != NULL ? more : headers;
    }
    curl_easy_reset (curl); /* keeps its connections */
    curl_easy_setopt (curl, CURLOPT_URL, request->url);
    curl_easy_setopt (curl, CURLOPT_PROTOCOLS_STR, "http,https");
    curl_easy_setopt (curl, CURLOPT_FOLLOWLOCATION, 0L);
    curl_easy_setopt (curl, CURLOPT_PROXY, "");
    curl_easy_setopt (curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt (curl, CURLOPT_USERAGENT, "maitre-worker");
    curl_easy_setopt (curl, CURLOPT_HTTPHEADER, headers);
    curl_easy_setopt (curl, CURLOPT_TIMEOUT_MS, (long) request->timeout_ms);
    curl_easy_setopt (curl, CURLOPT_ERRORBUFFER, why);
    curl_easy_setopt (curl, CURLOPT_WRITEFUNCTION, request->status_only ? stop_at_body : take);
    curl_easy_setopt (curl, CURLOPT_WRITEDATA, answer);
    curl_easy_setopt (curl, CURLOPT_OPENSOCKETFUNCTION, open_socket);
    curl_easy_setopt (curl, CURLOPT_OPENSOCKETDATA, request->allow);
    /* A connection that was allowed for another purpose says nothing about this one. */
    curl_easy_setopt (curl, CURLOPT_FRESH_CONNECT, request->allow != NULL ? 1L : 0L);
    curl_easy_setopt (curl, CURLOPT_FORBID_REUSE, request->allow != NULL ? 1L : 0L);
    if (request->body != NULL) {
        curl_easy_setopt (curl, CURLOPT_POSTFIELDS, request->body);
        curl_easy_setopt (curl, CURLOPT_POSTFIELDSIZE, (long) strlen (request->body));
    }
    if (request->adjust != NULL)
        request->adjust (curl, request->user);
    CURLcode code = curl_easy_perform (curl);
    long status = 0;
    curl_off_t retry_after_s = 0;
    curl_easy_getinfo (curl, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_getinfo (curl, CURLINFO_RETRY_AFTER, &retry_after_s);
    if (request->status_only && status >= 200)
        code = CURLE_OK; /* whatever became of the body */
    if (code == CURLE_OK) {
        answer->code = status;
        answer->retry_after_s = retry_after_s > 0 ? (uint64_t) retry_after_s : 0;
    } else {
        run_say (run, "%s", why[0] != '\0' ? why : curl_easy_strerror (code));
    }
    curl_easy_setopt (curl, CURLOPT_HTTPHEADER, NULL);
    curl_easy_setopt (curl, CURLOPT_ERRORBUFFER, NULL);
    curl_slist_free_all (headers);
    return code == CURLE_OK;
}
