// A day at the front desk: lists, bookings and money.
import assert from "node:assert/strict";
import { account, api, checkPage, cluster, desktop, responseBody, settled, task, unique } from "./browser.mjs";
import { act, business, button, date, exported, field, hotel, link, offer, range, row, stored, told } from "./desk_hotel.mjs";
import { staffPage } from "./staff_bar.mjs";

const dialog = page => page.getByRole ("dialog").last ();
const shownBooking = async page => {
  await page.waitForURL (/\/bookings\/\w+$/);
  return stored ({ id: page.url ().split ("/").pop () });
};

task ("H1: today's arrivals, guests in the house and departures fit one screen, with 600 bookings", async () => {
  const inn = await hotel ({ doubles: range (150, index => String (101 + index)) });
  const page = await inn.open ("/today");
  await page.getByText ("Nobody arrives on this day.").waitFor ();
  await checkPage (page, "desk-today-empty");
  await page.goto ("about:blank");
  const stays = [...range (45, () => [0, 3]), ...range (30, () => [-1, 2]), ...range (25, () => [-2, 0]), [-4, -1],
    ...range (499, index => [3 + 2 * (index % 5), 5 + 2 * (index % 5)])];
  for (let first = 0; first < stays.length; first += 20) {
    await Promise.all (stays.slice (first, first + 20).map (async ([from, to], index) => {
      const booking = await inn.book (`Guest ${first + index + 1}`, from, to, { item: { people: 2 } });
      if (from < 0) await act (booking, "check-in");
    }));
  }
  const [listed] = await Promise.all ([page.waitForResponse (/\/day\?/), page.goto (`/staff/${inn.id}/today`)]);
  assert.equal (JSON.parse (await responseBody (listed)).reservations.length, 20, "only the rows in sight are downloaded");
  for (const name of ["Arrivals (45)", "In house (56)", "Departures (26)"]) await link (page, name).waitFor ();
  assert.match (await row (page, "Guest 20").innerText (), /Guest 20\s+\d{3}\s+Double.*3 nights.*£270\.00/s);
  assert.equal (await page.getByRole ("rowheader").count (), 20);
  assert.ok (await page.evaluate (() => document.documentElement.scrollHeight) <= desktop.height);
  await checkPage (page, "desk-today");
  await link (page, "Guest 1").focus ();
  await page.keyboard.press ("ArrowDown");
  assert.equal (await page.locator (":focus").innerText (), "Guest 2");
  await button (page, "Next").click ();
  await page.getByText ("21–40 of 45").waitFor ();
  assert.equal ((await exported (page, "Export CSV")).length, 46);
  await inn.book ("Walk In", 0, 1);
  await link (page, "Arrivals (46)").waitFor ();
  await link (page, "Departures (26)").click ();
  await page.getByText ("1–20 of 26").waitFor ();
  assert.equal ((await exported (page, "Export CSV")).filter (line => line.includes ('"Guest 101"')).length, 1, "an overdue guest");

  await link (page, "Room plan").click ();
  await page.getByRole ("link", { name: /^Guest 600,/ }).waitFor ();
  await page.getByRole ("group", { name: /^Room / }).nth (150).waitFor ();
  assert.equal (await page.getByRole ("group", { name: /^Room / }).count (), 151);
  assert.equal (await page.getByRole ("region", { name: "Plan" }).getByRole ("link").count (), 601, "with the overdue guest");
  await link (page, "Bookings").click ();
  await button (page, "Show more").click ();
  await page.getByRole ("rowheader").nth (99).waitFor ();
  assert.equal ((await exported (page, "Export CSV")).length, 602);
});

task ("H3: a telephone booking by keyboard alone, at an agreed price", async () => {
  const inn = await hotel ();
  const page = await inn.open ("/today");
  await settled (page);
  await page.keyboard.press ("n");
  await button (page, "Book for £90.00").waitFor ();
  await page.keyboard.type ("Ann Daly");
  await page.keyboard.press ("Tab");
  await page.keyboard.type ("01632 960001");
  await field (page, "Nights").fill ("3");
  await field (page, "Agreed price per night").fill ("75");
  await button (page, "Book for £225.00").waitFor ();
  await page.getByRole ("option", { name: "Double (3 free)" }).waitFor ({ state: "attached" });
  await checkPage (page, "desk-new");
  await page.keyboard.press ("Enter");
  const booking = await shownBooking (page);
  assert.deepEqual ([booking.total_minor, booking.contact.telephone, booking.items[0].to], [22500, "01632 960001", date (3)]);
  assert.notEqual (booking.customer, booking.actor);
  await told (page, booking.reference);
  await link (page, "Book again").click ();
  await button (page, "Book for £90.00").click ();
  assert.equal ((await shownBooking (page)).customer, booking.customer);
}, { sample: true });

