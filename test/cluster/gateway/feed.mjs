// The feed of all shards over HTTP: pages, long polling and streams, stock events, and the manual's mirror.
import assert from "node:assert/strict";
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { test as untimedTest } from "node:test";
import { promisify } from "node:util";
import { admin, call, good, hotel, key, person, url } from "./door.mjs";

// A lost event would make a test wait for ever.
const test = (name, body) => untimedTest (name, { timeout: 90000 * Number (process.env.MAITRED_PATIENCE ?? 1) }, body);

const read = async (query, token = admin) => (await good ("GET", `/v1/events?${query}`, { token })).json;
const book = async (token, offer, from, to, more = {}) => (await good ("POST", "/v1/reservations",
  { token, headers: { "idempotency-key": key () }, body: { mode: "book", items: [{ offer, from, to }], ...more } })).json.id;
const shardOf = async id => (await good ("GET", `/v1/cluster/where?id=${id}`)).json.shard;

/** Reads pages until the feed has nothing more. */
async function readAll (query, cursor, token) {
  const events = [];
  for (let more = true; more;) {
    const page = await read (`${query}&cursor=${cursor}`, token);
    events.push (...page.events);
    ({ cursor, more } = page);
  }
  return { events, cursor };
}

/** The events of a stream, each with its id as `cursor`. */
async function* eventsOf (response) {
  let text = "";
  for await (const chunk of response.body.pipeThrough (new TextDecoderStream ())) {
    const messages = (text + chunk).split ("\n\n");
    text = messages.pop ();
    for (const [, cursor, data] of messages.map (one => /^id: (.*)\n.*\ndata: (.*)$/.exec (one)).filter (Boolean))
      yield { ...JSON.parse (data), cursor };
  }
}
const stream = async (query, token, headers = {}) => eventsOf (await fetch (`${url}/v1/events?${query}`,
  { headers: { accept: "text/event-stream", authorization: `Bearer ${token}`, ...headers } }));

// Hotels in three different shards.
const byShard = new Map ();
while (byShard.size < 3) {
  const at = await hotel ();
  byShard.set (await shardOf (at.provider), at);
}
const hotels = [...byShard.values ()], ann = await person (), partner = await person ();

test ("one cursor pages through all shards, and each caller sees only their own part", async () => {
  const { cursor: start, events: none } = await read ("");
  assert.deepEqual (none, []);
  const booked = [];
  for (const day of ["01", "02", "03"])
    for (const { room } of hotels) booked.push (await book (ann.token, room, `2047-02-${day}`));
  for (const limit of [1, 4, 1000]) {
    const { events, cursor } = await readAll (`kinds=reservation&limit=${limit}`, start, ann.token);
    assert.deepEqual (events.map (event => event.entity).sort (), [...booked].sort ());
    assert.deepEqual ((await read (`kinds=reservation&cursor=${cursor}`, ann.token)).events, []);
    const rest = await readAll ("kinds=reservation", events[3].cursor, ann.token);
    assert.deepEqual (rest.events.map (event => event.entity).sort (), events.slice (4).map (event => event.entity).sort ());
  }
  assert.equal ((await read (`limit=4&cursor=${start}`)).events.length, 4);
  assert.equal ((await readAll (`customer=${ann.session.user}`, start)).events.length, booked.length);
  const { events } = await readAll ("limit=5", start, partner.token);
  assert.deepEqual (events.map (event => event.kind), booked.map (() => "sold"));
  assert.ok (events.every (event => !event.customer && !event.actor && !event.request));
  assert.equal ((await read ("oldest=true&kinds=provider&limit=1", partner.token)).events[0].version, 1);
});

