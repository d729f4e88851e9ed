/* Commands about reservations and orders that need more than one call. Each returns the exit code. */
#ifndef MAITRE_CLI_BOOKINGS_BOOKINGS_H
#define MAITRE_CLI_BOOKINGS_BOOKINGS_H

#include "client/cli/names/directory.h"

int cli_events_watch (struct cli *cli);
int cli_order_change (struct cli *cli);
int cli_reserve_table (struct cli *cli);
int cli_wedding (struct cli *cli);

/* Prints an answer for people. Returns false if it is not about reservations or orders. */
bool show_bookings (struct directory *directory, const struct method *method, const json_t *reply);
/* The same for combinations of tables, and covers. */
bool show_restaurant (
    struct directory *directory, const struct method *method, const json_t *request, const json_t *reply);

/* Prints the lines of a quote or a reservation as a table. */
void show_priced_lines (
    struct directory *directory, const struct reserve_line *lines, size_t count, struct bytes currency);

/* Prints the quote for a booking, a move or a cancellation. Returns false if the reply cannot be read. */
bool show_reserve_quote (struct directory *directory, const json_t *reply);

/* Prints the deposit, the no-show amount and the cancellation periods in the reply to reserve.Get. */
void show_reservation_terms (struct directory *directory, const struct reservation *reservation);

/* ---- show_joint.c */

void show_joint (struct directory *directory, const struct reservation *reservation);
/* True if a business has approved the request at another price. */
bool show_joint_has_offer (const struct reservation *reservation);

/* ---- show_order_price.c */

void show_order_amounts (const struct order *order);
void show_order_quote (struct directory *directory, const json_t *reply);

#endif