task ("H3: a group is held, extended and confirmed, and a later caller waits for its suite", async () => {
  const inn = await hotel ({ terms: { rate_plans: [{ code: "saver", name: "Saver", percent: -10 }],
    extras: [{ code: "park", name: "Parking", price_minor: 800, per: "night" }] } });
  const page = await inn.open ("/new");
  await field (page, "Name").fill ("Choir");
  await field (page, "Arrival").fill (date (5));
  await field (page, "Rooms").fill ("2");
  await field (page, "Adults").fill ("4");
  await field (page, "Children").fill ("1");
  await field (page, "Rate plan").selectOption ("Saver");
  await page.getByLabel ("Parking").check ();
  await button (page, "Add another room").click ();
  await field (page.getByRole ("group", { name: "Item 2" }), "Room type").selectOption ("Suite (1 free)");
  await field (page, "Status").selectOption ("On hold for 1 hour");
  await checkPage (page, "desk-new-group");
  await button (page, "Hold for £338.00").click ();
  const choir = await shownBooking (page);
  assert.deepEqual ([choir.stage, choir.assignments.length], ["held", 3]);
  await page.getByText ("This hold ends on").waitFor ();
  await checkPage (page, "desk-booking-group");

  await link (page, "New booking").click ();
  await field (page, "Name").fill ("Ben Okri");
  await field (page, "Arrival").fill (date (5));
  await field (page, "Room type").selectOption ("Suite (none free)");
  await button (page, "Put on the waiting list").click ();
  await page.getByText ("Number 1 on the waiting list").waitFor ();
  await link (page, "Today").click ();
  await link (page, "Waiting list (1)").click ();
  await row (page, "Ben Okri").waitFor ();
  await link (page, "Holds (1)").click ();
  await button (page, "Extend: Choir").click ();
  await button (page, "Extend the hold").click ();
  await told (page, "It is held until");
  await checkPage (page, "desk-holds");
  await button (page, "Confirm: Choir").click ();
  await link (page, "Holds (0)").waitFor ();

  await page.goto (`/staff/${inn.id}/bookings/${choir.id}`);
  await button (page, "Change booking").click ();
  await button (page.getByRole ("group", { name: "Item 2" }), "Remove").click ();
  await button (page, "Change for £178.00").click ();
  await link (page, "Today").click ();
  await link (page, "Holds (1)").click ();
  await button (page, "Release: Ben Okri").click ();
  await button (page, "Release the hold").click ();
  await page.getByText ("Nothing is on hold.").waitFor ();
});

task ("H4: a guest is found by name, telephone or reference, from any page", async () => {
  const inn = await hotel ();
  const muller = await inn.book ("Jörg Müller", 1, 3, { contact: { telephone: "+44 1632 960777" } });
  const past = await inn.book ("=Old <b>Guest</b>", -20, -18);
  await inn.book ("Ann Daly", 0, 1, { note: "\uFF1D1+1" });
  const page = await inn.open ("/housekeeping");
  const searches = [["mull", "Jörg Müller"], [past.reference, "=Old <b>Guest</b>"], ["01632 960777", "Jörg Müller"]];
  for (const [text, name] of searches) {
    await settled (page);
    await page.keyboard.press ("/");
    await page.keyboard.type (text);
    await page.getByRole ("option", { name }).waitFor ();
    if (text === "mull") await checkPage (page, "desk-find");
    await page.keyboard.press ("Enter");
    await page.getByRole ("heading", { name }).waitFor ();
  }
  await button (page, "Edit guest").click ();
  await field (page, "Telephone").fill ("");
  await field (page, "Desk note").fill ("Wants a quiet room");
  await checkPage (page, "desk-edit-guest");
  await button (page, "Save").click ();
  await page.getByRole ("region", { name: "Guest" }).getByRole ("definition").getByText ("Wants a quiet room").waitFor ();
  assert.deepEqual ((await stored (muller)).contact, { name: "Jörg Müller" });

  await link (page, "Bookings").click ();
  await row (page, "Ann Daly").waitFor ();
  await checkPage (page, "desk-bookings");
  assert.match ((await exported (page, "Export CSV")).join ("\n"), /,"'\uFF1D1\+1"$/m);
  await page.getByLabel ("Name, telephone or reference").pressSequentially ("old");
  await row (page, "Ann Daly").waitFor ({ state: "detached" });
  assert.match ((await exported (page, "Export CSV"))[1], /,"'=Old <b>Guest<\/b>",.*,180\.00,/);
  await field (page, "Status").selectOption ("Cancelled");
  await page.getByText ("No booking matches.").waitFor ();
  await checkPage (page, "desk-bookings-empty");
});

