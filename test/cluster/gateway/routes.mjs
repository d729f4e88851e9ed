// Every route of the gateway, with a right, a wrong, an unauthorised and a repeated call.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { after, before, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { businessRoutes } from "./business.mjs";
import { calendarRoutes } from "./calendars.mjs";
import { admin, call, good, hotel, key, password, person } from "./door.mjs";
import { png } from "./pictures.mjs";
import { privacyRoutes } from "./privacy.mjs";
import { scheduleRoutes } from "./schedules.mjs";

/**
 * @typedef {object} Route
 * @property {string} path
 * @property {unknown} [body]
 * @property {string} [token] whose call it is; none: anybody's
 * @property {{path?: string, body?: unknown, code?: number, field?: string}} wrong what makes it wrong, and what is blamed
 * @property {number} [nobody] what a call without a token is answered; 401
 * @property {boolean} [repeats] false: done by one node at once, which keeps no record
 * @property {(json: any) => void} [check]
 */

/** @type {Awaited<ReturnType<typeof hotel>>} */
let at;
/** @type {Awaited<ReturnType<typeof person>>} */
let ann;
const seen = new Set ();
const nowhere = "0".repeat (31) + "1";

before (async () => {
  at = await hotel ();
  ann = await person ();
});

/** A new offer of this kind by the hour, far enough ahead not to be past. */
const hourly = async (/** @type {string} */ kind) => (await good ("POST", "/v1/offers", { token: admin, body: { provider: at.provider,
  kind, name: "By the hour", price_minor: 100, currency: "GBP", bucket_kind: "hour", from: "2054-01-01T00:00Z", to: "2054-02-01T00:00Z",
  capacity: 1 } })).json.id;

/** A new account that has applied to open a business. */
async function applicant () {
  const made = await person ();
  await good ("PUT", "/v1/signup", { token: admin, body: { policy: "approval" } });
  await good ("POST", "/v1/signup/applications", { token: made.token, body: { kind: "hotel", name: "Seaview" } });
  return made;
}

let night = 0;
const stay = () => {
  const day = (/** @type {number} */ n) => new Date (Date.UTC (2047, 0, 1 + n)).toISOString ().slice (0, 10);
  night += 2;
  return [{ offer: at.room, from: day (night - 2), to: day (night) }];
};
/** A payment at the desk for a booking of Ann's. With an amount, it is an advance on top of the price. */
const paid = async (/** @type {number | undefined} */ amount_minor = undefined) => {
  const about = await booked ();
  let id = "";
  for (const amount of amount_minor ? [undefined, amount_minor] : [undefined]) {
    ({ json: { id } } = await good ("POST", "/v1/payments", { token: admin, body: { about, way: "desk", amount_minor: amount } }));
    while ((await good ("GET", `/v1/payments/${id}`, { token: admin })).json.state !== "captured")
      await new Promise (resolve => setTimeout (resolve, 20));
  }
  return id;
};
const booked = async (mode = "book") =>
  (await good ("POST", "/v1/reservations", { token: ann.token, body: { mode, items: stay () } })).json.id;
/** A booking of Ann's that can be invoiced, and the path of an invoice for another one. */
const to_invoice = async () => {
  await good ("PATCH", `/v1/providers/${at.provider}`, { token: admin, body: { address: "1 Quay" } });
  return { about: await booked (), buyer_name: "Ann Daly" };
};
const invoiced = async () =>
  `/v1/invoices/${at.provider}/${(await good ("POST", "/v1/invoices", { token: admin, body: await to_invoice () })).json.number}`;
const report = (/** @type {string} */ name) => async () => ({ token: admin,
  path: `/v1/reports/${at.provider}/${name}?first_day=2047-01-01&last_day=2047-01-31`,
  wrong: { path: `/v1/reports/${at.provider}/${name}?first_day=2047-01-31&last_day=2047-01-01`, field: "last_day" } });
/** At a table of today: the nights are all to come. */
const seated = async () => {
  const { json } = await good ("POST", "/v1/offers", { token: admin, body: offer () });
  return (await good ("POST", "/v1/reservations", { token: ann.token, body: { mode: "book", items: [{ offer: json.id, from: "1", to: "2" }] } })).json.id;
};
/** A new restaurant with the tables 1 and 2, which can be joined. */
const restaurant = async () => {
  const { json: { id: provider } } = await good ("POST", "/v1/providers", { token: admin, body: { kind: "restaurant", name: "Joined" } });
  const { json: { id } } = await good ("POST", "/v1/offers", { token: admin, body: { provider, kind: "table", name: "For two", people: 2,
    capacity: 2, price_minor: 0, currency: "GBP", bucket_kind: "hour", from: "2020-01-01T00:00Z", to: "2200-01-01T00:00Z" } });
  await good ("POST", `/v1/offers/${id}/units`, { token: admin, body: { units: [{ name: "1" }, { name: "2" }] } });
  await good ("POST", `/v1/providers/${provider}/combinations`, { token: admin, body: { tables: ["1", "2"] } });
  return provider;
};
let doors = 0;
/** A new offer with two named seats, and a booking of Ann's in it. */
const named = async () => {
  const { json: { id } } = await good ("POST", "/v1/offers", { token: admin, body: offer () });
  const names = [`Seat ${++doors}`, `Seat ${++doors}`], items = [{ offer: id, from: "1", to: "2" }];
  await good ("POST", `/v1/offers/${id}/units`, { token: admin, body: { units: names.map ((name) => ({ name })) } });
  const { json } = await good ("POST", "/v1/reservations", { token: ann.token, body: { mode: "book", items } });
  return { id, names, booking: json.id, path: `/v1/providers/${at.provider}/units/${encodeURIComponent (names[0])}` };
};
const order = () => ({ provider: at.provider, lines: [{ offer: at.soup, quantity: 2 }] });
const ordered = async () => (await good ("POST", "/v1/orders", { token: ann.token, body: order () })).json.id;
/** A new dish without a capacity, which is therefore unlimited. */
const dish = async (provider = at.provider) => (await good ("POST", "/v1/offers", { token: admin, body: { provider, kind: "dish",
  name: "Pie", price_minor: 900, currency: "GBP", dish: { section: "Mains", allergens: ["gluten", "eggs"] } } })).json.id;
const offer = () => ({ provider: at.provider, kind: "seat", name: "Terrace", price_minor: 100, currency: "GBP", from: "1", to: "9",
  capacity: 4 });
/** The conversation between Ann and somebody new. */
const talk = async (start = true) => {
  const { login } = await person (), { json } = await good ("GET", `/v1/people/${login}`, { token: ann.token });
  const people = [{ login, person: json.person }];
  if (start)
    await good ("PUT", `/v1/conversations/${json.conversation}`, { token: ann.token, body: { login: ann.login, people } });
  return { id: json.conversation, people };
};
/** What has no route: calls of maitre-worker. */
const maitre = (/** @type {string} */ method, /** @type {object} */ request) =>
  JSON.parse (execFileSync (`${process.env.BIN}/maitre`, ["call", method, JSON.stringify (request), "--json"], { encoding: "utf8" }));
const uploaded = async () => (await good ("POST", `/v1/offers/${at.room}/photos`, { token: admin, body: png (4, 3) })).json.id;
const shortNamed = async (/** @type {string} */ short_name) => {
  await good ("PUT", `/v1/providers/${at.provider}/short-name`, { token: admin, body: { short_name } });
  return short_name;
};
let names = 0;
const login = () => `guest${process.pid}x${names++}`;

