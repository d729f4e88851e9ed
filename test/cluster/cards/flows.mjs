// Card payments from the page to the dispute. The last test checks everything that the others sent and received.
import assert from "node:assert/strict";
import { test } from "node:test";
import { API_VERSION } from "../../../router/worker/simulator/objects.mjs";
import { ask, beside, until, worker } from "../worker/rig.mjs";
import { PRICE, SITE, agree, begin, confirm, hotel, kept_at_stripe, options, paid, payment, reaches, refunded, stripe,
  stuck, submit } from "./books.mjs";
import { published_version, type_errors } from "./types.mjs";

const calls = [];
stripe.after = async call => void calls.push (call);
const sent = operation => calls.filter (call => call.operation === operation);

/** Gives the next request for the operation a fault, or runs a function just before it. */
function next (operation, fault) {
  stripe.before = async call => {
    if (call.operation !== operation)
      return undefined;
    stripe.before = async () => undefined;
    return typeof fault === "function" ? void await fault () : fault;
  };
}

/** Waits until the worker has read the account's events from start to end. */
async function events_read (account_id) {
  const count = () => sent ("GET /v1/events").filter (call => call.account_id === account_id && !call.params.starting_after).length;
  const before = count ();
  await until (() => count () >= before + 2, "the events are read");
}

const seaview = await hotel ();
const early = await begin (seaview, { amount_minor: 2700 });
let running = await worker (...options);

test ("a guest pays a part on the page, the desk refunds some, and the books and the VAT agree", async () => {
  assert.equal ((await submit (early.id, "4000 0000 0000 0002")).status, 402);
  assert.equal ((await submit (early.id, "4111 1111 1111 1111")).status, 400);
  assert.equal ((await submit (early.id)).headers.get ("location"), `${SITE}/bookings/${early.reservation}`);
  const { intent } = await confirm (early);
  const card = stripe.own.card_of (stripe.own.get ("payment_intent", intent));
  assert.equal ((await payment (early.id)).ends_ms, card.capture_before * 1000);
  await ask ("pay.Refund", { payment: early.id, amount_minor: 1001 });
  await refunded (early.id, 1001);
  await agree (early.id, 1699);
});

test ("an abandoned payment is not polled, and its page closes with the hold", async () => {
  const { id, reservation } = await begin (seaview, { return_url: "https://hotel.example/thanks?a=1&b=2" });
  const session = stripe.own.get ("checkout.session", (await reaches (id, "action_required")).reference);
  assert.equal (session.success_url, "https://hotel.example/thanks?a=1&b=2");
  assert.deepEqual (session.managed_payments, { enabled: false });
  await events_read ();
  assert.ok (calls.filter (call => call.id === session.id).length <= 4, "at most the first visits and the rounds read it");
  await ask ("reserve.Release", { reservation });
  await reaches (id, "voided");
  assert.equal (session.status, "expired");
});

test ("a payment that is made just as its hold ends is cancelled", async () => {
  const { id, reservation } = await begin (seaview);
  const session = stripe.own.get ("checkout.session", (await reaches (id, "action_required")).reference);
  next ("POST /v1/checkout/sessions/ID/expire", () => stripe.own.pay (session, "4242424242424242"));
  await ask ("reserve.Release", { reservation });
  await reaches (id, "voided");
  assert.equal (stripe.own.get ("payment_intent", session.payment_intent).status, "canceled");
});

test ("pages and authorisations that expire at Stripe end their payments", async () => {
  const [left, authorised] = await Promise.all ([begin (seaview), begin (seaview)]);
  await submit (authorised.id);
  await Promise.all ([reaches (left.id, "action_required"), reaches (authorised.id, "authorized")]);
  stripe.own.sweep (Date.now () / 1000 + 8 * 86400);
  await Promise.all ([reaches (left.id, "declined"), reaches (authorised.id, "voided")]);
});

test ("a refund that got a 500 is never sent under another key", async () => {
  next ("POST /v1/checkout/sessions", "error");
  const begun = await begin (seaview);
  await submit (begun.id);
  next ("POST /v1/payment_intents/ID/capture", "error");
  const { id, intent } = await confirm (begun);
  const requests = () => sent ("POST /v1/refunds").filter (call => call.params.payment_intent === intent);
  const forget_keys = () => { stripe.own.state.keys = {}; };
  for (const [round, fault, decide] of [[1, "error_later", () => stripe.deferred.pop () ()], [2, "error", forget_keys]]) {
    const before = requests ().length;
    next ("POST /v1/refunds", fault);
    await ask ("pay.Refund", { payment: id, amount_minor: 1000 });
    await until (() => requests ().length >= before + 3, "the refund is repeated");
    assert.equal ((await payment (id)).step.result, undefined);
    decide ();
    await refunded (id, 1000 * round);
    assert.equal (new Set (requests ().map (call => call.key)).size, round);
  }
  await agree (id, PRICE - 2000);
});

