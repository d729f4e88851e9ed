// The sample town fills the pages that the manual shows. With $HELP_PICTURES, this saves their pictures.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { api, checkPage, day, phone, settled, task, visit } from "./browser.mjs";

const { BIN, HELP_PICTURES } = process.env;
const as = login => ({ user: { login, password: "open sesame" }, timezoneId: "Europe/London" });
const staffUrl = async name => `/staff/${(await api ("GET", `/v1/short-names/${name}`)).provider}`;

async function show (page, name, path, text) {
  if (path) await page.goto (path);
  await page.getByRole ("main").getByText (text).filter ({ visible: true }).first ().waitFor ();
  await settled (page);
  assert.equal (await page.locator (".notice.danger").count (), 0, name);
  if (!HELP_PICTURES) return;
  await page.waitForFunction (() => [...document.images].every (image => image.complete || image.y > innerHeight));
  const height = await page.evaluate (() =>
    Math.min (innerHeight, 24 + Math.max (...[...document.querySelectorAll ("main :is(a, button, p, td, li)")].map (one => one.getBoundingClientRect ().bottom))));
  const clip = { x: 0, y: 0, width: 1280, height: Math.ceil (height), scale: 1 };
  const { data } = await (await page.context ().newCDPSession (page)).send ("Page.captureScreenshot", { format: "webp", quality: 60, clip });
  writeFileSync (`${HELP_PICTURES}/${name}.webp`, data, "base64");
}

task ("the sample town fills the guest's, the desk's and the restaurant's pages", async () => {
  const hotel = await staffUrl ("seaview"), restaurant = await staffUrl ("copper-pot");
  await show (await visit (`/search?from=${day (14)}&to=${day (16)}&adults=2`), "search", "", "Double room");
  const { access_token } = await api ("POST", "/v1/login", as ("guest").user, "");
  const talk = await api ("POST", `/v1/providers/${hotel.split ("/")[2]}/conversation`, { login: "guest" }, access_token);
  await api ("POST", `/v1/conversations/${talk.id}/messages`, { text: "Could we have a cot in the room?" }, access_token);
  const desk = await visit (`${hotel}/today`, as ("hotelier"));
  await desk.getByRole ("region", { name: "Needs you" }).getByText ("cot").waitFor ();
  await show (desk, "today", "", "Arrivals");
  await api ("POST", `/v1/conversations/${talk.id}/read`, { read: 1 }, (await api ("POST", "/v1/login", as ("hotelier").user, "")).access_token);
  await desk.getByRole ("rowheader").getByRole ("link").first ().click ();
  await show (desk, "booking", "", "Folio");
  await show (desk, "plan", `${hotel}/plan`, "Painting");
  await show (desk, "rates", `${hotel}/rates`, "Family room");
  await show (desk, "reports", `${hotel}/reports`, "RevPAR");
  await show (desk, "settings", `${hotel}/settings/offers`, "Harbour suite");
  await desk.getByRole ("main").getByRole ("link", { name: "Double room" }).first ().click ();
  await show (desk, "offer", "", "Standard price");
  await show (desk, "new", `${hotel}/new`, "Promotion code");
  await show (desk, "website", `${hotel}/settings/website`, "Name your site");
  await show (desk, "staff", `${hotel}/settings/staff`, "hotelier");
  await show (desk, "import", `${hotel}/settings/import`, "What is in the file?");
  const cook = await visit (`${restaurant}/kitchen`, as ("cook"));
  await show (cook, "kitchen", "", "Hand over");
  await show (cook, "tables", `${restaurant}/tables`, "41");
  await show (cook, "menu", `${restaurant}/settings/menu`, "Starters");
}, { sample: true });

task ("a phone shows the staff's lists without scrolling sideways", async () => {
  const cut = [];
  for (const [name, login, paths] of [
    ["seaview", "hotelier", ["today", "today?list=house", "bookings", "housekeeping", "extras", "invoices", "till", "messages", "settings/offers", "settings/staff", "settings/promotions"]],
    ["copper-pot", "cook", ["kitchen", "orders", "dishes", "deliveries", "bookings", "settings/menu", "settings/tables"]],
  ]) {
    const root = await staffUrl (name), page = await visit (root, { ...as (login), viewport: phone });
    for (const path of paths) {
      await page.goto (`${root}/${path}`);
      await settled (page);
      if (await page.locator ("html, .scroll, .tabs").evaluateAll (all => all.some (one => one.scrollWidth > one.clientWidth))) cut.push (`${name}/${path}`);
    }
  }
  assert.deepEqual (cut, []);
});

task ("every released address of the help leads to its page and picture", async () => {
  const page = await visit ("/");
  await page.goto ("/help");
  await page.getByRole ("heading", { name: "Owners and staff" }).waitFor ();
  await checkPage (page, "help");
  for (const topic of ["desk", "plan", "money", "tables", "kitchen", "setup", "guests", "rates", "reports"]) {
    await page.goto (`/help/${topic}`);
    await page.waitForURL (`**/help/owners/${topic}.html`);
    await page.waitForFunction (() => document.querySelector ("main img")?.naturalWidth === 1280);
  }
  await checkPage (page, "help-topic");
});

task ("the manual's search finds answers, from the gateway and from a folder, and asks no other host", async () => {
  const page = await visit ("/help/"), served = page.url (), folder = `file://${BIN}/manual/`, requests = [];
  page.on ("request", request => requests.push (request.url ()));
  for (const root of [served, folder]) {
    await page.goto (`${root}owners/desk.html`);
    for (const [question, answer] of [
      ["How do I restore a backup?", "operators/backups.html#restoring-a-backup"],
      ["SOLD_OUT", "reference/reasons.html#SOLD_OUT"],
      ["scrub_mib_per_s", "reference/configuration.html#settings"],
      ["approve requests", "owners/desk.html#approving-a-request"],
    ]) {
      await page.getByRole ("searchbox").fill (question);
      await page.getByRole ("status").getByText (question).waitFor ();
      const found = await page.locator ("#search-results a").evaluateAll (links => links.slice (0, 3).map (link => link.href));
      assert.ok (found.includes (root + answer), `${question}: ${found}`);
    }
    await page.locator ("#search-results a[href$=approving-a-request]").click ();
    await page.getByRole ("heading", { name: "Approving a request" }).waitFor ();
  }
  assert.deepEqual (requests.filter (url => !url.startsWith (served) && !url.startsWith (folder)), []);
}, { sample: true });
