// Tables: other party sizes, shifts, nights that go past midnight, and deposits.
import assert from "node:assert/strict";
import { api, checkPage, task } from "./browser.mjs";
import { book, fillContact, inDays, offer, press, see, seeHeading, storedBooking } from "./guest_town.mjs";
import { advanced, dialog, enter, saveAll } from "./owner_helpers.mjs";
import { CONFIRMED, daysTo, group, inSlots, local, nameUnits, payFromWallet, slot, venue, withWallet } from "./venue.mjs";

/** Open from noon until 02:00, with one table each for 2, 4 and 8. */
async function bistro (more) {
  const turn_times = [{ people: 2, minutes: 90 }, { people: 4, minutes: 120 }, { people: 8, minutes: 150 }];
  const house = await venue ("restaurant", { opening: { times: [{ from_minute: 720, to_minute: 1560 }] }, seating: { turn_times } });
  const sizes = {};
  for (const { people } of turn_times) {
    sizes[people] = await offer (house, `Table for ${people}`, { kind: "table", ...inSlots (15), people, price_minor: 0, ...more });
    await nameUnits (sizes[people], `T${people}`);
  }
  return { ...house, sizes };
}

async function bookTable (page) {
  await fillContact (page);
  await press (page, "Book this table");
  await seeHeading (page, CONFIRMED);
}

task ("T1: a party of another size gets the table, turn time and deposit of a new booking", async () => {
  const house = await bistro ({ party_price: { least_people: 6, person_minor: 1000 }, terms: { deposit: { kind: "percent", value: 100 } } });
  const page = await house.guest (`/table?day=${inDays (3)}`, { user: await withWallet (9000) });
  await bookTable (page);
  for (const [people, size, end] of [[3, 4, "21:00"], [4, 4, "21:00"], [2, 2, "20:30"], [4, 4, "21:00"], [6, 8, "21:30"]]) {
    await press (page, "Change booking");
    await enter (page, { Guests: String (people) });
    await see (dialog (page), new RegExp (`${people} guests.*19:00 – ${end}`));
    if (people === 6) {
      await checkPage (page, "venue-party-change");
      await payFromWallet (page, "£60.00");
    }
    await press (page, "Confirm the change");
    await dialog (page).waitFor ({ state: "detached" });
    await see (page, `${people} guests`);
    const { items: [item], total_minor } = await storedBooking (page);
    assert.deepEqual ([item.offer, local (item.to).slice (11), total_minor], [house.sizes[size], end, people === 6 ? 6000 : 0]);
  }
  await book ([slot (house.sizes[8], 4, "18:00", "20:00", { people: 8 })]);
  await press (page, "Change booking");
  await enter (page, { Date: inDays (4) });
  await see (page, "No table is free at 19:00.");
  await press (page, "20:00");
  await press (page, "Confirm the change");
  await dialog (page).waitFor ({ state: "detached" });
  await see (page, "20:00 – 22:30");
});

task ("T2: lunch and dinner have their own turn times and pacing", async () => {
  const house = await bistro (), owner = await house.staff ("/settings/tables");
  await advanced (owner);
  await press (owner, "Add shift");
  await enter (group (group (owner, "Shift 1"), "Turn time 1"), { Minutes: "60" });
  await enter (group (owner, "Shift 1"), { "Most guests who arrive in a quarter hour": "4" });
  await saveAll (owner);
  await checkPage (owner, "venue-shifts");
  for (const times of [["13:00", "14:00"], ["19:00", "20:00"]]) await book ([slot (house.sizes[4], 3, ...times, { people: 4 })]);
  const page = await house.guest (`/table?day=${inDays (3)}`);
  await see (page, "The table is yours until 20:30.");
  await enter (page, { Time: "13:00" });
  await see (page, "These times are free:");
  await press (page, "13:15");
  await see (page, "The table is yours until 14:15.");
});

