// Guests book, pay by card and cancel while nodes, the worker and the mail server fail. Then the cluster is restored to a
// moment in between. SEED draws the order, the faults and that moment. Run by archive.bats.
import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { PRICE, agree, confirm, hotel, kept_at_stripe, options as cards, payment, reaches, submit } from "../cards/books.mjs";
import { ask, beside, random, until, worker } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { archive, maitre, next_second, restore, scratch, script, snapshot } from "./rig.mjs";

const { SEED: seed } = process.env, NODES = 3, GUESTS = 12;
let draws = 0;
const draw = limit => createHash ("sha256").update (`${seed} ${draws++}`).digest ().readUInt32BE () % limit;

/** Each step yields the state of the booking, without waiting for what the worker makes of it. */
async function* story ({ at, reservation, id, email }) {
  const holds = draw (2) === 0, state = holds ? "held" : "confirmed";
  await ask ("reserve.Create", { reservation, mode: holds ? "hold" : "book", customer: random (16), email,
    items: [{ offer: at.room, first: 1 }] });
  yield state;
  await ask ("pay.Create", { payment: id, about: reservation, way: "card" });
  yield state;
  await submit (id);
  yield state;
  await (holds ? confirm ({ reservation, id }) : reaches (id, "captured"));
  yield "confirmed";
  const ending = draw (3);
  if (ending === 0)
    await ask ("reserve.Cancel", { reservation });
  else if (ending === 1)
    await ask ("pay.Refund", { payment: id, amount_minor: PRICE / 3 });
  yield ending === 0 ? "cancelled" : "confirmed";
}

const unless = reason => error => assert.match (error.message, reason);
const state_of = ({ reservation }) =>
  ask ("reserve.Get", { reservation }).then (found => found.reservation.state, unless (/NO_RESERVATION/));

/** Retries what waits for the desk, as the manual says. Then the books must agree with Stripe. */
async function settle ({ at, id }) {
  const ours = await payment (id).catch (unless (/NO_PAYMENT/));
  if (ours?.step?.result === "refused")
    await ask ("pay.Resolve", { payment: id, step: ours.step.number });
  else if ((await ask ("work.List", { provider: at.id, dead: true })).tasks?.some (one => one.task === id))
    await ask ("work.Retry", { task: id });
  if (ours)
    await agree (id, kept_at_stripe (id));
  else
    assert.equal (kept_at_stripe (id), 0, "Stripe keeps money for a payment that is gone");
}

test (`seed ${seed}: a restore loses no earlier booking, no mail and no money`, async () => {
  let busy = false, running;
  const { url, mails } = await mailServer ({ refuse: line => busy && /^RCPT/.test (line) ? "450 4.2.0 later" : undefined });
  const start_worker = async () => { running = await worker (...cards, "--mail", url, "--mail-from", "town@example.com"); };
  const faults = [
    () => running.end ("SIGKILL").then (start_worker),
    (node = String (1 + draw (NODES))) => script ("kill", node).then (() => script ("start", node)),
    () => { busy = true; },
  ];
  const hotels = [await hotel (), await hotel ()];
  const guests = Array.from ({ length: GUESTS }, (_, n) => {
    const at = hotels[n % 2], guest = { at, reservation: beside (at.id), id: beside (at.id), email: `guest${n}@example.com` };
    return { ...guest, steps: story (guest) };
  });
  /** The worker dies right after the last step. */
  const play = async steps => {
    await start_worker ();
    for (let step = 0; step < steps; step++) {
      const guest = guests[draw (GUESTS)];
      busy = false;
      await faults[draw (12)]?.();
      guest.state = (await guest.steps.next ()).value ?? guest.state;
    }
    await running.end ("SIGKILL");
    return next_second ();
  };
  const point = await play (10 + draw (30)), states = guests.map (guest => guest.state);
  await play (20 + draw (30));
  await snapshot ("rewind", archive, "--until", point, "--to", `${scratch}/rewound-${seed}`);
  await restore (`${scratch}/rewound-${seed}`, NODES);
  assert.deepEqual (await Promise.all (guests.map (state_of)), states);

  busy = false;
  await start_worker ();
  for (const [n, { reservation }] of guests.entries ())
    if (states[n] === "held")
      await ask (draw (2) === 0 ? "reserve.Confirm" : "reserve.Release", { reservation });
  for (const [n, guest] of guests.entries ()) {
    let difference;
    await until (() => settle (guest).then (() => true, error => { difference = error; }), "the books to agree").catch (async () =>
      assert.fail (`guest ${n}, ${states[n]}: ${difference} ${JSON.stringify (await payment (guest.id).catch (String))}`));
    if (await state_of (guest) === "confirmed")
      await until (() => mails.some (one => one.to === guest.email), `a mail to guest ${n}`);
  }
  await running.end ();
  await maitre ("cluster", "reconcile");
});
