// What holds for many routes: updates, whole objects, expand, paging, filters and the wording of errors.
// @ts-check
import assert from "node:assert/strict";
import { before, test } from "node:test";
import { admin, call, good, hotel, key, person } from "./door.mjs";

/** @type {Awaited<ReturnType<typeof hotel>>} */
let at;
/** @type {Awaited<ReturnType<typeof person>>} */
let ann;
before (async () => {
  [at, ann] = await Promise.all ([hotel (), person ()]);
});

/** @param {string} verb @param {string} path @param {unknown} [body] */
const send = async (verb, path, body) => (await good (verb, path, { token: admin, body })).json;
const get = (/** @type {string} */ path) => send ("GET", path);
/** Without the fields that change with every write. @param {any} object */
const content = (object) => ({ ...object, version: 0, updated_at: "", cursor: "" });
const required = () => ({ provider: at.provider, kind: "room", name: "Suite", price_minor: 9000, currency: "GBP",
  from: "2059-01-01", to: "2060-01-01", capacity: 9 });
const suite = async () => "/v1/offers/" + (await send ("POST", "/v1/offers", { ...required (), bucket_kind: "night",
  tax_rate: 2000, policy: { prepaid: true, cancel_hour: 18 }, prices: [{ price_minor: 1, from: "2059-07-01" }] })).id;
const stay = (/** @type {string} */ from) => ({ mode: "book", items: [{ offer: at.room, from }] });

test ("PATCH changes the given fields, and null removes one", async () => {
  const path = await suite (), was = await get (path);
  const { json } = await good ("PATCH", path, { token: admin, headers: { "content-type": "application/merge-patch+json" },
    body: { to: "2061-01-01", tax_rate: null, policy: { cancel_hour: null, guests: true } } });
  delete was.tax_rate;
  assert.deepEqual (content (json), content ({ ...was, to: "2061-01-01", policy: { prepaid: true, guests: true } }));
  for (const [field, body] of Object.entries ({ name: { name: null }, from: { from: null }, colour: { colour: null },
    updated_at: { updated_at: was.updated_at }, to: { to: "2058-01-01" }, "policy.cancel_hour": { policy: { cancel_hour: 24 } } })) {
    const refused = await call ("PATCH", path, { token: admin, body });
    assert.deepEqual ([refused.code, refused.json.field], [400, field], refused.text);
  }
  const stale = await call ("PATCH", path, { token: admin, body: { name: "Late" }, headers: { "if-match": "\"1\"" } });
  assert.equal (stale.code, 412);
});

test ("concurrent patches of different fields all take effect", async () => {
  const path = await suite (), changes = { name: "Loft", price_minor: 1, capacity: 3, people: 4, description: "High", tax_rate: 0 };
  await Promise.all (Object.entries (changes).map (([name, value]) => send ("PATCH", path, { [name]: value })));
  const now = await get (path);
  assert.deepEqual (now, { ...now, ...changes, version: 7 });
});

test ("what GET returns can be PUT back, and a minimal PUT drops nothing", async () => {
  const year = new Date ().getFullYear () + 1; // a time zone has its changes for twenty years
  const { id } = await send ("POST", "/v1/providers", { kind: "restaurant", name: "Pier", zone: "Europe/London", group: "pier",
    tax_number: "GB1", opening: { times: [{ days: ["friday"], from_minute: 600, to_minute: 1500 }] } });
  const table = await send ("POST", "/v1/offers", { ...required (), provider: id, kind: "table", slot_minutes: 30,
    bucket_kind: "slot", from: `${year}-07-01T12:00+01:00`, to: `${year}-08-01T12:00+01:00` });
  assert.equal (table.from, `${year}-07-01T12:00:00+01:00`);
  const room = await suite ();
  for (const path of [room, `/v1/providers/${id}`, ...[table.id, at.soup, at.hall].map ((offer) => `/v1/offers/${offer}`)]) {
    const was = await get (path);
    await send ("PUT", path, path === room ? await get (path + "?expand=provider") : was);
    assert.deepEqual (content (await get (path)), content (was));
  }
  const was = await get (room);
  await send ("PUT", room, { ...required (), version: was.version });
  assert.deepEqual (content (await get (room)), content (was));
  const typo = await call ("PUT", room, { token: admin, body: { ...await get (room), tax_rat: 1 } });
  assert.equal (typo.json.field, "tax_rat");
});

