// The search page of client/manual/developers/search.md and the pages of /docs, in a browser.
import assert from "node:assert/strict";
import { api, checkPage, task, url, visit } from "./browser.mjs";

const make = async (path, body) => (await api ("POST", path, body)).id;
const provider = await make ("/v1/providers", { kind: "hotel", name: "Ryokan <b>Hana</b>" });
await Promise.all (Array.from ({ length: 21 }, (_, i) => make ("/v1/offers", { provider, kind: "room", name: `Tatami ${i + 1}`,
  price_minor: 9000 + i, currency: "JPY", bucket_kind: "night", from: "2057-01-01", to: "2058-01-01", capacity: 3, people: 2 })));

task ("the manual's page lists totals, pages, and shows a refusal", async () => {
  const page = await visit ("/docs");
  await page.route (`${url}/search.html`, route => route.fulfill ({ path: process.env.SEARCH_PAGE }));
  await page.goto (`${url}/search.html`);
  const fields = { Arrival: "2057-02-01", Departure: "2057-02-03", Guests: "3", "Place or name": "ryokan" };
  for (const [label, value] of Object.entries (fields)) await page.getByLabel (label).fill (value);
  await page.getByRole ("button", { name: "Search" }).click ();
  await page.getByRole ("button", { name: "Show more" }).click ();
  await page.getByText ("Tatami 21").waitFor ();
  const lines = await page.getByRole ("listitem").allTextContents ();
  assert.deepEqual ([lines.length, lines[0]], [21, "Ryokan <b>Hana</b>: 2 × Tatami 1, JPY 36000 (3 free)"]);
  await page.getByLabel ("Departure").fill ("2057-01-31");
  await page.getByRole ("button", { name: "Search" }).click ();
  await page.getByText ("must be after the day of arrival").waitFor ();
}, { sample: true });

task ("the released anchors of /docs lead to their pages", async () => {
  const page = await visit ("/docs");
  for (const [anchor, name] of [["SOLD_OUT", "Error SOLD_OUT"], ["create_reservation-route", "POST /v1/reservations"],
    ["events", "GET /v1/events"], ["webhook", "The body of a webhook"], ["Problem", "Problem"]]) {
    await page.goto (`${url}/docs#${anchor}`, { waitUntil: "commit" });
    await page.getByRole ("heading", { name, exact: true }).waitFor ();
  }
  await checkPage (page, "docs-type");
}, { sample: true });
