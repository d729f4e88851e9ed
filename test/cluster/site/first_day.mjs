// The first day of a guest house, a restaurant and a hall, on a phone.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { call } from "../gateway/door.mjs";
import { until } from "../worker/rig.mjs";
import { account, api, checkPage, day, password, phone, task, unique, visit } from "./browser.mjs";
import { inDays } from "./guest_town.mjs";
import { dialog, downloaded, enter, follow, hotel, press, saveAll, section, see, stay, withMail } from "./owner_helpers.mjs";
import { at, dish, member, order, restaurant, tables, zone } from "./restaurant.mjs";
import { daysTo, nameUnits, venue } from "./venue.mjs";

const guestKey = () => `guest.${randomBytes (32).toString ("base64url")}`;
const linkIn = mail => /http\S+#key=\S+/.exec (mail.text)?.[0];
const withNotices = work => withMail (work, ["--digest-after 2"]);

async function say (page, text) {
  await page.getByLabel ("Your message").fill (text);
  await press (page, "Send");
  await see (page.getByRole ("log"), text);
}

task ("N2: a guest who booked by telephone gets the times of check-in, and a link from which to write", () => withNotices (async mail => {
  const inn = await hotel ({ check_in_minute: 960, check_out_minute: 630 }), email = `${unique ("ann")}@example.com`;
  await api ("POST", `/v1/providers/${inn.id}/members`, { members: [{ member: inn.user.id, role: "owner" }] });
  const desk = await visit (`/staff/${inn.id}/new`, { user: inn.user, viewport: phone });
  await desk.getByLabel (/name/i).first ().fill ("Ann Daly");
  await enter (desk, { "E-mail": email });
  await desk.getByRole ("button", { name: /^Book.*£/ }).click ();
  const confirmation = await mail (email, "your booking");
  assert.match (confirmation.text, /Check-in from 16:00\s+Check-out by 10:30/);
  await say (desk, "When do you arrive?");
  assert.ok (linkIn (await mail (email, "a new message")));
  const guest = await visit (linkIn (confirmation), { viewport: phone });
  await see (guest.getByRole ("log"), "When do you arrive?");
  await say (guest, "At six.");
  await checkPage (guest, "first-caller");
  await see (desk.getByRole ("log"), "At six.Ann Daly,");
  const [, id, token] = /(\w+)#key=(.*)/.exec (linkIn (confirmation));
  await api ("POST", `/v1/reservations/${id}/move`, { items: stay (inn.room).items }, token);
  await api ("POST", `/v1/reservations/${id}/cancel`, {}, token);
  // Any other customer's id could be that of an account or an API key.
  await api ("POST", "/v1/reservations", { ...stay (inn.room), customer: randomBytes (16).toString ("hex"), contact: { name: "Ben", email: `b${email}` } });
  assert.equal (linkIn (await mail (`b${email}`, "your booking")), undefined);
}));

task ("N2: an order has a conversation in the inbox, which is erased with it", () => withNotices (async mail => {
  const house = await restaurant ({ menu: { guest_orders: 20 } }), user = await member (house, "owner"), token = guestKey ();
  const contact = { name: "Di Lang", telephone: "01632 960001", email: `${unique ("di")}@example.com` };
  const { id } = await order (house, "", [await dish (house, "Soup", 600)], { token, contact });
  const desk = await visit (`${house.staff}/orders/${id}`, { user, viewport: phone });
  await say (desk, "With bread?");
  await checkPage (desk, "first-order-desk");
  await desk.goto (`${house.staff}/messages`);
  const guest = await visit (linkIn (await mail (contact.email, "a new message")), { viewport: phone });
  await see (guest.getByRole ("log"), "With bread?Olive Tree,");
  await say (guest, "Yes, please.");
  await checkPage (guest, "first-order-guest");
  const exported = JSON.parse (await downloaded (guest, "Download my data"));
  assert.deepEqual (exported.messages.map (({ text }) => text), ["With bread?", "Yes, please."]);
  await follow (desk, "Di Lang · Order 1");
  const talk = desk.url ().split ("/").at (-1);
  await follow (desk, "View order");
  await see (desk.getByRole ("log"), "Yes, please.Di Lang,");
  for (const [body, other] of [[{}, guestKey ()], [{ provider: house.id }, (await member (house, "courier")).token]])
    assert.equal ((await call ("POST", `/v1/reservations/${id}/conversation`, { body, token: other })).code, 404);
  await api ("POST", `/v1/orders/${id}/cancel`, {}, token);
  await api ("DELETE", `/v1/personal-data/${id}`, undefined, token);
  const { messages } = await api ("GET", `/v1/conversations/${talk}/messages`, undefined, user.token);
  assert.deepEqual (messages.map (({ text }) => text), ["", ""]);
}));

