/* chaos_report: writes DIR/report.html from the files of a chaos run.
 */
#include <errno.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/chaos/report/report.h"

enum { WRITTEN = 0, NOT_WRITTEN = 1, USAGE = 2 };

#define CHECK_LIMIT_NS UINT64_C (600000000000) /* as long as a run waits for the checker */
#define NAME_MAX_BYTES 32                      /* of the files in the folder */

static const char usage[] = "usage: chaos_report DIR\n"
                            "\n"
                            "Writes DIR/report.html from the files of the chaos run in DIR: the verdict, the\n"
                            "faults, throughput and latency over time, the leaders, and the operations around\n"
                            "a violation. If a file is corrupt or missing, the report says that it is partial.\n"
                            "Also writes the checks to DIR/junit.xml.\n"
                            "\n"
                            "Exit status: 0 written, whatever the run's verdict; 1 the report could not be\n"
                            "written; 2 usage error, or DIR is not the folder of a run.\n";

/* An earlier report stays until the new one is complete. */
static bool write_file (const struct report *report, const char *name, void (*put) (FILE *, const struct report *))
{
    char path[REPORT_PATH_SIZE], temporary[REPORT_PATH_SIZE];
    snprintf (path, sizeof path, "%s/%s", report->dir, name);
    snprintf (temporary, sizeof temporary, "%s/%s.new", report->dir, name);
    FILE *out = fopen (temporary, "we");
    bool written = out != NULL;
    if (out != NULL) {
        put (out, report);
        written = ferror (out) == 0;
        written = fclose (out) == 0 && written && rename (temporary, path) == 0;
    }
    if (!written) {
        fprintf (stderr, "error: %s cannot be written: %s\n", path, strerror (errno));
        unlink (temporary);
    }
    return written;
}

int main (int argc, char **argv)
{
    bool help = argc == 2 && (strcmp (argv[1], "--help") == 0 || strcmp (argv[1], "-h") == 0);
    if (argc != 2 || argv[1][0] == '-') {
        fputs (usage, help ? stdout : stderr);
        return help ? WRITTEN : USAGE;
    }
    const char *dir = argv[1];
    struct stat status;
    if (strlen (dir) + NAME_MAX_BYTES > REPORT_PATH_SIZE || stat (dir, &status) != 0 || !S_ISDIR (status.st_mode) ||
        access (dir, X_OK) != 0) {
        fprintf (stderr, "error: %s is not a folder that you can open; give the folder of a chaos run\n", dir);
        return USAGE;
    }
    struct report *report = report_new (dir, CHECK_LIMIT_NS);
    int code = USAGE;
    if (report->files == 0)
        fprintf (stderr, "error: %s has no nemesis.jsonl or history.jsonl; give the folder of a chaos run\n", dir);
    else
        code = write_file (report, "report.html", report_page_write) &&
                       write_file (report, "junit.xml", report_junit_write)
                   ? WRITTEN
                   : NOT_WRITTEN;
    for (size_t i = 0; code == WRITTEN && i < report->problems_count; i++)
        fprintf (stderr, "warning: the report is partial. %s\n", report->problems[i]);
    report_destroy (&report);
    return code;
}
