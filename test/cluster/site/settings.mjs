// The settings' one Save, their menu and tabs, and each trade's words.
import assert from "node:assert/strict";
import { api, checkPage, phone, settled, task, visit } from "./browser.mjs";
import { inDays, offer } from "./guest_town.mjs";
import { advanced, dialog, enter, follow, hotel, press, saveAll, section, see } from "./owner_helpers.mjs";
import { dish, member, order, restaurant } from "./restaurant.mjs";
import { inSlots, nameUnits, slot, venue } from "./venue.mjs";

const links = (page, name) => page.getByRole ("navigation", { name, exact: true }).getByRole ("link");
const valueOf = (page, label) => page.getByLabel (label, { exact: true }).inputValue ();

task ("N7: one Save stores the edits of all five tabs, and shows a fault on any of them", async () => {
  const { room, settings } = await hotel (), stored = () => api ("GET", `/v1/offers/${room}`);
  const page = await settings (`/offers/${room}`);
  await enter (page, { "Price per night": "a lot" });
  assert.equal (await links (page, "Parts of the offer").count (), 5);
  await follow (page, "Rooms and photos");
  await enter (page, { "New rooms": "1, 1" });
  await follow (page, "Terms and rules");
  await enter (page, { Cancellation: "Other deadlines and fees", "Time before arrival": "90" });
  await checkPage (page, "offer-unsaved");
  await follow (page, "Advanced");
  await enter (page, { "Time to pay": "2", "Time to pay: unit": "days", "Discount (%)": "10" });
  await press (page, "Save");
  await section (page, "Standard price").waitFor ();
  assert.equal ((await stored ()).terms, undefined, "nothing is saved while a field is invalid");
  await enter (page, { "Price per night": "125" });
  await page.keyboard.press ("Enter");
  await section (page, "Rooms").getByRole ("alert").waitFor ();
  await see (page, "Unsaved changes");
  await enter (page, { "New rooms": "1, 2" });
  await saveAll (page);
  const { price_minor, capacity, terms, policy, rate_plans } = await stored ();
  assert.deepEqual ([price_minor, capacity, terms.cancellation[0].hours_before, policy.hold_ttl_ms, rate_plans[0].percent],
    [12500, 2, 2160, 172800000, -10]);
  await follow (page, "Room types");
  await see (page, "£125.00 per night");
}, { sample: true });

task ("N7: a link, Back, a reload, another language and a closed dialog ask before an edit is lost", async () => {
  const { id, settings } = await hotel (), page = await settings ("/offers");
  await press (page, "New room type");
  await enter (dialog (page), { Name: "Loft" });
  await page.keyboard.press ("Escape");
  await press (page, "Keep editing");
  assert.equal (await valueOf (page, "Name"), "Loft");
  await press (page, "Close");
  await press (page, "Discard changes");
  await follow (page, "Details");
  await enter (page, { Telephone: "01632 960001" });
  const back = () => page.evaluate (() => history.back ());
  for (const leave of [() => follow (page, "Photos"), back, () => enter (page, { Language: "Deutsch" })]) {
    await leave ();
    await press (page, "Keep editing");
    assert.match (page.url (), /details$/);
  }
  await Promise.all ([page.waitForEvent ("dialog").then (question => question.dismiss ()), page.evaluate (() => location.reload ())]);
  assert.deepEqual ([await valueOf (page, "Telephone"), await valueOf (page, "Language")], ["01632 960001", "en"]);
  await back ();
  await press (page, "Discard changes");
  await follow (page, "Double room");
  await enter (page, { "Price per night": "1" });
  await follow (page, "Details");
  await press (page, "Discard changes");
  for (const Telephone of ["1", ""]) await enter (page, { Telephone });
  await follow (page, "Photos");
  await see (page, "Photos of your business");
  assert.equal ((await api ("GET", `/v1/providers/${id}`)).telephone, undefined);
}, { sample: true });

task ("N7: each trade's menu is short, no page has two Saves, and old links lead to their section", async () => {
  for (const kind of ["hotel", "restaurant", "conference_hall", "band", "sports_club"]) {
    const page = await (await venue (kind)).staff ("/settings");
    await see (page, "To do");
    assert.ok (await links (page, "Settings").count () <= 8, kind);
    if (kind !== "hotel") continue;
    await advanced (page);
    for (const href of await links (page, "Settings").evaluateAll (all => all.map (link => link.href))) {
      await page.goto (href);
      await advanced (page);
      assert.ok (await page.getByRole ("button", { name: /^Save/ }).count () <= 1, href);
    }
  }
  const { id, user, room } = await hotel (), page = await visit (`/staff/${id}/settings`, { user, viewport: phone });
  await follow (page, "Details");
  await section (page, "Name and contact").waitFor ();
  assert.equal (await links (page, "Settings").count (), 0);
  await checkPage (page, "settings-details-folded");
  await follow (page, "‹ Settings");
  await follow (page, "Room types");
  for (const [tab, title] of Object.entries ({ basics: "Name and description", units: "Rooms", calendar: "Shared calendar",
    photos: "Photos", prices: "Prices by guests", plans: "Rate plans", members: "Members' price and limits", extras: "Extras",
    vat: "VAT changes", terms: "Deposit and cancellation", rules: "Booking rules" })) {
    await page.goto (`/staff/${id}/settings/offers/${room}?tab=${tab}`);
    await section (page, title).waitFor ();
  }
});

task ("N9: a club and a takeaway read no words of a hotel", async () => {
  const hasOwnWords = async page => {
    await advanced (page);
    const examples = await page.locator ("[placeholder]").evaluateAll (all => all.map (field => field.placeholder));
    assert.doesNotMatch (await page.getByRole ("main").innerText () + examples, /folio|city tax|breakfast|minibar|nights?\b|arrival|(a|imum) stay/i);
  };
  const club = await venue ("sports_club"), court = await offer (club, "Tennis", { kind: "sport", ...inSlots (30) });
  await nameUnits (court, "1");
  const booking = await api ("POST", "/v1/reservations", { mode: "book", items: [slot (court, 2, "18:00", "19:00")] });
  const page = await club.staff (), tab = name => `settings/offers/${court}?tab=${name}`;
  for (const [path, opener] of [[tab ("extras"), "New extra"], [tab ("prices"), "New rate plan"], [tab ("terms")], [tab ("advanced")],
    [`bookings/${booking.id}`, "Post a charge"], [`rates?from=${inDays (1)}`, "Set a range of dates"]]) {
    await page.goto (`/staff/${club.id}/${path}`);
    await settled (page);
    if (opener) await press (page, opener);
    await hasOwnWords (page);
  }
  const house = await restaurant (), { id } = await order (house, "Okri", [await dish (house, "Margherita", 900)]);
  const desk = await visit (`${house.staff}/orders/${id}`, { user: await member (house, "owner") });
  await see (section (desk, "Bill"), "£9.00");
  await hasOwnWords (desk);
});
