// Halls and bands: one calendar for several offers, and a wedding from the request to another date.
import assert from "node:assert/strict";
import { api, checkPage, settled, task, visit } from "./browser.mjs";
import { book, card, fillContact, follow, inDays, offer, press, see, seeHeading, select, stay, storedBooking } from "./guest_town.mjs";
import { enter, save } from "./owner_helpers.mjs";
import { at, button, CONFIRMED, date, daysTo, FEE_FROM_START, inSlots, payFromWallet, slot, tenth, venue, withWallet } from "./venue.mjs";
import { staffPage } from "./staff_bar.mjs";

const wizard = ({ id, user }) => visit (`/setup/${id}?step=offers`, { user });
const offersOf = async ({ id }) => Object.fromEntries ((await api ("GET", `/v1/offers?provider=${id}`)).offers.map (one => [one.name, one.id]));
const gig = (band, name, more) => offer (band, name, { kind: "band", capacity: 1, people: undefined, price_minor: 50000, ...more });

async function add (page, noun, values, takes) {
  await enter (page, values);
  if (takes) await page.getByRole ("radio", { name: takes }).check ();
  await press (page, `Add ${noun}`);
  await page.getByRole ("row", { name: new RegExp (`${values.Name}.*On sale`) }).waitFor ();
  await settled (page);
}

async function approve (desk) {
  await follow (desk, "Diary");
  await see (desk, "New request");
  await staffPage (desk, "Today");
  await follow (desk, "Requests (1)");
  await press (desk, "Approve: Ann Daly");
  await see (desk, "No request waits");
}

task ("V7: one hall is sold by the day and by the hour, whole or in halves, with cleaning time", async () => {
  const hall = await venue ("conference_hall"), owner = await wizard (hall);
  await add (owner, "hall", { Name: "Great hall", "Booked by the": "Day", "Flat price for the day": "900", "Cleaning after (minutes)": "60" });
  await add (owner, "hall", { Name: "Hourly hall", "Booked by the": "Hour", "Price per hour": "100" });
  for (const Name of ["East", "West"]) await add (owner, "hall", { Name, "Booked by the": "Hour", "Price per hour": "60" }, /part of .* hall/);
  await checkPage (owner, "venue-wizard-hall");
  const offers = await offersOf (hall);
  await book ([slot (offers.East, 5, "12:00", "14:00")]);
  await book ([stay (offers["Great hall"], 6)]);
  const page = await hall.guest (`?from=${inDays (5)}`);
  await see (card (page, "Great hall"), "Sold out");
  for (const [name, start] of [["West", "12:00 £60.00"], ["East", "14:00 Taken"], ["East", "15:00 £60.00"], ["Hourly hall", "14:00 Taken"]])
    await button (card (page, name), start).waitFor ();
  await checkPage (page, "venue-hall");
  await press (page, "Next day");
  await button (card (page, "West"), "12:00 Taken").waitFor ();

  await owner.goto (`/staff/${hall.id}/settings/offers/${offers.East}`);
  await follow (owner, "Advanced");
  await save (owner, "Shared calendar", { "Cleaning after (minutes)": "" });
  await checkPage (owner, "venue-calendar");
  await press (page, "Previous day");
  await button (card (page, "East"), "14:00 £60.00").waitFor ();

  assert.deepEqual ((await api ("GET", `/v1/offers/${offers.East}`)).terms.cancellation, FEE_FROM_START);
  await page.goto (`${hall.path}?from=${inDays (8)}`);
  await see (card (page, "Great hall"), /Free cancellation until .*8:00/);
  await see (card (page, "Great hall"), "8:00 – 23:00");
  await select (page, "Great hall");
  await follow (page, "Continue");
  await see (page, /· 0?8:00 – 23:00/);
});

task ("V7: a whole hall that is added after its halves takes both", async () => {
  const hall = await venue ("conference_hall");
  await gig (hall, "East", { kind: "hall" });
  const owner = await wizard (hall), byDay = { "Booked by the": "Day", "Flat price for the day": "400" };
  await add (owner, "hall", { Name: "West", ...byDay }, "A separate space");
  await add (owner, "hall", { Name: "Whole", ...byDay }, "All these spaces together");
  const { East, West, Whole } = await offersOf (hall);
  for (const item of [stay (East, 4), stay (West, 4), stay (Whole, 5)]) await book ([item]);
  const page = await hall.guest (`?from=${inDays (5)}`);
  for (const half of ["East", "West"]) await see (card (page, half), "Sold out");
  const desk = await hall.staff ();
  await press (desk, "Close for a time");
  await enter (desk, { "What is closed": "All of “East”" });
  await see (desk, "This also closes Whole, which");
  await checkPage (desk, "venue-close-part");
});