test ("what is wrong with a request is named", async () => {
  const refusal = async (query, token = admin) => {
    const { code, json } = await call ("GET", `/v1/events?${query}`, { token });
    return [code, json.reason, json.field];
  };
  const { cursor } = await read (""), { cursor: ofShard } = await read (`about=${hotels[0].provider}`);
  for (const bad of ["", "hello", cursor.slice (0, -1), `${cursor}A`, ofShard])
    assert.deepEqual (await refusal (`cursor=${bad}`), [400, "BAD_CURSOR", "cursor"]);
  assert.deepEqual (await refusal ("limit=1001"), [400, "BAD_REQUEST", "limit"]);
  assert.match ((await call ("GET", "/v1/events?limit=1001")).json.detail, /^limit .*1000/);
  assert.deepEqual (await refusal ("colour=red"), [400, "BAD_REQUEST", "colour"]);
  assert.deepEqual (await refusal ("all=true"), [400, "BAD_REQUEST", "all"]);
  assert.deepEqual ((await refusal (`customer=${ann.session.user}`, partner.token)).slice (0, 2), [403, "NOT_YOURS"]);
  assert.deepEqual ((await refusal ("", "")).slice (0, 2), [401, "NO_TOKEN"]);
});

test ("long polling waits for an event of any shard, or until its time is over", async () => {
  const { cursor } = await read (""), began = Date.now ();
  assert.deepEqual ((await read (`cursor=${cursor}&wait_ms=300`)).events, []);
  assert.ok (Date.now () - began >= 299);
  const waiting = read (`cursor=${cursor}&wait_ms=30000&kinds=reservation`);
  const id = await book (ann.token, hotels[2].room, "2047-03-01");
  assert.deepEqual ((await waiting).events.map (event => event.entity), [id]);
});

test ("stock events have dates and times, in pages and in streams", async () => {
  const range = ({ kind, from, to }) => `${kind} ${from} ${to}`;
  for (const whole of [true, false]) {
    const { provider } = hotels[1], query = `kinds=stock&kinds=sold${whole ? "" : `&about=${provider}`}`;
    const { cursor } = await read (query), events = await stream (query, partner.token);
    // Made and booked by number with the command line, so that the gateway has yet to look the offer up.
    const maitre = async (method, request) => promisify (execFile) (`${process.env.BIN}/maitre`, ["call", method, JSON.stringify (request)]);
    const beside = () => Date.now ().toString (16).padStart (12, "0") + provider.slice (12, 20) + key ().slice (-12);
    const offer = beside (), reservation = beside (), first = Date.UTC (2047, 3, 1) / 86400000;
    await maitre ("catalog.PutOffer", { offer, provider, kind: "room", name: `Loft ${whole}`, price_minor: 1, currency: "GBP",
      bucket_kind: "night", first_bucket: first, last_bucket: first + 9, capacity: 1 });
    await maitre ("reserve.Create", { reservation, mode: "book", items: [{ offer, first, count: 2 }] });
    const heard = [(await events.next ()).value];
    await good ("POST", `/v1/reservations/${reservation}/cancel`, { token: admin });
    await book (ann.token, hotels[1].hall, `2047-01-0${whole ? 5 : 6}T18:00Z`);
    heard.push ((await events.next ()).value, (await events.next ()).value);
    await events.return ();
    const day = `2047-01-0${whole ? 5 : 6}`;
    const expected = ["sold 2047-04-01 2047-04-03", "stock 2047-04-01 2047-04-03", `sold ${day}T18:00:00Z ${day}T19:00:00Z`];
    assert.deepEqual (heard.map (range), expected);
    assert.deepEqual ((await readAll (query, cursor, partner.token)).events.map (range), expected);
  }
  const about = `about=${hotels[1].provider}`, page = await read (`${about}&oldest=true`, partner.token);
  const events = [...page.events, ...(await readAll (about, page.cursor, partner.token)).events];
  assert.ok (events.some (event => event.kind === "sold"), "sold is among the default kinds");
});

