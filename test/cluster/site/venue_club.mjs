// A sports club: its players on a phone, its owner and its desk.
import assert from "node:assert/strict";
import { account, api, checkPage, task } from "./browser.mjs";
import { book, card, fillContact, follow, inDays, offer, press, see, seeHeading, storedBooking } from "./guest_town.mjs";
import { advanced, dialog, enter, save, section } from "./owner_helpers.mjs";
import { at, button, CONFIRMED, daysTo, FEE_FROM_START, group, inSlots, local, nameUnits, payFromWallet, slot, venue, withWallet } from "./venue.mjs";
import { staffPage } from "./staff_bar.mjs";

/** Three courts at £8 for each half hour. */
async function tennisClub (more, terms) {
  const club = await venue ("sports_club", more);
  const courts = await offer (club, "Tennis", { kind: "sport", ...inSlots (30), price_minor: 800, people: undefined, policy: { opening_hours: true }, terms });
  await nameUnits (courts, "1", "2", "3");
  const play = (name, unit, ...when) => book ([slot (courts, ...when)], undefined, { unit, contact: { name } });
  return { ...club, courts, play, settings: tab => club.staff (`/settings/offers/${courts}?tab=${tab}`) };
}

const on = days => `?from=${inDays (days)}`;

async function bookChoice (page, price) {
  await press (page, "Continue");
  await fillContact (page);
  await press (page, `Book for ${price}`);
  await seeHeading (page, CONFIRMED);
}

task ("V1: a player picks a court in the grid of a day or a week, and books in three taps", async () => {
  const club = await tennisClub ();
  await club.play ("Ben Okri", "1", 2, "18:00", "19:00");
  const page = await club.guest (on (2));
  await button (page, "21:00, Court 1, £16.00").waitFor ();
  assert.equal (await button (page, /^(17:30|18:00|18:30), Court 1|^(0?7:30|21:30)/).count (), 0);
  await checkPage (page, "venue-grid");
  await press (page, "18:00, Court 3, £16.00");
  await see (dialog (page), "£16.00");
  await checkPage (page, "venue-choice");
  await bookChoice (page, "£16.00");
  await see (page, "Tennis · Court 3");
  assert.equal (local ((await storedBooking (page)).items[0].from), `${inDays (2)} 18:00`);
  await press (page, "Change booking");
  await enter (page, { Court: "Court 2" });
  await press (page, "Confirm the change");
  await see (page, "Tennis · Court 2");

  await page.goto (`${club.path}${on (2)}&lang=de`);
  await press (page, "Woche");
  await button (page, /, 18:00, /).nth (6).waitFor ();
  await checkPage (page, "venue-week");
  await button (page, /, 18:00, /).first ().click ();
  await see (dialog (page), "16,00");
  assert.deepEqual (await dialog (page).getByRole ("option").allTextContents (), ["Beliebig", "Platz 3"]);
}, { sample: true });

task ("V2: a booking that crosses into peak time pays each part at its price", async () => {
  const club = await tennisClub (), owner = await club.settings ("prices");
  await press (owner, "Add price");
  for (const day of ["Sat", "Sun"]) await press (owner, day);
  await save (owner, "Peak and off-peak prices", { "Price per half hour": "12", "Start time": "17:00", "End time": "22:00" });
  await checkPage (owner, "venue-prices");
  const page = await club.guest (on (daysTo (6, 3)));
  await button (page, "18:00, Court 1, £16.00").waitFor ();
  await press (page, "Previous day");
  await button (page, "18:00, Court 1, £24.00").waitFor ();
  await press (page, "16:30, Court 1, £20.00");
  await bookChoice (page, "£20.00");
  await see (page, "Tennis, 17:00 – 17:30");
  await save (owner, "Peak and off-peak prices", { "Start time": "", "End time": "" });
  await page.goto (club.path + on (daysTo (5)));
  await button (page, "10:00, Court 1, £24.00").waitFor ();
});

