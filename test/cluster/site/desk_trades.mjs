// Each trade's own form, a role without money, and money that is owed or comes late.
import assert from "node:assert/strict";
import { account, api, checkPage, settled, task, visit } from "./browser.mjs";
import { act, business, button, date, field, hotel, link, offer, row, stored, told } from "./desk_hotel.mjs";
import { bookingsOf, dish, member, order, restaurant, smallMenu, tables } from "./restaurant.mjs";
import { staffPage } from "./staff_bar.mjs";

const pay = booking => api ("POST", "/v1/payments", { about: booking.id, way: "desk" });

/** Opens a page as a member without money. `check` fails if the page shows an amount, or a request lacked a right. */
async function withoutMoney (provider, path) {
  const user = await account (), refused = [];
  await api ("POST", `/v1/providers/${provider}/members`, { members: [{ member: user.id, role: "staff", without_money: true }] });
  const page = await visit ("/account", { user });
  page.on ("response", response => [401, 403, 404].includes (response.status ()) && refused.push (response.url ()));
  await page.goto (`/staff/${provider}${path}`);
  const check = async () => {
    await settled (page);
    assert.doesNotMatch (await page.locator ("body").innerText (), /£|Balance|Folio|payment/, page.url ());
    assert.deepEqual (refused, []);
  };
  const checkAll = async () => {
    const links = page.getByRole ("navigation", { name: "Staff pages" }).getByRole ("link", { includeHidden: true });
    const names = await links.allTextContents ();
    for (const url of await links.evaluateAll (all => all.map (one => one.href))) {
      await page.goto (url);
      await check ();
    }
    return names;
  };
  return { page, check, checkAll };
}

task ("S3: New booking opens a restaurant's table form, and a club's court form", async () => {
  const house = await restaurant ();
  await tables (house, 4, ["11"]);
  const page = await visit (`${house.staff}/bookings`, { user: await member (house, "staff") });
  await link (page, "New booking").click ();
  await field (page, "Name").fill ("Ann Daly");
  await checkPage (page, "new-table");
  await button (page, "Book 19:00 to 20:30").click ();
  await row (page, "Ann Daly (2)").waitFor ();
  assert.equal ((await bookingsOf (house)).length, 1);

  const club = await business ({ kind: "sports_club" });
  await offer (club.id, "Clay", ["A", "B"], { kind: "sport", bucket_kind: "slot", slot_minutes: 15, price_minor: 300,
    from: `${date (-2)}T00:00:00Z`, to: `${date (9)}T00:00:00Z` });
  const desk = await club.open ("/diary");
  await link (desk, "New booking").click ();
  await field (desk, "Name").fill ("Ben Okri");
  await button (desk, "Book for £12.00").waitFor ();
  assert.equal (await desk.getByLabel ("Agreed price per").count (), 0);
  await field (desk, "Agreed price").fill ("10");
  await checkPage (desk, "new-court");
  await button (desk, "Book for £10.00").click ();
  await desk.getByRole ("heading", { name: "Ben Okri" }).waitFor ();
  assert.equal ((await bookingsOf (club))[0].total_minor, 1000);
});

task ("S3: a member without money handles a hotel's bookings", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2), later = await inn.book ("Ben Okri", 3, 4);
  await pay (later);
  const { page, check, checkAll } = await withoutMoney (inn.id, `/bookings/${booking.id}`);
  await button (page, "Check in").click ();
  await button (page, "Check out").waitFor ();
  await check ();
  await checkPage (page, "desk-without-money");
  await button (page, "Check out").click ();
  await page.getByText ("Early departure.").waitFor ();
  await check ();
  await button (page.getByRole ("dialog"), "Check out").click ();
  await told (page, "Ann Daly is checked out.");
  await page.goto (`/staff/${inn.id}/bookings/${later.id}`);
  await button (page, "Cancel booking").click ();
  await page.getByText ("There is no fee for this.").waitFor ();
  await check ();
  await button (page, "Cancel the booking").click ();
  await told (page, "is cancelled");
  assert.deepEqual (await checkAll (), ["Today", "Inbox", "Room plan", "Bookings", "Housekeeping", "Calendars"]);
  await page.goto (`/staff/${inn.id}/till`);
  await page.waitForURL ("**/today");
});

