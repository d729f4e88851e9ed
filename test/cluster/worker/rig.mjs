// What the tests of maitre-worker share: workers, calls, and services on loopback that behave as told.
// @ts-check
import { execFile, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import { after } from "node:test";
import { jsonCall } from "../tools/coprocess.mjs";

const bin = process.env.BIN ?? "";
export const admin = process.env.MAITRE_TOKEN ?? "";
const patience = Number (process.env.MAITRED_PATIENCE ?? 1);

/** @param {string} method @param {object} request @param {string} [token] @returns {Promise<any>} */
export async function ask (method, request, token = process.env.MAITRE_TOKEN) {
  const answer = await jsonCall (token, method, request);
  if (answer.error)
    throw new Error (`${method}: ${answer.error.reason} ${answer.error.message}`);
  return answer;
}

export const random = (/** @type {number} */ bytes) => randomBytes (bytes).toString ("hex");
export const beside = (/** @type {string} */ id) => Date.now ().toString (16).padStart (12, "0") + id.slice (12, 20) + random (6);

/** A provider, and what else is said of it. */
export async function provider (more = {}) {
  const group = `group ${random (4)}`, id = beside (await made (group));
  await ask ("catalog.PutProvider", { provider: id, kind: "hotel", name: "Seaview", group, ...more });
  return id;
}

/** The id of another one of the group: maitre makes it, for it knows the hash. @returns {Promise<string>} */
const made = (/** @type {string} */ group) => new Promise ((resolve, reject) =>
  execFile (`${bin}/maitre`, ["catalog", "put-provider", "hotel", "Beside", "--group", group, "--json"], (error, out) =>
    error ? reject (error) : resolve (JSON.parse (out).id)));

/** Waits for a state. @template T @param {() => T | Promise<T>} look @param {string} what @returns {Promise<NonNullable<T>>} */
export async function until (look, what) {
  for (const end = Date.now () + 20000 * patience; Date.now () < end; await new Promise (resolve => setTimeout (resolve, 30))) {
    const found = await look ();
    if (found)
      return found;
  }
  throw new Error (`not within the time: ${what}`);
}

/** @type {Set<import("node:child_process").ChildProcess>} */
const workers = new Set ();

/** Starts one; ends with the test at the latest. @param {...string} options */
export async function worker (...options) {
  const child = spawn (`${bin}/maitre-worker`, ["--lease", "1000", "--retry", "50", ...options], { stdio: ["ignore", "ignore", "pipe"] });
  const process = { child, log: "", end: async (/** @type {NodeJS.Signals} */ signal = "SIGTERM") => {
    if (child.exitCode === null && child.signalCode === null) {
      child.kill (signal);
      await once (child, "exit");
    }
    workers.delete (child);
    return child.exitCode;
  } };
  workers.add (child);
  child.stderr.on ("data", data => { process.log += data; });
  return process;
}

/** @type {import("node:net").Server[]} */
const servers = [];
after (() => {
  for (const child of workers)
    child.kill ("SIGKILL");
  for (const server of servers)
    server.close ();
});

/** A port of its own. @param {import("node:net").Server} server */
export async function listen (server) {
  servers.push (server);
  server.listen (0, "127.0.0.1");
  await once (server, "listening");
  return /** @type {import("node:net").AddressInfo} */ (server.address ()).port;
}

/** @param {(request: {url: string, headers: any, body: string}, response: import("node:http").ServerResponse) => void} answer */
export async function service (answer) {
  const server = createServer ((request, response) => {
    let body = "";
    request.on ("data", data => { body += data; });
    request.on ("end", () => answer ({ url: request.url ?? "", headers: request.headers, body }, response));
  });
  const port = await listen (server);
  after (() => server.closeAllConnections ());
  return `http://127.0.0.1:${port}`;
}
