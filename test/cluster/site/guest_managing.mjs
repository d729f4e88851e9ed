// Guests pay for their bookings, change them, print receipts and write to the business. It needs --demo-cards.
import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:http";
import { setTimeout as pause } from "node:timers/promises";
import { account, api, checkPage, patience, task, url, visit } from "./browser.mjs";
import { book, bookingId, business, checkOut, datesOf, fillContact, follow, inDays, offer, press, see, seeHeading, select,
  stay, storedBooking, visitByPhone } from "./guest_town.mjs";

const CONFIRMED = "Your booking is confirmed";
const deposit = { deposit: { kind: "percent", value: 30 } };
const fillWallet = (user, amount_minor) => api ("POST", `/v1/accounts/${user.id}/entries`, { amount_minor, currency: "GBP" });

async function untilPaid (about, paid_minor) {
  const end = Date.now () + 3 * patience;
  while ((await api ("GET", `/v1/bills/${about}`)).bill.paid_minor !== paid_minor) {
    assert.ok (Date.now () < end, `${paid_minor} was never paid`);
    await pause (100);
  }
}

task ("G5: pay a deposit by card, although the page is reloaded and closed on the way", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { terms: deposit });
  const first = await checkOut (hotel, "Double"), context = first.context ();
  await see (first, "You pay £60.00 in the next step.");
  await press (first, "Reserve for £200.00 and go to payment");
  await see (first.getByRole ("timer"), /Held for you for \d+:\d\d minutes/);
  const id = bookingId (first);
  await first.reload ();
  await see (first, "Pay £60.00 by card");
  await checkPage (first, "guest-booking-held");
  await press (first, "Pay £60.00 by card");
  await first.getByLabel ("Card number").waitFor ();
  assert.doesNotMatch (first.url (), /guest\./);
  await first.close ();

  const second = await context.newPage ();
  await second.goto (hotel.path);
  await follow (second, "Finish your booking");
  await see (second, "We are waiting for your card payment of £60.00.");
  await checkPage (second, "guest-booking-paying");
  await follow (second, "Continue to the payment page");
  await second.route (`${url}/**`, route => route.abort ()); // the guest never comes back
  await second.getByRole ("button", { name: "Pay GBP 60.00" }).click ();
  await second.close ();
  await untilPaid (id, 6000);
  const { state, due_minor } = await api ("GET", `/v1/reservations/${id}`);
  assert.deepEqual ([state, due_minor], ["confirmed", 14000]);

  const third = await context.newPage ();
  await third.goto ("/");
  await follow (third, "View booking");
  await press (third, "Pay £140.00 by card");
  await press (third, "Pay GBP 140.00");
  await third.getByText ("Nothing is due.").waitFor ({ timeout: 3 * patience });
  assert.match (third.url (), /#key=guest\./);
  await untilPaid (id, 20000);
});

task ("G5: pay a prepaid room from the wallet, and pay first to extend it", async () => {
  const user = await account (), hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { policy: { prepaid: true } });
  await fillWallet (user, 50000);
  const page = await checkOut (hotel, "Double", { user });
  await press (page, "Reserve for £200.00 and go to payment");
  await press (page, "Pay £200.00 from your wallet");
  await press (page, "Pay £200.00");
  await seeHeading (page, CONFIRMED);
  await untilPaid (bookingId (page), 20000);
  await (await visit ("/wallet", { user })).getByRole ("link", { name: /Seaview/ }).first ().waitFor ();
  await press (page, "Change booking");
  await page.getByLabel ("Departure").fill (inDays (33));
  await see (page, "New total");
  await press (page, "Pay £100.00 from your wallet");
  await press (page, "Pay £100.00");
  await see (page, "New total");
  await press (page, "Confirm the change");
  await see (page, "Your booking has been changed.");
  await untilPaid (bookingId (page), 30000);
});

task ("G5: pay the deposits of a hotel and a band, each in full or in part", async () => {
  const user = await account (), hotel = await business ("hotel", "Seaview"), band = await business ("band", "Quartet");
  const items = [stay (await offer (hotel, "Double", { terms: deposit }), 30),
    stay (await offer (band, "Evening", { kind: "band", price_minor: 50000, terms: deposit }), 30)];
  await fillWallet (user, 90000);
  const { id } = await book (items, user.token, { mode: "hold" });
  const page = await visitByPhone (`/bookings/${id}`, { user });
  await page.getByLabel ("The full amount of £100.00").check ();
  await press (page, "Pay £250.00 from your wallet");
  await press (page, "Pay £250.00");
  await seeHeading (page, CONFIRMED);
  await see (page, "Pay £350.00 from your wallet");
});

