// 200 customers race for a hall, its halves and weekly series, and the hall's leader is killed in every round.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomInt, randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { promisify } from "node:util";
import { admin, until } from "../worker/rig.mjs";

const { ROOT, CLUSTER, BIN, MAITRE_URL } = process.env;
const CUSTOMERS = 200, ROUNDS = Number (process.env.ROUNDS), DAYS = 28, WEEKS = 4, MINUTE_MS = 60000, DAY_MS = 86400000;
const firstMs = (Math.floor (Date.now () / DAY_MS) + 7) * DAY_MS;
const range = count => Array.from ({ length: count }, (_, i) => i);
const time = ms => new Date (ms).toISOString (), date = ms => time (ms).slice (0, 10);
const cluster = (...words) => promisify (execFile) (`${ROOT}/scripts/cluster`, [...words, "--dir", CLUSTER, "--bin", BIN]);

/** Repeats the request with one idempotency key until its outcome is known. Any refusal but SOLD_OUT is an error. */
function send (path, body, token = admin) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", "idempotency-key": randomUUID () };
  return until (async () => {
    const response = await fetch (MAITRE_URL + path, { method: body ? "POST" : "GET", headers, body: JSON.stringify (body) });
    const json = await response.json ();
    if ([429, 503, 504].includes (response.status)) return undefined;
    assert.ok (response.ok || json.reason === "SOLD_OUT", `${path}: ${JSON.stringify (json)}`);
    return json;
  }, `an answer to ${path}`);
}

const { id: provider } = await send ("/v1/providers", { kind: "conference_hall", name: "Race" });

/** `takes` has the resources, and the minutes from an item's start and end to those of their use. */
async function sell (name, sold, use, takes) {
  const write = sold.bucket_kind === "night" ? date : time;
  const { id } = await send ("/v1/offers", { provider, kind: "hall", name, capacity: 1, price_minor: 100, currency: "GBP", ...sold,
    from: write (firstMs), to: write (firstMs + 100 * DAY_MS), use: { resources: takes.resources, ...use } });
  return { id, write, stepMs: write === date ? DAY_MS : (sold.slot_minutes ?? 60) * MINUTE_MS, note: JSON.stringify (takes) };
}

const offers = [
  await sell ("Day", { bucket_kind: "night" }, { after_minutes: 60, day_period: { from_minute: 480, to_minute: 1320 } },
    { resources: ["East", "West"], start: 480, end: -60 }),
  await sell ("Whole", { bucket_kind: "hour" }, { before_minutes: 45 }, { resources: ["East", "West"], start: -45, end: 0 }),
  await sell ("East", { bucket_kind: "slot", slot_minutes: 30 }, { after_minutes: 30 }, { resources: ["East"], start: 0, end: 30 }),
  await sell ("West", { bucket_kind: "slot", slot_minutes: 15 }, { before_minutes: 10, after_minutes: 20 },
    { resources: ["West"], start: -10, end: 20 }),
];

function drawItem ({ id, write, stepMs }) {
  const startMs = firstMs + randomInt (DAYS * DAY_MS / stepMs) * stepMs;
  return { offer: id, from: write (startMs), to: write (startMs + (stepMs === DAY_MS ? 1 : randomInt (2, 7)) * stepMs) };
}

/** What the customers were told: the start and end of each booking, by its id. */
const acknowledged = new Map (), outcomes = {};
const span = (item, weeks = 0) => [item.from, item.to].map (text => Date.parse (text) + weeks * 7 * DAY_MS);

async function act (customer) {
  const { token, offer, weekly, ids } = customer, item = drawItem (offer), { note } = offer;
  const action = !ids ? "book" : randomInt (2) ? "move" : "cancel", own = `/v1/reservations/${ids?.[0]}`;
  const [path, body] = weekly
    ? { book: ["/v1/series", { item, note, last_day: date (span (item, WEEKS - 1)[0]) }],
      move: [`${own}/series`, { item }], cancel: [`${own}/series`, { cancel: true }] }[action]
    : { book: ["/v1/reservations", { mode: "book", items: [item], note }],
      move: [`${own}/move`, { items: [item] }], cancel: [`${own}/cancel`, {}] }[action];
  const reply = await send (path, body, token), outcome = `${weekly ? "series" : "single"} ${reply.reason ?? action}`;
  outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  if (reply.reason) return;
  ids?.forEach (id => acknowledged.delete (id));
  customer.ids = action === "cancel" ? undefined : ids ?? reply.dates?.map (one => one.reservation) ?? [reply.id];
  customer.ids?.forEach ((id, week) => acknowledged.set (id, span (item, week)));
}

async function readBookings (pageToken = "") {
  const page = await send (`/v1/reservations?provider=${provider}&state=confirmed&page_size=200${pageToken && `&page_token=${pageToken}`}`);
  return [...page.reservations, ...page.page_token ? await readBookings (page.page_token) : []];
}

/** It knows no offers: each booking's note says what it takes. */
function check (bookings) {
  const uses = bookings.flatMap (({ id, note, items: [item] }) => {
    const { resources, start, end } = JSON.parse (note), [from, to] = span (item);
    return resources.map (resource => ({ id, resource, from: from + start * MINUTE_MS, to: to + end * MINUTE_MS }));
  });
  for (const a of uses)
    for (const b of uses.filter (use => use !== a && use.resource === a.resource && use.from < a.to && a.from < use.to))
      assert.fail (`${a.id} and ${b.id} both have ${a.resource} at ${time (Math.max (a.from, b.from))}`);
  for (const { series } of bookings.filter (booking => booking.series))
    assert.equal (bookings.filter (booking => booking.series === series).length, WEEKS, `the dates of ${series}`);
  assert.deepEqual (new Map (bookings.map (({ id, items }) => [id, span (items[0])])), acknowledged);
}

test ("no resource has two uses, each series is whole or absent, and nothing acknowledged is lost", async context => {
  const customers = await Promise.all (range (CUSTOMERS).map (async i => ({ offer: offers[i % 16 === 0 ? 0 : 1 + i % 3], weekly: i % 5 < 2,
    token: (await send ("/v1/keys", { name: `customer ${i}`, roles: ["customer"], scope: "memberships" })).token })));
  for (let round = 0; round < ROUNDS; round++) {
    const leader = await until (() => cluster ("leader", provider).then (({ stdout }) => stdout.trim (), () => ""), "a leader");
    const pid = Number (readFileSync (`${CLUSTER}/node-${leader}.pid`, "utf8"));
    let untilKill = randomInt (1, CUSTOMERS / 4);
    await Promise.all (customers.map (async customer => {
      await act (customer);
      if (--untilKill === 0) process.kill (pid, "SIGKILL");
    }));
    check (await readBookings ());
    await cluster ("start", leader);
  }
  context.diagnostic (JSON.stringify (outcomes));
  for (const outcome of ["series book", "series SOLD_OUT", "single book", "single SOLD_OUT"])
    assert.ok (outcomes[outcome] > 0, outcome);
});
