// What the gateway does as a server: keys and repeats, the site's cookie, other sites, sizes, slow clients, files.
// @ts-check
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { request } from "node:http";
import { connect } from "node:net";
import { after, before, test } from "node:test";
import { admin, call, good, hotel, key, password, person, url } from "./door.mjs";
import { png } from "./pictures.mjs";

/** @type {Awaited<ReturnType<typeof hotel>>} */
let at;
/** @type {Awaited<ReturnType<typeof person>>} */
let ann;
/** @type {import("node:child_process").ChildProcess} */
let second;
const port = Number (process.env.SECOND_PORT), other = `http://127.0.0.1:${port}`;
const folder = `${process.env.SITE_DIR}`;

/** Starts one more, and waits until it serves. @param {number} to @param {string[]} options */
async function gateway (to, ...options) {
  const started = spawn (`${process.env.BIN}/maitre-gateway`, ["--listen", `127.0.0.1:${to}`, ...options], { stdio: "inherit" });
  for (let tries = 0; tries < 600; tries++) {
    if (await fetch (`http://127.0.0.1:${to}/readyz`).then ((answer) => answer.ok, () => false))
      return started;
    await new Promise ((go) => setTimeout (go, 50));
  }
  throw new Error ("a gateway did not become ready");
}

before (async () => {
  at = await hotel ();
  ann = await person ();
  mkdirSync (`${folder}/.git`, { recursive: true });
  writeFileSync (`${folder}/index.html`, `<!doctype html>${"<p>Welcome</p>".repeat (200)}`);
  writeFileSync (`${folder}/app.js`, "export const app = 1;");
  writeFileSync (`${folder}/.git/config`, "not for visitors");
  writeFileSync (`${folder}.txt`, "beside the folder");
  second = await gateway (port, "--site", folder, "--cors", "https://club.example", "--body-max", "2000");
});
after (() => second.kill ());

/** Bytes as they are, and what comes back until the gateway closes. @param {number} to @param {string[]} parts @param {number} [pause_ms] */
const raw = (to, parts, pause_ms = 0) => new Promise ((answer) => {
  let got = "";
  const socket = connect (to, "127.0.0.1", async () => {
    for (const part of parts) {
      if (socket.destroyed)
        break;
      socket.write (part);
      await new Promise ((go) => setTimeout (go, pause_ms));
    }
  });
  socket.on ("data", (data) => { got += data; });
  socket.on ("error", () => {});
  socket.on ("close", () => answer (got));
});

const night = (/** @type {string} */ from) => ({ mode: "book", items: [{ offer: at.room, from }] });

test ("one key is one booking over any gateway, and the first answer", async () => {
  for (const text of [key (), `"${key ()}"`, "trip to the sea", "7"]) {
    const headers = { "idempotency-key": text };
    const more = { token: ann.token, body: night ("2047-03-01"), headers };
    const first = await call ("POST", "/v1/reservations", more);
    const answers = await Promise.all ([url, other, other, url].map (async (door) => {
      const answer = await fetch (`${door}/v1/reservations`, { method: "POST", body: JSON.stringify (more.body),
        headers: { ...headers, authorization: `Bearer ${ann.token}`, "content-type": "application/json" } });
      return answer.json ();
    }));
    // Two rooms: from the third key on the first answer is a refusal, and stays one.
    for (const answer of answers)
      assert.deepEqual ({ ...answer, request_id: 0 }, { ...first.json, request_id: 0 });
  }
  const { json } = await good ("GET", `/v1/offers/${at.room}/availability?from=2047-03-01`);
  assert.equal (json.rows[0].confirmed, 2);
});

