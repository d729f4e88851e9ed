// The desk's guests: their registration, their rooms, their taxes, and who changed what.
import assert from "node:assert/strict";
import { api, checkPage, task, visit } from "./browser.mjs";
import { act, button, date, exported, field, hotel, link, row, stored, told } from "./desk_hotel.mjs";
import { staffPage } from "./staff_bar.mjs";

const dialog = page => page.getByRole ("dialog").last ();
const region = (page, name) => page.getByRole ("region", { name, exact: true });
const closed = page => page.getByRole ("dialog").waitFor ({ state: "detached" });
const update = (booking, body) => api ("PATCH", `/v1/reservations/${booking.id}`, body);
const breakfast = { code: "breakfast", name: "Breakfast", price_minor: 1000, per: "person_night", tax_rate: 2000 };

task ("D1, D4: a payment is taken back, and the history says who changed what", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2);
  await api ("POST", "/v1/payments", { about: booking.id, way: "desk" });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Entered by mistake").click ();
  await button (page, "Take it back").click ();
  await region (page, "History").getByText ("Taken back: Payment £180.00").waitFor ();
  assert.equal ((await stored (booking)).due_minor, 18000);
  const guest = await visit (`/bookings/${booking.id}`, { user: inn.user });
  await guest.getByRole ("heading", { name: "Price and payment" }).waitFor ();
  assert.equal (await guest.getByText ("Refunded").count (), 0);
  await button (page, "Change booking").click ();
  await field (page, "Agreed price per night").fill ("70");
  await button (page, "Change for £140.00").click ();
  assert.match (await region (page, "History").getByText ("£180.00 → £140.00").innerText (), new RegExp (inn.user.login));
  assert.equal (await page.getByText (/waiting list/).count (), 0);
  await checkPage (page, "desk-history");
}, { sample: true });

task ("a tip alone leaves the bill due, and a firm's transfer for a reversed invoice is the firm's credit", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 10, 12);
  await api ("POST", "/v1/invoices", { about: booking.id, buyer_name: "Acme", separate: true });
  await api ("POST", `/v1/reservations/${booking.id}/charges`, { name: "Bar", price_minor: 3000 });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Take payment").click ();
  await field (page, "Amount received").fill ("5");
  await field (page, "Of which a tip").fill ("5");
  await button (page, "Record £5.00 in cash").click ();
  await page.getByText ("£5.00 is recorded").waitFor ();
  await api ("POST", `/v1/reservations/${booking.id}/cancel`, {});
  await button (page, "Record overpayment").click ();
  await field (page, "Amount received").fill ("180");
  await button (page, "Record £180.00").click ();
  await page.getByText ("£180.00 is credit").waitFor ();
  await checkPage (page, "desk-overpayment");
  assert.equal ((await api ("GET", `/v1/bills/${booking.id}`)).bill.due_minor, 3000);
});

task ("a firm owes the room, and its guest pays the bar with a tip, too much, and gets both back in cash", async () => {
  const inn = await hotel ({ role: "owner" }), booking = await inn.book ("Ann Daly", 0, 2);
  await api ("POST", "/v1/invoices", { about: booking.id, buyer_name: "Acme", separate: true });
  await api ("POST", `/v1/reservations/${booking.id}/charges`, { name: "Bar", price_minor: 3000 });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Take payment").click ();
  await field (page, "Amount received").fill ("50");
  await field (page, "Of which a tip").fill ("5");
  await field (page, "Bank transfer").check ();
  await checkPage (page, "desk-tip");
  await button (page, "Record £50.00 by bank transfer").click ();
  await page.getByText ("£15.00 is credit").waitFor ();
  assert.match (await region (page, "Folio").innerText (), /Acme · £180\.00\s+£180\.00/);
  await checkPage (page, "desk-payers");
  await button (page, "Hand back in cash").click ();
  await button (page, "Yes, £15.00 is handed back").click ();
  await button (page, "Refund").click ();
  await field (page, "Refund for").selectOption ("Tip (£5.00)");
  await field (page, "Amount to refund").fill ("5");
  await field (page, "Hand back in cash").check ();
  await button (page, "Refund £5.00").click ();
  await page.getByText ("£20.00 refunded").waitFor ();
  const { bill } = await api ("GET", `/v1/bills/${booking.id}`);
  assert.equal ((await api ("GET", `/v1/providers/${bill.provider}/shifts`)).shifts[0].cash_minor, -2000);
  await page.goto (`/staff/${bill.provider}/settings/changes`);
  await page.getByText ("£50.00 → £35.00").waitFor ();
  await checkPage (page, "changes-money");
}, { sample: true });

