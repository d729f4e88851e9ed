// Photos and short names over HTTP.
// @ts-check
import assert from "node:assert/strict";
import { request } from "node:http";
import { test } from "node:test";
import { admin, call, direct, good, hotel, key, url } from "./door.mjs";
import { located, png } from "./pictures.mjs";

/** @param {string} id @param {Buffer} body */
const upload = (id, body, headers = {}) => call ("POST", `/v1/offers/${id}/photos?caption=The+bay`, { token: admin, body, headers });
const photosOf = async (/** @type {string} */ id) => (await good ("GET", `/v1/offers/${id}`)).json.photos;

test ("a photo is served without its location, for good, until it is deleted", async () => {
  const { room } = await hotel (), file = png (800, 500); // larger than any JSON body may be
  const before = (await good ("GET", `/v1/offers/${room}`)).headers.get ("etag") ?? "";
  const { code, json, headers } = await upload (room, located (file), { "content-type": "text/html" });
  assert.equal (code, 201);
  assert.deepEqual (json, { id: json.id, format: "png", width: 800, height: 500, size: file.length, caption: "The bay" });
  const offer = await good ("GET", `/v1/offers/${room}`, { headers: { "if-none-match": before } });
  assert.deepEqual (offer.json.photos, [json]);
  assert.deepEqual ((await good ("PUT", `/v1/offers/${room}`, { token: admin, body: offer.json })).json.photos, [json]);

  const path = headers.get ("location") ?? "";
  for (const source of ["the cluster", "the gateway's cache"]) {
    const answer = await fetch (url + path, { headers: { authorization: "Bearer expired" } });
    assert.ok (file.equals (Buffer.from (await answer.arrayBuffer ())), `from ${source}`);
    assert.deepEqual (["content-type", "cache-control", "etag", "x-content-type-options"].map (name => answer.headers.get (name)),
      ["image/png", "public, max-age=31536000, immutable", `"${json.id}"`, "nosniff"]);
  }
  assert.equal ((await good ("HEAD", path)).headers.get ("content-length"), String (file.length));
  assert.equal ((await call ("GET", path, { headers: { "if-none-match": `"${json.id}"` } })).code, 304);

  assert.deepEqual ((await good ("DELETE", path, { token: admin })).json.photos, []);
  const gone = await call ("GET", path);
  assert.deepEqual ([gone.code, gone.json.reason, gone.headers.get ("cache-control")], [404, "NO_PHOTO", "no-cache"]);
});

test ("simultaneous requests for an uncached photo share one read from the cluster", async () => {
  const { room } = await hotel (), file = png (2000, 1000), visitors = 20;
  const path = (await upload (room, file)).headers.get ("location");
  const calls = async () => Number (/calls_total (\d+)/.exec ((await good ("GET", "/metrics")).text)?.[1]);
  const before = await calls ();
  await Promise.all (Array.from ({ length: visitors }, async () =>
    assert.ok (file.equals (Buffer.from (await (await fetch (url + path)).arrayBuffer ())))));
  assert.equal (await calls () - before, visitors + Math.ceil (file.length / 65536));
});

test ("what is no picture, is cut off or is too large changes nothing", async () => {
  const { room } = await hotel ();
  for (const body of [Buffer.from ("<svg xmlns='http://www.w3.org/2000/svg'/>"), Buffer.alloc (0), png (400, 400).subarray (0, 100000)])
    assert.equal ((await upload (room, body, { "content-type": "image/png" })).json.reason, "BAD_PICTURE");
  assert.equal ((await upload (room, png (12001, 1))).json.reason, "PHOTO_TOO_LARGE");
  const tooLarge = await new Promise (resolve => request (`${direct}/v1/offers/${room}/photos`,
    { method: "POST", headers: { "content-length": 8 * 2 ** 20 + 1 } }, resolve).on ("error", resolve).flushHeaders ());
  assert.equal (tooLarge.resume ().statusCode, 413); // before the body is sent, for which a proxy would wait
  assert.equal ((await good ("GET", `/v1/offers/${room}`)).json.version, 1);
});

test ("one Idempotency-Key is one photo, and one file", async () => {
  const { room } = await hotel (), file = png (400, 400), headers = { "idempotency-key": key () };
  const first = await upload (room, file, headers);
  assert.deepEqual ((await upload (room, file, headers)).json, first.json);
  assert.equal ((await upload (room, png (400, 400), headers)).code, 422);
  assert.deepEqual (await photosOf (room), [first.json]);
});

test ("of providers in several shards that race for a short name, one gets it", async () => {
  const made = await Promise.all (Array.from ({ length: 8 }, () =>
    good ("POST", "/v1/providers", { token: admin, body: { kind: "hotel", name: "Rival", telephone: "+44 1632 960001" } })));
  const answers = await Promise.all (made.map (({ json }) =>
    call ("PUT", `/v1/providers/${json.id}/short-name`, { token: admin, body: { short_name: "The-Pier" } })));
  const winners = answers.filter (({ code }) => code === 200);
  assert.equal (winners.length, 1);
  assert.equal (answers.filter (({ json }) => json.reason === "SHORT_NAME_TAKEN").length, 7);
  const { json } = await good ("GET", "/v1/short-names/the-pier?expand=provider");
  assert.equal (json.provider, winners[0].json.id);
  assert.deepEqual ([json.expanded.providers[json.provider].short_name, json.expanded.providers[json.provider].telephone],
    ["the-pier", "+44 1632 960001"]);
  const bad = await call ("PATCH", `/v1/providers/${json.provider}`, { token: admin, body: { telephone: "<b>call us</b>" } });
  assert.equal (bad.json.reason, "BAD_TELEPHONE");
});
