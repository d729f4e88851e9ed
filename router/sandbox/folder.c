/* The sandbox's folder. Its keeper holds a lock on it, so a folder without one was left by a keeper that was killed. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include "router/sandbox/sandbox.h"

#define PREFIX "maitre-sandbox-"
#define PATTERN PREFIX "XXXXXX"

static int remove_entry (const char *path, const struct stat *about, int type, struct FTW *position)
{
    (void) about;
    (void) type;
    (void) position;
    remove (path);
    return 0;
}

void folder_remove (const char *path)
{
    nftw (path, remove_entry, 16, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}

/* The control socket is created after the lock is taken, so a folder that is just being created does not qualify. */
static bool is_abandoned (int fd)
{
    struct stat folder, control;
    return fstat (fd, &folder) == 0 && folder.st_uid == geteuid () && (folder.st_mode & 077) == 0 &&
           fstatat (fd, SANDBOX_CONTROL_SOCKET, &control, AT_SYMLINK_NOFOLLOW) == 0 && S_ISSOCK (control.st_mode) &&
           flock (fd, LOCK_EX | LOCK_NB) == 0;
}

static void remove_abandoned (const char *parent)
{
    DIR *entries = opendir (parent);
    if (entries == NULL)
        return;
    for (const struct dirent *entry; (entry = readdir (entries)) != NULL;) {
        char path[PATH_MAX + sizeof entry->d_name];
        if (strlen (entry->d_name) != strlen (PATTERN) || strncmp (entry->d_name, PREFIX, strlen (PREFIX)) != 0)
            continue;
        snprintf (path, sizeof path, "%s/%s", parent, entry->d_name);
        int fd = open (path, O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
        if (fd < 0)
            continue;
        if (is_abandoned (fd))
            folder_remove (path);
        close (fd);
    }
    closedir (entries);
}

bool folder_create (struct sandbox *sandbox)
{
    char parent[PATH_MAX];
    const char *named = getenv ("TMPDIR");
    named = named != NULL && named[0] != '\0' ? named : "/tmp";
    errno = ENAMETOOLONG;
    if (strlen (named) > PATH_MAX / 2 || realpath (named, parent) == NULL ||
        snprintf (sandbox->folder, sizeof sandbox->folder, "%s/" PATTERN, parent) > PATH_MAX / 2 ||
        mkdtemp (sandbox->folder) == NULL)
        return sandbox_fail (sandbox, STATUS_FAILED_PRECONDITION,
            "cannot create a folder in %.200s: %s; set TMPDIR to a folder that you can write to", named,
            strerror (errno));
    int fd = open (sandbox->folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (fd >= 0 && flock (fd, LOCK_EX) == 0) /* stays open */
        remove_abandoned (parent);
    return true;
}
