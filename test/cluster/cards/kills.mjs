// kill -9 of the worker at every kind of request of every step, before Stripe has executed it and after. When the request
// has changed something at Stripe, the node is killed as well.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { ask, worker } from "../worker/rig.mjs";
import { PRICE, agree, begin, confirm, hotel, options, reaches, refunded, stripe, stuck, submit } from "./books.mjs";

const { ROOT, CLUSTER, BIN } = process.env;
const cluster = (...words) => promisify (execFile) (`${ROOT}/scripts/cluster`, [...words, "--dir", CLUSTER, "--bin", BIN]);
const start = () => worker (...options, "--lease", "500");

const seaview = await hotel (), killed = new Set ();
let running = await start (), restarted = Promise.resolve (), stage, changed = false;

async function kill_once (call, moment) {
  const point = `${stage}: ${moment} ${call.operation}${changed ? ", after the change" : ""}`;
  const executed = moment === "after" && call.key !== undefined;
  changed ||= executed;
  if (!stage || killed.has (point))
    return undefined;
  killed.add (point);
  await (restarted = restarted.then (async () => {
    await running.end ("SIGKILL");
    if (executed) {
      await cluster ("kill", "1");
      await cluster ("start", "1");
    }
    running = await start ();
  }));
  return "drop";
}
stripe.before = call => kill_once (call, "before");
stripe.after = call => kill_once (call, "after");

function enter (name) {
  stage = name;
  changed = false;
}

test ("both sets of books agree after each step", async () => {
  enter ("authorise");
  const begun = await begin (seaview), { id } = begun;
  await submit (id);
  await reaches (id, "authorized");
  enter ("capture");
  const { intent } = await confirm (begun);
  await agree (id, PRICE);
  enter ("refund");
  await ask ("pay.Refund", { payment: id, amount_minor: 1000 });
  await refunded (id, 1000);
  await agree (id, PRICE - 1000);
  enter ("failed refund");
  stripe.own.settle_refund (stripe.own.all ("refund")[0].id, "failed");
  await stuck (id);
  await agree (id, PRICE);
  enter ("dashboard refund and dispute");
  stripe.own.refund ({ payment_intent: intent, amount: 1000 });
  stripe.own.withdraw (stripe.own.inquire (intent, 5000).id);
  await refunded (id, 6000);
  await agree (id, PRICE - 6000);

  for (const name of ["expire", "cancel"]) {
    enter (undefined);
    const left = await begin (seaview);
    await (name === "expire" ? reaches (left.id, "action_required") : submit (left.id).then (() => reaches (left.id, "authorized")));
    enter (name);
    await ask ("reserve.Release", { reservation: left.reservation });
    await reaches (left.id, "voided");
    await agree (left.id, 0);
  }
  enter (undefined);
  await restarted;
  assert.deepEqual (stripe.own.all ("checkout.session").map (one => one.status), ["complete", "expired", "complete"]);
  for (const ending of ["sessions", "capture", "refunds", "expire", "cancel"])
    assert.equal ([...killed].filter (point => / POST /.test (point) && point.endsWith (ending)).length, 2, ending);
  console.log (`killed at ${killed.size} points`);
});
