/* Where a new node lives on this machine: its folders and its ports. For one that founds a cluster and for one that joins.
 *
 * Room: node/daemon. What is wrong is said on the standard error.
 */
#ifndef MAITRED_NODE_DAEMON_PLACE_H
#define MAITRED_NODE_DAEMON_PLACE_H

#include <limits.h>
#include <stdio.h>

#include "node/identity/cluster_files.h"
#include "node/identity/endpoint.h"

#define PLACE_PORT 7401

struct place {
    char data[PATH_MAX], config[PATH_MAX];
    struct endpoint at; /* for clients, the others follow from it; port 0: not known yet */
    const char *zone;   /* NULL: none */
    unsigned shards;    /* of a cluster that is founded */
    bool groups;        /* likewise */
    bool files_only;    /* the node is started by somebody else */
};

/* "maitred: " and the text; false. */
__attribute__ ((format (printf, 1, 2))) bool place_fail (const char *format, ...);

/* "HOST:PORT" for people. */
const char *place_text (const struct place *place, char out[ENDPOINT_TEXT_BYTES_MAX + 1]);
/* Reads the options of either command; before it `shards` is the default, or 0 where there is no such option. What is not given is as
 * usual: the folders are those of the Debian package, if this user may write there. Then `words` words are left from optind on.
 * False: *code is the exit code, and everything was said. */
bool place_parse (int argc, char **argv, int words, int (*usage) (FILE *out, int code), struct place *place, int *code);

/* Missing counts; what a new disk comes with does not. */
bool place_is_empty (const char *folder);
/* Makes the data folder, and looks whether the ports are free. Root may continue as the service's user (package.h).
 * Returns an exit code. */
int place_prepare (const struct place *place);

/* The three endpoints and the zone. */
void place_describe (const struct place *place, struct cluster_member *member);

/* How it came to be, for its configuration: what an empty data folder means (node_config.h). */
enum place_origin { PLACE_FOUNDED, PLACE_JOINED };
bool place_write_config (const struct place *place, enum place_origin origin, unsigned node, unsigned shards,
    unsigned replication, char path[PATH_MAX]);

#endif
