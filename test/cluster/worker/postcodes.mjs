// Two services in the forms that the worker knows, and a table: who is off, slow or wrong costs no more than a moment.
// @ts-check
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { test } from "node:test";
import { ask, beside, provider, service, until, worker } from "./rig.mjs";

/** How each behaves now. @type {Record<string, string>} */
const mood = {};
/** @type {[string, string][]} */
const asked = [];
const latitude = 51.5074, longitude = -0.1278;

/** Nothing begins with ZE. @param {string} name @param {(code: string, known: boolean) => [number, object]} form */
const postcodes = (name, form) => service (({ url }, response) => {
  const code = url.split ("/").pop () ?? "";
  asked.push ([name, url]);
  if (mood[name] === "off")
    return void response.destroy ();
  const [status, body] = form (mood[name] === "wrong" ? "M1 1AE" : `${code.slice (0, -3)} ${code.slice (-3)}`, !code.startsWith ("ZE"));
  const answer = () => response.writeHead (mood[name] === "broken" ? 500 : status).end (mood[name] === "mad" ? "<html>" : JSON.stringify (body));
  return mood[name] === "slow" ? void setTimeout (answer, 3000).unref () : void answer ();
});
const first = await postcodes ("first", (postcode, known) => known
  ? [200, { status: 200, result: postcode.startsWith ("JE") ? { postcode, latitude: null, longitude: null } : { postcode, latitude, longitude } }]
  : [404, { status: 404, error: "Postcode not found" }]);
const second = await postcodes ("second", (postcode, known) => known && !postcode.startsWith ("BT")
  ? [200, { status: "match", data: { postcode, latitude: `${latitude}`, longitude: `${longitude}` } }]
  : [200, { status: "no_match" }]);

const table = `${process.env.BATS_TEST_TMPDIR}/outcodes.csv`;
writeFileSync (table, "postcode,latitude,longitude\nSE1,51.498,-0.089\nWC2N,51.5,-0.12\nJE2,49.19,-2.11\n");
const options = ["--postcodes", first, "--postcodes-match", second, "--outcodes", table];
const delivery = { place: { latitude_millionths: 51501009, longitude_millionths: -141588 }, areas: [{ within_m: 500, fee_minor: 100 }, { within_m: 3000, fee_minor: 250 }] };
const id = await provider ({ delivery });
let serial = 0;
/** @type {Awaited<ReturnType<typeof worker>>} */
let running;

/** A postcode that nobody has asked for yet, once its answer is there. */
async function validate (outward = "WC2N") {
  const postcode = `${outward}${serial % 10}${"ABDEFGHJ"[Math.floor (serial / 10)]}A`;
  serial++;
  const answer = await until (async () => {
    const now = await ask ("address.Validate", { provider: id, postcode: postcode.toLowerCase () });
    return now.asked ? null : now;
  }, `a verdict on ${postcode}`);
  assert.equal (answer.postcode, `${postcode.slice (0, -3)} ${postcode.slice (-3)}`);
  return answer;
}

test ("the first service answers, and fee and distance follow", async () => {
  running = await worker (...options);
  const answer = await validate ();
  assert.deepEqual ([answer.verdict, answer.source, answer.fee_minor], ["valid", first, 250]);
  assert.ok (Math.abs (answer.distance_m - 1190) < 10);
  assert.deepEqual (asked.at (-1), ["first", "/postcodes/WC2N0AA"]);
  assert.equal ((await validate ("ZE1")).verdict, "invalid");
});

test ("whatever is wrong with it, the next one answers", async () => {
  for (const how of ["off", "slow", "wrong", "broken", "mad"]) {
    mood.first = how;
    const answer = await validate ();
    assert.deepEqual ([how, answer.verdict, answer.source], [how, "valid", second]);
  }
  assert.equal ((await validate ("ZE1")).verdict, "invalid");
  assert.match (asked.at (-1)?.[1] ?? "", /^\/postcode\/ZE1/);
});

test ("with both off the table says where it would be, and who wants to be sure does not deliver there", async () => {
  mood.first = mood.second = "off";
  const answer = await validate ("SE1");
  assert.deepEqual ([answer.verdict, answer.source], ["unverified", "the table of outward codes"]);
  assert.equal (answer.place.latitude_millionths, 51498000);
  assert.equal (answer.fee_minor, undefined);
  assert.equal ((await validate ("EH1")).place, undefined);
});

test ("an order is brought there for the fee that was shown", async () => {
  const offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "dish", name: "Soup", price_minor: 450, currency: "GBP", bucket_kind: "pool", first_bucket: 0, last_bucket: 0, capacity: 9 });
  const order = { provider: id, lines: [{ offer, quantity: 2 }], postcode: "wc2n 0aa" };
  const quote = await ask ("order.Quote", order);
  assert.deepEqual ([quote.delivery_minor, quote.total_minor], [250, 1150]);
  assert.equal ((await ask ("order.Place", { order: beside (id), delivery_minor: 250, ...order })).total_minor, 1150);
  await assert.rejects (ask ("order.Place", { order: beside (id), delivery_minor: 100, ...order }), /PRICE_CHANGED/);
});

test ("no_match is not final for Northern Ireland, and Jersey is valid without coordinates", async () => {
  await running.end ();
  await worker ("--postcodes-match", second, "--postcodes", first, "--outcodes", table);
  mood.first = mood.second = "";
  const belfast = await validate ("BT1");
  assert.deepEqual ([belfast.verdict, belfast.source], ["valid", first]);
  mood.second = "off";
  const jersey = await validate ("JE2");
  assert.deepEqual ([jersey.verdict, jersey.place.latitude_millionths], ["valid", 49190000]);
  Object.assign (mood, { first: "off", second: "" });
  assert.equal ((await validate ("BT1")).verdict, "unverified");
});
