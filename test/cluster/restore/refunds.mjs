// The worker after a restore to a point in time: Stripe has made refunds that the restored books do not know. Run by archive.bats.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { PRICE, agree, hotel, options, paid, refunded, stripe } from "../cards/books.mjs";
import { ask, worker } from "../worker/rig.mjs";
import { archive, next_second, restore, scratch, snapshot } from "./rig.mjs";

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
