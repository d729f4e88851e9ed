#include "node/daemon/verify.h"

#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "node/daemon/text_out.h"
#include "node/engine/engine.h"
#include "node/store/store_verify.h"

#define VERIFY_EXIT_DAMAGED 1

struct report {
    const char *dir;
    bool json, progress;
    unsigned findings;
};

static void usage (FILE *out)
{
    fprintf (out, "usage: maitred verify DIR [--json] [--no-progress]\n"
                  "       (maitre node verify DIR does the same)\n\n"
                  "Checks the data folder DIR of a stopped node without changing it. The check\n"
                  "covers the node's identity, the format and metadata files, the checksums and\n"
                  "chaining of every record, group commit and entry in the log, and every row of\n"
                  "the state. For each problem it says either how the node will repair it at its\n"
                  "next start (from its log or from other nodes), or what you have to do.\n\n"
                  "exit codes:\n"
                  "  0  the data is intact\n"
                  "  1  the data is corrupt\n"
                  "  2  usage error, or DIR is not a data folder\n"
                  "  4  a node is running on it, or a newer version wrote it\n"
                  "  7  it could not be read\n\n"
                  "example: maitred verify ./cluster/data-2\n");
}

static void note_finding (void *argument, const struct store_verify_finding *finding)
{
    static const char *const kinds[] = {"note", "mended", "operator"};
    static const char *const words[] = {"note", "damaged, mended by a start", "DAMAGED"};
    struct report *report = argument;
    report->findings++;
    if (!report->json) {
        const char *const lines[] = {finding->where, finding->what, finding->todo};
        static const char *const before[] = {": ", "\n  ", "\n  what to do: "};
        printf ("%s", words[finding->kind]);
        for (int i = 0; i < 3; i++) {
            printf ("%s", before[i]);
            text_out (stdout, lines[i]);
        }
        putchar ('\n');
        return;
    }
    printf ("%s{\"kind\": \"%s\", \"where\": ", report->findings > 1 ? ", " : "", kinds[finding->kind]);
    text_out_json (finding->where);
    printf (", \"what\": ");
    text_out_json (finding->what);
    printf (", \"todo\": ");
    text_out_json (finding->todo);
    putchar ('}');
}

static void note_progress (void *argument, const char *what, uint64_t done, uint64_t total)
{
    (void) argument;
    if (total > 0)
        fprintf (stderr, "\r%s: %" PRIu64 " of %" PRIu64 "        ", what, done, total);
    else
        fprintf (stderr, "\r%s: %" PRIu64 "        ", what, done);
}

static void print_end (
    const struct report *report, enum status status, const struct store_verify_totals *totals, const char *error)
{
    if (report->json) {
        printf ("], \"sound\": %s, \"node\": %" PRIu32 ", \"turns\": %" PRIu64 ", \"log_bytes\": %" PRIu64
                ", \"entries\": %" PRIu64 ", \"replicas\": %" PRIu64 ", \"rows\": %" PRIu64 ", \"row_bytes\": %" PRIu64,
            status == STATUS_OK ? "true" : "false", totals->identity.node_index, totals->turns, totals->log_bytes,
            totals->entries, totals->replicas, totals->rows, totals->row_bytes);
        if (error[0] != '\0') {
            printf (", \"error\": ");
            text_out_json (error);
        }
        printf ("}\n");
        return;
    }
    printf ("%s: node %" PRIu32 ", %" PRIu64 " replicas, %" PRIu64 " turns (%" PRIu64 " bytes) with %" PRIu64
            " entries, %" PRIu64 " rows (%" PRIu64 " bytes)\n",
        report->dir, totals->identity.node_index, totals->replicas, totals->turns, totals->log_bytes, totals->entries,
        totals->rows, totals->row_bytes);
    printf ("If the cluster has lost most of its nodes for good, save this folder's data:\n"
            "  maitre snapshot salvage %s --to NEW_BACKUP\n",
        report->dir);
    if (status == STATUS_OK)
        printf ("sound%s\n", totals->notes > 0 ? ", with the notes above" : "");
    else if (status == STATUS_DATA_LOSS && totals->operators == 0)
        printf ("damaged: the node's next start mends it, if other nodes have the data\n");
    else if (status == STATUS_DATA_LOSS)
        printf ("damaged: the node does not start with it; keep the folder as it is until all is well\n");
}

static int exit_code (enum status status)
{
    switch (status) {
    case STATUS_OK:
        return NODE_EXIT_OK;
    case STATUS_DATA_LOSS:
        return VERIFY_EXIT_DAMAGED;
    case STATUS_NOT_FOUND:
        return NODE_EXIT_CONFIG;
    case STATUS_FAILED_PRECONDITION:
        return NODE_EXIT_FOLDER;
    default:
        return NODE_EXIT_RESOURCES;
    }
}

int verify_folder (int argc, char **argv)
{
    static const struct option options[] = {
        {"json", no_argument, NULL, 'j'},
        {"no-progress", no_argument, NULL, 'p'},
        {"help", no_argument, NULL, 'h'},
        {NULL, 0, NULL, 0},
    };
    struct report report = {.progress = isatty (STDERR_FILENO) == 1};
    int choice;
    while ((choice = getopt_long (argc, argv, "h", options, NULL)) != -1) {
        if (choice == 'h')
            usage (stdout);
        else if (choice == 'j')
            report.json = true;
        else if (choice == 'p')
            report.progress = false;
        else
            usage (stderr);
        if (choice == 'h' || choice == '?')
            return choice == 'h' ? NODE_EXIT_OK : NODE_EXIT_CONFIG;
    }
    if (optind + 1 != argc) {
        usage (stderr);
        return NODE_EXIT_CONFIG;
    }
    report.dir = argv[optind];
    struct store_verify_visitor visitor = {
        .argument = &report, .finding = note_finding, .progress = report.progress ? note_progress : NULL};
    struct store_verify_totals totals;
    struct store_error error = {.text = ""};
    if (report.json) {
        printf ("{\"folder\": ");
        text_out_json (report.dir);
        printf (", \"findings\": [");
    }
    enum status status = store_verify (report.dir, &visitor, &totals, &error);
    if (report.progress)
        fprintf (stderr, "\r%40s\r", "");
    bool told = status == STATUS_OK || status == STATUS_DATA_LOSS;
    if (report.json || told)
        print_end (&report, status, &totals, told ? "" : error.text);
    if (!told && !report.json)
        text_out_error ("maitred verify", error.text);
    return exit_code (status);
}
