// What guests and staff must not miss, and what they must not be shown.
import assert from "node:assert/strict";
import { until } from "../worker/rig.mjs";
import { account, api, checkPage, day, phone, task, visit } from "./browser.mjs";
import { enter, follow, hotel, press, see, stay } from "./owner_helpers.mjs";
import { dish, member, order, ordersOf, restaurant, zone } from "./restaurant.mjs";
import { venue } from "./venue.mjs";

async function say (about, text, user, provider) {
  const { id } = await api ("POST", `/v1/reservations/${about.id}/conversation`, provider ? { provider } : { login: user.login }, user.token);
  await api ("POST", `/v1/conversations/${id}/messages`, { text }, user.token);
}

async function takeaway (role = "owner") {
  const house = await restaurant ();
  return { house, user: await member (house, role), guest: await account (), soup: await dish (house, "Soup", 600) };
}

task ("a ticket shows the guest's messages live, and keeps them once they are read", async () => {
  const { house, user, guest, soup } = await takeaway ("kitchen");
  const placed = await order (house, "Ann", [soup], { token: guest.token });
  for (const name of ["Ben", "Cy", "Di", "Ed", "Flo"]) await order (house, name, [soup]);
  const page = await visit (`${house.staff}/kitchen`, { user }), ticket = page.getByRole ("article", { name: "Order #1" });
  await ticket.waitFor ();
  for (const text of ["No onions please!", "And no <b>salt</b>"]) {
    await say (placed, text, guest);
    await see (ticket, text);
  }
  await checkPage (page, "kitchen-messages");
  let reads = 0;
  page.on ("request", request => reads += request.url ().includes ("/conversation"));
  for (const step of ["Accept", "Start", "Ready"]) await press (page, `${step} #2`);
  assert.ok (reads < 6, `${reads} reads of conversations`);
  await follow (ticket, "Read and reply");
  await enter (page, { "Your message": "Of course" });
  await press (page, "Send");
  await see (page.getByRole ("log"), "Of course");
  await page.goto (`${house.staff}/kitchen`);
  await see (ticket, "No onions please!");
  assert.doesNotMatch (await ticket.innerText (), /Of course/);
});

task ("a page that a role does not have leads to its own", async () => {
  const inn = await hotel (), user = await account ();
  await api ("POST", `/v1/providers/${inn.id}/members`, { members: [{ member: user.id, role: "staff", job: "housekeeper" }] });
  await (await visit (`/staff/${inn.id}/today`, { user })).waitForURL (/housekeeping$/);
  const { house, user: cook, soup } = await takeaway ("kitchen");
  await order (house, "Ann", [soup]);
  const page = await visit (`${house.staff}/messages`, { user: cook });
  await follow (page, "#1 Ann");
  await see (page, "Progress");
});

task ("a guest's folded menu counts unread messages", async () => {
  const { house, user, guest, soup } = await takeaway ();
  await say (await order (house, "Ann", [soup], { token: guest.token }), "Bread with it?", user, house.id);
  await until (async () => (await api ("GET", "/v1/conversations", undefined, guest.token)).conversations[0]?.unread, "the message");
  const page = await visit ("/bookings", { user: guest, viewport: phone });
  await see (page.getByRole ("button", { name: "Main menu, 1 unread" }), "1");
  await checkPage (page, "menu-unread");
  await press (page, "Main menu, 1 unread");
  await follow (page, "Messages (1)");
});

task ("a new hall does not offer guests an hour that has begun", async () => {
  const house = await venue ("conference_hall", { zone }), page = await house.staff ("/settings/offers");
  await press (page, "New hall");
  await enter (page, { Name: "Barn", "Booked by the": "Hour", "Price per hour": "50" });
  await press (page, "Add hall");
  await page.waitForURL (/offers\/\w+/);
  const id = /offers\/(\w+)/.exec (page.url ())[1], now = Date.now ();
  const { starts } = await api ("GET", `/v1/offers/${id}/grid?day=${day (0, zone)}`, undefined, (await account ()).token);
  assert.ok (Date.parse (starts.find (start => start.option).starts_at) > now);
});

task ("a request says that its cancellation terms apply once it is confirmed", async () => {
  const inn = await hotel (), user = await account ();
  await api ("PATCH", `/v1/offers/${inn.room}`, { policy: { approval: true }, terms: { cancellation: [{ kind: "percent", value: 10 }] } });
  const { id } = await api ("POST", "/v1/reservations", { ...stay (inn.room), mode: "request" }, user.token);
  const page = await visit (`/bookings/${id}`, { user });
  await see (page, "These terms apply once the booking is confirmed:");
  await checkPage (page, "request-terms");
});

task ("an order that staff enter is accepted at once", async () => {
  const { house, user } = await takeaway (), page = await visit (`${house.staff}/orders/new`, { user });
  await press (page, "Add Soup");
  await press (page, "Continue");
  await enter (page, { Name: "Ben" });
  await press (page, "Order for £6.00");
  await see (page, "Order #1 Ben");
  assert.equal ((await ordersOf (house))[0].state, "accepted");
});