test ("a write returns the whole object, and a retry the original outcome", async () => {
  const request = { token: ann.token, body: stay ("2047-06-01"), headers: { "idempotency-key": key () } };
  const { json: booked } = await good ("POST", "/v1/reservations", request), path = `/v1/reservations/${booked.id}`;
  const { json: read } = await good ("GET", path, { token: ann.token });
  assert.deepEqual (booked, { ...booked, ...read });
  assert.ok (booked.cursor && booked.reference);
  assert.equal ((await send ("POST", "/v1/payments", { about: booked.id, way: "desk" })).about, booked.id);
  assert.equal ((await send ("POST", path + "/cancel")).items[0].from, "2047-06-01");
  const { json: again } = await good ("POST", "/v1/reservations", request);
  assert.deepEqual ([again.state, again.version], ["confirmed", 1]);

  const order = { token: ann.token, body: { provider: at.provider, lines: [{ offer: at.soup, quantity: 1 }] } };
  assert.equal ((await good ("POST", "/v1/orders", order)).json.lines[0].name, "Soup");
  assert.equal ((await good ("POST", "/v1/orders", { ...order, headers: { prefer: "return=minimal" } })).json.lines, undefined);
});

test ("expand adds the offers and providers that a response refers to", async () => {
  const offers = { [at.room]: await get (`/v1/offers/${at.room}`) };
  const providers = { [at.provider]: await get (`/v1/providers/${at.provider}`) };
  const booked = await send ("POST", "/v1/reservations?expand=offer,provider", stay ("2047-06-05"));
  assert.deepEqual (booked.expanded, { offers, providers });
  const path = `/v1/reservations/${booked.id}`;
  assert.deepEqual ((await get (path + "?expand=provider")).expanded, { providers });
  assert.deepEqual ((await get (`/v1/reservations?provider=${at.provider}&expand=offer&expand=provider`)).expanded, { offers, providers });
  assert.equal ((await call ("GET", path + "?expand=offer", { token: admin, headers: { "if-none-match": "\"1\"" } })).code, 200);
  for (const wrong of [path + "?expand=customer", path + "?expand=", "/v1/me?expand=offer", "/v1/offers.csv?expand=provider"])
    assert.equal ((await call ("GET", wrong, { token: admin })).json.field, "expand", wrong);
});

test ("expand returns every object of a page that takes several rounds of reads", async () => {
  const { id: provider } = await send ("POST", "/v1/providers", { kind: "restaurant", name: "Long menu" });
  const dishes = await Promise.all (Array.from ({ length: 70 }, async () => (await send ("POST", "/v1/offers",
    { provider, kind: "dish", name: "Dish", price_minor: 1, currency: "GBP", bucket_kind: "pool", capacity: 1 })).id));
  for (const some of [dishes.slice (0, 35), dishes.slice (35)])
    await send ("POST", "/v1/orders", { provider, lines: some.map ((offer) => ({ offer, quantity: 1 })) });
  const { expanded } = await get (`/v1/orders?provider=${provider}&expand=offer`);
  assert.deepEqual (Object.keys (expanded.offers).sort (), dishes.sort ());
});

/** The pages of a list, by its Link headers. @param {string} path @param {string} rows */
async function pages (path, rows, token = admin) {
  const all = [];
  while (path) {
    const { json, headers } = await good ("GET", path, { token });
    all.push (json[rows]);
    path = /^<([^>]+)>; rel="next"$/.exec (headers.get ("link") ?? "")?.[1] ?? "";
    assert.equal (json.page_token !== undefined, path !== "");
  }
  return all;
}

