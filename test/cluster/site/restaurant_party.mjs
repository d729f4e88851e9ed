// A seated party orders and pays.
import assert from "node:assert/strict";
import { api, checkPage, day, phone, task, visit } from "./browser.mjs";
import { offer } from "./desk_hotel.mjs";
import { bookTable, closed, fill, member, order, ordersOf, press, restaurant, see, smallMenu, tables, zone } from "./restaurant.mjs";

const stored = ({ id }) => api ("GET", `/v1/reservations/${id}`);
const follow = (page, name) => page.getByRole ("link", { name, exact: true }).click ();
const tick = (page, name) => page.getByRole ("checkbox", { name }).first ().check ();
const accepted = (house, party, dishes) => order (house, "Ann Daly", dishes, { party: party.id, table: "11", steps: ["accept"] });

async function dining (settings) {
  const house = await restaurant (settings), user = await member (house, "staff"), menu = await smallMenu (house);
  await tables (house, 4, ["11"]);
  const party = await api ("POST", "/v1/reservations/walk-in", { provider: house.id, people: 2, contact: { name: "Ann Daly" } });
  return { house, party, ...menu, page: await visit (`${house.staff}/tables`, { user, viewport: phone }) };
}

task ("S4: a party orders twice, each diner pays for their own dishes, and the last payment frees the table", async () => {
  const { house, party, page } = await dining ();
  await see (page, "Seated");
  await checkPage (page, "party-tables");
  await follow (page, "Order of Ann Daly");
  for (const [dishes, total] of [[["Minestrone", "Minestrone"], "£12.00"], [["Crème brûlée"], "£5.50"]]) {
    for (const name of dishes) await press (page, `Add ${name}`);
    await press (page, /^View basket/);
    await press (page.getByRole ("dialog"), "Continue");
    await press (page, `Order for ${total}`);
    await follow (page, total === "£12.00" ? "Add dishes" : "Back to the tables");
  }
  assert.deepEqual ((await ordersOf (house)).map (one => [one.party, one.table, one.state]), Array (2).fill ([party.id, "11", "accepted"]));
  await press (page, "Finish Ann Daly");
  await see (page, "Ann Daly still owes £17.50");
  await press (page, "Go back");
  await follow (page, "Order of Ann Daly");
  await see (page, "£17.50");
  await checkPage (page, "party");
  await press (page, "Take payment");
  await tick (page, /Minestrone/);
  await tick (page, /Crème brûlée/);
  await fill (page, { "Tip (optional)": "1" });
  await checkPage (page, "party-pay");
  await press (page, "Record £12.50 in cash");
  await closed (page);
  await see (page, "£6.00 due");
  assert.equal ((await stored (party)).stage, "checked_in");
  await press (page, "Take payment");
  await page.getByLabel ("Card terminal").check ();
  await press (page, "Record £6.00 by terminal");
  await see (page, "Ann Daly has paid, and the table is free.");
  assert.equal ((await stored (party)).stage, "completed");
  assert.deepEqual ((await ordersOf (house)).map (one => one.due_minor), [0, 0]);
});

for (const [deposit, rest] of [[500, "£1.50"], [1000]])
  task (`S4: a deposit that is ${rest ? "less" : "more"} than the meal is deducted from two orders`, async () => {
    const house = await restaurant (), { soup, dessert } = await smallMenu (house);
    const table = await tables (house, 4, ["11"],
      { party_price: { least_people: 2, person_minor: deposit }, terms: { deposit: { kind: "percent", value: 100 } } });
    const party = await bookTable (table, "Ann Daly", 2, "18:00", "19:30");
    await api ("POST", "/v1/payments", { about: party.id, way: "desk" });
    await api ("POST", `/v1/reservations/${party.id}/check-in`, {});
    for (const dish of [soup, dessert]) await accepted (house, party, [dish]);
    const page = await visit (`${house.staff}/tables/${party.id}`, { user: await member (house, "staff") });
    await see (page, `The deposit of £${deposit / 50}.00 is deducted first.`);
    await press (page, "Take payment");
    if (rest) await press (page, `Record ${rest} in cash`);
    else {
      await see (page, "The deposit pays the whole meal, and £8.50 goes back to the guest.");
      await press (page, "Settle the bill");
    }
    if (!rest) await see (page, "Hand £8.50 back to the guest.");
    await see (page, "the table is free");
    assert.deepEqual ((await ordersOf (house)).map (one => one.due_minor), [0, 0]);
  });

task ("S4: a hotel guest's dinner goes on the room's bill", async () => {
  const { house, party, soup, page } = await dining ({ kind: "hotel" });
  const room = await offer (house.id, "Double", ["204"]);
  const stay = await api ("POST", "/v1/reservations", { mode: "book", contact: { name: "Ben Okri" },
    items: [{ offer: room, from: day (0, zone), to: day (1, zone) }] });
  await api ("POST", `/v1/reservations/${stay.id}/check-in`, {});
  await accepted (house, party, [soup]);
  await follow (page, "Order of Ann Daly");
  await press (page, "Put on a room's bill");
  await fill (page, { "Room or name": "204" });
  await see (page, "Ben Okri");
  await checkPage (page, "party-room");
  await press (page, "Put £6.00 on the bill");
  await see (page, "the table is free");
  assert.deepEqual ([(await stored (stay)).due_minor, (await stored (party)).stage], [9600, "completed"]);
  await page.goto (new URL (`/bookings/${stay.id}`, page.url ()).href);
  await page.getByText (/Other bills charged to this booking\s*£6\.00\s*Total\s*£96\.00/).last ().waitFor ();
});
