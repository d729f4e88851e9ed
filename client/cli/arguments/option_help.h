/* The help of one option: how its value is written, and below that the sentence that its field has in the schema.
 *
 * Thread safety: no state.
 */
#ifndef MAITRE_CLI_OPTION_HELP_H
#define MAITRE_CLI_OPTION_HELP_H

#include <stdio.h>

#include "client/formats/text.h"
#include "schemas/runtime/codec.h"

#define HELP_COLUMNS 80

struct option_help {
    const char *name;  /* without its dashes; "price" also finds the field price_minor */
    const char *value; /* how the value is written; NULL: as usual for its field, if it has one */
    const char *text;  /* what the schema does not say; required for an option that sets no field */
};

/* `type` has the fields that the command's options set, and may be NULL. */
void option_help_print (FILE *out, const struct codec_type *type, const struct option_help *option);
/* The list ends with a NULL name. */
void option_help_list (FILE *out, const struct codec_type *type, const struct option_help *options);

/* Ends the pieces and prints them, with every line but the first indented by `hang`. */
void option_help_fold (FILE *out, struct text_pieces *pieces, int indent, int hang);

#endif
