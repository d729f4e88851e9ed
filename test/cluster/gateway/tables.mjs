// Restaurants through the gateway and the command line: local hours, turn times, pacing, closed days and walk-ins.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { admin, call, good, person } from "./door.mjs";

const run = (/** @type {string[]} */ ...words) => execFileSync (`${process.env.BIN}/maitre`, words, { encoding: "utf8" });
const make = async (/** @type {string} */ path, /** @type {object} */ body) => (await good ("POST", path, { token: admin, body })).json;
const book = (/** @type {string} */ token, /** @type {object} */ item) =>
  call ("POST", "/v1/reservations", { token, body: { mode: "book", items: [item] } });

test ("a court in Kolkata is booked at 18:00, and one that counts hours in UTC keeps them", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "sports_club", name: "Eden", zone: "Asia/Kolkata" });
  const court = { provider, kind: "sport", name: "Court", capacity: 1, price_minor: 100, currency: "INR", bucket_kind: "hour" };
  const local = await make ("/v1/offers", { ...court, from: "2050-01-01T00:00+05:30", to: "2050-02-01T00:00+05:30" });
  const utc = await make ("/v1/offers", { ...court, name: "Old", from: "2050-01-01T00:00Z", to: "2050-02-01T00:00Z" });
  assert.deepEqual ([local.start_minute, local.from, utc.start_minute], [30, "2050-01-01T00:00:00+05:30", undefined]);
  const { token } = await person (), six = { from: "2050-01-15T18:00:00+05:30", to: "2050-01-15T19:00:00+05:30" };
  const { json: booked } = await book (token, { offer: local.id, ...six });
  assert.deepEqual (booked.items, [{ offer: local.id, ...six }]);
  assert.equal ((await book (token, { offer: utc.id, ...six })).json.field, "items[0].from");
  assert.equal ((await book (token, { offer: utc.id, from: "2050-01-15T18:30+05:30" })).json.state, "confirmed");
  assert.match (run ("reserve", "get", booked.id), /15 Jan 2050 18:00, 1 hour/);

  const { json: put } = await good ("PUT", `/v1/offers/${local.id}`, { token: admin,
    body: { ...court, version: 1, from: "2050-01-02T00:00+05:30", to: "2050-03-01T00:00+05:30" } });
  assert.equal (put.to, "2050-03-01T00:00:00+05:30");
});

test ("hours are written in a time zone that was changed past this gateway", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "sports_club", name: "Moved", zone: "Asia/Dubai" });
  const { id: offer } = await make ("/v1/offers", { provider, kind: "sport", name: "Court", capacity: 1, price_minor: 0,
    currency: "AED", bucket_kind: "hour", from: "2050-01-01T00:00Z", to: "2050-02-01T00:00Z" });
  const { json: booked } = await book (admin, { offer, from: "2050-01-15T18:00+04:00" });
  assert.equal (booked.items[0].from, "2050-01-15T18:00:00+04:00");
  run ("catalog", "put-provider", "sports_club", "Moved", "--provider", provider, "--version", "1", "--zone", "Asia/Tokyo",
    "--bookings-keep", "local_time");
  await sleep (1100);
  const { json: moved } = await good ("GET", `/v1/reservations/${booked.id}`, { token: admin });
  assert.equal (moved.items[0].from, "2050-01-15T18:00:00+09:00");
});

test ("the command line sells hours and tables by the clocks of Kathmandu", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "restaurant", name: "Thamel", zone: "Asia/Kathmandu" });
  const year = ["--capacity", "1", "--price", "NPR 0", "--first-bucket", "2050-01-01", "--last-bucket", "2050-12-31"];
  assert.match (run ("catalog", "put-offer", provider, "hall", "Hall", "--bucket-kind", "hour", ...year), /1 Jan 2050 00:00 to 31 Dec 2050 23:00/);
  run ("catalog", "put-offer", provider, "table", "Four", "--people", "4", "--slot-minutes", "30", ...year);
  assert.match (run ("reserve", "create", `${provider}/Hall:2050-01-15 18:00:2`), /15 Jan 2050 18:00, 2 hours/);
  assert.match (run ("avail", "check", `${provider}/Hall:2050-01-15`), /18:00 +0 of 1/);
  assert.match (run ("reserve", "table", provider, "--people", "2", "--at", "2050-01-15T18:00"), /15 Jan 2050 18:00, 90 minutes/);
  assert.match (run ("catalog", "list", "--provider", provider, "--csv"), /2050-01-01 00:00,2050-12-31 23:30/);
});

