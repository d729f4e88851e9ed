// The routes that take a spreadsheet.
import assert from "node:assert/strict";
import { test } from "node:test";
import { admin, call, good, hotel, person } from "./door.mjs";

const send = (provider, route, body, token = admin) =>
  call ("POST", `/v1/providers/${provider}/imports/${route}`, { token, body, headers: { "content-type": "text/csv" } });
const offersOf = async provider => (await good ("GET", `/v1/offers?provider=${provider}`)).json.offers;
const rooms = "name,price,capacity\nAttic,85,2\n";

test ("only those who work for the provider get a preview, and only its owner changes offers", async () => {
  const { provider } = await hotel (), stranger = await person (), clerk = await person ();
  await good ("POST", `/v1/providers/${provider}/members`, { token: admin, body: { members: [{ login: clerk.login, role: "staff" }] } });
  for (const route of ["offers", "offers/preview", "reservations", "reservations/preview"]) {
    assert.equal ((await send (provider, route, rooms, "")).code, 401);
    assert.equal ((await send (provider, route, rooms, stranger.token)).code, 403);
  }
  assert.equal ((await send (provider, "offers?column=capacity%3Dpeople", rooms, clerk.token)).code, 403);
  assert.equal ((await offersOf (provider)).length, 3);
  const booked = await send (provider, "reservations", "guest,offer,arrival,nights\nAnn,Double,2047-03-01,2\n", clerk.token);
  assert.equal (booked.json.written, 1, booked.text);
});

test ("a question stops an import, and its choice is a parameter", async () => {
  const { provider } = await hotel ();
  const { json: asked } = await send (provider, "offers", rooms);
  assert.equal (asked.applied, false);
  const [{ option, value }] = asked.questions[0].choices, query = new URLSearchParams ({ [option]: value });
  const { json: shown } = await send (provider, `offers/preview?${query}`, rooms);
  assert.deepEqual ([shown.new, shown.applied, (await offersOf (provider)).length], [1, false, 3]);
  assert.equal ((await send (provider, `offers?${query}`, rooms)).json.written, 1);
  assert.equal ((await send (provider, `offers?${query}`, rooms)).json.same, 1);
  assert.deepEqual ((await offersOf (provider)).filter (offer => offer.name === "Attic").map (offer => offer.people), [2]);
});

test ("the report lists a file's statuses, and a parameter says what one means", async () => {
  const { provider } = await hotel (), file = "guest,offer,arrival,nights,status\nAnn,Double,2047-03-01,2,Option\n";
  const { json: asked } = await send (provider, "reservations", file);
  assert.deepEqual ([asked.applied, asked.statuses[0].meaning, asked.questions[0].choices[0].option], [false, undefined, "status"]);
  const { json: done } = await send (provider, "reservations?status=Option%3Dconfirmed", file);
  assert.deepEqual ([done.written, done.statuses[0].meaning], [1, "confirmed"]);
  assert.equal ((await send (provider, "reservations?status=Option", file)).code, 400);
});

test ("a doubt is a question only if a person attends", async () => {
  const { provider } = await hotel (), file = "guest,offer,arrival,nights,xy\nAnn,Double,2047-03-01,2,cancelled\n";
  const { json: asked } = await send (provider, "reservations?attended=true", file);
  assert.deepEqual ([asked.applied, asked.questions[0].choices[0].value], [false, "xy=state"]);
  const { json: done } = await send (provider, "reservations", file);
  assert.deepEqual ([done.written, done.notes[0].lines], [1, [2]]);
});

test ("rows of another provider are left out, although the caller works for both", async () => {
  const own = await hotel (), other = await hotel ();
  const { json } = await send (own.provider, "offers", `provider,name,price\nSeaview,Loft,70\n${other.provider},Cellar,50\n`);
  assert.deepEqual ([json.written, json.skipped[0].lines, (await offersOf (other.provider)).length], [1, [3], 3]);
});

test ("bad files and parameters are named", async () => {
  const { provider } = await hotel ();
  for (const [route, body, reason, detail] of [
    ["offers", "", "BAD_SPREADSHEET", /empty/], ["offers", "PK\x03\x04broken", "BAD_SPREADSHEET", /corrupt/],
    ["offers", "name,colour\nAttic,red\n", "BAD_SPREADSHEET", /price is missing; the file has name, colour/],
    ["offers?colour=red", rooms, "BAD_REQUEST", /colour/], ["offers?column=size%3Dpeople", rooms, "BAD_REQUEST", /no column "size"/],
    ["offers?sheet=%FF", rooms, "BAD_REQUEST", /UTF-8/]]) {
    const { code, json } = await send (provider, route, body);
    assert.deepEqual ([code, json.reason], [400, reason]);
    assert.match (json.detail, detail);
  }
});

test ("other requests are answered during an import, and a second import waits its turn", async () => {
  const { provider, room } = await hotel ();
  await good ("PUT", `/v1/offers/${room}/capacity`, { token: admin, body: { capacity: 3000 } });
  const file = `guest,offer,arrival,nights\n${Array.from ({ length: 3000 }, (_, i) => `Guest ${i},Double,2047-03-01,1`).join ("\n")}`;
  const answers = [];
  const both = Promise.all ([0, 1].map (async () => answers.push (await send (provider, "reservations", file))));
  while (answers.length === 0) await good ("GET", `/v1/offers/${room}`);
  assert.deepEqual ([answers[0].code, answers[0].headers.get ("retry-after")], [503, "2"]);
  let between = 0;
  for (; answers.length === 1; between++) await good ("GET", `/v1/offers/${room}`);
  await both;
  assert.ok (between > 1, "requests overtook the import");
  assert.equal (answers[1].json.written, 3000);
});
