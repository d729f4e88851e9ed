// A wedding: one couple, a hall and a band. Each task runs with the businesses on one shard, and on a shard each.
import assert from "node:assert/strict";
import { api, checkPage, task } from "./browser.mjs";
import { book, fillContact, follow, inDays, press, see, seeHeading, stay, storedBooking, visitByPhone } from "./guest_town.mjs";
import { dialog, enter } from "./owner_helpers.mjs";
import { button, CONFIRMED, date, payFromWallet, tenth } from "./venue.mjs";
import { APPROVAL, CHANGED, contact, DEPOSIT, deskOf, FEE, offerPrice, REASON, requestAt, wedding, withdraw } from "./wedding.mjs";

let spareDay = 100; // a replacement is on sale for one day, so that no other test's search finds it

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
    await see (host.getByRole ("log"), /set up\?Ann Daly,/);
    await say (host, "From noon.");
    await see (host.getByRole ("log"), /noon\.You,/);
    const player = await band.staff ("/messages");
    await player.getByRole ("link", { name: `Booking ${(await storedBooking (page)).reference}` }).click ();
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
    await press (page, "Accept and pay £280.00 from your wallet");
    await press (page, "Pay £280.00");
    await seeHeading (page, CONFIRMED);
    await page.reload ();
    for (const [{ name }, amount] of [[hall, "£160.00"], [band, "£120.00"]]) await see (page, `Paid to ${name}${amount}`);
    await press (page, "Change booking");
    await date (page, 20).click ();
    await see (page, "The price stays the same.");
    await press (page, "Request this date");
    const host = await requestAt (hall), player = await requestAt (band);
    await see (host, "On the new date: £800.00.");
    await see (player, "On the new date: £600.00.");
    assert.equal (await host.getByText ("Deposit due").count (), 0);
    await press (host, "Approve");
    await offerPrice (player, "700");
    await seeHeading (page, "You have been offered another price");
    await see (page, `${band.name} offers £700.00 instead of £600.00.`);
    assert.equal (await page.getByText (`${hall.name} offers`).count (), 0);
    await press (page, "Move my booking to this date");
    await see (dialog (page), `Due to ${band.name}`);
    await see (dialog (page), /New total\s*£1,500.00\s*Fee for this change/);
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
    await payFromWallet (page, "£280.00");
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
    await payFromWallet (page, "£280.00");
    await see (page, `Paid to ${band.name}`);
    await withdraw (band);
    for (const text of [`${band.name} has withdrawn.`, "We are ill", "£100.00 is refunded to you.", `What remains: ${hall.name}, for £900.00.`]) await see (page, text);
    await check (page, "withdrawn");
    await see (page, `Did ${band.name} withdraw by mistake?`);
    assert.equal (await button (page, `Select: ${band.name} · Evening`).count (), 0);
    const host = await deskOf (hall);
    await see (host, `${band.name} has withdrawn.`);
    await say (host, "We know another band.");
    await press (page, `Select: ${otherBand.name} · Evening`);
    await press (page, "Request this date");
    await press (await requestAt (otherBand), "Approve");
    await press (page, "Add to my booking");
    await press (page, "Confirm the change");
    await see (page, CHANGED);
    const left = await withdraw (hall);
    await seeHeading (left, "You are no longer in this booking");
    await left.reload ();
    await left.getByRole ("list", { name: "Payments" }).waitFor ();
    await see (page, "£180.00 is refunded to you.");
    await press (page, `Select: ${otherHall.name} · Barn`);
    await press (page, "Confirm the change");
    await dialog (page).waitFor ({ state: "detached" });
    assert.deepEqual ((await storedBooking (page)).providers.sort (), [otherBand.id, otherHall.id].sort ());
    await see (page, `Venue: ${otherHall.name}`);
    const player = await otherBand.staff ("/messages");
    await player.getByRole ("link", { name: `Booking ${(await storedBooking (page)).reference}` }).click ();
    await see (player.getByRole ("log"), `The new venue is ${otherHall.name}`);
  });

  story ("W4: the rest of a hold is accepted, and a band in another currency is booked by itself", {}, async ({ band, reserve, spare }) => {
    const day = spareDay++, other = await spare ("band", day, { ...DEPOSIT, currency: "EUR" }), page = await reserve ("hold", day);
    await withdraw (band, "Release", "Release the hold");
    await press (page, "Accept and book for £900.00");
    await seeHeading (page, CONFIRMED);
    await press (page, `Select: ${other.name} · Evening`);
    assert.equal (await page.getByLabel ("Venue").inputValue (), contact.venue);
    await fillContact (page);
    await press (page, "Reserve for €400.00 and go to payment");
    await seeHeading (page, "We are holding your booking");
    await page.goBack ();
    await see (page, `You have a booking or request with ${other.name}`);
    const separate = dialog (page).getByRole ("link", { name: `Your separate booking with ${other.name} is not affected.` });
    await press (page, "Change booking");
    await separate.waitFor ();
    await page.keyboard.press ("Escape");
    await press (page, "Cancel booking");
    await separate.click ();
    await seeHeading (page, "We are holding your booking");
  });

  story ("W3: one business waives its fee for the move", { ...FEE, ...APPROVAL }, async ({ hall, band, reserve }) => {
    const page = await reserve ("request"), desks = [await hall.staff ("/today?list=requests"), await band.staff ("/today?list=requests")];
    for (const desk of desks) {
      await desk.reload (); // the other's approval has changed the booking's version
      await press (desk, "Approve: Ann Daly");
      await see (desk, "The request of Ann Daly is approved.");
    }
    await press (page, "Change booking");
    await date (page, 20).click ();
    await see (page, "today at most £140.00");
    await press (page, "Request this date");
    await see (desks[0], "Price £900.00");
    await follow (desks[0], "Ann Daly");
    await press (desks[0], "Approve");
    await see (dialog (desks[0]), "Your fee for this change is £90.00.");
    await desks[0].getByLabel ("Waive the fee").check ();
    await check (desks[0], "waiver");
    await press (desks[1], "Approve: Ann Daly");
    await see (dialog (desks[1]), "Your fee for this change is £50.00.");
    await press (desks[0], "Approve the request");
    await see (desks[0], "You have waived your fee");
    await see (page, "It waives its fee for this change.");
    await press (desks[1], "Approve the request");
    await seeHeading (page, "Your request has been approved");
    assert.equal (await page.getByText (/Cancelling costs|If you do not come/).count (), 0);
    await check (page, "waived");
    await see (page, /Fee for this change\s*£50.00/);
    await press (page, "Move my booking to this date");
    await see (page, CHANGED);
    assert.equal ((await storedBooking (page)).fee_minor, 5000);
  });

  for (const [who, kind, terms, deposit] of [["another band", "band", DEPOSIT, "£80.00"], ["another hall", "hall", DEPOSIT, "£80.00"],
    ["a prepaid band", "band", { policy: { prepaid: true } }, "£400.00"], ["the same band", "band", undefined, "£100.00"]])
    story (`W4: ${who} joins, and then gets its deposit`, DEPOSIT, async ({ reserve, spare, ...first }) => {
      const day = spareDay++, other = terms ? await spare (kind, day, terms) : first[kind], page = await reserve ("hold", day);
      const look = name => kind === "hall" && check (page, name), due = `Its deposit of ${deposit} is due now.`;
      await payFromWallet (page, "£280.00");
      await see (page, `Paid to ${first.band.name}`);
      await withdraw (first[kind]);
      await button (page, terms ? new RegExp (`Select: ${other.name} `) : "Add it again").click ();
      await see (dialog (page), `A deposit of ${deposit} is due once`);
      await look ("join-request");
      await press (page, "Request this date");
      const desk = await other.staff ("/today?list=requests");
      await press (desk, "Approve: Ann Daly");
      await see (desk, `Your deposit of ${deposit} is due once the guest has added you.`);
      await press (desk, "Approve the request");
      await press (page, "Add to my booking");
      await press (page, "Confirm the change");
      await see (dialog (page), due);
      await look ("join-deposit");
      if (terms === DEPOSIT) {
        await page.reload ();
        await see (page, due);
        await look ("join-due");
        await press (page, "Pay the deposit");
      }
      await press (dialog (page), `Pay ${deposit} from your wallet`);
      await press (page, `Pay ${deposit}`);
      await see (page, `Paid to ${other.name}${deposit}`);
      await page.getByText (due).first ().waitFor ({ state: "detached" });
      assert.ok ((await storedBooking (page)).providers.includes (other.id));
      await press (page, "Cancel booking");
      await see (dialog (page), `Paid£${Number (deposit.slice (1)) + (kind === "hall" ? 100 : 180)}.00`);
    });

  story ("W3: the couple moves the rest after one desk has moved", {}, async ({ band, reserve }) => {
    const page = await reserve ("book"), desk = await deskOf (band);
    await press (desk, "Change booking");
    await dialog (desk).locator ("[type=date]").first ().fill (inDays (tenth + 5));
    await press (desk, "Change for £500.00");
    await see (page, "are on different dates.");
    await check (page, "different-dates");
    await button (page, /Move the rest to .* 15 /).click ();
    await press (page, "Confirm the change");
    await page.getByText ("are on different dates.").waitFor ({ state: "detached" });
    assert.deepEqual ((await storedBooking (page)).items.map (item => item.from), [inDays (tenth + 5), inDays (tenth + 5)]);
  });

  story ("a desk charges a fee only at the guest's wish", FEE, async ({ band, reserve }) => {
    const page = await reserve ("book"), desk = await deskOf (band);
    await press (desk, "Change booking");
    await see (desk, "The other businesses stay on their date.");
    await dialog (desk).locator ("[type=date]").first ().fill (inDays (tenth + 5));
    await desk.getByLabel ("The guest did not ask for this").check ();
    await button (desk, "Change for £500.00").waitFor ();
    await desk.getByLabel ("The guest did not ask for this").uncheck ();
    await press (desk, "Change for £500.00 plus a fee of £50.00");
    await see (page, "Fees for cancelling or changing");
    await press (desk, "Cancel booking");
    await desk.getByLabel ("The guest asked for this").check ();
    await button (desk, /Cancel with a fee/).waitFor ();
    await desk.getByLabel ("The guest asked for this").uncheck ();
    assert.ok (await desk.getByLabel ("Waive the earlier fees").isChecked ());
    await press (desk, "Cancel the booking");
    await see (desk, "If you withdrew by mistake");
    await page.getByText ("Fees for cancelling or changing").waitFor ({ state: "detached" });
  });

  story ("W4: a band that withdrew by mistake is chosen again", {}, async ({ band, reserve }) => {
    const page = await reserve ("book");
    await withdraw (band);
    await press (page, "Add it again");
    await press (page, "Confirm the change");
    await see (page, CHANGED);
  });

  story ("a cancelled booking is booked again by the couple", {}, async ({ hall, band, reserve }) => {
    const page = await reserve ("book"), desks = [await deskOf (hall), await deskOf (band)];
    await press (page, "Cancel booking");
    await press (page, "Cancel free of charge");
    for (const desk of desks) {
      await see (desk, "Ask the guest to book again.");
      assert.equal (await button (desk, "Reinstate").count (), 0);
    }
    await press (page, "Book again");
    assert.equal (await page.getByLabel ("Name", { exact: true }).inputValue (), contact.name);
    await button (page, "Book for £1,400.00").waitFor ();
  });

  story ("a full month leads to the first free day, or to the waiting list", {}, async ({ hall, band, user }) => {
    await book ([{ offer: band.offer, from: inDays (tenth - 9), to: inDays (tenth + 25) }]);
    const page = await visitByPhone (`/search/event?hall=${hall.offer}&band=${band.offer}&from=${inDays (tenth)}`, { user });
    await press (page, "Find the first free day");
    await page.waitForURL (new RegExp (inDays (tenth + 25)));
    await page.getByLabel ("Choose a taken day").click ();
    await date (page, 1).click ();
    await press (page, "Continue");
    await fillContact (page);
    await enter (page, { "Number of guests": "80" });
    await press (page, "Join the waiting list");
    await see (page, "You are number 1 on the list.");
    await press (page, "Leave the waiting list");
    await press (dialog (page), "Leave the waiting list");
    await seeHeading (page, "You are no longer on the waiting list");
  });

  story ("offers that need approval have no waiting list", APPROVAL, async ({ hall, band, user }) => {
    const page = await visitByPhone (`/search/event?hall=${hall.offer}&band=${band.offer}&from=${inDays (tenth)}`, { user });
    for (const { name } of [hall, band]) await see (page, `${name} keeps no waiting list.`);
    assert.equal (await page.getByLabel ("Choose a taken day").count (), 0);
    await press (page, "Continue");
    await see (page, `Only ${hall.name} reads this.`);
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
