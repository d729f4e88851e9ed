#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "test/sim/os/os.h"

/* What undoes a change of a directory. */
struct disk_change {
    struct inode *directory;
    struct disk_entry before;
    bool atomic;
};

static struct inode *inode_new (mode_t mode)
{
    static uint64_t number;
    struct inode *inode = os_alloc (sizeof *inode);
    *inode = (struct inode){.number = ++number, .mode = mode, .dirty_from = SIZE_MAX};
    return inode;
}

void disk_release (struct inode *inode)
{
    if (inode == NULL || --inode->references > 0)
        return;
    for (size_t i = 0; i < inode->entries_count; i++)
        disk_release (inode->entries[i].inode);
    free (inode->entries);
    free (inode->content.data);
    free (inode->durable.data);
    free (inode);
}

/* ---- directories */

static struct disk_entry *entry_of (const struct inode *directory, const char *name)
{
    for (size_t i = 0; i < directory->entries_count; i++)
        if (strcmp (directory->entries[i].name, name) == 0)
            return &directory->entries[i];
    return NULL;
}

static struct inode *child_of (struct inode *directory, const char *name)
{
    if (name[0] == '\0' || strcmp (name, ".") == 0)
        return directory;
    const struct disk_entry *entry = entry_of (directory, name);
    if (entry == NULL)
        errno = ENOENT;
    return entry != NULL ? entry->inode : NULL;
}

struct inode *disk_find_parent (struct disk *disk, struct inode *from, const char *path, char name[DISK_NAME_SIZE])
{
    if (disk->root == NULL) {
        disk->root = inode_new (S_IFDIR | 0755);
        disk->root->references++;
    }
    struct inode *at = from == NULL || path[0] == '/' ? disk->root : from, *above = disk->root;
    while (at != NULL && S_ISDIR (at->mode)) {
        size_t len = strcspn (path, "/");
        maitre_assert (len < DISK_NAME_SIZE);
        memcpy (name, path, len);
        name[len] = '\0';
        if (strcmp (path, "..") == 0) {
            name[0] = '\0';
            return above;
        }
        if (path[len] == '\0')
            return at;
        path += len + 1;
        above = at;
        at = child_of (at, name);
    }
    errno = at == NULL ? ENOENT : ENOTDIR;
    return NULL;
}

struct inode *disk_find (struct disk *disk, struct inode *from, const char *path)
{
    char name[DISK_NAME_SIZE];
    struct inode *directory = disk_find_parent (disk, from, path, name);
    return directory != NULL ? child_of (directory, name) : NULL;
}

/* Returns the entry as it was, with its reference. */
static struct disk_entry replace_entry (struct inode *directory, const char *name, struct inode *inode)
{
    struct disk_entry *entry = entry_of (directory, name);
    if (entry == NULL) {
        os_grow (&directory->entries, &directory->entries_size, directory->entries_count, sizeof *entry);
        entry = &directory->entries[directory->entries_count++];
        entry->inode = NULL;
        snprintf (entry->name, sizeof entry->name, "%s", name);
    }
    struct disk_entry before = *entry;
    entry->inode = inode;
    if (inode != NULL)
        inode->references++;
    else
        *entry = directory->entries[--directory->entries_count];
    return before;
}

void disk_link (struct disk *disk, struct inode *directory, const char *name, struct inode *inode, bool atomic)
{
    os_grow (&disk->journal, &disk->journal_size, disk->journal_count, sizeof *disk->journal);
    directory->references++;
    disk->journal[disk->journal_count++] =
        (struct disk_change){directory, replace_entry (directory, name, inode), atomic};
}

struct inode *disk_create (struct disk *disk, struct inode *directory, const char *name, mode_t mode)
{
    struct inode *inode = inode_new (mode);
    disk_link (disk, directory, name, inode, false);
    return inode;
}

static void commit (struct disk *disk, size_t count)
{
    if (count == 0)
        return;
    count += count < disk->journal_count && disk->journal[count].atomic;
    for (size_t i = 0; i < count; i++) {
        disk_release (disk->journal[i].directory);
        disk_release (disk->journal[i].before.inode);
    }
    disk->journal_count -= count;
    memmove (disk->journal, disk->journal + count, disk->journal_count * sizeof *disk->journal);
}

/* ---- contents */

static void resize (struct disk_content *content, size_t len)
{
    os_grow (&content->data, &content->size, len, 1);
    if (len > content->len)
        memset (content->data + content->len, 0, len - content->len);
    content->len = len;
}

