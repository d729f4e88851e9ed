// One way for a guest to pay, move, replace a business and find a time. It needs --demo-cards and its worker.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { until } from "../worker/rig.mjs";
import { api, checkPage, patience, settled, task, unique } from "./browser.mjs";
import { addPhoto, book, bookingId, business, card, checkOut, datesOf, follow, inDays, offer, press, see, seeHeading, select, stay, storedBooking,
  visitByPhone } from "./guest_town.mjs";
import { dialog, enter, withMail } from "./owner_helpers.mjs";
import { button, CONFIRMED, date, inSlots, nameUnits, tenth, venue } from "./venue.mjs";
import { APPROVAL, CHANGED, contact, DEPOSIT, deskOf, offerPrice, REASON, requestAt, wedding, withdraw } from "./wedding.mjs";

let spareDay = 200; // a replacement is on sale for one day, so that no other test's search finds it
const appears = (page, text) => page.getByText (text).first ().waitFor ({ timeout: 3 * patience });
const cardButton = (page, amount) => button (page, `Pay GBP ${amount}`);
const payCard = (page, amount) => cardButton (page, amount).click ({ timeout: 3 * patience });
const mainActions = page => page.locator ("main .primary:not(:disabled)").allInnerTexts ();
const topOf = async locator => (await locator.boundingBox ()).y;
const heading = (page, name) => page.getByRole ("heading", { name });

async function approve (...businesses) {
  for (const one of businesses) {
    const desk = await requestAt (one);
    await press (desk, "Approve");
    await button (desk, "Approve").waitFor ({ state: "detached" });
  }
}

/** The couple has paid the hall, and is on the band's card page. */
async function payFirstOfTwo (page) {
  await button (page, "Accept and pay £280.00 by card").waitFor ();
  assert.deepEqual (await mainActions (page), ["Accept and pay £280.00 by card"]);
  await press (page, "Accept and pay £280.00 by card");
  await payCard (page, "160.00");
  await cardButton (page, "120.00").waitFor ({ timeout: 3 * patience });
}

for (const apart of [false, true]) {
  const story = (name, terms, body) => task (`${name} (${apart ? "apart" : "one shard"})`, async () => body (await wedding (apart, terms)));

  story ("S2: a couple accepts other prices by paying, with one button", DEPOSIT, async ({ hall, band, reserve }) => {
    const page = await reserve ("request"), id = bookingId (page);
    await offerPrice (await requestAt (hall), "800");
    await offerPrice (await requestAt (band), "600");
    await seeHeading (page, "You have been offered another price");
    if (apart) await checkPage (page, "steps-accept");
    await payFirstOfTwo (page);
    await page.route ("**/bookings/*", route => route.abort ()); // the couple never comes back
    await payCard (page, "120.00");
    await until (async () => (await api ("GET", `/v1/reservations/${id}`)).state === "confirmed", "the last payment accepts");
    assert.equal ((await api ("GET", `/v1/reservations/${id}`)).total_minor, 140000);
  });

  story ("S2: an approved move happens by itself, or else with one button", APPROVAL, async ({ hall, band, user, reserve }) => {
    const page = await reserve ("request"), { id, reference } = await storedBooking (page);
    const isOn = async day => {
      await page.waitForURL (`**/bookings/${id}`, { timeout: 3 * patience });
      await seeHeading (page, CONFIRMED);
      await see (page, reference);
      assert.deepEqual ((await storedBooking (page)).items.map (item => item.from), [inDays (day), inDays (day)]);
    };
    await approve (hall, band);
    await press (page, "Change booking");
    await date (page, 20).click ();
    await see (dialog (page), "The price stays the same.");
    assert.doesNotMatch (await dialog (page).innerText (), /This costs|£1,400/);
    await press (page, "Request this date");
    await seeHeading (page, "Your request has been sent");
    await see (page, reference);
    if (apart) await checkPage (page, "steps-move-requested");
    await approve (hall, band);
    await isOn (tenth + 10);

    const items = [stay (hall.offer, tenth + 12), stay (band.offer, tenth + 12)];
    const request = await book (items, user.token, { mode: "request", replaces: id, pay_later: true, contact }); // no worker moves this one
    await approve (hall, band);
    await page.goto (`/bookings/${request.id}`);
    if (apart) await checkPage (page, "steps-move-approved");
    await press (page, "Move my booking to this date");
    await isOn (tenth + 12);
  });

  story ("W4: a band that returns shows its agreed price", {}, async ({ hall, band, user }) => {
    await api ("PATCH", `/v1/offers/${band.offer}`, { policy: { approval: true } });
    const { id } = await book ([stay (hall.offer, tenth), stay (band.offer, tenth)], user.token, { mode: "request", pay_later: true, contact });
    const page = await visitByPhone (`/bookings/${id}`, { user });
    await offerPrice (await requestAt (band), "450");
    await press (page, "Accept and book for £1,350.00");
    await seeHeading (page, CONFIRMED);
    await withdraw (band);
    await see (page, "Its price is £450.00.");
    await press (page, "Add it again");
    await see (dialog (page), "£450.00");
  });
}

