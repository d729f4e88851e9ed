// Mails and webhooks that a restore, or a worker without a mail server, could drop. Run by archive.bats.
import assert from "node:assert/strict";
import { test } from "node:test";
import { hotel } from "../cards/books.mjs";
import { ask, beside, random, service, until, worker } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { maitre, restore, scratch, snapshot } from "./rig.mjs";

test ("every booking gets its mail and its webhook", async () => {
  const { url, mails } = await mailServer (), posted = [], seaview = await hotel ();
  const receiver = await service (({ body }, response) => {
    posted.push (JSON.parse (body).data.id);
    response.end ();
  });
  const options = ["--mail", url, "--mail-from", "town@example.com", "--hooks", receiver];
  await ask ("hook.Put", { hook: beside (seaview.id), provider: seaview.id, url: receiver, kinds: ["reservation"] });
  const book = async () => {
    const reservation = beside (seaview.id);
    await ask ("reserve.Create", { reservation, mode: "book", customer: random (16), email: `${reservation}@example.com`,
      items: [{ offer: seaview.room, first: 1 }] });
    return reservation;
  };
  const announced = id => until (() => posted.includes (id) && mails.some (one => one.to.startsWith (id)), "mail and webhook");
  const refused = one => until (() => one.log.includes ("it has no --mail"), "the refusal");

  let mailless = await worker ();
  await until (async () => (await ask ("work.Open", { about: seaview.id })).cursor, "a worker that reads the feed");
  let running = await worker (...options);
  await refused (mailless);
  const first = await book ();
  await announced (first);
  await until (async () => !(await ask ("work.List", {})).tasks?.length, "the tasks to be saved as done");
  await running.end ();
  const waiting = await book ();
  await snapshot ("save", `${scratch}/backup`);
  await mailless.end ();
  posted.length = 0;

  await restore (`${scratch}/backup`);
  const early = await book ();
  mailless = await worker ();
  await refused (mailless);
  running = await worker (...options);
  await announced (waiting);
  await announced (early);
  assert.ok (!posted.includes (first));
  await running.end ();
  assert.doesNotMatch (mailless.log, /this worker works/);
  await until (() => maitre ("work", "retire").catch (() => false), "the lease to end");
  await until (() => mailless.log.includes ("this worker works"), "a cluster without mail");
});
