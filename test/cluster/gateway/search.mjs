// GET /v1/search and a restaurant's tables, with providers on several shards.
// @ts-check
import assert from "node:assert/strict";
import { execFile, execFileSync, spawnSync } from "node:child_process";
import { test } from "node:test";
import { promisify } from "node:util";
import { admin, call, good, person } from "./door.mjs";

const town = `Searchton${process.pid}`, stay = `from=2057-02-01&to=2057-02-04&text=${town}`;
const maitre = `${process.env.BIN}/maitre`;
const make = async (/** @type {string} */ path, /** @type {object} */ body) =>
  /** @type {string} */ ((await good ("POST", path, { token: admin, body })).json.id);
const room = (/** @type {string} */ provider, /** @type {object} */ more) => make ("/v1/offers", { provider, kind: "room",
  name: "Double", currency: "GBP", bucket_kind: "night", from: "2057-01-01", to: "2058-01-01", capacity: 2, people: 2, ...more });
const idOf = (/** @type {any} */ result) => result.option.item.offer;

/** All pages; `between` runs after each.
 * @param {string} query @param {(page: any[]) => Promise<unknown>} [between] */
async function search (query, between) {
  const results = [];
  for (let token = ""; ;) {
    const { json } = await good ("GET", `/v1/search?${query}${token && "&page_token=" + token}`);
    assert.ok (json.results.length > 0 || token === "", "a token led to an empty page");
    results.push (...json.results);
    await between?.(json.results);
    if (!(token = json.page_token)) return results;
  }
}

const hotels = await Promise.all (Array.from ({ length: 8 }, (_, i) =>
  make ("/v1/providers", { kind: "hotel", name: `${town} ${i}`, group: `search${i}` })));
// Several rooms have each price, so that pages end between equal totals.
const rooms = await Promise.all (Array.from ({ length: 24 }, async (_, i) => {
  const price = 5000 + i * 7 % 5 * 1000;
  return { price, id: await room (hotels[i % 8], { price_minor: price }) };
}));
const sorted = (/** @type {number} */ sign) =>
  [...rooms].sort ((a, b) => sign * (a.price - b.price) || (a.id < b.id ? -1 : 1)).map (one => one.id);

test ("pages of any size give the same order", async () => {
  const shards = await Promise.all (hotels.map (async (_, i) =>
    (await good ("GET", `/v1/cluster/where?group=search${i}`, { token: admin })).json.shard));
  assert.ok (new Set (shards).size > 1);
  for (const size of [1, 5, 24, 1000])
    assert.deepEqual ((await search (`${stay}&page_size=${size}`)).map (idOf), sorted (1), `page_size ${size}`);
  assert.deepEqual ((await search (`${stay}&page_size=7&sort=price_descending`)).map (idOf), sorted (-1));
  assert.equal ((await search (`${stay}&page_size=2&provider=${hotels[3]}`)).length, 3);
});

test ("bad searches name the field", async () => {
  const { json } = await good ("GET", `/v1/search?${stay}&page_size=1`);
  for (const query of [`${stay}&people=2&page_token=${json.page_token}`, `${stay}&page_token=AQAB`])
    assert.equal ((await call ("GET", "/v1/search?" + query)).json.reason, "INVALID_PAGE_TOKEN");
  for (const [path, field] of [["search?from=2057-02-04&to=2057-02-01", "to"], ["search?people=2", "from"], ["providers?state=closed", "state"]]) {
    const { code, json: problem } = await call ("GET", "/v1/" + path);
    assert.deepEqual ([code, problem.field], [400, field]);
  }
});

test ("the command line searches, and says when two providers have one name", async () => {
  const run = (/** @type {string[]} */ ...words) => execFileSync (maitre, words, { encoding: "utf8" });
  const words = ["avail", "search", "1 Feb 2057", "4 Feb 2057", "--text", town, "--people", "3", "--page-size", "5"];
  assert.match (run (...words), /Double +2 +2 +GBP 300\.00[^]*the list goes on/);
  assert.deepEqual (JSON.parse (run (...words, "--all", "--json")).results.map (idOf), sorted (1));
  assert.equal (run (...words, "--csv").trim ().split ("\n").length, 1 + rooms.length);
  const name = `Twin${process.pid}`, twins = [];
  for (let i = 0; i < 2; i++) twins.push (await make ("/v1/providers", { kind: "hotel", name }));
  await room (twins[0], { price_minor: 100 });
  const { status, stderr } = spawnSync (maitre, ["avail", "check", `${name}/Double:2057-02-01`], { encoding: "utf8" });
  assert.equal (status, 2);
  for (const text of ["may mean several providers", ...twins]) assert.ok (stderr.includes (text), stderr);
  assert.match (run ("avail", "check", `${twins[0]}/Double:2057-02-01`), /2 of 2/);
});

