/* Bookings, orders and offers in a clerk's words: "24 Dec 2026, 3 nights, 2 x Double, GBP 540.00, Ann Daly".
 *
 * Room: client/cli/names. Texts are as they were typed: whoever writes them to a terminal makes them visible (text.h).
 */
#ifndef MAITRE_SHOW_H
#define MAITRE_SHOW_H

#include "client/formats/date_show.h"
#include "client/cli/names/directory.h"
#include "client/cli/output/grid.h"
#include "client/formats/json_value.h"

/* When: "24 Dec 2026, 3 nights", "28 Mar 2027 09:00, 2 hours", "slot 12"; nothing for a pool. `between` is the comma. */
void show_when (FILE *out, struct directory *directory, const struct known *offer, uint64_t first, uint64_t count,
    const char *between);
/* The bucket alone: "24 Dec 2026", "28 Mar 2027 09:00" as the provider's clocks have it, "slot 12". bucket_s: see zone.h.
 * `id` is the offer's. For nights, the provider's will do. */
void show_bucket (FILE *out, struct directory *directory, const struct id *id, uint32_t bucket_s, uint64_t bucket);
/* By what an offer is booked: "night", "30 minutes". */
const char *show_by (uint64_t bucket_kind, uint64_t slot_minutes, char out[DATE_TEXT_SIZE]);
/* A time on the provider's clocks; NULL: on UTC's. */
const char *show_time (struct directory *directory, const struct id *provider, uint64_t ms, char out[DATE_TEXT_SIZE]);

/* One line of what it is, when, for how much and for whom. */
void show_reservation (FILE *out, struct directory *directory, const struct reservation *reservation);
/* How far it is, in a word: its stage, or the state where an older release stored it. */
const char *show_stage (const struct reservation *reservation);
void show_order (FILE *out, struct directory *directory, const struct order *order);

/* " + Large + Cheese": what was chosen of a dish. */
void show_options (FILE *out, const struct bytes *options, size_t count);

/* Those of an order's line: "milk, eggs", "none", "not stated", or "milk and maybe more". */
void show_allergens (FILE *out, bool stated, uint64_t allergens, bool incomplete);

/* What of each, all in one line; `dates` puts the date before them, else only those of other dates have theirs behind them. */
void show_items (FILE *out, struct directory *directory, const struct reserve_item *items, size_t count, bool dates);
void show_lines (FILE *out, struct directory *directory, const struct order_line *lines, size_t count);

/* "12", "5+6" for joined tables, or "no unit". */
void show_unit_names (FILE *out, const struct unit_assignment *assignment);
/* Prints a line such as "stay 2: unit 21 (Suite), booked as Double, locked". */
void show_assignment (
    struct directory *directory, const char *indent, const struct unit_assignment *assignment, bool numbered);

/* ---- tables of show_*.c */

void show_titles (struct grid *grid, const char *const titles[], size_t count);
void show_money (struct grid *grid, uint64_t minor, struct bytes currency);
/* Prints the table, or that there are no `what`, and where the list of the reply goes on; frees the cells. */
void show_table (struct grid *grid, const json_t *reply, const char *what);

/* Prints the `warning` of a reply or record, if it has one. */
void show_warning (const json_t *object);

/* Says why the last call of the client failed, and returns the exit code: with --json as cli_failed does. */
int show_failure (
    struct directory *directory, const struct method *method, const json_t *request, const struct maitre_reply *reply);

/* The message that a JSON object is, in memory that the caller frees; NULL when it is none. */
void *show_struct (const struct codec_type *type, const json_t *object);

/* Before cluster version 3 there are no contacts, and a guest is named in the note: "Guest: NAME; REST". */
#define GUEST_NOTE_MARK "Guest: "
#define GUEST_NOTE_END "; "

/* The name in the contact, or else in the note. Empty if there is none. */
struct bytes show_guest_name (const struct contact *contact, struct bytes note);

#endif
