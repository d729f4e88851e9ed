#include "schemas/backup_files/backup_seal.h"

#include <errno.h>
#include <fcntl.h>
#include <sodium.h>
#include <stdio.h>
#include <unistd.h>

#include "schemas/formats/text_file.h"
#include "schemas/runtime/assert.h"

#define PUBLIC_HEAD "maitre-backup-public-key 1"
#define SECRET_HEAD "maitre-backup-secret-key 1"
#define HEAD_LEN (sizeof PUBLIC_HEAD - 1)
#define TEXT_BYTES 128
#define SPACE " \t\r\n"

static_assert (BACKUP_KEY_BYTES == crypto_box_PUBLICKEYBYTES, "a public key");
static_assert (BACKUP_KEY_BYTES == crypto_box_SECRETKEYBYTES, "a secret key");
static_assert (BACKUP_SEAL_BYTES == crypto_box_SEALBYTES, "the ephemeral key and the tag");

static enum status write_key (
    const char *path, const char *head, const uint8_t *key, mode_t mode, struct backup_error *error)
{
    char digits[2 * BACKUP_KEY_BYTES + 1], text[TEXT_BYTES];
    int file = open (path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (file < 0 && errno == EEXIST)
        return backup_fail (
            error, STATUS_ALREADY_EXISTS, "%s exists, and backups may need it: choose another name", path);
    if (file < 0)
        return backup_fail_file (error, path, "created");
    snprintf (text, sizeof text, "%s\n%s\n", head, sodium_bin2hex (digits, sizeof digits, key, BACKUP_KEY_BYTES));
    bool written = backup_write_all (file, bytes_text (text)) && fsync (file) == 0 && backup_sync_parent (path);
    enum status status = written ? STATUS_OK : backup_fail_file (error, path, "written");
    close (file);
    if (!written)
        unlink (path);
    sodium_memzero (digits, sizeof digits);
    sodium_memzero (text, sizeof text);
    return status;
}

enum status backup_key_generate (const char *path, struct backup_error *error)
{
    struct backup_key key;
    char public_path[BACKUP_PATH_BYTES];
    if (snprintf (public_path, sizeof public_path, "%s.pub", path) >= (int) sizeof public_path)
        return backup_fail (error, STATUS_INTERNAL, "the name of the key file is too long");
    if (sodium_init () < 0 || crypto_box_keypair (key.public_key, key.secret_key) != 0)
        return backup_fail (error, STATUS_INTERNAL, "libsodium cannot be started");
    enum status status = write_key (path, SECRET_HEAD, key.secret_key, 0600, error);
    if (status == STATUS_OK) {
        status = write_key (public_path, PUBLIC_HEAD, key.public_key, 0644, error);
        if (status != STATUS_OK)
            unlink (path);
    }
    sodium_memzero (&key, sizeof key);
    return status;
}

enum status backup_key_save_public (const char *path, const struct backup_key *key, struct backup_error *error)
{
    char new_path[BACKUP_PATH_BYTES];
    if (snprintf (new_path, sizeof new_path, "%s.new", path) >= (int) sizeof new_path)
        return backup_fail (error, STATUS_INTERNAL, "the name of the key file is too long");
    unlink (new_path);
    if (write_key (new_path, PUBLIC_HEAD, key->public_key, 0644, error) != STATUS_OK)
        return STATUS_INTERNAL;
    return rename (new_path, path) == 0 && backup_sync_parent (path) ? STATUS_OK
                                                                     : backup_fail_file (error, path, "written");
}

static enum status read_key (const char *path, bool secret, uint8_t key[BACKUP_KEY_BYTES], struct backup_error *error)
{
    char text[TEXT_BYTES] = "";
    size_t key_len = 0;
    int file = open (path, O_RDONLY | O_CLOEXEC);
    ssize_t len = file < 0 ? -1 : read (file, text, sizeof text - 1);
    int why = errno;
    if (file >= 0)
        close (file);
    if (len < 0)
        return backup_fail (error, STATUS_UNAUTHENTICATED, "%s cannot be read: %s", path, strerror (why));
    len = (ssize_t) text_file_normalize (text, (size_t) len);
    bool other_kind = strncmp (text, secret ? PUBLIC_HEAD : SECRET_HEAD, HEAD_LEN) == 0;
    bool valid =
        sodium_init () >= 0 && strncmp (text, secret ? SECRET_HEAD : PUBLIC_HEAD, HEAD_LEN) == 0 &&
        sodium_hex2bin (key, BACKUP_KEY_BYTES, text + HEAD_LEN, (size_t) len - HEAD_LEN, SPACE, &key_len, NULL) == 0 &&
        key_len == BACKUP_KEY_BYTES;
    sodium_memzero (text, sizeof text);
    if (valid)
        return STATUS_OK;
    if (!other_kind)
        return backup_fail (error, STATUS_UNAUTHENTICATED, "%s is not a key from maitre snapshot keygen", path);
    return backup_fail (error, STATUS_UNAUTHENTICATED, "%s %s", path,
        secret ? "is the public key: name the secret one, without .pub"
               : "is the secret key: name the public one, with .pub, and keep the secret one elsewhere");
}

enum status backup_key_load_public (const char *path, struct backup_key *key, struct backup_error *error)
{
    uint8_t box[1 + BACKUP_SEAL_BYTES];
    *key = (struct backup_key){{0}, {0}};
    enum status status = read_key (path, false, key->public_key, error);
    if (status == STATUS_OK && crypto_box_seal (box, key->public_key, 1, key->public_key) != 0)
        return backup_fail (error, STATUS_UNAUTHENTICATED, "%s is not a key from maitre snapshot keygen", path);
    return status;
}

enum status backup_key_load_secret (const char *path, struct backup_key *key, struct backup_error *error)
{
    enum status status = read_key (path, true, key->secret_key, error);
    if (status == STATUS_OK && crypto_scalarmult_base (key->public_key, key->secret_key) != 0)
        return backup_fail (error, STATUS_UNAUTHENTICATED, "%s is not a key from maitre snapshot keygen", path);
    return status;
}

enum status backup_key_check (
    const struct backup_key *key, struct bytes public_key, const char *name, struct backup_error *error)
{
    char digits[2 * BACKUP_KEY_BYTES + 1];
    if (key == NULL)
        return backup_fail (error, STATUS_UNAUTHENTICATED, "%s is encrypted: name the secret key with --key", name);
    if (bytes_equal (public_key, bytes_of (key->public_key, BACKUP_KEY_BYTES)))
        return STATUS_OK;
    return backup_fail (error, STATUS_UNAUTHENTICATED,
        "%s needs another key: the one whose .pub file begins with %.16s", name,
        sodium_bin2hex (digits, sizeof digits, public_key.data, public_key.len));
}

struct bytes backup_seal (const struct backup_key *key, struct bytes plain, uint8_t *out)
{
    int failed = crypto_box_seal (out, plain.data, plain.len, key->public_key);
    maitre_assert (failed == 0); /* loading has tried the key */
    return bytes_of (out, plain.len + BACKUP_SEAL_BYTES);
}

bool backup_unseal (const struct backup_key *key, struct bytes box, uint8_t *out, struct bytes *plain)
{
    if (box.len < BACKUP_SEAL_BYTES ||
        crypto_box_seal_open (out, box.data, box.len, key->public_key, key->secret_key) != 0)
        return false;
    *plain = bytes_of (out, box.len - BACKUP_SEAL_BYTES);
    return true;
}