task ("V3: members pay less, book further ahead, and have at most two coming bookings", async () => {
  const club = await tennisClub (), member = await account (), owner = await club.staff ();
  await follow (owner, "Members");
  await press (owner, "Add members");
  await enter (owner, { "E-mail addresses or logins": `nobody-here\n${member.login}`, "Last day of membership": inDays (30) });
  await press (owner, "Save");
  await see (owner, /no account for nobody-here\. .* The others have been added/);
  await owner.keyboard.press ("Escape");
  await owner.getByRole ("rowheader", { name: member.login }).waitFor ();
  await checkPage (owner, "venue-members");
  await follow (owner, "Tennis");
  await enter (group (owner, "Members"), { "Days ahead that they can book": "14", "Discount (%)": "50" });
  await enter (group (owner, "Everybody else"), { "Days ahead that they can book": "3", "Most coming bookings": "2" });
  await save (owner, "Members' price and limits");
  await checkPage (owner, "venue-member-rules");

  const stranger = await club.guest (on (4), { user: await account () });
  await see (stranger, "This day cannot be booked yet.");
  await press (stranger, "Previous day");
  await press (stranger, "10:00, Court 1, £16.00");
  await press (stranger, "Continue");
  await see (stranger, "Book for £16.00");
  assert.equal (await stranger.getByLabel ("Rate", { exact: true }).count (), 0);

  const page = await club.guest (on (14), { user: member });
  for (const clock of ["10:00", "12:00"]) {
    await press (page, `${clock}, Court 1, £8.00`);
    await bookChoice (page, "£8.00");
    await page.goto (club.path + on (14));
  }
  await see (page, "You have reached the limit");
  await api ("POST", `/v1/reservations/${(await api ("GET", `/v1/reservations?provider=${club.id}`)).reservations[0].id}/cancel`, {});
  await follow (owner, "Members");
  await press (owner, `Change last day: ${member.login}`);
  await enter (owner, { "Last day of membership": inDays (-1) });
  await press (owner, "Save");
  await see (owner, "Ended");
  await page.goto (club.path + on (2));
  await button (page, "10:00, Court 1, £16.00").waitFor ();

  await owner.goto (`/staff/${club.id}/settings/offers/${club.courts}?tab=plans`);
  await press (owner, "Edit Members");
  await enter (owner, { "Who can book it": "Everybody" });
  await press (owner, "Save rate plan");
  await see (owner, /^−50%$/);
});

task ("V4: book every Tuesday across a clock change, skip a clash, and change one date or all later ones", async () => {
  const club = await tennisClub ();
  let first = daysTo (2);
  while (at (first, "19:00").slice (11) === at (first + 28, "19:00").slice (11)) first += 7;
  await club.play ("Ben Okri", "2", first + 7, "19:00", "20:00");
  const page = await club.guest (on (first), { user: await account () });
  await press (page, "19:00, Court 2, £16.00");
  await press (page, "Repeat weekly");
  await enter (page, { "Last date": inDays (first + 35) });
  await see (page, "Book 5 dates");
  await see (page, "1 date is not possible");
  await page.getByRole ("checkbox").last ().uncheck ();
  await checkPage (page, "venue-series-new");
  await fillContact (page);
  await press (page, "Book 4 dates for £64.00");
  await seeHeading (page, CONFIRMED);
  const { series } = await storedBooking (page);
  const expectStarts = async (...clocks) => assert.deepEqual (
    (await api ("GET", `/v1/series/${series}`)).dates.filter (date => date.stage === "confirmed").map (date => local (date.item.from)),
    clocks.map ((clock, index) => `${inDays (first + [0, 14, 21, 28][index])} ${clock}`));
  await expectStarts ("19:00", "19:00", "19:00", "19:00");

  await press (page, "Change booking");
  await enter (page, { Time: "18:00" });
  await press (page, "Confirm the change");
  await see (page, "Your booking has been changed.");
  await see (page, /^Tennis · Court 2.*18:00 – 19:00/);
  await page.getByText ("All dates (4)").click ();
  await checkPage (page, "venue-series");
  await section (page, "Series").getByRole ("link").nth (1).click ();
  await press (page, "Change this and all later dates");
  await enter (page, { Time: "20:00" });
  await press (page, "Change 2 dates");
  await see (page, "The series has been changed.");
  await expectStarts ("18:00", "19:00", "20:00", "20:00");
  await see (page, "Tennis · Court 2");
  await press (page, "Cancel this and all later dates");
  await press (page, "Cancel 2 dates");
  await seeHeading (page, "This booking is cancelled");
  await expectStarts ("18:00", "19:00");
});

