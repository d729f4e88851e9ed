// N6: the guided setup asks what each trade must decide, and sells nothing else.
import assert from "node:assert/strict";
import { account, api, checkPage, task, visit } from "./browser.mjs";
import { datesOf, inDays } from "./guest_town.mjs";
import { dialog, enter, follow, press, saveAll, see } from "./owner_helpers.mjs";
import { group, venue } from "./venue.mjs";

async function begin (kind, step) {
  const house = await venue (kind, { opening: undefined });
  return { house, page: await visit (`/setup/${house.id}?step=${step}`, { user: house.user }),
    stored: () => api ("GET", `/v1/providers/${house.id}`),
    offers: async () => (await api ("GET", `/v1/offers?provider=${house.id}`)).offers };
}

task ("N6: a guest house chooses its times, a deposit and days of free cancellation", async () => {
  const { house, page, stored, offers } = await begin ("hotel", "details");
  await enter (page, { "Check-in from": "16:00" });
  await press (page, "Save and continue");
  await enter (page, { "Room numbers": "1-3", Name: "Double", "Price per night": "100", Cancellation: "Free until 7 days before", Deposit: "A share of the price" });
  await checkPage (page, "setup-terms");
  await press (page, "Skip for now");
  await press (page, "Keep editing");
  await press (page, "Add room type");
  await see (page, "On sale");
  await page.locator ("[aria-busy=true]").waitFor ({ state: "detached" });
  await enter (page, { "Room numbers": "4", Name: "Single", "Price per night": "60" });
  await press (page, "Continue");
  await see (page, "What does it look like?");
  const terms = { deposit: { kind: "percent", value: 30 }, cancellation: [{ hours_before: 168, kind: "percent", value: 100 }] };
  assert.deepEqual ((await offers ()).map (offer => offer.terms), [terms, terms]);
  const guest = await house.guest (datesOf (30, 2));
  for (const text of ["Check-in from 16:00 · Check-out by 11:00", "Deposit of £60.00"]) await see (guest, text);
  await page.goto (`/staff/${house.id}/settings/details`);
  await enter (page, { "Check-out by": "" });
  await saveAll (page);
  const { check_in_minute, check_out_minute } = await stored ();
  assert.deepEqual ([check_in_minute, check_out_minute], [960, undefined]);
}, { sample: true });

task ("N6: a restaurant stays closed on Monday, and delivers only where it says", async () => {
  const { page, stored, offers } = await begin ("restaurant", "hours");
  await press (page, "Mon");
  await enter (page, { Closes: "15:00" });
  await press (page, "Add hours");
  await see (page, "Closed on: Mon");
  await checkPage (page, "setup-two-hours");
  await press (page, "Save and continue");
  await enter (page, { "Most guests per table": "6", "Table numbers": "1-4" });
  await press (page, "Add tables");
  await enter (page, { "Ask large parties for a deposit": true, "Deposit per guest": "10" });
  await checkPage (page, "setup-tables");
  await press (page, "Continue");
  assert.equal (await page.getByRole ("checkbox", { name: "Delivery" }).isChecked (), false);
  await enter (page, { Delivery: true, "Preparation time in minutes": "25" });
  await press (group (page, "zone 1"), "Remove");
  await press (page, "Save and continue");
  await see (page, "Add a zone, or switch delivery off.");
  await press (page, "Add zone");
  await enter (page, { "Postcodes that begin with": "YO21", Fee: "3" });
  await checkPage (page, "setup-orders");
  await press (page, "Save and continue");
  await see (page, "What is on the menu?");
  const { opening, menu } = await stored ();
  assert.deepEqual (opening.times.map (({ days, from_minute }) => [days.includes ("monday"), from_minute]), [[false, 720], [false, 1080]]);
  assert.deepEqual ([opening.ready_minutes, menu], [25,
    { handovers: ["collection", "delivery"], guest_orders: 20, delivery_zones: [{ prefixes: ["YO21"], fee_minor: 300 }] }]);
  assert.deepEqual ((await offers ())[0].party_price, { least_people: 6, person_minor: 1000 });
});

task ("N6: a restaurant that skips the question does not deliver", async () => {
  for (const later of [false, true]) {
    const { house, page } = await begin ("restaurant", "orders");
    await follow (page, "We take no orders online");
    await page.goto (later ? `/staff/${house.id}/settings/menu` : `/setup/${house.id}?step=menu`);
    if (later) await press (page, "Add dish");
    await enter (later ? dialog (page) : page, { [later ? "Name" : "Dish"]: "Soup", Price: "6" });
    await press (page, later ? "Save dish" : "Add dish");
    await page.getByRole ("row", { name: "Soup" }).waitFor ();
    assert.deepEqual ((await api ("GET", `/v1/providers/${house.id}/menu`)).handovers, ["collection"]);
  }
});

task ("N6: a hall chooses ninety days without counting hours", async () => {
  const { page, offers } = await begin ("conference_hall", "offers");
  await enter (page, { Name: "Barn", Cancellation: "Free until 90 days before", "Booked by the": "Day", "Flat price for the day": "3000" });
  await checkPage (page, "setup-hall");
  await press (page, "Add hall");
  await see (page, "On sale");
  assert.equal ((await offers ())[0].terms.cancellation[0].hours_before, 2160);
});

task ("S5: a restaurant that closes at 22:00 seats its last party at 20:30", async () => {
  const { house, page } = await begin ("restaurant", "hours");
  await see (page, "Guests can book a table until 20:30.");
  await checkPage (page, "setup-last-seating");
  await press (page, "Save and continue");
  await enter (page, { "Most guests per table": "6", "Table numbers": "1" });
  await press (page, "Add tables");
  await see (page, "On sale");
  const guest = await house.guest (`/table?people=6&day=${inDays (10)}&time=21:45`);
  await group (guest, "Free times").waitFor ();
  assert.equal (await group (guest, "Free times").getByRole ("button").last ().innerText (), "20:30");
  await page.goto (`/staff/${house.id}/settings/hours`);
  await enter (page, { "Last seating (minutes before closing)": "60" });
  await saveAll (page);
  await checkPage (page, "settings-last-seating");
  await guest.reload ();
  await see (group (guest, "Free times"), "21:00");
});

task ("S5: a hall is hired at a flat price unless its owner chooses hours", async () => {
  const { page, offers } = await begin ("conference_hall", "offers");
  await enter (page, { Name: "Barn", "Flat price for the day": "1800" });
  await press (page, "Add hall");
  await see (page, "On sale");
  const [{ bucket_kind, price_minor }] = await offers ();
  assert.deepEqual ([bucket_kind, price_minor], ["night", 180000]);
});

task ("S3: a club is offered its own roles, and gives one without money", async () => {
  const club = await venue ("sports_club"), { login } = await account (), page = await club.staff ("/settings/staff");
  const member = async () => (await api ("GET", `/v1/providers/${club.id}/members`)).members.find (one => one.login === login);
  await enter (page, { "E-mail or login": login });
  await page.getByRole ("radio", { name: /^Bookings only/ }).check ();
  await press (page, "Add to staff");
  const role = page.getByLabel (`Role of ${login}`);
  await role.waitFor ();
  await checkPage (page, "settings-club-roles");
  assert.deepEqual (await role.getByRole ("option").allTextContents (), ["Front desk", "Bookings only", "Owner"]);
  assert.equal (await role.getByRole ("option", { selected: true }).innerText (), "Bookings only");
  assert.equal ((await member ()).without_money, true);
  await role.selectOption ("Front desk");
  await see (page, "is changed.");
  assert.ok (!(await member ()).without_money);
});
