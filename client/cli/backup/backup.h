/* maitre snapshot: saves and archives backups, and runs maitred for the rest. Functions that return int return the exit code. */
#ifndef MAITRE_CLI_BACKUP_BACKUP_H
#define MAITRE_CLI_BACKUP_BACKUP_H

#include "client/cli/base/cli.h"
#include "schemas/backup_files/backup_seal.h"

int cli_snapshot (struct cli *cli);
int cli_snapshot_save (struct cli *cli);
int cli_snapshot_archive (struct cli *cli);

/* ---- snapshot_save.c */

struct save_options {
    uint64_t bytes_per_s, wait_ms;
    bool encrypts;
    struct backup_key key;
    uint64_t
        every_ms; /* of the archiver's schedule; 0: a single backup, which shows its progress and prints its result */
};

/* Takes --rate, --wait and --encrypt-to; false after a complaint. */
bool snapshot_take_save_options (struct cli *cli, struct save_options *options);

/* Saves one backup through a connection of its own. May run on any thread. */
int snapshot_save (const struct cli *cli, const char *dir, const struct save_options *options);

/* From then on, SIGINT and SIGTERM only make snapshot_is_interrupted true, as snapshot_interrupt does. */
void snapshot_catch_signals (void);
void snapshot_interrupt (void);
bool snapshot_is_interrupted (void);

/* The node that leads the shard; 0 if it has none, or no node answers. */
uint32_t snapshot_find_leader (struct maitre *client, uint32_t shard, uint32_t deadline_ms);

/* Complains with the error's text. */
int snapshot_complain (enum status status, const struct backup_error *error);

#endif