task ("V4: the desk books a season for a member", async () => {
  const club = await tennisClub (), member = await account ();
  await api ("POST", `/v1/providers/${club.id}/groups`, { group: "Members", logins: [member.login] });
  await api ("PUT", `/v1/users/${member.login}/profile`, { profile: { name: "Ann Daly" }, show_name: true });
  const desk = await club.staff (`/diary?day=${inDays (2)}`);
  await follow (desk, "Book Court 3 at 19:00");
  await enter (desk, { Member: "Ann Daly" });
  await press (desk, "Repeat weekly");
  await press (desk, "Book 10 dates for £160.00");
  await see (desk, "All dates (10)");
  await checkPage (desk, "venue-desk-series");
  const { customer, assignments } = await storedBooking (desk);
  assert.deepEqual ([customer, assignments[0].units], [member.id, ["3"]]);
});

task ("V4: a series leaves out the dates after the end of a membership", async () => {
  const club = await tennisClub (), user = await account ();
  await api ("POST", `/v1/providers/${club.id}/groups`, { group: "Members", logins: [user.login], last_day: inDays (60) });
  await api ("PATCH", `/v1/offers/${club.courts}`, { rate_plans: [{ code: "members", name: "Members", group: "Members", percent: -50 }] });
  const page = await club.guest (on (2), { user });
  await press (page, "19:00, Court 2, £8.00");
  await press (page, "Repeat weekly");
  await see (page, "The members' price does not apply on this date.");
});

task ("V5: close all courts for rain, see who is affected, and refund them without a fee", async () => {
  const club = await tennisClub ({}, { cancellation: [{ kind: "percent", value: 100 }] });
  const morning = await club.play ("Ben Okri", "1", 1, "09:00", "10:00");
  await club.play ("Eva Rossi", "1", 1, "15:00", "16:00");
  const page = await club.guest (on (1), { user: await withWallet (5000) });
  await press (page, "18:00, Court 2, £16.00");
  await bookChoice (page, "£16.00");
  await payFromWallet (page, "£16.00");
  await see (page, /^Paid$/);

  const desk = await club.staff (`/diary?day=${inDays (1)}`);
  await press (desk, "Close for a time");
  await enter (desk, { Reason: "Rain", From: "14:00" });
  await see (desk, "Close and cancel 2 bookings");
  assert.deepEqual (await dialog (desk).getByRole ("rowheader").allTextContents (), ["Eva Rossi", "Ann Daly"]);
  await checkPage (desk, "venue-close");
  await press (desk, "Close and cancel 2 bookings");
  await seeHeading (page, "This booking is cancelled");
  await see (page, "Closed · Rain");
  await see (page, /^Refunded\s*£16\.00$/);
  assert.equal ((await api ("GET", `/v1/reservations/${morning.id}`)).state, "confirmed");
  await page.goto (club.path + on (1));
  await see (page, /Closed.*Rain/);
  assert.equal (await button (page, /^18:00/).count (), 0);
  await press (desk, "Open again");
  await button (desk, "Open again").waitFor ({ state: "detached" });
  await page.reload ();
  await button (page, "18:00, Court 2, £16.00").waitFor ();
});

task ("V6: a second kind of ticket shares the places of a class", async () => {
  const club = await tennisClub (), owner = await club.staff ("/settings/offers"), monday = daysTo (1);
  await press (owner, "New class");
  await enter (owner, { Name: "Beginners", Places: "8", "Price per place and hour": "10", "Court 2": true });
  await press (owner, "Add class");
  await follow (owner, "Sessions and photos");
  await enter (owner.locator ("form", { hasText: "Add ticket" }), { Name: "Child", "Price per place and hour": "5" });
  await checkPage (owner, "venue-ticket-new");
  await press (owner, "Add ticket");
  await see (owner, "Beginners: Child is now among your offers.");
  const page = await club.guest (on (monday));
  await button (card (page, "Beginners: Child"), /18:00 8 places left/).click ();
  await enter (page, { Places: "3" });
  await bookChoice (page, "£15.00");
  await page.goto (club.path + on (monday));
  await page.getByRole ("button", { name: /18:00 5 places left/ }).nth (1).waitFor ();
  await owner.goto (`/staff/${club.id}/diary?day=${inDays (monday)}`);
  await see (owner, "Shares the places of Beginners");
  await checkPage (owner, "venue-diary-tickets");
});

