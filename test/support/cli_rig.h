/* The maitre command line as a program, against the real services behind a fake node.
 *
 * Each test gets a service of its own; `output` is what the last command wrote.
 */
#ifndef MAITRED_TEST_SUPPORT_CLI_RIG_H
#define MAITRED_TEST_SUPPORT_CLI_RIG_H

#include <sys/wait.h>
#include <unistd.h>

#include "test/support/service_node.h"

static char program[512], folder[] = "/tmp/test_client_cli_XXXXXX";
static char output[1 << 20];
static struct service_node service;

static inline int find_program (void **state)
{
    (void) state;
    ssize_t len = readlink ("/proc/self/exe", program, sizeof program - 32);
    if (len <= 0 || mkdtemp (folder) == NULL)
        return -1;
    program[len] = '\0';
    *strrchr (program, '/') = '\0';
    strcat (program, "/../maitre");
    unsetenv ("MAITRE_CLUSTER");
    unsetenv ("MAITRE_TOKEN");
    return access (program, X_OK);
}

static inline int remove_folder (void **state)
{
    (void) state;
    char command[128];
    snprintf (command, sizeof command, "rm -r %s", folder);
    return system (command);
}

static inline int start_service (void **state)
{
    (void) state;
    memset (&service, 0, sizeof service);
    if (!service_node_start (&service))
        return -1;
    return setenv ("MAITRE_ENDPOINTS", service.node.endpoint, 1);
}

static inline int stop_service (void **state)
{
    (void) state;
    service_node_stop (&service);
    return 0;
}

/* Runs `maitre ARGUMENTS`; `output` is what it wrote to both streams. Returns its exit code. */
static inline int run (const char *format, ...)
{
    char command[2048];
    int used = snprintf (command, sizeof command, "%s ", program);
    va_list args;
    va_start (args, format);
    used += vsnprintf (command + used, sizeof command - (size_t) used, format, args);
    va_end (args);
    snprintf (command + used, sizeof command - (size_t) used, " 2>&1");
    FILE *pipe = popen (command, "r");
    assert_non_null (pipe);
    size_t len = fread (output, 1, sizeof output - 1, pipe);
    output[len] = '\0';
    int result = pclose (pipe);
    assert_true (WIFEXITED (result));
    return WEXITSTATUS (result);
}

/* The text or number behind "name": in `output`. */
static inline const char *field (const char *name)
{
    static char value[8][128];
    static unsigned turn;
    char *out = value[turn++ % 8];
    char key[64];
    snprintf (key, sizeof key, "\"%s\":", name);
    const char *at = strstr (output, key);
    out[0] = '\0';
    if (at != NULL) {
        at += strlen (key);
        at += *at == '"';
        snprintf (out, 128, "%.*s", (int) strcspn (at, "\",}"), at);
    }
    return out;
}

static inline void assert_json_object (void)
{
    size_t len = strlen (output);
    assert_true (len > 2);
    assert_int_equal (output[0], '{');
    assert_string_equal (output + len - 2, "}\n");
    assert_ptr_equal (strchr (output, '\n'), output + len - 1); /* one line */
}

static inline void write_file (const char *name, const char *text)
{
    char path[128];
    snprintf (path, sizeof path, "%s/%s", folder, name);
    FILE *file = fopen (path, "w");
    assert_non_null (file);
    fputs (text, file);
    assert_int_equal (fclose (file), 0);
}

/* A hotel with one room type of two rooms; the offer's id. */
static inline const char *make_offer (void)
{
    char provider[64];
    assert_int_equal (run ("catalog put-provider hotel Grand --group g --json"), 0);
    snprintf (provider, sizeof provider, "%s", field ("id"));
    assert_int_equal (run ("catalog put-offer %s room Double --price-minor 100 --currency GBP --bucket-kind night "
                           "--first-bucket 2026-06-01 --last-bucket 2026-06-30 --capacity 2 --json",
                          provider),
        0);
    return field ("id");
}

#define with_service(test) cmocka_unit_test_setup_teardown (test, start_service, stop_service)

#endif
