// What visitors share in a gateway: its thread, its reads, and the allowances of guests. Work is counted, not timed.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { connect as connectTls } from "node:tls";
import { admin, good, hotel, key, person } from "./door.mjs";

const port = Number (process.env.SECOND_PORT), url = `http://127.0.0.1:${port}`;
const SLICE = 1000000;
let log = "";

/** @param {() => unknown} condition */
async function until (condition) {
  for (let tries = 0; !await condition (); tries++) {
    assert.ok (tries < 1500, `never true: ${condition}`);
    await sleep (20);
  }
}

/** A test with a gateway of its own. @param {string} name @param {string[]} options @param {() => Promise<void>} body */
const withGateway = (name, options, body) => test (name, async () => {
  const gateway = spawn (`${process.env.BIN}/maitre-gateway`, ["--listen", `127.0.0.1:${port}`, ...options]);
  const exit = once (gateway, "exit");
  log = "";
  gateway.stderr.on ("data", data => { log += data; });
  try {
    await until (() => log.includes ("listens on") || gateway.exitCode !== null);
    await body ();
  } finally {
    gateway.kill ();
    assert.deepEqual (await exit, [0, null], log);
  }
});

/** @param {string} name */
async function metric (name) {
  const text = await (await fetch (`${url}/metrics`)).text ();
  return Number (text.split ("\n").find (line => line.startsWith (`maitre_gateway_${name} `))?.split (" ").at (-1));
}

/** @param {string} address @param {string} token @param {string} path @param {object} [body] */
async function send (address, token, path, body, headers = {}) {
  const answer = await fetch (url + path, { method: body ? "POST" : "GET", body: JSON.stringify (body), headers: {
    authorization: `Bearer ${token}`, "content-type": "application/json", "x-forwarded-for": address, ...headers } });
  return { code: answer.status, json: await answer.json () };
}

const guest = () => `guest.${randomBytes (32).toString ("base64url")}`;
/** @template T @param {number} length @param {(index: number) => T} make */
const times = (length, make) => Array.from ({ length }, (_, index) => make (index));

withGateway ("long responses and requests are whole, and are worked on in slices", [], async () => {
  const { provider } = await hotel ();
  const options = times (12, a => ({ name: `o${a}`, choices: times (24, b => ({ name: `c${a}-${b}` })) }));
  const dish = { provider, currency: "GBP", kind: "dish", price_minor: 700, bucket_kind: "pool", options };
  const list = `/v1/orders?provider=${provider}&expand=offer,provider`, costs = [];
  for (let orders = 1; orders <= 5; orders++) {
    const dishes = await Promise.all (times (64, i =>
      good ("POST", "/v1/offers", { token: admin, body: { ...dish, name: `Dish ${orders}-${i}` } })));
    const lines = dishes.map (({ json }) => ({ offer: json.id, quantity: 1 }));
    await good ("POST", "/v1/orders", { token: admin, body: { provider, lines } });
    const before = await metric ("work_units_total");
    const { json } = await send ("", admin, list);
    assert.equal (Object.keys (json.expanded.offers).length, 64 * orders);
    costs.push (await metric ("work_units_total") - before);
  }
  assert.ok (costs[4] < 7 * costs[0], `the work grows faster than the response: ${costs}`);
  const [first, ...others] = await Promise.all (times (4, () => send ("", admin, list)));
  for (const other of others)
    assert.deepEqual (other, first);
  assert.ok (await metric ('slow_requests_total{route="GET /v1/orders"}') > 0);
  assert.match (log, new RegExp (`slow request: GET /v1/orders .*provider ${provider}, caller [0-9a-f]{32}`));

  const large = () => send ("", admin, "/v1/orders", { lines: times (80000, () => ({})) });
  for (const request of [large, async () => (await fetch (`${url}/openapi.json`)).text ()]) {
    const before = await metric ("work_pauses_total");
    await request ();
    assert.ok (await metric ("work_pauses_total") > before, `${request}`);
  }
  assert.ok (await metric ("work_slice_units_max") < 2 * SLICE);
});