task ("S3: a member without money seats a party, and reads a club's pages", async () => {
  const house = await restaurant ();
  await tables (house, 4, ["11"]);
  await smallMenu (house);
  const { page, check, checkAll } = await withoutMoney (house.id, "");
  await button (page, "Walk-in").click ();
  await button (page, "Seat 2").click ();
  await button (page, "Finish Walk-in").click ();
  await row (page, "Finished").waitFor ();
  await check ();
  assert.deepEqual (await checkAll (), ["Tables", "Inbox", "Bookings", "Calendars"]);
  const club = await business ({ kind: "sports_club" });
  await offer (club.id, "Clay", ["A"], { kind: "sport", bucket_kind: "hour", from: `${date (-2)}T00:00:00Z`, to: `${date (9)}T00:00:00Z` });
  const desk = await withoutMoney (club.id, "");
  await desk.check ();
  await desk.checkAll ();
});

task ("S7: the desk lists who owes money, and resends a link", async () => {
  const inn = await hotel (), page = await inn.open ("/today");
  await staffPage (page, "Unpaid bills");
  await page.getByText ("Nobody owes anything.").waitFor ();
  const booking = await inn.book ("Ann Daly", 0, 2, { contact: { email: "ann@example.com" } });
  await pay (await inn.book ("Ben Okri", 0, 2));
  await inn.book ("Cara Lee", 5, 7);
  await order (inn, "Dev Rao", [await dish (inn, "Soup", 600)], { steps: ["accept"] });
  await row (page, "Ann Daly").getByText ("£180.00").waitFor ();
  await row (page, "Dev Rao").getByText ("£6.00").waitFor ();
  assert.equal (await row (page, /Ben Okri|Cara Lee/).count (), 0);
  await checkPage (page, "desk-unpaid");
  await link (page, "Ann Daly").click ();
  const [request] = await Promise.all ([page.waitForRequest (one => one.method () === "PATCH"), button (page, "Resend the link").click ()]);
  await told (page, "The link is on its way to ann@example.com.");
  assert.deepEqual ([request.url ().endsWith (booking.id), request.postDataJSON ()], [true, { resend: true }]);
  const imported = await inn.book ("Eve Marsh", 8, 9, { contact: { email: "eve@example.com" }, imported: true });
  await page.goto (`/staff/${inn.id}/bookings/${imported.id}`);
  await link (page, "eve@example.com").waitFor ();
  assert.equal (await button (page, "Resend the link").count (), 0, "an imported booking gets no confirmation");
});

task ("S7: the desk records a transfer after a cancellation, and a tip after a check-out", async () => {
  const inn = await hotel (), cancelled = await inn.book ("Ann Daly", 7, 9), left = await inn.book ("Ben Okri", 0, 1);
  await act (cancelled, "cancel");
  await pay (left);
  for (const step of ["check-in", "check-out"]) await act (left, step);
  const page = await inn.open (`/bookings/${cancelled.id}`);
  await button (page, "Record a transfer").click ();
  await field (page, "Amount received").fill ("180");
  await page.getByLabel ("Bank transfer").check ();
  await button (page, "Record £180.00 by bank transfer").click ();
  await button (page, "Mark as handed back").waitFor ();
  await checkPage (page, "desk-late-transfer");
  await page.goto (`/staff/${inn.id}/bookings/${left.id}`);
  await button (page, "Record a transfer or a tip").click ();
  await field (page, "Amount received").fill ("5");
  await field (page, "Of which a tip").fill ("5");
  await button (page, "Record £5.00 in cash").click ();
  await told (page, "£5.00 is recorded.");
  assert.ok ((await api ("GET", `/v1/bills/${left.id}`)).payments.some (one => one.tip_minor === 500));
});

task ("S6: the desk sees the amount that goes back before it shortens or cancels", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 7, 9);
  await pay (booking);
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Change booking").click ();
  await field (page, "Nights").fill ("1");
  await page.getByText (/Goes back to the guest\s*£90\.00/).waitFor ();
  await button (page, "Close").click ();
  await button (page, "Cancel booking").click ();
  await page.getByText ("£180.00 goes back to the guest.").waitFor ();
  await button (page, "Cancel the booking").click ();
  await told (page, "is cancelled");
  assert.equal ((await stored (booking)).state, "cancelled");
});
