// What a visitor is shown: times for a table, short terms, the owner's preview, and nothing of the visitor before.
import assert from "node:assert/strict";
import { account, api, checkPage, day, settled, task, unique } from "./browser.mjs";
import { business, card, checkOut, datesOf, fillContact, follow, offer, press, see, seeHeading, select, visitByPhone } from "./guest_town.mjs";
import { at, dish, restaurant, tables, zone } from "./restaurant.mjs";
import { CONFIRMED, venue } from "./venue.mjs";

task ("N8: a search for a table shows times to tap, also where the wanted time is taken", async () => {
  const word = unique ("Trattoria"), [free, full] = await Promise.all (["Uno", "Due"].map (name => restaurant ({ name: `${word} ${name}` })));
  for (const people of [2, 4]) await tables (free, people, [`T${people}`]);
  const only = await tables (full, 2, ["1"]);
  await api ("POST", "/v1/reservations", { mode: "book", items: [{ offer: only.id, from: at ("18:00", 2), to: at ("19:30", 2), people: 2 }] });
  const page = await visitByPhone (`/search?kind=table&text=${word}&from=${day (2, zone)}&time=19:00&adults=2`);
  const time = (name, clock) => card (page, `${word} ${name}`).getByRole ("link", { name: clock });
  await time ("Uno", "19:00").waitFor ();
  assert.equal (await time ("Due", "19:00").count (), 0);
  assert.doesNotMatch (await page.getByRole ("main").innerText (), /Table for|price|Highest total/i);
  await checkPage (page, "search-tables");
  await time ("Due", "19:30").click ();
  await page.getByRole ("heading", { name: /Table for 2 on .*19:30/ }).waitFor ();
  await checkPage (page, "table-terms");
});

task ("N8: cancellation terms take one line until they are opened, and an address links to a map", async () => {
  const inn = await business ("hotel", "Gull House", { address: "2 Quay & Pier #1\nWhitby", check_in_minute: 900 });
  await offer (inn, "Double", { terms: { cancellation: [{ hours_before: 48, kind: "percent", value: 50 }] } });
  const page = await checkOut (inn, "Double"), later = page.getByText (/it costs £100.00/);
  await see (page, "Free cancellation until");
  assert.equal (await later.isVisible (), false);
  await checkPage (page, "checkout-terms");
  await page.getByText ("Free cancellation until").click ();
  await later.waitFor ();
  await press (page, "Book for £200.00");
  await seeHeading (page, CONFIRMED);
  await see (page, "Check-in from 15:00");
  const map = new URL (await page.getByRole ("link", { name: "2 Quay" }).getAttribute ("href"));
  assert.deepEqual ([map.host, map.searchParams.get ("query")], ["www.openstreetmap.org", "2 Quay & Pier #1, Whitby"]);
});

task ("N10: an owner sees their page as guests do, with its minimum stay", async () => {
  const inn = await venue ("hotel");
  await offer (inn, "Double", { policy: { least_buckets: 2 } });
  const page = await inn.guest (datesOf (30, 1), { user: inn.user });
  await see (page, "The minimum stay for these dates is 2 nights.");
  await checkPage (page, "owner-preview");
  await press (page, "Use my own account");
  await see (card (page, "Double"), "£100.00");
  await press (page, "See it as a guest");
  await see (page, "The minimum stay");
  await page.goto (inn.path + datesOf (30, 2));
  await select (page, "Double");
  await follow (page, "Continue");
  await fillContact (page);
  await press (page, "Book for £200.00");
  await seeHeading (page, CONFIRMED);
  assert.match (page.url (), /#key=guest/);
  const customer = await inn.guest ("", { user: await account () });
  await card (customer, "Double").waitFor ();
  assert.equal (await customer.getByText ("as guests do").count (), 0);
});

task ("N10: a shared device fills in nothing of the visitor before", async () => {
  const inn = await business ("hotel", "Gull House");
  await offer (inn, "Double");
  const page = await checkOut (inn, "Double");
  const typed = async () => {
    await page.getByLabel ("E-mail").waitFor ();
    await settled (page);
    return page.getByRole ("textbox").evaluateAll (all => all.map (field => field.value).join (""));
  };
  await page.reload ();
  assert.match (await typed (), /Ann Daly/, "the same visitor loses nothing");
  await follow (page, "All businesses");
  await page.getByRole ("search").waitFor ();
  await page.goBack ();
  assert.equal (await typed (), "", "after an abandoned checkout");
  await fillContact (page);
  await press (page, "Book for £200.00");
  await seeHeading (page, CONFIRMED);
  await follow (page.getByRole ("main"), "Gull House");
  await select (page, "Double");
  await follow (page, "Continue");
  assert.equal (await typed (), "", "after a booking");

  const house = await restaurant ({ menu: { guest_orders: 5, handovers: ["delivery"] } });
  await dish (house, "Soup", 600);
  await page.goto (`${house.path}/menu`);
  await page.getByRole ("button", { name: /Soup/ }).first ().click ();
  await page.goto (`${house.path}/menu/checkout`);
  await fillContact (page);
  await page.getByLabel ("Street and number").fill ("5 Cliff Road");
  await page.clock.setFixedTime (Date.now () + 11 * 60000);
  await follow (page, "Back to the menu");
  await page.goBack ();
  assert.equal (await typed (), "", "after ten minutes");
}, { sample: true });
