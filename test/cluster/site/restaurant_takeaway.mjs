// A takeaway's delivery zones, its limit of orders, and the money of an order.
import assert from "node:assert/strict";
import { account, api, checkPage, task, visit } from "./browser.mjs";
import { advanced, saveAll } from "./owner_helpers.mjs";
import { at, button, closed, dish, fill, member, order, ordersOf, press, restaurant, see } from "./restaurant.mjs";

const ann = { Name: "Ann Daly", "E-mail": "ann@example.com", Telephone: "030 23125000" };
const follow = (page, name) => page.getByRole ("link", { name, exact: true }).click ();

async function save (page, fields, name) {
  await fill (page.getByRole ("dialog"), fields);
  await press (page, name);
  await closed (page);
}

task ("T4: deliver by postcode prefixes with fees and minimum orders, and limit the orders for each quarter hour", async () => {
  const house = await restaurant (), soup = await dish (house, "Soup", 600, {}, { currency: "EUR" });
  const owner = await visit (`${house.staff}/settings/delivery`, { user: await member (house, "owner") });
  const zone = number => owner.getByRole ("group", { name: `Zone ${number}` });
  await owner.getByLabel ("To these postcodes").check ();
  await fill (zone (1), { "Postcodes that begin with": "10", Fee: "4.90", "Minimum order": "30" });
  await press (owner, "Add zone");
  await fill (zone (2), { "Postcodes that begin with": "101, 10", Fee: "2.50", "Minimum order": "12" });
  await press (owner, "Save");
  await see (owner, "The prefix 10 is listed twice");
  await fill (zone (2), { "Postcodes that begin with": "101, 102" });
  await saveAll (owner);
  await checkPage (owner, "settings-zones");
  await advanced (owner);
  await fill (owner, { "Most orders for each quarter hour": "1" });
  await saveAll (owner);

  const page = await visit (`${house.path}/menu`, { user: await account () });
  await press (page, "Add Soup");
  await press (page, "Delivery");
  for (const [postcode, answer] of [["20095", "does not deliver that far"], ["10999", "costs €4.90. The minimum order is €30.00, without delivery and tip."],
    ["10115", "costs €2.50. The minimum order is €12.00, without delivery and tip."]]) {
    await fill (page, { Postcode: postcode });
    await press (page, "Check postcode");
    await see (page, answer);
  }
  await follow (page, "Go to checkout");
  await fill (page, { ...ann, "Street and number": "Invalidenstraße 1" });
  await see (page.getByRole ("alert"), "The minimum order is €12.00, without delivery and tip.");
  assert.ok (await button (page, "Order for €8.50").isDisabled ());
  await press (page, "One more: Soup");
  const time = page.getByLabel ("Time", { exact: true });
  await press (page, "Change time");
  await time.selectOption ({ label: "20:00" });
  await save (page, {}, "Use this time");
  await checkPage (page, "checkout-zone");
  await order (house, "Ben Okri", [soup], { wanted_at: at ("20:10") });
  await press (page, "Order for €14.50");
  await see (page, "The kitchen is fully booked for that time.");
  await press (page, "Change time");
  await time.selectOption ({ label: "20:15" });
  assert.doesNotMatch (await time.innerText (), /20:00/);
  await save (page, {}, "Use this time");
  await press (page, "Order for €14.50");
  await see (page, "Invalidenstraße 1, 10115");
  await owner.goto (house.staff + new URL (page.url ()).pathname);
  await press (owner, "Edit guest");
  await checkPage (owner, "order-edit-guest");
  await save (owner, { "Street and number": "Invalidenstraße 11" }, "Save");
  await see (page, "Invalidenstraße 11, 10115");
});

