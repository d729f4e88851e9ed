/* The inside of a table, shared by its files. Room: node/store/table, private.
 *
 * An entry's marks (tree.h): mark[0] its phase, mark[1] its flags. `epoch` counts write-backs: an entry is in the current
 * list of changed entries when it is dirty with the table's epoch, in the list of the running write-back when it is dirty
 * with the epoch before. So begin and done cost nothing, however many entries they concern.
 *
 * The lists are queues of pointers, which cost an entry nothing once it is clean. An entry leaves a queue only at its head: one that
 * has changed meanwhile stays in `pending` or `graves`, and is passed over there. No entry is freed while a queue has it.
 */
#ifndef MAITRED_NODE_STORE_TABLE_TABLE_INTERNAL_H
#define MAITRED_NODE_STORE_TABLE_TABLE_INTERNAL_H

#include "node/store/table/table.h"
#include "node/store/table/tree.h"
#include "schemas/runtime/meter.h"

/* Rows that are not in memory cost a call more of its budget. */
#define TABLE_STORE_SEEK_WORK (10 * METER_US)
#define TABLE_STORE_ROW_WORK METER_US

enum table_phase { TABLE_CLEAN = 0, TABLE_DIRTY = 1, TABLE_COPIED = 2 };

#define TABLE_TOMBSTONE 1 /* the key is known not to be there */
#define TABLE_WARM 2      /* used since the eviction's hand passed */
#define TABLE_BURIED 4    /* in the queue of graves */

struct table_list {
    struct tree_entry **entries;
    size_t head, end, size; /* [head, end) are in the queue */
};

#define TABLE_BOUND_BYTES 24

/* The first bytes of a key. */
struct table_bound {
    uint8_t len, key[TABLE_BOUND_BYTES];
};

/* [first, behind) of the keys with one first byte; behind.len 0: up to the last of them. */
struct table_hole {
    bool there;
    struct table_bound first, behind;
};

#define TABLE_HOLES 256 /* by the first byte of a key */
#define TABLE_ENDS_BYTES_MAX (TABLE_HOLES * (2 + TABLE_BOUND_BYTES))

struct table {
    struct store *store;
    struct table_budget *budget;
    uint32_t shard, generation;
    uint64_t replica;
    struct tree *tree;
    struct state state;
    bool complete, failed;
    struct table_hole *holes;                 /* while it is not complete; NULL: the store may have anything */
    bool damaged;                             /* failed, because what the store holds is damaged */
    uint32_t epoch;                           /* of entries that change now */
    uint32_t durable;                         /* copied entries of this epoch or an earlier one are clean */
    struct table_list dirty, pending, graves; /* graves: copied tombstones, which leave once they are durable */
    struct store_batch *batch;                /* of the running write-back, NULL once it is handed over */
    bool writing;
    uint64_t writing_index, written_index;
    size_t dirty_bytes;
    struct state_sum sum; /* of the whole state, by the rows as they were put */
    bool has_sum;
    bool memory_corrupt;                    /* failed, because an entry does not match its checksum */
    bool has_shed;                          /* since warming last began */
    uint8_t shed_hand[STATE_KEY_BYTES_MAX]; /* table_shed continues at this key */
    size_t shed_hand_len;
    uint64_t changes;                  /* entries that came or went: cursors of before are dead */
    size_t counted_bytes;              /* what the budget counts for this table */
    uint8_t hand[STATE_KEY_BYTES_MAX]; /* the eviction looks from this key on */
    size_t hand_len;
    uint8_t *bulk_value; /* what the last get of a bulk row read from the store */
    bool bulk_in_tree;   /* the tree may hold bulk rows */
    bool bulk_in_store;  /* warming has met one, and leaves them all in the store */
    bool warming;
    uint8_t
        warm[STATE_KEY_BYTES_MAX]; /* of the keys that begin with warm_first, those from this one on are in the tree */
    size_t warm_len;               /* 0: none was looked at in this pass */
    uint8_t warm_first;
    size_t warm_quota, warm_left; /* how many keys of each first byte this pass brings, and how many more of this one */
};

