#include "node/daemon/package.h"

#include <errno.h>
#include <grp.h>
#include <libgen.h>
#include <limits.h>
#include <pwd.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/core/failure.h"
#include "node/daemon/place.h"

#define SERVICE_USER "maitred"
#define SETUP_SCRIPT "../lib/maitred/setup/setup" /* from the folder of this program */

/* The owner of the folder or, if it does not exist yet, of the nearest folder above it. */
static uid_t folder_owner (const char *folder)
{
    char copy[PATH_MAX], *path = copy;
    struct stat about;
    snprintf (copy, sizeof copy, "%s", folder);
    while (stat (path, &about) != 0) {
        if (strcmp (path, "/") == 0 || strcmp (path, ".") == 0)
            return 0;
        path = dirname (path);
    }
    return about.st_uid;
}

bool package_become_service_user (const char *config, const char *data)
{
    const struct passwd *user = geteuid () == 0 ? getpwnam (SERVICE_USER) : NULL;
    if (user == NULL || folder_owner (config) != user->pw_uid)
        return true;
    uid_t uid = user->pw_uid;
    gid_t gid = user->pw_gid;
    if (data != NULL && lchown (data, uid, gid) != 0)
        return place_fail ("%s cannot be given to the user " SERVICE_USER ": %s", data, strerror (errno));
    if (initgroups (SERVICE_USER, gid) != 0 || setgid (gid) != 0 || setuid (uid) != 0)
        return place_fail ("cannot continue as the user " SERVICE_USER ": %s", strerror (errno));
    return data == NULL || access (data, R_OK | W_OK | X_OK) == 0 ||
           place_fail ("the user " SERVICE_USER " cannot write in %s: choose another folder with --data", data);
}

int package_run_setup (char **argv)
{
    char self[PATH_MAX], script[PATH_MAX + sizeof SETUP_SCRIPT];
    ssize_t len = readlink ("/proc/self/exe", self, sizeof self - 1);
    self[len > 0 ? len : 0] = '\0';
    snprintf (script, sizeof script, "%s/" SETUP_SCRIPT, dirname (self));
    signal (SIGPIPE, SIG_DFL); /* the script's pipelines rely on it */
    execv (script, argv);
    place_fail ("setup cannot be run (%s): install the package maitred-setup", strerror (errno));
    return NODE_EXIT_CONFIG;
}