test ("a gateway is killed in the middle: the repeat over another one finds what it did", async () => {
  const bob = await person ();
  let cut = 0;
  for (let i = 0; i < 10; i++) {
    const door = await gateway (port - 1);
    const headers = { "idempotency-key": i % 2 ? key () : `try ${i}`, authorization: `Bearer ${bob.token}`, "content-type": "application/json" };
    const body = night (`2047-07-${10 + i}`);
    const text = JSON.stringify (body), lines = Object.entries ({ host: "localhost", connection: "close",
      "content-length": text.length, ...headers }).map (([name, value]) => `${name}: ${value}\r\n`);
    const first = await new Promise ((answer) => {
      let got = "";
      const socket = connect (port - 1, "127.0.0.1", () => {
        socket.write (`POST /v1/reservations HTTP/1.1\r\n${lines.join ("")}\r\n${text}`);
        for (const end = performance.now () + i / 4; performance.now () < end;); // a timer would come after the answer
        door.kill ("SIGKILL");
      });
      socket.on ("data", (data) => { got += data; });
      socket.on ("error", () => {});
      socket.on ("close", () => answer (got));
    });
    const again = await good ("POST", "/v1/reservations", { body, headers });
    if (first)
      assert.deepEqual (JSON.parse (first.split ("\r\n\r\n")[1]), again.json);
    else
      cut++;
  }
  const { json } = await good ("GET", "/v1/reservations", { token: bob.token });
  assert.equal (json.reservations.length, 10);
  assert.ok (cut > 0, "no answer was lost: nothing was tried");
});

test ("who comes while the first is still running hears so, and then its answer", async () => {
  let waited = 0;
  for (let i = 0; i < 50 && !waited; i++) {
    const headers = { "idempotency-key": key () }, body = { login: `twice${process.pid}x${i}`, password };
    const register = () => call ("POST", "/v1/register", { body, headers });
    const answers = await Promise.all ([register (), register (), register ()]);
    for (const { code, json, headers: more } of answers) {
      waited += Number (json.reason === "STILL_RUNNING");
      assert.ok (code === 200 || (code === 409 && json.reason === "STILL_RUNNING" && more.get ("retry-after") === "1"), JSON.stringify (json));
    }
    assert.deepEqual ((await register ()).json, answers.find (({ code }) => code === 200)?.json);
  }
  assert.ok (waited > 0, "no two were under way at once: nothing was tried");
});

test ("a key that was used with another body is refused, and is another person's own", async () => {
  const headers = { "idempotency-key": key () };
  const first = await good ("POST", "/v1/reservations", { token: ann.token, body: night ("2047-03-02"), headers });
  assert.equal ((await call ("POST", "/v1/reservations", { token: ann.token, body: night ("2047-03-03"), headers })).code, 422);
  const elsewhere = await hotel (); // in another shard, most likely
  const moved = { mode: "book", items: [{ offer: elsewhere.room, from: "2047-03-02" }] };
  assert.equal ((await call ("POST", "/v1/reservations", { token: ann.token, body: moved, headers })).json.reason, "KEY_REUSED");
  const bob = await person ();
  const his = await good ("POST", "/v1/reservations", { token: bob.token, body: night ("2047-03-02"), headers });
  assert.notEqual (his.json.id, first.json.id);
  assert.equal ((await call ("POST", "/v1/orders", { token: ann.token, body: {}, headers: { "idempotency-key": "" } })).code, 400);
});

test ("versions: ETag, If-None-Match, If-Match", async () => {
  const path = `/v1/offers/${at.soup}`, { headers } = await good ("GET", path), tag = headers.get ("etag") ?? "";
  assert.match (tag, /^"\d+"$/);
  assert.equal ((await call ("GET", path, { headers: { "if-none-match": tag } })).code, 304);
  const pause = { token: admin, body: { state: "paused" }, headers: { "if-match": tag } };
  await good ("PUT", `${path}/state`, pause);
  assert.equal ((await call ("PUT", `${path}/state`, pause)).code, 412);
  assert.equal ((await call ("GET", path, { headers: { "if-none-match": tag } })).code, 200);
  await good ("PUT", `${path}/state`, { token: admin, body: { state: "open" } });
  assert.equal ((await call ("POST", "/v1/orders", { token: ann.token, body: {}, headers: { "if-match": tag } })).code, 412);
  // Nobody cancels what has changed since he read it.
  const booked = await good ("POST", "/v1/reservations", { token: ann.token, body: night ("2047-03-05") }), trip = "/v1/reservations/" + booked.json.id;
  const read = (await good ("GET", trip, { token: ann.token })).headers.get ("etag") ?? "";
  await good ("POST", trip + "/move", { token: ann.token, body: { items: night ("2047-03-06").items } });
  const cancel = { token: ann.token, headers: { "if-match": read } };
  assert.equal ((await call ("POST", trip + "/cancel", cancel)).json.reason, "STALE_VERSION");
  cancel.headers["if-match"] = (await good ("GET", trip, { token: ann.token })).headers.get ("etag") ?? "";
  await good ("POST", trip + "/cancel", cancel);
});