task ("H5: check-in and check-out warn of a balance and an early departure, and can be undone", async () => {
  const inn = await hotel ();
  const ann = await inn.book ("Ann Daly", 0, 2), ben = await inn.book ("Ben Okri", -1, 2);
  await act (ben, "check-in");
  const page = await inn.open ("/today");
  await button (page, "Check in: Ann Daly").dblclick ();
  await told (page, "Ann Daly is checked in: room 1");
  await row (page, "Ann Daly").getByText ("Checked in").waitFor ();
  assert.equal (await row (page, "Ann Daly").getByRole ("button").count (), 0);
  await button (page, "Undo").click ();
  await button (page, "Check in: Ann Daly").waitFor ();
  assert.equal ((await stored (ann)).stage, "confirmed");

  await link (page, "In house (1)").click ();
  await button (page, "Check out: Ben Okri").click ();
  await page.getByText ("Early departure.").waitFor ();
  await page.getByText ("Open balance: £270.00").waitFor ();
  await button (page, "Charge only the nights used: £90.00").waitFor ();
  await checkPage (page, "desk-check-out");
  await button (page, "Charge only the nights used: £90.00").click ();
  await button (page, "Shorten it for £90.00").click ();
  await page.getByText ("Open balance: £90.00").waitFor ();
  await button (page, "Take payment").click ();
  await button (page, "Record £90.00 in cash").click ();
  await button (dialog (page), "Check out").click ();
  await told (page, "Ben Okri is checked out.");
  const { stage, total_minor, due_minor } = await stored (ben);
  assert.deepEqual ([stage, total_minor, due_minor], ["completed", 9000, 0]);
  await link (page, "Departures (1)").click ();
  await button (page, "Undo check-out: Ben Okri").click ();
  await link (page, "In house (1)").waitFor ();
});

task ("H5: shortening an invoiced stay warns first, and the new invoice has the same buyer", async () => {
  const inn = await hotel (), tom = await inn.book ("Tom Reed", 0, 3);
  await act (tom, "check-in");
  const buyer = { buyer_name: "ACME GmbH", buyer_address: "4 Mill Road", buyer_tax_number: "DE123456789" };
  await api ("POST", "/v1/invoices", { about: tom.id, provider: inn.id, ...buyer });
  const page = await inn.open (`/bookings/${tom.id}`);
  await button (page, "Check out").click ();
  await page.getByText ("Already invoiced: invoice 1 to ACME GmbH.").waitFor ();
  await checkPage (page, "desk-check-out-invoiced");
  await button (page, "Charge only the nights used: £90.00").click ();
  await button (page, "Shorten it for £90.00").click ();
  await page.getByText ("One night is charged, and the total is £90.00.").waitFor ();
  assert.equal (await page.getByText ("Early departure.").count (), 0);
  await page.keyboard.press ("Escape");
  await page.getByText ("Invoice 1 is reversed and has no replacement yet.").waitFor ();
  await button (page, "New invoice").click ();
  await button (page, "Issue invoice for £90.00").click ();
  await told (page, "Invoice 3 is issued.");
  const { buyer_name, buyer_address, buyer_tax_number } = await api ("GET", `/v1/invoices/${inn.id}/3`);
  assert.deepEqual ({ buyer_name, buyer_address, buyer_tax_number }, buyer);
});

