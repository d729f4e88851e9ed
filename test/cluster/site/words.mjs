// What pages say and show everywhere: refusals in the reader's language, whole values, and destructive buttons.
import assert from "node:assert/strict";
import { api, checkPage, phone, settled, task, visit } from "./browser.mjs";
import { hotel } from "./owner_helpers.mjs";
import { button, member, restaurant, see, tables } from "./restaurant.mjs";
import { inSlots, venue } from "./venue.mjs";

const LOCALES = ["en-US", "de-DE", "fr-FR", "es-ES"];

const refuse = (page, path, problem) => page.route (path, route => route.fulfill ({ status: problem.status,
  contentType: "application/problem+json", body: JSON.stringify ({ detail: "leave provider out to list yours", ...problem }) }));

task ("S6: a guest reads a refusal in their language, and never the server's text or the staff's", async () => {
  const inn = await hotel (), page = await visit ("/login", { viewport: phone, locale: "de-DE" }), downloads = [];
  page.on ("request", request => /\/assets\/.*\.js(on)?$/.test (request.url ()) && downloads.push (request.url ()));
  for (const [reason, sentence] of [["NOT_YOURS", "Ihr Konto darf das nicht."], ["FROM_THE_FUTURE", "Etwas ist schiefgegangen (FROM_THE_FUTURE)."]]) {
    await refuse (page, "**/v1/providers/*", { status: 403, reason });
    await page.goto (`/${inn.id}`);
    await see (page.getByRole ("alert"), sentence);
    assert.doesNotMatch (await page.locator ("body").innerText (), /leave provider out/i);
  }
  // The browser forgets the bodies of a page that it has left.
  const downloaded = (await Promise.all ([...new Set (downloads)].map (async url => (await fetch (url)).text ()))).join ();
  assert.match (downloaded, /Your account may not do this/);
  assert.doesNotMatch (downloaded, /Your role does not allow this/);
});

task ("S6: an owner reads which day is overbooked, on the business's clocks", async () => {
  const inn = await hotel ({ zone: "Asia/Tokyo" }), page = await inn.settings ();
  await settled (page);
  await refuse (page, "**/v1/reservations?*", { status: 409, reason: "BELOW_COMMITTED", at: "2031-03-04T20:00:00Z", limit: 3 });
  await page.goto (`/staff/${inn.id}/bookings`);
  await see (page, /Already booked on Wed,? 5 Mar 2031: 3\./);
});

/** The time, date and select fields that are narrower than their value, or reach over their neighbour. */
const clipped = page => page.locator ("input[type=time], input[type=date], select").filter ({ visible: true })
  .evaluateAll (fields => fields.flatMap (field => {
    const copy = field.cloneNode (false), { left, right, width } = field.getBoundingClientRect ();
    if (field.selectedOptions?.[0]) copy.append (field.selectedOptions[0].cloneNode (true));
    Object.assign (copy.style, { position: "fixed", width: "auto", minWidth: "0", maxWidth: "none" });
    field.after (copy);
    const needed = copy.getBoundingClientRect ().width, frame = field.closest (".field"), next = frame?.nextElementSibling?.getBoundingClientRect ();
    copy.remove ();
    const overlaps = next && next.left > left && next.left < right - 1 && next.top < field.getBoundingClientRect ().top;
    return needed > width + 1 || overlaps ? [`${field.labels[0]?.textContent}: ${Math.round (width)} of ${Math.round (needed)} pixels`] : [];
  }));

task ("S6: times, dates and choices are shown whole on a phone, in a 12-hour browser and in four languages", async () => {
  const inn = await hotel (), house = await restaurant (), club = await venue ("sports_club"), owner = await member (house, "owner");
  await tables (house, 4, ["1"]);
  await api ("POST", "/v1/offers", { provider: club.id, kind: "sport", name: "Court", price_minor: 900, currency: "GBP", capacity: 1,
    ...inSlots (30), policy: { guests: true } });
  for (const { id } of [inn, club]) await api ("POST", `/v1/providers/${id}/members`, { members: [{ member: owner.id, role: "owner" }] });
  const paths = ["/", `/${inn.id}`, `${house.path}/table`, `/staff/${inn.id}/new`, `/staff/${inn.id}/bookings`, `/staff/${inn.id}/reports`,
    `/staff/${club.id}/new`, `${house.staff}/settings/hours`, `${house.staff}/settings/tables`, `${house.staff}/settings/delivery`];
  const faults = [];
  for (const locale of LOCALES) {
    const page = await visit ("/", { user: owner, viewport: phone, locale, hasTouch: true });
    for (const path of paths) {
      await page.goto (path);
      await page.locator ("h1").waitFor ();
      await settled (page);
      faults.push (...(await clipped (page)).map (fault => `${locale} ${path} ${fault}`));
    }
    if (locale !== "en-US") continue;
    await page.goto (`${house.staff}/settings/hours`);
    await page.locator ("input[type=time]").first ().fill ("21:00");
    await checkPage (page, "whole-time");
  }
  assert.deepEqual (faults, []);
});

task ("S9: a clerk tells the destructive button from the main one without its colour", async () => {
  const inn = await hotel (), page = await inn.settings (`/offers/${inn.room}`);
  await settled (page);
  await page.evaluate (() => document.documentElement.style.setProperty ("--brand", "var(--danger)"));
  const looks = one => one.evaluate (element =>
    ({ fill: getComputedStyle (element).backgroundColor, hasSign: getComputedStyle (element, "::before").content !== "none" }));
  const danger = await looks (button (page, "Archive")), main = await looks (button (page, "Save"));
  assert.deepEqual ([danger.hasSign, main.hasSign], [true, false]);
  assert.notEqual (danger.fill, main.fill);
  await checkPage (page, "destructive-button");
});
