// O2: an owner edits what the API can set.
import assert from "node:assert/strict";
import { account, api, checkPage, day, task, unique, visit } from "./browser.mjs";
import { dialog, enter, follow, hotel, picture, press, save, section, see, stay } from "./owner_helpers.mjs";

task ("O2: texts, address, tax, short names, mail, photos, hours and closed days", async () => {
  const { id, settings } = await hotel ({ description: "Old text" }), stored = () => api ("GET", `/v1/providers/${id}`);
  const page = await settings ();
  await see (page, "To do");
  await checkPage (page, "settings-overview");
  await follow (page, "Details");
  await page.getByLabel ("Street address").waitFor ();
  await api ("PATCH", `/v1/providers/${id}`, { mails_per_day: 7 });
  await save (page, "Name and contact", { Description: "", "Street address": "1 Quay Street", "E-mail": "desk@example.com", "VAT number": "GB1",
    "Time zone": "Europe/Berlin" });
  const { description, address, tax_number, zone, mails_per_day } = await stored ();
  assert.deepEqual ([description, address, tax_number, zone, mails_per_day], [undefined, "1 Quay Street", "GB1", "Europe/Berlin", 7]);
  const first = unique ("inn"), second = unique ("inn");
  await save (page, "Web address", { "Short name": first });
  await save (page, "Web address", { "Short name": second });
  await save (page, "Mail", { "Notify me of": "Only requests", "Language of mails": "Deutsch", "Remind guests (hours before)": "0" });
  await checkPage (page, "settings-details");
  await press (page, `Give up /${first}`);
  await press (page, "Give it up");
  await page.getByText ("Earlier address:").waitFor ({ state: "detached" });
  await enter (page, { "Keep guests' details (days)": "400" });
  await press (section (page, "Guests' privacy"), "Save");
  await press (page, "Remove them");
  await see (page, "Guests' privacy: saved.");
  const { short_name, notify, language, reminder_hours, contact_days } = await stored ();
  assert.deepEqual ([short_name, notify, language, reminder_hours, contact_days], [second, "requests", "de", 0, 400]);

  await follow (page, "Photos");
  await page.getByLabel ("Add photos").setInputFiles ({ name: "notes.png", mimeType: "image/png", buffer: Buffer.from ("no picture") });
  await see (page, "notes.png cannot be read as a picture");
  await page.getByLabel ("Add photos").setInputFiles ([picture (30, 20), picture (60, 40), picture (90, 60)]);
  await press (page, "Delete photo 3");
  await press (page, "Delete photo");
  await press (page, "Caption of photo 2");
  await enter (dialog (page), { Caption: "The bay" });
  await press (page, "Save caption");
  await press (page, "Make cover: photo 2");
  await page.getByRole ("listitem").filter ({ hasText: "Cover photo" }).getByText ("The bay").waitFor ();
  assert.deepEqual ((await stored ()).photos.map (photo => photo.width), [60, 30]);
  await checkPage (page, "settings-photos");

  await follow (page, "Opening hours");
  await enter (page, { "First day": day (20), "Last day": day (21) });
  await press (page, "Close on these days");
  await page.getByRole ("cell", { name: "Closed" }).waitFor ();
  await press (page, "Add hours");
  await press (page, "Mon");
  await save (page, "Weekly hours", { Opens: "18:00", Closes: "02:00" });
  await checkPage (page, "settings-hours");
  const { times, exceptions } = (await stored ()).opening;
  assert.deepEqual ([times[0].days.length, times[0].from_minute, times[0].to_minute], [6, 1080, 1560]);
  assert.deepEqual (exceptions, [{ first_day: day (20), last_day: day (21) }]);
  await page.getByRole ("row", { name: "Closed" }).getByRole ("button").click ();
  await page.getByRole ("cell", { name: "Closed" }).waitFor ({ state: "detached" });
});

