/* Guests without an account. A booking made with --for NAME has a customer id that derives from the provider and the
 * name, and a note that begins with "Guest: NAME". */
#ifndef MAITRE_CLI_NAMES_GUEST_NOTE_H
#define MAITRE_CLI_NAMES_GUEST_NOTE_H

#include "client/cli/base/cli.h"

#define GUEST_NAME_SIZE 121

/* The customer id of a guest of this provider. */
struct id guest_id (const struct id *provider, const char *name);

/* The note with the guest's name before it, on the heap; note may be NULL. */
char *guest_note (const char *name, const char *note);
/* The guest in a note, "" for none; returns the rest of the note. */
const char *guest_of_note (const char *note, char name[GUEST_NAME_SIZE]);

#endif
