// Every example of openapi.json, one after the other as a visitor would send them, with the ids that came back in their place.
// @ts-check
import assert from "node:assert/strict";
import { test } from "node:test";
import { reportStay } from "./calendars.mjs";
import { admin, good } from "./door.mjs";
import { png } from "./pictures.mjs";
import { issue, provenAddress } from "./privacy.mjs";
import { newFactor } from "./totp.mjs";

const { json: openapi } = await good ("GET", "/openapi.json");
/** @type {Record<string, {verb: string, path: string, operation: any}>} */
const operations = {};
for (const [path, verbs] of Object.entries (openapi.paths))
  for (const [verb, operation] of Object.entries (verbs))
    operations[operation.operationId] = { verb: verb.toUpperCase (), path, operation };
const body_of = (/** @type {string} */ name) => operations[name].operation.requestBody?.content["application/json"]?.example;
const parameter_of = (/** @type {string} */ name, /** @type {string} */ field) =>
  operations[name].operation.parameters.find ((/** @type {any} */ one) => one.name === field).example;

/** What the examples name, and what it is here. @type {Map<unknown, unknown>} */
const real = new Map ();
/** @param {any} value @returns {any} */
const put = (value) => real.has (value) ? real.get (value)
  : Array.isArray (value) ? value.map (put)
  : value && typeof value === "object" ? Object.fromEntries (Object.entries (value).map (([name, one]) => [name, put (one)]))
  : value;

const done = new Set ();
let token = "";

/** @param {string} name @param {string} [as] */
async function send (name, as = token) {
  const { verb, path, operation } = operations[name], query = new URLSearchParams ();
  let where = path;
  for (const { name: field, in: place, example } of operation.parameters ?? []) {
    if (example === undefined)
      continue;
    if (place === "path")
      where = where.replace (`{${field}}`, encodeURIComponent (put (example)));
    else
      for (const one of [example].flat ())
        query.append (field, put (one));
  }
  done.add (name);
  return good (verb, query.size ? `${where}?${query}` : where, { token: as, body: operation.requestBody?.content["image/png"] ? png (4, 3) : put (body_of (name)) });
}

