// Mail about series, closures, chosen courts and approved requests.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, beside, provider, random, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const { url, mails } = await mailServer ({});
const start = () => worker ("--mail", url, "--mail-from", "town@example.com", "--site", "https://book.example.com", "--round", "1");
const address = () => `${random (6)}@example.com`;
const to = email => [...new Map (mails.filter (one => one.to === email).map (one => [one.id, one])).values ()];
const mail = (email, subject) => until (() => to (email).find (one => one.subject.endsWith (subject)), `a mail: ${subject}`);
const count = (text, part) => text.split (part).length - 1;
const today = Math.floor (Date.now () / 86400000), hour = (days, at = 19) => (today + days) * 24 + at;
let running = await start ();

const login = `ann${random (4)}`, password = "open sesame";
await ask ("auth.Register", { login, password }, "");

async function business (more = {}) {
  const desk = address (), id = await provider ({ kind: "sports_club", email: desk }), offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "sport", name: "Tennis", price_minor: 1000, currency: "EUR",
    bucket_kind: "hour", first_bucket: hour (0), last_bucket: hour (200), capacity: 2, ...more });
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  return { id, desk, offer, email: address (), token: (await ask ("auth.Login", { login, password }, "")).access_token };
}

/** Every mail of the earlier events has been sent once this one is, and no task is left. */
async function settle ({ id, offer }) {
  const email = address ();
  await ask ("reserve.Create", { reservation: beside (id), mode: "book", customer: random (16), email, items: [{ offer, first: hour (199) }] });
  await until (async () => to (email).length > 0 && !(await ask ("work.List", { provider: id })).tasks?.length, "all mail to be done");
}

const bookSeries = async ({ id, offer, email, token }, more) => (await ask ("series.Create",
  { series: beside (id), item: { offer, first: hour (3) }, last_day: today + 31, contact: { email }, ...more }, token)).dates;

test ("each call on a series sends one mail, which lists the dates that it changed", async () => {
  const club = await business (), { id, offer, email, desk, token } = club;
  await ask ("units.Add", { offer, units: [{ name: "Court 1" }, { name: "Court 2" }] });
  const dates = await bookSeries (club, { unit: "Court 2" }), booked = await mail (email, "your booking");
  assert.deepEqual ([count (booked.text, "Tennis (Court 2), "), count (booked.calendar, "BEGIN:VEVENT")], [5, 5]);
  assert.match ((await mail (desk, "new booking")).text, /Number of dates: 5\s+Total: EUR 50.00/);

  await ask ("series.Change", { reservation: dates[3].reservation, item: { offer, first: hour (24, 17) } }, token);
  assert.match ((await mail (email, "has changed")).text, /17:00[^]*17:00[^]*Number of dates: 2/);
  await mail (desk, "changed a booking");
  await ask ("catalog.Close", { provider: id, starts_ms: hour (9) * 3600000, ends_ms: hour (18) * 3600000, reason: "Rain" });
  const cancelled = await mail (email, "was cancelled");
  assert.deepEqual ([count (cancelled.text, "Closed: Rain"), count (cancelled.calendar, "STATUS:CANCELLED")], [2, 2]);
  await settle (club);
  assert.deepEqual ([to (email).length, to (desk).length], [3, 2]);
});

test ("a series is confirmed although its first date was cancelled before the mail", async () => {
  const club = await business (), { email } = club;
  await running.end ();
  const dates = await bookSeries (club);
  await ask ("reserve.Cancel", { reservation: dates[0].reservation }, club.token);
  running = await start ();
  assert.match ((await mail (email, "your booking")).text, /Number of dates: 4/);
  assert.equal (count ((await mail (email, "was cancelled")).text, "Tennis"), 1);
});

test ("a later date of a series has its own reminder", async () => {
  const club = await business ({ bucket_kind: "night", first_bucket: today, last_bucket: today + 40 });
  const [, { reservation }] = await bookSeries (club, { item: { offer: club.offer, first: today + 3 } });
  const { created_ms, reference } = (await ask ("reserve.Get", { reservation })).reservation;
  // The reminder is due so many hours before noon there. This time zone makes that a moment after the booking.
  const ahead = (today + 10.5) * 86400 - Math.floor (created_ms / 1000) - 1;
  await ask ("catalog.PatchProvider", { provider: club.id, reminder_hours: Math.floor (ahead / 3600), zone: { name: "Test", offset_s: ahead % 3600 } });
  assert.deepEqual ((await mail (club.email, "reminder of your booking")).text.match (/Reference: \w+/g), [`Reference: ${reference}`]);
});

test ("an approved request says what to do by when, and a move takes its hold over without a cancellation", async () => {
  const band = await business ({ policy: { approval: true }, terms: { deposit: { kind: "percent", value: 30 } } });
  const { id, offer, desk, token } = band, items = days => [{ offer, first: hour (days) }];
  async function approved (days, more) {
    const reservation = beside (id), email = address (), contact = { email, venue: "The Barn", start_time: "19:30" };
    await ask ("reserve.Create", { reservation, mode: "request", items: items (days), contact, ...more }, token);
    await mail (email, "received your request");
    assert.match ((await mail (desk, "new request")).text, /Venue: The Barn\s+Start time: 19:30/);
    await ask ("reserve.Decide", { reservation, decision: "approve" });
    return { reservation, email, text: (await mail (email, "was approved")).text };
  }
  const { reservation, email, text } = await approved (50, { pay_later: true });
  assert.match (text, /Deposit: EUR 3.00[^]*pay the deposit by \w+ \d+/);
  await ask ("reserve.Move", { reservation, items: [{ ...items (50)[0], agreed_price_minor: 2000 }] });
  await until (() => mails.some (one => one.to === email && one.text.includes ("Deposit: EUR 6.00")), "the new price");
  await ask ("pay.Create", { payment: beside (id), about: reservation, way: "desk" });
  await mail (email, "your booking");

  const dropped = await approved (55, { replaces: reservation });
  await ask ("reserve.Release", { reservation: dropped.reservation });
  await mail (dropped.email, "was declined");
  const taken = await approved (60, { replaces: reservation });
  assert.match (taken.text, /Change to booking: \w{6}[^]*confirm the change by \w+ \d+/);
  await ask ("reserve.Move", { reservation, items: items (60) });
  await mail (email, "has changed");
  await settle (band);
  assert.equal (to (taken.email).length, 2);
});