task ("G7: the confirmation says who, where, when, what is due and until when cancelling is free", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { policy: { cancel_window_buckets: 2, cancel_hour: 18, cancel_fee_minor: 2500 } });
  const first = await checkOut (hotel, "Double");
  await press (first, "Book for £200.00");
  await seeHeading (first, CONFIRMED);
  const { reference } = await storedBooking (first);
  const page = await visitByPhone (first.url (), { timezoneId: "Asia/Tokyo" });
  const dayText = days => new Date (inDays (days)).toLocaleDateString ("en-GB", { day: "numeric", month: "short", timeZone: "UTC" });
  await page.getByText ("Free cancellation until").click ();
  for (const text of ["Booked for Ann Daly", "2 Quay Street", reference, dayText (30), dayText (32), "Then it costs £25.00"])
    await see (page, text);
  await see (page, new RegExp (`Free cancellation until .* ${dayText (28)}.*18:00`));
  assert.match (await page.getByRole ("main").innerText (), /Due\s+£200\.00/);
  await checkPage (page, "guest-booking");
  const [file] = await Promise.all ([page.waitForEvent ("download"), press (page, "Add to calendar")]);
  assert.match (readFileSync (await file.path (), "utf8"), new RegExp (`DTSTART;VALUE=DATE:${inDays (30).replaceAll ("-", "")}`));
  const stranger = await visitByPhone (`/bookings/${bookingId (page)}`);
  await seeHeading (stranger, "We cannot show this page");
  await checkPage (stranger, "guest-no-access");
});

task ("G8: move and cancel, seeing the new total, the difference and the fee first", async () => {
  const user = await account (), hotel = await business ("hotel", "Seaview");
  const room = await offer (hotel, "Double", { terms: { cancellation: [{ hours_before: 240, kind: "percent", value: 50 }] } });
  const { id } = await book ([stay (room, 30, 2)], user.token);
  const page = await visitByPhone (`/bookings/${id}`, { user }), dialog = page.getByRole ("dialog");
  await press (page, "Change booking");
  await page.getByLabel ("Arrival").fill (inDays (5));
  await page.getByLabel ("Departure").fill (inDays (8));
  await see (dialog, "+£100.00");
  assert.match (await dialog.innerText (), /New total\s+£300\.00\s+Fee for this change\s+£0\.00/);
  await checkPage (page, "guest-move");
  await press (page, "Confirm the change");
  await see (page, "Your booking has been changed.");
  assert.equal ((await storedBooking (page)).items[0].to, inDays (8));
  await press (page, "Cancel booking");
  await see (dialog, "Cancellation fee");
  await checkPage (page, "guest-cancel");
  await press (page, "Cancel for a fee of £150.00");
  await seeHeading (page, "This booking is cancelled");
  const { state, fee_minor } = await storedBooking (page);
  assert.deepEqual ([state, fee_minor], ["cancelled", 15000]);
  await checkPage (page, "guest-booking-cancelled");
});

task ("G7: a non-refundable rate is called so although its city tax is refunded", async () => {
  const hotel = await business ("hotel", `Saver ${Date.now ()}`);
  await offer (hotel, "Double", { terms: { cancellation: [{ kind: "percent", value: 100 }] },
    extras: [{ code: "tax", name: "City tax", price_minor: 200, per: "night", mandatory: true }] });
  const words = "Non-refundable, except £4.00 for extras and local taxes", dates = `?from=${inDays (30)}&to=${inDays (32)}`;
  for (const path of [`/search${dates}&text=${hotel.name}`, hotel.path + dates]) await see (await visitByPhone (path), words);
  const page = await checkOut (hotel, "Double");
  await see (page, words);
  await page.locator (".guest-all-terms summary").click ();
  await see (page, "Changing the booking can cost as much as cancelling it");
  await press (page, "Book for £204.00");
  await seeHeading (page, CONFIRMED);
  await see (page, words);
});

task ("G16: on a phone, the links of a logged-in user are in a menu", async () => {
  const page = await visitByPhone ("/bookings", { user: await account () }), menu = page.getByRole ("navigation", { name: "Main menu" });
  await press (page, "Main menu");
  await checkPage (page, "header-menu");
  await page.keyboard.press ("Escape");
  await menu.waitFor ({ state: "hidden" });
  await press (page, "Main menu");
  await follow (menu, "Account");
  await menu.waitFor ({ state: "hidden" });
  await press (page, "Main menu");
  await press (menu, "Log out");
  await follow (menu, "Log in");
});

