// A wedding: one couple, a hall and a band. Each task runs with the businesses on one shard, and on a shard each.
import assert from "node:assert/strict";
import { api, checkPage, task, unique } from "./browser.mjs";
import { book, fillContact, follow, inDays, offer, press, see, seeHeading, stay, storedBooking, visitByPhone } from "./guest_town.mjs";
import { dialog, enter } from "./owner_helpers.mjs";
import { button, CONFIRMED, date, payFromWallet, tenth, venue, withWallet } from "./venue.mjs";

const APPROVAL = { policy: { approval: true } }, DEPOSIT = { terms: { deposit: { kind: "percent", value: 20 } } };
const REASON = "Reason for the guest (optional)", CHANGED = "Your booking has been changed.";
const contact = { name: "Ann Daly" };
let spareDay = 100; // a replacement is on sale for one day, so that no other test's search finds it

/** A hall for £900 and a band for £500, both with these terms. */
async function wedding (apart, terms) {
  const group = apart ? undefined : unique ("group"), shards = new Set ();
  async function seller (kind, price_minor, more) {
    const made = await venue (kind === "hall" ? "conference_hall" : kind, { group });
    const { shard } = await api ("GET", `/v1/cluster/where?id=${made.id}`);
    if (apart && shards.has (shard)) return seller (kind, price_minor, more);
    shards.add (shard);
    return { ...made, offer: await offer (made, kind === "hall" ? "Barn" : "Evening", { kind, price_minor, capacity: 1, people: undefined, ...more }) };
  }
  const hall = await seller ("hall", 90000, terms), band = await seller ("band", 50000, terms), user = await withWallet (200000);
  async function reserve (mode, day = tenth) {
    const { id } = await book ([stay (hall.offer, day), stay (band.offer, day)], user.token, { mode, contact, pay_later: mode === "request" || undefined });
    return visitByPhone (`/bookings/${id}`, { user });
  }
  const spare = (kind, day, more) => seller (kind, 40000, { from: inDays (day), to: inDays (day + 1), ...more });
  return { hall, band, user, reserve, spare };
}

/** The desk's page of its only booking in this list. */
async function deskOf (business, list = "/bookings") {
  const desk = await business.staff (list);
  await follow (desk, "Ann Daly");
  return desk;
}
const requestAt = business => deskOf (business, "/today?list=requests");

async function offerPrice (desk, price) {
  await press (desk, "Other price");
  await enter (desk, { "Agreed price per day": price, [REASON]: "It is high season" });
  await press (desk, "Send the offer");
  await see (desk, "Your offer is sent");
}

async function withdraw (business, open = "Cancel booking", submit = "Cancel the booking") {
  const desk = await deskOf (business);
  await press (desk, open);
  await enter (desk, { [REASON]: "We are ill" });
  await press (desk, submit);
}

async function say (page, text) {
  await enter (page, { "Your message": text });
  await press (page, "Send");
}

