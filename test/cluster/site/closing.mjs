// One dialog closes a whole business, an offer, or one room, table or court.
import assert from "node:assert/strict";
import { call } from "../gateway/door.mjs";
import { api, checkPage, phone, task, visit } from "./browser.mjs";
import { date, hotel, stored } from "./desk_hotel.mjs";
import { book, inDays, offer } from "./guest_town.mjs";
import { dialog, enter, press, see, withMail } from "./owner_helpers.mjs";
import * as dining from "./restaurant.mjs";
import { button, inSlots, nameUnits, slot, venue } from "./venue.mjs";

const outcome = (page, name) => dialog (page).getByRole ("row", { name }).waitFor ();

async function openAgain (page) {
  await press (page, "Open again");
  await button (page, "Open again").waitFor ({ state: "detached" });
}

task ("S1: a clerk closes a room type after a burst pipe, and one guest gets the suite", async () => {
  const inn = await hotel ();
  const bookings = [await inn.book ("Ann Daly", 1, 3), await inn.book ("Ben Okri", 2, 4), await inn.book ("Cy Lund", 4, 5)];
  const page = await inn.open ("/plan", { viewport: phone });
  await press (page, "Close for a time");
  await enter (dialog (page), { "What is closed": "All of “Double”", "First night": date (1), "Last night": date (3), Reason: "Burst pipe" });
  await outcome (page, /Ann Daly.*Moves to Room 21/);
  await outcome (page, /Ben Okri.*Is cancelled/);
  await outcome (page, /Ben Okri.*No e-mail address/);
  await checkPage (page, "close-rooms");
  await press (page, "Close and cancel 1 booking");
  await see (page, "Closed. 1 booking cancelled. 1 booking moved.");
  await see (page, "Tell these guests yourself: Ben Okri.");
  const [ann, ben, cy] = await Promise.all (bookings.map (stored));
  assert.deepEqual ([ann.assignments.at (-1).units, ben.state, cy.state], [["21"], "cancelled", "confirmed"]);
  await see (page, /^Closed .* · Burst pipe · Double$/);
  await checkPage (page, "close-plan");
  await openAgain (page);
  assert.equal ((await api ("GET", `/v1/offers/${inn.double}`)).closures, undefined);
});

task ("S1: a club closes one court from its diary, which is its only calendar", () => withMail (async mailTo => {
  const club = await venue ("sports_club");
  const courts = await offer (club, "Tennis", { kind: "sport", ...inSlots (30), price_minor: 800, people: undefined });
  await nameUnits (courts, "1", "2");
  await book ([slot (courts, 2, "10:00", "11:00")], undefined, { unit: "1", contact: { name: "Ben Okri", email: "ben@example.com" } });
  await mailTo ("ben@example.com", "", " 1), ");
  const desk = await club.staff (`/plan?day=${inDays (2)}`);
  await desk.waitForURL (/diary\?day=/);
  await press (desk, "Close for a time");
  await enter (dialog (desk), { "What is closed": "Court 1", Until: "12:00", Reason: "New net" });
  await outcome (desk, /Ben Okri.*Moves to Court 2/);
  await checkPage (desk, "close-court");
  await press (desk, "Close and move 1 booking");
  await desk.getByRole ("link", { name: "10:00–11:00 Ben Okri Court 2" }).waitFor ();
  await mailTo ("ben@example.com", "your booking has changed", " 2), ");
  await mailTo ("ben@example.com", "", "so you have been given another");
  await press (desk, "Week");
  await see (desk, /^Closed .* · New net · Court 1$/);
  await openAgain (desk);
  assert.deepEqual ((await api ("GET", `/v1/providers/${club.id}/plan?day=${inDays (2)}`)).blocks, []);
}));

task ("V1: a booking keeps its court when the desk changes its time", async () => {
  const club = await venue ("sports_club");
  const courts = await offer (club, "Tennis", { kind: "sport", ...inSlots (30), price_minor: 800, people: undefined });
  await nameUnits (courts, "1", "2");
  const game = await book ([slot (courts, 2, "10:00", "11:00")], undefined, { unit: "2", contact: { name: "Ben Okri" } });
  const desk = await club.staff (`/bookings/${game.id}`);
  await press (desk, "Change booking");
  await enter (dialog (desk), { Time: "15:00" });
  await button (desk, /^Change for/).click ();
  await see (desk, "The booking of Ben Okri is changed.");
  assert.deepEqual ((await stored (game)).assignments.map (one => one.units), [["2"]]);
});

