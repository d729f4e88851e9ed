// The check against openapi.json finds each kind of difference.
import assert from "node:assert/strict";
import { test } from "node:test";
import { checkResponse, checkWebhook } from "./contract.mjs";
import { admin, good, hotel } from "./door.mjs";

const at = await hotel ();

test ("an undeclared field, value, header, type or status fails the check", async () => {
  const path = `/v1/offers/${at.room}`, { json: offer } = await good ("GET", path);
  const check = (body, headers = {}, status = 200) => checkResponse ("GET", path,
    new Response (JSON.stringify (body), { status, headers: { "content-type": "application/json", ...headers } }));
  await check (offer);
  await assert.rejects (check ({ ...offer, colour: "red" }), /colour/);
  await assert.rejects (check ({ ...offer, policy: { colour: "red" } }), /colour/);
  await assert.rejects (check ({ ...offer, name: undefined }), /required property 'name'/);
  await assert.rejects (check ({ ...offer, created_at: "yesterday" }), /created_at/);
  await assert.rejects (check (offer, { "x-colour": "red" }), /header x-colour/);
  await assert.rejects (check (offer, { etag: "3" }), /header etag/);
  await assert.rejects (check (offer, { "content-type": "text/html" }), /type text\/html/);
  await assert.rejects (check (offer, {}, 418), /this status/);
});

test ("so does a wrong event in a stream, or a wrong webhook", async () => {
  const stream = await checkResponse ("GET", "/v1/events",
    new Response ('id: AQ\nevent: offer\ndata: {"kind":"offer"}\n\n', { headers: { "content-type": "text/event-stream" } }));
  await assert.rejects (stream.text (), /required property 'seq'/);
  const headers = { "content-type": "application/json", "webhook-id": "a", "webhook-timestamp": "1", "webhook-signature": "b" };
  assert.throws (() => checkWebhook (headers, '{"type":"stock.sold"}'), /required property 'data'/);
});

test ("responses that other tests do not ask for are described too", async () => {
  const id = at.room.slice (0, 20) + "0123456789ab";
  const body = { id, mode: "book", items: [{ offer: at.room, from: "2047-03-01" }] };
  assert.equal ((await good ("POST", "/v1/reservations", { token: admin, body })).code, 200);
  const { json: openapi } = await good ("GET", "/openapi.json");
  assert.ok (openapi.paths["/v1/reservations.csv"].get.responses[200].content["text/csv"]);
  assert.match ((await good ("GET", `/v1/reservations.csv?provider=${at.provider}`, { token: admin })).text, new RegExp (id));
});

test ("/docs begins with booking, shows each response, explains each error and has no broken link", async () => {
  const { text } = await good ("GET", "/docs"), { json: openapi } = await good ("GET", "/openapi.json");
  const ids = [...text.matchAll (/ id="([^"]+)"/g)].map (match => match[1]);
  assert.deepEqual (ids.filter ((id, index) => ids.indexOf (id) !== index), []);
  assert.deepEqual ([...text.matchAll (/href="#([^"]+)"/g)].map (match => match[1]).filter (id => !ids.includes (id)), []);
  assert.match (/<h3 .*?<\/h3>/.exec (text)[0], /\/v1\/reservations/);
  const operations = Object.values (openapi.paths).flatMap (Object.values).filter (({ tags }) => !["csv", "html"].includes (tags[0]));
  assert.equal (text.match (/<h4>Response 20[01]</g).length, operations.length);
  assert.match (text, /id="create_reservation-route".*?<h4>Response 201<\/h4><table>(?:(?!<\/table>).)*total_minor/s);
  const page = code => new RegExp (`id="${code}">.*?</article>`).exec (text)[0];
  assert.match (page ("COMPACTED"), /are no longer retained\..*<dd>400<\/dd>/);
  assert.match (page ("STALE_VERSION"), /<dd>412<\/dd>.*Read the object again/);
  assert.match (page ("NO_PAGE"), /<dd>404<\/dd>/);
});
