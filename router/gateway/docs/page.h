/* What the parts of the /docs page share. Thread safety: no shared state. */
#ifndef MAITRED_ROUTER_GATEWAY_DOCS_PAGE_H
#define MAITRED_ROUTER_GATEWAY_DOCS_PAGE_H

#include <jansson.h>
#include <stdio.h>

/* client/manual/reference/reasons.md, which the build embeds. It ends with a zero byte. */
extern const unsigned char reasons_markdown[];

/* Writes the text with the characters that are special in HTML escaped. */
void page_text (FILE *out, const char *text);

/* ---- reasons.c */

/* The tables of client/manual/reference/reasons.md, for the two functions below. NULL: no memory. */
json_t *reasons_parse (void);
/* Links to all reason codes, by topic. */
void reasons_index (FILE *out, const json_t *reasons);
/* One page for each reason code, which the style sheet shows when the URL's fragment names it. */
void reasons_pages (FILE *out, const json_t *reasons);

#endif