task ("D6: a city tax in percent with a cap, an exempt guest, their report, and a change of VAT", async () => {
  const inn = await hotel ({ role: "owner" });
  const page = await inn.open (`/settings/offers/${inn.double}`);
  await link (page, "Extras").click ();
  await button (page, "New extra").click ();
  await field (page, "Name").fill ("City tax");
  await page.getByLabel ("It is a city tax").check ();
  await field (page, "Percentage of the net room rate").fill ("8");
  await field (page, "Most nights that are taxed").fill ("2");
  await checkPage (page, "owner-city-tax");
  await button (page, "Save extra").click ();
  await closed (page);
  const booking = await inn.book ("Ann Daly", 0, 3, { item: { adults: 2 } });
  assert.equal (booking.total_minor, 27000 + 2 * 600, "8 % of 75.00, for two nights");
  await link (page, "Advanced").click ();
  await field (region (page, "VAT changes"), "First day").fill (date (2));
  await field (page, "New rate in %").fill ("5");
  await button (page, "Enter the change").click ();
  await button (page, "Change the rate").click ();
  await told (page, "Bookings with the new rate: 1.");
  await checkPage (page, "owner-vat-change");
  const rooms = (await stored (booking)).lines.filter (line => line.kind === "item");
  assert.deepEqual (rooms.map (line => [line.amount_minor, line.tax_rate]), [[18000, 2000], [9000, 500]]);

  await page.goto (`/staff/${inn.id}/bookings/${booking.id}`);
  await button (page, "Change booking").click ();
  await field (page, "Exempt from city tax").fill ("1");
  await button (page, "Change for £276.00").click ();
  await closed (page);
  const payment = await api ("POST", "/v1/payments", { about: booking.id, way: "desk" });
  await button (page, "Refund").waitFor ();
  await api ("POST", `/v1/payments/${payment.id}/refund`, { amount_minor: 3000 });
  const { taxes } = await api ("POST", "/v1/invoices/preview", { about: booking.id });
  assert.equal (taxes.find (tax => tax.tax_rate === 0).amount_minor, 600, "goodwill leaves the city tax alone");
  await update (booking, { guests: [{ name: "Ann Daly", country: "IE" }, { name: "Luc Roy", country: "FR" }] });
  await staffPage (page, "Reports");
  await link (page, "Guests and city tax").click ();
  await field (page, "Period").selectOption ({ label: "Next 30 days" });
  await row (page, /France\s*1\s*3$/).waitFor ();
  assert.match ((await exported (page, "Export CSV: By day")).at (-1).replaceAll ('"', ""), /2,6,0,2,6\.00/);
  await checkPage (page, "desk-report-guests");
});

task ("D7: a guest is registered, gets a form, and is recognised the next time", async () => {
  const inn = await hotel (), booking = await inn.book ("Jörg Müller", 0, 2, { contact: { telephone: "030 1234567" } });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Register guests").click ();
  await field (page, "Address").fill ("Seestraße 1, Wien");
  await field (page, "Nationality").selectOption ({ label: "Austria" });
  await field (page, "Date of birth").fill ("1965-03-27");
  await field (page, "Note for the next stay").fill ("No feathers");
  await button (page, "Add guest").click ();
  await field (page, "Name").last ().fill ("Eva Huber");
  await checkPage (page, "desk-register");
  await button (page, "Save").click ();
  await link (page, "Registration form").click ();
  assert.match (await page.getByRole ("article").innerText (), /Jörg Müller.*Seestraße.*Austria.*1965.*Eva Huber, Austria/s);
  await checkPage (page, "desk-registration");
  await page.goto (`/staff/${inn.id}/new`);
  await field (page, "Name").fill ("muell");
  await region (page, "Returning guests").getByText ("No feathers").waitFor ();
  await button (page, "Use Jörg Müller").click ();
  await checkPage (page, "desk-returning");
  await button (page, "Book for £90.00").click ();
  await region (page, "Registration").getByText ("Seestraße 1, Wien").waitFor ();
  await link (page, "030 1234567").waitFor ();
});

task ("D8: a group's rooms have their own guests, and check in and out by themselves", async () => {
  const inn = await hotel ({ terms: { extras: [breakfast] } });
  const booking = await inn.book ("Choir", 0, 2, { item: { quantity: 3, adults: 5, extras: [{ code: "breakfast" }] } });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "List each room").click ();
  await button (page, "Check in: 12").click ();
  await page.getByText ("12: Checked in").waitFor ();
  await button (page, "Register guests").click ();
  await field (page, "Name").fill ("Ida Alt");
  await field (dialog (page), "Room").selectOption ({ label: "12" });
  await button (page, "Save").click ();
  await region (page, "Registration").getByText ("Ida Alt").waitFor ();
  await checkPage (page, "desk-group");
  await link (page, "Room plan").click ();
  await page.getByRole ("link", { name: /^Ida Alt,.*Checked in/ }).click ();
  await button (page, "Check out: 12").click ();
  await button (dialog (page), "Check out").click ();
  await page.getByText ("12: Checked out").waitFor ();
  const now = await stored (booking);
  assert.deepEqual ([now.total_minor, now.stages.sort ()], [booking.total_minor, ["completed", "confirmed", "confirmed"]]);
  await button (page, "Cancel this room: 13").click ();
  await button (dialog (page), "Cancel this room").click ();
  await page.getByText ("13: Confirmed").waitFor ({ state: "detached" });
  assert.deepEqual ((await stored (booking)).stages.sort (), ["completed", "confirmed"]);
});