static void mark_dirty (struct inode *file, size_t from, size_t to)
{
    file->dirty_from = sim_min (file->dirty_from, from);
    file->dirty_to = sim_max (file->dirty_to, to);
}

void disk_truncate (struct inode *file, size_t len)
{
    if (len > file->content.len)
        mark_dirty (file, file->content.len, len);
    resize (&file->content, len);
}

void disk_write (struct inode *file, size_t offset, struct bytes data)
{
    if (data.len == 0)
        return;
    disk_truncate (file, sim_max (file->content.len, offset + data.len));
    memcpy (file->content.data + offset, data.data, data.len);
    mark_dirty (file, offset, offset + data.len);
}

static void persist_range (struct inode *file, size_t from, size_t to)
{
    to = sim_min (to, sim_min (file->content.len, file->durable.len));
    if (from < to)
        memcpy (file->durable.data + from, file->content.data + from, to - from);
}

static void persist_content (struct inode *file)
{
    resize (&file->durable, file->content.len);
    persist_range (file, file->dirty_from, file->dirty_to);
    file->dirty_from = SIZE_MAX;
    file->dirty_to = 0;
}

void disk_persist (struct disk *disk, struct inode *inode)
{
    size_t count = disk->journal_count;
    while (count > 0 && disk->journal[count - 1].directory != inode)
        count--;
    commit (disk, count);
    persist_content (inode);
}

bool disk_wait (struct disk *disk)
{
    disk->syncs++;
    if (disk->on_sync != NULL)
        disk->on_sync ();
    os_sleep (disk->sync_delay_us + (disk->slow ? sim_between (5 * SIM_MS, 700 * SIM_MS) : sim_between (150, 400)));
    if (!disk->sync_fails)
        return true;
    sim_trace ("%s: a sync fails", os.process->name);
    disk->sync_fails = false;
    disk->errors++;
    return false;
}

void disk_place (struct disk *disk, const char *path, struct inode *tree)
{
    char name[DISK_NAME_SIZE];
    struct inode *directory = disk_find_parent (disk, NULL, path, name);
    maitre_assert (directory != NULL);
    disk_link (disk, directory, name, tree, false);
    disk_persist (disk, directory);
}

struct inode *disk_put (struct disk *disk, const char *path, struct bytes content)
{
    struct inode *file = inode_new (S_IFREG | 0600);
    disk_write (file, 0, content);
    persist_content (file);
    disk_place (disk, path, file);
    return file;
}

/* ---- faults */

static void drop_unsynced (struct inode *inode)
{
    for (size_t i = 0; i < inode->entries_count; i++)
        drop_unsynced (inode->entries[i].inode);
    if (inode->dirty_to == 0 && inode->content.len == inode->durable.len)
        return;
    if (sim_chance (2))
        resize (&inode->durable, inode->content.len);
    for (size_t at = inode->dirty_from / DISK_SECTOR_BYTES * DISK_SECTOR_BYTES; at < inode->dirty_to;
         at += DISK_SECTOR_BYTES)
        if (sim_chance (2))
            persist_range (inode, at, at + (sim_chance (4) ? sim_below (DISK_SECTOR_BYTES) : DISK_SECTOR_BYTES));
    inode->content.len = 0;
    disk_write (inode, 0, bytes_of (inode->durable.data, inode->durable.len));
    persist_content (inode);
}

void disk_lose_power (struct disk *disk)
{
    commit (disk, sim_between (0, disk->journal_count));
    for (size_t i = disk->journal_count; i-- > 0;) {
        const struct disk_change *change = &disk->journal[i];
        disk_release (replace_entry (change->directory, change->before.name, change->before.inode).inode);
    }
    commit (disk, disk->journal_count);
    drop_unsynced (disk_find (disk, NULL, "/"));
}

void disk_damage (struct inode *file, size_t offset, struct bytes data)
{
    maitre_assert (offset + data.len <= file->content.len);
    memmove (file->content.data + offset, data.data, data.len);
    persist_range (file, offset, offset + data.len);
    file->damages++;
}

struct inode *disk_clone (const struct inode *tree, bool is_image)
{
    struct inode *clone = inode_new (tree->mode);
    if (is_image)
        clone->number = tree->number;
    disk_write (clone, 0, bytes_of (tree->content.data, tree->content.len));
    persist_content (clone);
    for (size_t i = 0; i < tree->entries_count; i++)
        replace_entry (clone, tree->entries[i].name, disk_clone (tree->entries[i].inode, is_image));
    return clone;
}
