// The data of test/bench/availability: 100 hotels, each with a room type that has weekend and season prices and 40 stays.
//   availability.mjs fill DIR    makes them, and writes DIR/paths: every month of every room type, shuffled
//   availability.mjs check DIR   compares some of those months with what was booked
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";

const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env, [command, dir] = process.argv.slice (2);
const HOTELS = 100, ROOMS = 20, STAYS = 40, NIGHTS = 30, STARTS = 300, CHECKS = 200, DAY_MS = 86400000;
const SEASON = { from: 150, to: 240 }, PRICES = { usual: 9000, weekend: 11000, season: 15000 };

const range = count => Array.from ({ length: count }, (_, i) => i);
const random = limit => Math.floor (Math.random () * limit);
const date = day => new Date (day * DAY_MS).toISOString ().slice (0, 10);
const pathOf = (offer, day) => `/v1/offers/${offer}/availability?from=${date (day)}&to=${date (day + NIGHTS)}`;

async function ask (path, options) {
  const answer = await fetch (url + path, options);
  if (!answer.ok) throw new Error (`${path}: ${await answer.text ()}`);
  return answer.json ();
}

const post = (path, body) => ask (path, { method: "POST", body: JSON.stringify (body),
  headers: { authorization: `Bearer ${token}`, "content-type": "application/json", prefer: "return=minimal" } });

async function makeHotel (first, number) {
  const provider = (await post ("/v1/providers", { kind: "hotel", name: `Hotel ${number}`, zone: "Europe/London" })).id;
  const prices = [{ price_minor: PRICES.weekend, days: ["friday", "saturday"] },
    { price_minor: PRICES.season, from: date (first + SEASON.from), to: date (first + SEASON.to) }];
  const offer = (await post ("/v1/offers", { provider, kind: "room", name: "Double room", currency: "GBP", price_minor: PRICES.usual, prices,
    bucket_kind: "night", from: date (first), to: date (first + 365), capacity: ROOMS, people: 2 })).id;
  const stays = range (STAYS).map (i => ({ from: first + i * 8 + random (8), nights: 1 + random (14), quantity: 1 + random (5) }));
  for (const { from, nights, quantity } of stays)
    await post ("/v1/reservations", { mode: "book", items: [{ offer, from: date (from), to: date (from + nights), quantity }] });
  return { offer, stays };
}

async function fill () {
  const first = Math.floor (Date.now () / DAY_MS) + 2;
  const hotels = await Promise.all (range (HOTELS).map (number => makeHotel (first, number)));
  const paths = hotels.flatMap (({ offer }) => range (STARTS).map (start => ({ path: pathOf (offer, first + start), order: Math.random () })));
  writeFileSync (`${dir}/paths`, paths.sort ((a, b) => a.order - b.order).map (({ path }) => `${path}\n`).join (""));
  writeFileSync (`${dir}/hotels.json`, JSON.stringify ({ first, hotels }));
}

function priceOf (first, day) {
  if (day >= first + SEASON.from && day < first + SEASON.to) return PRICES.season;
  return [5, 6].includes (new Date (day * DAY_MS).getUTCDay ()) ? PRICES.weekend : PRICES.usual;
}

async function check () {
  const { first, hotels } = JSON.parse (readFileSync (`${dir}/hotels.json`, "utf8"));
  for (const i of range (CHECKS)) {
    const { offer, stays } = hotels[i % HOTELS], start = first + random (STARTS);
    const booked = day => stays.reduce ((sum, stay) => sum + (day >= stay.from && day < stay.from + stay.nights ? stay.quantity : 0), 0);
    const { rows } = await ask (pathOf (offer, start), { headers: { "accept-encoding": i < HOTELS ? "identity" : "gzip" } });
    assert.deepEqual (rows.map (row => [row.offer, row.at, row.free, row.price_minor]),
      range (NIGHTS).map (night => start + night).map (day => [offer, date (day), ROOMS - booked (day), priceOf (first, day)]));
  }
}

await { fill, check }[command] ();
