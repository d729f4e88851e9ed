// The data and the checks of test/bench/http-booking and test/bench/sale, over the gateway of `scripts/cluster env`.
//
//   http_booking.mjs providers FILE     makes 1,000 providers with one offer each, as `maitre bench reserve` does,
//                                       and writes the offers' ids to FILE
//   http_booking.mjs booked FILE SLOT N checks that the slots from this one on have the N acknowledged bookings
//   http_booking.mjs event PLACES       makes a prepaid event that guests may book, and prints its offer's id
//   http_booking.mjs sold OFFER         checks that every confirmed place is paid for, and prints their number
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";

const PROVIDERS = 1000, AT_ONCE = 50, CLIENTS = 64, PRICE_MINOR = 1000, CAPTURE_PATIENCE_MS = 30000;
const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env;

async function call (path, body) {
  const response = await fetch (`${url}/v1${path}`, { method: body ? "POST" : "GET", body: JSON.stringify (body),
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json" } });
  const json = await response.json ();
  assert.ok (response.ok, `${path}: ${JSON.stringify (json)}`);
  return json;
}

async function in_batches (items, work) {
  const results = [];
  for (let at = 0; at < items.length; at += AT_ONCE)
    results.push (...await Promise.all (items.slice (at, at + AT_ONCE).map (work)));
  return results;
}

async function make_offer (name, fields) {
  const { id: provider } = await call ("/providers", { kind: "hotel", name });
  return (await call ("/offers", { provider, kind: "slot", name: "slot", price_minor: PRICE_MINOR, currency: "GBP",
    bucket_kind: "slot", from: "0", ...fields })).id;
}

const availability = async (offer, slot) => (await call (`/offers/${offer}/availability?from=${slot}`)).rows[0];

const commands = {
  async providers (file) {
    const names = Array.from ({ length: PROVIDERS }, (_, index) => `bench ${index}`);
    const offers = await in_batches (names, name => make_offer (name, { to: "4000000000", capacity: 1 }));
    writeFileSync (file, offers.join ("\n") + "\n");
  },

  async booked (file, first, acknowledged) {
    const offers = readFileSync (file, "utf8").trim ().split ("\n");
    let stored = 0;
    for (let slot = 0; slot * PROVIDERS <= Number (acknowledged) + CLIENTS; slot++)
      for (const { confirmed } of await in_batches (offers, offer => availability (offer, Number (first) + slot))) {
        assert.ok (confirmed <= 1);
        stored += confirmed;
      }
    assert.ok (stored >= Number (acknowledged), `${stored} of ${acknowledged} bookings are stored`);
    const { provider } = await call (`/offers/${offers[1]}`); // wrk does not send its first request
    const { reservations } = await call (`/reservations?provider=${provider}&page_size=1`);
    assert.equal (reservations[0].note.length, 100);
  },

  async event (places) {
    const policy = { guests: true, prepaid: true };
    console.log (await make_offer ("Concert", { to: "1", capacity: Number (places), policy }));
  },

  async sold (offer) {
    const { confirmed, held } = await availability (offer, 0), { provider } = await call (`/offers/${offer}`);
    const taken_minor = async () =>
      (await call (`/accounts/${provider}`)).accounts.find (({ kind }) => kind === "desk")?.balance_minor;
    assert.equal (held, 0);
    const end = performance.now () + CAPTURE_PATIENCE_MS; // the cluster captures a payment after the confirmation
    while (await taken_minor () !== confirmed * PRICE_MINOR && performance.now () < end) await sleep (50);
    assert.equal (await taken_minor (), confirmed * PRICE_MINOR);
    console.log (confirmed);
  },
};

await commands[process.argv[2]] (...process.argv.slice (3));
