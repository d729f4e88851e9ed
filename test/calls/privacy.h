/* The laws of personal data. Every free text of a request gets a mark that names its writer and occurs nowhere else, so
 * the laws know nothing of tables, or of the fields that the schemas call personal.
 *
 *   1. After a person's erasure, no row has a text that they wrote as a customer, other than an invoice.
 *   2. Every text that the erasure removes is in the export that the person or an administrator got before it.
 */
#ifndef MAITRED_TEST_CALLS_PRIVACY_H
#define MAITRED_TEST_CALLS_PRIVACY_H

#include "test/calls/calls.h"

/* From now on, the world's requests are marked. */
void privacy_begin (struct calls_world *world);

/* Each erases, checks the laws, and takes the erasure back. */
void privacy_check_person (struct calls_world *world, const struct calls_person *person);
/* The person has written only in their reservations and orders, which are erased one by one. */
void privacy_check_bookings (struct calls_world *world, const struct calls_person *person);

/* For the staff, whose texts belong to their business: the export must come to its end. */
void privacy_check_export (struct calls_world *world, const struct calls_person *person);

#endif