task ("one room of a group comes a day late, and the other keeps its nights", async () => {
  const inn = await hotel (), stay = { from: date (-1), to: date (2) };
  const group = await inn.book ("Ann Daly", -1, 2, { items: [{ offer: inn.double, ...stay }, { offer: inn.suite, ...stay }] });
  const page = await inn.open (`/bookings/${group.id}`);
  await page.getByRole ("button", { name: /^Check in: .*21/ }).click ();
  await button (page, "Arrived today").click ();
  await page.getByRole ("button", { name: /^Undo: .*21/ }).waitFor ();
  assert.deepEqual ((await stored (group)).items.map (({ from }) => from), [date (-1), date (0)]);
});

task ("a payment confirms its hold, whose history still names who made it", async () => {
  const inn = await hotel (), held = await inn.book ("Ann Daly", 5, 7, { mode: "hold", hold_ttl_ms: 300000 });
  const opening = async () => (await api ("GET", `/v1/folios/${held.id}`)).entries[0], before = await opening ();
  const page = await inn.open (`/bookings/${held.id}`);
  await button (page, "Take payment").click ();
  await button (page, "Record £180.00 in cash").click ();
  await button (page, "Cancel booking").waitFor ();
  assert.deepEqual (await opening (), before);
});

task ("a guest who comes a day late owes no city tax for the missed night", async () => {
  const inn = await hotel ({ terms: { extras: [{ code: "tax", name: "Tax", price_minor: 300, per: "night", mandatory: true, city_tax: true }] } });
  const [ann, ben] = [await inn.book ("Ann Daly", -1, 2), await inn.book ("Ben Okri", -1, 2)];
  await act (ann, "no-show");
  const page = await inn.open (`/bookings/${ann.id}`);
  await button (page, "Came after all").click ();
  await page.getByText ("The rest costs £186.00.").waitFor ();
  await checkPage (page, "desk-late-arrival");
  await button (page, "Arrived today").click ();
  await told (page, "Ann Daly is checked in");
  await link (page, "Today").click ();
  await button (page, "Check in: Ben Okri").click ();
  await button (page, "Arrived as booked").click ();
  await told (page, "Ben Okri is checked in");
  assert.deepEqual ([(await stored (ann)).due_minor, (await stored (ben)).due_minor], [18600, 27900]);
  assert.deepEqual ((await stored (ben)).check_out, { saved_tax_minor: 600, total_minor: 27300, due_minor: 27300 });
  await act (ben, "check-out");
  assert.equal ((await stored (ben)).owed_total_minor, 27300);
});

task ("H6: a stay is lengthened and shortened, a no-show frees its room, and requests are answered", async () => {
  const inn = await hotel ({ terms: { terms: { no_show: { kind: "nights", value: 1 } } } });
  const ann = await inn.book ("Ann Daly", -1, 1, { item: { adults: 2, agreed_price_minor: 8000 } });
  await act (ann, "check-in");
  const ben = await inn.book ("Ben Okri", -1, 2);
  const [cara, dev] = [await inn.book ("Cara Lee", 8, 9, { mode: "request" }), await inn.book ("Dev Rao", 8, 9, { mode: "request" })];
  const page = await inn.open (`/bookings/${ann.id}`);
  for (const [nights, total] of [[4, "£320.00"], [3, "£240.00"]]) {
    await button (page, "Change booking").click ();
    await field (page, "Nights").fill (String (nights));
    await button (page, `Change for ${total}`).waitFor ();
    if (nights === 4) await checkPage (page, "desk-change");
    await button (page, `Change for ${total}`).click ();
    await dialog (page).waitFor ({ state: "detached" });
    assert.equal ((await stored (ann)).items[0].to, date (nights - 1));
  }

  await link (page, "Today").click ();
  await row (page, "Ben Okri").getByText ("Late").waitFor ();
  await button (page, "No-show: Ben Okri").click ();
  await page.getByText ("A no-show costs the guest £90.00.").waitFor ();
  await checkPage (page, "desk-no-show");
  await button (page, "Mark as no-show").click ();
  await told (page, "The room is on sale again.");
  assert.equal ((await stored (ben)).due_minor, 9000);
  assert.equal ((await api ("GET", `/v1/offers/${inn.double}/availability?from=${date (0)}&to=${date (1)}`)).rows[0].free, 2);

  await link (page, "Requests (2)").click ();
  await button (page, "Approve: Cara Lee").click ();
  await button (page, "Decline: Dev Rao").click ();
  await button (page, "Decline the request").click ();
  await link (page, "Requests (0)").waitFor ();
  assert.deepEqual ([(await stored (cara)).stage, (await stored (dev)).stage], ["confirmed", "declined"]);

  await page.goto (`/staff/${inn.id}/bookings/${ben.id}`);
  await button (page, "Waive").click ();
  await field (page, "Amount").fill ("40");
  await button (page, "Waive £40.00").click ();
  await page.getByRole ("region", { name: "Folio" }).getByText ("£50.00").first ().waitFor ();
  await checkPage (page, "desk-booking-cancelled");
  await button (page, "Reinstate").click ();
  await button (dialog (page), "Reinstate").click ();
  await button (page, "Check in").waitFor ();
});

