// What the tests of card payments share: the simulator, a hotel, a guest's steps, and the comparison of the books.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { after } from "node:test";
import { Simulator } from "../../../router/worker/simulator/simulator.mjs";
import { ask, beside, provider, until } from "../worker/rig.mjs";

export const PRICE = 9000, SITE = "https://book.example.com";

export const stripe = await new Simulator ("sk_test_simulated").listen ();
after (() => stripe.close ());
const key_file = `${process.env.BATS_TEST_TMPDIR}/stripe.key`;
writeFileSync (key_file, stripe.secret);
export const options = ["--payments", stripe.url, "--payments-key", key_file, "--site", SITE, "--round", "1"];

/** A hotel with one type of room, at 20 % VAT. */
export async function hotel (offer = {}) {
  const id = await provider (), room = beside (id);
  await ask ("catalog.PutOffer", { offer: room, provider: id, kind: "room", name: "Double", price_minor: PRICE,
    currency: "GBP", tax_rate: 2000, first_bucket: 0, last_bucket: 99, capacity: 100, policy: { sell_past: true }, ...offer });
  return { id, room };
}

export const payment = async id => (await ask ("pay.Get", { payment: id })).payment;

/** Waits until the payment has that state, or passes that test. */
export async function reaches (id, wanted) {
  let now;
  const look = async () => {
    now = await payment (id);
    const reached = typeof wanted === "string" ? now.state === wanted : wanted (now);
    assert.ok (reached || !["declined", "voided"].includes (now.state), "the payment has ended");
    return reached;
  };
  await until (look, String (wanted)).catch (error => assert.fail (`${error.message}: ${JSON.stringify (now)}`));
  return now;
}

export const refunded = (id, amount) => reaches (id, now => now.refunded_minor === amount && !now.step);
export const stuck = id => reaches (id, now => now.step?.result === "refused");

/** Holds a room and begins a card payment. */
export async function begin (at, more = {}) {
  const reservation = beside (at.id), id = beside (at.id);
  await ask ("reserve.Create", { reservation, mode: "hold", items: [{ offer: at.room, first: 1 }] });
  await ask ("pay.Create", { payment: id, about: reservation, way: "card", ...more });
  return { reservation, id };
}

/** Submits the form on the payment's page. */
export async function submit (id, number = "4242 4242 4242 4242") {
  const { action_url } = await reaches (id, "action_required");
  return fetch (action_url, { method: "POST", body: new URLSearchParams ({ number }), redirect: "manual" });
}

export async function confirm ({ reservation, id }) {
  await reaches (id, "authorized");
  await ask ("reserve.Confirm", { reservation });
  return { reservation, id, intent: (await reaches (id, "captured")).reference };
}

export async function paid (at, more) {
  const begun = await begin (at, more);
  await submit (begun.id);
  return confirm (begun);
}

const sum = (list, amount) => list.reduce ((all, one) => all + amount (one), 0);

/** What the account at Stripe has kept of a payment, in Stripe's units. */
export function kept_at_stripe (id, account = stripe.own) {
  const intents = account.all ("payment_intent").filter (one => one.metadata.payment === id);
  const of = kind => account.all (kind).filter (one => intents.some (intent => intent.id === one.payment_intent));
  assert.equal (sum (intents, one => one.amount_capturable), 0, "nothing stays authorised");
  return sum (intents, one => one.amount_received) - sum (of ("refund"), one => one.status === "failed" ? 0 : one.amount) +
    sum (of ("dispute").flatMap (one => one.balance_transactions), one => one.amount);
}

/** Stripe, the payment, the ledger and the receipts all have this amount, and the receipts its VAT. */
export async function agree (id, amount, account) {
  const ours = await payment (id), { receipts } = await ask ("pay.Receipts", { about: ours.about });
  const { entries } = await ask ("pay.Statement", { owner: ours.provider, page_size: 1000 });
  const net = value => sum (receipts, one => (one.refund ? -1 : 1) * value (one));
  assert.deepEqual ({
    stripe: kept_at_stripe (id, account),
    payment: ours.captured_minor - ours.refunded_minor,
    ledger: sum (entries.filter (one => one.payment === id), one => one.amount_minor),
    receipts: net (one => one.amount_minor),
    tax: net (one => sum (one.taxes, tax => tax.tax_minor)),
  }, { stripe: amount, payment: amount, ledger: amount, receipts: amount, tax: Math.round (amount / 6) });
}
