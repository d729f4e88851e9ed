/* Bills of bookings, which may be of several providers.
 *
 * Room: client/cli/payments.
 */
#ifndef MAITRE_PAYMENTS_H
#define MAITRE_PAYMENTS_H

#include "client/cli/names/directory.h"
#include "schemas/generated/pay.h"

#define PAYMENT_BILLS_MAX (1 + PAY_BILL_REPLY_PARTS_COUNT_MAX)

/* What is due for a booking, and for its parts in other shards. `count` answers, which the caller frees. False when the first call failed:
 * maitre_error tells. */
bool payment_bills (struct directory *directory, const struct id *about,
    struct pay_bill_reply *bills[PAYMENT_BILLS_MAX], size_t *count);

/* The bill of each provider in an answer. */
size_t payment_bills_in (const struct pay_bill_reply *reply, const struct bill **bills);

/* Pays what is due to each provider of a booking of several, as the request of pay.Create says; false: it is of one, and nothing was done. */
bool payment_each (struct directory *directory, const json_t *request, int *exit_code);

/* After a pay.Create with an amount: says so if the cluster lets it pay for other payers than the guest. */
void payment_warn_of_payers (struct directory *directory, const json_t *request);

/* Reads the options of `maitre pay stuck` into a new request for pay.List, and returns the exit code. After --help or
 * a usage error, *request is left as it was. */
int payment_stuck_request (struct cli *cli, json_t **request);

/* Prints the reply of pay.Folio. */
void show_folio (struct directory *directory, const json_t *reply);

/* Prints an answer for people. Returns false if it is not about payments. */
bool show_payments (struct directory *directory, const struct method *method, const json_t *reply);

#endif