test ("free dates, messages and members are paged like every other list", async () => {
  const free = `/v1/offers/${at.room}/free?from=2047-09-01&to=2047-09-05`;
  assert.deepEqual ((await pages (free + "&page_size=2", "at")).filter ((page) => page.length > 0),
    [["2047-09-01", "2047-09-02"], ["2047-09-03", "2047-09-04"]]);
  assert.equal ((await get (free + "&limit=1")).next, "2047-09-02");

  const bob = await person (), found = (await good ("GET", `/v1/people/${bob.login}`, { token: ann.token })).json;
  const talk = `/v1/conversations/${found.conversation}`;
  await good ("PUT", talk, { token: ann.token, body: { login: ann.login, people: [{ login: bob.login, person: found.person }] } });
  for (const text of "abcde")
    await good ("POST", talk + "/messages", { token: ann.token, body: { text } });
  const texts = async (/** @type {string} */ query) => (await pages (`${talk}/messages?${query}`, "messages", ann.token))
    .map ((page) => page.map ((/** @type {any} */ message) => message.text).join (""));
  assert.deepEqual (await texts ("page_size=2"), ["de", "bc", "a"]);
  assert.deepEqual (await texts ("page_size=2&after=1"), ["bc", "de"]);
  assert.deepEqual (await texts ("page_size=2&after=0&before=4"), ["ab", "c"]);
  assert.deepEqual (await texts ("page_size=1000"), ["abcde"]);

  const team = `/v1/providers/${at.provider}/members`;
  await send ("POST", team, { members: [ann, bob].map (({ login }) => ({ login, role: "staff" })) });
  const { members } = await get (team), paged = await pages (team + "?page_size=2", "members");
  assert.deepEqual (paged.map ((page) => page.length), [2, 1]);
  assert.deepEqual (new Set (paged.flat ()), new Set (members));

  for (const [path, field] of [[free + "&page_token=YTE", "page_token"], [team + "?page_token=%21", "page_token"],
    [team + "?page_size=many", "page_size"], [free + "&page_size=1&limit=1", "limit"]])
    assert.equal ((await call ("GET", path, { token: admin })).json.field, field, path);
});

test ("a filter is applied or refused", async () => {
  const { id: about } = await send ("POST", "/v1/reservations", stay ("2047-06-09"));
  await send ("POST", "/v1/payments", { about, way: "desk" });
  await send ("POST", "/v1/orders", { provider: at.provider, lines: [{ offer: at.soup, quantity: 1 }] });
  const nobody = at.provider.slice (0, 20) + "0".repeat (12);
  for (const [list, filters] of Object.entries ({ orders: [`customer=${nobody}`, `courier=${nobody}`, "state=returned"],
    payments: [`customer=${nobody}`, "cards=true"] })) {
    const path = `/v1/${list}?provider=${at.provider}`;
    assert.notDeepEqual ((await get (path))[list], []);
    for (const filter of filters)
      assert.deepEqual ((await get (`${path}&${filter}`))[list], [], `${list}?${filter}`);
    assert.equal ((await call ("GET", path + "&colour=red", { token: admin })).json.field, "colour");
  }
  assert.equal ((await call ("GET", "/v1/offers?what=providers")).json.field, "what");
});