task ("D9: an overdue guest occupies their room and is found by its number; the breakfast list", async () => {
  const inn = await hotel ({ doubles: ["1", "2", "3"], terms: { extras: [breakfast] } });
  const late = await act (await inn.book ("Jörg Müller", -6, -4), "check-in"), [room] = late.assignments[0].units;
  for (const [name, from, adults] of [["Ann Daly", 0, 2], ["Ben Okri", 0, 3], ["Too Late", 1, 1]])
    await inn.book (name, from, from + 1, { item: { adults, extras: [{ code: "breakfast" }] } });
  const page = await inn.open ("/plan");
  await page.getByRole ("link", { name: /^Jörg Müller,.*Overdue/ }).waitFor ();
  await checkPage (page, "desk-overdue");
  await staffPage (page, "Housekeeping");
  assert.equal (await row (page, "departure overdue").getByRole ("rowheader").innerText (), room);
  for (const text of [room, "mueller"]) {
    await page.getByRole ("combobox", { name: /Find a guest/ }).fill (text);
    await page.getByRole ("option", { name: /Jörg Müller/ }).waitFor ();
  }
  await page.goto (`/staff/${inn.id}/today`);
  await link (page, "Breakfast list").click ();
  await row (page, /^Total\s*5$/).waitFor ();
  assert.equal (await page.getByRole ("row").count (), 4);
  await checkPage (page, "desk-breakfast");
});

task ("D10: two clerks lose nothing unawares, and a lost answer books once", async () => {
  const inn = await hotel ({ doubles: ["11", "12"] }), booking = await inn.book ("Ann Daly", 0, 2);
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Edit guest").click ();
  await field (page, "Desk note").fill ("Late arrival");
  await update (booking, { metadata: { desk_note: "Needs a cot" } });
  await page.getByText ("Needs a cot").waitFor ({ state: "attached" });
  await button (page, "Save").click ();
  await dialog (page).getByText (/Somebody else.*Needs a cot/).waitFor ();
  assert.equal ((await stored (booking)).metadata.desk_note, "Needs a cot");

  await page.goto (`/staff/${inn.id}/new`);
  await field (page, "Name").fill ("Ben Okri");
  let onBooked;
  const booked = new Promise (resolve => onBooked = resolve);
  await page.route ("**/v1/reservations", async route => onBooked (await route.fetch ()), { times: 1 });
  await button (page, "Book for £90.00").click ();
  const { id } = await (await booked).json ();
  await page.reload ();
  await button (page, "Finish this booking").click ();
  await page.waitForURL (new RegExp (`/bookings/${id}$`));
  assert.equal ((await api ("GET", `/v1/reservations?provider=${inn.id}`)).reservations.length, 2);
});

task ("H6: the desk is warned of a closed day, and new dates get their usual terms", async () => {
  const inn = await hotel ({ terms: { terms: { cancellation: [{ hours_before: 240, kind: "percent", value: 50 }] } } });
  const booking = await inn.book ("Ann Daly", 30, 31);
  await api ("POST", `/v1/providers/${inn.id}/closures`, { offers: [inn.double], starts_at: `${date (1)}T00:00:00Z`, ends_at: `${date (6)}T00:00:00Z` });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Change booking").click ();
  await field (page, "Arrival").fill (date (3));
  await dialog (page).getByText ("It is closed at that time. The desk can book it all the same.").waitFor ();
  await dialog (page).getByText (/Cancellation: £45\.00/).waitFor ();
  await checkPage (page, "desk-overrides");
  await page.getByLabel ("The guest did not ask for this").check ();
  await dialog (page).getByText (/Cancellation: free/).waitFor ();
});

task ("D6: an early check-out collects no city tax for the unused nights", async () => {
  const inn = await hotel ({ terms: { extras: [{ code: "tax", name: "Tax", price_minor: 300, per: "night", mandatory: true, city_tax: true }] } });
  const booking = await act (await inn.book ("Ann Daly", -1, 2), "check-in");
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Check out").click ();
  await button (dialog (page), "Take payment").click ();
  await button (page, "Record £273.00 in cash").click ();
  await button (page.getByRole ("dialog"), "Check out").click ();
  await row (page, /City tax for unused nights.*-£6\.00/).waitFor ();
  assert.equal ((await stored (booking)).due_minor, 0);
});
