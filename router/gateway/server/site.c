/* Files of a folder, and the pages of the gateway itself. */
#include <fcntl.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "router/gateway/docs/docs.h"
#include "router/gateway/server/server.h"
#include "router/gateway/exchange/etag.h"
#include "schemas/runtime/checksum.h"

#define FILE_BYTES_MAX 16777216

/* The names of the files in this folder change with their content. */
#define IMMUTABLE_FOLDER "/assets/immutable/"

const char *site_installed (void)
{
    static char name[PATH_MAX + sizeof "/../share/maitre/site"];
    ssize_t len = readlink ("/proc/self/exe", name, PATH_MAX);
    char *end = len > 0 ? memrchr (name, '/', (size_t) len) : NULL;
    if (end == NULL)
        return NULL;
    strcpy (end, "/../share/maitre/site");
    return access (name, R_OK) == 0 ? name : NULL;
}

static const char *type_of (const char *path)
{
    static const char *const types[][2] = {{".html", "text/html; charset=utf-8"}, {".css", "text/css; charset=utf-8"},
        {".js", "text/javascript; charset=utf-8"}, {".mjs", "text/javascript; charset=utf-8"},
        {".json", "application/json"}, {".webmanifest", "application/manifest+json"}, {".svg", "image/svg+xml"},
        {".png", "image/png"}, {".jpg", "image/jpeg"}, {".webp", "image/webp"}, {".ico", "image/x-icon"},
        {".woff2", "font/woff2"}, {".txt", "text/plain; charset=utf-8"}};
    const char *dot = strrchr (path, '.');
    for (size_t i = 0; dot != NULL && i < sizeof types / sizeof types[0]; i++) {
        if (strcasecmp (dot, types[i][0]) == 0)
            return types[i][1];
    }
    return "application/octet-stream";
}

/* No name that begins with a dot: neither the way out of the folder nor what editors and tools leave in it. */
static bool is_plain (const char *path)
{
    return path[0] == '/' && strstr (path, "/.") == NULL && strchr (path, '\\') == NULL;
}

/* The whole file and a zero byte; NULL: there is none to serve. */
static char *read_file (const struct exchange *exchange, const char *path, size_t *len)
{
    char name[4096];
    struct stat status;
    if (!is_plain (path) ||
        snprintf (name, sizeof name, "%s%s", exchange->gateway->options.site, path) >= (int) sizeof name)
        return NULL;
    int fd = open (name, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    bool good = fd >= 0 && fstat (fd, &status) == 0 && S_ISREG (status.st_mode) && status.st_size <= FILE_BYTES_MAX;
    char *data = good ? malloc ((size_t) status.st_size + 1) : NULL;
    *len = 0;
    for (ssize_t got = 1; data != NULL && got > 0 && *len<(size_t) status.st_size; *len += got> 0 ? (size_t) got : 0)
        got = read (fd, data + *len, (size_t) status.st_size - *len);
    if (data != NULL)
        data[*len] = '\0';
    if (fd >= 0)
        close (fd);
    return data;
}

static void show_file (struct exchange *exchange, const char *path, const char *data, size_t len)
{
    char tag[24];
    const char *known = exchange_header (exchange, MHD_HTTP_HEADER_IF_NONE_MATCH);
    snprintf (tag, sizeof tag, "\"%016llx\"", (unsigned long long) checksum64 (0, bytes_of (data, len)));
    if (etag_is_listed (known, tag))
        answer_bytes (exchange, MHD_HTTP_NOT_MODIFIED, type_of (path), "", 0);
    else
        answer_bytes (exchange, MHD_HTTP_OK, type_of (path), data, len);
    answer_header (exchange, MHD_HTTP_HEADER_ETAG, "%s", tag);
    bool immutable = strncmp (path, IMMUTABLE_FOLDER, strlen (IMMUTABLE_FOLDER)) == 0;
    answer_header (exchange, MHD_HTTP_HEADER_CACHE_CONTROL, "%s",
        immutable ? "public, max-age=31536000, immutable"
                  : "no-cache"); /* kept, and asked for each time: 304 costs little */
    answer_header (exchange, "Content-Security-Policy", SITE_POLICY "'none'");
    answer_header (exchange, "Referrer-Policy", "same-origin");
}

/* False: the site is a plain folder of files. */
static bool answer_page (struct exchange *exchange)
{
    size_t len;
    char *index = exchange->gateway->options.site != NULL ? read_file (exchange, "/index.html", &len) : NULL;
    bool answers = index != NULL && site_page_answer (exchange, index);
    free (index);
    return answers;
}

void site_answer (struct exchange *exchange)
{
    bool reads = strcmp (exchange->verb, "GET") == 0 || strcmp (exchange->verb, "HEAD") == 0;
    char path[2048];
    size_t len = strlen (exchange->path);
    if (!reads) {
        problem_answer (exchange, MHD_HTTP_METHOD_NOT_ALLOWED, "METHOD_NOT_ALLOWED", NULL, "this path takes GET");
        answer_header (exchange, MHD_HTTP_HEADER_ALLOW, "GET, HEAD");
        return;
    }
    if (strcmp (exchange->path, "/openapi.json") == 0) {
        openapi_answer (exchange);
        return;
    }
    if (docs_answer (exchange)) {
        answer_header (exchange, "Content-Security-Policy", SITE_POLICY "'none'");
        return;
    }
    snprintf (path, sizeof path, "%s%s", exchange->path, exchange->path[len - 1] == '/' ? "index.html" : "");
    char *data = exchange->gateway->options.site != NULL ? read_file (exchange, path, &len) : NULL;
    bool is_page = data == NULL ? strchr (exchange->path, '.') == NULL : strcmp (path, "/index.html") == 0;
    if (is_page && answer_page (exchange)) {
        free (data);
        return;
    }
    if (data != NULL)
        show_file (exchange, path, data, len);
    else
        problem_answer (
            exchange, MHD_HTTP_NOT_FOUND, "NO_PAGE", NULL, "there is no such page; /docs says what there is");
    free (data);
}