task ("S2: a couple stops half way, and gets the first payment back when the offer lapses", async () => {
  // A payment in the shard of the first item would extend the offer by 20 minutes, so that item takes no deposit.
  const { hall, band, user, spare } = await wedding (true, DEPOSIT), day = spareDay++;
  const host = await spare ("hall", day, { policy: { approval: true, answer_ttl_ms: 30000 + patience / 2 } });
  const desks = [await hall.staff ("/today?list=requests"), await band.staff ("/today?list=requests")];
  const { id } = await book ([host, hall, band].map (one => stay (one.offer, day)), user.token, { mode: "request", pay_later: true, contact });
  for (const [index, price] of ["800", "600"].entries ()) {
    await follow (desks[index], "Ann Daly");
    await offerPrice (desks[index], price);
  }
  await api ("POST", `/v1/reservations/${id}/decide`, { decision: "approve" }, host.user.token);
  const page = await visitByPhone (`/bookings/${id}`, { user });
  await payFirstOfTwo (page);
  await page.goto (`/bookings/${id}`);
  await see (page, "If you do not pay the rest in time, £160.00 goes back to you.");
  await page.getByText ("This booking was not confirmed in time").waitFor ({ timeout: 30000 + patience });
  await appears (page, "Your card was not charged. Your bank may show £160.00 as reserved");
  assert.doesNotMatch (await page.locator ("main").innerText (), /£120.00 as reserved/);
  const { parts } = await api ("GET", `/v1/bills/${id}`);
  const payments = (await Promise.all (parts.map (part => api ("GET", `/v1/bills/${part}`)))).flatMap (part => part.payments);
  assert.deepEqual (payments.filter (one => one.amount_minor === 16000).map (one => [one.state, one.captured_minor]), [["voided", 0]]);
  await checkPage (page, "steps-lapsed");
});

task ("W4: a couple without an account sees every free band, and adds one from its own page", () => withMail (async mailTo => {
  const { hall, band, spare } = await wedding (true, {}), day = spareDay++, email = `${unique ("ann")}@example.com`;
  const open = await spare ("band", day), closed = await spare ("band", day, { policy: { guests: false } });
  const key = `guest.${randomBytes (32).toString ("base64url")}`;
  const { id, reference } = await book ([stay (hall.offer, day), stay (band.offer, day)], key, { contact: { ...contact, email, telephone: "01632 960000" } });
  await withdraw (band);
  const own = await visitByPhone (`/bookings/${id}#key=${key}`);
  await see (own.getByRole ("listitem").filter ({ hasText: closed.name }), "Needs an account");
  await checkPage (own, "steps-replacements");
  const link = new URL ((await mailTo (email, "")).links.find (one => one.includes ("#key=")));
  const page = await visitByPhone (link.pathname + link.hash);
  await follow (page, open.name);
  await select (page, "Evening");
  await follow (page, "Continue");
  await see (page, `A business has withdrawn from your booking ${reference}.`);
  await checkPage (page, "steps-join");
  await press (page, "Add to my booking");
  await press (page, "Confirm the change");
  await see (page, CHANGED);
  assert.deepEqual ((await api ("GET", `/v1/reservations/${id}`)).providers.sort (), [hall.id, open.id].sort ());
}));

task ("W4: a replacement that needs approval joins from the mail's link", () => withMail (async mailTo => {
  const { hall, band, spare } = await wedding (true, {}), day = spareDay++, email = `${unique ("ann")}@example.com`;
  const other = await spare ("band", day, APPROVAL), key = `guest.${randomBytes (32).toString ("base64url")}`;
  const { id } = await book ([stay (hall.offer, day), stay (band.offer, day)], key, { contact: { ...contact, email, telephone: "01632 960000" } });
  await withdraw (band);
  const link = new URL ((await mailTo (email, "")).links.find (one => one.includes ("#key=")));
  const page = await visitByPhone (link.pathname + link.hash);
  await button (page, new RegExp (`^Select: ${other.name}`)).click ();
  await press (page, "Request this date");
  await see (page, "You have asked for a change.");
  await approve (other);
  await page.reload ();
  await checkPage (page, "steps-link-approved");
  await press (page, "Add to my booking");
  await press (page, "Confirm the change");
  await see (page, CHANGED);
  assert.deepEqual ((await api ("GET", `/v1/reservations/${id}`)).providers.sort (), [hall.id, other.id].sort ());
}));

task ("W4: a couple with an account requests a replacement from its own page", async () => {
  const { band, reserve, spare } = await wedding (true, {}), day = spareDay++, other = await spare ("band", day, APPROVAL);
  const page = await reserve ("book", day), id = bookingId (page);
  await withdraw (band);
  await see (page, `${band.name} has withdrawn.`);
  await page.goto (`${other.path}?from=${inDays (day)}`);
  await select (page, "Evening");
  await follow (page, "Continue");
  await press (page, "Add to my booking");
  await press (page, "Request this date");
  await seeHeading (page, "Your request has been sent");
  assert.equal ((await storedBooking (page)).replaces, id);
});

