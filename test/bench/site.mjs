// How long the site's pages take to become usable, and how much they download, with 200 businesses, a hotel of 300 rooms
// with 300,000 bookings, and a menu of 300 dishes. `scripts/bench site` runs it; each page is a line of JSON.
import { execFileSync } from "node:child_process";
import { createRequire } from "node:module";
import { call as post } from "./call.mjs";

const { MAITRE_URL: url, MAITRE_TOKEN: token, BIN } = process.env;
const BUSINESSES = 200, ROOM_TYPES = 10, ROOMS_A_TYPE = 30, BOOKINGS = 300000, DISHES = 300, LOADS = 3;
const WINDOW_MS = 1200; // Chromium keeps both cores busy for a while after it has opened a window
const owner = { login: "bench-owner", password: "correct horse battery" };

const day = days => new Date (Date.now () + days * 86400000).toISOString ().slice (0, 10);
const times = (count, work) => Promise.all (Array.from ({ length: count }, (_, i) => work (i)));
const nights = { kind: "room", currency: "GBP", bucket_kind: "night", from: day (-2900), to: day (500), people: 2, policy: { guests: true } };

/** Stays of two to four nights, from eight years ago until the room has its share of the bookings. */
function staysOf (room) {
  let next = -2900 + room % 3;
  return Array.from ({ length: Math.ceil (BOOKINGS / ROOM_TYPES / ROOMS_A_TYPE) }, (_, i) => {
    const at = next, length = 2 + (room + i) % 3;
    next += length + ((room + i) % 4 === 0);
    return { at, length, contact: { name: `Guest ${room}-${i}`, telephone: `01632 96${String (room * 400 + i).padStart (4, "0")}` } };
  });
}

/** Day by day, because past stays are never moved to make room for an earlier one. Returns a current booking. */
async function fillRooms (offer) {
  const stays = Array.from ({ length: ROOMS_A_TYPE }, (_, room) => staysOf (room)).flat ();
  let current;
  for (const arrival of [...new Set (stays.map (({ at }) => at))].sort ((a, b) => a - b)) {
    const [{ id }] = await Promise.all (stays.filter (({ at }) => at === arrival).map (({ at, length, contact }) =>
      post ("/v1/reservations", { mode: "book", contact, items: [{ offer, from: day (at), to: day (at + length), adults: 2 }] })));
    if (arrival <= 0) current = id;
  }
  return current;
}

async function fill () {
  const { user } = await post ("/v1/register", owner);
  const business = async (kind, name) => (await post ("/v1/providers", { kind, name, owner: user, address: "1 Quay Street, Saltmouth" })).id;
  await times (10, async lane => {
    for (let i = 2 + lane; i < BUSINESSES; i += 10) {
      const provider = await business ("hotel", `Guest house ${i}`);
      await times (3, type => post ("/v1/offers", { ...nights, provider, name: `Room ${type}`, price_minor: 6000 + 40 * i + 900 * type, capacity: 5 }));
    }
  });
  const hotel = await business ("hotel", "Grand Hotel"), restaurant = await business ("restaurant", "Banquet");
  const [booking] = await times (ROOM_TYPES, async type => {
    const { id } = await post ("/v1/offers", { ...nights, provider: hotel, name: `Type ${type}`, price_minor: 9000 + 2000 * type, capacity: ROOMS_A_TYPE });
    await post (`/v1/offers/${id}/units`, { units: Array.from ({ length: ROOMS_A_TYPE }, (_, i) => ({ name: String (101 + 100 * type + i) })) });
    return fillRooms (id);
  });
  for (let i = 0; i < DISHES; i++) {
    const { id } = await post ("/v1/offers", { provider: restaurant, kind: "dish", name: `Dish ${i}`, description: "With rice, greens and a sauce.",
      price_minor: 500 + i, currency: "GBP", policy: { guests: true }, dish: { section: `Section ${i % 15}`, allergens: ["gluten"] } });
    if (i < 12) await post ("/v1/orders", { provider: restaurant, lines: [{ offer: id, quantity: 2 }], contact: { name: `Diner ${i}` } });
  }
  return { hotel, restaurant, booking };
}

/** One load with an empty cache. A page is usable once it has its heading and nothing on it is loading. */
async function load (browser, storageState, path) {
  const context = await browser.newContext ({ storageState, locale: "en-GB", viewport: { width: 1280, height: 800 } });
  const page = await context.newPage ();
  await page.addInitScript (() => new globalThis.MutationObserver (() => {
    const { document } = globalThis, ready = document.querySelector ("h1") && !document.querySelector ("[aria-busy=true]");
    globalThis.usableAt = ready ? globalThis.usableAt ?? performance.now () : undefined;
  }).observe (globalThis.document, { subtree: true, childList: true, attributes: true }));
  await page.waitForTimeout (WINDOW_MS);
  await page.goto (url + path);
  await page.waitForFunction (() => performance.now () > globalThis.usableAt + 500);
  const result = await page.evaluate (() => {
    const files = performance.getEntries ().filter (entry => entry.transferSize && entry.initiatorType !== "img");
    return { usable_ms: Math.round (globalThis.usableAt), requests: files.length,
      kilobytes: Math.round (files.reduce ((sum, file) => sum + file.transferSize, 0) / 1000),
      error: globalThis.document.querySelector (".notice.danger")?.textContent };
  });
  await context.close ();
  if (result.error) throw new Error (`${path}: ${result.error}`);
  return result;
}

const { hotel, restaurant, booking } = await fill ();
const began = performance.now ();
const month = await fetch (`${url}/v1/reports/${hotel}/lines.csv?first_day=${day (-31)}&last_day=${day (-1)}`, { headers: { authorization: `Bearer ${token}` } });
if (!month.ok) throw new Error (await month.text ());
const lines = (await month.text ()).split ("\n").length - 2;
console.log (JSON.stringify ({ workload: "site", page: "a month's export", usable_ms: Math.round (performance.now () - began), lines }));
const browser = await createRequire (`${BIN}/npm/`) ("playwright-core").chromium.launch ({
  executablePath: process.env.CHROMIUM ?? execFileSync ("sh", ["-c", "command -v chromium"], { encoding: "utf8" }).trim (),
  args: ["--disable-gpu", "--disable-background-networking"],
});
try {
  const staff = await browser.newContext ();
  await staff.request.post (`${url}/v1/session`, { data: owner });
  const stay = `from=${day (30)}&to=${day (33)}&adults=2`;
  const pages = {
    home: "/", search: `/search?${stay}`, hotel: `/${hotel}?${stay}`, menu: `/${restaurant}/menu`,
    ...Object.fromEntries (["today", "plan", "bookings", "housekeeping", "rates", "invoices", "till", "extras", "reports"].map (name => [name, `/staff/${hotel}/${name}`])),
    booking: `/staff/${hotel}/bookings/${booking}`, kitchen: `/staff/${restaurant}/kitchen`, dishes: `/staff/${restaurant}/dishes`,
  };
  for (const [name, path] of Object.entries (pages)) {
    const results = [];
    for (let i = 0; i < LOADS; i++) results.push (await load (browser, path.startsWith ("/staff") ? await staff.storageState () : undefined, path));
    console.log (JSON.stringify ({ workload: "site", page: name, ...results.sort ((a, b) => a.usable_ms - b.usable_ms)[LOADS >> 1] }));
  }
} finally {
  await browser.close ();
}