test ("refunds that fail at once or days later go to the desk, which can try again", async () => {
  const { id } = await paid (seaview), newest = () => stripe.own.all ("refund")[0];
  next ("POST /v1/refunds", "pending");
  await ask ("pay.Refund", { payment: id, amount_minor: 600 });
  await until (() => newest ().status === "pending", "the refund is pending");
  for (const fault of ["rate_limit", "drop_answer"]) {
    stripe.own.settle_refund (newest ().id, "failed");
    const { step } = await stuck (id);
    await until (async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "payments_failing"), "the alarm");
    await agree (id, PRICE);
    next ("POST /v1/refunds", fault);
    await ask ("pay.Resolve", { payment: id, step: step.number });
    await refunded (id, 600);
  }
  await agree (id, PRICE - 600);
});

test ("dashboard refunds and disputes reach the books, also from a time when no worker ran", async () => {
  const { id, intent, reservation } = await paid (seaview);
  await running.end ();
  const refund = stripe.own.refund ({ payment_intent: intent, amount: 1500 });
  const dispute = stripe.own.inquire (intent, 6000);
  for (let i = 0; i < 30; i++) // other business pushes them off the first page, and makes that too long to read at once
    stripe.own.publish ("refund.updated", { ...refund, payment_intent: null, metadata: { note: "x".repeat (6000) } });
  running = await worker (...options);
  await refunded (id, 1500);
  await agree (id, 7500);
  stripe.own.withdraw (dispute.id);
  await refunded (id, 7500);
  await agree (id, 1500);
  assert.equal ((await ask ("pay.Bill", { about: reservation })).bill.due_minor, 6000);
  stripe.own.close_dispute (dispute.id, "won");
  stripe.own.settle_refund (refund.id, "failed");
  await reaches (id, now => now.refunded_minor === 0 && now.step?.amount_minor === 1500);
  await agree (id, PRICE);
  stripe.own.refund ({ payment_intent: intent, amount: 1500 });
  await refunded (id, 1500);
  await agree (id, 7500);
});

test ("a provider is paid into its own account, and another account's events change nothing", async () => {
  const [own, other] = await Promise.all ([hotel (), hotel ()]);
  const account = stripe.connect ("acct_Own"), other_account = stripe.connect ("acct_Other");
  await ask ("pay.SetCardAccount", { provider: own.id, account: account.id });
  await ask ("pay.SetCardAccount", { provider: other.id, account: other_account.id });
  const [{ id, intent }, theirs] = await Promise.all ([paid (own), paid (other)]);
  other_account.refund ({ payment_intent: theirs.intent, amount: 700, metadata: { payment: id, step: "3" } });
  await events_read (other_account.id);
  await agree (id, PRICE, account);
  await ask ("pay.SetCardAccount", { provider: own.id, account: "acct_Unconnected" });
  assert.match ((await reaches ((await begin (own)).id, "declined")).steps[0].problem, /no access/);
  await until (async () => (await ask ("work.List", { dead: true })).tasks.some (one => /events of .*acct_Unconnected/.test (one.error)),
    "a dead task that reports the unreadable events");
  await running.end ();
  account.refund ({ payment_intent: intent, amount: 300 });
  running = await worker (...options);
  await refunded (id, 300);
  await agree (id, PRICE - 300, account);
  assert.deepEqual ((await ask ("pay.Statement", { owner: own.id })).accounts.map (one => one.kind), ["direct"]);
  await ask ("pay.SetCardAccount", { provider: own.id, remove: true });
});

test ("a retry by the desk does not repeat a refund that went through after it was given up", async () => {
  const at = await hotel (), account = stripe.connect ("acct_Leaving");
  await ask ("pay.SetCardAccount", { provider: at.id, account: account.id });
  const { id } = await paid (at);
  next ("POST /v1/refunds", "error_later");
  await ask ("pay.Refund", { payment: id, amount_minor: 1200 });
  await until (() => stripe.deferred.length > 0, "the refund is undecided");
  stripe.connected.delete (account.id);
  const { step } = await stuck (id);
  await running.end ();
  stripe.connected.set (account.id, account);
  stripe.deferred.pop () ();
  await ask ("pay.Resolve", { payment: id, step: step.number });
  running = await worker (...options);
  await refunded (id, 1200);
  await agree (id, PRICE - 1200, account);
  assert.equal ((await ask ("pay.Bill", { about: (await payment (id)).about })).bill.given_minor, 1200);
});

test ("a retry by the desk does not repeat a dashboard refund that is not booked yet", async () => {
  const { id, intent } = await paid (seaview);
  await ask ("pay.Refund", { payment: id, amount_minor: 3000 });
  await refunded (id, 3000);
  stripe.own.settle_refund (stripe.own.all ("refund")[0].id, "failed");
  const step = (await stuck (id)).step.number;
  await running.end ();
  stripe.own.refund ({ payment_intent: intent, amount: 3000 });
  await ask ("pay.Resolve", { payment: id, step });
  running = await worker (...options);
  await reaches (id, now => now.reversals?.length === 1 && !now.step);
  await agree (id, PRICE - 3000);
});

