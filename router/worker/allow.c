#include "router/worker/allow.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* Scheme, host and port of a URL; false: it is none, or has a name or password in it. */
static bool take_apart (const char *text, struct allow_entry *entry, bool *is_bare)
{
    CURLU *url = curl_url ();
    char *scheme = NULL, *host = NULL, *port = NULL, *user = NULL, *path = NULL, *query = NULL;
    bool good = url != NULL && curl_url_set (url, CURLUPART_URL, text, CURLU_DISALLOW_USER) == CURLUE_OK &&
                curl_url_get (url, CURLUPART_SCHEME, &scheme, 0) == CURLUE_OK &&
                curl_url_get (url, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                curl_url_get (url, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT) == CURLUE_OK &&
                (strcmp (scheme, "https") == 0 || strcmp (scheme, "http") == 0);
    if (good) {
        size_t len = strlen (host);
        bool brackets = len > 2 && host[0] == '[';
        len -= brackets ? 2 : 0;
        if (len > 0 && host[len - 1] == '.' && !brackets) /* the root's dot: the same host */
            len--;
        good = len > 0 && len < sizeof entry->host;
        *entry = (struct allow_entry){.https = scheme[4] == 's', .port = (unsigned) strtoul (port, NULL, 10)};
        for (size_t i = 0; i < len && good; i++) {
            char c = host[i + brackets];
            entry->host[i] = c >= 'A' && c <= 'Z' ? (char) (c - 'A' + 'a') : c;
        }
        *is_bare = curl_url_get (url, CURLUPART_PATH, &path, 0) == CURLUE_OK && strcmp (path, "/") == 0 &&
                   curl_url_get (url, CURLUPART_QUERY, &query, 0) != CURLUE_OK;
    }
    curl_free (scheme);
    curl_free (host);
    curl_free (port);
    curl_free (user);
    curl_free (path);
    curl_free (query);
    curl_url_cleanup (url);
    return good;
}

const char *allow_add (struct allow *allow, const char *text)
{
    bool is_bare = false;
    struct allow_entry entry;
    char url[300];
    if (allow->count == ALLOW_MAX)
        return "is one too many";
    snprintf (url, sizeof url, "%s", text);
    char *star = strstr (url, "://*.");
    if (star != NULL) /* libcurl takes no host with a star */
        star[3] = 'x';
    if (strlen (text) >= sizeof url || !take_apart (url, &entry, &is_bare) || !is_bare)
        return "must be a scheme and a host, for example https://pms.example.com or https://*.example.com";
    if (star != NULL && strchr (entry.host + 2, '.') == NULL)
        return "would allow a whole top-level domain; name one below it";
    if (star != NULL)
        entry.host[0] = '*';
    allow->entries[allow->count++] = entry;
    return NULL;
}

static bool is_host (const char *wanted, const char *host)
{
    size_t tail = strlen (wanted), len = strlen (host);
    if (strncmp (wanted, "*.", 2) != 0)
        return strcmp (wanted, host) == 0;
    tail--; /* with its dot */
    return len > tail && strcmp (host + len - tail, wanted + 1) == 0;
}

bool allow_url (const struct allow *allow, const char *url)
{
    bool is_bare;
    struct allow_entry asked;
    if (!take_apart (url, &asked, &is_bare))
        return false;
    for (size_t i = 0; i < allow->count; i++) {
        const struct allow_entry *entry = &allow->entries[i];
        if (entry->https == asked.https && entry->port == asked.port && is_host (entry->host, asked.host))
            return true;
    }
    return false;
}

/* ---- addresses */

struct net {
    uint32_t address;
    unsigned bits;
};

/* RFC 6890 and what has followed: not the public Internet. */
static const struct net special[] = {{0x00000000, 8}, {0x0a000000, 8}, {0x64400000, 10}, {0x7f000000, 8},
    {0xa9fe0000, 16}, {0xac100000, 12}, {0xc0000000, 24}, {0xc0000200, 24}, {0xc0586300, 24}, {0xc0a80000, 16},
    {0xc6120000, 15}, {0xc6336400, 24}, {0xcb007100, 24}, {0xe0000000, 4}, {0xf0000000, 4}};

static bool is_public_v4 (uint32_t address)
{
    for (size_t i = 0; i < sizeof special / sizeof *special; i++)
        if ((address ^ special[i].address) >> (32 - special[i].bits) == 0)
            return false;
    return true;
}

static uint32_t word (const uint8_t *b)
{
    return (uint32_t) b[0] << 24 | (uint32_t) b[1] << 16 | (uint32_t) b[2] << 8 | b[3];
}

/* Of IPv6 only 2000::/3 is public, without what stands for an IPv4 address, for documentation or for tunnels. */
static bool is_public_v6 (const uint8_t *b)
{
    static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};
    if (memcmp (b, mapped, sizeof mapped) == 0)
        return is_public_v4 (word (b + 12));
    if (b[0] >> 5 != 1 || word (b) == 0x20010db8 || (word (b) & 0xfffffe00) == 0x20010000)
        return false;
    return b[0] != 0x20 || b[1] != 0x02 || is_public_v4 (word (b + 2)); /* 2002::/16 has the other end in it */
}

bool allow_is_public (const struct sockaddr *address)
{
    if (address->sa_family == AF_INET)
        return is_public_v4 (ntohl (((const struct sockaddr_in *) (const void *) address)->sin_addr.s_addr));
    return address->sa_family == AF_INET6 &&
           is_public_v6 (((const struct sockaddr_in6 *) (const void *) address)->sin6_addr.s6_addr);
}

static unsigned port_of (const struct sockaddr *address)
{
    if (address->sa_family == AF_INET)
        return ntohs (((const struct sockaddr_in *) (const void *) address)->sin_port);
    return address->sa_family == AF_INET6 ? ntohs (((const struct sockaddr_in6 *) (const void *) address)->sin6_port)
                                          : 0;
}

bool allow_address (const struct allow *allow, const struct sockaddr *address)
{
    if (allow_is_public (address))
        return true;
    for (size_t i = 0; i < allow->count; i++) {
        struct in6_addr v6;
        struct in_addr v4;
        const char *host = allow->entries[i].host;
        if (allow->entries[i].port != port_of (address))
            continue;
        if (address->sa_family == AF_INET && inet_pton (AF_INET, host, &v4) == 1 &&
            v4.s_addr == ((const struct sockaddr_in *) (const void *) address)->sin_addr.s_addr)
            return true;
        if (address->sa_family == AF_INET6 && inet_pton (AF_INET6, host, &v6) == 1 &&
            memcmp (&v6, &((const struct sockaddr_in6 *) (const void *) address)->sin6_addr, sizeof v6) == 0)
            return true;
    }
    return false;
}
