/* A machine's file system, in memory.
 *
 * Invariants
 *  1. A power failure keeps, drops or tears each unsynced sector of a file independently.
 *  2. Changes to directories become durable in their order, as in a journal. Syncing a directory commits its changes and
 *     all earlier ones. A power failure undoes a random suffix of the rest.
 *  3. Killing a process loses nothing.
 */
#ifndef MAITRED_TEST_SIM_OS_DISK_H
#define MAITRED_TEST_SIM_OS_DISK_H

#include <stdint.h>
#include <sys/types.h>

#include "schemas/runtime/bytes.h"

#define DISK_SECTOR_BYTES 512
#define DISK_NAME_SIZE 80
#define DISK_PATH_SIZE 256
#define DISK_USER 1000
#define DISK_BYTES (UINT64_C (10) << 30)

struct disk_content {
    uint8_t *data;
    size_t len, size;
};

struct disk_entry {
    char name[DISK_NAME_SIZE];
    struct inode *inode;
};

struct inode {
    uint64_t number;
    mode_t mode;
    uint32_t references;
    uint64_t damages; /* how often disk_damage has changed it */
    struct disk_content content, durable;
    size_t dirty_from, dirty_to;
    struct disk_entry *entries; /* of a directory */
    size_t entries_count, entries_size;
    const void *locked_by;
};

struct disk {
    struct inode *root;
    struct disk_change *journal;
    size_t journal_count, journal_size;
    uint64_t sync_delay_us; /* is added to each sync */
    bool slow;              /* syncs take a random long time */
    bool nearly_full;       /* it reports almost no free space */
    bool full;              /* RocksDB cannot create a file for ingestion */
    bool sync_fails;        /* the next one */
    uint64_t errors;        /* that it has reported */
    uint64_t syncs;
    void (*on_sync) (void); /* in the middle of each one */
};

/* A path that is not absolute begins at `from`, or at the root if that is NULL. These set errno when they return NULL. */
struct inode *disk_find (struct disk *disk, struct inode *from, const char *path);
struct inode *disk_find_parent (struct disk *disk, struct inode *from, const char *path, char name[DISK_NAME_SIZE]);
struct inode *disk_create (struct disk *disk, struct inode *directory, const char *name, mode_t mode);
/* Gives the name to the inode, or removes it for NULL. `atomic` joins this change with the previous one. */
void disk_link (struct disk *disk, struct inode *directory, const char *name, struct inode *inode, bool atomic);
void disk_release (struct inode *inode);

void disk_write (struct inode *file, size_t offset, struct bytes data);
void disk_truncate (struct inode *file, size_t len);
/* Takes no time, and never fails. */
void disk_persist (struct disk *disk, struct inode *inode);
/* Lets the running thread wait as long as a sync takes. False: the sync fails. */
bool disk_wait (struct disk *disk);
/* Replaces or removes a file or a whole tree, durably and at once. */
struct inode *disk_put (struct disk *disk, const char *path, struct bytes content);
void disk_place (struct disk *disk, const char *path, struct inode *tree);

void disk_lose_power (struct disk *disk);
/* Changes synced bytes of a file in place. */
void disk_damage (struct inode *file, size_t offset, struct bytes data);
/* An image has the inode numbers of its original, and a copy does not. */
struct inode *disk_clone (const struct inode *tree, bool is_image);

/* files.c: a descriptor of the running process, which keeps the inode until it is closed. */
struct os_descriptor *file_open (struct inode *inode, int flags);
struct disk *file_disk (void);

#endif