test ("a tag still works after a compressing proxy has changed it", async () => {
  const path = `/v1/offers/${at.soup}`;
  for (const form of ['"N-gzip"', '"N-zstd"', 'W/"N"', 'W/"N-br"']) {
    const { version } = (await good ("GET", path)).json, tag = form.replace ("N", version);
    const read = async (/** @type {string} */ known) => (await call ("GET", path, { headers: { "if-none-match": known } })).code;
    const write = async (/** @type {string} */ match) =>
      (await call ("PATCH", path, { token: admin, body: { price_minor: 701 + version }, headers: { "if-match": match } })).json.reason;
    assert.deepEqual ([await read (`"0", ${tag}`), await read (form.replace ("N", `${version}0`))], [304, 200]);
    assert.deepEqual ([await write (`${tag}, ${tag}`), await write (tag), await write (tag)], ["BAD_IF_MATCH", undefined, "STALE_VERSION"]);
  }
  const tag = (await fetch (`${other}/`)).headers.get ("etag") ?? "";
  assert.equal ((await fetch (`${other}/`, { headers: { "if-none-match": tag.replace (/"$/, '-gzip"') } })).status, 304);
});

test ("pages by Link, and lists for spreadsheets without formulas", async () => {
  const bob = await person (), note = "=HYPERLINK(\"x\")";
  for (const from of ["2047-04-01", "2047-04-02", "2047-04-03"])
    await good ("POST", "/v1/reservations", { token: bob.token, body: { ...night (from), note } });
  const seen = [];
  for (let path = "/v1/reservations?page_size=2"; path;) {
    const { json, headers } = await good ("GET", path, { token: bob.token });
    seen.push (...json.reservations.map ((/** @type {any} */ one) => one.items[0].from));
    path = /^<([^>]+)>; rel="next"$/.exec (headers.get ("link") ?? "")?.[1] ?? "";
  }
  assert.deepEqual (seen.sort (), ["2047-04-01", "2047-04-02", "2047-04-03"]);
  const { text, headers } = await good ("GET", "/v1/reservations.csv", { token: bob.token });
  assert.match (headers.get ("content-type") ?? "", /^text\/csv/);
  assert.equal (text.split ("\r\n").length, 5);
  assert.ok (text.includes ("\"'=HYPERLINK(\"\"x\"\")\""), text);
});

test ("lists begin with what was made last, whatever kind of key it came with", async () => {
  const bob = await person (), made = [];
  for (const text of [key (), "first", key (), "second", "third", key ()]) {
    const { json } = await good ("POST", "/v1/orders", { token: bob.token, headers: { "idempotency-key": text },
      body: { provider: at.provider, lines: [{ offer: at.soup, quantity: 1 }] } });
    made.unshift (json.id);
    await new Promise ((go) => setTimeout (go, 10)); // log time counts milliseconds
  }
  const { json } = await good ("GET", "/v1/orders", { token: bob.token });
  assert.deepEqual (json.orders.map ((/** @type {any} */ one) => one.id), made);
});

test ("the site's login is a cookie that no script reads and no other site uses", async () => {
  const json = { "content-type": "application/json" }, body = JSON.stringify ({ login: ann.login, password });
  const login = await fetch (`${url}/v1/session`, { method: "POST", body, headers: json });
  const set = login.headers.get ("set-cookie") ?? "", cookie = set.split (";")[0];
  assert.match (set, /; HttpOnly; SameSite=Strict$/);
  assert.equal ((await login.json ()).login, ann.login);
  const as = async (/** @type {string} */ verb, /** @type {string} */ path, headers = {}, /** @type {unknown} */ what = undefined) =>
    call (verb, path, { headers: { cookie, ...headers }, body: what });
  assert.equal ((await as ("GET", "/v1/me")).json.kind, "user");
  assert.equal ((await as ("GET", "/v1/session")).json.login, ann.login);
  assert.equal ((await as ("GET", "/v1/session")).json.cards, false);
  assert.equal ((await as ("POST", "/v1/reservations", { origin: url }, night ("2047-05-01"))).code, 201);
  for (const headers of [{ origin: "https://evil.example" }, { origin: "null" }, { "sec-fetch-site": "cross-site" }, { "sec-fetch-site": "same-site" }])
    assert.equal ((await as ("POST", "/v1/reservations", headers, night ("2047-05-02"))).json.reason, "OTHER_SITE");
  const out = await as ("DELETE", "/v1/session");
  assert.match (out.headers.get ("set-cookie") ?? "", /^maitre_session=; .*Max-Age=0/);
  assert.equal ((await call ("GET", "/v1/session")).json.login, null);
});

test ("a cookie whose access token has ended is refreshed, also by several requests at once", async () => {
  const body = { login: ann.login, password }, { headers } = await good ("POST", "/v1/session", { body });
  const parts = (headers.get ("set-cookie") ?? "").split (";")[0].split ("~");
  parts[3] = String (Date.now () - 1000);
  const cookie = parts.join ("~");
  const answers = await Promise.all ([url, other, url, other].map ((door) => fetch (`${door}/v1/me`, { headers: { cookie } })));
  const cookies = new Set (answers.map ((answer) => answer.headers.get ("set-cookie")));
  for (const answer of answers)
    assert.equal ((await answer.json ()).kind, "user");
  assert.equal (cookies.size, 1, "all of them got the same new one");
  const next = ([...cookies][0] ?? "").split (";")[0];
  assert.notEqual (next, cookie);
  assert.equal ((await call ("GET", "/v1/me", { headers: { cookie: next } })).json.kind, "user");
  assert.equal ((await call ("GET", "/v1/me", { headers: { cookie: "maitre_session=rubbish" } })).json.kind, "anonymous");
});

test ("scripts of a named site may call, others may not", async () => {
  const ask = (/** @type {string} */ origin) => fetch (`${other}/v1/reservations`, { method: "OPTIONS", headers: { origin } });
  const named = await ask ("https://club.example"), stranger = await ask ("https://evil.example");
  assert.equal (named.status, 204);
  assert.equal (named.headers.get ("access-control-allow-origin"), "https://club.example");
  assert.match (named.headers.get ("allow") ?? "", /POST/);
  assert.match (named.headers.get ("access-control-allow-headers") ?? "", /Last-Event-ID/);
  assert.equal (stranger.headers.get ("access-control-allow-origin"), null);
  assert.equal (named.headers.get ("access-control-allow-credentials"), null);
});

test ("HEAD, a verb that a path does not take, gzip, JSON alone", async () => {
  const head = await call ("HEAD", `/v1/offers/${at.room}`);
  assert.equal (head.code, 200);
  assert.equal (head.text, "");
  const wrong = await call ("DELETE", `/v1/offers/${at.room}`);
  assert.equal (wrong.code, 405);
  assert.equal (wrong.headers.get ("allow"), "GET, HEAD, PUT, PATCH");
  assert.equal ((await call ("GET", "/openapi.json", { headers: { "accept-encoding": "gzip" } })).headers.get ("content-encoding"), "gzip");
  assert.equal ((await call ("POST", "/v1/login", { body: "a=b", headers: { "content-type": "text/plain" } })).code, 415);
  assert.equal ((await call ("POST", "/v1/login", { body: "{\"login\":" })).json.reason, "BAD_JSON");
  assert.equal ((await call ("POST", "/v1/login", { body: "{\"login\":\"a\",\"login\":\"b\"}" })).json.reason, "BAD_JSON");
});

test ("a name that is not the gateway's, a large body, endless headers", async () => {
  const lines = (/** @type {string} */ more) => `GET /v1/offers HTTP/1.1\r\n${more}Connection: close\r\n\r\n`;
  assert.match (await raw (port, [lines ("Host: evil.example\r\n")]), /^HTTP\/1.1 421 /);
  assert.match (await raw (port, [lines ("Host: localhost:80\r\n")]), /^HTTP\/1.1 200 /);
  assert.match (await raw (port, [lines (`Host: localhost\r\nX: ${"x".repeat (40000)}\r\n`)]), /^HTTP\/1.1 4\d\d /);
  const body = JSON.stringify ({ login: "x".repeat (3000) });
  assert.match (await raw (port, [`POST /v1/login HTTP/1.1\r\nHost: localhost\r\nContent-Length: ${body.length}\r\n\r\n`, body]), /^HTTP\/1.1 413 /);
});

test ("a client that takes for ever is cut off, while others are served", async () => {
  const began = Date.now ();
  const slow = raw (port, ["GET /v1/offers HTTP/1.1\r\n", ..."X-Slow: 1\r\n".repeat (40)], 500);
  assert.equal ((await call ("GET", "/v1/me")).code, 200);
  assert.equal (await slow, "");
  assert.ok (Date.now () - began >= 15000);
  const metrics = await (await fetch (`${other}/metrics`)).text ();
  assert.match (metrics, /maitre_gateway_refused_total\{why="slow"\} 1\n/);
});

test ("metrics are for this machine alone, or for a listener of their own", async () => {
  const get = (/** @type {string} */ headers, to = port) => raw (to, [`GET /metrics HTTP/1.1\r\n${headers}Connection: close\r\n\r\n`]);
  assert.match (await get ("Host: localhost\r\n"), /^HTTP\/1.1 200 [^]*maitre_gateway_requests_total/);
  for (const header of ["X-Forwarded-For: 127.0.0.1", "Forwarded: for=192.0.2.7", "X-Real-IP: 192.0.2.7", "Via: 1.1 proxy"])
    assert.match (await get (`Host: localhost\r\n${header}\r\n`), /^HTTP\/1.1 404 [^]*--metrics/, header);
  const named = await gateway (port - 3, "--host", "book.example");
  const apart = await gateway (port - 4, "--metrics", `127.0.0.1:${port - 5}`);
  try {
    assert.match (await get ("Host: book.example\r\n", port - 3), /^HTTP\/1.1 404 /);
    assert.match (await get ("Host: localhost\r\n", port - 4), /^HTTP\/1.1 404 /);
    assert.match (await get ("Host: localhost\r\n", port - 5), /^HTTP\/1.1 200 [^]*maitre_gateway_requests_total/);
    assert.match (await raw (port - 5, ["GET /v1/offers HTTP/1.0\r\n\r\n"]), /^HTTP\/1.[01] 404 /);
  } finally {
    named.kill ();
    apart.kill ();
  }
});

test ("who guesses passwords waits alone, where the gateway may say whom it calls for", async () => {
  const ordinary = `${folder}.key`, forged = `${folder}.forged`, own = `${process.env.CLUSTER}/gateway.token`;
  writeFileSync (ordinary, admin);
  writeFileSync (forged, readFileSync (own, "utf8").trim ().slice (0, -3) + "AAA"); // what it says counts for nothing, but people still log in
  for (const [options, other] of /** @type {[string[], number][]} */ ([[["--key-file", own], 200], [["--key-file", ordinary], 429], [["--key-file", forged], 429], [[], 429]])) {
    const bob = await person (), to = port - 1, door = await gateway (to, "--trust-proxy", ...options);
    const guess = (/** @type {string} */ address, /** @type {string} */ word) => fetch (`http://127.0.0.1:${to}/v1/login`, { method: "POST",
      headers: { "content-type": "application/json", "x-forwarded-for": address }, body: JSON.stringify ({ login: bob.login, password: word }) });
    try {
      assert.equal ((await guess ("192.0.2.9", password)).status, 200);
      let code = 0;
      for (let i = 0; i < 40 && code !== 429; i++)
        code = (await guess ("192.0.2.7", "guessed")).status;
      assert.equal (code, 429);
      assert.equal ((await guess ("192.0.2.8", password)).status, other, options.join (" "));
    } finally {
      door.kill ();
    }
  }
});

test ("too many requests of an address or a token get 429, and when to come back; others are served", async () => {
  const to = port - 1, strict = await gateway (to, "--address-rate", "2", "--token-rate", "1", "--trust-proxy");
  /** Asks until it is refused. @param {Record<string, string>[]} headers of one request after the other */
  const flood = async (...headers) => {
    for (let i = 0; ; i++) {
      const answer = await fetch (`http://127.0.0.1:${to}/v1/me`, { headers: headers[i % headers.length] });
      if (answer.status === 429)
        return { i, answer, json: await answer.json () };
      assert.equal (answer.status, 200);
    }
  };
  const from = (/** @type {string} */ address, token = "") => ({ "x-forwarded-for": address, ...token && { authorization: `Bearer ${token}` } });
  try {
    const first = await flood (from ("192.0.2.7"), from ("198.51.100.1, 192.0.2.7")); // who wrote the first one is not known
    assert.ok (first.i >= 20 && first.i < 40, `${first.i}`);
    assert.equal (first.json.reason, "ADDRESS_RATE");
    assert.equal (first.answer.headers.get ("ratelimit-policy"), "\"address\";q=20;w=10");
    assert.match (first.answer.headers.get ("ratelimit") ?? "", /^"address";r=0;t=\d+$/);
    assert.ok (Number (first.answer.headers.get ("retry-after")) >= 1);
    const second = await flood (from ("2001:db8::1", ann.token), from ("203.0.113.9", ann.token));
    assert.ok (second.i >= 10 && second.i < 20, `${second.i}`);
    assert.equal (second.json.reason, "TOKEN_RATE");
    assert.equal ((await flood (from ("2001:db8:1::1"), from ("2001:db8:1::2"))).json.reason, "ADDRESS_RATE"); // one household
    assert.match (await (await fetch (`http://127.0.0.1:${to}/metrics`)).text (), /refused_total\{why="rate"\} 3\n/);
  } finally {
    strict.kill ();
  }
});

test ("stalled uploads from one address do not keep out the uploads of another", async () => {
  const to = port - 2, door = await gateway (to, "--trust-proxy"), path = `/v1/offers/${at.room}/photos`;
  const body = Buffer.alloc (8 * 2 ** 20), crowd = { "x-forwarded-for": "192.0.2.7", authorization: "Bearer forged" };
  const send = async (/** @type {Record<string, string>} */ headers, /** @type {Buffer} */ file) =>
    (await fetch (`http://127.0.0.1:${to}${path}`, { method: "POST", headers, body: file })).status;
  /** Sends all but the last byte. Gives a function that sends the rest and returns the status. @param {object} headers */
  const stall = (headers) => new Promise ((stalled, failed) => {
    const upload = request ({ host: "127.0.0.1", port: to, path, method: "POST", headers: { ...headers, "content-length": body.length } });
    const status = new Promise ((answer) => upload.on ("response", (response) => answer (response.resume ().statusCode)));
    upload.on ("error", failed).write (body.subarray (1), () => stalled (() => (upload.end (body.subarray (0, 1)), status)));
  });
  try {
    const anonymous = await stall ({}), stalled = await Promise.all (Array.from ({ length: 16 }, () => stall (crowd)));
    for (const until = Date.now () + 50000; await send (crowd, body.subarray (0, 32)) !== 503;) // until the gateway has read it all
      assert.ok (Date.now () < until, "the gateway never became full");
    assert.equal (await send ({ "x-forwarded-for": "192.0.2.8", authorization: `Bearer ${admin}` }, png (100, 100)), 201);
    assert.equal (await send (crowd, body.subarray (0, 32)), 400, "the refused upload has freed its memory");
    assert.deepEqual ((await Promise.all (stalled.map ((finish) => finish ()))).sort (), [...Array (15).fill (400), 503]);
    assert.equal (await anonymous (), 401);
  } finally {
    door.kill ();
  }
});

test ("files: types, ETag, a strict policy, nothing from outside the folder", async () => {
  const page = await fetch (`${other}/`), script = await fetch (`${other}/app.js`);
  assert.match (page.headers.get ("content-type") ?? "", /^text\/html/);
  assert.match (script.headers.get ("content-type") ?? "", /^text\/javascript/);
  const policy = page.headers.get ("content-security-policy") ?? "";
  assert.match (policy, /default-src 'none'/);
  assert.doesNotMatch (policy, /unsafe|\*/);
  assert.equal ((await fetch (`${other}/`, { headers: { "if-none-match": page.headers.get ("etag") ?? "" } })).status, 304);
  const beside = `${folder}.txt`.slice (folder.lastIndexOf ("/") + 1);
  for (const path of ["/.git/config", `/../${beside}`, `/%2e%2e/${beside}`, `/${folder}.txt`, "/missing"])
    assert.match (await raw (port, [`GET ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`]), /^HTTP\/1.1 404 /, path);
});

test ("who waits for a change hears of it, and costs little", async () => {
  const path = `/v1/offers/${at.hall}/availability?from=2047-01-10T10:00Z`, calls = async () =>
    Number (/calls_total (\d+)/.exec ((await good ("GET", "/metrics")).text)?.[1]);
  const tag = (await good ("GET", path)).headers.get ("etag") ?? "";
  const wait = (/** @type {number} */ seconds) => call ("GET", path, { headers: { "if-none-match": tag, prefer: `wait=${seconds}` } });
  const began = Date.now (), before = await calls ();
  const idle = await Promise.all (Array.from ({ length: 50 }, () => wait (3)));
  assert.ok (idle.every ((answer) => answer.code === 304));
  assert.ok (Date.now () - began >= 2000);
  const made = await calls () - before;
  assert.ok (made < 50 + 50, `they did not read one by one: ${made}`);
  const waiting = Array.from ({ length: 20 }, () => wait (30));
  await good ("POST", "/v1/reservations", { token: ann.token, body: { mode: "book", items: [{ offer: at.hall, from: "2047-01-10T10:00Z" }] } });
  for (const answer of await Promise.all (waiting))
    assert.equal (answer.json.rows[0].confirmed, 1);
});

/** Server-Sent Events of one answer, until so many have come or it ends. @param {Response} answer @param {number} count */
async function listen (answer, count) {
  /** @type {{ id?: string, event?: string, data?: any }[]} */
  const events = [];
  let text = "";
  for await (const chunk of /** @type {any} */ (answer.body).pipeThrough (new TextDecoderStream ())) {
    text += chunk;
    for (let end; (end = text.indexOf ("\n\n")) >= 0; text = text.slice (end + 2)) {
      const event = Object.fromEntries (text.slice (0, end).split ("\n").map ((line) => [line.slice (0, line.indexOf (": ")), line.slice (line.indexOf (": ") + 2)]));
      if (event.data !== undefined)
        events.push ({ ...event, data: JSON.parse (event.data) });
    }
    if (events.length >= count)
      break;
  }
  return events;
}

test ("events come as they happen, and after a break from where it was, over any gateway", async () => {
  const { provider, room } = await hotel ();
  const path = `/v1/events?about=${provider}&kinds=reservation`, eve = await person ();
  const book = (/** @type {string} */ from) => good ("POST", "/v1/reservations", { token: eve.token, body: { mode: "book", items: [{ offer: room, from }] } });
  const open = (/** @type {string} */ door, /** @type {Record<string, string>} */ headers) =>
    fetch (door + path, { headers: { accept: "text/event-stream", authorization: `Bearer ${admin}`, ...headers } });
  const answer = await open (url, {});
  assert.equal (answer.headers.get ("content-type"), "text/event-stream");
  const first = await book ("2047-05-01");
  const [one] = await listen (answer, 1);
  assert.equal (one.event, "reservation");
  assert.equal (one.data.entity, first.json.id);
  assert.equal (one.data.reservation_state, "confirmed");
  const second = await book ("2047-05-02"), third = await book ("2047-05-03");
  const more = await listen (await open (other, { "last-event-id": one.id ?? "" }), 2);
  assert.deepEqual (more.map ((event) => event.data.entity), [second.json.id, third.json.id]);
  // The same in pages, and what is wrong is said before anything is streamed.
  const page = await good ("GET", `${path}&cursor=${one.id}&limit=1`, { token: admin });
  assert.deepEqual (page.json.events.map ((/** @type {any} */ event) => event.entity), [second.json.id]);
  const refused = await open (url, { "last-event-id": "AQID" });
  assert.equal (refused.status, 400);
  assert.equal ((await refused.json ()).reason, "BAD_CURSOR");
});
