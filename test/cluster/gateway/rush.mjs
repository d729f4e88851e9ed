// Many bookings of one provider at once, and the read that is sent together with a new booking.
// @ts-check
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { admin, call, good, hotel, key, person } from "./door.mjs";

const url = `http://127.0.0.1:${process.env.SECOND_PORT}`;
/** @type {import("node:child_process").ChildProcess} */
let gateway;

// With this timeout, a request that the queue forgets is never answered.
before (async () => {
  gateway = spawn (`${process.env.BIN}/maitre-gateway`, ["--listen", new URL (url).host, "--timeout", "3600000"],
    { stdio: "inherit" });
  while (!await fetch (`${url}/readyz`).then (answer => answer.ok, () => false)) {
    assert.equal (gateway.exitCode, null);
    await sleep (50);
  }
});
after (() => new Promise (resolve => gateway.once ("exit", resolve).kill ()));

/** @param {string} token @param {string} offer @param {string} from @param {object} [more] */
async function book (token, offer, from, more = {}) {
  const answer = await fetch (`${url}/v1/reservations`, { method: "POST",
    body: JSON.stringify ({ mode: "book", note: "late", items: [{ offer, from }], ...more }),
    headers: { authorization: `Bearer ${token}`, "content-type": "application/json", "idempotency-key": key () } });
  return { code: answer.status, json: await answer.json () };
}

const count_calls = async () =>
  Number (/^maitre_gateway_calls_total (\d+)/m.exec (await (await fetch (`${url}/metrics`)).text ())?.[1]);

test ("everybody in a rush is answered, and refusals free their place in the queue", { timeout: 300000 }, async () => {
  const { room } = await hotel ();
  const rush = (/** @type {object} */ more) =>
    Promise.all (Array.from ({ length: 200 }, () => book (admin, room, "2047-03-01", more)));
  for (const { code } of await rush ({ note: "x".repeat (5000) })) // refused before any call to the cluster
    assert.equal (code, 400);
  const answers = await rush ({});
  assert.deepEqual (answers.filter (({ code }) => code === 201).map (({ json }) => json.note), ["late", "late"]);
  assert.equal (answers.filter (({ json }) => json.reason === "SOLD_OUT").length, 198);
  assert.equal ((await book (admin, room, "2047-03-02")).code, 201);
});

test ("a user's new booking is whole without a read after the write's reply", async () => {
  const { room } = await hotel (), ann = await person (), bookings = 10;
  await book (ann.token, room, "2047-04-01"); // the gateway looks the offer up
  const calls_before = await count_calls ();
  for (let day = 10; day < 10 + bookings; day++) {
    const { json } = await book (ann.token, room, `2047-04-${day}`);
    const { json: read } = await good ("GET", `/v1/reservations/${json.id}`, { token: ann.token });
    assert.deepEqual (json, { ...read, cursor: json.cursor });
  }
  // The key, the write and the read. The order of the last two is not guaranteed, so some may need a fourth call.
  assert.ok (await count_calls () - calls_before < 4 * bookings);
});

test ("a guest's key is refused at any other provider, and a replayed refusal says so", async () => {
  const token = `guest.${randomBytes (32).toString ("base64url")}`, headers = { "idempotency-key": key () };
  const open_room = async () => {
    const { room } = await hotel ();
    await good ("PATCH", `/v1/offers/${room}`, { token: admin, body: { policy: { guests: true } } });
    return room;
  };
  const ask = (/** @type {string} */ offer) => call ("POST", "/v1/reservations",
    { token, headers, body: { mode: "book", items: [{ offer, from: "2047-05-01" }] } });
  const room = await open_room ();
  for (let i = 0; i < 2; i++)
    assert.equal ((await book (admin, room, "2047-05-01")).code, 201);
  for (const replayed of [null, "true"]) {
    const refusal = await ask (room);
    assert.deepEqual ([refusal.json.reason, refusal.headers.get ("idempotency-replayed")], ["SOLD_OUT", replayed]);
  }
  for (let i = 0; i < 4; i++) // most of them are in other shards
    assert.equal ((await ask (await open_room ())).json.reason, "KEY_REUSED");
});

test ("a query parameter that is no text is refused, not dropped", async () => {
  for (const query of ["text=caf%E9", "text=a%00b", "provider=%ff", "%ff=1"]) {
    const { code, json } = await call ("GET", `/v1/search?from=2047-03-01&${query}`);
    assert.equal (code, 400, query);
    assert.match (json.detail, /UTF-8/);
  }
  await good ("GET", "/v1/search?from=2047-03-01&text=caf%C3%A9");
});

test ("an unknown field is refused with 400, even if its name is cut within a character", async () => {
  for (const character of ["é", "€", "😀"]) {
    const name = `a${character.repeat (40)}`;
    for (const { code, json } of [await call ("GET", `/v1/search?${encodeURIComponent (name)}=1`),
      await call ("POST", "/v1/reservations", { token: admin, body: { [name]: 1 } })]) {
      assert.deepEqual ([code, json.reason], [400, "BAD_REQUEST"]);
      assert.ok (json.field.startsWith (`a${character.repeat (14)}`), json.field);
    }
  }
});