task ("V7: the wizard puts a band's two packages on one calendar", async () => {
  const band = await venue ("band"), owner = await wizard (band);
  await add (owner, "offer", { Name: "Evening", "Price per day": "800" });
  await add (owner, "offer", { Name: "All day", "Price per day": "1400" });
  await see (card (await band.guest (`?from=${inDays (tenth + 1)}`), "Evening"), /Free cancellation until .* 10 .*23:59/);
  await book ([stay ((await offersOf (band)).Evening, 20)]);
  await see (card (await band.guest (`?from=${inDays (20)}`), "All day"), "Sold out");
});

task ("V7: an owner is told that two packages share no calendar, and joins them", async () => {
  const band = await venue ("band");
  await book ([stay (await gig (band, "Evening"), 20)]);
  await gig (band, "All day");
  const owner = await band.staff ();
  await follow (owner, "Calendar of Evening");
  await see (owner, "can be booked at the same time as all your others");
  await follow (owner, "Offers");
  await press (owner, "Share one calendar");
  await press (owner, "Share it");
  await see (owner, "Your offers share one calendar.");
  await button (owner, "Share one calendar").waitFor ({ state: "detached" });
  await see (card (await band.guest (`?from=${inDays (20)}`), "All day"), "Sold out");
});

task ("V8: request a hall and a band for a free day, pay both deposits, and request another date", async () => {
  const hall = await venue ("conference_hall"), band = await venue ("band");
  const asked = { policy: { approval: true }, terms: { deposit: { kind: "percent", value: 20 } } };
  const room = await offer (hall, "Great hall", { kind: "hall", capacity: 1, people: 120, price_minor: 90000, ...asked });
  await book ([stay (room, tenth + 1)]);
  await book ([stay (await gig (band, "Evening", asked), tenth + 2)]);
  const page = await hall.guest (`?from=${inDays (tenth)}`, { user: await withWallet (50000) });
  await select (page, "Great hall");
  await follow (page, "Continue");
  await follow (page, "Add another business");
  await follow (page, band.name);
  await date (page, 13).click ();
  await see (page, "Your selection is now for");
  await checkPage (page, "venue-month");
  for (const taken of [11, 12]) assert.ok (await date (page, taken).isDisabled ());
  await select (page, "Evening");
  await follow (page, "Continue");
  await fillContact (page);
  await enter (page, { "Number of guests": "80", "Start time": "19:30" });
  await see (page, "you confirm it by paying £280.00");
  await checkPage (page, "venue-event-checkout");
  await press (page, "Request for £1,400.00");
  await seeHeading (page, "Your request has been sent");
  const desks = [await hall.staff (), await band.staff ()];
  for (const desk of desks) await approve (desk);
  await seeHeading (page, "Your request has been approved");
  await checkPage (page, "venue-event-approved");
  await payFromWallet (page, "£280.00");
  await seeHeading (page, CONFIRMED);

  await press (page, "Change booking");
  await date (page, 20).click ();
  await checkPage (page, "venue-event-change");
  await press (page, "Request this date");
  await seeHeading (page, "Your request has been sent");
  await follow (page, "View booking");
  await follow (page, "View request");
  for (const desk of desks) await approve (desk);
  await see (page, "Your booking has been changed.");
  const { items } = await storedBooking (page);
  assert.deepEqual (items.map (item => [item.from, item.people]), [[inDays (tenth + 10), 80], [inDays (tenth + 10), undefined]]);
  await see (page, "£720.00");
  await desks[1].goto (`/staff/${band.id}/diary?day=${inDays (tenth)}`);
  await desks[1].getByRole ("link", { name: `19:30 Ann Daly Evening · ${hall.name}` }).waitFor ();
  await follow (page, "Receipts and invoices");
  await see (page, /^Ann Daly · \w+,? 13 \w+ \d{4}$/);
});

task ("V8: a guest without an account requests another date", async () => {
  const band = await venue ("band");
  await gig (band, "Evening", { policy: { approval: true } });
  const page = await band.guest (`?from=${inDays (tenth)}`), desk = await band.staff ();
  await select (page, "Evening");
  await follow (page, "Continue");
  await fillContact (page);
  await press (page, "Request for £500.00");
  await approve (desk);
  await press (page, "Change booking");
  await date (page, 20).click ();
  await press (page, "Request this date");
  await seeHeading (page, "Your request has been sent");
  await desk.goto (`/staff/${band.id}/bookings/${(await storedBooking (page)).id}`);
  await see (desk, /Booked so far: .* 10 .*£500.00/);
  await checkPage (desk, "venue-replaced");
  await approve (desk);
  await see (page, "Your booking has been changed.");
  assert.equal ((await storedBooking (page)).items[0].from, inDays (tenth + 10));
});

