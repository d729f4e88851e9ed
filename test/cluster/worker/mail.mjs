// Guests hear by mail, through a server that only keeps what it gets.
// @ts-check
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { admin, ask, beside, provider, random, until, worker } from "./rig.mjs";
import { certificate, mailServer } from "./smtp.mjs";

let refuse = 0;
// Like Debian's Postfix, it offers STARTTLS with a self-signed certificate.
const { url, mails } = await mailServer ({ tls: certificate (), refuse: line => /^RCPT.*nobody@/.test (line) ? "550 5.1.1 <nobody@example.com> is unknown" :
  /^RCPT/.test (line) && refuse-- > 0 ? "451 later" : undefined });

const password = "open sesame", login = `ann${random (4)}`, email = `${login}@example.com`;
await ask ("auth.Register", { login, password }, "");
const token = (await ask ("auth.Login", { login, password }, "")).access_token;
await ask ("auth.SetProfile", { login, profile: { email } }, token);
const id = await provider ({ name: "Café Zürich", address: "1 Harbour Lane" }), table = beside (id);
await ask ("catalog.PutOffer", { offer: table, provider: id, kind: "room", name: "Double room", price_minor: 9000, currency: "GBP", bucket_kind: "night", first_bucket: 25000, last_bucket: 25100, capacity: 1, policy: { answer_ttl_ms: 3600000 } });
const book = async (/** @type {string} */ mode, /** @type {string} */ who, first = 25001) =>
  (await ask ("reserve.Create", { reservation: beside (id), mode, items: [{ offer: table, first, count: 2 }] }, who)).reservation;
/** Where a worker loses its lease a mail may come twice, as the same one. */
const sent = () => new Set (mails.map (one => one.id)).size;
const mail = (/** @type {string} */ subject) => until (() => mails.find (one => one.subject.includes (subject)), `a mail: ${subject}`);

test ("a booking, also when the server puts it off; a change by the provider; a place from the waiting list", async () => {
  await worker ("--mail", url, "--mail-from", "Seaview <desk@example.com>", "--site", "https://book.example.com/");
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  refuse = 2;
  const booking = await book ("book", token);
  const confirmed = await mail ("your booking");
  assert.deepEqual ([confirmed.to, confirmed.secure], [email, true]);
  assert.equal (confirmed.subject, "Café Zürich: your booking");
  assert.match (confirmed.text, /Double room, 2 nights from .* 2038\r\n {4}Departure: .* 2038\r\n\r\nTotal: GBP 180\.00\r\nReference: \w{6}\r\n[^]*1 Harbour Lane/);
  assert.ok (confirmed.text.includes (`https://book.example.com/bookings/${booking}\r\n`));

  await ask ("reserve.Move", { reservation: booking, items: [{ offer: table, first: 25010 }] });
  assert.match ((await mail ("has changed")).text, /1 night from/);

  const others = await book ("book", admin), waiting = await book ("waitlist", token);
  await ask ("reserve.Cancel", { reservation: others });
  const place = await mail ("a place is available");
  assert.match (place.text, /holding it until .*\d\d:\d\d UTC/);
  assert.equal ((await ask ("reserve.Get", { reservation: waiting }, token)).reservation.state, "held");
  await ask ("reserve.Cancel", { reservation: booking });
  assert.equal ((await mail ("was cancelled")).to, email);
  assert.equal (sent (), 4, "no mail for what the guest did himself, or for who has no address");
});

test ("a receipt for what is paid, for what is refunded, and for what was entered by mistake", async () => {
  const booking = await book ("book", token, 25020), payment = beside (id);
  await ask ("pay.Create", { payment, about: booking, way: "desk" });
  const receipt = await mail ("your receipt");
  assert.equal (receipt.to, email);
  assert.match (receipt.text, /number 1, .*\r\n\r\n  Double room, 2 nights: GBP 180\.00\r\n\r\nPaid: GBP 180\.00\r\n$/);
  assert.match (receipt.text, /Reference: \w{6}, .* 2038 - .* 2038\r\n/);
  await ask ("pay.Refund", { payment, amount_minor: 500 });
  await until (async () => (await ask ("pay.Get", { payment })).payment.step, "a refund to hand over");
  await ask ("pay.Resolve", { payment, step: (await ask ("pay.Get", { payment })).payment.step.number, by_hand: true });
  assert.match ((await mail ("your refund receipt")).text, /Double room, 2 nights \(in part\): GBP 5\.00\r\n\r\nRefunded: GBP 5\.00/);
  await ask ("pay.Reverse", { payment });
  assert.match ((await mail ("correction of your receipt")).text, /Entered by mistake, neither paid nor refunded: GBP 175\.00/);
});

