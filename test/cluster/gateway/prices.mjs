// Rate plans, extras and promotion codes over HTTP, on real nodes.
// @ts-check
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { admin, call, good, hotel } from "./door.mjs";

/** The key of a new customer without an account. */
const guest = () => `guest.${randomBytes (32).toString ("base64url")}`;

test ("what a search finds for a family is booked at its total, with the quoted lines", async () => {
  const at = await hotel ();
  await good ("PATCH", `/v1/offers/${at.room}`, { token: admin, body: {
    occupancy: { base_adults: 2, children: [{ max_age: 11, price_minor: 1000 }] },
    extras: [{ code: "breakfast", name: "Breakfast", price_minor: 1200, per: "person_night", tax_rate: 1900 }],
    rate_plans: [{ code: "saver", name: "Saver", amount_minor: -500 }, { code: "twin", name: "Same price" },
      { code: "bb", name: "With breakfast", percent: 30, includes: ["breakfast"] }] } });
  const search = `/v1/search?provider=${at.provider}&from=2047-05-01&to=2047-05-03&adults=2&children=4&children=9&page_size=1`;
  const found = [];
  for (let token = ""; found.length === 0 || token;) {
    const { json } = await good ("GET", search + (token ? `&page_token=${token}` : ""));
    found.push (...json.results);
    token = json.page_token;
  }
  assert.deepEqual (found.map ((result) => [result.rate_plan_name, result.option.total_minor]),
    [["Saver", 21000], [undefined, 22000], ["Same price", 22000], ["With breakfast", 27400]]);
  const body = { mode: "book", items: [found[3].option.item], expected_total_minor: 27400 };
  const quote = await good ("POST", "/v1/reservations/quote", { body });
  const booked = await good ("POST", "/v1/reservations", { token: admin, body });
  assert.deepEqual (booked.json.lines, quote.json.lines);
  assert.deepEqual (quote.json.taxes.map ((/** @type {{amount_minor: number}} */ tax) => tax.amount_minor), [17800, 9600]);
});

test ("a code with 10 uses is used exactly 10 times by 200 racing customers", async () => {
  const at = await hotel (), promotions = `/v1/providers/${at.provider}/promotions`;
  await good ("PATCH", `/v1/offers/${at.room}`, { token: admin, body: { capacity: 500, policy: { guests: true } } });
  await good ("PUT", `${promotions}/TEN`, { token: admin, body: { discount: { percent: 50 }, max_uses: 10 } });
  const race = () => Promise.all (Array.from ({ length: 200 }, async (_, i) => {
    const token = guest ();
    const body = { mode: i % 2 ? "hold" : "book", items: [{ offer: at.room, from: "2047-05-01" }], promotion_code: "ten" };
    return { token, ...await call ("POST", "/v1/reservations", { token, body }) };
  }));
  const winners = (/** @type {Awaited<ReturnType<typeof race>>} */ answers) => {
    for (const answer of answers)
      assert.ok (answer.code === 201 ? answer.json.total_minor === 4500 : answer.json.reason === "PROMOTION_USED_UP", answer.text);
    return answers.filter ((answer) => answer.code === 201);
  };
  const first = winners (await race ());
  assert.equal (first.length, 10);
  for (const { token, json } of first.slice (0, 3))
    await good ("POST", `/v1/reservations/${json.id}/${json.state === "held" ? "release" : "cancel"}`, { token });
  assert.equal (winners (await race ()).length, 3);
  assert.equal ((await good ("GET", promotions, { token: admin })).json.promotions[0].uses, 10);
  const { held, confirmed } = (await good ("GET", `/v1/offers/${at.room}/availability?from=2047-05-01`)).json.rows[0];
  assert.equal (held + confirmed, 10);
});