/** @type {Record<string, () => Promise<Route>>} */
const routes = {
  register: async () => ({ path: "/v1/register", body: { login: login (), password },
    wrong: { body: { login: login (), pasword: password }, field: "pasword" } }),
  login: async () => ({ path: "/v1/login", body: { login: ann.login, password },
    wrong: { body: { login: ann.login, password: "guessed" }, code: 401 }, check: (json) => assert.ok (json.refresh_token) }),
  refresh: async () => {
    const { session, login: name } = await person ();
    const body = { login: name, session: session.session, sequence: session.sequence, refresh_token: session.refresh_token };
    return { path: "/v1/refresh", body, wrong: { body: { ...body, refresh_token: "x" }, code: 401 },
      check: (json) => assert.equal (json.sequence, session.sequence + 1) };
  },
  logout: async () => {
    const { session, login: name, token } = await person ();
    return { path: "/v1/logout", token, body: { login: name, session: session.session },
      wrong: { body: { login: name, session: "all" }, field: "session" }, check: (json) => assert.equal (json.revoked, 1) };
  },
  change_password: async () => {
    const { login: name } = await person ();
    const body = { login: name, old_password: password, new_password: "another horse" };
    return { path: "/v1/password", body, wrong: { body: { ...body, old_password: "guessed" }, code: 401 } };
  },
  set_roles: async () => {
    const { login: name } = await person ();
    return { path: `/v1/users/${name}/roles`, token: admin, body: { roles: ["customer", "staff"] },
      wrong: { body: { roles: ["king"] }, field: "roles" }, check: (json) => assert.deepEqual (json.roles, ["customer", "staff"]) };
  },
  lock_user: async () => ({ path: `/v1/users/${(await person ()).login}/lock`, token: admin, body: {},
    wrong: { body: { unlock: "maybe" }, field: "unlock" }, check: (json) => assert.deepEqual (json.roles, []) }),
  reset_password: async () => ({ path: `/v1/users/${(await person ()).login}/password`, token: admin, body: { password: "another horse" },
    wrong: { body: { password: "" }, field: "password" } }),
  delete_user: async () => ({ path: `/v1/users/${(await person ()).login}`, token: admin, wrong: { path: "/v1/users/nobody-there", code: 404 } }),
  find_user: async () => ({ path: `/v1/users/${ann.login}`, token: admin, wrong: { path: "/v1/users/nobody-there", code: 404 },
    check: (json) => assert.equal (json.id, ann.session.user) }),
  list_users: async () => ({ path: `/v1/users?text=${ann.login.toUpperCase ()}&role=customer&locked=false`, token: admin,
    wrong: { path: "/v1/users?role=king", field: "role" },
    check: (json) => assert.ok (json.users.some ((/** @type {any} */ user) => user.id === ann.session.user)) }),
  get_user: async () => ({ path: `/v1/principals/${ann.session.user}`, token: admin, wrong: { path: `/v1/principals/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.login, ann.login) }),
  web_keys: async () => ({ path: "/.well-known/jwks.json", wrong: { path: "/.well-known/jwks.json?kid=1", field: "kid" },
    check: (json) => assert.equal (json.keys[0].crv, "Ed25519") }),
  allow_reset: async () => ({ path: `/v1/users/${(await person ()).login}/reset`, token: admin, body: { code: "5f2b8c1d9e7a40638d2f" },
    wrong: { body: { code: "1234" }, field: "code" }, check: (json) => assert.ok (json.until_at) }),
  forgot_password: async () => ({ path: "/v1/forgot-password", body: { login: "nobody-there" }, wrong: { body: { login: "  x  " }, field: "login" },
    check: (json) => assert.equal (json.link_ttl_ms, 7200000) }),
  redeem_reset: async () => {
    const { login: name } = await person (), code = "5f2b8c1d9e7a40638d2f";
    await good ("PUT", `/v1/users/${name}/reset`, { token: admin, body: { code } });
    const body = { login: name, old_password: code, new_password: "another horse" };
    return { path: "/v1/reset", body, wrong: { body: { ...body, old_password: "guessed" }, code: 401 } };
  },
  get_profile: async () => ({ path: `/v1/users/${ann.login}/profile`, token: ann.token, wrong: { path: "/v1/users/nobody-there/profile", code: 403 },
    check: (json) => assert.equal (json.login, ann.login) }),
  set_profile: async () => {
    const { login: name, token } = await person (), profile = { name: "Ann <b>Daly", addresses: ["12 Harbour Lane"] };
    return { path: `/v1/users/${name}/profile`, token, body: { profile }, wrong: { body: { profile: { nmae: "Ann" } }, code: 400 },
      check: (json) => assert.deepEqual (json.profile, profile) };
  },
  export_person: async () => ({ path: "/v1/me/data", token: ann.token, wrong: { path: "/v1/me/data?page_size=all", field: "page_size" },
    check: (json) => assert.ok (json.rows.some ((/** @type {any} */ row) => row.account?.login === ann.login)) }),
  who_am_i: async () => ({ path: "/v1/me", wrong: { path: "/v1/me?who=you", field: "who" } }),
  create_api_key: async () => ({ path: "/v1/keys", token: admin, body: { name: "till", roles: ["staff"] },
    wrong: { body: { roles: ["staff"] }, field: "name" }, check: (json) => assert.ok (json.token) }),
  list_api_keys: async () => ({ path: "/v1/keys", token: admin, wrong: { path: "/v1/keys?page_size=many", field: "page_size" },
    check: (json) => assert.ok (json.keys.length > 0) }),
  revoke_api_key: async () => {
    const { json } = await good ("POST", "/v1/keys", { token: admin, body: { name: "lost", roles: ["staff"] } });
    return { path: `/v1/keys/${json.id}`, token: admin, wrong: { path: "/v1/keys/lost", field: "id" } };
  },

  list_providers: async () => ({ path: "/v1/providers?kind=hotel", wrong: { path: "/v1/providers?kind=room", field: "kind" },
    check: (json) => assert.ok (json.providers.length > 0) }),
  get_provider: async () => ({ path: `/v1/providers/${at.provider}`, wrong: { path: `/v1/providers/${at.room}`, code: 404 },
    check: (json) => assert.equal (json.name, "Seaview") }),
  create_provider: async () => ({ path: "/v1/providers", token: admin, body: { kind: "band", name: "The Brass", group: "wedding" },
    wrong: { body: { kind: "band", nmae: "The Brass" }, field: "nmae" } }),
  patch_provider: async () => ({ path: `/v1/providers/${at.provider}`, token: admin, body: { address: "1 Harbour Road" },
    wrong: { body: { name: null }, field: "name" }, check: (json) => assert.equal (json.name, "Seaview") }),
  set_hours: async () => ({ path: `/v1/providers/${at.provider}/hours`, token: admin, body: { first_day: "2099-12-25", closed: true },
    wrong: { body: { first_day: "2099-12-25", last_day: "2099-12-24", closed: true }, field: "last_day" } }),
  put_provider: async () => {
    const { json } = await good ("POST", "/v1/providers", { token: admin, body: { kind: "band", name: "Old" } });
    const body = { kind: "band", name: "New", version: 1 };
    return { path: `/v1/providers/${json.id}`, token: admin, body, wrong: { body: { ...body, version: 9 }, code: 412 } };
  },
  add_members: async () => ({ path: `/v1/providers/${at.provider}/members`, token: admin, body: { members: [{ login: ann.login, role: "staff" }] },
    wrong: { body: { members: [{ login: ann.login, role: "king" }] }, field: "members[0].role" }, check: (json) => assert.ok (json.members > 1) }),
  remove_member: async () => {
    const id = (await person ()).session.user;
    await good ("POST", `/v1/providers/${at.provider}/members`, { token: admin, body: { members: [{ member: id, role: "kitchen" }] } });
    return { path: `/v1/providers/${at.provider}/members/${id}`, token: admin, wrong: { path: `/v1/providers/${at.provider}/members/${nowhere}`, code: 404 } };
  },
  list_members: async () => ({ path: `/v1/providers/${at.provider}/members`, token: admin,
    wrong: { path: "/v1/providers/12/members", field: "id" }, check: (json) => assert.equal (json.any_staff, false) }),
  list_missing_members: async () => ({ path: `/v1/providers/${at.provider}/missing-members`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/missing-members`, code: 404 } }),
  list_offers: async () => ({ path: `/v1/offers?provider=${at.provider}&kind=room`,
    wrong: { path: "/v1/offers?state=shut", field: "state" }, check: (json) => assert.equal (json.offers[0].from, "2047-01-01") }),
  get_offer: async () => ({ path: `/v1/offers/${at.hall}`, wrong: { path: "/v1/offers/12", field: "id" },
    check: (json) => assert.equal (json.from, "2047-01-01T08:00:00Z") }),
  create_offer: async () => ({ path: "/v1/offers", token: admin, body: offer (),
    wrong: { body: { ...offer (), to: "1" }, field: "to" } }),
  add_provider_photo: async () => ({ path: `/v1/providers/${at.provider}/photos?caption=Front`, token: admin, body: png (4, 3),
    wrong: { body: "<svg/>" }, check: (json) => assert.equal (json.caption, "Front") }),
  add_offer_photo: async () => ({ path: `/v1/offers/${at.room}/photos`, token: admin, body: png (4, 3),
    wrong: { path: `/v1/offers/${nowhere}/photos`, code: 404, field: "id" }, check: (json) => assert.equal (json.width, 4) }),
  get_photo: async () => ({ path: `/v1/photos/${await uploaded ()}`, wrong: { path: "/v1/photos/front", field: "id" } }),
  update_photo: async () => ({ path: `/v1/photos/${await uploaded ()}`, token: admin, body: { caption: "Bath", position: 1 },
    wrong: { body: { position: 0 }, field: "position" }, check: (json) => assert.equal (json.photos[0].caption, "Bath") }),
  delete_photo: async () => ({ path: `/v1/photos/${await uploaded ()}`, token: admin, wrong: { path: `/v1/photos/${nowhere}`, code: 404 } }),
  get_signup: async () => ({ path: "/v1/signup", wrong: { path: "/v1/signup?policy=open", field: "policy" },
    check: (json) => assert.equal (json.may_open, false) }),
  set_signup: async () => ({ path: "/v1/signup", token: admin, body: { policy: "approval" }, wrong: { body: { policy: "ajar" }, field: "policy" } }),
  apply: async () => ({ path: "/v1/signup/applications", token: (await applicant ()).token, body: { kind: "band", name: "The Gulls" },
    wrong: { body: { kind: "band" }, field: "name" }, check: (json) => assert.equal (json.state, "pending") }),
  list_applications: async () => ({ path: "/v1/signup/applications?state=pending", token: admin,
    wrong: { path: "/v1/signup/applications?state=lost", field: "state" } }),
  decide_application: async () => ({ path: `/v1/signup/applications/${(await applicant ()).session.user}/decision`, token: admin,
    body: { decision: "decline" }, wrong: { path: `/v1/signup/applications/${nowhere}/decision`, code: 404 },
    check: (json) => assert.equal (json.application.state, "declined") }),
  open_provider: async () => {
    const { token, session } = await applicant ();
    await good ("POST", `/v1/signup/applications/${session.user}/decision`, { token: admin, body: { decision: "approve" } });
    return { path: "/v1/signup/providers", token, body: { kind: "band", name: "The Gulls" }, wrong: { body: { name: "The Gulls" }, field: "kind" } };
  },
  set_short_name: async () => ({ path: `/v1/providers/${at.provider}/short-name`, token: admin, body: { short_name: "Routes" },
    wrong: { body: { short_name: "docs" }, field: "short_name" }, check: (json) => assert.equal (json.short_name, "routes") }),
  list_short_names: async () => ({ path: `/v1/providers/${at.provider}/short-names`, wrong: { path: "/v1/providers/x/short-names", field: "id" } }),
  find_short_name: async () => ({ path: `/v1/short-names/${await shortNamed ("found")}`, wrong: { path: "/v1/short-names/lost", code: 404 },
    check: (json) => assert.equal (json.provider, at.provider) }),
  release_short_name: async () => ({ path: `/v1/providers/${at.provider}/short-names/${await shortNamed ("released")}`, token: admin,
    wrong: { path: `/v1/providers/${at.provider}/short-names/lost`, code: 404 },
    check: (json) => assert.ok (!json.short_names.includes ("released")) }),
  change_tax: async () => ({ path: `/v1/offers/${await hourly ("hall")}/tax-changes`, token: admin, body: { first_day: "2090-01-01", tax_rate: 500 },
    wrong: { body: { first_day: "2090-01-01" }, code: 400 }, check: (json) => assert.deepEqual (json, { changed: 0, failed: [] }) }),
  archive_offer: async () => ({ path: `/v1/offers/${await hourly ("hall")}/archive`, token: admin, body: {},
    wrong: { body: { version: 99 }, code: 412 }, check: (json) => assert.deepEqual ([json.state, json.archived.state], ["closed", "open"]) }),
  copy_to_all: async () => ({ path: `/v1/offers/${await hourly ("hall")}/copy-to-all`, token: admin, body: { extras: true },
    wrong: { body: {}, field: "extras" } }),
  restore_offer: async () => {
    const id = await hourly ("hall");
    await good ("POST", `/v1/offers/${id}/archive`, { token: admin });
    return { path: `/v1/offers/${id}/restore`, token: admin, body: {}, wrong: { body: { version: 99 }, code: 412 },
      check: (json) => assert.equal (json.state, "open") };
  },
  patch_offer: async () => ({ path: `/v1/offers/${at.hall}`, token: admin, body: { tax_rate: 2000 },
    wrong: { body: { version: 99 }, code: 412 }, check: (json) => assert.equal (json.name, "Ballroom") }),
  put_offer: async () => {
    const { json } = await good ("POST", "/v1/offers", { token: admin, body: offer () });
    return { path: `/v1/offers/${json.id}`, token: admin, body: { ...offer (), name: "Balcony", version: 1 },
      wrong: { body: { ...offer (), name: "Balcony" }, code: 428 } };
  },
  set_offer_state: async () => {
    const { json } = await good ("POST", "/v1/offers", { token: admin, body: offer () });
    return { path: `/v1/offers/${json.id}/state`, token: admin, body: { state: "paused" },
      wrong: { body: { state: "off" }, field: "state" } };
  },
  adjust_capacity: async () => ({ path: `/v1/offers/${at.room}/capacity`, token: admin,
    body: { capacity: 3, from: "2047-12-24", to: "2047-12-27" }, wrong: { body: { capacity: 3, from: "24.12.2027" }, field: "from" } }),
  set_days: async () => ({ path: `/v1/offers/${at.room}/days`, token: admin,
    body: { first_day: "2047-11-01", last_day: "2047-11-03", weekdays: ["friday"], max_stay: 9, price_minor: null },
    wrong: { body: { first_day: "1.11.2047", closed: true }, field: "first_day" } }),
  get_days: async () => ({ path: `/v1/offers/${at.room}/days?first_day=2047-11-01`,
    wrong: { path: `/v1/offers/${at.room}/days?first_day=soon`, field: "first_day" } }),
  check_availability: async () => ({ path: `/v1/offers/${at.room}/availability?from=2047-11-01&to=2047-11-03`,
    wrong: { path: `/v1/offers/${at.room}/availability?from=2047-11-31`, field: "from" },
    check: (json) => assert.deepEqual (json.rows.map ((/** @type {any} */ row) => row.at), ["2047-11-01", "2047-11-02"]) }),
  list_free: async () => {
    const id = await hourly ("hall");
    return { path: `/v1/offers/${id}/free?from=2054-01-05T10:00Z&limit=2`, wrong: { path: `/v1/offers/${id}/free?from=2054-01-05`, field: "from" },
      check: (json) => assert.deepEqual ([json.at, json.free], [["2054-01-05T10:00:00Z", "2054-01-05T11:00:00Z"], [1, 1]]) };
  },
  search: async () => {
    const id = await hourly ("sport");
    return { path: `/v1/search?from=2054-01-05&from_minute=600&kind=sport&provider=${at.provider}`, wrong: { path: "/v1/search", field: "from" },
      check: (json) => assert.deepEqual (json.results.map ((/** @type {any} */ one) => one.option.item.offer), [id]) };
  },
  find_table: async () => {
    const id = await hourly ("table"), path = `/v1/providers/${at.provider}/tables`;
    return { path: `${path}?people=2&at=2054-01-05T10:00Z`, wrong: { path, field: "people" },
      check: (json) => assert.deepEqual (json.table.item, { offer: id, from: "2054-01-05T10:00:00Z", to: "2054-01-05T12:00:00Z", people: 2 }) };
  },
  find_common: async () => ({ path: `/v1/free?offers=${at.room}&from=2047-11-01&to=2047-11-04`,
    wrong: { path: "/v1/free", field: "offers" }, check: (json) => assert.equal (json.from, "2047-11-01") }),

  create_reservation: async () => ({ path: "/v1/reservations", token: ann.token, body: { mode: "book", items: stay () },
    wrong: { body: { mode: "book", items: [{ ...stay ()[0], quantity: 3 }] }, code: 409 },
    check: (json) => assert.equal (json.total_minor, 18000) }),
  quote_reservation: async () => ({ path: "/v1/reservations/quote", body: { mode: "book", items: stay () }, repeats: false,
    wrong: { body: { mode: "book", items: [{ ...stay ()[0], quantity: 3 }] }, code: 409 },
    check: (json) => assert.deepEqual ([json.total_minor, json.due_minor, json.decimals], [18000, 18000, 2]) }),
  quote_move_reservation: async () => ({ path: `/v1/reservations/${await booked ()}/move/quote`, token: ann.token, body: { items: stay () },
    repeats: false, wrong: { body: { items: stay (), expected_total_minor: 1 }, code: 409 }, check: (json) => assert.equal (json.total_minor, 18000) }),
  quote_cancel_reservation: async () => ({ path: `/v1/reservations/${await booked ()}/cancel/quote`, token: ann.token, repeats: false,
    wrong: { path: `/v1/reservations/${nowhere}/cancel/quote`, code: 404 }, check: (json) => assert.equal (json.stage, "cancelled") }),
  list_reservations: async () => ({ path: "/v1/reservations", token: ann.token,
    wrong: { path: "/v1/reservations?state=lost", field: "state" } }),
  list_day: async () => ({ path: `/v1/providers/${at.provider}/day?day=2047-01-01&list=in_house&expand=offer`, token: admin,
    wrong: { path: `/v1/providers/${at.provider}/day?list=all`, field: "list" }, check: (json) => assert.equal (json.day, "2047-01-01") }),
  get_reservation: async () => ({ path: `/v1/reservations/${await booked ()}`, token: ann.token,
    wrong: { path: `/v1/reservations/${nowhere}`, code: 404 }, check: (json) => assert.equal (json.state, "confirmed") }),
  update_reservation: async () => {
    const path = `/v1/reservations/${await booked ()}`, token = ann.token;
    await good ("PATCH", path, { token, body: { contact: { name: "Ann", telephone: "01632 960001" }, metadata: { a: "1", b: "2" } } });
    await good ("PATCH", path, { token, body: { contact: { telephone: null }, metadata: { a: null, ç: "3" } } });
    assert.equal ((await call ("PATCH", path, { token, body: { metadata: null } })).json.field, "metadata");
    const { contact, metadata } = (await good ("GET", path, { token })).json;
    assert.deepEqual ([contact.name, contact.telephone, metadata], ["Ann", undefined, { b: "2", ç: "3" }]);
    return { path, token, body: { contact: { name: "Ann Daly" } }, wrong: { body: { metadata: { a: 1 } }, field: "metadata" },
      check: (json) => assert.equal (json.version, 4) };
  },
  confirm_reservation: async () => ({ path: `/v1/reservations/${await booked ("hold")}/confirm`, token: ann.token,
    wrong: { path: `/v1/reservations/${await booked ()}/confirm`, code: 409 }, check: (json) => assert.equal (json.state, "confirmed") }),
  prolong_reservation: async () => ({ path: `/v1/reservations/${await booked ("hold")}/prolong`, token: ann.token, body: { hold_ttl_ms: 9e8 },
    wrong: { path: `/v1/reservations/${await booked ()}/prolong`, code: 409 }, check: (json) => assert.equal (json.hold_cut, true) }),
  release_reservation: async () => ({ path: `/v1/reservations/${await booked ("hold")}/release`, token: ann.token,
    wrong: { body: { why: "rain" }, field: "why" }, check: (json) => assert.equal (json.state, "released") }),
  cancel_reservation: async () => ({ path: `/v1/reservations/${await booked ()}/cancel`, token: ann.token,
    wrong: { path: `/v1/reservations/${nowhere}/cancel`, code: 404 }, check: (json) => assert.equal (json.state, "cancelled") }),
  decide_reservation: async () => ({ path: `/v1/reservations/${await booked ("request")}/decide`, token: admin, body: { decision: "approve" },
    wrong: { body: { decision: "perhaps" }, field: "decision" }, check: (json) => assert.equal (json.stage, "confirmed") }),
  check_in_reservation: async () => ({ path: `/v1/reservations/${await seated ()}/check-in`, token: admin,
    wrong: { path: `/v1/reservations/${await booked ()}/check-in`, code: 409 }, check: (json) => assert.equal (json.stage, "checked_in") }),
  check_out_reservation: async () => {
    const id = await seated ();
    await good ("POST", `/v1/reservations/${id}/check-in`, { token: admin });
    return { path: `/v1/reservations/${id}/check-out`, token: admin, wrong: { path: `/v1/reservations/${await seated ()}/check-out`, code: 409 },
      check: (json) => assert.equal (json.state, "confirmed") };
  },
  no_show_reservation: async () => ({ path: `/v1/reservations/${await seated ()}/no-show`, token: admin,
    wrong: { body: { version: 9 }, code: 412 }, check: (json) => assert.equal (json.stage, "no_show") }),
  undo_reservation: async () => {
    const id = await seated ();
    await good ("POST", `/v1/reservations/${id}/no-show`, { token: admin });
    return { path: `/v1/reservations/${id}/undo`, token: admin, wrong: { path: `/v1/reservations/${await seated ()}/undo`, code: 409 },
      check: (json) => assert.equal (json.stage, "confirmed") };
  },
  add_units: async () => ({ path: `/v1/offers/${(await named ()).id}/units`, token: admin, body: { units: [{ name: "Bench" }] },
    wrong: { body: { units: [{ name: "a/b" }] }, field: "units" }, check: (json) => assert.equal (json.units, 3) }),
  list_units: async () => {
    const { id, names } = await named ();
    return { path: `/v1/providers/${at.provider}/units?offer=${id}`, token: admin, wrong: { path: `/v1/providers/${nowhere}/units`, code: 404 },
      check: (json) => assert.deepEqual (json.units.map ((/** @type {any} */ unit) => unit.name), names) };
  },
  update_unit: async () => ({ path: (await named ()).path, token: admin, body: { area: "Terrace" },
    wrong: { body: { least_people: 3, most_people: 2 }, field: "least_people" }, check: (json) => assert.equal (json.area, "Terrace") }),
  remove_unit: async () => ({ path: (await named ()).path, token: admin, wrong: { path: `/v1/providers/${at.provider}/units/none`, code: 404 },
    check: (json) => assert.deepEqual ([json.units, json.unassigned], [1, 0]) }),
  clean_units: async () => ({ path: `/v1/providers/${at.provider}/housekeeping`, token: admin, body: { units: (await named ()).names, dirty: true },
    wrong: { body: { units: ["none"] }, code: 404 }, check: (json) => assert.equal (json.changed, 2) }),
  block_unit: async () => {
    const { id, names: [unit] } = await named ();
    return { path: `/v1/offers/${id}/blocks`, token: admin, body: { unit, from: "1", to: "3", reason: "Wobbles" },
      wrong: { body: { unit, from: "1", to: "3" }, field: "reason" }, check: (json) => assert.equal (json.moved, 1) };
  },
  ...calendarRoutes,
  ...businessRoutes,
  ...privacyRoutes,
  ...scheduleRoutes,
  unblock_unit: async () => {
    const { id, names: [unit] } = await named ();
    await good ("POST", `/v1/offers/${id}/blocks`, { token: admin, body: { unit, from: "4", to: "6", reason: "Wobbles" } });
    return { path: `/v1/offers/${id}/unblock`, token: admin, body: { unit, at: "5" }, wrong: { body: { unit, at: "7" }, code: 404 },
      check: (json) => assert.equal (json.block.reason, "Wobbles") };
  },
  assign_unit: async () => {
    const { booking, names: [, unit] } = await named ();
    return { path: `/v1/reservations/${booking}/assign`, token: admin, body: { units: [unit] }, wrong: { body: { units: ["none"] }, code: 404 },
      check: (json) => assert.deepEqual (json.assignments[0].units, [unit]) };
  },
  lock_unit: async () => ({ path: `/v1/reservations/${(await named ()).booking}/lock`, token: admin, wrong: { body: { stay: 2 }, code: 404 },
    check: (json) => assert.equal (json.assignments[0].locked, true) }),
  get_plan: async () => ({ path: `/v1/providers/${at.provider}/plan?day=2047-01-01&days=7`, token: admin,
    wrong: { path: `/v1/providers/${at.provider}/plan?days=63` }, check: (json) => assert.equal (json.day, "2047-01-01") }),
  combine_tables: async () => ({ path: `/v1/providers/${await restaurant ()}/combinations`, token: admin, body: { tables: ["2", "1"], most_people: 5 },
    wrong: { body: { tables: ["1", "1"] }, field: "tables" },
    check: (json) => assert.deepEqual (json.combinations, [{ tables: ["1", "2"], least_people: 3, most_people: 5 }]) }),
  separate_tables: async () => ({ path: `/v1/providers/${await restaurant ()}/combinations/remove`, token: admin, body: { tables: ["1", "2"] },
    wrong: { body: { tables: ["1", "3"] }, code: 404 }, check: (json) => assert.deepEqual (json.combinations, []) }),
  get_combinations: async () => ({ path: `/v1/providers/${await restaurant ()}/combinations`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/combinations`, code: 404 }, check: (json) => assert.equal (json.combinations.length, 1) }),
  seat_walk_in: async () => {
    const body = { provider: await restaurant (), people: 2, tables: ["2"] };
    return { path: "/v1/reservations/walk-in", token: admin, body, wrong: { body: { ...body, people: 0 }, field: "people" },
      check: (json) => assert.deepEqual ([json.stage, json.assignments[0].units], ["checked_in", ["2"]]) };
  },
  get_covers: async () => ({ path: `/v1/providers/${at.provider}/covers?day=2047-01-01`, token: admin,
    wrong: { path: `/v1/providers/${at.provider}/covers?day=soon`, field: "day" }, check: (json) => assert.equal (json.quarters.length, 96) }),
  reinstate_reservation: async () => {
    const id = await booked ();
    await good ("POST", `/v1/reservations/${id}/cancel`, { token: ann.token });
    return { path: `/v1/reservations/${id}/reinstate`, token: admin, wrong: { path: `/v1/reservations/${await booked ()}/reinstate`, code: 409 },
      check: (json) => assert.equal (json.state, "confirmed") };
  },
  post_charge: async () => ({ path: `/v1/reservations/${await booked ()}/charges`, token: admin, body: { name: "Minibar", price_minor: 450 },
    wrong: { body: { name: "Minibar" }, field: "price_minor" }, check: (json) => assert.equal (json.lines.at (-1).number, 1) }),
  void_charge: async () => {
    const path = `/v1/reservations/${await booked ()}/charges`;
    await good ("POST", path, { token: admin, body: { name: "Minibar", price_minor: 450 } });
    return { path: `${path}/1/void`, token: admin, wrong: { path: `${path}/2/void`, code: 404 },
      check: (json) => assert.equal (json.lines.at (-1).amount_minor, 0) };
  },
  waive_fee: async () => {
    const { json: offer } = await good ("POST", "/v1/offers", { token: admin, body: { provider: at.provider, kind: "hall", name: "Barn",
      price_minor: 900, currency: "GBP", bucket_kind: "night", capacity: 9, from: "2047-01-01", to: "2047-02-01",
      terms: { cancellation: [{ kind: "percent", value: 100 }] } } });
    const { json: { id } } = await good ("POST", "/v1/reservations", { token: ann.token,
      body: { mode: "book", items: [{ offer: offer.id, from: "2047-01-01", to: "2047-01-02" }] } });
    await good ("POST", `/v1/reservations/${id}/cancel`, { token: ann.token });
    return { path: `/v1/reservations/${id}/waive-fee`, token: admin, body: { amount_minor: 200 },
      wrong: { body: { amount_minor: 0 }, field: "amount_minor" }, check: (json) => assert.equal (json.fee_minor, 700) };
  },
  put_promotion: async () => ({ path: `/v1/providers/${at.provider}/promotions/spring`, token: admin, body: { discount: { percent: 10 } },
    wrong: { body: { discount: {} }, field: "discount" }, check: (json) => assert.equal (json.code, "SPRING") }),
  list_promotions: async () => ({ path: `/v1/providers/${at.provider}/promotions`, token: admin,
    wrong: { path: `/v1/providers/${at.room}/promotions`, code: 404 } }),
  delete_promotion: async () => {
    const path = `/v1/providers/${at.provider}/promotions`;
    await good ("PUT", `${path}/OVER`, { token: admin, body: { discount: { percent: 10 } } });
    return { path: `${path}/OVER`, token: admin, wrong: { path: `${path}/NEVER`, code: 404 } };
  },
  move_reservation: async () => ({ path: `/v1/reservations/${await booked ()}/move`, token: ann.token, body: { items: stay () },
    wrong: { body: { items: [{ offer: at.room, from: "2049-01-01" }] }, code: 400 } }),

  quote_order: async () => ({ path: "/v1/quotes", body: order (), wrong: { body: { provider: at.provider }, field: "lines" },
    repeats: false, check: (json) => assert.equal (json.total_minor, 1400) }),
  place_order: async () => ({ path: "/v1/orders", token: ann.token, body: order (),
    wrong: { body: { ...order (), lines: [{ offer: at.soup, quantity: 2, unit_price_minor: 1 }] }, code: 409 } }),
  list_orders: async () => ({ path: "/v1/orders", token: ann.token, wrong: { path: "/v1/orders?state=eaten", field: "state" } }),
  get_order: async () => ({ path: `/v1/orders/${await ordered ()}`, token: ann.token,
    wrong: { path: `/v1/orders/${nowhere}`, code: 404 }, check: (json) => assert.equal (json.state, "placed") }),
  list_due_orders: async () => {
    const id = await ordered (), path = `/v1/providers/${at.provider}/due-orders`;
    return { path, token: admin, wrong: { path: `${path}?day=soon`, field: "day" },
      check: (json) => assert.ok (json.orders.some ((/** @type {any} */ one) => one.id === id && one.due_at)) };
  },
  find_order: async () => {
    const { json: made } = await good ("POST", "/v1/orders", { token: ann.token, body: order () }), path = `/v1/providers/${at.provider}/orders`;
    return { path: `${path}/${made.number}?day=${made.day}`, token: ann.token, wrong: { path: `${path}/9999`, code: 404 },
      check: (json) => assert.equal (json.id, made.id) };
  },
  get_menu: async () => {
    const { provider } = await hotel (), id = await dish (provider), path = `/v1/providers/${provider}/menu`;
    return { path, wrong: { path: `${path}?wanted_at=soon`, field: "wanted_at" },
      check: (json) => assert.deepEqual ([json.open, json.sections, json.dishes[0]], [true, ["Mains"], { offer: id, name: "Pie", section: "Mains",
        price_minor: 900, currency: "GBP", decimals: 2, allergens: ["gluten", "eggs"], orderable: true, sold_out: false }]) };
  },
  set_sold_out: async () => ({ path: `/v1/offers/${await dish ()}/sold-out`, token: admin, body: {},
    wrong: { body: { choice: "Ham" }, field: "choice" }, check: (json) => assert.match (json.dish.sold_out_day, /^\d{4}-/) }),
  set_stock: async () => ({ path: `/v1/offers/${await dish ()}/stock`, token: admin, body: { stock: "daily", portions: 40 },
    wrong: { body: { stock: "daily" }, field: "portions" }, check: (json) => assert.equal (json.dish.daily_stock, 40) }),
  pause_orders: async () => ({ path: `/v1/providers/${(await hotel ()).provider}/pause`, token: admin, body: { minutes: 20 },
    wrong: { body: {}, field: "minutes" }, check: (json) => assert.ok (json.menu.paused_until_at) }),
  update_order: async () => ({ path: `/v1/orders/${await ordered ()}`, token: ann.token, body: { metadata: { till: "7" } },
    wrong: { body: { contact: { email: "ann.example.com" } }, field: "contact.email" }, check: (json) => assert.equal (json.version, 2) }),
  strike_dish: async () => {
    const id = await ordered ();
    await good ("POST", `/v1/orders/${id}/accept`, { token: admin });
    return { path: `/v1/orders/${id}/strike`, token: admin, body: { line: 1 }, wrong: { body: { line: 0 }, field: "line" },
      check: (json) => assert.equal (json.lines[0].refunded, 1) };
  },
  change_order: async () => {
    const lines = [{ offer: at.soup, quantity: 1 }], id = await ordered ();
    return { path: `/v1/orders/${id}/lines`, token: ann.token, body: { version: 1, lines, total_minor: 700 },
      wrong: { body: { version: 1, lines, total_minor: 1 }, code: 409 }, check: (json) => assert.equal (json.total_minor, 700) };
  },
  advance_order: async () => {
    const id = await ordered ();
    return { path: `/v1/orders/${id}/accept`, token: admin, wrong: { path: `/v1/orders/${id}/eat`, field: "event" },
      check: (json) => assert.equal (json.state, "accepted") };
  },

  create_payment: async () => ({ path: "/v1/payments", token: ann.token, body: { about: await booked (), way: "card" },
    wrong: { body: { about: await booked (), way: "cheque" }, field: "way" }, check: (json) => assert.equal (json.state, "created") }),
  get_payment: async () => ({ path: `/v1/payments/${await paid ()}`, token: ann.token, wrong: { path: `/v1/payments/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.state, "captured") }),
  list_payments: async () => ({ path: "/v1/payments", token: ann.token, wrong: { path: "/v1/payments?stuck=maybe", field: "stuck" } }),
  cancel_payment: async () => ({ path: `/v1/payments/${await paid (500)}/cancel`, token: admin,
    wrong: { path: `/v1/payments/${await paid ()}/cancel`, code: 409 } }),
  refund_payment: async () => ({ path: `/v1/payments/${await paid ()}/refund`, token: admin, body: { amount_minor: 100 },
    wrong: { body: { amount_minor: 9e9 }, code: 409 } }),
  reverse_payment: async () => ({ path: `/v1/payments/${await paid ()}/reverse`, token: admin,
    wrong: { path: `/v1/payments/${nowhere}/reverse`, code: 404 } }),
  correct_payment: async () => ({ path: `/v1/payments/${await paid ()}/correct`, token: admin, body: { tender: "terminal" },
    wrong: { body: { tender: "imported" }, field: "tender" } }),
  transfer_money: async () => ({ path: `/v1/bills/${await booked ()}/transfer`, token: admin, body: { target: await booked (), source: "bill" },
    wrong: { body: {}, field: "target" }, check: (json) => assert.equal (json.due_minor, 0) }),
  write_off: async () => ({ path: `/v1/bills/${await booked ()}/write-off`, token: admin, body: { amount_minor: 100 },
    wrong: { body: { payer_id: 7 }, field: "payer_id" }, check: (json) => assert.equal (json.amount_minor, 100) }),
  list_folio: async () => ({ path: `/v1/folios/${await booked ()}`, token: ann.token, wrong: { path: `/v1/folios/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.entries[0].opening, true) }),
  resolve_payment: async () => {
    const id = await paid ();
    await good ("POST", `/v1/payments/${id}/refund`, { token: admin, body: { amount_minor: 100 } });
    return { path: `/v1/payments/${id}/resolve`, token: admin, body: { step: 3, by_hand: true }, wrong: { body: { step: 3 }, code: 409 } };
  },
  set_card_account: async () => ({ path: `/v1/providers/${at.provider}/card-account`, token: admin, body: { account: "acct_1A" },
    wrong: { body: { account: "GB29NWBK" }, field: "account" }, check: (json) => assert.equal (json.account, "acct_1A") }),
  get_card_account: async () => ({ path: `/v1/providers/${at.provider}/card-account`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/card-account`, code: 404 } }),
  get_bill: async () => ({ path: `/v1/bills/${await booked ()}`, token: ann.token, wrong: { path: `/v1/bills/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.bill.paid_minor, 0) }),
  list_receipts: async () => ({ path: `/v1/receipts/${await paid ()}`, token: ann.token, wrong: { path: `/v1/receipts/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.receipts[0].name, "Seaview") }),
  create_invoice: async () => ({ path: "/v1/invoices", token: admin, body: await to_invoice (),
    wrong: { body: { about: nowhere }, code: 404 }, check: (json) => assert.equal (json.currency, "GBP") }),
  preview_invoice: async () => ({ path: "/v1/invoices/preview", token: admin, body: await to_invoice (), repeats: false,
    wrong: { body: { about: nowhere }, code: 404 }, check: (json) => assert.equal (json.number, undefined) }),
  list_invoices: async () => ({ path: `/v1/invoices?provider=${at.provider}`, token: admin,
    wrong: { path: "/v1/invoices?first_day=soon", field: "first_day" } }),
  get_invoice: async () => ({ path: await invoiced (), token: ann.token, wrong: { path: `/v1/invoices/${at.provider}/999`, code: 404 },
    check: (json) => assert.equal (json.buyer_name, "Ann Daly") }),
  pay_invoice: async () => ({ path: `${await invoiced ()}/pay`, token: admin, body: { tender: "transfer" },
    wrong: { body: { tender: "gold" }, field: "tender" }, check: (json) => assert.equal (json.payments.length, 1) }),
  send_invoice: async () => ({ path: `${await invoiced ()}/send`, token: admin, body: { email: "ann@example.com" },
    wrong: { body: { email: "nobody" }, field: "email" } }),
  set_invoice_settings: async () => ({ path: `/v1/providers/${at.provider}/invoice-settings`, token: admin, body: { country: "GB" },
    wrong: { body: { iban: "GB00" }, field: "iban" } }),
  get_invoice_settings: async () => ({ path: `/v1/providers/${at.provider}/invoice-settings`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/invoice-settings`, code: 404 } }),
  report_lines: report ("lines"),
  credit_invoice: async () => ({ path: `${await invoiced ()}/credit`, token: admin, body: {},
    wrong: { path: `/v1/invoices/${at.provider}/first/credit`, field: "number" }, check: (json) => assert.ok (json.total_minor < 0) }),
  close_shift: async () => {
    await paid ();
    return { path: `/v1/providers/${at.provider}/shifts/close`, token: admin, body: { currency: "GBP", counted_minor: 0 },
      wrong: { body: { currency: "ISK", counted_minor: 0 }, code: 404 }, check: (json) => assert.equal (json.counted_minor, 0) };
  },
  list_shifts: async () => ({ path: `/v1/providers/${at.provider}/shifts`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/shifts`, code: 404 } }),
  report_occupancy: report ("occupancy"),
  report_covers: report ("covers"),
  report_guests: report ("guests"),
  report_sales: report ("sales"),
  report_takings: report ("takings"),
  get_statement: async () => ({ path: `/v1/accounts/${ann.session.user}`, token: ann.token, wrong: { path: "/v1/accounts/mine", field: "owner" } }),
  enter_money: async () => ({ path: `/v1/accounts/${ann.session.user}/entries`, token: admin, body: { amount_minor: 5000, currency: "GBP" },
    wrong: { body: { amount_minor: 0, currency: "GBP" }, field: "amount_minor" }, check: (json) => assert.ok (json.balance_minor >= 5000) }),

  read_events: async () => ({ path: `/v1/events?about=${at.provider}&oldest=true&limit=1`, token: admin,
    wrong: { path: "/v1/events?about=here", field: "about" }, check: (json) => assert.equal (json.events[0].kind, "provider") }),
  ask_outcome: async () => {
    const { headers } = await good ("POST", "/v1/orders", { token: ann.token, body: order () });
    return { path: `/v1/requests/${headers.get ("request-id")}/outcome`, token: ann.token, nobody: 200, // one's own outcomes
      wrong: { path: "/v1/requests/mine/outcome", field: "request_id" }, check: (json) => assert.equal (json.state, "applied") };
  },
  find_person: async () => ({ path: `/v1/people/${ann.login}`, token: ann.token, wrong: { path: "/v1/people/nobody-there", code: 404 },
    check: (json) => assert.equal (json.person, ann.session.user) }),
  start_conversation: async () => {
    const { id, people } = await talk (false);
    return { path: `/v1/conversations/${id}`, token: ann.token, body: { login: ann.login, people }, wrong: { body: { login: ann.login, people: [{}] }, code: 400 },
      check: (json) => assert.equal (json.people, 2) };
  },
  start_group: async () => {
    const { people } = await talk (false);
    return { path: "/v1/conversations", token: ann.token, body: { login: ann.login, people, title: "The wedding" }, wrong: { body: { people }, field: "login" } };
  },
  contact_provider: async () => ({ path: `/v1/providers/${at.provider}/conversation`, token: ann.token, body: { login: ann.login },
    wrong: { body: {}, field: "login" }, check: (json) => assert.equal (json.people, 2) }),
  open_booking_conversation: async () => ({ path: `/v1/reservations/${await booked ()}/conversation`, token: ann.token, body: { login: ann.login },
    wrong: { body: { provider: "the band" }, field: "provider" }, check: (json) => assert.equal (json.last, 0) }),
  find_booking_conversation: async () => ({ path: `/v1/reservations/${await booked ()}/conversation`, token: ann.token,
    wrong: { path: `/v1/reservations/${nowhere}/conversation`, code: 404 }, check: (json) => assert.deepEqual (json, { open: true }) }),
  get_inbox: async () => ({ path: `/v1/providers/${at.provider}/inbox`, token: admin,
    wrong: { path: `/v1/providers/${nowhere}/inbox`, code: 404 }, check: (json) => assert.equal (json.items.length, json.total) }),
  list_conversations: async () => ({ path: "/v1/conversations", token: ann.token, wrong: { path: "/v1/conversations?page_size=many", field: "page_size" },
    check: (json) => assert.ok (json.conversations.length > 0) }),
  get_conversation: async () => ({ path: `/v1/conversations/${(await talk ()).id}`, token: ann.token, wrong: { path: `/v1/conversations/${nowhere}`, code: 404 },
    check: (json) => assert.equal (json.people.length, 2) }),
  add_people: async () => {
    const { people } = await talk (false), body = { login: ann.login, people, title: "The wedding" };
    const { json } = await good ("POST", "/v1/conversations", { token: ann.token, body });
    return { path: `/v1/conversations/${json.id}/people`, token: ann.token, body: { people: [{ login: (await person ()).login }] },
      wrong: { path: `/v1/conversations/${(await talk ()).id}/people`, code: 409 }, check: (json) => assert.equal (json.people, 3) };
  },
  leave_conversation: async () => ({ path: `/v1/conversations/${(await talk ()).id}/people/${ann.session.user}`, token: ann.token,
    wrong: { path: `/v1/conversations/${nowhere}/people/${ann.session.user}`, code: 404 }, check: (json) => assert.equal (json.people, 1) }),
  send_message: async () => ({ path: `/v1/conversations/${(await talk ()).id}/messages`, token: ann.token, body: { text: "<b>Hello" },
    wrong: { body: { text: "" }, field: "text" }, check: (json) => assert.equal (json.number, 1) }),
  read_messages: async () => {
    const { id } = await talk (), path = `/v1/conversations/${id}/messages`;
    await good ("POST", path, { token: ann.token, body: { text: "<b>Hello" } });
    return { path, token: ann.token, wrong: { path: path + "?limit=0", field: "limit" }, check: (json) => assert.equal (json.messages[0].text, "<b>Hello") };
  },
  mark_read: async () => ({ path: `/v1/conversations/${(await talk ()).id}/read`, token: ann.token, body: { read: 0 }, wrong: { body: { read: 7 }, field: "read" } }),
  create_hook: async () => ({ path: "/v1/hooks", token: admin, body: { provider: at.provider, url: "https://example.com/<b>" },
    wrong: { body: { provider: at.provider, url: "example.com" }, field: "url" }, check: (json) => assert.match (json.secret, /^whsec_/) }),
  list_hooks: async () => ({ path: `/v1/hooks?provider=${at.provider}`, token: admin, wrong: { path: "/v1/hooks?provider=me", field: "provider" },
    check: (json) => assert.match (json.hooks[0].secret, /^whsec_/) }),
  check_link: async () => {
    const { json } = await good ("POST", "/v1/hooks", { token: admin, body: { provider: at.provider, url: "https://example.com/" } });
    return { path: `/v1/links/${json.id}`, token: admin, wrong: { path: `/v1/links/${nowhere}`, code: 404 },
      check: ({ maker }) => assert.equal (maker.right, "operator_key") };
  },
  remove_hook: async () => {
    const { json } = await good ("POST", "/v1/hooks", { token: admin, body: { provider: at.provider, url: "https://example.com/" } });
    return { path: `/v1/hooks/${json.id}`, token: admin, wrong: { path: `/v1/hooks/${nowhere}`, code: 404 } };
  },
  list_tasks: async () => ({ path: "/v1/tasks?dead=true", token: admin, wrong: { path: "/v1/tasks?dead=perhaps", field: "dead" } }),
  list_failed_mails: async () => ({ path: `/v1/providers/${at.provider}/failed-mails?about=${nowhere}`, token: admin,
    wrong: { path: `/v1/providers/${at.provider}/failed-mails?about=x`, field: "about" } }),
  retry_task: async () => {
    const task = at.provider.slice (0, 20) + "0".repeat (12), tasks = [{ task, kind: "mail", provider: at.provider, about: task, due_ms: 1, attempts: 1, dead: true }];
    const { version } = maitre ("work.Open", { about: at.provider });
    maitre ("work.Save", { about: at.provider, version, tasks });
    return { path: `/v1/tasks/${task}/retry`, token: admin, wrong: { path: `/v1/tasks/${nowhere}/retry`, code: 404 } };
  },
  validate_address: async () => ({ path: `/v1/providers/${at.provider}/addresses`, token: ann.token, body: { postcode: "sw1a1aa" },
    wrong: { body: { postcode: "" }, field: "postcode" }, check: (json) => assert.equal (json.postcode, "SW1A 1AA") }),
  cluster_status: async () => ({ path: "/v1/cluster", wrong: { path: "/v1/cluster?shards=some", field: "shards" },
    check: (json) => assert.equal (json.nodes.length, 3) }),
  cluster_activity: async () => ({ path: "/v1/cluster/activity", token: admin, wrong: { path: "/v1/cluster/activity?node=1", field: "node" } }),
  cluster_members: async () => ({ path: "/v1/cluster/members", wrong: { path: "/v1/cluster/members?node=1", field: "node" } }),
  cluster_overview: async () => ({ path: "/v1/cluster/overview", token: admin, nobody: 403, wrong: { path: "/v1/cluster/overview?node=1" },
    check: (json) => assert.equal (json.nodes.length, 3) }),
  cluster_where: async () => ({ path: `/v1/cluster/where?id=${at.room}`, wrong: { path: "/v1/cluster/where?id=here", field: "id" } }),
  transfer_leader: async () => ({ path: "/v1/cluster/shards/1/leader", token: admin, body: {}, repeats: false, nobody: 403,
    wrong: { path: "/v1/cluster/shards/first/leader", field: "shard" } }),
  set_down: async () => ({ path: "/v1/cluster/nodes/3/down", token: admin, body: { for_ms: 0 }, repeats: false, nobody: 403,
    wrong: { path: "/v1/cluster/nodes/third/down", field: "node" } }),
  list_faults: async () => ({ path: "/v1/cluster/nodes/3/faults", token: admin, nobody: 403,
    wrong: { path: "/v1/cluster/nodes/third/faults", field: "node" }, check: (json) => assert.ok (json.points.length > 10) }),
  inject_fault: async () => ({ path: "/v1/cluster/nodes/3/faults/send.gossip.before", token: admin, repeats: false, nobody: 403,
    body: { action: "delay:1,once" }, wrong: { body: { action: "burn" }, code: 400 }, check: (json) => assert.equal (json.node, 3) }),
};