task ("V6: a class has eight places and takes a court", async () => {
  const club = await tennisClub (), owner = await club.staff ("/settings/offers"), monday = daysTo (1);
  await press (owner, "New class");
  await enter (owner, { Name: "Beginners", Places: "8", "Price per place and hour": "10", "Court 2": true });
  await checkPage (owner, "venue-class-new");
  await press (owner, "Add class");
  await seeHeading (owner, "Beginners");
  const page = await club.guest (on (monday));
  await button (page, /^18:00, Court 1/).waitFor ();
  assert.equal (await button (page, /^18:00, Court 2/).count (), 0);
  await checkPage (page, "venue-class");
  for (const [left, places] of [[8, 3], [5, 5]]) {
    await button (page, new RegExp (`18:00 ${left} places left`)).click ();
    await enter (page, { Places: String (places) });
    await bookChoice (page, `£${places}0.00`);
    await page.goto (club.path + on (monday));
  }
  await button (card (page, "Beginners"), /18:00 Taken/).click ();
  await button (page, "Join the waiting list").waitFor ();
  await owner.goto (`/staff/${club.id}/diary?day=${inDays (monday)}`);
  await see (owner, "5 × Beginners");
  assert.equal (await owner.getByRole ("link", { name: "Book Court 2 at 18:00" }).count (), 0);
  await checkPage (owner, "venue-diary-class");
  await enter (owner, { Date: inDays (monday + 7) });
  await owner.getByRole ("link", { name: "Add a participant" }).click ();
  await button (owner, "Book for £10.00").waitFor ();
  const { id, terms } = (await api ("GET", `/v1/offers?provider=${club.id}`)).offers.find (one => one.name === "Beginners");
  assert.deepEqual (terms.cancellation, FEE_FROM_START);
  await api ("PATCH", `/v1/offers/${id}`, { price_minor: 100 });
  await owner.goto (`/staff/${club.id}/new?from=${at (monday + 1, "10:00")}`);
  await button (owner, "Book for £16.00").waitFor ();
  await owner.getByLabel ("Court type").selectOption (id);
  await button (owner, "Book for £1.00").waitFor ();
  for (const [label, value] of [["Date", inDays (monday + 7)], ["Time", "18:00"]])
    assert.equal (await owner.getByLabel (label, { exact: true }).inputValue (), value);
});

task ("V9: a club's diary by day, week and month, and the hours used", async () => {
  const club = await tennisClub ();
  await club.play ("Ben Okri", "2", 2, "09:30", "11:00");
  await book ([2, 9, 16].map (days => slot (club.courts, days, "19:00", "20:00")), undefined, { contact: { name: "Ann Daly" } });
  const desk = await club.staff ();
  await enter (desk, { Date: inDays (2) });
  await see (desk, "Ben Okri");
  const hours = await desk.getByRole ("rowheader").allTextContents ();
  assert.deepEqual ([hours[0], hours.at (-1)], ["08:00", "21:00"]);
  for (const view of ["Day", "Week", "Month"]) {
    await press (desk, view);
    await desk.getByRole ("link", { name: /9:30–11:00 Ben Okri Court 2/ }).waitFor ();
    await checkPage (desk, `venue-diary-${view}`);
  }
  await follow (desk, "Bookings");
  await desk.getByRole ("row", { name: /Ann Daly \d 3 × Tennis .* 3 × 1 hour/ }).waitFor ();
  await follow (desk, "Ann Daly");
  await desk.getByRole ("row", { name: /1 × 2 half hours £8\.00 .* £16\.00/ }).first ().waitFor ();
  await staffPage (desk, "Reports");
  await enter (desk, { Period: "Next 30 days" });
  await see (desk, /^Hours used\s*4\.5$/);
});

