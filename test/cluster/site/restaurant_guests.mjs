// A restaurant's guests: they book a table, order from the menu, and follow their order.
import assert from "node:assert/strict";
import { account, api, checkPage, day, password, phone, task, visit } from "./browser.mjs";
import { at, bookingsOf, bookTable, button, closed, delivery, dish, fill, order, ordersOf, press, reportPostcode, restaurant,
  sameTime, see, smallMenu, tables, zone } from "./restaurant.mjs";

const ann = { Name: "Ann Daly", "E-mail": "ann@example.com", Telephone: "01632 960001" };
const follow = (page, name) => page.getByRole ("link", { name }).click ();

async function checkOut (page) {
  await press (page, /View basket/);
  await follow (page, "Go to checkout");
}

task ("G10: book a table for four at 19:30, pick a nearby time, or wait for one", async () => {
  const house = await restaurant ({ seating: { turn_times: [{ people: 4, minutes: 120 }] } });
  await tables (house, 2, ["1"]);
  await tables (house, 4, ["5"]);
  const page = await visit (`${house.path}/table`, { viewport: phone });
  await page.getByLabel ("Guests").selectOption ("4");
  await page.getByLabel ("Day").fill (day (1, zone));
  await page.getByLabel ("Time", { exact: true }).selectOption ("19:30");
  await see (page, "The table is yours until 21:30.");
  await fill (page, { ...ann, "Allergies or wishes": "A high chair" });
  await checkPage (page, "table");
  const address = page.url ();
  await press (page, "Book this table");
  await page.waitForURL (/\/bookings\/\w+#key=guest\./);
  const [first] = await bookingsOf (house);
  assert.deepEqual ([first.stage, first.contact.name, first.items[0].people, first.note], ["confirmed", "Ann Daly", 4, "A high chair"]);
  sameTime (first.items[0].from, at ("19:30", 1));

  await page.goto (address);
  await see (page, "No table is free at 19:30.");
  await checkPage (page, "table-taken");
  await press (page, "Wait for a table at this time");
  await button (page, "Join the waiting list").waitFor ();
  assert.equal (await page.getByText (/cannot cancel/).count (), 0);
  await fill (page, ann);
  await press (page, "Join the waiting list");
  await page.waitForURL (/\/bookings\//);
  await page.goto (address);
  await press (page, "21:30");
  await fill (page, ann);
  await press (page, "Book this table");
  await page.waitForURL (/\/bookings\//);
  const [nearby, waiting] = await bookingsOf (house);
  sameTime (nearby.items[0].from, at ("21:30", 1));
  assert.equal (waiting.stage, "waiting");

  await page.goto (`${house.path}/table?people=12&day=nonsense&time=99`);
  await see (page, "A party of this size cannot book online.");
  await checkPage (page, "table-too-large");
});

task ("G10: a table that needs an account keeps its time through the login, and names its deposit", async () => {
  const house = await restaurant (), { login } = await account ();
  const offer = await tables (house, 2, ["1", "2"], { policy: {}, price_minor: 500, terms: { deposit: { kind: "amount", value: 1000 } } });
  await bookTable (offer, "Ben Okri", 2, "20:00", "21:30");
  const page = await visit (`${house.path}/table?time=20:00`, { viewport: phone });
  await follow (page, "Log in to book");
  await fill (page, { "E-mail or login": login, Password: password });
  await press (page, "Log in");
  await see (page, "You pay £10.00 now.");
  await fill (page, ann);
  await press (page, "Continue to payment");
  await page.waitForURL (/\/bookings\/\w+$/);
  const [held] = await bookingsOf (house);
  assert.deepEqual ([held.stage, held.total_minor], ["held", 3000]);
  sameTime (held.items[0].from, at ("20:00"));
});

task ("G11: order from 300 dishes by section, search and allergens, one dish twice with different options", async () => {
  const sections = ["Starters", "Pizza", "Salads", "Pasta", "Grill", "Sides", "Wine", "Desserts"];
  const house = await restaurant ({ menu: { sections } }), user = await account ();
  const { pizza } = await smallMenu (house);
  for (let first = 0; first < 297; first += 27)
    await Promise.all (Array.from ({ length: 27 }, (_, index) => first + index).map (number =>
      dish (house, `Special ${number}`, 500 + number, { section: sections[2 + number % 5], ...number % 3 && { allergens: ["nuts"] } })));
  const page = await visit (`${house.path}/menu`, { user, viewport: phone });
  const dishes = page.getByRole ("heading", { level: 3 });
  await dishes.nth (299).waitFor ();
  assert.deepEqual (await page.getByRole ("heading", { level: 2 }).allTextContents (), sections);
  const isInSight = async locator => {
    const { y, height } = await locator.boundingBox ();
    return y >= 0 && y + height <= phone.height;
  };

  for (const choices of [["Large", "Anchovies"], ["Small"]]) {
    await press (page, "Add Margherita");
    await press (page, "Add to basket");
    await see (page, "Size: Choose 1");
    for (const choice of choices) await page.getByLabel (choice).check ();
    if (choices.length > 1) await checkPage (page, "menu-options");
    await press (page, "Add to basket");
  }
  await button (page, "View basket (2) £22.50").waitFor ();
  await press (page, "Grill");
  assert.ok (await isInSight (page.getByRole ("heading", { name: "Grill" })));
  assert.ok (await isInSight (button (page, /View basket/)));

  await page.getByLabel ("Search the menu").fill ("creme");
  await dishes.nth (1).waitFor ({ state: "detached" });
  await press (page, "Add Crème brûlée");
  await page.getByLabel ("Search the menu").fill ("");
  await press (page, "Allergens");
  await page.getByLabel ("nuts", { exact: true }).check ();
  await checkPage (page, "menu-allergens");
  await press (page, "Show 3 dishes"); // those that state nothing are hidden too
  await checkPage (page, "menu");

  await press (page, /View basket/);
  await see (page, "Contains gluten, fish, milk");
  await press (page, "One more: Margherita, Small");
  await see (page, "£37.00");
  await checkPage (page, "menu-basket");
  await follow (page, "Go to checkout");
  await fill (page, { ...ann, "Allergies and notes for the kitchen": "Nut allergy" });
  await button (page, "Order for £37.00").waitFor ();
  await api ("PATCH", `/v1/offers/${pizza.id}`, { price_minor: 1000 });
  await press (page, "Order for £37.00");
  await see (page, "The price has just changed.");
  await press (page, "Order for £40.00");
  await page.getByRole ("heading", { name: "Order 1" }).waitFor ();
  const [placed, ...others] = await ordersOf (house);
  assert.deepEqual (placed.lines.map (line => [line.name, line.quantity, line.options]),
    [["Margherita", 1, ["Large", "Anchovies"]], ["Margherita", 2, ["Small"]], ["Crème brûlée", 1, undefined]]);
  assert.deepEqual ([placed.note, placed.total_minor, others], ["Nut allergy", 4000, []]);
}, { sample: true });

task ("G12: see a closed kitchen and a sold-out dish first, then choose a time and have the postcode checked", async () => {
  const opening = { times: [{ from_minute: 20 * 60, to_minute: 23 * 60 }], ready_minutes: 30 };
  const house = await restaurant ({ opening, delivery }), user = await account ();
  const page = await visit (`${house.path}/menu`, { user, viewport: phone });
  await see (page, "There is no menu yet.");
  await checkPage (page, "menu-empty");
  const { dessert } = await smallMenu (house);
  await api ("POST", `/v1/offers/${dessert.id}/sold-out`, {});
  await page.reload ();
  await see (page, "The kitchen takes no orders until 20:00.");
  await see (page.getByRole ("listitem").filter ({ hasText: "Crème brûlée" }), "Sold out");
  await checkPage (page, "menu-closed");
  await press (page, "Order for later");
  await page.getByLabel ("Day").selectOption (day (1, zone));
  await page.getByLabel ("Time", { exact: true }).selectOption ({ label: "21:00" });
  await checkPage (page, "menu-time");
  await press (page, "Use this time");
  await press (page, "Add Crème brûlée"); // it is back tomorrow
  await press (page, "Delivery");
  await checkOut (page);
  await see (page, "Check your postcode above to order.");
  assert.ok (await button (page, /^Order for £/).isDisabled ());

  const check = async (postcode, metres) => {
    await fill (page, { Postcode: postcode });
    await Promise.all ([page.waitForResponse (/addresses$/), press (page, "Check postcode")]);
    if (metres) await reportPostcode (house, postcode, metres);
  };
  await check ("nowhere");
  await see (page, "There is no such postcode.");
  await check ("n19aa", 8000);
  await see (page, "The restaurant does not deliver that far.");
  await check ("w1t1aa", 2000);
  await see (page, "Delivery to W1T 1AA costs £2.50.");
  await fill (page, { ...ann, "Street and number": "1 High Street" });
  await checkPage (page, "menu-checkout");
  await press (page, "Order for £8.00");
  await see (page, "1 High Street, W1T 1AA");
  const [placed] = await ordersOf (house);
  assert.deepEqual ([placed.handover, placed.delivery_minor], ["delivery", 250]);
  sameTime (placed.wanted_at, at ("21:00", 1));
});

task ("G12: a dish sells out and the kitchen pauses while the guest is at the checkout", async () => {
  const house = await restaurant (), { dessert } = await smallMenu (house);
  const page = await visit (`${house.path}/menu`, { user: await account (), viewport: phone });
  await press (page, "Add Minestrone");
  await press (page, "Add Crème brûlée");
  await checkOut (page);
  await fill (page, ann);
  await button (page, "Order for £11.50").waitFor ();
  await api ("POST", `/v1/offers/${dessert.id}/sold-out`, {});
  await press (page, "Order for £11.50");
  await see (page, /Crème brûlée: /);
  await press (page, /^(One less|One fewer|Remove).*Crème brûlée/);
  await button (page, "Order for £6.00").waitFor ();
  await page.getByRole ("alert").filter ({ hasText: "Crème brûlée" }).waitFor ({ state: "detached" });
  await api ("POST", `/v1/providers/${house.id}/pause`, { minutes: 15 });
  await press (page, "One more: Minestrone");
  await see (page, /The kitchen takes no orders until/);
  await button (page, "Order for later").waitFor ();
});

task ("G13: a guest whose paid order is declined is told that nothing was charged", async () => {
  const house = await restaurant (), user = await account (), { soup } = await smallMenu (house);
  await api ("POST", `/v1/accounts/${user.id}/entries`, { amount_minor: 1000, currency: "GBP" });
  const { id } = await order (house, "Ann Daly", [soup], { token: user.token });
  const page = await visit (`/orders/${id}`, { user, viewport: phone });
  await press (page, "Pay £6.00 from your wallet");
  await press (page, "Pay £6.00");
  await see (page, "Authorised, not yet charged");
  await api ("POST", `/v1/orders/${id}/decline`, {});
  await see (page, "Your wallet was not charged.");
});

task ("G13: change an order, follow it live, and cancel another", async () => {
  const house = await restaurant (), user = await account ();
  const { soup, pizza } = await smallMenu (house);
  const { id } = await order (house, "Ann Daly", [soup, pizza], { token: user.token });
  const second = await order (house, "Ann Daly", [soup], { token: user.token });
  const page = await visit (`/orders/${id}`, { user, viewport: phone });
  await see (page, "Waiting for the restaurant to accept your order");
  await checkPage (page, "order");
  await follow (page, "Change the order");
  await press (page, "Add Crème brûlée");
  await press (page, /View basket/);
  await press (page, "One less: Minestrone");
  await see (page, "£0.50 less than before.");
  await checkPage (page, "order-change");
  await press (page, "Change the order to £19.00");
  await see (page, "1 × Crème brûlée");
  assert.equal ((await api ("GET", `/v1/orders/${id}`)).total_minor, 1900);

  await api ("POST", `/v1/orders/${id}/accept`, { promised_at: at ("20:15") });
  await see (page, "Expected: 20:15");
  assert.equal (await page.getByRole ("link", { name: "Change the order" }).count (), 0);
  for (const [step, text] of [["prepare", "Being prepared"], ["ready", "Ready for you to collect"], ["collect", "Collected"]]) {
    await api ("POST", `/v1/orders/${id}/${step}`, {});
    await page.getByRole ("heading", { name: text }).waitFor ();
  }
  await page.goto (`/orders/${second.id}`);
  await press (page, "Cancel the order");
  await press (page.getByRole ("dialog"), "Cancel the order");
  await page.getByRole ("heading", { name: "Cancelled" }).waitFor ();
  assert.equal ((await api ("GET", `/v1/orders/${second.id}`)).state, "cancelled");
});

task ("G13: order for delivery without an account, and change the order", async () => {
  const house = await restaurant ({ delivery, menu: { guest_orders: 5 } });
  await smallMenu (house);
  const page = await visit (`${house.path}/menu`, { viewport: phone });
  await press (page, "Add Minestrone");
  await press (page, "Delivery");
  await checkOut (page);
  await fill (page, { Postcode: "w1t1ab" });
  await Promise.all ([page.waitForResponse (/addresses$/), press (page, "Check postcode")]);
  await reportPostcode (house, "w1t1ab", 2000);
  await see (page, "Delivery to W1T 1AB costs £2.50.");
  await fill (page, { ...ann, "Street and number": "1 High Street" });
  await press (page, /^Order for £/);
  await see (page, "Waiting for the restaurant to accept your order");
  await checkPage (page, "order-guest");
  await follow (page, "Change the order");
  await press (page, "Add Crème brûlée");
  await press (page, /View basket/);
  await press (page, /^Change the order to/);
  await see (page, "Waiting for the restaurant to accept your order");
  const [placed] = await ordersOf (house);
  assert.deepEqual ([placed.guest, placed.contact.name, placed.lines.length], [true, "Ann Daly", 2]);
  await api ("POST", `/v1/orders/${placed.id}/accept`, { promised_at: at ("20:15") });
  await see (page, "Expected: 20:15");
});

task ("G14: the basket survives leaving a framed form, reload, Back and the login", async () => {
  const house = await restaurant (), { login } = await account ();
  await smallMenu (house);
  const form = await visit (`/embed${house.path}/menu?table=7`, { viewport: phone });
  await press (form, "Add Minestrone");
  await press (form, "Add Minestrone");
  await press (form, /View basket/);
  const [page] = await Promise.all ([form.context ().waitForEvent ("page"), follow (form, "Continue in a new tab")]);
  const basket = button (page, "View basket (2) £12.00");
  await basket.waitFor ();
  await page.reload ();
  await basket.waitFor ();
  await checkOut (page);
  await page.getByLabel ("Password").waitFor ();
  await page.goBack ();
  await basket.waitFor ();
  await checkOut (page);
  await fill (page, { "E-mail or login": login, Password: password });
  await press (page, "Log in");
  await fill (page, ann);
  await press (page, "Order for £12.00");
  await see (page, "At the table: 7");
  await page.goto (`${house.path}/menu?basket=[`);
  await button (page, "Add Minestrone").waitFor ();
  assert.equal (await basket.count (), 0);
});

task ("G17: order in German", async () => {
  const house = await restaurant (), user = await account ();
  await smallMenu (house);
  const page = await visit (`${house.path}/menu`, { user, viewport: phone, locale: "de-DE" });
  await see (page, "Enthält Gluten, Milch");
  await press (page, "Margherita hinzufügen");
  await page.getByLabel ("Small").check ();
  await press (page, "In den Warenkorb");
  await closed (page);
  await checkPage (page, "menu-german");
  await press (page, /Warenkorb \(1\)/);
  await follow (page, "Zur Kasse");
  await page.getByLabel ("Name").fill ("Jörg Müller");
  await page.getByLabel ("E-Mail").fill ("joerg@example.com");
  await press (page, /Zahlungspflichtig bestellen: 9,00/);
  await page.getByRole ("heading", { name: "Bestellung 1" }).waitFor ();
  assert.equal ((await ordersOf (house))[0].contact.language, "de");
});
