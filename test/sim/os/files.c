/* The system calls and streams for open files. */
#include "test/sim/os/files.h"

#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/statvfs.h>

struct file {
    struct os_descriptor descriptor;
    struct inode *inode;
    int flags;
    size_t offset;
    FILE *stream;
};

struct disk *file_disk (void)
{
    return &os.machines[os.process->machine].disk;
}

static void file_close (struct os_descriptor *descriptor)
{
    struct file *file = (struct file *) descriptor;
    if (file->inode->locked_by == file)
        file->inode->locked_by = NULL;
    disk_release (file->inode);
    free (file);
}

static ssize_t read_at (const struct file *file, void *data, size_t len, size_t offset)
{
    const struct disk_content *content = &file->inode->content;
    if (S_ISDIR (file->inode->mode))
        return os_error (EISDIR);
    if (offset >= content->len)
        return 0;
    len = sim_min (len, content->len - offset);
    memcpy (data, content->data + offset, len);
    return (ssize_t) len;
}

static ssize_t file_read (struct os_descriptor *descriptor, void *data, size_t len)
{
    struct file *file = (struct file *) descriptor;
    ssize_t got = read_at (file, data, len, file->offset);
    file->offset += got > 0 ? (size_t) got : 0;
    return got;
}

static ssize_t file_write (struct os_descriptor *descriptor, const void *data, size_t len)
{
    struct file *file = (struct file *) descriptor;
    maitre_assert ((file->flags & O_ACCMODE) != O_RDONLY);
    if (file->flags & O_APPEND)
        file->offset = file->inode->content.len;
    disk_write (file->inode, file->offset, bytes_of (data, len));
    file->offset += len;
    return (ssize_t) len;
}

static const struct os_descriptor_type file_type = {file_close, file_read, file_write};

static struct file *file_of (int fd)
{
    struct file *file = (struct file *) os_descriptor_get (fd, &file_type);
    if (file == NULL)
        sim_fail ("%s uses descriptor %d, which is no open file", os.process->name, fd);
    return file;
}

struct inode *file_inode (int fd)
{
    return fd == AT_FDCWD ? NULL : file_of (fd)->inode;
}

struct os_descriptor *file_open (struct inode *inode, int flags)
{
    struct file *file = os_alloc (sizeof *file);
    *file = (struct file){.inode = inode, .flags = flags};
    inode->references++;
    os_descriptor_add (os.process, &file->descriptor, &file_type);
    return &file->descriptor;
}

int file_open_at (int at, const char *path, int flags, mode_t mode)
{
    char name[DISK_NAME_SIZE];
    struct inode *directory = disk_find_parent (file_disk (), file_inode (at), path, name);
    struct inode *inode = directory != NULL ? disk_find (file_disk (), directory, name) : NULL;
    if (inode == NULL && (directory == NULL || !(flags & O_CREAT)))
        return -1;
    if (inode != NULL && (flags & O_EXCL))
        return os_error (EEXIST);
    if (inode == NULL)
        inode = disk_create (file_disk (), directory, name, S_IFREG | mode);
    if (S_ISDIR (inode->mode) ? (flags & O_ACCMODE) != O_RDONLY : (flags & O_DIRECTORY) != 0)
        return os_error (S_ISDIR (inode->mode) ? EISDIR : ENOTDIR);
    if (flags & O_TRUNC)
        disk_truncate (inode, 0);
    return file_open (inode, flags)->fd;
}

SIMULATED (int, openat, int at, const char *path, int flags, ...)
{
    va_list arguments;
    va_start (arguments, flags);
    int fd = file_open_at (at, path, flags, flags & O_CREAT ? va_arg (arguments, mode_t) : 0);
    va_end (arguments);
    return fd;
}

SIMULATED (int, open, const char *path, int flags, ...)
{
    va_list arguments;
    va_start (arguments, flags);
    int fd = file_open_at (AT_FDCWD, path, flags, flags & O_CREAT ? va_arg (arguments, mode_t) : 0);
    va_end (arguments);
    return fd;
}

SIMULATED (ssize_t, pread, int fd, void *data, size_t len, off_t offset)
{
    return read_at (file_of (fd), data, len, (size_t) offset);
}

SIMULATED (ssize_t, pwrite, int fd, const void *data, size_t len, off_t offset)
{
    disk_write (file_inode (fd), (size_t) offset, bytes_of (data, len));
    return (ssize_t) len;
}

SIMULATED (int, ftruncate, int fd, off_t len)
{
    disk_truncate (file_inode (fd), (size_t) len);
    return 0;
}

SIMULATED (int, fsync, int fd)
{
    if (!disk_wait (file_disk ()))
        return os_error (EIO);
    disk_persist (file_disk (), file_inode (fd));
    return 0;
}

SIMULATED (int, fdatasync, int fd)
{
    return simulated_fsync (fd);
}

SIMULATED (int, posix_fadvise, int fd UNUSED, off_t offset UNUSED, off_t len UNUSED, int advice UNUSED)
{
    return 0;
}

SIMULATED (int, flock, int fd, int operation)
{
    struct file *file = file_of (fd);
    maitre_assert (operation == (LOCK_EX | LOCK_NB));
    if (file->inode->locked_by != NULL && file->inode->locked_by != file)
        return os_error (EWOULDBLOCK);
    file->inode->locked_by = file;
    return 0;
}

SIMULATED (int, statvfs, const char *path UNUSED, struct statvfs *about)
{
    *about = (struct statvfs){.f_frsize = DISK_SECTOR_BYTES, .f_blocks = DISK_BYTES / DISK_SECTOR_BYTES};
    about->f_bavail = about->f_blocks / (file_disk ()->nearly_full ? 1000 : 2);
    return 0;
}

/* ---- streams */

static ssize_t stream_read (void *file, char *data, size_t len)
{
    return file_read (file, data, len);
}

static ssize_t stream_write (void *file, const char *data, size_t len)
{
    return file_write (file, data, len);
}

static int stream_seek (void *cookie, off64_t *offset, int whence)
{
    struct file *file = cookie;
    *offset += (off64_t) (whence == SEEK_CUR ? file->offset : whence == SEEK_END ? file->inode->content.len : 0);
    file->offset = (size_t) *offset;
    return 0;
}

static int stream_close (void *file)
{
    os_descriptor_close (file);
    return 0;
}

SIMULATED (FILE *, fdopen, int fd, const char *mode)
{
    struct file *file = file_of (fd);
    file->stream =
        fopencookie (file, mode, (cookie_io_functions_t){stream_read, stream_write, stream_seek, stream_close});
    return file->stream;
}

SIMULATED (FILE *, fopen, const char *path, const char *mode)
{
    int flags = mode[0] == 'r' ? O_RDONLY : O_RDWR | O_CREAT | (mode[0] == 'a' ? O_APPEND : O_TRUNC);
    int fd = file_open_at (AT_FDCWD, path, flags, 0644);
    return fd < 0 ? NULL : simulated_fdopen (fd, mode);
}

SIMULATED (int, fileno, FILE *stream)
{
    for (int fd = 0; fd < OS_DESCRIPTORS; fd++)
        if (os_descriptor_get (fd, &file_type) != NULL && file_of (fd)->stream == stream)
            return fd;
    return -1;
}
