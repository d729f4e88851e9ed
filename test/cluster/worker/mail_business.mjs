// Mail as a business and its guests meet it: replies, notifications, reminders, password resets, and mails that fail.
// @ts-check
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { ask, beside, provider, random, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

/** The server's reply to a command that contains the key. @type {Map<string, string>} */
const refusals = new Map ();
const { url, mails } = await mailServer ({ refuse: line => [...refusals].find (([key]) => line.includes (key))?.[1] });
const site = "https://book.example.com", options = ["--mail", url, "--mail-from", "Town <town@example.com>", "--site", site, "--round", "1"];
const address = (/** @type {string} */ name) => `${name}${random (4)}@example.com`;
const to = (/** @type {string} */ email) => [...new Map (mails.filter (one => one.to === email).map (one => [one.id, one])).values ()];
const mail = (/** @type {string} */ email, /** @type {string} */ subject) =>
  until (() => to (email).find (one => one.subject.includes (subject)), `a mail to ${email}: ${subject}`);
const tasks = async (/** @type {string} */ id, dead = false) => (await ask ("work.List", { provider: id, dead })).tasks ?? [];
const today = Math.floor (Date.now () / 86400000);

async function business (more = {}, policy = {}) {
  const email = address ("desk"), id = await provider ({ name: "Gästehaus Süd", email, ...more }), offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "EUR", bucket_kind: "night",
    first_bucket: today, last_bucket: today + 300, capacity: 9, policy: { guests: true, ...policy } });
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  return { id, email, offer };
}

/** By a guest without an account. @param {{id: string, offer: string}[]} where */
async function book (where, { mode = "book", first = today + 100, email = address ("ann") } = {}) {
  const key = `guest.${randomBytes (32).toString ("base64url")}`, reservation = beside (where[0].id);
  const items = where.map (({ offer }) => ({ offer, first }));
  await ask ("reserve.Create", { reservation, mode, items, contact: { name: "Ann Daly", email } }, key);
  return { key, reservation, email, items };
}

/** Every mail of the earlier events has been sent once this one is, and no task is left. @param {{id: string, offer: string}} inn */
async function settle (inn) {
  const email = address ("last");
  await ask ("reserve.Create", { reservation: beside (inn.id), mode: "book", customer: random (16), email, items: [{ offer: inn.offer, first: today + 200 }] });
  await until (async () => to (email).length > 0 && (await tasks (inn.id)).length === 0, "all mail to be done");
}

let running = await worker (...options);

test ("guest and business each hear of a booking, a move and a cancellation, and can reply to each other", async () => {
  const inn = await business ({ language: "de" }), { key, reservation, email, items } = await book ([inn]);
  const confirmation = await mail (email, "Ihre Buchung"), note = await mail (inn.email, "neue Buchung");
  assert.deepEqual ([confirmation.name, confirmation.from, confirmation.reply_to], ["Gästehaus Süd", "town@example.com", inn.email]);
  assert.deepEqual ([note.name, note.reply_to, note.links], ["Town", email, [`${site}/staff/${inn.id}/bookings/${reservation}`]]);

  await running.end (); // the next worker remembers nothing of this one's mails
  running = await worker (...options);
  await ask ("reserve.Move", { reservation, items }, key);
  await ask ("reserve.Create", { reservation: beside (inn.id), mode: "book", customer: random (16), email, items, imported: true });
  await settle (inn);
  assert.deepEqual ([to (email).length, to (inn.email).length], [1, 1], "a move that changes nothing, an import, and the desk's own booking");

  await ask ("reserve.Move", { reservation, items: [{ offer: inn.offer, first: today + 101 }] }, key);
  const moved = await mail (email, "geändert");
  await mail (inn.email, "geändert");
  await ask ("reserve.Cancel", { reservation }, key);
  const cancelled = await mail (email, "storniert");
  await mail (inn.email, "storniert");
  assert.match (confirmation.calendar ?? "", /\r\nORGANIZER:mailto:town@example\.com\r\n/);
  for (const { calendar } of [confirmation, moved, cancelled])
    assert.ok (calendar?.includes (`UID:${reservation}-0@maitred\r\n`));
  await ask ("reserve.Reinstate", { reservation });
  await settle (inn);
  assert.deepEqual ([to (email).at (-1)?.subject, to (inn.email).length], ["Gästehaus Süd: Ihre Buchung", 3]);
});