task ("V9: a band sees venue and start time, and no hotel's words", async () => {
  const band = await venue ("band");
  await gig (band, "Evening");
  const desk = await band.staff ("/new");
  const checkWords = async () => assert.doesNotMatch (await desk.getByRole ("main").innerText (), /night|room|arrival|departure|\bstay/i);
  await enter (desk, { Name: "Ann Daly", Venue: "Town Hall", "Start time": "19:30", Date: inDays (tenth) });
  await checkWords ();
  await press (desk, "Book for £500.00");
  await see (desk, "Town Hall");
  await checkWords ();
  await follow (desk, "Bookings");
  await desk.getByRole ("row", { name: /Town Hall.*19:30 1 day/ }).waitFor ();
  await checkWords ();
  await follow (desk, "Diary");
  await enter (desk, { Date: inDays (tenth) });
  await desk.getByRole ("link", { name: "19:30 Ann Daly Evening · Town Hall" }).waitFor ();
  await checkPage (desk, "venue-diary-band");
});

task ("V9: the hours after midnight are in the diary of the evening before", async () => {
  for (const times of [[[480, 1560]], [[480, 1440], [0, 120]]]) {
    const hall = await venue ("conference_hall", { opening: { times: times.map (([from_minute, to_minute]) => ({ from_minute, to_minute })) } });
    const room = await gig (hall, "Studio", { kind: "hall", ...inSlots (30) }), day = daysTo (3);
    await book ([{ offer: room, from: at (day, "20:00"), to: at (day + 1, "01:00") }], undefined, { contact: { name: "Ben Okri" } });
    const desk = await hall.staff (`/diary?view=day&day=${inDays (day)}`);
    await desk.getByRole ("row", { name: /^00:00 Ben Okri/ }).waitFor ();
    const hours = await desk.getByRole ("rowheader").allTextContents ();
    assert.deepEqual ([hours[0], hours.at (-1)], ["08:00", "01:00"]);
    await checkPage (desk, "venue-diary-night");
    await desk.clock.setFixedTime (at (day + 1, "00:30"));
    await desk.goto (`/staff/${hall.id}/diary?view=day`);
    await desk.getByRole ("row", { name: /^00:00 Ben Okri/ }).waitFor ();
    await press (desk, "Week");
    await desk.getByRole ("listitem").getByText ("Ben Okri").waitFor ();
  }
});

task ("the hour that repeats when the clocks go back has two names", async () => {
  const hall = await venue ("conference_hall", { opening: undefined });
  await gig (hall, "Studio", { kind: "hall", ...inSlots (30) });
  let day = daysTo (0);
  while (at (day - 1, "12:00").slice (11) >= at (day, "12:00").slice (11)) day += 7;
  const page = await hall.guest (`?from=${inDays (day)}`);
  for (const name of [/^0?1:00 BST/, /^0?1:00 GMT/]) await button (page, name).waitFor ();
});

task ("confirming a hold that has just been confirmed is no error", async () => {
  const band = await venue ("band");
  const { id } = await book ([stay (await gig (band, "Evening"), 20)], undefined, { mode: "hold", contact: { name: "Ben Okri" } });
  const desk = await band.staff (`/bookings/${id}`);
  await desk.route ("**/confirm", async route => {
    await api ("POST", `/v1/reservations/${id}/confirm`, {});
    await route.continue ();
  });
  await press (desk, "Confirm");
  await see (desk, "The booking of Ben Okri is confirmed.");
});

task ("a hall for any time of day is sold at night, and a search for whole days finds it", async () => {
  const hall = await venue ("conference_hall");
  await add (await wizard (hall), "hall", { Name: "Studio", "Booked by the": "Hour", "Price per hour": "40", "at any time of day": true });
  const page = await hall.guest ();
  await page.goto (`/search?kind=hall&from=${inDays (5)}&text=${hall.name}`);
  await see (page, "From £40.00 for 1 hour");
  await checkPage (page, "venue-search");
  await follow (page, `${hall.name} · Studio`);
  await button (page, "23:00 £40.00").waitFor ();
});

task ("V9: the diary names the days of an hourly booking that lasts several", async () => {
  const hall = await venue ("conference_hall"), friday = daysTo (5);
  const hours = await gig (hall, "Barn", { kind: "hall", ...inSlots (30) });
  await book ([{ offer: hours, from: at (friday, "18:00"), to: at (friday + 2, "11:00") }]);
  const desk = await hall.staff (`/diary?view=week&day=${inDays (friday)}`);
  for (const time of [/^18:00–Sun .*11:00/, /^Fri .*18:00–Sun .*11:00/, /^Fri .*18:00–11:00/]) await see (desk, time);
  await checkPage (desk, "venue-long-hire");
});

