// The one place that talks to the gateway. Nothing here knows a token: the browser keeps it in a cookie that no script can read.
import { noteDecimals } from "./format.js";

/** @typedef {{ status: number, reason?: string, detail: string, field?: string, maybe_applied?: boolean, [more: string]: any }} Problem */

/** A refusal, with the words that the cluster has for it. */
export class Refusal extends Error {
  /** @param {Problem} problem */
  constructor (problem) {
    super (problem.detail);
    this.problem = problem;
  }
}

/** How long a write is sent again before a person hears that its outcome is not known. */
const PATIENCE_MS = 30000;

/** Names a write, so that it is done once. (crypto.randomUUID is not there over plain HTTP.) */
export const newKey = () => [...crypto.getRandomValues (new Uint8Array (16))].map (byte => byte.toString (16).padStart (2, "0")).join ("");

let guest = "";

/** Who has no account proves by a key of his own who he is: 32 random bytes, which the link to his booking has. A link in a mail has one of the cluster's.
 * @param {string} key */
export const comeAs = key => { guest = key; };

export const newGuest = () => btoa (String.fromCharCode (...crypto.getRandomValues (new Uint8Array (32)))).replaceAll ("+", "-").replaceAll ("/", "_").replace ("=", "");

/** @param {number} ms */
export const pause = ms => new Promise (resolve => setTimeout (resolve, ms));

/** Places in the cluster's feed behind what this page has changed or listed, the newest last. A list of one's own that names them asks only
 * where something of one's own is, and knows of these changes. @type {string[]} */
let seen = [];

/** @param {string} path */
const isMine = path => /^\/v1\/(reservations|orders|providers)\?/.test (path) && !path.includes ("provider=") &&
  (!path.startsWith ("/v1/providers") || path.includes ("mine=true"));

/**
 * @param {string} path
 * @param {RequestInit} [init]
 * @returns {Promise<any>}
 */
async function ask (path, init = {}) {
  const response = await fetch (path, guest ? { ...init, headers: { ...init.headers, Authorization: `Bearer ${guest.startsWith ("v4.") ? "" : "guest."}${guest}` } } : init);
  const text = await response.text ();
  let body;
  try {
    body = text === "" ? {} : JSON.parse (text, (_, value) => { noteDecimals (value); return value; });
  } catch {
    body = { detail: "The answer could not be read. Try again." };
  }
  if (response.ok && body.cursor && (init.method || isMine (path))) seen = [...seen.filter (one => one !== body.cursor), body.cursor].slice (-16);
  if (response.ok) return body;
  throw new Refusal ({ detail: response.statusText, ...body, status: response.status, retry: Number (response.headers.get ("Retry-After")) });
}

/**
 * Reads. A node that dies meanwhile costs a moment, not an error.
 * @param {string} path
 * @returns {Promise<any>}
 */
export async function read (path) {
  for (let attempt = 0; ; attempt++) {
    try {
      return await ask (path);
    } catch (error) {
      const passing = !(error instanceof Refusal) || [502, 503, 504].includes (error.problem.status);
      if (!passing || attempt === 3) throw error;
      await pause (300 * (attempt + 1));
    }
  }
}

/**
 * Waits until what everybody may see is no longer what it was; answers after 20 s in any case. Without a tag it answers at once.
 * @param {string} path @param {string} tag of the last answer @param {AbortSignal} signal
 * @returns {Promise<{ tag: string, body?: any }>}
 */
export async function follow (path, tag, signal) {
  const response = await fetch (path, { signal, headers: tag ? { "If-None-Match": tag, "Prefer": "wait=20" } : {} });
  if (response.status === 304) return { tag };
  const body = await response.json ();
  if (!response.ok) throw new Refusal ({ ...body, status: response.status });
  return { tag: response.headers.get ("ETag") ?? "", body };
}

/**
 * Reads a list to its end, or to so many rows.
 * @param {string} path
 * @param {string} name
 * @param {number} [most]
 * @returns {Promise<any[]>}
 */
export async function readAll (path, name, most = 1000) {
  const rows = [];
  let token = "";
  const whole = path + (path.includes ("?") ? "&" : "?") + "page_size=200";
  const after = isMine (whole) ? seen.map (one => "&after=" + encodeURIComponent (one)).join ("") : "";
  do {
    const page = await read (whole + after + (token && "&page_token=" + encodeURIComponent (token)));
    rows.push (...page[name] ?? []);
    token = page.page_token ?? "";
  } while (token !== "" && rows.length < most);
  return rows;
}

/**
 * Writes, exactly once: what may or may not have arrived is sent again under the same key, so pressing or losing the
 * connection never books twice.
 * @param {string} method
 * @param {string} path
 * @param {object | undefined} body
 * @param {{ key?: string, version?: number, waiting?: () => void }} [options] waiting is called once no answer has come at first
 * @returns {Promise<any>}
 */
export async function write (method, path, body, { key = newKey (), version, waiting } = {}) {
  const until = Date.now () + PATIENCE_MS;
  /** @type {Record<string, string>} */
  const headers = { "Idempotency-Key": key };
  if (body !== undefined) headers["Content-Type"] = "application/json";
  if (version !== undefined) headers["If-Match"] = `"${version}"`;
  for (let wait = 250; ; wait = Math.min (wait * 2, 2000)) {
    let problem;
    try {
      return await ask (path, { method, headers, body: body && JSON.stringify (body), signal: AbortSignal.timeout (10000) });
    } catch (error) {
      if (error instanceof Refusal) {
        problem = error.problem;
        const passing = problem.maybe_applied || problem.reason === "STILL_RUNNING" || [502, 503, 504].includes (problem.status);
        if (!passing) throw error;
      }
    }
    if (Date.now () > until) {
      throw new Refusal ({ status: 504, maybe_applied: true,
        detail: "No answer came, so it is not known whether this was done. Press again: it will not be done twice." });
    }
    waiting?.();
    await pause (Math.max (wait, (problem?.retry || 0) * 1000));
  }
}
