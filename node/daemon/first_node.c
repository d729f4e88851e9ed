#include "node/daemon/first_node.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "node/daemon/found.h"
#include "node/daemon/place.h"
#include "node/members/introduction.h"

#define WAIT_MS 3000
/* The first file of the folder: after a crash the folder is either still empty or has the mark. */
#define MARK_FILE "REPLACEMENT"

static int mark_folder (const char *data, const char *mark)
{
    if (mkdir (data, 0700) != 0 && errno != EEXIST) {
        place_fail ("%s cannot be made: %s", data, strerror (errno));
        return NODE_EXIT_FOLDER;
    }
    int file = open (mark, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);
    int folder = file < 0 ? -1 : open (data, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool synced = folder >= 0 && fsync (file) == 0 && fsync (folder) == 0;
    if (!synced)
        place_fail ("%s cannot be written: %s", mark, strerror (errno));
    if (file >= 0)
        close (file);
    if (folder >= 0)
        close (folder);
    return synced ? NODE_EXIT_AGAIN : NODE_EXIT_FOLDER;
}

int first_node_check (struct node_config *config, const char *path)
{
    char mark[NODE_PATH_BYTES + sizeof MARK_FILE + 1];
    config->founded = config->founded || (config->grown_path[0] != '\0' && access (config->grown_path, F_OK) == 0);
    if (!config->founded)
        return NODE_EXIT_OK;
    snprintf (mark, sizeof mark, "%s/" MARK_FILE, config->data);
    if (access (mark, F_OK) == 0)
        config->joined = true;
    if (!place_is_empty (config->data) || !introduction_await (config, WAIT_MS))
        return found_disk_check (config, path);
    event_log (EVENT_LOG_INFO, "the data folder is empty, and the other nodes are waiting to fill it");
    return mark_folder (config->data, mark);
}