test ("parties that ask at once fill every table, and the last one is given other times", async () => {
  const provider = await make ("/v1/providers", { kind: "restaurant", name: "Busy", zone: "Europe/Berlin" });
  for (const people of [6, 2, 4, 8])
    await make ("/v1/offers", { provider, kind: "table", name: `For ${people}`, people, capacity: 1, price_minor: 0, currency: "EUR",
      bucket_kind: "slot", slot_minutes: 30, from: "2057-01-01T00:00Z", to: "2057-02-01T00:00Z" });
  const times = (/** @type {string[]} */ ...more) =>
    execFileSync (maitre, ["avail", "tables", provider, "2057-01-15", "--people", "3", ...more], { encoding: "utf8" });
  assert.match (times (), /15 Jan 2057 19:30 +For 4 /);
  assert.match (times ("--csv"), /Busy,For 4,2057-01-15 19:30,3,1,1,0\.00,EUR,book,/);
  const parties = await Promise.all ([1, 2, 3, 4].map (() =>
    promisify (execFile) (maitre, ["reserve", "table", provider, "--people", "3", "--at", "2057-01-15T19:30"]).catch (error => error)));
  assert.deepEqual (parties.map (party => party.stdout.match (/For \d/)?.[0]).sort (), ["For 4", "For 6", "For 8", undefined]);
  assert.match (parties.find (party => party.code).stderr, /no table is free then; there is one at .*17:30, .*18:00, .*21:00, .*21:30/);
  assert.doesNotMatch (times (), /19:30/);
});

test ("results are booked at their totals, and selling them out between pages skips nothing", async () => {
  const { token } = await person ();
  const found = await search (`${stay}&people=4&page_size=5`, page => Promise.all (page.map (async ({ option }) => {
    const { json } = await good ("POST", "/v1/reservations", { token, body: { mode: option.mode, items: [option.item] } });
    assert.equal (json.total_minor, option.total_minor);
  })));
  assert.deepEqual (found.map (idOf), sorted (1));
  assert.deepEqual (await search (stay), []);
});

test ("a search without a text sees every write that was acknowledged before it", async () => {
  const from = "2066-03-01", nights = { from, to: "2066-03-03", capacity: 1 };
  const totals = async () => (await search (`from=${from}&page_size=3`)).map (result => result.option.total_minor);
  const ids = await Promise.all (hotels.map ((hotel, i) => room (hotel, { ...nights, price_minor: 100 + i })));
  const prices = ids.map ((_, i) => 100 + i);
  const expect = async (/** @type {number[]} */ wanted) => {
    for (const found of await Promise.all ([totals (), totals (), totals ()]))
      assert.deepEqual (found, [...wanted].sort ((a, b) => a - b));
  };
  for (const [i, offer] of ids.entries ()) {
    const booking = await make ("/v1/reservations", { mode: "book", items: [{ offer, from }] });
    await expect (prices.filter ((_, other) => other !== i));
    await good ("POST", `/v1/reservations/${booking}/cancel`, { token: admin, body: {} });
    await expect (prices);
    await good ("PATCH", `/v1/offers/${offer}`, { token: admin, body: { price_minor: prices[i] = 50 - i } });
    await expect (prices);
  }
});

test ("a shard with more offers than one read examines is searched to its end", async () => {
  const provider = await make ("/v1/providers", { kind: "hotel", name: "Large" }), count = 1050;
  for (let first = 0; first < count; first += 50)
    await Promise.all (Array.from ({ length: 50 }, (_, i) =>
      room (provider, { price_minor: count - first - i, from: "2068-01-01", to: "2068-01-02" })));
  const totals = (await search ("from=2068-01-01&page_size=1000")).map (result => result.option.total_minor);
  assert.deepEqual (totals, Array.from ({ length: count }, (_, i) => i + 1));
});
