/* Faults that lose, corrupt or copy synced data. They all strike one machine, the victim. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "node/store/state/state_key.h"
#include "test/sim/nodes/history.h"
#include "test/sim/rocksdb/model.h"
#include "node/engine/engine_internal.h"

#define LOG_FOLDER FLEET_DATA "/log"
#define STATE_FOLDER FLEET_DATA "/state"
#define LAG_ENTRIES 100
#define REMEMBERED_US (1500 * SIM_MS) /* by then a node has saved what it knows of another's log */

static struct {
    struct inode *folder;
    uint64_t turn, epoch;
    uint64_t outdated_us; /* since when all other nodes know of a later turn */
    char key[CURVE_KEY_TEXT_LEN + 1];
    bool restored; /* and the node has not noticed it */
} image;

bool damage_allowed (struct fleet_node *node)
{
    if (fleet.victim != 0 && fleet.victim != node->number)
        return false;
    if (node->retired || node->is_lost || fleet.changing || history_placement ()->has_running ||
        health_fewest_voters () < 3)
        return false;
    fleet.victim = node->number;
    return true;
}

void damage_spare_others (void)
{
    FOR_EACH_NODE (node)
        fleet_disk (node)->sync_fails = false;
    fleet.fragile = true;
}

bool damage_become_fragile (struct fleet_node *victim)
{
    if (health_obstacle (LAG_ENTRIES) != NULL || !damage_allowed (victim))
        return false;
    damage_spare_others ();
    return true;
}

/* ---- files */

static const struct disk_entry *any_file (const struct fleet_node *node, const char *path, const char *ending)
{
    const struct inode *folder = disk_find (fleet_disk (node), NULL, path);
    const struct disk_entry *chosen = NULL;
    for (size_t i = 0, count = 0; folder != NULL && i < folder->entries_count; i++)
        if (strstr (folder->entries[i].name, ending) != NULL && folder->entries[i].inode->content.len > 0 &&
            sim_chance (++count))
            chosen = &folder->entries[i];
    return chosen;
}

/* Without the zeros that a write-ahead file has behind its records. */
static size_t used_bytes (const struct inode *file)
{
    size_t len = file->content.len;
    while (len > 1 && file->content.data[len - 1] == 0)
        len--;
    return len;
}

static void flip_bit (struct inode *file, size_t at)
{
    disk_damage (file, at, bytes_of (&(uint8_t){file->content.data[at] ^ 1 << sim_below (8)}, 1));
}

void damage_state_files (struct fleet_node *node)
{
    const struct inode *folder = disk_find (fleet_disk (node), NULL, STATE_FOLDER);
    for (size_t i = 0; folder != NULL && i < folder->entries_count; i++) {
        struct inode *file = folder->entries[i].inode;
        if (strstr (folder->entries[i].name, ".sst") == NULL || file->content.len == 0 || !damage_allowed (node))
            continue;
        fleet_disk (node)->errors +=
            node->engine == NULL; /* a start repairs once, and gives up if its copy goes bad too */
        flip_bit (file, sim_below (file->content.len / 2)); /* the blocks come first */
    }
}

static bool damage_file (struct fleet_node *node, const char *path, const char *ending, uint64_t family)
{
    const struct disk_entry *entry = any_file (node, path, ending);
    if (entry == NULL || !damage_allowed (node))
        return false;
    struct inode *file = entry->inode;
    size_t len = used_bytes (file), at = sim_below (len), sector = sim_min (len, DISK_SECTOR_BYTES);
    sim_trace (
        "node %u: %s/%s is damaged (%s)", node->number, path, entry->name, sim_family_names[__builtin_ctzll (family)]);
    fleet_disk (node)->errors += node->engine == NULL; /* as above */
    fleet.log_damaged = fleet.log_damaged || strcmp (path, LOG_FOLDER) == 0;
    if (family == SIM_ROT) { /* nothing could tell if the mark that names the last turn went too */
        disk_truncate (file, len - sim_min (at, sim_below (4096)));
        disk_persist (fleet_disk (node), file);
        disk_persist (fleet_disk (node), disk_find (fleet_disk (node), NULL, FLEET_DATA "/MARK"));
    } else if (family == SIM_MISDIRECT) {
        disk_damage (file, at % (len / sector) * sector,
            bytes_of (file->content.data + sim_below (len / sector) * sector, sector));
    } else {
        flip_bit (file, at);
    }
    if (family == SIM_ROT || sim_chance (family == SIM_BAD_BLOCK ? 5 : 2))
        node_kill (node);
    return true;
}

static bool change_stored_rows (struct fleet_node *node)
{
    const struct disk_entry *entry = any_file (node, STATE_FOLDER, ".sst");
    struct run *run = entry != NULL && entry->inode->damages == 0 && damage_allowed (node)
                          ? sorted_file_read (entry->inode, 0)
                          : NULL;
    char path[DISK_PATH_SIZE];
    if (run == NULL)
        return false;
    snprintf (path, sizeof path, STATE_FOLDER "/%s", entry->name);
    node_kill (node);
    for (size_t stride = sim_chance (2) ? run->rows.count : sim_between (1, 10), i = sim_below (stride);
         i < run->rows.count; i += stride) {
        const struct row *row = &run->rows.items[i];
        if (row->value.len > 0 && row->key.len > STATE_KEY_HEAD_BYTES)
            ((uint8_t *) row->value.data)[sim_below (row->value.len)] ^= 1;
    }
    sim_trace ("node %u: rows change in %s", node->number, path);
    sorted_file_write (fleet_disk (node), path, run);
    run_release (run);
    return true;
}