test ("a request is acknowledged and reported; each business of a booking learns only of its part", async () => {
  const hall = await business ({ notify: "requests" }, { approval: true }), asked = await book ([hall], { mode: "request" });
  assert.match ((await mail (hall.email, "new request")).text, /approve or decline it by/);
  assert.equal ((await mail (asked.email, "received your request")).calendar, null);
  await ask ("reserve.Decide", { reservation: asked.reservation, decision: "approve" });
  await mail (asked.email, "your booking");

  const both = [await business ({ name: "North" }), await business ({ name: "South" })], { email } = await book (both);
  assert.match ((await mail (email, "your booking")).text, /South: Double/);
  assert.doesNotMatch ((await mail (both[0].email, "new booking")).text, /South: |180\.00/);
  assert.doesNotMatch ((await mail (both[1].email, "new booking")).text, /North: |180\.00/);
});

test ("a reminder comes once, also when another worker takes over", async () => {
  const inn = await business (), { email, reservation } = await book ([inn], { first: today + 3 });
  await mail (email, "your booking");
  // The reminder is due so many hours before noon there. This time zone makes that a moment after the booking.
  const due = Math.floor ((await ask ("reserve.Get", { reservation })).reservation.created_ms / 1000) + 1;
  const ahead = (today + 3.5) * 86400 - due;
  await ask ("catalog.PatchProvider", { provider: inn.id, reminder_hours: Math.floor (ahead / 3600), zone: { name: "Test", offset_s: ahead % 3600 } });
  assert.match ((await mail (email, "reminder")).links[0], /#key=/);
  await until (async () => (await ask ("work.Reminders", { about: inn.id })).since_ms >= due * 1000, "the mark to be saved");
  await settle (inn);
  const count = mails.filter (one => one.to === email).length;
  await running.end ();
  running = await worker (...options);
  await settle (inn);
  assert.equal (mails.filter (one => one.to === email).length, count);
});

test ("the sender's problems are retried; an unknown recipient is listed, and gets the mail after a correction", async () => {
  const inn = await business ({ notify: "none" });
  refusals.set ("MAIL FROM", "550 5.4.5 Daily user sending quota exceeded");
  const { email } = await book ([inn]);
  const waiting = await until (async () => (await tasks (inn.id)).find ((/** @type {any} */ task) => task.attempts > 1), "a second attempt");
  assert.match (waiting.error, /^confirmation: .*550 5\.4\.5 Daily/);
  refusals.clear ();
  await mail (email, "your booking");

  const typo = address ("typo"), right = address ("right");
  refusals.set (typo, `550 5.1.1 <${typo}>: User unknown`);
  const { reservation } = await book ([inn], { email: typo });
  const dead = await until (async () => (await tasks (inn.id, true))[0], "a dead task");
  assert.deepEqual ([dead.about, dead.attempts, dead.error], [reservation, 1, "confirmation: the address was refused: 550 5.1.1 <...>: User unknown"]);
  await ask ("reserve.Update", { reservation, contact: { email: right } });
  await ask ("work.Retry", { task: dead.task });
  await mail (right, "your booking");
});

test ("a corrected address gets the confirmation, and the business hears nothing of it", async () => {
  const inn = await business (), { email, reservation, key } = await book ([inn]), right = address ("right");
  await mail (email, "your booking");
  await ask ("reserve.Update", { reservation, contact: { email: right } }, key);
  await mail (right, "your booking");
  await ask ("reserve.Update", { reservation, contact: { name: "Ann Finn", email: right } });
  await settle (inn);
  assert.deepEqual ([to (email).length, to (right).length, to (inn.email).length], [1, 1, 1]);
});

test ("a cancellation names its refund; a failed refund and a dispute are reported to the business", async () => {
  const inn = await business ({ notify: "none" });
  const step = async (/** @type {string} */ payment, /** @type {number} */ number, result = "done") =>
    ask ("pay.Report", { payment, step: number, result });
  const paid = async () => {
    const booking = await book ([inn]), payment = beside (inn.id);
    await ask ("pay.Create", { payment, about: booking.reservation, way: "card" }, booking.key);
    await step (payment, 1);
    return { ...booking, payment, version: (await step (payment, 2)).version };
  };
  const first = await paid (), second = await paid ();
  const [, from, until_day] = /, \w+ (\d+ \w+ \d+) - \w+ (\d+ \w+ \d+)/.exec ((await mail (first.email, "receipt")).text) ?? [];
  assert.equal (Date.parse (`${until_day} UTC`) - Date.parse (`${from} UTC`), 86400000, "one night ends on the next day");
  await ask ("reserve.Cancel", { reservation: first.reservation }, first.key);
  assert.match ((await mail (first.email, "cancelled")).text, /before the cancellation: EUR 90.00\s+You will be refunded: EUR 90.00[^]*View it here/);
  await step (first.payment, 3, "refused");
  const failed = await mail (inn.email, "refund has failed");
  assert.match (failed.text, /Ann Daly[^]*Amount: EUR 90.00/);
  assert.match ((await mail (first.email, "refund has failed")).text, /Amount: EUR 90.00[^]*still owed to you/);
  assert.deepEqual (failed.links, [`${site}/staff/${inn.id}/bookings/${first.reservation}`]);
  await ask ("pay.Reconcile", { payment: second.payment, version: second.version, kind: "dispute", reference: "du_1", amount_minor: 4000 });
  assert.match ((await mail (inn.email, "disputed")).text, /Amount: EUR 40.00[^]*deadline/);
});

test ("a mail over the daily limit is listed", async () => {
  const inn = await business ({ mails_per_day: 1 }), email = address ("often");
  await book ([inn], { email });
  await book ([inn], { email });
  assert.match ((await until (async () => (await tasks (inn.id, true))[0], "a dead task")).error, /in 24 hours/);
  await until (async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "tasks_abandoned"), "the alarm");
});