task ("N6: a hall by the day is not let on a closed weekday", async () => {
  const house = await venue ("conference_hall", { opening: undefined }), { token } = await account (), monday = daysTo (1);
  const page = await visit (`/setup/${house.id}?step=hours`, { user: house.user, viewport: phone });
  await press (page, "Mon");
  await press (page, "Save and continue");
  await enter (page, { Name: "Barn", "Booked by the": "Day", "Flat price for the day": "3000" });
  await press (page, "Add hall");
  await see (page, "On sale");
  const [{ id: offer }] = (await api ("GET", `/v1/offers?provider=${house.id}`)).offers;
  const refusal = async (first, days = 1) => (await call ("POST", "/v1/reservations",
    { token, body: { mode: "book", items: [{ offer, from: inDays (first), to: inDays (first + days) }] } })).json.reason;
  assert.deepEqual ([await refusal (monday), await refusal (monday - 1, 2), await refusal (monday + 1)], ["DAY_CLOSED", "DAY_CLOSED", undefined]);
  await api ("POST", `/v1/providers/${house.id}/hours`, { first_day: inDays (monday), times: [{ from_minute: 600, to_minute: 900 }] });
  assert.equal (await refusal (monday), undefined);
  await api ("PATCH", `/v1/offers/${offer}`, { policy: { opening_hours: null } });
  assert.equal (await refusal (monday + 7), undefined);
  await page.goto (`/staff/${house.id}/settings/offers/${offer}`);
  await follow (page, "Booking rules");
  await enter (page, { "Guests can book": "Only on days on which you are open" });
  await saveAll (page);
  assert.equal (await refusal (monday + 14), "DAY_CLOSED");
  await page.goto (`/staff/${house.id}/rates`);
  await see (page, / per day/);
});

task ("N6: the setup suggests the owner's e-mail address", async () => {
  const login = unique ("eva"), email = `${login}@example.com`;
  await api ("POST", "/v1/register", { login, password });
  const { user, access_token } = await api ("POST", "/v1/login", { login, password }, "");
  await api ("PUT", `/v1/users/${login}/profile`, { profile: { email } }, access_token);
  const page = await visit (`/setup/${(await hotel ({ owner: user })).id}`, { user: { login } });
  assert.equal (await page.getByLabel ("E-mail").inputValue (), email);
});

task ("O2: closing a date or a weekday lists the guests who are expected then", async () => {
  const house = await restaurant ({ opening: { times: [{ from_minute: 960, to_minute: 1560 }] } }), { id: offer } = await tables (house, 4, ["1"]);
  for (const [name, days, hour] of [["Before", 3, "00"], ["Ann", 3, "19"], ["Late", 4, "00"], ["After", 4, "19"], ["Next week", 10, "19"]])
    await api ("POST", "/v1/reservations", { mode: "book", contact: { name }, items: [{ offer, from: at (`${hour}:15`, days), to: at (`${hour}:45`, days), people: 2 }] });
  await order (house, "Di", [await dish (house, "Soup", 600)], { wanted_at: at ("18:00", 3) });
  const page = await visit (`${house.staff}/settings/hours`, { user: await member (house, "owner"), viewport: phone });
  const listed = async title => {
    await see (section (page, title), "These guests are still expected");
    return section (page, title).getByRole ("link").allInnerTexts ();
  };
  await press (page, new Date (day (3, zone)).toUTCString ().slice (0, 3));
  assert.deepEqual (await listed ("Weekly hours"), ["Order #1 · Di", "Ann", "Late", "Next week"]);
  await press (page, "Close for a time");
  await enter (dialog (page), { "First day": day (3, zone) });
  await see (dialog (page), "Close and cancel 2 bookings");
  await see (dialog (page), "These guests are still expected");
  assert.deepEqual (await dialog (page).getByRole ("link").allInnerTexts (), ["Ann", "Late", "Order #1 · Di"]);
  await press (page, "Close and cancel 2 bookings");
  await see (page, "Closed. 2 bookings cancelled.");
  await checkPage (page, "first-closing");
  assert.deepEqual (await listed ("Closed days"), ["Order #1 · Di"]);
});

task ("H2: the guest's own room is not listed as free", async () => {
  const inn = await hotel ();
  await nameUnits (inn.room, "1");
  const page = await visit (`/staff/${inn.id}/bookings/${(await api ("POST", "/v1/reservations", stay (inn.room))).id}`, { user: inn.user });
  await press (page, "Change room");
  assert.equal (await dialog (page).getByRole ("option").textContent (), "1: Double room, assigned now");
});

task ("G16: a receipt counts nights", async () => {
  const inn = await hotel (), user = await account (), { id } = await api ("POST", "/v1/reservations", stay (inn.room), user.token);
  await api ("POST", "/v1/payments", { about: id, way: "desk" });
  await until (async () => (await api ("GET", `/v1/receipts/${id}`)).receipts.length, "the receipt");
  await see (await visit (`/receipts/${id}`, { user }), "Double room, 2 nights");
});
