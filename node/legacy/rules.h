/* The numbers of rules: what each release changed in how log entries are applied and records are written.
 *
 * Room: node/services, pure; everybody may include it. A shard keeps the number in force in its state. A log entry raises
 * it, once every node of the cluster runs a release that knows it, and each entry is applied under the number in force at
 * its place in the log: a replay, and a replica of another release, come to the same state.
 *
 * A new rule: a line below the number of the release that brings it, and `call->rules >= RULES_N` where it applies. A new key
 * or method says .feature "rules-N" in its CDDL file, and is refused or asserted against by itself. What a number means
 * never changes once it was released. The words of a refusal count too: they are recorded. compat_entries_* compare.
 */
#ifndef MAITRED_LEGACY_RULES_H
#define MAITRED_LEGACY_RULES_H

/* The first release. */
#define RULES_1 1

/* The second release:
 *   - request ids ahead of log time: fewer, where many have come (outcomes_ahead)
 *   - revoked API keys do not count among the 10,000 (auth_keys.c)
 *   - a refusal names next_free beside earliest_free (reserve_basket.c)
 *   - moved reservations keep the prices of what they had, and may shrink while the offer is closed (reserve_price.c)
 *   - nights and hours that are past are not sold to customers (calendar.c)
 *   - frames between nodes say what the two folders remember of each other's log (transport_recall.h)
 *   - every change is an event of the shard's feed: events.h
 *   - nights count in the provider's time zone, where it has one (calendar.c)
 *   - offers have prices for some days (price.c), and a least number of nights (reserve_basket.c)
 *   - orders keep the names of what was ordered (order_place.c)
 *   - an answer says when a hold is shorter than asked for (reserve_create.c)
 *   - a provider's members have the rights over it: base/rights.h
 *   - users can be locked and deleted, tokens end early: auth_manage.c, auth_ended.c; who has no role books nothing
 *   - a customer holds so much at once: reserve_limit.c
 *   - nodes join and leave: the record of replaced nodes names everybody, and has a row a shard (placement_rows.h)
 *   - keys of nodes and the cluster's secret change while it runs: node/keyring
 *   - each provider of a reservation has its own part of it, and moving away late costs what cancelling does: reserve_part.c,
 *     reserve_fee.c
 *   - keys that callers give to requests: outcomes_key.c
 *   - the last refresh token is taken again for a minute: auth_sessions.c
 *   - a reservation takes from several shards: txn/txn.h
 *   - that some of an offer is free again is an event, too (events_stock); answers to changes name their place in the feed
 *   - a principal's shard knows which others have something of his: places.h
 *   - people write to each other: message.h
 *   - how far a reservation is, finer than its state: reserve_stage.c; requests, which the provider answers: reserve_decide.c
 *   - who wants what is sold out can wait for it: waiting.h
 *   - bookings are found by a day, a name or a reference: reserve_find.c
 *   - tasks for maitre-worker: work.h; postcodes, and where orders are brought: address.h
 *   - a cancellation window may begin at an hour (calendar.c); customers without an account: rights_is_guest
 *   - slots of so many minutes (calendar.h), units for so many people (reserve_basket.c)
 *   - such slots begin while their provider is open (hours.h)
 *   - what is booked and ordered is paid for: money.h */
#define RULES_2 2

