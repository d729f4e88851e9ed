// A restaurant's owner sets up the menu, the tables and the delivery areas.
import assert from "node:assert/strict";
import { api, checkPage, task, visit } from "./browser.mjs";
import { advanced, follow, saveAll } from "./owner_helpers.mjs";
import { at, button, closed, dish, fill, member, press, reportPostcode, restaurant, see, smallMenu } from "./restaurant.mjs";

const group = (scope, name) => scope.getByRole ("group", { name, exact: true });
const menuOf = house => api ("GET", `/v1/providers/${house.id}/menu`);

async function save (page, name) {
  await press (page, name);
  await closed (page);
}

task ("O2: add a dish with allergens and options, change it, archive it and restore it", async () => {
  const house = await restaurant (), user = await member (house, "owner");
  const page = await visit (`${house.staff}/settings/menu`, { user }), dialog = page.getByRole ("dialog");
  await see (page, "Add your first dish");
  await checkPage (page, "settings-menu-empty");
  await press (page, "Add dish");
  await dialog.getByLabel ("Currency").selectOption ("GBP");
  await fill (dialog, { Name: "Margherita", Section: "Pizza", Price: "9,50", "VAT rate in %": "20", Description: "Tomato and basil" });
  await dialog.getByLabel ("gluten").check ();
  await press (page, "Add option");
  await fill (dialog, { Question: "Size", Choice: "Small" });
  await press (page, "Add choice");
  const large = group (dialog, "Choice 2");
  await fill (large, { Choice: "Large", Surcharge: "3" });
  await large.getByText ("Allergens not stated").click ();
  await large.getByLabel ("milk").check ();
  await checkPage (page, "settings-dish");
  await save (page, "Save dish");
  const [made] = (await menuOf (house)).dishes;
  assert.deepEqual ([made.price_minor, made.currency, made.section, made.allergens, made.options[0].choices],
    [950, "GBP", "Pizza", ["gluten"], [{ name: "Small" }, { name: "Large", price_minor: 300, allergens: ["milk"] }]]);

  await advanced (page);
  await press (page, "Shared ingredients");
  await fill (dialog, { Ingredient: "Dough", "Portions a day": "60" });
  await press (page, "Add ingredient");
  await see (dialog, "60 a day");
  await checkPage (page, "settings-ingredients");
  await press (page, "Close");
  await press (page, "Edit Margherita");
  await fill (dialog, { Description: "" });
  await dialog.getByLabel ("gluten").uncheck ();
  await dialog.getByLabel ("Shared ingredient").selectOption ({ label: "Dough" });
  await save (page, "Save dish");
  const [changed] = (await menuOf (house)).dishes;
  assert.deepEqual ([changed.description, changed.allergens, changed.available, changed.options], [undefined, undefined, 60, made.options]);
  assert.equal ((await api ("GET", `/v1/offers/${made.offer}`)).tax_rate, 2000);

  await see (page, "Allergens not stated");
  await press (page, "Edit Margherita");
  await save (page, "Archive dish");
  assert.deepEqual ((await menuOf (house)).dishes, []);
  await press (page, "Archive");
  await press (page, "Restore Margherita");
  await see (page, "Nothing is archived.");
  assert.equal ((await menuOf (house)).dishes.length, 1);
});

task ("O2: arrange the menu and set the order rules", async () => {
  const house = await restaurant (), user = await member (house, "owner");
  await smallMenu (house);
  for (const name of ["Bruschetta", "Olives"]) await dish (house, name, 400, { section: "Starters" });
  const page = await visit (`${house.staff}/settings/menu`, { user }), dialog = page.getByRole ("dialog");
  await press (page, "Move up: Olives");
  await button (page, /^Edit /).nth (1).getByText ("Olives").waitFor ();
  await checkPage (page, "settings-menu");
  await press (page, "Sections");
  await fill (dialog, { "Name of Starters": "Antipasti" });
  await press (dialog, "Move up: Desserts");
  await checkPage (page, "settings-sections");
  await save (page, "Save sections");
  await follow (page, "Orders and delivery");
  await page.getByLabel ("Delivery", { exact: true }).uncheck ();
  await advanced (page);
  await fill (page, { "Days that guests can order ahead": "0", "Preparation time in minutes": "25" });
  await checkPage (page, "settings-order-rules");
  await saveAll (page);
  const menu = await menuOf (house), { opening } = await api ("GET", `/v1/providers/${house.id}`);
  assert.deepEqual (menu.dishes.map (one => one.name), ["Minestrone", "Olives", "Bruschetta", "Crème brûlée", "Margherita"]);
  assert.deepEqual ([menu.sections, menu.handovers, menu.last_day], [["Antipasti", "Desserts", "Pizza"], ["collection", "table"], menu.day]);
  assert.deepEqual ([opening.ready_minutes, opening.times.length], [25, 1]);
});