test ("while a refund is stuck, a dashboard refund does not wait for the round", async () => {
  const { id, intent } = await paid (seaview);
  await running.end ();
  running = await worker (...options.slice (0, -1), "3600");
  try {
    next ("POST /v1/refunds", "pending");
    await ask ("pay.Refund", { payment: id, amount_minor: 3000 });
    await until (() => stripe.own.all ("refund")[0].payment_intent === intent, "the refund is pending");
    stripe.own.settle_refund (stripe.own.all ("refund")[0].id, "failed");
    await stuck (id);
    await events_read ();
    stripe.own.refund ({ payment_intent: intent, amount: 3000 });
    await refunded (id, 3000);
  } finally {
    await running.end ();
    running = await worker (...options);
  }
});

test ("of two refunds for one step, which release 0.1.0 could send, one stands for the step", async () => {
  for (const first_fails of [false, true]) {
    const { id, intent } = await paid (seaview);
    await ask ("pay.Refund", { payment: id, amount_minor: 1200 });
    await refunded (id, 1200);
    await running.end ();
    const [first] = stripe.own.all ("refund");
    stripe.own.refund ({ payment_intent: intent, amount: 1200, metadata: first.metadata });
    if (first_fails)
      stripe.own.settle_refund (first.id, "failed");
    stripe.own.refund ({ payment_intent: intent, amount: 600 }); // the newest, so it is booked last
    running = await worker (...options);
    const total = first_fails ? 1800 : 3000, { about } = await refunded (id, total);
    await agree (id, PRICE - total);
    assert.equal ((await ask ("pay.Receipts", { about })).receipts.length, first_fails ? 3 : 4);
  }
});

test ("amounts are in Stripe's units", () => Promise.all ([
  ...[["ISK", 900000], ["MGA", 90], ["JPY", 9000], ["KWD", 9000]].map (async ([currency, amount]) => {
    const { id, intent } = await paid (await hotel ({ currency }));
    assert.equal (kept_at_stripe (id), amount);
    stripe.own.refund ({ payment_intent: intent, amount: amount / 3 });
    await refunded (id, PRICE / 3);
  }),
  ...[["MGA", 9050, /whole amounts/], ["KWD", 9005, /multiples of 0\.010/], ["GBP", 29, /minimum/]].map (async ([currency, price_minor, problem]) => {
    const { id } = await begin (await hotel ({ currency, price_minor }));
    assert.match ((await reaches (id, "declined")).steps[0].problem, problem);
  }),
]));

test ("the desk takes what a guest has left unpaid on a card page, and the page closes", async () => {
  const at = await hotel (), { reservation, id } = await begin (at), { action_url } = await reaches (id, "action_required");
  await ask ("pay.Create", { payment: beside (at.id), about: reservation, way: "desk" });
  await reaches (id, "voided");
  assert.equal ((await fetch (action_url)).status, 410);
});

test ("a dashboard refund that the desk has marked as handed back is booked once", async () => {
  const { id, intent } = await paid (await hotel ());
  await ask ("pay.Refund", { payment: id, amount_minor: 3000 });
  await refunded (id, 3000);
  stripe.own.settle_refund (stripe.own.all ("refund")[0].id, "failed");
  await ask ("pay.Resolve", { payment: id, step: (await stuck (id)).step.number, by_hand: true });
  stripe.own.refund ({ payment_intent: intent, amount: 3000 });
  await reaches (id, now => now.reversals?.length === 1);
  await agree (id, PRICE - 3000);
});

test ("every request and every object fits the types of npm's stripe", async () => {
  assert.equal (await running.end (), 0);
  assert.equal (API_VERSION, published_version);
  const refused = calls.filter (call => !call.params && call.status !== 403 && call.status !== 429);
  assert.deepEqual (refused, [], "no request has a parameter that the simulator does not know");
  const planted = { operation: "POST /v1/checkout/sessions", params: { mode: "purchase" } };
  const errors = type_errors ([...calls.filter (call => call.params), planted]);
  assert.equal (errors.length, 1, errors.join ("\n"));
  assert.match (errors[0], /purchase/);
});

test ("the simulator refuses an unknown parameter, and a key that is used for another request", async () => {
  const post = async body => (await (await fetch (`${stripe.url}/v1/refunds`, { method: "POST", body, headers:
    { authorization: `Bearer ${stripe.secret}`, "stripe-version": API_VERSION, "idempotency-key": "k" } })).json ()).error;
  assert.equal ((await post ("payment_intent=pi_1&colour=red")).code, "parameter_unknown");
  assert.equal ((await post ("payment_intent=pi_1")).code, "resource_missing");
  assert.equal ((await post ("payment_intent=pi_2")).type, "idempotency_error");
});
