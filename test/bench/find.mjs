// What it costs to find a guest by name, at a business with 30,000 bookings and at one with 300,000, in turns.
// `scripts/bench find` runs it. Each guest has one booking, so a search has to cover the whole history.
import assert from "node:assert/strict";
import { call } from "./call.mjs";

const SIZES = [30000, 300000], CLIENTS = 64, ROUND_MS = 1000, rounds = Number (process.argv[2]);
const SYLLABLES = "an ber cal dor el fin gar hol is jen kov lam mor nek os pal qui ros sten tal ul van wil yar zim".split (" ");

const surname = number => [...(number * 7919 % 25 ** 4).toString (25).padStart (4, "0")].map (digit => SYLLABLES[parseInt (digit, 25)]).join ("");

async function fill (size) {
  const { id: provider } = await call ("/v1/providers", { kind: "hotel", name: `Hotel ${size}` });
  const { id: offer } = await call ("/v1/offers", { provider, kind: "room", name: "Bed", currency: "GBP", price_minor: 100,
    bucket_kind: "slot", from: "0", to: String (size), capacity: 1 });
  await Promise.all (Array.from ({ length: CLIENTS }, async (_, first) => {
    for (let i = first; i < size; i += CLIENTS)
      await call ("/v1/reservations", { mode: "book", items: [{ offer, from: String (i) }],
        contact: { name: `Alex ${surname (i)}`, email: `${surname (i)}@example.org`, telephone: `01632 ${100000 + i}` } });
  }));
  return provider;
}

async function findMs (provider) {
  const name = surname (Math.floor (Math.random () * SIZES[0])), began = performance.now (), found = [];
  for (let next = ""; next !== undefined;) {
    const { reservations, page_token } = await call (`/v1/reservations?provider=${provider}&find=${name}${next}`);
    found.push (...reservations);
    next = page_token && `&page_token=${page_token}`;
  }
  assert.ok (found.some (({ contact }) => contact.name === `Alex ${name}`));
  return performance.now () - began;
}

async function medianMs (provider) {
  const times = [];
  for (const end = performance.now () + ROUND_MS; performance.now () < end;) times.push (await findMs (provider));
  return times.sort ((a, b) => a - b)[times.length >> 1];
}

const small = await fill (SIZES[0]), large = await fill (SIZES[1]);
await findMs (small);
const first = await findMs (large);
for (let round = 0; round < rounds; round++) {
  const short = await medianMs (small), long = await medianMs (large);
  console.log (`{"workload": "find", "first_ms": ${first.toFixed (0)}, "small_ms": ${short.toFixed (2)}, ` +
    `"large_ms": ${long.toFixed (2)}, "ratio": ${(long / short).toFixed (2)}}`);
}