test ("an invoice goes out in its language with both files, and erasure reaches the address of a dead task", async () => {
  const person = random (16), about = beside (id), invoice = { provider: id, number: 1 };
  await ask ("catalog.PatchProvider", { provider: id, tax_number: "DE123456789" });
  await ask ("invoice.SetSettings", { provider: id, country: "DE", number_prefix: "RE/" });
  await ask ("reserve.Create", { reservation: about, mode: "book", customer: person, items: [{ offer: table, first: 25090 }] });
  await ask ("invoice.Create", { about, buyer_name: "Müller GmbH", language: "de" });
  for (const name of ["nobody", "accounts"])
    await ask ("invoice.Send", { ...invoice, email: `${name}@example.com` });
  const { to, files } = await mail ("Café Zürich: Rechnung RE/1");
  assert.equal (to, "accounts@example.com");
  assert.match (files["RE-1.html"], /Müller GmbH.*Zu zahlen.*90,00/);
  assert.match (files["RE-1.xml"], /PayableAmount currencyID="GBP">90\.00</);

  const tasks = async (/** @type {boolean} */ dead) => (await ask ("work.List", { provider: id, dead })).tasks ?? [];
  const dead = await until (async () => (await tasks (true))[0], "a dead task");
  let cursor;
  do
    ({ cursor } = await ask ("auth.Erase", { about, person, cursor }));
  while (cursor);
  assert.doesNotMatch (JSON.stringify ([await tasks (true), await ask ("invoice.Get", invoice)]), /nobody|6e6f626f6479/);
  await ask ("work.Retry", { task: dead.task });
  await until (async () => (await tasks (false)).length === 0, "the end of the retry");
  assert.deepEqual (await tasks (true), []);
});

