// The routes of grids, series, closures and customer groups, for routes.mjs.
import assert from "node:assert/strict";
import { admin, good, person } from "./door.mjs";

const nowhere = "0".repeat (31) + "1";
const post = async (path, body) => (await good ("POST", path, { token: admin, body })).json;

// The last two Tuesdays of winter time next year, and the first of summer time.
const year = new Date ().getUTCFullYear () + 1, lastSunday = 31 - new Date (Date.UTC (year, 2, 31)).getUTCDay ();
const days = [-12, -5, 2].map (days => new Date (Date.UTC (year, 2, lastSunday + days)).toISOString ().slice (0, 10));
const at = hour => days.map ((day, i) => `${day}T${hour}:00:00+0${i < 2 ? 1 : 2}:00`);
const starts = series => series.dates.map (date => date.item.from);

/** A club in Berlin with two courts, and the request for a series on those Tuesdays. */
async function club () {
  const { id: provider } = await post ("/v1/providers", { kind: "sports_club", name: "Spree", zone: "Europe/Berlin" });
  const { id: offer } = await post ("/v1/offers", { provider, kind: "sport", name: "Tennis", capacity: 2, price_minor: 1000,
    currency: "EUR", bucket_kind: "hour", from: `${year}-01-01T00:00Z`, to: `${year}-12-01T00:00Z`,
    prices: [{ price_minor: 1500, days: ["tuesday"], from_minute: 19 * 60, to_minute: 20 * 60 }] });
  await post (`/v1/offers/${offer}/units`, { units: [{ name: "Court 1" }, { name: "Court 2" }] });
  return { provider, offer, weekly: { item: { offer, from: at (19)[0] }, last_day: days[2], unit: "Court 2" } };
}

async function bookedClub () {
  const made = await club ();
  return { ...made, series: await post ("/v1/series", made.weekly) };
}

const newSeries = path => async () => {
  const { weekly: body } = await club ();
  return { path, token: admin, body, wrong: { body: { ...body, item: { ...body.item, from: days[0] } }, field: "item.from" },
    check: json => assert.deepEqual ([starts (json), json.total_minor], [at (19), 4500]) };
};

const changedSeries = end => async () => {
  const { offer, series } = await bookedClub ();
  return { path: `/v1/reservations/${series.dates[1].reservation}/series${end}`, token: admin,
    body: { item: { offer, from: at (17)[1] } }, wrong: { body: { cancel: true, skip: ["Tuesday"] }, field: "skip" },
    check: json => assert.deepEqual (starts (json), at (17).slice (1)) };
};

const closure = end => async () => {
  const { provider } = await bookedClub (), body = { starts_at: at (12)[2], ends_at: at (22)[2], reason: "Rain" };
  return { path: `/v1/providers/${provider}/closures${end}`, token: admin, body,
    wrong: { body: { ...body, ends_at: days[2] }, field: "ends_at" },
    check: json => assert.deepEqual (json.bookings.map (({ from, to, outcome }) => [from, to, outcome]),
      [[at (19)[2], at (20)[2], "cancelled"]]) };
};

async function membership () {
  const { provider } = await club (), { login } = await person ();
  return { path: `/v1/providers/${provider}/groups`, body: { group: "Members", logins: [login], last_day: days[0] },
    check: json => assert.deepEqual (json.customers.map (one => [one.login, one.groups]),
      [[login, [{ group: "Members", last_day: days[0] }]]]) };
}

export const scheduleRoutes = {
  get_grid: async () => {
    const path = `/v1/offers/${(await bookedClub ()).offer}/grid?day=${days[2]}`;
    return { path, wrong: { path: `${path}&days=8`, field: "days" }, check: json => {
      const { option, units } = json.starts[19];
      assert.deepEqual ([option.item.from, option.total_minor, units.map (i => json.units[i])], [at (19)[2], 1500, ["Court 1"]]);
    } };
  },
  get_class_sessions: async () => {
    const { id } = await post ("/v1/offers", { provider: (await club ()).provider, kind: "sport", name: "Beginners", capacity: 8, price_minor: 500,
      currency: "EUR", bucket_kind: "hour", from: `${year}-01-01T00:00Z`, to: `${year}-12-01T00:00Z`,
      use: { resources: ["Court 1"], sessions: [{ days: ["tuesday"], from_minute: 18 * 60, to_minute: 19 * 60 }] } });
    const path = `/v1/offers/${id}/sessions?day=${days[0]}`;
    return { path: `${path}&days=15`, wrong: { path: `${path}&days=46`, field: "days" },
      check: json => assert.deepEqual (json.sessions.map (one => Date.parse (one.starts_at)), at (18).map (Date.parse)) };
  },
  create_series: newSeries ("/v1/series"),
  quote_series: async () => ({ ...await newSeries ("/v1/series/quote") (), repeats: false }),
  get_series: async () => ({ path: `/v1/series/${(await bookedClub ()).series.id}`, token: admin,
    wrong: { path: `/v1/series/${nowhere}`, code: 404 }, check: json => assert.deepEqual (starts (json), at (19)) }),
  change_series: changedSeries (""),
  quote_change_series: async () => ({ ...await changedSeries ("/quote") (), repeats: false }),
  close: closure (""),
  preview_close: async () => ({ ...await closure ("/preview") (), repeats: false }),
  list_double_bookings: async () => {
    const path = `/v1/providers/${(await bookedClub ()).provider}/double-bookings?first_day=`;
    return { path: path + days[0], token: admin, wrong: { path: `${path}Tuesday`, field: "first_day" },
      check: json => assert.deepEqual ([json.conflicts, json.unlisted], [[], 0]) };
  },
  add_to_group: async () => ({ ...await membership (), token: admin, wrong: { body: { group: "Members" }, field: "logins" } }),
  list_groups: async () => {
    const { path, body, check } = await membership ();
    await post (path, body);
    return { path, token: admin, check, wrong: { path: `/v1/providers/${nowhere}/groups`, code: 404 } };
  },
  remove_from_group: async () => {
    const { path, body } = await membership (), { customer } = (await post (path, body)).customers[0];
    return { path: `${path}/remove`, token: admin, body: { group: "Members", customer },
      wrong: { body: { group: "Juniors", customer }, code: 404 } };
  },
};
