/* The time of day for ids and for the program: the machine's, or that of a sandbox.
 */
#include <fcntl.h>
#include <limits.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

#include "client/src/client.h"
#include "schemas/runtime/sandbox.h"

uint64_t maitre_now_ms (const struct maitre *client)
{
    struct timespec now = {0};
    uint64_t offset_ms = 0;
    if (client == NULL || client->sandbox_clock == NULL) {
        clock_gettime (CLOCK_REALTIME, &now);
    } else { /* from the kernel, because the sandbox's clock library may have shifted clock_gettime already */
        syscall (SYS_clock_gettime, CLOCK_REALTIME, &now);
        offset_ms = atomic_load (&client->sandbox_clock->offset_ms);
    }
    return (uint64_t) now.tv_sec * 1000 + (uint64_t) now.tv_nsec / 1000000 + offset_ms;
}

bool client_clock_open (struct maitre *client, const char *client_file)
{
    char path[PATH_MAX];
    struct stat about;
    const char *slash = strrchr (client_file, '/');
    int folder_len = slash != NULL ? (int) (slash - client_file) + 1 : 0;
    if (snprintf (path, sizeof path, "%.*s" SANDBOX_CLOCK_FILE, folder_len, client_file) >= (int) sizeof path)
        return false;
    int fd = open (path, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return false;
    void *mapped = fstat (fd, &about) == 0 && about.st_size >= (off_t) sizeof (struct sandbox_clock)
                       ? mmap (NULL, sizeof (struct sandbox_clock), PROT_READ, MAP_SHARED, fd, 0)
                       : MAP_FAILED;
    close (fd);
    client->sandbox_clock = mapped != MAP_FAILED ? mapped : NULL;
    return client->sandbox_clock != NULL;
}

void client_clock_close (struct maitre *client)
{
    if (client->sandbox_clock != NULL)
        munmap (client->sandbox_clock, sizeof *client->sandbox_clock);
    client->sandbox_clock = NULL;
}