task ("G16: see upcoming and past bookings and orders, and print a receipt and an invoice", async () => {
  const user = await account (), page = await visitByPhone ("/bookings", { user });
  await see (page, "You have no upcoming bookings.");
  await checkPage (page, "guest-bookings-empty");
  const hotel = await business ("hotel", "Seaview"), inn = await business ("restaurant", "Old Mill");
  const { id } = await book ([stay (await offer (hotel, "Double"), 30, 2)], user.token, { contact: { name: "Ann Daly" } });
  await book ([stay (await offer (inn, "Attic"), -3)], undefined, { customer: user.id });
  const soup = await offer (inn, "Soup", { kind: "dish", bucket_kind: "pool", from: undefined, to: undefined, people: undefined });
  await api ("POST", "/v1/orders", { provider: inn.id, lines: [{ offer: soup, quantity: 2 }] }, user.token);
  await api ("POST", "/v1/payments", { about: id, way: "desk" });
  await untilPaid (id, 20000);
  await api ("POST", "/v1/invoices", { about: id, buyer_name: "Daly Tools Ltd" });
  for (const [tab, text] of [["Past", "Attic"], ["Orders", "2 × Soup"], ["Invoices", "Invoice 1"], ["Upcoming", "Double"]]) {
    await follow (page, tab);
    await see (page, text);
    assert.equal (await page.getByRole ("article").count (), 1, tab);
    await checkPage (page, `guest-bookings-${tab.toLowerCase ()}`);
  }
  await follow (page, "Seaview");
  await follow (page, "Receipts and invoices");
  await seeHeading (page, "Receipt 1");
  assert.match (await page.getByRole ("article").filter ({ hasText: "Invoice 1" }).innerText (), /Daly Tools Ltd[^]*Double[^]*Total in GBP\s+166\.67/);
  assert.match (await page.getByRole ("main").innerText (), /Including VAT 20%\s+£33\.33/);
  await checkPage (page, "guest-receipts");
  await page.evaluate (() => addEventListener ("beforeprint", () => document.title = "printed"));
  await press (page, "Print");
  await page.waitForFunction (() => document.title === "printed");
  await page.goto ("/invoices");
  await follow (page, "Seaview");
  await see (page, "Daly Tools Ltd");
  await checkPage (page, "guest-invoice");
});

task ("G16: write to the business, whose desk answers", async () => {
  const [user, clerk] = [await account (), await account ()], hotel = await business ("hotel", "Seaview");
  await api ("POST", `/v1/providers/${hotel.id}/members`, { members: [{ login: clerk.login, role: "staff" }] });
  const desk = await visit (`/staff/${hotel.id}/messages`, { user: clerk });
  await see (desk, "No messages.");
  await checkPage (desk, "guest-desk-inbox-empty");
  const page = await visitByPhone (hotel.path, { user });
  await follow (page, "Send a message");
  await page.getByLabel ("Your message").fill ("Is there a <b>cot</b>?");
  await checkPage (page, "guest-compose");
  await press (page, "Send");
  await see (page.getByRole ("log"), "Is there a <b>cot</b>?");
  await see (desk, "1 unread");
  await checkPage (desk, "guest-desk-inbox");
  await follow (desk, user.login);
  await see (desk.getByRole ("log"), "Is there a <b>cot</b>?");
  await see (page, /· Read$/);
  await desk.getByLabel ("Your message").fill ("Yes, at no charge.");
  await press (desk, "Send");
  await see (page, "Yes, at no charge.");
  await checkPage (page, "guest-conversation");
  await follow (page, "All messages");
  await page.getByRole ("link", { name: "Seaview" }).waitFor ();
  await checkPage (page, "guest-inbox");
  await follow (page, "Write to a person");
  await page.getByLabel ("To", { exact: true }).fill (clerk.login);
  await page.getByLabel ("Your message").fill ("Thank you!");
  await press (page, "Send");
  await seeHeading (page, clerk.login);
  assert.equal ((await api ("GET", "/v1/conversations", undefined, clerk.token)).conversations[0].latest.text, "Thank you!");
});

task ("G3: book in the form on a business's own site, and pay in a new tab", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { terms: deposit });
  const site = createServer ((_, response) => response.setHeader ("content-type", "text/html")
    .end (`<iframe title="Booking" width="700" height="750" src="${url}/embed${hotel.path}${datesOf (30, 2)}"></iframe>`));
  await once (site.listen (0, "127.0.0.1"), "listening");
  try {
    const origin = `http://localhost:${site.address ().port}`; // another site than 127.0.0.1, with storage of its own
    await api ("PATCH", `/v1/providers/${hotel.id}`, { embed_origins: [origin] });
    const page = await visit (origin), form = page.frameLocator ("iframe");
    await select (form, "Double");
    await follow (form, "Continue");
    await fillContact (form);
    await press (form, "Reserve for £200.00 and go to payment");
    const [tab] = await Promise.all ([page.context ().waitForEvent ("page"), follow (form, "Pay by card in a new tab")]);
    await press (tab, "Pay £60.00 by card");
    await press (tab, "Pay GBP 60.00");
    await form.getByRole ("heading", { name: CONFIRMED }).waitFor ({ timeout: 3 * patience });
    await page.goto (`/embed${hotel.path}`);
    await see (page, "Standard rate");
    await checkPage (page, "guest-embedded");
  } finally {
    site.close ();
    site.closeAllConnections ();
  }
});
