// The room plan, housekeeping, the grid of rates and the reports.
import assert from "node:assert/strict";
import { api, checkPage, settled, task } from "./browser.mjs";
import { act, business, button, date, exported, field, hotel, link, offer, row, stored, told } from "./desk_hotel.mjs";
import { staffPage } from "./staff_bar.mjs";

const room = (page, name) => page.getByRole ("group", { name, exact: true });
const bar = (scope, guest) => scope.getByRole ("link", { name: new RegExp (`^${guest},`) });
const press = async (page, ...keys) => { for (const key of keys) await page.keyboard.press (key); };
const placeOf = async booking => (await stored (booking)).assignments.map (({ units, from, to }) => [units[0], from, to]);

/** Drags a stay of `length` columns into a row and some columns on, by its start or by its right edge. */
async function drag (page, stay, length, target, columns, { edge = false } = {}) {
  const from = await stay.boundingBox (), to = await target.boundingBox ();
  const x = from.x + (edge ? from.width - 4 : 12);
  await page.mouse.move (x, from.y + 12);
  await page.mouse.down ();
  await page.mouse.move (x + columns * from.width / length, to.y + 14, { steps: 3 });
  await page.mouse.up ();
}

task ("H2: a stay is dragged to another room and other dates, and moved by keyboard", async () => {
  const inn = await hotel ();
  const ann = await inn.book ("Ann Daly", 1, 3);
  await act (ann, "assign", { units: ["11"], lock: false });
  const page = await inn.open ("/plan");
  await drag (page, bar (page, "Ann Daly"), 2, room (page, "Room 12"), 0);
  await bar (room (page, "Room 12"), "Ann Daly").waitFor ();
  await button (page, "Undo").click ();
  await bar (room (page, "Room 11"), "Ann Daly").waitFor ();

  await drag (page, bar (page, "Ann Daly"), 2, room (page, "Room 13"), 2);
  await button (page, "Move for £180.00").click ();
  await bar (room (page, "Room 13"), "Ann Daly").waitFor ();
  assert.deepEqual (await placeOf (ann), [["13", date (3), date (5)]]);
  await drag (page, bar (page, "Ann Daly"), 2, room (page, "Room 13"), 1, { edge: true });
  await button (page, "Move for £270.00").click ();
  await page.getByRole ("link", { name: /^Ann Daly, £270.00 due/ }).waitFor ();

  await page.getByRole ("region", { name: "Plan" }).focus ();
  await press (page, "ArrowDown", "Space", "ArrowUp", "Escape", "Space", "ArrowDown", "ArrowLeft", "Shift+ArrowLeft", "Enter");
  await page.getByText ("Suite is another type than was booked").waitFor ();
  await button (page, "Move for £180.00").waitFor ();
  await checkPage (page, "desk-plan-move");
  await page.keyboard.press ("Enter");
  await bar (room (page, "Room 21"), "Ann Daly").waitFor ();
  assert.deepEqual (await placeOf (ann), [["21", date (2), date (4)]]);
  await page.locator (":focus").getByText ("Ann Daly").waitFor ();
  await page.keyboard.press ("Enter");
  await page.getByText ("Moved to Suite").waitFor ();
}, { sample: true });

