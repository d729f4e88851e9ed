// The data of the search benchmark, and its check. test/bench/search runs it.
//
//   search.mjs fill FOLDER    makes the hotels and their bookings, and writes the same as CSV files for search.sql
//   search.mjs check FOLDER   compares the results of sample searches with PostgreSQL's
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:http";

const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env;
const HOTELS = 1000, NIGHTS = 120, STAYS_A_ROOM_TYPE = 16, CLIENTS = 64, SAMPLES = 60, DAY_MS = 86400000;
const ROOM_TYPES = [["Single", 1, 0.7], ["Double", 2, 1], ["Twin", 2, 1.05], ["Triple", 3, 1.35], ["Family", 4, 1.7]];
const [command, folder] = process.argv.slice (2);
const agent = new Agent ({ keepAlive: true });

let seed = 1;
const random = () => (seed = seed * 48271 % 2147483647) / 2147483647;
const between = (low, high) => low + Math.floor (random () * (high - low + 1));
const date = day => new Date (day * DAY_MS).toISOString ().slice (0, 10);
const isWeekend = day => [5, 6].includes (new Date (day * DAY_MS).getUTCDay ());

/** A POST as the administrator, or without a body an anonymous GET. */
function call (path, body) {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json", prefer: "return=minimal" };
  return new Promise ((resolve, reject) => {
    request (url + path, body ? { agent, method: "POST", headers } : { agent }, answer => {
      let text = "";
      answer.setEncoding ("utf8").on ("data", part => text += part).on ("end", () =>
        answer.statusCode < 300 ? resolve (JSON.parse (text)) : reject (new Error (`${path}: ${text}`)));
    }).on ("error", reject).end (body && JSON.stringify (body));
  });
}

/** Group bookings that follow each other. A quarter take all rooms, and on average they take 70 %. */
function drawStays (first, capacity) {
  const starts = new Set ([first]);
  while (starts.size < STAYS_A_ROOM_TYPE) starts.add (first + between (1, NIGHTS - 1));
  return [...starts].sort ((a, b) => a - b).map ((from, i, all) => ({ from, to: all[i + 1] ?? first + NIGHTS,
    quantity: random () < 0.25 ? capacity : Math.min (capacity - 1, Math.round (capacity * (0.21 + 0.8 * random ()))) }));
}

/** Each hotel has its own price level, a surcharge for Fridays and Saturdays, and a high season. */
function drawHotel (number, first) {
  const level = 4000 * 2 ** (random () + random () + random ()), season = first + between (0, NIGHTS - 30);
  const weekendFactor = 1 + 0.3 * random (), seasonFactor = 1.1 + 0.4 * random ();
  const rooms = ROOM_TYPES.map (([name, people, factor]) => {
    const usual = level * factor * (0.9 + 0.2 * random ()), capacity = between (4, 30);
    const price = (weekend, high) => 50 * Math.round (usual * (weekend ? weekendFactor : 1) * (high ? seasonFactor : 1) / 50);
    return { name, people, capacity, price, stays: drawStays (first, capacity) };
  });
  return { number, name: `Hotel ${number}`, season: { from: season, to: season + 30 }, rooms };
}

const townOf = number => "Salt Ash Elm Oak Red Kings West Stan Mill Brad".split (" ")[number % 10] +
  ["mouth", "ford", "bury", "wick"][Math.floor (number / 10) % 4];

/** A hall by the hour, with an evening price, which is booked for three hours on each of 14 days. */
async function putHall ({ id: provider, rooms: [{ price }] }, first) {
  const at = hour => new Date (first * DAY_MS + hour * 3600000).toISOString ();
  const { id: offer } = await call ("/v1/offers", { provider, kind: "hall", name: "Hall", capacity: 1, currency: "GBP", bucket_kind: "hour",
    from: at (0), to: at (24 * NIGHTS), price_minor: price (false, false), prices: [{ from_minute: 1020, to_minute: 1320, price_minor: price (true, true) }] });
  const starts = Array.from ({ length: 14 }, (_, day) => 24 * day + between (8, 19));
  await call ("/v1/reservations", { mode: "book", items: starts.map (hour => ({ offer, from: at (hour), to: at (hour + 3) })) });
}

