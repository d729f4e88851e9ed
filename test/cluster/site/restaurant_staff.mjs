// A restaurant's host, kitchen and couriers.
import assert from "node:assert/strict";
import { account, api, checkPage, cluster, patience, phone, task, visit } from "./browser.mjs";
import { at, bookingsOf, bookTable, button, closed, fill, member, order, ordersOf, press, restaurant, sameTime, see,
  smallMenu, tables } from "./restaurant.mjs";
import { staffPage } from "./staff_bar.mjs";

const tablet = { width: 1024, height: 768 };
const toTheDoor = { handover: "delivery", address: "1 High Street" };
const read = ({ id }) => api ("GET", `/v1/orders/${id}`);
const ticket = (page, number) => page.getByRole ("article", { name: new RegExp (`#${number}$`) });
const partyRow = (page, name) => page.getByRole ("row").filter ({ hasText: name });

task ("R1: see tonight in order of time and by table, with the covers of each quarter hour", async () => {
  const house = await restaurant ({ seating: { pacing: 6 } }), user = await member (house, "staff");
  const page = await visit (house.staff, { user });
  await see (page, "There are no tables yet.");
  await checkPage (page, "tables-empty");
  const two = await tables (house, 2, ["1", "2", "3", "4"]), four = await tables (house, 4, ["11", "12", "13"]);
  await bookTable (four, "Dev Rao", 3, "21:00", "22:30");
  await bookTable (two, "Ann Daly", 2, "19:30", "21:00", { note: "Birthday, nut allergy" });
  const ben = await bookTable (four, "Ben Okri", 4, "19:30", "21:30");
  await api ("POST", `/v1/reservations/${ben.id}/assign`, { units: ["12"] });
  await api ("POST", `/v1/reservations/${(await bookTable (two, "Gone Away", 2, "20:00", "21:00")).id}/cancel`, {});
  await api ("POST", `/v1/offers/${two.id}/blocks`, { unit: "4", from: at ("20:00"), to: at ("22:00"), reason: "Wobbly" });
  await api ("POST", "/v1/reservations/walk-in", { provider: house.id, people: 2, contact: { name: "Cara Lee" } });
  await see (page, "11 covers");
  await see (partyRow (page, "Cara Lee"), "Seated");
  assert.deepEqual (await page.getByRole ("table").getByRole ("button", { name: /\(\d\)/ }).allTextContents (),
    ["Cara Lee (2)", "Ann Daly (2)", "Ben Okri (4)", "Dev Rao (3)"]);
  const arriving = page.getByRole ("list", { name: "Guests arriving" }).getByRole ("listitem");
  assert.deepEqual ((await arriving.allTextContents ()).slice (1), ["19:30: 6", "21:00: 3"]);
  const bar = await button (page, "Ben Okri (4), 19:30, table 12, Booked").boundingBox (), quarter = await arriving.nth (1).boundingBox ();
  assert.ok (Math.abs (bar.x - quarter.x) < 3 && Math.abs (bar.width - 8 * quarter.width) < 4, "the bar spans its two hours");
  await see (page, "Blocked: Wobbly");
  await checkPage (page, "tables");
  await press (page, "Next day");
  await see (page, "0 covers");
});

task ("R1: a hotel has the restaurant's tabs for what it sells", async () => {
  const house = await restaurant ({ kind: "hotel" }), user = await member (house, "staff");
  await smallMenu (house);
  const page = await visit (`${house.staff}/orders`, { user });
  await staffPage (page, "Kitchen");
  await page.getByRole ("heading", { name: "Kitchen" }).waitFor ();
  assert.equal (await page.getByRole ("link", { name: "Tables" }).count (), 0);
  await tables (house, 2, ["1"]);
  await staffPage (page, "Dishes");
  await staffPage (page, "Tables");
  await see (page, "0 covers");
});

task ("T1: a party that the host enlarges gets its new turn time", async () => {
  const house = await restaurant ({ seating: { turn_times: [{ people: 2, minutes: 90 }, { people: 4, minutes: 120 }] } });
  const { id } = await bookTable (await tables (house, 4, ["11"]), "Ann Daly", 2, "19:30", "21:00");
  const page = await visit (`${house.staff}/tables`, { user: await member (house, "staff") });
  await press (partyRow (page, "Ann Daly"), /^Ann Daly/);
  await press (page, "Change time or size");
  await fill (page.getByRole ("dialog"), { Guests: "4" });
  await press (page, "Save changes");
  await see (partyRow (page, "Ann Daly"), "Ann Daly (4)");
  assert.equal (Date.parse ((await api ("GET", `/v1/reservations/${id}`)).items[0].to), Date.parse (at ("21:30")));
});

