// A provider's events are told to its address: signed, in order, again after a failure, by whichever worker is left.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { test } from "node:test";
import { checkWebhook } from "../gateway/contract.mjs";
import { admin, good } from "../gateway/door.mjs";
import { ask, beside, provider, random, service, until, worker } from "./rig.mjs";

/** @type {{headers: any, body: any}[]} */
const told = [];
let failures = 0, secret = "";
/** Of the webhooks of further providers. @type {Map<string, string>} */
const secrets = new Map ();
const receiver = await service (({ headers, body }, response) => {
  const key = Buffer.from ((secrets.get (JSON.parse (body).data.provider) ?? secret).replace ("whsec_", ""), "base64");
  const mac = createHmac ("sha256", key).update (`${headers["webhook-id"]}.${headers["webhook-timestamp"]}.${body}`).digest ("base64");
  assert.equal (headers["webhook-signature"], `v1,${mac}`);
  assert.ok (Math.abs (Date.now () / 1000 - Number (headers["webhook-timestamp"])) < 300);
  checkWebhook (headers, body);
  told.push ({ headers, body: JSON.parse (body) });
  response.writeHead (failures-- > 0 ? 503 : 204).end ();
});
let strangers = 0;
const stranger = await service ((_, response) => {
  strangers++;
  response.end ();
});