test ("racing hosts seat one party at joined tables, which a check-out frees", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "restaurant", name: "Joined" });
  for (const people of [2, 4]) {
    const { id } = await make ("/v1/offers", { provider, kind: "table", name: `For ${people}`, people, capacity: 1, price_minor: 0,
      currency: "GBP", bucket_kind: "slot", slot_minutes: 15, from: "2020-01-01T00:00Z", to: "2200-01-01T00:00Z" });
    await make (`/v1/offers/${id}/units`, { units: [{ name: `T${people}` }] });
  }
  assert.match (run ("tables", "combine", provider, "T2", "T4"), /T[24] \+ T[24] +5 to 6/);
  const seat = (/** @type {number} */ people) => call ("POST", "/v1/reservations/walk-in", { token: admin, body: { provider, people } });
  const answers = (await Promise.all ([5, 6, 5, 6].map (seat))).map (({ json }) => json), seated = answers.filter (json => json.id);
  assert.deepEqual (answers.map (json => json.reason ?? json.stage).sort (), ["SOLD_OUT", "SOLD_OUT", "SOLD_OUT", "checked_in"]);
  assert.deepEqual (seated[0].assignments[0].units.sort (), ["T2", "T4"]);
  assert.equal ((await seat (1)).json.reason, "SOLD_OUT");
  run ("reserve", "check-out", seated[0].id);
  assert.deepEqual ((await seat (1)).json.assignments[0].units, ["T2"]);
});

test ("racing guests never exceed the pacing, and a closed day sells nothing", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "restaurant", name: "Paced",
    seating: { pacing: 10, turn_times: [{ people: 2, minutes: 90 }] } });
  const tables = await Promise.all ([2, 4].map (people => make ("/v1/offers", { provider, kind: "table", name: `For ${people}`, people,
    capacity: 20, price_minor: 0, currency: "GBP", bucket_kind: "slot", slot_minutes: 15, from: "2050-01-01T00:00Z", to: "2050-02-01T00:00Z" })));
  const { token } = await person (), item = { offer: tables[0].id, people: 2, from: "2050-01-15T19:00Z", to: "2050-01-15T20:30Z" };
  const answers = await Promise.all (Array.from ({ length: 16 }, (_, i) => book (token, { ...item, offer: tables[i % 2].id })));
  assert.deepEqual (answers.map (({ json }) => json.reason ?? json.state).sort (), [...Array (11).fill ("SOLD_OUT"), ...Array (5).fill ("confirmed")]);
  assert.equal ((await book (token, { ...item, from: "2050-01-15T18:45Z" })).json.reason, "TOO_LONG");
  assert.match (run ("catalog", "set-hours", provider, "2050-01-15", "--closed"), /exceptions: 15 Jan 2050 closed/);
  const { json: shut } = await book (token, { ...item, from: "2050-01-15T19:15Z" });
  assert.deepEqual ([shut.reason, shut.opens_at], ["SHUT", "2050-01-16T00:00:00Z"]);
});

test ("the command line warns of a deposit on a free table, and holds a table that has one", async () => {
  const { id: provider } = await make ("/v1/providers", { kind: "restaurant", name: "Deposit" });
  const { id } = await make ("/v1/offers", { provider, kind: "table", name: "Counter", people: 4, capacity: 1, price_minor: 0,
    currency: "GBP", bucket_kind: "slot", slot_minutes: 15, from: "2050-01-01T00:00Z", to: "2050-02-01T00:00Z" });
  assert.match (run ("catalog", "terms", id, "--deposit", "50%"), /warning: this offer costs nothing/);
  await good ("PATCH", `/v1/offers/${id}`, { token: admin, body: { price_minor: 500, policy: { least_buckets: 8 } } });
  const { token } = await person ();
  const table = ["reserve", "table", provider, "--people", "2", "--at", "2050-01-15T19:00", "--token", token];
  assert.throws (() => run (...table), /add --mode hold/);
  assert.throws (() => run (...table, "--minutes", "30"), /TOO_SHORT[^]*120 minutes/);
  assert.match (run (...table, "--mode", "hold"), /^held[^]*19:00,\s+(120 minutes|2 hours)/);
});