test ("the manual's mirror follows sales, cancellations, capacity and expired holds", async context => {
  const manual = readFileSync (new URL ("../../../client/manual/developers/events.md", import.meta.url), "utf8");
  const script = /## Example: a partner's mirror.*?```js\n(.*?)\n```/s.exec (manual)[1];
  assert.ok (script.split ("\n").length < 40);
  const mirror = spawn (process.execPath, ["--input-type=module", "-e", script],
    { env: { ...process.env, MAITRE_TOKEN: partner.token, FROM: "2047-06-01", TO: "2047-06-04" }, stdio: ["ignore", "pipe", "inherit"] });
  context.after (() => mirror.kill ());
  const lines = createInterface (mirror.stdout)[Symbol.asyncIterator] (), free = new Map ();
  const shows = async (offer, expected) => {
    while (["01", "02", "03"].map (day => free.get (offer)?.[`2047-06-${day}`]).join (" ") !== expected) {
      const { value, done } = await lines.next ();
      assert.ok (!done, "the mirror has ended");
      free.set (JSON.parse (value).offer, JSON.parse (value).free);
    }
  };
  const [{ room, provider }, other] = hotels;
  await shows (room, "2 2 2");
  const id = await book (ann.token, room, "2047-06-01", "2047-06-03");
  await shows (room, "1 1 2");
  await good ("POST", `/v1/reservations/${id}/cancel`, { token: ann.token });
  await shows (room, "2 2 2");
  await good ("PUT", `/v1/offers/${other.room}/capacity`, { token: admin, body: { capacity: 5, from: "2047-06-02" } });
  await shows (other.room, "2 5 2");
  await book (ann.token, room, "2047-06-03", "2047-06-04", { mode: "hold", hold_ttl_ms: 1000 });
  await book (ann.token, room, "2047-06-01");
  await shows (room, "1 2 2"); // "1 2 1" until the hold expires
  // A room that shares the quota of another has no event of its own when that one is sold.
  const { json: shared } = await good ("POST", "/v1/offers", { token: admin, body: { provider, kind: "room", name: "Double with breakfast",
    price_minor: 9900, currency: "GBP", bucket_kind: "night", from: "2047-01-01", to: "2048-01-01", capacity: 2, quota: room } });
  await shows (shared.id, "1 2 2");
  await book (ann.token, room, "2047-06-02");
  await shows (shared.id, "1 1 2");
});

test ("pages, a stream and the command line lose and repeat nothing while a node is killed", async context => {
  const cluster = (...words) => promisify (execFile) (new URL ("../../../scripts/cluster", import.meta.url).pathname, [...words, "--dir", process.env.CLUSTER, "--bin", process.env.BIN]);
  const { cursor: start } = await read (""), total = 18, booked = [];
  const paged = async () => {
    const ids = [];
    for (let cursor = start; ids.length < total;) {
      const { code, json } = await call ("GET", `/v1/events?kinds=reservation&limit=2&wait_ms=5000&cursor=${cursor}`, { token: ann.token });
      assert.ok ([200, 503, 504].includes (code), json.detail);
      ids.push (...(json.events ?? []).map (event => event.entity));
      cursor = json.cursor ?? cursor;
    }
    return ids;
  };
  const streamed = async () => { // reconnects after every fifth event, as a browser would after a break
    const ids = [];
    for (let cursor = start; ids.length < total;)
      for await (const event of await stream ("kinds=reservation", ann.token, { "last-event-id": cursor })) {
        cursor = event.cursor;
        if (ids.push (event.entity) % 5 === 0 || ids.length === total) break;
      }
    return ids;
  };
  const watched = async () => { // exits after half of the events, and resumes from the last line
    const ids = [];
    for (let cursor = start; ids.length < total;) {
      const watch = spawn (`${process.env.BIN}/maitre`, ["events", "watch", "--everything", "--json", "--kinds", "reservation", "--from", cursor,
        "--limit", `${total / 2}`], { env: { ...process.env, MAITRE_TOKEN: ann.token }, stdio: ["ignore", "pipe", "inherit"] });
      const ended = once (watch, "exit");
      context.after (() => watch.kill ());
      for await (const line of createInterface (watch.stdout)) {
        ids.push (JSON.parse (line).entity);
        cursor = JSON.parse (line).cursor;
      }
      assert.equal ((await ended)[0], 0);
    }
    return ids;
  };
  const readers = Promise.all ([paged (), streamed (), watched ()]);
  const victim = `${(await good ("GET", `/v1/cluster/where?id=${hotels[0].provider}`)).json.leader}`;
  for (let i = 0; i < total; i++) {
    if (i === 6) await cluster ("kill", victim);
    if (i === 12) await cluster ("start", victim);
    booked.push (await book (ann.token, hotels[i % 3].room, `2047-08-${10 + i}`));
  }
  for (const ids of await readers)
    for (const shard of [0, 1, 2]) {
      const ofShard = booked.filter ((_, i) => i % 3 === shard);
      assert.deepEqual (ids.filter (id => ofShard.includes (id)), ofShard);
    }
});