task ("T5: a tip and a promotion code, other VAT for eating in, and the refund of one dish at its own rate", async () => {
  const house = await restaurant (), user = await account ();
  const soup = await dish (house, "Soup", 600, {}, { tax_rate: 700 });
  await dish (house, "Wine", 500, {}, { tax_rate: 1900 });
  const owner = await visit (`${house.staff}/settings/menu`, { user: await member (house, "owner") });
  await press (owner, "Edit Soup");
  await advanced (owner);
  await save (owner, { "VAT for eating in, in %": "19" }, "Save dish");
  await advanced (owner);
  await follow (owner, "Promotion codes");
  await press (owner, "New code");
  await owner.getByLabel ("Also for food orders").check ();
  await save (owner, { Code: "LUNCH", "Percent off": "10" }, "Save code");

  const page = await visit (`${house.path}/menu`, { user });
  for (const name of ["Add Soup", "Add Wine", "One more: Wine"]) await button (page, name).first ().click ();
  await follow (page, "Go to checkout");
  await page.getByText ("I have a promotion code").click ();
  await fill (page, { ...ann, "Tip (optional)": "2", "Promotion code": "dinner" });
  await press (page, "Apply");
  await see (page, "This promotion code is not valid.");
  await fill (page, { "Promotion code": "lunch" });
  await press (page, "Apply");
  await see (page, "-£1.60");
  await checkPage (page, "checkout-tip");
  await press (page, "Order for £16.40");
  await page.waitForURL (/\/orders\//);
  const [{ id }] = await ordersOf (house);
  await api ("POST", `/v1/orders/${id}/accept`, {});
  await api ("POST", "/v1/payments", { about: id, way: "desk" });

  await owner.goto (`${house.staff}/kitchen`);
  await see (owner, "with £2.00 tip");
  await follow (owner, "#1 Ann Daly");
  await press (owner, "Refund a dish");
  await owner.getByLabel ("Dish", { exact: true }).selectOption ("Wine");
  await checkPage (owner, "refund-dish");
  await save (owner, {}, "Refund 1 × Wine");
  await press (owner, "Mark as handed back");
  await press (owner, "Yes, £4.50 is handed back");
  await see (owner, "£4.50 refunded");
  await checkPage (owner, "order-refunded");
  const [credit, receipt] = (await api ("GET", `/v1/receipts/${id}`)).receipts;
  const linesOf = ({ lines }) => lines.map (line => [line.quantity, line.name, line.amount_minor, line.tax_rate]);
  assert.deepEqual (linesOf (receipt), [[1, "Soup", 540, 700], [2, "Wine", 900, 1900], [1, "Tip", 200, 0]]);
  assert.deepEqual (linesOf (credit), [[1, "Wine", 450, 1900]]);
  const german = await visit (`/orders/${id}`, { user, locale: "de-DE" });
  for (const text of ["Rabatt", "Trinkgeld", "Gestrichene Gerichte", "11,90"]) await see (german, text);

  const { payments: [paid] } = await api ("GET", `/v1/bills/${id}`);
  await api ("POST", `/v1/payments/${paid.id}/refund`, { amount_minor: 123 });
  await see (german, "1,23"); // without a reload, although the order itself has not changed

  const seated = await order (house, "Ben Okri", [soup], { table: "5" });
  assert.equal ((await api ("GET", `/v1/orders/${seated.id}`)).lines[0].tax_rate, 1900);

  const left = await order (house, "Cy Young", [soup, soup]);
  for (const event of ["accept", "prepare", "ready"]) await api ("POST", `/v1/orders/${left.id}/${event}`, {});
  await owner.goto (`${house.staff}/orders/${left.id}`);
  await press (owner, "Strike a dish");
  await save (owner, {}, "Strike 1 × Soup");
  await see (owner, "Taken off: 1");
  assert.equal ((await api ("GET", `/v1/orders/${left.id}`)).due_minor, 600);
  await press (owner, "Write off #3");
  await press (owner, "Not collected");
  await save (owner, {}, "Write off");
  assert.equal ((await api ("GET", `/v1/orders/${left.id}`)).state, "cancelled");
}, { sample: true });