task ("R2: seat a walk-in in two taps; take a telephone booking; seat, move, join, lengthen and finish", async () => {
  const house = await restaurant (), user = await member (house, "staff");
  await tables (house, 2, ["1", "2", "3"]);
  await tables (house, 4, ["11"]);
  const page = await visit (`${house.staff}/tables`, { user }), dialog = page.getByRole ("dialog");
  await see (page, "0 covers");
  await press (page, "Walk-in");
  await checkPage (page, "tables-walk-in");
  await press (page, "Seat 3");
  await see (page, "Seated 3 at table 11");

  await page.getByRole ("link", { name: "New booking" }).click ();
  await fill (page, { Time: "20:00", Name: "Ann Daly", Telephone: "01632 960001" });
  await checkPage (page, "tables-telephone");
  await press (page, "Book 20:00 to 21:30");
  const ann = partyRow (page, "Ann Daly"), open = () => press (ann, /^Ann Daly/);
  await open ();
  await press (page, "Change time or size");
  await fill (dialog, { Time: "19:00", Minutes: "120" });
  await checkPage (page, "tables-change");
  await press (page, "Save changes");
  await see (ann, "19:00");
  await button (page, "Seat Ann Daly").dblclick ();
  await see (ann, "Seated");
  for (const [names, text] of [[["3"], "Move to table 3"], [["1", "2"], "Join tables 1 + 2"]]) {
    await open ();
    await press (page, "Move or join tables");
    for (const name of names) await press (dialog, `${name} for 2`);
    if (names.length > 1) await checkPage (page, "tables-join");
    await press (page, text);
    await ann.getByRole ("cell", { name: names.join (" + "), exact: true }).waitFor ();
  }
  await press (page, "Finish Walk-in");
  await see (partyRow (page, "Walk-in"), "Finished");
  const bookings = await bookingsOf (house), booked = bookings.find (one => one.contact.name === "Ann Daly");
  assert.deepEqual (bookings.map (one => one.stage).sort (), ["checked_in", "completed"]);
  assert.notEqual (booked.customer, user.id);
  const { from, to } = booked.items[0];
  assert.ok (Date.parse (from) <= Date.now (), "the early party has its table from now on");
  assert.equal (Date.parse (to) - Date.parse (from), 120 * 60000);
  await press (page, "Undo");
  await see (partyRow (page, "Walk-in"), "Seated");
});

task ("R2: a walk-in is offered a table until its next booking", async () => {
  const house = await restaurant ({ seating: { turn_times: [{ people: 4, minutes: 180 }] } }), user = await member (house, "staff");
  await bookTable (await tables (house, 4, ["11"]), "Bob Hale", 4, "19:00", "22:00");
  const page = await visit (`${house.staff}/tables`, { user });
  await press (page, "Walk-in");
  await see (page, "free until 19:00");
  await press (page, "Seat 4");
  await see (page, "No table for 4 is free for the whole stay.");
  await checkPage (page, "tables-walk-in-shorter");
  await press (page, "Seat 4 at table 11 until 19:00");
  await see (page, "Seated 4 at table 11");
  sameTime ((await bookingsOf (house)).find (one => one.stage === "checked_in").items[0].to, at ("19:00"));
});

task ("R2: take a telephone order, find it again and change it", async () => {
  const house = await restaurant (), user = await member (house, "staff");
  await smallMenu (house);
  const page = await visit (`${house.staff}/orders`, { user });
  await see (page, "There are no orders yet.");
  await checkPage (page, "orders-empty");
  await page.getByRole ("link", { name: "New order" }).click ();
  await press (page, "Add Minestrone");
  await press (page, "Add Crème brûlée");
  await see (page, "£11.50");
  await checkPage (page, "orders-new");
  await press (page, "Continue");
  await fill (page, { Name: "Ben Okri", Telephone: "01632 960002" });
  await press (page, "Order for £11.50");
  await page.getByRole ("heading", { name: "Order #1 Ben Okri" }).waitFor ();
  await checkPage (page, "orders-one");
  await staffPage (page, "Orders");
  await page.getByLabel ("Find an order").fill ("okri");
  await page.getByRole ("link", { name: "#1 Ben Okri" }).waitFor ();
  await checkPage (page, "orders");
  await page.getByRole ("link", { name: "#1 Ben Okri" }).click ();
  await page.getByRole ("link", { name: "Change dishes" }).click ();
  await press (page, "One less: Minestrone");
  await press (page, "Change the order to £5.50");
  await page.getByRole ("heading", { name: "Order #1 Ben Okri" }).waitFor ();
  const [placed] = await ordersOf (house);
  assert.deepEqual ([placed.total_minor, placed.contact.telephone], [550, "01632 960002"]);
  assert.notEqual (placed.customer, user.id);
});

