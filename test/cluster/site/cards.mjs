// A card payment from the guest's page to the desk's refund, compared with the simulator's books. It needs --demo-cards.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { API_VERSION } from "../../../router/worker/simulator/objects.mjs";
import { account, api, checkPage, patience, task, url, visit } from "./browser.mjs";
import { bookingId, business, checkOut, offer, press, see } from "./guest_town.mjs";

// Under this name the site is another site than the payment page, as it is with Stripe, and not the worker's --site.
const baseURL = url.replace ("127.0.0.1", "localhost");
const appears = (page, text) => page.getByText (text).first ().waitFor ({ timeout: 3 * patience });

async function readStripe (page, origin, path) {
  const key = readFileSync (`${process.env.CLUSTER}/demo-cards.key`, "utf8").trim ();
  const headers = { authorization: `Bearer ${key}`, "stripe-version": API_VERSION };
  return (await page.request.get (`${origin}/v1/${path}`, { headers })).json ();
}

/** Books with a deposit, and opens the payment page. */
async function begin (hotel, user) {
  await offer (hotel, "Double", { terms: { deposit: { kind: "percent", value: 30 } } });
  const page = await checkOut (hotel, "Double", { baseURL, user });
  await press (page, "Reserve for £200.00 and go to payment");
  await see (page, "Pay £60.00 by card");
  const id = bookingId (page);
  await press (page, "Pay £60.00 by card");
  await see (page, "This is not Stripe, and no money moves.");
  return { page, id };
}

async function pay (page, number) {
  await page.getByLabel ("Card number").fill (number);
  await press (page, "Pay GBP 60.00");
}

task ("G5, H7: a guest pays a deposit by card, the desk refunds a part, and both books and the VAT agree", async () => {
  const hotel = await business ("hotel", "Seaview"), clerk = await account ();
  await api ("POST", `/v1/providers/${hotel.id}/members`, { members: [{ login: clerk.login, role: "staff" }] });
  const { page, id } = await begin (hotel), { origin, pathname } = new URL (page.url ());
  await checkPage (page, "card-page");
  await pay (page, "4000 0000 0000 0002");
  await see (page.getByRole ("alert"), "Your card was declined.");
  await pay (page, "4242 4242 4242 4242");
  await appears (page, "Your booking is confirmed");

  const desk = await visit (`/staff/${hotel.id}/bookings/${id}`, { user: clerk });
  await press (desk, "Refund");
  await desk.getByLabel ("Amount to refund").fill ("10.01");
  await press (desk, "Refund £10.01");
  await appears (desk, "£10.01 refunded");

  const session = await readStripe (page, origin, `checkout/sessions/${pathname.split ("/").at (-1)}?expand[]=payment_intent.latest_charge`);
  assert.equal (session.success_url, `${baseURL}/bookings/${id}`, "Stripe does not get the guest's key");
  const { amount_captured, amount_refunded } = session.payment_intent.latest_charge;
  assert.deepEqual ([amount_captured, amount_refunded], [6000, 1001]);
  const { receipts } = await api ("GET", `/v1/receipts/${id}`);
  assert.deepEqual (receipts.map (one => [one.refund, one.amount_minor, one.taxes[0].tax_minor]), [[true, 1001, 167], [false, 6000, 1000]]);
  assert.equal ((await api ("GET", `/v1/accounts/${hotel.id}`)).accounts[0].balance_minor, 4999);
}, { sample: true });

task ("G5, H7: a user is still logged in after the payment page, and the desk sees a dispute", async () => {
  const hotel = await business ("hotel", "Seaview"), clerk = await account ();
  await api ("POST", `/v1/providers/${hotel.id}/members`, { members: [{ login: clerk.login, role: "staff" }] });
  const { page, id } = await begin (hotel, await account ());
  await pay (page, "4000 0000 0000 0259");
  await appears (page, "Your booking is confirmed");
  const desk = await visit (`/staff/${hotel.id}/bookings/${id}`, { user: clerk });
  await appears (desk, "The cardholder disputed £60.00.");
  await checkPage (desk, "desk-dispute");
  assert.equal ((await api ("GET", `/v1/bills/${id}`)).bill.due_minor, 20000);
});