task ("T2: Friday's 00:15 table belongs to Friday, for the guest, the host and the reports", async () => {
  const house = await bistro (), friday = inDays (daysTo (5)), saturday = inDays (daysTo (5) + 1);
  const page = await house.guest (`/table?day=${friday}`);
  await enter (page, { Time: "00:15" });
  await see (page, "The night from Friday to Saturday");
  await checkPage (page, "venue-late-table");
  await bookTable (page);
  await see (page, "The night from Friday to Saturday");
  assert.equal (local ((await storedBooking (page)).items[0].from), `${saturday} 00:15`);
  for (const [date, Time] of [[friday, "23:00"], [saturday, "00:15"]]) {
    await press (page, "Change booking");
    await enter (page, { Time });
    await press (page, "Confirm the change");
    await dialog (page).waitFor ({ state: "detached" });
    assert.equal (local ((await storedBooking (page)).items[0].from), `${date} ${Time}`);
    await page.reload ();
  }
  const host = await house.staff (`/tables?day=${friday}`);
  await host.getByRole ("button", { name: /Ann Daly \(2\), 0?0:15/ }).waitFor ();
  await host.getByRole ("link", { name: "New booking" }).click ();
  await enter (host, { Time: "00:30", Name: "Ben Okri" });
  await host.getByRole ("button", { name: /^Book 0?0:30/ }).click ();
  await see (host, "4 covers");
  await checkPage (host, "venue-late-host");
  await press (host, "Next day");
  await see (host, "0 covers");
  assert.equal (await host.getByText ("Ann Daly").count (), 0);
  await host.goto (`/staff/${house.id}/reports?from=${friday}&to=${friday}`);
  await see (host, /^Covers\s*4$/);
});

task ("a party can be seated early, but is no no-show before its time", async () => {
  const house = await bistro (), page = await house.guest (`/table?day=${inDays (3)}`);
  await enter (page, { Time: "19:00" });
  await bookTable (page);
  const { id, items: [{ from }] } = await storedBooking (page);
  const host = await house.staff ("/tables");
  for (const [minutes, buttons] of [[-30, 0], [5, 1]]) {
    await host.clock.setFixedTime (Date.parse (from) + minutes * 60000);
    await host.goto (`/staff/${house.id}/bookings/${id}`);
    await host.getByRole ("button", { name: "Check in", exact: true }).waitFor ();
    assert.equal (await host.getByRole ("button", { name: "No-show" }).count (), buttons);
  }
});

task ("T3: parties of six or more pay a deposit for each person, at tables that cost nothing", async () => {
  const house = await bistro (), owner = await house.staff ("/settings/tables");
  await enter (owner, { "Ask large parties for a deposit": true, "For parties of at least": "6", "Deposit per guest": "10" });
  await saveAll (owner);
  const page = await house.guest (`/table?day=${inDays (3)}&people=5`, { user: await withWallet (9000) });
  await bookTable (page);
  await see (page, "Free cancellation");
  assert.equal (await page.getByText ("Free cancellation").count (), 1);
  await page.goto (`${house.path}/table?day=${inDays (4)}&people=7`);
  await see (page, "You pay £70.00 now.");
  await checkPage (page, "venue-deposit");
  await fillContact (page);
  await press (page, "Continue to payment");
  await payFromWallet (page, "£70.00");
  await seeHeading (page, CONFIRMED);
  await checkPage (page, "venue-deposit-paid");
  await page.getByText (/Free cancellation until .*19:00/).click ();
  await see (page, "it costs £70.00");
  await see (await house.staff (`/tables?day=${inDays (4)}`), "Deposit £70.00");
  await enter (owner, { "Ask large parties for a deposit": false });
  await saveAll (owner);
  await checkPage (owner, "venue-deposit-off");
  await page.goto (`${house.path}/table?day=${inDays (5)}&people=7`);
  await bookTable (page);
});

task ("T1: a party that outgrows the table that the host chose is not told that all are sold out", async () => {
  const house = await bistro (), page = await house.guest (`/table?day=${inDays (3)}&people=3`);
  await bookTable (page);
  await api ("POST", `/v1/reservations/${(await storedBooking (page)).id}/assign`, { units: ["T2"] });
  await page.reload ();
  await press (page, "Change booking");
  await enter (page, { Guests: "4" });
  await see (dialog (page), "that is set for your booking");
});
