#include "node/daemon/join_journal.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/daemon/place.h"
#include "node/identity/identity.h"

#define JOURNAL "joining"

static const char *journal_path (const char *folder, char path[PATH_MAX + 16])
{
    snprintf (path, PATH_MAX + 16, "%s/" JOURNAL, folder);
    return path;
}

static bool is_ignored (const char *name)
{
    return strcmp (name, ".") == 0 || strcmp (name, "..") == 0 || strcmp (name, "lost+found") == 0 ||
           strcmp (name, JOURNAL) == 0 || strcmp (name, JOURNAL ".new") == 0;
}

/* A join writes these before node-N.conf, each under a temporary name first. */
static bool is_partial (const char *name)
{
    static const char *const patterns[] = {
        "cluster.secret", "cluster.public", "cluster.client", "nodes.conf", "node-*.secret", "*.new"};
    for (size_t i = 0; i < sizeof patterns / sizeof *patterns; i++) {
        if (fnmatch (patterns[i], name, 0) == 0)
            return true;
    }
    return false;
}

bool join_journal_clean (const char *folder)
{
    char path[PATH_MAX + 16];
    bool begun = access (journal_path (folder, path), F_OK) == 0, clean = true;
    DIR *files = opendir (folder);
    if (files == NULL)
        return place_is_empty (folder);
    for (const struct dirent *entry = readdir (files); entry != NULL && clean; entry = readdir (files))
        clean = is_ignored (entry->d_name) || (begun && is_partial (entry->d_name));
    rewinddir (files);
    for (const struct dirent *entry = readdir (files); entry != NULL && clean; entry = readdir (files))
        clean = is_ignored (entry->d_name) || unlinkat (dirfd (files), entry->d_name, 0) == 0;
    closedir (files);
    return clean;
}

bool join_journal_init (struct join_journal *journal, const char *folder, const struct id *invitation_secret)
{
    char path[PATH_MAX + 16], *content = NULL;
    size_t len = 0;
    struct identity_error error;
    struct id invitation = identity_invitation_hash (invitation_secret);
    memset (journal, 0, sizeof *journal);
    if (identity_file_read (journal_path (folder, path), true, &content, &len, &error) == STATUS_OK) {
        if (len == sizeof *journal)
            memcpy (journal, content, len);
        identity_file_free (&content, len);
    }
    journal->keys.public_text[CURVE_KEY_TEXT_LEN] = journal->keys.secret_text[CURVE_KEY_TEXT_LEN] = '\0';
    if (id_equal (&journal->invitation, &invitation) && curve_keys_valid (&journal->keys))
        return true;
    *journal = (struct join_journal){.invitation = invitation};
    return curve_keys_make (&journal->keys) == STATUS_OK || place_fail ("the system gives no random numbers");
}

bool join_journal_save (const struct join_journal *journal, const char *folder)
{
    char path[PATH_MAX + 16];
    struct identity_error error;
    (void) mkdir (folder, 0700); /* if it fails, so does the write */
    join_journal_remove (folder);
    return identity_file_write (journal_path (folder, path), true, bytes_of (journal, sizeof *journal), &error) ==
               STATUS_OK ||
           place_fail ("%s", error.text);
}

void join_journal_remove (const char *folder)
{
    char path[PATH_MAX + 16];
    (void) unlink (journal_path (folder, path));
}
