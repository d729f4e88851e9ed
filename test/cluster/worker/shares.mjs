// What one business or one outside service does to the worker's queues, and what the others notice of it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { begin, hotel, options as cards, reaches } from "../cards/books.mjs";
import { admin, good } from "../gateway/door.mjs";
import { ask, beside, random, service, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const api = async (verb, path, body) => (await good (verb, `/v1/${path}`, { token: admin, body })).json;
const times = (count, action) => Promise.all (Array.from ({ length: count }, (_, i) => action (i)));
const tasks = async (id, dead = false) => (await ask ("work.List", { provider: id, dead })).tasks ?? [];
const severity = async () => (await ask ("cluster.Status", {})).problems.find (one => one.kind === "tasks_waiting")?.severity;

const hanging = [], arrived = [];
let hangs = true, given_up = 0;
const slow = await service ((_, response) => {
  hanging.push (response.on ("close", () => given_up++));
  if (!hangs)
    response.end ();
});
const quick = await service (({ url }, response) => {
  arrived.push (url);
  response.writeHead (url === "/down" ? 503 : 204).end ();
});
const { url, mails } = await mailServer ();
const options = ["--hooks", slow, "--hooks", quick, "--calendars", slow, "--calendars", quick, "--mail", url,
  "--mail-from", "town@example.com", "--retry", "600000", "--lease", "10000", ...cards, "--round", "3600"];
let running = await worker (...options);

const room = async id => (await api ("POST", "offers", { provider: id, kind: "room", name: "Room", price_minor: 9000,
  currency: "GBP", bucket_kind: "night", from: "2020-01-01", to: "2200-01-01", capacity: 50 })).id;

/** Businesses of one group are in one shard. */
async function business (group, hooks, address) {
  const { id } = await api ("POST", "providers", { kind: "hotel", name: "Inn", group }), offer = await room (id);
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  await times (hooks, () => api ("POST", "hooks", { provider: id, url: address }));
  return { id, offer };
}

test ("hanging webhooks and feeds leave threads to the others", async () => {
  const stuck = await business (random (4), 8, slow), other = await business (random (4), 1, `${quick}/first`);
  await times (5, () => room (stuck.id));
  await times (20, i => api ("POST", "calendars", { provider: stuck.id, offer: stuck.offer, name: `Portal ${i}`, url: `${slow}/${i}` }));
  await until (() => hanging.length >= 9, "requests that hang");
  await api ("POST", "calendars", { provider: other.id, offer: await room (other.id), name: "Portal", url: `${quick}/feed` });
  await until (() => arrived.includes ("/first") && arrived.includes ("/feed"), "the other's webhook and feed");
  assert.equal (given_up, 0);
  hangs = false;
  hanging.forEach (response => response.end ());
  await until (async () => (await tasks (stuck.id)).length === 0, "the webhooks that waited");
});

test ("a shard that is blocked is an error in the status, and still opens card pages", async () => {
  await running.end ();
  const at = await hotel (), about = beside (at.id), pages = await times (36, () => times (100, () => beside (at.id)));
  const save = async more => ask ("work.Save", { about: at.id, version: (await ask ("work.Open", { about: at.id })).version, ...more });
  for (const [page, ids] of pages.entries ()) // as after a long outage of the operator's services
    await save ({ tasks: ids.map (task => ({ task, kind: page < 3 ? "postcode" : "mail", provider: at.id, about,
      attempts: 20, due_ms: Date.now () + 3600000 })) });
  await assert.rejects (ask ("address.Validate", { provider: at.id, postcode: "SW1A 1AA" }), /TOO_MANY_TASKS/);
  running = await worker (...options);
  await until (async () => await severity () === "error", "an error in the status");
  for (let i = 0; i < 3; i++) // the round at a worker's start may find the first ones
    await reaches ((await begin (at)).id, "action_required");
  assert.deepEqual (await tasks (at.id, true), []);
  await running.end ();
  for (const done of pages)
    await save ({ done });
  await until (async () => !await severity (), "the error to end");
  running = await worker (...options);
});

test ("dead webhooks overflow at the cost of their own businesses", async () => {
  const group = random (4), down = await times (2, () => business (group, 8, `${quick}/down`));
  const other = await business (group, 1, `${quick}/second`);
  for (let i = 0; i < 24; i++)
    await times (20, j => api ("PATCH", `offers/${down[j % 2].offer}`, { price_minor: 1 + 20 * i + j }));
  await ask ("reserve.Create", { reservation: beside (other.id), mode: "book", items: [{ offer: other.offer, first: 40000 }],
    contact: { email: "neighbour@example.com" } });
  await until (() => mails.some (one => one.to === "neighbour@example.com") && arrived.includes ("/second"), "the neighbour's mail and webhook");
  assert.deepEqual (await tasks (other.id, true), []);
  for (const { id } of down) {
    const [dead] = await tasks (id, true);
    assert.match (dead.error, /too many tasks of this provider/);
    await assert.rejects (ask ("work.Retry", { task: dead.task, similar: true }), /TOO_MANY_TASKS/);
  }
  await until (async () => await severity () === "warning", "a warning in the status");
});