test ("a calendar that is written in parts is one file", async () => {
  const { provider } = await hotel (), secret = key ();
  const day = (/** @type {number} */ ahead) => new Date (Date.now () + ahead * 86400000).toISOString ().slice (0, 10);
  const { json: offer } = await good ("POST", "/v1/offers", { token: admin, body: { provider, currency: "GBP",
    kind: "room", name: "Single", price_minor: 1, bucket_kind: "night", from: day (0), to: day (800), capacity: 1 } });
  await Promise.all (times (70, i => good ("POST", "/v1/reservations",
    { token: admin, body: { mode: "book", items: [{ offer: offer.id, from: day (2 + 2 * i) }] } })));
  const { json } = await good ("POST", "/v1/calendars",
    { token: admin, body: { provider, offer: offer.id, name: "Portal", key: secret } });
  const path = `/v1/calendars/${json.id}/export/${secret}`, { events } = (await good ("GET", path)).json;
  assert.ok (events.length >= 70);
  assert.deepEqual ((await good ("GET", `${path}.ics`)).text.match (/^(BEGIN|END):\w+/gm),
    ["BEGIN:VCALENDAR", ...events.flatMap (() => ["BEGIN:VEVENT", "END:VEVENT"]), "END:VCALENDAR"]);
});

// The cluster is a port that accepts connections and never answers.
const silent = createServer (socket => socket.on ("error", () => {}).unref ()).listen (port - 2, "127.0.0.1").unref ();
await once (silent, "listening");
const unanswered = ["--trust-proxy", "--timeout", "3600000", "--endpoints", `tcp://127.0.0.1:${port - 2}`];

withGateway ("an address has only so many reads in flight, and they end when it hangs up", unanswered, async () => {
  const read = (/** @type {string} */ address) => {
    const socket = connect (port, "127.0.0.1");
    socket.write (`GET /v1/offers HTTP/1.1\r\nHost: localhost\r\nX-Forwarded-For: ${address}\r\n\r\n`);
    return socket;
  };
  const sockets = times (150, () => read ("192.0.2.1"));
  await until (async () => await metric ("requests_under_way") === 151);
  assert.equal (await metric ("calls_total"), 128);
  sockets.push (read ("192.0.2.2"));
  await until (async () => await metric ("calls_total") === 129);
  sockets.slice (0, 30).forEach (socket => socket.destroy ());
  await until (async () => await metric ("calls_total") > 129);
  sockets.forEach (socket => socket.destroy ());
  await until (async () => await metric ("requests_under_way") === 1);
  assert.equal (await metric ("requests_dropped_total"), 151);
});

const shared = ["--trust-proxy", "--guest-share", "25"];

withGateway ("one network gets only its share of an offer's allowance for guests", shared, async () => {
  const { room } = await hotel (), home = "2001:db8::1";
  await good ("PATCH", `/v1/offers/${room}`, { token: admin, body: { policy: { guests: true, guest_daily_units: 12 } } });
  const hold = (/** @type {string} */ address, /** @type {string} */ token, /** @type {number} */ day, headers = {}) =>
    send (address, token, "/v1/reservations", { mode: "hold", items: [{ offer: room, from: `2047-03-${day}` }] }, headers);
  const tooMany = { mode: "hold", items: [{ offer: room, from: "2047-03-01", quantity: 3 }] };
  assert.equal ((await send (home, guest (), "/v1/reservations", tooMany)).code, 409); // which claims nothing
  const token = guest (), headers = { "idempotency-key": key () }, first = await hold (home, token, 10, headers);
  const rush = await Promise.all (times (12, i => hold (`2001:db8::${i + 2}`, guest (), 11 + i)));
  assert.deepEqual (rush.map (({ json }) => json.reason ?? json.state).sort (),
    [...times (10, () => "GUEST_LIMIT"), "held", "held"]);
  assert.deepEqual (await hold (home, token, 10, headers), first);
  assert.equal ((await hold ("2001:db8:0:1::1", guest (), 25)).code, 201);
  assert.equal ((await hold (home, (await person ()).token, 26)).code, 201);
  await good ("POST", `/v1/reservations/${first.json.id}/release`, { token }); // at another gateway
  assert.equal ((await hold (home, guest (), 27)).code, 201);
  assert.equal ((await hold (home, guest (), 28)).json.reason, "GUEST_LIMIT");

  const short = await hold ("192.0.2.1", token, 29), other = await hold ("192.0.2.1", token, 30);
  const extend = (/** @type {string} */ id) => send ("192.0.2.1", token, `/v1/reservations/${id}/move`,
    { items: [{ offer: room, from: "2047-04-01", to: "2047-04-04" }] });
  assert.equal ((await extend (short.json.id)).code, 200);
  assert.equal ((await extend (other.json.id)).json.reason, "GUEST_LIMIT");
});