task ("R3: twelve tickets fit a tablet, a new one sounds, and one is printed alone", async () => {
  const house = await restaurant (), user = await member (house, "kitchen");
  const { soup, pizza } = await smallMenu (house);
  const page = await visit (house.staff, { user, viewport: tablet, hasTouch: true });
  await see (page, "No orders here.");
  await checkPage (page, "kitchen-empty");
  const steps = [[], ["accept"], ["accept", "prepare"], ["accept", "prepare", "ready"]];
  for (let number = 1; number < 12; number++) await order (house, "Ben Okri", [soup, pizza], { steps: steps[number % 4] });
  await api ("POST", "/v1/payments", { about: (await ordersOf (house))[0].id, way: "desk" });
  await see (ticket (page, 11), /^Paid$/);
  await page.getByRole ("heading", { name: "Kitchen" }).click ();
  await button (page, "Turn sound off").waitFor ();
  await page.evaluate (() => {
    const { start } = window.OscillatorNode.prototype;
    window.OscillatorNode.prototype.start = function (time) { window.sounded = true; start.call (this, time); };
    window.print = () => { window.printed = true; };
  });
  await order (house, "Ann Daly", [pizza], { note: "Nut allergy" });
  await page.waitForFunction (() => window.sounded);
  for (const text of ["#12 Ann Daly", /^\d min$/, "Large, Anchovies", "Nut allergy", "Contains gluten, fish, milk", "£13.50", "Unpaid"])
    await see (ticket (page, 12), text);
  await checkPage (page, "kitchen");
  const bottoms = await page.getByRole ("article").evaluateAll (all => all.map (one => one.getBoundingClientRect ().bottom + window.scrollY));
  assert.equal (bottoms.filter (bottom => bottom <= tablet.height).length, 12, String (bottoms));

  await press (page, "Print #12");
  await page.waitForFunction (() => window.printed);
  await page.emulateMedia ({ media: "print" });
  assert.match (await page.locator ("body").innerText (), /^#12 Ann Daly[^#]*Nut allergy[^#]*01632 960001\s*$/);
});

task ("R4: decline with a reason, promise a time, mark a dish and a choice sold out, and pause orders", async () => {
  const house = await restaurant (), user = await member (house, "kitchen"), guest = await account ();
  const { soup, pizza } = await smallMenu (house);
  const first = await order (house, "Ann Daly", [soup], { token: guest.token }), second = await order (house, "Ben Okri", [pizza]);
  const page = await visit (`${house.staff}/kitchen`, { user }), menu = () => api ("GET", `/v1/providers/${house.id}/menu`);
  await press (page, "Decline #1");
  await press (page, "A dish has sold out");
  await checkPage (page, "kitchen-decline");
  await press (page.getByRole ("dialog"), "Decline");
  await ticket (page, 1).waitFor ({ state: "detached" });
  await see (await visit (`/orders/${first.id}`, { user: guest }), "A dish has sold out");
  await press (page, "Time for #2");
  await fill (page, { Time: "20:10" });
  await checkPage (page, "kitchen-promise");
  await press (page, "Accept for 20:10");
  await see (ticket (page, 2), "Accepted");
  sameTime ((await read (second)).promised_at, at ("20:10"));

  await press (page, "Pause orders");
  await press (page, "30 minutes");
  await see (page, "Orders are paused until");
  assert.equal ((await menu ()).open, false);
  await press (page, "Resume orders");
  await button (page, "Pause orders").waitFor ();
  await staffPage (page, "Dishes");
  await press (page, "Sold out today: Minestrone");
  await button (page, "Back on sale: Minestrone").waitFor ();
  await press (page, "Options of Margherita");
  await press (page, "Sold out today: Ham");
  await button (page, "Back on sale: Ham").waitFor ();
  await press (page, "Close");
  await press (page, /Stock of Crème brûlée/);
  await fill (page, { Portions: "20" });
  await checkPage (page, "dishes-stock");
  await press (page, "Save stock");
  await see (page, "20 left");
  await checkPage (page, "dishes");
  const { open, dishes } = await menu ();
  assert.deepEqual ([open, dishes[0].sold_out, dishes[1].options[1].choices[1].gone], [true, true, true]);
});

task ("R5: hand an order over with its payment, and deliver without a courier", async () => {
  const house = await restaurant (), user = await member (house, "staff");
  const { soup } = await smallMenu (house);
  const collected = await order (house, "Ann Daly", [soup]);
  const delivered = await order (house, "Ben Okri", [soup], { ...toTheDoor, steps: ["accept", "prepare", "ready"] });
  const page = await visit (`${house.staff}/kitchen`, { user }), dialog = page.getByRole ("dialog");
  const takeCash = async step => {
    await press (page, "Take £6.00");
    await press (page, "Record £6.00 in cash");
    await see (page, "The order is paid.");
    await press (dialog, step);
    await closed (page);
  };
  for (const step of ["Accept", "Start", "Ready", "Hand over"]) await press (page, `${step} #1`);
  await checkPage (page, "kitchen-hand-over");
  await takeCash ("Hand over");
  await staffPage (page, "Deliveries");
  await press (page, "Send out #2");
  await button (page, "Delivered #2").waitFor ();
  await checkPage (page, "deliveries-desk");
  await press (page, "Delivered #2");
  await takeCash ("Delivered");
  assert.deepEqual ([await read (collected), await read (delivered)].map (one => [one.state, one.due_minor]), [["collected", 0], ["delivered", 0]]);
}, { sample: true });

task ("R6: a courier claims, sees where to go and what to collect, and delivers while a node and the gateway die", async () => {
  const house = await restaurant (), user = await member (house, "courier");
  const { soup } = await smallMenu (house);
  const page = await visit ("/courier", { user, viewport: phone });
  await page.getByRole ("link", { name: "Olive Tree" }).waitFor ();
  await checkPage (page, "courier");
  await page.getByRole ("link", { name: "Olive Tree" }).click ();
  await see (page, "Nothing is waiting.");
  await checkPage (page, "deliveries-empty");
  const placed = await order (house, "Ann Daly", [soup], { ...toTheDoor, steps: ["accept", "prepare", "ready"] });
  await order (house, "Ben Okri", [soup], { ...toTheDoor, address: "9 Mill Lane", steps: ["accept"] });
  await press (page, "Claim #1");
  const mine = page.getByRole ("region", { name: "My deliveries" });
  for (const text of ["Ann Daly", "1 High Street", "Call 01632 960001", "Collect £6.00"]) await see (mine, text);
  await checkPage (page, "deliveries");

  page.setDefaultTimeout (4 * patience);
  await Promise.all ([cluster ("kill", "2"), cluster ("kill", "gateway")]);
  try {
    await press (page, "Picked up #1");
    await cluster ("start", "gateway");
    await press (page, "Delivered #1");
    await see (page.getByRole ("dialog"), "Collect £6.00.");
    await press (page.getByRole ("dialog"), "Delivered");
    await see (mine, "Claim a delivery below.");
  } finally {
    await cluster ("start", "2");
  }
  const { state, courier } = await read (placed);
  assert.deepEqual ([state, courier], ["delivered", user.id]);
});

task ("R6: the account role courier is enough for a restaurant that has no members", async () => {
  const house = await restaurant (), user = await account ("courier");
  await order (house, "Ann Daly", [(await smallMenu (house)).soup], { ...toTheDoor, steps: ["accept"] });
  const page = await visit ("/courier", { user, viewport: phone });
  await page.getByLabel ("Another restaurant").selectOption (house.id);
  await checkPage (page, "courier-other");
  await press (page, "Show deliveries");
  await see (page, "You do not work for Olive Tree");
  // Only the first release could create such a restaurant. So the courier gets the right as a member, and the page
  // gets the answer that it would get there.
  await api ("POST", `/v1/providers/${house.id}/members`, { members: [{ member: user.id, role: "courier" }] });
  await page.route ("**/members", route => route.fulfill ({ json: { members: [], any_staff: true } }));
  await page.reload ();
  await press (page, "Claim #1");
  await see (page.getByRole ("region", { name: "My deliveries" }), "1 High Street");
});
