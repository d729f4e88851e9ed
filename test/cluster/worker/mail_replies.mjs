// The mail server's reply to the text of a mail. It takes $ACCEPT_MS to accept one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { ask, beside, provider, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

test ("a mail is sent again unless the server refuses that very message", async () => {
  const replies = { large: ["552 5.3.4 too big"], later: ["554 5.7.1 spam", "550 5.4.5 daily quota"], slow: [] };
  let delay;
  const { url, mails } = await mailServer ({ accept: async to => {
    if (to.startsWith ("slow"))
      await (delay = setTimeout (Number (process.env.ACCEPT_MS ?? 0)));
    return replies[to.split ("@")[0]]?.shift () ?? "250 2.0.0 kept";
  } });
  const id = await provider (), offer = beside (id);
  const tasks = async dead => (await ask ("work.List", { provider: id, dead })).tasks ?? [];
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 9 });
  const running = await worker ("--mail", url, "--mail-from", "town@example.com", "--lease", "10000");
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  for (const name of Object.keys (replies))
    await ask ("reserve.Create", { reservation: beside (id), mode: "book", items: [{ offer, first: 40001 }],
      contact: { email: `${name}@example.com` } });
  await until (() => delay !== undefined, "the last mail");
  await delay;
  await until (async () => (await tasks (false)).length === 0, "all tasks to end");
  assert.deepEqual (Object.keys (replies).map (name => mails.filter (one => one.to === `${name}@example.com`).length), [1, 3, 1]);
  assert.match ((await tasks (true))[0].error, /552 5\.3\.4 too big/);
  await running.end ();
});