const id = await provider (), room = beside (id);
await ask ("catalog.PutOffer", { offer: room, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP", first_bucket: 0, last_bucket: 9999, capacity: 9 });
const book = async (mode = "book") => (await ask ("reserve.Create", { reservation: beside (id), mode, items: [{ offer: room, first: 1 }], customer: random (16) })).reservation;
/** The one that works now. @type {Awaited<ReturnType<typeof worker>>} */
let present;
/** What was told of something, each once. @param {string} entity */
const types = entity => [...new Map (told.filter (one => one.body.data.id === entity).map (one => [one.headers["webhook-id"], one.body.type])).values ()];

test ("events arrive signed and in order, again after a failure", async () => {
  const { hook } = await ask ("hook.Put", { hook: beside (id), provider: id, url: `${receiver}/maitre`, kinds: ["reservation"] });
  secret = hook.secret;
  present = await worker ("--hooks", receiver);
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  failures = 3;
  const booking = await book ("hold");
  await ask ("reserve.Confirm", { reservation: booking });
  await ask ("reserve.Cancel", { reservation: booking });
  await until (() => types (booking).length === 3, "three events");
  assert.deepEqual (types (booking), ["reservation.held", "reservation.confirmed", "reservation.cancelled"]);
  const tries = told.filter (one => one.body.type === "reservation.held" && one.body.data.id === booking);
  assert.equal (tries.length, 4);
  assert.equal (new Set (tries.map (one => one.headers["webhook-id"])).size, 1, "the same event has the same id");
  assert.deepEqual (tries[0].body.data.provider, id);
});

test ("what nobody takes is given up, listed, and tried again when a person says so", async () => {
  const { hook } = await ask ("hook.Put", { hook: beside (id), provider: id, url: `${stranger}/`, kinds: ["order"] });
  const order = beside (id), soup = beside (id);
  await ask ("catalog.PutOffer", { offer: soup, provider: id, kind: "dish", name: "Soup", price_minor: 450, currency: "GBP", bucket_kind: "pool", first_bucket: 0, last_bucket: 0, capacity: 9 });
  await ask ("order.Place", { order, provider: id, lines: [{ offer: soup, quantity: 1 }] });
  const [task] = await until (async () => {
    const { tasks } = await ask ("work.List", { provider: id });
    return tasks.length > 0 && tasks[0].attempts > 0 ? tasks : null;
  }, "a task that has failed");
  assert.match (task.error, /not allowed/);
  for (const group of ["hook", "work"]) {
    const shown = execFileSync (`${process.env.BIN}/maitre`, [group, "list", id], { encoding: "utf8" });
    assert.match (shown.replace (/\s+/g, " "), /not allowed/);
    assert.ok (shown.split ("\n").every (line => line.length <= 80), shown);
  }
  // A worker that gives up sooner takes it over.
  const other = await worker ("--hooks", receiver, "--attempts", "2");
  assert.equal (await present.end (), 0);
  await until (async () => (await ask ("work.List", { provider: id, dead: true })).tasks.length === 1, "a task that is given up");
  assert.equal (strangers, 0, "nothing was sent where the operator has not allowed it");
  await other.end ();
  await ask ("work.Retry", { task: task.task });
  present = await worker ("--hooks", receiver, "--hooks", stranger);
  await until (() => strangers === 1, "the event, once it is allowed");
  await until (async () => (await ask ("work.List", { provider: id })).tasks.length === 0, "an end of it");
  await ask ("hook.Remove", { hook: hook.hook });
});

test ("of two workers one works, and when it is killed the other goes on: nothing is left out", async () => {
  const bookings = [];
  for (let round = 0; round < 3; round++) {
    const next = await worker ("--hooks", receiver, "--hooks", stranger);
    bookings.push (await book (), await book ());
    await present.end ("SIGKILL");
    present = next;
    bookings.push (await book ());
  }
  await until (() => bookings.every (booking => types (booking).length === 1), "every booking's event");
});

test ("stock events say what was sold and freed, with dates and local times, and not to whom", async () => {
  const zone = { name: "Europe/London", offset_s: 0, changes: [{ at_s: Date.UTC (2035, 2, 25, 1) / 1000, offset_s: 3600 }] };
  const other = await provider ({ zone }), nights = beside (other), hours = beside (other);
  const offer = { provider: other, price_minor: 1, currency: "GBP", first_bucket: 0, last_bucket: 999999, capacity: 1 };
  await ask ("catalog.PutOffer", { ...offer, offer: nights, kind: "room", name: "Loft", bucket_kind: "night" });
  await ask ("catalog.PutOffer", { ...offer, offer: hours, kind: "hall", name: "Barn", bucket_kind: "hour" });
  const { hook } = await ask ("hook.Put", { hook: beside (other), provider: other, url: `${receiver}/stock`, kinds: ["stock", "sold"] });
  secrets.set (other, hook.secret);
  const reservation = beside (other), july = Date.UTC (2035, 6, 1);
  await ask ("reserve.Create", { reservation, mode: "book", customer: random (16),
    items: [{ offer: nights, first: july / 86400000, count: 2 }, { offer: hours, first: july / 3600000 + 17 }] });
  await ask ("reserve.Cancel", { reservation });
  await until (() => types (nights).length === 2 && types (hours).length === 2, "four events");
  for (const [entity, from, to] of [[nights, "2035-07-01", "2035-07-03"], [hours, "2035-07-01T18:00:00+01:00", "2035-07-01T19:00:00+01:00"]]) {
    assert.deepEqual (types (entity), ["stock.sold", "stock.freed"]);
    for (const { body: { data } } of told.filter (one => one.body.data.id === entity))
      assert.deepEqual (data, { id: entity, version: data.version, provider: other, from, to });
  }
});

test ("any 2xx is success, Retry-After is honoured, and 410 disables the webhook until it is saved again", async () => {
  /** @type {number[]} */
  const times = [];
  /** @type {(response: import("node:http").ServerResponse) => void} */
  let answer = response => response.writeHead (429, { "retry-after": "1" }).end ();
  const url = await service ((_, response) => {
    times.push (Date.now ());
    answer (response);
  });
  await present.end ();
  present = await worker ("--hooks", url);
  const other = await provider (), hook = { hook: beside (other), provider: other, url, kinds: ["provider"] };
  const change = () => ask ("catalog.PatchProvider", { provider: other, description: random (4) });
  const tasks = async (dead = false) => (await ask ("work.List", { provider: other, dead })).tasks ?? [];
  await ask ("hook.Put", hook);
  await change ();
  await until (() => times.length > 0, "a first attempt");
  answer = response => response.writeHead (200).end (Buffer.alloc (1 << 20));
  await until (async () => (await tasks ()).length === 0, "a delivery with a long answer");
  assert.ok (times[times.length - 1] - times[0] >= 990);

  answer = response => response.writeHead (410).end ();
  await change ();
  const dead = await until (async () => (await tasks (true))[0], "a dead task");
  assert.match (dead.error, /410, so the webhook is disabled/);
  assert.ok ((await ask ("hook.List", { provider: other })).hooks[0].disabled_ms);
  answer = response => response.writeHead (204).end ();
  const before = times.length;
  await ask ("work.Retry", { task: dead.task });
  await until (async () => /is disabled; save it again/.test ((await tasks (true))[0]?.error), "the retry to be refused");
  assert.equal (times.length, before);
  await ask ("hook.Put", hook);
  await ask ("work.Retry", { task: dead.task });
  await until (() => times.length > before, "the event, once the webhook is enabled");
});

test ("a burst of more than 300 events outlasts a short outage of the receiver", async () => {
  let down = true;
  const arrived = new Set (), url = await service (({ headers }, response) => {
    if (!down)
      arrived.add (headers["webhook-id"]);
    response.writeHead (down ? 503 : 204).end ();
  });
  const other = await provider (), room = beside (other), events = 320;
  await present.end ();
  present = await worker ("--hooks", url);
  await ask ("hook.Put", { hook: beside (other), provider: other, url, kinds: ["offer"] });
  // After the webhook, because a worker that is behind would also deliver an earlier event to it.
  await ask ("catalog.PutOffer", { offer: room, provider: other, kind: "room", name: "Loft", price_minor: 1, currency: "GBP",
    bucket_kind: "night", first_bucket: 0, last_bucket: 999999, capacity: 1 });
  for (let i = 1; i < events; i++)
    await good ("PATCH", `/v1/offers/${room}`, { token: admin, body: { price_minor: 2 + i } });
  const waiting = async () => (await ask ("work.List", { provider: other, page_size: 1000 })).tasks.length;
  await until (async () => await waiting () === events, "all events to wait").catch (async error => {
    throw new Error (`${await waiting ()} of ${events} events wait\n${present.log.slice (-2000)}`, { cause: error });
  });
  down = false;
  await until (() => arrived.size === events, "all events");
});

test ("a webhook ends with its maker's API key, and another owner can take it over", async () => {
  let deliveries = 0;
  const url = await service ((_, response) => {
    deliveries++;
    response.end ();
  });
  await present.end ();
  present = await worker ("--hooks", url);
  const other = await provider (), hook = { hook: beside (other), provider: other, url, kinds: ["provider"] };
  const change = () => ask ("catalog.PatchProvider", { provider: other, description: random (4) });
  const { key, token } = await ask ("auth.CreateApiKey", { key: random (16), name: "pms", roles: 1, scope: "memberships" });
  await ask ("catalog.AddMembers", { provider: other, members: [{ member: key, role: "owner" }] });
  await ask ("hook.Put", hook, token);
  await change ();
  await until (async () => deliveries > 0 && !(await ask ("work.List", { provider: other })).tasks?.length, "a delivery");

  await ask ("auth.RevokeApiKey", { key });
  const before = deliveries;
  await change ();
  const dead = async () => (await ask ("work.List", { provider: other, dead: true })).tasks ?? [];
  const first = await until (async () => (await dead ())[0], "a dead task");
  assert.match (first.error, /maker had lost the right to it/);
  await change ();
  await until (async () => (await dead ()).length === 2, "a later event to be kept too");
  assert.equal (deliveries, before);
  await ask ("hook.Put", hook);
  await ask ("work.Retry", { task: first.task, similar: true });
  await until (() => deliveries >= before + 2, "both events, once the webhook has a new maker");
});

test ("webhooks that are handed to another API key keep their secrets, and get each event once", async () => {
  const arrived = [], versions = [];
  const url = await service ((request, response) => {
    arrived.push (request.headers["webhook-id"]);
    versions.push (JSON.parse (request.body).data.version);
    response.end ();
  });
  await present.end ();
  present = await worker ("--hooks", url);
  const other = await provider (), keys = [], hooks = 3;
  for (let i = 0; i < 4; i++)
    keys.push (await ask ("auth.CreateApiKey", { key: random (16), name: "pms", roles: 8 }));
  for (let i = 0; i < hooks; i++)
    await ask ("hook.Put", { hook: beside (other), provider: other, url, kinds: ["provider"] }, keys[0].token);
  const secrets = async () => (await ask ("hook.List", { provider: other })).hooks.map (hook => hook.secret);
  const count = async dead => (await ask ("work.List", { provider: other, dead })).tasks?.length ?? 0;
  const before = await secrets ();
  let changes = 0;
  async function change (times) {
    for (let i = 0; i < times; i++, changes++)
      await ask ("catalog.PatchProvider", { provider: other, description: random (4) });
  }
  async function handOver (from) {
    const path = `/v1/keys/${keys[from].key}?hand_over_to=${keys[from + 1].key}`;
    const { links } = (await good ("DELETE", path, { token: admin })).json;
    assert.deepEqual (links.map (link => [link.kind, link.handed_over]), Array (hooks).fill (["webhook", true]));
  }

  // A worker that lags also sends the provider's creation, so count from a later event on.
  const { version } = await ask ("catalog.PatchProvider", { provider: other, description: "first" });
  await until (async () => versions.filter (one => one === version).length === hooks && await count (false) === 0,
    "the first change");
  arrived.length = 0;

  await ask ("auth.RevokeApiKey", { key: keys[0].key });
  await change (2);
  await until (async () => await count (true) === 2 * hooks, "the events of stopped webhooks to be kept");
  await handOver (0);
  for (const from of [1, 2])
    await Promise.all ([change (8), change (2).then (() => handOver (from))]);
  await until (async () => arrived.length >= changes * hooks && await count (false) === 0, "every event");
  assert.deepEqual ([arrived.length, new Set (arrived).size, await count (true)],
    [changes * hooks, changes * hooks, 0]);
  assert.deepEqual (await secrets (), before);
});