test ("an error names the field that was sent, in the words of the HTTP API", async () => {
  const offer = `/v1/offers/${at.room}`;
  const { id: single } = await send ("POST", "/v1/offers", { ...required (), bucket_kind: "night", people: 1 });
  /** @type {[string, string, unknown, string | undefined][]} */
  const cases = [
    ["GET", offer + "/availability?from=2047-01-01&to=2049-01-01", undefined, "to"],
    ["GET", `/v1/offers/${"0".repeat (31)}1/availability?from=1`, undefined, "offer"],
    ["POST", "/v1/reservations", { mode: "book", items: [{ offer: at.room, from: "2047-01-01", to: "2049-01-01" }] }, "items[0].to"],
    ["POST", "/v1/reservations", stay ("2049-01-01"), "items[0].from"],
    ["POST", "/v1/reservations", { mode: "book", items: [{ offer: at.room, from: "2047-03-01" },
      { offer: at.room, from: "2047-12-30", to: "2048-01-03" }] }, "items[1].to"],
    ["GET", offer + "/availability?from=2047-12-30&to=2048-01-03", undefined, "to"],
    ["GET", offer + "/availability?from=2047-01-05&to=2047-01-01", undefined, "to"],
    ["GET", offer + "/availability", undefined, "from"],
    ["POST", "/v1/reservations", { mode: "book", items: [{ offer: single, from: "2059-03-01", people: 2 }] }, "items[0].people"],
    ["POST", "/v1/reservations", { ...stay ("2047-03-01"), note: "a\0" }, undefined],
    ["POST", "/v1/reservations", { ...stay ("2047-03-01"), contact_defaults: { name: "Ann" } }, "contact_defaults"],
    ["GET", "/v1/search?from=2047-03-01&currency=gbp", undefined, "currency"],
    ["PUT", offer + "/capacity", { capacity: 1, from: "2049-01-01" }, "from"],
    ["PUT", offer + "/capacity", { capacity: 0 }, undefined],
    ["PATCH", offer, { bucket_kind: "hour" }, "from"],
    ["PATCH", offer, { version: 99 }, "version"],
    ["DELETE", `/v1/providers/${at.provider}/members/${(await get (`/v1/providers/${at.provider}`)).owner}`, undefined, "member"],
  ];
  await send ("POST", "/v1/reservations", stay ("2047-06-12"));
  for (const [verb, path, body, field] of cases) {
    const { code, json, text } = await call (verb, path, { token: admin, body });
    assert.ok (code >= 400 && code < 500, text);
    if (field)
      assert.equal (json.field, field, text);
    assert.doesNotMatch (`${json.field} ${json.detail}`, /bucket|\bcount\b|its first|queries|maitre |\bput\b|\b[a-z]+\.[A-Z]/);
    assert.doesNotMatch (json.detail, /which is limit|JSON_/);
  }
  assert.doesNotMatch ((await call ("GET", "/openapi.json")).text, /contact_defaults/);
});

test ("an unknown offer is reported as such, and not as a bad date", async () => {
  for (const offer of ["1".repeat (32), at.provider]) {
    const body = { mode: "book", items: [{ offer, from: "2047-03-01", to: "2047-03-02" }] };
    /** @type {[string, string, unknown, string][]} */
    const cases = [
      ["POST", "/v1/reservations", body, "items[0].offer"],
      ["POST", "/v1/reservations/quote", body, "items[0].offer"],
      ["GET", `/v1/offers/${offer}/availability?from=2047-03-01&to=2047-03-02`, undefined, "offer"],
    ];
    for (const [verb, path, sent, field] of cases) {
      const { code, json, text } = await call (verb, path, { token: ann.token, body: sent });
      assert.deepEqual ([code, json.reason, json.field], [404, "NO_OFFER", field], text);
    }
  }
  const created = await call ("PUT", `/v1/offers/${"1".repeat (32)}`, { token: admin, body: required () });
  assert.deepEqual ([created.code, created.json.field], [400, "from"], "a new offer without bucket_kind has no dates");
});

test ("a retry may have its metadata keys in another order", async () => {
  const headers = { "idempotency-key": key () };
  const book = async (/** @type {object} */ metadata) =>
    call ("POST", "/v1/reservations", { token: ann.token, headers, body: { ...stay ("2047-04-01"), metadata } });
  const first = await book ({ a: "1", b: "2" }), again = await book ({ b: "2", a: "1" });
  assert.deepEqual ([again.code, again.json.id], [201, first.json.id], again.text);
  assert.equal ((await book ({ b: "1", a: "2" })).json.reason, "KEY_REUSED");
});