task ("V7: a package that only the booking itself blocks is not called taken", async () => {
  const band = await venue ("band"), use = { resources: ["Band"] };
  const evening = await gig (band, "Evening", { use });
  await gig (band, "Full day", { use, price_minor: 90000 });
  const desk = await band.staff (`/bookings/${(await book ([stay (evening, 20)])).id}`);
  await press (desk, "Change booking");
  await desk.getByRole ("dialog").getByRole ("combobox").selectOption ({ index: 1 });
  await button (desk, "Change for £900.00").waitFor ();
  await settled (desk);
  assert.deepEqual (await desk.getByRole ("dialog").getByRole ("option").allTextContents (), ["Evening", "Full day"]);
});

task ("V5: a closure that takes one day of two says that it shortens the booking", async () => {
  const band = await venue ("band"), evening = await gig (band, "Evening");
  await book ([stay (evening, 20), stay (evening, 22)]);
  const desk = await band.staff (`/diary?view=day&day=${inDays (20)}`);
  await press (desk, "Close for a time");
  await press (desk, "Close, and shorten or cancel 1 booking");
  await see (desk, "Closed. 1 booking shortened or cancelled.");
});

task ("V8: cancelling names the fee of an earlier change", async () => {
  const hall = await venue ("conference_hall"), user = await withWallet (100);
  const barn = await gig (hall, "Barn", { kind: "hall", terms: { cancellation: [{ kind: "percent", value: 20 }] } });
  const yard = await gig (hall, "Yard", { kind: "hall" });
  const { id } = await book ([stay (barn, 20), stay (yard, 22)], user.token);
  await api ("POST", `/v1/reservations/${id}/move`, { items: [stay (yard, 22)] }, user.token);
  const page = await visit (`/bookings/${id}`, { user });
  await press (page, "Cancel booking");
  await see (page.getByRole ("dialog"), /Fees for earlier changes\s*£100.00/);
  await button (page, "Cancel at no further charge").waitFor ();
  await checkPage (page, "venue-cancel-after-fee");
});

task ("V7: a booking keeps its hours until the owner applies the new ones", async () => {
  const hall = await venue ("conference_hall"), user = await withWallet (100);
  const use = to_minute => ({ resources: ["Barn"], day_period: { from_minute: 600, to_minute } });
  const barn = await gig (hall, "Barn", { kind: "hall", use: use (1380) }), { id } = await book ([stay (barn, 20)], user.token);
  await api ("PATCH", `/v1/offers/${barn}`, { use: use (960) });
  const page = await visit (`/bookings/${id}`, { user }), owner = await hall.staff (`/diary?day=${inDays (20)}`);
  for (const one of [page, owner]) await see (one, "10:00 – 23:00");
  await owner.goto (`/staff/${hall.id}/settings/offers/${barn}?tab=calendar`);
  await save (owner, "Shared calendar", { "Apply to coming bookings too": true });
  await page.reload ();
  await see (page, "10:00 – 16:00");
});

task ("V7: the owner sees which bookings clash", async () => {
  const band = await venue ("band");
  const { id, reference } = await book ([stay (await gig (band, "Evening"), 20)], undefined, { contact: { name: "Ben Okri" } });
  await book ([stay (await gig (band, "All day"), 20)], undefined, { contact: { name: "Eva Rossi" } });
  const owner = await band.staff ("/settings/offers");
  await press (owner, "Share one calendar");
  await press (owner, "Share it");
  await see (owner, /Bookings in the way: .*(Ben Okri|Eva Rossi)/);
  assert.equal (await owner.getByText (/are booked twice|incomplete/).count (), 0);
  // Only an earlier release can have sold something twice, so the answer is made up here.
  const conflict = { name: "Band", starts_at: at (20, "00:00"), bookings: [{ reservation: id, reference, guest: "Ben Okri" }], more: true };
  await owner.route ("**/double-bookings*", route => route.fulfill ({ json: route.request ().url ().includes ("first_day")
    ? { conflicts: [conflict], unlisted: 0 } : { conflicts: [], unlisted: 0, next_day: inDays (10) } }));
  await owner.reload ();
  await see (owner, "These are booked twice.");
  await checkPage (owner, "venue-double-bookings");
  await follow (owner, `Ben Okri · ${reference}`);
  await seeHeading (owner, "Ben Okri");
});
