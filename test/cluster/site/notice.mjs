// What needs a business, its one inbox, each role's pages, and returning guests.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { call } from "../gateway/door.mjs";
import { until } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { account, api, checkPage, cluster, day, password, phone, task, unique, visit } from "./browser.mjs";
import { enter, follow, hotel, press, section, see, stay, withWorker } from "./owner_helpers.mjs";
import { dish, member, order, restaurant, tables } from "./restaurant.mjs";

const guestKey = () => `guest.${randomBytes (32).toString ("base64url")}`;
const book = (inn, contact, token = guestKey (), more = {}) => api ("POST", "/v1/reservations", { ...stay (inn.room), contact, ...more }, token);
const titled = (page, title) => until (async () => title.test (await page.title ()), `the title ${title}`);
const pages = page => page.getByRole ("navigation", { name: "Staff pages" });

async function say (page, text) {
  await page.getByLabel ("Your message").fill (text);
  await press (page, "Send");
  await see (page.getByRole ("log"), text);
}

async function named (display_name) {
  const login = unique ("named");
  await api ("POST", "/v1/register", { login, password, display_name });
  return { login, token: (await api ("POST", "/v1/login", { login, password }, "")).access_token };
}

async function ask (business, user, text) {
  const { id } = await api ("POST", `/v1/providers/${business.id}/conversation`, { login: user.login }, user.token);
  await api ("POST", `/v1/conversations/${id}/messages`, { text }, user.token);
}

/** `work` gets a function that lists the mails to an address with some words in their subject. */
async function withMail (work) {
  const { url, mails } = await mailServer ();
  await withWorker ([`--mail ${url}`, "--mail-from desk@example.com", "--digest-after 2"], () =>
    work ((to, subject) => mails.filter (mail => mail.to === to && mail.subject.includes (subject))));
}

task ("N1: staff land on what needs them, and every page counts it live", async () => {
  const inn = await hotel (), page = await visit (`/staff/${inn.id}/rates`, { user: inn.user });
  await titled (page, /^Rates/);
  await ask (inn, await named ("Ben Okri"), "Is there a <b>cot</b>?");
  await titled (page, /^\(1\) Rates/);
  const paid = await book (inn, { name: "Cy Rossi" }, (await account ()).token);
  const payment = await api ("POST", "/v1/payments", { about: paid.id, way: "desk" });
  await until (async () => (await api ("GET", `/v1/payments/${payment.id}`)).state === "captured", "the payment");
  await api ("POST", `/v1/reservations/${paid.id}/cancel`, {});
  await api ("PATCH", `/v1/offers/${inn.room}`, { policy: { approval: true } });
  await book (inn, { name: "Ann Daly", email: "ann@example.com" }, guestKey (), { mode: "request" });
  await order (inn, "Di Lang", [await dish (inn, "Soup", 600)]);
  await follow (pages (page), "Inbox 4, 1 unread");
  await see (page, "1 unread");
  await checkPage (page, "notice-inbox");
  await page.goto (`/staff/${inn.id}`);
  for (const line of ["Di Lang · £6.00", "Ann Daly · £180.00 · Double room", "Ben Okri · Is there a <b>cot</b>?", "Cy Rossi · £180.00"])
    await see (section (page, "Needs you"), line);
  await press (page, "More");
  await checkPage (page, "notice-landing");
  await follow (page, "Read and reply");
  await titled (page, /^\(3\) Ben Okri/);
  await follow (pages (page), "Today");
  await follow (page, "Answer the request");
  await press (page, "Approve");
  await titled (page, /^\(2\) Ann Daly/);
}, { sample: true });

task ("N1: what nobody has handled is mailed once, also after a restart", async () => {
  const email = `${unique ("host")}@example.com`, house = await restaurant ({ email }), soup = await dish (house, "Soup", 600);
  await order (house, "Handled", [soup], { steps: ["accept"] });
  await order (house, "Waiting", [soup]);
  await ask (house, await account (), "Have you a high chair?");
  await withMail (async mails => {
    const digest = await until (() => mails (email, "waiting for you")[0], "the digest");
    assert.match (digest.text, new RegExp (`New orders: 1\\s+Unread conversations: 1\\s+http.*/staff/${house.id}/messages`));
    await until (async () => (await api ("GET", `/v1/tasks?provider=${house.id}`)).tasks.length === 0, "the task's end");
    for (const part of ["1", "2", "3", "worker"]) {
      await cluster ("kill", part);
      await cluster ("start", part);
    }
    await order (house, "Later", [soup]);
    await until (() => mails (email, "waiting for you").some (({ text }) => text.includes ("New orders: 2")), "the next digest");
    assert.equal (mails (email, "waiting for you").length, 2);
  });
});

task ("N2: an owner writes first, and the guest answers from the mail's link without an account", () => withMail (async mails => {
  const inn = await hotel ({ name: "Seaview" }), email = `${unique ("ann")}@example.com`, key = guestKey ();
  const booking = await book (inn, { name: "Ann Daly", email }, key), other = await book (inn, { name: "Ann Daly", email }, key);
  const desk = await visit (`/staff/${inn.id}/bookings/${booking.id}`, { user: inn.user });
  await say (desk, "When do you arrive?");
  await checkPage (desk, "notice-desk-writes");
  assert.equal (await desk.getByRole ("link", { name: /Messages|Inbox/ }).count (), 1);
  await follow (desk, "My bookings");
  await follow (desk, "Messages");
  await see (desk, `Ann Daly · Booking ${booking.reference}`);
  await follow (desk, "My business");
  const [link, token] = /http\S+#key=(\S+)/.exec ((await until (() => mails (email, "Seaview: a new message")[0], "the notice")).text);
  const guest = await visit (link, { viewport: phone });
  await see (guest.getByRole ("log"), "When do you arrive?Seaview,");
  await say (guest, "At six.");
  await checkPage (guest, "notice-guest-writes");
  await follow (desk, "Read and reply");
  await see (desk.getByRole ("log"), "At six.Ann Daly,");
  const { id } = await api ("POST", `/v1/reservations/${other.id}/conversation`, {}, key);
  assert.equal ((await call ("GET", `/v1/conversations/${id}/messages`, { token })).code, 401);
}));