test ("an order, in the customer's language: taken, accepted for a time, changed, ready", async () => {
  await ask ("auth.SetProfile", { login, profile: { email, language: "de-DE" } }, token);
  const soup = beside (id), order = beside (id);
  await ask ("catalog.PutOffer", { offer: soup, provider: id, kind: "dish", name: "Soup", price_minor: 400, currency: "GBP", bucket_kind: "pool", first_bucket: 0, last_bucket: 0, capacity: 9 });
  await ask ("order.Place", { order, provider: id, lines: [{ offer: soup, quantity: 3 }] }, token);
  assert.match ((await mail ("Café Zürich: Ihre Bestellung")).text, /  Soup x 3\r\n\r\nGesamt: GBP 12\.00\r\n[^]*\.com\/orders\//);
  await ask ("order.Advance", { order, event: "accept", promised_ms: Date.UTC (2040, 6, 1, 17, 30) });
  assert.match ((await mail ("wurde angenommen")).text, /Abholbereit: So\. 1\. Juli 2040, 17:30 UTC/);
  await ask ("order.Change", { order, version: 2, lines: [{ offer: soup, quantity: 2 }], total_minor: 800 });
  assert.match ((await mail ("wurde geändert")).text, /Soup x 2/);
  await ask ("order.Advance", { order, event: "prepare" });
  await ask ("order.Advance", { order, event: "ready" });
  await mail ("ist fertig");
  assert.equal (sent (), 13);
});

test ("mails go to the contact, in its language; a correction sends none, and redirects the next", async () => {
  const tea = beside (id), order = beside (id), [first, second] = [1, 2].map (() => `cara${random (4)}@example.com`);
  const to = (/** @type {string} */ address) => mails.filter (one => one.to === address);
  await ask ("catalog.PutOffer", { offer: tea, provider: id, kind: "dish", name: "Tea", price_minor: 200, currency: "GBP", bucket_kind: "pool", first_bucket: 0, last_bucket: 0, capacity: 9 });
  await ask ("order.Place", { order, provider: id, lines: [{ offer: tea, quantity: 1 }], contact: { name: "Cara\nFinn", email: first, language: "fr" } }, token);
  assert.match ((await until (() => to (first)[0], "a mail to the contact")).text, /Nom: Cara Finn\r\n/);
  await ask ("order.Update", { order, contact: { email: second, language: "en" } });
  await ask ("order.Advance", { order, event: "accept" });
  await until (() => to (second)[0], "a mail to the corrected address");
  assert.deepEqual ([...new Set (to (second).map (one => one.subject))], ["Café Zürich: your order has been accepted"]);
});

test ("a guest without an account gets a link that proves the booking", async () => {
  const hall = beside (id), key = `guest.${randomBytes (32).toString ("base64url")}`, address = `ben${random (4)}@example.com`;
  await ask ("catalog.PutOffer", { offer: hall, provider: id, kind: "hall", name: "Hall", price_minor: 100, currency: "GBP", bucket_kind: "night", first_bucket: 25000, last_bucket: 25100, capacity: 9, policy: { guests: true },
    use: { day_period: { from_minute: 480, to_minute: 1500 } } });
  const reservation = beside (id);
  await ask ("reserve.Create", { reservation, mode: "book", items: [{ offer: hall, first: 25001 }], email: address }, key);
  const { text } = await until (() => mails.find (one => one.to === address), "a mail to the guest");
  const link = /https:\/\/book\.example\.com\/bookings\/(\w+)#key=(\S+)\r\nAnyone with this link/.exec (text) ?? [];
  assert.equal (link[1], reservation);
  assert.match (text, /Hall, Mon 14 June 2038, 08:00 - 01:00\r\n/);
  const second = beside (id);
  await ask ("reserve.Create", { reservation: second, mode: "book", items: [{ offer: hall, first: 25002 }] }, key);
  await assert.rejects (ask ("reserve.Get", { reservation: second }, link[2]), /NO_TOKEN/, "the link opens one booking");
  await assert.rejects (ask ("reserve.List", {}, link[2]), /NO_TOKEN/);
  assert.equal ((await ask ("reserve.Cancel", { reservation }, link[2])).state, "cancelled");
  await assert.rejects (ask ("reserve.GuestKey", { reservation: await book ("waitlist", token) }), /NO_RESERVATION/, "users have passwords");
});

test ("a guest's order has a link that opens only that order", async () => {
  const inn = await provider ({ name: "Takeaway", menu: { guest_orders: 5 } }), [tea, order, second] = [1, 2, 3].map (() => beside (inn));
  const key = `guest.${randomBytes (32).toString ("base64url")}`, address = `gil${random (4)}@example.com`, lines = [{ offer: tea, quantity: 1 }];
  await ask ("catalog.PutOffer", { offer: tea, provider: inn, kind: "dish", name: "Tea", price_minor: 200, currency: "GBP", bucket_kind: "pool", first_bucket: 0, last_bucket: 0, capacity: 9 });
  await ask ("order.Place", { order, provider: inn, lines, contact: { name: "Gil", email: address } }, key);
  await ask ("order.Place", { order: second, provider: inn, lines, contact: { name: "Gil", telephone: "01632 960001" } }, key);
  const { text } = await until (() => mails.find (one => one.to === address), "a mail to the guest");
  const link = /https:\/\/book\.example\.com\/orders\/(\w+)#key=(\S+)/.exec (text) ?? [];
  assert.equal (link[1], order);
  await assert.rejects (ask ("order.Get", { order: second }, link[2]), /NO_TOKEN/);
  await assert.rejects (ask ("order.Place", { order: beside (inn), provider: inn, lines }, link[2]), /NO_TOKEN/);
  await assert.rejects (ask ("order.Advance", { order, event: "accept" }, link[2]), /WRONG_ROLE/);
  assert.equal ((await ask ("order.Advance", { order, event: "cancel" }, link[2])).state, "cancelled");
});

test ("an address gets few mails, also from new guest keys, and none for a move that changes nothing", async () => {
  const inn = await provider ({ name: "Inn", mails_per_day: 3 }), room = beside (inn), items = [{ offer: room, first: 25001 }];
  await ask ("catalog.PutOffer", { offer: room, provider: inn, kind: "room", name: "Room", price_minor: 100, currency: "GBP", bucket_kind: "night", first_bucket: 25000, last_bucket: 25100, capacity: 99, policy: { guests: true } });
  const count = (/** @type {string} */ to) => new Set (mails.filter (one => one.to === to).map (one => one.id)).size;
  const bookFor = async (/** @type {string} */ email) => {
    const key = `guest.${randomBytes (32).toString ("base64url")}`, reservation = beside (inn);
    await ask ("reserve.Create", { reservation, mode: "book", items, email }, key);
    return { key, reservation };
  };
  const [mover, stranger, last] = ["mover", "stranger", "last"].map (name => `${name}${random (4)}@example.com`);
  const { key, reservation } = await bookFor (mover);
  await ask ("reserve.Move", { reservation, items }, key);
  for (let i = 0; i < 5; i++)
    await bookFor (stranger);
  await bookFor (last);
  await until (async () => count (last) === 1 && !(await ask ("work.List", { provider: inn })).tasks?.length, "all mail to be done");
  assert.deepEqual ([count (mover), count (stranger)], [1, 3]);
});

test ("a deadline is named to the minute, and an item that is given up is cancelled in the guest's calendar", async () => {
  const inn = await provider ({ name: "Calendar Inn" }), room = beside (inn), reservation = beside (inn);
  await ask ("catalog.PutOffer", { offer: room, provider: inn, kind: "room", name: "Single", price_minor: 5000, currency: "GBP", bucket_kind: "night",
    first_bucket: 25000, last_bucket: 25100, capacity: 1, policy: { cancel_window_buckets: 1, cancel_hour: 18 } });
  await until (async () => (await ask ("work.Open", { about: inn })).cursor, "a worker that reads the feed");
  const items = [25010, 25020, 25030].map (first => ({ offer: room, first }));
  await ask ("reserve.Create", { reservation, mode: "book", items, contact: { language: "en" } }, token);
  assert.match ((await mail ("Calendar Inn: your booking")).text, /free until .*, 18:00 UTC/);
  await ask ("reserve.Move", { reservation, items: items.slice (0, 1) });
  const changed = await mail ("Calendar Inn: your booking has changed");
  assert.deepEqual (changed.calendar.match (/(?<=^STATUS:)\w+/gm), ["CONFIRMED", "CANCELLED", "CANCELLED"]);
});
