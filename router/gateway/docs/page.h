/* What the pages of /docs share. Thread safety: no shared state. */
#ifndef MAITRED_ROUTER_GATEWAY_DOCS_PAGE_H
#define MAITRED_ROUTER_GATEWAY_DOCS_PAGE_H

#include <jansson.h>
#include <stdio.h>

/* The pages while they are written. The index is written alongside the others. */
struct pages {
    json_t *by_path; /* the HTML of each finished page */
    FILE *index;
    bool failed; /* memory ran out */
};

typedef void page_writer (FILE *out, const json_t *source, const char *name);

/* Adds the page /docs/FOLDERNAME, whose content comes from `write`. The folder is empty or ends with a slash. */
void page_add (struct pages *pages, const char *folder, const char *name, page_writer *write, const json_t *source);

/* Writes the text with the characters that are special in HTML escaped. */
void page_text (FILE *out, const char *text);

/* ---- reasons.c */

/* Adds a page for each reason code, and lists them in the index by topic. */
void reasons_add (struct pages *pages);

#endif