task ("N2: a guest reaches a restaurant, books for two, and sees that it has written", () => withMail (async mails => {
  const house = await restaurant ({ email: "olive@example.com" }), user = await account (), email = `${user.login}@example.com`;
  await tables (house, 4, ["1"]);
  const stranger = await visit (house.path);
  assert.equal (await stranger.getByRole ("link", { name: "olive@example.com" }).getAttribute ("href"), "mailto:olive@example.com");
  await checkPage (stranger, "notice-contact");
  await follow (stranger, "Send a message");
  await see (stranger, "To send a message and read the answer");
  const page = await visit (`${house.path}/table?day=${day (3)}&people=2`, { user });
  await enter (page, { Name: "Ann Daly", "E-mail": email, Telephone: "01632 960001" });
  await press (page, "Book this table");
  await page.getByRole ("heading", { name: "Table for 2", exact: true }).waitFor ();
  await checkPage (page, "notice-table");
  assert.doesNotMatch (await page.getByRole ("main").innerText (), /Table for 4/);
  const { text } = await until (() => mails (email, "your booking")[0], "the confirmation");
  assert.match (text, /Table, .*\s+Guests: 2/);
  assert.doesNotMatch (text, /Total/);
  const desk = await visit (house.staff + new URL (page.url ()).pathname, { user: await member (house, "owner") });
  await page.goto (`${house.path}/table?day=${day (4)}&people=2`);
  await until (async () => await page.getByLabel ("Telephone").inputValue () === "01632 960001", "the number");
  await say (desk, "Inside or outside?");
  await until (async () => (await api ("GET", "/v1/conversations", undefined, user.token)).conversations.length, "the message");
  await page.reload ();
  await follow (page, "Messages (1)");
  await page.getByRole ("link", { name: /^Booking / }).click ();
  await page.getByRole ("banner").getByRole ("link", { name: "Messages", exact: true }).waitFor ();
  await desk.goto (`${house.staff}/settings/hours`);
  await see (desk, "Existing bookings stay, even outside new hours.");
  await checkPage (desk, "notice-hours");
}));

task ("N9: each role lands on its own page, and counts only its own work", async () => {
  const house = await restaurant (), soup = await dish (house, "Soup", 600), owner = await member (house, "owner");
  await order (house, "Ann", [soup]);
  await order (house, "Ben", [soup], { address: "1 Elm Road", steps: ["accept"] });
  await ask (house, await account (), "Have you a high chair?");
  const page = await visit ("/login");
  await page.locator ("[autocomplete=username]").fill (owner.login);
  await page.getByLabel ("Password", { exact: true }).fill (password);
  await press (page, "Log in");
  await titled (page, /^\(2\) Kitchen/);
  await checkPage (page, "notice-takeaway");
  await tables (house, 2, ["1"]);
  for (const [fields, title] of [[{ role: "kitchen" }, /^\(1\) Kitchen/], [{ role: "courier" }, /^\(1\) Deliveries/],
    [{ role: "staff", job: "waiter" }, /^\(2\) Tables/], [{ role: "staff", job: "housekeeper" }, /^Housekeeping/]]) {
    const user = await account ();
    await api ("POST", `/v1/providers/${house.id}/members`, { members: [{ member: user.id, ...fields }] });
    await titled (await visit (house.staff, { user }), title);
  }
});

task ("N9: on a phone, one menu precedes the content", async () => {
  const inn = await hotel (), user = await named ("Eva Lind");
  await api ("POST", `/v1/providers/${inn.id}/members`, { members: [{ login: user.login, role: "owner" }] });
  await ask (inn, await account (), "Is there parking?");
  const page = await visit (`/staff/${inn.id}`, { user, viewport: phone });
  assert.ok ((await section (page, "Needs you").boundingBox ()).y < 80);
  await press (page, "Menu 1");
  await page.getByRole ("link", { name: "Account: Eva Lind" }).waitFor ();
  await page.getByRole ("combobox", { name: "Find a guest" }).click ();
  await checkPage (page, "notice-menu");
  await follow (pages (page), "Till");
  await pages (page).waitFor ({ state: "hidden" });
});

task ("N10: returning guests are joined by their telephone number, and never by their name", async () => {
  const inn = await hotel ();
  for (const contact of [{ email: "elder@example.com" }, { email: "jo@example.com", telephone: "+44 1632 960002" }, { telephone: "01632 960002" }])
    await book (inn, { name: "Jo Sample", ...contact }, inn.user.token, { customer: randomBytes (16).toString ("hex") });
  const page = await visit (`/staff/${inn.id}/new`, { user: inn.user }), found = section (page, "Returning guests");
  await page.getByLabel (/name/i).first ().fill ("Jo Sample");
  await see (found, "jo@example.com · 01632 960002");
  await see (found, /^elder@example.com$/);
  assert.equal (await found.getByRole ("button").count (), 2);
});
