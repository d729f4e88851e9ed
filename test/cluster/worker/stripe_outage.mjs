// A key that expires or loses a permission while the worker runs.
import { createServer } from "node:http";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { ask, beside, listen, provider, until, worker } from "./rig.mjs";

for (const refusal of [401, 403]) test (`a payment that is declined with ${refusal} raises an alarm, which ends with the repair`, async () => {
  let status = 200, requests = 0;
  const port = await listen (createServer ((request, response) => {
    requests++;
    const code = request.method === "GET" ? (status === 401 ? 401 : 200) : status === 200 ? 404 : status;
    response.writeHead (code).end (JSON.stringify (code === 200 ? { object: "list", data: [] } : { error: {} }));
  }));
  const id = await provider ({ address: "1 Quay" }), [offer, reservation, payment] = [beside (id), beside (id), beside (id)];
  const alarms = async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "payments_failing");
  const key = `${process.env.BATS_TEST_TMPDIR}/stripe.key`;
  writeFileSync (key, "sk_test_expiring", { mode: 0o600 });
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 9 });
  const running = await worker ("--payments", `http://127.0.0.1:${port}`, "--payments-key", key, "--lease", "10000");
  await until (() => requests > 0, "the first read of the events");
  status = refusal;
  await ask ("reserve.Create", { reservation, mode: "book", items: [{ offer, first: 40001 }] });
  await ask ("pay.Create", { payment, about: reservation, way: "card" });
  await until (async () => (await ask ("pay.Get", { payment })).payment.state === "declined", "the decline");
  await until (alarms, "the alarm");
  status = 200;
  await until (async () => !await alarms (), "the end of the alarm");
  await running.end ();
});
