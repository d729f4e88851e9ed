// Portals' feeds come in through the worker, exports go out through the gateway, and ical.js reads every one of them.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { test } from "node:test";
import { gzipSync } from "node:zlib";
import { admin, good } from "../gateway/door.mjs";
import { provider, random, service, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const ICAL = createRequire (resolve (process.env.BIN ?? "build", "npm/package.json")) ("ical.js");
const gateway = (process.env.MAITRE_URL ?? "").split (",")[0];
const api = async (/** @type {string} */ verb, /** @type {string} */ path, /** @type {object | undefined} */ body = undefined) =>
  (await good (verb, `/v1/${path}`, { token: admin, body })).json;

/** @type {Map<string, (response: import("node:http").ServerResponse) => void>} */
const answers = new Map ();
const portal = await service (({ url }, response) => answers.get (url)?.(response));
let strangerCalls = 0;
const stranger = await service ((_, response) => {
  strangerCalls++;
  response.end ();
});
const { url: smtp, mails } = await mailServer ();
const options = ["--calendars", portal, "--calendars", gateway, "--mail", smtp, "--mail-from", "town@example.com", "--site", "https://book.example.com"];
const running = await worker (...options);

/** @param {...string[]} events each a UID, summary, arrival and departure */
const feed = (...events) => ["BEGIN:VCALENDAR", "VERSION:2.0", ...events.flatMap (([uid, summary, from, to]) =>
  ["BEGIN:VEVENT", `UID:${uid}`, `SUMMARY:${summary}`, `DTSTART;VALUE=DATE:${from}`, `DTEND;VALUE=DATE:${to}`, "END:VEVENT"]),
"END:VCALENDAR", ""].join ("\r\n");

async function cottage (more = {}) {
  const id = await provider (more);
  const offer = await api ("POST", "offers", { provider: id, kind: "room", name: "Cottage", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", from: "2020-01-01", to: "2200-01-01", capacity: 1 });
  return { provider: id, offer: offer.id };
}

/** Has the calendar fetched, and returns it afterwards. @param {any} calendar */
async function fetched (calendar) {
  await api ("POST", `calendars/${calendar.id}/fetch`);
  return until (async () => {
    const now = await api ("GET", `calendars/${calendar.id}`);
    return now.requested ? undefined : now;
  }, "a fetch");
}

const exportPath = (/** @type {any} */ calendar) => `/v1/calendars/${calendar.id}/export/${calendar.key}.ics`;

/** Downloads a file, and reads it with an independent parser. @param {string} path @param {string} [token] */
async function download (path, token) {
  const { text, headers } = await good ("GET", path, { token });
  assert.equal (headers.get ("content-type"), "text/calendar; charset=utf-8");
  assert.ok (text.endsWith ("\r\n") && text.split ("\r\n").every ((/** @type {string} */ line) => Buffer.byteLength (line) <= 75));
  const events = new ICAL.Component (ICAL.parse (text)).getAllSubcomponents ("vevent").map ((/** @type {any} */ one) => new ICAL.Event (one));
  return { text, events, rows: events.map ((/** @type {any} */ one) => `${one.startDate} ${one.endDate} ${one.summary}`) };
}

const stays = async (/** @type {string} */ id) => (await api ("GET", `reservations?provider=${id}&state=confirmed`)).reservations
  .map ((/** @type {any} */ { items }) => `${items[0].from} ${items[0].to}`).sort ();
const book = (/** @type {string} */ offer, /** @type {string} */ from, /** @type {string} */ to, name = "Ann Daly") =>
  api ("POST", "reservations", { mode: "book", items: [{ offer, from, to }], contact: { name } });

test ("a repeating event takes the nights of each repetition, and frees one that is excluded", async () => {
  const house = await cottage (), path = `/${random (4)}.ics`;
  let rule = "RRULE:FREQ=WEEKLY;COUNT=3";
  answers.set (path, response => response.end (feed (["a", `Reserved\r\n${rule}`, "20470501", "20470503"])));
  const calendar = await api ("POST", "calendars", { ...house, name: "Portal", url: portal + path });
  const taken = async () => {
    assert.equal ((await fetched (calendar)).error, undefined);
    const { rows } = await api ("GET", `offers/${house.offer}/availability?from=2047-05-01&to=2047-05-31`);
    return rows.flatMap ((/** @type {any} */ row, /** @type {number} */ at) => row.confirmed ? [at + 1] : []);
  };
  assert.deepEqual (await taken (), [1, 2, 8, 9, 15, 16]);
  rule += "\r\nEXDATE;VALUE=DATE:20470508";
  assert.deepEqual (await taken (), [1, 2, 15, 16]);
});

test ("a portal's stays are booked, moved and freed, and a bad answer frees nothing", async () => {
  const room = await cottage (), block = ["b", "Portal (Not available)", "20470901", "20471201"];
  answers.set ("/old", response => response.writeHead (302, { location: "/feed" }).end ());
  answers.set ("/feed", response => response.writeHead (200, { "content-encoding": "gzip" })
    .end (gzipSync (feed (["a", "Reserved", "20470310", "20470313"], block))));
  const calendar = await api ("POST", "calendars", { ...room, name: "Portal", url: `${portal}/old`, key: random (16) });
  for (let round = 0; round < 2; round++) {
    assert.equal ((await fetched (calendar)).error, undefined);
    assert.deepEqual (await stays (room.provider), ["2047-03-10 2047-03-13"]);
  }
  await assert.rejects (book (room.offer, "2047-11-30", "2047-12-01"), /SOLD_OUT/);

  /** @type {[RegExp, (response: import("node:http").ServerResponse) => void][]} */
  const failures = [[/status 503/, response => response.writeHead (503).end (feed (block))],
    [/not a calendar/, response => response.end ("<!doctype html><p>Please log in")],
    [/cut off/, response => response.end (feed (block).replace ("END:VCALENDAR", ""))],
    [/suddenly empty/, response => response.end (feed ())],
    [/larger than 4 MB/, response => response.end (feed (block) + "\n".repeat (5 << 20))],
    [/more than five times/, response => response.writeHead (302, { location: "/feed" }).end ()],
    [/redirects to a host that is not allowed/, response => response.writeHead (302, { location: stranger }).end ()]];
  for (const [message, answer] of failures) {
    answers.set ("/feed", answer);
    assert.match ((await fetched (calendar)).error, message);
    assert.deepEqual (await stays (room.provider), ["2047-03-10 2047-03-13"]);
  }

  answers.set ("/feed", response => response.end (feed (["a", "Reserved", "20470401", "20470403"])));
  await fetched (calendar);
  assert.deepEqual (await stays (room.provider), ["2047-04-01 2047-04-03"]);
  await book (room.offer, "2047-11-30", "2047-12-01");
  answers.set ("/feed", response => response.end (feed (["c", "Reserved", "20471129", "20471202"])));
  assert.equal ((await fetched (calendar)).conflicts, 1);
  assert.deepEqual (await stays (room.provider), ["2047-11-30 2047-12-01"]);
  const maitre = (/** @type {string[]} */ ...words) =>
    execFileSync (`${process.env.BIN}/maitre`, ["calendar", ...words, "--provider", room.provider], { encoding: "utf8" });
  assert.match (maitre ("conflicts"), /Portal\/Cottage +2 +29 Nov 2047 +2 Dec 2047 +could not be booked/);
  assert.match (maitre ("dismiss", "Portal/Cottage", "2"), /Portal\/Cottage .* 1 +0/);
  answers.set ("/feed", response => response.end (feed (["c", "Reserved", "20471129", "20471202"], ["d", "Owner,family 2", "20480105", "20480107"])));
  maitre ("update", "Portal", "--titles", "owner,family:tentative");
  await fetched (calendar);
  assert.match (maitre ("get", "Portal"), /"owner,family" +1 +tentative: .* yes\n +"Reserved" +1 +guest: .* no\n/);
  assert.match (maitre ("update", "Portal", "--url", ""), /^warning: Portal has 1 stay or request without a booking/m);
  assert.match (maitre ("add", "Other", "--offer", "Cottage", "--url", stranger), /\/export\/[0-9a-f]{40}\.ics\n/);
  await until (() => /host is not\s+allowed/.test (maitre ("get", "Other")), "the refusal of a host");
  assert.equal (strangerCalls, 0);
});

test ("an export has no names, is the same each time, and ends when its key changes", async () => {
  const room = await cottage ();
  const calendar = await api ("POST", "calendars", { ...room, name: "Portal", key: random (16) });
  await book (room.offer, "2047-03-30", "2047-04-02");
  const { text, rows } = await download (exportPath (calendar));
  assert.deepEqual (rows, ["2000-01-01 2000-01-02 Not available", "2047-03-30 2047-04-02 Reserved"]);
  assert.doesNotMatch (text, /Ann|Daly/);
  await api ("PATCH", `calendars/${calendar.id}`, { name: "Renamed" });
  assert.equal ((await download (`${exportPath (calendar)}?t=1`)).text, text);
  await api ("PATCH", `calendars/${calendar.id}`, { key: random (16) });
  assert.equal ((await fetch (gateway + exportPath (calendar))).status, 404);
});

test ("two providers that subscribe to each other settle without an echo", async () => {
  const rooms = [await cottage (), await cottage ()];
  const calendars = await Promise.all (rooms.map (room => api ("POST", "calendars", { ...room, name: "Peer", key: random (16) })));
  for (const i of [0, 1])
    await api ("PATCH", `calendars/${calendars[i].id}`, { url: gateway + exportPath (calendars[1 - i]) });
  const settlesAt = async (/** @type {string[]} */ wanted) => {
    for (const i of [0, 1, 0, 1]) {
      const { error, conflicts } = await fetched (calendars[i]);
      assert.deepEqual ([error, conflicts, await stays (rooms[i].provider)], [undefined, 0, wanted]);
    }
  };
  const first = await book (rooms[0].offer, "2047-05-01", "2047-05-03"), second = await book (rooms[1].offer, "2047-05-03", "2047-05-05");
  await settlesAt (["2047-05-01 2047-05-03", "2047-05-03 2047-05-05"]);
  for (const { id } of [first, second])
    await api ("POST", `reservations/${id}/cancel`);
  await settlesAt ([]);
});

test ("a booking and a staff calendar are files in which text stays text", async () => {
  const name = `Sea; view, \\ ${"ü".repeat (40)}`, guest = "Zoë\r\nEND:VEVENT";
  const room = await cottage ({ name, address: "1 Quay\nOban" });
  await api ("PATCH", `providers/${room.provider}`, { zone: "Europe/Berlin" });
  const court = await api ("POST", "offers", { provider: room.provider, kind: "room", name: "Court", price_minor: 100, currency: "GBP",
    bucket_kind: "hour", from: "2047-01-01T00:00Z", to: "2048-01-01T00:00Z", capacity: 1000 });
  const hour = { offer: court.id, from: "2047-07-01T09:00+02:00", to: "2047-07-01T11:00+02:00" };
  const { id } = await api ("POST", "reservations", { mode: "book", contact: { name: guest },
    items: [{ offer: room.offer, from: "2047-07-01", to: "2047-07-03" }, hour] });
  const { events, rows } = await download (`/v1/reservations/${id}.ics`, admin);
  assert.deepEqual (rows, [`2047-07-01 2047-07-03 ${name}: Cottage`, `2047-07-01T07:00:00Z 2047-07-01T09:00:00Z ${name}: Court`]);
  assert.deepEqual ([events[1].uid, events[1].location], [`${id}-1@maitred`, "1 Quay\nOban"]);
  assert.equal ((await fetch (`${gateway}/v1/reservations/${id}.ics`)).status, 401);

  for (let i = 0; i < 30; i++) // more than the cluster answers in one page
    await api ("POST", "reservations", { mode: "book", items: Array (16).fill (hour) });
  const calendar = await api ("POST", "calendars", { provider: room.provider, name: "Mine", key: random (16) });
  const staff = await download (exportPath (calendar));
  assert.equal (new Set (staff.events.map ((/** @type {any} */ one) => one.uid)).size, 2 + 30 * 16);
  assert.match (staff.events.find ((/** @type {any} */ one) => one.uid === `${id}-0@maitred`).summary, /^Zoë \nEND:VEVENT: Cottage/);
  await api ("POST", `reservations/${id}/cancel`);
  assert.match ((await download (`/v1/reservations/${id}.ics`, admin)).text, /STATUS:CANCELLED/);
});

test ("feeds are fetched by themselves; the business is mailed about a conflict, and a portal's guest about nothing", async () => {
  const email = `desk${random (4)}@example.com`, room = await cottage ({ email, notify: "none", language: "de" });
  answers.set ("/busy", response => response.end (feed (["a", "Reserved", "20470601", "20470603"])));
  await fetched (await api ("POST", "calendars", { ...room, name: "Portal", url: `${portal}/busy` }));
  const [{ id }] = (await api ("GET", `reservations?provider=${room.provider}`)).reservations;
  await api ("PATCH", `reservations/${id}`, { contact: { email: `guest.${email}` } });
  await book (room.offer, "2047-07-01", "2047-07-03");
  await running.end ();
  answers.set ("/busy", response => response.end (feed (["a", "Reserved", "20470605", "20470607"], ["b", "Reserved", "20470702", "20470704"])));
  await worker (...options, "--calendar-interval", "1");
  const mail = await until (() => mails.find (one => one.to === email), "the mail about the conflict");
  assert.equal (mail.subject, "Seaview: ein Konflikt mit einem Buchungsportal");
  assert.match (mail.text, /Portal, Cottage: .*2\. Juli? 2047 - .*4\. Juli? 2047/);
  assert.ok (mail.text.includes (`https://book.example.com/staff/${room.provider}/calendars`));
  assert.deepEqual (await stays (room.provider), ["2047-06-05 2047-06-07", "2047-07-01 2047-07-03"]);

  // The feed is heard in order, so every task for the portal's guest exists once this later mail has come.
  await api ("POST", "reservations", { mode: "book", items: [{ offer: room.offer, from: "2047-08-01" }], contact: { email: `last.${email}` } });
  await until (() => mails.some (one => one.to === `last.${email}`), "the mail about a later booking");
  await until (async () => (await api ("GET", `tasks?provider=${room.provider}`)).tasks.length === 0, "the end of all tasks");
  assert.deepEqual (mails.map (one => one.to).filter (to => to.endsWith (email)).sort (), [email, `last.${email}`]);
});
