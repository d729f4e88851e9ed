// The routes of calendars, for routes.mjs, and what the worker would report about a portal.
// @ts-check
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { admin, good, hotel } from "./door.mjs";

const nowhere = "0".repeat (31) + "1";

/** Reports a feed with one stay. @param {any} calendar @param {string} arrival @param {string} departure */
export function reportStay (calendar, arrival, departure) {
  const day = (/** @type {string} */ date) => Date.parse (date) / 86400000;
  const request = { calendar: calendar.id, revision: calendar.revision,
    events: [{ arrival: day (arrival), departure: day (departure) }] };
  execFileSync (`${process.env.BIN}/maitre`, ["call", "calendar.Sync", JSON.stringify (request), "--timeout", "30000"]);
}

/** @type {ReturnType<typeof hotel> | undefined} */
let business;
async function settings () {
  const { provider, room } = await (business ??= hotel ());
  return { provider, offer: room, name: "Portal", url: `https://portal.example/${randomUUID ()}`, key: randomUUID () };
}
const connect = async () => (await good ("POST", "/v1/calendars", { token: admin, body: await settings () })).json;

/** A calendar whose only stay lies beyond the nights that are on sale. */
async function conflicting () {
  const calendar = await connect ();
  reportStay (calendar, "2900-01-01", "2900-01-03");
  return calendar;
}

/** A route that needs only the calendar's id. @param {string} end @param {object} more */
const byId = (end, more = {}) => async () => ({ path: `/v1/calendars/${(await connect ()).id}${end}`, token: admin,
  wrong: { path: `/v1/calendars/${nowhere}${end}`, code: 404 }, ...more });

export const calendarRoutes = {
  add_calendar: async () => {
    const body = await settings ();
    return { path: "/v1/calendars", token: admin, body, wrong: { body: { ...body, key: "secret" }, field: "key" } };
  },
  list_calendars: async () => ({ path: `/v1/calendars?provider=${(await connect ()).provider}`, token: admin,
    wrong: { path: "/v1/calendars?provider=me", field: "provider" },
    check: (/** @type {any} */ json) => assert.equal (json.calendars[0].name, "Portal") }),
  get_calendar: byId (""),
  update_calendar: byId ("", { body: { url: "" }, check: (/** @type {any} */ json) => assert.equal (json.url, undefined) }),
  remove_calendar: byId (""),
  fetch_calendar: byId ("/fetch", { check: (/** @type {any} */ json) => assert.equal (json.requested, true) }),
  list_calendar_conflicts: async () => {
    const { id, provider } = await conflicting ();
    return { path: `/v1/providers/${provider}/calendar-conflicts?calendar=${id}`, token: admin,
      wrong: { path: `/v1/providers/${nowhere}/calendar-conflicts`, code: 404 },
      check: (/** @type {any} */ json) => assert.deepEqual ([json.total, json.conflicts[0].arrival], [1, "2900-01-01"]) };
  },
  dismiss_calendar_conflict: async () => {
    const conflicts = `/v1/calendars/${(await conflicting ()).id}/conflicts`;
    return { path: `${conflicts}/1/dismiss`, token: admin, wrong: { path: `${conflicts}/2/dismiss`, code: 404 },
      check: (/** @type {any} */ json) => assert.equal (json.conflicts, 0) };
  },
  export_calendar: async () => {
    const { id, key } = await connect ();
    return { path: `/v1/calendars/${id}/export/${key}`, wrong: { path: `/v1/calendars/${id}/export/${randomUUID ()}`, code: 404 } };
  },
};