task ("H2: the plan shows locks, blocks, unassigned stays and free counts; rooms are swapped and a group is split", async () => {
  const inn = await hotel ({ terms: { policy: { overbooking: 1 } } });
  const choir = await inn.book ("Choir", 6, 8, { item: { quantity: 2, adults: 4 } });
  const [ann, ben] = [await inn.book ("Ann Daly", -1, 2), await inn.book ("Ben Okri", 0, 3)];
  await act (ann, "assign", { units: ["11"] });
  await act (ann, "check-in");
  await act (ben, "assign", { units: ["12"] });
  await api ("POST", `/v1/offers/${inn.double}/blocks`, { unit: "13", from: date (0), to: date (4), reason: "Painting" });
  await inn.book ("Cara Lee", 1, 2);
  await inn.book ("Dev Rao", 3, 6, { mode: "hold", item: { offer: inn.suite } });
  const page = await inn.open ("/plan");
  await bar (room (page, "Unassigned"), "Cara Lee").waitFor ();
  await room (page, "Room 12").getByRole ("link", { name: /locked/ }).waitFor ();
  await room (page, "Room 13").getByRole ("button", { name: /^Painting, blocked/ }).waitFor ();
  assert.match (await room (page, "Suite, free").innerText (), /^Suite\sfree\s1\s1\s1\s1\s0\s0\s0\s1/);
  await checkPage (page, "desk-plan");

  await drag (page, bar (page, "Cara Lee"), 1, room (page, "Room 21"), 0);
  await field (page, "Charge the price of Suite").check ();
  await button (page, "Move for £160.00").click ();
  await bar (room (page, "Room 21"), "Cara Lee").waitFor ();
  await drag (page, bar (page, "Ben Okri"), 3, room (page, "Room 11"), 0);
  await field (page, "Swap the two rooms").check ();
  await button (page, "Move").click ();
  await bar (room (page, "Room 11"), "Ben Okri").waitFor ();

  await drag (page, bar (page, "Choir").first (), 2, room (page, "Room 13"), 1, { edge: true });
  await button (page, "Move for £450.00").click ();
  await told (page, "The booking of Choir is changed.");
  assert.deepEqual ((await stored (choir)).items.map (({ to, adults }) => [to, adults]), [[date (8), 2], [date (9), 2]]);

  const { width } = await room (page, "Room 13").boundingBox ();
  await room (page, "Room 13").click ({ position: { x: width - 10, y: 14 } });
  await field (page, "Name").fill ("Eva Rossi");
  await button (page, "Book for £90.00").click ();
  await page.getByRole ("heading", { name: "Eva Rossi" }).waitFor ();
  const eva = { id: page.url ().split ("/").pop () };
  assert.deepEqual (await placeOf (eva), [["13", date (13), date (14)]]);
  await button (page, "Change room").click ();
  await field (page, "Room").selectOption ("12: Double, free");
  await checkPage (page, "desk-assign");
  await button (page, "Assign").click ();
  await button (page, "Unlock").click ();
  await button (page, "Lock").waitFor ();
  assert.equal ((await placeOf (eva))[0][0], "12");
});

task ("H2: halls are booked and moved by the hour", async () => {
  const house = await business ({ kind: "conference_hall", name: "Riverside Studios" });
  const page = await house.open ("/plan");
  await page.getByText ("once they have names").waitFor ();
  await checkPage (page, "desk-plan-empty");
  await offer (house.id, "Studio", ["A", "B"], { kind: "hall", bucket_kind: "hour", price_minor: 1200,
    from: `${date (-2)}T00:00:00Z`, to: `${date (9)}T00:00:00Z` });
  await link (page, "New booking").click ();
  await field (page, "Name").fill ("Ann Daly");
  await field (page, "Time").selectOption ("17:00");
  await field (page, "Minutes").fill ("120");
  await button (page, "Book for £24.00").click ();
  await page.getByText ("17:00 – 19:00 · 2 hours").waitFor ();
  await staffPage (page, "Plan");
  await drag (page, bar (page, "Ann Daly"), 2, room (page, "Hall B"), 1);
  await button (page, "Move for £24.00").click ();
  await room (page, "Hall B").getByRole ("link", { name: /18:00 – 20:00/ }).waitFor ();
  await checkPage (page, "desk-plan-hours");
  await staffPage (page, "Today");
  await button (page, "Check in: Ann Daly").click ();
  await told (page, "hall B");
});

