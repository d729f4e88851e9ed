/* The encryption of backups: libsodium's sealed boxes (X25519 and XSalsa20-Poly1305).
 *
 * Module: schemas/backup_files, not pure. Thread safety: no shared state.
 *
 * Whoever writes needs only the public key, so the machine that stores the backups cannot read them. An encrypted image is
 * a series of blocks, each a length (32 bits, big-endian) and a sealed box. Their order is protected by the image's own
 * chunk numbers. A sealed box does not say who made it: encryption hides a backup, but does not prove its origin.
 *
 * A key file has two lines: "maitre-backup-public-key 1" or "maitre-backup-secret-key 1", and 64 hexadecimal digits.
 */
#ifndef MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_SEAL_H
#define MAITRED_SCHEMAS_BACKUP_FILES_BACKUP_SEAL_H

#include "schemas/backup_files/backup_io.h"

#define BACKUP_KEY_BYTES 32
#define BACKUP_SEAL_BYTES 48          /* what sealing adds */
#define BACKUP_BLOCK_BYTES_MAX 131072 /* of an image's block, before sealing */

struct backup_key {
    uint8_t public_key[BACKUP_KEY_BYTES];
    uint8_t secret_key[BACKUP_KEY_BYTES]; /* zero if only the public key was loaded */
};

/* Writes a new secret key to `path` (mode 0600), and its public key to PATH.pub. ALREADY_EXISTS: one of the two exists;
 * INTERNAL. */
WARN_UNUSED enum status backup_key_generate (const char *path, struct backup_error *error);

/* Writes the public key to `path`, and replaces a file that is there as a whole. INTERNAL. */
WARN_UNUSED enum status backup_key_save_public (
    const char *path, const struct backup_key *key, struct backup_error *error);

/* UNAUTHENTICATED: the file cannot be read, or is not a key of that kind. */
WARN_UNUSED enum status backup_key_load_public (const char *path, struct backup_key *key, struct backup_error *error);
WARN_UNUSED enum status backup_key_load_secret (const char *path, struct backup_key *key, struct backup_error *error);

/* Checks that `key`, which may be NULL, opens what `name` has encrypted to `public_key`. UNAUTHENTICATED otherwise. */
WARN_UNUSED enum status backup_key_check (
    const struct backup_key *key, struct bytes public_key, const char *name, struct backup_error *error);

/* Returns the box, which lies in `out` and is BACKUP_SEAL_BYTES longer than `plain`. Precondition: the key was loaded. */
struct bytes backup_seal (const struct backup_key *key, struct bytes plain, uint8_t *out);

/* *plain lies in `out`, which is as long as the box. False if the box is corrupt. */
WARN_UNUSED bool backup_unseal (const struct backup_key *key, struct bytes box, uint8_t *out, struct bytes *plain);

#endif
