// A restore to a moment at which card payments and mails were in flight. Run by archive.bats.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PRICE, agree, begin, confirm, hotel, kept_at_stripe, options as cards, paid, reaches, refunded, stripe, stuck, submit }
  from "../cards/books.mjs";
import { ask, beside, random, until, worker } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { archive, maitre, next_second, restore, scratch, script, snapshot } from "./rig.mjs";

async function book (at, name = "guest") {
  const reservation = beside (at.id);
  await ask ("reserve.Create", { reservation, mode: "book", customer: random (16), email: `${name}@example.com`,
    items: [{ offer: at.room, first: 1 }] });
  return reservation;
}

async function pay (about, payment = beside (about), token = undefined) {
  await ask ("pay.Create", { payment, about, way: "card" }, token);
  return payment;
}

const abandoned = async at => (await ask ("work.List", { provider: at.id, dead: true })).tasks ?? [];
const retry = async payment => ask ("pay.Resolve", { payment, step: (await stuck (payment)).step.number });

/** The owner enters one lost payment on a booking, and refunds another. */
async function settle_on_site (at, entered, reservation, returned) {
  await script ("up", "--gateway");
  process.env.MAITRE_URL = /MAITRE_URL=['"]?([^\s'";]+)/.exec (await script ("env"))[1];
  const { account, api, checkPage, visit } = await import ("../site/browser.mjs"); // it reads the new cluster's token
  const { enter, press, section, see } = await import ("../site/owner_helpers.mjs");
  const user = await account ();
  await ask ("catalog.PatchProvider", { provider: at.id, owner: user.id });
  const page = await visit (`/staff/${at.id}/settings/payments`, { user });
  const row = ({ intent }) => section (page, "Lost card payments").locator (".notice", { hasText: intent });
  await row (entered).waitFor ();
  await checkPage (page, "lost-payments");
  await press (row (entered), "Enter on a booking");
  await enter (page, { "Booking reference": "nobody" });
  await press (page, "Enter the payment");
  await see (page, "No booking has this reference.");
  await checkPage (page, "lost-payment-enter");
  await enter (page, { "Booking reference": (await api ("GET", `/v1/reservations/${reservation}`)).reference });
  await press (page, "Enter the payment");
  await row (entered).waitFor ({ state: "detached" });
  const problems = await visit ("/admin/problems", { user: await account ("operator") });
  const task = problems.getByRole ("row", { name: returned.intent });
  await task.waitFor ();
  await checkPage (problems, "lost-payments-admin");
  await press (task, "Refund");
  await press (problems, "Refund it");
  await task.waitFor ({ state: "detached" });
}

test ("every mail arrives, and the books agree with Stripe once the desk has settled the differences", async () => {
  let busy = true;
  const { url, mails } = await mailServer ({ refuse: line => busy && /^RCPT/.test (line) ? "450 4.2.0 later" : undefined });
  const options = [...cards, "--mail", url, "--mail-from", "town@example.com"];
  const mailed = (name, text) => until (() => mails.some (one => one.to === `${name}@example.com` && one.text.includes (text)), name);
  const seaview = await hotel (), rival = await hotel (), direct = await hotel (), account = stripe.connect ("acct_direct");
  await ask ("pay.SetCardAccount", { provider: direct.id, account: account.id });
  let running = await worker (...options);
  await paid (direct);
  const on_page = await begin (seaview), released = await begin (seaview), partly = await begin (seaview);
  await reaches (on_page.id, "action_required");
  await reaches (released.id, "action_required");
  await submit (partly.id);
  const { reference } = await reaches (partly.id, "authorized");
  const unpaid = await book (seaview, "deferred");
  await until (async () => (await ask ("work.List", {})).tasks?.some (one => one.kind === "mail" && one.attempts), "a deferred mail");
  await running.end ("SIGKILL");
  const unopened = await pay (await book (seaview, "unread"));
  const point = await next_second ();

  // The restore loses all of this.
  running = await worker (...options);
  const late = await pay (unpaid), authorised = await begin (seaview), still_open = await begin (seaview);
  for (const id of [on_page.id, released.id, unopened, late, authorised.id])
    await submit (id);
  await Promise.all ([confirm (on_page), confirm (released), reaches (late, "captured"), reaches (unopened, "captured")]);
  stripe.own.capture (reference, { amount_to_capture: 6000 });
  const [rebooked, unwanted, cancelled, connected] = await Promise.all ([seaview, seaview, seaview, direct].map (at => paid (at)));
  await ask ("reserve.Cancel", { reservation: cancelled.reservation });
  await refunded (cancelled.id, PRICE);
  const { action_url } = await reaches (still_open.id, "action_required");
  await running.end ("SIGKILL");
  await next_second ();
  await snapshot ("rewind", archive, "--until", point, "--to", `${scratch}/rewound`);
  await restore (`${scratch}/rewound`);

  busy = false;
  await ask ("reserve.Release", { reservation: released.reservation });
  await fetch (action_url, { method: "POST", body: new URLSearchParams ({ number: "4242424242424242" }), redirect: "manual" });
  running = await worker (...options);
  await mailed ("deferred", "Double");
  await mailed ("unread", "Double");

  // These need nobody.
  await confirm (on_page);
  await until (async () => (await ask ("pay.Bill", { about: unpaid })).bill.paid_minor === PRICE, "the payment to be entered");
  for (const id of [on_page.id, unopened, late]) {
    await reaches (id, "captured");
    await agree (id, PRICE);
  }
  await mailed ("deferred", String ((await reaches (late, "captured")).steps.at (-1).receipt));

  // Stripe has captured what the restored bookings do not ask for.
  assert.match ((await stuck (released.id)).step.problem, /GBP 90.00 was captured at Stripe/);
  await retry (released.id);
  await refunded (released.id, PRICE);
  await agree (released.id, 0);
  await ask ("reserve.Confirm", { reservation: partly.reservation });
  await retry (partly.id);
  await reaches (partly.id, "captured");
  await agree (partly.id, 6000);
  assert.equal ((await ask ("pay.Bill", { about: partly.reservation })).bill.due_minor, PRICE - 6000);

  // The bookings of these are gone.
  const lost = [rebooked, unwanted, authorised, still_open].map (one => one.id).sort ();
  await until (async () => (await abandoned (seaview)).length >= lost.length && (await abandoned (direct)).length, "lost payments");
  assert.deepEqual ((await abandoned (seaview)).map (one => one.task).sort (), lost);
  assert.match ((await abandoned (direct))[0].error, new RegExp (`GBP 90.00 .*${connected.intent}`));
  assert.equal ((await ask ("work.Retry", { task: authorised.id, similar: true })).count, 1);
  const { token: guest } = JSON.parse (await maitre ("auth", "api-key", "create", "guest", "customer", "--json"));
  const own = beside (seaview.id);
  await ask ("reserve.Create", { reservation: own, mode: "book", items: [{ offer: seaview.room, first: 1 }] }, guest);
  await assert.rejects (pay (own, rebooked.id, guest), /EXISTS/);
  await assert.rejects (pay (await book (rival), rebooked.id), /WRONG_/);
  await settle_on_site (seaview, rebooked, own, unwanted);
  await maitre ("pay", "create", await book (seaview), "card", "--payment", still_open.id);
  for (const { id } of [rebooked, still_open]) {
    await reaches (id, "captured");
    await agree (id, PRICE);
  }
  await assert.rejects (ask ("work.Retry", { task: rebooked.id }), /NO_TASK/);
  await maitre ("work", "retry", connected.id);
  await until (async () => !(await ask ("work.List", {})).tasks?.some (one => one.kind === "payment"), "the refunds");
  for (const { id } of [unwanted, authorised, cancelled])
    assert.equal (kept_at_stripe (id), 0);
  assert.equal (kept_at_stripe (connected.id, account), 0);
  assert.deepEqual (await abandoned (seaview), []);

  stripe.own.settle_refund (stripe.own.all ("refund").find (one => one.payment_intent === unwanted.intent).id, "failed");
  await until (async () => (await abandoned (seaview))[0]?.task === unwanted.id, "a failed refund to be listed again");
  await running.end ();
  await maitre ("cluster", "reconcile");
});