task ("H8: a room is blocked for repair, and dirty rooms are seen and marked clean", async () => {
  const inn = await hotel ();
  const ann = await inn.book ("Ann Daly", -1, 0), ben = await inn.book ("Ben Okri", 0, 2);
  await act (ann, "assign", { units: ["11"] });
  await act (ben, "assign", { units: ["12"], lock: false });
  await act (ann, "check-in");
  await act (ann, "check-out");
  const page = await inn.open ("/housekeeping");
  await button (page, "Close for a time").click ();
  await field (page, "What is closed").selectOption ("Room 12");
  await field (page, "Last night").fill (date (2));
  await field (page, "Reason").fill ("Leaking tap");
  await checkPage (page, "desk-block");
  await button (page, "Close and move 1 booking").click ();
  await told (page, "Closed. 1 booking moved.");
  await row (page, "Blocked: Leaking tap").waitFor ();
  await checkPage (page, "desk-housekeeping");
  await link (page, "To clean (1)").click ();
  await button (page, "Mark clean: 13").waitFor ({ state: "detached" });
  await button (page, "Mark clean: 11").click ();
  await page.getByText ("Every room is clean.").waitFor ();
  assert.deepEqual ((await api ("GET", `/v1/providers/${inn.id}/units?dirty=true`)).units, []);

  await link (page, "Room plan").click ();
  await page.getByRole ("button", { name: /^Leaking tap, blocked/ }).click ();
  await button (page, "Open again").click ();
  await told (page, "Room 12 is on sale again.");
  assert.deepEqual ((await api ("GET", `/v1/providers/${inn.id}/plan`)).blocks, []);
});

task ("O3: prices and restrictions are set for a range of dates and weekdays in a grid", async () => {
  const inn = await hotel ({ role: "owner" });
  const daysOf = async id => (await api ("GET", `/v1/offers/${id}/days?first_day=${date (0)}&last_day=${date (13)}`)).days;
  const page = await inn.open ("/rates");
  await button (page, "Set a range of dates").click ();
  await field (page, "Price per night").fill ("1,250");
  await field (page, "Suite").uncheck ();
  await button (page, "Only weekend nights").click ();
  await field (page, "Minimum stay").fill ("2");
  await checkPage (page, "desk-rates-set");
  await button (page, "Save").click ();
  await page.getByRole ("button", { name: /^Double, Fri.*1250\.00 3 free Min 2/ }).first ().waitFor ();
  for (const { effective } of await daysOf (inn.double))
    assert.equal (effective.price_minor, new Date (effective.day).getUTCDay () >= 5 ? 125000 : 9000);

  const suite = page.getByRole ("button", { name: /^Suite,/ });
  await suite.nth (2).dragTo (suite.nth (4));
  await field (page, "Sales").selectOption ("Closed");
  await button (page, "Save").click ();
  await page.getByRole ("button", { name: /^Suite,.*Closed/ }).nth (2).waitFor ();
  await checkPage (page, "desk-rates");
  await suite.nth (2).focus ();
  await press (page, "ArrowRight", "Enter");
  await field (page, "Put back to the usual").selectOption ("Everything");
  await button (page, "Save").click ();
  await page.getByRole ("dialog").waitFor ({ state: "detached" });
  assert.deepEqual ((await daysOf (inn.suite)).filter (({ own }) => own).map (({ own }) => own.day), [date (2), date (4)]);
});

task ("O7: occupancy, ADR, RevPAR and takings are charts, and lists are exported", async () => {
  const inn = await hotel ({ role: "owner" });
  const ann = await inn.book ("Ann Daly", -3, 0), ben = await inn.book ("Ben Okri", -1, 0, { item: { offer: inn.suite } });
  await api ("POST", "/v1/payments", { about: ann.id, way: "desk" });
  await api ("POST", "/v1/payments", { about: ben.id, way: "desk", tender: "terminal" });
  await api ("POST", "/v1/invoices", { about: ann.id });
  const page = await inn.open ("/today");
  await settled (page);
  const hasChartLibrary = () => page.evaluate (async () => {
    const scripts = performance.getEntriesByType ("resource").filter (({ name }) => name.endsWith (".js"));
    return (await Promise.all (scripts.map (async ({ name }) => (await fetch (name)).text ()))).join ().includes ("maxBarThickness");
  });
  assert.equal (await hasChartLibrary (), false);
  await staffPage (page, "Reports");
  await field (page, "Period").selectOption ("Last 7 days");
  for (const figure of ["14.3%", "£89.58", "£12.80"]) await page.getByRole ("definition").getByText (figure).waitFor ();
  await page.getByRole ("img", { name: "Chart: ADR and RevPAR" }).waitFor ();
  assert.equal (await hasChartLibrary (), true);
  await checkPage (page, "desk-report-occupancy");
  assert.equal ((await exported (page, "Export CSV: By day"))[4], `"${date (-3)}",,4,1,0,25.00,75.00,75.00,18.75,"GBP"`);
  await link (page, "Takings").click ();
  await row (page, "Card terminal").getByText ("£160.00").first ().waitFor ();
  await row (page, "Cash").getByText ("£270.00").first ().waitFor ();
  await checkPage (page, "desk-report-takings");
  assert.match ((await exported (page, "Export CSV: By payment method")).join ("\n"), /^"Cash",270\.00,/m);
  await link (page, "Export lists").click ();
  await checkPage (page, "desk-report-lists");
  assert.match ((await exported (page, "Export Receipts"))[2], /"Ben Okri","Card terminal","20%",160\.00,26\.67,"GBP"/);
  for (const [list, rows] of [["Bookings", 2], ["Invoices", 1], ["Price list", 2]])
    assert.equal ((await exported (page, `Export ${list}`)).length, rows + 1, list);
});