test ("one business does not use up the daily limit of another", async () => {
  const inns = [await business ({ mails_per_day: 1 }), await business ({ mails_per_day: 1 })], email = address ("both");
  for (const inn of inns) {
    await book ([inn], { email });
    await settle (inn);
  }
  assert.equal (to (email).length, 2);
});

test ("a forgotten password is reset by a link that works once", async () => {
  const login = `zoë/${random (4)}`, password = "open sesame", email = address ("zoe");
  await ask ("auth.Register", { login, password }, "");
  const token = (await ask ("auth.Login", { login, password }, "")).access_token;
  await ask ("auth.SetProfile", { login, profile: { email, language: "fr" } }, token);
  const forgot = async (/** @type {string} */ name) => ({ ...await ask ("auth.ForgotPassword", { login: name }, ""), request_id: "" });
  assert.deepEqual (await forgot (login), await forgot ("nobody at all"));
  const link = new URL ((await mail (email, "mot de passe")).links[0]), [name, code] = link.hash.slice (1).split ("/");
  assert.deepEqual ([link.origin + link.pathname, decodeURIComponent (name)], [`${site}/reset`, login]);
  await ask ("auth.Login", { login, password }, "");
  await assert.rejects (ask ("auth.RedeemReset", { login, old_password: code, new_password: "x" }, ""), /BAD_PASSWORD/);
  const redeem = () => ask ("auth.RedeemReset", { login, old_password: code, new_password: "another horse" }, "");
  await redeem ();
  await assert.rejects (redeem (), /BAD_CODE/);
  await ask ("auth.Login", { login, password: "another horse" }, "");
});

/** Waits for the limit on registrations and reset requests from one IP address. @param {() => Promise<unknown>} call */
const politely = call => until (() => call ().then (() => true, error => {
  assert.match (String (error), /TOO_MANY_ATTEMPTS/);
  return false;
}), "the limit on attempts");

test ("other accounts with the same address do not block a reset link", async () => {
  const email = address ("shared"), accounts = 51;
  for (let i = 0; i < accounts; i++) {
    const login = `user${random (6)}`;
    await politely (() => ask ("auth.Register", { login, password: "open sesame" }, ""));
    await ask ("auth.SetProfile", { login, profile: { email } });
    await politely (() => ask ("auth.ForgotPassword", { login }, ""));
  }
  await until (() => to (email).length === accounts, "a link for every account");
});