test ("every example does what it says", async () => {
  for (const name of ["register", "set_roles", "login", "who_am_i"]) {
    const { json } = await send (name, name === "set_roles" ? admin : token);
    if (name === "login") {
      token = json.access_token;
      real.set (body_of ("refresh").session, json.session);
      real.set (body_of ("refresh").refresh_token, json.refresh_token);
    }
  }
  real.set (parameter_of ("get_provider", "id"), (await send ("create_provider")).json.id);
  for (const name of ["get_provider", "put_provider", "patch_provider", "set_hours", "list_providers"])
    await send (name);
  await good ("POST", "/v1/register", { body: { login: "bob", password: "correct horse" } });
  await send ("add_members");
  const { json: team } = await send ("list_members");
  real.set (parameter_of ("remove_member", "member"), team.members.find ((/** @type {any} */ one) => one.login === "bob").member);
  for (const name of ["remove_member", "list_missing_members"])
    await send (name);
  real.set (parameter_of ("get_offer", "id"), (await send ("create_offer")).json.id);
  for (const name of ["get_offer", "put_offer", "patch_offer", "adjust_capacity", "set_days", "get_days", "check_availability", "list_free", "find_common"])
    await send (name);
  real.set (parameter_of ("get_photo", "id"), (await send ("add_offer_photo")).json.id);
  for (const name of ["add_provider_photo", "get_photo", "update_photo", "delete_photo", "change_tax", "archive_offer", "restore_offer",
    "set_short_name", "list_short_names", "find_short_name", "release_short_name", "copy_to_all"])
    await send (name);
  assert.equal ((await send ("search")).json.results.length, 1);
  assert.equal ((await send ("find_table")).json.obstacle.reason, "TOO_SMALL");
  assert.equal ((await send ("list_offers")).json.offers.length, 1);

  const book = async () => {
    const { json, headers } = await send ("create_reservation");
    real.set (parameter_of ("get_reservation", "id"), json.id);
    real.set (parameter_of ("ask_outcome", "request_id"), headers.get ("request-id"));
  };
  await send ("quote_reservation");
  await book ();
  assert.equal ((await send ("ask_outcome")).json.state, "applied");
  for (const name of ["get_reservation", "prolong_reservation", "confirm_reservation", "move_reservation"])
    await send (name);
  assert.equal ((await send ("list_reservations")).json.reservations.length, 1);
  assert.equal ((await send ("list_day")).json.day, "2030-02-01");
  for (const name of ["quote_move_reservation", "quote_cancel_reservation"])
    await send (name);
  await send ("cancel_reservation");
  assert.equal ((await send ("read_events")).json.events.length, 5);
  await send ("update_reservation");
  await book ();
  await send ("release_reservation");

  // Eve joins the staff, and later closes her account.
  const eve = body_of ("check_password");
  real.set (body_of ("erase_person").person, (await good ("POST", "/v1/register", { body: eve })).json.user);
  real.set (body_of ("enable_factor").otp, newFactor ().otp);
  for (const name of ["check_password", "enable_factor", "disable_factor", "enable_factor", "require_factor", "invite_member",
    "withdraw_invitation", "set_legal", "get_legal", "export_booking", "erase_booking", "record_export"])
    await send (name);
  await send ("reset_factor", admin);
  assert.equal ((await send ("list_privacy_log")).json.entries.length, 3);
  const { json: hers } = await good ("POST", "/v1/login", { body: eve });
  await good ("PUT", "/v1/users/eve/profile", { token: hers.access_token, body: { profile: { email: "eve@example.com" } } });
  await send ("request_confirmation", hers.access_token);
  issue ("auth.IssueConfirmation", { user: hers.user });
  issue ("catalog.IssueInvitation", { provider: put (parameter_of ("get_provider", "id")), invitation: (await send ("invite_member")).json.id });
  for (const name of ["confirm_email", "login_by_email", "forgot_by_email", "get_login_options", "unlink_identity",
    "start_registration", "accept_invitation", "erase_person", "close_account"])
    await send (name, hers.access_token);

  // A proof cannot be written into an example.
  const change = { ...body_of ("change_email"), login: "eva" };
  await good ("POST", "/v1/register", { body: { login: change.login, password: change.password } });
  await good ("POST", operations.change_email.path, { body: { ...change, address: await provenAddress (change.login) } });
  done.add ("change_email");

  // Two tables that are on sale now.
  const { json: tables } = await good ("POST", "/v1/offers", { token, body: { provider: put (body_of ("create_offer").provider), kind: "table",
    name: "For two", people: 2, capacity: 2, price_minor: 0, currency: "GBP", bucket_kind: "hour", from: "2020-01-01T00:00Z", to: "2200-01-01T00:00Z" } });
  await good ("POST", `/v1/offers/${tables.id}/units`, { token, body: { units: [{ name: "T1" }, { name: "T2" }] } });
  await good ("POST", `/v1/providers/${tables.provider}/hours`, { token, body: { first_day: "2058-12-25", last_day: "2058-12-26", usual: true } });
  for (const name of ["combine_tables", "get_combinations", "get_covers"])
    await send (name);
  const { json: seated } = await send ("seat_walk_in");
  assert.deepEqual ([seated.stage, seated.assignments[0].units], ["checked_in", ["T1", "T2"]]);
  await send ("separate_tables");
  await good ("POST", `/v1/reservations/${seated.id}/check-out`, { token });
  for (const name of ["T1", "T2"])
    await good ("DELETE", `/v1/providers/${tables.provider}/units/${name}`, { token });

  // A court, for a series and a closure.
  const { json: court } = await good ("POST", "/v1/offers", { token, body: { provider: tables.provider, kind: "sport", name: "Court",
    capacity: 1, price_minor: 1200, currency: "GBP", bucket_kind: "hour", from: "2058-01-01T00:00Z", to: "2059-01-01T00:00Z" } });
  real.set (parameter_of ("get_grid", "id"), court.id);
  assert.equal ((await send ("get_grid")).json.starts.length, 7 * 24);
  assert.equal ((await send ("quote_series")).json.total_minor, 4800);
  const { json: series } = await send ("create_series");
  real.set (parameter_of ("get_series", "id"), series.id);
  real.set (parameter_of ("get_reservation", "id"), series.dates[1].reservation);
  for (const name of ["get_series", "quote_change_series", "change_series", "preview_close", "add_to_group", "list_groups", "remove_from_group",
    "invite_to_group"])
    await send (name);
  assert.deepEqual ((await send ("list_double_bookings")).json.conflicts, []);
  assert.equal ((await send ("close")).json.bookings.length, 1);
  assert.equal ((await send ("list_changes")).json.changes[0].kind, "cancellation");
  await send ("undo_changes");
  await send ("suspend_provider", admin);

  // Named rooms, in an offer of their own.
  const double = real.get (parameter_of ("get_offer", "id"));
  real.set (parameter_of ("get_offer", "id"), (await send ("create_offer")).json.id);
  await book ();
  for (const name of ["add_units", "update_unit", "clean_units", "block_unit", "assign_unit", "lock_unit"])
    await send (name);
  const { json: plan } = await send ("get_plan");
  assert.deepEqual ([plan.stays[0].unit, plan.stays[0].to, plan.blocks[0].from], ["12", "2058-02-04", "2058-02-02"]);
  const { json: calendar } = await send ("add_calendar");
  real.set (parameter_of ("get_calendar", "id"), calendar.id);
  reportStay (calendar, "2058-02-02", "2058-02-03");
  for (const name of ["list_calendars", "get_calendar", "update_calendar", "fetch_calendar", "export_calendar", "list_calendar_conflicts",
    "dismiss_calendar_conflict", "remove_calendar"])
    await send (name);
  for (const name of ["unblock_unit", "remove_unit", "release_reservation"])
    await send (name);
  assert.equal ((await send ("list_units")).json.units.length, 2);
  real.set (parameter_of ("get_offer", "id"), double);

  const soup = { provider: put (body_of ("create_offer").provider), kind: "dish", name: "Soup", price_minor: 450, currency: "GBP",
    bucket_kind: "pool", capacity: 40 };
  real.set (body_of ("place_order").lines[0].offer, (await good ("POST", "/v1/offers", { token, body: soup })).json.id);
  assert.equal ((await send ("quote_order")).json.total_minor, 900);
  // Soup by the bowl: a guest of today, whom the hotel lets in.
  const ask = async (/** @type {string} */ mode) => {
    const body = { mode, items: [{ offer: put (body_of ("place_order").lines[0].offer), from: "0", to: "1" }] };
    real.set (parameter_of ("get_reservation", "id"), (await good ("POST", "/v1/reservations", { token, body })).json.id);
  };
  await ask ("request");
  for (const name of ["decide_reservation", "check_in_reservation", "check_out_reservation"])
    await send (name);
  await ask ("book");
  await send ("no_show_reservation");
  await send ("undo_reservation");
  await good ("POST", `/v1/reservations/${real.get (parameter_of ("get_reservation", "id"))}/cancel`, { token });
  await send ("reinstate_reservation");
  for (const name of ["post_charge", "void_charge", "put_promotion", "list_promotions", "delete_promotion"])
    await send (name);
  const saver = { provider: soup.provider, kind: "hall", name: "Barn", price_minor: 900, currency: "GBP", bucket_kind: "night", capacity: 1,
    from: "2047-01-01", to: "2047-01-02", terms: { cancellation: [{ kind: "percent", value: 100 }] } };
  const items = [{ offer: (await good ("POST", "/v1/offers", { token, body: saver })).json.id, from: saver.from, to: saver.to }];
  const charged = real.get (parameter_of ("get_reservation", "id"));
  const { json: late } = await good ("POST", "/v1/reservations", { token, body: { mode: "book", items } });
  await good ("POST", `/v1/reservations/${late.id}/cancel`, { token });
  real.set (parameter_of ("get_reservation", "id"), late.id);
  assert.equal ((await send ("waive_fee")).json.fee_minor, 400);
  real.set (parameter_of ("get_reservation", "id"), charged);
  real.set (parameter_of ("get_order", "id"), (await send ("place_order")).json.id);
  for (const name of ["change_order", "get_order", "list_orders", "advance_order", "set_offer_state"])
    await send (name);
  await send ("update_order");
  assert.equal ((await send ("list_due_orders")).json.orders.length, 1);
  assert.equal ((await send ("find_order")).json.number, 1);
  for (const name of ["set_stock", "set_sold_out", "pause_orders", "get_menu"])
    await send (name);

  const pay = async (/** @type {number | undefined} */ amount_minor, /** @type {string} */ state) => {
    const { json } = await good ("POST", "/v1/payments", { token, body: { ...put (body_of ("create_payment")), amount_minor } });
    real.set (parameter_of ("get_payment", "id"), json.id);
    while ((await send ("get_payment")).json.state !== state)
      await new Promise (resolve => setTimeout (resolve, 20));
  };
  await pay (undefined, "captured");
  done.add ("create_payment");
  const paid = real.get (parameter_of ("get_payment", "id"));
  assert.equal ((await send ("get_bill")).json.bill.paid_minor, 1350);
  for (const name of ["list_payments", "refund_payment", "resolve_payment", "get_statement"])
    await send (name);
  assert.deepEqual ((await send ("list_receipts")).json.receipts.map ((/** @type {any} */ one) => one.amount_minor), [450, 1350]);
  assert.equal ((await send ("preview_invoice")).json.total_minor, 900, "the price less the goodwill refund");
  for (const name of ["create_invoice", "get_invoice", "credit_invoice", "report_occupancy", "report_covers", "report_guests", "report_sales", "report_takings"])
    await send (name);
  assert.deepEqual ((await send ("list_invoices")).json.invoices.map ((/** @type {any} */ one) => one.total_minor), [900, -900]);
  await send ("close_shift");
  assert.equal ((await send ("list_shifts")).json.shifts[0].counted_minor, 15900);
  await pay (100, "captured");
  await send ("cancel_payment");
  await send ("reverse_payment");
  await good ("POST", `/v1/payments/${paid}/reverse`, { token, body: {} });
  for (const name of ["set_invoice_settings", "get_invoice_settings", "create_invoice", "send_invoice", "pay_invoice", "report_lines"])
    await send (name);
  assert.equal ((await send ("strike_dish")).json.total_minor, 900);
  assert.equal ((await send ("list_folio")).json.entries[0].opening, true);
  real.set (put (parameter_of ("get_user", "id")), (await send ("who_am_i")).json.id);
  for (const name of ["claim_aliases", "save_booking", "list_saved_bookings", "list_sessions"])
    await send (name);
  await send ("enter_money", admin);
  await send ("set_card_account", admin);
  assert.match ((await send ("get_card_account")).json.account, /^acct_/);

  real.set (parameter_of ("get_conversation", "id"), (await send ("find_person")).json.conversation);
  for (const name of ["start_conversation", "send_message", "mark_read", "get_conversation"])
    await send (name);
  assert.equal ((await send ("read_messages")).json.messages[0].text, "Is the hall open at six?");
  real.set (parameter_of ("add_people", "id"), (await send ("start_group")).json.id);
  real.set (parameter_of ("leave_conversation", "person"), (await send ("who_am_i")).json.id);
  await good ("POST", "/v1/register", { body: { login: "carol", password: "correct horse" } });
  for (const name of ["add_people", "leave_conversation"])
    await send (name);
  assert.equal ((await send ("list_conversations")).json.conversations.length, 1);
  assert.equal ((await send ("contact_provider")).json.people, 2);
  assert.equal ((await send ("open_booking_conversation")).json.last, 0);
  await send ("find_booking_conversation");
  await send ("get_inbox");

  real.set (parameter_of ("remove_hook", "id"), (await send ("create_hook")).json.id);
  assert.equal ((await send ("list_hooks")).json.hooks.length, 1);
  for (const name of ["check_link", "remove_hook", "list_tasks", "validate_address"])
    await send (name);

  for (const name of ["set_profile", "get_profile", "export_person"])
    await send (name);
  real.set (parameter_of ("revoke_api_key", "id"), (await send ("create_api_key", admin)).json.id);
  for (const name of ["list_api_keys", "revoke_api_key", "cluster_status", "cluster_members", "cluster_where", "transfer_leader", "set_down",
    "list_faults", "inject_fault"])
    await send (name, admin);
  await send ("set_signup", admin);
  await send ("get_signup");
  real.set (parameter_of ("decide_application", "user"), (await send ("apply")).json.user);
  for (const name of ["list_applications", "decide_application"])
    await send (name, admin);
  await send ("open_provider");
  await good ("PUT", "/v1/signup", { token: admin, body: { policy: "closed" } });
  for (const name of ["refresh", "change_password", "logout"])
    await send (name);
  real.set (parameter_of ("get_user", "id"), (await send ("find_user", admin)).json.id);
  await send ("forgot_password", "");
  for (const name of ["list_users", "cluster_activity"])
    await send (name, admin);
  await send ("allow_reset", admin);
  await send ("redeem_reset", "");
  for (const name of ["get_user", "lock_user", "reset_password", "delete_user"])
    await send (name, admin);

  const left = Object.entries (operations).filter (([name, { operation }]) => !done.has (name) &&
    JSON.stringify (operation).includes ("\"example\":"));
  assert.deepEqual (left.map (([name]) => name), [], "examples that nobody has tried");
});