task ("W4: a couple that cancels also gives up its request to a replacement", async () => {
  const { band, user, reserve, spare } = await wedding (true, {}), day = spareDay++, other = await spare ("band", day, APPROVAL);
  const page = await reserve ("book", day), id = bookingId (page);
  await withdraw (band);
  await see (page, `${band.name} has withdrawn.`);
  const asked = await book ([stay (other.offer, day)], user.token, { mode: "request", replaces: id, contact });
  await page.reload (); // the request is another reservation, whose events the page does not follow
  await see (page, "You have asked for a change.");
  await press (page, "Cancel booking");
  await press (page, "Cancel free of charge");
  await until (async () => (await api ("GET", `/v1/reservations/${asked.id}`)).state !== "held", "the request is released");
});

task ("W4: a band that withdraws takes its day off sale", async () => {
  const { band, reserve } = await wedding (true, {}), page = await reserve ("book"), desk = await deskOf (band);
  await press (desk, "Cancel booking");
  await enter (desk, { [REASON]: "The van broke" });
  await press (desk, "Cancel the booking");
  await until (async () => (await api ("GET", `/v1/offers/${band.offer}`)).closures, "the day is closed");
  await page.reload ();
  await see (page, /^Free on /);
  await settled (page);
  assert.equal (await button (page, "Add it again").count (), 0);
});

task ("G16: a customer sees the items of a booking beyond the sixteenth", async () => {
  const { hall, band, reserve } = await wedding (false, {}), page = await reserve ("book");
  // Only a race between the desks of two shards makes such a booking.
  await page.route (/\/v1\/reservations(\/\w+)?\?/, async route => {
    const json = await (await route.fetch ()).json ();
    for (const one of json.reservations ?? [json]) one.more_items = one.items.splice (1);
    await route.fulfill ({ json });
  });
  await page.reload ();
  await heading (page, band.name).waitFor ();
  await page.goto ("/bookings");
  await see (page, `${hall.name} + ${band.name}`);
  await page.unrouteAll ({ behavior: "ignoreErrors" });
});

task ("G9: two adults are offered no waiting list for two singles in a house with one", async () => {
  const hotel = await business ("hotel", "Linde");
  await offer (hotel, "Single", { people: 1, capacity: 1 });
  await offer (hotel, "Attic", { people: 1, capacity: 1, policy: { guests: false } });
  const page = await visitByPhone (`${hotel.path}${datesOf (30, 2)}&adults=2`);
  for (const name of ["Single", "Attic"]) await see (card (page, name), "the waiting list cannot help");
  assert.equal (await button (page, "Join the waiting list").count (), 0);
});

task ("S6, S9: a guest finds one main action and the money above the messages, and sees what goes back", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { terms: { deposit: { kind: "percent", value: 50 }, cancellation: [{ kind: "percent", value: 10 }] } });
  const page = await checkOut (hotel, "Double");
  await press (page, "Reserve for £200.00 and go to payment");
  await press (page, "Pay £100.00 by card");
  await payCard (page, "100.00");
  await appears (page, /^Paid£100.00/);
  await checkPage (page, "steps-booking");
  assert.deepEqual (await mainActions (page), ["Pay £100.00 by card"]);
  assert.ok (await topOf (heading (page, "Price and payment")) < await topOf (heading (page, "Messages")));
  await press (page, "Cancel booking");
  await see (dialog (page), "£80.00 goes back to your card.");
  await checkPage (page, "steps-cancel");
});

task ("S9: a club's page and a restaurant's open on their free times", async () => {
  const opening = { times: [{ from_minute: 480, to_minute: 1320 }], exceptions: [{ first_day: inDays (0) }] };
  const club = await venue ("sports_club", { opening, description: "Tennis since 1921" }), bistro = await venue ("restaurant", { opening });
  await addPhoto (`providers/${club.id}`, "band.webp");
  await nameUnits (await offer (club, "Tennis", { kind: "sport", capacity: 2, people: undefined, ...inSlots (30) }), "1", "2");
  await offer (bistro, "Table", { kind: "table", price_minor: 0, ...inSlots (30) });
  const page = await club.guest (), first = card (page, "Tennis").getByRole ("button", { name: /8:00/ }).first ();
  await first.waitFor ();
  await checkPage (page, "steps-club");
  assert.ok (await topOf (first) < page.viewportSize ().height);
  const diner = await bistro.guest ();
  await checkPage (diner, "steps-restaurant");
  await button (diner, /19:00/).click ();
  await button (diner, "Book this table").waitFor ();
  assert.ok (diner.url ().includes (inDays (1)));
});