withGateway ("one address gets only its share of the orders that may wait", shared, async () => {
  const { provider, soup } = await hotel ();
  await good ("PATCH", `/v1/providers/${provider}`, { token: admin, body: { menu: { guest_orders: 4 } } });
  const order = (/** @type {string} */ address) => send (address, guest (), "/v1/orders",
    { provider, lines: [{ offer: soup, quantity: 1 }], contact: { name: "Ann", email: "ann@example.com" } });
  const first = await order ("192.0.2.1");
  assert.equal ((await order ("192.0.2.1")).json.reason, "GUEST_LIMIT");
  assert.equal ((await order ("192.0.2.2")).code, 201);
  await good ("POST", `/v1/orders/${first.json.id}/accept`, { token: admin });
  assert.equal ((await order ("192.0.2.1")).code, 201);
});

withGateway ("writes count for the forwarded address", ["--proxy-hops", "2", "--address-writes", "2"], async () => {
  const { provider, soup } = await hotel (), ann = await person ();
  const order = async (/** @type {string} */ address, /** @type {string} */ token) =>
    (await send (`${key ()}, ${address}, 198.51.100.1`, token, "/v1/orders",
      { provider, lines: [{ offer: soup, quantity: 1 }] })).code;
  for (const [bare, withPort] of [["192.0.2.1", "192.0.2.1:4711"], ["2001:db8::1", "[2001:db8::1]:4711"]]) {
    assert.equal (await order (bare, ann.token), 201);
    assert.equal (await order (withPort, ann.token), 201);
    assert.equal (await order (bare, guest ()), 429);
    assert.equal (await order (bare, admin), 201);
    assert.equal ((await send (`${bare}, 198.51.100.1`, ann.token, "/v1/orders")).code, 200);
  }
  await order ("unknown", admin);
  await until (() => log.includes ("check --proxy-hops"));
});

const [cert, secret] = ["cert", "key"].map (name => `${process.env.BATS_TEST_TMPDIR}/${name}.pem`);
execFileSync ("openssl", ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost",
  "-keyout", secret, "-out", cert], { stdio: "ignore" });

withGateway ("TLS is modern, and a waiting handshake costs nothing", ["--tls-cert", cert, "--tls-key", secret], async () => {
  const iterations = async (options = {}) => {
    const socket = connectTls (port, "127.0.0.1", { ca: readFileSync (cert), servername: "localhost", ...options });
    let text = "";
    await once (socket, "secureConnect");
    socket.write ("GET /metrics HTTP/1.0\r\n\r\n");
    for await (const data of socket)
      text += data;
    return Number (/^maitre_gateway_loop_iterations_total (\d+)/m.exec (text)?.[1]);
  };
  await assert.rejects (iterations ({ minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "DEFAULT@SECLEVEL=0" }));
  await assert.rejects (iterations ({ maxVersion: "TLSv1.2", ciphers: "AES128-GCM-SHA256" }));
  // The start of a record. The connection is still open when the gateway stops.
  connect (port, "127.0.0.1").on ("error", () => {}).resume ().write (Buffer.from ([22, 3, 1]));
  const before = await iterations ({ maxVersion: "TLSv1.2" });
  await sleep (300);
  assert.ok (await iterations () - before < 200);
});