task ("a new time zone asks what the coming bookings keep", async () => {
  const club = await tennisClub (), { id } = await club.play ("Ben Okri", "1", 2, "18:00", "19:00");
  const owner = await club.staff ("/settings/details");
  const zoneOf = async () => (await api ("GET", `/v1/providers/${club.id}`)).zone, before = await zoneOf ();
  await advanced (owner);
  await enter (owner, { "Time zone": "Europe/Athens" });
  await press (owner, "Save");
  await press (owner, "Cancel the change of time zone");
  assert.equal (await owner.getByLabel ("Time zone", { exact: true }).inputValue (), before);
  assert.equal (await zoneOf (), before);
  await owner.getByText ("is not changed yet").waitFor ({ state: "hidden" });
  await enter (owner, { "Time zone": "Europe/Athens" });
  await press (owner, "Save");
  await owner.getByRole ("radio", { name: "18:00 stays 18:00" }).check ();
  await checkPage (owner, "venue-zone");
  await save (owner, "Business");
  await owner.goto (`/staff/${club.id}/bookings/${id}`);
  await see (owner, "18:00 – 19:00");
});

task ("opening hours appear in order of time", async () => {
  const club = await tennisClub ({ opening: { times: [{ from_minute: 1080, to_minute: 1320 }, { from_minute: 600, to_minute: 840 }] } });
  await see (await club.guest (), /^10:00 – 14:00\s18:00 – 22:00$/);
  assert.equal (await (await club.staff ("/settings/hours")).getByLabel ("Opens").first ().inputValue (), "10:00");
});

task ("V1: a player whose court is taken meanwhile gets another, and two rackets", async () => {
  const club = await tennisClub ();
  await api ("PATCH", `/v1/offers/${club.courts}`, { extras: [{ code: "racket", name: "Racket", price_minor: 300, per: "stay" }] });
  const page = await club.guest (on (2));
  await press (page, "18:00, Court 1, £16.00");
  await press (page, "Continue");
  await club.play ("Ben Okri", "1", 2, "18:00", "19:00");
  await page.getByRole ("checkbox", { name: "Racket" }).check ();
  await enter (page, { "Quantity: Racket": "2" });
  await see (page, "Court 1 is taken at that time.");
  await checkPage (page, "venue-court-taken");
  await press (page, "Take any that is free");
  await fillContact (page);
  await press (page, "Book for £22.00");
  await seeHeading (page, CONFIRMED);
});

task ("V4: moving a series leaves each date its own price", async () => {
  const club = await tennisClub (), desk = await club.staff (`/diary?day=${inDays (2)}`);
  await follow (desk, "Book Court 3 at 19:00");
  await enter (desk, { Name: "Ann Daly" });
  await press (desk, "Repeat weekly");
  await press (desk, "Book 10 dates for £160.00");
  await see (desk, "All dates (10)");
  const { id, items: [item] } = await storedBooking (desk);
  await api ("POST", `/v1/reservations/${id}/move`, { items: [{ ...item, agreed_price_minor: 0 }] });
  await desk.reload ();
  await press (desk, "Change this and all later dates");
  await enter (desk, { Time: "20:00" });
  await see (dialog (desk), /20:00 – 21:00.*New total£144.00/);
  await press (desk, "Change 10 dates");
  await see (desk, "The series has been changed.");
});

task ("V9: a booking on a quota's court is in the diary once, and keeps its offer when it is moved", async () => {
  const club = await tennisClub ({ kind: "other" }); // a club has no plan
  const juniors = await offer (club, "Juniors", { kind: "sport", ...inSlots (30), price_minor: 300, people: undefined, capacity: 3, quota: club.courts });
  await book ([slot (juniors, 2, "10:00", "11:00")], undefined, { contact: { name: "Ben Okri" } });
  const desk = await club.staff (`/plan?day=${inDays (2)}`);
  await desk.getByRole ("link", { name: /^Ben Okri/ }).focus ();
  for (const key of ["Space", "ArrowDown", "ArrowRight", "Enter"]) await desk.keyboard.press (key);
  await button (desk, "Move for £6.00").waitFor ();
  assert.doesNotMatch (await desk.getByRole ("main").innerText (), /another type|Not shown/);
  await press (desk, "Move for £6.00");
  await group (desk, "Unit 2").getByRole ("link", { name: /^Ben Okri/ }).waitFor ();
  await desk.goto (`/staff/${club.id}/diary?day=${inDays (2)}`);
  await desk.getByRole ("link", { name: "10:30–11:30 Ben Okri Court 2" }).click ();
  await seeHeading (desk, "Ben Okri");
  assert.equal ((await storedBooking (desk)).items[0].offer, juniors);
});
