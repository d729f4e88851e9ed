#include "node/daemon/service_key.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include <sodium.h>

#include "node/core/failure.h"
#include "node/daemon/text_out.h"
#include "node/identity/identity.h"
#include "schemas/generated/auth.h"

static const char usage[] = "usage: maitred service-key gateway|worker SECRET_FILE\n\n"
                            "Prints an API key for maitre-gateway or maitre-worker, signed with the\n"
                            "cluster.secret of a cluster that need not run yet. It is for containers. On a\n"
                            "running cluster, and always after its secret was rotated, use maitre auth\n"
                            "api-key create instead.\n\n"
                            "The key does not expire, and the cluster does not list it. To revoke it, look up\n"
                            "its id with maitre auth whoami, and pass that to maitre auth api-key revoke.\n\n"
                            "example: maitred service-key worker ./cluster/cluster.secret >worker.token\n";

static bool print_key (const struct identity *identity, bool for_gateway)
{
    char token[IDENTITY_TOKEN_SIZE];
    struct identity_claims claims = {.kind = for_gateway ? PRINCIPAL_KIND_GATEWAY_KEY : PRINCIPAL_KIND_API_KEY,
        .roles = for_gateway ? 0 : ROLE_OPERATOR,
        .issued_ms = (uint64_t) time (NULL) * 1000};
    randombytes_buf (claims.principal.b, sizeof claims.principal.b);
    snprintf (claims.name, sizeof claims.name, "%s", for_gateway ? "gateway" : "worker");
    bool printed =
        identity_token_make (identity, &claims, token) == STATUS_OK && puts (token) >= 0 && fflush (stdout) == 0;
    sodium_memzero (token, sizeof token);
    return printed;
}

int service_key_command (int argc, char **argv)
{
    struct identity_error error = {.text = ""};
    struct identity *identity = NULL;
    if (argc != 3 || (strcmp (argv[1], "gateway") != 0 && strcmp (argv[1], "worker") != 0)) {
        bool asked = argc == 2 && strcmp (argv[1], "--help") == 0;
        fputs (usage, asked ? stdout : stderr);
        return asked ? NODE_EXIT_OK : NODE_EXIT_CONFIG;
    }
    if (identity_open (argv[2], 1, &identity, &error) != STATUS_OK) {
        text_out_error ("maitred service-key", error.text);
        return NODE_EXIT_KEY;
    }
    bool printed = print_key (identity, strcmp (argv[1], "gateway") == 0);
    identity_destroy (&identity);
    if (!printed)
        text_out_error ("maitred service-key", "the key cannot be written; check where the output goes");
    return printed ? NODE_EXIT_OK : NODE_EXIT_RESOURCES;
}
