// The worker after a restore to a point in time: Stripe has made refunds that the restored books do not know. Run by archive.bats.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { promisify } from "node:util";
import { ask, until, worker } from "../worker/rig.mjs";
import { PRICE, agree, hotel, options, paid, refunded, stripe } from "./books.mjs";

const { BIN: bin, ROOT: root, CLUSTER: cluster, PORT: port, ARCHIVE: archive, BATS_TEST_TMPDIR: scratch } = process.env;
const run = async (program, ...words) => (await promisify (execFile) (program, words)).stdout;
const snapshot = async (...words) => JSON.parse (await run (`${bin}/maitre`, "snapshot", ...words, "--json"));
const script = (...words) => run (`${root}/scripts/cluster`, ...words, "--dir", cluster, "--bin", bin);

/** A whole second after everything so far, once the archive has it. */
async function next_second () {
  const time = new Date (Math.ceil (Date.now () / 1000) * 1000 + 1000);
  await until (async () => new Date ((await snapshot ("list", archive)).periods.at (-1).until) >= time, "the archive");
  return time.toISOString ();
}

async function restore (backup) {
  await script ("down", "--purge");
  await run (`${bin}/maitred`, "create-cluster", "--dir", cluster, "--nodes", "1", "--port", port, "--shards", "8");
  await snapshot ("restore", backup, "--config", `${cluster}/node-1.conf`);
  await script ("up", "--nodes", "1");
  process.env.MAITRE_TOKEN = readFileSync (`${cluster}/admin.token`, "utf8").trim ();
}

test ("no refund is made twice, and a later card payment is named", async () => {
  const seaview = await hotel ();
  let running = await worker (...options);
  const [kept, again, other_amount, waiting] = await Promise.all ([1, 2, 3, 4].map (() => paid (seaview)));
  await running.end ();
  await ask ("pay.Refund", { payment: waiting.id, amount_minor: 600 });
  const point = await next_second ();

  running = await worker (...options);
  for (const { reservation, id } of [kept, again, other_amount]) {
    await ask ("reserve.Cancel", { reservation });
    await refunded (id, PRICE);
  }
  await refunded (waiting.id, 600);
  const later = await paid (seaview);
  await running.end ();
  await next_second ();
  const result = await snapshot ("rewind", archive, "--until", point, "--to", `${scratch}/rewound`);
  assert.equal (result.card_payments, 1);
  assert.match (readFileSync (`${scratch}/rewound/left-out.csv`, "utf8"), new RegExp (`pay.Create,.*,${later.id},card`));
  await restore (`${scratch}/rewound`);

  // These two come before the worker has heard of Stripe's refunds.
  await ask ("reserve.Cancel", { reservation: again.reservation });
  await ask ("pay.Refund", { payment: other_amount.id, amount_minor: 1200 });
  running = await worker (...options);
  for (const { id } of [kept, again, other_amount])
    await refunded (id, PRICE);
  await refunded (waiting.id, 600);
  assert.equal ((await ask ("reserve.Get", { reservation: kept.reservation })).reservation.state, "confirmed");
  await ask ("reserve.Cancel", { reservation: kept.reservation });
  for (const { id } of [kept, again, other_amount])
    await agree (id, 0);
  await agree (waiting.id, PRICE - 600);
  assert.equal (stripe.own.all ("refund").length, 4);
  await running.end ();
});
