/* Where a request comes from, and how the cluster learns of it: nodes see the gateway's address alone, and would make all its visitors wait for
 * one who guesses passwords. They believe a gateway that has an API key of the scope `gateway`.
 */
#include <arpa/inet.h>
#include <errno.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "router/gateway/exchange/gateway.h"
#include "router/program/program_log.h"
#include "schemas/formats/text_file.h"
#include "schemas/generated/auth.h"

#define KEY_CHECK_MS 600000 /* the cluster may start later */

static const uint8_t ipv4[12] = {[10] = 0xff, [11] = 0xff}; /* ::ffff:a.b.c.d */

/* The last entries of all X-Forwarded-For lines. */
struct forwarded {
    const char *entries[GATEWAY_PROXY_HOPS_MAX]; /* a ring */
    size_t count;
};

static enum MHD_Result take_entries (void *user, enum MHD_ValueKind kind, const char *name, const char *value)
{
    struct forwarded *forwarded = user;
    (void) kind;
    if (strcasecmp (name, "X-Forwarded-For") != 0 || value == NULL)
        return MHD_YES;
    do {
        forwarded->entries[forwarded->count++ % GATEWAY_PROXY_HOPS_MAX] = value + strspn (value, " \t");
        value += strcspn (value, ",");
    } while (*value++ != '\0');
    return MHD_YES;
}

/* An address, which may have a port: 192.0.2.1:4711 or [2001:db8::1]:4711. */
static bool read_entry (const char *entry, struct id *who)
{
    char text[INET6_ADDRSTRLEN];
    entry += entry[0] == '[';
    snprintf (text, sizeof text, "%.*s", (int) strcspn (entry, "], \t"), entry);
    if (inet_pton (AF_INET6, text, who->b) == 1)
        return true;
    text[strcspn (text, ":")] = '\0';
    memcpy (who->b, ipv4, sizeof ipv4);
    return inet_pton (AF_INET, text, who->b + 12) == 1;
}

/* Proxies add their entries at the end. Anybody can write what stands before those. */
static bool read_forwarded (const struct exchange *exchange, struct id *who)
{
    struct gateway *gateway = exchange->gateway;
    struct forwarded forwarded = {0};
    uint32_t hops = gateway->options.proxy_hops;
    MHD_get_connection_values (exchange->connection, MHD_HEADER_KIND, take_entries, &forwarded);
    if (forwarded.count == 0)
        return false; /* a health check, for example */
    if (forwarded.count >= hops &&
        read_entry (forwarded.entries[(forwarded.count - hops) % GATEWAY_PROXY_HOPS_MAX], who))
        return true;
    if (!gateway->proxy_warned)
        program_log (PROGRAM_LOG_WARN,
            "X-Forwarded-For has no address at position %u from its end, so visitors share "
            "the proxy's limits; check --proxy-hops",
            hops);
    gateway->proxy_warned = true;
    return false;
}