/* Release 0.3.0:
 *   - a timer entry can leave out what is due before a given time (log-entry.from)
 *   - a reservation keeps its cancellation terms, a move does not reduce the fee, and each item's fee is at most its own price;
 *     only the desk gives back what is past: reserve_terms.h
 *   - adjoining items are one stay; a change by the desk makes cancelling neither late sooner nor dearer (reserve_terms.h)
 *   - offers have prices and restrictions by date (stock/days.h, restriction.h)
 *   - the minimum stay applies to adjoining items together (sale.c)
 *   - deposits, cancellation steps and no-show fees of offers and rate plans (sold_terms.h, reserve_deposit.h)
 *   - the desk waives fees afterwards; an upgrade, or nights that are used after all, cost none; charges and what a no-show
 *     owes outlast a cancellation (change_fee.h)
 *   - an early check-out frees the rest of the stay; a change of rooms does not delay a check-in (reserve_attend.c)
 *   - offers have named units, and each stay gets one in the entry that sells it; blocks and upgrades (units/units.h)
 *   - changes of room by the desk are logged; a check-out is not undone once the next guest is in (units_settle.c)
 *   - calendars of portals book, move, cancel and block, and are exported (portal/portal.h)
 *   - nights that a portal has sold are blocked while its stay is a conflict (portal_awaited.c)
 *   - turn times and pacing; a customer books a table for at most 12 hours; a check-out frees a table at once (seating/seating.h)
 *   - opening hours have exceptions by date, and a table can be booked for the time of last orders (stock/hours.h)
 *   - hours and slots may begin 15, 30 or 45 minutes past the hour in UTC (calendar_phase_s)
 *   - tables are joined in combinations (units/units_join.h), and walk-ins are seated in one call (table_calls/)
 *   - the desk cancels or shortens a no-show, undoes its steps and reinstates (reserve_stage.c, reserve_reinstate.c)
 *   - reservations are indexed by their days and their last change; a timer entry indexes older ones (reserve_lookup.h)
 *   - confirming a part of a hold does not pass its note to another provider (reserve_resolve.c)
 *   - orders, moves and confirmed parts of holds pass all rules of their offers (sale.h)
 *   - requests and moved holds last no longer than their offers hold (hold.h); approval waits for prepayment
 *   - all holds of a customer count, and customers without an account have limits (reserve_limit.h)
 *   - logging out of a session that is not the user's ends no tokens (auth_sessions.c)
 *   - guests without an account write no messages; a removed courier loses the orders that they claimed (base/rights.c)
 *   - customers write to a provider's desk (message/message.h); a payment can confirm its hold (pay_confirm.c)
 *   - erasing a person removes the postcodes of their orders (person_erase.c)
 *   - dishes have sections, allergens and daily stock, and can be sold out for a day: stock/dish.h, menu/menu.h
 *   - orders have a number, a handover and a chosen time; their refusals name the dish (order_board.c, order_hours.c)
 *   - customers neither order nor book a quota itself, nor more tables than guests; TOO_SMALL names the limit (sale.c)
 *   - a dish that is sold by date takes the order's day; open orders gain the allergens of their dishes (order_menu.c)
 *   - SHUT names the next time for an order (order_hours.c); a no-show frees its tables (reserve_attend.c)
 *   - a party that was seated early can check out before its time (reserve_attend.c)
 *   - its check-in moves its tables to the present slot, and undoing that moves them back (reserve_early.h)
 *   - all offers by the hour follow closed days; policy.opening_hours; a default stay is at least the minimum (stock/hours.h)
 *   - customers without an account order where the provider allows it (order_guest.c)
 *   - a login means its present user, also if a deleted user had it before (auth_login_user)
 *   - the provider's side can deliver an order that no courier has claimed (order_advance.c)
 *   - reservations and orders have a contact, and e-mail addresses are trimmed and checked (contact/contact.h)
 *   - they are made anonymous after the provider's contact_days (contact_retention.h); metadata (contact_metadata.h)
 *   - avail.Search and avail.FindTable; offers and availability rows are read with their currency's decimals (avail/avail.h)
 *   - a webhook that is added again gets a new secret (hook.serial); providers set a limit on mail (provider.mails_per_day)
 *   - a webhook that is saved again keeps its kinds (hook.c); work.Retry takes all similar tasks at once (work.c)
 *   - providers have an e-mail address and settings for mail; webhooks can be disabled (hook.Disable)
 *   - the worker's lease names its machine, and stays when the worker stops, until it is retired (work/lease.c)
 *   - password reset by mail (auth_forgot.c); the worker's mark has times, for reminders and missed events (sweep/sweep.h)
 *   - a reservation's event names the previous stage, and says if the items are the same (reserve_event.h)
 *   - a put keeps the fields of an offer or provider that it does not name; patches change single fields (catalog_update.c)
 *   - photos (photo/photo.h); providers have a telephone number and a short name (short_name/short_name.h)
 *   - accounts open a business if the operator's policy allows it (signup/signup.h); a provider names the sites that may frame
 *     its booking form (catalog_embed.c); auth.ListUsers; the last backup is noted (activity/activity.h)
 *   - applications to open a business expire, and are part of a person's export (signup.c)
 *   - offers can be archived (catalog_archive.c), and be on sale for a rolling number of days (stock/sale_window.h)
 *   - an id names one thing of one kind (base/ids.h); money does not follow a booking whose id is shared (billing/billing.h)
 *   - a goodwill refund stays given when the price falls, and counts whenever the bill has its currency (bill.c)
 *   - it also counts when its provider returns in a new part (pay_goodwill.c); a bill lists ended parts that have payments
 *   - a waiting list refuses items of other shards that it could never serve (txn_prepare.c)
 *   - what is paid at the desk has an account of its own (ledger.c); the kitchen role handles no money (pay_about.c)
 *   - a payment at the desk, and its receipts, can be marked as a terminal payment, a transfer or imported (pay_create.c)
 *   - money that is being refunded does not count as paid, for prepayment and for pay.Create (bill_unpaid)
 *   - card payments have a return address and may go to the provider's own account (pay_card_account.c); refunds at the
 *     processor and disputes are booked (pay_reconcile.c); the worker's position in the processor's events (pay_mark.c)
 *   - a payment at the desk closes the card payment pages that it makes needless (pay_create.c)
 *   - events alert to failed card refunds and disputes (payment.c), and say that a contact has a new address
 *   - resolving a refused card step starts a new step (pay_manage.c); a payment keeps its first payment page, and a refund
 *     that fails later is added to one that is stuck (pay_report.c)
 *   - a stay that has begun cannot be moved wholly into the future (reserve_move.c)
 *   - a part that is added later has the reference of its whole (txn_leader.c)
 *   - a total above what can be charged is refused (bill_check_total)
 *   - rate plans, prices by guests, extras and agreed prices; a reservation keeps its lines as sold (pricing/pricing.h)
 *   - the desk can mark a new booking as imported, and agree its total (reserve_create.c)
 *   - promotion codes (pricing/promotion.h); charges that the desk posts to a stay (charge/charge.h)
 *   - quotes for reservations (quote/quote.h); Create, Move, Cancel and order.Place refuse a total or fee other than the expected one
 *   - replies about reservations, orders and bills have due_minor and decimals; order.Quote names the refusal
 *   - invoices and credit notes; a change of a booking reverses the invoices that it outdates (invoice/invoice.h)
 *   - receipts list what was paid for or refunded, and a change of the booking corrects them (receipt/receipt.h)
 *   - fees keep their VAT rate (reserve_fee_tax.h); a payment at the desk replaces a failed one if there are too many (pay_create.c)
 *   - reports (report/report.h); older orders are indexed by time; new lines keep their VAT rate (order_lookup.h)
 *   - a node's replacement can be cancelled (placement_undo.c), or a new node can take its place (invitation.replaces)
 *   - only nodes make the calls between shards (txn.*, pay.Draw), administrators no longer do: service_is_node
 *   - the customer that a request names is not a booking, a provider or another thing: ids_check_customer
 *   - API keys with the scope `backup` (auth_keys.c); cluster.ReadLog; the note of the last backup has its schedule (activity.c)
 *   - a provider's owner cannot be the zero id (catalog_provider.c)
 *   - pay.Enter opens no wallet for a booking, an offer or another thing (pay_account.c)
 *   - a desk that made a reservation has only its own part once other providers are in it (reserve_part.c)
 *   - across shards it has the whole only while that is a hold; replies to a desk have its own total and fee (reserve_common.c)
 *   - a provider that has left a reservation still takes its fee; a desk pays no other provider's bill (pay_about.c)
 *   - a move needs prepayment only for providers to whose items it adds something (reserve_pay.c)
 *   - that some of an offer was taken is an event (events_stock); events.Read can return all that a caller may see
 *   - TOO_SHORT names the minimum (sale.c); NOT_PAID says how to pay for a move (reserve_pay.c)
 */
#define RULES_3 3

#endif