task ("S1: an owner closes the restaurant for a day, which cancels its tables and stops orders", async () => {
  const house = await dining.restaurant (), { id: table } = await dining.tables (house, 4, ["1", "2"]);
  const soup = await dining.dish (house, "Soup", 600), day = dining.at ("18:00", 2);
  const party = await book ([{ offer: table, from: day, to: dining.at ("19:30", 2), people: 2 }], undefined, { contact: { name: "Ann Daly" } });
  const { token } = await dining.member (await dining.restaurant (), "staff");
  const order = async () => (await call ("POST", "/v1/orders", { token, body: { provider: house.id, wanted_at: day,
    lines: [{ offer: soup.id, quantity: 1 }], contact: { name: "Di", telephone: "01632 960001" } } })).json.reason;
  const shown = new Date (day).toLocaleDateString ("sv", { timeZone: dining.zone });
  const page = await visit (`${house.staff}/tables?day=${shown}`, { user: await dining.member (house, "owner"), viewport: phone });
  await press (page, "Close for a time");
  await enter (dialog (page), { Reason: "Power cut" });
  await press (page, "Close and cancel 1 booking");
  await see (page, "Closed. 1 booking cancelled.");
  await see (page, /^Closed [^:]* · Power cut$/);
  await checkPage (page, "close-tables");
  assert.deepEqual ([(await stored (party)).state, await order ()], ["cancelled", "SHUT"]);
  await openAgain (page);
  assert.equal (await order (), undefined);
});

task ("S1: a clerk closes a takeaway for one evening, sees its orders, and no more come", async () => {
  const house = await dining.restaurant (), soup = await dining.dish (house, "Soup", 600);
  const { token } = await dining.member (await dining.restaurant (), "staff");
  const order = async time => (await call ("POST", "/v1/orders", { token, body: { provider: house.id, wanted_at: dining.at (time, 2),
    lines: [{ offer: soup.id, quantity: 1 }], contact: { name: `Di at ${time}`, telephone: "01632 960001" } } })).json.reason;
  assert.deepEqual ([await order ("17:00"), await order ("20:30")], [undefined, undefined]);
  const shown = new Date (dining.at ("18:00", 2)).toLocaleDateString ("sv", { timeZone: dining.zone });
  const page = await visit (`${house.staff}/tables?day=${shown}`, { user: await dining.member (house, "staff") });
  await press (page, "Close for a time");
  await enter (dialog (page), { From: "19:00" });
  await dialog (page).getByText ("Di at 17:00").waitFor ({ state: "detached" });
  await see (dialog (page), /Di at 20:30/);
  await dialog (page).getByRole ("button", { name: "Close for this time" }).click ();
  await see (page, "Closed.");
  assert.deepEqual ([await order ("17:30"), await order ("20:00")], [undefined, "SHUT"]);
  await openAgain (page);
  assert.equal (await order ("20:00"), undefined);
});

task ("S5: the host and the guest of a dinner restaurant choose among its opening hours", async () => {
  const house = await dining.restaurant ();
  await dining.tables (house, 4, ["1"]);
  const times = async scope => {
    await scope.getByLabel ("Time", { exact: true }).waitFor ();
    return scope.getByLabel ("Time", { exact: true }).getByRole ("option").allTextContents ();
  };
  const guests = await times (await visit (`${house.path}/table`));
  assert.deepEqual ([guests[0], guests.at (-1)], ["16:00", "22:45"]);
  const page = await visit (`${house.staff}/tables`, { user: await dining.member (house, "staff") });
  await page.getByRole ("link", { name: "New booking" }).click ();
  assert.deepEqual (await times (page), [...guests, "Show all times"]);
  await enter (page, { Time: "Show all times" });
  assert.equal (await page.getByLabel ("Time", { exact: true }).inputValue (), "19:00");
  await enter (page, { Time: "15:00" });
  await button (page, "Book 15:00 to 16:30").waitFor ();
});
