// How the tests of the gateway call it: over the real door of a real cluster, with what `scripts/cluster env` exports.
// @ts-check
import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { checkEveryFetch } from "./contract.mjs";

checkEveryFetch ();

export const url = process.env.MAITRE_URL ?? "";
/** The gateway itself, where `url` is a proxy in front of it. */
export const direct = process.env.GATEWAY_URL ?? url;
export const admin = process.env.MAITRE_TOKEN ?? "";
export const password = "correct horse battery";

export const key = randomUUID;

/**
 * @param {string} verb
 * @param {string} path
 * @param {{token?: string, body?: unknown, headers?: Record<string, string>}} [more]
 */
export async function call (verb, path, { token, body, headers = {} } = {}) {
  const answer = await fetch ((path === "/metrics" ? direct : url) + path, {
    method: verb,
    redirect: "manual",
    headers: {
      ...(token ? { authorization: `Bearer ${token}` } : {}),
      ...(body === undefined ? {} : { "content-type": "application/json" }),
      ...headers,
    },
    body: body === undefined ? undefined : typeof body === "string" || body instanceof Buffer ? body : JSON.stringify (body),
  });
  const text = await answer.text ();
  const type = answer.headers.get ("content-type") ?? "";
  return { code: answer.status, headers: answer.headers, text, json: type.includes ("json") && text ? JSON.parse (text) : null };
}

/** The same, when it has to succeed. @type {typeof call} */
export async function good (verb, path, more) {
  const answer = await call (verb, path, more);
  assert.equal (Math.floor (answer.code / 100), 2, `${verb} ${path}: ${answer.code} ${answer.text}`);
  return answer;
}

let users = 0;

/** A new account. */
export async function person () {
  const login = `person${process.pid}x${users++}`;
  await good ("POST", "/v1/register", { body: { login, password } });
  const { json } = await good ("POST", "/v1/login", { body: { login, password } });
  return { login, token: /** @type {string} */ (json.access_token), session: json };
}

/** A hotel with a room for nights, and soup. */
export async function hotel () {
  const made = async (/** @type {string} */ path, /** @type {object} */ body) =>
    /** @type {string} */ ((await good ("POST", path, { token: admin, body })).json.id);
  const provider = await made ("/v1/providers", { kind: "hotel", name: "Seaview" });
  const money = { provider, currency: "GBP" };
  const room = await made ("/v1/offers", { ...money, kind: "room", name: "Double", price_minor: 9000, bucket_kind: "night",
    from: "2047-01-01", to: "2048-01-01", capacity: 2 });
  const hall = await made ("/v1/offers", { ...money, kind: "hall", name: "Ballroom", price_minor: 50000, bucket_kind: "hour",
    from: "2047-01-01T08:00Z", to: "2047-02-01T00:00Z", capacity: 1 });
  const soup = await made ("/v1/offers", { ...money, kind: "dish", name: "Soup", price_minor: 700, bucket_kind: "pool",
    capacity: 1000 });
  return { provider, room, hall, soup };
}
