// Portals' calendars on the web site, with a real worker and a portal on loopback.
import assert from "node:assert/strict";
import { service, until, worker } from "../worker/rig.mjs";
import { account, api, checkPage, day, task, url, visit } from "./browser.mjs";

let stays = [];
const date = days => day (days).replaceAll ("-", "");
const moment = at => Array.isArray (at) ? `:${date (at[0])}T${at[1]}0000Z` : `;VALUE=DATE:${date (at)}`;
const portal = await service ((_, response) => response.end (["BEGIN:VCALENDAR", ...stays.flatMap (([uid, from, to, title = "Reserved"]) =>
  ["BEGIN:VEVENT", `UID:${uid}`, `SUMMARY:${title}`, `DTSTART${moment (from)}`, `DTEND${moment (to)}`, "END:VEVENT"]),
"END:VCALENDAR"].join ("\r\n")));
await worker ("--calendars", portal);

async function hotel () {
  const owner = await account (), clerk = await account ();
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: "Seaview" });
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: owner.login, role: "owner" }, { login: clerk.login, role: "staff" }] });
  const { id: offer } = await api ("POST", "/v1/offers", { provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", from: day (-2), to: day (2000), capacity: 1 });
  await api ("POST", `/v1/offers/${offer}/units`, { units: [{ name: "12" }] });
  await api ("POST", "/v1/reservations", { mode: "book", items: [{ offer, from: day (10), to: day (12) }], contact: { name: "Ann Daly" } });
  return { id, owner, clerk };
}

const button = (page, name) => page.getByRole ("button", { name, exact: typeof name === "string" });

task ("O5: an owner connects a portal and sees its last fetch, and the desk sees a conflict", async () => {
  const { id, owner, clerk } = await hotel ();
  const booked = async () => (await api ("GET", `/v1/reservations?provider=${id}&state=confirmed`)).reservations.length;
  const page = await visit (`/staff/${id}/settings/calendars`, { user: owner });
  await page.getByText ("No portal is connected yet").waitFor ();
  await checkPage (page, "calendars-empty");

  stays = [["a", 3, 6]];
  await button (page, "Connect a portal").click ();
  await page.getByLabel ("Portal", { exact: true }).fill ("Airbnb");
  await page.getByLabel ("Room", { exact: true }).selectOption ("12");
  await page.getByLabel ("The portal's calendar link").fill (`${portal}/12.ics`);
  await checkPage (page, "calendars-connect");
  await button (page, "Connect").click ();
  const link = await page.getByLabel ("Your link for the portal").inputValue ();
  assert.ok (link.startsWith (url));
  assert.equal (await page.getByText ("maker").count (), 0);
  assert.match (await (await fetch (link)).text (), new RegExp (`DTSTART;VALUE=DATE:${date (10)}`));
  await checkPage (page, "calendars-link");
  await button (page, "Close").click ();
  await page.getByRole ("row", { name: /Airbnb, Double 12 Up to date Last fetch: .* 1 / }).waitFor ();
  assert.equal (await booked (), 2);

  const desk = await visit (`/staff/${id}/today`, { user: clerk });
  stays.push (["b", 11, 13]);
  await button (page, /Fetch now/).click ();
  await page.getByText ("The room is taken.").waitFor ();
  await checkPage (page, "calendars-conflict");
  await desk.getByRole ("link", { name: "See the conflicts" }).click ();
  await button (desk, "Create my link").click ();
  assert.match (await (await fetch (await desk.getByLabel (`Link of ${clerk.login}`, { exact: true }).inputValue ())).text (), /Ann Daly/);
  await checkPage (desk, "calendars-desk");
  await button (desk, /^Dismiss Airbnb/).click ();
  await button (desk, "Dismiss the conflict").click ();
  await desk.getByText ("No conflicts.").waitFor ();

  stays = [];
  await button (page, /Fetch now/).click ();
  await page.getByText ("The calendar is suddenly empty").waitFor ();
  assert.equal (await booked (), 2);
  await checkPage (page, "calendars-problem");
  await button (page, "It really is empty").click ();
  await button (page, "Free the dates").click ();
  await page.getByText ("Up to date").waitFor ();
  assert.equal (await booked (), 1);

  stays = [["c", 20, 22, "<b>Option</b> - Bo"], ["d", 30, 32, "Not available"]];
  await button (page, /Fetch now/).click ();
  await button (page, /^Event titles/).click ();
  const option = page.getByLabel ("<b>Option</b> (1 event)");
  assert.equal (await option.locator (":checked").innerText (), "Automatic: A guest's stay");
  await option.selectOption ("A tentative stay");
  await checkPage (page, "calendars-titles");
  stays = [["e", 40, 42, "<b>Option</b> - Cy"], ["f", 50, 52, "<b>Option</b> - Di"]];
  await button (page, "Save").click ();
  await button (page, /^Event titles/).click ();
  assert.equal (await page.getByLabel ("<b>Option</b> (2 events)").inputValue (), "tentative");
  assert.equal (await booked (), 1);
  await button (page, "Close").click ();

  await button (page, /Links and settings/).click ();
  await button (page, "Disconnect").click ();
  await button (page.getByRole ("dialog", { name: /^Disconnect/ }), "Disconnect").click ();
  await page.getByText ("The portal has closed dates, or guests without a booking here. These nights would no longer be kept.").waitFor ();
  await button (page, "Put them on sale").click ();
  await page.getByText ("No portal is connected yet").waitFor ();
  assert.equal ((await fetch (link)).status, 404);
});

task ("O5: an owner is warned before a colleague's portal link stops, and replaces it", async () => {
  const { id, owner } = await hotel (), partner = await account ();
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: partner.login, role: "owner" }] });
  const theirs = await visit (`/staff/${id}/settings/calendars`, { user: partner });
  await button (theirs, "Connect a portal").click ();
  await theirs.getByLabel ("Portal", { exact: true }).fill ("Airbnb");
  await button (theirs, "Connect").click ();
  const link = await theirs.getByLabel ("Your link for the portal").inputValue ();
  await theirs.close ();

  const page = await visit (`/staff/${id}/settings/staff`, { user: owner });
  await button (page, `Remove ${partner.login}`).click ();
  await page.getByText (/These links stop .*: Airbnb/).waitFor ();
  await button (page, "Remove from staff").click ();
  await page.getByRole ("row", { name: partner.login }).waitFor ({ state: "detached" });
  await page.goto (`${url}/staff/${id}/today`);
  await page.getByText ("A booking portal can no longer see").waitFor ();
  assert.equal ((await fetch (link)).status, 404);

  await page.goto (`${url}/staff/${id}/settings/calendars`);
  await page.getByText ("Your link has stopped").waitFor ();
  await checkPage (page, "calendars-stopped");
  await button (page, /Links and settings/).click ();
  await button (page, "Replace").click ();
  await button (page, "Replace the link").click ();
  await page.getByText ("Your link has stopped").waitFor ({ state: "detached" });
});