task ("O2: rooms, prices, extras, rate plans and terms make up the price of a stay", async () => {
  const { id, room, settings } = await hotel (), stored = () => api ("GET", `/v1/offers/${room}`);
  const page = await settings ("/offers");
  const tab = name => follow (page.getByRole ("navigation", { name: "Parts of the offer" }), name);
  await checkPage (page, "settings-offers");
  await follow (page, "Double room");
  await save (page, "Name and price", { Description: "With a view", "Price per night": "100", "VAT (%)": "20" });
  await save (page, "Period on sale", { "Days that guests can book": "300", "Last day": day (500) });
  assert.equal ((await stored ()).to, day (501));
  await checkPage (page, "offer-basics");

  await tab ("Rooms");
  await enter (page, { "New rooms": "08-11", "Their floor or area": "First floor" });
  await press (page, "Add rooms");
  await press (page, "11 First floor");
  await press (dialog (page), "Remove");
  await press (page, "Remove room");
  await press (page, "08 First floor");
  await enter (dialog (page), { "Number or name": "Garden" });
  await checkPage (page, "offer-unit");
  await press (dialog (page), "Save");
  await save (page, "Number on sale", { "New number": "1", "First day": day (60) });
  await checkPage (page, "offer-units");
  assert.deepEqual ((await api ("GET", `/v1/providers/${id}/units`)).units.map (unit => unit.name), ["Garden", "09", "10"]);
  assert.deepEqual ((await api ("GET", `/v1/offers/${room}/availability?from=${day (60)}&to=${day (62)}`)).rows.map (row => row.free), [1, 3]);

  await tab ("Prices");
  await enter (page, { "The price depends on the number of guests": true, "Adults included in the price": "2", "Each further adult": "25" });
  await press (page, "Add child price");
  await save (page, "Prices by guests", { "Up to age": "11", "Price per child": "10" });
  await press (page, "Add price");
  await save (page, "Weekend and season prices", { "Price per night": "120", "From (optional)": day (31), "Until (optional)": day (31) });
  await checkPage (page, "offer-prices");

  await tab ("Extras");
  await checkPage (page, "offer-extras-empty");
  await press (page, "New extra");
  await enter (dialog (page), { Name: "Frühstück", Price: "12" });
  await checkPage (page, "offer-extra");
  await press (page, "Save extra");
  await see (page, "£12.00 per person and night");
  await tab ("Rate plans");
  await press (page, "New rate plan");
  await enter (dialog (page), { Name: "Saver", Percent: "-10", "Includes Frühstück": true, Cancellation: "Non-refundable" });
  await checkPage (page, "offer-plan");
  await press (page, "Save rate plan");
  await see (page, "−10%, includes Frühstück, non-refundable");
  await checkPage (page, "offer-plans");

  await tab ("Deposit and cancellation");
  await enter (page, { Deposit: "A share of the price", "Deposit: percent": "30", Cancellation: "Fees from a deadline on" });
  await press (page, "Add step");
  await enter (page.getByRole ("group", { name: "step 2" }), { "Hours before arrival": "240", Fee: "The first nights" });
  await save (page, "Deposit and cancellation");
  await checkPage (page, "offer-terms");
  await tab ("Booking rules");
  await save (page, "Booking rules", { "Minimum length (nights)": "2", "Least notice (hours)": "1.5" });
  await save (page, "Time limits and abuse", { "Time to pay (minutes)": "20" });
  await checkPage (page, "offer-rules");
  assert.deepEqual ((await stored ()).policy, { guests: true, least_buckets: 2, min_notice_minutes: 90, hold_ttl_ms: 1200000 });

  const { token } = await account ();
  const quote = more => api ("POST", "/v1/reservations/quote", { mode: "hold", items: [{ ...stay (room).items[0], ...more }] }, token);
  const standard = await quote ({ adults: 2, children: [5] });
  assert.deepEqual ([standard.total_minor, standard.deposit_minor], [24000, 7200]);
  assert.deepEqual (standard.cancellation.map (period => period.fee_minor).slice (0, 3), [0, 11000, 24000]);
  const saver = await quote ({ adults: 2, rate_plan: "saver" });
  assert.deepEqual ([saver.total_minor, saver.cancellation[0].fee_minor], [19800, 19800]);

  await tab ("Deposit and cancellation");
  await save (page, "Deposit and cancellation", { Deposit: "None", Cancellation: "Always free" });
  assert.deepEqual ((await stored ()).terms, { cancellation: [] });
  await press (page, "Archive");
  await press (page, "Archive it");
  await follow (page, "Room types");
  await see (page, "Add your first room type");
  await enter (page, { "Show archived": true });
  await follow (page, "Double room");
  await press (page, "Restore");
  await see (page, "On sale");
});

task ("O2: promotion codes, and the account for card payments", async () => {
  const { id, room, settings } = await hotel ();
  const page = await settings ("/promotions");
  await checkPage (page, "settings-promotions-empty");
  await press (page, "New code");
  await enter (dialog (page), { Code: "spring", Discount: "An amount per booking", "Amount off": "15", "Can be entered until": day (1), "Most uses": "5" });
  await checkPage (page, "settings-promotion");
  await press (page, "Save code");
  await see (page, "0 of 5");
  assert.equal ((await api ("POST", "/v1/reservations", { ...stay (room), promotion_code: "SPRING" }, (await account ()).token)).total_minor, 16500);
  await see (page, "1 of 5");
  await checkPage (page, "settings-promotions");
  await press (page, "Edit SPRING");
  await enter (dialog (page), { Discount: "A percentage", "Percent off": "10" });
  await press (page, "Save code");
  await page.getByRole ("cell", { name: "10%" }).waitFor ();
  assert.equal (Date.parse ((await api ("GET", `/v1/providers/${id}/promotions`)).promotions[0].ends_at), Date.parse (day (2)));
  await press (page, "Delete SPRING");
  await press (page, "Delete code");
  await see (page, "No promotion codes yet.");

  const operator = await visit (`/staff/${id}/settings/payments`, { user: await account ("operator") });
  await enter (operator, { "Stripe account": "acct_1Nv0FGQ9RKHgCVdK" });
  await press (operator, "Connect account");
  await press (operator, "Change the account");
  await see (operator, "straight to your Stripe account");
  await checkPage (operator, "settings-payments");
  await follow (page, "Card payments");
  await see (page, "straight to your Stripe account acct_1Nv0FGQ9RKHgCVdK");
  assert.equal (await page.getByLabel ("Stripe account").count (), 0);
});
