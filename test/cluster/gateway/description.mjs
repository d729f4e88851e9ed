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

test ("fields and parameters have their sentence from the schema", async () => {
  const { json: { paths, components: { schemas } } } = await good ("GET", "/openapi.json");
  for (const name of ["Offer", "Provider", "Reservation", "Order", "Dish", "Payment"])
    for (const [field, { description }] of Object.entries (schemas[name].properties))
      assert.match (description ?? "", /\w \w.*\.$/, `${name}.${field}`);
  assert.match (schemas.ReserveItem.properties.from.description, /^The first night.* is booked\. A night is a date/);
  assert.match (schemas.ReserveItem.properties.to.description, /^The exclusive end/);
  const stage = paths["/v1/reservations"].get.parameters.find (({ name }) => name === "stage");
  assert.equal (stage.description, "Only reservations at this stage.");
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
  const { json: openapi } = await good ("GET", "/openapi.json");
  const all = (text, pattern) => [...text.matchAll (pattern)].map (match => match[1]);
  const pages = new Map ([["/docs", (await good ("GET", "/docs")).text]]);
  for (const [path, text] of pages) {
    const ids = all (text, / id="([^"]+)"/g);
    assert.equal (new Set (ids).size, ids.length, `${path} repeats an id`);
    assert.ok (text.length < 150000, `${path} has ${text.length} characters`);
    for (const link of all (text, /<a [^>]*href="((?:#|\/docs)[^"]*)"/g)) {
      const [file, id] = link.split ("#"), target = file || path;
      if (!pages.has (target)) pages.set (target, (await good ("GET", target)).text);
      assert.ok (pages.get (target).includes (id ? ` id="${id}"` : "<h1>"), `${path}: ${link}`);
    }
  }
  const text = [...pages.values ()].join ("");
  assert.match (/<ul class="routes">.*?<\/li>/.exec (text)[0], /\/v1\/reservations/);
  const operations = Object.values (openapi.paths).flatMap (Object.values).filter (({ tags }) => !["csv", "html"].includes (tags[0]));
  assert.equal (text.match (/<h3>Response 20[01]</g).length, operations.length);
  assert.match (pages.get ("/docs/bookings"), /id="create_reservation-route".*?<h3>Response 201<\/h3><table>(?:(?!<\/table>).)*total_minor/s);
  for (const id of [...operations.map (one => `${one.operationId}-route`), ...Object.keys (openapi.components.schemas)])
    assert.ok (pages.get ("/docs").includes (`<a id="${id}" href=`), `the released anchor ${id}`);
  const page = code => pages.get (`/docs/errors/${code}`);
  assert.match (page ("COMPACTED"), /are no longer retained\..*<dd>400<\/dd>/);
  assert.match (page ("STALE_VERSION"), /<dd>412<\/dd>.*Read the object again/);
  assert.match (page ("NO_PAGE"), /<dd>404<\/dd>/);
});
