// The sample town fills the pages that the help and the README show. With $HELP_PICTURES, this saves their pictures.
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { api, checkPage, day, settled, task, visit } from "./browser.mjs";

const { HELP_PICTURES } = process.env;
const as = login => ({ user: { login, password: "open sesame" }, timezoneId: "Europe/London" });
const staffUrl = async name => `/staff/${(await api ("GET", `/v1/short-names/${name}`)).provider}`;

async function show (page, name, path, text) {
  if (path) await page.goto (path);
  await page.getByRole ("main").getByText (text).filter ({ visible: true }).first ().waitFor ();
  await settled (page);
  assert.equal (await page.locator (".notice.danger").count (), 0, name);
  if (!HELP_PICTURES) return;
  await page.waitForFunction (() => [...document.images].every (image => image.complete || image.y > innerHeight));
  const { data } = await (await page.context ().newCDPSession (page)).send ("Page.captureScreenshot", { format: "webp", quality: 80 });
  writeFileSync (`${HELP_PICTURES}/${name}.webp`, data, "base64");
}

task ("the sample town fills the guest's, the desk's and the restaurant's pages", async () => {
  const hotel = await staffUrl ("seaview"), restaurant = await staffUrl ("copper-pot");
  await show (await visit (`/search?from=${day (14)}&to=${day (16)}&adults=2`), "search", "", "Double room");
  const desk = await visit (`${hotel}/today`, as ("hotelier"));
  await show (desk, "today", "", "Arrivals");
  await desk.getByRole ("rowheader").getByRole ("link").first ().click ();
  await show (desk, "booking", "", "Folio");
  await show (desk, "plan", `${hotel}/plan`, "Painting");
  await show (desk, "rates", `${hotel}/rates`, "Family room");
  await show (desk, "reports", `${hotel}/reports`, "RevPAR");
  await show (desk, "settings", `${hotel}/settings/offers`, "Harbour suite");
  const cook = await visit (`${restaurant}/kitchen`, as ("cook"));
  await show (cook, "kitchen", "", "Hand over");
  await show (cook, "tables", `${restaurant}/tables`, "41");
}, { sample: true });

task ("every topic of the help has its picture", async () => {
  const page = await visit ("/help");
  await checkPage (page, "help");
  const topics = await page.getByRole ("main").getByRole ("link").evaluateAll (links => links.map (link => link.pathname));
  assert.ok (topics.length >= 9);
  for (const topic of topics) {
    await page.goto (topic);
    await page.waitForFunction (() => document.querySelector ("main img")?.naturalWidth === 1280);
  }
  await checkPage (page, "help-topic");
});