for (const apart of [false, true]) {
  const story = (name, terms, body) => task (`${name} (${apart ? "apart" : "one shard"})`, async () => body (await wedding (apart, terms)));
  const check = (page, name) => apart && checkPage (page, `wedding-${name}`);

  story ("W1, W5: a guest without an account finds a day for both, and all three talk", {}, async ({ hall, band }) => {
    await book ([stay (hall.offer, tenth + 1)]);
    await book ([stay (band.offer, tenth + 2)]);
    const page = await hall.guest (`?from=${inDays (tenth)}`);
    await follow (page, "Find a day for a hall and a band");
    await enter (page, { Band: band.offer });
    await date (page, 13).click ();
    await see (page, "£1,400.00");
    await check (page, "finder");
    for (const taken of [11, 12]) await date (page, taken).and (page.locator (":disabled")).waitFor ();
    await press (page, "Continue");
    await fillContact (page);
    await enter (page, { "Number of guests": "80" });
    await press (page, "Book for £1,400.00");
    await say (page, "When can we set up?");
    const host = await hall.staff ("/bookings");
    await see (host, `Joint, with ${band.name}`);
    await follow (host, "Ann Daly");
    await see (host.getByRole ("log"), /set up\?Guest,/);
    await say (host, "From noon.");
    await see (host.getByRole ("log"), /noon\.You,/);
    const player = await band.staff ("/messages");
    await follow (player, `Booking ${(await storedBooking (page)).reference}`);
    await see (player.getByRole ("log"), `From noon.${hall.name}`);
    await say (player, "We come at two.");
    for (const one of [page, host]) await see (one.getByRole ("log"), `We come at two.${band.name}`);
    await follow (player, "View booking");
    await see (player, `Joint, with ${hall.name}`);
    await check (page, "conversation");
    await check (host, "desk");
    await page.goto ("/");
    await see (page, "Find a day for a hall and a band");
  });

  story ("W2, W3: other prices are accepted, and kept or changed on another date", DEPOSIT, async ({ hall, band, reserve }) => {
    const page = await reserve ("request");
    await offerPrice (await requestAt (hall), "800");
    await offerPrice (await requestAt (band), "600");
    await seeHeading (page, "You have been offered another price");
    await see (page, `${band.name} offers £600.00 instead of £500.00.`);
    await check (page, "offered");
    for (const amount of ["£160.00", "£120.00"]) await payFromWallet (page, amount);
    await button (page, "Accept and book for £1,400.00").waitFor ();
    await page.reload ();
    await press (page, "Accept and book for £1,400.00");
    await press (page, "Change booking");
    await date (page, 20).click ();
    await press (page, "Request this date");
    const host = await requestAt (hall), player = await requestAt (band);
    await see (host, "The agreed price of £800.00 stays");
    await see (player, "The agreed price of £600.00 stays");
    await press (host, "Approve");
    await offerPrice (player, "700");
    await press (page, "Move my booking to this date");
    await see (dialog (page), `Due to ${band.name}`);
    await check (page, "deposit");
    await payFromWallet (page, "£20.00");
    await press (page, "Confirm the change");
    await see (page, CHANGED);
    const { items, total_minor } = await storedBooking (page);
    assert.deepEqual ([total_minor, ...items.map (item => item.from)], [150000, inDays (tenth + 10), inDays (tenth + 10)]);
  });

  story ("W2: a decline says who and why", APPROVAL, async ({ band, reserve }) => {
    const page = await reserve ("request"), desk = await requestAt (band);
    await press (desk, "Decline");
    await enter (desk, { [REASON]: "We are on tour" });
    await press (desk, "Decline the request");
    await see (page, `${band.name} has declined.`);
    await see (page, "We are on tour");
    await page.goto ("/messages");
    await see (page, "You have no messages.");
  });

  story ("W3: two missing deposits are paid in the dialog", DEPOSIT, async ({ reserve }) => {
    const page = await reserve ("hold");
    for (const amount of ["£180.00", "£100.00"]) await payFromWallet (page, amount);
    await press (page, "Change booking");
    for (const index of [0, 1]) await dialog (page).getByLabel ("Days", { exact: true }).nth (index).selectOption ("2");
    await dialog (page).locator ("[aria-busy=true]").first ().waitFor ({ state: "detached" });
    for (let paid = 0; paid < 2; paid++)
      await payFromWallet (page, /£\S+/.exec (await button (dialog (page), /from your wallet/).innerText ())[0]);
    await press (page, "Confirm the change");
    await see (page, CHANGED);
    assert.equal ((await storedBooking (page)).total_minor, 280000);
  });

  story ("W4: the band and then the hall withdraw, and others take their place", DEPOSIT, async ({ hall, band, reserve, spare }) => {
    const day = spareDay++, otherBand = await spare ("band", day, APPROVAL), otherHall = await spare ("hall", day);
    const page = await reserve ("hold", day);
    for (const amount of ["£180.00", "£100.00"]) await payFromWallet (page, amount);
    await see (page, `Paid to ${band.name}`);
    await withdraw (band);
    for (const text of [`${band.name} has withdrawn.`, "We are ill", "£100.00 is refunded to you.", `What remains: ${hall.name}, for £900.00.`]) await see (page, text);
    await check (page, "withdrawn");
    await press (page, `Select: ${otherBand.name} · Evening`);
    await press (page, "Request this date");
    await press (await requestAt (otherBand), "Approve");
    await press (page, "Add to my booking");
    await press (page, "Confirm the change");
    await see (page, CHANGED);
    await withdraw (hall);
    await see (page, "£180.00 is refunded to you.");
    await press (page, `Select: ${otherHall.name} · Barn`);
    await press (page, "Confirm the change");
    await dialog (page).waitFor ({ state: "detached" });
    assert.deepEqual ((await storedBooking (page)).providers.sort (), [otherBand.id, otherHall.id].sort ());
  });

  story ("W4: the rest of a hold is accepted, and a band with a deposit is booked by itself", {}, async ({ band, reserve, spare }) => {
    const day = spareDay++, other = await spare ("band", day, DEPOSIT), page = await reserve ("hold", day);
    await withdraw (band, "Release", "Release the hold");
    await press (page, "Accept and book for £900.00");
    await seeHeading (page, CONFIRMED);
    await press (page, `Select: ${other.name} · Evening`);
    await button (page, "Reserve for £400.00 and go to payment").waitFor ();
  });

  story ("the last business of a joint booking reinstates it", {}, async ({ hall, band, user }) => {
    const { id } = await book ([stay (hall.offer, tenth), stay (band.offer, tenth)], user.token, { contact });
    const desk = await deskOf (band);
    await api ("POST", `/v1/reservations/${id}/move`, { items: [stay (band.offer, tenth)] }, user.token);
    await desk.getByText ("Joint, with").waitFor ({ state: "detached" });
    await api ("POST", `/v1/reservations/${id}/cancel`, {}, user.token);
    await press (desk, "Reinstate");
    await press (dialog (desk), "Reinstate");
    await button (desk, "Cancel booking").waitFor ();
  });
}
