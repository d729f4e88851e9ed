// No worker runs for longer than events are kept. All programs read a wall clock that this test sets (preload_chaos.h).
// @ts-check
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { ask, beside, provider, random, service, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

test ("the next worker says what it missed, and makes up for the bookings that are still ahead", async () => {
  const { url, mails } = await mailServer (), today = Math.floor (Date.now () / 86400000);
  /** @type {any[]} */
  const posted = [];
  const receiver = await service (({ body }, response) => {
    posted.push (JSON.parse (body));
    response.end ();
  });
  const options = ["--mail", url, "--mail-from", "town@example.com", "--hooks", receiver];
  const id = await provider (), offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP", bucket_kind: "night",
    first_bucket: today, last_bucket: today + 99, capacity: 9 });
  await ask ("hook.Put", { hook: beside (id), provider: id, url: receiver, kinds: ["reservation"] });
  const book = async (/** @type {string} */ name, /** @type {number} */ days) => (await ask ("reserve.Create",
    { reservation: beside (id), mode: "book", customer: random (16), email: `${name}@example.com`, items: [{ offer, first: today + days }] })).reservation;
  const idle = async () => !(await ask ("work.List", {})).tasks?.length;

  const first = await worker (...options);
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  await book ("known", 50);
  const cancelled = await book ("cancelled", 50);
  await until (async () => mails.length >= 2 && posted.length >= 2 && await idle (), "the first mails");
  await first.end ();
  mails.length = posted.length = 0;

  await book ("past", 2);
  const missed = await book ("missed", 50);
  await ask ("reserve.Cancel", { reservation: cancelled });
  const { cursor } = await ask ("work.Open", { about: id }), offset = Buffer.alloc (8);
  // Log time follows the clocks once a caller confirms them, and by a week at most.
  for (const days of [4, 8]) {
    offset.writeBigInt64LE (BigInt (days * 86400) * 1000000000n);
    writeFileSync (process.env.MAITRED_CHAOS_FILE ?? "", offset, { flag: "r+" });
    await until (async () => {
      await ask ("catalog.PatchProvider", { provider: id }).catch (() => {});
      return (await ask ("catalog.Get", { id })).provider.updated_ms >= (today + days) * 86400000;
    }, "log time to follow");
  }
  await until (() => ask ("events.Read", { about: id, all: true, cursor }).then (() => false, error => /COMPACTED/.test (error.message)), "events to be dropped");
  const recent = await book ("recent", 50);

  const next = await worker (...options);
  await until (async () => new Set (mails.map (one => one.id)).size >= 3 && posted.length >= 3 && await idle (), "the mails that matter");
  assert.deepEqual ([...new Set (mails.map (one => `${one.to} ${one.subject}`))].sort (), ["cancelled@example.com Seaview: your booking was cancelled",
    "missed@example.com Seaview: your booking", "recent@example.com Seaview: your booking"]);
  assert.deepEqual (new Map (posted.map (one => [one.data.id, [one.type, one.seq === 0]])), new Map ([[missed, ["reservation.confirmed", true]],
    [cancelled, ["reservation.cancelled", true]], [recent, ["reservation.confirmed", false]]]));
  const says = /no worker read \d+ events from [-\d :]+ to [-\d :]+ UTC\. Changes to upcoming bookings were made up for \(2\)/;
  assert.match (next.log, says);
  assert.match ((await ask ("work.List", { dead: true })).tasks[0].error, says);
});
