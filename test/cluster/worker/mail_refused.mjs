// A mail service that refuses mails after their text, as hosted ones do.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ask, beside, provider, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

test ("a refused mail raises an alarm, shows at the desk, blocks no other, and goes out after the repair", async () => {
  const replies = { "ann@example.com": "550-5.1.1 No such user\r\n550 The from address does not match a verified Sender Identity.",
    "bob@example.com": "554 5.7.1 Rejected", "typo@example.com": "550 5.1.1 User unknown" }, accepted = [];
  const { url } = await mailServer ({ accept: async to => replies[to] ?? (accepted.push (to), "250 kept") });
  const id = await provider ({ address: "1 Quay" }), offer = beside (id), [ann, bob, typo] = [beside (id), beside (id), beside (id)];
  const failed = async about => (await ask ("work.FailedMails", { provider: id, about })).tasks;
  const alarms = async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "mail_failing");
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 9 });
  const running = await worker ("--mail", url, "--mail-from", "town@example.com", "--lease", "10000");
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  for (const [name, reservation] of Object.entries ({ ann, bob, typo }))
    await ask ("reserve.Create", { reservation, mode: "book", items: [{ offer, first: 40001 }], contact: { name, email: `${name}@example.com` } });
  await until (async () => (await failed (ann))[0]?.attempts >= 3 && await alarms (), "the alarm");
  assert.match ((await failed (ann))[0].error, /confirmation.*verified Sender/);

  const { number } = await ask ("invoice.Create", { about: bob });
  await ask ("invoice.Send", { provider: id, number, email: "firm@example.com" });
  await until (() => accepted.includes ("firm@example.com"), "a later mail about the same booking");
  delete replies["ann@example.com"];
  delete replies["bob@example.com"];
  await until (async () => (await failed (ann)).length + (await failed (bob)).length === 0 && !await alarms (), "the repair");
  assert.deepEqual (accepted.sort (), ["ann@example.com", "bob@example.com", "firm@example.com"]);

  await ask ("pay.Create", { payment: beside (id), about: typo, way: "desk" });
  await until (async () => (await failed (typo)).filter (one => one.dead).length === 2, "the confirmation and the receipt to fail");
  await ask ("reserve.Update", { reservation: typo, contact: { email: "right@example.com" } });
  await until (() => accepted.includes ("right@example.com"), "a mail to the corrected address");
  assert.deepEqual (await failed (typo), []);
  await running.end ();
});

test ("a server that calls every address unknown raises an alarm, however the mails are spread", async () => {
  let repaired = false, accepted = 0, refused = 0;
  const { url } = await mailServer ({ accept: async () => repaired ? (accepted++, "250 kept") : (refused++, "550 5.1.1 User unknown") });
  const start = () => worker ("--mail", url, "--mail-from", "town@example.com", "--lease", "10000");
  let running = await start ();
  for (let i = 0; i < 8; i++) {
    const id = await provider ({ address: "1 Quay" }), offer = beside (id), reservation = beside (id);
    await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
      bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 9 });
    await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
    await ask ("reserve.Create", { reservation, mode: "book", items: [{ offer, first: 40001 }], contact: { email: `g${i}@example.com` } });
  }
  await until (async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "mail_failing"), "the alarm");
  await running.end ();
  refused = 0;
  running = await start ();
  await until (() => refused >= 3, "the attempts of the next worker");
  repaired = true;
  await until (() => accepted === 3, "the mails after the first five");
  await running.end ();
});