/* Adds an entry at the end. Latches `failed` when memory is out. */
void table_list_add (struct table *table, struct table_list *list, struct tree_entry *entry);

/* The entry at the head; NULL in an empty list. */
static inline struct tree_entry *table_list_first (const struct table_list *list)
{
    return list->head < list->end ? list->entries[list->head] : NULL;
}

/* Takes that entry out. A list that becomes empty gives its memory back. */
void table_list_pop (struct table_list *list);

/* True when nothing of the entry would be lost with it. */
bool table_entry_clean (const struct table *table, const struct tree_entry *entry);

static inline bool table_entry_there (const struct tree_entry *entry)
{
    return (entry->mark[1] & TABLE_TOMBSTONE) == 0;
}

static inline bool table_is_bulk (struct bytes key)
{
    return key.len > 0 && key.data[0] == STATE_BULK_TAG;
}

/* table_checksum.c. Each check that fails latches `failed` and `memory_corrupt`. */
uint64_t table_entry_seal (
    struct tree_entry *entry); /* after its value or TABLE_TOMBSTONE has changed; its row's hash */
bool table_entry_check (struct table *table, const struct tree_entry *entry, uint64_t *hash); /* hash may be NULL */
/* Checks the entries that decided where a search for the key has ended. */
bool table_place_check (struct table *table, struct tree_cursor place, struct bytes key);

/* Remembers in the tree what the store says of a key that the tree does not hold. NULL latches `failed`. */
struct tree_entry *table_remember (struct table *table, struct bytes key, struct bytes value, bool there);

/* Asks the store about such a key. NULL: it is not there, or the store failed. */
struct tree_entry *table_ask (struct table *table, struct bytes key);

/* Copies an entry into the running write-back's batch. False latches `failed`. */
bool table_entry_save (struct table *table, const struct tree_entry *entry);

/* Makes an entry changeable: saves the version that a running write-back still has to copy, and lists it as dirty. */
void table_touch (struct table *table, struct tree_entry *entry);

/* The store did not answer with what it has. */
void table_fail (struct table *table, enum status status);

/* Takes an entry out of the tree. */
void table_forget (struct table *table, struct tree_entry *entry);

/* table_holes.c: rows that the store has and the tree lacks lie in holes, and nowhere else.
 * all: nothing is known (false: no memory, the store is asked for everything). behind: all from this key on may be lacking, nothing
 * before it. add: this row was evicted, or is about to be; `complete` is still as it was before. */
bool table_holes_all (struct table *table);
void table_holes_behind (struct table *table, struct bytes key);
void table_hole_add (struct table *table, struct bytes key);
bool table_may_lack (const struct table *table, struct bytes key);
/* The hole that a range can meet; NULL when there may be several, or nothing is known. */
struct table_hole *table_hole_of (const struct table *table, struct bytes from, struct bytes to);
/* All of [from, to) is in the tree now. */
void table_hole_filled (struct table_hole *hole, struct bytes from, struct bytes to);
/* All that the hole had from this key on is in the tree now. */
void table_hole_ends (struct table_hole *hole, struct bytes key);

/* Where all rows end, those in the tree and those in holes (ends.h); false: that is not known. read: makes these the holes of an empty
 * table that has some; false: they are no ends, and all may be lacking. */
bool table_ends_write (const struct table *table, uint8_t out[TABLE_ENDS_BYTES_MAX], size_t *len);
bool table_ends_read (struct table *table, struct bytes ends);

/* Reads the applied index that the store has, and its sum if that is known. */
WARN_UNUSED enum status table_read_written (struct table *table, struct store_error *error);

/* Removes up to max graves that are durable. */
void table_reap (struct table *table, size_t max);

/* Brings the budget up to date. */
void table_count_bytes (struct table *table);

/* state.h's scan (table_scan.c). */
void table_scan (void *context, struct bytes from, struct bytes to, bool reverse, state_visit *visit, void *argument);

#endif
