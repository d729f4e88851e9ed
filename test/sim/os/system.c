/* The rest of the system: random numbers, host names, the process's own properties, and a cheap password hash. */
#include <arpa/inet.h>
#include <netdb.h>
#include <sodium.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/resource.h>
#include <unistd.h>

#include "schemas/runtime/digits.h"
#include "test/sim/os/os.h"

#define PAGE_BYTES 4096
#define MEMORY_PAGES (1 << 20)
#define DIGEST_BYTES 32

SIMULATED (ssize_t, getrandom, void *bytes, size_t len, unsigned flags UNUSED)
{
    sim_random_bytes (bytes, len);
    return (ssize_t) len;
}

static uint32_t random_u32 (void)
{
    return (uint32_t) sim_random_next (&simulation.random);
}

/* libsodium also draws numbers for itself, for example in crypto_box_seal. */
SIMULATED (int, sodium_init, void)
{
    static randombytes_implementation seeded = {.random = random_u32, .buf = sim_random_bytes};
    randombytes_set_implementation (&seeded);
    return sodium_init ();
}

SIMULATED (int, crypto_pwhash, unsigned char *const out, unsigned long long len, const char *const password,
    unsigned long long password_len, const unsigned char *const salt, unsigned long long passes UNUSED,
    size_t memory UNUSED, int algorithm UNUSED)
{
    os_sleep (sim_between (SIM_MS, 30 * SIM_MS));
    return crypto_generichash (out, len, (const uint8_t *) password, password_len, salt, crypto_pwhash_SALTBYTES);
}

SIMULATED (int, crypto_pwhash_str_alg, char out[crypto_pwhash_STRBYTES], const char *const password,
    unsigned long long password_len, unsigned long long passes, size_t memory, int algorithm)
{
    uint8_t salt[crypto_pwhash_SALTBYTES], digest[DIGEST_BYTES];
    char salt_text[24], digest_text[44];
    sim_random_bytes (salt, sizeof salt);
    int failed =
        simulated_crypto_pwhash (digest, sizeof digest, password, password_len, salt, passes, memory, algorithm);
    sodium_bin2base64 (salt_text, sizeof salt_text, salt, sizeof salt, sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
    sodium_bin2base64 (
        digest_text, sizeof digest_text, digest, sizeof digest, sodium_base64_VARIANT_ORIGINAL_NO_PADDING);
    snprintf (out, crypto_pwhash_STRBYTES, "$argon2id$v=19$m=%u,t=%u,p=1$%s$%s", (unsigned) (memory / 1024),
        (unsigned) passes, salt_text, digest_text);
    return failed;
}

/* ---- host names */

uint32_t os_machine_at (const char *host)
{
    uint64_t machine = 0;
    if (digits_scan (host, OS_HOST_NAME_PREFIX, 10, OS_MACHINES - 1, &machine) != nullptr)
        return os.machines[machine].name_fails ? OS_MACHINES : (uint32_t) machine;
    return digits_scan (host, OS_ADDRESS_PREFIX, 10, OS_MACHINES - 1, &machine) != nullptr ? (uint32_t) machine
                                                                                           : OS_MACHINES;
}

SIMULATED (int, getaddrinfo, const char *host, const char *port UNUSED, const struct addrinfo *hints UNUSED,
    struct addrinfo **found)
{
    char text[INET_ADDRSTRLEN + 8];
    os_sleep (sim_between (100, 5 * SIM_MS));
    if (os_machine_at (host) == OS_MACHINES)
        return EAI_NONAME;
    if (os.machines[os_machine_at (host)].name_hangs) {
        os_sleep (5 * SIM_SECOND);
        return EAI_AGAIN;
    }
    *found = sim_zeroed (sizeof **found + sizeof (struct sockaddr_in));
    struct sockaddr_in *address = (struct sockaddr_in *) (*found + 1);
    snprintf (text, sizeof text, OS_ADDRESS, os_machine_at (host));
    address->sin_family = AF_INET;
    inet_pton (AF_INET, text, &address->sin_addr);
    **found =
        (struct addrinfo){.ai_family = AF_INET, .ai_addr = (struct sockaddr *) address, .ai_addrlen = sizeof *address};
    return 0;
}

SIMULATED (void, freeaddrinfo, struct addrinfo *found)
{
    free (found);
}

SIMULATED (int, getnameinfo, const struct sockaddr *address, socklen_t len, char *host, socklen_t host_size, char *port,
    socklen_t port_size, int flags)
{
    maitre_assert ((flags & NI_NUMERICHOST) && port == NULL);
    return getnameinfo (address, len, host, host_size, port, port_size, flags);
}

/* ---- the process */

[[noreturn]] void simulated__exit (int status);
void simulated__exit (int status)
{
    maitre_assert (os.process->on_exit != NULL);
    os.process->on_exit (os.process, status);
    os_process_kill (os.process);
    abort ();
}

SIMULATED (pid_t, getpid, void)
{
    return os.process->pid;
}

SIMULATED (uid_t, geteuid, void)
{
    return DISK_USER;
}

SIMULATED (char *, getenv, const char *name UNUSED)
{
    return NULL;
}

SIMULATED (char *, secure_getenv, const char *name UNUSED)
{
    return NULL;
}

/* The log then has short lines, which suit the trace. */
SIMULATED (int, isatty, int fd UNUSED)
{
    return 1;
}

SIMULATED (long, sysconf, int name)
{
    maitre_assert (name == _SC_NPROCESSORS_ONLN || name == _SC_PHYS_PAGES || name == _SC_PAGESIZE);
    return name == _SC_PAGESIZE ? PAGE_BYTES : name == _SC_PHYS_PAGES ? MEMORY_PAGES : 2;
}

SIMULATED (int, getrlimit, __rlimit_resource_t resource, struct rlimit *limit)
{
    maitre_assert (resource == RLIMIT_NOFILE);
    *limit = (struct rlimit){OS_DESCRIPTORS, OS_DESCRIPTORS};
    return 0;
}

SIMULATED (int, setrlimit, __rlimit_resource_t resource UNUSED, const struct rlimit *limit UNUSED)
{
    return os_error (EPERM);
}

SIMULATED (int, getrusage, __rusage_who_t who UNUSED, struct rusage *usage)
{
    memset (usage, 0, sizeof *usage);
    return 0;
}

SIMULATED (int, setpriority, __priority_which_t which UNUSED, id_t who UNUSED, int priority UNUSED)
{
    return 0;
}