task ("O7: a restaurant takes a booking, sees its covers and sales, and exports its orders", async () => {
  const bistro = await business ({ kind: "restaurant", name: "Olive Tree", role: "owner" });
  await offer (bistro.id, "For four", ["1", "2"], { kind: "table", bucket_kind: "slot", slot_minutes: 15, price_minor: 0,
    from: `${date (-2)}T00:00:00Z`, to: `${date (9)}T00:00:00Z` });
  const page = await bistro.open ("/reports?report=sales");
  await page.getByText ("There is nothing to report for these days.").waitFor ();
  await checkPage (page, "desk-report-empty");
  const soup = await api ("POST", "/v1/offers", { provider: bistro.id, kind: "dish", name: "Soup", price_minor: 650, currency: "GBP",
    bucket_kind: "pool", capacity: 100 });
  const order = await api ("POST", "/v1/orders", { provider: bistro.id, lines: [{ offer: soup.id, quantity: 2 }] });
  await api ("POST", `/v1/orders/${order.id}/accept`, {});
  await row (page, "Soup").getByText ("£13.00").first ().waitFor ();
  await link (page, "Export lists").click ();
  assert.match ((await exported (page, "Export Orders"))[1], /"2 × Soup",13\.00/);

  await link (page, "New booking").click ();
  await field (page, "Name").fill ("Ann Daly");
  await field (page, "Time").selectOption ("19:30");
  await field (page, "Guests").fill ("3");
  await button (page, "Book 19:30 to 21:00").click ();
  await button (page, "Ann Daly (3)").click ();
  await page.getByRole ("link", { name: /^Open booking/ }).click ();
  await page.getByText ("19:30 – 21:00 · 90 minutes").waitFor ();
  await checkPage (page, "desk-booking-table");
  await staffPage (page, "Reports");
  await page.getByRole ("img", { name: "Chart: Covers" }).waitFor ();
  assert.equal (await page.getByRole ("definition").first ().innerText (), "3");
});

task ("H2: the first view has today's departures, a move names its fee, and city tax needs the adults", async () => {
  const inn = await hotel ({ terms: { terms: { cancellation: [{ kind: "percent", value: 50 }] },
    extras: [{ code: "city", name: "City tax", price_minor: 200, per: "person_night", mandatory: true }] } });
  await inn.book ("Ann Daly", -2, 0);
  await act (await inn.book ("Ben Okri", 2, 4), "assign", { units: ["12"], lock: false });
  const page = await inn.open ("/plan");
  await bar (page, "Ann Daly").waitFor ();
  await drag (page, bar (page, "Ben Okri"), 2, room (page, "Room 12"), -1, { edge: true });
  await button (page, "Move for £92.00 plus a fee of £45.00").click ();
  await told (page, "The booking of Ben Okri is changed.");
  await link (page, "New booking").click ();
  assert.ok (await field (page, "Adults").evaluate (input => input.validity.valueMissing));
});