static void read_peer (const struct exchange *exchange, struct id *who)
{
    const union MHD_ConnectionInfo *info =
        MHD_get_connection_info (exchange->connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
    const struct sockaddr *address = info != NULL ? info->client_addr : NULL;
    if (address != NULL && address->sa_family == AF_INET6) {
        memcpy (who->b, &((const struct sockaddr_in6 *) (const void *) address)->sin6_addr, sizeof who->b);
    } else if (address != NULL && address->sa_family == AF_INET) {
        memcpy (who->b, ipv4, sizeof ipv4);
        memcpy (who->b + 12, &((const struct sockaddr_in *) (const void *) address)->sin_addr, 4);
    }
}

struct id visitor_address (const struct exchange *exchange)
{
    struct id who = {0};
    if (exchange->gateway->options.proxy_hops == 0 || !read_forwarded (exchange, &who))
        read_peer (exchange, &who);
    if (memcmp (who.b, ipv4, sizeof ipv4) != 0)
        memset (who.b + 8, 0, 8); /* a household has a network of 64 bits, and may use any address of it */
    return who;
}

uint32_t visitor_hash (const struct exchange *exchange)
{
    uint8_t hash[crypto_shorthash_BYTES];
    crypto_shorthash (hash, exchange->visitor.b, ID_SIZE, exchange->gateway->hash_key);
    return bytes_get_u32 (hash);
}

static bool names_loopback (const char *host)
{
    size_t len = host[0] == '[' ? strcspn (host, "]") : strcspn (host, ":");
    return (len == strlen ("localhost") && strncasecmp (host, "localhost", len) == 0) ||
           (len == strlen ("[::1") && strncmp (host, "[::1", len) == 0) ||
           (strncmp (host, "127.", 4) == 0 && strspn (host, "0123456789.") == len);
}

bool visitor_is_local (const struct exchange *exchange)
{
    static const char *const of_proxies[] = {
        "Forwarded", "Via", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP"};
    static const struct id ipv6_loopback = {.b = {[15] = 1}};
    const char *host = exchange_header (exchange, MHD_HTTP_HEADER_HOST);
    struct id who = {0};
    for (size_t i = 0; i < sizeof of_proxies / sizeof *of_proxies; i++) {
        if (exchange_header (exchange, of_proxies[i]) != NULL)
            return false;
    }
    read_peer (exchange, &who);
    bool loopback = id_equal (&who, &ipv6_loopback) || (memcmp (who.b, ipv4, sizeof ipv4) == 0 && who.b[12] == 127);
    return loopback && (host == NULL || names_loopback (host));
}

void visitor_text (const struct exchange *exchange, char out[VISITOR_TEXT_SIZE])
{
    struct id who = exchange->visitor;
    bool is_ipv4 = memcmp (who.b, ipv4, sizeof ipv4) == 0;
    if (inet_ntop (is_ipv4 ? AF_INET : AF_INET6, is_ipv4 ? who.b + 12 : who.b, out, VISITOR_TEXT_SIZE) == NULL)
        out[0] = '\0';
}

/* ---- the key */

static const char *read_file (struct gateway *gateway, const char *path)
{
    FILE *file = fopen (path, "re");
    size_t len = file != NULL ? fread (gateway->key, 1, sizeof gateway->key - 1, file) : 0;
    const char *why = file == NULL ? strerror (errno) : NULL;
    if (file != NULL)
        fclose (file);
    gateway->key[text_file_normalize (gateway->key, len)] = '\0';
    gateway->key[strcspn (gateway->key, " \r\n")] = '\0';
    if (why == NULL && gateway->key[0] == '\0')
        why = "is empty; write the token of an API key with --scope gateway into it";
    return why;
}

const char *visitor_key_read (struct gateway *gateway, const char *path)
{
    const char *key = getenv ("MAITRE_GATEWAY_KEY");
    if (path != NULL)
        return read_file (gateway, path);
    if (key != NULL && strlen (key) < sizeof gateway->key)
        memcpy (gateway->key, key, strlen (key) + 1);
    return NULL;
}

static void judged (struct maitre *client, uint64_t call, const struct maitre_reply *reply, void *user)
{
    struct who_reply who;
    (void) client;
    (void) call;
    (void) user;
    if (reply->status == MAITRE_UNAUTHENTICATED ||
        (reply->status == MAITRE_OK &&
            codec_decode (&who_reply_type, bytes_of (reply->body.data, reply->body.len), CODEC_LENIENT, NULL, &who,
                NULL) == STATUS_OK &&
            who.kind != PRINCIPAL_KIND_GATEWAY_KEY))
        program_log (PROGRAM_LOG_ERROR,
            "its key is no good API key of the scope gateway: wrong passwords of one visitor count against all");
}

void visitor_key_check (struct gateway *gateway)
{
    static const uint8_t nothing[] = {0xa0};
    struct maitre_call_options options;
    if (gateway->key[0] == '\0')
        return;
    maitre_call_options_init (&options);
    options.token = gateway->key;
    options.deadline_ms = KEY_CHECK_MS;
    if (maitre_start (gateway->client, "auth.WhoAmI", (struct maitre_bytes){nothing, sizeof nothing}, &options, judged,
            NULL, NULL) != MAITRE_OK)
        program_log (PROGRAM_LOG_ERROR, "its key: %s", maitre_error (gateway->client)->message);
}

bool visitor_uses_tls (const struct exchange *exchange)
{
    const char *outside = exchange_header (exchange, "X-Forwarded-Proto");
    return exchange->gateway->options.tls_cert != NULL || (outside != NULL && strcasecmp (outside, "https") == 0);
}