/** A document for everybody says which routes there are; what is public answers anybody. */
const { json: openapi } = await good ("GET", "/openapi.json");
for (const path of Object.values (openapi.paths))
  for (const [verb, operation] of Object.entries (path).filter (([, { tags }]) => !["session", "csv", "html", "xml", "ics", "imports"].includes (tags[0]))) // other files test those
    test (`${verb} ${operation.operationId}`, async () => {
      seen.add (operation.operationId);
      assert.ok (routes[operation.operationId], `no test for ${operation.operationId}`);
      const route = await routes[operation.operationId] ();
      const reads = verb === "get", { token, body } = route, { wrong } = route;

      const bad = await call (verb.toUpperCase (), wrong.path ?? route.path, { token, body: "body" in wrong ? wrong.body : body });
      assert.equal (bad.code, wrong.code ?? 400, bad.text);
      assert.equal (bad.headers.get ("content-type"), "application/problem+json");
      assert.ok (bad.json.detail && bad.json.reason, "words for people and a word for programs");
      if (wrong.field)
        assert.equal (bad.json.field, wrong.field, bad.text);

      if (token) {
        assert.equal ((await call (verb.toUpperCase (), route.path, { body })).code, route.nobody ?? 401, "without a token");
        const forged = await call (verb.toUpperCase (), route.path, { body, token: token.slice (0, -3) + (token.endsWith ("AAA") ? "BAA" : "AAA") });
        assert.equal (forged.code, 401, "with a forged one");
      }

      const headers = { "idempotency-key": key () };
      const first = await good (verb.toUpperCase (), route.path, { token, body, headers });
      route.check?.(first.json);
      const again = await good (verb.toUpperCase (), route.path, { token, body, headers });
      if (!reads && route.repeats !== false) {
        // A payment goes on by itself, so only the outcome of its write is the same again, and not the rest of it.
        const outcome = route.path.startsWith ("/v1/payments") ? Object.keys (openapi.components.schemas.PayReply.properties) : null;
        const stable = (/** @type {any} */ json) => outcome?.map ((name) => json[name]) ?? json;
        assert.deepEqual (stable (again.json), stable (first.json));
        assert.equal (first.headers.get ("idempotency-replayed"), null);
        assert.equal (again.headers.get ("idempotency-replayed"), "true");
      }
      if (first.headers.get ("location"))
        assert.equal (first.code, 201);
    });

test ("a log-out whose answer was lost is answered again, once every node knows that the token has ended", async () => {
  const { session, login: name, token } = await person ();
  const again = { token, body: { login: name, session: session.session }, headers: { "idempotency-key": key () } };
  const first = await good ("POST", "/v1/logout", again);
  for (let refused = 0, tries = 0; refused < 6; tries++) { // by each node
    refused = (await call ("GET", "/v1/me", { token })).code === 401 ? refused + 1 : 0;
    assert.ok (tries < 400, "the token goes on");
    await sleep (50);
  }
  assert.deepEqual ((await good ("POST", "/v1/logout", again)).json, first.json);
});

after (() => assert.deepEqual (Object.keys (routes).filter ((name) => !seen.has (name)), [], "tests of routes that are no more"));
