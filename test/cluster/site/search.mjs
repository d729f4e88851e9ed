// The site's search by dates and the search page of router/gateway/search.md, in a browser.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { after, test } from "node:test";
import { admin, good, url } from "../gateway/door.mjs";

const { chromium } = createRequire (`${process.env.BIN}/npm/`) ("playwright-core");
const executablePath = process.env.CHROMIUM ??
  execFileSync ("sh", ["-c", "command -v chromium || command -v google-chrome"], { encoding: "utf8" }).trim ();
const browser = await chromium.launch ({ executablePath, args: ["--disable-gpu", "--disable-background-networking"] });
after (() => browser.close ());
const page = await browser.newPage ({ locale: "en-GB" });
page.setDefaultTimeout (20000 * Number (process.env.MAITRED_PATIENCE ?? 1));

const make = async (/** @type {string} */ path, /** @type {object} */ body) =>
  (await good ("POST", path, { token: admin, body })).json.id;
const provider = await make ("/v1/providers", { kind: "hotel", name: "Ryokan <b>Hana</b>" });
await Promise.all (Array.from ({ length: 21 }, (_, i) => make ("/v1/offers", { provider, kind: "room", name: `Tatami ${i + 1}`,
  price_minor: 9000 + i, currency: "JPY", bucket_kind: "night", from: "2035-01-01", to: "2036-01-01", capacity: 3, people: 2 })));

test ("the manual's page lists totals, pages, and shows a refusal", async () => {
  await page.route (`${url}/search.html`, (/** @type {any} */ route) => route.fulfill ({ path: process.env.SEARCH_PAGE }));
  await page.goto (`${url}/search.html`);
  const fields = { Arrival: "2035-02-01", Departure: "2035-02-03", Guests: "3", "Place or name": "ryokan" };
  for (const [label, value] of Object.entries (fields)) await page.getByLabel (label).fill (value);
  await page.getByRole ("button", { name: "Search" }).click ();
  await page.getByRole ("button", { name: "Show more" }).click ();
  await page.getByText ("Tatami 21").waitFor ();
  const lines = await page.getByRole ("listitem").allTextContents ();
  assert.deepEqual ([lines.length, lines[0]], [21, "Ryokan <b>Hana</b>: 2 × Tatami 1, JPY 36000 (3 free)"]);
  await page.getByLabel ("Departure").fill ("2035-01-31");
  await page.getByRole ("button", { name: "Search" }).click ();
  await page.getByText ("must be after the day of arrival").waitFor ();
});

test ("the site finds a stay, and the offer's page shows the same total", async () => {
  await page.goto (url);
  const fields = { "Search by name": "ryokan", "Party size": "3", "Check-in": "2035-02-01", "Check-out": "2035-02-03" };
  for (const [label, value] of Object.entries (fields)) await page.getByLabel (label).fill (value);
  await page.getByRole ("link", { name: /2 × Tatami 1 .*36,000 in total/ }).click ();
  await page.getByRole ("complementary").getByText (/36,000/).first ().waitFor ();
});