task ("H7: a charge, cash and terminal payments, a refund and a company's invoice, while servers die", async () => {
  const inn = await hotel ();
  const ann = await inn.book ("Ann Daly", 0, 2, { contact: { telephone: "01632 960001", email: "ann@example.com" }, note: "Arrives late" });
  const page = await inn.open (`/bookings/${ann.id}`);
  await button (page, "Post a charge").click ();
  await field (page, "Description").fill ("Minibar");
  await field (page, "Price, including VAT").fill ("4,50");
  await field (page, "Quantity").fill ("2");
  await checkPage (page, "desk-charge");
  await button (page, "Post 2 × £4.50").click ();
  await row (page, "Minibar").getByText ("£9.00").waitFor ();

  await button (page, "Take payment").click ();
  await field (page, "Amount received").fill ("100");
  await field (page, "Card terminal").check ();
  await cluster ("kill", "2");
  await cluster ("kill", "gateway");
  await button (page, "Record £100.00 by terminal").click ();
  await cluster ("start", "gateway");
  await cluster ("start", "2");
  const payments = page.getByRole ("list", { name: "Payments" }).getByRole ("listitem");
  await dialog (page).waitFor ({ state: "detached", timeout: 60000 });
  await page.getByRole ("region", { name: "Folio" }).getByText ("£89.00").waitFor ({ timeout: 60000 });

  await button (page, "Take payment").click ();
  await field (page, "Amount received").fill ("100");
  await page.getByText ("Give £11.00 in change.").waitFor ();
  await checkPage (page, "desk-payment");
  await button (page, "Record £89.00 in cash").click ();
  await button (payments.filter ({ hasText: "Card terminal" }), "Refund").click ();
  await field (page, "Amount to refund").fill ("10");
  await checkPage (page, "desk-refund");
  await button (page, "Refund £10.00").click ();
  await page.getByText ("£10.00 refunded").waitFor ();
  const bill = await api ("GET", `/v1/bills/${ann.id}`);
  assert.deepEqual (bill.payments.map (one => [one.way, one.tender, one.captured_minor, one.refunded_minor]),
    [["desk", "terminal", 10000, 1000], ["desk", undefined, 8900, 0]]);

  await button (page, "New invoice").click ();
  await field (page, "Company or name").fill ("Daly Tools Ltd");
  await field (page, "Address").fill ("4 Mill Road\nLeeds");
  await button (page, "Issue invoice for £179.00").waitFor ();
  await checkPage (page, "desk-invoice");
  await button (page, "Issue invoice for £179.00").click ();
  const [invoice] = await Promise.all ([page.context ().waitForEvent ("page"), link (page, "Print invoice 1").click ()]);
  await invoice.getByText ("Daly Tools Ltd").waitFor ();
  await invoice.close ();

  await button (page, "Void Minibar").click ();
  await page.getByRole ("dialog").getByText ("Already invoiced: invoice 1").waitFor ();
  await button (page, "Void £9.00").click ();
  await link (page, "Print credit note 2").waitFor ();
  // It goes back in one refund, and the goodwill has returned 0.48 already.
  await page.getByText ("Hand £8.52 back to the guest.").waitFor ();
  await checkPage (page, "desk-booking");
  await link (page, "Today").click ();
  await link (page.getByRole ("listitem").filter ({ hasText: "£8.52" }), "Open the payment").click ();
  await button (payments.filter ({ hasText: "Hand £8.52" }), "Mark as handed back").click ();
  await button (page, "Yes, £8.52 is handed back").click ();
  await page.getByText ("Hand £8.52 back to the guest.").waitFor ({ state: "detached" });
  assert.equal ((await api ("GET", `/v1/bills/${ann.id}`)).bill.paid_minor, 17048);
});