task ("O2: set up tables, a combination, turn times and pacing", async () => {
  const house = await restaurant (), user = await member (house, "owner");
  const page = await visit (`${house.staff}/settings/tables`, { user }), dialog = page.getByRole ("dialog");
  await see (page, "Add your tables");
  await checkPage (page, "settings-tables-empty");
  for (const [seats, names] of [["2", "1-3, Window"], ["4", "T11-T12"]]) {
    await press (page, "Add tables");
    await fill (dialog, { "Seats at each table": seats, "Numbers or names": names });
    if (seats === "2") await checkPage (page, "settings-tables-add");
    await save (page, "Save tables");
    await button (page, `Edit Table for ${seats}`).waitFor ();
  }
  await press (page, "Table 3");
  await dialog.getByLabel ("Keep it for walk-ins").check ();
  await checkPage (page, "settings-table");
  await save (page, "Save table");
  await press (page, "Table 2");
  await press (dialog, "Remove");
  await save (page, "Remove the table");
  await press (page, "Edit Table for 2");
  await fill (dialog, { Name: "Small table" });
  await checkPage (page, "settings-table-size");
  await save (page, "Save size");
  await advanced (page);
  await fill (page, { "Tables to join": "T11 + T12" });
  await press (page, "Add combination");
  await see (page, "T11 + T12 for 5 to 8 guests");
  await press (page, "Add turn time");
  await press (page, "Add turn time");
  await fill (group (page, "Turn time 2"), { "Up to guests": "8", Minutes: "150" });
  await fill (page, { "Most guests who arrive in a quarter hour": "12" });
  await saveAll (page);
  await checkPage (page, "settings-tables");
  const { units } = await api ("GET", `/v1/providers/${house.id}/units`);
  assert.deepEqual (units.map (unit => unit.name + (unit.walk_in ? "*" : "")), ["1", "3*", "Window", "T11", "T12"]);
  const found = await api ("GET", `/v1/providers/${house.id}/tables?people=7&at=${at ("20:00")}`, undefined, "");
  assert.deepEqual ([found.minutes, found.table.mode], [150, "book"]);
  assert.equal ((await api ("GET", `/v1/providers/${house.id}`)).seating.pacing, 12);
});

task ("O2: set the delivery areas", async () => {
  const house = await restaurant (), user = await member (house, "owner");
  await smallMenu (house);
  await reportPostcode (house, "SW1A 2BB", 0);
  const page = await visit (`${house.staff}/settings/delivery`, { user });
  assert.ok (await page.getByLabel ("To any address, free of charge").isChecked ());
  await checkPage (page, "settings-delivery-empty");
  await advanced (page);
  await fill (page, { "Your postcode": "sw1a2bb" });
  await press (page, "Find the coordinates");
  await page.waitForFunction (field => field.value === "51.501", await page.getByLabel ("Latitude").elementHandle ());
  for (const [index, [km, fee]] of [["3", "2.50"], ["1.2", "0"]].entries ()) {
    await press (page, "Add area");
    await fill (group (page, `Area ${index + 1}`), { "Up to km": km, Fee: fee });
  }
  await checkPage (page, "settings-delivery");
  await saveAll (page);
  const { place, areas } = (await api ("GET", `/v1/providers/${house.id}`)).delivery;
  assert.deepEqual (place, { latitude_millionths: 51501000, longitude_millionths: -141600 });
  assert.deepEqual (areas, [{ within_m: 1200, fee_minor: 0 }, { within_m: 3000, fee_minor: 250 }]);
});
