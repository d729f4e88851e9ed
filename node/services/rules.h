/* The cluster versions. The code calls a version its "rules".
 *
 * Module: node/services, pure; everybody may include it. A shard keeps the version in force in its state. A log entry
 * raises it once every node of the cluster runs a release that knows the new one.
 *
 * From version 4 on the log holds rows, so a rule or a message can change without a new version. What an older leader
 * could not read still needs one: client/manual/contributors/compatibility.md "Which changes need a gate".
 */
#ifndef MAITRED_NODE_SERVICES_RULES_H
#define MAITRED_NODE_SERVICES_RULES_H

/* The log holds commands, which every replica runs. node/legacy/rules.h lists what each of these changed. */
#define RULES_1 1
#define RULES_2 2
#define RULES_3 3

/* Release 0.4.0, frozen:
 *   - the log holds the rows that the leader's command wrote (node/machine/entry.h)
 *   - webhooks and calendars store their maker (base/link.h)
 *   - second factors, confirmed addresses, invitations, jobs, legal texts and the privacy log
 *   - waiting lists are served, and existing stays get their first units, in steps
 *   - the shifts of a till, and copying an offer's extras and terms
 *   - reservations store stays and commitments, and bookings a folio (client/manual/rules/money.md)
 *   - guest lists, rules of city taxes, and dated changes of VAT
 *   - invoices for chosen lines or several bookings, with their own payments, settings and mails
 *   - a part in another shard can be reinstated
 *   - resources, buffers, schedules, closures, series and customer groups
 *   - the record of changes, and the suspension and deletion of providers */
#define RULES_4 4

/* Release 0.5.0, frozen:
 *   - the links of a revoked API key are listed and handed over (accounts/key_links)
 *   - a change of time zone warns of shifted bookings, or asks first
 *   - a booking that is paid or invoiced has an account row (billing/account), with tips, advances and refunds of a line
 *   - dishes are struck; lowered bills, refunds and floats are recorded as changes
 *   - confirmed addresses and identities log in (accounts/alias); saved bookings; invitations to customer groups
 *   - owners limit what waiters may do
 *   - invoices store VAT identifiers and exemptions, and credit notes what was unpaid; the desk lists failed mails
 *   - sales keep an offer's former resources and hours, and take the named units of its quota; conflicts are listed
 *   - joint bookings have answers, a conversation, waiting parts, and erasure by each provider
 *   - what waits for a business is indexed and mailed (messaging/inbox) */
#define RULES_5 5

/* Release 0.6.0, frozen:
 *   - a member that is an API key stores whether an operator added it
 *   - an administrator's address for reset links outlasts a change of the profile
 *   - what portals show as taken is stored as claims, no longer as blocks (inventory/stock/claim.h)
 *   - owners choose what a feed's titles mean; changes of the set-up and check-ins warn
 *   - a waiting customer is asked again when time frees their limit
 *   - a session knows how it began, and a mailed proof of an address works once
 *   - closures block units and move bookings; a hold is confirmed when paid, and an approved request moves its booking
 *   - orders name their party; members without access to money; a last seating; lists of those who owe
 *   - the providers that have left a reservation are indexed, and exports have all that erasure removes */
#define RULES_6 6

/* Release 0.7.0, not frozen yet. */
#define RULES_7 7

#define RULES_NEWEST RULES_7

#endif
