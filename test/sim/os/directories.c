/* The system calls for names and directories. There are no symbolic links. */
#include <dirent.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>

#include "test/sim/os/files.h"

struct name {
    struct inode *directory; /* NULL: errno says why */
    struct inode *inode;
    char text[DISK_NAME_SIZE];
};

static struct name look_up (int at, const char *path)
{
    struct name name = {0};
    name.directory = disk_find_parent (file_disk (), file_inode (at), path, name.text);
    name.inode = name.directory != NULL ? disk_find (file_disk (), name.directory, name.text) : NULL;
    return name;
}

static int describe (const struct inode *inode, struct stat *about)
{
    if (inode == NULL)
        return -1;
    *about = (struct stat){.st_ino = inode->number,
        .st_mode = inode->mode,
        .st_nlink = 1,
        .st_uid = DISK_USER,
        .st_size = (off_t) inode->content.len};
    return 0;
}

SIMULATED (int, stat, const char *path, struct stat *about)
{
    return describe (look_up (AT_FDCWD, path).inode, about);
}

SIMULATED (int, lstat, const char *path, struct stat *about)
{
    return simulated_stat (path, about);
}

SIMULATED (int, fstat, int fd, struct stat *about)
{
    return describe (file_inode (fd), about);
}

SIMULATED (int, statx, int fd, const char *path, int flags UNUSED, unsigned mask UNUSED, struct statx *about)
{
    maitre_assert (path[0] == '\0');
    *about = (struct statx){.stx_mask = STATX_INO, .stx_ino = file_inode (fd)->number};
    return 0;
}

SIMULATED (int, chmod, const char *path, mode_t mode)
{
    struct inode *inode = look_up (AT_FDCWD, path).inode;
    if (inode == NULL)
        return -1;
    inode->mode = (inode->mode & S_IFMT) | mode;
    return 0;
}

SIMULATED (int, mkdir, const char *path, mode_t mode)
{
    struct name name = look_up (AT_FDCWD, path);
    if (name.directory == NULL || name.inode != NULL)
        return name.inode != NULL ? os_error (EEXIST) : -1;
    disk_create (file_disk (), name.directory, name.text, S_IFDIR | mode);
    return 0;
}

static char *fill_template (char *path)
{
    static unsigned serial;
    snprintf (strstr (path, "XXXXXX"), sizeof "XXXXXX", "%06u", ++serial % 1000000);
    return path;
}

SIMULATED (char *, mkdtemp, char *path)
{
    return simulated_mkdir (fill_template (path), 0700) == 0 ? path : NULL;
}

SIMULATED (int, mkostemp, char *path, int flags)
{
    return file_open_at (AT_FDCWD, fill_template (path), flags | O_RDWR | O_CREAT | O_EXCL, 0600);
}

SIMULATED (int, link, const char *from_path, const char *to_path)
{
    struct name from = look_up (AT_FDCWD, from_path), to = look_up (AT_FDCWD, to_path);
    if (from.inode == NULL || to.directory == NULL)
        return os_error (ENOENT);
    if (to.inode != NULL)
        return os_error (EEXIST);
    disk_link (file_disk (), to.directory, to.text, from.inode, false);
    return 0;
}

SIMULATED (int, rename, const char *from_path, const char *to_path)
{
    struct name from = look_up (AT_FDCWD, from_path), to = look_up (AT_FDCWD, to_path);
    if (from.inode == NULL || to.directory == NULL)
        return os_error (ENOENT);
    if (os.process->on_rename != NULL)
        os.process->on_rename (os.process, to_path);
    if (from.inode == to.inode)
        return 0;
    if (to.inode != NULL && to.inode->entries_count > 0)
        return os_error (ENOTEMPTY);
    disk_link (file_disk (), to.directory, to.text, from.inode, false);
    disk_link (file_disk (), from.directory, from.text, NULL, true);
    return 0;
}

SIMULATED (int, unlinkat, int at, const char *path, int flags)
{
    struct name name = look_up (at, path);
    if (name.inode == NULL)
        return -1;
    if (S_ISDIR (name.inode->mode) != (flags == AT_REMOVEDIR))
        return os_error (flags == AT_REMOVEDIR ? ENOTDIR : EISDIR);
    if (name.inode->entries_count > 0)
        return os_error (ENOTEMPTY);
    disk_link (file_disk (), name.directory, name.text, NULL, false);
    return 0;
}

SIMULATED (int, unlink, const char *path)
{
    return simulated_unlinkat (AT_FDCWD, path, 0);
}

SIMULATED (int, rmdir, const char *path)
{
    return simulated_unlinkat (AT_FDCWD, path, AT_REMOVEDIR);
}

SIMULATED (int, remove, const char *path)
{
    return simulated_unlink (path) == 0 ? 0 : simulated_rmdir (path);
}

/* ---- listing */

struct __dirstream {
    int fd;
    size_t count, next;
    struct dirent items[];
};

SIMULATED (DIR *, fdopendir, int fd)
{
    const struct inode *directory = file_inode (fd);
    DIR *list = sim_zeroed (sizeof *list + (directory->entries_count + 2) * sizeof *list->items);
    list->fd = fd;
    list->items[list->count++] = (struct dirent){.d_name = "."};
    list->items[list->count++] = (struct dirent){.d_name = ".."};
    for (size_t i = 0; i < directory->entries_count; i++)
        memcpy (list->items[list->count++].d_name, directory->entries[i].name, DISK_NAME_SIZE);
    return list;
}

SIMULATED (DIR *, opendir, const char *path)
{
    int fd = file_open_at (AT_FDCWD, path, O_RDONLY | O_DIRECTORY, 0);
    return fd < 0 ? NULL : simulated_fdopendir (fd);
}

SIMULATED (struct dirent *, readdir, DIR *list)
{
    return list->next < list->count ? &list->items[list->next++] : NULL;
}

SIMULATED (int, dirfd, DIR *list)
{
    return list->fd;
}

SIMULATED (int, closedir, DIR *list)
{
    os_descriptor_close (os_descriptor_get (list->fd, NULL));
    free (list);
    return 0;
}

SIMULATED (int, nftw, const char *path, __nftw_func_t visit, int descriptors, int flags)
{
    char child[2 * DISK_PATH_SIZE];
    struct stat about;
    DIR *list = simulated_opendir (path);
    int result = simulated_stat (path, &about);
    maitre_assert (flags & FTW_DEPTH);
    for (size_t i = 2; list != NULL && i < list->count && result == 0; i++) {
        snprintf (child, sizeof child, "%s/%s", path, list->items[i].d_name);
        result = simulated_nftw (child, visit, descriptors, flags);
    }
    if (list != NULL)
        simulated_closedir (list);
    return result != 0 ? result : visit (path, &about, S_ISDIR (about.st_mode) ? FTW_DP : FTW_F, &(struct FTW){0});
}