async function putHotel (hotel, first) {
  const days = ["friday", "saturday"], season = { from: date (hotel.season.from), to: date (hotel.season.to) };
  hotel.id = (await call ("/v1/providers", { kind: "hotel", name: hotel.name, address: `1 Quay Street, ${townOf (hotel.number)}`,
    group: `hotel${hotel.number}` })).id;
  await putHall (hotel, first);
  for (const room of hotel.rooms) {
    const { name, people, capacity, price } = room;
    room.id = (await call ("/v1/offers", { provider: hotel.id, kind: "room", name, people, capacity, currency: "GBP",
      bucket_kind: "night", from: date (first), to: date (first + NIGHTS), price_minor: price (false, false),
      prices: [{ days, price_minor: price (true, false) }, { ...season, price_minor: price (false, true) },
        { ...season, days, price_minor: price (true, true) }] })).id;
    await call ("/v1/reservations", { mode: "book",
      items: room.stays.map (({ from, to, quantity }) => ({ offer: room.id, from: date (from), to: date (to), quantity })) });
  }
}

function writeTables (hotels) {
  const write = (name, rows) => writeFileSync (`${folder}/${name}.csv`, rows.map (row => `${row.join (",")}\n`).join (""));
  // Numbered in the order of their ids, which decides between equal totals.
  const rooms = hotels.flatMap (hotel => hotel.rooms.map (room => ({ ...room, hotel }))).sort ((a, b) => a.id < b.id ? -1 : 1);
  const nights = rooms.flatMap (({ hotel: { season }, capacity, price, stays }, number) =>
    stays.flatMap (({ from, to, quantity }) => Array.from ({ length: to - from }, (_, i) => from + i).map (day =>
      [number, day, price (isWeekend (day), day >= season.from && day < season.to), capacity - quantity])));
  write ("hotel", hotels.map (({ number, id, name }) => [number, id, name]));
  write ("room_type", rooms.map (({ id, hotel, name, people }, number) => [number, id, hotel.number, name, people]));
  write ("night", nights);
  const booked = 1 - nights.reduce ((sum, night) => sum + night[3], 0) / rooms.reduce ((sum, room) => sum + room.capacity * NIGHTS, 0);
  assert.ok (Math.abs (booked - 0.7) < 0.01, `${booked} of the nights are booked`);
}

async function fill () {
  const first = Math.floor (Date.now () / DAY_MS) + 2;
  const hotels = Array.from ({ length: HOTELS }, (_, number) => drawHotel (number, first)), queue = hotels.values ();
  await Promise.all (Array.from ({ length: CLIENTS }, async () => {
    for (const hotel of queue) await putHotel (hotel, first);
  }));
  writeTables (hotels);
  writeFileSync (`${folder}/towns`, Array.from ({ length: 40 }, (_, i) => `${townOf (i)}\n`).join (""));
  writeFileSync (`${folder}/arrivals`, `${first} ${first + NIGHTS - 7}\n`);
}

async function check () {
  const [first, last] = readFileSync (`${folder}/arrivals`, "utf8").split (" ").map (Number);
  const query = readFileSync (new URL ("search_query.sql", import.meta.url), "utf8");
  const samples = Array.from ({ length: SAMPLES }, () => [between (first, last), between (1, 7), between (1, 4)]);
  const input = samples.map (([arrival, nights, party]) =>
    `\\set arrival ${arrival}\n\\set nights ${nights}\n\\set party ${party}\n${query}`).join ("");
  const expected = execFileSync ("psql", ["-X", "-At", "-v", "ON_ERROR_STOP=1"], { input, encoding: "utf8" }).trim ().split ("\n");
  const found = [];
  for (const [arrival, nights, party] of samples) {
    const { results } = await call (`/v1/search?from=${date (arrival)}&to=${date (arrival + nights)}&people=${party}&page_size=20`);
    found.push (...results.map (({ name, provider, provider_name, option: { item, total_minor, free } }) =>
      [item.offer, name, provider, provider_name, item.quantity, total_minor, free].join ("|")));
  }
  assert.equal (found.length, SAMPLES * 20);
  assert.deepEqual (found, expected);
}

await { fill, check }[command] ();
agent.destroy ();