task ("the page that the mail links to lists an event whose times overlap a booking", async () => {
  const owner = await account (), { id } = await api ("POST", "/v1/providers", { kind: "conference_hall", name: "Barn", zone: "UTC" });
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: owner.login, role: "owner" }] });
  const hall = async (name, bucket_kind, time, use) => (await api ("POST", "/v1/offers", { provider: id, kind: "hall", name, price_minor: 9000,
    currency: "GBP", bucket_kind, from: day (0) + time, to: day (30) + time, capacity: 1, use: { resources: ["Barn"], ...use } })).id;
  const daily = await hall ("By day", "night", "", { day_period: { from_minute: 600, to_minute: 1080 } });
  const hourly = await hall ("By hour", "hour", "T00:00:00Z");
  await api ("POST", "/v1/reservations", { mode: "book", items: [{ offer: hourly, from: `${day (5)}T20:00:00Z`, to: `${day (5)}T21:00:00Z` }] });
  stays = [["a", [5, 17], [5, 22]]];
  await api ("POST", "/v1/calendars", { provider: id, offer: daily, name: "Hallfinder", url: `${portal}/barn.ics` });
  const listed = async () => (await api ("GET", `/v1/providers/${id}/calendar-conflicts?overlaps=true`)).conflicts;
  await until (async () => (await listed ()).length > 0, "the feed is fetched");
  assert.equal ((await listed ())[0].kind, "overlaps");
  const page = await visit (`/staff/${id}/calendars`, { user: owner });
  await page.getByText ("its times overlap another booking").waitFor ();
  assert.equal (await button (page, /^Dismiss Hallfinder/).count (), 0);
  await page.goto (`/staff/${id}/settings/calendars`);
  await page.getByText ("its times overlap another booking").waitFor ();
});