task ("H7: the refund of a terminal payment is made at the terminal", async () => {
  const inn = await hotel (), ann = await inn.book ("Ann Daly", 9, 10);
  await api ("POST", "/v1/payments", { about: ann.id, way: "desk", tender: "terminal" });
  const page = await inn.open (`/bookings/${ann.id}`);
  await button (page, "Refund").waitFor ();
  await act (ann, "cancel");
  await page.getByText ("Refund £90.00 at your card terminal.").waitFor ();
});

task ("H7: a bank transfer is recorded, and its pending refund is on the folio and the invoice", async () => {
  const inn = await hotel (), ann = await inn.book ("Ann Daly", 9, 11);
  const page = await inn.open (`/bookings/${ann.id}`);
  await button (page, "Take payment").click ();
  await field (page, "Bank transfer").check ();
  await button (page, "Record £180.00 by bank transfer").click ();
  await button (page, "Refund").waitFor ();
  await api ("POST", `/v1/reservations/${ann.id}/move`, { items: [{ offer: inn.double, from: date (9), to: date (10) }] });
  await page.getByText ("Transfer £90.00 back to the guest's bank account.").waitFor ();
  assert.match (await page.getByRole ("region", { name: "Folio" }).innerText (), /Paid\s+£180\.00\s+Credit\s+-£90\.00/);
  await api ("POST", `/v1/reservations/${ann.id}/assign`, { units: [(await stored (ann)).assignments[0].units[0] === "11" ? "12" : "11"] });
  await page.getByText (/Moved from room \d+ to room 1[12]/).waitFor ();
  await checkPage (page, "desk-booking-transfer");
  await api ("POST", "/v1/invoices", { about: ann.id });
  await page.goto (`/v1/invoices/${inn.id}/1.html`);
  assert.match (await page.locator ("body").innerText (), /Paid\s+180\.00\s+Refund pending\s+90\.00\s+Due\s+0\.00/);
  await page.goto (`/staff/${inn.id}/reports?report=takings`);
  await row (page, "Bank transfer").getByText ("£180.00").first ().waitFor ();
});

task ("H1: staff reach the link for their own calendar from the menu", async () => {
  const page = await (await hotel ()).open ("/today");
  await staffPage (page, "Calendars");
  await button (page, "Create my link").waitFor ();
});

for (const apart of [false, true]) {
  task (`H6: the desk sees, changes and cancels only its part of a joint booking${apart ? " in no group" : ""}`, async () => {
    const group = apart ? undefined : unique ("group");
    const inn = await hotel ({ group }), band = await business ({ kind: "band", name: "The Brass", group });
    const evening = await offer (band.id, "Evening set", [], { kind: "band", price_minor: 70000 });
    const when = { from: date (9), to: date (10) }, { token } = await account ();
    const joint = await api ("POST", "/v1/reservations", { mode: "book", contact: { name: "Eva Rossi" },
      items: [{ offer: evening, ...when }, { offer: inn.double, ...when }] }, token);
    const page = await inn.open ("/bookings");
    await link (page, "Eva Rossi").click ();
    await page.getByRole ("region", { name: "Folio" }).getByText ("£90.00").first ().waitFor ();
    assert.doesNotMatch (await page.getByRole ("main").innerText (), /Evening set|\b7[09]0\b/);
    await button (page, "Change booking").click ();
    await field (page, "Nights").fill ("2");
    await button (page, "Change for £180.00").click ();
    await told (page, "is changed");
    await button (page, "Cancel booking").click ();
    await page.getByText ("There is no fee for this.").waitFor ();
    if (!apart) await checkPage (page, "desk-cancel");
    await button (page, "Cancel the booking").click ();
    await told (page, "is cancelled");
    const bandPage = await band.open ("/bookings");
    assert.match (await row (bandPage, "Eva Rossi").innerText (), /Evening set.*£700\.00.*Confirmed/s);
    assert.equal ((await stored (joint)).state, "confirmed");
  });
}
