/* A handle whose nodes have host names, with a name server that never answers.
 *
 * library.bats runs it in namespaces of its own, in which the file ./hosts is mounted as the system's. The client file
 * names node N as nN.test.
 */
#include <arpa/inet.h>
#include <maitred.h>
#include <stdlib.h>

static void check (bool right, const char *what)
{
    if (!right) {
        printf ("failed: %s\n", what);
        exit (1);
    }
}

static void set_hosts (const char *line)
{
    FILE *file = fopen ("hosts", "r+"); /* in place, so that no look-up finds it empty */
    check (file != NULL && fputs (line, file) >= 0 && fclose (file) == 0, "writing the hosts");
}

int main (void)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_port = htons (53), .sin_addr = {htonl (INADDR_LOOPBACK)}};
    struct maitre *client;
    char query[512];
    int server = socket (AF_INET, SOCK_DGRAM, 0);
    check (bind (server, (struct sockaddr *) &at, sizeof at) == 0, "starting the name server");
    set_hosts ("127.0.0.9 n1.test n2.test\n");
    check (maitre_new (NULL, &client, NULL) == MAITRE_OK, "creating the handle");
    check (maitre_connect (client, 200) == MAITRE_UNAVAILABLE, "no node is at the old address");
    check (recv (server, query, sizeof query, 0) > 0, "the name server is asked for node 3");
    set_hosts ("127.0.0.1 n1.test n2.test\n");
    check (maitre_connect (client, 25000) == MAITRE_OK, "the nodes answer at the new address");
    maitre_destroy (&client);
    return 0;
}