test ("a partner's key lists contacts only of what it made", async () => {
  const { token } = await send ("POST", "/v1/keys", { name: "agency", roles: ["customer"], scope: "all_providers" });
  const guest = await person (), contact = { name: "Quentin Zabriskie" };
  const read = async (/** @type {string} */ list, /** @type {string} */ query, who = token) =>
    (await pages (`/v1/${list}?${query}`, list, who)).flat ();
  const contacts = async (/** @type {string} */ list, /** @type {string} */ query, who = token) =>
    Object.fromEntries ((await read (list, query, who)).map ((row) => [row.id, row.contact?.name]));
  const meal = { provider: at.provider, lines: [{ offer: at.soup, quantity: 1 }] };
  for (const [list, request] of Object.entries ({ reservations: stay ("2047-04-05"), orders: meal })) {
    const { json: own } = await good ("POST", `/v1/${list}`, { token: guest.token, body: { ...request, contact } });
    const { json: made } = await good ("POST", `/v1/${list}`, { token, body: { ...request, contact, customer: own.customer } });
    const query = `customer=${own.customer}`, onlyMade = { [made.id]: contact.name };
    assert.deepEqual (await contacts (list, query), { ...onlyMade, [own.id]: undefined });
    assert.deepEqual (await contacts (list, query + "&find=zabriskie"), onlyMade);
    assert.deepEqual (await contacts (list, query, admin), { ...onlyMade, [own.id]: contact.name });
    const wide = list === "orders" ? [`provider=${at.provider}&find=zabriskie`]
      : ["all_providers=true", "all_providers=true&changed_since=1970-01-01T00:00:00Z", "all_providers=true&" + query];
    for (const filter of wide)
      assert.deepEqual (await contacts (list, filter), onlyMade, filter);
  }
});

test ("a list shows a cancellation fee as GET does", async () => {
  const day = (/** @type {number} */ days) => new Date (Date.now () + days * 86400000).toISOString ().slice (0, 10);
  const { id: offer } = await send ("POST", "/v1/offers", { ...required (), bucket_kind: "night", from: day (0), to: day (9),
    policy: { cancel_window_buckets: 5, cancel_fee_minor: 500 } });
  const { token } = await person ();
  const { json: { id } } = await good ("POST", "/v1/reservations", { token, body: { mode: "book", items: [{ offer, from: day (2) }] } });
  await good ("POST", `/v1/reservations/${id}/cancel`, { token });
  const [listed] = (await pages ("/v1/reservations", "reservations", token)).flat ();
  assert.deepEqual ([listed.fee_minor, listed.fees], [500, undefined]);
});

test ("a walk-in under a new customer id is not the clerk's after they leave", async () => {
  const clerk = await person (), team = `/v1/providers/${at.provider}/members`, customer = key ().replaceAll ("-", "");
  await send ("POST", team, { members: [{ login: clerk.login, role: "staff" }] });
  const { json } = await good ("POST", "/v1/reservations", { token: clerk.token,
    body: { ...stay ("2047-04-09"), customer, contact: { name: "Ann Daly" } } });
  assert.deepEqual ([json.customer, json.contact], [customer, { name: "Ann Daly" }]);
  await send ("DELETE", `${team}/${json.actor}`);
  assert.equal ((await call ("GET", `/v1/reservations/${json.id}`, { token: clerk.token })).code, 404);
});

test ("a payment step that nobody will attempt again has no due_at", async () => {
  const { id: about } = await send ("POST", "/v1/reservations", stay ("2047-06-20"));
  const path = "/v1/payments/" + (await send ("POST", "/v1/payments", { about, way: "desk" })).id;
  while ((await get (path)).state !== "captured")
    await new Promise ((resolve) => setTimeout (resolve, 20));
  await send ("POST", path + "/refund", { amount_minor: 450 }); // the desk has to hand it over
  const { step, steps } = await get (path);
  assert.deepEqual ([step.amount_minor, step.due_at], [450, undefined]);
  assert.match (steps[0].due_at, /^\d{4}-.*Z$/);
});

test ("a login with a slash, and a name that looks like a file or an escape, can be edited", async () => {
  const { id } = await send ("POST", "/v1/offers", { ...required (), bucket_kind: "night", capacity: 0 });
  for (const name of ["12%2FA", "b.csv"]) {
    await send ("POST", `/v1/offers/${id}/units`, { units: [{ name }] });
    const unit = await send ("PATCH", `/v1/providers/${at.provider}/units/${encodeURIComponent (name)}`, { area: "Annex" });
    assert.deepEqual ([unit.name, unit.area], [name, "Annex"]);
  }
  const login = `front/desk${process.pid}.csv`;
  await send ("POST", "/v1/register", { login, password: "correct horse" });
  await send ("PUT", `/v1/users/${encodeURIComponent (login)}/lock`, {});
  assert.equal ((await get (`/v1/users/${encodeURIComponent (login)}`)).locked, true);
});
