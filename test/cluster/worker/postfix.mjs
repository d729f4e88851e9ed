// The worker and the Postfix that postfix.sh has started on port 25 of this network namespace.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync, spawnSync } from "node:child_process";
import { test } from "node:test";
import { ask, beside, provider, random, until, worker } from "./rig.mjs";

const options = ["--mail", "smtp://localhost", "--mail-from", "Town <town@example.com>"];
const check = (/** @type {string[]} */ ...more) => spawnSync (`${process.env.BIN}/maitre-worker`, ["--check", ...options, ...more]);

test ("--check passes, and fails when the self-signed certificate must be verified", () => {
  assert.equal (check ().status, 0);
  assert.match (check ("--mail-tls", "verify").stdout.toString (), /certificate is not trusted/);
});

test ("a confirmation is queued, and an unknown local user makes a dead task", async () => {
  await worker (...options);
  const id = await provider ({ name: "Gästehaus Süd" }), offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "EUR", bucket_kind: "night",
    first_bucket: 30000, last_bucket: 30100, capacity: 9 });
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  for (const email of ["ann@example.com", "no.such.user@mail.example.test"])
    await ask ("reserve.Create", { reservation: beside (id), mode: "book", customer: random (16), email, items: [{ offer, first: 30001 }] });
  const queued = await until (() => execFileSync ("postqueue", ["-j"]).toString ().split ("\n").find (line => line.includes ("deferred")), "a queued mail");
  const text = execFileSync ("postcat", ["-bhq", JSON.parse (queued).queue_id]).toString ();
  assert.match (text, /with ESMTPS id[^]*^To: ann@example\.com$[^]*booking\.ics/m);
  const dead = await until (async () => (await ask ("work.List", { provider: id, dead: true })).tasks?.[0], "a dead task");
  assert.match (dead.error, /550 5\.1\.1/);
});