/* ---- whole folders */

void damage_lose_folder (struct fleet_node *node)
{
    node_kill (node);
    sim_trace ("node %u lost its data folder", node->number);
    disk_place (fleet_disk (node), FLEET_DATA, NULL);
    node->is_lost = true;
    image.folder = NULL;
}

static bool others_remember_more (const struct fleet_node *victim)
{
    FOR_EACH_NODE (node) {
        if (node == victim || node->retired)
            continue;
        const struct recall *recall =
            node_is_awake (node) ? transport_recall (node->engine->core.transport, victim->number) : NULL;
        if (recall == NULL || recall->heard <= image.turn + 1 || node->started_us > image.outdated_us)
            return false;
    }
    return true;
}

/* A rollback that no other node can know of is not detected, so it waits until all of them would. */
static void roll_back (void *argument, uint64_t tag)
{
    struct fleet_node *node = argument;
    if (!simulation.chaos || image.folder == NULL || image.epoch != history_placement ()->epoch)
        return;
    if (node->engine != NULL && strcmp (image.key, node->engine->core.config.keys.public_text) != 0)
        return; /* the image's key may be retired, and then only a replacement lets the node in again */
    if (!others_remember_more (node))
        image.outdated_us = simulation.now_us;
    if (simulation.now_us < image.outdated_us + REMEMBERED_US || !damage_become_fragile (node)) {
        os_at (simulation.now_us + 100 * SIM_MS, roll_back, node, tag);
        return;
    }
    node_kill (node);
    sim_trace ("node %u: its disk is rolled back to turn %" PRIu64, node->number, image.turn);
    sim_fault_count (SIM_IMAGE);
    disk_place (fleet_disk (node), FLEET_DATA, image.folder);
    image.folder = NULL;
    image.restored = true;
    node_kill (fleet_any_node ()); /* it may be the only other one that has the last writes */
}

static void take_image (struct fleet_node *node)
{
    if (image.folder != NULL || node->engine->core.rules < RULES_2 || node->engine->core.replicas_count == 0 ||
        !damage_allowed (node))
        return;
    image.turn = store_turn_last (node->engine->core.store);
    image.folder = disk_clone (disk_find (fleet_disk (node), NULL, FLEET_DATA), true);
    memcpy (image.key, node->engine->core.config.keys.public_text, sizeof image.key);
    image.epoch = history_placement ()->epoch;
    os_at (simulation.now_us, roll_back, node, 0);
}

void damage_noticed (const struct fleet_node *node)
{
    image.restored = image.restored && node->number != fleet.victim;
}

const char *damage_unnoticed (void)
{
    return image.restored ? "a disk was rolled back, and its node does not notice (R12)" : NULL;
}

/* Once in a run, the folder is started on another machine: instead of the original, or beside it. */
static bool copy_folder (struct fleet_node *node)
{
    uint32_t machine = simulation.counts.faults[__builtin_ctzll (SIM_COPY)] == 0 && damage_become_fragile (node)
                           ? fleet_spare_machine ()
                           : 0;
    if (machine == 0)
        return false;
    struct fleet_node *copy = sim_chance (2) ? node : &fleet.nodes[0];
    sim_trace ("node %u: its folder is %s to machine %u", node->number, copy == node ? "moved" : "copied", machine);
    node_kill (copy);
    disk_place (&os.machines[machine].disk, FLEET_DATA,
        disk_clone (disk_find (fleet_disk (node), NULL, FLEET_DATA), sim_chance (2)));
    disk_place (&os.machines[machine].disk, FLEET_CONFIG,
        disk_clone (disk_find (fleet_disk (node), NULL, FLEET_CONFIG), false));
    if (copy != node)
        *copy = (struct fleet_node){.number = node->number, .version = node->version, .joined = node->joined};
    copy->machine = machine;
    fleet_write_config (copy);
    node_start_later (copy);
    return true;
}

bool damage_inject (struct fleet_node *node, uint64_t family)
{
    switch (family) {
    case SIM_ROT:
    case SIM_MISDIRECT:
        return damage_file (node, LOG_FOLDER, ".log", family);
    case SIM_FLIP:
        return damage_file (node, LOG_FOLDER, sim_chance (4) ? "" : ".log", family);
    case SIM_BAD_BLOCK:
        return damage_file (node, sim_chance (4) ? LOG_FOLDER : STATE_FOLDER, ".sst", family);
    case SIM_WRONG_ROW:
        return fleet.wrong_rows == ROWS_STORED && change_stored_rows (node);
    case SIM_COPY:
        return copy_folder (node);
    case SIM_IMAGE:
        node->visit = take_image;
        return false;
    case SIM_WIPE:
        if (!damage_become_fragile (node))
            return false;
        damage_lose_folder (node);
        return true;
    default:
        return false;
    }
}
